# What makes a move a return from loan; the English file explains the groups.
lists:
  bei: ["bei", "beim", "in", "an", "zu", "zum", "zur", "nach"]
  zu: ["zu", "zum", "zur", "nach"]
  von: ["von", "vom", "aus"]
  leihe: ["leihe", "ausleihe", "leihgeschäft", "leihvertrag", "leihjahr", "leihvereinbarung"]
  beendet: ["beendet", "abgebrochen", "aufgelöst", "gekündigt", "aufgehoben", "beenden", "abbrechen", "auflösen"]
return:
  - "<to> beendet|beendete [leihe] von [him] [bei] <from>"
  - "<to> holt|holte|beordert|beorderte [him] vorzeitig [von] <from> zurück"
  - "stammverein|stammklub <to> zurück"
back:
  - "[zu] <to> zurückgeht"
  - "[zu] <to> zurückkehrt"
  - "[zu] <to> zurück|zurückgekehrt|zurückkehren"
  - "zurück|rückkehr [zu]|bei|beim <to>"
  - "<to> holt|holte|beordert|beorderte [him] .. zurück"
  - "<to> holt|holte|beordert|beorderte|hat [him] .. [leihe]|[von] [bei]? <from> zurück|zurückgeholt|zurückbeordert"
  - "<to> hat .. zurückgeholt|zurückbeordert"
lent:
  - "nach|von|aus|ende|ablauf|abbruch seiner|ihrer|seinem|<him>? [leihe] [bei] <from>"
  - "von|aus seiner|ihrer|seinem|<him>? [leihe]"
  - "[leihe] .. [bei] <from> .. beendet|abgebrochen|endet|aufgelöst"
  - "an <from> ausgeliehen|verliehen war"
ended:
  - "[leihe] von_<him>? [bei] <from> .. [beendet]"
  - "[leihe] von_<him>? [bei] <from> endet vorzeitig"
ends:
  - "<from> beendet|beendete|beenden [leihe] von|mit [him]"
  - "<from> .. [leihe] von|mit [him] vorzeitig? [beendet]"
  - "<from> löst|löste|bricht|brach [leihe] von|mit [him] vorzeitig? auf|ab"
unless:
  - "[leihe] von [him] bei|beim|an <to>"
  - "[leihe] bei|beim|an <to>"
  - "an <to> ausgeliehen|verliehen"
  - "leihweise|leihbasis|rückleihe|per_leihe|erneute_leihe"
  - "fest|endgültig|dauerhaft|rückkauf|rückkaufoption|rückkaufklausel"
  - "ex-klub|ex-verein|jugendverein|jugendklub|heimatverein"
  - "zurück von|aus seiner|ihrer|seinem|<him>? [leihe]"
  - "über|geplante [leihe]"
  - "verhandlungen|gespräche .. [leihe]"
  - "klausel|kauft|kann|könnte"

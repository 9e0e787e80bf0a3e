# What makes a move a return from loan; the English file explains the groups.
lists:
  rotto: ["interrotto", "risolto", "rescisso"]
  a: ["a", "al", "alla", "all'", "allo", "ai"]
  da: ["da", "dal", "dalla", "dall'", "dallo"]
  torna: ["torna", "tornato", "tornata", "tornerà", "ritorna", "ritorno", "rientra", "rientrato", "rientrata", "rientrerà", "rientro"]
  richiama: ["richiama", "richiamato", "richiamata", "richiamare"]
return:
  - "<to> .. interrompe|interrotto|interrompere prestito di|del [him] [a] <from>"
back:
  - "[torna] in_anticipo|anticipato|subito? [a] <to>"
  - "<to> .. [richiama]"
  - "richiamato|richiamata [da] <to>"
lent:
  - "dal|per_fine prestito"
  - "dopo|del|finito|concluso|terminato|scaduto|interrotto|risolto in_anticipo? prestito .. [a] <from>"
  - "dopo|conclusa|finita .. in prestito [a] <from>"
ended:
  - "<from> interrompe|risolve|rescinde in_anticipo? prestito di|del [him]"
  - "<from> ha|:? [rotto] in_anticipo? prestito di|del [him]"
  - "<from> annuncia|comunica|ufficializza risoluzione|interruzione anticipata? del prestito di|del [him]"
  - "[rotto] in_anticipo? prestito di_<him>? [a]|con <from>"
  - "risoluzione|interruzione anticipata? del prestito di_<him>? [a]|con <from>"
  - "prestito di_<him>? [a] <from> è stato? [rotto]"
unless:
  - "prestito di|del [him] [a] <to>"
  - "[richiama] <from>|<club>"
  - "prestito [a] <to>"
  - "prestito [da] <from>"
  - "<to>|[torna]|volta|nuovo|ancora in prestito"
  - "nuovo|altro|secondo prestito"
  - "definitivo|definitivamente|recompra|riacquisto|controriscatto|ex_club|ex_squadra"
  - "rientrato|rientrata|tornato|tornata|ritorno|rientro|reduce dal prestito"

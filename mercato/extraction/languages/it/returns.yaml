# What makes a move a return from loan; the English file explains the groups.
lists:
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
unless:
  - "[richiama] <from>|<club>"
  - "prestito [a] <to>"
  - "prestito [da] <from>"
  - "<to>|[torna]|volta|nuovo|ancora in prestito"
  - "nuovo|altro|secondo prestito"
  - "definitivo|definitivamente|recompra|riacquisto|controriscatto|ex_club|ex_squadra"
  - "rientrato|rientrata|tornato|tornata|ritorno|rientro|reduce dal prestito"

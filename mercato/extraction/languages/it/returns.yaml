# What makes a move a return from loan; the English file explains the groups.
lists:
  a: ["a", "al", "alla", "all'", "allo", "ai"]
  da: ["da", "dal", "dalla", "dall'", "dallo"]
  torna: ["torna", "tornato", "tornata", "tornerà", "ritorna", "ritorno", "rientra", "rientrato", "rientrata", "rientrerà", "rientro"]
  richiama: ["richiama", "richiamato", "richiamata", "richiamare"]
  rompe: ["interrompe", "interrotto", "interrompere", "risolve", "risolto", "risolvere", "rescinde", "rescisso", "rescindere",
    "tronca", "troncato", "interruzione del", "risoluzione del", "rescissione del", "risoluzione anticipata del",
    "interruzione anticipata del", "fine anticipata del", "chiusura anticipata del", "termina in anticipo"]
  rotto: ["interrotto", "risolto", "rescisso", "finito in anticipo", "concluso in anticipo", "terminato in anticipo"]
return:
  - "<to> .. interrompe|interrotto|interrompere prestito di|del [him] [a] <from>"
back:
  - "restituito|riconsegnato|rispedito .. [a] <to>"
  - "[torna] in_anticipo|anticipato|subito? [a] <to>"
  - "<to> .. [richiama]"
  - "richiamato|richiamata [da] <to>"
lent:
  - "[rompe] prestito con <from>"
  - "dal|per_fine prestito"
  - "dopo|del|finito|concluso|terminato|scaduto|interrotto|risolto in_anticipo? prestito .. [a] <from>"
  - "dopo|conclusa|finita .. in prestito [a] <from>"
ended:
  - "[rompe] in_anticipo|anticipatamente? prestito di_<him>? [a] <from>"
  - "prestito di_<him>? [a] <from> .. [rotto]"
ends:
  - "<from> :? .. [rompe] in_anticipo|anticipatamente? prestito di|del [him]"
unless:
  - "prestito di|del [him] [a] <to>"
  - "[richiama] <from>|<club>"
  - "prestito [a] <to>"
  - "prestito [da] <from>"
  - "<to>|[torna]|volta|nuovo|ancora in prestito"
  - "nuovo|altro|secondo prestito"
  - "definitivo|definitivamente|recompra|riacquisto|controriscatto|ex_club|ex_squadra"
  - "rientrato|rientrata|tornato|tornata|ritorno|rientro|reduce dal prestito"
  - "con <from> per? [rompe]"
  - "può|potrà|potrebbe essere? [rompe]"
  - "clausola|riscatta|riscattato|compra|acquista"

# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  il: ["il", "la", "l'", "lo", "i", "le", "gli"]
  al: ["a", "al", "alla", "all'", "allo", "ai", "alle", "agli", "ad"]
  con: ["con", "col", "per", "nel", "nella", "nell'"]
  rifiuta: ["rifiuta", "ha rifiutato", "respinge", "ha respinto", "declina", "ha declinato", "sta rifiutando"]
  tante: ["tutte le", "ogni", "diverse", "varie", "tante", "molte", "numerose"]
  offerte: ["offerta", "offerte", "proposta", "proposte", "destinazione", "destinazioni", "squadre", "club", "pretendenti"]
  paga: ["stipendio", "stipendi", "ingaggio", "soldi", "bonus", "premi", "premio", "mensilità", "buonuscita", "arretrati", "vacanze", "ferie", "milione", "milioni", "<money>"]
  affare: ["affare", "trattativa", "pista", "operazione", "contatti", "dialoghi", "trattative"]
  ammette: ["ammette", "conferma", "ha ammesso", "ha confermato", "riconosce"]
  nega: ["nega", "smentisce", "ha negato", "ha smentito"]
setbacks:
  afters:
    - "dopo"
    - ",? dopo che|aver|essere"
  back_then:
    - "scorsa estate|settimana|stagione"
    - "scorso anno|inverno|mese"
    - "estate|settimana|anno|inverno|mese scorsa|scorso"
    - "a|in <date>|gennaio|inverno|passato"
    - "<length>|anno|mesi fa"
    - "sembrava|pareva"
  side_ends:
    - "[rifiuta] di allenarsi|giocare|partire_per_il_ritiro|presentarsi con_<club>|col_<club>?"
    - "[rifiuta] [il] convocazione|allenamento|ritiro"
    - "[rifiuta]|dice_no|ha_detto_no [al]? [tante]|[il]? altre|altra|altri [offerte]"
    - "[rifiuta]|dice_no|ha_detto_no [al]? [tante] [offerte]"
    - "[rifiuta]|dice_no|ha_detto_no [al]|[il] <country>"
    - "rinuncia|ha_rinunciato|rinuncerà [al] .. [paga]"
    - "si taglia|riduce|abbassa|dimezza [il] [paga]"
  higher_denied:
    - "[nega] .. offerta|offerte|accordo|intesa|firma|chiusura|trattativa|trattative|contatti"
  in_vain:
    - "chiude|chiuso a|la_porta|le_porte|la_trattativa|le_trattative"
    - "invano|inutilmente|troppo_tardi|a_vuoto|per_poi"
    - "alternativa|sostituto|erede [al]|di"
    - "[tante] offerte|proposte per"
  aims:
    - "per|pur_di|vuole andare|passare|tornare|approdare|trasferirsi|giocare|firmare [al]|[con] <club>"
    - "per forzare [il] cessione|trasferimento|passaggio [al] <club>"
    - ",|:|e|perché|<person> aspetta|attende|vuole solo|soltanto? <club> ."
  resumed:
    - "<club> ,? torna|ritorna|è_tornato|è_tornata su|alla_carica|all'_assalto|in_pressing|a_pensare|a_trattare"
    - "<club> ,? ci riprova|ritenta"
    - "riapre|riaccende|riparte|ripartono|riprende|riprendono|riallaccia|riaperta|riaperto [il] [affare]"
  interest_admitted:
    - "[ammette] [il] suo? interesse|interessamento"
  talks_admitted:
    - "[ammette] [il]? trattativa|trattative|contatti|colloqui"

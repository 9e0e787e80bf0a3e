# What a headline and its teaser tell in the words of transfer news, and is none; the English table has the same entries.
lists:
  da: ["da", "dal", "dalla", "dallo", "dall'"]
  gara: ["partita", "gara", "sfida", "match", "derby", "trasferta", "big match"]
headlines:
  waiting:
    - "<club> è|resta|rimane|sempre? in pole|agguato|vantaggio .|,|position|per"
    - "<club> è|resta|rimane|sempre? alla_finestra|favorita|favorito|osserva|vigile .|,"
    - "in pole c'_è? <club>"
  updates:
    - "<club> ,|: le ultime notizie|news? ."
    - "<club> ,|: il_punto|la_situazione ."
  matchdays:
    - "<person> non_convocato|squalificato|recuperato|recupera|a_disposizione|in_dubbio|out per <club> .|,"
    - "torna|rientra a|al|alla|allo|all' <club> da avversario"
    - "torna|rientra a|al|alla|allo|all' <club> dopo la? nazionale|sosta|gli_impegni"
    - "recupera|ritrova <person> per la|il [gara]"
  line_ups:
    - "resta|resterà|rimane|rimarrà titolare|in_tribuna|ai_box|tra_i_pali|negli_spogliatoi"
  memories:
    - "accadde oggi"
    - "anni fa oggi"
  recruits:
    - "arrivato|prelevato|acquistato|preso in_estate|a_gennaio? [da] <club> .. ,"
    - "arrivato|prelevato|acquistato|preso in_estate|a_gennaio? [da] <club> per <money> ,"
formulas:
  come:
    - "<club> , <person> è tuo .|!"
  wishes:
    - "<club> ,|: si? guarda|pesca in casa <club> : piace|idea|obiettivo <person>"
    - "<club> ,|: <person> per il dopo <person> ."
    - "<person> , <club> ci prova ."
  wished_from:
    - "<club> ,|: su|per <person> c'_è|ci_sono|piomba anche? <club> .|,|e"
    - "<club> ,|: su <person> anche <club> ."
  comers:
    - "<club> ,|: <person> è? in arrivo [da] <club>"
  leavers:
    - "<club> scarica <person> ."
    - "<club> ,|: traballa la panchina di <person> ."
  kept_on:
    - "<club> ,|: <person> confermato sulla panchina ."
  committed:
    - "<person> lega il suo|proprio futuro a|al|alla|all'|allo <club> ."
  in_doubt:
    - "<club> ,|: proposto|offerto <person> .|,|:|del|dal|dalla|della|dell'|dall'"
    - "in bilico il passaggio|trasferimento di <person> a|al|alla|all'|allo <club> ."
    - "a rischio il passaggio|trasferimento di <person> a|al|alla|all'|allo <club> ."
  refusals:
    - "<person> si chiama fuori per la panchina di|del|della|dell'|dello <club> ."
  unplanned:
    - "il|la|lo|l'? <club> non ha intenzione di prendere|acquistare|ingaggiare <person> ."
qualifiers:
  mooted:
    - "<person> sempre_più? lontano [da] <club> ."

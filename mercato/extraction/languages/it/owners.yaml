# Wordings that tell whose player somebody is; written as those of wordings.yaml.
lists:
  ha: ["ha", "hanno", "avrebbe", "ha già", "avrebbe già", "ha appena"]
  risposto: ["ricevuto", "rifiutato", "respinto", "accettato", "rispedito al mittente", "declinato", "bocciato", "detto no a",
    "detto no ad", "detto no all'", "detto di no a", "detto sì a", "detto sì all'"]
  risponde: ["riceve", "rifiuta", "respinge", "accetta", "rispedisce al mittente", "dice no a", "dice no ad", "dice no all'",
    "dice sì all'", "aspetta", "attende", "ascolta", "ascolterà"]
  offerta: ["offerta", "offerte", "proposta", "proposte", "sondaggio", "sondaggi", "assalto"]
  da: ["da", "dal", "dalla", "dall'", "dagli", "dalle"]
  a: ["a", "al", "alla", "all'", "allo"]
  estero: ["<country>", "<competition>", "estero", "arabia", "premier", "liga", "un club"]
  prolunga: ["prolunga", "prolungato", "prolungare", "prolungamento", "rinnova", "rinnovato", "rinnovare", "rinnovo", "esteso",
    "estende", "estendere", "prorogato", "proroga"]
  resta: ["resta", "resterà", "rimane", "rimarrà"]
  # What may stand before an offer. A gap there would let in "agree to raise their offer".
  tale: ["un'", "una", "l'", "la", "le", "due", "tre", "diverse", "molte", "tante", "altra", "altre", "prima", "seconda", "nuova",
    "ultima", "ricca", "super", "maxi", "importante"]
owners:
  sellers:
    - "<club> [ha] [risposto] [tale]? [tale]? [offerta] da_<money>|di_<money>? .. per"
    - "<club> [risponde] [tale]? [tale]? [offerta] da_<money>|di_<money>? .. per"
    - "<club> [ha]? rifiuta|rifiutato|respinge|respinto <money> .. per"
    - "[a] <club> è|sono arrivata|arrivate|pervenuta|pervenute [tale]? [tale]? [offerta] .. per"
    - "<club> valuta|valuterà le? offerte|proposte .. per"
    - "<club> smentisce|nega di aver ricevuto [tale]? [tale]? [offerta] per"
    - "<club> non [ha] ricevuto [tale]? [tale]? [offerta] per"
    - "<club> ,|: arriva|arrivata|arrivano|ricevuta [tale]? [tale]? [offerta] da_<money>|di_<money>? .. per"
    - "bussa|bussato alla porta del|della|dello|dell' <club> per"
    - "<club> ,|: .. [offerta]|richiesta|richieste|interesse .. [da] [estero] .. per"
    - "<club> valuta|sta_valutando [tale] [offerta] .. [da] [estero] .. per"
    - "<club> ,|: sirene .. per"
    - "<club> ,|: tante|molte|diverse|numerose richieste|offerte|pretendenti per"
    - "<club> [ha]? incassa|incasserà|incassato .. <money> per"
    - "<club> fa|alza_il muro per|su"
    - "<club> ,|: <person> piace in|all' [estero]"
    - "<club> ,|: due|tre|quattro|diversi|tanti club su"
    - "<club> [ha] ricevuto una richiesta di informazioni|prestito .. per"
    - "sul tavolo del|della|dello|dell' <club> .. [offerta] di_prestito? .. per"
  sales:
    - "cessione di <person> frutta|porta|frutterà|porterà .. <money> .. al|alla|all'? <club>"
    - "fine del? prestito per|di <person> al|alla|all'? <club> ."
    - "<person> conclude|termina il prestito al|alla|all'? <club> ."
    - "cessione|vendita|partenza di <person>"
    - "trasferimento|passaggio di <person> in <country>"
  no_sellers:
    - "[offerta] degli|dagli|dell'|dall' agenti|agente|intermediari|entourage"
    - "l' obiettivo <club>|si_allontana|sfuma"
  longer_loans:
    - "[prolunga] il|del prestito di_<person>? [a]|con|col <club>"
    - "[prolunga] il|del prestito"
    - "prestito è_stato? prolungato|rinnovato|esteso"
    - "[resta] .. in prestito [a] <club>"
    - "[resta] [a] <club> .. in prestito"
  loans_back:
    - "lo|la lascia|lascerà|ha_lasciato in prestito [a]? <club>?"
    - "lasciarlo|lasciandolo in prestito [a]? <club>?"
    - "dove|ma .. [resta] in prestito [a]? <club>?"
    - "lo|la riprende|tiene|trattiene in prestito"
    - "ma .. [resta] .. in prestito"
    - "che [resta] ancora|però? per? un_anno|una_stagione|<length>? in prestito [a] <club>"
  loans_on:
    - "e lo|la gira|girerà|manda|parcheggia subito? in_prestito? [a] <club>"
    - "e|per poi? girarlo|parcheggiarlo|mandarlo subito? in_prestito? [a] <club>"
    - "sarà|verrà|subito|e girato subito? in prestito [a] <club>"
  races:
    - "<club> ,|:? è? sfida|duello|derby_di_mercato|testa_a_testa di_mercato? al|alla|all'|con|col <club> per"
    - "sfida|duello|derby_di_mercato|lotta|testa_a_testa|corsa_a_due|asta di_mercato? tra|fra? <club> e|ed|- <club> per"
    - "<club> e|ed|- <club> ,|: è? sfida|duello|derby_di_mercato|testa_a_testa di_mercato? per"
    - "<club> e|ed <club> si contendono|sfidano_per"
  rivals:
    - "anche|pure|ti|soffia|beffa|concorrenza|sfida|insidia|sorpasso|inserisce|obiettivo|con_<club>|col_<club>"
  sent_away:
    - "<club> cede|vende|presta|ha_ceduto|ha_venduto|ha_prestato il|l'? [position]? <person> in_prestito|a_titolo_definitivo? per_<money>? ."
    - "<club> cede|vende|presta|gira|ha_ceduto|ha_venduto|ha_prestato .. <person> in_prestito? in <country> per_<money>? ."
    - "<club> manda|ha_mandato .. <person> in prestito in <country> per_<money>? ."

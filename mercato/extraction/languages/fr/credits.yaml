# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  info: ["information", "informations", "info", "infos", "scoop", "article", "rumeur", "rumeurs", "affirmations", "allégations", "révélations"]
  de: ["de", "du", "d'", "des"]
  dit: ["annoncé", "annoncée", "avancé", "avancée", "publié", "publiée", "publiées", "évoqué", "évoquée", "affirmé", "écrit", "parue", "parues"]
  disait: ["annonçait", "affirmait", "avançait", "écrivait", "indiquait", "a annoncé", "a affirmé", "a écrit", "avait annoncé", "annonce", "affirme"]
  relaie: ["relaie", "relaient", "relayant", "reprend", "reprennent", "reprenant", "cite", "citant", "confirme", "confirmant", "confirment", "confirmé", "appuie sur", "appuyant sur", "basant sur", "sur la base", "écho"]
  révélé: ["révélé", "révélée", "révélés", "dévoilé", "dévoilée", "sorti", "sortie"]
credits:
  stories:
    - "[info] [de] <outlet>"
    - "[dit] hier|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche? par|dans <outlet>"
    - "ce qu'|que [disait] <outlet>"
  citations:
    - "selon|après|croit|croire|dans .. [info] [de] <outlet>"
    - "selon|après|comme|entretien|interview|propos|communiqué|démenti .. [dit] hier|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche? par|dans <outlet>"
    - "est|selon|après .. ce qu'|que [disait] <outlet>"
  refuting:
    - "dément|démentent|démenti|démentir|nie|nient|nié|réfute|réfuté|balaye|balaie|balayé|contredit|contrairement|malgré"
  untrue:
    - "est|sont|été|serait|seraient .. fausse|fausses|faux|erronée|erronées|infondée|infondées|démentie|démenties"
    - "sans fondement"
  origins:
    - "[relaie] .. [info] [de] journaliste|quotidien? <outlet>"
    - "fait|faisant l'? écho [de] <outlet>"
    - "appuie|appuyant sur .. <outlet>"
    - "[révélé] .. par <outlet>"
    - "abord|initialement été? [dit]|donnée par <outlet>"
    - "abord annoncé|indiqué|révélé <outlet>"
    - "[dit] en premier|primeur|exclusivité par <outlet>"

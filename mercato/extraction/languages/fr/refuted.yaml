# Reports that a text contradicts: their outlet is no source of the denial. Written as the wordings of wordings.yaml.
lists:
  info: ["information", "informations", "info", "infos", "scoop", "article", "rumeur", "rumeurs", "affirmations", "allégations", "révélations"]
  de: ["de", "du", "d'", "des"]
  dit: ["annoncé", "annoncée", "avancé", "avancée", "publié", "publiée", "publiées", "évoqué", "évoquée", "affirmé", "écrit", "parue", "parues"]
  disait: ["annonçait", "affirmait", "avançait", "écrivait", "indiquait", "a annoncé", "a affirmé", "a écrit", "avait annoncé", "annonce", "affirme"]
refuted:
  stories:
    - "[info] [de] <outlet>"
    - "[dit] hier|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche? par|dans <outlet>"
    - "ce qu'|que [disait] <outlet>"
  citations:
    - "selon|après|croit|croire|dans .. [info] [de] <outlet>"
    - "comme|entretien|interview|propos|communiqué|démenti .. [dit] hier|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche? par|dans <outlet>"
    - "est|selon|après .. ce qu'|que [disait] <outlet>"
  refuting:
    - "dément|démentent|démenti|démentir|nie|nient|nié|réfute|réfuté|balaye|balaie|balayé|contredit|contrairement|malgré"
  untrue:
    - "est|sont|été|serait|seraient .. fausse|fausses|faux|erronée|erronées|infondée|infondées|démentie|démenties"
    - "sans fondement"

# Steps on the eve of a signing; written as the wordings of wordings.yaml. Verbs stand only in forms that tell a deed, done or sure to come.
lists:
  # A bare "optie" that is "gelicht" mostly prolongs a contract, and an "afkoopsom" may be any fee.
  clausule: ["afkoopclausule", "ontsnappingsclausule", "vertrekclausule", "opstapclausule", "gelimiteerde transfersom", "gelimiteerde afkoopsom"]
  licht: ["activeert", "activeerde", "licht", "lichtte", "betaalt", "betaalde"]
  gelicht: ["geactiveerd", "gelicht", "betaald", "overgemaakt"]
  strijd: ["strijd", "race", "transferstrijd", "wedloop"]
  om: ["om", "om de handtekening van", "voor"]
eves:
  clauses_met:
    - "<club> [licht] .. [clausule]"
    - "<club> heeft|hebben .. [clausule] .. [gelicht]"
    - "<club> heeft|hebben .. [clausule] van_<money>? van|voor|in_het_contract_van .. <person> .. [gelicht]"
  clauses_met_by:
    - "[clausule] van? <person> is|werd|wordt? [gelicht] door <club>"
    - "[clausule] van? <person> is|werd|wordt? door <club> [gelicht]"
  other_clauses:
    - "minder_dan|onder de [clausule]"
    - "terugkoopclausule|terugkoopoptie|koopoptie|aankoopoptie"
  races_won:
    - "<club> wint|won de? [strijd] [om] <club>? [position]? <person>"
    - "<club> heeft|hebben de [strijd] [om] .. <person> gewonnen"
  races_won_by:
    - "[strijd] [om] .. <person> is|werd? gewonnen door <club>"
  races_lost:
    - "<club> verliest|verloor de? [strijd] [om] <club>? [position]? <person>"
    - "<club> heeft|hebben de [strijd] [om] .. <person> verloren"
    - "<club> grijpt|greep naast <club>? [position]? <person>"
    - "<club> loopt|liep <club>? [position]? <person> mis"
  trials:
    - "op proef bij_<club>?"
    - "proefperiode bij <club>"
    - "traint .. mee bij|met <club> .|,|en"
  farewells:
    - "neemt|nam .. afscheid van zijn|haar? ploeggenoten|teamgenoten|ploegmaats"
    - "in <city> geland|gearriveerd"
    - "geland|gearriveerd in <city>"

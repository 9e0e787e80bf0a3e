# What a denial is of. That of a step leaves nothing of it; that of an end, or one that is not given, leaves the move alive.
lists:
  dément: ["dément", "démentent", "démenti", "nie", "nient", "nié", "réfute", "réfuté"]
  le: ["le", "la", "l'", "les", "un", "une", "des", "tout", "toute", "son", "leur"]
  étape: ["accord", "signature", "offre", "négociation", "négociations", "discussion", "discussions", "contact", "contacts"]
  de_qui: ["de <person>", "d' <person>", "pour <person>", "avec <person>", "avec <club>"]
qualifiers:
  step_denied:
    - "affirme|assure|affirmé|assuré n' avoir reçu aucune offre|proposition de|du|d' <club>"
  undenied:
    - "pas|jamais voulu|le? démenti|nié|nier|démentir"
    - "[dément] pas"
    - "pas|jamais caché [le] intérêt"
    - "cache|cachent pas|plus [le] intérêt"
    - "pas|jamais fait? mystère de [le] intérêt"
    - "confirme|confirmé ni ne? dément|démenti"
    - "malgré [le] démenti|démentis"
  end_denied:
    - "[dément] avoir refusé|rejeté|décliné [le] offre|proposition de|du|d' <club> .|,"
    - "dit|dirait pas non"
    - "transfert|dossier|prêt .. à_<club>? n' est pas annulé|abandonné|enterré ."
    - "[dément] [le] rupture|échec|abandon"
    - "[dément] avoir renoncé|abandonné|rompu .. <person> .|,|et"
    - "[dément] que [le] transfert|dossier|[étape] [de_qui]? ait|aient|soit|soient capoté|échoué|annulé|rompues"
  delayed:
    - "rejoindra|arrivera_à|arrivera_au <club> qu'|que en|à? <date>|cet_été|l'_été|fin_de_saison ."
    - "rejoindra pas <club> avant <date>|cet_été|l'_été|la_fin_de_la_saison ."
  gainsaid:
    - "il n' en est|serait rien"

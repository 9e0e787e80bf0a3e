# What tells news of other sports from that of football; the English table says what each entry holds.
sports: ["basket", "basket-ball", "handball", "hand", "volley", "volley-ball", "formule 1", "f1", "cyclisme", "euroligue", "betclic élite", "starligue", "ligue magnus",
  "football américain"]
sections: ["auto-moto", "auto moto", "moto", "golf", "athlétisme", "rugby à xiii", "hockey sur glace", "foot us"]
signs: ["basketteu*", "handballeu*", "volleyeu*", "rugbyman", "demi de mêlée", "demi d'ouverture", "ouvreur", "talonneur", "pilier droit",
  "pilier gauche", "troisième ligne", "troisième-ligne", "deuxième ligne", "deuxième-ligne", "trois-quarts", "xv de france", "all black*",
  "springbok*", "joker médical", "demi-centre", "ailier fort", "réceptionneur*", "pilote de course", "passes de moyenne", "points de moyenne",
  "rouleur"]
football: ["football", "foot", "footballeu*", "attaquant*", "milieu", "défenseur*", "avant-centre", "latéral", "serie a", "bundesliga", "liga", "l1", "l2"]
before_aside: ["comme", "façon", "style", "père", "mère", "fils", "frère", "sœur", "propriétaire*", "actionnaire*", "investisseur*", "légende",
  "fan", "passionné*", "ancien", "ancienne"]
behind_aside: ["propriétaire*", "actionnaire*"]
pasts: ["enfant", "enfance", "jeunesse", "jusqu'à ses", "a pratiqué", "issu du", "venu du", "délaissé", "débuté par", "commencé par", "passé par le"]
hints: ["rebonds", "coureur", "puncheur"]

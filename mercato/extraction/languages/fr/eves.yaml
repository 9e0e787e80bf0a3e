# Steps on the eve of a signing; written as the wordings of wordings.yaml. Verbs stand only in forms that tell a deed, done or sure to come.
lists:
  paie: ["paie", "paye", "règle", "verse", "dépose", "a payé", "ont payé", "a réglé", "ont réglé", "a versé", "a déposé", "va payer", "va régler",
    "paiera", "s' acquitte de", "s' est acquitté de"]
  # Said of other clauses too, so the noun must be plain.
  active: ["active", "lève", "déclenche", "fait sauter", "fait jouer", "a activé", "a levé", "a déclenché", "a fait sauter", "a fait jouer",
    "ont activé", "ont levé", "ont fait jouer", "va lever"]
  quelle: ["libératoire", "de départ", "de sortie", "de cession", "de <money>"]
  payee: ["payée", "réglée", "versée", "levée", "activée"]
  gagne: ["remporte", "gagne", "a remporté", "a gagné", "ont remporté", "ont gagné"]
  course: ["course", "bataille", "duel", "lutte", "bras de fer", "mise", "partie"]
  le: ["le", "la", "son", "l'"]
  a: ["à <club>", "au <club>", "avec <club>"]
eves:
  clauses_met:
    - "[paie] .. la|sa clause"
    - "[paie] .. les <money> .. clause"
    - "[active] .. la|sa clause [quelle]"
  clauses_met_by:
    - "clause [quelle]? de_<person>|d'_<person>? a_été? [payee] par_<club>?"
  other_clauses:
    - "moins|dessous que|de la|sa clause"
    - "clause de|d' prolongation|rachat|achat|revente|rappel"
  races_won:
    - "[gagne] [le] [course] face_à_<club>|avec_<club>? pour le|l'? [position]|<demonym>|<club>? <person>"
    - "[gagne] [le] [course] face_à_<club>|avec_<club>? pour recruter|signer|la_signature"
  races_lost:
    - "perd|perdu [le] [course] face_à_<club>|avec_<club>? pour le|l'? [position]? <person>"
  trials:
    - "est|mis|arrive|<person> à l' essai [a]?"
    - "s' entraîne [a] .. l'_espoir|en_attendant|en_vue"
    - "période d' essai [a]?"
  farewells:
    - "adieux|au_revoir à ses coéquipiers|partenaires .. avant de|son"
    - "arrivé|atterri|attendu|arrive|atterrit à|en|au .. pour signer|finaliser|passer"
  races_won_by:
    - "course|bataille pour|à .. <person> a été remportée|gagnée par <club>"

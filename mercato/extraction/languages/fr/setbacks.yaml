# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  le: ["le", "la", "l'", "les", "son", "sa", "ses", "des", "un"]
  refuse: ["refuse", "a refusé", "repousse", "a repoussé", "rejette", "a rejeté", "décline", "a décliné", "recale", "a recalé", "dit non à", "a dit non à"]
  plusieurs: ["toutes les", "tous les", "toute", "plusieurs", "de nombreuses", "diverses"]
  offres: ["offre", "offres", "propositions", "approches", "clubs", "prétendants"]
  paie: ["salaire", "salaires", "prime", "primes", "argent", "bonus", "indemnités", "vacances", "million", "millions", "<money>"]
  à: ["à", "au", "avec", "pour", "vers"]
  dossier: ["dossier", "piste", "négociations", "discussions", "contacts"]
  admet: ["admet", "confirme", "reconnaît", "a admis", "a confirmé", "a reconnu"]
  dément: ["dément", "nie", "a démenti", "a nié"]
setbacks:
  afters:
    - "après"
    - ",? après que|qu'|avoir"
  back_then:
    - "été|hiver|an|année|mois|semaine|saison dernier|dernière|passé|passée"
    - "en <date>|janvier"
    - "il y a <length>|un_an"
    - "semblait|paraissait"
  side_ends:
    - "refuse|a_refusé de|d' s'? entraîner|jouer|reprendre avec_<club>?"
    - "sèche|boycotte|a_séché|a_boycotté [le] entraînement|reprise|stage"
    - "[refuse] [plusieurs]|les|d'? autres|autre [offres]"
    - "[refuse] [plusieurs] [offres]"
    - "[refuse] [le]? <country>"
    - "renonce|a_renoncé|s'_assoit|s'_assied à|au|aux|sur une_partie_de? .. [paie]"
    - "baisse|réduit|a_baissé|a_réduit [le] [paie]"
  higher_denied:
    - "[dément] .. offre|accord|signature|négociations|discussions|contact|contacts"
  in_vain:
    - "en vain"
    - "trop tard"
    - "alternative|remplaçant|successeur à|de"
    - "[plusieurs] offres|propositions pour"
  aims:
    - "pour|veut|afin_de rejoindre|rallier|retrouver <club>"
    - "pour|veut|afin_de signer|jouer|aller|filer|partir|revenir|s'_engager [à] <club>"
    - "pour forcer [le] transfert|départ [à] <club>"
    - ",|:|et|il|<person> attend|veut <club> ."
    - "ne|n' veut|attend que <club>"
  resumed:
    - "<club> revient|est_revenu|repart à la_charge|l'_assaut|l'_attaque"
    - "<club> retente sa_chance|le_coup"
    - "<club> relance|réactive|rouvre|reprend|a_relancé|a_réactivé [le] [dossier]"
  sealed:
    - "<club> boucle|a_bouclé <person>"
  interest_admitted:
    - "[admet] [le] intérêt"
  talks_admitted:
    - "[admet] [le] négociations|discussions|contacts"

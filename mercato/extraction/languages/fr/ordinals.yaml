# Words that take up one of a list by its place; the English file explains each entry.
pronouns:
  nearest: ["ce dernier"]
  last: ["le dernier des trois"]
  first: ["le premier d'entre eux"]
  second: ["le second d'entre eux", "le deuxième d'entre eux"]
adjectives:
  first: ["premier", "première", "premier cité", "premier nommé", "un"]
  second: ["second", "seconde", "deuxième", "second cité", "second nommé", "deuxième cité", "deuxième nommé", "autre"]
  third: ["troisième"]
  last: ["dernier", "dernière", "dernier cité", "dernier nommé"]
articles: ["le", "la", "au", "du", "l'", "cette"]
followers: ["*ait", "*era", "*ira", "*dra", "se", "s", "ne", "n", "et", "mais", "tandis", "par", "plaît", "intéresse", "vient", "joue", "évolue", "coûte",
  "appartient", "discute", "négocie", "attend", "semble", "doit", "peut", "file", "part", "débarque"]
nouns: ["choix", "but", "tour", "renfort", "match", "nom", "contrat", "point", "mercato", "objectif", "plan", "rang", "jour", "mois",
  "contact", "cas", "dossier", "offre", "proposition", "option", "fois", "partie", "période", "journée", "saison", "année", "recrue",
  "piste", "division", "semaine", "somme"]
doubtful: ["première", "seconde", "un", "autre", "premier.", "dernier.", "la dernière"]
club_nouns: ["club"]
copulas: ["est", "serait"]
predicates: ["que", "qu", "celui", "celle", "le", "la", "l"]
counted: ["obstacles", "problèmes", "raisons", "conditions", "offres", "versements", "réunions", "postes"]

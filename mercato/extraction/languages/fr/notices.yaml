# Notices of a club that are no transfer news; "*" stands for more letters. The English table explains the entries.
matters: [
  "blessure", "rupture des ligaments", "rupture du tendon", "ligaments", "fracture", "entorse", "déchirure", "lésion", "pubalgie",
  "commotion", "opéré", "opération du", "opération des", "opération au", "opération réussie", "intervention chirurgicale", "maladie",
  "malaise", "positif au", "forfait", "indisponibilité", "absence", "point médical", "quitté l'hôpital", "quitte l'hôpital",
  "hospitalis*", "rééducation",
  "suspension", "sanction", "amende", "dopage", "relaxe", "relaxé", "plainte", "racis*",
  "hommage", "jubilé", "statue", "fresque", "livre", "*biographie", "documentaire", "dédicace*", "coup d'envoi fictif",
  "sa retraite", "la retraite", "fin de sa carrière", "fin de carrière", "terme à sa carrière", "raccroche",
  "naissance", "carnet rose", "papa",
]
honours: [
  "nouveau capitaine", "comme capitaine", "nommé capitaine", "nouvelle capitaine", "vice-capitaine", "capitanat", "brassard",
  "ambassadeur", "ambassadrice", "parrain", "d'honneur", "hall of fame", "convocation", "joueur du mois", "joueur de l'année",
  "joueur de la saison", "but du mois", "but de l'année", "but de la saison", "entraîneur du mois", "entraîneur de l'année",
  "entraîneur de la saison", "change de numéro",
]
deaths: [
  "mort", "morte", "décès", "décédé*", "disparition", "s'est éteint*", "deuil", "obsèques", "condoléances", "pleure", "nous a quitté*",
]
comebacks: ["à l'entraînement", "dans le groupe"]
announcing: ["annonc*", "officialis*", "confirm*", "dévoil*", "présente", "présenté", "nomme", "nommé", "communique", "officiel"]
farewells: ["adieu", "adieux"]
returns: ["retour"]
dealings: [
  "signe", "signé", "signature", "s'engage", "contrat", "recrue", "recrute*", "renfort", "joker", "transfert", "prêt", "prêté",
  "prolongation", "mercato", "nouveau joueur", "nouvel entraîneur", "nouveau coach", "sur le banc", "limog*", "démission*", "résili*",
  "remplaçant", "successeur", "sort de sa retraite",
]
steps: [
  "recrute", "recruté", "signe", "signé", "s'engage", "rejoint", "prêté", "quitte", "quitté", "résilie", "prolonge", "prolongé", "cible",
  "pense", "vise", "limog*", "proche", "veut",
]

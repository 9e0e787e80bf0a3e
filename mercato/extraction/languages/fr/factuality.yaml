# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["il y a un an", "il y a deux ans", "il y a deux mois", "il y a trois ans", "il y a trois mois", "il y a quatre ans",
  "il y a quatre mois", "il y a cinq ans", "il y a cinq mois", "il y a six ans", "il y a six mois", "il y a quelques années",
  "il y a quelques mois", "an dernier", "an passé", "année dernière", "été dernier", "hiver dernier", "saison dernière",
  "saison passée", "dernier mercato", "à l'époque", "par le passé"]
# What leads back from there.
now: ["désormais", "maintenant", "aujourd'hui", "cette fois", "enfin"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["espère", "espérait", "espèrent", "refuse de", "refusé de", "exclut de", "plutôt que", "au lieu de", "bientôt"]
# A suitor without a name.
third_parties: ["un club", "un autre club", "autres clubs", "une formation", "étranger"]
# What may be open, over or untrue while the deal is not.
side_matters: ["numéro", "montant", "durée", "détails", "staff", "carrière", "blessure", "date"]
# What makes a "no" one for now, or for a price.
limits: ["si", "s'il", "tant que", "avant", "encore", "sans", "sauf", "à moins", "pour l'instant", "pour le moment",
  "pour l'heure", "dans l'immédiat", "seulement", "au-delà", "plus de", "prix", "définitivement", "prêt", "libre", "gratuitement",
  "cet hiver"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["compris", "inclus", "moins", "reverser", "reversé", "reversés", "devra", "ainsi", "en plus", "assorti", "future"]

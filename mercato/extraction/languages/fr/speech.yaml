# Who speaks in a text besides outlets; the keys are explained in the English file.
says: ["dit|disait|déclare|déclaré|explique|expliqué|expliquait|admet|admis|reconnaît|reconnu|affirme|affirmé|assure|assuré|confie|confié|confiait|révèle|révélé|ajoute|ajouté|précise|précisé|indique|indiqué|avoue|avoué|raconte|raconté|souligne|souligné|commente|commenté|répond|répondu|conclut|conclu|tempère|martèle|martelé|réagi|écrit|concède|concédé", "s' exprime|exprimait", "s' est exprimé"]
tells: []
announces: ["annonce|annoncent|confirme|confirment|dément|démentent|nie|nient|officialise|officialisent", "a|ont|avait|ayant .. annoncé|confirmé|démenti|nié|officialisé|communiqué", "fait savoir"]
mute: ["dit oui|non|adieu", "s' annonce|ajoute|assure|explique", "se confirme|précise", "est|été|être annoncé|confirmé|officialisé|assuré|conclu", "conclu|conclut un|une|le|la|l'", "conférence de presse", "à|devant la presse", "devant les médias", "bienvenue sur|dans"]
according: ["selon", "d' après", "aux dires de|du", "dixit"]
press: ["selon|après|croire .. presse|médias|rumeurs|rumeur|journaux|tabloïds", "la presse", "les|plusieurs|certains|des médias|journaux|tabloïds", "se murmure|dit", "on murmure|parle|dit", "on a parlé|dit", "dit - on", "paraît - il", "murmure - t - on", "une|la rumeur .. envoie|annonce|évoque|veut|court"]
insiders: ["source|sources proche|proches|interne|internes|concordantes", "de source|sources", "selon|après .. source|sources|proches"]
own: ["nos informations|infos|sources|indiscrétions|renseignements", "notre rédaction", "nous avons appris", "nous sommes en mesure", "nous pouvons vous? révéler|confirmer|affirmer"]
welcomes: ["bienvenue", "notre nouveau|nouvelle|nouvel", "nous rejoint"]
parts: ["bonne route|chance|continuation", "lui souhaite|souhaitons", "remercie|remercions"]
# Without tells: with its words no text was read better.

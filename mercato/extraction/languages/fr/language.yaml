# What sentences are made of.
code: fr
name: French
country: FRA
# Posts and wires may leave accents out.
dropped_accents: true
abbreviations: ["m", "mm", "mme", "mlle", "st", "ste", "dr", "me", "pr", "etc", "cf", "ex", "env", "av", "vs", "art", "n", "p", "janv", "févr", "avr", "juil", "sept", "oct", "nov", "déc", "min", "jr", "fc", "a.s", "u.s", "atl"]
possessive: []
# Words that lose their end before a vowel.
elisions: ["l'", "d'", "s'", "n'", "c'", "j'", "m'", "t'", "qu'", "jusqu'", "lorsqu'", "puisqu'", "quoiqu'", "quelqu'", "presqu'"]
# Before a writer's name that runs into the first paragraph.
byline_labels: ["Par", "par"]
articles: ["le", "la", "l'", "les", "un", "une"]
# Articles that speak of somebody new.
indefinite: ["un", "une", "autre", "un autre", "une autre", "quelques", "plusieurs", "certains", "aucun", "aucune", "deux", "trois", "d'autres"]
# Prepositions joined with the definite article, in one word or two.
joined_articles: ["le", "la", "l'", "les", "du", "des", "au", "aux", "de l'", "de la", "à l'", "à la", "par l'", "par le", "par la", "pour l'", "pour le", "pour la", "avec l'", "avec le", "avec la"]
# "le Français" is somebody from France, "les Anglais" are a club from there.
demonym_people: ["le", "l'", "du", "au", "un", "la", "jeune"]
demonym_clubs: ["les", "aux", "des"]
# "le gardien italien de la Juventus": what describes somebody stands behind the noun too.
describes_after: true
# "les Allemands avaient fait une offre", "rejoignit": the simple past tells of what is long past.
past_tense_is_history: true
# "veut que son défenseur parte": whom the subject calls its own is the subject's player.
owned_by_subject: true
# "l'a recruté": pronouns that stand for the one something is done to, with what follows them.
# "le suit": pronouns that are articles before a noun.
object_articles: ["le", "la", "l'", "les"]
object_pronouns: ["l' a", "l' ont", "l' avait", "l' avaient", "l' aurait", "l' auraient"]
# "l'offre de l'OM": the club behind this preposition owns the step before it.
genitive: ["of"]
conjunctions: ["et", "ou", "ou encore", "ou bien", "ainsi que", "mais aussi", "mais également", "et même", "voire", "&", "et aussi", "ni", "tout comme", "de même que", "et également", "et surtout"]
list_openers: ["tant", "aussi bien", "notamment", "dont", "comme", "tels que", "telles que", "à savoir", "parmi lesquels", "par exemple", "entre autres", "en particulier", "également", "aussi"]
# A preposition's role for what follows it.
prepositions:
  source: ["en provenance de", "en provenance du", "en provenance d'", "en provenance de la", "en provenance de l'", "en provenance des", "depuis", "depuis le", "depuis la", "depuis l'", "venu de", "venu du", "venu d'", "venue de", "arrivé de", "arrivé du", "arrivé d'", "arrivée de", "loin de", "loin du", "loin d'", "issu de", "issu du"]
  goal: ["à", "au", "aux", "à l'", "à la", "vers", "vers le", "vers la", "vers l'", "en direction de", "en direction du", "en direction d'", "direction", "du côté de", "du côté du", "du côté d'", "du côté de l'", "du côté de la", "en faveur de", "en faveur du", "en faveur d'"]
  agent: ["par", "par le", "par la", "par l'", "par les", "de la part de", "de la part du", "de la part d'", "de la part des", "de la part de l'", "de la part de la", "signée", "venant de", "venant du", "venant d'", "émanant de", "émanant du", "émanant d'"]
  partner: ["avec", "avec le", "avec la", "avec l'", "avec les", "aux côtés de", "aux côtés du", "auprès de", "auprès du", "auprès d'", "auprès de l'", "auprès de la"]
  for: ["pour", "pour le", "pour la", "pour l'", "pour les", "envers"]
  place: ["chez", "chez les", "au sein de", "au sein du", "au sein d'", "dans", "sous contrat à", "sous contrat au", "sous contrat avec", "sous contrat avec le", "sous contrat avec la", "sous contrat avec l'", "contrat avec", "contrat avec le", "contrat avec la", "contrat avec l'", "contrat à", "contrat au", "en"]
  of: ["de", "du", "des", "d'", "de l'", "de la"]
  about: ["sur", "sur le", "sur la", "sur l'", "sur les", "concernant", "à propos de", "à propos du", "quant à", "quant au", "au sujet de", "au sujet du", "au sujet d'", "autour de", "autour du", "autour d'"]
  against: ["contre", "contre le", "contre la", "contre l'", "face à", "face au", "face aux", "par rapport à", "par rapport au", "devant"]
  # somebody who is only named because another may take his place
  aside: ["successeur de", "successeur du", "successeur d'", "succéder à", "succéder au", "remplaçant de", "remplaçant du", "remplaçant d'", "remplacer", "pallier le départ de", "pallier le départ du", "l'après", "d'après-", "pour l'après", "en remplacement de", "en remplacement du", "en lieu et place de"]
  former: ["sous", "durant", "pendant", "sous les ordres de", "à l'époque du", "à l'époque de"]
  between: ["entre", "entre le", "entre la", "entre l'", "entre les"]
  without: ["sans", "sauf", "hormis", "excepté", "outre", "plutôt que", "au lieu de", "au lieu du", "à la place de", "à la place du", "derrière", "contrairement à", "contrairement au", "à l'inverse de", "au détriment de", "au détriment du", "au nez et à la barbe de", "au nez et à la barbe du"]
# Breaks that set one clause against another.
contrasts: ["mais", "tandis que", "alors que", "même si", "tandis qu'", "alors qu'"]
breaks: ["mais", "tandis que", "tandis qu'", "alors que", "alors qu'", "parce que", "parce qu'", "puisque", "puisqu'", "car", "quand", "lorsque", "lorsqu'", "bien que", "bien qu'", "même si", "pourtant", "cependant", "toutefois", "donc", "si bien que", "si bien qu'", "tant que", "tant qu'", "or", "en revanche", "par contre"]
background: ["après", "après le", "après la", "après l'", "après avoir", "après être", "après s'être", "à la suite de", "à la suite du", "suite à", "suite au", "avant de", "avant d'", "avant le", "avant la", "avant l'", "depuis", "depuis que", "depuis qu'", "malgré", "malgré le", "malgré la", "malgré l'", "en dépit de", "en dépit du", "suivant", "consécutif à", "depuis son", "après son", "avant son", "à l'issue de", "à l'issue du", "au terme de", "au terme du", "au terme d'"]
amid: []
relatives: ["qui", "que", "qu'", "dont", "lequel", "laquelle", "lesquels", "auquel", "duquel", "où"]
pronouns:
  person: ["il", "celui-ci", "ce dernier", "celui-là", "lui-même", "l' a", "l' ont", "l' avait", "l' avaient", "l' aurait", "l' auraient"]
  person_of: ["son", "sa", "ses"]
  club: ["ils", "ceux-ci"]
  club_of: ["leur", "leurs"]
  we: ["nous"]
  we_of: ["notre", "nos"]
  both: ["les deux joueurs", "les deux hommes", "tous deux", "tous les deux", "le duo", "la paire", "le tandem", "les deux éléments"]
negations: ["ne", "n'", "pas", "jamais", "aucun", "aucune", "ni", "sans", "nullement", "guère"]
be: ["est", "sont", "était", "étaient", "fut", "furent", "sera", "seront", "serait", "seraient", "être", "été", "soit", "soient", "étant", "est-il", "serait-il", "sera-t-il"]
be_infinitives: ["être"]
# Roles of the prepositions by which somebody is at a club.
at_club_roles: ["place", "of", "goal"]
have: ["a", "ont", "avait", "avaient", "eut", "aura", "auront", "aurait", "auraient", "avoir", "ait", "aient", "ayant", "ai", "avons", "a-t-il", "aurait-il", "l' a", "l' ont", "l' avait", "l' avaient", "l' aurait", "l' auraient"]
# "lui offrirait un contrat": the conditional reports what others say.
conditional_is_hearsay: true
# "a annoncé qu'il quitterait": behind these the conditional is a future told of in the past.
that_words: ["que", "qu'"]
until_words: ["jusqu'", "jusque", "jusqu'en", "jusqu'à", "jusqu'au"]
site_words: ["à", "en", "près", "hors", "natif", "né", "ancien"]
before_places: ["en", "à", "de", "d'"]
previous: ["précédemment", "auparavant", "naguère", "jadis", "longtemps"]
ahead: ["avant de", "avant d'", "en vue de", "en vue d'"]
settling: ["quand", "lorsque", "lorsqu'", "dès que", "dès qu'", "une fois que"]
club_suffixes: ["fc", "football", "foot", "sc", "cf"]
question_openers: ["qui", "où", "quand", "comment", "pourquoi", "quel", "quelle", "est-ce"]
place_words: ["ville", "près"]
national_nouns: ["sélection", "équipe"]
# Words after a lone capitalised word that show it to be a name.
name_followers: ["veut", "est", "a", "peut", "sera", "serait", "pourrait", "devrait", "dit", "reste", "quitte", "va", "arrive", "rejoint", "plaît", "prolonge", "signe", "file", "débarque", "ira", "restera", "quittera", "aurait", "ne", "n'", "s'est", "avait", "doit", "souhaite", "retrouve", "intéresse", "rêve", "part", "refuse", "accepte", "revient", "portera", "attend", "aime", "pense", "parle", "joue", "jouera", "se", "s'", "y", "espère", "a-t-il", "n'a", "évolue", "était", "fait", "compte", "dispose"]
# Capitalised words that name nobody.
capital_words: ["idem", "l'équipe", "l’équipe", "janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août", "septembre", "octobre", "novembre", "décembre", "lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi", "dimanche", "coupe", "ligue", "champions", "league", "europa", "conférence", "conference", "premier", "bundesliga", "serie", "liga", "l1", "l2", "nat", "ang", "all", "ita", "esp", "por", "sui", "tur", "hol", "mondial", "monde", "euro", "ballon", "or", "trophée", "championnat", "noël", "pâques", "officiel", "communiqué", "exclu", "exclusif", "exclusivité", "info", "infos", "mercato", "transfert", "transferts", "direct", "live", "rumeur", "rumeurs", "photo", "vidéo", "stade", "parc", "vélodrome", "président", "entraîneur", "coach", "directeur", "sportif", "capitaine", "club", "clubs", "fédération", "fifa", "uefa", "lfp", "dncg", "var", "le", "la", "les", "l'", "un", "une", "des", "du", "de", "d'", "au", "aux", "à", "en", "dans", "sur", "sous", "pour", "par", "avec", "sans", "chez", "entre", "vers", "contre", "depuis", "pendant", "après", "avant", "malgré", "selon", "d'après", "comme", "si", "quand", "lorsque", "mais", "et", "ou", "où", "qui", "que", "quoi", "dont", "ce", "cet", "cette", "ces", "celui", "c'est", "c'", "son", "sa", "ses", "leur", "leurs", "notre", "nos", "il", "ils", "elle", "elles", "on", "nous", "vous", "je", "j'", "lui", "eux", "tout", "tous", "toute", "toutes", "autre", "autres", "aucun", "aucune", "plusieurs", "certains", "quelques", "même", "aussi", "ainsi", "alors", "donc", "or", "car", "puis", "ensuite", "enfin", "désormais", "maintenant", "aujourd'hui", "hier", "demain", "déjà", "encore", "toujours", "jamais", "rien", "plus", "moins", "très", "trop", "bien", "mal", "non", "oui", "ne", "n'", "pas", "y", "là", "ici", "voilà", "voici", "reste", "fin", "début", "dernier", "dernière", "dernières", "prochain", "prochaine", "nouveau", "nouvelle", "nouvel", "premier", "première", "deuxième", "second", "seconde", "grand", "petit", "gros", "ancien", "ancienne", "jeune", "international", "attaquant", "défenseur", "milieu", "gardien", "ailier", "latéral", "buteur", "joueur", "recrue", "recrutement", "renfort", "prêt", "contrat", "accord", "offre", "départ", "départs", "arrivée", "arrivées", "retour", "visite", "bonus", "option", "clause", "millions", "euros", "saison", "été", "hiver", "lors", "outre", "côté", "quant", "pourtant", "cependant", "toutefois", "néanmoins", "sauf", "hormis", "arrivé", "arrivée", "formé", "passé", "recruté", "prêté", "acheté", "lié", "âgé", "né", "auteur", "convoité", "courtisé", "interrogé", "présent", "annoncé", "pisté", "suivi", "libre", "champion", "vainqueur", "finaliste", "parti", "resté", "revenu", "titulaire", "meilleur", "priorité", "pas", "terminé", "exit", "bye", "merci", "bienvenue", "bonjour", "visé", "ciblé", "sollicité", "contacté", "questionné", "seul", "seule", "france", "europe", "afrique", "angleterre", "arabie", "golfe", "amérique", "principauté", "mancunien", "mancuniens", "rocher", "canebière", "artois", "sud", "nord", "asie", "océanie", "est", "ouest", "bosphore", "outre-manche", "outre-rhin", "dossier", "feuilleton", "cible", "piste", "opération", "affaire", "négociations", "discussions", "d'ici", "parmi", "concernant", "interview", "presse", "conférence", "rendez-vous", "heures", "heure", "pro", "saudi", "mls", "st", "saint", "diable", "rouge", "lion", "atlas", "teranga", "indomptable", "aigle", "carthage", "fennec", "bleuet", "éléphant", "léopard"]
money_asides: ["budget", "dette", "dettes", "déficit", "salaire", "masse", "chiffre", "pertes", "euros de budget"]
# "selon le Phocéen": behind these a name that a club and an outlet share is the outlet.
before_outlets: ["selon", "après", "rapporte", "révèle", "indique", "affirme", "avance", "précise", "écrit"]
# "Lecce (ITA)": the country of a club.
club_tags: {"ANG": ["ENG", "WAL"], "ALL": ["GER"], "ITA": ["ITA"], "ESP": ["ESP"], "POR": ["POR"], "FRA": ["FRA"], "BEL": ["BEL"], "SUI": ["SUI"], "TUR": ["TUR"], "HOL": ["NED"], "PB": ["NED"], "ECO": ["SCO"], "GRE": ["GRE"], "RUS": ["RUS"], "UKR": ["UKR"], "AUT": ["AUT"], "DAN": ["DEN"], "SUE": ["SWE"], "NOR": ["NOR"], "POL": ["POL"], "CRO": ["CRO"], "SER": ["SRB"], "ROU": ["ROU"], "RTC": ["CZE"], "BRE": ["BRA"], "ARG": ["ARG"], "URU": ["URU"], "MEX": ["MEX"], "USA": ["USA"], "QAT": ["QAT"], "ARS": ["KSA"], "EAU": ["UAE"], "JAP": ["JPN"], "CHN": ["CHN"], "MAR": ["MAR"], "ALG": ["ALG"], "TUN": ["TUN"], "EGY": ["EGY"], "SEN": ["SEN"]}
# A club's name may open a sentence without an article.
bare_clubs: true
# A strange name beside these is no club.
agency_words: ["agence", "représenté par", "conseillé par"]
# The networks have learned from hundreds of its articles.
learned_articles: true
# What was done on such a day is still news.
recent: ["hier", "aujourd'hui", "lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi", "dimanche"]
opinion: ["pense", "estime", "conseille", "suggère"]
pluperfect: ["avait", "avaient"]

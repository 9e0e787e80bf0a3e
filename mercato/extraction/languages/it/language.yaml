# What sentences are made of.
code: it
name: Italian
country: ITA
# A headline may open with the club that it is about, and a comma: "Torino, il Napoli su X".
comma_rubrics: true
# Posts and wires may leave accents out.
dropped_accents: true
apostrophe_for_accent: true
abbreviations: ["sig", "dott", "avv", "ing", "prof", "st", "vs", "ecc", "es", "art", "n", "nr", "pag", "min", "gen", "feb", "mar", "apr", "giu", "lug", "ago", "set", "ott", "nov", "dic", "mln", "mil", "ca", "ds", "dg", "ad", "fc", "jr", "u.s", "a.c", "s.s", "d.s", "d.g", "d.t", "a.d", "c.t", "ore", "atl"]
possessive: []
# Words that lose their end before a vowel.
elisions: ["l'", "un'", "d'", "c'", "dell'", "all'", "dall'", "nell'", "sull'", "coll'", "s'", "n'", "v'", "quell'", "quest'", "com'", "dov'", "cos'", "ex'", "bell'", "nessun'", "qualcun'", "tutt'", "mezz'", "anch'"]
# Before a writer's name that runs into the first paragraph. With a capital it may open a surname.
byline_labels: ["di"]
articles: ["il", "lo", "la", "l'", "i", "gli", "le", "un", "uno", "una", "un'"]
# Articles that speak of somebody new.
indefinite: ["un", "uno", "una", "un'", "altro", "un altro", "qualche", "nessun", "nessuno", "alcuni", "diversi", "vari", "due", "tre"]
# Prepositions joined with the definite article.
joined_articles: ["al", "allo", "alla", "all'", "ai", "agli", "alle", "dal", "dallo", "dalla", "dall'", "dai", "dagli", "dalle", "del", "dello", "della", "dell'", "dei", "degli", "delle", "nel", "nello", "nella", "nell'", "nei", "negli", "nelle", "sul", "sullo", "sulla", "sull'", "sui", "sugli", "sulle", "col", "coi"]
# "il francese" is somebody from France, "i francesi" are a club from there.
demonym_people: ["il", "lo", "l'", "al", "allo", "all'", "dal", "dallo", "dall'", "del", "dello", "dell'", "sul", "sullo", "sull'", "un", "uno", "il giovane", "col", "nel"]
demonym_clubs: ["i", "gli", "ai", "agli", "dai", "dagli", "dei", "degli", "sui", "sugli", "coi"]
# "il portiere italiano della Juventus": what describes somebody stands behind the noun too.
describes_after: true
# "ha chiesto informazioni il Milan": a club that stands bare behind a verb may be its subject.
subject_after_verb: true
# A sentence may have no subject of its own.
dropped_subjects: true
# "rientrò" tells of what is long past; news stands in the compound past.
past_tense_is_history: true
# "Del Prato", "Della Morte": in a surname these have a capital, so "Scarpa del Savoia" is a man and his club.
capitalised_particles: true
# Pronouns written to an infinitive: "averlo", "prenderla".
object_clitics: ["lo", "la"]
# "l'offerta del Milan": the club behind this preposition owns the step before it.
genitive: ["of"]
# "acquistato dal Milan": who does what is done to somebody.
agent_roles: ["source"]
# "intesa per il prestito": the preposition before the noun that an earlier step serves.
purposes: ["per", "per il", "per la", "per l'", "per lo"]
conjunctions: ["e", "ed", "o", "oppure", "e anche", "ma anche", "come anche", "così come", "nonché", "&", "e pure", "e poi", "né", "insieme a", "insieme al", "insieme con"]
list_openers: ["sia", "tra cui", "fra cui", "come", "ad esempio", "per esempio", "ovvero", "cioè", "anche", "pure", "in particolare", "vale a dire"]
# A preposition's role for what follows it.
prepositions:
  source: ["da", "dal", "dallo", "dalla", "dall'", "dai", "dagli", "dalle", "proveniente da", "via da", "lontano da", "fuori dal", "fuori dalla"]
  goal: ["a", "ad", "al", "allo", "alla", "all'", "ai", "agli", "alle", "verso", "verso il", "verso la", "verso l'", "incontro a"]
  agent: ["da parte di", "da parte del", "da parte dello", "da parte della", "da parte dell'", "da parte dei", "da parte degli", "ad opera di", "per mano di", "per volere di"]
  partner: ["con", "con il", "con la", "con lo", "con l'", "con i", "con gli", "col", "coi", "insieme al", "assieme a"]
  for: ["per", "per il", "per la", "per lo", "per l'", "per i", "per gli", "per le"]
  place: ["contratto con il", "contratto con la", "contratto con l'", "contratto con lo", "oggi al", "oggi alla", "oggi all'", "ora al", "ora alla", "ora all'", "adesso al", "adesso alla", "attualmente al", "attualmente alla", "in", "nel", "nello", "nella", "nell'", "nei", "negli", "nelle", "presso", "presso il", "presso la", "presso l'"]
  of: ["di", "del", "dello", "della", "dell'", "dei", "degli", "delle", "d'", "in forza al", "in forza alla", "in forza all'", "in forza allo", "di proprietà del", "di proprietà della", "di proprietà dell'", "di proprietà dello", "di proprietà di", "tesserato con", "tesserato del"]
  about: ["su", "sul", "sullo", "sulla", "sull'", "sui", "sugli", "sulle", "riguardo a", "circa", "intorno a", "attorno a", "a proposito di", "su di"]
  against: ["contro", "contro il", "contro la", "contro l'", "rispetto a", "rispetto al"]
  # somebody who is only named because another may take his place
  aside: ["come vice di", "come vice del", "vice di", "l'erede di", "l'erede del", "a fare da vice a", "in sostituzione di", "in sostituzione del", "al fianco di", "accanto a", "come alternativa a", "come alter ego di", "per rimpiazzare", "per far rifiatare", "dopo l'addio di", "dopo la partenza di", "dopo la cessione di", "orfano di", "orfana di", "orfani di", "perso", "persa", "per il dopo", "il dopo", "nel dopo", "alle spalle di", "come erede di", "come erede del", "come sostituto di", "come sostituto del", "come vice", "per sostituire", "al posto di", "al posto del", "al posto dell'", "erede di", "erede del"]
  former: ["sotto", "durante", "ai tempi del", "ai tempi della", "ai tempi dell'", "ai tempi di"]
  between: ["tra", "fra", "tra il", "tra la", "fra il", "fra la", "tra l'", "fra l'", "tra lo"]
  without: ["senza", "oltre a", "oltre al", "oltre alla", "oltre all'", "davanti a", "davanti al", "davanti alla", "dietro", "dietro al", "invece di", "anziché", "piuttosto che", "a differenza di", "a differenza del", "tranne", "eccetto"]
# Breaks that set one clause against another.
contrasts: ["ma", "mentre", "anche se"]
breaks: ["ma", "mentre", "perché", "poiché", "siccome", "quando", "finché", "anche se", "benché", "sebbene", "nonostante", "quindi", "dunque", "eppure", "cosicché", "tanto che"]
background: ["dopo", "dopo il", "dopo la", "dopo lo", "dopo l'", "dopo i", "dopo aver", "dopo essere", "in seguito a", "a seguito di", "prima di", "prima del", "prima della", "prima dell'", "fin da", "sin da", "fin dal", "sin dal", "all'indomani di", "all'indomani dell'", "all'indomani del", "nonostante il", "nonostante la"]
amid: []
relatives: ["che", "il quale", "la quale", "i quali", "cui", "il cui", "la cui", "i cui", "chi"]
pronouns:
  person: ["lui", "egli", "costui", "colui", "quest'ultimo", "questi", "sé", "se stesso", "lei"]
  person_of: ["suo", "sua", "suoi", "sue"]
  club: ["essi", "loro", "esso", "essa"]
  club_of: []
  we: ["noi"]
  we_of: ["nostro", "nostra", "nostri"]
  both: ["entrambi i giocatori", "i due giocatori", "entrambi", "i due", "il duo", "la coppia", "il tandem", "ambedue"]
negations: ["non", "mai", "nessun", "nessuno", "nessuna", "né", "senza", "neanche", "nemmeno", "neppure", "niente", "nulla"]
be: ["è", "sono", "era", "erano", "fu", "furono", "sia", "siano", "fosse", "fossero", "essere", "sarà", "saranno", "sarebbe", "sarebbero", "stato", "stata", "stati", "state", "essendo", "viene", "vengono", "veniva", "venivano", "verrà", "verranno", "verrebbe", "verrebbero", "venire", "venga", "venisse", "esser"]
be_infinitives: ["essere", "venire", "esser"]
# Roles of the prepositions by which somebody is at a club.
at_club_roles: ["place", "of"]
have: ["ha", "hanno", "aveva", "avevano", "ebbe", "avrà", "avranno", "avrebbe", "avrebbero", "abbia", "abbiano", "avesse", "avessero", "avere", "aver", "avendo", "ho", "abbiamo"]
until_words: ["fino", "sino"]
site_words: ["a", "vicino", "fuori", "in", "nel", "nella", "nell'", "presso"]
before_places: ["a", "ad", "da", "di", "d'", "in"]
club_adjectives: ["ese"]
towns_as_surnames: true
previous: ["già", "precedentemente", "in precedenza"]
ahead: ["prima di", "prima del", "prima della", "prima dell'", "in vista di"]
settling: ["quando", "appena", "non appena"]
club_suffixes: ["fc", "calcio", "cf", "sc"]
question_openers: ["chi", "cosa", "dove", "perché", "quando", "come"]
# Before a club these have an article in them: "a Torino" is the town, "al Torino" the club.
before_towns: ["a", "da"]
place_words: ["vicino", "nei pressi"]
name_followers: ["vuole", "è", "ha", "può", "sarà", "potrebbe", "dovrebbe", "dice", "resta", "lascia", "va", "arriva", "saluta", "piace", "torna", "rinnova", "firma", "parla", "verso", "spinge", "insiste", "chiede", "aspetta", "vorrebbe", "avrebbe", "sarebbe", "ama", "pensa", "cerca", "ritrova", "giocherà", "arriverà", "ringrazia", "apre", "accetta", "rifiuta", "attende", "sogna", "segue", "continua", "conferma", "rimane", "hanno", "sono", "prepara", "sorride", "convince", "preferisce", "viene", "verrà", "andrà", "aveva", "sbarca", "vola", "dirà", "firmerà", "lascerà", "partirà", "resterà", "rimarrà", "saluterà", "tornerà", "passerà", "vestirà", "rinnoverà", "piacerebbe", "interessa", "deve", "dovrà", "gioca", "segna", "costa", "vale", "non", "al", "alla", "vicinissimo"]
capital_words: ["idem", "gennaio", "febbraio", "marzo", "aprile", "maggio", "giugno", "luglio", "agosto", "settembre", "ottobre", "novembre", "dicembre", "lunedì", "martedì", "mercoledì", "giovedì", "venerdì", "sabato", "domenica", "coppa", "champions", "league", "serie", "europa", "supercoppa", "scudetto", "mondiale", "mondiali", "europei", "europeo", "nazionale", "under", "primavera", "stadio", "curva", "presidente", "ore", "ufficiale", "esclusiva", "calciomercato", "mercato", "foto", "video", "comunicato", "il", "lo", "la", "i", "gli", "le", "un", "una", "uno", "l'", "club", "società", "federazione", "fifa", "uefa", "var", "ds", "dt", "dg", "ad", "ceo", "mister", "direttore", "intanto", "però", "adesso", "ora", "oggi", "ieri", "domani", "poi", "così", "anche", "ancora", "già", "solo", "non", "se", "ma", "e", "secondo", "stando", "come", "dove", "quando", "perché", "chi", "che", "questo", "questa", "quello", "lui", "loro", "noi", "si", "sì", "no", "niente", "nulla", "nessuno", "nessun", "tutto", "tutti", "prima", "dopo", "per", "con", "da", "in", "su", "a", "di", "tra", "fra", "dal", "dalla", "dall'", "al", "alla", "all'", "nel", "nella", "sul", "sulla", "del", "della", "dell'", "dei", "stagione", "estate", "inverno", "natale", "pasqua", "arabia", "medio", "oriente", "pro", "mls", "saudi", "premier", "liga", "bundesliga", "ligue", "eredivisie", "parametro", "zero", "prestito", "obbligo", "diritto", "riscatto", "accordo", "visite", "mediche", "contratto", "addio", "colpo", "affare", "trattativa", "offerta", "clausola", "milioni", "euro", "portiere", "difensore", "centrocampista", "attaccante", "allenatore", "tecnico", "agente", "procuratore", "grande", "nuovo", "ultimo", "ultime", "ultima", "altri", "altro", "molto", "vecchia", "vecchio", "vecchie", "quindici", "titolare", "terzo", "casa", "via", "viale", "piazza", "paese", "italia", "europa", "sostituto", "erede", "fatta", "definito", "restano", "resta", "vicino", "più", "manca", "arrivato", "cresciuto", "scudetto", "d'italia", "allora", "infine", "inoltre", "insomma", "dunque", "quindi", "invece", "magari", "forse", "stasera", "stamattina", "ecco", "occhio", "attenzione", "nei", "dopodiché", "certo", "tuttavia", "eppure", "comunque", "nemmeno", "neanche", "mai", "sempre", "sopra", "sotto", "oltre", "tanto", "tanti", "tante", "qualche", "ogni", "sia", "dai", "sui", "colpaccio", "beffa", "svolta", "retroscena", "rumors", "indiscrezione", "bomba", "clamoroso", "ufficialità", "visita", "summit", "pista", "idea", "ipotesi", "operazione", "sfuma", "salta", "spunta", "piace", "ok", "stop", "capitolo", "tutta", "quanto", "nonostante", "mentre", "dietro", "davanti", "fuori", "entro", "rivoluzione", "colpi", "arrivi", "partenze", "acquisti", "cessioni", "entrate", "uscite", "percorso", "triennale", "quadriennale", "quinquennale", "biennale", "sfumato", "sfumata", "presi", "preso", "partito", "ceduto", "salutano", "venduto", "rescissione", "dentro", "fiore", "fumata", "contatti", "incontro"]
money_asides: ["budget", "debiti", "ingaggio", "stipendio"]
# Given names too, but not where a sentence begins.
opening_prepositions: ["per"]
# A strange name beside these is no club.
agency_words: ["agenzia", "assistito da", "assistito dalla", "rappresentato da", "rappresentato dalla"]
# The networks have learned from hundreds of its articles.
learned_articles: true
# What was done on such a day is still news.
recent: ["ieri", "oggi", "lunedì", "martedì", "mercoledì", "giovedì", "venerdì", "sabato", "domenica"]
opinion: ["pensa", "crede", "ritiene", "consiglia", "suggerisce"]
pluperfect: ["aveva", "avevano"]

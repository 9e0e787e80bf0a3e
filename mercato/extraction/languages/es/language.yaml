# What sentences are made of.
code: es
name: Spanish
country: ESP
# Posts and wires may leave accents out.
dropped_accents: true
abbreviations: ["sr", "sra", "dr", "dra", "d", "ud", "uds", "etc", "ej", "núm", "n", "pág", "art", "aprox", "mill", "mlls", "c", "f", "vs", "st", "ee", "uu", "gral", "máx", "mín", "jr", "at", "atl"]
possessive: []
# Before a writer's name that runs into the first paragraph. With a capital it may open news of a player.
byline_labels: ["por"]
# Who signs a report in a writer's place, before the town.
desks: ["redacción", "agencias", "redacción deportes"]
articles: ["el", "la", "los", "las", "un", "una", "unos", "unas", "lo"]
# Articles that leave open who is meant.
indefinite: ["un", "una", "unos", "unas", "otro", "otra", "algún", "alguna", "ningún", "ninguna"]
# "un delantero inglés del Betis": what describes somebody stands behind the noun too.
describes_after: true
# "el francés" is somebody from France, "los ingleses" a club from England.
joined_articles: ["al", "del"]
demonym_people: ["el", "la", "al", "del", "joven"]
demonym_clubs: ["los", "las"]
# A sentence may have no subject of its own.
dropped_subjects: true
# "ficha a Díaz": a preposition that marks the person something is done to.
object_prepositions: ["a", "al"]
# "lo quiere el Betis": a club that stands bare behind a verb may be its subject.
subject_after_verb: true
conjunctions: ["y", "e", "o", "u", "ni", "así como", "además de", "junto a", "junto al", "junto con", "&", "y también", "e incluso", "y al", "y a", "y el", "y del", "y de", "y por"]
list_openers: ["tanto", "como", "entre ellos", "clubes como", "equipos como", "como por ejemplo", "incluidos", "también"]
# A preposition's role for what follows it.
prepositions:
  source: ["desde", "procedente de", "procedente del", "proveniente de", "proveniente del", "salido de", "salido del"]
  goal: ["a", "al", "hacia", "para", "rumbo a", "rumbo al", "camino de", "camino del"]
  agent: ["por", "por parte de", "por parte del"]
  partner: ["con", "junto a", "junto al"]
  place: ["en"]
  of: ["de", "del"]
  about: ["sobre", "acerca de", "acerca del", "respecto a", "respecto al"]
  against: ["contra", "frente a", "frente al", "ante", "más que el", "más que la", "menos que el", "antes que el", "mejor que el"]
  between: ["entre"]
  # somebody who is only named because another may take his place
  aside: ["como relevo de", "como relevo del", "como sustituto de", "como sustituto del", "para sustituir a", "para suplir a", "en lugar de", "en lugar del", "para relevar a", "para reemplazar a", "como recambio de", "como heredero de", "como alternativa a"]
  without: ["sin", "salvo", "excepto", "en vez de", "en vez del", "a diferencia de", "a diferencia del", "por detrás de", "por detrás del", "tras los pasos de"]
breaks: ["pero", "mientras", "mientras que", "aunque", "porque", "cuando", "ya que", "puesto que", "si bien", "sin embargo", "no obstante", "así que", "por lo que", "pues", "donde", "pese a que", "a pesar de que", "en cambio", "sino", "eso sí", "hasta que", "como"]
# Breaks that set one clause against another.
contrasts: ["pero", "mientras", "mientras que", "aunque", "si bien"]
settling: ["cuando", "en cuanto", "una vez que"]
background: ["tras", "después de", "después de que", "luego de", "desde que", "antes de", "antes de que", "pese a", "a pesar de", "tras haber", "después de haber", "al haber"]
amid: ["en medio de", "ante", "con"]
relatives: ["lo que", "que", "quien", "quienes", "cuyo", "cuya", "cuyos", "cuyas", "el cual", "la cual"]
pronouns:
  person: ["él", "ella", "lo", "le", "se lo"]
  person_of: []
  club: ["ellos"]
  club_of: []
  we: ["nosotros", "nuestro club"]
  we_of: ["nuestro", "nuestra"]
  both: ["ambos jugadores", "los dos jugadores", "ambos futbolistas", "los dos futbolistas", "el dúo"]
negations: ["no", "ni", "nunca", "jamás", "tampoco", "sin", "nadie"]
be: ["es", "son", "fue", "fueron", "era", "eran", "será", "serán", "sería", "serían", "ser", "sido", "siendo", "sea", "sean", "está", "están", "estaba", "estaban", "estará", "estarán", "estaría", "estarían", "estar", "estado", "estuvo", "queda", "quedó", "quedará"]
be_infinitives: ["ser"]
passive_futures: ["será", "serán"]
passive_wishes: ["sería", "serían", "quiere ser", "quería ser", "pide ser", "pidió ser", "pedido ser"]
have: ["ha", "han", "había", "habían", "habrá", "habrán", "habría", "habrían", "haber", "haya", "hayan", "hubiera", "hubieran"]
question_openers: ["qué", "quién", "cuándo", "dónde", "cómo", "por qué", "será", "podrá", "fichará"]
# Before a club these have an article with them: "a Sevilla" is the town, "al Sevilla" the club.
# "(Sevilla, 1998)" behind a name is where he was born, and not his club.
towns_in_brackets: true
before_towns: ["a", "en", "desde"]
# Words before a town that speak of the town and not of its club.
place_words: ["ciudad", "localidad"]
# Words after a lone capitalised word that show it to be a name.
name_followers: ["quiere", "será", "podría", "puede", "ha", "había", "dijo", "dice", "firmó", "firma", "fichó", "ficha", "llegó", "llega", "que", "también", "sigue", "seguirá", "renueva", "renovó", "rechaza", "rechazó", "no", "ya", "se", "jugará", "vuelve", "deja", "dejará", "gusta", "interesa", "y", "tiene", "acaba", "termina", "pasa", "viaja", "sueña", "pide", "apunta", "llegará", "saldrá", "fichará", "firmará", "volverá", "continuará", "jugaría", "podrá", "aterriza", "recala", "suena", "regresa", "quedará", "acabará", "está", "estaría", "sería", "era", "es", "fue", "debe", "tendrá", "tendría", "marcará", "entra", "encaja", "habla", "responde", "despeja", "decide", "elige", "prefiere", "espera", "negocia", "ultima", "cierra", "al", "han"]
# Capitalised words that name nobody.
capital_words: ["según", "reporta", "informa", "enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto", "septiembre", "setiembre", "octubre", "noviembre", "diciembre", "lunes", "martes", "miércoles", "jueves", "viernes", "sábado", "domingo", "liga", "laliga", "champions", "league", "copa", "mundial", "mundial de clubes", "eurocopa", "supercopa", "europa", "conference", "premier", "bundesliga", "serie", "ligue", "balón", "oro", "bota", "navidad", "reyes", "oficial", "comunicado", "exclusiva", "última", "hora", "directo", "fichaje", "fichajes", "mercado", "rumores", "traspaso", "traspasos", "cesión", "renovación", "contrato", "acuerdo", "todo", "nada", "así", "ya", "no", "sí", "el", "la", "los", "las", "un", "una", "unos", "lo", "su", "sus", "este", "esta", "esto", "eso", "ese", "según", "tras", "para", "por", "con", "sin", "sobre", "desde", "hasta", "entre", "cuando", "como", "donde", "quien", "qué", "quién", "si", "también", "tampoco", "además", "ahora", "hoy", "ayer", "mañana", "antes", "después", "luego", "mientras", "aunque", "pero", "sin embargo", "también", "solo", "sólo", "se", "le", "les", "al", "del", "de", "a", "en", "y", "o", "e", "dos", "tres", "cuatro", "cinco", "primer", "primera", "segundo", "segunda", "gran", "nuevo", "nueva", "buenos", "buenas", "días", "tardes", "noches", "camp", "estadio", "ciudad", "real", "club", "deportivo", "director", "deportivo", "presidente", "entrenador", "técnico", "míster", "portero", "defensa", "central", "lateral", "centrocampista", "extremo", "delantero", "jugador", "futbolista", "selección", "equipo", "temporada", "verano", "invierno", "adiós", "bombazo", "atención", "ojo", "firma", "firmado", "confirmado", "cerrado", "hecho", "vía", "fuente", "foto", "vídeo", "mundo", "país", "estado", "gobierno", "hace", "otro", "otra", "ninguno", "alguno", "muchos", "pocos", "varios", "cada", "ambos", "ante", "bajo", "contra", "durante", "puerta", "respuesta", "oferta", "cláusula", "millones", "euros", "allí", "aquí", "allá", "entonces", "pese", "quizá", "quizás", "tal", "tan", "tanto", "más", "menos", "muy", "mucho", "poco", "último", "última", "próximo", "próxima", "jornada", "partido", "final", "gol", "rueda", "prensa", "redes", "principado", "américa", "sudamérica", "vayan", "hay", "nadie", "algo", "aun", "aún", "incluso", "igual", "apenas", "salvo", "sea", "esa", "esas", "esos", "aquel", "nuestra", "nuestro", "mis", "mi", "dicho", "dicha", "otros", "otras", "varias", "porque", "pues", "sino", "casi", "únicamente", "finalmente", "siempre", "nunca", "jamás", "todavía", "mismo", "bueno", "claro", "cosa", "cosas", "fue", "ha", "han", "es", "está", "será", "era", "soy", "tengo", "vamos", "queremos", "va", "van", "falta", "faltan", "quedan", "queda", "llega", "llegan", "suena", "suenan", "gusta", "interesa", "ni", "bajas", "altas", "salidas", "llegadas", "entradas", "operación", "xeneize", "refuerzo", "refuerzos", "locura", "giro", "culebrón", "plan", "lista", "fuentes", "informa", "cedido", "traspasado", "renovado", "libre", "ninguna", "ningún", "dentro", "fuera", "cesiones", "ventas", "compras", "ausencias", "mucha", "optimismo", "feliz", "novela", "revolución", "regresa", "vuelve", "salen", "pendiente", "cdmx", "apertura", "clausura", "pichichi"]
money_asides: ["presupuesto", "deuda", "premio", "pérdidas", "beneficios", "salario", "ficha", "sueldo", "ingresos", "seguidores", "espectadores", "aficionados", "personas", "euristas"]
# Words that may stand behind a club's name and belong to it.
club_suffixes: ["cf", "fc", "c.f.", "sad"]
# Names of several clubs: Spain says "el Racing", Latin America "Racing".
american_without_article: ["racing", "nacional"]
# Between a famous name and the town of a lesser club that bears it: "el Santos de Guápiles".
before_seats: ["de"]
# Where a player goes who leaves Latin America: in such a text "Liverpool" is not Montevideo's.
overseas: ["europa", "europeo", "europea", "europeos", "europeas", "continente"]
site_words: ["en"]
before_places: ["de", "en", "desde"]
club_adjectives: ["ense"]
previous: ["anteriormente", "previamente", "antes"]
ahead: ["antes de", "antes de que"]
until_words: ["hasta"]
# "lo quiere": pronouns that stand for the one something is done to.
object_pronouns: ["lo", "le", "se lo"]
# "la selección de Brasil": a country after these words is its team.
national_nouns: ["selección", "combinado"]
# "acuerdo para la cesión": the preposition before the noun that an earlier step serves.
purposes: ["para", "por"]
# Names too, but not where a sentence begins.
opening_prepositions: ["según", "como"]
# "según Depor": behind these a name that a club and an outlet share is the outlet.
before_outlets: ["según", "informa", "informó", "publica", "publicó", "supo", "saber"]
# "COPE Málaga", "según Granada Hoy": outlets have their town in their name.
local_outlets: true
# A strange name beside these is no club.
agency_words: ["agencia", "representado por", "representada por"]
# The networks have learned from hundreds of its articles.
learned_articles: true
# What was done on such a day is still news.
recent: ["ayer", "hoy", "lunes", "martes", "miércoles", "jueves", "viernes", "sábado", "domingo"]
opinion: ["cree", "opina", "piensa", "aconseja", "recomienda"]
pluperfect: ["había", "habían"]
# Without prepositions/for: "por" is under `agent`, "para" under `goal`.
# Without prepositions/former: "bajo" before a coach is read rightly without it.
# Without pronouns/person_of: "su" is a club's as well as a person's.

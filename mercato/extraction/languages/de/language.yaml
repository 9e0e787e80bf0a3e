# What sentences are made of.
code: de
name: German
country: GER
# Posts and wires may leave accents out.
dropped_accents: true
abbreviations: ["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20", "21", "22", "23", "24", "25", "26", "27", "28", "29", "30", "31", "mio", "mrd", "nr", "z.b", "bzw", "ca", "dr", "prof", "st", "hr", "fr", "usw", "u.a", "d.h", "inkl", "exkl", "max", "min", "evtl", "ggf", "sog", "vgl", "abs", "jan", "feb", "apr", "aug", "sept", "okt", "nov", "dez", "jr", "sen", "vs", "tsd", "i.h.v", "v.l", "e.v", "std", "mill", "spvgg", "eintr"]
possessive: ["s", "x", "z"]
# A genitive's ending written to a name: "Leverkusens Wirtz".
joined_genitive: ["s"]
# Verbs part: the finite one stands second, the rest at the end; in a subordinate clause all stand at the end.
verb_brackets: true
# Common nouns have a capital letter too: a lone unknown one is no name.
capitalised_nouns: true
# A club that stands bare behind a verb may be its subject.
subject_after_verb: true
# What a preposition governs may stand before its verb: "Um den Verteidiger buhlen ...".
parts_before_verb: true
# "der Trainer der Eintracht", "der Stürmer des FC Augsburg": what describes somebody stands behind the noun too.
describes_after: true
# Before a writer's name that runs into the first paragraph. With a capital it may open news of a player.
byline_labels: ["von"]
articles: ["der", "die", "das", "den", "ein", "eine", "einen", "kein", "keine", "keinen", "dieser", "diese", "dieses", "diesen"]
# Articles that speak of somebody new.
indefinite: ["ein", "eine", "einen", "einem", "einer", "eines", "kein", "keine", "keinen", "keinem", "weitere", "weiterer", "weiteren", "zwei", "drei"]
# Prepositions joined with an article, and articles whose case tells as much as a preposition.
joined_articles: ["den", "die", "das", "der", "zum", "zur", "beim", "vom", "im", "am", "ins", "ans", "des", "dem", "ums", "fürs", "vom", "eines", "einem", "einer", "dieses", "diesem"]
genitive: ["of"]
# "ein Angebot der Fohlen": behind a noun this article is a genitive.
genitive_articles: ["der"]
agent_roles: ["source"]
at_club_roles: ["place", "of"]
demonym_people: ["der", "den", "dem", "des", "ein", "einen", "einem", "eines", "dieser", "die", "beim", "vom", "zum"]
demonym_clubs: []
# "der Trainer von Union Berlin"
describing_prepositions: ["von", "vom", "beim", "bei", "der"]
object_pronouns: ["ihn", "ihm"]
conjunctions: ["und", "oder", "sowie", "sowie auch", "wie auch", "aber auch", "bzw", "beziehungsweise", "&", "neben dem", "und auch", "oder auch", "noch", "als auch"]
# Conjunctions that join clauses and no names.
clause_conjunctions: ["aber", "doch", "sondern", "denn"]
list_openers: ["vor allem", "dem vernehmen nach", "in erster linie", "unter anderem", "allen voran", "sowohl", "weder", "entweder", "unter anderem", "unter anderen", "darunter", "etwa", "zum beispiel", "beispielsweise", "auch", "neben", "u.a", "wie", "nämlich", "insbesondere"]
# A preposition's role for what follows it.
prepositions:
  source: ["von", "vom", "von der", "von den", "von dem", "aus", "aus der", "seitens", "seitens des", "seitens der", "weg von", "weg vom"]
  goal: ["zu", "zum", "zur", "zu den", "zu dem", "nach", "in die", "in den", "ins", "an den", "an die", "dem", "einem", "richtung", "gen", "in richtung", "gegenüber", "gegenüber dem", "gegenüber der"]
  agent: ["durch", "durch den", "durch die", "von seiten"]
  partner: ["mit", "mit dem", "mit der", "mit den", "mit einem", "mit einer", "mitsamt"]
  for: ["für", "für den", "für die", "für das", "fürs", "für einen", "für eine", "zugunsten"]
  place: ["bei", "beim", "bei der", "bei den", "bei dem", "in", "im", "in der", "an der", "auf", "auf schalke", "innerhalb", "seit"]
  of: ["des", "eines"]
  about: ["um", "um den", "um die", "um das", "ums", "über", "über den", "über die", "über das", "über einen", "über eine", "an", "am", "an dem", "an der", "an einem", "an einer", "bezüglich", "hinsichtlich", "hinter", "hinter dem"]
  against: ["gegen", "gegen den", "gegen die", "gegen das", "als", "versus"]
  # somebody who is only named because another may take his place
  aside: ["als nachfolger von", "als nachfolger für", "als nachfolger des", "als ersatz für", "als ersatz für den", "ersatz für", "ersatz für den", "nachfolger von", "nachfolger des", "nachfolger für", "anstelle von", "anstelle des", "die nachfolge von", "die nachfolge des", "nachfolge von", "als alternative zu", "alternative zu", "als erbe von", "erbe von", "lücke von", "als backup für"]
  former: ["unter", "während", "unter dem"]
  between: ["zwischen", "zwischen dem", "zwischen den", "zwischen der"]
  without: ["ohne", "außer", "ausser", "statt", "anstatt", "trotz", "wegen", "wegen des", "neben", "neben dem", "neben der", "vor", "vor dem", "vor der", "abseits", "aufgrund", "dank", "ähnlich wie"]
breaks: ["während", "weil", "da", "wenn", "als", "bevor", "ehe", "nachdem", "obwohl", "obgleich", "doch", "aber", "jedoch", "allerdings", "sodass", "damit", "bis", "sobald", "solange", "seitdem", "wobei", "weshalb", "weswegen", "sondern", "denn", "zumal"]
contrasts: ["aber", "doch", "jedoch", "während", "allerdings", "obwohl", "sondern"]
background: ["nach dem", "nach der", "nach seinem", "nach seiner", "nach ihrem", "seit dem", "seit der", "seit seinem", "seit seiner", "nachdem", "trotz", "infolge", "vor dem", "vor der", "vor seinem", "im anschluss an", "nach einer", "nach einem"]
amid: []
# "den", "der" and their like behind a comma are told from articles by the verb at the end of their clause.
relatives: ["<relative>", "welcher", "welche", "welches", "welchen", "dessen", "deren", "wer"]
relative_articles: ["der", "die", "das", "den", "dem", "denen", "dessen", "deren", "welcher", "welche", "welches", "welchen", "welchem", "was", "wo", "wofür", "worauf", "womit"]
relative_subjects: ["der", "welcher", "wer", "was"]
# Words that open a clause with its verb at the end.
subordinators: ["dass", "weil", "wenn", "falls", "ob", "während", "nachdem", "bevor", "ehe", "obwohl", "sodass", "damit", "sobald", "solange", "sofern", "da", "als", "wie", "wonach", "weshalb", "warum", "wohin", "wann", "seitdem", "indem", "wobei", "zumal", "inwiefern", "insofern", "nachdem", "wodurch", "worüber", "wenngleich", "sollten", "bis"]
# They may open what follows from a condition that begins with its verb: "Geht Kobel, dann kommt Atubolu".
consequents: ["dann", "so"]
# At the head of a sentence these are only spelt like verbs.
no_verbs: ["sein", "einige", "einigen"]
# Pronouns that tell nothing: "sich einigen" is read "einigen".
reflexives: ["sich"]
infinitive_markers: ["zu"]
infinitive_openers: ["um", "ohne", "statt", "anstatt"]
# Forms that open a bracket: helpers and modal verbs.
auxiliaries: ["hat", "haben", "hatte", "hatten", "habe", "hätte", "hätten", "ist", "sind", "war", "waren", "sei", "seien", "wäre", "wären", "wird", "werden", "wurde", "wurden", "werde", "würde", "würden", "will", "wollen", "wollte", "wollten", "wolle", "soll", "sollen", "sollte", "sollten", "solle", "kann", "können", "konnte", "konnten", "könne", "könnte", "könnten", "darf", "dürfen", "durfte", "dürfte", "dürften", "dürfe", "muss", "müssen", "musste", "mussten", "müsse", "müsste", "müssten", "möchte", "möchten", "mag", "mögen", "lässt", "lassen", "ließ"]
# Forms of helpers that close one.
closing_verbs: ["haben", "sein", "werden", "worden", "geworden", "gewesen", "wollen", "können", "müssen", "dürfen", "sollen", "lassen", "gehabt", "bleiben", "interessiert", "einig", "dran", "bereit", "geeinigt", "handelseinig", "gesprächsbereit", "wechselwillig", "nahe", "interessant"]
# Words beside a verb that are read with it: "auf dem Zettel haben", "einen Korb geben".
closers: ["einen zweijahresvertrag", "einen dreijahresvertrag", "einen vierjahresvertrag", "einen fünfjahresvertrag", "einen kontrakt", "ein neues vertragsangebot", "ein vertragsangebot", "als wunschlösung", "als topkandidat", "als favorit", "als wunschstürmer", "als option", "als alternative", "als interessent", "als interessiert", "als verkaufskandidat", "nicht infrage", "nicht in frage", "eine abfuhr", "auf granit", "getrennte wege", "nichts", "ein angebot zur verlängerung", "ein angebot zur vertragsverlängerung", "ein offert", "ein erstes offert", "ein angebot", "ein erstes angebot", "ein neues angebot", "ein zweites angebot", "ein drittes angebot", "ein offizielles angebot", "ein konkretes angebot", "ein verbessertes angebot", "ein schriftliches angebot", "eine offerte", "eine erste offerte", "ein gebot", "angebote", "einen vertrag", "einen neuen vertrag", "einen langfristigen vertrag", "den vertrag", "seinen vertrag", "ihren vertrag", "den kontrakt", "seinen kontrakt", "den medizincheck", "die verhandlungen", "die gespräche", "gespräche", "verhandlungen", "eine einigung", "begehrlichkeiten", "die dienste", "ein auge auf", "den klub", "den verein", "in verbindung", "als kandidat", "als wunschspieler", "als wunschkandidat", "als nachfolger", "als neuzugang", "als ersatz", "die verpflichtung", "den transfer", "den wechsel", "den abgang", "vom tisch", "den rücken", "nicht mehr", "eine anfrage", "ein interesse", "im fokus", "ohne vertrag", "die kaufoption", "leer", "auf dem zettel", "auf der liste", "auf der wunschliste", "ganz oben auf der wunschliste", "ganz oben auf der liste", "ganz oben auf dem zettel", "auf dem schirm", "auf dem radar", "im visier", "ins visier", "im blick", "im auge", "ins auge", "auf dem wunschzettel", "auf der einkaufsliste", "auf der shortlist", "unter vertrag", "unter beobachtung", "einen korb", "eine absage", "eine abfuhr", "einen rückzieher", "abstand", "kein thema", "ein thema", "thema", "im gespräch", "nichts dran", "vor dem absprung", "vor dem abschied", "vor dem abflug", "kontakt", "bekannt", "einig", "interessiert", "handelseinig", "auf der matte", "zur verfügung", "vor einem wechsel", "vor einem transfer", "vor dem wechsel", "kurz vor einem wechsel", "unmittelbar vor einem wechsel", "vor der unterschrift", "kurz vor der unterschrift", "vor dem abschluss", "kurz vor dem abschluss", "vor einer rückkehr", "vor einer verpflichtung", "einen riegel", "den zuschlag", "die freigabe", "grünes licht", "kein interesse", "interesse", "großes interesse", "konkretes interesse", "in gesprächen", "in verhandlungen", "die fühler", "ein auge", "den vorzug", "keine rolle", "keine zukunft", "perfekt", "fix", "dingfest", "offiziell", "öffentlich", "aus dem rennen", "im rennen", "in der pole position", "in pole position", "hoch im kurs", "auf dem markt", "bereit", "nahe", "das rennen", "seine karriere", "seine laufbahn", "ernst", "in trockenen tüchern", "unter dach und fach", "im anflug", "ante portas", "vor dem aus", "ein probetraining", "weg", "vorstellig", "grosses interesse", "zwischen den pfosten", "lebewohl", "adieu", "seine zelte", "die verlängerungsoption", "die vertragsoption", "auf der abschussliste"]
# A noun phrase that begins with one of these is no subject.
object_articles: ["den", "dem", "des", "einen", "einem", "einer", "seinen", "seinem", "ihren", "ihrem", "keinen", "diesen", "diesem"]
determiners: ["dem", "den", "des", "einem"]
pronouns:
  person: ["er", "ihn", "ihm", "sie", "er selbst", "der angreifer selbst"]
  person_of: ["sein", "seine", "seinen", "seinem", "seiner", "seines"]
  club: ["man"]
  club_of: ["ihr", "ihre", "ihren", "ihrem", "ihres"]
  we: ["wir", "uns"]
  we_of: ["unser", "unsere", "unseren", "unserem"]
  both: ["beide spieler", "die beiden spieler", "das duo", "beide profis", "die beiden"]
negations: ["nicht", "nie", "niemals", "kein", "keine", "keinen", "keinem", "keiner", "keinerlei", "weder", "ohne", "kaum", "nichts", "nicht mehr"]
be: ["ist", "sind", "war", "waren", "sei", "seien", "wäre", "wären", "wird", "werden", "wurde", "wurden", "worden", "werde", "würde", "sein", "gewesen", "soll sein", "sollen sein", "soll werden", "ist worden", "sind worden", "war worden", "sei worden", "soll worden sein", "soll sein worden"]
passive_wishes: ["soll werden"]
have: ["hat", "haben", "hatte", "hatten", "habe", "hätte", "hätten", "soll haben", "sollen haben", "könnte haben", "dürfte haben"]
until_words: ["bis", "bis zum", "bis ende", "bis ins", "bis sommer", "bis mitte", "bis zum sommer", "bis juni", "bis einschließlich"]
site_words: ["in", "bei", "nahe"]
before_places: ["in", "aus"]
previous: ["bereits", "schon", "frühere", "früheren", "zuvor", "früher", "einst", "zwischenzeitlich"]
ahead: ["bevor", "ehe", "vor"]
settling: ["wenn", "sobald"]
club_suffixes: ["fc", "sc", "sv", "fsv", "vfb", "vfl", "tsg", "afc", "ac", "as", "ssc", "ssv", "rc", "rsc", "krc", "osc", "sk", "fk", "nk", "bk", "sco", "04", "05", "96", "98", "cf"]
# Clubs that are a noun as well, which they are behind an article or before a hyphen: "im Sturm", "Sturm-Talent".
clubs_without_article: ["sturm"]
# Behind these a town's people are no club's: "der gebürtige Hamburger".
born_in: ["gebürtige", "gebürtigen", "gebürtiger", "waschechte", "waschechten", "waschechter"]
# A dative's ending written to a nickname: "zu den Störchen".
joined_dative: ["n"]
question_openers: ["wer", "was", "wo", "warum", "wann", "wie", "welcher"]
place_words: ["nahe"]
name_followers: ["will", "ist", "hat", "kann", "wird", "könnte", "soll", "sagt", "sagte", "bleibt", "verlässt", "geht", "kommt", "wechselt", "unterschreibt", "verlängert", "spricht", "darf", "möchte", "steht", "spielt", "selbst", "wurde", "war", "hatte", "gilt", "fehlt", "kehrt", "zieht", "lehnt", "und", "vor", "zu", "zum", "zur", "wäre", "dürfte", "muss", "sollte", "landet", "zu", "drängt"]
capital_words: ["westen", "osten", "norden", "süden", "südwesten", "nordwesten", "januar", "februar", "märz", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "dezember", "montag", "dienstag", "mittwoch", "donnerstag", "freitag", "samstag", "sonntag", "sonnabend", "champions", "league", "liga", "bundesliga", "pokal", "dfb-pokal", "europa", "conference", "supercup", "wm", "em", "nationalelf", "nationalmannschaft", "sommer", "winter", "saison", "spielzeit", "hinrunde", "rückrunde", "anfang", "mitte", "ende", "uhr", "stand", "exklusiv", "offiziell", "update", "foto", "video", "premier", "serie", "la", "ligue", "us", "usa", "eu", "fifa", "uefa", "dfb", "dfl", "var", "u21", "u19", "u17", "u23", "sportdirektor", "sportvorstand", "sportchef", "geschäftsführer", "cheftrainer", "trainer", "kapitän", "vertrag", "transfer", "wechsel", "angebot", "interesse", "ablöse", "ablösesumme", "leihe", "medizincheck", "klub", "club", "verein", "spieler", "profi", "fans", "medien", "bericht", "berichten", "informationen", "angaben", "quellen", "gerüchte", "poker", "rennen", "seite", "woche", "wochen", "jahr", "jahre", "jahren", "monat", "monate", "tage", "tag", "euro", "millionen", "mio", "boni", "prozent", "tore", "spiele", "spiel", "sieg", "niederlage", "einsätze", "pflichtspielen", "minuten", "platz", "tabelle", "aufstieg", "abstieg", "aufsteiger", "absteiger", "meister", "vizemeister", "pokalsieger", "rekordmeister", "titelverteidiger", "heimat", "zukunft", "karriere", "abschied", "abgang", "rückkehr", "verbleib", "verbindung", "einigung", "unterschrift", "verhandlungen", "gespräche", "gespräch", "kontakt", "option", "klausel", "deal", "bild", "kader", "mannschaft", "team", "elf", "startelf", "derby", "stadion", "arena", "tribüne", "training", "trainingslager", "verletzung", "knie", "england", "spanien", "italien", "frankreich", "deutschland", "insel", "ausland", "inland", "fußball", "fussball", "news", "ticker", "transferticker", "gerüchteküche", "deadline", "day", "stürmer", "angreifer", "verteidiger", "mittelfeldspieler", "torwart", "torhüter", "keeper", "innenverteidiger", "außenverteidiger", "nun", "auch", "noch", "jetzt", "heute", "gestern", "morgen", "nur", "so", "damit", "dabei", "dafür", "darüber", "dazu", "zudem", "außerdem", "allerdings", "jedoch", "doch", "aber", "denn", "dann", "danach", "zuvor", "bereits", "schon", "bislang", "bisher", "zuletzt", "nach", "vor", "bei", "beim", "für", "mit", "ohne", "um", "an", "am", "auf", "aus", "von", "vom", "zu", "zum", "zur", "in", "im", "als", "wie", "wenn", "falls", "sollte", "laut", "wer", "was", "wo", "warum", "er", "sie", "es", "wir", "ich", "ihr", "ihm", "ihn", "der", "die", "das", "dem", "den", "des", "ein", "eine", "einen", "einem", "einer", "kein", "keine", "man", "sein", "seine", "seinen", "seit", "bis", "und", "oder", "nicht", "zwei", "drei", "vier", "fünf", "mehrere", "viele", "einige", "andere", "alle", "beide", "neben", "trotz", "wegen", "während", "obwohl", "weil", "da", "dass", "ob", "fix", "perfekt", "neuer", "neue", "neues", "neuen", "klar", "gut", "wohl", "offenbar", "angeblich", "demnach", "stattdessen", "derweil", "unterdessen", "hier", "dort", "zwar", "sowohl", "weder", "entweder", "nichts", "etwas", "mehr", "weniger", "rund", "etwa", "knapp", "über", "unter", "gegen", "durch", "zwischen", "hinter", "ja", "nein", "schluss", "aus", "weiterhin", "eigentlich", "ursprünglich", "konkret", "konkretes", "großes", "erste", "erster", "ersten", "zweite", "zweiten", "dritte", "letzte", "letzten", "hohe", "hoher", "dieser", "diese", "dieses", "jener", "solche", "welche", "neuzugang", "zugang", "abgänge", "zugänge"]
# How common nouns end: a word with such an end names nobody.
noun_endings: ["ung", "ungen", "heit", "heiten", "keit", "keiten", "schaft", "schaften", "tion", "tionen", "ismus", "tät", "nis", "nisse", "ling", "spieler", "spielern", "spielers", "trainer", "trainers", "vertrag", "vertrags", "verträge", "klub", "klubs", "verein", "vereins", "vereine", "liga", "ligen", "ligist", "ligisten", "angebot", "angebote", "summe", "summen", "klausel", "klauseln", "stürmer", "verteidiger", "geschäft", "geschäfte", "transfer", "transfers", "wechsel", "wechsels", "direktor", "direktors", "vorstand", "chef", "chefs", "boss", "sieger", "meister", "pokal", "fenster", "phase", "periode", "saison", "spiel", "spiele", "spielen", "runde", "kampf", "kader", "kandidat", "kandidaten", "bericht", "berichte", "berichten", "medien", "zeit", "zeiten", "woche", "wochen", "jahr", "jahre", "jahren", "monat", "monate", "monaten", "tag", "tage", "tagen", "preis", "preise", "kosten", "gebühr", "gehalt", "gespräch", "gespräche", "gesprächen", "interesse", "gerücht", "gerüchte", "zettel", "liste", "platz", "rang", "tor", "tore", "toren", "treffer", "minute", "minuten", "talent", "talente", "star", "stars", "profi", "profis", "nationalteam", "team", "teams", "elf", "land", "länder", "welt", "weg", "hälfte", "million", "millionen", "betrag", "grund", "gründe", "blick", "punkt", "punkte", "punkten", "lösung", "ende", "beginn", "start", "frage", "fragen", "poker", "rennen", "manager", "berater", "beraters", "duo", "trio", "posten", "rolle", "position", "abgang", "abgänge", "zugang", "zugänge", "check", "test", "termin", "plan", "pläne", "wunsch", "ziel", "ziele", "idee", "ideen", "wille", "kritik", "lage", "partie", "kreis", "markt", "wert", "geld", "kasse", "jagd"]
# Heads of compounds: a word that is in no table is read as its last part.
compound_heads: ["spieler", "spielers", "stürmer", "stürmers", "verteidiger", "verteidigers", "trainer", "trainers", "angebot", "angebote", "angebots", "offerte", "interesse", "transfer", "transfers", "wechsel", "wechsels", "leihe", "leihgeschäft", "verhandlungen", "gespräche", "gesprächen", "vertrag", "vertrags", "klausel", "direktor", "vorstand", "chef", "klub", "klubs", "verein", "vereins", "ligist", "ligisten", "talent", "talents", "star", "stars", "profi", "profis", "keeper", "torwart", "torhüter", "kapitän", "angreifer", "zugang", "abgang", "rückkehr", "medizincheck", "berater", "reporter", "experte", "informationen", "angaben", "bericht", "meister", "aufsteiger", "absteiger", "boss", "coach", "rivale", "rivalen", "konkurrent", "konkurrenten"]
# "nach AZ-Informationen": between one of the first and one of the second stands an outlet.
before_outlet_tails: ["nach", "laut"]
outlet_tails: ["informationen", "information", "infos", "info", "recherchen"]
before_outlets: ["laut"]
# A club's name may open a sentence without an article.
bare_clubs: true
# A strange name beside these is no club.
agency_words: ["agentur", "beraten von", "vertreten von"]
# The networks have learned from hundreds of its articles.
learned_articles: true
# What was done on such a day is still news.
recent: ["gestern", "heute", "montag", "dienstag", "mittwoch", "donnerstag", "freitag", "samstag", "sonntag"]
# Without money_asides: with its words no text was read better.

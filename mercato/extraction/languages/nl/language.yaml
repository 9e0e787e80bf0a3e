# What sentences are made of.
code: nl
name: Dutch
country: NED
abbreviations: ["mln", "dhr", "mevr", "dr", "ir", "drs", "st", "nr", "o.a", "m.a.w", "bijv", "ca", "vs", "jl", "resp", "incl", "excl", "jan", "feb", "mrt", "apr", "aug", "sept", "okt", "nov", "dec", "jr", "sr", "max", "min"]
possessive: ["s"]
# Verbs part: the finite one stands second, the rest at the end; in a subordinate clause all stand at the end.
verb_brackets: true
# A club that stands bare behind a verb may be its subject.
subject_after_verb: true
# What a preposition governs may stand before its verb: "Van Ajax huurt Vitesse ...".
parts_before_verb: true
# Heads of compounds: a word that is in no table is read as its last part.
compound_heads: ["spits", "verdediger", "middenvelder", "doelman", "aanvaller", "international", "trainer", "coach", "directeur", "speler", "transfer", "akkoord", "bod", "contract"]
# "de trainer van Ajax": what describes somebody stands behind the noun too.
describes_after: true
# Before a writer's name that runs into the first paragraph.
byline_labels: ["Door", "door"]
articles: ["de", "het", "een", "geen", "deze", "dit", "die", "dat", "'t"]
# Articles that speak of somebody new.
indefinite: ["een", "geen", "andere", "nog een", "twee", "drie", "meerdere"]
genitive: ["of"]
agent_roles: ["agent"]
at_club_roles: ["place", "of"]
demonym_people: ["de", "een", "deze", "die"]
demonym_clubs: []
# "de trainer van Ajax"
describing_prepositions: ["van", "bij"]
conjunctions: ["en", "of", "evenals", "alsook", "alsmede", "en ook", "of ook", "&", "noch", "plus", "net als", "naast"]
# Conjunctions that join clauses and no names.
clause_conjunctions: ["maar", "want", "dus", "doch"]
list_openers: ["zowel", "onder meer", "onder andere", "o.a", "waaronder", "zoals", "bijvoorbeeld", "ook", "met name", "vooral", "onder wie"]
# A preposition's role for what follows it.
prepositions:
  source: ["van", "uit", "afkomstig van", "weg bij", "weg van", "vanuit", "vanaf", "namens"]
  goal: ["naar", "aan", "richting", "tot bij", "terug naar"]
  agent: ["door"]
  partner: ["met", "samen met"]
  for: ["voor"]
  place: ["bij", "in", "binnen", "in dienst van", "onder contract bij", "te"]
  of: ["van"]
  about: ["over", "op", "om", "omtrent", "rond", "rondom", "betreffende", "inzake", "achter"]
  against: ["tegen", "dan", "tegenover"]
  # somebody who is only named because another may take his place
  aside: ["als opvolger van", "als vervanger van", "als vervanger voor", "opvolger van", "vervanger van", "de opvolging van", "in plaats van", "het vertrek van"]
  former: ["onder", "tijdens"]
  between: ["tussen"]
  without: ["zonder", "behalve", "naast", "ondanks", "vanwege", "wegens", "dankzij", "anders dan"]
breaks: ["terwijl", "omdat", "als", "toen", "nadat", "voordat", "hoewel", "ofschoon", "maar", "echter", "want", "dus", "zodat", "wanneer", "sinds", "tot", "aangezien", "doordat", "zodra"]
contrasts: ["maar", "echter", "terwijl", "hoewel"]
background: ["na zijn", "na de", "na een", "nadat", "sinds zijn", "sinds de", "na het", "na", "voor zijn"]
amid: []
# "die" and "dat" behind a comma are told from articles by the verb at the end of their clause.
relatives: ["<relative>", "wie", "wiens"]
relative_articles: ["die", "dat", "wie", "wat", "waar", "welke", "wiens", "waarvan", "waarin", "waarmee"]
relative_subjects: []
# Words that open a clause with its verb at the end.
subordinators: ["dat", "omdat", "als", "indien", "terwijl", "nadat", "voordat", "hoewel", "zodat", "wanneer", "aangezien", "toen", "doordat", "mits", "tenzij", "zodra", "zoals", "waardoor", "waarna", "of"]
# Pronouns that tell nothing.
reflexives: ["zich"]
infinitive_markers: ["te"]
infinitive_openers: ["om", "zonder", "door", "na", "teneinde"]
# Forms that open a bracket: helpers and modal verbs.
auxiliaries: ["heeft", "hebben", "had", "hadden", "is", "zijn", "was", "waren", "wordt", "worden", "werd", "werden", "wil", "willen", "wilde", "wilden", "wou", "zal", "zullen", "zou", "zouden", "kan", "kunnen", "kon", "konden", "mag", "mogen", "mocht", "mochten", "moet", "moeten", "moest", "moesten", "laat", "laten", "liet", "gaat", "gaan", "lijkt", "lijken", "komt", "blijft"]
# A helper that is another word too, and the helper that it is read as where it is one: "zijn" is "his" as well.
helper_readings: ["zijn is"]
# Forms of helpers that close one.
closing_verbs: ["hebben", "worden", "geworden", "geweest", "willen", "kunnen", "moeten", "mogen", "zullen", "laten", "gaan", "geïnteresseerd", "gewild", "begonnen"]
# Words beside a verb that are read with it.
closers: ["een feit", "niet kwijt", "van tafel", "op het oog", "op de radar", "op het verlanglijstje", "op de verlanglijst", "op het lijstje", "hoog op het verlanglijstje", "in het vizier", "in beeld", "in de belangstelling", "in de picture", "op de korrel", "een bod", "een eerste bod", "een nieuw bod", "een tweede bod", "een verbeterd bod", "een officieel bod", "een openingsbod", "een aanbieding", "een voorstel", "een akkoord", "een mondeling akkoord", "een persoonlijk akkoord", "akkoord", "het eens", "de overstap", "de stap", "zijn contract", "het contract", "een contract", "een nieuw contract", "een meerjarig contract", "belangstelling", "interesse", "concrete interesse", "geen interesse", "geïnteresseerd", "afscheid", "nee", "de deur", "in gesprek", "in onderhandeling", "onder contract", "contact", "de medische keuring", "een medische keuring", "medische tests", "zijn medische tests", "zo goed als rond", "rond", "zijn handtekening", "de deal", "de transfer", "de komst", "het vertrek", "op het punt om", "op het punt", "dicht bij", "dichtbij", "zijn oog", "het oog", "een oogje", "de knoop", "niet door", "te koop", "geen rol", "bekend", "op het punt om", "op straat", "de laan uit", "in de etalage", "werk"]
# No cases: nothing shows an object.
object_articles: []
object_pronouns: ["hem", "haar"]
determiners: ["een", "de", "het"]
pronouns:
  person: ["hij", "hem", "hijzelf"]
  person_of: ["zijn"]
  club: ["men"]
  club_of: ["hun"]
  we: ["wij", "we", "ons"]
  we_of: ["onze"]
  both: ["beide spelers", "het duo", "het tweetal", "de twee spelers"]
negations: ["niet", "nooit", "geen", "noch", "zonder", "nauwelijks", "nimmer", "niets"]
be: ["is", "zijn", "was", "waren", "wordt", "worden", "werd", "werden", "geworden", "geweest", "zou zijn", "zou worden", "zal worden"]
have: ["heeft", "hebben", "had", "hadden", "zou hebben", "zouden hebben"]
until_words: ["tot", "tot en met", "t/m", "tot medio", "tot eind", "tot de zomer van", "tot juni", "tot de zomer", "medio", "tot half"]
site_words: ["in", "te", "bij"]
before_places: ["in", "uit", "te"]
previous: ["eerder", "eerdere", "al", "voorheen"]
recent: ["gisteren", "vandaag", "maandag", "dinsdag", "woensdag", "donderdag", "vrijdag", "zaterdag", "zondag"]
ahead: ["voordat", "alvorens"]
settling: ["wanneer", "zodra"]
club_suffixes: ["fc", "sc", "vv", "kv", "krc", "rsc", "kaa", "afc", "ac", "as", "bsc", "sv"]
question_openers: ["wie", "wat", "waar", "waarom", "wanneer", "hoe"]
place_words: ["in", "te", "nabij"]
name_followers: ["wil", "is", "heeft", "kan", "gaat", "wordt", "zou", "zegt", "blijft", "verlaat", "vertrekt", "komt", "tekent", "verlengt", "ligt", "moet", "mag", "staat", "speelt", "zelf", "werd", "was", "had", "maakt", "zal", "keert", "naar", "lijkt", "en"]
capital_words: ["januari", "februari", "maart", "april", "mei", "juni", "juli", "augustus", "september", "oktober", "november", "december", "maandag", "dinsdag", "woensdag", "donderdag", "vrijdag", "zaterdag", "zondag", "champions", "league", "eredivisie", "beker", "knvb", "europa", "conference", "jupiler", "pro", "premier", "serie", "bundesliga", "la", "liga", "ligue", "oranje", "wk", "ek", "fifa", "uefa", "var", "volgens", "ook", "de", "het", "een", "in", "op", "bij", "van", "voor", "met", "na", "als", "dat", "die", "deze", "dit", "er", "hij", "zij", "ze", "we", "wij", "maar", "en", "of", "want", "toch", "nu", "nog", "al", "vandaag", "gisteren", "morgen", "later", "eerder", "daarnaast", "bovendien", "inmiddels", "naar", "door", "over", "uit", "tot", "tegen", "coach", "trainer", "technisch", "directeur", "doelman", "keeper", "spits", "verdediger", "middenvelder", "aanvaller", "aanvoerder", "update", "officieel", "exclusief", "transfer", "transfers", "transfernieuws", "video", "foto", "geen", "wie", "wat", "waar", "zo", "dan", "daar", "hier", "alle", "beide", "meerdere", "vorige", "volgende", "afgelopen", "komend", "zondag", "nederland", "belgië", "engeland", "duitsland", "italië", "spanje", "frankrijk", "deadline", "day", "clubs", "club", "speler", "contract", "bod", "akkoord", "vertrek", "komst", "domper", "tegenvaller", "opdoffer", "tegenslag", "meevaller", "kassa", "streep"]
# It opens what follows from a condition that begins with its verb: "Vertrekt Brobbey, dan komt Weghorst".
consequents: ["dan"]
# A club's name may open a sentence without an article.
bare_clubs: true
# A strange name beside these is no club.
agency_words: ["vertegenwoordigd door"]
# An article or a preposition that opens a surname behind a first name: "Jan de Wit", "Mike te Wierik".
surname_openers: ["de", "te"]
# Behind a first name this and a town nearby are a surname, and not his club: "Rik van Essen".
before_town_surnames: ["van"]
# Clubs that are called like a paper abroad, and are never taken for it.
only_clubs: ["az", "standard"]
# Without circumstances.yaml: it takes labelled Dutch texts, and a new fit of the model that all languages share.
# Without learned_articles: the networks have learned from too few Dutch articles.
# Without money_asides: with its words no text was read better.

# What sentences are made of.
code: en
name: English
# "United" and "City" are said of any club that is called so, also where it was named without: "Leeds ... United".
any_united: true
# Headlines may give every word a capital.
title_case: true
# One with a capital is an abbreviation only so: "Man. City".
abbreviations: ["st", "mr", "mrs", "dr", "jr", "sr", "no", "vs", "v", "approx", "est", "inc", "ltd", "co", "c", "fc", "utd", "jan", "feb", "aug", "sept", "oct", "nov", "dec", "gen", "ft", "Man", "A.C", "A.S", "D.C"]
# Those of them that are abbreviations before a number only: "no. 9".
abbreviations_before_numbers: ["no", "gen", "co", "ft"]
# Endings written to a word with an apostrophe that make it a possessor.
possessive: ["s"]
# Before a writer's name that runs into the first paragraph.
byline_labels: ["By", "BY", "by"]
articles: ["the", "a", "an"]
# Whom somebody has, who is not that somebody: "sign Wootton's **heir**".
stand_ins: ["heir", "successor", "replacement", "understudy", "deputy", "brother", "son", "cousin", "team-mate", "teammate", "namesake", "compatriot"]
# Words by which a step is told as the means to something: "have broken the record by signing X".
means: ["by"]
# Articles that leave open who is meant.
indefinite: ["a", "an", "another"]
conjunctions: ["and", "or", "as well as", "along with", "plus", "&", "alongside", "and also", "and even", "or even", "nor"]
list_openers: ["both", "either", "neither", "clubs including", "including", "such as", "among them", "the likes of", "like", "namely", "in particular"]
# A preposition's role for what follows it.
prepositions:
  source: ["from"]
  goal: ["to", "into", "towards", "toward"]
  agent: ["by"]
  partner: ["with"]
  for: ["for"]
  place: ["at", "in", "inside", "within"]
  of: ["of"]
  about: ["about", "over", "regarding", "concerning", "on", "around"]
  against: ["against", "versus", "than", "over to"]
  former: ["under", "during"]
  between: ["between", "among", "amongst"]
  without: ["without", "besides", "apart from", "ahead of", "behind", "unlike", "above", "instead of", "rather than"]
breaks: ["according to", "but", "while", "although", "though", "whereas", "because", "when", "until", "whilst", "yet", "however", "as", "so", "and so"]
background: ["after", "since", "following", "before", "having", "ever since", "prior to", "despite", "in spite of"]
amid: ["amid", "with", "amidst"]
relatives: ["who", "which", "whose", "whom", "that"]
pronouns:
  person: ["he", "him", "himself", "she", "her", "herself", "he'd", "he'll", "she'd", "she'll"]
  person_of: ["his", "her"]
  club: ["they", "them", "it", "themselves", "they'd", "they'll", "they've", "they're"]
  club_of: ["their", "its"]
  we: ["we", "us"]
  we_of: ["our"]
  both: ["both players", "the pair", "the duo", "the two players", "both men", "the trio", "the two"]
negations: ["nothing", "nowhere", "not", "n't", "no", "never", "yet to", "without", "neither", "nor", "hardly", "don't", "doesn't", "won't", "isn't", "aren't", "wasn't", "didn't", "haven't", "hasn't", "cannot", "can't", "wouldn't", "couldn't"]
be: ["they're", "we're", "you're", "is", "are", "was", "were", "be", "been", "being", "'s", "get", "gets", "got"]
have: ["they've", "we've", "who've", "has", "have", "had", "having"]
question_openers: ["will", "could", "should", "can", "would", "is", "are", "who", "what", "where", "why", "how"]
# Words before a town that speak of the town and not of its club.
place_words: ["in", "near", "outside", "around"]
# Words before them with which they speak of a club all the same: "interest in Lyon".
not_before_places: ["interest", "interested"]
# Verbs by which somebody gives an opinion: that of a former player on others is no news.
opinion: ["says", "said", "believes", "thinks", "feels", "reckons", "insists", "wants", "hopes", "backs", "urges", "suggests", "predicts"]
# Verbs of one: "A and B, who is" speaks of B.
singular: ["is", "has", "was"]
# Verbs of several, which a club takes though its name is one: "Hednesford have signed".
plural: ["have", "are"]
# Words behind somebody's future that put it in doubt.
doubtful: ["uncertain", "unclear", "doubt", "unresolved", "balance", "unknown", "limbo"]
# Words like "be" by which somebody is told to be on a list.
copulas: ["remain", "remains", "remained", "become", "becomes", "became"]
# Words that open a clause, or say as what somebody comes: "as new goalkeeper".
capacity: ["as"]
# What somebody signs, behind the club's name: "a new Chelsea contract".
contract_nouns: ["contract", "deal", "terms", "extension", "contracts", "deals"]
# Words after a lone capitalised word that show it to be a name.
name_followers: ["hopes", "could", "may", "might", "himself", "herself", "wants", "said", "says", "joined", "signed", "left", "who", "should", "told", "also", "looks", "remains", "turned", "rejected", "moved", "wanted", "must", "still", "then", "now", "joins", "signs", "leaves", "insists", "believes"]
# Capitalised words that name nobody.
capital_words: ["ditto", "u-turn", "u-turns", "tickets", "various", "eve", "i'm", "i'd", "i've", "i'll", "we're", "we've", "we'll", "we'd", "it's", "it'll", "that's", "there's", "he's", "he'll", "he'd", "she's", "she'll", "she'd", "they're", "they've", "they'll", "they'd", "you're", "you've", "you'll", "you'd", "what's", "who's", "let's", "here's", "don't", "doesn't", "didn't", "can't", "won't", "isn't", "wasn't", "aren't", "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november", "december", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday", "i", "champions", "league", "cup", "world", "euro", "euros", "euro 2020", "olympic", "olympics", "christmas", "european", "premier", "championship", "covid-19", "covid", "brexit", "the", "meanwhile", "english", "british", "us", "uk", "eu", "var", "super", "photo", "image", "here", "excl", "exclusive", "breaking", "understand", "deal", "confirmed", "update", "transfer", "transfers", "africa", "europe", "south", "north", "west", "east", "asia", "african", "midlands", "merseyside", "wearside", "tyneside", "women", "no", "yes", "ok", "golden", "boot", "ballon", "serie", "under-21", "under-21s", "under-23", "under-23s", "under-16", "under-17", "under-18", "under-19", "under-20", "under-17s", "under-18s", "under-19s", "under-20s", "u17", "u18", "u19", "u20", "u21", "u23", "gk", "cb", "despite", "several", "according", "reports", "there", "this", "it", "he", "she", "we", "they", "you", "now", "today", "tonight", "yesterday", "tomorrow", "just", "more", "also", "still", "only", "first", "last", "next", "one", "two", "three", "full", "final", "medical", "contract", "agreement", "talks", "negotiations", "personal", "verbal", "fee", "permanent", "loan", "elsewhere", "however", "indeed", "although", "though", "earlier", "later", "recently", "currently", "manager", "boss", "coach", "president", "presidents", "directors", "america", "documents", "chairman", "director", "captain", "star", "ceo", "fans", "video", "watch", "read", "live", "new", "old", "former", "ex", "club", "clubs", "player", "players", "team", "season", "summer", "winter", "window", "deadline", "day", "internationals", "international", "mr", "mrs", "sir", "dr", "lord", "group", "record", "official", "statement", "interview", "source", "sources", "report", "add-ons", "bonus", "option", "clause", "release", "asking", "price", "total", "package", "story", "revealed", "called", "big", "top", "youth", "academy", "ligue", "la", "bundesliga", "back", "easter", "whitsun", "ramadan", "suffolk", "norfolk", "sussex", "essex", "surrey", "cornwall", "dorset", "yorkshire", "lancashire", "cheshire", "cumbria", "northumberland", "bavaria", "saxony", "catalonia", "andalusia", "galicia", "lombardy", "tuscany", "sicily", "sardinia", "normandy", "brittany", "flanders", "scandinavia", "balkans", "britain", "ulster", "highlands", "miami", "california", "florida", "texas", "doha", "riyadh", "jeddah", "dubai", "wembley", "whitehall", "brussels", "geneva", "nyon", "zurich", "lioness", "socceroo", "alternatively", "additionally", "conversely", "separately", "consequently", "subsequently", "similarly", "ultimately", "initially", "furthermore", "moreover", "nevertheless", "nonetheless", "gam", "allocation", "money", "targeted", "designated", "superdraft", "initiative", "generation", "xi", "sister", "boy", "glove", "award", "puskas"]
# Words of which the mention of a contract may consist where it is the one that a move or a stay comes with.
fresh_contract_words: ["contract", "deal", "until", "till", "through", "to", "valid", "the", "new", "will", "be", "on", "a", "plus"]
# Words after a sum that make it no fee of a transfer: "his £80m budget".
money_asides: ["rated", "budget", "debt", "prize", "loss", "losses", "profit", "a", "wage", "salary"]
# Words before a date up to which something runs.
until_words: ["until", "till", "through"]
# A word before a step in the present that makes it a settled future: "when he completes his move".
settling: ["when", "once", "as soon as"]
# Words that may follow a club's name and belong to it.
club_suffixes: ["fc", "afc", "cf", "sc", "cfc"]
# Prepositions of place: a lone unknown name after one is a place.
site_words: ["at", "near", "outside"]
# Behind these a town of towns.txt is the place, and not its club.
before_places: ["in", "near"]
# A word that ends so tells a place, and is no part of the name behind it: "Croydon-born Tom Harkin".
place_endings: ["-born", "-based", "-bound", "-raised", "-record"]
# Words that put an interest into the past.
previous: ["previously", "earlier", "formerly"]
# Words that put a step into the future: "before making an offer".
ahead: ["before", "prior to", "ahead of"]
# Those of them that set a clause against the one before.
contrasts: ["but", "while", "although", "though"]
# Endings by which "the Italians" are several: the club of that nation that the text speaks of.
plural_demonyms: ["s"]
# Behind these words, or one with such an ending of two letters, a nationality is a person: "the Dane scored".
after_demonyms: ["-ed", "goes", "go", "went", "comes", "come", "came", "arrives", "arrive", "says", "said", "does", "did", "doesn't", "didn't", "not", "can't", "won't", "cost", "costs", "earns", "won", "spent", "felt", "feels", "thought", "thinks", "believes", "knows", "knew", "looks", "seems", "stood", "began", "broke", "gave", "gives", "got", "gets", "makes", "made", "took", "takes", "told", "plays", "turns", "misses", "remains", "too", "also", "only", "still", "now", "never", "already", "currently", "previously", "reportedly", "recently", "instead", "himself", "herself", "if"]
# Words by which somebody is said to be a club's player from now on.
becoming: ["become", "becomes", "became"]
# Pronouns that are never the subject.
object_forms: ["him"]
# Words by which a step told in passing is of these days.
recent: ["last week", "this week", "last month", "yesterday", "today", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday", "earlier this week", "this summer", "this month", "week"]
# Words that put what follows "once" behind: "once he had been signed".
pluperfect: ["had"]
# A club's name may open a sentence without an article.
bare_clubs: true
# A strange name beside these is no club.
agency_words: ["agency", "represented by", "looked after by", "client of"]
# The networks have learned from hundreds of its articles.
learned_articles: true
# Without demonym_people: "the" makes a person, a club and an adjective alike; `after_demonyms` tells them apart.
# Without describes_after: what describes somebody stands before the noun.
# Without prepositions/aside: "as a replacement for" is read rightly without it.

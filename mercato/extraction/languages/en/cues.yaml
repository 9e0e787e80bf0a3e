# Who said it, on what it hangs, and how sure it is.
attribution:
  # cue, then the source
  before: ["according to", "writes", "reports the", "report the", "says the", "claims the", "as told by", "reveals the", "as reported by", "as reported in", "reported by", "as revealed by", "as claimed by", "as per", "per", "as first reported by", "first reported by", "exclusively revealed by", "revealed by", "claimed by", "reports from", "a report from", "a report in", "a report by", "reports in", "reports by", "as exclusively revealed by", "as told to", "writes in", "quoted by", "as called by", "confirmed by", "as written by", "as explained by", "as understood by", "as exclusively reported by", "understood by", "sources at", "in an interview with", "speaking to", "interview with", "leaning on", "what", "story by", "exclusive by", "as stated by", "cited by", "as confirmed by", "as mentioned by", "as noted by", "the word from", "information from", "learned by", "as anticipated by", "as relayed by", "appeared on|in", "published by|in|on", "carried by", "quoted in", "told", "in remarks to", "in comments to", "remarks carried by", "on the website of"]
  # cue, then the one who passed it on
  relay: ["passed on by", "passed along by", "via", "relayed by", "as relayed by", "picked up by", "as cited by", "cited by", "quoted by", "as quoted by", "translated by", "through", "h/t"]
  origin: ["citing", "which cites|quotes", "who|which|that cite|cites|cited|quote", "who|which are|is citing|quoting", "quoting", "relaying"]
  # the source, then the cue
  after: ["{report}", "{claim}", "{understand}", "{say}", "{reveal}", "{suggest}", "{write}", "{add}", "{believe}", "{state}", "{explain}", "{confirm}", "{have} reported|claimed|revealed|learned|learnt|confirmed|understood", "{learn}", "has it that", "{note}", "{maintain}", "{insist}", "{break} the news", "has been told", "{call}", "called", "{announce}", "{inform}", "{tip}", "{mention}", "{relay}", "{describe}", "is|are|were right|correct", "is|are to be believed", "has it", "puts|put", "tells|told", "had the", "'s information|understanding|report"]
  # the source of the sentence before: "that is what the paper writes"
  back: ["that is what", "this is what", "so says", "so writes", "that is according to", "this is according to", "that comes from", "this comes from", "this was reported", "that was reported", "that is the claim of", "the news comes from", "the news was broken by", "the story comes from"]
  # somebody, then the cue, then the outlet they spoke to
  told: ["told", "tells", "speaking to", "in conversation with", "said to", "in an interview with", "interview to", "speaking with", "has told", "talking to"]
  # words for the outlet cited last
  same: ["the report", "the source", "the same outlet", "the same source", "the outlet", "the newspaper", "the paper", "the publication", "the website", "the same report", "the article", "the daily", "the broadcaster", "the journalist", "the reporter", "the story", "the same newspaper", "that report", "this report", "the italian journalist", "the transfer expert"]
  # an outlet by its town: "the Roman newspaper"; the adjectives stand under `towns`
  outlet_nouns: ["newspaper", "paper", "daily", "outlet", "publication", "broadcaster", "sports daily", "sports newspaper", "based newspaper", "sport newspaper", "website", "site"]
  # between a journalist and his outlet, or before a name that the register does not have
  reporter_nouns: ["journalist", "reporter", "correspondent", "writer", "columnist", "editor", "writes for", "transfer expert", "transfer guru", "transfer insider", "club insider"]
  # nobody named
  unnamed: ["reportedly", "reports", "sources", "reports suggest|claim|say", "it is understood|believed|claimed|reported|said", "understood", "rumours", "rumors", "rumoured", "rumored", "is thought|said|believed|understood to", "are thought|said|believed|understood to", "media reports", "allegedly", "apparently", "sources close to"]
towns:
  Rome: ["roman", "rome-based"]
  Turin: ["turin", "turinese", "turin-based"]
  Milan: ["milanese", "milan-based"]
  Madrid: ["madrid-based", "madrid"]
  Barcelona: ["catalan", "barcelona-based"]
  Lisbon: ["lisbon-based"]
  Paris: ["parisian", "paris-based"]
  Manchester: ["manchester-based"]
  Naples: ["neapolitan"]
conditions:
  # the words that open a condition; `strong` ones always do
  strong: ["if", "unless", "provided", "provided that", "as long as", "in case", "in the event that", "in the event of", "only if", "but only if", "on condition that", "on the condition that", "subject to", "when and if"]
  # openers only where a clause begins with them: "should he leave"
  inverted: ["should", "were"]
  # openers that wait for something to happen
  waiting: ["once"]
  # openers that are no condition
  not: ["even if", "as if", "what if", "if only", "asked if", "see if", "know if", "if you ask", "unclear if", "wonder if", "if not", "once again", "once more", "at once", "once upon", "once the", "once a", "once of", "once at", "once with", "once on", "once worth", "if reports are", "if reports in|from .. are", "if anything", "if any", "if need be", "if needs be", "if possible", "if necessary", "as long as possible"]
  depends: ["depends on", "will depend on", "depend on", "dependent on", "hinges on", "conditional on", "depending on", "is waiting for", "are waiting for"]
hedges: ["reportedly", "allegedly", "apparently", "could", "may", "might", "possibly", "potentially", "rumoured", "rumored", "understood", "thought", "believed", "said to be", "would"]
# "The list includes A and B": the people named belong to the plural spoken of last.
list_continues: ["shortlist|list also? carries|contains|has|includes|features|names", "shortlist|list of .. has|includes|contains|features", "the list .. includes|features|also", "list includes", "among them", "these include", "those include", "they include", "others include", "the names include", "his|their|its options include", "the shortlist includes|features", "targets include|includes", "list of .. targets|options|replacements|candidates .. includes|include", "also on the list|shortlist", "other names on the list"]
plural_people: ["players", "stars", "names", "targets", "options", "candidates", "signings", "youngsters", "men", "internationals", "teammates", "pupils", "additions", "reinforcements", "recruits"]

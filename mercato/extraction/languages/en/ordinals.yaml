# Words that take up one of a list by its place: "A and B. The latter ...". "*" stands for more letters.
# These count before any word but the `nouns`. A fifth place, `nearest`, is the last unless somebody was named since: "ce dernier".
pronouns:
  first: ["the first-named", "the first of them", "the first of those", "the first of these", "the first of whom", "the first of the two", "the first of the three"]
  second: ["the second-named", "the second of them", "the second of those", "the second of these", "the second of whom", "the second of the two", "the second of the three"]
  third: ["the third of them", "the third of those", "the third of these"]
  last: ["the latter", "the last-named", "the last named", "the latter of whom", "the last of them", "the last of those", "the last of these", "the last of whom", "the last of the three"]
# These count behind one of the `articles`, and before a mark or one of the `followers`: not "the former captain".
adjectives:
  first: ["former", "first"]
  second: ["second", "other"]
  third: ["third"]
  last: ["last"]
articles: ["the"]
# Beside the language's forms of "be" and "have", its negations and its `name_followers`.
followers: ["will", "would", "can", "could", "may", "might", "should", "must", "do", "does", "did", "now", "still", "also", "already",
  "only", "reportedly", "likely", "set", "keen", "close", "due", "expected", "valued", "joining", "heading", "leaving", "being", "having", "leading", "pushing", "moving",
  "plays", "comes", "costs", "looks", "seems", "remains", "remain", "stays", "goes", "belongs", "want", "made", "signed", "joined",
  "and", "but", "while", "from", "for", "on", "with", "at", "by", "until", "this"]
# Before these, and before a position, they count no names.
nouns: ["bid", "offer", "approach", "proposal", "attempt", "signing", "arrival", "name", "choice", "option", "target", "time", "half",
  "leg", "round", "game", "match", "goal", "team", "tier", "division", "day", "days", "week", "weeks", "month", "months", "year", "years",
  "season", "seasons", "window", "part", "stage", "stages", "step", "minute", "few", "two", "three"]
# These count only in a pair ("the first ..., the other ..."), as do adjectives before any other word: not "the first to leave".
doubtful: ["other", "last.", "first."]
# Behind the words these tell that a club is meant.
club_nouns: ["club", "side", "outfit"]
club_verbs: ["have", "are", "were", "want", "remain"]
# Before a copula with a name or one of the `predicates`, something else is counted: "the first is Harkin", "the first was rejected".
copulas: ["is", "was"]
predicates: ["that", "to", "whether", "the", "rejected", "refused", "turned", "accepted", "worth"]
# With a number before them, these are what is counted: "two obstacles. The first ...".
counted: ["obstacles", "hurdles", "problems", "reasons", "conditions", "bids", "offers", "instalments", "meetings", "positions"]

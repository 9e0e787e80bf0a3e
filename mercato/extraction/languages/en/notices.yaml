# Notices of a club that are no transfer news; "*" stands for more letters.
# What else is announced of somebody: health, discipline and the courts, tributes, the end of a career, his family.
matters: [
  "injury", "injuries", "surgery", "operation", "knock", "scan", "scans", "hamstring", "acl", "cruciate", "achilles", "fracture",
  "broken", "concussion", "illness", "diagnosis", "cancer", "covid*", "tested positive", "fitness", "setback", "absence", "sidelined",
  "ruled out for", "rehab*", "recovery", "released from hospital", "discharged", "leaves hospital", "in hospital", "handed * boost",
  "handed * * boost", "handed * * * boost",
  "ban", "banned", "suspension", "suspended for", "red card", "fined", "a fine", "disciplinary", "charge against", "charged",
  "misconduct", "doping", "arrest*", "acquitt*", "racist", "racism",
  "tribute", "tributes", "testimonial", "statue", "plaque", "mural", "memorial", "stand named", "*biography", "memoir", "documentary",
  "book launch", "book signing", "signing session", "autograph*",
  "retirement", "retires", "retire", "retiring", "hangs up his boots", "hang up his boots",
  "birth of", "baby", "wedding",
]
# What he is announced as, or gets, and is at the club already.
honours: [
  "as captain", "as * captain", "new captain", "new * captain", "new * * captain", "named captain", "named * captain",
  "appointed captain", "appointed * captain", "as skipper", "as vice-captain", "new skipper", "new vice-captain", "named skipper",
  "named vice-captain", "ambassador", "captaincy", "armband", "patron", "as face of", "as the face of", "hall of fame", "guest of honour",
  "life president", "honorary", "all-star", "call-up", "called up", "player of the year", "player of the season", "player of the month",
  "goal of the year", "goal of the season", "goal of the month", "manager of the year", "manager of the season", "manager of the month",
  "new number", "new squad number", "new shirt number",
]
# These count in a teaser too.
deaths: [
  "death", "dies", "died", "passing of", "passed away", "passes away", "mourn*", "funeral", "obituary", "rest in peace",
]
# Where he is back from an injury; these count behind his name only.
comebacks: ["to training", "in training", "to full training", "in full training", "from injury"]
# What tells a signing only where he himself is its object.
announcing: [
  "announce*", "confirm*", "unveil*", "reveal*", "present", "presents", "presented", "name", "names", "named", "appoint*", "official",
  "delighted", "pleased", "proud",
]
# Steps that are said of the dead too,
farewells: ["farewell", "goodbye"]
# and of those who are well again.
returns: ["return", "returns", "back"]
# With one of these a text is of the market.
dealings: [
  "sign", "signs", "signed", "new signing", "signing of", "signature", "deal", "contract", "transfer", "loan", "capture", "arrival",
  "addition", "recruit", "swoop", "replacement", "cover", "out of retirement", "new boss", "new manager", "new coach", "new head coach",
  "successor", "sack*", "step* down", "resign*", "exit", "release of",
]
# Steps that stand though such a matter or a match is told behind them: nobody who is merely fit again is said to take them.
steps: [
  "sign", "signs", "signed", "re-sign*", "join", "joins", "joined", "moves to", "bring in", "brought in", "land", "snap up", "recruit*",
  "loan*", "leave", "leaves", "left", "release", "released", "extend*", "renew*", "new contract", "new deal", "want", "wants", "target*",
  "eye", "bid", "talks", "sack*", "appoint*", "hire*", "agree*", "complete*", "seal*", "close to",
]

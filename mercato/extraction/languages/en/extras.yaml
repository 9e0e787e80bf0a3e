# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
# Windows and dates told without a figure, by what they mean on the day of publication (times.py).
when:
  summer_this: ["this summer", "this coming summer", "in this summer 's", "this summer 's"]
  summer_coming: ["in the summer", "in summer", "for the summer", "during|over the summer", "the summer window", "the summer transfer window", "the upcoming|coming|forthcoming summer", "in the upcoming|coming summer", "next summer window", "summer move|transfer|switch|swoop|exit|departure|deal|bid|return", "come the summer", "the summer", "summer bids|approach|interest|links|target", "not until|before the summer", "in|during the close-season|close_season"]
  summer_next: ["next summer", "the following summer", "in summer next year", "in a year 's time", "wait|waiting a|another year|season", "a year from now", "middle of next year"]
  window_last: ["last|previous transfer? window"]
  winter_closed: ["last winter window", "last winter transfer window"]
  year_next: ["next year"]
  deadline: ["on deadline day", "on transfer deadline day", "before the window closed|shut"]
  summer_last: ["last summer", "the previous summer", "in the last summer window", "previous summer window", "the summer just gone"]
  winter_coming: ["in january", "in the january window", "in the january transfer window", "the january window", "the january transfer window", "this january", "in the winter", "this winter", "the winter window", "in the winter window", "the winter transfer window", "during the winter", "mid-season", "january move|transfer|switch|swoop|exit|departure|deal|bid|return", "winter move|transfer|switch|exit|departure|deal", "in the new year", "january loan|approach|target|signing|offer|enquiry|inquiry|clearout", "in|during|over the winter|mid-season|midseason break|window|market|transfer_window|transfer_market", "for the winter", "at|after|around the turn of the year"]
  winter_next: ["early next year", "start|beginning of next year", "next january", "next winter"]
  winter_last: ["last january", "last winter", "the previous january"]
  season_end: ["at the end of the season|campaign", "at the end of this season|campaign", "at the end of the current season|campaign", "when the season ends", "when the season is over", "at season 's end", "at the season 's end", "once the season ends", "end-of-season move|transfer|switch|exit|deal", "when|once|after the|this current? season|campaign ends|finishes|concludes|is_over|has_ended|has_finished", "at the close|conclusion of the|this current? season|campaign", "come the end of the|this season|campaign"]
  season_next: ["for next season", "ahead of next season", "before next season", "from the start of next season", "from next season", "for|ahead_of the next season|campaign", "for|ahead_of next term|campaign", "for|at|before the start of next season"]
  season_next_end: ["at the end of next season"]
  season_last: ["last season", "last term", "the previous season", "the previous campaign", "last campaign"]
  season_this: ["this season", "this term", "this campaign", "the current season|campaign"]
  year_last: ["last year"]
  month_last: ["last month"]
  month_next: ["next month"]
  winter_ahead: ["upcoming|coming|forthcoming winter"]
  window_next: ["next|upcoming|forthcoming transfer? window", "when|once the transfer? window|market reopens|re-opens"]
  start_of: ["early in? <date>", "start|beginning of <date>"]
  middle_of: ["mid -? <date>", "middle of <date>"]
  end_of: ["at the end of the <date>", "after the <date> season|campaign"]
  hence: ["in <length> '|'s? time", "wait|waiting <length> to|before|for"]
  ago: ["<length> ago", "<length> earlier"]
# The words that make a season's name of a year: "the summer of 2018".
summers: ["the summer", "summer", "in the summer", "in summer", "late summer", "last summer", "during the summer"]
winters: ["the winter", "winter", "in the winter", "in winter", "january window", "winter window"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["of", "worth", "is", "at", "in the region of", "close to", "estimated at", "in excess of"]
  about: ["around", "about", "over", "roughly", "approximately", "some", "nearly", "almost", "up to", "at least", "more than", "less than", "just over", "just under", "close to", "in the region of", "an estimated", "a reported"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["plus", "+", "including", "includes", "before", "excluding", "without", "after"]
# So does one of these right behind that word: "£40m add-ons included".
behind_add_ons: ["included", "excluded", "aside"]
money_kinds:
  fee: ["deal|bid|offer|move|package|transfer worth", "fee worth", "fee estimated|valued at"]
  loan_fee: ["loan fee", "fee for the loan", "to loan him|her"]
  option: ["option to buy|purchase", "buy option", "purchase option", "buy clause", "right to buy", "option to make", "option to sign", "option of", "<money> option"]
  obligation: ["obligation to buy|purchase", "buy obligation", "mandatory purchase|buy", "compulsory purchase", "obligation", "must then? buy", "commitment to buy|purchase"]
  add_ons: ["add-ons", "addons", "in bonuses", "bonuses", "in variables", "variables"]
  asking_price: ["asking price", "price tag", "price-tag", "{demand}", "{hold} out for"]
  valuation: ["valuation", "{value}", "valued at", "rated at", "estimated at", "market value", "worth"]
  release_clause: ["release clause", "release-clause", "buyout clause", "buy-out clause", "exit clause", "termination clause"]
# What it costs where no amount is named.
costs: ["nominal fee|figure|sum", "small fee", "undisclosed fee|sum|figure", "marginal figure|fee|sum", "token fee|sum", "modest fee|figure|sum", "bargain fee|price", "cut-price fee|deal|move", "reduced fee|price", "club-record fee", "club record fee", "record fee|sum", "for free", "for nothing", "on the cheap", "low-cost operation|deal|move|option|signing", "free of charge", "on a free", "a free transfer", "free transfer", "hefty fee|sum", "substantial fee|sum", "significant fee|sum", "knockdown price|fee", "knock-down price|fee", "symbolic fee|figure|sum", "small sum|amount"]
# Words before such a phrase that belong to it.
cost_openers: ["a", "an", "the", "for", "either", "on", "just", "only"]
cost_links: ["or", "either", "and", "for", "a", "an", "the", "maybe", "perhaps", "possibly", "even", "at", "most", "on", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["signing-on|sign-on|signing|loyalty|agent|agents|agency|intermediary fee|fees|bonus [of] [about]? <money>", "agent|agents 's|' fee|fees [of] [about]? <money>", "<money> in|as? a? signing-on|sign-on|signing|loyalty fee|fees|bonus", "<money> in|as? an? agent|agents|agency|intermediary 's|'? fee|fees", "<money> in|as|of? commission|commissions|wages|salary|salaries", "commission|commissions|salary|salaries|wage|wages|budget|debt|debts|loss|losses|profit|profits|turnover|revenue|gap|difference [of] [about]? <money>", "<money> transfer|summer? budget|kitty", "<money> war chest", "<money> apart|short|shy", "offer|bid|price|valuation|demands by <money>", "earns|earning [about]? <money>", "<length> contract worth [about]? <money>", "with a|an <money> buy-back|buyback", "with a buy-back|buyback clause|option of|worth <money>", "new <money> contract", "spending|outlay|expenditure to|past|beyond [about]? <money>", "have|has spent [about]? <money> this|so|already", "already spent [about]? <money>", "<money> to spend", "<money> spree|spending", "<money> gap|difference|profit|loss|saving|shortfall", "<money> more|less than <club>|the|their|they|what", "want|wants|demand|demanding|seeking <money> more", "raised|increased|improved|upped|raise|increase|improve|lowered|cut|dropped|reduced|lower|slashed .. by [about]? <money>", "bid|offer|price for <person> by <money>", "earn|pocket [about]? <money> net|gross|over", "he|who will|would|could earn|pocket [about]? <money>", "a <money> contract|salary|wage|pay", "<money> flop|misfit|outcast", "<money> <club> flop|misfit|outcast", "combined|collective <money>", "<money> double|triple|combined", "<money> for the pair|duo|two|trio", "save|saving [about]? <money>", "need|needs|must|have to? raise <money>", "buy-back|buyback clause|option of|worth <money>"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["expir*", "ends", "runs out", "is up", "are up", "out of contract", "under contract", "contracted", "left on", "remaining", "final year", "whose", "his contract", "his deal", "her contract", "has a contract", "tied", "has a deal"]
wages:
  week: ["<money> net|gross a|per week", "weekly salary|wage|wages|pay [of] [about]? <money>", "<money> weekly salary|wage|wages|pay"]
  month: ["<money> net|gross a|per month", "monthly salary|wage|wages|pay [of] [about]? <money>", "<money> monthly salary|wage|wages|pay"]
  year: ["<money> net|gross a|per year", "<money> net|gross per annum", "annual|yearly salary|wage|wages|pay [of] [about]? <money>", "<money> annual|yearly salary|wage|wages|pay"]
  season: ["<money> net|gross a|per season", "<money> net|gross plus .. a|per season"]
net: ["net", "after tax", "tax-free", "tax free"]
gross: ["gross", "before tax"]
# A contract that is signed or offered for so long; one with so much of it left is another thing.
lengths: ["<length> contract", "<length> deal", "<length> agreement", "<length> extension", "contract of <length>", "deal of <length>", "<length> contract|deal offer", "contract|deal for <length>", "contract|deal worth .. over <length>", "contract|deal|stay by a? further? <length>", "{sign}|{commit} for <length>"]
# The length of a contract that is running already.
lengths_running: ["<length> contract|deal left|remaining", "left|remaining on .. <length>", "through|into a|an|his|her <length> contract|deal", "year|<length> of a|an|his|her <length> contract|deal"]
sell_on: ["sell-on", "sell-on clause|fee", "sell on clause|fee", "of any|a future|next sale|transfer|fee|profit", "of any sale|profit", "future sale", "next sale"]
# Words by which the text itself only supposes, and those by which it passes on what others say.
speculation: ["could", "may", "might", "possibly", "potentially", "perhaps", "rumoured", "rumored", "speculation", "speculated", "it remains to be seen", "tipped", "could yet", "conceivably"]
reporting: ["reportedly", "allegedly", "apparently", "understood", "said to be", "believed", "thought", "is|are said to", "reports", "claims", "reported"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back. An entry may be an ending: "-ava".
hindsight: ["was", "were", "had", "tried", "attempted", "failed", "attracted", "missed", "made", "turned", "rejected", "wanted", "came", "did", "didn't", "wasn't", "weren't", "blocked", "refused", "dismissed", "snubbed", "declined", "resisted", "collapsed", "fell", "broke", "pulled", "enquired", "inquired", "considered", "explored", "chose", "opted", "decided", "asked", "offered", "submitted", "approached", "pushed", "thought", "saw", "took", "went", "gave", "deadline", "deadline-day", "joined", "left", "signed", "secured", "held", "spoke", "lost", "needed", "felt", "became", "told", "allowed", "agreed", "aimed", "prepared", "identified", "expressed", "ended", "proved", "sold", "bought", "cost", "could not", "couldn't", "could have", "would have", "might have", "would not have", "could not have"]
no_hindsight: ["is", "are", "has", "have", "will", "would", "could", "may", "might", "want", "wants", "be", "due", "can", "must", "should", "remain", "remains", "plan", "plans", "hope", "hopes", "expect", "expects", "look", "looks", "continue", "continues", "lead", "leads", "face", "faces", "eye", "eyes", "now", "yesterday", "today", "week", "weekend", "recently", "won't", "set", "expected", "intend", "intends", "aim", "aims", "believe", "believes"]
# Behind these a time is a contract's, though no phrase for a contract stands there: "which expires in June".
expiring: ["ending", "expiring", "expires", "expire", "ends", "runs"]
# Signed in the winter, it is for the summer.
pre_contract: ["pre-contract", "pre-contracts", "precontract"]
# Beside these, "will join in the summer" is not the time of the move that is told.
no_arrival: ["loan", "loaned", "permanently", "return", "returns", "rejoin", "first-team", "first team", "national team", "brother", "sign"]
# All that may stand beside names there, and before "will not happen": any other word may be the real subject.
of_a_move: ["a", "agent", "any", "are", "be", "beginning", "club", "contract", "deal", "end", "expires", "formally", "free", "he", "her", "his", "is", "it", "likely", "move", "officially", "on", "only", "opens", "set", "she", "start", "switch", "team", "then", "there", "they", "to", "transfer", "when", "will", "window", "would"]
# A pre-contract that is settled "ahead of January" is for a move in January.
ahead_of: ["ahead of"]
# Behind a bare negation or one of `not_happening`, the move is for the summer.
before_summer: ["before the summer", "before the end of the season", "until the summer", "until the end of the season", "until june", "until july", "until next summer", "until next season"]
not_happening: ["not happen", "not move", "not leave", "not bid", "not make a move", "not make a bid", "not be sold", "won't happen", "won't move", "won't leave", "won't bid", "won't make a move", "won't make a bid", "won't be sold", "unlikely to happen", "unlikely to move", "unlikely to leave", "unlikely to bid", "unlikely to make a move", "unlikely to make a bid", "unlikely to be sold", "not expected to happen", "not expected to move", "not expected to leave", "not expected to bid", "not expected to make a move", "not expected to make a bid", "not expected to be sold", "no move", "no bid", "not join", "not be joining", "not officially join", "not arrive", "won't join", "won't be joining", "won't officially join", "won't arrive"]
# Like "until": a time behind one of these is where something begins or ends.
bounding: ["since", "beyond", "before"]
# "When his contract ends in June" is the time of a move too.
meant_for: ["for"]
at_expiry: ["when his contract expires", "when her contract expires", "when his contract ends", "when his contract runs out", "when his deal expires", "when his deal runs out", "at the end of his contract", "at the end of her contract", "at the end of his deal", "pre-contract"]
waiting: ["wait until", "waiting until", "wait till"]
not_then: ["view to a permanent", "rather than", "instead of", "unwilling to wait", "reluctant to wait", "than wait", "afford to wait", "whether to wait"]
upon: ["when", "once"]
# What follows one of these has a tense of its own: "has revealed he was close to a move".
recalling: ["says", "said", "revealed", "reveals", "admits", "admitted", "claims", "claimed", "confirmed", "insists", "denied", "that"]
# Behind a past time one of these brings the story into the present: "missed out last summer but remain keen".
persisting: ["remain keen", "remains keen", "remain interested", "remains interested", "remain in", "remains on", "remains a target", "remain hopeful", "remain confident", "remain admirers", "are still", "revive", "reignite", "rekindle"]
# A step behind one of these came first, though no verb says so: "will stay after rejecting Leeds".
preceding: ["after", "following", "having", "despite"]
# Behind a comma one of these begins what has a time of its own: "Harkin, a summer target for Leeds, is in talks".
apposing: ["a", "an"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["not", "cannot", "can't", "don't", "doesn't", "won't", "isn't", "aren't", "unless", "unable", "unsuccessful", "fail", "fails", "failed", "miss", "misses", "missed", "falls", "refuses", "rejects", "nowhere", "turns down", "reject", "refuse", "lose out", "loses out", "failure"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["were to go", "went", "goes", "does go", "be shot of", "get rid of", "walks", "cut loose", "walk away"]
# Said of a deal, and words of failing too. In a condition that names nobody, that is the one spoken of last: "if that collapses".
falling_through: ["fall through", "falls through", "fell through", "collapse", "collapses", "collapsed", "break down", "breaks down", "broke down", "that fail", "that fails", "this fails", "it fails", "failing that", "miss out", "misses out", "missed out", "get away", "gets away", "slip away", "slips away", "to nothing", "not come off", "doesn't come off", "not work out", "doesn't work out", "not materialise", "not materialize", "not get him", "cannot get him", "say no", "says no", "said no", "deal fail", "deal fails", "move fail", "move fails", "talks fail", "bid fail", "bid fails", "prove unsuccessful", "proves unsuccessful", "are unsuccessful"]
going_through: ["goes through", "go through", "went through", "comes off", "come off", "is completed", "be completed", "goes ahead", "go ahead"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["must first", "first have to", "first need to", "first needs to", "need to first", "have to first", "but first", "first they", "first he", "first the", "sell first", "sold first", "leave first", "go first", "before they can", "before he can", "before a deal", "before making", "before moving", "only after", "only when", "not until", "until they", "rests on", "rest on", "reliant on", "relies on", "contingent on", "tied to", "need to sell", "have to sell", "must sell", "make room", "assuming", "providing", "so long as", "were he to", "were they to", "pending", "barring", "in the absence of", "without first", "as soon as", "nothing can happen", "cannot happen", "can't happen", "cannot go ahead", "would require", "requires", "one condition", "the condition", "a condition", "rides on", "ride on", "stands or falls", "presupposes", "conditional on", "conditional upon", "subject to", "has to leave", "have to leave", "needs to leave", "must leave", "before it can", "before they have", "before they find", "relegation would", "promotion would", "failure to", "a sale would", "a sale of", "defeat would", "whose exit would", "until a", "until the club", "in the event", "hangs on", "hinge on", "the right offer", "the right bid", "for the right price", "without selling", "without a sale", "in case of", "proviso", "eventuality", "until such time", "only a bid", "only an offer", "short of an offer"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["suppose", "supposing", "failing", "without", "miss out on", "lose", "sell", "relegation", "promotion", "survival", "qualification"]
# In a condition these tell an offer that nobody has made; to raise one tells that there is one.
first_offers: ["bid", "bids", "offer", "offers", "make an offer", "makes an offer", "make a bid", "makes a bid"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["in that case", "in that event", "in which case", "in that scenario", "in that instance", "in such a case", "in such a scenario", "if so", "if that happens", "should that happen", "were that to happen", "only then", "would then", "could then", "at that point", "that would", "this would", "which would", "should he do so"]
otherwise: ["failing that", "otherwise", "if not", "should that fail", "if that fails", "if that falls through", "should that fall through"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["are to", "is to", "want to", "wants to", "hope to", "hopes to", "wish to", "wishes to"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["could pave the way", "would pave the way", "may pave the way", "could clear the way", "would clear the way", "could open the door", "would open the door", "may open the door", "could free up", "would free up"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["football association", "football federation", "football confederation", "soccer federation", "federation", "fa", "national team job", "national job"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["must", "need to", "needs to", "still have to", "still has to", "waiting for", "waiting on", "await", "awaiting", "awaits", "before making", "before submitting", "before opening", "far from", "long way from", "struggling to", "would accept", "would consider"]
# Who awaits one of these has taken the step behind it.
answers: ["answer", "reply", "response", "verdict"]
pending_behind: ["is still far off", "is some way off", "is a long way off", "remains some way off"]
nearly: ["almost", "nearly", "all but", "virtually", "practically"]
# The step behind one of these is in doubt altogether.
doubting: ["unclear whether", "unclear if", "not known whether", "not known if", "to be seen whether", "to be seen if", "have to wait to", "has to wait to", "made to wait to", "forced to wait to"]
# What is told so is settled, and not yet signed.
imminent: ["have won the race", "has won the race"]
# A step in the present tense behind one of these lies ahead.
until_then: ["before", "until"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["why", "how", "who", "what", "when", "where", "which"]
# Behind one of these, two first names share a surname.
siblings: ["brothers", "sisters", "twins", "siblings"]
# Set off by commas, what begins so has a past of its own: "Harkin, bought in January, is wanted".
retrospects: ["bought", "recruited"]
# Behind a relative pronoun one of these tells his present pay, and no term of a move: "who earns £90,000 a week".
earning: ["earns", "earned"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["drags on", "dragging on", "has been delayed", "is delayed"]
# The words before the first and the last year of a spell: "from 2018 to 2022".
year_ranges: ["from to", "between and", "from until"]
# Beside a month one of these makes it the one that has gone: "last January".
last_of_its_name: ["last"]
next_of_its_name: ["next"]
# Before a month or a season: when something happened.
at_a_time: ["in", "on"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["contract", "deal"]
expired: ["expired", "ran out", "ended", "came to an end", "lapsed"]
unexpired: ["would", "could", "should", "until", "next", "if", "once", "had been", "has been", "have been"]
# The time beside one of these is no move's: "who turns 20 in July".
birthdays: ["turns", "will turn", "birthday"]
# The auxiliaries of a tense that takes no past year: "has signed" is news, whatever year stands near.
present_perfect: ["has", "have", "they've", "we've", "who've"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's.
arrivals: ["arrived", "joined", "signed", "bought", "cost", "moved", "paid", "loaned"]
# Likewise an old offer's.
refusals: ["rejected", "refused", "rebuffed"]
# Idioms with a word that is an outlet too; behind a word of citing it is that outlet.
no_outlets: ["sky bet", "arbitration for sport", "correction", "clarification", "analysis", "recap", "opinion", "comment", "explained", "verdict", "briefing", "summary", "reminder", "as reported", "as revealed", "as confirmed", "as detailed", "goal machine", "times are", "rumour mill", "rumor mill", "rumour reel", "rumour roundup", "rumor roundup", "rumour round-up", "paper chase", "paper round"]
durations:
  # What limits a denial or a withdrawal of January to that window.
  for_now: ["this month", "this window", "mid-season", "immediate", "immediately", "early", "for now", "before the deadline"]
  # Without one of these or of `until_words` beside it, no loan ends at a time. "*" is any letters.
  ending: ["end*", "expir*", "run*", "ran", "lasts", "lasting", "laps*", "finish*", "conclu*", "remainder", "rest", "return*", "back at", "back to", "due back", "rejoin*", "til", "is up", "extend*"]
  # Without one of these, a length or an end, a time alone makes no move a loan.
  lending: ["loan*", "lend*", "lent", "borrow*", "temporar*", "spend*", "spent", "park*", "farm*", "parent", "experience"]
  # Right before a time these are as good as "until".
  up_to: ["to", "to the", "to summer", "to the summer of"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["transfer", "move", "signing", "deal", "medical", "official", "window", "deadline", "announce", "announced", "new", "season", "summer"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["official", "confirmed", "done", "announced", "imminent", "sealed", "all but"]
# Looked for in the text itself; they change no other reading.
signs:
  # These head a piece of news and take nothing from it, as "rumour" or "poll" would.
  labels: ["official", "confirmed", "breaking", "done deal", "transfer news", "deadline day", "it's official"]
  # The step of the clause behind one of these is a wish, though its verb is in the present.
  wishing: ["hope that", "hopes that", "hoping that", "pray", "praying", "keen that"]
  # Behind one of these the singular of a nickname names its club: "is a Gunner".
  member_openers: ["is a", "is an", "is now a", "is now an", "is officially a", "is finally a", "becomes a", "becomes an", "has become a", "our new",
    "our newest", "our latest", "be a", "not a", "almost a", "he's a", "she's a"]
  # How the plural is made of that singular.
  plural_endings: [">s", ">es", "y>ies", "man>men"]
  # Beside one of these, who "is a Gunner" is so at heart or by birth.
  fan_words: ["fan", "supporter", "at heart", "boyhood", "lifelong", "grew up", "through and through"]
  # These show that who replaces whom is a matter of coaches or directors. A mere title does not: a coach picks his team.
  new_coach: ["change coach", "change manager", "managerial change", "new manager", "new boss", "new head coach", "new coach", "as manager",
    "as boss", "as head coach", "as coach", "as sporting director", "as director of football", "sack", "sacked"]

# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["year ago", "years ago", "months ago", "seasons ago", "summers ago", "last year", "last season", "last summer",
  "last winter", "last window", "as a teenager", "as a youngster", "as a boy", "as a schoolboy", "back then", "at the time"]
# What leads back from there.
now: ["now", "since", "today", "finally", "this time", "this week", "will"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["demand", "demands", "hope", "hopes", "hoped", "hoping", "refuse to", "refuses to", "refused to", "refusing to", "declined to", "failed to",
  "failing to", "rather than", "instead of", "whether to", "decided against", "request to", "pushed for", "dismissed claims",
  "denied that", "denied claims", "denied reports"]
# A suitor without a name.
third_parties: ["a club from", "a club in", "another club", "other clubs", "clubs in", "clubs from", "unnamed", "abroad", "elsewhere"]
# What may be open, over or untrue while the deal is not.
side_matters: ["number", "length", "details", "staff", "assistant", "career", "window", "business", "takeover", "injury", "date"]
# What makes a "no" one for now, or for a price.
limits: ["unless", "until", "till", "before", "if", "yet", "without", "while", "as long as", "for now", "at the moment",
  "at this stage", "at present", "currently", "just", "only", "immediately", "price", "permanently", "permanent", "loan", "free",
  "this month", "this week", "this window"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["before", "including", "minus", "less", "must", "owe", "owes", "owed to", "pass on", "hand over", "go to", "goes to", "plus", "as well as",
  "on top", "future"]

# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  due: ["will", "could", "would", "to", "also", "will also", "could also", "stand to", "set to", "are set to", "are to", "have", "should", "look set to",
    "are expected to", "are due to"]
  earn: ["receive", "received", "pocket", "pocketed", "bank", "banked", "earn", "collect"]
  get: ["net", "land", "get"]
  in_line: ["set for", "are set for", "could be set for", "in line for", "are in line for", "could be in line for", "could be in for", "due", "are due",
    "will be due", "would be due", "are owed", "are entitled to", "will be entitled to", "would be entitled to"]
  cash: ["windfall", "payday", "cash boost", "financial boost", "a cut", "a slice", "a share", "<percent>", "training compensation", "solidarity", "sell-on",
    "six-figure sum", "seven-figure sum", "windfall of <money>", "solidarity payment of <money>", "sell-on payment of <money>"]
  about: ["about", "around", "up to", "almost", "nearly", "more than", "over", "a", "an", "an extra", "a further", "an estimated"]
shareholders:
  paid:
    - "<club> ,_who? [due]? [earn] a|an? .. [cash]|<money>"
    - "<club> ,_who? [due]? [get]|eye|await|expect a|an? .. [cash]"
    - "<club> [due] make|get|net [about]? <money> from|thanks"
    - "<club> [due] profit|benefit|earn from"
    - "<club> ,_who? [in_line] a|an? .. [cash]|<money>"
    - "<club> ,_who? hold|have|own a? <percent>? sell-on"
    - "windfall|payday|cash_boost for <club>"
  takings:
    - "[earn]|[get]|[in_line]|make [about]? <money>"
    - "payment|windfall of [about]? <money>"
  stakes:
    - "windfall for <club>"
    - "sell-on|sell_on_clause|sell_on_fee|windfall|training_compensation"
    - "<percent>|share|cut|slice of the|any|that future? transfer? fee|profit|sale"
  old_rights:
    - "thanks_to|because_of|due_to|from|through|courtesy_of|under|via a|an|the|their? <percent>? sell-on"
    - "hold|own a? <percent>? sell-on"
    - "have a? <percent>? sell-on clause for|on"
    - "sell-on clause? payment|windfall|bonus|boost|cash|money|payday|payout"
    - "solidarity payment|payments|mechanism|contribution|rules"
    - "as|after|if|when|with|from their? former [position]|player|star|youngster|trainee|academy"
  buy_backs:
    - "re-sign|re-signing|buy-back|buy_back|bring_him_back|bringing_him_back|bring_back|matching_rights"

# Forms and sums of another deal, told beside this one.
lists:
  about: ["about", "around", "some", "just", "only", "up to", "over", "more than", "a reported", "a fee of", "a further"]
  gratis: ["for free", "for nothing", "on a free", "on a bosman", "as a free agent", "without a fee"]
  free_agent: ["a free agent", "free to leave", "available for free", "available for nothing", "available on a free"]
  go: ["leave", "go", "walk", "walk away", "depart", "move"]
  would: ["can", "could", "would", "may", "might", "is able to", "will be able to"]
  will: ["will", "is set to", "is due to"]
  later: ["in <date>", "next summer", "next year", "in a year"]
  left: ["left", "departed", "joined", "moved", "went", "gone", "sold", "leaving", "released"]
  leaving: ["departure", "exit", "sale", "loss"]
  replace: ["replace", "replaces", "replacing", "replacement for", "successor to", "succeed", "place of", "cover for", "left by"]
  after: ["after", "following", "since", "having"]
  sign: ["sign", "signs", "signed", "signing", "buy", "buys", "bought", "buying", "land", "landed", "snap up", "snapped up"]
  lent: ["loaned out", "lent out", "sent out on loan", "sent on loan", "go out on loan", "head out on loan"]
  came: ["joined", "arrived", "came", "moved", "signed"]
  before: ["in <date>", "last summer", "last season", "last year", "last winter", "<length> ago", "a year ago", "in the winter"]
  receive: ["receive", "pocket", "net", "earn", "bank", "get", "land", "due", "owed", "make", "collect"]
  share: ["sell-on", "sell on", "solidarity"]
forms:
  later_frees:
    - "who|he|she [would] otherwise? have? [go]|left|gone|walked .. [gratis]"
    - "who|he|she [would] otherwise? have? be|been|become [free_agent]"
    - "who|he|she [will] [go] .. [gratis] [later]"
    - "who|he|she [will] be|become [free_agent] [later]"
    - "who|he|she becomes [free_agent] [later]"
    - "before he|she leaves|walks|goes .. [gratis]"
    - "before|from being|becoming [free_agent]"
  payments:
    - "bid|bids|pay|pays|paid|paying of|worth|<club>? [about]? <money> for|to_sign|to_<club>|from"
    - "<money> bid|fee"
    - "<money> offer|deal|move|proposal for|to_sign|from"
    - "<money> for .. <person>"
    - "<person>|him|her now|from_<club>? for [about]? <money>"
  no_payments:
    - "wait|waits|waiting|pre-contract|signing-on"
    - "when|once he|she becomes|will_be [free_agent]"
  buyouts:
    - "make|makes|made .. move|stay|switch|deal|loan permanent"
    - "make|makes|made <person> 's .. permanent"
    - "have|has bought|purchased"
    - "<club> buy|buys"
    - "permanently"
    - "triggered|exercised|activated|trigger|exercise|activate|taken_up|take_up the|their .. option"
  old_loans:
    - "[came] .. on loan from_<club>? with_an_option_to_buy? [before]"
    - "[came] .. [before] on loan"
    - "had initially|originally|first? [came] .. on loan"
    - "who|he|she|<person> initially|originally|first [came] .. on loan"
  later_loans:
    - "[sign] .. <person> from_<club>? ,? and|but|before|then .. loan|loaning|lend|lending him|her straight? out"
    - "[sign] .. <person> from_<club>? ,? and|but|before|then .. send|sending him|her straight? out? on loan"
    - "signed|bought|landed .. <person> from_<club>? , who will|is|would .. [lent] .|next|for|immediately|straight"
    - "will|would then|immediately be? [lent]"
    - "before being [lent]"
  replaced:
    - "[replace] .. <person> ,? who? has|was|recently? [left] .. [gratis]"
    - "[replace] .. <person> ,? who? has|was|recently? [left] .. for|in_a [about]? <money>"
    - "[after] losing|lost|selling|sold <person> to_<club>? [gratis]|for_<money>"
    - "[after] <person> has|was? [left] .. [gratis]|for_<money>"
    - "[after] the <money>|free [leaving] of <person>"
    - "[after] <person> 's <money>|free [leaving]"
    - "[after] the [leaving] of <person> to_<club>? [gratis]|for_<money>"
  shares:
    - "<club> .. [receive] [about]? <money> from|on .. move|transfer|sale .. from <club> to <club>"
terms:
  no_deals:
    # The form is left open.
    - "loan deal|move? or on|for? a? permanent|permanently|outright|sale|purchase"
    - "permanent|permanently|outright deal|move|transfer|basis? or on? a? loan"
    - "loan|borrow or buy|sell"
    - "buy|sell|sold or loan|borrow|loaned"
  no_fees:
    # A third club's share.
    - "<money> in|as? a? [share] fee|fees|payment|payments|windfall|money|bonus|cut"
    - "[receive] [about]? <money> from|of|on .. <person> 's? move|transfer|sale .. thanks|due|through|under .. [share]"
    - "<money> windfall as|after|if|when their? former|ex [position]|player|star|man|youngster"
    - "<money> thanks|due|through|via|under .. [share]"
    - "[share] clause|fee .. earn|earns|net|nets|bring|brings <club>|them [about]? <money>"

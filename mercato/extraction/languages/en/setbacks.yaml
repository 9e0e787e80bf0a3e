# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  has: ["has", "have", "has now", "have now", "is", "are"]
  refuses: ["refuses", "refused", "refusing"]
  rejects: ["rejects", "rejected", "rejecting", "turns down", "turned down", "turning down", "snubs", "snubbed", "ignores", "ignored"]
  many: ["all", "every", "several", "multiple", "many", "numerous"]
  offers: ["offer", "offers", "proposals", "approaches", "clubs", "suitors"]
  waives: ["waives", "waived", "gives up", "gave up", "given up", "forgoes", "forfeits", "forfeited", "sacrifices", "sacrificed"]
  pay: ["wages", "salary", "pay", "bonus", "bonuses", "money", "holiday", "holidays", "<money>"]
  revive: ["revive", "revives", "revived", "reviving", "resurrect", "resurrects", "resurrected", "rekindle", "rekindled", "reignite", "reignited", "renew", "renewed", "reopen", "reopened", "resume", "resumed", "restart", "restarted"]
  move: ["move", "transfer", "switch", "deal"]
  admit: ["admit", "admits", "admitted", "confirm", "confirms", "confirmed", "acknowledge", "acknowledges", "acknowledged"]
  deny: ["deny", "denies", "denied"]
setbacks:
  afters:
    - ",? after|following"
    - ", just|only? <length>|days|weeks|months|hours|a_week|a_month|a_year after"
  back_then:
    - "last summer|winter|year|season|month|week|window"
    - "in <date>|january"
    - "<length>|a_year ago"
    - "seemed|looked|appeared dead|off|over|to_have"
  side_ends:
    - "[refuses] to train|play|report|tour for_<club>|with_<club>?"
    - "[refuses] to travel with <club>"
    - "[rejects] [many]? other|rival|bigger|richer|better [offers]"
    - "[rejects] [many] [offers]"
    - "[waives] .. [pay]"
  higher_denied:
    - "[deny] .. bid|offer|agreement|deal|fee|talks|negotiations|contact|terms"
  in_vain:
    - "in vain"
    - "to no avail"
    - "only to|for"
    - "too late"
    - "back on the|his|their|loan"
    - "<person> alternative|replacement|successor"
    - "alternative|replacement|successor to|for"
    - "[many] offers|proposals|approaches to join|move|sign|play"
    - "up on"  # "gives up on", where the longer pattern of `side_ends` would hide the verb
    - "to cancel|end|terminate|scrap"
    - "returns|returned to <club> after|following"
  aims:
    - "to join|sign_for|play_for <club>"
    - "to force|secure|seal|push|get through? a|his|her? <club> [move]"
    - "to force|secure|seal|push|get through? a|his|her? [move] to <club>"
    - "waits|waiting|wait|holds_out|holding_out for <club>"
    - "he|she|and|<person> only? wants only? <club>"
  resumed:
    - "<club> [has]? [revive] their? collapsed|failed|aborted|abandoned? <person>? [move]|interest|pursuit|talks|negotiations"
    - "<club> [has]? return|returns|returned|back_in|come_back|go_back|go_back_in|try_again|move_again for"
    - "<club>|<person>|[move] is? back on"
    - "<club> [has]? back in talks|negotiations|contact"
  interest_admitted:
    - "[admit] their|his|an|they_are? interest|interested"
  talks_admitted:
    - "[admit] holding|they_are_in? talks|negotiations|discussions"

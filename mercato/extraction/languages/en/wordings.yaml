# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  "not": ["not", "isn't", "aren't", "hasn't", "haven't", "wasn't", "weren't", "don't", "doesn't", "didn't", "won't", "wouldn't"]
  is_not: ["is not", "are not", "isn't", "aren't", "'s not"]
  has_not: ["has not", "have not", "hasn't", "haven't"]
  will_not: ["will not", "won't", "would not", "wouldn't"]
  no_plans: ["no plans to", "no plan to", "no intention of", "not intend to", "not plan to", "not planning to", "don't intend to"]
  new_deal: ["a new deal", "a new contract", "new terms", "fresh terms", "an extension", "a contract extension"]
  back: ["last season", "last term", "last year", "last campaign"]
  any_more: ["anymore", "any more", "any longer"]
  deal: ["deal", "move", "transfer", "switch", "talks", "negotiations", "discussions"]
  talks: ["deal", "fee", "agreement", "agreed", "talks", "negotiations", "negotiating", "discussions", "speaking", "talking"]
  position: ["goalkeeper", "keeper", "defender", "left-back", "right-back", "centre-back", "midfielder", "winger", "striker"]
  offer: ["offer", "bid", "proposal"]
  another: ["a second", "a third", "a fourth", "a new", "a fresh", "an improved", "an increased", "another"]
  whose: ["<club> 's", "<club> '", "their"]
  radar: ["radar", "shortlist", "wishlist", "wish list", "list"]
  # Somebody, with his club, his position and his age.
  who: [".. <person>", "<club> .. <person>", "<club> 's .. <person>", "<club> and .. <person>"]
  aged: [", .. ,"]
  # What shows that a phrase is whole: "is over" is not "is over the line", nor "a new deal" "a new deal until May".
  stop: [".", ",", "!", "(", "after", "following", "because"]
  then: [".", ",", "(", "and", "but", "when", "after", "as", "amid", "despite", "by", "at", "with", "beyond", "this summer"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[not] yet signed|accepted|agreed|closed|completed|finalised"
    - "[is_not] yet done [stop]"
    - "yet to accept|sign|agree"
    - "yet to put pen to paper"
    - "still [not] signed"
    - "still no agreement|deal"
    - "has|have stalled"
    - "at a standstill"
    - "[not] a done deal"
    - "no means a done deal"
    - "danger|risk|verge|brink of collapse|collapsing|falling"
    - "danger|risk|verge|brink of breaking down"
    - "danger|risk of missing|losing out on"
    - "is|are close to collapse|collapsing|falling"
    - "[deal] .. could|may|might yet|still|now? collapse|fall .|through|apart|if|unless|over"
    - "[deal] for [who] [aged]? could|may|might yet|still|now? collapse|fall .|through|apart|if|unless|over"
    - "risk|risks|fear|fears|face|faces missing|losing out"
    - "threaten|threatens|threatening to walk|pull"
    - "not|isn't yet? off|dead|collapsed"
    - "[not] yet? broken|fallen down|through"
    - "far from dead|over"
    - "refuse|refuses|refusing|refused to give up"
    - "no intention of giving up on"
    - "no nearer to"
  unannounced:
    - "[not] yet been? official|announced"
    - "[not] official|announced yet"
    - "yet to be announced"
    - "ahead of his|her move|transfer|switch to"
    - "has|have arrived|landed|flown .. to complete|finalise"
    - "<club> player in all but name"
  unanswered:
    - "[not] yet accepted|rejected [whose] [offer]"
    - "yet to accept [whose] [offer]"
    - "[has_not] yet? replied|responded to [whose] contract? [offer]"
    - "neither accepted nor rejected"
    - "is|are still? waiting|awaiting for? a|an response|reply|answer to their <money>? [offer] for"
  far_off:
    - "far from done|complete|completed|agreed|finalised|certain"
    - "far|way from an|any? agreement"
    - "long|some way off|from agreeing|signing|completing|reaching"
    - "no closer to"
    - "[not] close to signing|agreeing|joining"
    - "nothing is? advanced|imminent|close"
  refused:
    - "no interest in joining|moving to? <club>"
    - "<club> have|has? swiftly|immediately|promptly? turned|knocked|threw it down|back|out"
    - "suffered|received a .. knockback"
    - "but .. told .. is going nowhere"
  refused_before:
    - "after .. first|opening|initial bid|offer was|being rejected|refused"
  given_up:
    - "no longer interested|keen in|on signing? <person>|him|her"
    - "no longer pursuing|chasing|targeting <person>|him|her"
    - "no longer a|an target"
    - "no longer in talks|negotiations to sign"
    - "[not] a? <club>? target [any_more]"
    - "[not] in the race|running [any_more]"
    - "[not] in the race|running for [who] [aged]? [any_more]"
    - "[not] be? follow|following up their|its interest in [who] [stop]"
    - "[not] be? take|taking their|its interest any? further"
    - "pursuit of [who] [aged]? is now? over .|("
    - "hopes of signing|landing [who] [aged]? are now? over [stop]"
    - "interest in [who] [aged]? has fizzled|petered out"
    - "talks|negotiations with <club> over|for [who] [aged]? have ended without an? agreement .|("
    - "have|has given up all? hope of signing|landing [who]"
    - "have|has thought better of a move|deal|bid"
    - "time ran out on [whose] attempt|attempts|bid|move"
    - "deadline|window passed|closed|shut before <club> could"
    - "but the [deal] is now? off [stop]"
    - "has failed a|his|her|the medical"
    - "did not pass|get through? a|his|her|the medical"
    - "failed a|his|her medical ahead of his|her move|transfer|switch to"
  denied:
    - "no interest in signing [who]"
    - "no interest in signing him|her"
    - "[is_not] a target .|,|(|for|at|despite"
    - "[is_not] on|among [whose] [radar]|targets"
    - "does|do not feature|figure on [whose] [radar]"
  planned:
    - "[offer] .. will|should arrive|land|come"
    - "[offer] .. will|should be made|sent|submitted|lodged"
    - "[offer] .. is on its|the way"
    - "[offer] for [who] [aged]? is on its|the way"
    - "[offer] from <club> for [who] [aged]? is due|expected to arrive|land"
    - "are|is putting together a|an .. [offer]"
  bid_again:
    - "made|submitted|lodged|tabled [another] [offer] .. after|having"
    - "made|submitted|lodged|tabled [another] [offer] .. , having"
    - "have|has gone|come|returned back? in? with [another] [offer] .. after|having"
    - "have|has gone|come|returned back? in? with [another] [offer] .. , having"
  accepted:
    - "but .. accepted the|their second|third|next|improved"
    - "but .. now reached an agreement [stop]"
    - "but .. now agreed a fee"
    - "but .. changed his|her mind and .. said|agreed yes|terms"
  signed:
    - "has now|since|finally signed a|an <length> deal|contract [stop]"
    - "has now|since|finally signed ."
    - "has now|since|finally put pen to paper"
    - "now it 's|is official [stop]"
    - "it 's|is now official [stop]"
    - "transfer|move|deal is now official|complete"
    - "and the transfer|move|deal is now done"
    - "<club> have|has made [who] [aged]? their first|second|third|fourth|fifth|latest summer|january? signing of|and|.|,"
  gone:
    - "agreed to part ways|company with immediate effect"
    - "have|has accepted the resignation of"
    - "have|has accepted .. <person> 's|' resignation"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "[talks] with <club> to sell|offload"
    - "[talks] with <club> to loan|send|let <person> out|go|leave|there"
    - "[talks] with <club> to loan|cash out|in"
    - "[talks] with <club> about|over selling|offloading"
    - "[talks] with <club> about|over loaning out"
    - "deal|fee|agreement with <club> for the departure|exit of"
    - "[talks] with <club> for|over|about their own [position]"
  chosen:
    - "turns|turned|snubs|snubbed|rejects|rejected down? <club> for <club>"
    - "but he|she has joined|chosen <club>"
    - "but he|she has? joined|signed|gone|moved for|to? <club> instead"
    - "but .. chose|opted|plumped for? <club> [stop]"
    - "but he|she has since|now joined <club>"
    - "but he|she has? opted|chose|chosen|decided to join <club>"
    - "but .. ended up joining|at <club>"
    - "before|until <club> hijacked|swooped"
    - "been|were beaten|pipped to .. <person> [aged]? by <club>"
  former_clubs:
    - "on loan at|with <club> [back]"
    - "[back] on loan at|with <club>"
    - "came through the ranks|academy at <club>"
    - "who began|started his|her career at|with <club>"
    - "who started|cut out|his|her teeth? at|with <club>"
    - "had a loan spell at|with <club>"
    - "previously played for <club>"
    - "once of <club>"
    - "<club> academy graduate <person>"
  kept:
    - "rule|rules|ruled out selling <person>"
    - "sale of <person> is out of the question"
  newcomers:
    - "have|has signed|landed <person> until"
    - "have|has signed|landed <person> on|for a|an? <length>|<money>|loan|free"
    - "renew|renews|renewed their|its? interest|pursuit|contacts|offer|bid in|of|for <person>"
    - "continue|continues his|her career at|with <club> .|,"
    - "his|her new team-mates|teammates"
    - "subject to international clearance"
  no_stays:
    - "option of|for a|an|one further|extra|additional|more year|season"
    - "option of|for a|an? further|extra|additional|another <length>|year|season"
    - "option to extend"
    - "stay|remain|staying|remaining in <country>|<competition>|europe"
    - "stay|remain|staying|remaining in the top flight|division|tier"
  no_sources:
    - "is|be|shown|broadcast|televised|watch|game|match|clash|tie .. live on <outlet>"
    - "sign up to <outlet>"
    - "download|follow <outlet> app|on"
    - "as a pundit for|on|with <outlet>"
    - "<outlet> has|have approached|contacted .. for comment"
  players:
    - "<person> in <club>? goal"
    - "<person> .. between the posts|sticks"
    - "<person> .. heart of the|their? defence|midfield"
    - "succeed|succeeds|from <person> at left-back|right-back|centre-back|full-back"
    - "succeed|succeeds|from <person> up front"
    - "succeed|succeeds|from <person> in [whose]? midfield|defence|attack"
  team_mates:
    - "join|joins|joining <person> at <club>"
    - "reunited|reunite with <person> at <club>"
    - "link|links|linking|team|teams|teaming up with .. <person> at <club>"
  unwanted:
    - "will? [not] offer|offering .. [new_deal] [then]"
    - "[not] be offered|offering|given|handed .. [new_deal] [then]"
    - "[no_plans] offer|offering .. [new_deal] [then]"
    - "decided against offering .. [new_deal]"
    - "will be no new deal|contract for <person>"
    - "[is_not] part of <club> 's plans"
    - "no longer part of|in .. plans"
    - "no longer want|wants|wish|wishes to keep|stay"
    - "have|has all|now? but? given up hope of keeping|retaining"
    - "[will_not] try|fight to keep"
    - "[will_not] stand in the way of <person> [aged]? .|if|this|should|leaving"
    - "[will_not] block|oppose a|the|his|her departure|exit"
    - "[not] be? averse|opposed to selling"
    - "no objection to selling"
    - "unlikely that <person> [aged]? will? stay|stays|remain|remains"
    - "hard to see <person> [aged]? staying|remaining"
    - "stay at <club> is|be coming|drawing to an|a end|close"
  wanted:
    - "sell .. before signing <person>"
    - "before they can sign <person>"
    - "to sign|afford|land <person> , <club> must|need"
    - "to make room for <person>"
    - "attention|attentions|focus from <person> to <person>"
    - "<person> in favour of <person>"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  no_deals:
    - "losing him for free"
    - "lose him for free"
    - "losing him for nothing"
    - "lose him for nothing"
    - "losing him on a free"
    - "lose him on a free"
    - "after his loan ended"
    - "loan was cut short"
    - "loan was ended"
    - "after his loan spell"
  no_fees:
    - "combined <money>"
  old_ends:
    - "previous|old|original|former contract|deal|agreement|terms"
    - "contract|deal was|had been? due|set to"
    - "beyond"
  offered_ends:
    - "offered|offer|offering|propose|proposed|proposing .. a contract|deal until|to|through|running"
    - "personal terms .. on|over a contract|deal"
    - "will sign a contract|deal"

# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  purchase: ["option to buy", "option to purchase", "obligation to buy", "purchase option", "buy option", "purchase clause", "buy clause"]
  buy_him: ["buy him", "buy her", "purchase him", "purchase her", "sign him permanently", "sign her permanently", "make it permanent", "make the move permanent", "make the deal permanent"]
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
  offer: ["offer", "bid", "proposal"]
  another: ["a second", "a third", "a fourth", "a new", "a fresh", "an improved", "an increased", "another"]
  whose: ["<club> 's", "<club> '", "their"]
  radar: ["radar", "shortlist", "wishlist", "wish list", "list"]
  # Somebody, with his club, his position and his age.
  who: [".. <person>", "<club> .. <person>", "<club> 's .. <person>", "<club> and .. <person>"]
  end_early: ["terminate", "terminated", "have ended", "has ended", "cut short"]
  aged: [", .. ,"]
  # What shows that a phrase is whole: "is over" is not "is over the line", nor "a new deal" "a new deal until May".
  stop: [".", ",", "!", "(", "after", "following", "because"]
  then: [".", ",", "(", "and", "but", "when", "after", "as", "amid", "despite", "by", "at", "with", "beyond", "this summer"]
  about: ["about", "around", "some", "roughly", "almost", "nearly", "over", "more than", "close to", "just", "only", "a reported"]
  ago: ["<length> ago", "a year ago", "last summer", "last year", "last season", "last winter", "last <date>"]
  fear: ["risk", "risks", "risk of", "fear", "fears", "fear of", "afraid of", "terrified of", "wary of", "avoid", "than", "not to"]
  since: ["struggled since", "scored since", "games since", "goals since", "times since", "appearances since", "starts since",
    "<length> after", "a year after", "<length> on from", "a year on from"]
  bought: ["joined", "rejoined", "arrived", "moved", "came", "signed", "was signed", "was bought"]
  wages: ["salary", "wages", "wage bill", "pay packet", "salary package", "signing-on fee", "signing bonus", "loyalty bonus"]
  funds: ["budget", "transfer budget", "war chest", "warchest", "kitty", "transfer kitty", "spree", "spending spree", "takeover"]
  pay_off: ["pay-off", "payoff", "severance", "pay cut", "pay rise", "penalty"]
  buy_back: ["buy-back", "buyback", "buy back", "repurchase"]
  set_at: ["of", "worth", "is", "at", "set at", "is set at", "stands at", "is worth"]
  gratis: ["for free", "for nothing", "on a free", "on a free transfer", "on a bosman", "as a free agent", "without a fee"]
  him: ["him", "her", "<person>", "the player", "the <age>", "the striker", "the midfielder", "the defender", "the winger"]
  his: ["his", "her", "<person> 's", "<person> '"]
  go: ["leave", "leaving", "go", "walk", "walking", "walk away", "walking away", "depart", "departing"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[not] yet signed|accepted|agreed|closed|completed|finalised|finalized"
    - "[is_not] yet done [stop]"
    - "[has_not] signed [who] yet ."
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
  on_the_way:
    - "<person> heading to|for <club>"
    - "<person> further away? from <club>"
  unannounced:
    - "[not] yet been? official|announced"
    - "[not] official|announced yet"
    - "yet to be announced"
    - "ahead of his|her move|transfer|switch to"
    - "has|have arrived|landed|flown .. to complete|finalise|finalize"
    - "<club> player in all but name"
  unanswered:
    - "no answer|response|reply yet? to [whose] .. [offer]"
    - "[not] yet accepted|rejected [whose] [offer]"
    - "yet to accept [whose] [offer]"
    - "[has_not] yet? replied|responded to [whose] contract? [offer]"
    - "neither accepted nor rejected"
    - "have|has triggered|activated <person> 's|' <money>? release|buyout|buy-out clause ."
    - "is|are still? waiting|awaiting for? a|an response|reply|answer to their <money>? [offer] for"
  far_off:
    - "have|has|hold|retain the|an option to recall <person>"
    - "far from done|complete|completed|agreed|finalised|finalized|certain"
    - "far|way from an|any? agreement"
    - "long|some way off|from agreeing|signing|completing|reaching"
    - "no closer to"
    - "could|may|might yet|soon|now? be <club>|<ground> - bound"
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
    - "have|has put an end to the|their? talks|negotiations with|for|over"
  denied:
    - "no interest in signing [who]"
    - "no interest in signing him|her"
    - "[is_not] a target .|,|(|for|at|despite"
    - "[is_not] on|among [whose] [radar]|targets"
    - "does|do not feature|figure on [whose] [radar]"
  untouched:
    - "no contact|contacts|approach|talks|negotiations .. yet"
    - "no contact|contacts|approach|talks|negotiations .. so far"
    - "no contact|contacts|approach|talks|negotiations .. at this stage|point"
    - "no formal|official|direct approach has|had been made"
    - "yet to make contact"
    - "yet to make an|any approach|enquiry|inquiry"
    - "yet to open|hold|start|begin talks|negotiations"
    - "not yet made contact"
    - "not yet opened|held talks|negotiations"
  planned:
    - "[offer] .. will|should arrive|land|come"
    - "[offer] .. will|should be made|sent|submitted|lodged"
    - "[offer] .. is on its|the way"
    - "yet to receive .. [offer]"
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
  put_off:
    - "not|won't move|bid for [who] [aged]? until|before the summer"
    - "not|won't make a move|bid for [who] [aged]? until|before the summer"
  signed:
    - "has now|since|finally signed a|an <length> deal|contract [stop]"
    - "has now|since|finally signed ."
    - "has now|since|finally put pen to paper"
    - "now it 's|is official [stop]"
    - "it 's|is now official [stop]"
    - "transfer|move|deal is now official|complete"
    - "<club> name|names .. <person> as? their? new? manager|head_coach|boss .|,|on|until|after|following"
    - "<person> comes|has_come out of retirement to join|sign_for <club>"
    - "and the transfer|move|deal is now done"
    - "<club> have|has made [who] [aged]? their first|second|third|fourth|fifth|latest summer|january? signing of|and|.|,"
  gone:
    - "agreed to part ways|company with immediate effect"
    - "have|has accepted the resignation of"
    - "have|has accepted .. <person> 's|' resignation"
  too_low:
    - "not enough for <club> ."
    - "deemed|considered insufficient by <club> ."
    - "deemed|considered too low by <club> ."
# What the last club, person or outlet of a wording is to the deal.
parts:
  abroad:
    - "set|poised|ready|close to a? move|switch to the? <country>|<competition>"
    - "will move|switch to the? <country>|<competition>"
    - "has|have moved|switched from <club> to the? <country>|<competition>"
  buyers:
    - "[end_early] the loan spell? of <club> .. <person> ."
    - "[end_early] the loan spell? of .. <person> from <club> ."
    - "[end_early] <person> 's loan spell? from <club> ."
    - "[talks] with <club> to sell|offload"
    - "[talks] with <club> to loan|send|let <person> out|go|leave|there"
    - "[talks] with <club> to loan|cash out|in"
    - "[talks] with <club> about|over selling|offloading"
    - "[talks] with <club> about|over loaning out"
    - "deal|fee|agreement with <club> .. for the definitive|permanent|temporary? departure|exit|sale|disposal of"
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
  exit_refused:
    - "<club> have|has? reject|rejects|rejected|refuse|refuses|refused|turn_down|turned_down|knocked_back a|his|her|<person>_'s? formal|written? transfer_request|request_to_leave|request_for_a_move"
  exit_off:
    - "departure|exit from <club> has? collapsed|fallen_through|fell_through|broken_down"
  signed_on:
    - "has signed on|up? for another|a_further|one_more season|year at|with <club>"
  sporting:
    - "monitor|monitoring|assess|assessing the fitness of <person>"
    - "monitor|monitoring|assess|assessing <person> 's fitness|injury|ankle|knee|hamstring|calf|groin"
  academies:
    - "came through the ranks|academy at <club>"
    - "<club> academy graduate <person>"
  former_clubs:
    - "<club> old boy"
    - "on loan at|with <club> [back]"
    - "[back] on loan at|with <club>"
    - "who began|started his|her career at|with <club>"
    - "who started|cut out|his|her teeth? at|with <club>"
    - "had a loan spell at|with <club>"
    - "previously played for <club>"
    - "once of <club>"
  kept:
    - "consider|considers|deem|deems|regard|regards|see|view <person> as? untouchable|unsellable"
    - "rule|rules|ruled out selling <person>"
    - "sale of <person> is out of the question"
  newcomers:
    - "to sign <person> early? in|ahead_of|for|before the new year|season|campaign"
    - "have|has signed|landed <person> until"
    - "have|has signed|landed <person> on|for a|an? <length>|<money>|loan|free"
    - "renew|renews|renewed their|its? interest|pursuit|contacts|offer|bid in|of|for <person>"
    - "continue|continues his|her career at|with <club> .|,"
    - "his|her new team-mates|teammates"
    - "subject to international clearance"
  recallers:
    - "has been recalled by <club> from .. loan spell? at|with <club>"
    - "<club> .. <person> [aged]? has been recalled from .. loan spell? at|with <club>"
  signatures:
    - "<person> has? signs|signed|pens|penned a|an? <length> contract|deal with|at <club> .|,"
  partings:
    - "over|about|on|regarding his|her|a|an|the possible|potential|early? departure|exit"
    - "talks|discussions|negotiations|spoken .. about|over leaving"
    - "agreed|agreement with <club> to leave|part"
    - "asked|told <club> to sell him|her"
    - "asked <club> to|for_permission_to leave"
  no_stays:
    - "option of|for a|an|one further|extra|additional|more year|season"
    - "option of|for a|an? further|extra|additional|another <length>|year|season"
    - "option to extend"
    - "stay|remain|staying|remaining in <country>|<competition>|europe"
    - "stay|remain|staying|remaining in the top flight|division|tier"
  no_sources:
    - "is|be|shown|broadcast|televised|watch|game|match|clash|tie .. live on <outlet>"
    - "sign up to <outlet>"
    - "follow|stream .. on <outlet>"
    - "worked|working|works as a pundit|commentator for|on|with <outlet>"
    - "won|wins|win|for <outlet> <outlet>|player|goal|footballer of the month|season|year"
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
    - "[not] consider|regard|see|view|deem <person>|him|her as? untouchable|unsellable"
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
  turned_down:
    - "<club> have|has? receive|received|get|got a no from <club> for|over|on"
  offering:
    - "<club> are|is? looking_for|seeking|seek|seeks a new? buyer|club|loan_club for <person>"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "option|right to buy|purchase"
    - "purchase|buy option"
    - "optional purchase|buyout|buy"
    - "with the|a chance|opportunity to buy|purchase"
    - "entitled|option|right to [buy_him]"
    - "with an|the? option .|,|but"
    - "can|could then? [buy_him]"
  obligations:
    - "mandatory|compulsory|obligatory|automatic <money>? purchase|buy|buyout|option"
    - "obligation|commitment to buy|purchase"
    - "obligation|commitment|obliged|obligated|required|bound|have to [buy_him]"
    - "must then? [buy_him]"
    - "oblige|obliges|obliging|commits|committing|binds|bind them|themselves|<club> to a? buy|buying|purchase"
    - "purchase|option is|will_be|would_be mandatory|compulsory|obligatory"
    - "automatically become|becomes permanent"
    - "become|becomes permanent automatically"
    - "obliged|obligated to sign him|her"
    - "automatically become|becomes a <money>? permanent|transfer"
  later_purchases:
    - "can|could|must then? [buy_him]"
  plain_loans:
    - "no|nor|without a|an|any? [purchase]"
    - "not|doesn't include|contain|have|feature a|an|any [purchase]"
    - "no|neither|without a|an|any? option or|nor a|an? obligation"
    - "rule|rules|ruled out including? a|an|any [purchase]"
  no_purchases:
    - "trigger|triggered|activate|activated|exercise|exercised|exercising"
    - "refuse|refuses|refused|refusing|reluctant|unwilling|unlikely|instead|rather|prefer|prefers|waive|waived|declined|maybe|none|wanted|non-mandatory|non-binding"
    - "rule|rules|ruled|ruling out"
    - "had a|an|the <money>? option|obligation|right|purchase"
    - "out of the|their|an obligation|option"
    - "option|buy or"
    - "him|her back"
    - "option to extend"
    - "option for|of a|an|another|<date>"
  bound_since:
    - "since last? <date>"
  starts:
    - "since|from <date>"
    - "since last <date>"
  wage_shares:
    - "<percent> of .. wage|wages|salary|pay"
    - "<percent> of .. <money> .. wage|wages|salary|pay"
  free_loans:
    - "on a free loan"
    - "on loan ,? for free|nothing"
    - "on loan ,? free of charge"
    - "on loan ,? without a fee"
    - "loan|loaned .. for no fee"
  no_deals:
    - "tax-free"
    - "tax free"
    # A free exit that is feared, or that is only to come.
    - "[fear] lose|losing [him] [gratis]"
    - "than|avoid|risk|prevent|stop let|letting|see|seeing|watch|watching|have|allow? [him] to|from? [go] [gratis]"
    - "[not] want|wish|prepared|willing|afford to? see|watch|lose|let? [him] to? [go]? [gratis]"
    - "who|he|she can|could [go] [gratis] next summer|year"
    # How he came to his club.
    - "who only? [bought] .. [gratis] [ago]"
    - "[since] joining|arriving|signing|moving .. [gratis]"
    - ", a free|bosman transfer? arrival|signing .. [ago]"
    # A loan that is over or is ended.
    - "after|following his|her successful|impressive|fruitful|productive? loan ended|spell|stint"
    - "loan was|been cut|ended|terminated|cancelled|canceled|scrapped"
    - "terminate|terminated|cancel|cancelled|canceled|scrap|scrapped [his] season-long? loan"
    - "cut|cuts|cutting short [his] season-long? loan"
    - "cut|cuts|cutting [his] loan short"
    - "[end_early] the loan spell? of <club> .. <person> ."
    - "[end_early] the loan spell? of .. <person> from <club> ."
    - "[end_early] <person> 's loan spell? from <club> ."
    - "who|previously had him|her on loan [back]|before"
    # Other senses of the words.
    - "count|counts|counted for nothing"
    - "prefer|prefers a sale to a loan"
    - "swap <city>|<country>|<ground>|<competition> for"
    - "in exchange for a|an? undisclosed|transfer? fee|cash|<money> .|,"
    - "in exchange for up? to? <money> in|of .. allocation|gam|tam"
    - "option|right to buy [him] back"
    - "can|could|may buy [him] back"
  no_fees:
    - "the <money> summer|january|winter? signing|arrival|buy|recruit has struggled|failed|flopped"
    # Pay.
    - "[wages] [set_at] [about]? <money>"
    - "<money> in? [wages]|[pay_off]"
    - "a weekly|monthly [about]? <money>"
    - "personal terms of [about]? <money>"
    - "offered|offer|offering|promised|handed [him] a contract worth [about]? <money>"
    - "offered|offering <person>|him|her [about]? <money> over <length>"
    - "pay|paying him|her [about]? <money>"
    - "<person>|he|she will|would|could earn|pocket [about]? <money>"
    - "terms|<length> .. at <money> net"
    - "sacking|dismissing|firing .. would|will|could cost <club>? [about]? <money>"
    # A club's accounts.
    - "<money> summer|winter|january? [funds]"
    - "budget|kitty|debt|debts|loss|losses|profit|revenue of [about]? <money>"
    - "<money> in? debt|profit|loss|losses|revenue"
    - "have|has|with|given|handed [about]? <money> left? to spend"
    - "armed with [about]? <money>"
    - "raise|raising|generate|generating|recoup [about]? <money> from|through|in|via player? sales|departures"
    - "spent [about]? <money> in|during|over the summer|winter|window ."
    - "have|has|already spent [about]? <money> this summer|winter|window ."
    - "take|takes|taking|took|bring|brings|bringing|pushes|pushing [whose] .. spending|outlay .. to|past|beyond [about]? <money>"
    - "save|saves|saving <club>|them [about]? <money>"
    - "use|using|spend|reinvest|reinvesting|with the <money> raised|received|banked? from"
    # An earlier fee.
    - "who|he|she cost <club>|them? [about]? <money> .. [ago]"
    - "who cost <club> [about]? <money> [stop]|when|in"
    - "who [bought] .. for [about]? <money> [ago]"
    - "who sold|bought|signed him|her .. for [about]? <money> [ago]|in"
    - "[since] [his] <money> move|arrival|transfer|switch|exit"
    - "[since] <club>|they|we paid <club>? [about]? <money>"
    - ", a <money> signing|buy|arrival|purchase|recruit|capture from <club> [ago]"
    - ", a <money> signing|buy|arrival|purchase|recruit|capture from <club> in <date>"
    - "want|for|on|in|sign|offered <club> 's|' <money> record|club-record? man|flop|misfit|signing <person>"
    - "replace|replacing <money> <person>"
    # A record that falls, and a database's value.
    - "eclipse|eclipses|eclipsing|surpass|surpasses|surpassing|topping|exceed|exceeding|beating the <money> .. paid|spent"
    - "previous|old club|transfer? record fee|signing? was|of [about]? <money>"
    - "break|breaks|breaking|smash|smashing their club|transfer? record of <money>"
    - "<person> , valued|rated at [about]? <money> by <outlet>"
    # Two players, a buy-back, a third club's share.
    - "combined|joint fee|bid|offer|sum|total|cost? of|worth? [about]? <money>"
    - "with|including|includes|inserted|retaining|keeping|plus a|an <money> [buy_back]"
    - "from <club> , who have|hold|retain|keep a|an <money> [buy_back]"
    - "with|including|includes|inserted|retaining|keeping|plus a [buy_back] clause|option [set_at] [about]? <money>"
    - "can|could|may|option|right to? buy|take|bring|sign him|her back for [about]? <money>"
    - "<money> windfall? thanks|due|courtesy|through|via|from|under to|of? a|the|their <percent>? sell-on"
    # A gap or a raise.
    - "gap|difference is|of|remains still|now? [about]? <money>"
    - "<money> apart|separates"
    - "added|add|adding another? <money> to their|the offer|bid"
    # What is asked, where the offer falls short of it.
    - "short|shy of <club>|the|their|his|her 's|'? <money> valuation|asking|price|release|demanded|<club>"
    - "below <club>|the|their|his|her 's|'? <money> valuation|asking|price|release|demanded"
    - "less than <club>|the|their|his|her 's|'? <money> valuation|asking|price|demanded"
    # A club's other business.
    - "new stadium|stand|training_ground .. cost|costs|costing [about]? <money>"
    - "<money> new? stadium|training_ground|takeover|sponsorship"
    - "shirt|kit|sponsorship|tv|broadcast deal|money|rights|income is|are? worth|of [about]? <money>"
    - "<money> in|of|from prize|tv|broadcast money|income|revenue"
    - "allowed|permitted to lose [about]? <money> over|across|in"
    - "can|may lose a_maximum_of|up_to|no_more_than <money> over|across|in"
    - "losses|debts stand|stood|stands at [about]? <money>"
  raised:
    - "raised|increased|upped|improved|lifted their|the|that|its first|opening|initial? [offer] to [about]? <money>"
    - "raised|increased|upped|improved|lifted their|the|its [offer] for him|her|<person> to [about]? <money>"
    - "they|<club> have|has now|since? gone|come|returned back? in? with [another] [offer] of|worth [about]? <money>"
    - "they|<club> have|has now|since? made|submitted|lodged|tabled [another] [offer] of|worth [about]? <money>"
    - "they|<club> have|has now|since? made|submitted|lodged|tabled [another] <money> [offer]"
    - "the|their improved|new|second|latest [offer] is worth|of|for? [about]? <money>"
  market_values:
    - "valued|rated at [about]? <money>"
    - "he|she|who|<person>|[position] is currently|now? worth [about]? <money>"
    - "values|lists|rates|puts him|her|<person> at [about]? <money>"
    - "market_value|his_value|her_value|valuation .. <money>"
  prizes:
    - "promotion|survival|qualification is|would_be worth [about]? <money>"
  other_ends:
    - "shirt|kit|sponsorship|tv|broadcast deal|contract|agreement .. runs|lasts|expires|ends until|to|in <date>"
    - "banned|suspended until the_end_of? <date>"
    - "under a|an transfer? embargo until <date>"
    - "embargo runs|lasts until <date>"
  old_ends:
    - "previous|old|original|former contract|deal|agreement|terms"
    - "old|previous one would|was|had|ran|expired"
    - "contract|deal was|had been? due|set to"
    - "beyond"
    - "option|options for|in|through <date>"
    - "originally|previously tied|bound|contracted"
    - "replace|replaces|replacing a|an|the? contract|deal|agreement|one that|which ran|was|expired"
    # The date is that of the talks.
    - "wait|waiting|postponed|delayed|shelved until <date>|the|next"
    - "on hold|ice until"
  offered_ends:
    - "contract|deal would run|last"
    - "offered|offer|offering|propose|proposed|proposing .. a contract|deal until|to|through|running"
    - "personal terms .. on|over a contract|deal"
    - "will|would sign a contract|deal"
    - "contract|deal until <date> is|was? already? waiting|ready|awaits|offered"
    - "personal terms .. , contract|deal until"
    - "personal terms agreed between <person> and <club> , contract|deal until"

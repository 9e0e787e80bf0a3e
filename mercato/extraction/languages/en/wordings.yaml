# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  "not": ["not", "isn't", "aren't", "hasn't", "haven't", "wasn't", "weren't", "don't", "doesn't", "didn't", "won't", "wouldn't"]
  new_deal: ["a new deal", "a new contract", "new terms", "fresh terms", "an extension", "a contract extension"]
  back: ["last season", "last term", "last year", "last campaign"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[not] yet signed|accepted|agreed|closed|completed|finalised|done"
    - "yet to accept|sign|agree"
    - "still no agreement|deal"
    - "stalled"
    - "at a standstill"
    - "[not] a done deal"
    - "no means a done deal"
    - "danger|risk|verge|brink of collapse|collapsing|falling|missing"
    - "close to collapse|collapsing|falling"
    - "risk|risks|fear|fears|face|faces missing|losing out"
    - "threaten|threatens|threatened|threatening to walk|pull"
    - "not|isn't yet? off|dead|collapsed"
    - "[not] broken down"
    - "far from dead|over"
    - "refuse|refuses|refusing|refused to give up"
    - "nearly|almost collapsed|fell"
    - "danger|risk|verge|brink of breaking down"
    - "no nearer to"
  unannounced:
    - "[not] yet been? official|announced"
    - "[not] official|announced yet"
    - "yet to be announced"
    - "ahead of his|her move|transfer|switch to"
    - "arrived|landed|flown .. to complete|finalise"
  unanswered:
    - "[not] yet accepted the|their offer|bid"
    - "[not] yet accepted <club> 's offer|bid"
    - "yet to accept the|their offer|bid"
    - "yet to accept <club> 's offer|bid"
  far_off:
    - "far from done|complete|completed|agreed|finalised|certain"
    - "far|way from an|any? agreement"
    - "no closer to"
    - "[not] close to signing|agreeing|joining"
  refused:
    - "no interest in joining|moving"
    - "threw it out"
    - "turned it down"
    - "knocked it back"
  refused_before:
    - "after .. first|opening|initial bid|offer was|being rejected|refused"
  given_up:
    - "no longer interested|keen in|on <person>|him|her|signing"
    - "no longer pursuing|chasing|targeting <person>|him|her"
    - "no longer a|an target"
    - "no longer in talks|negotiations"
    - "failed a|his|her|the medical"
    - "[not] pass a|his|her|the medical"
    - "that is no longer the case"
  denied:
    - "no interest in signing"
    - "[not] a target"
    - "[not] on <club> 's radar|shortlist|list"
    - "[not] on their radar|shortlist|list"
  planned:
    - "offer|bid|proposal .. will|should arrive|land|come"
    - "offer|bid|proposal .. will|should be made|sent|submitted|lodged"
  bid_again:
    - "made|submitted|lodged|tabled a|an second|third|new|improved|fresh bid|offer .. after|having"
    - "made|submitted|lodged|tabled a|an second|third|new|improved|fresh bid|offer .. , having"
  accepted:
    - "but .. accepted the|a|their second|third|next|improved"
    - "but .. now reached an agreement"
    - "but .. now agreed a fee|deal"
  signed:
    - "has now|since|finally signed a|an <length>"
    - "has now|since|finally signed ."
    - "has now|since|finally put pen to paper"
    - "now it 's|is official"
    - "it 's|is now official"
    - "transfer|move|deal is now official"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "with <club> to sell|offload"
    - "with <club> to loan|send|let <person> out|go|leave"
    - "with <club> to loan out"
    - "with <club> about|over selling|offloading"
    - "with <club> about|over loaning out"
    - "with <club> for|over their goalkeeper|defender|midfielder|winger|striker|forward <person>"
  chosen:
    - "turns|turned down <club> for <club>"
    - "snubs|snubbed|rejects|rejected <club> for <club>"
    - "but he|she has? joined|chose|chosen <club>"
    - "but he|she has? signed|opted for <club>"
    - "but he|she has since|now joined <club>"
    - "but he|she has? opted|chose|chosen|decided to join <club>"
    - "before|until <club> hijacked|swooped"
  former_clubs:
    - "on loan at|with <club> [back]"
    - "[back] on loan at|with <club>"
    - "came through the ranks|academy at <club>"
    - "<club> academy graduate <person>"
  newcomers:
    - "have|has signed|landed <person> on|until|for"
    - "renew|renews|renewed their|its interest|pursuit|offer|bid in|of|for <person>"
    - "continue|continues his|her career at|with <club>"
    - "his|her new team-mates|teammates"
  no_stays:
    - "option of|for a|an|one further|extra|additional|more year|season"
    - "option of|for a|an? further|extra|additional|another <length>"
    - "option of|for another year|season"
    - "option to extend"
    - "stay|remain|staying|remaining in <country>|<competition>"
  no_sources:
    - "live on <outlet>"
    - "sign up to <outlet>"
    - "<outlet> has|have approached|contacted .. for comment"
  players:
    - "<person> in goal"
    - "<person> in <club> goal"
    - "between the posts|sticks"
    - "heart of the? defence|midfield"
  team_mates:
    - "join|joins|joining <person> at <club>"
    - "reunited|reunite with <person> at <club>"
  unwanted:
    - "will? [not] offer|offering .. [new_deal]"
    - "[not] be offered|offering .. [new_deal]"
    - "[not] intend|plan to offer .. [new_deal]"
    - "no plans to offer .. [new_deal]"
    - "[not] part of <club> 's plans"
    - "no longer part of|in .. plans"
    - "no longer want|wants|wish|wishes to keep|stay"
    - "given up hope of keeping"
  wanted:
    - "before signing <person>"
    - "before they can sign <person>"
    - "to sign|afford|land <person> , <club> must|need"
    - "attention|attentions|focus from <person> to <person>"

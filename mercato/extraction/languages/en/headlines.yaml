# What a headline and its teaser tell in the words of transfer news, and is none; or the other way round. Written as wordings.yaml.
lists:
  man: ["star", "ace", "man", "gem", "wonderkid", "international", "striker", "forward", "winger", "midfielder", "defender", "centre-back", "goalkeeper"]
  knock: ["injury", "surgery", "illness", "ban", "suspension", "lay-off", "layoff", "concussion"]
  near: ["close to", "closer to", "near", "nears", "nearing", "closing in on", "close in on", "closes in on", "on the verge of", "on the brink of", "edging towards"]
headlines:
  wishes:
    - "<club> want|wants <money> -_rated? <club>|<demonym>|<country>? [man]? <person> .|,|as|after|in|but|ahead|to_replace"
  refusals:
    - "<person> rules|ruled|has_ruled himself|herself out of the? <club> job|running|race|role"
    - "<club> fail|fails with|in <money>? <person> bid|offer ."
  new_deals:
    - "[near] a? new long-term? <person>|<club> deal|contract .|,|amid|despite|as|after"
    - "<person> is? [near] a? new long-term? deal .|,|amid|despite|at"
  waiting:
    - "amid <club> interest|links|rumours|speculation"
    - "<club> are|is? lurk|lurks|lurking|circle|circling|on_alert|on_red_alert|alerted|on_standby|in_pole_position|ready_to_pounce|poised_to_pounce"
    - "<club> are|is? favourites|favourite|frontrunners|front-runners|in_the_lead .|,"
    - "<club> are|is? waiting in the wings"
    - "with <club> waiting|watching ."
  updates:
    - "<person> to <club> transfer? latest|rumours|rumors|gossip|odds .|,|news"
    - "<person> to <club> :|,|-|– the? latest|what_we_know|state_of_play|everything_we_know"
    - "transfer news live : <person> to <club> .|,"
    - "gossip|rumours|rumors|paper_talk|rumour_mill :|-|– <person> to <club> .|,"
    - "'s|transfer|football gossip|rumours|rumors ."
  matchdays:
    - "<person> is|could_be|will_be? back|fit|available|doubtful|a_doubt|ruled_out|suspended for <club> .|,|clash|game|trip|tie|visit|match|test"
    - "targets|targeting|eyes|eyeing <club> return|comeback after|from|following .. [knock]"
    - "returns|return|back to|at <club> with <club> in <competition>"
    - "returns|return to <club> after|from international duty"
  line_ups:
    - "stay|stays|remain|remains on the bench|sidelines"
    - "stay|stays|remain|remains in goal|the_line-up|the_starting_line-up|the_starting_xi|hospital"
  markets:
    - "transfer|move|signing|deal|medical|official|window|deadline|announce|announced|new|season|summer"
  memories:
    - "on this day :|in|-|–|,"
    - "ago today|this_week :|,"
    - "<person> reveals|admits|recalls how|why? he almost|nearly joined|signed_for <club> ."
qualifiers:
  unplanned:
    - "<club> have|has no plans to sign|move_for|bid_for <person> .|this|in"
  signed:
    - "done deal : <person> to <club> ."
    - "<club> name|names <person> as? their? new? manager|head_coach|boss .|on|until"
parts:
  signed_on:
    - "<person> commits his|her? long-term? future to <club> ."

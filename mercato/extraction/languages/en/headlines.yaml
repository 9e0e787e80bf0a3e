# What a headline and its teaser tell in the words of transfer news, and is none; or the other way round. Written as wordings.yaml.
lists:
  man: ["star", "ace", "man", "gem", "wonderkid", "international", "striker", "forward", "winger", "midfielder", "defender", "centre-back", "goalkeeper"]
  knock: ["injury", "surgery", "illness", "ban", "suspension", "lay-off", "layoff", "concussion"]
  near: ["close to", "closer to", "near", "nears", "nearing", "closing in on", "close in on", "closes in on", "on the verge of", "on the brink of", "edging towards"]
headlines:
  new_deals:
    - "<club> are? [near] a? new long-term? <person> deal|contract .|,|amid|despite|as"
    - "<person> is? [near] a? new long-term? <club> deal|contract .|,|amid|despite|as|after"
    - "<person> is? [near] a? new long-term? deal .|amid|despite|at"
  waiting:
    - "amid <club> interest|links|rumours|rumors|speculation"
    - "<club> are|is? lurk|lurks|lurking|circle|circling|on_alert|on_red_alert|alerted|on_standby|in_pole_position|ready_to_pounce|poised_to_pounce"
    - "<club> are|is? favourites|favorites|favourite|favorite|frontrunners|front-runners|in_the_lead .|,"
    - "<club> are|is? waiting in the wings"
    - "with <club> waiting|watching ."
  updates:
    - "<person> to <club> transfer? latest|rumours|rumors|gossip|odds .|,|news"
    - "<person> to <club> :|,|-|– the? latest|latest_news|what_we_know|state_of_play|everything_we_know .|and"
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
  memories:
    - "on this day :|in|-|–|,"
    - "ago today|this_week :|,"
    - "<person> reveals|admits|recalls how|why? he almost|nearly joined|signed_for <club> ."
formulas:
  comers:
    - "<club> one|a step away from <money>? <person> .|after|signing|deal"
  outrun:
    - "<club> beaten|pipped to <person> signing|signature? by <club> ."
  wishes:
    - "<club> mull|mulling|ponder|weigh_up <money>? <person> bid|offer ."
    - "<person> goes on strike to force <club> move|transfer ."
    - "<club> want|wants <money> -_rated? <club>|<demonym>|<country>? [man]? <person> .|,|as|after|but|ahead|to_replace"
    - "<club> launch|plot|plan|eye <money>? <person> swoop|raid .|,|as|amid|after|despite"
    - "<club> plot|plan|eye|launch|consider <money>? <club> raid for [man]? <person> .|,|as|amid|after|despite"
    - "<club> backed|tipped|urged to complete|seal <money>? <person> signing|transfer|deal .|,|as|amid|after|despite"
    - "<person> backed|tipped|urged to complete|seal <money>? <club> move|transfer|switch .|,|as|amid|after|despite"
    - "<person> trying|pushing|ready to force <club> move|transfer|switch .|,|as|amid|after|despite"
  in_doubt:
    - "<person> 's <money>? <club> move|transfer|switch in_doubt|on_hold .|,|as|amid|after|despite"
  come:
    - "<club> name|names <person> as? their? new? manager|head_coach|boss .|on|until"
  refusals:
    - "<person> rules|ruled|has_ruled himself|herself out of the? <club> job|running|race|role ."
    - "<club> fail|fails with|in <money>? <person> bid|offer ."
  losses:
    - "<club> beaten|pipped to <person> signing|signature|transfer? .|,|as|amid|after|despite"
  unplanned:
    - "<club> have|has no plans to sign|move_for|bid_for <person> ."
  leavers:
    - "<person> wants|eyes|seeks|considering|considers|pushing_for|pushes_for <club> exit .|,|as|amid|after|despite"
    - "<person> makes|drops <club> exit admission|bombshell|hint .|,|as|amid|after|despite"
    - "<person> 's <club> days are? numbered .|,|as|amid|after|despite"
    - "<club> want|wants <money>_-_rated? <person> gone ."
  stayers:
    - "<club> in a? race against time to tie down <person> ."
  committed:
    - "<person> commits his|her? long-term? future to <club> ."
qualifiers:
  mooted:
    - "<person> has played his|her last|final game|match for <club> ."
# Without formulas/kept_on: `new_deals` has the renewal that is near.

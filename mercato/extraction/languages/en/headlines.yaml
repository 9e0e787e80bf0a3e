# What a headline and its teaser tell in the words of transfer news, and is none; or the other way round. Written as wordings.yaml.
lists:
  man: ["star", "ace", "man", "gem", "wonderkid", "international", "striker", "forward", "winger", "midfielder", "defender", "centre-back", "goalkeeper"]
  knock: ["injury", "surgery", "illness", "ban", "suspension", "lay-off", "layoff", "concussion"]
  near: ["close to", "closer to", "near", "nears", "nearing", "closing in on", "close in on", "closes in on", "on the verge of", "on the brink of", "edging towards"]
  gets: ["handed", "given", "dealt", "sent", "get", "receive", "learn", "discover", "suffer"]
  big: ["a", "huge", "major", "big", "massive", "fresh", "new", "clear", "another", "surprise", "late", "timely", "a huge", "a major"]
  news: ["boost", "blow", "lifeline", "hope", "message", "warning", "timeline", "twist", "update", "verdict", "hint", "green light"]
  hunt: ["pursuit", "chase", "push", "hunt", "charm offensive", "transfer hopes", "transfer push", "transfer pursuit", "transfer chase"]
  talk: ["transfer links", "links", "link", "rumours", "rumors", "transfer rumours", "speculation", "transfer talk", "interest"]
  speaks: [
    "breaks silence on", "speaks out on", "opens up on", "addresses", "responds to", "adds fuel to the fire over", "fuels", "sparks",
    "makes feelings clear on", "makes his feelings clear on", "has made his feelings clear on", "has already made his feelings clear on",
  ]
  stop: [".", ",", "as", "amid", "after", "despite", "with", "ahead", "following"]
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
    # The worn formulas of tabloids, which name a story and tell no step.
    - "<club> [gets] [big]? <money>? <person> transfer [news] [stop]"
    - "<club> [gets] [big]? transfer [news] over|on|in <person> [hunt]? [stop]"
    - "<club> [gets] [big]? [news]|encouragement in|over <person> [hunt] [stop]"
    - "<club> [gets] [big]? hope of signing|landing <person> [stop]"
    - "<club> given|handed a? clear run at <person> [stop]"
    - "<club> given|handed|get the? green light to make <person> move|bid|offer [stop]"
    - "<club> learn|discover <person> asking? price [stop]"
    - "<club> in|ramp_up|step_up|renew [big]? <person> [hunt] [stop]"
    - "<club> 's <person> [hunt] takes|take|hang|hangs"
    - "<club> face an? anxious wait over <person> transfer|move|deal [stop]"
    - "<club> left in limbo over <person> transfer|move|deal [stop]"
    - "<club> go|going all out for|to_sign <person> [stop]"
    - "<club> throw their? hat into|in the ring for .. <person> [stop]"
    - "<club> ready|prepared|willing|set to break the bank for|to_sign .. <person> [stop]"
    - "<person> [speaks] <club> [talk] [stop]"
    - "<person> makes|has_made his? feelings clear on <club> transfer|move|switch [stop]"
    - "<person> drops [big]? <club> transfer hint [stop]"
    - "<person> issues|sends a? come - and - get - me plea to <club> [stop]"
    - "<person> refuses to rule out a? <club> move|transfer|switch [stop]"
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

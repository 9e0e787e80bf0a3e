# The worn formulas of tabloids, which name a story and tell no step; written as the formulas of headlines.yaml.
lists:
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
formulas:
  wishes:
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

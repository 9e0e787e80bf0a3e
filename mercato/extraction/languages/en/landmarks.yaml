# Words that tell of a stranger by a known name; written as the wordings of wordings.yaml.
lists:
  kin: ["girlfriend", "brother", "sister", "son", "daughter", "cousin", "nephew", "grandson", "twin", "half-brother", "friend", "pal", "team-mate", "teammate", "ex-teammate", "compatriot", "namesake", "protege", "protégé", "mentor"]
  which: ["former", "old", "younger", "little", "older", "elder", "teenage", "eldest", "youngest", "best", "close"]
  player: ["player", "striker", "forward", "winger", "midfielder", "defender", "keeper", "star", "talent", "teenager", "wonderkid"]
landmarks:
  successors:
    - "<person> 's? replacement|successor"
  followed:
    - "<person> follows|has_followed [which]? [kin]? <person> to <club>"
  associates:
    - "<person> 's|' [which]? [kin]"
    - "[kin] of <person>"
    - "<person> 's|' former|old coach|manager|boss"
    - "<person> , the? [which]? [kin] of <person>"
  stand_ins:
    - "<person> 's|'? understudy|lookalike|clone"
    - "'|\"|‘|“ next|new|<demonym> <person> '|\"|”"
    - "the next|new <person> '|\"|”|.|,|from|after|as"
    - "their own <person> .|,"
    - "[player] praised|recommended|endorsed by <person>"
  opponents:
    - "<club> 's|' next|title|<competition>? rivals|opponents|neighbours"
    - "<club> opponents|conquerors|tormentor"
  contests:
    - "race|chase|battle|hunt|pursuit|fight|signature|bidding_war|bid_to_sign|rivals_for|rivals_in|rivals_to|rivals_over"

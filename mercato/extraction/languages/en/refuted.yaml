# Reports that a text contradicts: their outlet is no source of the denial. Written as the wordings of wordings.yaml.
lists:
  story: ["report", "reports", "story", "claim", "claims", "suggestion", "suggestions", "article", "exclusive", "rumour", "rumours", "speculation"]
  told: ["reported", "claimed", "published", "suggested", "written"]
  citing: ["according to", "per", "citing", "quoting", "via", "said in", "revealed in"]
refuted:
  stories:
    - "[story]|[told] in|by|from the? <outlet>"
    - "<outlet> 's? [story]"
  citations:
    - "[citing] a|an|the? .. [story] in|by|from the? <outlet>"
    - "[citing] a|an|the? <outlet> 's? [story]"
    - "as first? was? [told] in|by the? <outlet>"
    - ", <outlet> report|reports|claim|claims"
    - "<outlet> report|reports|claim|claims ."
    - "[story] in|by|from the? <outlet> say|says|said|suggest|suggests|claim|claims|state|states|insist|insists|add|adds"
  refuting:
    - "deny|denies|denied|denying|dismiss|dismisses|dismissed|dismissing|refute|refutes|refuted|rubbish|rubbishes|rubbished|quash|quashed|contradicts|contradicted"
    - "contrary to"
    - "despite"
    - "no truth in|to"
    - "hit|hits back|out at"
    - "laugh|laughs|laughed off"
    - "pour|pours|poured cold water on"
  untrue:
    - "is|are|was|were .. untrue|false|unfounded|baseless|incorrect|inaccurate|wrong|nonsense"
    - "wide of the mark"
    - "has|have been .. denied|dismissed|refuted|rubbished"

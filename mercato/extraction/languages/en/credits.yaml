# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  story: ["report", "reports", "story", "claim", "claims", "suggestion", "suggestions", "article", "exclusive", "rumour", "rumours", "speculation"]
  told: ["reported", "claimed", "published", "suggested", "written"]
  citing: ["according to", "per", "via", "said in", "revealed in"]
credits:
  stories:
    - "[story]|[told] in|by|from the? <outlet>"
    - "<outlet> 's? [story]"
  citations:
    - "[citing] a|an|the? .. [story] in|by|from the? <outlet>"
    - "[citing] a|an|the? <outlet> 's? [story]"
    - "as first? was? [told] in|by the? <outlet>"
    - ", <outlet> report|reports|claim|claims"
    - "<outlet> report|reports|claim|claims .|that|the|there|talk|rumours|suggestions|speculation"
    - "is|was|been [told] in|by <outlet>"
    - "[story] in|by|from the? <outlet> say|says|said|suggest|suggests|claim|claims|state|states|insist|insists|add|adds|has_revealed|has_claimed|reveals|revealed"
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
  origins:
    - "citing|cites|cite|cited|quoting|quotes|relaying|relays|relay|confirming|confirms|confirm|confirmed|echoing|echoes|corroborating|corroborates .. [story]|information [told]|broken? in|by|from|of <outlet>"
    - "citing|cites|cite|quoting|relaying|confirming|confirms|confirmed|echoing|corroborating .. <outlet> 's? [story]|information"
    - "pick|picks|picked|picking up on? .. [story] in|by|from <outlet>"
    - "<outlet> cite|cites <outlet>"
    - "first|originally|initially [told]|broken|revealed|broke|appeared in|by <outlet>"
    - "[told]|revealed first in|by <outlet>"
    - "story|news was? broken by <outlet>"
    - "<outlet> first|originally reported|revealed|broke"
    - "<outlet> broke the story|news"
    - "<outlet> was|were the? first to report|reveal|break"

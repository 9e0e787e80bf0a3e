# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["chairman", "chairwoman", "president", "vice-president", "vice-chairman", "owner", "co-owner"]
  aux: ["has", "has been", "will", "to", "is", "is to", "set to", "is set to", "could", "may"]
  holds: ["step down", "steps down", "stepped down", "stand down", "stands down", "stood down", "resign", "resigns", "resigned", "quit", "quits",
    "stay on", "stays on", "continue", "continues", "take over", "takes over", "taken over"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> [aux]? [holds] as <club>? [head] of|at|after|.|,"
    - "<person> [aux]? named|appointed|elected|re-elected as? the? new? <club>? [head] of_<club>|at|after|.|,"
    - "appoint|appointed|elect|elected|name|named <person> as? their? new? [head] .|,"
    - "businessman|billionaire|tycoon|investor|financier|shareholder <person>"
    - "<person> .. sell|sells|selling|buy|buys|buying <club> .|,|for|to|from"
    - "<person> has? completes|completed|agrees|agreed|launches|nears .. takeover of <club>"
    - "<person> .. sell|sells|sold|buy|buys|bought .. stake|shares in <club>"
  captains:
    - "<person> [aux]? [holds] as <club>? captain|skipper"
    - "<person> [aux]? replace|replaces|replaced|succeed|succeeds <person> as <club>? captain|skipper"
    - "<person> [aux]? remain|remains <club>? captain|skipper"
  no_titles:
    - "the|their|his|her <club>|club? [head]"

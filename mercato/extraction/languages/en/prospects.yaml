# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  soon: ["tomorrow", "next week", "in the coming days", "in the next few days"]
qualifiers:
  to_come:
    - "<club> to announce|confirm|sack|dismiss|appoint"
    - "<club> to part ways|company"
    - "<person> to be announced|confirmed|sacked|appointed"
    - "signs|joins for? <club> [soon] ."
  # A label that opens the text. "Rumour:" is none: hearsay keeps its stage.
  guesses:
    - "prediction :"
  good_news:
    - "<club> handed|given|get|receive a? huge|major|big|massive|fresh? <person> transfer? boost|lifeline|hope|answer|green_light .|,|as|after|amid|with|ahead"
  mooted:
    - "given|handed|get the? green light to sign|complete|seal"
    - "mull|mulling|ponder .. transfer|move for <person>"
    - "fans|supporters demand|want .. sacked|sacking|resignation"
prospects:
  outings:
    - "returns|returned to <club> for pre-season|preseason"
    - "leaves|left <club> 's? pre-season? training? tour|camp"
    - "leaves|left <club> 's? training .|early|session"
    - "survives|survived|avoids|avoided|escapes|escaped the? sack|sacking|axe|dismissal"
  option_years:
    # From the name on: "commits to" and "re-signs for" are steps of joining too.
    - "<person> has? signs|signed for|with <club> until_<date>? ,? with the|an? option of|for a|an|one? further|extra|additional|more|another <length>|year|season"

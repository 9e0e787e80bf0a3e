# A change of coach in a few words; the English table explains the entries.
lists:
  trainer: ["trainer", "coach", "cheftrainer", "chefcoach", "teamchef", "interimstrainer", "nationaltrainer", "sportdirektor", "sportchef"]
successions:
  appointed:
    - "ernennt|befördert|macht|bestellt <person> zum neuen? [trainer]"
    - "<person> übernimmt als neuer? [trainer]"
    - "<person> übernimmt das traineramt|kommando .|,|bei|beim|in"
    - "holt <person> zurück auf die trainerbank"
  succeeds:
    - "<person> löst [trainer]? <person> ab|bei|beim|in|als"
    - "<person> beerbt|ersetzt|folgt_auf [trainer]? <person>"
    - "<person> tritt die nachfolge|das_erbe von [trainer]? <person>"
    - "tritt <person> die nachfolge|das_erbe von [trainer]? <person>"
    - "<person> übernimmt|kommt für|von [trainer]? <person> .|,|:"
    - "<person> ist|wird der? nachfolger von [trainer]? <person>"
  replaced_by:
    - "ersetzt [trainer]? <person> durch <person>"
    - "auf <person> folgt <person>"
  incoming:
    - "<person> rein|kommt|übernimmt|springt_ein|rückt_auf .|,|:|–|-"
    - "<person> übernimmt vorerst|interimsweise|bis_saisonende"
    - "vorerst|interimsweise|nun|jetzt übernimmt .. <person> ."
    - "<person> ist|wird der|sein? nachfolger .|,|:"
    - "<person> springt als [trainer] ein"
    - "und befördert <person>"
  outgoing:
    - "<person> raus|geht|weg|muss_gehen ,|–|-|:"
    - "aus|laufpass für [trainer]? <person>"
  other_posts:
    - "als|neuer kapitän|präsident"
  one_match:
    - "<person> ist? gesperrt|erkrankt|krank :|,|.|–|-"
    - "gesperrten|erkrankten|kranken [trainer]? <person>"
    - "bank gegen <club>"
  demands:
    - "fans|anhänger fordern|wollen einen? trainerwechsel|neuen_trainer"

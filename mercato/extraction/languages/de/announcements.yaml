# A signing that is told by what somebody now is; the English table explains the entries.
lists:
  ende: [".", "!", ",", ":", "-", "–", "und"]
announcements:
  new_members:
    - "<person> wird <club> [ende]"
    - "<person> ist jetzt|nun|offiziell|wieder|ab_sofort|endlich <club> [ende]"
    - "<person> ist <club> !"
  members:
    - "<person> ist <club> [ende]"
    - "willkommen bei|beim <club> ,? <person> !|."

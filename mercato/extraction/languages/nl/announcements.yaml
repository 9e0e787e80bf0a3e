# A signing that is told by what somebody now is; the English table explains the entries.
lists:
  eind: [".", "!", ",", ":", "-", "–", "en"]
announcements:
  new_members:
    - "<person> wordt <club> [eind]"
    - "<person> is? nu|officieel|definitief|weer|eindelijk <club> [eind]"
    - "<person> is <club> !"
    - "<person> mag zich <club> noemen"
  members:
    - "<person> is <club> [eind]"
    - "welkom bij <club> ,? <person> !|."
    - "<club> heet <person> welkom"

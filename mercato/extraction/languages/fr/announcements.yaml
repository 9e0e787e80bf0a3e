# A signing that is told by what somebody now is; the English table explains the entries.
lists:
  fin: [".", "!", ",", ":", "-", "–", "(", "pour"]
announcements:
  new_members:
    - "<person> est officiellement|désormais|enfin|de_nouveau <club> [fin]"
    - "<person> est <club> !"
    - "<person> devient <club> [fin]"
    - "<person> ,|est_un nouveau|nouvel <club> [fin]|du|de"
  members:
    - "<person> est <club> [fin]"
    - "bienvenue à|au <club> ,? <person> !|."

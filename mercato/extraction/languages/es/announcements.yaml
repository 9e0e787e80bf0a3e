# A signing that is told by what somebody now is; the English table explains the entries.
lists:
  fin: [".", "!", ",", ":", "-", "–", "por", "tras"]
announcements:
  new_members:
    - "<person> ya es de|del|de_la? <club> [fin]"
    - "<person> es oficialmente|por_fin|nuevo|nueva <club> [fin]"
    - "<person> es de|del? <club> !"
    - "<person> se viste de <club> [fin]"
  members:
    - "<person> es de|del? <club> [fin]"
    - "bienvenido|bienvenida a|al <club> ,? <person> !|."
    - "<club> le? da|dio la bienvenida a <person>"

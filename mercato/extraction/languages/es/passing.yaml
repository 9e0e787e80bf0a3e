# A club, a town or a person that a text only names beside one of these has no part in a move. "a|b" is either word.
before_clubs:
  - "nacido|nacida|nació|criado|crió|reside|vacaciones en"
  - "que vive en"
  - "natural|originario|oriundo|nativo de"
  - "seguidor|hincha|aficionado|fanático del|de"
  - "hermano|padre|hijo|gemelo juega|jugó|milita en"
  - "doblete|gol|goles|triplete|trick al|ante|contra"
  - "partido|encuentro|amistoso|derrota|victoria|empate|triunfo|casa|marcó|lesionado ante|contra"
  - "partido|encuentro|amistoso|derrota|victoria|empate|triunfo frente al|a"
before_people:
  - "patrocinador|patrocinadora"
  - "comparado|comparada|comparan|comparación|comparaciones con"
  - "comparado|comparada a"
  - "ídolo es|era"

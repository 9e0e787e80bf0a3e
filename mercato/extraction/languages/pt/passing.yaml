# A club, a town or a person that a text only names beside one of these has no part in a move. "a|b" is either word.
before_clubs:
  - "nascido|nascida|nasceu|criado|vive|mora|férias em|no|na"
  - "natural|oriundo de|do|da"
  - "adepto|adepta do|da"
  - "irmão|pai|filho|gémeo joga|jogou|atua no|na|pelo"
  - "jogo|partida|amistoso|particular|derrota|vitória|empate|casa contra"
  - "derrota|empate|casa com"
  - "jogo|partida|derrota|vitória|empate|golo|gol|bis frente ao|à|a"
  - "marcou|bisou ao|à|contra"
before_people:
  - "patrocinador|patrocinadora"
  - "comparado|comparada a|com"
  - "comparação|comparações com"
  - "ídolo é|era"

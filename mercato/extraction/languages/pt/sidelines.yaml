# Clubs that take no part: they stay out of the race, or play a match. Written as wordings.yaml.
lists:
  passo: ["vai avançar por", "avança por", "avançará por", "vai avançar para", "vai fazer proposta por", "fará proposta por", "vai apresentar proposta por",
    "pretende fazer proposta por", "vai tentar a contratação de", "tentará a contratação de", "vai tentar contratar", "vai contratar", "contratará",
    "pretende contratar", "tenciona contratar", "vai investir em", "vai entrar na corrida por", "vai entrar na disputa por"]
  passos: ["vão avançar por", "vão fazer proposta por", "farão proposta por", "pretendem fazer proposta por", "vão contratar", "pretendem contratar"]
  jogo: ["derrota", "empate", "vitória", "goleada", "jogo", "partida", "clássico", "dérbi", "eliminação", "desaire", "tropeço", "revés"]
  contra: ["contra", "frente ao", "frente à", "diante do", "diante da", "ante"]
qualifiers:
  abstains:
    - "<club> já? não [passo] .. <person>"
    - "nem <club> nem <club> [passos] .. <person>"
sidelines:
  fixtures:
    - "[jogo] em_casa|sofrida|caseira? [contra] <club>"
    - "derrota|empate|desaire|tropeço em_casa|caseira? com <club>"
    - "derrota para <club>"
    - "vitória|triunfo sobre <club>"
    - "gol|golo|gols|golos|estreia|joga|jogar|jogou contra|frente_ao|diante_do <club>"
    - "receção|recepção ao|à <club>"
    - "não vencer <club>"
  ousted:
    - "<person> é? demitido|despedido|demite-se após .. [jogo]"
  outsiders:
    - "apesar de|do|da interesse|proposta|assédio de|do|da <club>"
  losers:
    - "revés|golpe para <club>"

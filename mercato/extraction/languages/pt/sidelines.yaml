# Clubs that take no part: they stay out of the race, play a match, or only get a share. Written as wordings.yaml.
lists:
  passo: ["vai avançar por", "avança por", "avançará por", "vai avançar para", "vai fazer proposta por", "fará proposta por", "vai apresentar proposta por",
    "pretende fazer proposta por", "vai tentar a contratação de", "tentará a contratação de", "vai tentar contratar", "vai contratar", "contratará",
    "pretende contratar", "tenciona contratar", "vai investir em", "vai entrar na corrida por", "vai entrar na disputa por"]
  passos: ["vão avançar por", "vão fazer proposta por", "farão proposta por", "pretendem fazer proposta por", "vão contratar", "pretendem contratar"]
  jogo: ["derrota", "empate", "vitória", "goleada", "jogo", "partida", "clássico", "dérbi", "eliminação", "desaire", "tropeço", "revés"]
  contra: ["contra", "frente ao", "frente à", "diante do", "diante da", "ante"]
  recebe: ["vai receber", "receberá", "pode receber", "vai lucrar", "lucra", "lucrará", "pode lucrar", "vai faturar", "fatura", "encaixa", "vai encaixar",
    "terá direito a", "tem direito a"]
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
  paid:
    - "<club> [recebe] .. <money>|<percent>|percentagem|porcentagem|fatia"
    - "<club> vai|pode? lucra|lucrar|lucrará"
  old_rights:
    - "mecanismo de solidariedade"
  buy_backs:
    - "recompra|recomprar|repatriar|resgatar|regresso|retorno"

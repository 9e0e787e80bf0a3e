# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["há um ano", "anos atrás", "meses atrás", "há dois anos", "há dois meses", "há três anos", "há três meses",
  "há quatro anos", "há quatro meses", "há cinco anos", "há cinco meses", "há seis anos", "há seis meses", "há alguns anos",
  "há alguns meses", "ano passado", "verão passado", "último verão", "época passada", "temporada passada", "última janela",
  "janela passada", "na altura", "na ocasião"]
# What leads back from there.
now: ["agora", "hoje", "desta vez", "enfim"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["espera", "esperava", "descarta", "descartou", "desiste de", "desistiu de", "em vez de", "ao invés de", "estuda",
  "decidir se", "em breve"]
# A suitor without a name.
third_parties: ["um clube", "outro clube", "outros clubes", "um time", "uma equipa", "exterior", "estrangeiro", "árabes"]
# What may be open, over or untrue while the deal is not.
side_matters: ["número", "duração", "detalhes", "comissão técnica", "carreira", "lesão", "data"]
# What makes a "no" one for now, or for a price.
limits: ["se", "caso", "até", "antes", "ainda", "sem", "enquanto", "a menos", "para já", "por agora", "por ora", "no momento",
  "neste momento", "agora", "só", "apenas", "mais de", "acima", "preço", "valores", "definitivo", "empréstimo", "custo zero",
  "de graça", "nesta janela"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["incluído", "menos", "repassar", "entregar", "descontado", "descontados", "terá de", "além", "futura", "mantém", "conservar"]

# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  notícia: ["notícia", "notícias", "informação", "informações", "manchete", "matéria", "versão"]
  de: ["de", "do", "da"]
  dito: ["noticiado", "noticiada", "avançado", "avançada", "publicado", "publicada", "veiculado", "veiculada", "divulgado", "divulgada"]
  por: ["por", "pelo", "pela", "no", "na"]
  disse: ["noticiou", "avançou", "publicou", "escreveu", "informou", "divulgou"]
  repercute: ["cita", "citando", "confirma", "confirmou", "confirmando", "com base em", "com base na", "com base numa", "repercute", "repercutiu", "repercutindo"]
  primeiro: ["primeiro", "primeiramente", "inicialmente", "originalmente", "em primeira mão"]
credits:
  stories:
    - "[notícia] [de] <outlet>"
    - "[dito] ontem|hoje? [por] <outlet>"
    - "que [disse] <outlet>"
    - "desmente|desmentem|desmentiu|desmentiram <outlet>"
  citations:
    - "segundo|acordo|conforme|com|em|à .. [notícia] [de] <outlet>"
    - "segundo|acordo|conforme|como|entrevista|comunicado|nota .. [dito] ontem|hoje? [por] <outlet>"
    - "segundo|acordo|conforme .. que [disse] <outlet>"
    - "a|as [notícia] foi .. [dito] [por] <outlet>"
  refuting:
    - "desmente|desmentem|desmentiu|desmentiram|desmentir|nega|negam|negou|negaram|arrasa|rebate|rebateu|contrariamente|apesar"
    - "ao contrário"
    - "diferentemente"
    - "não tem fundamento"
  untrue:
    - "é|são|foi|foram .. falsa|falsas|falso|infundada|infundadas|desmentida|desmentidas"
    - "não procede|procedem"
  origins:
    - "[repercute] .. [notícia]|reportagem|publicação|furo [de]|[dito] [por]? jornalista|jornal? <outlet>"
    - "[dito]|dada|trazida [primeiro] [por] jornalista|jornal? <outlet>"
    - "[primeiro] [dito] [por] jornalista|jornal? <outlet>"
    - "antecipado|antecipada|revelado|revelada [por] <outlet>"
    - "havia|tinha revelado|antecipado|adiantado|avançado <outlet>"
    - "como|que antecipou|adiantou <outlet>"
    - "<outlet> ter revelado|noticiado|avançado"
    - "<outlet> .. em primeira mão"

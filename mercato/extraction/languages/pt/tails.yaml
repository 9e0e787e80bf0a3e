# The words of what is hung on a headline and tells nothing of the deal. The English table explains the entries.
promises: [
  "detalhes", "pormenores", "valores", "números", "bastidores", "motivo", "motivos", "porquê", "quê", "caso", "torcida", "web", "redes",
  "repercussão", "reações", "reação", "vídeo", "fotos", "análise", "muda", "saber", "veja", "saiba", "confira", "entenda", "assista",
  "leia", "agita",
]
others: [
  "todos", "negociação", "seguir", "abaixo", "todas", "tudo", "mais", "eis", "conheça", "quanto", "que", "você", "precisa", "reage",
  "vai", "loucura", "comemora", "revolta", "protesta", "mercado", "negócio", "contrato", "transferência",
]

# The words of what is hung on a headline and tells nothing of the deal. The English table explains the entries.
promises: [
  "detalles", "cifras", "motivo", "motivos", "razón", "razones", "porqué", "claves", "trasfondo", "detrás", "afición", "hinchada",
  "hinchas", "redes", "reacciones", "reacción", "vídeo", "video", "fotos", "análisis", "saber",
]
others: [
  "todos", "entérate", "repasa", "nota", "continuación", "negociación", "todas", "todo", "lo", "que", "hay", "debes", "tienes", "tenés",
  "conoce", "conocé", "mira", "mirá", "aquí", "este", "esta", "estos", "estas", "esto", "es", "son", "así", "te", "contamos", "explota",
  "explotan", "estalla", "estallan", "arden", "enloquece", "reacciona", "reaccionó", "reaccionaron", "operación", "fichaje", "contrato",
  "traspaso", "pase",
]

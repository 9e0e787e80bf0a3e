# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  noticia: ["noticia", "noticias", "información", "informaciones", "versión", "exclusiva", "portada", "rumor", "rumores"]
  dicho: ["publicado", "publicada", "publicadas", "informado", "afirmado", "adelantado", "adelantada", "difundida", "difundidas", "aparecida", "aparecidas"]
  dijo: ["publicó", "contó", "afirmó", "aseguró", "informó", "adelantó", "publicaba", "afirmaba", "aseguraba", "apuntaba", "hablaba", "había publicado", "había informado"]
  recoge: ["cita", "citando", "confirma", "confirmó", "confirmando", "ratifica", "recoge", "recogiendo", "retoma", "retomó", "reproduce", "eco de", "a partir de", "basa en", "basándose en"]
  adelantado: ["adelantado", "adelantada", "avanzado", "avanzada", "destapado", "destapada", "desvelado", "desvelada"]
  adelantó: ["adelantó", "adelantaba", "adelantara", "avanzó", "avanzaba", "avanzara", "destapó", "destapara", "había adelantado", "había avanzado"]
credits:
  stories:
    - "[noticia] de|del <outlet>"
    - "[dicho] ayer|hoy? por|en <outlet>"
    - "que [dijo] <outlet>"
  citations:
    - "según|acuerdo .. [noticia] de|del <outlet>"
    - "según|acuerdo|como .. [dicho] ayer|hoy? por|en <outlet>"
    - "según|acuerdo lo|con_lo que [dijo] <outlet>"
    - "entrevista|declaraciones|comunicado .. [dicho] ayer|hoy? por|en <outlet>"
    - "entrevista|declaraciones|comunicado que [dijo] <outlet>"
  refuting:
    - "desmiente|desmienten|desmintió|desmintieron|desmentido|desmentir|niega|niegan|negó|negaron|negado|desmonta|falsa|falsas|contrariamente"
    - "al contrario de"
    - "a diferencia|pesar de"
    - "pese a"
  untrue:
    - "es|son|fue|fueron|sido .. falsa|falsas|falso|falsos|infundada|infundadas|desmentida|desmentidas|desmentido"
    - "no es|son cierta|ciertas|cierto|ciertos"
  origins:
    - "[recoge] .. [noticia]|adelanto|lo [dicho]? de|del|por <outlet>"
    - "[recoge] .. [noticia] que [dijo] en_exclusiva? <outlet>"
    - "hace|hizo|haciéndose eco de|del <outlet>"
    - "recoge <outlet> de|del <outlet>"
    - "[adelantado] .. por <outlet>"
    - "[adelantó] ayer|en_exclusiva? <outlet>"
    - "[dicho]|[dijo]|conocer primero|en_primicia|inicialmente|en_primera_instancia por? <outlet>"
    - "<outlet> fue el|la primero|primera en"

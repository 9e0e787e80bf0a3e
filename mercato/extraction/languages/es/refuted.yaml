# Reports that a text contradicts: their outlet is no source of the denial. Written as the wordings of wordings.yaml.
lists:
  noticia: ["noticia", "noticias", "información", "informaciones", "versión", "exclusiva", "portada", "rumor", "rumores"]
  dicho: ["publicado", "publicada", "publicadas", "informado", "afirmado", "adelantado", "adelantada", "difundida", "difundidas", "aparecida", "aparecidas"]
  dijo: ["publicó", "contó", "afirmó", "aseguró", "informó", "adelantó", "publicaba", "afirmaba", "aseguraba", "apuntaba", "hablaba", "había publicado", "había informado"]
refuted:
  stories:
    - "[noticia] de|del <outlet>"
    - "[dicho] ayer|hoy? por|en <outlet>"
    - "que [dijo] <outlet>"
  citations:
    - "según|acuerdo|citando .. [noticia] de|del <outlet>"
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

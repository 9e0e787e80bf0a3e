# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["hace un año", "hace años", "hace meses", "hace dos años", "hace dos meses", "hace tres años", "hace tres meses",
  "hace cuatro años", "hace cuatro meses", "hace cinco años", "hace cinco meses", "hace seis años", "hace seis meses",
  "hace unos años", "hace unos meses", "año pasado", "pasado año", "verano pasado", "pasado verano", "temporada pasada",
  "pasada temporada", "pasado mercado", "mercado pasado", "en su día", "en su momento"]
# What leads back from there.
now: ["ahora", "hoy", "esta vez", "por fin"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["esperaba", "confía en", "descarta", "descartó", "descartado", "se niega a", "se negó a", "en lugar de", "en vez de",
  "estudia", "decidir si", "pronto"]
# A suitor without a name.
third_parties: ["un club", "otro club", "otros clubes", "un equipo", "otro equipo", "extranjero", "árabes"]
# What may be open, over or untrue while the deal is not.
side_matters: ["dorsal", "cifra", "cifras", "monto", "duración", "detalles", "cuerpo técnico", "lesión", "fecha"]
# What makes a "no" one for now, or for a price.
limits: ["si", "hasta", "antes", "aún", "todavía", "sin", "salvo", "mientras", "a menos", "de momento", "por ahora",
  "por el momento", "ahora", "solo", "sólo", "más de", "precio", "propiedad", "cedido", "cesión", "gratis", "libre",
  "esta semana", "este invierno"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["incluido", "menos", "descontar", "descontado", "deberá", "tendrá que", "además", "futura", "futuro"]

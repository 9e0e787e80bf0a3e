# Words that take up one of a list by its place; the English file explains each entry.
pronouns:
  first: ["el primero de ellos", "el primero de los dos", "el primero de los tres", "aquél"]
  second: ["el segundo de ellos", "el segundo de los dos", "el segundo de los tres"]
  nearest: ["este último", "éste último"]
  last: ["el último de ellos", "el último de los tres"]
adjectives:
  first: ["primero", "primera"]
  second: ["segundo", "segunda", "otro"]
  third: ["tercero", "tercera"]
  last: ["último", "última"]
articles: ["el", "la", "al", "del", "esta"]
followers: ["*ría", "*rían", "*rá", "*rán", "*ó", "se", "lo", "le", "la", "el", "y", "pero", "mientras", "ya", "aún", "todavía", "sí", "solo", "al", "hay",
  "está", "tiene", "interesa", "gusta", "negocia", "cuesta", "viene", "juega", "milita", "procede", "apunta", "parece", "sigue", "acaba",
  "termina", "pertenece", "pide", "piden", "ofrece"]
nouns: ["oferta", "propuesta", "opción", "vez", "vuelta", "parte", "jornada", "temporada", "plantilla", "división", "semana", "tiempo",
  "semestre", "año", "curso", "mes", "tramo", "mercado", "refuerzo", "fichaje", "intento", "puesto", "lugar", "gol", "partido", "caso",
  "punto", "día", "paso"]
doubtful: ["primera", "segunda", "tercera", "otro", "la última"]
club_nouns: ["club", "equipo"]
copulas: ["es", "sería", "fue"]
predicates: ["que", "el", "la"]
counted: ["obstáculos", "escollos", "problemas", "motivos", "razones", "condiciones", "ofertas", "plazos", "reuniones", "puestos"]

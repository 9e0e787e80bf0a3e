# Notices of a club that are no transfer news; "*" stands for more letters. The English table explains the entries.
matters: [
  "lesión", "rotura", "fractura", "esguince", "desgarro", "ligamento", "menisco", "pubalgia", "operado", "intervenido",
  "intervención quirúrgica", "operación de rodilla", "quirófano", "cirugía", "enfermedad", "positivo por", "parte médico",
  "reporte médico", "alta médica", "alta hospitalaria", "recibe el alta", "hospital*", "recuperación",
  "sanción", "sancionado", "multa", "castigo", "expediente", "dopaje", "absuelto", "absolución", "denuncia", "racis*",
  "homenaje", "estatua", "busto", "mural", "placa", "libro", "*biografía", "documental", "partido de despedida", "nuevo número",
  "cambio de dorsal",
  "su retirada", "la retirada", "su retiro", "el retiro", "se retira", "cuelga las botas", "cuelga los botines", "cuelga los guantes",
  "deja el fútbol", "fin a su carrera", "adiós a la selección", "deja la selección",
  "nacimiento", "primer hijo", "primera hija", "será padre", "paternidad",
]
honours: [
  "nuevo capitán", "como capitán", "primer capitán", "nueva capitana", "nombra capitán", "capitanía", "brazalete", "embajador",
  "embajadora", "de honor", "honorario", "insignia de oro", "salón de la fama", "la convocatoria", "jugador del mes", "jugador del año",
  "jugador de la temporada", "gol del mes", "gol del año", "gol de la temporada", "entrenador del mes", "entrenador del año",
  "entrenador de la temporada",
]
deaths: [
  "muerte", "muere", "murió", "ha muerto", "fallec*", "deceso", "luto", "pésame", "condolencias", "funeral", "descanse en paz", "llora a",
  "nos deja", "nos ha dejado",
]
comebacks: ["a los entrenamientos", "al trabajo"]
announcing: [
  "anunci*", "oficializ*", "confirm*", "comunica", "comunicó", "comunicado", "informa", "informó", "presenta", "presentó", "presentado",
  "nombra", "nombró", "nombrado", "hace oficial", "hizo oficial", "hecho oficial", "oficial",
]
farewells: ["adiós", "despide", "despedida"]
returns: ["vuelta", "regreso", "vuelve"]
dealings: [
  "ficha*", "fichó", "firma", "firmó", "contrat*", "refuerzo", "incorpora*", "traspaso", "cesión", "cedido", "préstamo", "renov*",
  "renueva", "mercado", "nuevo jugador", "nuevo entrenador", "nuevo técnico", "nuevo dt", "banquillo", "destitu*", "dimi*", "resci*",
  "desvincula*", "sustituto", "reemplazante", "sale del retiro", "vínculo", "vinculación",
]
steps: [
  "ficha*", "fichó", "firma*", "firmó", "contrata*", "contrató", "anuncia", "deja", "dejó", "rescind*", "renueva", "renov*", "quiere",
  "piensa", "negocia", "destitu*", "cede", "cedido", "cerca",
]

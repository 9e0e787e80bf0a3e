# Money, ages, dates and lengths of time as Spanish football news writes them.
decimal: ","
default_currency: EUR
local_currencies: ["USD"]
currencies:
  GBP: ["£", "gbp", "libras", "libra", "libras esterlinas"]
  EUR: ["€", "eur", "euros", "euro"]
  USD: ["$", "us$", "usd", "dólares", "dólar", "dólares estadounidenses", "u$s", "u$d", "verdes", "palo verde", "mdd"]
  AUD: ["dólares australianos"]
  SAR: ["riyales", "riales"]
  BRL: ["r$", "reales", "brl"]
  CHF: ["francos suizos", "chf"]
  ARS: ["pesos argentinos"]
  MXN: ["pesos", "pesos mexicanos", "mxn"]
  CLP: ["pesos chilenos"]
  COP: ["pesos colombianos"]
  CZK: ["coronas checas"]
  DKK: ["coronas danesas"]
  SEK: ["coronas suecas"]
  NOK: ["coronas noruegas"]
  PEN: ["soles"]
  JPY: ["yenes"]
  CNY: ["yuanes"]
  INR: ["rupias"]
  RUB: ["rublos"]
  PYG: ["guaraníes"]
  CAD: ["dólares canadienses"]
  EGP: ["libras egipcias"]
  TRY: ["liras turcas"]
  XXX: ["coronas", "riales cataríes", "riales qataríes", "pesetas", "las antiguas pesetas", "liras", "marcos alemanes", "florines", "escudos", "francos", "dírhams", "dirhams", "dinares", "rands", "nairas", "forintos", "grivnas", "wones", "séqueles", "bolívares", "colones", "quetzales", "lempiras"]
  PLN: ["eslotis", "zlotys"]
magnitudes:
  1000: ["mil", "k"]
  1000000: ["m", "mm", "mill", "mln", "millón", "millones", "kilos", "de millones", "palos", "palo verde", "mdd", "mde"]
  1000000000: ["mil millones"]
number_words: {uno: 1, un: 1, una: 1, dos: 2, tres: 3, cuatro: 4, cinco: 5, seis: 6, siete: 7, ocho: 8, nueve: 9, diez: 10, once: 11, doce: 12, quince: 15, veinte: 20, veinticinco: 25, treinta: 30, cuarenta: 40, cincuenta: 50, sesenta: 60, setenta: 70, ochenta: 80, cien: 100, ciento: 100, trece: 13, catorce: 14, dieciséis: 16, diecisiete: 17, dieciocho: 18, diecinueve: 19, veintiún: 21, veintidós: 22, veintitrés: 23, veinticuatro: 24, veintiséis: 26, veintisiete: 27, veintiocho: 28, veintinueve: 29, doscientos: 200, trescientos: 300, cuatrocientos: 400, quinientos: 500, seiscientos: 600, setecientos: 700, ochocientos: 800, novecientos: 900, decena: 10, docena: 12, quincena: 15, veintena: 20, treintena: 30, noventa: 90, medio: 0.5, veintiuno: 21}
compound_numbers: "{tens} y {unit}"
set_sums: {"millón y medio": 1500000, "cuarto de millón": 250000, "millón": 1000000}
# The bare word for a million is a sum behind these alone.
roughly: ["ronda|rondará|rondaría|rondar|roza el", "cercano|cercana|torno|próxima al", "cerca|alrededor del", "otro"]
compound_hundreds: "{hundreds} {rest}"
range_words: ["a", "y", "o", "u", "ó", "y los"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["respectivamente"]
or_words: ["o", "u", "ó"]
between: ["entre", "entre los"]
# A bare number before one of these is no fee.
counted: ["horas", "minutos", "goles", "tantos", "asistencias", "partidos", "encuentros", "puntos", "plazos", "cuotas", "pagos", "anualidades", "jugadores", "clubes", "equipos", "días", "semanas", "veces", "en comisiones", "de comisión", "de prima", "por ciento", "años"]
numbered: ["dorsal|número|camiseta|día|sub|ligue|radio|canal|las"]
# "kilos", "palos" and "mil" make sums, but not in these phrases; # is any number.
no_sums: ["entre|bajo|en|defiende|defender|defendió|defenderá los tres|dos palos", "dueño|guardián|defensa de los tres palos", "pesa|pesaba|pesar|pesando|adelgazado|adelgazó|engordado|engordó|perdido|perdió|perder # kilos", "# kilos de más|peso|sobrepeso|músculo|masa", "<height> y <weight> kilos", "m|metros|cm|centímetros|altura|estatura y <weight> kilos", "# mil minutos"]
crowds: ["seguidores", "de seguidores", "aficionados", "de aficionados", "hinchas", "de hinchas", "espectadores", "de espectadores", "personas", "de personas", "habitantes", "de habitantes", "socios", "abonados", "de visualizaciones", "de reproducciones", "camisetas", "de camisetas", "metros"]
# Behind one of these two figures are an old sum and a new one, and no range.
changes: ["pasa|pasó|pasará|pasado de", "sube|subió|subido|subir|eleva|elevó|elevado|aumenta|aumentó|aumentado|baja|bajó|bajado|rebaja|rebajó|rebajado .. de"]
no_changes: ["puede|podría|podrá subir|pasar|aumentar de"]
plus_words: ["más", "+"]
add_on_links: ["más", "más otros", "y otros", "y", "+", "más unos", "con", "a los que se sumarían", "más hasta", "a los que pueden sumarse", "a los que podrían sumarse", "a los que se suman", "a los que hay que sumar", "con otros"]
add_ons_within: ["de los cuales", "de los que", "de ellos", "incluidos"]
add_on_words: ["variables", "en variables", "bonus", "en bonus", "en objetivos", "objetivos", "incentivos", "en incentivos", "bonificaciones", "en bonificaciones", "en función de objetivos", "en primas", "en extras", "por objetivos", "por variables", "según objetivos", "en bonos", "en pluses", "en premios", "en complementos"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["bonus|variables de hasta", "un bonus de", "bonus|variables|incentivos de|por", "unas variables de", "variables por valor de"]
fee_words: ["fijos", "fijo", "garantizados", "de fijo", "netos", "de entrada", "en fijo"]
fixed_words: ["fijos", "garantizados", "son fijos", "serían fijos", "serán fijos"]
rising_words: ["que podrían llegar a", "que pueden llegar a", "que podrían subir hasta", "que podría ascender a", "ampliables a", "ampliables hasta", "que podrían ser", "hasta llegar a los", "y podría llegar a", "que podrían ascender a", "que ascenderían a", "hasta alcanzar los", "que pueden subir hasta", "que podrían subir hasta los", "que podrían llegar hasta los", "que con variables llegarían a", "hasta un máximo de", "con variables se llega a", "con variables puede llegar a", "con las variables puede llegar a"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["con variables", "con las variables", "con bonus", "con los bonus", "con objetivos", "variables incluidas"]
periods:
  week: ["a la semana", "por semana", "semanales", "/semana"]
  month: ["al mes", "por mes", "mensuales", "/mes"]
  year: ["al año", "por año", "anuales", "brutos anuales", "netos anuales", "netos al año", "brutos al año", "/año"]
  season: ["por temporada", "por curso", "netos por temporada", "brutos por temporada", "por campaña", "netos por curso", "/temporada", "neto por temporada", "neto por campaña", "bruto por temporada"]
# Before one of these a period tells when, and is none of pay: "60 millones al año siguiente".
no_period_before: ["siguiente"]
age_suffixes: [" años"]
born_suffixes: ["-nacido"]
length_suffixes:
  year: [" años", " año", " temporadas", " temporada", " cursos", " campañas"]
  month: [" meses", " mes"]
half: [" años y medio", " y media", " y medio"]
per_cent: ["por ciento"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["o", "al"]
  before_months: ["y"]
  between: ["próximas", "próximos", "sola", "solo", "nuevas", "siguientes"]
  units: ["curso", "campaña", "ejercicios"]
  years: {"año y medio": 1.5, "temporada y media": 1.5, "otra temporada": 1, "otro año": 1, "otra campaña": 1, "un semestre": 0.5, "bienal": 2, "trienal": 3, "un lustro": 5, "un par de temporadas": 2, "un 1+1": 1, "un 2+1": 2, "un 3+1": 3, "un 4+1": 4}
  shares: {"una décima parte": 10, "una quinta parte": 20, "una cuarta parte": 25, "la mitad": 50}
  no_pay: ["comisi", "agente", "prima de fichaje", "presupuesto", "deuda"]
  periods:
    week: ["a la semana", "por semana", "cada semana", "semanal"]
    month: ["al mes", "por mes", "cada mes", "mensual"]
    year: ["al año", "por año", "cada año", "anual"]
    season: ["por temporada", "cada temporada", "por curso", "cada curso", "por campaña", "cada campaña", "por ejercicio"]
months:
  enero: 1
  febrero: 2
  marzo: 3
  abril: 4
  mayo: 5
  junio: 6
  julio: 7
  agosto: 8
  septiembre: 9
  setiembre: 9
  octubre: 10
  noviembre: 11
  diciembre: 12
date_links: ["de", "del", "del año"]
times:
  season_end: ["a final de temporada", "al final de la temporada", "hasta final de temporada", "final de temporada", "al término de la temporada", "a final de curso", "cuando acabe la temporada", "cuando termine la temporada", "al acabar la temporada", "fin de temporada", "final de curso", "final de la presente|actual temporada|campaña", "final de la temporada", "con la temporada", "con esta temporada", "al acabar|terminar|finalizar el curso", "al terminar|finalizar la temporada", "final del curso", "final de esta temporada", "lo que resta|queda de|del la? temporada|curso|campaña", "resto de|del la? temporada|curso|campaña", "que acabe|termine|finalice el|la curso|temporada|campaña"]
  summer_this: ["este verano", "este mismo verano"]
  summer_coming: ["en verano", "el verano", "al verano"]
  summer_ahead: ["próximo verano", "el próximo verano", "el verano que viene"]
  summer_next: ["el verano siguiente"]
  january_coming: ["en enero", "este enero", "en invierno", "este invierno", "en el mercado de invierno", "mercado invernal", "próximo enero", "en el mercado invernal"]
  season_next: ["la próxima temporada", "la temporada que viene", "próxima campaña", "el próximo curso"]
  year_next: ["el verano del próximo año", "el verano del año que viene", "el próximo año", "el año que viene", "próximo año", "año que viene"]
  month_next: ["el próximo mes", "el mes que viene"]
  month_this: ["este mes", "a final de mes", "a finales de mes"]
  week_this: ["esta semana", "esta misma semana", "en los próximos días"]
  year_end: ["a final de año", "a finales de año", "fin de año", "final de año"]
  past: ["el mes pasado", "el verano pasado", "el pasado verano", "el año pasado", "la semana pasada", "la temporada pasada", "la pasada temporada", "el curso pasado", "el pasado curso", "el curso anterior", "en el pasado", "hace años", "hace un año", "hace dos veranos", "hace dos años", "hace año y medio"]
# Months that are a first name before a word with a capital.
months_as_names: ["Julio"]
add_on_fillers: ["son", "son en", "serían", "serán", "más"]
# Shortly behind these a year may have two digits.
before_short_years: ["hasta"]

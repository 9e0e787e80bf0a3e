# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
when:
  summer_this: ["este verano", "este mismo verano"]
  summer_coming: ["en verano", "en el mercado de verano", "en el mercado estival", "a mitad de año", "para|al el? mercado de verano", "al verano", "en la ventana estival", "en la ventana de verano"]
  summer_ahead: ["el próximo verano", "próximo verano", "el verano que viene", "próxima ventana estival|de_verano", "próximo mercado de fichajes estival|de_verano"]
  summer_next: ["el verano siguiente", "mediados|mitad del próximo_año|año_que_viene"]
  winter_next: ["a principios|comienzos del próximo año", "a principios|comienzos del año que viene", "principios|comienzos|inicios|inicio del próximo_año|año_que_viene|año_próximo"]
  window_last: ["pasado|último mercado"]
  winter_closed: ["pasado|último mercado invernal", "pasado|último mercado de invierno"]
  year_next: ["el año que viene", "el próximo año"]
  deadline: ["el último día de|del mercado", "los últimos días de|del mercado"]
  summer_last: ["el verano pasado", "el pasado verano", "pasado|último mercado estival", "pasado|último mercado de verano"]
  winter_coming: ["el próximo invierno", "próximo mercado de invierno", "próximo mercado invernal", "en enero", "este invierno", "en el mercado de invierno", "en el mercado invernal", "en invierno", "este enero", "para|al el? mercado de invierno", "para|al el? mercado invernal", "en la ventana invernal", "en la ventana de invierno", "durante|abra el mercado invernal|de_invierno", "en|para el mercado de fichajes invernal|de_invierno"]
  winter_last: ["el invierno pasado", "el pasado enero", "el pasado invierno"]
  season_end: ["a final de temporada", "al final de la temporada", "al término de la temporada", "a final de curso", "cuando acabe la temporada", "al acabar la temporada", "al finalizar|concluir la temporada", "cuando termine|finalice la temporada", "al final de esta temporada", "cuando|cuanto|vez acabe|termine|finalice|concluya el|la|este|esta presente|actual? curso|temporada|campaña", "al acabar|terminar|finalizar|concluir el|la|este|esta presente|actual? curso|temporada|campaña", "al_final|al_término del|de_la|de_este|de_esta presente|actual? curso|temporada|campaña"]
  season_next: ["la próxima temporada", "la temporada que viene", "el próximo curso", "para el? verano", "de cara al verano", "la próxima campaña", "el curso que viene", "para|al el? mercado estival", "desde la próxima temporada", "al próximo curso", "próximo mercado estival", "próximo mercado de verano"]
  season_next_end: ["al|a final|término de la próxima temporada|campaña", "al|a final|término de la temporada que viene"]
  season_last: ["la temporada pasada", "la pasada temporada", "el curso pasado", "el pasado curso"]
  season_this: ["esta temporada", "este curso", "la presente temporada"]
  year_last: ["el año pasado"]
  month_last: ["el mes pasado"]
  month_next: ["el próximo mes", "el mes que viene"]
  winter_ahead: ["próxima ventana invernal|de_invierno", "próximo mercado de fichajes invernal|de_invierno", "con el año_nuevo|nuevo_año", "el invierno que viene"]
  window_next: ["próximo mercado", "próxima ventana", "cuando|cuanto se? reabra el mercado"]
  start_of: ["principios|comienzos|inicios|inicio de|del <date>"]
  middle_of: ["mediados de|del <date>"]
  end_of: ["al final|término de la temporada|campaña <date>"]
  hence: ["dentro de <length>"]
  ago: ["hace <length>"]
summers: ["verano de", "el verano de", "en verano de"]
winters: ["enero de", "invierno de", "en enero de"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["de", "por", "cercano a", "cercana a", "superior a", "en torno a", "que ronda", "es de"]
  about: ["unos", "los", "casi", "más de", "cerca de", "alrededor de", "hasta", "aproximadamente"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["más", "+", "incluidos", "incluidas", "incluyendo", "sin"]
behind_add_ons: ["incluidos", "incluidas", "aparte"]
money_kinds:
  loan_fee: ["por la cesión", "coste de la cesión", "precio de la cesión"]
  option: ["opción de compra", "opción a compra", "derecho de compra", "opción no obligatoria", "cláusula de compra"]
  obligation: ["obligación de compra", "compra obligatoria", "opción obligatoria", "cláusula de compra obligatoria"]
  add_ons: ["en variables", "variables", "en bonus", "en objetivos", "incentivos"]
  asking_price: ["{pedir}", "{exigir}", "precio de salida", "{reclamar}"]
  valuation: ["{valorar} en", "{tasar} en", "valor de mercado"]
  release_clause: ["cláusula de rescisión", "cláusula", "cláusula de liberación"]
costs: ["precio simbólico", "cantidad simbólica", "precio de ganga", "precio de saldo", "cifra récord", "traspaso récord", "a coste cero", "gratis", "cantidad no revelada", "precio módico"]
cost_openers: ["un", "una", "el", "la", "por", "a"]
cost_links: ["o", "y", "por", "un", "una", "quizá", "incluso", "a", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["prima de|por fichaje|firma [of] [about]? <money>", "<money> de|en|como prima|comisión|comisiones|salario|sueldo|ficha|presupuesto|deuda|pérdidas", "comisión|comisiones|presupuesto|deuda|pérdidas [of] [about]? <money>", "que|donde cobra|cobraba|gana|ganaba [about]? <money>", "con una? opción de recompra de|por [about]? <money>", "contrato de [about]? <money>", "ya ha|lleva gastado|gastados|invertido [about]? <money>", "diferencia|distancia|brecha|rebaja es? de [about]? <money>", "<money> de diferencia|distancia|plusvalía|beneficio", "plusvalía|beneficio|ahorro de [about]? <money>", "sube|subió|subido|eleva|elevó|aumenta|aumentó|mejora|rebaja|rebajó en [about]? <money>", "cobrará|cobraría|percibirá|percibiría|ganará|ganaría [about]? <money> netos|brutos", "<person> , que cobrará|cobraría|ganará|ganaría [about]? <money>", "<money> para fichajes|fichar|gastar|reforzarse", "necesita|debe ingresar [about]? <money>", "ahorra|ahorrará|ahorraría|ahorrarse [about]? <money>", "opción|cláusula de recompra de|por [about]? <money>", "<money> por ambos|los_dos", "<money> en|por derechos de formación", "pide|piden|exige|exigen|quiere <money> más por", "<money> de|en|del el|su? margen|fair|amortización", "<money> de|en|del el|su? límite|tope|masa salarial", "margen|amortización|exceso salarial|pendiente? es? de [about]? <money>", "liberar|amortizar [about]? <money>", "<money> pendientes? de|por amortizar", "valor contable del_jugador? es? de [about]? <money>", "<money> para inscribir|inscribirlo|inscribirle", "diferencia|distancia ronda|roza el <money>", "multado|sancionado con <money>"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["acaba", "termina", "finaliza", "expira", "vence", "tiene contrato", "su contrato", "cuyo", "queda", "quedan", "último año", "atado"]
wages:
  week: ["<money> netos|brutos a la semana"]
  month: ["<money> netos|brutos al mes", "salario|sueldo mensual [of] [about]? <money>"]
  year: ["<money> netos|brutos al año", "<money> netos|brutos anuales", "salario|sueldo|ficha anual [of] [about]? <money>"]
  season: ["<money> netos|brutos por temporada", "ficha|salario|sueldo [of] [about]? <money>", "<length> a [about]? <money>", "<money> de ficha|salario|sueldo"]
net: ["netos", "limpios", "libres de impuestos", "neto", "limpio"]
gross: ["brutos", "antes de impuestos", "bruto"]
lengths: ["contrato de|por|para <length>", "firma|firmará|firmó por|para <length>", "acuerdo por|de <length>", "vínculo|ampliación|renovación de|por <length>", "<length> de contrato|vínculo"]
lengths_running: ["año|temporada de un|su contrato de <length>"]
sell_on: ["futura venta", "futuro traspaso", "próxima venta", "de la plusvalía", "de una futura venta"]
speculation: ["podría", "podrían", "quizá", "quizás", "tal vez", "posiblemente", "rumores", "se rumorea", "cabe la posibilidad"]
reporting: ["al parecer", "supuestamente", "presuntamente", "según", "se dice", "habría", "estaría", "tendría"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back.
hindsight: ["había", "habían", "estuvo", "intentó", "quiso", "fue", "-ó", "-aron", "-ieron", "-aba", "-aban", "era", "eran", "fueron", "quería", "querían", "tuvo", "vino", "hizo", "dijo", "pudo", "ha estado cerca"]
no_hindsight: ["es", "está", "ha", "han", "será", "podría", "quiere", "-rá", "-rán", "-ría", "-rían", "son", "están", "va", "quieren", "puede", "sigue", "acaba", "acaban"]
expiring: ["acaba", "termina", "vence", "expira", "libre"]
pre_contract: ["precontrato", "pre-contrato"]
no_arrival: ["cedido", "cesión", "préstamo", "volverá", "regresará", "vuelve", "regresa", "primer equipo", "hermano", "firmará"]
of_a_move: ["agente", "cero", "club", "coste", "equipo", "fichaje", "gratis", "libre", "oficialmente", "partir", "próximo", "solo", "traspaso", "él"]
ahead_of: ["de cara a", "de cara al"]
before_summer: ["antes del verano", "hasta el verano", "hasta verano", "antes de final de temporada", "hasta final de temporada", "hasta junio", "hasta julio", "hasta el próximo verano", "hasta la próxima temporada"]
not_happening: ["no llegará", "no llegaría", "no saldrá", "no se moverá", "no se hará", "no se cerrará", "no irá a por", "no lo intentará", "no fichará", "no se incorporará", "no se unirá"]
bounding: ["desde"]
meant_for: ["para"]
perfect: ["ha", "han"]
attempted: ["intentado", "buscado", "seguido", "tanteado", "ofrecido", "preguntado", "negociado", "querido"]
at_expiry: ["cuando acabe su contrato", "cuando termine su contrato", "cuando finalice su contrato", "al término de su contrato", "al final de su contrato", "precontrato"]
waiting: ["esperar a", "esperará a", "esperar hasta", "esperará hasta", "esperar al", "esperará al"]
not_then: ["en vez de", "en lugar de"]
upon: ["cuando"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["no", "salvo", "frustra", "tuerce", "cae", "rechaza", "negativa", "imposible", "escapa", "escape", "escapara"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["sale", "salga", "saliera", "se marcha", "se marchara", "se marche", "se fuera", "se va", "pierde a", "pierden a", "perdiera a", "se fueran", "se vaya", "se vayan", "se van", "se les va", "se le va", "coloca a", "colocar a", "coloque a", "quitarle a", "perder a", "pierda a"]
# Said of a deal, and words of failing too. In a condition that names nobody, that is the one spoken of last: "if that collapses".
falling_through: ["falla", "fallara", "fallar", "falle", "fracasa", "fracasara", "fracasar", "fracase", "se frustra", "se frustrara", "frustrarse", "se tuerce", "se torciera", "torcerse", "se cae", "se cayera", "caerse", "se rompe", "se rompiera", "se escapa", "se escape", "se escapara", "no cuaja", "no cuajara", "no prospera", "no prosperara", "no prosperar", "no fructifica", "no se concreta", "no concretarse", "dice que no"]
going_through: ["cuaja", "cuajara", "prospera", "prosperara", "fructifica", "se concreta", "se concretara", "concretarse", "se cierra", "cerrarse", "sale adelante"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["antes debe", "antes deben", "antes tiene que", "antes tienen que", "antes ha de", "antes hay que", "antes deberá", "antes tendrá", "antes necesita", "pero antes", "primero debe", "primero tiene que", "primero hay que", "debe salir", "tiene que salir", "solo cuando", "sólo cuando", "solo tras", "hasta que", "pasa por", "pasa porque", "de no", "de producirse", "de concretarse", "de salir", "la condición", "hacer hueco", "liberar", "eventual", "hipotética", "hipotético", "una condición", "una sola condición", "un requisito", "requisito", "condiciona", "condicionado", "condicionada", "sujeto a", "sujeta a", "subordinado", "subordinada", "supeditado", "supeditada", "pendiente de que", "con tal de", "mientras no", "a menos que", "a no ser que", "previa salida", "previa venta", "sin una venta", "sin la salida", "sin su salida", "sin la venta", "basta con que", "suponiendo", "el supuesto de", "en la medida en que", "necesita vender", "vender antes", "salir antes", "sin antes", "hasta haber", "recién cuando", "todo pasa", "pasa por que", "depende", "solo con", "sólo con", "únicamente", "para el caso de", "en caso se", "tan pronto como", "antes habrá", "antes habría", "antes tendría", "antes necesitan", "primero tendría", "primero tendrá", "primero deberá", "ante una buena", "a la espera de que", "bastaría con que", "a expensas de que", "excepto que", "hasta tanto", "única condición", "en el momento en que", "de confirmarse", "previa renovación"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["de -ar", "de -er", "de -ir", "de -arse", "de -erse", "de -irse", "de ser", "de irse", "-ando", "-iendo", "-ándose", "-éndose", "sin", "como se", "como no"]
# In a condition these tell an offer that nobody has made; to raise one tells that there is one.
first_offers: ["ofrece", "ofrezca", "ofreciera", "ofreciese"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["en ese caso", "en este caso", "en tal caso", "en cuyo caso", "en ese supuesto", "en tal supuesto", "en ese escenario", "llegado el caso", "de ser así", "si es así", "de darse", "solo entonces", "sólo entonces", "sería entonces", "solo así", "sólo así", "para ello", "para eso", "si eso ocurre", "si esto ocurre", "si eso sucede", "si se concreta"]
otherwise: ["de lo contrario", "en caso contrario", "de no ser así", "en su defecto"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["quiere", "quieren", "quisiera", "pretende"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["abriría la puerta", "abriría las puertas", "abrir la puerta", "allanaría el camino", "allanar el camino", "desbloquearía", "financiaría"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["federación", "confederación"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["debe", "deben", "tiene que", "tienen que", "tendrá que", "falta", "faltan", "espera una", "esperan una", "espera la", "a la espera de", "antes de presentar", "antes de hacer", "lejos de", "lejos del", "busca un", "buscan un"]
# Who awaits one of these has taken the step behind it.
answers: ["respuesta", "contestación"]
pending_behind: ["aún no es oficial", "todavía no es oficial", "no es oficial", "está lejos", "sigue lejos"]
nearly: ["casi", "prácticamente"]
# The step behind one of these is in doubt altogether.
doubting: ["no se sabe si", "difícilmente"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["por qué", "cómo", "quién", "quiénes", "qué", "cuándo", "dónde", "cuál", "cuánto"]
# Behind one of these, two first names share a surname.
siblings: ["hermanos", "hermanas", "gemelos", "gemelas", "mellizos", "mellizas"]
# Set off by commas, what begins so has a past of its own: "Harkin, bought in January, is wanted".
retrospects: ["llegado", "fichado", "fichada", "incorporado", "incorporada", "comprado", "comprada", "ya pretendido", "cedido", "cedida"]
# Behind a relative pronoun one of these tells his present pay, and no term of a move: "who earns £90,000 a week".
earning: ["cobra", "cobraba", "gana", "ganaba", "percibe", "percibía"]
# Without one of these, the release clause beside a signing is that of the new contract, and no fee.
paying: ["paga", "pagó", "pagado", "pagar", "pagando", "pagará", "pago", "abona", "abonó", "abonado", "abonar", "abonando", "abono", "deposita", "depositó", "depositado", "depositar", "ejecuta", "ejecutó", "ejecutado", "ejecutar", "activa", "activó", "activado", "activar", "efectiva", "de su cláusula", "de la cláusula", "por la cláusula", "por su cláusula"]
# With one of these a move is not done yet.
imminent: ["en las próximas horas", "será oficial", "hará oficial", "anunciará", "oficializará", "va a anunciar", "será anunciado"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["se retrasa", "se demora", "se alarga", "se dilata", "se enquista", "se eterniza"]
# The words before the first and the last year of a spell: "from 2018 to 2022".
year_ranges: ["entre y", "de a", "desde hasta"]
# Beside a month one of these makes it the one that has gone: "last January".
last_of_its_name: ["pasado"]
next_of_its_name: ["próximo"]
# Before a month or a season: when something happened.
at_a_time: ["en"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["contrato", "vínculo", "vinculación"]
expired: ["expiró", "venció", "terminó", "acabó", "finalizó", "concluyó"]
unexpired: ["hasta", "próximo"]
# The time beside one of these is no move's: "who turns 20 in July".
birthdays: ["cumplirá", "cumpleaños"]
present_perfect: ["ha", "han"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's.
arrivals: ["llegó", "llegado", "llegada", "fichado", "fichó", "costó", "comprado", "compró", "pagó", "aterrizó", "cedido"]
# Likewise an old offer's.
refusals: ["rechazó", "rechazado", "rechazaron"]
# Idioms with a word that is an outlet too; behind a word of citing it is that outlet.
no_outlets: ["corrección", "rectificación", "actualización", "aclaración", "análisis", "resumen", "del mundo", "relevo en", "relevo de", "relevo para", "relevo generacional", "marca diferencias", "marca goles"]
durations:
  for_now: ["este mes", "en este mercado", "por ahora", "de momento", "inmediato", "inmediata"]
  ending: ["acab*", "termin*", "finali*", "venc*", "expir*", "caduc*", "conclu*", "extin*", "rest*", "qued*", "volver*", "vuel*", "regres*", "retorn*", "de aquí a"]
  lending: ["ced*", "cesi*", "prest*", "présta*", "alquil*"]
  starting: ["desde"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["mercado", "fichaje", "fichajes", "traspaso", "operación", "nuevo", "refuerzo", "presentado", "firma", "reconocimiento", "anuncia",
  "hecho", "temporada", "año"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["oficial", "hecho", "cerrado"]
# In a headline, they make it one on somebody's form.
form_words: ["lesionado", "lesión", "decepciona", "convence", "convencer", "brilla", "criticado", "doblete", "pitado", "señalado", "decisivo",
  "suplente"]
# Looked for in the text itself; they change no other reading. The English table explains each.
signs:
  labels: ["oficial", "ya es oficial", "fichajes", "mercado", "confirmado"]
  wishing: ["espera que", "esperan que", "confía en que", "confían en que", "confía en firmar", "confía en fichar", "quiere que", "quieren que",
    "desea que", "esperanza de que"]
  fan_words: ["hincha", "aficionado", "de corazón", "de cuna", "confeso", "desde niño", "desde pequeño", "de toda la vida"]
  new_coach: ["cambia de entrenador", "cambio de entrenador", "cambio de técnico", "cambio de banquillo", "nuevo entrenador", "nuevo técnico",
    "nuevo dt", "nuevo seleccionador", "nuevo director", "como entrenador", "como técnico", "como seleccionador", "como director", "destituido",
    "destituye", "cesado",
    "en el banquillo del"]

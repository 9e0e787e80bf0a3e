# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  sin_pagar: ["sin coste", "sin costo", "sin cargo", "a coste cero", "a costo cero", "gratis", "gratuitamente"]
  purchase: ["opción de compra", "cláusula de compra", "derecho de compra", "opción a compra"]
  buy_him: ["comprarlo", "comprarla", "comprarle", "adquirirlo", "adquirirla", "quedárselo", "quedársela"]
  aún: ["aún", "aun", "todavía"]
  fin: [".", ",", ";", ":", "y"]
  pasada: ["la temporada pasada", "la pasada temporada", "la pasada campaña", "el curso pasado", "el pasado curso", "el año pasado"]
  antaño: ["hace años", "hace <length>", "en su día", "en su momento", "en el pasado", "años atrás", "tiempo atrás"]
  cedido: ["cedido", "cedida", "a préstamo", "prestado"]
  cantera: ["la cantera", "las inferiores", "las categorías inferiores", "las divisiones inferiores", "las fuerzas básicas"]
  operación: ["fichaje", "pase", "traspaso", "llegada", "cesión", "operación", "negociación", "renovación", "acuerdo", "regreso"]
  cerrado: ["ha firmado", "han firmado", "ha cerrado", "han cerrado", "ha concretado", "firmó", "firmaron", "cerró", "concretó",
    "firma", "cierra", "concreta", "está cerrado", "está cerrada", "está firmado", "está firmada", "está hecho", "está hecha"]
  romperse: ["romperse", "caerse", "frustrarse", "truncarse", "naufragar", "irse al traste", "saltar por los aires"]
  anuncio: ["anuncio oficial", "confirmación oficial", "comunicado oficial", "oficialidad", "oficialización", "que se haga oficial",
    "hacerse oficial", "hacerlo oficial", "oficializarse"]
  anunciado: ["es oficial", "se ha hecho oficial", "se hizo oficial", "lo ha hecho oficial", "lo hizo oficial", "lo ha anunciado",
    "lo anunció", "lo ha oficializado", "lo oficializó", "fue oficializado", "fue anunciado", "ha sido anunciado"]
  revisión: ["el reconocimiento", "la revisión", "los exámenes médicos", "las pruebas médicas", "los estudios médicos"]
  aceptado: ["ha aceptado", "han aceptado", "aceptó", "aceptaron", "acepta", "dio el sí a", "ha dado el sí a"]
  por_él: ["por <person>", "con <person>", "con <club> por <person>", "para fichar a <person>"]
  oferta: ["oferta", "propuesta"]
  rechazado: ["ha rechazado", "han rechazado", "rechazó", "rechazaron", "rebotó", "rebotaron", "desestimó", "ha desestimado"]
  agenda: ["la agenda", "el radar", "la órbita", "carpeta", "la mira", "la lista de objetivos", "la lista de fichajes"]
  pronto: ["en los próximos", "en las próximas", "en breve", "pronto", "próximamente", "mañana", "esta semana", "la próxima semana"]
  él: ["el jugador", "el futbolista", "el delantero", "el volante", "el central", "el extremo", "el <demonym>", "él", "este", "<person>"]
  al_final: ["finalmente", "al final", "hoy", "ahora"]
  elegido: ["eligió", "ha elegido", "prefirió", "ha preferido", "optó por", "ha optado por", "se decantó por", "se ha decantado por",
    "se decidió por", "se ha decidido por", "se inclinó por"]
  fichado: ["ha firmado", "ha fichado", "firmó", "fichó", "arregló"]
  vender: ["vender", "venderle", "ceder", "cederle", "traspasarle", "prestar", "prestarle"]
  zona: ["la portería", "el arco", "el lateral", "la delantera", "la banda derecha", "la banda izquierda", "el centro de la defensa",
    "el eje de la zaga", "el centro del campo", "el mediocampo", "la medular"]
  relevo: ["relevo", "sucesor", "sustituto", "heredero", "reemplazante", "reemplazo", "recambio"]
  renovación: ["la renovación", "un nuevo contrato", "un contrato nuevo", "renovar"]
  fichar: ["fichar", "contratar", "incorporar", "traer"]
  unos: ["unos", "unas", "los", "las", "casi", "apenas", "solo", "cerca de", "cerca de los", "más de", "alrededor de", "en torno a",
    "en torno a los", "hasta", "otros", "sus", "poco más de"]
  es_de: ["de", "es de", "era de", "será de", "sería de", "ronda", "rondaría", "asciende a", "ascendería a", "alcanza", "supera",
    "cercano a", "cercana a", "superior a", "está en", "se eleva a", "que ronda", "que supera", "que asciende a"]
  sueldo: ["sueldo", "salario", "salarios", "sueldos", "emolumentos", "nómina", "masa salarial", "prima de fichaje"]
  al_año: ["anuales", "mensuales", "semanales", "al año", "al mes", "a la semana", "por temporada", "por curso", "por campaña", "por mes"]
  gana: ["gana", "ganaba", "ganará", "ganaría", "ganar"]
  caja: ["presupuesto", "límite salarial", "tope salarial", "margen salarial", "déficit", "deuda", "pérdidas", "superávit", "plusvalía"]
  gastado: ["gastado", "gastados", "invertido", "invertidos", "desembolsado", "gastó", "invirtió",
    "tras gastar", "de gastar", "tras invertir"]
  mercado: ["este verano", "este invierno", "en este mercado", "en el mercado de", "en fichajes", "en refuerzos", "en incorporaciones"]
  pagó: ["pagó", "pagaron", "abonó", "desembolsó", "invirtió", "costó", "compró", "fichó", "comprado", "fichado", "adquirido"]
  entonces: ["en su día", "en su momento", "hace <length>", "hace dos veranos", "hace tres veranos", "el verano pasado",
    "el pasado verano", "el año pasado"]
  sube: ["sube", "subió", "subido", "subir", "mejora", "mejoró", "mejorado", "mejorar", "eleva", "elevó", "elevado", "elevar",
    "aumenta", "aumentó", "aumentado", "aumentar", "incrementó", "incrementado"]
  formación: ["derechos de formación", "mecanismo de solidaridad", "derechos formativos"]
  cede: ["cede", "ceden", "ceder", "cedió", "cedieron", "cederá", "cederán", "cediendo", "ha cedido", "han cedido"]
  gratis: ["gratis", "libre", "a coste cero", "a costo cero", "como agente libre", "con la carta de libertad", "con el pase en su poder"]
  se_vaya: ["se vaya", "se marche", "se escape", "se le escape", "se le vaya", "se fuera", "se marchara", "salga", "quede"]
  emitido: ["transmitido", "transmitida", "transmitirá", "transmite", "emitido", "emitida", "emitirá", "televisará",
    "retransmitirá", "verá", "podrá verse", "puede ver"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[aún] no se? [cerrado] .|,|;|con|por|su"
    - "[aún] no se? [cerrado] el|la [operación]|contrato"
    - "[aún] no se? [cerrado] a <person>"
    - "no se? [cerrado] [aún]"
    - "no está cerrado|cerrada|firmado|firmada|hecho [fin]"
    - "[aún] no renueva|renovó"
    - "[aún] no ha|han aceptado|renovado"
    - "[aún] no aceptó"
    - "[aún] no ha|han dado el|su sí|ok|visto"
    - "[aún] no hay acuerdo"
    - "no hay nada firmado|cerrado"
    - "se complica|frena|atasca|estanca|tambalea el|la|su [operación]"
    - "[operación] .. se complica [fin]"
    - "peligra el|la|su [operación]"
    - "[operación] .. peligra"
    - "[operación] de|del <person> .. ,? en el aire"
    - "en punto muerto"
    - "riesgo|peligro de [romperse]"
    - "está a punto de [romperse]"
    - "puede|podría [romperse]"
    - "no se ha roto|caído [fin]"
    - "no está roto|rota|caído|caída|descartado|descartada [fin]"
  on_the_way:
    - "<person> ,? camino de|del <club>"
  unannounced:
    - "[aún] no [anunciado] [fin]"
    - "[aún] no es oficial"
    - "[aún] no se? ha anunciado|oficializado [fin]"
    - "[aún] no se? ha anunciado|oficializado el|la|su [operación]"
    - "[aún] no se? ha hecho oficial"
    - "no [anunciado] [aún]"
    - "aunque|pero .. no lo ha hecho oficial"
    - "a falta de|del la? [anuncio]|anuncio|comunicado"
    - "a la espera de|del la? [anuncio]"
    - "solo|sólo falta|resta|queda el|la? [anuncio]|firma"
    - "llega|aterriza|viaja|vuela .. a|en <city>|<club>|<country> para firmar .|con|por"
    - "llegó|aterrizó a|en <city>|<club>|<country> para firmar con|por <club> ."
    - "ya está en <city>|<club>|<country> para firmar .|con|por"
    # A medical that is still to come has not been failed.
    - "[aún] no pasó|superó [revisión] médica|médico? [fin]|con|del|de|en|por?"
    - "[aún] no ha pasado|superado [revisión]"
    - "no pasó|superó [revisión] médica|médico? [aún]"
    - "no ha pasado|superado [revisión] médica|médico? [aún]"
  unanswered:
    - "no ha recibido|obtenido [aún]? respuesta a su [oferta]"
    - "[aún] no [aceptado] la [oferta]"
    - "no [aceptado] [aún] la [oferta]"
    - "espera|aguarda una|la? respuesta a|de su [oferta]"
    - "ni acepta ni rechaza la [oferta]"
    - "puede|podría ser|resultar insuficiente|insuficientes para <club>"
  far_off:
    - "es|parece improbable ."
    - "es|parece improbable que .. cierre|fiche|firme|concrete"
    - "es|parece poco probable que .. cierre|fiche|firme|concrete"
    - "lejos de cerrarse|concretarse|completarse"
    - "lejos|dista|distan mucho? de estar cerrado|cerrada|hecho|hecha|resuelto|resuelta"
    - "vez más lejos de fichar|firmar|llegar"
    - "no es inminente ."
  refused:
    - "<club> ya|se? la|los [rechazado] [fin]|de|por"
    - "se la rebotó|rebotaron|rechazaron"
    - "[oferta] ha sido rechazada"
    - "[oferta] fue rechazada"
    - "<club> ni siquiera? la ha considerado|estudiado|escuchado"
    - "<club> ni siquiera? la consideró|estudió|escuchó"
    - "no quiso|quiere ni escucharla|estudiarla|considerarla"
    - "recibió|recibido|obtuvo|obtenido un no por|como respuesta"
  refused_before:
    - "tras|pese el|al|a la? primer|primera? no|rechazo|negativa del|de <club>"
    - "luego|después|pesar del|de la? primer|primera? no|rechazo|negativa del|de <club>"
  given_up:
    - "ya no le|les? interesa [fin]|<person>"
    - "ya no le|les? interesa al|a <club>"
    - "ya no está|están interesado|interesada|interesados [fin]"
    - "ya no está|están interesado|interesada|interesados en <person>|ficharlo|ficharle|fichar"
    - "<person> ya no es un? objetivo"
    - "<person> dejó de ser un|una? opción|objetivo [fin]|de|del|en"
    - "<person> ha dejado de ser un|una? opción|objetivo [fin]|de|del|en"
    - "ya no está|figura en [agenda] de|del <club>"
    - "ya no lo tiene en [agenda]"
    - "<club> ya no quiere a <person>"
    - "<club> ya no negocia|puja|insiste|insistirá por <person>"
    - "<club> no insistirá por <person> ."
    - "<club> ha? tacha|tachó|tachado .. <person> de su|la agenda"
    - "<club> tacha|tachó a <person> de su lista"
    - "no pasó|superó [revisión] médica|médico? [fin]|con|del|de|en|por"
    - "no ha superado [revisión]"
    - "<club> ha? pone|puso|puesto punto? fin|final a la|las|sus negociación|negociaciones|conversaciones [por_él] ."
    - "<club> ha? da|dio|dado por terminadas|rotas las negociaciones|conversaciones [por_él] ."
  denied:
    - "<person> no le? interesa a|al <club> .|,"
    - "<person> no está|figura en [agenda] de|del <club>"
    - "<club> no se plantea el fichaje de <person> ."
    - "<club> no se plantea fichar|contratar a <person> ."
    - "es un bulo|invento ."
    - "<club> , pero no es cierto|verdad ."
  gone:
    - "ya no es jugador|jugadora|futbolista de|del <club> [fin]"
    - "ya no es jugador|jugadora|futbolista <club>|<demonym>"
    - "<person> ha? dejó|dejado de ser jugador|jugadora|futbolista de|del <club>"
    - "<person> deja de ser jugador|jugadora|futbolista de|del <club> [fin]"
    - "<person>|<club> han puesto punto? fin|final a su relación|vinculación"
  untouched:
    - "[aún] no ha? habido|hay|hubo|existen|existe contactos|contacto|negociaciones|negociación|conversaciones"
    - "ahora|momento ,? no ha? habido|hay|hubo|existen|existe contactos|contacto|negociaciones|negociación|conversaciones"
    - "[aún] no ha|han contactado|llamado"
  planned:
    - "[oferta] de|del <club> por <person> llegará .. [pronto]"
    - "[oferta] de|del <club> por <person> llegará [fin]|el|<date>"
    - "[oferta] formal|oficial? de|del <club> llegará [pronto]"
    - "[oferta] de|del <club> por <person> será enviada|presentada"
    - "[oferta] de|del <club> por <person> es inminente"
    - "[oferta] de|del <club> por <person> está al caer"
    - "[oferta] .. se presentará|enviará|formalizará [pronto]|el|al"
    - "elevará una [oferta]"
    - "tiene decidido|previsto|pensado ofertar"
    - "cuenta con recibir pronto? una [oferta] de|del <club>"
  accepted:
    - "pero .. aceptó|aceptado la segunda|tercera"
    - "pero .. dio|dado el visto bueno a la segunda|tercera"
    - "pero .. acabó|terminó|acabado|terminado aceptando [fin]|<money>"
    - "pero [al_final] se? llegaron|llegó a un acuerdo [fin]"
  put_off:
    - "no irá a por <person> hasta el? verano"
    - "no fichará a <person> hasta el? verano"
    - "no irá a por <person> antes del verano"
    - "no fichará a <person> antes del verano"
  recalled:
    - "<club> ha? rompe|roto|rompió|cancela|cancelado|canceló la|el cesión|préstamo de <person> en <club> ."
  signed:
    - "ha firmado ya un contrato de|por|hasta"
    - "ya ha firmado ."
    - "ahora ya? es oficial ."
    - "ahora ya? es oficial el|su fichaje|pase|traspaso"
    - "está|ya cerrado y anunciado"
  too_low:
    - "insuficiente|insuficientes para|por <club> ."
    - "<club> la|lo|los? considera|consideró|ve|juzga insuficiente|insuficientes ."
    - "muy|demasiado poco para <club> ."
# What the last club, person or outlet of a wording is to the deal.
parts:
  offering:
    - "<club> le|ya? busca|buscará una|un nueva|nuevo? cesión|préstamo para <person>"
    - "<club> ya? no cuenta|contará con el? [position]? <person> [fin]|para_la_próxima_temporada|para_la_próxima_campaña|la_próxima_temporada"
  buyers:
    - "con <club> para [vender]"
    - "acordó|acuerda|acordado|pactó|pactado|negocia con <club> [vender]"
    - "con <club> para? la venta de|del"
    - "con <club> para|por la partida|marcha de"
    - "con <club> para|por? la salida de su [position]|jugador"
  chosen:
    - "pero [él]? [al_final] [fichado] por|con <club>"
    - "pero [él]? ha firmado|fichado hoy? por|con <club>"
    - "pero [él]? [fichado] por|con <club> ."
    - "pero [él]? [al_final]? [elegido] al|a? <club>"
    - "pero [él]? [al_final]? [elegido] ir|irse|marcharse al|a <club>"
    - "pero [al_final]? se lo llevó|quedó <club>"
    - "rechaza|rechazó al|a <club> por <club>"
  exit_refused:
    - "<club> rechaza|rechazó|ha_rechazado|deniega|denegó|ha_denegado la|el|su petición|solicitud|pedido de salida|traspaso"
    - "<club> le niega|negó la salida|carta_de_libertad a <person>"
  exit_off:
    - "se frustra|frustró|cae|cayó|ha_frustrado|ha_caído la salida de <person> del|de <club>"
  signed_on:
    - "<person> firma|firmó su primer contrato profesional con <club>"
    - "<person> firma|firmó|ha_firmado por otra_temporada|otro_año|<length>_más con <club>"
  sporting:
    - "gol|tanto|doblete|triplete firmado por <person>"
    - "sigue|vigila de_cerca? la|el lesión|tobillo|rodilla|estado_físico de <person>"
  academies:
    - "formado|formada en <club>"
    - "formado|formada|formó|criado|surgido|surgió en|de [cantera] de|del <club>"
  former_clubs:
    - "excanterano|excanterana de|del <club>"
    - "[cedido] en|al <club> [pasada]|[antaño]"
    - "[pasada] estuvo|jugó? [cedido] en|al <club>"
    - "jugó|militó [antaño] en <club>"
    - "[antaño] jugó|militó en <club>"
    - "[antaño] vistió|defendió la camiseta de|del <club>"
    - "con pasado en <club>"
    - "que pasó por <club> [fin]"
  kept:
    - "descarta|descartó vender|traspasar a <person>"
    - "venta|salida de <person> está descartada"
  lenders:
    - "[cedido] por <club> en|a|al <club>"
  newcomers:
    - "<club> ha? ficha|fichan|fichó|fichado|incorpora|incorporó|contrata|contrató a|al .. <person>"
    - "<club> se hace|hizo con <person> hasta"
    - "<person> ha? ficha|fichó|fichado por <club>"
    - "renueva|renovó su interés|oferta por|en <person>"
    - "renueva|renovó su ataque|delantera|defensa|portería con <person>"
    - "conoce|conoció|conocido|conocerá a sus nuevos compañeros|jugadores"
    - "con|por <club> , su nuevo club|equipo"
  partings:
    - "sobre|para su marcha|adiós|desvinculación"
    - "oficial|oficializa|anuncia|confirma|comunica la|el marcha|adiós|desvinculación de <person>"
    - "pactado|pacta|acordado|acuerda con <club> su adiós|marcha|salida"
    - "pedido|pide|pidió al|a <club> salir|marcharse|irse"
    - "pie y medio fuera del|de <club>"
  no_stays:
    - "seguir|continuar|quedarse|permanecer en <country>|<competition>|europa"
    - "con opción de renovación|renovar|ampliación"
  no_sources:
    - "partido|encuentro .. verá|emitirá|retransmitirá|televisado en|por <outlet>"
    - "sigue|siga|síguelo|seguir|ver|verse .. en directo|vivo en|por <outlet>"
    - "en directo|vivo a través de <outlet>"
    - "podrá ver|seguir en|por <outlet>"
    - "televisado|televisada|retransmitido|retransmitida por <outlet>"
    - "con transmisión de <outlet>"
    - "se|será|serán [emitido] .. por|en <outlet>"
    - "por|con la? pantalla|señal de <outlet>"
    - "dónde|cómo ver .. en|por <outlet>"
    - "suscríbete|suscribite|suscríbase|abónate|únete a|al <outlet>"
    - "descarga|descargá|descárgate|bájate la app|aplicación de <outlet>"
    - "derechos de? televisión|televisivos|audiovisuales|transmisión|emisión de|con <outlet>"
    - "trofeo|premio .. de <outlet>"
    - "<outlet> bajo|en la manga"
  players:
    - "<person> bajo los? tres? palos"
    - "[relevo] de <person> en [zona]"
    - "sustituir|sustituye|sustituirá|relevar|releva|relevará|suceder|sucede|sucederá a <person> en [zona]"
    - "reemplazar|reemplaza|reemplazará|suplir a <person> en [zona]"
  team_mates:
    - "se suma|une|unirá|sumará a <person> en <club> [fin]"
    - "se suma|une|unirá|sumará a <person> y <person> en <club> [fin]"
  unwanted:
    - "no le? ofrecerá [renovación] [fin]"
    - "no le? ofrecerá [renovación] a <person> [fin]"
    - "no le? renovará a <person> .|;|:|y"
    - "no le renovará|renovarán el contrato a? <person>? [fin]"
    - "no lo renovará|renovarán [fin]|en"
    - "no tiene intención de renovar a <person> [fin]"
    - "descarta|descartó|descartado renovar a <person> [fin]"
    - "no se plantea la renovación de <person> [fin]"
    - "es|parece improbable|difícil que <person> renueve|siga|continúe [fin]|con|en"
    - "es|parece poco probable que <person> renueve|siga|continúe [fin]|con|en"
    - "tiene muy? complicado|difícil para? seguir|continuar en <club>|<ground>"
    - "tiene muy? complicada|difícil su continuidad"
    - "ya no quiere retener|seguir|continuar|quedarse"
    - "continuidad de <person> en <club> es|parece .. improbable|imposible"
    - "ya no entra en los planes"
  wanted:
    - "antes de [fichar] a <person>"
    - "para [fichar] a <person> , <club> necesita|debe"
    - "para poder [fichar] a <person>"
  taken_from:
    - "<club> le? quita|quitó|ha_quitado|roba|robó|birla|birló a <person> a|al <club>"
    - "<club> quiere|intenta|busca quitarle|quitar|robarle|birlarle a <person> a|al <club>"
  absences:
    - "es|será|sigue_siendo|nueva|otra|, baja"
  no_absences:
    - "oficial|oficialmente|contrato|despide|despedida"
    - "baja en <club> el <date>"
  ailments:
    - "lesión|lesionado|rotura|molestias|esguince|sobrecarga|fractura|contusión|gastroenteritis|gripe|sancionado|sanción"
    - "baja de última hora"
    - "baja para el partido|derbi|clásico|duelo|encuentro"
  turned_down:
    - "<club> se? ha? recibe|recibió|recibido|lleva|llevó|llevado el|un|otro|la|una no|negativa de|del <club> por|para"
    - "<club> se? ha? topa|topó|topado|choca|chocó con el|la no|negativa de|del <club> por|para"
  terms_agreed:
    - "<club> ya? tiene un acuerdo con <person> .|,|;|:"
    - "<club> ya? ha? llegó|llegado a un acuerdo con <person> .|,|;|:"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "opción|derecho|posibilidad|chance de|a compra|[buy_him]"
    - "compra opcional|voluntaria"
    - "podrá|podrán [buy_him]"
    - "opción|posibilidad de adquirir|comprar su|sus pase|carta|ficha|derechos"
  obligations:
    - "obligación|compromiso de compra|[buy_him]"
    - "compra es|será|sería? obligatoria|obligada|forzosa|automática"
    - "deberá|deberán|tendrá_que|tendrán_que [buy_him]"
    - "obligado|obligada|obligados|obliga|compromete|comprometen a [buy_him]"
    - "deberá|deberán adquirir|comprar su|sus pase|carta|ficha|derechos"
    - "compromete|comprometen|obligado|obligados a ficharlo"
  later_purchases:
    - "podrá|podrán|deberá|deberán|tendrá_que|tendrán_que [buy_him]"
  plain_loans:
    - "sin|ninguna [purchase]"
    - "no incluye|incluirá|contempla|tiene|tendrá|hay|habrá|existe|lleva una|ninguna? [purchase]"
    - "sin|ni opción ni obligación"
  no_purchases:
    - "ejerce|ejercer|ejercerá|ejercido|ejerció|ejecuta|ejecutar|ejecutará|ejecutado|ejecutó|activado"
    - "negó|niega|descarta|descartó|descartada|descartado|rechaza|rechazó|rechazado|renuncia|renunció|prefiere|preferiría"
    - "tenía|tenían una|la? opción|obligación"
    - "en lugar|vez de"
  bound_since:
    - "contrato|vinculado en|con|a|al? <club>? desde el_pasado? <date>"
  starts:
    - "desde <date>"
    - "desde el pasado? <date>"
    - "desde el pasado? mes de <date>"
    - "a partir de|del <date>"
  wage_shares:
    - "<percent> de|del .. salario|sueldo|ficha"
  free_loans:
    - "cedido|cedida|cesión|préstamo de_<person>|por_<length>|<length>? ,|y? [sin_pagar]"
    - "cede|ceden|cedió|cederá|presta|prestó .. ,|y? [sin_pagar]"
    - "cedido|cedida|cesión|préstamo .. <club> .. ,|y? [sin_pagar]"
  no_deals:
    - "libre|libres de impuestos"
    - "vía libre"
    - "camino libre"
    - "tiro libre"
    - "tiros libres"
    - "libre de marca"
    - "día libre"
    - "días libres"
    - "no cede ante"
    - "no cede en"
    - "intercambio de documentos"
    - "intercambio de documentación"
    - "opción a otro"
    - "opción a otra"
    - "opción a un año"
    - "opción a una temporada"
    - "opción a una tercera"
    - "opción a una segunda"
    - "no se vaya gratis"
    - "no se marche gratis"
    - "perderlo gratis"
    - "tras su cesión"
    - "al concluir su cesión"
    - "tras finalizar su cesión"
    - "no cede y"
    - "antes de que quede libre"
    # Words that only look like a deal.
    - "[cede] ante|terreno|protagonismo"
    - "[cede] a la|las|sus presión|presiones|exigencias|pretensiones|demandas"
    - "[cede] ni? un ápice|euro|milímetro|centímetro|peso|dólar"
    - "[cede] en la|las|su|sus negociación|negociaciones|pretensiones|exigencias|postura"
    - "ninguno|ninguna de los|las .. cede|ceden [fin]"
    - "intercambio de papeles|contratos|borradores|llamadas|mensajes|correos|impresiones|opiniones|propuestas|ofertas|camisetas"
    - "préstamo bancario|participativo"
    - "libre directo|indirecto"
    - "libre de elegir|decidir|escoger|impuestos"
    - "ficha|fichas|plaza|plazas|cupo|cupos|dorsal|hueco libre|libres"
    - "plaza|cupo|ficha de extranjero|extracomunitario libre"
    - "dorsal|plaza|cupo|hueco|puesto|ficha que ha? queda|quedó|quedado|deja|dejó|dejado libre"
    - "deja|dejó|dejado|dejará|dejaría|dejar libre un|una|el|la|su plaza|cupo|ficha|dorsal|hueco|puesto"
    # An option to extend.
    - "con opción a|de un|una|dos tercer|tercero|cuarto|cuarta|quinto|quinta|segundo|más"
    - "con opción a|de uno|<length> más|adicional|adicionales|extra"
    - "con opción a|de prórroga|prorrogar|renovar|renovación|ampliar|ampliación|extender|extensión|extenderlo|ampliarlo"
    # An earlier arrival, and a free exit that is to be avoided.
    - "había llegado|arribado|aterrizado|fichado [gratis]|[cedido]"
    - "llegó|arribó|aterrizó|fichado .. [gratis] [entonces]"
    - "teme|temen|temía|evitar|evita|impedir|temor|miedo|riesgo a|de? que <person>? [se_vaya] [gratis]"
    - "no quiere|quieren|desea|permitirá que <person>? [se_vaya] [gratis]"
    - "evitar|evita|evitaría una|su|la salida|marcha|fuga [gratis]"
    - "no lo|le? dejará|dejarán|saldrá salir|ir|irse|marchar? gratis"
    # A loan that ends.
    - "corta|cortó|cortado|cortar|interrumpe|interrumpió|interrumpir|cancela|canceló la|el|su cesión|préstamo de|a <person> en <club> ."
    - "hace|hizo|hecho|hacer|hará|en definitiva|definitivo la|el|su cesión|préstamo"
  no_fees:
    - "ahorro de <money>"
    # Wages.
    - "[sueldo] anual|neto|bruto? ,? [es_de] [unos]? <money>"
    - "su ficha anual? , [es_de] [unos]? <money>"
    - "<money> netos|brutos|limpios? de|en su? [sueldo]"
    - "<money> en|por <length> de [sueldo]"
    - "<money> netos|brutos|limpios? [al_año]"
    - "jugador|futbolista|<person>|<demonym>|donde [gana] [unos]? <money> [fin]|en|netos|brutos|limpios"
    - "pasará|pasaría|pasa a ganar|cobrar|percibir [unos]? <money>"
    - "<money> netos|brutos|limpios? que gana|ganaba|percibe|percibía|cobraba"
    - "renunciar|renunciaría|perdona|perdonó|perdonar|adeuda|adeudan a? [unos]? <money>"
    # A club's books.
    - "[caja] del|de? club|<club>? ,? [es_de] [unos]? <money>"
    - "<money> de [caja]"
    - "[gastado] ya? [unos]? <money> [mercado]"
    - "lleva|llevan ya? gastados|invertidos [unos]? <money>"
    - "gasto|inversión del|de|en|este este? verano|mercado|invierno|fichajes|refuerzos [es_de] [unos]? <money>"
    - "con los <money> que? ingresó|ingresados|recaudó|recaudados|obtuvo|obtenidos por|de|con"
    # Old fees and records.
    - "[pagó] [entonces] .. <money>"
    - "[pagó] al|a|del? <club>? por? [unos]? <money> al|a? <club>? [entonces]"
    - "recuperar|amortizar .. los <money> que le? [pagó]"
    - "fiasco|fracaso de [unos]? <money>"
    - "supera|superará|superaría|superar|superando|batir|batiría el récord de los? <money>"
    # Two players together, a buy-back, a third club's share.
    - "<money> por ambos|ambas [fin]|jugadores|futbolistas|pases|fichajes"
    - "<money> por los dos|<money> [fin]|jugadores|futbolistas|pases|fichajes"
    - "<person> y a|de? <person> por [unos]? <money> en total|conjunto"
    - "operación|oferta|propuesta conjunta de|por [unos]? <money>"
    - "al|a <club> ,? y|pero|aunque podrá recuperarlo|recuperarle|recomprarlo|recomprarle|repescarlo por [unos]? <money>"
    - "<money> por|en el|los|concepto? de? [formación]"
    # Gaps and raises.
    - "separa|separan|separaban [unos]? <money>"
    - "<money> separa|separan|separaban"
    - "diferencia|distancia|brecha entre|con? .. [es_de] [unos]? <money>"
    - "<money> de diferencia|distancia"
    - "[sube] su|la [oferta] en [unos]? <money>"
    - "<money> más|menos que|de lo|la|el|en"
    - "de los <money> iniciales a|hasta|pasa|pasó"
    # What is asked, where the offer falls short of it.
    - "lejos|alejada|debajo de los <money> que pide|pedía|exige|exigía|reclama"
    - "lejos|alejada|debajo de los <money> de su|la cláusula"
    # A fine; "la multa" is a release clause in America.
    - "una multa|sanción de [unos]? <money>"
    # A club's other business.
    - "nuevo|nueva estadio|ciudad_deportiva .. cuesta|costará|costó|costado [unos]? <money>"
    - "derechos de_televisión|televisivos|audiovisuales dejan|suponen|reportan|aportan [unos]? <money>"
    - "<money> por|en|de derechos de_televisión|televisivos|audiovisuales"
    - "masa salarial del|de club|<club> [es_de] [unos]? <money>"
  raised:
    - "ha|han subido|elevado|aumentado|mejorado|incrementado la|su [oferta] a|hasta [unos]? <money>"
    - "subió|elevó|aumentó|mejoró|incrementó|subieron|elevaron la|su [oferta] a|hasta [unos]? <money>"
    - "la nueva|segunda|última [oferta] es|asciende de|a [unos]? <money>"
  market_values:
    - "su valor .. <money>"
    - "valor de mercado .. <money>"
    - "tasa|valora|tasado|valorado <person>? en [unos]? <money>"
  prizes:
    - "la? <competition>|champions reporta|deja|supone|garantiza [unos]? <money>"
  other_ends:
    - "con su|el patrocinador .. acaba|termina|vence|expira|dura en|hasta <date>"
    - "contrato|acuerdo de patrocinio .. en|hasta <date>"
    - "sancionado|sancionada|inhabilitado hasta el? <date>"
  old_ends:
    - "anterior|antiguo contrato|vínculo|acuerdo|vinculación"
    - "contrato|vínculo|acuerdo|vinculación anterior"
    - "finalizaba|terminaba|acababa|expiraba|vencía|concluía"
    - "el anterior llegaba|iba|duraba|era|regía"
    - "tenía contrato|vínculo|firmado hasta"
    - "estaba ligado|vinculado|atado al|a? club|<club>? hasta"
  offered_ends:
    - "tendrá|tendría un? contrato"
    - "ofrece|ofrecido|ofreció|propone|propuesto .. un contrato"
    - "firmará|firmaría un? contrato"
# Without qualifiers/bid_again: with its words no text was read better.

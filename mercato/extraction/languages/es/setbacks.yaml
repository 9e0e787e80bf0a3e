# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  el: ["el", "la", "los", "las", "su", "sus"]
  rechaza: ["rechaza", "ha rechazado", "rechazó", "descarta", "ha descartado", "descartó", "desoye", "dice no a", "dijo no a"]
  muchas: ["todas las", "cualquier", "varias", "muchas", "numerosas", "diversas"]
  ofertas: ["oferta", "ofertas", "propuesta", "propuestas", "opciones", "clubes", "equipos", "destinos"]
  paga: ["sueldo", "salario", "ficha", "dinero", "prima", "primas", "finiquito", "vacaciones", "millón", "millones", "<money>"]
  a: ["a", "al", "por", "con", "en"]
  asunto: ["fichaje", "operación", "negociación", "negociaciones", "conversaciones", "contactos", "interés", "opción", "vía"]
  admite: ["admite", "confirma", "reconoce", "admitió", "confirmó", "reconoció", "ha admitido", "ha confirmado", "ha reconocido"]
  niega: ["niega", "desmiente", "negó", "desmintió", "ha negado", "ha desmentido"]
setbacks:
  afters:
    - "tras|después_de|después_del|luego_de"
    - ",? después|luego de que|haber"
  back_then:
    - "verano|invierno|año|mes|mercado|semana|temporada pasado|pasada"
    - "pasado|pasada verano|invierno|año|mes|mercado|semana|temporada"
    - "en <date>|enero|invierno"
    - "hace <length>|un_año|meses"
    - "parecía"
  side_ends:
    - "se niega|negó|ha_negado a entrenar|entrenarse|jugar con_<club>?"
    - "se niega|negó|ha_negado a viajar con <club>"
    - "[rechaza] [muchas]|las? otras|otros|demás|el_resto_de [ofertas]"
    - "[rechaza] [muchas] [ofertas]"
    - "[rechaza] a? <country>"
    - "renuncia|renunció|ha_renunciado|renunciará a|al .. [paga]"
    - "perdona|perdonó|se_baja|se_rebaja|se_bajó|se_rebajó .. [paga]"
  higher_denied:
    - "[niega] .. oferta|ofertas|acuerdo|firma|negociaciones|negociación|contactos"
  in_vain:
    - "cierra|cerró|cerrado la_puerta|la_negociación|las_negociaciones"
    - "en vano"
    - "demasiado tarde"
    - "alternativa|sustituto|recambio a|de"
    - "[muchas] [ofertas] para|por"
  aims:
    - "para|por|quiere fichar|firmar|jugar|ir|irse|llegar|volver|marcharse|recalar [a] <club>"
    - "para forzar [el] fichaje|salida|traspaso|marcha [a] <club>"
    - ",|:|y|porque|<person> solo|sólo? espera|quiere al|a <club> ."
  resumed:
    - "<club> vuelve|ha_vuelto a_por|a_la_carga|a_intentarlo|a_intentar"
    - "<club> insiste en|por|con <person>"
    - "<club>|se retoma|reactiva|reabre|reanuda|resucita|retoman|reactivan|reanudan|ha_retomado|ha_reactivado [el]? [asunto]"
  sealed:
    - "<club> cierra|ata a <person>"
  interest_admitted:
    - "[admite] [el]? interés"
  talks_admitted:
    - "[admite] [el]? negociaciones|negociación|conversaciones|contactos"

# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  pasada: ["la temporada pasada", "la pasada temporada", "la pasada campaña", "el curso pasado", "el pasado curso", "el año pasado"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "aún|todavía no ha|han|está|se ha firmado|aceptado|cerrado|hecho"
    - "aún|todavía no ha|han|está firmado|aceptado|cerrado|hecho|dado"
    - "aún|todavía no firmó|aceptó|cerró"
    - "aún|todavía no hay acuerdo"
    - "se complica"
    - "peligra"
    - "en el aire"
  unannounced:
    - "aún|todavía no es oficial"
    - "aún|todavía no se? ha anunciado|oficializado"
    - "aún|todavía no se? ha hecho oficial"
  unanswered:
    - "aún|todavía no ha|han aceptado la oferta|propuesta"
    - "aún|todavía no aceptó la oferta|propuesta"
  far_off:
    - "es|parece posible|improbable ."
    - "lejos de cerrarse|concretarse|completarse|estar"
  refused:
    - "la ha|han rechazado"
    - "la rechazó|rechazaron"
    - "oferta|propuesta ha sido rechazada"
    - "oferta|propuesta fue rechazada"
    - "los ha|han rechazado"
  refused_before:
    - "tras|pese|a pesar el|al|del|de|a la? primer|primera? no|rechazo|negativa del|de <club>"
  given_up:
    - "ya no le|les? interesa"
    - "ya no está|están interesado|interesada|interesados"
    - "ya no es un? objetivo"
    - "ya no quiere a <person>"
    - "no pasó|superó la|el revisión|reconocimiento"
    - "no ha pasado|superado la|el revisión|reconocimiento"
    - "sin éxito ."
    - "dejó de ser una? opción|objetivo"
  gone:
    - "ya no es jugador|futbolista"
    - "deja|dejó de ser jugador|futbolista"
  planned:
    - "oferta|propuesta del|de <club> por <person> llegará"
    - "oferta|propuesta .. llegará"
    - "oferta|propuesta del|de <club> por <person> será enviada|presentada"
  accepted:
    - "pero .. aceptó|aceptado la segunda"
  signed:
    - "ha firmado ya un contrato"
    - "ya ha firmado ."
    - "ahora ya? es oficial"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "con <club> para vender|venderle|ceder|cederle|traspasar|traspasarle"
    - "con <club> para|por la salida|partida|marcha de"
  chosen:
    - "pero .. ha firmado|fichado hoy? por <club>"
    - "pero .. firmó|fichó por <club>"
    - "pero .. eligió|prefirió al|a <club>"
    - "pero .. ha elegido al|a <club>"
    - "rechaza|rechazó al|a <club> por <club>"
  former_clubs:
    - "formado en <club>"
    - "cedido en|al <club> [pasada]"
    - "[pasada] cedido en|al <club>"
    - "[pasada] a préstamo en <club>"
    - "con pasado en <club>"
  newcomers:
    - "ficha|fichan|fichó|fichado|incorpora|incorporó|contrata|contrató a|al .. <person>"
    - "ficha|fichó|fichado por <club>"
    - "renueva|renovó su interés|oferta por|en <person>"
    - "continuará|seguirá su carrera en <club>"
    - "sus nuevos compañeros"
  no_stays:
    - "seguir|continuar|quedarse|permanecer en <country>|<competition>"
    - "opción de renovación|renovar|ampliación"
  no_sources:
    - "directo|vivo en|por <outlet>"
  players:
    - "bajo los tres? palos"
    - "<person> en la portería"
    - "<person> en el arco|lateral"
  team_mates:
    - "se suma|une|unirá|sumará a <person> en <club>"
  unwanted:
    - "no le? ofrecerá .. renovación"
    - "ya no quiere retener|seguir|continuar|quedarse"
    - "continuidad de <person> en <club> es|parece .. improbable|imposible"
    - "ya no entra en los planes"
  wanted:
    - "antes de fichar|contratar a <person>"
    - "para fichar|contratar a <person> , <club> necesita|debe"

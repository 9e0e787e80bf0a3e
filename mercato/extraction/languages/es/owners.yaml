# Wordings that tell whose player somebody is; written as those of wordings.yaml.
lists:
  ha: ["ha", "han", "habría", "ya", "ya ha"]
  responde: ["recibe", "recibió", "recibido", "rechaza", "rechazó", "rechazado", "acepta", "aceptó", "aceptado", "desestima",
    "desestimó", "desestimado", "rebotó", "dice no a", "dijo no a", "le dijo que no a", "escucha", "escuchará"]
  oferta: ["oferta", "ofertas", "propuesta", "propuestas", "sondeo", "sondeos", "consulta", "consultas"]
  fuera: ["<country>", "<competition>", "extranjero", "exterior", "europa", "arabia", "un club", "un equipo", "fútbol <demonym>"]
  amplía: ["amplía", "amplió", "ampliado", "ampliar", "ampliación de", "prorroga", "prorrogó", "prorrogado", "prorrogar", "renueva",
    "renovó", "renovado", "renovar", "extiende", "extendió", "extender", "prolonga", "prolongar", "alarga", "alargar"]
  cedido: ["cedido", "cedida", "a préstamo"]
  sigue: ["sigue", "seguirá", "continúa", "continuará", "se queda", "se quedará", "permanecerá"]
  # What may stand before an offer. A gap there would let in "agree to raise their offer".
  tal: ["una", "un", "la", "las", "otra", "dos", "tres", "varias", "varios", "primera", "primer", "segunda", "nueva", "última",
    "gran", "importante", "millonaria"]
owners:
  sellers:
    - "<club> [ha]? [responde] [tal]? [tal]? [oferta] de_<money>? .. por"
    - "<club> [ha]? rechaza|rechazó|rechazado <money> .. por"
    - "<club> espera|aguarda|estudia|analiza las? ofertas|propuestas .. por"
    - "a|al <club> le llegó|llega|llegaron|llegan|ha_llegado [tal]? [tal]? [oferta] .. por"
    - "<club> niega|desmiente haber recibido [tal]? [tal]? [oferta] por"
    - "<club> no [ha]? recibió|recibido [tal]? [tal]? [oferta] por"
    - "<club> analiza|estudia|evalúa|tiene|,|: [tal]? [tal]? [oferta] .. de|del|desde el|la? [fuera] .. por"
    - "<club> [ha]? ingresa|ingresará|ingresó|ingresado|percibirá|recibirá|se_embolsa|se_embolsará .. <money> por"
    - "<club> hace|hará|quiere_hacer caja con"
    - "<club> cede|cedió|vende|vendió|traspasa|traspasó|ha_cedido|ha_vendido|ha_traspasado a|al|a_su [position]|jugador? <person>"
  sales:
    - "venta de <person> deja|dejará|reporta|reportará .. <money> .. a|al <club>"
    - "<person> finaliza|termina su cesión en <club> ."
    - "finaliza|termina la cesión de <person> en <club> ."
    - "venta de <person>"
    - "venta de <person> .. en|para <club> ."
    - "traspaso|pase|transferencia de <person> a|al [fuera]"
  no_sellers:
    - "[oferta] a un club|equipo"
    - "[oferta] de|del los? agente|agentes|intermediarios|representante"
  longer_loans:
    - "[amplía] la|el|su cesión|préstamo de_<person>? a|al|en <club>"
    - "[amplía] la|el|su cesión|préstamo"
    - "[sigue] .. [cedido] en <club>"
  loans_back:
    - "lo|le|la deja|dejará|dejó .. [cedido] en_<club>?"
    - "dejarlo|dejarle|dejándolo [cedido] en_<club>?"
    - "donde|pero|aunque .. [sigue] [cedido] en_<club>?"
    - "ficha|fichó|fichado|compra|compró|comprado a .. <person> por_<money>? , que [sigue] [cedido] en <club>"
  loans_on:
    - "y lo|le|la cede|cederá|cedió|presta|prestará a|al <club>"
    - "y|para cederlo|cederle|prestarlo a|al <club>"
  races:
    - "duelo|pugna|pelea|lucha|carrera|puja entre? <club> y|e|- <club> por"
    - "<club> y|e <club> se? pugnan|pelean|compiten|luchan|pujan por"
    - "<club> y|e <club> se disputan|rifan a"
    - "<club> compite|pugna|competirá|rivaliza con <club> por"
  rivals:
    - "también|competencia|adelanta|entromete|objetivo|con_<club>"
  sent_away:
    - "<club> vende|vendió|traspasa|traspasó|cede|cedió|ha_vendido|ha_traspasado|ha_cedido a|al|a_su [position]|jugador? <person> por_<money>? ."
    - "<club> cede|cedió|ha_cedido a|al|a_su [position]|jugador? <person> hasta el? <date> ."
    - "<club> vende|vendió|traspasa|traspasó|ha_vendido|ha_traspasado a|al .. <person> a <country> por_<money>? ."

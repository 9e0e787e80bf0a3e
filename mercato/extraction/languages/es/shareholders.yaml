# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  cobra: ["cobra", "cobrará", "cobraría", "percibe", "percibirá", "percibiría", "ingresa", "ingresará", "ingresaría", "podría ingresar", "se embolsa",
    "se embolsará", "se embolsaría", "recibirá", "recibiría", "tiene derecho"]
  lleva: ["se lleva", "se llevan", "se llevará", "se llevaría"]
  toca: ["corresponde", "corresponden", "corresponderá", "corresponderán", "correspondería", "corresponderían"]
  unos: ["unos", "casi", "cerca de", "más de", "otros", "hasta", "a"]
shareholders:
  paid:
    - "<club> ,_que? también? [cobra] .. <money>|<percent>|pellizco|porcentaje"
    - "<club> también? [lleva] un pellizco|porcentaje"
    - "<club> también? [lleva] el|un <percent> del|de_la|de_esta traspaso|venta|operación|plusvalía"
    - "<club> también gana|cobra|ingresa|hace_caja"
    - "<club> se frota las manos"
    - "<club> saca|sacará|sacaría tajada"
    - "<club> puede|podría hacer caja"
    - "pellizco inesperado|millonario? para <club>"
    - "al|a <club> le [toca]"
  takings:
    - "[cobra]|[toca] [unos]? <money>"
  stakes:
    - "pellizco inesperado|millonario? para <club>"
    - "futura_venta|futuro_traspaso|plusvalía|pellizco|tajada|porcentaje|derechos_de_formación"
    - "<percent> del|de_la|de_esta traspaso|venta|operación|ficha|pase"
  old_rights:
    - "mecanismo de solidaridad"
    - "gracias al|a_un porcentaje|<percent>"
    - "fichaje|traspaso|pase de su exjugador|ex_jugador|excanterano"
    - "como club formador"
  buy_backs:
    - "recompra|recomprar|repesca|repescar|repescarlo|recuperar|recuperarlo|tanteo"

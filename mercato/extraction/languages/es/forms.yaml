# Forms and sums of another deal, told beside this one.
lists:
  unos: ["unos", "casi", "apenas", "solo", "cerca de", "más de", "alrededor de", "hasta"]
  gratis: ["gratis", "libre", "a coste cero", "a costo cero", "como agente libre", "con la carta de libertad"]
  podrá: ["puede", "podrá", "podría", "habría podido", "podía"]
  irse: ["irse", "marcharse", "salir", "quedar", "ir", "marchar", "abandonar", "dejar"]
  saldrá: ["quedará", "quedaría", "queda", "quedaba", "saldría", "iría", "marcharía", "habría salido", "habría quedado", "habría ido", "habría marchado"]
  salió: ["fue", "marchó", "salió", "ido", "marchado", "salido", "vendido", "vendida", "traspasado", "traspasada", "fichó", "dejó"]
  salida: ["salida", "marcha", "venta", "adiós", "traspaso", "partida"]
  suplir: ["suplir a", "sustituir a", "reemplazar a", "sustituye a", "reemplaza a", "relevar a", "sustituto de", "relevo de", "recambio de", "reemplazo de", "reemplazante de", "hueco de", "baja de"]
  tras: ["tras", "después de", "luego de"]
  ficha: ["ficha", "fichó", "fichado", "fichar", "fichará", "compra", "compró", "comprado", "comprar", "fichaje de"]
  cedido: ["cedido", "cedida", "a préstamo", "prestado"]
  llegó: ["llegó", "llegado", "llegada", "arribó", "aterrizó", "vino"]
  antes: ["en <date>", "el pasado", "la pasada", "el verano pasado", "el año pasado", "la temporada pasada", "hace <length>", "en invierno"]
  ingresa: ["ingresa", "ingresará", "ingresaría", "recibe", "recibirá", "recibiría", "cobra", "cobrará", "percibirá", "embolsa", "embolsará"]
  parte: ["mecanismo de solidaridad", "futura venta"]
forms:
  later_frees:
    - "[podrá] [irse] .. [gratis]"
    - "[saldrá] [gratis]"
    - "será|sería agente? libre"
  payments:
    - "paga|pagó|pagado|pagará|pagar|abona|abonará al <club> [unos]? <money>"
    - "<person> por [unos]? <money>"
    - "<money> al_<club>? por el|la? [position]? <person>|traspaso|pase"
  no_payments:
    - "espera|esperar|esperará|precontrato|prima"
  buyouts:
    - "negocia|negocian el|la traspaso|compra"
    - "<club> compra|compró|ha_comprado"
    - "ejerce|ejerció|ejercido|ejecuta|ejecutó|ejecutado la|su opción"
    - "en propiedad"
  old_loans:
    - "[llegó] .. [antes] .. [cedido]"
    - "[llegó] .. [cedido] del_<club>|al_<club>|por_<club>? [antes]"
    - "había [llegó] .. [cedido]"
    - "que estaba|estuvo|jugaba|jugó en_<club>? [cedido]"
  later_loans:
    - "[ficha] .. <person> del_<club>? ,? para|y luego|después? cederlo|cederle|cederla|prestarlo"
    - "[ficha] .. <person> del_<club>? ,? y|pero lo|le|la cederá|prestará|cede .|,|a|una|esta|hasta|de"
    - "ficha|fichó|fichado|compra|compró|comprado .. <person> , que saldrá|será|se_irá|se_marchará [cedido] ."
  replaced:
    - "[suplir] .. <person> ,? que|quien? se|fue? ha? [salió] .. [gratis]"
    - "[suplir] .. <person> ,? que|quien? se|fue? ha? [salió] .. por [unos]? <money>"
    - "[tras] la|el [salida] de <person> al_<club>|a_<club>? [gratis]|por_<money>"
    - "[tras] la|el [salida] [gratis] de <person>"
    - "[tras] perder|vender|traspasar a <person> al_<club>|a_<club>? [gratis]|por_<money>"
    - "[tras] perder [gratis] a <person>"
  shares:
    - "<club> se? [ingresa] [unos]? <money> por|con|del .. de <person> del|de|desde <club> al|a <club>"
terms:
  no_deals:
    # The form is left open.
    - "cesión|préstamo|cedido|cedida o de|como|en? un|una|el|la? traspaso|traspasado|traspasada|compra|venta|propiedad"
    - "traspaso|traspasado|traspasada|compra|venta|propiedad o de|como|a? un|una|el|la? cesión|préstamo|cedido|cedida"
  no_fees:
    # A third club's share.
    - "<money> al_<club>|a_<club>? por|gracias_al|en_concepto_de|en_concepto_del el|la? [parte]"
    - "<money> al_<club>|a_<club>? por|gracias .. porcentaje|<percent> de una|la [parte]"

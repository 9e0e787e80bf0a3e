# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["presidente", "presidenta", "vicepresidente", "propietario", "máximo accionista"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> dimite|dimitió|ha_dimitido|renuncia|renunció|sigue|seguirá|continuará|asume|asumió como [head] de|del|.|,"
    - "<person> deja|dejó|dejará|abandona|asume|asumió|renuncia_a|renunció_a|dimite_de|sigue_en|seguirá_en la presidencia"
    - "<person> reemplaza|sustituye|sucede|releva a <person> en la presidencia"
    - "magnate|inversor|accionista <person>"
    - "<person> quiere|decide|dispuesto_a? vende|vender|compra|comprar <club> .|,|:|a|por"
    - "<person> negocia|ultima|cierra la venta|compra del <club> .|,|:"
    - "<person> .. vende|vender|compra|comprar .. acciones"
  captains:
    - "<person> deja|dejó|pierde|cede|renuncia_a|renunció_a la_capitanía|el_brazalete"
    - "<person> sigue|seguirá|continuará como|siendo capitán|capitana"
  no_titles:
    - "según|para|con|por|al|del el? [head]"

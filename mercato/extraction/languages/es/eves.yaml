# Steps on the eve of a signing; written as the wordings of wordings.yaml. Verbs stand only in forms that tell a deed, done or sure to come.
lists:
  paga: ["paga", "pagará", "abona", "abonará", "deposita", "depositará", "hace efectiva"]
  pago: ["pagó", "ha pagado", "abonó", "ha abonado", "depositó", "ha depositado", "hizo efectiva", "ha hecho efectiva"]
  # Said of other clauses too, so the noun must be plain.
  activa: ["activa", "activó", "ha activado", "ejecuta", "ejecutó", "ha ejecutado", "ejecutará", "ejerce", "ejerció", "hace uso de", "hizo uso de"]
  cual: ["de rescisión", "de salida", "liberatoria", "de <money>"]
  pagada: ["pagada", "abonada", "depositada", "activada", "ejecutada"]
  gana: ["gana", "ganó", "ha ganado", "se impone en", "se impuso en", "se ha impuesto en", "se lleva el gato al agua en"]
  carrera: ["carrera", "pugna", "puja", "pulseada", "batalla", "subasta", "partida", "pelea", "lucha"]
  rival: ["a <club>", "al <club>"]
  en: ["en <club>", "con <club>"]
eves:
  clauses_met:
    - "[paga] .. la|su cláusula"
    - "[paga] .. los <money> .. cláusula"
    - "[activa] la|su cláusula [cual]"
  clauses_deposited:
    - "[pago] .. la|su cláusula"
    - "[pago] .. los <money> .. cláusula"
  clauses_met_by:
    - "cláusula [cual]? de_<person>? fue|ha_sido|está? [pagada] por_<club>?"
    - "cláusula de <person> , de <money> , fue|ha_sido [pagada] por_<club>?"
    - "clausulazo de|del <club>"
  other_clauses:
    - "menos|debajo de|que la|su cláusula"
    - "cláusula de renovación|recompra|compra|ampliación|corte"
    - "cláusula del miedo"
    # What a club owes to the coach whom it sacks.
    - "destitución|destituido|destituye|despido|cese"
  races_won:
    - "[gana] [rival]? la [carrera] [rival]? por el? fichaje_de|[position]? <person>"
    - "[gana] [rival]? la [carrera] [rival]? por|para fichar|hacerse"
  races_lost:
    - "pierde|perdió|ha_perdido la [carrera] con_<club>? por el? fichaje_de|[position]? <person>"
  trials:
    - "está|estará|sigue|llega|,|entrena|<person> a prueba [en]"
    - "período|periodo de prueba [en]?"
    - "entrena|ejercita .. [en] .. esperanza|espera|busca de"
  farewells:
    - "despide|despidió|despedido de sus compañeros .. antes de"
    - "aterriza|aterrizó|llega|llegó|viaja|viajó en|a .. para firmar|estampar|cerrar|pasar"
  races_won_by:
    - "carrera|puja por .. <person> la ganó|ha_ganado <club>"

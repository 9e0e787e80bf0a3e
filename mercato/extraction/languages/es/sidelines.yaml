# Clubs that take no part: they stay out of the race, or play a match. Written as wordings.yaml.
lists:
  paso: ["pujará por", "ofertará por", "hará una oferta por", "hará ninguna oferta por", "hará oferta por", "presentará oferta por",
    "presentará una oferta por", "presentará ninguna oferta por", "se moverá por", "irá a por", "irá por", "va a ir a por", "va a pujar por", "fichará a", "va a fichar a",
    "intentará fichar a", "intentará el fichaje de", "entrará en la puja por", "tiene previsto pujar por", "tiene previsto fichar a", "tiene intención de fichar a"]
  pasos: ["pujarán por", "harán una oferta por", "presentarán oferta por", "se moverán por", "irán a por", "ficharán a", "tienen previsto pujar por",
    "tienen previsto fichar a", "tienen intención de fichar a"]
  partido: ["derrota", "empate", "victoria", "triunfo", "goleada", "partido", "encuentro", "choque", "derbi", "eliminación", "tropiezo", "caída",
    "gol", "doblete", "triplete", "debut", "jugará", "jugar", "jugó", "caer", "perder", "empatar"]
qualifiers:
  abstains:
    - "<club> no [paso] .. <person>"
    - "ni <club> ni <club> [pasos] .. <person>"
sidelines:
  fixtures:
    - "[partido] en_casa|del_sábado|del_domingo? ante|contra|frente_al|frente_a <club>"
    - "empate|empatar con <club>"
  ousted:
    - "<person> ,? destituido|cesado|dimite tras .. [partido]"
    - "destituido|cesado <person> tras .. [partido]"
  outsiders:
    - "pese|pesar a|al|de|del la|las? interés|oferta|ofertas|acoso de|del <club>"
  losers:
    - "revés|varapalo|mazazo|golpe|portazo para|al <club>"

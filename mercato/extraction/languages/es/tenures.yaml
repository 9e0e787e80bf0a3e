# A sacking or a resignation that is spoken of and has not happened; the English table has the same entries.
lists:
  fin: ["destitución", "cese", "despido", "dimisión", "renuncia"]
  echar: ["destituir", "cesar", "despedir", "echar"]
  irse: ["dimitir", "renunciar", "dar un paso al costado", "dar un paso al lado", "dejar el cargo", "dejar el banquillo"]
  cargo: ["puesto", "cargo", "cabeza", "continuidad"]
tenures:
  partings_denied:
    - "descarta|descartó|descartan|descartado|descartada|desmiente|desmintió|niega|negó .. [fin]|[echar]"
    - "desmiente|desmintió|niega|negó .. la|el|su [fin]"
    - "no se_plantea|piensa|contempla|va_a|valora .. [echar]|[fin]"
    - "no será|ha_sido|fue destituido|cesado|despedido"
    - "no destituirá|cesará|echará|despedirá|destituye"
    - "no ha? dimitido|renunciado|renunció|dimitió"
    - "no ha? presentado|presentó su|la dimisión|renuncia"
    - "no peligra|corre_peligro"
  resignations_refused:
    - "rechaza|rechazó|rechazan|rechazaron|rechazado|rechazada .. dimisión|renuncia"
    - "no le? acepta|aceptó|aceptan|aceptaron|admite|admitió .. dimisión|renuncia"
    - "dimisión|renuncia .. , pero .. no se? la acepta|aceptó|aceptan|aceptaron"
  retractions:
    - "retira|retiró|retirado|revoca|revocó|anula|anuló .. [fin]"
    - "marcha atrás .. [fin]"
  threats:
    - "se juega|jugará .. [cargo]|futuro"
    - "en la cuerda floja"
    - "contra las cuerdas"
    - "pende de un hilo"
    - "al borde de|del .. [fin]"
    - "estudia|medita|valora|sopesa|analiza|evalúa|se_plantea .. [fin]|[echar]|[irse]"
    - "peligra .. [cargo]"
    - "[cargo] .. peligra|en_peligro|en_el_aire|en_juego|en_duda"
    - "ultimátum|match_ball|última_bala|última_oportunidad a|para|de .. <person>"
    - "deja muy? tocado a .. <person>"
    - "agota la paciencia"
    - "pide|piden|pidió|pidieron|exige|exigen|reclama|reclaman .. [fin]|cabeza"
  holding_on:
    - "descarta|descartó|rechaza|rechazó [irse]"
    - "se niega|negó|resiste a [irse]"
    - "no piensa|va_a|voy_a [irse]"
    - "no dimite|dimitirá|renuncia|renunciará .|,|:|pese|tras|como"
  reprieves:
    - "salva|salvó|conserva|mantiene el|la|su [cargo]"
    - "evita|evitó|esquiva|esquivó|se_libra_de|se_salva_de|se_salva_del .. destitución|cese|despido"
    - "ratifica|ratificó|ratifican|ratificaron|respalda|respaldó a|al .. <person>"
    - "<person> ,|es|fue? ratificado|respaldado"
    - "confirma|confirmó|mantiene|mantuvo a|al .. <person> en el|su [cargo]"
    - "mantiene|mantuvo a|al .. <person> en el banquillo"
    - "mantiene|reitera|renueva|ratifica la|su confianza"
    - "voto de confianza"
    - "aplaza|aplazó|pospone|frena .. destitución|cese|despido"

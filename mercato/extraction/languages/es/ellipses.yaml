# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
  same: ["mismo", "misma", "idéntico", "idéntica", "igual"]
  lot: ["camino", "suerte", "destino", "situación", "caso", "respuesta"]
  ditto: ["lo mismo", "lo propio", "otro tanto", "algo parecido", "algo similar"]
ellipses:
  likewise:
    - "[ditto] le? ocurre|ocurrió|pasa|pasó|sucede|sucedió|vale con|para|a|al .. [name]"
    - "[ditto] hizo|ha_hecho .. [name]"
    - "hoy|ayer? hizo|ha_hecho [ditto] [name]"
    - "[name] hizo|ha_hecho [ditto] .|,"
    - "[same] [lot] para|está|están|se_encuentra|vive|corre|corrió|sigue|siguió|tomó|ha_seguido|ha_corrido .. [name]"
    - "[name] corre|corrió|ha_corrido|sigue|siguió|está_en el|la [same] [lot]"
    - "igual que [name] .|y"
    - "tampoco [name] ."
    - "[name] ,? tampoco|también ."
  alike:
    - "como|igual_que|al_igual_que [name] ,"
  unlike:
    - "a diferencia de .. <person> ,|."
    - "al contrario que .. <person> ,|."
  same_club:
    - "su compañero|compañera de_equipo|de_club? ,? <person>"
    - "<person> ,? del mismo club"

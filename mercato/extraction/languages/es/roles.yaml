# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["entrenador", "técnico", "dt", "míster", "preparador", "estratega", "seleccionador"]
  of: ["de", "del"]
  says: ["dice", "dijo", "afirma", "afirmó", "asegura", "aseguró", "confirma", "confirmó", "explica", "explicó", "anuncia", "anunció", "reconoce", "reconoció"]
roles:
  coaching:
    - "<person> .. entrenará|dirigirá|entrenar|dirigir|entrenando|dirigiendo a|al <club>"
    - "<person> .. al frente|mando [of] <club>"
    - "<person> .. toma|tomará|tomar|asume|asumirá las riendas [of] <club>"
    - "<person> .. continuar|seguir|continuará|seguirá|continúa|sigue como [coach]"
    - "destituye|destituyó|destituido|destituir|cesa|cesó|cesado|cesar a <person>"
    - "destitución|cese [of] <person>"
    - "<person> .. destituido|cesado"
    - "<person> y su cuerpo técnico"
    - "entrenadores|técnicos <person> y <person>"
  mostly_coaching:
    - "<person> .. fue|será|es|sido|ser despedido"
    - "despide|despidió|echa|echó|ratifica|ratificó a <person>"
    - "<person> .. en la cuerda floja"
  the_coach:
    - "el|al|del [coach]"
  no_coaching:
    - "[coach] <person>"
    - "[coach] no|ya|ya_no|apenas? le|lo"
    - "[coach] .. quiere|quería|pide|pidió un|una|retenerlo|retenerle"
    - "si|según|para|por|con|contra|sigue|continúa|[says] el [coach]"
    - "planes|confianza|petición|pedido|decisión|órdenes|gusto|agrado|veto|marcha|salida|llegada|descarte del [coach]"
    - "gusta|convence|convenció|pidió|comunicó|dijo al [coach]"
    - "se dirigirá|está_dirigiendo"
  of_another:
    - "con|en|de él"
    - "[says]"
    - "satisfecho|contento|decepcionado"
    - "[position]|plantilla"

# A change of coach in a few words; the English table explains the entries.
lists:
  tecnico: ["entrenador", "técnico", "dt", "director deportivo", "destituido", "cesado"]
  mando: ["el mando", "las riendas", "el timón", "el banquillo", "la dirección técnica"]
successions:
  appointed:
    - "pone|puso al mando|frente a <person>"
    - "<person> se pone|puso al frente|mando de|del <club>|<country>"
    - "<person> toma|tomó|coge|asume|asumió [mando] de|del <club>|<country>"
    - "<person> toma|tomó|coge|asume|asumió [mando] .|,"
    - "entrega|entregó|confía|da el banquillo|equipo a <person>"
    - "<person> fue|es|ha_sido nombrado|designado nuevo? entrenador|técnico|dt|seleccionador .|,|de|del|interino|hasta"
  succeeds:
    - "<person> releva|sustituye|sucede|reemplaza|relevó|sustituyó|reemplazó a|al [tecnico]? <person>"
    - "<person> toma|coge|tomó el relevo|testigo de <person>"
    - "<person> es el sucesor|sustituto|relevo|reemplazante de <person>"
  replaced_by:
    - "<club> cambia|sustituye|reemplaza|releva a|al [tecnico]? <person> por|con <person>"
  incoming:
    - ",|:|y entra|llega|asume|vuelve|hola_a|turno_para|turno_de <person> .|,|:|en|al|como"
    - "lo|le releva|sustituye|reemplaza|sucede <person>"
    - "<person> lo|le releva|sustituye|reemplaza|sucede"
    - "<person> toma|coge el relevo|testigo .|,|en"
    - "y asciende|nombra|promociona a <person>"
  outgoing:
    - "sale|cae|fuera|adiós_a|se_va <person> ,|y|:"
    - "<person> cae|fuera ,|y|:"
  other_posts:
    - "como|nuevo capitán|presidente"
    - "en la capitanía|presidencia"
  one_match:
    - "<person> ,? sancionado|expulsado|enfermo :|,|.|y"
    - "por sanción|enfermedad"
    - "banquillo de|del <club> ante|contra|frente_a|frente_al <club>"
  demands:
    - "afición|hinchas pide|piden|exige|exigen un? nuevo|cambio_de [tecnico]"

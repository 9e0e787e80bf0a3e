# What puts a move off to the summer; the English file explains the groups.
lists:
  temporada: ["temporada", "curso", "campaña", "liga", "campeonato"]
  mes: ["junio", "julio"]
  proxima: ["próxima temporada", "próximo curso", "próxima campaña", "temporada que viene", "curso que viene", "campaña que viene", "temporada <year> / <next>", "temporada <year> - <next>", "<year> / <next>", "<year> - <next>"]
later:
  - "para|de_cara_a|de_cara_al|con_vistas_a|con_vistas_al|pensando_en próximo? mercado_de? verano|[mes]|[proxima]|mercado_estival"
  - "primer_fichaje|primer_refuerzo veraniego|estival|del_verano"
  - "fichaje|refuerzo|proyecto|plantilla de|del .. [proxima]"
  - "no se? llegará|aterrizará|incorporará|moverá .. hasta verano|[mes]"
summer:
  - "en|desde|a_partir_de|1_de|próximo|este verano|[mes]"
  - "a_final|a_finales|al_final|al_término de|del esta|este|presente? [temporada]"
  - "cuando|en_cuanto|vez acabe|termine|finalice|concluya esta|este|presente? [temporada]"
  - "en mercado|ventana estival|de_verano"
  - "[proxima]"
  - "a partir del 1|30 de [mes]"
  - "al mercado estival|de_verano"
coming:
  - "llegará|llegaría|llegue|incorporará|incorporaría|incorpore|incorporarse|unirá|sumará|sume|aterrizará|mudará"
  - "vestirá|jugará|será|incorporarlo|incorporarle"
  - "hará efectivo|efectiva"
  - "entrará en vigor"
meanwhile:
  - "terminará|acabará|finalizará|completará|concluirá esta|este|presente? [temporada]"
  - "seguirá|continuará|permanecerá|quedará .. hasta junio|verano|final|30_de_junio"
afterwards:
  - "antes de incorporarse|unirse|llegar|mudarse"
  - "después se mudará|incorporará|unirá"
unless:
  - "clubes|primer_equipo|de_aquí"
  - "cesión|cedido|préstamo|opción|obligación|cláusula|renovación|expira|acaba|termina|finaliza|pasado|pasada"
  - "tenía|iba|estaba|era|inicialmente|en_lugar_de|si"
  - "otro|otros|otra|sustituto|también"
  - "ampliable|prorrogable|prefiere|prevista|previsto|será_libre|agente_libre|quedará_libre"
winter:
  - "enero|invierno|invernal|este_mes|este_mercado|esta_ventana"
  - "inmediato|inmediata|inmediatamente"
  - "ahora"
now:
  - "adelanta|adelantar|adelantado su? llegada|fichaje|incorporación|operación"
  - "segunda vuelta"
  - "temporadas|temporada|años|año y media|medio"
  - "podría|puede|podrá debutar"
not_now:
  - "descarta|descartado|descartada|difícil|imposible|inviable|niega|pasado|desde"
sooner:
  - "adelanta|anticipa|ha_adelantado|acordado_adelantar|acordado_anticipar su? llegada|incorporación"

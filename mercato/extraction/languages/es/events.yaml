# Words that stand for a step of a transfer; the keys are those of the English file.
#   preps   what a preposition's role means around these words, where it is not what the frame says;
#           "player|seller" is a person's part and a club's part
- name: sign
  frame: acquire
  core: done
  bare: interest
  preps: {goal: seller, of: "player|seller", place: seller}
  patterns: ["se? {fichar}", "{comprar}", "{contratar}", "{adquirir}", "se? {incorporar} a", "{incorporar}", "{reclutar}", "{captar}", "{amarrar}", "{atar}", "se {hacer} con", "se ha|han|había|habían|habría|haber {hacer.pp} con", "se {hacer} con los servicios de|del", "se ha|han|había|habían|habría|haber {hacer.pp} con los servicios de|del", "hacerse con", "{pescar}", "{cazar}", "{arrebatar}", "{arrancar} a", "{sacar} a|al", "se {llevar} a?", "se ha|han|había|habían|habría|haber {llevar.pp} a?", "{traer}", "{recuperar} a|al", "{repescar} a|al", "{repatriar}", "{presentar} .. a|al", "{recibir} cedido a?", "{lograr} la cesión|incorporación|contratación de|del", "{lograr} el fichaje de|del", "{conseguir} el_fichaje|la_cesión de|del", "{conseguir} la cesión|firma de|del", "se? {asegurar} el_fichaje|la_firma de|del", "{hacer} oficial la llegada|incorporación|cesión|contratación de|del", "{reforzar} con", "se {reforzar} con", "se ha|han|había|habían|habría|haber {reforzar.pp} con", "{ejecutar} la opción de compra de|del|por", "{ejercer} la opción de compra de|del|por", "{pagar} .. <money> de la cláusula de|del", "{abonar} .. <money> de la cláusula de|del", "{depositar} .. <money> de la cláusula de|del", "{pagar} la cláusula de|del", "{abonar} la cláusula de|del", "{depositar} la cláusula de|del", "{ejecutar} la cláusula de|del", "{apostar.pp} por", "{incorporar} .. cedido|libre|gratis a|al", "{sumar} a|al", "{sumar} .. refuerzo|fichaje de|del", "se {reforzar} .. con", "{anunciar} a|al", "{presentar} oficialmente? a|al", "{oficializar} .. contratación|fichaje|llegada|incorporación de|del", "{concretar} .. contratación|fichaje|llegada|incorporación|pase de|del", "{contratar} a|al", "quedarse con", "se {quedar} con", "llevarse a|al", "se {llevar} .. gato al agua", "{ganar} la carrera|partida|puja por", "{lograr} .. fichaje|cesión|incorporación de|del", "{recuperar} a|al .. cedido", "{ejecutar}|{pagar}|{abonar}|{depositar} .. cláusula de|del", "{hacer} efectiva .. cláusula|opción de|del", "{hacer} uso de la opción de compra de|del|por", "{birlar}", "{abrochar}", "{oficializar} a|al"]
- name: choose
  frame: acquire
  core: advanced
  bare: interest
  preps: {goal: player, of: "player|buyer"}
  patterns: ["{elegir} a|al|como", "{escoger} a|al|como", "{elegir} a|al .. para", "{ser} el elegido|escogido", "la elección|apuesta es|de|del"]
- name: hire
  frame: acquire
  core: done
  bare: interest
  role: coach
  preps: {goal: player, of: seller}
  patterns: ["{nombrar} entrenador|técnico a?", "{nombrar} a|al", "{nombrar}", "{designar} a?", "{poner} al frente a?", "{apostar} por .. para el banquillo"]
- name: signing
  frame: acquire
  core: done
  bare: interest
  noun: true
  preps: {of: "player|seller", goal: buyer, agent: buyer, source: seller}
  patterns: ["fichaje|fichajes|incorporación|contratación|compra|adquisición|firma|pase de|del", "traspaso|cesión|préstamo|venta de|del", "traspaso|cesión de|del", "fichaje|incorporación|contratación|traspaso|cesión", "operación de|del|por", "operación", "servicios de|del", "fichar|firmar al? jugador|futbolista"]
- name: make_move
  frame: acquire
  core: interest
  bare: talks
  preps: {agent: "player|buyer"}
  patterns: ["{mover} ficha por|a", "se {mover} por", "se ha|han|había|habían|habría|haber {mover.pp} por", "lanzarse a? por", "se {lanzar} a? por", "se ha|han|había|habían|habría|haber {lanzar.pp} a? por", "{volver} a la carga por|con|a", "{salir} a la carga por", "{ir} a por", "va|van a por", "irá|irán a por", "{ir} con todo a? por", "a por", "{ir.third}|{ir.future} por"]
- name: want
  frame: pursue
  core: interest
  governs: plan
  preps: {agent: "player|buyer", of: "player|buyer", place: player, partner: player, about: player, goal: player}
  patterns:
    - "{querer}"
    - "{querer} a|al"
    - "{querer} contar con"
    - "{querer} que"
    - "{desear}"
    - "{pretender}"
    - "{pretender} a|al"
    - "{buscar}"
    - "{intentar}"
    - "{tratar} de"
    - "{esperar}"
    - "{esperar} poder?"
    - "{confiar} en"
    - "{aspirar} a"
    - "{planear}"
    - "{preparar}"
    - "{planificar}"
    - "{pensar} en"
    - "{pensar}"
    - "{valorar}"
    - "{estudiar}"
    - "{estudiar} la posibilidad|opción de"
    - "{sopesar}"
    - "{contemplar}"
    - "{barajar}"
    - "{considerar}"
    - "{plantear}"
    - "se {plantear}"
    - "se ha|han|había|habían|habría|haber {plantear.pp}"
    - "{evaluar}"
    - "{analizar}"
    - "{vigilar}"
    - "{vigilar} de cerca a?"
    - "{observar}"
    - "{rastrear}"
    - "{ojear}"
    - "{espiar}"
    - "{monitorizar}"
    - "{seguir} de cerca a|al?"
    - "{seguir} muy? de cerca a|al?"
    - "{seguir} con atención|interés|lupa a|al?"
    - "{seguir} la pista|evolución|situación a|al|de|del"
    - "{seguir} .. pasos de|del|a|al"
    - "{seguir} .. pista a|al|de|del"
    - "{seguir} a|al"
    - "{seguir} interesado|atento|atentos|pendiente|pendientes en|a|al|de|del"
    - "atento|atentos|atenta|pendiente|pendientes a|de|del|al"
    - "{tener} en .. agenda|radar|punto de mira|órbita|lista a|al?"
    - "{tener} .. agenda|radar|carpeta|lista a|al?"
    - "{tener} apuntado|señalado|marcado a|al?"
    - "{tener} .. interés|ojos|puestos en|por"
    - "{poner} .. ojos|punto_de_mira|vista en"
    - "{poner} .. interés|empeño en"
    - "{poner} el foco en"
    - "{fijar} .. en"
    - "fijarse en"
    - "se {fijar} en"
    - "se ha|han|había|habían|habría|haber {fijar.pp} en"
    - "{apuntar} a|al"
    - "{anotar} .. nombre de|del"
    - "{mirar} a"
    - "{interesar} .. a|al"
    - "se {interesar} por"
    - "se ha|han|había|habían|habría|haber {interesar.pp} por"
    - "interesarse por"
    - "interesado|interesada|interesados|interesadas en|por"
    - "interesado|interesada|interesados|interesadas"
    - "{mostrar} .. interés por|en"
    - "{mantener} .. interés por|en"
    - "{manifestar} .. interés por|en"
    - "{codiciar}"
    - "{anhelar}"
    - "{ansiar}"
    - "{perseguir}"
    - "{perseguir} a|al"
    - "{priorizar}"
    - "{convertir} .. en .. prioridad|objetivo|deseo"
    - "{tener} como prioridad|objetivo a|al?"
    - "{tener} claro que quiere a?"
    - "{soñar} con"
    - "{suspirar} por"
    - "{pujar} por"
    - "{pelear} por"
    - "{luchar} por"
    - "{competir} por"
    - "{rivalizar} por"
    - "{apostar} por"
    - "se {decantar} por"
    - "se ha|han|había|habían|habría|haber {decantar.pp} por"
    - "{optar} por"
    - "{preferir} a?"
    - "{insistir} en|por|con"
    - "no se {rendir} con|por"
    - "{presionar} por|para"
    - "{apretar} por|para"
    - "{acelerar} por|para|en"
    - "{acelerar}"
    - "{necesitar}"
    - "{cortejar} a|al?"
    - "{tentar} a|al?"
    - "{enamorar} de|del"
    - "enamorado|enamorados|prendado|prendados de|del"
    - "encariñado con"
    - "tras los_pasos|la_pista de|del"
    - "detrás de|del"
    - "en la carrera|puja|pelea|pugna por"
    - "{entrar} en la carrera|puja|pelea|pugna por"
    - "{sumar} a la carrera|puja|pelea|pugna|lista por|de"
    - "se {sumar} a la carrera|puja|pelea|pugna|lista por|de"
    - "se ha|han|había|habían|habría|haber {sumar.pp} a la carrera|puja|pelea|pugna|lista por|de"
    - "se {unir} a la carrera|puja|pelea|pugna por"
    - "se ha|han|había|habían|habría|haber {unir.pp} a la carrera|puja|pelea|pugna por"
    - "{encabezar} la carrera|puja|pugna por"
    - "{liderar} la carrera|puja|pugna por"
    - "pugna|carrera|puja|pelea|batalla|lucha por"
    - "dispuesto|dispuesta|dispuestos|dispuestas a"
    - "listo|lista|listos|preparado|preparada|preparados para"
    - "decidido|decidida|decididos|empeñado|empeñada|empeñados a|en"
    - "{tener} intención|previsto|pensado|decidido|la_intención de?"
    - "{tener} el deseo de"
    - "{aguardar}"
    - "{dar} prioridad a|al"
    - "{ilusionar} con"
    - "ilusionado|ilusionados con"
    - "{activar} la_operación|el_fichaje"
    - "{acechar} a|al?"
    - "{rondar} a|al"
    - "{merodear} a|al"
    - "{reactivar} .. por"
    - "{barajar} .. nombre de|del"
    - "{barajar} .. nombres de|del"
    - "por todas por"
    - "{poner} .. ojos|mira|punto|foco .. en|a|sobre"
    - "{poner} sus ojos|miras en"
    - "{tener} .. ojos|miras puestos|puestas? en"
    - "{echar} el ojo|lazo a|al"
    - "{echar} .. ojo|lazo|anzuelo a|al"
    - "{tirar} la caña a|al?"
    - "{volver} a intentarlo|por|la por|con?"
    - "{volver} a la carga"
    - "{volver} a la carga por|con"
    - "{retomar} .. interés|pista|fichaje|operación por|de|del"
    - "{pedir} a|al"
    - "{manejar} .. nombre|nombres|opción de|del"
    - "{manejar}"
    - "{apuntar} alto"
    - "{apuntar} a|al|por"
    - "{tener} a .. en su? agenda|lista|punto|radar|órbita|mira"
    - "en la mira de|del"
    - "en carpeta"
    - "{tener} en carpeta a?"
    - "{ir} a la carga|por por|con?"
    - "irá a la carga por"
    - "{querer} pescar|reforzarse|cerrar|incorporar|repatriar|hacerse|llevarse|fichar a|con|al?"
    - "pirrarse por"
    - "{perder} la cabeza por"
    - "loco|locos por"
    - "encaprichado|encaprichados con|de"
    - "enamorado|enamorados de|del"
    - "empeñado|empeñados|empecinado en"
    - "en busca de|del"
    - "a la caza de|del"
    - "a la carrera por"
    - "al acecho de|del?"
    - "{estar} al acecho|quite|tanto de|del?"
    - "{estar} encima de|del"
    - "{andar} detrás|tras de|del?"
    - "detrás de|del|suya"
    - "{ir} detrás|tras de|del?"
    - "tras los_pasos|la_pista|las_huellas de|del"
    - "{sonar}"
    - "{insistir} por|con|en fichar|incorporar?"
    - "no {dar} por perdido|perdida a|al?"
    - "no {quitar} ojo a|al"
    - "{seguir} muy? atento|pendiente|interesado|interesados|de_cerca|enamorado a|en|de|del|al"
    - "muy|bastante|realmente interesado|interesada|interesados en|por"
    - "{estar} muy? interesado|interesada|interesados en|por"
    - "mostrarse interesado en|por"
    - "se {mostrar} interesado|interesados en|por"
    - "{entrar} en escena .. por?"
    - "{entrar} en la subasta por"
    - "se {meter} en la puja|carrera|pugna|pelea por"
    - "meterse en la puja|carrera|pugna|pelea por"
    - "sigue|siguen estando"
    - "{estar} en la carrera|puja|pugna|pelea|lucha por?"
    - "{estar} por la labor"
    - "se {interesar} en"
    - "le? {poner} la mira a|al"
    - "{trabajar} en|para"
- name: ask_for
  frame: pursue
  core: interest
  preps: {of: player, goal: player}
  patterns: ["{pedir}|{exigir}|{reclamar} el|la fichaje|llegada|incorporación|cesión|regreso de|del|a", "{pedir} a|al", "{priorizar} el|la fichaje|llegada de|del"]
- name: interest
  frame: pursue
  core: interest
  noun: true
  governs: plan
  preps: {agent: "player|buyer", of: "player|buyer", place: player}
  patterns: ["interés por|en", "interés de|del", "interés", "intención|idea|deseo|plan|planes|objetivo|intento|intentos de", "opción|posibilidad de|del", "posibles|posible destinos|destino de"]
- name: liked
  likes: true
  frame: link
  core: interest
  preps: {goal: buyer, place: buyer, of: "player|buyer"}
  patterns: ["{gustar} a|al|en", "{gustar} mucho|también a|al|en", "{gustar}", "{encantar} a|al|en?", "{agradar} a|al", "{convencer} a|en", "{interesar} a|al|en", "{interesar} mucho|también a|al|en", "{interesar}", "{enamorar} a|al|en", "del agrado de|del", "{despertar} .. interés de|del", "{suscitar} .. interés de|del", "{tener} .. pretendientes|novias|novio", "{ser} del agrado|gusto de|del", "{estar} en el|la punto|órbita|agenda|radar|lista de|del", "{tener} enamorado|enamorados|encandilado|encandilados a|al", "{ilusionar} a|al|en", "{seducir} a|al|en", "{encajar} en|con", "{interesar} y mucho a|al|en", "{atraer} a|al", "{tentar} a|al"]
- name: player_wants
  frame: join
  core: interest
  bare: interest
  preps: {partner: buyer, of: buyer, agent: buyer}
  patterns: ["{soñar} con jugar|vestir|fichar en|de|por", "{soñar} con .. camiseta de|del", "{querer} jugar|ir|irse|marcharse|regresar|volver|fichar|firmar en|a|al|con|por", "{preferir} .. en|a|al", "{esperar} al?", "{elegir} a|al", "{ver} con buenos ojos fichar|irse|marcharse|su? .. por|a|al", "{querer} vestir .. de|del", "{dar} prioridad a|al .. proyecto|oferta", "{priorizar} .. proyecto de|del", "ofrecerse a|al", "se {ofrecer} a|al", "se ha|han|había|habían|habría|haber {ofrecer.pp} a|al"]
- name: may
  frame: none
  governs: can
  patterns: ["{poder}", "{poder} ser?", "podría|podrían", "{tener.cond} que", "pudiera|pudieran", "debería|deberían", "posible que", "probable que", "no {ser} descartable que", "no se {descartar} que", "capaz|capaces de", "{tener} opciones|posibilidades|la_posibilidad de"]
- name: will
  frame: none
  governs: sure
  patterns: ["{ir.third} a", "va|van a", "iba|iban a", "irá|irán a", "llamado|llamada a", "destinado|destinada a", "{deber.third}", "rumbo|camino de|del|a|al", "todo apunta|indica a? que?", "con toda probabilidad", "salvo sorpresa|giro", "a falta de|del oficialidad|anuncio|firma"]
- name: near
  frame: join
  core: advanced
  governs: near
  preps: {of: buyer, goal: buyer, partner: buyer, agent: "player|buyer"}
  patterns: ["cerca|cerquita de|del?", "muy cerca|próximo de|del|a|al?", "cada vez más? cerca|lejos de|del?", "más cerca de|del", "próximo|próxima|cercano|cercana a|al", "a punto de", "al borde de|del", "a un paso|tiro de|del", "a un paso", "{ultimar}", "{ultimar} los detalles|flecos de|del|para|por", "{rematar}", "{perfilar}", "{encarrilar}", "{encaminar}", "encarrilado|encaminado|encarrilada|encaminada", "muy? avanzado|avanzada|avanzados|avanzadas", "en la recta final|fase de|del|por|para?", "en negociaciones|conversaciones avanzadas por|para|con?", "{tener} encarrilado|avanzado|atado|casi|prácticamente cerrado?", "{tener} muy? avanzado|avanzada|encarrilado|encarrilada", "{avanzar} en|por|para", "{avanzar} a pasos agigantados", "{acercar} posturas|posiciones con|por|para?", "se {acercar} a|al", "se ha|han|había|habían|habría|haber {acercar.pp} a|al", "acercarse a|al", "se {aproximar} a|al", "se ha|han|había|habían|habría|haber {aproximar.pp} a|al", "a falta de|del los? detalles|flecos", "solo|sólo {faltar}", "{estar} hecho|hecha", "{estar} casi hecho|hecha|cerrado|cerrada", "prácticamente|casi cerrado|cerrada|hecho|hecha|atado|atada", "{apalabrar}", "muy|bien encarrilado|encarrilada|encaminado|encaminada", "{faltar} .. flecos|detalles|papeleo para|de|por?", "solo|sólo faltan|falta .. flecos|detalles|firma para|de|por?", "flecos|detalles", "{pulir} .. flecos|detalles de|del|con|para?", "{cerrar} .. flecos|detalles de|del|con|para?", "{tener} a tiro", "{tener} casi|prácticamente|muy hecho|cerrado|atado|avanzado a|al|el|con?", "{estar} por cerrar|firmar|sumar|llegar|convertirse", "está|están por", "muy cerca de|del|a|al", "en vías de cerrar|ser|fichar", "se viene", "a detalles de|del", "a nada|poco de ser|fichar|cerrar|convertirse", "inminente", "{apurar} .. detalles|flecos de|del", "{dejar} .. encarrilado|encarrilada|hecho|atado|cerrado", "bien|muy encaminado|encaminada|avanzada|avanzado con|para|por?", "principio de acuerdo con|entre|por|para", "acercamiento total|definitivo", "{acelerar} por|para|el|la", "inminente el|la", "al caer", "está|están al caer"]
- name: talks_to
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {agent: "player|any", of: "player|any", goal: "player|any", about: player}
  patterns:
    - "{negociar}"
    - "{negociar} con|por"
    - "{dialogar} con?"
    - "{conversar} con?"
    - "{hablar} con"
    - "{hablar} de|del|sobre con"
    - "{contactar} con?"
    - "{preguntar} por"
    - "{consultar} por|la"
    - "{tantear} a|al?"
    - "{tantear}"
    - "{sondear} a|al?"
    - "{sondear}"
    - "{llamar} a|al"
    - "{llamar} por"
    - "{llamar} a la puerta de|del"
    - "{llamar} a la puerta"
    - "{tocar} a la puerta de|del?"
    - "se {reunir} .. con"
    - "se ha|han|había|habían|habría|haber {reunir.pp} con"
    - "reunirse con"
    - "{reunir} con"
    - "reunión|reuniones|encuentro|cita con"
    - "reunión|contacto|contactos"
    - "contacto|contactos|negociaciones|conversaciones|negociación|conversación|gestiones|tratos con|por|para|entre|de|del"
    - "negociaciones|conversaciones|negociación"
    - "en negociaciones|conversaciones|contacto|contactos|tratos con|por|para?"
    - "{mantener} .. contactos|contacto|conversaciones|negociaciones|reunión|reuniones con|por|para?"
    - "{iniciar} .. contactos|contacto|conversaciones|negociaciones con|por|para?"
    - "{abrir} .. contactos|conversaciones|negociaciones con|por|para?"
    - "{retomar} .. contactos|conversaciones|negociaciones con|por|para?"
    - "{establecer} .. contacto con|por?"
    - "{hacer} .. llamada|consulta|sondeo|tanteo por|a|al?"
    - "{gestionar}"
    - "{gestionar} con"
    - "{tramitar}"
    - "{poner} en contacto con"
    - "se {poner} en contacto con"
    - "se ha|han|había|habían|habría|haber {poner.pp} en contacto con"
    - "{poner} encima de la mesa"
    - "{poner} sobre la mesa"
    - "{pedir} precio|condiciones por|de|del|a"
    - "{pedir} información por|sobre|de|del"
    - "{viajar} a .. para|por"
    - "{abordar}"
    - "{apurar}"
    - "acercamiento|acercamientos por|a|de|del"
    - "{reunir} .. con .. agente|representante|entorno de|del"
    - "se {reunir} .. con .. agente|representante|entorno|padre de|del"
    - "se ha|han|había|habían {reunir.pp} con .. agente|agentes|representante|representantes|entorno|padre de|del?"
    - "{sentar} a negociar|hablar con?"
    - "se {sentar} a negociar|hablar con?"
    - "se ha|han sentado a negociar|hablar con?"
    - "{contactar} con .. agente|agentes|entorno|representante|representantes de|del?"
    - "{hablar} con .. agente|agentes|entorno|representante|club|jugador de|del|por?"
    - "en conversaciones|negociaciones|tratativas|charlas con|por|para?"
    - "tratativas|gestiones|charlas|conversaciones|negociaciones abiertas|iniciadas con|por|para|entre"
    - "{iniciar}|{comenzar}|{abrir}|{entablar}|{arrancar} .. conversaciones|negociaciones|contactos|gestiones|tratativas con|por|para|entre"
    - "{interesar.pp} por .. condiciones"
    - "{consultar} .. condiciones|situación|precio|disponibilidad de|del|por"
    - "{preguntar} .. condiciones|precio|situación|disponibilidad de|del|por"
    - "{preguntar} a|al .. por"
    - "{acudir} a|al .. para|por"
    - "{trasladar} .. interés a|al|por"
    - "{mover} .. hilos por|para"
    - "{sondear} .. situación de|del"
    - "{tocar} .. puerta|puertas de|del"
    - "{tender} la mano"
- name: stalled
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {agent: "player|any", of: "player|any", goal: "player|any"}
  patterns: ["se {trabar}|{estancar}|{paralizar}", "se ha|han {trabar.pp}|{estancar.pp}|{paralizar.pp}"]
- name: offered_to
  frame: offered
  core: talks
  bare: talks
  preps: {of: player, agent: player}
  patterns: ["{ofrecer} a|al", "{ofrecer} .. posibilidad de fichar", "ofrecido|ofrecida a|al", "{proponer} a|al", "{poner} delante a", "{poner} a tiro a|de|del", "{ser} ofrecido|propuesto a|al|también?", "{haber} sido ofrecido|propuesto a|al", "ofrecido|ofrecida también? a|al|en", "{proponer} .. fichaje|nombre de|del", "se {ofrecer} .. a|al|para", "{poner} sobre|encima la|de mesa .. nombre de|del", "le|les {ofrecer} a|al|fichar|hacerse|quedarse", "le|les han ofrecido a|al", "han ofrecido a|al", "han puesto delante|sobre a", "se {ofrecer.past}", "se ha|había|han ofrecido"]
- name: bid
  frame: bid
  core: bid
  bare: bid
  noun: true
  preps: {of: "player|buyer", agent: "player|buyer", goal: seller, source: buyer}
  patterns: ["oferta|ofertas|propuesta|propuestas|puja|contraoferta de|del|por|para", "oferta|ofertas|propuesta|propuestas|contraoferta", "primera|segunda|tercera|nueva|última|otra oferta|propuesta|intentona|acometida por|de|del?", "oferta|propuesta formal|oficial|verbal|inicial|mejorada de|del|por?"]
- name: make_bid
  offers: true
  frame: bid
  core: bid
  bare: bid
  preps: {agent: "player|buyer", goal: seller}
  patterns: ["{ofrecer} <money> por?", "{ofrecer} .. <money> por?", "{ofertar}", "{ofertar} <money> por?", "{ofertar} por", "{presentar} .. oferta|propuesta|ofertas por|a|al|para?", "{hacer} .. oferta|propuesta|ofertas por|a|al|para?", "{lanzar} .. oferta|propuesta|ofertas por|a|al|para?", "{enviar} .. oferta|propuesta|ofertas por|a|al|para?", "{remitir} .. oferta|propuesta por|a|al|para?", "{trasladar} .. oferta|propuesta por|a|al|para?", "{formular} .. oferta|propuesta por|a|al|para?", "{realizar} .. oferta|propuesta por|a|al|para?", "{mejorar} .. oferta|propuesta por|a|al|para?", "{elevar} .. oferta|propuesta por?", "{subir} .. oferta|propuesta por?", "{poner} <money> por|sobre la mesa|encima", "{poner} <money> sobre|encima la|de la? mesa .. por", "{poner} .. oferta sobre|encima la|de la? mesa", "{pujar} <money> por", "{mandar} .. oferta|propuesta por|a|al|de?", "{plantear}|{cursar}|{tramitar}|{preparar.pp} .. oferta|propuesta por|a|al", "{poner} .. <money> sobre|encima|en la|de mesa|la? mesa? por?", "{poner} .. <money> por", "{llegar} hasta|a <money>", "{subir} hasta|a <money>", "{alcanzar} <money>", "{ofrecer} hasta|unos|cerca|más de? <money> por|a|al?", "{acercar} .. oferta|propuesta por|a|al|de?", "{tener} .. oferta|ofertas|propuesta sobre|encima|de|del la|de? mesa?", "{hacer} .. ofrecimiento|sondeo por|a|al", "{contraofertar}", "{llegar} .. oferta|propuesta de|del|desde"]
- name: receive_bid
  frame: bid
  core: bid
  bare: bid
  subject: seller
  preps: {of: buyer, agent: player}
  patterns: ["{recibir} .. oferta|propuesta"]
- name: offer_contract
  frame: offer_contract
  core: bid
  bare: bid
  patterns: ["{ofrecer} .. contrato|vínculo a|al?", "{ofrecer} un contrato de <length> a|al?", "{proponer} .. contrato a|al?", "oferta|propuesta de contrato de|del|a|al?"]
- name: reject
  frame: reject
  governs: refuse
  core: rejected
  preps: {goal: any, of: any}
  patterns: ["{rechazar}", "{rechazar} a|al", "{rehusar}", "{declinar}", "{desestimar}", "{tumbar}", "{descartar} marcharse", "{descartar} marcharse|irse|fichar|salir|firmar|jugar|ir|volver a|al|por|del|en?", "{desechar}", "{desoír}", "{vetar}", "{bloquear}", "{frenar}", "{decir} que no a|al", "{decir} no a|al", "{dar} .. portazo|calabazas a|al", "{dar} .. negativa a|al?", "{cerrar} la puerta a|al", "{cerrar} .. puertas a|al", "negarse a", "se {negar} a", "se ha|han|había|habían|habría|haber {negar.pp} a", "se {negar} a escuchar", "se ha|han|había|habían|habría|haber {negar.pp} a escuchar", "no {querer} escuchar ofertas|propuestas|nada", "no {querer} escuchar ninguna? .. propuesta|oferta|propuestas|ofertas por", "no {querer} oír hablar de|del", "no {tener} intención|intenciones de", "no {tener} .. intención de", "no {estar} dispuesto|dispuesta|dispuestos a", "no {entrar} en los planes de|del", "no {pensar}", "no {querer} saber nada de|del", "negativa a|de|del", "no {contemplar}", "{acabar} diciendo que no a", "{responder} que no a|al?", "{decir} no", "{decir.past} no a|al", "{dar} .. no por respuesta|rotundo|a|al", "{dar} largas a|al", "{cerrar} .. puerta a|al|de", "{dar} con .. puerta en las narices a|al", "{remitir} a .. cláusula", "{plantar}", "{plantar} a|al", "{hacer} oídos sordos a", "no {mover} de", "no {atender} a", "{volver} a decir que? no", "{volver} a decir que? no a|al", "{decir} que no", "negativa rotunda|tajante a|al|de|del?", "no {convencer} .. oferta|propuesta|idea de|del?", "no {seducir} .. idea|oferta|propuesta de|del?", "no le|les {seducir}|{convencer}|{interesar} .. idea|oferta|propuesta|opción de|del?", "no {querer.past} venderlo|vender|cederlo|negociar", "no quiso|quiere venderlo|cederlo|soltarlo", "insisten|insiste en? que? no"]
- name: said_no
  frame: reject
  core: rejected
  preps: {goal: any}
  patterns: ["decirles|decirle|diciéndole|diciéndoles que? no"]
- name: accept
  frame: accept
  core: advanced
  governs: accept
  preps: {of: "player|buyer", agent: "player|buyer"}
  patterns: ["{aceptar} .. oferta|propuesta|condiciones|ofertas de|del|por?", "{aceptar}", "{dar} el visto bueno a|al?", "{dar} luz verde a|al|para?", "{dar} .. ok a|al?"]
- name: player_yes
  frame: agree
  core: advanced
  governs: near
  preps: {of: player, goal: any, agent: any}
  patterns: ["{tener} el? sí de|del", "{tener} el? visto bueno|ok|okay de|del", "{lograr} el sí de|del", "{conseguir} el sí de|del", "{contar} con el sí de|del", "{dar} el sí a|al", "{dar} el sí", "{convencer} a|al", "el sí de|del", "acuerdo total? con el jugador|futbolista|delantero|central|portero|lateral|extremo|centrocampista", "{arreglar} .. contrato con", "{arreglar} .. condiciones|contrato con|personales?", "{acordar} .. condiciones|términos personales con?", "{pactar} .. condiciones|términos con|de|personales?", "{pactar} con .. jugador|futbolista", "acuerdo contractual con"]
- name: withdraw
  frame: withdraw
  governs: drop
  core: withdrawn
  preps: {of: player, agent: player, place: player, goal: "player|buyer"}
  patterns: ["{descartar}", "{descartar} a|al", "{renunciar} a|al", "{desistir} de|del|en", "{retirar} .. oferta|interés|puja|propuesta por?", "se {retirar} de la? puja|carrera|pugna|operación|lucha por?", "se ha|han|había|habían|habría|haber {retirar.pp} de la? puja|carrera|pugna|operación|lucha por?", "se {bajar} de|del .. puja|carrera|pugna|operación|pelea|lucha|subasta por?", "se ha|han|había|habían|habría|haber {bajar.pp} de|del .. puja|carrera|pugna|operación|pelea|lucha|subasta por?", "se {apartar} de|del", "se ha|han|había|habían|habría|haber {apartar.pp} de|del", "se {descolgar} de|del", "se ha|han|había|habían|habría|haber {descolgar.pp} de|del", "{abandonar} la puja|carrera|pugna|operación|idea|opción|lucha por|de|del?", "{quedar} fuera de|del .. carrera|puja|pelea|pugna", "{quedar} afuera|fuera", "fuera de la carrera|puja|pelea|pugna por?", "{tachar} .. de|del .. lista|agenda", "{tachar} de .. lista|agenda a?", "{enfriar} .. interés|fichaje|operación|opción en|por|de|del?", "se {enfriar}", "se ha|han|había|habían|habría|haber {enfriar.pp}", "se {enfriar} .. por|de|del", "se ha|han|había|habían|habría|haber {enfriar.pp} .. por|de|del", "se {caer}", "se ha|han|había|habían|habría|haber {caer.pp}", "se {truncar}", "se ha|han|había|habían|habría|haber {truncar.pp}", "{romper} .. negociaciones|conversaciones por|con?", "se {echar} atrás", "se ha|han|había|habían|habría|haber {echar.pp} atrás", "se {echar} para atrás", "se ha|han|había|habían|habría|haber {echar.pp} para atrás", "{dar} marcha atrás", "no {ir.future} a|al", "{dar} por perdido|perdida a?", "{perder} .. interés en|por", "{olvidar} a|al", "se {olvidar} de|del", "se ha|han|había|habían|habría|haber {olvidar.pp} de|del", "{cambiar} de idea|planes|objetivo|opinión", "{cambiar} de idea|planes|objetivo|opinión con", "ya no {interesar} a?", "ya no {contar} con", "no {contar} con", "{desinflar} .. por", "no {fichar} a?", "no {llegar} a|al", "{fracasar} en .. por", "{dejar} de interesar|lado|perseguir", "torcerse", "se {torcer}", "se ha|han|había|habían|habría|haber {torcer.pp}", "se ha|han|había caído|roto|frustrado|truncado|torcido|parado|enfriado|complicado|desinflado|esfumado", "{dar} marcha atrás en|con|por?", "echarse atrás", "se ha|han echado|bajado|retirado|apartado|borrado atrás?", "{quedar} descartado|descartada|aparcado|aparcada|fuera|lejos", "{cambiar} de objetivo|planes|rumbo|idea|opinión", "bajarse de|del .. puja|carrera|pugna|pelea", "{tirar} la toalla con|por?", "no {fichar.future}", "no {llegar.future}", "no {cuajar}|{fructificar}|{prosperar}", "no {haber} acuerdo con|por|para", "imposible", "decantarse por otro|otra", "{quedar} con las ganas", "se {quedar} con las ganas de?", "{quedar} en nada", "se {quedar} sin", "{quedar} fuera de|del .. puja|carrera|pelea", "{perder} .. carrera|puja|batalla por", "{dejar} escapar a?", "{dejar} fuera de|del .. puja|carrera|pugna|pelea", "quedarse con las ganas", "con las ganas", "se {quedar} con las ganas de|del", "lo tiene que tachar|descartar", "{tener} que tachar|descartar|olvidarse a|de|del?", "olvidarse de|del", "no entra en .. planes", "responder que no", "no pudo ser", "no {llegar.past} a un acuerdo", "sin éxito", "no {llegar} a buen puerto", "no se {concretar}", "no se {dar.past}", "quedó en nada", "caerse", "se {romper} el|la", "se {romper}", "se {frustrar}"]
- name: deny
  frame: deny
  governs: deny
  core: denied
  preps: {of: any}
  patterns: ["{enfriar}", "{desmentir}", "{desmentir} que", "{negar}", "{negar} que", "no hay nada con|de|en?", "no hay ningún|ninguna oferta|acuerdo|contacto|negociación|interés de|del|por|con?", "no hay oferta|negociaciones|contactos|acuerdo de|del|por|con?", "no {ser} cierto que", "{ser} falso que?", "{desvincular} .. de|del", "no interesado|interesados en", "sin interés en|por", "no {tener} interés en|por", "niega cualquier interés|contacto|negociación|acercamiento en|por|con", "no hay nada|ninguna|ningún", "no hay nada con|de|del|por", "no {entrar} en sus? planes", "no {estar} en .. planes|agenda|lista|órbita de|del?", "sin contacto|contactos|negociación con|por", "niega|niegan|negó|ha|han negado cualquier?", "no hay|existe|existen", "no {recibir} .. oferta|ofertas|propuesta de|del", "no ha|hemos|han recibido .. oferta|ofertas|propuesta|llamada de|del|por?", "no hay|hubo oferta|ofertas|propuesta"]
- name: join
  frame: join
  core: done
  bare: interest
  preps: {agent: buyer, of: "player|seller", partner: buyer, goal: buyer}
  patterns: ["{fichar} por|con|en", "{firmar} por|con|en|para", "{firmar} .. contrato con|por", "{llegar} a|al", "{llegar} cedido|libre|gratis a|al", "{recalar} en", "{encontrar} su? nuevo? acomodo|destino|equipo en", "{aterrizar} en", "{desembarcar} en", "unirse a|al", "se {unir} a|al", "se ha|han|había|habían|habría|haber {unir.pp} a|al", "se {sumar} a|al", "se ha|han|había|habían|habría|haber {sumar.pp} a|al", "incorporarse a|al", "se {incorporar} a|al", "se ha|han|había|habían|habría|haber {incorporar.pp} a|al", "marcharse a|al", "se {marchar} a|al", "se ha|han|había|habían|habría|haber {marchar.pp} a|al", "se {marchar} cedido|traspasado|libre|gratis a|al", "se ha|han|había|habían|habría|haber {marchar.pp} cedido|traspasado|libre|gratis a|al", "irse a|al|cedido", "irse|marcharse cedido|traspasado a|al", "se {ir} a|al", "se ha|han|había|habían|habría|haber {ir.pp} a|al", "se {ir} cedido a|al", "se ha|han|había|habían|habría|haber {ir.pp} cedido a|al", "se {mudar} a|al", "se ha|han|había|habían|habría|haber {mudar.pp} a|al", "se {trasladar} a|al", "se ha|han|había|habían|habría|haber {trasladar.pp} a|al", "{cambiar} .. por el", "{emigrar} a|al", "{regresar} a|al", "{retornar} a|al", "{volver} a|al", "{vestir} de", "{jugar} .. en|cedido", "{jugar} en|con", "{jugar} .. cedido en", "comprometerse con", "se {comprometer} con", "se ha|han|había|habían|habría|haber {comprometer.pp} con", "{elegir} a|al", "{elegir}", "{escoger} a|al", "se {decidir} por", "se ha|han|había|habían|habría|haber {decidir.pp} por", "{decir} sí a|al", "{decir} que sí a|al", "{poner} rumbo a|al", "{hacer} las maletas rumbo a|al?", "rumbo a|al", "camino de|del", "{estampar} su firma con|por", "{estampar} .. firma", "{acabar} en", "{terminar} en", "{continuar} .. carrera en", "{proseguir} .. carrera en", "{firmar} .. años con|por", "{quedar} vinculado a|al", "enrolarse en", "se {enrolar} en", "se ha|han|había|habían|habría|haber {enrolar.pp} en", "{venir} a|al", "{firmar} .. hasta por|con", "{firmar} como jugador|futbolista|entrenador de|del", "{volver} cedido|libre a|al", "{recalar} cedido|libre|gratis en", "{aterrizar} cedido|libre en", "convertirse en .. jugador|refuerzo|fichaje de|del", "{marchar} a|al", "{ir} finalmente|ahora|también|nuevamente|de_nuevo? cedido a|al", "{jugar} .. cedido en|con", "{jugar.future} en|con|por", "{iniciar} .. etapa en", "nueva etapa en", "{cambiar} el .. por el", "{hacer} las maletas .. rumbo a|al", "comprometerse con", "vincularse con|a|al", "se {vincular} .. con|a|al .. hasta", "{fichar.future} por", "{pasar} a ser .. jugador de|del", "{pasar} a|al .. cedido|libre|traspasado", "{pasar} a las filas|formar de|del", "enrolarse en", "mudarse a|al"]
- name: become
  frame: join
  core: done
  bare: interest
  preps: {of: buyer}
  patterns: ["{vestir} .. camiseta|casaca de|del", "se {poner.future}|{poner.cond} la camiseta|casaca de|del", "{vestir} la elástica de|del", "{lucir} .. camiseta de|del", "{ser} presentado con|en|por|como", "{ser} nuevo|nueva jugador|jugadora|futbolista|entrenador|técnico|refuerzo|fichaje de|del", "{ser} jugador|jugadora|futbolista|entrenador de|del", "{ser} .. refuerzo de|del", "convertirse en .. jugador|futbolista|refuerzo|fichaje de|del", "se {convertir} en .. jugador|futbolista|refuerzo|fichaje de|del", "se ha|han|había|habían|habría|haber {convertir.pp} en .. jugador|futbolista|refuerzo|fichaje de|del", "{ser} de|del .. hasta", "{defender.future}|{defender.inf} los colores de|del", "{defender.future}|{defender.inf} la camiseta|portería de|del"]
- name: unveiled
  frame: join
  core: done
  bare: done
  preps: {of: buyer}
  patterns: ["ya {ser} .. jugador|futbolista de|del", "ya {ser} de|del", "nuevo|nueva jugador|jugadora|futbolista|refuerzo|fichaje|delantero|portero|central|lateral|extremo|centrocampista de|del", "{presentar} como .. jugador|refuerzo de|del"]
- name: return_verb
  frame: join
  core: done
  bare: interest
  preps: {goal: buyer, of: seller}
  patterns: ["{regresar}", "{retornar}"]
- name: is_signing
  frame: join
  core: done
  bare: done
  arrives: true
  patterns: ["{ser} el|la primer|primera|segundo|segunda|tercer|tercera|cuarto|cuarta|quinto|quinta|sexto|último|última|nuevo|nueva|gran|único|otro refuerzo|fichaje|alta|incorporación|adquisición", "{ser} el|la .. refuerzo|fichaje|alta|incorporación", "{ser} el nuevo|otro ariete|delantero|portero|central|lateral|extremo|pivote|centrocampista|guardameta", "{ser} .. refuerzo|fichaje|alta del verano|mercado|invierno|curso"]
- name: ended_at
  frame: join
  core: done
  bare: interest
  preps: {place: buyer}
  patterns: ["{acabar.past} en|recalando", "{terminar.past} en", "{recalar.past} en"]
- name: arrive
  arrives: true
  frame: join
  core: done
  bare: interest
  preps: {goal: buyer, of: "player|seller", agent: "player|seller"}
  patterns: ["{llegar}", "{llegar} cedido|cedida|libre|gratis|traspasado", "{venir} cedido|cedida|libre", "{aterrizar}", "{llegar} como agente libre", "arribó|arribará", "{desembarcar}"]
- name: come_from
  arrives: true
  frame: join
  core: done
  bare: interest
  preps: {agent: seller, of: seller, source: seller, goal: buyer}
  patterns: ["{llegar} procedente|cedido|cedida|libre|traspasado|traspasada de|del|desde|por", "{llegar} de|del|desde", "{venir} cedido|cedida|procedente|traspasado por|de|del|desde", "{venir} de|del"]
- name: move_noun
  frame: join
  core: done
  bare: interest
  noun: true
  preps: {of: "player|seller", goal: buyer, agent: buyer, partner: buyer}
  patterns: ["llegada|vuelta|regreso|retorno|marcha|salto|cambio|aterrizaje|desembarco|destino de|del", "llegada|vuelta|regreso|retorno|marcha|aterrizaje|desembarco a|al|en", "llegada|vuelta|regreso|retorno"]
- name: link
  frame: link
  core: interest
  bare: interest
  preps: {of: "player|buyer", place: buyer, agent: buyer, goal: buyer}
  patterns: ["{vincular} con|a|al", "se {vincular} con|a|al .. con", "se ha|han|había|habían|habría|haber {vincular.pp} con|a|al .. con", "se le|lo|la {vincular} con|a|al", "{relacionar} con", "se le|lo|la {relacionar} con", "{asociar} con|a|al", "{colocar} en", "lo|le {colocar} en", "{situar} en", "lo|le {situar} en", "{emparejar} con", "{sonar} para|en|como", "{sonar} con fuerza para|en|como|por?", "{sonar} .. para|en|como|por", "{postular} como .. de|del|para", "{figurar} en .. agenda|lista|órbita de|del", "{estar} en .. agenda|órbita|radar|lista|punto de mira|carpeta de|del", "en la agenda|órbita|lista|carpeta|quiniela de|del", "en el radar|punto_de_mira de|del", "en los planes de|del", "en el punto de mira", "objetivo|deseo|prioridad|pretendido|candidato|alternativa|opción de|del|para", "objetivo prioritario|número_uno de|del", "pretendido|codiciado|deseado|seguido|vigilado|tentado|tanteado|sondeado por", "querido por", "opción para", "favorito para", "nombre propio|propuesto para", "{emerger} como .. para|de|del", "{surgir} .. nombre de", "el|su gran? deseado|elegido|favorito|objetivo|preferido|señalado|apuntado de|del|por|para", "gran deseado|objetivo|favorito|candidato de|del|por|para", "es el elegido|favorito|deseado|preferido|apuntado|nombre para|de|del|por?", "principal objetivo|candidato|opción|favorito de|del|para", "prioridad de|del|es|número", "apuntado|apuntada", "{sonar} como .. para|de|del", "en la mira de|del", "en el horizonte|foco de|del", "vinculado|vinculada|relacionado|relacionada con", "pretendido|seguido|codiciado|deseado|cortejado|rastreado|observado|tentado también? por", "{entrar} en .. órbita|agenda|planes|lista|radar de|del", "{tener} pretendientes|novias|ofertas|mercado en", "{apuntar} a|al", "{apuntar} .. ahora a|al", "tiene todas las papeletas", "el elegido|favorito|preferido|deseado|gran|señalado de|del|para?"]
- name: names_listed
  frame: radar
  core: interest
  preps: {goal: buyer, of: "player|buyer", for: buyer, place: buyer}
  patterns: ["{salir} nombres para|de|como", "{salir} .. nombre de|para", "{salir} .. nombres de|para", "{sonar} .. nombres|nombre de|como", "aparece|aparecen|apareció|aparecieron .. nombres|nombre de|como", "se {hablar} de|del", "se ha|han|había|habían {hablar.pp} de|del", "se había|ha {hablar.pp} .. de|del", "nombres como|los", "{surgir} .. nombres|nombre de|como|para"]
- name: radar
  frame: radar
  core: interest
  bare: interest
  patterns: ["agenda|órbita|radar|lista", "lista de candidatos|objetivos|futuribles|deseos", "primera opción", "gran objetivo", "plan b", "alternativa|alternativas|opción|opciones|plan", "nombres", "futuribles", "terna", "lista de la compra"]
- name: leave
  frame: leave
  core: done
  bare: interest
  preps: {of: "player|seller", goal: buyer, agent: buyer, partner: seller}
  patterns: ["{dejar}", "{dejar} de ser jugador|jugadora|jugadores|futbolista|entrenador|técnico de|del", "ya no {ser.third} jugador|jugadora|jugadores|futbolista|entrenador|técnico de|del", "ya no pertenece a|al", "{abandonar}", "{salir} de|del", "{salir} cedido|traspasado|libre de|del?", "{salir.inf}", "marcharse", "marcharse de|del", "se {marchar}", "se ha|han|había|habían|habría|haber {marchar.pp}", "se {marchar} de|del", "se ha|han|había|habían|habría|haber {marchar.pp} de|del", "se {marchar} libre|gratis|cedido", "se ha|han|había|habían|habría|haber {marchar.pp} libre|gratis|cedido", "irse de|del?", "irse", "se {ir}", "se ha|han|había|habían|habría|haber {ir.pp}", "se {ir} de|del", "se ha|han|había|habían|habría|haber {ir.pp} de|del", "se {ir} libre|gratis|cedido", "se ha|han|había|habían|habría|haber {ir.pp} libre|gratis|cedido", "{cambiar} de aires|equipo|club|camiseta", "{hacer} las maletas", "{poner} fin a su? etapa en", "{poner} punto final a su? etapa en", "{decir} adiós a|al", "se {despedir} de|del", "se ha|han|había|habían|habría|haber {despedir.pp} de|del", "despedirse de|del", "desvincularse de|del", "se {desvincular} de|del", "se ha|han|había|habían|habría|haber {desvincular.pp} de|del", "{rescindir} .. contrato|vínculo con", "{rescindir} con", "{rescindir}", "{quedar} libre", "{acabar} su etapa en", "{dimitir}", "{dimitir} como", "{poner} fin a .. etapa|relación|vinculación .. en|con", "{decir} adiós", "se {ir.third} libre|gratis|a_coste_cero", "{quedar} libre|desvinculado de|del?", "{quedar.past} libre", "{salir} por la puerta", "{terminar} .. etapa|vinculación|relación en|con", "{finalizar} .. etapa|vinculación|relación en|con", "{rescindir} su? contrato|vínculo|vinculación con|por", "desvincularse", "{cerrar} .. etapa en", "{abandonar} .. disciplina de|del", "no {seguir.future} en|de?", "no {continuar.future} en|de?", "{dejar} .. banquillo|cargo de|del", "{dejar} el banquillo|cargo", "no {seguir.future}", "no {continuar.future}", "no {seguir.cond}", "moverse de|del"]
- name: wants_out
  frame: leave
  core: interest
  bare: interest
  preps: {of: "player|seller", goal: buyer}
  patterns: ["{querer} salir|irse|marcharse de|del?", "{querer} .. salida", "{pedir} .. salida|salir|marcharse|irse|traspaso de|del?", "{solicitar} .. salida|traspaso|salir de|del?", "{forzar} .. salida|marcha de|del?", "{tener} .. pie|pies fuera de|del?", "{tener} las maletas hechas", "en la rampa de salida de|del?", "{buscar} .. salida de|del?", "{buscar} nuevo? equipo|destino|acomodo", "salida al mercado", "{querer} marcharse|irse|salir|abandonar|dejar|cambiar .. de|del|el|la?", "{querer} dejar|abandonar el|al|la", "{buscar} salida", "{desear} salir|marcharse|irse", "{pedir} .. traspaso|salida|marcharse|salir|cesión", "{apuntar} a .. salida", "{estar} en la rampa|puerta de salida", "con pie y medio fuera de|del", "con los días contados en", "en el disparadero", "en la rampa de salida", "futuro .. en el aire", "plantearse .. salida|marcha|marcharse|salir", "se {plantear} .. salida|marcha|marcharse|salir|dejar", "{contemplar} .. salida|marcha|marcharse", "abrirse a .. salida", "no {tener} sitio|hueco|minutos en", "podría|puede hacer las maletas", "{tener} .. ganas de irse|marcharse|salir"]
- name: exit_noun
  frame: leave
  core: done
  bare: interest
  noun: true
  preps: {of: "player|seller", goal: buyer, agent: seller}
  patterns: ["salida|marcha|adiós|despedida|partida de|del", "salida|marcha|adiós", "salida al? mercado", "futuro lejos|fuera de|del"]
- name: ask_price
  frame: sell
  core: interest
  bare: interest
  needs: buyer
  preps: {goal: buyer, agent: player, of: player, for: player}
  patterns: ["{pedir}|{exigir}|{reclamar} .. <money> a|al", "{pedir}|{exigir}|{reclamar} .. <money> a|al|por"]
- name: cash_in
  frame: sell
  core: done
  bare: interest
  patterns: ["{embolsar} .. <money>", "se {embolsar} .. <money>", "{ingresar} .. <money>", "{recibir} .. <money>", "percibe|percibirá|percibirán .. <money>"]
- name: sell
  frame: sell
  core: done
  bare: interest
  preps: {of: player, agent: player, partner: player}
  patterns: ["{vender}", "{vender} a|al", "{traspasar}", "{traspasar} a|al", "{ceder}", "{ceder} a|al", "{prestar} a|al", "{liberar} a|al", "{dar} salida a|al", "{dar} la carta de libertad a|al", "{dar} la baja a|al", "desprenderse de|del", "se {desprender} de|del", "se ha|han|había|habían|habría|haber {desprender.pp} de|del", "deshacerse de|del", "se {deshacer} de|del", "se ha|han|había|habían|habría|haber {deshacer.pp} de|del", "{dejar} salir|marchar|ir|escapar a?", "{facilitar} la salida de|del", "{autorizar} la salida de|del", "{desvincular} a|al", "{despedir} a|al", "{despedir}", "{destituir} a|al", "{destituir}", "{cesar} a|al", "{ser} cesado|cesada", "{quitar} de encima", "{perder} a|al", "{rescindir} .. contrato de|del|a|al", "{rescindir} a|al", "prescindir|prescinde|prescindió|prescindirá|prescindido de|del", "{relevar} a|al .. de su cargo"]
- name: on_loan
  frame: leave
  core: done
  bare: done
  preps: {agent: seller, of: seller, place: buyer, goal: buyer, source: seller}
  patterns: ["cedido|cedida a|al", "traspasado|traspasada|vendido|vendida a|al"]
- name: loaned_by
  frame: join
  core: done
  bare: done
  arrives: true
  preps: {agent: seller, of: seller}
  patterns: ["cedido|cedida|prestado por", "cedido|cedida procedente de|del", "cedido|cedida desde|del"]
- name: listen
  frame: sell
  core: interest
  bare: interest
  preps: {agent: player, of: player}
  patterns: ["{escuchar} ofertas|propuestas por|de?", "{poner} en venta a?", "{poner} en el mercado a?", "{poner} en el escaparate a?", "{poner} el cartel de se vende a", "{atender} ofertas por", "abierto|dispuesto a escuchar ofertas|propuestas por?", "abierto|dispuesto|dispuestos a vender|traspasar|ceder a?", "{contemplar} .. venta|salida de|del", "{estudiar} .. venta|salida|cesión de|del", "{buscar} .. salida|acomodo|destino|comprador|equipo a|para|al", "{buscar} .. salida|acomodo|destino|comprador", "{dar} salida a|al", "{abrir} .. puerta|puertas a .. salida|marcha|venta de|del", "{abrir} la puerta de salida a|al", "{querer} vender|traspasar|ceder a|al?", "{poner} .. cartel de transferible|vende a|al?", "{poner} en el mercado|escaparate|disparadero a|al?", "{valorar}|{contemplar}|{estudiar}|{barajar} .. salida|venta|cesión|traspaso de|del", "{estar} en venta", "en venta", "{escuchar} ofertas|propuestas", "transferible", "no {contar} con", "no {contar.third} para", "no {contar} con .. para", "no cuenta con|para", "no {contar} con él|ella|el"]
- name: not_for_sale
  frame: sell
  core: rejected
  bare: rejected
  preps: {agent: player, of: player}
  patterns: ["intransferible", "no {estar} en venta", "{declarar} intransferible a?", "no {vender} a?", "no se {vender}", "no {contemplar} .. venta|salida|traspaso de|del", "no {querer} vender|traspasar|desprenderse a|de|del?", "no {tener} intención|intenciones de vender|traspasar|desprenderse|dejarlo a|de|del?", "no {pensar} vender|traspasar|en? a?", "no {escuchar} ofertas por", "se {remitir} a la cláusula de?", "se ha|han|había|habían|habría|haber {remitir.pp} a la cláusula de?", "{remitir} a la cláusula"]
- name: unlikely
  frame: none
  governs: doubt
  patterns: ["difícil|complicado|improbable que", "difícilmente", "descartado que", "lejos de"]
- name: pay_for
  frame: acquire
  core: advanced
  bare: interest
  preps: {goal: seller, agent: "player|buyer", of: "player|seller"}
  patterns: ["{pagar} .. <money>", "{abonar} .. <money>", "{desembolsar} .. <money>", "{pagar} .. <money> por", "{abonar} .. <money> por", "{desembolsar} .. <money> por"]
- name: pay
  frame: none
  patterns: ["{pagar}", "{abonar}", "{desembolsar}", "{ingresar}", "{tener} que pagar"]
- name: idle
  frame: none
  patterns: ["a las órdenes de|del", "no {encontrar} acomodo|destino|equipo en", "avanzada|avanzado en exclusiva", "avanzada|avanzado por <outlet>", "avanzada|avanzado por este diario|periódico|medio", "de la mano de|del", "{querer} ser|estar|ganar|seguir|decir|ver|hacer", "lo mismo|suyo|mejor|peor|largo|antes", "se {llevar} mal|bien", "{estar} cedido|cedida en|por|al|hasta", "{cerrar} el partido|grupo|año|marcador|encuentro", "{cerrar} la jornada|temporada|goleada|victoria", "la|su|alta|toda ficha", "fichas", "{dejar} fuera", "{dejar} al|a|en|sin|que|de|claro|clara|caer|escapar|ver|atado|huella|un|una|tras|buen|buena|mal", "{seguir} sin|siendo|con|vivo|adelante|su|sus|así|igual|trabajando|entrenando|creyendo|negociando|interesado", "{salir} airoso|campeón|bien|mal|reforzado", "{llegar} a la? final|semifinales|tiempo", "{volver} a ser|jugar|marcar|entrenar|ganar|perder|casa|la", "{quedar} fuera|patente|claro|en|con|por|catorce|dos|tres", "{jugar} en|con|de|contra|ante casa|gol", "{perder} en|ante|contra|por|la", "{querer} decir|ganar|seguir ganando", "{tener} contrato|vínculo", "{ganar}", "{poner} en|a|de marcha|punto|duda|juego", "opción|obligación|derecho de compra|recompra", "opción|obligación|derecho preferente|a compra", "cláusula de rescisión|liberación|compra", "cláusula", "{marcar} .. gol|goles|tantos", "{firmar} .. gol|goles|tantos|partidazo|actuación|partido|hat-trick|doblete|temporada|hora|empate|victoria|asistencias|asistencia", "un mercado de fichajes", "mercado de fichajes|invierno|verano", "venta del? entradas|estadio", "{ceder} el balón|terreno|espacios|puntos", "{pasar} reconocimiento|la_revisión", "{aceptar} .. rebaja|rebajarse|disculpas", "{presentar} .. querella|recurso|demanda|libro", "salida de balón|pelota|emergencia", "{llevar} .. semanas|meses|días|goles|partidos|años", "{acabar} contrato|vínculo|en|con", "{terminar} contrato|vínculo|en|con", "{hablar} de", "futura venta", "{vender} .. camisetas|entradas", "{ir} perdiendo|ganando", "{reforzar} la|el|su|sus", "{llamar} la atención", "{abrir} el marcador", "{buscar} el? gol|gol|empate|victoria", "{intentar} con", "{preparar} el|la partido|final|encuentro|temporada|duelo", "{recuperar} el? balón|la|sensaciones", "{perseguir} el título", "a cambio de|del .. <money>", "a cambio de <money>", "no|sin {incluir} .. opción|obligación", "{incluir} .. opción|obligación|variables|bonus|cláusula de", "bonus|variables incluidos|incluidas", "{volver} a entrenar|entrenarse|jugar|marcar|ser|casa|los|la|convocatoria|ganar|perder|liderar", "{volver} de|tras|después", "{firmar} .. arranque|inicio|racha|mejor|peor|remontada", "{mirar} a europa|la|el|su", "{llegar} al? final|descanso|minuto|partido|duelo|encuentro|derbi|clásico|parón", "{recuperar} a|al .. para la|el final|partido|duelo|encuentro", "{jugar} .. minutos|partido|final|encuentro|titular", "{querer} seguir_ganando|ser_titular|ser_importante|ser_protagonista", "{buscar} .. victoria|gol|empate|clasificación|remontada", "{preparar} .. partido|final|duelo|visita|choque", "{seguir} líder|líderes|segundo|invicto", "{dejar} la_portería_a_cero|el_balón|el_liderato", "{salir} .. inicio|titular|banquillo|césped", "{contar} con .. para el|la partido|final|duelo|once", "{dejar} en|a .. banquillo", "llegada|salida|marcha al|del banquillo|cargo de|del", "tras la salida|marcha de|del", "la llegada al banquillo de|del", "{acabar} en portazo", "es|era lo mejor para", "{querer.past} decir|desvelar|adelantar|responder", "{salir} a", "se ha ido a los|las", "hacerse cargo de", "se {hacer} cargo de una|parte|del|su salario|parte|ficha|sueldo", "{pasar} a|al cuartos|final|ataque", "se {ir} de .. rivales|rival|dos|tres", "se {ir} al descanso|vestuario|vestuarios|banquillo|suelo|córner", "se {ir.past} de|del .. rivales|rival|defensas", "se {quedar} a .. partido|paso|puntos|punto|metros|centímetros", "se {quedar} sin .. partido|premio|final|título|mundial", "se {quedar} en .. banquillo|casa|tierra", "{dejar} el|su|la campo|césped|terreno|puerta|banda|encuentro|partido|entrenamiento", "{cerrar} la|el|su|una remontada|goleada|marcador|cuenta|triunfo|victoria|círculo|jornada|vuelta", "{recibir} al|a <club>", "visita|visitará|visitó al|a|el|la?", "{llegar} desde|tras|con|forzado|justo|tarde|solo|atrás", "{seguir} con su plan|recuperación", "{continuar} en|con .. portería|once|racha|cabeza|plan|recuperación|lucha", "se {adelantar} con|por|en", "{salir} aplaudido|pitado|ovacionado|lesionado|del_campo|de_inicio|al_campo|desde", "{recuperar} a|al .. para .. derbi|clásico|copa|liga|partido", "{perder} a|al .. por_lesión|durante", "{firmar} un|una|el|dos|tres .. doblete|hat-trick|gol|goles|partidazo|tanto|diana|victoria|triunfo", "llevarse los|el|la", "se {llevar} los|el|la tres|triunfo|victoria|puntos|derbi|clásico|título|copa|peor", "{retirar} a|al", "{meter} a|al", "{dar} entrada a|al", "{confiar} en recuperar", "{acabar} expulsado|lesionado|líder|segundo|tercero|goleado", "{volver} a convocatoria|lista|once|titularidad", "{volver} a la convocatoria|lista|titularidad|victoria|senda|acción|competición", "{volver} al once|césped|trabajo|gol|triunfo|equipo|grupo|verde", "{regresar} al once|césped|trabajo|grupo|equipo|verde|banquillo", "{regresar} a la convocatoria|titularidad|competición", "{quedar} segundo|tercero|campeón|primero|a|eliminado|apeado", "{seguir} segundo|tercero|líder|cuarto|colista|invicto", "{seguir} en cabeza|racha|lo|puestos|zona|descenso|pie|forma|carrera", "el|la mercado|ventana|plazo|plantilla|plantel no|ya? se {cerrar}", "el|la mercado|ventana|plazo de fichajes|pases|verano|invierno|inscripción se? {cerrar}", "el|la mercado|ventana|plazo {cerrar.third}|{cerrar.future}", "el|la|su mercado|ventana|plantilla|plantel no|ya? está|estaba|estaría|queda|quedó|quedará? ya|casi|prácticamente? cerrado|cerrada", "{cerrar} el|la|su mercado|ventana|plantilla|plantel .|,", "{dar} por cerrado|cerrada el|la|su mercado|plantilla|plantel", "{sondear} el mercado", "moverse de cara|forma|manera|nuevo|inmediato"]
- name: keep
  frame: keep
  core: interest
  bare: interest
  governs: none
  patterns: ["{retener} a|al?", "{conservar} a|al", "{mantener} a|al", "{blindar}", "{atar} a|al .. hasta", "{contar} con", "{querer} contar con .. para"]
- name: stay
  frame: stay
  core: advanced
  bare: interest
  preps: {of: keeper}
  patterns: ["{seguir} en", "{seguir} .. vestido|vistiendo", "{seguir} .. temporada|año|temporadas en", "{continuar} en", "{continuar}", "{continuar} .. temporada|año en", "{permanecer} en", "se {quedar}", "se ha|han|había|habían|habría|haber {quedar.pp}", "se {quedar} en", "se ha|han|había|habían|habría|haber {quedar.pp} en", "quedarse en", "quedarse", "se {mantener} en", "se ha|han|había|habían|habría|haber {mantener.pp} en", "no se {mover} de|del?", "no se {mover}", "no {salir} de|del", "no se {marchar} de?", "no marcharse", "no {pedir} irse|marcharse|salir", "no {haber} pedido irse|marcharse|salir de|del?", "{prolongar} .. estancia en", "{cumplir} .. contrato con|en?", "continuidad|permanencia de|del|en"]
- name: renew
  frame: renew
  core: done
  bare: interest
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player, place: keeper}
  patterns: ["{renovar}", "{renovar} a|al", "{renovar} con|por|en", "{renovar} .. contrato|vínculo|compromiso con|de|del|por?", "{ampliar} .. contrato|vínculo|compromiso con|de|del?", "{prolongar} .. contrato|vínculo|compromiso con|de|del?", "{extender} .. contrato|vínculo|compromiso con|de|del?", "{firmar} .. renovación|ampliación|extensión con|de|del?", "{firmar} .. nuevo contrato|acuerdo con|hasta?", "{firmar} .. nuevo contrato con el", "{sellar} .. renovación con|de|del?", "{cerrar} .. renovación con|de|del?", "{anunciar} .. renovación de|del", "{oficializar} .. renovación de|del", "renovación|ampliación|prolongación|extensión de|del|con|por|hasta", "renovación|renovaciones", "nuevo contrato con|hasta?", "{blindar} a|al .. hasta", "{ampliar} .. contrato|vínculo|compromiso|vinculación con|hasta|de|del?", "{prolongar} .. vinculación|contrato con|hasta", "{prorrogar} .. contrato|vínculo", "{estampar} .. firma|rúbrica .. renovación|contrato", "{sellar} .. renovación|ampliación", "oficial .. renovación de|del", "{alargar} .. contrato|vínculo|estancia"]
- name: tie_down
  frame: renew
  core: done
  bare: interest
  behind: [hasta]
  preps: {goal: player}
  patterns: ["{blindar} a|al"]
- name: renew_talks
  frame: renew
  core: talks
  bare: talks
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player}
  patterns: ["{negociar} .. renovación|ampliación|nuevo_contrato de|del|con?", "negociaciones|conversaciones|contactos|reunión para|por .. renovación|ampliación|renovar de|del|a|con?", "{hablar} .. renovación de|del?", "{trabajar} en .. renovación|ampliación de|del?", "{tratar} .. renovación de|del?", "{abordar} .. renovación de|del?"]
- name: renew_near
  frame: renew
  core: advanced
  bare: advanced
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player}
  patterns: ["muy? cerca de renovar|ampliar con|su?", "{ultimar} .. renovación|ampliación de|del|con?", "{tener} .. renovación encarrilada|cerrada|hecha|avanzada", "renovación encarrilada|avanzada|cerca|próxima|inminente", "{renovar.future} con|hasta|por?", "{renovar.future}", "{encarrilar} .. renovación de|del", "a un paso de renovar|la_renovación con?", "muy? cerca de renovar|ampliar con|su|contrato?", "a punto de renovar|ampliar con|su|contrato?", "a un paso de renovar|ampliar con|su|contrato?", "muy? cerca de la|su renovación con?", "a punto de cerrar la|su renovación con|de|del?"]
- name: renew_refused
  frame: renew
  core: rejected
  bare: rejected
  preps: {agent: keeper, partner: keeper, of: "player|keeper"}
  patterns: ["{rechazar}|{declinar}|{desestimar} .. renovación|renovar|ampliación|ampliar", "{rechazar}|{declinar}|{desestimar} .. oferta|propuesta de renovación|ampliación de|del?", "{rechazar} .. oferta|propuesta de renovación de|del", "no {renovar.future}", "no {querer} renovar|ampliar con?", "no quiso|quiere renovar|ampliar con?", "no {aceptar} .. renovación|oferta de renovación", "{decir} que? no a la renovación", "no ha|había querido|aceptado renovar"]
- name: renew_agreed
  frame: renew
  core: agreed
  bare: agreed
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player}
  patterns: ["acuerdo para|por .. renovación|renovar|ampliar de|del|con|a?", "{llegar} a un acuerdo para|por .. renovación|renovar|ampliar de|del|con|a?", "{alcanzar}|{tener} .. acuerdo para|por .. renovación|renovar|ampliar de|del|con|a?"]
- name: offer_renewal
  frame: renew
  core: bid
  bare: bid
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player}
  patterns: ["{ofrecer} .. renovación|renovar|ampliación|nuevo_contrato a|al?", "{proponer} .. renovación|renovar|ampliación|nuevo_contrato a|al?", "oferta|propuesta de renovación de|del|a|al?"]
- name: agree
  frame: agree
  core: agreed
  governs: agree
  preps: {agent: "player|buyer", of: "player|seller", goal: buyer, between: any}
  patterns: ["{acordar} .. traspaso|cesión|fichaje|venta|salida|contrato|pase|incorporación de|del|por|con?", "{pactar} .. traspaso|cesión|fichaje|venta|salida|pase de|del|por|con?", "acuerdo total|cerrado|definitivo|completo|verbal con|por|para|entre?", "{cerrar} .. traspaso|cesión|fichaje|venta|pase|incorporación|contratación|operación|llegada|acuerdo|regreso|compra|préstamo de|del|por|con|para?", "{cerrar}", "{cerrar} con", "{cerrar} a|al", "{sellar} .. traspaso|cesión|fichaje|acuerdo|incorporación de|del|por|con?", "{tener} cerrado|atado|hecho a|al|el?", "{dar} por cerrado|hecho a|el|la?", "{atar} .. fichaje|a|al de|del?", "acuerdo cerrado|sellado|total", "todo acordado|cerrado|pactado|hecho entre|con|por|para?", "here we go", "{pasar} .. reconocimiento|revisión|chequeo|pruebas|exámenes médico|médica|médicas|médicos", "{pasar} .. reconocimiento médico|médicos con|en", "reconocimiento|revisión|chequeo médico|médica", "pruebas médicas", "{superar} .. reconocimiento|revisión médico|médica", "{ser} cuestión de horas|días", "darse la mano", "se {dar} la mano por?", "se ha|han|había|habían|habría|haber {dar.pp} la mano por?", "fumata blanca", "trato hecho", "{concretar} .. traspaso|fichaje|cesión|llegada de|del", "todo listo|cerrado|hecho para|con|entre?", "{quedar} cerrado|sellado|hecho|acordado", "operación cerrada|sellada|hecha", "{cerrar} .. incorporación|compra|venta|marcha|pase|préstamo|retorno|vuelta de|del|a|al|por|con", "es cosa hecha", "cosa hecha", "{estar} hecho|cerrado|listo", "solo|sólo {faltar} .. anuncio|firma|oficialidad|comunicado|reconocimiento", "a falta del anuncio|comunicado|oficialidad|reconocimiento", "a la espera del anuncio|comunicado|reconocimiento", "{viajar} .. para pasar|firmar|someterse", "someterse .. reconocimiento|pruebas|revisión", "se {someter} .. reconocimiento|pruebas|revisión", "{desbloquear} .. fichaje|traspaso|operación de|del", "{aterrizar} .. para firmar|pasar|cerrar", "{estampar} .. firma", "será anunciado|oficial|presentado", "{quedar} cerrado|acordado|sellado"]
- name: arrange
  frame: agree
  core: advanced
  bare: interest
  alone: advanced
  governs: near
  preps: {of: player}
  patterns: ["{arreglar} con", "{arreglar.pp} con", "{arreglar} .. contrato|vínculo con"]
- name: accord
  frame: agree
  core: agreed
  alone: advanced
  governs: agree
  preps: {agent: "player|buyer", of: "player|seller", goal: buyer, between: any}
  patterns: ["{llegar} a un .. acuerdo con|por|para|sobre?", "{alcanzar} .. acuerdo con|por|para|sobre?", "{tener} .. acuerdo con|por|para?", "{tener} .. acuerdo cerrado|total|verbal|definitivo con|por|para?", "acuerdo con|por|para|entre", "acuerdo", "{acordar}", "{acordar} con", "{pactar}", "{tener} todo acordado|pactado|cerrado|hecho|atado con?", "hay acuerdo con|entre|por|para?", "ya hay acuerdo con|entre|por|para?", "{cerrar} .. acuerdo con|por|para?", "de acuerdo con|en|para", "entenderse con", "se {entender} con", "{comprometer} con", "comprometido|comprometida con", "apalabrado|apalabrada con"]
- name: accord_part
  frame: agree
  core: advanced
  governs: near
  preps: {agent: "player|buyer", of: "player|seller", goal: buyer, between: any}
  patterns: ["principio de acuerdo con|entre|por|para?", "{alcanzar}|{tener}|{llegar} .. principio de acuerdo con|por|para|entre?", "acuerdo de principio con|por|entre?", "acuerdo verbal con|por|entre?", "preacuerdo con|por|entre|para?", "{acordar} de palabra con|por?"]
- name: agree_fee
  frame: agree
  core: advanced
  governs: near
  preps: {agent: "player|buyer", of: "player|seller"}
  patterns: ["{acordar} .. precio|cifra|cantidad con|por|de|del?", "{pactar} .. precio|cifra|cantidad con|por|de|del?", "acuerdo entre clubes por?"]
- name: complete
  frame: none
  governs: complete
  patterns: ["{confirmar}", "{confirmar} el|la", "{anunciar}", "{anunciar} el|la", "{oficializar}", "{oficializar} el|la", "{hacer} oficial el|la", "{completar}", "{culminar}", "{comunicar}", "{presentar} el|la", "{acabar.third} de", "oficial", "{hacer} oficial", "{hacer} oficial .. el|la", "{rubricar}", "{formalizar}"]
- name: allow
  frame: none
  governs: can
  control: object
  patterns: ["{permitir}", "{animar} a", "{obligar} a", "{ayudar} a", "{dejar} que"]
- name: succeed
  frame: succeed
  core: done
  bare: interest
  role: coach
  preps: {of: "coach|buyer", goal: "coach|buyer", place: buyer}
  patterns: ["{sustituir} a|al", "{suceder} a|al", "{relevar} a|al", "{reemplazar} a|al", "{tomar} el relevo de|del", "{coger} el relevo de|del", "{dirigir} .. a|al", "{ser} el nuevo|próximo entrenador|técnico de|del", "{ser} nuevo|próximo? entrenador|técnico de|del", "{ser} el? entrenador|técnico de|del", "nuevo|próximo entrenador|técnico|seleccionador de|del", "sentarse en .. banquillo de|del", "se {sentar} en .. banquillo de|del", "se ha|han|había|habían|habría|haber {sentar.pp} en .. banquillo de|del", "{ocupar} .. banquillo de|del", "hacerse cargo de|del", "se {hacer} cargo de|del", "se ha|han|había|habían|habría|haber {hacer.pp} cargo de|del", "{coger} las riendas de|del", "{tomar} las riendas de|del", "por el banquillo de|del", "para el banquillo de|del", "el banquillo de|del", "{asumir} en", "{asumir} como .. entrenador|técnico|dt de|del|en"]
- name: rival
  frame: rival
  core: interest
  patterns: ["competencia|rivalidad de|del|con", "adelantarse a|al", "se {adelantar} a|al", "se ha|han|había|habían|habría|haber {adelantar.pp} a|al", "{tener} .. competencia de|del", "{competir} con", "{pelear} con", "{rivalizar} con", "por delante de|del", "{ganar} la partida|carrera a|al", "{superar} a|al"]
- name: swap
  frame: swap
  core: interest
  patterns: ["{incluir} a|al .. operación|trueque|intercambio", "{incluir} a|al", "trueque|intercambio|cambio de cromos con|de|por?", "como parte de_la_operación|del_trato|del_pago", "{entrar} en la operación", "moneda de cambio", "a cambio de|del un? jugador|futbolista", "{incluir} a|al .. en .. operación|trueque|intercambio|traspaso", "{entrar} en la_operación|el_trueque de|del?", "como moneda de cambio|parte", "intercambio|trueque entre|de"]
# Without agree_part: the entry is called `accord_part`.

frames:
- {text: 'Iker Valdemoros ha pedido al Sevilla que le deje marchar{}.', kind: exit, from: Sevilla, stage: interest}
- {text: 'El Valencia escuchará ofertas por Iker Valdemoros{}.', kind: exit, from: Valencia, stage: interest}
- {text: 'Iker Valdemoros podría hacer las maletas y dejar el Villarreal{}.', kind: exit, from: Villarreal, stage: interest}
- {text: 'El Betis se plantea desprenderse de Iker Valdemoros{}.', kind: exit, from: Real Betis, stage: interest}
- {text: 'El Sevilla quiere dar salida a Iker Valdemoros{}.', kind: exit, from: Sevilla, stage: interest}
- {text: 'La etapa de Iker Valdemoros en el Valencia podría tocar a su fin{}.', kind: exit, from: Valencia, stage: interest}
- {text: 'Iker Valdemoros, centrocampista del Villarreal, busca cambiar de aires{}.', kind: exit, from: Villarreal, stage: interest}
- {text: 'El Betis no descarta hacer caja con Iker Valdemoros{}.', kind: exit, from: Real Betis, stage: interest}
- {text: 'Iker Valdemoros sopesa abandonar la disciplina del Sevilla{}.', kind: exit, from: Sevilla, stage: interest}
- {text: 'Iker Valdemoros negocia con el Valencia su marcha{}.', kind: exit, from: Valencia, stage: talks}
- {text: 'El Villarreal y los agentes de Iker Valdemoros ya conversan sobre una salida{}.', kind: exit, from: Villarreal, stage: talks}
- {text: 'Iker Valdemoros está a un paso de despedirse del Betis{}.', kind: exit, from: Real Betis, stage: advanced}
- {text: 'El Sevilla ultima la salida de Iker Valdemoros{}.', kind: exit, from: Sevilla, stage: advanced}
- text: Iker Valdemoros tiene pie y medio fuera del Valencia{}.
  kind: exit
  from: Valencia
  stage: advanced
  without: [time]
- {text: 'El Villarreal y Iker Valdemoros han acordado separar sus caminos{}.', kind: exit, from: Villarreal, stage: agreed}
- {text: 'Iker Valdemoros ha pactado su adiós al Betis{}.', kind: exit, from: Real Betis, stage: agreed}
- text: Iker Valdemoros ya no es jugador del Sevilla{}.
  kind: exit
  from: Sevilla
  stage: done
  without: [time]
- text: El Valencia ha hecho oficial la marcha de Iker Valdemoros{}.
  kind: exit
  from: Valencia
  stage: done
  without: [time]
- {text: 'El Villarreal rechaza la petición de Iker Valdemoros de salir{}.', kind: exit, from: Villarreal, stage: rejected}
- {text: 'El agente de Iker Valdemoros desmiente que vaya a irse del Betis{}.', kind: exit, from: Real Betis, stage: denied}
- text: El Sevilla quiere blindar a Iker Valdemoros{}.
  kind: stay
  club: Sevilla
  stage: interest
  without: [time]
- text: Iker Valdemoros desea seguir vistiendo la camiseta del Valencia{}.
  kind: stay
  club: Valencia
  stage: interest
  without: [time]
- text: El Villarreal pretende retener a Iker Valdemoros{}.
  kind: stay
  club: Villarreal
  stage: interest
  without: [time]
- text: El Betis ya se ha sentado con Iker Valdemoros para hablar de su continuidad{}.
  kind: stay
  club: Real Betis
  stage: talks
  without: [time]
- text: Iker Valdemoros negocia la ampliación de su contrato con el Sevilla{}.
  kind: stay
  club: Sevilla
  stage: talks
  without: [time]
- text: El Valencia ha trasladado a Iker Valdemoros una oferta de renovación{}.
  kind: stay
  club: Valencia
  stage: bid
  without: [time]
- text: Iker Valdemoros tiene sobre la mesa una propuesta del Villarreal para ampliar su vínculo{}.
  kind: stay
  club: Villarreal
  stage: bid
  without: [time]
- text: La renovación de Iker Valdemoros con el Betis está a falta de flecos{}.
  kind: stay
  club: Real Betis
  stage: advanced
  without: [time]
- text: El Sevilla tiene muy cerca la continuidad de Iker Valdemoros{}.
  kind: stay
  club: Sevilla
  stage: advanced
  without: [time]
- text: Acuerdo total entre el Valencia y Iker Valdemoros para seguir juntos{}.
  kind: stay
  club: Valencia
  stage: agreed
  without: [time]
- text: Iker Valdemoros ha acordado prolongar su contrato con el Villarreal{}.
  kind: stay
  club: Villarreal
  stage: agreed
  without: [time]
- text: Iker Valdemoros ha rubricado su renovación con el Betis{}.
  kind: stay
  club: Real Betis
  stage: done
  without: [time]
- text: El Sevilla anuncia la ampliación del contrato de Iker Valdemoros{}.
  kind: stay
  club: Sevilla
  stage: done
  without: [time]
- text: 'Oficial: el Valencia renueva a Iker Valdemoros{}.'
  kind: stay
  club: Valencia
  stage: done
  without: [time]
- text: Iker Valdemoros da calabazas a la oferta de renovación del Villarreal{}.
  kind: stay
  club: Villarreal
  stage: rejected
  without: [time]
- text: Iker Valdemoros se niega a extender su vinculación con el Betis{}.
  kind: stay
  club: Real Betis
  stage: rejected
  without: [time]
parts:
  time:
  - {text: en la ventana invernal, window: 2026-winter}
  - {text: este próximo enero, window: 2026-winter}
  - {text: en el mercado de invierno, window: 2026-winter}
  - {text: el verano que viene, window: 2026-summer}
  - {text: cuando acabe el presente curso, window: 2026-summer}
  - {text: en el verano de 2027, window: 2027-summer}
  neutral:
  - {text: tras semanas de rumores}
  - {text: tras el relevo en el banquillo}
  - {text: pese a un arranque irregular}
  - {text: contra todo pronóstico}
  - {text: por motivos deportivos}
  - {text: después de una larga reflexión}
  - {text: sin hacer ruido}
  - {text: para sorpresa de la afición}
  - {text: en plena reestructuración de la entidad}
  - {text: al margen de los últimos resultados}
  - {text: tras unos meses convulsos}
  - {text: en un giro inesperado}

frames:
- {text: 'Tiago Valadrim pediu ao Benfica para ser negociado{}.', kind: exit, from: Benfica, stage: interest}
- {text: 'O FC Porto admite ouvir propostas por Tiago Valadrim{}.', kind: exit, from: Porto, stage: interest}
- {text: 'Tiago Valadrim pode fazer as malas e deixar o Flamengo{}.', kind: exit, from: Flamengo, stage: interest}
- {text: 'O Palmeiras cogita abrir mão de Tiago Valadrim{}.', kind: exit, from: Palmeiras, stage: interest}
- {text: 'O Benfica pondera desfazer-se de Tiago Valadrim{}.', kind: exit, from: Benfica, stage: interest}
- {text: 'O ciclo de Tiago Valadrim no FC Porto pode chegar ao fim{}.', kind: exit, from: Porto, stage: interest}
- {text: 'Tiago Valadrim, do Flamengo, quer respirar novos ares{}.', kind: exit, from: Flamengo, stage: interest}
- {text: 'O Palmeiras pretende fazer caixa com Tiago Valadrim{}.', kind: exit, from: Palmeiras, stage: interest}
- {text: 'Tiago Valadrim equaciona abandonar o Benfica{}.', kind: exit, from: Benfica, stage: interest}
- {text: 'Tiago Valadrim está a negociar a saída do FC Porto{}.', kind: exit, from: Porto, stage: talks}
- {text: 'O Flamengo e o estafe de Tiago Valadrim conversam sobre uma saída{}.', kind: exit, from: Flamengo, stage: talks}
- {text: 'Tiago Valadrim está prestes a se despedir do Palmeiras{}.', kind: exit, from: Palmeiras, stage: advanced}
- {text: 'O Benfica ultima a saída de Tiago Valadrim{}.', kind: exit, from: Benfica, stage: advanced}
- {text: 'Tiago Valadrim está a um passo de dizer adeus ao FC Porto{}.', kind: exit, from: Porto, stage: advanced}
- {text: 'O Flamengo e Tiago Valadrim chegaram a acordo para seguir caminhos diferentes{}.', kind: exit, from: Flamengo, stage: agreed}
- {text: 'Tiago Valadrim acertou sua saída do Palmeiras{}.', kind: exit, from: Palmeiras, stage: agreed}
- text: Tiago Valadrim já não é jogador do Benfica{}.
  kind: exit
  from: Benfica
  stage: done
  without: [time]
- text: O FC Porto oficializou a saída de Tiago Valadrim{}.
  kind: exit
  from: Porto
  stage: done
  without: [time]
- {text: 'O Flamengo recusou o pedido de Tiago Valadrim para sair{}.', kind: exit, from: Flamengo, stage: rejected}
- {text: 'O empresário de Tiago Valadrim nega que o atleta vá deixar o Palmeiras{}.', kind: exit, from: Palmeiras, stage: denied}
- text: O Benfica quer segurar Tiago Valadrim{}.
  kind: stay
  club: Benfica
  stage: interest
  without: [time]
- text: Tiago Valadrim deseja continuar ao serviço do FC Porto{}.
  kind: stay
  club: Porto
  stage: interest
  without: [time]
- text: O Flamengo pretende manter Tiago Valadrim no elenco{}.
  kind: stay
  club: Flamengo
  stage: interest
  without: [time]
- text: O Palmeiras abriu conversas para estender o vínculo de Tiago Valadrim{}.
  kind: stay
  club: Palmeiras
  stage: talks
  without: [time]
- text: Tiago Valadrim está a negociar a continuidade no Benfica{}.
  kind: stay
  club: Benfica
  stage: talks
  without: [time]
- text: O FC Porto apresentou a Tiago Valadrim uma proposta de renovação{}.
  kind: stay
  club: Porto
  stage: bid
  without: [time]
- text: Tiago Valadrim tem em mãos uma oferta do Flamengo para ampliar o contrato{}.
  kind: stay
  club: Flamengo
  stage: bid
  without: [time]
- text: O Palmeiras encaminhou a renovação de Tiago Valadrim{}.
  kind: stay
  club: Palmeiras
  stage: advanced
  without: [time]
- text: A renovação de Tiago Valadrim com o Benfica está presa por detalhes{}.
  kind: stay
  club: Benfica
  stage: advanced
  without: [time]
- text: Há acordo total entre o FC Porto e Tiago Valadrim para prolongar a ligação{}.
  kind: stay
  club: Porto
  stage: agreed
  without: [time]
- text: Tiago Valadrim chegou a um acordo para permanecer no Flamengo{}.
  kind: stay
  club: Flamengo
  stage: agreed
  without: [time]
- text: O Palmeiras anunciou a prorrogação do contrato de Tiago Valadrim{}.
  kind: stay
  club: Palmeiras
  stage: done
  without: [time]
- text: Tiago Valadrim rubricou a renovação com o Benfica{}.
  kind: stay
  club: Benfica
  stage: done
  without: [time]
- text: 'Oficial: Tiago Valadrim renovou pelo FC Porto{}.'
  kind: stay
  club: Porto
  stage: done
  without: [time]
- text: Tiago Valadrim disse não à proposta de renovação do Flamengo{}.
  kind: stay
  club: Flamengo
  stage: rejected
  without: [time]
- text: Tiago Valadrim se recusa a estender o contrato com o Palmeiras{}.
  kind: stay
  club: Palmeiras
  stage: rejected
  without: [time]
parts:
  time:
  - {text: já em janeiro, window: 2026-winter}
  - {text: no mercado de inverno europeu, window: 2026-winter}
  - {text: na janela de janeiro, window: 2026-winter}
  - {text: no próximo verão europeu, window: 2026-summer}
  - {text: em julho de 2026, window: 2026-summer}
  - {text: no verão europeu de 2027, window: 2027-summer}
  neutral:
  - {text: após semanas de especulação}
  - {text: depois da troca de treinador}
  - {text: apesar dos resultados irregulares}
  - {text: contra todas as expectativas}
  - {text: por razões técnicas}
  - {text: após longa reflexão}
  - {text: sem grande alarde}
  - {text: para surpresa de muitos}
  - {text: em plena reestruturação do clube}
  - {text: num ambiente de tensão}
  - {text: depois de meses conturbados}
  - {text: numa reviravolta inesperada}

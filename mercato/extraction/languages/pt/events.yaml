# Words that stand for a step of a transfer. The keys are those of English; see there. Of this language's own:
#   preps         a preposition's role -> the part of what it governs, where the frame says otherwise
#   unaccusative  its participle with "ser" is no passive
- name: sign
  frame: acquire
  core: done
  bare: interest
  preps: {goal: seller, of: "player|seller", partner: seller, agent: "player|buyer"}
  patterns:
    - "{contratar}"
    - "{comprar}"
    - "{adquirir}"
    - "{recrutar}"
    - "{repatriar}"
    - "{resgatar}"
    - "{captar}"
    - "{fisgar}"
    - "{amarrar}"
    - "{trazer}"
    - "{tirar} ao|à|aos|às"
    - "{roubar} ao|à|aos|às"
    - "{garantir.third}|{garantir.past}|{garantir.inf}|{garantir.future}"
    - "{garantir} .. contratação|reforço|aquisição|chegada|empréstimo|assinatura de|do|da|dos|das"
    - "{assegurar.third}|{assegurar.past}|{assegurar.inf}|{assegurar.future}"
    - "{assegurar} .. contratação|reforço|aquisição|chegada|empréstimo|assinatura de|do|da|dos|das"
    - "se? {reforçar} com"
    - "{conseguir} .. contratação|empréstimo|cedência de|do|da|dos|das"
    - "{obter} .. contratação|empréstimo|cedência de|do|da|dos|das"
    - "{receber} .. por|como empréstimo|reforço"
    - "{exercer}|{acionar} .. opção de compra por|pelo|pela|de|do|da?"
    - "{exercer}|{acionar} .. opção de compra"
    - "{acionar}|{bater}|{depositar}|{pagar}|{executar} .. cláusula|multa"
    - "{acionar}|{bater}|{depositar}|{pagar}|{executar} .. cláusula|multa de rescisão"
    - "{acionar}|{bater}|{depositar}|{pagar}|{executar} .. multa rescisória"
    - "{ter} .. como reforço"
    - "{contar} com .. reforço"
    - "{apresentar} .. reforço"
    - "{tirar}"
    - "{desviar}"
    - "{exercer}|{acionar} .. opção de|do|da|dos|das|por|pelo"
# Entered in the Brazilian federation's list of registrations.
- name: enrol
  frame: acquire
  core: done
  bare: agreed
  behind: ["bid"]
  patterns: ["{regularizar}"]
- name: hire
  frame: acquire
  core: done
  bare: interest
  role: coach
  patterns: ["{nomear}", "{contratar} .. para treinador|técnico", "{anunciar} .. como|novo treinador|técnico", "{escolher} .. para treinador|técnico|comandar|orientar"]
- name: signing
  frame: acquire
  core: done
  bare: interest
  noun: true
  preps: {of: "player|buyer", goal: seller, agent: "player|buyer", source: seller, partner: seller, place: buyer}
  patterns: ["contratação|contratações|aquisição|compra|recrutamento|assinatura de|do|da|dos|das", "contratação|aquisição|compra", "operação|dossiê|negócio", "operação|negócio por|pelo|pela", "reforço"]
- name: arrival
  frame: join
  core: done
  bare: interest
  noun: true
  preps: {of: player, place: buyer, agent: player}
  patterns: ["chegada|transferência|ida|mudança|regresso|retorno|volta|ingresso|passagem|empréstimo|cedência|vinda", "chegada|transferência|ida|mudança|regresso|retorno|volta|ingresso|empréstimo|cedência|vinda de|do|da|dos|das", "chegada|transferência|ida|mudança|regresso|retorno|volta|empréstimo|cedência ao|à|aos|às|para", "próximo|possível|novo|provável destino", "destino", "próximo clube"]
- name: want
  frame: pursue
  core: interest
  governs: plan
  preps: {agent: "player|buyer", of: "player|buyer", place: player, partner: player, about: player, goal: player, for: player}
  patterns:
    - "{querer}"
    - "{querer} contar com"
    - "{desejar}"
    - "{pretender}"
    - "{procurar}"
    - "{buscar}"
    - "{tentar}"
    - "{tentar} .. contratação|chegada|empréstimo|compra|regresso de|do|da|dos|das"
    - "{sonhar} com"
    - "{esperar}"
    - "{aguardar}"
    - "{pensar} em|no|na"
    - "{ponderar}"
    - "{ponderar} .. contratação|possibilidade|investida|regresso de|do|da|dos|das"
    - "{estudar}"
    - "{estudar} .. contratação|possibilidade|proposta|hipótese de|do|da|dos|das?"
    - "{cogitar}"
    - "{considerar}"
    - "{avaliar}"
    - "{avaliar} .. contratação|possibilidade|nome|situação de|do|da|dos|das"
    - "{analisar}"
    - "{planear}|{planejar}"
    - "{preparar}"
    - "{preparar} .. proposta|oferta|investida|ofensiva|ataque por|pelo|pela|para|a|ao|de|do|da|dos|das?"
    - "{observar}"
    - "{vigiar}"
    - "{monitorar}|{monitorizar}"
    - "{monitorar}|{monitorizar}|{acompanhar}|{seguir} .. situação|evolução|passos|desempenho de|do|da|dos|das"
    - "{acompanhar}"
    - "{acompanhar} de perto"
    - "{seguir}"
    - "{seguir} com|de atenção|perto|interesse"
    - "{seguir} atento|interessado a|em|ao|no?"
    - "{cobiçar}"
    - "{namorar}"
    - "{cortejar}"
    - "{mirar}"
    - "{mirar} .. contratação de|do|da|dos|das"
    - "{mapear}"
    - "{almejar}|{ambicionar}"
    - "{visar}"
    - "{apontar} .. a|ao|à|baterias"
    - "{apostar} em|no|na"
    - "{insistir} em|no|na|por|pelo|com"
    - "{insistir} .. contratação de|do|da|dos|das"
    - "{investir} em|no|na|por|pelo"
    - "{priorizar}"
    - "{apreciar}"
    - "{apreciar} .. qualidades|perfil de|do|da|dos|das"
    - "{avançar} por|pelo|pela|para|com"
    - "{avançar} com .. proposta|oferta"
    - "{acelerar} por|pelo|para"
    - "{trabalhar} para|pela|na"
    - "{pressionar} por|para"
    - "{lutar}|{brigar}|{concorrer}|{disputar}|{competir} por|pelo|pela|pela?"
    - "{disputar}"
    - "na|em luta|corrida|briga|disputa por|pelo|pela"
    - "na|em luta|corrida|briga|disputa"
    - "corrida|disputa|luta|briga|leilão por|pelo|pela"
    - "{entrar} na corrida|disputa|briga por|pelo|pela"
    - "{liderar} .. corrida por|pelo|pela"
    - "em pole position"
    - "na|em pole|frente"
    - "na dianteira por|pelo"
    - "favorito|favoritos a|à contratar|contratação"
    - "interessado|interessada|interessados|interessadas"
    - "interessado|interessada|interessados|interessadas em|no|na|nos"
    - "se? {interessar} por|pelo|pela"
    - "{interessar} por|pelo|pela"
    - "{mostrar}|{demonstrar}|{manifestar}|{ter} .. interesse em|no|na|por|pelo"
    - "{mostrar}|{demonstrar}|{manifestar}|{ter} .. interesse"
    - "{ter} .. na|em|no mira|radar|agenda|lista|carteira"
    - "{ter} .. debaixo de olho"
    - "de|com olho|olhos em|no|na"
    - "{estar} de olho em|no|na"
    - "{colocar}|{pôr} .. na|no mira|radar|lista|topo"
    - "{ver} com bons olhos"
    - "{ver} em .. alvo|reforço|solução"
    - "{gostar} de|do|da"
    - "{gostar} muito de|do"
    - "{olhar} para"
    - "atento|atenta|atentos a|ao|à|aos"
    - "atento|atentos"
    - "no encalço de|do"
    - "na peugada|pista de|do"
    - "à procura de|do"
    - "disposto|disposta|dispostos a"
    - "pronto|pronta|prontos para|a"
    - "preparado|preparados para"
    - "determinado|determinados|decidido|decididos|empenhado|empenhados em|a"
    - "{ter} .. intenção de"
    - "a intenção é"
    - "{precisar}|{necessitar} de"
    - "{voltar} à carga por|pelo|com|para?"
    - "{sonhar}"
    - "{fazer} .. investida por|pelo"
    - "nova investida|ofensiva por|pelo|para?"
    - "plano|planos para"
    - "{abrir} .. portas a"
    - "{identificar}"
    - "{identificar} .. alvo|reforço"
    - "{referenciar}"
    - "{listar}"
    - "{contar} com"
    - "{aceitar.cond}"
    - "{planejar}"
    - "{equacionar}"
- name: interest
  frame: interest
  core: interest
  noun: true
  governs: plan
  preps: {of: "player|buyer", place: player, agent: "player|buyer"}
  patterns: ["interesse", "interesse em|no|na|por|pelo|pela", "interesse de|do|da|dos|das", "investida|investidas|assédio|cobiça|ofensiva", "investida|ofensiva por|pelo", "assédio de|do|da|dos|das", "intenção|ideia|desejo|plano|objetivo|vontade|prioridade|tentativa de|do|da|dos|das|é?", "grande|principal|prioritário|maior alvo", "alvo|prioridade|preferido|desejo|sonho de|do|da|dos|das", "sonho de consumo de|do|da|dos|das?", "mira de|do|da|dos|das?"]
- name: player_wants
  frame: join
  core: interest
  bare: interest
  unaccusative: true
  preps: {goal: buyer, of: buyer, place: buyer, agent: buyer}
  patterns: ["{querer}|{desejar}|{preferir} jogar|ir|voltar|regressar|atuar|rumar|retornar|assinar no|na|em|nos|ao|à|aos|às|para|pelo|pela", "{sonhar} em|com jogar|voltar|defender|atuar|vestir|regressar no|na|em|nos|ao|à|aos|às|a?", "{preferir}", "{dar} .. prioridade|preferência ao|à|aos|às", "{priorizar} .. ao|à|aos|às?", "{ver} com bons olhos .. mudança|ida|regresso|transferência|retorno ao|à|aos|às|para", "aberto|abertura|disponível a|para .. regressar|ir|voltar|jogar|transferência ao|à|aos|às|para|no|na|em|nos?", "agrada-lhe", "{aceitar.cond} .. ao|à|aos|às"]
- name: liked
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  preps: {goal: buyer, place: buyer, of: "player|buyer"}
  patterns: ["{agradar}", "{agradar} .. ao|à|aos|às", "{interessar}", "{interessar} .. ao|à|aos|às", "{encantar}", "{atrair} .. interesse|atenções|olhares de|do|da|dos|das", "{despertar} .. interesse|cobiça|atenção|atenções de|do|da|dos|das|no|na|em|nos", "{despertar} .. interesse|cobiça", "do agrado de|do|da|dos|das", "bem visto no|na|em|nos|por|pelo", "bem cotado no|na|em|nos", "com mercado no|na|em|nos", "{ter} .. pretendentes|mercado|interessados"]
- name: may
  frame: none
  governs: can
  patterns: ["{poder}", "não vai|vão dificultar|impedir|travar|barrar", "talvez", "possibilidade|chance|hipótese|hipóteses de", "capaz|capazes de", "em condições de", "livre para", "candidato|candidatos a", "arrisca-se a", "admite|admitem"]
- name: will
  frame: none
  governs: sure
  patterns: ["{dever}", "vai|vão", "irá|irão", "será|serão", "prestes a", "destinado a", "esperado|esperada no|na|em|nos|em", "é|está esperado|aguardado no|na|em|nos|em|para", "em vias de", "tudo indica|aponta que|para?", "salvo surpresa|reviravolta", "por salvo"]
- name: near
  frame: none
  governs: near
  patterns: ["perto|próximo|próxima|próximos|pertinho|iminente de", "perto|próximo|próxima|próximos|pertinho|iminente de um acordo|acerto?", "a um passo de", "a ponto de", "prestes a", "na iminência de", "em fase final", "em vias de", "faltam|falta .. detalhes|pormenores", "{ultimar}", "{ultimar} .. pormenores|detalhes", "{acertar} .. pormenores|detalhes|últimos|derradeiros", "{encaminhar}", "{alinhavar}", "bem? encaminhado|encaminhada|alinhavado|alinhavada", "{aproximar} de", "se {aproximar} de"]
- name: near_club
  frame: join
  core: advanced
  bare: advanced
  governs: near
  unaccusative: true
  preps: {of: buyer, goal: buyer, partner: buyer, place: buyer, agent: buyer, source: buyer}
  patterns: ["perto|próximo|próxima|próximos|pertinho|iminente", "perto|próximo|próxima|próximos|pertinho|iminente de|do|da|dos|das", "perto|próximo|próxima|próximos|pertinho|iminente de um? acordo|acerto|retorno|regresso|transferência|mudança com|ao|à|aos|às|para", "perto|próximo|próxima|próximos|pertinho|iminente de ser|se_tornar jogador|reforço de|do|da|dos|das", "perto|próximo|próxima|próximos|pertinho|iminente de reforçar", "perto|próximo|próxima|próximos|pertinho|iminente de reforçar de|do|da|dos|das?", "a um passo", "a um passo de|do|da|dos|das", "a um passo de ser|se_tornar jogador|reforço de|do|da|dos|das", "{aproximar} de|do|da|dos|das", "se {aproximar} de|do|da|dos|das", "de|com malas aviadas|prontas para|rumo", "a caminho de|do|da|dos|das", "com um pé no|na|em|nos", "com os? dois? pés? no|na|em|nos", "de saída para", "na rota de|do|da|dos|das", "encaminhado para|com|ao|à|aos|às", "{ser.future} reforço|jogador de|do|da|dos|das", "{ser.future} o? novo|próximo reforço|jogador de|do|da|dos|das", "vai ser o? novo|próximo? reforço|jogador de|do|da|dos|das", "próximo|futuro reforço|jogador|clube de|do|da|dos|das", "{jogar.future} no|na|em|nos|por|pelo", "vai .. jogar|atuar|representar|vestir|defender|alinhar no|na|em|nos|por|pelo|pela?", "{representar.future}|{vestir.future}|{defender.future}", "vai reforçar", "{reforçar.future}", "é para fechar", "dado como certo no|na|em|nos"]
- name: next_coach
  frame: join
  core: advanced
  bare: advanced
  role: coach
  unaccusative: true
  preps: {of: buyer, goal: buyer}
  patterns: ["{ser.future} o? novo|próximo? treinador|técnico|selecionador de|do|da|dos|das", "vai ser o? novo|próximo? treinador|técnico|selecionador de|do|da|dos|das", "próximo|futuro treinador|técnico|selecionador de|do|da|dos|das", "vai treinar|orientar|comandar", "{treinar.future}|{orientar.future}|{comandar.future}", "vai assumir .. comando de|do|da|dos|das"]
- name: new_coach
  frame: join
  core: done
  bare: done
  role: coach
  unaccusative: true
  preps: {of: buyer, goal: buyer}
  patterns: ["é o? novo treinador|técnico|selecionador|comandante de|do|da|dos|das", "é treinador|técnico de|do|da|dos|das", "novo treinador|técnico|selecionador|comandante de|do|da|dos|das", "{assumir} .. comando de|do|da|dos|das", "assume|assumiu o|a? <club>", "como novo? treinador|técnico de|do|da|dos|das"]
- name: now_of
  frame: join
  core: done
  bare: done
  unaccusative: true
  preps: {of: buyer}
  patterns: ["é|são já? novo? reforço|jogador|atleta|dragão|leão|avançado|atacante|zagueiro|central|volante|médio|goleiro|lateral|extremo de|do|da|dos|das", "é o novo? reforço|jogador|atleta|avançado|atacante|zagueiro|central|volante|médio|goleiro|lateral|extremo|camisa de|do|da|dos|das", "é o mais? recente reforço|contratação de|do|da|dos|das", "é oficialmente|agora|já jogador|reforço de|do|da|dos|das", "novo|mais reforço|jogador|avançado|atacante|zagueiro|central|volante|médio|goleiro|lateral|extremo|guarda-redes de|do|da|dos|das", "é um? reforço de|do|da|dos|das", "é o primeiro|segundo|terceiro|quarto|quinto reforço de|do|da|dos|das"]
- name: talks_to
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {agent: "player|any", of: "player|any", goal: "player|any", about: player, place: player}
  patterns:
    - "negociações|conversas|contactos|contatos|conversações|tratativas|contacto|contato|reunião|reuniões|diálogo|sondagem|sondagens|consulta|abordagem|negociação"
    - "negociações|conversas|contactos|contatos|conversações|tratativas|contacto|contato|reunião|diálogo|sondagem|consulta|abordagem|negociação com|por|pelo|pela|para|entre|sobre|de|do|da|dos|das"
    - "em|nas negociações|conversas|contacto|contactos|tratativas com|por|pelo|pela|para?"
    - "{negociar}"
    - "{negociar} com|por|pelo"
    - "{negociar} .. contratação|chegada|transferência|compra|empréstimo|venda|regresso|retorno de|do|da|dos|das"
    - "{conversar} com"
    - "{falar} com"
    - "{dialogar} com"
    - "se? {reunir} .. com"
    - "{reunir} com"
    - "{contactar}|{contatar}"
    - "{abordar}"
    - "{sondar}"
    - "{consultar}"
    - "{perguntar} por|pelo|pela"
    - "{procurar} .. representantes|estafe|staff|empresário de|do|da|dos|das"
    - "{fazer}|{realizar} .. consulta|sondagem|contato|contacto|sondagens|abordagem por|pelo|pela|sobre|ao|à|aos|às|com"
    - "{fazer}|{realizar} .. consulta|sondagem|contato|contacto|abordagem"
    - "{iniciar}|{abrir}|{retomar}|{manter}|{ter} .. negociações|conversas|contactos|conversações|tratativas|contatos|negociação com|por|pelo|pela|para"
    - "{iniciar}|{abrir}|{retomar}|{manter}|{ter} .. negociações|conversas|contactos|conversações|tratativas|contatos|negociação"
    - "{entrar} em contacto|contato|negociações com"
    - "{entrar} em contacto|contato"
    - "{pedir}|{recolher}|{buscar} .. informações sobre|de|do|da|dos|das|por?"
    - "{tentar} .. perceber condições"
    - "{discutir} .. com"
    - "{discutir}"
    - "em cima da mesa"
    - "conversas|negociações avançadas|adiantadas com|por|pelo?"
    - "{avançar} nas negociações|conversas por|pelo|com|para?"
    - "{encontrar} .. empresário|representantes de|do|da|dos|das"
    - "impasse entre|com|por|pelo|na?"
- name: offered_to
  frame: offered
  core: talks
  bare: talks
  preps: {of: player, agent: player}
  patterns: ["{oferecer.pp}", "{oferecer.pp} ao|à|aos|às", "foi|tem|terá sido? oferecido|oferecida|proposto ao|à|aos|às", "{oferecer} .. jogador|atleta|atacante ao|à|aos|às", "colocado|proposto ao|à|aos|às"]
- name: bid
  frame: bid
  core: bid
  bare: bid
  noun: true
  preps: {of: "player|buyer", agent: "player|buyer", goal: "player|seller", source: buyer, partner: seller, place: player}
  patterns: ["proposta|propostas|oferta|ofertas|contraproposta", "proposta|propostas|oferta|ofertas|contraproposta por|pelo|pela|para|de|do|da|dos|das", "primeira|nova|segunda|terceira|última|outra proposta|oferta|investida por|pelo|de|do|da|dos|das?", "proposta|oferta formal|oficial|verbal|inicial|concreta|melhorada|salarial", "proposta|oferta formal|oficial|verbal|inicial|concreta por|pelo|pela|de|do|da|dos|das"]
- name: make_bid
  offers: true
  frame: bid
  core: bid
  bare: bid
  preps: {agent: "player|buyer", goal: "player|seller", of: "player|buyer"}
  patterns: ["{oferecer} <money>", "{oferecer} <money> por|pelo|pela|para", "{oferecer} .. <money>", "{oferecer} .. <money> por|pelo|pela", "{oferecer}", "{apresentar}|{enviar}|{fazer}|{formalizar}|{formular}|{entregar}|{realizar}|{encaminhar} .. proposta|oferta|propostas|investida", "{apresentar}|{enviar}|{fazer}|{formalizar}|{formular}|{entregar}|{realizar}|{encaminhar} .. proposta|oferta|propostas por|pelo|pela|para", "{melhorar}|{subir}|{aumentar}|{elevar} .. proposta|oferta|parada", "{melhorar}|{subir}|{aumentar}|{elevar} .. proposta|oferta por|pelo|para", "{colocar}|{pôr} .. <money> em_cima_da|na|sobre_a mesa", "{pôr}|{colocar} .. <money> mais? .. em cima da mesa", "{acenar} com", "{propor}", "{propor} <money>", "{propor} .. <money>", "{avançar} com .. proposta|oferta", "{sinalizar} .. com|pagar", "<money> em cima da mesa", "{chegar} .. aos <money>"]
- name: offer_contract
  frame: offer_contract
  core: bid
  bare: bid
  patterns: ["{oferecer}|{propor}|{apresentar} .. contrato|vínculo|salário ao|à|aos|às?", "proposta de contrato|trabalho de|do|da|dos|das?", "{oferecer}|{propor} .. contrato|vínculo de <length>"]
- name: reject
  frame: reject
  governs: refuse
  core: rejected
  preps: {goal: any, of: any, agent: any}
  patterns: ["{recusar}", "{recusar} .. ao|à|aos|às", "{rejeitar}", "{declinar}", "{dizer} não|que ao|à|aos|às|não", "{dizer} não", "{dizer} que? não ao|à|aos|às", "{fechar} .. porta|portas", "{fechar} .. porta|portas ao|à|aos|às|a", "{bloquear}", "{travar}", "{barrar}", "resposta|posição .. negativa", "negativa", "nega", "recusa|recusas", "recusa em", "não {querer}", "não {pretender}", "não {aceitar}", "não {admitir}", "não {ter} .. intenção de", "não {estar} disposto|disposta|dispostos|interessado a|em", "não {abrir} mão de|do|da", "não {abrir} mão", "nem {querer} ouvir falar", "não {querer} ouvir falar", "fora de questão", "{negar} .. liberar|liberação|vender|negociar", "{descartar} .. saída|venda|negociar|liberar|sair", "não {ceder}", "{resistir} .. investidas|assédio de|do|da|dos|das?", "não {liberar}", "{ouvir} .. não|que", "não {ser.future}|vai {emprestar.pp}|{vender.pp}|{negociar.pp}|{ceder.pp}|liberado", "{vetar}"]
- name: accept
  frame: accept
  core: advanced
  governs: accept
  preps: {of: "player|buyer", agent: "player|buyer"}
  patterns: ["{aceitar}", "{aceitar} .. proposta|oferta|condições|termos de|do|da|dos|das?", "{dar} .. ok|aval|sim|anuência ao|à|aos|às?", "{dar} .. luz verde ao|à|aos|às?", "{aprovar} .. proposta|oferta|negócio|transferência", "{topar} .. proposta|negócio", "{topar}", "{concordar} em|com"]
- name: player_yes
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  preps: {goal: buyer, of: buyer, partner: buyer, agent: buyer}
  patterns: ["{dizer} que? sim ao|à|aos|às", "{dizer} sim ao|à|aos|às", "{dar} .. sim|ok|palavra ao|à|aos|às", "{escolher}", "{optar} por|pelo|pela", "tem tudo acertado|apalavrado com", "já tem|possui acordo|acerto com", "de acordo com .. contrato", "apalavrado com", "{topar} .. ir|jogar|voltar|defender para|no|na|em|nos|ao|à|aos|às?", "acerto salarial com", "{acertar} .. bases salariais|salários com", "{acertar} .. condições|termos pessoais|contratuais com"]
- name: withdraw
  frame: withdraw
  governs: drop
  core: withdrawn
  unaccusative: true
  preps: {of: "player|buyer", agent: player, place: player, goal: "player|buyer", for: player}
  patterns: ["{desistir}", "{desistir} de|do|da|dos|das|em", "{desistir} .. contratação|ideia|negócio|compra de|do|da|dos|das?", "{descartar}", "{descartar} .. contratação|chegada|investida|nome|ideia de|do|da|dos|das", "{ficar} pelo|para caminho|trás", "se? {retirar} .. corrida|disputa|negociação|negociações", "{retirar} .. proposta|oferta", "{retirar} .. corrida|negociações", "{recuar}", "{recuar} .. negociação|contratação|interesse", "{esfriar}|{arrefecer}", "{abandonar} .. negociações|corrida|ideia|dossiê|negociação de|do|da|dos|das?", "{cair} por terra", "{ruir}", "{cair}", "{falhar} .. contratação|negócio|transferência", "{fracassar}|{naufragar}|{emperrar}", "{romper}|{encerrar} .. negociações|conversas|tratativas", "{desviar} atenções|foco para", "fora da corrida", "fora de|da hipótese|corrida|planos", "{ficar} para trás", "ficaram para trás", "{perder} .. corrida|interesse|paciência", "já não {interessar}", "não {avançar}", "negócio .. caiu|desfeito|cancelado", "{sair} .. cena|corrida|jogada", "{virar} .. página|agulhas", "{mudar} de alvo|planos", "{suspender}|{cancelar} .. negociação|negociações|conversas|tratativas por|pelo|pela|com?", "{abortar}|{melar}|{gorar}"]
- name: deny
  frame: deny
  governs: deny
  core: denied
  preps: {between: any, of: "player|any", agent: player, place: player}
  patterns: ["{desmentir}", "{negar}", "{refutar}", "não há|existe|existem|existiu qualquer|nenhum|nenhuma? contacto|contato|proposta|negociação|interesse|acordo|negociações|conversa|oferta com|por|pelo|entre|de|do|da|dos|das?", "não há|existe|existem|existiu qualquer|nenhum|nenhuma? contacto|contato|proposta|negociação|interesse|acordo|negociações", "não {receber} .. proposta|oferta|contato|contacto|sondagem", "nunca {receber}|{apresentar} .. proposta|oferta", "não {interessar}", "não {ter} interesse em|no|na?", "não {estar} interessado|interessados em|no|na?", "não {fazer} parte dos planos", "não {procurar}", "sem fundamento", "não {corresponder} à verdade", "{ser} falso|mentira|fake", "não {passar} de rumores|especulação", "fora dos planos de|do|da|dos|das?", "não {estar} nos planos de|do|da|dos|das", "não {negociar} com|por|pelo?"]
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  preps: {of: "player|seller", place: buyer, goal: buyer, partner: buyer, agent: buyer, source: seller}
  patterns:
    - "{assinar}"
    - "{assinar} por|pelo|pela|com"
    - "{assinar} .. contrato|vínculo com|por|pelo|até?"
    - "{chegar} ao|à|aos|às|para"
    - "{chegar} por|como empréstimo|reforço de|do|da|dos|das|ao|à|aos|às?"
    - "{chegar} a custo zero ao|à|aos|às?"
    - "{chegar}"
    - "{rumar} ao|à|aos|às|a|para"
    - "se? {juntar} ao|à|aos|às|a"
    - "{juntar} ao|à|aos|às|a"
    - "se? {transferir} para|ao|à|aos|às"
    - "{transferir} para|ao|à|aos|às"
    - "{transferir.pp} para|ao|à|aos|às"
    - "se? {mudar} para|ao|à|aos|às|de"
    - "{mudar} para|ao|à|aos|às"
    - "{viajar} para .. exames|assinar"
    - "{aterrar} no|na|em|nos|em"
    - "{ingressar} no|na|em|nos|em"
    - "{regressar} ao|à|aos|às|a|para"
    - "{voltar} ao|à|aos|às|para"
    - "{retornar} ao|à|aos|às|para"
    - "{passar} a representar|vestir|ser"
    - "{ir} ao|à|aos|às|para|jogar"
    - "{vestir} .. camisola|camisa de|do|da|dos|das"
    - "{representar}|{defender}"
    - "{reforçar}"
    - "{prosseguir} .. carreira no|na|em|nos"
    - "{seguir} para"
    - "se? {tornar} .. jogador|reforço|treinador de|do|da|dos|das"
    - "{tornar} .. jogador|reforço de|do|da|dos|das"
    - "{ser} apresentado|apresentada no|na|em|nos|em|como|pelo|pela|por|ao|à|aos|às?"
    - "apresentado|apresentada no|na|em|nos|como|pelo|oficialmente"
    - "se? {apresentar} ao|à|aos|às"
    - "{apresentar} ao|à|aos|às"
    - "{acertar} .. retorno|ida|transferência|mudança ao|à|aos|às|para"
    - "{jogar} por empréstimo|cedência no|na|em|nos"
    - "{rubricar}|{firmar} .. contrato|vínculo com|até|por?"
    - "{ficar} em definitivo no|na|em|nos"
    - "{vincular} ao|à|aos|às"
    - "{rodar} no|na"
# Who is lent or sold is so by the club that has him, whereas he signs "pelo" the club that gets him.
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  preps: {of: "player|seller", place: buyer, goal: buyer, partner: buyer, agent: seller, source: seller}
  patterns:
    - "{ser} emprestado|cedido|vendido|negociado ao|à|aos|às|para"
    - "{emprestar.pp} ao|à|aos|às|para"
    - "{vender.pp}|{negociar.pp} ao|à|aos|às|para"
    - "{negociar.pp} com"
- name: closes_with
  frame: agree
  core: agreed
  bare: agreed
  governs: agree
  preps: {of: "player|seller", partner: any, agent: "player|buyer"}
  patterns: ["{fechar} .. contratação|chegada|transferência|negócio|empréstimo|compra|acordo|retorno|regresso de|do|da|dos|das|por|pelo|com?", "{acertar} .. contratação|chegada|transferência|negócio|empréstimo|compra|retorno|regresso de|do|da|dos|das", "{acertar} com|por|pelo|pela", "{acertar}", "{selar} .. contratação|acordo|transferência de|do|da|dos|das|com?", "{concluir}|{finalizar} .. contratação|transferência|negócio|compra de|do|da|dos|das|por|pelo?"]
- name: swap_clubs
  frame: leave
  core: done
  bare: interest
  unaccusative: true
  preps: {agent: buyer, goal: buyer}
  patterns: ["{trocar}", "{trocar} .. por|pelo|pela"]
- name: move_headline
  frame: join
  core: advanced
  bare: interest
  noun: true
  patterns: ["rumo ao|à|aos|às", "a caminho de|do|da|dos|das", "de saída para o|a"]
- name: link
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  preps: {of: buyer, place: buyer, goal: buyer, agent: buyer, about: buyer}
  patterns: ["na mira de|do|da|dos|das", "na mira", "no radar de|do|da|dos|das", "no radar", "na|em agenda|lista|órbita|rota de|do|da|dos|das", "na lista|carteira de compras|desejos|alvos|reforços de|do|da|dos|das", "na lista de|do|da|dos|das", "nos planos de|do|da|dos|das", "no topo da|das lista|preferências de|do|da|dos|das", "na|em calha para|no", "{entrar}|{estar}|{surgir}|{aparecer} na|no mira|radar|lista|agenda|pauta de|do|da|dos|das", "alvo|objetivo|desejo|prioridade|preferido|favorito de|do|da|dos|das", "é|continua a? ser? alvo|objetivo|desejo|prioridade de|do|da|dos|das", "um|o|é dos? alvos de|do|da|dos|das", "entre os alvos de|do|da|dos|das", "apontado|apontada|associado|associada|ligado|ligada|dado como ao|à|aos|às|a|como|certo|alvo", "apontado|associado|ligado ao|à|aos|às|a", "cobiçado|pretendido|desejado|seguido|observado|referenciado|monitorado|assediado|disputado|vigiado|querido|visado por|pelo|pela|pelos", "cobiçada|pretendida|desejada por|pelo|pela", "cobiçados|pretendidos por|pelo|pela", "hipótese|opção|possibilidade|solução para", "nome em cima da mesa de|do|da|dos|das?", "{interessar} ao|à|aos|às|a", "{agradar} ao|à|aos|às|a", "na shortlist de|do|da|dos|das", "debaixo de olho de|do|da|dos|das"]
# What a paper "puts" at a club.
- name: placed_at
  frame: put_up
  core: interest
  bare: interest
  preps: {place: buyer}
  behind: ["no", "na"]
  patterns: ["jornal|imprensa|jornalista|site|portal .. {cravar.third}|{colocar.third}|{pôr.third}"]
- name: approached
  frame: link
  core: talks
  bare: talks
  unaccusative: true
  preps: {agent: buyer, of: buyer}
  patterns: ["procurado|sondado|contactado|contatado|consultado|abordado por|pelo|pela|pelos", "{receber} .. sondagem|sondagens|contato|contacto|consulta|abordagem de|do|da|dos|das", "{ser} alvo de sondagem|sondagens de|do|da|dos|das|por|pelo"]
- name: name_on_list
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  preps: {of: "player|buyer", agent: buyer, place: buyer}
  patterns: ["outro|novo|primeiro|último nome na|da|em lista|pauta|mesa de|do|da|dos|das", "o nome de|do", "nome|nomes bem? visto|cotado|forte|avaliado por|pelo|no|na|em|nos|para?", "{surgir}|{aparecer}|{ser} como|o|um? .. alvo|nome|opção|hipótese|candidato de|do|da|dos|das|para", "favorito à|ao contratação|lugar"]
- name: wanted_here
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  implied: buyer
  patterns: ["na mira", "no radar", "em pauta", "em cima da mesa", "é alvo|prioridade", "é o grande? alvo|eleito|escolhido|preferido", "nome .. agrada", "agrada internamente", "nome avaliado|cotado|analisado|estudado"]
- name: near_here
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  implied: buyer
  patterns: ["muito? bem? encaminhado|encaminhada", "por horas", "prestes a chegar"]
- name: radar
  frame: radar
  core: interest
  bare: interest
  preps: {of: buyer, for: player, about: player}
  patterns: ["lista|radar|shortlist|agenda|pauta|mira", "plano b"]
- name: leave
  frame: leave
  core: done
  bare: interest
  unaccusative: true
  preps: {goal: buyer, of: "player|seller", for: buyer, partner: seller, source: seller}
  patterns: ["{deixar}", "{sair}", "{sair} de|do|da|dos|das", "{sair} por empréstimo de|do|da|dos|das?", "{abandonar}", "{partir} para", "{partir}", "se? {despedir} de|do|da|dos|das", "{despedir} de|do|da|dos|das", "se {despedir}", "{despedir}", "se? {desligar} de|do|da|dos|das", "{desligar} de|do|da|dos|das", "se? {desvincular} de|do|da|dos|das", "{desvincular} de|do|da|dos|das", "{rescindir}", "{rescindir} com", "{rescindir} .. contrato|vínculo", "{rescindir} .. contrato|vínculo com", "{dizer} adeus ao|à|aos|às", "{mudar} de ares|clube", "de malas feitas|aviadas|prontas", "não {renovar.future}|vai_renovar|{renovar.inf}|deve_renovar com|contrato|no|na|em|nos?", "não {ficar.future}|{continuar.future} no|na|em|nos?", "não vai|deve ficar|continuar|permanecer|seguir no|na|em|nos?", "{fechar} .. ciclo no|na|em|nos", "já não é|será jogador|treinador|técnico de|do|da|dos|das", "não é mais jogador|treinador|técnico de|do|da|dos|das", "{pedir} demissão", "{pedir} demissão de|do|da|dos|das", "{entregar} o cargo"]
- name: wants_out
  frame: leave
  core: interest
  bare: interest
  unaccusative: true
  preps: {of: "player|seller", goal: buyer, place: seller}
  patterns: ["não {contar} para", "fora dos planos", "porta de saída", "de saída", "de saída de|do|da|dos|das", "na lista de saídas|dispensas", "{forçar}|{pedir} .. saída|sair|transferência", "{forçar}|{pedir} .. saída|transferência de|do|da|dos|das", "{pedir} para sair|deixar", "{pedir} para sair de|do|da|dos|das", "{querer} sair", "{querer} sair de|do|da|dos|das", "{procurar}|{buscar} novo clube", "futuro longe|fora de|do|da|dos|das"]
- name: arrive_from
  frame: join
  core: done
  bare: interest
  unaccusative: true
  arrives: true
  preps: {agent: seller, of: seller, source: seller, goal: buyer}
  patterns: ["{chegar} .. proveniente|vindo|oriundo|procedente de|do|da|dos|das", "{chegar} .. por empréstimo de|do|da|dos|das", "{chegar} de|do|da|dos|das", "é o primeiro|segundo|terceiro|quarto|quinto|mais reforço", "é reforço"]
- name: come_from
  frame: leave
  core: done
  bare: interest
  preps: {agent: seller, of: seller, source: seller}
  unaccusative: true
  patterns: ["{vir} de|do|da|dos|das", "emprestado|cedido|cedida por|pelo|pela", "por empréstimo de|do|da|dos|das", "por cedência de|do|da|dos|das", "estava|atuava|jogava no|na|em|nos"]
- name: exit_noun
  frame: leave
  core: done
  bare: interest
  noun: true
  preps: {of: "player|seller", goal: buyer, for: buyer}
  patterns: ["saída|saídas|partida|adeus|despedida de|do|da|dos|das", "saída|adeus|despedida", "saída|partida para|rumo", "rescisão de|do|da|dos|das", "rescisão", "rescisão do|de contrato|vínculo com|de|do|da|dos|das?", "rescisão contratual"]
- name: sell
  frame: sell
  core: done
  bare: interest
  preps: {of: player, goal: buyer, partner: player}
  patterns: ["{vender}", "{vender} ao|à|aos|às", "{ceder}", "{ceder} ao|à|aos|às", "{emprestar}", "{emprestar} ao|à|aos|às", "{transferir}", "{dispensar}", "{liberar}|{libertar}", "{liberar} .. saída de|do|da|dos|das", "{deixar} sair|escapar", "{facilitar}", "se? {desfazer} de|do|da|dos|das", "{demitir}", "{despedir}", "{perder}", "{abrir} mão de|do|da|dos|das", "{transferir} .. direitos|passe de|do|da|dos|das", "{alienar}", "{colocar} .. no mercado", "{encaixar}"]
- name: sell_noun
  frame: sell
  core: done
  bare: interest
  noun: true
  patterns: ["venda|cedência|alienação|demissão|despedimento de|do|da|dos|das", "venda|demissão"]
- name: listen
  frame: sell
  core: interest
  bare: interest
  patterns: ["{ouvir} .. propostas|ofertas por|pelo|pela|de|do|da|dos|das?", "{estudar}|{avaliar} .. propostas|venda|saída por|pelo|de|do|da|dos|das?", "aberto|aberta|disponível a|para .. negociar|vender|ouvir|propostas|saída por|de|do|da|dos|das?", "{admitir} .. vender|negociar|saída|venda de|do|da|dos|das?", "na montra", "negociável|transferível", "{abrir} .. porta|portas à|a saída|venda de|do|da|dos|das?", "{colocar} na lista de dispensas|transferíveis", "à venda"]
- name: not_for_sale
  frame: sell
  core: rejected
  bare: rejected
  patterns: ["inegociável|intransferível|intocável", "não está|estava à venda", "não {estar} à venda", "não {querer}|{pretender} vender|negociar|liberar|emprestar|ceder|perder", "não {abrir} mão de|do|da|dos|das", "não {sair}", "só {sair} por|pelo|pela|pelos|mediante", "não {vender} .. por menos", "só .. pela cláusula|multa", "{remeter} para a cláusula", "não {negociar}", "não {facilitar}"]
- name: pay_for
  frame: acquire
  core: done
  bare: interest
  preps: {goal: seller, agent: "player|buyer", of: "player|seller"}
  patterns: ["{pagar}|{desembolsar}|{investir} <money> ao|à|aos|às", "{pagar}|{desembolsar} .. <money> ao|à|aos|às"]
- name: pay
  frame: none
  patterns: ["{pagar}", "{desembolsar}", "{gastar}", "{custar}", "{arrecadar}", "{receber}", "{encaixar}", "{render}"]
- name: idle
  frame: none
  patterns:
    - "não vai|vão contar com"
    - "{assinar} .. golo|gol|bis|hat-trick|golos|gols|exibição|vitória|empate|tento|jogada|dobradinha|assistência"
    - "{fechar} .. marcador|contas|placar|jogo|época|temporada|primeiro|rodada|goleada|triunfo|treino"
    - "{abrir} .. marcador|placar|caminho|ativo|espaço"
    - "{deixar} .. marca|escapar|fugir|claro|claras|para|tudo|boas|boa|palavra|elogios|mensagem|dúvidas|em"
    - "{deixar} de"
    - "{deixar} o campo|relvado|gramado"
    - "{sair} .. campo|lesionado|derrotado|relvado|banco|vencedor|intervalo|gramado"
    - "{sair} na|em|a|do frente|vantagem|ganhar|perder|banco"
    - "{passar} por|pelo|pela|para|a|de|o|os|as"
    - "{passar} .. exames|fase|testes"
    - "{chegar} .. golo|gol|final|vantagem|empate|meias-finais|intervalo|minuto"
    - "{chegar} a acordo"
    - "{chegar} a"
    - "{desembarcar} no|em|na"
    - "não {ceder}"
    - "de acordo com"
    - "de perto"
    - "há muito|meses|semanas|dias que?"
    - "por agora|enquanto"
    - "{chegar} .. janeiro|verão|fevereiro|julho|agosto|setembro de|do|passado"
    - "{voltar} a|de|às|aos"
    - "{voltar} .. treinos|jogar|marcar|golos|gols|titularidade|relvados|gramados|treinar"
    - "{regressar} .. treinos|titularidade|relvados|competição"
    - "{ficar} com|sem|a|de|marcado|perto|por|fora"
    - "{ficar} no|em banco|branco|campo|lugar|segundo|primeiro"
    - "{ficar} .. fora|lugar|frente|banco|para"
    - "{seguir} sem|com|se|invicto"
    - "{jogar} em|no|na|contra|com|fora|de"
    - "{jogar} .. jogo|partida|minutos|final"
    - "{perder} .. jogo|partida|bola|final|liderança|espaço|lugar|por|com|pontos|clássico|título"
    - "{ganhar}|{vencer}|{marcar}"
    - "{preparar} .. jogo|receção|deslocação|partida|confronto|temporada|época|próximo|duelo"
    - "{garantir} que|o|a .. apuramento|vaga|vitória|classificação|lugar|final|quinto"
    - "{garantir} que"
    - "{contar} com .. minutos|jogos|golos|gols|partidas"
    - "{procurar} .. golo|empate|vitória|gol"
    - "{buscar} .. golo|empate|vitória|gol|título"
    - "{lutar} por|pelo|pela|para .. lugar|título|permanência|manutenção|vaga"
    - "{entrar} em|no|na campo|jogo|segundo"
    - "{defender} o|a|as|os .. penálti|pênalti|remate|cores|título|liderança"
    - "{representar} um|uma"
    - "{estrear} pelo|por|na|no"
    - "{ceder} .. empate|derrota|golo|pontos|gol"
    - "{recusar} .. comentar|falar|ideia"
    - "{aceitar} .. derrota|desculpas"
    - "{acertar} .. trave|poste|barra|travessão|passe|remate|contas|pontaria"
    - "{pedir} .. desculpa|desculpas|tempo|paciência|apoio|penálti"
    - "{falar} em|de|do|da|sobre|na"
    - "{cair} de|na|em|no|com|frente|diante|perante"
    - "{dar} .. vitória|golo|passe|assistência|volta"
    - "{ter} contrato|vínculo"
    - "{ter} .. contrato"
    - "opção|obrigação|direito de compra|preferência"
    - "cláusula de rescisão"
    - "multa rescisória"
    - "{receber} .. cartão|bola|passe|visita"
    - "a|de|da primeira|segunda mão"
    - "mercado de transferências|inverno|verão"
    - "mercado da bola"
    - "janela de transferências|inverno|verão|janeiro"
    - "{apresentar} .. queixa|recurso|lesão|quadro|camisola"
    - "{enfrentar}"
    - "de volta aos|às|ao|à treinos|trabalho|titularidade"
    - "{ser} de"
    - "em negociação"
    - "lei|mecanismo de|da solidariedade"
    - "{querer} dizer|ganhar|vencer|fazer|ver|ajudar|dar"
    - "{continuar} a|com"
    - "{informar} que|o"
    - "{ficar} .. ligado|vinculado ao|à|aos|às"
    - "elenco|plantel|mercado|janela não|já? está|estava|estará|fica|ficou|foi? praticamente|quase? fechado|fechada|encerrado|encerrada"
    - "{dar} o elenco|plantel|mercado por|como fechado|encerrado"
    - "{sondar} o mercado"
- name: keep
  frame: keep
  core: interest
  bare: interest
  governs: none
  patterns: ["{manter}", "{manter} .. elenco|plantel", "{segurar}", "{conservar}", "{blindar}", "{contar} com .. próxima", "{reter}", "{convencer} .. ficar|continuar|permanecer"]
- name: stay
  frame: stay
  core: advanced
  bare: interest
  unaccusative: true
  preps: {place: keeper, goal: keeper, agent: keeper, partner: keeper}
  patterns: ["{ficar} no|na|em|nos", "{ficar} por|até mais|ao|à?", "{continuar} no|na|em|nos", "{continuar} vinculado|ligado ao|à|aos|às", "{permanecer} no|na|em|nos", "{permanecer}", "{seguir} no|na|em|nos", "{ficar.inf}|{continuar.inf}|{continuar.future}|{ficar.future}", "{cumprir} .. contrato", "permanência|continuidade|fico de|do|da|dos|das|no|na|em|nos|no?", "não {sair.future}|vai_sair", "não {deixar.future}", "não vai deixar|sair"]
- name: renew
  frame: renew
  core: done
  bare: interest
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player, place: keeper}
  patterns: ["{renovar}", "{renovar} .. contrato|vínculo", "{renovar} com|por|pelo|até|no|na|em|nos", "{renovar} .. contrato|vínculo com|até|por?", "{prolongar}|{estender}|{ampliar} .. contrato|vínculo|ligação com|até|ao|à|aos|às?", "{assinar} .. renovação|novo contrato? com|até|de|do|da|dos|das?", "{assinar} um? novo contrato|vínculo com|até?", "{acertar}|{fechar}|{anunciar}|{oficializar} .. renovação de|do|da|dos|das|com?", "renovação|renovações|prolongamento|extensão", "renovação|prolongamento|extensão de|do|da|dos|das|com|até", "renovação|prolongamento de|do contrato|vínculo", "renovação de|do contrato|vínculo de|do|da|dos|das|com", "novo contrato|vínculo", "novo contrato|vínculo com"]
- name: renew_talks
  frame: renew
  core: talks
  bare: talks
  preps: {agent: keeper, partner: keeper, of: "player|keeper", place: keeper}
  patterns: ["{negociar}|{discutir} .. renovação", "{negociar}|{discutir} .. renovação de|do|da|dos|das", "{negociar}|{discutir} .. renovação de|do contrato|vínculo", "{negociar}|{discutir} .. renovação de|do contrato|vínculo de|do|da|dos|das", "negociações|conversas .. renovação", "negociações|conversas .. renovação de|do|da|dos|das", "{negociar}|{discutir} .. novo contrato|vínculo com?", "em negociações|conversas .. renovar"]
- name: offer_renewal
  frame: renew
  core: bid
  bare: bid
  preps: {agent: keeper, partner: keeper, of: "player|keeper", goal: player}
  patterns: ["{oferecer}|{propor}|{apresentar} .. renovação ao|à|aos|às|de|do|da|dos|das?", "proposta|oferta de renovação", "proposta|oferta de|para renovação|renovar de|do|da|dos|das|ao|à|aos|às|com|por?"]
- name: agree
  frame: agree
  core: agreed
  governs: agree
  preps: {agent: "player|buyer", of: "player|seller", goal: buyer, between: any, about: player, for: player}
  patterns: ["acordo", "acordo com|por|pelo|pela|para|entre|sobre", "acordo total|fechado|selado|verbal|alcançado|completo", "acordo total|fechado|selado|alcançado|completo com|por|pelo|pela|entre|para", "{chegar} a um? acordo", "{chegar} a um? acordo com|por|pelo|pela|para|entre", "{alcançar}|{fechar}|{selar}|{ter}|{firmar} .. acordo", "{alcançar}|{fechar}|{selar}|{ter}|{firmar} .. acordo com|por|pelo|pela|para|entre", "{acordar}", "{acordar} .. transferência|contratação|venda|empréstimo|cedência de|do|da|dos|das|com?", "{acordar} com", "{fechar} com|por", "acerto", "acerto com|por|pelo|de|do|da|dos|das", "negócio fechado|fechado|feito", "tudo acertado|fechado|certo|tratado", "tudo acertado|fechado|certo com|para|entre", "está tudo? fechado|acertado|certo", "fechado|acertado no|na|em|nos|com|para", "{realizar}|{fazer}|{efetuar}|{passar} .. exames|testes médicos", "{realizar}|{fazer}|{efetuar}|{passar} .. exames|testes médicos no|na|em|nos|pelo|com", "{realizar}|{fazer}|{efetuar} exames", "exames|testes médicos", "exames|testes médicos no|na|em|nos|pelo|com|para", "here we go", "pré-contrato com", "{assinar} .. pré-contrato com|ao|à|aos|às|pelo?", "{entender}", "entenderam-se", "fumo branco", "falta|faltam apenas|só .. assinatura|anúncio|oficialização|oficial|exames", "{acertar} .. últimos|todos detalhes", "certo|garantido no|na|nos", "se {acertar} por|pelo|pela|com"]
- name: agree_part
  frame: agree
  core: advanced
  bare: advanced
  governs: near
  preps: {between: any, of: "player|buyer", about: player, agent: "player|buyer"}
  patterns: ["princípio de acordo", "princípio de acordo com|por|para|entre", "acordo de princípio", "acordo verbal", "acordo verbal com|por|entre", "acordo com o jogador|atleta|avançado|atacante|médio|central", "acordo|acerto entre os clubes", "acordo|acerto perto|próximo|próxima|próximos|pertinho|iminente", "conversas|negociações em? fase? avançada|avançadas|adiantadas|final", "conversas|negociações avançadas|adiantadas com|por|pelo|para", "negociação avançada|adiantada", "negociação avançada|adiantada com|por|pelo", "em negociações|conversas avançadas|adiantadas com|por|pelo?", "{ter} .. conversas|negociações avançadas|adiantadas|encaminhadas por|pelo|com?", "muito? bem? encaminhado|encaminhada|adiantado|adiantada", "negócio .. encaminhado|iminente|próximo", "acordo à vista", "perto|próximo|próxima|próximos|pertinho|iminente de um? acordo|acerto|desfecho", "perto|próximo|próxima|próximos|pertinho|iminente de um? acordo|acerto|desfecho com|por|pelo", "por detalhes|pormenores"]
- name: announce
  frame: acquire
  core: done
  bare: interest
  governs: complete
  patterns: ["{oficializar}", "{anunciar}", "{anunciar} .. reforço|contratação"]
- name: complete
  frame: none
  governs: complete
  patterns: ["{oficializar} .. venda|saída|transferência|empréstimo de|do|da|dos|das", "{anunciar} .. venda|saída|transferência|empréstimo de|do|da|dos|das", "{confirmar} .. contratação|venda|saída|chegada|transferência|empréstimo de|do|da|dos|das", "{comunicar} .. contratação|venda|saída|chegada|transferência|empréstimo|aquisição de|do|da|dos|das", "{comunicar}", "{concretizar}|{consumar}|{concluir}|{completar}", "oficial", "é oficial", "oficialmente", "oficializado|confirmado|anunciado|anunciada", "já é oficial", "{informar} .. mercado|cmvm de|que"]
- name: official
  frame: acquire
  core: done
  bare: done
  preps: {of: "player|seller", goal: seller, agent: seller}
  patterns: ["{anunciar}|{oficializar}|{confirmar}|{comunicar} .. contratação|aquisição|chegada de|do|da|dos|das"]
- name: allow
  frame: none
  governs: can
  control: object
  patterns: ["{permitir} que|ao|a", "{autorizar} .. a", "{convencer}", "{convencer} .. a", "{ajudar} a", "{forçar} a"]
- name: succeed
  frame: succeed
  core: done
  bare: interest
  role: coach
  preps: {of: "coach|buyer", goal: "coach|buyer", place: buyer}
  patterns: ["{suceder} a|ao", "{substituir} .. no|comando banco|comando|cargo", "{assumir} .. comando|cargo de|do|da|dos|das", "para o comando técnico de|do|da|dos|das", "comando técnico de|do|da|dos|das", "para o banco de|do|da|dos|das"]
- name: rival
  frame: rival
  core: interest
  patterns: ["concorrência de|do|da|dos|das", "{ter} .. concorrência de|do|da|dos|das", "{superar}|{ultrapassar} .. concorrência de|do|da|dos|das", "{superar}|{ultrapassar}", "à frente de|do|da|dos|das", "{ganhar}|{vencer} .. corrida ao|à|aos|às"]
- name: swap
  frame: swap
  core: interest
  patterns: ["{incluir} .. negócio|negociação|troca", "{incluir}|{envolver}", "troca por|entre|com|envolvendo", "em troca de|do|da|dos|das|por", "moeda de troca", "{receber} .. na negociação|troca", "como parte do pagamento|negócio", "na negociação|troca|operação"]

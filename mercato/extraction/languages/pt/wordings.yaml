# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  sem_pagar: ["sem custos", "sem custo", "a custo zero", "de graça", "sem contrapartida financeira"]
  purchase: ["opção de compra", "cláusula de compra", "direito de compra", "valor de compra"]
  buy_him: ["comprá-lo", "comprá-la", "adquiri-lo", "adquiri-la", "o comprar", "o adquirir"]
  em: ["no", "na"]
  passada: ["na época passada", "na temporada passada", "no ano passado", "na última época", "na última temporada"]
  base: ["na base", "pela base", "da base", "nas categorias de base", "pelas categorias de base", "das categorias de base", "nas camadas jovens", "nas escolas"]
  oferta: ["proposta", "oferta"]
  negocio: ["negócio", "negociação", "negociações", "conversas", "conversações", "tratativas", "transferência", "contratação"]
  # Whose deal it is, between its noun and its verb.
  partes: [
    "do <club>", "da <club>", "por <person>", "com <person>", "com <club>", "do <club> por <person>", "da <club> por <person>",
    "do <club> com <person>", "com <club> por <person>", "entre <club> e <person>", "entre <person> e <club>",
    "entre <club> e <club> por <person>", "de <person>", "de <person> para <club>", "de <person> pelo <club>",
    "de <person> com <club>",
  ]
  posicao: [
    "goleiro", "guarda-redes", "zagueiro", "defesa", "central", "lateral", "volante", "médio", "meia", "extremo", "ponta",
    "atacante", "avançado", "centroavante",
  ]
  ele: ["ele", "ela", "<person>", "o jogador", "a jogadora", "o atleta", "o treinador", "o técnico", "o <demonym>", "a <demonym>"]
  porem: [", porém ,", ", contudo ,", ", no entanto ,", ", todavia ,"]
  escolheu: [
    "escolheu", "optou pelo", "optou pela", "acabou por escolher", "acabou escolhendo", "acabou por optar pelo",
    "acabou optando pelo", "acabou por assinar pelo", "acabou assinando com", "acabou acertando com", "acabou fechando com",
  ]
  apos: ["após", "depois de", "depois da", "apesar de", "apesar da", "mesmo com"]
  outra: ["nova proposta", "nova oferta", "nova investida", "segunda proposta", "segunda oferta", "segunda investida"]
  subir: ["subir a", "aumentar a", "melhorar a"]
  breve: [
    "amanhã", "em breve", "nos próximos dias", "nas próximas horas", "na próxima semana", "na semana que vem",
    "no início da próxima semana",
  ]
  deixou: ["deixa de ser", "deixou de ser", "já não é", "não é mais"]
  cansou: ["já não está interessado", "já não está interessada", "já não estão interessados", "não tem mais interesse"]
  tida: ["tida como", "vista como", "dada como", "considerada"]
  renovar: ["a renovação", "renovação", "novo contrato", "um novo contrato", "novo vínculo", "um novo vínculo"]
  # Words before a sum that only round it.
  uns: [
    "os", "uns", "quase", "apenas", "só", "até", "mais", "cerca de", "perto de", "mais de", "pouco mais de", "menos de", "em torno de",
    "por volta de", "acima de", "algo como", "aproximadamente", "pelo menos", "ao menos",
  ]
  soldo: ["salário", "salários", "ordenado", "ordenados", "vencimentos", "remuneração", "luvas", "direitos de imagem"]
  ganhos: ["proposta salarial", "oferta salarial", "pedida salarial", "folha salarial", "massa salarial", "prémio de assinatura"]
  soma: ["de", "é de", "era de", "será de", "seria de", "foi de", ", de", "ronda", "superior a", "chega a", "passa de", "gira"]
  poupar: [
    "poupa", "poupam", "poupar", "poupou", "poupará", "poupando", "economiza", "economizar", "economizou", "economizará", "economizando",
  ]
  subiu: ["subiu", "sobe", "subir", "aumentou", "aumenta", "aumentar", "melhorou", "melhora", "melhorar", "elevou", "reforçou"]
  baixou: ["baixou", "baixa", "baixar", "reduziu", "reduz", "reduzir", "diminuiu"]
  gratis: ["de graça", "a custo zero", "sem custos", "a zero", "livre", "como jogador livre"]
  perder: ["perder", "perdê-lo", "perdê-la", "sair", "saída", "saia", "vá embora", "ir embora", "deixe <club>", "deixe o clube"]
  cessao: ["empréstimo", "cedência"]
  cortar: [
    "encurtou", "encurta", "encurtar", "abreviar", "abreviou", "interrompe", "interrompeu", "interromper", "rescinde", "rescindiu",
    "rescindir", "encerra", "encerrou", "encerrar",
  ]
  guardou: ["fica com", "ficam com", "ficou com", "ficando com", "mantém", "manteve", "garantiu", "guardou", "salvaguardou", "incluiu"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "ainda não assinou .|,|\"|”|porque|contrato"
    - "ainda não assinou pelo|pela|com <club>"
    - "ainda não assinou o|a contrato|renovação|novo|vínculo"
    - "ainda não aceitou|fechou|acertou .|,"
    - "ainda não fechou|acertou com <club>|<person>"
    - "ainda não fechou|acertou|concluiu o|a negócio|contratação|transferência|renovação"
    - "ainda não deu o|a? seu|sua? sim|aval|palavra|resposta"
    - "ainda não bateu|bateram o martelo"
    - "ainda não é jogador|reforço do|da <club>"
    - "[negocio]|acordo|renovação [partes]? ainda não está|foi fechado|fechada|concluído|concluída"
    - "ainda não há|existe acordo|entendimento entre|com|por|para"
    - "ainda não há|houve|saiu fumo branco"
    - "não há nada fechado|assinado entre|com"
    - "[negocio]|ida|acordo|renovação [partes]? pode cair|melar|ruir|abortar"
    - "[negocio]|ida|acordo|renovação [partes]? está|fica? em risco"
    - "[negocio]|ida|acordo|renovação [partes]? trava|travam|emperra|emperram|complica-se"
    - "[negocio]|acordo [partes]? não caiu|melou|morreu|ruiu"
    - "quase melou"
    - "esteve quase|prestes a cair|ruir|abortar ."
    - "esfriou|esfriam|esfriaram|esfria , mas não está|estão encerrada|encerradas|encerrado"
    - "<club> ainda? não atira|atirou|deita|deitou a toalha ao chão por"
    - "não|nunca deixa|deixou de interessar ao|à|aos|às <club>"
    - "não|nunca deixa|deixou de ser um? alvo|hipótese do|da|dos|das|para reforçar? <club>"
  on_the_way:
    - "<person> fica|está? cada_vez? mais longe|distante de|do|da <club>"
  unannounced:
    - "[negocio]|acordo|renovação [partes]? ainda não é oficial"
    - "[negocio]|acordo|renovação|<person> [partes]? ainda não foi anunciado|anunciada|oficializado|oficializada"
    - "mas ainda não é oficial"
    - "mas ainda não foi anunciado|anunciada|oficializado|oficializada .|,|pelo|pela"
    - "ainda não anunciou|oficializou a contratação|chegada|transferência .|,"
    - "à falta de|da confirmação|anúncio oficial"
    - "a uma assinatura de"
  unanswered:
    - "ainda não recebeu|teve|obteve resposta à [oferta]"
    - "ainda não aceitou|recusou|rejeitou a [oferta] do|da <club>"
    - "ainda não aceitou|recusou|rejeitou a [oferta] .|,"
    - "ainda não respondeu à [oferta] de renovação .. do|da|pelo|pela <club>"
    - "ainda não respondeu à [oferta] do|da <club>"
    - "ainda não disse que? sim à [oferta]"
    - "não disse nem? sim nem não à [oferta]"
    - "pode|poderá|poderia ser insuficiente|insuficientes para <club>"
  far_off:
    - "improvável|difícil que .. assine|feche|contrate|reforce com|pelo|pela? <club>|<person>"
    - "pouco provável que .. assine|feche|contrate|reforce com|pelo|pela? <club>|<person>"
    - "[negocio]|ida|acordo|acerto|renovação [partes]? é|parece improvável"
    - "[negocio]|ida|acordo|renovação [partes]? ainda? está longe de estar|ser|ficar fechado|fechada|concluído|concluída"
    - "[negocio]|renovação [partes]? ainda? está|estão|segue|seguem longe de um acordo|desfecho|acerto"
    - "acordo|acerto [partes]? ainda? está|segue|continua distante"
    - "[negocio]|acordo|acerto [partes]? não está iminente"
  refused:
    - "<club> rejeitou-a|recusou-a|rejeitou-os|recusou-os"
    - "<club> leva|levou um? não do|da <club>|<person>"
    - "<club> nem quis ouvir a [oferta]"
    - "não passa pela cabeça de <person> jogar [em] <club>"
  refused_before:
    - "[apos] ter|ver? a|uma? primeira [oferta] ser? recusada|rejeitada|negada"
    - "[apos] .. [oferta] recusada|rejeitada|negada , .. [outra]"
    - "[apos] a|uma? primeira? recusa|nega|negativa [partes]? , .. [outra]"
    - "[apos] a|uma? primeira? recusa|nega|negativa [partes]? , .. [subir] [oferta]"
    - "[apos] ouvir|levar um? não [partes]? , .. [outra]"
  given_up:
    - "<person> já não interessa .|,|ao|à|aos|às"
    - "<person>|, não interessa mais .|ao|à"
    - "deixa|deixou de interessar ao|à|aos|às <club>"
    - "[cansou] em <person>|contratar|contratá-lo"
    - "[cansou] na contratação"
    - "[cansou] no jogador|<demonym>|[posicao]"
    - "[cansou] ."
    - "[deixou] um? alvo do|da|dos|das|para <club>"
    - "[deixou] hipótese para reforçar? <club>"
    - "já não corre por <person>"
    - "não negocia mais com|por <person> ."
    - "não passou nos exames|testes médicos? .|,|e|do|da|no|na"
    - "deu|deram em nada a|as [negocio]"
    - "[negocio] [partes]? deu|deram em nada"
    - "negociação|negociações|conversações|tratativas [partes]? terminou|terminaram|termina|terminam sem acordo|sucesso|êxito"
    - "tentou|tentado contratar? <person> , mas? sem sucesso|êxito ."
    - "tentou|tentado contratar? <person> , do|da <club> , mas? sem sucesso|êxito ."
    - "<club> põe|pôs|colocou|coloca um? ponto? fim|final às|à|nas|na [negocio] [partes] ."
  denied:
    - "<person> não interessa ao|à <club> .|,"
    - "<club> , mas a diretoria|direção|sad nega|desmente ."
    - "<club> , mas o clube nega|desmente ."
    - "não entra|está nas cogitações do|da|dos|das <club>"
  gone:
    - "não é mais jogador|jogadora|atleta do|da|dos|das <club>|clube"
    - "já não é jogador|jogadora|atleta do|da|dos|das <club>|clube"
    - "<person>|<demonym>|[posicao] deixou de ser jogador|jogadora|atleta do|da|dos|das <club>|clube"
    - "não faz mais parte do elenco do|da <club>"
    - "<person> não resiste|resistiu aos maus resultados"
  untouched:
    - "ainda não houve|há|existem|existiram contactos|contatos|contacto|contato|negociações|conversas"
    - "não houve|há|existem ainda contactos|contatos|contacto|contato|negociações|conversas"
    - "agora|momento|enquanto|já ,? não houve|há|existem contactos|contatos|contacto|contato|negociações|conversas"
  planned:
    - "a|primeira [oferta] [partes]? será enviada|feita"
    - "a|primeira [oferta] [partes]? vai|deve|deverá ser enviada|feita"
    - "[oferta] do|da <club> por <person> vai? será|ser enviada|formalizada"
    - "[oferta] [partes]? será apresentada [breve]"
    - "[oferta] [partes]? deve|deverá|vai chegar|seguir .. [breve]"
    - "[oferta] [partes]? chegará|seguirá .. [breve]"
    - "[oferta] [partes]? está a caminho"
    - "promete|prometem uma? [oferta] oficial? por"
  bid_again:
    - "fez|apresentou|enviou uma? [outra] [partes]? ,? após|depois"
    - "subiu|aumentou|melhorou a [oferta] [partes]? ,? após|depois"
  accepted:
    - "mas aceitou a segunda|terceira .|,|[oferta]"
    - "mas acabou por aceitá-la"
    - "mas acabou por? aceitar|aceitando a segunda|terceira|nova|última [oferta]"
    - "mas voltou atrás e aceitou|topou .|,"
    - "mas mudou de ideia|ideias e aceitou|topou .|,"
    - "a segunda|terceira [oferta]? foi aceite|aceita"
  put_off:
    - "não vai? avançar|avança|avançará por <person> antes do verão"
    - "não vai? avançar|avança|avançará por <person> até ao verão"
  recalled:
    - "<club> cancela|cancelou o empréstimo de <person> ao|à|no|na <club> ."
  signed:
    - "assinou ontem|hoje ."
    - "assinou entretanto um contrato de <length> ."
    - "[negocio] [partes]? agora|já é oficial"
    - "acabou assinando ."
    - "acabou por assinar ."
  too_low:
    - "insuficiente|insuficientes para|pelo|pela <club> ."
    - "considerado|considerada|considerados baixo|baixa|baixos pelo|pela <club> ."
    - "muito pouco para <club> ."
# What the last club, person or outlet of a wording is to the deal.
parts:
  offering:
    - "<club> procura|busca um? novo? clube|time|destino|empréstimo para <person>"
    - "<club> procura|busca interessados em|por|para <person>"
  buyers:
    - "com <club> para vender|emprestar|ceder|repassar"
    - "com <club> para a saída|venda de|do|da"
    - "com <club> pela saída|venda de|do|da"
    - "encaminha|encaminhou|acerta|acertou|fecha|fechou com <club> a? venda de|do|da"
    - "com <club> para libertar|liberar o? seu"
  chosen:
    - "mas [ele]? [escolheu]|preferiu <club>"
    - "mas o [posicao] [escolheu]|preferiu <club>"
    - "mas .. assinou pelo|pela|com <club>"
    - "[ele]|[posicao] [porem] [escolheu]|preferiu <club>"
    - "que acabou por assinar|optar pelo|pela <club>"
    - "que acabou assinando|acertando|fechando com <club>"
    - "recusa|recusou|rejeita|rejeitou|esnoba|esnobou <club> pelo|pela <club>"
    - "mas foi ultrapassado|ultrapassada pelo|pela <club> .|,"
    - "foi batido|superado pelo|pela <club> na corrida|disputa por"
    - "perde|perdeu para <club> a corrida|disputa por"
  exit_refused:
    - "<club> rejeitou|rejeita|recusou|recusa|negou o? pedido de saída|rescisão"
    - "<club> rejeitou|rejeita|recusou|recusa|negou o? pedido de <person> para sair|ser_negociado .|,"
  signed_on:
    - "<person> assina|assinou o? primeiro contrato profissional com <club>"
    - "assina|assinou por mais <length>|uma_temporada|uma_época|um_ano com|pelo|pela <club>"
  sporting:
    - "golo|gol|bis assinado por <person>"
    - "monitora|monitoriza|acompanha o|a tornozelo|joelho|lesão|condição_física de <person>"
  academies:
    - "revelado|revelada|lançado|lançada pelo|pela <club> ,|e|.|que"
    - "formado|formada [em]|pelo|pela <club> .|que"
    - "formado|formada|revelado|revelada [base] do|da <club>"
  former_clubs:
    - "ex-alvo do|da|de <club>"
    - "cria [base]? do|da <club> ,? que|e .. está|estava|joga|jogava|atua|atuava [em]"
    - "com|teve passagem|passagens pelo|pela|por <club>"
    - "já passou pelo|pela|por <club>"
    - "já jogou|atuou pelo|pela|[em] <club> .|,|e"
    - "já representou|defendeu <club> .|,|e"
    - "já vestiu a camisa|camisola do|da <club> .|,"
    - "começou|iniciou a carreira [em] <club>"
    - "emprestado|cedido|empréstimo ao|à|[em] <club> [passada]"
    - "[passada] esteve emprestado|cedido ao|à <club>"
  kept:
    - "descarta|descartou vender|negociar <person>"
    - "venda|saída de <person> está descartada"
  newcomers:
    - "contrata .. <person>"
    - "contratou .. <person> até|por"
    - "anuncia|anunciou o [posicao] <person> ,|.|até"
    - "reforça <club>"
    - "renova|renovou o? interesse em|por <person>"
    - "renova|renovou a|as? esperança|esperanças de contratar <person>"
    - "prosseguir|prosseguirá a carreira [em] <club>"
    - "dar|dará|dá sequência|continuidade à carreira [em] <club>"
    - "seus|os novos companheiros|colegas"
  partings:
    - "pediu|pede ao|à <club> para sair|ser_negociado|ser_vendido|ser_transferido"
    - "com <club> para sair"
    - "sobre uma|a_sua|sua possível? saída|rescisão"
    - "<club> colocou|coloca|pôs|põe <person> no_mercado|à_venda"
  no_stays:
    - "com|e opção|possibilidade de renovação"
    - "com renovação automática"
    - "ficar|continuar|permanecer [em]|em <country>|<competition>"
  no_sources:
    - "com|tem|terá transmissão .. do|da|[em]|pelo|pela <outlet>"
    - "será transmitido|transmitida .. [em]|pelo|pela <outlet>"
    - "jogo|partida|encontro .. em direto [em] <outlet>"
    - "jogo|partida .. ao vivo [em]|pelo|pela <outlet>"
    - "acompanhe|assista|siga .. [em] <outlet>"
    - "assine|subscreva|siga <outlet>"
    - "exibido|exibida|transmitido|transmitida ao vivo [em]|pelo|pela <outlet>"
    - "jogo|partida|clássico|estreia|apresentação .. exibido|exibida|transmitido|transmitida [em]|pelo|pela <outlet>"
    - "<outlet> vai? transmite|transmitirá|transmitir|exibe|exibirá|exibir o|a jogo|partida|clássico|estreia|apresentação"
    - "baixe|descarregue|instale o|a app|aplicativo|aplicação do|da|de <outlet>"
    - "inscreva-se|entre|participe no|do canal|grupo do|da|de <outlet>"
    - "ouça|escute o podcast do|da|de <outlet>"
    - "<outlet> decisivo|ousado|polêmico|polémico|milionário|certeiro no|na|do|da|por|pelo"
    - "<outlet> de <money> do|da|por|pelo|pela"
    - "<outlet> penáltis|pênaltis|golos|gols|cantos"
  players:
    - "<person> na baliza"
    - "<person> no gol"
    - "comandar a|o zaga|defesa|ataque|meio-campo"
  team_mates:
    - "junta-se|juntar-se|reencontrar|reencontra <person> [em] <club>"
    - "fazer|faz|fará companhia <person> [em] <club>"
  unwanted:
    - "não pretende|tenciona|vai oferecer|propor [renovar]"
    - "não terá o|seu contrato|vínculo renovado|estendido|prorrogado"
    - "não vai acionar|exercer|ativar a opção|cláusula de renovação"
    - "não faz mais parte dos planos"
    - "já não faz parte dos planos"
    - "continuidade|permanência de <person> [em] <club> é|está [tida]? praticamente|quase|muito? improvável|descartada|impossível"
    - "não quer mais? continuar|ficar .|,"
    - "não quer mais continuar|ficar [em] <club>"
    - "ficar|continuar [em] <club> não está nos planos de <person>"
    - "[deixou] inegociável|intransferível"
    - "desiste|desistiu de segurar|manter <person>"
  wanted:
    - "antes de contratar <person>"
    - "para contratar|ter|trazer <person> , <club> precisa|precisará|terá|tem .. vender|liberar|libertar"
    - "atenções|foco de <person> para <person>"
  turned_down:
    - "<club> recebe|recebeu|ouve|ouviu|leva|levou um|o|uma? não|nega|negativa do|da|de <club> por|para"
  terms_agreed:
    - "<club> já? tem um? acordo com <person> .|,|;|:"
    - "<club> já? chegou a um? acordo com <person> .|,|;|:"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "opção|direito|possibilidade de compra|[buy_him]"
    - "compra opcional"
    - "pode|poderá|poderão|podendo [buy_him]"
    - "o pode|poderá comprar"
    - "direito|opção de o? contratar|contratá-lo em definitivo"
    - "com valor de compra fixado"
    - "com direitos fixados"
  obligations:
    - "obrigação|obrigatoriedade|compromisso de compra|[buy_him]"
    - "compra é|será|seria? obrigatória|automática"
    - "terá|terão de|que [buy_him]"
    - "obrigado|obrigada|obrigados|obriga|obrigou|compromete|comprometeu a [buy_him]"
    - "obrigado|obrigada|obrigados|obrigadas a adquirir|comprar o passe|jogador"
  later_purchases:
    - "poderá|poderão|terá_de|terá_que [buy_him]"
  plain_loans:
    - "sem|nenhuma qualquer? [purchase]"
    - "não inclui|contempla|prevê|tem|terá|há|haverá|existe uma|qualquer? [purchase]"
    - "sem|nem opção nem obrigação"
  no_purchases:
    - "exerce|exercer|exerceu|exercida|aciona|acionar|acionou|acionada"
    - "recusa|recusou|descarta|descartou|descartada|rejeita|rejeitou|abdicou|prefere|preferia"
    - "tinha|tinham uma|a? opção|obrigação"
    - "em vez de"
  bound_since:
    - "contrato|vínculo|vinculado com|no|na|ao|à? <club>? desde <date>"
  starts:
    - "desde <date>"
    - "desde o passado? mês de <date>"
    - "a partir de <date>"
  wage_shares:
    - "<percent> de|do|dos seu|seus? salário|salários|ordenado|ordenados|vencimento|vencimentos"
  free_loans:
    - "empréstimo|emprestado|emprestada|cedência|empresta|emprestou .. ,|e? [sem_pagar]"
    - "cedido|cedida sem custos|custo"
    - "empréstimo|emprestado|emprestada .. <club> .. ,|e? [sem_pagar]"
  no_deals:
    - "livre|livres de impostos"
    - "caminho|via|terreno|pista livre"
    - "livre direto"
    - "livres diretos"
    - "livre de|do|da|das lesão|lesões|dores|castigo|suspensão|punição|rebaixamento|despromoção|transfer"
    - "troca de documentos|documentação|minutas|mensagens|telefonemas|acusações|farpas|palavras|ideias|treinador|técnico|comando"
    - "opção por mais"
    - "opção de|para renovação|recompra|extensão|prorrogação|renovar|prolongar|estender|prorrogar|ampliação|mais"
    - "[guardou] o|um? direito de preferência"
    - "para|quer|querem|tenta|tentam|pretende evitar|impedir .. [perder] .. [gratis]"
    - "para não .. [perder] .. [gratis]"
    - "antes que .. [perder] [gratis]"
    - "risco|medo|receio de .. [perder] .. [gratis]"
    - "não quer|querem|admite|aceita .. [perder] .. [gratis]"
    - "teme|temem|receia|receiam|temendo .. [perder] .. [gratis]"
    - "não o? libera|liberará|liberta|cede|sai|sairá [gratis]"
    - "não vai|quer|aceita|admite o? liberar|liberá-lo|libertar|libertá-lo|deixar|deixá-lo|perder|perdê-lo .. [gratis]"
    - "que chegou|veio|chegara ao|à|para <club> [gratis] em|há"
    - "que chegou|veio|chegara [gratis] ao|à|para <club> em|há|no"
    - "após o? empréstimo"
    - "após a? cedência"
    - "fim|término do|da|de [cessao]"
    - "findo|finda|terminado|terminada|encerrado o|a [cessao]"
    - "volta|voltou|voltar|retorna|retornou|retorno|regressa|regressou|regressado|regresso de|do|da [cessao]"
    - "[cortar] o|a? [cessao]"
    - "o|a [cessao] terminou|acabou"
    - "depois|após de? <length> cedido|cedida|emprestado|emprestada"
    - "descarta|descartou|descartam|veta|vetou|vetaram um|o? empréstimo"
    - "descarta|descartou|descartam|veta|vetou|vetaram uma troca"
    - "empréstimo bancário|obrigacionista"
  no_fees:
    - "lucro|mais-valia|prejuízo|défice|déficit|passivo|economia|poupança|desconto|orçamento|premiação de [uns]? <money>"
    - "lucra|lucrou|lucrar|lucrará|lucrando|[poupar] [uns]? <money>"
    - "[soldo]|[ganhos] anual|mensal|líquido|inteiro|integral? [soma] [uns]? <money>"
    - "<money> de|em [soldo]|comissão|comissões|premiação|premiações|dívidas"
    - "<length> de? contrato? , a <money> cada"
    - "<money> em <length> de contrato"
    - "oferece|ofereceu|propõe|propôs <person> um contrato de [uns]? <money>"
    - "oferece|ofereceu|propõe|propôs <person> [uns]? <money> líquidos|limpos"
    - "<person>|que abdica|abdicou de [uns]? <money> para|em|."
    - "<person>|que abre|abriu mão de [uns]? <money> para|em|."
    - "demitiu|despediu .. , que vai? recebe|receberá|receber uma? indemnização|indenização? de? [uns]? <money>"
    - "<money> em reforços|contratações|vendas"
    - "com|tem|têm [uns]? <money> em caixa"
    - "gastos|investimentos .. [em]|nesta|neste janela|mercado .. <money>"
    - "folha salarial .. para [uns]? <money>"
    - "<money> ainda? separam|separa"
    - "separados|separadas por [uns]? <money>"
    - "faltam [uns]? <money> para"
    - "[subiu]|[baixou] em [uns]? <money> a|o sua|seu? [oferta]|pedida|preço|valor"
    - "[subiu]|[baixou] a|o sua|seu? [oferta]|pedida|preço [partes]? em [uns]? <money>"
    - "mais|menos <money> do que"
    - "<money> a mais|menos do? que"
    - "a dupla custou|custa|custará|custaria [uns]? <money>"
    - "juntos|juntas|somados ,? custam|custaram|custarão|renderam|rendem [uns]? <money>"
    - "<money> pelos|pelas dois|duas|<money> .|,|jogadores|atletas|reforços"
    - "pelos|pelas dois|duas|<money> ,? .. um total de <money>"
    - "com|[guardou] uma|o|a? opção|cláusula|direito de recompra .. de|por|em [uns]? <money>"
    - "<money> pelo|do|via|com o? mecanismo de solidariedade"
    - "como clube formador , <club> .. recebe|receber|receberá|direito a? [uns]? <money>"
    - "<money> graças à|ao|aos percentagem|porcentagem|percentual|mecanismo|<percent>"
    - "por quem <club> dera|pagara [uns]? <money>"
    - "que havia|tinha custado [uns]? <money>"
    - "de onde saiu .. por [uns]? <money>"
    - "contratado|contratada|comprado|comprada por [uns]? <money> , <person> deixa|deixou|sai|interessa|negocia"
    - "usar|usará|usa|reinvestir|aplicar|com|parte os|dos <money> da venda de|do|da"
    - "recorde anterior .. de|a <money>"
    - "anterior|antigo recorde .. de|a <money>"
    - "supera|superou|superando|ultrapassa|ultrapassando|batendo o recorde de <money> de <person>"
    # What is asked, where the offer falls short of it.
    - "longe|distante|aquém|abaixo dos <money> exigidos|pedidos|pretendidos"
    - "longe|distante|aquém|abaixo dos <money> da cláusula|multa"
    # A club's other business.
    - "novo|nova estádio|arena .. custa|custar|custará|custou [uns]? <money>"
    - "direitos televisivos|de_transmissão|de_tv rendem|valem|garantem [uns]? <money>"
    - "<money> em|de direitos televisivos|de_transmissão|de_tv"
    - "premiação da|do|na <competition> é? de [uns]? <money>"
    - "dívida|passivo|orçamento do|da? clube|sad|<club>? [soma] [uns]? <money>"
    - "meta de vendas [soma] [uns]? <money>"
  raised:
    - "subiu|subiram|aumentou|aumentaram|elevou|elevaram|melhorou|melhoraram a sua? [oferta] para|até [uns]? <money>"
    - "a nova|segunda|última [oferta] é de [uns]? <money>"
  market_values:
    - "valor de mercado .. <money>"
    - "avaliado|avalia|cotado <person>? em [uns]? <money>"
  prizes:
    - "a? <competition>|champions rende|vale|garante [uns]? <money>"
  other_ends:
    - "contrato com o patrocinador .. até|em <date>"
    - "contrato|acordo de patrocínio .. até|em <date>"
    - "suspenso|suspensa até <date>"
    - "transfer ban até <date>"
  old_ends:
    - "anterior|antigo contrato|vínculo|acordo"
    - "contrato|vínculo|acordo anterior|antigo"
    - "terminava|expirava|acabava|findava"
    - "ia até"
  offered_ends:
    - "terá|teria um? contrato|vínculo"
    - "contrato|vínculo iria|seria"
    - "oferece|ofereceu|oferecido|propõe|propôs .. contrato"
    - "assinará|assinaria um? contrato"
    - "desenhar|preparar|prepara|preparou|preparado|separado|acena|acenou com? um novo? contrato|vínculo até"
    - "[oferta] de um? novo? contrato|vínculo|renovação válido? até"

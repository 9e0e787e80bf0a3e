# Wordings that tell whose player somebody is; written as those of wordings.yaml.
lists:
  ja: ["já", "terá", "teria", "deve", "vai"]
  responde: ["recebe", "recebeu", "recebido", "receber", "recusa", "recusou", "recusado", "recusar", "rejeita", "rejeitou", "rejeitado",
    "aceita", "aceitou", "aceitar", "diz não a", "disse não a", "ouve", "ouvir"]
  proposta: ["proposta", "propostas", "oferta", "ofertas", "sondagem", "sondagens", "consulta", "consultas", "investida", "abordagem",
    "abordagens"]
  por: ["por", "pelo", "pela"]
  fora: ["<country>", "<competition>", "exterior", "estrangeiro", "europa", "arábia", "arábias", "clube", "um clube", "time",
    "futebol <demonym>", "mundo árabe"]
  renova: ["renova", "renovou", "renovar", "renovação", "prorroga", "prorrogou", "prorrogar", "prorrogação", "estende", "estendeu",
    "estender", "prolonga", "prolongou", "prolongar", "amplia", "ampliou", "ampliar"]
  fica: ["fica", "ficará", "segue", "seguirá", "continua", "continuará", "permanece", "permanecerá", "continuar", "ficar"]
  emprestado: ["emprestado", "cedido", "por empréstimo"]
  ao: ["ao", "à", "no", "na"]
  # What may stand before an offer. A gap there would let in "agree to raise their offer".
  tal: ["uma", "a", "as", "duas", "três", "várias", "outra", "primeira", "segunda", "nova", "novas", "última", "boa", "nesta semana", "hoje"]
owners:
  sellers:
    - "<club> [ja]? [responde] [tal]? [tal]? [proposta] de_<money>? .. [por]"
    - "<club> [ja]? recusa|recusou|rejeita|rejeitou <money> .. [por]"
    - "<club> espera|aguarda|analisa|avalia propostas|ofertas .. [por]"
    - "<club> nega|desmente ter recebido [tal]? [tal]? [proposta] [por]"
    - "<club> ainda? não recebeu [tal]? [tal]? [proposta] [por]"
    - "chegou|chegaram ao|à .. <club> [tal]? [tal]? [proposta] de_<money>? .. [por]"
    - "<club> analisa|avalia|estuda|tem|: [tal]? [tal]? [proposta] .. de|do|da|dos|das [fora] .. [por]"
    - "<club> [ja]? encaixa|encaixar|encaixou|recebe|receber|fatura|faturar .. <money> por|com"
    - "faz|fez|envia|enviou|apresenta|apresentou [tal]? [proposta] ao|à <club> [por]"
  sales:
    - "venda|saída de <person> rende|vale|renderá .. <money> .. ao|à <club>"
    - "fim do empréstimo de <person> ao|à <club> ."
    - "<person> termina o? empréstimo no|na|ao <club> ."
    - "termina o empréstimo de <person> no|na|ao <club> ."
    - "venda de <person>"
    - "transferência|ida de <person> para o|a? [fora]"
  no_sellers:
    - "tem|teve [proposta] recusada|rejeitada"
    - "[proposta] a um? clube|time"
    - "[proposta] de|dos empresários|agentes|intermediários [por]"
  longer_loans:
    - "[renova] o|do|de? empréstimo de_<person>? [ao] <club>"
    - "[renova] o|do|de? empréstimo"
    - "empréstimo de_<person>? [ao] <club> é|foi|será? renovado|prorrogado|estendido|prolongado"
    - "empréstimo de_<person>? é|foi|será? renovado|prorrogado|estendido|prolongado"
    - "[fica] .. [emprestado] [ao] <club>"
  loans_back:
    - "empresta|emprestado|emprestou .. de volta [ao]? <club>?"
    - "onde|mas .. [fica] [emprestado] [ao]? <club>?"
    - "deixá-lo|deixa-o|mantê-lo [emprestado] [ao]? <club>?"
    - "contrata|contratou|compra|comprou .. <person> por_<money>? , que [fica] [emprestado] [ao] <club>"
    - "contrata|contratou|compra|comprou .. <person> por_<money>? , que [fica] no|na <club> [emprestado]"
  loans_on:
    - "e empresta-o|cede-o|o_empresta|emprestá-lo|repassá-lo ao|à <club>"
    - "que será|vai_ser emprestado|cedido|repassado ao|à <club>"
  races:
    - "duelo|disputa|corrida|briga|luta entre <club> e <club> por|pelo"
    - "<club> e <club> em_duelo|em_disputa|na_corrida|na_luta|brigam|duelam|lutam|travam_disputa|travam_duelo por|pelo"
    - "<club> e <club> disputam"
    - "<club> concorre|compete|rivaliza com <club> por|pelo"
  rivals:
    - "também|concorrência|concorrente|ultrapassa|atravessa|alvo|com_<club>"
  sent_away:
    - "<club> vende|vendeu|empresta|emprestou o? [position]? <person> por_<money>? ."
    - "<club> empresta|emprestou o? [position]? <person> até ao|o|a? <date>|final_da_época|fim_da_época ."
    - "<club> vende|vendeu|empresta|emprestou .. <person> à|ao|aos|para a|o|os? <country> por_<money>? ."

# Forms and sums of another deal, told beside this one.
lists:
  uns: ["uns", "quase", "apenas", "até", "cerca de", "perto de", "mais de"]
  gratis: ["de graça", "a custo zero", "sem custos", "livre", "como jogador livre"]
  pode: ["pode", "poderá", "poderia", "podia"]
  saiu: ["saiu", "vendido", "vendida", "negociado", "transferido", "deixou", "rumou", "partiu"]
  substituir: ["substituir", "substitui", "render", "substituto de", "sucessor de", "lugar de", "vaga de", "suceder a", "colmatar a saída de", "repor a saída de"]
  após: ["após", "depois de", "depois da"]
  contrata: ["contrata", "contratou", "contratar", "compra", "comprou", "comprar"]
  emprestado: ["emprestado", "emprestada", "cedido", "cedida", "por empréstimo"]
  chegou: ["chegou", "veio", "chegado"]
  antes: ["em <date>", "no ano passado", "no verão passado", "na época passada", "na temporada passada", "há <length>"]
  recebe: ["recebe", "receber", "receberá", "encaixa", "encaixar", "encaixará", "lucra", "lucrar", "fatura", "faturar", "embolsa"]
  parte: ["mecanismo de solidariedade", "clube formador", "futura venda"]
forms:
  later_frees:
    - "[pode] sair|deixar|ficar .. [gratis]"
    - "fica|ficará|ficaria|estará|sairia|teria_saído [gratis]"
  payments:
    - "paga|pagou|pagar|oferece|ofereceu [uns]? <money> ao <club>"
    - "<person> por [uns]? <money>"
    - "<money> por|pelo|pela [position]? <person>"
  no_payments:
    - "espera|esperar|aguarda|aguardar|pré-contrato|luvas"
  buyouts:
    - "negocia|negoceia a compra"
    - "<club> compra|comprou"
    - "acerta|acertou|fecha|fechou a? compra"
    - "exerce|exerceu|aciona|acionou a? opção"
    - "em definitivo"
  old_loans:
    - "[chegou] .. [antes] .. [emprestado]"
    - "[chegou] .. [emprestado] do_<club>|ao_<club>|pelo_<club>? [antes]"
    - "estava|esteve|atuava|jogava|chegara|tinha_chegado|havia_chegado no_<club>|ao_<club>? [emprestado]"
  later_loans:
    - "[contrata] .. <person> ,? para|e vai|deve? emprestá-lo|cedê-lo|emprestá-la|repassá-lo"
    - "contrata|contratou|compra|comprou .. <person> , que será|vai_ser|deve_ser|deverá_ser emprestado|emprestada|cedido|cedida ."
    - "assina|assinou pelo|pela|com <club> ,? e|mas será|vai_ser|deve_ser|deverá_ser emprestado|emprestada|cedido|cedida ."
  replaced:
    - "[substituir] .. <person> ,? que? foi? [saiu] .. [gratis]"
    - "[substituir] .. <person> ,? que? foi? [saiu] .. por [uns]? <money>"
    - "[após] perder|vender <person> ao_<club>|para_<club>? [gratis]|por_<money>"
    - "[após] a? saída|venda de <person> ao_<club>|para_<club>? [gratis]|por_<money>"
  shares:
    - "<club> vai? [recebe] [uns]? <money> com|pela .. de <person> do|da <club> para|ao|à <club>"
terms:
  no_deals:
    # The form is left open.
    - "empréstimo|emprestado|cedência ou a|uma? compra|venda|em_definitivo|título_definitivo|transferência_definitiva"
    - "compra|venda|definitivo ou por|o|um? empréstimo"
  no_fees:
    # A third club's share.
    - "<money> por|pelo|pelos|como|graças|via .. [parte]"

# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  o: ["o", "a", "os", "as", "seu", "sua"]
  recusa: ["recusa", "recusou", "rejeita", "rejeitou", "descarta", "descartou"]
  várias: ["todas as", "qualquer", "várias", "muitas", "diversas"]
  propostas: ["proposta", "propostas", "oferta", "ofertas", "convites", "clubes"]
  paga: ["salário", "salários", "ordenado", "dinheiro", "prémio", "prémios", "prêmio", "luvas", "férias", "dívida", "milhão", "milhões", "<money>"]
  ao: ["ao", "à", "a", "no", "na", "pelo", "pela", "com", "para"]
  negócio: ["negócio", "negociação", "negociações", "conversas", "contactos", "contatos", "interesse", "tratativas"]
  admite: ["admite", "confirma", "reconhece", "admitiu", "confirmou", "reconheceu"]
  nega: ["nega", "desmente", "negou", "desmentiu"]
setbacks:
  afters:
    - "após|depois_de|depois_do|depois_da"
    - ",? após|depois_de ter"
    - ",? depois que"
  back_then:
    - "verão|inverno|ano|mês|semana|época|temporada|janela passado|passada"
    - "em <date>|janeiro"
    - "há <length>|um_ano|meses"
    - "parecia"
  side_ends:
    - "recusa|recusou|recusa-se|recusou-se|nega-se|se_nega a? treinar|jogar pelo_<club>|com_<club>?"
    - "[recusa] [várias]|as? outras|outros|restantes [propostas]"
    - "[recusa] [várias] [propostas]"
    - "[recusa] [o]? <country>"
    - "abdica|abdicou|abre_mão|abriu_mão|prescinde|prescindiu de|do|da|dos|das .. [paga]"
    - "baixa|baixou|reduz|reduziu [o]? salário|ordenado"
  higher_denied:
    - "[nega] .. proposta|oferta|acordo|acerto|assinatura|negociações|negociação|conversas|contactos"
  in_vain:
    - "fecha|fechou a|as? porta|portas|negociação|negociações"
    - "em vão"
    - "tarde demais"
    - "alternativa|substituto|sucessor a|de|para"
    - "[várias] [propostas] para"
    - "e desistiu|recuou"
  aims:
    - "para|quer assinar|jogar|rumar|ir|voltar|regressar|acertar|fechar [ao] <club>"
    - "para|quer reforçar|defender <club>"
    - "para forçar [o]? saída|transferência|ida [ao] <club>"
    - ",|:|e|porque|<person> só? espera|quer|aguarda pelo|pela? <club> ."
  resumed:
    - "<club> volta|voltou à_carga|ao_ataque|a_tentar|a_negociar|a_insistir"
    - "<club> insiste em|por <person>"
    - "<club> retoma|retomou|reabre|reabriu|reativa|reativou [o]? [negócio]"
  sealed:
    - "<club> fecha|fechou|garante|garantiu <person>"
  interest_admitted:
    - "[admite] [o]? interesse"
  talks_admitted:
    - "[admite] [o]? negociação|negociações|conversas|contactos|contatos|tratativas"

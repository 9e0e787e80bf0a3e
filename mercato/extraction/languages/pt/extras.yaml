# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
when:
  summer_this: ["este verão", "neste verão", "neste defeso"]
  summer_coming: ["no verão", "mercado de verão", "no meio do ano", "para|pelo o? verão", "janela de verão", "para o meio do ano", "janela do meio do ano", "durante o verão", "ao verão"]
  summer_ahead: ["no próximo verão", "para o próximo verão", "próximo defeso", "próxima|próximo janela|mercado de transferências_de? verão"]
  summer_next: ["no verão seguinte", "no? meio|meados do próximo_ano|ano_que_vem"]
  window_last: ["último mercado", "última janela"]
  winter_closed: ["último mercado de inverno"]
  deadline: ["no último dia do|de mercado", "nos últimos dias do|de mercado"]
  summer_last: ["no verão passado", "no último verão", "no passado verão", "no último defeso"]
  winter_coming: ["em janeiro", "na janela de janeiro", "no mercado de janeiro", "no mercado de inverno", "neste inverno", "na reabertura do mercado", "para o mercado de inverno", "este inverno", "na virada|viragem do ano"]
  winter_last: ["em janeiro passado", "no inverno passado"]
  season_end: ["no final da época", "no fim da época", "no final da temporada", "no fim da temporada", "ao fim da temporada", "no final|fim desta época|temporada", "ao final da temporada", "para o final|fim da época|temporada", "no|após_o final|fim|termo da|desta atual|presente? época", "quando|assim_que a época terminar|acabar", "quando|assim_que terminar|acabar a época"]
  season_next: ["na próxima época", "na próxima temporada", "no próximo ano", "ano que vem", "para a próxima época|temporada"]
  season_next_end: ["no|ao final|fim da próxima época|temporada"]
  season_last: ["na época passada", "na temporada passada", "na última temporada"]
  season_this: ["esta época", "nesta época", "nesta temporada"]
  year_last: ["no ano passado"]
  month_last: ["no mês passado"]
  month_next: ["no próximo mês"]
  winter_ahead: ["próximo inverno", "próxima|próximo janela|mercado de transferências_de? inverno", "para a segunda metade|parte da época"]
  winter_next: ["início|começo|arranque|princípio do próximo_ano|ano_que_vem"]
  window_next: ["próxima janela", "próximo mercado"]
  start_of: ["início|começo|arranque|princípio de <date>"]
  middle_of: ["meio|meados de <date>"]
  end_of: ["no|ao final|fim da época|temporada <date>"]
  hence: ["daqui a <length>"]
  ago: ["há <length>"]
summers: ["verão de", "no verão de"]
winters: ["janeiro de", "inverno de", "em janeiro de"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["de", "superior a", "na casa dos", "a rondar os", "na ordem dos", "próximo de", "perto dos", "em torno de", "é de"]
  about: ["cerca de", "quase", "mais de", "até", "aproximadamente"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["mais", "+", "incluindo", "sem", "fora"]
behind_add_ons: ["incluídos", "incluídas"]
money_kinds:
  loan_fee: ["pelo empréstimo", "pela cedência", "taxa de empréstimo"]
  option: ["opção de compra", "opção", "cláusula de compra", "passe fixado"]
  obligation: ["obrigação de compra", "compra obrigatória", "opção de compra obrigatória", "cláusula de compra obrigatória"]
  add_ons: ["em objetivos", "em bónus", "em bônus", "variáveis", "por metas"]
  asking_price: ["{exigir}", "{pedir}", "preço"]
  valuation: ["{avaliar} em", "avaliado em", "valor de mercado"]
  release_clause: ["cláusula de rescisão", "cláusula", "multa rescisória", "multa"]
  fee: ["negócio|operação|transferência avaliado|avaliada em"]
costs: ["valor simbólico", "verba simbólica", "preço de saldo", "valor recorde", "a custo zero", "valor não revelado", "valores não divulgados"]
cost_openers: ["um", "uma", "o", "a", "por", "pelo"]
cost_links: ["ou", "e", "por", "um", "uma", "talvez", "até", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["<money> em|de luvas|comissão|comissões|salário|salários|dívidas|prejuízo", "<money> em|de prémio|prêmio de assinatura", "luvas|comissão|comissões|salário|salários|ordenado|orçamento|dívida|dívidas|prejuízo [of] [about]? <money>", "prémio|prêmio de assinatura [of] [about]? <money>", "que|onde ganha|ganhava|aufere <money>", "com opção|cláusula de recompra de|por <money>", "já gastou|investiu [about]? <money> nesta|neste|em|no", "diferença|distância|lucro|mais-valia|economia|poupança .. de [about]? <money>", "<money> de diferença|lucro|mais-valia", "sobe|subiu|aumenta|aumentou|baixa|baixou|reduziu em [about]? <money>", "que|onde vai ganhar|auferir [about]? <money>", "<money> para gastar|investir|reforços|contratações", "poupa|poupar|economiza|economizar [about]? <money>", "opção|cláusula de recompra de|por <money>", "<money> pelos dois", "<money> pela dupla", "<money> pelo mecanismo de solidariedade", "pede|pedem|exige|exigem|quer <money> a mais por", "multado|coima em|de <money>"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["termina", "acaba", "expira", "tem contrato", "cujo", "final de contrato", "fim de contrato", "ligado", "último ano", "seu contrato", "tem vínculo", "vinculado"]
# What a club gets for a player: a sum that is called net is no pay here.
proceeds: ["vende|vendeu|vender|vendido|vendida|comprou <person>? ao|à|para_o? <club>? por [about]? <money>", "<money> pela|com_a venda|transferência", "<money> pelo passe", "o <club> vai? recebe|recebeu|receber|receberá|encaixa|encaixou|encaixar|encaixará [about]? <money>", "rende|rendeu|render ao|à <club> [about]? <money>"]
wages:
  week: ["<money> limpos|brutos por semana"]
  month: ["<money> mensais", "<money> por mês", "salário|ordenado|vencimento mensal [of] [about]? <money>"]
  year: ["<money> limpos|brutos por ano", "<money> por ano", "salário|ordenado|vencimento anual [of] [about]? <money>"]
  season: ["<money> limpos|brutos por época|temporada", "<money> por época|temporada"]
net: ["limpos", "líquidos", "livres de impostos", "líquido"]
gross: ["brutos", "ilíquidos", "bruto"]
lengths: ["contrato de|por|válido <length>", "assinou|assina por <length>", "acordo por|de <length>", "vínculo de|por <length>", "<length> de contrato|vínculo", "por mais <length>"]
lengths_running: ["ano|época|temporada de um contrato de <length>", "ano|época|temporada do seu? contrato de <length>"]
sell_on: ["futura venda", "futura transferência", "mais-valia", "venda futura"]
speculation: ["poderia", "poderiam", "talvez", "possivelmente", "rumores", "especula-se", "não está descartada", "eventual"]
reporting: ["alegadamente", "supostamente", "segundo", "teria", "estaria", "terá", "ao que parece"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back.
hindsight: ["tinha", "havia", "esteve", "tentou", "quis", "-ou", "-eu", "-iu", "-aram", "-eram", "-iram", "-ava", "-avam", "foi", "foram", "era", "teve", "fez", "queria"]
no_hindsight: ["é", "está", "tem", "vai", "pode", "quer", "-rá", "-rão", "-ria", "-riam", "são", "estão", "têm", "vão", "deve", "querem", "continua", "europeu", "segue", "seguem", "acompanha", "acompanham", "observa", "monitoriza", "monitora"]
expiring: ["acaba", "termina", "vence", "expira", "livre"]
pre_contract: ["pré-contrato"]
no_arrival: ["empréstimo", "emprestado", "cedido", "regressa", "regressará", "volta", "voltará", "equipa principal", "irmão", "assinará"]
of_a_move: ["apenas", "clube", "custo", "ele", "livre", "negócio", "oficialmente", "partir", "só", "transferência", "zero"]
ahead_of: ["com vista a", "com vista ao"]
before_summer: ["antes do verão", "até ao verão", "antes do final da época", "antes do fim da temporada"]
not_happening: ["não avança", "não avançará", "não vai avançar", "não sai", "não sairá", "não deve sair", "não chega", "não chegará", "não vai acontecer"]
bounding: ["desde"]
meant_for: ["para"]
at_expiry: ["no fim do contrato", "no final do contrato", "ao fim do contrato", "ao término do contrato", "pré-contrato"]
waiting: ["esperar até", "esperar pelo", "esperar por", "esperará até"]
not_then: ["em vez de"]
upon: ["quando"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["não", "salvo", "caia", "cair", "recuse", "recusar", "recusa", "negativa", "impossibilidade"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["embora", "ficar sem", "perder", "perca", "percam", "perderem"]
# Said of a deal, and words of failing too. In a condition that names nobody, that is the one spoken of last: "if that collapses".
falling_through: ["falhe", "falhar", "falhando", "falharem", "falhem", "fracasse", "fracassar", "fracassando", "fracasso", "abortar", "aborte", "cair por terra", "caia por terra", "melar", "mele", "não der certo", "não dê certo", "não dando certo", "não avançar", "não avance", "não se concretize", "não se concretizar", "não fechar", "não fecharem", "disser não", "diga não"]
going_through: ["der certo", "dê certo", "se concretize", "se concretizar", "se confirme", "se confirmar", "a confirmar-se", "confirmando-se"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["precisa primeiro", "precisam primeiro", "tem primeiro", "terá primeiro", "primeiro precisa", "primeiro tem", "primeiro terá", "mas antes", "antes precisa", "antes terá", "só depois", "só após", "apenas depois", "apenas após", "só quando", "desde que", "passa pela", "passa por", "a condição", "precisa vender", "precisa de vender", "eventual", "possível venda", "possível saída", "na eventualidade", "no pressuposto", "na impossibilidade", "para o caso de", "uma condição", "uma única condição", "é condição", "sujeito a", "sujeita a", "sujeita à", "sujeito à", "sujeito ao", "sujeita ao", "contanto que", "sem que", "sem antes", "basta que", "enquanto não", "faz depender", "tem de sair", "precisa sair", "sair primeiro", "só com", "apenas com", "não antes", "sem a venda", "sem a saída", "para a hipótese de", "na hipótese de", "para a eventualidade de", "precisa antes", "terá de vender", "terá que vender", "falta a aprovação", "pressupõe", "dependentes", "à mercê", "à espera de que", "primeiro há que", "preço certo"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["-ando", "-endo", "-indo", "-ando-se", "-endo-se", "-indo-se", "não -ando", "não -endo", "não -indo", "a -ar", "a -er", "a -ir", "a -ar-se", "a não", "sem"]
# In a condition these tell an offer that nobody has made; to raise one tells that there is one.
first_offers: ["oferece", "ofereça", "oferecer", "oferecesse"]
# Here the word for "if" is a reflexive pronoun.
reflexives: ["pode se", "podem se", "poderá se", "poderia se", "deve se", "devem se", "deverá se", "vai se", "vão se", "irá se", "quer se", "para se", "de se", "a se", "ao se", "sem se", "após se", "por se", "se -ou", "se -eu", "se -iu", "se -aram", "se -eram", "se -iram", "se -rá", "se -ava", "se apresenta", "se encerra", "se torna", "se despede", "se destaca", "se reúne", "se trata", "se encontra", "se mostra", "se mantém", "se aproxima", "se movimenta", "se recupera", "se interessa", "se junta", "se transfere", "se prepara", "se estende"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["nesse caso", "neste caso", "nesse cenário", "neste cenário", "assim sendo", "a ser assim", "se assim for", "se isso acontecer", "só então", "só assim", "só aí", "para isso", "isso abriria", "se tal acontecer", "caso isso aconteça"]
otherwise: ["caso contrário", "senão", "em alternativa", "não dando"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["quiser", "quiserem", "quer", "pretender"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["abriria caminho", "abrir caminho", "abriria a porta", "abriria as portas", "abriria espaço", "financiaria"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["federação", "confederação"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["tem de", "têm de", "tem que", "terá de", "precisa de", "precisa", "falta", "faltam", "aguarda", "aguardam", "à espera de", "antes de apresentar", "antes de fazer", "longe de", "longe do"]
# Who awaits one of these has taken the step behind it.
answers: ["resposta"]
pending_behind: ["ainda não é oficial", "não é oficial", "está longe", "continua longe"]
nearly: ["quase", "praticamente"]
# The step behind one of these is in doubt altogether.
doubting: ["não se sabe se", "dificilmente"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["porquê", "por que", "como", "quem", "o que", "quando", "onde", "qual", "quais", "quanto"]
# Behind one of these, two first names share a surname.
siblings: ["irmãos", "irmãs", "gémeos", "gêmeos", "gémeas", "gêmeas"]
# Set off by commas, what begins so has a past of its own: "Harkin, bought in January, is wanted".
retrospects: ["contratado", "contratada", "chegado", "comprado", "comprada", "adquirido", "adquirida", "emprestado", "emprestada"]
# Behind a relative pronoun one of these tells his present pay, and no term of a move: "who earns £90,000 a week".
earning: ["recebe", "recebia", "ganha", "ganhava", "aufere", "auferia"]
# Without one of these, the release clause beside a signing is that of the new contract, and no fee.
paying: ["paga", "pagou", "pago", "pagar", "pagando", "pagamento", "bate", "bateu", "bater", "batida", "aciona", "acionou", "acionar", "acionada", "ativa", "ativou", "ativar", "ativada", "depositou", "depositar", "da cláusula", "da multa", "pela cláusula", "pela multa"]
# With one of these a move is not done yet.
imminent: ["nas próximas horas", "será oficial", "anunciará", "oficializará", "vai anunciar", "vai oficializar", "será anunciado", "será oficializado"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["arrasta-se", "se arrasta", "atrasa-se", "está atrasada"]
# The words before the first and the last year of a spell: "from 2018 to 2022".
year_ranges: ["entre e", "de a"]
# Beside a month one of these makes it the one that has gone: "last January".
last_of_its_name: ["passado", "último"]
next_of_its_name: ["próximo"]
# Before a month or a season: when something happened.
at_a_time: ["em", "no"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["contrato", "vínculo"]
expired: ["expirou", "terminou", "acabou", "encerrou"]
unexpired: ["até", "próximo"]
# The time beside one of these is no move's: "who turns 20 in July".
birthdays: ["completará", "aniversário"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's.
arrivals: ["chegou", "chegado", "contratado", "contratada", "comprado", "custou", "adquirido", "pagou", "emprestado"]
# Likewise an old offer's.
refusals: ["recusou", "recusado", "rejeitou", "rejeitado"]
# Idioms with a word that is an outlet too; behind a word of citing it is that outlet.
no_outlets: ["correção", "retificação", "atualização", "esclarecimento", "análise", "resumo", "do mundo", "boletim informativo diário"]
durations:
  for_now: ["este mês", "nesta janela", "neste mercado", "para já", "imediato", "imediata"]
  ending: ["acab*", "termin*", "término", "venc*", "expir*", "caduc*", "find*", "encerr*", "rest*", "volt*", "regress*", "retorn*", "válid*"]
  lending: ["emprest*", "emprést*", "ced*", "cessão", "rodar"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["mercado", "transferência", "contratação", "oficial", "novo", "apresentado", "anuncia", "exames", "assina", "negócio", "época",
  "temporada"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["oficial", "fechado"]
# In a headline, they make it one on somebody's form.
form_words: ["convence", "convenceu", "convencer", "desilude", "desiludiu", "decepciona", "brilha", "lesionado", "lesão", "bisa", "criticado",
  "vaiado", "assobiado", "decisivo"]
# Looked for in the text itself; they change no other reading. The English table explains each.
signs:
  labels: ["oficial", "é oficial", "mercado", "confirmado"]
  wishing: ["espera que", "esperam que", "torce para que", "quer que", "querem que", "deseja que", "esperança de que"]
  fan_words: ["adepto", "adepta", "de coração", "do coração", "desde pequeno", "desde criança", "desde que nasci", "ferrenho", "declarado"]
  new_coach: ["muda de treinador", "troca de técnico", "novo treinador", "novo técnico", "novo selecionador", "novo diretor", "como treinador",
    "como técnico", "como diretor", "chicotada", "despedido", "demitido", "demite",
    "no banco do", "no banco da"]

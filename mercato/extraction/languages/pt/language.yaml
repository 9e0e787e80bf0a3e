# What sentences are made of. European and Brazilian Portuguese in one.
code: pt
name: Portuguese
# Posts and wires may leave accents out.
dropped_accents: true
abbreviations: ["sr", "sra", "dr", "dra", "d", "etc", "ex", "nº", "n", "pág", "art", "aprox", "st", "sto", "sta", "vs", "min", "jr", "jan", "fev", "mar", "abr", "jun", "jul", "ago", "set", "out", "nov", "dez", "f.c", "s.c", "sp", "atl", "Man", "at"]
possessive: []
elisions: ["d'"]
# Before a writer's name that runs into the first paragraph. With a capital it may open news of a player.
byline_labels: ["por"]
articles: ["o", "a", "os", "as", "um", "uma", "uns", "umas"]
# Articles that speak of somebody new.
indefinite: ["um", "uma", "uns", "umas", "outro", "outra", "outros", "algum", "alguns", "nenhum", "qualquer", "vários", "diversos", "dois", "três"]
# "o guarda-redes italiano da Juventus": what describes somebody stands behind the noun too.
describes_after: true
# Prepositions joined with the definite article.
joined_articles: ["o", "a", "os", "as", "do", "da", "dos", "das", "no", "na", "nos", "nas", "ao", "à", "aos", "às", "pelo", "pela", "pelos", "pelas", "com o", "com a", "para o", "para a", "sobre o", "pro", "num", "numa", "dum", "duma", "entre o", "entre a"]
# "o francês" is somebody from France, "os ingleses" are a club from there.
demonym_people: ["o", "a", "do", "no", "ao", "pelo", "um", "jovem", "da", "pro"]
demonym_clubs: ["os", "dos", "aos", "nos", "pelos"]
# "quer o Benfica": a club that stands bare behind a verb may be its subject.
subject_after_verb: true
# A sentence may have no subject of its own.
dropped_subjects: true
articles_before_names: true
# "quer que o seu avançado saia": whom the subject calls its own is the subject's player.
owned_by_subject: true
# "o segue": pronouns that are articles before a noun.
object_articles: ["o", "a", "os", "as"]
# Pronouns written to a verb: "contratou-o", "vendê-lo".
object_clitics: ["-o", "-a", "-lo", "-la", "-no", "-na"]
# "a proposta do Milan": the club behind this preposition owns the step before it.
genitive: ["of"]
conjunctions: ["e", "ou", "bem como", "assim como", "além de", "além do", "além da", "e também", "mas também", "&", "nem", "e ainda", "e até", "e o", "e a", "e do", "e da", "e ao", "ou o", "tal como", "junto com", "e pelo", "e pela", "e no", "e na"]
list_openers: ["tanto", "como", "entre os quais", "entre eles", "casos de", "caso de", "casos do", "nomeadamente", "por exemplo", "também", "incluindo", "tais como", "clubes como", "até", "igualmente"]
# A preposition's role for what follows it.
prepositions:
  source: ["desde", "vindo de", "vindo do", "vindo da", "proveniente de", "proveniente do", "proveniente da", "oriundo de", "oriundo do", "oriundo da", "procedente de", "procedente do", "longe do", "longe da", "longe de", "junto do", "junto da", "junto ao", "junto à"]
  goal: ["a", "ao", "à", "aos", "às", "para", "para o", "para a", "para os", "rumo a", "rumo ao", "rumo à", "pro", "pra", "em direção ao", "a caminho do", "a caminho da", "a caminho de", "em favor do"]
  agent: ["por", "pelo", "pela", "pelos", "pelas", "por parte de", "por parte do", "por parte da", "por parte dos", "da parte do", "da parte da"]
  partner: ["com", "com o", "com a", "com os", "com as", "ao lado do", "ao lado da"]
  place: ["em", "no", "na", "nos", "nas", "contrato com o", "contrato com a", "contrato com os", "contrato com", "vínculo com o", "vínculo com a", "ao serviço do", "ao serviço da", "ao serviço de"]
  of: ["de", "do", "da", "dos", "das", "d'"]
  about: ["sobre", "sobre o", "sobre a", "acerca de", "acerca do", "acerca da", "quanto a", "quanto ao", "em torno de", "em torno do", "a respeito de", "a respeito do", "em relação a", "em relação ao"]
  against: ["contra", "contra o", "contra a", "frente a", "frente ao", "frente à", "diante do", "diante da", "perante", "do que o", "do que a", "ante"]
  # somebody who is only named because another may take his place
  aside: ["sucessor de", "sucessor do", "sucessor para", "sucessor para o", "substituto de", "substituto do", "substituto para", "substituto para o", "herdeiro de", "herdeiro do", "para o lugar de", "para o lugar do", "para a vaga de", "para a vaga do", "no lugar de", "no lugar do"]
  former: ["sob", "durante", "às ordens de", "às ordens do", "no tempo do", "nos tempos de", "nos tempos do"]
  between: ["entre", "entre o", "entre a", "entre os"]
  without: ["sem", "exceto", "salvo", "em vez de", "em vez do", "ao invés de", "ao contrário de", "ao contrário do", "atrás de", "atrás do", "atrás da", "à frente de", "à frente do", "à frente da"]
# Breaks that set one clause against another.
contrasts: ["mas", "enquanto", "ao passo que", "embora", "porém"]
breaks: ["mas", "enquanto", "ao passo que", "embora", "porque", "quando", "já que", "uma vez que", "visto que", "pois", "porém", "contudo", "no entanto", "todavia", "entretanto", "por isso", "pelo que", "apesar de que", "até que", "ainda que", "se bem que", "mesmo assim", "ainda assim", "já"]
background: ["após", "depois de", "depois do", "depois da", "depois que", "após o", "após a", "antes de", "antes do", "antes da", "desde que", "apesar de", "apesar do", "apesar da", "na sequência de", "na sequência do", "na sequência da", "no seguimento do", "ao fim de", "logo após", "mesmo após"]
amid: ["em meio a", "em meio ao"]
relatives: ["que", "quem", "cujo", "cuja", "cujos", "cujas", "o qual", "a qual", "onde", "o que"]
pronouns:
  person: ["ele", "ela", "este último", "o mesmo", "lhe"]
  person_of: ["seu", "sua", "seus", "suas"]
  club: ["eles", "estes"]
  club_of: []
  we: ["nós"]
  we_of: ["nosso", "nossa", "nossos"]
  both: ["ambos os jogadores", "os dois jogadores", "a dupla", "ambos os atletas", "os dois atletas", "os dois atacantes"]
negations: ["não", "nem", "nunca", "jamais", "tampouco", "sem", "nenhum", "nenhuma", "qualquer", "ninguém"]
be: ["é", "são", "foi", "foram", "era", "eram", "será", "serão", "seria", "seriam", "ser", "sido", "sendo", "seja", "sejam", "está", "estão", "estava", "estavam", "esteve", "estará", "estarão", "estaria", "estar", "fica", "ficou", "ficará", "for", "forem", "fosse", "esteja"]
be_infinitives: ["ser"]
have: ["tem", "têm", "tinha", "tinham", "terá", "terão", "teria", "teriam", "ter", "tendo", "tenha", "havia", "haviam", "haver"]
# Roles of the prepositions by which somebody is at a club.
at_club_roles: ["place", "of"]
# "disse que deixaria": behind these the conditional is a future told of in the past.
that_words: ["que"]
until_words: ["até", "até ao", "até à", "até o", "até a"]
site_words: ["em", "cria", "natural", "nascido", "perto"]
before_places: ["a", "de", "em", "para"]
club_adjectives: ["ense"]
previous: ["anteriormente", "previamente", "antes", "outrora"]
ahead: ["antes de", "antes do"]
settling: ["quando", "assim que", "logo que"]
club_suffixes: ["fc", "f.c.", "sad", "cf", "ec", "sc", "saf"]
question_openers: ["quem", "quando", "onde", "como", "por que", "porquê", "será", "qual", "o que"]
# Between a famous name and the town of a lesser club that bears it: "o Flamengo de Guarulhos".
before_seats: ["de"]
# Before a name that a club at home and one abroad share: "o Inter" is of Porto Alegre, "a Inter" of Milan.
foreign_articles: ["a", "à", "da", "na", "pela"]
# The letters by which Brazil tells clubs of one name apart, "Nacional-URU": a country, or the cities of a state.
club_tags: {"ARG": ["ARG"], "URU": ["URU"], "PAR": ["PAR"], "EQU": ["ECU"], "COL": ["COL"], "CHI": ["CHI"], "PER": ["PER"], "BOL": ["BOL"], "VEN": ["VEN"], "MEX": ["MEX"], "EUA": ["USA"], "POR": ["POR"], "ESP": ["ESP"], "FRA": ["FRA"], "ITA": ["ITA"], "ING": ["ENG"], "ALE": ["GER"], "HOL": ["NED"], "BEL": ["BEL"], "TUR": ["TUR"], "GRE": ["GRE"], "RUS": ["RUS"], "UCR": ["UKR"], "SUI": ["SUI"], "JAP": ["JPN"], "CHN": ["CHN"], "COR": ["KOR"], "EAU": ["UAE"], "SAU": ["KSA"], "ARA": ["KSA"], "CAT": ["QAT"], "QAT": ["QAT"], "SP": ["São Paulo", "Santos", "Campinas", "Bragança Paulista", "Araraquara", "Itu", "Mirassol", "Novo Horizonte", "Ribeirão Preto"], "RJ": ["Rio de Janeiro", "Volta Redonda"], "MG": ["Belo Horizonte", "São João del-Rei"], "RS": ["Porto Alegre", "Caxias do Sul"], "PR": ["Curitiba", "Londrina", "Ponta Grossa"], "SC": ["Florianópolis", "Chapecó", "Criciúma", "Brusque"], "BA": ["Salvador"], "PE": ["Recife"], "CE": ["Fortaleza"], "GO": ["Goiânia"], "PA": ["Belém"], "AL": ["Maceió"], "AM": ["Manaus"], "MA": ["São Luís"], "MT": ["Cuiabá"], "RN": [], "PB": [], "PI": [], "SE": [], "ES": [], "DF": [], "MS": [], "TO": [], "RO": [], "AC": [], "AP": [], "RR": []}
place_words: ["cidade", "perto"]
# "a seleção do Brasil": a country after these words is its team.
national_nouns: ["seleção", "selecção", "equipa"]
# Words after a lone capitalised word that show it to be a name.
name_followers: ["quer", "é", "tem", "pode", "será", "poderia", "deve", "disse", "diz", "fica", "deixa", "vai", "chega", "chegou", "assina", "assinou", "renova", "renovou", "não", "já", "está", "foi", "volta", "voltou", "recusa", "recusou", "aceita", "aceitou", "troca", "agrada", "interessa", "joga", "regressa", "continua", "também", "sai", "saiu", "viaja", "se", "que", "pertence", "ainda", "segue", "rescindiu", "deixou", "desembarca", "rumou", "passou", "tinha", "estava", "despediu-se", "ficou", "custou", "jogou", "pediu", "quis", "fez", "negocia", "desperta"]
# Capitalised words that name nobody.
capital_words: ["idem", "américa", "janeiro", "fevereiro", "março", "abril", "maio", "junho", "julho", "agosto", "setembro", "outubro", "novembro", "dezembro", "segunda-feira", "terça-feira", "quarta-feira", "quinta-feira", "sexta-feira", "sábado", "domingo", "segunda", "terça", "quarta", "quinta", "sexta", "liga", "taça", "copa", "mundial", "campeões", "champions", "league", "europa", "conferência", "premier", "bundesliga", "serie", "série", "laliga", "ligue", "brasileirão", "brasileiro", "paulistão", "carioca", "libertadores", "sul-americana", "supertaça", "supercopa", "bola", "ouro", "natal", "oficial", "comunicado", "exclusivo", "última", "hora", "direto", "mercado", "rumores", "transferência", "transferências", "contratação", "empréstimo", "renovação", "contrato", "acordo", "negócio", "reforço", "reforços", "cmvm", "bid", "boletim", "informativo", "sad", "saf", "fifa", "uefa", "cbf", "var", "clube", "clubes", "presidente", "treinador", "técnico", "diretor", "desportivo", "executivo", "capitão", "seleção", "equipa", "time", "estádio", "época", "temporada", "verão", "inverno", "foto", "vídeo", "o", "a", "os", "as", "um", "uma", "de", "do", "da", "dos", "das", "no", "na", "nos", "nas", "ao", "à", "aos", "às", "pelo", "pela", "por", "para", "com", "sem", "sobre", "entre", "até", "desde", "após", "depois", "antes", "apesar", "segundo", "conforme", "como", "quando", "onde", "quem", "que", "qual", "se", "mas", "e", "ou", "nem", "já", "ainda", "agora", "hoje", "ontem", "amanhã", "também", "só", "apenas", "mais", "menos", "muito", "pouco", "bem", "mal", "não", "sim", "nunca", "sempre", "aqui", "ali", "lá", "assim", "então", "porém", "contudo", "entretanto", "todavia", "enquanto", "embora", "caso", "este", "esta", "isto", "esse", "essa", "isso", "aquele", "aquela", "ele", "ela", "eles", "elas", "eu", "nós", "você", "seu", "sua", "seus", "nosso", "nossa", "tudo", "nada", "todos", "outro", "outra", "outros", "algum", "alguns", "vários", "ambos", "cada", "qualquer", "dois", "três", "quatro", "cinco", "seis", "primeiro", "primeira", "último", "próximo", "próxima", "novo", "nova", "novos", "grande", "antigo", "antiga", "ex", "jovem", "internacional", "avançado", "atacante", "médio", "meia", "volante", "defesa", "zagueiro", "lateral", "extremo", "ponta", "goleiro", "guarda-redes", "jogador", "atleta", "camisa", "camisola", "proposta", "oferta", "saída", "saídas", "chegada", "chegadas", "regresso", "volta", "fim", "início", "além", "quanto", "recorde-se", "refira-se", "note-se", "diga-se", "certo", "fechado", "confirmado", "acertado", "emprestado", "vendido", "contratado", "formado", "revelado", "titular", "campeão", "livre", "tricolor", "tem", "está", "é", "foi", "há", "falta", "segue-se", "são", "portugal", "brasil", "inglaterra", "espanha", "itália", "frança", "alemanha", "arábia", "saudita", "turquia", "europa", "euros", "milhões", "informação", "informações", "notícia", "jornal", "rádio", "tv", "mister", "plantel", "elenco", "diretoria", "direção", "código", "valores", "mobiliários", "nos", "vem", "vai", "mira", "alvo", "interesse", "de saída", "pré-contrato", "cotação", "treino", "ct", "luz", "dragão", "gávea", "vila"]
money_asides: ["orçamento", "dívida", "dívidas", "salário", "receitas", "lucro", "prejuízo", "prémio", "multa", "seguidores", "adeptos", "torcedores"]
# Names too, but not where a sentence begins.
opening_prepositions: ["como", "sem"]
# "segundo o Sport": behind these a name that a club and an outlet share is the outlet.
before_outlets: ["segundo", "conforme", "noticia", "noticiou", "escreve", "avança", "sabe", "apurou", "espanhol", "catalão"]
# A strange name beside these is no club.
agency_words: ["agência", "representado por", "representado pela", "agenciado por", "agenciado pela"]
# The networks have learned from hundreds of its articles.
learned_articles: true
# What was done on such a day is still news.
recent: ["ontem", "hoje", "segunda-feira", "terça-feira", "quarta-feira", "quinta-feira", "sexta-feira", "sábado", "domingo"]
opinion: ["acha", "acredita", "considera", "aconselha", "sugere"]
pluperfect: ["tinha", "tinham", "havia"]
singular: ["é", "está", "tem"]
# Without prepositions/for: "por" is under `agent`, "para" under `goal`.

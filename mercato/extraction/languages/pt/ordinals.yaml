# Words that take up one of a list by its place; the English file explains each entry.
pronouns:
  first: ["o primeiro deles", "o primeiro dos dois", "o primeiro dos três"]
  second: ["o segundo deles", "o segundo dos dois", "o segundo dos três"]
  nearest: ["este último", "esse último"]
  last: ["o último deles", "o último dos três"]
adjectives:
  first: ["primeiro", "primeira"]
  second: ["segundo", "segunda", "outro"]
  third: ["terceiro", "terceira"]
  last: ["último", "última"]
articles: ["o", "a", "ao", "à", "do", "da", "pelo", "pela", "no", "deste", "neste", "esta"]
followers: ["*aria", "*eria", "*iria", "*rá", "*ou", "*eu", "*iu", "se", "e", "mas", "enquanto", "já", "ainda", "só", "ao", "há", "está", "tem", "interessa",
  "agrada", "negocia", "custa", "vem", "joga", "atua", "pertence", "segue", "deve", "aguarda", "fez", "termina", "continua", "pede", "oferece"]
nouns: ["tempo", "reforço", "treino", "escalão", "lugar", "golo", "gol", "ano", "mês", "alvo", "semestre", "encontro", "nome", "lance",
  "contato", "contacto", "dia", "turno", "jogo", "passo", "caso", "ponto", "mercado", "proposta", "oferta", "opção", "vez", "parte",
  "volta", "jornada", "época", "temporada", "divisão", "semana"]
doubtful: ["primeira", "segunda", "terceira", "outro", "a última", "à última"]
club_nouns: ["clube", "emblema"]
copulas: ["é", "seria", "foi"]
predicates: ["que", "o", "a"]
counted: ["obstáculos", "entraves", "problemas", "motivos", "razões", "condições", "propostas", "parcelas", "reuniões", "posições"]

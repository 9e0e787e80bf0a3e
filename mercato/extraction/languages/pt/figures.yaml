# Money, ages, dates and lengths of time as Portuguese and Brazilian football news writes them.
decimal: ","
# "15 milhões" are euros; reais are written with their sign or their name.
default_currency: EUR
local_currencies: ["BRL"]
currencies:
  EUR: ["€", "eur", "euros", "euro", "euros (me)", "milhões de euros"]
  GBP: ["£", "gbp", "libras", "libra", "libras esterlinas"]
  USD: ["$", "us$", "u$", "u$s", "usd", "dólares", "dólar"]
  AUD: ["dólares australianos"]
  BRL: ["r$", "r $", "brl", "reais"]
  CHF: ["chf", "francos suíços"]
  TRY: ["liras turcas"]
  SAR: ["riais", "riyals"]
  CZK: ["coroas checas"]
  DKK: ["coroas dinamarquesas"]
  SEK: ["coroas suecas"]
  NOK: ["coroas norueguesas"]
  JPY: ["ienes"]
  CNY: ["yuans"]
  INR: ["rupias", "rúpias"]
  RUB: ["rublos"]
  MZN: ["meticais"]
  AOA: ["kwanzas"]
  CAD: ["dólares canadenses", "dólares canadianos"]
  EGP: ["libras egípcias"]
  XXX: ["coroas", "pesos", "escudos", "contos", "cruzeiros", "pesetas", "liras", "florins", "francos", "dirhams", "dinares", "rands", "nairas", "wons", "guaranis"]
  PLN: ["zlótis", "zlotys"]
magnitudes:
  1000: ["mil", "k"]
  1000000: ["m", "me", "mi", "milhões", "milhão", "M", "de milhões"]
  1000000000: ["mil milhões", "bilhão", "bilhões", "bi"]
number_words: {um: 1, uma: 1, dois: 2, duas: 2, três: 3, quatro: 4, cinco: 5, seis: 6, sete: 7, oito: 8, nove: 9, dez: 10, onze: 11, doze: 12, treze: 13, catorze: 14, quatorze: 14, quinze: 15, dezasseis: 16, dezesseis: 16, dezassete: 17, dezoito: 18, vinte: 20, trinta: 30, quarenta: 40, cinquenta: 50, sessenta: 60, setenta: 70, oitenta: 80, noventa: 90, cem: 100, cento: 100, duzentos: 200, trezentos: 300, quatrocentos: 400, quinhentos: 500, seiscentos: 600, setecentos: 700, oitocentos: 800, novecentos: 900, dezena: 10, dezanove: 19, dezenove: 19, meio: 0.5, duas dezenas: 20, três dezenas: 30, dezena e meia: 15, meia centena: 50}
compound_numbers: "{tens} e {unit}"
set_sums: {"milhão e meio": 1500000, "milhão": 1000000}
# The bare word for a million is a sum behind these alone.
roughly: ["perto|próximo|próxima|torno|casa do", "ronda|rondar|rondará o", "outro"]
compound_hundreds: "{hundreds} e {rest}"
range_words: ["a", "e", "ou", "e os"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["respetivamente", "respectivamente"]
or_words: ["ou"]
between: ["entre", "entre os"]
# A bare number before one of these is no fee.
counted: ["horas", "minutos", "gols", "golos", "assistências", "jogos", "partidas", "pontos", "parcelas", "prestações", "vezes", "jogadores", "clubes", "dias", "semanas", "em luvas", "de luvas", "em comissões", "de comissão", "por cento", "anos", "meses", "tranches"]
numbered: ["camisa|camisola|número|dia|sub|liga|ligue|antena|às"]
crowds: ["seguidores", "de seguidores", "adeptos", "de adeptos", "torcedores", "de torcedores", "espectadores", "de espectadores", "pessoas", "de pessoas", "habitantes", "de habitantes", "sócios", "de visualizações", "camisas", "camisolas", "ingressos", "metros"]
# "mil" makes a sum, but not in these phrases; # is any number.
no_sums: ["# mil minutos"]
# Behind one of these two figures are an old sum and a new one, and no range.
changes: ["passa|passou|passaram|desce|caiu de", "sobe|subiu|subiram|aumenta|aumentou|elevou|baixa|baixou|reduz|reduziu .. de"]
no_changes: ["pode|poderá|podem subir|passar|aumentar de"]
change_links: ["para"]
plus_words: ["mais", "+"]
add_on_links: ["mais", "+", "e", "acrescidos de", "a que se somam", "a que podem acrescer", "a que acrescem", "aos quais se somam", "além de", "com", "e mais", "mais outros", "e outros", "e ainda pode pagar mais", "mais um adicional de", "podendo receber mais", "e até", "podendo somar mais", "e pode pagar mais", "a que se podem juntar", "aos quais podem acrescer", "a que se podem somar", "com outros", "com mais", "a que se somariam", "aos quais se somariam", "a que acresceriam"]
add_ons_within: ["dos quais", "incluindo", "sendo"]
add_on_words: ["em objetivos", "por objetivos", "objetivos", "em bónus", "de bónus", "bónus", "em bônus", "de bônus", "bônus", "em variáveis", "variáveis", "por metas", "em metas", "de metas", "em bonificações", "por metas atingidas", "mediante objetivos", "dependentes de objetivos", "em função de objetivos", "por cumprimento de objetivos", "em performance", "adicionais"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["bónus|bônus|objetivos|variáveis de até", "um bónus|bônus de", "bónus|bônus|objetivos|variáveis de"]
fee_words: ["fixos", "fixo", "à cabeça", "à vista", "garantidos", "de euros fixos", "de fixo"]
fixed_words: ["fixos", "garantidos", "são fixos"]
rising_words: ["valor que pode subir até aos", "valor que pode subir até", "valor que pode chegar aos", "valor que pode chegar a", "que pode subir até aos", "que podem subir até aos", "o valor pode crescer", "que podem chegar a", "que podem chegar aos", "podendo chegar aos", "podendo chegar a", "que pode chegar aos", "que pode chegar a", "que podem subir até", "que podem ascender a", "que pode ascender a", "que podem atingir", "verba que pode chegar aos", "verba que podia chegar aos", "que podiam chegar aos", "com bónus pode chegar aos", "com bônus pode chegar a", "que com bônus iriam a", "que com bônus chegariam a", "que com bónus chegariam aos"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["com bónus", "com bônus", "com os bónus", "com os bônus", "com objetivos", "com os objetivos", "com variáveis"]
periods:
  week: ["por semana", "semanais", "/semana"]
  month: ["por mês", "mensais", "ao mês", "/mês"]
  year: ["por ano", "anuais", "ao ano", "brutos por ano", "limpos por ano", "/ano"]
  season: ["por temporada", "por época", "limpos por época", "limpos por temporada", "brutos por época", "limpos", "/época"]
age_suffixes: [" anos"]
born_suffixes: []
born_prefixes: []
length_suffixes:
  year: [" anos", " ano", " temporadas", " temporada", " épocas", " época"]
  month: [" meses", " mês"]
half: [" e meio", " e meia"]
per_cent: ["por cento"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["ou", "a"]
  before_months: ["e"]
  between: ["próximas", "próximos", "só"]
  units: ["campanhas"]
  years: {"ano e meio": 1.5, "época e meia": 1.5, "temporada e meia": 1.5, "meio ano": 0.5, "bienal": 2, "biénio": 2, "triénio": 3, "triênio": 3, "um 1+1": 1, "um 2+1": 2, "um 3+1": 3, "um 4+1": 4}
  shares: {"um décimo": 10, "um quinto": 20, "um quarto": 25, "metade": 50}
  no_pay: ["comiss", "empresário", "luvas", "prémio de assinatura", "orçamento", "dívida", "coima"]
  periods:
    week: ["por semana", "semanal", "semanais"]
    month: ["por mês", "ao mês", "todo mês", "mensal", "mensais"]
    year: ["por ano", "ao ano", "anual", "anuais"]
    season: ["por época", "por temporada", "cada época", "cada temporada"]
months: {janeiro: 1, fevereiro: 2, março: 3, abril: 4, maio: 5, junho: 6, julho: 7, agosto: 8, setembro: 9, outubro: 10, novembro: 11, dezembro: 12}
date_links: ["de", "do", "do ano de"]
times:
  season_end: ["no final da época", "no fim da época", "final da época", "no final da temporada", "no fim da temporada", "ao fim da temporada", "até final da época", "fim da época", "final da temporada", "fim da temporada", "no término da temporada", "final desta época", "final do campeonato", "final da presente época", "com esta época|temporada", "com a época|temporada", "com a atual temporada|época", "fim desta época|temporada", "final desta temporada", "final da atual temporada|época", "termo|término|resto|restante da temporada|época"]
  summer_this: ["este verão", "neste verão", "neste defeso", "nesta janela", "neste mercado"]
  summer_coming: ["no verão", "mercado de verão", "no meio do ano", "na janela do meio do ano", "meio do ano", "na janela de verão"]
  summer_ahead: ["próximo verão", "no próximo verão"]
  summer_next: ["no verão seguinte"]
  january_coming: ["em janeiro", "na janela de janeiro", "no mercado de janeiro", "no mercado de inverno", "mercado de inverno", "este inverno", "neste inverno", "próximo janeiro", "no começo do ano", "no início do ano"]
  season_next: ["na próxima época", "na próxima temporada", "próxima época", "próxima temporada", "temporada que vem"]
  year_next: ["meio do ano que vem", "no meio do ano que vem", "no próximo ano", "ano que vem", "próximo ano", "fim|final do ano que vem", "até o fim|final do ano que vem"]
  month_next: ["no próximo mês", "mês que vem"]
  month_this: ["este mês", "neste mês", "no fim do mês"]
  week_this: ["esta semana", "nesta semana", "nos próximos dias"]
  year_end: ["no fim do ano", "no final do ano", "até o fim do ano", "ao fim do ano", "fim do ano", "final do ano", "fim|final deste ano"]
  past: ["no verão passado", "verão passado", "no ano passado", "ano passado", "na época passada", "época passada", "na temporada passada", "temporada passada", "no mês passado", "na semana passada", "em janeiro passado", "no passado", "na última temporada", "no último verão", "há um ano", "há dois anos", "inverno passado", "anos atrás", "na janela passada", "na última janela", "em épocas anteriores"]
add_on_fillers: ["são", "são em"]
# Shortly behind these a year may have two digits.
before_short_years: ["até"]
# Without no_period_before: with its words no text was read better.

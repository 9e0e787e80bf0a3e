# Money, ages, dates and lengths of time as French football news writes them.
decimal: ","
# "15 millions" in a French text are euros.
default_currency: EUR
currencies:
  EUR: ["€", "eur", "euros", "euro"]
  GBP: ["£", "gbp", "livres", "livres sterling", "livre"]
  USD: ["$", "us$", "usd", "dollars", "dollar"]
  AUD: ["dollars australiens"]
  CHF: ["chf", "francs suisses", "francs"]
  TRY: ["livres turques"]
  MAD: ["dirhams", "dh", "dhs", "mad", "mdh"]
  DZD: ["dinars algériens", "dzd"]
  # Only in Tunisia is a fee told in thousands of dinars.
  TND: ["dinars tunisiens", "tnd", "dt", "mille dinars"]
  # The two CFA francs are worth the same.
  XOF: ["fcfa", "f cfa", "francs cfa"]
  BRL: ["r$", "reais", "réaux", "brl", "réals"]
  SAR: ["riyals"]
  CZK: ["couronnes tchèques"]
  DKK: ["couronnes danoises"]
  SEK: ["couronnes suédoises"]
  NOK: ["couronnes norvégiennes"]
  PLN: ["zlotys"]
  JPY: ["yens"]
  CNY: ["yuans"]
  INR: ["roupies"]
  RUB: ["roubles"]
  CAD: ["dollars canadiens"]
  EGP: ["livres égyptiennes"]
  XXX: ["couronnes", "pesos", "lires", "pesetas", "marks", "florins", "escudos", "francs français", "francs belges", "francs guinéens", "francs congolais", "dinars", "rands", "nairas", "forints", "hryvnias", "wons", "kwanzas", "shekels", "bahts"]
magnitudes:
  1000: ["k", "mille", "mille dinars"]
  1000000: ["m", "me", "mio", "millions", "million", "de millions", "mdh", "patates"]
  1000000000: ["md", "mds", "milliard", "milliards"]
# "proche du million d'euros": behind words that approximate, the article is a one.
number_words: {un: 1, une: 1, deux: 2, trois: 3, quatre: 4, cinq: 5, six: 6, sept: 7, huit: 8, neuf: 9, dix: 10, onze: 11, douze: 12, treize: 13, quatorze: 14, quinze: 15, seize: 16, dix-sept: 17, dix-huit: 18, dix-neuf: 19, vingt: 20, vingt-deux: 22, vingt-cinq: 25, trente: 30, trente-cinq: 35, quarante: 40, quarante-cinq: 45, cinquante: 50, soixante: 60, soixante-cinq: 65, soixante-dix: 70, soixante-douze: 72, soixante-treize: 73, soixante-quatorze: 74, soixante-quinze: 75, soixante-seize: 76, quatre-vingts: 80, quatre-vingt: 80, quatre-vingt-dix: 90, quatre-vingt-douze: 92, quatre-vingt-treize: 93, quatre-vingt-quatorze: 94, quatre-vingt-quinze: 95, quatre-vingt-seize: 96, cent: 100, deux cent: 200, deux cents: 200, trois cent: 300, cinq cent: 500, dizaine: 10, quinzaine: 15, vingtaine: 20, trentaine: 30, quarantaine: 40, cinquantaine: 50, soixantaine: 60, centaine: 100, douzaine: 12, un demi: 0.5, avoisinant le: 1, avoisine le: 1, dépassant le: 1, dépasse le: 1, près du: 1, autour du: 1, vingt et un: 21, trente et un: 31, quarante et un: 41, cinquante et un: 51, soixante et un: 61, soixante et onze: 71, vingt-et-un: 21, trente-et-un: 31, quarante-et-un: 41, cinquante-et-un: 51, soixante-et-un: 61, soixante-et-onze: 71, quatre-vingt-onze: 91, septante: 70, huitante: 80, nonante: 90, dix sept: 17, dix huit: 18, dix neuf: 19, soixante dix: 70, trois cents: 300, quatre cent: 400, six cent: 600, sept cent: 700, huit cent: 800, neuf cent: 900, deux-cents: 200}
compound_numbers: "{tens}-{unit}|{tens} {unit}"
set_sums: {"million et demi": 1500000, "million": 1000000}
# The bare word for a million is a sum behind these alone.
roughly: ["proche|autour|près du", "avoisine|avoisinerait|frôle le", "autre|petit"]
compound_hundreds: "{hundreds} {rest}|{hundreds}-{rest}"
range_words: ["à", "et", "ou"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["respectivement"]
or_words: ["ou"]
between: ["entre"]
range_openers: {"et": "entre"}
# A bare number before one of these is no fee.
counted: ["minutes", "e", "ème", "buts", "passes", "matches", "matchs", "rencontres", "points", "versements", "échéances", "fois", "joueurs", "clubs", "jours", "semaines", "de commission", "de commissions", "pour cent", "h", "heures"]
numbered: ["numéro|n°|ligue|national|u"]
crowds: ["d'abonnés", "d’abonnés", "abonnés", "de followers", "followers", "de fans", "supporters", "de supporters", "spectateurs", "de téléspectateurs", "personnes", "de personnes", "habitants", "d'habitants", "d’habitants", "de vues", "de maillots", "mètres"]
# "mille" makes a sum, but not in these phrases; # is any number.
no_sums: ["# mille minutes"]
# Behind one of these two figures are an old sum and a new one, and no range.
changes: ["passe|passé|passée|passera|passant de", "relève|relevé|augmente|augmenté|porté|rehaussé|baisse|baissé|abaissé|ramené .. de"]
plus_words: ["plus", "+"]
add_on_links: ["plus", "+", "et", "auxquels s'ajouteraient", "auxquels pourraient s'ajouter", "auxquels pourront s'ajouter", "auxquels s'ajoutent", "auxquels peut s'ajouter", "auxquels peuvent s'ajouter", "auxquels s'ajouteront", "auxquels il faut ajouter", "auxquels il faudra ajouter", "assortis de", "assorti de", "avec", "hors", "agrémentés de", "ainsi que", "en plus de", "plus environ", "complétés par", "augmentés de", "accompagnés de", "et jusqu'à", "plus jusqu'à"]
add_ons_within: ["dont", "incluant"]
add_on_fillers: ["autres", "supplémentaires", "de plus"]
add_on_words: ["bonus", "de bonus", "en bonus", "d'euros de bonus", "de bonus éventuels", "sous forme de bonus", "de primes", "de variables", "variables", "en primes", "de part variable"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["un bonus de", "des bonus de", "bonus de", "des bonus jusqu'à", "des bonus à hauteur de"]
fee_words: ["fixes", "fixe", "hors bonus", "de base", "cash", "garantis", "de fixe"]
fixed_words: ["fixes", "garantis", "de part fixe"]
rising_words: ["pouvant grimper à", "pouvant grimper jusqu'à", "pouvant monter à", "pouvant monter jusqu'à", "pouvant atteindre", "qui pourrait grimper à", "qui pourraient devenir", "qui pourrait monter à", "qui peuvent grimper à", "susceptibles de grimper à"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["avec les bonus", "avec bonus", "bonus compris", "bonus inclus"]
periods:
  week: ["par semaine", "hebdomadaires", "la semaine", "/semaine"]
  month: ["par mois", "mensuels", "bruts mensuels", "bruts par mois", "nets par mois", "mensuel", "/mois"]
  year: ["par an", "annuels", "l'an", "bruts par an", "nets par an", "bruts annuels", "nets annuels", "à l'année", "de salaire", "de salaire annuel", "/an"]
  season: ["par saison", "nets par saison", "bruts par saison", "la saison", "nets", "/saison"]
# Before one of these a period tells when, and is none of pay: "60 M€ l'an dernier".
no_period_before: ["dernier", "dernière", "passé", "passée", "prochain", "prochaine", "précédente", "suivante"]
age_suffixes: [" ans"]
born_suffixes: []
born_prefixes: ["né en "]
length_suffixes:
  year: [" ans", " an", " saisons", " saison", " années"]
  month: [" mois"]
half: [" et demi", " et demie"]
per_cent: ["pour cent"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["ou", "à"]
  before_months: ["et"]
  between: ["seule", "nouvelle", "nouvelles", "prochaines", "autres"]
  units: ["année", "exercices"]
  years: {"un semestre": 0.5, "triennal": 3, "quadriennal": 4, "quinquennal": 5, "un 1+1": 1, "un 2+1": 2, "un 3+1": 3, "un 4+1": 4}
  per_cent: ["pourcent"]
  shares: {"un dixième": 10, "un cinquième": 20, "un quart": 25, "la moitié": 50}
  no_pay: ["commission", "agent", "prime à la signature", "budget", "dette", "amende"]
  periods:
    week: ["par semaine", "chaque semaine", "hebdo"]
    month: ["par mois", "chaque mois", "tous les mois", "mensuel"]
    year: ["par an", "chaque année", "annuel"]
    season: ["par saison", "chaque saison"]
months: {janvier: 1, février: 2, mars: 3, avril: 4, mai: 5, juin: 6, juillet: 7, août: 8, septembre: 9, octobre: 10, novembre: 11, décembre: 12}
day_suffixes: ["er"]
date_links: ["de l'an"]
times:
  season_end: ["en fin de saison", "à la fin de la saison", "à l' issue de la saison", "au terme de la saison", "fin de saison", "à la fin de l' exercice", "en fin d' exercice", "à l' issue de l' exercice", "à la fin de cette saison", "d' ici la fin de la saison", "jusqu' à la fin de la saison", "au terme de cette saison", "à l' issue de cette saison", "reste|restant de la saison"]
  summer_this: ["cet été", "lors de ce mercato", "durant ce mercato"]
  summer_coming: ["en été", "à l' été", "au mercato d' été", "lors du mercato estival", "lors du mercato d' été"]
  summer_ahead: ["à l' été prochain", "l' été prochain", "au prochain mercato d' été"]
  summer_next: ["l' été suivant", "dans un an"]
  january_coming: ["en janvier", "cet hiver", "au mercato d' hiver", "lors du mercato hivernal", "lors du mercato d' hiver", "au mercato hivernal", "l' hiver prochain", "en janvier prochain"]
  season_next: ["la saison prochaine", "au terme de la saison prochaine", "à la fin de la saison prochaine", "jusqu' à la fin de la saison prochaine"]
  year_next: ["l' an prochain", "l' année prochaine"]
  month_next: ["le mois prochain"]
  month_this: ["ce mois-ci", "à la fin du mois", "en fin de mois"]
  week_this: ["cette semaine", "en fin de semaine", "dans les prochains jours"]
  year_end: ["à la fin de l' année", "en fin d' année", "en décembre"]
  past: ["l' été dernier", "l' hiver dernier", "l' an dernier", "l' an passé", "l' année dernière", "la saison dernière", "la saison passée", "l' été passé", "le mois dernier", "la semaine dernière", "par le passé", "l' exercice dernier", "il y a un an", "il y a deux ans", "il y a quelques années", "en janvier dernier", "l' hiver passé", "au printemps dernier"]
# Shortly behind these a year may have two digits.
before_short_years: ["jusqu"]

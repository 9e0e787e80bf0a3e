# Money, ages, dates and lengths of time as Dutch football news writes them.
decimal: ","
# "20 miljoen" in a Dutch text are euros.
default_currency: EUR
currencies:
  EUR: ["€", "eur", "euro", "euro's"]
  GBP: ["£", "gbp", "pond", "britse pond", "engelse pond"]
  USD: ["$", "usd", "dollar", "us$", "amerikaanse dollar"]
  CHF: ["chf", "zwitserse frank", "zwitserse franken"]
  BRL: ["r$", "braziliaanse real", "reais", "brl"]
  TRY: ["turkse lira"]
  SAR: ["riyal", "saoedische riyal", "saudische riyal"]
  CZK: ["tsjechische kronen"]
  PLN: ["zloty", "poolse zloty"]
  JPY: ["yen", "japanse yen"]
  CNY: ["yuan", "chinese yuan"]
  RUB: ["roebel", "russische roebel"]
  HUF: ["forint"]
  AUD: ["australische dollar"]
  CAD: ["canadese dollar"]
  EGP: ["egyptische pond"]
  DKK: ["deense kronen"]
  SEK: ["zweedse kronen"]
  NOK: ["noorse kronen"]
  INR: ["roepie", "roepies"]
  XXX: ["kronen", "gulden", "belgische frank", "duitse mark", "lire", "peseta", "peseta's", "dirham", "dinar", "rand", "naira", "shekel", "baht"]
magnitudes:
  1000: ["k", "duizend", "mille"]
  100000: ["ton"]
  1000000: ["mln.", "mln", "miljoen", "m"]
  1000000000: ["miljard"]
number_words: {een: 1, één: 1, twee: 2, drie: 3, vier: 4, vijf: 5, zes: 6, zeven: 7, acht: 8, negen: 9, tien: 10, elf: 11, twaalf: 12, vijftien: 15, achttien: 18, twintig: 20, vijfentwintig: 25, dertig: 30, vijfendertig: 35, veertig: 40, vijftig: 50, zestig: 60, zeventig: 70, tachtig: 80, honderd: 100, half: 0.5, anderhalf: 1.5, dertien: 13, veertien: 14, zestien: 16, zeventien: 17, negentien: 19, negentig: 90, tweehonderd: 200, driehonderd: 300, vierhonderd: 400, vijfhonderd: 500, zeshonderd: 600, zevenhonderd: 700, achthonderd: 800, negenhonderd: 900}
compound_numbers: "{unit}en{tens}|{unit}ën{tens}"
compound_hundreds: "{hundreds}{rest}"
compound_halves: "{number}enhalf|{number}ënhalf|{number}eneenhalf|{number}ëneenhalf"
range_words: ["tot", "en", "à", "of"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["respectievelijk"]
or_words: ["of"]
set_sums: {"kwart miljoen": 250000, "driekwart miljoen": 750000, "drie kwart miljoen": 750000, "miljoen": 1000000}
# The bare word for a million is a sum behind these alone.
roughly: ["klein|kleine|krap"]
between: ["tussen"]
range_openers: {"en": "tussen"}
# A bare number before one of these is no fee.
counted: ["uur", "minuten", "goals", "doelpunten", "treffers", "assists", "wedstrijden", "duels", "punten", "termijnen", "spelers", "clubs", "dagen", "weken", "keer", "procent"]
numbered: ["nummer|rugnummer|onder|ligue"]
crowds: ["volgers", "fans", "supporters", "toeschouwers", "kijkers", "mensen", "inwoners"]
changes: ["verhoogt|verhoogde|verhoogd|opgetrokken|verlaagt|verlaagde|verlaagd .. van"]
change_links: ["naar"]
plus_words: ["plus", "+"]
add_on_links: ["plus", "+", "en", "met daarbovenop", "met nog eens", "exclusief"]
add_ons_within: ["waarvan", "inclusief"]
add_on_fillers: ["aan", "in", "mogelijke", "eventuele"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["een bonus van maximaal", "bonussen van maximaal", "een bonus van", "bonussen van|tot"]
fixed_words: ["gegarandeerd", "vast"]
add_on_words: ["bonussen", "aan bonussen", "bonus", "aan mogelijke bonussen", "aan variabelen", "in bonussen"]
fee_words: ["transfersom", "vast", "gegarandeerd", "vaste transfersom"]
rising_words: ["dat door bonussen nog kan oplopen tot", "dat kan oplopen tot", "een bedrag dat door bonussen nog kan oplopen tot", "een bedrag dat kan oplopen tot", "wat kan oplopen tot", "dat via bonussen kan oplopen tot", "dat nog kan oplopen tot", "met bonussen tot", "een bedrag dat via bonussen kan oplopen tot", "oplopend tot", "wat met bonussen kan oplopen tot", "dat met bonussen kan oplopen tot"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["met bonussen", "inclusief bonussen"]
periods:
  week: ["per week"]
  month: ["per maand"]
  year: ["per jaar"]
  season: ["per seizoen"]
age_suffixes: ["-jarige", "-jarig", " jaar oud"]
born_suffixes: []
born_prefixes: []
age_words: {zestienjarige: 16, zeventienjarige: 17, achttienjarige: 18, negentienjarige: 19, twintigjarige: 20, eenentwintigjarige: 21, tweeëntwintigjarige: 22, drieëntwintigjarige: 23, vierentwintigjarige: 24, vijfentwintigjarige: 25, zesentwintigjarige: 26, zevenentwintigjarige: 27, achtentwintigjarige: 28, negenentwintigjarige: 29, dertigjarige: 30}
length_suffixes:
  year: [" jaar", " jaren", " seizoenen", " seizoen", "-jarig", "jarig"]
  month: [" maanden", " maand"]
half: [" en een half", ",5"]
per_cent: ["procent"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["of", "tot"]
  before_months: ["en"]
  between: ["extra"]
  units: ["seizoen", "voetbaljaar", "voetbaljaren"]
  years: {"anderhalf jaar": 1.5, "een half jaar": 0.5, "tweeënhalf jaar": 2.5, "drieënhalf jaar": 3.5, "vierenhalf jaar": 4.5, "eenjarige": 1, "tweejarige": 2, "driejarige": 3, "vierjarige": 4, "vijfjarige": 5}
  shares: {"een tiende": 10, "een vijfde": 20, "een kwart": 25, "de helft": 50}
  no_pay: ["tekengeld", "commissie", "zaakwaarnemer", "budget", "schuld", "boete"]
  periods:
    week: ["per week", "wekelijks", "weeksalaris", "weekloon"]
    month: ["per maand", "maandelijks", "maandsalaris"]
    year: ["per jaar", "jaarlijks", "op jaarbasis", "jaarsalaris"]
    season: ["per seizoen"]
months: {januari: 1, februari: 2, maart: 3, april: 4, mei: 5, juni: 6, juli: 7, augustus: 8, september: 9, oktober: 10, november: 11, december: 12}
times:
  season_end: ["aan het einde van het seizoen", "na dit seizoen", "aan het eind van het seizoen", "na het seizoen", "op het einde van het seizoen", "eind dit seizoen", "rest van het|dit seizoen"]
  summer_this: ["deze zomer", "komende zomer"]
  summer_coming: ["in de zomer", "tot de zomer"]
  summer_next: ["volgende zomer", "tot volgende zomer"]
  january_coming: ["deze winter", "in januari", "in de winterstop"]
  season_next: ["volgend seizoen", "komend seizoen"]
  year_next: ["volgend jaar"]
  month_next: ["volgende maand"]
  month_this: ["deze maand"]
  week_this: ["deze week", "nog deze week"]
  year_end: ["aan het einde van het jaar", "eind dit jaar"]
  past: ["vorige zomer", "afgelopen zomer", "vorig jaar", "vorig seizoen", "afgelopen seizoen", "een jaar geleden", "destijds", "jaren geleden"]
# Months that are a first name before a word with a capital.
months_as_names: ["Jan"]
# Shortly behind these a year may have two digits.
before_short_years: ["tot"]
# Without date_links: no word stands between day and month.
# Without no_period_before: with its words no text was read better.

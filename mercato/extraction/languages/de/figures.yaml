# Money, ages, dates and lengths of time as German football news writes them.
decimal: ","
# "30 Millionen" in a German text are euros.
default_currency: EUR
currencies:
  EUR: ["€", "eur", "euro", "euros"]
  GBP: ["£", "gbp", "pfund", "britische pfund", "britischen pfund", "englische pfund", "englischen pfund"]
  USD: ["$", "usd", "dollar", "us-dollar", "us$", "us dollar"]
  CHF: ["chf", "franken", "schweizer franken", "fr.", "sfr"]
  BRL: ["r$", "reais", "brl", "brasilianische real", "brasilianischen real"]
  TRY: ["türkische lira", "lira", "türkischen lira"]
  SAR: ["riyal", "saudi-riyal", "saudische riyal", "saudischen riyal"]
  CZK: ["tschechische kronen", "tschechischen kronen"]
  DKK: ["dänische kronen", "dänischen kronen"]
  SEK: ["schwedische kronen", "schwedischen kronen"]
  NOK: ["norwegische kronen", "norwegischen kronen"]
  PLN: ["zloty", "polnische zloty", "polnischen zloty"]
  JPY: ["yen", "japanische yen", "japanischen yen"]
  CNY: ["yuan", "chinesische yuan", "chinesischen yuan"]
  RUB: ["rubel", "russische rubel", "russischen rubel"]
  HUF: ["forint"]
  AUD: ["australische dollar", "australischen dollar"]
  CAD: ["kanadische dollar", "kanadischen dollar"]
  EGP: ["ägyptische pfund", "ägyptischen pfund"]
  INR: ["rupien"]
  XXX: ["kronen", "pesos", "mark", "d-mark", "dm", "schilling", "lire", "peseten", "gulden", "francs", "dirham", "dinar", "rand", "naira", "hrywnja", "won", "schekel", "baht", "tenge"]
magnitudes:
  1000: ["tsd.", "tausend", "k"]
  250000: ["viertelmillion"]
  750000: ["dreiviertelmillion"]
  1000000: ["mio.", "mio", "mios", "millionen", "million", "mill.", "mill", "mille", "m"]
  1000000000: ["mrd.", "mrd", "milliarden", "milliarde"]
number_words: {ein: 1, eine: 1, einer: 1, einem: 1, zwei: 2, drei: 3, vier: 4, fünf: 5, sechs: 6, sieben: 7, acht: 8, neun: 9, zehn: 10, elf: 11, zwölf: 12, fünfzehn: 15, zwanzig: 20, dreißig: 30, vierzig: 40, fünfzig: 50, sechzig: 60, siebzig: 70, achtzig: 80, hundert: 100, dreizehn: 13, vierzehn: 14, sechzehn: 16, siebzehn: 17, achtzehn: 18, neunzig: 90, halbe: 0.5, halben: 0.5, anderthalb: 1.5, neunzehn: 19, dreissig: 30, einhundert: 100, zweihundert: 200, dreihundert: 300, vierhundert: 400, fünfhundert: 500, sechshundert: 600, siebenhundert: 700, achthundert: 800, neunhundert: 900}
compound_numbers: "{unit}und{tens}"
compound_hundreds: "{hundreds}{rest}"
compound_halves: "{number}einhalb"
range_words: ["bis", "und", "oder", "bis zu"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["beziehungsweise", "bzw", "respektive"]
or_words: ["oder"]
set_sums: {"million": 1000000}
# The bare word for a million is a sum behind these alone.
roughly: ["knappe|knappen|gute|guten|runde|runden", "weitere|weiteren"]
between: ["zwischen"]
range_openers: {"und": "zwischen"}
# A bare number before one of these is no fee.
counted: ["stunden", "minuten", "tore", "toren", "treffer", "treffern", "vorlagen", "spiele", "spielen", "einsätze", "einsätzen", "partien", "punkte", "raten", "spieler", "klubs", "vereine", "tage", "tagen", "wochen", "handgeld", "prozent", "uhr"]
numbered: ["nummer|rückennummer|trikotnummer|u|ligue|platz|rang"]
crowds: ["follower", "followern", "fans", "zuschauer", "zuschauern", "menschen", "einwohner", "einwohnern", "abonnenten", "aufrufe", "klicks", "trikots", "dauerkarten", "tickets", "karten", "mitglieder", "mitgliedern", "meter", "metern"]
# "Tausend" makes a sum, but not in these phrases; # is any number.
no_sums: ["# tausend minuten"]
changes: ["erhöht|erhöhte|erhöhen|steigt|stieg|senkt|senkte|sinkt|sank .. von"]
no_changes: ["kann|können|könnte von", "durch|mit|dank boni|bonuszahlungen von"]
change_links: ["auf"]
plus_words: ["plus", "+"]
add_on_links: ["hinzu kommen", "dazu kommen", "hinzu kommen noch", "dazu kommen noch", "hinzu kommen weitere", "hinzu kommen bis zu", "dazu kommen bis zu", "dazu", "hinzu können", "plus", "+", "und", "zuzüglich", "sowie", "plus weitere", "plus bis zu", "und bis zu", "zuzüglich bis zu", "und weitere", "plus maximal", "sowie weitere", "sowie bis zu", "plus weiterer"]
add_ons_within: ["davon", "inklusive", "einschließlich"]
add_on_fillers: ["in", "sind"]
add_on_words: ["boni", "bonuszahlungen", "bonus", "an boni", "an bonuszahlungen", "in boni", "in form von boni", "an möglichen boni", "bonus-zahlungen", "an möglichen bonuszahlungen", "erfolgsprämien", "zusatzzahlungen", "an variablen", "variablen", "an nachzahlungen", "nachschlag", "an prämien"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["boni|bonuszahlungen von bis zu", "boni|bonuszahlungen in höhe von bis zu", "ein|einen|einem|mögliche|möglichen|möglicher bonus|boni|bonuszahlungen von|über", "ein|einen|einem|mögliche|möglichen|möglicher bonus|boni|bonuszahlungen in höhe von", "boni|bonuszahlungen von|über", "boni|bonuszahlungen in höhe von"]
fee_words: ["liegen", "betragen", "beträgt", "fällig", "überweisen", "zahlen", "sockelablöse", "ablöse", "ablösesumme", "fix", "garantiert", "sofort", "grundablöse", "fixe ablöse", "festgeld", "sockelbetrag", "euro"]
fixed_words: ["fix", "garantiert", "als sockelablöse"]
rising_words: ["und kann durch bonuszahlungen auf", "und kann durch boni auf", "und kann durch boni noch auf", "und kann durch bonuszahlungen noch auf", "durch boni kann die ablöse auf", "durch boni kann die ablöse noch auf", "durch boni kann die ablösesumme auf", "durch bonuszahlungen kann die ablöse auf", "mit boni kann die ablöse auf", "mit boni auf", "inklusive boni auf", "durch mögliche boni auf", "durch mögliche bonuszahlungen auf", "durch boni kann sie auf", "durch boni kann sich die summe auf", "durch boni kann sich die ablöse auf", "die sich durch boni auf", "der durch boni auf", "durch boni könnte die summe auf", "durch boni könnte die ablöse auf", "die durch boni auf bis zu", "und durch boni auf", "und durch boni noch auf", "und durch boni auf bis zu", "durch boni können daraus", "durch bonuszahlungen können daraus", "die auf bis zu", "die noch auf", "die auf", "durch boni bis zu", "mit boni bis zu", "inklusive boni bis zu", "durch boni kann die summe auf", "die durch boni auf", "die durch boni noch auf", "und kann auf", "durch boni kann die summe noch auf", "durch boni auf", "durch boni können es", "durch bonuszahlungen können es", "mit boni können es bis zu", "mit boni können es", "mit bonuszahlungen können es", "durch bonuszahlungen kann die summe auf", "durch bonuszahlungen auf", "kann durch boni auf", "können durch boni auf", "mit boni werden es", "mit boni werden es bis zu"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["mit boni", "inklusive boni"]
periods:
  week: ["pro woche", "wöchentlich", "die woche", "/woche"]
  month: ["pro monat", "monatlich", "im monat", "/monat"]
  year: ["pro jahr", "jährlich", "im jahr", "jahresgehalt", "netto pro jahr", "brutto pro jahr", "/jahr"]
  season: ["pro saison", "pro spielzeit", "gehalt", "/saison"]
# Before one of these a period tells when, and is none of pay: "60 Millionen im Jahr zuvor".
no_period_before: ["zuvor", "davor", "darauf"]
age_suffixes: ["-jährige", "-jähriger", "-jährigen", "-jährigem", "-jähriges", " jahre alte", " jahre alten", " jahre alter", " jahre alt", " jahre junge", " jahre jungen", " jahren", "-jährig"]
born_suffixes: []
born_prefixes: ["jahrgang "]
length_suffixes:
  year: [" jahre", " jahren", " jahr", " jahres", " spielzeiten", " saisons", " saisonen", "-jahres", "jahres"]
  month: [" monate", " monaten", " monat"]
half: ["einhalb"]
per_cent: ["prozent"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["oder", "bis"]
  before_months: ["und"]
  between: ["weitere", "weiteres", "weiteren", "feste", "zusätzliche"]
  units: ["saison", "spielzeit"]
  years: {"anderthalb jahre": 1.5, "eineinhalb jahre": 1.5, "ein halbes jahr": 0.5, "halbjahresvertrag": 0.5, "18-monats-vertrag": 1.5, "1+1-vertrag": 1, "2+1-vertrag": 2, "3+1-vertrag": 3}
  per_cent: ["prozentige", "prozentigen", "prozentiger"]
  shares: {"ein zehntel": 10, "ein fünftel": 20, "ein viertel": 25, "die hälfte": 50}
  no_pay: ["handgeld", "berater", "provision", "unterschriftsprämie", "budget", "schulden"]
  periods:
    week: ["pro woche", "in der woche", "jede woche", "wöchentlich", "wochenlohn", "wochengehalt", "wochensalär"]
    month: ["pro monat", "im monat", "jeden monat", "monatlich", "monatslohn", "monatsgehalt", "monatssalär"]
    year: ["pro jahr", "im jahr", "jedes jahr", "per annum", "jährlich", "jahreslohn", "jahresgehalt", "jahressalär", "jahresverdienst", "jahresgage"]
    season: ["pro saison", "je saison", "pro spielzeit"]
months: {januar: 1, jänner: 1, februar: 2, feber: 2, märz: 3, april: 4, mai: 5, juni: 6, juli: 7, august: 8, september: 9, oktober: 10, november: 11, dezember: 12, jan: 1, feb: 2, aug: 8, sept: 9, okt: 10, nov: 11, dez: 12}
times:
  season_end: ["am saisonende", "zum saisonende", "nach der saison", "am ende der saison", "nach saisonende", "nach dieser saison", "am ende der spielzeit", "bis saisonende", "zum ende der saison", "mit ablauf der saison", "bis zum saisonende", "mit dieser saison|spielzeit", "nach dieser spielzeit", "ende der saison|spielzeit", "nach der laufenden saison", "am|zum ende der laufenden|aktuellen saison|spielzeit", "am ende dieser saison|spielzeit", "rest der|dieser saison|spielzeit", "restliche saison|spielzeit"]
  summer_this: ["in diesem sommer", "diesen sommer", "am ende dieses sommers"]
  summer_coming: ["im sommer", "zum sommer", "bis zum sommer", "bis sommer"]
  summer_ahead: ["im kommenden sommer", "im nächsten sommer", "nächsten sommer"]
  summer_next: ["im|zum|bis sommer nächsten|kommenden jahres"]
  january_coming: ["im winter", "im januar", "in der winterpause", "im kommenden winter"]
  season_next: ["in der kommenden saison", "in der neuen saison", "in der nächsten saison", "kommende saison", "nach der kommenden|nächsten saison", "am ende der kommenden|nächsten saison"]
  year_next: ["nächstes jahr", "im nächsten jahr", "im kommenden jahr", "nächsten jahres", "kommenden jahres"]
  month_next: ["im nächsten monat", "im kommenden monat"]
  month_this: ["in diesem monat", "am monatsende", "ende des monats"]
  week_this: ["in dieser woche", "diese woche", "noch in dieser woche", "in den kommenden tagen"]
  year_end: ["am jahresende", "zum jahresende", "ende des jahres"]
  past: ["im vergangenen sommer", "vergangenen sommer", "im letzten sommer", "letzten sommer", "vorigen sommer", "im vergangenen winter", "vergangenen winter", "im vergangenen jahr", "in der vergangenen saison", "vergangene saison", "in der vorsaison", "letzte saison", "damals", "vor einem jahr", "vor zwei jahren", "vor drei jahren", "im vorjahr", "im letzten jahr"]
# Months that are a first name before a word with a capital.
months_as_names: ["Jan"]
# Shortly behind these a year may have two digits.
before_short_years: ["bis", "vertragsende"]
# Without date_links: no word stands between day and month.
years_to_run:
  before: ["noch"]
  between: ["weitere"]
  behind: ["vertrag", "unter vertrag", "gebunden"]

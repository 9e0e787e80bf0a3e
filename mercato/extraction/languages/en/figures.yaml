# Money, ages, dates and lengths of time as English football news writes them.
decimal: "."
default_currency: null
currencies:
  GBP: ["£", "gbp", "pounds", "pound", "quid", "sterling", "british pounds"]
  EUR: ["€", "eur", "euros", "euro"]
  USD: ["$", "us$", "usd", "dollars", "dollar", "us dollars"]
  AUD: ["a$", "au$", "aud$", "aud $", "aud", "australian dollars"]
  INR: ["₹", "inr", "rupees", "indian rupees"]
  SAR: ["sar", "riyals", "saudi riyals", "saudi riyal"]
  BRL: ["r$", "reais", "brl", "brazilian reais", "brazilian reals"]
  CHF: ["chf", "swiss francs"]
  TRY: ["lira", "₺", "turkish lira"]
  CZK: ["czech crowns", "czech koruna", "czk"]
  DKK: ["danish kroner", "dkk"]
  SEK: ["swedish kronor", "kronor", "sek"]
  NOK: ["norwegian kroner", "nok"]
  PLN: ["zloty", "polish zloty"]
  JPY: ["yen", "japanese yen"]
  CNY: ["yuan", "chinese yuan"]
  RUB: ["roubles", "rubles", "russian roubles", "russian rubles"]
  EGP: ["egp", "egyptian pounds"]
  CAD: ["c$", "ca$", "canadian dollars"]
  # Money of several countries, rare or bygone: such a sum is left out in the end.
  XXX: ["kroner", "dirhams", "dinars", "rand", "naira", "pesos", "mexican pesos", "qatari riyals", "forints", "pesetas", "lire"]
magnitudes:
  1000: ["k", "thousand"]
  1000000: ["m", "mn", "mln", "mil", "million", "millions", "mill"]
  100000: ["lakh", "lakhs"]
  10000000: ["crore", "crores"]
  1000000000: ["bn", "billion"]
number_words:
  one: 1
  two: 2
  three: 3
  four: 4
  five: 5
  six: 6
  seven: 7
  eight: 8
  nine: 9
  ten: 10
  eleven: 11
  twelve: 12
  thirteen: 13
  fourteen: 14
  fifteen: 15
  sixteen: 16
  seventeen: 17
  nineteen: 19
  eighteen: 18
  twenty: 20
  twenty-five: 25
  thirty: 30
  forty: 40
  fifty: 50
  sixty: 60
  seventy: 70
  eighty: 80
  ninety: 90
  half a: 0.5
  a hundred: 100
  one hundred: 100
  two hundred: 200
  three hundred: 300
  four hundred: 400
  five hundred: 500
  six hundred: 600
  seven hundred: 700
  eight hundred: 800
  nine hundred: 900
compound_numbers: "{tens}-{unit}|{tens} {unit}"
compound_hundreds: "{hundreds} and {rest}"
compound_halves: "{number} and a half|{number}-and-a-half"
set_sums: {"a million and a half": 1500000, "quarter of a million": 250000, "three quarters of a million": 750000, "three-quarters of a million": 750000, "a million": 1000000, "another million": 1000000, "a further million": 1000000}
range_words: ["to", "and", "or"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["respectively"]
or_words: ["or"]
range_openers: {"and": "between"}
# A bare number before one of these is no fee.
counted: ["financial years", "chunks", "payments", "tranches", "hours", "minutes", "th", "goals", "assists", "games", "matches", "appearances", "caps", "starts", "points", "instalments", "installments", "seasons", "clubs", "players", "days", "weeks", "times", "in commission", "in agent fees", "per cent", "percent", "am", "pm"]
# Nor is one behind these: a shirt, a day, an age, a part of a name.
numbered: ["number|no|no.|aged|under|league|radio", "he|she is|was", "he|she turns|turned"]
crowds: ["fans", "supporters", "followers", "subscribers", "spectators", "people", "viewers", "views", "likes", "shirts", "seats", "tickets", "signatures", "inhabitants"]
# Behind one of these two figures are an old sum and a new one, and no range.
changes: ["by", "from"]
no_changes: ["ranging from", "range from", "ranges from", "anywhere from", "anything from", "could rise from", "can rise from", "could climb from", "get|fetch|want|wants|cost from"]
plus_words: ["plus", "+"]
add_on_links: ["plus", ",", "and", "with", "+", "plus a further", "plus another", "and another", "and up to", "plus up to", "with up to", "and a further", "with a further", "with another", "now and", "at once and", "now, and", "at once, and", "up front and", "up front, and", "now, plus", "now plus", "at once plus", "at once and up to", "now and up to", "up front plus", "and a possible", "plus a possible", "plus a potential", "and a potential", "and possibly", "now and a further", "with some", "plus some", "with around", "plus around", "with about", "plus about"]
add_ons_within: ["including", "of which", "which includes"]
add_on_fillers: ["of", "in", "as", "potential", "further", "possible", "is", "is in", "are", "are in"]
add_on_words: ["add-ons", "add ons", "addons", "bonuses", "bonus", "in add-ons", "in bonuses", "in potential add-ons", "in variables", "variables", "in extras", "add-ons package", "more in add-ons", "more in bonuses", "more", "to follow", "later", "more later", "extra", "further", "more to follow", "in future add-ons", "in performance-related add-ons", "on top", "in easily achievable bonuses", "incentives", "objectives", "extras"]
# Behind "more" these make a sum a difference, and no add-on.
than: ["than"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["add-ons|bonuses of|worth up to", "add-ons|bonuses of|worth", "potential|possible add-ons|bonuses of|worth"]
fee_words: ["fee", "fixed fee", "fixed", "transfer fee", "guaranteed", "up front", "upfront", "initial fee", "deal", "base fee"]
fixed_words: ["guaranteed", "is guaranteed", "would be guaranteed", "will be guaranteed", "fixed", "is fixed"]
rising_words: ["rising to", "which could rise to", "that could rise to", "potentially rising to", "which may rise to", "could rise to", "which can rise to", "and could reach", "with add-ons taking that to", "with add-ons taking it to", "with bonuses taking that to", "with bonuses taking it to"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["with add-ons", "with bonuses", "including add-ons", "including bonuses"]
periods:
  week: ["a week", "per week", "-a-week", "p/w", "pw", "weekly", "each week", "every week", "per-week", "/week", "-per-week"]
  month: ["a month", "per month", "-a-month", "/month", "-per-month"]
  year: ["a year", "per year", "-a-year", "annually", "per annum", "/year", "-per-year"]
  season: ["a season", "per season", "-a-season", "/season", "-per-season"]
# Before one of these a period tells when, and is none of pay: "£60m a month ago". "£90,000 a week earlier in his career" is pay.
no_period_before: ["ago", "or so ago", "or two ago", "and a half ago", "earlier.", "earlier,", "later.", "later,"]
age_suffixes: ["-year-old", " year old", " years old", "-years-old", "-year old", "yo", " year-old", "-year-olds"]
born_suffixes: [" born", "-born"]
length_suffixes:
  year: ["-year", " year", " years", "-years", "yr"]
  month: ["-month", " month", " months"]
half: ["-and-a-half", " and a half"]
per_cent: ["per cent", "percent"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["or", "to"]
  before_months: ["and"]
  between: ["more", "further", "extra", "additional", "full"]
  units: ["season", "seasons", "campaigns"]
  years: {"another year": 1, "another season": 1, "a further year": 1, "an extra year": 1, "an extra season": 1, "a further season": 1, "a year": 1, "a year-and-a-half": 1.5, "half-decade": 5, "half a decade": 5, "a 1+1": 1, "a 2+1": 2, "a 3+1": 3, "a 4+1": 4}
  per_cent: ["pc", "per-cent"]
  shares: {"a tenth": 10, "a fifth": 20, "a quarter": 25, "half of any": 50, "half of a": 50, "half of the profit": 50}
  no_pay: ["agent", "agency", "intermediar", "commission", "signing-on", "sign-on", "signing bonus", "signing fee", "loyalty", "budget", "debt"]
  periods:
    week: ["a week", "per week", "weekly", "every week", "each week", "p/w"]
    month: ["a month", "per month", "monthly", "every month", "each month"]
    year: ["a year", "per year", "per annum", "annual", "yearly", "every year", "each year", "p.a"]
    season: ["a season", "per season", "each season", "every season", "per campaign"]
# Lengths of time that no number begins, in years.
length_phrases: {"a year and a half": 1.5, "half a year": 0.5}
months:
  january: 1
  february: 2
  march: 3
  april: 4
  may: 5
  june: 6
  july: 7
  august: 8
  september: 9
  october: 10
  november: 11
  december: 12
  jan: 1
  feb: 2
  apr: 4
  jul: 7
  aug: 8
  sept: 9
  oct: 10
  nov: 11
  dec: 12
day_suffixes: ["st", "nd", "rd", "th"]
date_links: ["of"]
# Shortly behind these a year may have two digits.
before_short_years: ["until", "till", "through", "thru", "runs to", "ends", "expires", "out of contract"]
# Times without a figure. `means`: season_end, summer_this, summer_coming, summer_next, january_coming, january_next,
# month_end:N, month_next, year_end, now, past.
times:
  season_end: ["at the end of the season", "at the end of this season", "at the end of the campaign", "when the season ends", "end of the season", "at season 's end", "at the season 's end", "end of the current season", "at the end of the current season", "at the end of the current campaign", "this season", "with the season", "when the season does|finishes", "after this season", "at the end of the term", "rest|remainder of the|this season|campaign", "end of this season|campaign", "end of the campaign"]
  summer_this: ["this summer", "this coming summer", "this summer 's"]
  summer_coming: ["in the summer", "in summer", "for the summer", "the summer", "the summer window", "summer"]
  summer_next: ["next summer", "the following summer"]
  january_coming: ["in january", "this january", "the january window", "in the january transfer window", "in the winter", "this winter", "in the january window", "january", "mid-season"]
  january_next: ["next january"]
  season_next: ["next season", "at the end of next season"]
  year_next: ["next year"]
  month_next: ["next month"]
  month_this: ["this month", "at the end of the month", "end of the month", "at the end of this month", "later this month"]
  week_this: ["this week", "within the next week", "within a week", "in a week", "just one week"]
  year_end: ["at the end of the year", "end of the year"]
  past: ["last month", "last summer", "last year", "last season", "last january", "in the past", "years ago"]
# Months that are a first name before a word with a capital.
months_as_names: ["Jan"]
# "two more years" is a length only between words that make it the rest of a contract: else it is mostly a renewal's.
years_to_run:
  before: ["has", "have", "has only", "has just"]
  between: ["more"]
  behind: ["left", "remaining", "to run", "on his", "on her"]
# Without between: `range_openers` has the word.
# Without default_currency: English news count in pounds, euros and dollars alike.
# Without roughly: no bare "million" is among the `set_sums`.

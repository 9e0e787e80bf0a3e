# Money, ages, dates and lengths of time as Italian football news writes them.
decimal: ","
# "15 milioni" in an Italian text are euros.
default_currency: EUR
currencies:
  EUR: ["€", "eur", "euro"]
  GBP: ["£", "gbp", "sterline", "sterlina", "pound"]
  USD: ["$", "usd", "dollari", "us$"]
  CHF: ["chf", "franchi svizzeri", "franchi"]
  TRY: ["lire turche"]
  BRL: ["r$", "reais", "brl", "real brasiliani"]
  SAR: ["riyal", "rial"]
  CZK: ["corone ceche"]
  DKK: ["corone danesi"]
  SEK: ["corone svedesi"]
  NOK: ["corone norvegesi"]
  PLN: ["zloty"]
  JPY: ["yen"]
  CNY: ["yuan"]
  INR: ["rupie"]
  RUB: ["rubli"]
  AUD: ["dollari australiani"]
  CAD: ["dollari canadesi"]
  EGP: ["sterline egiziane"]
  XXX: ["corone", "pesos", "lire", "vecchie lire", "delle vecchie lire", "pesetas", "di marchi", "di fiorini", "escudos", "dirham", "dinari", "rand", "naira", "grivnie", "won", "kwanza", "shekel", "baht", "tenge"]
magnitudes:
  1000: ["k", "mila"]
  1000000: ["m", "mln", "mil", "milioni", "milione", "milioncini", "milioncino", "di milioni"]
  1000000000: ["mld", "miliardi", "miliardo"]
number_words: {un: 1, uno: 1, una: 1, due: 2, tre: 3, tré: 3, quattro: 4, cinque: 5, sei: 6, sette: 7, otto: 8, nove: 9, dieci: 10, undici: 11, dodici: 12, tredici: 13, quattordici: 14, quindici: 15, sedici: 16, diciassette: 17, diciotto: 18, venti: 20, venticinque: 25, trenta: 30, trentacinque: 35, quaranta: 40, quarantacinque: 45, cinquanta: 50, sessanta: 60, settanta: 70, ottanta: 80, novanta: 90, cento: 100, diciannove: 19, decina: 10, dozzina: 12, quindicina: 15, ventina: 20, trentina: 30, quarantina: 40, cinquantina: 50, sessantina: 60, settantina: 70, ottantina: 80, ventuno: 21, ventidue: 22, ventitré: 23, ventiquattro: 24, ventisei: 26, ventisette: 27, ventotto: 28, trentadue: 32, cinquantacinque: 55, sessantacinque: 65, settantacinque: 75, mezzo: 0.5, centinaio: 100, ventitre: 23, trentuno: 31, trentatré: 33, trentotto: 38, quarantuno: 41, quarantotto: 48, cinquantuno: 51, cinquantotto: 58, sessantuno: 61, sessantotto: 68, settantuno: 71, settantotto: 78, ottantuno: 81, ottantotto: 88, novantuno: 91, novantotto: 98, centodieci: 110, centoventi: 120, centotrenta: 130, centocinquanta: 150, duecento: 200, trecento: 300, cinquecento: 500, quattrocento: 400, seicento: 600, settecento: 700, ottocento: 800, novecento: 900, duecentocinquanta: 250, settecentocinquanta: 750, centoquaranta: 140, centosessanta: 160, centosettanta: 170, centottanta: 180, ventun: 21, trentun: 31, centotto: 108}
compound_numbers: "{tens}{unit}"
compound_hundreds: "{hundreds}{rest}"
set_sums: {"milione e mezzo": 1500000, "paio di milioni": 2000000, "paio di milioncini": 2000000, "milione": 1000000}
# The bare word for a million is a sum behind these alone.
roughly: ["attorno|intorno|vicino|vicina al", "sul", "circa|sfiora il", "altro"]
range_words: ["a", "ai", "e", "e i", "e gli", "o"]
# The first of some people has the first of some clubs or sums, and so on.
respectively: ["rispettivamente"]
or_words: ["o"]
between: ["tra|fra", "tra|fra i|gli"]
# A bare number before one of these is no fee.
counted: ["ore", "minuti", "gol", "reti", "assist", "presenze", "partite", "gare", "punti", "rate", "tranche", "giocatori", "contropartite", "club", "squadre", "giorni", "settimane", "volte", "di commissioni", "di commissione", "alla firma", "di ingaggio", "di stipendio", "versamenti", "esercizi", "pagamenti", "per cento", "in più", "in meno"]
numbered: ["numero|maglia|giorno|under|ligue|liga|radio|ore"]
crowds: ["di follower", "follower", "di tifosi", "tifosi", "spettatori", "di spettatori", "di telespettatori", "persone", "di persone", "abitanti", "di abitanti", "abbonati", "abbonamenti", "di visualizzazioni", "visualizzazioni", "maglie", "posti", "metri"]
# "mila" makes a sum, but not in these phrases; # is any number.
no_sums: ["# mila minuti"]
# Behind one of these two figures are an old sum and a new one, and no range.
# "da 30 a 33 milioni" is one; a range is "dai 30 ai 33".
changes: ["da", "alzato|alza|alzare|aumentato|ritoccato|portato|abbassato|abbassa|ridotto|salito|salita|sale|sceso|scesa|scende|passato|passata|passa .. dai|dagli"]
no_changes: ["va|vanno|andare|servono|cifra da", "oscilla|oscillare|varia|variare .. da"]
change_links: ["ai", "agli", "iniziali a", "iniziali ai", "iniziali agli"]
plus_words: ["più", "+"]
add_on_links: ["più", "+", "e", "oltre a", "più altri", "e altri", "e ulteriori", "ai quali se ne sommano", "a cui si aggiungono", "a cui vanno aggiunti", "ai quali si aggiungono", "a cui se ne aggiungono", "a cui aggiungere", "con", "con altri", "oltre ad altri", "più ulteriori", "ai quali aggiungere", "cui aggiungere", "ai quali se ne aggiungono", "cui vanno sommati", "e fino a", "più fino a"]
add_ons_within: ["di cui", "dei quali", "compresi", "inclusi"]
add_on_fillers: ["in", "sono", "sono di"]
add_on_words: ["bonus", "di bonus", "in bonus", "legati a bonus", "di variabili", "variabili", "di premi", "legati ai bonus", "di parte variabile", "sotto forma di bonus", "legati ai risultati", "legati al rendimento", "legati agli obiettivi", "di eventuali bonus", "in base ai risultati", "di obiettivi", "di bonus facili", "in premi", "eventuali", "di incentivi"]
# Add-ons that are named before their sum; the longer of two phrases comes first.
add_on_heads: ["un bonus di|da", "bonus di|da|per", "eventuali|ulteriori bonus di|da|per", "bonus fino a"]
fee_words: ["di parte fissa", "di base fissa", "fissi", "di base", "subito", "cash", "garantiti"]
fixed_words: ["fissi", "di parte fissa", "di base fissa", "garantiti"]
rising_words: ["che possono diventare", "che potrebbero diventare", "che possono salire a", "fino a un massimo di", "che con i bonus possono diventare", "fino ad arrivare a", "che possono salire fino a", "che potranno salire a", "che potranno diventare", "che potrebbero salire a", "che possono arrivare a", "che potrebbero arrivare a", "che potranno arrivare a", "che salirebbero a", "che saliranno a", "che diventerebbero", "che con i bonus possono arrivare a", "che con i bonus potrebbero diventare", "che con i bonus salirebbero a", "per arrivare a", "fino a raggiungere", "fino a salire a", "che con i premi possono diventare", "elevabili a", "che con i bonus potranno diventare", "che con i bonus diventano", "che con i bonus diventerebbero", "che con i bonus diventeranno", "che con i bonus salgono a", "che con i bonus possono salire a", "con bonus che la spingono a", "con bonus che la portano a", "con bonus che portano il totale a", "che diventano", "che diventeranno", "che salgono a", "con i bonus si arriva a", "con i bonus si arriverà a", "con i bonus si può arrivare a", "con i bonus si sale a"]
# Behind a greater sum that stands right beside the fee: the total with add-ons.
total_words: ["con i bonus", "coi bonus", "con bonus", "bonus inclusi", "bonus compresi", "compresi i bonus", "inclusi i bonus"]
periods:
  week: ["a settimana", "alla settimana", "settimanali", "/settimana"]
  month: ["al mese", "mensili", "/mese"]
  year: ["all'anno", "l'anno", "annui", "annuali", "netti all'anno", "netti l'anno", "netti annui", "lordi all'anno", "/anno"]
  season: ["a salire", "più bonus a stagione", "netti a salire", "a stagione più bonus", "a stagione", "netti a stagione", "per stagione", "lordi a stagione", "netti", "di ingaggio", "d'ingaggio", "di stipendio", "/stagione"]
# Before one of these a period tells when, and is none of pay: "60 milioni l'anno scorso".
no_period_before: ["scorso", "passato", "prossimo", "precedente", "successivo"]
age_suffixes: ["enne", "-enne", " anni di età", "enni", " anni"]
born_suffixes: []
born_prefixes: ["classe ", "classe '", "classe ’", "nato nel ", "del "]
age_words: {sedicenne: 16, diciassettenne: 17, diciottenne: 18, diciannovenne: 19, ventenne: 20, ventunenne: 21, ventiduenne: 22, ventitreenne: 23, ventiquattrenne: 24, venticinquenne: 25, ventiseienne: 26, ventisettenne: 27, ventottenne: 28, ventinovenne: 29, trentenne: 30, trentunenne: 31, trentaduenne: 32, trentatreenne: 33, trentaquattrenne: 34, trentacinquenne: 35, trentaseienne: 36, trentasettenne: 37, trentottenne: 38, trentanovenne: 39, quarantenne: 40}
length_suffixes:
  year: [" anni", " anno", " stagioni", " campionati"]
  month: [" mesi", " mese"]
half: [" e mezzo", " e mezza"]
per_cent: ["per cento"]
# Heeded only where a deal's terms are looked for: see docs/add-a-language.md.
loose:
  links: ["o", "al"]
  before_months: ["e"]
  between: ["altro", "altra", "altri", "altre", "sola", "solo", "ulteriore", "ulteriori"]
  units: ["stagione", "annata", "annate"]
  years: {"un annuale": 1, "rinnovo annuale": 1, "un'altra stagione": 1, "semestrale": 0.5, "biennio": 2, "triennio": 3, "quadriennio": 4, "quinquennio": 5, "lustro": 5, "un 1+1": 1, "un 2+1": 2, "un 3+1": 3, "un 4+1": 4}
  per_cent: ["percento"]
  shares: {"un decimo": 10, "un quinto": 20, "un quarto": 25, "metà di": 50, "metà del": 50, "metà della": 50, "la metà": 50}
  no_pay: ["commission", "provvigion", "agent", "procurator", "alla firma", "budget", "debit", "multa"]
  periods:
    week: ["a settimana", "alla settimana", "ogni settimana", "settimanal"]
    month: ["al mese", "ogni mese", "mensil"]
    year: ["all'anno", "l'anno", "ogni anno", "annui", "annuo", "annuali"]
    season: ["a stagione", "per stagione", "ogni stagione"]
length_phrases: {"un anno e mezzo": 1.5, "una stagione e mezza": 1.5}
months: {gennaio: 1, febbraio: 2, marzo: 3, aprile: 4, maggio: 5, giugno: 6, luglio: 7, agosto: 8, settembre: 9, ottobre: 10, novembre: 11, dicembre: 12}
date_links: ["del", "dell'anno"]
times:
  season_end: ["a fine stagione", "al termine della stagione", "alla fine della stagione", "a fine campionato", "a stagione finita", "alla fine di questa stagione", "al termine del campionato", "a fine anno calcistico", "con questa stagione", "con questo campionato", "al termine di questa stagione", "al termine della stagione in corso", "resto della stagione", "resto del campionato"]
  summer_this: ["questa estate", "quest' estate", "la prossima sessione estiva"]
  summer_coming: ["in estate", "per l' estate", "d' estate", "nella sessione estiva", "la sessione estiva", "nel mercato estivo"]
  summer_ahead: ["l' estate prossima", "la prossima estate", "nella prossima estate"]
  january_coming: ["a gennaio", "nel mercato di gennaio", "nella sessione invernale", "nella finestra invernale", "in inverno", "nel mercato invernale", "per gennaio"]
  season_next: ["la prossima stagione", "al termine della prossima stagione", "alla fine della prossima stagione", "nella prossima stagione"]
  year_next: ["l' anno prossimo", "il prossimo anno", "anno prossimo", "prossimo anno"]
  month_next: ["il prossimo mese", "il mese prossimo"]
  month_this: ["questo mese", "a fine mese", "entro fine mese"]
  week_this: ["questa settimana", "in settimana", "entro la settimana", "la prossima settimana"]
  year_end: ["a fine anno", "a dicembre"]
  past: ["l' estate scorsa", "la scorsa estate", "lo scorso gennaio", "lo scorso anno", "l' anno scorso", "la scorsa stagione", "la stagione scorsa", "anni fa", "lo scorso mese", "in passato", "nella scorsa stagione"]
# Shortly behind these a year may have two digits.
before_short_years: ["fino", "sino", "scadenza", "scade"]
# Without times/summer_next: with its words no text was read better.

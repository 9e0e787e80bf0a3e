# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
when:
  summer_this: ["questa estate", "quest'estate", "in questa sessione estiva"]
  summer_coming: ["in estate", "per l'estate", "nel mercato estivo", "nella sessione estiva", "d'estate", "in vista dell'estate", "per giugno", "nella finestra estiva", "durante l'estate", "durante_la|durante_il|nel sessione|finestra|mercato|calciomercato estiva|estivo"]
  summer_ahead: ["la prossima estate", "l'estate prossima", "la prossima stagione estiva", "prossima estate", "prossima|prossimo sessione|finestra|mercato|calciomercato di_mercato? estiva|estivo"]
  window_last: ["nell'ultima sessione|finestra di mercato", "nell'ultimo mercato", "nella scorsa sessione|finestra di mercato"]
  winter_closed: ["nell'ultimo mercato invernale", "nello scorso mercato invernale", "nell'ultima sessione|finestra invernale", "nella scorsa sessione|finestra invernale"]
  deadline: ["nell'ultimo giorno di mercato", "negli ultimi giorni di mercato", "nelle ultime ore di mercato", "nelle ultime ore del mercato", "negli ultimi giorni del mercato"]
  summer_last: ["la scorsa estate", "l'estate scorsa", "nella scorsa estate", "nella sessione di mercato che si è chiusa", "nell'ultima estate", "nell'ultimo mercato estivo", "nello scorso mercato estivo", "nell'ultima sessione|finestra estiva", "nella scorsa sessione|finestra estiva"]
  winter_coming: ["a gennaio", "nel mercato di gennaio", "nella sessione invernale", "nella finestra invernale", "in inverno", "nel mercato invernale", "per gennaio", "nel|al mercato di riparazione", "quest'inverno", "per il mercato di riparazione", "per la sessione|finestra invernale", "per il mercato invernale", "nel|alla|durante_la|durante_il|vista_del|vista_della sessione|finestra|mercato|calciomercato|riapertura invernale", "nella|per_la sessione|finestra di riparazione"]
  winter_last: ["lo scorso gennaio", "nel gennaio scorso", "lo scorso inverno"]
  season_end: ["a fine stagione", "al termine della stagione", "alla fine della stagione", "a fine campionato", "a stagione finita", "alla fine di questa stagione", "a campionato concluso", "a stagione conclusa|finita", "al_termine|alla_fine del|di_questo|di_questa campionato|stagione", "a campionato finito|terminato"]
  season_next: ["la prossima stagione", "per la prossima stagione", "nella prossima stagione", "l'anno prossimo", "dalla prossima stagione", "in vista della prossima stagione", "per il mercato estivo", "per la sessione|finestra estiva", "in vista del mercato estivo", "per_il|vista_del prossimo campionato", "per la prossima annata"]
  season_next_end: ["alla_fine|al_termine della prossima stagione"]
  season_last: ["la scorsa stagione", "nella scorsa stagione", "la stagione scorsa", "lo scorso campionato"]
  season_this: ["questa stagione", "in questa stagione", "la stagione in corso"]
  year_last: ["l'anno scorso", "lo scorso anno"]
  month_last: ["il mese scorso", "lo scorso mese"]
  month_next: ["il prossimo mese", "il mese prossimo"]
  winter_ahead: ["prossimo inverno", "prossima|prossimo sessione|finestra|mercato|calciomercato invernale", "con l'anno nuovo", "con_il|col|nel nuovo anno", "inizio del nuovo anno", "per_il|vista_del girone di ritorno", "per_la|vista_della seconda parte|metà di|della|del stagione|campionato"]
  winter_next: ["inizio|inizi del prossimo anno", "inizio|inizi dell'anno prossimo"]
  window_next: ["prossima sessione|finestra di mercato|calciomercato", "prossimo mercato|calciomercato", "alla riapertura del mercato|calciomercato"]
  start_of: ["inizio|inizi del? <date>", "primi giorni|mesi del <date>"]
  middle_of: ["a metà del? <date>"]
  end_of: ["al_termine|alla_fine della stagione <date>"]
  hence: ["tra|fra <length>"]
  ago: ["<length> fa"]
  summer_next: ["l'estate successiva|seguente", "nell'estate del prossimo anno"]
summers: ["estate del", "dall'estate del", "nell'estate del", "l'estate del", "estate"]
winters: ["gennaio del", "inverno del", "nell'inverno del"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["di", "da", "a", "sui", "è di", "pari a", "intorno ai", "attorno ai", "vicino ai", "superiore a", "superiore ai", "inferiore a", "inferiore ai", "superiore agli", "intorno agli", "vicino agli"]
  about: ["circa", "oltre", "quasi", "almeno", "ben", "poco più di", "poco meno di"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["più", "+", "compresi", "inclusi", "esclusi", "senza", "oltre"]
behind_add_ons: ["compresi", "compreso", "inclusi", "incluso", "esclusi", "escluso"]
money_kinds:
  loan_fee: ["prestito oneroso", "per il prestito", "costo del prestito", "prestito semestrale|annuale|biennale|triennale da|a", "prestito di <length> da|a", "per <length> di prestito"]
  option: ["diritto di riscatto", "opzione di riscatto", "opzione d'acquisto", "diritto", "riscatto a|facoltativo|fissato", "acquisto facoltativo", "facoltà d'acquisto", "facoltà di tenerlo|acquistarlo|riscattarlo"]
  obligation: ["obbligo di riscatto", "riscatto obbligatorio", "obbligo", "riscatto obbligato"]
  add_ons: ["bonus", "di bonus", "in bonus", "variabili", "di variabili"]
  asking_price: ["{chiedere}", "{pretendere}", "prezzo", "richiesta"]
  valuation: ["{valutare}", "valutazione", "valore di mercato", "valore"]
  release_clause: ["clausola", "clausola rescissoria", "clausola liberatoria"]
  fee: ["affare|operazione del valore di"]
costs: ["cifra simbolica", "cifra irrisoria", "piccolo indennizzo", "cifra contenuta", "prezzo di saldo", "gratis", "a costo zero", "cifra modesta", "cifra record", "a prezzo di saldo"]
cost_openers: ["un", "una", "il", "la", "per", "a", "solo"]
cost_links: ["o", "e", "per", "un", "una", "al", "massimo", "forse", "anche", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["<money> di|in commissioni|commissione|provvigioni|debiti|perdite|ricavi|budget", "<money> di? bonus|premio? alla firma", "<money> agli|all' agenti|agente|procuratori|procuratore", "commissioni|commissione|provvigioni|debito|debiti|perdite|ricavi|fatturato|budget|differenza|distanza è? di|da|per [about]? <money>", "bonus|premio alla firma di|da [about]? <money>", "che|dove|giocatore|calciatore|lui|attualmente guadagna|guadagnava|guadagnerà|guadagnerebbe [about]? <money>", "percepisce|percepirà|percepiva|percepirebbe .. <money>", "guadagna|guadagnava|guadagnerà poco? più|meno di <money>", "stipendio|stipendi|ingaggio|ingaggi è? [of] [about]? <money>", "con diritto? di? recompra|riacquisto|controriscatto fissato|fissata? a|di|da <money>", "plusvalenza|minusvalenza|buonuscita|tesoretto|risparmio|ammortamento|passivo|rosso netta|complessiva? di|da [about]? <money>", "<money> di plusvalenza|plusvalenze|minusvalenza|buonuscita|ammortamento", "aumento di capitale di|da <money>", "a bilancio per|a circa|oltre|ancora? <money>", "al giocatore|calciatore|ragazzo andranno|vanno|andrebbero? <money>", "accordo|intesa con il giocatore|calciatore a|per|da <money>", "<money> per <length>", "per lui <length> a|da <money>", "contratto di <length> a|da <money>", "contratto da [about]? <money>", "contratto fino al <date> a|da [about]? <money>", "<length> a <money>", "un annuale da <money>", "già speso|investito [about]? <money>", "ballano|mancano|mancherebbero|ballerebbero ancora? [about]? <money>", "distanza|differenza|forbice è? ancora? di [about]? <money>", "<money> di distanza|differenza|sconto", "sconto di [about]? <money>", "alza|alzato|alzare|aumenta|aumentato|aumentare|ritocca|abbassa|abbassato di [about]? <money>", "deve incassare [about]? <money>", "<money> da spendere", "risparmia|risparmiare|risparmierà|risparmierebbe [about]? <money>", "<money> per entrambi", "<money> .. per la coppia", "premio|contributo di formazione|solidarietà di [about]? <money>", "chiede|chiedono|vuole|vogliono|pretende <money> in più per", "ammortizzare [about]? <money>", "<money> ancora? da ammortizzare", "valore|costo residuo a_bilancio? è? di [about]? <money>", "distanza|differenza è intorno|attorno al <money>", "multa|multato|ammenda di|da|per <money>", "<money> di multa|ammenda"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["scad*", "sotto contratto", "legato", "ha un contratto", "suo contratto", "ultimo anno", "ancora", "il cui"]
# What a club gets for a player: a sum that is called net is no pay here.
proceeds: ["ceduto|ceduta|cede|cedere|venduto|venduta|vende|vendere|comprato|acquistato <person>? al|alla|all'|allo|dal|dalla|dall'? <club>? per [about]? <money>", "ricava|ricavato|ricavare|ricaverà|ricaverebbe [about]? <money>", "<money> dalla|per_la cessione|vendita", "<money> dal|per_il cartellino", "<money> vendendo|cedendo", "il|la|lo|l' <club> ha? incassa|incassato|incasserà|incasserebbe|riceve|ricevuto|riceverà|pretende [about]? <money>"]
wages:
  week: ["<money> netti|lordi a settimana"]
  month: ["<money> netti|lordi al mese"]
  year: ["<money> netti|lordi all'anno", "<money> netti|lordi annui", "<money> netti|lordi l'anno", "ingaggio|stipendio annuo|annuale [of] [about]? <money>"]
  season: ["<money> netti|lordi a stagione", "<money> netti", "ingaggio|stipendio [of] [about]? <money>", "biennale|triennale|quadriennale|quinquennale da|a|sui <money>", "<length> a|da <money>"]
net: ["netti", "netto"]
gross: ["lordi", "lordo"]
lengths: ["contratto di|per|da <length>", "accordo di|per|da <length>", "<length> di contratto", "{firmare} per <length>"]
lengths_running: ["anno|stagione di un contratto di <length>", "anno|stagione del suo contratto di <length>"]
lengths_in_words: {"contratto|accordo annuale": 1, biennale: 2, triennale: 3, quadriennale: 4, quinquennale: 5}
sell_on: ["futura rivendita", "sulla rivendita", "su una futura rivendita", "sulla futura rivendita", "su una rivendita futura"]
speculation: ["potrebbe", "potrebbero", "forse", "magari", "voci", "si vocifera", "si mormora", "non è da escludere", "eventuale", "eventualmente"]
reporting: ["pare", "sembra", "a quanto pare", "si dice", "avrebbe", "avrebbero", "sarebbe", "sarebbero", "secondo", "presunto", "indiscrezioni"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back.
hindsight: ["era", "erano", "aveva", "avevano", "fu", "provò", "-ava", "-avano", "-eva", "-evano", "-iva", "-ivano", "-ò", "-arono", "furono", "volle", "chiese", "disse", "fece", "ha sfiorato", "è stato vicino", "è stato vicinissimo", "è stato a un passo", "è stato ad un passo", "ha detto no"]
no_hindsight: ["è", "sono", "ha", "hanno", "sarà", "potrebbe", "vuole", "-rà", "-ranno", "-rebbe", "-rebbero", "saranno", "sarebbe", "può", "però", "resta", "piace", "punta", "pensa", "vogliono", "prova", "trattativa", "alternativa", "offensiva", "sportiva", "estiva", "definitiva", "arriva"]
expiring: ["scade", "scadrà", "scadenza", "svincola", "libero"]
pre_contract: ["precontratto", "pre-contratto"]
no_arrival: ["prestito", "tornerà", "rientrerà", "torna", "rientra", "prima squadra", "fratello", "firmerà"]
of_a_move: ["affare", "club", "il", "inizio", "lui", "ma", "operazione", "parametro", "partire", "passaggio", "però", "poi", "primo", "solo", "squadra", "trasferimento", "ufficialmente", "zero"]
ahead_of: ["in vista di", "in vista del"]
before_summer: ["prima dell'estate", "fino all'estate", "prima di giugno", "prima di luglio"]
not_happening: ["non se ne parla", "non se ne parlerà", "non si farà", "non arriverà", "non partirà", "non si muoverà", "non affonderà", "non approderà", "non si trasferirà"]
bounding: ["dal", "dall'", "da", "oltre", "sino"]
meant_for: ["per"]
perfect: ["ha", "hanno"]
attempted: ["cercato", "provato", "tentato", "seguito", "corteggiato", "trattato", "sondato", "offerto", "chiesto", "accostato", "contattato"]
at_expiry: ["alla scadenza del contratto", "a fine contratto", "al termine del contratto", "precontratto", "pre-contratto"]
waiting: ["aspettare", "aspetterà", "attendere", "attenderà"]
not_then: ["anziché", "invece che", "piuttosto che"]
upon: ["quando"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["non", "mancato", "mancata", "rifiutare", "rifiuto", "rifiutasse", "rifiuterà", "in mancanza"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["se ne va", "se ne andasse", "se ne andrà", "perdesse", "perderà", "dovesse perdere", "perdessero", "dovessero perdere", "dovesse andare", "andasse via", "va via", "andrà via", "divorzio", "separazione"]
# Said of a deal, and words of failing too. In a condition that names nobody, that is the one spoken of last: "if that collapses".
falling_through: ["salta", "saltare", "saltasse", "salterà", "sfuma", "sfumare", "sfumasse", "sfumerà", "fallire", "fallisse", "fallirà", "falliranno", "fallissero", "si arenasse", "arenarsi", "si arena", "naufragasse", "naufragare", "tramontasse", "tramontare", "fumata nera", "andasse storto", "andare storto", "non andasse in porto", "non andare in porto", "non dovesse andare in porto", "non ci riuscisse", "non ci riuscissero", "dicesse di no", "dire di no", "si complicasse", "complicarsi"]
going_through: ["andasse in porto", "andare in porto", "andrà in porto", "va in porto", "si concretizzasse", "concretizzarsi", "si concretizzerà", "fumata bianca"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["prima deve", "prima devono", "prima dovrà", "prima dovranno", "prima va", "prima vanno", "prima bisogna", "prima serve", "prima occorre", "prima però", "prima c'è", "ma prima", "deve prima", "devono prima", "dovrà prima", "dovranno prima", "serve prima", "bisogna prima", "solo dopo", "soltanto dopo", "solo quando", "soltanto quando", "non prima", "solo con", "solo in caso", "passa da", "passa dalla", "legato a", "legata a", "legato al", "legata al", "di fronte a un'offerta", "davanti a un'offerta", "senza la cessione", "con la partenza", "con la cessione", "eventuale", "eventuali", "eventualmente", "una condizione", "la condizione", "una sola condizione", "condizionato", "condizionata", "vincolata", "vincolato", "subordinata", "subordinato", "finché", "fino a quando", "fin quando", "sempreché", "previo", "previa", "permettendo", "a meno di", "in mancanza", "a fronte della", "a fronte di", "ove mai", "per il caso", "nel caso", "deve partire", "dovrà partire", "deve uscire", "deve cedere", "dovrà cedere", "passa dall'", "passa dal", "soltanto con", "solo vendendo", "solo cedendo", "con riserva", "salvo", "con la retrocessione", "con la promozione", "in assenza", "non appena", "bisogna che", "occorre che", "prima ha bisogno", "prima le cessioni", "prima le uscite", "prima ceduto", "prima vendere", "prima dobbiamo", "solo senza", "solo davanti", "solo di fronte", "offerta giusta", "cifra giusta", "basta che", "fino a che", "prima di aver", "presuppone", "appeso alla", "appesa alla", "senza l'ok", "senza il via libera", "senza la partenza", "solamente dopo", "solamente con"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["-ando", "-endo", "-asse", "-esse", "-isse", "-assero", "-essero", "-issero", "fosse", "fossero", "non -asse", "non -esse", "non -isse", "si -asse", "si -esse", "senza", "male che vada"]
# In a condition these tell an offer that nobody has made; to raise one tells that there is one.
first_offers: ["offre", "offra", "offrirà", "offrisse", "offrire"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["in quel caso", "in questo caso", "in tal caso", "nel qual caso", "in tale eventualità", "in quell'eventualità", "in questo scenario", "in quello scenario", "a quel punto", "solo allora", "soltanto allora", "se così fosse", "uno scenario che", "se ciò accadesse", "se dovesse accadere"]
otherwise: ["altrimenti", "in caso contrario", "diversamente", "in alternativa", "se così non fosse"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["vuole", "vorrà", "vogliono", "vorranno", "volesse"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["aprirebbe le porte", "aprire le porte", "aprirebbe la strada", "aprire la strada", "spianerebbe la strada", "spianare la strada", "sbloccherebbe", "finanzierebbe"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["federazione", "federcalcio", "federazione calcistica"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["deve", "devono", "dovrà", "dovranno", "fatica a", "faticano a", "manca", "mancano", "aspetta", "aspettano", "attende", "attendono", "in attesa di", "in attesa dell'", "prima di presentare", "prima di formulare"]
# Who awaits one of these has taken the step behind it.
answers: ["risposta", "responso"]
pending_behind: ["è ancora lontano", "è ancora lontana", "resta lontano", "resta lontana", "non è ancora ufficiale", "non è ufficiale"]
nearly: ["quasi", "praticamente"]
# The step behind one of these is in doubt altogether.
doubting: ["non si sa se", "chissà se", "difficilmente"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["perché", "come", "chi", "cosa", "quando", "dove", "quale", "quali", "quanto", "quanti"]
# Behind one of these, two first names share a surname.
siblings: ["fratelli", "sorelle", "gemelli", "gemelle"]
# Set off by commas, what begins so has a past of its own: "Harkin, bought in January, is wanted".
retrospects: ["arrivato", "arrivata", "approdato", "approdata", "acquistato", "acquistata", "prelevato", "prelevata", "ingaggiato", "ingaggiata", "già cercato", "già seguito", "già trattato", "già accostato"]
persisting: ["resta interessato", "resta interessata", "ci riprova", "torna alla carica"]
# Behind a relative pronoun one of these tells his present pay, and no term of a move: "who earns £90,000 a week".
earning: ["guadagna", "guadagnava", "percepisce", "percepiva"]
# Without one of these, the release clause beside a signing is that of the new contract, and no fee.
paying: ["paga", "pagato", "pagata", "pagando", "pagare", "pagamento", "versa", "versato", "versati", "versando", "attiva", "attivato", "attivata", "attivando", "esercita", "esercitato", "esercitata", "esercitando", "sfruttando", "grazie", "della clausola"]
# With one of these a move is not done yet.
imminent: ["nelle prossime ore", "sarà ufficiale", "annuncerà", "ufficializzerà", "verrà annunciato", "sarà annunciato", "a breve l'ufficialità", "presto ufficiale"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["per le lunghe", "slitta", "si allungano i tempi", "i tempi si allungano", "va a rilento"]
# The words before the first and the last year of a spell: "from 2018 to 2022".
year_ranges: ["dal al"]
# Beside a month one of these makes it the one that has gone: "last January".
last_of_its_name: ["scorso"]
next_of_its_name: ["prossimo"]
# Before a month or a season: when something happened.
at_a_time: ["a", "ad", "in"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["contratto", "accordo"]
expired: ["è scaduto", "era scaduto", "contratto scaduto", "è terminato", "si è concluso"]
unexpired: ["sarebbe", "sarà", "fino", "prossimo"]
# The time beside one of these is no move's: "who turns 20 in July".
birthdays: ["compirà", "compie", "compleanno"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's.
arrivals: ["arrivato", "arrivata", "acquistato", "acquistata", "preso", "prelevato", "pagato", "pagata", "costato", "costata", "comprato", "approdato", "sbarcato", "arrivò", "costò", "prestato"]
# Likewise an old offer's.
refusals: ["rifiutato", "rifiutati", "rifiutata", "rifiutò", "respinto", "respinta", "respinse"]
no_outlets: ["rettifica", "correzione", "aggiornamento", "precisazione", "analisi", "riepilogo", "editoriale"]
durations:
  for_now: ["subito", "adesso", "per ora", "in questa sessione", "in anticipo"]
  ending: ["scad*", "termin*", "fini*", "conclu*", "dur*", "resto", "torn*", "rientr*", "ritorn*", "valid*", "da qui"]
  lending: ["prestit*", "presta*", "preste*", "temporane*", "parchegg*", "gira*", "riscatt*"]
  starting: ["da", "dal", "dall'"]
  up_to: ["al"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["mercato", "calciomercato", "ufficiale", "colpo", "affare", "trattativa", "visite", "firma", "nuovo", "annuncio", "fatta", "acquisto",
  "rinforzo", "ecco", "benvenuto", "stagione", "anno"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["ufficiale", "fatta", "colpo", "ecco", "verso", "sì"]
# In a headline, they make it one on somebody's form.
form_words: ["delude", "deluso", "flop", "decisivo", "decisiva", "criticato", "infortunio", "infortunato", "convince", "convinto", "brilla",
  "incanta", "doppietta", "tripletta", "fischiato", "bocciato"]
# Looked for in the text itself; they change no other reading. The English table explains each.
signs:
  labels: ["ufficiale", "è ufficiale", "ora è ufficiale", "calciomercato", "mercato", "è fatta"]
  wishing: ["spera che", "sperano che", "si augura che", "si augurano che", "auspica che", "confida che", "vuole che", "vorrebbe che", "speranza che",
    "speranza è che"]
  fan_words: ["tifoso", "tifosa", "tifo", "tifa", "da bambino", "da sempre", "nel cuore", "di nascita", "sfegatato"]
  new_coach: ["cambia allenatore", "cambia tecnico", "cambia ds", "cambio in panchina", "nuovo allenatore", "nuovo tecnico", "nuovo ct", "nuovo ds",
    "nuovo direttore", "come allenatore", "come direttore", "come responsabile", "ribaltone", "esonerato", "esonera",
    "sulla panchina del", "sulla panchina della"]

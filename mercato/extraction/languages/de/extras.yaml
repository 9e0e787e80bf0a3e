# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
when:
  summer_this: ["in diesem sommer", "diesen sommer", "noch in diesem sommer"]
  summer_coming: ["im sommer", "zum sommer", "für den sommer", "in der sommerpause", "im sommertransferfenster", "zur neuen saison", "zur kommenden saison", "einen|einem sommerwechsel|sommertransfer|sommer-wechsel|sommer-transfer", "im|in_der sommer-transferfenster|sommertransferperiode|sommer-transferperiode"]
  summer_ahead: ["im kommenden sommer", "im nächsten sommer", "nächsten sommer", "kommenden sommer", "nächsten|kommenden sommertransferfenster|sommer-transferfenster|sommertransferperiode|sommer-transferperiode"]
  summer_next: ["im|zum sommer nächsten|kommenden jahres", "mitte des? nächsten|kommenden jahres"]
  winter_next: ["anfang nächsten|nächstes|kommenden jahres|jahr", "anfang|beginn des nächsten|kommenden jahres"]
  window_last: ["vergangenen|letzten|abgelaufenen transferperiode|transferfenster"]
  winter_closed: ["vergangenen|letzten wintertransferfenster|wintertransferperiode"]
  year_next: ["nächstes jahr", "im nächsten|kommenden jahr", "kommendes jahr"]
  deadline: ["am deadline day", "am letzten tag der transferperiode"]
  summer_last: ["im vergangenen sommer", "vergangenen sommer", "im letzten sommer", "letzten sommer", "vorigen sommer", "im vorigen sommer"]
  winter_coming: ["im winter", "in diesem winter", "im januar", "im wintertransferfenster", "im winter-transferfenster", "in der winterpause", "zur rückrunde", "im kommenden winter", "für die wintertransferperiode|winter-transferperiode", "für den winter", "diesen winter", "zum|nach_dem jahreswechsel", "zum rückrundenstart"]
  winter_last: ["im vergangenen winter", "vergangenen winter", "im letzten winter", "letzten winter", "vorigen winter"]
  season_end: ["am saisonende", "zum saisonende", "nach der saison", "am ende der saison", "nach saisonende", "am ende der spielzeit", "nach dieser saison", "zum ende der saison|spielzeit", "nach ablauf|ende der saison", "nach|am|zum|mit ablauf|ende|abschluss der|dieser laufenden|aktuellen? saison|spielzeit", "nach der laufenden|aktuellen saison|spielzeit", "nach dieser spielzeit"]
  season_next: ["in der kommenden saison", "in der neuen saison", "in der nächsten saison", "ab der kommenden saison", "nächste saison", "kommende saison", "zur nächsten saison", "zur neuen|kommenden|nächsten spielzeit", "ab sommer", "ab dem sommer", "für die neue saison", "für_die|ab_der neue|kommende|nächste|neuen|kommenden|nächsten spielzeit"]
  season_next_end: ["am|zum ende der nächsten|kommenden saison|spielzeit", "nach der nächsten|kommenden saison|spielzeit"]
  season_last: ["in der vergangenen saison", "vergangene saison", "in der vorsaison", "letzte saison", "vorige saison", "in der abgelaufenen saison"]
  season_this: ["in dieser saison", "diese saison", "in der laufenden saison"]
  year_last: ["im vergangenen jahr", "voriges jahr", "letztes jahr", "im vorjahr"]
  month_last: ["im vergangenen monat", "letzten monat"]
  month_next: ["im nächsten monat", "im kommenden monat"]
  winter_ahead: ["für die rückrunde|rückserie|zweite_saisonhälfte", "im|zum neuen jahr", "beginn|anfang des neuen jahres", "nächsten|kommenden winter|wintertransferfenster|winter-transferfenster|wintertransferperiode|winter-transferperiode"]
  window_next: ["nächsten|kommenden|nächste|kommende transferperiode|transferfenster|transferphase|wechselperiode"]
  start_of: ["anfang|jahresbeginn|jahresanfang <date>", "anfang|beginn des jahres <date>"]
  middle_of: ["mitte <date>"]
  end_of: ["nach|am_ende|zum_ende der saison|spielzeit <date>"]
  hence: ["erst in <length>"]
  ago: ["vor <length>"]
summers: ["sommer", "im sommer"]
winters: ["winter", "im winter", "januar"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["von", "über", "beträgt", "betragen", "in höhe von", "liegt bei", "lag bei"]
  about: ["rund", "etwa", "knapp", "gut", "circa", "ungefähr", "bis zu", "mehr als", "über", "mindestens", "fast", "geschätzten", "angeblich", "um die"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["plus", "+", "inklusive", "inkl", "zuzüglich", "exklusive", "ohne", "einschließlich", "samt"]
behind_add_ons: ["inklusive", "eingerechnet", "inbegriffen"]
money_kinds:
  loan_fee: ["leihgebühr", "leihgebühr von", "für die leihe"]
  option: ["kaufoption", "kaufoption in höhe von", "kaufoption von|über|liegt", "kaufrecht"]
  obligation: ["kaufpflicht", "kaufpflicht in höhe von", "kaufverpflichtung", "pflichtkauf"]
  add_ons: ["boni", "bonuszahlungen", "bonus", "an boni", "in boni", "prämien", "zusatzzahlungen"]
  asking_price: ["{fordern}", "{verlangen}", "forderung", "preisschild"]
  valuation: ["marktwert", "wert", "{taxieren}", "{bewerten}"]
  release_clause: ["ausstiegsklausel", "klausel", "freigabeklausel"]
costs: ["ablösefrei", "zum nulltarif", "kleine ablöse", "geringe ablöse", "symbolische ablöse", "überschaubare ablöse", "schnäppchenpreis", "rekordablöse", "für eine geringe ablöse"]
cost_openers: ["eine", "einer", "für", "zu", "der", "die", "zum"]
cost_links: ["oder", "und", "für", "eine", "einer", "vielleicht", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["<money> an|als? handgeld|provision|provisionen|beraterhonorar|beraterhonorare|beraterprovision|beratergebühren|schulden|verlust|umsatz", "handgeld|provision|provisionen|beraterhonorar|beraterhonorare|beraterprovision|beratergebühren|gehalt|budget|transferbudget|etat|transferetat|schulden|verlust|umsatz [of] [about]? <money>", "er verdient|verdiente [about]? <money>", "mit einer? rückkaufoption|rückkaufklausel von|über|für <money>", "salär [of] [about]? <money>", "bereits|schon [about]? <money> ausgegeben|investiert", "<money> auseinander|differenz|gewinn|transferplus|ausbildungsentschädigung|solidaritätsbeitrag|marktwert", "differenz|lücke|gewinn|transferplus|ausbildungsentschädigung [of] [about]? <money>", "um <money> erhöht|aufgestockt|gesenkt|nachgebessert", "<money> netto|brutto", "verdient dort|künftig [about]? <money>", "<money> verdienen", "<money> zur verfügung", "spart|sparen [about]? <money>", "rückkaufoption|rückkaufklausel [of] [about]? <money>", "<money> für beide", "<money> für das duo", "um <money> auf <money>", "fordert|fordern|verlangt|verlangen <money> mehr für"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["läuft", "ausläuft", "auslaufend*", "endet", "gebunden", "steht", "dessen", "sein vertrag", "noch", "vertragsjahr", "hat vertrag", "gilt"]
wages:
  week: ["<money> pro woche", "<money> netto|brutto pro woche", "wochengehalt [of] [about]? <money>"]
  month: ["<money> pro monat", "<money> netto|brutto pro monat", "monatsgehalt [of] [about]? <money>"]
  year: ["<money> pro jahr", "<money> netto|brutto pro jahr", "<money> jährlich", "<money> im jahr", "jahresgehalt [of] [about]? <money>", "jahresgehalt [of] [about]? <money>", "jahressalär [of] [about]? <money>"]
  season: ["<money> pro saison", "<money> netto|brutto pro saison", "<money> gehalt"]
net: ["netto", "nettogehalt", "nettolohn", "steuerfrei", "nach steuern"]
gross: ["brutto", "bruttogehalt", "bruttolohn"]
lengths: ["vertrag über <length>", "kontrakt über <length>", "für <length> unterschrieben", "<length> - vertrag|kontrakt", "{unterschreiben}|{unterzeichnen} für <length>", "vertrag|kontrakt für <length>", "um weitere? <length>", "{binden} sich .. für je? <length>", "für <length> .. gebunden|unterschrieben|unterzeichnen"]
lengths_in_words: {einjahresvertrag: 1, zweijahresvertrag: 2, dreijahresvertrag: 3, vierjahresvertrag: 4, fünfjahresvertrag: 5, sechsjahresvertrag: 6, "zweijahres-vertrag|zweijahreskontrakt": 2, "dreijahres-vertrag|dreijahreskontrakt": 3, "vierjahres-vertrag|vierjahreskontrakt": 4, "fünfjahres-vertrag|fünfjahreskontrakt": 5, zweieinhalbjahresvertrag: 2.5, dreieinhalbjahresvertrag: 3.5, viereinhalbjahresvertrag: 4.5}
sell_on: ["weiterverkauf", "weiterverkaufsbeteiligung", "am weiterverkauf", "an einem weiterverkauf"]
speculation: ["könnte", "könnten", "möglicherweise", "vielleicht", "gerüchte", "spekulationen", "eventuell", "womöglich"]
reporting: ["soll", "sollen", "angeblich", "offenbar", "dem vernehmen nach", "laut", "medienberichten", "zufolge", "wohl"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back.
hindsight: ["war", "waren", "hatte", "hatten", "wollte", "wollten", "wurde", "wurden", "galt", "kam", "stand", "scheiterte", "platzte", "versuchte", "lehnte", "wechselte", "holte", "bot", "gab", "blieb", "zeigte", "zeigten", "buhlte", "buhlten", "bemühte", "bemühten", "klopfte", "lockte", "lockten"]
no_hindsight: ["ist", "sind", "hat", "haben", "wird", "soll", "könnte", "will", "werden", "sollen", "kann", "dürfte", "wollen", "möchte", "würde", "bleibt", "gilt", "plant", "wartet", "warten"]
pre_contract: ["vorvertrag", "vorvertrags"]
no_arrival: ["trainingslager", "leihe", "leihweise", "ausgeliehen", "verliehen", "zurück", "profis", "bruder", "unterschreibt", "sofort", "ursprünglich", "eigentlich"]
of_a_move: ["ab", "ablösefrei", "dann", "er", "erst", "es", "geben", "klub", "offiziell", "sie", "transfer", "verein", "wechsel", "werde", "wird"]
ahead_of: ["zum"]
before_summer: ["vor dem sommer", "vor sommer", "vor saisonende", "vor juni", "vor juli"]
not_happening: ["kein wechsel", "keinen wechsel", "kein transfer", "keinen transfer", "nicht vor dem sommer wechseln", "nicht vor dem sommer kommen", "nicht vor dem sommer verpflichten", "nicht vor dem sommer holen", "wechsel nicht", "transfer nicht", "wechselt nicht", "kommt nicht"]
bounding: ["seit"]
meant_for: ["für"]
perfect: ["hat", "haben"]
attempted: ["versucht", "abgegeben", "geboten", "angefragt", "angeklopft", "bemüht", "gebuhlt", "verhandelt"]
at_expiry: ["nach vertragsende", "zum vertragsende", "nach ablauf seines vertrags", "nach ablauf seines vertrages", "vorvertrag"]
not_then: ["nicht", "nicht erst", "statt"]
upon: ["wenn", "sobald"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["nicht", "kein", "keine", "keinen", "ablehnt", "nein", "ablehnen"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["geht", "gehen", "ginge", "verliert", "verlieren", "verlöre", "stuhl räumt", "abgeht"]
# Said of a deal, and words of failing too. In a condition that names nobody, that is the one spoken of last: "if that collapses".
falling_through: ["scheitert", "scheitern", "scheitere", "scheiterte", "platzt", "platzen", "platzte", "absagt", "absagen", "absage", "zerschlägt", "zerschlagen", "klappt es nicht", "klappt das nicht", "nicht klappt", "nicht klappen", "nicht zustande"]
going_through: ["klappt", "klappen", "zustande", "über die bühne"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["voraussetzung", "bedingung", "muss erst", "müssen erst", "muss zunächst", "müssen zunächst", "muss zuerst", "müssen zuerst", "zunächst muss", "zuerst muss", "zuvor muss", "vorher muss", "erst muss", "zunächst müssen", "zuvor müssen", "erst nach", "nur bei", "bei einem abstieg", "bei einem aufstieg", "bei einem angebot", "bei einem passenden", "scheitert", "platzt", "gelingt", "klappt", "bleibt es", "unter dem vorbehalt", "unter vorbehalt", "vorbehaltlich", "zuerst müssen", "erst müssen", "vorher müssen", "müsste zunächst", "müsste erst", "müsste zuerst", "gekoppelt", "geknüpft", "davon abhängig", "im abstiegsfall", "im aufstiegsfall", "bei einem nein", "bei einer absage", "bei einem verkauf", "bei einem abgang", "bei einem wechsel", "bei einer niederlage", "bei einer weiteren", "bei klassenerhalt", "bei abstieg", "bei aufstieg", "nur nach", "nur mit", "nur über", "solange", "je nachdem", "für den fall", "verkauft werden", "muss zuvor", "müssen zuvor", "muss vorher", "müssen vorher", "nur ohne", "steht und fällt mit", "setzt voraus", "bei einem abschied", "bei einer trennung", "bei einer entlassung", "erst verkaufen", "allenfalls bei"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["ohne", "bevor", "außer", "bei einem", "bei einer", "stimmt der preis", "stimmt das angebot", "ginge", "bliebe", "misslingt", "misslingen", "glückt", "erreicht", "schafft", "steigt", "steigen", "verpasst"]
# In a condition these tell an offer that nobody has made; to raise one tells that there is one.
first_offers: ["bietet", "bieten", "böte"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["in diesem fall", "in dem fall", "für diesen fall", "in diesem szenario", "erst dann", "nur dann", "wäre dann", "würde dann", "könnte dann", "dann wäre", "dann würde", "dann könnte", "dann käme", "dann müsste", "käme dann", "stünde dann", "käme es dazu", "kommt es dazu", "kommt es so"]
otherwise: ["andernfalls", "ansonsten", "sonst", "anderenfalls"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["will", "wollen", "möchte", "möchten"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["würde den weg", "könnte den weg"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["verband", "verbands", "verbandes", "fußballverband", "fußball-verband", "fussballverband", "fußball-bund"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["muss", "müssen", "wartet auf", "warten auf", "fehlt", "fehlen"]
# Who awaits one of these has taken the step behind it.
answers: ["antwort", "rückmeldung", "reaktion"]
pending_behind: ["steht noch aus", "stehen noch aus", "in weiter ferne", "fehlt noch", "noch nicht offiziell"]
nearly: ["fast", "beinahe", "so gut wie"]
until_then: ["zeit, bis", "noch, bis", "dauern, bis"]
# The step behind one of these is in doubt altogether.
doubting: ["unklar ob"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["warum", "wieso", "weshalb", "wie", "wer", "wen", "was", "wann", "wo", "wohin", "welcher", "welche", "welchen"]
# Behind one of these, two first names share a surname.
siblings: ["brüder", "brüdern", "schwestern", "zwillinge", "zwillingen", "geschwister", "zwillingsbrüder"]
# With one of these a move is not done yet.
imminent: ["bald offiziell", "offiziell werden", "in den nächsten stunden"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["zieht sich hin", "zieht sich in die länge", "verzögert sich"]
# The words before the first and the last year of a spell: "from 2018 to 2022".
year_ranges: ["von bis", "zwischen und"]
# Beside a month one of these makes it the one that has gone: "last January".
last_of_its_name: ["vergangenen", "letzten"]
next_of_its_name: ["nächsten", "kommenden"]
# Before a month or a season: when something happened.
at_a_time: ["im", "am"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["vertrag", "kontrakt", "arbeitspapier"]
expired: ["auslief", "ausgelaufen", "abgelaufen", "endete"]
unexpired: ["wäre", "bis", "wenn", "sobald", "nächsten", "kommenden"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's.
arrivals: ["kam", "gekommen", "geholt", "holte", "kostete", "gekostet", "wechselte", "gewechselt", "verpflichtete", "zahlte", "ausgeliehen", "verliehen"]
# Likewise an old offer's.
refusals: ["abgelehnt", "lehnte", "ausgeschlagen"]
# Idioms with a word that is an outlet too; behind a word of citing it is that outlet.
no_outlets: ["derselben zeitung", "dieselbe zeitung", "dasselbe blatt", "demselben blatt", "dasselbe portal", "demselben portal", "im blick", "in die welt", "halbe welt", "ganze welt", "korrektur", "richtigstellung", "aktualisierung", "analyse", "kommentar", "überblick", "zusammenfassung", "erste wahl", "zweite wahl", "die wahl", "der welt", "die welt des", "aller welt", "blick auf", "ersten blick", "im bild", "anderes bild", "klares bild", "ein bild", "das bild ist", "im spiegel der", "der kicker wechselt", "der kicker wechselte", "der kicker unterschreibt", "der kicker unterschrieb", "der kicker verlässt", "der kicker verlängert", "der kicker spielte", "der kicker kehrt", "jährige kicker", "jährigen kicker", "jähriger kicker", "junge kicker", "jungen kicker", "talentierte kicker", "talentierten kicker", "einen kicker"]
durations:
  for_now: ["sofort", "sofortigen", "sofortige", "vorzeitig", "vorzeitigen", "vorerst"]
  ending: ["ende*", "läuft", "lauf*", "ausläuft", "auslauf*", "abläuft", "ablauf*", "rest*", "zurück*", "rückkehr*", "gültig*", "datiert*", "befristet*", "leihende"]
  lending: ["*leih*", "*lieh*", "*borg*", "*park*", "spielpraxis"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["transfer", "wechsel", "deal", "offiziell", "fix", "perfekt", "medizincheck", "neuzugang", "saison", "jahr"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["offiziell", "fix", "perfekt"]
# Looked for in the text itself; they change no other reading. The English table explains each.
signs:
  labels: ["offiziell", "fix", "perfekt", "bestätigt"]
  wishing: ["hofft, dass", "hoffen, dass", "hofft darauf, dass", "hoffen darauf, dass", "wünscht sich, dass", "wünschen sich, dass", "will, dass",
    "wollen, dass", "möchte, dass", "hoffnung, dass"]
  member_openers: ["ist ein", "ist eine", "ist jetzt ein", "ist nun ein", "wird ein", "wird eine", "wieder ein"]
  plural_endings: [">n", ">e", ">en", ">nen"]
  fan_words: ["fan", "anhänger", "im herzen", "durch und durch", "gebürtig", "gebürtige", "gebürtiger", "von klein auf"]
  new_coach: ["trainerwechsel", "neuer trainer", "neuen trainer", "neuer cheftrainer", "neuer coach", "neuer sportdirektor", "neuer sportchef",
    "als trainer", "als cheftrainer", "als coach", "als sportdirektor", "zum trainer", "zum cheftrainer", "zum teamchef", "entlässt", "entlassen",
    "beurlaubt", "freigestellt"]
expiring: ["endet"]
waiting: ["wartet bis", "warten bis"]
retrospects: ["gekommen", "geholt"]
# Without birthdays: with its words no text was read better.
# Without earning: with its words no text was read better.

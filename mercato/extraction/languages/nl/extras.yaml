# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
when:
  summer_this: ["deze zomer", "komende zomer", "nog deze zomer"]
  summer_coming: ["in de zomer", "deze transferzomer", "na het seizoen"]
  summer_next: ["volgende zomer"]
  summer_last: ["vorige zomer", "afgelopen zomer"]
  winter_coming: ["deze winter", "in de winterstop", "in januari", "komende winter", "in de winter", "in|tijdens de wintermercato|winterse_transferperiode"]
  winter_last: ["vorige winter", "afgelopen winter"]
  season_end: ["aan het einde van het seizoen", "na dit seizoen", "op het einde van het seizoen"]
  season_next: ["volgend seizoen", "komend seizoen"]
  season_next_end: ["aan|op het einde|eind van volgend seizoen", "na volgend seizoen"]
  season_last: ["vorig seizoen", "afgelopen seizoen"]
  season_this: ["dit seizoen"]
  year_last: ["vorig jaar"]
  month_next: ["volgende maand"]
  winter_next: ["begin volgend jaar"]
  window_next: ["volgende|komende transferperiode|transferwindow"]
  window_last: ["vorige|afgelopen transferperiode|transferwindow|mercato"]
  winter_closed: ["vorige|afgelopen winterse transferperiode|transferwindow", "vorige|afgelopen wintermercato|winterwindow"]
  winter_ahead: ["voor de tweede seizoenshelft", "voor de terugronde", "in het nieuwe jaar", "komende|aanstaande wintermercato|winterwindow|winterstop"]
  deadline: ["op deadline day", "op de laatste_dag|slotdag van de transferperiode|transferwindow"]
  month_last: ["vorige|afgelopen maand"]
  start_of: ["begin <date>"]
  middle_of: ["medio <date>"]
  end_of: ["na het seizoen <date>", "aan|op het einde|eind van het seizoen <date>"]
  hence: ["pas over <length>"]
  ago: ["<length> geleden"]
summers: ["de zomer van", "zomer van"]
winters: ["de winter van", "januari"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["van", "bedraagt"]
  about: ["ongeveer", "ruim", "circa", "bijna", "zo'n", "meer dan", "rond de"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["plus", "+", "inclusief", "exclusief", "zonder"]
behind_add_ons: ["inbegrepen", "meegerekend"]
money_kinds:
  loan_fee: ["huursom"]
  option: ["optie tot koop", "koopoptie", "aankoopoptie"]
  obligation: ["verplichte koop", "aankoopverplichting"]
  add_ons: ["bonussen", "aan bonussen", "bonus"]
  asking_price: ["{vragen}", "{eisen}", "vraagprijs", "prijskaartje", "{verlangen}"]
  valuation: ["marktwaarde"]
  release_clause: ["afkoopclausule", "afkoopsom", "gelimiteerde transfersom"]
costs: ["transfervrij", "gratis", "symbolisch bedrag", "klein bedrag", "recordbedrag"]
cost_openers: ["een", "de", "voor", "tegen"]
cost_links: ["of", "en", "voor", "een", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["tekengeld|commissie|salaris|jaarsalaris|budget|schuld [of] [about]? <money>", "<money> aan? tekengeld|commissie|salaris", "hij verdient|verdiende <money>", "boete [of] <money>", "<money> boete"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["contract loopt", "verbintenis loopt", "loopt af", "loopt nog", "loopt door", "loopt tot", "loopt medio", "afloopt", "aflopend*", "eindigt", "staat onder contract", "onder contract staat", "nog onder contract", "vastligt", "ligt nog", "nog tot", "wiens", "zijn contract", "haar contract", "zijn verbintenis", "nog een contract", "nog een verbintenis", "heeft een contract", "beschikt over een contract", "beschikt over een verbintenis", "contractjaar"]
wages:
  week: ["<money> per week"]
  month: ["<money> per maand"]
  year: ["<money> per jaar", "jaarsalaris [of] [about]? <money>"]
  season: ["<money> per seizoen"]
net: ["netto"]
gross: ["bruto"]
lengths: ["contract van|voor <length>", "{tekenen} voor <length>"]
lengths_in_words: {"eenjarig contract": 1, "tweejarig contract": 2, "driejarig contract": 3, "vierjarig contract": 4, "vijfjarig contract": 5}
sell_on: ["doorverkooppercentage", "doorverkoop"]
speculation: ["zou", "zouden", "mogelijk", "misschien", "wellicht", "geruchten"]
reporting: ["naar verluidt", "volgens", "vermoedelijk"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back.
hindsight: ["was", "waren", "had", "hadden", "wilde"]
no_hindsight: ["is", "zijn", "heeft", "gaat", "kan", "wil"]
# Behind a comma it opens a clause with a time of its own: "Harkin, die medio 2023 overkwam". Elsewhere it is an article.
apposing: ["die"]
# The time beside one of these is no move's.
birthdays: ["verjaardag", "jarig"]
pre_contract: ["voorcontract"]
bounding: ["sinds"]
# Beside these, "komt in juli over" is not the time of the move that is told.
no_arrival: ["huurbasis", "verhuurd", "gehuurd", "uitgeleend", "terug", "trainingskamp", "eerste elftal", "broer", "tekent", "per direct", "aanvankelijk", "oorspronkelijk", "eigenlijk"]
# All that may stand beside names there, and before "komt niet": any other word may be the real subject.
of_a_move: ["aan", "club", "daarna", "dan", "deal", "er", "hij", "officieel", "overstap", "pas", "per", "transfer", "transfervrij", "zal", "ze", "zich", "zij"]
# A pre-contract that is settled "met het oog op januari" is for a move in January.
ahead_of: ["met het oog op"]
# Behind a bare negation or one of `not_happening`, the move is for the summer.
before_summer: ["voor de zomer", "vóór de zomer", "voor het einde van het seizoen", "vóór het einde van het seizoen", "voor juli", "vóór juli"]
not_happening: ["komt niet", "komt er niet", "vertrekt niet", "geen transfer", "geen overstap", "geen bod"]
meant_for: ["voor"]
at_expiry: ["na afloop van zijn contract", "na afloop van haar contract", "aan het einde van zijn contract", "als zijn contract afloopt", "wanneer zijn contract afloopt", "voorcontract"]
waiting: ["wacht tot", "wachten tot"]
not_then: ["niet", "niet pas", "in plaats van"]
# In the autumn "heeft in de zomer geprobeerd" looks back.
perfect: ["heeft", "hebben"]
attempted: ["geprobeerd", "geboden", "geïnformeerd", "aangeklopt", "gepolst", "onderhandeld"]
# Behind these a time is a contract's, though no phrase for a contract stands there.
expiring: ["loopt", "verloopt", "eindigt"]
# In a condition these tell an offer that nobody has made.
first_offers: ["biedt", "bieden"]
upon: ["wanneer", "zodra"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["niet", "geen", "tenzij", "mislukt", "afketst", "afhaakt", "misloopt"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["moet eerst", "moeten eerst", "eerst moet", "eerst moeten", "pas na", "pas wanneer", "voorwaarde", "onder voorbehoud", "voor het geval", "alleen bij", "bij promotie", "bij degradatie", "dan moet", "eventueel", "eventuele", "zolang"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["zonder"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["in dat geval", "alleen dan", "pas dan", "dan pas"]
otherwise: ["anders", "zo niet"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["wil", "willen"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["de weg vrijmaken"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["bond", "voetbalbond"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["moet", "moeten", "wacht op", "wachten op"]
# Who awaits one of these has taken the step behind it.
answers: ["antwoord", "reactie"]
pending_behind: ["is nog niet officieel", "is nog ver weg", "laat op zich wachten"]
nearly: ["bijna", "zo goed als", "vrijwel", "nagenoeg"]
# The step behind one of these is in doubt altogether.
doubting: ["onduidelijk of"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["waarom", "hoe", "wie", "wat", "wanneer", "waar", "welke"]
# Behind one of these, two first names share a surname.
siblings: ["broers", "zussen", "tweeling"]
# With one of these a move is not done yet.
imminent: ["binnenkort officieel", "in de komende uren"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["loopt vertraging op", "sleept aan", "sleept zich voort"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["weggaat", "kwijtraakt", "verliest"]
# Said of a deal. In a condition that names nobody, that is the one spoken of last: "als dat afketst".
falling_through: ["afketst", "mislukt", "klapt", "niet doorgaat", "niet lukt"]
going_through: ["lukt", "doorgaat", "rondkomt"]
# The words before the first and the last year of a spell.
year_ranges: ["van tot", "tussen en"]
# Beside a month one of these makes it the one that has gone, or the one to come.
last_of_its_name: ["afgelopen", "vorige"]
next_of_its_name: ["komende", "volgende", "aanstaande"]
# Before a month or a season: when something happened.
at_a_time: ["in"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["contract", "verbintenis"]
expired: ["afliep", "verliep", "eindigde"]
unexpired: ["zou", "tot", "als", "zodra"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's; beside the next, an old offer's.
arrivals: ["kwam", "overkwam", "overgekomen", "haalde", "gehaald", "overgenomen", "kocht", "gekocht", "kostte", "betaalde"]
refusals: ["afgewezen", "wees", "geweigerd", "weigerde"]
durations:
  for_now: ["per direct", "onmiddellijk", "voorlopig", "vooralsnog", "deze maand", "tussentijds", "tussentijdse"]
  ending: ["afl*", "loopt", "eindig*", "rest", "terug*"]
  lending: ["*huur*", "*huren*", "*leen*", "*lenen*", "*stal*"]
# Words and labels that are an outlet's name too; behind a word of citing they are that outlet.
no_outlets: ["correctie", "rectificatie", "analyse", "column", "overzicht", "samenvatting", "opstelling", "dezelfde krant"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["transfer", "overstap", "deal", "officieel", "aanwinst", "keuring", "nieuwe", "seizoen"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["officieel", "rond"]
# Looked for in the text itself; they change no other reading. The English table explains each.
signs:
  labels: ["officieel", "bevestigd"]
  wishing: ["hoopt dat", "hopen dat", "wil dat", "willen dat"]
  member_openers: ["is", "wordt", "weer", "nu", "officieel", "zich", "geen", "bijna"]
  plural_endings: [">s", ">en", "aan>anen"]
  fan_words: ["fan", "supporter", "in hart en nieren", "geboren", "van jongs af"]
  new_coach: ["trainerswissel", "wisselt van trainer", "wisselt van coach", "nieuwe trainer", "nieuwe hoofdtrainer", "nieuwe bondscoach",
    "als trainer", "als hoofdtrainer", "als bondscoach", "als technisch directeur", "ontslaat", "ontslagen"]
retrospects: ["gekocht", "overgekomen"]
# Without earning: with its words no text was read better.

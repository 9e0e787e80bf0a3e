# Clubs that take no part: they stay out of the race, or play a match. Written as wordings.yaml.
lists:
  mossa: ["farà offerte per", "farà un' offerta per", "farà nessuna offerta per", "farà alcuna offerta per", "presenterà offerte per",
    "presenterà un' offerta per", "si muoverà per", "farà un tentativo per", "proverà a prendere", "andrà su", "punterà su", "prenderà", "acquisterà",
    "intende fare offerte per", "intende prendere", "intende acquistare", "ha intenzione di prendere", "ha intenzione di acquistare"]
  mosse: ["faranno offerte per", "faranno un' offerta per", "presenteranno offerte per", "si muoveranno per", "andranno su", "prenderanno"]
  gara: ["ko", "sconfitta", "pareggio", "pari", "vittoria", "successo", "gara", "partita", "match", "derby", "posticipo", "anticipo",
    "trasferta", "tonfo", "disfatta"]
  gol: ["gol", "doppietta", "tripletta", "esordio", "debutto", "giocherà", "giocato", "campo", "panchina", "tutto", "sfida", "perso"]
qualifiers:
  abstains:
    - "<club> non [mossa] .. <person>"
    - "né <club> né <club> [mosse] .. <person>"
sidelines:
  fixtures:
    - "[gara] casalinga|interna|interno|esterna? contro <club>"
    - "ko|sconfitta|pareggio|pari|tonfo|disfatta casalinga|interna|interno|esterna? con|col <club>"
    - "[gol] contro <club>"
  ousted:
    - "<person> è_stato? esonerato dopo .. [gara]"
    - "esonerato <person> dopo .. [gara]"
    - "<person> si dimette dopo .. [gara]"
  outsiders:
    - "nonostante|malgrado l'|il|la|le? interesse|offerta|pressing|corte|sirene di|del|della|dell'|dello <club>"
  losers:
    - "beffa|doccia_fredda|smacco per <club>"
    - "niente <club>"

# Words that take up one of a list by its place; the English file explains each entry.
pronouns:
  first: ["il primo dei due", "il primo dei tre"]
  second: ["il secondo dei due", "il secondo dei tre"]
  nearest: ["quest'ultimo"]
  last: ["l'ultimo dei tre", "l'ultimo citato"]
adjectives:
  first: ["primo", "prima", "uno"]
  second: ["secondo", "seconda", "altro"]
  third: ["terzo", "terza"]
  last: ["ultimo", "ultima"]
articles: ["il", "la", "l'", "al", "alla", "all'", "del", "della", "dal", "dalla", "sul", "sulla", "sull'", "col", "quest'"]
followers: ["*rebbe", "*rebbero", "*rà", "*ranno", "*ò", "si", "ci", "c", "se", "lo", "il", "la", "i", "gli", "l", "e", "ma", "mentre", "invece", "già",
  "ormai", "dal", "dalla", "dall", "al", "alla", "all", "che", "viene", "gioca", "milita", "costa", "interessa", "serve", "servono", "manca",
  "mancano", "sta", "sembra", "pare", "passa", "parte", "rimane", "tratta", "chiede", "offre"]
nouns: ["nome", "posto", "giorno", "anno", "anni", "minuto", "tentativo", "rinforzo", "colpo", "gol", "acquisto", "punto", "passo", "no",
  "assalto", "affare", "incontro", "tassello", "obiettivo", "turno", "tempo", "rifiuto", "contatto", "contratto", "offerta", "proposta",
  "scelta", "opzione", "ipotesi", "squadra", "volta", "parte", "giornata", "stagione", "campionato", "periodo", "mese", "mercato", "caso",
  "aspetto", "fascia", "ostacolo", "nodo"]
doubtful: ["prima", "seconda", "terza", "uno", "altro", "all'ultimo", "l'ultima", "all'ultima"]
club_nouns: ["club", "società"]
copulas: ["è", "sarebbe", "resta"]
predicates: ["che", "quello", "quella", "il", "la", "l"]
counted: ["ostacoli", "nodi", "problemi", "motivi", "ragioni", "condizioni", "offerte", "rate", "incontri", "ruoli"]

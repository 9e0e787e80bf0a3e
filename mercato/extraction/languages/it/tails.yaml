# The words of what is hung on a headline and tells nothing of the deal. The English table explains the entries.
promises: [
  "dettagli", "cifre", "formula", "retroscena", "motivo", "motivi", "perché", "tifosi", "reazione", "reazioni", "video", "foto",
  "analisi", "ricostruzione", "sapere", "dietro", "cambia",
]
others: [
  "ecco", "scopri", "vediamo", "leggi", "interno", "seguito", "trattativa", "tutti", "tutte", "tutto", "quello", "cosa", "c'", "è", "da",
  "svelati", "svelate", "svelato", "spunta", "spuntano", "social", "web", "delirio", "festa", "furiosi", "infuriati", "rivolta", "gelati",
  "entusiasti", "scatenati", "esultano", "sognano", "insorgono", "affare", "operazione", "contratto", "trasferimento", "fantacalcio",
]

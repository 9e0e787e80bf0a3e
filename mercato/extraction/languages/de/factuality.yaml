# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["vor einem jahr", "vor jahren", "vor monaten", "vor zwei jahren", "vor zwei monaten", "vor drei jahren",
  "vor drei monaten", "vor vier jahren", "vor vier monaten", "vor fünf jahren", "vor fünf monaten", "vor sechs jahren",
  "vor sechs monaten", "vor einigen jahren", "vor einigen monaten", "vergangenen jahr", "letzten jahr", "vorjahr",
  "vergangenen sommer", "letzten sommer", "vergangenen saison", "vorsaison", "damals", "einst", "seinerzeit", "zuvor hatte",
  "als jugendlicher"]
# What leads back from there.
now: ["nun", "jetzt", "heute", "inzwischen", "mittlerweile", "diesmal"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["hofft", "hoffte", "hoffen", "weigert sich", "statt", "anstatt", "anstelle"]
# A suitor without a name.
third_parties: ["ein klub", "ein verein", "ein club", "einem klub", "einem verein", "eines klubs", "andere klubs", "ausland"]
# What may be open, over or untrue while the deal is not.
side_matters: ["rückennummer", "laufzeit", "vertragslaufzeit", "details", "trainerteam", "karriere", "verletzung"]
# What makes a "no" one for now, or for a price.
limits: ["wenn", "falls", "sofern", "solange", "bevor", "bis", "vor dem", "noch nicht", "noch kein", "ohne", "es sei denn",
  "vorerst", "zunächst", "derzeit", "aktuell", "sofort", "nur", "erst", "preis", "fest", "leihe", "ablösefrei", "im winter"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["inklusive", "später", "abzüglich", "abgeben", "abtreten", "weiterreichen", "muss", "plus", "zudem"]

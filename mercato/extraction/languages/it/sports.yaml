# What tells news of other sports from that of football; the English table says what each entry holds.
sports: ["basket", "pallacanestro", "pallavolo", "volley", "pallamano", "pallanuoto", "calcio a 5", "calcio a cinque", "formula uno", "f1", "ciclismo",
  "eurolega", "lba", "superlega maschile"]
sections: ["motori", "motomondiale", "golf", "atletica", "nuoto", "sci", "altri sport"]
signs: ["cestist*", "pallavolist*", "rugbist*", "schiacciator*", "schiacciatric*", "palleggiatrice", "l'opposto", "ala piccola", "ala grande",
  "la guardia americana", "play-guardia", "canestro", "mediano di mischia", "mediano d'apertura", "tallonatore", "calcettist*", "ciclista",
  "ciclomercato", "nuovo opposto", "il play americano", "la guardia statunitense", "posto quattro"]
football: ["calcio", "calciomercato", "calciator*", "calciatric*", "attaccant*", "centrocampist*", "difensor*", "terzin*", "trequartist*", "centravanti", "mezzala",
  "serie c", "serie d", "premier", "bundesliga"]
before_aside: ["come", "stile", "padre", "papà", "madre", "figlio", "fratello", "sorella", "proprietari*", "patron", "azionist*", "investitor*",
  "leggenda", "tifoso", "appassionat*", "lasciato", "nipote", "zio", "fisico da"]
behind_aside: ["proprietari*", "azionist*"]
pasts: ["da bambino", "da ragazzo", "da ragazzino", "da piccolo", "fino ai", "giocava a", "ha giocato a", "ha iniziato", "passato nel", "trascorsi"]
hints: ["scuderia", "quintetto", "l'olimpia", "pilota", "corridore", "rimbalzi", "pilone"]

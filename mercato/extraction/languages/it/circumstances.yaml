# Words around which a model looks for a deal that is for the summer, and for a return from loan; "*" is more letters.
summer: ["estat*", "estiv*", "giugno", "luglio", "maggio", "stagion*", "campionato", "annata", "precontratto", "scadenza", "ritiro"]
return: ["prestit*", "prestat*", "temporane*", "richiam*", "rientr*"]

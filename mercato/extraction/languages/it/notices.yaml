# Notices of a club that are no transfer news; "*" stands for more letters. The English table explains the entries.
matters: [
  "infortunio", "lesione", "frattura", "rottura", "distorsione", "stiramento", "crociato", "menisco", "pubalgia", "intervento chirurgico",
  "intervento riuscito", "intervento al", "operato", "operazione al", "operazione riuscita", "malore", "malattia", "positività",
  "positivo al", "esami strumentali", "bollettino medico", "report medico", "condizioni di", "idoneità", "tegola", "lascia l'ospedale",
  "dimesso dall'ospedale", "ricover*", "riabilitazione", "tempi di recupero",
  "squalifica", "squalificato", "multa", "multato", "provvedimento disciplinare", "deferi*", "doping", "assolto", "assoluzione",
  "querela", "razzist*",
  "omaggio", "statua", "murale", "targa", "intitola*", "libro", "*biografia", "docufilm", "documentario", "partita d'addio",
  "ritiro dal calcio", "suo ritiro", "annuncia il ritiro", "ritiro di", "si ritira", "addio al calcio", "lascia il calcio",
  "fine della carriera", "scarpini al chiodo", "scarpette al chiodo", "addio alla nazionale", "lascia la nazionale",
  "fiocco rosa", "fiocco azzurro", "nascita", "papà",
]
honours: [
  "nuovo capitano", "come capitano", "nominato capitano", "nuova capitana", "vicecapitano", "vice capitano", "fascia di capitano",
  "fascia da capitano", "tolta la fascia", "ambasciatore", "ambassador", "testimonial", "onorario", "hall of fame", "ospite d'onore",
  "convocazione", "giocatore del mese", "giocatore dell'anno", "giocatore della stagione", "gol del mese", "gol dell'anno",
  "gol della stagione", "allenatore del mese", "allenatore dell'anno", "allenatore della stagione", "cambia numero", "cambio di numero",
]
deaths: [
  "morte", "morto", "morta", "scomparsa", "scomparso", "decesso", "deceduto", "lutto", "cordoglio", "funerali", "si è spento",
  "si è spenta", "piange", "ci ha lasciat*", "venuto a mancare",
]
comebacks: ["in gruppo", "ad allenarsi", "tra i convocati"]
announcing: [
  "annunci*", "ufficializz*", "comunica", "comunicato", "conferma", "confermato", "presenta", "presentato", "nomina", "nominato", "svela",
  "rende noto", "reso noto", "ufficiale",
]
farewells: ["addio", "dice addio", "se n'è andato", "saluto", "saluta"]
returns: ["ritorno", "rientro", "torna"]
dealings: [
  "firma", "firmato", "contratto", "ingaggio", "ingaggia*", "acquisto", "colpo", "innesto", "rinforzo", "tessera*", "prestito",
  "cessione", "rinnovo", "mercato", "calciomercato", "nuovo giocatore", "nuovo calciatore", "nuovo allenatore", "nuovo tecnico",
  "nuovo ct", "panchina", "esonero", "dimissioni", "risoluzione", "rescissione", "sostituto", "svincolato",
]
steps: [
  "firma*", "ingaggi*", "tessera*", "acquista*", "preso", "prende", "ufficial*", "passa", "lascia", "lasciato", "rescind*", "rinnov*",
  "prolunga*", "pensa", "segue", "tratta", "esoner*", "vicino", "vuole",
]

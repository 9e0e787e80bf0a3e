# The words of what is hung on a headline and tells nothing of the deal. The English table explains the entries.
promises: [
  "détails", "chiffres", "dessous", "coulisses", "raison", "raisons", "pourquoi", "explications", "explique", "précisions", "supporters",
  "toile", "réactions", "vidéo", "photos", "analyse", "décryptage", "savoir", "retenir",
]
others: [
  "tous", "toutes", "tout", "voici", "voilà", "découvrez", "on", "sait", "vous", "notre", "ce", "qu'", "il", "faut", "sont", "dévoilés",
  "dévoilée", "dévoilées", "révélés", "connus", "colère", "furieux", "feu", "ravis", "anges", "s'", "enflamme", "enflamment", "exultent",
  "fulminent", "réagissent", "transfert", "opération", "contrat", "deal", "dossier",
]

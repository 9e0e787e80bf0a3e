# The words of what is hung on a headline and tells nothing of the deal. The English table explains the entries.
promises: [
  "details", "zahlen", "hintergründe", "infos", "grund", "gründe", "dahinter", "dahintersteckt", "fans", "netz", "reaktionen", "stimmen",
  "video", "fotos", "analyse", "überblick", "bedeutet", "folgen", "wissen", "fragen", "antworten",
]
others: [
  "alle", "gibt", "es", "neue", "alles", "das", "was", "so", "hier", "ist", "sind", "steckt", "gibt'", "s", "ihr", "müsst", "wichtige",
  "wichtigsten", "enthüllt", "durchgesickert", "reagieren", "reagiert", "begeistert", "sauer", "wütend", "entsetzt", "toben", "jubeln",
  "deal", "deals", "transfer", "wechsel", "vertrag",
]

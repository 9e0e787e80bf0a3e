# The words of what is hung on a headline and tells nothing of the deal. The English table explains the entries.
promises: [
  "details", "cijfers", "bedragen", "waarom", "reden", "fans", "supporters", "reacties", "video", "analyse",
]
others: [
  "alle", "alles", "dit", "zijn", "is", "rij", "reageren", "woedend", "deal", "transfer",
]

# Notices of a club that are no transfer news; "*" stands for more letters. The English table explains the entries.
matters: [
  "*blessure", "*breuk", "kruisband", "hersenschudding", "operatie", "geopereerd", "ziekte", "revalidatie", "ziekenhuis heeft verlaten",
  "verlaat ziekenhuis", "uit het ziekenhuis",
  "schorsing", "geschorst", "boete", "doping*", "vrijgesproken", "racis*",
  "eerbetoon", "afscheidswedstrijd", "standbeeld", "*biografie", "boek", "documentaire",
  "stopt met voetballen", "einde van zijn carrière", "einde carrière", "punt achter", "als international", "voetbalpensioen",
  "geboorte", "vader geworden",
]
honours: [
  "nieuwe aanvoerder", "als aanvoerder", "tot aanvoerder", "aanvoerdersband", "*ambassadeur", "erelid", "speler van de maand",
  "speler van het jaar", "speler van het seizoen", "doelpunt van de maand", "doelpunt van het jaar", "doelpunt van het seizoen",
  "trainer van de maand", "trainer van het jaar", "trainer van het seizoen",
]
deaths: ["overleden", "overlijden", "dood", "heengegaan", "rouwt", "uitvaart"]
comebacks: ["op het trainingsveld", "op de *training"]
announcing: [
  "bevestig*", "meldt", "bekend", "bekendgemaakt", "kondigt", "presenteert", "gepresenteerd", "benoemt", "benoemd", "uitgeroepen",
  "officieel", "maakt",
]
farewells: ["afscheid", "vaarwel"]
returns: ["terugkeer", "terug"]
dealings: [
  "*contract*", "tekent", "getekend", "transfer*", "overstap", "aanwinst", "versterk*", "*huur*", "komst", "vertrek", "opvolger",
  "vervanger", "nieuwe trainer", "hoofdtrainer", "ontsla*",
]
steps: ["tekent", "contracteert", "haalt", "huurt", "verlaat", "verlengt"]

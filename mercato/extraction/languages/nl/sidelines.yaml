# Clubs that take no part: they stay out of the race, or play a match. Written as wordings.yaml.
lists:
  gaat: ["gaat", "zal", "wil", "gaan", "zullen"]
  duel: ["nederlaag", "verlies", "afgang", "gelijkspel", "zege", "overwinning", "wedstrijd", "thuiswedstrijd", "uitwedstrijd", "duel", "goal", "hattrick", "debuut"]
  avances: ["interesse", "belangstelling", "geruchten", "avances", "lokroep"]
  domper: ["domper", "tegenvaller", "opdoffer", "tegenslag", "slecht nieuws", "blauwtje"]
qualifiers:
  abstains:
    - "<club> [gaat] geen bod doen|uitbrengen op .. <person>"
    - "<club> doet|brengt geen bod uit? op .. <person>"
    - "<club> [gaat] niet bieden op .. <person>"
    - "<club> [gaat] .. <person> niet halen|kopen|aantrekken"
sidelines:
  fixtures:
    - "[duel] tegen <club>"
    - "nederlaag|afgang|gelijkspel bij <club>"
  ousted:
    - "<person> ontslagen|stapt_op na .. [duel]"
  outsiders:
    - "ondanks de? concrete|serieuze|grote? [avances] van|vanuit <club>"
    # "Het aanbod" may be that of his own club.
    - "ondanks een? bod|miljoenenbod van <club>"
    - "ondanks <club> -? [avances]"
    - "<club> -? doelwit|target <person>"
  losers:
    - "[domper] voor <club>"
    - "streep door de rekening van|voor <club>"

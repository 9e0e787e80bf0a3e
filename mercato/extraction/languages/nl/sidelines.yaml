# Clubs that take no part: they stay out of the race, play a match, or only get a share. Written as wordings.yaml.
lists:
  gaat: ["gaat", "zal", "wil", "gaan", "zullen"]
  duel: ["nederlaag", "verlies", "afgang", "gelijkspel", "zege", "overwinning", "wedstrijd", "thuiswedstrijd", "uitwedstrijd", "duel", "goal", "hattrick", "debuut"]
qualifiers:
  abstains:
    - "<club> [gaat] geen bod doen|uitbrengen op .. <person>"
    - "<club> doet|brengt geen bod uit? op .. <person>"
    - "<club> [gaat] niet bieden op .. <person>"
    - "<club> [gaat] .. <person> niet halen|kopen|aantrekken"
sidelines:
  limits:
    - "als|tenzij|zolang|voordat|tot|nog|zonder|voorlopig|vooralsnog|momenteel|nu|pas|alleen|meer_dan"
    - "<money>|prijs|definitief|huur|deze_winter|in_<date>"
  fixtures:
    - "[duel] tegen <club>"
    - "nederlaag|afgang|gelijkspel bij <club>"
  ousted:
    - "<person> ontslagen|stapt_op na .. [duel]"
  paid:
    - "<club> ontvangt|vangt|krijgt|incasseert .. <money>|<percent>|solidariteitsbijdrage"
    - "<club> profiteert|verdient mee"
  old_rights:
    - "solidariteitsbijdrage"
    - "dankzij|door een|het doorverkooppercentage|doorverkoopclausule"
  deductions:
    - "min|minus|afstaan|afdragen|moet|plus"
  buy_backs:
    - "terugkoopoptie|terugkopen|terughalen|terugkeer"

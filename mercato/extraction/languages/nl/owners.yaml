# Wordings that tell whose player somebody is; written as those of wordings.yaml.
lists:
  bod: ["bod", "biedingen", "aanbieding", "aanbiedingen", "voorstel", "miljoenenbod", "openingsbod", "megabod", "recordbod", "huurvoorstel"]
  antwoordt: ["ontvangt", "ontving", "krijgt", "kreeg", "accepteert", "accepteerde", "aanvaardt", "weigert", "weigerde", "verwacht", "wacht op"]
  beantwoord: ["ontvangen", "gekregen", "afgewezen", "geaccepteerd", "aanvaard", "geweigerd", "afgeslagen", "van tafel geveegd", "binnen"]
  buitenland: ["<country>", "<competition>", "buitenland"]
  huur: ["huur", "huurperiode", "verhuur", "verhuurperiode", "uitleenbeurt", "huurcontract", "huurovereenkomst", "huurdeal"]
  # What may stand before an offer. A gap there would let in "wil zijn bod verhogen".
  zulk: ["een", "het", "twee", "drie", "meerdere", "eerste", "tweede", "derde", "nieuw", "officieel", "concreet", "verbeterd", "al", "ook"]
  van_wie: ["van <money>", "van <club>", "van <money> van <club>", "van <club> van <money>", "uit <country>"]
owners:
  sellers:
    - "<club> [antwoordt] [zulk]? [zulk]? [bod] [van_wie]? op|voor"
    - "<club> heeft|hebben van_<club>? [zulk]? [zulk]? [zulk]? [bod] [van_wie]? op|voor .. <person> [beantwoord]"
    - "<club> heeft|hebben van_<club>? [zulk]? [zulk]? [zulk]? [bod] [van_wie]? [beantwoord] op|voor"
    - "<club> wijst|wees|slaat|sloeg|veegt|veegde [zulk]? [zulk]? [bod] [van_wie]? op|voor .. <person> af|van_tafel"
    - "<club> ontvangt|vangt|krijgt|incasseert|verlangt .. <money> voor"
    - "<club> verhuurt|verkoopt .. <person> naar [buitenland]"
    - "<club> raakt .. <person> .. kwijt"
  no_sellers:
    - "[bod] van zaakwaarnemers|makelaars|tussenpersonen"
  sales:
    - "verkoop|vertrek van <person>"
    - "uitgaande transfer van? <person>"
    - "transfer|overstap van <person> naar de|het? [buitenland]"
  longer_loans:
    - "verlengt|verlengen|verlenging_van de|het|zijn? [huur] van_<person>? aan|bij <club>"
    - "verlengt|verlengen|verlenging_van de|het|zijn? [huur]"
    - "[huur] van_<person>? aan_<club>|bij_<club>? wordt|is? met_<length>|tot_<date>? verlengd"
    - "blijft .. op huurbasis bij <club>"
  loans_back:
    - "verhuurt|leent hem|haar .. terug uit? aan_<club>?"
    - "terugverhuurd|teruggehuurd|terugverhuren"
    - "seizoen .. op huurbasis af|afmaken bij_<club>?"
  loans_on:
    - "en verhuurt|stalt hem|haar .. aan|bij <club>"
    - "en leent hem|haar .. uit aan <club>"
    - "en wordt? direct|meteen|onmiddellijk verhuurd|uitgeleend|doorverhuurd aan <club>"
  races:
    - "<club> strijdt|concurreert|vecht met <club> om"
    - "strijd|tweestrijd tussen <club> en <club> om"
    - "naast <club> wil|volgt|aast ook <club>"
  rivals:
    - "ook|eveneens|concurrentie|concurrent|kaper|kapers|doelwit|mengt|met_<club>"
  sent_away:
    - "<club> verkoopt|verhuurt [position]? <person> voor_<money>? ."
    - "<club> doet [position]? <person> van de hand ."

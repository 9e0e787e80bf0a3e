# Forms and sums of another deal, told beside this one.
lists:
  circa: ["ongeveer", "zo'n", "ruim", "bijna", "circa", "meer dan", "slechts", "liefst"]
  gratis: ["transfervrij", "gratis", "voor niets"]
  weg: ["vertrok", "vertrokken", "verkocht", "ging", "verkaste", "overstapte", "verliet"]
  vervanger: ["opvolger van", "vervanger van", "vervanger voor", "vervangt"]
  haalt: ["haalt", "haalde", "koopt", "kocht", "contracteert"]
  aandeel: ["doorverkooppercentage", "doorverkoopclausule", "solidariteitsbijdrage", "opleidingsvergoeding"]
forms:
  later_frees:
    - "kan|zou hij|<person>? .. [gratis]"
    - "[gratis] kan|zou|mag vertrekken|weg|worden"
    - "<date> [gratis] is|wordt"
  payments:
    - "biedt|bood|betaalt|betaalde <club>? [circa]? <money>"
    - "<money> voor <person>"
    - "<person> voor [circa]? <money>"
  no_payments:
    - "wachten|wacht|afwachten|voorcontract|tekengeld"
  buyouts:
    - "<club> koopt|kocht"
    - "licht|lichtte de? koopoptie|aankoopoptie|optie_tot_koop"
    - "koopoptie|aankoopoptie|optie_tot_koop .. gelicht"
    - "neemt|nam .. definitief over"
  old_loans:
    - "al|eerder|sinds .. gehuurd|huurde"
    - "speelde .. op huurbasis"
    - "in het? huurcontract"
  later_loans:
    - "[haalt] .. <person> van_<club>? en verhuurt hem|haar"
    - "[haalt] .. <person> van_<club>? en wil hem|haar .. verhuren|uitlenen"
    - "wordt daarna|vervolgens verhuurd|uitgeleend"
    - "doorverhuurd"
  replaced:
    - "[vervanger] .. <person> , die .. [gratis] .. [weg]"
    - "[vervanger] .. <person> , die .. voor [circa]? <money> .. [weg]"
    - "de [gratis] .. vertrokken .. <person>"
    - "de voor [circa]? <money> .. vertrokken|verkochte .. <person>"
    - "na het transfervrije vertrek van <person>"
  shares:
    - "van <club> naar <club> :|, <club> ontvangt|vangt|krijgt|incasseert [circa]? <money>"
    - "<club> ontvangt|vangt|krijgt|incasseert|verdient [circa]? <money> aan|door|dankzij|bij .. <person> van <club> naar <club>"
terms:
  no_deals:
    # The form is left open.
    - "huren|verhuren|huur|verhuur|huurbasis of .. kopen|verkopen|koop|verkoop|definitief|definitieve"
    - "kopen|verkopen|koop|verkoop|definitief of op? huren|verhuren|huur|verhuur|huurbasis"
  no_fees:
    # A third club's share.
    - "<money> dankzij|via|door|aan|als de|een|het? [aandeel]"
    - "solidariteitsbijdrage|opleidingsvergoeding van [circa]? <money>"

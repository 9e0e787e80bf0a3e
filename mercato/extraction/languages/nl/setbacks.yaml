# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  de: ["de", "het", "een", "zijn", "hun"]
  andere: ["andere", "alle andere", "meerdere", "diverse", "verschillende", "betere", "lucratievere"]
  loon: ["salaris", "loon", "geld", "premie", "bonus", "tekengeld", "vakantie", "<money>"]
  bevestigt: ["bevestigt", "bevestigde", "bevestigen", "erkent", "erkende"]
  ontkent: ["ontkent", "ontkende", "ontkennen"]
setbacks:
  afters:
    - ",? nadat"
    - "na [de]? eerdere|eerste|afgewezen|afgeketste|mislukte|geklapte|afwijzing"
  back_then:
    - "in de_winter|<date>|januari"
    - "vorige|vorig|afgelopen zomer|winter|week|jaar|seizoen"
    - "<length>|maanden|jaren geleden"
    - "leek"
  side_ends:
    - "weigert|weigerde nog? te trainen|spelen bij_<club>|voor_<club>?"
    - "wijst|wees|slaat|sloeg [andere] aanbiedingen|clubs|voorstellen af"
    - "bedankt|bedankte voor [andere] aanbiedingen|clubs|voorstellen"
    - "ziet|zag af van .. [loon]"
  higher_denied:
    - "[ontkent] .. bod|akkoord|gesprekken|onderhandelingen|contact"
  in_vain:
    - "tevergeefs|vergeefs|zonder_succes|te_laat"
    - "alternatief|vervanger|opvolger voor|van"
  aims:
    - "om naar|bij|voor <club> te kunnen? gaan|vertrekken|spelen|tekenen|verkassen"
    - "om [de]? transfer|overstap naar <club> te_forceren|af_te_dwingen"
    - "wil alleen|enkel|per_se? naar <club>"
    - "wacht op <club>"
  resumed:
    - "doet|waagt|onderneemt een? nieuwe|tweede poging"
    - "hervat|hervatten|heropent [de]? gesprekken|onderhandelingen"
    - "meldt zich opnieuw|weer"
    - "klopt opnieuw|weer aan"
  sealed:
    - "<club> heeft <person> alsnog? binnen|beet"
  interest_admitted:
    - "[bevestigt] wel? [de]? interesse|belangstelling"
  talks_admitted:
    - "[bevestigt] wel? [de]? gesprekken|onderhandelingen|contact"

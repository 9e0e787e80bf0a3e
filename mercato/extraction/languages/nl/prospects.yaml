# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  straks: ["morgen", "overmorgen", "volgende week", "komende week", "later deze week", "later vandaag", "binnenkort", "eerstdaags", "spoedig", "een dezer dagen", "de komende dagen", "dit weekend", "vanavond"]
  ontslag: ["ontslag", "vertrek", "opstappen"]
qualifiers:
  to_come:
    - "tekent|ondertekent|verlengt|presenteert <person>? [straks]"
    - "[straks] tekent|ondertekent|verlengt|presenteert"
    - "wordt [straks] .. gepresenteerd|voorgesteld|ontslagen"
    - "zet [straks] zijn|haar handtekening|krabbel"
    - "<person> staat vlak? voor ontslag"
    - "ontslag van? <person> .. nabij|aanstaande|ophanden"
  guesses:
    - "voorspelling :"
  mooted:
    - "staat|staan <person> toe om? .. <club>? te vertrekken"
    - "<person> toestemming|toegestaan om? .. <club>? te vertrekken"
    - "eist|eisen|eiste|eisten het? [ontslag] van? .. <person>"
    - "roept|roepen|riepen om het? [ontslag]"
    - "beraadt|beraden zich over|op het? [ontslag]"
    - "genoemd|getipt als nieuwe? trainer|coach|hoofdtrainer|bondscoach"
prospects:
  outings:
    - "verlaat|verliet het|de? trainingskamp|oefenkamp|spelershotel|training|trainingsveld|veld|ziekenhuis|stage"
    - "ontloopt|ontsnapt aan? ontslag"
  option_years:
    - "optie voor|op nog? een|één extra? jaar|seizoen"
    - "optie voor|op nog? <length>"
    - "optie tot verlenging"

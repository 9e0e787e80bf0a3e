# Setbacks that are not the end of a deal, and words that show it to be alive; written as the wordings of wordings.yaml.
lists:
  der: ["der", "die", "das", "den", "seinen", "sein", "seine", "ihr", "einen"]
  zu: ["zu", "zum", "zur", "nach"]
  andere: ["andere", "anderen", "weitere", "alle", "alle anderen", "allen anderen", "mehrere", "viele", "zahlreiche", "bessere", "lukrativere"]
  angebote: ["angebote", "offerten", "anfragen", "klubs", "vereinen", "interessenten"]
  lohn: ["gehalt", "gehalts", "geld", "prämie", "prämien", "abfindung", "bonus", "urlaub", "millionen", "<money>"]
  bestätigt: ["bestätigt", "bestätigte", "bestätigen", "räumt"]
  dementiert: ["dementiert", "dementierte", "dementieren", "bestreitet", "bestritt"]
setbacks:
  afters:
    - ",? nachdem"
    - "nach dem|der|einem|einer|erster|geplatztem|gescheitertem|abgelehntem|absage"
  back_then:
    - "im winter|<date>|januar|vorjahr"
    - "letzten|vergangenen|letzte|vergangene|letztes|vergangenes sommer|winter|woche|jahr|saison"
    - "vor <length>|einem_jahr|monaten"
    - "schien"
  side_ends:
    - "verweigert|verweigerte|boykottiert|schwänzt [der]? training|einsatz|trainingslager bei_<club>?"
    - "[andere] [angebote] lehnte|lehnt|schlug|schlägt er|sie|<person> ab|aus"
    - "lehnt|lehnte|schlägt|schlug|sagt|sagte [andere] [angebote] ab|aus"
    - "verzichtet|verzichtete .. auf .. [lohn]"
  higher_denied:
    - "[dementiert] .. angebot|offerte|einigung|unterschrift|vollzug|gespräche|verhandlungen|kontakt"
  in_vain:
    - "vergeblich|vergebens|erfolglos|umsonst|zu_spät"
    - "alternative|ersatz|nachfolger zu|für|von"
  aims:
    - "um [zu]|bei|für <club> zu wechseln|gehen|spielen|unterschreiben"
    - "um [zu] <club> wechseln|gehen zu können"
    - "für|will|um [der]? wechsel|transfer [zu] <club> erzwingen?"
    - "will nur|unbedingt? [zu] <club>"
    - "wartet auf <club>"
  resumed:
    - "nimmt|startet|wagt|unternimmt einen? neuen|zweiten|erneuten anlauf|versuch|vorstoß"
    - "nimmt [der]? gespräche|verhandlungen .. wieder auf"
    - "<club> ist? wieder|erneut an|um <person>"
  interest_admitted:
    - "[bestätigt] [der]? interesse"
  talks_admitted:
    - "[bestätigt] [der]? gespräche|verhandlungen|kontakt"

# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["präsident", "präsidentin", "vizepräsident", "vereinspräsident", "klubpräsident", "aufsichtsratschef", "aufsichtsratsvorsitzender", "eigentümer", "klubbesitzer", "investor", "geldgeber", "mäzen"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> bleibt|wird|ist <length>|neuer|nicht_mehr? <club>|<country>? [head] von|des|der|bei|beim|.|,"
    - "<person> tritt|trat|hört|ist|wird|bleibt als <club>|<country>? [head] von|des|der|bei|beim|zurück|ab|auf|."
    - "unternehmer|milliardär|anteilseigner|gesellschafter <person>"
    - "<person> .. verkauft|kauft|übernimmt .. anteile"
  captains:
    - "<person> bleibt|wird|ist neuer|nicht_mehr? <club>? kapitän|kapitänin"
    - "<person> tritt|trat als <club>? kapitän|kapitänin .. zurück"
  no_titles:
    - "der|dem|den|sein|laut <club>? [head]"

# Forms and sums of another deal, told beside this one.
lists:
  etwa: ["rund", "etwa", "knapp", "gut", "fast", "über", "mehr als", "bis zu", "nur"]
  gratis: ["ablösefrei", "zum nulltarif", "ohne ablöse"]
  könnte: ["kann", "könnte", "wäre", "hätte", "würde"]
  weg: ["gegangen", "gewechselt", "abgewandert", "verkauft", "verlassen", "ging", "wechselte", "verließ", "abgegeben"]
  abgewanderte: ["abgewanderten", "gewechselten", "verkauften", "abgegebenen", "transferierten"]
  ersatz: ["ersatz für", "nachfolger von", "nachfolger für", "ersetzt", "nachfolge von"]
  holt: ["holt", "holte", "verpflichtet", "verpflichtete", "kauft", "kaufte"]
  zuvor: ["zuvor", "bisher", "bislang", "zuletzt", "seit"]
  geliehen: ["ausgeliehen", "geliehen", "leihweise", "auf leihbasis", "per leihe", "ausgeliehene", "ausgeliehenen"]
  kassiert: ["kassiert", "kassieren", "erhält", "bekommt", "verdient", "streicht"]
  anteil: ["weiterverkaufsbeteiligung", "weiterverkaufsklausel", "beteiligung", "solidaritätsbeitrag", "solidaritätszahlung", "solidaritätsmechanismus"]
forms:
  later_frees:
    - "[könnte] er|sie|<person> .. [gratis]"
    - "[gratis] zu_haben|gehen|wechseln|verlassen|ziehen? [könnte]"
    - "<date> [gratis] ist|wird"
  payments:
    - "bietet|bieten|bot|zahlt|zahlen|zahlte|überweist <club> [etwa]? <money>"
    - "<money> ablöse|für_<person>"
    - "<person> für [etwa]? <money>"
  no_payments:
    - "warten|wartet|abwarten|vorvertrag|handgeld"
  buyouts:
    - "<club> kauft|kaufte"
    - "zieht|zog die option|kaufoption"
    - "option|kaufoption .. gezogen"
    - "verpflichtet|übernimmt .. fest"
  old_loans:
    - "[zuvor] .. mit kaufoption|kaufpflicht .. [geliehen]"
    - "[zuvor] .. [geliehen]"
    - "war .. <date>|sommer|winter .. [geliehen]"
  later_loans:
    - "[holt] .. <person> von_<club>|vom_<club>? und plant .. leihe ."
    - "[holt] .. <person> von_<club>|vom_<club>? und|,_um will? ihn|sie .. verleihen"
    - "[holt] .. <person> von_<club>|vom_<club>? und verleiht ihn|sie"
    - "[holt] .. <person> von_<club>|vom_<club>? , der|die .. verliehen werden|wird"
    - "soll|wird er|sie? aber|jedoch? anschließend|danach verliehen"
    - "weiterverliehen"
  replaced:
    - "[ersatz] .. <person> , der|die .. [gratis] .. [weg]"
    - "[ersatz] .. <person> , der|die .. für [etwa]? <money> .. [weg]"
    - "den|dem|des|die|der [gratis] .. [abgewanderte] .. <person>"
    - "den|dem|des|die|der für [etwa]? <money> .. [abgewanderte] .. <person>"
    - "nach dem ablösefreien abgang|abschied von <person>"
    - "nach dem abgang|verkauf von <person> an_<club>|zu_<club>|zum_<club>|nach_<club>? für [etwa]? <money>"
  shares:
    - "von|vom <club> zu|zum|nach <club> :|, ex-klub|ex-verein? <club> [kassiert] [etwa]? <money>"
terms:
  no_deals:
    # The form is left open.
    - "leihen|ausleihen|leihweise|leihbasis oder .. kaufen|fest"
    - "leihe|leihgeschäft oder .. kauf|verkauf|fester|festen|feste"
    - "kauf|verkauf|fest oder ein|eine|einen|auf|per? leihe|leihgeschäft|leihweise|leihbasis"
  no_fees:
    # A third club's share.
    - "<money> dank|durch|als|aus|über|per|an? der|einer|eine|die|den|des? [anteil]"
    - "[anteil] von|in_höhe_von|über [etwa]? <money>"
    - "kassiert|kassieren|verdient [etwa]? <money> mit .|,"

# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  kassiert: ["kassiert", "erhält", "bekommt", "streicht", "verdient"]
  wird: ["wird", "würde", "könnte", "kann", "dürfte", "darf"]
  anteil: ["<money>", "<percent>", "ausbildungsentschädigung", "solidaritätsbeitrag", "nachschlag", "weiterverkaufsbeteiligung"]
  rund: ["rund", "etwa", "knapp", "gut", "fast", "bis zu", "weitere", "noch", "über", "dank klausel"]
shareholders:
  paid:
    - "<club> [kassiert] .. [anteil]"
    - "<club> kassiert|verdient .. mit"
    - "<club> kassiert|verdient bei|beim|an|am .. wechsel|transfer|verkauf"
    - "<club> [wird] .. mitverdienen|mitkassieren"
    - "<club> [wird] an|am|bei|beim .. wechsel|transfer|verkauf .. mitverdienen|mitkassieren"
    - "<club> winkt|winken|steht|stehen|stünden .. [anteil]"
    - "<club> darf|kann|hofft|freut sich? über|auf .. [anteil]"
    - "<club> ist|wäre mit <percent> .. beteiligt"
    - "auch <club> kassiert|verdient|profitiert"
    - "kassiert|verdient|profitiert auch <club>"
    - "kassiert|verdient <club>"
    - "erhält|bekommt <club> .. [anteil]"
    - "geldregen|geldsegen|nachschlag für <club>"
  takings:
    - "[kassiert]|winken|stehen|über <club>? [rund]? <money>"
  stakes:
    - "nachschlag für <club>"
    - "weiterverkauf|weiterverkaufsbeteiligung|weiterverkaufsklausel|ausbildungsentschädigung|nachschlag|mitverdienen|mitkassieren"
    - "<percent> der ablöse|ablösesumme|transfersumme"
    - "dank einer? klausel"
  old_rights:
    - "solidaritätsbeitrag|solidaritätszahlung|solidaritätsmechanismus"
    - "dank|wegen|durch|aufgrund einer|eine|der|die? alten? weiterverkaufsbeteiligung|weiterverkaufsklausel"
    - "mitverdienen|mitkassieren"
    - "als ausbildungsverein|ausbildungsklub"
    - "ex-spieler"
    - "einstiger|einstigen|ehemaliger|ehemaligen|früherer|früheren jugendspieler"
  buy_backs:
    - "rückkauf|rückkaufoption|rückkaufklausel|zurückholen|rückholaktion|rückkehr"

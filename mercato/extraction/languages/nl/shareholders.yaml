# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  vangt: ["ontvangt", "vangt", "krijgt", "incasseert", "strijkt", "verdient", "casht"]
  vangen: ["ontvangen", "vangen", "incasseren", "opstrijken", "verdienen", "bijschrijven", "tegemoetzien", "tegemoet zien"]
  kan: ["kan", "zal", "gaat", "mag", "zou"]
  rekent: ["heeft recht op", "rekent op", "hoopt op", "kan rekenen op", "mag rekenen op", "mag hopen op"]
  deel: ["<money>", "<percent>", "een deel", "solidariteitsbijdrage", "opleidingsvergoeding", "doorverkooppercentage"]
  doorverkoop: ["doorverkooppercentage", "doorverkoopclausule"]
  circa: ["ongeveer", "zo'n", "ruim", "bijna", "circa", "meer dan", "liefst", "nog", "nog eens"]
  deal: ["transfer", "overstap", "verkoop", "miljoenentransfer", "toptransfer"]
shareholders:
  paid:
    - "<club> [vangt]|[rekent] .. [deel]"
    - "<club> [kan] .. [deel] [vangen]"
    - "<club> profiteert|verdient|deelt .. mee"
    - "<club> profiteert|verdient van|aan .. [deal]"
    - "<club> [kan] .. meeprofiteren|meeverdienen"
    - "<club> passeert langs? de kassa"
    - "[vangt] ook? <club> .. [deel]"
    - "profiteert|verdient ook <club>"
    - "kassa|meevaller voor <club>"
  takings:
    - "[vangt]|[rekent]|[kan] ook? <club>? [circa]? <money>"
  stakes:
    - "[doorverkoop]|opleidingsvergoeding|meeprofiteren|meeverdienen"
    - "profiteert|verdient .. mee"
    - "<percent>|deel van de transfersom|meerwaarde|winst|opbrengst"
  old_rights:
    - "solidariteitsbijdrage"
    - "dankzij|door|via|vanwege een|het|de? bedongen? [doorverkoop]"
    - "als opleidingsclub"
    - "[deal] van? zijn? oud-speler|ex-speler|oud_-_speler|ex_-_speler|voormalig_speler|voormalig_jeugdspeler"
  buy_backs:
    - "terugkoopoptie|terugkoopclausule|terugkopen|terughalen|terugkeer"

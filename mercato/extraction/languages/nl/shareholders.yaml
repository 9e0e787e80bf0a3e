# A former club that gets a share of the fee. Written as wordings.yaml.
shareholders:
  paid:
    - "<club> ontvangt|vangt|krijgt|incasseert .. <money>|<percent>|solidariteitsbijdrage"
    - "<club> profiteert|verdient mee"
  old_rights:
    - "solidariteitsbijdrage"
    - "dankzij|door een|het doorverkooppercentage|doorverkoopclausule"
  buy_backs:
    - "terugkoopoptie|terugkopen|terughalen|terugkeer"

# Clubs that take no part: they stay out of the race, or play a match. Written as wordings.yaml.
lists:
  wird: ["wird", "will", "werde", "werden", "wollen"]
  spiel: ["niederlage", "pleite", "heimpleite", "heimniederlage", "debakel", "blamage", "klatsche", "remis", "unentschieden", "sieg", "heimsieg",
    "spiel", "heimspiel", "auswärtsspiel", "partie", "derby", "tor", "doppelpack", "dreierpack", "debüt"]
qualifiers:
  abstains:
    - "<club> [wird] kein angebot für .. <person> abgeben|machen|unterbreiten|vorlegen"
    - "<club> plant|macht kein angebot für .. <person>"
    - "<club> [wird] nicht für|um .. <person> bieten|werben"
    - "<club> [wird] für|um|bei .. <person> nicht bieten|aktiv|einsteigen"
    - "<club> [wird] .. <person> nicht verpflichten|holen"
    - "weder <club> noch <club> [wird] .. <person> bieten|verpflichten|holen|abgeben"
sidelines:
  fixtures:
    - "[spiel] gegen <club>"
    - "niederlage|pleite|debakel|klatsche|remis|auswärtsspiel bei|beim <club>"
    - "vor dem duell mit|gegen <club>"
  ousted:
    - "<person> nach .. niederlage|pleite|debakel|remis .. entlassen|beurlaubt|gefeuert"
  outsiders:
    - "trotz <club> interesse|angebot|offerte|gerüchten"
    - "trotz eines|des|einer? interesse|interesses|anfrage|angebot|angebots|offerte von|vom|des|der <club>"
  losers:
    - "rückschlag|dämpfer|korb|abfuhr für <club>"

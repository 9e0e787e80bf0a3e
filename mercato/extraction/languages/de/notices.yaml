# Notices of a club that are no transfer news; "*" stands for more letters. The English table explains the entries.
matters: [
  "*verletzung", "*riss", "*beinbruch", "*fußbruch", "*knochenbruch", "*armbruch", "ermüdungsbruch", "*fraktur", "*prellung", "*zerrung",
  "*erschütterung", "operation", "op", "operiert", "ausfall", "fällt aus", "diagnose", "erkrankung", "erkrankt", "corona*", "reha",
  "entwarnung", "aus klinik entlassen", "aus der klinik entlassen", "aus dem krankenhaus entlassen",
  "sperre", "gesperrt", "*strafe", "suspendierung", "disziplinar*", "doping*", "freispruch", "freigesprochen", "rassis*",
  "abschiedsspiel", "ehrung", "würdigt", "statue", "denkmal", "*biografie", "buch", "doku", "autogrammstunde",
  "karriereende", "karriere-ende", "beendet seine karriere", "beendet karriere", "karriere beendet", "schuhe an den nagel",
  "aus der nationalmannschaft", "aus der nationalelf", "aus der nati", "dfb-rücktritt",
  "geburt", "baby", "wird vater",
]
honours: [
  "neuer kapitän", "neuen kapitän", "als kapitän", "zum kapitän", "neue kapitänin", "als captain", "neuer captain", "vizekapitän",
  "kapitänsbinde", "kapitänsamt", "*botschafter", "*botschafterin", "schirmherr*", "ehrenspielführer", "ehrenmitglied", "ehrenpräsident*",
  "mannschaftsrat", "hall of fame", "nachnominiert", "spieler des monats", "spieler des jahres", "spieler der saison", "tor des monats",
  "tor des jahres", "tor der saison", "trainer des monats", "trainer des jahres", "trainer der saison", "neue rückennummer",
]
deaths: [
  "tod", "tot", "gestorben", "verstorben*", "starb", "trauert", "trauer um", "nachruf", "trauerfeier", "von uns gegangen",
]
comebacks: ["ins *training", "im *training"]
announcing: [
  "verkündet", "bestätigt", "bekannt", "bekanntgegeben", "vermeldet", "teilt", "teilte", "mitgeteilt", "präsentiert", "stellt",
  "vorgestellt", "ernennt", "ernannt", "angekündigt", "offiziell", "gibt",
]
farewells: ["abschied"]
returns: ["rückkehr", "zurück"]
dealings: [
  "*verpflicht*", "*vertrag*", "unterschr*", "*transfer*", "wechselt", "neuzugang", "zugang", "zuzug", "abgang", "*leih*", "holt",
  "verstärk*", "ersatz", "nachfolger", "neuer trainer", "neuen trainer", "neuer coach", "cheftrainer", "trennung", "trennt",
  "rücktritt vom rücktritt",
]
steps: ["verpflichtet", "holt", "wechselt", "unterschreibt", "leiht", "verlässt", "verlängert", "entlässt", "trennt"]

# What puts a move off to the summer; the English file explains the groups.
lists:
  saison: ["saison", "spielzeit", "runde"]
  monat: ["juni", "juli"]
  neue: ["neue", "neuen", "kommende", "kommenden", "nächste", "nächsten"]
later:
  - "für|zur|ab|mit_blick_auf [neue] [saison]"
  - "für|zur|ab [saison]? <year> / <next>"
  - "für|zum|ab|mit_blick_auf [neue]? sommer"
  - "zum|ab dem? 1 . juli"
  - "sommer-ziel|sommerziel|sommerwechsel|sommer-wechsel"
  - "erster|ersten|erste sommer-neuzugang|sommerneuzugang|sommerzugang|sommer-zugang"
summer:
  - "im|ab|ende|anfang [neue]? sommer|[monat]"
  - "nach ende|ablauf|abschluss? laufenden? [saison]"
  - "am|nach|zum saisonende"
  - "am ende [saison]"
  - "in [neue] [saison]"
  - "sommervorbereitung"
coming:
  - "wechselt|kommt|stößt|stoßen|schließt_sich|anschließen|begrüßen"
  - "soll|wird .. wechseln|kommen"
meanwhile:
  - "spielt|bringt .. [saison] .. zu ende"
  - "bleibt .. bis zum? sommer|saisonende"
  - "bis zum? sommer|saisonende bleibt|spielt"
  - "rückrunde .. noch für|in|bei|beim"
afterwards:
  - "erst danach|dann|anschließend"
unless:
  - "klubs|vereine|profis|seit|nach_seinem"
  - "leihe|ausgeliehen|verliehen|option|kaufoption|kaufpflicht|klausel|ausstiegsklausel|ausläuft|läuft|endet|vergangenen|letzten"
  - "ursprünglich|eigentlich|sollte|war|wäre|hatte|hätte|statt|sonst|falls|kam"
  - "weitere|weiterer|weiteren|andere|ersatz|auch"
  - "verlängert|geplante|auslaufenden|gewechselt|wechselte"
winter:
  - "januar|winter|winterpause|wintertransfer|winter-transfer|winterwechsel|winter-wechsel"
  - "sofort|sofortiger|sofortigen|sofortige|soforthilfe"
  - "vorzeitig|vorzeitigen|vorerst"
now:
  - "für|zur rückrunde"
  - "trainingslager|vorgezogen|vorgriff"
  - "sofortiger wirkung"
  - "ab sofort"
  - "winterneuzugang|winter-neuzugang|winterzugang"
not_now:
  - "ausgeschlossen|schließt|schließen|unwahrscheinlich|unverkäuflich|lehnt|lehnte|vergangenen|letzten|seit"
sooner:
  - "transfer|wechsel wird|wurde .. vorgezogen"

# Clubs that take no part: they stay out of the race, or play a match. Written as wordings.yaml.
lists:
  de: ["de", "d'", "du"]
  geste: ["fera pas d' offre pour", "fera aucune offre pour", "formulera pas d' offre pour", "va pas faire d' offre pour", "bougera pas pour",
    "se positionnera pas sur", "ira pas sur", "recrutera pas", "va pas recruter", "tentera pas sa chance pour", "fera finalement pas d' offre pour",
    "tentera pas de recruter",
    "compte pas recruter", "compte pas faire d' offre pour", "compte pas se positionner sur", "a pas l' intention de recruter",
    "a aucune intention de recruter", "envisage pas de recruter", "cherche pas à recruter"]
  gestes: ["feront d' offre pour", "bougeront pour", "se positionneront sur", "recruteront", "comptent recruter", "comptent se positionner sur",
    "comptent faire d' offre pour", "envisagent de recruter"]
  match: ["défaite", "revers", "nul", "victoire", "succès", "match", "rencontre", "derby", "élimination", "déroute", "claque", "but", "doublé",
    "triplé", "jouera", "joué", "titulaire", "buteur"]
qualifiers:
  abstains:
    - "<club> ne|n' [geste] .. <person>"
    - "ni <club> ni <club> ne|n' [gestes] .. <person>"
sidelines:
  fixtures:
    - "[match] à_domicile|samedi|dimanche? contre|face_à|face_au <club>"
    - "la réception [de] <club>"
    - "sur la pelouse [de] <club>"
    - "éliminé|éliminés|tenu_en_échec par <club>"
  ousted:
    - "<person> a_été? limogé|démissionne après .. [match]"
  outsiders:
    - "malgré l'|une|les? intérêt|offre|avances|approche de|du|d' <club>"
  losers:
    - "coup_dur|mauvaise_nouvelle|revers|désillusion pour <club>"

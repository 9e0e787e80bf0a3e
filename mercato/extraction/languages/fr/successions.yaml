# A change of coach in a few words; the English table explains the entries.
lists:
  de: ["de", "d'"]
  coach: ["son entraîneur", "l' entraîneur", "son coach"]
successions:
  appointed:
    - "<person> hérite|a_hérité du banc"
    - "confie|a_confié son|le banc à <person>"
    - "confie|a_confié les rênes|commandes à <person>"
    - "<person> prend|reprend|a_pris les rênes|commandes [de]|du <club>|<country>"
    - "<person> prend|reprend|a_pris les rênes|commandes .|,"
    - "<person> s' installe|assoit sur le banc [de]|du <club>"
  succeeds:
    - "<person> remplace|a_remplacé|succède_à|a_succédé_à <person>"
    - "<person> prend|a_pris le_relais|la_suite|la_succession|la_place [de] <person>"
    - "<person> est le successeur|remplaçant [de] <person>"
  replaced_by:
    - "remplace|a_remplacé [coach]? <person> par <person>"
    - "<person> est|a_été? remplacé par <person>"
  incoming:
    - "place à <person>"
    - "<person> arrive|débarque|nommé|promu|intronisé .|,|:|comme"
    - "<person> lui succède"
    - "<person> le remplace"
    - "<person> assure l' intérim"
    - ",|et aussitôt? remplacé par <person>"
  outgoing:
    - "exit <person>"
    - "<person> viré|limogé|débarqué|remercié|écarté|s'_en_va ,|et|:"
  other_posts:
    - "comme|nouveau capitaine|président"
    - "à la présidence"
  one_match:
    - "<person> ,? suspendu|exclu|malade :|,|.|et"
    - "banc [de]|du <club> face_à|face_au|contre <club>"
    - "banc [de]|du <club> ce samedi|dimanche|soir"
  demands:
    - "supporters réclament|exigent|veulent un nouvel|nouveau entraîneur|coach"

# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["manager", "boss", "coach", "head coach", "tactician", "gaffer"]
  stay: ["remain", "remains", "stay", "stays", "stay on", "stays on", "continue", "continues"]
  says: ["says", "said", "admits", "admitted", "insists", "insisted", "confirms", "confirmed", "reveals", "revealed", "told", "claims", "explained"]
roles:
  coaching:
    - "<person> .. [stay] in charge"
    - "<person> .. [stay] at the helm"
    - "<person> .. take|takes|took|taken charge of|at <club>"
    - "<person> .. take|takes|took|taken the reins|helm"
    - "<person> ' s? time|spell|stint|reign|tenure|days|future|job as <club>|<country>? [coach]"
    - "<person> .. to manage|coach <club>"
    - "<club> hot_seat|hotseat|hot-seat"
    - "managerial vacancy|post|role|job|shortlist"
    - "<person> .. join|joins|joined|added_to <club>? coaching|backroom staff"
  mostly_coaching:
    - "sack|sacks|sacked|sacking|axe|axes <person>"
    - "<person> .. sacked"
    - "<person> .. face|faces|facing|fears|avoids the? sack"
    - "<person> .. relieved of his|her duties"
  the_coach:
    - "the <demonym>? [coach] has|is|was|had|will|signed|leaves|left|remains"
  no_coaching:
    - "if|unless|whether|because|as|after|since|when|while|[says] the [coach]"
    - "charge of penalties|set-pieces|free-kicks|corners|his|her"
    - "charge of <club> ' s? midfield|defence|attack|penalties"
  of_another:
    - "him|[says]"
    - "fan|admirer|keen|delighted|pleased|happy|unhappy|unconvinced|convinced|angry|furious|planning|looking"
    - "[position]|squad"

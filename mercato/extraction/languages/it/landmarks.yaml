# Words that tell of a stranger by a known name; written as the wordings of wordings.yaml.
lists:
  kin: ["cognato", "fratello", "fratellino", "sorella", "figlio", "figlia", "cugino", "nipote", "gemello", "amico", "compagno", "connazionale", "pupillo", "scopritore", "omonimo"]
  which: ["minore", "maggiore", "di squadra", "di nazionale"]
landmarks:
  associates:
    - "[kin] [which]? di <person>"
    - "<person> , il? [kin] [which]? di <person>"
  stand_ins:
    - "sosia|clone di <person>"
    - "un|come|da vice -? <person>"
    - "vice - <person>"
    - "cerca|caccia|trovato|scelto il|al vice <person>"
    - "il|un|al|sul|del|'|\"|‘|“|« nuovo <person> .|,|:|'|\"|”|»"
    - "attaccante|difensore|centrocampista|colpo|operazione alla <person>"
    - "un altro <person> .|,|:"
    - "consigliato|elogiato|benedetto da <person>"
  opponents:
    - "avversario|avversaria|eurorivale|giustiziere del|della|dell'|dello <club>"
    - "una|diretta rivale|concorrente del|della|dell'|dello <club>"
  contests:
    - "corsa|duello|asta"
    - "<club> per|su .. <person>"

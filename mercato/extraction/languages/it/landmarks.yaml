# Words that tell of a stranger by a known name; written as the wordings of wordings.yaml.
lists:
  kin: ["cognato", "fratello", "fratellino", "sorella", "figlio", "figlia", "cugino", "nipote", "gemello", "amico", "compagno", "connazionale", "pupillo", "scopritore", "omonimo"]
  which: ["minore", "maggiore", "di squadra", "di nazionale"]
  player: ["attaccante", "difensore", "centrocampista", "portiere", "bomber", "talento", "gioiello"]
landmarks:
  successors:
    - "sostituto|erede|successore di <person>"
  associates:
    - "[kin] [which]? di <person>"
    - "<person> , il? [kin] [which]? di <person>"
  stand_ins:
    - "sosia|clone di <person>"
    - "un vice -? <person>"
    - "vice - <person>"
    - "cerca|caccia|trovato|scelto il|al vice <person>"
    - "il|un|al|sul|del|'|\"|‘|“|« nuovo <person> .|,|:|'|\"|”|»"
    - "[player]|colpo|operazione alla <person>"
    - "[player] consigliato|elogiato|benedetto da <person>"
  opponents:
    - "avversario|avversaria|eurorivale|giustiziere del|della|dell'|dello <club>"
    - "una|diretta rivale|concorrente del|della|dell'|dello <club>"
  contests:
    - "corsa|duello|asta"
    - "<club> per|su"

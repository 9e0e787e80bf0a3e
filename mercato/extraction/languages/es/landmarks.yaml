# Words that tell of a stranger by a known name; written as the wordings of wordings.yaml.
lists:
  kin: ["hermano", "hermana", "hijo", "hija", "primo", "sobrino", "nieto", "amigo", "compañero", "excompañero", "socio", "compatriota", "pupilo", "descubridor", "suplente"]
  which: ["menor", "mayor", "pequeño", "íntimo"]
landmarks:
  associates:
    - "[kin] [which]? de <person>"
    - "<person> , el? [kin] [which]? de <person>"
  stand_ins:
    - "clon de <person>"
    - "el|un|al|del|'|\"|‘|“|« nuevo <person> .|,|:|'|\"|”|»"
    - "'|\"|‘|“|« <person> <demonym> '|\"|”|»"

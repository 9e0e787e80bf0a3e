# Words that tell of a stranger by a known name; written as the wordings of wordings.yaml.
lists:
  kin: ["irmão", "irmã", "filho", "filha", "primo", "sobrinho", "neto", "amigo", "companheiro", "ex-companheiro", "colega", "ex-colega", "parceiro", "compatriota", "pupilo", "ex-pupilo", "reserva", "suplente"]
  which: ["mais novo", "mais velho", "caçula"]
landmarks:
  associates:
    - "[kin] [which]? de <person>"
    - "<person> , o? [kin] [which]? de <person>"
  stand_ins:
    - "sósia|clone de <person>"
    - "o|um|do|no|pelo|'|\"|‘|“|« novo <person> .|,|:|'|\"|”|»"
    - "'|\"|‘|“|« <person> <demonym> '|\"|”|»"

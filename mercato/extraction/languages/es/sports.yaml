# What tells news of other sports from that of football; the English table says what each entry holds.
sports: ["baloncesto", "basket", "básquet", "básquetbol", "balonmano", "fútbol sala", "voleibol", "vóley", "waterpolo", "béisbol", "fórmula 1", "f1",
  "ciclismo", "fútbol americano", "acb", "liga endesa", "euroliga", "asobal", "lnfs", "ok liga"]
sections: ["motor", "motociclismo", "tenis", "pádel", "golf", "atletismo", "boxeo"]
signs: ["ala-pívot*", "ala-cierre", "el base", "al base", "un base", "primera feb", "escudería*", "palau blaugrana", "mariscal de campo",
  "medio melé", "canastas", "la canasta", "al alero", "del alero", "un alero", "aleros", "al escolta", "un escolta", "pívot", "pívots"]
football: ["fútbol", "futbol", "futbolista*", "delanter*", "centrocampista*", "mediocentro*", "mediocampista*", "mediapunta*", "ariete", "zaguero*", "atacante*",
  "carrilero*", "serie a", "premier", "hypermotion", "rfef", "libertadores"]
before_aside: ["como", "estilo", "padre", "madre", "hijo de", "hijo del", "herman*", "dueño*", "propietari*", "accionista*", "inversor*", "leyenda",
  "exjugador", "aficionado", "fan", "dejó"]
behind_aside: ["dueño*", "propietari*", "accionista*"]
pasts: ["de niño", "de pequeño", "de joven", "infancia", "hasta los", "hasta cadetes", "criado en", "empezó en el", "comenzó en el", "practicó",
  "jugó al", "jugaba al", "con pasado en"]
hints: ["escolta", "del base", "rebotes", "triples", "alero", "ciclista*"]

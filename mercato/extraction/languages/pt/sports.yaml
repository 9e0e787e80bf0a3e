# What tells news of other sports from that of football; the English table says what each entry holds.
sports: ["basquetebol", "basquete", "andebol", "handebol", "voleibol", "vôlei", "hóquei", "hóquei em patins", "râguebi", "fórmula 1", "f1",
  "ciclismo", "futebol americano", "futebol de praia", "nbb", "lnf", "euroliga", "liga placard"]
sections: ["modalidades", "motor", "motores", "ténis", "tênis", "golfe", "atletismo"]
signs: ["basquetebolista*", "andebolista*", "voleibolista*", "hoquista*", "futsalista*", "levantador*", "ponteira", "oposta", "ala-pivô",
  "ala-armador", "o base", "superliga feminina", "superliga masculina", "ciclista", "escuderia", "livres de sete metros", "equipa de futsal",
  "time de futsal", "para o futsal", "futsal leonino", "futsal encarnado"]
football: ["futebol", "futebolista*", "avançad*", "atacante*", "médio", "meia", "meio-campista*", "volante*", "zagueir*", "centroavante*",
  "ponta de lança", "defesa", "brasileirão", "libertadores", "i liga", "serie a", "bundesliga", "goleiro"]
before_aside: ["como", "estilo", "pai", "mãe", "filho", "irmão", "irmã", "dono*", "proprietári*", "acionista*", "investidor*", "lenda", "fã",
  "adepto", "antigo", "deixou o", "compara*"]
behind_aside: ["dono*", "proprietári*", "acionista*"]
pasts: ["em criança", "em miúdo", "na infância", "quando criança", "até aos", "até os", "começou no", "formado no", "revelado no", "cresceu no",
  "passado no", "origem no", "trocou o", "cria do"]
hints: ["o fixo", "o oposto", "piloto", "rebotes", "ressaltos"]

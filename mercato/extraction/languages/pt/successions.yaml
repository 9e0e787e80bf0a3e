# A change of coach in a few words; the English table explains the entries.
lists:
  tecnico: ["o técnico", "o treinador", "técnico", "treinador"]
successions:
  appointed:
    - "entrega|entregou|confia a equipa|equipe a <person>"
    - "entrega|entregou o comando|time a <person>"
    - "<person> assume|assumiu o? comando técnico? do|da <club>"
    - "<person> é o senhor que se segue"
  succeeds:
    - "<person> rende|rendeu|substitui|substituiu|sucede_a|sucedeu_a [tecnico]? <person>"
    - "<person> assume|assumiu .. o lugar|cargo|posto de <person>"
    - "<person> é o sucessor|substituto de <person>"
  replaced_by:
    - "<club> troca|trocou|substitui|substituiu [tecnico]? <person> por <person>"
  incoming:
    - ",|:|e entra|chega|assume <person> .|,|:|no|como"
    - "<person> assume|assumiu <club>|interinamente|o_cargo|o_comando|."
    - "e promove|efetiva|efetivou <person>"
    - "apresenta|apresentou|anuncia|anunciou <person> para o seu? lugar .|,"
  outgoing:
    - "sai|cai <person> ,|e|:"
    - "<person> cai|sai ,|e|:"
    - "tira <person> do cargo|comando"
  other_posts:
    - "como|novo capitão|presidente"
    - "na presidência"
  one_match:
    - "<person> ,? castigado|suspenso|expulso|doente :|,|.|e"
    - "por castigo|suspensão"
    - "banco do|da <club> frente_ao|frente_à|contra <club>"
  demands:
    - "torcida|torcedores|adeptos do_<club>|da_<club>? pede|pedem|exige|exigem um? novo|troca_de [tecnico]"

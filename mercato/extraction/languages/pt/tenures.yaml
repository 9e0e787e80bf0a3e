# A sacking or a resignation that is spoken of and has not happened; the English table has the same entries.
lists:
  fim: ["demissão", "despedimento", "chicotada", "queda de", "troca de técnico", "troca de treinador"]
  demitir: ["demitir", "despedir", "trocar de técnico", "trocar de treinador"]
  cargo: ["cargo", "lugar", "emprego", "comando"]
tenures:
  partings_denied:
    - "descarta|descartou|nega|negou|desmente|desmentiu|afasta|afastou a|o|hipótese_de|possibilidade_de? [fim]|[demitir]"
    - "[fim] .. descartada|descartado|fora_de_cogitação|fora_de_questão"
    - "não vai|irá|pretende|pensa_em [demitir]"
    - "não será|foi|vai_ser demitido|despedido"
    - "não pediu demissão"
    - "não cai|corre_risco|está_em_risco|está_em_causa"
  resignations_refused:
    - "recusa|recusou|rejeita|rejeitou .. pedido de demissão"
    - "não aceita|aceitou .. demissão"
    - "não aceita|aceitou .. pedido de demissão"
    - "demissão .. recusado|recusada|rejeitado|rejeitada"
  retractions:
    - "volta|voltou atrás .. demissão"
    - "recua|recuou|desiste|desistiu de|da|do|na|no .. demissão|despedimento|demitir"
    - "retira|retirou .. demissão"
  threats:
    - "por um fio"
    - "na corda bamba"
    - "na berlinda"
    - "<person> .. balança|ameaçado|pressionado|em_risco|em_xeque"
    - "joga|jogará|arrisca o|seu [cargo]|futuro"
    - "[cargo] .. em_risco|em_jogo|ameaçado|em_perigo|em_causa"
    - "risco de demissão|despedimento|queda|cair"
    - "avalia|estuda|cogita|pondera|debate|discute a|o demissão|despedimento|cabeça"
    - "avalia|estuda|cogita|pondera|debate|discute [fim]|[demitir]"
    - "ultimato|última_chance|última_oportunidade a|ao|para .. <person>"
    - "perde respaldo"
    - "pedem|exige|exigem a|o demissão|despedimento|cabeça"
  holding_on:
    - "não se|me demite|demito|demitirá"
    - "descarta|recusa|rejeita pedir_demissão|demitir-se|entregar_o_cargo|deixar_o_cargo"
    - "não vai|vou pedir_demissão|demitir-se|entregar_o_cargo"
  reprieves:
    - "escapa|escapou da|de|do|à|ao demissão|despedimento"
    - "salva|salvou|segura|segurou|mantém o [cargo]"
    - "banca|bancou|respalda .. <person>"
    - "<person> é|será|está? mantido|prestigiado|bancado"
    - "<person> segue|continua|permanece|fica|mantém-se no [cargo]"
    - "mantém|reitera|renova|reforça a? confiança"
    - "voto de confiança"
    - "ganha|ganhou sobrevida|fôlego"

# What puts a move off to the summer; the English file explains the groups.
lists:
  epoca: ["época", "temporada", "campeonato"]
  mes: ["junho", "julho"]
  proxima: ["próxima época", "próxima temporada", "época <year> / <next>", "temporada <year> / <next>", "<year> / <next>"]
later:
  - "para|tendo_em_vista|com_vista_à|com_vista_ao|pensar_na|pensar_no próximo? mercado_de|janela_de? verão|[mes]|[proxima]"
  - "primeiro_reforço de|do verão"
  - "reforço|plantel de|da [proxima]"
  - "válido partir de 1_de? julho"
summer:
  - "em|partir_de|1_de [mes]"
  - "no|na|neste próximo? mercado_de|janela_de? verão"
  - "no final|fim da|do|desta presente? [epoca]"
  - "quando [epoca] acabar|terminar"
  - "quando acabar|terminar [epoca]"
  - "pré-época"
  - "[proxima]"
  - "assim_que|logo_que acabar|terminar [epoca]"
  - "no próximo defeso"
  - "ao mercado de verão"
coming:
  - "chega|chegará|ruma|rumará|vai_rumar|muda|muda-se|mudar-se|junta|junta-se|juntar-se|apresenta|apresenta-se|apresentar-se"
  - "reforçar|vestir|representar|avançar|seguirá|integra|integrará"
  - "produz|produzirá efeitos"
  - "será|ser jogador|reforço"
meanwhile:
  - "termina|terminará|acaba|conclui|concluirá|cumpre|cumprirá|vai_terminar|vai_concluir|vai_cumprir|vai_acabar resto_da? [epoca]"
  - "fica|ficará|continua|continuará|permanece|permanecerá .. até junho|ao_verão|ao_final|ao_fim|final"
afterwards:
  - "só depois"
  - "antes de rumar|se_mudar|se_juntar"
unless:
  - "clubes|equipa_principal|plantel_principal|nesta_e"
  - "empréstimo|emprestado|cedido|opção|obrigação|cláusula|renovação|expira|termina_contrato|passado|passada|último"
  - "estava|era|tinha|inicialmente|em_vez_de|caso"
  - "outro|outros|outra|substituto|também"
  - "prorrogável|prefere|prevista|previsto"
winter:
  - "janeiro|inverno|este_mês|nesta_janela|neste_mercado|reabertura"
  - "imediato|imediata|imediatamente"
  - "agora|para_já"
now:
  - "antecipa|antecipar|antecipou chegada|contratação|transferência"
  - "segunda volta|metade"
  - "épocas|época|temporadas|anos|ano e meia|meio"
  - "pode|poderá estrear-se"
not_now:
  - "descartada|descarta|difícil|impossível|recusa|recusou|recusaram|passado|desde|rio_de"
sooner:
  - "antecipa|antecipou chegada|transferência|mudança"
  - "chegada|transferência|mudança foi antecipada"

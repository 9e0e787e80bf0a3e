# Names that are plain words too. `_` is one of the `words`; docs/add-a-language.md explains the groups.
plain:
  - words: derby dérbi
    phrases: ["um|último|próximo|primeiro|neste|este _", "após|durante|venceu|perdeu|decidiu o _", "antes|depois|véspera|herói do _", "_ contra|paulista|lisboeta|minhoto"]
  - words: internacional
    phrases: ["<start> _ <demonym>|sub|jovem", "<start> _ pela seleção|selecção"]
  - words: nacional
    phrases: ["seleção|selecção|selecionador|seleccionador|estádio|equipa _"]
  - words: estrela
    phrases: ["<start> _ do <club>", "<start> _ da seleção|selecção", "<start> _ <demonym>"]
  - words: vitória
    phrases: ["<start> _ do <club>"]
  - words: luz
    phrases: ["_ verde", "_ ao|no fundo|fim do túnel"]
  - words: real
    phrases: ["<start> _ interesse|possibilidade|motivo|valor"]
  - words: sete
    phrases: ["<start> _ clubes|jogadores|anos|meses|dias|golos|gols|jogos|reforços|equipas|times|nomes|saídas|épocas|temporadas"]
  - words: rio # as the town's papers begin their reports
    phrases: ["<start> _ -|–|—"]
people:
  - words: barco costas dias faria flores fonte guerra lima mina paixão paz pena rico serra vinha
    phrases:
      - "<start> _ assina|renova|acerta com|pelo|pela|por|até"
      - "<start> _ interessa ao <club>"
      - "<start> _ deixa o <club>"

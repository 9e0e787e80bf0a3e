# Notices of a club that are no transfer news; "*" stands for more letters. The English table explains the entries.
matters: [
  "lesão", "fratura", "rotura", "ruptura", "entorse", "ligamento", "menisco", "cirurgia", "artroscopia", "operado", "operação ao",
  "operação no", "doença", "positivo para", "boletim médico", "boletim clínico", "recebe alta", "recebeu alta", "alta médica",
  "hospital*", "internado", "liberado para treinar", "recuperação",
  "castigo", "suspensão", "punição", "multa a", "multa por", "multado", "processo disciplinar", "doping", "absolvi*", "racis*",
  "homenagem", "homenageado", "estátua", "busto", "placa", "mural", "livro", "*biografia", "documentário", "jogo de despedida",
  "autógrafos",
  "aposentadoria", "se aposenta", "se aposentar", "fim da carreira", "fim de carreira", "final de carreira", "final da carreira",
  "termina a carreira", "termina carreira", "encerra a carreira", "encerra carreira", "pendura as chuteiras", "adeus aos relvados",
  "adeus aos gramados", "renuncia à seleção", "adeus à seleção",
  "nascimento", "será pai", "vai ser pai",
]
honours: [
  "novo capitão", "como capitão", "nova capitã", "vice-capitão", "braçadeira", "embaixador", "embaixadora", "honorário", "de honra",
  "hall da fama", "convocação", "convocatória", "jogador do mês", "jogador do ano", "jogador da época", "jogador da temporada",
  "futebolista do mês", "futebolista do ano", "futebolista da época", "futebolista da temporada", "golo do mês", "golo do ano",
  "golo da época", "golo da temporada", "gol do mês", "gol do ano", "gol da época", "gol da temporada", "treinador do mês",
  "treinador do ano", "treinador da época", "treinador da temporada", "troca de número", "muda de número",
]
deaths: ["morte", "morre", "morreu", "falec*", "óbito", "luto", "pesar", "velório", "funeral", "condolências"]
comebacks: ["aos treinos", "aos treinamentos"]
announcing: [
  "anunci*", "oficializ*", "confirm*", "comunica", "comunicou", "informa", "informou", "divulga", "divulgou", "apresenta", "apresentou",
  "apresentado", "nomeia", "nomeou", "nomeado", "oficial",
]
farewells: ["adeus", "despedida", "despede-se"]
returns: ["volta", "regresso", "retorno"]
dealings: [
  "contrat*", "assina com", "assina pelo", "assina por", "assina até", "assinou", "reforço", "reforça", "acerta", "acerto",
  "transferência", "empréstimo", "renova*", "mercado", "novo jogador", "novo treinador", "novo técnico", "comando", "demi*", "rescis*",
  "rescind*", "substituto", "saída", "firma", "firmou", "compromisso", "vínculo",
]
steps: [
  "contrata", "contratou", "assina", "assinou", "anuncia", "acerta", "deixa", "deixou", "rescind*", "renova", "renovou", "mira",
  "negocia", "demite", "demitiu", "empresta*", "perto", "quer",
]

# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  breve: ["amanhã", "na próxima semana", "na semana que vem", "nos próximos dias"]
qualifiers:
  to_come:
    - "assina|anuncia|oficializa|renova <person>? [breve]"
    - "a horas de ser reforço|jogador|treinador|anunciado|oficializado|confirmado"
  guesses:
    - "previsão|palpite :"
  mooted:
    - "<person> é|foi? apontado|cotado|especulado como novo|próximo"
    - "torcida|torcedores|adeptos do_<club>|da_<club>? pede|pedem|exige|exigem a? demissão|saída de|do|da .. <person>"
prospects:
  outings:
    - "regressa|retorna|volta .. após as? férias"
    - "abandona|abandonou|deixa|deixou o|a? estágio|treino|concentração"
    - "escapa|escapou da|à demissão"
  option_years:
    - "ano|época|temporada|<length> de opção"
    - "opção de|por renovação|mais"

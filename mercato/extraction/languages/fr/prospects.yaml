# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  bientot: ["demain", "après-demain", "la semaine prochaine", "dans les prochains jours"]
qualifiers:
  to_come:
    - "signe|engage|officialise [bientot]"
    - "<person> est? ,? à une signature de|d'"
    - "<person> attendu comme nouvel|nouveau|futur"
  guesses:
    - "prédiction|pronostic :"
  mooted:
    - "<person> est? pressenti|cité|évoqué comme|pour"
    - "menacé de|d' un? licenciement|limogeage"
    - "réclame|réclament|exigent|demandent la|le|son|sa démission|limogeage|licenciement"
    - "vers un licenciement|limogeage"
prospects:
  outings:
    - "quitte|quitté l'|le entraînement|stage|rassemblement"
    - "échappe|échappé au licenciement|limogeage"
  option_years:
    - "année|saison|<length> supplémentaire? en option"
    - "avec une? option de|pour prolongation|une"

# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  pronto: ["mañana", "la próxima semana", "la semana que viene", "en los próximos días"]
qualifiers:
  to_come:
    - "firma|anuncia|oficializa|renueva [pronto]"
    - "es casi|virtualmente nuevo? jugador|futbolista|entrenador|técnico"
    - "a horas|una_firma de ser|convertirse"
    - "<person> firmaría"
  guesses:
    - "predicción|pronóstico :"
  mooted:
    - "pide|piden|exige|exigen|reclama|reclaman la destitución|dimisión|cabeza de|del .. <person>"
    - "se juega la|el destitución|puesto|cargo|despido"
prospects:
  outings:
    - "vuelve|regresa .. tras sus|las vacaciones"
    - "abandona|abandonó|deja|dejó la|el concentración|entrenamiento"
    - "evita|evitó|esquiva|esquivó la|el destitución|despido|cese"
  option_years:
    - "opción de|a ampliar|renovar|ampliación|renovación|prórroga"
    - "opción a|de otro|otra|un|una año|temporada|más"

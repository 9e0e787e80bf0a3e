# Words of a deed for what is still to come, only spoken of, or no transfer; written as the wordings of wordings.yaml.
lists:
  presto: ["domani", "dopodomani", "la prossima settimana", "settimana prossima", "nei prossimi giorni"]
qualifiers:
  to_come:
    - "[presto] la firma"
    - "[presto] l' annuncio|ufficialità"
    - "firma|ufficiale [presto] .|con"
    - "è quasi|virtualmente un nuovo? giocatore|calciatore"
    - "a una firma da|dal|dall'"
  guesses:
    - "previsione|pronostico :"
  mooted:
    - "<person> indicato|dato|accreditato come nuovo|prossimo"
prospects:
  outings:
    - "rientra|torna .. dopo le vacanze|ferie"
    - "lascia|lasciato|abbandona|abbandonato il|l' ritiro|allenamento"
    - "evita|scampa|evitato l'|all' esonero"
  option_years:
    - "opzione per un|un'|il|la|l' altro|altra|ulteriore|successivo|successiva|secondo|terzo|quarto? anno|stagione"
    - "opzione di rinnovo|prolungamento"

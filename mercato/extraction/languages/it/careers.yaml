# What a career is told with.
careers:
  state: ["è", "{restare}", "{rimanere}", "{giocare}", "ha giocato|allenato|lavorato|guidato", "in rosa"]
  since: ["da", "dal", "dall'", "fin dal", "sin dal"]
  loan: ["in prestito a|ad|al|allo|alla|all'", "prestito a|al|alla|all'"]
  youth: ["cresciuto|cresciuta in|nel|nella|nell'|con", "cresciuto nelle_giovanili|nel_vivaio di|del|della|dell'", "prodotto del vivaio di|del|della|dell'", "scuola"]
  began: ["ha iniziato|cominciato .. carriera in|nel|nella|con"]
  again: ["{tornare}", "{ritornare}", "{rientrare}", "ritorno a|al|alla|all'", "per la seconda|terza volta"]
  away: ["di assenza", "lontano da", "altrove"]
  ended: ["{esonerare}", "{licenziare}", "{rescindere} .. contratto", "esonerato|licenziato da|dal|dalla|dall'", "esonero"]
  appearances: ["ha giocato .. partite con", "presenze con|in|nel"]
  arrived: []
  born: ["nato a"]
career_openers: ["dopo", "dopo il", "dopo la", "dopo l'", "dopo aver", "dopo essere"]
# Plain words beside which a fact is none of his career.
cautions:
  births: ["nato", "nata", "nacque"]
  kin: ["padre", "papà", "fratello", "figlio", "zio", "cugino", "nipote", "nonno"]

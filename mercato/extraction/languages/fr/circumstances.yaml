# Words around which a model looks for a deal that is for the summer, and for a return from loan; "*" is more letters.
summer: ["été", "estival*", "juin", "juillet", "mai", "*saison", "exercice", "championnat", "précontrat", "pré-contrat"]
return: ["prêt*", "rappel*", "rapatri*"]

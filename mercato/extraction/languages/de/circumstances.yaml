# Words around which a model looks for a deal that is for the summer, and for a return from loan; "*" is more letters.
summer: ["*sommer*", "juni", "juli", "mai", "*saison*", "spielzeit", "*runde", "vorvertrag*", "vertragsende"]
return: ["*leih*", "*lieh*", "stammverein", "stammklub", "*beorder*", "rückhol*"]

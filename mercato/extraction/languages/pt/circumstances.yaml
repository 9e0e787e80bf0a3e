# Words around which a model looks for a deal that is for the summer, and for a return from loan; "*" is more letters.
summer: ["verão", "junho", "julho", "maio", "*época", "*temporada", "campeonato", "defeso", "pré-contrato"]
return: ["empréstimo", "emprestad*", "cedência", "cedid*", "resgat*", "devol*"]

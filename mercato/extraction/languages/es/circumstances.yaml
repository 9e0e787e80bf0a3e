# Words around which a model looks for a deal that is for the summer, and for a return from loan; "*" is more letters.
summer: ["veran*", "estival*", "junio", "julio", "mayo", "temporada", "curso", "campaña", "liga", "pretemporada", "precontrato"]
return: ["cesión", "cedid*", "préstamo", "prestad*", "repesc*", "devuel*"]

# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "en primavera|otoño|invierno"
    - "la pasada primavera"
    - "el pasado otoño|invierno"
    - "a principios|comienzos de año|temporada"
    - "hace unos|pocos meses"

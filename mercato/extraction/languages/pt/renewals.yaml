# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "na primavera"
    - "no outono|inverno"
    - "no início|começo do ano"
    - "no início da época|temporada"
    - "há poucos|alguns meses"

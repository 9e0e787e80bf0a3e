# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "in primavera|autunno|inverno"
    - "la scorsa primavera"
    - "lo scorso autunno|inverno"
    - "a|ad inizio anno|stagione"
    - "pochi|alcuni mesi fa"
    - "qualche mese fa"

# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "au printemps"
    - "à l' automne"
    - "cet hiver|automne"
    - "en début d' année"
    - "en début de saison"
    - "il y a quelques mois"

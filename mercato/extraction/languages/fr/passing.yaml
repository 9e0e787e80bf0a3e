# A club, a town or a person that a text only names beside one of these has no part in a move. "a|b" is either word.
before_clubs:
  - "né|née|grandi|vit|habite|réside|vacances|déplacement à|au"
  - "natif|native|originaire de|d'|du"
  - "supporter|supportrice|fan de|d'"
  - "frère|père|fils|jumeau joue|évolue|jouait à|au"
  - "match|rencontre|amical|défaite|victoire|nul|but|doublé|triplé|buteur|marqué|domicile contre"
  - "match|rencontre|amical|défaite|victoire|nul|but|doublé|triplé|buteur|marqué face à|au"
before_people:
  - "sponsor|équipementier"
  - "comparé|comparée|compare à"
  - "comparaison|comparaisons avec"
  - "idole est|était"

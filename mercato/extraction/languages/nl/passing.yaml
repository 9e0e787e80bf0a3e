# A club, a town or a person that a text only names beside one of these has no part in a move. "a|b" is either word.
before_clubs:
  - "geboren|opgegroeid|woont|vakantie|trainingskamp in"
  - "fan|supporter van"
  - "wedstrijd|duel|oefenduel|nederlaag|zege|gelijkspel|scoorde|doelpunt tegen"
behind_clubs:
  - "geboren|opgegroeid|woont"
before_people:
  - "vergeleken|vergelijking|vergelijkingen met"
  - "idool|voorbeeld is|was"
behind_people:
  - "vergeleken"

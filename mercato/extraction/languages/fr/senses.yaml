# Names that are plain words too. `_` is one of the `words`; docs/add-a-language.md explains the groups.
plain:
  - words: derby
    phrases:
      - "un|ce|dernier|prochain|premier _"
      - "après|avant|pendant|remporté|perdu le _"
      - "lors|veille|héros du _"
      - "_ contre|face"
  - words: vitesse
    phrases: ["<start> _ ,|et dribble|dribbles|puissance|technique|percussion", "<start> _ de pointe|course"]
  - words: paris
    phrases: ["<start> _ sportifs|truqués|illégaux"]
  - words: but
    phrases: ["<start> _ de|du|recherché|affiché|avoué"]
  - words: tel
    phrases: ["<start> _ est|était|serait le|la|l' souhait|cas|but|objectif|message|constat|prix|scénario", "<start> _ un|que|qu'"]
people:
  - words: blanc bon bouquet court fort grand gros jardin maison petit roux sage
    phrases:
      - "<start> _ signe|prolonge|signera|prolongera à|au|avec|jusqu'"
      - "<start> _ quitte|rejoint|vers le|la|l'? <club>"

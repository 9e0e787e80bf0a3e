# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["trainer", "coach", "oefenmeester", "hoofdtrainer"]
  says: ["zegt", "zei", "aldus", "bevestigt", "bevestigde", "vertelt", "verklaart"]
roles:
  coaching:
    - "<person> .. voor de groep"
    - "<person> .. aan het roer"
    - "<person> en zijn staf|assistent|assistenten"
  mostly_coaching:
    - "ontslaat <person>"
    - "<person> .. ontslagen"
    - "ontslag van? <person>"
    - "de laan uit"
  the_coach:
    - "de [coach]"
  no_coaching:
    - "[coach] <person>"
    - "als|omdat|volgens|met|voor|door|van|blijft|[says] de [coach]"
    - "ontslagen uit het ziekenhuis"
  of_another:
    - "hem|[says]"
    - "tevreden|teleurgesteld|blij"
    - "[position]|selectie"

# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["trainer", "coach", "cheftrainer", "chefcoach", "übungsleiter", "fußballlehrer"]
  says: ["sagt", "sagte", "erklärt", "erklärte", "bestätigt", "bestätigte", "betont", "betonte", "verrät"]
roles:
  coaching:
    - "<person> .. trainiert|coacht künftig|weiter|weiterhin? <club>"
    - "<person> wird|bleibt wohl|neuer|weiter|offenbar? trainer|cheftrainer|coach"
    - "<person> und sein trainerteam|co-trainer|assistent"
    - "<person> .. trainerbank|trainerstuhl|trainerposten|traineramt|trainerjob"
  mostly_coaching:
    - "entlässt|feuert|schasst|beurlaubt <person>"
    - "<person> .. entlassen|gefeuert|geschasst|beurlaubt"
    - "entlassung|beurlaubung von <person>"
    - "<person> .. vor der entlassung|ablösung"
    - "<person> sitzt .. fest im sattel"
  the_coach:
    - "der [coach]"
    - "vertrag|kontrakt|arbeitspapier des trainers|coaches|cheftrainers"
  no_coaching:
    - "[coach] <person>"
    - "wenn|falls|weil|da|ob|solange|bleibt|geht|so|[says] der [coach]"
    - "aus seinem|dem vertrag entlassen"
    - "aus dem krankenhaus entlassen"
    - "wechsel auf der trainerbank"
  of_another:
    - "ihn|ihm|[says]"
    - "plant|plante|setzt|setzte|baut|bedauert|enttäuscht|zufrieden|freut"
    - "[position]|kader"

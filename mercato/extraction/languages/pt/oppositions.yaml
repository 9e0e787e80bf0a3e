# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "não é|será|foi <club> ,? mas|mas_sim|e_sim <club>"
    - "não vai|irá para <club> ,? mas|mas_sim|e_sim para <club>"
  and_not:
    - "<club> ,? e não para|com|pelo|pela? <club>"
  outdone:
    - "<club> leva|levou|toma|tomou um? chapéu do|da <club>"

# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "pas|non à|au? <club> ,? mais bien? à|au? <club>"
  and_not:
    - "<club> ,? et non|pas|non_pas à|au? <club>"
  outdone:
    - "<club> a_été? doublé|doublée|grillé|grillée par <club>"
    - "<club> se_fait|s'_est_fait doubler|griller par <club>"

# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "niet naar|voor|bij? <club> ,? maar naar|voor|bij? <club>"
  and_not:
    - "<club> ,? en niet naar|voor|bij? <club>"
    - "kiest|koos|verkiest|verkoos voor? <club> boven <club>"
  outdone:
    - "<club> wordt|werd|is? afgetroefd door <club>"

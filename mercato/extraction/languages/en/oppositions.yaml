# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "not to|for? <club> ,? but rather? to|for? <club>"
  and_not:
    - "<club> , and? not <club> ,|.|as"
    - "<club> and not <club>"

# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "nicht etwa? zu|zum|zur|nach? <club> ,? sondern zu|zum|zur|nach? <club>"
  and_not:
    - "<club> ,? und nicht zu|zum|zur|nach? <club>"
  outdone:
    - "<club> wird|wurde? von|vom <club> ausgestochen"

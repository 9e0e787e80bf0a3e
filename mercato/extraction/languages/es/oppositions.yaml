# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "no es|será|fue? <club> ,? sino <club>"
    - "no se? va|irá|fichará|ficha|firmará|jugará a|al|por|en|con <club> ,? sino a|al|por|en|con <club>"
  and_not:
    - "<club> ,? y no a|al|por|en|con? <club>"

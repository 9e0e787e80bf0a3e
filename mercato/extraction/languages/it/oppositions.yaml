# Two clubs set against each other. In `not_but` and `outdone` the first loses, in `and_not` the last.
oppositions:
  not_but:
    - "non è|sarà? <club> ,? ma|bensì <club>"
    - "non va|andrà|giocherà? a|al|alla|all' <club> ,? ma|bensì a|al|alla|all' <club>"
  and_not:
    - "<club> ,? e non a|al|alla|all'|con|col? <club>"
  outdone:
    - "<club> è_stato|è_stata? bruciato|bruciata da|dal|dalla|dall' <club> per"

# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["presidente", "vice-presidente", "proprietário", "investidor"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> é|foi|será o? novo|eleito|reeleito [head]"
    - "<person> segue|continua|fica como [head]"
    - "<person> deixa|deixou|vai_deixar|assume|assumiu|renuncia|renunciou|demite-se|demitiu-se a|à|da presidência"
    - "investidor|magnata|acionista|accionista|bilionário <person>"
    - "<person> .. vende|vender|compra|comprar <club> .|,|:|por"
    - "<person> .. vende|vender|compra|comprar a|as|as_suas|suas? saf|sad|ações"
  captains:
    - "<person> deixa|deixou de ser capitão|capitã"
    - "<person> segue|continua como capitão|capitã"
    - "<person> perde|entrega a braçadeira"
  no_titles:
    - "segundo|para|com|pelo|ao|do o? [head]"

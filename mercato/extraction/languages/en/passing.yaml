# A club, a town or a person that a text only names beside one of these has no part in a move. "a|b" is either word.
before_clubs:
  - "born|raised|lives|holiday|holidaying|holidays|vacation in"
  - "grew|brought up in"
  - "native of"
  - "boyhood|lifelong|childhood"
  - "hails|hailing from"
  - "training camp in"
  - "idolised"
  - "brother|father|dad|son|twin|sister|uncle|cousin plays|played for|at|with"
  - "game|match|fixture|clash|draw|derby|friendly|opener against|at"
  - "draw|clash|opener with"
  - "defeat|loss by|to|at|against"
  - "win|victory over|at|against"
  - "draw|lost|won|drew at home to"
  - "goal|goals|brace|twice|trick against"
behind_clubs:
  - "born"
  - "native"
before_people:
  - "sponsor|sponsors"
  - "compared|likened to|with"
  - "comparisons|comparison to|with"
  - "idol|hero is|was"

# A signing that is told by what somebody now is; the English table explains the entries.
lists:
  fim: [".", "!", ",", ":", "-", "–", "por"]
announcements:
  new_members:
    - "<person> já|agora é do|da? <club> [fim]"
    - "<person> é oficialmente|o_novo|o_mais_novo <club> [fim]"
    - "<person> é do|da? <club> !"
    - "<person> é do|da <club> .|,|:"
  members:
    - "<person> é <club> [fim]"
    - "bem - vindo|vinda ao|à <club> ,? <person> !|."
    - "<club> dá as? boas - vindas a <person>"

# A signing that is told by what somebody now is; the English table explains the entries.
lists:
  fine: [".", "!", ",", ":", "-", "–", "per"]
  del: ["del", "della", "dell'", "dello"]
announcements:
  new_members:
    - "<person> ora|adesso|finalmente è [del]? <club> [fine]"
    - "<person> è ufficialmente|finalmente|ora|di_nuovo [del]? <club> [fine]"
    - "<person> è un|una nuovo|nuova <club> [fine]"
    - "<person> è [del]? <club> !"
    - "<person> è [del] <club> .|,|:|-|–"
    - "<person> diventa <club> [fine]"
  members:
    - "<person> è <club> [fine]"
    - "benvenuto|benvenuta al|alla|all'|allo|in <club> ,? <person> !|."

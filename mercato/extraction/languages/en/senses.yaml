# Names that are plain words too. `_` is one of the `words`; docs/add-a-language.md explains the groups.
plain:
  - words: sporting
    phrases:
      - "<start> _ director|advisor|adviser|reasons|merit|project|success|sanctions"
      - "<club>|<demonym>|s|their _ director"
      - "as _ director at|of|."
  - words: real
    phrases: ["<start> _ reason|reasons|chance|possibility|doubts|story|money"]
  - words: nice
    phrases: ["<start> _ to see|hear|know", "<start> _ one|touch|guy|problem|bit"]
  - words: reading
    phrases: ["<start> _ between|time", "further|recommended _"]
  - words: racing
    phrases: ["<start> _ against time|the"]
  - words: hearts
    phrases: ["<start> _ were|are|will be? broken", "<start> _ and minds"]
  - words: derby
    phrases:
      - "on|a|the|of|for _ day"
      - "_ day hero|win|victory|defeat|winner|goal"
      - "merseyside|manchester|london|wear|tees|madrid|milan|rome|edinburgh|firm|wales|country _"
  - words: independent
    phrases: ["_ tribunal|commission|panel|regulator|arbitration|valuation", "_ football regulator"]
people:
  - words: >-
      ball bell best billing black bloom brand bright cash cook day downs fish flood fry grant gray green hall
      key king little long love march may mount page park read rice rose savage sharp short small song speed steer
      swift ward white wind wing wise young
    phrases:
      - "<start> _ is? set to join|sign|leave|stay|rejoin|quit"
      - "<start> _ is? close to joining|signing|leaving"
      - "<start> _ joins|rejoins|pens|agrees|quits|departs|rejects|snubs"
      - "<start> _ signs new|with|<club>"
      - "<start> _ has joined|signed|agreed"
      - "<start> _ could|will join|sign|rejoin"
      - "<start> _ completes|extends|nears <club>"
  - words: ball banks bell cook grant gray green hall king long page rice rose ward white wise young
    phrases: ["<start> _ to join|rejoin|leave <club>", "<start> _ leaves <club>|<country>", "<start> _ signs for <club>"]

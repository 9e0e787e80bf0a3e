# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "in het voorjaar|najaar"
    - "afgelopen|vorig|vorige voorjaar|najaar|lente|herfst"
    - "begin|eerder dit jaar|seizoen"
    - "enkele|paar maanden geleden"
  # The date among them ends the contract that is to be renewed.
  running_ends:
    - "<date> lopende|doorlopende|aflopende|lopend|doorlopend|aflopend contract|verbintenis|overeenkomst"

# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "in the spring|autumn|fall|winter"
    - "last spring|autumn|fall|winter"
    - "earlier this year|season"
    - "earlier in the year|season"
    - "back in <date>"
    - "at the start|beginning of the year|season"
    - "a_few|several|some months ago"

# A signing that is told by what somebody now is. Written as wordings.yaml.
lists:
  end: [".", "!", ",", ":", "-", "–", "as", "after", "at last", "on", "for", "following"]
announcements:
  # The words themselves show that he is new there.
  new_members:
    - "<person> is now|officially|finally <club> [end]"
    - "<person> is our|the new|newest|latest <club> [end]"
    - "<person> is <club> !"
    - "<person> becomes|has_become <club> [end]"
  # These are said of a fan, a native or a guest too.
  members:
    - "<person> is <club> [end]"
    - "welcome to <club> ,? <person> !|."
    - "<club> welcome|welcomes|say_hello_to new_signing|[position]? <person> .|!|from"

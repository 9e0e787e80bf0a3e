# What tells news of other sports from that of football. "*" stands for some more letters. What all languages share is in lists/sports.yaml.
# Their names: as a label ("Rugby: ...") or a section of an address they settle it, and in the text each is a sign.
sports: ["cricket", "netball", "formula one", "f1", "speedway", "american football", "gaelic football"]
# Names that count as a label or a section only, as they mean other things in a text.
sections: ["golf", "cycling", "motorsport", "darts", "snooker", "athletics", "horse racing", "gaa", "afl"]
# Words that no report on football has: positions, competitions, play. It takes more signs than words of `football`.
signs: ["fly-half", "scrum-half", "flanker", "loosehead", "tighthead", "back-row*", "second-row*", "prop forward", "six nations", "all blacks",
  "springbok*", "wallabies", "nrl", "gallagher premiership", "united rugby championship", "cricketer*", "batsman", "fast bowler", "pace bowler",
  "seamer", "wicket*", "t20", "county championship", "ipl", "point guard", "shooting guard", "power forward", "small forward", "all-star guard",
  "three-pointer*", "wide receiver", "running back", "linebacker", "cornerback", "tight end", "touchdown*", "pitcher", "shortstop", "outfielder",
  "home runs", "goaltender", "defenseman", "defenceman", "netminder", "handball club", "handball team", "grand prix", "team principal", "peloton",
  "pass rusher"]
# Words that football has too, now and then: two of them make a sign.
hints: ["rebounds", "spinner", "half-back", "hooker", "batter"]
football: ["football", "soccer", "footballer*", "striker*", "midfield*", "defender*", "goalkeeper*", "keeper", "centre-back*", "left-back*", "right-back*",
  "attacker*", "league one", "league two", "serie a", "bundesliga", "champions league", "fa cup", "efl", "transfer window", "clean sheet*"]
# Shortly before a sign, or behind it: it is said of somebody else, of another time, or is a likeness.
before_aside: ["like", "likened", "compared", "father*", "dad", "son of", "brother*", "mother*", "sister*", "wife", "owner*", "owned", "backed",
  "investor*", "fan", "fans of", "quit", "chose", "swapped", "ditched", "turned down", "former", "nephew"]
behind_aside: ["style", "like", "great", "icon", "owner*", "co-owner*", "investor*", "backer*", "franchise", "fan", "father*", "dad", "son",
  "brother*", "town", "borough", "park", "cap", "born"]
# In a sentence that names a sport: it is one that a footballer once played, and so the text is on football.
pasts: ["gave up", "grew up", "as a boy", "as a child", "as a kid", "as a teenager", "as a youngster", "at school", "growing up", "background",
  "honed", "started out", "until the age", "until he was", "used to play", "in his youth", "roots"]

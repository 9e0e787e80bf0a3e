# What tells other sports from football in any language. The entries are those of languages/en/sports.yaml.
sports: ["basketball", "rugby", "volleyball", "hockey", "baseball", "nba", "wnba", "nfl", "nhl", "mlb", "motogp", "moto2", "moto3", "formula 1",
  "euroleague", "eurocup", "top 14", "pro d2"]
sections: ["basket", "handball", "volley", "tennis", "cricket", "f1", "formula1", "superbike", "boxing", "rugby union", "rugby league", "ice hockey",
  "american football", "futsal"]
signs: ["ehf", "fiba", "cev", "ncaa", "g league", "eurobasket", "quarterback", "ducati", "aprilia", "red bull racing", "mclaren f1",
  "tour de france", "ahl", "worldtour", "world tour", "lakers", "knicks", "clippers", "mavericks", "nuggets", "76ers", "cavaliers", "timberwolves",
  "miami heat", "houston rockets", "phoenix suns", "chicago bulls", "brooklyn nets", "milwaukee bucks", "san antonio spurs", "steelers", "packers",
  "dallas cowboys", "new england patriots", "kansas city chiefs", "yankees", "dodgers", "red sox", "baskonia", "unicaja", "joventut",
  "olimpia milano", "virtus bologna", "asvel", "anadolu efes", "alba berlin", "ratiopharm ulm", "thw kiel", "füchse berlin", "rhein-neckar löwen",
  "sc magdeburg", "flensburg-handewitt", "mt melsungen", "vfl gummersbach", "sc dhfk", "veszprém", "eisbären", "adler mannheim", "kölner haie",
  "stade toulousain", "stade français", "stade rochelais", "racing 92", "ubb", "saracens", "harlequins", "leicester tigers", "northampton saints",
  "exeter chiefs", "sale sharks", "leeds rhinos", "wigan warriors", "hull kr", "warrington wolves", "elpozo", "inter movistar", "lube civitanova",
  "lidl-trek", "cofidis", "soudal quick-step", "movistar team", "uae team emirates", "ineos grenadiers", "pramac", "boston celtics",
  "movistar inter", "leinster rugby", "golden state warriors"]
football: ["premier league", "laliga", "la liga", "ligue 1", "ligue 2", "eredivisie", "mls", "uefa", "fifa", "europa league", "conference league",
  "transfermarkt", "fabrizio romano"]
before_aside: ["ex"]
behind_aside: ["legend"]
hints: ["futsal"]

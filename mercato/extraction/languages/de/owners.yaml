# Wordings that tell whose player somebody is; written as those of wordings.yaml.
lists:
  angebot: ["angebot", "angebote", "offerte", "offerten", "anfrage", "anfragen", "gebot", "millionenangebot", "millionen-angebot",
    "millionenofferte", "millionen-offerte", "leihangebot", "kaufangebot"]
  antwortet: ["erhält", "erhielt", "bekommt", "akzeptiert", "akzeptierte", "lehnt", "lehnte", "schmettert", "blockt", "erwartet", "wartet auf"]
  beantwortet: ["erhalten", "bekommen", "abgelehnt", "angenommen", "akzeptiert", "ausgeschlagen", "abgeschmettert", "zurückgewiesen", "vorliegen"]
  ausland: ["<country>", "<competition>", "ausland", "übersee"]
  leihe: ["leihe", "ausleihe", "leihgeschäft", "leihgeschäfts", "leihvertrag", "leihvertrags"]
  an: ["an", "zu", "zum", "zur", "nach", "bei", "beim"]
  leihweise: ["leihweise", "auf leihbasis", "per leihe", "als leihspieler"]
  # What may stand before an offer. A gap there would let in "agree to raise their offer".
  solch: ["ein", "eine", "das", "die", "zwei", "drei", "mehrere", "erstes", "erste", "zweites", "neues", "weiteres", "weitere",
    "offizielles", "konkretes", "lukratives", "hohes", "offenbar", "wohl", "angeblich", "bereits", "schon", "<money>"]
owners:
  sellers:
    - "<club> [antwortet] [solch]? [solch]? [solch]? [angebot] über_<money>? .. für"
    - "<club> hat|haben|soll|habe [solch]? [solch]? [solch]? [angebot] über_<money>? .. für .. <person> .. [beantwortet]"
    - "<club> nimmt|nahm|schlägt|schlug|weist|wies [solch]? [solch]? [solch]? [angebot] .. für .. <person> an|aus|zurück"
    - "<club> liegt|liegen|lag [solch]? [solch]? [solch]? [angebot] .. für .. <person> vor"
    - "bei|beim <club> ist|sind [solch]? [solch]? [solch]? [angebot] .. für .. <person> eingegangen"
    - "<club> liegt|liegen kein|keine [angebot] für"
    - "<club> prüft|: [solch]? [solch]? [angebot] aus der|dem|den? [ausland] .. für"
    - "<club> kassiert|kassierte|erhält|bekommt .. <money> ablöse? für"
    - "<club> verleiht|verkauft .. <person> nach|ins|in_die [ausland]"
    - "<club> : <person> weckt interesse|begehrlichkeiten"
  sales:
    - "verkauf|abgang von <person>"
    - "transfer|wechsel von <person> nach|ins|in_die [ausland]"
  longer_loans:
    - "verlängert|verlängern|verlängerung die|das|den|der|des|seine? [leihe] von_<person>? [an] <club>"
    - "verlängert|verlängern|verlängerung die|das|den|der|des|seine? [leihe]"
    - "[leihe] von_<person>? [an] <club> wird|wurde? .. verlängert|verlängern"
    - "[leihe] von_<person>? wird|wurde? um_<length>|bis_<date>? verlängert|verlängern"
    - "bleibt .. [leihweise] bei|beim|in <club>"
    - "bleibt .. an <club> ausgeliehen|verliehen"
  loans_back:
    - "verleiht|leiht ihn|sie .. zurück an_<club>?"
    - "zurückverliehen|zurückgeliehen|rückleihe"
    - "bleibt aber|jedoch .. [leihweise] bei|beim|in? <club>?"
    - "leiht ihn|sie .. wieder aus ."
    - "[leihweise] weiter für"
    - "aber|jedoch noch? .. [leihweise] bei|beim <club> bleibt"
  loans_on:
    - "und verleiht|parkt ihn|sie .. [an] <club>"
    - "und direkt|sofort|umgehend|zunächst|gleich [an] <club> verleihen|verliehen|weiterverliehen"
  races:
    - "<club> :|im? duell|zweikampf|wettstreit|wettlauf|konkurriert|buhlt mit <club> um"
    - "duell|zweikampf|wettstreit|wettlauf|wettbieten zwischen <club> und <club> um"
    - "neben <club> will|jagt|umwirbt|beobachtet auch <club>"
  rivals:
    - "auch|ebenfalls|konkurrenz|konkurrent|wunschspieler|transferziel|mischt|mit_<club>"
  sent_away:
    - "<club> verkauft|verleiht [position]? <person> für_<money>? ."
    - "<club> gibt [position]? <person> für_<money>? ab ."
  no_sellers:
    - "[angebot] von beratern|vermittlern|spielerberatern"

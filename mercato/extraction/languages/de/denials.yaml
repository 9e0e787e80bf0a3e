# What a denial is of. That of a step leaves nothing of it; that of an end, or one that is not given, leaves the move alive.
lists:
  dementiert: ["dementiert", "dementierte", "dementieren", "bestreitet", "bestritt", "bestreiten"]
  ein: ["ein", "eine", "einen", "das", "die", "den", "sein", "ihr", "seinem", "ihrem", "dem"]
  schritt: ["einigung", "unterschrift", "vorvertrag", "angebot", "gespräche", "verhandlungen", "kontakt", "verpflichtung", "interesse"]
  namen: [".. <person>", ".. <club>", ".. <club> .. <person>", ".. <person> .. <club>"]
qualifiers:
  step_denied:
    - "[dementiert] , [namen] .. unterschrieben|verpflichtet|abgegeben|geeinigt|verhandelt|erhalten|geboten zu haben"
  undenied:
    - "nicht [dementiert]|bestritten|leugnen|abstreiten|verhehlen"
    - "[dementiert]|verhehlt|verheimlicht [ein]? [schritt] [namen]? nicht"
    - "aus [ein] interesse [namen]? .. kein|keinen|nie_ein|nie_einen hehl|geheimnis"
    - "kein|keinen|nie_ein|nie_einen hehl|geheimnis aus [ein] interesse"
    - "bestätigen|bestätigt noch dementieren|dementiert"
    - "trotz .. dementi|dementis"
  end_denied:
    - "<club> gibt|geben noch? nicht auf .|:|und"
    - "schließt|schließen .. vorstoß|verpflichtung|transfer|wechsel [namen] nicht aus"
    - "[dementiert] [ein]? abbruch|scheitern|platzen|rückzug"
    - "noch_nicht|keineswegs|keinesfalls gescheitert|geplatzt|aufgegeben|vom_tisch"
  put_off:
    # Not among `end_denied`: it is said after a refused bid, which stays one.
    - "<club> gibt|geben bei|im_poker_um|im_werben_um|im_rennen_um|im_kampf_um|die_hoffnung_auf? .. <person> noch|weiter|weiterhin|noch_lange? nicht auf .|:|und"
  delayed:
    - "wechselt|kommt nicht vor dem? sommer|saisonende|<date> zu|zum|zur|nach <club> ."

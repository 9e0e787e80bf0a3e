# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  a: ["a", "al", "alla", "all'", "allo", "ai", "alle", "agli"]
  incassa: ["incassa", "incasserà", "incasserebbe", "incassano", "incasseranno", "può incassare", "potrebbe incassare", "guadagna", "guadagnerà",
    "guadagnerebbe", "riceve", "riceverà", "riceverebbe", "ha diritto", "avrà diritto", "avrebbe diritto", "vanta", "vantano"]
  spetta: ["va", "vanno", "andrà", "andranno", "andrebbe", "andrebbero", "spetta", "spettano", "spetterà", "spetteranno", "spetterebbe", "spetterebbero"]
  quota: ["<money>", "<percent>", "contributo", "percentuale", "premio"]
  circa: ["circa", "quasi", "oltre", "altri", "a", "fino a"]
shareholders:
  paid:
    - "<club> ,_che? [incassa] .. [quota]"
    - "sorride|esulta|gode|incassa|guadagna|festeggia anche <club>"
    - "anche <club> sorride|esulta|gode|incassa|guadagna|ci_guadagna|festeggia|fa_festa"
    - "<club> passa all' incasso"
    - "<club> si sfrega|frega le mani"
    - "<club> , tesoretto in arrivo"
    - "tesoretto in_arrivo? per <club>"
    - "[a] <club> [spetta] .. [quota]"
    - "[a] <club> il <percent>"
  takings:
    - "[incassa]|[spetta] [circa]? <money>"
  stakes:
    - "rivendita|premio_di_formazione|premio_di_valorizzazione|indennità_di_formazione"
    - "<percent> della|sulla|del|dell' plusvalenza|cessione|vendita|ricavato|incasso"
  old_rights:
    - "contributo|meccanismo|premio di solidarietà"
    - "grazie alla|a_una percentuale|clausola sulla|di futura? rivendita"
    - "grazie al <percent> sulla|di|della futura? rivendita"
    - "vanta|vantano il|una <percent>|percentuale"
  buy_backs:
    - "recompra|riacquisto|ricomprare|ricomprarlo|riprendere|riprenderlo|riportare|riportarlo|controriscatto"

# A sacking or a resignation that is spoken of and has not happened; the English table has the same entries.
lists:
  fine: ["esonero", "dimissioni", "licenziamento", "ribaltone"]
  rifiuta: ["respinge", "respinto", "respinte", "rifiuta", "rifiutato", "rifiutate", "rigetta", "rigettato"]
  ritira: ["ritira", "ritirato", "ritirate", "revoca", "revocato", "revocate", "annulla", "annullato", "rientra", "rientrato", "rientrano", "rientrate"]
  guida: ["in panchina", "sulla panchina", "alla guida", "al suo posto", "in sella", "al timone"]
tenures:
  partings_denied:
    - "smentisce|smentito|smentite|nega|negato|esclude|escluso|escluse .. [fine]"
    - "smentisce|smentito|smentite|nega|negato le? voci .. [fine]"
    - "[fine] .. smentito|smentite|escluso|escluse"
    - "non rischia .. [fine]|panchina|posto"
    - "non è|sarà|verrà esonerato|in_discussione|a_rischio"
    - "non si è dimesso"
    - "non esonera|esonererà"
  resignations_refused:
    - "[rifiuta] .. dimissioni"
    - "non ha? accetta|accettato|accoglie|accolto .. dimissioni"
    - "dimissioni .. respinte|rifiutate"
    - "dimissioni non accettate|accolte"
    - "si dimette ,? ma <club>|il_club|la_società|il_presidente non? accetta|respinge|rifiuta|dice_no"
  retractions:
    - "[ritira] l'|le|le_sue|le_proprie? [fine]"
    - "[fine] .. ritirate|revocato|revocate|annullato|rientrato|rientrate"
  threats:
    - "rischia|rischio .. esonero|panchina|posto"
    - "panchina .. a_rischio|in_bilico|traballa|traballante|scotta|bollente|appesa"
    - "<person> .. traballa|in_bilico|a_rischio|in_discussione|sulla_graticola|ultima_spiaggia|appeso_a_un_filo"
    - "si gioca .. panchina|posto"
    - "valuta|medita|ipotesi|spettro|aria_di .. [fine]"
    - "ultimatum|ultima_chance|ultima_chiamata|ultima_spiaggia a|ad|per .. <person>"
    - "fiducia a tempo"
    - "chiede|chiedono|invoca|invocano .. [fine]|testa"
  holding_on:
    - "non si|mi dimette|dimetto|dimetterà|dimetterò"
    - "non intende|vuole dimettersi"
  reprieves:
    - "evita|scampa|evitato|scongiura|scongiurato .. esonero"
    - "esonero .. scongiurato|evitato|rinviato|rimandato"
    - "salva|salvato|conserva|mantiene la|il panchina|posto"
    - "panchina .. salva"
    - "<person> è|viene? confermato|riconfermato [guida]"
    - "<person> resta|rimane|resterà|rimarrà [guida]"
    - "conferma|confermata|ribadisce|ribadita|rinnova|rinnovata la? fiducia"

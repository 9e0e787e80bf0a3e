# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
  same: ["stesso", "stessa", "medesimo", "medesima", "identico", "identica", "analogo", "analoga", "simile"]
  lot: ["discorso", "sorte", "destino", "copione", "situazione", "percorso", "strada", "scelta", "epilogo", "risposta", "cosa"]
ellipses:
  likewise:
    - "[same] [lot] vale|è_toccata? anche|pure? per|a|da|al|alla .. [name]"
    - "[lot] [same] anche|pure? per .. [name]"
    - "stesso|altrettanto vale|dicasi anche? per|di .. [name]"
    - "stesso|altrettanto ha fatto anche|oggi|ieri|poi? [name]"
    - "[name] ha fatto altrettanto|lo_stesso .|,"
    - "idem per? [name]"
    - "imitato|imitata .. da|dal|dalla .. [name]"
    - "nella stessa situazione .. [name]"
    - "così come [name] .|e"
    - "e nemmeno|neppure|neanche [name] ."
  alike:
    - "come|così_come|al_pari_di|al_pari_del|al_pari_della [name] ,"
  unlike:
    - "a differenza di .. <person> ,|."
    - "al contrario di .. <person> ,|."
  same_club:
    - "il|suo|al|del|sul compagno di_squadra|di_club|di_reparto? <person>"
    - "<person> , suo compagno di squadra"
    - "dallo stesso club .. <person>"

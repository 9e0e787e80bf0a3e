# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  notizia: ["notizia", "notizie", "indiscrezione", "indiscrezioni", "voce", "voci", "articolo", "titolo", "scoop", "ricostruzione", "anticipazione"]
  detto: ["scritto", "riportato", "riportata", "riportate", "pubblicato", "pubblicata", "pubblicate", "affermato", "sostenuto", "riferito", "lanciata", "lanciate", "diffusa", "diffuse"]
  di: ["di", "de", "del", "della", "dell'", "dello"]
  da: ["da", "dal", "dalla", "dall'", "dallo", "su", "sul", "sulla"]
  riprende: ["conferma", "confermano", "confermando", "rilancia", "rilanciando", "riprende", "riprendendo", "cita", "citando", "riporta", "sulla base di", "sulla scorta di", "basandosi su", "rifacendosi a"]
  svelato: ["anticipato", "anticipata", "svelato", "svelata", "rivelato", "rivelata", "lanciato", "lanciata"]
credits:
  stories:
    - "[notizia] [di] <outlet>"
    - "[detto] ieri|oggi|stamattina? [da] <outlet>"
    - "smentisce|smentiscono|smentito <outlet>"
  citations:
    - "secondo|stando|come|base|da|questo|è .. [detto] ieri|oggi|stamattina? [da] <outlet>"
    - "secondo|stando|base|in|nell' .. [notizia] [di] <outlet>"
    - "secondo|stando|base .. [notizia] [detto] [da] <outlet>"
    - "smentita|smentite [detto] [da] <outlet>"
  refuting:
    - "smentisce|smentiscono|smentito|smentita|smentite|smentire|nega|negano|negato|bolla|bollato|infondato|infondata|infondate|falsa|false"
    - "contrariamente|nonostante"
    - "a differenza|dispetto"
    - "al contrario di"
  untrue:
    - "è|sono .. infondato|infondata|infondate|falso|falsa|false|smentito|smentita|smentite"
    - "non trova|trovano conferme|conferma|riscontri|riscontro"
    - "priva|prive|privo di fondamento"
  origins:
    - "[riprende] .. [notizia] [di] <outlet>"
    - "[riprende] .. [detto]|data .. da|dal|dalla|dall'|dallo <outlet>"
    - "<outlet> cita|rilancia|riprende <outlet>"
    - "[svelato] .. da|dal|dalla|dall'|dallo <outlet>"
    - "[detto]|parlato|data per primo|prima|primi [da]? <outlet>"
    - "primo|prima|primi a .. stato|stata|stati <outlet>"
    - "<outlet> aveva|ha anticipato"

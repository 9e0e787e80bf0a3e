# A club, a town or a person that a text only names beside one of these has no part in a move. "a|b" is either word.
before_clubs:
  - "nato|nata|vive|abita|residente|nasce a|ad"
  - "originario|originaria|nativo|nativa di"
  - "vacanza|vacanze|ferie a|ad"
  - "tifoso|tifosa del|della|dell'|dello"
  - "fratello|padre|figlio|gemello|papà gioca|giocava|milita nel|nella|nell'|al|alla|all'"
  - "trasferta di|a"
  - "doppietta|tripletta|gol|rete|poker al|alla|all'|allo|contro"
  - "partita|gara|match|amichevole|sconfitta|vittoria|pareggio|successo|casa|segno|segnato contro"
  - "sconfitta|pareggio con"
before_people:
  - "sponsor"
  - "paragonato|paragonata a|ad"
  - "paragone|paragoni con"
  - "idolo è|era"
  - "ispira|ispirato a|ad"

# Forms and sums of another deal, told beside this one.
lists:
  circa: ["circa", "quasi", "oltre", "ben", "appena", "solo", "più di", "fino a"]
  gratis: ["a zero", "a parametro zero", "a costo zero", "da svincolato", "da svincolata", "gratis"]
  potrà: ["può", "potrà", "potrebbe", "rischia di", "avrebbe potuto"]
  andare: ["partire", "liberarsi", "andare", "andarsene", "lasciare", "salutare"]
  andrà: ["si libera", "si libererà", "si libererebbe", "partirebbe", "andrebbe via", "sarebbe partito", "sarebbe andato", "si sarebbe liberato"]
  partito: ["partito", "partita", "andato", "andata", "ceduto", "ceduta", "venduto", "venduta", "passato", "passata", "finito", "perso", "lasciato", "liberatosi"]
  addio: ["addio", "partenza", "cessione", "uscita", "vendita"]
  sostituire: ["sostituire", "sostituisce", "sostituirà", "rimpiazzare", "sostituto di", "erede di", "posto di", "lasciato da"]
  compra: ["acquista", "compra", "acquistato", "comprato", "acquistare", "comprare", "prende", "preso", "prendere", "ingaggia", "chiude per", "chiuso per"]
  arrivato: ["arrivato", "arrivata", "approdato", "approdata", "giunto", "giunta", "preso", "presa", "sbarcato"]
  prima: ["a <date>", "nel <date>", "la scorsa estate", "l' estate scorsa", "lo scorso anno", "l' anno scorso", "<length> fa", "un anno fa", "la scorsa stagione", "nella scorsa stagione", "in inverno"]
  club: ["dal <club>", "dalla <club>", "dall' <club>", "al <club>", "alla <club>", "all' <club>", "a <club>"]
  incassa: ["incassa", "incasserà", "incasserebbe", "incassare", "guadagna", "guadagnerà", "riceve", "riceverà"]
  quota: ["rivendita", "futura rivendita", "solidarietà"]
forms:
  later_frees:
    - "[potrà] [andare] .. [gratis]"
    - "[andrà] .. [gratis]"
    - "si sarebbe svincolato|svincolata"
    - "sarà|sarebbe|diventerà|diventerebbe uno|un? svincolato|svincolata|parametro_zero"
  payments:
    - "paga|pagato|pagherà|versa al <club> [circa]? <money>"
    - "<person> subito? per [circa]? <money>"
    - "<money> al_<club>|più_bonus? per il|l'? [position]? <person>|cartellino"
  no_payments:
    - "aspetta|aspettare|aspetterà|attendere|attenderà|precontratto"
    - "alla firma"
    - "di ingaggio"
    - "contratto|ingaggio|stipendio|biennale|triennale|quadriennale|quinquennale .. da <money>"
  buyouts:
    - "<club> riscatta"
    - "ha|hanno|stato|stata riscattato|riscattata"
    - "vuole|deciso_di riscattare|riscattarlo"
    - "esercita|esercitato il|l' diritto|riscatto|opzione"
    - "tutto|tutta del|della|dell' <club>"
    - "a titolo definitivo"
  old_loans:
    - "[arrivato] [club]? [prima] .. prestito"
    - "[arrivato] .. in prestito [club]? [prima]"
    - "era|dopo_essere stato|stata? [arrivato] .. prestito"
    - "[arrivato] .. in prestito .. riscatto , <person> è|sarà|verrà stato|stata? riscattato|riscattata"
    - "riscatta|riscattare|riscattato .. <person> , [arrivato]? .. in prestito"
  later_loans:
    - "[compra] .. <person> dal_<club>? ,? e|ma lo|la manda|manderà|gira|girerà .. prestito"
    - "[compra] .. <person> dal_<club>? ,? per|e poi? mandarlo|girarlo|mandarla|girarla .. prestito"
    - "[compra] .. <person> dal_<club>? , che poi|subito andrà|sarà|verrà .. prestito"
    - "[compra] .. <person> dal_<club>? ,|: che? andrà|sarà|verrà poi|subito .. prestito"
  replaced:
    - "[sostituire] .. <person> ,? che? è|ha|se_n'_è? stato|appena? [partito] .. [gratis]"
    - "[sostituire] .. <person> ,? che? è|ha? stato|appena? [partito] .. per [circa]? <money>"
    - "dopo l'|la [addio] di <person> [club]? [gratis]|per_<money>"
    - "dopo l'|la [addio] [gratis]|da_<money> di <person>"
    - "dopo aver perso|ceduto|venduto <person> [club]? [gratis]|per_<money>"
  shares:
    - "<club> [incassa] [circa]? <money> dal|dalla|per|col .. <person> dal|dalla|dall' <club> al|alla|all' <club>"
terms:
  no_deals:
    # The form is left open.
    - "prestito secco? o|oppure un|l'|una|la? acquisto|cessione? a? titolo? definitivo|definitiva"
    - "prestito secco? o|oppure un|l'|una|la? acquisto|cessione"
    - "a? titolo? definitivo|definitiva o|oppure in|un|il? prestito"
  no_fees:
    # A third club's share.
    - "<money> grazie_alla|grazie_al|dalla|dal|per_la|per_il|come percentuale|<percent>|clausola|contributo|meccanismo sulla|di|della [quota]"
    - "percentuale sulla [quota] .. frutta|frutterà|porta|porterà|vale .. <money>"

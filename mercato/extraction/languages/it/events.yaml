# Words that stand for a step of a transfer. The keys are those of English; see there. Of this language's own:
#   preps         a preposition's role -> the part of what it governs, where the frame says otherwise
#   unaccusative  built with "essere" in the active: its participle is no passive
- name: sign
  frame: acquire
  core: done
  bare: interest
  patterns:
    - "{esercitare} il|l' diritto|opzione di riscatto"
    - "{esercitare} il riscatto"
    - "{chiudere} .. colpo"
    - "{mettere} le mani su|sul|sullo|sulla|sull'"
    - "{bruciare} .. concorrenza per"
    - "{strappare} alla|ai|al|all' concorrenza"
    - "{acquistare}"
    - "{comprare}"
    - "{ingaggiare}"
    - "{tesserare}"
    - "{prelevare}"
    - "{prendere}"
    - "{rilevare}"
    - "{reclutare}"
    - "{arruolare}"
    - "{strappare}"
    - "{assicurarsi}"
    - "{aggiudicarsi}"
    - "{garantirsi}"
    - "si {assicurare.third}|{assicurare.past}|{garantire.third}|{aggiudicare.third}|{assicurare.future}|{aggiudicare.future}"
    - "si è assicurato|assicurata|aggiudicato|aggiudicata|garantito|garantita"
    - "{accogliere}"
    - "{abbracciare}"
    - "{riabbracciare}"
    - "{riscattare}"
    - "{piazzare} .. colpo"
    - "{mettere} le mani su|sul|sulla|sull'"
    - "ha|hanno|avrebbe messo le mani su|sul|sulla|sull'"
    - "{portare} a casa"
    - "{portare} a termine|compimento .. acquisto"
    - "{riavere}"
    - "{pescare}"
    - "{tesserare}"
    - "{averlo}"
    - "avere .. con_sé|in_rosa"
    - "{portare.inf} a|in|al|alla"
    - "nuovo|nuova acquisto|rinforzo|colpo di|del|della|dell'"
    - "{acquisire} .. prestazioni|diritti|cartellino|titolo"
    - "{acquisire} .. prestazioni sportive|diritti di|del|dello|dell'"
    - "{acquisire}"
    - "aver|avere acquisito|acquistato|ingaggiato|tesserato|prelevato .. prestazioni sportive? di|del"
    - "{comunicare} .. acquisito|acquisizione .. prestazioni|diritti di|del"
    - "{mettere} a segno .. colpo"
    - "{chiudere.pp} il colpo"
    - "{regalare}|{regalarsi}"
    - "si {regalare}"
    - "{accaparrarsi}"
    - "si {accaparrare}"
    - "si è|sono accaparrato|accaparrata|accaparrati|preso|presa|regalato|regalata"
    - "{portare.pp} a|in|al|alla casa?"
    - "{battere} .. concorrenza per"
    - "{riprendere.inf}"
    - "riprende|riprendono|ripreso"
# "soffiare X al Milan": who loses him is no buyer.
- name: snatch
  frame: acquire
  core: done
  bare: interest
  preps: {goal: seller}
  patterns: ["{soffiare}"]
- name: entrust
  frame: acquire
  core: done
  bare: interest
  role: coach
  preps: {goal: player, of: buyer}
  patterns: ["{affidare} la guida|panchina|squadra|conduzione", "{affidare} la guida|panchina|squadra|conduzione .. a|ad|al", "affidarsi a|ad|al", "si {affidare} a|ad|al", "si è affidato|affidata a|ad|al"]
- name: entrust_to
  frame: acquire
  core: done
  bare: interest
  role: coach
  preps: {goal: player, of: buyer}
  behind: ["conduzione", "panchina", "tecnica"]
  patterns: ["{affidare} a|ad|al"]
- name: hire
  frame: acquire
  core: done
  bare: interest
  role: coach
  patterns: ["{nominare}", "{affidare} la panchina a|ad|al|alla", "{scegliere} .. come .. allenatore|tecnico", "{annunciare} .. come .. allenatore|tecnico"]
- name: signing
  frame: acquire
  core: done
  bare: interest
  noun: true
  preps: {source: seller, of: "player|buyer"}
  patterns: ["acquisto|acquisti|ingaggio|arrivo|tesseramento|firma|operazione|affare|colpo di|del|della|dell'|per", "operazione|affare", "colpo", "acquisto|arrivo|tesseramento", "riscatto di|del|dell'"]
- name: arrival
  frame: join
  core: done
  bare: interest
  noun: true
  patterns: ["arrivo|approdo|trasferimento|ritorno|passaggio|trasloco|sbarco|approdo|rientro", "trasferimento di|del|dell'|dello", "passaggio di|del|dell'|dello", "ritorno di|del|dell'|dello", "approdo di|del|dell'|dello", "prestito di|del|dell'|dello", "destinazione", "nuova|prossima avventura", "prossima tappa", "possibile|probabile approdo|ritorno|arrivo"]
- name: want
  frame: pursue
  core: interest
  governs: plan
  patterns:
    - "si {cautelare}|{tutelare} con"
    - "{cautelarsi}|{tutelarsi} con"
    - "{puntare} tutto su|sul|sulla|sull'"
    - "{tentare} .. colpo|colpaccio"
    - "{provare} .. colpo|colpaccio"
    - "{andare} avanti con|su|per"
    - "{tenere} gli occhi su|sul|sullo|sulla|sull'"
    - "{tenere} sott' occhio"
    - "{spostare} .. mirino|obiettivo|attenzione su|sul|sullo|sulla|sull'"
    - "{mettere} .. freccia per"
    - "{mettere} .. freccia"
    - "{caldeggiare}"
    - "{vagliare}"
    - "{coltivare} il_sogno|l'_idea|la_pista"
    - "{coltivare} .. sogno|idea|suggestione"
    - "{accarezzare} .. sogno|idea|ipotesi"
    - "{cullare} .. sogno|idea"
    - "{seguire} da vicino|tempo"
    - "{marcare} stretto"
    - "{drizzare} le antenne|orecchie per|su|sul|sullo|sulla|sull'"
    - "{drizzare} le antenne"
    - "{fare} follie per"
    - "{vedere.cond} bene|volentieri"
    - "{vedere.cond} di buon occhio"
    - "{fiutare} l'occasione"
    - "{fiutare} .. occasione"
    - "{rivolgersi} a|ad|al|allo|alla|all'"
    - "{dirottare} .. su|sul|sullo|sulla|sull'"
    - "{ripiegare} su|sul|sullo|sulla|sull'"
    - "{buttarsi}|{lanciarsi} su|sul|sullo|sulla|sull'"
    - "si {lanciare}|{buttare}|{fiondare} su|sul|sullo|sulla|sull'"
    - "si è|sono lanciato|lanciata|buttato|buttata|fiondato|fiondata|inserito|inserita|affacciato|affacciata su|sul|sullo|sulla|sull'|per"
    - "si è|sono inserito|inserita|inseriti anche? su|sul|sullo|sulla|sull'|per|nella"
    - "si è iscritto|iscritta|iscritti alla corsa|asta per"
    - "{iscriversi} alla corsa|asta per"
    - "{passare} al piano B"
    - "in pole c' è"
    - "in forte pressing"
    - "in forte pressing su|sul|sullo|sulla|sull'|per"
    - "in agguato c' è"
    - "sullo sfondo resta|restano|rimane|rimangono"
    - "{riaccendere} .. interesse|pista|fiamma per"
    - "ritorno di fiamma per"
    - "{tornare} d' attualità|attualità|moda|auge|prepotente"
    - "{prendere} quota"
    - "{avere} un debole per"
    - "{tenere} calda|viva|aperta la pista"
    - "{sognare} in grande"
    - "{spendersi} per"
    - "in pressing"
    - "si {limitare} a osservare|monitorare|guardare"
    - "{guardarsi} intorno"
    - "{fare} .. pensierino"
    - "{metterci} gli occhi"
    - "{puntare} .. mirino su|sul|sullo|sulla|sull'"
    - "{puntare} gli occhi|fari|riflettori su|sul|sullo|sulla|sull'"
    - "{riabbracciare.cond}"
    - "{proporsi} per"
    - "{volere}"
    - "{desiderare}"
    - "{sognare}"
    - "{sognare} di"
    - "{sperare} di"
    - "{sperare} in"
    - "{sperare}"
    - "{puntare}"
    - "{puntare} a|su|sul|sullo|sulla|sull'"
    - "{puntare} con decisione|forza su|sul|sulla|sull'"
    - "{cercare}"
    - "{cercare} di"
    - "{tentare} di|il|la|l'"
    - "{tentare}"
    - "{provare} a"
    - "{provare} per"
    - "{pensare} a|ad|al|allo|alla|all'|anche"
    - "{pensare}"
    - "{pensare} di"
    - "{guardare} a|ad|al|allo|alla|all'"
    - "{guardare} con interesse|attenzione a|ad|al|all'|alla"
    - "{valutare}"
    - "{valutare} di|l'|il|la"
    - "{valutare} .. profilo|idea|possibilità|ipotesi|nome di"
    - "{studiare}"
    - "{studiare} .. colpo|mossa|offerta|assalto"
    - "{seguire}"
    - "{seguire} .. situazione"
    - "{seguire} con attenzione|interesse"
    - "{monitorare}"
    - "{monitorare} .. situazione"
    - "{osservare}"
    - "{visionare}"
    - "{apprezzare}"
    - "{gradire}"
    - "{stimare}"
    - "{ammirare}"
    - "{corteggiare}"
    - "{inseguire}"
    - "{adocchiare}"
    - "{individuare}"
    - "{individuare} in"
    - "{mettere} .. nel mirino|radar"
    - "{mettere} gli occhi su|sul|sullo|sulla|sull'|addosso"
    - "occhi|fari|riflettori puntati? su|sul|sullo|sulla|sull'"
    - "occhi|mirino su|sul|sulla|sull'"
    - "{mettere} .. in cima alla lista|propria"
    - "{mettere} .. in lista"
    - "{tenere} d' occhio"
    - "{tenere} in considerazione"
    - "{tenere} sotto osservazione|controllo"
    - "{prendere} in considerazione"
    - "{strizzare} l' occhio a|al|alla|all'"
    - "{ragionare} su|sul|sulla|sull'"
    - "{riflettere} su|sul|sulla|sull'"
    - "{lavorare} per|a|al|su|sul"
    - "al lavoro per"
    - "{insistere} per|su|sul|sulla|sull'"
    - "{insistere}"
    - "{spingere} per"
    - "{spingere}"
    - "{accelerare} per"
    - "{pressare}|{premere} per"
    - "in pressing su|sul|sulla|sull'|per"
    - "pressing per|su|sul|sulla|sull'"
    - "in pole per|position"
    - "in pole position per"
    - "in pole"
    - "{stare} davanti|avanti"
    - "in prima fila"
    - "favorito|favorita|favoriti|favorite per"
    - "in corsa|lizza per"
    - "in corsa|lizza"
    - "in vantaggio per|su|nella"
    - "in prima fila per?"
    - "sulle tracce|orme di|del|dello|della|dell'"
    - "sulle tracce"
    - "alla finestra per?"
    - "alla finestra"
    - "alla ricerca di"
    - "a caccia di"
    - "interessato|interessata|interessati|interessate"
    - "interessato|interessata|interessati|interessate a|ad|al|allo|alla|all'"
    - "{interessarsi}|{informarsi} a|al|su|sul"
    - "{concentrare} .. su|sul|sulla|sull'"
    - "{orientare} .. su|verso"
    - "{virare} su|sul|sulla|sull'"
    - "{scommettere} su|sul|sulla|sull'"
    - "{fiondarsi}|{tuffarsi} su|sul|sulla"
    - "{piombare} su|sul|sulla|sull'"
    - "piombato|piombata|piombati su|sul|sulla|sull'"
    - "si {muovere} per|su|sul|sulla|sull'"
    - "{muoversi} per|su|sul"
    - "si è|sono mosso|mossa|mossi|mosse per|su|sul|sulla|sull'"
    - "si è|sono mosso|mossa|mossi|mosse anche?"
    - "mosso|mossa|mossi|mosse"
    - "si è|sono rifatto|rifatta fatto|fatta viva|vivo|sotto|avanti .. per"
    - "si è fatto|fatta avanti|viva|sotto"
    - "si è fatta avanti"
    - "si sono fatti|fatte avanti|vivi|sotto"
    - "si è rifatta viva"
    - "{tornare} alla carica|all'assalto per|su"
    - "{tornare} alla carica|assalto"
    - "{tornare} all' assalto per?"
    - "{preparare}"
    - "{preparare} .. assalto|affondo|offerta|colpo|rilancio per|a|all'|al"
    - "{preparare} .. assalto|affondo|offerta|rilancio"
    - "pronto|pronta|pronti|pronte a|ad|all'|al|per"
    - "pronto|pronta|pronti|pronte"
    - "disposto|disposta|disposti|disposte a|ad"
    - "intenzionato|intenzionata|intenzionati a|ad"
    - "{avere} intenzione di"
    - "{intendere}"
    - "deciso|decisa|decisi a|ad"
    - "{decidere} di"
    - "{programmare}"
    - "{pianificare}"
    - "{mirare} a"
    - "{ambire} a"
    - "{sondare}"
    - "{sfidare} .. per"
    - "{contendere}|{contendersi}"
    - "si {contendere}"
    - "sfida|duello|derby|asta|corsa|bagarre|lotta per"
    - "{inserirsi} .. corsa per?"
    - "si {inserire} .. corsa per?"
    - "{avere} .. in cima alla lista"
    - "{riprovare}|riprovarci"
    - "{aspettare}"
    - "{attendere}"
    - "{sponsorizzare}"
    - "{prendere} in esame"
    - "{mostrare}|{manifestare}|{esprimere}|{nutrire} .. interesse per"
    - "{mostrare}|{manifestare}|{esprimere}|{nutrire} .. interesse"
    - "{chiamare}"
    - "{affondare} .. colpo per?"
    - "{volere} .. a tutti i costi"
    - "{richiedere}"
    - "{avere} bisogno di"
    - "servirebbe|serve a|al|alla"
    - "{bloccare.third}|{bloccare.inf}|{bloccare.future}"
    - "non {perdere} di vista"
    - "{fare} sul serio per|con"
    - "{fare} all-in su|per"
    - "{fare} un pensiero|pensierino|sondaggio su|per|sul"
    - "{spingere} sull'acceleratore per"
    - "{premere} sull'acceleratore per"
    - "{lavorare} sotto traccia per|a"
    - "{lavorare} .. colpo|arrivo|acquisto|ritorno di|del|dell'"
    - "{tenere} vivo|viva|calda|aperta .. pista|contatti|interesse|per"
    - "non {mollare} la presa|pista? per|su|sul"
    - "non {mollare.third}"
    - "{rilanciare} la sfida per|a"
    - "{affondare} per|su"
    - "{andare} forte|dritto|decisa|deciso su|per"
    - "{andare} all'assalto di|del|per"
    - "{andare} alla carica per|di|del"
    - "{andare} a caccia di"
    - "{andare} su|sul|sulla|sull'"
    - "va su|sul|sulla|sull'"
    - "{corteggiare} da tempo"
    - "{avere} .. nel mirino|radar|taccuino|lista|agenda"
    - "{mettere} in lista|agenda|cima"
    - "{mettere} .. in agenda"
    - "{chiedere} .. acquisto|arrivo|rinforzo di|del|dell'"
    - "{chiedere} come rinforzo"
    - "{spingere} per avere|portare"
    - "{sondare} .. disponibilità|terreno"
    - "{strizzare} l'occhio a|ad|al"
    - "{fare} la corte a|al"
    - "{fare} spesa|shopping"
    - "{fiutare} l'_affare|il_colpo"
    - "{fiutare} l'affare"
    - "{scatenarsi} per"
    - "{scatenare} per|su"
    - "{accendersi} per"
    - "{duellare}|{battagliare} per"
    - "in agguato"
    - "in agguato per|su"
    - "alla porta"
    - "alla porta di|del"
    - "pronto|pronta|pronti a tutto per"
    - "pronto l'assalto|affondo a|ad|al|per"
    - "assalto a|ad|al|alla|all'|per"
    - "tentato|tentata|tentati da|dall'|dal|dalla"
    - "innamorato|innamorata|innamorati di|del|dell'"
    - "stregato|stregata|stregati da|dal|dall'"
    - "obiettivo dichiarato|numero_uno|principale|prioritario"
    - "pallino"
    - "in cima ai_desideri|ai_pensieri|alla_lista"
    - "si è|sono informato|informata|informati|informate su|sul|per|di|del"
    - "si {informare} su|sul|per|di"
    - "ci {provare} per|con"
    - "ci {riprovare} per|con"
    - "ci {pensare}"
    - "ci ha|hanno|aveva|avevano pensato|provato|riprovato"
    - "{provarci}"
    - "{provarci} per|con"
    - "{puntare} forte|dritto|decisa|tutto su|sul|sulla|sull'"
    - "{mettersi} sulle tracce di|del"
    - "si è|sono messo|messa|messi sulle tracce di|del|dello|dell'"
    - "spunta|spuntano|rispunta anche?"
    - "{spuntare} anche?"
    - "{tornare} di moda"
    - "{tornare} su|sul"
    - "pista|idea|ipotesi calda|concreta|viva|aperta|percorribile per"
    - "calda la pista"
    - "{prendere} quota|corpo l'_ipotesi|la_pista|l'_idea|la_candidatura di|del?"
    - "{valutare} anche? .. opzione|alternative|ingaggio|acquisto"
    - "c'è anche?"
    - "ci sono anche?"
    - "ci sarebbe anche?"
    - "ci sarebbero anche?"
    - "{piazzare} il colpo|l'affondo"
    - "si è|era|erano|sarebbe|sono|sarebbero fatto|fatta|fatti|fatte avanti|sotto|vivo|viva|vivi per?"
    - "si è|era|erano|sono|sarebbe mosso|mossa|mossi|mosse per|su|sul|anche?"
    - "{inserire} nella lista"
- name: interest
  frame: interest
  core: interest
  noun: true
  governs: plan
  preps: {of: "player|buyer", for: "player|buyer"}
  patterns: ["interesse|interessamento|interessi", "interesse|interessamento per|nei|verso", "interesse di|del|della|dell'|dello", "gradimento|ammirazione per", "tentativo per|di", "assalto a|ad|al|alla|all'|per", "nuovo? assalto", "idea|ipotesi|pista|suggestione|tentazione|obiettivo", "idea|ipotesi|pista|suggestione|tentazione|nome|profilo|obiettivo di|per", "primo|vero|grande|principale obiettivo di|del|della|dell'", "piano|strategia per", "estimatori|estimatore", "apprezzamento|apprezzamenti per", "candidatura di|del|dello|dell'", "inserimento di|del|dello|della|dell'", "inserimento", "corteggiamento|corteggiamenti", "corteggiamento a|ad|al|all'|di|del|dell'", "attenzioni di|del|dello|della|dell'|dei", "soluzione low cost", "soluzione", "piano b", "prima scelta", "gradimento", "in ascesa .. quotazioni di|del|dell'", "quotazioni di|del|dell'", "sirene da|dal|dalla|dall'", "avance|avances", "avance|avances di|del|dello|della|dell'|per", "timido|nuovo|ultimo|primo tentativo", "tentativo di|del|dello|della|dell'", "tentativo"]
- name: dream
  frame: pursue
  core: interest
  governs: plan
  subject: player
  patterns: ["sogno|desiderio|volontà|voglia di", "sogno|desiderio|volontà|preferenza"]
- name: may
  frame: none
  governs: can
  patterns: ["può|possono|potrebbe|potrebbero|potrà|potranno|poteva|potevano|possa|possano|potesse", "possibilità|chance di", "potrebbe|può|potrebbero|possono anche|ancora|già|presto|davvero", "in grado di", "candidato|candidata|candidati a", "libero di", "{rischiare} di", "deve|devono|doveva"]
- name: will
  frame: none
  governs: sure
  patterns: ["dovrebbe|dovrebbero", "sarà|saranno|verrà|verranno", "destinato|destinata|destinati a|ad|al|alla|all'", "pronto|pronta a diventare", "prossimo|prossima|prossimi a", "atteso|attesa|attesi per|a|in", "{stare.future} per", "avviato|avviata verso"]
- name: near
  frame: none
  governs: near
  patterns: ["sta|stanno|starebbe|starebbero|stava per", "in procinto di", "sul punto di", "in dirittura d'? arrivo", "ai dettagli", "vicino|vicina|vicini|vicine|vicinissimo|vicinissima|vicinissimi a chiudere|definire|cedere", "a un passo dal|dalla|dall' chiudere|definire|firma|chiusura", "{limare} .. dettagli", "{definire} .. dettagli", "{sistemare} .. dettagli", "a ore", "in chiusura", "{limare} .. ultimi dettagli", "ormai ai dettagli", "alle battute finali|conclusive", "alle firme", "in rampa di lancio"]
- name: near_club
  frame: join
  core: advanced
  bare: advanced
  governs: near
  unaccusative: true
  preps: {source: buyer, goal: buyer, partner: buyer, place: buyer}
  patterns: ["a un passo", "ad un passo", "a un passo da|dal|dallo|dalla|dall'|dai", "ad un passo da|dal|dallo|dalla|dall'|dai", "a due passi dal|dalla|dall'", "vicino|vicina|vicini|vicine|vicinissimo|vicinissima|vicinissimi", "vicino|vicina|vicini|vicine|vicinissimo|vicinissima|vicinissimi a|ad|al|allo|alla|all'|ai", "sempre più vicino|vicina|vicini a|ad|al|allo|alla|all'|ai", "sempre più verso", "a un soffio dal|dalla|dall'", "{avvicinarsi} a|al|alla|all'|allo", "si {avvicinare} a|al|alla|all'|allo|ai", "vicino|vicina al ritorno|trasferimento|passaggio", "in arrivo", "in arrivo da|dal|dalla|dall'", "{essere.future} di|del|dello|della|dell'", "{essere.future} un? nuovo? giocatore|calciatore|centravanti|portiere|difensore|attaccante|centrocampista|allenatore di|del|dello|della|dell'", "{diventare.future} un? nuovo? giocatore|calciatore|allenatore di|del|dello|della|dell'", "{essere.future} il|un nuovo allenatore|tecnico|giocatore di|del|dello|della|dell'", "{diventare.inf} un giocatore|calciatore di|del|dello|della|dell'", "promesso sposo di|del|della|dell'", "il prossimo allenatore|tecnico di|del|della|dell'", "{giocare.future} in|nel|nella|con|al|alla", "{vestire.future} la maglia di|del|della|dell'", "in arrivo a|al|alla|all'|in", "ormai a un passo da|dal|dalla|dall'", "ormai vicino|vicina a|ad|al|alla|all'", "{essere.future} presto|ufficialmente un? giocatore|calciatore di|del|della|dell'", "verso il|la|l'|lo ritorno|trasferimento|firma a|al|alla|con", "destinato|destinata|destinati a|ad|al|allo|alla|all'", "promesso|promessa sposo|sposa di|del|della|dell'", "{vestire.future} bianconero|rossonero|nerazzurro|giallorosso|azzurro|viola|biancoceleste|granata|rossoblù", "in volo per|verso", "atteso|attesa a|in|oggi|domani|nelle .. per le? firma|visite?", "{ripartire.future} da|dal|dalla|dall'", "a un passo anche? da|dal|dalla|dall'", "vicino|vicina|vicini anche? a|al|alla|all'", "{abbracciare.future}", "pronto|pronta|pronti a diventare un? nuovo? giocatore|calciatore|allenatore di|del|dello|della|dell'", "pronto|pronta a vestire la maglia di|del|dello|della|dell'", "pronto|pronta a firmare con|per", "pronto|pronta a trasferirsi|sbarcare|volare a|al|alla|all'|in", "a un soffio da|dal|dalla|dall'", "a pochi passi da|dal|dalla|dall'", "promesso sposo", "a un tiro di schioppo da|dal", "con un piede e mezzo a|al|alla|all'|in", "con un piede a|al|alla|all'|in", "{legarsi.future}|{accasarsi.inf} a|al|alla|all'", "si {legare.future}|{accasare.future}|{trasferire.future}|{unire.future} a|ad|al|allo|alla|all'", "{sbarcare.future}|{approdare.future}|{arrivare.future} a|ad|al|allo|alla|all'|in", "{diventare.future} un? nuovo? giocatore|calciatore|attaccante|difensore|centrocampista|portiere|allenatore di|del|dello|della|dell'", "{giocare.future} a|ad|al|alla|all'|nel|nella|nell'|con"]
- name: now_of
  frame: join
  core: done
  bare: done
  unaccusative: true
  preps: {of: buyer}
  patterns: ["è un nuovo? giocatore|calciatore|portiere|difensore|centrocampista|attaccante di|del|dello|della|dell'", "è il nuovo allenatore|tecnico|giocatore|centravanti|portiere|attaccante di|del|dello|della|dell'", "nuovo allenatore|tecnico|giocatore|calciatore di|del|dello|della|dell'", "è ufficialmente|ufficiale un? nuovo? giocatore? di|del|dello|della|dell'", "è ufficialmente|ufficiale un nuovo? giocatore|calciatore|portiere|difensore|attaccante|centrocampista|esterno di|del|dello|della|dell'", "è ufficialmente|ufficiale|già|ora un? nuovo? giocatore|calciatore|portiere|difensore|attaccante|centrocampista|esterno di|del|dello|della|dell'", "è a tutti gli effetti un? nuovo? giocatore|calciatore di|del|della|dell'", "diventa ufficialmente|definitivamente? un? giocatore|calciatore di|del|della|dell'", "è diventato|diventata un? nuovo? giocatore|calciatore|allenatore|tecnico di|del|dello|della|dell'", "nuovo|nuova portiere|difensore|centrocampista|attaccante|esterno|rinforzo|colpo|innesto|volto di|del|dello|della|dell'", "è tutto|tutta di|del|dello|della|dell'", "è di|del|dello|della|dell'"]
- name: as_good_as
  frame: join
  core: agreed
  bare: agreed
  unaccusative: true
  preps: {of: buyer, partner: buyer}
  patterns: ["è virtualmente|praticamente un? nuovo? giocatore|calciatore? di|del|dello|della|dell'", "è di fatto un? nuovo? giocatore|calciatore? di|del|dello|della|dell'", "può considerarsi|ritenersi|dirsi un? nuovo? giocatore|calciatore di|del|dello|della|dell'", "{sbarcare.pp}|{arrivare.pp}|atterrato a|in <city> per firmare con|col"]
- name: talks_to
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {goal: any, of: any, source: any}
  patterns:
    - "approccio|approcci"
    - "primo|primi|nuovo|nuovi approccio|approcci|abboccamento|abboccamenti|contatto|contatti|colloquio|sondaggio|sondaggi"
    - "abboccamenti"
    - "primi abboccamenti"
    - "telefonata|telefonate|chiacchierata|chiacchierate|faccia a faccia"
    - "{avere.third} .. colloquio|incontro|contatto con|col|per"
    - "{prendere} contatto|contatti con|col|per"
    - "{chiedere} lumi"
    - "{chiedere} lumi|notizie su|sul|per|di"
    - "fumata grigia|interlocutoria|nera"
    - "fumata grigia|interlocutoria|nera per|tra|con|col"
    - "{alzare} .. telefono|cornetta per"
    - "{impostare.pp} .. prestito|affare|operazione|scambio"
    - "{intavolare} .. discorso|trattativa|negoziato"
    - "{parlare.pp} con .. agenti|entourage|procuratore"
    - "{imbastire} .. operazione|trattativa|scambio|affare per|con|col"
    - "{approfondire} .. discorsi|contatti|trattativa|discorso|pista"
    - "{approfondire} .. discorsi|contatti|discorso per|con|col"
    - "contatti in corso|partiti|avviati|frequenti|costanti|continui"
    - "contatti in corso|partiti|avviati|frequenti|costanti|continui con|col|per|tra|fra"
    - "contatti .. già? partiti|avviati"
    - "trattativa|operazione impostata|imbastita|avviata|aperta|calda"
    - "in piedi .. trattativa"
    - "{rimanere}|{restare} in piedi .. trattativa"
    - "si {lavorare} alla|sulla formula|intesa|cifre"
    - "si {lavorare} su|sul|sullo|sulla|sull'|a|ad|al|allo|alla|all'|per"
    - "si {trattare} a oltranza|sulla|sulle|per|con|col"
    - "{allacciare} .. contatti"
    - "{chiedere} .. disponibilità"
    - "presi contatti con|col|per"
    - "{incontrare} la_dirigenza|gli_agenti|l'_entourage"
    - "si è|sono incontrato|incontrati con|col"
    - "si è informato|informata|informati"
    - "blitz|missione per|di|del"
    - "blitz"
    - "in pressing con .. agente"
    - "trattativa|trattative|negoziato|negoziati|contatti|contatto|dialogo|dialoghi|colloqui|colloquio|incontro|incontri|summit|discorsi|vertice|sondaggio|abboccamento"
    - "trattativa|trattative|negoziato|negoziati|contatti|contatto|dialogo|colloqui|incontro|summit|discorsi|sondaggio per|con|col|tra|fra|su"
    - "in trattativa|contatto|dialogo"
    - "in trattativa|contatto|dialogo con|col|per"
    - "{trattare}"
    - "{trattare} con|col|per"
    - "si {trattare} per"
    - "{negoziare}"
    - "{negoziare} con|col|per"
    - "{avviare}|{intavolare}|{imbastire}|{aprire}|{iniziare}|{riallacciare}|{riaprire} .. trattativa|trattative|contatti|dialogo|dialoghi|discorsi|colloqui|negoziato"
    - "{avviare}|{intavolare}|{imbastire}|{aprire}|{iniziare}|{riallacciare}|{riaprire} .. trattativa|trattative|contatti|dialogo|dialoghi|discorsi|colloqui|negoziato per|con|col|tra"
    - "{parlare} con|col"
    - "{parlare} con .. agente|entourage|procuratore di|del"
    - "{incontrare}"
    - "{contattare}"
    - "{chiedere} informazioni"
    - "{chiedere} informazioni su|per|sul|sullo|sulla|sull'"
    - "{chiedere} di|del"
    - "{sondare} .. terreno"
    - "{sondare} .. terreno per"
    - "{bussare} alla porta|porte di|del|della|dell'"
    - "{bussare} .. per"
    - "è stato|stata già|anche? sondato|sondata|contattato|contattata"
    - "già stato sondato|contattato"
    - "stato sondato|contattato"
    - "{parlare} di"
    - "{discutere}"
    - "{discutere} di|con|col|del|della|dell'"
    - "{dialogare} con|col"
    - "{sedersi} al tavolo"
    - "informazioni su|per|sul|sulla|sull'"
    - "{effettuare} .. sondaggio"
    - "{intensificare} .. contatti"
    - "passi avanti per|con|col|tra"
    - "contatti|contatto|dialogo|colloqui|incontro|vertice|summit in corso|programma con|col|per|tra|fra?"
    - "contatti|contatto in corso"
    - "{incontrare} .. agente|agenti|entourage|procuratore|manager|padre di|del|dello|dell'"
    - "{chiamare} .. agente|agenti|entourage|procuratore di|del"
    - "{contattare} .. agente|agenti|entourage|procuratore di|del"
    - "{parlare} .. agente|agenti|entourage|procuratore di|del|dell'"
    - "{vedere} .. agente|agenti di|del"
    - "{avviare}|{aprire}|{intavolare} i|un dialoghi|canale|tavolo|confronto con|col|per"
    - "{allacciare}|{riallacciare} i contatti|rapporti con|col|per"
    - "{chiedere} .. condizioni|costi|costo|prezzo di|del|per|dell'"
    - "{bussare} in_casa|alla_porta|alle_porte di|del|dello|della|dell'?"
    - "{bussare} a|al|alla|all'"
    - "telefonata a|al|all'|con|per"
    - "{fare} una|qualche telefonata|chiacchierata|sondaggio|chiamata per|con|col|a"
    - "primi|nuovi|ulteriori|ultimi contatti con|col|per|tra|fra"
    - "primi|nuovi|ulteriori contatti"
    - "primo|nuovo|ulteriore contatto|incontro con|col|per|tra|fra"
    - "trattativa|trattative in corso|piedi|salita|stallo"
    - "trattativa|trattative in corso con|col|per|tra"
    - "{proseguire}|{continuare} .. trattativa|trattative|contatti|dialogo|discorsi con|col|per|tra|fra"
    - "tra le parti|società"
    - "{impostare} .. trattativa|operazione con|col|per"
    - "{lavorare} con .. agente|entourage|club"
    - "colloqui esplorativi"
    - "{chiedere} in prestito"
    - "{chiedere} .. prestito di|del"
    - "{chiedere} .. cartellino"
    - "chiesto|chiesta|chiesti in prestito"
    - "chiesto|chiesta|chiesti informazioni|lumi per|su|sul?"
    - "si è|era|sono|sarebbe informato|informata|informati"
- name: offered_to
  frame: offered
  core: talks
  bare: talks
  patterns: ["è stato|stata offerto|offerta|proposto|proposta", "stato|stata offerto|offerta|proposto|proposta a|al|alla|all'|allo", "offerto|offerta|proposto|proposta a|al|allo|alla|all'|ai", "{offrire} .. giocatore a|al|alla|all'", "si è offerto", "{proporre} .. giocatore|calciatore a|al|alla|all'", "{essere.third} stato|stata offerto|offerta|proposto|proposta|propost anche? a|al|alla|all'", "si è|sono proposto|proposta|autocandidato a|al|alla|all'", "offerto|proposto anche? a|al|alla|all'|ai", "stato|stata offerto|proposto anche? a|al|alla|all'", "proposto|proposta|offerto|offerta in_giro|a_mezza_europa", "{offrire}|{proporre} dall'|dal|da agente|procuratore|entourage|agenti|intermediari a|ai|al|alla|all'", "proposto|offerto dall'|dal agente|procuratore|entourage a|ai|al|alla|all'|agli", "offerto|proposto|offerta|proposta dagli|dai agenti|procuratori|intermediari a|ai|al|alla|all'"]
- name: bid
  frame: bid
  core: bid
  bare: bid
  noun: true
  preps: {of: "player|buyer", goal: "player|seller", partner: "player|seller"}
  patterns:
    - "offerta|proposta|offerte|proposte|controfferta|rilancio|assegno"
    - "offerta|proposta|offerte|proposte|rilancio per"
    - "prima|nuova|seconda|terza|ultima|ricca|maxi|super|mega|ufficiale|formale|importante offerta|proposta"
    - "prima|nuova|seconda|terza|ultima|ricca|maxi|super|mega|ufficiale|formale|importante offerta|proposta per"
    - "maxi-offerta|maxiofferta|superofferta"
- name: make_bid
  offers: true
  frame: bid
  core: bid
  bare: bid
  preps: {goal: "player|seller", of: "player|buyer"}
  patterns:
    - "depositata|formulata|avanzata|inoltrata|pervenuta .. offerta|proposta"
    - "{offrire.pp} <money> per"
    - "{fare} pervenire .. offerta|proposta"
    - "{depositare}|{recapitare} .. offerta|proposta da <money> per"
    - "{spingersi} fino? a|ad <money>"
    - "{mettere} in campo <money>"
    - "{sferrare} .. assalto|affondo|attacco"
    - "{tentare} .. affondo|assalto"
    - "{effettuare} .. rilancio|tentativo|affondo"
    - "{alzare} il tiro|offerta|posta"
    - "{alzare} .. offerta .. a <money>"
    - "pec|offerta inviata|partita a|al|alla|all'|da"
    - "{provare}|{sferrare} .. affondo per"
    - "offerta .. è già? partita|arrivata|pervenuta|stata presentata|recapitata|inviata"
    - "{mettere} sul piatto|tavolo <money> per"
    - "{mettere} .. milioni sul piatto|tavolo"
    - "{sottoporre} .. offerta|proposta"
    - "{avanzare}|{formalizzare} .. offerta|proposta|richiesta per?"
    - "{formalizzare} .. offerta|proposta"
    - "{offrire}"
    - "{offrire} <money>"
    - "{offrire} <money> per"
    - "{presentare}|{inviare}|{recapitare}|{avanzare}|{formulare}|{depositare}|{inoltrare}|{sottoporre} .. offerta|proposta|offerte|rilancio"
    - "{presentare}|{inviare}|{recapitare}|{avanzare}|{formulare}|{depositare}|{inoltrare} .. offerta|proposta|offerte per"
    - "{fare} .. offerta|proposta"
    - "{fare} .. offerta|proposta per"
    - "{mettere} sul tavolo|piatto <money>?"
    - "ha|hanno messo sul tavolo|piatto <money>?"
    - "messo|messi sul tavolo|piatto"
    - "sul piatto|tavolo"
    - "{rilanciare}"
    - "{rilanciare} per"
    - "{alzare}|{aumentare}|{migliorare} .. offerta|proposta|posta"
    - "{proporre}"
    - "{proporre} <money>"
    - "{proporre} .. scambio"
    - "{rompere} gli indugi"
    - "{affondare} il colpo"
    - "partita|inviata|presentata|recapitata .. offerta|proposta"
    - "{arrivare.pp} a <money>"
    - "{arrivare}|{spingersi}|{salire} fino? a|ad <money>"
    - "pronto|pronta|pronti a? <money>"
    - "sul piatto|tavolo <money>"
    - "{mettere} sul piatto|tavolo"
    - "{mettere} sul piatto|tavolo .. offerta|proposta"
    - "{presentare}|{recapitare}|{fare} pervenire .. offerta|proposta a|al|alla|all'|da|di"
    - "{pareggiare} .. offerta"
    - "{fare} recapitare .. offerta"
    - "{partire.pp} .. offerta|proposta"
    - "{arrivare.pp} .. offerta|proposta|rilancio di|del|dello|della|dell'|da"
    - "è|sono arrivata|arrivate|pervenuta|giunta .. offerta|proposta|offerte di|del|dello|della|dell'|da|dal|dalla|dall'"
    - "{inviare} .. offerta|proposta|pec a|al|alla|all'"
    - "{ripresentarsi} con"
    - "si {presentare} con|da"
    - "si è|sono presentato|presentata|presentati con|da|dal"
    - "{presentare} <money>"
- name: offer_contract
  frame: offer_contract
  core: bid
  bare: bid
  patterns: ["{offrire}|{proporre}|{garantire} .. contratto|ingaggio|stipendio|quinquennale|quadriennale|triennale|biennale", "{offrire}|{proporre} un contratto", "{offrire}|{proporre}|{garantire} <length>"]
- name: reject
  frame: reject
  governs: refuse
  core: rejected
  patterns: ["{rifiutare}", "{rifiutare} di", "{respingere}", "{declinare}", "{bocciare}", "{snobbare}", "{rispedire} .. mittente", "{dire} di? no", "{dire} no a|ad|al|alla|all'", "no a|ad|al|allo|alla|all'", "no di|del|della|dell'", "no secco|deciso|netto", "secco no", "{chiudere} la porta", "{chiudere} la porta a|al|alla|all'", "{sbarrare} la strada|porta", "{fare} muro", "muro di|del|della|dell'", "{resistere}", "{escludere}", "non {avere} .. intenzione di", "nessuna intenzione di", "non ha|hanno .. intenzione di", "non {intendere}", "non {volere}", "non {volere} saperne di", "non ha|hanno voluto saperne di", "non {volere} sentir parlare di|del", "non si {muovere}", "non {accettare}", "non {prendere} in considerazione", "risposta negativa", "niente da fare", "non {gradire}", "non {aprire} a", "rifiuto", "non ha|hanno accettato", "l' ok non è arrivato", "ok non", "{frenare}", "non disposto|disposta|disposti a", "non è|sono disposto|disposta|disposti a", "{opporre} resistenza", "non {cedere}", "{porre} il veto", "{dire} no anche? a|ad|al|alla|all'|agli", "no anche? a|ad|al|alla|all'", "picche", "{rispondere} picche", "{rispondere} picche|no a|al|alla|all'", "{rispondere} di no", "{rispondere.pp} picche|no", "{respingere} al mittente", "{chiudere} .. porta|porte a|al|alla|all'|in", "{sbattere} la porta in faccia a|al|alla|all'", "{alzare} il muro", "{alzare} un muro", "{fare} muro a|per|su|davanti", "non {sentire} ragioni", "non {fare} sconti", "{opporsi} a|al|alla|all'", "si {opporre} a|al", "non {avere} .. convinto", "{restare} ferma|fermo su", "non {volere} .. saperne", "non {volere} cederlo|venderlo|privarsene", "non {avere} fretta", "risposta è|sarà|era stata? negativa|no|picche", "ha|hanno risposto picche|no|negativamente", "{rispondere} picche|no|negativamente", "dice|dicono no per|su|a|al|alla", "{dire} no per|su", "{rifiutare} <money>", "{fare} muro per|su", "fa|fanno muro", "{rimandare} al mittente", "{rimandare}|{rispedire} .. al mittente", "{alzare} .. muro", "{rispondere} di? no|picche", "{gelare}", "{opporre} .. no|rifiuto", "due di picche", "porta chiusa", "{chiudere} .. porta|porte a|al|alla|all'", "{chiudere} .. porta in faccia", "{giudicare}|{ritenere}|{considerare} .. insufficiente|irricevibile|bassa|inadeguata|inaccettabile", "giudicata|ritenuta|considerata insufficiente|irricevibile|bassa|inadeguata|inaccettabile", "no categorico|perentorio|fermo|netto|convinto|definitivo", "{ricevere} .. no|rifiuto", "{ricevere} un no secco|netto|deciso", "ricevuto|incassato .. no|rifiuto", "{incassare} .. no|rifiuto", "mai preso|presa|presi|prese in considerazione", "risposta .. perentoria|negativa|secca", "la risposta è stata negativa|no|perentoria", "nessuna apertura", "non {bastare}", "non {lasciare.third} partire", "non ne {volere} sapere", "non ha|hanno mai aperto|preso_in_considerazione|accettato", "no, grazie", "no grazie", "{dire} no, grazie", "{restituire} al mittente"]
- name: accept
  frame: accept
  core: advanced
  governs: accept
  preps: {of: "player|seller"}
  patterns: ["{accettare} .. offerta|proposta|corte|destinazione|trasferimento", "{accettare}", "accettato|accettata .. offerta|proposta", "{dare} .. via libera|ok|assenso|benestare", "ha|hanno dato .. via libera|ok|assenso|benestare|gradimento", "via libera|ok|sì di|del|della|dell'", "via libera per|a", "{dare} .. benestare|gradimento|disponibilità|sì|assenso|placet", "ha|hanno|avrebbe già? dato .. benestare|gradimento|disponibilità|sì|assenso|placet", "{sciogliere} .. riserve", "{dire} sì alla proposta|all'offerta", "{apporre} .. firma"]
- name: going
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  preps: {place: buyer}
  patterns: ["va|vanno a|ad|al|allo|alla|all'|in", "va|vanno in prestito a|ad|al|allo|alla|all'"]
- name: gone
  frame: join
  core: done
  bare: interest
  unaccusative: true
  preps: {place: buyer}
  patterns: ["{andare.pp}|{andare.inf}|{andare.future}|{andare.cond} a|ad|al|allo|alla|all'|in"]
- name: choose
  frame: acquire
  core: advanced
  bare: interest
  preps: {of: "player|buyer", about: player}
  patterns: ["{scegliere}", "{scegliere} come|per la|per il", "la scelta è|cade|ricade|caduta|ricaduta su|sul", "la scelta di|del|dello|della|dell'", "{bloccare.pp}", "la scelta è|era caduta|ricaduta su|sul", "ha|hanno|avrebbe|avrebbero {bloccare.pp}", "{opzionare.pp}", "{prenotare.pp}"]
- name: player_yes
  subject: player
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  patterns: ["{dire} di? sì a|ad|al|alla|all'", "{dire} sì", "{scegliere}", "{dare} la parola|precedenza|priorità a|al|alla|all'", "{accettare} la corte|destinazione di|del|della|dell'", "{ritrovare} a|al|alla|all'", "{preferire.pp} .. destinazione", "{sciogliere} le riserve e scelto", "{accettare} .. destinazione|corte|proposta|offerta di|del|dello|della|dell'"]
- name: open_to
  likes: true
  frame: join
  core: interest
  bare: interest
  unaccusative: true
  preps: {goal: buyer, of: buyer}
  patterns: ["{aprire} a|ad|al|alla|all'", "{aprire} al trasferimento|passaggio|ritorno", "{aprire}", "disponibile ad? andare|trasferirsi|passare a|al|alla|all'|in", "disponibile al trasferimento|passaggio a|al|alla|all'|in", "{preferire}", "{spingere} per il trasferimento|passaggio|ritorno a|al|alla|all'|in", "{spingere} per .. a|al|alla|all'|in", "{volere.cond}|{volere.third} tornare|andare|trasferirsi a|al|alla|all'|in", "gradito|gradita a|al|alla|all'", "{gradire} la destinazione|soluzione|ipotesi", "{piacere} a|ad|al|allo|alla|all'|agli", "{piacere} .. a|ad|al|allo|alla|all'|agli", "{piacere}", "{interessare} a|ad|al|allo|alla|all'|agli", "{interessare}|{stuzzicare}|{intrigare}", "aspetta|attende solo|soltanto il|la|l'"]
- name: withdraw
  frame: withdraw
  governs: drop
  core: withdrawn
  preps: {of: "player|buyer", for: "player|buyer", goal: "player|buyer"}
  patterns: ["{ritirarsi}", "si è|sono ritirato|ritirata|ritirati|defilato|defilata|sfilato|sfilata|tirato|tirata indietro?", "si è|sono ritirato|ritirata|ritirati dalla corsa", "si {ritirare} dalla?", "si {defilare}|{sfilare}", "{mollare} .. presa", "{mollare}", "{mollare} la pista|presa", "{abbandonare}", "{abbandonare} la pista|corsa|idea", "{rinunciare} a|ad|al|alla|all'", "{rinunciare}", "{saltare}", "{sfumare}", "{tramontare}", "{naufragare}", "{arenarsi}", "si è arenata|arenato|raffreddata|raffreddato|complicata", "{congelare}", "{accantonare}", "{archiviare}", "{scartare}", "{depennare}", "{virare} altrove", "uscito|uscita|usciti dai|dal radar|giro|mirino", "è uscito|uscita dai radar", "fuori dalla corsa", "fuori dai giochi", "non più interessato|interessata|interessati", "non interessa|interessano più", "pista .. raffreddata|fredda|chiusa|saltata|sfumata", "niente", "{interrompere} .. trattativa|trattative|contatti", "{cambiare} obiettivo", "non se ne {fare}", "si {allontanare}", "tutto saltato", "salta", "{perdere} .. corsa", "superato|superata .. concorrenza", "è sfumato|sfumata|saltato|saltata|tramontato|tramontata|naufragato|naufragata", "{fare} dietrofront|marcia indietro", "{fare} marcia indietro su|per|sul", "dietrofront di|del|della|dell'", "{farsi} da parte", "si {fare} da parte", "{tirarsi} indietro|fuori", "si {tirare} indietro|fuori", "niente|stop a|al|alla|all'", "{virare} altrove|su_altri|su_altro", "{cambiare} strada|rotta|idea|obiettivo", "a bocca asciutta", "{uscire} di scena", "{uscire} dalla corsa|scena", "fuori dai_giochi|dalla_corsa|dalla_lizza", "pista|operazione|affare|trattativa sfumata|sfumato|saltata|saltato|tramontata|chiusa|archiviata|naufragata", "non se ne {fare.future}|{fare.third} nulla|niente", "nulla di fatto|fatto per|con|tra", "{raffreddarsi} .. pista|trattativa|interesse", "si {raffreddare}|{complicare}|{allontanare}", "{rinunciare} all'? acquisto|idea|affare di|del?", "battuta la concorrenza di|del|dello|della|dell'", "superata la concorrenza di|del|dello|della|dell'", "beffato|beffata|beffati", "beffa per", "{mollare} la presa su|per|sul", "{mollare} la pista|corsa", "salta|saltato|saltata|saltati", "{restare} a bocca asciutta", "{restare} a mani vuote", "resta|restano a bocca asciutta", "sfumato|sfumata|sfumati", "non si è trovato .. accordo|intesa", "non {trovare.pp} .. accordo|intesa", "visite non superate", "non superate|superato .. visite|test", "{fare} marcia indietro|retromarcia|dietrofront", "{fare} un passo indietro", "{sfilarsi}|{defilarsi}", "{chiamarsi} fuori", "si è|sono chiamato|chiamata|chiamati|fermato|fermata|fermati fuori?", "{tirarsi} indietro", "{mollare.pp} la presa|pista", "{abbandonare} .. idea|pista|corsa", "{uscire} di_scena|dalla_corsa|dai_giochi", "{cambiare} obiettivo|obiettivi", "non se ne {fare.future} nulla|niente", "{scegliere} di non rilanciare", "non {rilanciare.future}", "{voltare} pagina", "{accantonare} .. idea|pista|ipotesi", "{chiudere.pp} il capitolo", "sfumato|sfumata|sfumati|saltato|saltata|tramontato|tramontata .. affare|pista|trattativa|ipotesi|idea?", "affare saltato|sfumato|tramontato", "operazione|trattativa|pista|affare saltata|sfumata|tramontata|naufragata|arenata", "si {complicare}|{raffreddare}", "si è|sono arenato|arenata|arenati", "si {tirare} fuori|indietro", "non se ne {fare} più? nulla|niente", "{mandare} all'_aria|a_monte", "a monte", "{saltare} tutto", "{saltare} .. affare|trattativa|operazione", "non {superare} .. visite|test", "non ha|hanno superato .. visite|test", "non ha|hanno superato le visite mediche", "non {affondare.future} il? colpo?", "non è|sono|sarebbe|sembra più interessato|interessata|interessati a|ad|al|all'?", "{perdere} l'|ogni? interesse per", "{ritirare} l'|la offerta|proposta"]
- name: drift
  frame: link
  core: withdrawn
  bare: withdrawn
  unaccusative: true
  preps: {source: buyer, of: buyer}
  patterns: ["si {allontanare} .. da|dal|dallo|dalla|dall'", "si è|sono allontanato|allontanata|allontanati .. da|dal|dallo|dalla|dall'", "sempre più lontano|lontana da|dal|dallo|dalla|dall'"]
- name: beaten
  frame: withdraw
  core: withdrawn
  preps: {of: "player|buyer"}
  patterns: ["{battere} .. concorrenza di|del|dello|della|dell'", "{superare} .. concorrenza di|del|dello|della|dell'", "{sbaragliare} .. concorrenza di|del|dello|della|dell'", "battuta|superata|bruciata .. concorrenza di|del|dello|della|dell'", "{beffare}|{bruciare}|{anticipare} sul tempo", "{vincere} la concorrenza di|del|dello|della|dell'", "beffato|beffata|beffati|beffate", "{superare}|{battere}|{bruciare}|{sbaragliare}|{vincere} .. concorrenza di|del|dello|della|dell'|dei", "superata|battuta|vinta|sbaragliata|bruciata la concorrenza di|del|dello|della|dell'|dei"]
- name: deny_that
  frame: deny
  governs: deny
  core: denied
  clause: true
  patterns: ["non è vero che", "è falso che"]
- name: deny
  frame: deny
  governs: deny
  core: denied
  preps: {between: any, of: "player|any", for: player, about: player}
  patterns: ["{smentire}", "{negare}", "non {ricevere} .. offerte|offerta|proposte|proposta", "non ha|hanno ricevuto .. offerte|offerta|proposte|proposta", "nessuna offerta|proposta", "non c' è|esiste .. trattativa|interesse|accordo|contatto|nulla", "non ci sono .. trattative|contatti|offerte", "non {risultare} .. contatti|trattative|interesse", "non {interessare}", "non {seguire}", "non {cercare}", "prive|privo|priva di fondamento", "non è|sono nei piani|programmi di|del|della|dell'", "non {rientrare} tra gli obiettivi", "{spegnere} .. voci", "fake news", "bufala", "non è .. obiettivo", "non è mai stato .. obiettivo|vicino", "{smentire} .. esistenza|voci di|su", "{negare} .. esistenza di", "{smentire} di", "{smentire} categoricamente|seccamente|tutto|ogni", "non c'è|esiste nulla|niente di vero", "solo voci|chiacchiere", "nulla|niente di vero|concreto", "mai|non ha|hanno fatto passi|offerte|sondaggi", "non ha|hanno mai fatto passi", "non c'è|esiste nessun|alcun contatto|trattativa|interesse", "non {esistere} .. discorso|trattativa|contatto|nulla|possibilità", "non c' è mai stata|stato .. trattativa|contatto|offerta|discorso", "non c' è mai stata|stato", "nessun contatto|discorso|approccio|interesse|incontro", "nessuna trattativa|telefonata|conferma", "mai stata|stato .. trattativa|discorso|contatto", "non {trovare} .. conferme|riscontri", "{ridimensionare}", "destituita|destituito di ogni? fondamento", "{bollare} come"]
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  preps: {place: buyer}
  patterns: ["{arrivare} a|ad|al|allo|alla|all'|in", "{approdare} a|ad|al|allo|alla|all'|in", "{approdare}", "{sbarcare} a|al|alla|all'|in", "{passare} a|ad|al|allo|alla|all'", "{passare}|{trasferirsi} in prestito|definitivamente a|ad|al|allo|alla|all'", "{passare} a titolo definitivo|temporaneo a|ad|al|allo|alla|all'", "{tornare} a|ad|al|allo|alla|all'|in|nel", "{ritornare} a|ad|al|alla|all'|in", "{trasferirsi} a|al|alla|all'|in", "si {trasferire} a|al|alla|all'|in", "{trasferire}", "{finire} a|ad|al|allo|alla|all'", "{firmare} con|per", "{firmare}", "{firmare} il contratto", "{accasarsi} a|al|alla|all'", "si {accasare} a|al|alla|all'", "{vestire} la maglia di|del|dello|della|dell'", "{unirsi} a|al|alla", "{rientrare} a|al|alla|all'", "{ripartire} da|dal|dalla|dall'", "{sposare} .. progetto|causa di|del|della|dell'", "{legarsi} a|al|alla|all'", "si {legare} a|al|alla|all'", "si è legato a|al|alla|all'", "{sedersi} sulla panchina di|del|della|dell'", "{diventare} un? nuovo? giocatore|calciatore|allenatore|tecnico di|del|dello|della|dell'", "{fare} .. percorso inverso|opposto", "{allenare.future}", "{giocare} con .. maglia", "{guidare.future}", "{tornare} alla? base", "{rientrare} alla base", "{sbarcare} in", "{approdare} in|nel|nella", "{volare} a|al|in", "{volare.third}|{volare.future} a|in|verso", "{passare} ufficialmente|invece a|ad|al|allo|alla|all'", "{trasferirsi} ufficialmente|invece|così a|ad|al|alla|all'", "{iniziare}|{cominciare} .. avventura a|al|alla|all'|con|nel", "nuova avventura a|al|alla|all'|con|in|per", "{firmare} un? .. triennale|quadriennale|quinquennale|biennale|annuale con|per", "{firmare} un? contratto con|per", "{legarsi} fino .. a|al", "{completare} .. passaggio|trasferimento a|al|alla|all'", "{accasarsi}", "si {accasare}", "{giocare.future} per", "{diventare.third} .. giocatore|calciatore|allenatore|tecnico di|del|dello|della|dell'", "si è|sono accasato|accasata|accasati a|ad|al|alla|all'|in", "si è già? accasato|accasata .. a|al|alla|all'", "accasato|accasata a|al|alla|all'|in", "{abbracciare.inf} il|la|lo|l'", "si è legato|legata|legati a|al|alla|all'", "{volare.pp} a|in|al|alla", "già partito|partita in direzione", "partito|partita in_direzione|alla_volta di|del", "si è|sono già? {accasare.pp} a|ad|al|alla|all'|in", "si è|sono {accasare.pp}", "{sedere.future} sulla panchina di|del|dello|della|dell'", "{sedere.future} sulla panchina", "si {sedere.future} sulla panchina", "si è|sono {trasferire.pp} a|ad|al|allo|alla|all'|in", "si è|sono già? {trasferire.pp} a|ad|al|allo|alla|all'|in", "si è|sono {legare.pp} a|ad|al|allo|alla|all'|con", "si è|sono {unire.pp} a|ad|al|allo|alla|all'"]
- name: is_signing
  frame: join
  core: done
  bare: done
  unaccusative: true
  arrives: true
  patterns: ["è il|la|l' primo|prima|secondo|seconda|terzo|terza|quarto|quinto|ultimo|ultima|nuovo|nuova colpo|acquisto|rinforzo|innesto|volto", "è il|un nuovo volto|acquisto|rinforzo|innesto|colpo", "primo|secondo|terzo|ultimo colpo|acquisto|rinforzo|innesto è", "ultimo|primo|nuovo|altro arrivo|acquisto|innesto", "fiore all'occhiello è", "il colpo è|porta", "la ciliegina è"]
- name: arrive
  frame: join
  core: done
  bare: interest
  unaccusative: true
  arrives: true
  preps: {place: buyer}
  patterns: ["{arrivare}", "{arrivare} da|dal|dallo|dalla|dall'|dai", "{arrivare} in prestito|ufficialmente|anche|pure", "{arrivare} in prestito da|dal|dalla|dall'", "{arrivare} a parametro_zero|titolo_definitivo"]
- name: move_headline
  frame: join
  core: advanced
  bare: interest
  noun: true
  patterns: ["verso il|la|l'|lo", "verso", "direzione", "in direzione"]
- name: link
  likes: true
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  preps: {about: buyer, of: buyer, place: buyer, goal: buyer}
  patterns: ["accostato|accostata|accostati|accostate a|ad|al|allo|alla|all'|ai", "accostato|accostata|accostati|accostate", "{accostare} a|al|alla|all'", "nel mirino di|del|dello|della|dell'|dei|degli", "nel mirino", "nei radar|piani|pensieri di|del|dello|della|dell'|dei", "sul taccuino di|del|dello|della|dell'|dei", "nella lista di|del|dello|della|dell'|dei", "sulla lista di|del|dello|della|dell'|dei|dei", "in cima alla lista|classifica di|del|dello|della|dell'|dei|degli", "in cima alla lista|preferenze|gradimento", "in cima alle preferenze|priorità di|del|della|dell'", "in lista", "nome in cima alla lista di|del|della|dell'", "nel taccuino di|del|della|dell'", "nell'orbita di|del|della|dell'", "piace a|ad|al|allo|alla|all'|agli|anche", "obiettivo di|del|dello|della|dell'|dei", "obiettivo di mercato di|del|della|dell'", "tra gli obiettivi di|del|della|dell'|dei", "tra i candidati|nomi|profili", "tra i primi", "seguito|cercato|voluto|corteggiato|monitorato|trattato|apprezzato|osservato da|dal|dalla|dall'|dai", "richiesto da|dal|dalla|dall'", "{finire} nel mirino di|del|della|dell'|dei", "finito|finita nel mirino di|del|della|dell'|dei", "{fare} gola a|al|alla|all'", "{attirare} .. interesse|attenzione|attenzioni|sirene", "ha attirato .. interesse|attenzione|attenzioni", "interesse da|dal|dalla|dall'", "oggetto del desiderio di|del|della|dell'", "pallino di|del|della|dell'", "pista che porta a|al|alla|all'", "in orbita", "piste|pista che portano? a|al|alla|all'", "sirene", "nel mirino anche? di|del|dello|della|dell'|dei", "in orbita di|del", "{entrare.pp} nel_mirino|nei_radar|nell'_orbita di|del|dello|della|dell'", "tra i desideri|preferiti|pensieri di|del|dello|della|dell'", "in cima ai desideri|pensieri di|del|dello|della|dell'", "nella testa di|del|della", "prima scelta|alternativa di|del|della|dell'", "{interessare} .. al|alla|all'|ad|a", "{fare} gola anche? a|al|alla|all'", "{ingolosire}|{stuzzicare}|{tentare} .. il|la|l'", "conteso|contesa da|dal|dalla|dall'", "{finire} sul taccuino di|del|della|dell'", "candidato|candidata alla? maglia|panchina|eredità di|del|della|dell'", "idea anche? di|del|della|dell'", "{avvicinare} .. al|alla|all'", "accostato|accostata|accostati anche|spesso|più_volte|a_lungo|ripetutamente a|ad|al|alla|all'", "{entrare} nel mirino|radar di|del|dello|della|dell'", "{entrare} nei radar|piani di|del|dello|della|dell'", "{entrare} nell'orbita di|del|dello|della|dell'", "si era|è parlato di|del|della|dello|dell'", "sul taccuino", "{entrare} nel mirino|radar|orbita di|del|della|dell'", "{fare} gola a|al|alla|all'|ai|anche", "ha estimatori in|a|al"]
- name: eyes
  frame: interest
  core: interest
  noun: true
  governs: plan
  preps: {of: "player|buyer", about: player, for: player, goal: player}
  patterns: ["occhi", "gli occhi", "mirino", "fari|riflettori", "sguardo", "attenzioni|attenzione", "radar", "testa a|al|all'|alla", "pensiero", "pensierino"]
- name: name_on_list
  frame: link
  core: interest
  bare: interest
  preps: {of: "player|buyer", for: "player|buyer", goal: buyer}
  unaccusative: true
  patterns: ["ultimo|nuovo|primo|altro nome", "nome caldo|nuovo|primo|giusto", "nome per", "finito|finita|finiti sulla lista", "{finire} sulla lista", "nome nuovo|caldo|giusto|forte|preferito|individuato|prescelto|scelto|fatto", "il nome in_cima_alla|della lista", "candidato principale|numero_uno|forte", "primo della lista|scelta", "prima scelta", "preferito|prescelto|favorito", "identikit", "profilo giusto|ideale|individuato|preferito|ricercato", "candidatura", "il nome più caldo|gettonato|concreto", "nome più caldo|gettonato|concreto|forte", "profilo ideale|giusto|prescelto|individuato", "il preferito di|del|dello|dell'", "risponde al nome di", "l'ultima idea|suggestione è", "la prima scelta è", "primo nome su|sul|sullo|sulla|sull'|nella", "{tornare} .. d' attualità|moda|auge"]
- name: names_listed
  frame: radar
  core: interest
  preps: {for: "player|buyer", of: "player|buyer", goal: buyer}
  patterns: ["circola|circolano|{spuntare}|{emergere} .. nomi|nome di|per", "{fare}|{essere} .. nomi|nome di|per", "si {fare} .. nomi|nome di", "si {parlare} di|del|anche", "i nomi di|per|sono", "nomi caldi|nuovi|accostati sono|per|a"]
- name: radar
  frame: radar
  core: interest
  bare: interest
  preps: {of: buyer, for: player, about: player}
  patterns: ["lista|taccuino|mirino|radar|agenda|casting|shortlist|wishlist", "erede|eredi|sostituto|sostituti|alternativa|alternative"]
- name: leave
  frame: leave
  core: done
  bare: interest
  unaccusative: true
  preps: {goal: buyer}
  patterns: ["{lasciare}", "{salutare}", "{partire}", "{partire} da|dal|dalla|dall'", "{andare.inf} via", "andarsene", "se ne {andare}", "se n' è andato|andata", "{andare} via", "{andare} via da|dal|dalla|dall'", "{andare} in prestito", "{separarsi} da|dal|dalla|dall'", "{separarsi}", "si {separare}", "si sono separati|separate", "{separare}", "{liberarsi} .. da|dal|dalla|dall'", "si {liberare}", "si {liberare} .. da|dal|dalla|dall'", "si è|sarebbe liberato", "{svincolarsi}", "si {svincolare}", "si è svincolato da|dal|dalla|dall'", "{dimettersi}", "si è dimesso", "{cambiare} aria|squadra|maglia", "non è più l'? allenatore|tecnico|giocatore di|del|dello|della|dell'", "non è più .. allenatore|tecnico|giocatore di|del|dello|della|dell'", "con la valigia in mano", "ai saluti", "non {rientrare} nei piani|progetti", "fuori rosa", "{trovare.inf} .. sistemazione|squadra", "{dire} addio a|ad|al|alla|all'", "{fare} le valigie", "{levare} le tende", "{lasciare} ufficialmente", "{lasciare} dopo|a fine", "{risolvere} .. contratto con", "{risolvere} .. contratto", "{rescindere} .. contratto con", "{rescindere} .. contratto", "{rescindere} con", "si {dividere}|{separare} le strade", "non {fare} più parte di|del|della", "ai titoli di coda", "{lasciare} .. scadenza|parametro_zero", "{chiudere} .. avventura|esperienza|ciclo|parentesi a|al|alla|con", "avventura .. finita|conclusa|terminata|arrivata", "{salutare} .. compagnia|tifosi|compagni", "si {congedare} da|dal|dalla", "{congedarsi} da|dal|dalla", "al passo d' addio", "{preparare} le valigie", "valigie pronte", "con le valigie pronte", "le valigie pronte"]
- name: ask_out
  frame: leave
  core: interest
  bare: interest
  unaccusative: true
  preps: {goal: seller, of: seller, partner: seller}
  patterns: ["{chiedere} .. cessione", "{chiedere} di essere ceduto|venduto|liberato", "{chiedere} .. cessione a|al|alla|all'", "ha|hanno|aveva|avrebbe chiesto .. cessione|partire|andare|andarsene|lasciare", "ha|hanno|aveva|avrebbe chiesto .. cessione a|al|alla|all'", "{volere} .. andare_via|cambiare_aria|partire|andarsene", "{spingere} per .. cessione|addio|partenza|andare|partire|lasciare", "{meditare} l'addio", "{valutare}|{considerare} .. addio", "pensa|medita|valuta l'addio", "{avere} .. valigia|valigie in? pronte|mano", "ai ferri corti con", "ai margini di|del|della|dell'|nel|nella", "fuori dai piani|progetto", "sul mercato", "sulla lista dei partenti|cedibili", "tra i partenti|cedibili", "nella lista dei partenti|cedibili", "sul piede di partenza", "in bilico", "destinato|destinata|destinati a partire|lasciare|salutare|andare", "in rotta con", "in uscita", "in uscita da|dal|dallo|dalla|dall'", "con le valigie in mano", "pronto|pronta|pronti a salutare|fare_le_valigie", "{chiedere} di andare|andarsene|partire", "fuori dal progetto di|del|dello|della|dell'?", "fuori dai piani di|del|dello|della|dell'?", "{chiedere} di essere ceduto|ceduta|liberato", "{volere} cambiare aria", "ai margini", "{finire} ai margini", "fuori dal progetto tecnico?", "con le valigie pronte", "in partenza", "in partenza da|dal|dalla|dall'", "ai saluti", "{riflettere} sul .. futuro", "possibile addio", "possibile addio di|del|dell'", "a rischio esonero", "{rischiare} l'|la esonero|panchina"]
- name: leave_to
  frame: leave
  core: done
  bare: interest
  noun: true
  preps: {goal: seller, source: seller, of: player}
  patterns: ["addio|partenza|uscita|divorzio|separazione", "addio|partenza|uscita|divorzio di|del|dell'|dello", "addio|partenza|uscita|divorzio a|ad|al|alla|all'|dal|dalla|dall'", "addio|partenza ai|agli", "addio ad|a|di|del"]
- name: ask_price
  frame: sell
  core: interest
  bare: interest
  needs: buyer
  preps: {goal: buyer, of: player, for: player}
  patterns: ["{chiedere}|{pretendere} .. <money> a|ad|al|allo|alla|all'", "{chiedere}|{pretendere} .. <money> a|al|alla|all' per"]
- name: cash_in
  frame: sell
  core: done
  bare: interest
  patterns: ["{incassare} .. <money>", "{ricevere} .. <money>"]
- name: sell
  frame: sell
  core: done
  bare: interest
  patterns: ["{cedere}", "{vendere}", "{cedere} .. in prestito", "{cedere} .. a titolo definitivo|temporaneo", "{cedere} le prestazioni sportive di|del", "ceduto|ceduta .. le prestazioni sportive", "{girare} in prestito", "{mandare} in prestito", "{prestare}", "{scaricare}", "{liberare}", "{lasciare} andare|partire|libero", "{lasciare.inf} partire|andare", "lasciar andare|partire", "lasciarlo partire|andare", "{fare.inf} partire", "{privarsi} di|del|dell'", "{sacrificare}", "{piazzare}", "{sacrificare}", "{monetizzare}", "{esonerare}", "{licenziare}", "{sollevare} dall'incarico", "{mettere} sul mercato|lista", "{mettere} alla porta", "{dare} in prestito", "{dare} il via libera alla cessione|partenza di", "{disfarsi} di", "{cedere.pp}|{vendere.pp} a|ad|al|allo|alla|all'", "{vendere}|{cedere} definitivamente|anche|poi", "partito|partiti|partita"]
- name: sack
  frame: sell
  core: done
  bare: interest
  needs: player
  patterns: ["{sollevare}", "{sollevare} dall'incarico", "{sollevare} .. incarico"]
- name: sell_noun
  frame: sell
  core: done
  bare: interest
  noun: true
  patterns: ["cessione|vendita|esonero|partenza di|del|dello|della|dell'", "cessione|vendita|esonero", "cessione|vendita di|del|dello|dell'"]
- name: listen
  frame: sell
  core: interest
  bare: interest
  patterns: ["{ascoltare} .. offerte|proposte|offerta", "{ascoltare} .. offerte|proposte per", "{valutare} .. offerte|proposte|cessione", "{valutare} .. offerte|proposte|cessione per|di|del", "{aprire} alla cessione|partenza", "{mettere} in vendita", "in vendita", "cedibile|cedibili", "{ascoltare} offerte|proposte per|su", "{valutare} la cessione|partenza di|del|dell'", "{mettere} .. in_vendita|sul_mercato", "{aprire} alla? cessione|partenza|addio di|del|dell'", "{valutare} offerte|proposte per", "disposto|disposta|disposti|pronto|pronta a cedere|vendere|lasciar|liberare|privarsi partire|andare? di|del?", "{cercare} .. sistemazione|acquirente|squadra per|a", "sacrificabile|sacrificato|cedibile", "{ragionare} sulla cessione di", "{aprire} alla cessione|partenza|prestito|addio", "{aprire} al|alla cessione|prestito|partenza di|del", "{lasciare.cond} partire|andare", "{lasciare.inf} partire solo|soltanto", "{dare.cond} volentieri? in_prestito|via"]
- name: not_for_sale
  frame: sell
  core: rejected
  bare: rejected
  patterns: ["incedibile|incedibili|intoccabile|intoccabili", "{dichiarare} incedibile", "non è in vendita|cedibile|vendita", "non in vendita", "non si {muovere.third}|{muovere.future}", "non si {toccare}", "{blindare}", "non si {toccare} in|per|a?", "non {essere} in_vendita|sul_mercato|cedibile", "non {avere} intenzione di cederlo|venderlo|privarsene|privarsi|cedere|vendere|privarsi", "non {pensare} di cederlo|venderlo", "{considerare} incedibile|intoccabile", "{ritenere} incedibile|intoccabile", "{dichiarare} .. incedibile", "{togliere} dal mercato", "tolto|tolta dal mercato", "non {intendere}|{volere} privarsene|cederlo|venderlo", "non {intendere}|{volere} privarsi|liberarsi di|del|dell'", "non {intendere}|{volere} cedere|vendere", "non è sul mercato", "non {essere} sul mercato", "non si tocca", "dichiarato|considerato|ritenuto incedibile|intoccabile", "{considerare}|{ritenere}|{reputare} .. incedibile|intoccabile|centrale", "porte chiuse", "non {intendere} privarsene", "non se ne {privare}"]
- name: part_with
  frame: sell
  core: interest
  bare: interest
  patterns: ["può|potrebbe partire|lasciare"]
- name: pay_for
  frame: acquire
  core: done
  bare: interest
  preps: {goal: seller, of: "player|seller", for: player}
  needs: player
  patterns: ["{pagare}|{versare}|{sborsare}|{spendere} .. <money>", "{pagare}|{versare}|{sborsare}|{spendere} .. <money> per", "{versare.future}|{pagare.future}|{sborsare.future} a|al|allo|alla|all'", "{versare.pp}|{pagare.pp} a|al|allo|alla|all'"]
- name: pay
  frame: none
  patterns: ["{pagare}", "{versare}", "{sborsare}", "{spendere}", "{investire}", "{incassare}", "{costare}"]
- name: idle
  frame: none
  patterns: [", è di|del|dello|della|dell' <club> )", "{prendere} parte|tempo|atto|posto", "{prendere} il posto di|del", "{fare} .. esordio|debutto", "{mettere} in evidenza|difficoltà|luce|cascina|fretta", "{lasciare} intendere|capire|fuori|il_segno|spazio", "{trovare} spazio|continuità", "{tenere} conferenza|banco", "{arrivare} in|a tarda? serata|mattinata", "{andare} d' accordo", "andato|andata|andati sempre? d' accordo", "d' accordo", "{tornare} a <club>|<ground> a più? di? <length> da|dal|dall'|dalla esonero|addio|partenza?", "{rimanere} fermo|fermi|svincolato|a|senza", "nonostante il rinnovo", "dopo il rinnovo", "dall'esonero", "dopo l'esonero", "rinnovato|prolungato da poco", "rinnovato|prolungato di recente|nei", "a partire da|dal|dai", "{restare} entro", "ripreso|ripresa|riportato|rilanciato|citato da|dal|dalla|dall'", "{restare} a un|due|tre|quota|meno|pari", "resta|restano|rimane l'|la|il|un|una idea|ipotesi|pista|speranza|nodo|ostacolo|distanza|certezza", "{saltare} .. partita|gara|match|sfida|trasferta|derby|stagione|mondiale", "{firmare} .. gol|rete|doppietta|tripletta|vittoria|pareggio", "permanenza non è|sembra|appare", "rinnovato pochi|qualche", "{andare} a segno", "{giocare} contro", "{chiudere} .. campionato|stagione", "{arrivare} il momento|sì|no|annuncio|conferma", "annuncio è arrivato", "{tornare} sul mercato", "{tornare} sul tema", "{seguire} a ruota", "{volere} dire|bene", "{partire} titolare|dalla_panchina|per_il_ritiro", "{passare} in vantaggio|secondo_piano", "{uscire} dal campo", "{prendere} corpo|piede|quota", "{restare} in dubbio", "{restare} sullo sfondo", "{restare} aperta|aperto|viva|vivo|calda|calda|caldo", "si {continuare}", "restano sullo sfondo", "{venire} meno", "{guidare} la classifica", "{chiedere} spiegazioni|chiarezza|tempo|conto", "ha chiesto spiegazioni|tempo", "{arrivare} <money>", "{salutare} i tifosi|compagni", "{parlare} .. di|della stagione|partita|vittoria|tutto|ne", "{fare} sapere", "fatto sapere", "{contare} di", "ha giocato", "{trattare} di", "si tratta di|solo|soltanto", "{tornare} in testa|vetta|campo|gruppo|panchina|gol|corsa|semifinale|finale|zona|classifica|allenamento|campionato|tv|tema", "{tornare} in|nella Champions|Italia|Europa|Serie|Premier|nazionale", "{tornare} a disposizione|segnare|giocare|vincere|allenarsi|lavorare|correre|parlare|casa", "{arrivare} alla? conclusione|decisione|pareggio|accordo", "{firmare} .. doppietta|tripletta|gol|rete|assist|vittoria", "{lasciare} il|la campo|panchina|segno|porta|amaro", "{passare} dalle|ai parole|fatti|rigori", "{aspettare}|{attendere} il|la|l'|le sorteggio|gara|partita|sfida|esito|avversario|rientro|risposta", "risposta di|del|dell'", "già partiti|partite|partita", "{partire} già|presto|subito", "{prendere} tempo", "{prendere} per mano", "{cercare} il|la gol|vittoria|riscatto|continuità", "{cercare} di", "punta di diamante", "{chiudere} il|la girone|stagione|campionato|gara|partita|classifica|primo tempo", "{seguire} dalla tribuna", "{tenere} banco|conferenza", "{mettere} a|in referto|segno|difficoltà", "{volere} vincere|dire|giocare|ringraziare", "{giocare} in|con|contro|dal|titolare", "di proprietà di|del|dello|della|dell'", "{riflettere}", "{preferire} non|aspettare|attendere|evitare", "{pagare} .. ingaggio|stipendio|commissioni|metà|parte|multa", "separati|separato in casa", "{pagare} caro|cara", "risposta|risposte", "{finire} fuori rosa", "{finire} .. milioni", "finiranno|finiscono|vanno|andranno <money>", "è di <money>|<length>|<age>", "è del 20|2003", "{uscire} tra|per|dal|al|in|sconfitto|malconcio|zoppicante", "{lasciare} in panchina|dieci|nove|porta", "{lasciare} a riposo|casa|disposizione|secco", "{lasciare} il|lo|la|gli ritiro|terreno|spogliatoio|rettangolo|fascia|allenamento|posto|stadio|palla|pallone", "{lasciare} per infortunio", "{saltare.future}|{saltare.inf} il|la|l'|lo <club>", "{saltare} per squalifica|infortunio", "{puntare}|{aspettare}|{attendere}|{preparare} il|la|l'|lo <club>", "{firmare} autografi|magliette|il|lo|l'|la pareggio|gol|rete|tripletta|bis|tris", "{restare} fermo|ferma|fuori|out|imbattuto|imbattuta|secondo|primo|terza|sola|solo", "{restare} ai box|margini|piedi", "{restare} in|a|al panchina|testa|vetta|riposo|secco|comando|dieci|parte|piedi|corsa", "{rimanere} in|a|al panchina|testa|vetta|riposo|secco|comando|dieci", "{chiudere} i conti|giochi", "{chiudere} la pratica|partita|gara|porta", "{chiudere} il match|discorso|conto|girone|primo", "{chiudere} in testa|vetta|attacco|dieci", "{ritrovare} il|la|l'|i|gli|le", "si {prendere} il|la|i|lo", "prendersi il|la|i|lo", "{volare} a|in .. per", "{volare} in testa|vetta|finale|semifinale", "{trovare} il|la|l' gol|rete|pareggio|vantaggio", "{perdere} per infortunio", "{cercare} il|la|l' gol|vantaggio|pareggio|raddoppio|conclusione|passaggio", "{tornare} titolare|disponibile|capolista|protagonista|convocabile|arruolabile", "{arrivare} dalla|dal|in panchina|area|vantaggio|semifinale|finale|porta", "{arrivare} il|la|l'|i|le pareggio|vantaggio|gol|raddoppio|vittoria|sconfitta|punti|risposta|occasione", "{passare} il turno|in", "{provare} il|la|l' conclusione|tiro|sinistro|destro", "{provare} dal|da|di|in", "{pensare} alla|al partita|gara|sfida|turnover|match", "{guidare} la|il|l' attacco|classifica|difesa|squadra|gruppo|riscossa", "{accogliere} il|la|l' decisione|notizia|tifosi", "a parte", "da parte di|del|della|sua|mia", "da parte", "{fare} parte", "{fare} parte di|del|della", "in parte", "gran|buona|maggior parte", "la|una|altra|questa parte", "parte titolare|favorito|favorita|forte|bene|male", "parte dalla|in|da panchina|vantaggio|destra|sinistra", "{restare}|{rimanere} in cima|pole|corsa|lizza|orbita|agenda|lista|piedi|silenzio|attesa|contatto|stand-by", "{restare} a disposizione|guardare|Milano|Torino", "{presentare} la|il|alla|ai partita|gara|trasferta|sfida|stampa|tifosi|match", "d' andata|ritorno", "all' andata", "l' andata", "la|nella|alla|della|dalla ripresa", "andata e ritorno", "il ritorno di champions|coppa", "gara|partita|match|sfida di ritorno", "ripresa degli_allenamenti|del_campionato", "{arrivare} il|lo|la|l' <club>", "{ricevere} il|la|lo|l' <club>", "{andare} in scadenza|vacanza|panchina|gol|rete|campo|ritiro|tribuna|scena|onda|archivio"]
- name: keep
  frame: keep
  core: interest
  bare: interest
  governs: none
  patterns: ["{trattenere}", "{blindare}", "{tenere} stretto", "{tenersi} stretto", "{confermare.inf}", "{puntare} ancora su|sul|sulla", "{convincere} .. a restare|rimanere", "{tenere}"]
- name: stay
  frame: stay
  core: advanced
  bare: interest
  unaccusative: true
  preps: {goal: keeper, place: keeper, about: keeper}
  patterns: ["{restare}", "{restare} a|ad|al|allo|alla|all'|in|con", "{rimanere} a|ad|al|allo|alla|all'|in|con", "{rimanere}", "{restare} sulla panchina di|del|della|dell'", "{rimanere} sulla panchina di|del|della|dell'", "{continuare} in|con|al|alla|all'", "{continuare} con .. maglia di|del|della|dell'", "permanenza", "permanenza a|ad|al|alla|all'|in", "{onorare}|{rispettare} .. contratto", "futuro .. ancora a|al|alla|all'", "avanti con|insieme", "non si {muovere.future}", "non {lasciare.future}", "non {muoversi}", "non si {muovere}", "{restare} dov' è|dove sta", "ancora .. maglia", "{proseguire} con|insieme|in|al|alla|all'", "giura|giurato fedeltà|amore a|al|allo|alla|all'|ai"]
- name: renew
  frame: renew
  core: done
  bare: interest
  preps: {goal: keeper, of: player, place: keeper}
  patterns: ["{rinnovare}", "{rinnovare} .. contratto", "{rinnovare} con|fino|per", "{rinnovare} il contratto con", "{prolungare}", "{prolungare} .. contratto|accordo|rapporto", "{estendere} .. contratto|accordo", "{firmare} .. rinnovo|prolungamento|nuovo|adeguamento contratto?", "{firmare} .. rinnovo|prolungamento", "rinnovo|prolungamento|adeguamento", "rinnovo|prolungamento di|del|dell'", "rinnovo|prolungamento di? contratto?", "rinnovo con|fino", "{prolungare} con", "{blindare} .. contratto|rinnovo", "trattativa|trattative|discorsi|dialogo|incontro per il rinnovo", "nuovo contratto", "{rinnovare} ufficialmente|anche|fino|poi", "{firmare} .. rinnovo con|fino", "{prolungare} fino", "nuovo contratto con|fino|a|al", "rinnovato|prolungato .. contratto|accordo di|del|dello|dell'"]
- name: renew_talks
  frame: renew
  core: talks
  bare: talks
  preps: {goal: keeper, of: player, place: keeper}
  patterns: ["trattativa|trattative|discorsi|dialogo|dialoghi|incontro|contatti|colloqui per il rinnovo", "trattativa|trattative|discorsi|incontro per il rinnovo di|del|dell'", "{trattare}|{discutere} .. rinnovo", "{parlare} .. rinnovo", "{lavorare} al rinnovo|prolungamento di|del|dell'", "{lavorare} al|sul|per_il rinnovo|prolungamento", "{trattare}|{discutere}|{negoziare} .. rinnovo|prolungamento di|del|dello|dell'|con", "trattativa|trattative|discorsi|contatti per il rinnovo|prolungamento di|del|dell'|con", "dialoghi|discorsi avviati per il rinnovo", "{parlare} di rinnovo|prolungamento", "si {parlare} di rinnovo", "incontro per il rinnovo di|del|con", "rinnovo in stallo|stand-by|standby|salita", "rinnovo congelato|bloccato|fermo", "distanza|stallo sul|per il? rinnovo"]
- name: renew_refused
  frame: renew
  core: rejected
  bare: rejected
  preps: {goal: keeper, of: "player|keeper", place: keeper, source: keeper}
  patterns: ["{rifiutare}|{respingere}|{declinare} .. rinnovo|prolungamento|nuovo_contratto", "{rifiutare}|{respingere}|{declinare} .. offerta|proposta di|per rinnovo|prolungamento|il", "{rifiutare}|{respingere} .. proposta|offerta di|per? il? rinnovo di|del|della|dell'", "non {rinnovare.third}|{rinnovare.future}|{rinnovare.pp}", "non ha|hanno rinnovato|voluto rinnovare", "non {volere}|{intendere} rinnovare|prolungare", "no al rinnovo|prolungamento", "{dire} no al rinnovo|prolungamento", "{rifiutare}|{respingere}|{declinare} .. spalmare|prolungamento|rinnovo"]
- name: renew_near
  frame: renew
  core: advanced
  bare: advanced
  preps: {goal: keeper, of: "player|keeper", place: keeper}
  patterns: ["vicino|vicina|vicinissimo il|al rinnovo|prolungamento", "vicino|vicina|vicinissimo il|al rinnovo|prolungamento di|del|con|dell'", "a un passo il|dal rinnovo di|del|con", "ad un passo il|dal rinnovo di|del|con", "rinnovo vicino|imminente|in_dirittura|a_un_passo|ai_dettagli", "rinnovo|prolungamento vicino|imminente con|di", "{stare} per rinnovare|prolungare con", "pronto|pronta a rinnovare|firmare_il_rinnovo con", "pronto il rinnovo di|del|con", "rinnoverà|prolungherà con|il|fino?", "accordo per il rinnovo vicino", "rinnovo vicino|vicinissimo|imminente per", "rinnovo ai dettagli per|di|del"]
- name: renew_agreed
  frame: renew
  core: agreed
  bare: agreed
  preps: {goal: keeper, of: "player|keeper", place: keeper}
  patterns: ["accordo|intesa per il|sul rinnovo|prolungamento", "accordo|intesa per il|sul rinnovo|prolungamento di|del|con|dell'", "{trovare}|{raggiungere} .. accordo|intesa per il|sul rinnovo|prolungamento", "{trovare}|{raggiungere} .. accordo|intesa per il|sul rinnovo|prolungamento di|del|con"]
- name: offer_renewal
  frame: renew
  core: bid
  bare: bid
  preps: {goal: player, of: player, place: keeper}
  patterns: ["{offrire}|{proporre} .. rinnovo|prolungamento|adeguamento", "{offrire}|{proporre} .. rinnovo|prolungamento a|al|all'", "offerta|proposta di|per_il rinnovo", "offerta|proposta di|per_il rinnovo di|a|al"]
- name: agree
  frame: agree
  core: agreed
  governs: agree
  preps: {between: any, of: player, about: player}
  patterns: ["{chiudere} per|con|col|a|al|alla", "{chiudere} .. operazione|affare|trattativa", "{chiudere} .. operazione|affare|trattativa per|con|col", "affare fatto|chiuso", "è fatta", "è fatta per|con|col|tra", "fatta per|con|col|tra", "quasi fatta", "tutto fatto", "tutto fatto per|tra|con|col", "{sostenere}|{svolgere}|{effettuare}|{superare}|{completare} .. visite", "{sostenere}|{svolgere}|{effettuare}|{superare}|{completare} .. visite mediche", "{sostenere}|{svolgere}|{effettuare}|{superare} .. visite mediche con|col|per|al|alla", "visite mediche", "visite mediche con|col|per|al|alla|all'|dell'|del|della", "atteso|attesa|attesi .. per le visite mediche", "visite .. programmate|fissate|prenotate|superate", "here we go", "{definire} .. passaggio|trasferimento|operazione|affare|dettagli|cessione", "{definire} .. passaggio|trasferimento|operazione|affare|cessione di|per|a|al|alla|all'", "definito|definita .. passaggio|trasferimento|cessione|operazione", "{mancare} .. firma|annuncio|ufficialità", "manca|mancano solo|soltanto .. firma|firme|annuncio|ufficialità|visite", "{attendere} .. ufficialità", "firma attesa|prevista", "fumata bianca", "promesso sposo", "si chiude|chiuderà per|con|col", "{chiudere} .. acquisto|cessione|arrivo|prestito|passaggio di|del|dello|dell'", "affare concluso|definito|in_porto", "{andare.pp} in porto", "in porto", "{andare} in porto", "{andare} a dama", "nero su bianco", "{mettere} nero su bianco", "semaforo verde", "fumata bianca per", "visite mediche in programma|programma per", "{arrivare.pp} in città|Italia per le visite", "sbarcato|sbarcata .. per le visite", "a .. per le visite mediche", "tutto pronto|definito|deciso per", "è cosa fatta", "cosa fatta", "operazione|affare|trattativa chiusa|chiuso|conclusa|concluso|definita|definito", "operazione|affare|trattativa conclusa|chiusa per|con|col|tra", "scambio dei? documenti|contratti", "{depositare} .. contratto", "{stringersi} la mano", "si sono stretti|strette la mano", "intesa|accordo totale|raggiunta|trovata|definitiva|definitivo", "intesa|accordo totale|raggiunta|trovata|definitiva|definitivo con|col|per|tra|fra", "si {sottoporre.future}|{sottoporre} .. visite|test", "{sottoporre.pp} .. test|visite medici|mediche", "test medici|fisici|atletici", "visite di rito", "{prenotare}|{fissare}|{programmare} .. visite", "{chiudere} a <money>", "ha|hanno chiuso a <money>", "si {chiudere} a <money>", "{chiudere} in giornata|nottata|serata", "{chiudere} con|col", "{trovare} la fumata bianca", "{arrivare} .. fumata bianca", "è cosa fatta per|con|col|tra", "affare|operazione ormai? chiuso|chiusa|fatto|fatta|concluso|conclusa", "fatta invece|anche|pure|intanto per", "{strappare} il sì|ok", "tutto deciso", "strette di mano", "stretta di mano", "intesa|accordo su tutta la linea", "{brindare}"]
- name: agree_missing
  frame: talks
  core: talks
  bare: talks
  preps: {of: any}
  patterns: ["serve|servirà|manca|mancano|mancherebbe .. accordo|intesa|ok|sì|via_libera con|col|di|del|della|dell'|tra|per", "{cercare} .. accordo|intesa con|col|per|tra", "alla ricerca di un|dell' accordo|intesa con|col|per", "da trovare .. accordo|intesa con|col|per|tra", "distanza|distanze tra|fra|con|col", "balla|ballano <money>", "non c' è ancora? l'|un|un'? accordo|intesa", "non c' è ancora? l'|un|un'? accordo|intesa con|col|per|tra|fra|su|sul|sulla|sulle", "frenata", "frenata con|per|tra|fra", "affare|operazione|trattativa in stand-by|standby|stallo", "si {complicare} la trattativa", "non {trovare.third} l'|un|un' accordo|intesa con|col|per|su|sul|sulla?", "non ha|hanno ancora? l'|un|un' accordo|intesa con|col|per?"]
- name: accord
  frame: agree
  core: agreed
  alone: advanced
  governs: agree
  preps: {between: any, of: player, about: player}
  patterns: ["accordo raggiunto|trovato|totale|fatto|chiuso|completo", "accordo raggiunto|trovato|totale|fatto|completo per|tra|fra|con|col", "{trovare}|{raggiungere}|{siglare}|{chiudere}|{avere.third} .. accordo|intesa", "{trovare}|{raggiungere}|{siglare}|{chiudere}|{avere.third} .. accordo|intesa con|col|per|tra|fra|su|sulla", "accordo|intesa", "accordo|intesa con|col|per|tra|fra", "{accordarsi} con|col|per|su", "si è|sono accordato|accordati con|col|per", "{trovare} la quadra|quadratura .. per|con|col", "d'accordo su|con|col|per", "in possesso dell'accordo con|col", "{strappare} .. accordo|sì|ok di|del|della|dell'|con", "stretta di mano per|tra|con|col", "{stringere} .. mano per|con|col", "promesso|promessa a|al|alla|all'"]
- name: agree_part
  frame: agree
  core: advanced
  bare: advanced
  governs: near
  preps: {between: any, of: player, about: player}
  patterns: ["accordo .. con il giocatore|calciatore|difensore|centrocampista|attaccante|portiere", "accordo .. sul|sull' ingaggio", "accordo di massima", "accordo di massima con|col|per|tra", "intesa di massima", "accordo tra i_club|le_società", "intesa tra i club", "accordo|intesa con il_club|la_società", "accordo vicino|imminente|a_un_passo", "accordo verbale", "accordo verbale con|col|per|tra", "trattativa avanzata|serrata|ben avviata", "trattativa avanzata|serrata con|col|per|tra", "in fase avanzata|conclusiva", "trattativa in fase avanzata|conclusiva", "in dirittura d'arrivo", "in trattativa avanzata con|col|per", "in chiusura", "in chiusura per|con|col", "{stringere} per", "{sciogliere} gli ultimi nodi", "{definire} gli ultimi dettagli di|per|con|col", "ai dettagli con|col|per|tra", "ai dettagli finali|conclusivi", "alle battute finali|conclusive", "mancano|manca solo|soltanto i|gli_ultimi dettagli per|con|col", "mancano|manca solo|soltanto i|gli_ultimi dettagli", "restano da limare|definire|sistemare", "{limare} .. dettagli con|col|per", "{mancare} poco per", "trattativa ben avviata|avviata|impostata con|col|per|tra", "verso la chiusura", "verso la fumata bianca", "{stringere} i tempi per", "quasi fatta", "quasi fatta per|con|col|tra", "{andare} verso la chiusura", "si {andare} verso la chiusura", "in via di definizione", "{definire.ing} .. operazione|affare|dettagli|acquisto|cessione con|col|per|di|del|dell'", "a buon punto", "a buon punto con|col|per|tra", "{fare} passi .. avanti", "accordo ormai|quasi|imminente|vicino|prossimo con|col|per|tra", "a|ad un passo dall'accordo con|col|per?", "a|ad un passo dalla chiusura|firma", "vicini|vicino all'accordo con|col|per?", "sempre più vicini|vicino all'accordo", "verso l'accordo con|col|per?", "fumata bianca vicina|imminente", "{accordarsi} in linea di massima", "accordo in linea di massima", "intesa|accordo di massima", "operazione|trattativa|affare ben? avviata|avviato|indirizzata|indirizzato", "ben avviata|avviato|indirizzata|indirizzato", "è ben avviata|avviato", "ormai ai dettagli", "ai dettagli", "solo? questione di dettagli", "ormai questione di dettagli|ore", "è questione di dettagli|ore", "a un passo dalla fumata bianca", "in dirittura", "nella fase decisiva|finale|calda", "alle battute conclusive|finali", "la parola fine", "sta|stanno|starebbe|starebbero chiudendo per|con|col?", "si è? sblocca|sbloccata|sbloccato la|l' trattativa|affare|operazione", "trattativa|affare|operazione sbloccata|sbloccato"]
- name: complete
  frame: none
  governs: complete
  patterns: ["{ufficializzare}", "{annunciare}", "{comunicare}", "{comunicare} di", "{perfezionare}", "{completare}", "{concludere}", "{formalizzare}", "ufficiale", "ora|adesso è ufficiale", "rende noto di", "{avere} il piacere di annunciare", "{annunciare} di"]
- name: official_person
  frame: acquire
  core: done
  bare: interest
  needs: player
  patterns: ["{ufficializzare}", "{annunciare}", "{presentare}", "{ufficializzare}|{annunciare}|{presentare} anche|pure|inoltre"]
- name: official
  frame: acquire
  core: done
  bare: done
  patterns: ["{ufficializzare} .. acquisto|ingaggio|arrivo di|del", "{annunciare} .. acquisto|ingaggio|arrivo di|del", "{comunicare} .. acquisto|aver_acquisito|aver_acquistato", "{ufficializzare}|{annunciare}|{comunicare} .. acquisto|ingaggio|arrivo|prestito|rinforzo di|del|dello|dell'"]
- name: allow
  frame: none
  governs: can
  control: object
  patterns: ["{permettere} a|al|di", "{consentire} a|al|di", "{convincere} .. a", "{convincere}", "{autorizzare} a|al|di", "{aiutare} a", "{spingere} .. a"]
- name: succeed
  frame: succeed
  core: interest
  role: coach
  preps: {of: buyer, goal: coach}
  patterns: ["{sostituire} .. sulla panchina", "per la panchina", "per la panchina di|del|della|dell'", "panchina di|del|della|dell'", "sulla panchina di|del|della|dell'", "successore di|del", "{prendere} .. panchina di|del|della|dell'"]
- name: rival
  frame: rival
  core: interest
  patterns: ["concorrenza di|del|della|dell'|dei", "{sfidare}", "{anticipare}", "{sorpassare}", "in vantaggio su|sul|sulla|sull'", "occhio a|al|alla|all'|anche", "{beffare}", "insidia|minaccia"]
- name: swap
  frame: swap
  core: interest
  patterns: ["scambio tra|fra|con", "scambio di prestiti", "scambio", "{inserire} .. nella trattativa|affare|operazione", "come contropartita", "contropartita|contropartite tecnica?", "in cambio di|del|dell'", "pedina di scambio", "nell' affare|operazione"]
# Without exit_noun: "addio" is in the entry `leave`.

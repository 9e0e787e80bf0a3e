# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  senza_costi: ["a costo zero", "a zero", "gratis", "gratuitamente"]
  purchase: ["diritto di riscatto", "opzione di riscatto", "opzione d' acquisto", "opzione di acquisto"]
  buy_him: ["riscattarlo", "riscattarla", "acquistarlo", "acquistarla", "comprarlo", "comprarla"]
  a: ["a", "al", "alla", "all'", "allo", "ai"]
  "in": ["nel", "nella", "nell'", "nello"]
  di: ["di", "del", "della", "dell'", "dello", "dei", "degli"]
  da: ["dal", "dalla", "dall'", "dallo", "dai", "dagli"]
  con: ["con", "col", "coi"]
  fine: [".", ",", ":", ";"]
  scorsa: ["la scorsa stagione", "nella scorsa stagione", "nell' ultima stagione", "l' anno scorso", "lo scorso anno"]
  affare: ["affare", "trattativa", "operazione", "accordo", "trasferimento", "passaggio", "arrivo", "rinnovo", "pista", "firma"]
  offerta: ["l' offerta", "la proposta", "la prima offerta", "la prima proposta", "un' offerta", "una proposta"]
  all_offerta: ["all' offerta", "alla proposta"]
  per_chi: ["di <club> per <person>", "del <club> per <person>", "della <club> per <person>", "dell' <club> per <person>",
    "dello <club> per <person>", "per <person>", "del <club>", "della <club>", "dell' <club>", "dello <club>"]
  futura: ["partirà", "arriverà", "dovrebbe arrivare", "dovrebbe partire", "potrebbe arrivare", "potrebbe partire"]
  nei_radar: ["nel mirino", "nei radar", "nel radar", "sul taccuino", "nei pensieri", "tra gli obiettivi", "fra gli obiettivi"]
  difficile: ["difficile che", "improbabile che"]
  ma: ["ma", "ma alla fine", "ma poi", "che però", "che invece", "che alla fine", "che però alla fine"]
  lui: ["lui", "<person>", "il giocatore", "il calciatore", "il portiere", "il difensore", "il terzino", "il centrocampista",
    "l' esterno", "l' attaccante", "il centravanti", "il tecnico", "l' allenatore", "il <demonym>", "l' <demonym>", "lo <demonym>"]
  vivaio: ["vivaio", "settore giovanile", "giovanili", "primavera", "cantera"]
  prendere: ["prendere", "acquistare", "comprare", "tesserare", "ingaggiare", "arrivare a", "chiudere per", "affondare per",
    "finanziare l' acquisto di", "finanziare il colpo"]
  deve: ["deve", "dovrà", "devono", "dovranno", "ha bisogno di"]
  vendere: ["vendere", "cedere", "sfoltire", "liberare", "piazzare", "fare cassa", "fare spazio", "una cessione"]
  non_vuole: ["non intende", "non vuole", "non ha intenzione di", "non ha alcuna intenzione di"]
  a_chi: ["a <person>", "al giocatore", "al calciatore"]
  compagno: ["il connazionale", "l' amico", "il fratello", "l' ex compagno"]
  circa: ["circa", "quasi", "oltre", "ben", "appena", "solo", "soltanto", "soli", "più di", "meno di", "almeno", "sui", "un"]
  gratis: ["a zero", "a parametro zero", "a costo zero", "da svincolato", "da svincolata"]
  tempo_fa: ["<length> fa", "un anno fa", "due anni fa", "tre anni fa", "un' estate fa", "due estati fa", "tre estati fa",
    "la scorsa estate", "l' estate scorsa", "l' anno scorso", "lo scorso anno", "a suo tempo", "all' epoca"]
  preso: ["preso", "acquistato", "comprato", "prelevato", "ingaggiato", "tesserato", "riscattato", "pagato"]
  prese: ["prese", "acquistò", "comprò", "prelevò", "ingaggiò", "tesserò", "riscattò", "pagò", "presero", "acquistarono",
    "comprarono", "prelevarono", "ingaggiarono", "tesserarono", "riscattarono", "pagarono"]
  da_club: ["dal <club>", "dalla <club>", "dall' <club>", "dallo <club>", "al <club>", "alla <club>", "all' <club>", "allo <club>"]
  ad_anni: ["biennale", "triennale", "quadriennale", "quinquennale", "contratto", "accordo"]
  divario: ["distanza", "forbice", "differenza", "divario", "gap"]
  ritocco: ["alzato", "aumentato", "ritoccato", "migliorato", "alza", "aumenta", "ritocca", "alzare", "aumentare", "ritoccare"]
  recompra: ["recompra", "riacquisto", "controriscatto", "contro-riscatto"]
  di_soldi: ["di <money>", "da <money>", "di circa <money>", "da circa <money>", "di oltre <money>", "da oltre <money>"]
  garantisce: ["garantisce", "garantirà", "garantirebbe", "garantiva", "garantiscono", "garantiranno", "garantirebbero", "garantivano"]
  guadagna: ["guadagna", "guadagnerà", "guadagnerebbe", "guadagnava", "percepisce", "percepirà", "percepiva"]
  rientro: ["rientro", "rientra", "rientrato", "rientrata", "rientrerà", "ritorno", "torna", "tornato", "tornata", "tornerà",
    "richiama", "richiamato", "richiamare"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "non ha|hanno ancora firmato|accettato|chiuso|concluso [fine]"
    - "non ha|hanno ancora firmato|chiuso [con]|per <club>|<person>"
    - "non ha|hanno ancora accettato la|il? <club>|destinazione|trasferimento"
    - "non è ancora fatta"
    - "[affare] .. non è ancora chiuso|chiusa|concluso|conclusa"
    - "non ha|hanno ancora detto|dato il? sì"
    - "ancora nessun accordo"
    - "si complica l'|la|il [affare]"
    - "[affare] .. si complica"
    - "[affare] .. è a rischio"
    - "[affare] .. può|potrebbe|rischia di? saltare|sfumare"
    - "può|potrebbe|rischia di? saltare tutto|[fine]"
    - "può|potrebbe|rischia di? saltare l'|la|il [affare]"
    - "minaccia|minacciano|minacciato di ritirarsi|abbandonare|mollare"
    - "valuta|valutando se mollare|ritirarsi|rinunciare"
    - "[affare] .. <club> per <person> non è ancora|affatto? saltata|saltato|tramontata|sfumata|sfumato|naufragata"
    - "tutt' altro che tramontata|tramontato|saltata|saltato|sfumata|sfumato|fatta|conclusa|concluso"
    - "non si arrende|arrendono|rassegna per <person>"
    - "per|prima di? poter? [prendere] <person> ,? <club> [deve] prima? [vendere]"
  on_the_way:
    - "<person> ,? verso <club>"
  unannounced:
    - "non è ancora ufficiale"
    - "non ha|è ancora stato? annunciato|ufficializzato <person>|[da]|[fine]"
    - "manca|attende solo|soltanto il comunicato"
    - "a breve l' annuncio|ufficialità"
    - "è appena? arrivato|atterrato|sbarcato .. per firmare [con] <club>"
  unanswered:
    - "ancora nessuna risposta [all_offerta]"
    - "non ha|hanno ancora accettato|rifiutato|respinto l'|la offerta|proposta [di] <club> per <person>"
    - "non ha|hanno ancora accettato|rifiutato|respinto l'|la offerta|proposta [di] <club> [fine]"
    - "non ha|hanno ancora accettato|rifiutato|respinto l'|la offerta|proposta da|[fine]"
    - "non ha|hanno ancora accettato|rifiutato i|gli? <money> offerti|proposti"
    - "non ha|hanno ancora detto sì|no [all_offerta] [di]|da <club>|<money>"
    - "attende|aspetta|attendono|aspettano ancora? il sì [di] <club>|<person> [all_offerta]"
    - "sta|stanno valutando l'|la offerta|proposta [di] <club>"
    - "potrebbe|potrebbero essere troppo? pochi|insufficiente|insufficienti per <club>"
  far_off:
    - "[difficile] .. firmi|chiuda|arrivi|vada|approdi|passi [con]|per|[a] <club>|<person>"
    - "[difficile] .. riesca a prendere|chiudere|acquistare|ingaggiare"
    - "è|resta|sembra|appare improbabile ."
    - "lontano|lontana|lungi dall' essere chiuso|chiusa|concluso|conclusa|definito|definita|fatto|fatta"
    - "è|sono|resta|restano|ancora|ben|molto lontano|lontana|lontani dal chiudere|chiudersi|concludere|concludersi"
    - "è|resta|appare|sembra tutt' altro che scontato|scontata|vicino|vicina|imminente|definito|definita"
    - "accordo|intesa|chiusura|rinnovo .. non è affatto? imminente"
    - "firma di <person> [con] <club> non è affatto? imminente"
    - "non è dietro l' angolo"
  refused:
    - "l' ha|hanno subito|già|però? rifiutata|respinta|rispedita|cestinata"
    - "l'|la offerta|proposta è stata subito|già|però? rifiutata|respinta|rispedita|cestinata|bocciata"
    - "è stata subito|però? cestinata|bocciata [da] <club>"
    - "se l' è vista bocciare|respingere|rifiutare"
    - "ma <club> ha detto|risposto ancora|nuovamente|sempre di? no"
    - "non ne ha|hanno voluto sapere ."
    - "non l' ha|hanno nemmeno|neanche|neppure presa in considerazione"
    - "<person> , ma <club> è|resta irremovibile ."
    - "<person> , ma <club> non ci sente ."
    - "non è interessato al trasferimento"
  refused_before:
    - "dopo|nonostante|incassato il primo no|rifiuto"
    - "nonostante il no|rifiuto [di] <club>"
    - "dopo|incassato il no|rifiuto [di] <club> ,? <club> .. nuova|seconda|rilancio|rilanciare|rilancerà|alzerà"
    - "dopo|nonostante la|una prima offerta|proposta respinta|rifiutata"
    - "respinta|rifiutata la|una prima offerta|proposta"
  given_up:
    - "[lui] non è più un obiettivo [fine]"
    - "non è più un obiettivo [di]|per <club>"
    - "<person> non interessa più"
    - "non interessa più [a] <club>"
    - "non è|sono più interessato|interessata|interessati a <person>"
    - "non è|sono più interessato|interessata|interessati al|all' giocatore|calciatore|difensore|centrocampista|attaccante"
    - "non segue|cerca|tratta|insegue più <person>"
    - "<club> non vuole più <person>"
    - "<club> non pensa più a <person>"
    - "non è|figura|rientra più [nei_radar] [di]? <club>"
    - "<club> ha|hanno smesso di seguire|inseguire|corteggiare|trattare <person>"
    - "non ha superato|passato le visite"
    - "bocciato alle|dalle visite"
    - "<club> ha? pone|mette|posto|messo fine alla|alle|ai trattativa|trattative|negoziati|colloqui per|con <person> ."
  denied:
    - "<person> non interessa al|alla|all'|allo <club> .|,"
    - "non è|figura [nei_radar] [di] <club> [fine]"
    - "voce|voci|indiscrezione|indiscrezioni non trova|trovano riscontro|riscontri"
    - "nome non è mai stato preso in considerazione"
  untouched:
    - "ancora nessun|nessuna contatto|trattativa"
    - "nessun|nessuna contatto|trattativa .. per ora"
    - "nessun|nessuna contatto|trattativa .. finora|ancora"
    - "non ci? sono|è|c'è ancora stati|stato|stata? un|una? contatti|contatto|trattativa"
    - "finora|ora|momento non ci? sono|è stati|stato? contatti|contatto"
    - "trattativa .. non è ancora partita|iniziata|cominciata|avviata"
    - "trattativa [con] <club> non è ancora partita|iniziata|cominciata|avviata"
  planned:
    - "[offerta] ufficiale? [per_chi]? [futura]"
    - "[offerta] da <money> [per_chi]? [futura]"
    - "[offerta] ufficiale? [per_chi]? verrà|sarà presentata|inviata|recapitata|formalizzata"
    - "[offerta] ufficiale? [per_chi]? non è ancora arrivata|partita"
    - "[offerta] ufficiale? [per_chi]? è in rampa di lancio"
    - "partirà|arriverà [offerta] ufficiale? [di] <club>"
    - "in canna [offerta]"
    - "sottoporrà a <person> [offerta]"
  bid_again:
    - "ha|hanno alzato|migliorato|ritoccato l'|la offerta|proposta .. ,? dopo"
    - "ha|hanno presentato|inviato|formulato|fatto una seconda|terza|nuova offerta|proposta .. ,? dopo"
  accepted:
    - "ma|poi .. ha|hanno accettato la seconda|terza"
    - "ma ha cambiato idea e ha accettato"
  signed:
    - "ora|adesso è anche? ufficiale ."
    - "ora|adesso è anche? ufficiale : <person> [a]|passa|firma"
    - "ora|adesso c' è anche? l' ufficialità ."
    - "ieri|oggi|stamattina|stamani|ora|adesso [lui]? ha firmato ."
    - "ora|adesso [lui]? ha firmato|sottoscritto un contratto fino"
    - "<person> [a] <club> ora|adesso? è realtà"
    - "ora|adesso è nero su bianco [fine]"
  gone:
    - "non è più un giocatore|calciatore|tesserato [di]? <club>"
  too_low:
    - "troppo poco|pochi|bassa per|[da] <club> ."
    - "insufficiente|insufficienti per|[da] <club> ."
  put_off:
    - "non prenderà|acquisterà|tratterà <person> prima dell' estate"
# What the last club, person or outlet of a wording is to the deal.
parts:
  offering:
    - "<club> cerca|cercherà un nuovo? prestito per <person>"
  buyers:
    - "interrompe|interrotto il prestito di <person> [da] <club>"
    - "[con] <club> per cedere|vendere|cedergli|cederle|prestare|prestargli|prestarle"
    - "[con] <club> per girare <person>"
    - "[con] <club> per mandare|dare in prestito"
    - "accordo|intesa|contatto .. [con] <club> per l'|la addio|uscita|partenza di"
  chosen:
    - "[ma] [lui]? gli|le? ha scelto|preferito <club> .|,|e"
    - "[ma] [lui]? ha optato per <club>"
    - "[ma] [lui]? ha firmato [con]|per <club> [fine]|e"
    - "ma ieri|oggi|stamani|stamattina [lui]? ha firmato [con]|per <club>"
    - "[ma] [lui]? si? è accasato|finito [a] <club> [fine]"
    - "ha però|invece scelto|preferito <club>"
    - "[ma] l' ha|hanno spuntata <club> [fine]"
    - "rifiuta|rifiutato|snobba <club> per <club>"
    - "si è fatto|fatta|visto|vista soffiare|sfilare|scippare <person> [da] <club>"
    - "si è fatto|fatta|visto|vista portare via <person> [da] <club>"
  exit_refused:
    - "<club> respinge|rifiuta|ha_respinto|ha_rifiutato|ha_bocciato la richiesta di cessione"
  exit_off:
    - "salta|saltata|sfuma|sfumata la risoluzione|rescissione tra|con|col <club>"
  signed_on:
    - "ha firmato per un_altro_anno|un'_altra_stagione con|col <club>"
  sporting:
    - "gol|rete|doppietta|tripletta firmato|firmata da? <person>"
    - "monitora|monitorano|monitorando le condizioni fisiche? di <person>"
  academies:
    - "cresciuto|formatosi [in] <club> ."
    - "cresciuto|formatosi [in] <club> , <person>|è|ha|arriva|firmerà"
    - "cresciuto|formatosi nel|nelle|nella [vivaio] [di] <club>"
    - "uscito dal|dalle|dalla [vivaio] [di] <club>"
    - "scuola <club>"
    - "prodotto [di] <club>"
    - "prodotto del|della|delle [vivaio] [di] <club>"
  former_clubs:
    - "( ex <club>"
    - "in prestito [a] <club> [scorsa]"
    - "[scorsa] in prestito [a] <club>"
    - "reduce da|dal .. prestito [a] <club>"
    - "con trascorsi [a]|[in] <club>"
    - ", già [a] <club> e [a] <club>"
    - "vecchia conoscenza [di] <club>"
    - "in passato ha vestito|indossato la maglia [di] <club>"
    - "transitato anche? [da] <club>"
  kept:
    - "esclude|escluso di cedere|vendere <person>"
    - "cessione di <person> è fuori discussione"
  newcomers:
    - "rinnova|rinnovano|rinnovato|prolunga l'|il suo|loro? assalto|interesse|corteggiamento a|per <person>"
    - "rinnova|rinnovano l'|la|il attacco|difesa|centrocampo|reparto con <person>"
    - "proseguirà|continuerà|prosegue la sua? carriera [in]|[a] <club> [fine]"
    - "sua nuova squadra"
    - "conosciuto|conoscerà|raggiunto|raggiungerà i suoi? nuovi compagni"
    - "nuova avventura per <person>"
    - "ingaggia|ingaggiato <person>"
    - "si assicura|aggiudica <person>"
  partings:
    - "con <club> per|sull'|dell' l'? addio|andarsene|andare_via|andar_via|separarsi"
    - "dire addio al|alla|all'|allo <club>"
    - "chiesto al|alla|all'|allo <club> di partire|andarsene|andare_via|essere_ceduto"
    - "con <person> per|della|sulla la? separazione|risoluzione"
  no_stays:
    - "opzione di rinnovo|prolungamento"
    - "con rinnovo automatico"
    - "restare|rimanere in <country>|<competition>|europa"
  no_sources:
    - "partita|gara|match|sfida .. trasmessa|trasmesso|visibile da|su <outlet>"
    - "streaming su <outlet>"
    - "segui|guarda tutta|tutte|tutto? la|le|il? partita|partite|gara|match|diretta|<competition> .. su <outlet>"
    - "sarà|trasmessa|trasmesso|visibile in diretta tv|esclusiva? su <outlet>"
    - "partita|gara|match|amichevole|presentazione .. trasmessa|trasmesso|visibile su|da <outlet>"
    - "abbonati a <outlet>"
    - "scarica l'|la app [di] <outlet>"
    - ", oggi|ora|attualmente opinionista|commentatore di|per|a <outlet>"
    - "debutterà|esordirà|giocherà|esordio|debutto .. in diretta su <outlet>"
    - "segui|seguite <outlet> anche? su"
    - "nostra|nostre diretta|dirette su <outlet>"
    - "diritti tv|televisivi [di] <outlet>"
    - "foto :? <outlet>"
    - "( <outlet> / <person> )"
    - "<outlet> di abbonati|abbonamenti|incassi|spettatori|presenze|gol"
    - "<outlet> è|era|sono parlato|informato|informati|informate|vociferato"
  players:
    - "<person> tra i pali"
    - "posto|successore|erede|sostituto di <person> in porta"
    - "<person> al centro della|dell' difesa|attacco"
    - "<person> in cabina di regia"
    - "<person> guiderà l' attacco"
  team_mates:
    - "raggiunge|raggiungerà|raggiungere [compagno]? <person> [a] <club>"
    - "ritroverà [compagno]? <person> [a]|[in] <club>"
    - "segue|seguirà [compagno] <person> [a] <club>"
  unwanted:
    - "non offrirà|proporrà [a_chi]? il|alcun rinnovo"
    - "non gli? verrà|sarà offerto|proposto il|alcun rinnovo"
    - "[non_vuole] offrire|proporre [a_chi]? il|alcun rinnovo"
    - "[non_vuole] offrire|proporre [a_chi]? un nuovo contratto"
    - "[non_vuole] trattenere <person> [fine]"
    - "non eserciterà l' opzione di|per il? rinnovo|prolungamento"
    - "non vuole più rimanere|restare [a] <club>"
    - "non vuole più rimanere|restare [fine]"
    - "non vuole più trattenere"
    - "perso la|le speranza|speranze di trattenere"
    - "[difficile] <person>|[lui]? rinnovi|resti|rimanga [con]|[a] <club>"
    - "[difficile] <person>|[lui]? rinnovi|resti|rimanga [fine]"
    - "difficilmente <person>? rinnoverà [con]|[fine]"
    - "permanenza di <person> [a] <club> è|appare|sembra ormai|praticamente|molto|sempre? più? esclusa|improbabile"
    - "poche chance|possibilità di permanenza"
  wanted:
    - "per|prima di? poter? [prendere] <person> ,? <club> [deve] prima? [vendere]"
    - "[deve] prima? [vendere] .. per|prima di? poter? [prendere] <person>"
    - "dopo il no di <person> , <club> punta|vuole|segue|cerca <person>"
    - "attenzioni|attenzione|mirino da <person> a <person>"
    - "depennato|scartato|mollato .. in|a favore di <person>"
  turned_down:
    - "<club> ha? riceve|ricevuto|incassa|incassato un|il no|rifiuto [da]|[di] <club> per"
  suitors:
    - "sullo sfondo resta|restano|rimane|rimangono sempre|anche|poi? <club> ."
    - "alla finestra resta|restano|rimane|rimangono sempre|anche|poi? <club> ."
    - "su <person> resta|restano|rimane|rimangono sempre|anche|vigile|forte? <club>"
  terms_agreed:
    - "<club> ha già? trovato|raggiunto? l'|un' accordo|intesa con <person> .|,|;|:"
    - "<club> ha già? trovato|raggiunto? un accordo con <person> .|,|;|:"
  abroad:
    - "si trasferirà|trasferisce in|negli <country>|<competition> ."
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "diritto|opzione|facoltà|possibilità di|d' riscatto|acquisto|[buy_him]"
    - "acquisto|riscatto facoltativo|opzionale"
    - "potrà|potranno poi? [buy_him]"
    - "riscattabile"
    - "con un'? diritto|opzione .|,|da_<money>|a_<money>"
  obligations:
    - "obbligo|impegno di|d'|al|all'|a|ad riscatto|acquisto|[buy_him]"
    - "acquisto|riscatto è|sarà|sarebbe|diventerà|diverrà|diventa|scatterà? obbligatorio|obbligato|automatico"
    - "dovrà|dovranno poi? [buy_him]"
    - "obbligato|obbligata|obbligati|tenuto|tenuta|tenuti|impegna|impegnano|impegnandosi a|ad|al riscatto|[buy_him]"
    - "riscatto scatterà|scatta automaticamente|in_automatico"
  later_purchases:
    - "potrà|potranno|dovrà|dovranno poi? [buy_him]"
  plain_loans:
    - "nessun|nessuna|senza|niente alcun|alcuna? [purchase]"
    - "senza|né|nessun diritto|diritti né|o obbligo|obblighi"
    - "non è|sarà? prevede|previsto|prevista|include il|un|un'|alcun|alcuna? [purchase]"
    - "escluso|esclusa il|l'|ogni [purchase]"
  no_purchases:
    - "esercitato|esercita|esercitare|eserciterà|scattato|riscattato"
    - "escluso|esclusa|esclude|rifiuta|rifiutato|rinuncia|rinunciato|rinunciando|preferisce|preferirebbe|invece|anziché|oppure|secco"
    - "aveva|avevano un|il|l'|un' diritto|obbligo|opzione"
    - "opzione per .. stagione|anno"
    - "opzione di rinnovo"
  bound_since:
    - "sotto contratto con|col|al|alla|all'? <club>? da|dallo_scorso <date>"
  starts:
    - "da|dal|dall' <date>"
    - "dallo scorso <date>"
    - "dal mese di <date>"
  wage_shares:
    - "<percent> di|del|dello|dell' suo? ricco? ingaggio|stipendio"
  free_loans:
    - "prestito|presta|prestato .. ,|e? [senza_costi]"
  no_deals:
    - "scambio di documenti"
    - "scambio dei documenti"
    - "scambio documenti"
    - "perderlo a parametro zero"
    - "perdere a parametro zero"
    - "perderlo a zero"
    - "strada libera"
    - "campo libero"
    - "via libera"
    - "dopo il prestito"
    - "per fine prestito"
    - "finito il prestito"
    - "rientro dal prestito"
    - "reduce dal prestito"
    - "scambio di|dei|delle carte|contratti|bozze|firme|messaggi|battute|opinioni|vedute|idee|telefonate|informazioni|mail|accuse"
    - "non vuole|vogliono|intende|può|rischiare? di? perdere|perderlo|perderla <person>? [gratis]"
    - "evitare|scongiurare|rischio|rischiare|rischia di? un|l'|una|la addio|partenza|uscita [gratis]"
    - "non vuole|vogliono|intende? vederlo|lasciarlo|farlo partire|andare|andarsene via? [gratis]"
    - "a zero presenze|minuti"
    - "lo|l'|la aveva|avevano [preso] [da_club]? [gratis]"
    - "[prese] [da_club]? [gratis]"
    - "era|fu arrivato|approdato|sbarcato|preso|ingaggiato .. [gratis]"
    - "preso|arrivato|approdato|ingaggiato [gratis] [da_club]? [tempo_fa]"
    - "[rientro] <person>|anticipato|anzitempo? [da_club]? dal prestito"
    - "[rientro] in anticipo [da_club]? dal prestito"
    - "terminato|concluso|scaduto|esaurito il prestito [a] <club> , <person> torna|rientra|piace|tornerà|rientrerà"
    - "interrotto|interrompe|interrompere|interrotti il|i prestito|prestiti"
    - "interrompe|interrotto il prestito di <person> [da] <club>"
    - "prestito è? stato? interrotto"
    - "risoluzione|interruzione|fine anticipata del prestito"
    - "dopo <length> in prestito"
    - "con diritto .. di prolungare|prolungarlo|allungarlo|estenderlo"
  no_fees:
    - "risparmio di <money>"
    - "[lui]|dove|ma [guadagna] [circa]? <money>"
    - "e guadagnerà|percepirà [circa]? <money>"
    - "che [a] <club> [guadagna] [circa]? <money> [fine]|e|ed"
    - "<club> ,? che? pure? gli [garantisce] [circa]? <money> [fine]|e|ed|in"
    - "offre|offerto|offrirà|propone|proposto|garantito a <person> [circa]? <money> in <length>"
    - "di contratto a [circa]? <money>"
    - "avrà|percepirà|lui un fisso [di_soldi]"
    - "incentivo|buonuscita all'? esodo? [di_soldi]"
    - "<money> di|dello|del incentivo|buonuscita|stipendio|plusvalenza|minusvalenza|follower|tifosi"
    - "<money> a disposizione per il mercato"
    - "<money> dalle cessioni"
    - "i|dei|coi <money> incassati|ricavati|ottenuti dalla|dalle cessione|cessioni|vendita"
    - "con i <money> incassati|ricavati"
    - "spesa estiva|invernale [di] <club> .. <money>"
    - "spesa [di] <club> .. sale|salita a <money>"
    - "dopo aver già? speso|investito|sborsato [circa]? <money> ,|sul"
    - "[prese] [da_club]? per? [circa]? <money>"
    - "lo|l'|la aveva|avevano [preso] [da_club]? per? [circa]? <money>"
    - "<club> aveva pagato [circa]? <money>"
    - "era|fu stato? arrivato|acquistato|prelevato|pagato|costato|comprato [da_club]? per? [circa]? <money>"
    - "flop [di_soldi]"
    - "valore di mercato è? [di_soldi]"
    - "valore <outlet> :|di? <money>"
    - "doppio|doppia|triplo|tripla colpo|cessione|operazione|acquisto|affare [di_soldi]"
    - "<money> in due [fine]"
    - "con|e|tenendosi|mantiene|conserva|mantenendo .. [recompra] fissata|fissato? a|da|di <money>"
    - "ma|riservandosi .. ricomprarlo|riacquistarlo per|a <money>"
    - "<money> per|di|come il|la? percentuale|premio|contributo sulla|di rivendita|formazione|solidarietà"
    - "[divario] si? è|resta? ridotta|ridotto|scesa|sceso? di|a [circa]? <money>"
    - "balla|ballano ancora|ormai? [circa]? <money>"
    - "mancano|manca solo|soltanto|appena|ancora <money> [fine]|per"
    - "tra|fra domanda|richiesta e offerta ci? sono|passano|restano ancora? <money>"
    - "[ritocco] di <money>"
    - "[ritocco] l'|la offerta|proposta [per_chi]? di <money> ."
    - "<money> in più|meno [fine]|per|della|del|rispetto"
    - "aggiunto|aggiunge|aggiungere altri? <money> [all_offerta]"
    # What is asked, where the offer falls short of it.
    - "è|resta|rimane|ancora|ben|troppo|molto|ma|, lontana|lontano|distante dai|dagli <money> che? chiesti|richiesti|pretesi|chiede|vuole|pretende"
    - "è|resta|rimane|ancora|ben|troppo|molto|ma|, lontana|lontano|distante dai|dagli <money> della clausola|richiesta|valutazione"
    - "inferiore ai|agli <money> chiesti|richiesti|pretesi"
    - "inferiore ai|agli <money> della clausola|richiesta|valutazione"
    # A club's other business.
    - "nuovo stadio|centro_sportivo .. costa|costerà|costato|costerebbe [circa]? <money>"
    - "diritti tv|televisivi valgono|portano|fruttano|garantiscono [circa]? <money>"
    - "<money> di|dai|in diritti tv|televisivi"
    - "monte ingaggi|stipendi [di]? <club>? è_di|ammonta_a|supera [circa]? <money>"
    - "un|una utile|perdita netto|netta? [di_soldi]"
  raised:
    - "ha|hanno già|poi|ora|quindi? alzato|portato|aumentato|migliorato|ritoccato l'|la propria|sua|loro? offerta|proposta fino? a [circa]? <money>"
    - "ha|hanno già|poi|ora|quindi? rilanciato fino? a|con|offrendo [circa]? <money>"
    - "arrivato|ore|ieri|ecco il rilancio a|da [circa]? <money>"
    - "la nuova|seconda|ultima offerta|proposta è di|da [circa]? <money>"
  market_values:
    - "suo valore .. <money>"
    - "valore di mercato .. <money>"
    - "valutato|valuta|vale [circa]? <money>"
  prizes:
    - "la? <competition>|champions vale|frutta|porta|garantisce [circa]? <money>"
    - "la|l' qualificazione|accesso|ingresso in|alla <competition>|champions vale|frutta|porta|garantisce [circa]? <money>"
  other_ends:
    - "con lo sponsor .. scade|scadrà|dura|valido|termina nel|a|il|fino_al|fino_a <date>"
    - "contratto|accordo di sponsorizzazione .. nel|fino_al|fino_a <date>"
    - "squalificato|squalificata fino a|al|ad <date>"
    - "mercato bloccato fino a|al|ad <date>"
  old_ends:
    - "precedente|vecchio contratto|accordo|intesa|scadenza"
    - "contratto|accordo precedente"
    - "scadeva"
    - "sarebbe scaduto"
    - "intesa|scadenza|vincolo precedente era|arrivava|durava|valeva"
    - "era|andava in scadenza a|al|nel|il <date>"
    - "rinnovato|prolungato|rinnova|prolunga|esteso [con]? <club>? il contratto in scadenza a|al|nel|il <date>"
    - "era legato|vincolato fino|sino a|al <date>"
    - "anche|resterà|restare|rimanere|rimarrà [da_club]? oltre il? <date>"
  offered_ends:
    - "pronto un contratto|accordo"
    - "offre|offerto|propone|proposto|offrire .. un contratto"
    - "per lui un? contratto"
    - "firmerà|firmerebbe un contratto"
    - "lo|l' aspetta|attende un [ad_anni]"
    - "per lui un [ad_anni]"
    - ": contratto|accordo fino a|al <date> a <money>"

- id: own-en-01
  texts:
  - id: a
    date: 2025-07-08
    outlet: liverpoolfc.com
    language: en
    text: |
      Reds seal Brunnhofer deal

      Matteo Brunnhofer is on his way to Anfield after finalising a transfer from Red Bull Salzburg. The 21-year-old midfielder passed a medical and signed a five-year contract at the AXA Training Centre this afternoon.

      "I keep looking down at the badge to check it's real," he told us. Read the full interview below.
  rumours:
  - kind: move
    person: Matteo Brunnhofer
    club: Liverpool
    window: 2025-summer
    texts:
    - a
    origins:
    - liverpoolfc.com
    from: RB Salzburg
    stage: done
    status: done
- id: own-en-02
  texts:
  - id: a
    date: 2024-01-25
    outlet: Plymouth Argyle
    language: en
    text: |
      Reuben's a Pilgrim

      Our third piece of January business is done, with forward Reuben Akinfolu heading to Home Park on loan from Crystal Palace until May. He has nine goals for the Eagles' under-21s this term and takes the number 29 shirt. Give him a proper welcome on Saturday, Green Army.
  rumours:
  - kind: move
    person: Reuben Akinfolu
    club: Plymouth Argyle
    window: 2024-winter
    texts:
    - a
    origins:
    - Plymouth Argyle
    from: Crystal Palace
    stage: done
    status: done
- id: own-en-03
  texts:
  - id: a
    date: 2023-07-13
    outlet: Wolverhampton Wanderers
    language: en
    text: |
      Wolves land Colombian full-back

      Wolves have added Joaquín Arrascal to their ranks from Atlético Nacional. The 23-year-old has been granted a work permit and penned a contract running to 2028. Our sporting director said: "He had other options in Europe, so it says plenty that he chose Molineux. We will give him time to settle."
  rumours:
  - kind: move
    person: Joaquín Arrascal
    club: Wolverhampton Wanderers
    window: 2023-summer
    texts:
    - a
    origins:
    - Wolverhampton Wanderers
    from: Atlético Nacional
    stage: done
    status: done
- id: own-en-04
  texts:
  - id: a
    date: 2024-11-19
    outlet: Queens Park Rangers
    language: en
    text: |
      Ellingbrook takes the reins in W12

      The club is pleased to name Stuart Ellingbrook as our head coach. The former Rotherham and Charlton boss, 49, has signed a two-and-a-half-year deal and oversaw training this morning. His first game in charge of the R's comes at Loftus Road this weekend.
  rumours:
  - kind: move
    person: Stuart Ellingbrook
    club: Queens Park Rangers
    window: 2025-winter
    texts:
    - a
    origins:
    - Queens Park Rangers
    stage: done
    status: done
- id: own-en-05
  texts:
  - id: a
    date: 2025-08-05
    outlet: Sunderland AFC
    language: en
    text: |
      Sunderland AFC are delighted to announce the arrival of Conor Halloway-Reid. The experienced goalkeeper moves to Wearside on a free transfer after leaving Celtic, where he won three league titles, and has signed for two years. ✍️🔴⚪
  rumours:
  - kind: move
    person: Conor Halloway-Reid
    club: Sunderland
    window: 2025-summer
    texts:
    - a
    origins:
    - Sunderland AFC
    from: Celtic
    stage: done
    status: done
- id: own-en-06
  texts:
  - id: a
    date: 2026-02-24
    outlet: Tottenham Hotspur
    language: en
    text: |
      New deal for Jamal

      We are thrilled to share that Jamal Whitcombe has signed a new contract with the Club, which will run until 2031. Born a mile from the stadium, the winger joined our Academy at under-10 level and made his senior debut against Fulham in 2024.
  rumours:
  - kind: stay
    person: Jamal Whitcombe
    club: Tottenham Hotspur
    window: 2026-summer
    texts:
    - a
    origins:
    - Tottenham Hotspur
    stage: done
    status: done
- id: own-en-07
  texts:
  - id: a
    date: 2023-12-07
    outlet: Ipswich Town
    language: en
    text: |
      GARROWBY EXTENDS STAY

      Ipswich Town midfielder Lewis Garrowby has been rewarded for his fine form with improved terms, signed today, which tie him to Portman Road until the summer of 2027. "Leaving Peterborough to come here was the best decision I ever made," said the 25-year-old, "and this was the easiest."
  rumours:
  - kind: stay
    person: Lewis Garrowby
    club: Ipswich Town
    window: 2024-winter
    texts:
    - a
    origins:
    - Ipswich Town
    stage: done
    status: done
- id: own-en-08
  texts:
  - id: a
    date: 2024-08-16
    outlet: Aston Villa
    language: en
    text: |
      Loan move for Stroudley

      Aston Villa can confirm Finlay Stroudley has linked up with Oxford United for the 2024/25 season. The young centre-back captained our under-21s last year and featured in two pre-season friendlies in the United States. Good luck, Fin!
  rumours:
  - kind: move
    person: Finlay Stroudley
    club: Oxford United
    window: 2024-summer
    texts:
    - a
    origins:
    - Aston Villa
    from: Aston Villa
    stage: done
    status: done
- id: own-en-09
  texts:
  - id: a
    date: 2025-07-01
    outlet: West Bromwich Albion
    language: en
    text: |
      Farewell, Nathan

      Nathan Oyelaran's time at The Hawthorns has come to an end, with the striker departing as a free agent now that his deal has run out. He found the net 44 times in the stripes, including that unforgettable derby winner. Once a Baggie, always a Baggie.
  rumours:
  - kind: exit
    person: Nathan Oyelaran
    club: West Bromwich Albion
    window: 2025-summer
    texts:
    - a
    origins:
    - West Bromwich Albion
    stage: done
    status: done
- id: own-en-10
  texts:
  - id: a
    date: 2024-08-23
    outlet: Manchester United
    language: en
    text: |
      Team news for Brighton trip

      Sander Vikholt will miss Saturday's game with a calf problem, the boss has confirmed. The ex-Ajax defender is closing in on a return, however, and could rejoin full training next week. "He wants to play, but we have agreed to be patient," the manager explained at Carrington.
  rumours: []
- id: own-en-11
  texts:
  - id: a
    date: 2025-01-30
    outlet: Derby County
    language: en
    text: |
      Happy 50th birthday to Rams favourite Paul Winstanhope! 🐏 A £1.2m deadline-day capture from Tranmere back in 1998, he gave us 212 games and one very famous overhead kick before joining Leicester. Have a great day, Paul.
  rumours: []
- id: own-en-12
  texts:
  - id: a
    date: 2023-08-11
    outlet: Rangers FC
    language: en
    text: |
      The long road to Ibrox

      Ten years on, Craig Dalgarno has been reliving the move that nearly never happened. "Kilmarnock turned down two bids and I thought it was dead," the retired winger tells our podcast. "Then at midnight my agent rang to say the fee was agreed. I signed the next morning in borrowed shoes."
  rumours: []
- id: own-it-01
  texts:
  - id: a
    date: 2025-08-07
    outlet: acmilan.com
    language: it
    text: |
      Comunicato ufficiale: Thibault Vercruyse

      AC Milan annuncia l'acquisto a titolo definitivo di Thibault Vercruyse dal Club Brugge. Cresciuto nel vivaio del Gent, il difensore belga ha totalizzato 97 presenze tra i professionisti. Ha firmato con il Club rossonero fino al 30 giugno 2030 e indosserà la maglia numero 24.
  rumours:
  - kind: move
    person: Thibault Vercruyse
    club: AC Milan
    window: 2025-summer
    texts:
    - a
    origins:
    - acmilan.com
    from: Club Brugge
    stage: done
    status: done
- id: own-it-02
  texts:
  - id: a
    date: 2024-01-19
    outlet: SSC Bari
    language: it
    text: |
      Ecco Tramontini: fantasia per i Galletti

      C'è un volto nuovo al San Nicola. Alessio Tramontini, trequartista del 2001, approda in biancorosso dal Sassuolo in prestito, con obbligo di riscatto in caso di promozione. Il contratto è stato depositato in Lega e il ragazzo è già a disposizione del mister.
  rumours:
  - kind: move
    person: Alessio Tramontini
    club: Bari
    window: 2024-winter
    texts:
    - a
    origins:
    - SSC Bari
    from: Sassuolo
    stage: done
    status: done
- id: own-it-03
  texts:
  - id: a
    date: 2023-07-11
    outlet: Udinese Calcio
    language: it
    text: |
      Mandi, Kwabena!

      Forza, corsa e vent'anni appena compiuti: Kwabena Ofosuhene sbarca in Friuli. Lo abbiamo prelevato dallo Sturm Graz, con cui ha vinto l'ultima Coppa d'Austria, e sarà dei nostri per le prossime cinque stagioni. Guarda le foto della firma nella gallery.
  rumours:
  - kind: move
    person: Kwabena Ofosuhene
    club: Udinese
    window: 2023-summer
    texts:
    - a
    origins:
    - Udinese Calcio
    from: Sturm Graz
    stage: done
    status: done
- id: own-it-04
  texts:
  - id: a
    date: 2025-06-17
    outlet: Torino FC
    language: it
    text: |
      Ardenghi è il nuovo allenatore

      Il Torino Football Club ha conferito a Massimo Ardenghi l'incarico di responsabile della Prima Squadra. Il tecnico ha firmato un contratto fino al 2027. Nella sua carriera ha guidato Pisa, Empoli e Lecce. Il Presidente lo accoglie con un caloroso benvenuto a nome di tutta la società.
  rumours:
  - kind: move
    person: Massimo Ardenghi
    club: Torino
    window: 2025-summer
    texts:
    - a
    origins:
    - Torino FC
    stage: done
    status: done
- id: own-it-05
  texts:
  - id: a
    date: 2026-01-16
    outlet: Genoa CFC
    language: it
    text: |
      Un nuovo Grifone a Pegli 🔴🔵

      Il bisnonno partì da Boccadasse, lui fa il viaggio al contrario. Lautaro Pizzurno, punta di 24 anni, arriva dal Lanús e ha firmato fino al 2030 con il club più antico d'Italia. Bienvenido, Lautaro!
  rumours:
  - kind: move
    person: Lautaro Pizzurno
    club: Genoa
    window: 2026-winter
    texts:
    - a
    origins:
    - Genoa CFC
    from: Lanús
    stage: done
    status: done
- id: own-it-06
  texts:
  - id: a
    date: 2024-10-29
    outlet: S.S. Lazio
    language: it
    text: |
      Mancinotti, l'aquila sul petto fino al 2029

      La Società rende noto che Valerio Mancinotti ha prolungato il proprio contratto. La firma è arrivata oggi a Formello, al termine dell'allenamento. Per il terzino, in biancoceleste dal 2021, sono 103 le presenze ufficiali, impreziosite da sei reti.
  rumours:
  - kind: stay
    person: Valerio Mancinotti
    club: Lazio
    window: 2025-winter
    texts:
    - a
    origins:
    - S.S. Lazio
    stage: done
    status: done
- id: own-it-07
  texts:
  - id: a
    date: 2023-04-18
    outlet: FC Südtirol
    language: it
    text: |
      Obkircher, altri due anni

      L'FC Südtirol ha rinnovato l'accordo con Hannes Obkircher, in scadenza a giugno, portandolo al 30 giugno 2025. Il centrocampista di Bressanone, tra i protagonisti della storica promozione, è il giocatore con più presenze dell'attuale rosa. A lui l'augurio di tante altre soddisfazioni.
  rumours:
  - kind: stay
    person: Hannes Obkircher
    club: Südtirol
    window: 2023-summer
    texts:
    - a
    origins:
    - FC Südtirol
    stage: done
    status: done
- id: own-it-08
  texts:
  - id: a
    date: 2024-08-27
    outlet: Atalanta BC
    language: it
    text: |
      Dijkgraaff ceduto al Newcastle

      Si chiude dopo tre stagioni l'avventura a Bergamo di Ruben Dijkgraaff, passato a titolo definitivo al Newcastle United. La proprietà e tutta la famiglia nerazzurra ringraziano l'esterno olandese per l'impegno mostrato ogni giorno a Zingonia e gli augurano il meglio.
  rumours:
  - kind: move
    person: Ruben Dijkgraaff
    club: Newcastle United
    window: 2024-summer
    texts:
    - a
    origins:
    - Atalanta BC
    from: Atalanta
    stage: done
    status: done
- id: own-it-09
  texts:
  - id: a
    date: 2025-01-03
    outlet: US Salernitana 1919
    language: it
    text: |
      Nota del club

      L'U.S. Salernitana 1919 comunica di aver risolto consensualmente il contratto con il difensore Gennaro Apicelli. Giunto dal Benevento nell'estate 2023, il calciatore lascia dopo 27 presenze. La società gli augura le migliori fortune umane e professionali.
  rumours:
  - kind: exit
    person: Gennaro Apicelli
    club: Salernitana
    window: 2025-winter
    texts:
    - a
    origins:
    - US Salernitana 1919
    stage: done
    status: done
- id: own-it-10
  texts:
  - id: a
    date: 2024-07-24
    outlet: Parma Calcio 1913
    language: it
    text: |
      Intervento riuscito per Kowalczak

      Bartosz Kowalczak è stato operato questa mattina al menisco del ginocchio sinistro. Il centrocampista crociato, sotto contratto fino al 2027, lascerà la clinica venerdì e farà ritorno a Collecchio per la riabilitazione. Forza Bartosz, ti aspettiamo!
  rumours: []
- id: own-it-11
  texts:
  - id: a
    date: 2026-01-28
    outlet: US Lecce
    language: it
    text: |
      Amarcord: Sergio Malavolti si racconta

      «Era il gennaio del 1999. La Reggiana mi aveva già promesso al Brescia, poi si inserì il Lecce e in una notte cambiò tutto. Firmai in aeroporto». L'ex bomber giallorosso ripercorre i suoi quattro anni nel Salento nella nuova puntata della nostra rubrica.
  rumours: []
- id: own-it-12
  texts:
  - id: a
    date: 2023-12-15
    outlet: Pisa Sporting Club
    language: it
    text: |
      Domani all'Arena c'è il Como

      Rifinitura completata per i nerazzurri, che ritroveranno da avversario Luca Bertolacchi, ceduto ai lariani due anni fa dopo 80 partite sotto la Torre. Ventiquattro i convocati: torna Nicolò Sarzanini, resta fuori lo squalificato Marius Dobrescan. Biglietterie aperte dalle 10.
  rumours: []
- id: own-es-01
  texts:
  - id: a
    date: 2025-07-10
    outlet: Atlético de Madrid
    language: es
    text: |
      ¡Benvenuto, Castagnari!

      Lorenzo Castagnari ya es rojiblanco. Nuestro club ha completado con la Fiorentina el traspaso del centrocampista italiano, que ha firmado hasta 2030 en las oficinas del Metropolitano tras superar el reconocimiento médico. Con él sumamos recorrido, último pase y más de cien partidos en la Serie A.
  rumours:
  - kind: move
    person: Lorenzo Castagnari
    club: Atlético Madrid
    window: 2025-summer
    texts:
    - a
    origins:
    - Atlético de Madrid
    from: Fiorentina
    stage: done
    status: done
- id: own-es-02
  texts:
  - id: a
    date: 2024-01-30
    outlet: Racing de Santander
    language: es
    text: |
      El Racing incorpora a Marc Puigdellers

      El Real Racing Club refuerza su zaga con Marc Puigdellers, que jugará a préstamo en El Sardinero lo que queda de campeonato. El central, propiedad del Girona FC, tiene 21 años y ha sido internacional sub-19. Ya inscrito, lucirá el dorsal 4.
  rumours:
  - kind: move
    person: Marc Puigdellers
    club: Racing Santander
    window: 2024-winter
    texts:
    - a
    origins:
    - Racing de Santander
    from: Girona
    stage: done
    status: done
- id: own-es-03
  texts:
  - id: a
    date: 2023-08-17
    outlet: UD Las Palmas
    language: es
    text: |
      Aythami vuelve a casa

      Seis años después de hacer las maletas, Aythami Quesada Ruano vestirá otra vez de amarillo. El atacante de Telde regresa a Gran Canaria con la carta de libertad, tras finalizar su etapa en el Granada CF, y ha firmado por tres campañas.
  rumours:
  - kind: move
    person: Aythami Quesada Ruano
    club: Las Palmas
    window: 2023-summer
    texts:
    - a
    origins:
    - UD Las Palmas
    from: Granada
    stage: done
    status: done
- id: own-es-04
  texts:
  - id: a
    date: 2024-12-23
    outlet: Real Valladolid
    language: es
    text: |
      Gustavo Lemmerich, nuevo entrenador del Real Valladolid

      El preparador argentino se hace cargo del primer equipo con un contrato hasta junio de 2026, rubricado esta mañana. Exjugador de Banfield y del Salamanca, ha dirigido en su país y en México. Su primera sesión en los Anexos será el día 29.
  rumours:
  - kind: move
    person: Gustavo Lemmerich
    club: Real Valladolid
    window: 2025-winter
    texts:
    - a
    origins:
    - Real Valladolid
    stage: done
    status: done
- id: own-es-05
  texts:
  - id: a
    date: 2026-01-09
    outlet: Levante UD
    language: es
    text: |
      Músculo para Orriols 🐸

      Souleymane Bakayé se convierte en granota hasta 2029. El pivote maliense procede del FC Metz, que recibirá 1,8 millones de euros por el traspaso, y será presentado el lunes en el Ciutat. ¡A por todas, Souley!
  rumours:
  - kind: move
    person: Souleymane Bakayé
    club: Levante
    window: 2026-winter
    texts:
    - a
    origins:
    - Levante UD
    from: Metz
    stage: done
    status: done
    fee: 1800000 EUR
- id: own-es-06
  texts:
  - id: a
    date: 2025-03-13
    outlet: fcbarcelona.es
    language: es
    text: |
      Biel Torrentó, hasta 2030

      El FC Barcelona ha renovado a Biel Torrentó, que ha firmado su nuevo contrato acompañado de su familia. La cláusula de rescisión queda fijada en 500 millones de euros. El interior llegó a La Masia con ocho años, desde el Sabadell, y debutó el curso pasado.
  rumours:
  - kind: stay
    person: Biel Torrentó
    club: Barcelona
    window: 2025-summer
    texts:
    - a
    origins:
    - fcbarcelona.es
    stage: done
    status: done
- id: own-es-07
  texts:
  - id: a
    date: 2023-11-21
    outlet: Rayo Vallecano
    language: es
    text: |
      Hay capitán para rato ⚡

      Óscar Villaverdejo seguirá defendiendo la Franja dos temporadas más. Lo ha firmado hoy, y lo ha celebrado como mejor sabe: desayunando en el bar de siempre, con la gente del barrio. ¡Gracias por quedarte, capi!
  rumours:
  - kind: stay
    person: Óscar Villaverdejo
    club: Rayo Vallecano
    window: 2024-winter
    texts:
    - a
    origins:
    - Rayo Vallecano
    stage: done
    status: done
- id: own-es-08
  texts:
  - id: a
    date: 2024-08-20
    outlet: Real Sociedad
    language: es
    text: |
      Beñat Olaizaga, cedido al Eibar

      La Real Sociedad ha formalizado la salida en calidad de cedido de Beñat Olaizaga a la SD Eibar hasta final de temporada. El delantero, que marcó once goles con el Sanse, buscará en Ipurua los minutos que necesita. Zorte on, Beñat!
  rumours:
  - kind: move
    person: Beñat Olaizaga
    club: Eibar
    window: 2024-summer
    texts:
    - a
    origins:
    - Real Sociedad
    from: Real Sociedad
    stage: done
    status: done
- id: own-es-09
  texts:
  - id: a
    date: 2025-07-01
    outlet: RC Deportivo
    language: es
    text: |
      Grazas, Iago

      Iago Cambeiro cerró ayer su etapa como blanquiazul al concluir su contrato. Se va un futbolista que eligió Riazor cuando más difícil era hacerlo y que nos ayudó a volver al fútbol profesional. Abegondo tendrá siempre las puertas abiertas para ti.
  rumours:
  - kind: exit
    person: Iago Cambeiro
    club: Deportivo La Coruña
    window: 2025-summer
    texts:
    - a
    origins:
    - RC Deportivo
    stage: done
    status: done
- id: own-es-10
  texts:
  - id: a
    date: 2024-01-04
    outlet: RCD Espanyol
    language: es
    text: |
      Comunicado médico: Sergi Vallmitjà

      El jugador ha sido intervenido con éxito de una fractura en el quinto metatarsiano. El lateral perico, incorporado en 2021 desde el Nàstic, recibirá el alta mañana y estará alrededor de dos meses alejado de los terrenos de juego. ¡Ánimo, Sergi!
  rumours: []
- id: own-es-11
  texts:
  - id: a
    date: 2025-08-13
    outlet: Málaga CF
    language: es
    text: |
      🎂 Hoy cumple 48 años Walter Echenagucía. Lo fichamos de Nacional en el verano de 2001, rechazó al Sevilla para quedarse en La Rosaleda y nos regaló 57 goles. ¡Muchas felicidades, charrúa! Los malaguistas no te olvidan.
  rumours: []
- id: own-es-12
  texts:
  - id: a
    date: 2023-09-22
    outlet: Deportivo Alavés
    language: es
    text: |
      Reencuentros en Mendizorroza

      El Glorioso se mide este domingo al Getafe, en cuyas filas milita Jon Aberasturia, albiazul entre 2017 y 2021. «Fue una venta buena para todos y le tenemos mucho cariño, pero durante noventa minutos no hay amigos», ha señalado nuestro técnico en rueda de prensa.
  rumours: []
- id: own-de-01
  texts:
  - id: a
    date: 2025-06-26
    outlet: VfB Stuttgart
    language: de
    text: |
      Noé Zumbrunnen trägt künftig den Brustring

      Vom Rheinknie nach Bad Cannstatt: Der Schweizer Offensivspieler Noé Zumbrunnen verlässt den FC Basel und hat bei uns bis Juni 2029 unterschrieben. In der vergangenen Spielzeit gelangen dem 21-Jährigen zwölf Tore und neun Vorlagen. Herzlich willkommen, Noé!
  rumours:
  - kind: move
    person: Noé Zumbrunnen
    club: Stuttgart
    window: 2025-summer
    texts:
    - a
    origins:
    - VfB Stuttgart
    from: Basel
    stage: done
    status: done
- id: own-de-02
  texts:
  - id: a
    date: 2024-01-11
    outlet: Hertha BSC
    language: de
    text: |
      Lüdecking kommt auf Leihbasis

      Hertha BSC hat sich für die Rückrunde die Dienste von Fabian Lüdecking gesichert. Der defensive Mittelfeldspieler wird vom FC Augsburg ausgeliehen. „Fabian kennt die Liga aus seiner Zeit in Paderborn und braucht keine Anlaufzeit", sagt unser Sportdirektor. Ha Ho He, Fabian!
  rumours:
  - kind: move
    person: Fabian Lüdecking
    club: Hertha Berlin
    window: 2024-winter
    texts:
    - a
    origins:
    - Hertha BSC
    from: Augsburg
    stage: done
    status: done
- id: own-de-03
  texts:
  - id: a
    date: 2023-07-18
    outlet: Borussia Mönchengladbach
    language: de
    text: |
      Ein neues Fohlen im Stall 🐎

      Medizincheck bestanden, Tinte trocken: Mittelstürmer Tomáš Vondrasek schließt sich uns für fünf Jahre an. Der 1,92 Meter große Tscheche spielte bislang für Viktoria Pilsen und reist am Sonntag mit an den Tegernsee. Vítej am Niederrhein!
  rumours:
  - kind: move
    person: Tomáš Vondrasek
    club: Borussia Mönchengladbach
    window: 2023-summer
    texts:
    - a
    origins:
    - Borussia Mönchengladbach
    from: Viktoria Plzeň
    stage: done
    status: done
- id: own-de-04
  texts:
  - id: a
    date: 2025-10-14
    outlet: Karlsruher SC
    language: de
    text: |
      Henning Marquort ist neuer Cheftrainer des KSC

      Der Karlsruher SC hat den vakanten Trainerposten besetzt. Henning Marquort erhält einen Vertrag bis 2027 und leitet bereits heute die Einheit im Wildpark. Der 47-jährige Fußballlehrer war in der Vergangenheit unter anderem für den SV Wehen Wiesbaden und Holstein Kiel tätig.
  rumours:
  - kind: move
    person: Henning Marquort
    club: Karlsruher SC
    window: 2026-winter
    texts:
    - a
    origins:
    - Karlsruher SC
    stage: done
    status: done
- id: own-de-05
  texts:
  - id: a
    date: 2026-01-06
    outlet: 1. FC Union Berlin
    language: de
    text: |
      Thorsager wird Eiserner

      Die Köpenicker gehen mit einem zusätzlichen Abwehrspieler ins neue Jahr. Mads Thorsager kommt fest von Brøndby IF und stand am Vormittag schon auf dem Trainingsplatz. „Von der Alten Försterei schwärmt in Dänemark jeder, der einmal dort war", so der 25-Jährige nach seiner Unterschrift.
  rumours:
  - kind: move
    person: Mads Thorsager
    club: Union Berlin
    window: 2026-winter
    texts:
    - a
    origins:
    - 1. FC Union Berlin
    from: Brøndby
    stage: done
    status: done
- id: own-de-06
  texts:
  - id: a
    date: 2024-04-04
    outlet: 1. FC Köln
    language: de
    text: |
      Ne kölsche Jung bliev! 🐐

      Tim Overhage hat am Geißbockheim ein neues Arbeitspapier bis 2028 unterzeichnet, das ligaunabhängig gilt. Der Torwart spielt seit der U9 für den FC. „Ich wollte gerade jetzt ein Zeichen setzen", sagt der 23-Jährige.
  rumours:
  - kind: stay
    person: Tim Overhage
    club: Köln
    window: 2024-summer
    texts:
    - a
    origins:
    - 1. FC Köln
    stage: done
    status: done
- id: own-de-07
  texts:
  - id: a
    date: 2025-09-23
    outlet: RB Leipzig
    language: de
    text: |
      Sissokan verlängert bis 2030

      RB Leipzig bindet einen Leistungsträger langfristig: Amadou Sissokan hat seinen Vertrag um drei Jahre ausgedehnt. Eine Ausstiegsklausel gibt es nicht. Seit seinem Wechsel aus Toulouse vor zwei Jahren bestritt der Sechser 79 Pflichtspiele für die Roten Bullen.
  rumours:
  - kind: stay
    person: Amadou Sissokan
    club: RB Leipzig
    window: 2026-winter
    texts:
    - a
    origins:
    - RB Leipzig
    stage: done
    status: done
- id: own-de-08
  texts:
  - id: a
    date: 2023-08-29
    outlet: 1. FSV Mainz 05
    language: de
    text: |
      Hartwich zieht es nach England

      Leon Hartwich ist kein Nullfünfer mehr. Der Transfer des Rechtsverteidigers zum FC Brentford ist seit Dienstag perfekt. „Leon ist am Bruchweg groß geworden und hat uns um die Freigabe gebeten. Am Ende stimmte auch das wirtschaftliche Paket", erklärt unser Sportvorstand. Mach's gut, Leon!
  rumours:
  - kind: move
    person: Leon Hartwich
    club: Brentford
    window: 2023-summer
    texts:
    - a
    origins:
    - 1. FSV Mainz 05
    from: Mainz
    stage: done
    status: done
- id: own-de-09
  texts:
  - id: a
    date: 2025-01-15
    outlet: SV Darmstadt 98
    language: de
    text: |
      Vertrag mit Söllinger aufgelöst

      Der SV Darmstadt 98 und Patrick Söllinger gehen ab sofort getrennte Wege. Beide Seiten verständigten sich auf eine einvernehmliche Auflösung des bis Sommer datierten Kontrakts. Der Angreifer absolvierte 34 Partien für die Lilien. Wir wünschen ihm sportlich wie privat alles Gute.
  rumours:
  - kind: exit
    person: Patrick Söllinger
    club: Darmstadt
    window: 2025-winter
    texts:
    - a
    origins:
    - SV Darmstadt 98
    stage: done
    status: done
- id: own-de-10
  texts:
  - id: a
    date: 2024-07-30
    outlet: Hamburger SV
    language: de
    text: |
      Entwarnung bei Nyberget

      Aufatmen im Volkspark: Oskar Nyberget hat sich im Test gegen Nantes nur eine Prellung zugezogen. Der Norweger musste früh ausgewechselt werden, für ihn kam Nachwuchsmann Jonte Behrmann. Schon am Donnerstag soll er wieder ins Teamtraining der Rothosen einsteigen.
  rumours: []
- id: own-de-11
  texts:
  - id: a
    date: 2026-01-21
    outlet: VfL Bochum 1848
    language: de
    text: |
      „Das Fax kam drei Minuten vor Schluss"

      Im Mitgliedermagazin erinnert sich Dirk Kaczmarzik an seinen Wechsel im Winter 2002. Eigentlich war er sich mit Bielefeld einig, dann unterschrieb er doch anne Castroper. Warum seine Oma dabei die Hauptrolle spielte, lest ihr ab Seite 18.
  rumours: []
- id: own-de-12
  texts:
  - id: a
    date: 2023-10-26
    outlet: SG Dynamo Dresden
    language: de
    text: |
      Vor dem Spiel in Essen

      Rund 2.500 Fans begleiten die Sportgemeinschaft am Sonnabend an die Hafenstraße. Dort wartet mit Ron Zschiesche ein alter Bekannter: Der gebürtige Pirnaer durchlief unsere Nachwuchsakademie und ging 2021 ablösefrei zu Rot-Weiss. Verzichten muss Schwarz-Gelb auf den erkrankten Paul Hentzschel.
  rumours: []
- id: own-fr-01
  texts:
  - id: a
    date: 2025-07-24
    outlet: Stade Rennais F.C.
    language: fr
    text: |
      Degemer mat, Sindre !

      Du cercle polaire aux bords de la Vilaine, il n'y a qu'une signature. Sindre Haugsvær, ailier norvégien de 22 ans, nous arrive de Bodø/Glimt et sera Rouge et Noir jusqu'en 2029. Le Roazhon Park pourra le découvrir samedi en amical.
  rumours:
  - kind: move
    person: Sindre Haugsvær
    club: Rennes
    window: 2025-summer
    texts:
    - a
    origins:
    - Stade Rennais F.C.
    from: Bodø/Glimt
    stage: done
    status: done
- id: own-fr-02
  texts:
  - id: a
    date: 2024-01-22
    outlet: FC Metz
    language: fr
    text: |
      Ibrahima Sanokho prêté au FC Metz

      Le FC Metz tient son renfort offensif. Ibrahima Sanokho est prêté par l'OGC Nice jusqu'à la fin de l'exercice, avec une option d'achat. Auteur de huit buts en Ligue 2 avec Rodez l'an passé, l'avant-centre est qualifié pour la prochaine journée.
  rumours:
  - kind: move
    person: Ibrahima Sanokho
    club: Metz
    window: 2024-winter
    texts:
    - a
    origins:
    - FC Metz
    from: Nice
    stage: done
    status: done
- id: own-fr-03
  texts:
  - id: a
    date: 2023-08-04
    outlet: asmonaco.com
    language: fr
    text: |
      Caio Figueirol pose ses valises sur le Rocher

      Le Club de la Principauté accueille Caio Figueirol. Le latéral gauche brésilien, transféré de Fluminense, a paraphé un bail de cinq ans. Champion d'Amérique du Sud chez les moins de 20 ans, il portera la Diagonale frappée du numéro 3.
  rumours:
  - kind: move
    person: Caio Figueirol
    club: Monaco
    window: 2023-summer
    texts:
    - a
    origins:
    - asmonaco.com
    from: Fluminense
    stage: done
    status: done
- id: own-fr-04
  texts:
  - id: a
    date: 2025-06-06
    outlet: Montpellier Hérault SC
    language: fr
    text: |
      Franck Estrabaud sur le banc pailladin

      C'est signé : Franck Estrabaud entraînera notre équipe première pour les deux saisons à venir. Libéré de sa dernière année de contrat par le Pau FC, le Gardois de 48 ans a visité Grammont ce matin. « Ici, on aime les équipes qui ont du caractère. Moi aussi. »
  rumours:
  - kind: move
    person: Franck Estrabaud
    club: Montpellier
    window: 2025-summer
    texts:
    - a
    origins:
    - Montpellier Hérault SC
    from: Pau
    stage: done
    status: done
- id: own-fr-05
  texts:
  - id: a
    date: 2026-01-14
    outlet: Toulouse FC
    language: fr
    text: |
      Rautavaara, première recrue de l'hiver

      Le Toulouse Football Club enregistre la signature de Niko Rautavaara. Le milieu international finlandais, 23 ans, évoluait jusqu'ici au HJK Helsinki, dont il était le vice-capitaine. Il s'est entraîné dès ce mercredi avec ses nouveaux partenaires. Tervetuloa, Niko !
  rumours:
  - kind: move
    person: Niko Rautavaara
    club: Toulouse
    window: 2026-winter
    texts:
    - a
    origins:
    - Toulouse FC
    from: HJK Helsinki
    stage: done
    status: done
- id: own-fr-06
  texts:
  - id: a
    date: 2024-11-26
    outlet: OGC Nice
    language: fr
    text: |
      Barralis rempile

      Le Gym et son gardien, c'est du solide. Antoine Barralis a signé ce mardi un nouveau contrat qui l'emmène jusqu'en 2028. « Je ne me voyais pas ailleurs que chez les Aiglons », glisse celui qui était arrivé d'Ajaccio sur la pointe des pieds, il y a quatre ans.
  rumours:
  - kind: stay
    person: Antoine Barralis
    club: Nice
    window: 2025-winter
    texts:
    - a
    origins:
    - OGC Nice
    stage: done
    status: done
- id: own-fr-07
  texts:
  - id: a
    date: 2023-05-09
    outlet: SC Bastia
    language: fr
    text: |
      Santarelli prolonge

      Le Sporting Club de Bastia a le plaisir d'annoncer que Ghjuvan Santarelli a étendu son engagement de deux années supplémentaires. Le milieu de terrain balanin, présent depuis le National 2, continuera donc de faire lever Furiani. Forza Ghjuvan !
  rumours:
  - kind: stay
    person: Ghjuvan Santarelli
    club: Bastia
    window: 2023-summer
    texts:
    - a
    origins:
    - SC Bastia
    stage: done
    status: done
- id: own-fr-08
  texts:
  - id: a
    date: 2025-08-26
    outlet: Stade de Reims
    language: fr
    text: |
      Une saison dans le Nord pour Moutoussin

      En quête de temps de jeu, notre jeune défenseur Yaël Moutoussin rejoint l'USL Dunkerque sous la forme d'un prêt sec, homologué ce matin. Il était apparu à cinq reprises sous le maillot rouge et blanc. Tout Delaune suivra tes matchs, Yaël !
  rumours:
  - kind: move
    person: Yaël Moutoussin
    club: Dunkerque
    window: 2025-summer
    texts:
    - a
    origins:
    - Stade de Reims
    from: Reims
    stage: done
    status: done
- id: own-fr-09
  texts:
  - id: a
    date: 2024-03-05
    outlet: Angers SCO
    language: fr
    text: |
      Communiqué du club

      Angers SCO annonce avoir mis un terme, d'un commun accord, à sa collaboration avec Didier Charbonnel. L'entraîneur, en poste depuis vingt mois, a fait ses adieux au vestiaire ce matin. La direction salue son investissement et ne fera pas d'autre commentaire.
  rumours:
  - kind: exit
    person: Didier Charbonnel
    club: Angers
    window: 2024-summer
    texts:
    - a
    origins:
    - Angers SCO
    stage: done
    status: done
- id: own-fr-10
  texts:
  - id: a
    date: 2025-01-20
    outlet: FC Lorient
    language: fr
    text: |
      Coup dur pour Le Goffic

      Sorti sur civière samedi au Moustoir, Erwan Le Goffic souffre d'une rupture du ligament croisé. Notre milieu, recruté à Concarneau en 2022, sera opéré à Lyon et ne rejouera pas cette saison. Toute la famille des Merlus est derrière lui.
  rumours: []
- id: own-fr-11
  texts:
  - id: a
    date: 2023-07-27
    outlet: FC Sochaux-Montbéliard
    language: fr
    text: |
      Joyeux anniversaire à Mamadou Cissokhé, 45 ans aujourd'hui ! 🦁 Débarqué de Dakar à 18 ans, le Lionceau a fait chavirer Bonal pendant six saisons avant son transfert à Bolton en 2002. Votre plus beau souvenir de lui ?
  rumours: []
- id: own-fr-12
  texts:
  - id: a
    date: 2024-08-15
    outlet: Paris FC
    language: fr
    text: |
      Avant Troyes : « Rester nous-mêmes »

      À deux jours du déplacement dans l'Aube, le coach a évoqué les retrouvailles avec Kévin Ambroisine, Parisien de 2019 à 2022. « À l'époque, j'aurais aimé le garder. Il connaît nos défenseurs, mais ils le connaissent aussi. » Le groupe sera communiqué vendredi soir.
  rumours: []
- id: own-pt-01
  texts:
  - id: a
    date: 2025-07-14
    outlet: FC Porto
    language: pt
    text: |
      Kacper Wielgosik é Dragão

      O médio polaco de 22 anos troca o Lech Poznań pela Invicta e vai vestir de azul e branco até 2030. A totalidade do passe foi adquirida por 11 milhões de euros, valor que pode subir 1,5 milhões com objetivos. «Vim para ser campeão», disse Kacper Wielgosik, depois de assinar.
  rumours:
  - kind: move
    person: Kacper Wielgosik
    club: Porto
    window: 2025-summer
    texts:
    - a
    origins:
    - FC Porto
    from: Lech Poznań
    stage: done
    status: done
    fee: 11000000 EUR
- id: own-pt-02
  texts:
  - id: a
    date: 2024-01-08
    outlet: Sport Club Corinthians Paulista
    language: pt
    text: |
      Tem mais um louco no bando! 🦅

      Derlis Ocampillo assinou com o Timão nesta segunda-feira. O meia paraguaio, de 25 anos, pertence ao Cerro Porteño e chega por empréstimo até dezembro, com opção de compra. Fiel, pode dar as boas-vindas ao nosso novo camisa 20!
  rumours:
  - kind: move
    person: Derlis Ocampillo
    club: Corinthians
    window: 2024-winter
    texts:
    - a
    origins:
    - Sport Club Corinthians Paulista
    from: Cerro Porteño
    stage: done
    status: done
- id: own-pt-03
  texts:
  - id: a
    date: 2023-07-04
    outlet: FC Famalicão
    language: pt
    text: |
      Simão Carvalhosa reforça o Futebol Clube de Famalicão

      O extremo de 21 anos rubricou um contrato válido por quatro temporadas, depois de se ter destacado ao serviço do CD Mafra, de onde se transfere. «Este clube aposta nos jovens sem medo, e isso pesou na minha decisão», referiu nas primeiras declarações.
  rumours:
  - kind: move
    person: Simão Carvalhosa
    club: Famalicão
    window: 2023-summer
    texts:
    - a
    origins:
    - FC Famalicão
    from: Mafra
    stage: done
    status: done
- id: own-pt-04
  texts:
  - id: a
    date: 2025-01-06
    outlet: Esporte Clube Bahia
    language: pt
    text: |
      O Esquadrão tem novo comandante

      Renato Guimarim é o técnico tricolor para a temporada. Aos 52 anos, com trabalhos anteriores no Coritiba e no Goiás, o gaúcho assinou até o fim de 2026 e desembarca amanhã em Salvador. A estreia na Fonte Nova será pelo estadual.
  rumours:
  - kind: move
    person: Renato Guimarim
    club: Bahia
    window: 2025-winter
    texts:
    - a
    origins:
    - Esporte Clube Bahia
    stage: done
    status: done
- id: own-pt-05
  texts:
  - id: a
    date: 2026-01-19
    outlet: Académico de Viseu FC
    language: pt
    text: |
      Bem-vindo, Edmilson!

      O Académico de Viseu garantiu o concurso de Edmilson Tavarinho por época e meia. O ponta de lança cabo-verdiano, que rescindiu na semana passada com o Estoril Praia, já assinou e trabalhou esta manhã no Fontelo. Vai usar a camisola 99.
  rumours:
  - kind: move
    person: Edmilson Tavarinho
    club: Académico de Viseu
    window: 2026-winter
    texts:
    - a
    origins:
    - Académico de Viseu FC
    from: Estoril
    stage: done
    status: done
- id: own-pt-06
  texts:
  - id: a
    date: 2024-07-18
    outlet: Fluminense Football Club
    language: pt
    text: |
      Moleque de Xerém fica!

      Matheus Itaboraí renovou com o Tricolor até dezembro de 2028. Nas Laranjeiras desde o futsal, o atacante de 19 anos soma sete gols entre os profissionais. "Minha mãe pegava três ônibus para me trazer. Esse contrato é dela", disse.
  rumours:
  - kind: stay
    person: Matheus Itaboraí
    club: Fluminense
    window: 2024-summer
    texts:
    - a
    origins:
    - Fluminense Football Club
    stage: done
    status: done
- id: own-pt-07
  texts:
  - id: a
    date: 2025-11-11
    outlet: Sport Lisboa e Benfica
    language: pt
    text: |
      Tomás Alvarenga prolonga vínculo

      O Sport Lisboa e Benfica renovou o contrato de Tomás Alvarenga, agora válido até 2031. O central, que cumpriu um empréstimo no Gil Vicente em 2023/24, afirmou-se esta época no onze. «É um voto de confiança que quero retribuir em campo», sublinhou.
  rumours:
  - kind: stay
    person: Tomás Alvarenga
    club: Benfica
    window: 2026-winter
    texts:
    - a
    origins:
    - Sport Lisboa e Benfica
    stage: done
    status: done
- id: own-pt-08
  texts:
  - id: a
    date: 2023-07-20
    outlet: Santos Futebol Clube
    language: pt
    text: |
      Obrigado, Menino da Vila

      O Peixe concluiu a venda de Gabriel Itanhaém ao Shakhtar Donetsk, da Ucrânia, e manteve 15% dos direitos econômicos. O meia, que chegou ao clube aos 11 anos, se despediu dos companheiros nesta manhã no CT Rei Pelé. Voa, garoto!
  rumours:
  - kind: move
    person: Gabriel Itanhaém
    club: Shakhtar Donetsk
    window: 2023-summer
    texts:
    - a
    origins:
    - Santos Futebol Clube
    from: Santos
    stage: done
    status: done
- id: own-pt-09
  texts:
  - id: a
    date: 2024-07-02
    outlet: Boavista FC
    language: pt
    text: |
      Até sempre, Rui

      O Boavista FC informa que Rui Valadares Pinho deixou de integrar o plantel, terminado o seu contrato. Foram 163 jogos de xadrez ao peito, muitos deles com a braçadeira. Ao médio, desejamos as maiores felicidades na próxima etapa da carreira.
  rumours:
  - kind: exit
    person: Rui Valadares Pinho
    club: Boavista
    window: 2024-summer
    texts:
    - a
    origins:
    - Boavista FC
    stage: done
    status: done
- id: own-pt-10
  texts:
  - id: a
    date: 2025-07-30
    outlet: Cruzeiro Esporte Clube
    language: pt
    text: |
      Boletim médico

      Exames de imagem apontaram lesão muscular na coxa direita de Lucas Ibiraci. O lateral, ex-Athletico-PR, iniciou tratamento na Toca da Raposa e não viaja para o Rio. Já o zagueiro Néstor Villagrán foi liberado pelo departamento médico e está em transição física.
  rumours: []
- id: own-pt-11
  texts:
  - id: a
    date: 2024-01-26
    outlet: Académica de Coimbra
    language: pt
    text: |
      Memórias da Briosa: Vítor Carrapiço

      «Em 1997 tinha tudo acertado com o Belenenses, mas o meu pai queria um filho doutor. Assinei por três anos e matriculei-me em Direito no mesmo dia.» O antigo guarda-redes recorda como trocou o Farense por Coimbra, de onde nunca mais saiu.
  rumours: []
- id: own-pt-12
  texts:
  - id: a
    date: 2023-08-25
    outlet: Gil Vicente FC
    language: pt
    text: |
      Antevisão: domingo joga-se em Barcelos

      Os gilistas recebem o Moreirense, às 15h30, num jogo que marca o regresso de André Fontelas ao estádio onde foi feliz. O avançado marcou 19 golos com o nosso galo ao peito antes de sair, em 2021. Os sócios com quotas em dia têm entrada livre.
  rumours: []

- id: own-en-01
  texts:
  - id: a
    date: 2024-07-09
    outlet: arsenal.com
    language: en
    text: |
      Welcome, Teun!

      Dutch defender Teun Verhallen has joined us from AZ Alkmaar on a long-term contract. The 22-year-old, who came through the ranks at Willem II, made 47 appearances last season and can play anywhere across the back line. He will wear the number 26 shirt and flies out with his new team-mates next week.

      The transfer is subject to the completion of regulatory processes.
  rumours:
  - kind: move
    person: Teun Verhallen
    club: Arsenal
    window: 2024-summer
    texts:
    - a
    origins:
    - arsenal.com
    from: AZ Alkmaar
    stage: done
    status: done
- id: own-en-02
  texts:
  - id: a
    date: 2025-01-17
    outlet: Preston North End
    language: en
    text: |
      Ashdowne Checks In At Deepdale

      Preston North End have completed the loan signing of Aston Villa midfielder Kieran Ashdowne for the remainder of the campaign. The 20-year-old spent last term with Shrewsbury Town, where he was voted young player of the year.

      "I had one phone call with the gaffer and started packing," he said. He has been registered in time for Saturday's trip to Luton.
  rumours:
  - kind: move
    person: Kieran Ashdowne
    club: Preston North End
    window: 2025-winter
    texts:
    - a
    origins:
    - Preston North End
    from: Aston Villa
    stage: done
    status: done
- id: own-en-03
  texts:
  - id: a
    date: 2023-08-03
    outlet: Norwich City
    language: en
    text: |
      Our fifth summer addition is through the door 🟡🟢

      Striker Anders Kvalheim swaps Molde for Carrow Road, putting pen to paper on a four-year deal. The fee is undisclosed. Velkommen, Anders! Watch his first interview as a Canary on the app now.
  rumours:
  - kind: move
    person: Anders Kvalheim
    club: Norwich City
    window: 2023-summer
    texts:
    - a
    origins:
    - Norwich City
    from: Molde
    stage: done
    status: done
- id: own-en-04
  texts:
  - id: a
    date: 2025-06-04
    outlet: Hibernian FC
    language: en
    text: |
      Graeme Tulloway Appointed Head Coach

      Hibernian FC can confirm that Graeme Tulloway is the Club's new Head Coach, on a three-year contract. Compensation has been settled with Partick Thistle, whom he guided to the play-offs in successive seasons. A combative full-back with Motherwell and Barnsley in his playing days, the 46-year-old will meet the squad when they report back on 23 June.
  rumours:
  - kind: move
    person: Graeme Tulloway
    club: Hibernian
    window: 2025-summer
    texts:
    - a
    origins:
    - Hibernian FC
    from: Partick Thistle
    stage: done
    status: done
- id: own-en-05
  texts:
  - id: a
    date: 2026-01-12
    outlet: Brentford FC
    language: en
    text: |
      Konaré is a Bee

      Winger Idrissa Konaré arrives in west London from Stade de Reims and has signed until June 2031, with the Club holding an option for a further 12 months.

      "We first watched Idrissa two years ago and he has improved every time we have been back," said our technical director. "He is brave, he is quick and the Gtech crowd will enjoy him."
  rumours:
  - kind: move
    person: Idrissa Konaré
    club: Brentford
    window: 2026-winter
    texts:
    - a
    origins:
    - Brentford FC
    from: Reims
    stage: done
    status: done
- id: own-en-06
  texts:
  - id: a
    date: 2024-10-22
    outlet: evertonfc.com
    language: en
    text: |
      Brethwick Commits Future To Blues

      Callum Brethwick has signed a new contract with Everton, keeping him at the Club until the end of June 2029. The Academy graduate, who had loan spells at Fleetwood and Blackburn Rovers, has started every league match this season. "My grandad sat in the Gwladys Street for fifty years," he said. "I didn't need much persuading."
  rumours:
  - kind: stay
    person: Callum Brethwick
    club: Everton
    window: 2025-winter
    texts:
    - a
    origins:
    - evertonfc.com
    stage: done
    status: done
- id: own-en-07
  texts:
  - id: a
    date: 2023-05-16
    outlet: Millwall FC
    language: en
    text: |
      Two more years of the skipper! 🦁

      Dean Harkaway has put his name to fresh terms at The Den. His previous deal was due to expire next month, but the centre-half, a 2018 arrival from Gillingham, will now lead us through to the summer of 2025.
  rumours:
  - kind: stay
    person: Dean Harkaway
    club: Millwall
    window: 2023-summer
    texts:
    - a
    origins:
    - Millwall FC
    stage: done
    status: done
- id: own-en-08
  texts:
  - id: a
    date: 2025-08-14
    outlet: Southampton FC
    language: en
    text: |
      Okonedo makes Bundesliga switch

      We can confirm that Tobias Okonedo has completed a permanent transfer to VfL Wolfsburg for an undisclosed fee. Signed from Reading in 2021, the midfielder scored 14 goals in 126 games in red and white. Everyone at St Mary's thanks Tobias for his efforts and wishes him well in Germany.
  rumours:
  - kind: move
    person: Tobias Okonedo
    club: Wolfsburg
    window: 2025-summer
    texts:
    - a
    origins:
    - Southampton FC
    from: Southampton
    stage: done
    status: done
- id: own-en-09
  texts:
  - id: a
    date: 2024-07-01
    outlet: Bristol City
    language: en
    text: |
      Thank you, Marcus

      Goalkeeper Marcus Pellowe has left Bristol City following the expiry of his contract. He kept 51 clean sheets across six seasons at Ashton Gate and gave countless afternoons to our foundation's work in local schools. Marcus and his family will always be welcome in BS3.
  rumours:
  - kind: exit
    person: Marcus Pellowe
    club: Bristol City
    window: 2024-summer
    texts:
    - a
    origins:
    - Bristol City
    stage: done
    status: done
- id: own-en-10
  texts:
  - id: a
    date: 2025-08-26
    outlet: Newcastle United
    language: en
    text: |
      Injury update: Rafael Quintane

      Rafael Quintane has undergone successful surgery on the ankle he damaged at the weekend. The full-back, who joined the Magpies from Braga in 2023, left hospital this morning and will complete the first part of his rehabilitation in Portugal before returning to Tyneside. He is expected to be out for around ten weeks.
  rumours: []
- id: own-en-11
  texts:
  - id: a
    date: 2024-01-18
    outlet: Leeds United
    language: en
    text: |
      "I signed on the bonnet of a Ford Sierra"

      In this week's programme, Terry Maddocks remembers the day in 1991 when he left Oldham for Elland Road. "Sheffield Wednesday had offered more money and I'd as good as agreed," he laughs. "Then the manager collared me in a car park. Four years, £350,000 fee, done in ten minutes." Pick up your copy on Sunday.
  rumours: []
- id: own-en-12
  texts:
  - id: a
    date: 2023-11-24
    outlet: Coventry City
    language: en
    text: |
      PREVIEW: Stoke City (H)

      The Sky Blues are back on home turf tomorrow, looking for a third straight win. There will be a familiar face in the visiting attack: Josh Tarrowby scored 23 times for us before his move to the Potters two years ago. Liam Osgarth returns from suspension. Turnstiles open at 1.30pm.
  rumours: []
- id: own-it-01
  texts:
  - id: a
    date: 2024-08-06
    outlet: juventus.com
    language: it
    text: |
      Matías Olarreta è bianconero!

      Adesso è ufficiale: il centrocampista argentino classe 2003 arriva a titolo definitivo dal River Plate e si lega a noi fino al 30 giugno 2029. Il corrispettivo è di 18,5 milioni di euro, pagabili in tre esercizi, cui potranno aggiungersi premi fino a 3 milioni. Da domani sarà al lavoro alla Continassa. Benvenuto, Matías!
  rumours:
  - kind: move
    person: Matías Olarreta
    club: Juventus
    window: 2024-summer
    texts:
    - a
    origins:
    - juventus.com
    from: River Plate
    stage: done
    status: done
    fee: 18500000 EUR
- id: own-it-02
  texts:
  - id: a
    date: 2025-01-21
    outlet: US Cremonese
    language: it
    text: |
      Zanardelli in grigiorosso

      U.S. Cremonese comunica di aver acquisito da Atalanta BC, a titolo temporaneo con diritto di opzione, le prestazioni sportive del calciatore Filippo Zanardelli. Nato a Treviglio nel 2004, difensore mancino, ha già conosciuto la Serie B con la maglia del Cittadella. Ha scelto il numero 33.
  rumours:
  - kind: move
    person: Filippo Zanardelli
    club: Cremonese
    window: 2025-winter
    texts:
    - a
    origins:
    - US Cremonese
    from: Atalanta
    stage: done
    status: done
- id: own-it-03
  texts:
  - id: a
    date: 2023-06-20
    outlet: Palermo FC
    language: it
    text: |
      La panchina rosanero a Corrado Vitaliani

      Il club di viale del Fante ha affidato la guida tecnica della prima squadra a Corrado Vitaliani, che ha sottoscritto un accordo biennale. L'allenatore marchigiano, in passato ad Ascoli e Perugia, incontrerà i giornalisti giovedì alle 11 nella sala stampa del Barbera. Al mister l'augurio di buon lavoro.
  rumours:
  - kind: move
    person: Corrado Vitaliani
    club: Palermo
    window: 2023-summer
    texts:
    - a
    origins:
    - Palermo FC
    stage: done
    status: done
- id: own-it-04
  texts:
  - id: a
    date: 2025-07-15
    outlet: Bologna FC 1909
    language: it
    text: |
      Dalla Svezia alle Due Torri ❤️💙

      Jesper Lindqvarn è un nuovo giocatore del Bologna! L'attaccante, 21 anni e 13 reti nell'ultima Allsvenskan, lascia il Malmö FF e ha firmato un quadriennale. Stasera raggiungerà i compagni nel ritiro di Valles. Välkommen!
  rumours:
  - kind: move
    person: Jesper Lindqvarn
    club: Bologna
    window: 2025-summer
    texts:
    - a
    origins:
    - Bologna FC 1909
    from: Malmö FF
    stage: done
    status: done
- id: own-it-05
  texts:
  - id: a
    date: 2026-01-08
    outlet: Hellas Verona FC
    language: it
    text: |
      Un rinforzo per la mediana gialloblù

      Svincolato dalla scorsa estate, Yanis Belkadour ha superato in mattinata le visite mediche e ha firmato con il Club fino al termine della stagione, con opzione per la successiva. Il trentenne franco-algerino vanta oltre 150 presenze in Ligue 1. Ti aspettiamo al Bentegodi, Yanis!
  rumours:
  - kind: move
    person: Yanis Belkadour
    club: Hellas Verona
    window: 2026-winter
    texts:
    - a
    origins:
    - Hellas Verona FC
    stage: done
    status: done
- id: own-it-06
  texts:
  - id: a
    date: 2024-03-12
    outlet: AS Roma
    language: it
    text: |
      Santacroci rinnova fino al 2028

      L'AS Roma è lieta di annunciare il prolungamento del contratto di Edoardo Santacroci. Entrato a Trigoria a nove anni, il centrocampista ha collezionato finora 64 presenze in prima squadra. «Facevo il raccattapalle sotto la Sud, non riesco a immaginarmi altrove», ha detto dopo la firma.
  rumours:
  - kind: stay
    person: Edoardo Santacroci
    club: Roma
    window: 2024-summer
    texts:
    - a
    origins:
    - AS Roma
    stage: done
    status: done
- id: own-it-07
  texts:
  - id: a
    date: 2025-11-05
    outlet: Cagliari Calcio
    language: it
    text: |
      Ancora insieme, Nicola

      Le sue parate, la nostra Isola: una storia che continua. Nicola Murtasu vestirà il rossoblù fino al 2029. Arrivato dall'Olbia quattro anni fa, il portiere ha messo oggi nero su bianco il nuovo accordo nel centro sportivo di Assemini.
  rumours:
  - kind: stay
    person: Nicola Murtasu
    club: Cagliari
    window: 2026-winter
    texts:
    - a
    origins:
    - Cagliari Calcio
    stage: done
    status: done
- id: own-it-08
  texts:
  - id: a
    date: 2023-08-22
    outlet: inter.it
    language: it
    text: |
      Cortinovi allo Spezia

      FC Internazionale Milano rende noto il trasferimento di Samuele Cortinovi allo Spezia Calcio. L'attaccante classe 2004, capocannoniere della nostra Primavera nella passata stagione, si sposta in Liguria con la formula del prestito secco fino al 30 giugno 2024.
  rumours:
  - kind: move
    person: Samuele Cortinovi
    club: Spezia
    window: 2023-summer
    texts:
    - a
    origins:
    - inter.it
    from: Inter Milan
    stage: done
    status: done
- id: own-it-09
  texts:
  - id: a
    date: 2024-07-02
    outlet: UC Sampdoria
    language: it
    text: |
      Grazie di tutto, Davor

      Dopo cinque stagioni e 148 battaglie le nostre strade si separano. Scaduto il contratto, Davor Brezovac saluta la maglia blucerchiata, che ha onorato anche nei giorni più difficili. Bogliasco resterà sempre casa tua: buona fortuna per quello che verrà.
  rumours:
  - kind: exit
    person: Davor Brezovac
    club: Sampdoria
    window: 2024-summer
    texts:
    - a
    origins:
    - UC Sampdoria
    stage: done
    status: done
- id: own-it-10
  texts:
  - id: a
    date: 2025-01-14
    outlet: SSC Napoli
    language: it
    text: |
      Report medico

      Tiago Valadim si è sottoposto oggi a esami strumentali che hanno evidenziato una lesione di basso grado al bicipite femorale destro. L'ex Benfica, costretto a lasciare il campo domenica, ha già iniziato le terapie. Tommaso Ferrigni è invece rientrato in gruppo e ha svolto l'intera seduta.
  rumours: []
- id: own-it-11
  texts:
  - id: a
    date: 2023-07-19
    outlet: ACF Fiorentina
    language: it
    text: |
      Tanti auguri a Gianluca Berrettoni, che oggi compie 55 anni! 💜 Acquistato dal Cesena nell'estate del 1993, ha segnato 41 gol in viola prima di passare al Parma. Qual è il vostro preferito? Scrivetecelo nei commenti 👇
  rumours: []
- id: own-it-12
  texts:
  - id: a
    date: 2024-11-08
    outlet: Modena FC
    language: it
    text: |
      Verso Modena-Bari: numeri e curiosità

      Domani al Braglia arriva una squadra imbattuta da sette turni. L'ex di giornata è Mirko Scandellari, due campionati con i canarini prima della cessione ai pugliesi nel 2022. Percorso inverso fece, un anno prima, il nostro capitano Paolo Lattanzio. Calcio d'inizio alle 15.
  rumours: []
- id: own-es-01
  texts:
  - id: a
    date: 2024-07-23
    outlet: Real Betis Balompié
    language: es
    text: |
      Thiago Benavente, talento para la banda verdiblanca

      El extremo argentino, de 22 años, aterriza en Heliópolis procedente de Vélez Sarsfield y queda vinculado a la entidad hasta 2029. Zurdo y encarador, participó en 17 goles durante el último curso. Mañana se pondrá por primera vez la camiseta de las trece barras. ¡Bienvenido, Thiago!
  rumours:
  - kind: move
    person: Thiago Benavente
    club: Real Betis
    window: 2024-summer
    texts:
    - a
    origins:
    - Real Betis Balompié
    from: Vélez Sarsfield
    stage: done
    status: done
- id: own-es-02
  texts:
  - id: a
    date: 2025-01-28
    outlet: Real Zaragoza
    language: es
    text: |
      Unai Garaikoa llega cedido

      El Real Zaragoza y la Real Sociedad han cerrado la cesión de Unai Garaikoa, que jugará como blanquillo hasta el 30 de junio. El mediocentro guipuzcoano, que ya ha firmado y se ha entrenado esta mañana en la Ciudad Deportiva, podrá entrar en la próxima convocatoria. La operación no incluye opción de compra.
  rumours:
  - kind: move
    person: Unai Garaikoa
    club: Real Zaragoza
    window: 2025-winter
    texts:
    - a
    origins:
    - Real Zaragoza
    from: Real Sociedad
    stage: done
    status: done
- id: own-es-03
  texts:
  - id: a
    date: 2023-06-14
    outlet: RC Celta
    language: es
    text: |
      Ernesto Valdecasas toma el timón

      El banquillo de Balaídos ya tiene dueño. El técnico leonés Ernesto Valdecasas ha firmado para dirigir al primer equipo celeste las dos próximas temporadas. Con experiencia en Leganés y Eibar, destaca por su confianza en los jóvenes, seña de identidad de nuestro club. Benvido, míster!
  rumours:
  - kind: move
    person: Ernesto Valdecasas
    club: Celta Vigo
    window: 2023-summer
    texts:
    - a
    origins:
    - RC Celta
    stage: done
    status: done
- id: own-es-04
  texts:
  - id: a
    date: 2025-08-11
    outlet: realmadrid.com
    language: es
    text: |
      Comunicado oficial: Oosterveen

      El Real Madrid C. F. anuncia el fichaje de Lennart Oosterveen, procedente del Feyenoord, para las seis próximas campañas. El defensa neerlandés será presentado el miércoles a las 13:00 h y atenderá después a los medios de comunicación.
  rumours:
  - kind: move
    person: Lennart Oosterveen
    club: Real Madrid
    window: 2025-summer
    texts:
    - a
    origins:
    - realmadrid.com
    from: Feyenoord
    stage: done
    status: done
- id: own-es-05
  texts:
  - id: a
    date: 2026-01-20
    outlet: Cádiz CF
    language: es
    text: |
      ¡Ya está aquí el nueve! 💛💙

      Brais Outeiral es nuestro segundo refuerzo de invierno. El delantero se desvinculó ayer del CD Lugo y vestirá de amarillo lo que resta de curso y dos más. La Tacita de Plata te espera, Brais.
  rumours:
  - kind: move
    person: Brais Outeiral
    club: Cádiz
    window: 2026-winter
    texts:
    - a
    origins:
    - Cádiz CF
    from: Lugo
    stage: done
    status: done
- id: own-es-06
  texts:
  - id: a
    date: 2024-04-10
    outlet: Athletic Club
    language: es
    text: |
      Urrutikoa, león hasta 2028

      Ander Urrutikoa ha rubricado esta mañana en Ibaigane la ampliación de su contrato, que expiraba en junio. El lateral de Bermeo entró en Lezama en edad alevín y suma 112 partidos como rojiblanco. «Quiero seguir ganándome cada minuto en San Mamés», ha explicado. Zorionak, Ander!
  rumours:
  - kind: stay
    person: Ander Urrutikoa
    club: Athletic Bilbao
    window: 2024-summer
    texts:
    - a
    origins:
    - Athletic Club
    stage: done
    status: done
- id: own-es-07
  texts:
  - id: a
    date: 2025-10-16
    outlet: CA Osasuna
    language: es
    text: |
      Osasuna renueva a Javier Ezcurdia

      El Club Atlético Osasuna ha prolongado el contrato del guardameta Javier Ezcurdia hasta junio de 2030. Su cláusula de rescisión pasa a ser de 25 millones de euros. El canterano, que se fogueó hace dos temporadas en el Mirandés, ha disputado todos los minutos de esta Liga.
  rumours:
  - kind: stay
    person: Javier Ezcurdia
    club: Osasuna
    window: 2026-winter
    texts:
    - a
    origins:
    - CA Osasuna
    stage: done
    status: done
- id: own-es-08
  texts:
  - id: a
    date: 2023-08-08
    outlet: Villarreal CF
    language: es
    text: |
      ¡Mucha suerte, Pau!

      Pau Montoliu pone rumbo a la Premier League tras completarse su traspaso al Fulham FC. El central deja el Submarino después de once años, desde el infantil hasta las grandes noches europeas en La Cerámica. El club le agradece su dedicación y le desea lo mejor en Londres.
  rumours:
  - kind: move
    person: Pau Montoliu
    club: Fulham
    window: 2023-summer
    texts:
    - a
    origins:
    - Villarreal CF
    from: Villarreal
    stage: done
    status: done
- id: own-es-09
  texts:
  - id: a
    date: 2024-12-18
    outlet: Real Sporting de Gijón
    language: es
    text: |
      Rescisión de Cristian Maldonero

      El Real Sporting y Cristian Maldonero han resuelto de mutuo acuerdo el contrato que les unía, por lo que el atacante deja de pertenecer desde hoy a la plantilla. Llegó en 2022 desde el Albacete y disputó 38 encuentros oficiales. Gracias por tu profesionalidad, Cristian.
  rumours:
  - kind: exit
    person: Cristian Maldonero
    club: Sporting Gijón
    window: 2025-winter
    texts:
    - a
    origins:
    - Real Sporting de Gijón
    stage: done
    status: done
- id: own-es-10
  texts:
  - id: a
    date: 2025-07-29
    outlet: Sevilla FC
    language: es
    text: |
      Parte médico de Nahuel Irigoyti

      Las pruebas realizadas confirman que Nahuel Irigoyti sufre un esguince en la rodilla izquierda. El uruguayo, con contrato hasta 2027, abandona la concentración y regresa a Sevilla para tratarse. Es baja para el amistoso ante el Schalke 04 y queda pendiente de evolución.
  rumours: []
- id: own-es-11
  texts:
  - id: a
    date: 2024-01-11
    outlet: valenciacf.com
    language: es
    text: |
      «Mestalla me cambió la vida»

      Veinte años después de su fichaje, Rubén Alcaraván repasa aquel enero de 2004. «El Atlético me quería y el Málaga ya había aceptado su oferta, pero me llamaron de aquí y no lo dudé. Firmé por cuatro temporadas sin mirar el sueldo». Este viernes, la entrevista completa en nuestro canal.
  rumours: []
- id: own-es-12
  texts:
  - id: a
    date: 2023-10-06
    outlet: Real Oviedo
    language: es
    text: |
      La previa: a hacernos fuertes en el Tartiere

      Los azules reciben mañana al Tenerife con la intención de alargar la racha. Vuelve a la que fue su casa Dani Cuervas, que defendió nuestro escudo tres campañas antes de marcharse a la isla en 2021. El técnico recupera a Pelayo Arbesuk tras cumplir sanción.
  rumours: []
- id: own-de-01
  texts:
  - id: a
    date: 2024-06-25
    outlet: Bayer 04 Leverkusen
    language: de
    text: |
      Thiébaud verstärkt die Werkself

      Der französische U21-Nationalspieler Maxence Thiébaud wechselt von Stade Rennes unters Bayer-Kreuz. Der Innenverteidiger unterschrieb einen Vertrag bis zum 30. Juni 2029. „Maxence ist schnell, ruhig am Ball und für sein Alter erstaunlich weit", sagt unser Sportgeschäftsführer. In der BayArena wird der 20-Jährige die Nummer 15 tragen.
  rumours:
  - kind: move
    person: Maxence Thiébaud
    club: Bayer Leverkusen
    window: 2024-summer
    texts:
    - a
    origins:
    - Bayer 04 Leverkusen
    from: Rennes
    stage: done
    status: done
- id: own-de-02
  texts:
  - id: a
    date: 2025-01-07
    outlet: Fortuna Düsseldorf
    language: de
    text: |
      Fortuna leiht Jannis Rehbock aus

      Fortuna Düsseldorf hat auf die Ausfälle im Angriff reagiert: Jannis Rehbock kommt bis Saisonende von der TSG Hoffenheim. Anschließend besitzen die Rot-Weißen eine Kaufoption. Der 22-Jährige ist bereits im Trainingslager in Marbella eingetroffen und steht am Nachmittag erstmals auf dem Platz.
  rumours:
  - kind: move
    person: Jannis Rehbock
    club: Fortuna Düsseldorf
    window: 2025-winter
    texts:
    - a
    origins:
    - Fortuna Düsseldorf
    from: Hoffenheim
    stage: done
    status: done
- id: own-de-03
  texts:
  - id: a
    date: 2023-06-07
    outlet: 1. FC Nürnberg
    language: de
    text: |
      Wiesmüller übernimmt am Valznerweiher

      Der Club hat seinen neuen Cheftrainer gefunden. Torben Wiesmüller, der bis zuletzt beim SC Verl an der Seitenlinie stand und dort aus seinem Vertrag herausgelöst wurde, hat für zwei Jahre unterschrieben. „Ich spüre, welche Wucht dieser Verein hat", so der 43-Jährige. Servus in Franken, Torben!
  rumours:
  - kind: move
    person: Torben Wiesmüller
    club: Nürnberg
    window: 2023-summer
    texts:
    - a
    origins:
    - 1. FC Nürnberg
    from: SC Verl
    stage: done
    status: done
- id: own-de-04
  texts:
  - id: a
    date: 2025-07-03
    outlet: FC St. Pauli
    language: de
    text: |
      Moin, Sota! 🤎🤍

      Sota Kurihama ist ab sofort Kiezkicker. Den Flügelspieler zieht es vom belgischen Erstligisten VV St. Truiden ans Millerntor. Über Laufzeit und Ablöse haben alle Beteiligten Stillschweigen vereinbart. Schön, dass du da bist!
  rumours:
  - kind: move
    person: Sota Kurihama
    club: St. Pauli
    window: 2025-summer
    texts:
    - a
    origins:
    - FC St. Pauli
    from: Sint-Truiden
    stage: done
    status: done
- id: own-de-05
  texts:
  - id: a
    date: 2026-01-15
    outlet: fcbayern.com
    language: de
    text: |
      FC Bayern verpflichtet Emil Rasborg

      Der FC Bayern hat Torhüter Emil Rasborg vom FC Nordsjælland unter Vertrag genommen. Der 19 Jahre alte Däne erhält in München ein Arbeitspapier bis 2030 und trainiert von morgen an mit den Profis. „Als der Anruf kam, musste ich mich erst einmal hinsetzen", erzählt er.
  rumours:
  - kind: move
    person: Emil Rasborg
    club: Bayern Munich
    window: 2026-winter
    texts:
    - a
    origins:
    - fcbayern.com
    from: FC Nordsjælland
    stage: done
    status: done
- id: own-de-06
  texts:
  - id: a
    date: 2024-11-13
    outlet: SV Werder Bremen
    language: de
    text: |
      Oltmanns bleibt Grün-Weißer

      Gute Nachrichten vom Osterdeich: Niklas Oltmanns hat seinen im Sommer auslaufenden Kontrakt vorzeitig verlängert. Der Mittelfeldspieler war 2020 aus Osnabrück an die Weser gekommen. „Meine Familie fühlt sich hier zu Hause, und ich bin mit dieser Mannschaft noch lange nicht fertig", sagt der 27-Jährige.
  rumours:
  - kind: stay
    person: Niklas Oltmanns
    club: Werder Bremen
    window: 2025-winter
    texts:
    - a
    origins:
    - SV Werder Bremen
    stage: done
    status: done
- id: own-de-07
  texts:
  - id: a
    date: 2023-03-21
    outlet: SC Freiburg
    language: de
    text: |
      Weiter mit Ralf Dannecker

      Der SC Freiburg und Cheftrainer Ralf Dannecker setzen ihre Zusammenarbeit über die laufende Saison hinaus fort. Der neue Vertrag wurde am Montag unterzeichnet. „Die Gespräche waren kurz, weil wir wissen, was wir aneinander haben", erklärt der Sportvorstand. Zur Laufzeit macht der Sport-Club wie gewohnt keine Angaben.
  rumours:
  - kind: stay
    person: Ralf Dannecker
    club: Freiburg
    window: 2023-summer
    texts:
    - a
    origins:
    - SC Freiburg
    stage: done
    status: done
- id: own-de-08
  texts:
  - id: a
    date: 2025-08-19
    outlet: Borussia Dortmund
    language: de
    text: |
      Aduboah sammelt Spielpraxis in Fürth

      Unser Eigengewächs Kilian Aduboah läuft in dieser Saison auf Leihbasis für die SpVgg Greuther Fürth auf. Der 19-Jährige kam für Schwarzgelb bislang zu vier Kurzeinsätzen. „Kilian braucht jetzt jede Woche Minuten", so unser Sportdirektor. Viel Erfolg beim Kleeblatt, Junge!
  rumours:
  - kind: move
    person: Kilian Aduboah
    club: Greuther Fürth
    window: 2025-summer
    texts:
    - a
    origins:
    - Borussia Dortmund
    from: Borussia Dortmund
    stage: done
    status: done
- id: own-de-09
  texts:
  - id: a
    date: 2024-07-01
    outlet: Hannover 96
    language: de
    text: |
      Danke, Basti!

      Nach sieben Jahren und 189 Pflichtspielen ist Schluss: Sebastian Krahwinkel hat Hannover 96 mit dem gestrigen Ablauf seines Vertrags verlassen. Wo der Linksverteidiger seine Laufbahn fortsetzt, steht noch nicht fest. Beim ersten Heimspiel wollen wir ihn gemeinsam mit euch gebührend verabschieden.
  rumours:
  - kind: exit
    person: Sebastian Krahwinkel
    club: Hannover 96
    window: 2024-summer
    texts:
    - a
    origins:
    - Hannover 96
    stage: done
    status: done
- id: own-de-10
  texts:
  - id: a
    date: 2025-01-22
    outlet: Eintracht Frankfurt
    language: de
    text: |
      Pause für Marašević

      Die Adlerträger müssen vorerst ohne Luka Marašević auskommen. Der Stürmer, 2023 von Hajduk Split an den Main gewechselt, zog sich im Training einen Muskelfaserriss zu. Das ergab eine MRT-Untersuchung am Mittwoch. Er fehlt voraussichtlich drei Wochen. Gute Besserung, Luka!
  rumours: []
- id: own-de-11
  texts:
  - id: a
    date: 2023-08-17
    outlet: FC Schalke 04
    language: de
    text: |
      Glück auf und alles Gute zum 60., Uwe Brandhorst! 🎂 1986 holten die Königsblauen den Vorstopper für 400.000 Mark aus Bochum, erst neun Jahre später zog er nach Duisburg weiter. Heute führt er Besucher durch die Arena. Lass dich feiern!
  rumours: []
- id: own-de-12
  texts:
  - id: a
    date: 2024-09-19
    outlet: 1. FC Kaiserslautern
    language: de
    text: |
      Wiedersehen auf dem Betze

      Wenn am Samstag der Hamburger SV kommt, kehrt auch Marvin Eckstädt zurück, der bis 2022 das Trikot der Roten Teufel trug. „Marvin hat damals den nächsten Schritt gemacht, das nimmt ihm keiner übel", sagte unser Coach auf der Pressekonferenz. 46.000 Karten sind bereits verkauft.
  rumours: []
- id: own-fr-01
  texts:
  - id: a
    date: 2024-08-12
    outlet: RC Lens
    language: fr
    text: |
      Ousmane Diakhabé, du souffle dans le couloir

      Bollaert va aimer ses chevauchées. Formé au Havre AC, où il évoluait encore la semaine dernière, le piston de 23 ans rejoint l'Artois et s'engage pour cinq saisons avec les Sang et Or. Il découvrira La Gaillette dès cet après-midi. Bienvenue chez toi, Ousmane !
  rumours:
  - kind: move
    person: Ousmane Diakhabé
    club: Lens
    window: 2024-summer
    texts:
    - a
    origins:
    - RC Lens
    from: Le Havre
    stage: done
    status: done
- id: own-fr-02
  texts:
  - id: a
    date: 2025-07-18
    outlet: ol.fr
    language: fr
    text: |
      Vojtěch Hrabánek signe jusqu'en 2029

      L'Olympique Lyonnais est heureux d'officialiser l'arrivée du milieu tchèque Vojtěch Hrabánek en provenance du Slavia Prague. Le transfert s'élève à 7,5 M€, auxquels pourront s'ajouter 2 M€ de bonus ainsi qu'un intéressement de 10 % sur une éventuelle plus-value. Le joueur portera le numéro 8.
  rumours:
  - kind: move
    person: Vojtěch Hrabánek
    club: Lyon
    window: 2025-summer
    texts:
    - a
    origins:
    - ol.fr
    from: Slavia Prague
    stage: done
    status: done
    fee: 7500000 EUR
- id: own-fr-03
  texts:
  - id: a
    date: 2026-01-23
    outlet: AS Saint-Étienne
    language: fr
    text: |
      Mathis Lavergnat passe au Vert 💚

      Prêté sans option d'achat par l'AS Monaco, l'attaquant de 20 ans terminera la saison dans le Forez. « Petit, je venais dans le Chaudron avec mon oncle. J'ai hâte de l'entendre depuis la pelouse », a-t-il confié à L'Étrat après avoir signé.
  rumours:
  - kind: move
    person: Mathis Lavergnat
    club: Saint-Étienne
    window: 2026-winter
    texts:
    - a
    origins:
    - AS Saint-Étienne
    from: Monaco
    stage: done
    status: done
- id: own-fr-04
  texts:
  - id: a
    date: 2023-06-12
    outlet: Stade Malherbe Caen
    language: fr
    text: |
      Hervé Quémeneur nommé entraîneur

      Le Stade Malherbe Caen a choisi Hervé Quémeneur pour diriger son équipe professionnelle. Le technicien de 51 ans, passé par Niort et Laval, a paraphé ce lundi un contrat de deux ans. Il conduira sa première séance le 3 juillet, devant les supporters.
  rumours:
  - kind: move
    person: Hervé Quémeneur
    club: Caen
    window: 2023-summer
    texts:
    - a
    origins:
    - Stade Malherbe Caen
    stage: done
    status: done
- id: own-fr-05
  texts:
  - id: a
    date: 2025-01-10
    outlet: Olympique de Marseille
    language: fr
    text: |
      Renan Albuquerra est Olympien 🔵⚪

      Notre défense accueille un nouveau visage. Le Brésilien de 26 ans quitte le Torino et a signé avec le club après avoir satisfait à la visite médicale. Rendez-vous dimanche au Vélodrome pour lui réserver l'accueil qu'il mérite !
  rumours:
  - kind: move
    person: Renan Albuquerra
    club: Marseille
    window: 2025-winter
    texts:
    - a
    origins:
    - Olympique de Marseille
    from: Torino
    stage: done
    status: done
- id: own-fr-06
  texts:
  - id: a
    date: 2024-02-27
    outlet: FC Nantes
    language: fr
    text: |
      Guérivel, l'aventure continue

      Enfant de la Jonelière, Bastien Guérivel a prolongé de trois saisons. Le milieu relayeur est désormais lié aux Jaune et Vert jusqu'en juin 2028. « Je dois tout à cette maison, et j'ai encore beaucoup à lui rendre », sourit le Canari aux 71 matchs professionnels.
  rumours:
  - kind: stay
    person: Bastien Guérivel
    club: Nantes
    window: 2024-summer
    texts:
    - a
    origins:
    - FC Nantes
    stage: done
    status: done
- id: own-fr-07
  texts:
  - id: a
    date: 2025-12-02
    outlet: Stade Brestois 29
    language: fr
    text: |
      Le capitaine garde la barre

      Le Stade Brestois 29 et Romain Kerbastard ont signé une prolongation d'un an, soit jusqu'en 2027. Recruté à Guingamp en 2019, le défenseur de 33 ans a franchi le mois dernier le cap des 200 rencontres sous nos couleurs.
  rumours:
  - kind: stay
    person: Romain Kerbastard
    club: Brest
    window: 2026-winter
    texts:
    - a
    origins:
    - Stade Brestois 29
    stage: done
    status: done
- id: own-fr-08
  texts:
  - id: a
    date: 2023-07-25
    outlet: LOSC
    language: fr
    text: |
      Enzo Delbarque transféré à West Ham

      Après quatre saisons au LOSC, Enzo Delbarque traverse la Manche : l'ailier s'est engagé ce mardi avec West Ham United. Il aura disputé 131 matchs et inscrit 22 buts avec les Dogues. Merci pour tout, Enzo, et bonne route en Premier League.
  rumours:
  - kind: move
    person: Enzo Delbarque
    club: West Ham United
    window: 2023-summer
    texts:
    - a
    origins:
    - LOSC
    from: Lille
    stage: done
    status: done
- id: own-fr-09
  texts:
  - id: a
    date: 2024-07-01
    outlet: EA Guingamp
    language: fr
    text: |
      Kenavo, Loïc

      Son contrat ayant pris fin hier, Loïc Tanvézan quitte les Rouge et Noir. Le Roudourou n'oubliera ni ses arrêts sur penalty ni ses tours d'honneur sous la pluie. Tout le club remercie son gardien pour ces six années et lui souhaite le meilleur.
  rumours:
  - kind: exit
    person: Loïc Tanvézan
    club: Guingamp
    window: 2024-summer
    texts:
    - a
    origins:
    - EA Guingamp
    stage: done
    status: done
- id: own-fr-10
  texts:
  - id: a
    date: 2025-08-21
    outlet: psg.fr
    language: fr
    text: |
      Le point médical

      Touché aux ischio-jambiers, Nuno Carvalhais restera en soins jusqu'à la trêve. Ilyes Benhamadi poursuit son travail individuel au Campus et rejoindra le groupe la semaine prochaine. Victime d'un coup à la cheville, l'ancien Rennais Théo Marchandeau passera des examens complémentaires dans 48 heures.
  rumours: []
- id: own-fr-11
  texts:
  - id: a
    date: 2024-01-24
    outlet: AJ Auxerre
    language: fr
    text: |
      Dans le rétro avec Pascal Vaudrémont

      « En 1995, Bordeaux avait fait une offre et mes valises étaient prêtes. Finalement, j'ai signé trois ans à l'AJA, parce que le coach était venu dîner chez mes parents. » Notre ancien avant-centre raconte son arrivée de Gueugnon et ses plus belles soirées à l'Abbé-Deschamps.
  rumours: []
- id: own-fr-12
  texts:
  - id: a
    date: 2023-09-29
    outlet: RC Strasbourg Alsace
    language: fr
    text: |
      Racing-Toulouse : ce qu'il faut savoir

      La Meinau sera encore à guichets fermés dimanche. Elle reverra Adrien Schwebler, formé chez nous et parti au Téfécé il y a trois ans. Côté Bleus, Moussa Tandiaye est suspendu. Ouverture des portes à 13 h, pensez au tram !
  rumours: []
- id: own-pt-01
  texts:
  - id: a
    date: 2024-07-16
    outlet: slbenfica.pt
    language: pt
    text: |
      Larrañeta já veste o Manto Sagrado

      O avançado uruguaio Facundo Larrañeta, de 21 anos, chega à Luz proveniente do Peñarol e assinou até 2029, ficando com uma cláusula de rescisão de 80 milhões de euros. «Sei o peso que tem esta águia ao peito», afirmou o reforço, que amanhã já treina no Seixal.
  rumours:
  - kind: move
    person: Facundo Larrañeta
    club: Benfica
    window: 2024-summer
    texts:
    - a
    origins:
    - slbenfica.pt
    from: Peñarol
    stage: done
    status: done
- id: own-pt-02
  texts:
  - id: a
    date: 2025-01-09
    outlet: Sociedade Esportiva Palmeiras
    language: pt
    text: |
      Palmeiras contrata o volante Wendel Tavarim

      O Palmeiras concluiu nesta quinta-feira (09) a contratação de Wendel Tavarim, que estava no Fortaleza. Aprovado nos exames, o atleta de 24 anos firmou vínculo até dezembro de 2029. Revelado pelo Vitória, ele conheceu a Academia de Futebol ao lado dos pais e se emocionou.
  rumours:
  - kind: move
    person: Wendel Tavarim
    club: Palmeiras
    window: 2025-winter
    texts:
    - a
    origins:
    - Sociedade Esportiva Palmeiras
    from: Fortaleza
    stage: done
    status: done
- id: own-pt-03
  texts:
  - id: a
    date: 2023-08-24
    outlet: Vitória Sport Clube
    language: pt
    text: |
      Mais um Conquistador!

      Gonçalo Meirinhos vai jogar de Rei ao peito até ao final da temporada, cedido pelo FC Porto. O acordo, hoje assinado, contempla opção de compra. O lateral-direito de 22 anos já está na Cidade-Berço e pode estrear-se no D. Afonso Henriques este domingo.
  rumours:
  - kind: move
    person: Gonçalo Meirinhos
    club: Vitória de Guimarães
    window: 2023-summer
    texts:
    - a
    origins:
    - Vitória Sport Clube
    from: Porto
    stage: done
    status: done
- id: own-pt-04
  texts:
  - id: a
    date: 2025-06-10
    outlet: CS Marítimo
    language: pt
    text: |
      Álvaro Pestanha é o novo treinador

      O Marítimo da Madeira informa que Álvaro Pestanha assume o comando técnico da equipa principal, com contrato válido por uma época. O técnico, de 48 anos, conta no currículo com passagens por Penafiel e Feirense e com duas subidas de divisão. A apresentação realiza-se na sexta-feira.
  rumours:
  - kind: move
    person: Álvaro Pestanha
    club: Marítimo
    window: 2025-summer
    texts:
    - a
    origins:
    - CS Marítimo
    stage: done
    status: done
- id: own-pt-05
  texts:
  - id: a
    date: 2026-01-13
    outlet: Clube Atlético Mineiro
    language: pt
    text: |
      É do Galo! 🐓

      Pode comemorar, Massa: Jhon Caicedano é nosso! O zagueiro equatoriano vem do Independiente del Valle, em definitivo, e assinou por quatro temporadas. Ele se junta ao elenco ainda hoje para a pré-temporada. Seja bem-vindo, Jhon!
  rumours:
  - kind: move
    person: Jhon Caicedano
    club: Atlético Mineiro
    window: 2026-winter
    texts:
    - a
    origins:
    - Clube Atlético Mineiro
    from: Independiente del Valle
    stage: done
    status: done
- id: own-pt-06
  texts:
  - id: a
    date: 2024-10-09
    outlet: SC Braga
    language: pt
    text: |
      Gverreiro até 2029

      Rodrigo Sampaiva renovou a ligação ao nosso Clube por mais três temporadas. O médio, que entrou na Cidade Desportiva aos 12 anos, soma 54 jogos pela equipa principal. «A Pedreira é a minha casa e é aqui que quero ganhar títulos», garantiu.
  rumours:
  - kind: stay
    person: Rodrigo Sampaiva
    club: Braga
    window: 2025-winter
    texts:
    - a
    origins:
    - SC Braga
    stage: done
    status: done
- id: own-pt-07
  texts:
  - id: a
    date: 2023-07-12
    outlet: Grêmio FBPA
    language: pt
    text: |
      Grêmio amplia contrato de Everaldo Brizolla

      O Grêmio comunica que estendeu o vínculo do goleiro Everaldo Brizolla até o fim de 2026. O documento foi assinado nesta tarde, no CT Luiz Carvalho. Contratado junto ao Juventude em 2020, o camisa 1 já defendeu nove pênaltis pelo Tricolor.
  rumours:
  - kind: stay
    person: Everaldo Brizolla
    club: Grêmio
    window: 2023-summer
    texts:
    - a
    origins:
    - Grêmio FBPA
    stage: done
    status: done
- id: own-pt-08
  texts:
  - id: a
    date: 2025-07-22
    outlet: Sporting Clube de Portugal
    language: pt
    text: |
      Dinis Quaresmo segue para a Atalanta

      A Sporting SAD informa que transferiu, a título definitivo, Dinis Quaresmo para a Atalanta BC, pelo montante fixo de 21 milhões de euros, acrescido de até quatro milhões mediante objectivos. Formado em Alcochete, o defesa despede-se com 88 jogos de Leão ao peito. Obrigado, Dinis!
  rumours:
  - kind: move
    person: Dinis Quaresmo
    club: Atalanta
    window: 2025-summer
    texts:
    - a
    origins:
    - Sporting Clube de Portugal
    from: Sporting CP
    stage: done
    status: done
    fee: 21000000 EUR
- id: own-pt-09
  texts:
  - id: a
    date: 2024-01-16
    outlet: Sport Club do Recife
    language: pt
    text: |
      Kauã Limoeiro é emprestado

      Cria da Ilha do Retiro, o atacante Kauã Limoeiro defenderá o ABC até o fim de novembro. A documentação foi concluída nesta terça-feira e o jovem de 20 anos já está em Natal. O Leão deseja sucesso ao atleta e acompanhará de perto a sua evolução.
  rumours:
  - kind: move
    person: Kauã Limoeiro
    club: ABC
    window: 2024-winter
    texts:
    - a
    origins:
    - Sport Club do Recife
    from: Sport Recife
    stage: done
    status: done
- id: own-pt-10
  texts:
  - id: a
    date: 2025-01-27
    outlet: fcporto.pt
    language: pt
    text: |
      Regresso ao trabalho no Olival

      O plantel começou a preparar a receção ao Famalicão. No boletim clínico constam os nomes de Iván Robledano, em tratamento a uma entorse, e de Tomás Vilarelho, que fez treino condicionado. O guarda-redes Hugo Sarmentel, da equipa B, juntou-se aos trabalhos. Os Dragões voltam a treinar amanhã.
  rumours: []
- id: own-pt-11
  texts:
  - id: a
    date: 2023-07-06
    outlet: Clube de Regatas do Flamengo
    language: pt
    text: |
      Hoje é dia de Valdecir Paranaguá! 🎉 Nosso eterno lateral completa 62 anos. Ele chegou do Bangu em 1983, levantou cinco taças com o Manto e só saiu da Gávea em 1990, vendido ao Porto. Deixe seus parabéns, Nação!
  rumours: []
- id: own-pt-12
  texts:
  - id: a
    date: 2024-08-29
    outlet: Rio Ave FC
    language: pt
    text: |
      «Vim por seis meses e já lá vão sete anos»

      Na semana em que chega aos 200 jogos, Nélson Barbeitos recorda o empréstimo que o trouxe do Leixões, em 2017. «Tinha uma proposta do Aves, mas preferi Vila do Conde. Quando me compraram o passe, chorei», conta o capitão. Veja a conversa completa no nosso canal.
  rumours: []

- id: south-brondum
  texts:
    - id: a
      date: 2024-07-03T05:40:00Z
      outlet: Messaggero Veneto
      language: it
      text: |
        Udinese, il Napoli bussa per Brøndum: primo contatto con i Pozzo

        Il raduno è alle porte, ma al Bruseschi c'è già una valigia che rischia di non essere disfatta. Lunedì sera il Napoli ha telefonato all'Udinese per chiedere informazioni su Asger Brøndum, il centrale danese che con le sue trentaquattro presenze è stato tra i pochi a salvarsi in un'annata chiusa con il cuore in gola a Frosinone.

        A quanto ci risulta non sono ancora state messe cifre nero su bianco. La società bianconera ha però fatto sapere che per il classe 2001, prelevato due anni fa dal Silkeborg per meno di tre milioni e legato al club fino al 2027, ne servono venti.

        In via Candolini, come da tradizione, non intendono farsi trovare impreparati. Gli osservatori friulani seguono da mesi Tymon Wieczorkiewicz, ventenne mancino del Lech Poznan, visto dal vivo quattro volte soltanto in primavera.
    - id: b
      date: 2024-07-03T08:25:00Z
      outlet: TuttoNapoli
      language: it
      text: |
        Dal Friuli - Difesa, spunta Brondum: c'è stata una chiamata, la richiesta è alta

        Si allunga la lista dei difensori accostati agli azzurri. Stando a quanto scrive l'edizione odierna del Messaggero Veneto, il Napoli avrebbe contattato l'Udinese per Asger Brondum, 23 anni, un metro e novantadue, titolare inamovibile nella retroguardia a tre dei friulani.

        Il quotidiano, sempre molto attento alle vicende di casa Pozzo, precisa che un'offerta non è stata ancora presentata e che la valutazione è di 20 milioni di euro. I rapporti tra le due proprietà sono ottimi da anni e questo potrebbe aiutare. Dopo i 48 gol incassati nell'ultimo campionato, del resto, il reparto arretrato è quello su cui il club intende investire di più, possibilmente prima della partenza per il ritiro di Dimaro.
    - id: c
      date: 2024-07-05T13:10:00Z
      outlet: Wolfsburger Allgemeine Zeitung
      language: de
      text: |
        Noch ein Däne? VfL hat Udines Brøndum auf dem Zettel

        Mit Profis aus Dänemark hat der VfL Wolfsburg gute Erfahrungen gemacht, nun könnte der nächste folgen. Nach WAZ-Informationen beschäftigt sich der Fußball-Bundesligist mit Innenverteidiger Asger Brøndum von Udinese Calcio. Der 23-Jährige gilt als kopfballstark und für seine Größe ungewöhnlich schnell, Gespräche hat es bislang allerdings nicht gegeben.

        Billig wäre er nicht, und allein sind die Niedersachsen auch nicht. Wie die italienische Regionalzeitung „Messaggero Veneto“ berichtet, hat die SSC Neapel bereits in Udine angefragt und dort den Preis von 20 Millionen Euro genannt bekommen. Beim VfL wollte man den Namen am Freitag nicht kommentieren. Die Mannschaft absolviert am Wochenende zunächst die üblichen Leistungstests, die EM-Fahrer stoßen erst Ende des Monats dazu.
    - id: d
      date: 2024-07-09T21:48:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Napoli, presentata l'offerta per Brondum: 14 milioni all'Udinese

        Dai sondaggi ai fatti. Nel pomeriggio il Napoli ha recapitato all'Udinese la prima proposta ufficiale per Asger Brondum: 14 milioni di euro per l'acquisto a titolo definitivo. I bianconeri si sono presi un paio di giorni per rispondere, ma il clima è buono e un nuovo appuntamento è già in agenda per giovedì a Roma.

        Il danese ha dato la sua disponibilità, attratto dall'idea di giocare al Maradona anche in una stagione senza coppe. Si muove qualcosa pure in uscita: il Cagliari ha chiesto in prestito il giovane terzino Ciro Ambrosanio, che ha bisogno di giocare dopo un anno passato quasi per intero tra panchina e Primavera. Se ne riparlerà al termine della prima parte del ritiro.
    - id: e
      date: 2024-07-10T09:30:00Z
      outlet: Football Italia
      language: en
      text: |
        Napoli table €14m bid for Udinese defender Brondum

        Napoli have made an opening offer of €14m (£11.8m) for Udinese centre-back Asger Brondum, according to Sky Sport Italia transfer expert Gianluca Di Marzio.

        The Zebrette have yet to give their answer, and the two sides are due to sit down together in Rome on Thursday. There is some ground to make up, as the Friulani started out asking for €20m.

        Brondum came through the ranks at Silkeborg and has made 58 Serie A appearances since moving to Italy in 2022. He narrowly missed the cut for Denmark's Euro 2024 squad.

        The Partenopei will want to wrap things up quickly, given that German newspaper Wolfsburger Allgemeine Zeitung last week credited Wolfsburg with an interest in the 23-year-old.
    - id: f
      date: 2024-07-12T17:02:00Z
      outlet: X
      author: Fabrizio Romano
      language: en
      text: |
        🚨🔵 Asger Brøndum to Napoli, here we go! Agreement sealed with Udinese for €16m fixed fee plus €2m add-ons.

        Danish centre back will sign until June 2029, medical booked on Monday in Rome. 🇩🇰
    - id: g
      date: 2024-07-12T18:15:00Z
      outlet: AreaNapoli
      language: it
      text: |
        "Here we go!", Romano fa esultare i tifosi: Brondum è in arrivo, ecco quando le visite

        Le tre paroline più attese dell'estate sono comparse poco dopo le 19. Fabrizio Romano, attraverso il proprio profilo X, ha annunciato che Napoli e Udinese hanno raggiunto l'accordo per Asger Brondum: ai friulani andranno 16 milioni di euro più 2 di bonus, mentre il difensore firmerà fino al 2029.

        Sempre secondo l'esperto di mercato, le visite mediche si svolgeranno lunedì a Roma. È bastato dunque un ritocco rispetto alla proposta di cui aveva parlato martedì sera Sky Sport. Sui social, intanto, i sostenitori partenopei hanno già preso d'assalto l'ultima foto pubblicata dal gigante scandinavo, con migliaia di cuori azzurri e qualche consiglio su dove mangiare la prima pizza.
    - id: h
      date: 2024-07-16T10:00:00Z
      outlet: SSC Napoli
      language: it
      text: |
        Benvenuto Asger!

        La SSC Napoli comunica di aver acquisito a titolo definitivo dall'Udinese Calcio le prestazioni sportive di Asger Brøndum. Nato a Herning il 9 febbraio 2001, il difensore ha collezionato 58 presenze e 3 reti in Serie A. Raggiungerà in serata i nuovi compagni a Dimaro Folgarida.
  rumours:
    - {kind: move, person: Asger Brøndum, club: Napoli, window: 2024-summer, texts: [a, b, c, d, e, f, g, h], origins: [Messaggero Veneto, Gianluca Di Marzio / Sky Sport Italia, Fabrizio Romano, SSC Napoli], from: Udinese, stage: done, status: done, fee: 16000000 EUR}
    - {kind: move, person: Asger Brøndum, club: Wolfsburg, window: 2024-summer, texts: [c, e], origins: [Wolfsburger Allgemeine Zeitung], from: Udinese, stage: interest, status: elsewhere}
    - {kind: move, person: Tymon Wieczorkiewicz, club: Udinese, window: 2024-summer, texts: [a], origins: [Messaggero Veneto], from: Lech Poznan, stage: interest, status: open}
    - {kind: move, person: Ciro Ambrosanio, club: Cagliari, window: 2024-summer, texts: [d], origins: [Gianluca Di Marzio / Sky Sport Italia], from: Napoli, stage: talks, status: open}

- id: south-diabagate
  texts:
    - id: a
      date: 2025-07-14T16:20:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : Fenerbahçe négocie avec Reims pour Issouf Diabagaté

        La relégation continue de faire des dégâts en Champagne. Auteur de neuf buts et cinq passes décisives dans une saison collectivement ratée, Issouf Diabagaté (24 ans) ne se voit pas découvrir la Ligue 2, et l'ailier ivoirien a déjà une belle porte de sortie.

        Selon nos informations, Fenerbahçe a ouvert des discussions avec le Stade de Reims en fin de semaine dernière. Un émissaire du club stambouliote a également rencontré les représentants du joueur dans un hôtel parisien. Les Canaris jaunes, qui disputeront le troisième tour préliminaire de la Ligue des champions début août, aimeraient aller vite.

        Formé à l'ASEC Mimosas puis passé par Sarpsborg, le gaucher est sous contrat jusqu'en juin 2028. Ses dirigeants espèrent en tirer une quinzaine de millions d'euros.
    - id: b
      date: 2025-07-15T08:05:00Z
      outlet: Turkish Football
      language: en
      text: |
        Fenerbahce open talks for relegated Reims' star winger

        Fenerbahce are in negotiations with Stade de Reims over Ivory Coast winger Issouf Diabagate, French outlet Foot Mercato report.

        Journalist Santi Aouna says that a representative of the Yellow Canaries has also met the 24-year-old's agents in Paris. The story was on the front of nearly every sports page in Istanbul this morning, although none of them had anything to add to the French version.

        Reims went down through the play-off in May and are hoping for around €15 million. Diabagate was directly involved in 14 goals last term and can operate on either flank, which would come in handy for a side who ended the campaign with a full-back playing on the right wing. Fener have not won the title since 2014.
    - id: c
      date: 2025-07-19T19:33:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Transferts : Issouf Diabagaté (Reims) tout proche de Fenerbahçe

        Absent de la feuille de match ce samedi en amical, officiellement pour une gêne aux adducteurs, Issouf Diabagaté a sans doute porté le maillot rémois pour la dernière fois. Le club champenois et Fenerbahçe se sont entendus dans la journée sur une indemnité de 12 M€. Il reste à l'international ivoirien (6 sélections) à s'accorder sur son salaire avec les Turcs, ce qui pourrait prendre encore quelques jours.

        Reims travaille en parallèle à sa succession. Le relégué a transmis à Pau une offre de 1,5 M€ pour Maël Etcheverria, 21 ans, l'une des révélations du dernier exercice de Ligue 2. Les Béarnais n'ont pas encore répondu. Le Stade reprendra le Championnat le 11 août, à Amiens.
    - id: d
      date: 2025-07-22T22:14:00Z
      outlet: X
      author: Yağız Sabuncuoğlu
      language: en
      text: |
        EXCLUSIVE | Galatasaray have hijacked Fenerbahçe's move for Issouf Diabagaté. Full agreement tonight with Reims (€14m) and with the player. He lands in Istanbul tomorrow for his medical.
    - id: e
      date: 2025-07-23T07:12:00Z
      outlet: Maxifoot
      language: fr
      text: |
        Reims : coup de théâtre, Diabagaté file à Galatasaray !

        Il ira bien à Istanbul, mais pas sur la rive prévue. Alors que L'Équipe l'annonçait samedi tout proche de Fenerbahçe, l'ailier du Stade de Reims Issouf Diabagaté (24 ans, 33 matchs et 9 buts en L1 la saison passée) va s'engager avec Galatasaray. D'après le journaliste turc Yagiz Sabuncuoglu, le champion de Turquie a trouvé mardi soir un accord total avec le joueur et le club champenois, qui va récupérer 14 millions d'euros.

        Toujours selon cette source, l'Ivoirien est attendu ce mercredi pour sa visite médicale et l'opération avec le Fener est donc tombée à l'eau. Une excellente affaire pour les Rémois, qui n'ont eu qu'à laisser les deux ennemis jurés faire monter les enchères. Ambiance garantie lors du prochain derby...
    - id: f
      date: 2025-07-23T10:40:00Z
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Sgarbo sul Bosforo: il Galatasaray soffia Diabagaté al Fenerbahce

        Il derby di Istanbul non va mai in vacanza. Come riporta il portale francese Maxifoot, che cita a sua volta il giornalista turco Yagiz Sabuncuoglu, il Galatasaray ha chiuso nella notte l'accordo con il Reims per Issouf Diabagaté, facendo saltare l'affare che il Fenerbahce considerava ormai concluso. Operazione da 14 milioni di euro, visite mediche in giornata.

        Per l'esterno ivoriano classe 2001 è atteso il consueto bagno di folla: sui siti di tracciamento dei voli oltre centomila persone stanno già seguendo l'aereo privato decollato da Parigi. I giallorossi, reduci dal terzo titolo consecutivo, gli garantiscono quello che i rivali potevano soltanto promettere, cioè un posto nella fase campionato della Champions League.
    - id: g
      date: 2025-07-24T15:00:00Z
      outlet: Stade de Reims
      language: fr
      text: |
        Issouf Diabagaté rejoint Galatasaray

        Après deux saisons en rouge et blanc, Issouf Diabagaté est transféré à Galatasaray, où il s'est engagé ce jeudi pour quatre ans. Arrivé de Norvège à l'été 2023 sur la pointe des pieds, « Diaba » aura disputé 68 rencontres, inscrit 14 buts et connu ses premières sélections avec les Éléphants. Delaune n'oubliera pas de sitôt son slalom face à Marseille. Le Stade de Reims le remercie pour son engagement et lui souhaite le meilleur en Turquie.
  rumours:
    - {kind: move, person: Issouf Diabagaté, club: Fenerbahçe, window: 2025-summer, texts: [a, b, c, d, e, f], origins: [Santi Aouna / Foot Mercato, "L'Équipe", Yağız Sabuncuoğlu], from: Reims, stage: withdrawn, status: elsewhere, fee: 12000000 EUR}
    - {kind: move, person: Issouf Diabagaté, club: Galatasaray, window: 2025-summer, texts: [d, e, f, g], origins: [Yağız Sabuncuoğlu, Stade de Reims], from: Reims, stage: done, status: done, fee: 14000000 EUR}
    - {kind: move, person: Maël Etcheverria, club: Reims, window: 2025-summer, texts: [c], origins: ["L'Équipe"], from: Pau, stage: bid, status: open, fee: 1500000 EUR}

- id: south-wendrick
  texts:
    - id: a
      date: 2024-01-08T14:30:00Z
      outlet: Bahia Notícias
      language: pt
      text: |
        Lyon faz consulta ao Vitória pelo volante Wendrick Sampaio

        Destaque na campanha do título da Série B, o volante Wendrick Sampaio entrou na mira do futebol europeu. O Bahia Notícias apurou que o Lyon, da França, procurou a diretoria do Vitória na última sexta-feira (5) para saber as condições de um negócio ainda nesta janela. Por enquanto, nenhuma proposta chegou à Toca do Leão.

        Cria da base rubro-negra, o jogador de 20 anos tem vínculo até dezembro de 2026 e multa de 30 milhões de euros para o exterior. O clube detém 80% dos direitos econômicos.

        Enquanto isso, o Leão segue montando o elenco para o Baianão. A diretoria negocia com o CRB a contratação do lateral-esquerdo Jeanderson Pacatuba, de 27 anos, e espera ter novidades antes da estreia no estadual.
    - id: b
      date: 2024-01-09T09:15:00Z
      outlet: Olympique et Lyonnais
      language: fr
      text: |
        Mercato : l'OL se serait renseigné sur un jeune milieu de Vitória

        Pas une journée ne passe sans qu'un Brésilien soit associé à l'Olympique lyonnais. Le dernier en date se nomme Wendrick Sampaio. À en croire le média local Bahia Notícias, le club rhodanien a contacté vendredi les dirigeants de Vitória afin de connaître les conditions d'un transfert de leur sentinelle de 20 ans.

        Nos confrères précisent qu'aucune offre n'a été formulée. Inconnu de ce côté-ci de l'Atlantique, le droitier sort d'une saison à 35 matchs, conclue par un titre de champion de deuxième division. Est-ce bien le profil dont a besoin une équipe quinzième de Ligue 1, à qui l'on promettait surtout de l'expérience ? Depuis le feu vert de la DNCG, les noms s'empilent en tout cas à Décines.
    - id: c
      date: 2024-01-10T11:00:00Z
      outlet: Le 10 Sport
      language: fr
      text: |
        Mercato - OL : Un crack brésilien va débarquer, c'est imminent !

        L'OL a promis un hiver de folie, et ça ne fait visiblement que commencer. Décidés à sauver leur peau dans l'élite, les Gones s'apprêteraient à boucler l'arrivée de Wendrick Sampaio, présenté dans son pays comme un véritable phénomène.

        Lyon a dégainé

        En effet, comme l'a révélé Bahia Notícias, relayé par Olympique et Lyonnais, la direction lyonnaise a pris contact avec Vitória pour son milieu de terrain de 20 ans. Autant dire que le transfert ne semble plus faire de doute, d'autant que la filière brésilienne a toujours souri au septuple champion de France. Reste à savoir quel montant il faudra lâcher, la clause du joueur étant fixée à 30M€. Affaire à suivre...
    - id: d
      date: 2024-01-16T22:05:00Z
      outlet: ge
      language: pt
      text: |
        Vitória recebe proposta de 4 milhões de euros do Lyon por Wendrick

        O Lyon formalizou nesta terça-feira uma oferta por Wendrick Sampaio. Os franceses se dispõem a pagar 4 milhões de euros (cerca de R$ 21,4 milhões), em três parcelas, pelo volante do Vitória. O interesse foi noticiado inicialmente pelo Bahia Notícias; o ge teve acesso ao documento, que tem validade até sexta-feira.

        O valor divide opiniões no Barradão. Parte da cúpula lembra que o dinheiro pagaria vários meses de folha, enquanto outra ala acredita que o garoto valerá o dobro depois de um semestre na Série A. O conselho gestor se reúne na quinta para tratar do assunto.

        Wendrick treinou normalmente pela manhã e, a princípio, está à disposição para a estreia no Campeonato Baiano. Procurado, o empresário do atleta não respondeu.
    - id: e
      date: 2024-01-19T23:20:00Z
      outlet: Arena Rubro-Negra
      language: pt
      text: |
        Leão diz não aos franceses

        O Vitória recusou a proposta de 4 milhões de euros do Lyon por Wendrick Sampaio, informou na noite desta sexta-feira o ge. Segundo o portal, a decisão foi unânime e já foi comunicada ao clube francês, que não sinalizou se pretende aumentar os valores.

        A notícia foi comemorada pela torcida, que durante a semana chegou a estender uma faixa na entrada do centro de treinamento. Natural de Alagoinhas, o camisa 5 chegou à Toca aos 12 anos, depois de ser reprovado em duas peneiras, e foi o líder de desarmes da última Série B. Na nossa enquete, 87% dos leitores consideraram o valor baixo demais para um titular dessa idade.
    - id: f
      date: 2024-01-20T10:45:00Z
      outlet: Foot01
      language: fr
      text: |
        OL : 4 ME, le Brésil rigole et dit non

        Tout ne peut pas réussir à l'Olympique Lyonnais cet hiver. Selon Globo Esporte, Vitória a repoussé l'offre de 4 millions d'euros transmise en début de semaine pour Wendrick Sampaio. Le promu brésilien estime que son milieu défensif vaudra bien davantage dans quelques mois, et le média sud-américain ignore si une deuxième proposition suivra.

        Voilà qui va calmer ceux qui voyaient déjà le joueur de 20 ans dans l'avion. Dans le sens des départs, les choses bougent en revanche pour Noam Berthollier. Le Progrès indique ce samedi que Grenoble discute avec l'OL d'un prêt du défenseur de 19 ans, qui n'a pas joué la moindre minute avec les professionnels depuis le mois d'août.
    - id: g
      date: 2024-01-22
      outlet: Mercato Live Express
      language: fr
      text: |
        Lyon sur la piste d'un Brésilien

        D'après la presse brésilienne, l'OL aurait pris des renseignements sur Wendrick Sampaio, milieu de terrain de Vitória âgé de 20 ans. Aucune offre n'aurait été faite pour le moment.
  rumours:
    - {kind: move, person: Wendrick Sampaio, club: Lyon, window: 2024-winter, texts: [a, b, c, d, e, f, g], origins: [Bahia Notícias, ge], from: Vitória, stage: rejected, status: "off", fee: 4000000 EUR}
    - {kind: move, person: Jeanderson Pacatuba, club: Vitória, window: 2024-winter, texts: [a], origins: [Bahia Notícias], from: CRB, stage: talks, status: open}
    - {kind: move, person: Noam Berthollier, club: Grenoble, window: 2024-winter, texts: [f], origins: [Le Progrès], from: Lyon, stage: talks, status: open}

- id: south-olabarri
  texts:
    - id: a
      date: 2023-08-14T07:30:00Z
      outlet: Faro de Vigo
      language: es
      text: |
        El Olympiacos llama a la puerta del Celta por Olabarri

        El conjunto de El Pireo negocia desde el jueves el fichaje del delantero, que no tuvo minutos ante Osasuna

        Unai Olabarri puede tener los días contados en Balaídos. El Olympiacos ha iniciado conversaciones con el Celta para hacerse en propiedad con el ariete vizcaíno, según ha podido saber este diario de fuentes conocedoras de la operación. El club vigués, que pagó por él cinco millones al Eibar hace dos veranos, no quiere perder dinero y se remite a esa misma cantidad.

        El futbolista, de 26 años y con contrato hasta 2026, marcó solo tres goles el curso pasado y ha comenzado este como tercera opción para la punta del ataque. La posibilidad de jugar competición europea y la numerosa colonia española del equipo griego pesan a favor del cambio de aires.
    - id: b
      date: 2023-08-14T15:50:00Z
      outlet: Agona Sport
      language: en
      text: |
        Olympiacos look to Spain again for a striker

        The Spanish accent at Rentis could be about to get stronger. Olympiacos have opened talks with Celta Vigo for Unai Olabarri, according to Galician daily Faro de Vigo, whose report was quickly picked up in Greece by Sport24 and Gazzetta.

        Celta are said to want the five million euros they spent on the 26-year-old in 2021. That is a lot for a man who scored three times last season, but the Erythrolefki remember him as the forward who hit 19 goals in the second tier with Eibar.

        Elsewhere in the Super League, Sport24 say that Aris are keeping tabs on Panetolikos goalkeeper Stavros Kalpakidis. The 22-year-old kept nine clean sheets in his first full campaign in Agrinio.
    - id: c
      date: 2023-08-18T20:10:00Z
      outlet: Sportitalia
      author: Alfredo Pedullà
      language: it
      text: |
        Esclusiva: Salernitana, sondaggio per Olabarri

        La Salernitana ha bisogno di un'altra punta e nelle ultime ore ha aperto un fronte spagnolo. Possiamo raccontarvi di un contatto diretto con il Celta Vigo per Unai Olabarri, classe 1997, centravanti di struttura che in Galizia è finito ai margini. I granata ragionano soltanto su un prestito e non hanno intenzione di partecipare ad aste.

        Non è una strada in discesa, anche perché il ragazzo vorrebbe giocare le coppe e, come ha scritto nei giorni scorsi il Faro de Vigo, l'Olympiacos sta trattando già da una settimana. Ma il tentativo c'è stato e va registrato. Domenica si comincia all'Olimpico contro la Roma, subito dopo la proprietà farà il punto sul budget rimasto a disposizione.
    - id: d
      date: 2023-08-24T11:25:00Z
      outlet: Relevo
      author: Matteo Moretto
      language: es
      text: |
        Olabarri se va al Olympiacos, pero cedido

        Lo que empezó como una venta acabará siendo un préstamo. Celta y Olympiacos alcanzaron anoche un acuerdo para la cesión de Unai Olabarri hasta junio de 2024, y el delantero ya ha dado el sí. Según ha podido saber Relevo, los griegos abonarán 600.000 euros por el préstamo, asumirán la ficha completa y se guardarán una opción de compra no obligatoria de 4,5 millones.

        El cambio de fórmula desatascó una negociación que llevaba una semana parada. El de Durango vuela mañana a Atenas para pasar el reconocimiento médico.

        La Salernitana, que había preguntado por él, se retiró el lunes al comprobar que no podía acercarse a su salario. El Celta libera así un margen que necesitaba con urgencia para completar sus inscripciones.
    - id: e
      date: 2023-08-24T14:00:00Z
      outlet: SalernitanaNews
      language: it
      text: |
        Attacco, sfuma Olabarri: dalla Spagna sicuri, va in Grecia

        Un nome in meno sul taccuino. Unai Olabarri non vestirà la maglia granata: secondo quanto riferito da Matteo Moretto di Relevo, la Salernitana si è ritirata dalla corsa già lunedì, frenata dall'ingaggio del centravanti del Celta Vigo. Del sondaggio del club campano aveva dato notizia venerdì scorso Alfredo Pedullà.

        Il basco, aggiunge il giornalista, ha detto sì all'Olympiacos, che ha trovato l'intesa con i galiziani per un prestito oneroso da 600mila euro con diritto di riscatto a 4,5 milioni. Domani le visite ad Atene. All'ombra dell'Arechi resta dunque una casella da riempire, quando al gong mancano otto giorni e lunedì c'è già l'Udinese per la prima davanti al pubblico amico.
    - id: f
      date: 2023-08-26T12:00:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        Oficial: el Celta cede a Olabarri al Olympiacos

        Unai Olabarri jugará esta temporada en el Olympiacos. Así lo ha anunciado este sábado el Celta en un breve comunicado, en el que precisa que la cesión incluye una opción de compra y desea al delantero "la mayor de las suertes en esta nueva etapa".

        La nota no habla de cifras, aunque Relevo, que adelantó el acuerdo, sitúa en 600.000 euros el coste del préstamo. El vizcaíno deja Vigo con ocho goles en 54 partidos y la sensación de no haber tenido nunca continuidad. "Me voy con pena, porque aquí nació mi hija, pero necesitaba volver a sentirme futbolista", ha escrito en sus redes sociales. Llevará el dorsal 19 y podría debutar el próximo fin de semana en el Karaiskakis.
  rumours:
    - {kind: move, person: Unai Olabarri, club: Olympiacos, window: 2023-summer, texts: [a, b, c, d, e, f], origins: [Faro de Vigo, Matteo Moretto / Relevo, Celta Vigo], from: Celta Vigo, stage: done, status: done, fee: 600000 EUR}
    - {kind: move, person: Unai Olabarri, club: Salernitana, window: 2023-summer, texts: [c, d, e], origins: [Alfredo Pedullà / Sportitalia, Matteo Moretto / Relevo], from: Celta Vigo, stage: withdrawn, status: elsewhere}
    - {kind: move, person: Stavros Kalpakidis, club: Aris, window: 2023-summer, texts: [b], origins: [Sport24], from: Panetolikos, stage: interest, status: open}

- id: south-castelvetri
  texts:
    - id: a
      date: 2025-06-04T06:15:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Castelvetri, tentazione Atene: il Panathinaikos lo ha incontrato a Milano

        Un anno sul divano può bastare. Ruggero Castelvetri ha voglia di tornare in panchina e la chiamata più convinta è arrivata dalla Grecia: lunedì il tecnico modenese ha pranzato in un albergo di Porta Nuova con due dirigenti del Panathinaikos, che gli hanno illustrato un progetto biennale costruito attorno al nuovo stadio.

        Tre ore di colloquio, lavagnetta compresa, e la promessa di risentirsi presto. Castelvetri, 54 anni, due promozioni in carriera e un ottavo posto in A con l'Empoli, non ha mai lavorato all'estero ma da mesi prende lezioni di inglese. Ha chiesto di poter portare con sé cinque collaboratori. Ad Atene il titolo manca dal 2010 e la pazienza è poca: lo sa anche lui, che ha domandato qualche giorno per parlarne in famiglia.
    - id: b
      date: 2025-06-04T12:40:00Z
      outlet: Hellas Football
      language: en
      text: |
        Who is Ruggero Castelvetri, the Italian in talks with Panathinaikos?

        Greek fans woke up to an unfamiliar name on Wednesday. SDNA, citing La Gazzetta dello Sport, reported that Panathinaikos officials met Ruggero Castelvetri in Milan at the start of the week to discuss making him their head coach.

        The 54-year-old has been out of work for a year. A lower-league midfielder in his playing days, he made his reputation with an aggressive 3-4-2-1 and a willingness to trust teenagers, and once took Empoli to eighth in Serie A on the division's smallest wage bill.

        The obvious doubt is that he has never been in charge of a team expected to win every week. The Greens have made no comment, and the Italian paper says that he has asked for a few days to think.
    - id: c
      date: 2025-06-06T17:55:00Z
      outlet: Ouest-France
      language: fr
      text: |
        FC Nantes. Un Italien parmi les candidats au poste d'entraîneur

        Le casting se poursuit à la Jonelière, à trois semaines de la reprise. Selon nos informations, Ruggero Castelvetri figure sur la liste restreinte du FC Nantes. Le technicien de 54 ans, libre, s'est entretenu jeudi en visioconférence avec la direction, séduite par son travail auprès des jeunes. Il ne parle pas français, ce qui constitue un frein aux yeux de certains.

        L'Italien a d'autres options : la Gazzetta dello Sport a fait état cette semaine d'un rendez-vous avec le Panathinaïkos.

        Les Canaris gardent aussi un œil sur Gwenaël Le Dantec, qui vient de mener Laval aux portes des barrages. Le Finistérien, à qui il reste un an de contrat en Mayenne, n'a pas été contacté à ce stade.
    - id: d
      date: 2025-06-07T08:30:00Z
      outlet: Tribune Nantaise
      language: fr
      text: |
        Castelvetri, Le Dantec : deux nouveaux noms pour le banc du FC Nantes

        On commence à perdre le compte. Dans son édition du jour, Ouest-France révèle que le FC Nantes a échangé jeudi, par écrans interposés, avec l'Italien Ruggero Castelvetri. Sans club depuis un an, l'ancien coach d'Empoli est réputé pour sa défense à trois et pour son caractère bien trempé, ce qui promet quelques conversations animées avec la présidence.

        Le quotidien régional ajoute que le profil du Lavallois Gwenaël Le Dantec plaît également, sans qu'une approche ait eu lieu. Il faudrait dans son cas verser une indemnité, et l'on connaît l'état des finances depuis l'effondrement des droits TV. Et vous, lequel des deux aimeriez-vous voir à la Beaujoire ? Dites-le-nous en commentaire.
    - id: e
      date: 2025-06-10T21:35:00Z
      outlet: Sky Sport Italia
      language: it
      text: |
        Castelvetri ha scelto: accordo con il Panathinaikos, no al Nantes

        Sarà la Grecia la prima esperienza all'estero di Ruggero Castelvetri. In serata l'allenatore ha raggiunto l'intesa totale con il Panathinaikos: contratto fino al 2027 da 1,1 milioni netti a stagione, con un premio in caso di vittoria del campionato. La partenza per Atene è prevista giovedì, quando verranno firmati i documenti.

        Nel pomeriggio Castelvetri aveva chiamato personalmente il Nantes per ringraziare e declinare la proposta. Decisiva la possibilità di misurarsi subito con i preliminari europei, in programma già a fine luglio. Con lui ci sarà lo staff di sempre, al completo, come aveva chiesto fin dal primo incontro. Il ritiro si svolgerà in Austria a partire dall'ultima settimana di giugno.
    - id: f
      date: 2025-06-11T07:20:00Z
      outlet: But! Football Club
      language: fr
      text: |
        FC Nantes : et un râteau de plus, Castelvetri préfère la Grèce

        Le FC Nantes peut rayer une ligne de sa liste. Si l'on en croit Sky Italia, Ruggero Castelvetri a décroché son téléphone mardi pour dire non aux dirigeants nantais. Le Transalpin est tombé d'accord avec le Panathinaïkos, où l'attendent un contrat de deux ans et un salaire net de 1,1 M€ par saison, sans oublier la Coupe d'Europe.

        Difficile de lutter pour un club qui a assuré son maintien lors de la dernière journée et qui doit réduire sa masse salariale. Ce refus pourrait faire les affaires de Gwenaël Le Dantec (Laval), dont Ouest-France assurait la semaine dernière qu'il était suivi par les Jaune et Vert. Le temps presse, la reprise étant fixée à la fin du mois.
    - id: g
      date: 2025-06-11
      outlet: Gazzetta di Modena
      language: it
      text: |
        Modenesi nel mondo. Ruggero Castelvetri allenerà il Panathinaikos: lo riferisce Sky Sport, secondo cui l'accordo biennale sarà firmato domani ad Atene.
  rumours:
    - {kind: move, person: Ruggero Castelvetri, club: Panathinaikos, window: 2025-summer, texts: [a, b, c, e, f, g], origins: [La Gazzetta dello Sport, Sky Sport Italia], stage: agreed, status: open}
    - {kind: move, person: Ruggero Castelvetri, club: Nantes, window: 2025-summer, texts: [c, d, e, f], origins: [Ouest-France, Sky Sport Italia], stage: rejected, status: "off"}
    - {kind: move, person: Gwenaël Le Dantec, club: Nantes, window: 2025-summer, texts: [c, d, f], origins: [Ouest-France], from: Laval, stage: interest, status: open}

- id: south-benhaddouche
  texts:
    - id: a
      date: 2025-03-11T18:05:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        BVB heiß auf Lille-Juwel Benhaddouche

        Borussia Dortmund hat das nächste französische Top-Talent im Visier. Nach Sky Informationen steht Ilyes Benhaddouche vom OSC Lille für den Sommer weit oben auf der Liste der Schwarz-Gelben. Scouts haben den 17 Jahre alten Spielmacher in dieser Saison mehrfach in der Youth League beobachtet, die Berichte sollen herausragend ausgefallen sein.

        Interessant macht ihn auch seine Vertragslage: Benhaddouche ist nur bis 2026 gebunden. Verhandlungen zwischen den Klubs gibt es noch nicht, auch wenn sich die Bosse am Mittwoch beim Achtelfinal-Rückspiel der Champions League ohnehin über den Weg laufen. Der Linksfuß, der im Juli volljährig wird, kommt bislang auf sechs Kurzeinsätze in der Ligue 1 und ist Kapitän der französischen U18.
    - id: b
      date: 2025-03-12T07:45:00Z
      outlet: Le Petit Lillois
      language: fr
      text: |
        Mercato LOSC : Dortmund lorgnerait Ilyes Benhaddouche

        Le timing ne doit sans doute rien au hasard. À quelques heures du huitième de finale retour entre les deux équipes, Florian Plettenberg, journaliste de Sky Allemagne, affirme que le Borussia Dortmund a fait d'Ilyes Benhaddouche l'une de ses cibles pour l'été prochain. Les recruteurs du club de la Ruhr l'auraient supervisé à plusieurs reprises en Youth League, sans que des négociations aient débuté.

        Né à Roubaix et arrivé à Luchin à onze ans, le meneur de jeu avait paraphé son premier contrat professionnel en 2023. Celui-ci expire en juin 2026. Il avait fait lever le stade Pierre-Mauroy en janvier, d'une ouverture de quarante mètres sur son tout premier ballon. Il devrait prendre place sur le banc ce soir.
    - id: c
      date: 2025-03-25T19:00:00Z
      outlet: La Voix du Nord
      language: fr
      text: |
        LOSC : une offre de prolongation sur la table pour Benhaddouche

        Le club nordiste a profité de la trêve pour avancer sur un dossier qu'il juge prioritaire. Selon nos informations, le LOSC a soumis la semaine dernière à Ilyes Benhaddouche une proposition de prolongation, assortie d'une nette revalorisation et d'une place à temps plein dans le groupe professionnel.

        La famille, qui gère ses intérêts sans agent, n'a pas encore donné sa réponse. « Ce n'est pas une question d'argent, il veut savoir quand il jouera », glisse un proche. L'intérêt du Borussia Dortmund, dévoilé il y a quinze jours par Sky en Allemagne, n'a échappé à personne à Luchin, où l'on a vu trop de jeunes s'en aller à un an du terme. Le garçon, lui, prépare son bac.
    - id: d
      date: 2025-04-06T10:30:00Z
      outlet: CaughtOffside
      language: en
      text: |
        Exclusive: Chelsea join the race for 17-year-old French playmaker

        Chelsea are monitoring Lille teenager Ilyes Benhaddouche ahead of the summer window, sources have told CaughtOffside.

        The Blues had a scout at two of his recent games for France's under-18s and consider him a natural fit for their policy of collecting the best young players in Europe. No approach has been made so far.

        They would not have a clear run at him. Sky Germany reported last month that Borussia Dortmund are keen, while La Voix du Nord, as relayed by Get French Football News, say Lille have offered the midfielder a new contract and are waiting for his answer. His present deal runs out in 2026, so Les Dogues have little time to play with.
    - id: e
      date: 2025-04-22T15:12:00Z
      outlet: RMC Sport
      author: Fabrice Hawkins
      language: fr
      text: |
        🔴 Accord trouvé entre Lille et Ilyes Benhaddouche pour une prolongation jusqu'en 2028. Le milieu de 17 ans a été convaincu par le temps de jeu promis. Signature prévue cette semaine. #LOSC
    - id: f
      date: 2025-04-24T16:00:00Z
      outlet: LOSC
      language: fr
      text: |
        Ilyes Benhaddouche prolonge avec le LOSC

        L'histoire continue. Le LOSC est heureux d'annoncer la prolongation du contrat d'Ilyes Benhaddouche, désormais lié à son club formateur jusqu'en juin 2028.

        Passé par toutes les catégories depuis les U12, le milieu offensif a découvert cette saison la Ligue 1, dont il a disputé neuf rencontres, tout en portant le brassard de l'équipe de France U18.

        « J'ai grandi à dix minutes du stade, j'y ai été ramasseur de balles, alors je n'ai pas eu besoin de réfléchir autant qu'on l'a dit, sourit le jeune Dogue. Je remercie mes parents et tous mes éducateurs. Maintenant, je veux gagner ma place et marquer mon premier but devant nos supporters. » Félicitations, Ilyes !
    - id: g
      date: 2025-04-25T06:50:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        Benhaddouche verlängert in Lille

        Ilyes Benhaddouche hat seine Zukunft geklärt. Wie der OSC Lille offiziell mitteilt, hat der 17-jährige Offensivspieler einen neuen Vertrag bis 2028 unterschrieben. Die Einigung hatte ‚RMC Sport‘ bereits am Dienstag vermeldet. „Ich bin zehn Minuten vom Stadion entfernt aufgewachsen“, wird der Youngster auf der Vereinsseite zitiert, nun wolle er sich einen Stammplatz erkämpfen.

        Im März hatte ‚Sky‘ berichtet, dass Borussia Dortmund den Franzosen für den Sommer auf dem Zettel hat. Laut ‚CaughtOffside‘ beobachtete ihn auch der FC Chelsea. Das alte Arbeitspapier wäre im kommenden Jahr ausgelaufen. In der laufenden Spielzeit stehen für Benhaddouche neun Einsätze in der Ligue 1 zu Buche, dabei gelangen ihm zwei Vorlagen.
  rumours:
    - {kind: move, person: Ilyes Benhaddouche, club: Borussia Dortmund, window: 2025-summer, texts: [a, b, c, d, g], origins: [Florian Plettenberg / Sky Sport Deutschland], from: Lille, stage: interest, status: "off"}
    - {kind: move, person: Ilyes Benhaddouche, club: Chelsea, window: 2025-summer, texts: [d, g], origins: [CaughtOffside], from: Lille, stage: interest, status: "off"}
    - {kind: stay, person: Ilyes Benhaddouche, club: Lille, window: 2025-summer, texts: [c, d, e, f, g], origins: [La Voix du Nord, Fabrice Hawkins / RMC Sport, LOSC], stage: done, status: done}

- id: south-zanframundo
  texts:
    - id: a
      date: 2025-07-07T09:00:00Z
      outlet: L Football
      language: it
      text: |
        Sassuolo femminile, il Paris FC tratta Elettra Zanframundo

        Un'altra azzurra potrebbe lasciare la Serie A. Secondo quanto raccolto dalla nostra redazione, il Paris FC ha avviato una trattativa con il Sassuolo per Elettra Zanframundo, attaccante classe 2003 che ha chiuso l'ultimo campionato con tredici reti. Le parigine, fresche vincitrici della Coppa di Francia, cercano una punta in vista dei preliminari di Champions.

        La calciatrice tarantina ha ancora un anno di contratto e il club neroverde non intende regalarla. Cresciuta nella Pink Bari, è arrivata in Emilia a diciotto anni e ha superato una rottura del crociato prima di esplodere.

        Si muove intanto anche la Fiorentina, che ha messo gli occhi sulla centrocampista norvegese Tuva Hellesund, capitana del Brann: per ora si tratta di un semplice interesse.
    - id: b
      date: 2025-07-08T12:20:00Z
      outlet: Footeuses
      language: fr
      text: |
        Mercato : une buteuse italienne dans le viseur du Paris FC

        Le Paris FC regarde de l'autre côté des Alpes. Le site spécialisé italien L Football rapporte que le club de la capitale a entamé des négociations avec Sassuolo pour Elettra Zanframundo. À 22 ans, l'avant-centre sort de la meilleure saison de sa jeune carrière, avec treize réalisations en Serie A.

        Rapide, très à l'aise dans les appels en profondeur, elle apporterait un registre qui a parfois manqué aux Parisiennes face aux blocs hauts. Il lui reste une année de contrat, ce qui suppose le versement d'une indemnité, une pratique encore rare il y a peu mais qui se généralise dans le football féminin. Troisième de la dernière Première Ligue, le PFC retrouvera l'entraînement à Orly le 21 juillet.
    - id: c
      date: 2025-07-15T14:45:00Z
      outlet: The Guardian
      language: en
      text: |
        Everton have bid for Italy forward Zanframundo turned down

        Everton have had an offer of £130,000 for Elettra Zanframundo rejected by Sassuolo, the Guardian understands. The Women's Super League club, who are preparing for their first season at Goodison Park, made their move at the weekend and were told that it fell well short.

        It is not known whether they will return with more. The 22-year-old, who scored 13 league goals last season, is also the subject of talks with Paris FC, according to the Italian website L Football.

        Everton finished eighth in May and scored only 24 times in 22 matches. Their new owners have promised to invest in the women's side after several summers in which the budget was among the lowest in the division.
    - id: d
      date: 2025-07-21T17:30:00Z
      outlet: Le Parisien
      language: fr
      text: |
        Paris FC : accord pour Elettra Zanframundo, recrue la plus chère de l'histoire de la section féminine

        Le Paris FC tient son avant-centre. Selon nos informations, le club s'est mis d'accord ce lundi avec Sassuolo et avec Elettra Zanframundo, attendue mercredi pour la visite médicale. Le transfert s'élève à 220 000 euros, du jamais-vu pour les féminines du PFC, et un contrat de trois ans attend l'Italienne.

        Celle-ci avait visité les installations début juillet avec ses parents. Everton avait aussi tenté sa chance, mais son offre avait été refusée, comme l'a raconté le Guardian. « Elle voulait la Ligue des champions et une ville d'où l'on rentre facilement dans les Pouilles », confie-t-on dans son entourage. Un signe supplémentaire des moyens nouveaux dont dispose le club depuis son rachat.
    - id: e
      date: 2025-07-22T08:10:00Z
      outlet: Canale Sassuolo
      language: it
      text: |
        Femminile, dalla Francia: tutto fatto per Zanframundo al Paris FC

        Siamo ai saluti. Scrive Le Parisien che il Sassuolo e il Paris FC hanno trovato l'accordo per il trasferimento di Elettra Zanframundo: 220mila euro nelle casse neroverdi e un triennale per la giocatrice, che domani sosterrà le visite mediche. Della trattativa avevano parlato per primi, due settimane fa, i colleghi di L Football.

        Ha pagato quindi la fermezza della società, che secondo il Guardian aveva respinto una proposta dell'Everton da circa 150mila euro. La numero 9 se ne va dopo quattro stagioni, 71 presenze e 26 gol. Sostituirla non sarà semplice, e il tempo non è molto: il primo impegno ufficiale è in calendario già nella seconda metà di agosto.
    - id: f
      date: 2025-07-24T10:05:00Z
      outlet: Tutto Calcio Femminile
      language: it
      text: |
        UFFICIALE - Elettra Zanframundo è una nuova giocatrice del Paris FC. Lo ha annunciato il club francese con una nota: l'attaccante lascia il Sassuolo a titolo definitivo e ha firmato fino al 30 giugno 2028.
  rumours:
    - {kind: move, person: Elettra Zanframundo, club: Paris FC, window: 2025-summer, texts: [a, b, c, d, e, f], origins: [L Football, Le Parisien, Paris FC], from: Sassuolo, stage: done, status: done, fee: 220000 EUR}
    - {kind: move, person: Elettra Zanframundo, club: Everton, window: 2025-summer, texts: [c, d, e], origins: [The Guardian], from: Sassuolo, stage: rejected, status: elsewhere, fee: 130000 GBP}
    - {kind: move, person: Tuva Hellesund, club: Fiorentina, window: 2025-summer, texts: [a], origins: [L Football], from: Brann, stage: interest, status: open}

- id: south-delcourtet
  texts:
    - id: a
      date: 2024-07-18T05:30:00Z
      outlet: Il Secolo XIX
      language: it
      text: |
        Samp, per la porta c'è l'idea Delcourtet: è svincolato

        Esperienza a costo zero. La Sampdoria ha avviato i contatti con l'agente di Romain Delcourtet, portiere francese di 33 anni, libero dal primo luglio dopo la scadenza del contratto con il Montpellier. Oltre duecento partite in Ligue 1, fama di pararigori e una nonna di Sestri Levante: il profilo piace all'area tecnica, che vuole un titolare abituato alle pressioni.

        Il nodo è l'ingaggio. In Francia guadagnava quasi 700 mila euro, i blucerchiati con i paletti del piano di ristrutturazione possono arrivare alla metà, spalmando su un biennale.

        Sul fronte delle uscite è ormai a un passo il prestito del ventenne Mattia Canevello alla Virtus Entella: mancano gli ultimi dettagli, poi il centrocampista lascerà il ritiro di Jena per raggiungere Chiavari.
    - id: b
      date: 2024-07-18T08:00:00Z
      outlet: SampNews24
      language: it
      text: |
        Calciomercato Sampdoria, chi è Delcourtet: il portiere francese nel mirino

        Nuovo candidato per i pali del Doria. Come riportato da Il Secolo XIX in edicola oggi, la dirigenza ha contattato l'entourage di Romain Delcourtet, rimasto senza squadra dopo l'addio al Montpellier. Per arrivare alla fumata bianca il classe 1991 dovrebbe però dimezzarsi lo stipendio.

        Cresciuto nel vivaio del Sochaux, Delcourtet ha difeso anche la porta del Digione prima delle sei stagioni nell'Hérault. In carriera ha neutralizzato quattordici rigori, mentre il gioco con i piedi non è considerato il suo punto di forza.

        Lo stesso quotidiano genovese dà per vicinissimo il passaggio di Mattia Canevello all'Entella, con la formula del prestito secco. Per il prodotto della Primavera sarebbe la prima esperienza tra i professionisti.
    - id: c
      date: 2024-07-19T10:30:00Z
      outlet: Allez Paillade
      language: fr
      text: |
        [Ex-MHSC] Romain Delcourtet vers la Serie B ?

        Parti libre de Montpellier le 30 juin, Romain Delcourtet s'entretient depuis avec un préparateur personnel du côté de Palavas. Peut-être plus pour très longtemps. Le site italien SampNews24, qui reprend une information du Secolo XIX, indique que la Sampdoria a pris langue avec son agent.

        Le club génois, vainqueur du Scudetto en 1991, végète aujourd'hui en deuxième division et ne pourrait lui proposer que la moitié de son ancien salaire. Mais on connaît l'attachement du gardien à l'Italie, où il passe tous ses étés. Après 187 matchs sous nos couleurs et un penalty arrêté dans le derby que personne n'a oublié à la Mosson, on ne peut que lui souhaiter de retrouver un beau projet.
    - id: d
      date: 2024-07-26T18:40:00Z
      outlet: Midi Libre
      language: fr
      text: |
        « Je ne suis pas fini » : sans club, Romain Delcourtet a reçu une offre du PAOK Salonique

        Il nous a donné rendez-vous sur la plage, entre deux séances. À 33 ans, Romain Delcourtet vit son premier été de chômeur après son départ du MHSC. « Les dix premiers jours, c'est agréable. Ensuite, on regarde son téléphone toutes les cinq minutes. Je ne suis pas fini, j'ai encore trois belles années devant moi. »

        Le téléphone a justement sonné. Selon nos informations, le PAOK Salonique lui a transmis mercredi une proposition de contrat d'un an, plus une année en option. Le champion de Grèce cherche une doublure solide pour sa campagne européenne. L'intéressé ne commente pas, pas plus qu'il ne s'étend sur les contacts avec la Sampdoria évoqués par Il Secolo XIX. « Je déciderai avec ma femme, et pas au plus offrant », promet-il.
    - id: e
      date: 2024-07-27T09:25:00Z
      outlet: Greek Football Daily
      language: en
      text: |
        PAOK offer deal to French free agent Delcourtet

        PAOK have offered a one-year contract, with an option for a second, to goalkeeper Romain Delcourtet, French regional newspaper Midi Libre reports. The 33-year-old has been unattached since leaving Montpellier at the end of June.

        The champions see him as cover rather than as a first choice, which may be the sticking point, as he has been a starter for most of the past decade. In an interview with the same paper he insisted that he has three good years left in him and that money would not decide his next step.

        Thessaloniki outlet Metrosport, which carried the French story this morning, notes that the squad list for the next Champions League qualifying round has to be submitted by Thursday.
    - id: f
      date: 2024-08-02T05:45:00Z
      outlet: Il Secolo XIX
      language: it
      text: |
        Portiere, la Samp molla Delcourtet

        Due settimane di telefonate non sono bastate. La Sampdoria ha deciso di abbandonare la pista che portava a Romain Delcourtet: il francese non è mai sceso sotto i 500 mila euro a stagione e ieri la società ha comunicato al suo procuratore che non se ne farà nulla. All'ex numero uno del Montpellier resta l'offerta del Paok Salonicco di cui ha scritto Midi Libre.

        A Bogliasco si cambia identikit e si punta su un italiano più giovane. Il preferito adesso è Edoardo Scantamburlo, 25 anni, del Cittadella, per il quale c'è già stata una prima chiacchierata tra i due club. L'obiettivo è avere il titolare per la Coppa Italia, l'11 agosto a Marassi contro il Como.
  rumours:
    - {kind: move, person: Romain Delcourtet, club: Sampdoria, window: 2024-summer, texts: [a, b, c, d, f], origins: [Il Secolo XIX], from: Montpellier, stage: withdrawn, status: "off"}
    - {kind: move, person: Romain Delcourtet, club: PAOK, window: 2024-summer, texts: [d, e, f], origins: [Midi Libre], from: Montpellier, stage: bid, status: open}
    - {kind: move, person: Mattia Canevello, club: Virtus Entella, window: 2024-summer, texts: [a, b], origins: [Il Secolo XIX], from: Sampdoria, stage: advanced, status: open}
    - {kind: move, person: Edoardo Scantamburlo, club: Sampdoria, window: 2024-summer, texts: [f], origins: [Il Secolo XIX], from: Cittadella, stage: talks, status: open}

- id: south-arrieche
  texts:
    - id: a
      date: 2025-11-18T06:20:00Z
      outlet: Tuttosport
      language: it
      text: |
        Milan, blitz per Arrieche: il mediano del Marsiglia è il regalo di gennaio

        Il Diavolo ha scelto il suo mastino. È Facundo Arrieche, uruguaiano di 25 anni, l'uomo che il Milan vuole per il mercato di gennaio, e i rossoneri si sono già mossi: durante la sosta c'è stato un incontro a Montecarlo con il procuratore del centrocampista dell'Olympique Marsiglia.

        Arrieche ha il passaporto italiano, recupera più palloni di chiunque altro in Ligue 1 e da bambino, a Paysandú, dormiva con la maglia rossonera. L'OM lo ha pagato 9 milioni dal Peñarol nel 2023 e oggi lo valuta 30. Una cifra importante, che in via Aldo Rossi contano di diluire su più esercizi. Il contratto scade nel 2028, ma la volontà del giocatore, in questi casi, può spostare le montagne.
    - id: b
      date: 2025-11-18T09:35:00Z
      outlet: Le Phocéen
      language: fr
      text: |
        Mercato OM : l'Italie envoie Arrieche à Milan

        Trêve internationale oblige, la presse transalpine a des pages à remplir. Ce mardi, Tuttosport assure que l'AC Milan a fait de Facundo Arrieche sa priorité pour janvier et qu'une rencontre avec son agent a eu lieu à Monaco. Le quotidien turinois évoque une valorisation de 30 millions d'euros.

        On rappellera que l'Uruguayen est lié à l'OM jusqu'en 2028 et qu'il est le joueur de champ le plus utilisé depuis le début de la saison. On rappellera aussi que le journal en question n'a pas toujours visé juste sur les dossiers marseillais. Actuellement avec la Celeste aux États-Unis, « El Perro » est attendu jeudi à la Commanderie, à la veille du déplacement à Nice.
    - id: c
      date: 2025-11-18T15:10:00Z
      outlet: Ovación
      language: es
      text: |
        En Italia aseguran que Milan va por Facundo Arrieche: cuánto le tocaría a Peñarol

        El gran momento de Facundo Arrieche en el Olympique de Marsella no pasa inadvertido. De acuerdo con el diario italiano Tuttosport, el Milan quiere al volante sanducero para el período de pases de enero y ya se reunió con su representante. Los franceses lo tasan en 30 millones de euros, unos US$ 35 millones.

        La noticia se sigue con atención en Los Aromos, porque el aurinegro conservó un 15% de la plusvalía cuando lo transfirió en 2023. De concretarse en esos números, ingresarían más de tres millones de dólares. Arrieche, que suma 14 partidos con la selección, se perfila como titular esta noche ante Estados Unidos en Tampa, en el último amistoso del año.
    - id: d
      date: 2025-11-19T11:00:00Z
      outlet: Rossoneri Oggi
      language: it
      text: |
        Il Milan ha scelto il suo mastino: blitz per Arrieche

        È Facundo Arrieche, uruguaiano di 25 anni, l'uomo che il Milan vuole per il mercato di gennaio, e i rossoneri si sono già mossi: durante la sosta c'è stato un incontro a Montecarlo con il procuratore del centrocampista dell'Olympique Marsiglia.

        Arrieche ha il passaporto italiano, recupera più palloni di chiunque altro in Ligue 1 e da bambino dormiva con la maglia rossonera. L'OM lo ha pagato 9 milioni dal Peñarol nel 2023 e oggi lo valuta 30. Una cifra importante, che in via Aldo Rossi contano di diluire su più esercizi. Il contratto scade nel 2028, ma la volontà del giocatore può spostare le montagne. Seguici sul nostro canale WhatsApp per tutti gli aggiornamenti.
    - id: e
      date: 2025-11-20T17:45:00Z
      outlet: La Provence
      language: fr
      text: |
        OM : « Je n'ai vu personne de Milan », l'agent d'Arrieche dément

        Il a d'abord cru à une plaisanterie. Joint ce jeudi par La Provence, Gonzalo Iturralde, le représentant de Facundo Arrieche, dément formellement toute discussion avec l'AC Milan, contrairement à ce qu'écrivait mardi Tuttosport. « Je n'ai vu personne de Milan, personne ne m'a appelé, et je n'ai pas mis les pieds à Monaco depuis deux ans. J'étais à Montevideo pour l'anniversaire de ma mère, j'ai les photos. Cette histoire est inventée de A à Z. »

        Même son de cloche à la Commanderie, où l'on affirme n'avoir reçu aucun signe du club lombard. Rentré dans la matinée de Floride, le milieu de terrain s'est contenté de soins. Il figure dans le groupe pour Nice, mais pourrait débuter sur le banc.
    - id: f
      date: 2025-11-20T20:30:00Z
      outlet: MilanNews
      language: it
      text: |
        L'agente di Arrieche smentisce: "Mai parlato con il Milan, storia inventata"

        È durata appena due giorni la suggestione Facundo Arrieche. Intervistato dal quotidiano francese La Provence, il procuratore Gonzalo Iturralde ha negato qualsiasi contatto con il club rossonero per il centrocampista del Marsiglia: "Non ho visto nessuno del Milan, nessuno mi ha chiamato e a Montecarlo non vado da due anni. È una storia inventata dall'inizio alla fine".

        L'indiscrezione era stata lanciata da Tuttosport e ripresa anche in Francia e in Sudamerica. Quanto al mercato invernale, secondo il Corriere della Sera la priorità è semmai un difensore: piace Joris Vandekerckhove, ventiduenne del Bruges, osservato dal vivo nell'ultimo turno di Champions. Prima, però, c'è il derby di domenica sera.
    - id: g
      date: 2025-11-22
      outlet: Fichajes.net
      language: es
      text: |
        El Milan prepara 30 millones por un uruguayo

        El conjunto rossonero está decidido a dar un golpe sobre la mesa en el mercado de invierno. Según apuntan desde Italia, el AC Milan tiene como gran objetivo a Facundo Arrieche, centrocampista del Olympique de Marsella, con cuyo entorno ya se habría reunido.

        El charrúa, de 25 años, se ha consolidado como uno de los mejores recuperadores del fútbol europeo y encajaría a la perfección en San Siro, donde buscan músculo para pelear por el Scudetto. Su pasaporte comunitario es otro punto a favor. El cuadro francés no lo pondrá fácil, ya que lo tiene atado hasta 2028 y lo tasa en 30 millones de euros. Las próximas semanas se antojan decisivas.
  rumours:
    - {kind: move, person: Facundo Arrieche, club: AC Milan, window: 2026-winter, texts: [a, b, c, d, e, f, g], origins: [Tuttosport], from: Marseille, stage: denied, status: "off"}
    - {kind: move, person: Joris Vandekerckhove, club: AC Milan, window: 2026-winter, texts: [f], origins: [Corriere della Sera], from: Club Brugge, stage: interest, status: open}

- id: south-quintanilha
  texts:
    - id: a
      date: 2025-01-15T07:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        Atalanta avança por Quintanilha

        Italianos já falam com a SAD famalicense e querem o lateral ainda este mês

        A Atalanta está em conversações com o Famalicão para a contratação de Dinis Quintanilha, sabe O JOGO. O emblema de Bérgamo enviou observadores aos últimos três encontros dos minhotos e ficou convencido de que o lateral-direito, de 21 anos, tem pulmão para fazer todo o corredor no seu sistema de três centrais.

        O internacional sub-21 português leva cinco assistências no campeonato e tem contrato até 2028, com uma cláusula de rescisão de 25 milhões de euros. A administração não tem necessidade de vender e lembra que perder um titular a meio da época comprometeria a luta pelos lugares europeus. Dispensado do Braga nos juvenis, Quintanilha passou pelo Varzim antes de chegar a Vila Nova.
    - id: b
      date: 2025-01-15T11:15:00Z
      outlet: Calcio Atalanta
      language: it
      text: |
        Dal Portogallo: Atalanta in trattativa per l'esterno Quintanilha

        Con le fasce ridotte all'osso dagli infortuni, la Dea guarda alla Primeira Liga. Il quotidiano O Jogo scrive stamattina che i nerazzurri sono in trattativa con il Famalicao per Dinis Quintanilha, laterale destro del 2003, e che vorrebbero portarlo a Zingonia già in questa sessione.

        Gli osservatori bergamaschi, si legge, lo hanno seguito in tre partite consecutive. Gamba, cross in corsa e qualche amnesia in marcatura: l'identikit è quello del quinto da sgrezzare. Nel contratto c'è una clausola da 25 milioni, che come spesso accade da quelle parti serve soprattutto da punto di partenza. Va ricordato che per la lista Champions sono ammessi soltanto tre cambi, da comunicare entro il 6 febbraio.
    - id: c
      date: 2025-01-23T22:30:00Z
      outlet: L'Eco di Bergamo
      language: it
      text: |
        Quintanilha, l'Atalanta offre 9 milioni. Il Famalicão prende tempo

        La proposta è partita ieri, all'indomani della goleada allo Sturm Graz. L'Atalanta ha offerto al Famalicão 9 milioni di euro per avere subito Dinis Quintanilha: lo confermano fonti vicine alla trattativa sentite dal nostro giornale. I portoghesi risponderanno dopo il fine settimana, ma hanno già fatto capire che il problema è il momento più della cifra, perché in rosa non hanno un altro terzino destro di ruolo.

        Il ragazzo aspetta senza forzare la mano. Nel frattempo si sfoltisce l'Under 23: è fatta per il prestito al Cesena dell'attaccante Nicolò Pezzoli Carrara, che stamattina ha superato le visite mediche in Romagna e attende soltanto l'annuncio. In Serie C aveva segnato sette gol nel girone d'andata.
    - id: d
      date: 2025-01-24T09:40:00Z
      outlet: zerozero
      language: pt
      text: |
        Em Itália falam em proposta de nove milhões por Quintanilha

        A Atalanta terá apresentado ao Famalicão uma proposta de nove milhões de euros por Dinis Quintanilha. A informação é do L'Eco di Bergamo, jornal da cidade do vencedor da última Liga Europa, segundo o qual a resposta dos famalicenses só deverá chegar no início da próxima semana.

        Recorde-se que as conversas entre os dois clubes tinham sido noticiadas pelo jornal O Jogo em meados do mês. A confirmar-se, esta seria uma das maiores vendas da história do emblema minhoto, que pagou apenas 150 mil euros pelo defesa. Esta temporada, o jovem natural da Póvoa de Varzim soma 20 jogos, um golo e cinco assistências, sendo o único totalista do plantel na Liga.
    - id: e
      date: 2025-01-29T19:20:00Z
      outlet: Record
      language: pt
      text: |
        Famalicão rejeita saída de Quintanilha em janeiro e negócio passa para o verão

        Dinis Quintanilha não vai para Itália neste mercado. Record apurou que o Famalicão recusou ontem os 9 milhões de euros oferecidos pela Atalanta, por não ter tempo de encontrar um substituto à altura até ao fecho das inscrições.

        O assunto, porém, não morreu. Os dois clubes já estão a negociar uma transferência para o verão, depois do Europeu de sub-21, e marcaram uma reunião para março, na qual se falará pela primeira vez de valores para essa operação. O lateral foi informado pela administração e aceitou a decisão com naturalidade, tendo treinado esta manhã sem limitações. "É um miúdo com a cabeça no sítio, nem foi preciso explicar duas vezes", contou ao nosso jornal fonte do balneário.
    - id: f
      date: 2025-01-30T08:15:00Z
      outlet: Calciomercato.com
      language: it
      text: |
        Atalanta, no del Famalicao per Quintanilha: se ne riparla a giugno

        Niente rinforzo portoghese per la fascia, almeno per ora. Secondo quanto riporta Record, il Famalicao ha rifiutato l'offerta da 9 milioni presentata dall'Atalanta per avere Dinis Quintanilha a gennaio: troppo pochi i giorni a disposizione per rimpiazzarlo.

        APPUNTAMENTO IN ESTATE - Il quotidiano di Lisbona aggiunge che le società stanno già trattando il trasferimento per la prossima sessione estiva e che si rivedranno a marzo. I rapporti restano dunque cordiali e il giocatore non ha fatto polemiche.

        I NUMERI - Il classe 2003 non ha saltato un minuto in campionato e ha servito cinque assist. A giugno sarà in Slovacchia con l'Under 21 lusitana, una vetrina che a Bergamo avrebbero evitato volentieri.
  rumours:
    - {kind: move, person: Dinis Quintanilha, club: Atalanta, window: 2025-winter, texts: [a, b, c, d, e, f], origins: [O Jogo, "L'Eco di Bergamo", Record], from: Famalicão, stage: rejected, status: "off", fee: 9000000 EUR}
    - {kind: move, person: Dinis Quintanilha, club: Atalanta, window: 2025-summer, texts: [e, f], origins: [Record], from: Famalicão, stage: talks, status: open}
    - {kind: move, person: Nicolò Pezzoli Carrara, club: Cesena, window: 2025-winter, texts: [c], origins: ["L'Eco di Bergamo"], from: Atalanta, stage: agreed, status: open}

- id: south-dimarcantonio
  texts:
    - id: a
      date: 2024-01-11T06:30:00Z
      outlet: Il Centro
      language: it
      text: |
        Pescara, sirene svizzere per Di Marcantonio

        Il San Gallo ha chiesto il bomber. Il presidente vuole un milione

        PESCARA. Undici gol in diciannove partite non potevano passare sotto silenzio, ma che la prima telefonata arrivasse da oltre confine non se lo aspettava nessuno. Il San Gallo, secondo in classifica nella massima serie elvetica, ha contattato il Delfino per Loris Di Marcantonio, 22 anni, il centravanti di Montesilvano che due stagioni fa giocava ancora in Eccellenza e la mattina aiutava il padre al mercato ittico.

        Un emissario biancoverde era in tribuna all'Adriatico già prima di Natale. La società ha risposto che sotto il milione di euro non si siede nemmeno. In entrata, intanto, resta vivo l'interesse per Gaetano Scognamillo Russo, esperto mediano del Picerno, che darebbe centimetri a un reparto leggerino.
    - id: b
      date: 2024-01-11T10:10:00Z
      outlet: TuttoC
      language: it
      text: |
        Pescara, Il Centro: "Sirene svizzere per Di Marcantonio". Il San Gallo ha chiesto informazioni sull'attaccante, i biancazzurri lo valutano un milione.
    - id: c
      date: 2024-01-12T14:20:00Z
      outlet: St. Galler Tagblatt
      language: de
      text: |
        Ein Stürmer aus der Serie C? Was am Gerücht um Di Marcantonio dran ist

        Während der FC St.Gallen im Trainingslager in Spanien schwitzt, wird in den Abruzzen über ihn geschrieben. Gemäss der Regionalzeitung «Il Centro» haben sich die Ostschweizer bei Pescara nach Loris Di Marcantonio erkundigt. Der 22-Jährige hat in der dritthöchsten italienischen Liga elf Tore erzielt und soll eine Million Euro kosten, umgerechnet rund 930'000 Franken.

        Ins Beuteschema würde er passen: jung, laufstark, unangenehm im Pressing. Der Preis hingegen wäre für St.Galler Verhältnisse stattlich. Der Klub hält auf Anfrage wie üblich fest, dass er sich zu Namen nicht äussere. Eigene Hinweise auf den Transfer hat diese Zeitung nicht. Die Rückrunde beginnt für die Espen in gut einer Woche mit dem Heimspiel gegen Lugano.
    - id: d
      date: 2024-01-19T16:50:00Z
      outlet: TuttoBari
      language: it
      text: |
        ESCLUSIVA - Bari, offerti 700mila euro al Pescara per Di Marcantonio

        Il Bari prova a inserirsi per uno dei migliori giovani della terza serie. Secondo quanto appreso dalla nostra redazione, ieri sera i biancorossi hanno presentato al Pescara un'offerta da 700mila euro per Loris Di Marcantonio, con l'aggiunta di una percentuale sulla futura rivendita. La risposta degli abruzzesi è attesa per l'inizio della prossima settimana.

        I galletti hanno uno degli attacchi meno prolifici della parte sinistra della classifica e cercano una punta che possa essere anche un investimento. Sul classe 2001, stando a Il Centro, si era mosso nei giorni scorsi pure il San Gallo. Il ragazzo è legato al club adriatico fino al 2026 e domenica dovrebbe essere regolarmente in campo.
    - id: e
      date: 2024-01-23T13:05:00Z
      outlet: Rete8
      language: it
      text: |
        Pescara, respinta l'offerta del Bari per Di Marcantonio

        La risposta è arrivata stamattina ed è un no. Il Pescara ha rifiutato i 700mila euro proposti dal Bari per Loris Di Marcantonio, come è in grado di riferire la redazione sportiva di Rete8. La distanza dalla richiesta è stata giudicata eccessiva, e non è piaciuto nemmeno il pagamento in tre anni.

        L'attaccante ha saputo tutto al termine dell'allenamento al Delfino Training Center e ha lasciato il campo senza parlare, fermandosi soltanto per qualche foto con i bambini della scuola calcio. Domenica ha realizzato il dodicesimo centro stagionale, festeggiato sotto la Nord. Dell'argomento si discuterà questa sera alle 21 nella nostra trasmissione, con ospiti in studio e le telefonate dei tifosi.
    - id: f
      date: 2024-01-24T09:00:00Z
      outlet: 4-4-2.com
      language: de
      text: |
        Konkurrent des FC St. Gallen blitzt bei Di Marcantonio ab

        Pescara bleibt im Poker um Loris Di Marcantonio hart. Wie das Portal «TuttoC» unter Berufung auf den Lokalsender «Rete8» schreibt, hat der Drittligist ein Angebot des SSC Bari über 700'000 Euro abgelehnt. Die Abruzzesen verlangen für ihren Topskorer weiterhin eine Million.

        Das dürfte man auch in der Ostschweiz registriert haben. Der FC St. Gallen hatte laut «Il Centro» vor rund zwei Wochen wegen des Mittelstürmers angefragt, seither ist es um diese Spur ruhig. Di Marcantonio steht bei zwölf Saisontoren und besitzt einen Vertrag bis 2026. Etwas Zeit bliebe den Espen noch: In der Schweiz ist das Transferfenster bis Mitte Februar geöffnet, zwei Wochen länger als in Italien.
  rumours:
    - {kind: move, person: Loris Di Marcantonio, club: St. Gallen, window: 2024-winter, texts: [a, b, c, d, f], origins: [Il Centro], from: Pescara, stage: talks, status: open}
    - {kind: move, person: Loris Di Marcantonio, club: Bari, window: 2024-winter, texts: [d, e, f], origins: [TuttoBari, Rete8], from: Pescara, stage: rejected, status: "off", fee: 700000 EUR}
    - {kind: move, person: Gaetano Scognamillo Russo, club: Pescara, window: 2024-winter, texts: [a], origins: [Il Centro], from: Picerno, stage: interest, status: open}

- id: south-karabulak
  texts:
    - id: a
      date: 2024-08-12T10:15:00Z
      outlet: LIGABlatt
      language: de
      text: |
        Beşiktaş nimmt Kontakt zu Augsburgs Karabulak auf

        Auf der Suche nach Spielern mit türkischem Pass ist Beşiktaş offenbar in der Bundesliga fündig geworden. Wie die Sportzeitung „Fanatik“ berichtet, haben die „Schwarzen Adler“ Gespräche mit dem FC Augsburg über Emirhan Karabulak aufgenommen. Der 24-jährige Achter wurde in Ulm geboren, läuft seit dem vergangenen Herbst aber für die Türkei auf und würde somit keinen Ausländerplatz belegen.

        Dem Bericht zufolge rufen die Fuggerstädter sieben Millionen Euro auf. Karabulak kam in der abgelaufenen Saison auf 26 Einsätze, stand allerdings nur elfmal in der Startelf. Sein Vater ist bekennender Beşiktaş-Anhänger, was in Istanbul selbstverständlich längst als Argument gehandelt wird. Der Pokalsieger ist am Wochenende mit einem Sieg in Samsun in die Liga gestartet.
    - id: b
      date: 2024-08-13T08:50:00Z
      outlet: Get German Football News
      language: en
      text: |
        Beşiktaş in talks for Augsburg's Emirhan Karabulak

        Beşiktaş have approached Augsburg about midfielder Emirhan Karabulak, according to Turkish newspaper Fanatik (via LIGABlatt). The Bavarian side are said to value the 24-year-old at €7m.

        Karabulak represented Germany up to under-20 level before switching allegiance last year, and has since won four caps for Turkey. His nationality is a large part of the appeal, with Süper Lig clubs restricted in the number of foreigners they can register.

        He joined Augsburg from Heidenheim in 2021 and is under contract until 2026, but has never quite nailed down a starting place. The Fuggerstädter begin their season in the DFB-Pokal on Sunday before hosting Werder Bremen on the opening weekend of the Bundesliga.
    - id: c
      date: 2024-08-20T17:30:00Z
      outlet: kicker
      language: de
      text: |
        Besiktas bietet für Karabulak - auch Straßburg schaut hin

        Beim FC Augsburg ist am Montag ein schriftliches Angebot für Emirhan Karabulak eingegangen. Nach kicker-Informationen bietet Besiktas 4,5 Millionen Euro für den Mittelfeldspieler. Entschieden ist nichts, die Verantwortlichen wollen zunächst den Ligastart abwarten und sich dann mit dem Profi zusammensetzen.

        Die Istanbuler sind nicht der einzige Interessent. Auch Racing Straßburg beschäftigt sich mit dem türkischen Nationalspieler, ist beim FCA bisher aber nicht vorstellig geworden. Karabulak selbst gab sich nach dem Pokalspiel wortkarg: "Ich lese das alles gar nicht, das macht mein Bruder für mich."

        Klarheit herrscht derweil bei Torhüter Korbinian Aumüller. Das 20 Jahre alte Eigengewächs hat seinen Vertrag in Augsburg am Dienstag bis 2028 verlängert, wie der Klub mitteilte.
    - id: d
      date: 2024-08-21T07:40:00Z
      outlet: Alsa'Sports
      language: fr
      text: |
        Mercato : le Racing suivrait un international turc d'Augsbourg

        Un joueur de plus de 22 ans dans le viseur du Racing, voilà qui mérite d'être signalé. D'après le très sérieux magazine allemand Kicker, Strasbourg s'intéresse à Emirhan Karabulak, milieu relayeur du FC Augsbourg. Le club alsacien n'aurait toutefois pas encore pris contact avec son homologue bavarois.

        Il a donc un train de retard sur Besiktas qui, toujours selon nos confrères, a déposé lundi une offre de 4,5 millions d'euros. Âgé de 24 ans, Karabulak compte 74 matchs de Bundesliga et quatre sélections. Son volume de course ne serait pas de trop dans un effectif qui a aligné à Montpellier l'un des onze les plus jeunes de l'histoire du championnat. Le marché ferme le 30 août à 23 heures.
    - id: e
      date: 2024-08-22T12:00:00Z
      outlet: Les Dernières Nouvelles d'Alsace
      language: fr
      text: |
        Racing : Karabulak n'est pas une piste

        Le nom circule depuis deux jours, à la suite d'un article de Kicker. Renseignements pris auprès du club, le Racing ne s'intéresse pas à Emirhan Karabulak, le milieu d'Augsbourg. « Il n'a jamais figuré sur nos listes », assure-t-on à la Meinau, où l'on soupçonne un intermédiaire d'avoir voulu faire monter les prix.

        Les dirigeants strasbourgeois concentrent leurs efforts sur le couloir gauche. Ils négocient avec le club suédois de Hammarby pour le latéral Melker Sjöstrand, 19 ans, qu'ils espèrent attirer avant la clôture. Sur le terrain, la séance de ce jeudi s'est déroulée à huis clos, à trois jours de la réception de Rennes dans un stade toujours en travaux et déjà à guichets fermés.
    - id: f
      date: 2024-08-29T09:30:00Z
      outlet: Türkiye Futbol News
      language: en
      text: |
        Besiktas still waiting on Karabulak. Ten days after the €4.5m offer reported by Kicker, Augsburg have given no answer on the Turkey midfielder.
    - id: g
      date: 2024-09-16T08:00:00Z
      outlet: Augsburger Allgemeine
      language: de
      text: |
        Der Mann, der schon fast weg war: Karabulak glänzt gegen St. Pauli

        Zwei Vorlagen, zwölf Kilometer, Sprechchöre von der Ulrich-Biesinger-Tribüne: Emirhan Karabulak hat am Sonntag sein wohl bestes Spiel für den FC Augsburg gemacht. Dabei hätte er es beinahe gar nicht bestritten. Wie unsere Redaktion erfuhr, verhandelte Besiktas Istanbul noch bis Freitag, dem letzten Tag der türkischen Wechselfrist, mit dem FCA. Dann zogen die Türken ihr Angebot über 4,5 Millionen Euro zurück, weil sie die geforderte Bankbürgschaft nicht beibringen konnten. Der Transfer war geplatzt.

        „Es waren komische Wochen, mein Koffer stand im Flur“, erzählte der 24-Jährige in der Mixed Zone. Enttäuscht sei vor allem sein Vater gewesen. „Aber der saß heute auf der Tribüne und hat am lautesten geschrien.“ Am Freitag kommt Mainz.
  rumours:
    - {kind: move, person: Emirhan Karabulak, club: Beşiktaş, window: 2024-summer, texts: [a, b, c, d, f, g], origins: [Fanatik, kicker, Augsburger Allgemeine], from: Augsburg, stage: withdrawn, status: "off", fee: 4500000 EUR}
    - {kind: move, person: Emirhan Karabulak, club: Strasbourg, window: 2024-summer, texts: [c, d, e], origins: [kicker], from: Augsburg, stage: denied, status: "off"}
    - {kind: stay, person: Korbinian Aumüller, club: Augsburg, window: 2024-summer, texts: [c], origins: [FC Augsburg], stage: done, status: done}
    - {kind: move, person: Melker Sjöstrand, club: Strasbourg, window: 2024-summer, texts: [e], origins: ["Les Dernières Nouvelles d'Alsace"], from: Hammarby, stage: talks, status: closed}

- id: south-mbarga
  texts:
    - id: a
      date: 2025-08-04T18:10:00Z
      outlet: La Dépêche du Midi
      language: fr
      text: |
        TFC : une offre de 15 millions d'euros de Crystal Palace refusée pour Mbarga-Essono

        Les Anglais ont tiré les premiers, et ils ont manqué la cible. Selon nos informations, le Toulouse FC a repoussé ce week-end une proposition de 15 millions d'euros de Crystal Palace pour son défenseur central Yanis Mbarga-Essono. Les dirigeants n'ont même pas formulé de contre-proposition.

        À 21 ans, le Pitchoun s'est imposé comme le patron de l'arrière-garde. Son contrat court jusqu'en 2028 et les algorithmes de la maison le situent bien plus haut. Le natif de Colomiers a joué une heure samedi en amical, sans rien laisser paraître. « Il est comme d'habitude, premier arrivé et dernier parti », témoigne un membre du staff. Les Violets ouvrent leur saison le 16 août à Nice.
    - id: b
      date: 2025-08-05T08:20:00Z
      outlet: Sport Witness
      language: en
      text: |
        Crystal Palace see €15m bid knocked back – French club didn't even bother with a counter

        Crystal Palace have been fairly quiet this summer, but it seems that is not for want of trying. La Dépêche du Midi report that the Eagles had a €15m (£13m) offer for Toulouse centre-back Yanis Mbarga-Essono rejected over the weekend.

        The regional newspaper, which tends to be well informed on the Ligue 1 side, says there was no counter-proposal, which we would take as a sign of how far apart the clubs are. The 21-year-old is tied down until 2028.

        Several English sites have already presented this as Palace 'closing in'. That is not what the original article says, and there is nothing in it about a second attempt either.
    - id: c
      date: 2025-08-08T10:00:00Z
      outlet: FcInterNews
      language: it
      text: |
        CdS - Difesa, l'Inter osserva Mbarga-Essono del Tolosa

        Ringiovanire il pacchetto arretrato resta una delle indicazioni della proprietà, e il Corriere dello Sport aggiunge oggi un nome all'elenco. Si tratta di Yanis Mbarga-Essono, centrale del Tolosa e dell'Under 21 francese, che gli scout nerazzurri seguono dalla scorsa primavera. Per ora, sottolinea il quotidiano romano, non si è andati oltre le relazioni, tutte molto positive.

        Il prezzo del resto è già lievitato: in Francia La Dépêche du Midi ha raccontato di 15 milioni del Crystal Palace rispediti al mittente. In viale della Liberazione la precedenza va all'attacco, e soltanto nella seconda metà di agosto si capirà quanto sarà rimasto in cassa. Stasera intanto amichevole a Montecarlo, calcio d'inizio alle 20.
    - id: d
      date: 2025-08-19T20:45:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Crystal Palace agree deal for Toulouse defender Yanis Mbarga-Essono

        Crystal Palace have reached an agreement with Toulouse to sign Yanis Mbarga-Essono for €21million (£18.1m) plus €3m in potential add-ons.

        The move looked to be over when an opening bid was turned down at the start of the month, but talks resumed on Friday and a compromise was found on Tuesday, according to sources briefed on the negotiations, who spoke anonymously to protect relationships. Personal terms on a five-year contract are in place and the 21-year-old has permission to travel to London for a medical on Thursday.

        Mbarga-Essono has made 61 senior appearances for his boyhood club and is comfortable on either side of a back three. He will not be registered in time for this week's Conference League play-off first leg.
    - id: e
      date: 2025-08-19T21:30:00Z
      outlet: LesViolets.com
      language: fr
      text: |
        Cette fois, c'est la bonne : accord entre le TFC et Crystal Palace pour Mbarga-Essono

        On pensait le dossier refermé, il ne l'était pas. David Ornstein, journaliste de The Athletic qui se trompe rarement, annonce ce mardi soir un accord entre Toulouse et Crystal Palace pour Yanis Mbarga-Essono. Montant de l'opération : 21 millions d'euros, auxquels pourront s'ajouter 3 millions de bonus. La visite médicale est programmée jeudi à Londres.

        C'est six millions de mieux que la première offre, dont La Dépêche avait révélé le refus. Le défenseur deviendrait l'une des plus grosses ventes de l'histoire du club.

        Pour le remplacer, L'Équipe croit savoir que le Téfécé s'est renseigné auprès du Slovan Bratislava sur Matúš Hrivnák, gaucher slovaque de 22 ans. Il reste moins de deux semaines.
    - id: f
      date: 2025-08-20T06:30:00Z
      outlet: The Sun
      language: en
      text: |
        EAGLE HAS LANDED Palace SIGN £21m French man-mountain in huge snub to Inter Milan

        CRYSTAL PALACE have won the race for Toulouse giant Yanis Mbarga-Essono - and fans are already calling it the bargain of the summer.

        The FA Cup winners have struck a deal worth up to £21MILLION with bonuses for the 6ft 4in stopper, according to The Athletic. He is due in South London tomorrow for a medical.

        It is a bitter blow for Champions League finalists Inter, who were reported in Italy to be watching him.

        And supporters could not contain themselves. One wrote: "We are winning the lot." Another added: "Never seen him play, already love him." A third joked: "Pray for whoever prints the shirts."
    - id: g
      date: 2025-08-22T16:05:00Z
      outlet: France Bleu Occitanie
      language: fr
      text: |
        Yanis Mbarga-Essono quitte officiellement le TFC pour Crystal Palace

        La page est tournée. Le Toulouse FC a officialisé ce vendredi, dans un communiqué, le transfert de Yanis Mbarga-Essono à Crystal Palace, où le défenseur a signé jusqu'en 2030. Le club ne dévoile pas le montant, estimé à 21 millions d'euros hors bonus par The Athletic.

        Arrivé à l'âge de neuf ans, le Columérin a publié une vidéo tournée sur le terrain de ses débuts. « Je pars avec l'accent, et je compte bien le garder », y lance-t-il. Son premier club, l'US Colomiers, touchera une petite part de la somme au titre de la formation, de quoi refaire ses vestiaires. Le joueur viendra saluer le Stadium dimanche, avant le coup d'envoi du match contre Brest, à vivre en intégralité sur notre antenne.
  rumours:
    - {kind: move, person: Yanis Mbarga-Essono, club: Crystal Palace, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [La Dépêche du Midi, David Ornstein / The Athletic, Toulouse FC], from: Toulouse, stage: done, status: done, fee: 21000000 EUR}
    - {kind: move, person: Yanis Mbarga-Essono, club: Inter Milan, window: 2025-summer, texts: [c, f], origins: [Corriere dello Sport], from: Toulouse, stage: interest, status: elsewhere}
    - {kind: move, person: Matúš Hrivnák, club: Toulouse, window: 2025-summer, texts: [e], origins: ["L'Équipe"], from: Slovan Bratislava, stage: talks, status: open}

- id: south-bertolaccini
  texts:
    - id: a
      date: 2026-01-07T15:30:00Z
      outlet: TyC Sports
      author: César Luis Merlo
      language: es
      text: |
        Fiorentina inició gestiones por Thiago Bertolaccini, la joya de Lanús

        El campeón de la Sudamericana puede perder a su figura en plena pretemporada. Fiorentina se comunicó en las últimas horas con la dirigencia de Lanús para conocer las condiciones por Thiago Bertolaccini, según pudo averiguar TyC Sports. Todavía no hubo oferta formal, pero las charlas van a continuar durante la semana.

        El enganche de 20 años, que metió ocho goles y dio once asistencias en 2025, tiene una cláusula de rescisión de 15 millones de dólares y contrato hasta diciembre de 2028. Además, está tramitando la ciudadanía italiana por un bisabuelo nacido en Lucca. En el Granate no quieren saber nada con negociar a las apuradas, con la Recopa frente a Flamengo a la vuelta de la esquina.
    - id: b
      date: 2026-01-07T18:10:00Z
      outlet: Firenze Viola
      language: it
      text: |
        Dall'Argentina: contatti Fiorentina-Lanus per il trequartista Bertolaccini

        Torna a scaldarsi l'asse tra Firenze e Buenos Aires. Secondo César Luis Merlo, esperto di mercato di TyC Sports, la Fiorentina ha chiamato il Lanus per conoscere le condizioni di Thiago Bertolaccini, fantasista classe 2005 tra i protagonisti dell'ultima Copa Sudamericana. Non c'è ancora un'offerta, e sul ragazzo pende una clausola da 15 milioni di dollari, poco meno di 13 milioni di euro.

        Mancino, brevilineo, origini lucchesi: in patria lo chiamano "el Tano". Resta da capire se un ventenne alla prima esperienza europea sia ciò che serve a una squadra invischiata nella lotta per non retrocedere. Il passaporto comunitario, dettaglio non secondario, non è ancora pronto. Dal Viola Park per adesso nessun commento.
    - id: c
      date: 2026-01-12T06:00:00Z
      outlet: La Nazione
      language: it
      text: |
        Viola, missione a Buenos Aires per Bertolaccini. E Kovačec saluta

        Un uomo della Fiorentina è da sabato in Argentina. Lo abbiamo verificato: ha già visto due volte il padre di Thiago Bertolaccini e oggi sarà nella sede del Lanus, per capire se esistano margini per scendere sotto la clausola. Si tratta, insomma, anche se la società non vuole andare oltre il 20 del mese prima di decidere.

        Molto più avanti è la prima cessione dell'inverno. Lovro Kovačec, appena 140 minuti in campionato, è a un passo dall'Aek Atene: prestito fino a giugno, restano da limare i dettagli sulla divisione dello stipendio. L'ala croata, arrivata un anno e mezzo fa dal Rijeka tra molte aspettative, ieri non è stata nemmeno convocata per la gara con il Milan.
    - id: d
      date: 2026-01-13T13:45:00Z
      outlet: Olé
      language: es
      text: |
        ¿Se lo llevan? Un emisario de la Fiore vino por el Tano

        En el Sur hay ruido. El diario La Nazione, de Florencia, contó que un enviado de la Fiorentina está en el país, que ya se juntó con el papá de Thiago Bertolaccini y que negocia con Lanús para pagar menos que la cláusula. El primer llamado, como había informado TyC Sports, fue la semana pasada.

        ¿Y el pibe? Se entrena como si nada y ayer hizo dos goles en la práctica. "Yo tomo mate con mi vieja y me entero por ustedes", tiró a la salida del Polideportivo.

        Ojo, que no es el único que lo mira: Olé supo que el Porto también lo tiene en carpeta, aunque por ahora los portugueses no levantaron el teléfono.
    - id: e
      date: 2026-01-14T09:20:00Z
      outlet: A Bola
      language: pt
      text: |
        Argentinos colocam Bertolaccini no radar do FC Porto

        O FC Porto tem referenciado Thiago Bertolaccini, médio ofensivo de 20 anos do Lanús, avança o diário argentino Olé. A mesma publicação ressalva que os dragões não fizeram, até ao momento, qualquer contacto pelo esquerdino, blindado por uma cláusula de 15 milhões de dólares (12,9 milhões de euros).

        Mais adiantada está a Fiorentina, que, de acordo com o jornal italiano La Nazione, tem um emissário em Buenos Aires a negociar com o clube. Bertolaccini foi eleito a revelação da última Taça Sul-Americana e terminou o ano com oito golos e onze assistências. O mercado argentino tem boa memória no Dragão, mas em janeiro é habitual surgirem dezenas de nomes associados aos azuis e brancos.
    - id: f
      date: 2026-01-21T12:30:00Z
      outlet: Labaro Viola
      language: it
      text: |
        Che fine ha fatto Bertolaccini? Facciamo ordine tra le voci

        In tanti ce lo chiedete, e allora ricapitoliamo. Il 7 gennaio TyC Sports rivela i contatti tra la Fiorentina e il Lanus per Thiago Bertolaccini. Cinque giorni dopo La Nazione racconta del viaggio di un emissario viola. Poi Olé tira in ballo il Porto, notizia che dal Portogallo è rimbalzata in Italia come se fosse nuova. Da allora, nessun aggiornamento: chi scrive di visite mediche già prenotate non cita una sola fonte.

        L'unica certezza di giornata riguarda Lovro Kovacec, che è ufficialmente un giocatore dell'AEK Atene. Il club greco ha annunciato stamattina l'arrivo del croato in prestito dalla Fiorentina fino al 30 giugno, con tanto di foto sotto l'aquila bicipite dello stadio.
    - id: g
      date: 2026-02-04
      outlet: Fortaleza Granate
      language: es
      text: |
        Cerró el mercado en Italia y en Portugal. Pasó el libro de pases europeo sin novedades por Thiago Bertolaccini, por quien Fiorentina había iniciado gestiones en enero, según informó TyC Sports. El Tano practicó hoy con los titulares.
  rumours:
    - {kind: move, person: Thiago Bertolaccini, club: Fiorentina, window: 2026-winter, texts: [a, b, c, d, e, f, g], origins: [César Luis Merlo / TyC Sports, La Nazione], from: Lanús, stage: talks, status: closed}
    - {kind: move, person: Thiago Bertolaccini, club: Porto, window: 2026-winter, texts: [d, e, f], origins: [Olé], from: Lanús, stage: interest, status: closed}
    - {kind: move, person: Lovro Kovačec, club: AEK Athens, window: 2026-winter, texts: [c, f], origins: [La Nazione, AEK Athens], from: Fiorentina, stage: done, status: done}

- id: south-sagnane
  texts:
    - id: a
      date: 2023-07-10T17:00:00Z
      outlet: Le Télégramme
      language: fr
      text: |
        En Avant Guingamp. Trabzonspor offre 2,5 millions d'euros pour Pape Sagnane

        Meilleur buteur guingampais la saison passée avec quinze réalisations, Pape Sagnane ne sera peut-être pas du voyage à Annecy pour l'ouverture du championnat. Selon nos informations, Trabzonspor a fait parvenir vendredi à En Avant une offre de 2,5 millions d'euros pour l'attaquant sénégalais de 25 ans. Le club costarmoricain l'étudie.

        Recruté pour une bouchée de pain à Cholet, en National, il y a deux ans, Sagnane est sous contrat jusqu'en 2025. Le champion de Turquie 2022 lui propose de multiplier son salaire par cinq. Difficile, dans ces conditions, de lui en vouloir d'avoir la tête ailleurs. Il a néanmoins participé ce lundi à la première séance du stage, à Dinard, sous une pluie battante.
    - id: b
      date: 2023-07-11T09:30:00Z
      outlet: Wiwsport
      language: fr
      text: |
        Mercato : la Turquie fait les yeux doux à Pape Sagnane

        Un Lion de plus en Süper Lig ? D'après les informations du quotidien breton Le Télégramme, Trabzonspor a proposé 2,5 millions d'euros, soit environ 1,6 milliard de francs CFA, à Guingamp pour s'attacher les services de Pape Sagnane. Le pensionnaire de Ligue 2 n'a pas encore donné sa réponse.

        Natif de Kaolack et formé à Diambars, l'avant-centre a connu un parcours sinueux, fait d'essais infructueux et de deux saisons dans les divisions amateurs françaises, avant d'exploser dans les Côtes-d'Armor. Il n'a encore jamais été appelé en équipe nationale. À six mois de la CAN en Côte d'Ivoire, un championnat plus exposé pourrait l'aider à se rapprocher de la Tanière.
    - id: c
      date: 2023-07-16T19:15:00Z
      outlet: Black Sea Storm
      language: en
      text: |
        Sagnane deal agreed, striker due in Trabzon on Monday

        Trabzonspor have their number nine. Local news site 61saat reports that the club reached full agreement with Guingamp and with Pape Sagnane on Sunday afternoon, after raising the fee to €3m. The Senegalese forward will fly in tomorrow and undergo his medical on Tuesday before joining the squad's camp in Slovenia.

        Nothing has been sent to the stock exchange yet, so the usual caution applies, but 61saat are seldom wrong about arrivals at the airport. Sagnane scored 15 goals in the French second division last season, six of them with his head.

        The Claret-Blues are not finished there. Fotomaç claim that they are also interested in Atromitos left-back Charalampos Vrettakos, who impressed in Greece last term.
    - id: d
      date: 2023-07-17T07:50:00Z
      outlet: MaLigue2
      language: fr
      text: |
        Guingamp – Accord annoncé en Turquie pour Sagnane

        Le feuilleton n'aura duré qu'une semaine. Le média turc 61saat, proche de Trabzonspor, affirme qu'un accord total a été trouvé dimanche pour le transfert de Pape Sagnane. L'En Avant Guingamp percevrait finalement 3 millions d'euros, un peu plus que la première proposition dévoilée par Le Télégramme. L'attaquant est attendu ce lundi sur les bords de la mer Noire pour passer les examens médicaux d'usage.

        Après les départs déjà enregistrés ailleurs, c'est donc un nouveau membre du top 5 des buteurs de la saison écoulée qui s'apprête à quitter notre championnat. Pour l'EAG, sixième en juin, la somme est bienvenue, mais il ne reste que dix-neuf jours avant la première journée pour repenser l'attaque.
    - id: e
      date: 2023-07-19T15:25:00Z
      outlet: Ouest-France
      language: fr
      text: |
        EA Guingamp. Le transfert de Pape Sagnane à Trabzonspor capote après la visite médicale

        Il avait été accueilli lundi soir par des fumigènes, une écharpe autour du cou. Pape Sagnane reprendra pourtant l'avion jeudi dans l'autre sens. Selon nos informations, Trabzonspor a renoncé ce mercredi à recruter l'attaquant guingampais, ses médecins ayant émis des réserves sur un genou gauche opéré en 2019.

        En Bretagne, on tombe des nues. « Il a joué 72 matchs en deux ans sans manquer un entraînement », s'agace un dirigeant, qui se demande si les Turcs n'ont pas simplement changé d'avis. Les 3 millions d'euros attendus s'envolent, et avec eux une partie des projets de l'été. Le joueur, très affecté, bénéficiera de quelques jours de repos avant de retrouver ses partenaires.
    - id: f
      date: 2023-07-20T08:00:00Z
      outlet: Africa Top Sports
      language: fr
      text: |
        Pape Sagnane à Trabzonspor, c'est bouclé

        Le Sénégalais Pape Sagnane va découvrir un nouveau championnat. Selon la presse turque, Guingamp et Trabzonspor sont tombés d'accord sur un transfert de 3 millions d'euros. Il ne manque plus que la visite médicale pour l'attaquant de 25 ans, auteur de quinze buts en Ligue 2.
    - id: g
      date: 2023-07-20T11:40:00Z
      outlet: Daily Sabah
      language: en
      text: |
        Trabzonspor pull out of Sagnane deal over knee concerns

        Trabzonspor have abandoned the signing of Guingamp striker Pape Sagnane after his medical raised questions about an old knee injury, French daily Ouest-France reported Wednesday.

        The 25-year-old had been greeted by hundreds of supporters when he landed in the Black Sea city on Monday, with a 3 million euro ($3.4 million) transfer seen as a formality. An unnamed Guingamp official quoted by the newspaper disputed the findings, pointing out that the player had appeared in 72 matches over two seasons.

        The setback leaves the 2022 champions short of forwards three weeks before the Süper Lig begins. They finished a disappointing sixth last season and will not play in Europe.
  rumours:
    - {kind: move, person: Pape Sagnane, club: Trabzonspor, window: 2023-summer, texts: [a, b, c, d, e, f, g], origins: [Le Télégramme, 61saat, Ouest-France], from: Guingamp, stage: withdrawn, status: "off", fee: 3000000 EUR}
    - {kind: move, person: Charalampos Vrettakos, club: Trabzonspor, window: 2023-summer, texts: [c], origins: [Fotomaç], from: Atromitos, stage: interest, status: open}

- id: south-valcarcel
  texts:
    - id: a
      date: 2024-04-16T05:50:00Z
      outlet: Il Messaggero
      language: it
      text: |
        Lazio, strappo Valcárcel: ha chiesto di andare via a giugno

        Cinque anni d'amore e di bronci sono arrivati al capolinea. Ieri mattina Íñigo Valcárcel è salito negli uffici di Formello e ha comunicato alla società che a fine stagione vuole lasciare la Lazio. Nessuna scenata, stavolta: il regista spagnolo, 31 anni, si sente alla fine di un ciclo e non ha digerito le tre panchine consecutive, derby compreso.

        Non ha indicato destinazioni e giura di non avere accordi con nessuno. Il contratto però scade nel 2026 e il presidente non ha alcuna intenzione di liberarlo gratis: per il cartellino pretende dieci milioni. Lo spogliatoio sapeva da giorni. Restano sei giornate e una semifinale di Coppa Italia da giocare, e il timore è che il caso avveleni un finale già complicato.
    - id: b
      date: 2024-04-16T09:05:00Z
      outlet: La Lazio Siamo Noi
      language: it
      text: |
        RASSEGNA - Valcarcel vuole l'addio: il retroscena dell'incontro a Formello

        Risveglio amaro per i tifosi biancocelesti. Come rivela l'edizione odierna de Il Messaggero, Inigo Valcarcel ha chiesto alla società di essere ceduto al termine della stagione. Il colloquio sarebbe avvenuto ieri, con toni pacati, e alla base ci sarebbero le recenti esclusioni e la sensazione di aver dato tutto.

        Il quotidiano non fa nomi di possibili acquirenti e fissa in dieci milioni la richiesta del club. Arrivato nella Capitale nel 2019, il Professore ha messo insieme 198 presenze, 24 gol e 47 assist. Nelle radio romane non si parla d'altro, con gli ascoltatori divisi tra chi lo ringrazia e chi gli rimprovera la scelta del momento. Oggi alle 15 la ripresa degli allenamenti.
    - id: c
      date: 2024-04-17T11:30:00Z
      outlet: AS
      language: es
      text: |
        Valcárcel se cansa de Roma

        Íñigo Valcárcel quiere marcharse del Lazio este verano. Lo cuenta Il Messaggero, que asegura que el centrocampista asturiano ya se lo ha trasladado a los dirigentes después de encadenar tres suplencias. Tiene contrato hasta 2026 y el club, famoso por no regalar nada, pide diez millones.

        Sería el final de una de las aventuras más fructíferas de un español en la Serie A reciente. Valcárcel salió de Mareo con 19 años, dio tumbos por Segunda y encontró en el Olímpico el reconocimiento que aquí se le negó: dos veces máximo asistente de su equipo y un solo partido con la Selección. En Italia nadie se atreve todavía a señalar un destino. Su agencia, consultada por este periódico, prefirió guardar silencio.
    - id: d
      date: 2024-05-09T21:00:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Betis pregunta por Íñigo Valcárcel

        La dirección deportiva verdiblanca vuelve a rastrear el mercado de los veteranos con talento, que tan buen resultado le ha dado. Según ha podido confirmar ESTADIO Deportivo, el Real Betis contactó la semana pasada con los agentes de Íñigo Valcárcel, mediocentro de la Lazio, para conocer sus pretensiones de cara a la próxima temporada.

        La respuesta fue receptiva, pero en Heliópolis son conscientes de que los números, hoy por hoy, no salen. El gijonés percibe cerca de tres millones netos y el margen salarial dependerá de la clasificación europea. Con el club romano aún no se ha hablado. A su favor juega que su mujer es de Dos Hermanas y que la familia veranea cada año en la costa gaditana.
    - id: e
      date: 2024-05-14T16:40:00Z
      outlet: Coluna do Fla
      language: pt
      text: |
        Meia espanhol da Lazio é oferecido ao Flamengo, diz jornalista

        A janela do meio do ano só abre em julho, mas os bastidores do Ninho do Urubu já estão agitados. O meio-campista Íñigo Valcárcel, da Lazio, foi oferecido ao Flamengo por intermediários nos últimos dias. A informação é do jornalista Venê Casagrande, que acrescenta que o departamento de futebol ficou de avaliar o nome.

        Aos 31 anos, o espanhol é conhecido pela bola parada e pelo passe longo. Os italianos pedem 10 milhões de euros (R$ 55,6 milhões). O Mengão teria concorrência: de acordo com o Estadio Deportivo, de Sevilha, o Betis já procurou os empresários do atleta. Enquanto isso, o elenco se prepara para encarar o Bolívar, nesta quarta-feira (15), no Maracanã, pela Libertadores.
    - id: f
      date: 2024-05-15T08:45:00Z
      outlet: Cittaceleste
      language: it
      text: |
        Valcarcel tra Siviglia e Rio: cosa filtra dall'estero

        Si comincia a delineare la geografia del futuro di Inigo Valcarcel. In Spagna Estadio Deportivo ha scritto di un contatto tra il Betis e gli agenti del centrocampista, frenato per ora dall'ingaggio. Dal Brasile, invece, il portale Coluna do Fla rilancia un'indiscrezione del giornalista Venê Casagrande, secondo cui il numero 10 sarebbe stato proposto al Flamengo.

        A Formello di offerte non ne sono arrivate, ma la Lazio pensa comunque all'erede. Stando al Corriere dello Sport il profilo più gradito è quello di Anestis Moutafidis, ventitreenne del PAOK in corsa per il titolo greco, visionato anche domenica scorsa. Tecnica, personalità e uno stipendio in linea con i nuovi parametri voluti dalla presidenza.
  rumours:
    - {kind: exit, person: Íñigo Valcárcel, club: Lazio, window: 2024-summer, texts: [a, b, c], origins: [Il Messaggero], stage: interest, status: open}
    - {kind: move, person: Íñigo Valcárcel, club: Real Betis, window: 2024-summer, texts: [d, e, f], origins: [Estadio Deportivo], from: Lazio, stage: talks, status: open}
    - {kind: move, person: Íñigo Valcárcel, club: Flamengo, window: 2024-summer, texts: [e, f], origins: [Venê Casagrande], from: Lazio, stage: talks, status: open}
    - {kind: move, person: Anestis Moutafidis, club: Lazio, window: 2024-summer, texts: [f], origins: [Corriere dello Sport], from: PAOK, stage: interest, status: open}

- id: south-tessarolo
  texts:
    - id: a
      date: 2026-04-21T05:30:00Z
      outlet: Nice-Matin
      language: fr
      text: |
        L'OGC Nice discute avec la Juventus pour garder Tessarolo

        Prêté sans option d'achat l'été dernier, Gianmaria Tessarolo est l'une des rares satisfactions de la saison niçoise. Le Gym l'a bien compris : selon nos informations, ses dirigeants se sont rendus jeudi à Turin pour ouvrir des négociations avec la Juventus en vue d'un transfert définitif du piston gauche de 22 ans.

        Les Italiens réclament 12 millions d'euros, une somme que le club azuréen ne peut envisager sans vendre. Le joueur, installé à Villefranche et déjà très à l'aise en français, ne cache pas qu'il se plaît ici. « Mes parents viennent en voiture le dimanche, j'ai la mer et je joue. Que demander de plus ? », souriait-il récemment. Il totalise 34 apparitions et six passes décisives sous le maillot rouge et noir.
    - id: b
      date: 2026-04-21T10:20:00Z
      outlet: JuventusNews24
      language: it
      text: |
        Tessarolo Juve, il Nizza vuole comprarlo: c'è già stato un incontro. La cifra

        Può arrivare dalla Costa Azzurra la prima plusvalenza dell'estate bianconera. Secondo quanto riferito da Nice-Matin, i dirigenti del Nizza sono stati giovedì alla Continassa per trattare l'acquisto a titolo definitivo di Gianmaria Tessarolo, che in Francia sta giocando in prestito secco.

        La Juventus avrebbe chiesto 12 milioni di euro. Trattandosi di un prodotto del vivaio, passato per la Next Gen, l'intero importo finirebbe a bilancio come guadagno. L'esterno di Bassano del Grappa è legato alla Vecchia Signora fino al 2028 e ha più volte dichiarato di trovarsi benissimo in Ligue 1. Tra i tifosi, però, c'è chi teme l'ennesimo rimpianto, visto come sono andate altre cessioni di giovani negli ultimi anni.
    - id: c
      date: 2026-05-05T20:15:00Z
      outlet: X
      author: Nicolò Schira
      language: it
      text: |
        Anche il #Bologna su Gianmaria #Tessarolo: oggi primo contatto con l'agente del terzino della #Juventus, ora in prestito in Francia. I rossoblù lo considerano la prima scelta per la fascia sinistra. #calciomercato
    - id: d
      date: 2026-05-06T09:10:00Z
      outlet: Jeunes Footeux
      language: fr
      text: |
        OGC Nice : un concurrent italien vient tout gâcher pour Tessarolo

        Mauvaise nouvelle pour les Aiglons. Alors que Nice-Matin révélait il y a deux semaines l'existence de négociations entre l'OGC Nice et la Juventus pour le transfert définitif de Gianmaria Tessarolo, un autre prétendant s'est invité à la table. Le journaliste Nicolò Schira indique sur X que Bologne a contacté mardi l'agent du latéral gauche, dont il a fait sa priorité à ce poste.

        Le club d'Émilie-Romagne dispose de moyens supérieurs et d'un argument de poids : en Serie A, le joueur serait sous les yeux du sélectionneur. La Vieille Dame, qui attend 12 millions d'euros, ne peut que se frotter les mains. Les Niçois savent ce qu'il leur reste à faire s'ils ne veulent pas repartir de zéro dans le couloir.
    - id: e
      date: 2026-05-27T18:35:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Nice a transmis une offre à la Juventus pour Gianmaria Tessarolo

        Nice passe à l'action. Le club azuréen a adressé mardi à la Juventus Turin une offre de 8 M€, plus 1,5 M€ de bonus, pour acheter Gianmaria Tessarolo (22 ans), qui lui était prêté cette saison. Les Turinois n'ont pas encore répondu, mais leur besoin d'enregistrer des recettes avant le 30 juin nourrit un certain optimisme sur la Côte.

        L'opération serait financée en partie par la vente de Djibril Konaté-Morel. Le milieu de 26 ans, à qui il reste un an de contrat, fait l'objet de discussions entre le Gym et Basaksehir, cinquième budget du Championnat turc. Les deux dossiers sont menés séparément. La reprise de l'entraînement est prévue le 1er juillet, avant un stage en Autriche.
    - id: f
      date: 2026-05-28T07:55:00Z
      outlet: Juvefc.com
      language: en
      text: |
        Juventus receive first offer for Tessarolo, but it is below their valuation

        Nice have bid €8 million plus bonuses to sign Gianmaria Tessarolo permanently from Juventus, according to L'Equipe, as cited by Il Bianconero. The Old Lady have yet to reply.

        The wing-back has spent the season on loan with the French side and has been one of their best performers. Bologna have also been in touch with his agent, Nicolò Schira reported earlier this month, so the Bianconeri have no reason to rush.

        Juve FC Says

        We have sold too many academy graduates cheaply and watched them double in value. If the club really believe that he is worth €12 million they should hold out for it, and insist on a buy-back clause as well.
    - id: g
      date: 2026-05-28T13:00:00Z
      outlet: Actu Aiglons
      language: fr
      text: |
        Le Gym passe à l'action pour Tessarolo

        Le club azuréen a adressé mardi à la Juventus Turin une offre de 8 M€, plus 1,5 M€ de bonus, pour acheter Gianmaria Tessarolo (22 ans), qui lui était prêté cette saison. Les Turinois n'ont pas encore répondu, mais leur besoin d'enregistrer des recettes avant le 30 juin nourrit un certain optimisme sur la Côte.

        L'opération serait financée en partie par la vente de Djibril Konaté-Morel. Le milieu de 26 ans, à qui il reste un an de contrat, fait l'objet de discussions entre le Gym et Basaksehir. Les deux dossiers sont menés séparément. Issa Nissa !
  rumours:
    - {kind: move, person: Gianmaria Tessarolo, club: Nice, window: 2026-summer, texts: [a, b, d, e, f, g], origins: [Nice-Matin, "L'Équipe"], from: Juventus, stage: bid, status: open, fee: 8000000 EUR}
    - {kind: move, person: Gianmaria Tessarolo, club: Bologna, window: 2026-summer, texts: [c, d, f], origins: [Nicolò Schira], from: Juventus, stage: talks, status: open}
    - {kind: move, person: Djibril Konaté-Morel, club: İstanbul Başakşehir, window: 2026-summer, texts: [e, g], origins: ["L'Équipe"], from: Nice, stage: talks, status: open}

- id: south-tsakalidis
  texts:
    - id: a
      date: 2023-12-11T09:00:00Z
      outlet: Greek City Times
      language: en
      text: |
        Monaco scouts in Athens for AEK's Lefteris Tsakalidis

        AS Monaco are following AEK Athens winger Lefteris Tsakalidis with a view to a January move, according to Greek sports website Sport24. The Ligue 1 club are said to have had a scout at each of AEK's home games in the Europa League this autumn.

        Tsakalidis, 21, was born in Kavala and spent part of his childhood in Stuttgart, where his parents ran a bakery, before the family returned home. He broke into the side during last season's double-winning campaign and scored on his debut for the national team in October.

        His contract at the OPAP Arena runs until 2025. The Greek record for an outgoing transfer would not be in danger, but the champions are thought to value him at about 12 million euros.
    - id: b
      date: 2023-12-12T11:25:00Z
      outlet: La Diagonale
      language: fr
      text: |
        Un ailier grec observé par l'AS Monaco ?

        À trois semaines de l'ouverture du marché d'hiver, une première rumeur nous vient d'Athènes. Le média grec Sport24 avance que l'AS Monaco suit de près Lefteris Tsakalidis, ailier droit de l'AEK, et qu'un recruteur du club de la Principauté a assisté à plusieurs de ses matchs européens, dont celui contre Marseille.

        Gaucher, percutant, le joueur de 21 ans compte déjà sept buts cette saison et serait estimé à 12 millions d'euros. Les Rouge et Blanc vont perdre plusieurs éléments offensifs en janvier en raison de la CAN et de la Coupe d'Asie, ce qui rend l'hypothèse plausible. Prudence toutefois : la cellule monégasque supervise des centaines de joueurs chaque année, et une présence en tribune ne fait pas un transfert.
    - id: c
      date: 2023-12-19T06:40:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Roma, un greco per gennaio: chiesto Tsakalidis

        Fantasia a rate, perché altro il fair play finanziario non consente. La Roma ha chiesto all'Aek Atene Lefteris Tsakalidis, ventunenne esterno d'attacco che in patria chiamano il Mago di Kavala. Il contatto risale a venerdì: da Trigoria hanno domandato se ci sia apertura a un prestito con diritto di riscatto, l'unica formula compatibile con l'accordo firmato con l'Uefa.

        I greci hanno ascoltato senza sbilanciarsi. Sanno di avere in mano un gioiello e sanno che, come scrive Sport24, lo segue anche il Monaco, che di problemi di cassa non ne ha. La Roma conta sul fascino dell'Olimpico sempre esaurito. Prima di tutto, comunque, va trovato un difensore: l'emergenza dietro dura da settembre e la Coppa d'Africa la peggiorerà.
    - id: d
      date: 2023-12-19T12:15:00Z
      outlet: Foot Mercato
      language: fr
      text: |
        Monaco : la Roma s'invite dans le dossier Tsakalidis

        La concurrence s'organise autour de Lefteris Tsakalidis (21 ans). Annoncé la semaine passée dans le viseur de l'AS Monaco par la presse grecque, l'ailier de l'AEK Athènes plaît aussi en Italie. Le Corriere dello Sport explique ce mardi que l'AS Rome a approché le champion de Grèce afin de sonder la possibilité d'un prêt avec option d'achat dès janvier.

        Surveillée de près par l'UEFA, la Louve ne peut pas proposer mieux pour l'instant, précise le quotidien. L'international hellène (3 sélections, 1 but), dont le bail expire en juin 2025, vient d'être éliminé de la Ligue Europa avec son équipe, dernière du groupe de l'OM. Une sortie de route qui pourrait rendre ses dirigeants plus attentifs aux sollicitations.
    - id: e
      date: 2024-01-04T15:00:00Z
      outlet: Agona Sport
      language: en
      text: |
        Tsakalidis signs new AEK contract until 2028

        AEK have begun the year with the news their supporters wanted most. The club announced on Thursday that Lefteris Tsakalidis has signed a new contract, keeping him in Nea Filadelfeia until the summer of 2028.

        "I was a boy in the stands when this stadium was only a drawing," the 21-year-old told the club's website. "I want to win more titles in it. Everything else can wait."

        The winger's name had been in the foreign press for much of December. Corriere dello Sport reported an approach from Roma, after Sport24 had revealed that Monaco were scouting him. He now becomes the best-paid Greek player in the squad, and is expected to start Sunday's derby against Olympiacos.
    - id: f
      date: 2024-01-04T17:20:00Z
      outlet: Voce Giallorossa
      language: it
      text: |
        Tsakalidis rinnova con l'AEK Atene fino al 2028: lo ha comunicato il club greco. A dicembre il Corriere dello Sport aveva riferito di un sondaggio della Roma per l'esterno.
    - id: g
      date: 2024-01-05T08:30:00Z
      outlet: Top Mercato
      language: fr
      text: |
        Tsakalidis prolonge à l'AEK, Monaco regarde en Belgique

        Lefteris Tsakalidis a tranché. L'AEK Athènes a officialisé jeudi la prolongation de son ailier jusqu'en juin 2028. « Je veux gagner d'autres titres dans ce stade, le reste peut attendre », a déclaré sur le site du club celui que Sport24 disait suivi par l'AS Monaco pour cet hiver.

        Le troisième de Ligue 1 ne manque pas d'idées. Selon le quotidien flamand Het Laatste Nieuws, dont l'information est reprise par Walfoot, les Monégasques se sont renseignés auprès de La Gantoise au sujet de Kobe Maesschalck, ailier de 20 ans auteur de six buts en Jupiler Pro League. Les Buffalos ne seraient pas pressés de répondre, eux qui visent une place dans le top 6 et restent en lice en Coupe d'Europe.
  rumours:
    - {kind: move, person: Lefteris Tsakalidis, club: Monaco, window: 2024-winter, texts: [a, b, c, d, e, g], origins: [Sport24], from: AEK Athens, stage: interest, status: "off"}
    - {kind: move, person: Lefteris Tsakalidis, club: Roma, window: 2024-winter, texts: [c, d, e, f], origins: [Corriere dello Sport], from: AEK Athens, stage: talks, status: "off"}
    - {kind: stay, person: Lefteris Tsakalidis, club: AEK Athens, window: 2024-winter, texts: [e, f, g], origins: [AEK Athens], stage: done, status: done}
    - {kind: move, person: Kobe Maesschalck, club: Monaco, window: 2024-winter, texts: [g], origins: [Het Laatste Nieuws], from: Gent, stage: talks, status: open}

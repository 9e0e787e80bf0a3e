- id: it-vanderhaegen
  texts:
    - id: a
      date: 2024-07-08T05:40:00Z
      outlet: L'Eco di Bergamo
      language: it
      text: |
        Atalanta, si torna a pescare in Belgio: contatti per Vanderhaegen

        A due giorni dal raduno di Zingonia spunta un nome nuovo per la mediana. È quello di Sibe Vanderhaegen, 22 anni, mancino del Bruges, reduce da una stagione da sette gol e nove assist. A quanto ci risulta i due club si sono parlati venerdì e si riaggiorneranno a breve: un'offerta ancora non c'è, ma i fiamminghi hanno già fatto sapere di valutarlo 20 milioni.

        Cresciuto nel Malines, un metro e 86, il ragazzo nasce trequartista e ha arretrato il raggio d'azione soltanto nell'ultimo anno. Gli osservatori nerazzurri lo hanno visto dal vivo cinque volte.

        In uscita, intanto, il Cagliari ha chiesto informazioni sul prestito del difensore Mattia Carrarini, classe 2004, tra i migliori dell'Under 23.
    - id: b
      date: 2024-07-08T10:15:00Z
      outlet: Walfoot
      language: fr
      text: |
        Un cadre du Club de Bruges dans le viseur du vainqueur de l'Europa League

        Les Blauw en Zwart vont-ils perdre leur métronome ? D'après L'Eco di Bergamo, l'Atalanta a pris contact avec la direction brugeoise au sujet de Sibe Vanderhaegen. Aucune offre n'est encore arrivée dans la Venise du Nord, où l'on réclame 20 millions d'euros. Le gaucher de 22 ans avait été l'un des grands artisans de la remontée fantastique du Club lors des derniers play-offs. Il est sous contrat jusqu'en 2027.
    - id: c
      date: 2024-07-12T18:22:00Z
      outlet: Sacha Tavolieri
      author: Sacha Tavolieri
      language: fr
      text: |
        🔵⚫️ EXCL. Le Club de Bruges a refusé ce vendredi une première offre de 14M€ de l'Atalanta Bergame pour Sibe Vanderhaegen. J'apprends aussi que Brentford s'est renseigné auprès de ses agents. #mercato #JPL
    - id: d
      date: 2024-07-13T09:05:00Z
      outlet: Sport Witness
      language: en
      text: |
        Brentford make contact over 22-year-old midfielder as £11.8m bid is knocked back

        Brentford have been in touch with the representatives of Club Brugge midfielder Sibe Vanderhaegen. That's according to Belgian journalist Sacha Tavolieri, who says the Bees have asked to be told about the conditions of a deal.

        They're some way behind Atalanta, though. The same reporter explains the Serie A side put €14m (£11.8m) on the table on Friday, only to see it turned down within hours.

        Brugge are notoriously tough sellers, and with Champions League money on the way they have little reason to soften now.
    - id: e
      date: 2024-07-18T21:48:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Atalanta, è fatta per Vanderhaegen: sabato le visite

        Il rilancio è andato a segno. In serata l'Atalanta ha raggiunto l'accordo con il Club Brugge per Sibe Vanderhaegen: 17 milioni di euro più 2 di bonus, con il 10% sulla futura rivendita ai belgi. Tutto definito anche con il centrocampista, che firmerà per quattro anni. L'arrivo a Orio al Serio è previsto domani sera, sabato mattina le visite mediche a Milano.
    - id: f
      date: 2024-07-19T07:30:00Z
      outlet: Football Italia
      language: en
      text: |
        Atalanta strike €17m deal for Vanderhaegen

        Atalanta have reached a full agreement to sign Sibe Vanderhaegen from Club Brugge, Sky Sport Italia report. La Dea will pay €17m plus €2m in add-ons, and the Belgium Under-21 international is booked in for a medical on Saturday.

        The Bergamo club have a fine record with players from the Low Countries and hope to have him up to speed for the UEFA Super Cup against Real Madrid in Warsaw on August 14.
    - id: g
      date: 2024-07-21T10:00:00Z
      outlet: Atalanta
      language: it
      text: |
        Sibe Vanderhaegen è nerazzurro

        Atalanta BC è lieta di comunicare di aver acquisito da Club Brugge KV, a titolo definitivo, il diritto alle prestazioni sportive del calciatore Sibe Vanderhaegen. Nato a Lier il 3 marzo 2002, il centrocampista ha collezionato 94 presenze e 11 reti con la squadra di Bruges, con cui a maggio si è laureato campione del Belgio. La famiglia Percassi, quella Pagliuca e tutto il Club gli rivolgono un caloroso benvenuto.
  rumours:
    - {kind: move, person: Sibe Vanderhaegen, club: Atalanta, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: ["L'Eco di Bergamo", Sacha Tavolieri, Gianluca Di Marzio / Sky Sport Italia, Atalanta], from: Club Brugge, stage: done, status: done, fee: 17000000 EUR}
    - {kind: move, person: Sibe Vanderhaegen, club: Brentford, window: 2024-summer, texts: [c, d], origins: [Sacha Tavolieri], from: Club Brugge, stage: talks, status: elsewhere}
    - {kind: move, person: Mattia Carrarini, club: Cagliari, window: 2024-summer, texts: [a], origins: ["L'Eco di Bergamo"], from: Atalanta, stage: talks, status: open}

- id: it-kambire
  texts:
    - id: a
      date: 2025-07-14T15:12:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Eintracht nimmt Lecce-Flitzer ins Visier

        Eintracht Frankfurt beschäftigt sich nach Sky Informationen intensiv mit Issouf Kambiré. Erste Gespräche mit dem Management des 21 Jahre alten Linksaußen von US Lecce haben bereits stattgefunden, ein Angebot liegt den Italienern noch nicht vor.

        Der Nationalspieler Burkina Fasos kam 2022 für 150.000 Euro nach Apulien und hatte in der vergangenen Saison mit sechs Treffern großen Anteil am Klassenerhalt. Die Hessen schätzen vor allem sein Tempo. Sein Vertrag läuft bis 2027.
    - id: b
      date: 2025-07-14T17:40:00Z
      outlet: CalcioLecce
      language: it
      text: |
        Dalla Germania: l'Eintracht bussa per Kambiré

        Prima o poi doveva succedere. Secondo Florian Plettenberg di Sky Sport DE, l'Eintracht Francoforte ha avviato i contatti con gli agenti di Issouf Kambiré. In via Colonnello Costadura, precisa il giornalista tedesco, non sono però arrivate proposte. L'esterno burkinabé, pescato tre anni fa per una cifra irrisoria e svezzato in Primavera, è regolarmente tra i convocati per il ritiro in Alto Adige.
    - id: c
      date: 2025-07-22
      outlet: Nuovo Quotidiano di Puglia
      language: it
      text: |
        Lecce, no a undici milioni per Kambiré. E adesso si parla di rinnovo

        L'offerta è arrivata domenica sera, la risposta è partita ieri prima di pranzo: no, grazie. Il Lecce ha respinto gli 11 milioni di euro messi sul piatto dall'Eintracht Francoforte per Issouf Kambiré. Sotto i 18, apprende Quotidiano, i giallorossi non si siedono neppure.

        Il club ha anzi cominciato a discutere con il procuratore del ragazzo un prolungamento con adeguamento dello stipendio, oggi tra i più bassi della rosa. Lui, in ritiro, lavora senza mugugni: due gol nella prima sgambata e mezz'ora di autografi.

        Capitolo entrate. Per la fascia destra della difesa piace lo svedese Melker Åhlund, 23 anni, dell'Elfsborg, visionato due volte a maggio.
    - id: d
      date: 2025-07-22T11:03:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        Frankfurt blitzt in Lecce ab

        Eintracht Frankfurt hat sich im Werben um Issouf Kambiré (21) einen Korb geholt. Wie der ‚Nuovo Quotidiano di Puglia‘ berichtet, lehnte die US Lecce eine Offerte über elf Millionen Euro ab. Die Schmerzgrenze liege bei 18 Millionen. Parallel verhandeln die Süditaliener der Regionalzeitung zufolge mit dem Flügelstürmer über eine Vertragsverlängerung. So viel Geld für einen Spieler mit erst einer vollen Erstligasaison auszugeben, wäre für die SGE ungewöhnlich.
    - id: e
      date: 2025-07-29T19:20:00Z
      outlet: Bild
      language: de
      text: |
        Zu teuer! Eintracht steigt aus Kambiré-Poker aus

        Dieser Flügel-Traum ist geplatzt! BILD weiß: Frankfurt wird kein zweites Angebot für Issouf Kambiré (21) abgeben und hat Lecce am Dienstag abgesagt. Mehr als die gebotenen 11 Mio. Euro war den Bossen der Dribbler nicht wert.

        Die neue Spur führt nach Dänemark. Nach BILD-Infos steht jetzt Villads Thorhauge (20) vom FC Nordsjælland ganz oben auf dem Eintracht-Zettel. Vorteil: Er kann auf beiden Seiten spielen.
    - id: f
      date: 2025-07-30T08:14:00Z
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Lecce, l'Eintracht molla Kambiré: lo scrive la Bild, secondo cui i tedeschi hanno virato su Villads Thorhauge del Nordsjaelland.
    - id: g
      date: 2025-08-06T14:00:00Z
      outlet: Lecce
      language: it
      text: |
        Kambiré in giallorosso fino al 2029

        L'U.S. Lecce comunica di aver rinnovato il contratto del calciatore Issouf Kambiré, che ha sottoscritto un accordo fino al 30 giugno 2029. L'attaccante incontrerà i giornalisti domani alle ore 12:30 nella sala stampa dello stadio Via del Mare.
  rumours:
    - {kind: move, person: Issouf Kambiré, club: Eintracht Frankfurt, window: 2025-summer, texts: [a, b, c, d, e, f], origins: [Florian Plettenberg / Sky Sport Deutschland, Nuovo Quotidiano di Puglia, Bild], from: Lecce, stage: withdrawn, status: "off", fee: 11000000 EUR}
    - {kind: stay, person: Issouf Kambiré, club: Lecce, window: 2025-summer, texts: [c, d, g], origins: [Nuovo Quotidiano di Puglia, Lecce], stage: done, status: done}
    - {kind: move, person: Melker Åhlund, club: Lecce, window: 2025-summer, texts: [c], origins: [Nuovo Quotidiano di Puglia], from: Elfsborg, stage: interest, status: open}
    - {kind: move, person: Villads Thorhauge, club: Eintracht Frankfurt, window: 2025-summer, texts: [e, f], origins: [Bild], from: Nordsjælland, stage: interest, status: open}

- id: it-sarmento
  texts:
    - id: a
      date: 2023-07-17T05:30:00Z
      outlet: Record
      language: pt
      text: |
        Nápoles avança com 22 milhões por Duarte Sarmento

        O campeão italiano fez chegar à SAD do Sp. Braga uma proposta de 22 milhões de euros por Duarte Sarmento, sabe Record. António Salvador ainda não respondeu e lembra a quem o procura que o central, de 23 anos, tem uma cláusula de rescisão de 35 milhões.

        Natural de Barcelos e formado na Cidade Desportiva, o esquerdino somou 46 jogos na última época, que os arsenalistas fecharam no terceiro lugar. Ontem treinou-se sem limitações às ordens de Artur Jorge.
    - id: b
      date: 2023-07-17T08:55:00Z
      outlet: CalcioNapoli24
      language: it
      text: |
        Dal Portogallo - Offerta del Napoli per Sarmento! Le cifre

        Calciomercato Napoli, si muove qualcosa in difesa. Stando a quanto scrive stamattina Record, il club di De Laurentiis ha presentato allo Sporting Braga un'offerta da 22 milioni per Duarte Sarmento, centrale mancino classe 2000. I lusitani non hanno ancora dato una risposta. Nel contratto del giocatore c'è una clausola da 35 milioni. La squadra, nel frattempo, prosegue il lavoro a Dimaro: oggi doppia seduta.
    - id: c
      date: 2023-07-21
      outlet: Il Mattino
      author: Ciro Santaniello
      language: it
      text: |
        Sarmento a un passo, restano i diritti d'immagine

        La telefonata buona è partita dall'hotel Rosatti poco prima di mezzanotte. De Laurentiis si è spinto a 25 milioni, il Braga ha detto che possono bastare e adesso Duarte Sarmento è davvero vicino al Napoli. Manca il sì del portoghese, perché i suoi avvocati si sono impantanati, come tanti prima di loro, nelle pagine sui diritti d'immagine: il ragazzo ha un accordo con un marchio di abbigliamento al quale non vuole rinunciare. In Val di Sole nessuno pare preoccupato. Garcia ha passato due sere a guardarne i filmati e ne apprezza soprattutto la prima costruzione.
    - id: d
      date: 2023-07-24T20:31:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Newcastle agree deal for Braga defender Duarte Sarmento

        Newcastle United have reached an agreement to sign Duarte Sarmento from Braga for €30million (£26m), moving ahead of Napoli at the last moment.

        The Italian champions had a €25m offer accepted last week, but their deal collapsed over the weekend amid a dispute about image rights. Newcastle made their first call on Saturday and had settled terms with both club and player inside 48 hours, according to people briefed on the negotiations.

        The 23-year-old will undergo a medical on Tyneside on Wednesday. Eddie Howe's squad are currently in the United States for the Premier League Summer Series.
    - id: e
      date: 2023-07-24T22:10:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        Reviravolta: Duarte Sarmento a caminho do Newcastle

        Afinal, o destino é Inglaterra. O The Athletic noticia esta segunda-feira que o Newcastle chegou a acordo com o Sp. Braga e com Duarte Sarmento, num negócio de 30 milhões de euros, estando os exames médicos marcados para quarta-feira. De acordo com a mesma publicação, a transferência para o Nápoles caiu por divergências quanto aos direitos de imagem. A confirmar-se, será uma das maiores vendas da história dos minhotos.
    - id: f
      date: 2023-07-25T06:45:00Z
      outlet: Azzurrissimo News
      language: it
      text: |
        Napoli, pronto il colpo in difesa: 22 milioni per Sarmento

        I campioni d'Italia fanno sul serio. Come riportato da Record, gli azzurri hanno offerto 22 milioni di euro al Braga per Duarte Sarmento e sono in attesa di una risposta. Ma chi è il portoghese? Alto 190 centimetri, mancino, forte nel gioco aereo, ha 23 anni e da bambino giocava a hockey su pista. I tifosi sui social già sognano.
    - id: g
      date: 2023-07-27T11:00:00Z
      outlet: Newcastle United
      language: en
      text: |
        Newcastle United sign Duarte Sarmento

        Newcastle United have completed the signing of defender Duarte Sarmento from SC Braga for an undisclosed fee. The 23-year-old has put pen to paper on a five-year contract at St. James' Park.

        "It all happened very quickly, but I did not need long to think," he said. "I have seen the stadium on television so many times and now I want to hear it for myself."
    - id: h
      date: 2023-07-28T05:50:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Napoli, si riparte da Hrubec

        Il Napoli ha già voltato pagina. Il nome in cima alla lista per la difesa, ci risulta, è quello di Ondrej Hrubec, 24 anni, slovacco dello Sparta Praga: ieri la prima chiamata ai cechi, che partono da una richiesta di 14 milioni. Destro, ruvido, un anno da capitano alle spalle, era stato seguito a lungo in primavera. Oggi comincia la seconda parte del ritiro, a Castel di Sangro.
  rumours:
    - {kind: move, person: Duarte Sarmento, club: Napoli, window: 2023-summer, texts: [a, b, c, d, e, f], origins: [Record, Ciro Santaniello / Il Mattino, David Ornstein / The Athletic], from: Braga, stage: withdrawn, status: elsewhere, fee: 25000000 EUR}
    - {kind: move, person: Duarte Sarmento, club: Newcastle United, window: 2023-summer, texts: [d, e, g], origins: [David Ornstein / The Athletic, Newcastle United], from: Braga, stage: done, status: done, fee: 30000000 EUR}
    - {kind: move, person: Ondrej Hrubec, club: Napoli, window: 2023-summer, texts: [h], origins: [Corriere dello Sport], from: Sparta Prague, stage: talks, status: open}

- id: it-ferreyrola
  texts:
    - id: a
      date: 2025-01-09T16:25:00Z
      outlet: TyC Sports
      author: César Luis Merlo
      language: es
      text: |
        Roma ofertó por Thiago Ferreyrola, la joya de Vélez

        El campeón del fútbol argentino recibió este jueves una propuesta formal de la Roma por Thiago Ferreyrola: 9 millones de dólares por la totalidad del pase. Según pudo saber TyC Sports, los italianos quieren al enganche de 19 años ya mismo, en este mercado de enero, y la dirigencia del Fortín analizará los números durante el fin de semana.

        El Pulpo, como le dicen desde las infantiles, debutó en febrero pasado y cerró el año con ocho goles. Tiene pasaporte comunitario por un bisabuelo de Calabria y una cláusula de salida de 15 millones.
    - id: b
      date: 2025-01-09T19:02:00Z
      outlet: LaRoma24
      language: it
      text: |
        Calciomercato Roma, dall'Argentina: offerti 9 milioni di dollari per Ferreyrola

        Un fantasista per Ranieri già a gennaio. Come riferisce César Luis Merlo su TyC Sports, i giallorossi hanno recapitato al Velez Sarsfield una proposta da 9 milioni di dollari, circa 8,7 milioni di euro, per Thiago Ferreyrola. Il classe 2005 ha il passaporto italiano e non occuperebbe quindi uno slot da extracomunitario. La risposta è attesa dopo il weekend.
    - id: c
      date: 2025-01-13T23:10:00Z
      outlet: Olé
      language: es
      text: |
        Vélez le dijo que no a la Roma

        Se plantó el Fortín. La comisión directiva se reunió este lunes en el Amalfitani y rechazó los nueve palos verdes de la Roma por Thiago Ferreyrola. "En este mercado no hay cifra que alcance, tenemos la Libertadores por delante", le confió a Olé uno de los presentes. El pibe se enteró en plena pretemporada y, cuentan, se lo tomó con calma.

        En Liniers, mientras tanto, buscan un nueve: ya hubo un llamado a Defensor Sporting para preguntar por el uruguayo Facundo Olaizaga, de 25 años.
    - id: d
      date: 2025-01-14T09:30:00Z
      outlet: Giallorossi.net
      language: it
      text: |
        Ferreyrola, muro del Velez: respinta l'offerta della Roma per gennaio. Lo riporta il quotidiano argentino Olé.
    - id: e
      date: 2025-02-11T06:20:00Z
      outlet: Il Tempo
      author: Valerio Mancinetti
      language: it
      text: |
        Roma, per l'estate c'è Ferreyrola

        A Trigoria si lavora già alla squadra dell'anno prossimo. Giovedì scorso, in un albergo dell'Eur, i dirigenti giallorossi hanno incontrato l'agente di Thiago Ferreyrola e un emissario del Velez per impostare il trasferimento del trequartista a luglio. Dopo il girone di Libertadores, hanno spiegato gli argentini, se ne può parlare. Di cifre si discuterà in un secondo appuntamento, a marzo, a Buenos Aires. Il ragazzo rientra in pieno nei parametri fissati dai Friedkin: giovane, ingaggio leggero, rivendibile. E chi lo conosce racconta che abbia cominciato a prendere lezioni d'italiano.
    - id: f
      date: 2025-02-11T14:45:00Z
      outlet: Sábado Vélez
      language: es
      text: |
        En Italia aseguran que la Roma negocia por Ferreyrola para julio

        El diario Il Tempo publicó hoy que la Roma se reunió la semana pasada con el representante de Thiago Ferreyrola y un enviado de Vélez, con la idea de llevarse al juvenil en el mercado de mitad de año. Siempre según el medio romano, todavía no se habló de plata y habrá otro encuentro en marzo. Desde el club no hicieron comentarios. El Pulpo fue titular en las cuatro primeras fechas del Apertura.
  rumours:
    - {kind: move, person: Thiago Ferreyrola, club: Roma, window: 2025-winter, texts: [a, b, c, d], origins: [César Luis Merlo / TyC Sports, Olé], from: Vélez Sarsfield, stage: rejected, status: "off", fee: 9000000 USD}
    - {kind: move, person: Thiago Ferreyrola, club: Roma, window: 2025-summer, texts: [e, f], origins: [Valerio Mancinetti / Il Tempo], from: Vélez Sarsfield, stage: talks, status: open}
    - {kind: move, person: Facundo Olaizaga, club: Vélez Sarsfield, window: 2025-winter, texts: [c], origins: [Olé], from: Defensor Sporting, stage: talks, status: closed}

- id: it-arrizubieta
  texts:
    - id: a
      date: 2024-06-04
      outlet: Giornale di Sicilia
      language: it
      text: |
        Palermo, per la panchina è corsa a due: Arrizubieta o Malvestiti

        Il casting è quasi finito. Sul tavolo di viale del Fante sono rimasti due nomi per il nuovo allenatore: lo spagnolo Unai Arrizubieta, 43 anni, tecnico del Mirandés, e Corrado Malvestiti, 56, senza squadra da ottobre e con due promozioni in A nel curriculum. Con entrambi il Palermo ha avuto un colloquio la settimana scorsa.

        Il basco piace molto a Manchester, dove gli analisti del City Group ne hanno studiato il calcio di possesso. Il bresciano ha dalla sua la conoscenza di un campionato che non perdona gli apprendisti. La scelta entro dieci giorni.
    - id: b
      date: 2024-06-04T13:20:00Z
      outlet: Diario de Burgos
      language: es
      text: |
        El Palermo tantea a Arrizubieta

        El buen trabajo de Unai Arrizubieta en Anduva ha traspasado fronteras. El Giornale di Sicilia asegura en su edición de hoy que el entrenador del Mirandés ya se ha entrevistado con el Palermo, de la segunda división italiana y propiedad del grupo City. El de Durango tiene un año más de contrato con los rojillos y una cláusula de 300.000 euros. El técnico, de vacaciones en Menorca, no atendió ayer a los medios.
    - id: c
      date: 2024-06-07T21:35:00Z
      outlet: Relevo
      author: Matteo Moretto
      language: es
      text: |
        Unai Arrizubieta está muy cerca de ser el nuevo entrenador del Palermo. Faltan solo detalles sobre su cuerpo técnico. Puedo contar además que el Real Zaragoza le llamó el miércoles y él dijo que no.
    - id: d
      date: 2024-06-08T07:12:00Z
      outlet: Stadionews24
      language: it
      text: |
        Dalla Spagna: Arrizubieta a un passo dal Palermo, ha detto no al Saragozza

        Si avvicina la fumata bianca. Secondo Matteo Moretto di Relevo, tra il Palermo e Unai Arrizubieta restano da sistemare solo i dettagli relativi allo staff. L'allenatore del Mirandés, aggiunge il giornalista, in settimana ha anche declinato la chiamata del Real Saragozza. Ex mediano di Eibar e Numancia, ha smesso a trent'anni per un infortunio al ginocchio e predilige il 4-3-3.
    - id: e
      date: 2024-06-10T22:40:00Z
      outlet: Sportitalia
      author: Alfredo Pedullà
      language: it
      text: |
        Palermo-Arrizubieta, accordo totale. Malvestiti tratta con il Bari

        Possiamo aggiungere l'ultimo tassello: pochi minuti fa il Palermo e Unai Arrizubieta si sono detti sì su tutto, biennale con opzione e tre collaboratori al seguito. Via libera anche dal Mirandés. Nel pomeriggio i rosanero avevano avvisato Corrado Malvestiti che la scelta era caduta su un altro. Non resterà a lungo a guardare, probabilmente: vi sveliamo che stasera era a cena con i dirigenti del Bari, trattativa avviata.
    - id: f
      date: 2024-06-12T15:00:00Z
      outlet: Palermo
      language: it
      text: |
        Arrizubieta è il nuovo allenatore del Palermo

        Il Palermo FC comunica di aver affidato la guida tecnica della Prima Squadra a Unai Arrizubieta. L'allenatore, che arriva dal CD Mirandés, ha firmato un contratto fino al 30 giugno 2026 e sarà presentato martedì al centro sportivo di Torretta. A Unai il benvenuto da parte del City Football Group, del presidente Dario Mirri e di tutta la famiglia rosanero.
    - id: g
      date: 2024-06-12T16:18:00Z
      outlet: Marca
      language: es
      text: |
        Oficial: Arrizubieta entrenará al Palermo

        Otro técnico español que hace las maletas. El Palermo ha anunciado esta tarde en un comunicado el fichaje de Unai Arrizubieta hasta 2026. El vizcaíno deja el Mirandés después de dos temporadas en las que logró sendas permanencias con la plantilla más joven de la categoría. En Sicilia el listón estará bastante más alto: los 'rosaneri' no pisan la Serie A desde 2017.
  rumours:
    - {kind: move, person: Unai Arrizubieta, club: Palermo, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: [Giornale di Sicilia, Matteo Moretto / Relevo, Alfredo Pedullà / Sportitalia, Palermo], from: Mirandés, stage: done, status: done}
    - {kind: move, person: Unai Arrizubieta, club: Real Zaragoza, window: 2024-summer, texts: [c, d], origins: [Matteo Moretto / Relevo], from: Mirandés, stage: rejected, status: elsewhere}
    - {kind: move, person: Corrado Malvestiti, club: Palermo, window: 2024-summer, texts: [a, e], origins: [Giornale di Sicilia, Alfredo Pedullà / Sportitalia], stage: withdrawn, status: "off"}
    - {kind: move, person: Corrado Malvestiti, club: Bari, window: 2024-summer, texts: [e], origins: [Alfredo Pedullà / Sportitalia], stage: talks, status: open}

- id: it-zanotelli
  texts:
    - id: a
      date: 2025-08-04T17:05:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Le PSG discute avec la Juventus pour Ginevra Zanotelli

        En quête d'une relayeuse, la section féminine du Paris-SG a ouvert des discussions avec la Juventus Turin pour Ginevra Zanotelli (24 ans). Selon nos informations, un premier rendez-vous s'est tenu en fin de semaine dernière. L'internationale italienne (31 sélections), l'une des révélations de l'Euro en Suisse, où la Nazionale a atteint les demi-finales, est liée aux championnes d'Italie jusqu'en juin 2027. Formée à Vérone, elle a inscrit neuf buts la saison passée, dont quatre sur coup franc.
    - id: b
      date: 2025-08-04T19:30:00Z
      outlet: JuventusNews24
      language: it
      text: |
        Zanotelli PSG, sirene francesi per la centrocampista della Juventus Women: cosa sta succedendo

        L'Europeo ha acceso i riflettori su Ginevra Zanotelli. Lo conferma L'Équipe, secondo cui il Paris Saint-Germain ha avviato una trattativa con le bianconere e c'è già stato un primo incontro. La numero 14, sotto contratto fino al 2027, sta godendo degli ultimi giorni di vacanza ed è attesa a Vinovo giovedì insieme alle altre azzurre.
    - id: c
      date: 2025-08-09T12:00:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Manchester City bid £350,000 for Italy midfielder Ginevra Zanotelli

        Manchester City have made an offer of £350,000 for the Juventus midfielder Ginevra Zanotelli, the Guardian understands. The bid was submitted on Friday and the Italian champions have yet to respond.

        The 24-year-old caught the eye in Geneva last month, when Italy came within two minutes of knocking England out of the European Championship. City, who finished fourth in the Women's Super League after a season disrupted by injuries, see her as able to play either as a No 6 or further forward. L'Équipe reported this week that Paris Saint-Germain had also opened talks.

        Separately, sources say City's 19-year-old goalkeeper Maisie Thorneycroft is close to joining Bristol City on a season-long loan.
    - id: d
      date: 2025-08-09T16:42:00Z
      outlet: Calcio Femminile Italiano
      language: it
      text: |
        Il Manchester City fa sul serio per Zanotelli

        Dall'Inghilterra arriva la notizia di un'offerta ufficiale del Manchester City alla Juventus per Ginevra Zanotelli: 350mila sterline, poco più di 400mila euro, scrive Tom Garry sul Guardian. Da Torino non sarebbe ancora partita una risposta. Si tratterebbe di una delle cifre più alte mai pagate per una calciatrice italiana, segno di quanto l'estate azzurra abbia cambiato la percezione del nostro movimento.
    - id: e
      date: 2025-08-13T06:10:00Z
      outlet: Tuttosport
      author: Silvia Bertolotto
      language: it
      text: |
        Women, doppio no: Zanotelli non si muove

        La Juventus ha deciso. Ieri ha respinto le 350mila sterline del Manchester City e, nelle stesse ore, ha comunicato al Psg che Ginevra Zanotelli non è in vendita. Con la Champions alle porte, sostituirla a metà agosto sarebbe stato impossibile.

        Non solo: a quanto ci risulta il club ha già consegnato alla sua agente una proposta di rinnovo fino al 2029, che ne farebbe la più pagata dello spogliatoio. La veronese si è presa qualche settimana per leggerla con calma.
    - id: f
      date: 2025-08-13T10:25:00Z
      outlet: CulturePSG
      language: fr
      text: |
        Féminines : la Juventus ferme la porte pour Zanotelli

        La piste n'aura pas vécu dix jours. Tuttosport annonce ce mercredi que la Juventus a signifié au PSG que Ginevra Zanotelli n'était pas à vendre. Manchester City, qui avait proposé environ 400 000 euros, a essuyé le même refus. Le quotidien turinois ajoute que la Vieille Dame a soumis à sa milieu de terrain une offre de prolongation jusqu'en 2029. Les Parisiennes reprennent le championnat début septembre.
  rumours:
    - {kind: move, person: Ginevra Zanotelli, club: Paris Saint-Germain, window: 2025-summer, texts: [a, b, c, e, f], origins: ["L'Équipe", Silvia Bertolotto / Tuttosport], from: Juventus, stage: rejected, status: "off"}
    - {kind: move, person: Ginevra Zanotelli, club: Manchester City, window: 2025-summer, texts: [c, d, e, f], origins: [Tom Garry / The Guardian, Silvia Bertolotto / Tuttosport], from: Juventus, stage: rejected, status: "off", fee: 350000 GBP}
    - {kind: stay, person: Ginevra Zanotelli, club: Juventus, window: 2025-summer, texts: [e, f], origins: [Silvia Bertolotto / Tuttosport], stage: bid, status: open}
    - {kind: move, person: Maisie Thorneycroft, club: Bristol City, window: 2025-summer, texts: [c], origins: [Tom Garry / The Guardian], from: Manchester City, stage: advanced, status: open}

- id: it-rehbach
  texts:
    - id: a
      date: 2025-11-11T06:30:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Milan, un panzer per gennaio: occhi su Rehbach

        La sosta serve anche a fare i conti, e i conti dicono che al Milan mancano i gol del centravanti. Per questo in via Aldo Rossi hanno cerchiato in rosso il nome di Jannis Rehbach, 24 anni, 193 centimetri, sette reti nelle prime dieci giornate con il Friburgo. È lui l'idea per il mercato di gennaio.

        La sua è una storia di provincia. A vent'anni giocava in quarta serie, a Balingen, e la mattina faceva l'apprendista elettricista nella ditta dello zio. Il Friburgo lo prese per la seconda squadra, pagandolo con un'amichevole. Da lì un gradino a stagione, fino all'Europa League e ai complimenti del commissario tecnico. Non è elegante e non fa nulla per sembrarlo: vive in area, vince due duelli aerei su tre e apre spazi per chi arriva da dietro. Proprio ciò che Allegri chiede da luglio.

        Per ora siamo alle relazioni degli osservatori, tutte positive. I tedeschi, che hanno i bilanci in ordine e un contratto fino al 2028, lo valutano 25 milioni.

        Qualcosa si muoverà anche in uscita. Il terzino Lorenzo Cattabriga, fin qui appena quaranta minuti in campo, ha bisogno di giocare: per gennaio ci pensa la Cremonese, in prestito.
    - id: b
      date: 2025-11-11T09:12:00Z
      outlet: SempreMilan
      language: en
      text: |
        GdS: Milan eye Freiburg's former electrician for January

        AC Milan have identified Jannis Rehbach as a target for the winter window, according to this morning's La Gazzetta dello Sport. The 24-year-old has seven Bundesliga goals already and is the sort of penalty-box presence the Rossoneri lack. Freiburg value him at €25m and things have not gone beyond scouting reports so far.

        The paper adds that Cremonese are considering a January loan for young full-back Lorenzo Cattabriga.
    - id: c
      date: 2025-11-11T13:47:00Z
      outlet: Sport.de
      language: de
      text: |
        Lockt der AC Mailand Freiburgs Torjäger?

        Die starke Hinrunde von Jannis Rehbach weckt offenbar Begehrlichkeiten. Laut der "Gazzetta dello Sport" denkt der AC Mailand über eine Verpflichtung des Mittelstürmers im Winter nach. Der SC Freiburg taxiere den 24-Jährigen auf 25 Millionen Euro, heißt es. Rehbach war 2021 von der TSG Balingen in den Breisgau gekommen und hatte sich über die zweite Mannschaft nach oben gearbeitet.
    - id: d
      date: 2025-11-12T18:00:00Z
      outlet: CaughtOffside
      language: en
      text: |
        AC Milan closing in on 6ft 4in Bundesliga goal machine

        AC Milan are on the verge of landing Freiburg striker Jannis Rehbach in January, it has been claimed. The German, who has been likened to a young Mario Gomez, is San Siro-bound according to La Gazzetta dello Sport, via SempreMilan. It would cap a remarkable rise for a man who was rewiring kitchens only four years ago.
    - id: e
      date: 2025-11-14T11:20:00Z
      outlet: Kicker
      language: de
      text: |
        Rehbach nach Mailand? "Da ist nichts dran"

        Berichte aus Italien, wonach Milan im Januar Jannis Rehbach holen wolle, hat dessen Berater deutlich zurückgewiesen. "Da ist nichts dran. Es gibt kein Interesse aus Mailand, ich habe dort sogar selbst nachgefragt", sagte Holger Wittkamp dem kicker. Der Angreifer des Sport-Club nutzt die Länderspielpause, um eine Prellung am Sprunggelenk auszukurieren. Für das Gastspiel in München soll er wieder zur Verfügung stehen.
    - id: f
      date: 2025-11-14T14:05:00Z
      outlet: MilanNews
      language: it
      text: |
        L'agente di Rehbach: "Milan? Non c'è niente di vero"

        Secca smentita dalla Germania. Holger Wittkamp, procuratore dell'attaccante del Friburgo Jannis Rehbach, accostato in settimana ai rossoneri per gennaio, ha parlato così a Kicker: "Non c'è niente di vero. Da Milano non esiste alcun interesse, l'ho perfino chiesto io direttamente". Il giocatore è alle prese con una botta alla caviglia, ma dovrebbe rientrare subito dopo la sosta.
  rumours:
    - {kind: move, person: Jannis Rehbach, club: AC Milan, window: 2026-winter, texts: [a, b, c, d, e, f], origins: [La Gazzetta dello Sport], from: Freiburg, stage: denied, status: "off"}
    - {kind: move, person: Lorenzo Cattabriga, club: Cremonese, window: 2026-winter, texts: [a, b], origins: [La Gazzetta dello Sport], from: AC Milan, stage: interest, status: open}

- id: it-benaventos
  texts:
    - id: a
      date: 2024-07-23
      outlet: La Sicilia
      language: it
      text: |
        Catania, per l'attacco c'è lo svincolato Benaventos

        Un centravanti d'esperienza e, dettaglio non secondario di questi tempi, senza cartellino da pagare. Il Catania sta trattando Rubén Benaventos, 32 anni, spagnolo, libero dal 30 giugno dopo la scadenza del contratto con il Real Murcia. Ieri una lunga videochiamata con il suo rappresentante: si ragiona su un biennale.

        Quattordici gol nell'ultima stagione, oltre cento in carriera fra seconda e terza serie, lo chiamano "el Búfalo" per come attacca il primo palo. Non ha mai giocato fuori dal suo Paese.
    - id: b
      date: 2024-07-23T11:35:00Z
      outlet: TuttoC
      language: it
      text: |
        Catania, trattativa con lo spagnolo Benaventos, svincolatosi dal Real Murcia: lo riferisce La Sicilia.
    - id: c
      date: 2024-07-25T19:50:00Z
      outlet: Diario Córdoba
      language: es
      text: |
        El Córdoba CF pregunta por Rubén Benaventos

        La dirección deportiva blanquiverde sigue buscando un nueve para el regreso a Segunda. Según ha podido saber este periódico, el club ha contactado con el entorno de Rubén Benaventos, libre tras acabar contrato en el Real Murcia. El ariete de Alzira ya sabe lo que es marcar en El Arcángel, donde firmó un doblete el pasado otoño. No será una operación sencilla: el diario La Sicilia informó el martes de que negocia con el Catania, de la Serie C italiana.
    - id: d
      date: 2024-07-29T20:15:00Z
      outlet: Nicolò Schira
      author: Nicolò Schira
      language: it
      text: |
        Tutto fatto per Ruben #Benaventos al #Catania a parametro zero. Contratto fino al 2026, visite mediche mercoledì. #calciomercato
    - id: e
      date: 2024-07-30T08:40:00Z
      outlet: Cordobadeporte
      language: es
      text: |
        Benaventos elige Italia

        Un nombre menos en la lista. Rubén Benaventos, por el que había preguntado el Córdoba según contó Diario Córdoba, tiene un acuerdo cerrado con el Catania hasta 2026. Lo adelantó anoche el periodista italiano Nicolò Schira, que sitúa el reconocimiento médico mañana miércoles. El exdelantero del Murcia vivirá a los 32 años su primera aventura en el extranjero, en un campo que supera los 15.000 espectadores pese a la categoría.
    - id: f
      date: 2024-08-01T09:30:00Z
      outlet: Catania
      language: it
      text: |
        Rubén Benaventos è rossazzurro

        Catania Football Club rende noto di aver tesserato l'attaccante Rubén Benaventos, nato ad Alzira il 9 febbraio 1992. L'atleta, svincolato al termine dell'esperienza con il Real Murcia, si lega al nostro club fino al 30 giugno 2026 e ha scelto la maglia numero 19. "Mi hanno mostrato un video del Massimino pieno", le sue prime parole, "e non è servito altro".
    - id: g
      date: 2024-08-01T13:10:00Z
      outlet: ItaSportPress
      language: it
      text: |
        Catania, ufficiale Benaventos. Scalisio verso Monopoli

        Con una nota sul proprio sito il Catania ha annunciato l'ingaggio di Ruben Benaventos, che ha firmato un biennale. L'arrivo dello spagnolo toglie spazio a Gaetano Scalisio: secondo quanto raccolto dalla nostra redazione, la punta ventiseienne è a un passo dal Monopoli, in prestito secco. Resta soltanto da stabilire come dividere l'ingaggio. Per lui appena tre reti in un anno e mezzo ai piedi dell'Etna.
  rumours:
    - {kind: move, person: Rubén Benaventos, club: Catania, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: [La Sicilia, Nicolò Schira, Catania], from: Real Murcia, stage: done, status: done}
    - {kind: move, person: Rubén Benaventos, club: Córdoba, window: 2024-summer, texts: [c, e], origins: [Diario Córdoba], from: Real Murcia, stage: talks, status: elsewhere}
    - {kind: move, person: Gaetano Scalisio, club: Monopoli, window: 2024-summer, texts: [g], origins: [ItaSportPress], from: Catania, stage: advanced, status: open}

- id: it-radosavic
  texts:
    - id: a
      date: 2024-01-08T07:00:00Z
      outlet: La Nazione
      language: it
      text: |
        Radosavic ha chiesto la cessione

        Il messaggio è stato recapitato al Viola Park sabato mattina: Nemanja Radosavic vuole andarsene, e subito. Il mediano serbo, pagato nove milioni un anno e mezzo fa, ha cominciato da titolare appena tre partite di campionato e teme di perdere il posto in nazionale proprio alla vigilia dell'Europeo. La Fiorentina ha preso atto e ha dato mandato all'agente di portare offerte. Con l'allenatore nessuna lite, semplicemente la scintilla non è mai scoccata.
    - id: b
      date: 2024-01-13T12:30:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Sevilla negocia con la Fiorentina por Radosavic

        El Sevilla FC tiene un elegido para el pivote. Según ha podido confirmar ESTADIO Deportivo, los nervionenses llevan desde el miércoles hablando con la Fiorentina por Nemanja Radosavic, internacional serbio de 26 años. El escollo es la fórmula: en Florencia quieren un traspaso y piden ocho millones de euros, algo que hoy no cabe en el límite salarial blanquirrojo. Criado en la Vojvodina, es un centrocampista de mucho recorrido que también puede incrustarse entre los centrales.
    - id: c
      date: 2024-01-13T15:05:00Z
      outlet: Fichajes Al Día
      language: es
      text: |
        El Sevilla ya negocia por Radosavic

        El Sevilla FC tiene un elegido para el pivote. Los nervionenses llevan desde el miércoles hablando con la Fiorentina por Nemanja Radosavic, internacional serbio de 26 años. El problema es la fórmula: en Florencia quieren un traspaso y piden ocho millones de euros, algo que hoy no cabe en el límite salarial del club. Criado en la Vojvodina, es un centrocampista de mucho recorrido que también puede incrustarse entre los centrales.
    - id: d
      date: 2024-01-15T10:18:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : Nantes pense à Nemanja Radosavić

        Treizième de Ligue 1, le FC Nantes veut muscler son entrejeu cet hiver. Selon nos informations, les Canaris ont coché le nom de Nemanja Radosavić, en manque de temps de jeu à la Fiorentina. Aucune démarche n'a encore été entreprise. Il faudra faire vite, puisque le Séville FC discute déjà avec la Viola, comme l'a révélé Estadio Deportivo ce week-end.
    - id: e
      date: 2024-01-22T22:55:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Fiorentina, Radosavic al Siviglia: alla fine è prestito

        Si è sbloccata in Arabia, a margine della Supercoppa, la partenza di Nemanja Radosavic. La Fiorentina ha rinunciato alla cessione a titolo definitivo e ha chiuso con il Siviglia per un prestito oneroso da 500mila euro fino a giugno, con diritto di riscatto a 7 milioni. Il giocatore ha già detto sì e domani vola in Andalusia per le visite. Per sostituirlo i viola seguono Kilian Aebersold, 23 anni, del Lucerna.
    - id: f
      date: 2024-01-23T07:45:00Z
      outlet: Violanews
      language: it
      text: |
        Radosavic saluta, oggi le visite col Siviglia. Chi è Aebersold

        Come annunciato nella notte da Gianluca Di Marzio, Nemanja Radosavic passa al Siviglia in prestito per mezzo milione, con riscatto facoltativo fissato a sette. Lo stesso esperto di Sky indica in Kilian Aebersold il profilo seguito dalla Fiorentina: svizzero del Lucerna, classe 2000, è il giocatore che ha recuperato più palloni nel girone d'andata della Super League.
    - id: g
      date: 2024-01-24T11:00:00Z
      outlet: Sevilla FC
      language: es
      text: |
        Nemanja Radosavic llega cedido hasta final de temporada

        El Sevilla FC y la ACF Fiorentina han alcanzado un acuerdo para la cesión, con opción de compra, de Nemanja Radosavic. El centrocampista, nacido en Novi Sad en 1997, ha firmado su contrato esta mañana en el Ramón Sánchez-Pizjuán tras superar el reconocimiento médico y se ejercitará por la tarde con sus nuevos compañeros. Ha sido 17 veces internacional con Serbia.
    - id: h
      date: 2024-02-05
      outlet: La Nazione
      language: it
      text: |
        Radosavic, buona la prima

        A mercato chiuso, le prime notizie dalla Spagna sono incoraggianti. Nemanja Radosavic, passato due settimane fa dalla Fiorentina al Siviglia in prestito, ha debuttato con novanta minuti di sostanza, un salvataggio sulla linea e l'immancabile cartellino giallo. «Avevo soltanto bisogno di sentirmi utile», ha detto alla fine. «A Firenze lascio tanti amici e nessun rancore».
  rumours:
    - {kind: exit, person: Nemanja Radosavic, club: Fiorentina, window: 2024-winter, texts: [a], origins: [La Nazione], stage: interest, status: done}
    - {kind: move, person: Nemanja Radosavic, club: Sevilla, window: 2024-winter, texts: [b, c, d, e, f, g, h], origins: [Estadio Deportivo, Gianluca Di Marzio / Sky Sport Italia, Sevilla FC], from: Fiorentina, stage: done, status: done, fee: 500000 EUR}
    - {kind: move, person: Nemanja Radosavic, club: Nantes, window: 2024-winter, texts: [d], origins: [Santi Aouna / Foot Mercato], from: Fiorentina, stage: interest, status: elsewhere}
    - {kind: move, person: Kilian Aebersold, club: Fiorentina, window: 2024-winter, texts: [e, f], origins: [Gianluca Di Marzio / Sky Sport Italia], from: Luzern, stage: interest, status: closed}

- id: it-brandalise
  texts:
    - id: a
      date: 2026-03-17T13:00:00Z
      outlet: GZH
      author: Rodrigo Tessaro
      language: pt
      text: |
        Inter de Milão observa goleiro do Grêmio para a janela do meio do ano

        Havia um italiano nas cadeiras da Arena no último Gre-Nal. A coluna apurou que a Inter de Milão mandou um olheiro a Porto Alegre para acompanhar Kauê Brandalise, 21 anos, de olho na janela de julho. Foi a terceira visita desde novembro. Não houve, até aqui, consulta nem proposta.

        Nascido em Bento Gonçalves, o goleiro tem cidadania italiana, o que pesa a favor. O Tricolor detém 80% dos direitos econômicos e avalia o guri em 12 milhões de euros (cerca de R$ 73 milhões). O contrato vai até dezembro de 2028.
    - id: b
      date: 2026-03-17T17:26:00Z
      outlet: FcInterNews
      language: it
      text: |
        Dal Brasile - Porta, l'Inter studia Brandalise: scout a Porto Alegre

        Un nome nuovo per la porta in vista dell'estate. Secondo GZH, un osservatore nerazzurro ha assistito al derby di Porto Alegre per visionare Kaue Brandalise, ventunenne estremo difensore del Gremio. Sarebbe la terza missione in pochi mesi, anche se finora non ci sono stati contatti. Il ragazzo, di origini venete, è comunitario e viene valutato 12 milioni.
    - id: c
      date: 2026-03-18T08:02:00Z
      outlet: SempreInter
      language: en
      text: |
        Inter Milan Scouting Gremio Goalkeeper Ahead Of Summer Window

        Inter Milan are keeping tabs on Gremio goalkeeper Kaue Brandalise. This according to Brazilian outlet GZH, via FCInterNews, who report that the Nerazzurri have now watched the 21-year-old three times.

        Brandalise holds an Italian passport, so would not take up a non-EU slot. He would also fit the brief of owners Oaktree, who want to bring down the age of the squad. Gremio rate him at around €12 million.
    - id: d
      date: 2026-03-24T06:15:00Z
      outlet: O Jogo
      language: pt
      text: |
        Kauê Brandalise na agenda do FC Porto

        Os dragões têm referenciado para a próxima época o guarda-redes Kauê Brandalise, do Grémio. Ao que O JOGO apurou, o brasileiro, de 1,95 metros, agrada ao departamento de prospeção pelo jogo de pés e integra uma lista restrita já entregue à administração da SAD. A concorrência promete ser forte, uma vez que, segundo a imprensa brasileira, também o Inter de Milão o tem observado.
    - id: e
      date: 2026-03-27T10:40:00Z
      outlet: Calciomercato.com
      language: it
      text: |
        Inter, casting portieri: la verità su Brandalise e l'alternativa italiana

        Le verifiche di Calciomercato.com confermano: Kauê Brandalise piace davvero all'Inter, e le relazioni arrivate in viale della Liberazione sono ottime. Ma di qui a parlare di trattativa ce ne passa, perché con il Gremio nessuno ha ancora alzato il telefono e ogni decisione è rinviata a fine campionato.

        Nella stessa lista per l'estate, ci risulta, figura Edoardo Pellizzon, 23 anni, undici partite senza subire gol con il Modena: costa la metà e conosce già il nostro calcio.
    - id: f
      date: 2026-03-28T15:30:00Z
      outlet: Portal do Gremista
      language: pt
      text: |
        Site italiano confirma interesse da Inter em Kauê

        O nome de Kauê Brandalise segue repercutindo na Europa. O portal Calciomercato.com publicou que a Inter de Milão aprovou os relatórios sobre o goleiro do Grêmio, mas só vai decidir se faz uma investida depois do fim do Campeonato Italiano. Nesta semana, o jornal português O Jogo já havia colocado o camisa 12 na mira do Porto. Em 2026, ele soma 14 jogos e dois pênaltis defendidos.
  rumours:
    - {kind: move, person: Kauê Brandalise, club: Inter Milan, window: 2026-summer, texts: [a, b, c, d, e, f], origins: [Rodrigo Tessaro / GZH, Calciomercato.com], from: Grêmio, stage: interest, status: open}
    - {kind: move, person: Kauê Brandalise, club: Porto, window: 2026-summer, texts: [d, f], origins: [O Jogo], from: Grêmio, stage: interest, status: open}
    - {kind: move, person: Edoardo Pellizzon, club: Inter Milan, window: 2026-summer, texts: [e], origins: [Calciomercato.com], from: Modena, stage: interest, status: open}

- id: it-mcilwraith
  texts:
    - id: a
      date: 2023-08-14T21:30:00Z
      outlet: Daily Record
      author: Scott Burns
      language: en
      text: |
        Bologna eye Hibs kid Ruaridh McIlwraith as Serie A raiders return to Scotland

        Bologna are weighing up a move for Hibernian left-back Ruaridh McIlwraith. Record Sport can reveal the Italians had their chief scout at Easter Road on Thursday to watch the 20-year-old against Luzern.

        The Rossoblu have already struck gold twice in the Premiership and reckon the Scotland Under-21 cap could be next. Hibs have him tied down until 2026 and would want £3million.

        Meanwhile, Raith Rovers have asked the Hibees about taking teenage striker Callum Dargavel on loan.
    - id: b
      date: 2023-08-15T08:20:00Z
      outlet: TuttoBolognaWeb
      language: it
      text: |
        Ancora Scozia: piace il terzino McIlwraith

        Squadra che vince non si cambia, e nemmeno terreno di caccia. Il Daily Record scrive che il Bologna ha fatto visionare giovedì scorso Ruaridh McIlwraith, laterale mancino dell'Hibernian, impegnato nei preliminari di Conference League. Vent'anni, grande corsa e un cognome che sotto le Due Torri richiederà un po' di allenamento, è valutato 3 milioni di sterline, circa tre e mezzo in euro.
    - id: c
      date: 2023-08-16T07:05:00Z
      outlet: BBC Sport
      language: en
      text: |
        Scottish gossip: Bologna are considering a move for Hibernian's 20-year-old left-back Ruaridh McIlwraith. (Daily Record)
    - id: d
      date: 2023-08-22
      outlet: Il Resto del Carlino
      language: it
      text: |
        Fascia sinistra, telefonata a Edimburgo

        Dieci giorni al gong e Thiago Motta aspetta ancora un terzino. Ieri da Casteldebole è partita una chiamata all'Hibernian per Ruaridh McIlwraith: un sondaggio, ci viene spiegato, per capire se gli scozzesi accetterebbero un pagamento in tre rate. Si sono lasciati con la promessa di risentirsi. Sul taccuino rossoblù resta anche l'olandese Jurre Hoekzema, 24 anni, dell'Heerenveen, più pronto ma anche più caro. Prima, comunque, c'è da pensare alla trasferta di domenica allo Stadium.
    - id: e
      date: 2023-08-22T14:35:00Z
      outlet: Edinburgh Evening News
      language: en
      text: |
        Bologna 'make contact' with Hibs over McIlwraith

        Bologna have sounded out Hibs about Ruaridh McIlwraith, according to the Italian city's daily paper Il Resto del Carlino. The Serie A side are said to have asked whether a fee could be paid in instalments, although no bid has been lodged.

        The Musselburgh-born defender, who joined the academy aged ten, trained as normal at East Mains this morning and is expected to start tomorrow's play-off first leg against Aston Villa.
    - id: f
      date: 2023-08-28T09:50:00Z
      outlet: 1000 Cuori Rossoblù
      language: it
      text: |
        Mercato, il punto a cinque giorni dalla chiusura

        Poche novità sul fronte terzino. I nomi del Bologna restano i due indicati dal Carlino la scorsa settimana: McIlwraith, per il quale c'è stato un contatto con l'Hibernian, e Hoekzema dell'Heerenveen. Da allora tutto tace, ma chi conosce Sartori sa che il silenzio non vuol dire nulla. La squadra riprende domani a porte aperte, con il morale alto dopo il pari di Torino.
    - id: g
      date: 2023-09-12T16:00:00Z
      outlet: The Scotsman
      language: en
      text: |
        'I was sick for a week': Ruaridh McIlwraith on his first Scotland Under-21 start

        Ruaridh McIlwraith admits nerves got the better of him before he faced Spain on Monday night. "I could hardly eat," said the Hibs full-back. "Then their winger went past me after thirty seconds and I thought, right, you'd better wake up." He went on to be his side's best player in a narrow defeat in Jaén, watched by his grandfather, who had never been on an aeroplane before. Hibs return to league action at Kilmarnock on Saturday.
  rumours:
    - {kind: move, person: Ruaridh McIlwraith, club: Bologna, window: 2023-summer, texts: [a, b, c, d, e, f], origins: [Scott Burns / Daily Record, Il Resto del Carlino], from: Hibernian, stage: talks, status: closed}
    - {kind: move, person: Callum Dargavel, club: Raith Rovers, window: 2023-summer, texts: [a], origins: [Scott Burns / Daily Record], from: Hibernian, stage: talks, status: closed}
    - {kind: move, person: Jurre Hoekzema, club: Bologna, window: 2023-summer, texts: [d, f], origins: [Il Resto del Carlino], from: Heerenveen, stage: interest, status: closed}

- id: it-zoffolini
  texts:
    - id: a
      date: 2025-04-08
      outlet: Corriere Romagna
      language: it
      text: |
        Il Borussia Dortmund a Martorano per il baby Zoffolini

        Il signore col piumino giallo e nero, domenica, non ha fatto molto per passare inosservato. Era un osservatore del Borussia Dortmund ed era lì per Elia Zoffolini, sedici anni compiuti a febbraio, 19 gol con l'Under 17 del Cesena. I tedeschi vorrebbero portarlo in Germania in estate e hanno già parlato con la famiglia, che gestisce uno stabilimento balneare a Cesenatico.

        Il Cavalluccio non sta a guardare e ha proposto al ragazzo il primo contratto da professionista, un triennale, con la promessa del ritiro con i grandi.
    - id: b
      date: 2025-04-09T09:15:00Z
      outlet: BVB-Newsblog
      language: de
      text: |
        BVB buhlt um italienisches Sturmtalent

        Borussia Dortmund schaut sich wieder in Italien um. Wie der „Corriere Romagna“ schreibt, haben die Schwarzgelben Kontakt zur Familie von Elia Zoffolini aufgenommen. Der 16-Jährige traf in dieser Saison bereits 19-mal für die U17 des Zweitligisten Cesena FC und soll im Sommer nach Brackel kommen. Sein Heimatverein hält dem Bericht zufolge mit dem Angebot eines Profivertrags dagegen.
    - id: c
      date: 2025-04-16T12:44:00Z
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Esclusiva TMW - Anche la Juventus su Zoffolini, gioiello del Cesena

        Secondo quanto raccolto dalla nostra redazione, la Juventus ha inserito Elia Zoffolini tra gli obiettivi estivi per il settore giovanile. I bianconeri seguono l'attaccante classe 2009 dal torneo giocato a gennaio con la Nazionale Under 16, ma non si sono ancora fatti vivi con il Cesena. Sul ragazzo, come raccontato dal Corriere Romagna, si è già mosso il Borussia Dortmund.
    - id: d
      date: 2025-05-06T16:30:00Z
      outlet: Ruhr Nachrichten
      author: Cedric Gebhardt
      language: de
      text: |
        Zoffolini sagt dem BVB zu – Einigung mit Cesena steht noch aus

        Borussia Dortmund steht kurz vor der Verpflichtung von Elia Zoffolini. Nach Informationen der Ruhr Nachrichten hat der italienische U16-Nationalspieler am Wochenende mit seinen Eltern das Jugendhaus besichtigt und anschließend seine Zusage für einen Wechsel zum 1. Juli gegeben. Das Vertragsangebot aus Cesena hat er ausgeschlagen.

        Letzte Details sind noch zwischen den Klubs zu klären. Im Gespräch ist eine Ablöse von 600.000 Euro. Eingeplant ist der Linksfuß zunächst für die U19.
    - id: e
      date: 2025-05-06T19:55:00Z
      outlet: TuttoCesena
      language: it
      text: |
        Zoffolini, ci siamo: ha scelto Dortmund

        Fa male, inutile girarci intorno. Le Ruhr Nachrichten, solitamente informatissime sulle cose giallonere, scrivono che Elia Zoffolini ha rifiutato il contratto del Cesena e ha dato la sua parola al Borussia. Tra le società mancano gli ultimi dettagli, sulla base di 600mila euro. Undici anni di pulmini, allenamenti e tornei, e al Manuzzi rischiamo di non vederlo nemmeno per un minuto.
    - id: f
      date: 2025-05-07T10:10:00Z
      outlet: Get German Football News
      language: en
      text: |
        Borussia Dortmund close to signing Elia Zoffolini

        Borussia Dortmund are close to a deal for 16-year-old Cesena forward Elia Zoffolini, Ruhr Nachrichten report. The Italy youth international has agreed to move in July after touring the club's facilities, and the two sides are finalising a fee of about €600,000. He would join up with the Under-19s at first. Juventus had also been credited with an interest by TuttoMercatoWeb last month.
  rumours:
    - {kind: move, person: Elia Zoffolini, club: Borussia Dortmund, window: 2025-summer, texts: [a, b, c, d, e, f], origins: [Corriere Romagna, Cedric Gebhardt / Ruhr Nachrichten], from: Cesena, stage: advanced, status: open, fee: 600000 EUR}
    - {kind: stay, person: Elia Zoffolini, club: Cesena, window: 2025-summer, texts: [a, b, d, e], origins: [Corriere Romagna, Cedric Gebhardt / Ruhr Nachrichten], stage: rejected, status: "off"}
    - {kind: move, person: Elia Zoffolini, club: Juventus, window: 2025-summer, texts: [c, f], origins: [TuttoMercatoWeb], from: Cesena, stage: interest, status: open}

- id: it-lemarchal
  texts:
    - id: a
      date: 2024-08-05T06:05:00Z
      outlet: Il Messaggero
      author: Fabrizio Ottaviani
      language: it
      text: |
        Lazio, blitz per Lemarchal: offerti dieci milioni al Rennes

        Lotito ha rotto gli indugi tra una votazione e l'altra in Senato. Sabato da Formello è partita una proposta da 10 milioni per Noham Lemarchal, ala destra del Rennes, 22 anni, madre algerina e un sinistro che Baroni ha chiesto espressamente. Nell'ultima Ligue 1 cinque gol e sei assist, quasi sempre entrando dalla panchina. I bretoni risponderanno a inizio settimana.

        Si lavora anche a sfoltire: il Verona ha chiesto il centrocampista Tiziano Frasconi, che ad Auronzo è rimasto ai margini.
    - id: b
      date: 2024-08-06T17:40:00Z
      outlet: Ouest-France
      language: fr
      text: |
        Stade Rennais. L'offre de la Lazio pour Noham Lemarchal repoussée

        Le Stade Rennais n'a pas traîné. Selon nos informations, le club a refusé, ce mardi, les 10 millions d'euros proposés par la Lazio Rome pour Noham Lemarchal. Les dirigeants rouge et noir en attendent 15 pour leur ailier, arrivé à la Piverdière à l'âge de 13 ans et sous contrat jusqu'en 2026. Le Malouin a participé normalement à la séance du matin, à douze jours de la réception de Lyon.
    - id: c
      date: 2024-08-06T20:12:00Z
      outlet: La Lazio Siamo Noi
      language: it
      text: |
        Calciomercato Lazio | Lemarchal, il Rennes dice no

        Doccia fredda dalla Francia. Stando a Ouest-France, il Rennes ha rispedito al mittente i 10 milioni offerti dai biancocelesti per Noham Lemarchal e ne pretende 15. Una distanza importante, soprattutto conoscendo le abitudini del presidente. Il tempo stringe: l'esordio in campionato contro il Venezia è in programma il 18 agosto all'Olimpico.
    - id: d
      date: 2024-08-12T11:28:00Z
      outlet: RMC Sport
      author: Fabrice Hawkins
      language: fr
      text: |
        🚨 Wolverhampton suit la situation de Noham Lemarchal (Rennes). Simple intérêt à ce stade, pas de contact entre les clubs.
    - id: e
      date: 2024-08-12T15:00:00Z
      outlet: Molineux News
      language: en
      text: |
        Wolves keen on 22-year-old winger Lazio failed to land

        Wolves are monitoring Rennes wide man Noham Lemarchal, according to RMC Sport's Fabrice Hawkins, though they have not yet approached the Ligue 1 club. Ouest-France reported last week that Lazio had an £8.6m offer for the Frenchman rejected.

        Left-footed and happiest cutting in from the right, he ranked in the top ten for completed dribbles per 90 minutes in France last season. Gary O'Neil is certainly short of that sort of threat.
    - id: f
      date: 2024-08-23T22:20:00Z
      outlet: Fabrizio Romano
      author: Fabrizio Romano
      language: en
      text: |
        🚨🦅 Noham Lemarchal to Lazio, here we go! Deal back on and sealed tonight with Rennes: €12.5m fixed fee plus €1.5m add-ons. Five year contract, medical on Sunday in Rome.
    - id: g
      date: 2024-08-24T07:35:00Z
      outlet: Stade Rennais Online
      language: fr
      text: |
        Mercato : Lemarchal va finalement rejoindre la Lazio

        On croyait le dossier enterré depuis le refus du début du mois. D'après Fabrizio Romano, Rennes et la Lazio sont pourtant tombés d'accord vendredi soir pour le transfert de Noham Lemarchal, moyennant 12,5 M€ et 1,5 M€ de bonus. La visite médicale est prévue dimanche. Le joueur formé au club s'en ira après 81 matchs et 11 buts en Rouge et Noir.
    - id: h
      date: 2024-08-24T21:05:00Z
      outlet: Cittaceleste
      language: it
      text: |
        Lemarchal, domani le visite con la Lazio: il programma

        Dopo l'accordo con il Rennes svelato da Fabrizio Romano, 12,5 milioni più bonus, cresce l'attesa per Noham Lemarchal. Il francese, sempre secondo l'esperto di mercato, sosterrà domani i controlli di rito e poi firmerà per cinque stagioni. Sui social i tifosi si stanno già dando appuntamento davanti alla clinica. Se tutto filerà liscio, potrebbe andare in panchina sabato prossimo contro il Milan.
  rumours:
    - {kind: move, person: Noham Lemarchal, club: Lazio, window: 2024-summer, texts: [a, b, c, e, f, g, h], origins: [Fabrizio Ottaviani / Il Messaggero, Ouest-France, Fabrizio Romano], from: Rennes, stage: agreed, status: open, fee: 12500000 EUR}
    - {kind: move, person: Noham Lemarchal, club: Wolverhampton Wanderers, window: 2024-summer, texts: [d, e], origins: [Fabrice Hawkins / RMC Sport], from: Rennes, stage: interest, status: open}
    - {kind: move, person: Tiziano Frasconi, club: Hellas Verona, window: 2024-summer, texts: [a], origins: [Fabrizio Ottaviani / Il Messaggero], from: Lazio, stage: talks, status: open}

- id: it-wierzbanowski
  texts:
    - id: a
      date: 2026-01-12T06:40:00Z
      outlet: Tuttosport
      language: it
      text: |
        Toro, un gigante da Berlino: si tratta Wierzbanowski

        Troppi gol presi di testa, e il Torino corre ai ripari. I granata stanno trattando con l'Union Berlino Kacper Wierzbanowski, centrale polacco di 27 anni e 196 centimetri, scivolato in panchina dopo un'operazione al menisco la scorsa primavera. I contatti, tenuti finora sotto traccia, vanno avanti da Capodanno. Cresciuto nel Lech Poznan, nove presenze in nazionale, ha sempre giocato in una difesa a tre: non avrebbe bisogno di istruzioni.
    - id: b
      date: 2026-01-12T11:22:00Z
      outlet: Berliner Kurier
      language: de
      text: |
        Ciao, Kacper? FC Turin will Unions Abwehr-Riesen

        In Köpenick sitzt er nur noch draußen, in Italien ist er gefragt. Laut der Turiner Sportzeitung Tuttosport verhandelt der FC Turin mit dem 1. FC Union über Kacper Wierzbanowski (27). Der Pole kommt seit seiner Knie-OP nicht mehr an der Stamm-Dreierkette vorbei, stand in dieser Saison erst 212 Minuten auf dem Rasen. Die Eisernen wollten sich wie üblich nicht äußern.
    - id: c
      date: 2026-01-17T18:10:00Z
      outlet: Sky Sport Deutschland
      author: Patrick Berger
      language: de
      text: |
        🚨 Exklusiv: Volle Einigung zwischen Union Berlin und Torino! Kacper #Wierzbanowski wechselt für 4 Mio. Euro fest in die Serie A. Vertrag bis 2029, Medizincheck am Montag. #fcunion
    - id: d
      date: 2026-01-17T19:30:00Z
      outlet: Toro News
      language: it
      text: |
        Wierzbanowski-Torino, dalla Germania: affare chiuso, lunedì le visite

        Il primo rinforzo dell'inverno è in arrivo. Patrick Berger di Sky Deutschland dà per raggiunto l'accordo tra Torino e Union Berlino per Kacper Wierzbanowski: 4 milioni di euro, titolo definitivo, contratto fino al 2029. Il difensore è atteso lunedì all'Istituto di Medicina dello Sport e potrebbe allenarsi al Filadelfia già il giorno successivo.
    - id: e
      date: 2026-01-20T05:55:00Z
      outlet: La Stampa
      author: Guglielmo Bonaudo
      language: it
      text: |
        Il ginocchio ferma Wierzbanowski: il Toro rinuncia e chiama il Sassuolo

        Aveva già fatto la foto con la sciarpa, all'aeroporto di Caselle. Dodici ore dopo Kacper Wierzbanowski era di nuovo lì, con lo stesso trolley e un biglietto per Berlino. Il suo trasferimento al Torino è saltato ieri pomeriggio, quando la risonanza al ginocchio destro, quello operato ad aprile, ha mostrato una cartilagine in condizioni peggiori del previsto. I medici granata hanno chiesto un secondo parere, arrivato alle cinque e identico al primo. A quel punto Cairo ha telefonato personalmente all'Union per dire che non se ne faceva nulla.

        È una prudenza figlia dell'esperienza. Negli ultimi anni il club ha pagato a caro prezzo più di una scommessa su giocatori reduci da lunghi infortuni, e con la curva in contestazione permanente nessuno aveva voglia di rischiare quattro milioni. Il polacco, raccontano, è uscito dall'ambulatorio in lacrime.

        Resta il problema, perché la difesa è tra le più battute del campionato e alla chiusura mancano meno di due settimane. Già in serata i dirigenti hanno contattato il Sassuolo per Samuele Ghirardotti, 25 anni, cuneese, un passato nelle giovanili granata fino agli Allievi. Gli emiliani hanno ascoltato senza sbilanciarsi. Un nuovo colloquio è fissato per giovedì a Milano, mentre la squadra oggi torna ad allenarsi con tre soli centrali di ruolo.
    - id: f
      date: 2026-01-20T09:48:00Z
      outlet: Transfermarkt
      language: de
      text: |
        Medizincheck nicht bestanden: Wierzbanowski-Wechsel nach Turin geplatzt

        Kacper Wierzbanowski wechselt doch nicht von Union Berlin zum FC Turin. Wie „La Stampa“ berichtet, nahmen die Italiener nach der Untersuchung des operierten rechten Knies Abstand von dem 4 Millionen Euro schweren Transfer. Der Innenverteidiger ist bereits zurück in der Hauptstadt, wo sein Vertrag bis 2027 läuft. Der Tabellenzwölfte der Serie A habe stattdessen wegen Samuele Ghirardotti (25) bei US Sassuolo angefragt.
    - id: g
      date: 2026-01-20T13:15:00Z
      outlet: Calcio Transfer Watch
      language: en
      text: |
        Torino set to sign Poland defender

        Torino have agreed a €4m (£3.5m) deal for Union Berlin centre-back Kacper Wierzbanowski, Sky Germany reported at the weekend. The 27-year-old will sign until 2029 once he has come through a medical. He has made only five Bundesliga appearances this season and will hope regular football earns him a place in Poland's squad for the World Cup play-offs in March.
  rumours:
    - {kind: move, person: Kacper Wierzbanowski, club: Torino, window: 2026-winter, texts: [a, b, c, d, e, f, g], origins: [Tuttosport, Patrick Berger / Sky Sport Deutschland, Guglielmo Bonaudo / La Stampa], from: Union Berlin, stage: withdrawn, status: "off", fee: 4000000 EUR}
    - {kind: move, person: Samuele Ghirardotti, club: Torino, window: 2026-winter, texts: [e, f], origins: [Guglielmo Bonaudo / La Stampa], from: Sassuolo, stage: talks, status: open}

- id: it-wendell
  texts:
    - id: a
      date: 2023-06-12
      outlet: Messaggero Veneto
      language: it
      text: |
        Udinese, Wendell Paraíba verso l'addio

        Dopo cinque stagioni e 148 partite in bianconero, Wendell Paraíba ha comunicato alla famiglia Pozzo di voler cambiare aria quest'estate. Alla base ci sono motivi personali: il padre non sta bene e la moglie è già rientrata a João Pessoa con i bambini. La società, riconoscente verso un mediano che non ha mai saltato un allenamento, non farà le barricate e si accontenterebbe di 4 milioni. Il contratto del ventinovenne scade nel 2025.
    - id: b
      date: 2023-06-12T10:20:00Z
      outlet: TuttoUdinese
      language: it
      text: |
        Wendell Paraiba ha chiesto di lasciare l'Udinese per ragioni familiari: lo scrive oggi il Messaggero Veneto. Il prezzo è di 4 milioni.
    - id: c
      date: 2023-06-21T18:45:00Z
      outlet: ge
      language: pt
      text: |
        Bahia abre negociação com a Udinese pelo volante Wendell Paraíba

        O Bahia iniciou conversas para contratar Wendell Paraíba, da Udinese, na janela que abre em 3 de julho. O ge apurou que o Tricolor já falou com os italianos e com o estafe do jogador, que gostou da ideia de morar no Nordeste, perto da família.

        Revelado pelo Sport, o volante de 29 anos está na Europa desde 2018. Ele é visto no CT Evaristo de Macedo como o marcador experiente que falta ao elenco de Renato Paiva. As partes ainda não chegaram a discutir valores.
    - id: d
      date: 2023-06-26T23:05:00Z
      outlet: Venê Casagrande
      author: Venê Casagrande
      language: pt
      text: |
        EXCLUSIVO: o Vasco enviou hoje proposta de 3 milhões de euros (R$ 15,6 milhões) à Udinese por Wendell Paraíba. Pagamento em três parcelas. Aguarda resposta.
    - id: e
      date: 2023-06-27T08:30:00Z
      outlet: Mondo Udinese
      language: it
      text: |
        Mercato Udinese – Derby brasiliano per Wendell: c'è la prima offerta

        Entriamo subito nei dettagli. Il giornalista Venê Casagrande fa sapere che il Vasco da Gama ha offerto 3 milioni di euro, in tre rate, per Wendell Paraiba. Il club di Rio prova così a superare il Bahia, che secondo Globo Esporte tratta con i friulani da una settimana. Ora la palla passa a Gino Pozzo, che difficilmente dice sì al primo colpo.
    - id: f
      date: 2023-07-04T21:15:00Z
      outlet: UOL
      language: pt
      text: |
        Udinese recusa Vasco, e Bahia acerta com Wendell Paraíba

        O Bahia chegou a um acordo nesta terça-feira com a Udinese e com Wendell Paraíba. Segundo apurou o UOL, o clube pagará 3,5 milhões de euros (R$ 18,4 milhões) à vista, e o volante fará exames em Salvador na quinta.

        A forma de pagamento foi decisiva. Na sexta-feira, os italianos recusaram a oferta do Vasco, de 3 milhões de euros parcelados. O Cruz-Maltino, que está na zona de rebaixamento, agora avalia o paraguaio Aldo Cristaldi, do Libertad.
    - id: g
      date: 2023-07-07T14:00:00Z
      outlet: Udinese
      language: it
      text: |
        Wendell Paraíba ceduto al Bahia

        Udinese Calcio comunica di aver ceduto a titolo definitivo Wendell Paraíba all'Esporte Clube Bahia. Arrivato in Friuli nell'estate del 2018, Wendell si è fatto voler bene da tutti per serietà e spirito di sacrificio, indossando in undici occasioni la fascia di capitano. A lui e alla sua famiglia va l'abbraccio del club. Obrigado e mandi, Wendell!
  rumours:
    - {kind: exit, person: Wendell Paraíba, club: Udinese, window: 2023-summer, texts: [a, b], origins: [Messaggero Veneto], stage: interest, status: done}
    - {kind: move, person: Wendell Paraíba, club: Bahia, window: 2023-summer, texts: [c, e, f, g], origins: [ge, UOL, Udinese], from: Udinese, stage: done, status: done, fee: 3500000 EUR}
    - {kind: move, person: Wendell Paraíba, club: Vasco da Gama, window: 2023-summer, texts: [d, e, f], origins: [Venê Casagrande, UOL], from: Udinese, stage: rejected, status: elsewhere, fee: 3000000 EUR}
    - {kind: move, person: Aldo Cristaldi, club: Vasco da Gama, window: 2023-summer, texts: [f], origins: [UOL], from: Libertad, stage: interest, status: open}

- id: it-montefiorino
  texts:
    - id: a
      date: 2026-02-17T06:25:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Juve-Montefiorino, il rinnovo è in salita

        Due ore alla Continassa non sono bastate. L'incontro di ieri tra la Juventus e l'agente di Davide Montefiorino si è chiuso con un milione e mezzo di distanza sull'ingaggio e l'impegno a rivedersi a marzo. Il regista azzurro, 26 anni, è in scadenza nel 2027 e guadagna quanto guadagnava quando arrivò dall'Empoli da semplice promessa. Nel frattempo è diventato vicecapitano e il giocatore con più minuti della rosa. La trattativa prosegue, ma il clima è meno disteso che a Natale.
    - id: b
      date: 2026-02-23T22:30:00Z
      outlet: AS
      author: Íñigo Barrenetxea
      language: es
      text: |
        Montefiorino, el cerebro que quiere Simeone

        El Atlético ya dibuja la plantilla del próximo curso y en ella aparece un italiano. Según ha podido saber AS, Davide Montefiorino, mediocentro de la Juventus, es el favorito del club rojiblanco para reforzar la medular en verano. Al Cholo le entusiasma su mezcla de pausa y colmillo, y los informes se acumulan en el Metropolitano desde octubre. De momento no ha habido llamada a Turín. El toscano acaba contrato en 2027 y la Vecchia Signora lo tasa en 50 millones.
    - id: c
      date: 2026-02-24T08:10:00Z
      outlet: Tuttojuve
      language: it
      text: |
        Dalla Spagna - Simeone vuole Montefiorino

        L'Atletico Madrid ha messo Davide Montefiorino in cima alla lista per l'estate: lo sostiene AS, precisando che i colchoneros non hanno ancora contattato la Juventus. Una voce che arriva in un momento delicato, visto che i colloqui per il prolungamento, come raccontato dal Corriere dello Sport, procedono a rilento. Il centrocampista sarà regolarmente in campo domani sera in Champions.
    - id: d
      date: 2026-03-04T05:00:00Z
      outlet: Sport Bild
      author: Christian Falk
      language: de
      text: |
        Juve-Star auf Bayerns Schattenliste

        Der FC Bayern hat für den Sommer einen neuen Sechser im Blick. Nach SPORT BILD-Informationen wurde in der letzten Kaderplanungs-Runde an der Säbener Straße über Davide Montefiorino (26) von Juventus Turin gesprochen. Die Scouts loben seine Ruhe unter Druck, Passquote: 93 Prozent! Kontakt gab es noch nicht. Der Aufsichtsrat müsste ein solches Geschäft ohnehin erst absegnen.
    - id: e
      date: 2026-03-04T16:20:00Z
      outlet: Fichajes.net
      language: es
      text: |
        Guerra total entre Atlético y Bayern por Montefiorino

        El Atlético de Madrid tiene un problema. El Bayern de Múnich se ha fijado también en Davide Montefiorino, tal y como desvela Sport Bild, y amenaza con arrebatarle al que, según AS, es el gran deseo de Simeone para el verano. El internacional italiano de la Juventus se perfila así como protagonista de uno de los culebrones del mercado, con dos gigantes dispuestos a todo.
    - id: f
      date: 2026-03-19T12:05:00Z
      outlet: Romeo Agresti
      author: Romeo Agresti
      language: it
      text: |
        #Juventus: raggiunto stamattina l'accordo totale per il rinnovo di #Montefiorino fino al 2031. Firma dopo la sosta per le nazionali ⚪️⚫️
    - id: g
      date: 2026-04-02T15:00:00Z
      outlet: Juventus
      language: it
      text: |
        Ufficiale | Davide Montefiorino rinnova fino al 2031

        La storia continua. Davide Montefiorino ha firmato oggi il nuovo contratto che lo lega alla Juventus fino al 30 giugno 2031. Centosettantadue presenze, quattordici gol e un numero incalcolabile di palloni passati dai suoi piedi: dal primo giorno Davide ha dimostrato di sapere che cosa significhi indossare questa maglia. Congratulazioni, Monte. Fino alla fine!
    - id: h
      date: 2026-04-02T17:12:00Z
      outlet: Bavarian Football Works
      language: en
      text: |
        Cross him off: Davide Montefiorino extends with Juventus

        Well, that was fun while it lasted. Juventus announced on Thursday that Davide Montefiorino has signed a new deal through 2031. The Italian was linked with a summer move to Bayern Munich by Sport Bild's Christian Falk only a month ago. Whether the Rekordmeister really need another expensive No. 6 is an argument you are welcome to carry on in the comments.
  rumours:
    - {kind: stay, person: Davide Montefiorino, club: Juventus, window: 2026-summer, texts: [a, c, f, g, h], origins: [Corriere dello Sport, Romeo Agresti, Juventus], stage: done, status: done}
    - {kind: move, person: Davide Montefiorino, club: Atlético Madrid, window: 2026-summer, texts: [b, c, e], origins: [Íñigo Barrenetxea / AS], from: Juventus, stage: interest, status: "off"}
    - {kind: move, person: Davide Montefiorino, club: Bayern Munich, window: 2026-summer, texts: [d, e, h], origins: [Christian Falk / Sport Bild], from: Juventus, stage: interest, status: "off"}

- id: it-oyelaran
  texts:
    - id: a
      date: 2024-04-23T06:15:00Z
      outlet: Il Secolo XIX
      language: it
      text: |
        Samp, missione Oyelaran: si tratta con il Norwich

        Undici gol, e la Sud che gli ha dedicato un coro sulle note dei Beatles. La Sampdoria vuole acquistare Tobi Oyelaran, arrivato ad agosto in prestito secco dal Norwich, proprietario del cartellino. La settimana scorsa, a Londra, il presidente Manfredi ha incontrato i dirigenti inglesi per impostare l'operazione in vista dell'estate. La richiesta è di 3 milioni, tanti per un club che deve rispettare il piano di ristrutturazione del debito. Il ventiduenne di Croydon, intanto, ha preso casa a Nervi e ordina la focaccia in genovese.
    - id: b
      date: 2024-04-23T12:40:00Z
      outlet: The Pink Un
      language: en
      text: |
        Sampdoria open talks over City loanee - report

        Sampdoria have met Norwich City officials to discuss signing Tobi Oyelaran permanently this summer, according to Genoa-based newspaper Il Secolo XIX. The Canaries are said to want around £2.6m for the striker, who has scored 11 times on loan in Serie B.

        Oyelaran made just six substitute appearances at Carrow Road after stepping up from the academy and has two years left on his contract. There is no purchase option in the current agreement.
    - id: c
      date: 2024-05-04T21:00:00Z
      outlet: The Sun
      author: Alan Nixon
      language: en
      text: |
        ITALIAN JOB Millwall plot summer swoop for Norwich's forgotten striker

        MILLWALL want to bring Tobi Oyelaran home to South London. Lions boss Neil Harris has had the Norwich hitman, 22, watched three times during his red-hot loan spell in Italy, SunSport understands. Harris is desperate for pace up top after his side managed just 45 league goals. And he hopes the lure of living near his mum will swing it.
    - id: d
      date: 2024-05-05T09:25:00Z
      outlet: SampNews24
      language: it
      text: |
        Calciomercato Sampdoria, spunta il Millwall per Oyelaran

        Si complica la corsa a Tobi Oyelaran? Secondo il Sun, il Millwall ha fatto seguire tre volte l'attaccante di proprietà del Norwich e vorrebbe riportarlo a Londra in estate. I blucerchiati, stando a quanto scritto nelle scorse settimane dal Secolo XIX, hanno già avviato i colloqui con i Canaries per comprarlo. Oggi l'inglese guiderà l'attacco contro la Reggiana, con i playoff in palio.
    - id: e
      date: 2024-05-05T13:30:00Z
      outlet: Football League World
      language: en
      text: |
        Millwall eyeing move for Norwich City striker

        Millwall are interested in Norwich City forward Tobi Oyelaran ahead of the summer window, as per Alan Nixon of The Sun. The 22-year-old has been scouted on three occasions while out on loan in Italy.

        It is easy to see the appeal. Only a handful of Championship sides scored fewer goals than the Lions this season, and a young, local striker with resale value is just the profile they should be going for.
    - id: f
      date: 2024-05-29T17:50:00Z
      outlet: Telenord
      language: it
      text: |
        Sampdoria, prima offerta per Oyelaran: 1,8 milioni

        Smaltita la delusione dei playoff, la Sampdoria si muove. Secondo quanto risulta a Telenord, ieri il club ha inviato al Norwich un'offerta scritta di 1,8 milioni di euro, più 400mila in caso di promozione, per l'acquisto di Tobi Oyelaran. Gli inglesi, alle prese con il cambio in panchina, si sono presi due settimane per rispondere.

        Per la porta, invece, è stato proposto ai blucerchiati dal suo agente Nicolò Barbagelata, 28 anni, della Virtus Entella.
    - id: g
      date: 2024-05-30T07:55:00Z
      outlet: ClubDoria46
      language: it
      text: |
        Oyelaran, la Sampdoria offre 1,8 milioni più bonus al Norwich (fonte Telenord): risposta attesa entro metà giugno.
  rumours:
    - {kind: move, person: Tobi Oyelaran, club: Sampdoria, window: 2024-summer, texts: [a, b, d, f, g], origins: [Il Secolo XIX, Telenord], from: Norwich City, stage: bid, status: open, fee: 1800000 EUR}
    - {kind: move, person: Tobi Oyelaran, club: Millwall, window: 2024-summer, texts: [c, d, e], origins: [Alan Nixon / The Sun], from: Norwich City, stage: interest, status: open}
    - {kind: move, person: Nicolò Barbagelata, club: Sampdoria, window: 2024-summer, texts: [f], origins: [Telenord], from: Virtus Entella, stage: talks, status: open}

- id: it-perroudin
  texts:
    - id: a
      date: 2025-06-24
      outlet: Il Giornale di Vicenza
      language: it
      text: |
        Lane, idea svizzera per la trequarti: Maël Perroudin

        Il Vicenza guarda oltre confine. Nei giorni scorsi il club di via Schio ha chiesto informazioni al Neuchâtel Xamax su Maël Perroudin, 24 anni, dodici reti nell'ultima seconda divisione elvetica. Destro naturale, parte da sinistra e calcia benissimo le punizioni; la nonna materna è di Marostica e lui al Menti è già stato, da bambino, in curva. Gli svizzeri lo valutano 400mila euro.

        In difesa si avvicina invece Filippo Dalla Vedova della Pro Vercelli: siamo agli ultimi dettagli.
    - id: b
      date: 2025-06-24T09:45:00Z
      outlet: Trivenetogoal
      language: it
      text: |
        Vicenza, sondaggio per Perroudin. Dalla Vedova ai dettagli

        Doppio movimento in casa biancorossa, stando al Giornale di Vicenza in edicola oggi. Il Lane ha preso contatto con lo Xamax per il fantasista Mael Perroudin, classe 2001, ed è ormai vicinissimo a Filippo Dalla Vedova, centrale della Pro Vercelli. Dopo l'ennesima delusione ai playoff, la proprietà punta a consegnare al tecnico una rosa quasi completa per l'inizio del ritiro.
    - id: c
      date: 2025-06-26T15:30:00Z
      outlet: ArcInfo
      language: fr
      text: |
        Xamax: Vicence s'est bien renseigné sur Maël Perroudin

        Le meilleur buteur de la Maladière prendra-t-il la route de la Vénétie? Selon nos propres sources, Vicence, ambitieux pensionnaire de troisième division italienne, a appelé deux fois Neuchâtel Xamax au sujet de Maël Perroudin, sans formuler d'offre. Le Vaudruzien, à qui il reste un an de contrat, était présent à la reprise. «Je laisse mon agent s'occuper de ça, moi je cours», a-t-il souri entre deux séries de sprints.
    - id: d
      date: 2025-07-02T10:05:00Z
      outlet: Blick
      language: de
      text: |
        Aufsteiger Thun bietet für Xamax-Topskorer

        Der FC Thun rüstet für die Super League auf. Blick weiss: Die Berner Oberländer haben Xamax 300'000 Franken für Maël Perroudin (24) geboten. Eine Antwort aus Neuenburg steht noch aus. Der Offensivmann hat den Thunern letzte Saison gleich drei Tore eingeschenkt – das hat offenbar Eindruck gemacht. Gemäss «ArcInfo» hat sich auch der italienische Drittligist Vicenza nach dem Romand erkundigt.
    - id: e
      date: 2025-07-07T19:20:00Z
      outlet: TVA Vicenza
      language: it
      text: |
        Il Vicenza si ritira dalla corsa a Perroudin

        Non sarà Maël Perroudin il nuovo trequartista del Vicenza. La società, secondo quanto appreso dalla nostra emittente, oggi ha informato lo Xamax di non essere più interessata: lo staff preferisce un giocatore che conosca già la Serie C. Nessuna asta, dunque, con il Thun, che secondo il Blick ha offerto 300mila franchi. La squadra si radunerà lunedì prossimo per i test atletici, poi la partenza per l'Altopiano.
    - id: f
      date: 2025-07-08T07:40:00Z
      outlet: RTN
      language: fr
      text: |
        Football : Vicence renonce au Xamaxien Maël Perroudin, rapporte la télévision italienne TVA Vicenza.
    - id: g
      date: 2025-07-09T10:00:00Z
      outlet: LR Vicenza
      language: it
      text: |
        Ufficiale: Filippo Dalla Vedova in biancorosso

        La società LR Vicenza comunica di aver acquisito a titolo definitivo dalla FC Pro Vercelli 1892 i diritti alle prestazioni sportive di Filippo Dalla Vedova. Il difensore, nato a Feltre nel 1999, vanta 131 presenze in Serie C e ha sottoscritto un contratto valido fino al 30 giugno 2028. Benvenuto, Filippo!
  rumours:
    - {kind: move, person: Maël Perroudin, club: Vicenza, window: 2025-summer, texts: [a, b, c, d, e, f], origins: [Il Giornale di Vicenza, ArcInfo, TVA Vicenza], from: Neuchâtel Xamax, stage: withdrawn, status: "off"}
    - {kind: move, person: Maël Perroudin, club: Thun, window: 2025-summer, texts: [d, e], origins: [Blick], from: Neuchâtel Xamax, stage: bid, status: open, fee: 300000 CHF}
    - {kind: move, person: Filippo Dalla Vedova, club: Vicenza, window: 2025-summer, texts: [a, b, g], origins: [Il Giornale di Vicenza, LR Vicenza], from: Pro Vercelli, stage: done, status: done}

- id: wehrle
  texts:
    - id: a
      date: 2024-07-08T17:40:00Z
      outlet: Badische Zeitung
      language: de
      text: |
        Brighton klopft wegen Jannis Wehrle beim SC Freiburg an

        Beim Trainingsauftakt stand er wie immer als einer der Ersten auf dem Platz. Ob Jannis Wehrle auch zum Saisonstart noch da ist, erscheint allerdings fraglich. Nach BZ-Informationen hat sich Brighton & Hove Albion in der vergangenen Woche beim Sport-Club nach dem 23 Jahre alten Innenverteidiger erkundigt. Ein Angebot liegt bislang nicht vor.

        Wehrle, in Titisee-Neustadt aufgewachsen, kam mit zwölf Jahren in die Freiburger Fußballschule und verpasste in der abgelaufenen Runde nur drei Ligaspiele. Sein Vertrag läuft bis 2027, eine Ausstiegsklausel enthält er nicht.
    - id: b
      date: 2024-07-09T08:15:00Z
      outlet: Sussex World
      language: en
      text: |
        Albion make enquiry for 6ft 4in Bundesliga defender

        Brighton have asked Freiburg about the availability of centre-back Jannis Wehrle, according to German regional newspaper Badische Zeitung.

        The 23-year-old is left-footed, comfortable stepping into midfield and started 31 league games last term, so it is not hard to see why he might appeal. No offer has been lodged as yet and the Black Forest club, who have him tied down for another three years, are under little pressure to do business.

        The Seagulls fly out for their pre-season tour later this month.
    - id: c
      date: 2024-07-15T11:02:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Freiburg lehnt erstes Angebot für Wehrle ab

        Der SC Freiburg bleibt hart. Nach Sky Infos haben die Breisgauer am Wochenende eine Offerte von Brighton über 17 Millionen Euro für Jannis Wehrle zurückgewiesen. Der Abwehrspieler möchte den Schritt in die Premier League gerne machen, will aber keinen Ärger mit seinem Ausbildungsverein.

        Für den Fall der Fälle sondiert der SC bereits den Markt. Wie Sky erfuhr, steht Mattis Overkamp (22) vom SC Paderborn weit oben auf der Freiburger Liste. Kontakt zu den Ostwestfalen gab es noch nicht.
    - id: d
      date: 2024-07-16
      outlet: BBC Sport
      language: en
      text: |
        Freiburg have turned down a £14.3m bid from Brighton for German defender Jannis Wehrle, 23. (Sky Germany - in German)
    - id: e
      date: 2024-07-22T19:25:00Z
      outlet: The Athletic
      author: Helen Marchbank
      language: en
      text: |
        Brighton agree deal for Freiburg's Jannis Wehrle

        Brighton & Hove Albion have reached an agreement with Freiburg to sign Jannis Wehrle for €22million (£18.5m), plus a further €3m in add-ons.

        Sources briefed on the negotiations, who spoke anonymously to protect relationships, told The Athletic that the breakthrough came on Monday afternoon, just over a week after an opening proposal was knocked back. Personal terms on a five-year contract are settled and the defender is due to have his medical on Wednesday.

        Brighton first watched Wehrle when he was playing for Freiburg's reserves in the third tier. He will go straight into the first-team squad.
    - id: f
      date: 2024-07-23T07:50:00Z
      outlet: fussballtransfers.com
      language: de
      text: |
        Durchbruch im Wehrle-Poker

        Jannis Wehrle zieht es auf die Insel. Wie ‚The Athletic‘ berichtet, hat sich Brighton & Hove Albion mit dem SC Freiburg auf eine Sockelablöse von 22 Millionen Euro verständigt, drei weitere Millionen können als Boni folgen. Am morgigen Mittwoch soll der Linksfuß den Medizincheck absolvieren.

        Einen Teil des Geldes könnte der Sport-Club gleich wieder ausgeben: Laut ‚Sky‘ haben die Badener Paderborns Mattis Overkamp als Nachfolger ins Auge gefasst.
    - id: g
      date: 2024-07-25T10:00:00Z
      outlet: Brighton & Hove Albion
      language: en
      text: |
        Wehrle joins Albion

        We are pleased to confirm the signing of Jannis Wehrle from SC Freiburg on a contract until June 2029, for undisclosed terms.

        The defender made 74 senior appearances for the German club and has nine caps at under-21 level. He will wear the number 26 shirt.

        "Freiburg has been my home for half of my life, so it had to be something special," he said. "After the first conversation I knew this was the right place. I can't wait to meet the fans at the Amex."
  rumours:
    - kind: move
      person: Jannis Wehrle
      club: Brighton & Hove Albion
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Badische Zeitung, Florian Plettenberg / Sky Sport Deutschland, Helen Marchbank / The Athletic, Brighton & Hove Albion]
      from: Freiburg
      stage: done
      status: done
      fee: 22000000 EUR
    - kind: move
      person: Mattis Overkamp
      club: Freiburg
      window: 2024-summer
      texts: [c, f]
      origins: [Florian Plettenberg / Sky Sport Deutschland]
      from: Paderborn
      stage: interest
      status: open

- id: kabangu
  texts:
    - id: a
      date: 2025-07-10T05:30:00Z
      outlet: L'Eco di Bergamo
      language: it
      text: |
        Atalanta, per la fascia si tratta Kabangu del Bruges

        La pista è di nuovo belga. A quanto risulta al nostro giornale, l'Atalanta ha avviato i colloqui con il Bruges per Yannick Kabangu, esterno offensivo classe 2003, undici gol e nove assist nell'ultima stagione. Gli osservatori di Zingonia lo seguono dall'autunno e martedì c'è stato un primo incontro a Milano tra i due club.

        Nato a Liegi da genitori congolesi, destro di piede, Kabangu parte di preferenza da sinistra ma ha giocato anche da seconda punta. I fiamminghi lo valutano una ventina di milioni.
    - id: b
      date: 2025-07-10T12:20:00Z
      outlet: Walfoot
      language: fr
      text: |
        Un Brugeois de plus vers la Serie A ?

        Le Club de Bruges va avoir du mal à conserver ses meilleurs éléments. D'après L'Eco di Bergamo, l'Atalanta a entamé des discussions avec les Blauw en Zwart au sujet de Yannick Kabangu. Une première réunion aurait eu lieu mardi à Milan.

        Le Liégeois de 22 ans, sous contrat jusqu'en 2027, sort de la meilleure saison de sa jeune carrière. Dans la Venise du Nord, on ne compte pas le brader : il est estimé à quelque 20 millions d'euros.
    - id: c
      date: 2025-07-16T21:45:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Atalanta, presentata l'offerta per Kabangu: le cifre

        La Dea accelera. In serata è partita la prima proposta ufficiale al Club Brugge per Yannick Kabangu: 15 milioni di euro più 2 di bonus. La risposta dei belgi è attesa entro il fine settimana, mentre con gli agenti del giocatore resta da discutere l'ingaggio.

        Si muove qualcosa anche in uscita: il Cesena ha chiesto in prestito ai nerazzurri il centrocampista Tommaso Pezzotta, vent'anni, reduce da un buon campionato con l'Under 23.
    - id: d
      date: 2025-07-19T14:05:00Z
      outlet: Stuttgarter Nachrichten
      language: de
      text: |
        VfB grätscht bei Kabangu dazwischen

        Der VfB Stuttgart steht vor einem Überraschungscoup. Nach Informationen unserer Redaktion sind die Verhandlungen mit dem FC Brügge über Flügelstürmer Yannick Kabangu weit fortgeschritten, es geht nur noch um Zahlungsmodalitäten. Die Ablöse soll bei 18 Millionen Euro liegen.

        Dabei schien der Belgier schon auf dem Weg nach Italien: Atalanta Bergamo hat laut Sky Italia 15 Millionen Euro geboten. Doch am Donnerstag war der 22-Jährige unbemerkt in Bad Cannstatt, ließ sich das Clubgelände zeigen und sprach zwei Stunden lang mit dem Trainer.
    - id: e
      date: 2025-07-20T09:10:00Z
      outlet: La Dernière Heure
      language: fr
      text: |
        Kabangu sera Stuttgartois : visite médicale ce lundi

        Tout est bouclé. Selon nos informations, Bruges, Stuttgart et Yannick Kabangu sont tombés d'accord samedi soir. Le Club percevra 18 millions d'euros et conservera 10 % sur la plus-value à la revente. L'ailier a fait ses adieux à ses équipiers et passera ses tests médicaux lundi en Allemagne, où l'attend un bail de cinq ans.

        Formé au Standard, qui ne l'avait pas retenu à seize ans, il aura disputé 88 rencontres avec les Gazelles.
    - id: f
      date: 2025-07-20T16:30:00Z
      outlet: Calcio Atalanta
      language: it
      text: |
        Beffa Kabangu: va allo Stoccarda

        Dieci giorni di corteggiamento e poi il sorpasso all'ultima curva. Yannick Kabangu, per il quale l'Atalanta aveva messo sul piatto 15 milioni più bonus come raccontato da Di Marzio, giocherà nello Stoccarda: lo scrive il quotidiano belga La Dernière Heure, che parla di accordo totale con il Bruges a 18 milioni e di visite mediche fissate per domani. Da Zingonia, per ora, nessun commento.
    - id: g
      date: 2025-07-22T09:00:00Z
      outlet: VfB Stuttgart
      language: de
      text: |
        Yannick Kabangu wechselt zum VfB

        Der VfB Stuttgart hat Yannick Kabangu vom Club Brügge verpflichtet. Der 22-jährige Offensivspieler unterschrieb einen bis zum 30. Juni 2030 gültigen Vertrag und erhält die Rückennummer 19.

        Yannick Kabangu: „Ich habe vom ersten Moment an gespürt, wie sehr man mich hier haben wollte. Über die Cannstatter Kurve habe ich schon viel gehört, jetzt möchte ich sie so schnell wie möglich selbst erleben.“

        Herzlich willkommen in Stuttgart, Yannick!
  rumours:
    - kind: move
      person: Yannick Kabangu
      club: Atalanta
      window: 2025-summer
      texts: [a, b, c, d, f]
      origins: ["L'Eco di Bergamo", Gianluca Di Marzio / Sky Sport Italia]
      from: Club Brugge
      stage: bid
      status: elsewhere
      fee: 15000000 EUR
    - kind: move
      person: Yannick Kabangu
      club: VfB Stuttgart
      window: 2025-summer
      texts: [d, e, f, g]
      origins: [Stuttgarter Nachrichten, La Dernière Heure, VfB Stuttgart]
      from: Club Brugge
      stage: done
      status: done
      fee: 18000000 EUR
    - kind: move
      person: Tommaso Pezzotta
      club: Cesena
      window: 2025-summer
      texts: [c]
      origins: [Gianluca Di Marzio / Sky Sport Italia]
      from: Atalanta
      stage: talks
      status: open

- id: sarmento
  texts:
    - id: a
      date: 2023-10-24T06:00:00Z
      outlet: Tuttosport
      language: it
      text: |
        Juve, missione a Braga: per gennaio piace Sarmento

        TORINO - Un regista, giovane e con l'ingaggio sostenibile. L'identikit tracciato alla Continassa per il mercato di gennaio porta dritto a Duarte Sarmento, 21 anni, cervello dello Sporting Braga. Un emissario della Juventus lo ha visto dal vivo due volte nell'ultimo mese e le relazioni sono entusiastiche: gioca a due tocchi, non ha paura del contrasto, calcia le punizioni.

        Figlio di un insegnante di matematica, in patria lo chiamano "o Compasso". Il contratto scade nel 2025 e contiene una clausola da 25 milioni. I bianconeri, per il momento, osservano.
    - id: b
      date: 2023-10-24T10:35:00Z
      outlet: zerozero
      language: pt
      text: |
        Em Itália apontam Duarte Sarmento à Juventus

        As exibições de Duarte Sarmento não passam despercebidas além-fronteiras. Escreve esta terça-feira o Tuttosport que a Juventus já observou por duas vezes o médio do SC Braga e pondera avançar na reabertura do mercado, em janeiro.

        O internacional sub-21 português leva dois golos e quatro assistências em 13 jogos nesta temporada e está ligado aos arsenalistas até 2025, com uma cláusula de rescisão de 25 milhões de euros.
    - id: c
      date: 2023-10-26T13:00:00Z
      outlet: The Old Lady Diary
      language: en
      text: |
        Juventus eye Portuguese playmaker for January

        Juventus have sent a scout to watch Braga midfielder Duarte Sarmento on two occasions and are thinking about a winter move, reports Tuttosport, as relayed by TuttoJuve.

        The 21-year-old has a €25m release clause, which looks steep for a club that spent next to nothing in the summer.

        Our view: the Bianconeri have needed someone who can dictate the tempo for years. Whether a lad with 40 top-flight games is the answer is another matter.
    - id: d
      date: 2023-11-03T07:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        SAD acelera renovação de Sarmento

        O Braga não quer correr riscos e já negoceia com o empresário de Duarte Sarmento a renovação do contrato do médio, apurou O JOGO. Em cima da mesa está um vínculo até 2028, com o salário a triplicar e uma subida substancial da cláusula. As partes voltam a reunir-se na próxima semana.

        Natural de Vila Verde, o camisola 18 chegou aos guerreiros com nove anos e é hoje o jogador de campo mais utilizado do plantel.
    - id: e
      date: 2023-11-03T15:12:00Z
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Dal Portogallo: il Braga tratta il rinnovo di Sarmento, obiettivo della Juve

        Si complica la strada che porta a Duarte Sarmento. Secondo O Jogo, il Braga ha aperto il tavolo per prolungare fino al 2028 il contratto del centrocampista, con stipendio triplicato e clausola più alta. Il classe 2002, come scritto nei giorni scorsi da Tuttosport, è tra i profili seguiti dalla Juventus per la sessione invernale.
    - id: f
      date: 2023-11-14T18:00:00Z
      outlet: SC Braga
      language: pt
      text: |
        Duarte Sarmento é Gverreiro até 2028

        O SC Braga informa que renovou o contrato de Duarte Sarmento, que passa a ser válido até junho de 2028. A cláusula de rescisão fica fixada em 45 milhões de euros.

        «Fui apanha-bolas neste estádio. Assinar este contrato ao lado dos meus pais é um orgulho que não sei explicar. Ainda tenho muito para ganhar aqui», afirmou o médio aos meios do clube.
    - id: g
      date: 2023-11-14T19:40:00Z
      outlet: Calciomercato.com
      language: it
      text: |
        UFFICIALE: Sarmento, accostato alla Juventus per gennaio, rinnova con il Braga fino al 2028. Lo annuncia il club portoghese: la clausola sale a 45 milioni.
  rumours:
    - kind: move
      person: Duarte Sarmento
      club: Juventus
      window: 2024-winter
      texts: [a, b, c, e, g]
      origins: [Tuttosport]
      from: Braga
      stage: interest
      status: "off"
    - kind: stay
      person: Duarte Sarmento
      club: Braga
      window: 2024-winter
      texts: [d, e, f, g]
      origins: [O Jogo, SC Braga]
      stage: done
      status: done

- id: garmendia
  texts:
    - id: a
      date: 2025-03-18T22:50:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        El Bayern se fija en Oier Garmendia

        El Bayern de Múnich tiene en su agenda a Oier Garmendia para el próximo verano. Según ha podido saber MD, el gigante bávaro ha seguido al guardameta de la Real Sociedad en sus últimos cuatro partidos y lo considera uno de los mejores candidatos para el relevo en su portería.

        El de Azpeitia, de 24 años, suma doce porterías a cero en Liga en su primera campaña como titular. Tiene contrato hasta 2029 y en Anoeta, donde no ha llegado ninguna llamada, recuerdan que su cláusula es de 50 millones.
    - id: b
      date: 2025-03-19T08:25:00Z
      outlet: tz
      language: de
      text: |
        Baske für den Kasten? FC Bayern beobachtet wohl Spanien-Keeper

        München – Die Torwartfrage lässt den Rekordmeister nicht los. Wie die spanische Mundo Deportivo berichtet, hat der FC Bayern für den Sommer ein Auge auf Oier Garmendia von Real Sociedad San Sebastián geworfen. Viermal in Folge sollen Scouts von der Säbener Straße auf der Tribüne gesessen haben.

        Der 1,93-Meter-Mann gilt als glänzender Fußballer und spielte bis zu seinem 14. Lebensjahr nebenher Pelota. Billig wäre er nicht: Seine Ausstiegsklausel liegt bei 50 Millionen Euro.
    - id: c
      date: 2025-03-19T11:00:00Z
      outlet: Fichajes al Día
      language: es
      text: |
        Un gigante alemán, tras el portero de la Real

        El Bayern de Múnich tiene en su agenda a Oier Garmendia de cara al próximo verano. El gigante bávaro ha seguido al guardameta de la Real Sociedad en sus últimos cuatro encuentros y lo considera uno de los mejores candidatos para el relevo en su portería.

        El de Azpeitia, de 24 años, acumula doce porterías a cero en Liga en su primera campaña como titular. Tiene contrato hasta 2029 y en Anoeta recuerdan que su cláusula es de 50 millones.
    - id: d
      date: 2025-03-20T09:45:00Z
      outlet: Daily Express
      language: en
      text: |
        Bayern Munich 'ready to swoop' for goalkeeper who once saved three penalties in a night

        Bayern Munich are plotting a stunning summer raid for Real Sociedad stopper Oier Garmendia, according to reports in Spain.

        The German giants are said to have been blown away by the 24-year-old, who has a £42million buyout clause in his contract. Garmendia shot to fame last season when he kept out three spot-kicks in a Copa del Rey shoot-out, and he is now knocking on the door of the national squad.
    - id: e
      date: 2025-03-21T12:30:00Z
      outlet: Bild
      author: Christian Falk
      language: de
      text: |
        Das ist dran am Torwart-Gerücht

        Holt Bayern im Sommer Oier Garmendia (24)? Das hatte „Mundo Deportivo“ ins Spiel gebracht.

        BILD weiß: NEIN! Der Keeper von Real Sociedad ist in München kein Thema und war es auch nie. Es gibt kein Interesse, kein Scout war seinetwegen in Spanien.

        Heiß ist dagegen eine andere Personalie: Nach BILD-Informationen verhandeln die Bosse mit Ersatz-Torwart Korbinian Aigner (21) über einen neuen Vertrag bis 2029. Das erste Treffen mit seinem Berater fand am Dienstag statt.
    - id: f
      date: 2025-03-21T17:05:00Z
      outlet: El Desmarque
      language: es
      text: |
        En Alemania desmienten el interés del Bayern por Garmendia

        Puede respirar la afición txuri-urdin. El Bayern no está interesado en Oier Garmendia ni lo ha estado nunca, asegura este viernes Christian Falk, periodista del diario Bild y una de las voces mejor informadas sobre el club muniqués. Ni siquiera habría enviado ojeadores para verle.

        El meta, ajeno al ruido, se ejercitó con normalidad en Zubieta antes de disfrutar de un fin de semana libre por el parón de selecciones.
  rumours:
    - kind: move
      person: Oier Garmendia
      club: Bayern Munich
      window: 2025-summer
      texts: [a, b, c, d, e, f]
      origins: [Mundo Deportivo]
      from: Real Sociedad
      stage: denied
      status: "off"
    - kind: stay
      person: Korbinian Aigner
      club: Bayern Munich
      window: 2025-summer
      texts: [e]
      origins: [Christian Falk / Bild]
      stage: talks
      status: open

- id: sagnane
  texts:
    - id: a
      date: 2025-01-13T19:30:00Z
      outlet: La Voix du Nord
      language: fr
      text: |
        RC Lens : Newcastle s'est renseigné sur Ibrahima Sagnane

        Le téléphone n'arrête pas de sonner à La Gaillette. Selon nos informations, Newcastle a pris contact ce week-end avec la direction du Racing pour connaître les conditions d'un transfert d'Ibrahima Sagnane dès cet hiver.

        Arrivé de Rodez pour une bouchée de pain il y a dix-huit mois, l'avant-centre sénégalais de 22 ans a inscrit dix des vingt-trois buts artésiens en championnat. Il est lié aux Sang et Or jusqu'en juin 2028.
    - id: b
      date: 2025-01-14T10:05:00Z
      outlet: The Mag
      language: en
      text: |
        Newcastle United contact French club about 10-goal striker - Report

        Two weeks into the window and we are on roughly our fortieth name. This one at least comes from a paper close to the selling club.

        La Voix du Nord (via Sport Witness) say Newcastle United were in touch with Lens at the weekend to ask what it would take to get Ibrahima Sagnane this month.

        I won't pretend I have seen more than a four-minute highlights reel. He looks quick, he looks strong, and he appears to enjoy heading the ball, which would make a nice change.
    - id: c
      date: 2025-01-21T16:48:00Z
      outlet: L'Équipe
      author: Loïc Tanzi
      language: fr
      text: |
        Lens repousse une offre de 28 M€ de Newcastle pour Sagnane

        Newcastle est passé à l'action, sans succès. Les Magpies ont transmis lundi une proposition de 28 M€ pour Ibrahima Sagnane, refusée dans la journée par le RC Lens, qui n'entend pas céder son meilleur buteur en cours de saison. Le joueur n'a pas l'intention d'aller au bras de fer.

        Le club nordiste travaille par ailleurs sur l'arrivée d'un latéral gauche et discute avec le Servette Genève pour le Suisse Noé Chappuis (23 ans).
    - id: d
      date: 2025-01-21T22:10:00Z
      outlet: The Sun
      language: en
      text: |
        SAG NO! Toon see £24m striker bid booted out

        NEWCASTLE have been left reeling after Lens threw out their £24million offer for Ibrahima Sagnane.

        The French side took just HOURS to say no, according to L'Equipe. Hitman Sagnane, 22, was stacking shelves in a supermarket only four years ago but has banged in ten goals this term. And the snub leaves Geordie chiefs with less than a fortnight to beef up their misfiring attack.
    - id: e
      date: 2025-01-28T12:00:00Z
      outlet: The Telegraph
      author: Luke Edwards
      language: en
      text: |
        Newcastle shelve Sagnane pursuit until the summer

        Newcastle United have ended their attempt to sign Ibrahima Sagnane this month and will not return to Lens with an improved offer before Monday's deadline.

        Telegraph Sport understands the decision was taken at a recruitment meeting on Sunday, after it became clear that the French club would not be moved by anything Newcastle could afford under the Premier League's profitability and sustainability rules.

        The Senegal forward remains their preferred option, though, and the plan is to try again in the summer, when a new accounting period gives them considerably more room. Staff who have watched him believe he has the physique to adapt quickly and like the fact that he can also play from the left.

        It means another quiet January on Tyneside, which will frustrate supporters who have seen a thin squad stretched by runs in both domestic cups. The view inside the club is that a stop-gap would only eat into the budget for the player they really want, and that the mistakes of last June, when they spent the final days of the month scrambling to balance the books, must not be repeated.

        There should still be one departure. Academy graduate Callum Heslop, the 20-year-old winger, is close to joining Blackpool on loan for the rest of the season, with only the split of his wages left to be resolved.
    - id: f
      date: 2025-01-28T15:20:00Z
      outlet: Lensois.com
      language: fr
      text: |
        Sagnane : Newcastle renonce pour cet hiver, mais reviendra

        Bonne nouvelle pour Bollaert. À en croire le Telegraph, Newcastle a abandonné la piste Ibrahima Sagnane pour ce mercato et ne formulera pas de deuxième offre. Le quotidien britannique précise toutefois que l'attaquant du RC Lens reste la priorité des Magpies, qui comptent retenter leur chance l'été prochain, avec des finances plus souples. D'ici là, il reste quinze matches de Ligue 1 à disputer.
    - id: g
      date: 2025-01-29
      outlet: BBC Sport
      language: en
      text: |
        Newcastle have given up on signing Lens and Senegal striker Ibrahima Sagnane, 22, in January but intend to revive their interest in the summer. (Telegraph - subscription required)
  rumours:
    - kind: move
      person: Ibrahima Sagnane
      club: Newcastle United
      window: 2025-winter
      texts: [a, b, c, d, e, f, g]
      origins: [La Voix du Nord, "Loïc Tanzi / L'Équipe", Luke Edwards / The Telegraph]
      from: Lens
      stage: withdrawn
      status: "off"
      fee: 28000000 EUR
    - kind: move
      person: Ibrahima Sagnane
      club: Newcastle United
      window: 2025-summer
      texts: [e, f, g]
      origins: [Luke Edwards / The Telegraph]
      from: Lens
      stage: interest
      status: open
    - kind: move
      person: Noé Chappuis
      club: Lens
      window: 2025-winter
      texts: [c]
      origins: ["Loïc Tanzi / L'Équipe"]
      from: Servette
      stage: talks
      status: open
    - kind: move
      person: Callum Heslop
      club: Blackpool
      window: 2025-winter
      texts: [e]
      origins: [Luke Edwards / The Telegraph]
      from: Newcastle United
      stage: advanced
      status: open

- id: pichler
  texts:
    - id: a
      date: 2024-05-27T18:15:00Z
      outlet: kicker
      language: de
      text: |
        Trainersuche in Augsburg: Gespräche mit Pichler

        Der FC Augsburg ist bei der Suche nach einem Cheftrainer für die neue Saison in Italien unterwegs. Nach kicker-Informationen haben sich die Verantwortlichen bereits zweimal mit Armin Pichler getroffen, der den FC Südtirol mit einem der kleinsten Etats der Serie B in die Aufstiegsrunde geführt hat.

        Der 44-Jährige aus Brixen, als Profi einst in Innsbruck und Vicenza aktiv, steht für aggressives Pressing aus einer Dreierkette. Ebenfalls noch auf der Liste der Fuggerstädter: Sven Rademacher von der SV Elversberg.
    - id: b
      date: 2024-05-28T07:20:00Z
      outlet: TuttoB
      language: it
      text: |
        Südtirol, sirene tedesche per mister Pichler

        La Bundesliga chiama Armin Pichler. Stando a quanto riferisce kicker, il tecnico del Südtirol ha già avuto due incontri con i dirigenti dell'Augusta, alla ricerca di una guida per la prossima stagione. L'allenatore brissinese, perfettamente bilingue, è legato ai biancorossi fino al giugno 2025 ed è reduce da un campionato chiuso oltre ogni aspettativa, con la terza miglior difesa del torneo.
    - id: c
      date: 2024-05-30T05:45:00Z
      outlet: Messaggero Veneto
      language: it
      text: |
        Udinese, spunta Pichler per la panchina

        C'è un nome nuovo nel casting bianconero. La proprietà dell'Udinese ha telefonato martedì ad Armin Pichler, 44 anni, artefice del piccolo miracolo Südtirol: un colloquio di mezz'ora, ci viene confermato, servito soprattutto a conoscersi. Piace il suo 3-5-2, che in Friuli è quasi una religione, e piace che parli tre lingue in uno spogliatoio che ne conta dodici.

        Bisogna però fare in fretta, perché secondo kicker l'altoatesino è già in trattativa con l'Augsburg.
    - id: d
      date: 2024-06-03T16:00:00Z
      outlet: Augsburger Allgemeine
      language: de
      text: |
        Der FCA hat seinen Trainer gefunden

        Armin Pichler wird neuer Coach des FC Augsburg. Wie unsere Redaktion erfuhr, sind sich der Bundesligist, der 44-Jährige und dessen bisheriger Klub FC Südtirol seit Sonntagabend in allen Punkten einig. Für den noch ein Jahr gebundenen Fußballlehrer wird eine Ablöse von 400.000 Euro fällig. Die Unterschrift soll in den nächsten Tagen folgen.

        Sven Rademacher, der lange als Alternative galt, hat vom FCA nach unseren Informationen am Montagmorgen eine Absage erhalten. Der Klub selbst wollte sich nicht äußern.
    - id: e
      date: 2024-06-03T20:30:00Z
      outlet: Mondo Udinese
      language: it
      text: |
        Pichler verso la Germania: il tecnico del Südtirol, sondato dall'Udinese secondo il Messaggero Veneto, ha trovato l'accordo con l'Augsburg. Ai bolzanini 400 mila euro, scrive l'Augsburger Allgemeine.
    - id: f
      date: 2024-06-05T09:30:00Z
      outlet: FC Augsburg
      language: de
      text: |
        Armin Pichler ist neuer Cheftrainer des FCA

        Der FC Augsburg hat die wichtigste Personalie des Sommers geklärt: Armin Pichler kommt vom italienischen Zweitligisten FC Südtirol und hat am Mittwoch einen Vertrag bis 2027 unterzeichnet. Über die Modalitäten wurde Stillschweigen vereinbart.

        „Als Bub habe ich jeden Samstag die Sportschau geschaut. Dass ich nun selbst in dieser Liga arbeiten darf, ist eine große Sache für mich. Die Leute sollen eine Mannschaft sehen, die keinem Zweikampf aus dem Weg geht“, sagt Pichler.
  rumours:
    - kind: move
      person: Armin Pichler
      club: Augsburg
      window: 2024-summer
      texts: [a, b, c, d, e, f]
      origins: [kicker, Augsburger Allgemeine, FC Augsburg]
      from: Südtirol
      stage: done
      status: done
      fee: 400000 EUR
    - kind: move
      person: Armin Pichler
      club: Udinese
      window: 2024-summer
      texts: [c, e]
      origins: [Messaggero Veneto]
      from: Südtirol
      stage: talks
      status: elsewhere
    - kind: move
      person: Sven Rademacher
      club: Augsburg
      window: 2024-summer
      texts: [a, d]
      origins: [kicker, Augsburger Allgemeine]
      from: Elversberg
      stage: withdrawn
      status: "off"

- id: brueckner
  texts:
    - id: a
      date: 2025-06-19T13:00:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Arsenal open talks with Eintracht Frankfurt over Marlene Brückner

        Arsenal have begun negotiations with Eintracht Frankfurt over the Germany midfielder Marlene Brückner, the Guardian understands.

        The 24-year-old, who created more chances than anyone else in the Frauen-Bundesliga last season, has a year left on her contract and is thought to be attracted by the idea of playing regularly at the Emirates Stadium. Lyon are also admirers, sources say, but have yet to make an approach.

        Brückner came through at Turbine Potsdam and has combined her career with a degree in pharmacy.
    - id: b
      date: 2025-06-19T17:25:00Z
      outlet: hessenschau
      language: de
      text: |
        +++ Arsenal verhandelt offenbar wegen Brückner +++

        Den Eintracht-Frauen droht der Verlust ihrer Spielmacherin. Einem Bericht des englischen „Guardian“ zufolge hat der FC Arsenal Gespräche mit den Frankfurterinnen über einen Transfer von Marlene Brückner aufgenommen. Auch Olympique Lyon soll die 24-Jährige demnach auf dem Zettel haben. Die Nationalspielerin, die in der abgelaufenen Saison 14 Treffer vorbereitete, steht am Main noch bis 2026 unter Vertrag.
    - id: c
      date: 2025-06-20T08:40:00Z
      outlet: Footeuses
      language: fr
      text: |
        Mercato : Lyon apprécie Marlene Brückner, Arsenal a une longueur d'avance

        Les Lyonnaises cherchent de la créativité au milieu et regardent outre-Rhin. Selon le Guardian, le club rhodanien suit l'Allemande Marlene Brückner, meneuse de jeu de l'Eintracht Francfort, sans s'être encore manifesté. Il faudra sans doute ne pas trop tarder : toujours d'après le quotidien anglais, Arsenal négocie déjà avec le club de la Hesse pour la joueuse de 24 ans.
    - id: d
      date: 2025-06-26T15:10:00Z
      outlet: Frankfurter Rundschau
      language: de
      text: |
        Eintracht lässt Arsenal abblitzen

        350.000 Euro sind im Frauenfußball noch immer sehr viel Geld. Eintracht Frankfurt hat trotzdem Nein gesagt. Nach FR-Informationen ist ein schriftliches Angebot des FC Arsenal in dieser Höhe für Marlene Brückner am Mittwoch abgelehnt worden. Im Stadtwald ist man der Ansicht, dass sich die Regisseurin so kurzfristig nicht ersetzen lässt und der Einzug in die Champions League mehr einbrächte als jede Ablöse.

        Brückner selbst, so ist zu hören, hat die Entscheidung gefasst aufgenommen.
    - id: e
      date: 2025-06-27T09:00:00Z
      outlet: Arseblog News
      language: en
      text: |
        Report: Frankfurt reject Arsenal Women bid for Bruckner

        Eintracht Frankfurt have said no to an Arsenal offer of around £300,000 for Marlene Bruckner, according to the Frankfurter Rundschau.

        The German side apparently feel that they could not replace her in time for their Champions League qualifiers. It's a shame, because she is exactly the sort of player we lacked against deep defences last season: she receives on the half-turn, she takes risks and her corners are excellent.
    - id: f
      date: 2025-07-29T18:35:00Z
      outlet: Soccerdonna
      language: de
      text: |
        Exklusiv: Wende bei Brückner – Wechsel zu Arsenal kurz vor dem Abschluss

        Einen Monat nach der Frankfurter Absage ist wieder Bewegung in den Fall Marlene Brückner gekommen. Nach Soccerdonna-Informationen hat Arsenal sein Angebot auf 520.000 Euro erhöht, und diesmal hat die SGE zugestimmt. Offen sind nur noch Einzelheiten im Vertrag der Mittelfeldspielerin, die in London für drei Jahre unterschreiben soll. Für die Hessinnen wäre es der mit Abstand teuerste Verkauf ihrer Geschichte.
    - id: g
      date: 2025-07-30T07:55:00Z
      outlet: She Kicks
      language: en
      text: |
        Arsenal are closing in on Germany's Marlene Brückner after Eintracht Frankfurt accepted an improved €520,000 (£450,000) offer, per Soccerdonna. Personal terms are still being finalised.
  rumours:
    - kind: move
      person: Marlene Brückner
      club: Arsenal
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Tom Garry / The Guardian, Frankfurter Rundschau, Soccerdonna]
      from: Eintracht Frankfurt
      stage: advanced
      status: open
      fee: 520000 EUR
    - kind: move
      person: Marlene Brückner
      club: Lyon
      window: 2025-summer
      texts: [a, b, c]
      origins: [Tom Garry / The Guardian]
      from: Eintracht Frankfurt
      stage: interest
      status: open

- id: kauan
  texts:
    - id: a
      date: 2026-01-08T14:20:00Z
      outlet: ge
      language: pt
      text: |
        Bayer Leverkusen faz proposta por Kauan Teles, joia do Athletico

        O Athletico-PR recebeu nesta semana uma proposta do Bayer Leverkusen pelo meia-atacante Kauan Teles, de 18 anos. O ge apurou que os alemães oferecem 9 milhões de euros (cerca de R$ 57 milhões) para levar o jogador ainda nesta janela. A diretoria rubro-negra analisa os números e não deu resposta.

        Cria do CT do Caju, Kauan estreou no profissional em maio e terminou o ano com seis gols em 24 partidas. O contrato com o Furacão vai até dezembro de 2028, e a multa para o exterior é de 40 milhões de euros.
    - id: b
      date: 2026-01-09T07:35:00Z
      outlet: Transfermarkt
      language: de
      text: |
        Bericht: Leverkusen bietet 9 Millionen Euro für Brasilien-Talent Kauan Teles

        Bayer 04 Leverkusen bedient sich womöglich wieder einmal in Brasilien. Laut „Globo Esporte“ hat die Werkself bei Athletico Paranaense ein Angebot über 9 Millionen Euro für Kauan Teles hinterlegt. Der 18-Jährige solle noch im Winter kommen, eine Antwort aus Curitiba stehe aus.

        Der U20-Nationalspieler ist im offensiven Mittelfeld zu Hause, kann aber auch über rechts angreifen. Sein Marktwert stieg beim Update im Dezember von 2 auf 6 Millionen Euro.
    - id: c
      date: 2026-01-12T06:10:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Bologna, occhi sul baby Kauan Teles

        BOLOGNA - A Casteldebole non smettono mai di guardare al Sudamerica. L'ultimo nome finito sul taccuino è quello di Kauan Teles, diciottenne fantasista dell'Athletico Paranaense: ci risulta che i rossoblù abbiano sentito il suo procuratore nel fine settimana, per capire se esistano margini già a gennaio. Il ragazzo ha una bisnonna trevigiana e la pratica per il passaporto italiano è avviata, dettaglio non da poco.

        La concorrenza però è ricca: secondo Globo Esporte il Bayer Leverkusen ha offerto 9 milioni.
    - id: d
      date: 2026-01-13T12:00:00Z
      outlet: Kölner Stadt-Anzeiger
      language: de
      text: |
        Bayer 04 wartet auf Antwort aus Curitiba

        Das Werben von Bayer 04 Leverkusen um Kauan Teles ist zur Geduldsprobe geworden. Dem „Kölner Stadt-Anzeiger“ wurde aus Vereinskreisen bestätigt, dass der Werksklub neun Millionen Euro für den Teenager von Athletico Paranaense geboten hat. Zwei Mitarbeiter halten sich seit Sonntag in Südbrasilien auf und haben auch die Eltern des Spielers besucht.

        Unterm Bayer-Kreuz sieht man in dem Linksfuß keine Soforthilfe. Er soll ein halbes Jahr Zeit bekommen, um die Sprache zu lernen und an Gewicht zuzulegen.
    - id: e
      date: 2026-01-15T23:15:00Z
      outlet: Furacão em Foco
      language: pt
      text: |
        Europa de olho: o que se sabe sobre Kauan Teles

        A semana segue agitada nos bastidores da Baixada. Além da oferta de 9 milhões de euros do Bayer Leverkusen, revelada pelo ge e ainda sem resposta, o Bologna procurou o empresário de Kauan Teles, de acordo com o jornal italiano Corriere dello Sport.

        Enquanto isso, o piá treina normalmente com o elenco principal e deve ser relacionado para o jogo de domingo pelo Paranaense.
    - id: f
      date: 2026-01-27T10:45:00Z
      outlet: Tuttobolognaweb
      language: it
      text: |
        Il borsino del mercato rossoblù, in entrata - Kauan Teles (Athletico Paranaense): dopo il contatto con l'agente riferito dal Corriere dello Sport, nessuna novità. 15%.
    - id: g
      date: 2026-02-05T09:30:00Z
      outlet: Werkself-Blog
      language: de
      text: |
        Unsere Winterbilanz: viel Rauch, wenig Feuer

        Seit Montagabend ist das Transferfenster zu, und der Kader sieht ziemlich genau so aus wie an Weihnachten. Am längsten beschäftigt hat uns Kauan Teles. Neun Millionen Euro hatte Bayer laut „Kölner Stadt-Anzeiger“ für den Brasilianer von Athletico Paranaense geboten, danach hat man schlicht nichts mehr gehört. Schade um die vielen Stunden, die wir mit verwackelten Videos aus der Staatsmeisterschaft verbracht haben. Unsere Note für den Januar: eine Vier plus.
  rumours:
    - kind: move
      person: Kauan Teles
      club: Bayer Leverkusen
      window: 2026-winter
      texts: [a, b, c, d, e, g]
      origins: [ge, Kölner Stadt-Anzeiger]
      from: Athletico Paranaense
      stage: bid
      status: closed
      fee: 9000000 EUR
    - kind: move
      person: Kauan Teles
      club: Bologna
      window: 2026-winter
      texts: [c, e, f]
      origins: [Corriere dello Sport]
      from: Athletico Paranaense
      stage: talks
      status: closed

- id: cifuentes
  texts:
    - id: a
      date: 2023-07-11T06:20:00Z
      outlet: Giornale di Sicilia
      language: it
      text: |
        Palermo, contatti con lo svincolato Cifuentes

        Esperienza a costo zero per la difesa. Il Palermo ha allacciato i contatti con l'entourage di Rubén Cifuentes, centrale spagnolo di 32 anni, libero dal 30 giugno dopo la scadenza del contratto con il Getafe. In viale del Fante lo ritengono l'uomo giusto per guidare un reparto che lo scorso anno ha concesso troppo sulle palle inattive.

        Oltre duecento le sue presenze nella Liga. Intanto i rosanero lavorano alle uscite: il terzino Salvo Lo Presti è a un passo dal Catania.
    - id: b
      date: 2023-07-13T05:00:00Z
      outlet: La Nueva España
      language: es
      text: |
        El Oviedo presenta una oferta a Rubén Cifuentes

        El Real Oviedo quiere traer de vuelta a casa a Rubén Cifuentes. La entidad azul ha trasladado al central de Pola de Siero, libre tras acabar contrato en el Getafe, una propuesta por dos temporadas, según pudo confirmar este periódico. Sería una de las fichas más altas de la plantilla.

        El zaguero, que dejó El Requexón siendo juvenil, ha pedido unos días para pensarlo. También habla con el Palermo, de la Serie B italiana, tal y como publicó el Giornale di Sicilia.
    - id: c
      date: 2023-07-13T11:30:00Z
      outlet: Mediagol
      language: it
      text: |
        Calciomercato Palermo, dalla Spagna: l'Oviedo si inserisce per Cifuentes

        Non c'è solo il club di viale del Fante su Ruben Cifuentes. Come riporta La Nueva España, il Real Oviedo ha offerto un biennale al difensore svincolato, cresciuto proprio nel vivaio asturiano. Un richiamo del cuore che potrebbe pesare sui colloqui avviati dal Palermo, di cui ha dato notizia martedì il Giornale di Sicilia. Il giocatore si è preso qualche giorno per riflettere con la famiglia.
    - id: d
      date: 2023-07-18T20:55:00Z
      outlet: Relevo
      author: Matteo Moretto
      language: es
      text: |
        Rubén Cifuentes ha dicho que no al Real Oviedo y jugará en el Palermo. Acuerdo total, llega libre y firma hasta 2025. El jueves pasa reconocimiento médico.
    - id: e
      date: 2023-07-19T08:05:00Z
      outlet: ILovePalermoCalcio
      language: it
      text: |
        Cifuentes ha scelto il Palermo: domani le visite

        Fumata bianca. Secondo Matteo Moretto di Relevo, Rubén Cifuentes ha declinato la proposta dell'Oviedo e ha raggiunto l'intesa con i rosanero per un contratto fino al 2025. Domani i test medici, poi la partenza per il ritiro in Trentino.

        In Spagna lo chiamano "el Minero", per il mestiere del padre e per un modo di stare in campo che non concede molto all'estetica: 71 i cartellini gialli in carriera.
    - id: f
      date: 2023-07-21
      outlet: Palermo FC
      language: it
      text: |
        Cifuentes è rosanero

        Il Palermo FC comunica di aver tesserato il calciatore Rubén Cifuentes. Il difensore, che arriva a parametro zero, ha sottoscritto un contratto con scadenza 30 giugno 2025 e si è già unito ai compagni in ritiro. A Rubén il benvenuto di tutta la società.
  rumours:
    - kind: move
      person: Rubén Cifuentes
      club: Palermo
      window: 2023-summer
      texts: [a, b, c, d, e, f]
      origins: [Giornale di Sicilia, Matteo Moretto / Relevo, Palermo FC]
      from: Getafe
      stage: done
      status: done
    - kind: move
      person: Rubén Cifuentes
      club: Real Oviedo
      window: 2023-summer
      texts: [b, c, d, e]
      origins: [La Nueva España, Matteo Moretto / Relevo]
      from: Getafe
      stage: rejected
      status: elsewhere
    - kind: move
      person: Salvo Lo Presti
      club: Catania
      window: 2023-summer
      texts: [a]
      origins: [Giornale di Sicilia]
      from: Palermo
      stage: advanced
      status: open

- id: okonedo
  texts:
    - id: a
      date: 2024-08-06T06:30:00Z
      outlet: La Nazione
      language: it
      text: |
        Fiorentina, idea inglese per la mediana: si parla con l'Aston Villa per Okonedo

        Muscoli e corsa, quello che manca. La Fiorentina ha aperto un canale con l'Aston Villa per Reece Okonedo, centrocampista di 24 anni che a Birmingham ha raccolto appena quattro presenze da titolare nell'ultima Premier. Al Viola Park ragionano su un acquisto a titolo definitivo, ma la richiesta degli inglesi, 16 milioni, è considerata alta.

        Cresciuto nel Charlton, Okonedo fu pagato a peso d'oro due estati fa, prima che un infortunio alla caviglia ne frenasse l'ascesa.
    - id: b
      date: 2024-08-06T11:15:00Z
      outlet: Birmingham Live
      language: en
      text: |
        Aston Villa 'in talks' with Serie A side over forgotten midfielder

        Fiorentina have opened discussions with Aston Villa over Reece Okonedo, it has been claimed. Florence-based newspaper La Nazione, as cited by Football Italia, says Villa value the 24-year-old at £13.7m.

        Okonedo arrived from Charlton with a big reputation in 2022 but has never had a run in the side since damaging ankle ligaments in his first autumn. He played just 20 minutes on the club's tour of the United States.
    - id: c
      date: 2024-08-12T14:00:00Z
      outlet: Football Insider
      author: Pete O'Rourke
      language: en
      text: |
        Sources: Ipswich Town join race for Aston Villa's Okonedo

        Ipswich Town are weighing up a move for Aston Villa midfielder Reece Okonedo, sources have told Football Insider.

        The Tractor Boys want more athleticism in the middle of the park ahead of their top-flight return and have the former England Under-20 international on a three-man shortlist. They have not yet been in contact with Villa. Reports in Italy say Fiorentina are already negotiating for the player, whose deal runs until 2027.
    - id: d
      date: 2024-08-19T22:20:00Z
      outlet: Sportitalia
      author: Alfredo Pedullà
      language: it
      text: |
        Esclusiva: Fiorentina-Okonedo, cambia la formula. Ci siamo quasi

        Niente acquisto a titolo definitivo, ma l'operazione si fa sempre più vicina. Vi possiamo raccontare che la Fiorentina e l'Aston Villa sono ai dettagli per il prestito di Reece Okonedo: 1,5 milioni subito, diritto di riscatto fissato a 12. Resta da stabilire quale parte dello stipendio rimarrà a carico dei Villans. Il centrocampista spinge, ha già chiesto informazioni sulla città. Le prossime quarantotto ore saranno quelle decisive.
    - id: e
      date: 2024-08-21T09:42:00Z
      outlet: Fabrizio Romano
      language: en
      text: |
        🚨🟣 Reece Okonedo to Fiorentina, here we go! Deal agreed with Aston Villa on €1.5m loan fee plus €12m buy option, not mandatory. Medical booked in Florence on Thursday. #AVFC
    - id: f
      date: 2024-08-22T10:10:00Z
      outlet: Premier Transfer Hub
      language: en
      text: |
        Fiorentina keen on Villa man

        Aston Villa's Reece Okonedo is reportedly attracting interest from Italy, with Fiorentina said to have made contact over a permanent transfer. La Nazione claims the Midlands club would want about €16m for the midfielder.

        It remains to be seen whether the Viola will firm up their interest before next week's deadline, but with chances at Villa Park so limited, a change of scenery might suit everybody.
    - id: g
      date: 2024-08-23T13:05:00Z
      outlet: FirenzeViola
      language: it
      text: |
        UFFICIALE, Okonedo è un giocatore della Fiorentina

        Adesso c'è anche l'annuncio. Questa la nota del club: "ACF Fiorentina comunica di aver acquisito dall'Aston Villa, a titolo temporaneo con diritto di opzione, le prestazioni del calciatore Reece Okonedo".

        L'inglese, che ieri aveva sostenuto le visite mediche, ha scelto la maglia numero 44 e nel pomeriggio svolgerà il primo allenamento. Difficile vederlo in campo già domenica al Franchi: gli manca il ritmo partita.
  rumours:
    - kind: move
      person: Reece Okonedo
      club: Fiorentina
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [La Nazione, Alfredo Pedullà / Sportitalia, Fabrizio Romano, Fiorentina]
      from: Aston Villa
      stage: done
      status: done
      fee: 1500000 EUR
    - kind: move
      person: Reece Okonedo
      club: Ipswich Town
      window: 2024-summer
      texts: [c]
      origins: ["Pete O'Rourke / Football Insider"]
      from: Aston Villa
      stage: interest
      status: elsewhere

- id: kowalke
  texts:
    - id: a
      date: 2024-01-09T15:30:00Z
      outlet: RevierSport
      language: de
      text: |
        Rot-Weiss Essen: Engländer beobachten Torjäger Kowalke

        Elf Tore in 19 Drittligaspielen sprechen sich herum, sogar bis nach Yorkshire. Wie RevierSport erfuhr, beschäftigt sich der FC Barnsley mit Dennis Kowalke und würde den Mittelstürmer von Rot-Weiss Essen gerne noch im Januar holen. Beim letzten Heimspiel vor Weihnachten saß ein Scout des englischen Drittligisten an der Hafenstraße.

        Der 25-jährige Bottroper war 2022 ablösefrei vom SV Rödinghausen gekommen. Sein Vertrag gilt bis zum 30. Juni 2025. Gemeldet hat sich bei RWE bisher niemand.
    - id: b
      date: 2024-01-10T12:10:00Z
      outlet: Football League World
      language: en
      text: |
        Barnsley tracking 11-goal German striker

        Barnsley are keeping tabs on Rot-Weiss Essen forward Dennis Kowalke, according to German outlet RevierSport.

        The Tykes have shopped in Germany's lower leagues before, with mixed results, and are said to have had the 25-year-old watched in December. Kowalke has 18 months left on his deal.

        The Oakwell outfit sit just inside the League One play-off places, and another goalscorer could make all the difference in the second half of the campaign.
    - id: c
      date: 2024-01-12
      outlet: Barnsley Chronicle
      language: en
      text: |
        Reds ask about Essen striker

        BARNSLEY have made an enquiry about Rot-Weiss Essen's Dennis Kowalke, the Chronicle understands. The Reds spoke to the German third division club on Thursday, although he is one of several forwards under consideration and would need a work permit.

        Meanwhile, Grimsby Town have approached the Reds about taking young defender Owen Battersby on loan. The 19-year-old from Wombwell has played three times in the EFL Trophy this season.
    - id: d
      date: 2024-01-13T09:20:00Z
      outlet: liga3-online.de
      language: de
      text: |
        Transfer-Ticker: Barnsley fragt bei RWE an

        Das Interesse des FC Barnsley an Dennis Kowalke wird konkreter. Nach Angaben des „Barnsley Chronicle“ hat sich der Klub aus der League One am Donnerstag bei Rot-Weiss Essen nach dem Angreifer erkundigt. Er sei allerdings nur einer von mehreren Kandidaten, zudem bräuchte er seit dem Brexit eine Arbeitserlaubnis. Mit elf Treffern ist Kowalke derzeit bester Schütze der Essener.
    - id: e
      date: 2024-01-22T18:00:00Z
      outlet: Bild
      language: de
      text: |
        Auch Osnabrück heiß auf Essens Knipser

        Schnappt sich das Zweitliga-Schlusslicht den Ruhrpott-Bomber?

        Nach BILD-Informationen steht Dennis Kowalke (25) auf der Wunschliste des VfL Osnabrück. Die Lila-Weißen suchen für den Abstiegskampf dringend einen Stürmer, haben aber kaum Geld in der Kasse. Und RWE würde unter 600 000 Euro nicht mal ans Telefon gehen.

        Kurios: Der gelernte Dachdecker war mit 17 schon einmal zum Probetraining an der Bremer Brücke – und wurde nach Hause geschickt.
    - id: f
      date: 2024-02-05T11:00:00Z
      outlet: Jawattdenn.de
      language: de
      text: |
        Fenster zu, Puls runter

        Wir haben es überstanden. Einen Monat lang durften wir lesen, wer unseren Dennis Kowalke alles haben will: erst Barnsley (RevierSport), dann der VfL Osnabrück (Bild). Seit Donnerstag ist die Transferperiode vorbei, und am Wochenende hat der Mann getan, was er am besten kann, nämlich eine abgefälschte Flanke mit dem Schienbein über die Linie drücken. Dafür lieben wir ihn. Über die Abwehrleistung in der zweiten Halbzeit breiten wir lieber den Mantel des Schweigens.
  rumours:
    - kind: move
      person: Dennis Kowalke
      club: Barnsley
      window: 2024-winter
      texts: [a, b, c, d, f]
      origins: [RevierSport, Barnsley Chronicle]
      from: Rot-Weiss Essen
      stage: talks
      status: closed
    - kind: move
      person: Dennis Kowalke
      club: VfL Osnabrück
      window: 2024-winter
      texts: [e, f]
      origins: [Bild]
      from: Rot-Weiss Essen
      stage: interest
      status: closed
    - kind: move
      person: Owen Battersby
      club: Grimsby Town
      window: 2024-winter
      texts: [c]
      origins: [Barnsley Chronicle]
      from: Barnsley
      stage: talks
      status: closed

- id: belkacemi
  texts:
    - id: a
      date: 2026-03-24T17:00:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : l'AC Milan a approché l'entourage d'Ilyes Belkacemi

        Révélation de la saison à l'Olympique Lyonnais, Ilyes Belkacemi (20 ans) ne laisse pas l'Europe indifférente. Selon nos informations, l'AC Milan a rencontré ses représentants la semaine dernière à Paris afin de leur présenter son projet en vue de l'été. Aucun échange n'a encore eu lieu avec l'OL.

        Le latéral droit, natif de Vénissieux, figure également sur les tablettes du Borussia Dortmund, qui l'a supervisé à plusieurs reprises. Il est sous contrat jusqu'en 2028.
    - id: b
      date: 2026-03-24T19:12:00Z
      outlet: MilanNews
      language: it
      text: |
        Dalla Francia: Milan, incontro con gli agenti di Belkacemi

        Il Diavolo si porta avanti per la fascia destra. Stando a quanto scrive Santi Aouna su Foot Mercato, i dirigenti di via Aldo Rossi hanno visto a Parigi i procuratori di Ilyes Belkacemi, terzino ventenne del Lione, in vista della prossima stagione. Sul francese di origini algerine, cinque assist fin qui in Ligue 1, la stessa fonte segnala anche il Borussia Dortmund.
    - id: c
      date: 2026-03-25T09:50:00Z
      outlet: SempreMilan
      language: en
      text: |
        FM: Milan meet agents of Lyon full-back as summer planning begins

        AC Milan have held a meeting with the camp of Lyon right-back Ilyes Belkacemi, a report claims.

        According to Foot Mercato (via MilanNews), the Rossoneri laid out their project in Paris last week, though they have not spoken to the Ligue 1 side. Borussia Dortmund have been scouting him too.

        The position has been a headache for the best part of three seasons, and the 20-year-old certainly fits the ownership's preference for players with resale value.
    - id: d
      date: 2026-03-27T06:00:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Milan, la freccia è Belkacemi. E in attacco si segue un danese

        Il Milan che verrà comincia dalle corsie. Alla Gazzetta risulta che i colloqui con gli agenti di Ilyes Belkacemi siano più d'uno: dopo quello di Parigi, mercoledì se n'è tenuto un secondo nella sede rossonera, presente anche il fratello maggiore del giocatore. Si è parlato di ruolo, di minuti, di un ambientamento da accompagnare con calma. Di soldi, per ora, soltanto a grandi linee.

        Il Lione lo valuta 30 milioni e sa di avere in casa un pezzo raro. Ala fino ai sedici anni, arretrato quasi per caso in un torneo giovanile perché mancava il titolare, Belkacemi ha conservato il dribbling dell'attaccante e ci ha aggiunto una velocità di punta da 35 chilometri orari. Deve migliorare nelle diagonali, come ammette lui stesso, ma a Milanello sono convinti che la scuola italiana possa fargli solo bene. Fuori dal campo è un tipo tranquillo: vive ancora con i genitori e ha preso la patente a Natale.

        Molto dipenderà dalla qualificazione alla Champions, che vale una sessantina di milioni e traccia il confine tra un'estate ambiziosa e una di sacrifici.

        Nel frattempo gli osservatori continuano a viaggiare. Per l'attacco è stato visionato tre volte Asger Lindholt, diciannovenne centravanti del Nordsjaelland, già a quota tredici reti. Piace molto, ma siamo alle relazioni: nessun contatto è stato avviato.
    - id: e
      date: 2026-03-30T13:30:00Z
      outlet: Ruhr Nachrichten
      language: de
      text: |
        BVB-Gerücht um Belkacemi: Diese Spur ist kalt

        Französische Medien hatten Ilyes Belkacemi von Olympique Lyon in der vorigen Woche mit Borussia Dortmund in Verbindung gebracht. Nach Informationen der Ruhr Nachrichten ist daran nichts. Die Schwarzgelben haben kein Interesse an dem Rechtsverteidiger, ihr Budget für den Sommer ist für andere Positionen vorgesehen.

        Konkreter ist offenbar das Werben des AC Mailand, der sich laut „Gazzetta dello Sport“ schon zweimal mit den Beratern des 20-Jährigen getroffen hat.
    - id: f
      date: 2026-03-31T08:15:00Z
      outlet: Olympique-et-Lyonnais
      language: fr
      text: |
        Mercato : Milan insiste pour Belkacemi, Dortmund pas sur le coup

        Un prétendant de moins pour Ilyes Belkacemi. D'après les Ruhr Nachrichten, le Borussia Dortmund ne s'intéresse pas au défenseur de l'OL, contrairement à ce qui avait circulé. Le Milan AC, en revanche, a reçu ses agents pour un deuxième rendez-vous, rapporte la Gazzetta dello Sport, qui évoque un prix fixé à 30 millions d'euros.

        Retenu avec les Espoirs, le Gone est attendu jeudi à Décines.
  rumours:
    - kind: move
      person: Ilyes Belkacemi
      club: AC Milan
      window: 2026-summer
      texts: [a, b, c, d, e, f]
      origins: [Santi Aouna / Foot Mercato, La Gazzetta dello Sport]
      from: Lyon
      stage: talks
      status: open
    - kind: move
      person: Ilyes Belkacemi
      club: Borussia Dortmund
      window: 2026-summer
      texts: [a, b, c, e, f]
      origins: [Santi Aouna / Foot Mercato]
      from: Lyon
      stage: denied
      status: "off"
    - kind: move
      person: Asger Lindholt
      club: AC Milan
      window: 2026-summer
      texts: [d]
      origins: [La Gazzetta dello Sport]
      from: Nordsjælland
      stage: interest
      status: open

- id: bustamante
  texts:
    - id: a
      date: 2025-08-04T15:25:00Z
      outlet: TyC Sports
      author: César Luis Merlo
      language: es
      text: |
        Torino ofertó por Thiago Bustamante, el goleador de Lanús

        Lanús recibió este lunes una oferta formal de Torino por Thiago Bustamante: son 7 millones de dólares por la totalidad del pase, según pudo averiguar TyC Sports. La comisión directiva del Granate se reunirá en las próximas horas para evaluarla.

        El Tanque, de 23 años, lleva 14 goles en lo que va de 2025 y cuenta con pasaporte comunitario. Surgido de las Inferiores del club, tiene contrato hasta diciembre de 2027.
    - id: b
      date: 2025-08-04T18:40:00Z
      outlet: Toro News
      language: it
      text: |
        Dall'Argentina: offerta del Torino per Bustamante

        Spunta un nome a sorpresa per l'attacco granata. Secondo il giornalista argentino César Luis Merlo, il Toro ha presentato al Lanús una proposta da 7 milioni di dollari, circa 6 milioni di euro, per Thiago Bustamante. Prima punta di un metro e ottantasette, forte di testa, il classe 2002 non occuperebbe un posto da extracomunitario. Curiosità: anche il suo club attuale gioca in maglia granata.
    - id: c
      date: 2025-08-07T01:10:00Z
      outlet: Olé
      language: es
      text: |
        Lanús le dijo que no al Toro

        El Tanque no arranca. La dirigencia de Lanús rechazó los 7 palos verdes que puso Torino por Thiago Bustamante y ya se lo comunicó a los italianos, le confirmaron a Olé desde Cabrero y Guidi. ¿El motivo? Con los octavos de la Sudamericana a la vuelta de la esquina, la cifra les parece corta.

        El delantero, que se había ilusionado con el salto a Europa, se entrenó a la par de sus compañeros.
    - id: d
      date: 2025-08-08T05:50:00Z
      outlet: Tuttosport
      language: it
      text: |
        Toro, muro Lanus. L'alternativa è Vrancic

        Il Lanus ha respinto l'offerta per Bustamante, come riferito da Olé, e il Torino non vuole farsi trovare scoperto a due settimane dal campionato. Ecco perché, ci risulta, ieri è partita una telefonata al Rijeka per chiedere informazioni su Lovro Vrancic, venticinquenne centravanti croato da sedici reti nell'ultimo torneo. Costa meno dell'argentino e ha già svolto tutta la preparazione. Al Filadelfia, intanto, l'allenatore continua a provare un trequartista da falso nove.
    - id: e
      date: 2025-08-18T21:30:00Z
      outlet: Sky Sport Italia
      language: it
      text: |
        Torino, è fatta per Bustamante: il rilancio convince il Lanús

        Sembrava una pista chiusa, si è riaperta nel weekend di Ferragosto. Il Torino ha trovato l'accordo con il Lanús per Thiago Bustamante: 8 milioni di euro più uno di bonus e il 15% sulla futura rivendita. Tutto definito anche con l'attaccante, che firmerà un quadriennale ed è atteso in Italia giovedì per le visite mediche.

        I granata hanno di conseguenza abbandonato la pista che portava a Lovro Vrancic del Rijeka.
    - id: f
      date: 2025-08-19T12:45:00Z
      outlet: Fortaleza Granate
      language: es
      text: |
        Se va el Tanque

        La noticia que nadie quería leer llegó desde Italia. De acuerdo con Sky Sport, Torino mejoró su propuesta y hay acuerdo total por Thiago Bustamante, en unos 9,3 millones de dólares más objetivos. El jueves se hará la revisión médica y, si todo sale bien, firmará por cuatro años.

        Llegó a la pensión a los 13, desde Pergamino, y deja 31 gritos en Primera, dos de ellos en el clásico. Gracias por todo, Thiago.
    - id: g
      date: 2025-08-19T14:00:00Z
      outlet: Football Italia
      language: en
      text: |
        Serie A transfer round-up: Torino have agreed an €8m deal plus add-ons for Lanus striker Thiago Bustamante, who will undergo his medical on Thursday, according to Sky Sport Italia.
  rumours:
    - kind: move
      person: Thiago Bustamante
      club: Torino
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [César Luis Merlo / TyC Sports, Olé, Sky Sport Italia]
      from: Lanús
      stage: agreed
      status: open
      fee: 8000000 EUR
    - kind: move
      person: Lovro Vrancic
      club: Torino
      window: 2025-summer
      texts: [d, e]
      origins: [Tuttosport, Sky Sport Italia]
      from: Rijeka
      stage: withdrawn
      status: "off"

- id: halvorsrud
  texts:
    - id: a
      date: 2024-04-10T05:00:00Z
      outlet: Sport Bild
      language: de
      text: |
        Liverpool hat Leipzigs Halvorsrud auf der Liste

        Droht RB der nächste Verlust eines Stars? Nach SPORT BILD-Informationen zählt Eirik Halvorsrud (23) zu den Kandidaten, mit denen der FC Liverpool im Sommer sein Mittelfeld verstärken will. Die Engländer ließen den Norweger in dieser Saison schon sechsmal beobachten. Eine Anfrage in Leipzig gibt es noch nicht.

        Der Sechser kam 2021 für vier Millionen Euro aus Molde, sein Vertrag läuft bis 2026. Die Schmerzgrenze der Sachsen: 65 Millionen Euro.
    - id: b
      date: 2024-04-10T10:30:00Z
      outlet: Liverpool Echo
      language: en
      text: |
        Who is Eirik Halvorsrud? The RB Leipzig midfielder linked with Liverpool

        Liverpool have placed RB Leipzig's Eirik Halvorsrud on their summer shortlist, according to Sport Bild, who say the Reds have watched him six times.

        The Norway international was a promising cross-country skier until the age of 15, which may explain why nobody in the Bundesliga has covered more ground this season. He usually sits in front of the back four and has been booked only twice. Leipzig are said to value him at around £56m.
    - id: c
      date: 2024-04-11T16:20:00Z
      outlet: Daily Star
      language: en
      text: |
        Liverpool 'on brink' of landing Viking enforcer who skis 30 miles for fun

        Liverpool are on the verge of making Eirik Halvorsrud their first signing of a huge summer, if reports in Germany are to be believed.

        Sport Bild say the Anfield giants have been all over the RB Leipzig ace this season. And fans are already in meltdown after spotting that he follows two Kop stars on Instagram. One wrote: "Announce him." Another added: "I've seen enough, give him the No 6."
    - id: d
      date: 2024-04-17T21:00:00Z
      outlet: Diario Sport
      language: es
      text: |
        Ofrecen a Halvorsrud al Barça

        La búsqueda de un pivote sigue sumando nombres. Según ha sabido SPORT, un intermediario ofreció la semana pasada al FC Barcelona a Eirik Halvorsrud, mediocentro noruego del RB Leipzig. El perfil gusta en la dirección deportiva, que ha quedado en estudiarlo, aunque cualquier movimiento este verano depende del 'fair play' financiero.

        El nórdico, de 23 años, figura también en la lista del Liverpool, tal y como informó 'Sport Bild'.
    - id: e
      date: 2024-04-24T17:45:00Z
      outlet: Leipziger Volkszeitung
      language: de
      text: |
        RB Leipzig legt Halvorsrud neuen Vertrag vor

        Die Roten Bullen kämpfen um ihren Dauerläufer. Nach LVZ-Informationen hat der Klub Eirik Halvorsrud am Montag ein Angebot zur Verlängerung bis 2028 unterbreitet. Der Norweger würde damit in die Riege der Topverdiener am Cottaweg aufsteigen und wäre zudem als Vizekapitän vorgesehen.

        Entschieden hat er sich noch nicht. Halvorsrud, der mit Freundin und Husky in Schleußig wohnt, will das Saisonfinale abwarten und sich dann mit seinem Vater beraten.
    - id: f
      date: 2024-04-25T08:10:00Z
      outlet: RBLive
      language: de
      text: |
        Bericht: RB will mit Halvorsrud bis 2028 verlängern

        RB Leipzig hat Eirik Halvorsrud einen neuen, deutlich besser dotierten Vertrag angeboten. Das schreibt die Leipziger Volkszeitung. Mit einer Antwort sei erst nach dem letzten Spieltag zu rechnen.

        An Alternativen mangelt es dem 23-Jährigen offenbar nicht. Die Sport Bild hatte vom Interesse des FC Liverpool berichtet, laut der katalanischen Zeitung Sport wurde er außerdem dem FC Barcelona angeboten.
    - id: g
      date: 2024-04-26
      outlet: Sky Sports
      language: en
      text: |
        Paper Talk: RB Leipzig have offered reported Liverpool target Eirik Halvorsrud a new contract until 2028 - Leipziger Volkszeitung.
  rumours:
    - kind: move
      person: Eirik Halvorsrud
      club: Liverpool
      window: 2024-summer
      texts: [a, b, c, d, f, g]
      origins: [Sport Bild]
      from: RB Leipzig
      stage: interest
      status: open
    - kind: move
      person: Eirik Halvorsrud
      club: Barcelona
      window: 2024-summer
      texts: [d, f]
      origins: [Diario Sport]
      from: RB Leipzig
      stage: talks
      status: open
    - kind: stay
      person: Eirik Halvorsrud
      club: RB Leipzig
      window: 2024-summer
      texts: [e, f, g]
      origins: [Leipziger Volkszeitung]
      stage: bid
      status: open

- id: furtado
  texts:
    - id: a
      date: 2023-08-14T06:45:00Z
      outlet: Record
      language: pt
      text: |
        Wolverhampton negoceia Edmilson Furtado

        O Wolverhampton está em conversações com o V. Guimarães para contratar Edmilson Furtado, sabe Record. Os contactos começaram na semana passada e a SAD minhota, que precisa de realizar um encaixe até ao fecho do mercado, pede 10 milhões de euros pelo lateral-esquerdo.

        O internacional cabo-verdiano, de 22 anos, chegou à Cidade Berço em 2021, proveniente do Amora, clube que conserva 20 por cento do passe. Ontem foi titular e esteve na origem do único golo dos conquistadores.
    - id: b
      date: 2023-08-14T10:20:00Z
      outlet: Molineux News
      language: en
      text: |
        Wolves go back to Portugal for left-back

        Stop us if you have heard this one before. Wolves are in negotiations with a Portuguese club, with Record reporting that talks are under way over Vitoria Guimaraes defender Edmilson Furtado.

        The Cape Verde international is valued at £8.6m. He made more tackles than any other full-back in the Primeira Liga last season, although his crossing is very much a work in progress. After a summer of departures, any new face would be welcome.
    - id: c
      date: 2023-08-21T18:05:00Z
      outlet: Express & Star
      language: en
      text: |
        Wolves agree £7m deal for Edmilson Furtado

        Wolves have agreed a £7million fee with Vitoria Guimaraes for Edmilson Furtado, the Express & Star can reveal.

        The 22-year-old has shaken hands on a five-year contract and flies into Birmingham tomorrow for a medical at Compton. Club officials hope to have him registered in time for Saturday's trip to Merseyside.

        His arrival would free up young full-back Harvey Tranter, who is wanted on loan by Shrewsbury Town.
    - id: d
      date: 2023-08-22T08:30:00Z
      outlet: Guimarães Digital
      language: pt
      text: |
        Edmilson a caminho de Inglaterra

        Edmilson Furtado vai ser jogador do Wolverhampton. A notícia é avançada pelo jornal inglês Express & Star, segundo o qual o Vitória vai receber cerca de 8,2 milhões de euros pela transferência. O defesa realiza hoje exames médicos e tem à espera um contrato de cinco temporadas.

        A confirmar-se, será uma das maiores vendas da história do clube vimaranense, que no domingo volta a jogar no D. Afonso Henriques.
    - id: e
      date: 2023-08-24T13:37:00Z
      outlet: The Telegraph
      author: John Percy
      language: en
      text: |
        Wolves have pulled out of the £7m deal for Vitoria left-back Edmilson Furtado after his medical flagged a knee problem. Told the decision is final and he is flying back to Portugal today. #wwfc
    - id: f
      date: 2023-08-24T17:15:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        V. Guimarães: cai a transferência de Edmilson Furtado

        Reviravolta. O Wolverhampton desistiu da contratação de Edmilson Furtado depois de os exames médicos terem detetado um problema num joelho, revela John Percy, jornalista do The Telegraph.

        O esquerdino, que foi operado ao menisco ainda nos juniores, não falhou qualquer jogo por lesão nas duas últimas épocas. Contactada pelo Maisfutebol, a SAD vitoriana não quis fazer comentários.
    - id: g
      date: 2023-08-25T07:00:00Z
      outlet: Footy Wire 24
      language: en
      text: |
        Wolves in talks for Cape Verde star

        Wolverhampton Wanderers have entered negotiations to sign Edmilson Furtado from Vitoria de Guimaraes, as per Portuguese daily Record. The Primeira Liga side are believed to be asking €10 million for the left-back, who joined them from Amora two years ago. With a week of the window to go, the Old Gold will need to move quickly if they want to get their man.
  rumours:
    - kind: move
      person: Edmilson Furtado
      club: Wolverhampton Wanderers
      window: 2023-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Record, Express & Star, John Percy / The Telegraph]
      from: Vitória de Guimarães
      stage: withdrawn
      status: "off"
      fee: 7000000 GBP
    - kind: move
      person: Harvey Tranter
      club: Shrewsbury Town
      window: 2023-summer
      texts: [c]
      origins: [Express & Star]
      from: Wolverhampton Wanderers
      stage: interest
      status: open

- id: rautenberg
  texts:
    - id: a
      date: 2025-11-18T06:15:00Z
      outlet: Il Messaggero
      language: it
      text: |
        Lazio, Rautenberg ha chiesto la cessione

        ROMA Centonovanta minuti in tre mesi sono troppo pochi, soprattutto nell'anno che porta al Mondiale. Moritz Rautenberg ha bussato ieri alla porta della dirigenza, a Formello, e ha chiesto di essere ceduto a gennaio. Il trequartista austriaco, 27 anni, non ha mai trovato una collocazione nel 4-3-3 e teme di perdere la nazionale.

        La Lazio, che lo prese dallo Sturm Graz nel 2023, non farà barricate, ma vuole 7 milioni per evitare una minusvalenza.
    - id: b
      date: 2025-11-18T11:40:00Z
      outlet: Laola1
      language: de
      text: |
        ÖFB-Legionär will Lazio im Jänner verlassen

        Moritz Rautenberg hat offenbar genug von der Ersatzbank. Wie die römische Tageszeitung „Il Messaggero“ berichtet, hat der Steirer die Klubführung von Lazio Rom um die Freigabe im Winter gebeten. Hintergrund sei die Sorge um seinen Platz im Nationalteam.

        Der 27-Jährige stand in dieser Saison erst einmal in der Startelf. Sein Vertrag in der Ewigen Stadt läuft noch bis Sommer 2028, die Italiener sollen sieben Millionen Euro verlangen.
    - id: c
      date: 2025-12-02T16:30:00Z
      outlet: DeichStube
      language: de
      text: |
        Werder Bremen fühlt bei Moritz Rautenberg vor

        Bremen – Der nächste Österreicher für den Osterdeich? Nach Informationen der DeichStube hat der SV Werder Bremen Kontakt zum Berater von Moritz Rautenberg aufgenommen. Die Grün-Weißen möchten den Spielmacher von Lazio Rom im Januar bis zum Saisonende ausleihen, ein Kauf ist finanziell nicht darstellbar.

        Der Linksfuß würde eine Lücke schließen, denn aus dem Zentrum heraus erspielt sich Werder bislang kaum Chancen. Ob die Römer bei einem Leihgeschäft mitmachen, ist offen.
    - id: d
      date: 2025-12-03T09:05:00Z
      outlet: La Lazio Siamo Noi
      language: it
      text: |
        Calciomercato Lazio | Rautenberg, si muove il Werder Brema

        Arriva dalla Bundesliga il primo segnale per Moritz Rautenberg. Secondo il portale tedesco DeichStube, il Werder Brema ha contattato l'agente dell'austriaco e vorrebbe prenderlo in prestito fino a giugno. Una formula che difficilmente scalderà il club biancoceleste, bisognoso di incassare per poter operare in entrata. Il giocatore, intanto, anche ieri è stato provato tra le riserve nella partitella.
    - id: e
      date: 2025-12-11T14:50:00Z
      outlet: Rheinische Post
      language: de
      text: |
        Borussia beschäftigt sich mit Rautenberg

        Mönchengladbach. Für die Rückrunde sucht Borussia Mönchengladbach einen Kreativspieler, und nach Informationen unserer Redaktion gehört Moritz Rautenberg von Lazio Rom zum Kreis der Kandidaten. Die Fohlen kennen ihn gut, sie hatten ihn schon zu seiner Grazer Zeit regelmäßig beobachtet. Gespräche wurden bisher nicht geführt.

        Weiter ist da ein Ligarivale: Werder Bremen hat laut „Deichstube“ bereits beim Management des Österreichers wegen einer Leihe angefragt.
    - id: f
      date: 2025-12-12T10:25:00Z
      outlet: Cittaceleste
      language: it
      text: |
        Rautenberg, derby tedesco: dopo il Werder (fonte DeichStube) c'è anche il Borussia Mönchengladbach sul trequartista della Lazio per gennaio. Lo riporta la Rheinische Post.
    - id: g
      date: 2025-12-18T15:00:00Z
      outlet: Weser-Kurier
      language: de
      text: |
        Lazio erteilt Werder eine Abfuhr

        Aus dem Wintertransfer von Moritz Rautenberg an die Weser wird nach jetzigem Stand nichts. Wie der WESER-KURIER erfahren hat, hat Lazio Rom die Bremer Leihanfrage am Mittwoch abgelehnt. Die Italiener bestehen auf einem Verkauf, und auch eine Kaufoption konnte sie nicht umstimmen.

        Werder startet am 2. Januar in die kurze Vorbereitung auf die restliche Saison. Auf ein Trainingslager verzichtet der Klub wie schon im Vorjahr.
  rumours:
    - kind: exit
      person: Moritz Rautenberg
      club: Lazio
      window: 2026-winter
      texts: [a, b]
      origins: [Il Messaggero]
      stage: interest
      status: open
    - kind: move
      person: Moritz Rautenberg
      club: Werder Bremen
      window: 2026-winter
      texts: [c, d, e, f, g]
      origins: [DeichStube, Weser-Kurier]
      from: Lazio
      stage: rejected
      status: "off"
    - kind: move
      person: Moritz Rautenberg
      club: Borussia Mönchengladbach
      window: 2026-winter
      texts: [e, f]
      origins: [Rheinische Post]
      from: Lazio
      stage: interest
      status: open

- id: pemberton
  texts:
    - id: a
      date: 2025-04-15T16:10:00Z
      outlet: Allgemeine Zeitung
      language: de
      text: |
        Mainz 05 möchte Leihspieler Pemberton kaufen

        MAINZ. Als er im August kam, kannten ihn nur Spezialisten, inzwischen singt die Kurve seinen Namen. Mainz 05 will Tyrese Pemberton im Sommer fest von Tottenham Hotspur verpflichten und hat nach Informationen dieser Zeitung Verhandlungen mit den Londonern aufgenommen. Eine Kaufoption enthält der Leihvertrag nicht.

        Der 21 Jahre alte Schienenspieler kommt auf drei Tore und sieben Vorlagen. An Fastnacht fuhr er, als Pirat verkleidet, auf dem Vereinswagen mit.
    - id: b
      date: 2025-04-16T09:30:00Z
      outlet: Spurs Web
      language: en
      text: |
        Report: German club open talks to buy Tottenham loanee

        Mainz have started negotiating with Tottenham over a permanent summer deal for Tyrese Pemberton, Allgemeine Zeitung reports.

        The wing-back, who has been at Hotspur Way since he was eight, has ten goal involvements in his season on loan in the Bundesliga. There is no option to buy and his Spurs contract runs to 2027.

        Spurs Web Opinion: given how short we are of club-trained players for Europe, I would at least want to see him in pre-season first.
    - id: c
      date: 2025-05-06T20:00:00Z
      outlet: Daily Mail
      author: Simon Jones
      language: en
      text: |
        Transfer Confidential: Mainz bid for Spurs youngster as Palace watch on

        Mainz have offered Tottenham £6million to turn Tyrese Pemberton's loan into a permanent move, Mail Sport understands. Spurs have yet to respond and would want a buy-back clause in any sale.

        Crystal Palace are also monitoring the 21-year-old, who grew up ten minutes from Selhurst Park, and had a scout at his last two games.

        Elsewhere, Norwich City have enquired about Hibernian's Scotland Under 21 goalkeeper Fraser Dalgleish.
    - id: d
      date: 2025-05-07T07:45:00Z
      outlet: LigaInsider
      language: de
      text: |
        Mainz gibt Angebot für Pemberton ab

        Der 1. FSV Mainz 05 macht bei Tyrese Pemberton Ernst. Der Daily Mail zufolge bieten die Rheinhessen umgerechnet rund sieben Millionen Euro für die Leihgabe von Tottenham Hotspur. Die Spurs hätten noch nicht geantwortet und wollten sich eine Rückkaufoption sichern. Mit Crystal Palace soll laut dem Bericht zudem ein finanzstarker Konkurrent die Lage beobachten. Am Wochenende dürfte der Engländer wieder auf der rechten Seite beginnen.
    - id: e
      date: 2025-05-07T12:00:00Z
      outlet: We Are Palace
      language: en
      text: |
        Eagles keeping an eye on Croydon-born wing-back

        Crystal Palace have been scouting Tottenham's Tyrese Pemberton during his loan in Germany, according to Simon Jones of the Daily Mail.

        On paper it makes plenty of sense. He is local, he is homegrown and he has spent the year in a 3-4-2-1 much like ours. The snag is that Mainz, per the same report, have already put £6m on the table to buy him outright.
    - id: f
      date: 2025-05-27T13:20:00Z
      outlet: kicker
      language: de
      text: |
        Einigung mit Tottenham: Mainz kauft Pemberton

        Die Nullfünfer haben ihr wichtigstes Transferziel erreicht. Nach kicker-Informationen sind sich Mainz, Tottenham Hotspur und Tyrese Pemberton über einen festen Wechsel einig. Die Ablöse für den bisherigen Leihspieler beträgt 8,5 Millionen Euro und kann durch Boni auf zehn Millionen steigen, die Engländer erhalten ein Rückkaufrecht ab 2027.

        Unterschreiben wird der Rechtsfuß den Vierjahresvertrag nach seinem Urlaub, erst dann will der Klub den Transfer verkünden.
    - id: g
      date: 2025-05-27T17:55:00Z
      outlet: football.london
      language: en
      text: |
        Tottenham 'agree' first sale of the summer

        Tyrese Pemberton is set to leave Tottenham for good after a £7.1million agreement was struck with Mainz, German magazine Kicker reports. Add-ons could take the total to £8.4m and the Lilywhites will have the right to re-sign him from 2027.

        The academy product played twice for the first team, both times in the Carabao Cup. As he cost nothing, the whole sum will go down as profit in the club's accounts.
  rumours:
    - kind: move
      person: Tyrese Pemberton
      club: Mainz 05
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Allgemeine Zeitung, Simon Jones / Daily Mail, kicker]
      from: Tottenham Hotspur
      stage: agreed
      status: open
      fee: 8500000 EUR
    - kind: move
      person: Tyrese Pemberton
      club: Crystal Palace
      window: 2025-summer
      texts: [c, d, e]
      origins: [Simon Jones / Daily Mail]
      from: Tottenham Hotspur
      stage: interest
      status: open
    - kind: move
      person: Fraser Dalgleish
      club: Norwich City
      window: 2025-summer
      texts: [c]
      origins: [Simon Jones / Daily Mail]
      from: Hibernian
      stage: talks
      status: open

- id: zielak
  texts:
    - id: a
      date: 2024-11-12T06:40:00Z
      outlet: Nuovo Quotidiano di Puglia
      language: it
      text: |
        Lecce, il Manchester United spia Zielak

        C'era anche un osservatore del Manchester United, venerdì sera, nella tribuna del Via del Mare. E non era lì per il barocco: a quanto ci risulta i Red Devils seguono da settembre Kacper Zielak, difensore polacco di vent'anni, e pensano a lui per gennaio.

        Pescato per 300 mila euro nelle giovanili del Pogon Stettino e passato dalla Primavera, Zielak è diventato in tre mesi un pilastro dei salentini. Il suo contratto scade nel 2028.
    - id: b
      date: 2024-11-12T13:15:00Z
      outlet: Sport Witness
      language: en
      text: |
        Manchester United scout spotted in Italy – 20-year-old followed since September

        Today's Nuovo Quotidiano di Puglia is rather excited to report that Manchester United had a man in the stands at Lecce on Friday.

        The regional newspaper says he was there for Kacper Zielak, a Polish centre-back the Premier League side are considering for January. There's no mention of contact or of a price, and it's worth remembering that big clubs scout hundreds of games, but that's unlikely to stop this one travelling.
    - id: c
      date: 2024-11-13T08:00:00Z
      outlet: Daily Mirror
      language: en
      text: |
        Man Utd line up January swoop for 'Polish Wall' who cost just £250,000

        Manchester United are ready to pounce for Lecce sensation Kacper Zielak as they look to fix their leaky defence.

        The 6ft 5in youngster has been trailed for two months, according to Italian outlet Quotidiano di Puglia, via Sport Witness. Zielak has won more headers than any other player of his age in Europe's top five leagues, and earned a first senior call-up last week.
    - id: d
      date: 2024-11-20T12:30:00Z
      outlet: FcInterNews
      language: it
      text: |
        ESCLUSIVA - Inter, sondaggio per Zielak: idea per l'estate

        Ringiovanire la difesa è la missione affidata dalla proprietà agli uomini mercato. Secondo quanto raccolto dalla nostra redazione, l'Inter ha chiesto informazioni al Lecce su Kacper Zielak, in un'ottica che riguarda esclusivamente la prossima estate. In viale della Liberazione lo vedono come braccetto di sinistra.

        Sul polacco, stando al Quotidiano di Puglia, c'è anche il Manchester United, che ci pensa già per la finestra invernale.
    - id: e
      date: 2024-11-21T10:00:00Z
      outlet: fussball.news
      language: de
      text: |
        Lecce-Verteidiger Kacper Zielak (20) weckt Begehrlichkeiten: Inter Mailand hat sich laut „FcInterNews“ nach einem Sommertransfer des Polen erkundigt.
    - id: f
      date: 2024-12-04T11:20:00Z
      outlet: Manchester Evening News
      language: en
      text: |
        Manchester United stance on Kacper Zielak ahead of January window

        Manchester United are not interested in signing Lecce defender Kacper Zielak, despite claims in Italy last month.

        Club sources have told the Manchester Evening News that the scout's visit was routine and that the 20-year-old is not a target. United have little to spend mid-season after an outlay of almost £200million in the summer, and consider themselves well stocked at centre-back now that their injuries are clearing up.
    - id: g
      date: 2024-12-04T16:45:00Z
      outlet: Calcio Lecce
      language: it
      text: |
        Zielak, dall'Inghilterra smentiscono: lo United non è interessato

        Si sgonfia la voce che aveva agitato i tifosi giallorossi. Il Manchester Evening News, citando fonti interne al club, scrive che Kacper Zielak non è un obiettivo del Manchester United per gennaio e che la presenza di uno scout al Via del Mare era ordinaria amministrazione.

        Resta sullo sfondo l'Inter, che secondo FcInterNews ha effettuato un sondaggio in vista dell'estate. Prima, però, c'è una salvezza da conquistare.
  rumours:
    - kind: move
      person: Kacper Zielak
      club: Manchester United
      window: 2025-winter
      texts: [a, b, c, d, f, g]
      origins: [Nuovo Quotidiano di Puglia]
      from: Lecce
      stage: denied
      status: "off"
    - kind: move
      person: Kacper Zielak
      club: Inter Milan
      window: 2025-summer
      texts: [d, e, g]
      origins: [FcInterNews]
      from: Lecce
      stage: talks
      status: open

- id: eng-sagnard
  texts:
    - id: a
      date: 2024-07-08T18:42:00Z
      outlet: Ouest-France
      language: fr
      text: |
        Stade Rennais. Mercato : Brighton s'est renseigné sur Maël Sagnard

        Il a repris l'entraînement à la Piverdière comme tout le monde, mais y sera-t-il encore en août ? Selon nos informations, Brighton a pris contact la semaine dernière avec les dirigeants rennais au sujet de Maël Sagnard (21 ans). Aucune offre n'a été formulée pour l'instant.

        Arrivé de Vannes à 14 ans, le milieu relayeur sort de sa première saison pleine chez les professionnels (34 matches, 3 buts). Il est lié aux Rouge et Noir jusqu'en juin 2027 et le club n'entend pas discuter sous les 25 millions d'euros.
    - id: b
      date: 2024-07-09T07:55:00Z
      outlet: Sussex World
      language: en
      text: |
        Brighton 'make contact' over £21m-rated France youth international

        Albion have asked about Rennes midfielder Mael Sagnard, according to French newspaper Ouest-France.

        The 21-year-old fits the profile that has served the Seagulls so well: young, comfortable under pressure and with one full top-flight season behind him. He made 34 appearances last term and has three years left on his deal at Roazhon Park, where he is valued at around £21m. No offer has been submitted at this stage.
    - id: c
      date: 2024-07-16T20:10:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Rennes repousse une première offre de Brighton pour Sagnard

        Le Stade Rennais a dit non. D'après nos informations, le club breton a refusé lundi une proposition de 17 M€ de Brighton pour son international Espoirs Maël Sagnard. Le joueur, séduit par le projet anglais, n'a pas l'intention d'aller au bras de fer.

        Dans le sens des arrivées, Rennes apprécie par ailleurs le profil du Norvégien Eirik Tvedten (23 ans), milieu de Molde, supervisé à trois reprises depuis avril.
    - id: d
      date: 2024-07-17T09:30:00Z
      outlet: Get French Football News
      language: en
      text: |
        Rennes knock back Brighton's €17m bid for Maël Sagnard

        L'Équipe report that Stade Rennais have turned down an opening offer of €17m from Brighton & Hove Albion for Maël Sagnard (21). The academy graduate is keen on the switch to the Premier League but will not try to force Les Rennais' hand.

        The same outlet adds that the Ligue 1 side have scouted Molde's Eirik Tvedten (23) three times since the spring as they look to strengthen in midfield.
    - id: e
      date: 2024-07-24T13:05:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Brighton agree deal with Rennes for Mael Sagnard

        Brighton & Hove Albion have reached an agreement to sign Mael Sagnard from Rennes for €22million plus €3m in add-ons.

        Talks between the clubs resumed at the weekend and a breakthrough came on Tuesday night, say sources with knowledge of the negotiations, who spoke anonymously to protect relationships. Personal terms are in place on a five-year contract and the midfielder is booked in for a medical on Thursday. Rennes will retain a 10 per cent sell-on clause.
    - id: f
      date: 2024-07-24T15:20:00Z
      outlet: Transfermarkt
      language: de
      text: |
        Brighton vor nächstem Talente-Coup: Einigung mit Rennes über Sagnard

        Maël Sagnard zieht es von Stade Rennes zu Brighton & Hove Albion. Wie „The Athletic“ berichtet, haben sich alle Parteien verständigt, die Sockelablöse liegt bei 22 Millionen Euro. Drei weitere Millionen können als Boni folgen. Am Donnerstag soll der 21-Jährige den Medizincheck absolvieren und anschließend für fünf Jahre bei den „Seagulls“ unterschreiben. Für die Bretonen bestritt das Eigengewächs 47 Pflichtspiele.
    - id: g
      date: 2024-07-26T11:00:00Z
      outlet: Brighton & Hove Albion
      language: en
      text: |
        Sagnard joins Albion

        We are pleased to confirm the signing of Mael Sagnard from Rennes on a contract until June 2029, for undisclosed terms.

        The midfielder, who has nine caps for France under-21s, will wear the number 26 shirt. "Everybody in France knows what this club does for young players," he said. "I have watched so many games and I can't wait to hear the Amex for myself." Everyone at the club welcomes Mael and his family to Sussex.
  rumours:
    - kind: move
      person: Maël Sagnard
      club: Brighton & Hove Albion
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Ouest-France, "L'Équipe", David Ornstein / The Athletic, Brighton & Hove Albion]
      from: Rennes
      stage: done
      status: done
      fee: 22000000 EUR
    - kind: move
      person: Eirik Tvedten
      club: Rennes
      window: 2024-summer
      texts: [c, d]
      origins: ["L'Équipe"]
      from: Molde
      stage: interest
      status: open

- id: eng-mcquarrie
  texts:
    - id: a
      date: 2025-01-08T22:30:00Z
      outlet: Daily Record
      author: Scott Burns
      language: en
      text: |
        Udinese launch £1.8m bid for Hibs kid Ruaridh McQuarrie as Serie A raids Scotland again

        Udinese have slapped in a £1.8million offer for Hibernian full-back Ruaridh McQuarrie, Record Sport can reveal.

        The Italians had a scout at the Boxing Day derby and have wasted no time in making their move. McQuarrie, 19, only made his first start in August but has barely missed a minute since. The Musselburgh-born defender has 18 months left on his Easter Road deal and the Hibees board will discuss the offer before the weekend.
    - id: b
      date: 2025-01-09T10:14:00Z
      outlet: TuttoUdinese
      language: it
      text: |
        Dalla Scozia: offerta dell'Udinese per il giovane McQuarrie

        Gli osservatori bianconeri tornano a pescare Oltremanica. Stando a quanto riporta il Daily Record, l'Udinese ha presentato all'Hibernian un'offerta da 1,8 milioni di sterline (poco più di 2,1 milioni di euro) per Ruaridh McQuarrie, terzino sinistro classe 2005. Gamba, fisico e un buon mancino, il ragazzo può giocare anche a tutta fascia. La risposta del club di Edimburgo è attesa nei prossimi giorni.
    - id: c
      date: 2025-01-11T08:00:00Z
      outlet: Edinburgh Evening News
      language: en
      text: |
        Hibs reject Italian offer and open contract talks with teenage star

        Hibs have thrown out Udinese's £1.8 million bid for Ruaridh McQuarrie and have no wish to hear another, the Evening News understands.

        Directors were unanimous when they met on Friday. Instead they have begun discussions with the left-back's representatives about a longer contract, with the youngster still on the wage he agreed as a development squad player.

        Meanwhile, striker Kofi Amankwaa is close to joining Dunfermline on loan for the rest of the season. The 22-year-old has started just twice for Hibs this term.
    - id: d
      date: 2025-01-12T16:45:00Z
      outlet: Tuttomercatoweb
      language: it
      text: |
        Udinese, muro dell'Hibernian per McQuarrie: respinta la proposta dei friulani. Lo scrive l'Edinburgh Evening News, secondo cui gli scozzesi stanno già trattando il rinnovo del terzino.
    - id: e
      date: 2025-01-15
      outlet: Fitba Talk
      language: en
      text: |
        Serie A side table offer for Hibernian starlet

        Another young Scot could be packing his bags for Italy. Udinese have reportedly bid £1.8m for Hibernian's Ruaridh McQuarrie, having watched him in the Edinburgh derby last month.

        It is easy to see the appeal for the 19-year-old, given how well his countrymen have done over there. Whether Hibs can afford to lose their only natural left-back in the middle of a push for the top six is another matter.
    - id: f
      date: 2025-01-23T17:00:00Z
      outlet: Hibernian FC
      language: en
      text: |
        Ruaridh McQuarrie signs new long-term deal!

        Hibernian FC is delighted to announce that Academy graduate Ruaridh McQuarrie has signed a new contract, keeping him at Easter Road until the summer of 2029.

        The defender joined the Club aged ten and has made 24 first team appearances. "I used to sit in the East Stand with my grandad, so it wasn't a hard decision," he said. "I'm playing every week and I've still got loads to learn here." Congratulations, Ruaridh!
  rumours:
    - kind: move
      person: Ruaridh McQuarrie
      club: Udinese
      window: 2025-winter
      texts: [a, b, c, d, e]
      origins: [Scott Burns / Daily Record, Edinburgh Evening News]
      from: Hibernian
      stage: rejected
      status: "off"
      fee: 1800000 GBP
    - kind: stay
      person: Ruaridh McQuarrie
      club: Hibernian
      window: 2025-winter
      texts: [c, d, f]
      origins: [Edinburgh Evening News, Hibernian]
      stage: done
      status: done
    - kind: move
      person: Kofi Amankwaa
      club: Dunfermline Athletic
      window: 2025-winter
      texts: [c]
      origins: [Edinburgh Evening News]
      from: Hibernian
      stage: advanced
      status: open

- id: eng-valadares
  texts:
    - id: a
      date: 2025-07-14T06:30:00Z
      outlet: O Jogo
      language: pt
      text: |
        Wolverhampton negoceia Tomé Valadares

        O Wolverhampton abriu negociações com o Braga para a contratação de Tomé Valadares, apurou O JOGO. O extremo de 22 anos, autor de 11 golos e nove assistências na última época, é a prioridade dos ingleses para o corredor direito.

        A SAD arsenalista, que o foi buscar ao Varzim ainda júnior, está protegida por uma cláusula de rescisão de 40 milhões de euros e por um contrato válido até 2028. O jogador continua a trabalhar normalmente no estágio de pré-temporada.
    - id: b
      date: 2025-07-14T11:25:00Z
      outlet: Molineux News
      language: en
      text: |
        Wolves in talks for Portuguese winger with 20 goal involvements last season

        Stop us if you have heard this one before: Wolves are shopping in Portugal.

        O Jogo, as relayed by Sport Witness, say the Old Gold have opened negotiations with Braga for Tome Valadares and have made him their first choice on the right. The 22-year-old has a €40m (£34.6m) release clause, although nobody at Molineux is likely to go near that figure. Pace out wide was badly missed in the spring.
    - id: c
      date: 2025-07-19T14:00:00Z
      outlet: Express & Star
      language: en
      text: |
        Wolves close in on Tome Valadares after agreeing fee

        Wolves have agreed a £15million fee with Braga for winger Tome Valadares, the Express & Star understands. Personal terms are still to be settled, but the club hope to have him in the building next week.

        At the other end of the pitch, goalkeeper Harvey Plimmer is wanted on loan by Shrewsbury Town. The 20-year-old Wolves academy product spent last season with Kidderminster, keeping 14 clean sheets.
    - id: d
      date: 2025-07-21T21:48:00Z
      outlet: Marca
      author: Matteo Moretto
      language: es
      text: |
        El Villarreal se mete por medio y acaricia a Tomé Valadares

        Giro de guion. El Villarreal ha alcanzado esta noche un acuerdo total con el Sporting de Braga y con Tomé Valadares, según ha podido saber MARCA. El Submarino pagará 19 millones de euros más dos en variables.

        El extremo luso parecía destinado al Wolverhampton, que tenía pactado el traspaso desde el fin de semana, pero ya ha comunicado a los ingleses que rechaza su propuesta. Jugar la Champions ha pesado más que el sueldo. Pasará reconocimiento médico el miércoles y firmará hasta 2030.
    - id: e
      date: 2025-07-22T07:40:00Z
      outlet: The Sun
      language: en
      text: |
        TOME RAIDERS Wolves left FUMING as Villarreal hijack £15m deal at the eleventh hour

        WOLVES have been sensationally snubbed by top target Tome Valadares.

        The Braga flyer was expected in the Black Country this week. But Spanish outlet Marca claim he has turned them down and agreed to join Villarreal, who will pay £16.5million and can offer Champions League football. He is due to have his medical tomorrow. One fan moaned: "We can't even sign Portuguese lads any more."
    - id: f
      date: 2025-07-22T09:05:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        Mercado: Tomé Valadares diz não ao Wolverhampton e tem tudo acertado para trocar o Sp. Braga pelo Villarreal, por 19 milhões de euros, avança o jornal espanhol Marca.
    - id: g
      date: 2025-07-24T10:00:00Z
      outlet: Villarreal CF
      language: es
      text: |
        ¡Bienvenido, Tomé Valadares!

        El Villarreal CF y el SC Braga han llegado a un acuerdo para el traspaso de Tomé Valadares, que ha firmado como groguet para las próximas cinco temporadas.

        Nacido en Póvoa de Varzim, el atacante destaca por su velocidad, su desborde y su golpeo con la pierna izquierda. Ha sido internacional sub-21 con Portugal en doce ocasiones. Esta misma tarde se ejercitará junto a sus nuevos compañeros en la Ciudad Deportiva.
  rumours:
    - kind: move
      person: Tomé Valadares
      club: Wolverhampton Wanderers
      window: 2025-summer
      texts: [a, b, c, d, e, f]
      origins: [O Jogo, Express & Star, Matteo Moretto / Marca]
      from: Braga
      stage: rejected
      status: elsewhere
      fee: 15000000 GBP
    - kind: move
      person: Tomé Valadares
      club: Villarreal
      window: 2025-summer
      texts: [d, e, f, g]
      origins: [Matteo Moretto / Marca, Villarreal]
      from: Braga
      stage: done
      status: done
      fee: 19000000 EUR
    - kind: move
      person: Harvey Plimmer
      club: Shrewsbury Town
      window: 2025-summer
      texts: [c]
      origins: [Express & Star]
      from: Wolverhampton Wanderers
      stage: interest
      status: open

- id: eng-goikolarrea
  texts:
    - id: a
      date: 2024-11-12T07:15:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Arsenal vuelve a mirar a Zubieta: quiere a Oier Goikolarrea en enero

        En Londres le han cogido el gusto a la cantera de la Real Sociedad. Según ha podido saber ESTADIO Deportivo, el Arsenal tiene a Oier Goikolarrea en lo más alto de su lista para el mercado de invierno, después de seguirle en directo en sus tres últimos partidos.

        El central de Azpeitia, de 22 años, se ha hecho con el puesto a base de anticipación y buena salida de balón. Tiene contrato hasta 2028 y una cláusula de 60 millones de euros.
    - id: b
      date: 2024-11-12T12:40:00Z
      outlet: Football España
      language: en
      text: |
        Arsenal eyeing January move for Real Sociedad defender

        Real Sociedad centre-back Oier Goikolarrea has emerged as Arsenal's leading target for the winter window, as per Estadio Deportivo. The Gunners have had scouts at each of his last three matches.

        Goikolarrea was playing third-tier football with the B team only 18 months ago, but has been one of the few bright spots in a stuttering start for La Real. His release clause stands at €60m.
    - id: c
      date: 2024-11-13T06:00:00Z
      outlet: Daily Express
      language: en
      text: |
        Arsenal 'ready to smash January record' as Spanish wonderkid set for Emirates

        Arsenal are ready to go all out for Oier Goikolarrea when the window reopens, in what would be a huge statement of intent in the title race.

        The Real Sociedad star has a £50million release clause and is top of the north Londoners' wish list, according to Estadio Deportivo via Football Espana. Injuries have forced the Gunners to field seven different back fours already this season, and supporters have been crying out for reinforcements.
    - id: d
      date: 2024-11-13
      outlet: BBC Sport
      language: en
      text: |
        Wednesday's gossip

        Arsenal want to sign Real Sociedad's 22-year-old Spanish defender Oier Goikolarrea in January. (Estadio Deportivo - in Spanish)

        Everton are considering a January move for Anderlecht's Belgian striker Wout Declerckx, 24. (Football Insider)

        Fulham have opened talks over a new contract with their Jamaica winger Tyrese Marchbank, 27. (Telegraph - subscription required)
    - id: e
      date: 2024-11-13T14:22:00Z
      outlet: Foot Mercato
      language: fr
      text: |
        Arsenal cible un roc de la Real Sociedad

        Décimés derrière, les Gunners préparent déjà l'hiver. À en croire la presse espagnole, Arsenal a fait d'Oier Goikolarrea sa priorité pour le mois de janvier. Le défenseur de 22 ans, pur produit de la formation basque, n'a pas manqué une minute en Liga cette saison. Reste un obstacle de taille : sa clause libératoire, fixée à 60 M€. Affaire à suivre…
    - id: f
      date: 2024-11-15T19:30:00Z
      outlet: El Diario Vasco
      language: es
      text: |
        El agente de Goikolarrea: «Lo del Arsenal es un invento»

        El representante de Oier Goikolarrea ha salido al paso de las informaciones que sitúan al zaguero txuri-urdin en la Premier en enero. «No hay interés del Arsenal, ni llamada, ni nada. Es un invento. Les he preguntado yo mismo y se han reído», ha señalado Mikel Arrutibe a este periódico.

        El azpeitiarra, que arrastraba una sobrecarga en el sóleo, ha completado hoy la sesión en Zubieta y estará disponible tras el parón.
    - id: g
      date: 2024-11-16T10:10:00Z
      outlet: Arseblog News
      language: en
      text: |
        Agent pours cold water on Goikolarrea story

        Well, that lasted four days. The man who represents Real Sociedad's Oier Goikolarrea says there is no truth in talk of a January switch to Arsenal.

        "There's no interest from Arsenal, no call, nothing. It's made up," Mikel Arrutibe told El Diario Vasco. "I asked them myself and they laughed."

        A shame, as we'd only just learned to spell it. The Interlull ends next Saturday, mercifully.
  rumours:
    - kind: move
      person: Oier Goikolarrea
      club: Arsenal
      window: 2025-winter
      texts: [a, b, c, d, e, f, g]
      origins: [Estadio Deportivo]
      from: Real Sociedad
      stage: denied
      status: "off"
    - kind: move
      person: Wout Declerckx
      club: Everton
      window: 2025-winter
      texts: [d]
      origins: [Football Insider]
      from: Anderlecht
      stage: interest
      status: open
    - kind: stay
      person: Tyrese Marchbank
      club: Fulham
      window: 2025-winter
      texts: [d]
      origins: [The Telegraph]
      stage: talks
      status: open

- id: eng-oyelaran
  texts:
    - id: a
      date: 2024-01-09T17:20:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Gladbach arbeitet an Transfer von Chelsea-Talent Oyelaran

        Borussia Mönchengladbach hat nach Sky Informationen Gespräche mit dem FC Chelsea über Jaden Oyelaran aufgenommen. Die Fohlen würden den 19 Jahre alten Flügelstürmer am liebsten fest verpflichten, die Blues tun sich damit noch schwer.

        Oyelaran traf in dieser Saison zwölfmal für die U21 der Londoner, bei den Profis reichte es bislang nur zu zwei Kurzeinsätzen im Ligapokal. Sein Vertrag an der Stamford Bridge läuft bis 2027.
    - id: b
      date: 2024-01-10T09:00:00Z
      outlet: The Chelsea Chronicle
      language: en
      text: |
        Bundesliga club open talks for Cobham star who has scored 12 this season

        Borussia Monchengladbach are in discussions with Chelsea over Jaden Oyelaran, according to Sky Germany's Florian Plettenberg, and would prefer to buy the winger outright.

        Plenty of supporters will wince at that. Oyelaran has been with the Blues since the under-eights and is comfortably the most exciting attacker in the development squad. But there are six senior wide men ahead of him, and he has had 19 minutes of first-team football all season.
    - id: c
      date: 2024-01-15T12:35:00Z
      outlet: Evening Standard
      author: Nizaar Kinsella
      language: en
      text: |
        Chelsea reject £6m Gladbach bid for Jaden Oyelaran

        Chelsea have turned down a £6million offer from Borussia Monchengladbach for Jaden Oyelaran, Standard Sport understands. The Blues rate the teenager too highly to sanction a sale, but accept he has outgrown academy football.

        Swansea have asked to take the England Under-19 international on loan and believe their style of play will count in their favour. Oyelaran trained with the first team at Cobham on Monday morning.
    - id: d
      date: 2024-01-23T19:02:00Z
      outlet: Rheinische Post
      language: de
      text: |
        Borussia bekommt Oyelaran doch – aber nur auf Zeit

        Im zweiten Anlauf hat es geklappt: Nach Informationen unserer Redaktion ist sich Borussia mit dem FC Chelsea und Jaden Oyelaran über eine Leihe bis zum Saisonende einig. Die Leihgebühr beträgt 500.000 Euro, eine Kaufoption gibt es nicht. Ein Kaufangebot der Gladbacher hatten die Engländer vor gut einer Woche noch abgelehnt.

        Der 19-Jährige wird am Mittwoch zum Medizincheck im Borussia-Park erwartet. Geht alles glatt, könnte er schon am Samstag in Leverkusen im Kader stehen.
    - id: e
      date: 2024-01-24T08:15:00Z
      outlet: WalesOnline
      language: en
      text: |
        Swansea City set to miss out on Chelsea winger

        Swansea City target Jaden Oyelaran is heading for Germany. The Swans had enquired about a loan for the Chelsea youngster, as the Evening Standard reported last week, but the Rheinische Post says he has agreed to spend the rest of the campaign with Borussia Monchengladbach, who will pay a loan fee of about £430,000. A medical is scheduled for today.

        Swansea have eight days left to add some pace to their forward line.
    - id: f
      date: 2024-01-25T10:30:00Z
      outlet: Borussia Mönchengladbach
      language: de
      text: |
        Borussia leiht Jaden Oyelaran aus

        Borussia hat Jaden Oyelaran vom FC Chelsea bis zum 30. Juni 2024 ausgeliehen. Der englische U19-Nationalspieler unterschrieb heute seinen Vertrag und erhält die Rückennummer 37. „Ich habe mir viele Videos von der Nordkurve angesehen und Gänsehaut bekommen“, sagt der Offensivspieler. „Jetzt will ich der Mannschaft so schnell wie möglich helfen.“ Herzlich willkommen am Niederrhein, Jaden!
    - id: g
      date: 2024-01-25T11:12:00Z
      outlet: Sky Sports
      language: en
      text: |
        DONE DEAL: Borussia Monchengladbach have announced the signing of Chelsea winger Jaden Oyelaran on loan until the end of the season.
  rumours:
    - kind: move
      person: Jaden Oyelaran
      club: Borussia Mönchengladbach
      window: 2024-winter
      texts: [a, b, c, d, e, f, g]
      origins: [Florian Plettenberg / Sky Sport Deutschland, Nizaar Kinsella / Evening Standard, Rheinische Post, Borussia Mönchengladbach]
      from: Chelsea
      stage: done
      status: done
      fee: 500000 EUR
    - kind: move
      person: Jaden Oyelaran
      club: Swansea City
      window: 2024-winter
      texts: [c, e]
      origins: [Nizaar Kinsella / Evening Standard]
      from: Chelsea
      stage: talks
      status: elsewhere

- id: eng-wendelborn
  texts:
    - id: a
      date: 2025-05-19T15:45:00Z
      outlet: The Telegraph
      author: John Percy
      language: en
      text: |
        Norwich make approach for Paderborn head coach Hauke Wendelborn

        Norwich City have approached Paderborn for permission to speak to Hauke Wendelborn as they step up their search for a head coach.

        The 41-year-old German, a former geography teacher, has impressed with an aggressive pressing game on one of the smallest budgets in the second division. Norwich have happy memories of recruiting from that part of the world and want an appointment made by early June.

        Lincoln City manager Dermot Halloway is also on the shortlist at Carrow Road.
    - id: b
      date: 2025-05-20T06:50:00Z
      outlet: Liga-Zwei.de
      language: de
      text: |
        SC Paderborn: Norwich City klopft wegen Wendelborn an

        Muss sich der SC Paderborn einen neuen Trainer suchen? Einem Bericht des „Telegraph“ zufolge hat der englische Zweitligist Norwich City bei den Ostwestfalen um die Erlaubnis gebeten, mit Hauke Wendelborn zu sprechen. Der 41-Jährige, der vor zwei Jahren vom SC Verl kam, steht noch bis 2027 unter Vertrag. Eine Ausstiegsklausel enthält das Arbeitspapier nicht. Der SCP wollte die Meldung nicht kommentieren.
    - id: c
      date: 2025-05-21T11:00:00Z
      outlet: The Pink Un
      language: en
      text: |
        City hold talks with Wendelborn: what we know about the German

        Norwich City have held a first round of talks with Paderborn boss Hauke Wendelborn, the Pink Un has learned from its own sources. A club delegation flew to Germany on Tuesday and spent close to four hours with him at a hotel outside Dortmund.

        So who is he? Wendelborn never played higher than the fifth tier, and was still teaching three days a week when he took charge of an under-17 side in Bielefeld. He made his name at Verl, whom he kept in the third division against all expectation, before moving the short distance up the road in 2023.

        His teams are not for the faint-hearted. Paderborn won the ball in the final third more often than anybody else in their league this season, and only two sides scored more. They also conceded four or more on five occasions, a statistic that will bring a shiver to anyone who followed the Canaries away from home over the winter.

        Those who have worked with him describe a demanding, rather dry character who learns the name of every member of staff in his first week. He speaks fluent English, having spent a year of his degree in Leicester, and has a strong record of trusting teenagers, something that matters to City's owners.

        Nothing has been offered and compensation has yet to be discussed. The players are due back at Colney for testing in the last week of June.
    - id: d
      date: 2025-05-26T13:18:00Z
      outlet: Neue Westfälische
      language: de
      text: |
        Wendelborn sagt Norwich ab

        Aufatmen beim SC Paderborn: Hauke Wendelborn hat Norwich City eine Absage erteilt. „Es war ein gutes Gespräch, und England reizt jeden Trainer. Aber ich habe am Sonntag angerufen und Nein gesagt“, erklärte der Chefcoach im Gespräch mit dieser Zeitung. Den Ausschlag habe die Familie gegeben, seine älteste Tochter mache im kommenden Jahr Abitur. Am Dienstag verabschiedet sich der 41-Jährige für zwei Wochen in den Urlaub nach Dänemark.
    - id: e
      date: 2025-05-26T17:40:00Z
      outlet: Football League World
      language: en
      text: |
        Norwich City suffer manager blow as German says no

        Hauke Wendelborn has turned down the chance to become Norwich City's head coach. The Paderborn boss told Neue Westfälische that he rang the Championship club on Sunday to decline, citing family reasons.

        That could be worrying news for Lincoln City, whose manager Dermot Halloway was named by The Telegraph last week as another candidate for the Canaries. The Irishman has been in charge of the Imps for two seasons.
    - id: f
      date: 2025-05-29T09:25:00Z
      outlet: Lincolnshire Live
      language: en
      text: |
        Norwich granted permission to speak to Lincoln City boss Halloway

        Dermot Halloway is in talks with Norwich City after Lincoln reluctantly gave their consent on Wednesday evening, Lincolnshire Live understands.

        The 46-year-old has two years remaining on his contract at Sincil Bank. He has guided the Imps to successive top-half finishes in League One and was at the training ground as usual this morning, where he declined to comment.
  rumours:
    - kind: move
      person: Hauke Wendelborn
      club: Norwich City
      window: 2025-summer
      texts: [a, b, c, d, e]
      origins: [John Percy / The Telegraph, The Pink Un, Neue Westfälische]
      from: Paderborn
      stage: rejected
      status: "off"
    - kind: move
      person: Dermot Halloway
      club: Norwich City
      window: 2025-summer
      texts: [a, e, f]
      origins: [John Percy / The Telegraph, Lincolnshire Live]
      from: Lincoln City
      stage: talks
      status: open

- id: eng-delcourt
  texts:
    - id: a
      date: 2024-06-18T16:05:00Z
      outlet: Le Progrès
      language: fr
      text: |
        OL féminin : Manchester City discute pour Inès Delcourt-Bamba

        Barrée à la pointe de l'attaque lyonnaise, Inès Delcourt-Bamba pourrait traverser la Manche. Selon nos informations, Manchester City a entamé des discussions avec l'OL pour l'avant-centre de 23 ans, à qui il reste un an de contrat.

        La native de Vénissieux n'a été titularisée que sept fois cette saison, ce qui ne l'a pas empêchée d'inscrire onze buts. Absente de la liste pour les Jeux, elle sait que son avenir en Bleu passe par du temps de jeu.
    - id: b
      date: 2024-06-20T10:30:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        El Atlético Femenino sigue a una goleadora del Olympique de Lyon

        El Atlético de Madrid busca una '9' y, según ha sabido MD, uno de los nombres que más gustan en Alcalá de Henares es el de Inès Delcourt-Bamba. Las rojiblancas todavía no han movido ficha y saben que la competencia es dura, pues Le Progrès informó el martes de que el Manchester City ya negocia por la francesa. Potente y muy buena de cabeza, marcó once tantos este curso saliendo casi siempre desde el banquillo.
    - id: c
      date: 2024-06-27T14:12:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Manchester City agree £220,000 fee for Lyon striker Inès Delcourt-Bamba

        Manchester City are close to signing the forward Inès Delcourt-Bamba after agreeing a fee of £220,000 with Lyon, the Guardian understands. Some details of a three-year contract remain to be resolved.

        City missed out on the Women's Super League title on goal difference last month and have made depth in attack their priority. Delcourt-Bamba, who has four France caps, came through Lyon's academy and spent the 2021-22 season on loan at Dijon.
    - id: d
      date: 2024-06-27T18:50:00Z
      outlet: Footeuses
      language: fr
      text: |
        🚨 Accord entre Lyon et Manchester City pour Inès Delcourt-Bamba : environ 260 000 €. Il ne reste que des détails à régler avec l'attaquante. (The Guardian)
    - id: e
      date: 2024-06-28
      outlet: WSL Daily Digest
      language: en
      text: |
        City close on French forward

        Manchester City are close to signing forward Ines Delcourt-Bamba after agreeing a fee of £220,000 with Lyon. Some details of a three-year contract remain to be resolved.

        City missed out on the Women's Super League title on goal difference last month and have made depth in attack a priority. Delcourt-Bamba, who has four France caps, came through the Lyon academy and spent 2021-22 on loan at Dijon.
    - id: f
      date: 2024-07-04T09:00:00Z
      outlet: Manchester City
      language: en
      text: |
        City sign Ines Delcourt-Bamba

        Manchester City are delighted to confirm the signing of Ines Delcourt-Bamba from Olympique Lyonnais. The 23-year-old striker has put pen to paper on a deal that runs until the summer of 2027.

        "The way this team plays is a dream for a number nine," she said. "I am leaving my home town, so it had to be for something special." An exclusive first interview will be available on the official app later today.
    - id: g
      date: 2024-07-04T11:35:00Z
      outlet: Olympique-et-Lyonnais
      language: fr
      text: |
        Officiel : Delcourt-Bamba quitte l'OL pour Manchester City

        Une page se tourne. Manchester City a annoncé ce jeudi l'arrivée d'Inès Delcourt-Bamba, qui s'est engagée jusqu'en 2027. Au club depuis ses 12 ans, l'attaquante s'en va avec 68 matchs et 29 buts sous le maillot des Fenottes. « Je quitte ma ville, il fallait que ce soit pour quelque chose de spécial », a-t-elle confié au site des Citizens.
  rumours:
    - kind: move
      person: Inès Delcourt-Bamba
      club: Manchester City
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Le Progrès, Tom Garry / The Guardian, Manchester City]
      from: Lyon
      stage: done
      status: done
      fee: 220000 GBP
    - kind: move
      person: Inès Delcourt-Bamba
      club: Atlético Madrid
      window: 2024-summer
      texts: [b]
      origins: [Mundo Deportivo]
      from: Lyon
      stage: interest
      status: elsewhere

- id: eng-ndiongue
  texts:
    - id: a
      date: 2023-07-11T12:00:00Z
      outlet: The Star (Sheffield)
      language: en
      text: |
        Exclusive: Sheffield Wednesday in talks with 6ft 4in free agent defender

        Sheffield Wednesday are speaking to the representatives of Senegalese centre-half Pape Ndiongue, The Star understands.

        The 30-year-old is available for nothing after leaving Caen when his contract ran out last month. He has more than 200 games in the French second tier to his name and would qualify for a work permit under the new rules. The newly-promoted Owls have only three senior central defenders, with the Championship opener less than a month away.
    - id: b
      date: 2023-07-12T08:20:00Z
      outlet: MaLigue2
      language: fr
      text: |
        Mercato – Libre après Caen, Pape Ndiongue a une touche en Angleterre

        Sans club depuis la fin de son bail au Stade Malherbe, Pape Ndiongue pourrait découvrir le Championship. D'après le quotidien local The Star, Sheffield Wednesday échange avec l'entourage du défenseur sénégalais de 30 ans. Passé auparavant par Niort et Châteauroux, le gaucher a disputé 31 rencontres de Ligue 2 la saison dernière, dont une dizaine avec le brassard.
    - id: c
      date: 2023-07-18T17:45:00Z
      outlet: Le Télégramme
      language: fr
      text: |
        En Avant Guingamp : une offre pour Pape Ndiongue

        À la recherche d'un patron pour sa défense, Guingamp a transmis lundi une proposition de contrat de deux ans à Pape Ndiongue, libre depuis son départ de Caen. Le joueur, dont la famille est installée dans l'Ouest, s'est donné quelques jours pour répondre.

        Par ailleurs, le jeune gardien guingampais Titouan Kerbrat-Morel (20 ans) est tout proche d'un prêt à Concarneau. Il n'était pas à l'entraînement ce mardi matin.
    - id: d
      date: 2023-07-19T10:05:00Z
      outlet: The72
      language: en
      text: |
        Sheffield Wednesday face competition for Pape Ndiongue

        Sheffield Wednesday target Pape Ndiongue has been offered a two-year deal by Guingamp, as per Le Télégramme.

        The Star reported last week that the Owls were in talks with the defender, a free agent since leaving Caen. He would be a sensible, low-risk addition at Hillsborough, where bodies are badly needed, but the pull of a league he knows inside out may prove hard to overcome.
    - id: e
      date: 2023-07-24T15:31:00Z
      outlet: BBC Radio Sheffield
      author: Rob Staton
      language: en
      text: |
        I'm told Sheffield Wednesday have ended their interest in Pape Ndiongue. Too far apart on wages and they've moved on to other targets. #swfc
    - id: f
      date: 2023-07-26T16:00:00Z
      outlet: En Avant Guingamp
      language: fr
      text: |
        Pape Ndiongue est Guingampais !

        En Avant Guingamp est heureux d'annoncer la signature de Pape Ndiongue. Libre de tout contrat, le défenseur central s'est engagé pour deux saisons, soit jusqu'en juin 2025. Il portera le numéro 4. « Venir à Roudourou a toujours été une corvée pour moi, je suis content de passer du bon côté », a souri le Sénégalais. Degemer mat, Pape !
  rumours:
    - kind: move
      person: Pape Ndiongue
      club: Sheffield Wednesday
      window: 2023-summer
      texts: [a, b, d, e]
      origins: [The Star (Sheffield), Rob Staton / BBC Radio Sheffield]
      from: Caen
      stage: withdrawn
      status: elsewhere
    - kind: move
      person: Pape Ndiongue
      club: Guingamp
      window: 2023-summer
      texts: [c, d, f]
      origins: [Le Télégramme, Guingamp]
      from: Caen
      stage: done
      status: done
    - kind: move
      person: Titouan Kerbrat-Morel
      club: Concarneau
      window: 2023-summer
      texts: [c]
      origins: [Le Télégramme]
      from: Guingamp
      stage: advanced
      status: open

- id: eng-okwaraji
  texts:
    - id: a
      date: 2025-01-24T07:00:00Z
      outlet: Record
      language: pt
      text: |
        Celtic oferece 5 milhões por Chidi Okwaraji

        O Celtic apresentou ao Famalicão uma proposta de 5 milhões de euros por Chidi Okwaraji, sabe Record. O campeão escocês quer o ponta-de-lança nigeriano já neste mercado de inverno, a tempo de o inscrever na Liga dos Campeões.

        Contratado ao Feirense por 300 mil euros, o avançado de 23 anos leva dez golos em 18 jornadas e tem vínculo até 2028. A SAD minhota ainda não respondeu.
    - id: b
      date: 2025-01-24T10:48:00Z
      outlet: 67 Hail Hail
      language: en
      text: |
        Celtic make £4.2m bid for striker tearing it up in Portugal

        At last, some movement. Portuguese daily Record say Celtic have offered Famalicao €5m (£4.2m) for Chidi Okwaraji and want him through the door before the February 3 deadline.

        The Nigerian has ten league goals this season, including a double away to Benfica. He is quick, he presses and, at 23, he has the resale value the Parkhead board love. The Hoops are still waiting for an answer.
    - id: c
      date: 2025-01-28T19:15:00Z
      outlet: Sky Sports
      author: Anthony Joseph
      language: en
      text: |
        Celtic have had a €5m bid for Chidi Okwaraji rejected by Famalicão. Told the Portuguese club don't want to lose their top scorer mid-season with no time to replace him.
    - id: d
      date: 2025-01-29T08:30:00Z
      outlet: Zerozero
      language: pt
      text: |
        Famalicão recusa proposta do Celtic por Okwaraji

        O Famalicão disse não aos cinco milhões de euros que o Celtic colocou em cima da mesa por Chidi Okwaraji. A informação é avançada pelo jornalista Anthony Joseph, da Sky Sports, segundo o qual os famalicenses consideram que já não teriam tempo para encontrar um substituto. O nigeriano é responsável por quase metade dos golos da equipa no campeonato.
    - id: e
      date: 2025-02-05T22:00:00Z
      outlet: The Scottish Sun
      language: en
      text: |
        SEE YOU IN JUNE Celtic to go back for Chidi Okwaraji in the summer

        CELTIC will make a fresh move for Chidi Okwaraji at the end of the season, SunSport can reveal.

        Hoops chiefs were knocked back by Famalicao last month and Monday's deadline came and went without a new striker, to the fury of fans. But the hitman remains their No1 pick for the summer window and scouts will be sent to watch him again in the spring. He is now valued at £7million.
    - id: f
      date: 2025-02-06T12:10:00Z
      outlet: A Bola
      language: pt
      text: |
        Famalicão: Celtic promete voltar à carga por Okwaraji no verão

        O Celtic não esquece Chidi Okwaraji. Depois de ter visto uma oferta recusada em janeiro, o emblema de Glasgow tenciona fazer nova investida pelo avançado no próximo verão, escreve o The Scottish Sun, que dá conta de que os escoceses vão continuar a observá-lo.

        Alheio ao ruído, o camisola 9 treinou-se ontem sem limitações e deve ser titular na próxima jornada.
  rumours:
    - kind: move
      person: Chidi Okwaraji
      club: Celtic
      window: 2025-winter
      texts: [a, b, c, d, e, f]
      origins: [Record, Anthony Joseph / Sky Sports]
      from: Famalicão
      stage: rejected
      status: "off"
      fee: 5000000 EUR
    - kind: move
      person: Chidi Okwaraji
      club: Celtic
      window: 2025-summer
      texts: [e, f]
      origins: [The Scottish Sun]
      from: Famalicão
      stage: interest
      status: open

- id: eng-brembati
  texts:
    - id: a
      date: 2025-03-11T06:20:00Z
      outlet: L'Eco di Bergamo
      language: it
      text: |
        Atalanta, il Newcastle ha messo gli occhi su Brembati

        C'erano anche due emissari del Newcastle, domenica in tribuna, e a quanto ci risulta il taccuino era aperto su un nome solo: Elia Brembati. Gli inglesi pensano al difensore di Dalmine per l'estate, quando dovranno ringiovanire un reparto in cui quasi tutti hanno passato i trent'anni. Per ora siamo alle relazioni degli osservatori: a Zingonia non è arrivata nessuna telefonata.

        Non sorprende, del resto, che il ragazzo abbia estimatori. Classe 2003, entrato nel vivaio a nove anni come centravanti e arretrato un po' alla volta, Brembati ha fatto tutta la gavetta: un anno in C al Lecco, uno in B al Modena, poi il ritiro della scorsa estate in cui doveva essere soltanto di passaggio. Gli infortuni dei titolari gli hanno aperto la porta a ottobre e da allora non è più uscito: 27 presenze fra campionato e coppe, due gol di testa, appena tre ammonizioni.

        Lui, intanto, vive ancora con i genitori e ha dato a febbraio il quarto esame di Scienze motorie. «Se mi monto la testa ci pensa mia nonna», scherzava qualche settimana fa a una serata con i tifosi, raccontando di quando faceva il raccattapalle sotto la Nord.

        La società è tranquilla. Il contratto scade nel 2028, i conti sono in ordine e la valutazione non è inferiore ai 45 milioni di euro. Oggi pomeriggio la ripresa degli allenamenti, a porte chiuse.
    - id: b
      date: 2025-03-11T11:05:00Z
      outlet: Sport Witness
      language: en
      text: |
        Newcastle send two men to watch €45m defender – No phone call yet

        L'Eco di Bergamo today give a good chunk of a page to Elia Brembati, and it's Newcastle United who have prompted it.

        The local newspaper says the Magpies had two scouts at Atalanta's game on Sunday purely for the 21-year-old, who they're considering for the summer. It's made clear things haven't gone further than that. Atalanta, never in a hurry when English money is around, value him at €45m or more.
    - id: c
      date: 2025-03-11T15:40:00Z
      outlet: Shields Gazette
      language: en
      text: |
        Newcastle United 'scout' £38m Italian ahead of summer rebuild

        Newcastle United have been linked with Atalanta centre-back Elia Brembati. Scouts from St James' Park watched him at the weekend, according to L'Eco di Bergamo (via Sport Witness).

        A right-sided defender is high on the agenda after three windows without a major signing. Brembati has played 27 times in his breakthrough season, having previously had loan spells at Lecco and Modena, and would command around £38million.
    - id: d
      date: 2025-03-19T21:30:00Z
      outlet: Bild
      author: Christian Falk
      language: de
      text: |
        Bayern beobachtet Italien-Kante!

        Neuer Name auf der Münchner Abwehr-Liste! Nach BILD-Informationen beschäftigt sich der FC Bayern für den Sommer mit Elia Brembati (21) von Atalanta Bergamo. Die Scouts sind begeistert vom Tempo des 1,92-Meter-Manns. Gespräche gab es noch nicht.

        Das Problem: Die Italiener verlangen mindestens 45 Mio. Euro. Und laut italienischen Medien ist auch Scheich-Klub Newcastle am Innenverteidiger dran.
    - id: e
      date: 2025-03-20T09:12:00Z
      outlet: Calciomercato.com
      language: it
      text: |
        Atalanta, dalla Germania: anche il Bayern Monaco su Brembati

        Si allunga la fila per Elia Brembati. Secondo la Bild, il Bayern Monaco ha inserito il centrale della Dea nella lista dei possibili rinforzi per la prossima stagione, pur senza aver ancora avviato contatti.

        LA CONCORRENZA - I bavaresi si aggiungono al Newcastle, che come raccontato da L'Eco di Bergamo lo ha fatto seguire dal vivo. La richiesta dei nerazzurri parte da 45 milioni.
    - id: f
      date: 2025-03-27
      outlet: Toon Army Latest
      language: en
      text: |
        Brembati bound for Tyneside? Newcastle 'lead race' for Italian colossus

        Newcastle are in pole position to land Atalanta's Elia Brembati this summer, if reports in Italy are to be believed, although Bayern Munich are also said to be admirers.

        Fresh from Wembley glory, the Mags have never been an easier sell. At 6ft 3in and with the pace to play a high line, Brembati could be the cornerstone of the defence for a decade. Get it done!
  rumours:
    - kind: move
      person: Elia Brembati
      club: Newcastle United
      window: 2025-summer
      texts: [a, b, c, d, e, f]
      origins: ["L'Eco di Bergamo"]
      from: Atalanta
      stage: interest
      status: open
    - kind: move
      person: Elia Brembati
      club: Bayern Munich
      window: 2025-summer
      texts: [d, e, f]
      origins: [Christian Falk / Bild]
      from: Atalanta
      stage: interest
      status: open

- id: eng-rehbein
  texts:
    - id: a
      date: 2024-08-19T14:10:00Z
      outlet: Sächsische Zeitung
      language: de
      text: |
        Englischer Drittligist fragt bei Dynamo wegen Rehbein an

        Ungewöhnliche Post für Dynamo Dresden: Der FC Barnsley hat sich nach SZ-Informationen nach Stürmer Jannes Rehbein erkundigt. Der Klub aus der League One ist bekannt dafür, seine Zugänge per Datenanalyse auszusuchen, und dabei offenbar auf den 23-Jährigen gestoßen.

        Rehbein war vor einem Jahr aus Meppen zu den Schwarz-Gelben gekommen und erzielte seitdem neun Tore, meist als Joker. Sein Vertrag gilt bis 2026. Die Transferfrist endet am 30. August.
    - id: b
      date: 2024-08-20T07:35:00Z
      outlet: liga3-online.de
      language: de
      text: |
        Transfer-Ticker am Dienstag

        +++ Dresden: Der FC Barnsley hat laut der „Sächsischen Zeitung“ eine Anfrage für Dynamo-Angreifer Jannes Rehbein (23) gestellt. +++

        +++ Essen: RWE hat nach Informationen des „RevierSport“ Interesse an Linksverteidiger Emre Karabulutlu (22) von Fortuna Köln. +++

        +++ Rostock: Für das Heimspiel am Wochenende sind bereits 23.000 Karten verkauft. +++
    - id: c
      date: 2024-08-21T09:00:00Z
      outlet: Tykes Terrace
      language: en
      text: |
        Reds linked with German forward

        Barnsley have made an enquiry for Dynamo Dresden's Jannes Rehbein, according to Sächsische Zeitung.

        We won't pretend to have seen much of him, but nine goals from about 1,200 minutes is just the kind of number that makes the Oakwell spreadsheet light up. He is 23, stands 6ft 2in and has two years to run on his contract. Goodness knows we need somebody to get on the end of things.
    - id: d
      date: 2024-08-25T08:02:00Z
      outlet: Alan Nixon
      author: Alan Nixon
      language: en
      text: |
        Barnsley have bid £350,000 for Dynamo Dresden striker Jannes Rehbein. Waiting on an answer. Bolton keen on the same lad but have not made a move.
    - id: e
      date: 2024-08-25T12:20:00Z
      outlet: The Bolton News
      language: en
      text: |
        Wanderers credited with interest in Dresden striker

        Bolton Wanderers have been linked with Dynamo Dresden forward Jannes Rehbein. Journalist Alan Nixon reports that the Whites are keen on the 23-year-old, but that League One rivals Barnsley have already put in an offer of £350,000.

        The former Meppen man has been used mainly from the bench in the German third tier. Wanderers have until 11pm on Friday to complete their business.
    - id: f
      date: 2024-08-26T10:44:00Z
      outlet: Tag24
      language: de
      text: |
        Insel-Angebot für Dynamos Edel-Joker!

        Dresden - Jetzt wird es konkret! Der FC Barnsley soll umgerechnet rund 410.000 Euro für Jannes Rehbein (23) geboten haben. Das schreibt der englische Reporter Alan Nixon. Auch die Bolton Wanderers hätten demnach ein Auge auf den Angreifer der SGD geworfen. Rehbein selbst gab sich nach dem Auslaufen wortkarg: „Ich lese so was nicht. Fragt mich lieber nach meinem Pfostenschuss.“
    - id: g
      date: 2024-09-04
      outlet: EFL Whispers
      language: en
      text: |
        Barnsley's window rated: still a striker short

        The deadline passed on Friday and the verdict at Oakwell has to be six out of ten. The midfield looks as strong as any in League One, but the forward line is thin. The Tykes reportedly offered £350,000 for Dynamo Dresden's Jannes Rehbein in the final week, and no more was heard of it. They will have to hope that the two senior forwards they have can stay fit through a crowded autumn.
  rumours:
    - kind: move
      person: Jannes Rehbein
      club: Barnsley
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Sächsische Zeitung, Alan Nixon]
      from: Dynamo Dresden
      stage: bid
      status: closed
      fee: 350000 GBP
    - kind: move
      person: Jannes Rehbein
      club: Bolton Wanderers
      window: 2024-summer
      texts: [d, e, f]
      origins: [Alan Nixon]
      from: Dynamo Dresden
      stage: interest
      status: closed
    - kind: move
      person: Emre Karabulutlu
      club: Rot-Weiss Essen
      window: 2024-summer
      texts: [b]
      origins: [RevierSport]
      from: Fortuna Köln
      stage: interest
      status: closed

- id: eng-bentaberry
  texts:
    - id: a
      date: 2026-01-05T09:30:00Z
      outlet: Claret & Hugh
      language: en
      text: |
        Exclusive: Bentaberry asks to leave West Ham

        Facundo Bentaberry has told West Ham he wants to go this month, a senior source at the club has confirmed to us.

        The Uruguayan cost £24m from Club Brugge eighteen months ago and has managed three league goals, none since April. He fears for his World Cup place after being left on the bench yet again at the weekend. "He's a nice boy and it hasn't worked," our source said. "We won't stand in his way."
    - id: b
      date: 2026-01-08T23:10:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Fiorentina, contatti con il West Ham per Bentaberry

        La Fiorentina si muove per l'attacco. Nelle ultime ore i viola hanno avviato i contatti con il West Ham per Facundo Bentaberry, centravanti uruguaiano classe 2000 che a Londra trova poco spazio. Gli Hammers preferirebbero una cessione a titolo definitivo, mentre il club toscano ragiona soltanto su un prestito. L'ex Bruges ha il passaporto italiano e non occuperebbe uno slot da extracomunitario. Nuovi aggiornamenti sono previsti dopo il weekend.
    - id: c
      date: 2026-01-10T08:00:00Z
      outlet: ABC de Sevilla
      language: es
      text: |
        El Betis pregunta por Facundo Bentaberry

        La dirección deportiva verdiblanca ha consultado al West Ham las condiciones de Facundo Bentaberry, según ha podido confirmar este periódico. El delantero uruguayo ya gustaba en Heliópolis cuando goleaba en el Brujas, pero su ficha, cercana a los cuatro millones brutos, es un serio obstáculo con el límite salarial tan ajustado.

        Además, el Betis no está solo: el periodista Gianluca Di Marzio ha informado de que la Fiorentina ya habla con los londinenses.
    - id: d
      date: 2026-01-10T13:25:00Z
      outlet: Hammers News
      language: en
      text: |
        Two European clubs come calling for £24m West Ham flop

        There may be a way out for Facundo Bentaberry after all. ABC de Sevilla say Real Betis have asked about the striker, two days after Gianluca Di Marzio revealed Fiorentina had opened talks.

        The catch, as ever, is money. The Italians only want a loan and the Spaniards are baulking at his wages. The Irons' record with centre-forwards since the move to Stratford really does beggar belief.
    - id: e
      date: 2026-01-15T18:06:00Z
      outlet: Fabrizio Romano
      author: Fabrizio Romano
      language: en
      text: |
        🚨🟣 Facundo Bentaberry to Fiorentina, here we go! Agreement in place with West Ham on loan until June, €1.5m loan fee plus €14m buy option clause, not mandatory.

        Medical booked on Saturday. 🇺🇾
    - id: f
      date: 2026-01-15T19:00:00Z
      outlet: FirenzeViola
      language: it
      text: |
        Bentaberry-Fiorentina, ci siamo: sabato le visite

        Fumata bianca per il nuovo centravanti gigliato. Come riferisce Fabrizio Romano, è stato trovato l'accordo con il West Ham per Facundo Bentaberry: prestito oneroso da 1,5 milioni di euro con diritto di riscatto fissato a 14. Gli inglesi hanno dunque ceduto sulla formula. L'uruguaiano, 41 reti in due stagioni in Belgio prima della parentesi opaca in Premier, è atteso sabato mattina al Viola Park per le visite mediche.
    - id: g
      date: 2026-01-16T07:45:00Z
      outlet: Diario de Sevilla
      language: es
      text: |
        El Betis se retira de la puja por Bentaberry

        El Betis ha abandonado la operación por Facundo Bentaberry. Fuentes del club explican a este diario que el miércoles se comunicó al West Ham que los números no salían. El charrúa jugará cedido en la Fiorentina, con la que ya hay acuerdo, según adelantó Fabrizio Romano.

        Los verdiblancos siguen ahora a Iker Santolaria, ariete de 24 años del Racing de Santander que suma once dianas en Segunda.
    - id: h
      date: 2026-01-18T11:30:00Z
      outlet: ACF Fiorentina
      language: it
      text: |
        ACF Fiorentina comunica di aver acquisito, a titolo temporaneo con diritto di riscatto, le prestazioni sportive del calciatore Facundo Bentaberry dal West Ham United F.C. Nato a Paysandú il 9 marzo 2000, il nuovo attaccante viola ha vestito in carriera anche le maglie di Defensor Sporting e Club Brugge e conta 14 presenze con la Nazionale uruguaiana.
  rumours:
    - kind: exit
      person: Facundo Bentaberry
      club: West Ham United
      window: 2026-winter
      texts: [a]
      origins: [Claret & Hugh]
      stage: interest
      status: done
    - kind: move
      person: Facundo Bentaberry
      club: Fiorentina
      window: 2026-winter
      texts: [b, c, d, e, f, g, h]
      origins: [Gianluca Di Marzio / Sky Sport Italia, Fabrizio Romano, Fiorentina]
      from: West Ham United
      stage: done
      status: done
      fee: 1500000 EUR
    - kind: move
      person: Facundo Bentaberry
      club: Real Betis
      window: 2026-winter
      texts: [c, d, g]
      origins: [ABC de Sevilla, Diario de Sevilla]
      from: West Ham United
      stage: withdrawn
      status: elsewhere
    - kind: move
      person: Iker Santolaria
      club: Real Betis
      window: 2026-winter
      texts: [g]
      origins: [Diario de Sevilla]
      from: Racing Santander
      stage: interest
      status: open

- id: eng-hoogeveld
  texts:
    - id: a
      date: 2024-03-05T06:00:00Z
      outlet: AS
      language: es
      text: |
        Hoogeveld entra en el radar del Madrid

        En Valdebebas hay un nombre nuevo subrayado para el verano: Thijmen Hoogeveld. Según ha podido saber AS, el Real Madrid sigue muy de cerca al lateral neerlandés del Liverpool, de 25 años, cuyo contrato termina en 2025.

        El club blanco aplicará su receta habitual: paciencia y ni un paso que pueda molestar en Anfield. Los informes destacan su recorrido y sus nueve asistencias este curso. Llegó a Inglaterra en 2020, procedente del AZ, por apenas ocho millones.
    - id: b
      date: 2024-03-05T10:20:00Z
      outlet: Daily Mirror
      language: en
      text: |
        Real Madrid plot Liverpool raid as Anfield star enters final 16 months

        Liverpool face a fight on their hands after Real Madrid set their sights on Thijmen Hoogeveld.

        Spanish newspaper AS claims the 14-time European champions have earmarked the Dutch full-back as a summer target. Hoogeveld, a bargain from AZ Alkmaar four years ago, has nine assists this season and was outstanding in last month's Carabao Cup final. His deal expires in June 2025.
    - id: c
      date: 2024-03-12T22:30:00Z
      outlet: The Times
      author: Paul Joyce
      language: en
      text: |
        Liverpool open contract talks with Thijmen Hoogeveld

        Liverpool have begun negotiations with Thijmen Hoogeveld over a new long-term contract. The defender's agent was on Merseyside last week and the first meeting is understood to have been cordial.

        Hoogeveld is among the lowest earners of the club's regular starters, on about £70,000 a week, and there is an acceptance that his pay no longer reflects his standing. He is settled in the area, where his second child was born in January.
    - id: d
      date: 2024-03-13T09:15:00Z
      outlet: Onze Mondial
      language: fr
      text: |
        Real Madrid : Liverpool contre-attaque pour une cible merengue

        Les Reds n'ont pas traîné. Une semaine après qu'AS a révélé l'intérêt du Real Madrid pour Thijmen Hoogeveld en vue de cet été, le Times annonce que Liverpool a ouvert des négociations pour prolonger son latéral néerlandais. Un premier rendez-vous avec son agent se serait bien passé. Le joueur de 25 ans, l'un des titulaires les moins bien payés de l'effectif, peut s'attendre à une belle revalorisation.
    - id: e
      date: 2024-03-24
      outlet: Defensa Central
      language: es
      text: |
        Hoogeveld ya sueña de blanco: el tapado del Real Madrid para julio

        El madridismo puede ir aprendiéndose el apellido. Tal y como contó el diario AS, Thijmen Hoogeveld está en la agenda del Real Madrid, y a nadie se le escapa que cuando llama el rey de Europa es muy difícil decir que no. El carrilero del Liverpool encaja por edad, por físico y por situación contractual. ¿Te gustaría verle en el nuevo Bernabéu? Déjanos tu opinión.
    - id: f
      date: 2024-04-09T16:00:00Z
      outlet: Liverpool FC
      language: en
      text: |
        Thijmen Hoogeveld signs new long-term contract with Liverpool FC

        Thijmen Hoogeveld has committed his future to the Reds by signing a new contract at the AXA Training Centre this afternoon.

        The Netherlands international has made 148 appearances since arriving in 2020. "My daughter already has a Scouse accent, so it was too late to do anything else," he joked. "Seriously, I am so proud. Now let's finish this season in the right way."
    - id: g
      date: 2024-04-09T17:25:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        Oficial: Hoogeveld renueva con el Liverpool

        El Liverpool ha anunciado este martes que Thijmen Hoogeveld ha firmado un nuevo contrato de larga duración. El lateral, al que la prensa de la capital había vinculado con el Real Madrid para este verano, acababa su anterior compromiso en 2025. "Mi hija ya tiene acento de Liverpool", bromeó el neerlandés en los medios del club 'red', con el que suma 148 partidos.
  rumours:
    - kind: move
      person: Thijmen Hoogeveld
      club: Real Madrid
      window: 2024-summer
      texts: [a, b, d, e, g]
      origins: [AS]
      from: Liverpool
      stage: interest
      status: "off"
    - kind: stay
      person: Thijmen Hoogeveld
      club: Liverpool
      window: 2024-summer
      texts: [c, d, f, g]
      origins: [Paul Joyce / The Times, Liverpool]
      stage: done
      status: done

- id: eng-grubelic
  texts:
    - id: a
      date: 2023-08-07T21:15:00Z
      outlet: Il Secolo XIX
      language: it
      text: |
        Genoa, offerta ai Rangers per Grubelić

        Il Grifone ha scelto il mediano. Il Genoa ha recapitato ieri ai Rangers di Glasgow un'offerta da 4 milioni di euro per Lovro Grubelić, croato di 26 anni che in Scozia ha collezionato 81 presenze in due stagioni. Cresciuto nell'Hajduk Spalato, è un incontrista che sa anche impostare, quello che manca ai rossoblù per il ritorno in Serie A. L'obiettivo è averlo a Pegli prima dell'esordio in campionato.
    - id: b
      date: 2023-08-08T08:40:00Z
      outlet: Ibrox News
      language: en
      text: |
        Rangers receive £3.4m Lovro Grubelic offer - report

        Genoa have made a bid of €4million (£3.4m) for Rangers midfielder Lovro Grubelic, according to Il Secolo XIX.

        The newly promoted Serie A side want the Croatian in place for their opening fixture. Grubelic has slipped down the pecking order following a busy summer in Govan and was an unused substitute on Saturday. The Gers paid just £1.2m for him in 2021, so it would be a tidy profit.
    - id: c
      date: 2023-08-12T13:00:00Z
      outlet: Glasgow Times
      language: en
      text: |
        Rangers and Genoa agree Grubelic deal with medical set for Monday

        Lovro Grubelic will fly to Italy tomorrow after Rangers accepted an improved £4million offer from Genoa, we understand. The midfielder has agreed a four-year contract and said his goodbyes at Auchenhowie on Friday.

        The Light Blues are keen on Toulouse's Yanis Belkhodja as they reshape their engine room. The 24-year-old Algerian has been watched twice in pre-season.
    - id: d
      date: 2023-08-13T10:10:00Z
      outlet: LesViolets.com
      language: fr
      text: |
        Mercato TFC : les Glasgow Rangers pensent à Belkhodja

        Un Toulousain en Écosse ? Selon le Glasgow Times, les Rangers s'intéressent à Yanis Belkhodja, qu'ils ont observé à deux reprises pendant la préparation. Le même journal indique que le club d'Ibrox s'est mis d'accord avec le Genoa pour le transfert de son milieu Lovro Grubelic, attendu lundi à la visite médicale. Sous contrat jusqu'en 2025, Belkhodja avait disputé 22 matchs avec le Téfécé la saison passée.
    - id: e
      date: 2023-08-14T19:52:00Z
      outlet: Sportitalia
      author: Alfredo Pedullà
      language: it
      text: |
        Esclusiva: salta Grubelic al Genoa. Dalle visite è emerso un problema al ginocchio, il club ha deciso di ritirarsi. Il croato rientra stasera a Glasgow.
    - id: f
      date: 2023-08-15T07:30:00Z
      outlet: The Scotsman
      language: en
      text: |
        Rangers midfielder's move to Italy collapses after medical

        Lovro Grubelic is back in Glasgow after his £4 million transfer to Genoa fell through. Italian journalist Alfredo Pedulla reports that the Serie A club pulled out when scans showed up an issue with a knee.

        The 26-year-old had cartilage surgery while at Hajduk Split but has missed only three matches through injury in his time at Ibrox. Rangers, who are in Champions League qualifying action tonight, have made no comment.
    - id: g
      date: 2023-08-15T09:05:00Z
      outlet: Calcio Flash 24
      language: it
      text: |
        Genoa, Grubelic a un passo: i dettagli

        Il Genoa sarebbe ormai vicinissimo a Lovro Grubelic. Secondo la stampa scozzese, i Rangers avrebbero accettato il rilancio dei liguri e per il centrocampista croato sarebbe pronto un quadriennale. Un innesto di sostanza per la neopromossa, e un nome da segnare in chiave fantacalcio soltanto per chi non teme i cartellini: ben 21 gialli in due anni.
  rumours:
    - kind: move
      person: Lovro Grubelić
      club: Genoa
      window: 2023-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Il Secolo XIX, Glasgow Times, Alfredo Pedullà / Sportitalia]
      from: Rangers
      stage: withdrawn
      status: "off"
      fee: 4000000 GBP
    - kind: move
      person: Yanis Belkhodja
      club: Rangers
      window: 2023-summer
      texts: [c, d]
      origins: [Glasgow Times]
      from: Toulouse
      stage: interest
      status: open

- id: eng-brandalise
  texts:
    - id: a
      date: 2025-06-17T14:03:00Z
      outlet: GZH
      language: pt
      text: |
        Grêmio recusa proposta do Nottingham Forest por Kauê Brandalise

        A direção do Grêmio rejeitou uma oferta de 9 milhões de euros (cerca de R$ 57 milhões) do Nottingham Forest pelo zagueiro Kauê Brandalise, de 19 anos. Conforme apurou a reportagem de GZH, a resposta foi enviada aos ingleses na segunda-feira.

        Natural de Bento Gonçalves, o guri virou titular durante o Gauchão e tem contrato até dezembro de 2028. O Tricolor detém 80% dos direitos econômicos e considera o valor baixo para um canhoto com passagem pela seleção sub-20.
    - id: b
      date: 2025-06-18T08:10:00Z
      outlet: Nottinghamshire Live
      language: en
      text: |
        Nottingham Forest 'have bid rejected' for Brazilian teenager

        Nottingham Forest have had a £7.7m offer for Gremio defender Kaue Brandalise turned down, according to Brazilian outlet GZH.

        The Reds have done some of their best recent business in South America and need a deeper squad with European football returning to the City Ground. Brandalise, 19, is a left-footed centre-back who broke into the side in Porto Alegre earlier this year. He is under contract until the end of 2028.
    - id: c
      date: 2025-06-24T06:45:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Bologna, un'idea dal Brasile: piace Brandalise

        A Casteldebole si studiano i difensori di domani, e tra i profili seguiti con più attenzione c'è Kauê Brandalise, mancino del 2006 del Gremio. Il Bologna lo ha fatto visionare al Sudamericano Under 20 e ne è rimasto colpito; i bisnonni veneti, poi, gli valgono il passaporto comunitario. Il nodo è il prezzo: secondo i media brasiliani il club di Porto Alegre ha già detto no a 9 milioni del Nottingham Forest.
    - id: d
      date: 2025-07-03T20:37:00Z
      outlet: ge
      language: pt
      text: |
        Nottingham Forest aumenta oferta, e Grêmio encaminha venda de Kauê Brandalise

        O Grêmio está perto de vender Kauê Brandalise ao Nottingham Forest. O ge apurou que os ingleses voltaram à mesa com 12 milhões de euros fixos, mais 2 milhões em bônus, e ouviram sinal positivo. Faltam definir o parcelamento e o percentual de uma futura venda.

        Com salários de imagem em atraso, o clube gaúcho mudou de postura nos últimos dias. O zagueiro foi preservado do treino desta quinta-feira no CT Luiz Carvalho.
    - id: e
      date: 2025-07-04T09:20:00Z
      outlet: Forest Focus Daily
      language: en
      text: |
        Forest back in for Brandalise and deal is close

        Nottingham Forest are close to buying Kaue Brandalise from Gremio. The English club returned to the table with a fixed €12m, plus €2m in bonuses, and received a positive signal. The instalments and the percentage of a future sale remain to be defined.

        With image rights payments overdue, the Brazilian club changed its stance in recent days. The defender was kept out of Thursday's training session at CT Luiz Carvalho.
    - id: f
      date: 2025-07-04T12:55:00Z
      outlet: TuttoBolognaWeb
      language: it
      text: |
        Brandalise verso la Premier: per Globo Esporte il Nottingham Forest è a un passo dal centrale del Gremio, accostato nei giorni scorsi anche al Bologna. Affare da 12 milioni più bonus.
  rumours:
    - kind: move
      person: Kauê Brandalise
      club: Nottingham Forest
      window: 2025-summer
      texts: [a, b, c, d, e, f]
      origins: [GZH, ge]
      from: Grêmio
      stage: advanced
      status: open
      fee: 12000000 EUR
    - kind: move
      person: Kauê Brandalise
      club: Bologna
      window: 2025-summer
      texts: [c, f]
      origins: [Corriere dello Sport]
      from: Grêmio
      stage: interest
      status: open

- id: eng-hjelmgaard
  texts:
    - id: a
      date: 2024-04-22T05:50:00Z
      outlet: Faro de Vigo
      language: es
      text: |
        El Celta negocia con el Leeds la compra de Rasmus Hjelmgaard

        El Celta quiere que Rasmus Hjelmgaard sea suyo en propiedad a partir de julio y ya ha iniciado las conversaciones con el Leeds United, según ha sabido FARO. El centrocampista danés llegó cedido el pasado verano, sin opción de compra, y se ha convertido en imprescindible en Balaídos, con 29 titularidades y cuatro goles.

        El club inglés, con el que tiene contrato hasta 2026, lo tasa en ocho millones de euros. En A Sede confían en rebajar esa cifra.
    - id: b
      date: 2024-04-22T12:15:00Z
      outlet: MOT Leeds News
      language: en
      text: |
        Leeds United in talks to sell forgotten man

        Celta Vigo have started negotiations to buy Rasmus Hjelmgaard from Leeds United this summer, Faro de Vigo reports.

        The Dane was one of the crowd who used a relegation clause to get out of Elland Road on loan last year, and few supporters have missed him. He has done well in Spain, however, starting 29 matches, and the Whites are said to be asking for £6.9million. Every penny will help with the accounts.
    - id: c
      date: 2024-05-02T16:30:00Z
      outlet: kicker
      language: de
      text: |
        Werder hat Hjelmgaard auf dem Zettel

        Auf der Suche nach einem Sechser für die neue Saison beschäftigt sich Werder Bremen nach kicker-Informationen mit Rasmus Hjelmgaard. Der 26-jährige Däne gehört Leeds United und spielt derzeit auf Leihbasis in Spanien. An der Weser kennt man ihn schon aus seiner Zeit beim FC Midtjylland. Ob die Personalie für die Grün-Weißen finanzierbar ist, steht allerdings auf einem anderen Blatt, Kontakt zu den Engländern gab es bislang nicht.
    - id: d
      date: 2024-05-03T07:20:00Z
      outlet: Moi Celeste
      language: es
      text: |
        Al Celta le sale un rival alemán por Hjelmgaard

        Era cuestión de tiempo. La revista Kicker asegura que el Werder Bremen tiene en su lista a Rasmus Hjelmgaard para la próxima temporada, aunque todavía no se ha dirigido al Leeds, dueño de sus derechos.

        El Celta lleva ventaja, ya que, como publicó Faro de Vigo, negocia su traspaso desde hace un par de semanas. Eso sí, si hay subasta ya sabemos cómo suelen acabar estas cosas.
    - id: e
      date: 2024-05-30T11:00:00Z
      outlet: Yorkshire Evening Post
      author: Graham Smyth
      language: en
      text: |
        Leeds United receive first offer of the summer as Wembley dust settles

        Celta Vigo have made a formal offer of €5.5m for Rasmus Hjelmgaard, the YEP understands, and Leeds United are considering their response.

        It is the first of many decisions facing the club in the wake of Sunday's play-off final defeat. Another year in the Championship means a smaller parachute payment, and instalments are still owed on a number of the signings made in the Premier League years. Nobody at Elland Road is pretending that the books will balance themselves.

        Hjelmgaard is a case study in how that era went wrong. Bought from Midtjylland in the summer of 2022 to suit one head coach, he played under three more before the season was out, and in three different positions. There was a fine afternoon against Chelsea and a wretched one at Bournemouth, after which he was among those who did not go over to the away end. By August he was in Galicia on loan.

        Those who dealt with him at Thorp Arch speak of a quiet, conscientious professional who was simply overwhelmed by the chaos around him, and his form in La Liga suggests that the scouts were not entirely mistaken. The offer is a little under his remaining book value, which is why it has not been accepted on the spot.

        Elsewhere, Leeds have offered a new one-year contract to veteran goalkeeper Aled Pritchard-Rees, 35, whose influence in the dressing room is highly valued. Pre-season begins in the first week of July.
    - id: f
      date: 2024-05-30T18:40:00Z
      outlet: La Voz de Galicia
      language: es
      text: |
        El Celta ofrece 5,5 millones por Hjelmgaard, según la prensa de Leeds

        El Celta ha puesto sobre la mesa 5,5 millones de euros para hacerse con Rasmus Hjelmgaard, informa el Yorkshire Evening Post. El Leeds, que el domingo perdió la final por el ascenso y necesita ingresos, estudia la propuesta. El pivote, que ha jugado este curso a préstamo en Vigo, se encuentra ya de vacaciones en Aarhus. El club celeste no ha querido hacer comentarios.
  rumours:
    - kind: move
      person: Rasmus Hjelmgaard
      club: Celta Vigo
      window: 2024-summer
      texts: [a, b, d, e, f]
      origins: [Faro de Vigo, Graham Smyth / Yorkshire Evening Post]
      from: Leeds United
      stage: bid
      status: open
      fee: 5500000 EUR
    - kind: move
      person: Rasmus Hjelmgaard
      club: Werder Bremen
      window: 2024-summer
      texts: [c, d]
      origins: [kicker]
      from: Leeds United
      stage: interest
      status: open
    - kind: stay
      person: Aled Pritchard-Rees
      club: Leeds United
      window: 2024-summer
      texts: [e]
      origins: [Graham Smyth / Yorkshire Evening Post]
      stage: bid
      status: open

- id: eng-ashgrove
  texts:
    - id: a
      date: 2025-11-10T22:30:00Z
      outlet: Daily Mail
      author: Sami Haddow
      language: en
      text: |
        Tottenham midfielder Callum Ashgrove wants January exit to save World Cup dream

        Callum Ashgrove wants to leave Tottenham in January after losing patience with life on the bench, Daily Mail Sport understands.

        The 26-year-old has started one Premier League game this season and was left out of the latest England squad. Friends say he has been struck by how British players have flourished on the continent and is open to moving abroad. Ashgrove joined Spurs from Bristol City in 2021 and is under contract until 2028.
    - id: b
      date: 2025-11-11T08:25:00Z
      outlet: Spurs Web
      language: en
      text: |
        Report: Spurs man has had enough and wants out this winter

        Callum Ashgrove is looking to quit Tottenham Hotspur when the January window opens, according to the Daily Mail, as he fears missing out on the World Cup.

        Spurs Web Opinion: You can hardly blame him. He has never let us down, but he is fifth choice at best. The only snag is that we are already short of homegrown players for the Champions League list.
    - id: c
      date: 2025-11-18T06:10:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Napoli, un altro britannico? Per gennaio spunta Ashgrove

        La strada che porta dalla Premier al Golfo è ormai ben battuta. Con il centrocampo ridotto all'osso dagli infortuni, il Napoli ha fatto un primo sondaggio con gli agenti di Callum Ashgrove, mezzala del Tottenham finita ai margini. L'idea è un prestito a gennaio. Inserimenti, corsa, un metro e 87: l'identikit è quello giusto.

        Sul taccuino azzurro per l'inverno resta anche Matthis Vanderhaegen, 21 anni, regista del Genk.
    - id: d
      date: 2025-11-18T10:45:00Z
      outlet: Football Italia
      language: en
      text: |
        Napoli sound out Tottenham's Ashgrove

        Napoli have contacted the agents of Tottenham midfielder Callum Ashgrove about a January loan, according to today's La Gazzetta dello Sport.

        The Partenopei have been hit by a string of injuries in the middle of the park and have had great success with signings from the Premier League. The pink paper notes that Genk playmaker Matthis Vanderhaegen is also on the Serie A champions' winter shortlist.
    - id: e
      date: 2025-11-19T13:00:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        Ashgrove: Neapel fühlt vor – auch Frankfurt interessiert

        Eintracht Frankfurt hat ein Auge auf Callum Ashgrove geworfen. Nach FT-Informationen ist der Mittelfeldspieler von Tottenham Hotspur einer von mehreren Kandidaten, mit denen sich die Hessen für das Winter-Transferfenster befassen. Konkurrenz kommt aus Italien: Der ‚Gazzetta dello Sport‘ zufolge hat die SSC Neapel bereits bei den Beratern des 26-Jährigen angeklopft. Bei den Spurs stand der Engländer in dieser Saison erst einmal in der Liga-Startelf.
    - id: f
      date: 2025-11-21T15:35:00Z
      outlet: Frankfurter Rundschau
      language: de
      text: |
        Eintracht: Nichts dran an Ashgrove

        Das Gerücht hielt sich zwei Tage, nun kann es zu den Akten. Eintracht Frankfurt hat kein Interesse an Tottenhams Callum Ashgrove, wie die FR aus der Sportlichen Leitung erfuhr. Der Name sei intern nie diskutiert worden, das Gehalt des Briten sprenge ohnehin jeden Rahmen. Am Samstagabend geht es für die Mannschaft erst einmal in Köln weiter, rund 5000 Fans reisen mit.
    - id: g
      date: 2025-11-24
      outlet: AreaNapoli
      language: it
      text: |
        Ashgrove-Napoli, conferme o suggestione? Chi è l'inglese che piace agli azzurri

        Continua a far discutere i tifosi l'indiscrezione della Gazzetta dello Sport sul sondaggio del Napoli per Callum Ashgrove in vista di gennaio. Nato a Bath nel 1999, il centrocampista del Tottenham ha giocato a rugby fino ai quattordici anni e vanta tre presenze con la nazionale dei Tre Leoni. La sua stagione migliore resta il 2022-23, chiusa con sette reti.
  rumours:
    - kind: exit
      person: Callum Ashgrove
      club: Tottenham Hotspur
      window: 2026-winter
      texts: [a, b]
      origins: [Sami Haddow / Daily Mail]
      stage: interest
      status: open
    - kind: move
      person: Callum Ashgrove
      club: Napoli
      window: 2026-winter
      texts: [c, d, e, g]
      origins: [La Gazzetta dello Sport]
      from: Tottenham Hotspur
      stage: talks
      status: open
    - kind: move
      person: Callum Ashgrove
      club: Eintracht Frankfurt
      window: 2026-winter
      texts: [e, f]
      origins: [Fussballtransfers]
      from: Tottenham Hotspur
      stage: denied
      status: "off"
    - kind: move
      person: Matthis Vanderhaegen
      club: Napoli
      window: 2026-winter
      texts: [c, d]
      origins: [La Gazzetta dello Sport]
      from: Genk
      stage: interest
      status: open

- id: eng-carabali
  texts:
    - id: a
      date: 2026-01-12T07:10:00Z
      outlet: A Bola
      language: pt
      text: |
        V. Guimarães: Middlesbrough atento a Yeison Carabalí Mena

        As exibições de Yeison Carabalí Mena não passam despercebidas em Inglaterra. Sabe A BOLA que o Middlesbrough, do Championship, enviou um observador aos dois últimos jogos do Vitória e pondera avançar pelo lateral-direito colombiano ainda este mês.

        Ao castelo não chegou qualquer proposta. O defesa de 22 anos, recrutado ao Envigado em 2024, tem contrato até 2028 e a administração dos conquistadores avalia-o em seis milhões de euros.
    - id: b
      date: 2026-01-12T13:30:00Z
      outlet: Teesside Live
      language: en
      text: |
        Middlesbrough linked with Colombian right-back

        Middlesbrough are weighing up a January move for Vitoria Guimaraes full-back Yeison Carabali Mena, according to Portuguese sports daily A Bola, which claims Boro have had him watched twice in recent weeks.

        The 22-year-old is valued at just over £5m. Names tend to fly about at this time of year, particularly when a club is in the promotion mix, and there has been no comment from Rockliffe.
    - id: c
      date: 2026-01-13T01:20:00Z
      outlet: Futbolred
      language: es
      text: |
        ¿Otro colombiano a Inglaterra? Histórico club le sigue la pista a lateral de 22 años

        Yeison Carabalí Mena podría cambiar de aires en este mercado. De acuerdo con el diario A Bola, el Middlesbrough, que pelea el ascenso a la Premier League, tiene en carpeta al vallecaucano, figura del Vitória de Guimarães. La noticia también ilusiona a Envigado, pues la 'Cantera de Héroes' conservó el 20 % de sus derechos económicos.
    - id: d
      date: 2026-01-20T17:05:00Z
      outlet: Football Insider
      author: Pete O'Rourke
      language: en
      text: |
        Sources: Coventry City join race for Carabali Mena

        Coventry City are monitoring Vitoria Guimaraes defender Yeison Carabali Mena ahead of the 2 February deadline, sources have told Football Insider.

        The Sky Blues want more competition at right-back for the run-in and have compiled detailed reports on the Colombian, who has five assists this term. Promotion rivals Middlesbrough have also been credited with an interest by A Bola. Neither club has made an approach.
    - id: e
      date: 2026-01-21T09:40:00Z
      outlet: Guimarães Digital
      language: pt
      text: |
        Carabalí Mena associado a mais um clube inglês

        Depois do Middlesbrough, apontado pelo jornal A Bola, é agora o Coventry a ser dado como interessado em Yeison Carabalí Mena. A notícia é do portal britânico Football Insider, que ressalva não ter havido ainda contactos com o Vitória. O lateral colombiano soma 21 jogos e cinco assistências esta temporada e voltou a trabalhar esta manhã na Academia, depois de um dia de folga.
    - id: f
      date: 2026-02-04T15:00:00Z
      outlet: El Colombiano
      language: es
      text: |
        Cerró el mercado en Europa: así les fue a los colombianos

        El libro de pases de las grandes ligas se cerró el lunes con más ruido que nueces para los nuestros. El caso más comentado fue el de Yeison Carabalí Mena, del Vitória de Guimarães, a quien la prensa europea relacionó en enero con Middlesbrough y Coventry. El plazo venció sin novedades para el exjugador de Envigado, que el fin de semana volvió a ser titular y dio su sexta asistencia de la temporada.
  rumours:
    - kind: move
      person: Yeison Carabalí Mena
      club: Middlesbrough
      window: 2026-winter
      texts: [a, b, c, d, e, f]
      origins: [A Bola]
      from: Vitória Guimarães
      stage: interest
      status: closed
    - kind: move
      person: Yeison Carabalí Mena
      club: Coventry City
      window: 2026-winter
      texts: [d, e, f]
      origins: ["Pete O'Rourke / Football Insider"]
      from: Vitória Guimarães
      stage: interest
      status: closed

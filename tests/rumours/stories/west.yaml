- id: west-brandelli
  texts:
    - id: a
      date: 2024-07-08T14:20:00Z
      outlet: ge
      language: pt
      text: |
        Porto abre negociação com o Palmeiras por Kauã Brandelli

        O Porto procurou o Palmeiras no último fim de semana e abriu conversas para contratar o atacante Kauã Brandelli, de 21 anos. O ge apurou que dirigentes dos dois clubes já fizeram duas reuniões por videoconferência, mas ainda não há documento na mesa.

        O Verdão avisou que só começa a discutir a partir de 15 milhões de euros (cerca de R$ 89 milhões). O clube é dono de 80% dos direitos econômicos, e o restante pertence ao Ituano, onde o jogador deu os primeiros passos antes de chegar à Academia, aos 15 anos.

        Canhoto que atua aberto pela direita, Brandelli soma sete gols e cinco assistências em 31 partidas na temporada. Ele tem contrato até dezembro de 2027 e treinou normalmente nesta segunda-feira. Procurados, os empresários do atleta preferiram não se manifestar.
    - id: b
      date: 2024-07-09T07:05:00Z
      outlet: zerozero
      language: pt
      text: |
        Do Brasil: FC Porto negoceia extremo do Palmeiras

        O próximo reforço do FC Porto pode chegar de São Paulo. De acordo com o Globoesporte, os dragões estão em conversações com o Palmeiras por Kauã Brandelli, esquerdino de 21 anos que leva sete golos na presente temporada.

        A mesma fonte adianta que já houve duas reuniões entre as partes, embora a SAD azul e branca ainda não tenha formalizado qualquer proposta. O portal brasileiro acrescenta que o emblema paulista pede 15 milhões de euros, verba difícil de acomodar num verão de contenção na Invicta.

        Internacional sub-20 pelo Brasil, o jovem estreou-se na equipa principal em 2022 e marcou, em abril, o golo que decidiu uma deslocação ao Equador para a Libertadores. O plantel portista, recorde-se, segue na próxima semana para estágio na Áustria.
    - id: c
      date: 2024-07-11T18:40:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : l'OL s'invite dans le dossier Kauã Brandelli

        Toujours à l'affût au Brésil, l'Olympique Lyonnais a coché un nouveau nom. Selon nos informations, le club rhodanien a pris contact cette semaine avec les représentants de Kauã Brandelli, l'ailier droit de Palmeiras. Deux recruteurs lyonnais l'ont supervisé au printemps et leurs rapports sont très favorables. Aucune offre n'a été transmise à ce stade.

        Les Gones partent toutefois avec du retard. Comme l'a révélé Globo Esporte lundi, le FC Porto discute déjà avec la formation pauliste, qui réclame 15 millions d'euros pour son gaucher de 21 ans.

        Percutant, à l'aise dans les petits espaces, le natif d'Itu a inscrit sept buts depuis janvier. Reste un obstacle de taille : il ne possède pas de passeport européen et les places d'extracommunautaires sont chères entre Rhône et Saône.
    - id: d
      date: 2024-07-12T11:00:00Z
      outlet: Nosso Palestra
      language: pt
      text: |
        Lyon também procura Brandelli, diz site francês

        A Cria da Academia está valorizada. Segundo o jornalista Santi Aouna, do portal Foot Mercato, o Lyon entrou em contato com o estafe de Kauã Brandelli para saber as condições de uma transferência nesta janela. A publicação ressalta que os franceses não enviaram oferta e que a falta de passaporte europeu pode pesar.

        O camisa 37 já é assunto de uma negociação entre Palmeiras e Porto, conforme noticiou inicialmente o ge. Ainda de acordo com o site, a pedida alviverde é de 15 milhões de euros.

        Na quinta-feira, depois da vitória no Allianz Parque, o garoto passou pela zona mista e desconversou: "Deixo isso com meu pai e com meus empresários. Minha cabeça está no próximo jogo". O elenco se reapresenta na tarde desta sexta.
    - id: e
      date: 2024-07-17T06:30:00Z
      outlet: O Jogo
      language: pt
      text: |
        Brandelli fechado por 13 milhões

        Está feito o acordo. Kauã Brandelli vai ser jogador do FC Porto, depois de a SAD ter acertado ontem à noite com o Palmeiras o pagamento de 13 milhões de euros, a que podem somar-se mais dois por objetivos. Ao que O JOGO apurou, o extremo também já disse sim a um contrato de cinco temporadas e é esperado amanhã no Aeroporto Francisco Sá Carneiro, para fazer exames médicos.

        A operação foi desbloqueada quando os paulistas aceitaram receber em quatro prestações, ficando com dez por cento de uma futura mais-valia. Pesou igualmente a vontade do brasileiro, que fala com frequência com antigos portistas e vê no Dragão a melhor porta de entrada na Europa.

        Se a burocracia não atrapalhar, o esquerdino ainda apanha os últimos dias do estágio e poderá ser opção na Supertaça.
    - id: f
      date: 2024-07-17T12:15:00Z
      outlet: Olympique et Lyonnais
      language: fr
      text: |
        Mercato : Brandelli file à Porto, l'OL a lâché l'affaire

        La piste n'aura pas vécu une semaine. D'après le quotidien portugais O Jogo, Kauã Brandelli va s'engager pour cinq ans avec le FC Porto, tombé d'accord avec Palmeiras sur un transfert de 13 millions d'euros, hors bonus. La visite médicale est prévue jeudi.

        L'OL, dont Foot Mercato avait dévoilé les contacts avec l'entourage du Brésilien, s'est retiré du dossier, précise ce mercredi le site spécialisé. Les dirigeants lyonnais n'ont pas voulu mobiliser une place d'extracommunautaire pour un joueur sans expérience européenne, encore moins à ce tarif.

        En attendant, le groupe poursuit sa préparation, avec une double séance au programme aujourd'hui et un match amical vendredi. Plusieurs jeunes de l'académie devraient avoir du temps de jeu sur les côtés.
    - id: g
      date: 2024-07-20T17:00:00Z
      outlet: FC Porto
      language: pt
      text: |
        Kauã Brandelli é Dragão até 2029

        Kauã Brandelli é o mais recente reforço do FC Porto. O extremo brasileiro, de 21 anos, chega do Palmeiras a troco de 13 milhões de euros e assinou um contrato válido até junho de 2029, com uma cláusula de rescisão de 60 milhões.

        "Cresci vendo brasileiros ganharem tudo com esta camisa. Venho para trabalhar e aprender", afirmou o novo número 27, que se junta amanhã aos companheiros.
  rumours:
    - {kind: move, person: Kauã Brandelli, club: Porto, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: [ge, O Jogo, FC Porto], from: Palmeiras, stage: done, status: done, fee: 13000000 EUR}
    - {kind: move, person: Kauã Brandelli, club: Lyon, window: 2024-summer, texts: [c, d, f], origins: [Santi Aouna / Foot Mercato], from: Palmeiras, stage: withdrawn, status: elsewhere}

- id: west-garavaglia
  texts:
    - id: a
      date: 2025-01-07T11:30:00Z
      outlet: La Capital
      language: es
      text: |
        Central recibió una oferta de Fiorentina por Garavaglia

        La tranquilidad de la pretemporada duró poco en Arroyo Seco. Según pudo saber Ovación, Fiorentina envió anoche una oferta formal de 6 millones de dólares por la totalidad del pase de Tobías Garavaglia, el zaguero de 22 años que fue de lo más regular de Rosario Central en el último torneo.

        La comisión directiva se reunirá mañana para analizarla. El defensor tiene contrato hasta diciembre de 2026 y una cláusula de salida de 12 millones, y en octubre terminó de tramitar la ciudadanía italiana, un detalle que en Florencia valoran especialmente porque no ocuparía cupo de extranjero.

        Nacido en Cañada de Gómez, el Tano llegó al club con edad de novena y debutó en primera en 2022. Lleva 68 partidos y cuatro goles con la camiseta canalla, uno de ellos en un clásico.
    - id: b
      date: 2025-01-07T17:45:00Z
      outlet: Firenze Viola
      language: it
      text: |
        Dall'Argentina: offerta viola per il difensore Garavaglia

        Spunta un nome nuovo per la retroguardia della Fiorentina. Stando a quanto scrive La Capital, quotidiano di Rosario, il club gigliato avrebbe presentato al Rosario Central una proposta da 6 milioni di dollari, circa 5,8 milioni di euro, per Tobias Garavaglia, centrale mancino classe 2002.

        Il giornale argentino spiega che i dirigenti delle Canallas si riuniranno domani per decidere e ricorda che nel contratto, in scadenza a fine 2026, è presente una clausola da 12 milioni. Il ragazzo ha da poco ottenuto il passaporto italiano grazie a un bisnonno lombardo.

        Alto un metro e 88, forte nell'anticipo, può giocare sia a quattro sia come braccetto. A Firenze la tradizione dei difensori argentini è lunga e quasi sempre felice, e i tifosi sui social hanno già cominciato a far girare i suoi video.
    - id: c
      date: 2025-01-09T01:10:00Z
      outlet: TyC Sports
      author: César Luis Merlo
      language: es
      text: |
        Rosario Central le dijo que no a Fiorentina por Garavaglia y va por un nueve

        Rosario Central rechazó la propuesta de Fiorentina por Tobías Garavaglia. Según le confirmaron a TyC Sports desde la dirigencia, los 6 millones de dólares fueron considerados insuficientes y la respuesta salió por correo este miércoles a la tarde. Tampoco gustó la forma de pago, en cinco cuotas.

        El marcador central se enteró al terminar el segundo turno y, aunque lo seduce la Serie A, no piensa plantarse: hoy trabajó a la par de sus compañeros.

        Por otro lado, este medio pudo averiguar que el Canalla inició gestiones con Lanús por el delantero Ezequiel Maidanik, de 27 años, que perdió terreno en el Granate después de una lesión en el tobillo. La idea es un préstamo por un año y las charlas recién empiezan.
    - id: d
      date: 2025-01-21T22:50:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Fiorentina, rilancio decisivo: è fatta per Garavaglia

        Sembrava una pista tramontata dopo il no di due settimane fa, invece la Fiorentina ha chiuso per Tobias Garavaglia. In serata i viola hanno trovato l'accordo con il Rosario Central sulla base di 8 milioni di dollari più uno di bonus, con il 15% sulla futura rivendita agli argentini. Decisiva la missione di un intermediario, a Rosario da domenica, e la disponibilità a pagare in due sole rate.

        Tutto definito anche con il difensore, che firmerà fino al 2029. Secondo quanto raccolto dalla nostra redazione partirà domani da Buenos Aires e giovedì sosterrà le visite mediche al Viola Park.

        Essendo comunitario, potrà essere tesserato subito: l'obiettivo dello staff è portarlo almeno in panchina nella prima gara di febbraio, considerando che non gioca una partita ufficiale da metà dicembre.
    - id: e
      date: 2025-01-22T03:20:00Z
      outlet: Olé
      language: es
      text: |
        Giro total: en Italia dan por hecho lo de Garavaglia

        Al final, la Fiore volvió a la carga y se lo lleva. El periodista Gianluca Di Marzio, de Sky Sport, informó que Fiorentina llegó a un acuerdo con Central por Tobías Garavaglia en 8.000.000 de dólares, más otro millón en objetivos y un 15% de una futura venta. Siempre según el especialista italiano, el jueves se hará la revisión médica y firmará hasta 2029.

        Son dos palos más que aquella primera oferta que había revelado el diario La Capital y que en Arroyito rebotaron sin dudar. De concretarse, será una de las ventas más importantes de un defensor en la historia del club.

        ¿Y el nueve? De acuerdo con TyC Sports, los rosarinos siguen negociando con Lanús el préstamo de Ezequiel Maidanik, sin novedades en los últimos días.
    - id: f
      date: 2025-01-22
      outlet: Pasión Auriazul
      language: es
      text: |
        Fiorentina ofertó por el Tano Garavaglia

        Atención, canallas: según publicó La Capital, Fiorentina ofreció 6 millones de dólares por Tobías Garavaglia y la comisión directiva debe reunirse para dar una respuesta. El zaguero, que ya tiene la ciudadanía italiana, lleva 68 partidos en primera. ¿Vos lo venderías por esa plata? Dejanos tu comentario.
    - id: g
      date: 2025-01-24T15:00:00Z
      outlet: ACF Fiorentina
      language: it
      text: |
        Garavaglia è un calciatore viola

        ACF Fiorentina comunica di aver acquisito, a titolo definitivo, i diritti alle prestazioni sportive del calciatore Tobías Garavaglia dal Club Atlético Rosario Central. Il difensore, nato a Cañada de Gómez il 3 maggio 2002, ha sottoscritto un contratto fino al 30 giugno 2029 e indosserà la maglia numero 26.
  rumours:
    - {kind: move, person: Tobías Garavaglia, club: Fiorentina, window: 2025-winter, texts: [a, b, c, d, e, f, g], origins: [La Capital, César Luis Merlo / TyC Sports, Gianluca Di Marzio / Sky Sport Italia, ACF Fiorentina], from: Rosario Central, stage: done, status: done, fee: 8000000 USD}
    - {kind: move, person: Ezequiel Maidanik, club: Rosario Central, window: 2025-winter, texts: [c, e], origins: [César Luis Merlo / TyC Sports], from: Lanús, stage: talks, status: open}

- id: west-olaizagirre
  texts:
    - id: a
      date: 2025-06-16T21:30:00Z
      outlet: The Telegraph
      author: Luke Edwards
      language: en
      text: |
        Newcastle add Real Sociedad's Olaizagirre to midfield shortlist

        Newcastle United are considering a move for Real Sociedad midfielder Beñat Olaizagirre as they look to deepen a squad that will be stretched by European football next season.

        Telegraph Sport understands the 23-year-old was watched on at least five occasions after Christmas and is one of three names under discussion at St James' Park. There has been no contact with the Spanish club and sources stress that no decision has been taken.

        Olaizagirre, who has two years left on his deal, has a release clause of €50 million (£42.5 million). He joined the academy at 12 and started 33 league games last term, mostly at the base of midfield.

        Newcastle have happy memories of shopping in San Sebastian, but know from experience that the Basque side rarely offer discounts.
    - id: b
      date: 2025-06-17T08:10:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        En Inglaterra sitúan a Olaizagirre en la agenda del Newcastle

        No hay verano sin que la Premier mire a Zubieta. Esta vez es 'The Telegraph' el que asegura que el Newcastle tiene a Beñat Olaizagirre en una lista de tres candidatos para reforzar su centro del campo. La información, firmada por Luke Edwards, detalla que los ojeadores de las 'urracas' le siguieron en cinco partidos de la segunda vuelta, aunque admite que no ha habido llamada alguna a la Real Sociedad.

        El de Azpeitia tiene contrato hasta 2027 y una cláusula de 50 millones de euros. Viene de completar su mejor curso, con 33 titularidades en Liga, y fue el txuri urdin que más balones recuperó.

        El pivote apura estos días sus vacaciones en Menorca y está citado el 7 de julio para las pruebas médicas, como el resto de los no internacionales.
    - id: c
      date: 2025-06-18T12:00:00Z
      outlet: Geordie Boot Room
      language: en
      text: |
        Newcastle 'on the brink' of £42.5m Spanish masterstroke

        Get excited, Toon fans. Newcastle United are closing in on Real Sociedad star Benat Olaizagirre and look ready to smash his £42.5m release clause.

        That is the word from Spain, where Mundo Deportivo, citing The Telegraph, say the Magpies sent scouts to five of his matches and have put him on a three-man list.

        And it is easy to see why. The 23-year-old won the ball back more often than any of his team-mates last season and completed 89 per cent of his passes, numbers which would have put him among the best in the Premier League.

        Our view: this one is a no-brainer. The midfield ran on fumes in April, and a proper sitter would free everybody else to get forward. Pay the money and get him on the plane.
    - id: d
      date: 2025-06-25T05:00:00Z
      outlet: El Diario Vasco
      language: es
      text: |
        La Real ofrece a Olaizagirre renovar hasta 2031

        La Real Sociedad ha movido ficha. El club trasladó el lunes a los agentes de Beñat Olaizagirre una oferta de renovación hasta 2031 que le colocaría en el segundo escalón salarial de la plantilla, según ha podido saber este periódico. La reunión, celebrada en las oficinas de Anoeta, duró algo más de dos horas y las dos partes salieron satisfechas.

        La propuesta incluye elevar la cláusula de 50 a 75 millones. El asunto estaba previsto para el otoño, pero se ha adelantado después de que The Telegraph desvelara el interés del Newcastle en el azpeitiarra.

        El futbolista, que vive a diez minutos de Zubieta y acaba este año la carrera de Ingeniería, ha pedido unos días para hablarlo con su familia. En el club confían en tener una respuesta antes de que empiece a rodar el balón.
    - id: e
      date: 2025-07-02T22:15:00Z
      outlet: Relevo
      author: Matteo Moretto
      language: es
      text: |
        Beñat Olaizagirre se queda en la Real Sociedad. Me confirman que hay acuerdo total para su renovación hasta 2031. Firma y anuncio, esta misma semana.
    - id: f
      date: 2025-07-04T10:00:00Z
      outlet: Real Sociedad
      language: es
      text: |
        Olaizagirre, txuri urdin hasta 2031

        La Real Sociedad y Beñat Olaizagirre han firmado esta mañana la ampliación del contrato del centrocampista hasta el final de la temporada 2030-31. El canterano, que ingresó en Zubieta en edad infantil, ha disputado 97 encuentros con el primer equipo.

        "Aquí tengo todo lo que necesito para seguir creciendo. Mi aitona me llevaba a Anoeta de la mano y hoy me he acordado mucho de él", ha señalado. Zorionak, Beñat!
    - id: g
      date: 2025-07-04T13:25:00Z
      outlet: Chronicle Live
      language: en
      text: |
        Newcastle-linked midfielder signs six-year contract in Spain

        Benat Olaizagirre has signed a new contract at Real Sociedad, the La Liga club announced on Friday morning. The deal runs until 2031 and, according to local paper El Diario Vasco, lifts his buy-out clause to €75m (£64.7m).

        "I have everything I need here to keep growing," the 23-year-old told the club's website.

        The Telegraph reported last month that Olaizagirre was on Newcastle United's shortlist, a story which grew in the telling on social media, although the same report made clear that no approach had been made.

        United's players are due back at Benton on Monday for two days of testing before a training camp in Austria. Tickets for the final home friendly of the summer go on general sale next week, with prices frozen for under-18s.
  rumours:
    - {kind: move, person: Beñat Olaizagirre, club: Newcastle United, window: 2025-summer, texts: [a, b, c, d, g], origins: [Luke Edwards / The Telegraph], from: Real Sociedad, stage: interest, status: "off"}
    - {kind: stay, person: Beñat Olaizagirre, club: Real Sociedad, window: 2025-summer, texts: [d, e, f, g], origins: [El Diario Vasco, Matteo Moretto / Relevo, Real Sociedad], stage: done, status: done}

- id: west-sanhadu
  texts:
    - id: a
      date: 2025-08-04T06:45:00Z
      outlet: Record
      language: pt
      text: |
        Estugarda avança com 14 milhões por Sanhadú

        O Estugarda apresentou ao Sp. Braga uma proposta de 14 milhões de euros por Idrissa Sanhadú, sabe Record. O documento chegou no sábado à SAD arsenalista, que ainda não respondeu e não tenciona fazê-lo antes do jogo europeu de quinta-feira.

        O ponta-de-lança, de 23 anos, foi o melhor marcador dos minhotos na época passada, com 19 golos em todas as provas, e está protegido por uma cláusula de rescisão de 35 milhões. Os alemães observaram-no ao vivo nos dois últimos encontros na Pedreira.

        Nascido em Bissau e criado na Amadora, Sanhadú custou apenas 400 mil euros quando foi contratado ao Mafra, em 2022. Passou uma temporada na equipa B antes de se fixar entre os graúdos, pelo que a mais-valia será sempre das maiores da história recente do clube.
    - id: b
      date: 2025-08-07T16:20:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        VfB mit Sanhadú einig – Poker um die Ablöse läuft

        Der VfB Stuttgart ist bei der Stürmersuche einen großen Schritt weiter. Nach Sky Informationen haben sich die Schwaben mit Idrissa Sanhadú mündlich auf einen Vertrag bis 2030 verständigt. Der 23-Jährige von Sporting Braga hat bereits per Video mit dem Trainerteam gesprochen.

        Was noch fehlt, ist die Einigung der Klubs. Das Angebot über 14 Millionen Euro, über das die portugiesische Zeitung Record zuerst berichtet hatte, liegt weiter auf dem Tisch. Verhandelt wird über Boni und eine Weiterverkaufsbeteiligung, am Wochenende soll es die nächste Runde geben.

        Bewegung gibt es auch auf der Abgangsseite: Ersatzstürmer Lennard Wieckhorst (21) soll Spielpraxis sammeln, Hannover 96 hat nach Sky Infos wegen einer Leihe angefragt. Das Eigengewächs kam in der vergangenen Saison nur auf sechs Kurzeinsätze.
    - id: c
      date: 2025-08-08T08:00:00Z
      outlet: fussballtransfers.com
      language: de
      text: |
        Stuttgart: Zusage von Wunschstürmer

        Idrissa Sanhadú will zum VfB Stuttgart. Wie ‚Sky‘ berichtet, ist sich der Torjäger des SC Braga mit dem Pokalsieger über einen Fünfjahresvertrag einig. Zwischen den Vereinen werde hingegen noch gefeilscht, laut ‚Record‘ bieten die Stuttgarter 14 Millionen Euro. Die Ausstiegsklausel in Höhe von 35 Millionen spielt in den Gesprächen keine Rolle.

        Sanhadú erzielte in der abgelaufenen Spielzeit 19 Pflichtspieltore, sieben davon per Kopf. Mit seinen 1,91 Metern brächte er ein Element mit, das dem Kader bislang abgeht. Beim gestrigen Europapokalspiel der Portugiesen saß er zunächst auf der Bank.

        Für Lennard Wieckhorst würde der Weg in die Startelf damit noch weiter. Dem Bezahlsender zufolge hat sich Zweitligist Hannover 96 bereits nach einem Leihgeschäft mit dem VfB-Talent erkundigt.
    - id: d
      date: 2025-08-11T19:05:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Wolves agree deal for Braga striker Idrissa Sanhadu ahead of Stuttgart

        Wolverhampton Wanderers have reached an agreement with Braga to sign Idrissa Sanhadu for €19million (£16.4m) plus €3m in add-ons.

        The 23-year-old had been expected to join Stuttgart, but Wolves moved over the weekend and have now settled personal terms as well. A medical is scheduled for Wednesday, according to sources briefed on the matter, who spoke anonymously to protect relationships.

        Sky Germany reported last week that Sanhadu had given his word to the Bundesliga side. The same outlet said this evening that Stuttgart, told of the rival offer, had declined to raise their own and pulled out.

        Sanhadu scored 19 times last season and has won four caps for Portugal Under-21s. He should be registered in time for the opening weekend of the Premier League, subject to a visa.
    - id: e
      date: 2025-08-11T20:30:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        Reviravolta: Wolverhampton desvia Sanhadú do Estugarda

        Afinal, o destino de Idrissa Sanhadú é Inglaterra. O jornalista David Ornstein, do The Athletic, avança esta segunda-feira que o Wolverhampton chegou a acordo com o Sp. Braga e com o avançado, num negócio de 19 milhões de euros, mais três em variáveis. Os exames médicos estão marcados para quarta-feira, escreve o britânico.

        O Estugarda, que tinha oferecido 14 milhões, como noticiou o Record, recusou entrar em leilão e desistiu da contratação, segundo a Sky alemã.

        O jogador, de 23 anos, vai assim engrossar a longa lista de portugueses que passaram pelo Molineux na última década. Quem também sorri é o Mafra: o clube do Oeste guardou dez por cento do passe quando o vendeu aos minhotos e tem direito a perto de dois milhões de euros, mais do que o orçamento da época.
    - id: f
      date: 2025-08-12
      outlet: Minho Desportivo
      language: pt
      text: |
        Sanhadú ruma ao Wolverhampton

        Afinal, o destino de Idrissa Sanhadú é Inglaterra. O Wolverhampton chegou a acordo com o Sp. Braga e com o avançado, num negócio de 19 milhões de euros, mais três em variáveis. Os exames médicos estão marcados para quarta-feira.

        O jogador, de 23 anos, vai assim engrossar a longa lista de portugueses que passaram pelo Molineux na última década. Quem também sorri é o Mafra: o clube do Oeste guardou dez por cento do passe quando o vendeu aos minhotos e tem direito a perto de dois milhões de euros, mais do que o orçamento da época.
    - id: g
      date: 2025-08-14T11:00:00Z
      outlet: Wolverhampton Wanderers
      language: en
      text: |
        Sanhadu signs for Wolves

        Wolves have completed the signing of striker Idrissa Sanhadu from Braga on a five-year contract. The 23-year-old passed his medical at Compton Park on Wednesday and will train with his new team-mates for the first time this afternoon.

        "It all happened in three days, but I didn't need more," he said. "Everybody in Portugal knows this club. I can't wait to hear Molineux."
  rumours:
    - {kind: move, person: Idrissa Sanhadú, club: VfB Stuttgart, window: 2025-summer, texts: [a, b, c, d, e], origins: [Record, Florian Plettenberg / Sky Sport Deutschland], from: Braga, stage: withdrawn, status: elsewhere, fee: 14000000 EUR}
    - {kind: move, person: Idrissa Sanhadú, club: Wolverhampton Wanderers, window: 2025-summer, texts: [d, e, f, g], origins: [David Ornstein / The Athletic, Wolverhampton Wanderers], from: Braga, stage: done, status: done, fee: 19000000 EUR}
    - {kind: move, person: Lennard Wieckhorst, club: Hannover 96, window: 2025-summer, texts: [b, c], origins: [Florian Plettenberg / Sky Sport Deutschland], from: VfB Stuttgart, stage: talks, status: open}

- id: west-valadares
  texts:
    - id: a
      date: 2024-06-04T03:15:00Z
      outlet: Mediotiempo
      language: es
      text: |
        Toluca ya habló con el portugués Nuno Valadares Pinho para su banquillo

        Los Diablos Rojos buscan técnico del otro lado del Atlántico. Fuentes cercanas a la directiva contaron a mediotiempo que Toluca sostuvo una primera entrevista con Nuno Valadares Pinho, actual entrenador del Famalicão, con miras al Apertura 2024.

        El estratega de 46 años gustó por su trabajo con jóvenes y por un estilo de presión alta que, consideran en el Estado de México, puede hacer mucho daño en la altura del Nemesio Diez. Le queda un año de contrato en Portugal.

        Valadares nunca ha dirigido en el continente americano, aunque habla español: fue auxiliar durante dos temporadas en la Segunda División de España. El plantel escarlata reporta el próximo lunes para exámenes físicos y la intención es que para entonces ya se conozca al nuevo timonel.
    - id: b
      date: 2024-06-04T09:40:00Z
      outlet: A Bola
      language: pt
      text: |
        Mexicanos colocam Valadares Pinho na rota do Toluca

        Nuno Valadares Pinho, treinador do Famalicão, terá sido entrevistado pelos responsáveis do Toluca, um dos históricos do futebol mexicano. A notícia é do portal Mediotiempo, segundo o qual o técnico, de 46 anos, deixou boa impressão e é candidato a orientar a equipa já no torneio Apertura, que arranca em julho.

        Aquele órgão de comunicação destaca a aposta do português nos jovens e o facto de dominar o castelhano, fruto de uma passagem por Espanha como adjunto.

        Valadares Pinho chegou a Vila Nova de Famalicão em outubro de 2022, depois de ter subido dois clubes de escalão, e terminou o último campeonato na primeira metade da tabela. Tem contrato até 2025. O regresso ao trabalho dos minhotos está agendado para 1 de julho.
    - id: c
      date: 2024-06-04T19:00:00Z
      outlet: Bolavip México
      language: es
      text: |
        Quién es Nuno Valadares, el DT que está a un paso de Toluca

        La afición choricera ya puede ir aprendiéndose el nombre. Nuno Valadares está a detalles de convertirse en el nuevo director técnico de Toluca, luego de que Mediotiempo diera a conocer que la directiva lo entrevistó. La noticia ya cruzó el charco y hasta el diario A Bola la retomó este martes.

        ¿De dónde viene? Nació en Viseu hace 46 años, fue un discreto lateral derecho y colgó los botines a los 28 para estudiar Educación Física. Hoy dirige al Famalicão, de la primera división lusa.

        ¿Cómo juega? Prefiere el 4-3-3, adelanta mucho a la defensa y no le tiembla la mano con los canteranos: debutó a nueve en temporada y media. ¿Su punto débil? Sus equipos reciben demasiados goles a balón parado.
    - id: d
      date: 2024-06-06T12:30:00Z
      outlet: O Jogo
      language: pt
      text: |
        Valadares Pinho desmente Toluca: "Não falei com ninguém"

        Nuno Valadares Pinho negou esta quinta-feira qualquer contacto com o Toluca. À margem de um colóquio de treinadores, em Viseu, o técnico do Famalicão mostrou-se surpreendido com a notícia do site mexicano Mediotiempo, que dava conta de uma entrevista com os dirigentes daquele clube.

        "É falso. Não falei com ninguém do Toluca, nem eu nem o meu empresário. Soube pela minha filha, que me mandou a notícia para o telemóvel. No dia em que dizem que fui entrevistado estava num batizado", afirmou aos jornalistas, entre sorrisos.

        Na intervenção que fez perante cerca de duzentos formandos, o treinador criticou ainda o tempo útil de jogo em Portugal e defendeu a redução do número de jogos à segunda-feira à noite: "Depois queixamo-nos de que as bancadas estão vazias".
    - id: e
      date: 2024-06-06T17:10:00Z
      outlet: ESPN México
      language: es
      text: |
        Valadares niega contactos con Toluca; los Diablos negocian con Arrizabal

        El portugués Nuno Valadares descartó haber tenido acercamiento alguno con Toluca. "Es falso. No hablé con nadie del Toluca, ni yo ni mi representante", dijo el entrenador del Famalicão en declaraciones recogidas por el diario O Jogo.

        Con quien sí hay pláticas es con el uruguayo Washington Arrizabal. Fuentes informaron a ESPN que el técnico de Defensor Sporting se reunió el miércoles con la directiva mexiquense en la Ciudad de México y que volverán a verse el fin de semana para hablar de su cuerpo de trabajo y de la duración del contrato.

        Arrizabal, de 52 años, conoce la Liga MX, pues jugó tres torneos como contención a finales de los noventa. Mientras se resuelve el tema, los primeros entrenamientos estarán a cargo del personal de fuerzas básicas.
    - id: f
      date: 2024-06-07
      outlet: Notícias ao Minuto
      language: pt
      text: |
        Toluca vira-se para uruguaio após desmentido de português

        O Toluca está em negociações com Washington Arrizabal, treinador do Defensor Sporting, para assumir o comando técnico da equipa, noticia a ESPN mexicana. De acordo com a estação, o uruguaio, de 52 anos, já esteve reunido com a direção e tem novo encontro marcado para o fim de semana.

        Recorde-se que o nome de Nuno Valadares Pinho chegou a ser associado ao clube pelo Mediotiempo, mas o próprio técnico do Famalicão tratou de desmentir tudo na quinta-feira. "É falso. Não falei com ninguém do Toluca", garantiu, citado pelo jornal O Jogo.

        Os diablos rojos, dez vezes campeões do México, não conquistam o título desde 2010 e caíram nos quartos de final do último torneio.
  rumours:
    - {kind: move, person: Nuno Valadares Pinho, club: Toluca, window: 2024-summer, texts: [a, b, c, d, e, f], origins: [Mediotiempo], from: Famalicão, stage: denied, status: "off"}
    - {kind: move, person: Washington Arrizabal, club: Toluca, window: 2024-summer, texts: [e, f], origins: [ESPN México], from: Defensor Sporting, stage: talks, status: open}

- id: west-carabali
  texts:
    - id: a
      date: 2023-08-14T16:00:00Z
      outlet: El Colombiano
      language: es
      text: |
        Brujas de Bélgica preguntó por Yeiler Carabalí, la joya de Nacional

        Apenas lleva catorce partidos como profesional y ya lo llaman de Europa. EL COLOMBIANO conoció que el Brujas se comunicó la semana pasada con Atlético Nacional para preguntar por las condiciones de Yeiler Carabalí, volante ofensivo de 18 años que se ganó un puesto en el equipo verdolaga este semestre.

        Un emisario del club belga estuvo en el Atanasio Girardot en los dos últimos juegos y almorzó con la mamá del futbolista. Por ahora no hay cifras sobre la mesa.

        Carabalí nació en Guachené, Cauca, y llegó a la sede de Guarne a los 13 años, después de que un veedor lo descubriera en un torneo intercolegiado. Suma tres goles en la Liga y tiene vínculo hasta diciembre de 2026. "Es un pelado que no se asusta con nada", dice uno de sus formadores.
    - id: b
      date: 2023-08-15T09:30:00Z
      outlet: Walfoot
      language: fr
      text: |
        Le Club de Bruges se renseigne sur une pépite colombienne

        La filière colombienne a souvent réussi au Club de Bruges, et les Blauw en Zwart semblent vouloir y retourner. À en croire le journal El Colombiano, ils ont approché l'Atlético Nacional au sujet de Yeiler Carabali, un milieu offensif de 18 ans.

        Le quotidien de Medellin raconte qu'un émissaire brugeois a assisté aux deux derniers matchs du joueur et a même rencontré sa mère. Il ne serait pas encore question d'argent.

        Auteur de trois buts en quatorze apparitions chez les professionnels, Carabali est sous contrat jusque fin 2026. Un profil aussi jeune passerait sans doute d'abord par le Club NXT, en Challenger Pro League, le temps de s'acclimater. Le mercato belge ferme ses portes le 6 septembre, ce qui laisse encore trois semaines à la direction.
    - id: c
      date: 2023-08-22T20:45:00Z
      outlet: Win Sports
      author: Felipe Sierra
      language: es
      text: |
        🚨 Brujas hizo oferta formal por Yeiler Carabalí (18): 3,5 millones de dólares por el 80% de sus derechos. Me cuentan que Atlético Nacional la está estudiando y responde esta semana 🟢⚪️
    - id: d
      date: 2023-08-23T13:00:00Z
      outlet: Futbolred
      language: es
      text: |
        Millonaria oferta por Carabalí: en Nacional hacen cuentas

        Lo que empezó como un sondeo, revelado hace unos días por El Colombiano, ya tiene membrete y firma. Según el periodista Felipe Sierra, de Win Sports, Brujas le ofreció a Atlético Nacional 3,5 millones de dólares, unos 14.400 millones de pesos, por el 80 por ciento del pase de Yeiler Carabalí. El comunicador agregó que la respuesta se dará esta misma semana.

        No sería el único equipo pendiente del caucano. El portal británico TEAMtalk publicó el lunes que Brighton lo tiene en su radar desde el Sudamericano Sub-20, si bien los ingleses se han limitado a pedir informes a sus ojeadores.

        El juvenil, entretanto, fue incluido en la lista de viajeros para el partido de Copa de este jueves y todo indica que será inicialista.
    - id: e
      date: 2023-08-24T10:20:00Z
      outlet: Sussex Seagulls News
      language: en
      text: |
        Brighton tracking Colombian teenager as Club Brugge make first move

        It would not be a transfer window without Albion being linked with a South American few of us have seen play. The latest is Yeiler Carabali, an 18-year-old No 10 at Atletico Nacional, who TEAMtalk say has been monitored by Brighton since the start of the year.

        If the interest is serious, they may need to hurry. Colombian site Futbolred, relaying journalist Felipe Sierra, reports that Club Brugge have already bid $3.5m (£2.75m) for 80 per cent of his rights, with an answer due within days.

        Carabali has three goals in his first senior season and likes to drift in from the left. Work permit rules were loosened in June, so his lack of international caps is no longer the obstacle it would have been a year ago.
    - id: f
      date: 2023-08-26T01:30:00Z
      outlet: Caracol Radio
      language: es
      text: |
        Nacional rechazó la oferta del Brujas por Yeiler Carabalí

        Yeiler Carabalí no irá a Bélgica. Caracol Radio estableció con fuentes de la junta directiva que Atlético Nacional rechazó este viernes los 3,5 millones de dólares que ofreció el Brujas, y que la decisión ya fue notificada por escrito.

        En El Vbar se explicó que el comité deportivo votó de manera unánime. Pesaron dos razones: la cifra está lejos de lo que el club recibió por otros canteranos de la misma edad y los belgas pretendían pagar en tres años.

        "El muchacho está tranquilo, entendió todo y al otro día fue el primero en llegar a entrenar", contó una persona cercana a la familia. El Verde es tercero en la tabla y el domingo recibe en Medellín a uno de los coleros del campeonato.
    - id: g
      date: 2023-08-27
      outlet: La Dernière Heure
      language: fr
      text: |
        Mercato en bref. L'Atlético Nacional a repoussé l'offre du Club Bruges (3,2 millions d'euros) pour son jeune meneur de jeu Yeiler Carabali, annonce la radio colombienne Caracol.
  rumours:
    - {kind: move, person: Yeiler Carabalí, club: Club Brugge, window: 2023-summer, texts: [a, b, c, d, e, f, g], origins: [El Colombiano, Felipe Sierra / Win Sports, Caracol Radio], from: Atlético Nacional, stage: rejected, status: "off", fee: 3500000 USD}
    - {kind: move, person: Yeiler Carabalí, club: Brighton & Hove Albion, window: 2023-summer, texts: [d, e], origins: [TEAMtalk], from: Atlético Nacional, stage: interest, status: open}

- id: west-furlanetto
  texts:
    - id: a
      date: 2026-01-06T15:10:00Z
      outlet: Meu Timão
      language: pt
      text: |
        Atlético de Madrid faz proposta por Taís Furlanetto, artilheira das Brabas

        O Corinthians recebeu uma proposta do Atlético de Madrid pela atacante Taís Furlanetto. Conforme apurou a reportagem do Meu Timão, as espanholas ofereceram 300 mil euros (aproximadamente R$ 1,9 milhão) para levar a jogadora ainda em janeiro. O departamento de futebol feminino analisa os números.

        Aos 24 anos, a gaúcha foi a goleadora da equipe em 2025, com 21 gols, e ganhou as primeiras convocações para a Seleção. Ela veio da Ferroviária há duas temporadas e tem vínculo até o fim deste ano.

        Em paralelo, a diretoria acertou a renovação da goleira Marluce Tenório, de 31 anos, por mais duas temporadas. Está tudo combinado entre as partes e falta apenas a assinatura, prevista para a reapresentação do elenco, na Fazendinha.
    - id: b
      date: 2026-01-07T10:00:00Z
      outlet: Esto es Atleti
      language: es
      text: |
        El Atleti Femenino va a por la brasileña Taís Furlanetto

        El Atlético de Madrid necesita gol y lo ha ido a buscar a São Paulo. Según informa Meu Timão, medio especializado en la actualidad del Corinthians, las rojiblancas han presentado una oferta de 300.000 euros por Taís Furlanetto, delantera de 24 años que marcó 21 tantos el año pasado.

        El citado portal señala que el club paulista todavía no ha contestado. A favor del Atleti juega que la futbolista termina contrato en diciembre.

        Furlanetto es una nueve de área, potente y con buen juego de espaldas, un perfil que el equipo ha echado de menos en una primera vuelta con demasiados empates en Alcalá de Henares. Debutó con la absoluta de Brasil en octubre y tiene entre ceja y ceja el Mundial de 2027, que se disputará en su país.
    - id: c
      date: 2026-01-12T19:30:00Z
      outlet: AS
      language: es
      text: |
        Acuerdo por Furlanetto

        El Atlético ya tiene a su delantera. El club madrileño cerró este lunes con el Corinthians el traspaso de Taís Furlanetto por 380.000 euros, según han confirmado a AS fuentes de la negociación. La internacional brasileña, con la que también está todo pactado, firmará hasta junio de 2029 y aterrizará en Barajas el jueves para pasar el reconocimiento médico.

        Hizo falta mejorar en 80.000 euros la primera propuesta, de la que informó Meu Timão, y asumir el mecanismo de solidaridad. Se trata de una de las mayores inversiones en la historia de la sección.

        La idea del cuerpo técnico es darle dos semanas de puesta a punto, ya que viene de un mes de vacaciones, y que pueda estrenarse en los cuartos de la Copa de la Reina. Llevará el dorsal 19.
    - id: d
      date: 2026-01-13T08:15:00Z
      outlet: She Kicks
      language: en
      text: |
        Atletico Madrid agree fee for Brazil forward Tais Furlanetto

        Atletico Madrid are to sign Corinthians striker Tais Furlanetto after the clubs and the player reached an agreement on Monday, Spanish daily AS reports. The fee is put at €380,000 (£330,000), and the 24-year-old is due in Spain on Thursday for a medical.

        It is another sign of how quickly prices are rising in the women's game. Five years ago such a sum would have been a world record; now it would not make the top twenty.

        Furlanetto started out in futsal in Caxias do Sul and did not play eleven-a-side until she was 16. She scored 21 goals in 2025 and made her international debut in the autumn, coming off the bench for the last quarter of an hour.
    - id: e
      date: 2026-01-13T13:40:00Z
      outlet: Lance!
      language: pt
      text: |
        Corinthians acerta venda de Taís Furlanetto, diz jornal espanhol

        O Corinthians vai começar a temporada sem sua principal goleadora. De acordo com o jornal "As", o clube aceitou vender Taís Furlanetto ao Atlético de Madrid por 380 mil euros, cerca de R$ 2,4 milhões na cotação atual. A atacante, diz o diário, já se entendeu com as espanholas e viaja nesta semana para exames. A existência da proposta havia sido publicada primeiramente pelo Meu Timão.

        Nas redes sociais, torcedores lamentaram a notícia e cobraram que o dinheiro seja reinvestido na modalidade, e não usado para pagar dívidas do masculino.

        Nem tudo é despedida no Parque São Jorge. Também segundo o Meu Timão, a goleira Marluce Tenório chegou a um acordo para renovar por dois anos. Ela defendeu dois pênaltis na última decisão continental.
    - id: f
      date: 2026-01-16T12:00:00Z
      outlet: Atlético de Madrid
      language: es
      text: |
        ¡Bienvenida, Taís Furlanetto!

        El Atlético de Madrid y el Corinthians han alcanzado un acuerdo para el traspaso de Taís Furlanetto, que ha firmado con nuestro club hasta el 30 de junio de 2029 tras superar el reconocimiento médico.

        "Me han hablado mucho de esta afición y de cómo se compite aquí. Es justo mi manera de entender el fútbol", declaró la nueva atacante rojiblanca después de rubricar su contrato en las oficinas del Metropolitano.
  rumours:
    - {kind: move, person: Taís Furlanetto, club: Atlético Madrid, window: 2026-winter, texts: [a, b, c, d, e, f], origins: [Meu Timão, AS, Atlético de Madrid], from: Corinthians, stage: done, status: done, fee: 380000 EUR}
    - {kind: stay, person: Marluce Tenório, club: Corinthians, window: 2026-winter, texts: [a, e], origins: [Meu Timão], stage: agreed, status: open}

- id: west-paixao
  texts:
    - id: a
      date: 2025-07-10T22:05:00Z
      outlet: O Dia
      author: Venê Casagrande
      language: pt
      text: |
        Flamengo abre conversas com o Betis para comprar o volante Wendell Paixão

        O Flamengo escolheu o alvo para o meio de campo. A reportagem apurou que o Rubro-Negro iniciou negociação com o Betis para comprar Wendell Paixão, de 26 anos, que perdeu espaço na Espanha no último semestre. O primeiro contato aconteceu na terça-feira, por meio de um intermediário.

        Os espanhóis querem 10 milhões de euros (R$ 65 milhões), valor considerado alto na Gávea. O jogador, por sua vez, vê com bons olhos a volta ao país, de olho em uma chance na Seleção.

        Carioca de Realengo, Wendell foi dispensado da base do próprio Flamengo aos 14 anos e se profissionalizou no Goiás, de onde saiu para a Europa em 2021. Na temporada passada, fez 22 jogos, somente oito como titular. O contrato dele vai até junho de 2028.
    - id: b
      date: 2025-07-11T09:20:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Flamengo llama a la puerta del Betis por Wendell

        Desde Brasil llega una noticia que puede aliviar el límite salarial verdiblanco. Cuenta el periodista Venê Casagrande en 'O Dia' que el Flamengo ha abierto negociaciones con el Real Betis para hacerse con Wendell Paixão, y que en Heliópolis han respondido tasándolo en diez millones de euros.

        Siempre según esta fuente, al mediocentro le atrae regresar a Río de Janeiro, su ciudad, aunque al 'Mengão' la cifra le parece excesiva.

        Conviene recordar que el brasileño costó seis millones hace cuatro veranos y que está amortizado en más de la mitad. Tras un primer año notable, una pubalgia lo frenó y nunca ha vuelto a ser indiscutible. Ayer se ejercitó con normalidad en la ciudad deportiva Luis del Sol y mañana viajará con el grupo al Algarve.
    - id: c
      date: 2025-07-15T05:30:00Z
      outlet: ABC de Sevilla
      language: es
      text: |
        El Olympiacos también se interesa por Wendell Paixao

        Al Betis le ha salido un segundo pretendiente para Wendell Paixao. Según ha podido saber Alfinaldelapalmera, el Olympiacos tiene al centrocampista en su lista para reforzarse de cara a la Liga de Campeones y lo ha seguido durante los últimos meses, aunque de momento no se ha dirigido ni al club ni a sus representantes.

        Los griegos van, por tanto, por detrás del Flamengo, cuyas conversaciones con la entidad bética adelantó el diario carioca O Dia.

        El jugador disputó ayer la primera parte del amistoso en tierras portuguesas y fue de lo más entonado en un ensayo de ritmo muy bajo, propio de la fecha. La expedición regresará a Sevilla el sábado y tendrá dos días de descanso antes de la segunda fase de la pretemporada.
    - id: d
      date: 2025-07-22T18:45:00Z
      outlet: ge
      language: pt
      text: |
        Flamengo muda modelo de negócio e acerta empréstimo de Wendell Paixão

        O que começou como compra vai terminar em empréstimo. O Flamengo chegou a um acordo com o Betis nesta terça-feira para ter Wendell Paixão por um ano. O clube pagará 1 milhão de euros (R$ 6,5 milhões) pela cessão e terá opção de compra fixada em 8 milhões de euros. O ge confirmou os termos com pessoas dos dois lados.

        A diretoria não quis comprometer o caixa com um atleta que teve problemas no púbis recentemente, e os espanhóis cederam depois que o Rubro-Negro topou arcar com todo o salário. O volante já aceitou o contrato e desembarca no Galeão na quinta de manhã para fazer exames.

        O departamento de futebol corre para inscrevê-lo a tempo das oitavas de final da Libertadores. A numeração ainda não foi definida.
    - id: e
      date: 2025-07-22T20:10:00Z
      outlet: Coluna do Fla
      language: pt
      text: |
        Vem aí! Flamengo fecha com Wendell Paixão; veja valores

        Pode comemorar, Nação. O Flamengo acertou a contratação de Wendell Paixão, do Betis, por empréstimo de uma temporada. O Mais Querido vai desembolsar 1 milhão de euros agora e, se quiser ficar com o volante, mais 8 milhões em 2026. As informações são do ge.

        A novela durou doze dias, desde que o jornalista Venê Casagrande revelou as tratativas. No meio do caminho, o jornal ABC, de Sevilha, chegou a noticiar o interesse do Olympiacos, da Grécia, o que assustou parte da torcida.

        Rubro-negro de infância, o jogador curtiu nesta tarde uma publicação com a foto do Maracanã lotado e viu o número de seguidores dobrar em poucas horas. Enquanto espera o reforço, o time volta a campo na quarta-feira, às 21h30, pelo Brasileirão.
    - id: f
      date: 2025-07-23
      outlet: Fichajes.net
      language: es
      text: |
        El Betis ya tiene acordada la cesión de Wendell Paixão al Flamengo, con un coste de un millón de euros y opción de compra de ocho, apunta Coluna do Fla haciéndose eco de Globo Esporte.
    - id: g
      date: 2025-07-25T16:00:00Z
      outlet: Real Betis
      language: es
      text: |
        Wendell Paixão, cedido al Flamengo

        El Real Betis Balompié y el Clube de Regatas do Flamengo han formalizado la cesión de Wendell Paixão hasta el 30 de junio de 2026. El conjunto brasileño se reserva una opción de compra. El centrocampista ha disputado 104 partidos oficiales con la camiseta de las trece barras. El Club le desea la mayor de las suertes en esta etapa.
  rumours:
    - {kind: move, person: Wendell Paixão, club: Flamengo, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [Venê Casagrande / O Dia, ge, Real Betis], from: Real Betis, stage: done, status: done, fee: 1000000 EUR}
    - {kind: move, person: Wendell Paixão, club: Olympiacos, window: 2025-summer, texts: [c, e], origins: [ABC de Sevilla], from: Real Betis, stage: interest, status: elsewhere}

- id: west-zermeno
  texts:
    - id: a
      date: 2024-01-15T18:30:00Z
      outlet: TUDN
      language: es
      text: |
        Genoa sigue de cerca a Iker Zermeño, lateral de Pachuca

        La cantera tuza podría tener un nuevo embajador en Europa. TUDN pudo saber que el Genoa está interesado en Iker Zermeño, lateral izquierdo de 21 años, y que lo considera una opción para este mismo mercado de invierno. Un visor del conjunto italiano presenció el fin de semana el arranque del Clausura 2024 y se quedará en México una jornada más.

        En Pachuca no han recibido llamadas, pero tienen claro el precio: siete millones de dólares. El club hidalguense suele dar facilidades a sus jóvenes cuando la oportunidad viene del Viejo Continente.

        Zermeño, originario de Tepatitlán, acumula 58 partidos en Liga MX y fue medallista con la Sub-23 en los Juegos Panamericanos de Santiago. "Todos soñamos con eso, pero primero hay que hacerlo bien aquí", dijo en diciembre.
    - id: b
      date: 2024-01-16T08:50:00Z
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Genoa, dal Messico: piace il terzino Zermeno del Pachuca

        Il Genoa guarda ancora al campionato messicano. Secondo quanto riferito dall'emittente TUDN, il Grifone ha messo gli occhi su Iker Zermeno, esterno mancino classe 2002 in forza al Pachuca, e ha inviato un osservatore a seguirlo dal vivo nelle prime due giornate del torneo di Clausura.

        La valutazione, sempre stando alla tv messicana, è di 7 milioni di dollari, poco meno di 6 milioni e mezzo di euro. Contatti fra le società, per ora, non ce ne sono stati.

        Corsa, buon cross e qualche amnesia in marcatura, Zermeno sembra tagliato per fare il quinto di centrocampo. Va ricordato che è extracomunitario, aspetto non secondario a gennaio, quando le caselle a disposizione dei club di Serie A sono quasi sempre già occupate.
    - id: c
      date: 2024-01-17T02:00:00Z
      outlet: Soy Fútbol
      language: es
      text: |
        ¡Lo confirman en Italia! Iker Zermeño, en la mira del Genoa

        El rumor toma fuerza. Ahora es el prestigioso portal italiano TuttoMercatoWeb el que, citando a TUDN, coloca a Iker Zermeño como objetivo del Genoa para la segunda mitad de la Serie A. El canterano del Pachuca costaría alrededor de 120 millones de pesos, que es lo que piden los Tuzos por su carta.

        La noticia emocionó a los aficionados, que llevan meses reclamando que salgan más mexicanos a Europa a dos años del Mundial en casa. "Que se vaya aunque sea nadando", escribió uno de ellos en X.

        El Genoa es el club más antiguo de Italia, presume nueve títulos de liga y marcha a media tabla tras haber ascendido el verano pasado. Juega en el estadio Luigi Ferraris, con capacidad para más de 33 mil espectadores.
    - id: d
      date: 2024-01-22T15:00:00Z
      outlet: The Athletic
      author: Tom Bogert
      language: en
      text: |
        Sources: Houston Dynamo in talks for Pachuca left back Iker Zermeño

        The Houston Dynamo have opened talks with Pachuca over Mexico youth international Iker Zermeño, sources tell The Athletic. Discussions are at an early stage and no offer has been submitted.

        Zermeño, 21, would be signed under the league's U-22 initiative, which limits his hit on the salary cap regardless of the transfer fee. Houston has one such slot open.

        The difficulty may be persuading the player, whose preference has long been Europe. TUDN reported last week that Serie A side Genoa has been scouting him.

        The Dynamo won the U.S. Open Cup last season and reached the Western Conference final, a sharp turnaround after five years without playoff soccer. They begin their Concacaf Champions Cup campaign next month and are currently in preseason camp.
    - id: e
      date: 2024-01-23T00:40:00Z
      outlet: Mediotiempo
      language: es
      text: |
        ¿MLS o Serie A? Houston Dynamo se mete en la pelea por Zermeño

        A Iker Zermeño le salió otra novia. De acuerdo con Tom Bogert, reportero de The Athletic, el Houston Dynamo ya entabló pláticas con Pachuca por el lateral, al que registraría en una de sus plazas para menores de 22 años. El periodista aclara que todavía no existe una oferta y que la prioridad del jalisciense es cruzar el Atlántico.

        Ahí entra el Genoa, cuyo interés dio a conocer TUDN hace una semana. A los italianos se les acaba el tiempo, pues sus registros cierran el 1 de febrero, mientras que en Estados Unidos se puede fichar hasta abril.

        Ajeno al ruido, el defensor jugó los 90 minutos el domingo y puso el centro del segundo gol de los Tuzos, que este torneo presentan al plantel más joven de la liga.
    - id: f
      date: 2024-01-25T07:15:00Z
      outlet: Il Secolo XIX
      language: it
      text: |
        Genoa, nessuna pista messicana: per la fascia si tratta Vestergren

        Iker Zermeno non è un obiettivo del Genoa. Da Villa Rostan smentiscono con decisione le voci rilanciate da TUDN: il terzino del Pachuca non è mai stato preso in considerazione e nessun osservatore rossoblù si trova in Messico. Del resto il club ha esaurito in estate i posti per gli extracomunitari.

        Il nome vero per la corsia sinistra, risulta al Secolo XIX, è quello di Albin Vestergren, ventitreenne svedese dell'Elfsborg. Ieri c'è stato un incontro a Milano con i dirigenti scandinavi e le parti si riaggiorneranno nel fine settimana. Il campionato svedese è fermo da novembre, per cui al giocatore servirebbe un po' di rodaggio.

        Intanto al Signorini la squadra ha lavorato a porte chiuse in vista della sfida di domenica. Il Ferraris va verso un altro tutto esaurito.
  rumours:
    - {kind: move, person: Iker Zermeño, club: Genoa, window: 2024-winter, texts: [a, b, c, d, e, f], origins: [TUDN], from: Pachuca, stage: denied, status: "off"}
    - {kind: move, person: Iker Zermeño, club: Houston Dynamo, window: 2024-winter, texts: [d, e], origins: [Tom Bogert / The Athletic], from: Pachuca, stage: talks, status: open}
    - {kind: move, person: Albin Vestergren, club: Genoa, window: 2024-winter, texts: [f], origins: [Il Secolo XIX], from: Elfsborg, stage: talks, status: open}

- id: west-sciarretta
  texts:
    - id: a
      date: 2023-07-04T14:00:00Z
      outlet: Olé
      language: es
      text: |
        Boca llamó a Sciarretta, que quedó libre de Lazio

        El teléfono sonó el domingo a la noche en una casa de las afueras de Roma. Del otro lado, el Consejo de Fútbol. Olé pudo confirmar que Boca se comunicó con Damián Sciarretta, el enganche de 33 años que tiene el pase en su poder desde el 30 de junio, cuando se le terminó el contrato con Lazio.

        La charla duró media hora y no se habló de plata. El Mago escuchó, agradeció y pidió unos días. Es hincha, nunca lo ocultó, pero hace once años que vive afuera y tiene tres hijos en edad escolar.

        Surgido en Banfield, pasó por Udinese antes de sus seis temporadas en la capital italiana, donde metió 34 goles. En Brandsen 805 lo imaginan como el salto de calidad para los octavos de la Copa.
    - id: b
      date: 2023-07-05T07:30:00Z
      outlet: La Lazio Siamo Noi
      language: it
      text: |
        Sciarretta, il Boca Juniors chiama: il Mago ci pensa

        Ha salutato la Lazio appena cinque giorni fa, alla scadenza del contratto, con una lettera che ha commosso i tifosi. Ora per Damian Sciarretta potrebbe aprirsi la porta di casa. Come riporta il quotidiano argentino Olé, il Boca Juniors ha contattato il trequartista domenica sera per proporgli di vestire la maglia della squadra per cui tifa da bambino.

        Di cifre, si legge, non si è ancora parlato. Il classe '90 avrebbe chiesto tempo per confrontarsi con la famiglia, molto legata a Roma.

        In biancoceleste ha collezionato 201 presenze e 34 reti, compresa la punizione nel derby che a Formello ricordano ancora tutti. In questi giorni si sta allenando con un preparatore personale in un circolo sulla Cassia, dove ieri si è fermato a firmare autografi.
    - id: c
      date: 2023-07-10T21:15:00Z
      outlet: GZH
      author: Eduardo Gabardo
      language: pt
      text: |
        Grêmio faz proposta ao meia argentino Damián Sciarretta

        O Grêmio entrou forte na disputa por Damián Sciarretta, livre no mercado após deixar a Lazio. GZH apurou que a direção enviou no sábado (8) uma proposta de contrato até dezembro de 2025, com luvas diluídas e parte dos vencimentos bancada por um patrocinador. Um dirigente tricolor está em Roma para tratar pessoalmente do assunto.

        O concorrente é de peso. Segundo o diário Olé, o Boca Juniors, time do coração do meia, conversou com ele na semana passada. Na Arena, a aposta é que as restrições cambiais da Argentina impeçam o rival de chegar perto dos valores.

        Aos 33 anos, Sciarretta atuou em 29 partidas na última temporada italiana, sem lesões musculares. A janela de registros no Brasil fica aberta até 2 de agosto.
    - id: d
      date: 2023-07-13T16:20:00Z
      outlet: TyC Sports
      author: Gastón Edul
      language: es
      text: |
        Sciarretta le dijo que no a Boca

        Se terminó la ilusión. Damián Sciarretta llamó este jueves al mediodía al predio de Ezeiza y le comunicó a Boca que no va a sumarse. Según pudo averiguar TyC Sports, el volante explicó que la decisión es familiar y que no quiere volver a vivir en Buenos Aires en este momento. En el club valoraron que diera la cara y no van a insistir.

        ¿Dónde va a jugar? El medio gaúcho GZH informó el lunes que Gremio le hizo una oferta por dos años y medio y que mandó a un dirigente a Italia para convencerlo.

        Para el Xeneize es el segundo golpe de la semana, después de la lesión de su lateral derecho. La lista de buena fe para los octavos de la Libertadores se puede modificar hasta fin de mes.
    - id: e
      date: 2023-07-13T19:00:00Z
      outlet: Portal do Gremista
      language: pt
      text: |
        Caminho livre! Sciarretta recusa o Boca e Grêmio aguarda resposta

        A quinta-feira trouxe a notícia que o torcedor queria. De acordo com o jornalista Gastón Edul, do canal argentino TyC Sports, Damián Sciarretta recusou o convite do Boca Juniors por motivos familiares.

        Com isso, a única proposta conhecida é a do Imortal, revelada por Eduardo Gabardo, de GZH: vínculo até o fim de 2025, com ajuda de um parceiro para pagar os salários. Como o ex-camisa 10 da Lazio está sem contrato, não há custo de transferência.

        Os gremistas já invadiram o perfil do argentino com milhares de comentários e emojis azuis, pretos e brancos. Houve até quem mandasse lista de escolas bilíngues de Porto Alegre para a esposa do jogador. Oficialmente, o clube segue em silêncio.
    - id: f
      date: 2023-07-17T13:00:00Z
      outlet: Grêmio
      language: pt
      text: |
        Damián Sciarretta é do Grêmio

        O Grêmio Foot-Ball Porto Alegrense anuncia a contratação do meia Damián Sciarretta. O argentino de 33 anos, que estava na Lazio, da Itália, assinou vínculo até dezembro de 2025. O atleta desembarca no Aeroporto Salgado Filho na quarta-feira e será apresentado à torcida no sábado, na Arena. Bienvenido, Mago!
    - id: g
      date: 2023-07-17T15:35:00Z
      outlet: Calciomercato.com
      language: it
      text: |
        UFFICIALE: Sciarretta riparte dal Gremio

        Niente ritorno in patria per Damian Sciarretta. Il fantasista argentino, svincolato dopo l'addio alla Lazio, è un nuovo giocatore del Gremio: lo ha annunciato il club di Porto Alegre con una nota sul proprio sito. Contratto fino al dicembre 2025, la presentazione è fissata per sabato.

        IL NO AL BOCA - Nei giorni scorsi, come raccontato da TyC Sports, il trentatreenne aveva declinato la corte del Boca Juniors per ragioni familiari, attirandosi più di una critica dai tifosi xeneizes.

        I NUMERI - Si chiude così un'avventura italiana durata undici anni, cinque a Udine e sei a Roma, con oltre trecento partite in Serie A. Solo tre stranieri, nello stesso periodo, hanno segnato più gol di lui su calcio di punizione.
  rumours:
    - {kind: move, person: Damián Sciarretta, club: Boca Juniors, window: 2023-summer, texts: [a, b, c, d, e, g], origins: [Olé, Gastón Edul / TyC Sports], from: Lazio, stage: rejected, status: elsewhere}
    - {kind: move, person: Damián Sciarretta, club: Grêmio, window: 2023-summer, texts: [c, d, e, f, g], origins: [Eduardo Gabardo / GZH, Grêmio], from: Lazio, stage: done, status: done}

- id: west-carracelas
  texts:
    - id: a
      date: 2025-01-13
      outlet: Diario de León
      language: es
      text: |
        El Chaves portugués tienta a Brais Carracelas

        La Deportiva tiene un frente abierto que no esperaba. El Desportivo de Chaves, de la segunda categoría lusa, se ha puesto en contacto con la Ponferradina para tratar el fichaje de Brais Carracelas, según ha podido saber este periódico. El extremo pontevedrés, de 25 años, suma seis goles y cuatro asistencias en Primera Federación y tiene contrato hasta 2026, con una cláusula de 400.000 euros.

        Los transmontanos, que pelean por regresar a la élite, le doblarían la ficha. Además, Chaves queda a poco más de dos horas de su casa.

        En el capítulo de llegadas, el club berciano tiene en su agenda al central Unax Goikolea, del Mirandés, que apenas ha jugado 200 minutos en Segunda. Por ahora es solo una de las opciones que se manejan en El Toralín.
    - id: b
      date: 2025-01-14T10:30:00Z
      outlet: A Voz de Trás-os-Montes
      language: pt
      text: |
        Chaves procura extremo do outro lado da fronteira

        O Grupo Desportivo de Chaves terá iniciado contactos para contratar Brais Carracelas, extremo galego de 25 anos que alinha na Ponferradina, do terceiro escalão espanhol. A informação foi publicada na segunda-feira pelo Diario de León, que fala numa cláusula de rescisão de 400 mil euros e num ordenado duas vezes superior ao atual.

        Formado no Pontevedra, Carracelas joga preferencialmente pela esquerda e leva seis golos esta época, metade do que conseguiram, juntos, todos os alas do plantel flaviense.

        Contactada pela VTM, a SAD não quis fazer comentários. Os valentes transmontanos estão a quatro pontos dos lugares de subida e voltam a jogar no domingo de manhã, no Municipal Engenheiro Manuel Branco Teixeira, com entrada gratuita para os sócios com as quotas em dia.
    - id: c
      date: 2025-01-20T08:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        Chaves: proposta de 150 mil euros por Carracelas

        O Chaves formalizou uma proposta de 150 mil euros por Brais Carracelas, apurou O JOGO. A oferta seguiu na sexta-feira para a Ponferradina e contempla ainda um prémio de 50 mil em caso de subida à I Liga. Para o extremo está reservado um contrato de dois anos e meio.

        O espanhol é um pedido expresso da equipa técnica, que o viu ao vivo em dezembro, numa eliminatória da Taça do Rei, e ficou agradada com a facilidade no um contra um. A administração espera uma resposta até meio da semana.

        Entretanto, o plantel folga hoje, depois do empate caseiro de ontem, e retoma os treinos amanhã à tarde. O boletim clínico tem três nomes, todos do setor defensivo.
    - id: d
      date: 2025-01-20T13:10:00Z
      outlet: InfoBierzo
      language: es
      text: |
        En Portugal ponen cifra a la oferta por Carracelas: 150.000 euros

        El interés del Chaves por Brais Carracelas ya se ha traducido en una oferta. El diario deportivo O Jogo publica este lunes que los portugueses han puesto sobre la mesa de la Ponferradina 150.000 euros, más otros 50.000 si ascienden, muy por debajo de la cláusula del atacante. El rotativo añade que esperan contestación antes del jueves.

        El gallego fue titular el sábado y se marchó ovacionado en el minuto 80. Al acabar dio una vuelta al campo con su sobrino en brazos, gesto que algunos aficionados quisieron leer como una despedida, aunque lo hace a menudo.

        Sigue sin haber novedades, por otra parte, sobre Unax Goikolea, el defensa del Mirandés que gusta a la Deportiva, tal y como avanzó Diario de León.
    - id: e
      date: 2025-01-23T14:45:00Z
      outlet: Radio Bierzo
      language: es
      text: |
        La Ponferradina rechaza la oferta del Chaves por Carracelas

        La respuesta ha sido no. La Ponferradina comunicó anoche al Chaves que rechaza sus 150.000 euros por Brais Carracelas, según han confirmado a Radio Bierzo fuentes del consejo de administración. El club ni siquiera ha hecho contraoferta y se remite a los 400.000 euros de la cláusula.

        "Con ese dinero no encuentras en enero a nadie que te dé la mitad", resumía esta mañana un directivo en conversación con esta emisora. El futbolista fue informado antes del entrenamiento y completó la sesión sin problemas en el campo anexo.

        Los blanquiazules, instalados en puestos de promoción, viajan el sábado a tierras vascas. Las peñas han llenado ya dos autobuses y mantienen abierta la inscripción para un tercero hasta mañana a mediodía.
    - id: f
      date: 2025-01-24T09:00:00Z
      outlet: zerozero
      language: pt
      text: |
        II Liga, mercado ao minuto: a Ponferradina recusou os 150 mil euros oferecidos pelo GD Chaves por Brais Carracelas e só aceita o valor da cláusula, diz a Radio Bierzo.
  rumours:
    - {kind: move, person: Brais Carracelas, club: Chaves, window: 2025-winter, texts: [a, b, c, d, e, f], origins: [Diario de León, O Jogo, Radio Bierzo], from: Ponferradina, stage: rejected, status: "off", fee: 150000 EUR}
    - {kind: move, person: Unax Goikolea, club: Ponferradina, window: 2025-winter, texts: [a, d], origins: [Diario de León], from: Mirandés, stage: interest, status: open}

- id: west-albergaria
  texts:
    - id: a
      date: 2024-03-12T06:00:00Z
      outlet: A Bola
      language: pt
      text: |
        Bayern segue Tomé Albergaria para o verão

        O Bayern de Munique tem Tomé Albergaria referenciado para reforçar a defesa no próximo verão. Sabe A BOLA que o campeão alemão enviou observadores aos últimos quatro jogos do Sporting e que o chefe do departamento de prospeção esteve pessoalmente em Alvalade na semana passada, com a missão exclusiva de ver o central de 21 anos.

        Não houve, até ao momento, qualquer abordagem. Albergaria tem contrato até 2028 e cláusula de rescisão de 60 milhões de euros.

        Natural de Santarém, entrou em Alcochete aos onze anos, como médio, e só nos juniores recuou no terreno. Esta época soma 34 jogos e três golos, e é dado como provável novidade na convocatória da Seleção para os particulares deste mês, os últimos antes de ser conhecida a lista para o Europeu.
    - id: b
      date: 2024-03-12T11:25:00Z
      outlet: Sport1
      language: de
      text: |
        Bayern angeblich an Sporting-Juwel dran

        Bedient sich der FC Bayern im Sommer in Portugal? Wie die Sportzeitung A Bola berichtet, beobachtet der Rekordmeister Innenverteidiger Tomé Albergaria von Sporting Lissabon. Demnach saßen bei den vergangenen vier Partien Scouts aus München auf der Tribüne, einmal sogar der Leiter der Abteilung. Eine Anfrage habe es noch nicht gegeben.

        Billig wäre der 21-Jährige nicht: Sein Vertrag läuft bis 2028 und enthält dem Bericht zufolge eine Ausstiegsklausel über 60 Millionen Euro.

        Albergaria gilt als ausgesprochen spielstark, was auch daran liegt, dass er bis zur U19 im Mittelfeld zu Hause war. In der Liga bringt er mehr als 91 Prozent seiner Pässe an den Mann. Die Münchner Abwehr steht seit Wochen in der Kritik, in der Rückrunde blieb sie kaum einmal ohne Gegentor.
    - id: c
      date: 2024-03-16T22:30:00Z
      outlet: Daily Mirror
      language: en
      text: |
        Liverpool eye £51m Sporting defender as summer rebuild takes shape

        Liverpool have made Sporting Lisbon centre-back Tome Albergaria a target for the summer, Mirror Football can reveal. The Reds' recruitment staff have been compiling reports on the 21-year-old since the autumn and believe he has the pace to play in a high line.

        Anfield chiefs want a young defender whoever is in the dugout next season, and have had plenty of joy in the Portuguese market in recent years. Albergaria's contract contains a £51million release clause.

        They will not have a free run, however. Portuguese newspaper A Bola claimed this week that Bayern Munich have watched him four times in a row.

        Albergaria, a converted midfielder, received his first senior call-up on Friday and celebrated by buying pastries for the entire staff at the club's training ground.
    - id: d
      date: 2024-03-17T10:05:00Z
      outlet: Leonino
      language: pt
      text: |
        Depois do Bayern, o Liverpool: Albergaria tem meia Europa atrás dele

        Não param de aparecer pretendentes a Tomé Albergaria. Este domingo é o tabloide britânico Mirror a garantir que o Liverpool definiu o defesa do Sporting como alvo para o mercado de verão e que o acompanha desde o outono. Os ingleses apreciam, sobretudo, a velocidade do camisola 44.

        Os reds juntam-se assim ao Bayern de Munique, que, conforme escreveu o jornal A Bola na terça-feira, tem marcado presença assídua nas bancadas de Alvalade.

        Avaliado em 25 milhões de euros pelos sites da especialidade, o jovem da formação verde e branca está blindado por uma cláusula de 60 milhões. Esta temporada contabiliza quase três mil minutos de leão ao peito e amanhã apresenta-se pela primeira vez na Cidade do Futebol, ao serviço da Seleção A.
    - id: e
      date: 2024-03-20T05:45:00Z
      outlet: Sport Bild
      author: Christian Falk
      language: de
      text: |
        Albergaria zu Bayern? Das steckt hinter dem Gerücht

        Seit einer Woche wird Tomé Albergaria (21) in Portugal mit dem FC Bayern in Verbindung gebracht. Auslöser war ein Bericht von „A Bola“.

        SPORT BILD weiß: Da ist nichts dran! Der Verteidiger von Sporting Lissabon steht nicht auf der Münchner Liste und war an der Säbener Straße auch nie Thema. Richtig ist nur, dass ein Bayern-Scout zuletzt in Lissabon im Stadion war. Dabei handelte es sich aber um eine Routine-Reise, wie sie der Klub jedes Frühjahr in alle großen Ligen unternimmt.

        Die Bosse wollen ohnehin erst die Trainerfrage klären, bevor sie über teure Einkäufe entscheiden. Intern wird vermutet, dass der Name des Rekordmeisters wieder einmal benutzt wurde, um einen Preis nach oben zu treiben.
    - id: f
      date: 2024-03-20T14:00:00Z
      outlet: Empire of the Kop
      language: en
      text: |
        Boost for Liverpool as Bayern 'not interested' in Albergaria

        One supposed rival for Tome Albergaria can be crossed off. Christian Falk of Sport Bild, as relayed by Bavarian Football Works, says Bayern Munich have no interest in the Sporting defender and that their scout's visit to Lisbon was purely routine, contradicting an earlier story in A Bola.

        That should be welcome news at Anfield if the Mirror were right at the weekend in naming the 21-year-old as a Liverpool target for the summer.

        We would urge a little caution, as none of the Merseyside reporters has mentioned him so far and Portuguese clubs are no strangers to seeing their players talked up in March. Still, the profile makes sense: young, quick, comfortable on the ball and almost never injured. He could make his Portugal debut on Thursday night.
    - id: g
      date: 2024-03-21T08:30:00Z
      outlet: SAPO Desporto
      language: pt
      text: |
        Alemães negam interesse do Bayern em Albergaria

        Tomé Albergaria não está, afinal, nos planos do Bayern de Munique. Quem o diz é a revista Sport Bild, num texto assinado por Christian Falk, um dos jornalistas mais próximos do clube bávaro, segundo o qual o nome do central do Sporting nunca foi discutido pelos dirigentes.

        A publicação reconhece que um olheiro esteve em Alvalade, mas descreve a deslocação como uma viagem de rotina, contrariando a versão que A Bola trouxe a público na semana passada.

        De Inglaterra, através do Mirror, chegaram entretanto ecos do interesse do Liverpool para a próxima época. Questionado sobre o assunto na concentração da Seleção, o defesa, de 21 anos, chutou para canto: "Há um ano jogava na Liga 3. Deixem-me desfrutar desta semana".
  rumours:
    - {kind: move, person: Tomé Albergaria, club: Bayern Munich, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: [A Bola], from: Sporting CP, stage: denied, status: "off"}
    - {kind: move, person: Tomé Albergaria, club: Liverpool, window: 2024-summer, texts: [c, d, f, g], origins: [Daily Mirror], from: Sporting CP, stage: interest, status: open}

- id: west-benavent
  texts:
    - id: a
      date: 2024-08-20T19:50:00Z
      outlet: L'Équipe
      language: fr
      text: |
        L'OM discute avec Valence pour Pau Benavent

        À dix jours de la clôture du marché, l'Olympique de Marseille cherche encore un latéral gauche. Selon nos informations, les dirigeants phocéens ont entamé des discussions avec le Valence CF pour Pau Benavent (22 ans), international Espoirs espagnol sous contrat jusqu'en 2027.

        Le joueur, titulaire à trente reprises en Liga la saison passée, n'est pas insensible au projet, mais il ne demandera pas à quitter son club formateur. Les Marseillais misent sur les difficultés financières des Espagnols, contraints de vendre chaque été, et n'ont pas encore formulé d'offre.

        Très offensif, doté d'un gros volume de course, Benavent a délivré six passes décisives en 2023-2024. Il correspond au profil réclamé par le staff, qui demande à ses latéraux de venir à l'intérieur du jeu à la relance.
    - id: b
      date: 2024-08-21T07:40:00Z
      outlet: Superdeporte
      language: es
      text: |
        Alarma desde Francia: el Marsella negocia por Benavent

        Lo que faltaba. A diez días del cierre, L'Équipe asegura que el Olympique de Marsella ha iniciado conversaciones con el Valencia CF por Pau Benavent. El prestigioso diario galo matiza que aún no hay oferta y que el de Alzira no va a forzar, pero subraya que en el Vélodrome confían en la necesidad de ingresos de Meriton.

        La noticia cayó anoche como un jarro de agua fría entre una afición cansada de ver marchar a sus canteranos. Benavent lleva en Paterna desde benjamines, tiene contrato hasta 2027 y es el único lateral zurdo sano de la plantilla.

        El equipo se entrena esta mañana a puerta cerrada para preparar la visita del viernes a Balaídos. El técnico comparecerá mañana y, con toda seguridad, tendrá que responder por el asunto.
    - id: c
      date: 2024-08-24T12:15:00Z
      outlet: Fabrizio Romano
      language: en
      text: |
        🔵⚪️ EXCL: Olympique Marseille have sent official bid to Valencia for Pau Benavent, €9m plus €2m add-ons. No answer yet, clubs in direct contact. 🇪🇸
    - id: d
      date: 2024-08-24T14:30:00Z
      outlet: Foot01
      language: fr
      text: |
        OM : 9 ME sur la table, Valence va craquer

        Marseille ne plaisante plus. Quatre jours après les révélations de L'Équipe, le club olympien est passé à l'action pour Pau Benavent. Fabrizio Romano annonce ce samedi qu'une offre de 9 millions d'euros, assortie de 2 millions de bonus, a été envoyée à Valence. Le journaliste italien précise que les Espagnols n'ont pas encore répondu, mais on voit mal comment un club aussi endetté pourrait dire non.

        Sur les réseaux sociaux, les supporters marseillais considèrent déjà l'affaire comme réglée. « Enfin un vrai latéral, je vais le chercher à Marignane moi-même », s'enflamme l'un d'eux.

        De l'autre côté des Pyrénées, l'ambiance est tout autre, et le quotidien Superdeporte parle d'une douche froide pour le public de Mestalla, déjà en guerre ouverte avec son propriétaire.
    - id: e
      date: 2024-08-27T13:20:00Z
      outlet: Tribuna Deportiva
      author: Héctor Gómez
      language: es
      text: |
        El Valencia rechaza los 9 millones del Marsella por Benavent

        Singapur ha dicho que no. Según ha podido saber Tribuna Deportiva, el Valencia CF rechazó anoche la oferta del Olympique de Marsella por Pau Benavent, esos nueve millones más dos en variables de los que informó Fabrizio Romano. El máximo accionista no baja de los 18 y los franceses ya han hecho saber que no se acercarán a esa cantidad.

        No hay que ver en ello un cambio de política: sencillamente, el presupuesto de este ejercicio está cuadrado y se cree que el lateral valdrá más dentro de un año.

        Quien sí tiene pie y medio fuera es Moussa Diakhabé. Podemos contar que la cesión del delantero al Real Zaragoza está muy avanzada, a falta de decidir qué porcentaje de la ficha asume cada club. El maliense no ha entrado en las dos primeras convocatorias.
    - id: f
      date: 2024-08-27T17:00:00Z
      outlet: Le Phocéen
      language: fr
      text: |
        Mercato OM : c'est non pour Benavent

        Il faudra trouver autre chose. D'après le journaliste Héctor Gomez, de Tribuna Deportiva, généralement très bien renseigné sur le club che, Valence a refusé lundi soir la proposition marseillaise de 9 millions d'euros pour Pau Benavent. Le propriétaire singapourien en réclamerait le double, un montant sur lequel l'OM n'a aucune intention de s'aligner, toujours selon notre confrère.

        Le feuilleton, lancé il y a une semaine par L'Équipe, semble donc toucher à sa fin. Il reste un peu plus de trois jours aux dirigeants pour dénicher un gaucher, faute de quoi le staff devra bricoler jusqu'en janvier.

        On en débat ce soir dans le Talk Show, à partir de 18 heures, avec nos consultants et vos appels. Au menu également : le bilan des deux premières journées.
    - id: g
      date: 2024-08-28T06:30:00Z
      outlet: Heraldo de Aragón
      language: es
      text: |
        Diakhabé, el ariete que se acerca al Real Zaragoza

        El último hueco de la delantera zaragocista apunta a Moussa Diakhabé. El medio valenciano Tribuna Deportiva informó ayer de que el Real Zaragoza tiene muy avanzada con el Valencia la cesión del atacante maliense, de 21 años, y de que solo resta repartir su salario. En la sede de La Romareda, como es costumbre en estas fechas, nadie abre la boca.

        Diakhabé mide 1,90, marcó catorce goles con el filial hace dos campañas y en la pasada apenas dispuso de 300 minutos en Primera, casi todos con el marcador en contra. Ocuparía ficha sub-23, lo que facilita su encaje en el límite salarial.

        El mercado se cierra el viernes a medianoche. Los aragoneses, que han arrancado la liga con buen pie, jugarán de nuevo a domicilio por las obras del estadio.
  rumours:
    - {kind: move, person: Pau Benavent, club: Marseille, window: 2024-summer, texts: [a, b, c, d, e, f], origins: ["L'Équipe", Fabrizio Romano, Héctor Gómez / Tribuna Deportiva], from: Valencia, stage: rejected, status: "off", fee: 9000000 EUR}
    - {kind: move, person: Moussa Diakhabé, club: Real Zaragoza, window: 2024-summer, texts: [e, g], origins: [Héctor Gómez / Tribuna Deportiva], from: Valencia, stage: advanced, status: open}

- id: west-itariri
  texts:
    - id: a
      date: 2025-10-14T05:30:00Z
      outlet: Sport
      author: Joaquim Piera
      language: es
      text: |
        El Barça sigue a Davi Itariri, el nuevo 'menino da Vila'

        En la dirección deportiva del FC Barcelona hay un nombre subrayado para el verano de 2026: Davi Itariri. Según ha podido saber SPORT, el club azulgrana sigue desde hace meses al mediapunta del Santos, que cumplirá 18 años en mayo, y su ojeador en Brasil lo ha visto en directo seis veces desde que subió al primer equipo.

        Los informes hablan de un zurdo con pausa, último pase y una madurez impropia de su edad. De momento se trata solo de un seguimiento: nadie ha hablado con el Peixe ni con la familia, y cualquier paso dependerá del 'fair play' financiero.

        Itariri tiene contrato hasta 2027 y una cláusula de 70 millones de euros para el extranjero. Hijo de un estibador del puerto, se formó en el fútbol sala del club, como tantos otros antes que él.
    - id: b
      date: 2025-10-14T12:45:00Z
      outlet: UOL
      language: pt
      text: |
        Barcelona monitora joia de 17 anos do Santos, diz jornal

        O meia Davi Itariri, do Santos, entrou no radar do Barcelona para a janela do meio de 2026, quando já terá completado 18 anos. A informação é do jornal catalão Sport.

        O que aconteceu

        Um observador do Barça assistiu a seis jogos do garoto, segundo a publicação. Os relatórios elogiam a visão de jogo e a maturidade do canhoto.

        Não houve contato com o clube nem com a família. O diário lembra que os espanhóis convivem com limitações financeiras impostas por La Liga.

        A multa para o exterior é de 70 milhões de euros (R$ 443 milhões). O vínculo atual, o primeiro como profissional, termina em 2027.

        Itariri tem 11 partidas e dois gols no time principal. Ele desfalcará o Peixe em novembro, quando disputa o Mundial sub-17 no Qatar.
    - id: c
      date: 2025-10-18T21:00:00Z
      outlet: The Sun
      language: en
      text: |
        BOY FROM BRAZIL Chelsea plot summer swoop for Santos wonderkid, 17, who is also wanted by Barcelona

        CHELSEA are plotting a move for Santos sensation Davi Itariri next summer.

        SunSport understands the Blues have had the playmaker watched all year and see him as the next piece of their South American project.

        Itariri, 17, cannot move to Europe until he turns 18 in May and has a whopping £61MILLION release clause.

        Spanish outlet Sport claim Barcelona are tracking him too.

        But Stamford Bridge chiefs reckon their record of handing chances to teenagers gives them the edge over the cash-strapped Catalans.

        A source said: "They have seen every minute he has played. They think he's special."

        The docker's son went viral last month after nutmegging the same defender TWICE in ten seconds.
    - id: d
      date: 2025-10-19T14:20:00Z
      outlet: Torcedores.com
      language: pt
      text: |
        Chelsea vai pagar R$ 443 milhões por Menino da Vila? Entenda

        O Santos pode estar diante de uma das maiores vendas de sua história. Segundo o tabloide inglês The Sun, o Chelsea planeja uma investida por Davi Itariri em julho de 2026 e acompanha todos os jogos do meia. Caso os Blues decidam depositar a multa, entrariam nos cofres alvinegros nada menos que R$ 443 milhões.

        Os londrinos, porém, não estão sozinhos. Como mostrou o UOL, com base em reportagem do espanhol Sport, o Barcelona também observa o camisa 41 para a mesma janela.

        Vale destacar que nenhum dos dois apresentou proposta até aqui. O dinheiro seria muito bem-vindo na Vila Belmiro, já que a dívida do clube segue nas alturas e o projeto da nova arena ainda não saiu do papel.
    - id: e
      date: 2025-10-21T09:10:00Z
      outlet: Barca Universal
      language: en
      text: |
        Barcelona face Premier League competition for Brazilian teenager – report

        Barcelona's long-standing fondness for Santos products is well documented, and last week Joaquim Piera of SPORT revealed that the club are monitoring Davi Itariri with a view to the summer of 2026.

        It now appears they have company. According to The Sun (h/t Sport Witness), Chelsea are also planning a move for the 17-year-old once he comes of age, and are confident that their finances will give them the upper hand.

        Neither side is said to have made contact with the Brazilian club, who can point to a €70 million release clause.

        For the Catalans, the question is whether another attacking midfielder is really a priority, given the queue of La Masia graduates in that position. Next month's Under-17 World Cup should give the scouts a better idea of his level.
    - id: f
      date: 2025-10-29T17:30:00Z
      outlet: Diário do Peixe
      language: pt
      text: |
        Barcelona faz primeiro contato com empresários de Davi Itariri

        O Barcelona deixou de apenas observar. O DIÁRIO DO PEIXE apurou que um representante do clube catalão se reuniu na segunda-feira, em um hotel de São Paulo, com os empresários e o pai de Davi Itariri. No encontro, foi apresentado um plano de carreira para o meia a partir de julho de 2026. Não se falou em valores, e o Santos foi avisado da conversa por cortesia.

        O interesse espanhol havia sido noticiado pelo Sport no meio do mês. Já o Chelsea, apontado pelo The Sun como outro interessado, é assunto que por enquanto ficou nos jornais ingleses.

        O garoto está com a Seleção sub-17, que faz os últimos treinos antes da estreia no Mundial, e a família decidiu não tratar do tema com ele até o fim da competição.
    - id: g
      date: 2025-10-30
      outlet: Mundo Deportivo
      language: es
      text: |
        Breves del mercado. Un emisario del Barça se vio el lunes en Sao Paulo con el padre y los agentes de Davi Itariri (17), perla del Santos, para hablar de su posible llegada el próximo verano, según el portal brasileño 'Diário do Peixe'.
  rumours:
    - {kind: move, person: Davi Itariri, club: Barcelona, window: 2026-summer, texts: [a, b, c, d, e, f, g], origins: [Joaquim Piera / Sport, Diário do Peixe], from: Santos, stage: talks, status: open}
    - {kind: move, person: Davi Itariri, club: Chelsea, window: 2026-summer, texts: [c, d, e, f], origins: [The Sun], from: Santos, stage: interest, status: open}

- id: west-etcheverri
  texts:
    - id: a
      date: 2025-06-09T13:00:00Z
      outlet: Itatiaia
      language: pt
      text: |
        Atlético negocia com o técnico argentino Ramiro Etcheverri, do Talleres

        O Atlético tem um favorito para assumir o comando do time durante a pausa do calendário. A Itatiaia apurou que a cúpula da SAF conversa desde sexta-feira (6) com Ramiro Etcheverri, de 47 anos, atualmente no Talleres, de Córdoba. Houve duas chamadas de vídeo, e o diretor de futebol alvinegro embarca nesta terça para a Argentina.

        Agrada ao Galo o histórico do treinador com atletas da base e a intensidade de suas equipes. Ele tem contrato até dezembro e trabalha com três auxiliares.

        Ainda de acordo com a apuração da reportagem, o plano B é o português Vasco Mendonça Leal, que está sem clube. O nome dele foi aprovado internamente, mas não houve procura. O elenco ganhou férias e só se reapresenta na Cidade do Galo no fim do mês.
    - id: b
      date: 2025-06-09T18:25:00Z
      outlet: La Voz del Interior
      language: es
      text: |
        Sacudón en Talleres: en Brasil aseguran que Mineiro negocia con Etcheverri

        La siesta del lunes se cortó de golpe en barrio Jardín. La radio Itatiaia, la más escuchada de Belo Horizonte, informó que Atlético Mineiro mantiene conversaciones con Ramiro Etcheverri y que su director deportivo viajará mañana a Córdoba para reunirse con el entrenador de Talleres.

        Según la emisora, ya hubo dos videollamadas y el exvolante central es el preferido de los dueños del club brasileño.

        Mundo D intentó comunicarse con el DT y con su representante, pero ninguno respondió los mensajes. Etcheverri asumió hace catorce meses, dirigió 55 partidos y tiene vínculo hasta fin de año. El plantel albiazul debe volver a las prácticas el lunes próximo en el predio Amadeo Nuccetelli.
    - id: c
      date: 2025-06-10T08:20:00Z
      outlet: Record
      language: pt
      text: |
        Mendonça Leal na lista do Atlético Mineiro

        O contingente de treinadores portugueses no Brasileirão pode voltar a crescer. Vasco Mendonça Leal é um dos nomes equacionados pelo Atlético Mineiro, noticia a rádio Itatiaia, ressalvando que o técnico, de 51 anos, surge como segunda opção e ainda não foi contactado.

        A prioridade do emblema de Belo Horizonte, segundo a mesma fonte, é o argentino Ramiro Etcheverri, do Talleres, com quem já decorrem negociações.

        Mendonça Leal está livre há mais de um ano e tem aproveitado o tempo para comentar jogos na televisão e visitar centros de treino em Inglaterra. No currículo conta com passagens por Rio Ave e Paços de Ferreira, além de três épocas no Médio Oriente, onde conquistou uma taça. Nunca trabalhou na América do Sul.
    - id: d
      date: 2025-06-12T23:40:00Z
      outlet: César Luis Merlo
      language: es
      text: |
        🚨Ramiro Etcheverri será el nuevo entrenador de Atlético Mineiro. Hay acuerdo total con el DT y con Talleres, que lo libera. Contrato hasta diciembre de 2026. Viaja el sábado a Belo Horizonte. #TratoHecho
    - id: e
      date: 2025-06-13T02:15:00Z
      outlet: No Ataque
      language: pt
      text: |
        Atlético acerta com Etcheverri, crava jornalista argentino

        A busca do Atlético por um treinador chegou ao fim, ao menos segundo César Luis Merlo. O jornalista argentino, especializado em mercado, publicou na noite desta quinta-feira (12/6) que Ramiro Etcheverri fechou com o Galo até dezembro de 2026 e que o Talleres concordou em liberá-lo. A chegada a Belo Horizonte estaria prevista para sábado.

        As conversas foram reveladas na segunda-feira pela Rádio Itatiaia. O No Ataque procurou a assessoria alvinegra, que disse não comentar negociações.

        Ex-volante de carreira modesta, Etcheverri começou como técnico na segunda divisão de seu país e ficou conhecido por gravar todos os treinos com drones que ele mesmo pilota. Costuma armar suas equipes com três zagueiros e alas bem adiantados. No Talleres, teve 58% de aproveitamento.
    - id: f
      date: 2025-06-15T15:00:00Z
      outlet: Atlético Mineiro
      language: pt
      text: |
        Ramiro Etcheverri é o novo técnico do Galo

        O Atlético informa que Ramiro Etcheverri assinou neste domingo contrato para comandar a equipe profissional até dezembro de 2026. O argentino, de 47 anos, vem do Talleres e já conheceu as instalações da Cidade do Galo. A entrevista de apresentação será na terça-feira, às 12h, na Arena MRV, com transmissão da GaloTV.
    - id: g
      date: 2025-06-15T17:30:00Z
      outlet: Cadena 3
      language: es
      text: |
        Mineiro oficializó a Etcheverri y Talleres ya piensa en el sucesor

        Atlético Mineiro anunció este domingo en sus redes la contratación de Ramiro Etcheverri, quien dejó Talleres tras catorce meses y firmó hasta diciembre de 2026. El desenlace había sido anticipado el jueves por el periodista César Luis Merlo.

        En la "T" no pierden tiempo. Cadena 3 pudo saber que el principal candidato para reemplazarlo es Leandro Bertoglia, actual entrenador de Defensa y Justicia, aunque la dirigencia todavía no levantó el teléfono y recién lo haría a mitad de semana.

        Bertoglia, de 42 años, es cordobés de Villa María y trabajó tres temporadas en las inferiores albiazules. Hasta que haya una definición, la pretemporada quedará a cargo del cuerpo técnico de la Reserva. El Clausura comienza el segundo fin de semana de julio.
  rumours:
    - {kind: move, person: Ramiro Etcheverri, club: Atlético Mineiro, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [Itatiaia, César Luis Merlo, Atlético Mineiro], from: Talleres, stage: done, status: done}
    - {kind: move, person: Vasco Mendonça Leal, club: Atlético Mineiro, window: 2025-summer, texts: [a, c], origins: [Itatiaia], stage: interest, status: open}
    - {kind: move, person: Leandro Bertoglia, club: Talleres, window: 2025-summer, texts: [g], origins: [Cadena 3], from: Defensa y Justicia, stage: interest, status: open}

- id: west-mbarga
  texts:
    - id: a
      date: 2025-08-18T04:10:00Z
      outlet: ESPN México
      language: es
      text: |
        América ofrece 7 millones de dólares por Loïc Mbarga-Delmas, del Toulouse

        El América quiere cerrar su plantel con un refuerzo de la Ligue 1. Fuentes revelaron a ESPN que las Águilas presentaron una oferta de siete millones de dólares al Toulouse por el extremo francocamerunés Loïc Mbarga-Delmas, de 26 años, y que esperan respuesta en el transcurso de la semana.

        En Coapa lo tenían visto desde el invierno, pero hasta ahora no contaban con una plaza de no formado en México. El cuerpo técnico pidió a un jugador de desborde que pueda ocupar las dos bandas.

        Mbarga-Delmas registró ocho goles y cinco asistencias la campaña anterior y tiene contrato hasta 2027. De acuerdo con las mismas fuentes, ya preguntó a compatriotas que pasaron por la Liga MX cómo se vive en el país. Los registros para el Apertura 2025 cierran en septiembre.
    - id: b
      date: 2025-08-18T09:35:00Z
      outlet: LesViolets.com
      language: fr
      text: |
        Mercato : une offre mexicaine pour Mbarga-Delmas ?

        Voilà une destination que personne n'avait vue venir. Selon l'antenne mexicaine d'ESPN, le Club América a proposé 7 millions de dollars, soit environ 6 millions d'euros, au TFC pour Loïc Mbarga-Delmas. Le géant de Mexico attendrait une réponse dans la semaine, et l'ailier se serait déjà renseigné sur la vie sur place.

        Arrivé de Rodez en 2022 contre 800 000 euros, « LMD » sort de sa meilleure saison en violet, avec huit buts. Il lui reste deux ans de contrat, ce qui est généralement le moment que choisit la direction toulousaine pour vendre.

        Samedi, pour la reprise du championnat, il n'est entré qu'à la 70e minute. Son entraîneur avait alors évoqué un simple choix tactique. Nous n'avons pas pu vérifier l'information pour l'instant.
    - id: c
      date: 2025-08-22T17:20:00Z
      outlet: La Dépêche du Midi
      language: fr
      text: |
        TFC : accord trouvé avec l'América, Mbarga-Delmas s'envole pour Mexico

        Loïc Mbarga-Delmas a vidé son casier ce vendredi matin. Selon nos informations, le Toulouse FC et le Club América se sont entendus sur un transfert de 7,5 millions d'euros, après une seconde offre parvenue mercredi. Le joueur, d'accord sur un bail de quatre ans, décollera samedi de Blagnac et passera sa visite médicale lundi.

        L'Aveyronnais d'adoption a salué un à un les salariés du club avant de déjeuner une dernière fois avec ses partenaires. Il ne figurera évidemment pas dans le groupe pour la rencontre de dimanche au Stadium.

        Pour lui succéder, la cellule de recrutement apprécie le Norvégien Sindre Haukeland, 20 ans, auteur de neuf buts avec Tromsø depuis le printemps. Aucune démarche n'a toutefois été entreprise pour le moment.
    - id: d
      date: 2025-08-22T20:00:00Z
      outlet: América Monumental
      language: es
      text: |
        ¡Habemus bombazo! En Francia dan por cerrado a Mbarga-Delmas

        Se acabó la espera, americanistas. El diario La Dépêche du Midi, el más importante de Toulouse, reporta que el América alcanzó un acuerdo por Loïc Mbarga-Delmas a cambio de 7.5 millones de euros, casi 8.8 millones de dólares. Es decir, la directiva tuvo que mejorar la propuesta que ESPN había destapado el lunes.

        Según el rotativo, el atacante ya se despidió de sus compañeros, vuela mañana a la Ciudad de México y el lunes presentará los exámenes médicos antes de firmar por cuatro años.

        ¿Cuándo debutaría? Deberá salir del país para recoger su visa de trabajo, por lo que lo más realista es verlo después de la Fecha FIFA, justo a tiempo para el Clásico Nacional. Un grupo de aficionados ya organiza el recibimiento en la Terminal 1.
    - id: e
      date: 2025-08-27T01:45:00Z
      outlet: TUDN
      author: Gibrán Araige
      language: es
      text: |
        Se cae el fichaje de Mbarga-Delmas con América

        Loïc Mbarga-Delmas no será jugador del América. TUDN pudo confirmar que el club dio marcha atrás este martes, luego de que los exámenes médicos revelaran un desgaste en el cartílago de la rodilla izquierda. Se pidió una segunda opinión a un especialista externo y el diagnóstico fue el mismo.

        La directiva azulcrema notificó su decisión al Toulouse por la tarde y considera el caso cerrado. El francés, que el domingo fue recibido con mariachi en el aeropuerto, tomará un vuelo de regreso el miércoles sin haber pisado la cancha de Coapa.

        En su entorno hay molestia, pues sostienen que juega con esa condición desde los 19 años y que nunca se ha perdido un partido por ella. Las Águilas tienen poco más de dos semanas para encontrar una alternativa.
    - id: f
      date: 2025-08-27T08:05:00Z
      outlet: RMC Sport
      language: fr
      text: |
        Accueilli par des mariachis, recalé à la visite médicale : le transfert de Mbarga-Delmas capote

        Près de 19 000 kilomètres aller-retour pour rien. Le transfert de Loïc Mbarga-Delmas de Toulouse au Club América a été annulé, rapporte la chaîne mexicaine TUDN. Les examens auraient mis en évidence une usure du cartilage du genou gauche, ce qui a conduit les Mexicains à renoncer à une opération estimée à 7,5 millions d'euros par La Dépêche du Midi.

        Les images de son arrivée, sombrero sur la tête au milieu de centaines de supporters, avaient fait le tour des réseaux dimanche. L'ailier de 26 ans est attendu jeudi en Haute-Garonne.

        Ce retour imprévu pourrait compliquer la fin de mercato du Téfécé qui, toujours selon le quotidien régional, s'intéresse au jeune ailier de Tromsø Sindre Haukeland.
    - id: g
      date: 2025-08-28
      outlet: Soccer South of the Border
      language: en
      text: |
        Club América land French winger

        Club América have agreed an $8.8 million deal for Toulouse winger Loic Mbarga-Delmas, according to La Dépêche du Midi. The 26-year-old is expected to sign a four-year contract once he has taken a medical in Mexico City. He scored eight goals in Ligue 1 last season and could debut after the international break.
  rumours:
    - {kind: move, person: Loïc Mbarga-Delmas, club: Club América, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [ESPN México, La Dépêche du Midi, Gibrán Araige / TUDN], from: Toulouse, stage: withdrawn, status: "off", fee: 7500000 EUR}
    - {kind: move, person: Sindre Haukeland, club: Toulouse, window: 2025-summer, texts: [c, f], origins: [La Dépêche du Midi], from: Tromsø, stage: interest, status: open}

- id: west-radovanac
  texts:
    - id: a
      date: 2026-01-14T06:20:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Milan, contatto col Benfica per Radovanac

        Il Milan cerca un centrocampista subito e ha bussato a Lisbona. Lunedì i dirigenti rossoneri hanno chiamato il Benfica per Uros Radovanac, mezzala serba di 24 anni che in via Aldo Rossi seguono dai tempi del Cukaricki. Il colloquio, a quanto risulta alla Gazzetta, è stato cordiale ma interlocutorio: il Diavolo ragiona su un prestito con diritto di riscatto, i portoghesi valutano il cartellino 25 milioni.

        Radovanac è alto un metro e 87, si inserisce bene e in stagione ha già segnato sei gol, due dei quali in Champions. Ha un contratto fino al 2029 e il passaporto ungherese grazie alla madre, dunque non occuperebbe un posto da extracomunitario.

        L'agente è atteso a Milano nei prossimi giorni. C'è tempo fino al 2 febbraio, ma l'allenatore spera di non dover aspettare l'ultima settimana.
    - id: b
      date: 2026-01-14T10:15:00Z
      outlet: Glorioso 1904
      language: pt
      text: |
        Milan já ligou para a Luz por causa de Radovanac

        Uros Radovanac está a agitar o mercado em Itália. A edição desta quarta-feira da Gazzetta dello Sport revela que o Milan contactou o Benfica no início da semana para tentar levar o médio já em janeiro, por empréstimo com opção de compra.

        O jornal transalpino escreve que as águias avaliam o sérvio em 25 milhões de euros e que o empresário do jogador viajará em breve para Milão. A publicação recorda ainda que os rossoneri o acompanham desde que atuava em Belgrado.

        Contratado em 2024 por sete milhões, o camisola 18 leva 27 jogos e seis golos na presente temporada com o Manto Sagrado. Tem vínculo até 2029 e uma cláusula de rescisão de 80 milhões. Esta manhã treinou-se sem limitações no Seixal.
    - id: c
      date: 2026-01-19T11:00:00Z
      outlet: SempreMilan
      language: en
      text: |
        GdS: Milan in contact with Benfica over Radovanac – the formula and the obstacles

        AC Milan have spoken to Benfica about signing Uros Radovanac before the winter window shuts, a report claims.

        According to La Gazzetta dello Sport (via MilanNews), the Rossoneri would like a loan with an option to buy, whereas the Portuguese side value the Serbian at €25m. His agent has been expected in the city for several days, though no sighting has been reported.

        The midfield has looked a man short since November, and the 24-year-old would bring the height and the late runs into the box that the coaching staff have been asking for. He also holds an EU passport.

        Much may depend on Europe. Benfica still have two league-phase games to play, and are hardly likely to weaken themselves while qualification is in the balance.
    - id: d
      date: 2026-01-24T07:00:00Z
      outlet: Record
      language: pt
      text: |
        Benfica diz não ao Milan por Radovanac

        O Benfica recusou a saída de Uros Radovanac para o Milan neste mercado de inverno. Record sabe que a resposta foi dada na quinta-feira, de presidente para presidente, e é definitiva: a SAD não aceita empréstimos nem teria tempo para encontrar um substituto à altura a uma semana do fecho das inscrições.

        O dossiê, porém, fica apenas adiado. Apurou o nosso jornal que os italianos tencionam voltar à carga no verão, então para uma compra a título definitivo, e que o sérvio continuará a ser observado até ao final da época.

        O médio reagiu com profissionalismo e deve manter a titularidade amanhã. Desde que chegou à Luz, falhou apenas três encontros, todos por castigo, e é o elemento do plantel com mais quilómetros percorridos na Liga dos Campeões.
    - id: e
      date: 2026-01-24T10:40:00Z
      outlet: MilanNews
      language: it
      text: |
        Dal Portogallo: no del Benfica per Radovanac, il Milan ci riproverà in estate

        Si chiude la porta per Uros Radovanac, almeno in questa sessione. Lo scrive stamattina Record: il Benfica ha respinto la richiesta del Milan per gennaio, perché non intende privarsi di un titolare in prestito e a pochi giorni dal gong. La comunicazione sarebbe arrivata giovedì, direttamente ai vertici del club.

        Secondo il quotidiano lusitano, però, i rossoneri hanno in programma un nuovo tentativo a giugno, stavolta per un acquisto a titolo definitivo, e continueranno a far seguire il serbo dai propri osservatori.

        La trattativa era stata svelata dieci giorni fa dalla Gazzetta dello Sport. A questo punto non è escluso che il reparto resti così com'è, con un ragazzo di Milan Futuro aggregato stabilmente alla prima squadra.
    - id: f
      date: 2026-01-25T09:30:00Z
      outlet: Bola na Rede
      language: pt
      text: |
        Radovanac: Milan leva nega e aponta ao verão

        O Benfica recusou a saída de Uros Radovanac para o Milan neste mercado de inverno. A resposta foi dada na quinta-feira, de presidente para presidente, e é definitiva: a SAD não aceita empréstimos nem teria tempo para encontrar um substituto à altura a uma semana do fecho das inscrições.

        O dossiê, porém, fica apenas adiado. Os italianos tencionam voltar à carga no verão, então para uma compra a título definitivo, e o sérvio continuará a ser observado até ao final da época.

        Desde que chegou à Luz, o médio falhou apenas três encontros, todos por castigo, e é o elemento do plantel com mais quilómetros percorridos na Liga dos Campeões. Segue toda a atualidade do mercado no nosso site.
  rumours:
    - {kind: move, person: Uros Radovanac, club: AC Milan, window: 2026-winter, texts: [a, b, c, d, e, f], origins: [La Gazzetta dello Sport, Record], from: Benfica, stage: rejected, status: "off"}
    - {kind: move, person: Uros Radovanac, club: AC Milan, window: 2026-summer, texts: [d, e, f], origins: [Record], from: Benfica, stage: interest, status: open}

- id: west-rauber
  texts:
    - id: a
      date: 2023-01-09T17:30:00Z
      outlet: kicker
      language: de
      text: |
        Werder beschäftigt sich mit Brasilianer Rauber

        Auf der Suche nach einem Sechser ist Werder Bremen in Südamerika fündig geworden. Nach kicker-Informationen steht Matheus Rauber von Athletico Paranaense auf der Liste des Aufsteigers, und zwar schon für die laufende Transferperiode. Ein Bremer Scout hatte den 23-Jährigen im Herbst mehrfach vor Ort beobachtet.

        Rauber stammt aus Blumenau, hat Vorfahren aus dem Hunsrück und besitzt neben dem brasilianischen auch den deutschen Pass. In der vergangenen Saison bestritt der zweikampfstarke Rechtsfuß 41 Pflichtspiele, sein Vertrag läuft bis Ende 2024.

        Kontakt zum Klub aus Curitiba gibt es bislang nicht. Das hat einen einfachen Grund: Die Hanseaten müssen weiter auf jeden Euro achten und wollen zunächst intern klären, was überhaupt darstellbar ist. Athletico gilt in der Branche als äußerst zäher Verhandlungspartner.
    - id: b
      date: 2023-01-10T12:10:00Z
      outlet: UmDois Esportes
      language: pt
      text: |
        Volante do Athletico entra na mira do Werder Bremen, diz revista alemã

        O volante Matheus Rauber, titular do Athletico na campanha da última Libertadores, desperta o interesse do Werder Bremen. A informação foi publicada na segunda-feira (9) pela tradicional revista Kicker, segundo a qual os alemães mandaram um olheiro a Curitiba e pensam no jogador ainda para janeiro.

        A reportagem pondera que o clube, recém-promovido à Bundesliga, tem pouco dinheiro e ainda não procurou o Furacão. Conta a favor do catarinense, de 23 anos, o passaporte alemão.

        Rauber chegou ao CT do Caju em 2016, vindo do Metropolitano, e soma 88 partidas pelo time principal. O contrato termina em dezembro de 2024. Ele participa normalmente da pré-temporada e deve ser poupado nas primeiras rodadas do Campeonato Paranaense, assim como os demais titulares.
    - id: c
      date: 2023-01-11T08:45:00Z
      outlet: DeichStube
      language: de
      text: |
        Werder-Gerücht um Matheus Rauber: Das ist der Mann aus Blumenau

        Bremen – Ein Brasilianer mit deutschem Pass für den SV Werder Bremen? Das hat am Osterdeich durchaus Tradition. Laut „kicker“ haben die Grün-Weißen ein Auge auf Matheus Rauber von Athletico Paranaense geworfen, eine Anfrage soll es aber noch nicht geben. In Brasilien hat unter anderem das Portal „UmDois Esportes“ die Meldung aufgegriffen, ohne Neues beizutragen.

        Was für ein Typ ist der 23-Jährige? Rauber räumt vor der Abwehr auf, spielt selten spektakulär und sah in der vergangenen Saison stolze 14 Gelbe Karten. Deutsch spricht er nach eigener Aussage „nur mit der Oma und nur übers Essen“.

        Sein Marktwert wird auf drei Millionen Euro geschätzt. Die Werder-Verantwortlichen wollten sich am Rande des Trainingslagers in Murcia wie üblich nicht zu Namen äußern.
    - id: d
      date: 2023-01-18T20:30:00Z
      outlet: Bahia Notícias
      language: pt
      text: |
        Bahia consulta o Athletico por Matheus Rauber; zagueiro pede para sair

        O Bahia fez uma consulta ao Athletico-PR pelo volante Matheus Rauber, apurou o Bahia Notícias. O Esquadrão quis saber preço e condições de pagamento, e ouviu que os paranaenses só conversam a partir de R$ 20 milhões. Ainda não houve proposta.

        O atleta de 23 anos também está na mira do Werder Bremen, de acordo com a revista alemã Kicker.

        Enquanto busca reforços, o Tricolor pode ter uma baixa. Segundo informações obtidas pela reportagem, o zagueiro Ednaldo Cerqueira, de 30 anos, comunicou à diretoria que deseja deixar o clube neste mês, depois de ficar fora da lista de relacionados nos dois primeiros jogos do Baianão. O defensor, que disputou 24 partidas na campanha do acesso, ainda não tem destino definido e segue treinando na Cidade Tricolor.
    - id: e
      date: 2023-01-19T13:00:00Z
      outlet: ecbahia.com
      language: pt
      text: |
        Mercado tricolor: volante consultado e defensor de saída

        O Bahia procurou o Athletico Paranaense para se informar sobre Matheus Rauber, conforme publicou o site Bahia Notícias na noite de quarta-feira. A pedida seria de R$ 20 milhões, o que faria dele uma das contratações mais caras da história do futebol nordestino. Por ora, diz o portal, tudo não passou de uma consulta.

        Primeiro volante de muita marcação, Rauber fez 41 jogos em 2022 e liderou sua equipe em desarmes no Brasileirão.

        A mesma matéria informa que Ednaldo Cerqueira pediu para deixar o Bahia, insatisfeito com a falta de espaço neste início de ano. O zagueiro foi contratado em 2021 e marcou três gols com a camisa azul, vermelha e branca. O elenco volta a treinar na tarde desta quinta, de olho na estreia na Copa do Nordeste.
    - id: f
      date: 2023-01-20T09:15:00Z
      outlet: Transfermarkt
      language: de
      text: |
        Konkurrenz für Werder: Auch Bahia fragt wegen Rauber an

        Der vom „kicker“ mit Werder Bremen in Verbindung gebrachte Matheus Rauber hat einen weiteren Interessenten. Wie „Bahia Notícias“ berichtet, hat sich Erstliga-Rückkehrer EC Bahia bei Athletico Paranaense nach dem defensiven Mittelfeldspieler erkundigt. Dem Portal zufolge fordert sein Arbeitgeber mindestens 20 Millionen Real, umgerechnet rund 3,6 Millionen Euro. Ein Angebot liege nicht vor.

        Finanziell dürften die Nordostbrasilianer die besseren Karten haben, seit die Mitglieder im Dezember dem Einstieg der City Football Group zugestimmt haben. Zudem bleibt ihnen mehr Zeit: In Brasilien ist das Transferfenster bis Anfang April geöffnet, in Deutschland nur noch bis zum 31. Januar.

        Der 23-Jährige durchlief die Akademie von Athletico und kommt für die Profis auf 88 Einsätze, in denen ihm zwei Tore gelangen.
    - id: g
      date: 2023-01-27
      outlet: Furacao.com
      language: pt
      text: |
        Giro rubro-negro: alvo do Werder Bremen, segundo a Kicker, e consultado pelo Bahia, de acordo com o Bahia Notícias, Matheus Rauber foi relacionado pela primeira vez no ano e deve começar jogando no fim de semana.
  rumours:
    - {kind: move, person: Matheus Rauber, club: Werder Bremen, window: 2023-winter, texts: [a, b, c, d, f, g], origins: [kicker], from: Athletico Paranaense, stage: interest, status: open}
    - {kind: move, person: Matheus Rauber, club: Bahia, window: 2023-winter, texts: [d, e, f, g], origins: [Bahia Notícias], from: Athletico Paranaense, stage: talks, status: open}
    - {kind: exit, person: Ednaldo Cerqueira, club: Bahia, window: 2023-winter, texts: [d, e], origins: [Bahia Notícias], stage: interest, status: open}

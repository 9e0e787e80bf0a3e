- id: valadares
  texts:
    - id: a
      date: 2024-07-08T06:40:00Z
      outlet: O Jogo
      language: pt
      text: |
        Submarino Amarelo emerge por Dinis Valadares

        O Villarreal já contactou o Braga para conhecer as condições de uma transferência de Dinis Valadares, apurou O JOGO. O extremo, de 22 anos, foi observado ao vivo em quatro ocasiões na segunda volta e convenceu o departamento de prospeção dos espanhóis, que procuram um canhoto para o corredor direito.

        Os arsenalistas não têm pressa. O jogador está vinculado até 2027, com uma cláusula de rescisão de 35 milhões de euros, e vem da melhor época da carreira, com nove golos e sete assistências. Natural de Fafe, chegou à Cidade Desportiva com 13 anos e rodou uma temporada no Moreirense antes de se fixar no plantel principal. Ontem trabalhou sem limitações.
    - id: b
      date: 2024-07-08T11:15:00Z
      outlet: Fichajes.net
      language: es
      text: |
        El Villarreal pesca en Portugal

        El conjunto groguet sigue buscando desborde para sus bandas y ha puesto los ojos en la liga lusa. Según publica este lunes el diario O Jogo, el Villarreal se ha puesto en contacto con el Sporting de Braga para preguntar por Dinis Valadares, extremo zurdo de 22 años que firmó nueve goles el curso pasado. No será una operación sencilla: le quedan tres años de contrato y los portugueses tienen bien ganada su fama de negociadores duros.
    - id: c
      date: 2024-07-13T20:30:00Z
      outlet: Express & Star
      language: en
      text: |
        Wolves keeping tabs on Braga wide man

        Wolves have Braga winger Dinis Valadares on a list of attacking options for this summer, the Express & Star understands. The 22-year-old is admired by the recruitment staff at Molineux, although no approach has been made and the club must raise money before they can spend it.

        Valadares can play on either flank and has won eight caps for Portugal's under-21s. The squad return from their training camp on Thursday.
    - id: d
      date: 2024-07-17T21:50:00Z
      outlet: El Periódico Mediterráneo
      language: es
      text: |
        El Villarreal pone 14 millones sobre la mesa por Valadares

        El Submarino ha pasado a la acción. Según ha podido saber Mediterráneo, el club envió el martes al Braga una oferta de 14 millones de euros por Dinis Valadares, la prioridad del cuerpo técnico para el costado derecho. En Miralcamp esperan respuesta antes del fin de semana y son moderadamente optimistas.

        En paralelo avanza la operación salida. El Leganés negocia con los amarillos la cesión del canterano Pau Escrihuela, mediapunta de 20 años que destacó con el filial y al que el club quiere ver con minutos en Primera.
    - id: e
      date: 2024-07-23T22:05:00Z
      outlet: Record
      language: pt
      text: |
        Valadares rende 16 milhões

        Está fechado. Sp. Braga e Villarreal chegaram ontem a acordo para a transferência de Dinis Valadares por 16 milhões de euros, aos quais podem somar-se mais dois por objetivos, sabe Record. O extremo, que também já se entendeu com os espanhóis, despediu-se dos companheiros e viaja amanhã para realizar exames médicos. Os guerreiros do Minho guardam 10 por cento de uma mais-valia futura.
    - id: f
      date: 2024-07-24T08:20:00Z
      outlet: Molineux News
      language: en
      text: |
        Wolves target set for La Liga after £13.5m agreement

        It looks as though Wolves can cross one name off their list. Dinis Valadares is flying out for a medical with Villarreal, who have agreed a €16m (£13.5m) fee with Braga, according to Record, as relayed by Sport Witness.

        The Express & Star reported earlier this month that the Old Gold were monitoring the winger. Supporters who have watched a quiet window drift by will hope there is better news around the corner.
    - id: g
      date: 2024-07-26T10:00:00Z
      outlet: Villarreal CF
      language: es
      text: |
        ¡Bienvenido, Dinis Valadares!

        El Villarreal CF y el SC Braga han alcanzado un acuerdo para el traspaso de Dinis Valadares, que ha firmado como jugador amarillo hasta junio de 2029. El internacional sub-21 portugués destaca por su velocidad, su uno contra uno y su golpeo desde fuera del área. Esta misma tarde completará su primer entrenamiento en la Ciudad Deportiva José Manuel Llaneza. Benvingut, Dinis!
  rumours:
    - {kind: move, person: Dinis Valadares, club: Villarreal, window: 2024-summer, texts: [a, b, d, e, f, g], origins: [O Jogo, El Periódico Mediterráneo, Record, Villarreal CF], from: Braga, stage: done, status: done, fee: 16000000 EUR}
    - {kind: move, person: Dinis Valadares, club: Wolverhampton Wanderers, window: 2024-summer, texts: [c, f], origins: [Express & Star], from: Braga, stage: interest, status: elsewhere}
    - {kind: move, person: Pau Escrihuela, club: Leganés, window: 2024-summer, texts: [d], origins: [El Periódico Mediterráneo], from: Villarreal, stage: talks, status: open}

- id: brandao
  texts:
    - id: a
      date: 2025-07-14T17:35:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Monaco dégaine pour un crack de Palmeiras

        L'AS Monaco regarde de nouveau vers le Brésil. Selon nos informations, le club de la Principauté a transmis ce week-end une offre de 17 M€ à Palmeiras pour Kauê Brandão. Âgé de 19 ans, ce milieu relayeur gaucher s'est installé dans le onze du Verdão au printemps et impressionne par sa capacité à ressortir le ballon sous pression.

        Sous contrat jusqu'en décembre 2028, le natif d'Osasco avait été élu meilleur joueur de la Copinha l'an dernier. Les dirigeants asémistes attendent une réponse dans les prochains jours.
    - id: b
      date: 2025-07-14T21:10:00Z
      outlet: Nosso Palestra
      language: pt
      text: |
        Monaco faz proposta por Cria da Academia, diz site francês

        Mais uma joia do Palmeiras entrou na mira da Europa. De acordo com o jornalista Santi Aouna, do Foot Mercato, o Monaco ofereceu 17 milhões de euros (cerca de R$ 110 milhões) pelo meio-campista Kauê Brandão. O Verdão detém 80% dos direitos econômicos do garoto, que soma 24 partidas e três gols como profissional. Procurado, o clube não comentou. O elenco volta a treinar na manhã desta terça-feira.
    - id: c
      date: 2025-07-17T15:02:00Z
      outlet: ge
      language: pt
      text: |
        Palmeiras recusa oferta do Monaco por Kauê Brandão

        O Palmeiras disse não à proposta de 17 milhões de euros do Monaco por Kauê Brandão. O ge apurou que a resposta foi enviada na noite de quarta-feira e que a diretoria sequer apresentou contraproposta. A avaliação interna é de que não haveria tempo para repor a perda antes das oitavas de final da Libertadores.

        A multa rescisória para o exterior é de 80 milhões de euros. No clube desde o sub-11, o meia ganhou espaço em abril e foi titular nos últimos nove jogos.

        Quem pode mudar de ares é o zagueiro Heitor Sampaio Neto. Sem atuar desde maio, ele interessa ao Fortaleza, que abriu conversas com o Alviverde por um empréstimo nesta janela.
    - id: d
      date: 2025-07-18T07:45:00Z
      outlet: MadeInMonegasque
      language: fr
      text: |
        Mercato : Palmeiras ferme la porte pour Brandão

        Premier essai manqué pour l'ASM. D'après Globo Esporte, Palmeiras a repoussé les 17 millions d'euros proposés par Monaco pour Kauê Brandão, sans même formuler de contre-proposition. Le club de São Paulo ne veut pas s'affaiblir avant la phase finale de la Copa Libertadores et se sait protégé par une clause libératoire de 80 millions. Un coup dur pour les Rouge et Blanc, dont le championnat reprend dans un mois.
    - id: e
      date: 2025-07-21T16:20:00Z
      outlet: Ruhr Nachrichten
      language: de
      text: |
        BVB beobachtet Brasilien-Talent Kaue Brandao

        Borussia Dortmund beschäftigt sich nach Informationen der Ruhr Nachrichten mit Kaue Brandao von Palmeiras Sao Paulo. Der 19-jährige Achter steht auf der Liste der Kandidaten, mit denen die Schwarzgelben ihr Mittelfeld noch in diesem Sommer verstärken könnten. Zweimal saß zuletzt ein Scout auf der Tribüne, Gespräche gab es bislang nicht.

        Billig würde es kaum: Die AS Monaco ist laut dem brasilianischen Portal Globo Esporte gerade erst mit einem Angebot über 17 Millionen Euro abgeblitzt.
    - id: f
      date: 2025-07-22
      outlet: Lance!
      language: pt
      text: |
        Vaivém: o Borussia Dortmund monitora Kauê Brandão, meia do Palmeiras, segundo o jornal alemão Ruhr Nachrichten.
    - id: g
      date: 2025-07-23T09:00:00Z
      outlet: Planète Mercato
      language: fr
      text: |
        Monaco : 17 M€ pour une pépite brésilienne !

        Le Rocher s'active. À en croire Foot Mercato, l'AS Monaco aurait formulé une offre de 17 millions d'euros pour s'attacher les services de Kauê Brandão, le jeune milieu de Palmeiras. Gaucher, élégant, déjà titulaire à 19 ans, il coche toutes les cases du projet monégasque. Reste à savoir ce qu'en pensera son club formateur. Affaire à suivre.
  rumours:
    - {kind: move, person: Kauê Brandão, club: Monaco, window: 2025-summer, texts: [a, b, c, d, e, g], origins: [Santi Aouna / Foot Mercato, ge], from: Palmeiras, stage: rejected, status: "off", fee: 17000000 EUR}
    - {kind: move, person: Kauê Brandão, club: Borussia Dortmund, window: 2025-summer, texts: [e, f], origins: [Ruhr Nachrichten], from: Palmeiras, stage: interest, status: open}
    - {kind: move, person: Heitor Sampaio Neto, club: Fortaleza, window: 2025-summer, texts: [c], origins: [ge], from: Palmeiras, stage: talks, status: open}

- id: delannoy
  texts:
    - id: a
      date: 2024-03-12T18:05:00Z
      outlet: La Voix du Nord
      language: fr
      text: |
        RC Lens : l'Atlético de Madrid a un œil sur Maxence Delannoy

        Il y avait un visiteur attentif samedi soir dans les travées de Bollaert. Selon nos informations, un recruteur de l'Atlético de Madrid s'est déplacé pour la troisième fois depuis janvier afin de superviser Maxence Delannoy. Les Colchoneros veulent rajeunir leur charnière l'été prochain et le défenseur de 23 ans figure parmi les profils retenus.

        Formé à la Gaillette, passé par un prêt à Dunkerque, le Béthunois n'a manqué que deux matchs cette saison. Son contrat court jusqu'en juin 2025.
    - id: b
      date: 2024-03-13T09:30:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        Delannoy, otro nombre para el casting de centrales del Atlético

        La lista no deja de crecer. El diario francés 'La Voix du Nord' asegura que el Atlético de Madrid ha seguido en directo hasta tres veces a Maxence Delannoy, zaguero del Lens, con vistas al próximo verano. Mide 1,89, es diestro y está acostumbrado a jugar en línea de tres, algo que se valora mucho en el Metropolitano. Acaba contrato en 2025, lo que abarataría su precio.
    - id: c
      date: 2024-03-14T12:00:00Z
      outlet: Into the Calderón
      language: en
      text: |
        Atlético linked with Lens centre-back Maxence Delannoy

        Another day, another defender. Mundo Deportivo, picking up a story from La Voix du Nord, say Atlético Madrid scouts have made three trips to watch Maxence Delannoy of Lens ahead of the summer window. The 23-year-old wins a lot of headers and rarely gets booked, and the second of those habits can presumably be coached out of him. File this one under "early days".
    - id: d
      date: 2024-03-15T16:45:00Z
      outlet: El Gol Digital
      language: es
      text: |
        Bombazo en el Metropolitano: el nuevo jefe de la defensa, a un paso

        El Atlético de Madrid tendría muy cerca su primer fichaje del verano. Se trata de Maxence Delannoy, el muro del Lens, que según La Voix du Nord ha enamorado a los ojeadores rojiblancos. Todo apunta a que el francés vestirá de colchonero en julio, y la afición ya se frota las manos con un central al que algunos comparan con el mejor Godín.
    - id: e
      date: 2024-04-03T19:25:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Lens proche de prolonger Delannoy

        Le RC Lens touche au but avec Maxence Delannoy. Entamées à l'automne, les discussions pour une prolongation se sont accélérées pendant la trêve internationale et il ne reste que des détails à régler, a-t-on appris mercredi. Le défenseur central, qui entrera dans le top 5 des salaires du vestiaire, devrait s'engager jusqu'en 2028. Le club artésien a par ailleurs transmis une offre de prolongation d'un an à son gardien remplaçant, Yoann Kerbrat (34 ans), qui n'a pas encore répondu.
    - id: f
      date: 2024-04-09T15:00:00Z
      outlet: RC Lens
      language: fr
      text: |
        Maxence Delannoy, Sang et Or jusqu'en 2028

        Le Racing est heureux d'annoncer que Maxence Delannoy a signé ce mardi une prolongation de contrat de trois saisons. Arrivé au club à l'âge de onze ans, il compte 87 apparitions avec l'équipe première. « Mon grand-père m'emmenait en Marek quand je ne voyais même pas la pelouse. Je n'ai pas eu besoin de réfléchir longtemps », sourit le numéro 4.
    - id: g
      date: 2024-04-09T17:40:00Z
      outlet: Esto es Atleti
      language: es
      text: |
        Delannoy renueva con el Lens

        El Lens ha anunciado esta tarde la renovación de Maxence Delannoy hasta 2028. El central, al que la prensa francesa situó en marzo en la agenda del Atlético de Madrid, terminaba contrato el año que viene. "No he necesitado pensarlo mucho", ha declarado a los medios de su club, en el que ingresó con once años y con el que suma 87 partidos.
  rumours:
    - {kind: move, person: Maxence Delannoy, club: Atlético Madrid, window: 2024-summer, texts: [a, b, c, d, g], origins: [La Voix du Nord], from: Lens, stage: interest, status: "off"}
    - {kind: stay, person: Maxence Delannoy, club: Lens, window: 2024-summer, texts: [e, f, g], origins: [L'Équipe, RC Lens], stage: done, status: done}
    - {kind: stay, person: Yoann Kerbrat, club: Lens, window: 2024-summer, texts: [e], origins: [L'Équipe], stage: bid, status: open}

- id: carrapatoso
  texts:
    - id: a
      date: 2025-06-16T14:12:00Z
      outlet: Itatiaia
      language: pt
      text: |
        Atlético abre conversas com o técnico português Nuno Carrapatoso

        O Atlético-MG já tem um favorito para o comando da equipe. A Itatiaia apurou que a diretoria fez no domingo uma reunião por vídeo com Nuno Carrapatoso, de 47 anos, treinador do Famalicão. O português gostou do que ouviu e pediu informações sobre o elenco e a estrutura da Cidade do Galo.

        Ex-zagueiro de carreira modesta, ele começou como auxiliar no Paços de Ferreira e teve passagem pelo futebol do Chipre. Seus times são conhecidos pela marcação alta. Enquanto isso, os treinos seguem com a comissão permanente.
    - id: b
      date: 2025-06-16T18:30:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        Brasil: Nuno Carrapatoso apontado ao Atlético Mineiro

        Pode estar a caminho mais um treinador português para o Brasileirão. Segundo a rádio Itatiaia, Nuno Carrapatoso reuniu-se por videoconferência com os dirigentes do Atlético Mineiro e é o preferido para assumir o banco do clube de Belo Horizonte. O técnico tem mais um ano de contrato com o Famalicão, que conduziu ao sexto lugar da Liga. Os minhotos regressam ao trabalho a 30 de junho.
    - id: c
      date: 2025-06-18T10:05:00Z
      outlet: Ouest-France
      language: fr
      text: |
        FC Nantes. Un Portugais reçu pour le poste d'entraîneur

        Toujours sans entraîneur à une semaine de la reprise, le FC Nantes explore une nouvelle piste. Selon nos informations, Nuno Carrapatoso, en poste à Famalicão, a rencontré la direction nantaise mardi à Paris. L'entretien a duré près de trois heures, en français, langue qu'il a apprise enfant à Clermont-Ferrand.

        Il n'est pas seul en lice : les Canaris pensent aussi à Gaëtan Rouxel, l'actuel technicien de Rodez, qui n'a toutefois pas encore été approché.
    - id: d
      date: 2025-06-18T13:20:00Z
      outlet: Tribune Nantaise
      language: fr
      text: |
        Qui est Nuno Carrapatoso, candidat au banc du FCN ?

        Son nom ne vous dit sans doute rien. D'après Ouest-France, le coach de Famalicão a pourtant passé un entretien avec les dirigeants du FC Nantes. Adepte du 4-2-3-1 et d'un pressing très haut, il a lancé sept joueurs de moins de 21 ans en deux saisons. Il faudra faire vite, car la radio brésilienne Itatiaia l'annonce en discussions avec l'Atlético Mineiro. Le quotidien régional cite également le Ruthénois Gaëtan Rouxel parmi les options nantaises.
    - id: e
      date: 2025-06-20T22:40:00Z
      outlet: A Bola
      language: pt
      text: |
        Carrapatoso diz não ao Galo e escolhe o Nantes

        Nuno Carrapatoso vai treinar na Ligue 1. Ao que A BOLA apurou, há acordo total entre o técnico, o Nantes e o Famalicão, faltando apenas as assinaturas num contrato de duas épocas. Leva consigo três adjuntos.

        Ao início da tarde, o treinador telefonou aos responsáveis do Atlético Mineiro para agradecer e recusar o convite, apesar de o salário ser bastante superior. Pesaram razões familiares: a filha mais velha estuda em França.
    - id: f
      date: 2025-06-21T01:15:00Z
      outlet: FalaGalo
      language: pt
      text: |
        Deu ruim: Nuno Carrapatoso recusou o Galo e acertou com o Nantes, da França, informa o jornal português A Bola.
    - id: g
      date: 2025-06-23T16:00:00Z
      outlet: FC Nantes
      language: fr
      text: |
        Nuno Carrapatoso nommé entraîneur du FC Nantes

        Le FC Nantes annonce la nomination de Nuno Carrapatoso à la tête de son équipe professionnelle. Le technicien portugais de 47 ans, qui arrive en provenance du FC Famalicão, s'est engagé jusqu'en juin 2027. Il dirigera sa première séance mercredi à la Jonelière et sera présenté à la presse le lendemain. Le Club lui souhaite la bienvenue, ainsi qu'à son staff.
  rumours:
    - {kind: move, person: Nuno Carrapatoso, club: Atlético Mineiro, window: 2025-summer, texts: [a, b, d, e, f], origins: [Itatiaia, A Bola], from: Famalicão, stage: rejected, status: elsewhere}
    - {kind: move, person: Nuno Carrapatoso, club: Nantes, window: 2025-summer, texts: [c, d, e, f, g], origins: [Ouest-France, A Bola, FC Nantes], from: Famalicão, stage: done, status: done}
    - {kind: move, person: Gaëtan Rouxel, club: Nantes, window: 2025-summer, texts: [c, d], origins: [Ouest-France], from: Rodez, stage: interest, status: open}

- id: urdanpilleta
  texts:
    - id: a
      date: 2025-07-03T05:30:00Z
      outlet: El Diario Vasco
      language: es
      text: |
        El PSG llama a la puerta de Zubieta por Maialen Urdanpilleta

        La gran temporada de Maialen Urdanpilleta no ha pasado inadvertida. El Paris Saint-Germain se ha dirigido a la Real Sociedad para negociar el traspaso de la centrocampista de Azpeitia, según ha podido confirmar este periódico. La futbolista, de 23 años, tiene contrato hasta 2027 y una cláusula de 500.000 euros.

        Urdanpilleta fue la txuri-urdin con más minutos en la Liga F, marcó ocho goles y debutó en abril con la absoluta. Estos días descansa en Menorca y ha pedido a sus agentes que no la llamen hasta que haya algo concreto.
    - id: b
      date: 2025-07-03T12:48:00Z
      outlet: CulturePSG
      language: fr
      text: |
        Féminines : une milieu espagnole dans le viseur

        En quête de créativité dans l'entrejeu, le PSG a pris contact avec la Real Sociedad au sujet de Maialen Urdanpilleta, rapporte ce jeudi El Diario Vasco. La Basque de 23 ans, toute récente internationale, sort d'une saison à huit buts. Sa clause s'élève à 500 000 euros, une somme encore rare dans le football féminin. Les Parisiennes reprendront l'entraînement fin juillet à Poissy.
    - id: c
      date: 2025-07-07T15:10:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Manchester City eye Real Sociedad's Maialen Urdanpilleta

        Manchester City are considering a move for the Spain midfielder Maialen Urdanpilleta as they reshape their squad after a disappointing Women's Super League campaign, the Guardian understands. City have watched the 23-year-old since last autumn but are yet to contact Real Sociedad.

        They would be starting from behind, with El Diario Vasco reporting last week that Paris Saint-Germain had opened talks. Fees in the women's game have risen steeply, and several WSL executives expect this to be a record summer for spending.
    - id: d
      date: 2025-07-11T18:22:00Z
      outlet: Le Parisien
      language: fr
      text: |
        PSG (F) : accord trouvé pour Urdanpilleta

        Le PSG tient sa meneuse de jeu. Selon nos informations, le club de la capitale s'est entendu ce vendredi avec la Real Sociedad sur un transfert de 380 000 euros pour Maialen Urdanpilleta. D'accord sur un contrat de quatre ans, l'Espagnole passera sa visite médicale mardi.

        Dans l'autre sens, la jeune attaquante parisienne Inaya Doucouré, 19 ans, est tout près d'être prêtée pour la saison au Havre, où elle doit trouver du temps de jeu.
    - id: e
      date: 2025-07-11T20:05:00Z
      outlet: Marca
      language: es
      text: |
        Urdanpilleta pone rumbo a París

        La Liga F pierde a otra de sus figuras. El PSG y la Real Sociedad han cerrado un acuerdo por Maialen Urdanpilleta a cambio de 380.000 euros, adelanta 'Le Parisien', que fija el reconocimiento médico para el martes. Será la mayor venta en la historia de la sección femenina del club donostiarra. La guipuzcoana también gustaba al Manchester City, como contó 'The Guardian'.
    - id: f
      date: 2025-07-12
      outlet: She Kicks
      language: en
      text: |
        Transfer round-up: Spain midfielder Maialen Urdanpilleta will have a Paris Saint-Germain medical on Tuesday after Real Sociedad accepted about £330,000. (Le Parisien, via Marca)
  rumours:
    - {kind: move, person: Maialen Urdanpilleta, club: Paris Saint-Germain, window: 2025-summer, texts: [a, b, c, d, e, f], origins: [El Diario Vasco, Le Parisien], from: Real Sociedad, stage: agreed, status: open, fee: 380000 EUR}
    - {kind: move, person: Maialen Urdanpilleta, club: Manchester City, window: 2025-summer, texts: [c, e], origins: [Tom Garry / The Guardian], from: Real Sociedad, stage: interest, status: open}
    - {kind: move, person: Inaya Doucouré, club: Le Havre, window: 2025-summer, texts: [d], origins: [Le Parisien], from: Paris Saint-Germain, stage: advanced, status: open}

- id: skjelbostad
  texts:
    - id: a
      date: 2023-08-07T21:35:00Z
      outlet: Diario de Sevilla
      language: es
      text: |
        El Betis negocia por el noruego Eirik Skjelbostad

        El delantero que busca el Betis juega en Francia. La dirección deportiva verdiblanca mantiene conversaciones desde hace una semana con el Toulouse por Eirik Skjelbostad, ariete de 24 años y 1,91 de estatura que hizo trece goles en la última Ligue 1, según confirman a este diario fuentes de la negociación.

        El escollo es el de siempre, el límite salarial. En Heliópolis necesitan liberar fichas antes de inscribir a nadie y pretenden fraccionar el pago en cuatro ejercicios. Criado en el Tromsø, el nórdico llegó al sur de Francia hace dos veranos por apenas un millón.
    - id: b
      date: 2023-08-08T08:10:00Z
      outlet: LesViolets.com
      language: fr
      text: |
        Le Betis Séville discute avec le TFC pour Skjelbostad

        À cinq jours de la reprise du championnat, voilà une nouvelle dont on se serait bien passé. Le Diario de Sevilla affirme que le Betis négocie depuis une semaine avec le Téfécé pour Eirik Skjelbostad. Les Andalous, à l'étroit financièrement, voudraient payer en quatre fois. Meilleur buteur des Violets la saison passée, le Norvégien était bien présent à l'entraînement lundi.
    - id: c
      date: 2023-08-12T22:15:00Z
      outlet: ABC de Sevilla
      language: es
      text: |
        Skjelbostad, a un paso del Betis por ocho millones

        Recta final para el fichaje del nueve. Alfinaldelapalmera ha podido saber que el Betis y el Toulouse han acercado posturas en torno a un traspaso de ocho millones de euros por Eirik Skjelbostad y que sólo restan los avales bancarios. El atacante ya ha dado el visto bueno a un contrato hasta 2028. En el club confían en que pueda estar en el palco del Villamarín en el primer partido en casa.
    - id: d
      date: 2023-08-15T22:50:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Bologna, blitz per Skjelbostad: sorpasso sul Betis

        Colpo di Ferragosto del Bologna. I rossoblù hanno trovato in serata l'accordo con il Tolosa e con il giocatore per Eirik Skjelbostad: 10 milioni di euro più uno di bonus, visite mediche fissate per giovedì. Decisivo il viaggio in Francia della dirigenza, che ha approfittato dello stallo del Betis: gli spagnoli non sono riusciti a presentare le garanzie bancarie e la loro trattativa è saltata.
    - id: e
      date: 2023-08-16T06:55:00Z
      outlet: TuttoBolognaWeb
      language: it
      text: |
        Di Marzio: fatta per Skjelbostad, domani le visite

        Il Bologna ha il suo centravanti. Come riferito nella notte da Gianluca Di Marzio a Sky Sport, Eirik Skjelbostad arriverà dal Tolosa per 10 milioni più bonus ed è atteso domani all'Isokinetic. Classe 1999, mancino, fortissimo di testa, il norvegese in patria è soprannominato "il Faro". Difficile vederlo in campo già lunedì al Dall'Ara, più probabile una convocazione per la seconda giornata.
    - id: f
      date: 2023-08-16T09:30:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Bolonia le levanta el delantero al Betis

        Jarro de agua fría en Heliópolis. El fichaje de Eirik Skjelbostad por el Betis se ha roto por la falta de avales y el punta del Toulouse jugará en el Bolonia, que pagará diez millones de euros, según informa el periodista italiano Gianluca Di Marzio.

        Toca volver a empezar a dos semanas del cierre. La alternativa que más gusta a los verdiblancos, según ha sabido ESTADIO Deportivo, es el uruguayo Facundo Larrañaga, del Gil Vicente, aunque todavía no ha habido llamadas.
    - id: g
      date: 2023-08-18T11:00:00Z
      outlet: Toulouse FC
      language: fr
      text: |
        Eirik Skjelbostad rejoint Bologne

        Le Toulouse Football Club officialise ce vendredi le transfert d'Eirik Skjelbostad au Bologna FC. En deux saisons sous le maillot violet, l'attaquant norvégien aura inscrit 27 buts, participé à la remontée dans l'élite et soulevé la Coupe de France. L'ensemble du Club le remercie pour son engagement et lui souhaite une pleine réussite en Serie A. Takk for alt, Eirik !
  rumours:
    - {kind: move, person: Eirik Skjelbostad, club: Real Betis, window: 2023-summer, texts: [a, b, c, d, f], origins: [Diario de Sevilla, ABC de Sevilla, Gianluca Di Marzio / Sky Sport Italia], from: Toulouse, stage: withdrawn, status: elsewhere, fee: 8000000 EUR}
    - {kind: move, person: Eirik Skjelbostad, club: Bologna, window: 2023-summer, texts: [d, e, f, g], origins: [Gianluca Di Marzio / Sky Sport Italia, Toulouse FC], from: Toulouse, stage: done, status: done, fee: 10000000 EUR}
    - {kind: move, person: Facundo Larrañaga, club: Real Betis, window: 2023-summer, texts: [f], origins: [Estadio Deportivo], from: Gil Vicente, stage: interest, status: open}

- id: milutinac
  texts:
    - id: a
      date: 2025-01-06T07:00:00Z
      outlet: Record
      language: pt
      text: |
        Valência pergunta por Ognjen Milutinac

        Ognjen Milutinac pode ter os dias contados na Luz. Record sabe que o Valência abordou o Benfica nos últimos dias por causa do médio sérvio, que leva apenas 312 minutos esta época. As águias dão preferência a uma venda e fixaram o preço em 9 milhões de euros, de forma a recuperar o que pagaram ao Partizan há ano e meio.

        O jogador, de 23 anos, teme perder o lugar na seleção e vê com bons olhos a mudança para o clube che, que luta pela permanência em Espanha.
    - id: b
      date: 2025-01-06T10:25:00Z
      outlet: Superdeporte
      language: es
      text: |
        En Portugal colocan a Milutinac en el Valencia

        Día de Reyes con nombre nuevo. El rotativo lisboeta Record publica que el Valencia CF ha preguntado al Benfica por Ognjen Milutinac, pivote serbio de 23 años que apenas cuenta en Da Luz. El problema es el precio: los encarnados piden nueve millones, una cantidad de ciencia ficción en el Mestalla de Meriton. El entrenador lleva desde su llegada reclamando músculo para la medular.
    - id: c
      date: 2025-01-14T14:40:00Z
      outlet: Tribuna Deportiva
      author: Héctor Gómez
      language: es
      text: |
        INFO TRIBUNA | El Valencia ha enviado hoy al Benfica una oferta por Ognjen Milutinac: cesión hasta junio, asumiendo toda la ficha. Singapur no autoriza compras. El serbio aprieta para venir.
    - id: d
      date: 2025-01-15T09:15:00Z
      outlet: Glorioso 1904
      language: pt
      text: |
        Espanhóis querem levar médio do Benfica, mas só emprestado

        O Valência apresentou uma proposta de empréstimo até ao final da temporada por Ognjen Milutinac, avança o jornalista Héctor Gómez, da Tribuna Deportiva. O emblema do Mestalla dispõe-se a pagar a totalidade do vencimento do sérvio. Recorde-se que o Clube da Luz preferia uma saída em definitivo. Em 2024/25, o camisola 28 fez onze jogos de águia ao peito, apenas dois como titular.
    - id: e
      date: 2025-01-21T23:05:00Z
      outlet: A Bola
      language: pt
      text: |
        Benfica cede e empresta Milutinac

        Sem compradores à vista, a SAD encarnada aceitou emprestar Ognjen Milutinac ao Valência até 30 de junho. O acordo entre todas as partes ficou selado esta terça-feira, apurou A BOLA, e os espanhóis pagam uma taxa de cedência de 400 mil euros. O médio faz exames médicos na quinta-feira.

        A vaga não será preenchida no mercado. O Benfica vai promover Tomé Alcobia, de 18 anos, com quem já negoceia a renovação do contrato.
    - id: f
      date: 2025-01-22T08:00:00Z
      outlet: Mozzart Sport English
      language: en
      text: |
        Milutinac gets his way out of Lisbon

        Former Partizan captain Ognjen Milutinac will spend the spring in La Liga. Benfica have agreed to loan the midfielder to Valencia for a fee of €400,000, A Bola writes, with a medical scheduled for Thursday. It is hardly a comfortable landing, as the Bats are second from bottom, but he should at least play every week before Serbia's matches in March.
    - id: g
      date: 2025-01-24T12:35:00Z
      outlet: Las Provincias
      language: es
      text: |
        Oficial: Milutinac, cedido al Valencia hasta final de temporada

        El Valencia ha anunciado este viernes en un comunicado la incorporación de Ognjen Milutinac, que llega a préstamo desde el Benfica hasta el 30 de junio. Lucirá el dorsal 6. «Conozco la situación y no me asusta. De niño veía a este equipo en la Champions», ha dicho el balcánico en el vídeo de presentación difundido por el club. Si el tránsfer llega a tiempo, viajará con el grupo el domingo.
  rumours:
    - {kind: move, person: Ognjen Milutinac, club: Valencia, window: 2025-winter, texts: [a, b, c, d, e, f, g], origins: [Record, Héctor Gómez / Tribuna Deportiva, A Bola, Valencia], from: Benfica, stage: done, status: done, fee: 400000 EUR}
    - {kind: stay, person: Tomé Alcobia, club: Benfica, window: 2025-winter, texts: [e], origins: [A Bola], stage: talks, status: open}

- id: bertolotti
  texts:
    - id: a
      date: 2024-01-08T13:20:00Z
      outlet: TyC Sports
      language: es
      text: |
        Flamengo va por un ex Lanús que juega en España

        Ezequiel Bertolotti podría volver a Sudamérica, aunque no a la Argentina. Según pudo averiguar TyC Sports, Flamengo tiene al volante de Sevilla como principal apuntado para este mercado de pases y prepara un contrato por tres temporadas para tentarlo.

        El Colo, de 30 años, perdió terreno en el equipo andaluz tras un desgarro en octubre y fue titular en apenas cinco partidos. Surgido en el Granate, donde ganó el torneo de 2016, pasó después por Udinese y lleva cuatro años en LaLiga.
    - id: b
      date: 2024-01-08T15:05:00Z
      outlet: Coluna do Fla
      language: pt
      text: |
        Flamengo mira meia argentino do Sevilla, diz TV

        O Mengão pode ter mais um gringo em 2024. Segundo o canal argentino TyC Sports, o Flamengo definiu Ezequiel Bertolotti, do Sevilla, como alvo principal para o meio-campo e pretende oferecer três anos de contrato. O jogador de 30 anos atua como segundo volante ou armador e vem sendo reserva na Espanha. Nas redes sociais, a Nação já invadiu o perfil do hermano com emojis rubro-negros.
    - id: c
      date: 2024-01-09T08:45:00Z
      outlet: ElDesmarque
      language: es
      text: |
        Desde Brasil llega una posible solución para Bertolotti

        El Sevilla FC necesita aligerar masa salarial y el Flamengo podría echarle una mano. El portal Coluna do Fla, citando a TyC Sports, señala que el club carioca quiere fichar este mes a Ezequiel Bertolotti. El argentino tiene una de las cinco fichas más altas de Nervión y contrato hasta 2025. Este lunes se ejercitó con normalidad en la ciudad deportiva.
    - id: d
      date: 2024-01-09T19:30:00Z
      outlet: Urubu Interativo
      language: pt
      text: |
        Vem aí? Flamengo quer craque do Sevilla

        De acordo com a imprensa argentina, o Flamengo estaria disposto a fazer um esforço para tirar Ezequiel Bertolotti do Sevilla ainda em janeiro. Canhoto, bom de bola parada e com experiência de Liga dos Campeões, ele chegaria para ser titular. Vale lembrar que o regulamento limita o número de estrangeiros relacionados por partida. E aí, torcedor, aprovaria a contratação?
    - id: e
      date: 2024-01-11T16:10:00Z
      outlet: O Globo
      language: pt
      text: |
        Flamengo nega interesse em Bertolotti e concentra esforços em lateral

        O Flamengo não quer Ezequiel Bertolotti. Ouvida pelo GLOBO nesta quinta-feira, a cúpula do futebol negou qualquer interesse no argentino do Sevilla. "Nunca foi discutido aqui, nem por cinco minutos. Não sei de onde tiraram isso", disse um dirigente.

        A prioridade é outra. A reportagem apurou que o rubro-negro enviou ao Vitória de Guimarães uma proposta de 4 milhões de euros (R$ 21,4 milhões) pelo lateral-direito Wendel Araripe, de 24 anos, revelado pelo Ceará. Os portugueses prometeram responder até segunda-feira.
    - id: f
      date: 2024-01-11T20:00:00Z
      outlet: Zerozero
      language: pt
      text: |
        Vitória SC: Flamengo oferece quatro milhões por Wendel Araripe

        O lateral-direito Wendel Araripe é alvo de uma proposta de quatro milhões de euros do Flamengo, noticia o jornal brasileiro O Globo. Os conquistadores deverão dar uma resposta no início da próxima semana. Contratado em 2022, o defesa é totalista no campeonato e leva quatro assistências, sendo uma das figuras da boa primeira volta da equipa de Guimarães.
    - id: g
      date: 2024-01-12T09:05:00Z
      outlet: Muchodeporte
      language: es
      text: |
        El Flamengo desmiente que quiera a Bertolotti

        Poco ha durado la vía brasileña. La directiva del Flamengo ha negado en O Globo que tenga interés alguno en Ezequiel Bertolotti: "Aquí no se ha hablado de él ni cinco minutos". El centrocampista del Sevilla, ajeno al ruido, ha entrado en la convocatoria para el partido de esta noche en el Sánchez-Pizjuán, en el que los nervionenses se juegan salir de la zona baja.
  rumours:
    - {kind: move, person: Ezequiel Bertolotti, club: Flamengo, window: 2024-winter, texts: [a, b, c, d, e, g], origins: [TyC Sports], from: Sevilla, stage: denied, status: "off"}
    - {kind: move, person: Wendel Araripe, club: Flamengo, window: 2024-winter, texts: [e, f], origins: [O Globo], from: Vitória de Guimarães, stage: bid, status: open, fee: 4000000 EUR}

- id: zubillaga
  texts:
    - id: a
      date: 2023-07-18T17:15:00Z
      outlet: Le Télégramme
      language: fr
      text: |
        En Avant Guingamp. Un gardien espagnol en approche ?

        À la recherche d'un numéro un, En Avant a noué le contact avec Aitor Zubillaga, selon nos informations. Le portier de 32 ans est libre depuis la fin de son contrat à Eibar, le 30 juin. Fort de 190 matchs de deuxième division espagnole, réputé pour son jeu au pied, il a échangé à deux reprises avec le staff costarmoricain. Les Guingampais, qui disputent samedi leur troisième match de préparation, aimeraient être fixés avant la fin du mois.
    - id: b
      date: 2023-07-19T06:10:00Z
      outlet: La Nueva España
      language: es
      text: |
        El Oviedo tantea a Zubillaga para la portería

        El Real Oviedo quiere competencia bajo palos y ha llamado al agente de Aitor Zubillaga, sin equipo tras acabar contrato con el Eibar, según ha sabido LA NUEVA ESPAÑA. El meta navarro encaja por experiencia y porque llegaría libre, aunque en El Requexón no le garantizan la titularidad.

        Los azules no están solos. El periódico bretón Le Télégramme desveló ayer que el Guingamp, de la Segunda francesa, también habla con él.
    - id: c
      date: 2023-07-20
      outlet: MaLigue2
      language: fr
      text: |
        Le point mercato du jour : Guingamp discute avec le gardien espagnol Aitor Zubillaga, libre après son départ d'Eibar (Le Télégramme).
    - id: d
      date: 2023-07-25T13:30:00Z
      outlet: Killer Asturias
      language: es
      text: |
        Zubillaga da calabazas al Oviedo

        Aitor Zubillaga no jugará en el Tartiere. El guardameta comunicó anoche al Real Oviedo que rechaza su propuesta de una temporada, tal y como ha podido confirmar Killer Asturias. A sus 32 años, el ex del Eibar busca un contrato más largo y un sitio en el que partir como titular. El conjunto carbayón afronta mañana su segundo amistoso con dos porteros del filial en la lista.
    - id: e
      date: 2023-07-26T16:45:00Z
      outlet: Ouest-France
      language: fr
      text: |
        EA Guingamp. Aitor Zubillaga a passé sa visite médicale

        Ce n'est plus qu'une question d'heures. Arrivé mardi soir en Bretagne, Aitor Zubillaga a satisfait ce mercredi aux examens médicaux, a appris Ouest-France. L'ancien gardien d'Eibar, qui ne coûte aucune indemnité, est d'accord avec Guingamp sur un contrat de deux ans.

        Barré, le jeune Titouan Le Goaziou (21 ans) a de son côté demandé à quitter En Avant cet été. Le club ne le retiendra pas.
    - id: f
      date: 2023-07-27T09:00:00Z
      outlet: En Avant Guingamp
      language: fr
      text: |
        Degemer mat, Aitor !

        En Avant Guingamp a le plaisir d'annoncer la signature d'Aitor Zubillaga pour deux saisons. Formé à Osasuna, le gardien espagnol s'engage librement après quatre années à la SD Eibar. « On m'a parlé d'une petite ville avec un stade plus grand qu'elle. Je viens d'Eibar, je ne serai pas dépaysé », confie celui qui portera le numéro 1 au Roudourou.
  rumours:
    - {kind: move, person: Aitor Zubillaga, club: Guingamp, window: 2023-summer, texts: [a, b, c, e, f], origins: [Le Télégramme, Ouest-France, En Avant Guingamp], from: Eibar, stage: done, status: done}
    - {kind: move, person: Aitor Zubillaga, club: Real Oviedo, window: 2023-summer, texts: [b, d], origins: [La Nueva España, Killer Asturias], from: Eibar, stage: rejected, status: elsewhere}
    - {kind: exit, person: Titouan Le Goaziou, club: Guingamp, window: 2023-summer, texts: [e], origins: [Ouest-France], stage: interest, status: open}

- id: gbane
  texts:
    - id: a
      date: 2026-01-12T11:32:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Exklusiv: Eintracht Frankfurt hat Gespräche mit AJ Auxerre über Lassina Gbané aufgenommen. Der 21-jährige Linksverteidiger soll noch im Januar kommen. Noch kein Angebot. #SGE
    - id: b
      date: 2026-01-12T14:10:00Z
      outlet: TeamAJA
      language: fr
      text: |
        Francfort s'attaque à Lassina Gbané

        Il fallait s'y attendre après une telle première partie de saison. Selon Florian Plettenberg, journaliste de Sky en Allemagne, l'Eintracht Francfort a ouvert des discussions avec l'AJA pour recruter Lassina Gbané dès cet hiver. Aucune offre n'a encore été formulée. Arrivé d'Abidjan à 18 ans, le latéral gauche ivoirien est lié au club jusqu'en 2028 et a délivré cinq passes décisives depuis août.
    - id: c
      date: 2026-01-19T19:50:00Z
      outlet: L'Yonne Républicaine
      language: fr
      text: |
        AJA : neuf millions d'euros refusés pour Gbané

        L'AJ Auxerre a tranché. D'après nos informations, le club a repoussé ce lundi une offre de 9 millions d'euros de l'Eintracht Francfort pour Lassina Gbané. Seizièmes, les Icaunais estiment qu'une relégation leur coûterait bien davantage et n'entendent céder aucun titulaire en janvier.

        Déçu, le joueur s'est néanmoins entraîné normalement. Côté arrivées, l'AJA négocie avec Anderlecht le prêt de l'ailier Senne Vercammen, 22 ans, peu utilisé à Bruxelles.
    - id: d
      date: 2026-01-20T07:25:00Z
      outlet: SGE4EVER.de
      language: de
      text: |
        Auxerre lässt die Eintracht abblitzen

        Rückschlag bei der Suche nach einem Mann für die linke Seite: Wie die französische Regionalzeitung „L'Yonne Républicaine" berichtet, hat AJ Auxerre ein Frankfurter Angebot über neun Millionen Euro für Lassina Gbané abgelehnt. Die Burgunder stecken im Abstiegskampf und wollen im Winter keinen Stammspieler abgeben. Den Adlerträgern bleiben noch knapp zwei Wochen, dann schließt das Transferfenster.
    - id: e
      date: 2026-01-20T10:15:00Z
      outlet: Walfoot
      language: fr
      text: |
        Une porte de sortie en Ligue 1 pour un Mauve

        Senne Vercammen pourrait finir la saison en France. L'Yonne Républicaine indique qu'Auxerre discute avec le Sporting d'Anderlecht d'un prêt de l'ailier. Le produit de Neerpede n'a eu droit qu'à 140 minutes en championnat et n'était même pas sur la feuille de match dimanche. Il avait pourtant été l'une des rares satisfactions des derniers playoffs.
    - id: f
      date: 2026-01-28T15:40:00Z
      outlet: kicker
      language: de
      text: |
        Gbané: Eintracht vertagt sich auf den Sommer

        Lassina Gbané wird in diesem Winter nicht mehr nach Frankfurt wechseln. Nach kicker-Informationen haben die Hessen ihre Bemühungen für die laufende Transferperiode eingestellt, ein zweites Angebot an AJ Auxerre wird es nicht geben.

        Aus den Augen verliert man den Ivorer deshalb nicht. Für den Sommer 2026 bleibt er der Wunschkandidat hinten links, dann will die Eintracht einen neuen Anlauf nehmen. Bis dahin soll die Lücke intern geschlossen werden.
    - id: g
      date: 2026-01-29T08:30:00Z
      outlet: Maxifoot
      language: fr
      text: |
        Auxerre : Francfort reviendra cet été pour Gbané

        L'AJ Auxerre peut souffler. Selon Kicker, l'Eintracht Francfort a renoncé à recruter Lassina Gbané (21 ans, 18 matchs en L1 cette saison) lors de ce mercato d'hiver. Ce n'est que partie remise, puisque le magazine allemand précise que le latéral gauche reste la priorité des Aigles pour l'été prochain. D'ici là, l'Ivoirien aura un maintien à aller chercher.
  rumours:
    - {kind: move, person: Lassina Gbané, club: Eintracht Frankfurt, window: 2026-winter, texts: [a, b, c, d, f, g], origins: [Florian Plettenberg / Sky Sport Deutschland, L'Yonne Républicaine, kicker], from: Auxerre, stage: withdrawn, status: "off", fee: 9000000 EUR}
    - {kind: move, person: Lassina Gbané, club: Eintracht Frankfurt, window: 2026-summer, texts: [f, g], origins: [kicker], from: Auxerre, stage: interest, status: open}
    - {kind: move, person: Senne Vercammen, club: Auxerre, window: 2026-winter, texts: [c, e], origins: [L'Yonne Républicaine], from: Anderlecht, stage: talks, status: open}

- id: outeirino
  texts:
    - id: a
      date: 2025-08-04T05:45:00Z
      outlet: Faro de Vigo
      language: es
      text: |
        El Celta rechaza 15 millones del Brentford por Brais Outeiriño

        La Premier ha vuelto a llamar a Príncipe y se ha encontrado la puerta cerrada. El Celta rechazó el viernes una oferta de 15 millones de euros del Brentford por Brais Outeiriño, según ha podido saber FARO. El club considera la cifra muy alejada del valor del centrocampista de Cangas, de 21 años, cuya cláusula es de 40 millones.

        El canterano, que entró en A Madroa en edad alevín, fue la revelación del pasado curso. El sábado jugó una hora en el amistoso y se marchó sin hacer declaraciones.
    - id: b
      date: 2025-08-04T09:20:00Z
      outlet: Sport Witness
      language: en
      text: |
        Brentford see £13m bid turned down for Spanish midfielder

        Brentford have been quietly busy in Galicia, it seems. Faro de Vigo report that the Bees offered €15m (£13m) for Brais Outeiriño on Friday, and Celta Vigo needed very little time to say no.

        The newspaper points to a €40m release clause, as Spanish newspapers are obliged to do, though nobody expects that to be paid. There is no word on whether the Premier League side will try again.
    - id: c
      date: 2025-08-07T11:00:00Z
      outlet: Tuttomercatoweb
      language: it
      text: |
        Esclusiva TMW - Atalanta, piace Outeiriño del Celta Vigo

        C'è anche un profilo spagnolo sul taccuino dell'Atalanta per il centrocampo. Secondo quanto raccolto dalla nostra redazione, la Dea segue con attenzione Brais Outeiriño, mezzala classe 2004 del Celta Vigo, già visionato a giugno all'Europeo Under 21. Per ora si tratta di un semplice gradimento: a Zingonia prima di muoversi vogliono definire le uscite.
    - id: d
      date: 2025-08-19T17:05:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Brentford reach agreement for Celta Vigo's Brais Outeirino

        Brentford have agreed a deal to sign Brais Outeirino from Celta Vigo, less than three weeks after their opening offer was rejected.

        Talks were revived over the weekend, and sources briefed on the negotiations, who spoke anonymously to protect relationships, say the west London club will pay €22million (£19m) plus a possible €3m in add-ons. Celta retain a 15 per cent sell-on clause. Personal terms are in place on a five-year contract and the 21-year-old has permission to travel for a medical on Thursday.

        Outeirino made 34 La Liga appearances in his first full season, scoring four times, and started every game for Spain at the European Under-21 Championship. Brentford have followed him since he was playing for Celta's B team in the third tier. Their analysts rate him among the best in his age group at winning the ball back high up the pitch, and the coaching staff see him as a No 8 who can also cover a deeper role.

        The son of a mussel farmer, he has never lived more than a ferry ride from Balaidos and spoke in May of how hard he would find it to leave. Celta, however, budgeted for a significant sale this year and had yet to make one.

        Separately, Brentford are in talks with Preston North End over a season-long loan for their 20-year-old defender Kofi Amankwah-Reid, who has impressed for the B team and was on the bench for Sunday's league opener.
    - id: e
      date: 2025-08-19T18:10:00Z
      outlet: Moi Celeste
      language: es
      text: |
        Ornstein: acuerdo con el Brentford por Brais

        La noticia que nadie quería leer. David Ornstein, periodista de The Athletic y una de las fuentes más fiables de Inglaterra, asegura que el Celta ha aceptado vender a Brais Outeiriño al Brentford por 22 millones de euros más tres en variables. El de Cangas pasaría reconocimiento médico el jueves en Londres. Al ser canterano, todo el importe computa como plusvalía, triste consuelo para el celtismo.
    - id: f
      date: 2025-08-20T06:00:00Z
      outlet: La Voz de Galicia
      language: es
      text: |
        Outeiriño ya vació su taquilla en Afouteza

        Brais Outeiriño se despidió anoche de sus compañeros. Fuentes del Celta confirmaron a La Voz que el traspaso al Brentford está cerrado en 22 millones fijos, a falta de la revisión médica, y que el futbolista volará esta tarde desde Oporto acompañado por sus padres. Será una de las cinco mayores ventas de la historia de la entidad viguesa, que cuadra así las cuentas del ejercicio.
    - id: g
      date: 2025-08-20
      outlet: BBC Sport
      language: en
      text: |
        Brentford have agreed a £19m deal for Celta Vigo's Spanish midfielder Brais Outeirino, 21. (The Athletic - subscription required)
  rumours:
    - {kind: move, person: Brais Outeiriño, club: Brentford, window: 2025-summer, texts: [a, b, d, e, f, g], origins: [Faro de Vigo, David Ornstein / The Athletic, La Voz de Galicia], from: Celta Vigo, stage: agreed, status: open, fee: 22000000 EUR}
    - {kind: move, person: Brais Outeiriño, club: Atalanta, window: 2025-summer, texts: [c], origins: [Tuttomercatoweb], from: Celta Vigo, stage: interest, status: open}
    - {kind: move, person: Kofi Amankwah-Reid, club: Preston North End, window: 2025-summer, texts: [d], origins: [David Ornstein / The Athletic], from: Brentford, stage: talks, status: open}

- id: valcarcel
  texts:
    - id: a
      date: 2024-08-20T07:30:00Z
      outlet: Diario de León
      language: es
      text: |
        El Chaves quiere llevarse al goleador de la Deportiva

        A cuatro días del arranque de la Primera Federación, a la Ponferradina le ha salido un problema al otro lado de la frontera. El Desportivo de Chaves, recién descendido a la Segunda portuguesa, ha preguntado por Adrián Valcarcel, autor de catorce tantos la pasada campaña, según ha podido saber este periódico.

        El ariete de Bembibre, de 26 años, tiene una temporada más firmada en El Toralín. En la entidad blanquiazul escucharon a los lusos por cortesía y quedaron en volver a hablar.
    - id: b
      date: 2024-08-20T15:45:00Z
      outlet: A Voz de Trás-os-Montes
      language: pt
      text: |
        Desportivo de Chaves procura golos em Espanha

        O GD Chaves sondou a Ponferradina, do terceiro escalão espanhol, sobre o avançado Adrián Valcarcel, escreve hoje o Diario de León. O ponta de lança, de 26 anos, marcou 14 golos na última época. Os valentes transmontanos ainda não venceram na II Liga e têm apenas um homem de área disponível no plantel, situação de que o treinador se queixou no final do jogo de domingo.
    - id: c
      date: 2024-08-21T10:10:00Z
      outlet: Bierzo Al Minuto
      language: es
      text: |
        El Chaves quiere al goleador de la Ponferradina

        A pocos días del arranque de la Primera Federación, a la Ponferradina le ha salido un problema al otro lado de la frontera. El Desportivo de Chaves, recién descendido a la Segunda portuguesa, ha preguntado por Adrián Valcarcel, autor de catorce tantos la pasada campaña.

        El delantero de Bembibre, de 26 años, tiene una temporada más firmada en El Toralín. En el club blanquiazul escucharon a los lusos por cortesía y quedaron en volver a hablar.
    - id: d
      date: 2024-08-26T08:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        Chaves avança com 200 mil euros por Valcarcel

        O Chaves formalizou uma proposta de 200 mil euros junto da Ponferradina pelo avançado Adrián Valcarcel, sabe O JOGO. Os flavienses aguardam resposta e têm um contrato de três anos à espera do espanhol.

        Entretanto, o médio cabo-verdiano Kévin Tavares Lopes, que não entra nas contas da equipa técnica, está a negociar a rescisão com a SAD transmontana e deve sair até ao fecho do mercado.
    - id: e
      date: 2024-08-26T12:20:00Z
      outlet: InfoBierzo
      language: es
      text: |
        200.000 euros por Valcarcel: en Portugal hablan ya de oferta

        El diario deportivo O Jogo sostiene que el Chaves ha ofrecido 200.000 euros a la Ponferradina por Adrián Valcarcel, a quien daría tres años de contrato. El berciano fue titular el sábado en el estreno liguero y se retiró ovacionado en el minuto 80. La Deportiva, fiel a su costumbre, guarda silencio. El plazo de fichajes termina el viernes en España y el lunes en el país vecino.
    - id: f
      date: 2024-09-05T09:00:00Z
      outlet: Diário Atual
      language: pt
      text: |
        Mercado fechou sem o ponta de lança desejado

        O mercado de verão encerrou na segunda-feira e o Desportivo de Chaves ficou-se pelas onze contratações. Por concretizar ficou a de Adrián Valcarcel, da Ponferradina, por quem o clube tinha oferecido 200 mil euros, segundo noticiou na altura O Jogo. A equipa aproveita a paragem para as seleções para recuperar lesionados e volta a jogar no dia 15, no Municipal Eng. Manuel Branco Teixeira.
  rumours:
    - {kind: move, person: Adrián Valcarcel, club: Chaves, window: 2024-summer, texts: [a, b, c, d, e, f], origins: [Diario de León, O Jogo], from: Ponferradina, stage: bid, status: closed, fee: 200000 EUR}
    - {kind: exit, person: Kévin Tavares Lopes, club: Chaves, window: 2024-summer, texts: [d], origins: [O Jogo], stage: talks, status: closed}

- id: zanchetta
  texts:
    - id: a
      date: 2023-10-24T06:20:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Lazio, missione a Rio: occhi su Zanchetta

        ROMA - Un osservatore biancoceleste è rientrato ieri dal Brasile con una relazione piena di elogi. Il nome è quello di Murilo Zanchetta, 21 anni, difensore centrale mancino del Fluminense. La Lazio ci pensa per gennaio, e c'è un dettaglio che a Formello pesa parecchio: i bisnonni erano di Treviso, il ragazzo ha il passaporto italiano e non occuperebbe un posto da extracomunitario.

        Il club carioca lo valuta 12 milioni. Contatti non ce ne sono ancora stati, se ne riparlerà dopo la finale di Libertadores.
    - id: b
      date: 2023-10-24T12:50:00Z
      outlet: NETFLU
      language: pt
      text: |
        Jornal italiano põe zagueiro do Fluminense na mira da Lazio

        Às vésperas da decisão da Libertadores, um Moleque de Xerém virou assunto na Itália. Segundo o Corriere dello Sport, a Lazio mandou um olheiro ao Rio para acompanhar Murilo Zanchetta e pensa no defensor para a janela de janeiro. A publicação destaca a cidadania italiana do atleta e diz que o Tricolor o avalia em 12 milhões de euros (R$ 64 milhões). O contrato vai até o fim de 2026.
    - id: c
      date: 2023-10-25T08:05:00Z
      outlet: La Lazio Siamo Noi
      language: it
      text: |
        Calciomercato Lazio | Chi è Zanchetta, il mancino che piace per gennaio

        Un metro e ottantotto, un passato nel futsal e una passione dichiarata per Nesta. Murilo Zanchetta, accostato ieri alla Lazio dal Corriere dello Sport, è diventato titolare del Fluminense a maggio e da allora non è più uscito. Ama portare palla, qualche volta troppo. In carriera ha segnato due gol, entrambi di testa, uno dei quali nel derby al Maracanã.
    - id: d
      date: 2023-11-14T10:00:00Z
      outlet: UOL
      author: Bruno Andrade
      language: pt
      text: |
        Porto consulta o Fluminense por Murilo Zanchetta

        O Porto procurou o Fluminense na semana passada para saber quanto custaria levar Murilo Zanchetta em janeiro. A coluna apurou que a conversa foi direta entre os clubes e que ainda não houve proposta. O Flu avisou que só volta ao assunto depois do Mundial, em dezembro.

        Os portugueses sofrem com lesões na zaga desde o início da temporada. O jovem também é observado pela Lazio, como publicou o Corriere dello Sport no mês passado.
    - id: e
      date: 2023-11-14T13:35:00Z
      outlet: Notícias ao Minuto
      language: pt
      text: |
        FC Porto já perguntou por central campeão da Libertadores

        O FC Porto contactou o Fluminense para se inteirar da situação de Murilo Zanchetta, de acordo com o portal brasileiro UOL. Os dragões querem reforçar o eixo defensivo na reabertura do mercado e veem no esquerdino, de 21 anos, uma solução com margem de valorização. O emblema do Rio de Janeiro remeteu, no entanto, qualquer decisão para depois do Mundial de Clubes.
    - id: f
      date: 2023-11-15T09:10:00Z
      outlet: Cittaceleste
      language: it
      text: |
        Lazio, concorrenza portoghese per Zanchetta

        Si complica la pista brasiliana. Stando a quanto riporta Notícias ao Minuto, che riprende UOL, il Porto ha chiesto informazioni al Fluminense per Murilo Zanchetta in vista di gennaio. Il centrale piace da settimane alla Lazio, come rivelato dal Corriere dello Sport, ma il trionfo in Libertadores gli ha acceso addosso i riflettori e Lotito, si sa, non ama le aste.
  rumours:
    - {kind: move, person: Murilo Zanchetta, club: Lazio, window: 2024-winter, texts: [a, b, c, d, f], origins: [Corriere dello Sport], from: Fluminense, stage: interest, status: open}
    - {kind: move, person: Murilo Zanchetta, club: Porto, window: 2024-winter, texts: [d, e, f], origins: [Bruno Andrade / UOL], from: Fluminense, stage: talks, status: open}

- id: wojtasiak
  texts:
    - id: a
      date: 2024-06-24T18:40:00Z
      outlet: La Provence
      language: fr
      text: |
        Mercato OM : un Polonais de l'Udinese ciblé au milieu

        Le chantier de l'entrejeu est ouvert. Selon nos informations, l'OM s'est renseigné auprès de l'Udinese sur Kacper Wojtasiak, 25 ans, sentinelle au gros volume de course. Les dirigeants olympiens le connaissent bien pour l'avoir déjà observé à l'époque où il évoluait au Lech Poznan. Un premier rendez-vous s'est tenu à Milan en fin de semaine dernière.

        Privé de coupe d'Europe, le club marseillais devra toutefois compter ses sous, alors que les Frioulans n'ont pas l'habitude de faire des cadeaux.
    - id: b
      date: 2024-06-25T07:15:00Z
      outlet: TuttoUdinese
      language: it
      text: |
        Dalla Francia: il Marsiglia bussa per Wojtasiak

        Prime sirene estive per Kacper Wojtasiak. Secondo il quotidiano La Provence, l'Olympique Marsiglia ha incontrato l'Udinese a Milano per parlare del mediano polacco, tra i pochi a salvarsi in una stagione chiusa con la permanenza in A conquistata all'ultima giornata. Il contratto scade nel 2027 e i Pozzo, come sempre, si siederanno al tavolo solo alle loro condizioni.
    - id: c
      date: 2024-07-02T20:25:00Z
      outlet: Sportitalia
      author: Alfredo Pedullà
      language: it
      text: |
        Wojtasiak-Marsiglia: vi possiamo raccontare di un'offerta da 11 milioni arrivata oggi all'Udinese. I friulani ne chiedono 18, risposta attesa a giorni.
    - id: d
      date: 2024-07-03T06:50:00Z
      outlet: Le Phocéen
      language: fr
      text: |
        OM : une offre de 11 M€ pour Wojtasiak ?

        Ça bouge de l'autre côté des Alpes. Le journaliste italien Alfredo Pedullà annonce que l'OM a proposé 11 millions d'euros à l'Udinese pour Kacper Wojtasiak, quand le club italien en réclame 18. L'écart est conséquent, mais on n'est que début juillet. Troisième récupérateur de Serie A la saison dernière, l'international polonais a le genre de tempérament qui plaît au Vélodrome.
    - id: e
      date: 2024-07-10T16:05:00Z
      outlet: RMC Sport
      author: Florent Germain
      language: fr
      text: |
        Mercato : l'OM abandonne la piste Wojtasiak et se tourne vers Bruges

        Kacper Wojtasiak ne sera pas marseillais. Selon les informations de RMC Sport, l'OM a décidé de se retirer du dossier, lassé par les exigences de l'Udinese. « On ne fera pas de folies », glisse-t-on à la Commanderie.

        Le club phocéen a déjà activé son plan B et discute depuis lundi avec le Club Bruges pour Chidera Nwankpa. Le milieu nigérian de 22 ans, moins cher et plus vertical, sort d'une saison pleine en Belgique, conclue par un titre de champion.
    - id: f
      date: 2024-07-10T18:30:00Z
      outlet: Get French Football News
      language: en
      text: |
        Marseille walk away from Kacper Wojtasiak, open talks for Chidera Nwankpa

        Marseille have ended their pursuit of Udinese's Kacper Wojtasiak, RMC Sport report, having grown frustrated with the Serie A side's demands. The same outlet says Les Phocéens are now in discussions with Club Brugge over Chidera Nwankpa. The 22-year-old Nigerian played 47 times last season as the Belgians won the league and reached the Conference League semi-finals.
    - id: g
      date: 2024-07-12
      outlet: Foot Sud Actu
      language: fr
      text: |
        L'OM fonce sur un roc de Serie A

        Marseille veut du muscle. D'après La Provence, les dirigeants olympiens ont pris des renseignements sur Kacper Wojtasiak, le milieu défensif de l'Udinese, et une rencontre a même eu lieu à Milan. Le Polonais de 25 ans pourrait devenir l'un des hommes de base du nouveau projet. Les supporters, eux, attendent de voir pour y croire.
  rumours:
    - {kind: move, person: Kacper Wojtasiak, club: Marseille, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: [La Provence, Alfredo Pedullà / Sportitalia, Florent Germain / RMC Sport], from: Udinese, stage: withdrawn, status: "off", fee: 11000000 EUR}
    - {kind: move, person: Chidera Nwankpa, club: Marseille, window: 2024-summer, texts: [e, f], origins: [Florent Germain / RMC Sport], from: Club Brugge, stage: talks, status: open}

- id: caicedo-lerma
  texts:
    - id: a
      date: 2026-03-17T07:05:00Z
      outlet: A Bola
      language: pt
      text: |
        Newcastle voltou a Alvalade por Yeison Caicedo Lerma

        Pela quarta vez esta temporada, o Newcastle teve um emissário nas bancadas de Alvalade, e o motivo, sabe A BOLA, é Yeison Caicedo Lerma. O extremo colombiano do Sporting está referenciado pelos magpies para o mercado de verão, embora não tenha havido, até agora, qualquer abordagem.

        Contratado ao Deportivo Cali em 2024 por 4,5 milhões de euros, o jogador de 22 anos soma 15 golos em 2025/26. Tem contrato até 2029 e uma cláusula de rescisão de 80 milhões.
    - id: b
      date: 2026-03-17T11:40:00Z
      outlet: Chronicle Live
      language: en
      text: |
        Newcastle United 'scout' 15-goal Sporting winger for a fourth time

        Newcastle United have again run the rule over Sporting CP's Yeison Caicedo Lerma, according to Portuguese newspaper A Bola. The Colombian is said to be on the Magpies' summer list, though no approach has been made.

        The 22-year-old has an €80m (£69m) release clause. United's scouts take in games across Portugal most weekends, and their budget will depend heavily on whether European football returns to St James' Park.
    - id: c
      date: 2026-03-18T22:30:00Z
      outlet: The Sun
      language: en
      text: |
        YEIS PLEASE Toon closing in on Colombian speed king

        NEWCASTLE are closing in on a blockbuster summer swoop for Sporting Lisbon flyer Yeison Caicedo Lerma, according to reports in Portugal. A Bola claim Toon spies have watched him FOUR times this season.

        The winger sold mangoes at traffic lights as a boy and has been clocked at 22mph. And fans are already giddy, with one posting: "I'll drive him from the airport myself."
    - id: d
      date: 2026-03-19T14:15:00Z
      outlet: Futbolred
      language: es
      text: |
        ¿Yeison Caicedo Lerma a la Premier? En Inglaterra lo ven en Newcastle

        A menos de tres meses del Mundial, el vallecaucano sigue dando de qué hablar. El tabloide The Sun, con base en información de A Bola, aseguró que Newcastle va por el extremo del Sporting de Lisboa para mitad de año. En Deportivo Cali hacen cuentas, pues el cuadro azucarero conservó el 15 por ciento de una futura venta y esa plata sería un salvavidas para sus finanzas.
    - id: e
      date: 2026-03-26T07:00:00Z
      outlet: Record
      language: pt
      text: |
        Leões avançam para a renovação de Caicedo Lerma

        O Sporting quer segurar Yeison Caicedo Lerma e já iniciou conversações com o empresário para prolongar o vínculo até 2031, apurou Record. A primeira reunião decorreu na terça-feira, em Lisboa, e correu bem. A SAD pretende duplicar o ordenado do colombiano, ainda um dos mais baixos entre os titulares, e subir a cláusula para 100 milhões de euros. O objetivo é ter tudo resolvido antes de o extremo partir para o Mundial.
    - id: f
      date: 2026-03-26T10:45:00Z
      outlet: Leonino
      language: pt
      text: |
        Varandas mexe-se para blindar craque do Sporting

        Yeison Caicedo Lerma está em negociações para renovar com o Sporting até 2031, revela o jornal Record na edição desta quinta-feira. Em cima da mesa está um aumento salarial e uma cláusula de 100 milhões de euros. O atacante, recorde-se, tem sido seguido pelo Newcastle, conforme adiantou A Bola. Esta época leva 38 encontros de leão ao peito, com 15 golos e nove assistências.
  rumours:
    - {kind: move, person: Yeison Caicedo Lerma, club: Newcastle United, window: 2026-summer, texts: [a, b, c, d, f], origins: [A Bola], from: Sporting CP, stage: interest, status: open}
    - {kind: stay, person: Yeison Caicedo Lerma, club: Sporting CP, window: 2026-summer, texts: [e, f], origins: [Record], stage: talks, status: open}

- id: benhaddouche
  texts:
    - id: a
      date: 2025-04-08T05:50:00Z
      outlet: AS
      language: es
      text: |
        El Madrid sigue a la nueva perla de Le Havre

        De la cantera que alumbró a Pogba y a Mahrez sale otro nombre que conviene apuntar. El Real Madrid sigue desde otoño a Ilyes Benhaddouche, mediapunta de 17 años del Le Havre, según ha podido saber AS. Los informes que han llegado a Valdebebas son excelentes y la idea sería incorporarlo este verano para el Castilla.

        Zurdo, menudo y descarado, debutó en la Ligue 1 en febrero. Todavía no ha habido contactos con el club normando ni con la familia.
    - id: b
      date: 2025-04-08T09:25:00Z
      outlet: So Foot
      language: fr
      text: |
        Le Real Madrid en pincerait pour un Havrais de 17 ans

        Du béton Perret à la Castellana. Selon le quotidien espagnol AS, le Real Madrid surveille Ilyes Benhaddouche, meneur de jeu du HAC, et songe à lui pour sa réserve dès cet été. Le gamin de Caucriauville totalise pour l'instant 94 minutes en Ligue 1, un petit pont sur un international et une épreuve de bac français.

        Pour le soleil, en tout cas, il n'y a pas photo.
    - id: c
      date: 2025-04-15T17:00:00Z
      outlet: Bild
      author: Christian Falk
      language: de
      text: |
        Geheim-Treffen! Bayern buhlt um Frankreich-Juwel

        Schnappt der Rekordmeister den Königlichen ein Super-Talent weg? BILD weiß: Der FC Bayern hat sich vergangene Woche in Paris mit den Beratern von Ilyes Benhaddouche (17) getroffen. Die Münchner wollen den Spielmacher von Le Havre im Sommer an den Campus holen, er soll regelmäßig bei den Profis trainieren.

        Problem: Laut der spanischen „AS" ist auch Real Madrid an dem U18-Nationalspieler dran.
    - id: d
      date: 2025-04-16T08:35:00Z
      outlet: Defensa Central
      language: es
      text: |
        El Bayern se mete por medio: peligra la joya francesa que gusta al Real Madrid

        Aviso desde Alemania. El Bayern de Múnich ya se ha reunido con los agentes de Ilyes Benhaddouche, según cuenta Christian Falk en 'Bild'. El talento del Le Havre está en la agenda del Real Madrid para el próximo verano, como publicó el diario 'AS', pero la política de la casa blanca es conocida: nada de subastas por futbolistas que aún no han demostrado nada en la élite.
    - id: e
      date: 2025-04-29T18:15:00Z
      outlet: Paris-Normandie
      language: fr
      text: |
        Le HAC a proposé un nouveau contrat à Benhaddouche

        Le club doyen ne veut pas voir filer son joyau. Selon nos informations, Le Havre a remis la semaine dernière à Ilyes Benhaddouche une offre de prolongation jusqu'en 2028, avec un salaire jamais vu pour un joueur de cet âge à la Cavée Verte. Son bail actuel expire en 2026.

        La famille s'est donné jusqu'à la fin du championnat pour répondre. « Il a cours le matin et entraînement l'après-midi, le reste c'est notre affaire », sourit son père, Rachid.
    - id: f
      date: 2025-04-30T07:40:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        Le Havre kämpft um Bayern-Kandidat

        Der AC Le Havre will Ilyes Benhaddouche langfristig binden. Wie ‚Paris-Normandie' berichtet, liegt dem 17-Jährigen ein Angebot zur Verlängerung bis 2028 vor, eine Entscheidung soll nach Saisonende fallen. Der FC Bayern hat sich der ‚Bild' zufolge bereits mit den Beratern des Offensivspielers getroffen. Für die Profis der Normannen kam der Linksfuß bislang sechsmal zum Einsatz.
  rumours:
    - {kind: move, person: Ilyes Benhaddouche, club: Real Madrid, window: 2025-summer, texts: [a, b, c, d], origins: [AS], from: Le Havre, stage: interest, status: open}
    - {kind: move, person: Ilyes Benhaddouche, club: Bayern Munich, window: 2025-summer, texts: [c, d, f], origins: [Christian Falk / Bild], from: Le Havre, stage: talks, status: open}
    - {kind: stay, person: Ilyes Benhaddouche, club: Le Havre, window: 2025-summer, texts: [e, f], origins: [Paris-Normandie], stage: bid, status: open}

- id: pacheco
  texts:
    - id: a
      date: 2024-12-17T19:10:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Rennes : Everaldo Pacheco veut partir cet hiver

        Dix-huit mois après son arrivée, Everaldo Pacheco a fait le tour de la question. Selon nos informations, l'attaquant brésilien de 27 ans a annoncé la semaine passée à ses dirigeants qu'il souhaitait quitter le Stade Rennais en janvier. Recruté 12 M€ au Chakhtior Donetsk, il n'a marqué que cinq fois en Ligue 1 et n'a plus été titularisé depuis fin septembre. Le club breton, qui veut dégraisser, ne s'y opposera pas.
    - id: b
      date: 2024-12-18T08:00:00Z
      outlet: Stade Rennais Online
      language: fr
      text: |
        Mercato : Pacheco a demandé son bon de sortie

        Ce n'est pas vraiment une surprise. D'après L'Équipe, Everaldo Pacheco a fait savoir qu'il voulait quitter Rennes lors du mercato hivernal. Sous contrat jusqu'en 2027, l'avant-centre n'a jamais trouvé sa place chez les Rouge et Noir, entre une pubalgie et les changements d'entraîneur. Son dernier but au Roazhon Park remonte au mois de mars.
    - id: c
      date: 2025-01-04T14:30:00Z
      outlet: GZH
      language: pt
      text: |
        Inter negocia com centroavante do futebol francês

        O camisa 9 que o Inter procura para a Libertadores pode vir da Bretanha. Conforme apurou Zero Hora, a direção colorada negocia com o Rennes a compra de Everaldo Pacheco, 27 anos. As conversas começaram antes do Natal.

        Gaúcho de Pelotas, o atacante nunca jogou na dupla Gre-Nal: saiu do Juventude aos 20 anos para a Ucrânia. A esposa espera o segundo filho, e a família quer ficar perto de casa. No Beira-Rio, o discurso é de cautela, por causa do câmbio.
    - id: d
      date: 2025-01-06T22:18:00Z
      outlet: O Dia
      author: Venê Casagrande
      language: pt
      text: |
        Apurei que o Bahia entrou na briga por Everaldo Pacheco e fez contato hoje com o Rennes. Ainda sem proposta oficial.
    - id: e
      date: 2025-01-07T09:45:00Z
      outlet: Foot Mercato
      language: fr
      text: |
        Rennes : deux clubs brésiliens sur Everaldo Pacheco

        Le retour au pays se précise pour Everaldo Pacheco. Le média GZH rapporte que l'Internacional de Porto Alegre négocie avec le Stade Rennais depuis décembre, tandis que le journaliste Venê Casagrande fait état d'une prise de contact de Bahia, membre de la galaxie City. Une concurrence bienvenue pour les Bretons, qui savent déjà qu'ils ne récupéreront pas leur mise.
    - id: f
      date: 2025-01-13T23:20:00Z
      outlet: ge
      language: pt
      text: |
        Inter acerta a compra de Everaldo Pacheco; Bahia desiste

        O Inter chegou a um acordo nesta segunda-feira com o Rennes e com Everaldo Pacheco. Segundo apurou o ge, o Colorado pagará 5 milhões de euros (R$ 31,2 milhões), em seis parcelas, por 70% dos direitos econômicos. O centroavante desembarca em Porto Alegre na quarta para exames.

        O Bahia se retirou da disputa no fim de semana, ao ouvir do estafe que a preferência era voltar ao Rio Grande do Sul.
    - id: g
      date: 2025-01-17T15:00:00Z
      outlet: Sport Club Internacional
      language: pt
      text: |
        Everaldo Pacheco é do Clube do Povo

        O Sport Club Internacional anuncia a contratação do atacante Everaldo Pacheco, que estava no Rennes, da França. Aprovado nos exames médicos, o atleta assinou contrato até dezembro de 2028 e já participa da pré-temporada no CT Parque Gigante. Bicampeão ucraniano, o pelotense tem 74 gols como profissional. A apresentação será na segunda-feira, no Beira-Rio. Seja bem-vindo, Everaldo!
    - id: h
      date: 2025-01-17T16:40:00Z
      outlet: Rouge Mémoire
      language: fr
      text: |
        Officiel : l'Internacional annonce la signature d'Everaldo Pacheco jusqu'en décembre 2028. Le Brésilien quitte le Stade Rennais après 41 matchs et 7 buts toutes compétitions confondues.
  rumours:
    - {kind: exit, person: Everaldo Pacheco, club: Rennes, window: 2025-winter, texts: [a, b], origins: [L'Équipe], stage: interest, status: done}
    - {kind: move, person: Everaldo Pacheco, club: Internacional, window: 2025-winter, texts: [c, e, f, g, h], origins: [GZH, ge, Sport Club Internacional], from: Rennes, stage: done, status: done, fee: 5000000 EUR}
    - {kind: move, person: Everaldo Pacheco, club: Bahia, window: 2025-winter, texts: [d, e, f], origins: [Venê Casagrande / O Dia, ge], from: Rennes, stage: withdrawn, status: elsewhere}

- id: rehbein
  texts:
    - id: a
      date: 2026-05-11T06:15:00Z
      outlet: Diario de Navarra
      language: es
      text: |
        Osasuna abre la negociación para quedarse con Jannik Rehbein

        Osasuna quiere que Jannik Rehbein siga en Pamplona cuando termine su cesión, el 30 de junio. Según ha podido saber este periódico, la dirección deportiva viajó la semana pasada a Alemania para negociar con el Stuttgart, propietario de sus derechos, un traspaso este verano. El préstamo no incluía opción de compra.

        El lateral, de 24 años, llegó el último día de agosto como un desconocido y se ha ganado a El Sadar, que le canta con la música de un tema de Barricada. Suma 31 titularidades y seis asistencias.
    - id: b
      date: 2026-05-11T13:00:00Z
      outlet: Stuttgarter Nachrichten
      language: de
      text: |
        Osasuna will VfB-Leihgabe Rehbein kaufen

        In Bad Cannstatt kam er nie über die Reservistenrolle hinaus, in Pamplona ist er Publikumsliebling. Nun verhandelt CA Osasuna mit dem VfB Stuttgart über eine feste Verpflichtung von Jannik Rehbein, schreibt die Zeitung „Diario de Navarra". Der Rechtsverteidiger, 2023 vom SC Paderborn gekommen, steht beim Verein mit dem Brustring noch bis 2028 unter Vertrag. Eine Kaufoption besitzen die Spanier nicht.
    - id: c
      date: 2026-05-19T17:30:00Z
      outlet: Dernières Nouvelles d'Alsace
      language: fr
      text: |
        Racing : un latéral allemand dans les petits papiers

        À peine la saison terminée, Strasbourg prépare la suivante. Selon nos informations, le Racing apprécie Jannik Rehbein, arrière droit appartenant au VfB Stuttgart et prêté cette saison en Liga. Originaire d'Offenbourg, à vingt minutes de la Meinau, il a été supervisé à trois reprises ce printemps. À 24 ans, il ferait presque figure de vétéran dans le vestiaire alsacien. Aucune démarche n'a pour l'heure été entreprise.
    - id: d
      date: 2026-05-20T08:10:00Z
      outlet: Navarra Sport
      language: es
      text: |
        A Osasuna le sale un rival con dinero por Rehbein

        Malas noticias desde Francia. El Estrasburgo, que comparte dueños con el Chelsea, sigue a Jannik Rehbein, según el periódico alsaciano Dernières Nouvelles d'Alsace. Los rojillos llevan semanas hablando con el Stuttgart para comprar al carrilero, tal y como adelantó Diario de Navarra, y saben que en una puja tienen poco que hacer. El alemán, además, nació a pocos kilómetros de la ciudad francesa.
    - id: e
      date: 2026-05-27T14:45:00Z
      outlet: kicker
      language: de
      text: |
        Osasuna bietet 3,5 Millionen Euro für Rehbein

        Beim VfB Stuttgart ist das erste Angebot für Jannik Rehbein eingegangen. Nach kicker-Informationen will CA Osasuna 3,5 Millionen Euro für den bislang ausgeliehenen Außenverteidiger zahlen. Die Schwaben, die sich rund fünf Millionen vorstellen, haben noch nicht geantwortet.

        Klarheit herrscht dagegen bei Ersatzkeeper Moritz Eisenlohr: Der 29-Jährige hat sich mit dem VfB auf eine Verlängerung bis 2028 geeinigt, nur die Unterschrift fehlt noch.
    - id: f
      date: 2026-05-27T18:20:00Z
      outlet: Diario de Noticias
      language: es
      text: |
        Osasuna ofrece 3,5 millones por Rehbein, según 'Kicker'

        La revista alemana 'Kicker' ha puesto cifras a la operación que más ocupa estos días en Tajonar. De acuerdo con su información, Osasuna ha presentado al Stuttgart una oferta de 3,5 millones de euros por Jannik Rehbein, mientras que el club germano aspira a unos cinco. El defensa comenzó el lunes sus vacaciones y se ha dejado el coche en Pamplona, detalle que no ha pasado desapercibido entre los aficionados.
    - id: g
      date: 2026-05-28
      outlet: Alsa'Sports
      language: fr
      text: |
        En bref : suivi par le Racing selon les DNA, Jannik Rehbein (Stuttgart) fait l'objet d'une offre de 3,5 M€ d'Osasuna, indique Kicker.
  rumours:
    - {kind: move, person: Jannik Rehbein, club: Osasuna, window: 2026-summer, texts: [a, b, d, e, f, g], origins: [Diario de Navarra, kicker], from: VfB Stuttgart, stage: bid, status: open, fee: 3500000 EUR}
    - {kind: move, person: Jannik Rehbein, club: Strasbourg, window: 2026-summer, texts: [c, d, g], origins: [Dernières Nouvelles d'Alsace], from: VfB Stuttgart, stage: interest, status: open}
    - {kind: stay, person: Moritz Eisenlohr, club: VfB Stuttgart, window: 2026-summer, texts: [e], origins: [kicker], stage: agreed, status: open}

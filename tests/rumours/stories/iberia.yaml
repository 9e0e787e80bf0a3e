# Made-up stories around Spanish, Portuguese and South American clubs. The form and the key: ../stories_guide.md
- id: iberia-bertoldi
  texts:
    - id: a
      date: 2024-07-08T14:20:00Z
      outlet: TyC Sports
      author: César Luis Merlo
      language: es
      text: |
        Benfica ofertó por Thiago Bertoldi, la joya de Lanús

        El mercado de pases empieza a sacudir al Sur. Según pudo saber TyC Sports, Benfica envió en las últimas horas una oferta formal de 9 millones de dólares por el pase de Thiago Bertoldi, el volante central de 20 años que se adueñó del mediocampo del Granate.

        La comisión directiva se reunirá mañana para analizarla. El nacido en Monte Chingolo llegó al club a los ocho años, debutó en Primera en marzo del año pasado y ya acumula 47 partidos y tres goles. Tiene contrato hasta diciembre de 2026 y una cláusula de rescisión de 15 millones.
    - id: b
      date: 2024-07-08T17:05:00Z
      outlet: A Bola
      language: pt
      text: |
        Argentinos garantem: Benfica avança por médio do Lanús

        O Benfica apresentou uma proposta de 9 milhões de dólares (cerca de 8,3 milhões de euros) por Thiago Bertoldi, noticia esta segunda-feira o jornalista César Luis Merlo, da TyC Sports. O médio defensivo, de 20 anos, é titular indiscutível no Lanús e tem passaporte italiano. De acordo com a mesma fonte, os dirigentes do emblema dos arredores de Buenos Aires vão analisar amanhã a oferta das águias.
    - id: c
      date: 2024-07-10T12:40:00Z
      outlet: Olé
      language: es
      text: |
        Lanús le dijo que no a Benfica y apareció otro europeo

        Nueve palos no alcanzan. La dirigencia de Lanús rechazó anoche la propuesta de Benfica por Thiago Bertoldi, le confirmaron a Olé desde Cabrero y Guidi. "Por esa plata no nos sentamos", fue la frase que se escuchó a la salida de la reunión.

        Y ojo, que los portugueses no están solos. Este diario averiguó que Feyenoord mandó a un ojeador a los últimos dos partidos en la Fortaleza y tiene al pibe en carpeta, aunque por ahora no levantó el teléfono. Mientras tanto, el Tano se entrenó normalmente y el sábado será titular.
    - id: d
      date: 2024-07-16T05:30:00Z
      outlet: Record
      language: pt
      text: |
        Bertoldi fechado por 11 milhões

        Está desfeito o impasse. O Benfica chegou ontem à noite a acordo com o Lanús e com Thiago Bertoldi, apurou Record. Depois de verem recusada a primeira oferta, os encarnados subiram a parada e vão pagar 11 milhões de euros, aos quais podem juntar-se outros 2 mediante objetivos. Os argentinos ficam ainda com 10 por cento de uma mais-valia.

        O médio é esperado amanhã em Lisboa para realizar exames e assinar por cinco temporadas. Na Luz acredita-se que a adaptação será rápida, até porque o campeonato argentino vai a meio e o jogador chega com ritmo competitivo.
    - id: e
      date: 2024-07-16T13:15:00Z
      outlet: Fortaleza Granate
      language: es
      text: |
        Se va el Tano: en Portugal dan por cerrada la venta

        El diario Record de Lisboa publicó esta mañana que hay acuerdo total para que Thiago Bertoldi sea jugador de Benfica, a cambio de 11 millones de euros más 2 en bonos. Siempre según ese medio, mañana se hará la revisión médica. Atrás quedaría el interés de Feyenoord del que había informado Olé. Duele, porque lo disfrutamos apenas un año y medio, pero sería una de las ventas más importantes de nuestra historia.
    - id: f
      date: 2024-07-17T09:00:00Z
      outlet: Get Football News
      language: en
      text: |
        Benfica have agreed an €11m (£9.2m) deal for Lanús midfielder Thiago Bertoldi, 20, who is due in Lisbon today for his medical. (Record)
    - id: g
      date: 2024-07-18T18:00:00Z
      outlet: SL Benfica
      language: pt
      text: |
        Thiago Bertoldi é reforço do Benfica!

        O Sport Lisboa e Benfica informa que contratou Thiago Bertoldi ao Club Atlético Lanús. O médio argentino, de 20 anos, assinou nesta quinta-feira, 18 de julho, um contrato válido até 2029 e vai envergar a camisola 25.

        "Quando me falaram do Benfica, nem deixei acabar a frase. Muitos argentinos foram felizes aqui e eu quero ser mais um", afirmou à BTV, depois de visitar o Museu Cosme Damião. Bem-vindo, Thiago!
  rumours:
    - {kind: move, person: Thiago Bertoldi, club: Benfica, window: 2024-summer, texts: [a, b, c, d, e, f, g], origins: [César Luis Merlo / TyC Sports, Olé, Record, Benfica], from: Lanús, stage: done, status: done, fee: 11000000 EUR}
    - {kind: move, person: Thiago Bertoldi, club: Feyenoord, window: 2024-summer, texts: [c, e], origins: [Olé], from: Lanús, stage: interest, status: elsewhere}

- id: iberia-kaua-brandao
  texts:
    - id: a
      date: 2025-07-14T11:00:00Z
      outlet: ge
      language: pt
      text: |
        Newcastle faz proposta de R$ 130 milhões por Kauã Brandão, do Palmeiras

        O Palmeiras recebeu no fim de semana uma proposta do Newcastle por Kauã Brandão. O ge apurou que os ingleses ofereceram 20 milhões de euros (cerca de R$ 130 milhões) pelo atacante de 18 anos, com pagamento em quatro parcelas. A diretoria ainda não respondeu.

        Cria da Academia, Kauã chegou ao Verdão no sub-13, vindo de uma escolinha de Imperatriz, no Maranhão, e foi artilheiro da última Copinha. No profissional, soma seis gols em 22 jogos. O contrato vai até o fim de 2028, e a multa para o exterior é de 60 milhões de euros.
    - id: b
      date: 2025-07-14T14:35:00Z
      outlet: Sport Witness
      language: en
      text: |
        Newcastle United send €20m offer for teenage forward – Club yet to respond

        Newcastle United have made a bid for Palmeiras attacker Kauã Brandão. That's according to Globo Esporte, who say the proposal landed over the weekend and is worth €20m, to be paid in four instalments.

        The Brazilian outlet explain that no answer has been given so far. With a €60m release clause and a contract running to the end of 2028, it doesn't sound like the São Paulo side will be in any great hurry, either.
    - id: c
      date: 2025-07-14T19:10:00Z
      outlet: Geordie Boot Boys
      language: en
      text: |
        Who is Kaua Brandao? Newcastle bid £17m for Brazil's latest wonderkid

        It has been a slow summer on Tyneside, but things may finally be stirring. Globo Esporte, as relayed by Sport Witness, report that the Magpies have put £17.3m on the table for Palmeiras starlet Kaua Brandao.

        The left-footed 18-year-old does his best work cutting in from the right and has six goals in 22 senior outings. He would be one for the future rather than an instant starter, but it is exactly the sort of business supporters have been asking for.
    - id: d
      date: 2025-07-15T21:30:00Z
      outlet: The Sun
      language: en
      text: |
        TOON RAIDERS Newcastle on brink of landing 'new Neymar'

        NEWCASTLE are on the verge of snapping up Samba sensation Kaua Brandao. The Geordies have lodged a £17million bid for the Palmeiras whizkid, according to Brazilian outlet Globo Esporte. And fans are already going wild after footage of him nutmegging the same defender TWICE went viral. One wrote: "Get him on the plane." Another added: "Build the statue now."
    - id: e
      date: 2025-07-17T15:45:00Z
      outlet: UOL
      language: pt
      text: |
        Palmeiras recusa oferta do Newcastle por Kauã e encaminha volta de lateral

        O Palmeiras disse não ao Newcastle. A resposta à oferta de 20 milhões de euros por Kauã Brandão foi enviada ontem, sem contraproposta, segundo ouviu o UOL de duas pessoas envolvidas na conversa. A cúpula alviverde considerou o valor muito baixo.

        Em outra frente, o clube está perto de repatriar o lateral-esquerdo Wendel Sarmento, de 29 anos, hoje no Krasnodar. A reportagem apurou que os salários já estão acertados e que falta apenas o aval dos russos, aguardado para a próxima semana.
    - id: f
      date: 2025-07-17T18:20:00Z
      outlet: Nosso Palestra
      language: pt
      text: |
        Não rolou! Verdão rejeita investida inglesa por Cria da Academia

        O Palmeiras rejeitou os 20 milhões de euros oferecidos pelo Newcastle por Kauã Brandão. A informação é do UOL. O portal acrescenta que o lateral Wendel Sarmento, do Krasnodar, está próximo de reforçar o Alviverde e depende somente da liberação do clube russo.

        O elenco se reapresenta nesta sexta-feira (18), na Academia de Futebol, para o penúltimo treino antes da rodada do Brasileirão.
    - id: g
      date: 2025-07-18
      outlet: AS
      language: es
      text: |
        Portazo del Palmeiras al Newcastle: según UOL, el club paulista ha rechazado 20 millones de euros de las 'Urracas' por su perla Kauã Brandão (18 años).
  rumours:
    - {kind: move, person: Kauã Brandão, club: Newcastle United, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [ge, UOL], from: Palmeiras, stage: rejected, status: "off", fee: 20000000 EUR}
    - {kind: move, person: Wendel Sarmento, club: Palmeiras, window: 2025-summer, texts: [e, f], origins: [UOL], from: Krasnodar, stage: advanced, status: open}

- id: iberia-sanha
  texts:
    - id: a
      date: 2023-08-07T19:42:00Z
      outlet: L'Équipe
      author: Hugo Guillemet
      language: fr
      text: |
        Mercato : l'OL discute avec le Sporting pour Idrissa Sanhá

        À la recherche d'un défenseur central gaucher, l'Olympique Lyonnais a ouvert des négociations avec le Sporting Portugal pour Idrissa Sanhá (22 ans). Selon nos informations, les deux directions se sont parlé à deux reprises depuis jeudi. Né à Bissau et formé à Alcochete, l'international Espoirs portugais a disputé 26 matches la saison passée. Le dossier reste compliqué pour des Lyonnais dont la masse salariale est encadrée par la DNCG.
    - id: b
      date: 2023-08-08T08:15:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        Sporting: Lyon negoceia Sanhá, dizem em França

        O Lyon está em conversações com o Sporting para contratar Idrissa Sanhá, escreve o L'Équipe. O jornal francês adianta que os clubes já falaram duas vezes nos últimos dias, mas lembra as restrições financeiras impostas ao sétimo classificado da última Ligue 1.

        O central, de 22 anos, está ligado aos leões até 2026 e tem uma cláusula de rescisão de 45 milhões de euros.
    - id: c
      date: 2023-08-11T06:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        Sanhá a um passo de Lyon

        Sporting e Lyon estão muito perto de um entendimento para a transferência de Idrissa Sanhá, por 12 milhões de euros. Ao que O JOGO apurou, falta apenas que os franceses apresentem as garantias bancárias exigidas pela SAD verde e branca.

        Em Alvalade já se trabalha na sucessão e o nome que mais agrada, sabe o nosso jornal, é o de Mads Thorlund, dinamarquês de 21 anos do Midtjylland, observado por três vezes desde abril. Ainda não houve qualquer contacto.
    - id: d
      date: 2023-08-14T16:27:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Exklusiv: Leverkusen sticht Lyon bei Sanhá aus

        Bayer 04 Leverkusen hat sich nach Sky Infos mit Sporting Lissabon und Idrissa Sanhá auf einen Wechsel geeinigt. Die Ablöse beträgt 14 Millionen Euro, bis zu drei Millionen können als Boni hinzukommen. Der Medizincheck ist für Mittwoch angesetzt.

        Laut der portugiesischen Zeitung O Jogo stand der Innenverteidiger bereits kurz vor einem Transfer zu Olympique Lyon. Die Werkself stieg erst am Samstag ein und machte den Deal binnen 48 Stunden klar.
    - id: e
      date: 2023-08-14T20:50:00Z
      outlet: Foot Mercato
      language: fr
      text: |
        L'OL jette l'éponge pour Idrissa Sanhá

        Encore un coup dur entre Rhône et Saône. Comme l'a révélé Sky Allemagne, le Bayer Leverkusen s'est entendu avec le Sporting CP pour Idrissa Sanhá, contre 14 M€ hors bonus. D'après nos informations, les Gones ne surenchériront pas : incapables de fournir les garanties bancaires dans les délais, ils ont prévenu ce lundi soir les agents du défenseur qu'ils se retiraient du dossier.
    - id: f
      date: 2023-08-15T09:30:00Z
      outlet: Leonino
      language: pt
      text: |
        Reviravolta! Sanhá vai para a Alemanha e rende mais ao Sporting

        Afinal, Idrissa Sanhá vai jogar no Bayer Leverkusen. Segundo Florian Plettenberg, da Sky alemã, há acordo total por 14 milhões de euros, mais três em bónus, e os exames médicos estão marcados para quarta-feira. O Lyon, conta o Foot Mercato, desistiu do negócio.

        Recorde-se que, de acordo com o jornal O Jogo, Mads Thorlund, do Midtjylland, é o preferido da estrutura do Clube de Alvalade para ocupar a vaga no eixo da defesa.
    - id: g
      date: 2023-08-17T10:00:00Z
      outlet: Bayer 04 Leverkusen
      language: de
      text: |
        Bayer 04 verpflichtet Idrissa Sanhá

        Bayer 04 Leverkusen hat den portugiesischen U21-Nationalspieler Idrissa Sanhá von Sporting Lissabon verpflichtet. Der 22-jährige Abwehrspieler unterschrieb einen Vertrag bis zum 30. Juni 2028 und erhält die Rückennummer 15.

        „Es ging alles sehr schnell, aber ich hatte vom ersten Gespräch an ein gutes Gefühl“, sagte Sanhá, der bereits am Nachmittag erstmals mit der Mannschaft trainieren wird. „Ich kann es kaum erwarten, in der BayArena aufzulaufen.“
  rumours:
    - {kind: move, person: Idrissa Sanhá, club: Lyon, window: 2023-summer, texts: [a, b, c, d, e, f], origins: [Hugo Guillemet / L'Équipe, O Jogo, Foot Mercato], from: Sporting CP, stage: withdrawn, status: elsewhere, fee: 12000000 EUR}
    - {kind: move, person: Idrissa Sanhá, club: Bayer Leverkusen, window: 2023-summer, texts: [d, e, f, g], origins: [Florian Plettenberg / Sky Sport Deutschland, Bayer Leverkusen], from: Sporting CP, stage: done, status: done, fee: 14000000 EUR}
    - {kind: move, person: Mads Thorlund, club: Sporting CP, window: 2023-summer, texts: [c, f], origins: [O Jogo], from: Midtjylland, stage: interest, status: open}

- id: iberia-etxaniz
  texts:
    - id: a
      date: 2025-03-11T21:15:00Z
      outlet: Bild
      author: Christian Falk
      language: de
      text: |
        Bayern-Späher in Spanien: Dieser Baske steht auf der Liste!

        Seinen Namen müssen die Fans noch üben …

        Nach BILD-Informationen beschäftigt sich der FC Bayern für den Sommer mit Unax Etxaniz (22) von Real Sociedad San Sebastián. Münchner Scouts saßen seit Januar dreimal auf der Tribüne, ihre Berichte fielen glänzend aus. Der Sechser gilt als extrem ballsicher, studiert nebenbei Maschinenbau.

        Praktisch: In seinem Vertrag (bis 2027) steckt eine Ausstiegsklausel über 50 Mio. Euro. Gespräche gab es noch nicht.
    - id: b
      date: 2025-03-12T08:40:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        En Alemania sitúan a Etxaniz en la agenda del Bayern

        El gran curso de Unax Etxaniz no pasa inadvertido. Según el diario 'Bild', el Bayern de Múnich tiene al pivote de la Real Sociedad en su lista para el próximo verano y ha enviado ojeadores a verle en tres ocasiones. El rotativo germano precisa que todavía no se han producido contactos y recuerda que la cláusula del de Azkoitia es de 50 millones de euros.
    - id: c
      date: 2025-03-12T13:00:00Z
      outlet: Bavarian Football Works
      language: en
      text: |
        Report: Bayern Munich scouting Real Sociedad midfielder Unax Etxaniz

        Another week, another No. 6. Per Bild's Christian Falk (as captured by @iMiaSanMia), Bayern Munich has watched Real Sociedad's Unax Etxaniz three times this year and is considering him for the summer. The 22-year-old has a €50 million release clause.

        Does Bayern really need another midfielder? Probably not. Has that ever stopped us from talking about one for four straight months? Also no.
    - id: d
      date: 2025-03-20T06:10:00Z
      outlet: El Diario Vasco
      language: es
      text: |
        La Real negocia ya la renovación de Etxaniz

        La Real Sociedad no ha querido esperar al final de la temporada. Según ha podido saber este periódico, el club se reunió el martes en Zubieta con los representantes de Unax Etxaniz para negociar la ampliación de un contrato que expira en 2027. La idea es alargarlo tres años, situar al canterano en el primer escalón salarial de la plantilla y elevar de forma notable su cláusula.

        El encuentro duró cerca de dos horas y transcurrió en un clima cordial. Las partes se han citado de nuevo a la vuelta del parón de selecciones, que el azkoitiarra pasa concentrado con la sub-21.

        El movimiento llega una semana después de que el diario alemán Bild desvelara que el Bayern le sigue con vistas al verano. En las oficinas de Anoeta niegan que una cosa tenga que ver con la otra y aseguran que la cita estaba fijada desde Navidad.

        Etxaniz ingresó en la Real en edad infantil procedente del Anaitasuna, después de haber compaginado el fútbol con la pelota hasta los doce años. Pasó dos campañas en el Sanse y una rotura del menisco retrasó su salto al primer equipo, con el que debutó en octubre de 2023. Este curso es el segundo jugador de campo con más minutos y el que más balones recupera. Sigue viviendo con sus padres y le quedan cuatro asignaturas para terminar Ingeniería Mecánica.
    - id: e
      date: 2025-04-02T22:55:00Z
      outlet: Cadena SER
      author: Mikel Arrizabalo
      language: es
      text: |
        Podemos adelantar que hay acuerdo total entre la Real Sociedad y Unax Etxaniz para renovar hasta 2030. Se ha cerrado esta tarde. La cláusula sube a 80 millones.
    - id: f
      date: 2025-04-04T10:00:00Z
      outlet: Real Sociedad
      language: es
      text: |
        Unax Etxaniz, hasta 2030

        La Real Sociedad y Unax Etxaniz han firmado esta mañana la ampliación del contrato del centrocampista hasta el final de la temporada 2029/30. El de Azkoitia, que llegó a Zubieta con trece años, suma 61 partidos con la camiseta txuri urdin.

        "Estoy donde soñaba estar cuando venía a Anoeta con mi aita. No he tenido que pensarlo mucho", ha señalado. Zorionak, Unax!
    - id: g
      date: 2025-04-04T12:25:00Z
      outlet: Sport1
      language: de
      text: |
        Bayern-Kandidat verlängert in Spanien

        Unax Etxaniz hat seinen Vertrag bei Real Sociedad vorzeitig bis 2030 verlängert. Das gaben die Basken am Freitag bekannt. „Ich bin dort, wovon ich immer geträumt habe“, wird der 22-Jährige in der Mitteilung zitiert.

        Im März hatte die Bild berichtet, der FC Bayern habe den Mittelfeldspieler für den Sommer ins Auge gefasst. Etxaniz kommt bislang auf 61 Pflichtspiele für seinen Jugendklub.
  rumours:
    - {kind: move, person: Unax Etxaniz, club: Bayern Munich, window: 2025-summer, texts: [a, b, c, d, g], origins: [Christian Falk / Bild], from: Real Sociedad, stage: interest, status: "off"}
    - {kind: stay, person: Unax Etxaniz, club: Real Sociedad, window: 2025-summer, texts: [d, e, f, g], origins: [El Diario Vasco, Mikel Arrizabalo / Cadena SER, Real Sociedad], stage: done, status: done}

- id: iberia-valadares
  texts:
    - id: a
      date: 2024-12-10T15:05:00Z
      outlet: Itatiaia
      language: pt
      text: |
        Cruzeiro abre conversas com o técnico português Rui Valadares

        O Cruzeiro procurou Rui Valadares, do Rio Ave, para comandar o time a partir de janeiro. A Itatiaia apurou que a diretoria celeste fez uma videoconferência de quase três horas com o treinador, de 47 anos, no domingo (8).

        O plano B da Raposa, ainda conforme apuração da reportagem, é o argentino Hernán Quiroz, do Defensa y Justicia, que agrada pelo trabalho com jovens, mas não foi contatado. A reapresentação do elenco na Toca está marcada para o dia 3.
    - id: b
      date: 2024-12-10T19:30:00Z
      outlet: zerozero
      language: pt
      text: |
        Rui Valadares cobiçado no Brasil

        Pode estar a caminho mais um treinador português para o Brasileirão. A rádio Itatiaia, de Belo Horizonte, avança que o Cruzeiro já conversou com Rui Valadares e quer tê-lo no banco em janeiro.

        O técnico cumpre a segunda época no Rio Ave, que ocupa um tranquilo oitavo lugar, depois de passagens por Mafra e Feirense. Tem contrato em Vila do Conde até junho de 2026.
    - id: c
      date: 2024-12-11T13:10:00Z
      outlet: Doble Amarilla
      language: es
      text: |
        Alerta en Varela: Quiroz, en la lista de Cruzeiro

        Hernán Quiroz, entrenador de Defensa y Justicia, es uno de los candidatos para dirigir a Cruzeiro desde enero, según informó la radio brasileña Itatiaia. De todos modos, el DT del Halcón corre de atrás: el mismo medio señala que la prioridad de los de Belo Horizonte es el portugués Rui Valadares, de Rio Ave, con quien ya hubo una charla.
    - id: d
      date: 2024-12-16T07:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        Valadares diz não ao Cruzeiro

        Rui Valadares recusou o convite do Cruzeiro. O treinador do Rio Ave comunicou ontem a decisão aos dirigentes brasileiros, sabe O JOGO, apesar de ter em cima da mesa um salário quatro vezes superior ao que aufere nos Arcos. Pesaram razões familiares: o técnico foi pai há dois meses e não quer, nesta fase, atravessar o Atlântico. Os mineiros, que contavam com ele no arranque da pré-época, em janeiro, já foram informados de que a resposta é definitiva.
    - id: e
      date: 2024-12-19T23:20:00Z
      outlet: TyC Sports
      author: Germán García Grova
      language: es
      text: |
        Hernán Quiroz será el nuevo DT de Cruzeiro. Me confirman acuerdo total con el entrenador y con Defensa y Justicia. Contrato por dos años, asume el 3 de enero.
    - id: f
      date: 2024-12-20T11:45:00Z
      outlet: O Tempo
      language: pt
      text: |
        Quem é Hernán Quiroz, argentino que acertou com o Cruzeiro

        O Cruzeiro chegou a um acordo com Hernán Quiroz, de 44 anos, que deixará o Defensa y Justicia para assumir a equipe em janeiro. A informação é do jornalista argentino Germán García Grova, da TyC Sports. Ex-volante de carreira discreta, ele é conhecido pela marcação alta e por lançar garotos.

        O nome ganhou força depois que Rui Valadares, do Rio Ave, recusou a Raposa por motivos familiares, como noticiou o jornal português O Jogo.
    - id: g
      date: 2024-12-23T14:00:00Z
      outlet: Cruzeiro
      language: pt
      text: |
        Bienvenido, Hernán Quiroz!

        O Cruzeiro comunica a contratação do técnico Hernán Quiroz, que estava no Defensa y Justicia, da Argentina. O profissional assinou vínculo até dezembro de 2026 e inicia os trabalhos na Toca da Raposa 2 no dia 3 de janeiro, acompanhado de dois auxiliares e um preparador físico. A data da entrevista coletiva de apresentação será divulgada em breve à Nação Azul.
  rumours:
    - {kind: move, person: Rui Valadares, club: Cruzeiro, window: 2025-winter, texts: [a, b, c, d, f], origins: [Itatiaia, O Jogo], from: Rio Ave, stage: rejected, status: "off"}
    - {kind: move, person: Hernán Quiroz, club: Cruzeiro, window: 2025-winter, texts: [a, c, e, f, g], origins: [Itatiaia, Germán García Grova / TyC Sports, Cruzeiro], from: Defensa y Justicia, stage: done, status: done}

- id: iberia-mosquera
  texts:
    - id: a
      date: 2024-07-03T10:30:00Z
      outlet: Relevo
      language: es
      text: |
        El Lyon llama a la puerta del Levante por Yuliana Mosquera

        El Olympique de Lyon negocia con el Levante el fichaje de Yuliana Mosquera, según confirman a Relevo fuentes de la operación. La delantera colombiana, de 23 años, viene de marcar 16 goles en la Liga F y tiene una temporada más de contrato.

        El recorte presupuestario en la sección femenina granota facilita las cosas. Mosquera aterrizó en Valencia en 2022 desde el América de Cali, prácticamente como una desconocida, y hoy es fija en su selección.
    - id: b
      date: 2024-07-03T15:10:00Z
      outlet: Olympique et Lyonnais
      language: fr
      text: |
        OL féminin : une buteuse colombienne dans le viseur

        Les Fenottes tiennent-elles leur prochaine attaquante ? À en croire le média espagnol Relevo, l'OL négocie avec Levante pour s'attacher les services de Yuliana Mosquera. Auteure de 16 buts en championnat la saison dernière, la Colombienne de 23 ans est encore sous contrat pour un an. Elle occuperait une place d'extra-communautaire dans l'effectif rhodanien, qui retrouvera le chemin de l'entraînement fin juillet.
    - id: c
      date: 2024-07-05T16:00:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Manchester United keen on Levante's Colombia striker Yuliana Mosquera

        Manchester United have placed Yuliana Mosquera on their shortlist as they look to add goals before the new Women's Super League season, the Guardian understands. The FA Cup holders have watched the Levante forward repeatedly since the turn of the year but have yet to make an approach.

        They may have to move quickly. The Spanish website Relevo reported this week that Lyon, the eight-times European champions, were already in talks over the 23-year-old.
    - id: d
      date: 2024-07-09T18:25:00Z
      outlet: Le Progrès
      language: fr
      text: |
        OL féminin. Accord trouvé pour Yuliana Mosquera

        Selon nos informations, l'Olympique Lyonnais est tombé d'accord ce mardi avec Levante et avec Yuliana Mosquera. Le transfert s'élève à 320 000 euros et un contrat de trois ans attend l'avant-centre. Actuellement en stage avec la Colombie pour préparer les Jeux olympiques, elle passera sa visite médicale la semaine prochaine, dès l'arrivée de sa sélection en France.
    - id: e
      date: 2024-07-10T01:15:00Z
      outlet: El Tiempo
      language: es
      text: |
        ¡Bombazo! Yuliana Mosquera jugará en el club más ganador de Europa

        El fútbol femenino colombiano está de fiesta. De acuerdo con el diario francés Le Progrès, el Lyon llegó a un acuerdo con el Levante y con Yuliana Mosquera y pagará 320.000 euros (unos 1.390 millones de pesos) por la goleadora nacida en Quibdó. Solo faltan los exámenes médicos y la firma.

        La chocoana también estaba en los planes del Manchester United, según había revelado The Guardian. Por ahora sigue concentrada con la Selección en Bogotá.
    - id: f
      date: 2024-07-11
      outlet: Fútbol Femenino Al Día
      language: es
      text: |
        El Lyon pregunta por Mosquera

        El Olympique de Lyon estaría negociando con el Levante la incorporación de Yuliana Mosquera, tal y como publicó Relevo. La atacante cafetera ha sido una de las sensaciones de la pasada Liga F, con 16 dianas, y le resta un año de contrato con las granotas. Habrá que ver si las conversaciones llegan a buen puerto en las próximas semanas.
  rumours:
    - {kind: move, person: Yuliana Mosquera, club: Lyon, window: 2024-summer, texts: [a, b, c, d, e, f], origins: [Relevo, Le Progrès], from: Levante, stage: agreed, status: open, fee: 320000 EUR}
    - {kind: move, person: Yuliana Mosquera, club: Manchester United, window: 2024-summer, texts: [c, e], origins: [Tom Garry / The Guardian], from: Levante, stage: interest, status: open}

- id: iberia-perdomo
  texts:
    - id: a
      date: 2025-07-03T12:00:00Z
      outlet: Ovación
      language: es
      text: |
        Peñarol le hizo una oferta a Gastón Perdomo, que quedó libre en Italia

        Peñarol quiere un zaguero de jerarquía para los octavos de la Libertadores y fue por un viejo conocido. Según supo Ovación, el aurinegro le ofreció un contrato por 18 meses a Gastón Perdomo, cuyo vínculo con Cagliari terminó el lunes.

        El sanducero, de 33 años, se formó en Las Acacias y emigró en 2014. Está de vacaciones en Paysandú y pidió una semana para contestar. "Sabe que es un esfuerzo enorme para nosotros", dijo una fuente del consejo directivo.
    - id: b
      date: 2025-07-03T16:45:00Z
      outlet: CagliariNews24
      language: it
      text: |
        Perdomo, ritorno a casa? C'è l'offerta del Peñarol

        Appena salutata la Sardegna per fine contratto, Gaston Perdomo potrebbe ripartire da dove tutto era cominciato. Stando a quanto riporta il quotidiano uruguaiano Ovación, il Peñarol ha proposto un accordo di un anno e mezzo al difensore svincolato, che si è preso qualche giorno per riflettere. Con la maglia del Cagliari il classe 1992 ha collezionato 118 presenze e 7 reti, compresa quella pesantissima nella volata salvezza di due stagioni fa.
    - id: c
      date: 2025-07-07T20:10:00Z
      outlet: GZH
      author: Eduardo Gabardo
      language: pt
      text: |
        Grêmio entra na disputa por zagueiro uruguaio que estava na Itália

        O Grêmio negocia com Gastón Perdomo, 33 anos, livre no mercado desde que deixou o Cagliari. A coluna apurou que o empresário do defensor esteve nesta segunda-feira (7) no CT Luiz Carvalho. O Tricolor não precisaria pagar pela transferência, apenas luvas diluídas no salário.

        Há concorrência: segundo o jornal Ovación, de Montevidéu, o Peñarol já apresentou proposta. A direção gremista aposta na diferença financeira e na proximidade de Porto Alegre com o Uruguai.
    - id: d
      date: 2025-07-08T10:20:00Z
      outlet: Portal do Gremista
      language: pt
      text: |
        Xerife à vista? Grêmio conversa com Gastón Perdomo

        O Imortal abriu negociação com o zagueiro uruguaio Gastón Perdomo, sem clube após o fim do contrato com o Cagliari. Quem informa é o jornalista Eduardo Gabardo, de GZH. O agente do atleta esteve no CT na segunda-feira. Com 1,89m e forte na bola aérea, ele chegaria para arrumar um setor que sofreu gols em nove dos últimos dez jogos. E aí, torcedor, aprova?
    - id: e
      date: 2025-07-10T14:35:00Z
      outlet: Sport 890
      language: es
      text: |
        Perdomo le dijo que no a Peñarol: "Fue la llamada más difícil de mi carrera"

        Gastón Perdomo contó esta mañana en Sport 890 que rechazó la oferta del carbonero. "Anoche llamé al presidente, le agradecí y le dije que ahora no. Fue la llamada más difícil de mi carrera", relató el ex Cagliari, que está libre.

        Consultado por Gremio, admitió que las charlas existen: "Mi representante está negociando con ellos, es verdad, pero no hay nada cerrado ni cerca de cerrarse".
    - id: f
      date: 2025-07-10T18:00:00Z
      outlet: Correio do Povo
      language: pt
      text: |
        Perdomo recusa o Peñarol e admite tratativas com o Grêmio

        Em entrevista à rádio uruguaia Sport 890, nesta quinta-feira, o zagueiro Gastón Perdomo revelou que recusou a oferta do Peñarol, clube que o formou. Ele também reconheceu que o seu representante negocia com o Grêmio, mas tratou de conter a euforia: "Não há nada fechado, nem perto de fechar". O defensor não atua desde o fim de maio e precisaria de cerca de três semanas de preparação.
    - id: g
      date: 2025-07-11
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Svincolati, Gaston Perdomo dice no al Peñarol e tratta con il Gremio: lo ha raccontato lo stesso difensore, in uscita a zero dal Cagliari, ai microfoni di Sport 890.
  rumours:
    - {kind: move, person: Gastón Perdomo, club: Peñarol, window: 2025-summer, texts: [a, b, c, e, f, g], origins: [Ovación, Sport 890], from: Cagliari, stage: rejected, status: "off"}
    - {kind: move, person: Gastón Perdomo, club: Grêmio, window: 2025-summer, texts: [c, d, e, f, g], origins: [Eduardo Gabardo / GZH, Sport 890], from: Cagliari, stage: talks, status: open}

- id: iberia-vukelic
  texts:
    - id: a
      date: 2025-11-12T06:30:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Milan, il nove di gennaio gioca nel Porto: contatti per Vukelic

        Il Diavolo ha scelto il centravanti da regalarsi a gennaio. Si chiama Andrija Vukelic, ha 24 anni, è alto un metro e novantuno e con il Porto ha già segnato undici gol da agosto. Alla Gazzetta risulta che la scorsa settimana ci sia stato un primo contatto con i suoi agenti, in un albergo del centro.

        Montenegrino di Niksic, cresciuto nel Partizan, da bambino aveva in camera il poster di Savicevic. Il problema è il prezzo: i Dragoni lo valutano 40 milioni e non sono abituati agli sconti.
    - id: b
      date: 2025-11-12T09:05:00Z
      outlet: SempreMilan
      language: en
      text: |
        GdS: Milan make contact over Porto striker ahead of January window

        AC Milan have identified Andrija Vukelic as their main target for January and have already met his agents, a report claims. According to this morning's edition of La Gazzetta dello Sport, the meeting took place in a city-centre hotel last week.

        The Montenegro international has 11 goals for Porto this season. The Portuguese club value him at €40m, which would take up more or less the entire winter budget of the Rossoneri.
    - id: c
      date: 2025-11-12T10:50:00Z
      outlet: Notícias ao Minuto
      language: pt
      text: |
        Alarme no Dragão. AC Milan já se mexe por Vukelic

        Andrija Vukelic é o eleito do AC Milan para reforçar o ataque em janeiro, escreve, esta quarta-feira, o jornal italiano La Gazzetta dello Sport, que dá conta de uma reunião com os empresários do avançado do FC Porto.

        Os azuis e brancos avaliam o montenegrino em 40 milhões de euros, mais do triplo do que pagaram ao Partizan, no verão de 2024.
    - id: d
      date: 2025-11-13T15:20:00Z
      outlet: Calciomercato Rossonero
      language: it
      text: |
        Vukelic-Milan, ci siamo: il bomber è a un passo!

        Tifosi, preparatevi. Andrija Vukelic è ormai vicinissimo a vestire la maglia del Milan a gennaio. Come scritto ieri dalla Gazzetta dello Sport, la dirigenza ha incontrato gli agenti dell'attaccante del Porto, e quando ci si siede a un tavolo a novembre vuol dire che il più è fatto. Ecco come cambierebbe la formazione con il gigante montenegrino al centro del tridente.
    - id: e
      date: 2025-11-14T07:00:00Z
      outlet: A Bola
      language: pt
      text: |
        Empresário de Vukelic: «Milan? É tudo inventado»

        Goran Lalatovic, representante de Andrija Vukelic, desmente em absoluto que o Milan esteja a tentar contratar o ponta de lança do FC Porto para janeiro. «É tudo inventado. Não vou a Milão há mais de um ano e ninguém desse clube me ligou, nem a mim nem ao FC Porto. Não existe interesse nenhum», disse a A BOLA.

        O avançado está ao serviço da seleção do Montenegro e só regressa ao Olival na quarta-feira.
    - id: f
      date: 2025-11-14T11:30:00Z
      outlet: MilanNews.it
      language: it
      text: |
        L'agente di Vukelic gela tutti: "Il Milan? Tutto inventato"

        Intervistato dal quotidiano portoghese A Bola, Goran Lalatovic, procuratore di Andrija Vukelic, ha smentito le voci su un approdo in rossonero a gennaio dell'attaccante del Porto: "È tutto inventato. Non vado a Milano da più di un anno e nessuno di quel club mi ha chiamato. Non c'è alcun interesse".
    - id: g
      date: 2025-11-14T13:00:00Z
      outlet: Portal dos Dragões
      language: pt
      text: |
        Novela acabou antes de começar

        Durou dois dias o rumor que colocava Vukelic no AC Milan em janeiro. O agente do nosso goleador garantiu ao jornal A Bola que não houve reunião, telefonema ou interesse dos italianos.

        Entretanto, há boas notícias na formação: o Jornal de Notícias revela hoje que o FC Porto já apresentou uma proposta de renovação a Martim Seixas, extremo de 18 anos da equipa B, e espera ter a resposta até ao Natal.
  rumours:
    - {kind: move, person: Andrija Vukelic, club: AC Milan, window: 2026-winter, texts: [a, b, c, d, e, f, g], origins: [La Gazzetta dello Sport], from: Porto, stage: denied, status: "off"}
    - {kind: stay, person: Martim Seixas, club: Porto, window: 2026-winter, texts: [g], origins: [Jornal de Notícias], stage: bid, status: open}

- id: iberia-berlanga
  texts:
    - id: a
      date: 2024-01-09T22:50:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Fiorentina, avviata la trattativa con il Betis per Nacho Berlanga

        Nome nuovo per le fasce della Fiorentina. Secondo quanto raccolto dalla nostra redazione, i viola hanno avviato oggi i contatti con il Betis Siviglia per Nacho Berlanga, esterno mancino classe 2000. L'idea è un acquisto a titolo definitivo, ma non è ancora stata presentata un'offerta. Lo spagnolo ha trovato poco spazio in questa prima parte di stagione: appena quattro partite da titolare tra Liga ed Europa League.
    - id: b
      date: 2024-01-10T09:25:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        La Fiorentina viene a por Nacho Berlanga

        Desde Italia llega una posible solución a los apuros del Betis con el límite salarial. Asegura Gianluca Di Marzio, especialista en mercado de Sky Sport, que la Fiorentina ha iniciado conversaciones para comprar a Nacho Berlanga en este mes de enero.

        El extremo de Dos Hermanas, con contrato hasta 2027, ha ido perdiendo protagonismo desde su lesión de tobillo en septiembre y no sale de inicio en Liga desde hace dos meses.
    - id: c
      date: 2024-01-15T12:10:00Z
      outlet: ABC de Sevilla
      language: es
      text: |
        El Betis rechaza cinco millones de la Fiorentina por Berlanga

        El Real Betis ha rechazado una oferta de cinco millones de euros de la Fiorentina por Nacho Berlanga, según ha podido saber Alfinaldelapalmera. En Heliópolis entienden que traspasarlo ahora sería hacerlo en su momento de menor valor.

        Por otra parte, este medio ha confirmado que la dirección deportiva sigue de cerca a Lautaro Insfrán, extremo paraguayo de 21 años de Libertad, como opción para este mismo mercado. Un técnico del club lo verá en directo en el Preolímpico de Venezuela.
    - id: d
      date: 2024-01-15T14:40:00Z
      outlet: FirenzeViola
      language: it
      text: |
        Dalla Spagna: no del Betis ai 5 milioni per Berlanga

        Si complica la strada che porta a Nacho Berlanga. Come scrive ABC de Sevilla, il Betis ha respinto la proposta da 5 milioni di euro della Fiorentina, ritenendo di non dover svendere il giocatore dopo mesi condizionati da un infortunio alla caviglia. I dirigenti gigliati sono intanto in partenza per Riad, dove giovedì la squadra giocherà la semifinale di Supercoppa.
    - id: e
      date: 2024-01-16T16:00:00Z
      outlet: Versus
      language: es
      text: |
        Desde España ponen los ojos en Lautaro Insfrán

        El Real Betis tiene en la mira para este mercado a Lautaro Insfrán, figura de Libertad y de la Albirroja Sub 23, de acuerdo con lo publicado por el diario ABC de Sevilla. El club andaluz enviará a un emisario al Preolímpico para observar al atacante gumarelo, que en el 2023 marcó nueve goles y dio siete asistencias entre el Apertura y el Clausura.
    - id: f
      date: 2024-01-25T18:32:00Z
      outlet: Relevo
      author: Matteo Moretto
      language: es
      text: |
        Exclusiva: cambia la fórmula y Nacho Berlanga se va a la Fiorentina. Acuerdo total con el Betis para una cesión hasta junio por 800.000 euros, sin opción de compra. Mañana, reconocimiento médico.
    - id: g
      date: 2024-01-27T11:00:00Z
      outlet: ACF Fiorentina
      language: it
      text: |
        Berlanga è un calciatore viola

        ACF Fiorentina comunica di aver acquisito, a titolo temporaneo fino al 30 giugno 2024, i diritti alle prestazioni sportive del calciatore Nacho Berlanga dal Real Betis Balompié. Nato a Dos Hermanas il 4 maggio 2000, Berlanga ha disputato con il club andaluso 83 partite, realizzando 11 reti. Il nuovo calciatore viola indosserà la maglia numero 17.
    - id: h
      date: 2024-01-27T12:15:00Z
      outlet: Muchodeporte
      language: es
      text: |
        Oficial: Berlanga, cedido a la Fiorentina

        Nacho Berlanga ya es jugador de la Fiorentina. El club italiano ha anunciado este mediodía que el canterano del Betis jugará allí a préstamo hasta el 30 de junio y que llevará el dorsal 17. El comunicado no da cifras, aunque Matteo Moretto adelantó en Relevo que los verdiblancos ingresarán 800.000 euros por la cesión y que no hay opción de compra.
  rumours:
    - {kind: move, person: Nacho Berlanga, club: Fiorentina, window: 2024-winter, texts: [a, b, c, d, f, g, h], origins: [Gianluca Di Marzio / Sky Sport Italia, ABC de Sevilla, Matteo Moretto / Relevo, Fiorentina], from: Real Betis, stage: done, status: done, fee: 800000 EUR}
    - {kind: move, person: Lautaro Insfrán, club: Real Betis, window: 2024-winter, texts: [c, e], origins: [ABC de Sevilla], from: Libertad, stage: interest, status: open}

- id: iberia-pacifico
  texts:
    - id: a
      date: 2026-01-06T13:12:00Z
      outlet: O Dia
      author: Venê Casagrande
      language: pt
      text: |
        Flamengo abre negociação com o Fulham pelo volante Everton Pacífico

        O Flamengo definiu o seu principal alvo para o meio-campo nesta janela. A reportagem apurou que o Rubro-Negro iniciou conversas com o Fulham para contratar Everton Pacífico, de 27 anos. O primeiro contato entre os clubes aconteceu logo depois do Réveillon.

        Nascido em São Gonçalo e revelado pelo Coritiba, o volante está na Inglaterra desde 2022 e tem contrato até junho de 2027. Ele nunca escondeu que era torcedor do clube da Gávea na infância.
    - id: b
      date: 2026-01-06T15:00:00Z
      outlet: Coluna do Fla
      language: pt
      text: |
        Vem aí? Mengão negocia com volante da Premier League

        O Flamengo não está para brincadeira em 2026. O Mais Querido abriu conversas com o Fulham (ING) para ter Everton Pacífico ainda neste mês de janeiro. A informação foi divulgada primeiramente pelo jornalista Venê Casagrande.

        Na atual temporada europeia, o meio-campista soma 15 partidas, sete como titular. Enquanto a diretoria trabalha, o time sub-20 se prepara para a estreia no Campeonato Carioca.
    - id: c
      date: 2026-01-07T09:40:00Z
      outlet: Cottagers Confidential
      language: en
      text: |
        Flamengo come calling for Pacifico

        Flamengo have opened talks with Fulham about a January move for Everton Pacifico, according to Brazilian journalist Vene Casagrande, whose story was picked up by Coluna do Fla. The midfielder has started only seven times this season and grew up supporting the Rio giants, so it is easy to see the attraction. Whether the Whites can spare a body in the middle of the park right now is another matter.
    - id: d
      date: 2026-01-13T17:30:00Z
      outlet: The Athletic
      language: en
      text: |
        Fulham reject Flamengo's €12m bid for Everton Pacifico

        Fulham have turned down an offer of €12million (£10.4m; $14m) from Flamengo for Everton Pacifico. Sources with knowledge of the talks, who spoke anonymously to protect relationships, told The Athletic that the bid arrived on Friday and was rejected on Monday.

        The timing, rather than the money, was the obstacle. Fulham have one midfielder at the Africa Cup of Nations and lost another to a knee injury at the weekend. Pacifico, 27, joined from Coritiba in 2022 and has made 96 appearances.
    - id: e
      date: 2026-01-13T19:05:00Z
      outlet: Lance!
      language: pt
      text: |
        Fulham recusa R$ 75 milhões do Flamengo por Everton Pacífico, diz site

        O Fulham rejeitou a proposta de 12 milhões de euros (R$ 75 milhões) feita pelo Flamengo por Everton Pacífico, segundo o "The Athletic". De acordo com a publicação, o problema não foi o valor, e sim o momento: a equipe de Londres tem dois desfalques no setor. O brasileiro foi titular no último fim de semana, pela Copa da Inglaterra.
    - id: f
      date: 2026-01-20T12:00:00Z
      outlet: ge
      language: pt
      text: |
        Flamengo desiste de Everton Pacífico agora e planeja nova investida em julho

        O Flamengo encerrou as tentativas de tirar Everton Pacífico do Fulham nesta janela. A decisão foi tomada na segunda-feira, em reunião no Ninho do Urubu, apurou o ge. Depois da recusa dos ingleses, o departamento de futebol concluiu que aumentar a oferta de 12 milhões de euros não mudaria a resposta.

        O nome, porém, não foi riscado. O clube pretende voltar à carga em julho, depois da Copa do Mundo, quando o volante entrará no último ano de contrato e o poder de barganha dos londrinos será menor.

        A estratégia não é nova na Gávea. Nos últimos anos, boa parte dos reforços vindos da Europa chegou no meio da temporada brasileira, período em que os clubes de lá reformulam os elencos. Pesa também o fluxo de caixa: as parcelas de premiações e de direitos de transmissão mais robustas entram no segundo trimestre.

        Até lá, a comissão técnica vai se virar com o que tem. São quatro volantes no grupo principal, um deles em fase final de recuperação de uma cirurgia no púbis, e dois garotos do sub-20 foram chamados para completar os treinos. Internamente, a avaliação é de que o número basta para o Carioca, o início do Brasileirão e a fase de grupos da Libertadores.

        Pacífico, de 27 anos, disputou 97 jogos pelo time inglês e marcou quatro gols. Procurado, o estafe do jogador preferiu não se manifestar.
    - id: g
      date: 2026-01-21
      outlet: BBC Sport
      language: en
      text: |
        Flamengo have given up on signing Fulham's Brazilian midfielder Everton Pacifico, 27, this month but plan to try again in July. (Globo Esporte - in Portuguese)
  rumours:
    - {kind: move, person: Everton Pacífico, club: Flamengo, window: 2026-winter, texts: [a, b, c, d, e, f, g], origins: [Venê Casagrande / O Dia, The Athletic, ge], from: Fulham, stage: withdrawn, status: "off", fee: 12000000 EUR}
    - {kind: move, person: Everton Pacífico, club: Flamengo, window: 2026-summer, texts: [f, g], origins: [ge], from: Fulham, stage: interest, status: open}

- id: iberia-ferreyra-paz
  texts:
    - id: a
      date: 2025-08-04T15:30:00Z
      outlet: La Capital
      language: es
      text: |
        Central recibió una oferta de Brujas por Bautista Ferreyra Paz

        A Arroyito llegó el correo que muchos temían. Brujas de Bélgica ofertó 5 millones de dólares por Bautista Ferreyra Paz, el lateral derecho de 21 años que es una de las revelaciones de Rosario Central. El dato fue confirmado a este diario por un alto dirigente canalla.

        El juvenil, oriundo de Venado Tuerto, jugaba de ocho hasta la reserva y lleva 38 partidos en primera. La respuesta se dará antes del fin de semana.
    - id: b
      date: 2025-08-05T07:50:00Z
      outlet: Walfoot
      language: fr
      text: |
        Le Club de Bruges passe à l'offensive en Argentine

        Les Blauw en Zwart cherchent un arrière droit et sont allés le dénicher loin de la Venise du Nord. D'après le quotidien argentin La Capital, le Club de Bruges a transmis une offre de 5 millions de dollars, soit environ 4,3 millions d'euros, à Rosario Central pour Bautista Ferreyra Paz. Cet ancien milieu de terrain de 21 ans n'a encore jamais joué hors de son pays.
    - id: c
      date: 2025-08-08T21:00:00Z
      outlet: Rosario3
      language: es
      text: |
        Central rechazó la propuesta belga por Ferreyra Paz

        La comisión directiva de Rosario Central resolvió este viernes rechazar los 5 millones de dólares que puso Brujas por Bautista Ferreyra Paz. Según averiguó Rosario3, no conformaron ni el monto ni los plazos de pago, que se estiraban hasta 2028. "Para nosotros es un tema terminado", dijeron en la sede de calle Mitre. El defensor quedó concentrado para el partido de mañana.
    - id: d
      date: 2025-08-21T19:14:00Z
      outlet: Sacha Tavolieri
      language: fr
      text: |
        EXCL. Dossier relancé et bouclé ! Le Club Bruges a trouvé ce soir un accord total avec Rosario Central et Bautista Ferreyra Paz : 7 M$ + 15 % à la revente. Contrat jusqu'en 2029, visite médicale lundi.
    - id: e
      date: 2025-08-21T23:40:00Z
      outlet: Olé
      language: es
      text: |
        Giro inesperado: Central vende a Ferreyra Paz a Brujas

        Parecía caído, pero los belgas volvieron con la billetera más gorda. De acuerdo con el periodista Sacha Tavolieri, Brujas se puso de acuerdo con Rosario Central y con Bautista Ferreyra Paz: serán 7 millones de dólares y el Canalla se guardará un 15% de una futura venta. El lunes, siempre según esa fuente, tiene turno para la revisión médica. ¿Llega a jugar el clásico del sábado?
    - id: f
      date: 2025-08-22T08:30:00Z
      outlet: Foot Belgique Express
      language: fr
      text: |
        Dossier relancé et bouclé pour Ferreyra Paz

        Dossier relancé et bouclé ! Le Club Bruges a trouvé un accord total avec Rosario Central et Bautista Ferreyra Paz : 7 M$, plus 15 % à la revente. Contrat jusqu'en 2029, visite médicale lundi.
    - id: g
      date: 2025-08-26T16:00:00Z
      outlet: Club Brugge
      language: en
      text: |
        Bienvenido, Bautista!

        Bautista Ferreyra Paz is a Club Brugge player. The 21-year-old Argentinian right-back makes the move from Rosario Central and has signed a contract until 2029.

        Ferreyra Paz came through the academy in Rosario and made his first-team debut in April of last year, going on to play 41 matches. He will wear number 24 for Blauw-Zwart and joins the group at the Belfius Basecamp as soon as his work permit is in order.
  rumours:
    - {kind: move, person: Bautista Ferreyra Paz, club: Club Brugge, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [La Capital, Rosario3, Sacha Tavolieri, Club Brugge], from: Rosario Central, stage: done, status: done, fee: 7000000 USD}

- id: iberia-outeiro
  texts:
    - id: a
      date: 2024-08-20T06:00:00Z
      outlet: Diario de León
      language: es
      text: |
        El Chaves portugués pregunta por Brais Outeiro

        A cuatro días del inicio de la liga en Primera Federación, a la Ponferradina le ha salido un frente inesperado. El Desportivo de Chaves, recién descendido a la segunda categoría lusa, ha llamado al club berciano para preguntar por Brais Outeiro, según ha sabido este periódico.

        El delantero de Verín, de 26 años, hizo doce goles el curso pasado y tiene contrato hasta 2026. A favor de los portugueses juega el mapa: de su casa al estadio flaviense hay apenas media hora de coche.
    - id: b
      date: 2024-08-20T14:20:00Z
      outlet: A Voz de Trás-os-Montes
      language: pt
      text: |
        Desportivo de Chaves procura golos do outro lado da fronteira

        O GD Chaves contactou a Ponferradina, do terceiro escalão espanhol, para saber as condições de Brais Outeiro, noticia o Diario de León. O ponta de lança galego, natural da vizinha Verín, apontou 12 golos na última época. Os valentes transmontanos ainda não venceram na II Liga e têm apenas dois avançados de raiz no plantel.
    - id: c
      date: 2024-08-26T09:10:00Z
      outlet: Record
      language: pt
      text: |
        Chaves oferece 150 mil euros por Outeiro

        O Chaves formalizou uma proposta de 150 mil euros por Brais Outeiro e aguarda a resposta da Ponferradina, apurou Record. Ao avançado, de 26 anos, está reservado um contrato de três temporadas.

        Noutro âmbito, o nosso jornal sabe que o guarda-redes Tomé Alvarenga, terceira opção dos flavienses, está muito perto de ser emprestado ao Varzim, da Liga 3, onde poderá jogar com regularidade.
    - id: d
      date: 2024-08-26T17:45:00Z
      outlet: InfoBierzo
      language: es
      text: |
        En Portugal hablan de una oferta de 150.000 euros por Outeiro

        El diario deportivo Record asegura este lunes que el Chaves ha ofrecido 150.000 euros a la Deportiva por Brais Outeiro y que está a la espera de contestación. La Ponferradina no ha hecho valoraciones. El ariete se ejercitó esta mañana con normalidad en el Anexo de El Toralín, en una sesión de recuperación a puerta cerrada.
    - id: e
      date: 2024-08-29T15:00:00Z
      outlet: Varzim SC
      language: pt
      text: |
        Tomé Alvarenga é Lobo do Mar

        O Varzim Sport Club anuncia a chegada do guarda-redes Tomé Alvarenga, de 21 anos, cedido pelo GD Chaves até ao final da época. O atleta assinou esta manhã e já treinou com os novos companheiros. "Venho para um histórico, com adeptos que não deixam ninguém indiferente. Prometo trabalho", afirmou. Bem-vindo à Póvoa, Tomé. Ala-Arriba!
    - id: f
      date: 2024-09-04T08:00:00Z
      outlet: Diário Atual
      language: pt
      text: |
        Mercado fechou: as contas do Desportivo

        Encerrado na segunda-feira o período de inscrições, o Desportivo de Chaves fica com 26 jogadores no plantel. O último movimento foi o empréstimo de Tomé Alvarenga ao Varzim, anunciado na semana passada pelo clube poveiro.

        Quanto a Brais Outeiro, por quem os flavienses ofereceram 150 mil euros à Ponferradina, segundo o Record, não houve mais notícias até ao fim do prazo. A equipa volta a jogar no dia 15, após a pausa para as seleções.
  rumours:
    - {kind: move, person: Brais Outeiro, club: Chaves, window: 2024-summer, texts: [a, b, c, d, f], origins: [Diario de León, Record], from: Ponferradina, stage: bid, status: closed, fee: 150000 EUR}
    - {kind: move, person: Tomé Alvarenga, club: Varzim, window: 2024-summer, texts: [c, e, f], origins: [Record, Varzim], from: Chaves, stage: done, status: done}

- id: iberia-kabore-diallo
  texts:
    - id: a
      date: 2023-10-24T06:45:00Z
      outlet: O Jogo
      language: pt
      text: |
        Estugarda segue Kaboré-Diallo a pensar em janeiro

        O arranque de época de Salif Kaboré-Diallo não passou despercebido na Alemanha. O Estugarda enviou um observador aos três últimos jogos do Famalicão e, segundo O JOGO apurou, colocou o médio na lista de possíveis reforços para janeiro.

        O internacional pelo Burquina Faso, de 21 anos, foi descoberto na equipa B do Auxerre e custou apenas 300 mil euros. Leva três golos em nove partidas e a SAD minhota avalia-o em oito milhões.
    - id: b
      date: 2023-10-24T11:20:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        VfB: Spur nach Portugal

        Der VfB Stuttgart schaut sich offenbar nach Verstärkung für das Mittelfeld um. Wie die portugiesische Sportzeitung ‚O Jogo‘ berichtet, haben die Schwaben Salif Kaboré-Diallo vom FC Famalicão zuletzt dreimal beobachten lassen und erwägen einen Vorstoß im Januar. Der 21-jährige Nationalspieler Burkina Fasos wird von seinem Klub auf acht Millionen Euro taxiert – für den Überraschungszweiten der Bundesliga wäre das ein ordentlicher Brocken.
    - id: c
      date: 2023-10-25T08:00:00Z
      outlet: Bola no Minho
      language: pt
      text: |
        Alemães de olho em médio do Famalicão

        O arranque de época de Salif Kaboré-Diallo não passou despercebido na Alemanha. O Estugarda enviou um observador aos três últimos jogos do Famalicão e colocou o médio na lista de possíveis reforços para janeiro.

        O internacional pelo Burquina Faso, de 21 anos, foi descoberto na equipa B do Auxerre e custou apenas 300 mil euros. Leva três golos em nove partidas e a SAD avalia-o em oito milhões.
    - id: d
      date: 2023-11-02T17:35:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : le RC Lens se renseigne sur Salif Kaboré-Diallo

        Parti d'Auxerre sans avoir eu sa chance chez les pros, Salif Kaboré-Diallo pourrait retrouver la France par la grande porte. Selon nos informations, le RC Lens a pris contact avec les représentants du milieu de Famalicão en vue du mercato hivernal. Les Sang et Or apprécient son volume de course et sa frappe de loin.

        Ils ne sont pas seuls, puisque le quotidien O Jogo évoquait la semaine dernière un intérêt de Stuttgart pour l'Étalon.
    - id: e
      date: 2023-11-03T09:15:00Z
      outlet: Lensois.com
      language: fr
      text: |
        Mercato : le Racing aurait contacté l'entourage de Salif Kaboré-Diallo (Famalicão, 21 ans) pour cet hiver, rapporte Foot Mercato.
    - id: f
      date: 2023-11-03T12:30:00Z
      outlet: Bola na Rede
      language: pt
      text: |
        Kaboré-Diallo soma pretendentes

        Há mais um clube atento a Salif Kaboré-Diallo. De acordo com o jornalista Santi Aouna, do Foot Mercato, o Lens já falou com os agentes do médio do Famalicão, tendo em vista o mercado de inverno. O vice-campeão francês junta-se assim ao Estugarda, cujo interesse tinha sido noticiado por O Jogo. O jogador tem contrato com os famalicenses até 2027 e deverá disputar a CAN no início do ano.
    - id: g
      date: 2023-11-16
      outlet: Brustring-News
      language: de
      text: |
        Gerüchteküche: Kommt im Winter ein Achter?

        Die Länderspielpause ist die Zeit der Spekulationen. Portugiesischen Medienberichten zufolge soll der VfB Stuttgart ein Auge auf Salif Kaboré-Diallo geworfen haben. Der Mittelfeldmann des FC Famalicão sei mehrfach beobachtet worden und ein Kandidat für den Januar, heißt es. Unsere Einschätzung: spannender Spieler, aber wegen des Afrika-Cups würde er die ersten Wochen in Cannstatt verpassen.
  rumours:
    - {kind: move, person: Salif Kaboré-Diallo, club: VfB Stuttgart, window: 2024-winter, texts: [a, b, c, d, f, g], origins: [O Jogo], from: Famalicão, stage: interest, status: open}
    - {kind: move, person: Salif Kaboré-Diallo, club: Lens, window: 2024-winter, texts: [d, e, f], origins: [Santi Aouna / Foot Mercato], from: Famalicão, stage: talks, status: open}

- id: iberia-nazareno
  texts:
    - id: a
      date: 2026-04-07T05:30:00Z
      outlet: Sport
      language: es
      text: |
        El Barça sigue a Jeicol Nazareno, el último diamante de Independiente del Valle

        La secretaría técnica azulgrana tiene un nombre subrayado en rojo para este verano. Se trata de Jeicol Nazareno, central zurdo de Independiente del Valle que cumplirá 18 años en junio. Según ha podido saber SPORT, el FC Barcelona lo ha visto en directo cuatro veces este año y los informes son inmejorables.

        El plan sería incorporarlo al filial, con dinámica de primer equipo. Nacido en Esmeraldas, mide 1,88 y ya ha debutado en la Libertadores. De momento no ha habido contactos entre los clubes.
    - id: b
      date: 2026-04-07T08:10:00Z
      outlet: Barca Universal
      language: en
      text: |
        Barcelona tracking 17-year-old Ecuadorian centre-back ahead of the summer

        Barcelona's search for young defensive talent has taken them to South America. According to SPORT, the Catalans have scouted Independiente del Valle's Jeicol Nazareno on four occasions and have been hugely impressed.

        The left-footer turns 18 in June, which would allow him to move to Europe this summer. He would initially be registered with Barça Atlètic, although the report stresses that no approach has been made.
    - id: c
      date: 2026-04-07T15:45:00Z
      outlet: El Universo
      language: es
      text: |
        Jeicol Nazareno, de 17 años, en el radar del FC Barcelona, según diario catalán

        La cantera de Independiente del Valle vuelve a ser noticia en Europa. El diario Sport publicó este martes que el FC Barcelona de España tiene en sus planes para mitad de año al zaguero esmeraldeño Jeicol Nazareno. El tricolor llegó a los rayados a los once años y suma siete partidos en la LigaPro, el último de ellos el sábado, en la victoria sobre Emelec.
    - id: d
      date: 2026-04-15T16:20:00Z
      outlet: Ruhr Nachrichten
      language: de
      text: |
        BVB führt Gespräche über Abwehrtalent aus Ecuador

        Borussia Dortmund bemüht sich um Jeicol Nazareno. Nach Informationen der Ruhr Nachrichten war eine Delegation der Schwarzgelben über Ostern in Quito und hat dort mit Independiente del Valle und der Familie des 17-Jährigen über einen Wechsel im Sommer gesprochen. Ein Angebot gibt es noch nicht.

        Der Innenverteidiger soll laut der katalanischen Zeitung „Sport“ auch beim FC Barcelona auf dem Zettel stehen. In Dortmund wirbt man mit dem kürzeren Weg zu den Profis.
    - id: e
      date: 2026-04-16T10:00:00Z
      outlet: Fichajes.net
      language: es
      text: |
        Guerra total entre Barça y Dortmund por la nueva joya de Ecuador

        El Borussia Dortmund tiene prácticamente atado a Jeicol Nazareno. Y es que, tal y como apunta Ruhr Nachrichten, emisarios alemanes viajaron a Quito para hablar con Independiente del Valle y con la familia del defensa de cara al verano. Un auténtico mazazo para el FC Barcelona, que según Sport lleva meses siguiéndole y que tendrá que reaccionar de inmediato si no quiere ver cómo se le escapa otro talento generacional.
    - id: f
      date: 2026-04-17T13:25:00Z
      outlet: ESPN
      language: en
      text: |
        Sources: Barcelona monitoring Ecuador teenager Nazareno

        Barcelona are considering a summer move for Independiente del Valle defender Jeicol Nazareno, sources at the Spanish club have confirmed to ESPN. One source said he is among three teenage centre-backs being assessed and that no decision will be taken until the budget for next season is known.

        Diario Sport first reported Barça's interest. Independiente's academy, on the outskirts of Quito, has become one of the most productive in South America over the past decade.
  rumours:
    - {kind: move, person: Jeicol Nazareno, club: Barcelona, window: 2026-summer, texts: [a, b, c, d, e, f], origins: [Sport, ESPN], from: Independiente del Valle, stage: interest, status: open}
    - {kind: move, person: Jeicol Nazareno, club: Borussia Dortmund, window: 2026-summer, texts: [d, e], origins: [Ruhr Nachrichten], from: Independiente del Valle, stage: talks, status: open}

- id: iberia-hallgren
  texts:
    - id: a
      date: 2023-07-11T21:40:00Z
      outlet: Superdeporte
      language: es
      text: |
        Hallgren pide salir del Valencia

        Viktor Hallgren no quiere seguir en Mestalla. El centrocampista sueco comunicó el lunes al club, en el primer día de pretemporada, su deseo de marcharse este verano, según ha podido saber SUPER. El año de sufrimiento por la permanencia y la falta de proyecto han acabado con su paciencia.

        El Valencia, necesitado de ingresos, no le pondrá trabas si alguien llega con diez millones. Fichado del Malmö en 2020, acumula 94 partidos de blanquinegro y le quedan dos años de contrato. Por ahora no hay ofertas en las oficinas.
    - id: b
      date: 2023-07-12T10:15:00Z
      outlet: Football España
      language: en
      text: |
        Valencia midfielder Viktor Hallgren asks to leave

        Valencia's summer has got off to a familiar start. Viktor Hallgren has told Los Che that he wants to leave, as per Superdeporte, having grown tired of the lack of direction at Mestalla. The 26-year-old Sweden international was one of few consistent performers in a side that only secured survival on the final day. An asking price of €10m has been set, but there have been no offers as yet.
    - id: c
      date: 2023-07-19T06:20:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Bologna, sondaggio per Hallgren

        C'è uno svedese nei pensieri del Bologna. A quanto ci risulta, da Casteldebole è partita una telefonata al Valencia per Viktor Hallgren, mezzala di 26 anni con fisico e inserimento. Gli spagnoli chiedono dieci milioni, i rossoblù vorrebbero ragionare su un prestito con diritto di riscatto. Se ne riparlerà al termine del ritiro di Valles, dove ieri la squadra ha svolto una doppia seduta sotto la pioggia.
    - id: d
      date: 2023-07-19T11:00:00Z
      outlet: Tribuna Deportiva
      language: es
      text: |
        El Bolonia ha llamado al Valencia para preguntar por Viktor Hallgren, según el Corriere dello Sport. Los italianos piensan en una cesión con opción de compra.
    - id: e
      date: 2023-07-26T20:30:00Z
      outlet: Daily Mail
      language: en
      text: |
        Crystal Palace weigh up move for Valencia's Viktor Hallgren

        Crystal Palace are weighing up a move for Valencia midfielder Viktor Hallgren, Mail Sport understands. The Eagles had the Swede watched in both of his country's June internationals and believe his 6ft 2in frame would suit the Premier League. He is valued at around £8.5million.

        Palace are also ready to let young striker Kieran Oyelaran, 20, go out on loan, with several League One clubs having registered their interest.
    - id: f
      date: 2023-08-03T07:10:00Z
      outlet: Il Resto del Carlino
      language: it
      text: |
        Bologna, addio alla pista Hallgren

        Il Bologna ha mollato Viktor Hallgren. Il Valencia non si è mosso dalla richiesta di una cessione definitiva e l'ingaggio dello svedese, un milione e mezzo netto, è fuori dai parametri del club: ieri, apprende il Carlino, i dirigenti rossoblù hanno comunicato all'agente che non se ne farà nulla. A meno di tre settimane dal debutto in campionato, la casella in mezzo al campo resta vuota.
    - id: g
      date: 2023-08-04T09:00:00Z
      outlet: Las Provincias
      language: es
      text: |
        El Bolonia se baja de la puja por Hallgren

        Se le cierra una puerta a Viktor Hallgren. El Bolonia ha renunciado a su fichaje por lo elevado de su ficha y por la negativa del Valencia a cederlo, informa Il Resto del Carlino. Al sueco le queda la vía del Crystal Palace, que según el Daily Mail estudia su incorporación, aunque de Londres no ha trascendido ningún movimiento. Ayer completó la sesión en Paterna y apunta a tener minutos en el Trofeu Taronja.
  rumours:
    - {kind: exit, person: Viktor Hallgren, club: Valencia, window: 2023-summer, texts: [a, b], origins: [Superdeporte], stage: interest, status: open}
    - {kind: move, person: Viktor Hallgren, club: Bologna, window: 2023-summer, texts: [c, d, f, g], origins: [Corriere dello Sport, Il Resto del Carlino], from: Valencia, stage: withdrawn, status: "off"}
    - {kind: move, person: Viktor Hallgren, club: Crystal Palace, window: 2023-summer, texts: [e, g], origins: [Daily Mail], from: Valencia, stage: interest, status: open}
    - {kind: exit, person: Kieran Oyelaran, club: Crystal Palace, window: 2023-summer, texts: [e], origins: [Daily Mail], stage: interest, status: open}

- id: iberia-huenchul
  texts:
    - id: a
      date: 2025-01-07T16:10:00Z
      outlet: ESPN Argentina
      language: es
      text: |
        Boca preguntó por el arquero chileno Benjamín Huenchul

        Boca sigue buscando arquero y sumó un nombre que no estaba en los papeles. Según pudo saber ESPN, el Consejo de Fútbol se comunicó con Fortaleza para conocer las condiciones por Benjamín Huenchul, de 28 años, que terminó el último Brasileirao con catorce vallas invictas.

        Surgido de Huachipato y habitual suplente en la Roja, tiene contrato hasta diciembre de 2026. Para anotarlo, el Xeneize debería liberar antes un cupo de extranjero.
    - id: b
      date: 2025-01-07T19:30:00Z
      outlet: RedGol
      language: es
      text: |
        ¡Al otro lado de la cordillera! Boca Juniors va por Benjamín Huenchul

        El mercado de los chilenos está que arde. De acuerdo a ESPN Argentina, Boca Juniors ya consultó a Fortaleza por Benjamín Huenchul, quien viene de la mejor temporada de su carrera.

        No es la única novedad bajo los tres palos. Radio ADN informó que Colo Colo quiere al meta uruguayo Facundo Larrañaga, de Defensor Sporting, para el año de su centenario, aunque en Macul todavía no inician gestiones.
    - id: c
      date: 2025-01-08T11:00:00Z
      outlet: Diário do Nordeste
      language: pt
      text: |
        Boca Juniors consulta o Fortaleza por Huenchul, diz TV argentina

        Destaque do Leão do Pici em 2024, o goleiro Benjamín Huenchul entrou na mira do Boca Juniors. Segundo a ESPN da Argentina, o clube de Buenos Aires procurou o Fortaleza para saber as condições de um negócio. O chileno foi comprado do Huachipato há dois anos e soma 104 jogos pelo Tricolor. Ele se reapresentou com o restante do elenco e viaja para a pré-temporada nos Estados Unidos.
    - id: d
      date: 2025-01-13T22:15:00Z
      outlet: O Povo
      language: pt
      text: |
        Fortaleza recusa oferta do Boca e propõe renovação a Huenchul

        O Fortaleza recusou nesta segunda-feira, 13, uma proposta de 2,5 milhões de dólares (R$ 15,2 milhões) do Boca Juniors por Benjamín Huenchul, apurou o Esportes O POVO. No mesmo dia, a diretoria entregou ao empresário do goleiro uma oferta de renovação até o fim de 2028, com aumento que o colocaria entre os cinco maiores salários do elenco. O camisa 1 ficou de responder na volta de Orlando.
    - id: e
      date: 2025-01-14T12:40:00Z
      outlet: Planeta Boca Juniors
      language: es
      text: |
        Malas noticias desde Brasil por Huenchul

        Se complicó el arquero. El diario O Povo, de Ceará, informó que Fortaleza rechazó los 2,5 millones de dólares que ofreció Boca por Benjamín Huenchul y que, encima, le acercó una propuesta para extender su contrato hasta 2028 con una fuerte mejora salarial. A poco más de un mes del debut en el repechaje de la Libertadores, el puesto sigue sin dueño.
    - id: f
      date: 2025-01-21T18:00:00Z
      outlet: Fortaleza EC
      language: pt
      text: |
        O paredão fica! Huenchul renova até 2028

        O Fortaleza Esporte Clube informa que o goleiro Benjamín Huenchul assinou a renovação do seu contrato, agora válido até 31 de dezembro de 2028. No Pici desde 2023, o chileno conquistou um Campeonato Cearense e uma Copa do Nordeste.

        "Minha filha nasceu aqui e já fala com sotaque cearense. Estou em casa e ainda tenho muito a ganhar com esta camisa", declarou o arqueiro tricolor.
    - id: g
      date: 2025-01-21T20:25:00Z
      outlet: La Tercera
      language: es
      text: |
        Benjamín Huenchul renueva con Fortaleza hasta 2028

        El portero nacional Benjamín Huenchul firmó la extensión de su vínculo con Fortaleza hasta fines de 2028, anunció este martes el club brasileño. "Estoy en casa", señaló el formado en Huachipato en el comunicado. La semana pasada, según consignó O Povo, la institución había rechazado una oferta de US$ 2,5 millones de Boca Juniors por el seleccionado, que asoma en la nómina para la fecha eliminatoria de marzo.
  rumours:
    - {kind: move, person: Benjamín Huenchul, club: Boca Juniors, window: 2025-winter, texts: [a, b, c, d, e, g], origins: [ESPN Argentina, O Povo], from: Fortaleza, stage: rejected, status: "off", fee: 2500000 USD}
    - {kind: stay, person: Benjamín Huenchul, club: Fortaleza, window: 2025-winter, texts: [d, e, f, g], origins: [O Povo, Fortaleza], stage: done, status: done}
    - {kind: move, person: Facundo Larrañaga, club: Colo-Colo, window: 2025-winter, texts: [b], origins: [Radio ADN], from: Defensor Sporting, stage: interest, status: open}

- id: iberia-delcourt
  texts:
    - id: a
      date: 2025-06-24T20:05:00Z
      outlet: Marca
      language: es
      text: |
        El Atlético negocia por Yanis Delcourt

        El Atlético de Madrid ya ha elegido lateral izquierdo. Según ha podido saber MARCA, el club rojiblanco negocia desde hace diez días con el Olympique de Marsella el traspaso de Yanis Delcourt, de 25 años, que dio nueve asistencias en la última Ligue 1.

        En el Metropolitano manejan una alternativa por si la operación se tuerce, y este diario también conoce su nombre: el portugués Gonçalo Tavira, del Sporting de Braga, más joven y más barato, al que se ha seguido durante todo el curso.
    - id: b
      date: 2025-06-25T08:30:00Z
      outlet: Record
      language: pt
      text: |
        Gonçalo Tavira na lista do Atlético Madrid

        Gonçalo Tavira, lateral-esquerdo do Sp. Braga, está referenciado pelo Atlético Madrid, revela o jornal espanhol 'Marca'. O internacional sub-21 surge, contudo, como segunda opção, uma vez que os colchoneros estão a negociar o francês Yanis Delcourt com o Marselha. Tavira, de 22 anos, fez 41 jogos pelos arsenalistas em 2024/25 e está protegido por uma cláusula de 30 milhões de euros.
    - id: c
      date: 2025-07-02T17:48:00Z
      outlet: RMC Sport
      author: Fabrice Hawkins
      language: fr
      text: |
        Mercato: accord entre l'OM et l'Atlético pour Delcourt

        Yanis Delcourt va quitter la Canebière. Selon les informations de RMC Sport, l'Olympique de Marseille et l'Atlético de Madrid se sont mis d'accord ce mercredi sur un transfert de 22 millions d'euros, plus 3 millions de bonus. Le latéral gauche a dit oui à un contrat de cinq ans et passera sa visite médicale vendredi dans la capitale espagnole. Une belle plus-value pour le club phocéen, qui l'avait acheté 6 millions à Reims en 2023.
    - id: d
      date: 2025-07-02T19:20:00Z
      outlet: Into the Calderón
      language: en
      text: |
        Atlético have their left-back: a €22 million deal is agreed with Marseille for Yanis Delcourt, per RMC's Fabrice Hawkins. Medical on Friday.
    - id: e
      date: 2025-07-05T22:35:00Z
      outlet: COPE
      language: es
      text: |
        Se rompe el fichaje de Delcourt por el Atlético tras el reconocimiento médico

        Yanis Delcourt no jugará en el Atlético de Madrid. Según ha adelantado esta noche Tiempo de Juego, las pruebas del viernes revelaron un problema en el cartílago de la rodilla derecha y el club ha comunicado al Marsella que renuncia a la operación, que estaba pactada en 22 millones. El futbolista ya ha regresado a Francia.

        Deportes COPE puede contar además que los rojiblancos han llamado hoy mismo al Braga para empezar a negociar por Gonçalo Tavira.
    - id: f
      date: 2025-07-06T08:00:00Z
      outlet: Le Phocéen
      language: fr
      text: |
        OM : coup de tonnerre, le transfert de Delcourt capote !

        C'est une tuile à 22 millions d'euros. D'après la radio espagnole COPE, l'Atlético de Madrid a renoncé à recruter Yanis Delcourt après avoir détecté un souci au genou droit lors de la visite médicale. De quoi surprendre, pour un joueur qui n'a manqué que deux matchs la saison passée. Toujours selon cette source, les Colchoneros discutent déjà avec Braga pour Gonçalo Tavira. Reprise prévue lundi à la Commanderie.
    - id: g
      date: 2025-07-09T06:15:00Z
      outlet: A Bola
      language: pt
      text: |
        SC Braga: Atlético de Madrid põe 15 milhões na mesa por Tavira

        Já chegou à Pedreira a primeira proposta do Atlético de Madrid por Gonçalo Tavira. São 15 milhões de euros, sabe A BOLA, e a SAD dos guerreiros só responderá no final do estágio. O esquerdino, natural de Olhão, foi ontem titular no particular com o Celta.

        Os espanhóis aceleraram depois de terem desistido de Yanis Delcourt, do Marselha, que segundo a rádio COPE chumbou nos exames médicos.
    - id: h
      date: 2025-07-09T10:40:00Z
      outlet: O Minho
      language: pt
      text: |
        Braga recebe proposta milionária de Madrid

        O Atlético de Madrid ofereceu 15 milhões de euros ao SC Braga pelo lateral Gonçalo Tavira, avança hoje o jornal A Bola (acesso exclusivo para assinantes). Segundo o desportivo, a administração bracarense ainda não respondeu. O defesa chegou à Cidade Desportiva com 15 anos, proveniente do Olhanense, e estreou-se na equipa principal em 2023.
  rumours:
    - {kind: move, person: Yanis Delcourt, club: Atlético Madrid, window: 2025-summer, texts: [a, b, c, d, e, f, g], origins: [Marca, Fabrice Hawkins / RMC Sport, COPE], from: Marseille, stage: withdrawn, status: "off", fee: 22000000 EUR}
    - {kind: move, person: Gonçalo Tavira, club: Atlético Madrid, window: 2025-summer, texts: [a, b, e, f, g, h], origins: [Marca, COPE, A Bola], from: Braga, stage: bid, status: open, fee: 15000000 EUR}

- id: iberia-queiroga
  texts:
    - id: a
      date: 2024-05-14T09:00:00Z
      outlet: Guimarães Digital
      language: pt
      text: |
        Vitória negoceia com a Udinese a compra de Ryan Queiroga

        O Vitória SC já está a negociar com a Udinese a contratação em definitivo de Ryan Queiroga, que chegou em agosto por empréstimo dos italianos, sem opção de compra. Ao que o Grupo Santiago apurou, os dirigentes dos dois clubes reuniram-se na semana passada.

        O extremo brasileiro, de 23 anos, foi uma das figuras dos Conquistadores, com oito golos e seis assistências, e ouviu o D. Afonso Henriques cantar o seu nome no último jogo em casa.
    - id: b
      date: 2024-05-14T15:25:00Z
      outlet: TuttoUdinese
      language: it
      text: |
        Queiroga, il Vitoria Guimaraes vuole comprarlo

        Il prestito in Portogallo ha fatto bene a Ryan Queiroga. Secondo quanto riferisce Guimarães Digital, il Vitoria Guimaraes sta trattando con l'Udinese per acquistare a titolo definitivo l'esterno brasiliano, autore di otto gol in stagione. In Friuli, dove era arrivato nel 2022 dal Goias, aveva messo insieme solo 140 minuti. In casa bianconera, però, in questi giorni si pensa soltanto alla salvezza.
    - id: c
      date: 2024-05-28T14:00:00Z
      outlet: Bahia Notícias
      language: pt
      text: |
        Bahia monitora Ryan Queiroga para a janela de julho

        O Bahia tem interesse no atacante Ryan Queiroga, que pertence à Udinese e disputou a última temporada emprestado ao Vitória de Guimarães. Conforme apurado pelo Bahia Notícias, o nome foi aprovado pelo departamento de análise do Esquadrão para a janela que abre em 10 de julho, mas ainda não houve contato.

        Natural de Feira de Santana, o ponta nunca jogou profissionalmente no estado. De acordo com o site Guimarães Digital, os portugueses já negociam para comprá-lo.
    - id: d
      date: 2024-06-06T06:40:00Z
      outlet: Messaggero Veneto
      language: it
      text: |
        Udinese, Queiroga verso la cessione: intesa a 2,5 milioni

        La prima operazione dell'estate bianconera è in uscita. L'Udinese ha raggiunto l'intesa con il Vitoria Guimaraes per la cessione di Ryan Queiroga: 2,5 milioni di euro, con il 30 per cento sulla rivendita. Da quanto filtra al nostro giornale dagli uffici dello stadio Friuli, manca ancora l'accordo sull'ingaggio tra i portoghesi e il giocatore, in vacanza in Brasile fino a metà mese.
    - id: e
      date: 2024-06-06T11:10:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        V. Guimarães: Queiroga mais perto, por 2,5 milhões

        O Vitória de Guimarães chegou a acordo com a Udinese para comprar Ryan Queiroga por 2,5 milhões de euros, escreve o Messaggero Veneto. O diário italiano ressalva que falta acertar o salário do extremo. A confirmar-se, será um dos maiores investimentos de sempre dos minhotos, que em julho começam a disputar as pré-eliminatórias da Liga Conferência.
    - id: f
      date: 2024-06-07T13:30:00Z
      outlet: ecbahia.com
      language: pt
      text: |
        Alvo do Bahia fica perto de acerto em Portugal

        Ryan Queiroga, atacante da Udinese que está no radar tricolor segundo o Bahia Notícias, ficou próximo de ser comprado pelo Vitória de Guimarães. O jornal italiano Messaggero Veneto, citado pelo portal Maisfutebol, diz que os clubes se entenderam por 2,5 milhões de euros (R$ 14,3 milhões) e que resta definir o salário. O baiano de 23 anos passa férias em Feira de Santana.
  rumours:
    - {kind: move, person: Ryan Queiroga, club: Vitória de Guimarães, window: 2024-summer, texts: [a, b, c, d, e, f], origins: [Guimarães Digital, Messaggero Veneto], from: Udinese, stage: advanced, status: open, fee: 2500000 EUR}
    - {kind: move, person: Ryan Queiroga, club: Bahia, window: 2024-summer, texts: [c, f], origins: [Bahia Notícias], from: Udinese, stage: interest, status: open}

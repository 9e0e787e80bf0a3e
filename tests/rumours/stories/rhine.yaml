- id: oberdorfer
  texts:
    - id: a
      date: 2025-07-07T16:40:00Z
      outlet: Badische Zeitung
      language: de
      text: |
        Brentford klopft beim SC Freiburg wegen Oberdorfer an

        Als der Sport-Club am Montag zum ersten Mal wieder auf dem Rasen stand, war Jannik Oberdorfer wie immer der Letzte, der die Hütchen einsammelte. Wie oft er das noch tun wird, ist offen. Nach BZ-Informationen hat sich der FC Brentford in der vergangenen Woche bei den Freiburgern nach dem 23 Jahre alten Innenverteidiger erkundigt. Ein schriftliches Angebot gibt es bislang nicht.

        Oberdorfer, in Waldkirch aufgewachsen, kam mit 13 in die Fußballschule und bestritt in der abgelaufenen Saison 31 Bundesligaspiele. Sein Vertrag läuft bis 2028. Äußern wollte er sich nach der Einheit nicht: "Fragt mich lieber was zum Laktattest."
    - id: b
      date: 2025-07-08T08:15:00Z
      outlet: Get German Football News
      language: en
      text: |
        Brentford enquire about Freiburg's Jannik Oberdorfer

        Brentford have made contact with Freiburg over centre-back Jannik Oberdorfer, according to the Badische Zeitung. The regional newspaper says the approach came last week and has not yet been followed by a written offer.

        The left-footed 23-year-old made 31 league appearances last term and is tied down until 2028, leaving the Black Forest side under little pressure.
    - id: c
      date: 2025-07-09T06:30:00Z
      outlet: BBC Sport
      language: en
      text: |
        Brentford have asked about Freiburg's German defender Jannik Oberdorfer, 23. (Badische Zeitung via Get German Football News)
    - id: d
      date: 2025-07-15T18:02:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Exklusiv: Freiburg lehnt erstes Angebot für Oberdorfer ab

        Der FC Brentford ist mit seinem ersten Vorstoß gescheitert. Nach Sky Informationen boten die Engländer am Wochenende 17 Millionen Euro für Jannik Oberdorfer, die Breisgauer sagten umgehend ab. Sie verlangen rund 25 Millionen. Die Bees wollen nachlegen.

        Parallel sondiert der SC den Markt für Innenverteidiger. Ganz oben auf der Liste steht nach unseren Infos Silvan Achermann (21) vom FC Luzern, den die Scouts im Frühjahr viermal beobachtet haben. Gespräche mit den Schweizern gab es noch nicht.
    - id: e
      date: 2025-07-16T09:20:00Z
      outlet: Blick
      language: de
      text: |
        Nächster Luzerner in die Bundesliga?

        Silvan Achermann (21) hat sich offenbar in deutsche Notizbücher gespielt. Wie Sky berichtet, ist der FCL-Verteidiger Wunschkandidat beim SC Freiburg. Der Hintergrund laut dem TV-Sender: Brentford buhlt um Abwehrchef Jannik Oberdorfer, ist mit einer Offerte über umgerechnet 16 Millionen Franken aber abgeblitzt.

        Achermann debütierte erst vor anderthalb Jahren in der Super League und ist mittlerweile Captain der U21-Nati. Sein Vertrag in der Innerschweiz läuft bis 2027.
    - id: f
      date: 2025-07-23T11:05:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Brentford reach agreement to sign Jannik Oberdorfer from Freiburg

        Brentford have struck a deal with Freiburg for Jannik Oberdorfer worth an initial €22million (£19.1m), with a further €3m in add-ons.

        Sources briefed on the negotiations, speaking anonymously to protect relationships, say the defender has settled terms on a five-year contract and will have a medical in London on Thursday. The west London club had an opening proposal turned down earlier this month.

        Oberdorfer won 68 per cent of his aerial duels last season and also has a long throw, which will not have gone unnoticed at the Gtech.
    - id: g
      date: 2025-07-25T13:00:00Z
      outlet: SC Freiburg
      language: de
      text: |
        Jannik Oberdorfer wechselt zum FC Brentford

        Nach zehn Jahren verlässt Jannik Oberdorfer den Sport-Club und schließt sich mit sofortiger Wirkung dem FC Brentford an. Für die Profis kam der Verteidiger in 74 Pflichtspielen zum Einsatz.

        "Ich bin als Kind mit der Elztalbahn zum Training gefahren und durfte hier Bundesligaspieler werden. Das vergesse ich nie", sagt der 23-Jährige. Über die Transfermodalitäten wurde Stillschweigen vereinbart. Danke für alles, Jannik!
  rumours:
    - kind: move
      person: Jannik Oberdorfer
      club: Brentford
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Badische Zeitung, Florian Plettenberg / Sky Sport Deutschland, David Ornstein / The Athletic, SC Freiburg]
      from: Freiburg
      stage: done
      status: done
      fee: 22000000 EUR
    - kind: move
      person: Silvan Achermann
      club: Freiburg
      window: 2025-summer
      texts: [d, e]
      origins: [Florian Plettenberg / Sky Sport Deutschland]
      from: Luzern
      stage: interest
      status: open

- id: sanghare
  texts:
    - id: a
      date: 2024-01-08T19:30:00Z
      outlet: L'Union
      language: fr
      text: |
        Stade de Reims : Francfort s'est renseigné sur Ilyes Sangharé

        L'hiver ne sera pas de tout repos au centre de vie Raymond-Kopa. Selon nos informations, l'Eintracht Francfort a pris contact avec les dirigeants rémois au sujet d'Ilyes Sangharé. Un émissaire du club allemand avait déjà pris place dans les tribunes de Delaune en décembre.

        Arrivé de Quevilly-Rouen pour 600 000 euros il y a dix-huit mois, l'ailier de 21 ans compte cinq buts et quatre passes décisives cette saison. Il est lié aux Rouge et Blanc jusqu'en juin 2027.
    - id: b
      date: 2024-01-09T10:12:00Z
      outlet: SGE4EVER.de
      language: de
      text: |
        Wieder ein Franzose? Eintracht soll wegen Sangharé angefragt haben

        Die Ligue 1 bleibt das liebste Jagdrevier der Hessen. Wie die französische Regionalzeitung "L'Union" schreibt, haben die Adlerträger bei Stade Reims wegen Flügelstürmer Ilyes Sangharé vorgefühlt. Der 21-Jährige kommt in dieser Spielzeit auf neun Scorerpunkte und brächte genau das Tempo mit, das der SGE in der Hinrunde auf der rechten Seite abging. Billig dürfte er bei einem Vertrag bis 2027 allerdings nicht werden.
    - id: c
      date: 2024-01-15T21:05:00Z
      outlet: L'Équipe
      author: Loïc Tanzi
      language: fr
      text: |
        Reims repousse 11 M€ de Francfort pour Sangharé

        La réponse n'a pas traîné. Saisi dimanche d'une offre de 11 M€ de l'Eintracht Francfort pour Ilyes Sangharé, le Stade de Reims l'a refusée ce lundi. Les Champenois jugent la somme très éloignée de la valeur de l'international Espoirs, qu'ils situent autour de 18 M€. Le joueur, séduit par le projet allemand, n'a pas l'intention d'aller au bras de fer.

        Dans l'autre sens, Reims discute avec le Cercle Bruges pour le latéral gauche ghanéen Kwabena Ofosuhene (22 ans).
    - id: d
      date: 2024-01-16T08:45:00Z
      outlet: Foot National
      language: fr
      text: |
        Reims : c'est non pour Sangharé !

        La réponse n'a pas tardé. Saisi dimanche d'une offre de 11 millions d'euros de l'Eintracht Francfort pour Ilyes Sangharé, le Stade de Reims l'a refusée lundi. Les Champenois jugent la somme très éloignée de la valeur de l'international Espoirs, qu'ils situent autour de 18 millions. Séduit par le projet allemand, le joueur n'a pas l'intention d'aller au bras de fer. Affaire à suivre.
    - id: e
      date: 2024-01-27T17:20:00Z
      outlet: Frankfurter Rundschau
      language: de
      text: |
        Der zweite Anlauf

        Eigentlich war die Akte schon im Schrank verschwunden. Zu teuer, hieß es im Stadtwald, nachdem Stade Reims vor knapp zwei Wochen kühl abgewinkt hatte. Doch wer die Macher von Eintracht Frankfurt kennt, der weiß, dass ein Nein für sie eher eine Einladung zum Weiterreden ist. Und siehe da: Nach FR-Informationen steht die Verpflichtung von Ilyes Sangharé nun doch unmittelbar bevor. Am Freitag flog eine kleine Delegation in die Champagne, zurück kam sie mit einer Verständigung auf 15 Millionen Euro, zu denen sich noch zwei Millionen an Boni gesellen können. Offen sind nur noch die Zahlungsziele.

        Es ist viel Geld für einen, der vor zwei Jahren noch in der zweiten französischen Liga auf der Bank saß. Aber die Not ist eben auch groß. Das Frankfurter Spiel ist zuletzt arg in die Breite geraten, viel Ballbesitz, wenig Ertrag, kaum einer, der mal ins Dribbling geht und einen Gegenspieler stehen lässt. Sangharé kann das, er tut es sogar dann, wenn ein simpler Querpass die bessere Idee wäre. Ein Straßenkicker, sagen die, die ihn häufiger gesehen haben, unfertig, aber furchtlos.

        Eng wird es damit für Mads Thorup Lykke. Der Däne, in dieser Runde ganze 112 Minuten im Einsatz, darf den Klub noch in diesem Winter verlassen, sein Berater schaut sich bereits um. Wohin die Reise geht, ist völlig offen.
    - id: f
      date: 2024-01-29T09:41:00Z
      outlet: Fabrizio Romano
      language: en
      text: |
        🚨🦅 Ilyes Sangharé to Eintracht Frankfurt, here we go! Told all documents are now approved with Reims: €15m fixed plus €2m add-ons. Medical today, contract until June 2029.
    - id: g
      date: 2024-01-30T11:00:00Z
      outlet: Stade de Reims
      language: fr
      text: |
        Ilyes Sangharé rejoint l'Eintracht Francfort

        Le Stade de Reims officialise ce mardi le transfert définitif d'Ilyes Sangharé à l'Eintracht Francfort. En 49 rencontres sous le maillot rouge et blanc, le natif d'Évreux aura inscrit huit buts et découvert l'équipe de France Espoirs. L'ensemble du club le remercie pour son engagement et lui souhaite une belle réussite outre-Rhin.
  rumours:
    - kind: move
      person: Ilyes Sangharé
      club: Eintracht Frankfurt
      window: 2024-winter
      texts: [a, b, c, d, e, f, g]
      origins: [L'Union, Loïc Tanzi / L'Équipe, Frankfurter Rundschau, Fabrizio Romano, Stade de Reims]
      from: Reims
      stage: done
      status: done
      fee: 15000000 EUR
    - kind: move
      person: Kwabena Ofosuhene
      club: Reims
      window: 2024-winter
      texts: [c]
      origins: [Loïc Tanzi / L'Équipe]
      from: Cercle Brugge
      stage: talks
      status: open
    - kind: exit
      person: Mads Thorup Lykke
      club: Eintracht Frankfurt
      window: 2024-winter
      texts: [e]
      origins: [Frankfurter Rundschau]
      stage: interest
      status: open

- id: vanhoorebeke
  texts:
    - id: a
      date: 2025-03-11T06:50:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Milan, occhi su Vanhoorebeke: il regista del Bruges per l'estate

        C'è ancora il Belgio sulla rotta del Diavolo. Gli osservatori rossoneri hanno seguito tre volte nell'ultimo mese Senne Vanhoorebeke, classe 2004, cervello del Bruges, e le relazioni arrivate a Casa Milan sono tutte positive. Un metro e ottantasette, destro pulito, già ventidue presenze nelle coppe: l'identikit piace alla proprietà, che lo ha messo in lista per giugno.

        Contatti tra i club ancora non ce ne sono stati. Il contratto scade nel 2026 e la valutazione si aggira sui 25 milioni.
    - id: b
      date: 2025-03-11T11:25:00Z
      outlet: Walfoot
      language: fr
      text: |
        L'AC Milan lorgne encore du côté du Club de Bruges

        Les Rossoneri connaissent le chemin du Jan Breydel. D'après la Gazzetta dello Sport, ils ont visionné Senne Vanhoorebeke à trois reprises et songent à lui pour l'été prochain. Le quotidien au papier rose évoque une valeur de 25 millions d'euros.

        Passé par le Club NXT, le médian de 20 ans est devenu incontournable chez les Blauw en Zwart, au point de frapper à la porte des Diables Rouges.
    - id: c
      date: 2025-03-19T08:00:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Villarreal pregunta por la joya del Brujas

        El Submarino ya planifica el próximo curso. Según ha podido saber ESTADIO Deportivo, el Villarreal ha telefoneado a los agentes de Senne Vanhoorebeke para conocer en qué condiciones podría dejar el Brujas este verano. En La Cerámica son conscientes de que sólo con los ingresos de la Champions podrían afrontar una operación así.

        No están solos, ya que, como publicó La Gazzetta dello Sport, el Milan también sigue al centrocampista belga, de 20 años.
    - id: d
      date: 2025-04-02T17:45:00Z
      outlet: Sudinfo
      author: Sacha Tavolieri
      language: fr
      text: |
        Bruges tout proche de prolonger Senne Vanhoorebeke

        Le Club a pris les devants. Selon nos informations, Senne Vanhoorebeke est sur le point de parapher un nouveau bail jusqu'en 2029, qui fera de lui l'un des trois joueurs les mieux payés du noyau. Il ne reste que quelques détails à régler sur les primes. Le jeune milieu de terrain estime, avec sa famille, qu'une saison de plus en Venise du Nord est le meilleur chemin vers la Coupe du monde.
    - id: e
      date: 2025-04-03T09:10:00Z
      outlet: MilanNews.it
      language: it
      text: |
        Dal Belgio: Vanhoorebeke verso il rinnovo con il Club Brugge

        Si complica una delle piste per il centrocampo. Stando a quanto riferisce Sacha Tavolieri su Sudinfo, Senne Vanhoorebeke è a un passo dal prolungare fino al 2029 con i nerazzurri delle Fiandre. Il ventenne, che secondo La Gazzetta dello Sport è nella lista del Milan per l'estate, andrebbe a guadagnare quanto i big della rosa.
    - id: f
      date: 2025-04-09T14:00:00Z
      outlet: Club Brugge
      language: fr
      text: |
        Senne Vanhoorebeke prolonge jusqu'en 2029

        Senne Vanhoorebeke a signé ce mercredi un nouveau contrat qui le lie au Club jusqu'en 2029. Arrivé à l'âge de neuf ans, notre numéro 38 a déjà disputé 87 matches avec l'équipe première. « Mon grand-père a son abonnement ici depuis quarante ans. Je n'ai pas dû réfléchir très longtemps », sourit-il. Félicitations, Senne !
  rumours:
    - kind: move
      person: Senne Vanhoorebeke
      club: AC Milan
      window: 2025-summer
      texts: [a, b, c, e]
      origins: [La Gazzetta dello Sport]
      from: Club Brugge
      stage: interest
      status: "off"
    - kind: move
      person: Senne Vanhoorebeke
      club: Villarreal
      window: 2025-summer
      texts: [c]
      origins: [Estadio Deportivo]
      from: Club Brugge
      stage: talks
      status: "off"
    - kind: stay
      person: Senne Vanhoorebeke
      club: Club Brugge
      window: 2025-summer
      texts: [d, e, f]
      origins: [Sacha Tavolieri / Sudinfo, Club Brugge]
      stage: done
      status: done

- id: kovacec
  texts:
    - id: a
      date: 2024-07-10T17:00:00Z
      outlet: Kleine Zeitung
      language: de
      text: |
        Bologna legt Sturm ein Angebot für Kovačec auf den Tisch

        Das Double hat Begehrlichkeiten geweckt. Wie die Kleine Zeitung erfuhr, ist in Messendorf ein Angebot des FC Bologna für Tilen Kovačec eingelangt. Sieben Millionen Euro wollen die Italiener für den slowenischen Mittelfeldmann bezahlen, eine Antwort der Grazer steht noch aus.

        Der 22-Jährige war im Jänner 2022 um kolportierte 700.000 Euro aus Celje zu den Schwarz-Weißen gekommen. Im heutigen Testspiel wurde er geschont, offiziell wegen einer Blessur an den Adduktoren.
    - id: b
      date: 2024-07-13T22:35:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Bologna, Kovacec è a un passo

        Accelerata dei rossoblù per Tilen Kovacec. Nella giornata di oggi il Bologna ha alzato la proposta e ha trovato l'intesa con lo Sturm Graz sulla base di 8,5 milioni di euro. Manca ancora l'accordo con il centrocampista sloveno: ballano circa 200mila euro di ingaggio, ma c'è fiducia di chiudere a inizio settimana.

        In uscita, il Cagliari ha chiesto in prestito il giovane mediano Edoardo Malavolti.
    - id: c
      date: 2024-07-14T08:20:00Z
      outlet: TuttoBolognaWeb
      language: it
      text: |
        Di Marzio: intesa con lo Sturm per Kovacec, Malavolti piace al Cagliari

        Il rinforzo per la mediana potrebbe arrivare già nel ritiro di Valles. Come riportato da Gianluca Di Marzio, il Bologna ha l'accordo con gli austriaci a 8,5 milioni per Tilen Kovacec e deve solo limare lo stipendio del giocatore. Sempre secondo l'esperto di mercato di Sky, i sardi si sono fatti avanti per avere Edoardo Malavolti a titolo temporaneo.
    - id: d
      date: 2024-07-16T12:48:00Z
      outlet: kicker
      language: de
      text: |
        Hoffenheim sticht Bologna aus: Kovacec kommt

        Die TSG Hoffenheim hat auf der Suche nach einem Achter überraschend zugeschlagen. Nach kicker-Informationen sind sich die Kraichgauer mit Sturm Graz und Tilen Kovacec einig, der Medizincheck ist für Mittwoch angesetzt. Die Ablöse beträgt zehn Millionen Euro.

        Dabei schien der Slowene schon auf dem Weg nach Italien. Doch am Montagabend sagte er dem FC Bologna ab, der tagelang um das Gehalt gefeilscht hatte. In Zuzenhausen erhält der Linksfuß einen Vertrag bis 2029.
    - id: e
      date: 2024-07-16T15:30:00Z
      outlet: Tuttomercatoweb
      language: it
      text: |
        Beffa Bologna: Kovacec dice no e va all'Hoffenheim

        Sorpasso sul traguardo. Secondo quanto scrive kicker, Tilen Kovacec ha rifiutato il Bologna e domani sosterrà le visite mediche con l'Hoffenheim, che verserà 10 milioni nelle casse dello Sturm Graz. Per i felsinei è tutto da rifare, a un mese dall'inizio del campionato.
    - id: f
      date: 2024-07-18T09:00:00Z
      outlet: SK Sturm Graz
      language: de
      text: |
        Tilen Kovačec wechselt nach Hoffenheim

        Der SK Puntigamer Sturm Graz gibt den Transfer von Tilen Kovačec zur TSG Hoffenheim bekannt. Der slowenische Teamspieler absolvierte 96 Pflichtspiele für die Schwoazn, wurde einmal Meister und zweimal Cupsieger. "Graz ist mein zweites Zuhause geworden, die Feier am Hauptplatz werde ich mein Leben lang im Herzen tragen", so Kovačec zum Abschied. Über die Ablösesumme machen beide Vereine keine Angaben.
    - id: g
      date: 2024-07-18T10:15:00Z
      outlet: Laola1
      language: de
      text: |
        Offiziell! Sturm gibt Tilen Kovacec an die TSG Hoffenheim ab, wie der Meister am Donnerstag mitteilt. Laut "kicker" fließen zehn Millionen Euro an die Mur.
  rumours:
    - kind: move
      person: Tilen Kovačec
      club: Bologna
      window: 2024-summer
      texts: [a, b, c, d, e]
      origins: [Kleine Zeitung, Gianluca Di Marzio / Sky Sport Italia, kicker]
      from: Sturm Graz
      stage: rejected
      status: elsewhere
      fee: 8500000 EUR
    - kind: move
      person: Tilen Kovačec
      club: Hoffenheim
      window: 2024-summer
      texts: [d, e, f, g]
      origins: [kicker, SK Sturm Graz]
      from: Sturm Graz
      stage: done
      status: done
      fee: 10000000 EUR
    - kind: move
      person: Edoardo Malavolti
      club: Cagliari
      window: 2024-summer
      texts: [b, c]
      origins: [Gianluca Di Marzio / Sky Sport Italia]
      from: Bologna
      stage: talks
      status: open

- id: chappatte
  texts:
    - id: a
      date: 2025-06-03T18:10:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : le FC Nantes pense à Grégoire Chappatte pour son banc

        Toujours à la recherche d'un entraîneur, le FC Nantes explore une piste suisse. Selon nos informations, Grégoire Chappatte figure en bonne place sur la liste des Canaris. À 44 ans, le Jurassien sort de deux saisons remarquées à la tête du Servette FC, où son pressing haut et sa confiance envers les jeunes ont fait mouche.

        Il n'est pas seul en lice : le profil de Yannick Le Goaziou, actuellement en poste à Guingamp, plaît également à la direction nantaise.
    - id: b
      date: 2025-06-04T06:30:00Z
      outlet: Tribune Nantaise
      language: fr
      text: |
        Chappatte, Le Goaziou : deux nouveaux noms pour le banc du FCN

        Le casting continue à la Jonelière. À en croire Foot Mercato, la Maison Jaune s'intéresse au Suisse Grégoire Chappatte (Servette) ainsi qu'au Guingampais Yannick Le Goaziou. Le premier n'a jamais travaillé hors de son pays, le second n'a jamais dirigé un match de Ligue 1. Dans les deux cas, il faudrait indemniser leur employeur. La reprise de l'entraînement est fixée à la fin du mois.
    - id: c
      date: 2025-06-04T10:05:00Z
      outlet: Nau.ch
      language: de
      text: |
        Servette: Verlieren die Genfer ihren Trainer an Nantes?

        Grégoire Chappatte weckt Interesse im Ausland. Gemäss dem Portal «Foot Mercato» gehört der Servette-Coach zu den Kandidaten beim FC Nantes. Der 44-Jährige hatte die Grenats vor zwei Jahren übernommen, zuvor arbeitete er in Delsberg und bei Xamax. Sein Vertrag läuft noch bis 2026. Für die Genfer käme ein Wechsel zur Unzeit: Schon im Juli steht die Europacup-Quali an.
    - id: d
      date: 2025-06-06T15:40:00Z
      outlet: Tribune de Genève
      language: fr
      text: |
        Grégoire Chappatte: «Nantes? Il n'y a rien du tout»

        Joint vendredi sur son lieu de vacances, l'entraîneur du Servette FC tombe des nues. «J'ai appris ça par mon fils, qui l'avait vu sur son natel. Personne de Nantes ne m'a appelé, ni moi ni mon agent. Il n'y a rien du tout, cette histoire est inventée.» À la Praille, on assure également n'avoir reçu aucune demande du club français.

        Le technicien préfère parler de la préparation, qui commencera par un camp de cinq jours à Crans-Montana.
    - id: e
      date: 2025-06-06T18:00:00Z
      outlet: Blick
      language: de
      text: |
        Servette-Trainer Grégoire Chappatte dementiert die Gerüchte um einen Wechsel zu Nantes. «Diese Geschichte ist erfunden», sagt er der «Tribune de Genève».
    - id: f
      date: 2025-06-10T19:25:00Z
      outlet: Ouest-France
      language: fr
      text: |
        FC Nantes. Yannick Le Goaziou a rencontré les dirigeants

        Le dossier de l'entraîneur avance. Selon nos informations, Yannick Le Goaziou a été reçu pendant près de trois heures, lundi à Paris, par la direction du FC Nantes. Le Costarmoricain de 48 ans, sous contrat avec En Avant Guingamp jusqu'en 2026, a présenté son projet de jeu et le staff qu'il aimerait emmener. Aucune décision n'a été prise et un second rendez-vous est prévu en fin de semaine.
  rumours:
    - kind: move
      person: Grégoire Chappatte
      club: Nantes
      window: 2025-summer
      texts: [a, b, c, d, e]
      origins: [Santi Aouna / Foot Mercato]
      from: Servette
      stage: denied
      status: "off"
    - kind: move
      person: Yannick Le Goaziou
      club: Nantes
      window: 2025-summer
      texts: [a, b, f]
      origins: [Santi Aouna / Foot Mercato, Ouest-France]
      from: Guingamp
      stage: talks
      status: open

- id: wiesehoefer
  texts:
    - id: a
      date: 2024-02-20T16:15:00Z
      outlet: Wolfsburger Allgemeine Zeitung
      language: de
      text: |
        Wiesehöfer lehnt VfL-Angebot ab – Lyon ist dran

        Bittere Nachricht für die Fußballerinnen des VfL Wolfsburg: Marlene Wiesehöfer wird ihren im Sommer auslaufenden Vertrag nicht verlängern. Nach WAZ-Informationen hat die 26-jährige Nationalspielerin das Angebot über drei weitere Jahre am Montag ausgeschlagen. Ihr Management verhandelt mit Olympique Lyon, das die Mittelfeldspielerin ablösefrei bekäme.

        Wiesehöfer war 2019 von der SGS Essen an den Elsterweg gekommen und gewann mit den Wölfinnen viermal den DFB-Pokal. Der Verein wollte die Personalie nicht kommentieren.
    - id: b
      date: 2024-02-21T09:00:00Z
      outlet: Olympique-et-Lyonnais
      language: fr
      text: |
        OL féminin : une internationale allemande dans le viseur

        Les Fenottes préparent déjà la saison prochaine. D'après le Wolfsburger Allgemeine Zeitung, l'OL négocie avec les représentants de Marlene Wiesehöfer, qui vient de refuser de prolonger à Wolfsburg. La milieu de 26 ans (34 sélections) sera libre le 30 juin. Le public lyonnais la connaît bien : elle était titulaire lors des trois dernières confrontations européennes entre les deux équipes.
    - id: c
      date: 2024-03-06T12:30:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Arsenal make approach for Wolfsburg's Marlene Wiesehöfer

        Arsenal have spoken to the representatives of Marlene Wiesehöfer about a free transfer this summer, the Guardian understands. The Germany midfielder is regarded in north London as one of the best passers in Europe and has been sounded out twice in the past fortnight.

        The Women's Super League club have ground to make up. The Wolfsburger Allgemeine Zeitung reported last month that the 26-year-old was already negotiating with Lyon, the eight-time European champions.
    - id: d
      date: 2024-04-11T20:10:00Z
      outlet: Le Progrès
      language: fr
      text: |
        Marlene Wiesehöfer a dit oui à l'OL

        C'est une recrue de poids. Selon nos informations, Marlene Wiesehöfer et l'Olympique Lyonnais sont tombés d'accord sur un contrat de trois ans. L'Allemande, en fin de bail à Wolfsburg, a passé sa visite médicale en toute discrétion mercredi à Décines, au lendemain de son match avec la sélection. L'annonce ne devrait pas intervenir avant la fin du championnat.

        Par ailleurs, des discussions sont ouvertes pour prolonger la gardienne Maëlys Courtadon, 23 ans.
    - id: e
      date: 2024-04-12
      outlet: Soccerdonna
      language: de
      text: |
        Marlene Wiesehöfer (VfL Wolfsburg) ist sich laut "Le Progrès" mit Olympique Lyon über einen Dreijahresvertrag einig und hat den Medizincheck bereits absolviert.
    - id: f
      date: 2024-06-04T10:00:00Z
      outlet: Olympique Lyonnais
      language: fr
      text: |
        Marlene Wiesehöfer est lyonnaise jusqu'en 2027

        L'Olympique Lyonnais est très heureux d'annoncer la signature de Marlene Wiesehöfer pour trois saisons, à compter du 1er juillet. La milieu de terrain internationale allemande arrive libre en provenance du VfL Wolfsburg, avec lequel elle a disputé 141 rencontres et marqué 29 buts. Elle portera le numéro 16 et retrouvera ses nouvelles coéquipières après les Jeux olympiques.
  rumours:
    - kind: move
      person: Marlene Wiesehöfer
      club: Lyon
      window: 2024-summer
      texts: [a, b, c, d, e, f]
      origins: [Wolfsburger Allgemeine Zeitung, Le Progrès, Olympique Lyonnais]
      from: Wolfsburg
      stage: done
      status: done
    - kind: stay
      person: Marlene Wiesehöfer
      club: Wolfsburg
      window: 2024-summer
      texts: [a, b]
      origins: [Wolfsburger Allgemeine Zeitung]
      stage: rejected
      status: elsewhere
    - kind: move
      person: Marlene Wiesehöfer
      club: Arsenal
      window: 2024-summer
      texts: [c]
      origins: [Tom Garry / The Guardian]
      from: Wolfsburg
      stage: talks
      status: elsewhere
    - kind: stay
      person: Maëlys Courtadon
      club: Lyon
      window: 2024-summer
      texts: [d]
      origins: [Le Progrès]
      stage: talks
      status: open

- id: mbizi
  texts:
    - id: a
      date: 2025-10-14T17:30:00Z
      outlet: L'Est Républicain
      language: fr
      text: |
        FC Sochaux : Salzbourg suit de près le jeune Noam Mbizi

        Ils étaient deux, doudoune sombre et carnet sur les genoux, lors du dernier match à Bonal. Selon nos informations, le RB Salzbourg a supervisé pour la troisième fois Noam Mbizi, 17 ans, et songe à le recruter dès le mercato de janvier. Les Autrichiens ne se sont pas encore manifestés auprès du FCSM.

        Né à Belfort, l'attaquant a marqué quatre fois en huit apparitions en National, tout en préparant son bac. Il a signé au printemps un premier contrat professionnel qui court jusqu'en 2028.
    - id: b
      date: 2025-10-15T08:40:00Z
      outlet: Salzburg24
      language: de
      text: |
        Bullen beobachten 17-Jährigen aus Frankreichs dritter Liga

        Red Bull Salzburg hat offenbar das nächste Sturmtalent auf dem Zettel. Der Zeitung "L'Est Républicain" zufolge waren Scouts des Vizemeisters bereits dreimal beim FC Sochaux zu Gast, um Noam Mbizi auf die Beine zu schauen. Ein Transfer sei schon im Jänner denkbar. Der Teenager hält heuer bei vier Saisontoren und würde wohl zunächst beim FC Liefering Spielpraxis sammeln.
    - id: c
      date: 2025-10-25T21:30:00Z
      outlet: The Sun
      language: en
      text: |
        BLUE WONDER Chelsea plot £8m January raid for French third-tier schoolboy

        CHELSEA are eyeing yet ANOTHER teenager, and this one still has homework to do.

        SunSport can reveal the Blues are weighing up an £8million January swoop for Sochaux striker Noam Mbizi. The 6ft 2in hotshot, 17, has left scouts drooling with his pace and power.

        A source said: "They think he could be worth ten times that in three years."

        French paper L'Est Republicain say Red Bull Salzburg are also on his trail.
    - id: d
      date: 2025-10-26T10:20:00Z
      outlet: Maxifoot
      language: fr
      text: |
        Sochaux : Chelsea sur une pépite de 17 ans ?

        Rien n'échappe aux Blues. D'après le tabloïd The Sun, Chelsea envisagerait de miser environ 9 millions d'euros cet hiver sur l'attaquant de Sochaux Noam Mbizi (17 ans, 9 matchs et 4 buts en National cette saison). Une somme qui représenterait presque le budget annuel des Lionceaux. On demande tout de même à voir.
    - id: e
      date: 2025-10-27T07:55:00Z
      outlet: The Chelsea Chronicle
      language: en
      text: |
        Who is Noam Mbizi? The 17-year-old Chelsea are said to want

        Few supporters will have heard of Noam Mbizi before The Sun claimed at the weekend that Chelsea are considering an £8m move for him in January. The Sochaux forward only made his senior debut in August. He likes to start wide on the left and attack the far post, and coaches at youth level have praised his work without the ball. His first touch, on the footage available, still needs work.
    - id: f
      date: 2025-11-05T18:15:00Z
      outlet: L'Est Républicain
      language: fr
      text: |
        Mbizi : Salzbourg a pris langue avec le FCSM

        On n'en est plus au stade de l'observation. Les dirigeants du RB Salzbourg ont échangé mardi en visioconférence avec leurs homologues sochaliens à propos d'un transfert de Noam Mbizi en janvier. Aucun chiffre n'a encore été avancé.

        Quant à l'intérêt de Chelsea, dont la presse anglaise s'est fait l'écho, l'agent du joueur le dément formellement : « J'ai appelé moi-même Londres pour en avoir le cœur net. Ils ne sont pas sur Noam et ne l'ont jamais été. »
  rumours:
    - kind: move
      person: Noam Mbizi
      club: Red Bull Salzburg
      window: 2026-winter
      texts: [a, b, c, f]
      origins: [L'Est Républicain]
      from: Sochaux
      stage: talks
      status: open
    - kind: move
      person: Noam Mbizi
      club: Chelsea
      window: 2026-winter
      texts: [c, d, e, f]
      origins: [The Sun]
      from: Sochaux
      stage: denied
      status: "off"
      fee: 8000000 GBP

- id: carvalhais
  texts:
    - id: a
      date: 2023-08-09T06:00:00Z
      outlet: Record
      language: pt
      text: |
        Marselha avança por Dinis Carvalhais

        O Marselha abriu negociações com o Benfica para a compra de Dinis Carvalhais, apurou Record. O lateral-direito, de 23 anos, perdeu espaço na pré-temporada e nem saiu do banco nos dois últimos particulares. A SAD encarnada pede 14 milhões de euros, verba que os franceses consideram elevada.

        Formado no Seixal, o defesa tem contrato até 2026 e soma 52 jogos pela equipa principal das águias, depois de uma época de rodagem no Famalicão.
    - id: b
      date: 2023-08-09T09:35:00Z
      outlet: Le Phocéen
      language: fr
      text: |
        Mercato OM : un latéral de Benfica pour le couloir droit ?

        Le nom du jour nous vient du Portugal. Selon Record, l'OM a entamé des discussions avec Benfica pour Dinis Carvalhais, 23 ans, barré à Lisbonne. Les Aigles en réclameraient 14 millions d'euros, trop au goût des Olympiens. Très offensif, bon centreur, il présente un profil qui manque à l'effectif. Reste à savoir ce que permettront les finances, suspendues au tour préliminaire de Ligue des champions.
    - id: c
      date: 2023-08-17T13:20:00Z
      outlet: RMC Sport
      author: Florent Germain
      language: fr
      text: |
        OM: le dossier Carvalhais se transforme en prêt

        Privé de la manne européenne, Marseille a revu sa copie. Selon les informations de RMC Sport, il n'est plus question d'un transfert sec pour Dinis Carvalhais: l'OM a transmis à Benfica une offre de prêt payant d'un million d'euros, avec une option d'achat non obligatoire. Le Portugais pousse pour venir.

        Côté départs, le défenseur Bastien Roumégas discute avec le Genoa, où on lui promet une place de titulaire.
    - id: d
      date: 2023-08-17T16:05:00Z
      outlet: Glorioso 1904
      language: pt
      text: |
        Afinal é empréstimo! Marselha muda proposta por lateral do Benfica

        Há novidades sobre o futuro de Dinis Carvalhais. De acordo com a RMC Sport, citada pelo portal Maisfutebol, o emblema do sul de França ofereceu um milhão de euros pela cedência do camisola 27 até ao final da temporada, ficando com opção de compra. O Clube da Luz ainda não respondeu, mas o jogador vê a mudança com bons olhos.
    - id: e
      date: 2023-08-18T10:00:00Z
      outlet: Pianeta Genoa 1893
      language: it
      text: |
        Dalla Francia: contatti tra il Grifone e Bastien Roumégas, centrale del Marsiglia. Lo riferisce RMC Sport.
    - id: f
      date: 2023-08-21T22:10:00Z
      outlet: A Bola
      language: pt
      text: |
        Carvalhais viaja amanhã para Marselha

        Está fechado. Benfica e Marselha chegaram esta segunda-feira a acordo para o empréstimo de Dinis Carvalhais, que já se despediu dos companheiros e faz amanhã exames médicos. Sabe A BOLA que as águias recebem 1,5 milhões de euros pela cedência e que a opção de compra ficou fixada em 12 milhões. Os franceses suportam a totalidade dos salários do internacional sub-21.
    - id: g
      date: 2023-08-23T17:00:00Z
      outlet: La Provence
      language: fr
      text: |
        OM : Dinis Carvalhais est officiellement olympien

        L'OM a annoncé ce mercredi, dans un communiqué, l'arrivée de Dinis Carvalhais, prêté une saison par Benfica avec option d'achat. D'après le quotidien A Bola, le prêt coûte 1,5 million d'euros. Accueilli la veille à Marignane par une trentaine de supporters, le latéral portera le numéro 2 et pourrait figurer dans le groupe dès samedi au Vélodrome.
  rumours:
    - kind: move
      person: Dinis Carvalhais
      club: Marseille
      window: 2023-summer
      texts: [a, b, c, d, f, g]
      origins: [Record, Florent Germain / RMC Sport, A Bola, Marseille]
      from: Benfica
      stage: done
      status: done
      fee: 1500000 EUR
    - kind: move
      person: Bastien Roumégas
      club: Genoa
      window: 2023-summer
      texts: [c, e]
      origins: [Florent Germain / RMC Sport]
      from: Marseille
      stage: talks
      status: open

- id: etxaniz
  texts:
    - id: a
      date: 2025-05-13T20:45:00Z
      outlet: Bild
      author: Christian Falk
      language: de
      text: |
        Geheim-Liste! Bayern heiß auf diesen Basken

        Den hatte keiner auf dem Zettel!

        Nach BILD-Informationen beschäftigt sich der FC Bayern intensiv mit Oier Etxaniz (24) von Real Sociedad San Sebastián. Der Sechser soll im Sommer das Mittelfeld stabilisieren, in der letzten Kader-Sitzung an der Säbener Straße fiel sein Name gleich mehrfach.

        Der Haken: Etxaniz (Vertrag bis 2029) hat eine Ausstiegsklausel von 60 Mio. Euro. Und der Aufsichtsrat will erst Verkäufe sehen, bevor er das Festgeldkonto öffnet.
    - id: b
      date: 2025-05-14T07:30:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        En Alemania sitúan a Etxaniz en la agenda del Bayern

        Otro verano con un pivote de Zubieta en el escaparate. El diario Bild asegura que el Bayern de Múnich estudia el fichaje de Oier Etxaniz, al que considera idóneo para dar equilibrio a su medular. El de Azkoitia, que lo ha jugado casi todo este curso con la Real, tiene contrato hasta 2029 y una cláusula de 60 millones. El jugador se ejercitó ayer con normalidad.
    - id: c
      date: 2025-05-14T13:00:00Z
      outlet: Bavarian Football Works
      language: en
      text: |
        Bayern Munich reportedly keen on Real Sociedad's Oier Etxaniz

        Another day, another defensive midfielder. Per Bild's Christian Falk (as captured by @iMiaSanMia), Bayern Munich are taking a hard look at Oier Etxaniz, whose release clause sits at €60 million.

        Does the Rekordmeister need him? Probably. Will the supervisory board sign off on that sort of money before anybody is sold? We have all seen this movie before, and it usually ends in late August with a loan.
    - id: d
      date: 2025-05-27T05:45:00Z
      outlet: El Diario Vasco
      language: es
      text: |
        El Bayern se reunió con los agentes de Etxaniz

        El interés es real. Según ha podido confirmar este periódico, dos emisarios del Bayern almorzaron el pasado jueves en Madrid con los representantes de Oier Etxaniz, a quienes expusieron el papel que tendría en el campeón alemán. En las oficinas de Anoeta no se ha recibido ninguna llamada.

        Mientras tanto, el club txuri-urdin negocia la renovación del lateral Beñat Urdangarin, que acaba contrato en 2026, y confía en avanzar antes de la pretemporada.
    - id: e
      date: 2025-06-19T16:20:00Z
      outlet: kicker
      language: de
      text: |
        Bayern nehmen Abstand von Etxaniz

        Oier Etxaniz wird nicht nach München wechseln. Nach kicker-Informationen hat der FC Bayern der Spielerseite zu Wochenbeginn mitgeteilt, dass er die Personalie nicht weiterverfolgt. Sportlich gab es am Mittelfeldspieler von Real Sociedad kaum Zweifel, doch das vorhandene Budget soll vollständig in die Offensive fließen. Im Zentrum sieht sich der Rekordmeister nach eingehender Analyse ausreichend besetzt.
    - id: f
      date: 2025-06-19T19:00:00Z
      outlet: AS
      language: es
      text: |
        El Bayern se retira de la puja por Oier Etxaniz, según 'Kicker'. Los bávaros gastarán su presupuesto en el ataque y la Real respira.
    - id: g
      date: 2025-06-21
      outlet: Transferkurier.de
      language: de
      text: |
        FC Bayern: Kommt dieser 60-Millionen-Mann aus Spanien?

        Die Münchner basteln weiter am Kader für die neue Saison. Wie die "Bild" bereits im Mai berichtete, steht Oier Etxaniz von Real Sociedad auf der Wunschliste des deutschen Meisters. Der 24-Jährige gilt als ballsicher und zweikampfstark und besitzt eine Ausstiegsklausel. Ob die Bayern ernst machen, dürften die kommenden Wochen zeigen. Was meint ihr? Schreibt es uns in die Kommentare!
  rumours:
    - kind: move
      person: Oier Etxaniz
      club: Bayern Munich
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Christian Falk / Bild, El Diario Vasco, kicker]
      from: Real Sociedad
      stage: withdrawn
      status: "off"
    - kind: stay
      person: Beñat Urdangarin
      club: Real Sociedad
      window: 2025-summer
      texts: [d]
      origins: [El Diario Vasco]
      stage: talks
      status: open

- id: brandao
  texts:
    - id: a
      date: 2024-07-22T05:30:00Z
      outlet: La Dernière Heure
      language: fr
      text: |
        Le Standard discute avec Wellerson Brandão, libre de contrat

        Sans le sou ou presque, le Standard fouille le marché des joueurs gratuits. Selon nos informations, les Rouches sont en pourparlers avec Wellerson Brandão, défenseur central brésilien de 31 ans, libre depuis la fin de son contrat au Vitoria Guimarães le 30 juin. Le gaucher apporterait du métier à une arrière-garde dont la moyenne d'âge ne dépasse pas 22 ans.

        Son salaire reste un obstacle : à Sclessin, plus personne ne signe au-delà de 400 000 euros brut.
    - id: b
      date: 2024-07-22T11:10:00Z
      outlet: Guimarães Digital
      language: pt
      text: |
        Wellerson Brandão pode seguir carreira na Bélgica

        O central Wellerson Brandão, que deixou o Vitória no final de junho, está a negociar com o Standard de Liège, noticia o jornal belga La Dernière Heure. O brasileiro, de 31 anos, vestiu a camisola dos conquistadores durante quatro temporadas, com 118 jogos e sete golos, e tem mantido a forma com um preparador pessoal em Fafe.
    - id: c
      date: 2024-07-25T19:42:00Z
      outlet: ge
      language: pt
      text: |
        Coritiba faz proposta ao zagueiro Wellerson Brandão

        O Coritiba apresentou uma oferta de contrato até o fim de 2025 a Wellerson Brandão, sem clube desde que saiu do Vitória de Guimarães. O ge apurou que o Coxa espera uma resposta até segunda-feira. Revelado pelo Londrina, o defensor está há nove anos na Europa, e a família gosta da ideia de voltar ao Paraná.

        Segundo o jornal La Dernière Heure, o Standard Liège, da Bélgica, também conversa com o jogador.
    - id: d
      date: 2024-07-26T08:15:00Z
      outlet: Walfoot
      language: fr
      text: |
        Concurrence brésilienne pour le Standard

        Le dossier Wellerson Brandão se corse. Le défenseur, avec qui le Matricule 16 négocie selon la DH, a reçu une proposition de Coritiba, rapporte Globo Esporte (ge). Le pensionnaire de Série B brésilienne joue la carte du retour au pays et attend une réponse pour lundi. Les Liégeois, qui entament leur championnat ce week-end, sont prévenus.
    - id: e
      date: 2024-07-30T14:50:00Z
      outlet: Le Soir
      language: fr
      text: |
        Standard : accord avec Wellerson Brandão, attendu mercredi à Liège

        Le Standard tient son patron défensif. D'après nos informations, Wellerson Brandão a marqué son accord sur un contrat de deux ans et passera ses tests médicaux mercredi matin au CHU. Le Brésilien a décliné lundi l'offre de Coritiba, pourtant plus généreuse, parce qu'il souhaite que ses filles terminent leur scolarité en Europe. Il n'y a aucune indemnité à verser. Il lui faudra sans doute trois semaines pour retrouver le rythme.
    - id: f
      date: 2024-07-30T18:30:00Z
      outlet: O Jogo
      language: pt
      text: |
        Wellerson Brandão recusou o Coritiba e vai assinar por duas épocas pelo Standard de Liège, com exames médicos marcados para amanhã, avança o Le Soir.
  rumours:
    - kind: move
      person: Wellerson Brandão
      club: Standard Liège
      window: 2024-summer
      texts: [a, b, c, d, e, f]
      origins: [La Dernière Heure, Le Soir]
      from: Vitória Guimarães
      stage: agreed
      status: open
    - kind: move
      person: Wellerson Brandão
      club: Coritiba
      window: 2024-summer
      texts: [c, d, e, f]
      origins: [ge, Le Soir]
      from: Vitória Guimarães
      stage: rejected
      status: "off"

- id: luchetti
  texts:
    - id: a
      date: 2026-01-07T23:15:00Z
      outlet: TyC Sports
      author: César Luis Merlo
      language: es
      text: |
        Basilea ofertó por Thiago Luchetti, la joya de Lanús

        El Granate recibió este miércoles una propuesta formal de Basilea de Suiza por Thiago Luchetti: son 4 millones de dólares por el 80 por ciento del pase. La dirigencia la analizará en la reunión de comisión directiva del viernes.

        El enganche, de 19 años, debutó en Primera en 2024, lleva nueve goles en 41 partidos y tiene pasaporte italiano. Su cláusula de rescisión es de 12 millones.
    - id: b
      date: 2026-01-08T10:30:00Z
      outlet: Basler Zeitung
      language: de
      text: |
        Der FCB bietet offenbar für einen argentinischen Spielmacher

        Argentinier haben im Joggeli Tradition, und womöglich kommt bald einer hinzu. Wie der gewöhnlich gut informierte Journalist César Luis Merlo beim Sender TyC Sports meldet, hat der FC Basel dem Club Atlético Lanús umgerechnet 3,2 Millionen Franken für Thiago Luchetti offeriert. Der 19-Jährige besitzt auch den italienischen Pass. Rotblau, derzeit im Trainingslager, kommentiert Gerüchte grundsätzlich nicht.
    - id: c
      date: 2026-01-10T14:05:00Z
      outlet: Olé
      language: es
      text: |
        Lanús le dijo que no a los suizos por el Pulga Luchetti

        Gracias, pero no alcanza. Según pudo averiguar Olé, la comisión directiva de Lanús rechazó anoche por unanimidad los cuatro palos verdes que puso Basilea por Thiago Luchetti. En Cabrero y Guidi no se sientan a hablar por menos de siete.

        En cuanto a los refuerzos, el Grana ya inició charlas con Nacional de Montevideo por el zaguero Facundo Irazoqui, un pedido expreso del cuerpo técnico para la Copa.
    - id: d
      date: 2026-01-11T09:00:00Z
      outlet: 4-4-2.ch
      language: de
      text: |
        Korb für den FC Basel: Lanús hat das Angebot für Thiago Luchetti laut «Olé» abgelehnt und fordert mindestens sieben Millionen Dollar.
    - id: e
      date: 2026-01-19T17:40:00Z
      outlet: bz Basel
      language: de
      text: |
        Zweiter Versuch: Basel erhöht die Offerte für Luchetti

        Der FC Basel lässt nicht locker. Gemäss Informationen dieser Zeitung haben die Basler am Wochenende ein verbessertes Angebot für Thiago Luchetti nach Buenos Aires geschickt: 5,5 Millionen Dollar, dazu eine Beteiligung am Weiterverkauf. Lanús hat noch nicht geantwortet.

        Bewegung gibt es auch bei Nevio Brodbeck. Der 20-jährige Flügel, in der Vorrunde meist auf der Tribüne, steht kurz vor einem Leihwechsel zum FC Winterthur. Es fehlen nur noch Details.
    - id: f
      date: 2026-01-20T01:20:00Z
      outlet: Fortaleza Granate
      language: es
      text: |
        Basilea vuelve a la carga por Luchetti

        La novela del verano suma un capítulo. De acuerdo con el diario suizo bz Basel, el conjunto helvético elevó su oferta a 5,5 millones de dólares más una plusvalía para quedarse con Thiago Luchetti. Por ahora nadie en el club hizo declaraciones. El pibe, mientras tanto, fue titular en el amistoso de esta mañana y convirtió un golazo de tiro libre.
    - id: g
      date: 2026-01-20T07:10:00Z
      outlet: Der Landbote
      language: de
      text: |
        Der FC Winterthur steht vor der Ausleihe des Basler Flügelspielers Nevio Brodbeck (20). Das schreibt die «bz Basel».
  rumours:
    - kind: move
      person: Thiago Luchetti
      club: Basel
      window: 2026-winter
      texts: [a, b, c, d, e, f]
      origins: [César Luis Merlo / TyC Sports, Olé, bz Basel]
      from: Lanús
      stage: bid
      status: open
      fee: 5500000 USD
    - kind: move
      person: Facundo Irazoqui
      club: Lanús
      window: 2026-winter
      texts: [c]
      origins: [Olé]
      from: Nacional
      stage: talks
      status: open
    - kind: move
      person: Nevio Brodbeck
      club: Winterthur
      window: 2026-winter
      texts: [e, g]
      origins: [bz Basel]
      from: Basel
      stage: advanced
      status: open

- id: schweyer
  texts:
    - id: a
      date: 2025-01-09T18:00:00Z
      outlet: Saarbrücker Zeitung
      language: de
      text: |
        FCS sucht seinen Torjäger gleich hinter der Grenze

        Fußball-Drittligist 1. FC Saarbrücken ist bei der Stürmersuche in Lothringen gelandet. Nach SZ-Informationen sprechen die Blau-Schwarzen mit der AS Nancy über Corentin Schweyer. Der 26-Jährige stammt aus Saargemünd, spricht Deutsch und hat in der dritten französischen Liga in dieser Saison sieben Tore erzielt, die meisten als Joker.

        Den Ludwigspark verlassen möchte dagegen Ersatztorwart Lasse Hinrichsmeyer. "Ich bin 24 und muss spielen, am liebsten schon in der Rückrunde", sagte er am Rande des Trainings. Einen neuen Verein hat er noch nicht.
    - id: b
      date: 2025-01-10T08:25:00Z
      outlet: liga3-online.de
      language: de
      text: |
        Saarbrücken an Schweyer dran, Hinrichsmeyer will weg

        Bekommt der 1. FC Saarbrücken Verstärkung aus Frankreich? Laut der "Saarbrücker Zeitung" laufen Gespräche mit der AS Nancy über Mittelstürmer Corentin Schweyer (26). Der 1,91-Meter-Mann steht dort noch bis 2026 unter Vertrag, sodass eine Ablöse fällig würde. Wie das Blatt weiter berichtet, strebt Keeper Lasse Hinrichsmeyer noch im Winter einen Abschied von den Saarländern an.
    - id: c
      date: 2025-01-14T19:10:00Z
      outlet: Le Républicain Lorrain
      language: fr
      text: |
        Sarrebruck a fait une offre pour le Sarregueminois Corentin Schweyer

        Il pourrait bientôt jouer à vingt minutes de chez ses parents. Selon nos informations, le FC Sarrebruck (D3 allemande) a transmis lundi à l'AS Nancy-Lorraine une proposition de 150 000 euros pour Corentin Schweyer. Le club au chardon, en pleine course à la montée, s'est donné quelques jours de réflexion.

        Non conservé par le centre de formation du FC Metz, l'avant-centre avait rebondi à Sarre-Union puis à Épinal.
    - id: d
      date: 2025-01-15T09:30:00Z
      outlet: Foot National
      language: fr
      text: |
        Nancy : Sarrebruck propose 150 000 euros pour l'attaquant Corentin Schweyer, indique Le Républicain Lorrain. L'ASNL n'a pas encore répondu.
    - id: e
      date: 2025-01-22T12:15:00Z
      outlet: Saarländischer Rundfunk
      language: de
      text: |
        Auch Waldhof Mannheim beobachtet Schweyer

        Der 1. FC Saarbrücken bekommt im Werben um Corentin Schweyer ausgerechnet Konkurrenz von einem Südwest-Rivalen. Nach SR-Informationen hat auch der SV Waldhof Mannheim den Angreifer aus Nancy auf seiner Liste und ließ ihn am Freitag vor Ort beobachten. Der FCS hatte der Zeitung "Le Républicain Lorrain" zufolge 150.000 Euro geboten. Das Transferfenster schließt am 3. Februar.
    - id: f
      date: 2025-02-05T17:45:00Z
      outlet: Fans of Nancy
      language: fr
      text: |
        Le bilan d'un mercato très calme

        Le marché a fermé ses portes lundi soir, en France comme en Allemagne, et le vestiaire de l'ASNL n'a pas bougé d'un casier. On retiendra surtout le feuilleton Corentin Schweyer, pour qui Sarrebruck avait mis 150 000 euros sur la table d'après Le Républicain Lorrain. Notre numéro 19 était bien présent ce matin en forêt de Haye, où il a claqué un triplé dans l'opposition. Place au terrain, dès vendredi à Picot.
  rumours:
    - kind: move
      person: Corentin Schweyer
      club: Saarbrücken
      window: 2025-winter
      texts: [a, b, c, d, e, f]
      origins: [Saarbrücker Zeitung, Le Républicain Lorrain]
      from: Nancy
      stage: bid
      status: closed
      fee: 150000 EUR
    - kind: move
      person: Corentin Schweyer
      club: Waldhof Mannheim
      window: 2025-winter
      texts: [e]
      origins: [Saarländischer Rundfunk]
      from: Nancy
      stage: interest
      status: closed
    - kind: exit
      person: Lasse Hinrichsmeyer
      club: Saarbrücken
      window: 2025-winter
      texts: [a, b]
      origins: [Saarbrücker Zeitung]
      stage: interest
      status: closed

- id: ndiolene
  texts:
    - id: a
      date: 2025-01-13T07:00:00Z
      outlet: Corriere dello Sport
      language: it
      text: |
        Napoli, blitz per Ndiolène: si tratta con il Lilla

        Un difensore subito, entro fine gennaio. Il Napoli ha scelto e ha già avviato i contatti con il Lilla per Pape Ousmane Ndiolène, 23 anni, senegalese di Thiès, un gigante che corre come un terzino. Ieri la prima call tra i dirigenti, cordiale e interlocutoria: i francesi partono da una valutazione di 30 milioni.

        Il ragazzo, cresciuto nell'accademia Diambars e passato per Amiens, ha un contratto fino al 2028. E sul telefono, raccontano, già una playlist napoletana.
    - id: b
      date: 2025-01-13T10:40:00Z
      outlet: Le Petit Lillois
      language: fr
      text: |
        Mercato LOSC : Naples se positionne sur Pape Ousmane Ndiolène

        Il fallait s'y attendre après son automne européen. Selon le Corriere dello Sport, le Napoli a ouvert des discussions avec le LOSC afin de recruter Pape Ousmane Ndiolène dès cet hiver. Les Dogues évalueraient leur défenseur à 30 millions d'euros. Le Sénégalais n'a manqué que deux rencontres depuis le mois d'août, toutes deux sur suspension.
    - id: c
      date: 2025-01-20T20:30:00Z
      outlet: La Voix du Nord
      language: fr
      text: |
        LOSC : 24 millions refusés pour Ndiolène

        Naples a tenté sa chance, et Naples a trouvé porte close. D'après nos informations, le LOSC a rejeté ce lundi une offre de 24 millions d'euros du club italien pour Pape Ousmane Ndiolène. À Luchin, on ne se voit pas accepter une telle somme en plein mois de janvier, alors que l'équipe est encore engagée sur trois tableaux. Le défenseur a été prévenu dans l'après-midi et a pris la nouvelle avec calme.
    - id: d
      date: 2025-01-21T08:05:00Z
      outlet: Football Italia
      language: en
      text: |
        Lille turn down Napoli's €24m bid for Ndiolene

        Napoli have seen a January offer worth €24m for Pape Ousmane Ndiolene rejected by Lille, according to La Voix du Nord, as relayed by TuttoNapoli. The Ligue 1 side are still involved in three competitions and were unmoved by the proposal. The Partenopei have been short of cover at the back since December and have less than two weeks to find a solution.
    - id: e
      date: 2025-01-28T22:50:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Napoli, Ndiolène rinviato a giugno. Per ora c'è Halvorsrud

        Il Napoli ha rinunciato a prendere Pape Ousmane Ndiolène in questa sessione, ma non lo molla: gli azzurri stanno già parlando con il Lille di un trasferimento in estate, e oggi c'è stato un nuovo incontro con gli agenti.

        Per l'immediato il club ha chiesto all'Augsburg il prestito del norvegese Eirik Halvorsrud, 28 anni. Risposta attesa entro quarantotto ore.
    - id: f
      date: 2025-01-29T09:15:00Z
      outlet: Foot Mercato
      language: fr
      text: |
        Naples donne rendez-vous à Ndiolène cet été

        Ce n'est que partie remise. À en croire Gianluca Di Marzio, Naples a abandonné l'idée d'attirer Pape Ousmane Ndiolène cet hiver et discute désormais avec Lille d'un transfert pour le prochain mercato estival. En attendant, toujours selon le journaliste de Sky, les Partenopei ont sollicité le prêt d'Eirik Halvorsrud auprès d'Augsbourg.
    - id: g
      date: 2025-01-29T11:30:00Z
      outlet: Augsburger Allgemeine
      language: de
      text: |
        Neapel fragt offenbar wegen FCA-Verteidiger Halvorsrud an

        Kurz vor Ende der Wechselfrist könnte beim FC Augsburg noch einmal Bewegung in den Kader kommen. Der italienische Transferexperte Gianluca Di Marzio berichtet, die SSC Neapel wolle Eirik Halvorsrud bis Saisonende ausleihen und habe eine entsprechende Anfrage gestellt. Der Norweger hatte seinen Stammplatz im Herbst nach einer Sprunggelenksverletzung verloren. Am Mittwochvormittag trainierte er ganz normal mit der Mannschaft.
  rumours:
    - kind: move
      person: Pape Ousmane Ndiolène
      club: Napoli
      window: 2025-winter
      texts: [a, b, c, d, e, f]
      origins: [Corriere dello Sport, La Voix du Nord, Gianluca Di Marzio / Sky Sport Italia]
      from: Lille
      stage: withdrawn
      status: "off"
      fee: 24000000 EUR
    - kind: move
      person: Pape Ousmane Ndiolène
      club: Napoli
      window: 2025-summer
      texts: [e, f]
      origins: [Gianluca Di Marzio / Sky Sport Italia]
      from: Lille
      stage: talks
      status: open
    - kind: move
      person: Eirik Halvorsrud
      club: Napoli
      window: 2025-winter
      texts: [e, f, g]
      origins: [Gianluca Di Marzio / Sky Sport Italia]
      from: Augsburg
      stage: talks
      status: open

- id: karabulut
  texts:
    - id: a
      date: 2026-03-03T05:00:00Z
      outlet: Ruhr Nachrichten
      language: de
      text: |
        BVB startet Vertragsgespräche mit Levin Karabulut

        Borussia Dortmund will eine der wichtigsten Zukunftsfragen früh klären. Nach Informationen der Ruhr Nachrichten saßen die Verantwortlichen am vergangenen Donnerstag erstmals mit dem Vater und dem Berater von Levin Karabulut zusammen, um über eine Verlängerung des 2027 endenden Vertrags zu sprechen. Die Atmosphäre wird als gut beschrieben, über Zahlen wurde noch nicht geredet.

        Der 21-Jährige aus Lünen ist mit elf Toren und acht Vorlagen die Entdeckung der Saison, gehört aber noch immer zu den Geringverdienern bei Schwarzgelb.
    - id: b
      date: 2026-03-12T22:30:00Z
      outlet: The Telegraph
      language: en
      text: |
        Newcastle put Dortmund's Levin Karabulut on summer shortlist

        Newcastle United have identified Levin Karabulut as a leading candidate to strengthen their attack this summer. Telegraph Sport understands that the Borussia Dortmund playmaker has been watched in person five times since November, although no approach has been made.

        Recruitment staff at St James' Park are attracted by his ability to play in any position behind the striker. Much will depend on whether the club qualify for Europe, which will determine their room for manoeuvre under spending rules.
    - id: c
      date: 2026-03-13T09:45:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        England-Interesse an Karabulut

        Levin Karabulut hat Bewunderer auf der Insel. Laut dem ‚Telegraph' steht der Offensivmann von Borussia Dortmund für den Sommer weit oben auf der Liste von Newcastle United. Fünfmal hätten die Magpies den 21-Jährigen schon beobachten lassen. Der BVB ist derweil nicht untätig: Den ‚Ruhr Nachrichten' zufolge laufen seit Ende Februar Gespräche über einen neuen Vertrag.
    - id: d
      date: 2026-03-16T12:00:00Z
      outlet: Fichajes.net
      language: es
      text: |
        El Atlético de Madrid se fija en la sensación del Borussia Dortmund

        El Atlético de Madrid quiere más talento entre líneas y, según ha podido saber Fichajes.net, ha incluido a Levin Karabulut entre sus objetivos para el verano. En el Metropolitano gustan su descaro y su capacidad de sacrificio, una mezcla poco habitual a los 21 años.

        Los colchoneros tendrán que competir con el Newcastle, que según The Telegraph lleva meses siguiendo al mediapunta alemán.
    - id: e
      date: 2026-03-16T17:20:00Z
      outlet: CaughtOffside
      language: en
      text: |
        Newcastle face Spanish competition for 21-year-old Bundesliga star

        Atletico Madrid have joined the race for Borussia Dortmund's Levin Karabulut, according to Fichajes. That will be unwelcome news for Newcastle, whose interest was revealed by the Telegraph last week. The youngster has 19 goal involvements this season and would surely walk into the side on Tyneside. It remains to be seen whether either club firms up its interest with an offer.
    - id: f
      date: 2026-04-01T15:33:00Z
      outlet: Sky Sport Deutschland
      author: Patrick Berger
      language: de
      text: |
        🚨 Exklusiv: Der #BVB hat Levin Karabulut jetzt ein schriftliches Angebot zur Verlängerung bis 2031 vorgelegt. Gehalt soll auf rund 6 Mio. € steigen. Knackpunkt bleibt eine Ausstiegsklausel. Antwort steht aus.
    - id: g
      date: 2026-04-02T07:50:00Z
      outlet: Schwatzgelb.de
      language: de
      text: |
        Unterschreib, Junge!

        Wenn stimmt, was Patrick Berger von Sky gestern verbreitet hat, liegt bei Familie Karabulut nun ein neuer BVB-Vertrag bis 2031 auf dem Küchentisch. Sechs Millionen im Jahr sind eine Ansage für einen, der vor drei Jahren noch in der Roten Erde kickte. Aber mal ehrlich: Wir haben schon deutlich mehr Geld für deutlich weniger Herzblut ausgegeben. Nur die Klausel, lieber Levin, die lass bitte weg. Unsere Nerven sind nicht mehr die besten.
  rumours:
    - kind: stay
      person: Levin Karabulut
      club: Borussia Dortmund
      window: 2026-summer
      texts: [a, c, f, g]
      origins: [Ruhr Nachrichten, Patrick Berger / Sky Sport Deutschland]
      stage: bid
      status: open
    - kind: move
      person: Levin Karabulut
      club: Newcastle United
      window: 2026-summer
      texts: [b, c, d, e]
      origins: [The Telegraph]
      from: Borussia Dortmund
      stage: interest
      status: open
    - kind: move
      person: Levin Karabulut
      club: Atlético Madrid
      window: 2026-summer
      texts: [d, e]
      origins: [Fichajes.net]
      from: Borussia Dortmund
      stage: interest
      status: open

- id: tenorio
  texts:
    - id: a
      date: 2024-06-18T14:20:00Z
      outlet: UOL
      language: pt
      text: |
        Monaco abre conversas com o Fluminense por Kauê Tenório

        O Monaco procurou o Fluminense para tratar da contratação do volante Kauê Tenório, de 19 anos. O UOL apurou que um representante do clube do principado esteve no Rio na semana passada e se reuniu com a diretoria tricolor. Ainda não há proposta no papel.

        Cria de Xerém, Kauê virou titular em março e tem contrato até dezembro de 2027. O Flu é dono de 90% dos direitos econômicos e precisa de receitas para fechar o orçamento do ano.
    - id: b
      date: 2024-06-19T07:45:00Z
      outlet: La Diagonale
      language: fr
      text: |
        Un milieu de Fluminense dans le viseur de l'AS Monaco

        La filière brésilienne a souvent réussi aux Rouge et Blanc. Selon le média UOL, l'AS Monaco a rencontré les dirigeants de Fluminense pour évoquer le cas de Kauê Tenório, récupérateur de 19 ans. Aucune offre n'aurait été formulée à ce stade. Le Carioca occuperait une place d'extracommunautaire, un paramètre à ne pas négliger sur le Rocher.
    - id: c
      date: 2024-06-27T18:55:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Monaco offre 12 M€ pour Kauê Tenorio, Leverkusen à l'affût

        L'AS Monaco est passée à l'action. Selon nos informations, le club de la Principauté a adressé mercredi à Fluminense une offre de 12 M€, hors bonus, pour Kauê Tenorio. Les dirigeants monégasques veulent aller vite, car ils savent que le Bayer Leverkusen suit lui aussi le milieu brésilien depuis le dernier Sud-Américain des moins de 20 ans. Le champion d'Allemagne ne s'est pour l'heure pas manifesté.
    - id: d
      date: 2024-06-27T21:30:00Z
      outlet: NETFLU
      language: pt
      text: |
        Jornal: Monaco oferece R$ 71 milhões por Kauê Tenório

        Chegou a proposta. De acordo com o francês L'Équipe, o Monaco ofereceu 12 milhões de euros (cerca de R$ 71 milhões) ao Fluminense por Kauê Tenório. A publicação acrescenta que o Bayer Leverkusen, da Alemanha, monitora o Moleque de Xerém. Procurado, o Tricolor informou que não comenta negociações. O volante está relacionado para o jogo desta noite, no Maracanã.
    - id: e
      date: 2024-06-28T08:10:00Z
      outlet: Ligainsider
      language: de
      text: |
        Bayer 04 hat laut "L'Équipe" ein Auge auf Fluminenses Sechser Kauê Tenório (19) geworfen. Die AS Monaco ist dem Bericht zufolge weiter als die Werkself und hat bereits zwölf Millionen Euro geboten.
    - id: f
      date: 2024-07-04T16:00:00Z
      outlet: ge
      language: pt
      text: |
        Fluminense e Monaco acertam valores por Kauê Tenório; falta acordo com o jogador

        O Fluminense aceitou nesta quinta-feira vender Kauê Tenório ao Monaco por 14 milhões de euros fixos (R$ 83 milhões), mais 2 milhões em metas. A informação foi confirmada ao ge por duas pessoas envolvidas no negócio. O estafe do volante ainda discute salários e luvas com os monegascos.

        Para a reposição, o clube das Laranjeiras consultou o Atlético Nacional sobre o colombiano Yeferson Mosquera Lemos, de 25 anos.
    - id: g
      date: 2024-07-05T06:40:00Z
      outlet: Jeunes Footeux
      language: fr
      text: |
        Monaco touche au but pour un crack brésilien

        Ça sent très bon pour l'ASM. D'après la presse brésilienne, le club princier s'est entendu avec Fluminense sur un transfert de Kauê Tenorio pour 14 millions d'euros, plus 2 de bonus. Il ne resterait qu'à finaliser le contrat du joueur de 19 ans, présenté dans son pays comme un futur pilier de la Seleção. Un joli coup en perspective, à deux mois du retour de la Ligue des champions à Louis-II.
  rumours:
    - kind: move
      person: Kauê Tenório
      club: Monaco
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [UOL, L'Équipe, ge]
      from: Fluminense
      stage: advanced
      status: open
      fee: 14000000 EUR
    - kind: move
      person: Kauê Tenório
      club: Bayer Leverkusen
      window: 2024-summer
      texts: [c, d, e]
      origins: [L'Équipe]
      from: Fluminense
      stage: interest
      status: open
    - kind: move
      person: Yeferson Mosquera Lemos
      club: Fluminense
      window: 2024-summer
      texts: [f]
      origins: [ge]
      from: Atlético Nacional
      stage: talks
      status: open

- id: minegishi
  texts:
    - id: a
      date: 2023-07-18T15:00:00Z
      outlet: Rheinische Post
      language: de
      text: |
        Borussia verhandelt über Japaner Minegishi

        Borussia Mönchengladbach ist auf der Suche nach einem Linksverteidiger in Brüssel fündig geworden. Nach Informationen unserer Redaktion verhandelt der Klub mit Union Saint-Gilloise über Shunta Minegishi. Der 24-Jährige war vor zwei Jahren von Sagan Tosu nach Belgien gewechselt und fiel im Frühjahr in der Europa League mit seinen scharfen Hereingaben auf.

        Im Idealfall soll er schon am Sonntag mit ins Trainingslager an den Tegernsee reisen. Sein Vertrag läuft bis 2025.
    - id: b
      date: 2023-07-21T11:35:00Z
      outlet: RTBF
      language: fr
      text: |
        Union Saint-Gilloise : accord total avec Mönchengladbach pour Shunta Minegishi

        Encore un cadre qui s'apprête à quitter le Parc Duden. Selon nos informations, l'Union et le Borussia Mönchengladbach se sont entendus sur un montant de 5,5 millions d'euros pour Shunta Minegishi. Le piston japonais, d'accord pour quatre saisons, passera sa visite médicale samedi.

        Les Saint-Gillois ont déjà une idée pour lui succéder : ils apprécient l'Autrichien Fabian Pöchhacker, 22 ans, qui évolue au Wolfsberger AC.
    - id: c
      date: 2023-07-21T13:50:00Z
      outlet: GladbachLIVE
      language: de
      text: |
        Medizincheck am Samstag! Fohlen-Deal mit Minegishi steht

        Jetzt geht alles ganz schnell. Wie der belgische Sender RTBF meldet, hat sich Gladbach mit Union Saint-Gilloise auf eine Ablöse von 5,5 Millionen Euro für Shunta Minegishi (24) geeinigt. Der Japaner soll am Samstag durchgecheckt werden und dann bis 2027 unterschreiben. Über die Verhandlungen hatte zuerst die "Rheinische Post" berichtet.
    - id: d
      date: 2023-07-22
      outlet: Ligaportal.at
      language: de
      text: |
        WAC-Linksverteidiger Fabian Pöchhacker soll laut RTBF das Interesse des belgischen Spitzenklubs Union Saint-Gilloise geweckt haben.
    - id: e
      date: 2023-07-23T19:12:00Z
      outlet: Bild
      language: de
      text: |
        Knie-Schock! Gladbach-Transfer geplatzt

        Das Trikot war schon beflockt ...

        BILD erfuhr: Shunta Minegishi (24) ist durch den Medizincheck gefallen! Die Ärzte entdeckten beim Japaner einen Knorpelschaden im linken Knie. Borussia holte noch eine zweite Meinung ein, blies den 5,5-Mio.-Deal mit Saint-Gilloise am Sonntagmittag dann endgültig ab.

        Bitter: Während die Mannschaft an den Tegernsee flog, saß Minegishi im Auto zurück nach Brüssel. Die Suche nach einem Linksverteidiger beginnt von vorn.
    - id: f
      date: 2023-07-24T07:20:00Z
      outlet: BX1
      language: fr
      text: |
        Le transfert de l'Unioniste Minegishi capote à la visite médicale

        Shunta Minegishi ne jouera pas en Bundesliga. Le Borussia Mönchengladbach a renoncé à l'engager après la découverte d'un problème de cartilage au genou gauche, rapporte le quotidien allemand Bild. Le Japonais, qui a disputé 47 matches la saison dernière sans jamais se plaindre, doit consulter un spécialiste à Anvers cette semaine. Sa présence vendredi pour l'ouverture du championnat est incertaine.
    - id: g
      date: 2023-07-24T10:00:00Z
      outlet: Bulinews
      language: en
      text: |
        Gladbach have pulled out of a €5.5m deal for Union Saint-Gilloise left-back Shunta Minegishi after he failed his medical, Bild reports.
  rumours:
    - kind: move
      person: Shunta Minegishi
      club: Borussia Mönchengladbach
      window: 2023-summer
      texts: [a, b, c, e, f, g]
      origins: [Rheinische Post, RTBF, Bild]
      from: Union Saint-Gilloise
      stage: withdrawn
      status: "off"
      fee: 5500000 EUR
    - kind: move
      person: Fabian Pöchhacker
      club: Union Saint-Gilloise
      window: 2023-summer
      texts: [b, d]
      origins: [RTBF]
      from: Wolfsberger AC
      stage: interest
      status: open

- id: belkhodja
  texts:
    - id: a
      date: 2025-08-04T17:20:00Z
      outlet: Ouest-France
      language: fr
      text: |
        Stade Rennais. Samy Belkhodja a demandé à partir

        Il n'a pas joué une minute lors des deux derniers matches de préparation, et ce n'est pas un hasard. Selon nos informations, Samy Belkhodja a fait savoir à ses dirigeants qu'il souhaitait quitter le Stade Rennais avant la fin du mercato. Le club ne le retiendra pas.

        Acheté 13 millions d'euros à Montpellier en 2023, le meneur de jeu de 26 ans n'a jamais vraiment trouvé sa place au Roazhon Park. À quatre mois de la CAN, l'international algérien a besoin de temps de jeu.
    - id: b
      date: 2025-08-05T08:00:00Z
      outlet: Stade Rennais Online
      language: fr
      text: |
        Mercato : Samy Belkhodja veut quitter les Rouge et Noir cet été et a obtenu un bon de sortie, annonce Ouest-France.
    - id: c
      date: 2025-08-12T10:25:00Z
      outlet: Diario de Sevilla
      language: es
      text: |
        El Sevilla negocia la cesión de Belkhodja

        Con el límite salarial como eterno corsé, el Sevilla rastrea el mercado de las oportunidades y ha encontrado una en Bretaña. Según ha sabido este periódico, el club de Nervión habla desde el viernes con el Rennes para obtener el préstamo de Samy Belkhodja, mediapunta zurdo de 26 años.

        El escollo es el de siempre. El argelino cobra cerca de tres millones brutos y los blanquirrojos sólo pueden asumir la mitad. Además, todavía tienen a tres futbolistas sin inscribir a cinco días del debut liguero.
    - id: d
      date: 2025-08-12T14:40:00Z
      outlet: DZfoot
      language: fr
      text: |
        Belkhodja vers l'Andalousie ?

        Samy Belkhodja pourrait découvrir la Liga. Le Diario de Sevilla révèle ce mardi que le FC Séville négocie avec Rennes un prêt du Fennec (17 sélections, 3 buts). La prise en charge du salaire pose toutefois problème, le club espagnol ne pouvant en couvrir que la moitié. Absent du dernier rassemblement des Verts, le gaucher joue gros cette saison.
    - id: e
      date: 2025-08-20T12:05:00Z
      outlet: Foot Mercato
      author: Sébastien Denis
      language: fr
      text: |
        Info FM : Anderlecht double Séville pour Samy Belkhodja

        Rebondissement dans le dossier Samy Belkhodja. Selon nos informations, le Séville FC, incapable de dégager la masse salariale nécessaire, s'est retiré des négociations lundi. Anderlecht en a profité : les Mauves ont trouvé un accord avec le Stade Rennais et avec le joueur pour un transfert de 6 M€. L'Algérien est attendu jeudi à Bruxelles pour passer sa visite médicale et signer jusqu'en 2029.
    - id: f
      date: 2025-08-20T15:30:00Z
      outlet: ElDesmarque
      language: es
      text: |
        Otro que se escapa: Belkhodja, rumbo al Anderlecht

        El Sevilla se queda sin su mediapunta. Tal y como informa Foot Mercato, la entidad hispalense abandonó el lunes las conversaciones por Samy Belkhodja por falta de margen salarial, y el futbolista del Rennes ya lo tiene todo acordado con el Anderlecht, que pagará seis millones de euros. Quedan doce días de mercado y en el Sánchez-Pizjuán sigue sin aparecer el último pase.
    - id: g
      date: 2025-08-22T09:00:00Z
      outlet: RSC Anderlecht
      language: fr
      text: |
        Bienvenue, Samy Belkhodja

        Samy Belkhodja est un Mauve. Le milieu offensif de 26 ans arrive du Stade Rennais et a signé un contrat jusqu'en 2029. Formé à Montpellier, l'international algérien totalise 164 matches de Ligue 1. « Ici, le public aime les joueurs qui osent. Ça tombe bien, je ne sais pas jouer autrement », confie notre nouveau numéro 20, qui s'entraînera dès cet après-midi à Neerpede.
  rumours:
    - kind: exit
      person: Samy Belkhodja
      club: Rennes
      window: 2025-summer
      texts: [a, b]
      origins: [Ouest-France]
      stage: interest
      status: done
    - kind: move
      person: Samy Belkhodja
      club: Sevilla
      window: 2025-summer
      texts: [c, d, e, f]
      origins: [Diario de Sevilla, Sébastien Denis / Foot Mercato]
      from: Rennes
      stage: withdrawn
      status: elsewhere
    - kind: move
      person: Samy Belkhodja
      club: Anderlecht
      window: 2025-summer
      texts: [e, f, g]
      origins: [Sébastien Denis / Foot Mercato, RSC Anderlecht]
      from: Rennes
      stage: done
      status: done
      fee: 6000000 EUR

- id: zurbruegg
  texts:
    - id: a
      date: 2023-10-24T06:15:00Z
      outlet: Tuttosport
      language: it
      text: |
        Toro, per gennaio c'è Zurbrügg: missione a Berna

        Un osservatore granata era sabato al Wankdorf, e non per turismo. Il Torino segue con attenzione Loris Zurbrügg, 24 anni, portiere dello Young Boys, e pensa a lui per il mercato di gennaio dopo le incertezze tra i pali di questo avvio di stagione. Alto un metro e 94, bravo con i piedi, madre di Domodossola: l'italiano lo parla già.

        Gli svizzeri lo valutano 6 milioni. L'alternativa porta in Austria, dove piace Matthias Gschwandtner del Rapid Vienna.
    - id: b
      date: 2023-10-24T10:50:00Z
      outlet: Toro News
      language: it
      text: |
        Rassegna stampa: due nomi per la porta del Torino

        L'edizione odierna di Tuttosport dedica ampio spazio al ruolo del portiere. Secondo il quotidiano, in vista della sessione invernale i granata hanno visionato dal vivo lo svizzero Loris Zurbrugg, in forza allo Young Boys e valutato 6 milioni. Più defilato l'austriaco Matthias Gschwandtner, classe 1998 del Rapid Vienna, che il giornale indica come seconda scelta.
    - id: c
      date: 2023-10-24T14:30:00Z
      outlet: Berner Zeitung
      language: de
      text: |
        Italiener schielen auf YB-Goalie Zurbrügg

        Die Auftritte in der Champions League bleiben nicht unbemerkt. Laut der Turiner Sportzeitung «Tuttosport» erwägt Torino, Loris Zurbrügg im Winter zu verpflichten, am Samstag habe ein Späher im Wankdorf gesessen. Der Frutiger kam 2021 vom FC Thun zu den Young Boys und ist seit letztem Frühling die Nummer 1. Sein Vertrag ist bis 2026 gültig. Der Club äussert sich nicht.
    - id: d
      date: 2023-10-25T08:00:00Z
      outlet: Heute
      language: de
      text: |
        Serie-A-Klub jagt Rapid-Goalie

        Italo-Alarm in Hütteldorf! Der FC Turin hat Matthias Gschwandtner für den Jänner auf dem Zettel, berichtet "Tuttosport". Der 25-jährige Oberösterreicher hielt heuer schon drei Elfer und wurde zuletzt erstmals auf Abruf ins Nationalteam nominiert. Die Fans der Grün-Weißen müssen aber noch nicht zittern: Erste Wahl der Italiener ist dem Blatt zufolge Loris Zurbrügg von den Young Boys Bern.
    - id: e
      date: 2023-11-14T16:10:00Z
      outlet: Kronen Zeitung
      language: de
      text: |
        Rapid plant lange mit Gschwandtner

        Die Länderspielpause wird im Westen Wiens zum Verhandeln genützt. Wie die "Krone" weiß, hat Rapid seinem Schlussmann Matthias Gschwandtner ein Offert für eine vorzeitige Verlängerung bis 2028 vorgelegt, samt ordentlicher Gehaltsaufbesserung. Der aktuelle Kontrakt endet 2025. "Ich schau mir das in Ruhe an, die Wertschätzung freut mich", sagt der Tormann. Eine Entscheidung soll bis Weihnachten fallen.
    - id: f
      date: 2023-11-21T19:00:00Z
      outlet: RSI
      language: it
      text: |
        L'agente di Zurbrügg: "Il Torino ci ha chiamati"

        Non è soltanto una voce l'interesse del Torino per Loris Zurbrügg. "Ci siamo sentiti due volte, hanno chiesto informazioni per gennaio", ha dichiarato ai nostri microfoni il procuratore del portiere dell'Young Boys. "Siamo ai primi passi e di soldi non si è parlato". Il 24enne, convocato per la prima volta in Nazionale questo mese, ha finora mantenuto la porta inviolata in sei partite con i gialloneri.
    - id: g
      date: 2023-11-22T07:30:00Z
      outlet: Le Matin
      language: fr
      text: |
        Young Boys: l'agent du gardien Loris Zurbrügg a confirmé à la RSI des contacts avec le Torino en vue du mercato d'hiver.
  rumours:
    - kind: move
      person: Loris Zurbrügg
      club: Torino
      window: 2024-winter
      texts: [a, b, c, d, f, g]
      origins: [Tuttosport, RSI]
      from: Young Boys
      stage: talks
      status: open
    - kind: move
      person: Matthias Gschwandtner
      club: Torino
      window: 2024-winter
      texts: [a, b, d]
      origins: [Tuttosport]
      from: Rapid Vienna
      stage: interest
      status: open
    - kind: stay
      person: Matthias Gschwandtner
      club: Rapid Vienna
      window: 2024-winter
      texts: [e]
      origins: [Kronen Zeitung]
      stage: bid
      status: open

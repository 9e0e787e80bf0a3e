- id: north-brannestam
  texts:
    - id: a
      date: 2024-06-18T10:25:00Z
      outlet: Sussex World
      language: en
      text: |
        Brighton 'tracking' 20-year-old Swedish winger with nine goals already this season

        Brighton and Hove Albion have been credited with an interest in Malmö FF winger Elias Brännestam.

        Swedish daily Expressen reports that Albion scouts have attended four of Malmö's last five home games and that the 20-year-old is high on the club's list of wide players for this summer. The newspaper adds that there has been no contact between the clubs so far.

        Brännestam, a left-footer who usually starts on the right, has nine goals and four assists in 13 Allsvenskan matches. He came through at Landskrona BoIS, moved down the coast at 17 and made his debut for Sweden on the January tour of Cyprus.

        He would certainly fit the profile. The Seagulls have made a habit of shopping in Scandinavia before prices climb, and have rarely regretted it. Malmö are under no pressure, however: his contract runs until December 2027 and they have Champions League qualifiers to think about next month.
    - id: b
      date: 2024-06-27T16:40:00Z
      outlet: Frankfurter Rundschau
      author: Ingmar Dürrfeld
      language: de
      text: |
        Die Eintracht schaut wieder nach Schweden

        Frankfurt verhandelt mit Malmö FF über Flügelstürmer Elias Brännestam

        Man kennt sich, man schätzt sich, und die Flugverbindung nach Kopenhagen ist auch ganz ordentlich. Eintracht Frankfurt hat nach Informationen der FR Gespräche mit Malmö FF über einen Transfer von Elias Brännestam aufgenommen. Am Dienstag war eine kleine Delegation aus dem Stadtwald in Südschweden, um beim Rekordmeister vorzufühlen und nebenbei den Eltern des 20-Jährigen die Vorzüge des Rhein-Main-Gebiets zu erläutern.

        Brännestam ist das, was dem Kader in der abgelaufenen Runde schmerzlich fehlte: einer, der ins Dribbling geht und dabei auch mal am Gegner vorbeikommt. Neun Tore hat er in dieser Spielzeit schon erzielt, fast alle mit links, fast alle nach demselben Muster. Billig wird das nicht, die Schweden rufen zwölf Millionen Euro auf. Ein Angebot haben die Hessen noch nicht hinterlegt.

        Wer sich in Malmö umhört, bekommt das Bild eines eher stillen jungen Mannes gezeichnet, der noch bei den Eltern wohnt, mit dem Regionalzug zum Training fährt und nach Feierabend angeln geht. Auf dem Platz ist von dieser Zurückhaltung wenig zu sehen, bisweilen zum Leidwesen der besser postierten Kollegen. Auch die Arbeit nach hinten hat er nicht erfunden. Aber das, so sehen sie es in Frankfurt, lässt sich einem Zwanzigjährigen leichter beibringen als der Mut, es nach drei Ballverlusten ein viertes Mal zu versuchen.

        Allein auf weiter Flur sind sie ohnehin nicht. Die schwedische Zeitung „Expressen“ hatte vorige Woche berichtet, dass Brighton & Hove Albion den Burschen regelmäßig beobachten lässt.
    - id: c
      date: 2024-06-27T19:05:00Z
      outlet: SGE4EVER.de
      language: de
      text: |
        Nächster Schwede im Anflug? SGE soll an Brännestam dran sein

        Die Gerüchteküche rund um den Riederwald brodelt weiter. Wie die „Frankfurter Rundschau“ am Donnerstagabend berichtet, befindet sich die Eintracht in Gesprächen mit Malmö FF über Elias Brännestam. Vertreter der Adlerträger sollen Anfang der Woche sogar vor Ort gewesen sein und dabei auch die Familie des Rechtsaußen getroffen haben. Eine offizielle Offerte gebe es dem Bericht zufolge noch nicht, die Forderung der Himmelblauen liege bei zwölf Millionen Euro.

        Ein Vorteil für den 20-Jährigen: Da in Schweden im Kalenderjahr gespielt wird, stünde er zum Trainingsauftakt voll im Saft. Ein Nachteil: Eine Sommerpause hätte er nicht gehabt.

        Unterdessen könnte ein Eigengewächs den Klub auf Zeit verlassen. Laut „Bild“ hat der SC Paderborn wegen einer Leihe von Mittelfeldspieler Nuri Kalthoff (19) angefragt, der in der vergangenen Saison fast ausschließlich in der U21 zum Einsatz kam.
    - id: d
      date: 2024-07-04T13:12:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Exklusiv: Eintracht Frankfurt hat heute ein erstes Angebot für Elias #Brännestam abgegeben! 8 Mio. Euro plus Boni. Antwort aus Malmö steht noch aus. Der 20-Jährige kann sich die Bundesliga sehr gut vorstellen. #SGE
    - id: e
      date: 2024-07-05T08:30:00Z
      outlet: Sport Witness
      language: en
      text: |
        Brighton at risk of missing out as Bundesliga side put €8m on the table

        Last month we covered claims from Expressen that Brighton & Hove Albion were keeping a very close eye on Malmö's Elias Brannestam. Things have been quiet on that front since, and it now looks like somebody else has made use of the silence.

        Fotbollskanalen, relaying information from Sky Germany's Florian Plettenberg, say Eintracht Frankfurt sent an offer worth €8m (£6.8m) plus bonuses on Thursday. The Swedish champions are yet to respond.

        The website tried to get something out of the winger after training, but he only smiled and told them he has a game on Sunday.

        It's not explained whether the Seagulls intend to react. They obviously have the money to blow that proposal out of the water if they feel like it, but there's a big difference between sending scouts and sending a bid, and for now the Swedish media only have them doing the former.
    - id: f
      date: 2024-07-10T20:48:00Z
      outlet: Sky Sport Deutschland
      author: Florian Plettenberg
      language: de
      text: |
        Einigung! Brännestam wechselt nach Frankfurt

        Eintracht Frankfurt hat seinen Wunschspieler für den rechten Flügel. Nach Sky Informationen haben sich die Hessen am Mittwochabend mit Malmö FF auf einen Transfer von Elias Brännestam verständigt. Die Sockelablöse beträgt 9,5 Millionen Euro, bis zu zwei Millionen können durch Bonuszahlungen hinzukommen. Außerdem sichern sich die Schweden zehn Prozent an einem Weiterverkauf.

        Auch mit dem Spieler ist alles klar. Der 20-Jährige landet am Donnerstag in Frankfurt, der Medizincheck ist für Freitagmorgen angesetzt. Anschließend soll er bis 2029 unterschreiben.

        Den Durchbruch brachte ein Telefonat auf Vorstandsebene. Malmö hätte den Linksfuß gerne erst nach der Champions-League-Qualifikation abgegeben, die Eintracht bestand jedoch darauf, dass er die USA-Reise Ende Juli mitmacht.
    - id: g
      date: 2024-07-12T13:00:00Z
      outlet: Eintracht Frankfurt
      language: de
      text: |
        Välkommen, Elias! Brännestam wird Adlerträger

        Eintracht Frankfurt hat Elias Brännestam verpflichtet. Der 20 Jahre alte Offensivspieler kommt vom schwedischen Meister Malmö FF an den Main und hat am Freitag einen Vertrag bis zum 30. Juni 2029 unterzeichnet. Über die Ablösemodalitäten vereinbarten beide Klubs Stillschweigen.

        Der in Landskrona geborene Linksfuß bestritt für Malmö 68 Pflichtspiele, in denen ihm 21 Tore und 14 Vorlagen gelangen. 2023 feierte er die Meisterschaft, im Mai den Pokalsieg.

        „Ich habe mir am Fernseher viele Europapokalabende aus diesem Stadion angesehen und mich immer gefragt, wie sich das von unten anfühlt“, sagt Brännestam. „Jetzt darf ich es herausfinden.“ Der Neuzugang erhält die Rückennummer 23 und steigt am Montag ins Mannschaftstraining ein.
  rumours:
    - kind: move
      person: Elias Brännestam
      club: Brighton & Hove Albion
      window: 2024-summer
      texts: [a, b, e]
      origins: [Expressen]
      from: Malmö FF
      stage: interest
      status: elsewhere
    - kind: move
      person: Elias Brännestam
      club: Eintracht Frankfurt
      window: 2024-summer
      texts: [b, c, d, e, f, g]
      origins: [Ingmar Dürrfeld / Frankfurter Rundschau, Florian Plettenberg / Sky Sport Deutschland, Eintracht Frankfurt]
      from: Malmö FF
      stage: done
      status: done
      fee: 9500000 EUR
    - kind: move
      person: Nuri Kalthoff
      club: SC Paderborn
      window: 2024-summer
      texts: [c]
      origins: [Bild]
      from: Eintracht Frankfurt
      stage: talks
      status: open

- id: north-adjetey
  texts:
    - id: a
      date: 2025-07-14T17:30:00Z
      outlet: The Telegraph
      author: Luke Edwards
      language: en
      text: |
        Newcastle make £30m offer for Stuttgart defender Jonas Adjetey-Krohn

        Newcastle United have submitted a bid of £30 million for Stuttgart centre-back Jonas Adjetey-Krohn as they try to kick-start a frustrating summer.

        Telegraph Sport can reveal the offer was lodged over the weekend, after several months of background work on the 23-year-old. Stuttgart have yet to give their answer.

        A right-sided defender has been a priority at St James' Park for three successive windows. The back four that finished last season had an average age of 31 and the coaching staff want somebody quick enough to let the team defend higher up the pitch. Adjetey-Krohn, born in Kiel to a Ghanaian father and a German mother, was among the five fastest centre-backs in the Bundesliga last term.

        He cost only €2.5 million when he arrived from Holstein Kiel two years ago and has a contract until 2027, with no release clause. Newcastle would like the matter settled before they fly to Singapore, although sources have cautioned that they will not be drawn into an auction.
    - id: b
      date: 2025-07-14T20:15:00Z
      outlet: Fussballtransfers
      language: de
      text: |
        35 Millionen: Newcastle bietet für Adjetey-Krohn

        Dem VfB Stuttgart ist offenbar ein stattliches Angebot für seinen Abwehrchef ins Haus geflattert. Wie der ‚Telegraph‘ berichtet, hat Newcastle United am Wochenende umgerechnet knapp 35 Millionen Euro für Jonas Adjetey-Krohn geboten. Eine Antwort der Schwaben stehe noch aus.

        Die Magpies suchen seit geraumer Zeit einen schnellen Rechtsfuß für die Innenverteidigung und sollen sich schon seit Monaten mit dem 23-Jährigen beschäftigen. Auf ein Wettbieten wolle sich der Champions-League-Teilnehmer der englischen Tageszeitung zufolge aber nicht einlassen.

        FT-Meinung: Für den VfB wäre es ein gewaltiges Geschäft, schließlich kam Adjetey-Krohn 2023 für gerade einmal 2,5 Millionen aus Kiel. Sportlich ließe sich der Verlust fünf Wochen vor dem Ligastart allerdings kaum auffangen. Ohne Ausstiegsklausel sitzt der Pokalsieger am längeren Hebel.
    - id: c
      date: 2025-07-16T11:00:00Z
      outlet: Stuttgarter Nachrichten
      author: Philipp Maierhöfer
      language: de
      text: |
        VfB lässt Newcastle abblitzen – und legt selbst ein Angebot vor

        Die Antwort war höflich im Ton und kurz in der Sache. Nach Informationen unserer Redaktion hat der VfB Stuttgart die Offerte von Newcastle United für Jonas Adjetey-Krohn am Dienstag abgelehnt. Auf einen Gegenvorschlag verzichtete man in der Mercedesstraße bewusst, um in England gar nicht erst den Eindruck zu erwecken, es sei alles nur eine Frage des Preises.

        Stattdessen gehen die Weiß-Roten in die Offensive. Der Beraterseite des Innenverteidigers liegt seit dieser Woche ein Angebot zur Verlängerung des 2027 auslaufenden Vertrags vor. Der 23-Jährige, der noch zu den Konditionen eines Zweitliga-Zugangs spielt, würde sein Gehalt demnach fast verdreifachen und in die Riege der Topverdiener aufsteigen.

        Adjetey-Krohn selbst ließ sich am Mittwoch nichts anmerken. Er absolvierte die Einheit im Schlienz-Stadion komplett und schrieb danach eine halbe Stunde lang Autogramme. Im Hinterkopf dürfte er die WM im nächsten Sommer haben, für die er vor allem eines braucht: Einsätze.
    - id: d
      date: 2025-07-16T15:45:00Z
      outlet: Chronicle Live
      language: en
      text: |
        Newcastle United 'see bid rejected' as Stuttgart respond with contract offer

        Newcastle United's opening offer for Jonas Adjetey-Krohn has been turned down, according to reports in Germany.

        Stuttgarter Nachrichten, via Get German Football News, say the Bundesliga club dismissed the proposal on Tuesday without even naming a price. The same report claims Stuttgart have offered the defender a new contract which would almost treble his wages.

        The Telegraph first reported on Monday that the Magpies had bid £30m for the 23-year-old, who started 32 league games last season and lifted the German Cup in May.

        It is the latest setback in a window that has tested supporters' patience. United's players are currently at a training camp in Austria, where two academy centre-halves have been making up the numbers, and the first friendly is on Saturday.

        Elsewhere, ChronicleLive understands Hull City have opened talks over a season-long loan for United's young goalkeeper Aidan Thirlwell, who impressed at Gateshead last term.
    - id: e
      date: 2025-07-20
      outlet: BBC Sport
      language: en
      text: |
        Newcastle have had a £30m bid for German centre-back Jonas Adjetey-Krohn, 23, rejected by Stuttgart. (Stuttgarter Nachrichten - in German)
    - id: f
      date: 2025-07-28T18:20:00Z
      outlet: kicker
      language: de
      text: |
        Adjetey-Krohn vor Verlängerung bis 2030

        Nur noch Details offen

        Wenn der VfB Stuttgart am Samstag aus dem Trainingslager am Tegernsee abreist, könnte die wichtigste Personalie des Sommers bereits erledigt sein. Nach kicker-Informationen steht Jonas Adjetey-Krohn unmittelbar vor der Unterschrift unter einen neuen Vertrag bis 2030. Über Gehalt und Laufzeit herrscht Einigkeit, gefeilt wird noch an der Staffelung einer Ausstiegsklausel, die erstmals im Sommer 2027 greifen soll.

        Den Ausschlag gab offenbar ein langes Gespräch mit dem Trainerteam, in dem dem 23-Jährigen ein Platz im Mannschaftsrat in Aussicht gestellt wurde. Mit einem kicker-Notenschnitt von 2,89 war der gebürtige Kieler in der Vorsaison der beständigste Stuttgarter Feldspieler, er gewann 66 Prozent seiner Zweikämpfe und sah nur drei Gelbe Karten.
    - id: g
      date: 2025-07-31T09:00:00Z
      outlet: VfB Stuttgart
      language: de
      text: |
        Jonas Adjetey-Krohn verlängert beim VfB

        Der VfB Stuttgart und Jonas Adjetey-Krohn haben ihre Zusammenarbeit vorzeitig ausgedehnt. Der Abwehrspieler unterzeichnete im Trainingslager in Rottach-Egern einen neuen Vertrag mit einer Laufzeit bis zum 30. Juni 2030. Seit seinem Wechsel nach Bad Cannstatt im Sommer 2023 lief er in 74 Pflichtspielen im Trikot mit dem Brustring auf.

        Jonas Adjetey-Krohn: „Als ich hierherkam, kannte mich kaum jemand, und trotzdem hat man mir vom ersten Tag an vertraut. Das vergesse ich nicht. Nach dem Abend in Berlin habe ich Lust auf mehr bekommen.“
    - id: h
      date: 2025-07-31T12:10:00Z
      outlet: Geordie Boot Room
      language: en
      text: |
        That's that, then: Newcastle target signs five-year deal in Germany

        You can cross another name off the list. Stuttgart announced this morning that Jonas Adjetey-Krohn has signed a new contract until 2030, a fortnight after the local Stuttgarter Nachrichten reported that Newcastle United's £30m bid for him had been rejected.

        "Hardly anyone knew me when I came here and they still trusted me from the first day," he told the club's website. "I don't forget that."

        Kicker, who saw this coming on Monday, say there is a release clause in the new deal, but not one that can be used before 2027. By then some of our current centre-backs will qualify for a free Metro pass.

        There is no shame in being told no by a well-run club. The worry is that the season starts in 16 days and the squad has the same hole in it as it did last August.
  rumours:
    - kind: move
      person: Jonas Adjetey-Krohn
      club: Newcastle United
      window: 2025-summer
      texts: [a, b, c, d, e, h]
      origins: [Luke Edwards / The Telegraph, Philipp Maierhöfer / Stuttgarter Nachrichten]
      from: VfB Stuttgart
      stage: rejected
      status: "off"
      fee: 30000000 GBP
    - kind: stay
      person: Jonas Adjetey-Krohn
      club: VfB Stuttgart
      window: 2025-summer
      texts: [c, d, f, g, h]
      origins: [Philipp Maierhöfer / Stuttgarter Nachrichten, kicker, VfB Stuttgart]
      stage: done
      status: done
    - kind: move
      person: Aidan Thirlwell
      club: Hull City
      window: 2025-summer
      texts: [d]
      origins: [Chronicle Live]
      from: Newcastle United
      stage: talks
      status: open

- id: north-hoogendijk
  texts:
    - id: a
      date: 2023-08-08T05:40:00Z
      outlet: Il Resto del Carlino
      language: it
      text: |
        Bologna, si torna a pescare in Olanda: contatti con l'Az per Hoogendijk

        La strada che porta ad Alkmaar, a Casteldebole, la conoscono ormai a memoria. E a quanto risulta al Carlino è stata percorsa di nuovo nel fine settimana: il Bologna ha avviato i contatti con l'Az per Teun Hoogendijk, mediano di 22 anni, un metro e ottantotto di ordine e polmoni.

        È lui il prescelto per dare alla mediana quel filtro che nelle amichevoli estive non si è visto. Cresciuto nel vivaio del club, lanciato tra i grandi a diciannove anni, nell'ultima stagione ha messo insieme 47 presenze e la cavalcata fino alla semifinale di Conference. Gli olandesi, bottega cara, lo valutano 9 milioni e hanno dalla loro un contratto fino al 2026. I rossoblù per ora hanno ascoltato, riservandosi di formulare una proposta dopo la Coppa Italia.

        Capitolo uscite: il Modena ha chiesto in prestito il giovane attaccante Mattia Zanarini, risposta attesa dopo Ferragosto.
    - id: b
      date: 2023-08-08T08:55:00Z
      outlet: TuttoBolognaWeb
      language: it
      text: |
        Carlino – Avviati i contatti per Hoogendijk, l'AZ chiede 9 milioni

        Spunta un nome nuovo per il centrocampo, e ancora una volta parla olandese. Secondo quanto riporta l'edizione odierna de Il Resto del Carlino, il Bologna si è fatto vivo con l'AZ Alkmaar per Teun Hoogendijk, classe 2001, reduce da un'annata da 47 partite tra campionato e coppe. La valutazione è di 9 milioni di euro e, scrive il quotidiano, un'offerta vera e propria non arriverà prima della gara di venerdì con il Cesena.

        Si tratta di un giocatore di posizione, destro, abile nel gioco aereo e abituato ad abbassarsi tra i centrali in costruzione. Da comunitario non occuperebbe alcuno slot, dettaglio non secondario a questo punto dell'estate.
    - id: c
      date: 2023-08-10T14:20:00Z
      outlet: Rheinische Post
      author: Jannik Sorgenfrei
      language: de
      text: |
        Borussia beschäftigt sich mit Alkmaars Hoogendijk

        Mönchengladbach. Gut eine Woche vor dem Bundesligastart ist die Planstelle im defensiven Mittelfeld weiter unbesetzt. Ein Kandidat spielt keine drei Autostunden vom Borussia-Park entfernt: Nach Informationen unserer Redaktion steht Teun Hoogendijk von AZ Alkmaar auf Borussias Liste. Die Scouts haben den 22-Jährigen im Frühjahr mehrfach gesehen, unter anderem im Europapokal gegen Anderlecht.

        Konkret geworden ist Gladbach bislang nicht, und das hat den bekannten Grund: Das Budget ist nach den bisherigen Einkäufen so gut wie aufgebraucht. Viel Zeit zum Rechnen bleibt womöglich nicht. Wie die italienische Zeitung „Il Resto del Carlino“ schreibt, hat der FC Bologna bereits Kontakt zu AZ aufgenommen.

        Hoogendijk wäre der Typ Abräumer, den Borussia seit Jahren nicht hatte. In der Eredivisie fingen in der vergangenen Saison nur zwei Spieler mehr Pässe ab als er.
    - id: d
      date: 2023-08-16T21:50:00Z
      outlet: Sky Sport Italia
      author: Gianluca Di Marzio
      language: it
      text: |
        Bologna, offerti 7 milioni per Hoogendijk

        Il Bologna passa ai fatti per il centrocampista. Nel pomeriggio di oggi è partita la prima offerta ufficiale all'AZ Alkmaar per Teun Hoogendijk: 7 milioni di euro più uno di bonus, per un trasferimento a titolo definitivo. Gli olandesi si sono presi qualche giorno, anche perché domani sono impegnati nei preliminari di Conference League, e la distanza rispetto alla richiesta non sembra incolmabile.

        Nelle prossime ore è previsto anche un incontro a Milano con gli agenti del classe 2001, con i quali non si è ancora parlato di cifre. L'obiettivo dei rossoblù è averlo a disposizione per la seconda giornata. Seguiranno aggiornamenti.
    - id: e
      date: 2023-08-17T07:35:00Z
      outlet: Football Italia
      language: en
      text: |
        Bologna bid €7m for AZ midfielder Hoogendijk

        Bologna have made an official offer to AZ Alkmaar for Teun Hoogendijk, according to Sky Sport Italia transfer pundit Gianluca Di Marzio.

        The proposal is worth €7m plus another €1m in add-ons, which leaves the Rossoblu a little short of the €9m asking price. A meeting with the player's representatives is due to take place in Milan, with wages still to be discussed.

        The 22-year-old holding midfielder will be familiar to Lazio fans, as he played every minute when AZ knocked the Biancocelesti out of the Conference League in March.

        German newspaper Rheinische Post wrote last week that Borussia Monchengladbach are also admirers, though they have little left to spend. Bologna begin their Serie A campaign at home to Milan on Monday.
    - id: f
      date: 2023-08-22T10:05:00Z
      outlet: TuttoMercatoWeb
      language: it
      text: |
        Dall'Olanda: l'AZ dice no al Bologna, Hoogendijk non si vende

        Doccia fredda per il Bologna. Stando a quanto scrive Voetbal International, l'AZ Alkmaar ha respinto l'offerta da 7 milioni più bonus per Teun Hoogendijk e ha comunicato agli emiliani che un rilancio sarebbe inutile. A cambiare le carte in tavola è stato il grave infortunio al ginocchio rimediato domenica dall'altro mediano titolare: a dieci giorni dalla chiusura, spiega il settimanale, non c'è il tempo per trovare due sostituti.

        Il ragazzo avrebbe accolto la decisione con dispiacere ma senza strappi, e giovedì sarà regolarmente in campo nel playoff europeo. Per i felsinei, battuti ieri sera all'esordio, la ricerca di un centrocampista riparte da zero.
    - id: g
      date: 2023-09-03T09:00:00Z
      outlet: GladbachLIVE
      language: de
      text: |
        Transferfenster zu: Was aus den Gladbach-Gerüchten wurde

        Seit Freitagabend geht nichts mehr, Borussias Kader steht. Zeit für einen Blick auf einen Namen, der die Fohlen-Fans im August besonders beschäftigt hat.

        Teun Hoogendijk (22): Die „Rheinische Post“ hatte vor gut drei Wochen vom Gladbacher Interesse an dem Sechser berichtet. Viele Anhänger hatten daraufhin schon Highlight-Videos geteilt, gehört hat man seitdem nichts mehr. Der Niederländer stand auch am Donnerstag für AZ Alkmaar auf dem Platz.

        Kleiner Trost: Andere hatten auch nicht mehr Glück. Der FC Bologna kassierte laut „Voetbal International“ mit einem Angebot über sieben Millionen Euro eine Absage. Am Niederrhein müssen es vor der Abwehr nun die richten, die schon da sind.
  rumours:
    - kind: move
      person: Teun Hoogendijk
      club: Bologna
      window: 2023-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Il Resto del Carlino, Gianluca Di Marzio / Sky Sport Italia, Voetbal International]
      from: AZ Alkmaar
      stage: rejected
      status: "off"
      fee: 7000000 EUR
    - kind: move
      person: Teun Hoogendijk
      club: Borussia Mönchengladbach
      window: 2023-summer
      texts: [c, e, g]
      origins: [Jannik Sorgenfrei / Rheinische Post]
      from: AZ Alkmaar
      stage: interest
      status: closed
    - kind: move
      person: Mattia Zanarini
      club: Modena
      window: 2023-summer
      texts: [a]
      origins: [Il Resto del Carlino]
      from: Bologna
      stage: talks
      status: closed

- id: north-cuesta
  texts:
    - id: a
      date: 2025-01-09T06:30:00Z
      outlet: El Periódico Mediterráneo
      language: es
      text: |
        El Villarreal negocia con el Brujas por el colombiano Yeison Cuesta Larrahondo

        El Villarreal ya ha elegido al delantero con el que quiere pelear la Champions en la segunda vuelta. Según ha podido saber Mediterráneo, el club amarillo negocia desde Navidad con el Brujas el traspaso de Yeison Cuesta Larrahondo, ariete colombiano de 24 años que suma 13 goles esta temporada, tres de ellos en Europa.

        Las conversaciones avanzan despacio. Los belgas piden 18 millones de euros y preferirían no cerrar nada hasta disputar las dos jornadas que restan de la fase de liga. En Miralcamp confían en rebajar esa cifra a cambio de un porcentaje de una futura venta.

        Cuesta, nacido en Quibdó y formado en el Envigado, llegó a Bélgica hace dos años y medio. Es un punta potente, de los que atacan el espacio, un perfil que el Submarino ha echado de menos durante un otoño plagado de lesiones. Tiene pasaporte español por su abuela materna, de modo que no ocuparía plaza de extracomunitario.
    - id: b
      date: 2025-01-09T12:15:00Z
      outlet: Walfoot
      language: fr
      text: |
        Le Club de Bruges va-t-il perdre son buteur ? Une équipe de Liga est passée à l'action

        On se doutait que le téléphone sonnerait cet hiver en Venise du Nord. À en croire le quotidien espagnol El Periódico Mediterráneo, généralement bien informé sur le Sous-marin jaune, Villarreal discute depuis deux semaines avec le Club de Bruges au sujet de Yeison Cuesta.

        Les Blauw en Zwart réclameraient 18 millions d'euros pour leur Colombien, acheté six fois moins cher en 2022. Ils ne seraient surtout pas pressés : il leur reste deux rencontres de Ligue des champions à jouer en janvier, avec une qualification à aller chercher.

        Auteur de 13 buts toutes compétitions confondues, Cuesta a mis du temps à convaincre le Jan Breydel, qui l'avait même sifflé lors de sa première saison. Il est aujourd'hui lié au champion de Belgique jusqu'en 2027.
    - id: c
      date: 2025-01-20T22:10:00Z
      outlet: Relevo
      author: Matteo Moretto
      language: es
      text: |
        El Villarreal está muy cerca de fichar a Yeison Cuesta. Acuerdo con el Brujas en 15 millones de euros; falta cerrar el contrato del delantero colombiano.
    - id: d
      date: 2025-01-23T14:02:00Z
      outlet: The Athletic
      author: David Ornstein
      language: en
      text: |
        Wolves agree deal for Club Brugge striker Yeison Cuesta

        Wolverhampton Wanderers have reached an agreement with Club Brugge to sign Yeison Cuesta.

        The Premier League side will pay £16million ($19.7m), with a further £2m in potential add-ons. Personal terms are in place on a contract until 2029 and the 24-year-old has been given permission to travel for a medical on Friday.

        Cuesta had looked bound for Spain, where Relevo reported on Monday that Villarreal were close to signing him after settling on a €15m fee. Wolves only entered the picture on Tuesday, after scans showed that their first-choice centre-forward would be out until April, and completed negotiations inside 48 hours.

        The Colombia international has scored 14 goals in 29 appearances this season. He holds a Spanish passport but will still need a governing body endorsement, which is regarded as a formality given his Champions League minutes.

        Wolves are 17th, above the relegation zone on goal difference, and host Arsenal on Saturday. Cuesta will not be registered in time for that game.

        What will he bring? Cuesta is at his best running at a retreating defence, and no forward in Belgium has had more shots from counter-attacks since the start of last season. He tends to drift into the left channel and finish early across the goalkeeper. He is less convincing with his back to goal, and for a man of 6ft 2in he wins surprisingly few headers. Coaches who worked with him in Colombia describe a slow starter who needs to feel trusted, which was borne out by a first year in Bruges that brought only five goals.
    - id: e
      date: 2025-01-23T16:30:00Z
      outlet: La Dernière Heure
      language: fr
      text: |
        Coup de théâtre à Bruges : Cuesta file à Wolverhampton

        Il avait, dit-on, déjà repéré une maison à Benicàssim. Yeison Cuesta devra finalement s'habituer à la pluie des Midlands. Comme l'a révélé The Athletic ce jeudi, le Club de Bruges et Wolverhampton sont tombés d'accord sur un transfert de 19 millions d'euros, hors bonus. L'attaquant, qui a dit oui à un contrat de quatre ans et demi, passera sa visite médicale vendredi.

        Les Brugeois y gagnent environ quatre millions en trois jours. Ils doivent maintenant lui trouver un successeur et, selon nos informations, ils ont pris des renseignements auprès de Charleroi pour Ibrahima Sankharé-Diop (21 ans), huit buts cette saison. Aucune offre n'est encore parvenue au Mambourg.

        Cuesta quitte la Belgique avec un titre de champion et 38 buts en 104 rencontres.
    - id: f
      date: 2025-01-23T19:45:00Z
      outlet: El Periódico Mediterráneo
      language: es
      text: |
        El Villarreal se retira de la puja por Cuesta

        El Villarreal da por rota la operación. El club comunicó esta tarde al Brujas y a los agentes de Yeison Cuesta que se retira y que no mejorará los 15 millones pactados el lunes, según confirman a este periódico fuentes de la negociación.

        La decisión llega horas después de que el periodista David Ornstein desvelara el acuerdo del Wolverhampton con la entidad belga y con el propio futbolista, que mañana pasará reconocimiento médico en Inglaterra. En las oficinas groguetas hay un profundo malestar, porque los documentos estaban redactados y los representantes del colombiano llevaban dos días sin coger el teléfono.

        Quedan once días de mercado y la consigna es no precipitarse. Si no aparece un nueve que mejore lo que hay, el dinero se guardará para el verano.
    - id: g
      date: 2025-01-25T10:00:00Z
      outlet: Wolverhampton Wanderers
      language: en
      text: |
        Cuesta completes Molineux move

        Wolves have completed the signing of Colombian forward Yeison Cuesta from Club Brugge for an undisclosed fee, subject to international clearance.

        The 24-year-old has put pen to paper on a four-and-a-half-year deal and will be introduced to supporters before this afternoon's match.

        Cuesta began his career with Envigado, making his senior debut at 17, and crossed the Atlantic in 2022. He won the Belgian title last season and has three caps for his country.

        He said: "It has been a crazy week and I have not slept much, but I am very happy. I know the situation in the table. I have come to run, to fight and to score the goals that the team needs."
    - id: h
      date: 2025-01-25T15:20:00Z
      outlet: El Colombiano
      language: es
      text: |
        Yeison Cuesta ya es de la Premier: Wolverhampton oficializó al chocoano

        Colombia tiene un nuevo representante en Inglaterra. Wolverhampton anunció este sábado la contratación de Yeison Cuesta, quien deja el Brujas de Bélgica y firmó hasta mediados de 2029.

        Aunque los clubes no revelaron cifras, The Athletic informó que el negocio se cerró en 16 millones de libras esterlinas, unos 83.000 millones de pesos. La noticia también se celebra en el sur del Valle de Aburrá, pues a Envigado le corresponde una parte por los derechos de formación.

        “Ha sido una semana de locos y he dormido poco, pero estoy muy feliz”, dijo el delantero a los medios oficiales de los Lobos. Su estreno podría darse el próximo fin de semana, en el clásico regional frente al Aston Villa.
  rumours:
    - kind: move
      person: Yeison Cuesta Larrahondo
      club: Villarreal
      window: 2025-winter
      texts: [a, b, c, d, f]
      origins: [El Periódico Mediterráneo, Matteo Moretto / Relevo]
      from: Club Brugge
      stage: withdrawn
      status: elsewhere
      fee: 15000000 EUR
    - kind: move
      person: Yeison Cuesta Larrahondo
      club: Wolverhampton Wanderers
      window: 2025-winter
      texts: [d, e, f, g, h]
      origins: [David Ornstein / The Athletic, Wolverhampton Wanderers]
      from: Club Brugge
      stage: done
      status: done
      fee: 16000000 GBP
    - kind: move
      person: Ibrahima Sankharé-Diop
      club: Club Brugge
      window: 2025-winter
      texts: [e]
      origins: [La Dernière Heure]
      from: Charleroi
      stage: talks
      status: open

- id: north-kjeldsen
  texts:
    - id: a
      date: 2025-05-19T19:30:00Z
      outlet: Bild
      language: de
      text: |
        Geheim-Treffen am Flughafen! Holt 96 diesen Dänen?

        Hannover – Die Trainer-Suche bei 96 wird heiß!

        BILD weiß: Die Bosse haben sich am Montag in einem Hotel in Langenhagen mit Rasmus Thorup Kjeldsen (43) getroffen. Drei Stunden dauerte das Gespräch mit dem Coach von Silkeborg IF. Danach ging's für ihn mit dem Mietwagen zurück nach Jütland.

        Wer ist der Mann? Kjeldsen war nie Profi, arbeitete bis 2016 als Mathe-Lehrer. Mit einem Mini-Etat führte er Silkeborg zweimal nach Europa. Sein Stil: Ballbesitz, flache Pässe, junge Spieler. Und: Er spricht fließend Deutsch, seine Mutter kommt aus Flensburg.

        Der Haken: Sein Vertrag läuft noch bis 2026.

        Zweiter Kandidat auf dem Zettel der Roten ist nach BILD-Infos Holger Wittenbrink (51) von Viktoria Köln. Mit ihm wurde aber noch nicht gesprochen. Bis Pfingsten soll der Neue da sein.
    - id: b
      date: 2025-05-20T07:10:00Z
      outlet: Liga-Zwei.de
      language: de
      text: |
        Hannover 96: Gespräch mit Silkeborg-Coach Kjeldsen?

        Auch Wittenbrink soll auf der Liste stehen

        Einen Tag nach dem Saisonende ist bei Hannover 96 offenbar Bewegung in die Trainerfrage gekommen. Einem Bericht der „Bild“ zufolge saßen die Verantwortlichen am Montag mehrere Stunden mit Rasmus Thorup Kjeldsen zusammen, der beim dänischen Erstligisten Silkeborg IF noch ein Jahr unter Vertrag steht. Der 43-Jährige gilt in seiner Heimat als ausgewiesener Talententwickler, hat allerdings noch nie im Ausland gearbeitet.

        Als Alternative nennt das Boulevardblatt Holger Wittenbrink vom Drittligisten Viktoria Köln, zu dem es bislang jedoch keinen Kontakt gegeben habe.

        Die Niedersachsen hatten den Aufstieg trotz der zeitweise besten Defensive der Liga deutlich verpasst. Trainingsauftakt ist am 23. Juni.
    - id: c
      date: 2025-05-22T11:00:00Z
      outlet: The Pink Un
      author: Connor Southgate-Reed
      language: en
      text: |
        City hold talks with Danish coach Kjeldsen

        Norwich City have interviewed Silkeborg boss Rasmus Thorup Kjeldsen for their vacant head coach position, the Pink Un understands.

        The 43-year-old spoke to the Carrow Road hierarchy by video call on Wednesday and is one of three people still under consideration. No decision is expected until the Danish season has finished.

        Kjeldsen, a former maths teacher, scores highly on the data models City use to assess coaches. His side have had the most possession in the Superliga for three years running despite one of its smallest wage bills, and no team has given more minutes to under-21s.

        The Canaries are not alone. German tabloid Bild reported earlier this week that he had met officials from second-tier Hannover 96.

        Whoever gets the job inherits a squad that finished 13th in the Championship and conceded 68 goals, as well as a fanbase that has heard plenty about projects and would now like to see some wins.
    - id: d
      date: 2025-05-22T15:25:00Z
      outlet: Football League World
      language: en
      text: |
        Norwich City battling German club for 43-year-old manager

        Norwich City have held an interview with Rasmus Thorup Kjeldsen as their search for a new head coach gathers pace.

        That's according to the Pink Un, who report that the Silkeborg manager is on a three-man shortlist in Norfolk following a conversation on Wednesday. Hannover 96 have also sat down with the Dane, as per Bild.

        Kjeldsen would be a gamble

        There is a lot to like on paper. Kjeldsen has twice taken an unfashionable club into Europe and plays the sort of football Norwich supporters have been brought up on. But the Championship is a 46-game slog, and patience was in short supply at Carrow Road by the end of the campaign. If the Canaries do go down this route, they must be prepared to stand by him through a rough autumn.
    - id: e
      date: 2025-05-30T17:45:00Z
      outlet: Hannoversche Allgemeine Zeitung
      language: de
      text: |
        Absage aus Dänemark: Kjeldsen kommt nicht zu 96

        Der Favorit ist vom Tisch. Rasmus Thorup Kjeldsen hat Hannover 96 nach Informationen dieser Redaktion am Freitagmittag telefonisch abgesagt. Der 43-Jährige begründete seinen Entschluss mit der Familie: Seine älteste Tochter macht im kommenden Jahr Abitur, und eine Fernbeziehung über die A7 will er nicht führen.

        Für 96 ist das bitter, die Verantwortlichen hatten zwei Wochen lang fast alles auf diese Karte gesetzt. Nun muss es schnell gehen. Noch am Nachmittag nahm der Klub nach unseren Informationen Kontakt zu Holger Wittenbrink auf, für Montag ist ein Treffen verabredet. Der 51-Jährige hat Viktoria Köln mit einer blutjungen Mannschaft ins obere Drittel der 3. Liga geführt und kennt die Stadt: Als Spieler verteidigte er einst zwei Jahre für Arminia Hannover.
    - id: f
      date: 2025-06-02T13:40:00Z
      outlet: The Pink Un
      language: en
      text: |
        Kjeldsen turns down City and signs new Silkeborg deal

        Rasmus Thorup Kjeldsen has turned down the chance to become Norwich City's head coach.

        The Pink Un understands he informed the club of his decision on Sunday evening, and this lunchtime Silkeborg announced that he has signed a new contract running to 2028.

        "It has been flattering, and I would be lying if I said I hadn't lain awake," he said in the Danish club's statement. "But my family is happy here and so am I."

        He had already said no to Hannover on Friday, according to the Hannoversche Allgemeine.

        City insist the process remains on schedule and still hope to have somebody in place well before the players report back to Colney at the end of the month. Season ticket holders will learn the opening-day fixture on June 26.
  rumours:
    - kind: move
      person: Rasmus Thorup Kjeldsen
      club: Hannover 96
      window: 2025-summer
      texts: [a, b, c, d, e, f]
      origins: [Bild, Hannoversche Allgemeine Zeitung]
      from: Silkeborg IF
      stage: rejected
      status: "off"
    - kind: move
      person: Rasmus Thorup Kjeldsen
      club: Norwich City
      window: 2025-summer
      texts: [c, d, f]
      origins: [Connor Southgate-Reed / The Pink Un]
      from: Silkeborg IF
      stage: rejected
      status: "off"
    - kind: stay
      person: Rasmus Thorup Kjeldsen
      club: Silkeborg IF
      window: 2025-summer
      texts: [f]
      origins: [Silkeborg IF]
      stage: done
      status: done
    - kind: move
      person: Holger Wittenbrink
      club: Hannover 96
      window: 2025-summer
      texts: [a, b, e]
      origins: [Bild, Hannoversche Allgemeine Zeitung]
      from: Viktoria Köln
      stage: talks
      status: open

- id: north-rehbein
  texts:
    - id: a
      date: 2024-03-12T15:00:00Z
      outlet: Wolfsburger Allgemeine Zeitung
      language: de
      text: |
        Rehbein lehnt Angebot ab: VfL-Frauen verlieren ihre Spielmacherin

        Das ist ein harter Schlag für die Fußballerinnen des VfL Wolfsburg. Marlene Rehbein hat das Angebot zur Verlängerung ihres im Juni auslaufenden Vertrags nach WAZ-Informationen ausgeschlagen und wird den Klub am Saisonende ablösefrei verlassen. Die Mannschaft informierte sie am Montag vor dem Training. Wohin es die 26-Jährige zieht, ist offen.

        Der VfL war bis an seine Schmerzgrenze gegangen und hätte die Nationalspielerin zur bestbezahlten Kraft im Kader gemacht. Ums Geld soll es am Ende aber gar nicht gegangen sein: Nach sechs Jahren am Elsterweg will Rehbein schlicht etwas anderes sehen.

        Die gebürtige Thüringerin war 2018 aus Jena gekommen, gewann seither drei Meisterschaften und fünfmal den Pokal. In dieser Saison war sie an 17 Toren direkt beteiligt. Der Verein wollte sich am Dienstag nicht äußern.
    - id: b
      date: 2024-04-03T18:12:00Z
      outlet: L'Équipe
      language: fr
      text: |
        L'OL en discussions avec l'Allemande Marlene Rehbein

        À la recherche d'une créatrice pour la saison prochaine, l'OL a jeté son dévolu sur Marlene Rehbein. Selon nos informations, les dirigeants lyonnais discutent depuis plusieurs semaines avec l'entourage de la milieu offensive de Wolfsburg (26 ans, 41 sélections), qui sera libre le 30 juin. La joueuse a profité du week-end de Pâques pour visiter discrètement les installations de Décines.

        Un contrat de trois ans est évoqué, mais rien n'est encore arrêté. Les Fenottes la connaissent bien : elle avait été la meilleure Allemande sur le terrain lors de leur dernière confrontation européenne.

        Comme l'a écrit le mois dernier la Wolfsburger Allgemeine Zeitung, Rehbein a refusé de prolonger en Basse-Saxe. Son arrivée s'inscrirait dans le rajeunissement d'un entrejeu où trois titulaires ont dépassé la trentaine.
    - id: c
      date: 2024-04-04T08:20:00Z
      outlet: Soccerdonna
      language: de
      text: |
        Bericht: Rehbein verhandelt mit Olympique Lyon

        Die Spur von Marlene Rehbein führt nach Frankreich. Wie die Sportzeitung „L'Équipe“ berichtet, spricht die Mittelfeldspielerin des VfL Wolfsburg mit Olympique Lyon über einen ablösefreien Wechsel im Sommer. Über Ostern habe sie sich bereits das Trainingszentrum des Champions-League-Rekordsiegers angesehen, im Raum stehe ein Dreijahresvertrag. Eine Einigung gebe es noch nicht.

        Dass die 26-Jährige ein Verlängerungsangebot der Wölfinnen abgelehnt hat, war Mitte März durch die „WAZ“ bekannt geworden. Rehbein selbst hält sich derzeit bei der Nationalmannschaft auf, die am Freitag in Linz in die EM-Qualifikation startet, und ließ eine Frage nach ihrer Zukunft unbeantwortet: „Diese Woche rede ich nur über Österreich.“ In unserem Marktwert-Ranking der Bundesliga liegt sie auf Platz vier.
    - id: d
      date: 2024-04-17T12:00:00Z
      outlet: The Guardian
      author: Tom Garry
      language: en
      text: |
        Manchester City make approach for Germany playmaker Marlene Rehbein

        Manchester City have contacted the representatives of Marlene Rehbein about a free transfer this summer, the Guardian understands.

        The Wolfsburg midfielder is one of the most sought-after out-of-contract players in Europe and City, who are chasing a first Women's Super League title since 2016, believe they can offer her a central role in a side built to dominate the ball. Sources described the conversations as positive but preliminary.

        They have ground to make up on Lyon, whose talks with the 26-year-old were reported by L'Équipe a fortnight ago.

        Rehbein, who is studying for a degree in psychology, was a substitute in the Euro 2022 final at Wembley and has since become a fixture for her country. She is thought to want her future resolved before the Olympic Games in July.
    - id: e
      date: 2024-05-14T20:35:00Z
      outlet: Le Progrès
      language: fr
      text: |
        OL féminin. Marlene Rehbein a dit oui

        Le suspense est levé. D'après nos informations, Marlene Rehbein et l'Olympique Lyonnais ont trouvé un accord total sur un contrat courant jusqu'en juin 2027. L'internationale allemande, qui arrive libre de Wolfsburg, a satisfait lundi à la visite médicale, quatre jours après avoir soulevé une nouvelle Coupe d'Allemagne. L'officialisation attendra la fin de la saison, le club ne voulant pas se disperser avant la finale européenne de Bilbao.

        Un coup de téléphone de la capitaine lyonnaise aurait beaucoup pesé dans sa réflexion. La meneuse de jeu a déjà commencé les cours de français.

        Dans l'autre sens, la jeune défenseure Maëlys Charvolin (19 ans) devrait aller chercher du temps de jeu ailleurs : selon nos sources, le Stade de Reims s'est renseigné en vue d'un prêt.
    - id: f
      date: 2024-05-15T09:15:00Z
      outlet: She Kicks
      language: en
      text: |
        Rehbein 'passes Lyon medical'

        Germany midfielder Marlene Rehbein has agreed a three-year contract with Lyon and completed a medical, according to French regional newspaper Le Progrès, as picked up by Soccerdonna.

        The 26-year-old will move on a free transfer when her Wolfsburg deal runs out next month, with an announcement expected after the Champions League final on 25 May. Neither club has commented.

        The news will disappoint those who hoped to see her in the WSL. The Guardian reported in April that Manchester City had approached her camp.

        Rehbein has scored 58 goals in six seasons with the She-Wolves, including the opener in last week's cup final in Cologne. She is due to play her last home match for them on Monday.
  rumours:
    - kind: stay
      person: Marlene Rehbein
      club: VfL Wolfsburg
      window: 2024-summer
      texts: [a, b, c]
      origins: [Wolfsburger Allgemeine Zeitung]
      stage: rejected
      status: "off"
    - kind: exit
      person: Marlene Rehbein
      club: VfL Wolfsburg
      window: 2024-summer
      texts: [a]
      origins: [Wolfsburger Allgemeine Zeitung]
      stage: advanced
      status: open
    - kind: move
      person: Marlene Rehbein
      club: Lyon
      window: 2024-summer
      texts: [b, c, d, e, f]
      origins: [L'Équipe, Le Progrès]
      from: VfL Wolfsburg
      stage: agreed
      status: open
    - kind: move
      person: Marlene Rehbein
      club: Manchester City
      window: 2024-summer
      texts: [d, f]
      origins: [Tom Garry / The Guardian]
      from: VfL Wolfsburg
      stage: talks
      status: open
    - kind: move
      person: Maëlys Charvolin
      club: Reims
      window: 2024-summer
      texts: [e]
      origins: [Le Progrès]
      from: Lyon
      stage: talks
      status: open

- id: north-kaua
  texts:
    - id: a
      date: 2025-10-21T14:05:00Z
      outlet: ge
      author: Fernanda Wisniewski
      language: pt
      text: |
        Bayer Leverkusen faz proposta por Kauã Bertoldi, joia de 17 anos do Athletico

        Alemães oferecem 11 milhões de euros e querem o meia em janeiro, quando ele atinge a maioridade

        O Athletico recebeu uma proposta oficial do Bayer Leverkusen pelo meia Kauã Bertoldi. O ge apurou que o documento chegou ao CT do Caju na sexta-feira e prevê o pagamento de 11 milhões de euros (R$ 69 milhões) por 85% dos direitos econômicos. A diretoria ainda não respondeu.

        O jogador completa 18 anos em 9 de janeiro e, por isso, poderia se transferir já na próxima janela europeia. Ele tem contrato até o fim de 2027, com multa de 60 milhões de euros para o exterior.

        Natural de Pato Branco, Kauã chegou ao Furacão aos 11 anos, vindo do futsal. Foi promovido em maio, virou titular em agosto e soma cinco gols e seis assistências em 21 partidas. Dois observadores do clube alemão estiveram na Arena no último Atletiba.

        Procurado, o Athletico informou que não comenta negociações. O estafe do atleta também preferiu não se manifestar.
    - id: b
      date: 2025-10-21T18:40:00Z
      outlet: Transfermarkt
      language: de
      text: |
        Bericht: Leverkusen bietet 11 Mio. Euro für Brasilien-Talent Kauã Bertoldi

        Bayer 04 Leverkusen will offenbar an seine lange Tradition brasilianischer Spielmacher anknüpfen. Nach Angaben des Portals „Globo Esporte“ hat die Werkself bei Athletico Paranaense ein Angebot über 11 Millionen Euro für Kauã Bertoldi eingereicht. Dafür würde der Bundesligist 85 Prozent der Transferrechte erhalten. Eine Reaktion des Klubs aus Curitiba stehe aus.

        Der 17-Jährige wird am 9. Januar volljährig und dürfte somit im Winter nach Europa wechseln. Seit seinem Profidebüt im Mai kommt der Linksfuß auf elf Torbeteiligungen in 21 Einsätzen.

        „Er ist kein Zirkusdribbler, sondern einer, der das Spiel sehr früh liest“, ordnet unser Area Manager für Brasilien ein. „Körperlich fehlt ihm für die Bundesliga aber noch einiges.“ Bei der jüngsten Marktwertanalyse war Bertoldi von 1,5 auf 6 Millionen Euro geklettert.
    - id: c
      date: 2025-10-24T06:00:00Z
      outlet: Sport
      language: es
      text: |
        El Barça también tiene en su agenda a Kauã Bertoldi

        El área de scouting del FC Barcelona no pierde de vista Brasil. Según ha podido saber SPORT, el club azulgrana sigue desde el Sudamericano sub-17 a Kauã Bertoldi, mediapunta zurdo del Athletico Paranaense, y los informes son excelentes. Gusta su pausa, su último pase y una madurez impropia de su edad, y en los despachos se ha hablado de él como una oportunidad para el mercado de enero.

        De momento es solo un seguimiento. El Barça no ha llamado ni al club ni a los agentes, y los problemas con el 'fair play' obligan a medir cada euro. Además, la última experiencia con un joven llegado de Curitiba invita a la prudencia.

        Otros van más deprisa. Globoesporte desveló el martes que el Bayer Leverkusen ya ha puesto 11 millones sobre la mesa por el futbolista, que cumplirá los 18 a comienzos de año.
    - id: d
      date: 2025-10-24T13:30:00Z
      outlet: Lance!
      language: pt
      text: |
        Jornal espanhol coloca promessa do Athletico na mira do Barcelona

        O nome de Kauã Bertoldi atravessou o Atlântico de vez. Nesta sexta-feira (24), o diário catalão "Sport" publicou que o Barcelona monitora o meia do Athletico e o enxerga como oportunidade para janeiro. A publicação elogia a "maturidade imprópria para a idade" do garoto, mas ressalta que os espanhóis não fizeram nenhum contato e esbarram em limitações financeiras.

        Quem saiu na frente foi o Bayer Leverkusen, que apresentou uma oferta de 11 milhões de euros, conforme noticiou inicialmente o "ge".

        Nas redes sociais, a torcida rubro-negra se dividiu. "Deixa o piá jogar pelo menos um ano inteiro", escreveu um torcedor. O camisa 47 deve ser titular na segunda-feira, em confronto direto na briga pelo acesso.
    - id: e
      date: 2025-11-06T19:00:00Z
      outlet: kicker
      author: Stephan von Nocks
      language: de
      text: |
        Bayer bessert bei Kauã Bertoldi nach

        Zweites Angebot liegt in Curitiba

        Bayer 04 meint es ernst mit Kauã Bertoldi. Nach kicker-Informationen hat der Werksklub sein Angebot für den offensiven Mittelfeldspieler von Athletico Paranaense in dieser Woche auf 14 Millionen Euro Sockelablöse erhöht. Boni könnten das Paket auf 17 Millionen anwachsen lassen. Eine Entscheidung wollen die Brasilianer erst nach ihrem letzten Saisonspiel Ende November treffen, mit dem Spieler selbst ist über Vertragsinhalte noch nicht gesprochen worden.

        Als Soforthilfe ist der 17-Jährige nicht eingeplant. Er soll im Januar kommen, ein halbes Jahr lang Sprache, Klima und Kraftraum kennenlernen und ab Sommer um Einsätze konkurrieren.

        Eng wird es dadurch für Levin Osterkamp. Der 20-Jährige, in dieser Saison erst 34 Minuten im Einsatz, möchte den Klub im Winter verlassen, am liebsten auf Leihbasis. Einen Abnehmer gibt es noch nicht.
    - id: f
      date: 2025-11-07T11:20:00Z
      outlet: UmDois Esportes
      language: pt
      text: |
        Leverkusen aumenta oferta por Kauã Bertoldi, diz revista alemã

        O Bayer Leverkusen subiu a aposta para tirar Kauã Bertoldi do Athletico. De acordo com a revista Kicker, a nova proposta é de 14 milhões de euros fixos (cerca de R$ 86 milhões), com mais 3 milhões em metas. A primeira investida, em outubro, havia sido de 11 milhões.

        Ainda segundo os alemães, o Furacão só vai responder depois da última rodada, para não tirar o foco do elenco. O plano do Leverkusen seria receber o meia em janeiro e usar o primeiro semestre como período de adaptação.

        Se sair nesses valores, o negócio entra na lista das dez maiores vendas da história do clube. Kauã, que cumpriu suspensão no fim de semana, volta a ficar à disposição no sábado.
    - id: g
      date: 2025-11-09
      outlet: Werkself-Ticker
      language: de
      text: |
        Bayer an Brasilien-Juwel dran

        Kommt der nächste Zauberfuß unters Bayer-Kreuz? Medienberichten aus Südamerika zufolge hat Leverkusen elf Millionen Euro für den 17-jährigen Kauã Bertoldi von Athletico Paranaense geboten. Der Wechsel könnte im Januar über die Bühne gehen. Auch der FC Barcelona soll den Teenager beobachten, heißt es in Spanien. Wir halten euch auf dem Laufenden!
  rumours:
    - kind: move
      person: Kauã Bertoldi
      club: Bayer Leverkusen
      window: 2026-winter
      texts: [a, b, c, d, e, f, g]
      origins: [Fernanda Wisniewski / ge, Stephan von Nocks / kicker]
      from: Athletico Paranaense
      stage: bid
      status: open
      fee: 14000000 EUR
    - kind: move
      person: Kauã Bertoldi
      club: Barcelona
      window: 2026-winter
      texts: [c, d, g]
      origins: [Sport]
      from: Athletico Paranaense
      stage: interest
      status: open
    - kind: exit
      person: Levin Osterkamp
      club: Bayer Leverkusen
      window: 2026-winter
      texts: [e]
      origins: [Stephan von Nocks / kicker]
      stage: interest
      status: open

- id: north-etxaniz
  texts:
    - id: a
      date: 2024-11-12T07:15:00Z
      outlet: Estadio Deportivo
      language: es
      text: |
        El Bayern de Múnich se fija en Unax Etxaniz para enero

        La irrupción de Unax Etxaniz no ha pasado inadvertida en Europa. Según ha podido saber ESTADIO Deportivo, el Bayern de Múnich tiene al lateral derecho de la Real Sociedad en su lista para el mercado de invierno y envió a un ojeador al Reale Arena el pasado domingo, cuando el de Azkoitia firmó su mejor partido desde que subió del Sanse.

        El gigante bávaro acumula tres lesionados en esa banda y busca un especialista joven. Etxaniz, de 22 años, encaja por físico y por recorrido: es el defensa de LaLiga que más centros ha completado en lo que va de curso.

        Sacarlo de Zubieta, eso sí, nunca es sencillo. Tiene contrato hasta 2028 y una cláusula de rescisión de 50 millones de euros. Esta semana está concentrado con la sub-21.
    - id: b
      date: 2024-11-12T11:50:00Z
      outlet: tz
      language: de
      text: |
        Neuer Rechtsverteidiger im Winter? FC Bayern angeblich an Basken interessiert

        München – Kaum ruht in der Bundesliga der Ball, hat die Gerüchteküche Hochbetrieb. Diesmal kommt die Kunde aus Spanien: Laut der Sportzeitung Estadio Deportivo hat der FC Bayern ein Auge auf Unax Etxaniz von Real Sociedad San Sebastián geworfen. Ein Scout des Rekordmeisters soll am Sonntag im Stadion gesessen haben, ein Transfer sei schon im Januar denkbar.

        Ganz aus der Luft gegriffen wirkt das nicht. Hinten rechts drückt an der Säbener Straße der Schuh, zuletzt musste dort wiederholt ein Mittelfeldspieler aushelfen.

        Allerdings ist der 22-Jährige bis 2028 gebunden, seine Ausstiegsklausel liegt dem Bericht zufolge bei 50 Millionen Euro. Und der Aufsichtsrat hat erst kürzlich zum Sparen gemahnt. Zudem sitzt das Blatt in Sevilla und ist bislang nicht durch Bayern-Insiderwissen aufgefallen.
    - id: c
      date: 2024-11-12T17:00:00Z
      outlet: Bavarian Football Works
      language: en
      text: |
        Rumor mill: Bayern Munich scouting Real Sociedad right-back Unax Etxaniz?

        It's the international break, so you know what that means. According to Estadio Deportivo (as captured by tz), Bayern Munich has Real Sociedad's Unax Etxaniz on its list for January and had someone in the stands to watch him over the weekend.

        The 22-year-old has a €50 million release clause and, per the report, has completed more crosses than any other defender in Spain this season.

        BFW Analysis

        Does Bayern need a right-back? Right now, sure. Will it need one in February when everybody is healthy again? Probably not, and it is hard to picture the board signing off on that kind of money for a guy with 30 top-flight games. File this one under "we'll believe it when we see him holding the jersey" and go enjoy a beer.
    - id: d
      date: 2024-11-13T09:25:00Z
      outlet: Fichajes Al Día
      language: es
      text: |
        ¡Bombazo! El Bayern va con todo a por una perla de la Real

        El Bayern de Múnich quiere dar el golpe en enero y su elegido es Unax Etxaniz. El conjunto alemán tiene al lateral derecho de la Real Sociedad en su lista para el mercado de invierno y envió a un ojeador al Reale Arena el pasado domingo, cuando el de Azkoitia firmó su mejor partido desde que subió del Sanse.

        El gigante bávaro acumula tres lesionados en esa banda y busca un especialista joven. Etxaniz, de 22 años, encaja por físico y por recorrido, ya que es el defensa de LaLiga que más centros ha completado en lo que va de curso.

        Con contrato hasta 2028 y una cláusula de 50 millones, en San Sebastián ya tiemblan. Las próximas semanas serán decisivas.
    - id: e
      date: 2024-11-15T10:10:00Z
      outlet: Sport Bild
      author: Christian Falk
      language: de
      text: |
        True oder not true? Das ist dran am Bayern-Gerücht um Etxaniz

        Aus Spanien hieß es diese Woche, der FC Bayern wolle im Winter Unax Etxaniz (22) von Real Sociedad holen. Ich habe nachgefragt. Die Antwort: NOT TRUE!

        Es gibt kein Interesse, der Spieler steht auf keiner Liste und war in keiner Kader-Sitzung Thema. Richtig ist nur, dass ein Münchner Scout am Sonntag in San Sebastián war. Der sollte sich aber den Gegner ansehen, auf den Bayern in der Champions League noch treffen kann. Die Bosse planen im Januar keinen Einkauf für die Abwehr.

        TRUE ist dagegen: Bayern verhandelt mit Nachwuchs-Torwart Korbinian Aschauer (19) über eine Verlängerung bis 2028. Das erste Gespräch mit seinem Berater fand am Mittwoch an der Säbener Straße statt, ein zweites soll noch vor Weihnachten folgen.
    - id: f
      date: 2024-11-15T14:35:00Z
      outlet: Mundo Deportivo
      language: es
      text: |
        En Alemania desmienten el interés del Bayern por Etxaniz

        El rumor ha durado tres días. Christian Falk, jefe de fútbol de 'Sport Bild' y uno de los periodistas mejor conectados con el Bayern, ha asegurado este viernes que el club muniqués no tiene ningún interés en Unax Etxaniz. Según explica, es cierto que hubo un técnico alemán en Anoeta, pero su cometido era analizar al rival de la Real.

        La información que situaba al azkoitiarra en la agenda bávara para enero partió el martes de 'Estadio Deportivo' y dio la vuelta a Europa en cuestión de horas.

        El propio lateral se lo tomó con humor en la concentración de la sub-21. “Me enteré por mi ama, que me preguntó si allí hace mucho frío”, contó entre risas. El txuri urdin apunta a titular en el derbi de San Mamés.
    - id: g
      date: 2024-11-15T16:05:00Z
      outlet: Get German Football News
      language: en
      text: |
        Bayern Munich have no interest in Real Sociedad's Unax Etxaniz despite reports in Spain, according to Sport Bild's Christian Falk, who adds that the club have opened contract talks with 19-year-old goalkeeper Korbinian Aschauer.
  rumours:
    - kind: move
      person: Unax Etxaniz
      club: Bayern Munich
      window: 2025-winter
      texts: [a, b, c, d, e, f, g]
      origins: [Estadio Deportivo]
      from: Real Sociedad
      stage: denied
      status: "off"
    - kind: stay
      person: Korbinian Aschauer
      club: Bayern Munich
      window: 2025-winter
      texts: [e, g]
      origins: [Christian Falk / Sport Bild]
      stage: talks
      status: open

- id: north-pohlkamp
  texts:
    - id: a
      date: 2023-07-03T06:00:00Z
      outlet: The Bolton News
      language: en
      text: |
        Released Wanderers defender Pohlkamp wanted by Wigan

        Lennart Pohlkamp could be back at the Toughsheet Stadium sooner than anyone expected, only in the away dressing room.

        The Bolton News understands Wigan Athletic are keen on the German centre-half, who became a free agent on Saturday after leaving Wanderers at the end of his contract. Latics have yet to make an approach while they wait for clarity on their budget from the new owners.

        Pohlkamp, 30, made 97 appearances in three seasons with the Whites and will always be remembered for the header at Crawley that helped seal promotion. A calf problem restricted him to 14 starts last term and he watched the Wembley win from the bench.

        "I came for one year and stayed for three, and my son speaks with a Bolton accent," he wrote in a farewell message. "Thank you for everything."

        The two sides meet on August 19.
    - id: b
      date: 2023-07-10T12:30:00Z
      outlet: RevierSport
      author: Krystian Wollny
      language: de
      text: |
        RWE: Gespräche mit England-Legionär – er stand früher in der Westkurve

        Rot-Weiss Essen sucht noch einen erfahrenen Innenverteidiger und ist dabei auf einen Jungen aus der Nachbarschaft gestoßen. Nach RevierSport-Informationen verhandelt der Drittligist mit Lennart Pohlkamp. Der 30-Jährige ist ablösefrei zu haben, nachdem sein Vertrag beim englischen Drittligisten Bolton Wanderers am 30. Juni ausgelaufen ist.

        Pohlkamp stammt aus Bottrop, hatte als Schüler eine Dauerkarte an der Hafenstraße und spielte später für Wattenscheid, Lotte und Osnabrück, ehe er 2020 auf die Insel ging. Mit 1,94 Metern brächte er genau die Kopfballstärke mit, die den Essenern bei gegnerischen Standards so oft abging.

        Am Freitag saßen beide Seiten erstmals zusammen. Beim Gehalt liegt man noch ein gutes Stück auseinander, denn in der League One wird deutlich besser gezahlt. Der Spieler hält sich derzeit mit einem Privattrainer fit.
    - id: c
      date: 2023-07-10T16:10:00Z
      outlet: liga3-online.de
      language: de
      text: |
        Holt Rot-Weiss Essen Pohlkamp zurück ins Revier?

        Knapp vier Wochen vor dem Saisonstart könnte Rot-Weiss Essen in der Abwehr nachlegen. Wie der "RevierSport" berichtet, laufen Gespräche mit Lennart Pohlkamp, der nach seinem Abschied von den Bolton Wanderers vereinslos ist. Finanziell sollen die Vorstellungen allerdings noch auseinandergehen.

        Die 3. Liga kennt der 30-Jährige bestens: Für die Sportfreunde Lotte und den VfL Osnabrück bestritt er insgesamt 112 Partien (neun Tore). In der vergangenen Spielzeit bremste ihn eine Wadenverletzung aus.

        Konkurrenz droht aus England. Den "Bolton News" zufolge hat auch Zweitliga-Absteiger Wigan Athletic Interesse an dem Rechtsfuß. RWE hat bislang sieben Neue unter Vertrag genommen und testet am Samstag gegen einen Oberligisten.
    - id: d
      date: 2023-07-13T09:40:00Z
      outlet: Wigan Today
      language: en
      text: |
        Latics chief: Nothing in Pohlkamp link

        Wigan Athletic have moved to quash suggestions they are in the market for former Bolton defender Lennart Pohlkamp.

        The free agent was linked with a short trip down the A58 by the Bolton News last week, prompting a lively reaction from both sets of supporters.

        But head of recruitment Gareth Ollerton, speaking at Wednesday night's fans' forum, said: "I've no idea where that's come from. He's a good pro, but we're not interested and we never have been. We've got four centre-backs and two lads in the academy we think the world of, and we're not going to block their path."

        Ollerton added that any further business would be at the top end of the pitch. Latics, who start the League One campaign on minus eight points, open up at Derby on August 5.
    - id: e
      date: 2023-07-18T19:20:00Z
      outlet: RevierSport
      author: Krystian Wollny
      language: de
      text: |
        Einigung! Lennart Pohlkamp kommt zu Rot-Weiss Essen. Nach unseren Infos Vertrag bis 2025, Medizincheck morgen früh. #RWE
    - id: f
      date: 2023-07-19T14:00:00Z
      outlet: Rot-Weiss Essen
      language: de
      text: |
        Lennart Pohlkamp verstärkt die rot-weisse Defensive

        Rot-Weiss Essen hat Innenverteidiger Lennart Pohlkamp unter Vertrag genommen. Der 30-Jährige, dessen Arbeitspapier bei den Bolton Wanderers Ende Juni ausgelaufen war, kommt ablösefrei an die Hafenstraße und hat am Mittwoch für zwei Jahre unterschrieben.

        „Mein Opa hat mich mit sechs Jahren zum ersten Mal ins Georg-Melches-Stadion mitgenommen. Dass ich dieses Trikot noch einmal selbst tragen darf, hätte ich nicht mehr gedacht“, so Pohlkamp. „In England habe ich gelernt, dass man sich für einen Befreiungsschlag nicht entschuldigen muss. Ich glaube, das kommt auch hier ganz gut an.“

        Der Neuzugang erhält die Rückennummer 5 und wird am Donnerstag um 10 Uhr erstmals mit der Mannschaft trainieren. Die Einheit ist öffentlich.
    - id: g
      date: 2023-07-20
      outlet: The72
      language: en
      text: |
        Former Bolton Wanderers man finds new club after Wigan Athletic talk

        Lennart Pohlkamp has signed for Rot-Weiss Essen following his release by Bolton Wanderers, the German third-tier outfit have announced on their official website.

        The 30-year-old has penned a two-year deal with the club he supported as a boy.

        He had been mentioned in connection with Wigan Athletic earlier this month, but their head of recruitment told a fans' forum there had never been any interest, as quoted by Wigan Today.

        A sensible move?

        Pohlkamp was a fine servant to the Trotters but had slipped down the pecking order, and regular football in front of 16,000 people a few miles from where he grew up is not a bad way to spend your early thirties. He will go with the best wishes of everyone in BL6.

        For those who do not follow the German lower leagues, Essen are a proper sleeping giant. They were national champions in 1955 and the country's first representatives in the European Cup, but went bust in 2010 and needed more than a decade to climb back into the professional divisions. They stayed up with little to spare last season and leaked goals from set pieces, so it is easy to see why a 6ft 4in stopper schooled on wet Tuesdays at Accrington appealed. The question is whether that calf holds up. If it does, they have got themselves a bargain, and probably a future captain.
  rumours:
    - kind: move
      person: Lennart Pohlkamp
      club: Wigan Athletic
      window: 2023-summer
      texts: [a, c, d, g]
      origins: [The Bolton News]
      from: Bolton Wanderers
      stage: denied
      status: elsewhere
    - kind: move
      person: Lennart Pohlkamp
      club: Rot-Weiss Essen
      window: 2023-summer
      texts: [b, c, e, f, g]
      origins: [Krystian Wollny / RevierSport, Rot-Weiss Essen]
      from: Bolton Wanderers
      stage: done
      status: done

- id: north-almirante
  texts:
    - id: a
      date: 2026-01-05T22:30:00Z
      outlet: Daily Mail
      author: Tom Collomosse
      language: en
      text: |
        Aston Villa ready to cut their losses on £24m winger Thiago Almirante after just 18 months

        Aston Villa are prepared to sell Thiago Almirante this month as they try to create room under UEFA's spending rules.

        Mail Sport understands the Argentine has been told he is free to find another club, having started only two Premier League matches this season. He was left out of the squad altogether at the weekend.

        Almirante, 24, arrived from Vélez Sarsfield for £24million in the summer of 2024 and scored on his debut, but has struggled with the defensive work demanded of Villa's wide players. Those close to him say he has also found it hard to settle in the Midlands.

        Villa would need around £17m to avoid a loss in their accounts. He earns £70,000 a week and is under contract until 2029, and so far nobody has come forward.
    - id: b
      date: 2026-01-12T08:00:00Z
      outlet: La Gazzetta dello Sport
      language: it
      text: |
        Fiorentina, sondaggio per Almirante: l'Aston Villa apre

        Serve uno che salti l'uomo, e serve in fretta. La Fiorentina ha chiesto informazioni all'Aston Villa per Thiago Almirante, ala argentina di 24 anni finita ai margini a Birmingham. Il contatto, a quanto ci risulta, risale a venerdì ed è passato da un intermediario che con il Viola Park ha già lavorato in estate.

        Gli inglesi preferirebbero una cessione definitiva e partono da una valutazione di 20 milioni, i viola ragionano soltanto su un prestito. Poi c'è l'ingaggio, oltre tre milioni e mezzo lordi, da dividere in qualche modo. Insomma, la salita è ripida.

        Il giocatore però intriga: al Velez lo chiamavano "el Fideíto" per il fisico sottile, ha il passaporto italiano grazie a un bisnonno di Cosenza e può giocare su entrambe le fasce. Se ne riparlerà dopo la trasferta di domenica.
    - id: c
      date: 2026-01-15T20:40:00Z
      outlet: Diario de Sevilla
      language: es
      text: |
        El Sevilla negocia la cesión de Thiago Almirante

        El Sevilla ha abierto una negociación con el Aston Villa para incorporar a préstamo a Thiago Almirante hasta el 30 de junio. Según ha podido confirmar este periódico, las conversaciones comenzaron a principios de semana y el extremo argentino ve con muy buenos ojos Nervión, donde se reencontraría con el idioma y con los minutos.

        El problema es el de siempre. Con el límite salarial más bajo de la categoría, el club blanquirrojo apenas puede asumir un tercio de la ficha y necesita que los ingleses, que querían un traspaso, se hagan cargo del resto. Las buenas relaciones entre las dos entidades invitan a un moderado optimismo.

        No es el único pretendiente, pues La Gazzetta dello Sport informó el lunes de una consulta de la Fiorentina.

        En el capítulo de salidas, el Cádiz ha preguntado por la cesión del canterano Curro Benjumea, según adelantó ayer Canal Sur Radio.
    - id: d
      date: 2026-01-16T10:15:00Z
      outlet: Birmingham Live
      language: en
      text: |
        Aston Villa transfer news: Sevilla 'open talks' over Almirante as Serie A side lurk

        Sevilla are reportedly in negotiations to take Thiago Almirante on loan for the rest of the season.

        Diario de Sevilla, via Sport Witness, claim the winger likes the idea of a switch to La Liga but that the cash-strapped Spaniards can cover only a third of his salary. Fiorentina have also made an enquiry, La Gazzetta dello Sport reported earlier in the week.

        Villa's preference has been for a sale, which would do far more for their squad cost ratio. With little over a fortnight until the deadline, though, they may have to take what they can get.

        Almirante has played 212 minutes of league football this term and was not involved in last weekend's FA Cup tie. He posted a picture of himself drinking mate at Bodymoor Heath on Thursday, with no caption, which some fans have inevitably tried to decode.
    - id: e
      date: 2026-01-21T12:05:00Z
      outlet: FirenzeViola
      language: it
      text: |
        Almirante, la Fiorentina si tira fuori

        Si chiude prima ancora di decollare la pista che portava a Thiago Almirante. Secondo quanto raccolto da FirenzeViola.it, la Fiorentina ha fatto sapere ieri sera all'Aston Villa di non essere più interessata all'esterno argentino. A pesare, più dei costi, sono stati i dubbi sulla condizione: il ragazzo non gioca novanta minuti da settembre e lo staff tecnico ha chiesto rinforzi pronti subito.

        Per l'ex Velez resta in piedi l'ipotesi spagnola, con il Siviglia che stando al Diario de Sevilla tratta da giorni il prestito. I dirigenti gigliati, attesi domani a Milano, concentreranno altrove il budget per la fascia. Al gong mancano dodici giorni.
    - id: f
      date: 2026-01-26T18:22:00Z
      outlet: Fabrizio Romano
      language: en
      text: |
        Thiago Almirante to Sevilla, here we go! Loan deal agreed with Aston Villa until June, €1m loan fee and no buy option. Villa will cover part of the salary. Argentine winger flies to Spain tonight, medical on Tuesday.
    - id: g
      date: 2026-01-27T00:10:00Z
      outlet: Olé
      language: es
      text: |
        Almirante cambia de barco: se va a préstamo al Sevilla

        Se le terminó el invierno inglés. Thiago Almirante va a jugar en el Sevilla hasta junio, cedido por el Aston Villa. Según informó Fabrizio Romano, ya hay acuerdo entre todas las partes: el préstamo tiene un cargo de un millón de euros, no incluye opción de compra y este martes el ex Vélez se hace la revisión médica.

        ¿Por qué tanto apuro? Porque faltan menos de cinco meses para el Mundial y el zurdo de Ciudadela, que estuvo en una prelista en 2024, sabe que desde la platea no tiene ninguna chance. En la Premier apenas fue titular dos veces en la temporada.

        En Liniers siguen la novela de reojo: el Fortín se quedó con el 10% de una futura venta, así que un buen semestre en Andalucía también le sirve.
    - id: h
      date: 2026-01-28T11:00:00Z
      outlet: Aston Villa
      language: en
      text: |
        Almirante joins Sevilla on loan

        Aston Villa can confirm that Thiago Almirante has joined Sevilla on loan until the end of the season. The winger has made 37 appearances since arriving in 2024, scoring four goals. Everyone at the club wishes Thiago well for his time in Spain.
  rumours:
    - kind: exit
      person: Thiago Almirante
      club: Aston Villa
      window: 2026-winter
      texts: [a]
      origins: [Tom Collomosse / Daily Mail]
      stage: interest
      status: done
    - kind: move
      person: Thiago Almirante
      club: Fiorentina
      window: 2026-winter
      texts: [b, c, d, e]
      origins: [La Gazzetta dello Sport, FirenzeViola]
      from: Aston Villa
      stage: withdrawn
      status: elsewhere
    - kind: move
      person: Thiago Almirante
      club: Sevilla
      window: 2026-winter
      texts: [c, d, e, f, g, h]
      origins: [Diario de Sevilla, Fabrizio Romano, Aston Villa]
      from: Aston Villa
      stage: done
      status: done
      fee: 1000000 EUR
    - kind: move
      person: Curro Benjumea
      club: Cádiz
      window: 2026-winter
      texts: [c]
      origins: [Canal Sur Radio]
      from: Sevilla
      stage: talks
      status: open

- id: north-skovbjerg
  texts:
    - id: a
      date: 2024-01-08T06:45:00Z
      outlet: Record
      language: pt
      text: |
        Águias avançam por Skovbjerg

        Lateral-esquerdo do Copenhaga é o eleito para janeiro e já há conversas entre os clubes

        O Benfica iniciou contactos com o Copenhaga para garantir Mads Skovbjerg ainda neste mercado de inverno. Record sabe que o dinamarquês, de 23 anos, passou para o topo da lista depois das exibições na fase de grupos da Liga dos Campeões e que um emissário da SAD esteve na capital dinamarquesa na passada quinta-feira.

        O lado esquerdo da defesa tem sido a maior dor de cabeça da temporada, com quatro jogadores já testados na posição, dois deles adaptados. Skovbjerg agrada pela profundidade que dá ao corredor e pela qualidade nas bolas paradas.

        O negócio não se afigura fácil. Os nórdicos estão nos oitavos de final da Champions, têm o jogador seguro até 2026 e avaliam o passe em 12 milhões de euros, valor acima do que os encarnados tencionam gastar.
    - id: b
      date: 2024-01-16T13:20:00Z
      outlet: Maisfutebol
      language: pt
      text: |
        Dinamarca: Copenhaga recusa nove milhões do Benfica por Skovbjerg

        O Copenhaga rejeitou uma proposta do Benfica por Mads Skovbjerg, avança esta terça-feira o jornal dinamarquês Ekstra Bladet. De acordo com a mesma fonte, as águias ofereceram 67 milhões de coroas, cerca de nove milhões de euros, e ouviram como resposta que o lateral não está à venda em janeiro, seja por que preço for.

        O campeão dinamarquês defronta o Manchester City em fevereiro e não admite enfraquecer o onze antes dessa eliminatória.

        Formado no Lyngby, o esquerdino leva dois golos e sete assistências em 29 jogos na presente época e estreou-se pela seleção principal em novembro. Curiosamente, vai estar em Portugal nos próximos dias, uma vez que a equipa cumpre no Algarve o habitual estágio de inverno.
    - id: c
      date: 2024-01-17T09:00:00Z
      outlet: Nordic Football Notes
      language: en
      text: |
        FCK shut the door on Benfica

        FC Copenhagen have turned down DKK 67m from Benfica for left-back Mads Skovbjerg, Ekstra Bladet reported on Tuesday, a week after Portuguese daily Record broke the news that the clubs were talking.

        Nobody who follows the Superliga will be surprised. FCK have already banked well over DKK 300m from this European run and have no need of the money, and the only cover in the position is an 18-year-old.

        Elsewhere in Denmark, Tipsbladet say Brøndby have made an offer for Tromsø goalkeeper Sindre Haukebø, thought to be around DKK 8m. The Norwegians are considering it. Haukebø, 24, kept 12 clean sheets as his side finished a surprise third in the Eliteserien.

        The league resumes on 16 February, weather permitting.
    - id: d
      date: 2024-01-29T07:30:00Z
      outlet: A Bola
      language: pt
      text: |
        Skovbjerg fica para o verão

        Benfica desiste do lateral neste mercado, mas já prepara nova investida para junho

        O Benfica desistiu de contratar Mads Skovbjerg em janeiro. Ao que A BOLA apurou, uma última chamada feita na sexta-feira bastou para os encarnados perceberem que o Copenhaga não mudaria de posição, e a SAD deu o dossiê de inverno por encerrado.

        Não se trata, porém, de um adeus. O dinamarquês continua a ser o preferido para 2024/25 e o nosso jornal sabe que o Benfica tenciona voltar à carga no verão, altura em que lhe restarão dois anos de contrato. Até lá, será observado em todos os jogos, a começar pelos dois com o Manchester City.

        O receio na Luz é que essa montra, somada a uma eventual chamada ao Europeu, faça disparar o preço. Para o resto da época, a equipa técnica terá de se governar com a prata da casa.
    - id: e
      date: 2024-01-29T12:40:00Z
      outlet: PortuGOAL
      language: en
      text: |
        Benfica give up on January deal for Skovbjerg, will try again in summer

        Benfica have abandoned their attempt to sign Mads Skovbjerg before Wednesday's deadline, according to A Bola.

        The sports daily reports that one final phone call on Friday convinced the Eagles that FC Copenhagen would not budge. However, it says the 23-year-old remains their first choice at left-back and that the Portuguese champions plan to go back for him at the end of the season.

        It leaves the Lisbon giants with an awkward few months. The position has been a problem ever since last summer, and a converted midfielder has started there in nine of the last twelve matches.

        Benfica are second in the Primeira Liga, a point behind Sporting, and travel to Estrela da Amadora tonight.
    - id: f
      date: 2024-03-14T17:15:00Z
      outlet: Leipziger Volkszeitung
      language: de
      text: |
        RB Leipzig hat Kopenhagens Skovbjerg für den Sommer auf dem Zettel

        Leipzig. Am Cottaweg wird längst an der nächsten Saison gebastelt, und ein Däne spielt in den Überlegungen eine Rolle. Nach LVZ-Informationen beschäftigt sich RB Leipzig mit Mads Skovbjerg vom FC Kopenhagen. Der Linksverteidiger wurde in beiden Achtelfinalspielen gegen Manchester City unter die Lupe genommen und soll dabei trotz des klaren Ausscheidens Eindruck hinterlassen haben. Gespräche gab es noch nicht.

        Der 23-Jährige passt ins Beuteschema: jung, schnell, Wiederverkaufswert. Gesucht wird ein Herausforderer für die linke Seite, auf der es derzeit nur einen gelernten Mann gibt.

        Die Roten Bullen müssten sich allerdings hinten anstellen. Laut der portugiesischen Zeitung „A Bola“ plant Benfica Lissabon für den Sommer fest einen Vorstoß bei Skovbjerg.
    - id: g
      date: 2024-03-15T08:05:00Z
      outlet: RBlive
      language: de
      text: |
        Gerücht: Däne für die linke Seite?

        RB Leipzig soll für den Sommer Interesse an Mads Skovbjerg (23, FC Kopenhagen) haben. Das schreibt die Leipziger Volkszeitung. Demnach wurde der Nationalspieler zuletzt zweimal in der Champions League beobachtet, Kontakt bestehe aber noch nicht. Sein Vertrag läuft bis 2026.
  rumours:
    - kind: move
      person: Mads Skovbjerg
      club: Benfica
      window: 2024-winter
      texts: [a, b, c, d, e]
      origins: [Record, Ekstra Bladet, A Bola]
      from: FC Copenhagen
      stage: withdrawn
      status: "off"
      fee: 67000000 DKK
    - kind: move
      person: Mads Skovbjerg
      club: Benfica
      window: 2024-summer
      texts: [d, e, f]
      origins: [A Bola]
      from: FC Copenhagen
      stage: interest
      status: open
    - kind: move
      person: Mads Skovbjerg
      club: RB Leipzig
      window: 2024-summer
      texts: [f, g]
      origins: [Leipziger Volkszeitung]
      from: FC Copenhagen
      stage: interest
      status: open
    - kind: move
      person: Sindre Haukebø
      club: Brøndby
      window: 2024-winter
      texts: [c]
      origins: [Tipsbladet]
      from: Tromsø
      stage: bid
      status: closed
      fee: 8000000 DKK

- id: north-kalonji
  texts:
    - id: a
      date: 2025-08-11T16:20:00Z
      outlet: Sudinfo
      author: Sacha Tavolieri
      language: fr
      text: |
        Anderlecht : Fribourg a déposé une offre pour Noah Kalonji-Maes

        Le Sporting pourrait réaliser sa grosse vente de l'été. Selon nos informations, le SC Fribourg a transmis ce lundi une offre de 8 millions d'euros pour Noah Kalonji-Maes. La direction bruxelloise l'étudie et doit répondre d'ici la fin de la semaine.

        Pur produit de Neerpede, où il est arrivé à huit ans, le milieu relayeur de 21 ans sort de sa première saison pleine (44 matches, 6 buts). Il lui reste deux ans de contrat. Le cinquième de la dernière Bundesliga, qualifié pour l'Europa League, le suit depuis l'Euro Espoirs et lui a présenté un plan de développement très détaillé.

        L'élimination européenne des Mauves a laissé un trou dans le budget, et chacun sait au Lotto Park qu'il faudra le combler avant septembre. Le joueur s'est entraîné normalement ce matin.
    - id: b
      date: 2025-08-12T07:50:00Z
      outlet: Ligainsider
      language: de
      text: |
        Freiburg soll für Kalonji-Maes geboten haben

        Der SC Freiburg ist auf der Suche nach einem zentralen Mittelfeldspieler offenbar in Belgien fündig geworden. Wie Transferjournalist Sacha Tavolieri bei Sudinfo berichtet, haben die Breisgauer dem RSC Anderlecht acht Millionen Euro für Noah Kalonji-Maes angeboten. Mit einer Antwort sei bis zum Wochenende zu rechnen.

        Der 21-Jährige ist auf der Acht zu Hause, kann aber auch den offensiveren Part einer Doppelsechs übernehmen. Da die belgische Liga bereits läuft, hätte er keinen Fitnessrückstand.

        Einschätzung für Manager: Neuzugänge werden beim Sport-Club traditionell behutsam herangeführt. Selbst wenn der Wechsel klappt, solltet ihr vor der Länderspielpause im Oktober nicht mit Startelfeinsätzen planen. An den beiden Platzhirschen im Zentrum führt vorerst kein Weg vorbei.
    - id: c
      date: 2025-08-18T18:00:00Z
      outlet: Badische Zeitung
      language: de
      text: |
        SC Freiburg mit Anderlecht einig – Kalonji-Maes am Dienstag zum Medizincheck

        Der SC Freiburg steht vor dem Abschluss seiner Kaderplanung. Nach Informationen der Badischen Zeitung hat sich der Sport-Club sowohl mit dem RSC Anderlecht als auch mit Noah Kalonji-Maes geeinigt. Die Ablöse liegt bei neun Millionen Euro und damit eine Million über dem ersten Angebot, von dem belgische Medien vor einer Woche berichtet hatten.

        Der 21-Jährige ist am Montagabend in Basel gelandet, am Dienstag stehen die üblichen Untersuchungen in der Uniklinik an. Geht alles glatt, könnte er beim Ligaauftakt gegen Augsburg schon auf der Tribüne des Europa-Park-Stadions vorgestellt werden.

        Kalonji-Maes, Sohn eines kongolesischen Ingenieurs und einer Lehrerin aus Mechelen, spricht vier Sprachen. Deutsch gehört noch nicht dazu. Der Verein äußerte sich wie gewohnt nicht.
    - id: d
      date: 2025-08-20T11:35:00Z
      outlet: kicker
      language: de
      text: |
        Transfer geplatzt: Freiburg nimmt Abstand von Kalonji-Maes

        Auffälligkeit beim Medizincheck

        Noah Kalonji-Maes wird kein Freiburger. Nach kicker-Informationen ist der bereits ausgehandelte Wechsel des Belgiers am Mittwochmorgen gescheitert. Bei der sportärztlichen Untersuchung zeigte sich ein Knorpelbefund im linken Knie, der dem Mittelfeldspieler aktuell zwar keine Beschwerden bereitet, den Verantwortlichen bei einem Fünfjahresvertrag aber zu riskant erschien. Nach Einholung einer zweiten Meinung sagte der Sport-Club dem RSC Anderlecht ab.

        Der 21-Jährige ist bereits auf dem Rückweg nach Brüssel. Für den SC ist es ein ungewohnter Vorgang, zumal man sich seit Juni auf diesen Kandidaten konzentriert hatte. Ob bis zum 1. September noch ein anderer Achter kommt, ist offen. Einen Schnellschuss soll es nicht geben.
    - id: e
      date: 2025-08-20T14:10:00Z
      outlet: RTBF
      language: fr
      text: |
        Recalé à la visite médicale, Noah Kalonji-Maes ne rejoindra pas Fribourg

        Retour à la case Neerpede pour Noah Kalonji-Maes. Le transfert du milieu d'Anderlecht à Fribourg a capoté, annonce ce mercredi le magazine allemand Kicker. Les médecins du club de Bundesliga auraient décelé une anomalie au cartilage du genou gauche, et les dirigeants ont préféré renoncer.

        Tout était pourtant réglé depuis lundi, pour un montant de 9 millions d'euros d'après la Badische Zeitung.

        La nouvelle a de quoi surprendre : le Diablotin n'a pas manqué un seul match sur blessure depuis ses débuts professionnels et avait encore disputé 90 minutes il y a dix jours. Pour le Sporting, le coup est aussi financier, puisque cette rentrée devait permettre de recruter un défenseur central. Le joueur a reçu deux jours de congé.
    - id: f
      date: 2025-08-28T20:05:00Z
      outlet: Foot Mercato
      author: Santi Aouna
      language: fr
      text: |
        Info FM : Toulouse se renseigne sur Noah Kalonji-Maes

        Une porte se ferme, une autre s'entrouvre. Huit jours après l'échec de son transfert à Fribourg, révélé par Kicker, Noah Kalonji-Maes (21 ans) a une touche en Ligue 1. Selon nos informations, le Toulouse FC a contacté Anderlecht ce jeudi pour connaître les conditions d'un prêt avec option d'achat.

        Les Violets, dont les modèles statistiques avaient repéré le Belge dès l'hiver dernier, ont demandé à consulter l'intégralité de son dossier médical. Un spécialiste anversois, vu en début de semaine, s'est montré tout à fait rassurant.

        Reste à convaincre les Mauves, qui ont besoin de liquidités et goûtent peu la formule. Le temps presse : le marché français ferme lundi à 20 heures.
    - id: g
      date: 2025-09-09
      outlet: Get Belgian and Dutch Football News
      language: en
      text: |
        Anderlecht's window in review: the sale that never was

        With the Belgian deadline now behind us as well, the story of Anderlecht's summer is a player who is still there.

        Noah Kalonji-Maes was in Germany with a €9m deal agreed when Freiburg pulled out over a knee scan, as Kicker reported at the time. Foot Mercato then revealed that Toulouse had asked about a loan in the final days of August, but the French window shut last Monday with no further word.

        To his credit, the 21-year-old has responded well. He came off the bench in the derby and was the best player on the pitch for Belgium's under-21s on Friday.

        The knock-on effect was felt at the back, where the centre-half the coaching staff had been promised never arrived. Grade: C-minus.
  rumours:
    - kind: move
      person: Noah Kalonji-Maes
      club: SC Freiburg
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Sacha Tavolieri / Sudinfo, Badische Zeitung, kicker]
      from: Anderlecht
      stage: withdrawn
      status: "off"
      fee: 9000000 EUR
    - kind: move
      person: Noah Kalonji-Maes
      club: Toulouse
      window: 2025-summer
      texts: [f, g]
      origins: [Santi Aouna / Foot Mercato]
      from: Anderlecht
      stage: talks
      status: closed

- id: north-drazenovic
  texts:
    - id: a
      date: 2026-04-14T16:00:00Z
      outlet: Ruhr Nachrichten
      language: de
      text: |
        Drazenovic will den BVB im Sommer verlassen

        Nach drei Jahren stehen die Zeichen auf Trennung. Luka Drazenovic hat den Verantwortlichen von Borussia Dortmund nach Informationen der Ruhr Nachrichten in der vergangenen Woche mitgeteilt, dass er sich im Sommer verändern möchte. Einen neuen Klub hat der kroatische Stürmer noch nicht.

        Überraschend kommt der Wunsch nicht. Der 27-Jährige stand in der Rückrunde nur zweimal in der Startelf, beim Heimspiel am Samstag lief er sich 40 Minuten lang vergeblich warm und verschwand danach wortlos in der Kabine. Seine Quote ist dabei durchaus vorzeigbar: Alle 118 Minuten erzielt er ein Tor.

        Der BVB, der 2023 rund 19 Millionen Euro an Dinamo Zagreb überwiesen hatte, würde ihm bei einem Angebot ab 22 Millionen keine Steine in den Weg legen. Der Vertrag läuft bis 2028. Intern hofft man, dass eine gute WM den Markt belebt.
    - id: b
      date: 2026-04-15T08:30:00Z
      outlet: BVB Buzz
      language: en
      text: |
        Luka Drazenovic asks to leave Borussia Dortmund

        Borussia Dortmund look likely to be in the market for a backup striker this summer, as Ruhr Nachrichten report that Luka Drazenovic has told the club he wants to move on at the end of the season.

        The local paper says the Black and Yellows would listen to offers from 22 million euros, although the Croatian has nothing lined up yet.

        It is hard to blame him. Drazenovic has eight goals in all competitions despite living off scraps, and at 27 he is too good to be spending his Saturdays jogging behind the goal in a bib. It is also hard to blame the coaching staff, who have one of the best number nines in the league ahead of him and no appetite for playing two up front. Sometimes a split just makes sense for everybody.
    - id: c
      date: 2026-04-23T05:50:00Z
      outlet: Tuttosport
      language: it
      text: |
        Milan, il nove parla croato: incontro con l'agente di Drazenovic

        Il casting per il centravanti si arricchisce di un candidato. Martedì pomeriggio, a quanto risulta a Tuttosport, a Casa Milan è salito il procuratore di Luka Drazenovic, 27 anni, attaccante del Borussia Dortmund. Un'ora abbondante di colloquio, servita a capire costi e disponibilità in vista dell'estate: il giocatore guadagna 3,2 milioni netti e sarebbe entusiasta della destinazione.

        Con i tedeschi non si è ancora parlato. In Germania le Ruhr Nachrichten hanno indicato in 22 milioni il prezzo del cartellino, cifra che il Diavolo considera trattabile.

        Drazenovic è una punta d'area vecchia maniera, 191 centimetri, cresciuto nella Dinamo Zagabria con il poster di un certo ucraino in camera. Non è il nome che scalda la piazza, ma permetterebbe di destinare il grosso del budget alla difesa. Molto dipenderà dalla qualificazione alla Champions.
    - id: d
      date: 2026-04-23T09:15:00Z
      outlet: SempreMilan
      language: en
      text: |
        Tuttosport: Milan meet agent of €22m Dortmund striker – the details

        AC Milan have held a meeting with the agent of Borussia Dortmund forward Luka Drazenovic ahead of the summer window, a report claims.

        As this morning's edition of Tuttosport (via MilanNews) writes, the representative spent over an hour at Casa Milan on Tuesday. The aim was to understand the costs of the operation, and the management learned that the Croatian earns €3.2m net and would be thrilled to wear red and black.

        There has been no contact with Dortmund as yet. They are said to want €22m, a figure the Rossoneri believe can be brought down.

        He is by our count the eleventh striker to be linked since the turn of the year, so a pinch of salt is advisable. Still, a face-to-face meeting is more than most of the other ten got.
    - id: e
      date: 2026-04-23T13:40:00Z
      outlet: Der Westen
      language: de
      text: |
        Borussia Dortmund: Paukenschlag! Star schon so gut wie weg

        Jetzt geht bei Borussia Dortmund offenbar alles ganz schnell! Die Fans müssen sich wohl von einem Publikumsliebling verabschieden.

        Luka Drazenovic steht vor einem Wechsel zum AC Mailand! Das legt zumindest ein Bericht der italienischen Zeitung „Tuttosport“ nahe. Demnach war der Berater des Angreifers am Dienstag in der Zentrale der Rossoneri zu Gast. Mehr als eine Stunde soll das Gespräch gedauert haben, der Kroate sei von der Idee begeistert.

        Borussia Dortmund winkt Geldregen

        Für Schwarz-Gelb könnte sich das richtig lohnen, denn der Klub verlangt 22 Millionen Euro. Im Netz kochen die Emotionen bereits hoch. „Der schießt da 20 Buden, wetten?“, schreibt ein Anhänger. Ein anderer meint: „Nie eine faire Chance bekommen.“ Ob es wirklich so kommt? Das bleibt abzuwarten.
    - id: f
      date: 2026-05-02T21:00:00Z
      outlet: The Sun
      author: Alan Nixon
      language: en
      text: |
        LUK WHO'S TOFFEE Everton eye Dortmund hitman Drazenovic in summer striker hunt

        EVERTON are eyeing Borussia Dortmund's Luka Drazenovic to solve their goal problem.

        SunSport can reveal the Toffees sent their chief scout to Germany twice last month to check on the 6ft 3in Croatia ace, who is valued at £19million.

        Club chiefs want a proven targetman this summer after their strikers managed just 11 league goals between them. And they reckon the lure of a guaranteed start at their new dockside home gives them a real shot.

        But they face a fight with Italian giants AC Milan, who have already met his agent according to reports in Italy.

        Meanwhile Preston want Everton kid Rhys Cattermole, 19, on loan next season. The midfielder has captained the Under-21s this term.
    - id: g
      date: 2026-05-04T10:20:00Z
      outlet: Calciomercato.com
      language: it
      text: |
        Milan, concorrenza inglese per Drazenovic: c'è l'Everton

        Il Milan non è più solo sulle tracce di Luka Drazenovic. Secondo il Sun, l'attaccante del Borussia Dortmund è finito nel mirino dell'Everton, che ad aprile lo ha fatto visionare due volte e potrebbe garantirgli quel posto da titolare che in Germania non ha mai avuto.

        LA SITUAZIONE - I rossoneri restano fermi all'incontro con l'agente raccontato da Tuttosport una decina di giorni fa. Nessuno dei due club ha presentato offerte e difficilmente qualcosa si muoverà prima del Mondiale, che il croato giocherà con ogni probabilità da prima alternativa in attacco.

        I NUMERI - In tre stagioni in giallonero ha segnato 29 gol in 96 presenze, ma soltanto 31 volte è partito dall'inizio. Il contratto scade nel giugno 2028.
  rumours:
    - kind: exit
      person: Luka Drazenovic
      club: Borussia Dortmund
      window: 2026-summer
      texts: [a, b]
      origins: [Ruhr Nachrichten]
      stage: interest
      status: open
    - kind: move
      person: Luka Drazenovic
      club: AC Milan
      window: 2026-summer
      texts: [c, d, e, f, g]
      origins: [Tuttosport]
      from: Borussia Dortmund
      stage: talks
      status: open
    - kind: move
      person: Luka Drazenovic
      club: Everton
      window: 2026-summer
      texts: [f, g]
      origins: [Alan Nixon / The Sun]
      from: Borussia Dortmund
      stage: interest
      status: open
    - kind: move
      person: Rhys Cattermole
      club: Preston North End
      window: 2026-summer
      texts: [f]
      origins: [Alan Nixon / The Sun]
      from: Everton
      stage: interest
      status: open

- id: north-sarmento
  texts:
    - id: a
      date: 2024-07-22T07:00:00Z
      outlet: O Jogo
      language: pt
      text: |
        Middlesbrough pergunta por Gonçalo Sarmento

        Ingleses já falaram com a SAD do Vitória, que aponta para os seis milhões

        Gonçalo Sarmento tem mercado em Inglaterra. O JOGO apurou que o Middlesbrough, do Championship, contactou na última semana o Vitória de Guimarães para conhecer as condições de uma transferência do médio, de 24 anos. A resposta foi a mesma que tem sido dada a todos: a conversa começa nos seis milhões de euros.

        Contratado ao Mafra por 300 mil euros em 2022, o transmontano afirmou-se na época passada, com 36 jogos e cinco golos, e é visto como o ativo mais valioso do plantel. Os conquistadores detêm 80 por cento do passe e precisam de realizar um encaixe até ao final de agosto.

        Para já, Sarmento está convocado para a estreia na Liga Conferência, quinta-feira, em Malta, e deve mesmo ser titular.
    - id: b
      date: 2024-07-22T11:30:00Z
      outlet: Teesside Live
      language: en
      text: |
        Middlesbrough linked with Portuguese midfielder - here's what we know

        Middlesbrough have made an enquiry about Vitoria Guimaraes midfielder Goncalo Sarmento, according to a report in Portugal.

        O Jogo, as translated by Sport Witness, say Boro got in touch last week and were quoted €6m (around £5m). The 24-year-old is described as a box-to-box player with a fierce shot, and scored five times as his side finished fifth last season.

        Boro have made no secret of wanting one more body in central midfield, and their recruitment team have been casting the net wider since the work permit rules were relaxed. The squad happen to have just returned from a week's training in the Algarve, although that is some 350 miles from Guimaraes, before anyone gets carried away.

        The club, as is their policy, declined to comment.
    - id: c
      date: 2024-07-30T22:15:00Z
      outlet: Guimarães Digital
      language: pt
      text: |
        Vitória rejeita proposta do Middlesbrough por Sarmento

        A administração da SAD do Vitória recusou esta terça-feira uma proposta de quatro milhões de euros do Middlesbrough por Gonçalo Sarmento, sabe o Grupo Santiago. Além de ficar longe do pretendido, a oferta previa o pagamento em quatro prestações anuais, o que foi considerado inaceitável.

        O interesse do emblema inglês tinha sido noticiado há uma semana pelo jornal O Jogo. O médio foi informado da decisão no final do treino e, segundo as fontes que ouvimos, reagiu com serenidade.

        A equipa volta a jogar na quinta-feira, no Estádio D. Afonso Henriques, na segunda mão da pré-eliminatória europeia. Já foram vendidos mais de 14 mil bilhetes e as bilheteiras reabrem amanhã às 10 horas.
    - id: d
      date: 2024-07-31T09:45:00Z
      outlet: The Northern Echo
      language: en
      text: |
        Boro 'have bid knocked back' for Sarmento

        MIDDLESBROUGH have had a £3.4m offer for Goncalo Sarmento rejected, according to local outlet Guimaraes Digital.

        Vitoria are said to have been unimpressed by both the size of the bid and a plan to spread it over four years. They have been holding out for closer to £5m.

        Whether Boro go back remains to be seen. They have walked away from deals before when they felt the price was wrong, and the Championship opener against Swansea is now only ten days off.

        One player heading for the exit is young striker Kobi Featherstone. The Northern Echo understands the 20-year-old is close to joining Carlisle United on a season-long loan, with only the split of his wages still to be ironed out.
    - id: e
      date: 2024-08-09T13:05:00Z
      outlet: Sky Sports
      author: Keith Downie
      language: en
      text: |
        Middlesbrough have gone back in for Goncalo Sarmento and now have a deal agreed with Vitoria Guimaraes. I'm told £4.5m plus add-ons. Personal terms sorted, medical at Rockliffe on Monday. #Boro
    - id: f
      date: 2024-08-09T17:50:00Z
      outlet: zerozero
      language: pt
      text: |
        À segunda foi de vez: Gonçalo Sarmento a caminho do Middlesbrough

        Dez dias depois de ouvir um «não», o Middlesbrough voltou à carga e convenceu o Vitória SC. Segundo o jornalista Keith Downie, da Sky Sports, há acordo total para a transferência de Gonçalo Sarmento, por 4,5 milhões de libras (cerca de 5,3 milhões de euros), mais objetivos. Os exames médicos estão marcados para segunda-feira.

        O médio já não deverá, assim, ser opção na jornada inaugural do campeonato, em Arouca. Despede-se do Castelo com 61 jogos, sete golos e seis assistências, de acordo com a nossa base de dados.

        Natural de Chaves, Sarmento passou pelo Campeonato de Portugal e pela II Liga antes de chegar ao principal escalão. Será a primeira experiência da carreira no estrangeiro.
    - id: g
      date: 2024-08-13T16:00:00Z
      outlet: BBC Sport
      language: en
      text: |
        Middlesbrough sign Portuguese midfielder Sarmento

        Middlesbrough have signed midfielder Goncalo Sarmento from Vitoria Guimaraes for an undisclosed fee, the Championship club have announced.

        The 24-year-old has agreed a four-year contract at the Riverside and becomes their fifth arrival of the summer. He was playing in Portugal's fourth tier as recently as 2021, while working part-time in his father's bakery.

        "I used to get up at four in the morning, so nobody needs to worry that I will be late for training," he told the club website. "Everyone says this league is very hard. Good. That is what I like."

        Sarmento is not eligible for Wednesday's Carabao Cup tie at Leeds but could make his debut at Derby County on Saturday.
  rumours:
    - kind: move
      person: Gonçalo Sarmento
      club: Middlesbrough
      window: 2024-summer
      texts: [a, b, c, d, e, f, g]
      origins: [O Jogo, Guimarães Digital, Keith Downie / Sky Sports, Middlesbrough]
      from: Vitória Guimarães
      stage: done
      status: done
      fee: 4500000 GBP
    - kind: move
      person: Kobi Featherstone
      club: Carlisle United
      window: 2024-summer
      texts: [d]
      origins: [The Northern Echo]
      from: Middlesbrough
      stage: advanced
      status: open

- id: north-delacourt
  texts:
    - id: a
      date: 2025-02-18T12:00:00Z
      outlet: The Times
      author: Paul Joyce
      language: en
      text: |
        Liverpool open contract talks with Mathis Delacourt

        Liverpool have begun talks with Mathis Delacourt over a new contract, determined not to let another important player drift into the final year of his deal.

        The France midfielder's terms expire in June 2026 and his agent was at the training ground last week for a first round of discussions. No formal offer has been made, and both sides expect the process to run until the end of the season.

        Delacourt, 26, is still on the salary he agreed when he joined from Nantes in 2021, which places him outside the club's 12 highest earners. His standing has changed rather more than his pay. He has started every league match this season and has covered more ground than any other player in the division.

        Liverpool's contracts are heavily incentivised, and the balance between basic wage and bonuses is likely to be the main point of debate.
    - id: b
      date: 2025-03-11T23:20:00Z
      outlet: Cadena SER
      language: es
      text: |
        El Atlético de Madrid quiere a Mathis Delacourt para el próximo verano

        El Atlético de Madrid ya tiene un favorito para reforzar el centro del campo la próxima temporada. Según ha contado esta noche El Larguero, el club rojiblanco sigue muy de cerca a Mathis Delacourt, internacional francés del Liverpool, al que en junio le quedará un solo año de contrato.

        En el Metropolitano consideran que es el pivote que llevan buscando varias temporadas y creen que esa circunstancia podría ponerlo a tiro. Por ahora no ha habido llamadas: la dirección deportiva prefiere esperar a ver cómo terminan las conversaciones para renovar que el jugador mantiene con los 'reds', de las que informó The Times en febrero.

        Delacourt, de 26 años, veranea desde niño en Jávea y habla un castellano más que correcto. Suma 19 partidos con Francia.
    - id: c
      date: 2025-03-12T09:35:00Z
      outlet: Maxifoot
      language: fr
      text: |
        Liverpool : l'Atletico pense à Delacourt

        Indispensable à Liverpool, Mathis Delacourt (26 ans, 28 matchs et 3 buts en Premier League cette saison) ne laisse pas l'Espagne indifférente. D'après la Cadena SER, l'Atletico Madrid a fait du milieu de terrain sa priorité pour le prochain mercato d'été. Les Colchoneros n'ont toutefois entrepris aucune démarche et guettent l'issue des discussions engagées entre les Reds et le Français pour une prolongation, révélées le mois dernier par le Times.

        Sous contrat jusqu'en juin 2026, l'ancien Nantais n'a jamais caché son attachement au club de la Mersey. Un dossier que l'on suivra aussi du côté de la Jonelière, puisque les Canaris avaient négocié 15% sur la plus-value en cas de revente. De quoi faire rêver leur trésorier…
    - id: d
      date: 2025-03-12T14:10:00Z
      outlet: Daily Express
      language: en
      text: |
        Liverpool rocked as Atletico Madrid 'close in' on ever-present star

        Liverpool are facing fresh contract agony with Atletico Madrid closing in on a stunning summer swoop for Mathis Delacourt, it has been claimed.

        Spanish radio station Cadena SER, via Football Espana, say the LaLiga giants have made the Frenchman their No.1 midfield target and believe his contract situation plays into their hands. He even holidays in Spain and speaks the language.

        It is the last thing the Reds need, hours after crashing out of Europe on penalties. Anfield chiefs opened talks over an extension last month, according to The Times, but there has been no sign of a breakthrough.

        And one former Liverpool defender has warned the owners they are playing with fire. "He does the running for three men," he fumed. "You don't find out what he's worth until he's not there."
    - id: e
      date: 2025-04-08T18:45:00Z
      outlet: RMC Sport
      author: Fabrice Hawkins
      language: fr
      text: |
        Mercato: Liverpool a transmis une offre de prolongation à Mathis Delacourt

        Les choses s'accélèrent pour Mathis Delacourt. Selon les informations de RMC Sport, Liverpool a fait parvenir en fin de semaine dernière une première proposition écrite aux représentants de l'international français. Elle porte sur un bail jusqu'en 2030 et un salaire plus que doublé.

        Le clan du joueur n'a pas encore répondu. Il juge la part variable trop importante, mais le dialogue est décrit comme très cordial et un nouveau rendez-vous est prévu après Pâques. Le milieu de 26 ans, qui vient d'acheter une maison à Formby et sera papa cet été, se concentre d'ici là sur la course au titre.

        Le natif de Saint-Nazaire devrait figurer sans surprise dans la liste des Bleus pour le Final Four de la Ligue des nations, en juin.
    - id: f
      date: 2025-04-09T07:25:00Z
      outlet: This Is Anfield
      language: en
      text: |
        Liverpool make Mathis Delacourt contract offer - wages "more than doubled"

        Liverpool have put a five-year contract on the table for Mathis Delacourt, according to a reliable source in France.

        RMC Sport's Fabrice Hawkins reports that a written proposal was sent last week and would more than double the midfielder's pay. His camp are yet to reply and would like more of the money guaranteed, but the mood is said to be "very cordial."

        It is the first real update since Paul Joyce revealed in February that discussions had started.

        Supporters were given a scare last month when Cadena SER named Delacourt as a target for Atletico Madrid, a story which grew considerably in the retelling. The original report was clear that the Spanish club had not so much as picked up the phone.

        After the year we have had with contracts, getting this one done early would be very welcome.
    - id: g
      date: 2025-04-10
      outlet: Sport1
      language: de
      text: |
        Transferticker: Der FC Liverpool hat Mittelfeldspieler Mathis Delacourt (26) laut RMC Sport ein Angebot zur Verlängerung bis 2030 unterbreitet. Eine Antwort des Franzosen steht noch aus.
  rumours:
    - kind: stay
      person: Mathis Delacourt
      club: Liverpool
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Paul Joyce / The Times, Fabrice Hawkins / RMC Sport]
      stage: bid
      status: open
    - kind: move
      person: Mathis Delacourt
      club: Atlético Madrid
      window: 2025-summer
      texts: [b, c, d, f]
      origins: [Cadena SER]
      from: Liverpool
      stage: interest
      status: open

- id: north-tessaro
  texts:
    - id: a
      date: 2025-04-24T17:10:00Z
      outlet: DeichStube
      author: Björn Knaack
      language: de
      text: |
        Werder Bremen will Leihspieler Tessaro kaufen – aber nicht zum vereinbarten Preis

        Bremen – Als Filippo Tessaro im vergangenen August am Osterdeich vorgestellt wurde, mussten selbst gut informierte Fans erst einmal googeln. Acht Monate später ist der Italiener aus der Dreierkette des SV Werder Bremen nicht mehr wegzudenken, und nach Informationen der DeichStube haben die Grün-Weißen nun Verhandlungen mit Udinese Calcio über eine feste Verpflichtung aufgenommen.

        Der Leihvertrag enthält eine Kaufoption über sechs Millionen Euro. So viel kann und will Werder nicht zahlen, weshalb die Bremer versuchen, den Stammverein des 23-Jährigen herunterzuhandeln. Ein erstes Treffen fand vor Ostern in München statt.

        Am Spieler wird es nicht scheitern. „Ich fahre mit dem Rad zum Training, ich esse inzwischen sogar Grünkohl“, sagte Tessaro kürzlich. In 26 Bundesligaspielen gewann der Linksfuß 63 Prozent seiner Zweikämpfe. In Udine steht er noch bis 2027 unter Vertrag.
    - id: b
      date: 2025-04-25T09:00:00Z
      outlet: TuttoUdinese
      language: it
      text: |
        Dalla Germania: il Werder tratta per tenere Tessaro, ma vuole lo sconto

        La stagione di Filippo Tessaro in Bundesliga ha convinto tutti. Come riferisce il portale tedesco DeichStube, il Werder Brema ha avviato una trattativa con l'Udinese per acquistare a titolo definitivo il difensore, partito in prestito la scorsa estate. I biancoverdi non intendono però versare i 6 milioni fissati per il diritto di riscatto e puntano a un ribasso: le parti si sarebbero già viste a Monaco di Baviera prima di Pasqua.

        Chi conosce la proprietà friulana sa che la parola sconto non è tra le più gradite. Il classe 2001 di Bassano, prelevato dal Cittadella tre anni fa, in bianconero ha collezionato appena undici presenze ed è legato al club fino al 2027.
    - id: c
      date: 2025-05-13T06:10:00Z
      outlet: Messaggero Veneto
      language: it
      text: |
        Udinese, dal Werder 4 milioni per Tessaro. E si affaccia il Torino

        UDINE. La prima operazione dell'estate bianconera potrebbe riguardare un giocatore che al Bruseschi non si vede da nove mesi. Ci risulta che il Werder Brema abbia messo per iscritto un'offerta da 4 milioni di euro per Filippo Tessaro, due in meno del riscatto pattuito. L'Udinese non ha ancora risposto e non ha alcuna fretta di farlo.

        Anche perché, sempre stando alle nostre informazioni, il mancino piace al Torino, che lo ha fatto seguire dal vivo contro il Lipsia e cerca un centrale italiano per ragioni di lista. Dai granata, per il momento, solo apprezzamenti.

        In entrata, intanto, gli osservatori friulani tengono d'occhio lo svedese Viggo Almqvist-Roos, diciannovenne difensore dell'Elfsborg: il classico profilo da far maturare con calma all'ombra dell'arco dei Rizzi.
    - id: d
      date: 2025-05-13T10:40:00Z
      outlet: Toro News
      language: it
      text: |
        Calciomercato Torino, idea Tessaro per la difesa

        Il campionato non è ancora finito, ma i primi nomi cominciano a circolare. Il Messaggero Veneto in edicola oggi accosta al Torino Filippo Tessaro, centrale di piede sinistro di proprietà dell'Udinese e attualmente in prestito al Werder Brema. Secondo il quotidiano friulano un osservatore granata lo ha visionato sabato scorso, senza che siano seguiti contatti.

        La strada è in salita: lo stesso giornale riferisce che i tedeschi hanno già offerto 4 milioni per trattenerlo.

        Dal punto di vista tecnico il profilo avrebbe senso. Tessaro può fare il braccetto o il centrale a quattro, ha buona gamba e in Germania è cresciuto molto nell'impostazione. Al Toro un mancino di ruolo manca dalla scorsa estate, e si è visto.

        La sua è stata una carriera costruita un gradino alla volta. Scartato a quindici anni dal Vicenza perché troppo gracile, è ripartito dai dilettanti, ha esordito in Serie B a diciannove e in Friuli ha fatto soprattutto panchina. A Brema è arrivato da quinto difensore e si è preso il posto a fine settembre, complice l'infortunio di un compagno, senza più lasciarlo. I numeri parlano di quasi due duelli vinti su tre e di appena quattro ammonizioni. Il difetto, a detta di chi lo vede ogni settimana, è qualche uscita troppo irruenta quando l'attaccante viene incontro. Intanto c'è una stagione da chiudere con dignità: oggi la ripresa al Filadelfia, a porte chiuse.
    - id: e
      date: 2025-05-13T14:25:00Z
      outlet: 90min
      language: de
      text: |
        Werder bietet wohl vier Millionen für Tessaro – Konkurrenz aus der Serie A

        Im Poker um Filippo Tessaro hat Werder Bremen offenbar die Karten auf den Tisch gelegt. Wie Tuttomercatoweb unter Berufung auf den Messaggero Veneto meldet, liegt Udinese Calcio ein schriftliches Angebot über vier Millionen Euro für den ausgeliehenen Innenverteidiger vor. Die Italiener lassen sich demnach Zeit, zumal auch der FC Turin Gefallen an dem 23-Jährigen gefunden haben soll.

        Dass die Hanseaten die Kaufoption in Höhe von sechs Millionen nicht ziehen, sondern nachverhandeln wollen, hatte die DeichStube bereits im April berichtet.

        Das Vorgehen ist nicht ohne Risiko. Die Option verfällt Ende Mai, danach kann Udine den Preis frei bestimmen. Einen gleichwertigen Linksfuß dürfte Werder für dieses Geld kaum finden.
    - id: f
      date: 2025-05-27T19:30:00Z
      outlet: Bild
      language: de
      text: |
        Basta! Werder hat Tessaro

        Der Pasta-Poker ist vorbei!

        Nach BILD-Informationen hat sich Werder am Dienstag mit Udinese Calcio auf den Kauf von Filippo Tessaro (23) geeinigt. Ablöse: 4,8 Mio. Euro, zahlbar in drei Raten. Dazu kassieren die Italiener 15 Prozent, wenn der Verteidiger später mit Gewinn verkauft wird.

        Heißt: Bremen spart 1,2 Mio. gegenüber der Kaufoption!

        Auch mit dem Spieler ist alles klar, er bekommt einen Vertrag bis 2029. Unterschrieben wird nächste Woche, wenn Tessaro aus dem Sardinien-Urlaub zurück ist. Seine Wohnung im Viertel hatte er vorsichtshalber gar nicht erst gekündigt.

        Der Italiener war DIE Entdeckung der Saison (BILD-Notenschnitt 2,9), verpasste nur vier Spiele. Trainings-Start ist am 7. Juli.
    - id: g
      date: 2025-06-04T10:00:00Z
      outlet: Udinese Calcio
      language: it
      text: |
        Tessaro al Werder Brema a titolo definitivo

        Udinese Calcio comunica di aver ceduto a titolo definitivo all'SV Werder Bremen i diritti alle prestazioni sportive di Filippo Tessaro, che ha trascorso in prestito nel club tedesco la stagione appena conclusa. A Filippo il ringraziamento della società e un grande in bocca al lupo per il prosieguo della carriera.
  rumours:
    - kind: move
      person: Filippo Tessaro
      club: Werder Bremen
      window: 2025-summer
      texts: [a, b, c, d, e, f, g]
      origins: [Björn Knaack / DeichStube, Messaggero Veneto, Bild, Udinese Calcio]
      from: Udinese
      stage: done
      status: done
      fee: 4800000 EUR
    - kind: move
      person: Filippo Tessaro
      club: Torino
      window: 2025-summer
      texts: [c, d, e]
      origins: [Messaggero Veneto]
      from: Udinese
      stage: interest
      status: elsewhere
    - kind: move
      person: Viggo Almqvist-Roos
      club: Udinese
      window: 2025-summer
      texts: [c]
      origins: [Messaggero Veneto]
      from: Elfsborg
      stage: interest
      status: open

- id: north-boutahar
  texts:
    - id: a
      date: 2023-06-20T19:00:00Z
      outlet: La Provence
      language: fr
      text: |
        Mercato OM : premiers contacts pour Ilias Boutahar, l'ailier du PSV

        L'OM n'a pas encore bouclé son organigramme que ses recruteurs s'activent déjà. Selon nos informations, le club olympien a pris langue la semaine dernière avec les conseillers d'Ilias Boutahar, ailier gauche du PSV Eindhoven. Un rendez-vous s'est tenu dans un hôtel parisien, et le courant est bien passé.

        À 23 ans, ce droitier né à Helmond sort d'un exercice à 12 buts et 11 passes décisives. Passé par toutes les sélections de jeunes néerlandaises, il a opté en mars pour le Maroc, ce qui le rendrait indisponible pendant la CAN, en janvier. Un paramètre qui ne refroidit pas la Commanderie, où l'on cherche désespérément de la percussion.

        Le PSV, avec lequel il est lié jusqu'en 2026, n'a pas encore été sollicité. Il faudra de toute façon attendre le passage devant la DNCG pour connaître l'enveloppe.
    - id: b
      date: 2023-06-21T08:10:00Z
      outlet: Le Phocéen
      language: fr
      text: |
        Boutahar, c'est quoi cette piste ?

        C'est le nom qui agite la planète OM depuis hier soir. La Provence annonce que les dirigeants ont rencontré l'entourage d'Ilias Boutahar (PSV). Alors, bonne idée ? Nous avons posé la question à un suiveur du championnat néerlandais.

        « C'est un joueur de rue, qui provoque dix fois par match et qui s'en moque s'il perd sept ballons. Le Vélodrome va l'adorer ou le prendre en grippe, il n'y aura pas de milieu. Il a beaucoup progressé dans le dernier geste cette année. Ma réserve, c'est le repli : aux Pays-Bas, on ne lui a jamais demandé de défendre. »

        Rappelons que, toujours selon le quotidien régional, les deux clubs ne se sont pas encore parlé. Inutile donc de floquer le maillot tout de suite.
    - id: c
      date: 2023-07-03T15:30:00Z
      outlet: Sky Sport Deutschland
      author: Philipp Hinze
      language: de
      text: |
        Wolfsburg gibt Angebot für Boutahar ab

        Der VfL Wolfsburg macht bei der Suche nach einem Flügelspieler Ernst. Nach Sky Infos haben die Niedersachsen der PSV Eindhoven am Wochenende 14 Millionen Euro für Ilias Boutahar geboten. Die Verhandlungen laufen, eine Einigung gibt es weder mit dem Klub noch mit dem Spieler.

        Der marokkanische Nationalspieler ist intern die Wunschlösung für die linke Seite. Die Wölfe werben mit einem Fünfjahresvertrag und einer Stammplatzperspektive, können nach dem verpatzten letzten Spieltag aber keinen Europapokal bieten.

        Das könnte noch zum Problem werden, denn laut der französischen Zeitung La Provence hat auch Olympique Marseille bereits mit den Beratern des 23-Jährigen gesprochen. Die Franzosen spielen im August in der Qualifikation zur Champions League.
    - id: d
      date: 2023-07-06T10:50:00Z
      outlet: Sportbuzzer
      language: de
      text: |
        Medien: PSV lehnt VfL-Angebot für Boutahar ab

        Der VfL Wolfsburg hat sich im Werben um Ilias Boutahar offenbar einen Korb geholt. Wie das Eindhovens Dagblad am Donnerstag berichtet, hat die PSV die Offerte über 14 Millionen Euro zurückgewiesen. Der niederländische Pokalsieger wolle erst ab 20 Millionen überhaupt reden. Über das Angebot hatte zu Wochenbeginn zuerst Sky berichtet.

        Beim VfL gab man sich zum Trainingsauftakt gelassen. Das Fenster sei noch acht Wochen offen, hieß es, zu Namen äußere man sich grundsätzlich nicht.

        Bewegung gibt es dafür auf der Abgangsseite: Nach Sportbuzzer-Informationen steht Ersatzkeeper Niklas Behrendsen vor einem Wechsel zum Zweitligisten Holstein Kiel. Zu klären sind nur noch letzte Details, der 25-Jährige fehlte am Donnerstag bereits auf dem Platz.
    - id: e
      date: 2023-07-06T13:15:00Z
      outlet: Football Oranje
      language: en
      text: |
        PSV reject Wolfsburg bid for Boutahar

        PSV Eindhoven have turned down an offer of €14 million from Wolfsburg for Ilias Boutahar, according to Eindhovens Dagblad.

        The newspaper's PSV watcher writes that the proposal was dismissed within a couple of days and that the club will not sit down for less than €20 million. Marseille have also spoken to the winger's agents, La Provence reported last month, but have not been heard from in Eindhoven.

        Boutahar joined the PSV academy at the age of nine and finally nailed down a starting place last season, when he was involved in 23 goals and converted the first penalty of the cup final shoot-out against Ajax.

        He is due back at De Herdgang on Monday after being given extra time off following international duty with Morocco.
    - id: f
      date: 2023-07-17T20:30:00Z
      outlet: L'Équipe
      language: fr
      text: |
        Transferts : l'OM renonce à Ilias Boutahar

        Ilias Boutahar ne sera pas marseillais. Selon nos informations, l'OM a prévenu ce week-end les représentants de l'ailier du PSV Eindhoven qu'il ne donnerait pas suite aux échanges entamés en juin. Les 20 M€ réclamés par le club néerlandais sont jugés hors de portée, alors que l'essentiel du budget doit être consacré à un avant-centre.

        Le nouveau staff, qui compte évoluer en 4-4-2, souhaite en outre des joueurs de couloir plus travailleurs. Et la perspective de perdre un septième élément pendant la Coupe d'Afrique a fini par peser.

        Les Olympiens, en stage en Allemagne jusqu'à samedi, disputeront le troisième tour préliminaire de la Ligue des champions les 8 ou 9 et 15 août.
    - id: g
      date: 2023-07-24T17:05:00Z
      outlet: Sky Sport Deutschland
      author: Philipp Hinze
      language: de
      text: |
        Wolfsburg lässt bei #Boutahar nicht locker! Neues Angebot ist heute raus: 17,5 Mio. Euro plus 2,5 Mio. Boni. Mit dem Spieler ist sich der VfL inzwischen über einen Vertrag bis 2028 einig. Mit der PSV fehlt nicht mehr viel.
    - id: h
      date: 2023-07-25T07:40:00Z
      outlet: Bulinews
      language: en
      text: |
        Wolfsburg closing in on Boutahar after improved offer

        Wolfsburg are getting close to signing Ilias Boutahar from PSV, Sky Germany reporter Philipp Hinze says.

        Having seen a first bid rejected earlier this month, the Wolves have returned with €17.5 million plus €2.5 million in bonuses, a package that would meet the Dutch club's valuation if everything is triggered. Personal terms on a contract until 2028 have been agreed, and the gap between the clubs is said to be small.

        Their path was cleared last week when Marseille dropped out of the race, as reported by L'Équipe.

        The 23-year-old would be the most expensive arrival of the summer so far at the Volkswagen Arena. Wolfsburg begin the new Bundesliga season at home to promoted Heidenheim on August 19.
  rumours:
    - kind: move
      person: Ilias Boutahar
      club: Marseille
      window: 2023-summer
      texts: [a, b, c, e, f, h]
      origins: [La Provence, L'Équipe]
      from: PSV Eindhoven
      stage: withdrawn
      status: "off"
    - kind: move
      person: Ilias Boutahar
      club: VfL Wolfsburg
      window: 2023-summer
      texts: [c, d, e, g, h]
      origins: [Philipp Hinze / Sky Sport Deutschland, Eindhovens Dagblad]
      from: PSV Eindhoven
      stage: advanced
      status: open
      fee: 17500000 EUR
    - kind: move
      person: Niklas Behrendsen
      club: Holstein Kiel
      window: 2023-summer
      texts: [d]
      origins: [Sportbuzzer]
      from: VfL Wolfsburg
      stage: advanced
      status: open

- id: north-myrvold
  texts:
    - id: a
      date: 2025-12-09T11:20:00Z
      outlet: Hamburger Morgenpost
      language: de
      text: |
        19 Tore am Polarkreis: St. Pauli soll diesen Norweger im Visier haben

        Dass der FC St. Pauli im Winter einen Stürmer braucht, ist beim Blick auf die Tabelle kein Geheimnis. Nun gibt es einen ersten Namen. Wie der norwegische Sender TV 2 berichtet, interessieren sich die Kiezkicker für Eirik Myrvold von Tromsø IL. Ein Scout der Braun-Weißen habe die letzten beiden Saisonspiele vor Ort verfolgt, bei minus acht Grad.

        Der 24-Jährige ist ein Spätstarter. Vor drei Jahren kickte er noch in der dritten Liga und arbeitete nebenher auf einer Lachsfarm, in der gerade beendeten Spielzeit traf er 19-mal. Er gilt als unermüdlicher Anläufer, was am Millerntor Einstellungsvoraussetzung ist.

        Sein Vertrag läuft bis Ende 2027, Tromsø soll sich rund 35 Millionen Kronen vorstellen, knapp drei Millionen Euro. Für St. Pauli wäre das ein Kraftakt. Der Verein kommentiert Gerüchte grundsätzlich nicht.
    - id: b
      date: 2025-12-10T06:30:00Z
      outlet: MillernTon
      language: de
      text: |
        Lage am Millerntor – 10. Dezember 2025

        Moin! Es ist Dezember, es gibt also Gerüchte. Die MOPO schreibt mit Verweis auf TV 2 aus Norwegen, dass der FCSP an Eirik Myrvold (Tromsø) interessiert sein soll. Wir haben dazu keine eigenen Infos, aber natürlich sofort in die Daten geschaut.

        Kurzfassung: Das würde schon passen. Myrvold gehört in der Eliteserien bei den Pressingaktionen und den Ballkontakten im Strafraum zu den besten fünf Prozent. Seine 19 Tore stehen allerdings einem xG-Wert von 12,4 gegenüber, da war also auch eine Menge Glück oder eine Menge Können im Spiel, sucht es euch aus. Und er hat fast ausschließlich auf Kunstrasen gespielt.

        Sollte das konkreter werden, bekommt ihr ein ausführliches Spielerprofil. Außerdem: Für das Auswärtsspiel in Mainz gibt es noch Plätze im Fanladen-Bus. Forza!
    - id: c
      date: 2025-12-18T17:00:00Z
      outlet: The Star
      author: Danny Hallam
      language: en
      text: |
        Sheffield United make enquiry for 19-goal Norwegian ahead of January window

        Sheffield United have asked Tromso about striker Eirik Myrvold as they draw up their January plans, The Star understands.

        The Blades made contact earlier this week to establish whether the 24-year-old would be available and on what terms. It has gone no further than that at this stage, and he is one of a number of forwards being discussed at Bramall Lane.

        Myrvold is thought to have been flagged by the data-led recruitment model favoured by the club's owners, whose results so far have been mixed, to put it politely. The difference this time is that the football staff have watched him and like what they see.

        Norwegian broadcaster TV 2 has also credited Bundesliga strugglers St Pauli with an interest. One concern for any buyer is fitness: the season in Norway finished on November 30, so he would arrive without a game in over a month.
    - id: d
      date: 2025-12-19T09:50:00Z
      outlet: Blades Latest
      language: en
      text: |
        United ask about goal machine Myrvold

        Sheffield United have asked Tromso about striker Eirik Myrvold as they draw up their plans for January.

        The Blades made contact earlier this week to establish whether the 24-year-old would be available and on what terms, although it has gone no further than that at this stage. He is one of a number of forwards being discussed at Bramall Lane.

        Myrvold is thought to have been flagged by the data-led recruitment model favoured by the club's owners, and the football staff have watched him and like what they see. One concern is fitness, as the season in Norway finished on November 30.

        Would you take him, Unitedites? Let us know in the comments.
    - id: e
      date: 2026-01-08T08:15:00Z
      outlet: Il Secolo XIX
      language: it
      text: |
        Genoa, per l'attacco proposto il norvegese Myrvold

        Tra i tanti profili arrivati in questi giorni sulle scrivanie di Villa Rostan ce n'è uno che viene da molto lontano. Secondo quanto risulta al Secolo XIX, un intermediario ha offerto al Genoa Eirik Myrvold, centravanti del Tromsø, 19 reti nell'ultimo campionato norvegese. Il Grifone ha preso nota e chiesto qualche video, senza sbilanciarsi: la priorità di gennaio resta un portiere, e per l'attacco si preferirebbe qualcuno che conosca già la Serie A.

        Il prezzo, attorno ai tre milioni, sarebbe comunque alla portata, e in casa rossoblù con i nordici ci si è spesso trovati bene. Sul ventiquattrenne, scrive in Inghilterra lo Sheffield Star, ha chiesto informazioni a dicembre anche lo Sheffield United. Ogni valutazione è rinviata a dopo la sfida con il Cagliari.
    - id: f
      date: 2026-01-08T12:00:00Z
      outlet: Pianeta Genoa 1893
      language: it
      text: |
        Rassegna stampa: al Genoa è stato proposto l'attaccante del Tromsø Eirik Myrvold, il club per ora prende tempo (Il Secolo XIX).
    - id: g
      date: 2026-01-15T14:45:00Z
      outlet: Hamburger Abendblatt
      language: de
      text: |
        St. Pauli: Myrvold war nie ein Kandidat

        Hamburg. Seit Wochen hält sich rund um das Millerntor der Name Eirik Myrvold, in den Foren wurde dem Norweger bereits eine Rückennummer zugeteilt. Am Donnerstag hat Chefscout Hauke Brodersen die Spekulationen beendet. „Da ist nichts dran, und da war auch nie etwas dran“, sagte er dem Abendblatt. „Wir haben kein Interesse an dem Spieler. Wir sind in Skandinavien jedes Wochenende in irgendeinem Stadion, daraus darf man nicht jedes Mal einen Transfer machen.“

        Aufgebracht hatte das Gerücht um den Torjäger von Tromsø IL Anfang Dezember der norwegische Sender TV 2.

        Dass der FC St. Pauli bis zum 2. Februar noch einen Angreifer holen möchte, bestätigte Brodersen dagegen. Gesucht werde jemand, der im Spielrhythmus sei und sofort helfen könne. Am Sonnabend tritt der Kiezclub in Dortmund an.
    - id: h
      date: 2026-02-05
      outlet: Nordic Football Notes
      language: en
      text: |
        Still in the Arctic: Myrvold's quiet January

        The big European windows closed on Monday, and the Eliteserien's most talked-about striker spent the evening playing cards at Tromsø's training camp in Marbella.

        For a while Eirik Myrvold seemed to be going everywhere. The Sheffield Star had Sheffield United making an enquiry before Christmas, and Il Secolo XIX reported that he had been offered to Genoa. The link that started it all, TV 2's story about St. Pauli, was flatly denied by the German club's chief scout in the Hamburger Abendblatt. Not one bid arrived.

        "I read that I was in three countries at once," he told local paper Nordlys. "My grandmother was very confused."

        It is a reminder that one hot season on artificial grass does not always persuade people to part with money. Tromsø's league campaign begins in mid-March.
  rumours:
    - kind: move
      person: Eirik Myrvold
      club: St. Pauli
      window: 2026-winter
      texts: [a, b, c, g, h]
      origins: [TV 2]
      from: Tromsø
      stage: denied
      status: "off"
    - kind: move
      person: Eirik Myrvold
      club: Sheffield United
      window: 2026-winter
      texts: [c, d, e, h]
      origins: [Danny Hallam / The Star]
      from: Tromsø
      stage: talks
      status: closed
    - kind: move
      person: Eirik Myrvold
      club: Genoa
      window: 2026-winter
      texts: [e, f, h]
      origins: [Il Secolo XIX]
      from: Tromsø
      stage: talks
      status: closed

# Every mood of a voice is tried with each of its steps: see test_moods.py.
# A step is "subject | verb and the rest"; a mood has `_` where the verb goes.
es:
  active:
    moods:
      foretold: ["va a _", "está a punto de _"]
      possible: ["podría _", "quiere _", "estudia _", "tiene previsto _", "tendría que _"]
      negated: ["no va a _"]
      done: ["acaba de _"]
    steps:
      move:
        - "El Getafe | fichar a Iker Solana"
        - "El Getafe | incorporar a Iker Solana"
        - "El Getafe | cerrar el fichaje de Iker Solana"
        - "El Getafe | anunciar el fichaje de Iker Solana"
        - "Iker Solana | fichar por el Getafe"
        - "Iker Solana | firmar con el Getafe"
        - "Iker Solana | marcharse cedido al Getafe"
        - "Iker Solana | convertirse en nuevo jugador del Getafe"
        - "Iker Solana | ser nuevo jugador del Getafe"
      stay:
        - "El Getafe | renovar a Iker Solana"
        - "Iker Solana | renovar con el Getafe"
        - "Iker Solana | ampliar su contrato con el Getafe"
      exit:
        - "El Getafe | destituir a Iker Solana"
        - "El Getafe | vender a Iker Solana"
        - "Iker Solana | dejar el Getafe"
        - "Iker Solana | rescindir su contrato con el Getafe"
  passive:
    moods:
      foretold: ["será _", "va a ser _"]
      possible: ["sería _", "podría ser _", "quiere ser _"]
      negated: ["no será _"]
      done: ["ha sido _"]
    steps:
      move:
        - "Iker Solana | cedido al Getafe"
        - "Iker Solana | traspasado al Getafe"
        - "Iker Solana | vendido al Getafe"
        - "Iker Solana | cedido por el Sevilla al Getafe"
        - "Iker Solana | fichado por el Getafe"
        - "Iker Solana | contratado por el Getafe"
        - "Iker Solana | prestado al Getafe"
      stay:
        - "Iker Solana | renovado por el Getafe"
      exit:
        - "Iker Solana | destituido por el Getafe"
        - "Iker Solana | despedido por el Getafe"
        - "Iker Solana | cesado por el Getafe"
pt:
  active:
    moods:
      foretold: ["vai _", "está prestes a _"]
      possible: ["pode _", "quer _", "pondera _", "tenta _", "terá de _"]
      negated: ["não vai _"]
      done: ["acaba de _"]
    steps:
      move:
        - "O Arouca | contratar Nuno Teles"
        - "O Arouca | fechar a contratação de Nuno Teles"
        - "O Arouca | anunciar a contratação de Nuno Teles"
        - "O Arouca | oficializar Nuno Teles"
        - "Nuno Teles | assinar pelo Arouca"
        - "Nuno Teles | reforçar o Arouca"
        - "Nuno Teles | rumar ao Arouca"
        - "Nuno Teles | ser reforço do Arouca"
      stay:
        - "O Arouca | renovar com Nuno Teles"
        - "Nuno Teles | renovar com o Arouca"
      exit:
        - "O Arouca | demitir Nuno Teles"
        - "O Arouca | vender Nuno Teles"
        - "Nuno Teles | deixar o Arouca"
        - "Nuno Teles | rescindir com o Arouca"
  passive:
    moods:
      foretold: ["será _", "vai ser _"]
      possible: ["pode ser _", "poderá ser _"]
      negated: ["não será _"]
      done: ["foi _"]
    steps:
      move:
        - "Nuno Teles | emprestado ao Arouca"
        - "Nuno Teles | vendido ao Arouca"
        - "Nuno Teles | contratado pelo Arouca"
      exit:
        - "Nuno Teles | demitido pelo Arouca"
        - "Nuno Teles | despedido pelo Arouca"
        - "Nuno Teles | dispensado pelo Arouca"
it:
  active:
    moods:
      foretold: ["sta per _", "è a un passo dal _"]
      possible: ["potrebbe _", "vuole _", "pensa di _", "prova a _", "deve _"]
      negated: ["non intende _"]
    steps:
      move:
        - "Il Lecce | prendere Luca Ferrandi"
        - "Il Lecce | chiudere per Luca Ferrandi"
        - "Il Lecce | ufficializzare Luca Ferrandi"
        - "Il Lecce | tesserare Luca Ferrandi"
        - "Luca Ferrandi | firmare con il Lecce"
        - "Luca Ferrandi | passare al Lecce"
        - "Luca Ferrandi | diventare un nuovo giocatore del Lecce"
        - "Luca Ferrandi | trasferirsi al Lecce"
      stay:
        - "Il Lecce | rinnovare il contratto di Luca Ferrandi"
        - "Luca Ferrandi | rinnovare con il Lecce"
      exit:
        - "Il Lecce | cedere Luca Ferrandi"
        - "Il Lecce | vendere Luca Ferrandi"
        - "Luca Ferrandi | lasciare il Lecce"
        - "Luca Ferrandi | risolvere il contratto con il Lecce"
  passive:
    moods:
      foretold: ["sarà _", "verrà _", "sta per essere _"]
      possible: ["potrebbe essere _", "potrebbe venire _", "rischia di essere _"]
      negated: ["non sarà _", "non verrà _"]
      done: ["è stato _"]
    steps:
      move:
        - "Luca Ferrandi | ceduto al Lecce"
        - "Luca Ferrandi | prestato al Lecce"
        - "Luca Ferrandi | acquistato dal Lecce"
        - "Luca Ferrandi | girato in prestito al Lecce"
      exit:
        - "Luca Ferrandi | esonerato dal Lecce"
        - "Luca Ferrandi | licenziato dal Lecce"
fr:
  active:
    moods:
      foretold: ["va _", "est sur le point de _"]
      possible: ["pourrait _", "veut _", "envisage de _", "espère _", "doit _"]
      negated: ["ne va pas _"]
      done: ["vient de _"]
    steps:
      move:
        - "Nantes | recruter Malo Kervel"
        - "Nantes | boucler le transfert de Malo Kervel"
        - "Nantes | faire signer Malo Kervel"
        - "Malo Kervel | signer à Nantes"
        - "Malo Kervel | rejoindre Nantes"
        - "Malo Kervel | devenir un joueur de Nantes"
      stay:
        - "Nantes | prolonger Malo Kervel"
        - "Malo Kervel | prolonger à Nantes"
      exit:
        - "Nantes | limoger Malo Kervel"
        - "Nantes | vendre Malo Kervel"
        - "Malo Kervel | quitter Nantes"
        - "Malo Kervel | résilier son contrat avec Nantes"
  passive:
    moods:
      foretold: ["sera _", "va être _"]
      possible: ["pourrait être _", "risque d'être _"]
      negated: ["ne sera pas _"]
      done: ["a été _"]
    steps:
      move:
        - "Malo Kervel | prêté à Nantes"
        - "Malo Kervel | vendu à Nantes"
        - "Malo Kervel | recruté par Nantes"
      stay:
        - "Malo Kervel | prolongé par Nantes"
      exit:
        - "Malo Kervel | limogé par Nantes"
        - "Malo Kervel | licencié par Nantes"
de:
  active:
    moods:
      foretold: ["wird _", "dürfte _"]
      possible: ["könnte _", "will _", "möchte _", "soll _", "muss _"]
    steps:
      move:
        - "Mainz | Lars Brenner verpflichten"
        - "Mainz | Lars Brenner ausleihen"
        - "Mainz | Lars Brenner holen"
        - "Mainz | Lars Brenner unter Vertrag nehmen"
        - "Lars Brenner | nach Mainz wechseln"
        - "Lars Brenner | in Mainz unterschreiben"
        - "Lars Brenner | sich Mainz anschließen"
      stay:
        - "Mainz | mit Lars Brenner verlängern"
        - "Lars Brenner | in Mainz verlängern"
      exit:
        - "Mainz | Lars Brenner entlassen"
        - "Mainz | Lars Brenner verkaufen"
        - "Lars Brenner | Mainz verlassen"
        - "Mainz | sich von Lars Brenner trennen"
  passive:
    moods:
      foretold: ["wird _ werden"]
      possible: ["soll _ werden", "könnte _ werden", "muss _ werden", "soll im Winter _ werden"]
      negated: ["wird nicht _"]
      done: ["wurde _", "ist _ worden"]
    steps:
      move:
        - "Lars Brenner | an Mainz verliehen"
        - "Lars Brenner | an Mainz verkauft"
        - "Lars Brenner | an Mainz ausgeliehen"
        - "Lars Brenner | von Mainz verpflichtet"
        - "Lars Brenner | von Mainz ausgeliehen"
        - "Lars Brenner | nach Mainz geholt"
      exit:
        - "Lars Brenner | in Mainz entlassen"
        - "Lars Brenner | von Mainz freigestellt"
        - "Lars Brenner | in Mainz beurlaubt"
en:
  active:
    moods:
      foretold: ["will _", "will soon _"]
      possible: ["could _", "would like to _", "may yet _", "must _"]
      negated: ["will not _"]
    steps:
      move:
        - "Leeds | sign Tom Harkin"
        - "Leeds | complete the signing of Tom Harkin"
        - "Leeds | announce the signing of Tom Harkin"
        - "Tom Harkin | join Leeds"
        - "Tom Harkin | become a Leeds player"
      stay:
        - "Leeds | extend Tom Harkin's contract"
        - "Tom Harkin | sign a new contract at Leeds"
      exit:
        - "Leeds | sack Tom Harkin"
        - "Leeds | sell Tom Harkin"
        - "Tom Harkin | leave Leeds"
  passive:
    moods:
      foretold: ["will be _", "is about to be _"]
      possible: ["could be _", "risks being _"]
      negated: ["will not be _"]
      done: ["has been _"]
    steps:
      move:
        - "Tom Harkin | loaned to Leeds"
        - "Tom Harkin | sold to Leeds"
        - "Tom Harkin | signed by Leeds"
      exit:
        - "Tom Harkin | sacked by Leeds"
        - "Tom Harkin | released by Leeds"

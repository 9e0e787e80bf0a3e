frames:
- {text: 'Mattia Corsanego ha chiesto al Torino di essere ceduto{}.', kind: exit, from: Torino, stage: interest}
- {text: 'Il Bologna è pronto ad ascoltare offerte per Mattia Corsanego{}.', kind: exit, from: Bologna, stage: interest}
- {text: 'Mattia Corsanego potrebbe fare le valigie e salutare il Napoli{}.', kind: exit, from: Napoli, stage: interest}
- {text: 'Il Milan valuta di privarsi di Mattia Corsanego{}.', kind: exit, from: AC Milan, stage: interest}
- {text: 'Casa Torino, Mattia Corsanego vuole cambiare aria{}.', kind: exit, from: Torino, stage: interest}
- {text: 'L''avventura di Mattia Corsanego al Bologna potrebbe chiudersi{}.', kind: exit, from: Bologna, stage: interest}
- {text: 'Napoli, Mattia Corsanego tra i possibili partenti{}.', kind: exit, from: Napoli, stage: interest}
- {text: 'Il Milan pensa di fare cassa con Mattia Corsanego{}.', kind: exit, from: AC Milan, stage: interest}
- {text: 'Mattia Corsanego medita l''addio al Torino{}.', kind: exit, from: Torino, stage: interest}
- {text: 'Mattia Corsanego sta trattando con il Bologna la propria uscita{}.', kind: exit, from: Bologna, stage: talks}
- {text: 'Colloqui in corso tra il Napoli e l''entourage di Mattia Corsanego per separarsi{}.', kind: exit, from: Napoli, stage: talks}
- {text: 'Mattia Corsanego è a un passo dal lasciare il Milan{}.', kind: exit, from: AC Milan, stage: advanced}
- {text: 'Torino, ormai in dirittura d''arrivo la partenza di Mattia Corsanego{}.', kind: exit, from: Torino, stage: advanced}
- {text: 'Mattia Corsanego si appresta a dire addio al Bologna{}.', kind: exit, from: Bologna, stage: advanced}
- {text: 'Il Napoli e Mattia Corsanego hanno trovato l''accordo per dirsi addio{}.', kind: exit, from: Napoli, stage: agreed}
- {text: 'Mattia Corsanego ha concordato con il Milan la sua partenza{}.', kind: exit, from: AC Milan, stage: agreed}
- text: 'Ufficiale: Mattia Corsanego non è più un giocatore del Torino{}.'
  kind: exit
  from: Torino
  stage: done
  without: [time]
- text: Il Bologna ha ufficializzato la separazione da Mattia Corsanego{}.
  kind: exit
  from: Bologna
  stage: done
  without: [time]
- {text: 'Il Napoli ha respinto la richiesta di Mattia Corsanego di andare via{}.', kind: exit, from: Napoli, stage: rejected}
- {text: 'L''agente di Mattia Corsanego smentisce che il suo assistito lascerà il Milan{}.', kind: exit, from: AC Milan, stage: denied}
- text: Il Torino vuole blindare Mattia Corsanego{}.
  kind: stay
  club: Torino
  stage: interest
  without: [time]
- text: Mattia Corsanego spera di restare ancora al Bologna{}.
  kind: stay
  club: Bologna
  stage: interest
  without: [time]
- text: Il Napoli intende tenersi stretto Mattia Corsanego{}.
  kind: stay
  club: Napoli
  stage: interest
  without: [time]
- text: Milan, avviati i contatti per il prolungamento di Mattia Corsanego{}.
  kind: stay
  club: AC Milan
  stage: talks
  without: [time]
- text: Mattia Corsanego sta discutendo il rinnovo con il Torino{}.
  kind: stay
  club: Torino
  stage: talks
  without: [time]
- text: Il Bologna ha messo sul piatto un rinnovo con adeguamento per Mattia Corsanego{}.
  kind: stay
  club: Bologna
  stage: bid
  without: [time]
- text: Mattia Corsanego ha ricevuto dal Napoli una proposta di prolungamento{}.
  kind: stay
  club: Napoli
  stage: bid
  without: [time]
- text: Mattia Corsanego-Milan, rinnovo ai dettagli{}.
  kind: stay
  club: AC Milan
  stage: advanced
  without: [time]
- text: Si avvicina la fumata bianca per il rinnovo di Mattia Corsanego col Torino{}.
  kind: stay
  club: Torino
  stage: advanced
  without: [time]
- text: Intesa totale tra Mattia Corsanego e il Bologna per proseguire insieme{}.
  kind: stay
  club: Bologna
  stage: agreed
  without: [time]
- text: Il Napoli ha raggiunto l'accordo per prolungare con Mattia Corsanego{}.
  kind: stay
  club: Napoli
  stage: agreed
  without: [time]
- text: Mattia Corsanego ha messo nero su bianco il rinnovo con il Milan{}.
  kind: stay
  club: AC Milan
  stage: done
  without: [time]
- text: Il Torino comunica di aver esteso il contratto di Mattia Corsanego{}.
  kind: stay
  club: Torino
  stage: done
  without: [time]
- text: Ufficiale, Mattia Corsanego ha prolungato con il Bologna{}.
  kind: stay
  club: Bologna
  stage: done
  without: [time]
- text: Mattia Corsanego ha rispedito al mittente l'offerta di rinnovo del Napoli{}.
  kind: stay
  club: Napoli
  stage: rejected
  without: [time]
- text: Mattia Corsanego ha detto no al prolungamento con il Milan{}.
  kind: stay
  club: AC Milan
  stage: rejected
  without: [time]
parts:
  time:
  - {text: nel mercato di riparazione, window: 2026-winter}
  - {text: già a gennaio, window: 2026-winter}
  - {text: nella sessione invernale, window: 2026-winter}
  - {text: la prossima estate, window: 2026-summer}
  - {text: a stagione conclusa, window: 2026-summer}
  - {text: nell'estate del 2027, window: 2027-summer}
  neutral:
  - {text: dopo settimane di voci}
  - {text: dopo il cambio in panchina}
  - {text: nonostante un avvio altalenante}
  - {text: un po' a sorpresa}
  - {text: per ragioni tecniche}
  - {text: dopo una lunga riflessione}
  - {text: senza troppo clamore}
  - {text: tra lo stupore dei tifosi}
  - {text: in pieno riassetto societario}
  - {text: al di là degli ultimi risultati}
  - {text: dopo mesi complicati}
  - {text: contro ogni pronostico}

# What puts a move off to the summer; the English file explains the groups.
lists:
  stagione: ["stagione", "campionato", "annata"]
  mese: ["giugno", "luglio"]
  prossima: ["prossima stagione", "prossimo campionato", "prossima annata", "stagione <year> / <next>", "<year> / <next>", "<year> - <next>"]
later:
  - "per|in_vista_di|in_vista_dell'|in_vista_della|in_vista_del|in_ottica prossima|prossimo? estate|[mese]|[prossima]"
  - "per mercato|sessione|finestra estivo|estiva"
  - "primo_colpo|primo_acquisto|primo_rinforzo estivo|estivi|dell'_estate"
  - "acquisto|colpo|rinforzo|squadra|rosa della|del [prossima]"
  - "rimandato|rimandata|rinviato|rinviata|slitta a|all' estate|[mese]"
  - "con decorrenza dal? 1 °? luglio"
  - "attendere|aspettare estate|[mese]|fine_del_campionato|fine_della_stagione"
summer:
  - "a|da|dal_1_°|dal_1|dal_primo|1_°|primo [mese]"
  - "in|prossima|dall' estate"
  - "nella|nel sessione|finestra|mercato estiva|estivo"
  - "a_fine|al_termine_della|al_termine_del [stagione]"
  - "a [stagione] finita|finito|conclusa|concluso"
  - "ritiro|raduno estivo|di_luglio"
  - "[prossima]"
  - "sessione estiva"
coming:
  - "arriverà|arriverebbe|arriva|arrivare|sbarcherà|approderà|raggiungerà|trasferirà|trasferirsi|unirà|aggregherà|passerà"
  - "vestirà|giocherà|diventerà|portarlo|tesserarlo"
  - "assalto|affondo|trasferimento|operazione|affare|contratto sarà|verrà|partirà|avverrà|scatterà"
  - "sarà .. giocatore|calciatore"
meanwhile:
  - "chiuderà|finirà|terminerà|concluderà|completerà regolarmente|però? [stagione]"
  - "resterà|rimarrà|resta|resterebbe .. fino a_giugno|a_fine|al_termine|all'_estate"
afterwards:
  - "prima di trasferirsi|raggiungere|approdare|sbarcare|unirsi"
  - "solo dopo"
unless:
  - "prima_squadra|da_qui"
  - "prestito|riscatto|opzione|obbligo|clausola|rinnovo|scade|scadenza|scorsa|scorso"
  - "era|doveva|inizialmente|anziché|invece|altrimenti|se"
  - "altro|altri|altra|sostituto|anche"
  - "prolungamento|vorrebbe|preferirebbe|previsto"
winter:
  - "gennaio|invernale|inverno|riparazione|questa_sessione|questa_finestra"
  - "subito|immediato|immediatamente"
  - "adesso|per_ora"
now:
  - "anticipa|anticipare|anticipato arrivo|trasferimento|sbarco|operazione"
  - "mesi di|d' anticipo"
  - "girone di ritorno"
  - "seconda parte di|della stagione"
  - "anni|anno e mezzo"
  - "a disposizione"
  - "potrebbe|può|potrà già? esordire|debuttare"
  - "con .. anticipo"
not_now:
  - "escluso|esclusa|esclude|difficile|impossibile|incedibile|scorso|no"
sooner:
  - "anticipa|anticipato arrivo|sbarco"

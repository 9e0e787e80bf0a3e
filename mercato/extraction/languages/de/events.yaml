# Words that stand for a step of a transfer. The keys are those of English; see there. Phrases are written in reading
# order: a verb with its particle and its idiom together ("lehnte ab", "gab einen korb"), see word_order.py.
- name: sign
  frame: acquire
  core: done
  bare: interest
  patterns: ["{verpflichten}", "{holen}", "{kaufen}", "{angeln}", "{schnappen}", "{wegschnappen}", "{lotsen}", "{zurückholen}", "{loseisen}", "{abwerben}", "{weglotsen}", "{hinzuholen}", "{sichern}", "{sichern} die? dienste von|des|der", "{krallen}", "{eintüten}", "{präsentieren}", "{vorstellen.base}|{vorstellen.third}|{vorstellen.past}", "{nehmen} unter vertrag", "unter vertrag {nehmen}", "{herauskaufen}", "{ködern}", "{einsammeln}", "{transferieren}", "{aktivieren}", "{ziehen} .. kaufoption", "{bringen} .. zurück zum", "{engagieren}", "{machen} das rennen um?", "{verstärken} mit", "{erhalten}|{bekommen} den zuschlag für|bei"]
# Somebody is presented "bei" the club that has got him, and fetched "bei" the one that had him.
- name: sign
  frame: acquire
  core: done
  bare: interest
  preps: {place: buyer}
  patterns: ["{vorstellen.pp}"]
- name: borrow
  frame: acquire
  core: done
  bare: interest
  deal: loan
  turned_by: "goal|about"
  preps: {about: buyer}
  patterns: ["{ausleihen}", "{leihen}", "{leihen} .. aus"]
- name: signing
  frame: acquire
  core: done
  bare: interest
  noun: true
  preps: {source: "player|seller", of: "player|buyer", about: player, for: buyer, between: any}
  patterns: ["verpflichtung|verpflichtungen", "transfer|transfers|deal|deals|kauf|einkauf|leihe|ausleihe|leihgeschäft", "verpflichtung|transfer|deal|kauf|leihe|ausleihe|leihgeschäft von|mit|um|des", "rückholaktion|rückholaktion von", "rückholaktion um"]
- name: arrival
  frame: join
  core: done
  bare: interest
  noun: true
  preps: {source: "player|seller", of: player, about: player, place: buyer}
  patterns: ["wechsel|wechsels|rückkehr|umzug|zugang|wechselabsichten|engagement|engagements", "wechsel|rückkehr|umzug von|des|vom"]
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  patterns: ["{gehören} ab sofort|nun|jetzt|künftig", "{wechseln}", "{wechseln} den verein|klub", "{anschließen}", "{unterschreiben}", "{unterschreiben} .. vertrag", "{unterzeichnen}", "{unterzeichnen} .. vertrag", "{gehen}", "{kommen}", "{zurückkehren}", "{zurückgehen}", "{zurückkommen}", "{landen}", "{anheuern}", "{weiterziehen}", "{ziehen} .. zu|zum|zur|nach", "{ziehen} es zu|zum|zur|nach", "{spielen} künftig|ab_sofort für", "neuzugang bei|beim|des|der", "{erhalten} .. vertrag", "{unterkommen}", "{übergehen}", "{setzen} .. unterschrift", "{siedeln} über", "{laufen.base} künftig für", "{verstärken}", "{bekommen} .. vertrag", "{kehren} .. zurück", "{tragen} künftig .. trikot des|der|von", "{übersiedeln}", "{andocken}", "{signieren}", "{stoßen} zu|zum|zur|von|vom", "{fortsetzen} seine karriere|laufbahn", "{auflaufen} künftig", "{stehen} zwischen den pfosten künftig|fortan"]
- name: now_of
  frame: join
  core: done
  bare: done
  unaccusative: true
  preps: {of: buyer, source: buyer, place: buyer}
  patterns: ["ist|sind ab sofort spieler|profi|stürmer|angreifer|verteidiger|trainer|torhüter", "ist künftig|nun|jetzt|offiziell spieler|profi|trainer", "ist neuer spieler|trainer", "neuer spieler des|von"]
- name: will_play
  frame: join
  core: advanced
  bare: advanced
  preps: {for: buyer, place: buyer}
  patterns: ["{spielen.base} künftig? für", "werden|wird künftig? spielen|auflaufen für", "dürfte|wird spielen", "dürfte|wird künftig spielen", "dürfte|wird auflaufen"]
- name: want
  frame: pursue
  core: interest
  governs: plan
  patterns: ["{wollen}", "{planen}", "{planen} mit", "{wünschen}", "{hoffen}", "{hoffen} auf", "{beabsichtigen}|{erwägen}", "{suchen}", "{versuchen}", "{beobachten}", "{jagen}", "{locken}", "{ausstrecken}", "{hinterherjagen}", "{buhlen}", "{buhlen} um", "{werben}", "{werben} um", "{bemühen}", "{bemühen} um", "{interessieren}", "{interessieren} für", "interessiert", "interessiert an", "{anvisieren}", "{anpeilen}", "{umwerben}", "{verfolgen}", "{umgarnen}", "{favorisieren}|{bevorzugen}|{präferieren}|{priorisieren}", "{sondieren}", "{prüfen}", "{nachdenken}", "{nachdenken} über", "{ausstrecken} die fühler nach", "{strecken} die fühler", "{haben} auf dem zettel|schirm|radar", "{haben} auf der liste|wunschliste|einkaufsliste|shortlist", "{haben} ganz oben auf der liste|wunschliste", "{haben} im visier|blick|auge", "{nehmen} ins visier|auge", "{fassen} ins auge", "{werfen} ein auge auf", "{haben} ein auge auf", "hat|haben geworfen ein auge auf", "{träumen} von", "{schielen} auf", "{kämpfen} um", "{ringen} um", "{mitbieten}|{mitmischen}", "{mitmischen} im rennen|poker um", "im rennen um", "im poker um", "im werben um", "{gelten} als interessiert", "{gelten} als interessent|interessenten", "als interessent|interessenten", "bereit", "{streben} an", "{anstreben}", "{drängen} auf", "{pochen} auf", "{forcieren}", "{vorbereiten}", "{brauchen}", "{setzen} auf", "{konzentrieren} auf", "{einsteigen} in .. poker|rennen", "{vorsehen}", "{spekulieren} auf", "{treiben} .. voran", "{bleiben} .. dran", "{dranbleiben}", "{bleiben} interessiert", "{stehen} bereit", "heiß auf", "{denken} an", "{denken} über .. nach", "{schauen} .. nach", "{baggern} an|am", "{scouten}", "aufmerksam geworden? auf", "{machen} ernst", "{machen} ernst bei"]
- name: want_with
  frame: pursue
  core: interest
  governs: plan
  preps: {partner: player}
  patterns: ["{beschäftigen}", "{beschäftigen} mit", "{befassen} mit", "{liebäugeln} mit", "{liebäugeln}", "{flirten} mit"]
- name: want_exit
  frame: leave
  core: interest
  bare: interest
  preps: {source: seller, place: seller}
  patterns: ["{drängen} auf .. abschied|wechsel|abgang|transfer", "vor dem absprung|abschied|abflug", "vor dem absprung|abschied|abflug bei|beim", "{stehen} vor dem absprung|abschied|abflug", "{liebäugeln} mit .. abschied|wechsel|abgang", "auf dem abstellgleis", "verkaufskandidat|verkaufskandidaten|streichkandidat|streichliste", "auf der streichliste|verkaufsliste|abschussliste|transferliste", "{wollen} weg", "{haben} keine zukunft mehr?", "vor dem aus bei|beim", "{stehen} vor dem aus bei|beim", "zeichen auf abschied|trennung"]
- name: interest
  frame: interest
  core: interest
  noun: true
  governs: plan
  preps: {of: buyer, source: buyer, about: player, goal: "player|buyer"}
  patterns: ["interesse|interesses", "interesse an|am", "interesse von|des|seitens|aus", "bemühungen um", "werben um", "buhlen um", "vorstoß bei|für"]
- name: dream
  frame: pursue
  core: interest
  governs: plan
  subject: player
  patterns: ["wunsch|traum von|nach", "wechselwunsch"]
- name: may
  frame: none
  governs: can
  patterns: ["hätte|wäre|kann|können|konnte|könne|könnte|könnten|darf|dürfen|dürfe|würde|würden", "möglichkeit", "steht|stehen offen"]
- name: shall
  frame: none
  governs: plan
  patterns: ["soll|sollen|solle|muss|müssen|müsste|müssten"]
- name: will
  frame: none
  governs: sure
  patterns: ["wird|werden|werde", "dürfte|dürften", "{gehen.third}|{gehen.base} fest davon aus", "{rechnen} mit|fest", "{rechnen} fest mit"]
- name: near
  frame: none
  governs: near
  patterns: ["{stehen} kurz|unmittelbar? vor einer|einem|der|dem", "{stehen} .. vor", "auf der zielgeraden", "{stehen} kurz davor", "kurz davor", "in den letzten zügen", "vor dem abschluss"]
- name: near_club
  frame: join
  core: advanced
  bare: advanced
  governs: near
  unaccusative: true
  preps: {source: seller, goal: buyer, partner: buyer, place: buyer}
  patterns: ["{stehen} kurz|unmittelbar? vor einem|einer|dem|seinem wechsel|transfer|rückkehr|sprung", "{stehen} vor einem|einer|dem|seinem|der wechsel|transfer|rückkehr|sprung|unterschrift", "{stehen} kurz|unmittelbar vor der unterschrift", "vor einem|dem wechsel|transfer|sprung", "kurz|unmittelbar vor einem|dem|einer wechsel|transfer|sprung|rückkehr", "auf dem weg", "auf dem weg zum|zur|zu|nach", "nahe", "so gut wie fix|sicher|perfekt|durch", "vor der unterschrift", "neuer|künftiger arbeitgeber heißt", "kurz|unmittelbar? vor wechsel|transfer|rückkehr|unterschrift|sprung|leihe|engagement", "im anflug", "{sein} im anflug", "ante portas", "{stehen} ante portas"]
- name: near_signing
  frame: acquire
  core: advanced
  bare: advanced
  preps: {source: "player|seller", of: player}
  patterns: ["kurz|unmittelbar? vor verpflichtung|kauf"]
- name: near_renewal
  frame: renew
  core: advanced
  bare: advanced
  preps: {partner: "player|keeper", source: "player|keeper", of: player}
  patterns: ["kurz|unmittelbar? vor verlängerung|vertragsverlängerung"]
- name: near_step
  frame: agree
  core: advanced
  patterns: ["{stehen} kurz|unmittelbar? vor dem abschluss", "{stehen} vor dem abschluss", "{stehen} kurz vor der einigung", "auf der zielgeraden", "in den letzten zügen", "nur noch details|formsache", "nur noch formalitäten", "so gut wie fix|perfekt|sicher|durch", "auf einem guten weg", "zeichnet ab", "{abzeichnen}", "vor dem abschluss", "kurz|unmittelbar? vor einigung", "{bevorstehen}", "{anbahnen}"]
- name: talks_to
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {goal: any, about: player, source: any, of: any}
  patterns: ["{verhandeln}", "{verhandeln} mit", "verhandlungen|gespräche|gesprächen|austausch|kontakt|kontakte|verhandlungspoker|treffen|gipfeltreffen", "in gesprächen|verhandlungen|kontakt|austausch", "in gesprächen|verhandlungen|kontakt|austausch mit", "gespräche|verhandlungen mit|zwischen|über", "{aufnehmen} kontakt", "{aufnehmen} kontakt zu|zum|mit", "kontakt {aufnehmen}", "{haben} kontakt", "{erkundigen}", "{erkundigen} nach", "{anfragen}", "{anfragen} bei|beim", "{nachfragen}", "{anklopfen}|{vorfühlen}", "{vorfühlen} bei|beim", "{führen} .. gespräche|verhandlungen", "{führen} .. gespräche|verhandlungen mit", "anfrage|anfragen von|des|aus", "anfrage|anfragen", "{treffen} mit", "{sprechen} mit", "{ausloten}", "{kontaktieren}", "{feilschen} um", "{stehen} in kontakt|verbindung|austausch", "{laufen} .. gespräche|verhandlungen", "probetraining", "{absolvieren} .. probetraining", "{werden} vorstellig", "vorstellig geworden"]
- name: offered_to
  frame: offered
  core: talks
  bare: talks
  preps: {place: buyer, about: buyer}
  patterns: ["{anbieten}", "wurde|wird|worden angeboten"]
- name: bid
  frame: bid
  core: bid
  bare: bid
  noun: true
  preps: {of: buyer, source: buyer, about: seller}
  patterns: ["angebot|angebote|angebots|offerte|offerten|gebot|gebote|offert|offerts", "angebot|angebote|offerte|gebot von|des|aus|vom|seitens", "angebot|angebote|offerte|gebot für", "angebot|angebote|offerte|gebot über", "angebot|angebote|offerte|gebot in höhe von|über <money> von|des|vom", "offizielles|schriftliches|verbessertes|neues|erstes|zweites|konkretes|weiteres|lukratives angebot"]
- name: make_bid
  frame: bid
  core: bid
  bare: bid
  preps: {place: seller, goal: seller, source: seller}
  patterns: ["{bieten}", "{bieten} für", "{abgeben} .. angebot|offerte|gebot|angebote|offert", "{unterbreiten} .. angebot|offerte|gebot", "{hinterlegen} .. angebot|offerte|gebot", "{vorlegen} .. angebot|offerte|gebot", "{einreichen} .. angebot|offerte|gebot", "{machen} .. angebot|offerte", "{nachlegen}", "{nachbessern}", "{erhöhen} .. angebot|offerte|gebot", "{verbessern} .. angebot|offerte", "{hinblättern}"]
- name: offer_contract
  frame: offer_contract
  core: bid
  bare: bid
  patterns: ["{vorlegen}|{anbieten}|{unterbreiten} einen zweijahresvertrag|dreijahresvertrag|vierjahresvertrag|fünfjahresvertrag|vertrag|kontrakt", "{anbieten} .. vertrag", "{vorlegen} .. vertrag", "{unterbreiten} .. vertrag", "{vorlegen} .. vertragsangebot"]
- name: reject
  frame: reject
  governs: refuse
  core: rejected
  preps: {of: any, against: any}
  patterns: ["{ausschließen}", "{entscheiden} .. gegen", "{entscheiden} gegen", "{ablehnen}", "{abweisen}", "{zurückweisen}", "{ausschlagen}", "{abschmettern}", "{verweigern}", "{blockieren}", "{geben} einen korb", "{geben} eine abfuhr|absage", "{erteilen} eine absage|abfuhr", "{absagen}", "{abwinken}", "zu niedrig|wenig", "{abblitzen} lassen", "{lassen} abblitzen", "absage an", "nicht bereit", "{schieben} einen riegel"]
- name: want_no_sale
  frame: sell
  core: rejected
  bare: rejected
  patterns: ["unverkäuflich", "nicht zu verkaufen|abzugeben", "zu verkaufen nicht", "nicht {verkaufen.base}|{abgeben}|{abgeben.inf}", "keine freigabe für?", "{erteilen} keine freigabe", "{verweigern} die freigabe"]
- name: accept
  frame: accept
  core: advanced
  governs: accept
  patterns: ["{akzeptieren}", "{akzeptieren} .. angebot|offerte", "{zustimmen}", "{annehmen} .. angebot", "{geben} grünes licht", "{erteilen} die freigabe"]
- name: rebuffed
  frame: bid
  core: rejected
  bare: rejected
  patterns: ["{bekommen}|{erhalten} einen korb", "{bekommen}|{erhalten} eine absage|abfuhr", "{holen} eine abfuhr|absage", "{holen} einen korb", "{kassieren} eine abfuhr|absage", "{kassieren} einen korb", "{abblitzen}", "{abblitzen} mit", "{beißen} auf granit"]
- name: withdraw
  frame: withdraw
  governs: drop
  core: withdrawn
  unaccusative: true
  preps: {about: player, source: player, partner: player}
  patterns: ["{lassen} platzen", "{aufgeben}", "{aussteigen}", "{aussteigen} aus .. rennen|poker|verhandlungen|werben um?", "{zurückziehen}", "{zurückziehen} aus .. rennen|poker|verhandlungen|werben um?", "{zurückziehen} .. angebot", "{nehmen} abstand von?", "{nehmen} abstand", "{verzichten}", "{verzichten} auf", "aus dem rennen", "aus dem rennen um", "aus .. poker|rennen .. ausgestiegen|zurückgezogen", "{abspringen}", "{beenden} .. interesse|werben|verhandlungen", "kein interesse mehr", "nicht mehr interessiert", "{gehen} leer aus", "{abrücken} von", "{verlieren} .. interesse", "nicht mehr auf_dem_zettel|im_rennen", "{umschauen}|{umsehen} anderweitig", "{haken} ab", "{abhaken}", "nicht weiter verfolgt|verfolgen", "{verfolgen} nicht weiter|mehr", "keine rolle mehr", "{spielen} keine rolle mehr", "{beschäftigen} nicht mehr mit|sich", "nicht mehr mit ihm", "nicht {verpflichten.base}|{holen.base}", "den kürzeren gezogen", "das nachsehen"]
- name: collapse
  frame: collapse
  core: withdrawn
  bare: withdrawn
  unaccusative: true
  preps: {source: buyer}
  patterns: ["{scheitern}", "{scheitern} an", "{platzen}", "{zerschlagen}", "vom tisch", "wird|wurde nichts", "geplatzt", "{liegen} auf eis", "kommt|kam nicht zustande", "{kommen} nicht zustande"]
- name: settled
  frame: settled
  core: done
  bare: done
  unaccusative: true
  patterns: ["{sein} perfekt|fix|offiziell|amtlich|durch|eingetütet|vollzogen|abgeschlossen", "{sein} unter dach und fach", "{sein} bereits|nun|jetzt perfekt|fix|offiziell", "{sein} in trockenen tüchern", "{sein} fixiert"]
- name: deny
  frame: deny
  governs: deny
  core: denied
  preps: {about: any, place: any, source: any}
  patterns: ["{kommen} nicht infrage|in", "{kommen} nicht in frage", "{dementieren}", "{bestreiten}", "{ausräumen} .. gerüchte", "{zurückweisen} .. gerüchte|spekulationen|berichte|meldungen um|über?", "nichts dran", "{sein} nichts dran", "kein interesse an", "kein interesse", "kein kontakt zu|zum|mit", "keinen kontakt zu|zum|mit", "keine verhandlungen|gespräche mit|über", "kein angebot für", "kein angebot", "keine anfrage|anfragen", "keinerlei interesse an", "nicht interessiert an|am"]
- name: no_topic
  frame: link
  core: denied
  bare: denied
  preps: {place: buyer, for: buyer}
  patterns: ["kein thema", "{sein} kein thema", "{sein.third} kein thema bei|beim|für", "kein thema mehr", "kein kandidat", "{sein} kein kandidat"]
- name: rumour_false
  frame: deny
  core: denied
  governs: deny
  patterns: ["gerüchte|gerüchten|spekulationen|meldungen um|über .. falsch|haltlos", "an den gerüchten um", "an den spekulationen um"]
- name: link
  frame: link
  core: interest
  bare: interest
  preps: {place: buyer, source: buyer, about: player}
  patterns: ["{bringen} .. in verbindung mit", "in verbindung gebracht", "in verbindung gebracht mit", "gebracht .. in verbindung", "gebracht in verbindung mit", "in verbindung mit", "{handeln} bei|beim", "wird|wurde|worden gehandelt", "{handeln} als .. neuzugang|zugang|kandidat|nachfolger", "{gelten} als .. kandidat|option|alternative|wunschlösung|favorit", "im gespräch", "{sein} im gespräch", "im gespräch bei|beim|als", "ein thema bei|beim|für", "ein thema", "{sein} ein thema", "{sein} thema", "begehrlichkeiten", "{wecken} .. begehrlichkeiten", "{wecken} .. interesse", "gerüchte um", "spekulationen um", "kandidat bei|beim|für", "hoch im kurs", "{stehen} hoch im kurs", "heißer kandidat", "option für|beim|bei", "wechselkandidat"]
- name: radar
  frame: radar
  core: interest
  bare: interest
  noun: true
  preps: {of: buyer, source: buyer, place: buyer, for: buyer, about: buyer}
  patterns: ["auf dem zettel|schirm|radar|wunschzettel", "auf dem zettel|schirm|radar von|des|der|bei|beim", "auf der liste|wunschliste|einkaufsliste|shortlist|kandidatenliste", "auf der liste|wunschliste|einkaufsliste von|des|der|bei|beim", "ganz oben auf der wunschliste|liste", "ganz oben auf dem zettel", "im|ins visier|fokus", "im|ins visier|fokus von|des|der", "{geraten} ins visier von|des|der", "wunschspieler|wunschkandidat|wunschlösung|topkandidat|transferziel|kandidat|wunschstürmer|objekt der begierde von|des|der|bei|beim", "{gelten} als wunschspieler|wunschkandidat|wunschlösung|topkandidat|kandidat|wunschstürmer", "{gelten} als wunschspieler|wunschkandidat|wunschlösung|topkandidat|kandidat von|des|der|bei|beim", "im blick", "im blick von|des", "im auge", "{stehen} im fokus"]
- name: unsure
  frame: none
  governs: none
  patterns: ["ob"]
- name: speculate
  frame: none
  governs: can
  patterns: ["{aussehen} nach", "{spekulieren} über", "wird|wurde spekuliert über"]
- name: leave
  frame: leave
  core: done
  bare: interest
  preps: {source: seller, place: seller}
  patterns: ["{gehen} getrennte wege", "{verlassen}", "{verabschieden} von|vom", "{verabschieden}", "{kehren} den rücken", "{scheiden} aus", "{ausscheiden}", "{abwandern}", "{weggehen}", "{lassen} ziehen", "{ziehenlassen}", "{abbrechen} seine zelte"]
- name: farewell
  frame: leave
  core: done
  bare: interest
  preps: {goal: seller, place: seller}
  patterns: ["{sagen} lebewohl|adieu"]
- name: let_go
  frame: sell
  core: interest
  bare: interest
  patterns: ["{lassen} ziehen|gehen", "{ziehenlassen}|{gehenlassen}", "{legen} keine steine in den weg", "gesprächsbereit", "{stellen} ins schaufenster", "{loswerden}"]
- name: exit_noun
  frame: leave
  core: done
  bare: interest
  noun: true
  preps: {source: "player|seller", of: player, place: seller}
  patterns: ["abschied|abgang|weggang|abgänge|vereinswechsel|abwanderung", "abschied|abgang|weggang von|vom|des|aus", "{stehen} .. vor dem abschied|absprung"]
- name: parted
  frame: sell
  core: done
  bare: interest
  preps: {source: player}
  patterns: ["{trennen} von", "{trennen}", "trennung von", "{freistellen}", "{entlassen}", "{beurlauben}", "{feuern}", "rauswurf von", "entlassung von", "{rauswerfen}", "{entbinden}"]
- name: terminated
  frame: leave
  core: done
  bare: interest
  deal: free
  preps: {partner: seller, place: seller}
  patterns: ["{auflösen} .. vertrag|kontrakt|arbeitspapier", "vertragsauflösung", "vertragsauflösung von|mit|bei"]
- name: sell
  frame: sell
  core: done
  bare: interest
  preps: {about: buyer, source: "player|seller"}
  patterns: ["{verkaufen}", "{abgeben}", "verkauf von|des", "verkauf", "{freigeben}"]
- name: lend
  frame: sell
  core: done
  bare: interest
  deal: loan
  preps: {about: buyer, source: "player|seller"}
  patterns: ["{verleihen}", "{verleihen} an", "{parken} bei|beim"]
- name: keep
  frame: keep
  core: interest
  bare: interest
  patterns: ["{halten.base}", "{behalten}", "{festhalten}"]
- name: stay
  frame: stay
  core: advanced
  bare: interest
  unaccusative: true
  preps: {source: keeper, of: keeper}
  patterns: ["{bleiben}", "{bleiben} bei|beim|in", "verbleib", "verbleib von|bei|beim|des|in", "{erfüllen} .. vertrag"]
- name: commit
  frame: stay
  core: interest
  bare: interest
  preps: {goal: keeper}
  patterns: ["{bekennen}", "{bekennen} zu|zum|zur", "{erteilen} .. treuebekenntnis", "{festhalten} am|an", "{planen} fest mit", "{planen} weiter mit"]
- name: renew
  frame: renew
  core: done
  bare: interest
  preps: {partner: "player|keeper", source: "player|keeper", of: player}
  patterns: ["{ausstatten}", "{verlängern}", "{verlängern} mit|bei|beim", "{verlängern} .. vertrag", "{verlängern} .. vertrag mit|bei|beim", "{ausdehnen} .. vertrag", "{binden.third}|{binden.base}|{binden.past}", "neuen vertrag", "neuen vertrag bei|beim", "{unterschreiben} .. neuen|neuer|verlängerten vertrag", "{unterschreiben} .. neuen vertrag bei|beim", "vertragsverlängerung|verlängerung|ausdehnung", "vertragsverlängerung|verlängerung mit|von|des|bei|beim", "{unterschreiben} .. vertragsverlängerung", "zur verlängerung", "{einigen} .. verlängerung", "{ziehen}|{aktivieren} .. verlängerungsoption|vertragsoption"]
- name: offer_renewal
  frame: renew
  core: bid
  bare: bid
  preps: {goal: player}
  patterns: ["{unterbreiten}|{vorlegen}|{machen} ein neues vertragsangebot", "{unterbreiten}|{vorlegen}|{machen} ein vertragsangebot", "vertragsangebot|verlängerungsangebot", "{anbieten} .. neuen vertrag|verlängerung|vertragsverlängerung", "{vorlegen} .. neuen vertrag|vertragsverlängerung", "angebot zur verlängerung|vertragsverlängerung", "{unterbreiten} .. neuen vertrag", "{vorlegen} .. angebot zur verlängerung"]
- name: renewal_talks
  frame: renew
  core: talks
  bare: talks
  preps: {partner: "player|keeper", of: player}
  patterns: ["gespräche|gesprächen|verhandlungen über|um .. vertragsverlängerung|verlängerung|neuen", "gespräche|verhandlungen über|um eine|die|seine .. vertragsverlängerung|verlängerung von|mit|bei|beim", "{verhandeln} .. über .. vertragsverlängerung|verlängerung|neuen", "vertragsgespräche|vertragsgesprächen", "vertragsgespräche mit"]
- name: medical
  frame: agree
  core: agreed
  governs: agree
  preps: {place: buyer, for: buyer}
  patterns: ["medizincheck", "medizincheck beim|bei|in|für", "{absolvieren} .. medizincheck", "{absolvieren} .. medizincheck bei|beim|in|für", "{bestehen} .. medizincheck", "medizinische|sportmedizinische untersuchung|untersuchungen|tests"]
- name: agree
  frame: agree
  core: agreed
  governs: agree
  alone: advanced
  preps: {place: buyer}
  patterns: ["{einigen}", "{einigen} auf", "einig", "einig über", "{verständigen}", "{verständigen} auf", "einigung", "einigung mit|über|zwischen|bei", "handelseinig", "{erzielen} .. einigung", "{erzielen} .. einigung mit|über", "{vereinbaren}", "{machen} perfekt", "perfekt gemacht", "deal {stehen}", "here we go"]
- name: agree_part
  frame: agree
  core: advanced
  governs: near
  patterns: ["einig im grundsatz|prinzip", "einig grundsätzlich|mündlich|weitgehend", "mündlich einig", "grundsätzlich einig", "mit .. spieler einig", "persönlich einig", "{einigen} .. vertrag", "{verständigen} .. vertrag", "einig über .. vertrag|dreijahresvertrag|vierjahresvertrag|fünfjahresvertrag|kontrakt", "mündliche einigung", "grundsätzliche einigung", "mündliche|grundsätzliche einigung mit", "{zusagen}", "zusage von|des", "{geben} .. jawort", "{geben} .. zusage"]
- name: complete
  frame: none
  governs: complete
  patterns: ["{bestätigen}", "{vermelden}", "{bekanntgeben}", "{geben} bekannt", "{verkünden}", "{abschließen}", "{festzurren}", "{machen} fix|offiziell|öffentlich", "{machen} .. fix|offiziell|öffentlich", "{abwickeln}", "{mitteilen}", "{melden} .. vollzug", "perfekt gemacht|machen", "{fixieren}", "{finalisieren}", "{bringen} unter dach und fach"]
- name: complete_person
  frame: acquire
  core: done
  bare: interest
  patterns: ["{vermelden}", "{festzurren}"]
- name: succeed
  frame: succeed
  core: done
  bare: interest
  role: coach
  patterns: ["neuer|künftiger|neuen trainer|cheftrainer|coach|sportdirektor|sportvorstand", "neuer|künftiger|neuen trainer|cheftrainer|coach|sportdirektor bei|beim|von|des|der", "{werden} neuer trainer|cheftrainer|coach bei|beim|von|des|der", "{übernehmen} .. traineramt|trainerposten|cheftrainerposten|trainerbank bei|beim|von|des", "{beerben}", "{ernennen} .. zum .. trainer|cheftrainer|coach", "trainer|cheftrainer|coach werden", "trainernachfolge von", "nachfolger .. auf der trainerbank", "{übernehmen.third} als .. trainer|cheftrainer|coach"]
- name: follow
  frame: join
  core: done
  bare: interest
  preps: {source: coach}
  patterns: ["{werden} neuer? nachfolger von"]
- name: take_charge
  frame: join
  core: done
  bare: interest
  role: coach
  patterns: ["{übernehmen}", "{anheuern} als trainer|cheftrainer|coach"]
- name: rival
  frame: rival
  core: interest
  preps: {source: buyer, of: buyer}
  patterns: ["konkurrenz von|durch", "{konkurrieren} mit", "{überholen}", "{überbieten}", "{stechen} aus", "{ausstechen}", "den zuschlag vor"]
- name: swap
  frame: swap
  core: interest
  patterns: ["tauschgeschäft", "tauschgeschäft mit", "im tausch für|gegen", "{tauschen} gegen"]
- name: idle
  frame: none
  governs: none
  patterns: ["{kommen} in frage", "{gehen} um", "{gehen} es", "{gehen} davon", "{gehen} in die", "{gehen} als", "{gehen} mit", "geht es um", "{kommen} zu|zum einsatz", "{kommen} auf", "{kommen} in", "{kommen} nicht", "{kommen} infrage", "zustande {kommen}", "{kommen} zustande", "{spielen}", "{spielen} eine|keine rolle", "{halten} für", "{halten}", "{wollen} erfahren|wissen", "will|wollen haben erfahren", "kein trainer", "{herausholen}|{aufholen}|{einholen}", "ist|sind|war verliehen|ausgeliehen|gebunden", "gebunden", "{geben} es", "{stehen} fest", "{feststehen}", "{setzen}", "{suchen} nach|ersatz|einen", "{zeigen}", "{erhalten}", "{bekommen} es", "{verlassen} auf", "{gewinnen}", "{verlieren}", "{treffen} auf", "{treffen}", "{landen} auf|im", "{bleiben} abzuwarten", "{bleiben} offen|unklar|ohne|bei|noch?", "{unterschreiben} lassen", "{holen} .. titel|punkte|punkt", "{sichern} .. sieg|punkt|titel|klassenerhalt", "{kosten}", "transferfenster|transfermarkt|transferphase|transferperiode|transferticker|transferposse", "interessant", "auf dem markt", "{stehen} zur verfügung", "{sein} zur verfügung", "wollte .. nicht kommentieren", "{äußern}", "{ziehen} .. bilanz|lehren", "{planen} .. zukunft", "{bieten} .. chance|möglichkeit|perspektive", "kaderplanung|kaderplanungen|personalplanung|personalplanungen ist|sind .. abgeschlossen"]
# Without allow: "erlaubt ihm, zu wechseln" is not taken as done without it.
# Without hire: "ernennen" is in the entry `succeed`.
# Without listen: as a step its words changed nothing; `offering` of wordings.yaml has them.
# Without not_for_sale: the entry is called `want_no_sale`.
# Without pay: not yet written; "zahlt 5 Millionen für" is read as a bid.
# Without player_yes: "sagt Ja zu" is read rightly without it.

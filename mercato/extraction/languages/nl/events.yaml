# Words that stand for a step of a transfer. The keys are those of English; see there. Phrases are written in reading
# order: a verb with its particle and its idiom together ("neemt over", "heeft op het oog"), see word_order.py.
- name: sign
  frame: acquire
  core: done
  bare: interest
  patterns: ["{overnemen}", "{aantrekken}", "{halen}", "{terughalen}", "{weghalen}", "{binnenhalen}", "{wegplukken}", "{wegkopen}", "{ophalen}", "{kopen}", "{contracteren}", "{vastleggen}", "{strikken}", "{inlijven}", "{lokken}", "{presenteren}", "{transfereren}", "{versterken} met", "{hengelen}", "{plukken}", "{vangen}", "{oppikken}", "los te weken", "losweken|losgeweekt"]
- name: hire
  frame: acquire
  core: done
  bare: interest
  role: coach
  patterns: ["{aanstellen}", "{aanstellen} als .. trainer|coach", "{benoemen}"]
- name: borrow
  frame: acquire
  core: done
  bare: interest
  deal: loan
  patterns: ["{huren}", "{lenen}", "{huren} op"]
- name: signing
  frame: acquire
  core: done
  bare: interest
  noun: true
  preps: {source: "player|seller", of: "player|buyer", for: player}
  patterns: ["komst", "komst van", "transfer|transfers|deal", "transfer van", "aankoop|aantrekken|contractering van", "aanwinst", "overname van", "terugkeer"]
- name: arrival
  frame: join
  core: done
  bare: interest
  noun: true
  preps: {source: "player|seller", of: player}
  patterns: ["overstap|overgang|stap", "overstap|overgang van", "terugkeer van", "transfer naar"]
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  patterns: ["{tekenen}", "{tekenen} bij|voor", "{tekenen} een|zijn .. contract", "{tekenen} een|zijn .. contract bij", "{gaan} naar", "{overkomen}", "{komen} over", "{overstappen}", "{terugkeren}", "{verkassen}", "{verhuizen}", "{maken} de overstap|stap", "{maken} .. overstap|stap naar", "{aansluiten}", "{aansluiten} bij", "{zetten} zijn handtekening", "{zetten} zijn handtekening bij", "{stappen} over", "{vertrekken} naar", "{trekken} naar", "{kiezen} voor", "{vliegen} naar", "nieuwe speler|aanwinst van", "{ondertekenen} een|zijn .. contract"]
- name: will_join
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  patterns: ["op weg naar", "dicht bij", "dichtbij", "{staan} dicht bij|dichtbij", "{staan} op het punt", "{staan} voor een transfer|overstap", "zo goed als zeker naar", "zo goed als rond met", "{koersen} af", "gaat spelen|tekenen voor|bij"]
- name: want
  frame: pursue
  core: interest
  governs: plan
  patterns: ["{willen}", "{willen} graag", "{hopen}", "{hopen} op", "{proberen}", "{overwegen}", "{azen}", "{azen} op", "{volgen}", "{jagen}", "{jagen} op", "{lonken}", "{lonken} naar", "{hengelen} naar", "{denken} aan", "{hebben} op het oog", "{hebben} op de radar|lijst", "{hebben} op het verlanglijstje|lijstje", "{hebben} in het vizier", "{hebben} zijn|het oog laten vallen op", "heeft laten vallen .. oog op", "{hebben} op de korrel", "{zien} in", "{zien} .. zitten", "{tonen} .. interesse|belangstelling", "geïnteresseerd", "geïnteresseerd in", "{hebben} .. interesse|belangstelling", "{hebben} .. interesse|belangstelling in|voor", "in de markt voor", "in de race voor", "aast op", "{werken} aan", "bereid", "van plan", "{zoeken}", "{dromen} van", "{doorzetten}", "{mikken} op", "{maken} werk van"]
- name: interest
  frame: interest
  core: interest
  noun: true
  governs: plan
  preps: {of: buyer, source: buyer, about: player, for: player, place: player}
  patterns: ["interesse|belangstelling", "interesse|belangstelling in|voor", "interesse|belangstelling van|uit"]
- name: may
  frame: none
  governs: can
  patterns: ["kan|kunnen|kon|konden|mag|mogen|zou|zouden|mogelijk", "zou kunnen|willen|mogen"]
- name: shall
  frame: none
  governs: plan
  patterns: ["moet|moeten|moest|moesten"]
- name: will
  frame: none
  governs: sure
  patterns: ["zal|zullen|gaat|gaan", "wordt|worden", "naar verwachting"]
- name: near
  frame: none
  governs: near
  patterns: ["{staan} op het punt om?", "op het punt om?", "dicht bij", "{naderen}", "in een vergevorderd stadium", "{afronden}", "{staan} op springen"]
- name: near_step
  frame: agree
  core: advanced
  patterns: ["zo goed als rond", "{zijn.third} zo goed als rond", "op een detail na rond", "in de maak", "{afronden}", "nagenoeg rond", "bijna rond"]
- name: talks_to
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {goal: any, about: player, source: any, of: any}
  patterns: ["{onderhandelen}", "{onderhandelen} met", "{praten} met", "{spreken} met", "onderhandelingen|gesprekken|contact|contacten", "onderhandelingen|gesprekken|contact met|tussen|over", "in gesprek|onderhandeling", "in gesprek|onderhandeling met", "{informeren}", "{informeren} naar|bij", "{polsen}", "{benaderen}", "{aankloppen}", "{aankloppen} bij", "navraag gedaan", "{doen} navraag", "{hebben} contact met?"]
- name: offered_to
  frame: offered
  core: talks
  bare: talks
  patterns: ["{aanbieden}", "{aanbieden} bij|aan"]
- name: bid
  frame: bid
  core: bid
  bare: bid
  noun: true
  preps: {of: buyer, source: buyer, about: player, for: player}
  patterns: ["bod|aanbod|voorstel|aanbieding|biedingen|openingsbod", "bod|aanbod|voorstel|biedingen|openingsbod van|uit", "bod|aanbod|voorstel|biedingen|openingsbod op|voor"]
- name: make_bid
  frame: bid
  core: bid
  bare: bid
  preps: {about: player, place: seller, goal: seller, source: seller}
  patterns: ["{bieden}", "{bieden} voor", "{uitbrengen} .. bod|voorstel", "{uitbrengen} .. bod op", "{neerleggen} .. bod|voorstel", "{indienen} .. bod|voorstel", "{doen} .. bod|aanbod|voorstel|aanbieding", "{doen} .. bod op", "{verhogen} .. bod"]
- name: offer_contract
  frame: offer_contract
  core: bid
  bare: bid
  patterns: ["{aanbieden} .. contract", "{bieden} .. contract", "{neerleggen} .. contract"]
- name: reject
  frame: reject
  governs: refuse
  core: rejected
  preps: {against: any}
  patterns: ["{vegen} van tafel", "{afwijzen}", "{weigeren}", "{afslaan}", "{afwimpelen}", "{zeggen} nee", "{zeggen} nee tegen", "nee tegen", "{bedanken}", "{bedanken} voor", "{wijzen} van de hand", "niet bereid", "{wimpelen} af", "{neerleggen} naast"]
- name: no_sale
  frame: sell
  core: rejected
  bare: rejected
  patterns: ["niet te koop", "onbespreekbaar", "niet laten gaan", "laat niet gaan", "niet {verkopen.base}"]
- name: accept
  frame: accept
  core: advanced
  governs: accept
  patterns: ["{accepteren}", "{accepteren} .. bod", "{gaan} akkoord met", "akkoord met .. bod"]
- name: withdraw
  frame: withdraw
  governs: drop
  core: withdrawn
  unaccusative: true
  preps: {about: player, source: player, for: player}
  patterns: ["{afhaken}", "{terugtrekken}", "{uitstappen}", "niet langer geïnteresseerd", "geen interesse meer", "{trekken} terug", "uit de race", "{laten} schieten", "geen rol meer", "{gaan} niet verder", "geïnteresseerd niet langer|meer", "geïnteresseerd niet langer|meer in", "{afzien} van", "{mislopen}", "{grijpen} naast", "{afbreken} .. gesprekken|onderhandelingen", "{staken} .. gesprekken|onderhandelingen|jacht"]
- name: collapse
  frame: collapse
  core: withdrawn
  bare: withdrawn
  unaccusative: true
  patterns: ["{afketsen}", "{klappen}", "{gaan} niet door", "{doorgaan} niet", "niet {doorgaan}", "van de baan", "{springen} af", "geklapt", "gaat door niet", "{gaan} door niet", "{stuklopen}"]
- name: settled
  frame: settled
  core: done
  bare: done
  unaccusative: true
  patterns: ["{zijn.third} rond|officieel|afgerond|beklonken", "{zijn.third} een feit", "{zijn.third} helemaal rond"]
- name: deny
  frame: deny
  governs: deny
  core: denied
  preps: {about: any, source: any}
  patterns: ["{ontkennen}", "{ontkrachten}", "{uitsluiten}", "niets van waar", "geen interesse in", "geen contact met", "niet geïnteresseerd in", "{wijzen} .. geruchten", "geen sprake van"]
- name: no_topic
  frame: link
  core: denied
  bare: denied
  preps: {place: buyer, for: buyer}
  patterns: ["geen optie", "geen onderwerp", "niet in beeld", "niet in beeld bij"]
- name: link
  frame: link
  core: interest
  bare: interest
  preps: {place: buyer, partner: buyer, source: buyer}
  patterns: ["in verband gebracht", "in verband gebracht met", "gebracht in verband met", "in beeld", "in beeld bij|van", "{zijn.third} in beeld", "{zijn.third} in beeld bij", "{staan} in de belangstelling", "{staan} in de belangstelling van", "in de belangstelling van", "genoemd|gelinkt bij|aan", "kandidaat bij|voor"]
- name: radar
  frame: radar
  core: interest
  bare: interest
  noun: true
  preps: {of: buyer, source: buyer, place: buyer, for: buyer}
  patterns: ["op het verlanglijstje|lijstje", "op het verlanglijstje|lijstje van|bij", "op de radar|verlanglijst", "op de radar|verlanglijst van|bij", "in het vizier", "in het vizier van", "op de korrel van", "hoog op het verlanglijstje", "hoog op het verlanglijstje van", "doelwit van", "{staan} hoog op het verlanglijstje van", "topdoelwit van", "beoogd opvolger"]
- name: leave
  frame: leave
  core: done
  bare: interest
  unaccusative: true
  preps: {source: seller, place: seller, for: buyer}
  patterns: ["{inruilen}", "{inruilen} voor", "{verlaten}", "{vertrekken}", "{vertrekken} bij|uit", "{weggaan}", "{weggaan} bij", "{nemen} afscheid van de?", "{trekken} de deur", "{verruilen}", "{verruilen} voor", "{opstappen}", "{opstappen} bij"]
- name: exit_noun
  frame: leave
  core: done
  bare: interest
  noun: true
  preps: {source: "player|seller", of: player, place: seller}
  patterns: ["vertrek", "vertrek van|bij|uit", "afscheid"]
- name: parted
  frame: sell
  core: done
  bare: interest
  preps: {source: player, of: player, partner: player}
  patterns: ["{ontslaan}", "{nemen} afscheid van", "{zetten} op straat", "{breken} met", "{sturen} de laan uit"]
- name: terminated
  frame: leave
  core: done
  bare: interest
  deal: free
  preps: {partner: seller, place: seller}
  patterns: ["{ontbinden} .. contract", "contractontbinding"]
- name: sell
  frame: sell
  core: done
  bare: interest
  preps: {goal: buyer, agent: seller, source: "player|seller"}
  patterns: ["{verkopen}", "{verkopen} aan", "verkoop van", "verkoop", "{laten} gaan", "{laten} vertrekken"]
- name: let_go
  frame: sell
  core: interest
  bare: interest
  preps: {source: player, of: player}
  patterns: ["{willen} af van", "{zetten} in de etalage"]
- name: listen
  frame: sell
  core: interest
  bare: interest
  preps: {about: player, for: player, source: player, of: player}
  patterns: ["luistert|luisteren naar biedingen|aanbiedingen", "luistert|luisteren naar biedingen|aanbiedingen op|voor"]
- name: lend
  frame: sell
  core: done
  bare: interest
  deal: loan
  preps: {goal: buyer, agent: seller}
  patterns: ["{verhuren}", "{verhuren} aan", "{uitlenen}", "{uitlenen} aan", "{stallen}"]
- name: keep
  frame: keep
  core: interest
  bare: interest
  patterns: ["{willen} niet kwijt", "{houden.base}", "{behouden}", "{houden} aan boord"]
- name: stay
  frame: stay
  core: advanced
  bare: interest
  unaccusative: true
  patterns: ["{blijven}", "{blijven} bij|in", "langer verblijf"]
- name: renew
  frame: renew
  core: done
  bare: interest
  preps: {partner: "player|keeper", source: "player|keeper", of: player}
  patterns: ["{verlengen}", "{verlengen} .. contract|verbintenis", "{verlengen} .. contract|verbintenis bij|met", "{bijtekenen}", "{bijtekenen} bij", "nieuw contract", "nieuw contract bij", "{tekenen} .. nieuw contract", "{openbreken} .. contract", "contractverlenging|verlenging", "contractverlenging|verlenging van|met|bij"]
- name: renewal_talks
  frame: renew
  core: talks
  bare: talks
  patterns: ["gesprekken|onderhandelingen over .. contractverlenging|verlenging|nieuw", "in gesprek over .. contractverlenging|verlenging|nieuw"]
- name: offer_renewal
  frame: renew
  core: bid
  bare: bid
  preps: {goal: player}
  patterns: ["{aanbieden} .. nieuw contract", "{neerleggen} .. nieuw contract", "{bieden} .. nieuw contract", "{doen} .. voorstel tot contractverlenging"]
- name: medical
  frame: agree
  core: agreed
  governs: agree
  preps: {place: buyer, for: buyer}
  patterns: ["medische keuring|tests|testen", "medische keuring|tests|testen bij|in", "{ondergaan} .. medische keuring|tests", "{ondergaan} .. medische keuring|tests bij|in", "{afleggen} .. medische tests|keuring|testen", "medische testen"]
- name: agree
  frame: agree
  core: agreed
  governs: agree
  alone: advanced
  preps: {place: buyer}
  patterns: ["akkoord", "akkoord over|met|tussen|bij", "{bereiken} .. akkoord", "{bereiken} .. akkoord met|over", "{sluiten} .. akkoord", "{hebben} .. akkoord", "{hebben} .. akkoord met|over", "het eens", "het eens over|met", "{worden} .. het eens", "{worden} .. het eens over|met", "{rondkomen}", "{komen} rond", "principeakkoord", "here we go", "{zijn} eruit", "in kannen en kruiken", "overeenstemming", "overeenstemming met|over"]
- name: agree_part
  frame: agree
  core: advanced
  governs: near
  patterns: ["persoonlijk akkoord", "persoonlijk akkoord met|over", "mondeling akkoord", "mondeling akkoord met|over", "{hebben} .. persoonlijk|mondeling akkoord", "{hebben} .. persoonlijk|mondeling akkoord met|over", "{toezeggen}", "jawoord", "{bereiken} .. persoonlijk|mondeling akkoord met?", "principeakkoord"]
- name: complete
  frame: none
  governs: complete
  patterns: ["{bevestigen}", "{bekendmaken}", "{meedelen}", "{aankondigen}"]
- name: succeed
  frame: succeed
  core: done
  bare: interest
  role: coach
  patterns: ["nieuwe trainer|coach|hoofdtrainer", "nieuwe trainer|coach|hoofdtrainer van|bij", "{opvolgen} als .. trainer|coach", "{opvolgen}", "trainer|coach worden", "{worden} .. nieuwe trainer|coach|hoofdtrainer van|bij"]
- name: rival
  frame: rival
  core: interest
  preps: {source: buyer, of: buyer}
  patterns: ["concurrentie van", "afgetroefd door"]
- name: outdo
  frame: rival
  core: interest
  wins: true
  patterns: ["{aftroeven}"]
- name: idle
  frame: none
  governs: none
  patterns: ["{gaan} om", "{gaan} in", "{spelen}", "{houden} rekening", "{komen} tot|in|uit|op|goed", "{kiezen}", "{halen} .. punt|punten|titel", "{volgen} op", "{kosten}", "{krijgen}", "{winnen}", "{lopen}", "{zoeken} naar", "{hebben} nodig", "{werken}", "{geven} .. voorkeur", "{trekken}", "{leggen}", "transfermarkt|transferperiode|transferwindow|transferzomer", "transfersom", "van groot belang", "op bezoek", "{tekenen} voor .. treffer|doelpunt|goal"]
- name: player_yes
  frame: join
  core: advanced
  bare: interest
  subject: player
  patterns: ["zegt ja tegen"]
# Without allow: as a step its words changed nothing; `mooted` of prospects.yaml has them.
# Without not_for_sale: the entry is called `no_sale`.
# Without pay: not yet written; "betaalt 5 miljoen voor" is read as a bid.
# Without swap: the words of terms.yaml tell a swap already; as a step they turned its clubs round.

# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
# A closing ".|," keeps out what Dutch puts last: "niet", "voor de basis".
lists:
  optie: ["koopoptie", "aankoopoptie", "optie tot koop"]
  kopen: ["kopen", "definitief overnemen", "definitief vastleggen", "definitief inlijven"]
  # What stands between a verb and its other half: a few words, and a few more around each name.
  midden: ["..", ".. <person> ..", ".. <club> ..", ".. <person> .. <club> ..", ".. <club> .. <person> .."]
  deal: ["transfer", "deal", "overstap", "overgang", "komst", "huurdeal"]
  bod: ["bod", "aanbod", "aanbieding", "voorstel", "openingsbod", "miljoenenbod", "contractvoorstel"]
  akkoord: ["akkoord", "overeenstemming", "doorbraak"]
  nog: ["nog", "nog altijd", "nog steeds", "nog lang", "vooralsnog", "voorlopig"]
  nu: ["nu", "inmiddels", "intussen", "ondertussen"]
  maar: ["echter", "uiteindelijk", "toch", "liever", "alsnog"]
  wellicht: ["waarschijnlijk", "vermoedelijk", "vrijwel zeker", "zo goed als zeker", "naar verwachting", "binnenkort"]
  rond: ["rond", "beklonken", "afgerond", "in kannen en kruiken", "definitief"]
  voorbij: ["van de baan", "afgeketst", "geklapt", "stukgelopen", "afgebroken"]
  niet_meer: ["niet meer", "niet langer"]
  interesse: ["interesse", "belangstelling"]
  gesprekken: ["gesprekken", "onderhandelingen"]
  lijst: ["de lijst", "het lijstje", "het verlanglijstje", "de verlanglijst", "de radar", "de shortlist"]
  nieuw: ["nieuw", "tweede", "derde", "verbeterd", "hoger", "verhoogd"]
  gerucht: ["gerucht", "geruchten", "bericht", "berichten", "verhaal", "verhalen"]
  jeugd: ["jeugd", "jeugdopleiding", "opleiding", "academie", "jeugdreeksen"]
  vorig: ["vorig seizoen", "afgelopen seizoen", "vorig jaar"]
  # What may stand before a sum. A gap would also pass over another sum, the real fee.
  circa: ["ongeveer", "zo'n", "ruim", "bijna", "circa", "meer dan", "slechts", "amper", "liefst", "maar liefst", "rond de"]
  bedrag: ["van", ":", "bedraagt", "bedroeg", "ligt op", "is"]
  loon: [
    "salaris", "jaarsalaris", "maandsalaris", "weeksalaris", "nettosalaris", "brutosalaris", "loon", "jaarloon", "tekengeld",
    "commissie", "ontslagvergoeding",
  ]
  balans: ["omzet", "winst", "verlies", "schuld", "schulden", "begroting", "budget", "transferbudget", "transferinkomsten"]
  ooit: ["destijds", "ooit", "indertijd", "<length> geleden", "vorig jaar", "vorige zomer"]
  gekomen: ["overkwam", "overgenomen", "gehaald", "gekocht", "opgepikt", "weggehaald", "overgekomen", "aangetrokken"]
  gratis: ["transfervrij", "gratis", "voor niets"]
  huur: ["huurperiode", "verhuurperiode", "uitleenbeurt", "verhuur"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[nog] niet|niets helemaal? getekend|ondertekend|bijgetekend|verlengd|[rond]"
    - "getekend|[rond] is er|het|de_transfer|de_deal [nog] niet|niets"
    - "[nog] geen nieuw contract"
    - "dreigt|dreigen [midden] af_te_ketsen|te_klappen|te_mislukken|mis_te_lopen"
    - "dreigt|dreigen naast <person> te grijpen"
    - "niet|allerminst van de baan"
    - "heeft|hebben de hoop [midden] niet opgegeven"
    - "[deal]|terugkeer naar <club> .. niet uitgesloten|uit"
  unannounced:
    - "[deal] [midden] nog niet officieel|bekendgemaakt|aangekondigd"
    - "officieel is het|de [deal]? nog niet"
    - "niets .. [deal]|verlenging [midden] nog? in de weg"
    - "tekent|verlengt|huurt|haalt|verhuurt <person>? [wellicht] .. <club>|<person>|transfervrij|tot"
    - "gaat|komt|vertrekt|verkast [wellicht] naar <club>"
    - "alleen|enkel nog moet tekenen"
    - "moet|hoeft alleen|enkel nog te? tekenen"
    - "alleen|enkel de handtekening|handtekeningen .. ontbreekt|ontbreken"
    - "handtekening|handtekeningen volgt|volgen"
    - "[deal] [midden] kwestie van tijd|uren|dagen"
    - "[deal] [midden] aanstaande|ophanden .|:"
  unanswered:
    - "nog niet op het|dat|dit .. [bod] [midden] gereageerd|geantwoord"
    - "nog niet gereageerd|geantwoord op .. [bod]"
    - "nog geen antwoord|reactie gegeven|gekregen? op .. [bod]"
    - "[bod] [midden] nog? in beraad"
    - "[bod] [midden] [nog] niet geaccepteerd|aanvaard|beantwoord"
  far_off:
    - "[akkoord]|[deal] [midden] nog ver weg"
    - "[akkoord] [midden] niet in zicht"
    - "nog ver verwijderd? van een [akkoord]|[deal]"
    - "liggen .. ver|mijlenver uit elkaar"
    - "van een [akkoord] is [midden] nog geen sprake"
  on_the_way:
    - "<person> op weg naar <club>"
  refused:
    - "<club> wijst|wees|slaat|sloeg het|dat|dit|een .. [bod] [midden] af .|,|:"
    - "[bod] [midden] naar de prullenbak|prullenmand"
    - "[bod] van <club> naast zich neer|neergelegd"
    - "<club> werkt|werkte niet mee aan .. [deal]|vertrek"
    - "<club> wil|wilde niet meewerken .|,|aan"
    - "<club> ligt|gaat dwars|dwarsliggen .|,"
    - "krijgt|kreeg|kregen .. nul op het? rekest|rekwest"
    - "geen interesse in|voor een [deal] naar <club>"
    - "ziet|zag een? [deal] naar <club> niet zitten"
  too_low:
    - "niet genoeg|voldoende voor <club> ."
    - "<club> vindt|vond dat|het_bod|dat_bedrag .. te laag|weinig ."
  refused_before:
    - "nadat het|een eerste|eerder [bod] [midden] afgewezen|geweigerd"
  given_up:
    - "[niet_meer] geïnteresseerd in .. <person>"
    - "[niet_meer] in <person> geïnteresseerd"
    - "geen [interesse] meer in|voor .. <person>|hem"
    - "geen [interesse] in|voor <person> meer"
    - "[niet_meer] in de markt|race voor|om .. <person>"
    - "[niet_meer] in beeld bij <club>"
    - "geen optie|kandidaat meer voor|bij <club>"
    - "<club> wil <person> [niet_meer] .|!|halen|hebben|kopen|huren"
    - "<club> onderhandelt|praat [niet_meer] met|over <person>|<club>"
    - "[niet_meer] op [lijst] van|bij <club>"
    - "<club> .. [niet_meer] op [lijst] .|,"
    - "niet door de medische? keuring|tests|testen"
    - "[interesse] [midden] is? bekoeld|verdwenen ."
    - "[gesprekken] [midden] stukgelopen|afgebroken|gestaakt|stopgezet .|,|:"
    - "staakt|staakte de|zijn? jacht|pogingen|[gesprekken]"
  denied:
    - "<club> is niet geïnteresseerd in <person>"
    - "<club> is niet bezig met <person>"
    - "staat .. niet op [lijst] van|bij <club>"
    - "staat .. bij <club> niet op [lijst] .|,"
    - "[gerucht] [midden] naar het rijk der fabelen"
    - "[gerucht] [midden] uit de lucht gegrepen"
  untouched:
    - "[nog] geen concreet|concrete|officieel|direct? contact|gesprekken|onderhandelingen"
    - "contact|gesprekken is|zijn er [nog] niet"
    - "zich [nog] niet officieel? gemeld"
    - "[nog] niet benaderd|geïnformeerd"
  planned:
    - "bereidt|bereiden een? eerste|nieuw|officieel? [bod] voor"
    - "broedt|broeden op een? [bod]"
    - "[bod] [midden] is? op komst"
    - "[bod] is|ligt er [nog] niet"
    - "<club> heeft|hebben [circa]? <money> over voor"
  bid_again:
    - "na .. afwijzing|afwijzingen [midden] een [nieuw] [bod] .. uitgebracht|gedaan|neergelegd"
  accepted:
    - "maar .. tweede|derde .. geaccepteerd|aanvaard ."
    - "maar accepteerde|aanvaardde het tweede|derde|verbeterde"
    - "[nu] alsnog akkoord"
    - "zegt|zei ja tegen <club>"
    - "ja gezegd tegen <club>"
    - "zegt|zei ja tegen het|een? [bod] van <club>"
  put_off:
    - "niet voor|vóór de zomer halen|kopen|vastleggen"
  recalled:
    - "<club> beëindigt|beëindigde de? huur|[huur] van <person> aan|bij <club> voortijdig|vroegtijdig"
  signed:
    - "nu is het officieel .|!"
    - "het is nu? officieel : <person> tekent|verhuist|gaat|komt"
    - "het is nu? officieel : <club> haalt|koopt|huurt"
    - "hij|<person> heeft [nu] getekend ."
    - "<person> is definitief|officieel speler van <club>"
  gone:
    - "is [niet_meer] de? speler|trainer|hoofdtrainer|coach van|bij <club>"
    - "neemt|nam|nemen per direct afscheid"
    - "per direct uit elkaar"
# What the last club, person or outlet of a wording is to the deal.
parts:
  offering:
    - "<club> zoekt nog? een? nieuwe? club|koper|huurder voor <person>"
    - "<club> wil|wilde af van .. <person>"
    - "<club> wil|wilde van <person> af"
    - "<club> zet|zette .. <person> in de? etalage"
  abroad:
    - "vertrekt|verkast|verhuist .. naar de|het? <country>|<competition>"
    - "voor een? transfer|overstap naar de|het? <country>|<competition>"
  buyers:
    - "met <club> over het|een vertrek|verkoop|de_verkoop"
    - "heeft|hebben van <club> .. [bod] van_<money>? ontvangen|gekregen"
    - "heeft|hebben van <club> .. [bod] van_<money>? op|voor .. <person> ontvangen|gekregen"
    - "verruilen|verruilt|verruild|inruilen|ingeruild voor <club>"
    - "kwijt aan <club>"
  chosen:
    - "kiest|koos hij? [maar] voor <club>"
    - "maar kiest|koos voor <club>"
    - "maar hij|die kiest|koos voor <club>"
    - "heeft [maar] voor <club> gekozen"
    - "heeft [maar] gekozen voor <club>"
    - "zijn keuze viel .. op <club>"
    - "geeft|gaf de voorkeur aan <club>"
  taken_from:
    - "<club> kaapt|kaapte <person> weg? voor de neus van <club>"
  exit_refused:
    - "<club> wijst|wees het? transferverzoek van? <person> af"
    - "<club> weigert|weigerde het? transferverzoek van? <person>"
  exit_off:
    - "vertrek van? <person> bij <club> is? van_de_baan|afgeketst|gaat_niet_door|ketst_af"
  signed_on:
    - "tekent|tekende voor nog een|één jaar|seizoen bij <club>"
    - "tekent|tekende voor een extra jaar|seizoen bij <club>"
  sporting:
    - "houdt|houden de fitheid|blessure van <person>"
  absences:
    - "uit de roulatie|running"
    - "haakt|haakte .. af"
    - "moet|moest .. missen"
  ailments:
    - "blessure|geblesseerd|ziek|griep|geschorst|schorsing|knieblessure|hamstringblessure|enkelblessure|spierblessure|roulatie"
  no_absences:
    - "officieel|contract|transfer|ontslagen"
  academies:
    - "opgeleid bij|door <club>"
    - "bij|door <club> opgeleid|opgeleide"
    - "doorliep de .. [jeugd] van|bij <club>"
    - "komt uit de [jeugd] van <club> .|,"
  former_clubs:
    - "( ex|oud -? <club>"
    - "carrière|loopbaan begon .. bij <club>"
    - "begon zijn|haar carrière|loopbaan bij <club>"
    - "eerder|voorheen|ooit|vroeger uitkwam|speelde|actief? bij|voor <club>"
    - "speelde|kwam eerder|voorheen|ooit|vroeger .. bij|voor <club>"
    - "met een verleden bij <club>"
    - "speelde de afgelopen|laatste|voorbije <length>|jaren|seizoenen bij|voor <club>"
    - "[vorig] .. verhuurd|uitgeleend aan <club>"
    - "[vorig] .. op huurbasis bij|voor <club>"
  kept:
    - "verkoop|vertrek van <person> is .. onbespreekbaar|uitgesloten"
    - "sluit een? verkoop|vertrek van? <person> uit"
  lenders:
    - "door <club> aan <club> verhuurde|uitgeleende"
  recallers:
    - "<club> haalt|haalde|roept|riep <person> vervroegd|voortijdig terug van <club>"
  newcomers:
    - "haalt|contracteert|strikt <person> tot|voor"
    - "<club> heeft beet :"
    - "als nieuwe? aanwinst gepresenteerd|voorgesteld"
    - "aanwinst|nieuwkomer <person> tekent"
  signatures:
    - "<person> tekent|tekende een? contract? voor <length> bij <club> .|,"
  partings:
    - "mag bij <club> .. vertrekken|weg"
    - "<club> .. te|mag|wil|gaat verlaten"
    - "met <club>|<person> .. over een|zijn|het vertrek|afscheid|contractontbinding"
  no_stays:
    - "optie voor|op nog een|één jaar|seizoen"
    - "in de? <country>|<competition>|europa blijven"
  no_sources:
    - "live te_zien|te_volgen? bij|op|via <outlet>"
    - "<outlet> zendt .. uit"
    - "uitgezonden door|op|bij <outlet>"
    - "uur ,|/ <outlet> )"
  players:
    - "<person> onder de lat"
    - "<person> op|in het? doel"
    - "tussen de palen"
  team_mates:
    - "<person> volgt <person> naar <club>"
    - "ploeggenoot|teamgenoot|ploegmaat van <person> bij <club>"
    - "herenigd met <person>"
  unwanted:
    - "krijgt|kreeg .. geen nieuw contract"
    - "biedt|geeft <person> geen nieuw contract"
    - "geen nieuw contract meer aanbieden|aangeboden"
    - "contract [midden] wordt niet verlengd"
    - "<club> verlengt het? aflopende? contract van? <person> niet"
    - "[niet_meer] onverkoopbaar"
    - "<person>|hem [niet_meer] te? houden|behouden"
    - "wil [niet_meer] blijven"
  wanted:
    - "om <person> te kunnen? halen|kopen|betalen , moet|moeten"
    - "om <person> te kunnen halen|kopen|betalen"
  turned_down:
    - "<club> vangt|ving bot bij <club>"
    - "<club> krijgt|kreeg een? nee van <club>"
    - "<club> krijgt|kreeg nul op het? rekest|rekwest bij|van <club>"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "[optie]"
    - "optie om hem|haar .. te kopen|over_te_nemen"
    - "kan|kunnen|mag|mogen hem|haar .. [kopen]"
    - "kan|kunnen|mag|mogen hem|haar .. voor <money> [kopen]|overnemen"
  obligations:
    - "koopverplichting|aankoopverplichting|koopplicht"
    - "verplichte [optie]|koop|aankoop"
    - "verplichting tot koop"
    - "verplicht om? hem|haar .. te_kopen|over_te_nemen"
  later_purchases:
    - "kan|kunnen|mag|mogen hem|haar .. voor <money> [kopen]|overnemen"
  plain_loans:
    - "zonder|geen [optie]"
    - "[optie] is|zit|heeft|werd .. niet .|in|bedongen|opgenomen|afgesproken"
  no_purchases:
    - "licht|lichten|lichtte|gelicht"
    - "of|liever|verlopen|geschrapt"
    - "had|hadden .. [optie]"
  bound_since:
    - "sinds begin|eind|medio? <date>"
  starts:
    - "sinds|vanaf|per begin|eind|medio? <date>"
    - "met ingang van <date>"
  wage_shares:
    - "<percent> van het|zijn|haar salaris|loon"
  free_loans:
    - "gratis|kosteloos .. gehuurd|verhuurd|huren|verhuren|uitgeleend"
    - "huurt|verhuurt|leent .. gratis|kosteloos"
  no_deals:
    - "[vorig] .. verhuurd|uitgeleend|gehuurd"
    - "[vorig] .. op huurbasis bij|voor <club>"
    - "na een|zijn|haar .. [huur] aan|bij|in"
    - "terug van zijn|haar|een [huur]"
    - "verhuur|huur|huurdeal|ruil|ruildeal is .. geen_optie|uitgesloten|onbespreekbaar"
    - "[ooit] [gratis] [midden] [gekomen]"
    - "[gratis] kwijtraken|kwijt_te_raken|verliezen|te_verliezen"
    - "niet [gratis] laten|de_deur|vertrekken|weg"
    - "transfervrij vertrek .. voorkomen"
    - "voorkomen dat [midden] [gratis]"
  no_fees:
    - "[loon]|[balans] [bedrag] [circa]? <money>"
    - "<money> aan? [loon]|[balans]"
    - "jaarlijks|maandelijks|wekelijks [circa]? <money>"
    - "verdient|verdiende hij|<person>? daar|nu|momenteel|netto|bruto [circa]? <money>"
    - "bespaart|besparen <club>? daarmee|zo? [circa]? <money>"
    - "<money> aan nieuwe? spelers|aankopen|versterkingen|transfers"
    - "[ooit] [midden] voor [circa]? <money> [midden] [gekomen]"
    - "[ooit] kostte|betaalde|betaalden .. <money>"
    - "marktwaarde|transferwaarde [bedrag]|op? [circa]? <money>"
    - "marktwaarde|transferwaarde wordt .. op [circa]? <money>"
    - "samen|gezamenlijk|bij_elkaar [circa]? <money>"
    - "voor het duo|tweetal|trio .. <money>"
    - "voor [circa]? <money> terugkopen|terughalen"
    - "verschil|gat|kloof [bedrag] [circa]? <money>"
    - "<money> uit elkaar"
    - "[bod] [midden] met [circa]? <money> verhoogd"
    # What is asked, where the offer falls short of it.
    - "onder de gevraagde|verlangde|geëiste <money>"
    # A club's other business.
    - "nieuwe stadion|trainingscomplex .. kost|kostte [circa]? <money>"
    - "<money> aan? tv-geld|tv-gelden|prijzengeld"
    - "[balans] van <club> [bedrag] [circa]? <money>"
  raised:
    - "[bod] [midden] verhoogd|opgetrokken naar|tot [circa]? <money>"
    - "verhoogt|verhoogde .. [bod] [midden] naar|tot [circa]? <money>"
  market_values:
    - "marktwaarde|transferwaarde .. <money>"
    - "<money> waard"
  prizes:
    - "<competition> levert [circa]? <money> op"
  other_ends:
    - "contract met de? sponsor|hoofdsponsor|shirtsponsor .. tot|in <date>"
    - "tot <date> geschorst"
    - "heeft|kreeg|krijgt een transferverbod tot <date>"
  old_ends:
    - "vorige|oude contract|verbintenis"
    - "<date> lopende|doorlopende|aflopende|lopend|doorlopend|aflopend"
    - "oorspronkelijk|aanvankelijk"
    - "liep nog? door? tot"
  offered_ends:
    - "biedt|bood|bieden .. een contract|verbintenis"
    - "kan .. een contract tot <date> tekenen"
    - "een contract|verbintenis tot medio? <date> kan|gaat|zal|zou tekenen|krijgen"
    - "contract|verbintenis tot medio? <date> klaar|klaarligt|zou_lopen"

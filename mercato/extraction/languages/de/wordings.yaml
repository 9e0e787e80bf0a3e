# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
# "dem" and "des" are not dropped. A closing ".|," keeps out what German puts last: "nicht", "für die Startelf".
lists:
  purchase: ["kaufoption", "kaufrecht"]
  buy_him: ["kaufen", "fest verpflichten", "fest binden", "fest übernehmen", "erwerben"]
  bei: ["bei", "beim", "bei den"]
  zu: ["zu", "zum", "zur", "nach"]
  von: ["von", "vom", "des"]
  vorige: ["vergangene saison", "vergangenen saison", "letzte saison", "letzten saison", "vorsaison", "zuletzt", "rückrunde"]
  # What stands between a verb and its other half: a few words, and a few more around each name.
  dauer: ["noch", "bereits", "schon", "nur", "zweimal", "mehrfach", "<length>", "für ..", "ein ..", "eine .."]
  war: ["ist", "war", "wurde"]
  er: ["er", "sie", "<person>", "der .."]
  mitte: ["..", ".. <person> ..", ".. <club> ..", ".. <person> .. <club> ..", ".. <club> .. <person> .."]
  klub: ["der klub", "der club", "der verein", "die <demonym>", "beide klubs", "beide vereine"]
  deal: ["wechsel", "transfer", "deal", "verpflichtung", "leihe"]
  angebot: ["angebot", "offerte", "gebot", "vertragsangebot"]
  einigung: ["einigung", "durchbruch", "abschluss", "übereinkunft"]
  noch: ["noch", "noch immer", "noch lange", "längst", "bislang", "bisher", "weiterhin"]
  jetzt: ["jetzt", "nun", "inzwischen", "mittlerweile"]
  aber: ["aber", "jedoch", "allerdings", "stattdessen", "letztlich", "schließlich", "am ende", "lieber"]
  wohl: ["wohl", "offenbar", "anscheinend", "angeblich", "wahrscheinlich", "voraussichtlich", "demnächst", "in kürze"]
  fix: ["fix", "perfekt", "in trockenen tüchern", "unter dach und fach"]
  vorbei: ["vom tisch", "geplatzt", "erloschen", "erkaltet", "abgehakt"]
  liste: ["dem zettel", "der liste", "der wunschliste", "dem wunschzettel", "der einkaufsliste"]
  neues: ["neues", "neue", "zweites", "zweite", "drittes", "dritte", "verbessertes", "verbesserte", "weiteres", "weitere"]
  jugend: ["jugend", "nachwuchs", "akademie", "nachwuchsabteilung", "jugendabteilung", "jugendteams", "talentschmiede"]
  # What may stand before a sum. A gap would also pass over another sum, the real fee.
  etwa: ["rund", "etwa", "knapp", "gut", "fast", "circa", "über", "mehr als", "bis zu", "nur", "satte", "stolze", "angeblich"]
  noch_so: ["noch", "immer noch", "noch immer", "weiterhin", "damit", "nun", "bereits", "schon", "derzeit", "aktuell", "insgesamt"]
  betrag: ["von", "über", "in höhe von", ":", "beträgt", "betrug", "betrage", "liegt bei", "lag bei", "liege bei"]
  lohn: [
    "gehalt", "gehalts", "jahresgehalt", "monatsgehalt", "wochengehalt", "grundgehalt", "nettogehalt", "bruttogehalt",
    "nettojahresgehalt", "bruttojahresgehalt", "salär", "jahressalär", "nettosalär", "nettojahressalär", "gage", "jahresgage",
    "monatsgage", "wochengage", "lohn", "jahreslohn", "monatslohn", "wochenlohn",
  ]
  extra: ["handgeld", "abfindung", "provision", "beraterhonorar", "beraterhonorare", "beraterhonoraren", "gehaltswünsche"]
  bilanz: ["transferplus", "transferminus", "transferüberschuss", "buchgewinn", "transferausgaben", "umsatz", "schulden", "etat",
    "verbindlichkeiten", "eigenkapital", "fehlbetrag", "jahresfehlbetrag", "jahresüberschuss", "lizenzspieleretat"]
  anteil: ["weiterverkaufsbeteiligung", "weiterverkaufsklausel", "solidaritätsbeitrag", "solidaritätszahlung"]
  rekord: ["rekord", "vereinsrekord", "klubrekord", "transferrekord", "rekordtransfer", "rekordeinkauf", "rekordverkauf"]
  einst: ["einst", "damals", "seinerzeit", "vor <length>", "im vorjahr", "im vergangenen sommer", "im vergangenen jahr"]
  gezahlt: ["gezahlt", "bezahlt", "überwiesen", "ausgegeben", "gekostet", "zahlte", "zahlten", "bezahlte", "überwies", "ausgab"]
  gekommen: ["gekommen", "kam", "geholt", "verpflichtet", "gekauft", "gewechselt", "holte", "wechselte", "gegangen"]
  geholte: ["geholte", "geholten", "verpflichtete", "verpflichteten", "gekommene", "gekommenen", "gekaufte", "gekauften"]
  gratis: ["ablösefrei", "zum nulltarif", "ohne ablöse", "umsonst", "kostenlos"]
  leihe: ["leihe", "ausleihe", "leihgeschäft", "leihgeschäfts", "leihvertrag", "leihvertrags"]
  abgelehnt: ["ausgeschlossen", "nicht infrage", "nicht in frage", "kein thema", "keine option", "vom tisch"]
  bisher: ["zuletzt", "vergangene saison", "vergangenen saison", "letzte saison", "letzten saison", "vorsaison", "bisher", "derzeit"]
  frei: ["gehen können", "wechseln können", "verlassen können", "zu haben gewesen"]
  schwung: ["nachdruck", "ausdruck", "stabilität", "wucht", "tempo", "schwung", "tiefe", "glanz", "sicherheit", "struktur", "flügel"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[noch] nicht|nichts unterschrieben|unterzeichnet|zugesagt|abgesagt|verlängert|geeinigt|[fix]"
    - "[deal] [mitte] [noch] nicht durch .|,"
    - "[fix]|[vorbei]|ausgeschlossen ist|sei der|die|ein|eine [deal] [mitte] nicht"
    - "unterschrieben|unterzeichnet|[fix] ist|sei .. noch nichts"
    - "abgehakt|abgeschrieben|aufgegeben hat <club> [mitte] noch nicht"
    - "noch keinen neuen vertrag"
    - "noch immer keine einigung"
    - "[noch] keinen|kein vollzug"
    - "droht|drohen zu platzen|scheitern"
    - "nicht|keineswegs [vorbei]"
    - "[deal]|verhandlungen|gespräche [mitte] noch nicht gescheitert|abgebrochen"
    - "hat|haben die hoffnung [mitte] nicht aufgegeben"
    - "[deal]|rückkehr [zu] <club> .. nicht ausgeschlossen|ausschließen"
    - "[deal] von <person> [mitte] nicht ausgeschlossen|ausschließen"
    - "schließt|schloss .. [deal]|rückkehr [zu]|von <club>|<person> .. nicht aus"
    - "droht|drohen [mitte] leer auszugehen"
  unannounced:
    - "[deal] [mitte] noch nicht offiziell|verkündet"
    - "offiziell ist|sei der|die [deal] [mitte] noch nicht"
    - "[deal]|unterschrift|verlängerung [mitte] nichts mehr? im weg|wege"
    - "wechselt|verlängert|unterschreibt|verpflichtet|holt|leiht|verleiht <person>? [wohl] .. <club>|<person>|ablösefrei|bis"
    - "von einer|einem [einigung] [mitte] nicht mehr? weit entfernt"
    - "holt|verpflichtet|leiht [wohl] .. [position]|kapitän <person>"
    - "kommt|kehrt|geht [wohl] [zu] <club>"
    - "schließt|schnappt|angelt|sichert sich [wohl] dem? <club>|<person>"
    - "übernimmt [wohl] [bei]? <club>"
    - "unterschreibt morgen|übermorgen"
    - "unterschrieben|unterzeichnet wird erst"
    - "tinte ist .. noch nicht trocken"
    - "nach dem medizincheck [mitte] vorgestellt|präsentiert werden"
    - "frage der|von zeit|stunden|tagen , bis [mitte] unterschreibt|wechselt|verlängert"
    - "kurz|unmittelbar vor dem? vollzug :"
    - "steht [mitte] kurz|unmittelbar vor dem? vollzug"
    - "fast|nahezu|praktisch [fix] :"
    - "ist .. gelandet|angereist|eingetroffen|angekommen , um .. [deal] [mitte] abzuschließen|finalisieren|machen|bringen"
  unanswered:
    - "[angebot] [mitte] [noch] nicht angenommen|akzeptiert|beantwortet"
    - "[angebot] [mitte] weder angenommen|akzeptiert noch abgelehnt"
    - "über das|die [angebot] [mitte] [noch] nicht entschieden"
    - "[angebot] [mitte] [noch] unbeantwortet"
  far_off:
    - "von einer|einem [einigung]|[deal] [mitte] ist|sind|sei|seien [mitte] weit entfernt"
    - "von einer|einem [einigung]|[deal] [mitte] noch weit entfernt"
    - "noch weit von einer|einem [einigung]|[deal]"
    - "[einigung] [mitte] ist|sei .. nicht in sicht"
    - "bis zu einer|einem [einigung] [mitte] noch ein weiter|langer weg"
    - "[einigung] [mitte] zeichnet sich .. nicht ab"
    - "[einigung] [mitte] keinen schritt näher"
    - "[deal]|[einigung] [mitte] <person>|<club> steht|stehe .. nicht unmittelbar|kurz bevor"
    - "[deal] [mitte] keineswegs|keinesfalls sicher"
    - "[deal] [mitte] alles andere als sicher|fix|perfekt"
    - "[deal] [mitte] noch nicht spruchreif"
    - "<club> und <person> sind sich [noch] nicht einig"
  refused:
    - "<club> wies|wiesen das|die [angebot] [mitte] zurück"
    - "<club> wies|wiesen es .. zurück"
    - "<club> lehnte ab"
    - "bot|geboten [mitte] , doch|aber|jedoch|allerdings? ohne erfolg"
    - "<club> stellt|stellte sich [aber]? quer .|,"
    - "<club> stellt|stellte sich bei|beim .. [deal] [mitte] quer"
    - "kein interesse an einem wechsel [zu] <club>"
  refused_before:
    - "nachdem das|die|ein|eine erste|erstes [angebot] [mitte] abgelehnt|zurückgewiesen"
    - "trotz|nach der|einer|dem .. abfuhr|absage|nein [mitte] ein|eine [neues] [angebot] für <person>"
  given_up:
    - "nicht mehr|länger an <person> interessiert"
    - "kein interesse mehr an <person>"
    - "<club> hat|habe .. kein interesse mehr an ihm"
    - "kein interesse mehr an einer verpflichtung"
    - "an <person> kein interesse mehr"
    - "<person> [mitte] [bei] <club> .. kein thema|kandidat mehr .|,"
    - "kein thema|kandidat mehr [bei] <club>"
    - "<club> will <person> nicht mehr .|!|verpflichten|holen"
    - "mischt|mischen bei|im|um .. <person> nicht mehr mit"
    - "hat den medizincheck nicht bestanden"
    - "hat den medizincheck [bei]|in <club>|<city> nicht bestanden"
    - "<club> verhandelt nicht mehr mit|über <person>|<club>"
    - "zwischen <club> und <person> gibt es keine gespräche|verhandlungen mehr"
    - "<club> .. nicht mehr auf [liste] .|,"
    - "nicht mehr auf [liste] [von]? <club>"
    - "[jetzt] ist die spur|fährte [aber]? kalt|erkaltet"
    - "spur|fährte ist [jetzt] kalt|erkaltet"
    - "für <club> ist der zug [mitte] abgefahren"
  denied:
    - "<club> ist|sei? nicht an <person> interessiert"
    - "steht|stehe .. [bei] <club> .. nicht auf [liste] .|,"
    - "<club> hat|habe <person>|ihn .. nicht auf [liste] ."
    - "nicht auf [liste] [von]? <club>"
    - "kein transferziel [von]|[bei]|für <club>"
    - "[bei] <club> nicht zu den kandidaten .|,"
    - "plant keine verpflichtung|rückholaktion von <person>"
    - "das|gerücht|gerüchte|berichte|spekulationen ins reich der fabel|fabeln"
    - "das|gerücht|meldung|bericht ist|sei [aber]? eine ente"
    - "gerücht|gerüchte|meldung|bericht|berichte ist|sind|sei|seien [aber]? völlig? aus der luft gegriffen"
    - "gerüchte|berichte|meldungen treffen .. nicht zu"
  untouched:
    - "kontakt|kontakte|gespräche|verhandlungen gab|gibt es [noch] nicht|keine|keinen"
    - "kontakt|kontakte|gespräche|verhandlungen .. gab|gibt es .. [noch] nicht|keine|keinen"
    - "kontakt|kontakte|gespräche|verhandlungen zu|mit .. <club>|<person>|<demonym> gab|gibt es .. [noch] nicht|keine|keinen"
    - "kontakt|kontakte|gespräche|verhandlungen zu|zwischen|mit den|dem|der .. gab|gibt es .. [noch] nicht|keine|keinen"
    - "[noch] keine|keinen|kein konkreten|direkten? kontakt|kontakte|gespräche|verhandlungen"
    - "gespräche|verhandlungen .. [noch] nicht stattgefunden|geführt|aufgenommen|begonnen"
  planned:
    - "ein|eine [angebot] [mitte] für <person> wird|werde in kürze erwartet"
    - "ein|eine [angebot] [mitte] für <person> steht kurz|unmittelbar bevor"
    - "kurz|unmittelbar vor einem|einer ersten|offiziellen? [angebot]"
    - "ein|eine [angebot] [mitte] liegt [noch] nicht vor"
    - "<club> schnürt|schnüren ein|eine [angebot] für <person>"
    - "[angebot] [mitte] für <person> ist .. noch nicht abgeschickt|abgegeben|eingereicht"
    - "abgeschickt|abgegeben|eingereicht ist das|die [angebot] .. noch nicht"
    - "stellt|stellen .. sich auf ein|eine [angebot]"
  accepted:
    - "aber .. zweite|dritte .. angenommen|akzeptiert ."
    - "akzeptierte|akzeptierten [aber] das|die zweite|dritte|verbesserte"
    - "[jetzt] gelang .. der durchbruch"
    - "hat [jetzt] aber? doch zugesagt"
  put_off:
    - "nicht vor dem sommer verpflichten|holen"
  recalled:
    - "<club> beendet|beendete die [leihe] von <person> an|[zu]|[bei] <club> vorzeitig"
  signed:
    - "jetzt|nun ist es offiziell .|!"
    - "jetzt|nun ist es offiziell : <person> wechselt|kommt|unterschreibt"
    - "jetzt|nun ist es offiziell : <club> holt|verpflichtet|leiht"
    - "jetzt|nun ist die tinte trocken"
    - "vermeldete|vermeldeten|meldete|meldeten <club>|[klub] [jetzt]|dann|endlich|schließlich? vollzug"
    - "[jetzt] vermeldet|meldet|vermelden|melden <club>|[klub] vollzug"
    - "er|<person> hat [jetzt] unterschrieben ."
    - "kam der [deal] von <person> [zu] <club> doch noch zustande"
  gone:
    - "ist nicht mehr|länger spieler|trainer|cheftrainer [von]|[bei] <club>"
# What the last club, person or outlet of a wording is to the deal.
parts:
  offering:
    - "<club> hört|hören sich angebote für <person> an"
    - "<club> sucht|suchen noch|weiter? einen|nach_einem? neuen? verein|klub|club|leihklub|leihclub|leihverein|arbeitgeber für <person>"
  abroad:
    - "wechselt .. nach|in die? <country>|<competition>"
    - "vor einem? wechsel nach|in die? <country>|<competition>"
  buyers:
    - "beendet|beendete die [leihe] von <person> [von] <club> vorzeitig"
    - "mit dem? <club> über einen|den abgang|abschied"
    - "mit dem? <club> über|für seinen [position]|kapitän <person>"
    - "mit dem? <club> .. ablöse|lösung für seinen [position]|kapitän|reservisten <person>"
    - "hat|habe von|vom <club> .. [angebot]|anfrage für <person> erhalten|bekommen"
    - "hat|habe von|vom <club> .. [angebot] über <money> für .. <person> erhalten|bekommen"
  chosen:
    - "entschied|entscheidet er? sich [aber] für <club>"
    - "[aber] entschied|entscheidet er sich für <club>"
    - "[aber] entschied|entscheidet er sich für einen wechsel [zu] <club>"
    - "hat sich [aber] für <club> entschieden"
    - "sich gegen <club> und für <club>"
    - "wechselte|wechselt|unterschrieb|unterschreibt er? aber|jedoch|stattdessen [zu]|[bei] <club>"
    - "stattdessen wechselte|wechselt|unterschrieb|unterschreibt er [zu]|[bei] <club>"
    - "seine wahl fiel .. auf <club>"
    - "rennen machte|macht [aber]|[jetzt]? [aber]? <club>"
    - "den zuschlag erhielt|bekam [aber]|[jetzt]? [aber]? <club>"
  exit_refused:
    - "<club> verweigert|verweigerte|verwehrt|verwehrte <person> die freigabe .|,"
    - "verweigert|verweigerte|verwehrt|verwehrte <club> <person> die freigabe .|,"
    - "<club> lehnt|lehnte den? wechselwunsch|transferwunsch von <person> ab"
  exit_off:
    - "abgang|abschied von? <person> bei|beim|von|vom <club> ist? geplatzt|gescheitert"
  signed_on:
    - "unterschreibt|unterschrieb für ein_weiteres_jahr|eine_weitere_saison [bei] <club>"
    - "für ein_weiteres_jahr|eine_weitere_saison [bei] <club> unterschrieben"
  academies:
    - "ausgebildet [bei] <club>"
    - "ausgebildet wurde .. [bei] <club>"
    - "[bei] <club> ausgebildete|ausgebildeten"
    - "[bei] <club> ausgebildet wurde|worden? .|,"
    - "stammt aus der|dem [jugend] [von] <club> .|,"
    - "durchlief .. [jugend] [von] <club>"
  former_clubs:
    - "( einst|früher|ehemals|vormals <club>"
    - "karriere|laufbahn begann .. [bei] <club>"
    - "fußballspielen|profidebüt lernte|erlernte|gab|feierte .. [bei]|für <club>"
    - "einst|früher [bei]|für <club>"
    - "einst|früher spielte er .. [bei]|für <club>"
    - "vor <length>|jahren spielte er .. [bei]|für <club>"
    - "[vorige] [war]? [er]? [dauer]? an <club> ausgeliehen|verliehen"
    - "[vorige] .. leihbasis|leihweise|leihgabe [bei]|für <club>"
  kept:
    - "verkauf|abgang von <person> ist|sei .. kein thema"
    - "schließt einen verkauf von <person> aus"
  lenders:
    - "[von] <club> an <club> ausgeliehene|ausgeliehenen|verliehene|verliehenen"
  newcomers:
    - "neuen jahr|jahres|saison|spielzeit zu? holen|verpflichten"
    - "verpflichtet|holt <person> bis|für"
    - "erneuert|erneuerte sein|ihr interesse|angebot an|für <person>"
    - "als neuzugang vorgestellt|präsentiert|begrüßt|vor|fest"
    - "bindet neuzugang <person>"
    - "stattet neuzugang <person> mit einem"
  partings:
    - "darf|dürfe bei|beim <club> .. gehen"
    - "<person> .. ziehen zu lassen"
    - "<club> .. zu verlassen"
    - "mit <club>|<person> .. über|auf seinen|einen|eine abschied|trennung|abgang"
  no_stays:
    - "option auf ein weiteres jahr"
    - "option auf eine weitere saison|spielzeit"
    - "option auf verlängerung"
    - "in der? <country>|<competition> bleiben"
    - "bleibt <competition> erhalten"
  no_sources:
    - "spiel|partie läuft bei|auf <outlet>"
    - "<outlet> -? note|notenschnitt"
    - "uhr ,|/? live bei|auf <outlet>"
    - "läuft|spiel|partie .. live bei|auf <outlet>"
    - "<outlet> überträgt"
    - "<person> ( <outlet> ) wechselt|verlängert|unterschreibt|bleibt|kommt|geht|kehrt? [von]|[zu]|[bei] <club>"
    - "<person> ( <outlet> ) verlässt <club>"
    - "( marktwert laut <outlet>"
    - "auf anfrage|nachfrage von|des? <outlet> wollte|wollten sich .. nicht äußern"
    - "uhr ,|/ <outlet> )"
    - "live|livestream bei|auf <outlet> )|zu"
    - "<outlet> zeigt .. spiel|partie|duell|begegnung"
    - "von|bei|auf <outlet> live? übertragen"
    - "hat|haben|habe|hatte|hatten [mitte] im <outlet> ."
    - "in <outlet> gesetzt|setzte|setzt"
    - "<outlet> des|von? <club>? richtet|richtete sich .. auf <person>"
  players:
    - "<person> im tor"
    - "zwischen den pfosten"
    - "<club> übernimmt|übernahm [position]|kapitän? <person> definitiv|fix|fest? von|vom <club>"
    - "<person> [bei]? <club>? in der innenverteidigung beerben|ersetzen"
  team_mates:
    - "<person> folgt <person> [zu] <club>"
    - "könnte|dürfte|soll|wird <person> [zu] <club> folgen"
  unwanted:
    - "verbleib|verlängerung von <person> [bei] <club> ist|gilt .. unwahrscheinlich|ausgeschlossen"
    - "keinen neuen vertrag mehr? anbieten"
    - "wird|soll [mitte] keinen neuen vertrag mehr? erhalten|bekommen"
    - "bietet|gibt <person> keinen neuen vertrag"
    - "erhält|bekommt .. keinen|kein neuen|neues vertrag|vertragsangebot"
    - "<club> verzichtet auf eine verlängerung|vertragsverlängerung"
    - "hoffnung auf einen verbleib [mitte] aufgegeben"
    - "nicht mehr unverkäuflich"
    - "<person>|ihn .. nicht mehr halten"
    - "ist für <club> .. kaum zu halten"
    - "will|möchte .. nicht mehr bleiben"
  wanted:
    - "um <person> zu verpflichten|holen|finanzieren , muss|müsste|müssen"
    - "um <person> verpflichten|holen|finanzieren zu können"
    - "um sich <person> leisten zu können"
  turned_down:
    - "<club> kassiert|kassierte|erhält|erhielt|bekommt|bekam von|vom <club> eine|einen absage|abfuhr|korb für"
    - "<club> kassiert|kassierte|erhält|erhielt|bekommt|bekam eine|einen absage|abfuhr|korb von|vom <club> für"
  sporting:
    - "beobachtet|beobachten|überwacht die fitness|verletzung|genesung von <person>"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "kaufoption|kaufrecht"
    - "darf|dürfen|kann|können .. ihn .. [buy_him]"
    - "per option [buy_him]"
    - "darf|dürfen|kann|können .. ihn .. für <money> [buy_him]"
    - "option zur|auf .. übernahme|verpflichtung"
  obligations:
    - "kaufpflicht|kaufverpflichtung|kaufzwang"
    - "verpflichtende|verpflichtender|verpflichtenden kaufoption"
    - "zum kauf verpflichtet"
    - "muss|müssen .. ihn .. [buy_him]"
    - "zwingend|automatisch ein|zum kauf"
    - "muss .. gekauft|fest_verpflichtet werden"
    - "automatisch .. fest verpflichtet"
  later_purchases:
    - "darf|dürfen|kann|können .. ihn .. [buy_him]"
    - "darf|dürfen|kann|können .. ihn .. für <money> [buy_him]"
  plain_loans:
    - "ohne|keine|kein|keinerlei anschließende? [purchase]"
    - "weder .. [purchase]|kaufpflicht noch eine? [purchase]|kaufpflicht"
    - "[purchase] gibt|besitzt|besitzen|hat|haben|wurde|ist|enthält .. nicht .|vereinbart|vorgesehen|enthalten"
  no_purchases:
    - "zieht|ziehen|gezogen|zog|gegriffen|griff"
    - "ob|oder|statt|lieber|verzichtet|verzichtete|verzichten|lehnt|lehnte|lehnen|abgelehnt|ausgeschlossen|verstreichen|verfallen|besaß|gestrichen"
    - "hatte|hatten .. kaufoption|kaufpflicht|kaufrecht"
    - "vom tisch"
  bound_since:
    - "seit dem|anfang|ende|vergangenem? <date>"
  starts:
    - "seit|ab dem? <date>"
    - "seit anfang|ende|vergangenem <date>"
  wage_shares:
    - "<percent> des|seines|vom gehalts|gehaltes|gehalt|salärs"
  free_loans:
    - "kostenlos|ablösefrei .. ausgeliehen|verliehen|ausleihen|verleihen|leihen"
    - "leiht|verleiht .. kostenlos|ablösefrei"
    - "kostenlos|ablösefrei auf leihbasis"
  no_deals:
    - "steht fest"
    - "stehe fest"
    - "stand fest"
    - "[schwung] zu? verleihen|verliehen|verleiht"
    - "verleiht|verleihen|verlieh dem|seinem|ihrem interesse|werben|wunsch|angriff|spiel"
    - "[bisher] [war]? [er]? [dauer]? von_<club>|vom_<club>? an <club> ausgeliehen|verliehen"
    - "[bisher] .. leihbasis|leihweise|leihgabe [bei]|für <club>"
    - "[bisher] nur? ausgeliehen|verliehen"
    - "war .. [bisher] [mitte] ausgeliehen|verliehen"
    - "nach seiner|ihrer einjährigen|halbjährigen|erfolgreichen|enttäuschenden? leihe|ausleihe"
    - "nach einer einjährigen|halbjährigen|erfolgreichen|enttäuschenden leihe|ausleihe in|[bei]"
    - "nach dem? ende|ablauf|abbruch der|des|seiner|seines [leihe]"
    - "von|aus seiner|einer|der leihe|ausleihe [mitte] zurück|zurückgekehrt"
    - "[leihe] [mitte] beendet|abgebrochen|abbrechen|abzubrechen"
    - "beendet|beendete die [leihe] von <person> [von] <club> vorzeitig"
    - "leihe|leihgeschäft endet|endete ,|."
    - "leihgabe|leihspieler <person> [mitte] zurück|definitiv|zurückholen|zurückgeholt"
    - "<club> -? leihgabe|leihspieler <person> kaufen|verpflichten|holen"
    - "aus der leihe .. ein kauf|fester|fixer"
    - "leihe|leihgeschäft|tausch|tauschgeschäft kommt|komme|ist|sei .. [abgelehnt]"
    - "verkauft|verkaufen|kauft|kaufen oder verleiht|verleihen|verliehen|leiht|leihen|ausleihen"
    - "[einst] [gratis] [mitte] [gekommen]"
    - "[einst]|<date> [gratis] .. [geholte]"
    - "[gratis] gekommen ,"
    - "[gratis] zu? verlieren"
    - "nicht [gratis] ziehen|gehen|abgeben|hergeben"
    - "ablösefreien|ablösefreier abgang|abschied|wechsel|verlust .. verhindern|vermeiden|verhindert|vermieden|vorbeugen|vorzubeugen"
    - "wäre|hätte [mitte] [gratis] gewesen|gegangen|[frei]"
    - "[gratis] ist|gibt|wird|bekommt .. nicht zu|geben"
  no_fees:
    - "steigen|stiegen|klettern|wachsen .. ausgaben|transferausgaben|einnahmen|transfereinnahmen .. auf [etwa]? <money>"
    - "steigen|stiegen|klettern|wachsen .. ausgaben|transferausgaben|einnahmen|transfereinnahmen .. <club> auf [etwa]? <money>"
    - "<money> durch|mit|aus verkäufe|verkäufen|spielerverkäufe|spielerverkäufen"
    - "[lohn]|[extra]|[bilanz]|[anteil] [betrag] [noch_so]? [etwa]? <money>"
    - "<money> -|an? [lohn]|[extra]|[bilanz]|[anteil]"
    - "<money> seines|des gehalts|salärs|lohns"
    - "jährlich|monatlich|wöchentlich [etwa]? <money>"
    - "<money> dotierten|dotierter|dotiert"
    - "<money> - vertrag|kontrakt|flop|fehleinkauf|missverständnis"
    - "verdient|verdiene|verdienen er|<person>? dort|künftig|derzeit|aktuell|bisher|netto [etwa]? <money>"
    - "der|er dort|künftig|derzeit|aktuell|bisher [etwa]? <money> kassiert|einstreicht|verdient"
    - "verdient|verdienen|kassiert|kassieren mit [etwa]? <money> mit"
    - "verzichtet|verzichte er dafür? auf [etwa]? <money>"
    - "an beraterhonoraren|provisionen|handgeld|gehalt werden|fließen|kommen [noch_so]? [etwa]? <money>"
    - "spart|sparen|spare <club>|[klub]? damit|so|dadurch? [etwa]? <money>"
    - "<money> einsparen|eingespart|einzusparen"
    - "<money> in|auf der|dem kasse|konto|festgeldkonto"
    - "<money> für|in neue? neuzugänge|zugänge|transfers|verstärkungen|spieler .|,|ausgegeben|investiert|zur|ausgeben|investieren"
    - "ausgaben|transferausgaben|einnahmen|transfereinnahmen [mitte] steigen|stiegen [mitte] auf [etwa]? <money>"
    - "einnahmen von [etwa]? <money> in|aus der? <competition>"
    - "[einst] .. <money> [mitte] [gezahlt]"
    - "[einst] [mitte] für|um [etwa]? <money> [mitte] [gekommen]|[geholte]"
    - "damals|einst|seinerzeit kostete|zahlte|zahlten|überwies|überwiesen .. <money>"
    - ", für [etwa]? <money> .. gekommen|geholt ,"
    - "einstige|einstigen|frühere|früheren|ehemalige|ehemaligen <money> - einkauf|mann|transfer|zugang"
    - "bisherige|bisheriger|alte [rekord] war|ist|liegt|lag .. bei|mit [etwa]? <money>"
    - "[rekord] von <money> brechen|übertreffen|knacken"
    - "marktwert|marktwerts [betrag]|bei|auf? [noch_so]? [etwa]? <money>"
    - "marktwert laut <outlet> :? [etwa]? <money>"
    - "marktwert wird|werde|liegt .. auf|bei [etwa]? <money>"
    - "für|kosten|kosteten|brachten|bringen <club>|sie? zusammen [etwa]? <money>"
    - "für das|die duo|trio|beiden .. <money>"
    - "und|aber kann|könnte|können ihn .. für [etwa]? <money> zurückkaufen|zurückholen"
    - "dank|durch|wegen einer|eine|der [anteil] [noch_so]? [etwa]? <money>"
    - "zwischen angebot und forderung liegen|klaffen [noch_so]? [etwa]? <money>"
    - "differenz|lücke|unterschied [betrag] [noch_so]? [etwa]? <money>"
    - "trennen|trennt|fehlen [noch_so] [etwa]? <money>"
    - "erhöht|erhöhte|erhöhen .. [angebot] [mitte] um [etwa]? <money>"
    - "<money> mehr|weniger als zuletzt|zuvor|bisher|beim|<club>"
    # What is asked, where the offer falls short of it.
    - "unter den .. geforderten|verlangten|aufgerufenen <money>"
    - "entfernt|weg von den .. geforderten|verlangten|aufgerufenen <money>"
    # A club's other business.
    - "neue|neues stadion|trainingszentrum .. kostet|kostete [etwa]? <money>"
    - "an tv-geld|tv-geldern|fernsehgeld|fernsehgeldern kassiert|erhält|bekommt <club> [etwa]? <money>"
    - "<money> an? tv-geld|tv-geldern|fernsehgeld|fernsehgeldern|preisgeld"
  raised:
    - "[angebot] .. auf [etwa]? <money> erhöht|aufgestockt|nachgebessert|verbessert|angehoben .|,|und"
    - "erhöhte|erhöhten .. [angebot] .. auf [etwa]? <money>"
    - "neue|zweite|verbesserte|nachgebesserte [angebot] liegt|beläuft bei|sich auf? [etwa]? <money>"
  market_values:
    - "marktwert|marktwerts .. <money>"
    - "marktwert .. <outlet> .. <money>"
    - "taxiert|schätzt|beziffert|führt ihn|<person> auf|mit [etwa]? <money>"
    - "<money> wert"
  prizes:
    - "<competition> bringt|garantiert [etwa]? <money>"
  other_ends:
    - "vertrag mit dem|seinem|ihrem? sponsor|hauptsponsor|trikotsponsor|ausrüster .. bis|endet zum|am|ende? <date>"
    - "bis zum|ende? <date> gesperrt"
    - "eine transfersperre bis zum|ende? <date>"
    - "transfersperre gilt|läuft bis zum|ende? <date>"
  old_ends:
    - "bisheriger|bisherige|bisheriges|alter|alte vertrag|kontrakt|arbeitspapier"
    - "seinen|ihren|den|sein|noch .. <date> laufenden|gültigen|datierten|auslaufenden|befristeten|endenden"
    - "ursprünglich"
    - "über <date> hinaus"
    - "obwohl der alte|aktuelle|bisherige noch bis"
  offered_ends:
    - "einen vertrag bis <date> bekommen|erhalten|unterschreiben soll|würde"
    - "bietet|bot|bieten|winkt .. einen|ein vertrag|kontrakt"
    - "bietet|bot|bieten <club> .. einen vertrag"
# Without qualifiers/bid_again: with its words no text was read better.
# Without qualifiers/on_the_way: "auf dem Weg nach" is read rightly without it.
# Without qualifiers/too_low: "zu wenig für" is read rightly without it.

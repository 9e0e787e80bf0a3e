# The form of a deal, contracts and prices.
deals:
  loan: ["keine kaufoption", "ohne kaufoption", "kaufoption .. nicht", "kaufoption .. gibt es nicht", "auf leihbasis", "leihweise", "leihe", "leihgeschäft", "leihgeschäfts", "ausleihe", "leihvertrag", "leihdeal", "leih-deal", "zur leihe", "per leihe", "als leihgabe", "leihspieler", "leihgabe", "{ausleihen}", "{leihen}", "{verleihen}", "einjährige leihe", "leihfrist", "leihgebühr", "leiht .. aus", "leihen .. aus", "lieh .. aus", "leihjahr", "kein|ohne kaufrecht", "kaufrecht .. nicht"]
  loan+option: ["kaufoption", "mit kaufoption", "inklusive kaufoption", "leihe mit kaufoption", "leihgeschäft mit kaufoption", "option auf .. verpflichtung|kauf|übernahme", "option zum kauf", "kauf-option", "anschließender kaufoption", "anschließende kaufoption", "option auf einen festen transfer", "kaufrecht"]
  loan+obligation: ["kaufpflicht", "mit kaufpflicht", "inklusive kaufpflicht", "leihe mit kaufpflicht", "kaufverpflichtung", "kauf-pflicht", "kaufzwang", "anschließender kaufpflicht", "anschließende kaufpflicht", "pflicht zum kauf", "verpflichtende|verpflichtender|verpflichtenden kaufoption", "pflichtkauf"]
  free: ["keine ablöse", "ablöse .. nicht fällig", "ablösefrei", "ablösefreie", "ablösefreien", "ablösefreier", "zum nulltarif", "ohne ablöse", "ohne ablösesumme", "vertragslos", "vertragslose", "vertragslosen", "vereinslos", "vereinslose", "vereinslosen", "nach auslaufen .. vertrags|vertrages|kontrakts", "nach vertragsende", "vertragsauflösung", "{auflösen}", "löste .. auf", "auflösung .. vertrags|vertrages", "free agent", "kostenlos"]
  swap: ["tauschgeschäft", "tauschdeal", "tausch-deal", "spielertausch", "im tausch", "tausch", "verrechnet"]
  permanent: ["fest", "dauerhaft", "permanent", "endgültig", "fester transfer", "festen transfer", "feste verpflichtung", "fest verpflichten|verpflichtet|übernommen|übernehmen", "nicht ablösefrei"]
  not_sure: ["leihe oder kauf", "leihweise oder fest", "fest oder leihweise", "leihe oder ein? fester? transfer", "leihe oder verkauf"]
# Words that rule out an obligation to buy; they end where the words for one end.
no_obligation: ["keine|ohne kaufpflicht|kaufverpflichtung|kaufzwang", "kaufpflicht|kaufverpflichtung gibt|besteht es? nicht"]
contracts:
  # a contract that is signed with the step told of: no fact of its own
  new: ["{unterschreiben}", "{unterzeichnen}", "{erhalten} .. vertrag|kontrakt", "vertrag .. erhalten|erhält|unterschrieben|unterschreiben|unterschreibt|unterzeichnet|unterzeichnen", "{bekommen} .. vertrag", "{ausstatten} mit .. vertrag", "einigung auf .. vertrag", "{einigen} .. vertrag", "{verlängern}", "{anbieten} .. vertrag", "neuen vertrag", "neuer vertrag", "{verständigen} .. vertrag", "{binden} sich bis"]
  bound: ["gebunden", "unter vertrag", "datiert", "vertraglich", "vertrag|kontrakt|arbeitspapier|vertrags|kontrakts|papier|vertrages"]
  until: ["vertrag|kontrakt des|von|der .. bei|beim|in .. endet|läuft|lief", "{auslaufen} .. vertrag|kontrakt", "vertrag|kontrakt .. läuft|lief", "läuft|lief|laufe .. aus", "{auslaufen}", "bis .. unter vertrag", "bis .. gebunden", "bis .. vertraglich", "bis .. vertrag", "vertrag .. läuft|lief|laufe .. bis", "vertrag .. gilt|endet|datiert|ist .. bis", "vertrag .. läuft .. aus", "vertrag läuft noch? bis", "vertrag bis", "vertrags bis", "kontrakt .. läuft|endet|gilt .. bis", "kontrakt bis", "arbeitspapier .. läuft|ist|gilt .. bis", "arbeitspapier bis", "unter vertrag", "bis .. unter vertrag", "gebunden", "bis .. gebunden", "vertraglich bis", "bis .. vertrag", "noch bis .. vertrag", "vertrag besitzt", "besitzt|hat|hatte|habe .. vertrag bis", "besitzt|hat|hatte|habe noch? bis", "vertrag .. im sommer aus", "vertrag endet", "vertrag .. endet", "läuft noch bis", "läuft .. vertrag .. aus", "läuft bis", "vertrag .. läuft", "vertraglich noch? bis", "noch bis .. gebunden", "laufzeit bis", "kontrakt .. gültig", "vertrag .. gültig bis"]
  out: ["vertragsende", "vertrag .. läuft aus", "vertrag .. ausläuft"]
  expired: ["vertrag .. ausgelaufen", "vertrag .. abgelaufen", "ausgelaufener vertrag", "vertrag lief aus", "vertrag .. aufgelöst", "vertragsauflösung"]
# What a contract has left where no date is told: a length, a year, its last season, or next to nothing.
time_left:
  length: ["noch <length> vertrag|restlaufzeit", "noch <length> lang? .. unter vertrag", "noch <length> .. gebunden|gültig", "vertrag|kontrakt .. läuft|gilt .. noch <length>", "vertrag|kontrakt .. noch <length> läuft|gilt", "läuft .. vertrag|kontrakt .. noch <length>", "<length> vor vertragsende|vertragsablauf", "<length> restlaufzeit|restvertrag", "läuft in <length> aus", "in <length> ausläuft", "noch für? <length> an .. <club> gebunden"]
  year: ["noch eine saison|spielzeit unter? vertrag", "vertrag|kontrakt .. läuft|gilt .. noch eine saison|spielzeit"]
  season: ["letzte|letztes|letzten vertragsjahr", "letzte|letzten jahr seines|ihres vertrags|vertrages|kontrakts"]
  expiring: ["auslaufendem|auslaufenden|auslaufender|auslaufende vertrag|kontrakt"]
prices:
  asking: ["zu haben", "für rund|etwa|knapp <money> zu haben", "für <money> zu haben", "{fordern}", "{verlangen}", "{fordern} rund|etwa|mindestens|knapp|circa|um_die|bis_zu", "{verlangen} rund|etwa|mindestens|knapp|circa", "gefordert|verlangt", "preisschild", "preisschild von|über", "forderung", "forderung von|liegt|beträgt", "ablöseforderung", "ablöseforderung von|liegt|beträgt", "schmerzgrenze", "schmerzgrenze liegt|von|bei", "{aufrufen}", "{aufrufen} rund|etwa|mindestens", "preis von|liegt", "ablösevorstellung", "ablösevorstellungen", "kostenpunkt", "{erhoffen}", "marktwert", "marktwert von|liegt|beträgt", "{taxieren}", "{bewerten} mit", "{beziffern}", "wert von|beträgt|liegt", "{haben.inf} .. wollen", "ab <money>", "erst ab", "nicht unter|unterhalb", "{wollen.third} mindestens", "bereit .. ab", "mindestens <money>", "mindestens <money> verlangt|fordert", "stehen|steht im raum", "will|wollen mindestens|rund|wenigstens"]
  quoted: []
  paid: []
  clause: ["ausstiegsklausel", "ausstiegsklausel von|über|liegt|beträgt|in", "ausstiegsklausel in höhe von", "ausstiegsklausel .. von|über", "klausel", "klausel von|über|liegt", "freigabeklausel", "festgeschriebene ablöse|ablösesumme", "festgeschriebenen ablöse|ablösesumme", "festgeschrieben", "exit-klausel", "ausstiegsoption", "fixe ablöse|ablösesumme", "fixen ablöse|ablösesumme"]
  cost: ["{kosten}", "{kosten} rund|etwa|knapp|bis zu"]
sell_on: ["weiterverkaufsbeteiligung", "weiterverkaufsklausel", "weiterverkauf", "beteiligung"]
costs: ["ablösefrei", "zum nulltarif", "kleine ablöse", "geringe ablöse", "symbolische ablöse", "überschaubare ablöse", "schnäppchenpreis"]
lengths: ["vertrag über <length>", "<length> vertrag"]
# Without prices/paid: with its words no text was read better.
# Without prices/quoted: "verlangt von" is read rightly without it.

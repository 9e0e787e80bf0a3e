# The form of a deal, contracts and prices.
deals:
  loan: ["op huurbasis", "huurbasis", "uitleenbeurt", "verhuurperiode", "huurdeal", "huurovereenkomst", "{huren}", "{verhuren}", "{uitlenen}", "uitgeleend", "huurling", "huurcontract", "huurt", "verhuur", "{stallen}"]
  loan+option: ["optie tot koop", "koopoptie", "aankoopoptie", "met koopoptie", "met een optie tot koop", "optie op definitieve"]
  loan+obligation: ["verplichte koop", "verplichte aankoopoptie", "aankoopverplichting", "koopverplichting", "verplichte koopoptie", "verplichting tot koop"]
  free: ["transfervrij", "transfervrije", "gratis", "clubloos", "clubloze", "einde contract", "zonder transfersom", "aflopend contract", "contract .. ontbonden", "{ontbinden} .. contract", "vrije transfer"]
  swap: ["ruildeal", "ruil", "in ruil voor", "spelersruil"]
  permanent: ["definitief", "definitieve", "permanente", "vaste transfer"]
  not_sure: ["huur of koop"]
# Words that rule out an obligation to buy; they end where the words for one end.
no_obligation: ["geen|zonder koopverplichting|aankoopverplichting", "niet verplichte koopoptie|aankoopoptie"]
contracts:
  # a contract that is signed with the step told of: no fact of its own
  new: ["{tekenen}", "{bijtekenen}", "{verlengen}", "nieuw contract", "{bieden} .. contract", "{aanbieden} .. contract", "contract .. getekend|ondertekend", "zet zijn handtekening"]
  bound: ["contract", "verbintenis", "ligt|lag|liggen", "vast", "onder contract", "vastligt|vastlag", "gebonden", "overeenkomst"]
  until: ["contract loopt|liep|eindigt", "aflopend contract", "{aflopen} .. contract", "contract .. loopt .. af"]
  out: ["einde contract"]
  expired: ["contract liep af", "contract .. afgelopen", "{ontbinden} .. contract"]
# What a contract has left where no date is told: a length, a year, its last season, or next to nothing.
time_left:
  length: ["nog <length> contract", "nog <length> .. onder contract", "contract .. loopt nog <length>"]
  season: ["laatste contractjaar", "laatste jaar van zijn|haar contract"]
  expiring: ["aflopend|aflopende contract"]
prices:
  asking: ["{vragen}", "{eisen}", "{vragen} minstens|minimaal|ongeveer|zo'n|circa|rond", "vraagprijs", "vraagprijs van|bedraagt|ligt", "prijskaartje", "prijskaartje van", "minimaal|minstens <money>", "marktwaarde van", "{verlangen}"]
  quoted: []
  paid: []
  clause: ["afkoopclausule", "afkoopsom", "gelimiteerde transfersom", "ontsnappingsclausule", "vertrekclausule", "afkoopclausule van", "clausule van"]
  cost: ["{kosten}"]
sell_on: ["doorverkooppercentage", "doorverkoop"]
costs: ["transfervrij", "gratis", "symbolisch bedrag", "klein bedrag", "bescheiden bedrag"]
lengths: ["contract van|voor <length>", "<length> contract"]
# Without prices/paid: with its words no text was read better.
# Without prices/quoted: with its words no text was read better.
# Without time_left/year: "nog een seizoen onder contract" is read rightly without it.

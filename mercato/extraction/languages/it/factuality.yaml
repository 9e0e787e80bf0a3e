# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["anno fa", "anni fa", "mesi fa", "stagioni fa", "estati fa", "anno scorso", "scorso anno", "scorsa estate",
  "estate scorsa", "scorsa stagione", "stagione scorsa", "scorso inverno", "scorsa sessione", "già in estate", "in passato",
  "all'epoca", "da ragazzo"]
# What leads back from there.
now: ["ora", "adesso", "oggi", "stavolta", "questa volta", "finalmente"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["spera", "sperava", "sperano", "esclude", "escluso", "scartat*", "rifiuta di", "rifiutato di", "non ha intenzione",
  "invece di", "anziché", "piuttosto che", "valuta se", "decidere se", "presto"]
# A suitor without a name.
third_parties: ["un club", "un altro club", "altri club", "una società", "una squadra", "estero", "arabi"]
# What may be open, over or untrue while the deal is not.
side_matters: ["numero di maglia", "cifra", "cifre", "durata", "dettagli", "staff", "carriera", "infortunio", "data"]
# What makes a "no" one for now, or for a price.
limits: ["se", "finché", "fino", "prima", "ancora", "senza", "a meno", "per ora", "al momento", "adesso", "ora", "subito", "solo",
  "soltanto", "oltre", "cifre", "prezzo", "definitivo", "prestito", "gratis", "zero", "svincolato"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["compreso", "incluso", "meno", "netto", "girare", "girato", "girata", "girarne", "dovrà", "più"]

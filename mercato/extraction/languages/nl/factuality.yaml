# Words that take back a wording beside them; "*" stands for more letters.
# A time before the news of the day.
bygone: ["jaar geleden", "jaren geleden", "maanden geleden", "seizoenen geleden", "vorig jaar", "vorige zomer", "vorig seizoen",
  "afgelopen seizoen", "destijds", "indertijd", "ooit", "in het verleden", "als tiener"]
# What leads back from there.
now: ["nu", "vandaag", "inmiddels", "intussen", "ondertussen", "ditmaal", "dit keer", "alsnog"]
# What follows is hoped for, refused, or only somebody's claim.
unreal: ["hoopt", "hoopte", "hopen", "weigert", "weigerde", "in plaats van"]
# A suitor without a name.
third_parties: ["een club", "een andere club", "andere clubs", "een ploeg", "buitenland*"]
# What may be open, over or untrue while the deal is not.
side_matters: ["rugnummer", "looptijd", "contractduur", "details", "technische staf", "carrière", "loopbaan", "blessure"]
# What makes a "no" one for now, or for a price.
limits: ["als", "tenzij", "zolang", "voordat", "tot", "nog", "zonder", "voorlopig", "vooralsnog", "momenteel", "nu", "pas",
  "alleen", "meer dan", "prijs", "definitief", "huur", "deze winter"]
# Money that a seller passes on, or will get besides the fee.
deductions: ["min", "minus", "afstaan", "afdragen", "moet", "plus", "inclusief"]

# What tells news of other sports from that of football; the English table says what each entry holds.
sports: ["basketbal*", "handbal*", "volleybal*", "hockey*", "ijshockey*", "korfbal*", "honkbal*", "formule 1", "f1", "wielrennen", "schaatsen",
  "bnxt"]
sections: ["autosport", "darts", "golf", "atletiek", "veldrijden", "zaalvoetbal"]
signs: ["wielrenner*", "renner", "wielerploeg*", "schaatser*", "schaatsster*", "schaatsploeg*", "coureur", "renstal", "cirkelloper*",
  "cirkelloopster*", "passer-loper", "strafcorner*", "point guard", "hoofdaanvaller", "aces"]
football: ["voetbal*", "spits", "middenvelder*", "verdediger*", "aanvaller*", "linksback", "rechtsback", "buitenspeler*", "keuken kampioen divisie",
  "serie a", "knvb", "doelman", "keeper"]
before_aside: ["zoals", "vader", "moeder", "zoon", "broer", "zus", "eigenaar*", "investeerder*", "fan", "voormalig*", "oud"]
behind_aside: ["legende", "icoon", "stijl", "eigenaar*", "investeerder*", "fan"]
pasts: ["als kind", "in zijn jeugd", "*verleden", "tot zijn", "begon als", "vroeger"]
hints: ["*opbouwer", "rebounds", "zaalvoetbal*", "futsal*"]

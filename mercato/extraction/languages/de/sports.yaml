# What tells news of other sports from that of football; the English table says what each entry holds.
sports: ["basketball*", "handball*", "volleyball*", "eishockey*", "formel 1", "formel-1", "radsport*", "bbl", "hbl", "del2"]
sections: ["del", "motorsport", "wintersport", "golf", "darts", "leichtathletik", "mehr sport"]
signs: ["kreisläufer*", "point guard", "shooting guard", "power forward", "small forward", "diagonalangreifer*", "außenangreifer*", "mittelblocker*",
  "zuspieler*", "del-*", "der del", "die del", "wide receiver", "running back", "touchdown*", "rennstall*", "radprofi*", "dreierspezialist*",
  "rückraumspieler*", "rückraumshooter*", "rückraumrechte*", "rückraumlinke*", "rückraummitte*", "für den rückraum", "siebenmeter*", "rundfahrer*",
  "rennställe"]
football: ["fußball*", "fussball*", "mittelfeld*", "innenverteidiger*", "außenverteidiger*", "linksverteidiger*", "rechtsverteidiger*",
  "mittelstürmer*", "sechser", "dfb", "serie a", "regionalliga*", "abwehrspieler*"]
before_aside: ["wie", "vater", "mutter", "sohn", "bruder", "schwester", "*besitzer*", "*eigentümer*", "investor*", "fan", "früher*", "ehemalig*"]
behind_aside: ["legende", "ikone", "stil", "manier", "vorbild", "besitzer*", "eigentümer*", "investor*", "fan", "sohn", "vater", "im strafraum"]
pasts: ["als kind", "als junge", "als jugendlicher", "vergangenheit", "in der jugend", "in seiner jugend", "spielte früher", "bis zur *-jugend"]
hints: ["aufbauspieler*", "im rückraum", "innenblock", "rebounds", "cockpit"]

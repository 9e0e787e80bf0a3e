# The words by which a club that no register knows is told; they hold in every language.
# What sort of club it is, in letters: as they are written here, or all in capitals. Before or behind the name.
letters: [AA, AAC, AC, ACD, ACF, AF, AFC, AS, ASC, ASD, ASK, ASKÖ, ASV, ATSV, ATUS, BFC, BK, BSC, BSG, BSV, BV, CA, CD, CDF, CE, CF, CFC, CP, CR, CS, CSC, CSD, CSKA, CSM, DJK, DSC, DSV, EC, ES, ESA, ESC,
  ESM, ESV, FBC, FC, FCM, FF, FFC, FK, FSV, FV, GC, GD, GKS, GNK, HNK, IF, IFK, IK, JK, JS, JSG, KAS, KF, KFC, KRC, KS, KSC, KSK, KSV, KV, KVC, KVK, KVV, LKS, MFK, MKS, MSG, MTV, NK, OFC, OFK, PAS, PFC, PFK,
  RC, RCD, RFC, RKSV, RKVV, RSC, RSV, SC, SCD, SD, SG, SGV, SK, SKN, SKU, SO, SPG, SpVg, SpVgg, SS, SSC, SSD, SSV, SV, SVG, TSG, TSV, TuS, UA, UC, UD, UE, US, USC, USD, USK, USM, USV, VfB, VfL, VfR, VfV, VV]
# The same in words,
forms: [club, clube, calcio, balompié, sport club, sport-club, sportclub, sportklub, sportverein, sportfreunde, sportfreunden, fußballclub, fußballklub, polisportiva]
# and words that say it only together with another.
fillers: [associação, associazione, asociación, association, sociedade, sociedad, società, agrupación, football, futebol, fútbol, futbol, sport, sports, esporte, esportes, regatas,
  sportiva, sportive, sportif, esportiva, esportivo, desportiva, desportivo, deportiva, atlética, dilettantistica, recreativa, recreativo, cultural, social]
# What opens the names of many clubs, and is often a famous one's for short.
openings: [admira, alemannia, amicale, arminia, athletic, atletico, atlético, atlètic, austria, benfica, blau-weiss, blau-weiß, borussia, deportes, deportivo, dinamo, dynamo, einheit, eintracht,
  entente, estrela, estudiantes, étoile, fortuna, germania, gimnasia, gornik, górnik, grêmio, grün-weiss, grün-weiß, hapoel, hellas, hertha, independiente, inter, lokomotiv, lokomotive, maccabi, nacional, olympic, olympique, pogon, pogoń, pro,
  racing, racing club, rapid, rayo, real, red star, rot-weiss, rot-weiß, schwarz-weiss, schwarz-weiß, slavia, sparta, spartak, sporting, sporting club, union, unione, unión, união, viktoria,
  virtus, vorwärts, wacker, werder]
# Of these, the ones that may close a name as well: "Cúcuta Deportivo".
either_end: [athletic, atlético, deportivo, sporting club]
# Last words of clubs' names: behind a town or a strange word they make another club of it.
endings: [united, city, town, rovers, wanderers, county, albion, stars, boys, warriors, rangers, chiefs, kickers, north end]
# Further ones that are surnames or plain words too: they count only behind the first word of a club with one of the former.
rare_endings: [vale, borough, argyle, harriers, thistle, swifts]
# Behind a club's name, for its women's team.
women: [women, women fc, ladies, ladies fc, wfc, femminile, femenino, femenina, femenil, féminas, femení, feminino, feminina, féminin, féminine, féminines, frauen, vrouwen]
# Small words between these, or between them and the town.
links: [of, de, do, da, del, di, "d'", "d’", "y", e]
# First words of towns: whatever has a capital behind them is a part of the name.
town_prefixes: [bad, sankt, st, saint, sainte, san, sant, santa, santo, são, la, le, les, las, los, el, port, puerto, rio, río, new, nova, torre, castel, monte, vila]
# Of these, the ones that may open a surname too, and beside a club's letters are a town's all the same.
saints: [st, san]
# How the names of English towns end.
town_endings: [ham, ford, ton, bury, borough, field, wich, ley, mouth, pool, bridge, port, chester, stone, wick]

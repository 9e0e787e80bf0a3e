# Words inside names that tell what a name is that no register knows; they hold in every language.
club: [fc, cf, sc, ac, afc, nk, fk, sk, hnk, gnk, sv, tsv, fsv, vfl, vfb, ssc, rc, cd, ud, sd, ca, cr, ec, bk, if, aik, united, city, town, rovers, wanderers, athletic, albion, county, hotspur, sporting, racing, deportivo, dynamo, dinamo, lokomotiv, spartak, zenit, olympique, stade, real, atletico, borussia, eintracht, fortuna, union, club, clube, estudiantes, independiente, sociedad, juniors, red bulls, galaxy, kv, rsc, krc, pec, go ahead, al, ahly, rangers, thistle, academical, palace, villa, forest, argyle, orient, alexandra, argentinos, velez, universidad, gremio, atletica, calcio, polisportiva]
outlet: [news, times, sport, sports, gazzetta, gazette, corriere, daily, herald, telegraph, tribune, tv, radio, zeitung, bild, kicker, journal, post, mail, echo, record, mercato, mercury, chronicle, argus, guardian, magazine, online, press, deportivo, marca, equipe, podcast, diario, jornal, canale, rai, globo, presse, rundschau, blatt, anzeiger, mag, actu, foot, portal, blog, web, digital, notizie, noticias, notícias, nachrichten, kurier, desportivo, esportes, fichajes, rádio]
organisation: [group, association, federation, league, cup, stadium, arena, park, academy, uefa, fifa, fa, agency, board, ligue, liga, serie, bundesliga, championship, olympic, olympics, euro, euros, copa, coppa, trophy, ballon, shield, premier, champions, conference, europa, nations, world, street, road, bridge, lane, avenue, airport, hospital, university, school, ministry, government, bank, holdings, capital, partners, management, sportswear, adidas, nike, puma, instagram, twitter, facebook, youtube, covid, brexit, var, mls, efl, epl, pfa, psr, ffp, ucl, here, excl, exclusive, breaking, understand, confirmed, official, deal, done, update, transfer, news, live]
# Of all these, the words that are part of a surname behind a given name: "David Villa", "Wayne Bridge".
surnames: [al, villa, pec, velez, real, forest, park, bridge, lane, street, marca, press]
# What a club is called for short once its full name has been given.
shortened: [rovers, wanderers, albion, county, town, racing, dynamo, dinamo, union, fortuna, eintracht, borussia, united, city, villa, pirates]
# Of these, the ones that all the world uses for one club: the first of their row in shared_names.
renowned: [united, city]
# Names of which the first club in shared_names is meant in any country's news on foreign clubs.
known_abroad: [inter, atlético, atletico, sporting, santos]
# What stands behind a club's name for its second team.
second_teams: [ii, b, promesas]
# Nicknames that are everyday words or names, translations, or borne by clubs all over the world: they stand for a club
# only in a text that names it.
commonplace: [rovers, town, county, wanderers, cards, dale, pirates, warriors, crusaders, eaglets, lions, goats, griffin, griffins, bulls, buffaloes, bats, boars, devil, devils, falcons, farmers, greens, maroons, miners, panthers, snakes, zebra, zebras, witches, conquerors, aigles, loups, canaris, taureaux rouges, tricolores, athéniens, lobos, leones, águilas, dragones, canarios, zorros, diablo, decano, cacique, aurinegro, aurinegra, aurinegros, albirrojo, albirroja, albirrojos, blanquinegros, alvinegro, alvinegra, alvinegros, canarinho, glorioso, canarini, draghi, tori, löwen, roten, blauen, wolfe, hauptstädter, wiener, drachen, kickers, tricolor, leão, vovô, coelho, macaca, alvirrubro, alvirrubra, mais querido, time do povo, clube do povo, submarino, rojo, globo, academia, granate, lepra, lobo, embajador, tiburón, cremas, bolso, fortín, bicho, halcón, malevo, bodeguero, cuervos, verdinegro, la t, felinos, fiera, esmeraldas, rayos, bravos, embajadores, mirasol]
# Names of clubs that are words, places or people's names too. Such a name is the club only where it stands by itself, in a
# text that names a club of the same country, or no other club.
homely: [sport, remo, guarani, guaraní, vila nova, ponte, operário, portuguesa, junior, universitario, gimnasia, central, argentinos, unión, colón, instituto, sarmiento, patronato, ferro, atlas, cristal, alianza, libertad, medellín, león, santa fe, la u, católica, san pablo, san luis]
# For such names these countries count as one: their clubs trade with each other, and their papers use the same short names.
spanish_america: [arg, bol, chi, col, ecu, mex, par, per, uru, ven]
# Names that the register has for a club abroad, and that a paper of these countries uses for its own club of that name:
# as a rule,
first_at_home: [américa, america, independiente]
# or only without an article and among clubs of its country, for it tells of the famous one too.
second_at_home: [barcelona, everton, liverpool, racing, river, river plate]
# Nicknames of two clubs at once, those of their row in shared_names.
pairs: [manchester clubs, manchester sides, manchester-klubs, clubs de manchester, clubes de manchester, due milanesi, milan clubs]
# Small words that may stand inside a person's name.
particles: [van, der, den, de, del, della, di, da, dos, das, do, du, le, la, lo, el, al, bin, ibn, ten, ter, von, zu, st, san, ben, abu, mc, mac, "o", e, y, af]
# As they are written: what opens a surname behind a first name, whatever the word behind it is by itself;
prefixes: ["al-", "el-", "St. ", "van 't ", "van ’t ", "van ", "in 't ", "in ’t ", "op de ", "op den ", "op 't ", "op ’t ", "'t ", "’t ",
  "de los ", "De los ", "De Los ", "Dalle ", "Degli ", "Delle ", "Delli "]
# what opens one that stands alone, where it can be no preposition;
lone_prefixes: [Da, De, Di, Del, Della, Degli, De la, De las, De los, De La, De Las, De Los, Ten, Ter, Van, Van de, Van den, Van der, Van De, Van Den, Van Der]
# and what an apostrophe joins to one.
elided_prefixes: [D, Dell, M, N]
# Countries whose towns are surnames behind a language's `before_town_surnames`.
surname_countries: [ned, bel, ger]
# A Korean name is a family name and a first name of two syllables; both in their usual Latin spellings.
korean_families: [ahn, an, bae, baek, byun, cha, cho, choe, choi, chun, chung, eom, gang, go, goh, gwon, ha, han, heo, hong, hwang, im, jang, jeon, jeong, ji, jin, jo, joo, ju, jung,
  kang, ki, kim, ko, koo, kwak, kwon, lee, lim, moon, na, nam, noh, oh, paik, pak, park, ri, ryu, seo, seol, shim, shin, sim, son, song, suk, um, won, yang, yoo, yoon, yu, yun]
korean_syllables: [bae, beom, bin, bo, bum, byeong, byung, chan, chang, cheol, chu, chul, chung, dae, do, dong, du, eun, geon, geun, gi, gu, gue, gun, gwang, gyeong, gyu, ha, hae, han, hee,
  heung, ho, hong, hoon, hui, hun, hwa, hwan, hye, hyeok, hyeon, hyeong, hyo, hyuk, hyun, hyung, il, in, ja, jae, jeong, ji, jin, jo, jong, joo, joon, ju, jun, jung, kang, keun, ki, kwang, kwon,
  kyu, kyung, mi, min, mo, moon, myeong, myung, nam, ri, sang, se, seo, seok, seon, seong, seop, seung, shin, si, sik, so, soo, su, suk, sun, sung, tae, ui, uk, ung, won, woo, wook, woong,
  yeon, yeong, yong, yoon, young, yu, yun]
# Surnames in which a club's name stands behind a small word.
particled: [dos santos, van den bosch]
# Given names that are also the name of a country, club or city: with a capitalised word after it they are a person's.
given_names: [odd, wellington, alexandra, aslan, charlotte, donny, larissa, rosario, salvador, pau, romain, vasco, ado, albion, dane, will, mark, jordan, israel, chad, georgia, paris, chelsea, milan, florence, brooklyn, austin, santiago, valencia, everton, monaco, roma, carolina, virginia, alexandria, sydney, lorient, vienna, india, holland, norwich, vitoria, boston, lincoln, preston, barnsley, lazio, reading, bradford, burnley, sevilla, cordoba, leon, denver, houston, dallas]
# Articles that a club's nickname keeps in other languages.
articles: [les, los, las, die, der, os, gli, il, la, le, el]
# Names of outlets in which those of many others end.
outlet_endings: [sport, times, mail, express, record, telegraph, star, guardian, standard, observer]
# What one outlet is called for short, and many a local one behind its town,
local_titles: [times, mail, express, record, telegraph, star, guardian, standard, observer, echo, herald, chronicle, independent, sun, mirror, canal]
# or before it.
outlet_openings: [canal, folha]
# or before "of" and a place.
titles_of_places: [gazzetta, giornale, mattino]
# or before a town or an adjective, where the clause ends there.
leading_titles: [gazzetta, correo, sport]
# With a town behind it, a local station,
stations: [radio]
# or so where the clause ends there.
networks: [bbc, bleu]
# Words that are put beside an outlet's name, and name no second one: "DSports Radio".
outlet_kinds: [radio, tv, sport, sports, football, news, online, podcast, magazine]
# Known for their figures on players more than for their news.
databases: [transfermarkt]
# They count and value, and report no move.
statistics: [capology, whoscored, fbref, sofascore, opta, cies]
# Where journalists post; no source and no person. Not those of boilerplate.yaml: a podcast may yet be an outlet.
platforms: [twitter, instagram, facebook, youtube, tiktok, twitch, telegram, whatsapp, bluesky, patreon, substack, podcast]
# What the name of a site ends in, also with a capital: "Football.London".
site_endings: [com, net, org, london]
# Words that open the credit of a picture.
pictures: [photo, photos, picture, pictures, image, foto, fotos, fotografía, fotografia, imagen, imagem, immagine, beeld]
# What an agency joins to a headline's first word with a hyphen.
slugs: [Soccer, Football, Fútbol, Futebol]
# In brackets behind a name, these point to a picture.
pointers: [pictured, pictured above, pictured below, pictured left, pictured right, above, below, left, right, photo, foto, nella foto, in foto, a sinistra, a destra, en la foto, en la imagen, izquierda, derecha, im bild, links, rechts, l., r., li., re., notre photo, en photo, à gauche, à droite, na foto, à esquerda, à direita]
# Beside a platform's name these name no outlet.
channels: [channel, kanal, canal, canale, chaîne, live]
# Groups that own clubs; no club, no person and no source.
owners: [ineos, blueco, clearlake, fsg, kse, enic, pif, qsi, redbird, oaktree, exor, suning]
# Makers of boots and shirts, with whom players sign as with clubs; likewise none of these.
outfitters: [nike, adidas, puma, umbro, skechers, castore, kappa, hummel, joma, reebok, mizuno, diadora, uhlsport, reusch, asics, errea]
# Firms with which clubs sign and renew, or the last word of their names; none that is somebody's name in football.
sponsors: [airways, airlines, air, telecom, telekom, energy, insurance, seguros, assicurazioni, versicherung, crypto, casino,
  spotify, rakuten, herbalife, mahou, caixabank, iberdrola, movistar, kutxabank, hyundai, jeep, audi, volkswagen, chevrolet, bmw,
  allianz, evonik, veltins, rewe, postbank, lbbw, signal iduna, vodafone, indeed, groupama, accor, aushopping, pirelli, betsson,
  paramount, lenovo, konami, msc, mapei, mediacom, teamviewer, snapdragon, qualcomm, aia, axa, expedia, carlsberg, heineken, etihad, okx,
  betway, betano, bwin, unibet, winamax, parions, sportingbet, pixbet, superbet, crefisa, sagres, super bock, ziggo, mediamarkt]
# Prizes that somebody is described by.
awards: ["ballon d'or", pallone d'oro, balón de oro, bola de ouro, golden boot, golden shoe, golden glove, golden boy, golden ball, scarpa d'oro, bota de oro, soulier d'or, chuteira de ouro]
# Small words inside the names of clubs, besides the particles.
club_links: [and, of, the, "&", en, sur, am, im, an]
# All that may stand inside the name of a club that no list has.
club_joints: [de, del, della, di, da, do, dos, das, du, la, las, los, le, el, al, of, en, sur, am, im, an, der, "&"]
# Labels, with their colon, that name no outlet: the transfer section of any site, though one is called so,
section_labels: ["calciomercato:", "fichajes:"]
# and the word before a credit; on a text's last line that is the source of it all.
source_labels: ["source:", "sources:", "fonte:", "fonti:", "fuente:", "quelle:", "bron:"]
# What stands before the relay in a credit of any language: "(Bild, via Goal)".
credits: [via]
# Languages whose nicknames are adjectives, and stand with an "s" or without: "el club colchonero".
bent_nicknames: [it, es, fr, pt, nl]

# Further terms of a claim: the window it is for, what an amount pays for, costs without an amount, how sure it is.
when:
  summer_this: ["cet été", "durant cet été"]
  summer_coming: ["lors du mercato estival", "en été", "pour l'été", "au mercato estival", "lors du mercato d'été", "pas avant l'été", "attendra|attendront l'été", "durant|pendant l'été", "à|durant|pendant|lors_de l'intersaison", "durant|pendant le mercato estival|d'_été"]
  summer_ahead: ["l'été prochain", "pour l'été prochain", "prochaine intersaison|fenêtre_estivale", "prochain marché des_transferts? estival", "prochaine fenêtre de|des transferts estivale"]
  summer_next: ["l'été suivant"]
  winter_next: ["début de l'année prochaine", "début d'année prochaine", "début de l'an prochain"]
  window_last: ["dernier mercato"]
  winter_closed: ["dernier mercato hivernal", "dernier mercato d'hiver"]
  deadline: ["le dernier jour du mercato", "dans les dernières heures du mercato", "dans les derniers jours du mercato"]
  summer_last: ["l'été dernier", "l'été passé", "dernier mercato estival", "dernier mercato d'été"]
  winter_coming: ["en janvier", "cet hiver", "lors du mercato hivernal", "lors du mercato d'hiver", "au mercato d'hiver", "l'hiver prochain", "au mercato hivernal", "à_la|lors_de_la|durant_le|pendant_le|pour_le|dès_le|vue_du|ouverture_du mercato|marché|fenêtre|trêve hivernal|hivernale|d'_hiver", "pour l'hiver"]
  winter_last: ["l'hiver dernier", "l'hiver passé"]
  season_end: ["en fin de saison", "à la fin de la saison", "à l'issue de la saison", "au terme de la saison", "à la fin de l'exercice", "au_terme|à_l'_issue|à_la_fin de l'_exercice|cette_saison|cet_exercice", "une fois la saison terminée|achevée|finie", "en fin d'exercice"]
  season_next: ["la saison prochaine", "l'an prochain", "l'année prochaine", "la prochaine saison", "prochain mercato estival", "prochain mercato d'été", "pour le mercato estival", "pour le mercato d'été", "en vue du mercato estival", "en vue du mercato d'été"]
  season_next_end: ["à_la_fin|à_l'_issue|au_terme de la saison prochaine", "à_la_fin|à_l'_issue|au_terme de la prochaine saison"]
  season_last: ["la saison dernière", "la saison passée", "l'exercice dernier"]
  season_this: ["cette saison", "la saison en cours"]
  year_last: ["l'an dernier", "l'an passé", "l'année dernière"]
  month_last: ["le mois dernier"]
  month_next: ["le mois prochain"]
  winter_ahead: ["prochain|prochaine mercato|marché|fenêtre hivernal|hivernale|d'_hiver", "pour|vue_de la seconde|deuxième partie|moitié de la? saison", "pour la phase retour"]
  window_next: ["prochain mercato|marché_des_transferts", "prochaine fenêtre de|des transferts", "à|dès la réouverture du mercato|marché"]
  start_of: ["début <date>", "début d'_année|de_l'_année <date>"]
  middle_of: ["mi -? <date>"]
  end_of: ["au_terme|à_l'_issue|à_la_fin de la saison <date>"]
  hence: ["dans <length>"]
  ago: ["il y a <length>"]
summers: ["été", "l'été", "à l'été"]
winters: ["janvier", "hiver", "l'hiver", "à l'hiver"]
# For the patterns below: what ties a noun to its sum, and what makes a sum a rough one.
lists:
  of: ["de", "d'", "estimé à", "estimée à", "évalué à", "avoisinant", "avoisinant les", "de l'ordre de", "proche de", "supérieur à", "est de"]
  about: ["environ", "près de", "plus de", "quelque", "au moins", "moins de"]
# Between a sum and the word for add-ons one of these shows that the sum is not theirs: "£40m plus add-ons".
beside_add_ons: ["plus", "+", "hors", "sans"]
behind_add_ons: ["compris", "comprises", "inclus", "incluses"]
money_kinds:
  fee: ["pour|contre un prix"]
  loan_fee: ["prêt payant", "indemnité de prêt", "pour le prêt"]
  option: ["option d'achat", "option d'achat fixée", "option non obligatoire", "oa", "transformer en achat"]
  obligation: ["obligation d'achat", "option d'achat obligatoire", "option obligatoire"]
  add_ons: ["bonus", "de bonus", "en bonus"]
  asking_price: ["{réclamer}", "{exiger}", "{demander}", "prix"]
  valuation: ["{évaluer} à", "{valoriser} à", "estimé à", "valeur marchande"]
  release_clause: ["clause libératoire", "clause", "clause de départ"]
costs: ["euro symbolique", "somme symbolique", "prix cassé", "montant non divulgué", "transfert record", "somme modique", "gratuitement", "montant record"]
cost_openers: ["un", "une", "le", "la", "pour", "à", "contre"]
cost_links: ["ou", "et", "pour", "un", "une", "peut-être", "même", "à", ","]
# Money that is neither a fee nor pay for a stated period: an agent's, a budget, the price of buying back.
other_sums: ["prime à|de la? signature [of] [about]? <money>", "<money> de|en prime à la signature", "<money> de|en commission|commissions|dettes|budget|pertes|déficit", "commission|commissions|salaire|budget|dette|déficit [of] [about]? <money>", "qui|il gagne|gagnait [about]? <money>", "contrat de [about]? <money>", "déjà dépensé|investi [about]? <money>", "écart|différence|plus-value|économie .. de|d' [about]? <money>", "<money> d' écart|économies", "<money> de plus-value|différence", "<money> séparent|séparaient", "augmenté|augmente|relevé|baissé|baisse .. de <money> son|sa", "<person> , qui touchera|toucherait|gagnera|gagnerait [about]? <money>", "<money> à dépenser", "économise|économiser|économisera [about]? <money>", "clause|option de rachat de|à [about]? <money>", "<money> pour les deux", "<money> pour le duo", "<money> de centimes|dinars", "demande|demandent|réclame|réclament|exige <money> de plus pour", "amende de <money>", "<money> d' amende"]
# A contract is his already, and not on offer; asked only where the text names no club of his.
running_contract: ["fin de contrat", "sous contrat", "expir*", "lié", "liée", "son contrat", "dont le", "dernière année", "son bail", "engagé"]
wages:
  week: ["<money> nets|bruts par semaine"]
  month: ["<money> nets|bruts par mois", "<money> nets|bruts mensuels", "salaire mensuel [of] [about]? <money>"]
  year: ["<money> nets|bruts par an", "<money> nets|bruts annuels", "salaire annuel [of] [about]? <money>"]
  season: ["<money> nets|bruts par saison", "<money> net|brut par saison"]
net: ["nets", "net", "après impôts"]
gross: ["bruts", "brut", "avant impôts"]
lengths: ["contrat de|d'|pour <length>", "bail de|d' <length>", "engagé|engagée pour <length>", "accord de|sur <length>", "{prolonger} de|d'|pour <length>", "{signer} pour? <length>"]
sell_on: ["à la revente", "plus-value", "une future revente", "un futur transfert"]
speculation: ["pourrait", "pourraient", "peut-être", "rumeur", "rumeurs", "éventuel", "éventuelle", "n'est pas à exclure"]
reporting: ["semble", "selon", "d'après", "aurait", "auraient", "serait", "seraient", "paraît-il", "il se dit"]
# Verbs beside which "in the summer" is the last one, and verbs beside which no clause looks back.
hindsight: ["était", "étaient", "avait", "avaient", "voulait", "-ait", "-aient", "fut", "a failli", "a voulu", "a été approché", "a été proche"]
no_hindsight: ["est", "sont", "a", "ont", "sera", "va", "pourrait", "veut", "-rait", "-raient", "-era", "-ira", "-dra", "-rra", "fera", "-ront", "vont", "doit", "peut", "veulent",
  "reste", "souhait", "intérêt", "parfait", "forfait"]
expiring: ["expire", "libre"]
pre_contract: ["pré-contrat", "précontrat"]
no_arrival: ["prêt", "prêté", "reviendra", "retournera", "retour", "équipe première", "frère", "signera"]
of_a_move: ["club", "compter", "elle", "gratuitement", "il", "libre", "n'", "ne", "officiellement", "opération", "partir", "seulement", "transfert"]
ahead_of: ["en vue de", "en vue du"]
before_summer: ["avant l'été", "avant cet été", "avant la fin de la saison", "avant juin", "avant juillet"]
not_happening: ["se fera pas", "arrivera pas", "partira pas", "bougera pas", "viendra pas", "passera pas", "recrutera pas", "aucun transfert", "aucune offre", "ne rejoindra pas"]
bounding: ["depuis"]
meant_for: ["pour"]
perfect: ["a", "ont"]
attempted: ["tenté", "essayé", "proposé", "offert", "suivi", "sondé", "approché", "courtisé"]
at_expiry: ["à l'issue de son contrat", "à la fin de son contrat", "au terme de son contrat", "pré-contrat", "précontrat"]
waiting: ["attendre", "attendra", "attendront"]
not_then: ["plutôt que"]
upon: ["quand", "lorsque"]
# Each of these turns a condition round: "if they fail to sign him".
failing: ["pas", "sauf", "refuse", "refus", "faute de", "faute d'"]
# In a condition that names no destination, one of these tells that somebody leaves.
going: ["s'en va", "s'en allait", "s'en aille", "perdait", "perdaient", "perd", "perdre", "perdent", "passait la main", "passe la main", "s'en aller", "s'en vont"]
# Said of a deal, and words of failing too. In a condition that names nobody, that is the one spoken of last: "if that collapses".
falling_through: ["échec", "échoue", "échouait", "échouent", "échouaient", "échouer", "capote", "capotait", "capoter", "rate", "ratait", "ratent", "rataient", "à défaut", "tombe à l'eau", "tombait à l'eau", "n'aboutit pas", "n'aboutissait pas", "ne se fait pas", "ne se faisait pas", "dit non", "disait non", "échappe", "échappait"]
going_through: ["aboutit", "aboutissait", "se confirme", "se confirmait", "se concrétise", "se concrétisait"]
# What must come first, told without an "if": "they must first sell him". The learned step weighs whether a claim hangs on it.
prerequisites: ["doit d'abord", "doivent d'abord", "devra d'abord", "devront d'abord", "faudra d'abord", "faut d'abord", "mais d'abord", "au préalable", "qu'après", "seulement après", "tant que", "tant qu'", "passe par", "passera par", "encore faut-il", "la condition", "une condition", "faute de", "à défaut", "éventuel", "éventuelle", "faute d'", "à moins d'", "à moins qu'", "pourvu qu'", "pour autant que", "du moment que", "pour le cas où", "moyennant", "préalable", "pas avant", "au prix d'", "conditionne", "conditionné", "conditionnée", "soumis à", "soumise à", "suppose", "il faudrait", "doit être vendu", "doit vendre", "devra vendre", "doit partir", "d'avoir d'abord", "lié à", "liée à", "sans le départ", "sans un départ", "sauf départ", "dans l'impossibilité", "selon que", "admettons", "exige d'abord", "faudrait d'abord", "devrait d'abord", "vendre avant", "encore faudra-t-il", "fait dépendre", "tout dépend", "il faut pour cela", "suspendue à", "suspendue au", "tributaires", "uniquement avec", "à partir du moment où", "seule condition", "sine qua non", "seule une offre", "seule une proposition", "avant toute arrivée", "sans l'accord", "sans l'autorisation"]
# At the head of a clause they may suppose what it tells; "-ndo" is any word that ends so.
supposing: ["en -ant", "sans", "sauf", "privé de", "privée de", "qu'il", "qu'elle"]
# In a condition these tell an offer that nobody has made; to raise one tells that there is one.
first_offers: ["offre", "propose", "offrait", "proposait"]
# They look back on a step, and what follows hangs on its happening, or on its failing.
in_that_case: ["dans ce cas", "auquel cas", "dans cette hypothèse", "dans ce scénario", "dans cette optique", "le cas échéant", "si tel est le cas", "si c'est le cas", "si tel était le cas", "alors seulement", "pourrait alors", "serait alors", "aurait alors", "pourraient alors", "devrait alors", "se tournerait alors", "passerait alors", "si cela arrive", "si cela se confirme"]
otherwise: ["sinon", "dans le cas contraire", "faute de quoi"]
# With one of these an "if" tells an aim and no condition: "must sell A if they are to sign B".
aiming: ["veut", "veulent", "souhaite", "souhaitent"]
# What follows one of these waits for what stands before: "selling A could pave the way for B".
enabling: ["ouvrirait la voie", "ouvrir la voie", "ouvrirait la porte", "ouvrir la porte", "débloquerait", "financerait"]
# Beside a nationality one of these stands for that country's team: "the Belgian FA".
associations: ["fédération", "confédération"]
# The step behind one of these is still to be taken; so is the one before the next list's, and what is nearly done is not done.
pending: ["doit", "doivent", "devra", "devront", "peine à", "peinent à", "cherche un", "cherchent un", "attend une", "attendent une", "dans l'attente d'", "avant de faire", "avant de formuler", "loin d'un", "loin d'une", "difficilement"]
# Who awaits one of these has taken the step behind it.
answers: ["réponse", "retour"]
pending_behind: ["n'est pas encore officiel", "n'est pas encore officielle", "n'est pas officiel", "n'est pas officielle", "est encore loin", "se fait attendre"]
nearly: ["presque", "quasiment", "pratiquement"]
# The step behind one of these is in doubt altogether.
doubting: ["on ignore si", "aurait pu", "auraient pu", "aurait dû", "auraient dû"]
# A question with one of these takes its steps for granted; any other leaves them open.
open_questions: ["pourquoi", "comment", "qui", "quand", "où", "quel", "quelle", "quels", "combien"]
# Behind one of these, two first names share a surname.
siblings: ["frères", "sœurs", "jumeaux", "jumelles"]
# Set off by commas, what begins so has a past of its own: "Harkin, bought in January, is wanted".
retrospects: ["arrivé", "recruté", "recrutée", "acheté", "achetée", "débarqué", "déjà pisté", "déjà ciblé", "déjà courtisé", "prêté", "prêtée"]
persisting: ["reste intéressé", "toujours intéressé", "revient à la charge"]
# Behind a relative pronoun one of these tells his present pay, and no term of a move: "who earns £90,000 a week".
earning: ["touche", "touchait", "gagne", "gagnait", "perçoit", "percevait", "émarge"]
# With one of these a move is not done yet.
imminent: ["dans les prochaines heures", "bientôt officiel", "bientôt officielle", "sera officiel", "officialisera", "va officialiser", "annoncera", "va annoncer"]
# With one of these a move drags on: it is neither done nor given up.
delayed: ["traîne", "s'éternise", "prend du retard", "tarde à"]
# The words before the first and the last year of a spell: "from 2018 to 2022".
year_ranges: ["de à", "entre et"]
# Beside a month one of these makes it the one that has gone: "last January".
last_of_its_name: ["dernier"]
next_of_its_name: ["prochain"]
# Before a month or a season: when something happened.
at_a_time: ["en"]
# A contract is over at the time beside such a noun and verb, unless its clause has one of the last.
expiring_nouns: ["contrat", "bail"]
expired: ["a expiré", "a pris fin", "s'est terminé", "s'est achevé", "est arrivé à son terme", "est arrivé à échéance"]
unexpired: ["jusqu'en", "jusqu'au", "jusqu'à", "prochain"]
# The time beside one of these is no move's: "who turns 20 in July".
birthdays: ["fêtera", "anniversaire"]
# Beside one of these and an earlier year a sum or a form of deal is an old move's.
arrivals: ["arrivé", "arrivée", "recruté", "recrutée", "acheté", "achetée", "coûté", "débarqué", "prêté"]
# Likewise an old offer's.
refusals: ["refusé", "repoussé", "rejeté"]
# Idioms with a word that is an outlet too; behind a word of citing it is that outlet.
no_outlets: ["rectificatif", "correction", "précision", "analyse", "récapitulatif", "décryptage", "du monde", "equipe de france"]
durations:
  for_now: ["ce mois-ci", "immédiat", "immédiate", "tout de suite", "pour l'instant"]
  ending: ["fin", "fini*", "expir*", "termin*", "achèv*", "achev*", "échéance", "court", "courant", "rest*", "retour*", "revien*"]
  lending: ["*prêt*", "disposition"]
# Words of the market: beside one, a headline is not taken for team news or a piece on form.
market_words: ["mercato", "transfert", "officiel", "recrue", "nouveau", "nouvelle", "visite", "signe", "signature", "renfort", "bouclé", "présenté",
  "saison"]
# Beside one of these, "X to Leeds latest" may tell more than interest.
announcement_words: ["officiel", "fait", "bouclé", "imminent", "imminente"]
# In a headline, they make it one on somebody's form.
form_words: ["critiqué", "déçoit", "convaincre", "convainc", "brille", "revit", "blessé", "blessure", "doublé", "triplé", "décisif", "sifflé", "flop"]
# Looked for in the text itself; they change no other reading. The English table explains each.
signs:
  labels: ["officiel", "c'est officiel", "c'est fait", "mercato", "transferts"]
  wishing: ["espère que", "espèrent que", "souhaite que", "souhaitent que", "aimerait que", "veut que", "espoir que"]
  member_openers: ["est un", "est une", "est officiellement un", "est désormais un", "devient un", "devient une", "nouveau", "nouvel"]
  plural_endings: [">s", ">x"]
  fan_words: ["supporter", "supportrice", "fan", "de cœur", "de coeur", "de naissance", "d'origine", "pur jus"]
  new_coach: ["change d'entraîneur", "changement d'entraîneur", "nouvel entraîneur", "nouveau coach", "nouveau sélectionneur", "nouveau directeur",
    "comme entraîneur", "comme t1", "poste d'entraîneur", "poste de directeur", "limogé", "viré", "remercié",
    "sur le banc de", "sur le banc du"]

# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  sans_frais: ["sans indemnité", "gratuitement", "gratuit", "sans contrepartie financière"]
  purchase: ["option d' achat", "clause d' achat"]
  buy_him: ["l' acheter", "l' acquérir", "le recruter définitivement", "le conserver définitivement"]
  a: ["à", "au", "aux"]
  de: ["de", "du", "d'", "des"]
  passee: ["la saison dernière", "la saison passée", "l' an dernier", "l' an passé"]
  jour: ["lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi", "dimanche", "hier", "matin", "soir"]
  direct: ["en direct", "en clair"]
  pas_encore: ["pas encore", "toujours pas"]
  est: ["est", "sont", "serait", "seraient", "semble", "semblent", "paraît", "reste", "restent"]
  a_fait: ["a", "ont", "aurait", "auraient"]
  enfin: ["finalement", "depuis", "enfin", "désormais"]
  offre: ["offre", "proposition"]
  son_offre: ["l' offre", "la proposition", "cette offre", "cette proposition", "son offre", "sa proposition", "leur offre"]
  # An offer as the subject of a sentence, with who makes it and for whom.
  de_pour: ["de <club>", "du <club>", "pour <person>", "de <club> pour <person>", "du <club> pour <person>"]
  affaire: ["transfert", "dossier", "deal", "prêt", "opération", "arrivée", "venue", "signature", "prolongation", "piste"]
  de_a: ["<person>", "de <person>", "d' <person>"]
  vers: ["à <club>", "au <club>", "vers <club>", "avec <club>"]
  capoter: ["capoter", "échouer", "avorter", "tomber à l' eau"]
  conclu: ["bouclé", "bouclée", "conclu", "conclue", "finalisé", "finalisée", "acté", "actée", "acquis", "acquise", "fait", "faite"]
  refusee: ["refusée", "rejetée", "repoussée", "déclinée", "retoquée"]
  radar: ["dans le viseur", "dans les petits papiers", "sur les tablettes", "sur les radars", "dans le radar", "sur la short-list"]
  proche: ["son ami", "son amie", "son frère", "sa sœur", "son compatriote", "sa compatriote", "son ancien coéquipier"]
  bail: ["prolongation", "nouveau contrat", "nouveau bail"]
  lui: ["il", "elle", "le joueur", "la joueuse", "ce dernier", "celui-ci", "l' intéressé"]
  attirer: ["recruter", "attirer", "enrôler", "s' offrir", "faire venir"]
  environ: ["environ", "quelque", "près de", "plus de", "au moins", "jusqu' à", "seulement", "autour de", "pas moins de"]
  # From the name of a sum to its figure: "un salaire estimé à".
  monte: ["de", "d'", "à", "estimé à", "estimée à", "estimés à", "fixé à", "fixée à", "est de", "sera de", "serait de", "était de",
    "à hauteur de", "s' élève à", "passera de", "passera à", "atteint", "atteindrait", "atteignent", "avoisinant", "avoisinant les"]
  pont: ["pont d' or de", "contrat de", "contrat en or de"]
  gagne: ["gagne", "gagnera", "gagnerait", "gagnait", "émarge à", "émargera à", "émargerait à"]
  touche: ["touche", "touchera", "toucherait", "perçoit", "percevra", "percevrait", "empochera", "récupère", "récupérera"]
  paye: ["acheté", "achetée", "payé", "payée", "recruté", "recrutée", "acquis", "arrivé", "arrivée", "venu", "venue"]
  verse: ["déboursé", "dépensé", "investi", "versé", "misé"]
  chez: ["à <club>", "au <club>", "de <club>", "du <club>", "d' <club>", "par <club>", "en provenance de <club>"]
  jadis: ["il y a <length>", "voici <length>", "<length> plus tôt", "<length> auparavant", "l' été dernier", "l' hiver dernier",
    "l' été passé", "l' an dernier", "l' an passé", "la saison dernière", "la saison passée", "à l' époque"]
  gratis: ["libre", "gratuitement", "gratuit", "sans indemnité", "pour zéro euro", "à zéro euro"]
  perdre: ["perdre", "voir partir", "voir filer", "laisser partir", "laisser filer"]
  eviter: ["éviter de", "plutôt que de", "ne pas", "refuse de", "refusent de", "pas question de", "ne veut pas", "ne veulent pas",
    "ne compte pas", "ne souhaite pas", "sous peine de", "au risque de"]
  dispose: ["est", "sont", "serait", "seraient", "semble", "semblent", "était", "étaient", "dit", "disent", "tient", "tiennent"]
  vues: ["des vues", "un intérêt", "de l' intérêt", "l' intention", "des envies", "l' envie", "des contacts", "la volonté"]
  duree: ["de <length>", "d' <length>", "de <length> ,", "de <length> , soit", "longue durée"]
  jusque: ["jusqu'", "courant jusqu'", "allant jusqu'", "valable jusqu'", "portant jusqu'"]
  finissait: ["expirait", "courait", "s' achevait", "se terminait", "prenait fin", "arrivait à échéance", "arrivait à son terme"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "[pas_encore] signé|accepté|bouclé|conclu|finalisé|fait .|,|:|!"
    - "[pas_encore] signé à|au|avec|pour|chez|son|de"
    - "[pas_encore] bouclé|conclu|finalisé le|l'|la|son transfert|arrivée|venue|prêt|opération|dossier"
    - "est|sont|serait [pas_encore] signé|signée|[conclu]"
    - "[pas_encore] donné son accord|feu|aval"
    - "toujours pas d' accord entre|pour|sur|avec"
    - "[est] toujours|désormais|actuellement|totalement? au point mort"
    - "ça|cela se complique"
    - "[affaire] [de_a]? [vers]? se complique"
    - "menace|menacent|risque|risquent|risquerait fort|désormais? de|d' [capoter]"
    - "[est] en passe de|d' [capoter]"
    - "[est] sur le point de|d' [capoter]"
    - "tient|tiendrait plus? qu' à un fil"
    - "pas encore|totalement|définitivement? capoté|avorté"
    - "pas encore|totalement|définitivement? tombé|tombée à l' eau"
    - "[affaire] [de_a]? [vers]? n' est pas encore|totalement|définitivement? enterré|enterrée"
    - "[affaire] [de_a]? [vers]? est|serait retardé|retardée"
    - "s' avoue|avouent pas encore? vaincu|vaincue|vaincus"
    - "refuse|refusent de renoncer à <person>"
    - "menace|menacent de se retirer"
    - "pas plus près de"
  on_the_way:
    - "<person> ,? vers <club>"
    - "<person> ,? bientôt à|au|chez <club>"
    - "<person> de plus en plus loin de|du|d' <club>"
  unannounced:
    - "[pas_encore] officiel|officielle"
    - "[pas_encore] officialisé|annoncé l'|la|le|son|sa arrivée|venue|signature|transfert|prolongation"
    - "[affaire] [de_a]? [vers]? n' a|est [pas_encore] été? annoncé|annoncée|officialisé|officialisée"
    - "arrivé|arrivée|atterri|débarqué .. pour y? signer|finaliser|parapher"
    - "arrivé|arrivée|atterri|débarqué .. pour s' engager"
    - "vers un|une prêt|transfert|départ|prolongation|résiliation|signature|retour"
    - "vers un nouveau contrat|prêt"
  unanswered:
    - "[pas_encore] accepté|refusé|rejeté [son_offre]"
    - "[pas_encore] accepté|refusé|rejeté les <money>"
    - "[pas_encore] répondu à [son_offre] .|[de_pour]"
    - "[pas_encore] répondu à [son_offre] de prolongation|contrat [de] <club>"
    - "[offre] [de_pour]? n' a [pas_encore] été acceptée|[refusee]"
    - "ni acceptée|accepté ni refusée|refusé|rejetée|rejeté"
    - "attend|attendent toujours|désormais|encore? une|la réponse à [son_offre]"
    - "prend|prennent le temps d' étudier|examiner [son_offre]"
    - "pourrait être|s' avérer? insuffisant|insuffisante pour <club>"
  far_off:
    - "peu probable que|qu' .. signe|rejoigne|aboutisse|vienne"
    - "peu de chances que|qu' .. signe|rejoigne|aboutisse|vienne|engage"
    - "accord|[affaire] [de_a]? [vers]? [est] très|peu? improbable"
    - "accord|transfert|prêt|arrivée|venue [de_a]? [vers]? [est] possible ."
    - "loin d' être [conclu]"
    - "loin d' être en bonne voie"
    - "loin d' avoir signé|prolongé"
    - "loin de toucher au but"
  refused:
    - "l' a|ont aussitôt|immédiatement? refusée|rejetée ."
    - "exclut|exclu de rejoindre <club>"
    - "exclut|exclu de signer [vers]"
    - "exclut|exclu un|tout départ|transfert|retour [vers]"
  refused_before:
    - "après|malgré le|un premier? refus|non [de] <club> ,"
    - "après|malgré un|ce premier|deuxième refus ,"
    - "après|malgré une première|deuxième [offre] [de]? <money>? [refusee]"
    - "après avoir essuyé un premier? refus"
    - "recalé|recalée|éconduit|éconduite|débouté une première fois par <club>"
    - "recalé|recalée|éconduit|éconduite|débouté par <club> pour <person> ,"
  given_up:
    - "n'|ne [est] plus intéressé|intéressée|intéressés par <person>"
    - "n'|ne [est] plus intéressé|intéressée|intéressés .|,"
    - "<person> n' intéresse|intéresserait plus <club>"
    - "n'|ne [est] plus une cible|piste .|,|pour|[de]|[a]"
    - "ne s' intéresse|intéressent|intéresserait plus à <person>"
    - "n'|ne [est]|figure|figurerait plus [radar]"
    - "n'|ne [est] plus dans|en la? course pour <person>|[attirer]"
    - "<club> ne suit|piste|cible|convoite|courtise plus <person>"
    - "<club> ne pense|songe plus à <person>"
    - "<club> ne discute|négocie plus avec <person>"
    - "<club> ne discute|négocie plus avec <club> pour <person>"
    - "[a_fait] disparu des tablettes|petits papiers? [de] <club>"
    - "[a_fait] sorti|retiré <person> de sa|ses liste|short-list|tablettes ."
    - "[a_fait] mis fin à son|leur intérêt"
    - "pas donner? suite à son|leur intérêt"
    - "a|aurait pas réussi|satisfait à? la|sa visite médicale"
    - "visite médicale [de_a]? [vers]? n' a|aurait pas été concluante"
    - "<club> [a_fait]? met|mis un? fin|terme aux discussions|négociations|pourparlers"
    - "<club> [a_fait]? met|mis un? fin|terme à ses discussions|négociations|pourparlers"
  denied:
    - "<person> n' est pas une piste|cible ."
    - "<person> n' est pas une piste|cible pour|[de] <club>"
    - "<person> ne figure pas sur les tablettes [de] <club>|club"
    - "<person> n' a|aurait jamais été une cible|piste pour|[de] <club>"
    - "rumeur|intérêt .. n' est que du vent"
  untouched:
    - "[pas_encore] eu? de contact|contacts|discussions|négociations"
    - "aucun contact .. encore"
    - "aucun contact .. pour l' instant|heure"
    - "aucun contact .. à ce stade"
    - "stade|instant|heure|moment , pas|aucun|aucune de? contact|contacts|discussion|discussions|négociation|négociations"
  planned:
    - "[offre] [de_pour]? partira|parviendra"
    - "[offre] [de_pour]? arrivera .|bientôt|prochainement|dans|[jour]|demain|cette"
    - "une première? [offre] écrite|officielle|ferme? [de_pour]? va|devrait bientôt|prochainement? arriver|partir|parvenir|tomber"
    - "[offre] [de_pour]? va|devrait partir|parvenir"
    - "[offre] [de_pour]? va|devrait arriver .|bientôt|prochainement|dans|[jour]|demain|cette"
    - "[offre] [de_pour]? sera bientôt|prochainement? transmise|envoyée|formulée"
    - "[offre] [de_pour]? va|devrait être transmise|envoyée|formulée"
    - "[offre] de prolongation|contrat sera bientôt|prochainement? transmise|envoyée|formulée|soumise|faite"
    - "une première? [offre] [de_pour]? est|serait attendue"
    - "[offre] [de_pour]? est|serait imminente"
    - "[offre] [de_pour]? est|serait en préparation"
    - "[offre] [de_pour]? est|serait dans les tuyaux"
    - "[offre] de <money> est|serait dans les tuyaux"
    - "[offre] [de_pour]? ne devrait|saurait pas|plus? tarder"
    - "transmettra|formulera|dégainera|enverra|soumettra une|sa première? [offre]"
  bid_again:
    - "[a_fait] dégainé|transmis|formulé une nouvelle|deuxième|troisième [offre] .. ,? après un|une|deux|le"
  accepted:
    - "mais .. accepté la deuxième|seconde|troisième .|[offre]"
    - "avant d' accepter la deuxième|seconde|troisième|suivante .|[offre]"
    - "la deuxième|seconde|troisième [offre]? a été acceptée"
    - "mais [a_fait] fini par accepter ."
    - "mais <club> [a_fait] fini par accepter ."
    - "mais un accord a [enfin] été trouvé ."
    - "après avoir recalé|refusé|éconduit <club> , <person> a finalement dit oui ."
  put_off:
    - "recrutera pas <person> avant l'|cet été"
  signed:
    - "<person>|[lui] a [enfin]? signé ce? [jour] ."
    - "c' est désormais|maintenant officiel .|!"
    - "c' est désormais|maintenant officiel ,|: <person> rejoint|signe"
    - "officiel :|! <person> portera le|les maillot|couleurs [de] <club>"
  gone:
    - "n' est officiellement|désormais? plus un? joueur [de] <club>"
  too_low:
    - "insuffisant|insuffisante|insuffisants pour|par <club> ."
    - "insuffisant|insuffisante|insuffisants aux yeux [de] <club> ."
    - "trop peu pour <club> ."
# What the last club, person or outlet of a wording is to the deal.
parts:
  offering:
    - "<club> cherche|cherchera un nouveau? prêt pour <person>"
  buyers:
    - "avec <club> pour lui? vendre|céder|prêter"
    - "avec <club> pour lui laisser <person>|son"
    - "avec <club> pour y envoyer"
    - "prête|prêté|cède|cédé|vend|vendu [a] <club> son [position]|joueur"
  chosen:
    - "mais .. a [enfin]? signé [a] <club> .|,|pour|jusqu'"
    - "mais .. a [enfin]? choisi|préféré|rejoint <club> .|,|pour"
    - "a finalement choisi|préféré de? rejoindre <club>"
    - "recale|recalé|snobe|snobé <club> pour <club>"
    - "s' est fait griller la politesse par <club> pour|dans|."
    - "s' est fait couper l' herbe sous le pied par <club>"
    - "s' est fait chiper|souffler|piquer <person> par <club>"
    - "<club> a été pris de vitesse par <club> pour <person>"
    - "<club> a été pris de vitesse par <club> dans le dossier"
  exit_refused:
    - "<club> refuse|a_refusé un|son|tout bon de sortie"
    - "<club> rejette|a_rejeté|refuse|a_refusé la|sa demande de départ|transfert"
  signed_on:
    - "a signé pour <length>|une_saison|un_an de_plus|supplémentaire|supplémentaires à|au|avec <club>"
    - "<person> signe|a_signé|paraphe|a_paraphé son premier contrat pro|professionnel avec <club>"
  sporting:
    - "but|doublé|triplé signé par? <person>"
    - "surveille de_près? la|le|l' cheville|genou|cuisse|état_de_santé de|d' <person>"
  academies:
    - "a|avait fait ses classes [a] <club>"
  former_clubs:
    - "prêté|prêt [a] <club> [passee]"
    - "prêté [passee] [a] <club>"
    - "sort|retour|revenu|rentré d'|de un|son? prêt .. [a] <club>"
    - "ancien pensionnaire de|du <club>"
    - ", ancien|ancienne de|du|d' <club>"
    - "passé|passée par <club> ,|et <club>"
    - "passé|passée par <club> , <club> et <club>"
    - "a porté le|les maillot|couleurs [de] <club> il y a"
    - "bourreau [de] <club>"
  kept:
    - "exclut|exclu de vendre|céder <person>"
    - "vente|départ de <person> est exclue|exclu"
  newcomers:
    - "recrute|recruté|engage|enrôle <person> jusqu'|pour"
    - "s' offre <person> jusqu'"
    - "s' est offert <person> jusqu'"
    - "renouvelle|renouvelé son intérêt pour <person>"
    - "poursuivre|poursuivra sa carrière [a] <club> ."
    - "ses nouveaux coéquipiers"
  partings:
    - "avec <club> pour partir|s'_en_aller|se_séparer"
    - "avec <person> d'|sur|pour une séparation|résiliation"
    - "demandé à|au <club> de partir|le_laisser_partir"
    - "ses adieux à|au <club>"
  no_stays:
    - "avec|assorti|assortie d'? une option de prolongation"
    - "rester en <country>|<competition>|europe"
    - "option pour une saison|année supplémentaire"
  no_sources:
    - "match|rencontre|débuts|journée .. ,? diffusé|diffusée|diffusés [direct]? sur|par <outlet>"
    - "retransmis|retransmise [direct]? sur|par <outlet>"
    - "suivre|suivez|vivre|regarder .. en direct sur <outlet>"
    - "suivez .. sur <outlet>"
    - "abonnez-vous à <outlet>"
    - "contacté|contactée|sollicité|sollicitée|joint par <outlet> , .. n' a pas souhaité|répondu|commenté|réagi"
    - "photo|photos|crédit : <outlet>"
    - "<outlet> de <age>"
    - "<outlet> , <age> ,"
    - "<outlet> battu"
    - "suivre|vivre|revivre sur <outlet>"
    - "h sur <outlet> .|)"
    - "retrouvez|téléchargez .. actualité|application|appli du? mercato? sur|de? <outlet>"
    - "( <person> / <outlet> )"
    - "élu|élue|désigné|désignée .. de? l'? année|mois|match|saison par <outlet>"
    - "<outlet> plaît|plait|plairait|intéresse|intéresserait"
  players:
    - "<person> dans le|les but|buts|cages"
    - "<person> à la pointe de l' attaque"
    - "<person> dans l' axe de la défense"
    - "<person> dans le couloir droit|gauche"
  team_mates:
    - "rejoint|rejoindre|rejoindra [proche]? <person> [a] <club>"
    - "retrouve|retrouver|retrouvera [proche]? <person> [a] <club>"
  unwanted:
    - "ne souhaite|veut|compte plus garder|conserver <person>"
    - "ne souhaite|veut|compte plus le|la garder|conserver"
    - "ne souhaite|veut|compte plus rester .|,|[a]"
    - "peu probable que|qu' <person>|[lui] prolonge|reste"
    - "a|aurait très? peu de chances de rester|prolonger"
    - "ne proposera|offrira pas de [bail]"
    - "n' a pas l' intention de lui? proposer|offrir un|une|de [bail]"
    - "ne recevra pas d' offre de prolongation"
    - "perdu tout|l'? espoir de le? garder|conserver|prolonger|retenir"
    - "aura|auront bien? du mal à garder|conserver|retenir <person>"
    - "<person>|[lui] n' entre plus dans les plans"
  wanted:
    - "avant de pouvoir [attirer] <person>"
    - "avant de|d' [attirer] <person> , <club>|il doit|devra|faudra"
    - "vendre|dégraisser avant|pour de|d'? pouvoir|espérer? [attirer] <person>"
    - "pour espérer|pouvoir? [attirer] <person> , <club> doit|devra"
    - "exit <person> , place à <person>"
  turned_down:
    - "<club> a? reçoit|reçu|essuie|essuyé un non|refus [de] <club> pour"
  terms_agreed:
    - "<club> est déjà|tombé? d' accord avec <person> .|,|;|:"
    - "<club> a déjà? trouvé? un accord avec <person> .|,|;|:"
  own_clubs:
    - "<club> plaît|plait|plairait aussi|également|beaucoup? [a] <club>"
    - "<club> intéresse|intéresserait aussi|également|beaucoup? <club>"
# Why a form of deal, a sum or a date is not the claim's.
terms:
  options:
    - "option|possibilité|droit d' achat"
    - "possibilité|droit de [buy_him]"
    - "achat facultatif|optionnel"
    - "pourra|pourront ensuite? [buy_him]"
  obligations:
    - "obligation d' achat"
    - "achat est|sera|serait? obligatoire|automatique"
    - "devra|devront ensuite? [buy_him]"
    - "obligation|obligé|obligés|tenu|tenus de [buy_him]"
    - "engage|engagé|engagent à [buy_him]"
    - "deviendra|devient automatiquement définitif"
  later_purchases:
    - "pourra|pourront|devra|devront ensuite? [buy_him]"
  plain_loans:
    - "sans|aucune|pas_d' [purchase]"
    - "ni|sans option d'_achat? ni obligation"
  no_purchases:
    - "levé|levée|lève|lever|lèvera|activé|activée"
    - "refusé|refuse|refusent|exclu|exclue|exclut|renoncé|renonce|préfère|préférerait|plutôt|sec|disposait"
    - "avait|avaient une option|obligation"
  bound_since:
    - "depuis le|début|fin|le_mois_de|le_mois_d'? <date>"
  starts:
    - "depuis le? <date>"
    - "depuis le mois de|d' <date>"
    - "depuis début|fin <date>"
    - "à partir de|du|d' <date>"
  wage_shares:
    - "<percent> de|du .. salaire|émoluments"
  free_loans:
    - "prêté|prêtée|prête .. ,|et? [sans_frais]"
    - "prêt sec? ,|et? [sans_frais]"
  no_deals:
    - "champ libre"
    - "voie libre"
    - "électron libre"
    - "libre de choisir"
    - "échange de documents"
    - "échange des documents"
    - "on prête"
    - "prête l' intention"
    - "intérêt prêté"
    - "éviter un départ libre"
    - "voie|champ est|semble|serait désormais|donc|maintenant? libre"
    - "option de rachat"
    - "[dispose] aussi|désormais|toujours|même|déjà? prête|prêts|prêtes à|pour|au"
    - ", prête|prêts|prêtes à tout|bouger|payer|offrir|mettre|faire|investir"
    - "on prêtait"
    - "de retour de prêt"
    - "après son prêt"
    # Idioms.
    - "esprit|chute|roue|rôle|place libre"
    - "libre de discuter|négocier|chercher"
    - "libre de partir si|s'|contre|moyennant"
    - "prête|prêtent|prêtait|prêtaient [a]? <club>|<person>? [vues]"
    - "prête|prêtent|prêter|prêté attention|main-forte|allégeance"
    - "prête|prêtent|prêter|prêté une|l' oreille"
    - "piste <person>? prêtée [a] <club>"
    - "définitivement choisi|tranché|convaincu|renoncé|tourné|écarté|abandonné"
    # An earlier arrival or loan.
    - "était|avait arrivé|arrivée|venu|venue|rejoint|recruté|récupéré <club>? [gratis]"
    - "rentré|rentrée|rentre|rentrent|revenu|revenue|revient|reviennent de|d' un|son? prêt"
    - "sort|retour|revenu|rentré d'|de un|son? prêt .. [a] <club>"
    - "après un prêt réussi|concluant|convaincant|mitigé|décevant|raté|fructueux"
    - "terme|issue de son prêt"
    - "casser|écourter|rompre|interrompre|cassé|écourté|rompu|interrompu le|son prêt"
    # A form that is to be avoided, or left open.
    - "[eviter] le|la? [perdre] <person>? [gratis]"
    - "[eviter] voir|laisser <person> partir|filer [gratis]"
    - "éviter|risquer|risque d'|de? un|son|tout? départ [gratis]"
    - "pas entendre parler d' un prêt"
    - "prêt ou un|une achat|vente"
    - "vendu|vendue|transféré|transférée ou .. prêté|prêtée"
    # An option to extend.
    - "avec|assorti|assortie d'? une? option pour|sur|d' <length>|une|un deuxième|troisième|quatrième? supplémentaire|année|saison"
    - "avec|assorti|assortie d'? une? option pour|d' <length>|une|un|deux de|en? plus|supplémentaire|supplémentaires"
  no_fees:
    # What the player or his agent gets.
    - "salaire|émoluments|rémunération|salariale annuel|annuels|annuelle|net|brut? [monte] [environ]? <money>"
    - "[lui]|<person>|[position]|joueur|y|lui [gagne] [environ]? <money>"
    - "où il|elle [touche] [environ]? <money>"
    - "[lui]|<person> [touche] [environ]? <money> à la signature"
    - "miroiter|[pont] [environ]? <money> à <person>"
    - "à <person> [environ]? <money> sur <length>"
    - "<length> à <money> chacune|net|nets|brut|bruts"
    - "<money> d' indemnité|indemnités de licenciement|rupture"
    # A club's accounts.
    - "budget|déficit|dette|dettes|amende|dépenses|économie|bénéfice transferts|mercato? [monte] [environ]? <money>"
    - "enveloppe [monte] [environ]? <money> pour son|ce|le mercato"
    - "enveloppe|dispose|disposera [monte] [environ]? <money> pour recruter cet|cette|.|,"
    - "endetté|endettée|endettés [monte] [environ]? <money>"
    - "dépenses estivales|hivernales .. atteignent|dépassent ainsi|déjà|désormais? <money>"
    - "[verse] [environ]? <money> sur le marché"
    - "au total , <club> a|ont déjà? encaissé|dépensé|vendu pour? [environ]? <money> cet|depuis"
    - "doit|devra|doivent vendre pour [environ]? <money> ,|.|avant|d'|cet"
    - "<money> de ventes|joueurs|recettes|déficit|dettes"
    # An old fee, a record, a value.
    - "[paye] [chez]? pour|contre? [environ]? <money> [chez]? [jadis]"
    - "[paye] [chez]? pour|contre? [environ]? <money> [chez]? en <date> ,"
    - "avait|avaient été? acheté|payé|recruté|coûté pour|contre? [environ]? <money>"
    - "avait|avaient [verse] [environ]? <money> [jadis]"
    - "avait|avaient [verse] [environ]? <money> en|sur <date>|lui|elle|<person>"
    - "<length> après son arrivée [chez]? pour|contre <money>"
    - "flop à <money>"
    - "précédent|ancien record [monte] <money>"
    - "valeur marchande [monte] [environ]? <money>"
    - "coté|cotée à? <money>"
    - "estimé|estimée|évalué|évaluée|valorisé|valorisée à <money> par <outlet> , <person>"
    # Two players together, a buy-back, a third club's share.
    - "<money> pour? les deux .|,"
    - "offre|transfert groupée|groupé [monte] <money>"
    - "<person> et <person> pour un total de <money>"
    - "option|clause de rachat [monte] <money>"
    - "pourra|pourront le|la racheter pour|contre <money>"
    - "<money> au titre du|de|des la|l'? mécanisme|solidarité|formation|pourcentage|intéressement"
    - "<money> grâce à un|son|sa|une pourcentage|intéressement|clause à|sur la revente|plus-value"
    # A gap, a raise.
    - "séparés|rallonge|rabais|ristourne|écart par|[monte] [environ]? <money>"
    - "il manque|manquait|manquerait encore|toujours? [environ]? <money>"
    - "à <money> près"
    - "offert|offre|offrir|proposé|propose|proposer|soit <money> de plus|moins"
    - "[offre] de <money> pour la porter à"
    # What is asked, where the offer falls short of it.
    - "est|reste|encore|bien|très|trop|mais|,|en loin|éloignée|éloigné|deçà|dessous des <money> réclamés|demandés|exigés|attendus|espérés"
    # A club's other business.
    - "nouveau stade|centre_d'_entraînement|centre_de_formation .. coûte|coûtera|coûté [environ]? <money>"
    - "droits tv|télé|télévisés rapportent|représentent [environ]? <money>"
    - "<money> de droits tv|télé|télévisés"
    - "masse salariale du|de|des? club|<club>? [monte] [environ]? <money>"
    - "actionnaire|propriétaire .. injecté|injecter|réinjecté|réinjecter [environ]? <money> .|,|dans_le_club|dans_les_caisses"
  raised:
    - "[a_fait] depuis|désormais|finalement? porté|relevé|augmenté|rehaussé|monté [son_offre] à [environ]? <money>"
    - "[a_fait] depuis|désormais|finalement? revu [son_offre] à la hausse ,? à|avec [environ]? <money>"
    - "la nouvelle|deuxième|seconde|dernière [offre] est de [environ]? <money>"
  market_values:
    - "sa valeur .. <money>"
    - "valeur marchande .. <money>"
    - "estimé|évalué|valorisé|coté à [environ]? <money>"
  prizes:
    - "<competition> rapporte|garantit [environ]? <money>"
  other_ends:
    - "contrat|partenariat avec l'|le|son équipementier|sponsor .. en|au <date>"
    - "suspendu|suspendue jusqu' en|au|à <date>"
  old_ends:
    - "précédent|ancien contrat|bail"
    - "contrat|bail précédent|initial"
    - "initialement"
    - "[finissait] jusqu'|en|le|fin|à"
    - "était|arrivait sous|en fin? de? contrat jusqu'|en"
    - "lié|liée|contrat jusqu' ici|alors"
  offered_ends:
    - "propose|proposé|offre|offert|offrir .. un nouveau? contrat|bail [duree]? [jusque]"
    - "signera|signerait un contrat|bail"
    - "contrat|bail [jusque] en <date> l'? attend"
    - "accord|entendu|entendus .. sur un contrat|bail [jusque]"

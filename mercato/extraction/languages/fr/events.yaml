# Words that stand for a step of a transfer. The keys are those of English; see there. Of this language's own:
#   preps         a preposition's role -> the part of what it governs, where the frame says otherwise
#   unaccusative  built with "être" in the active, as reflexives are: its participle is no passive
# An entry has the name of its nearest kin where it can: the network knows steps by the names that it has learned.
- name: sign
  frame: acquire
  core: done
  bare: interest
  preps: {goal: seller, of: "player|seller", partner: seller}
  patterns:
    - "{recruter}"
    - "{acheter}"
    - "{acquérir}"
    - "{enrôler}"
    - "{débaucher}"
    - "{récupérer}"
    - "{accueillir}"
    - "{attirer}"
    - "{rapatrier}"
    - "{chiper}"
    - "{arracher}"
    - "{dénicher}"
    - "{piocher}"
    - "{rafler}"
    - "{sécuriser}"
    - "{engager}"
    - "{faire} venir"
    - "{faire} signer"
    - "{faire} revenir"
    - "{attirer} dans ses filets"
    - "{mettre} la main sur"
    - "{mettre} le grappin sur"
    - "{lever} .. option d' achat"
    - "{obtenir} le prêt|renfort"
    - "{obtenir} le prêt|renfort|transfert|recrutement de|du|d'|des"
    - "{enregistrer} .. arrivée|renfort|signature|venue|retour de|du|d'|des"
    - "{acter} .. arrivée|renfort|signature|venue|retour de|du|d'|des"
    - "{tenir} .. recrue|renfort"
    - "s'|se {attacher.third}|{attacher.inf}|{attacher.future}|{attacher.cond} les services de|du|d'|des"
    - "s'|se {offrir.third}|{offrir.inf}|{offrir.future}|{offrir.cond}"
    - "s'|se {offrir.third}|{offrir.inf}|{offrir.future} les services de|du|d'|des"
    - "s'|se {renforcer.third}|{renforcer.inf}|{renforcer.future} avec"
    - "s'|se {assurer.third}|{assurer.inf}|{assurer.future} .. services|renfort|signature|arrivée de|du|d'|des"
    - "{racheter}"
    - "{obtenir}"
    - "{embaucher}"
    - "{piquer}"
    - "{subtiliser}"
    - "s' {adjuger.third}|{adjuger.inf}|{adjuger.future}"
    - "se paie|paye|payer|paient"
    - "{souhaiter} la bienvenue à"
    - "{remporter}|{rafler} la mise pour?"
    - "{lever}|{activer} la|sa clause libératoire?"
- name: sign_reflexive
  frame: acquire
  core: done
  bare: interest
  unaccusative: true
  preps: {goal: seller, of: "player|seller"}
  patterns: ["{s'être} .. {offrir.pp}", "{s'être} .. {offrir.pp} les services de|du|d'|des", "{s'être} .. {attacher.pp} les services de|du|d'|des", "{s'être} .. {renforcer.pp} avec", "{s'être} .. {assurer.pp} .. services|signature|renfort|arrivée de|du|d'|des", "{s'être} .. {adjuger.pp}", "{s'être} .. {adjuger.pp} les services de|du|d'|des"]
- name: hire
  frame: acquire
  core: done
  bare: interest
  role: coach
  patterns: ["{nommer}", "{introniser}", "{désigner}", "{nommer} .. entraîneur|coach", "{confier} .. banc|équipe|rênes à", "{engager} .. comme entraîneur"]
- name: borrow
  frame: acquire
  core: done
  bare: interest
  deal: loan
  patterns: ["se faire|fait prêter"]
- name: signing
  frame: acquire
  core: done
  bare: interest
  noun: true
  preps: {goal: seller, source: seller, of: "player|buyer", agent: buyer}
  patterns: ["signature|recrutement|venue|renfort|acquisition|achat de|du|d'|des", "recrutement|venue|signature|acquisition|achat", "les services de|du|d'|des", "opération|dossier|deal|affaire", "le recrutement de|du|d'|des"]
- name: arrival
  frame: join
  core: done
  bare: interest
  noun: true
  preps: {of: player, for: buyer}
  patterns: ["arrivée|retour|transfert|départ|passage|prêt|transfert-surprise|débarquement|come-back", "arrivée|retour|transfert|passage|prêt de|du|d'|des", "arrivée|retour|transfert|passage|départ à|au|vers|chez|pour", "prochaine|nouvelle|future destination|aventure", "point de chute", "prochain point de chute"]
- name: want
  frame: pursue
  core: interest
  governs: plan
  preps: {goal: player, of: "player|buyer", for: player}
  patterns:
    - "{vouloir}"
    - "{souhaiter}"
    - "{désirer}"
    - "{espérer}"
    - "{rêver} de|du|d'|des"
    - "{rêver}"
    - "{chercher} à"
    - "{tenter}"
    - "{tenter} de|du|d'|des"
    - "{tenter} le|sa coup|chance pour|sur|avec"
    - "{essayer} de|du|d'|des"
    - "{songer} à|au|aux"
    - "{songer}"
    - "{penser} à|au|aux"
    - "{penser} fortement|sérieusement|notamment|aussi|également à|au|aux"
    - "{réfléchir} à"
    - "{envisager}"
    - "{envisager} de|du|d'|des"
    - "{étudier}"
    - "{étudier} la possibilité|piste|venue|situation|profil|option|idée|cas de|du|d'|des"
    - "{suivre}"
    - "{suivre} de très? près"
    - "{suivre} toujours|également|aussi|attentivement|notamment|actuellement de? très? près?"
    - "{suivre} avec attention|intérêt"
    - "{suivre} la situation|piste|progression|trace de|du|d'|des"
    - "{suivre} le dossier"
    - "{surveiller}"
    - "{surveiller} la|le situation|progression|profil de|du|d'|des"
    - "{superviser}"
    - "{observer}"
    - "{scruter}"
    - "{guetter}"
    - "{pister}"
    - "{cibler}"
    - "{viser}"
    - "{lorgner}"
    - "{lorgner} sur|vers"
    - "{loucher} sur"
    - "{convoiter}"
    - "{courtiser}"
    - "{draguer}"
    - "{apprécier}"
    - "{apprécier} le|les profil|qualités de|du|d'|des"
    - "{aimer.cond}"
    - "{aimer} beaucoup"
    - "{admirer}"
    - "{priser}"
    - "{rechercher}"
    - "{privilégier}"
    - "{miser} sur"
    - "{insister} pour"
    - "{pousser} pour"
    - "{accélérer} pour|sur"
    - "{passer} à l' action|attaque|offensive|vitesse pour|sur"
    - "{passer} à l' action|attaque|offensive"
    - "passe|passer|passé|passerait la vitesse supérieure pour|sur"
    - "{préparer}"
    - "{préparer} une offre|offensive|proposition|assaut|approche|nouvelle pour|sur"
    - "{préparer} une offre|offensive|proposition|approche"
    - "{compter}"
    - "{compter} de|du|d'|des"
    - "{cocher}"
    - "{cocher} le nom|profil de|du|d'|des"
    - "{jeter} .. dévolu sur"
    - "{avoir} .. dans le viseur|collimateur|sa ligne de mire"
    - "a|ont|avait|aurait .. dans le viseur|collimateur|sa"
    - "{avoir} .. œil|yeux sur"
    - "a|ont|aurait|auraient des vues sur"
    - "a|ont un œil sur"
    - "un œil sur|attentif"
    - "{garder} un œil sur"
    - "{garder} .. œil attentif sur|à"
    - "en pince|pincent|pincerait pour"
    - "{faire} de|du|d'|des .. priorité|cible|objectif"
    - "{faire} .. forcing|pressing pour"
    - "{placer} .. en_tête_de_liste|en_tête_de_sa_liste|dans_sa_short-list"
    - "{inscrire} le nom de|du|d'|des"
    - "choix {s'être} porté sur"
    - "{tenir} la corde pour|dans le dossier"
    - "{tenir} la corde"
    - "en pole pour|position"
    - "en pole position pour"
    - "en pole|pole-position"
    - "{mener} la danse|course pour"
    - "en tête de la course pour"
    - "mieux|bien placé|placée|placés|placées pour"
    - "mieux|bien placé|placée|placés|placées"
    - "en course|lice pour"
    - "en course|lice"
    - "sur les rangs pour"
    - "sur les rangs|coup"
    - "sur le coup pour"
    - "sur les|la traces|piste de|du|d'|des"
    - "sur la piste|trace"
    - "{être} sur .. dossier"
    - "à l' affût pour"
    - "à l' affût|affut"
    - "à_la_recherche|en_quête de|du|d'|des"
    - "attentif|attentive|attentifs à|au|aux"
    - "prêt|prête|prêts|prêtes à|pour"
    - "prêt|prêts|prêtes"
    - "{être}|semble|paraît prête"  # by itself it lends
    - "disposé|disposée|disposés à"
    - "déterminé|déterminée|déterminés à"
    - "décidé|décidée|décidés à"
    - "{décider} de|du|d'|des"
    - "{avoir} l' intention|ambition de|du|d'|des"
    - "a|ont|avait|aurait l' intention|ambition de|du|d'|des"
    - "intéressé|intéressée|intéressés|intéressées"
    - "intéressé|intéressée|intéressés|intéressées par"
    - "séduit|séduite|séduits par"
    - "sous le charme de|du|d'|des"
    - "s'|se {intéresser} .. à|au|aux"
    - "s'|se {pencher} .. sur"
    - "s'|se {positionner} .. sur|pour"
    - "s'|se {tourner} .. vers"
    - "s'|se {orienter} vers"
    - "s'|se {activer} pour|sur|afin|en"
    - "s'|se {manifester} pour|auprès"
    - "s'|se {montrer} intéressé|intéressés par"
    - "s'|se {mêler} à la lutte|course pour"
    - "s'|se {pencher} sur le cas|profil|dossier de|du|d'|des"
    - "s'|se {renseigner} sur le cas de|du|d'|des"
    - "{pencher} pour"
    - "{attendre}"
    - "{relancer} la piste"
    - "{relancer}"
    - "{activer} la piste"
    - "{activer} la piste menant à"
    - "a|ont un faible pour"
    - "{rivaliser} pour"
    - "s'|se {disputer}"
    - "{batailler} pour"
    - "bataille|course|lutte|duel|concurrence pour"
    - "{avoir} besoin de|du|d'|des"
    - "{prospecter}"
    - "{loucher} du côté de|du|d'|des"
    - "{voir} .. d' un bon œil"
    - "{cogiter}"
    - "{foncer} sur"
    - "à fond sur"
    - "s'|se {lancer} sur"
    - "s' {attaquer} à|au|aux"
    - "{explorer} .. piste"
    - "{flairer} .. coup|affaire"
    - "{faire} les yeux doux à|au|aux"
    - "{entrer} dans la danse|course pour?"
    - "{travailler}|{plancher} sur le|la dossier|piste"
- name: want
  frame: pursue
  core: interest
  governs: plan
  affirms: true
  preps: {goal: player, of: "player|buyer", for: player}
  patterns:
    - "ne {lâcher.third} pas l'|la|le affaire|piste|dossier|morceau"
    - "n' a|ont|aurait pas|toujours pas? abandonné|lâché|renoncé .. piste|idée|affaire|dossier|espoir"
    - "n' a|ont|aurait pas dit son|leur dernier mot"
    - "n' {exclure} pas"
    - "ne|n' est|serait|sont|seraient pas contre|insensible|insensibles"
    - "n' a|ont pas renoncé à"
- name: want_done
  frame: pursue
  core: interest
  governs: plan
  unaccusative: true
  preps: {goal: player, of: "player|buyer"}
  patterns:
    - "{s'être} .. {intéresser.pp} .. à|au|aux"
    - "{s'être} .. {pencher.pp} .. sur"
    - "{s'être} .. {pencher.pp} sur le cas|profil|dossier de|du|d'|des"
    - "{s'être} .. {positionner.pp} .. sur|pour"
    - "{s'être} .. {positionner.pp}"
    - "{s'être} .. {manifester.pp}"
    - "{s'être} .. {manifester.pp} pour|auprès"
    - "{s'être} .. {tourner.pp} vers"
    - "{s'être} .. {mêler.pp} à la lutte|course pour"
    - "{s'être} .. {montrer.pp} intéressé|intéressés par"
    - "{s'être} .. {lancer.pp} dans la course|bataille pour"
- name: interest
  frame: interest
  core: interest
  noun: true
  governs: plan
  preps: {of: "player|buyer", for: player}
  patterns: ["intérêt|intérêts|convoitise|convoitises", "intérêt|intérêts pour|envers", "intérêt de|du|d'|des", "piste|idée|rumeur|option", "piste menant à|au|aux", "piste|idée de|du|d'|des", "priorité|cible|objectif|souhait|volonté|tentative de|du|d'|des", "cible|priorité numéro|n°1 un? de|du|d'|des?", "intention|projet|plan de|du|d'|des", "approche pour"]
- name: priority
  frame: pursue
  core: interest
  governs: plan
  patterns: ["sa|leur priorité|cible|favori|favorite", "sa|leur priorité|cible pour|numéro", "sa|leur grande|première priorité|cible"]
- name: dream
  frame: pursue
  core: interest
  governs: plan
  subject: player
  patterns: ["rêve|désir|envie|souhait|volonté de|du|d'|des", "désireux|désireuse de|du|d'|des"]
- name: may
  frame: none
  governs: can
  patterns: ["peut|peuvent|pourrait|pourraient|pourra|pourront|pouvait|pouvaient|puisse|puissent|pouvoir", "peut-être", "possibilité|chance|chances de|du|d'|des", "en mesure|capable|capables de|du|d'|des", "susceptible|susceptibles de|du|d'|des", "pourrait-il|peut-il", "libre de|du|d'|des", "candidat à|au|aux", "{risquer} de|du|d'|des"]
- name: will
  frame: none
  governs: sure
  patterns: ["devrait|devraient|doit|doivent", "devrait|devraient logiquement|prochainement|rapidement|finalement|bientôt|donc|très_vite|ainsi", "va|vont", "va|vont bientôt|prochainement|finalement|donc|officiellement|définitivement|logiquement", "sera|seront", "est|sont attendu|attendue|attendus à|au|pour", "attendu|attendue|attendus à|au|chez|dans|pour", "appelé|destiné à", "bien parti pour", "bientôt|prochainement", "sauf surprise|retournement|coup|rebondissement", "devrait-il|va-t-il"]
- name: near
  frame: none
  governs: near
  patterns: ["sur le point de|du|d'|des", "proche|proches de|du|d'|des", "proche|proches d' un_accord|une_signature|un_départ|un_transfert", "en passe de|du|d'|des", "à deux doigts de|du|d'|des", "en train de|du|d'|des", "en voie de|du|d'|des", "{finaliser}", "s'|se {apprêter} à", "s'|se {préparer} à", "{peaufiner} .. détails", "{régler} .. derniers détails", "derniers détails", "dernière ligne droite", "à un pas de|du|d'|des", "tout près de|d'"]
- name: near_club
  frame: join
  core: advanced
  bare: advanced
  governs: near
  unaccusative: true
  preps: {of: buyer, goal: buyer, partner: buyer, source: buyer, for: buyer}
  patterns: ["proche|proches", "proche|proches de|du|d'|des", "proche|proches d' un|une accord|retour|départ|transfert|arrivée|signature à|au|avec|vers|chez", "à deux doigts de|du|d'|des", "s'|se {rapprocher} .. de|du|d'|des", "{s'être} .. {rapprocher.pp} .. de|du|d'|des", "s'|se {diriger} vers", "tout droit vers|à", "s'|se {diriger} tout? droit? vers", "en partance pour", "en route vers|pour", "sur le chemin de|du|d'|des", "futur|future joueur|attaquant|gardien|milieu|défenseur|recrue|renfort|entraîneur de|du|d'|des", "prochain|prochaine joueur|entraîneur|recrue|coach de|du|d'|des", "{devenir.inf} .. recrue|renfort|joueur|entraîneur|joueuse|gardien|attaquant|défenseur de|du|d'|des", "{devenir.future} .. recrue|renfort|joueur|entraîneur|joueuse|gardien|attaquant de|du|d'|des", "{devenir.cond} .. recrue|renfort|joueur|entraîneur de|du|d'|des", "{être.future} .. entraîneur|joueur|recrue de|du|d'|des", "{être.future} le|un prochain|nouveau|nouvel entraîneur|joueur|coach de|du|d'|des", "{jouer.future} à|au|pour|chez|sous", "{porter.future} le|les maillot|couleurs de|du|d'|des", "{évoluer.future} à|au|sous", "à un pas de|du|d'|des", "en approche à|au|aux"]
- name: near_club
  frame: join
  core: advanced
  bare: advanced
  governs: near
  affirms: true
  unaccusative: true
  preps: {of: buyer}
  patterns:
    - "n' a|ont jamais été|semblé|paru aussi|si proche|proches|près de|du|d'|des"
    - "n' est|sont plus qu' à un pas de|du|d'|des"
- name: next_coach
  frame: join
  core: advanced
  bare: advanced
  role: coach
  unaccusative: true
  preps: {of: buyer, goal: buyer}
  patterns: ["{être.future}|{devenir.future}|{devenir.inf}|{devenir.cond} le|l'|un prochain|nouvel|nouveau|futur? entraîneur|coach|sélectionneur|manager de|du|d'|des", "prochain|futur entraîneur|coach|sélectionneur de|du|d'|des", "{entraîner.future}|{diriger.future}", "{prendre.future}|{prendre.inf} les commandes|rênes de|du|d'|des", "va entraîner|diriger"]
- name: new_coach
  frame: join
  core: done
  bare: done
  role: coach
  unaccusative: true
  preps: {of: buyer, goal: buyer}
  patterns: ["est le|un nouvel|nouveau entraîneur|coach|sélectionneur de|du|d'|des", "nouvel|nouveau entraîneur|coach|sélectionneur de|du|d'|des", "{devenir.third}|{devenir.pp} le|l'? nouvel|nouveau? entraîneur|coach|sélectionneur de|du|d'|des", "nommé|intronisé|désigné .. entraîneur|coach|sélectionneur de|du|d'|des", "{prendre.third}|{prendre.pp} les commandes|rênes de|du|d'|des", "{s'être} {engager.pp} comme entraîneur à|au|avec", "{reprendre.third}|{reprendre.pp} les commandes|rênes de|du|d'|des"]
- name: leaving
  frame: join
  core: advanced
  bare: interest
  unaccusative: true
  preps: {goal: buyer, of: seller, place: buyer, for: buyer}
  patterns: ["{filer} à|au|chez|vers", "{partir.third}|{partir.future} .. à|au|chez|vers|pour", "{partir.third} en prêt|libre à|au|chez|vers", "s' {envoler.third} vers|pour"]
- name: now_of
  frame: join
  core: done
  bare: done
  unaccusative: true
  preps: {of: buyer, goal: buyer}
  patterns: ["est un? nouveau|nouvel|nouvelle? joueur|joueuse|attaquant|gardien|milieu|défenseur|ailier|entraîneur|renfort|recrue de|du|d'|des", "est un joueur|joueuse de|du|d'|des", "est officiellement|désormais un nouveau? joueur|attaquant|gardien|milieu|défenseur de|du|d'|des", "est le nouvel|nouveau entraîneur|coach|attaquant|gardien|joueur|renfort|sélectionneur|numéro de|du|d'|des", "est la nouvelle recrue de|du|d'|des", "est la première|deuxième|troisième|quatrième|cinquième|dernière recrue de|du|d'|des", "nouvel|nouveau|nouvelle entraîneur|coach|attaquant|gardien|joueur|renfort|sélectionneur|recrue|milieu|défenseur|ailier|latéral de|du|d'|des", "est lensois|lillois|lyonnais|marseillais|parisien|monégasque|rennais|nantais|strasbourgeois|niçois|olympien|madrilène"]
- name: talks_to
  frame: talks
  core: talks
  bare: talks
  governs: talk
  preps: {goal: any, of: any, source: any}
  patterns:
    - "discussions|négociations|pourparlers|contacts|contact|échanges|tractations|discussion|négociation|échange|dialogue|entretien|réunion|rendez-vous"
    - "discussions|négociations|pourparlers|contacts|contact|échanges|tractations|discussion|négociation avec|entre|pour|sur|autour|concernant|de|du|d'|des"
    - "en discussions|négociations|pourparlers|contact|contacts"
    - "en discussions|négociations|pourparlers|contact|contacts avec|pour"
    - "{discuter}"
    - "{discuter} avec|de|du|d'|des"
    - "{négocier}"
    - "{négocier} avec"
    - "{dialoguer} avec"
    - "{échanger} avec"
    - "{parler} avec"
    - "{rencontrer}"
    - "{contacter}"
    - "{sonder}"
    - "{approcher}"
    - "{solliciter}"
    - "{entrer} en contact|négociations|discussions avec|pour"
    - "{entamer}|{ouvrir}|{nouer}|{lancer}|{reprendre}|{avoir}|{mener}|{poursuivre}|{engager} .. discussions|négociations|pourparlers|contacts|contact|dialogue avec|pour|entre"
    - "{entamer}|{ouvrir}|{nouer}|{lancer}|{reprendre}|{mener}|{poursuivre}|{engager} .. discussions|négociations|pourparlers|contacts|dialogue"
    - "{prendre} .. renseignements|contact|informations|température|pouls"
    - "{prendre} .. renseignements|contact|informations sur|avec|pour|auprès"
    - "{demander} .. renseignements|informations sur|pour"
    - "{s'être} .. {renseigner.pp}"
    - "{s'être} .. {renseigner.pp} sur|pour|à|au|auprès"
    - "{s'être} .. {enquérir.pp} de|du|d'|des"
    - "s'|se {renseigner} sur|pour|à"
    - "{s'être} .. {entretenir.pp} avec"
    - "s'|se {parler}"
    - "{évoquer} .. avec"
    - "{avancer} .. dossier"
    - "{avancer} pour|sur|dans"
    - "{tâter} le terrain"
    - "{faire} .. appel|approche|demande pour|auprès"
    - "premier|premiers|nouveaux contacts|contact"
    - "prise de contact|renseignements|informations"
    - "{venir} aux nouvelles|renseignements"
    - "{venir} aux nouvelles|renseignements pour|sur"
    - "approche"
    - "aucun accord n' a encore|pour .. trouvé|conclu"
    - "pas encore d' accord"
    - "toujours pas d' accord"
    - "loin d' un accord avec|pour?"
    - "loin d' être d' accord"
    - "{prendre} langue avec"
- name: renseigner_unacc
  frame: talks
  core: talks
  bare: talks
  governs: talk
  unaccusative: true
  patterns: ["{s'être} .. {renseigner.pp} sur|pour|à|au|auprès", "{s'être} .. {renseigner.pp}", "{s'être} .. {enquérir.pp} de|du|d'|des", "{s'être} .. {entretenir.pp} avec"]
- name: offered_to
  frame: offered
  core: talks
  bare: talks
  patterns: ["est|a|été|étaient proposé|proposée|proposés|offert|offerte à|au|aux", "a été proposé|offert", "a été proposé|offert à|au|aux", "proposé|proposée|offert à|au|aux", "{proposer} .. joueur|client|protégé à|au|aux", "{s'être} .. {proposer.pp} à|au|aux"]
- name: bid
  frame: bid
  core: bid
  bare: bid
  noun: true
  preps: {of: "player|buyer", goal: seller, partner: seller, agent: buyer}
  patterns:
    - "offre|offres|proposition|propositions|contre-offre|contre-proposition|surenchère|offensive|chèque"
    - "offre|offres|proposition|propositions|contre-proposition pour|de|du|d'|des"
    - "première|nouvelle|deuxième|seconde|troisième|dernière|énorme|grosse|belle offre|proposition"
    - "première|nouvelle|deuxième|seconde|troisième|dernière|énorme|grosse|belle offre|proposition pour|de|du|d'|des"
    - "offre officielle|verbale|écrite|ferme|concrète|formelle|globale|orale"
    - "offre officielle|verbale|écrite|ferme|concrète|formelle|globale pour|de|du|d'|des"
- name: make_bid
  offers: true
  frame: bid
  core: bid
  bare: bid
  preps: {goal: "player|seller", of: "player|buyer"}
  patterns:
    - "{formuler}|{transmettre}|{déposer}|{adresser}|{présenter}|{soumettre}|{envoyer}|{dégainer}|{faire}|{formaliser}|{émettre} .. offre|proposition|offres|propositions"
    - "{formuler}|{transmettre}|{déposer}|{adresser}|{présenter}|{soumettre}|{envoyer}|{dégainer}|{faire}|{formaliser}|{émettre} .. offre|proposition|offres|propositions pour"
    - "{améliorer}|{augmenter}|{relever}|{rehausser}|{revoir} .. offre|proposition pour?"
    - "{proposer} <money>"
    - "{proposer} <money> pour"
    - "{proposer} .. <money>"
    - "{proposer}"
    - "{offrir} <money> pour?"
    - "{offrir} .. <money> pour?"
    - "{mettre} <money> sur la table pour?"
    - "{mettre} .. <money> sur la table pour?"
    - "mis|mettre|met|mettent|mettrait <money> sur la table pour?"
    - "<money> sur la table"
    - "{poser} <money> sur la table pour?"
    - "{revenir} à la charge pour|avec"
    - "{revenir} à la charge"
    - "{surenchérir}"
    - "{passer} à l' offensive pour"
- name: offer_contract
  frame: offer_contract
  core: bid
  bare: bid
  patterns: ["{offrir}|{proposer} .. contrat|bail|salaire à|au|aux", "{offrir}|{proposer} .. contrat|bail|salaire", "{proposer}|{offrir} <length>", "offre de contrat"]
- name: reject
  frame: reject
  governs: refuse
  core: rejected
  patterns:
    - "{refuser}"
    - "{refuser} de|du|d'|des"
    - "{repousser}"
    - "{rejeter}"
    - "{décliner}"
    - "{recaler}"
    - "{balayer}"
    - "{dire} non"
    - "{dire} non à|au|aux"
    - "refus|veto"
    - "refus de|du|d'|des"
    - "fin de non-recevoir"
    - "non catégorique"
    - "{opposer} .. fin|refus|non"
    - "{fermer} la porte"
    - "{fermer} la porte à|au|aux"
    - "{fermer} la porte à un|une départ|transfert|vente|cession|prêt de|du|d'|des"
    - "porte fermée|close"
    - "{envoyer} balader|paître|bouler"
    - "ne {vouloir} pas"
    - "ne {vouloir} pas entendre parler de|du|d'|des"
    - "ne {souhaiter} pas"
    - "ne {compter} pas"
    - "ne {envisager} pas"
    - "n' {envisager} pas"
    - "ne|n' {avoir} pas l' intention de|du|d'|des"
    - "ne|n' {avoir} aucune intention de|du|d'|des"
    - "n' a|ont pas|aucune l'? intention de|du|d'|des"
    - "n' {entendre} pas"
    - "n' {accepter} pas"
    - "n' a|ont pas accepté|donné"
    - "pas question de|du|d'|des"
    - "hors de question de|du|d'|des"
    - "{juger} .. insuffisante|insuffisant|insuffisantes|trop"
    - "{estimer} insuffisante|insuffisant|insuffisantes"
    - "pas suivi|donné suite"
    - "n' a|ont pas donné suite à|au|aux"
    - "n' a|ont pas donné suite"
    - "{snober}"
    - "{bloquer}"
    - "{freiner}"
    - "{résister}"
    - "ne {lâcher} pas|rien"
    - "{rester} sourd à"
    - "{retoquer}"
    - "réponse négative"
- name: accept
  frame: accept
  core: advanced
  governs: accept
  preps: {of: "player|buyer"}
  patterns: ["{accepter}", "{accepter} .. offre|proposition|principe|conditions de|du|d'|des?", "{accepter} de|du|d'|des", "{donner} .. feu vert|aval|bon de sortie à|au|pour?", "feu vert|aval de|du|d'|des", "{valider} .. offre|transfert|départ|proposition"]
- name: player_yes
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  preps: {goal: buyer, of: buyer, partner: buyer, for: buyer}
  patterns: ["{dire} oui à|au|aux", "{donner} son accord à|au|pour", "a|aurait donné son accord à|au|pour", "{donner} sa parole à|au|aux", "d' accord avec|pour", "{choisir}", "{opter} pour", "{trancher} .. faveur de|du|d'|des", "{avoir} .. accord .. avec", "accord contractuel avec", "{s'être} .. mis d' accord sur .. contrat|salaire avec"]
- name: prefer
  frame: join
  core: interest
  bare: interest
  unaccusative: true
  preps: {goal: buyer, of: buyer, for: buyer, partner: buyer}
  patterns: ["{donner} .. priorité à|au|aux", "{faire} de|du|d'|des .. sa priorité", "{préférer}", "{privilégier} .. piste|option|offre|projet de|du|d'|des?", "{rêver} de|du|d'|des rejoindre|porter|jouer", "s'|se voit|verrait .. à|au|aux", "ouvert|favorable à un|une? retour|départ|transfert|arrivée à|au|vers|chez", "tenté|séduit|emballé|intéressé par .. retour|arrivée|transfert|challenge|défi|projet|idée à|au|de|du|d'|des?", "{s'être} .. {proposer.pp} à|au|aux", "partant pour", "{privilégier}", "ne {vouloir.third} que|qu'"]
- name: prefer
  frame: join
  core: interest
  bare: interest
  affirms: true
  unaccusative: true
  preps: {goal: buyer}
  patterns:
    - "ne {fermer} pas la porte à|au|aux"
    - "ne {dire.cond}|{dire.third} pas non à|au|aux"
- name: withdraw
  frame: withdraw
  governs: drop
  core: withdrawn
  preps: {of: "player|buyer", for: player, goal: "player|buyer"}
  unaccusative: true
  patterns:
    - "{abandonner}"
    - "{abandonner} la|l' piste|idée|dossier|course|poursuite de|du|d'|des?"
    - "{renoncer} à|au|aux"
    - "{renoncer}"
    - "{s'être} {retirer.pp} .. dossier|course|discussions|négociations|lutte"
    - "{s'être} .. {retirer.pp}"
    - "s'|se {retirer} .. dossier|course|discussions|lutte"
    - "{lâcher} l'|la|le affaire|piste|dossier"
    - "{jeter} l' éponge pour|sur|dans"
    - "{faire} machine|marche arrière"
    - "{tomber} à l' eau"
    - "{échouer}"
    - "{capoter}"
    - "{avorter}"
    - "{s'être} {tourner.pp} vers .. autre|autres|pistes"
    - "s'|se {tourner} vers .. autre|autres|pistes"
    - "{s'être} .. {détourner.pp} de|du|d'|des"
    - "{écarter} .. piste|idée|option"
    - "plus|pas d' actualité"
    - "n' est|sont plus|pas d' actualité"
    - "plus à l' ordre du jour"
    - "n'_est|ne_sont plus intéressé|intéressés|en_course"
    - "plus intéressé|intéressés par?"
    - "hors course|jeu"
    - "{changer} de cible|piste|braquet|fusil"
    - "s'|se {éloigner} de|du|d'|des"
    - "{s'être} .. {éloigner.pp} de|du|d'|des"
    - "piste .. refroidie|abandonnée|oubliée|écartée"
    - "au point mort"
    - "{perdre} la course pour"
    - "{s'être} .. {refroidir.pp}"
    - "{oublier}"
    - "{stopper} .. négociations|discussions"
    - "{rompre} .. négociations|discussions"
    - "négociations|discussions .. rompues|interrompues|stoppées"
    - "{mettre} fin|un terme? aux négociations|discussions|pourparlers"
    - "{tirer} un trait sur"
    - "{faire} une croix sur"
    - "{laisser} tomber"
    - "{passer} son tour"
    - "peut|peuvent oublier"
    - "peut|peuvent dire adieu à|au|aux"
    - "n' a|ont pas abouti"
    - "ne se fera .. pas"
    - "{refermer} le dossier"
    - "ne {bouger.future} pas pour"
- name: reject
  frame: join
  core: rejected
  bare: rejected
  unaccusative: true
  preps: {goal: buyer, place: buyer}
  patterns:
    - "ne|n' {aller.future}|{venir.future} .. pas|plus à|au|aux|chez"
- name: deny
  frame: deny
  governs: deny
  core: denied
  preps: {between: any, of: "player|any", for: player, about: player}
  patterns: ["{démentir}", "{nier}", "{réfuter}", "aucun|aucune contact|discussion|intérêt|négociation|approche|accord", "aucun|aucune contact|discussion|intérêt|négociation|approche avec|entre|pour|de|du|d'|des", "pas de|d' contact|discussion|intérêt|négociations|négociation", "pas de|d' contact|discussion|intérêt|négociations avec|entre|pour|de|du|d'|des", "n' {être} pas intéressé|intéressés par?", "n' est|sont|serait pas intéressé|intéressée|intéressés par?", "infondé|infondée|infondées", "sans fondement", "ne {être} .. une cible|priorité", "n' est|a pas|jamais été? une|dans la|les? cible|priorité|plans|petits", "pas une piste|cible|priorité", "fake news", "intox", "ne figure|figurent pas parmi|dans|sur", "ne {suivre} pas", "ne {songer} pas à"]
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  preps: {of: seller, place: buyer, goal: buyer, partner: buyer, for: buyer}
  patterns:
    - "{rejoindre}"
    - "{rallier}"
    - "{signer}"
    - "{signer} à|au|avec|chez|pour"
    - "{signer} .. contrat à|au|avec|chez|pour"
    - "{parapher} .. contrat|bail à|au|avec|chez"
    - "{parapher}"
    - "{s'être} .. {engager.pp} .. avec|à|au|chez|pour|en"
    - "{s'être} .. {engager.pp}"
    - "s'|se {engager} .. avec|à|au|chez|pour|en"
    - "s'|se {engager}"
    - "engagé|engagée avec|à|au|aux pour"
    - "{s'être} .. {lier.pp} .. avec|à|au|aux"
    - "{débarquer} à|au|chez|en"
    - "{débarquer}"
    - "{atterrir} à|au|chez"
    - "{poser} ses valises à|au|chez"
    - "{partir.pp}|{partir.inf}|{partir.cond} à|au|chez|vers|pour"
    - "{partir.pp}|{partir.inf} en prêt|libre à|au|chez|vers"
    - "{arriver} à|au|chez"
    - "{arriver} en prêt|libre|provenance à|au|de|du|d'|des?"
    - "{venir} renforcer"
    - "{renforcer}"
    - "{revenir} à|au|chez"
    - "{retourner} à|au|chez"
    - "{retrouver.inf}|{retrouver.future}"
    - "de retour à|au|chez"
    - "{passer} à|au|chez"
    - "{s'être} .. {envoler.pp} pour|vers"
    - "s' {envoler.inf}|{envoler.future} pour|vers"
    - "{s'être} .. {exiler.pp} à|au|en"
    - "{s'être} .. {installer.pp} à|au|sur .. banc"
    - "{mettre} le cap sur"
    - "{aller.inf} à|au|chez"
    - "{aller.future} à|au|chez"
    - "{poursuivre} .. carrière|aventure à|au|chez|sous|avec"
    - "{opter} pour"
    - "{rebondir} à|au|chez"
    - "{déposer} ses valises à|au|chez"
    - "{faire} son grand? retour à|au|chez"
    - "{apposer} sa signature"
    - "{prendre} les commandes|rênes de|du|d'|des"
    - "{porter} le maillot de|du|d'|des"
- name: join
  frame: join
  core: done
  bare: interest
  unaccusative: true
  preps: {of: buyer}
  patterns:
    - "{rejoindre} les rangs de|du|d'|des"
    - "{prendre} la direction de|du|d'|des"
    - "{devenir} .. joueur|recrue|entraîneur|renfort|joueuse de|du|d'|des"
    - "devient .. joueur|recrue|entraîneur|renfort|gardien de|du|d'|des"
    - "{rebondir} du côté de|du|d'|des"
    - "{garnir}|{intégrer} les|l' rangs|effectif de|du|d'|des"
    - "{venir.third} garnir|renforcer les|l' rangs|effectif de|du|d'|des"
    - "{signer} au profit de|du|d'|des"
    - "{renforcer}|{rallier} les|l' rangs|effectif de|du|d'|des"
    - "intègre les|l' rangs|effectif de|du|d'|des"
- name: arrive
  frame: join
  core: done
  bare: interest
  unaccusative: true
  arrives: true
  preps: {of: seller, source: seller, agent: seller, goal: buyer, place: buyer}
  patterns: ["{arriver}", "{arriver} de|du|d'", "{arriver} en prêt|provenance de|du|d'", "{arriver} libre de|du|d'", "{débarquer}", "{débarquer} de|du|d'", "première|deuxième|troisième|quatrième|cinquième|dernière recrue estivale|hivernale?"]
- name: transferred
  frame: join
  core: done
  bare: done
  preps: {goal: buyer, of: seller, for: buyer, agent: seller}
  patterns: ["transféré|transférée|vendu|vendue|cédé|prêté|prêtée|envoyé|prêtés à|au|chez", "est|a été prêté|transféré|vendu|cédé à|au|chez", "loué|louée à|au|chez"]
- name: move_headline
  frame: join
  core: advanced
  bare: interest
  noun: true
  patterns: ["vers le|la|l'", "direction", "direction le|la|l'"]
- name: link
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  preps: {about: buyer, of: buyer, place: buyer, goal: buyer}
  patterns:
    - "dans le viseur|collimateur de|du|d'|des"
    - "dans les petits papiers|plans|radars de|du|d'|des"
    - "sur les|la|le tablettes|liste|short-list|shortlist|carnet|wishlist de|du|d'|des"
    - "sur le radar|radars de|du|d'|des"
    - "dans le|les radar|radars de|du|d'|des"
    - "en tête de liste de|du|d'|des"
    - "dans la short-list|shortlist|liste de|du|d'|des"
    - "dans la ligne de mire de|du|d'|des"
    - "{plaire} à|au|aux"
    - "{plaire} .. à|au|aux"
    - "{intéresser}"
    - "{intéresser} .."
    - "{séduire}"
    - "{attirer} .. convoitises|regards|intérêt|attention de|du|d'|des"
    - "{susciter} .. convoitises|intérêt|intérêts de|du|d'|des"
    - "{faire} l' objet .. intérêt|convoitises|offre de|du|d'|des"
    - "cité|citée|cités à|au|du côté|parmi"
    - "évoqué|évoquée à|au|du|chez"
    - "annoncé|annoncée|annoncés à|au|proche|du|dans"
    - "associé|associée à|au|aux"
    - "courtisé|convoité|suivi|pisté|ciblé|apprécié|visé|surveillé|désiré|voulu|observé|approché|lorgné|scruté|recherché|dragué|supervisé par"
    - "courtisée|convoitée|suivie|pistée par"
    - "courtisés|convoités|suivis|pistés par"
    - "priorité|cible|objectif|favori|piste de|du|d'|des"
    - "l' une des priorités|cibles|pistes de|du|d'|des"
    - "une des priorités|cibles|pistes de|du|d'|des"
    - "un des objectifs de|du|d'|des"
    - "la|une priorité|cible|piste de|du|d'|des"
    - "parmi les priorités|cibles|pistes de|du|d'|des"
    - "le nom de|du|d'|des"
    - "la cote auprès|de|du|d'|des"
    - "a|ont la cote à|au|chez|auprès"
    - "{avoir} .. touche|touches|courtisans|prétendants|admirateurs à|au|en|chez?"
    - "a|ont .. touche|touches|admirateurs à|au|chez"
    - "pressenti|pressentie à|au|pour|chez"
    - "{faire} rêver|saliver"
    - "{être} suivi|pisté"
    - "dans le dossier"
    - "{taper} dans l' œil|oeil de|du|d'|des"
- name: link
  frame: link
  core: interest
  bare: interest
  affirms: true
  unaccusative: true
  patterns:
    - "ne {laisser} pas insensible|insensibles|indifférent|indifférents"
- name: wanted_here
  frame: link
  core: interest
  bare: interest
  unaccusative: true
  implied: buyer
  patterns: ["a|ont la cote", "apprécié|suivi|étudié en interne", "dans le viseur|collimateur", "sur les tablettes", "en tête de liste", "piste sérieuse|privilégiée|prioritaire|numéro", "profil apprécié|étudié|ciblé|suivi", "parmi les pistes|cibles|priorités|profils", "l' une des pistes|cibles|priorités", "une des pistes|cibles|priorités"]
- name: near_here
  frame: join
  core: advanced
  bare: advanced
  unaccusative: true
  implied: buyer
  patterns: ["annoncé tout? proche", "annoncé|attendu .. pour signer|parapher", "dossier .. bien avancé|engagé"]
- name: radar
  frame: radar
  core: interest
  bare: interest
  preps: {of: buyer, for: player, about: player}
  patterns: ["liste|short-list|shortlist|tablettes|viseur|radar|radars|wishlist", "successeur|successeurs|remplaçant|remplaçants|alternative|alternatives"]
- name: names_list
  frame: link
  core: interest
  bare: interest
  preps: {of: "player|buyer"}
  unaccusative: true
  patterns: ["le nom|profil de|du|d'|des", "parmi les noms|pistes|profils", "noms|profils de|du|d'|des"]
- name: leave
  frame: leave
  core: done
  bare: interest
  unaccusative: true
  preps: {goal: buyer, for: buyer, of: seller}
  patterns:
    - "{quitter}"
    - "{partir}"
    - "{partir} libre|de|du|d'|des"
    - "{partir} en prêt"
    - "s'|se en aller"
    - "{s'être} en allé|allée"
    - "s' en va|aller|irait|ira|aille"
    - "s' en est allé"
    - "{faire} .. valises|bagages"
    - "{plier} bagage"
    - "{changer} d'|de air|club"
    - "{sortir} de|du|d'|des"
    - "{claquer} la porte de|du|d'|des?"
    - "{dire} au revoir|adieu à|au|aux"
    - "fait|faire ses adieux à|au|aux"
    - "{tourner} la page"
    - "{s'être} .. {séparer.pp} d' un commun accord"
    - "s'|se {séparer.third} d' un commun accord"
    - "{résilier} .. contrat|bail"
    - "{résilier}"
    - "{résilier} d' un commun accord"
    - "séparés|séparé d' un commun accord"
    - "{rompre} .. contrat|bail"
    - "{démissionner}"
    - "sur le départ"
    - "n' est plus .. entraîneur|joueur|coach de|du|d'|des"
    - "{aller} voir ailleurs"
    - "poussé vers la sortie"
    - "{prendre} la porte"
    - "{demander} à partir"
    - "en partance"
    - "annoncé|donné|candidat partant"
    - "annoncé|donné sur le départ"
    - "envie|envies d'|de ailleurs|départ"
    - "bon de sortie"
    - "ne {entrer} plus|pas dans les plans de|du|d'|des"
    - "n' entre plus|pas dans les plans de|du|d'|des"
    - "indésirable à|au|chez"
    - "poussé vers la sortie par"
    - "ne {faire} plus|pas partie des plans de|du|d'|des"
    - "vit ses dernières heures"
- name: no_renewal
  frame: leave
  core: interest
  bare: interest
  preps: {goal: seller, partner: seller, place: seller}
  patterns: ["ne {prolonger.future}|{prolonger.third}|{prolonger.inf} pas", "ne {prolonger.future}|{prolonger.third}|{prolonger.inf} pas avec|à|au|chez", "ne va|souhaite|compte|devrait|veut pas prolonger", "ne va|souhaite|compte|devrait|veut pas prolonger à|au|avec", "ne sera pas reconduit|prolongé"]
- name: leave_to
  frame: leave
  core: done
  bare: interest
  noun: true
  preps: {goal: buyer, source: seller, of: "player|seller", for: buyer}
  patterns: ["départ|exit|sortie|adieux|fin de contrat", "départ|exit|sortie de|du|d'|des", "départ à|vers|pour|au", "départ libre"]
- name: sell
  frame: sell
  core: done
  bare: interest
  preps: {of: player, goal: buyer, agent: seller}
  patterns: ["{vendre}", "{vendre} à|au|aux", "{céder}", "{céder} à|au|aux", "{prêter}", "{prêter} à|au|aux", "{transférer}", "{libérer}", "{lâcher}", "{laisser} partir|filer|filer", "{brader}", "{sacrifier}", "{placer}", "{pousser} .. vers la sortie|dehors", "{envoyer} .. en prêt", "{mettre} à la porte", "{licencier}", "{limoger}", "{remercier}", "{démettre} de ses fonctions", "{écarter}", "s'|se {séparer} de|du|d'|des", "s'|se {débarrasser} de|du|d'|des", "{monnayer}", "{faire} partir", "s' en séparer", "{louer}", "{louer} à|au|aux", "{virer}", "{congédier}", "{mettre} à pied"]
- name: sell_reflexive
  frame: sell
  core: done
  bare: interest
  unaccusative: true
  preps: {of: player}
  patterns: ["{s'être} .. {séparer.pp} de|du|d'|des", "{s'être} .. {débarrasser.pp} de|du|d'|des", "{mettre} fin|terme au|à .. contrat|collaboration|fonctions de|du|d'|des"]
- name: sell_noun
  frame: sell
  core: done
  bare: interest
  noun: true
  patterns: ["vente|cession|éviction|limogeage|renvoi de|du|d'|des", "vente|cession|limogeage"]
- name: listen
  frame: sell
  core: interest
  bare: interest
  patterns: ["ne {retenir}|{conserver} pas", "{écouter} .. offres|propositions pour?", "{étudier} .. offres|propositions pour?", "à l' écoute de|du|d'|des? offres?", "ouvert|ouverte|ouverts à un|une|son départ|vente|cession|transfert de|du|d'|des?", "pas opposé|fermé|opposée à un|son départ|transfert|vente de|du|d'|des?", "{mettre} .. sur le marché", "{placer} .. sur la liste des transferts", "sur la liste des transferts", "à vendre", "transférable|transférables", "{ouvrir} la porte à un|son départ", "{pousser} .. départ"]
- name: not_for_sale
  frame: sell
  core: rejected
  bare: rejected
  patterns: ["intransférable|intransférables|intouchable", "n' est|sont pas à vendre", "pas à vendre", "n' est pas à vendre|transférable", "n' est|sont pas sur le marché", "ne {être} pas à vendre", "pas vendeur|vendeurs", "n' est pas vendeur", "ne {souhaiter} pas vendre|céder|lâcher", "ne {vouloir} pas vendre|lâcher|céder", "ne {compter} pas vendre|lâcher|céder"]
- name: pay
  frame: none
  patterns: ["{payer}", "{verser}", "{débourser}", "{dépenser}", "{investir}", "{encaisser}", "{toucher}", "{coûter}", "{régler}"]
- name: idle
  frame: none
  patterns:
    - "proche|proches d' un retour à la compétition"
    - "{signer} .. but|doublé|triplé|victoire|succès|prestation|match|réalisation|performance|partition|égalisation|ouverture"
    - "s'|se {offrir} .. victoire|succès|doublé|triplé|but|place|bol|luxe|finale|derby|qualification"
    - "{s'être} {offrir.pp} .. victoire|succès|doublé|place|bol|finale"
    - "{offrir} .. but|victoire|égalisation|passe|avantage|succès|points|qualification|place"
    - "{prendre} part|place|acte|fin|l'avantage|les|du"
    - "{prendre} .. meilleur sur?"
    - "{prendre} .. tête|large|temps|devants|points"
    - "{prendre} en compte|main|charge"
    - "{mettre} en évidence|avant|lumière|difficulté|place|scène|garde"
    - "{tenir} compte|parole|bon|tête|à|en"
    - "{passer} devant|derrière|près|inaperçu|par|en|son|sa|la|une|plusieurs|deux|trois|sans"
    - "{passer} à côté"
    - "{venir} de|d'"
    - "reste à savoir|convaincre|trouver|régler|finaliser|voir|définir|négocier|obtenir|connaître"
    - "reste que|qu'"
    - "{rester} en|sur|dans Europe|place|course|lice|contact|ligue|premier|contact"
    - "{rester} .. indécis|flou|muet|prudent|ouvert|discret|incertain|calme|concentré"
    - "{rester} .. matchs|mois|semaines|jours|journées"
    - "{obtenir} un|une|le|la|son|l'|des"
    - "aucune offre|proposition"
    - "sans .. passé|passer à l' action|offensive|acte"
    - "{retrouver} .. sourire|terrains|confiance|victoire|équipe|forme|compétition|entraînement|pelouse|rythme|chemin"
    - "{partir} favori|du|sur|titulaire|blessé"
    - "{quitter} .. pelouse|terrain|stage|entraînement|partenaires|table|zone"
    - "{sortir} sur|du|en"
    - "{sortir} de la|l'|sa|son"
    - "{sortir} de|d' <length>|deux|trois|bonne|belle"
    - "{rejoindre} .. vestiaires|sélection|finale|groupe|stage|coéquipiers|podium|entraînement|partenaires"
    - "{arriver} en|au|à fin|maturité|terme|tête|échéance|retard|point"
    - "{arriver} en fin de contrat en?"
    - "{arriver} .. échéance"
    - "arrivé|arrivée|recruté|recrutée|acheté|débarqué .. <date> en provenance de|du|d' <club>"
    - "arrivé|arrivée|arrivés .. en|à|au|durant|lors|l'|cet|il"
    - "{entrer} en|à jeu|la|vigueur"
    - "{réussir}"
    - "{suivre} son cours"
    - "{suivre} un|des"
    - "{attendre} de|que|qu'|d'"
    - "{donner} .. victoire|avantage|rendez-vous|ton|passe|lieu|nouvelles"
    - "{donner} tout|lieu|raison"
    - "{faire} partie|face|preuve|appel|mouche|tourner|attention|confiance|mal|mieux"
    - "{faire} .. différence|débuts|travail|retour"
    - "{faire} état de|d'|du"
    - "{perdre} .. match|finale|ballon|derby|place|duel|confiance|points|patience|espoir|temps"
    - "{remporter}"
    - "{marquer}"
    - "{préparer} .. match|déplacement|rencontre|réception|saison|finale|choc|stage|rentrée"
    - "{compter} .. buts|sélections|points|saisons|apparitions|matchs|passes|unités"
    - "{compter} sur"
    - "{repousser} .. frappe|tir|tentative|tentatives|ballon|penalty|échéance"
    - "{lancer} dans|en|titulaire"
    - "{lancer}"
    - "{prolonger} .. série|invincibilité|suspense|plaisir|séjour"
    - "{tomber} sur|sous|face|dans|de|contre"
    - "{trouver} .. fond|chemin|filets|poteau|cadre|ouverture|solution|place"
    - "{accueillir} .. match|finale|samedi|dimanche|mardi|mercredi|jeudi|vendredi|lundi"
    - "{accepter} .. défaite|excuses"
    - "{refuser} .. but|penalty|pénalty|commenter|répondre|enflammer"
    - "revenu|revenue de|d' blessure|prêt|sélection"
    - "{revenir} de|d' blessure|loin|prêt"
    - "{revenir} sur|dans|au"
    - "retour à|aux la|l'? compétition|entraînement|affaires|terrains"
    - "retour de blessure"
    - "match|demi-finale|quart|huitième|barrage|phase retour"
    - "au départ"
    - "coup d' envoi|œil"
    - "coup franc|sûr|dur"
    - "mercato|marché|fenêtre des|d' transferts|été|hiver"
    - "marché des transferts"
    - "centre d'|de entraînement|formation"
    - "temps de jeu"
    - "{demander} .. temps|patience|pardon|calme|plus"
    - "{demander} à"
    - "{jouer} .. match|rôle|temps|titre|maintien"
    - "{libérer} .. espaces|temps|place"
    - "option d' achat de|d'|fixée|estimée?"
    - "option|obligation d' achat"
    - "clause d'|de achat|départ|sortie"
    - "clause libératoire"
    - "{céder} .. terrain|place|pas|panique|brassard"
    - "{laisser} entendre|passer|échapper|sa|ses|son|la|une|un|beaucoup"
    - "n' a|ont pas caché"
    - "{lever} .. doute|doutes|voile|bras"
    - "{parler} de|d'"
    - "{partir} de|d' loin|rien|zéro"
    - "{rester} un|une"
    - "{jouer} ailleurs|titulaire"
    - "{aller} jouer"
    - "{échanger} .. maillot"
    - "{sonder} le marché"
    - "effectif|mercato|recrutement est|semble|serait désormais|déjà|quasiment? bouclé|clos|terminé"
- name: keep
  frame: keep
  core: interest
  bare: interest
  governs: none
  patterns: ["{conserver}", "{garder}", "{retenir}", "{verrouiller}", "{blinder}", "{convaincre} .. rester", "{compter} .. sur .. pour la saison prochaine"]
- name: stay
  frame: stay
  core: advanced
  bare: interest
  unaccusative: true
  preps: {goal: keeper, place: keeper, partner: keeper}
  patterns: ["{rester}", "{rester} à|au|chez|avec", "{rester} fidèle à|au|aux", "{demeurer} à|au|chez", "{continuer} à|au|avec|chez|sous", "{poursuivre} l'|son aventure à|au|avec|chez", "{poursuivre} .. aventure", "{honorer}|{respecter} .. contrat", "{aller} au bout de son contrat|bail", "ne {bouger} pas", "ne {bouger.future} pas", "ne {quitter.future} pas", "ne {partir.future} pas", "ne {quitter.third} pas", "ne va pas bouger|partir|quitter", "ne devrait pas bouger|partir|quitter"]
- name: renew
  frame: renew
  core: done
  bare: interest
  preps: {goal: keeper, of: player, place: keeper, partner: keeper}
  patterns: ["{prolonger}", "{prolonger} .. contrat|bail|aventure|engagement", "{prolonger} .. contrat|bail|aventure à|au|avec|chez", "{prolonger} à|au|avec|jusqu'|chez", "{renouveler} .. contrat|bail", "{étendre} .. contrat|bail", "{signer}|{parapher} .. prolongation|nouveau contrat|bail? à|au|avec?", "{signer}|{parapher} .. prolongation de|du|d'|des? contrat?", "{signer}|{parapher} .. nouveau contrat", "{rempiler}", "{rempiler} à|au|avec|jusqu'|pour", "prolongation|prolongations", "prolongation de|du|d'|des", "prolongation de contrat", "prolongation de contrat de|du|d'|des", "nouveau contrat|bail", "nouveau contrat avec|à", "revalorisation", "{resigner}", "{resigner} à|au|avec|pour", "{passer} pro|professionnel", "est|été reconduit|reconduite"]
- name: renew_talks
  frame: renew
  core: talks
  bare: talks
  preps: {goal: keeper, of: player, place: keeper, partner: keeper}
  patterns: ["discussions|négociations|pourparlers .. prolongation", "discussions|négociations|pourparlers .. prolongation de|du|d'|des", "{négocier}|{discuter} .. prolongation|nouveau contrat?", "{négocier}|{discuter} .. prolongation de|du|d'|des", "{discuter}|{négocier} .. prolongation de contrat de|du|d'|des?"]
- name: offer_renewal
  frame: renew
  core: bid
  bare: bid
  preps: {goal: player, of: player, place: keeper}
  patterns: ["{proposer}|{offrir}|{soumettre} .. prolongation|nouveau contrat?|bail?", "{proposer}|{offrir}|{soumettre} .. prolongation à|au|aux", "offre|proposition de prolongation", "offre|proposition de prolongation de|du|d'|des|à|au|aux"]
- name: agree
  frame: agree
  core: agreed
  governs: agree
  preps: {between: any, of: "player|buyer", about: player, for: player}
  patterns:
    - "accord"
    - "accord avec|entre|pour|sur"
    - "accord total|trouvé|complet|conclu|scellé|définitif|global"
    - "accord total|trouvé|complet|conclu|scellé|définitif|global avec|entre|pour"
    - "{trouver}|{conclure}|{sceller}|{obtenir}|{avoir} .. accord"
    - "{trouver}|{conclure}|{sceller}|{avoir} .. accord avec|pour|entre|sur|autour"
    - "{tomber} d' accord"
    - "{parvenir} à un accord"
    - "{parvenir} à un accord total|complet?"
    - "{parvenir} à un accord avec|pour|sur"
    - "{parvenir} à un accord total|complet avec|pour|sur"
    - "{tomber} d' accord avec|pour|sur"
    - "{s'être} .. mis|mise|mises d' accord"
    - "{s'être} .. mis|mise|mises d' accord avec|pour|sur"
    - "s'|se {mettre} d' accord avec|pour|sur"
    - "{s'être} .. entendu|entendus|entendues"
    - "{s'être} .. entendu|entendus|entendues avec|pour|sur"
    - "{s'être} .. entendu|entendus sur un|le|les prêt|transfert|montant|termes"
    - "{s'être} .. mis d' accord sur un|le|les prêt|transfert|montant|termes"
    - "accord sur un|le|les prêt|transfert|termes"
    - "{ficeler}"
    - "{conclure} .. transfert|arrivée|prêt|deal|dossier|opération|affaire de|du|d'|des?"
    - "{sceller} .. transfert|arrivée|avenir de|du|d'|des?"
    - "{finaliser.pp}"
    - "c' est|était fait"
    - "c' est fait pour|entre"
    - "affaire conclue|bouclée"
    - "dossier bouclé|réglé"
    - "tout est|était réglé|bouclé"
    - "{passer} .. visite|tests|examens médicale|médicaux"
    - "{passer} .. visite|tests|examens médicale|médicaux à|au|avec|chez|dans"
    - "{effectuer}|{subir} .. visite|tests|examens médicale|médicaux"
    - "{effectuer}|{subir} .. visite médicale à|au|avec|chez"
    - "visite médicale"
    - "visite médicale à|au|avec|chez|de|du|d'|des"
    - "tests médicaux"
    - "attendu .. pour .. visite médicale"
    - "here we go"
    - "poignée de main"
    - "plus qu' à signer|officialiser|parapher"
    - "il ne reste|manque plus? que|qu'|la signature?"
    - "{trouver} un terrain d' entente avec|pour|sur?"
- name: agree_part
  frame: agree
  core: advanced
  bare: advanced
  governs: near
  preps: {between: any, of: "player|buyer", about: player, for: player}
  patterns: ["accord de principe", "accord de principe avec|entre|pour", "accord verbal", "accord verbal avec|entre|pour", "accord avec le|l' joueur|défenseur|milieu|attaquant|gardien|entourage", "accord contractuel", "accord contractuel avec", "accord personnel avec", "accord entre les deux? clubs", "{trouver} un accord de principe|contractuel|verbal avec|entre|pour", "accord proche|imminent", "proche|proches d' un accord avec|pour|entre", "proche|proches d' un accord", "accord en vue", "discussions|négociations .. avancées|avancé", "négociations|discussions avancées avec|pour|entre", "en négociations|discussions avancées avec|pour?", "très avancé|avancée|avancés|avancées", "bien engagé|engagée|engagées", "bien avancé|avancée|avancées", "en bonne voie", "accord sur les termes|conditions de|du|d'|des?", "{s'être} .. mis d' accord sur le montant|salaire|prix", "{tenir} .. accord avec", "en phase finale", "dans sa dernière ligne droite", "touche|touchent|toucher au but", "ça brûle|chauffe pour", "ça se précise pour?", "presque|quasi|quasiment|pratiquement fait|bouclé|bouclée|acté|ficelé"]
- name: announce
  frame: acquire
  core: done
  bare: interest
  governs: complete
  patterns: ["{officialiser}"]
- name: complete
  frame: none
  governs: complete
  patterns: ["{annoncer}", "{boucler}", "{informer} de|du|d'|des", "{communiquer}", "{confirmer} l'|le|la arrivée|départ|signature|transfert|prêt", "heureux|heureuse|fier|fière d' annoncer", "officiel|officielle", "officiellement", "c' est officiel", "{acter}", "{dévoiler}", "{concrétiser}", "{présenter} .. recrue|officiellement|renfort", "présenté|présentée officiellement? à|au|comme"]
- name: allow
  frame: none
  governs: can
  control: object
  patterns: ["{permettre} à|au|aux de|du|d'|des?", "{autoriser} à", "{convaincre}", "{convaincre} .. de|du|d'|des", "{pousser} .. à", "{aider} à", "{inciter} à", "{inviter} à", "{obliger} à"]
- name: succeed
  frame: succeed
  core: interest
  role: coach
  preps: {of: buyer, goal: "coach|buyer"}
  patterns: ["{succéder} à|au|aux", "sur le banc de|du|d'|des", "pour le banc de|du|d'|des", "{remplacer} .. sur le banc", "{prendre} la suite|succession|place de|du|d'|des", "poste d' entraîneur de|du|d'|des", "{prendre} place sur le banc de|du|d'|des", "nommé entraîneur de|du|d'|des", "nommé|nommée|intronisé à la tête de|du|d'|des", "à la tête de|du|d'|des"]
- name: rival
  frame: rival
  core: interest
  patterns: ["concurrence de|du|d'|des", "{devancer}", "{doubler}", "{griller} .. politesse à|au|aux", "{coiffer} .. sur le poteau", "{concurrencer}", "{faire} face à la concurrence de|du|d'|des", "en concurrence avec", "au nez et à la barbe de|du|d'|des", "face à la concurrence de|du|d'|des", "la menace de|du|d'|des"]
- name: swap
  frame: swap
  core: interest
  patterns: ["échange entre|avec|de|impliquant", "échange", "{inclure} <person> dans l'_opération|la_transaction|le_deal", "{inclure}", "monnaie d' échange", "en échange de|du|d'|des"]
# Without exit_noun: "le départ de" is read rightly without it.

# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["entraîneur", "coach", "technicien", "tacticien", "sélectionneur"]
  of: ["de", "du", "des", "d'"]
  says: ["dit", "assure", "affirme", "annonce", "annoncé", "confirme", "confirmé", "explique", "expliqué", "déclaré", "indiqué", "précise", "selon"]
roles:
  coaching:
    - "<person> .. devrait|va|pourrait quitter le banc [of] <club>"
    - "<person> .. reconduit|maintenu|confirmé|conforté|nommé|reste|restera|rester à la tête [of] <club>"
    - "<person> .. prend|prendre|prendra|pris|reprend les rênes|commandes [of] <club>"
    - "<person> .. entraîner|entraînera|entraînait|coacher|dirigera <club>"
    - "<person> est|sera|reste|n'_est_plus le? nouveau? t 1"
    - "<person> ,_qui? n'? a? pas|plus? dirigé|dirige|dirigera pas|plus? la_séance|l'_entraînement"
    - "<person> et son_staff|son_adjoint|ses_adjoints"
    - "entraîneurs|techniciens <person> et <person>"
  mostly_coaching:
    - "limoge|limoger|limogé|vire|virer|viré|licencie|licencier|remercie|démet <person>"
    - "<person> .. limogé|viré|démis|débarqué"
    - "<person> .. sur la sellette"
    - "<person> .. sur un siège éjectable"
    - "limogeage|éviction [of] <person>"
  the_coach:
    - "le|l'|du|au|leur [coach]"
  no_coaching:
    - "[coach] <person>"
    - "[coach] ne|n'? le|l'"
    - "[coach] .. veut|voulait|souhaite|souhaitait le|l'|un|plus"
    - "si|que|selon|pour|par|avec|contre|comme|[says] le|l'|leur [coach]"
    - "plans|choix|confiance|yeux|demande|ordres|veto|feu_vert|avis|départ|arrivée|décision du|de_l' [coach]"
  of_another:
    - "lui|[says]"
    - "ravi|satisfait|déçu|regrette|apprécie|réjouit"
    - "[position]|effectif"

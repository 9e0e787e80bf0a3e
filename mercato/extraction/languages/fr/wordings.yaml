# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  a: ["à", "au", "aux"]
  passee: ["la saison dernière", "la saison passée", "l' an dernier", "l' an passé"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "pas encore signé|accepté|bouclé|conclu|finalisé|fait"
    - "pas encore donné son"
    - "toujours pas d' accord"
    - "au point mort"
    - "se complique"
    - "menace de capoter|tomber|échouer"
    - "pas plus près de"
  unannounced:
    - "pas encore été? officiel|officielle|annoncé|annoncée|officialisé|officialisée"
  unanswered:
    - "pas encore accepté l'|la offre|proposition"
  far_off:
    - "peu probable que|qu'"
    - "est|reste|semble possible|improbable ."
    - "loin d' être bouclé|bouclée|conclu|conclue|fait|finalisé|acté"
  refused:
    - "l' a|ont refusée|repoussée|rejetée"
  refused_before:
    - "après|malgré le|un premier? refus de|du|d' <club>"
  given_up:
    - "est|sont|serait|seraient plus intéressé|intéressée|intéressés"
    - "n' intéresse plus"
    - "n' est plus une cible|piste"
    - "pas réussi|satisfait à? la|sa visite"
    - "ne s' intéresse plus"
    - "ce n' est plus le cas"
    - "sans succès ."
  gone:
    - "n' est plus un? joueur"
  planned:
    - "offre|proposition .. partira|arrivera"
    - "offre|proposition de|du <club> pour <person> partira|arrivera"
    - "offre|proposition de|du <club> pour <person> devrait arriver|partir"
    - "offre|proposition sera transmise|envoyée|formulée"
  accepted:
    - "mais .. accepté la deuxième|seconde"
  signed:
    - "a signé ce? lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche|hier ."
    - "c' est désormais|maintenant officiel"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "avec <club> pour vendre|céder|prêter"
    - "avec <club> pour lui vendre|céder|prêter"
    - "avec <club> pour|sur le|la départ|sortie de|d'"
  chosen:
    - "mais .. a signé [a] <club>"
    - "mais .. a choisi|préféré|rejoint <club>"
    - "recale|recalé|snobe|snobé <club> pour <club>"
  former_clubs:
    - "prêté|prêt [a] <club> [passee]"
    - "prêté [passee] [a] <club>"
    - "ancien pensionnaire de|du <club>"
  newcomers:
    - "recrute|recruté|engage|enrôle <person> jusqu'|pour"
    - "renouvelle|renouvelé son intérêt|offre pour <person>"
    - "poursuivre|poursuivra sa carrière [a] <club>"
    - "ses nouveaux coéquipiers"
  no_stays:
    - "option de prolongation"
    - "rester en <country>|<competition>"
    - "option pour une saison|année supplémentaire"
  no_sources:
    - "en direct sur <outlet>"
    - "<outlet> a <age>"
  players:
    - "<person> dans le|les but|buts|cages"
  team_mates:
    - "rejoint|rejoindre|rejoindra <person> [a] <club>"
  unwanted:
    - "ne souhaite|veut|compte plus garder|conserver|rester"
    - "peu probable que|qu' .. prolonge|reste"
    - "ne proposera pas de prolongation"
    - "n' entre plus dans les plans"
  wanted:
    - "avant de pouvoir? recruter <person>"
    - "avant de pouvoir? s' offrir <person>"
    - "pour recruter|attirer <person> , <club> doit|devra"

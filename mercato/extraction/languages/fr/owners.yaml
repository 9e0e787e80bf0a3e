# Wordings that tell whose player somebody is; written as those of wordings.yaml.
lists:
  a: ["a", "ont", "aurait", "auraient", "a déjà", "aurait déjà", "a finalement"]
  repondu: ["reçu", "refusé", "repoussé", "rejeté", "accepté", "décliné", "recalé", "balayé", "dit non à"]
  repond: ["reçoit", "refuse", "repousse", "rejette", "accepte", "décline", "recale", "balaie", "dit non à", "attend", "écoute",
    "vient de recevoir", "vient de refuser", "vient d' accepter"]
  offre: ["offre", "offres", "proposition", "propositions", "approche", "approches"]
  etranger: ["<country>", "<competition>", "l' étranger", "golfe", "un club"]
  prolonge: ["prolonge", "prolongé", "prolonger", "prolongation", "renouvelle", "renouvelé", "renouveler", "reconduit", "reconduire"]
  reste: ["reste", "restera", "va rester"]
  aussitot: ["dans la foulée", "aussitôt", "immédiatement"]
  # What may stand before an offer. A gap there would let in "agree to raise their offer".
  telle: ["une", "l'", "la", "des", "les", "deux", "trois", "plusieurs", "première", "deuxième", "seconde", "nouvelle", "dernière",
    "grosse", "belle", "énorme"]
owners:
  sellers:
    - "<club> [a] [repondu] [telle]? [telle]? [offre] de_<money>? .. pour"
    - "<club> [repond] [telle]? [telle]? [offre] de_<money>? .. pour"
    - "<club> [a]? refuse|refusé|repousse|repoussé <money> .. pour"
    - "<club> n' a|aurait reçu aucune [offre] pour"
    - "<club> .. n' avoir reçu aucune [offre] pour"
    - "<club> dément avoir reçu [telle]? [telle]? [offre] pour"
    - "<club> [a] [repondu] une [offre] de prêt avec option d' achat pour"
    - "<club> [a]? recale|recalé un club .. pour"
    - "<club> étudie|: [telle]? [telle]? [offre] .. de|d'|du|des [etranger] .. pour"
    - "<club> : [telle]? [telle]? [offre] de_<money>? <demonym>|reçue|reçues|est_arrivée|est_tombée pour"
    - "<club> touche|va_toucher|touchera|encaisse|va_encaisser|empoche|va_empocher .. <money> pour"
    - "<club> [a]? prête|prêté|vend|vendu .. <person> en|au|aux <country>"
    - "<club> : <person> a_la_cote|plaît|courtisé|file en|au|aux|à [etranger]"
  sales:
    - "vente de|d' <person> rapporte|rapportera .. à|au <club>"
    - "fin du prêt de|d' <person> à|au <club> ."
    - "<person> termine son prêt à|au <club> ."
    - "vente de|d' <person>"
    - "transfert de|d' <person> en|au|aux <country>"
  no_sellers:
    - "proposition|offre d'|des agents|intermédiaires"
  longer_loans:
    - "[prolonge] le|du|son prêt de_<person>|d'_<person>? à|au <club>"
    - "[prolonge] le|du|son prêt"
    - "prêt de_<person>|d'_<person>? à|au <club> est|a_été|sera? prolongé|renouvelé|reconduit"
    - "prêt de_<person>|d'_<person>? est|a_été|sera? prolongé|renouvelé|reconduit"
    - "[reste] prêté|en_prêt à|au <club>"
  loans_back:
    - "reprête|reprêté [aussitot]? à|au <club>?"
    - "le|la récupère|garde|conserve [aussitot]? en prêt"
    - "le|la laisse|laisser|laissera en prêt à_<club>|au_<club>?"
    - "où|mais|et .. [reste] prêté|en_prêt à_<club>|au_<club>?"
  loans_on:
    - "et le|la prête|prêter [aussitot]? à|au <club>"
    - "prêté [aussitot] à|au <club>"
    - "[aussitot] prêté à|au <club>"
  races:
    - "duel|bataille|lutte entre? <club> et|- <club> pour"
    - "<club> ,|:? est? en_concurrence|à_la_lutte|en_duel|duel avec <club> pour|sur"
    - "<club> et <club> sont? en_concurrence|à_la_lutte|en_duel|au_coude-à-coude pour|sur"
    - "<club> et <club> se_disputent|s'_arrachent"
  rivals:
    - "aussi|également|concurrence|concurrent|double|doublé|doubler|devance|devancé|cible|piste|avec_<club>"
  sent_away:
    - "<club> prête|vend|cède|transfère|a_prêté|a_vendu|a_cédé son? [position]? <person> pour_<money>|contre_<money>? ."
    - "<club> prête|a_prêté son? [position]? <person> jusqu' en|au|à la? <date> ."
    - "<club> prête|vend|cède|transfère|a_prêté|a_vendu|a_cédé .. <person> en|au|aux <country> pour_<money>? ."

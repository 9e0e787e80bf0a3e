# What puts a move off to the summer; the English file explains the groups.
lists:
  saison: ["saison", "exercice", "championnat"]
  mois: ["juin", "juillet"]
  prochaine: ["saison prochaine", "prochaine saison", "prochain exercice", "saison <year> - <next>", "<year> - <next>", "<year> / <next>"]
later:
  - "pour|en_vue_de|en_vue_du|dans_optique_de|dans_optique_du cet|prochain? été|[mois]|[prochaine]|mercato_estival|mercato_d'_été"
  - "première_recrue|premier_renfort estivale|estival|de_été"
  - "pense|prépare déjà? à|son? été|mercato_estival|[prochaine]"
  - "ne|n' rejoindra|arrivera|débarquera|bougera|viendra .. qu'_en|qu'_à|que_cet|pas_avant été|[mois]|intersaison"
summer:
  - "en|1_er|à_partir_de|dès|fin|début [mois]"
  - "cet|à été"
  - "été prochain"
  - "en_fin|à_fin|à_issue|au_terme de|du cette? [saison]"
  - "fois [saison] terminé|terminée|achevé|achevée"
  - "au|lors_du mercato estival|d'_été"
  - "à intersaison"
  - "[prochaine]"
  - "à ouverture du marché|mercato estival"
coming:
  - "rejoindra|rejoindrait|va_rejoindre|devrait_rejoindre|arrivera|arriverait|débarquera|ralliera|intégrera|engagera|filera"
  - "portera|évoluera|jouera|deviendra|attirer|accueillir"
  - "prendra effet"
  - "effectif|effective"
meanwhile:
  - "terminera|finira|achèvera|bouclera|va_finir|va_terminer bien|cette|sa|d'_abord? [saison]"
  - "restera|reste .. jusqu' en_juin|à_été|à_fin|en_fin|au_terme"
afterwards:
  - "avant de rejoindre|rallier|débarquer|s'_engager"
unless:
  - "clubs|équipe_première|supplémentaire"
  - "prêt|prêté|option|obligation|clause|expire|fin_de_contrat|dernier|dernière"
  - "initialement|devait|était|étaient|avait|avaient|plutôt|sinon|si"
  - "autre|autres|remplaçant|aussi|également"
  - "prolongé|prolongation|préfère|préférerait"
winter:
  - "janvier|hiver|hivernal|hivernale|ce_mois-ci|joker"
  - "immédiat|immédiate|immédiatement|tout_de_suite|dès_maintenant"
now:
  - "mois d'_avance|plus_tôt"
  - "seconde|deuxième partie de saison"
  - "ans|an|saisons et demi|demie"
  - "dès ce|demain|aujourd'hui"
not_now:
  - "exclu|exclut|exclue|impossible|intransférable|refuse|dernier|depuis"
sooner:
  - "avance|anticipe|a_avancé son_arrivée|sa_venue|arrivée_de|venue_de"

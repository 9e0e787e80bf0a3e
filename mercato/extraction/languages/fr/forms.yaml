# Forms and sums of another deal, told beside this one.
lists:
  environ: ["environ", "près de", "plus de", "jusqu' à", "seulement", "autour de"]
  gratis: ["libre", "gratuitement", "sans indemnité", "pour zéro euro"]
  pourra: ["peut", "pourra", "pourrait", "aurait pu", "risque de"]
  parti: ["parti", "partie", "vendu", "vendue", "transféré", "transférée", "cédé", "cédée", "quitté", "rejoint", "signé"]
  remplacer: ["remplacer", "remplace", "remplacera", "succéder à", "succède à", "remplaçant de", "successeur de", "pallier le départ de", "compenser le départ de"]
  recrute: ["recrute", "recruté", "recruter", "achète", "acheté", "acheter", "s' offre"]
  arrivé: ["arrivé", "arrivée", "venu", "venue", "débarqué"]
  avant: ["en <date>", "l' été dernier", "l' hiver dernier", "la saison dernière", "la saison passée", "l' an dernier", "il y a", "cet hiver"]
  touche: ["touche", "toucher", "touchera", "récupère", "récupérer", "récupérera", "percevoir", "percevra", "empoche", "empocher", "recevoir"]
  part: ["revente", "plus-value", "mécanisme de solidarité"]
forms:
  later_frees:
    - "[pourra] partir|quitter|s'_en_aller|être .. [gratis]"
    - "sera|serait|aurait_été|serait_parti|partirait [gratis]"
    - "libre dans <length>"
    - ", libre en <date>"
  payments:
    - "offre|offert|propose|proposé|paie|payé|verse [environ]? <money> à <club>"
    - "<person> pour|contre [environ]? <money>"
    - "<money> pour .. <person>"
  no_payments:
    - "attendre|attend|attendra|précontrat|pré-contrat|prime"
    - "sera|serait|être prêté|prêtée cet_hiver|en_<date>"
  buyouts:
    - "<club> achète|a_acheté"
    - "lève|levé l'|son option"
    - "définitivement"
  old_loans:
    - "prêté|prêtée [avant]|depuis"
    - "prêté|prêtée par <club> [avant]|depuis"
    - "prêté|prêtée avec option d' achat [avant]|depuis"
    - "[arrivé] .. en prêt de_<club>|à_<club>? [avant]"
    - "[arrivé] .. [avant] .. prêt"
    - "était [arrivé] .. prêt"
    - "était prêté|prêtée"
  later_loans:
    - "avant d' être aussitôt|immédiatement? prêté|prêtée"
    - "et|qui sera|va|devrait ensuite|aussitôt|immédiatement être? prêté|prêtée"
    - "et|qui sera prêté|prêtée dans la foulée"
    - "[recrute] .. <person> ,? pour|et|puis|avant_de va? le|la prêter|prêtera|prête"
  replaced:
    - "[remplacer] .. <person> ,? qui? est|a|a_été? [parti] .. [gratis]"
    - "[remplacer] .. <person> ,? qui? est|a|a_été? [parti] .. <money>"
    - "après le départ [gratis]|gratuit de <person>"
    - "après le|la départ|vente de <person> à_<club>|au_<club>? [gratis]|pour_<money>"
    - "après avoir perdu|vendu <person> à_<club>|au_<club>? [gratis]|<money>|pour_<money>"
  shares:
    - "<club> va? [touche] [environ]? <money> sur|grâce|avec .. de <person> de <club> à|au|vers <club>"
terms:
  no_deals:
    # The form is left open.
    - "prêt sec? ou en|un|d'_un|pour_un? transfert sec|définitif?"
    - "prêt ou à_titre_définitif|définitivement"
    - "transfert sec|définitif? ou en|un|d'_un? prêt"
  no_fees:
    # A third club's share.
    - "<money> grâce|via|au_titre .. pourcentage|<percent>|intéressement|clause .. [part]"
    - "<money> d'|en indemnité|indemnités de solidarité"

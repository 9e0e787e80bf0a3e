# What makes a move a return from loan; the English file explains the groups.
lists:
  casse: ["casse", "cassé", "casser", "rompt", "rompu", "rompre", "interrompt", "interrompu", "interrompre", "écourte", "écourté", "écourter", "fin au", "terme au"]
  rompt: ["casse", "cassé", "casser", "rompt", "rompu", "rompre", "interrompt", "interrompu", "interrompre", "écourte",
    "écourté", "écourter", "résilie", "résilié", "résilier", "stoppe", "stoppé", "stopper", "abrège", "abrégé", "met fin au",
    "mis fin au", "mettre fin au", "terme au", "rupture du", "résiliation du", "interruption du", "fin anticipée du",
    "fin prématurée du", "rupture anticipée du"]
  rompu: ["cassé", "rompu", "interrompu", "écourté", "résilié", "abrégé", "pris fin prématurément"]
return:
  - "<to> .. [casse] prêt de|d'|du [him] à|au <from>"
back:
  - "regagne|regagné|retrouve|retrouvé <to>"
  - "rentre|rentré|rendu|renvoyé à|au <to>"
  - "retour|retourne|retourné|retournera|revient|revenu|reviendra à|au <to>"
  - "réintègre|réintégré|réintégrera <to>"
  - "<to> .. rappelle|rappelé|rappeler [him]"
  - "rappelé|rappelée par <to>"
lent:
  - "après|de|du son|<him>? prêt à|au <from>"
  - "prêt .. à|au <from> .. terminé|achevé|écourté|cassé|interrompu|rompu"
  - "prêté|prêtée à|au <from>"
ended:
  - "[rompt] son? prêt de_<him>|d'_<him>? à|au <from>"
  - "prêt de_<him>|d'_<him>? à|au <from> .. [rompu]"
ends:
  - "<from> :? .. [rompt] prêt de|d'|du [him]"
  - "<from> :? .. fin de|du prêt anticipée|prématurée de|d'|pour [him]"
  - "<from> : prêt de|d'|du [him] .. [rompu]"
unless:
  - "prêt de|d'|du [him] à|au <to>"
  - "prêt|prêté|prêtée à|au <to>"
  - "prêt|prêté|prêtée .. par <from>"
  - "<to>|retour|fois en prêt"
  - "nouveau|second|deuxième prêt|prêté"
  - "rachat|racheté|rachète|définitif|définitivement|ancien_club|club_formateur"
  - "retour|revenu de|du|d' son|<him>? prêt"
  - "recruter|acheter|racheter"
  - "avec <from> pour|de|d'? [rompt]"
  - "peut|pourra|pourrait être? [rompt]|[rompu]"
  - "clause"

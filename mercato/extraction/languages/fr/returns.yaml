# What makes a move a return from loan; the English file explains the groups.
lists:
  casse: ["casse", "cassé", "casser", "rompt", "rompu", "rompre", "interrompt", "interrompu", "interrompre", "écourte", "écourté", "écourter", "fin au", "terme au"]
return:
  - "<to> .. [casse] prêt de|d'|du [him] à|au <from>"
back:
  - "retour|retourne|retourné|retournera|revient|revenu|reviendra à|au <to>"
  - "réintègre|réintégré|réintégrera <to>"
  - "<to> .. rappelle|rappelé|rappeler [him]"
  - "rappelé|rappelée par <to>"
lent:
  - "après|de|du son|<him>? prêt à|au <from>"
  - "prêt .. à|au <from> .. terminé|achevé|écourté|cassé|interrompu|rompu"
  - "prêté|prêtée à|au <from>"
unless:
  - "prêt|prêté|prêtée à|au <to>"
  - "prêt|prêté|prêtée .. par <from>"
  - "<to>|retour|fois en prêt"
  - "nouveau|second|deuxième prêt|prêté"
  - "rachat|racheté|rachète|définitif|définitivement|ancien_club|club_formateur"
  - "retour|revenu de|du|d' son|<him>? prêt"

# What makes a move a return from loan; the English file explains the groups.
lists:
  a_casse: ["casse", "rompt", "interrompt", "écourte", "résilie", "met fin au", "met un terme au", "a cassé", "a rompu", "a interrompu", "a écourté", "a résilié", "a mis fin au", "a mis un terme au"]
  rompu: ["cassé", "rompu", "interrompu", "écourté", "résilié"]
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
ended:
  - "<from> [a_casse] prêt de|d'|du [him]"
  - "<from> :|annonce|officialise|acte fin|résiliation|rupture anticipée? du prêt de|d'|du [him]"
  - "prêt de|d'|du [him] à|au <from> est|a_été? [rompu]"
  - "son prêt à|au <from> est|a_été? [rompu]"
unless:
  - "prêt de|d'|du [him] à|au <to>"
  - "prêt|prêté|prêtée à|au <to>"
  - "prêt|prêté|prêtée .. par <from>"
  - "<to>|retour|fois en prêt"
  - "nouveau|second|deuxième prêt|prêté"
  - "rachat|racheté|rachète|définitif|définitivement|ancien_club|club_formateur"
  - "retour|revenu de|du|d' son|<him>? prêt"

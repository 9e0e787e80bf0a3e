# Words that tell of a stranger by a known name; written as the wordings of wordings.yaml.
lists:
  kin: ["un fan", "chouchou", "frère", "sœur", "fils", "fille", "cousin", "neveu", "petit-fils", "demi-frère", "ami", "pote", "coéquipier", "ex-coéquipier", "compatriote", "protégé", "mentor", "doublure"]
  which: ["cadet", "aîné"]
  player: ["joueur", "attaquant", "buteur", "ailier", "milieu", "défenseur", "gardien", "crack", "talent"]
landmarks:
  associates:
    - "[kin] [which]? de|d' <person>"
    - "<person> , le? petit? [kin] [which]? de|d' <person>"
  stand_ins:
    - "sosie|clone de|d' <person>"
    - "le|un|du|son|'|\"|‘|“|« nouveau|nouvel|futur <person> .|,|:|!|'|\"|”|»"
    - "'|\"|“|« <person> <demonym> '|\"|”|»"
    - "profil|coup|attaquant à la <person>"
    - "son <person> .|,|:|!"
    - "[player] validé|adoubé|recommandé|encensé par <person>"
  opponents:
    - "adversaire|bourreau de|d'|du <club>"
    - "un concurrent|rival de|d'|du <club>"
    - "concurrent|rival direct de|d'|du <club>"
  contests:
    - "course|bataille|dossier|piste"
    - "<club> pour|sur"
  successors:
    - "remplaçant|successeur de|d'|à <person>"

# Wordings that settle a matter whatever the network says. No article stands before <club>, <person> or <outlet>.
lists:
  bei: ["bei", "beim", "bei den"]
  zu: ["zu", "zum", "zur", "nach"]
  vorige: ["vergangene saison", "vergangenen saison", "letzte saison", "vorsaison"]
# How a deal stands, whatever steps the sentence names.
qualifiers:
  unsettled:
    - "noch|bislang|bisher nicht unterschrieben|angenommen|zugesagt|perfekt|fix|verlängert|geeinigt"
    - "noch keinen neuen vertrag"
    - "noch immer keine einigung"
    - "droht zu platzen|scheitern"
    - "nicht ausgeschlossen"
    - "nicht|keineswegs vom tisch"
    - "nicht|keineswegs|fast|beinahe geplatzt|gescheitert|abgebrochen"
    - "nicht aus ."
  unannounced:
    - "noch nicht offiziell|verkündet"
    - "nichts mehr? im weg|wege"
    - "wechselt|verlängert|unterschreibt|verpflichtet|holt wohl"
    - "vorgestellt|präsentiert werden"
  far_off:
    - "weit entfernt"
    - "keineswegs sicher"
  refused:
    - "wies das|die angebot|offerte zurück"
    - "<club> lehnte ab"
  given_up:
    - "nicht mehr an <person> interessiert"
    - "kein interesse mehr an"
    - "medizincheck nicht bestanden"
    - "verhandelt nicht mehr"
    - "keine gespräche mehr"
    - "nicht mehr auf dem|der zettel|liste"
    - "ohne erfolg ."
  denied:
    - "nicht auf dem|der zettel|liste"
  accepted:
    - "aber .. zweite .. angenommen|akzeptiert"
  signed:
    - "jetzt|nun ist es offiziell"
    - "jetzt|nun ist die tinte trocken"
    - "vermeldete|vermeldeten|meldete .. vollzug"
    - "hat nun|jetzt|inzwischen unterschrieben"
# What the last club, person or outlet of a wording is to the deal.
parts:
  buyers:
    - "mit dem? <club> über einen|den abgang|abschied"
  chosen:
    - "entschied|entscheidet sich jedoch|aber|allerdings|letztlich für <club>"
    - "sich gegen <club> und für <club>"
    - "wechselte|wechselt aber|jedoch|stattdessen [zu] <club>"
    - "rennen machte .. <club>"
  former_clubs:
    - "ausgebildet [bei] <club>"
    - "[bei] <club> ausgebildete|ausgebildeten"
    - "[vorige] an <club> ausgeliehen|verliehen war"
  newcomers:
    - "verpflichtet|holt <person> bis|für"
    - "erneuert|erneuerte sein|ihr interesse|angebot an|für <person>"
    - "als neuzugang"
  no_stays:
    - "option auf ein weiteres jahr"
    - "option auf eine weitere saison"
    - "option auf verlängerung"
    - "in der? <country>|<competition> bleiben"
  no_sources:
    - "live bei|auf <outlet>"
    - "der <outlet> unterschreibt|unterschrieb|wechselt|wechselte"
  players:
    - "<person> im tor"
    - "zwischen den pfosten"
  team_mates:
    - "folgt <person> [zu] <club>"
  unwanted:
    - "verbleib von <person> [bei] <club> ist|gilt .. unwahrscheinlich|ausgeschlossen"
    - "keinen neuen vertrag mehr? anbieten"
    - "nicht mehr halten|bleiben"
  wanted:
    - "um <person> zu verpflichten|holen , muss"

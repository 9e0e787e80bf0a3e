# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  bericht: ["bericht", "berichten", "berichtgeving", "verhaal", "artikel", "nieuws", "bewering", "beweringen"]
  van: ["van", "in", "uit"]
  gemeld: ["meldde", "meldden", "schreef", "schreven", "berichtte", "beweerde", "meldt", "schrijft", "beweert"]
  baseert: ["baseert", "baseren", "baseerde", "beroept", "beroepen", "beriep", "baserend", "beroepend"]
credits:
  stories:
    - "[bericht] [van] <outlet>"
    - "wat <outlet> .. [gemeld]"
  citations:
    - "volgens|blijkens|aldus|uit .. [bericht] [van] <outlet>"
  refuting:
    - "ontkent|ontkende|ontkennen|ontkracht|ontkrachtte|weerspreekt|weerlegt|ondanks"
    - "anders dan"
    - "in tegenstelling tot"
  untrue:
    - "ontkend|ontkracht|tegengesproken|weerlegd|onjuist|onwaar|onzin|verzonnen"
  origins:
    - "[baseert] zich? daarbij|hierbij? op .. <outlet>"
    - "op basis|gezag van .. <outlet>"
    - "in navolging van <outlet>"
    - "onder verwijzing naar <outlet>"
    - "bevestigt|bevestigde|bevestigen .. [bericht] [van] <outlet>"
    - "na eerdere? berichtgeving van|door|in <outlet>"
    - "<outlet> [gemeld]|bracht|had .. als eerste"
    - "als eerste gemeld|gebracht door <outlet>"

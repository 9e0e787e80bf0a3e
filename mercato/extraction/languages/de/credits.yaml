# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  bericht: ["bericht", "berichte", "berichten", "berichts", "meldung", "meldungen", "darstellung", "artikel", "berichterstattung", "behauptung"]
  von: ["von", "vom", "der", "des", "in der", "im", "von der"]
  gesagt: ["berichtet", "berichteten", "berichtete", "behauptet", "behauptete", "gemeldet", "vermeldet", "vermeldeten", "vermeldete", "dargestellt"]
credits:
  stories:
    - "[bericht] [von]? <outlet>"
    - "<outlet> -? [bericht]"
    - "von|vom|von_der <outlet> [gesagt]"
  citations:
    - "laut|nach|gemäß|so|in .. [bericht] [von]? <outlet>"
    - "laut|nach|gemäß|so|in .. <outlet> -? [bericht]"
    - "[bericht] [von]? <outlet> zufolge|nach|hervor|hervorgeht"
    - "<outlet> -? [bericht] zufolge|nach"
    - "wie .. von|vom|von_der <outlet> [gesagt]"
  refuting:
    - "dementiert|dementierte|dementieren|widerspricht|widersprach|widersprechen|bestreitet|bestritt|entgegen|trotz"
    - "anders als"
  untrue:
    - "dementiert|widersprochen|zurückgewiesen|unzutreffend|falsch|haltlos|ente|erfunden"
  origins:
    - "berufung|verweis|bezug auf .. [bericht]|informationen [von]? <outlet>"
    - "beruft|berufen|bezieht sich dabei|hierbei? auf .. <outlet>"
    - "beruft|berufen|bezieht sich dabei|hierbei? auf <outlet>"
    - "bestätigt|bestätigte|bestätigen damit .. [bericht]|informationen [von]? <outlet>"
    - "zuerst|zunächst hatte|hatten|berichtete|berichteten <outlet>"
    - "<outlet> hatte|hatten|berichtete zuerst|als_erstes"
    - "<outlet> zuerst berichtete|berichtet"

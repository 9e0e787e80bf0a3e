# Outlets beside a report: that which a text contradicts, and that which had it first. Written as the wordings of wordings.yaml.
lists:
  bericht: ["bericht", "berichte", "berichten", "berichts", "meldung", "meldungen", "darstellung", "artikel", "berichterstattung", "behauptung"]
  von: ["von", "vom", "der", "des", "in der", "im", "von der"]
  gesagt: ["berichtet", "berichteten", "berichtete", "behauptet", "behauptete", "gemeldet", "vermeldet", "vermeldeten", "vermeldete", "dargestellt"]
  stützt: ["beruft sich", "berufen sich", "bezieht sich", "beziehen sich", "stützt sich", "unter berufung", "mit verweis", "unter verweis", "mit bezug", "unter bezug"]
  erstes: ["zuerst", "zunächst", "als erstes", "als erste", "als erster"]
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
    - "[stützt] dabei|hierbei? auf .. [bericht]|informationen|angaben [von]? <outlet>"
    - "[stützt] dabei|hierbei? auf .. <outlet>"
    - "sich dabei|hierbei? auf .. <outlet> bezieht|beruft|stützt"
    - "bestätigt|bestätigte|bestätigen|zitiert .. einen_entsprechenden? [bericht]|informationen [von]? <outlet>"
    - "[erstes]|zuvor hatte|hatten|berichtete|berichteten <outlet>"
    - "<outlet> hatte|hatten|berichtete|berichteten [erstes]"
    - "<outlet> [erstes]|exklusiv berichtete|berichtet|enthüllte"

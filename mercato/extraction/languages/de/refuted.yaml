# Reports that a text contradicts: their outlet is no source of the denial. Written as the wordings of wordings.yaml.
lists:
  bericht: ["bericht", "berichte", "berichten", "berichts", "meldung", "meldungen", "darstellung", "artikel", "berichterstattung", "behauptung"]
  von: ["von", "vom", "der", "des", "in der", "im", "von der"]
  gesagt: ["berichtet", "berichteten", "berichtete", "behauptet", "behauptete", "gemeldet", "vermeldet", "vermeldeten", "vermeldete", "dargestellt"]
refuted:
  stories:
    - "[bericht] [von]? <outlet>"
    - "<outlet> -? [bericht]"
    - "von|vom|von_der <outlet> [gesagt]"
  citations:
    - "laut|nach|gemäß|so|in .. [bericht] [von]? <outlet>"
    - "laut|nach|gemäß|so|in .. <outlet> -? [bericht]"
    - "[bericht] [von]? <outlet> zufolge|nach|hervor"
    - "<outlet> -? [bericht] zufolge|nach"
    - "wie .. von|vom|von_der <outlet> [gesagt]"
  refuting:
    - "dementiert|dementierte|dementieren|widerspricht|widersprach|widersprechen|bestreitet|bestritt|entgegen|trotz"
    - "anders als"
  untrue:
    - "dementiert|widersprochen|zurückgewiesen|unzutreffend|falsch|haltlos|ente|erfunden"

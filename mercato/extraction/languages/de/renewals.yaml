# What a renewal is dated by, and tells beside itself.
renewals:
  # A time that makes a settled renewal old news, whenever it is said.
  earlier:
    - "im frühjahr|frühling|herbst|winter"
    - "im vergangenen|letzten|vorigen frühjahr|frühling|herbst"
    - "anfang des jahres"
    - "zu jahresbeginn|saisonbeginn"
    - "vor wenigen|einigen monaten"
  # The date among them ends the contract that is to be renewed.
  running_ends:
    - "<date> laufende|laufenden|gültige|gültigen|datierte|datierten|auslaufende|auslaufenden|befristete|befristeten|endende|endenden vertrag|vertrags|vertrages|kontrakt|kontrakts|arbeitspapier|arbeitspapiers"

# A sacking or a resignation that is spoken of and has not happened; the English table has the same entries.
lists:
  einde: ["ontslag", "opstappen", "trainerswissel"]
tenures:
  partings_denied:
    - "ontkent|ontkende|ontkennen|weerspreekt .. [einde]"
    - "sluit|sloot ontslag .. uit"
    - "wordt|is niet ontslagen|opgestapt"
    - "ontslaat .. niet .|,|na|ondanks"
    - "ontslag .. niet aan de orde"
    - "staat niet ter discussie"
  resignations_refused:
    - "weigert|weigerde .. ontslag|ontslagaanvraag"
    - "accepteert|accepteerde .. ontslag .. niet"
  retractions:
    - "trekt|trok .. ontslag .. in"
    - "draait|draaide .. ontslag .. terug"
  threats:
    - "ontslag dreigt"
    - "beraadt|beraden zich op|over de? toekomst|positie"
    - "dreigt|vreest|overweegt .. [einde]"
    - "op de wip|schopstoel|tocht"
    - "<person>|positie|stoel .. wankelt|onder_druk|onder_vuur|ter_discussie"
    - "aan een zijden draadje|draad"
    - "laatste_kans|ultimatum voor .. <person>"
    - "eist|eisen .. [einde]"
  holding_on:
    - "weigert op te stappen"
    - "stapt niet op"
    - "denkt niet aan opstappen"
  reprieves:
    - "ontloopt|ontsnapt aan? ontslag"
    - "mag .. aanblijven"
    - "blijft voorlopig? aan .|,|als|bij|ondanks"
    - "houdt|behoudt het? vertrouwen"
    - "spreekt het? vertrouwen uit"
    - "redt|behoudt zijn baan|hachje"

# Names that are plain words too. `_` is one of the `words`; docs/add-a-language.md explains the groups.
plain:
  - words: derby
    phrases:
      - "de|een|deze|elke _"
      - "gewonnen|verloren|beladen _"
people:
  - words: blind bos groot klein kok koning lang post sterk vos wit zwart
    phrases:
      - "<start> _ tekent|verlengt|vertrekt|verkast bij|tot|naar|voor"
      - "<start> _ verlaat|verruilt|naar <club>"

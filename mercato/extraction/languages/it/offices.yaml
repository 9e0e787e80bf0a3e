# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["presidente", "vicepresidente", "patron", "proprietario"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> si_dimette|si_è_dimesso|si_dimetterà|rassegna_le_dimissioni da [head]"
    - "<person> resta|rimane|resterà|eletto|nominato|non_è_più il? [head]"
    - "<person> lascia|lascerà|ha_lasciato|assume|verso la presidenza"
    - "imprenditore|magnate|azionista|finanziere <person>"
    - "<person> vuole|pronto_a|ha_deciso_di? vende|vendere|cedere|compra|comprare|rileva|rilevare <club> .|,|:|a|per"
    - "<person> .. cede|cedere|vende|rileva|rilevare|acquista .. quote"
  captains:
    - "<person> resta|rimane|resterà|non_è_più il? capitano"
    - "<person> lascia|cede|perde|rinuncia la|alla fascia di|da capitano"
  no_titles:
    - "secondo|per|con|col|al|dal|del il? [head]"

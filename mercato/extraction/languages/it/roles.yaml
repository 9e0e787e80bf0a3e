# Words that tell a coach from a player; docs/add-a-language.md explains each entry.
lists:
  coach: ["allenatore", "tecnico", "mister", "ct"]
  of: ["di", "del", "della", "dell'", "dello"]
  says: ["dice", "detto", "spiega", "spiegato", "conferma", "assicura", "annuncia", "annunciato", "dichiarato", "ammette", "rivela"]
roles:
  coaching:
    - "esonero [of] <person>"
    - "esonera|esonerare|esonerato <person>"
    - "<person> .. esonerato"
    - "<person> .. rischia|verso l' esonero"
    - "<person> .. allenerà|allenare <club>"
    - "<person> .. alla guida [of] <club>"
    - "<person> .. sollevato dall' incarico"
    - "<person> e il suo vice"
    - "allenatori|tecnici <person> e <person>"
  mostly_coaching:
    - "caccia|cacciare|cacciato|silura|silurato <person>"
    - "benservito .. a <person>"
    - "<person> .. cacciato|silurato"
    - "<person> .. rischia la panchina"
  the_coach:
    - "il|l'|al|all'|del|dell' [coach]"
  no_coaching:
    - "[coach] <person>"
    - "[coach] non? lo|gli|l'|ne"
    - "[coach] .. vuole|voleva|chiede un|una|tenerlo|trattenerlo|cederlo"
    - "se|che|secondo|per|con|contro|come|resta|rimane|[says] il|l' [coach]"
    - "piani|progetto|scelta|scelte|fiducia|richiesta|ordini|veto|gerarchie|addio|arrivo|esonero|decisione|parole del|dell' [coach]"
    - "piace|chiesto|detto|comunicato al|all' [coach]"
    - "si allenerà"
  of_another:
    - "lui|[says]"
    - "soddisfatto|deluso|contento"
    - "lo|gli|l' ha|aveva|avrebbe|considera|ritiene|vuole"
    - "[position]|rosa"

# A change of coach in a few words; the English table explains the entries.
lists:
  allenatore: ["allenatore", "tecnico", "mister", "ds", "direttore sportivo", "esonerato", "dimissionario"]
  a: ["a", "ad", "al", "all'"]
  di: ["di", "del", "dell'"]
successions:
  appointed:
    - ",|:|e la? panchina [a] <person> .|,|:|fino"
    - "panchina|squadra|guida_tecnica è|è_stata|viene? affidata [a] [allenatore]? <person>"
    - "affida|ha_affidato|consegna la panchina|squadra|guida_tecnica [a] [allenatore]? <person>"
    - "richiama|rimette|riporta|ha_richiamato <person> in panchina"
    - "richiama|ha_richiamato in panchina <person>"
    - "<person> si siede|accomoda sulla panchina del|della|dell'|dello <club>"
  succeeds:
    - "<person> prende|ha_preso il posto [di] [allenatore]? <person>"
    - "<person> succede|subentra|è_subentrato [a] [allenatore]? <person>"
    - "<person> sostituisce|rimpiazza|ha_sostituito il|l'? [allenatore]? <person>"
    - "<person> raccoglie|ha_raccolto l' eredità [di] <person>"
    - "è <person> il dopo|successore_di|erede_di|sostituto_di <person>"
    - "<person> è il successore|sostituto di <person>"
    - "cambia|ufficiale .. : <person> al posto [di] <person> .|,"
  replaced_by:
    - "sostituisce|ha_sostituito|rimpiazza il|l'? [allenatore]? <person> con <person>"
    - "<person> sostituito da <person>"
  incoming:
    - ",|:|e dentro|tocca_a|ecco|torna|arriva|subentra|promosso|richiamato <person> .|,|:|fino"
    - "al suo posto c'_è|arriva|torna|subentra? <person> .|,|:"
    - "e promuove|richiama|ingaggia <person>"
  outgoing:
    - "fuori|via <person> ,|e|:|."
    - "<club> allontana|caccia|silura|solleva <person> ,|e|:|."
  other_posts:
    - "come|da|nuovo capitano|presidente"
    - "alla presidenza"
  one_match:
    - "<person> squalificato|espulso|influenzato :|,|.|e"
    - "per squalifica"
    - "panchina del|della|dell'|dello <club> contro <club>"
  demands:
    - "tifosi chiedono|vogliono un nuovo [allenatore]"

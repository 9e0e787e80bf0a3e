# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["président", "présidente", "vice-président", "propriétaire", "actionnaire", "investisseur"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> est|a_été? nommé|élu|réélu|reste|restera|devient|n'_est_plus le? [head]"
    - "<person> quitte|quittera|va_quitter|a_quitté|prend|démissionne_de|a_démissionné_de la_présidence|son_poste_de_président"
    - "investisseur|milliardaire|actionnaire|repreneur|homme_d'_affaires <person>"
    - "<person> .. vend|vendre|rachète|racheter <club> .|,|:|à|pour"
    - "<person> négocie|finalise|boucle le rachat de|du|d' <club>"
    - "<person> .. vend|vendre|cède|céder ses parts"
  captains:
    - "<person> reste|restera|nommé|n'_est_plus le? capitaine"
    - "<person> rend|perd|abandonne|garde|conserve le|son brassard|capitanat"
  no_titles:
    - "selon|après|pour|avec|par|au|du le|l'? [head]"

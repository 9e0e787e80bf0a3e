# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
  lot: ["chose", "sort", "topo", "constat", "situation", "scénario", "destin", "chemin", "réponse", "cas de figure", "son de cloche"]
ellipses:
  likewise:
    - "même [lot] pour|de|chez|concernant .. [name]"
    - "idem|pareil|de_même|il_en_va_de_même|il_en_est_de_même pour|concernant .. [name]"
    - "aussi|également le cas de|d'|du|pour .. [name]"
    - "imité|imitée .. par .. [name]"
    - "[name] en? a? fait autant|de_même .|,"
    - "[name] l'_a_imité|lui_a_emboîté_le_pas"
    - "[name] a_connu|a_subi|a_suivi|est_dans le même sort|chemin|cas"
    - "tout comme [name] .|et"
    - "[name] non_plus|aussi|également ."
  alike:
    - "comme|tout_comme|à_l'_instar_de|à_l'_instar_du [name] ,"
  unlike:
    - "contrairement à .. <person> ,|."
    - "à la_différence|l'_inverse de|d' .. <person> ,|."
  same_club:
    - "son|sa coéquipier|coéquipière|équipier ,? <person>"
    - "<person> ,? du même club"

# A former club that gets a share of the fee. Written as wordings.yaml.
lists:
  touche: ["touche", "touchera", "toucherait", "percevra", "percevrait", "empoche", "empochera", "empocherait", "recevra"]
  va: ["va", "va aussi", "va également", "pourrait", "devrait", "peut", "espère"]
  toucher: ["toucher", "percevoir", "empocher", "recevoir"]
  part: ["<money>", "<percent>", "pourcentage", "intéressement", "chèque", "pactole", "jackpot", "part", "bonus"]
  environ: ["environ", "près de", "plus de", "jusqu' à", "encore"]
shareholders:
  paid:
    - "<club> ,_qui? [touche] .. [part]"
    - "<club> ,_qui? [va] [toucher] .. [part]"
    - "<club> ,_qui? [va] récupérer [environ]|un|une|sa? [part]"
    - "<club> attend|espère un pourcentage|chèque|pactole|jackpot|bonus"
    - "<club> se frotte les mains"
    - "jackpot|pactole|chèque pour <club>"
  takings:
    - "[touche]|[toucher]|récupérer [environ]? <money>"
  stakes:
    - "revente|plus-value|intéressement|pourcentage|indemnité_de_formation|indemnités_de_formation|club_formateur"
    - "<percent> du|de_la|sur_le montant|transfert|vente"
  old_rights:
    - "mécanisme|contribution|indemnité|indemnités de solidarité"
    - "grâce à|au un|son? pourcentage|intéressement"
    - "transfert de son ancien joueur|[position]"
    - "en_tant_que|comme club formateur"
  buy_backs:
    - "rachat|racheter|rapatrier|faire_revenir"

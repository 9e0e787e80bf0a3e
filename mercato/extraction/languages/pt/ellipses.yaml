# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
  same: ["mesmo", "mesma", "idêntico", "idêntica", "igual", "semelhante"]
  lot: ["caminho", "sorte", "destino", "situação", "caso", "rumo", "resposta"]
ellipses:
  likewise:
    - "o mesmo vale|acontece|aconteceu|acontecendo|ocorre|ocorreu|sucede|sucedendo|se_passa|se_aplica com|para|a|ao .. [name]"
    - "o mesmo fez .. [name]"
    - "[name] fez o mesmo .|,"
    - "[same] [lot] de|para|está|estão|vive|tem|teve|segue|seguiu .. [name]"
    - "[lot] [same] para|vive|tem|teve .. [name]"
    - "[name] tem|teve|segue|seguiu|vive|está o|a|na [same] [lot]"
    - "também é? o caso de|do .. [name]"
    - "tal|assim como [name] .|e"
    - "[name] ,? também|idem não? ."
  alike:
    - "tal_como|assim_como|à_semelhança_de|à_semelhança_do|a_exemplo_de|a_exemplo_do [name] ,"
  unlike:
    - "ao_contrário|diferentemente de .. <person> ,|."
  same_club:
    - "seu|o|do|ao companheiro|colega de_equipa|de_equipe|de_time|de_clube? ,? <person>"
    - "<person> ,? do mesmo clube"

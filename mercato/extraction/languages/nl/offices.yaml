# Offices that are no posts of football; written as the wordings of wordings.yaml.
lists:
  head: ["voorzitter", "vicevoorzitter", "clubvoorzitter", "president", "eigenaar", "clubeigenaar", "investeerder", "geldschieter", "grootaandeelhouder", "commissaris"]
offices:
  presidents:
    - "[head] <person>"
    - "<person> blijft|wordt|is? de? nieuwe? [head] van|bij|."
    - "<person> stopt|vertrekt|stapt_op|treedt_af als [head]"
    - "ondernemer|miljardair|zakenman <person>"
    - "<person> .. verkoopt|koopt .. aandelen"
  captains:
    - "<person> blijft|wordt|is? de? nieuwe|niet_langer? aanvoerder|kapitein van|bij|."
    - "<person> stopt als aanvoerder|kapitein"
    - "<person> raakt|levert|verliest de|zijn? aanvoerdersband|band"
  no_titles:
    - "volgens|aldus de [head]"

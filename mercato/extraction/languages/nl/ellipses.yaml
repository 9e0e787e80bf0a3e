# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
ellipses:
  likewise:
    - "hetzelfde|datzelfde geldt|gold .. voor .. [name]"
    - "geldt|gold ook|eveneens voor .. [name]"
    - "hetzelfde lot treft|trof|wacht .. [name]"
    - "[name] deed|doet hetzelfde ."
    - "[name] volgde|volgt dat|zijn voorbeeld"
  alike:
    - "net_als|evenals [name]"
  unlike:
    - "anders_dan|in_tegenstelling_tot <person>"
  same_club:
    - "zijn|diens|en|ook ploeggenoot|teamgenoot|ploegmaat|ploegmakker|clubgenoot <person>"

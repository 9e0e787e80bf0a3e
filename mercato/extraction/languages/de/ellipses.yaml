# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
  same: ["gleiches", "gleiche", "gleichen", "dasselbe", "denselben", "selbiges", "ähnliches"]
ellipses:
  likewise:
    - "[same] gilt|galt .. für .. [name]"
    - "gilt auch|ebenso für .. [name]"
    - "[same] schicksal|los|weg ereilte|ereilt|traf|trifft|geht|ging .. [name]"
    - "ähnlich|genauso|ebenso sieht_es|verhält_es_sich|erging_es|ergeht_es .. [name]"
    - "[name] tat|tut es ihm .. gleich"
    - "hat|tat|tut es ihm .. [name] gleich|gleichgetan"
    - "[name] zog .. nach ."
    - "ebenso|genauso wie? [name] .|und"
    - "[name] ebenso wenig? ."
  alike:
    - "ebenso|genau|genauso wie auch? [name]"
  unlike:
    - "anders_als|im_gegensatz_zu <person>"
  same_club:
    - "sein|seinen|seinem|dessen|und|auch|an teamkollege|teamkollegen|mitspieler|klubkollege|klubkollegen|mannschaftskollege|mannschaftskollegen <person>"

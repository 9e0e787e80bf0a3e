# Words that carry news over to somebody else without saying it again; written as the wordings of wordings.yaml.
lists:
  name: ["<person>", "<club>"]
  aux: ["has", "have", "is", "are", "was", "were", "will", "do", "does", "did", "can", "could", "may", "might"]
  since: ["now", "since", "then", "soon", "later", "quickly", "today", "also"]
ellipses:
  likewise:
    - "same goes|went|holds for .. [name]"
    - "same applies|applied to .. [name]"
    - "same is_true|holds_true|can_be_said of|for .. [name]"
    - "same|similar story|fate|situation for|with|befell .. [name]"
    - "ditto|likewise for? [name]"
    - "so|neither|nor too? [aux] [name] .|,|and"
    - ", as is|are|has|have|will [name] .|,|and"
    - "[name] has|have? [since]? followed|follows suit"
    - "[name] has|have? [since]? did|done likewise|the_same"
    - "[name] has|have? [since]? suffered|met|shared the same fate"
    - "[name] is|are in the same boat"
    - "[name] has|have? [since]? gone|went the same way"
  alike:
    - "like [name] ,"
  unlike:
    - "unlike team-mate|teammate? <person> ,|."
  same_club:
    - "his|her|and team-mate|teammate|team_mate|clubmate|club-mate|club_colleague ,? <person>"
    - "<person> ,? from|of the same club"

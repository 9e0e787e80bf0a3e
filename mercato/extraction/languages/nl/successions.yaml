# A change of coach in a few words; the English table explains the entries.
lists:
  trainer: ["trainer", "coach", "hoofdtrainer", "bondscoach", "technisch directeur", "ontslagen"]
successions:
  appointed:
    - "<person> neemt het roer over .|,|bij"
    - "<person> gaat aan de slag als [trainer]"
  succeeds:
    - "<person> volgt [trainer]? <person> op"
    - "<person> lost [trainer]? <person> af"
    - "<person> vervangt [trainer]? <person>"
    - "<person> neemt het? stokje|roer? over van <person>"
    - "<person> is de? opvolger van <person>"
  replaced_by:
    - "vervangt [trainer]? <person> door <person>"
  incoming:
    - "<person> erin|komt|neemt_over|neemt_het_over .|,|:"
    - "<person> volgt hem op"
  outgoing:
    - "<person> eruit|buiten|weg|gaat ,|:|en"
  other_posts:
    - "als|nieuwe aanvoerder|voorzitter"
  one_match:
    - "<person> is? geschorst|ziek :|,|.|en"
    - "geschorste|zieke [trainer]? <person>"
    - "bank tegen <club>"
  demands:
    - "fans|supporters eisen|willen een? nieuwe [trainer]"

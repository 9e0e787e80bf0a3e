# What a denial is of. That of a step leaves nothing of it; that of an end, or one that is not given, leaves the move alive.
lists:
  ontkent: ["ontkent", "ontkende", "ontkennen", "ontkenden"]
  stap: ["akkoord", "bod", "gesprekken", "onderhandelingen", "contact", "interesse", "belangstelling"]
  namen: [".. <person>", ".. <club>", ".. <club> .. <person>", ".. <person> .. <club>"]
  gedaan: ["getekend", "geboden", "gesproken", "onderhandeld", "uitgebracht", "gedaan", "bereikt", "vastgelegd"]
  gerucht: ["gerucht", "geruchten", "bericht", "berichten", "verhaal", "verhalen"]
qualifiers:
  step_denied:
    - "[ontkent] dat? [namen] .. [gedaan] heeft|hebben|te_hebben"
    - "[ontkent] dat? [namen] .. heeft|hebben|te_hebben [gedaan]"
    - "[gerucht] over|rond [namen] .. klopt|kloppen niet"
  gainsaid:
    - "daar|hier is|klopt .. niets|niks van waar? ."
    - "maar dat klopt niet ."
  undenied:
    - "niet ontkennen|ontkend|tegenspreken|tegengesproken"
    - "[ontkent] de|het|zijn|hun? [stap] [namen]? niet"
    - "geen geheim van .. interesse|belangstelling"
    - "interesse|belangstelling [namen]? niet onder stoelen of banken"
    - "bevestigen|bevestigt noch ontkennen|ontkent"
    - "ondanks .. ontkenning|ontkenningen"
  end_denied:
    - "<club> geeft|geven nog? niet op .|:|en"
    - "sluit|sluiten .. komst|transfer|overstap|terugkeer [namen] niet uit"
    - "nog_niet|allerminst|geenszins afgeketst|geklapt|afgehaakt|van_de_baan"
  put_off:
    # Not among `end_denied`: it is said after a refused bid, which stays one.
    - "<club> geeft|geven de_strijd_om|de_hoop_op|de_jacht_op? <person> nog? niet op"
  delayed:
    - "komt|gaat|vertrekt niet voor|vóór de? zomer|<date> naar <club> ."

# A change of coach in a few words. Written as wordings.yaml.
lists:
  coach: ["manager", "boss", "head coach", "coach", "sporting director", "director of football", "technical director"]
  new: ["new", "interim", "caretaker", "permanent"]
  ousted: ["sacked", "departing", "outgoing", "axed"]
successions:
  # The words themselves give him a coach's job.
  appointed:
    - "put|puts|have_put|has_put <person> in charge .|,|until|after|as"
    - "<person> takes|has_taken charge|the_reins|the_helm of|at <club>|<country> .|,|until|after|as|on"
    - "<person> in|returns as [new]? <club>? [coach]"
    - "<club>|<country> have|has? name|names|named <person> as? their? [new]? [coach] .|,|on|until|after"
  # The first takes the place of the second.
  succeeds:
    - "<person> replaces|succeeds|has_replaced|has_succeeded|takes_over_from|has_taken_over_from [ousted]? <person>"
    - "name|names|named|appoint|appoints|appointed|confirm|confirms <person> as <person> 's|' successor|replacement"
    - "<person> named|appointed|confirmed as? <person> 's|' successor|replacement"
  # The second takes the place of the first.
  replaced_by:
    - "<club> replace|replaces|have_replaced|has_replaced [ousted]? [coach]? <person> with <person>"
    - "<person> has_been|is? replaced|succeeded by <person>"
  # He comes, if another goes.
  incoming:
    - "<person> in .|,|:|at|as"
    - "<person> takes over .|,|:|at|as|until"
    - "<person> steps in|up .|,|:|at|as"
    - "and|, appoint|promote|bring_in|hand_the_reins_to <person>"
    - "enter <person>"
  # He goes, if another comes.
  outgoing:
    - "<person> out .|,|:|at|as|and"
    - "<person> goes|departs|axed|sacked ,|and|as"
  # In their sentence the place is not a coach's.
  other_posts:
    - "as new? <club>? captain|skipper|president|chairman|chair"
    - "new <club>? captain|skipper|president|chairman :"
  # In their sentence he only stands in: the coach is banned or ill, or the bench is his for one match.
  one_match:
    - "<person> is? banned|ill|sent_off :|,|.|as|and"
    - "touchline ban"
    - "charge of <club> against <club>"
  # In their sentence "X out, Y in" is a slogan.
  demands:
    - "fans|supporters demand|want|call_for a? new [coach]"

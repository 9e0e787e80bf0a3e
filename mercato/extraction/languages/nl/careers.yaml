# What a career is told with.
careers:
  state: ["is", "{spelen}", "{blijven}", "staat onder contract"]
  since: ["sinds", "sinds de zomer van", "sinds januari"]
  loan: ["verhuurd|uitgeleend aan", "gehuurd van|door", "op huurbasis bij|voor"]
  youth: ["opgeleid bij|door", "jeugdopleiding|jeugd|academie van", "jeugdproduct van"]
  began: ["begon .. carrière|loopbaan bij"]
  again: ["{terugkeren}", "terugkeer naar|bij", "opnieuw"]
  away: []
  ended: ["{ontslaan}", "ontslagen bij|door"]
  appearances: ["wedstrijden|duels voor|bij|namens"]
  arrived: []
  born: ["geboren in|te"]
career_openers: ["na", "na zijn", "nadat", "sinds"]
# Plain words beside which a fact is none of his career.
cautions:
  births: ["geboren"]
  kin: ["vader", "broer", "broertje", "tweelingbroer", "zoon", "oom", "neef", "opa", "grootvader"]

# A sacking or a resignation that is spoken of and has not happened; the English table has the same entries.
lists:
  fin: ["limogeage", "licenciement", "éviction", "renvoi", "démission", "mise à pied", "mise à l' écart"]
  virer: ["limoger", "licencier", "virer", "évincer"]
  poste: ["poste", "place", "tête", "peau"]
tenures:
  partings_denied:
    - "dément|démenti|démentent|nie|exclut|écarte .. [fin]"
    - "exclut|pas_question de|d' [virer]"
    - "ne|n' compte|va|envisage|veut pas de? [virer]"
    - "ne|n' sera|est|a pas été? limogé|licencié|viré|évincé|démis|démissionné|menacé"
    - "n' a pas remis|présenté|donné sa démission"
  resignations_refused:
    - "refuse|refusé|refusent|rejette|rejeté .. démission"
    - "n' a? accepte|pas pas|accepté .. démission"
    - "démission .. refusée|rejetée"
  retractions:
    - "retire|retiré|reprend|annule|annulé .. [fin]"
    - "revient|revenu sur .. [fin]"
  threats:
    - "sur la sellette"
    - "sur un siège éjectable"
    - "joue|jouera sa|son [poste]|avenir"
    - "<person> .. menacé|fragilisé|en_danger|en_sursis"
    - "envisage|envisagent|songe_à|risque .. [fin]|[virer]|démissionner"
    - "ultimatum|dernière_chance à|pour .. <person>"
    - "ne tient plus? qu' à un fil"
    - "réclame|réclament|exige|exigent|demande|demandent .. [fin]"
  holding_on:
    - "refuse|exclut de démissionner"
    - "ne|n' démissionnera|démissionne|démissionnerai pas"
    - "ne|n' compte|va|envisage pas de? démissionner"
  reprieves:
    - "sauve|sauvé|conserve|garde sa|son [poste]"
    - "échappe|échappé à|au .. [fin]"
    - "<person> est|a_été? maintenu|conforté"
    - "<person> est|a_été? confirmé à_son_poste|dans_ses_fonctions"
    - "maintient|conforte .. <person>"
    - "maintient|renouvelle|réitère|garde|conserve sa|la confiance"
    - "<person> reste|restera en poste|place"
    - "obtient|accorde|gagne un sursis|répit"

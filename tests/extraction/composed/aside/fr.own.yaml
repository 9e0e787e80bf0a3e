frames:
- {text: 'Mathis Kervadon a réclamé au RC Lens un bon de sortie{}.', kind: exit, from: Lens, stage: interest}
- {text: 'Le Stade Rennais est disposé à écouter les offres pour Mathis Kervadon{}.', kind: exit, from: Rennes, stage: interest}
- {text: 'Mathis Kervadon pourrait plier bagage et quitter le LOSC{}.', kind: exit, from: Lille, stage: interest}
- {text: 'Le FC Nantes songe à se séparer de Mathis Kervadon{}.', kind: exit, from: Nantes, stage: interest}
- {text: 'Le RC Lens ne retiendra pas Mathis Kervadon{}.', kind: exit, from: Lens, stage: interest}
- {text: 'L''aventure de Mathis Kervadon au Stade Rennais pourrait prendre fin{}.', kind: exit, from: Rennes, stage: interest}
- {text: 'LOSC : Mathis Kervadon veut aller voir ailleurs{}.', kind: exit, from: Lille, stage: interest}
- {text: 'Le FC Nantes aimerait vendre Mathis Kervadon{}.', kind: exit, from: Nantes, stage: interest}
- {text: 'Mathis Kervadon envisage de claquer la porte du RC Lens{}.', kind: exit, from: Lens, stage: interest}
- {text: 'Mathis Kervadon négocie son départ du Stade Rennais{}.', kind: exit, from: Rennes, stage: talks}
- {text: 'Le LOSC et le clan de Mathis Kervadon discutent d''une séparation{}.', kind: exit, from: Lille, stage: talks}
- {text: 'Mathis Kervadon s''apprête à faire ses adieux au FC Nantes{}.', kind: exit, from: Nantes, stage: advanced}
- {text: 'Le RC Lens règle les derniers détails du départ de Mathis Kervadon{}.', kind: exit, from: Lens, stage: advanced}
- {text: 'Mathis Kervadon est tout proche de quitter le Stade Rennais{}.', kind: exit, from: Rennes, stage: advanced}
- {text: 'Le LOSC et Mathis Kervadon sont tombés d''accord pour se quitter{}.', kind: exit, from: Lille, stage: agreed}
- {text: 'Mathis Kervadon s''est entendu avec le FC Nantes sur un départ{}.', kind: exit, from: Nantes, stage: agreed}
- text: Mathis Kervadon n'est plus un joueur du RC Lens{}.
  kind: exit
  from: Lens
  stage: done
  without: [time]
- text: Le Stade Rennais a officialisé le départ de Mathis Kervadon{}.
  kind: exit
  from: Rennes
  stage: done
  without: [time]
- {text: 'Le LOSC a mis son veto à un départ de Mathis Kervadon{}.', kind: exit, from: Lille, stage: rejected}
- {text: 'L''agent de Mathis Kervadon dément tout départ du FC Nantes{}.', kind: exit, from: Nantes, stage: denied}
- text: Le RC Lens veut blinder Mathis Kervadon{}.
  kind: stay
  club: Lens
  stage: interest
  without: [time]
- text: Mathis Kervadon souhaite poursuivre l'aventure au Stade Rennais{}.
  kind: stay
  club: Rennes
  stage: interest
  without: [time]
- text: Le LOSC compte bien conserver Mathis Kervadon{}.
  kind: stay
  club: Lille
  stage: interest
  without: [time]
- text: Le FC Nantes a entamé des discussions pour prolonger Mathis Kervadon{}.
  kind: stay
  club: Nantes
  stage: talks
  without: [time]
- text: Mathis Kervadon négocie un nouveau bail avec le RC Lens{}.
  kind: stay
  club: Lens
  stage: talks
  without: [time]
- text: Le Stade Rennais a transmis une offre de prolongation à Mathis Kervadon{}.
  kind: stay
  club: Rennes
  stage: bid
  without: [time]
- text: Mathis Kervadon s'est vu proposer un contrat revalorisé par le LOSC{}.
  kind: stay
  club: Lille
  stage: bid
  without: [time]
- text: Mathis Kervadon est en passe de rempiler au FC Nantes{}.
  kind: stay
  club: Nantes
  stage: advanced
  without: [time]
- text: La prolongation de Mathis Kervadon au RC Lens est imminente{}.
  kind: stay
  club: Lens
  stage: advanced
  without: [time]
- text: Accord total entre le Stade Rennais et Mathis Kervadon pour une prolongation{}.
  kind: stay
  club: Rennes
  stage: agreed
  without: [time]
- text: Mathis Kervadon et le LOSC se sont mis d'accord pour continuer ensemble{}.
  kind: stay
  club: Lille
  stage: agreed
  without: [time]
- text: Mathis Kervadon a paraphé sa prolongation avec le FC Nantes{}.
  kind: stay
  club: Nantes
  stage: done
  without: [time]
- text: Le RC Lens annonce l'extension du contrat de Mathis Kervadon{}.
  kind: stay
  club: Lens
  stage: done
  without: [time]
- text: C'est officiel, Mathis Kervadon rempile au Stade Rennais{}.
  kind: stay
  club: Rennes
  stage: done
  without: [time]
- text: Mathis Kervadon a décliné l'offre de prolongation du LOSC{}.
  kind: stay
  club: Lille
  stage: rejected
  without: [time]
- text: Mathis Kervadon refuse d'étendre son bail au FC Nantes{}.
  kind: stay
  club: Nantes
  stage: rejected
  without: [time]
parts:
  time:
  - {text: dès cet hiver, window: 2026-winter}
  - {text: lors du mercato hivernal, window: 2026-winter}
  - {text: en janvier prochain, window: 2026-winter}
  - {text: l'été prochain, window: 2026-summer}
  - {text: à l'issue de la saison, window: 2026-summer}
  - {text: à l'été 2027, window: 2027-summer}
  neutral:
  - {text: après des semaines de rumeurs}
  - {text: après le changement d'entraîneur}
  - {text: malgré des résultats en dents de scie}
  - {text: contre toute attente}
  - {text: pour des raisons sportives}
  - {text: après mûre réflexion}
  - {text: sans faire de vagues}
  - {text: à la surprise des supporters}
  - {text: en pleine réorganisation du club}
  - {text: dans un contexte tendu}
  - {text: après des mois agités}
  - {text: sur fond de remous en interne}

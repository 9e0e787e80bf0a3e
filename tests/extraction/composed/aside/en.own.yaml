frames:
- {text: 'Callum Draysett has told Everton bosses he wants out{}.', kind: exit, from: Everton, stage: interest}
- {text: 'Fulham are prepared to listen to offers for Callum Draysett{}.', kind: exit, from: Fulham, stage: interest}
- {text: 'Callum Draysett could be heading for the Aston Villa exit door{}.', kind: exit, from: Aston Villa, stage: interest}
- {text: 'Celtic may look to cash in on midfielder Callum Draysett{}.', kind: exit, from: Celtic, stage: interest}
- {text: 'Unsettled Callum Draysett is angling for a move away from Everton{}.', kind: exit, from: Everton, stage: interest}
- {text: 'Fulham will not stand in Callum Draysett''s way should he wish to move on{}.', kind: exit, from: Fulham, stage: interest}
- {text: 'Callum Draysett''s time at Aston Villa might come to an end{}.', kind: exit, from: Aston Villa, stage: interest}
- {text: 'Celtic are keen to get Callum Draysett off their books{}.', kind: exit, from: Celtic, stage: interest}
- {text: 'Callum Draysett is weighing up whether to quit Everton{}.', kind: exit, from: Everton, stage: interest}
- {text: 'Callum Draysett has opened discussions with Fulham about a departure{}.', kind: exit, from: Fulham, stage: talks}
- {text: 'Aston Villa and Callum Draysett''s camp are negotiating a parting of the ways{}.', kind: exit, from: Aston Villa, stage: talks}
- {text: 'Callum Draysett is on the brink of leaving Celtic{}.', kind: exit, from: Celtic, stage: advanced}
- {text: 'Everton favourite Callum Draysett is set to depart{}.', kind: exit, from: Everton, stage: advanced}
- {text: 'Callum Draysett is edging ever closer to a Fulham exit{}.', kind: exit, from: Fulham, stage: advanced}
- {text: 'Aston Villa and Callum Draysett have agreed to go their separate ways{}.', kind: exit, from: Aston Villa, stage: agreed}
- {text: 'Callum Draysett has struck an agreement with Celtic to leave the club{}.', kind: exit, from: Celtic, stage: agreed}
- text: Everton have officially parted company with Callum Draysett{}.
  kind: exit
  from: Everton
  stage: done
  without: [time]
- text: Callum Draysett is no longer a Fulham player{}.
  kind: exit
  from: Fulham
  stage: done
  without: [time]
- {text: 'Aston Villa have turned down Callum Draysett''s request to leave{}.', kind: exit, from: Aston Villa, stage: rejected}
- {text: 'Callum Draysett''s agent has rubbished claims that his client will leave Celtic{}.', kind: exit, from: Celtic, stage: denied}
- text: Everton are determined to hang on to Callum Draysett{}.
  kind: stay
  club: Everton
  stage: interest
  without: [time]
- text: Callum Draysett would prefer to stay put at Fulham{}.
  kind: stay
  club: Fulham
  stage: interest
  without: [time]
- text: Aston Villa hope to tie Callum Draysett down to fresh terms{}.
  kind: stay
  club: Aston Villa
  stage: interest
  without: [time]
- text: Celtic have sat down with Callum Draysett's representatives over an extension{}.
  kind: stay
  club: Celtic
  stage: talks
  without: [time]
- text: Contract talks are under way between Callum Draysett and Everton{}.
  kind: stay
  club: Everton
  stage: talks
  without: [time]
- text: Fulham have put an improved contract on the table for their winger Callum Draysett{}.
  kind: stay
  club: Fulham
  stage: bid
  without: [time]
- text: Callum Draysett has been offered a new deal by Aston Villa{}.
  kind: stay
  club: Aston Villa
  stage: bid
  without: [time]
- text: Callum Draysett is on the verge of extending his stay at Celtic{}.
  kind: stay
  club: Celtic
  stage: advanced
  without: [time]
- text: Everton are putting the finishing touches to Callum Draysett's renewal{}.
  kind: stay
  club: Everton
  stage: advanced
  without: [time]
- text: Callum Draysett has shaken hands on a new Fulham contract{}.
  kind: stay
  club: Fulham
  stage: agreed
  without: [time]
- text: Aston Villa have reached full agreement with Callum Draysett over an extension{}.
  kind: stay
  club: Aston Villa
  stage: agreed
  without: [time]
- text: Callum Draysett has penned fresh terms with Celtic{}.
  kind: stay
  club: Celtic
  stage: done
  without: [time]
- text: Everton have announced a contract extension for Callum Draysett{}.
  kind: stay
  club: Everton
  stage: done
  without: [time]
- text: Callum Draysett has committed his future to Fulham by signing a new deal{}.
  kind: stay
  club: Fulham
  stage: done
  without: [time]
- text: Callum Draysett has snubbed the offer of a new Aston Villa deal{}.
  kind: stay
  club: Aston Villa
  stage: rejected
  without: [time]
- text: Celtic defender Callum Draysett is refusing to extend his contract{}.
  kind: stay
  club: Celtic
  stage: rejected
  without: [time]
parts:
  time:
  - {text: in the January sales, window: 2026-winter}
  - {text: when the winter window opens, window: 2026-winter}
  - {text: at the turn of the year, window: 2026-winter}
  - {text: next summer, window: 2026-summer}
  - {text: once this season is over, window: 2026-summer}
  - {text: in the summer of 2027, window: 2027-summer}
  neutral:
  - {text: after weeks of speculation}
  - {text: following a change in the dugout}
  - {text: despite a mixed start to the campaign}
  - {text: amid a boardroom shake-up}
  - {text: in a surprise twist}
  - {text: after much thought}
  - {text: for footballing reasons}
  - {text: to the surprise of many supporters}
  - {text: as the rebuild gathers pace}
  - {text: following a turbulent few months}
  - {text: with little fuss}
  - {text: despite recent results}

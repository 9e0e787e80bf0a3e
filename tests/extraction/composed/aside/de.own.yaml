frames:
- {text: 'Jannik Ostermeyr will Werder Bremen{} den Rücken kehren.', kind: exit, from: Werder Bremen, stage: interest}
- {text: 'Eintracht Frankfurt würde Jannik Ostermeyr{} ziehen lassen.', kind: exit, from: Eintracht Frankfurt, stage: interest}
- {text: 'Jannik Ostermeyr könnte{} seine Zelte bei Borussia Dortmund abbrechen.', kind: exit, from: Borussia Dortmund, stage: interest}
- {text: 'RB Leipzig möchte Jannik Ostermeyr{} von der Gehaltsliste bekommen.', kind: exit, from: RB Leipzig, stage: interest}
- {text: 'Jannik Ostermeyr liebäugelt damit, Werder Bremen{} zu verlassen.', kind: exit, from: Werder Bremen, stage: interest}
- {text: 'Die Zeit von Jannik Ostermeyr bei Eintracht Frankfurt könnte{} zu Ende gehen.', kind: exit, from: Eintracht Frankfurt, stage: interest}
- {text: 'Bei Borussia Dortmund gilt Jannik Ostermeyr{} als Verkaufskandidat.', kind: exit, from: Borussia Dortmund, stage: interest}
- {text: 'RB Leipzig erwägt, Jannik Ostermeyr{} abzugeben.', kind: exit, from: RB Leipzig, stage: interest}
- {text: 'Jannik Ostermeyr will{} weg von Werder Bremen.', kind: exit, from: Werder Bremen, stage: interest}
- {text: 'Jannik Ostermeyr verhandelt mit Eintracht Frankfurt darüber, den Klub{} zu verlassen.', kind: exit, from: Eintracht Frankfurt, stage: talks}
- text: Zwischen Borussia Dortmund und Jannik Ostermeyr laufen{} Gespräche über eine Trennung.
  kind: exit
  from: Borussia Dortmund
  stage: talks
  without: [time]
- text: Jannik Ostermeyr steht bei RB Leipzig{} unmittelbar vor dem Absprung.
  kind: exit
  from: RB Leipzig
  stage: advanced
  without: [time]
- {text: 'Jannik Ostermeyr wird Werder Bremen{} so gut wie sicher verlassen.', kind: exit, from: Werder Bremen, stage: advanced}
- {text: 'Es ist fast fix, dass sich Jannik Ostermeyr{} von Eintracht Frankfurt verabschiedet.', kind: exit, from: Eintracht Frankfurt, stage: advanced}
- {text: 'Borussia Dortmund und Jannik Ostermeyr haben sich darauf verständigt,{} getrennte Wege zu gehen.', kind: exit, from: Borussia Dortmund, stage: agreed}
- {text: 'Jannik Ostermeyr ist sich mit RB Leipzig einig, dass er{} geht.', kind: exit, from: RB Leipzig, stage: agreed}
- text: Werder Bremen hat sich{} offiziell von Jannik Ostermeyr getrennt.
  kind: exit
  from: Werder Bremen
  stage: done
  without: [time]
- text: Der Abgang von Jannik Ostermeyr bei Eintracht Frankfurt ist{} vollzogen.
  kind: exit
  from: Eintracht Frankfurt
  stage: done
  without: [time]
- {text: 'Borussia Dortmund hat die Bitte von Jannik Ostermeyr abgelehnt,{} wechseln zu dürfen.', kind: exit, from: Borussia Dortmund, stage: rejected}
- {text: 'Der Berater von Jannik Ostermeyr dementiert, dass sein Klient RB Leipzig{} verlässt.', kind: exit, from: RB Leipzig, stage: denied}
- text: Werder Bremen will Jannik Ostermeyr{} unbedingt halten.
  kind: stay
  club: Werder Bremen
  stage: interest
  without: [time]
- text: Jannik Ostermeyr möchte Eintracht Frankfurt{} treu bleiben.
  kind: stay
  club: Eintracht Frankfurt
  stage: interest
  without: [time]
- text: Borussia Dortmund strebt{} eine Verlängerung mit Jannik Ostermeyr an.
  kind: stay
  club: Borussia Dortmund
  stage: interest
  without: [time]
- text: RB Leipzig hat{} Gespräche über einen Verbleib von Jannik Ostermeyr aufgenommen.
  kind: stay
  club: RB Leipzig
  stage: talks
  without: [time]
- text: Jannik Ostermeyr verhandelt{} mit Werder Bremen über ein neues Arbeitspapier.
  kind: stay
  club: Werder Bremen
  stage: talks
  without: [time]
- text: Eintracht Frankfurt hat Jannik Ostermeyr{} ein Angebot zur Verlängerung unterbreitet.
  kind: stay
  club: Eintracht Frankfurt
  stage: bid
  without: [time]
- text: Jannik Ostermeyr hat von Borussia Dortmund{} einen Anschlussvertrag angeboten bekommen.
  kind: stay
  club: Borussia Dortmund
  stage: bid
  without: [time]
- text: Die Verlängerung von Jannik Ostermeyr bei RB Leipzig ist{} auf der Zielgeraden.
  kind: stay
  club: RB Leipzig
  stage: advanced
  without: [time]
- text: Jannik Ostermeyr steht{} kurz davor, bei Werder Bremen zu verlängern.
  kind: stay
  club: Werder Bremen
  stage: advanced
  without: [time]
- text: Eintracht Frankfurt und Jannik Ostermeyr haben sich{} auf eine weitere Zusammenarbeit geeinigt.
  kind: stay
  club: Eintracht Frankfurt
  stage: agreed
  without: [time]
- text: Jannik Ostermeyr ist sich{} mit Borussia Dortmund über einen neuen Kontrakt einig.
  kind: stay
  club: Borussia Dortmund
  stage: agreed
  without: [time]
- text: Jannik Ostermeyr hat seinen Vertrag bei RB Leipzig{} vorzeitig ausgedehnt.
  kind: stay
  club: RB Leipzig
  stage: done
  without: [time]
- text: Werder Bremen hat{} die Verlängerung mit Jannik Ostermeyr bekannt gegeben.
  kind: stay
  club: Werder Bremen
  stage: done
  without: [time]
- text: 'Offiziell: Eintracht Frankfurt bindet Eigengewächs Jannik Ostermeyr{} weiter an sich.'
  kind: stay
  club: Eintracht Frankfurt
  stage: done
  without: [time]
- text: Jannik Ostermeyr hat{} das Verlängerungsangebot von Borussia Dortmund ausgeschlagen.
  kind: stay
  club: Borussia Dortmund
  stage: rejected
  without: [time]
- text: Jannik Ostermeyr weigert sich{}, bei RB Leipzig zu verlängern.
  kind: stay
  club: RB Leipzig
  stage: rejected
  without: [time]
parts:
  time:
  - {text: in der Winterpause, window: 2026-winter}
  - {text: schon im Januar, window: 2026-winter}
  - {text: zum Jahreswechsel, window: 2026-winter}
  - {text: im kommenden Sommer, window: 2026-summer}
  - {text: nach dieser Spielzeit, window: 2026-summer}
  - {text: im Sommer 2027, window: 2027-summer}
  neutral:
  - {text: nach wochenlangen Spekulationen}
  - {text: nach dem Trainerwechsel}
  - {text: trotz des durchwachsenen Saisonstarts}
  - {text: etwas überraschend}
  - {text: aus sportlichen Gründen}
  - {text: nach reiflicher Überlegung}
  - {text: ohne großes Aufsehen}
  - {text: zum Erstaunen vieler Fans}
  - {text: im Zuge des Umbruchs}
  - {text: ungeachtet der jüngsten Ergebnisse}
  - {text: nach turbulenten Monaten}
  - {text: wider Erwarten}

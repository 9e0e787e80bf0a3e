# Who speaks in a text besides outlets; the keys are explained in the English file.
says: ["sagt|sagte|gesagt|erklärt|erklärte|betont|betonte|meint|meinte|verrät|verriet|verraten|versichert|versicherte|berichtet|berichtete|ergänzt|ergänzte|erzählt|erzählte|gesteht|gestand|beteuert|beteuerte|bekräftigt|bekräftigte|unterstreicht|unterstrich|kommentiert|kommentierte|schreibt|schrieb|twitterte|antwortete|äußerte|äußert|zitiert|schwärmt|schwärmte", "räumt|räumte .. ein", "stellt|stellte .. klar", "ließ|lässt .. durchblicken|wissen"]
tells: []
announces: ["bestätigt|bestätigte|bestätigten|dementiert|dementierte|dementierten|bestreitet|bestritt|verkündet|verkündete|verkündeten|vermeldet|vermeldete|vermeldeten|mitteilte|mitteilt|mitteilten|mitgeteilt|bekanntgab|bekanntgaben|bekanntgegeben", "teilt|teilte|teilten", "bekannt gab|gaben|gegeben", "gab|gaben|gibt .. bekannt"]
mute: ["ja|nein gesagt", "sagt|sagte .. ab|zu|ja|nein", "wird|wurde gesagt|bestätigt|verkündet", "sich teilt|teilte|teilten", "teilt|teilte|teilten sich", "willkommen zum|zur"]
according: ["laut", ", so", "nach angaben|aussage"]
press: ["medien|medienberichten|berichten|gerüchten|presseberichten zufolge", "laut|nach .. medienberichten|berichten|medienbericht|medien|presse|lokalpresse|presseberichten|medieninformationen|medienangaben", "dem vernehmen nach", "medien .. berichten|melden|schreiben|spekulieren|nennen", "berichten|melden|schreiben .. medien|zeitungen", "in der .. presse", "gemunkelt|munkelt|kolportiert", "berichten nach", "die .. presse", "medienberichten|berichten aus .. zufolge", "heißt|hieß es in|aus", "medienberichten"]
insiders: ["aus .. vereinskreisen|klubkreisen|kreisen|verhandlungskreisen", "aus dem umfeld", "insidern zufolge", "laut insidern", "vereinskreisen|klubkreisen|clubkreisen|verhandlungskreisen|beraterkreisen|branchenkreisen|insiderkreisen|spielerkreisen|mannschaftskreisen|verbandskreisen"]
own: ["unseren|unsere|unserer informationen|infos|recherchen|redaktion|zeitung|information", "dieser zeitung|redaktion", "diese zeitung|redaktion", "unseres portals|senders", "wir erfuhren|erfahren"]
welcomes: ["willkommen", "unser|unsere neuzugang|neuer|neue"]
parts: ["alles gute", "wünscht|wünschen .. viel|alles", "bedankt|bedanken"]
# Without tells: with its words no text was read better.

# Who speaks in a text besides outlets; the keys are explained in the English file.
says: ["zegt|zei|gezegd|vertelt|vertelde|verteld|stelt|stelde|verklaart|verklaarde|erkent|erkende|benadrukt|benadrukte|onthult|onthulde|reageert|reageerde|vervolgt|besluit", "geeft|gaf .. toe|aan"]
tells: ["laat|liet .. weten"]
announces: ["bevestigt|bevestigde|bevestigd|ontkent|ontkende|ontkend|meldt|meldde|bekendgemaakt", "maakt|maakte .. bekend"]
mute: ["zegt|zei ja|nee", "ja|nee gezegd", "stelt|stelde .. aan|voor"]
according: ["volgens", "aldus"]
press: ["naar verluidt", "volgens .. media|pers|geruchten|berichten|kranten", "media|kranten melden|schrijven", "melden|schrijven .. media|kranten"]
insiders: ["volgens .. bronnen|ingewijden", "bronnen rond|rondom|binnen|melden"]
own: ["onze informatie|bronnen|redactie", "deze krant|site|website|redactie"]

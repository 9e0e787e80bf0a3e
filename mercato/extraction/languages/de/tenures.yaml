# A sacking or a resignation that is spoken of and has not happened; the English table has the same entries.
lists:
  ende: ["entlassung", "rauswurf", "freistellung", "beurlaubung", "trennung", "rücktritt", "trainerwechsel", "trainerentlassung"]
  angebot: ["rücktritt", "rücktrittsangebot", "rücktrittsgesuch"]
  amt: ["job", "posten", "stuhl", "trainerstuhl"]
tenures:
  partings_denied:
    - "dementiert|dementierte|dementieren|bestreitet|bestritt .. [ende]"
    - "schließt|schloss entlassung|trennung|trainerwechsel|eine_entlassung|eine_trennung|einen_trainerwechsel .. aus"
    - "[ende] .. ist? kein_thema|vom_tisch"
    - "wird|ist|wurde nicht entlassen|beurlaubt|freigestellt|zurückgetreten"
    - "steht nicht zur disposition|debatte|diskussion"
    - "keine trainerdiskussion|trainerdebatte|trainerfrage"
  resignations_refused:
    - "lehnt|lehnte .. [angebot] .. ab"
    - "nimmt|nahm .. [angebot] .. nicht an"
    - "[angebot] .. abgelehnt"
  retractions:
    - "nimmt|nahm|zieht|zog seinen|ihren|den|die? [ende] .. zurück"
    - "rücktritt vom rücktritt"
  threats:
    - "steht|stehe bei|beim? <club>? vor dem|der aus|[ende]"
    - "droht .. aus|[ende]"
    - "erwägt|prüft|berät_über|denkt_über .. [ende]"
    - "<person>|[amt] .. wackelt|angezählt|auf_der_kippe|auf_bewährung|in_gefahr"
    - "nicht mehr fest im sattel"
    - "endspiel|schicksalsspiel|ultimatum|letzte_chance|job-endspiel für .. <person>"
    - "kämpft|spielt|bangt|zittert um seinen|den [amt]"
    - "fordert|fordern|forderte|forderten .. [ende]"
  holding_on:
    - "schließt|schloss einen|seinen? rücktritt aus"
    - "denkt nicht an rücktritt|aufgeben"
    - "will nicht zurücktreten|hinwerfen"
  reprieves:
    - "entgeht|entging .. [ende]"
    - "rettet|behält seinen|den [amt]"
    - "bleibt .. im amt"
    - "darf .. weitermachen"
    - "hält .. an .. <person> fest"
    - "spricht .. das vertrauen aus"
    - "stärkt .. den rücken"
    - "jobgarantie|job-garantie|rückendeckung|gnadenfrist für .. <person>"
    - "erhält|bekommt .. jobgarantie|job-garantie|rückendeckung|gnadenfrist"

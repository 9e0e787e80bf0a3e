"""Names that stand where a source might, and are none: a sort of paper, a birthplace, the first words of a headline.

The network is offered every capital near a word of citing, and takes some. Each would be an origin in the ledger.
"""

from __future__ import annotations

from mercato.extraction.citations.source_names import beside_report, is_persons_name
from mercato.extraction.grammar.speech import Act, speech_of
from mercato.extraction.grammar.tokens import QUOTES
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.learned.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.model import Link, LinkKind

_NAMELESS = (Act.PRESS, Act.INSIDERS, Act.OWN)
_BEHIND = 30  # characters: room for "news site"


def is_no_source(source: Mention, trace: Trace) -> bool:
    """Whether the words of a possible source are something else. An outlet of the register is always one."""
    link = source.value
    if not isinstance(link, Link) or link.id is not None or link.kind is not LinkKind.OUTLET:
        return False
    row = trace.sentences[source.sentence].row
    cues = speech_of(trace.language.code).cues(trace.text, row.start, row.end)
    if any(cue.act in _NAMELESS and cue.start < source.end and source.start < cue.end for cue in cues):
        return True  # "Portugiesischen Medienberichten zufolge"
    people = (m for m in trace.mentions if m.sentence == source.sentence and isinstance(m.value, Being))
    if any(source.start < one.start < one.hides and one.end <= source.end and _is_full(one, trace) for one in people):
        return True  # "nach Stürmer Tom Berg erkundigt"
    return _only_describes(source, trace) or (not _is_title(link.name) and _is_place(source, trace))


def _is_full(person: Mention, trace: Trace) -> bool:
    return is_persons_name(trace.text[person.start : person.end])


def _only_describes(source: Mention, trace: Trace) -> bool:
    """ "die Regionalzeitung «Il Centro»", "Galician daily Faro de Vigo": the name is yet to come."""
    text, nouns = trace.text, trace.language.words["outlet_nouns"]
    behind = text[source.end : source.end + _BEHIND].lstrip(" ")
    written = text[source.start : source.end].lower()
    if behind[:1] in QUOTES and behind[1:2].isalnum():
        return written.endswith(tuple(nouns))
    return " " not in written and written.isalpha() and not nouns.isdisjoint(behind.split()[:2])


def _is_title(name: str) -> bool:
    """Whether a name is shaped like an outlet's: "Radio Marte", "TuttoC", "Sport24"."""
    words = name.split()
    return not name_words()["outlet"].isdisjoint(map(str.lower, words)) or not all(map(str.istitle, words))


def _is_place(source: Mention, trace: Trace) -> bool:
    """ "nacida en Quibdó", "Ovación, de Montevideo": behind a preposition, and no word of reporting near."""
    language, row = trace.language, trace.sentences[source.sentence].row
    *earlier, before = ["", *trace.text[row.start : source.start].lower().split()]
    role = language.preposition_roles.get(before)
    sources = [m.value for m in trace.mentions if m.sentence == source.sentence and m.end < source.start]
    is_behind_outlet = bool(sources) and isinstance(sources[-1], Link) and sources[-1].kind is LinkKind.OUTLET
    is_home = role == "of" and earlier[-1].endswith(",") and is_behind_outlet
    return is_home or (role == "place" and not beside_report(trace.text, source.start, source.end, language))

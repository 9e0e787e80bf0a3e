"""Names that stand where a source might, and are none: a sort of paper, a birthplace, a player with his position.

The network is offered every capital near a word of citing, and takes some. Each would be an origin in the ledger.
"""

import re
from datetime import timedelta
from itertools import pairwise

from mercato.extraction.grammar.speech import Act
from mercato.extraction.grammar.thesaurus import load_thesaurus
from mercato.extraction.grammar.tokens import QUOTES
from mercato.extraction.grammar.word_lists import any_of, is_persons_name, name_words
from mercato.extraction.learned.attributions.voices import holds_a_post
from mercato.extraction.learned.inputs.candidates import Candidates
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.model import Link, LinkKind
from mercato.model.languages import common_words

_NAMELESS = (Act.PRESS, Act.INSIDERS, Act.OWN)
_YEAR_BEHIND = re.compile(r" (\w+) (20[0-9]{2})(?![\w/-])")
_STILL_NEWS = timedelta(days=31)
_SEAT = 3  # tokens from an outlet to its town: ", de Sevilha"
_BEHIND = 30  # characters: room for "news site"


def is_no_source(source: Mention, candidates: Candidates) -> bool:
    """Whether the words of a possible source are something else. An outlet of the register is one, unless of old."""
    link, trace = source.value, candidates.trace
    if _is_of_old(source, trace):
        return True
    if not isinstance(link, Link) or link.id is not None:
        return False
    if holds_a_post(source, trace):
        return True
    if link.kind is not LinkKind.OUTLET:
        return False
    if _is_nameless(source, trace) or _only_describes(source, trace) or _is_plain_nouns(source, trace):
        return True
    town, _, noun = link.name.lower().partition(" ")
    if town in trace.language.towns and noun in trace.language.words["outlet_nouns"]:
        return True  # "das Madrider Blatt"
    if link.name.lower() in name_words()["outlet_kinds"] or _is_run_in_heading(source, trace):
        return True
    is_plain = not is_title(link.name)
    return is_plain and (_names_somebody(source, trace) or _is_place(source, trace) or is_seat(source, candidates))


def _is_of_old(source: Mention, trace: Trace) -> bool:
    """ "told The Athletic in 2023": a year that is over stands just behind it. In January the last is still news."""
    day, dated = trace.resolver.day, _YEAR_BEHIND.match(trace.text, source.end)
    if day is None or dated is None:
        return False
    return trace.language.preposition_roles.get(dated[1]) == "place" and int(dated[2]) < (day - _STILL_NEWS).year


def _is_nameless(source: Mention, trace: Trace) -> bool:
    """ "Portugiesischen Medienberichten zufolge", "laut Lokalpresse"; but "laut Freie Presse" names a paper."""
    cues = [cue for cue in trace.cues[source.sentence] if cue.act in _NAMELESS]
    if any(source.start <= cue.start < source.end <= cue.end for cue in cues):
        return True
    is_word = trace.text[source.start : source.end].isalpha()
    return is_word and any(cue.act is Act.PRESS and cue.end == source.end for cue in cues)


def _is_run_in_heading(source: Mention, trace: Trace) -> bool:
    """ "LA SVOLTA - ...", "UNFASSBAR: ...": plain words in capitals that open a sentence."""
    head = trace.text[trace.sentences[source.sentence].row.start : source.end]
    return head.isupper() and trace.text.startswith((":", " -", " –"), source.end) and _is_common(head, trace)


def _is_common(written: str, trace: Trace) -> bool:
    """Whether all words are common ones of the language, and none is typical of an outlet's name."""
    words = written.lower().split()
    return common_words(trace.language.code).issuperset(words) and name_words()["outlet"].isdisjoint(words)


def _is_plain_nouns(source: Mention, trace: Trace) -> bool:
    """ "laut Sky am Montag Vollzug": common words that have their capitals as nouns, with no cue or quote at them."""
    language = trace.language
    if "capitalised_nouns" not in language.words["switches"] or trace.text[source.start - 1 : source.start] in QUOTES:
        return False
    if any_of(language.words["outlet_nouns"]).search(trace.text, max(source.start - _BEHIND, 0), source.start):
        return False
    is_plain = _is_common(trace.text[source.start : source.end], trace)
    cues = (mark for mark in trace.sentences[source.sentence].marks if mark.entry.category == "attribution")
    return is_plain and all(cue.end + 1 != source.start and cue.start != source.end + 1 for cue in cues)


def _names_somebody(source: Mention, trace: Trace) -> bool:
    """ "nach Stürmer Tom Berg erkundigt": a noun, and somebody's full name behind it."""
    people = (m for m in trace.mentions if isinstance(m.value, Being) and source.start < m.start < m.end <= source.end)
    return any(is_persons_name(trace.text[one.start : one.end]) for one in people)


def _only_describes(source: Mention, trace: Trace) -> bool:
    """ "die Regionalzeitung «Il Centro»", "Galician daily Faro de Vigo": the name is yet to come."""
    text, nouns = trace.text, trace.language.words["outlet_nouns"]
    behind = text[source.end : source.end + _BEHIND].lstrip(" ")
    written = text[source.start : source.end].lower()
    if behind[:1] in QUOTES and behind[1:2].isalnum():
        return written.endswith(tuple(nouns))
    pairs = pairwise(behind.split()[:3] if behind[:1].isalpha() else ())
    return written.isalpha() and any(noun in nouns and not name[0].islower() for noun, name in pairs)


def is_title(name: str) -> bool:
    """Whether a name is shaped like an outlet's: "Radio Marte", "TuttoC", "Sport24"."""
    words = name.split()
    return not name_words()["outlet"].isdisjoint(map(str.lower, words)) or not all(map(str.istitle, words))


def _is_place(source: Mention, trace: Trace) -> bool:
    """ "nacida en Quibdó": behind a preposition of place, in a clause without a word of reporting."""
    language, thesaurus = trace.language, load_thesaurus(trace.language.code)
    words = trace.text[trace.sentences[source.sentence].row.start : source.start].rpartition(",")[2].lower().split()
    if not words or thesaurus is None or language.preposition_roles.get(words[-1]) != "place":
        return False
    behind = trace.text[source.end : source.end + _BEHIND].split()[:1]
    return not any("report" in thesaurus.classes(word) for word in (*words, *behind))


def is_seat(name: Mention, candidates: Candidates) -> bool:
    """Whether a name only tells where an outlet is at home: "o jornal ABC, de Sevilha, noticiou". It is no club then.

    Not so where the citation is put into a clause: "se rapproche, selon L'Équipe, de Marseille, qui ...".
    """
    trace, outlet = candidates.trace, candidates.at.get(name.place - _SEAT)
    if outlet is None or not isinstance(outlet.value, Link) or outlet.value.kind is not LinkKind.OUTLET:
        return False
    sentence, language = trace.sentences[name.sentence], trace.language
    comma, _, word = trace.text[outlet.end : name.start].strip().partition(" ")
    is_of = language.preposition_roles.get(word) == "of" and word not in language.words.get("joined_articles", ())
    is_inserted = comma == "," == trace.text[name.end : name.end + 1]
    following = [node for node in sentence.nodes if node.start >= name.end][:2]
    if not (is_of and is_inserted) or any(node.has("relatives") for node in following):
        return False
    opens = max(sentence.row.start, trace.text.rfind(":", sentence.row.start, outlet.start))
    return not any(opens <= event.span[0] < outlet.start for event in sentence.events)

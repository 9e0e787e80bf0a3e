"""The wordings that a document has, each with whom it names."""

from __future__ import annotations

from bisect import bisect_left
from typing import NamedTuple, TypeVar

from mercato.extraction.grammar.wordings import all_words, load_wordings
from mercato.extraction.learned.trace import Mention, Trace

_Value = TypeVar("_Value")
_NEGATED = 3  # words before a wording among which a negation takes it back: "have not given up hope of keeping"
_AFFIRMING = ("unwanted", "chosen", "signed", "accepted", "refused")  # the others hold with a negation, or need one


class Wording(NamedTuple):
    """Words of the entry `name` in a `group` of `wordings.yaml`, and the names among them."""

    group: str
    name: str
    sentence: int
    start: int
    end: int
    named: tuple[Mention, ...]

    def last(self, sort: type[_Value]) -> _Value | None:
        """The last club, person or source that it names: the one that it is about."""
        return next((one.value for one in reversed(self.named) if isinstance(one.value, sort)), None)


def wordings_of(trace: Trace) -> list[Wording]:
    """In the order of the text: the longest at each word, those inside a longer one too."""
    lexicon, negations = load_wordings(trace.language.code), trace.language.negations
    names = [mention for mention in trace.mentions if mention.hides > mention.start]
    ends = [mention.end for mention in names]
    found: list[Wording] = []
    for number, sentence in enumerate(trace.sentences if lexicon.branches else ()):
        row = sentence.row
        words = all_words(trace.text, row.start, row.end, row.items, trace.language)
        keys = [word.key for word in words]
        for at, word in enumerate(words):
            if word.key in lexicon.branches and (match := lexicon.match(keys, at)):
                end = words[match[0] - 1].end
                near = names[bisect_left(ends, word.start + 1) : bisect_left(ends, row.end + 1)]
                named = tuple(mention for mention in near if mention.start < end)
                is_negated = negations.isdisjoint(keys[at : match[0]]) and not negations.isdisjoint(keys[:at][-_NEGATED:])
                entries = (one for one in match[1] if not (is_negated and one.name in _AFFIRMING))
                found += (Wording(one.category, one.name, number, word.start, end, named) for one in entries)
    return found

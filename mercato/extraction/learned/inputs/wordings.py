"""The wordings that a document has, each with whom it names."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import islice, pairwise, takewhile
from typing import TYPE_CHECKING, NamedTuple

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.wordings import MEANINGS, Trait, load_wordings
from mercato.extraction.learned.inputs.factuality import Factuality
from mercato.extraction.learned.inputs.trace import Mention, Reading, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import NodeKind

if TYPE_CHECKING:
    from mercato.extraction.learned.inputs.candidates import Candidates

_MOST = 200  # of a document: bounds the time on hostile input; a long article has a dozen
_NEGATED = 3  # words before a wording among which a negation takes it back: "have not given up hope of keeping"
_LOOKS_BACK = 2  # sentences in which he is named of whom "the club have turned it down" is said
_NAMES = frozenset(KEYS[kind] for kind in (ItemKind.CLUB, ItemKind.PERSON, ItemKind.OUTLET, ItemKind.COMPETITION))
_CLOSING = frozenset(".,:;!(")


class Wording(NamedTuple):
    """Words of the entry `name` in `wordings.yaml`, and the names among them."""

    name: str
    sentence: int
    start: int
    end: int
    named: tuple[Mention, ...]

    def has(self, trait: Trait) -> bool:
        """Whether the words of its entry behave so."""
        return trait in MEANINGS[self.name].traits

    def every[Value](self, sort: type[Value]) -> list[Value]:
        """The clubs, people or sources that it names."""
        return [one.value for one in self.named if isinstance(one.value, sort)]

    def first[Value](self, sort: type[Value]) -> Value | None:
        """The first club, person or source that it names."""
        return next(iter(self.every(sort)), None)

    def last[Value](self, sort: type[Value]) -> Value | None:
        """The last club, person or source that it names: the one that it is about."""
        return next(reversed(self.every(sort)), None)

    def clubs(self) -> list[ClubName]:
        """Those that it names. A strange name is weighed as a person and as a club; here it is the person."""
        people = {one.start for one in self.named if isinstance(one.value, Being)}
        return [one.value for one in self.named if isinstance(one.value, ClubName) and one.start not in people]

    def opens(self, sentence: Reading) -> bool:
        """Whether no more than a club and marks stand before it in its sentence."""
        before = (node for node in sentence.nodes if node.end <= self.start)
        return all(node.kind in (NodeKind.CLUB, NodeKind.MARK) for node in before)

    def factuality(self, trace: Trace) -> Factuality:
        """What the words around it make of it."""
        return Factuality(trace, trace.sentences[self.sentence], self.start, self.end)

    def sole_player(self, candidates: Candidates, has_step: Callable[[Being], bool]) -> Being | None:
        """Who is spoken of in its sentence, else just before; None of several. Coaches count only with a step."""
        is_player = candidates.trace.resolver.is_player
        for number in range(self.sentence, max(self.sentence - _LOOKS_BACK - 1, -1), -1):
            there = (one for one in candidates.people if candidates.is_named_in(one, number))
            if players := [one for one in there if is_player(one) or has_step(one)]:
                return players[0] if len(players) == 1 else None
        return None


def meets(start: int, end: int, wordings: Sequence[Wording]) -> bool:
    """Whether some characters overlap any of the wordings."""
    return any(one.start < end and start < one.end for one in wordings)


def by_name(wordings: Sequence[Wording]) -> dict[str, list[Wording]]:
    """The wordings of each entry, in their order; an empty list for any other."""
    found: dict[str, list[Wording]] = defaultdict(list)
    for wording in wordings:
        found[wording.name].append(wording)
    return found


def wordings_of(trace: Trace) -> list[Wording]:
    """In the order of the text: the longest at each word, those inside a longer one too; none that is void."""
    if not load_wordings(trace.language.code).all:
        return []
    mentions: dict[int, list[Mention]] = defaultdict(list)
    for mention in trace.mentions:
        mentions[mention.sentence].append(mention)
    found = (one for number in range(len(trace.sentences)) for one in _in_sentence(trace, number, mentions[number]))
    return [one for one in islice(found, _MOST) if not one.has(Trait.HAPPENS) or one.factuality(trace).is_news()]


def _in_sentence(trace: Trace, number: int, mentions: Sequence[Mention]) -> Iterator[Wording]:
    lexicons, negations = load_wordings(trace.language.code), trace.language.negations
    words, contrasts = _all_words(trace, number), trace.language.words["contrasts"]
    keys = [word.key for word in words]
    for places, entries in lexicons.phrases(keys):
        at, after, first = places.start, places.stop, words[places.start]
        # A mark that closes a pattern only shows that the phrase is whole.
        end = next((word.end for word in reversed(words[at:after]) if word.key not in _CLOSING), first.end)
        named = tuple(m for m in mentions if m.is_name and first.start < m.end and m.start < end)
        before = takewhile(lambda key: key not in contrasts, reversed(keys[max(at - _NEGATED, 0) : at]))
        is_negated = negations.isdisjoint(keys[at:after]) and not negations.isdisjoint(before)
        for entry in entries:
            wording = Wording(entry.name, number, first.start, end, named)
            if wording.has(Trait.LEADS) and at and keys[at - 1] not in _CLOSING:
                continue
            if not (is_negated and wording.has(Trait.AFFIRMS)) and not (number and wording.has(Trait.OPENS)):
                yield wording


def _all_words(trace: Trace, number: int) -> list[Item]:
    """A sentence's items with the words that no table knows, without the articles of names; a headline gets a stop."""
    row, language = trace.sentences[number].row, trace.language
    words, reached = [], row.start
    for item in (*row.items, Item(ItemKind.MARK, row.end, row.end, ".")):
        if item.start - reached > 1:
            for word in language.tokens.finditer(trace.text, reached, item.start):
                words.append(Item(ItemKind.WORD, word.start(), word.end(), word[0].lower().replace("’", "'")))
        words.append(item)
        reached = item.end
    kept = [
        word
        for word, after in pairwise(words)
        if after.key not in _NAMES or word.key not in language.articles or word.key in language.negations  # "kein"
    ]
    return [*kept, words[-1]]

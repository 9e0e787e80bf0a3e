"""A club gives notice of a death, an injury or a new captain in the words of a signing: "Leeds announce ...".

To the networks whatever is announced of a person and a club is a move that is done, which would end all rumours on
him. The words are in a language's `notices.yaml`.
"""

import re
from collections.abc import Iterator, Sequence
from functools import cached_property

from mercato.extraction.grammar.notices import notice_words
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.trace import Mention, Reading
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import Node, parts_clauses
from mercato.model import SETTLED

_MARKS = frozenset(",:;.\n")


def settle_notices(odds: Odds) -> None:
    """Takes the settled steps from a headline, with or without a teaser, that is on another matter. In place."""
    steps = (at for being in odds.candidates.people for at in odds.steps(being)) if odds.is_item else ()
    settled = [at for at in steps if odds.stage(at) in SETTLED]
    if settled and _Notice(odds).is_all():
        odds.drop(settled)


class _Notice:
    """The other matters of a text. To lose a signing costs as much as to invent one: in doubt the networks decide."""

    def __init__(self, odds: Odds) -> None:
        self._odds, self._text, self._sentences = odds, odds.trace.text, odds.trace.sentences
        self._words = notice_words(odds.trace.language.code)
        self._verbs = self._find(self._words.announcing)

    def is_all(self) -> bool:
        """Whether such a matter is the news, of one person, and explains all words that sound like a step."""
        words = self._words
        honours = [one for one in self._news(words.honours) if not self._is_title(one)]
        matters = [one for one in self._news(words.matters) if not self._is_beside_a_signing(one)]
        deaths = [one for one in self._find(words.deaths) if self._is_told(one) and not self._is_beside_a_signing(one)]
        comebacks = [one for one in self._news(words.comebacks) if self._follows_a_name(one)]
        told = [*honours, *matters, *deaths, *comebacks]
        if not told or self._people_beside(told) > 1 or self._tells_of_the_market():
            return False
        either = [*self._verbs, *(self._find(words.farewells) if deaths else ())]
        either += self._find(words.returns) if comebacks else ()
        steps = (event.span for event in self._odds.trace.events)
        return all(_overlaps(step, told) or self._odds.has_only(either, *step) for step in steps)

    def _find(self, words: re.Pattern[str]) -> list[Offsets]:
        rows = (sentence.row for sentence in self._sentences)
        return [found.span() for row in rows for found in words.finditer(self._text, row.start, row.end)]

    def _news(self, words: re.Pattern[str]) -> Iterator[Offsets]:
        """Those in the first sentence or one that announces: of a new man a teaser may well tell an old injury."""
        for found in self._find(words):
            row = self._sentence(found).row
            is_news = row is self._sentences[0].row or _overlaps((row.start, row.end), self._verbs)
            if is_news and self._is_told(found):
                yield found

    def _sentence(self, found: Offsets) -> Reading:
        return next(sentence for sentence in self._sentences if found[0] < sentence.row.end)

    def _is_told(self, found: Offsets) -> bool:
        """Not in passing, behind "after" or "who". The "that" of "announce that" is no such word."""
        before = (node for node in self._sentence(found).nodes if node.end <= found[0])
        openers = (node for node in before if node.has("background") or node.has("relatives"))
        governed = {end + 1 for _, end in self._verbs}
        return all(node.start in governed or ":" in self._text[node.end : found[0]] for node in openers)

    def _is_title(self, found: Offsets) -> bool:
        """ "announce Player of the Year Tom Harkin"."""
        return any(one.is_name and one.start == found[1] + 1 for one in self._people)

    def _follows_a_name(self, found: Offsets) -> bool:
        """Whether it stands behind somebody in one clause."""
        return any(one.end < found[0] and _MARKS.isdisjoint(self._text[one.end : found[0]]) for one in self._people)

    def _is_beside_a_signing(self, found: Offsets) -> bool:
        """Whether somebody himself is announced, and the matter no part of that as in "confirm Harkin knee injury"."""
        nodes = self._sentence(found).nodes
        for person in self._announced:
            between = (node for node in nodes if person.end <= node.start < found[0])
            if person not in nodes or found[1] <= person.start or any(map(_parts_nouns, between)):
                return True
        return False

    @cached_property
    def _announced(self) -> list[Node]:
        """The people right behind a verb of announcing."""
        return [person for verb in self._verbs if (person := self._object(verb))]

    def _object(self, verb: Offsets) -> Node | None:
        behind = (node for node in self._sentence(verb).nodes if node.start >= verb[1])
        node = next((node for node in behind if node.people or parts_clauses(node)), None)
        is_next = node and node.people and node.role != "of" and self._odds.has_only((), verb[1], node.start)
        return node if is_next else None

    @cached_property
    def _people(self) -> list[Mention]:
        return [one for one in self._odds.trace.mentions if isinstance(one.value, Being)]

    def _people_beside(self, told: Sequence[Offsets]) -> int:
        """How many the text has: a second may be the hurt one. A strange noun may have been taken for somebody."""
        return len({one.value for one in self._people if not _overlaps((one.start, one.end), told)})

    def _tells_of_the_market(self) -> bool:
        """By a term, a word of its own, a second club, or one that somebody goes to."""
        named = (item.value for one in self._sentences for item in one.row.items)
        clubs = {club.key for club in named if isinstance(club, ClubName) and not club.is_national}
        goals = (node for one in self._sentences for node in one.nodes if node.role == "goal")
        if len(clubs) > 1 or any(club.name and club.name.key in clubs for node in goals for club in node.clubs):
            return True
        return self._odds.has_mark("deal", "contracts") or bool(self._find(self._words.dealings))


def _overlaps(span: Offsets, others: Sequence[Offsets]) -> bool:
    return any(start < span[1] and span[0] < end for start, end in others)


def _parts_nouns(node: Node) -> bool:
    return node.key != "'s" and (parts_clauses(node) or node.has("prep") or node.has("amid"))

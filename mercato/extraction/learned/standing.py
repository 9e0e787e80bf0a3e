"""Words that tell how a deal stands, whatever steps they are said of: "not yet", "unlikely", "no longer".

The network hears the step in them and often misses the rest. They are `standing` in a language's `extras.yaml`.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from mercato.extraction.grammar.stages import STANDINGS
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.learned.trace import Reading
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, CLAUSE_WORDS, Mark
from mercato.model import ENDS, STEP_KINDS, Stage

_LOOKS_BACK = 2  # sentences in which he is named of whom "the club have turned it down" is said
_CLAUSES = CLAUSE_WORDS | {"contrasts"}
_BEYOND_TALKS = frozenset(Stage) - {Stage.INTEREST, Stage.TALKS}


class Standing:
    """The stages that such words leave to the `likely` candidates of one document."""

    def __init__(self, candidates: Candidates, likely: Sequence[Candidate]) -> None:
        self._candidates = candidates
        self._steps = [candidate for candidate in likely if candidate.kind in STEP_KINDS]
        self._said: dict[Candidate, tuple[int, Mark]] = {}
        for number, sentence in enumerate(candidates.trace.sentences):
            marks = [mark for mark in sentence.marks if mark.entry.category == "standing"]
            if marks and not sentence.row.is_question and (candidate := self._subject(number)) is not None:
                self._said[candidate] = number, max(marks, key=lambda mark: (mark.end, -mark.start))

    def left(self, candidate: Candidate, heeded: int) -> Collection[Stage]:
        """The stages that a candidate may have, where the network takes its stage from the sentence `heeded`."""
        if candidate not in self._said:
            return tuple(Stage)
        number, mark = self._said[candidate]
        kinds, stages = STANDINGS[mark.entry.name]
        sentences = self._candidates.trace.sentences
        if candidate.kind not in kinds or number < heeded or _is_overtaken(mark, stages, sentences[number]):
            return tuple(Stage)
        later = (draft for sentence in sentences[number + 1 :] for draft in sentence.drafts)
        goes_on = any(draft.being is candidate.being and draft.stage is not None for draft in later)
        return tuple(Stage) if goes_on or (number > heeded and not ENDS.issuperset(stages)) else stages

    def _subject(self, sentence: int) -> Candidate | None:
        """The deal that a sentence is of, where it can be of one only: of the one player spoken of, with one club."""
        people: list[Being] = []
        for number in range(sentence, max(sentence - _LOOKS_BACK - 1, -1), -1):
            people = people or [
                one for one in self._candidates.people if self._is_in(one, number) and self._counts(one)
            ]
        his = [candidate for candidate in self._steps if [candidate.being] == people]
        named = [one for one in his if one.club is not None and self._is_in(one.club.key, sentence)]
        found = his if len(his) == 1 else named
        return found[0] if len(found) == 1 else None

    def _counts(self, being: Being) -> bool:
        return self._candidates.trace.resolver.is_player(being) or any(one.being is being for one in self._steps)

    def _is_in(self, party: Being | str, sentence: int) -> bool:
        return any(mention.sentence == sentence for mention in self._candidates.mentions[party])


def _is_overtaken(mark: Mark, stages: Collection[Stage], sentence: Reading) -> bool:
    """Whether the sentence affirms a step that the words rule out: in another clause, or later than an end."""
    affirmed = (event for event in sentence.events if not (event.negated or event.unreached or event.aside))
    steps = [event for event in affirmed if event.stage in _BEYOND_TALKS and event.stage not in stages]
    if ENDS.issuperset(stages):
        is_earlier = any(node.start == mark.start and node.has("background") for node in sentence.nodes)
        return any(is_earlier or step.span[0] >= mark.end for step in steps)
    return any(_is_parted(step.span, mark, sentence) for step in steps)


def _is_parted(step: tuple[int, int], mark: Mark, sentence: Reading) -> bool:
    low, high = min(step[1], mark.end), max(step[0], mark.start)
    between = (node for node in sentence.nodes if low <= node.start < high)
    return any(node.key in CLAUSE_MARKS or not node.categories.isdisjoint(_CLAUSES) for node in between)

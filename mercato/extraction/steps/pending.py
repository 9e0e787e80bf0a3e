"""Steps that are spoken of and not taken: hoped for, awaited, asked about, all but done."""

import re
from collections.abc import Iterator, Sequence
from itertools import dropwhile, pairwise

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tenses import tenses_of
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import CLAUSE_WORDS, PARTIES, Node, NodeKind, Row
from mercato.extraction.steps.event import Event
from mercato.model import LADDER, SETTLED, Stage, rung

_REACH = 5  # words between a cue and its step
_RUBRIC = 3  # words
_CLAUSES = CLAUSE_WORDS | {"contrasts", "conjunctions", "amid"}
_JOINTS = ("conjunctions", "contrasts", "background")  # a wish reaches over none of them
_PARTED = re.compile(r"[,;:.()]")
_STATED = re.compile(r"[:;–—¿]| - ")
# How far a move may have come while a step is still to be taken: "only the signature is missing".
_SHORT_OF = {
    Stage.TALKS: Stage.INTEREST,
    Stage.BID: Stage.INTEREST,
    Stage.ADVANCED: Stage.TALKS,
    Stage.AGREED: Stage.TALKS,
    Stage.DONE: Stage.ADVANCED,
}


class Pending:
    """Notes on the steps of one language's sentences which stage they have not reached."""

    def __init__(self, language: Language) -> None:
        self._negations = {word for word in language.negations if word not in language.preposition_roles}
        self._tenses = tenses_of(language.code)
        names = ("pending", "pending_behind", "nearly", "until_then", "open_questions", "doubting", "answers")
        self._before, self._behind, self._nearly, self._until, self._open, self._doubting, self._answers = (
            any_of(language.words.get(name, frozenset())) for name in names
        )
        self._wishing = any_of(language.words.get("wishing", frozenset()))
        self._announcing = any_of(language.words.get("announcement_words", frozenset()))
        self._joints = any_of(frozenset().union(*(language.words[name] for name in _JOINTS)))

    def mark(self, text: str, row: Sentence, events: list[Event]) -> None:
        """Sets `unreached`, and takes back a stage that the words for the step alone have given."""
        steps = sorted((e for e in events if e.entry.get("core") in _SHORT_OF), key=lambda event: event.span)
        if not steps:
            return
        if self._is_asked(text, row):
            asked = self._question_start(text, row)
            for step in steps:
                if not step.aside and not step.background and step.span[1] > asked:
                    _hold(step, Stage.INTEREST)
        for step in (*_led_by(self._doubting, _REACH, text, row, steps), *self._wished(text, row, steps)):
            _hold(step, Stage.INTEREST)
            step.unreached = Stage.ADVANCED if step.unreached in SETTLED else step.unreached
        answered = list(_led_by(self._answers, _REACH, text, row, steps))  # "await a reply to their offer"
        awaited = (step for step in _led_by(self._before, _REACH, text, row, steps) if step not in answered)
        for step in (*awaited, *_followed_by(self._behind, text, row, steps)):
            _hold(step, _SHORT_OF[step.entry.attributes["core"]])
        for step in _led_by(self._until, _REACH, text, row, steps):  # "before he joins", not "before he joined"
            if step.entry.form == "third" and step.entry.get("core") == Stage.DONE:
                _hold(step, Stage.ADVANCED)
        for step in _led_by(self._nearly, 0, text, row, steps):  # not "after nearly two months"
            if step.entry.get("core") in SETTLED:
                _hold(step, Stage.ADVANCED)

    def _wished(self, text: str, row: Sentence, steps: list[Event]) -> list[Event]:
        """A sentence's only step, as the verb behind "hope that": not in "hope that their new signing plays"."""
        step = steps[0]
        if len(steps) > 1 or step.entry.get("noun") or step.entry.form in ("past", "pp"):
            return []
        if not self._wishing.search(text, row.start, step.span[1]):
            return []
        joints = self._joints.finditer(text, row.start, step.span[0])
        clause = max((joint.end() for joint in joints), default=row.start)
        cue = self._wishing.search(text, clause, step.span[1])
        return [step] if cue and not _PARTED.search(text, cue.end(), step.span[0]) else []

    def is_in_doubt(self, text: str, row: Sentence, nodes: Row, events: list[Event]) -> bool:
        """Whether a sentence is one clause, and negated or asked: whatever its words, it tells of no step taken."""
        if not self._is_asked(text, row) and self._negations.isdisjoint(nodes.keys):
            return False
        start = self._question_start(text, row)
        if not self._is_a_rubric(text[row.start : start], [node for node in nodes if node.end <= start]):
            return False
        clause = _without_adverb([node for node in nodes if node.start >= start]) if row.is_question else nodes
        if any(not _CLAUSES.isdisjoint(node.categories) for node in clause):
            return False
        if any(event.negated and not event.unreached for event in events):
            return False
        # Behind a comma the negation may be of something else, unless the rules have found its step.
        return any(event.unreached for event in events) or not _PARTED.search(text, start + 1, row.end - 1)

    def _is_a_rubric(self, words: str, nodes: Sequence[Node]) -> bool:
        """Whether what stands before a question states nothing: "Getafe:", "Transfer news:"; not "Official:"."""
        states = any(node.kind in (NodeKind.PERSON, NodeKind.EVENT) for node in nodes) or self._announcing.search(words)
        return len(words.split()) <= _RUBRIC and not states

    def _question_start(self, text: str, row: Sentence) -> int:
        """Behind what is stated first: "X has signed: will he play?", and so after a comma between two clauses."""
        marks = (mark.start() for mark in _STATED.finditer(text, row.start, row.end))
        stretches = self._tenses.stretches(text, row.start, row.end) if row.is_question else []
        commas = (b.start for a, b in pairwise(stretches) if b.opener == "," and a.has_tense and a.start == row.start)
        return max((row.start, *marks, *commas))

    def _is_asked(self, text: str, row: Sentence) -> bool:
        """ "Why have Leeds signed him?" takes the signing for granted."""
        return row.is_question and not self._open.search(text, row.start, row.end)


def _without_adverb(nodes: Sequence[Node]) -> Sequence[Node]:
    """A word that elsewhere opens a clause parts none just behind the subject: "O Braga já fechou X?"."""
    rest = list(dropwhile(lambda node: node.kind in (*PARTIES, NodeKind.MARK) or node.has("articles"), nodes))
    return rest[1:] if rest and rest[0].has("breaks") else rest


def _hold(step: Event, furthest: Stage) -> None:
    """Keeps a step from going beyond a stage. A refusal stays one."""
    if step.stage in LADDER and step.unreached is None:
        beyond = rung(step.stage) > rung(furthest)
        step.unreached = step.stage if beyond else Stage(step.entry.attributes["core"])
        step.stage = furthest if beyond else step.stage


def _led_by(cues: re.Pattern[str], reach: int, text: str, row: Sentence, steps: list[Event]) -> Iterator[Event]:
    """For each cue the first step behind it, if no more than `reach` words stand between."""
    for cue in cues.finditer(text, row.start, row.end):
        step = next((step for step in steps if step.span[1] > cue.end()), None)
        if step is None or (step.span[0] <= cue.start() and not step.governors):
            continue  # a table that has the cue among a step's own words knows better: "solo falta la firma"
        between = text[cue.end() : step.span[0]]
        if len(between.split()) <= reach and not _PARTED.search(between):
            yield step


def _followed_by(cues: re.Pattern[str], text: str, row: Sentence, steps: list[Event]) -> Iterator[Event]:
    """For each cue the last step before it in its clause: the names of player and clubs may stand between."""
    for cue in cues.finditer(text, row.start, row.end):
        step = next((step for step in reversed(steps) if step.span[0] < cue.start()), None)
        if step is not None and not _PARTED.search(text, step.span[1], cue.start()):
            yield step

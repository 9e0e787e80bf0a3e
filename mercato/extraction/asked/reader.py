"""Reads by asking a language model; who asks it, and how patiently, is handed in."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from threading import Condition
from typing import Any, Protocol

from mercato.errors import DocumentSkipped, ReaderUnusable, SourceUnusable
from mercato.extraction.asked.answer import AnswerReader, BrokenAnswer, claims_in
from mercato.extraction.asked.conditions import with_clubs
from mercato.extraction.asked.figures import QuotedFigures
from mercato.extraction.asked.merging import merged
from mercato.extraction.asked.names import Names
from mercato.extraction.asked.placing import Placer
from mercato.extraction.asked.schema import answer_schema, messages, parts, prompt_version
from mercato.extraction.drafts.draft import claim_id
from mercato.extraction.finishing import with_windows
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.mentions.capitals import as_written
from mercato.extraction.other_sports import of_football
from mercato.extraction.posts import with_posts
from mercato.extraction.reader import RuleReader
from mercato.extraction.returns import with_returns
from mercato.extraction.short_names import ShortNames
from mercato.model import Claim, ClaimKind, Document, ReaderVersion, Stage
from mercato.register import Register

PART_CHARACTERS = 8_000
"""A question holds at most so much of a text: two to three thousand tokens in the languages read here."""
TRIES = 2
"""How often a part is asked about whose answer has not the form asked for."""
LAST_ANSWERS = 30.0
"""Seconds that a run which has lost its model waits for the answers under way; one takes a few."""
_LOOP = 1_500  # characters at the end of an answer that stand in it before, too: more than any two claims share
_Answer = tuple[int, int, list[Mapping[str, Any]]]  # from where to where it was asked, and the rows


class Reply(Protocol):
    """An answer: its text, why it ended, and what it cost."""

    @property
    def text(self) -> str:
        """What the model wrote."""

    @property
    def finish(self) -> str:
        """ "stop" where it was done, "length" where it was cut off, "too_long" where the question was."""

    @property
    def refusal(self) -> str | None:
        """Why it would not answer, where it would not."""

    @property
    def prompt_tokens(self) -> int:
        """Tokens of the question."""

    @property
    def completion_tokens(self) -> int:
        """Tokens of the answer."""

    @property
    def cached(self) -> bool:
        """Whether it was kept from an earlier asking and cost nothing."""


class Ask(Protocol):
    """Puts a question; `fresh` wants no kept answer."""

    def __call__(
        self, messages: Sequence[Mapping[str, str]], schema: Mapping[str, Any], *, fresh: bool = False
    ) -> Reply:
        """The reply."""


@dataclass(slots=True)
class Tally:
    """What the asking came to. `dropped` counts by field the values that the text did not bear out.

    `unanswered` are questions that have no answer, also those that are still under way; `uncounted` are answers
    that don't tell their tokens.
    """

    asked: int = 0
    cached: int = 0
    broken: int = 0
    cut_off: int = 0
    refused: int = 0
    unanswered: int = 0
    uncounted: int = 0
    prompt_tokens: int = 0
    completion_tokens: int = 0
    dropped: Counter[str] = field(default_factory=Counter)

    def count(self, reply: Reply) -> None:
        """Take a reply into the counts; a kept one cost nothing."""
        if reply.cached:
            self.cached += 1
            return
        self.asked += 1
        self.refused += _refuses(reply)
        self.cut_off += reply.finish == "length"
        self.uncounted += reply.finish in ("stop", "length") and not reply.prompt_tokens
        self.prompt_tokens += reply.prompt_tokens
        self.completion_tokens += reply.completion_tokens


class ModelReader:
    """Reads claims by asking a model; every value stands in the text, or it is dropped and counted in `tally`.

    Careers and what else is told of a person are the rules'. Several threads may read at once.
    """

    waits = True

    def __init__(self, ask: Ask, model: str, register: Register, part_characters: int = PART_CHARACTERS) -> None:
        self.ask = ask
        self.register = register
        self.part_characters = part_characters
        self.version = ReaderVersion(f"model {model}", prompt_version())
        self.tally = Tally()
        self._rules = RuleReader(register, judge=False)
        self._short_names = ShortNames(register)
        self._turn = Condition()  # at the rules and the tally
        self._under_way = 0
        self._was_lost = self._is_closed = False

    def read(self, document: Document) -> list[Claim]:
        """A document's claims. Raises DocumentSkipped without a readable answer, ReaderUnusable without a model."""
        legible = document if self._rules.reads(document.language) else replace(document, language=None)
        with self._turn:
            ruled, trace = self._rules.proposed(legible)
        if trace is None:
            return []
        sentences = [(one.row.start, one.row.end) for one in trace.sentences]
        asked = parts(document, self.part_characters, sentences)
        answers = [answer for part in asked for answer in self._answers(document, part, sentences)]
        with self._turn:
            claims = self._claims(document, trace, answers)
        return of_football(_with_careers(claims, ruled if legible is document else [], document, self.version), legible)

    def close(self) -> None:
        """Put no further question. Where the model was lost, wait for those under way: they are paid for."""
        with self._turn:
            self._is_closed = True
            self._turn.wait_for(lambda: not (self._was_lost and self._under_way), LAST_ANSWERS)

    def _claims(self, document: Document, trace: Trace, answers: Sequence[_Answer]) -> list[Claim]:
        figures = QuotedFigures(trace, document.text)
        found: list[Claim] = []
        for start, end, rows in answers:
            names = Names(self.register, trace, Placer(document, start, end))
            answer = AnswerReader(names, figures, self.version, self.tally.dropped)
            found += answer.read(rows)
        found = self._short_names.renamed(found, (one.row for one in trace.sentences))
        claims = with_returns(with_clubs(merged(found)), document, trace.language, trace.sentences)
        claims = with_posts(claims, document, trace.language, trace.sentences)
        dated = partial(
            with_windows, document=document, language=trace.language, read=trace.sentences, seasons=trace.seasons
        )
        by_rules = dated([replace(claim, when=None) for claim in claims])
        return [
            ruled if _is_misdated(claim, ruled) else claim for claim, ruled in zip(dated(claims), by_rules, strict=True)
        ]

    def _answers(self, document: Document, part: Offsets, sentences: Sequence[Offsets]) -> Iterator[_Answer]:
        """Those about a part; where it is too much for the model, those about each half of it."""
        question = messages(document, document.text[slice(*part)])
        for attempt in range(TRIES):
            reply = self._reply(document, question, fresh=attempt > 0)
            if reply.finish in ("length", "too_long"):
                for half in _halves(document, part, sentences, reply):
                    yield from self._answers(document, half, sentences)
                return
            try:
                rows = claims_in(reply.text)
            except BrokenAnswer as fault:
                with self._turn:
                    self.tally.broken += 1
                reason = str(fault)
                continue
            yield *part, rows
            return
        raise DocumentSkipped(
            document.key, "the model's answer can't be read", f"{TRIES} tries, the last: {reason}. Try another model."
        )

    def _reply(self, document: Document, question: Sequence[Mapping[str, str]], fresh: bool) -> Reply:
        try:
            reply = self._counted(question, fresh)
        except DocumentSkipped as skip:  # who asks knows the server, and not the text
            raise DocumentSkipped(document.key, skip.reason, skip.advice) from skip
        if _refuses(reply):
            why = f"It said: {' '.join((reply.refusal or 'filtered').split())[:200]}"
            raise DocumentSkipped(document.key, "the model refused", f"{why}. Read it with --reader rules.")
        if reply.finish == "length" and reply.text and reply.text[-_LOOP:] in reply.text[:-1]:
            raise DocumentSkipped(document.key, "the model repeats itself without end", "Try a larger model.")
        return reply

    def _counted(self, question: Sequence[Mapping[str, str]], fresh: bool) -> Reply:
        """A question is in the tally from when it is put, as the run may end before its answer has come."""
        with self._turn:
            if self._is_closed:
                raise ReaderUnusable("The run has ended, and the model is asked no more.")
            self._under_way += 1
            self.tally.unanswered += 1
        try:
            reply = self.ask(question, answer_schema(), fresh=fresh)
        except SourceUnusable as unusable:
            with self._turn:
                self._was_lost = True
                self.tally.unanswered -= 1  # it was not taken, and costs nothing
            raise ReaderUnusable(str(unusable)) from unusable
        else:
            with self._turn:
                self.tally.unanswered -= 1
                self.tally.count(reply)
            return reply
        finally:
            with self._turn:
                self._under_way -= 1
                self._turn.notify_all()


def _is_misdated(claim: Claim, ruled: Claim) -> bool:
    """Whether the model puts a step into an earlier year than the rules do by the same words: it lives in its own."""
    told, read = claim.when, ruled.when
    if not (told and read and told.window and read.window and told.span and read.span) or claim.stage is Stage.DONE:
        return False
    (year, _, season), (ruled_year, _, ruled_season) = told.window.partition("-"), read.window.partition("-")
    is_same_words = told.span.start < read.span.end and read.span.start < told.span.end
    return is_same_words and season == ruled_season and year < ruled_year and year not in told.span.text


def _halves(document: Document, part: Offsets, sentences: Sequence[Offsets], reply: Reply) -> tuple[Offsets, Offsets]:
    """By its blocks, or by the sentences of a single one. Raises DocumentSkipped for a single sentence."""
    blocks = [(block.start, block.end) for block in document.blocks if block.kind.is_read]
    for pieces in (blocks, sentences):
        inside = [(start, end) for start, end in pieces if part[0] <= start and end <= part[1]]
        if middle := len(inside) // 2:
            return (inside[0][0], inside[middle - 1][1]), (inside[middle][0], inside[-1][1])
    if reply.finish == "too_long":
        advice = f"The server says: {reply.text}. Give the model a context of 8,192 tokens."
        raise DocumentSkipped(document.key, "a single sentence is too much for the model", advice)
    raise DocumentSkipped(document.key, "the model's answer was cut off", "Try another model, or --reader rules.")


def _refuses(reply: Reply) -> bool:
    return bool(reply.refusal) or reply.finish == "content_filter"


def _with_careers(claims: list[Claim], ruled: list[Claim], document: Document, reader: ReaderVersion) -> list[Claim]:
    """With the spells that the rules have found; a person's age and position stand on his first claim."""
    spells = [claim for claim in ruled if claim.kind is ClaimKind.SPELL]
    facts = {one.person: one.person_facts for one in ruled if one.person_facts and one.kind is not ClaimKind.SPELL}
    claims = [replace(claim, person_facts=facts.pop(claim.person, None)) for claim in claims]
    return [as_written(claim, document.text) for claim in (*claims, *read_by(reader, spells, document))]


def read_by(reader: ReaderVersion, claims: Iterable[Claim], document: Document) -> list[Claim]:
    """Claims of others under this reader's name: a ledger keeps one reading for each name, and shows the last."""
    return [
        replace(claim, id=claim_id(document, claim.kind, claim.person, None, reader, claim.id), reader=reader)
        for claim in claims
    ]

"""Which clause a claim hangs on, if any: a conditional logit (McFadden, 1974) and the networks weigh each together.

The networks have learned from annotations that lacked half of the conditions of long texts, and from short texts in
which nearly every "if" is one. So they miss much in the first, and are too sure in the second.
"""

from bisect import bisect, bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import IntEnum
from operator import attrgetter
from typing import NamedTuple

import numpy as np

from mercato.extraction.conditions.binding import with_condition
from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.grammar.tenses import tenses_of
from mercato.extraction.learned.further.questions import Told
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.features import named
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.inputs.trace import Mention, Reading
from mercato.extraction.learned.layers import Scores
from mercato.extraction.learned.linear import LinearModel, zoned
from mercato.extraction.learned.neighbours import neighbours
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import Mark
from mercato.model import Claim, EvidenceRole, Money, Stage

CONDITIONS_FILE = "conditions.npz"
MOST_CLAUSES = 100
"""That are weighed in one text, each with all words of its sentence; about later ones the rules decide alone."""
# Chosen on texts that neither has learned from; all but the first are log-odds.
_LINEAR = 0.6  # the linear model's share of the say
_TRUSTED = 0.0  # the most that the networks may say for a clause
_HANGS = -1.0  # of a condition that the rules don't have
_STILL_HANGS = -2.0  # of one that they have

_STEP = (EvidenceRole.STAGE, EvidenceRole.TRIGGER)
_PLACED = (*_STEP, EvidenceRole.PERSON, EvidenceRole.TO)
_OPENING = 3  # tokens
_FAR = 3  # sentences
_SEVERAL = 3
# Amounts are told by the step that they fall into.
_TOKENS = (3, 6, 10, 16)
_HEED = (0.001, 0.007, 0.03, 0.08, 0.2, 0.5, 0.8)


class Zone(IntEnum):
    """The last bits of a key: a trait of ours, or where a word stands."""

    TRAIT, OPENING, CLAUSE, REST, STEP = range(5)


class Option(NamedTuple):
    """A clause that a claim may hang on, the keys of that pair, and the log-odds that the networks give it."""

    clause: Clause
    keys: Ints
    belongs: float
    is_ruled: bool


class Decided(NamedTuple):
    """A claim, and whether the rules or the networks see its condition too: only then is that no news of its own."""

    claim: Claim
    is_plain: bool


class _Seen(NamedTuple):
    """A clause with its own keys, and the parties inside it and in the rest of its sentence; a club by its key."""

    mention: Mention
    clause: Clause
    keys: Ints
    inside: set[Being | str]
    beside: set[Being | str]


def chosen(options: Iterable[Option], model: LinearModel | None) -> Option | None:
    """The likeliest option of a claim, if one is likely enough; what the rules have bound goes first."""

    def score(option: Option) -> float:
        if model is None:
            return option.belongs
        return _LINEAR * model.score(option.keys) + (1 - _LINEAR) * min(option.belongs, _TRUSTED)

    likely = [
        (one.is_ruled, z, one) for one in options if (z := score(one)) >= (_STILL_HANGS if one.is_ruled else _HANGS)
    ]
    return max(likely, key=lambda scored: scored[:2])[2] if likely else None


class Hanging:
    """The clauses of one document, and how each stands to a claim and to the others that are `told`."""

    def __init__(self, candidates: Candidates, scores: Scores, told: Sequence[Told]) -> None:
        self._trace = trace = candidates.trace
        self._mentions, self._scores = candidates.mentions, scores
        self._starts = [start for start, _ in trace.spans]
        self._people = [m for m in trace.mentions if isinstance(m.value, Being)]
        self._clubs = [m for m in trace.mentions if isinstance(m.value, ClubName)]
        clauses = [(m, m.value) for m in trace.mentions if isinstance(m.value, Clause)][:MOST_CLAUSES]
        # An aim is no condition, nor is a lone word.
        self._seen = [self._see(m, one) for m, one in clauses if not one.is_aim and " " in trace.text[slice(*one.span)]]
        self._told = {one.candidate: self._sentences(one.claim) for one in told if clauses and one.claim.stage}

    def decided(self, one: Told, model: LinearModel | None) -> Decided:
        """The claim with the condition that it hangs on, or none. One of the rules that is no clause stays."""
        claim = one.claim
        ruled = {words.span.start for words in claim.evidence if words.role is EvidenceRole.CONDITION}
        if claim.condition and not any(seen.mention.start in ruled for seen in self._near(one)):
            return Decided(claim, is_plain=True)
        option = chosen(self.options(one), model)
        if option is None:
            return Decided(with_condition(claim, None) if claim.condition else claim, is_plain=False)
        if not option.is_ruled or option.clause.recalled_by:  # "if that fails" gets the step that it looks back on
            claim = with_condition(claim, self._trace.conditions.happenings.told(option.clause))
        return Decided(claim, is_plain=option.is_ruled or option.belongs >= _HANGS)

    def options(self, one: Told) -> list[Option]:
        """The clauses that a claim may hang on: not its own step, and once it is done only a plain one."""
        begins = {words.role: words.span.start for words in one.claim.evidence}
        step = next((begins[role] for role in _STEP if role in begins), -1)
        options = []
        for seen in self._near(one):
            is_ruled = begins.get(EvidenceRole.CONDITION) == seen.mention.start
            belongs = float(self._scores.belongs[one.ties[seen.mention.place]])
            is_open = one.claim.stage is not Stage.DONE or belongs >= _HANGS  # "have signed him, subject to a permit"
            is_its_own = not is_ruled and self._is_own_step(seen.clause, one.candidate)
            if (is_ruled or is_open) and not (is_its_own or seen.clause.recalls(step)):
                options.append(Option(seen.clause, self._keys(seen, one, begins), belongs, is_ruled))
        return options

    def _is_own_step(self, clause: Clause, candidate: Candidate) -> bool:
        """Whether a clause opens with the very move, and sets no terms: "if he joins, he will earn"."""
        step, goal = next(iter(clause.events), None), candidate.club
        if step is None or goal is None or clause.recalled_by or candidate.being not in dict(step.people):
            return False
        if any(isinstance(mention.value, Money | Mark) for mention in self._trace.among(*clause.span)):
            return False
        is_there = any(buyer.name.key == goal.key for buyer in step.buyers) if step.buyers else not step.negated
        return is_there and step.entry.get("frame") in ("acquire", "join")

    def _near(self, one: Told) -> list[_Seen]:
        return [seen for seen in self._seen if seen.mention.place in one.ties]

    def _see(self, mention: Mention, clause: Clause) -> _Seen:
        trace, (start, end) = self._trace, clause.span
        reading, whole = trace.sentences[mention.sentence], self._tokens(mention.sentence)
        row = reading.row
        inside = range(bisect_left(self._starts, start), min(bisect_left(self._starts, end), whole.stop))
        before = trace.text[row.start : mention.start].lower().split()[-1:]
        words = trace.text[mention.start : end].lower().split()
        tenses = tenses_of(trace.language.code).stretches(trace.text, row.start, row.end)
        own = [one for one in tenses if one.start < end and start < one.end]
        traits = (
            "clause", f"behind {before}", *(f"opens {trace.language.code} {words[:count]}" for count in (1, 2)),
            f"length {bisect(_TOKENS, len(inside))}", f"looks back {bool(clause.recalled_by)}",
            f"is first {mention.place - whole.start < 2}", f"in {row.kind.value} {row.is_question}",
            f"tense {any(one.past for one in own)} {any(one.present for one in own)}",
            f"tenses {any(one.past for one in tenses)} {any(one.present for one in tenses)}",
            f"sentences {min(len(trace.ends).bit_length(), 4)}", *_of_terms(reading, clause),
            *_of_steps(reading, clause),
        )  # fmt: skip
        keys = [
            zoned(named(*sorted(set(traits))), Zone.TRAIT),
            self._words(inside[:_OPENING], Zone.OPENING),
            self._words(inside, Zone.CLAUSE),
            self._words((at for at in whole if at not in inside), Zone.REST),
        ]
        beside = (m for m in trace.among(row.start, row.end) if m.place not in inside)
        return _Seen(mention, clause, np.concatenate(keys), _parties(trace.among(start, end)), _parties(beside))

    def _keys(self, seen: _Seen, one: Told, begins: Mapping[EvidenceRole, int]) -> Ints:
        heed = self._heed(one, seen.mention.sentence)
        traits = {*_of_parties(seen, one), *self._of_others(seen, one), *self._of_places(seen, begins)}
        traits |= {f"heeded over {least}" for least in _HEED if heed > least}
        traits |= {*self._distances("person", one.candidate.being, self._people, seen.mention)}
        if club := one.candidate.club:
            traits |= {*self._distances("club", club.key, self._clubs, seen.mention)}
        step = bisect(self._starts, begins.get(EvidenceRole.TRIGGER, -1)) - 1
        whole = self._tokens(seen.mention.sentence)
        around = (at for at in range(step - 2, step + 3) if step in whole and at in whole)
        return np.concatenate([seen.keys, zoned(named(*sorted(traits)), Zone.TRAIT), self._words(around, Zone.STEP)])

    def _of_places(self, seen: _Seen, begins: Mapping[EvidenceRole, int]) -> Iterator[str]:
        """Where the claim's words stand, and whether the rules have bound it to this clause or to another."""
        trace, (mention, clause, *_) = self._trace, seen
        ruled = begins.get(EvidenceRole.CONDITION)
        yield f"ruled {ruled == mention.start} {ruled is not None}"
        for role in (role for role in _PLACED if role in begins):
            token = bisect(self._starts, begins[role]) - 1
            sentence = bisect_left(trace.ends, token)
            apart = max(-_FAR, min(_FAR, sentence - mention.sentence))
            same_block = trace.sentences[sentence].row.block == trace.sentences[mention.sentence].row.block
            yield from (f"{role} {apart} back {bool(clause.recalled_by)}", f"{role} {apart} block {same_block}")
            if not apart:
                yield f"{role} inside {clause.span[0] <= begins[role] < clause.span[1]}"
                yield f"{role} by {token < mention.place} {bisect(_TOKENS, abs(token - mention.place))}"

    def _of_others(self, seen: _Seen, one: Told) -> Iterator[str]:
        """A clause is for the claims of its own sentence first; what holds for one suitor holds for his rivals."""
        own, sentence = one.candidate, seen.mention.sentence
        is_here, others = sentence in self._sentences(one.claim), [c for c in self._told if c is not own]
        here = [other for other in others if sentence in self._told[other]]
        his = any(c.being is own.being for c in here)
        its = own.club is not None and own.club.key in {c.club.key for c in here if c.club}
        yield from (f"here {is_here} {bool(here)}", f"here {is_here} {own.kind} {his} {its}")
        has_step = any(event.frame != "none" for event in self._trace.sentences[sentence].events)
        yield f"anything here {is_here or bool(here)} {has_step}"
        yield f"his others {min(sum(c.being is own.being for c in others), _SEVERAL)} {is_here}"
        yield f"people {min(len({c.being for c in others} - {own.being}), _SEVERAL)} {is_here}"
        # One out, one in; or a first choice and a second.
        theirs = [c for c in others if c.being in seen.inside and c.being is not own.being]
        clubs = {club.key for c in theirs for club in (c.club, c.being.club) if club}
        shared = (club is not None and club.key in clubs for club in (own.club, own.being.club))
        yield f"bond {own.kind} {bool(theirs)} {tuple(shared)}"
        moved = any(own.being in dict(event.people) for event in seen.clause.events)
        yield f"his own step {own.kind} {moved} {own.club is not None and own.club.key in seen.inside} {is_here}"

    def _distances(self, what: str, party: Being | str, rivals: list[Mention], clause: Mention) -> Iterator[str]:
        """How many sentences away a party's nearest mention on either side is, and how many `rivals` stand between."""
        for side, mention, between in neighbours(self._mentions[party], rivals, clause.place):
            yield f"{what} {side} {min(abs(mention.sentence - clause.sentence), _FAR)} {between}"

    def _heed(self, one: Told, sentence: int) -> float:
        """A sentence's share in what the networks heed for a claim."""
        heeded = np.exp(self._scores.heeded[list(one.ties.values())].clip(-20, 20))
        return float(heeded[np.searchsorted(self._trace.ends, list(one.ties)) == sentence].sum() / heeded.sum())

    def _sentences(self, claim: Claim) -> set[int]:
        """Those that tell a claim's step."""
        tokens = (bisect(self._starts, words.span.start) - 1 for words in claim.evidence if words.role in _STEP)
        return {bisect_left(self._trace.ends, token) for token in tokens}

    def _tokens(self, sentence: int) -> range:
        return range(self._trace.ends[sentence - 1] + 1 if sentence else 0, self._trace.ends[sentence])

    def _words(self, tokens: Iterable[int], zone: Zone) -> Ints:
        return zoned({feature for token in tokens for feature in self._trace.tokens[token]}, zone)


def _of_steps(reading: Reading, clause: Clause) -> Iterator[str]:
    """What hangs on a clause stands beside it: a sentence without any step is about something else."""
    steps = [event for event in reading.events if event.frame != "none"]
    beside = {event.frame for event in steps if event not in clause.events}
    yield f"steps {bool(beside)} {any(event in clause.events for event in steps)} {bool(clause.recalled_by)}"
    yield from (f"step beside {frame}" for frame in beside)


def _of_terms(reading: Reading, clause: Clause) -> Iterator[str]:
    """A term of a deal may hang on something while the deal doesn't: "with a duty to buy if they stay up"."""
    start, end = clause.span
    for mark in (mark for mark in reading.marks if mark.entry.category in ("deal", "money_kinds")):
        yield f"term {mark.entry.name} {'before' if mark.end <= start else 'inside' if mark.start < end else 'behind'}"


def _of_parties(seen: _Seen, one: Told) -> Iterator[str]:
    """The claim's state, the steps in the clause, and who stands in the clause and who beside it."""
    (kind, being, club), stage = attrgetter("kind", "being", "club")(one.candidate), one.claim.stage
    goal, home = club and club.key, being.club and being.club.key
    inside, beside = seen.inside, seen.beside
    others = [any(isinstance(p, Being) and p is not being for p in some) for some in (inside, beside)]
    yield from (f"stage {stage}", f"stage {stage} {kind}")
    yield f"parties {kind} {being in inside} {being in beside} {goal in inside} {goal in beside}"
    yield f"person {being in inside} {being in beside} {others}"
    yield f"clubs {kind} {goal in beside} {any(isinstance(p, str) for p in beside - {goal, home})}"
    yield f"home {kind} {home in inside} {home in beside}"
    for event in seen.clause.events:
        yield f"step {kind} {event.frame} {event.negated} {being in dict(event.people)} {bool(event.people)}"


def _parties(mentions: Iterable[Mention]) -> set[Being | str]:
    values = [mention.value for mention in mentions]
    return {v for v in values if isinstance(v, Being)} | {v.key for v in values if isinstance(v, ClubName)}

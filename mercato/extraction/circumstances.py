"""What a text tells of a deal at hand apart from its step: that it is for the summer, or a return from loan.

"He will see out the season at Hull", "his parent club have used a break clause": there are too many such wordings for
tables. A language only lists the words around which they are found (`circumstances.yaml`), and a conditional logit
(McFadden, 1974) weighs each of those in the sentences on the player.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from enum import IntEnum, StrEnum
from functools import cached_property, lru_cache
from itertools import chain, islice, pairwise, takewhile
from typing import NamedTuple

import numpy as np

from mercato.extraction.grammar.language import check_keys, load_table
from mercato.extraction.grammar.tenses import Stretch, tenses_of
from mercato.extraction.grammar.times import SEASON_ENDS
from mercato.extraction.grammar.word_lists import any_like
from mercato.extraction.learned.inputs.features import named, of_words
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.inputs.trace import Reading, Trace
from mercato.extraction.learned.linear import ZONE_BITS, LinearModel, zoned
from mercato.extraction.mentions.masking import CLUB, FROM, HIM, PERSON, TO, Word, masked
from mercato.extraction.mentions.names import ClubName, PersonName, club_ref
from mercato.extraction.phrases.nodes import CLAUSE_MARKS
from mercato.extraction.returns import as_return, rules_out
from mercato.extraction.terms.dating import STEP_ROLES, with_time
from mercato.model import AT_HAND, LADDER, LOANS, Claim, ClaimKind, Deal, EvidenceRole, Role, Span, Timing

MOST_DEALS = 20
"""That are weighed in one text; about later ones the rules decide alone."""
_MONTHS = (10, 11, 12, 1)  # in which a move without a time is taken for the winter's, and "the summer" lies ahead
_BESIDE, _AROUND = 6, 2  # words on either side of a cue, and sentences on either side of its own
_QUOTED = 4  # words on either side of a cue
_PHRASES = ((0, 1), (-1, 1), (-2, 1), (-3, 1), (0, 2), (0, 3), (-1, 2), (-1, 0), (1, 2))  # slices, from a cue
_LONGEST, _MOST = 500, 16  # characters of a sentence; sentences and cues of a claim: they bound the time
_SEASON = "<season>"


class Circumstance(StrEnum):
    """What may be so of a move."""

    SUMMER = "summer"
    RETURN = "return"


_SURE = {Circumstance.SUMMER: 1.0, Circumstance.RETURN: 2.0}
"""Log-odds. Both are far rarer in the news than in training, and a false return hides a move from forecasts."""


class Zone(IntEnum):
    """The last bits of a key: a trait of ours, or where a word stands."""

    TRAIT, BEFORE, BEHIND, CLAUSE, SENTENCE, AROUND = range(6)


class Cue(NamedTuple):
    """A word that may tell a circumstance: where it begins, the `words` around it, and its keys."""

    start: int
    words: Span
    keys: Ints


@lru_cache(maxsize=16)
def cue_words(code: str) -> dict[Circumstance, re.Pattern[str]]:
    """Those of a language; none where it has no such file. Raises DataFileError where a key is unknown."""
    table = load_table(code, "circumstances", optional=True)
    check_keys(code, "circumstances", table, tuple(Circumstance))
    return {Circumstance(name): any_like(frozenset(words)) for name, words in table.items()}


def is_undecided(claim: Claim, asked: Circumstance) -> bool:
    """Whether the model has a say. Of mere talk it is more often wrong than right, and what the rules found stands."""
    return claim.stage in AT_HAND and not claim.loan_return and (asked is Circumstance.RETURN or claim.when is None)


def likeliest(cues: Iterable[Cue], asked: Circumstance, model: LinearModel) -> Span | None:
    """The words of the most telling cue, if that is sure enough."""
    best = max(cues, key=lambda cue: model.score(cue.keys), default=None)
    return best.words if best and model.score(best.keys) >= _SURE[asked] else None


class Circumstances:
    """Those of the finished `claims` of one document."""

    def __init__(self, trace: Trace, claims: Sequence[Claim]) -> None:
        self._trace, self._claims, day = trace, claims, trace.resolver.day
        self._year = day.year + (day.month > SEASON_ENDS) if day else 0
        self.is_winter = day is not None and day.month in _MONTHS
        self.summer = f"{self._year}-summer"

    def decided(self, model: LinearModel) -> list[Claim]:
        """The claims, with what the model is sure of."""

        def told(claim: Claim, asked: Circumstance) -> Span | None:
            return likeliest(self.cues(claim, asked), asked, model) if is_undecided(claim, asked) else None

        def marked(claim: Claim) -> Claim:
            if words := told(claim, Circumstance.RETURN):
                return as_return(claim, words, self._trace.resolver.day, self._about[claim.person.name])
            words = told(claim, Circumstance.SUMMER)
            return with_time(claim, Timing(words.text, self.summer, None, words)) if words else claim

        deals = (one.id for one in self._claims if one.kind is ClaimKind.MOVE and one.stage in AT_HAND)
        weighed = set(islice(deals, MOST_DEALS))
        return [marked(one) if one.id in weighed else one for one in self._claims]

    def cues(self, claim: Claim, asked: Circumstance) -> Iterator[Cue]:
        """The words that may tell a circumstance of a claim; none where it can't be so, nor in a lone sentence."""
        listed = cue_words(self._trace.language.code).get(asked)
        if listed is None or len(self._trace.sentences) < 2 or not self._may_be(claim, asked):
            return
        trace, readings = self._trace, self._about[claim.person.name]
        sentences = [self._words(reading, claim) for reading in readings]
        keys = ((number, at, word.key) for number, words in enumerate(sentences) for at, word in enumerate(words))
        found = (one for one in keys if listed.search(one[-1]) or (asked is Circumstance.SUMMER and one[-1] == _SEASON))
        for number, at, _ in islice(found, _MOST):
            if asked is Circumstance.RETURN and rules_out(claim, trace.text, trace.language, readings[number]):
                continue
            around = list(chain(*sentences[max(number - _AROUND, 0) : number + _AROUND + 1]))
            zones = [*self._zones(claim, readings[number], sentences[number], at), self._features(around)]
            own = np.concatenate([zoned(one, zone) for zone, one in zip(Zone, zones, strict=True)])
            own ^= named(asked)[0] << ZONE_BITS  # no weight is shared by two circumstances
            yield Cue(sentences[number][at].start, self._quoted(sentences[number], at), own)

    def _may_be(self, claim: Claim, asked: Circumstance) -> bool:
        """Nobody pays for a return. Who is lent, or bought and lent back, changes hands now."""
        if claim.kind is not ClaimKind.MOVE or claim.role is not Role.PLAYER or claim.stage not in LADDER:
            return False
        if asked is Circumstance.RETURN:
            return claim.fee is None and claim.deal in (None, Deal.LOAN, Deal.FREE)
        is_lent = any(one.deal in LOANS for one in self._moves(claim))
        return self.is_winter and not (is_lent or self._trace.seasons.hold_for(claim))

    def _moves(self, claim: Claim) -> list[Claim]:
        return [one for one in self._claims if one.kind is ClaimKind.MOVE and one.person == claim.person]

    @cached_property
    def _about(self) -> dict[str, list[Reading]]:
        """The sentences on each player. One that names none goes on with the last named; a headline with the first."""
        about: dict[str, list[Reading]] = defaultdict(list)
        topic = next(chain.from_iterable(map(_players, self._trace.sentences)), "")
        for reading in self._trace.sentences:
            names = _players(reading) or [topic]
            for name in set(names):
                if reading.row.end - reading.row.start <= _LONGEST and len(about[name]) < _MOST:
                    about[name].append(reading)
            topic = names[-1]
        return about

    def _words(self, reading: Reading, claim: Claim) -> list[Word]:
        """A sentence with its names replaced by their parts in a claim."""
        names = (Word(item.start, item.end, part) for item in reading.row.items if (part := _part(item.value, claim)))
        return list(map(self._relative, masked(self._trace.text, reading.row, names, self._trace.language)))

    def _relative(self, word: Word) -> Word:
        """A year is before the summer ahead, its own, or after it; or it opens the next season."""
        if not (word.key.isdecimal() and len(word.key) == len("YYYY")):
            return word
        ahead = int(word.key) - self._year
        is_season = not ahead and self._trace.text.startswith(("/", "-"), word.end)
        return Word(word.start, word.end, _SEASON if is_season else f"<year {np.sign(ahead)}>")

    def _zones(self, claim: Claim, reading: Reading, words: list[Word], at: int) -> list[set[int]]:
        """The features of a cue within its sentence, in the order of `Zone`."""
        stretches = tenses_of(self._trace.language.code).stretches(self._trace.text, reading.row.start, reading.row.end)
        stretch = next(one for one in stretches if words[at].start < one.end)
        clause = [word for word in words if stretch.start <= word.start < stretch.end]
        phrases = (f"{first} {[word.key for word in words[max(at + first, 0) : at + end]]}" for first, end in _PHRASES)
        traits = named(*phrases, *self._of_claim(claim, words[at]), *self._of_place(claim, reading, stretch, clause))
        before, behind = words[max(at - _BESIDE, 0) : at], words[at + 1 : at + 1 + _BESIDE]
        return [set(traits), *map(self._features, (before, behind, clause, words))]

    def _of_claim(self, claim: Claim, cue: Word) -> Iterator[str]:
        moves, terms = self._moves(claim), claim.terms
        yield from ("cue", f"stage {claim.stage}", f"deal {claim.deal}", f"return {claim.loan_return}")
        yield f"from {claim.from_ is not None} {len(moves) > 1}"
        yield f"onward {any(one.from_ == claim.to for one in moves)}"
        yield f"contract {bool(terms.length_years or terms.contract_until)} {bool(claim.until)}"
        yield f"dated {claim.when and claim.when.window == self.summer}"
        evidence = (words for one in self._claims if one.person == claim.person for words in one.evidence)
        roles = {words.role for words in evidence if words.span.start <= cue.start < words.span.end}
        yield f"read as {EvidenceRole.UNTIL in roles} {EvidenceRole.WHEN in roles}"

    def _of_place(self, claim: Claim, reading: Reading, stretch: Stretch, clause: list[Word]) -> Iterator[str]:
        row, keys = reading.row, {word.key for word in clause}
        yield from (f"in {row.kind.value}", f"tense {bool(stretch.past)} {stretch.present}", f"opens {stretch.opener}")
        yield f"step {any(row.start <= one.span.start < row.end for one in claim.evidence if one.role in STEP_ROLES)}"
        yield f"players {sorted({name == claim.person.name for name in _players(reading)})}"
        yield f"clubs {sorted(keys & {TO, FROM, CLUB})}"
        yield f"negated {not keys.isdisjoint(self._trace.language.negations)}"

    def _features(self, words: Sequence[Word]) -> set[int]:
        of_word = of_words(self._trace.language.code)
        pairs = (named(f"{one.key} {other.key}") for one, other in pairwise(words))
        return set(chain(*(named(word.key) if word.key[0] == "<" else of_word(word.key) for word in words), *pairs))

    def _quoted(self, words: list[Word], at: int) -> Span:
        """A cue with some words on either side, as far as its clause goes."""

        def last(onward: list[Word]) -> Word:
            return list(takewhile(lambda word: word.key not in {*CLAUSE_MARKS, "."}, onward[: _QUOTED + 1]))[-1]

        start, end = last(words[at::-1]).start, last(words[at:]).end
        return Span(start, end, self._trace.text[start:end])


def _players(reading: Reading) -> list[str]:
    beings = (one.being for node in reading.nodes.people for one in node.people)
    return [being.name for being in beings if being and being.role == Role.PLAYER]


def _part(name: object, claim: Claim) -> str:
    """What a name is to a claim; empty for anything else."""
    if isinstance(name, PersonName):
        return HIM if name.name in claim.person.name else PERSON
    return {claim.to: TO, claim.from_: FROM}.get(club_ref(name), CLUB) if isinstance(name, ClubName) else ""

"""Moves that are told from October to January and meant for the summer: `languages/<code>/deferrals.yaml`.

An article seldom names the time beside the step. It has it in the headline ("first signing for next season"), further
down ("the transfer will go through in July"), or only implies it ("he will see out the season at Hull"). So for a move
that its own words have not dated, all sentences on its person are asked. In doubt it stays in the winter.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from enum import StrEnum
from functools import cached_property, lru_cache

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.signs import Signs, Word, load_signs, plain_words, signs_in
from mercato.extraction.grammar.tenses import Stretch, tenses_of
from mercato.extraction.learned.trace import Reading
from mercato.extraction.terms.calendar_seasons import CalendarSeasons
from mercato.extraction.terms.dating import STEP_ROLES, with_time
from mercato.extraction.topics import by_player, clubs_in, players_in
from mercato.model import (
    AT_HAND,
    LADDER,
    LOANS,
    BlockKind,
    Claim,
    ClaimKind,
    ClubRef,
    Document,
    Role,
    Span,
    Stage,
    Timing,
)

_MONTHS = (10, 11, 12, 1)  # in which a move without a time is taken for the winter's, and "the summer" lies ahead
_BEFORE, _BEHIND = 9, 4  # words between a time and the coming that it dates
_LIMIT = 5  # words from "until" to its time


class Sign(StrEnum):
    """What a phrase tells; the English table says what each holds."""

    LATER = "later"
    SUMMER = "summer"
    COMING = "coming"
    MEANWHILE = "meanwhile"
    AFTERWARDS = "afterwards"
    UNLESS = "unless"
    WINTER = "winter"
    NOW = "now"
    NOT_NOW = "not_now"
    SOONER = "sooner"


@lru_cache(maxsize=16)
def load_deferrals(code: str) -> Signs:
    """The phrases of a language; none where it has no such file. Raises DataFileError where that is wrong."""
    return load_signs(code, "deferrals", Sign)


def with_deferrals(
    claims: list[Claim], document: Document, language: Language, read: Sequence[Reading], seasons: CalendarSeasons
) -> list[Claim]:
    """The claims, with the moves dated that the text on their person puts off, or has for this winter after all."""
    if document.published is None or document.published.day.month not in _MONTHS:
        return claims
    is_january = document.published.day.month == 1
    year = document.published.day.year + (not is_january)
    moves: dict[str, list[Claim]] = defaultdict(list)
    for claim in claims:
        if claim.kind is ClaimKind.MOVE:
            moves[claim.person.name].append(claim)
    about, sentences = by_player(read), {one: _Sentence(document, language, one, year) for one in read}

    def dated(claim: Claim) -> Claim:
        his, his_moves = [sentences[one] for one in about[claim.person.name]], moves[claim.person.name]
        if words := _advancing(claim, his, his_moves, year) or (is_january and _limiting(claim, his)):
            return with_time(claim, Timing(words.text, f"{year}-winter", None, words))
        if _may_wait(claim, his_moves, year) and (words := _deferring(claim, his, his_moves)):
            return with_time(claim, Timing(words.text, f"{year}-summer", None, words))
        return claim

    return [dated(one) if one.kind is ClaimKind.MOVE and not seasons.hold_for(one) else one for one in claims]


def _may_wait(claim: Claim, moves: Sequence[Claim], year: int) -> bool:
    """Who is lent, or bought and lent back, changes hands now; the summer is then only the loan's end."""
    is_transfer = claim.role is Role.PLAYER and claim.stage in LADDER
    is_undated = claim.when is None or (claim.when.window is None and (claim.when.date or "") < f"{year}-07")
    return is_transfer and is_undated and not any(one.deal in LOANS or one.loan_return for one in moves)


def _deferring(claim: Claim, sentences: Sequence[_Sentence], moves: Sequence[Claim]) -> Span | None:
    """The first words that put a move off, unless any have it now."""
    rivals = {one.to for one in moves} - {claim.to}
    words = next((words for one in sentences for words in one.deferring(claim, rivals)), None)
    return None if words is None or any(one.says_now(claim, rivals) for one in sentences) else words


def _advancing(claim: Claim, sentences: Sequence[_Sentence], moves: Sequence[Claim], year: int) -> Span | None:
    """The words by which a deal is brought forward: the summer beside its step is then the plan that was given up."""
    if claim.stage not in AT_HAND or (claim.when and claim.when.window != f"{year}-summer"):
        return None
    rivals = {one.to for one in moves} - {claim.to}
    return next((words for one in sentences for words in one.advancing(claim, rivals)), None)


def _limiting(claim: Claim, sentences: Sequence[_Sentence]) -> Span | None:
    """The words by which a move is ruled out for this winter alone: "will not sign him this month"."""
    if claim.when or claim.stage not in (Stage.DENIED, Stage.WITHDRAWN):
        return None
    return next((words for one in sentences for words in one.limiting(claim)), None)


class _Sentence:
    """One with its signs, which are looked for only when they are asked for. `year` is that of the summer ahead."""

    def __init__(self, document: Document, language: Language, reading: Reading, year: int) -> None:
        self._document, self._language, self._reading, self._year = document, language, reading, year
        self._players = players_in(reading)

    def says_now(self, claim: Claim, rivals: set[ClubRef | None]) -> bool:
        """Whether it has a move in this winter. Mere talk is for the nearer window wherever that is left open."""
        times = (at for at in self._signs[Sign.WINTER] if claim.stage not in AT_HAND or self._dates_a_coming(at))
        clauses = (self._clause(at) for at in (*self._signs[Sign.NOW], *times) if not self._is_of_another_year(at))
        told = (one for one in clauses if not (self._is_negated(one) or self._within(Sign.NOT_NOW, one)))
        return any(self._is_of(claim, rivals, clause) for clause in told)

    def advancing(self, claim: Claim, rivals: set[ClubRef | None]) -> Iterator[Span]:
        """The words that bring a move forward to this winter."""
        for at in self._signs[Sign.SOONER]:
            clause = self._clause(at)
            words, lead = self._document.span(*self._characters(at)), self._lead(at, clause)
            is_open = self._reading.is_in_doubt or self._is_negated(lead) or self._within(Sign.UNLESS, lead)
            if self._is_of(claim, rivals, clause) and not is_open and "," not in words.text:
                yield words

    def limiting(self, claim: Claim) -> Iterator[Span]:
        """The words for this winter, where it tells a claim's step."""
        for at in self._signs[Sign.WINTER]:
            if self._tells(claim, self._clause(at)) and not self._is_of_another_year(at):
                yield self._document.span(*self._characters(at))

    def deferring(self, claim: Claim, rivals: set[ClubRef | None]) -> Iterator[Span]:
        """The words that put a move off to the summer. `rivals` are the other clubs that its person may go to."""
        times = filter(self._dates_a_coming, self._signs[Sign.SUMMER])
        stays = (at for at in self._signs[Sign.MEANWHILE] if self._is_at_seller(at, claim))
        aims = (at for at in self._signs[Sign.LATER] if self._is_aim(at, claim))
        for at in (*aims, *times, *stays):
            if self._holds(at) and not self._is_a_term(at) and self._is_of(claim, rivals, self._clause(at)):
                yield self._document.span(*self._characters(at))

    @cached_property
    def _words(self) -> list[Word]:
        row = self._reading.row
        words = plain_words(self._document.text, row.start, row.end, self._language)
        years = {"<year>": self._year, "<next>": self._year + 1}
        keys = {written: key for key, year in years.items() for written in (str(year), str(year)[2:])}
        return [word._replace(key=keys.get(word.key, word.key)) for word in words]

    @cached_property
    def _signs(self) -> dict[str, list[range]]:
        return signs_in(self._words, load_deferrals(self._language.code))

    @cached_property
    def _stretches(self) -> list[Stretch]:
        row = self._reading.row
        return tenses_of(self._language.code).stretches(self._document.text, row.start, row.end)

    def _characters(self, at: range) -> tuple[int, int]:
        return self._words[at[0]].start, self._words[at[-1]].end

    def _around(self, at: range) -> list[Stretch]:
        """The stretches of some words; with the one before, where they open theirs: "when the season is over"."""
        start, end = self._characters(at)
        return [one for one in self._stretches if one.start < end and start <= one.end]

    def _clause(self, at: range) -> range:
        around = self._around(at)
        places = [place for place, word in enumerate(self._words) if around[0].start <= word.start < around[-1].end]
        return range(places[0], places[-1] + 1)

    def _within(self, sign: Sign, clause: range) -> list[range]:
        return [at for at in self._signs[sign] if at.start in clause]

    def _lead(self, at: range, clause: range) -> range:
        """The words before a phrase from which a negation reaches it: none across "and" or a comma."""
        text, joints = self._document.text, self._language.words["conjunctions"]
        ends = (
            n for n in range(clause.start, at.start) if self._words[n].key in joints or text[self._words[n].end] in ",:"
        )
        return range(max(ends, default=clause.start - 1) + 1, at.start)

    def _is_negated(self, words: range) -> bool:
        return any(self._words[place].key in self._language.negations for place in words)

    def _is_of_another_year(self, at: range) -> bool:
        """ "in the summer of 2022"."""
        behind = (self._document.text[word.start : word.end] for word in self._words[at.stop : at.stop + 2])
        return any(word.isdigit() and len(word) == len("YYYY") and word != str(self._year) for word in behind)

    def _dates_a_coming(self, time: range) -> bool:
        def is_near(verb: range) -> bool:
            start, end = self._characters(range(min(verb.start, time.start), max(verb.stop, time.stop)))
            is_parted = ", " in self._document.text[start:end]
            return time.start - verb.stop <= _BEFORE and verb.start - time.stop <= _BEHIND and not is_parted

        return any(map(is_near, self._within(Sign.COMING, self._clause(time)))) and not self._is_past(time)

    def _is_past(self, at: range) -> bool:
        return any(one.is_past for one in self._around(at))

    def _is_aim(self, at: range, claim: Claim) -> bool:
        """Whether "for next season" is said of the move, and not of the plans of one of its clubs."""
        if self._tells(claim, range(len(self._words))) or self._reading.row.kind is BlockKind.HEADLINE:
            return True
        is_sellers = self._clubs(self._clause(at)) == {claim.from_}
        return bool(self._players) and not (is_sellers or self._is_past(at))

    def _tells(self, claim: Claim, words: range) -> bool:
        """Whether a claim's step stands among some words."""
        start, end = self._characters(words)
        return any(start < one.span.end and one.span.start < end for one in claim.evidence if one.role in STEP_ROLES)

    def _is_at_seller(self, stay: range, claim: Claim) -> bool:
        """ "will finish the season in Wales" is also said of who has just come there."""
        clubs = self._clubs(range(stay.start, self._clause(stay).stop))
        moves_on = any(at.start >= stay.stop for at in self._signs[Sign.AFTERWARDS])
        return claim.stage in AT_HAND and (clubs == {claim.from_} or (moves_on and claim.to not in clubs))

    def _holds(self, at: range) -> bool:
        """Whether a phrase is not taken back: by a negation, by a "but" behind it, or by what its clause is about."""
        clause = self._clause(at)
        against = (one for one in self._within(Sign.UNLESS, clause) if one.start not in at or one.stop > at.stop)
        is_denied = self._is_negated(self._lead(at, clause)) or self._has("contrasts", range(at.stop, len(self._words)))
        return not (is_denied or any(against) or self._is_of_another_year(at) or self._has_stranger(clause))

    def _is_a_term(self, at: range) -> bool:
        """ "until the end of next season", "for this and for next season": how long he stays, not when he comes."""
        lead = self._lead(at, self._clause(at))
        return self._has("until_words", lead[-_LIMIT:]) or self._has("conjunctions", range(at.start)[-1:])

    def _has(self, listed: str, words: range) -> bool:
        return any(self._words[place].key in self._language.words[listed] for place in words)

    def _has_stranger(self, clause: range) -> bool:
        """ "a goalkeeper will arrive in the summer": a position, and nobody whom it describes."""
        return not self._players and self._has("position_nouns", clause)

    def _is_of(self, claim: Claim, rivals: set[ClubRef | None], clause: range) -> bool:
        """Whether the clause is on the claim's person and no other player, and not on a rival club alone."""
        start, end = self._characters(clause)
        inside = {player for place, player in self._players if start <= place < end}
        before = [player for place, player in self._players if place < start]
        clubs = self._clubs(clause)
        return (inside or set(before[-1:])) <= {claim.person.name} and (claim.to in clubs or rivals.isdisjoint(clubs))

    def _clubs(self, words: range) -> set[ClubRef | None]:
        return clubs_in(self._reading, *self._characters(words))

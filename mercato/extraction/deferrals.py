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
from mercato.extraction.grammar.lexicon import Lexicon
from mercato.extraction.grammar.signs import Word, load_signs, plain_words, signs_in
from mercato.extraction.grammar.tenses import Stretch, tenses_of
from mercato.extraction.learned.trace import Reading
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.terms.calendar_seasons import CalendarSeasons
from mercato.extraction.terms.dating import STEP_ROLES, with_time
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
_LONGEST, _MOST = 500, 30  # characters of a sentence, and sentences on one person: they bound the time on hostile input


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


@lru_cache(maxsize=16)
def load_deferrals(code: str) -> Lexicon:
    """The phrases of a language; none where it has no such file. Raises DataFileError where that is wrong."""
    return load_signs(code, "deferrals", Sign)


def with_deferrals(
    claims: list[Claim], document: Document, language: Language, read: Sequence[Reading], seasons: CalendarSeasons
) -> list[Claim]:
    """The claims, each move without a time dated for the summer where the text on its person says so."""
    if document.published is None or document.published.day.month not in _MONTHS:
        return claims
    is_january = document.published.day.month == 1
    year = document.published.day.year + (not is_january)
    moves: dict[str, list[Claim]] = defaultdict(list)
    for claim in claims:
        if claim.kind is ClaimKind.MOVE:
            moves[claim.person.name].append(claim)
    about = _by_person([_Sentence(document, language, one, year) for one in read])
    found = []
    for claim in claims:
        name = claim.person.name
        if _may_wait(claim, moves[name], year) and not seasons.hold_for(claim):
            words, window = _deferring(claim, about[name][:_MOST], moves[name]), f"{year}-summer"
        else:
            words, window = _limiting(claim, about[name][:_MOST]) if is_january else None, f"{year}-winter"
        found.append(with_time(claim, Timing(words.text, window, None, words) if words else None))
    return found


def _may_wait(claim: Claim, moves: Sequence[Claim], year: int) -> bool:
    """Who is lent, or bought and lent back, changes hands now; the summer is then only the loan's end."""
    is_transfer = claim.kind is ClaimKind.MOVE and claim.role is Role.PLAYER and claim.stage in LADDER
    is_undated = claim.when is None or (claim.when.window is None and (claim.when.date or "") < f"{year}-07")
    return is_transfer and is_undated and not any(one.deal in LOANS or one.loan_return for one in moves)


def _by_person(sentences: Sequence[_Sentence]) -> dict[str, list[_Sentence]]:
    """A sentence that names no player goes on with the last named; a headline with the first."""
    about: dict[str, list[_Sentence]] = defaultdict(list)
    topic = next((one.players[0][1] for one in sentences if one.players), "")
    for sentence in sentences:
        names = [name for _, name in sentence.players] or [topic]
        for name in set(names) if sentence.is_short else ():
            about[name].append(sentence)
        topic = names[-1]
    return about


def _deferring(claim: Claim, sentences: Sequence[_Sentence], moves: Sequence[Claim]) -> Span | None:
    """The first words that put a move off, unless any have it now."""
    rivals = {one.to for one in moves} - {claim.to}
    words = next((words for one in sentences for words in one.deferring(claim, rivals)), None)
    return None if words is None or any(one.says_now(claim, rivals) for one in sentences) else words


def _limiting(claim: Claim, sentences: Sequence[_Sentence]) -> Span | None:
    """The words by which a move is ruled out for this winter alone: "will not sign him this month"."""
    if claim.when or claim.kind is not ClaimKind.MOVE or claim.stage not in (Stage.DENIED, Stage.WITHDRAWN):
        return None
    return next((words for one in sentences for words in one.limiting(claim)), None)


class _Sentence:
    """One with its signs, which are looked for only when they are asked for. `year` is that of the summer ahead."""

    def __init__(self, document: Document, language: Language, reading: Reading, year: int) -> None:
        self._document, self._language, self._reading, self._year = document, language, reading, year
        self.is_short = reading.row.end - reading.row.start <= _LONGEST
        named = ((node.start, one.being) for node in reading.nodes.people for one in node.people)
        self.players = [(start, being.name) for start, being in named if being and being.role == Role.PLAYER]

    def says_now(self, claim: Claim, rivals: set[ClubRef | None]) -> bool:
        """Whether it has a move in this winter. Mere talk is for the nearer window wherever that is left open."""
        times = (at for at in self._signs[Sign.WINTER] if claim.stage not in AT_HAND or self._dates_a_coming(at))
        clauses = (self._clause(at) for at in (*self._signs[Sign.NOW], *times) if not self._is_of_another_year(at))
        told = (one for one in clauses if not (self._is_negated(one) or self._within(Sign.NOT_NOW, one)))
        return any(self._is_of(claim, rivals, clause) for clause in told)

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
        return bool(self.players) and not (is_sellers or self._is_past(at))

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
        return not self.players and self._has("position_nouns", clause)

    def _is_of(self, claim: Claim, rivals: set[ClubRef | None], clause: range) -> bool:
        """Whether the clause is on the claim's person and no other player, and not on a rival club alone."""
        start, end = self._characters(clause)
        inside = {player for place, player in self.players if start <= place < end}
        before = [player for place, player in self.players if place < start]
        clubs = self._clubs(clause)
        return (inside or set(before[-1:])) <= {claim.person.name} and (claim.to in clubs or rivals.isdisjoint(clubs))

    def _clubs(self, words: range) -> set[ClubRef | None]:
        start, end = self._characters(words)
        names = (item.value for item in self._reading.row.items if start <= item.start < end)
        return {club_ref(name) for name in names if isinstance(name, ClubName)}

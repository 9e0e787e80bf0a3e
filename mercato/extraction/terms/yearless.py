"""An end that is told without its year is taken for the next of its name. Here are those that can't be."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.times import SEASON_ENDS
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.terms.calendar_seasons import CalendarSeasons
from mercato.model import LOANS, SETTLED, Claim, ClaimKind, Document, EvidenceRole, Span

_YEAR = re.compile(r"\d{4}|\d\d/\d\d")
_PARTING = re.compile(r"[,;:()\n]|\w{3}\. ")
_WORD_BEHIND = re.compile(r" (\w+)")
_REACH = 45  # characters between a verb and its time: "terminó contrato con el Mónaco el"
_DECEMBER = 12
_LATE = 15  # the day of a month from which on nobody is lent for the rest of it


def with_possible_ends(
    claims: Iterable[Claim], document: Document, language: Language, seasons: CalendarSeasons
) -> Iterator[Claim]:
    """Without the contracts that have expired; a loan does not end in the month in which it is made."""
    for claim in claims:
        words = next((one.span for one in claim.evidence if one.role is EvidenceRole.UNTIL), None)
        if words is None or claim.until is None or document.published is None or _YEAR.search(words.text):
            yield claim
        elif _ends_as_it_begins(claim, words, document.published.day, seasons):
            yield replace(claim, until=f"{document.published.day.year + 1}{claim.until[4:]}")
        elif claim.kind is not ClaimKind.CONTRACT or not has_expired(document.text, words.start, words.end, language):
            yield claim


def has_expired(text: str, start: int, end: int, language: Language) -> bool:
    """Whether a time is that of "his contract expired", not of "would have expired" or of a verb that stands nearer."""
    contract, expired, unexpired = (
        any_of(language.words.get(name, frozenset())) for name in ("expiring_nouns", "expired", "unexpired")
    )
    clause = _PARTING.split(text[max(start - 2 * _REACH, 0) : start])[-1]
    verb = expired.search(clause, max(len(clause) - _REACH, 0))
    if verb and any_of(language.words["conjunctions"] | language.words["breaks"]).search(clause, verb.end()):
        return False
    is_told = verb or expired.match(text, end + 1)  # "im Sommer auslief"
    rest = _PARTING.split(text[start : end + _REACH])[0]
    return bool(is_told and contract.search(clause)) and not unexpired.search(clause + rest)


def is_next(text: str, start: int, end: int, language: Language) -> bool:
    """Whether a time without a year is called the next: "next June", "en juin prochain"."""
    words = language.words.get("next_of_its_name", frozenset())
    before, behind = text[max(start - _REACH, 0) : start].split()[-1:], _WORD_BEHIND.match(text, end)
    beside = (*before, text[start:end].split()[0], *(behind.groups() if behind else ()))
    return not words.isdisjoint(map(str.lower, beside)) and not _YEAR.search(text, start, end)


def _ends_as_it_begins(claim: Claim, words: Span, day: date, seasons: CalendarSeasons) -> bool:
    """ "has joined on loan until June", said late in June. A season's end will not do: it may be Norway's."""
    if claim.kind is not ClaimKind.MOVE or claim.deal not in LOANS or claim.stage not in SETTLED or day.day < _LATE:
        return False
    if day.month == _DECEMBER:
        return seasons.hold_for(claim) and claim.until in (f"{day:%Y}", f"{day:%Y-%m}")
    is_months_name = words.text.isalpha()  # "30 June" is rather the last day of a running loan
    return day.month == SEASON_ENDS and claim.until == f"{day:%Y-%m}" and is_months_name

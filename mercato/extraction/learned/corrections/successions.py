"""A change of coach in a few words: "X out, Y in", "Y löst X ab", "panchina a Y".

The networks have seen few such headlines. They miss who comes, or give both men the same step. A substitution and a new
captain are told in the same words, so the text or the register must show whose job it is. See `successions.yaml`.
"""

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.wordings import Wording, by_name, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ClaimKind, Deal, Stage


class Succession(NamedTuple):
    """Who comes, by which `words`, and after whom; with the words of the `parting`, where that is told as news too."""

    words: Wording
    successor: Being
    predecessor: Being | None
    parting: Wording | None = None

    @property
    def people(self) -> list[Being]:
        """Both, or the one who is named."""
        return [one for one in (self.successor, self.predecessor) if one is not None]

    @property
    def wordings(self) -> list[Wording]:
        """All that tell of it."""
        return [one for one in (self.words, self.parting) if one is not None]


def settle_successions(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds of a headline, with or without a teaser. In place."""
    said = by_name(wordings if odds.is_item else ())
    for change in list(_successions(odds, said)):
        if change.successor is change.predecessor or odds.trace.sentences[change.words.sentence].row.is_question:
            continue
        others = (*said["other_posts"], *said["one_match"], *(said["demands"] if change.parting else ()))
        if beside := [one for one in others if one.sentence == change.words.sentence]:
            _no_news(odds, change, beside)
        elif _is_of_coaches(odds, change) and _has_happened(odds, change):
            _settle(odds, change)


def _successions(odds: Odds, said: Mapping[str, list[Wording]]) -> Iterator[Succession]:
    partings = {being: one for one in said["outgoing"] if (being := one.first(Being))}
    for words in (*said["succeeds"], *said["replaced_by"]):
        if len(people := words.every(Being)) > 1:
            successor, predecessor = people[:2] if words.name == "succeeds" else (people[1], people[0])
            yield Succession(words, successor, predecessor, partings.get(predecessor))
    for words in (*said["appointed"], *said["incoming"]):
        comer = words.first(Being)
        gone = [one for one in odds.candidates.people if one is not comer and (one in partings or _has_left(odds, one))]
        if comer and len(gone) == 1:
            yield Succession(words, comer, gone[0], partings.get(gone[0]))
        elif comer and words.name == "appointed":
            yield Succession(words, comer, None)


def _has_left(odds: Odds, being: Being) -> bool:
    return any(odds.stage(at) is Stage.DONE for at in odds.likely(being, ClaimKind.EXIT))


def _is_of_coaches(odds: Odds, change: Succession) -> bool:
    """By the words, a title or the register; not where one of them is known to play."""
    if any(one.positions or odds.trace.resolver.is_still_playing(one) for one in change.people):
        return False
    is_staff = any(odds.is_coach(at) for one in change.people for at in odds.his[one])
    return is_staff or change.words.name == "appointed" or odds.has_word("new_coach")


def _has_happened(odds: Odds, change: Succession) -> bool:
    """Fans demand a change, and papers foresee one, in the same words.

    So the text must say no more than these; or the networks have heard a step as done, and only mistaken whose it is.
    """
    if odds.says_only(change.wordings):
        return True
    return Stage.DONE in odds.told_stages(*change.people) and not odds.is_under_way(change.successor, change.wordings)


def _no_news(odds: Odds, change: Succession, beside: Sequence[Wording]) -> None:
    """It is of an armband or one match, or fans call for it; unless other words tell a step of the market."""
    if all(meets(*event.span, [*change.wordings, *beside]) for event in odds.trace.events if event.stage):
        odds.drop(at for one in change.people for at in odds.steps(one))


def _settle(odds: Odds, change: Succession) -> None:
    _as_people(odds, change)
    club, being = _club(odds, change), change.successor
    move = odds.find(being, ClaimKind.MOVE, club)
    if club is not None and move is not None and not odds.trace.resolver.has_served(being, club):
        _comes(odds, change, move)
        _goes(odds, change, club)


def _as_people(odds: Odds, change: Succession) -> None:
    """A strange name is weighed as a club too, and each of the two would be taken for the other's."""
    names = {ClubName(one.name).key for one in change.people}
    for at, candidate in enumerate(odds.candidates.all):
        if candidate.club and candidate.club.key in names:
            odds.claimed[at] = odds.home[at] = -math.inf


def _club(odds: Odds, change: Succession) -> ClubName | None:
    """The one in the words, else the one that is joined or left, else the only one; None where these differ."""
    if named := change.words.clubs():
        return named[0]
    told = odds.likely(change.successor, ClaimKind.MOVE)
    if (home := odds.likeliest_home(change.predecessor)) is not None:
        told.append(home)
    possible = [at for at in odds.his[change.successor] if odds.claimed[at] > -math.inf]
    clubs = _written(odds, told) or _written(odds, possible)
    return clubs[0] if len(clubs) == 1 else None


def _written(odds: Odds, moves: Sequence[int]) -> list[ClubName]:
    """The clubs of some candidates, without those that only the register brings in: a coach stands for his employer."""
    clubs = {club.key: club for at in moves if (club := odds.candidates.all[at].club)}
    return [club for key, club in clubs.items() if any(one.is_name for one in odds.candidates.mentions[key])]


def _comes(odds: Odds, change: Succession, move: int) -> None:
    """With no other club in the text, an exit or a stay of his is the misread arrival."""
    being = change.successor
    if odds.likeliest_home(being) in (move, None):
        odds.drop(odds.likely(being, ClaimKind.EXIT) + odds.likely(being, ClaimKind.STAY))
    odds.disown(move)
    odds.tell_done(move, change.words)
    odds.deals_ruled_out[move] = {Deal.SWAP}  # "troca X por Y"
    odds.coaches.add(being)


def _goes(odds: Odds, change: Succession, club: ClubName) -> None:
    """One who is only named as the man to be replaced has no claim, unless the networks have read his exit."""
    being = change.predecessor
    home, exit_ = odds.find(being, ClaimKind.MOVE, club), odds.find(being, ClaimKind.EXIT)
    if being is None or home is None or exit_ is None:
        return
    odds.claimed[home], odds.home[home] = -math.inf, math.inf
    odds.coaches.add(being)
    if change.parting:
        odds.tell_done(exit_, change.parting)

"""What has become of the event that a move hangs on ("if Maignan leaves"), by what was known on the case's day."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from mercato.forecasting.cases import Case, CaseMaker
from mercato.forecasting.destinations import Destination
from mercato.forecasting.outcomes import club_key, same_club
from mercato.forecasting.talk import Listener
from mercato.model import STEP_KINDS, ClaimKind, ClubRef, Condition, PersonRef, Stage
from mercato.model.folding import fold
from mercato.rumours.conditions import Awaited, awaited, stay_holds
from mercato.rumours.entries import with_id
from mercato.rumours.names import Names

_DONE = {ClaimKind.MOVE: "have joined", ClaimKind.EXIT: "have left", ClaimKind.STAY: "be staying with"}


class Decided(NamedTuple):
    """Whether a condition is met or has failed, and the line of English that says by what."""

    is_met: bool
    sentence: str


class _Step(NamedTuple):
    """That somebody has joined a club, has left it or stays there."""

    day: date
    kind: ClaimKind
    club: ClubRef
    words: str


def decided(case: Case, destination: Destination) -> Decided | None:
    """What another player has since done to the condition of the newest report; None while that is open.

    What he did before it decides nothing: the writer knew of the new contract, and still thought that he might go.
    """
    said = destination.last.entry.claim.condition
    if said is None or said.person is None or said.kind not in STEP_KINDS:
        return None
    key = _key(said.person, case, destination)
    if key in ("", case.key):
        return None
    untold = Case(case.world, said.person, key, case.window, case.day, (), ())  # a list may have him all the same
    other = CaseMaker(case.world).case(key, case.window, case.day) or untold
    names = Names(case.world.register)
    home, to = with_id(said.from_ or said.club, names) or other.current, with_id(said.to, names)
    event = _awaited(said, home, to, destination)
    for step in sorted(_steps(other, names), key=lambda step: step.day, reverse=True):
        happened = _has_joined(step, to or destination.club) if event.is_arrival else _has_left(step, home)
        if happened is not None and step.day >= destination.last.published:
            is_met = event.is_met(happened)
            state = "is met" if is_met else "has failed"
            return Decided(is_met, f"its condition {state}: {other.person.name} {step.words}")
    return None


def _key(person: PersonRef, case: Case, destination: Destination) -> str:
    """Without an id he is the only one of that name in the news of the destination; else nobody."""
    if person.id:
        return case.world.reports.key_of(person.id, case.day)
    near = case.world.reports.at_club(destination.key, case.moment)
    keys = {case.key_of(report) for report in near if f" {fold(person.name)} " in f" {fold(report.person.name)} "}
    return keys.pop() if len(keys) == 1 else ""


def _awaited(said: Condition, home: ClubRef | None, to: ClubRef | None, destination: Destination) -> Awaited:
    def key(club: ClubRef | None) -> str | None:
        return None if club is None else destination.key if same_club(club, destination.club) else club_key(club)

    sellers = {club_key(report.from_) for report in destination.reports if report.from_}
    return awaited(said, home=key(home), to=key(to), club=destination.key, sellers=sellers)


def _has_joined(step: _Step, club: ClubRef) -> bool | None:
    return None if step.kind is ClaimKind.EXIT else same_club(step.club, club)


def _has_left(step: _Step, home: ClubRef | None) -> bool | None:
    if home is None or same_club(step.club, home) is (step.kind is ClaimKind.MOVE):
        return None  # his arrival there, or another club's business
    return step.kind is not ClaimKind.STAY


def _steps(case: Case, names: Names) -> Iterator[_Step]:
    """What a person has done in the window: his known move, else what his rumours have as done."""
    if (move := case.settled) and move.to:
        words = f"joined {move.to.name}, by {move.said_by}"
        yield _Step(case.world.outcomes.known_at(move), ClaimKind.MOVE, move.to, words)
        return
    away = [(r.stage, r.published_at) for r in case.reports if r.kind is not ClaimKind.STAY]
    for (kind, _, window), story in Listener(names).stories(case.reports).items():
        if window != case.window:
            continue
        told = next((report for report in story.reports if report.stage is story.stage), story.reports[-1])
        is_stay = kind is ClaimKind.STAY
        holds = stay_holds(story.stage, told.published_at, away) if is_stay else story.stage is Stage.DONE
        if holds and (club := with_id(told.entry.claim.goal, names)):
            yield _Step(told.published, kind, club, f"is reported to {_DONE[kind]} {club.name}")

"""From a ledger and a store to a world: reports, outcomes, windows, and the moves that clubs announced themselves."""

from collections.abc import Iterable, Iterator

from mercato.forecasting.cases import World
from mercato.forecasting.moves import Move, MoveKind
from mercato.forecasting.outcomes import OutcomeBook
from mercato.forecasting.reports import KnownBy, Report, reports_from
from mercato.forecasting.versions import History
from mercato.ledger import StoredClaim
from mercato.model import Claim, ClaimKind, Deal, Stage
from mercato.model.folding import fold
from mercato.register import Register
from mercato.rumours.names import Names, is_published_by
from mercato.rumours.paths import sourced
from mercato.rumours.verdicts import Judged

_KINDS = {
    Deal.LOAN: MoveKind.LOAN,
    Deal.LOAN_OPTION: MoveKind.LOAN,
    Deal.LOAN_OBLIGATION: MoveKind.LOAN,
    Deal.FREE: MoveKind.FREE,
}


def build_world(
    claims: Iterable[StoredClaim],
    moves: Iterable[Move],
    register: Register,
    known_by: KnownBy,
    judged: Judged,
    history: History,
) -> World:
    """Everything that forecasts look things up in; clubs' own announcements among the outcomes.

    `claims` are of all versions of the articles, `history` has their texts; `judged` are the verdicts on who is who.
    """
    names = Names(register)
    calendar = register.calendar
    countries = {club.id: club.country for club in register.clubs.values() if club.country}
    outcomes = OutcomeBook(calendar, countries, register)
    reports = reports_from(claims, names, judged, known_by, history)
    outcomes.add([*moves, *announcements(reports.as_first_known(), names)])
    return World(register, calendar, reports, outcomes)


def announcements(reports: Iterable[Report], names: Names) -> list[Move]:
    """The arrivals and new contracts that a club announced on its own site, each once, on the day it did.

    It must be the club's own word, as in the rumours: a paper's "done" is a rumour like any other, also where the
    club passes it on. The window is that of the rumour: the one that is named, here or of the same deal just before,
    or the one that has only just closed.
    """
    found: dict[tuple[str, str, str], Move] = {}
    for report in sorted(reports, key=lambda report: report.entry.source.seen_at):
        for move in _announced(report, names):
            key = (move.person.id or fold(move.person.name), fold(move.to.name) if move.to else "", move.window or "")
            found.setdefault(key, move)
    return list(found.values())


def _announced(report: Report, names: Names) -> Iterator[Move]:
    claim, window = report.entry.claim, report.filed_under
    club = claim.to if claim.kind is ClaimKind.MOVE else claim.club if claim.kind is ClaimKind.STAY else None
    if club is None or claim.stage is not Stage.DONE or report.entry.when.earliest is None:
        return
    word = sourced([report.entry], names)
    if word.cites or not is_published_by(report.entry.club, word.own, word.own_name, names):
        return
    year = int(window[:4]) - window.endswith("winter")
    yield Move(
        person=claim.person,
        from_=claim.from_ if claim.kind is ClaimKind.MOVE else club,
        to=club,
        kind=_kind(claim),
        season=f"{year}/{(year + 1) % 100:02}",
        window=window,
        # An outcome is known from its day on, and an edit no sooner than it was seen.
        day=report.day if report.entry.source.is_edit else report.published,
        said_by=report.outlet.name,
    )


def _kind(claim: Claim) -> MoveKind:
    if claim.kind is ClaimKind.STAY:
        return MoveKind.RENEWAL
    return _KINDS.get(claim.deal, MoveKind.PERMANENT) if claim.deal else MoveKind.PERMANENT

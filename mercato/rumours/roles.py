"""The reports of a rumour as they are kept and shown, each with its role among the others."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from mercato.model import ENDS, Claim
from mercato.model.reports import Newness, Report, ReportRole
from mercato.rumours.news import certainty_of
from mercato.rumours.paths import Sourced, origin_of, path_of


def reports_of(
    reports: Sequence[Sourced],
    news: Mapping[str, tuple[Newness, ...]],
    facts: Mapping[str, frozenset[str]],
    asides: Mapping[str, Sequence[Claim]],
) -> tuple[Report, ...]:
    """Those of one rumour in their order; `news`, `facts` and `asides` on the person are by the id of the document."""
    by_document = {r.document_id: r for r in reports}
    spoken: set[str] = set()
    found = []
    for report in reports:
        new = news[report.document_id]
        newest = max(report.entries, key=lambda entry: entry.source.seen_at)
        head = replace(report.entries[0].source, seen_at=newest.source.seen_at)
        rests_on = report.copy.of if report.copy else (report.keys[-2] if report.cites else None)
        found.append(
            Report(
                document_id=head.id,
                outlet=report.own_name,
                published=head.published,
                seen_at=head.seen_at,
                known_at=report.when.known_at(head.seen_at),
                role=_role(report, new, spoken),
                origin=origin_of(report, by_document),
                path=path_of(report, by_document),
                claims=tuple(e.claim.id for e in report.entries),
                new=new,
                stage=report.stage,
                certainty=certainty_of(report),
                language=head.language,
                title=head.title,
                address=head.address,
                echo_of=report.copy.of if report.copy else None,
                echo_score=report.copy.score if report.copy else None,
                order_certain=report.copy.order_certain if report.copy else True,
                rests_on=rests_on,
                voices=report.voices,
                facts=tuple(sorted(facts[head.id])),
                first_text=newest.since.first_text if newest.since else None,
                added=report.entries[0].added,
                announces=report.announces,
                names_time=any(entry.claim.when for entry in report.entries),
                until_year=_until_year([*(entry.claim for entry in report.entries), *asides.get(head.id, ())]),
            )
        )
        if report.copy is None and not report.gathered:
            spoken.update(report.keys)
    return tuple(found)


def _until_year(claims: Sequence[Claim]) -> str:
    return max((end[:4] for claim in claims for end in (claim.until, claim.terms.contract_until) if end), default="")


def _role(report: Sourced, new: Sequence[Newness], spoken: set[str]) -> ReportRole:
    """The place of a report; `spoken` are the sources heard before it, in person or through others."""
    if report.denies:
        return ReportRole.DENIAL
    if report.copy is not None:
        return ReportRole.ECHO
    if report.cites or report.gathered:
        return ReportRole.RELAY
    if report.own in spoken:
        fresh = Newness.NEW_FACT in new or Newness.NEW_STAGE in new
        told_again = ReportRole.CONFIRMATION if Newness.NEW_ORIGIN in new else ReportRole.REPETITION
        return ReportRole.UPDATE if fresh else told_again
    if not spoken:
        return ReportRole.ORIGIN
    return ReportRole.UPDATE if report.stage in ENDS and Newness.NEW_STAGE in new else ReportRole.CONFIRMATION

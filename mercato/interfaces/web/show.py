"""What templates need: hostile text made harmless, words marked in their paragraphs, paths as trees, pictures."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import cache
from itertools import groupby, pairwise
from typing import Any
from urllib.parse import quote, urlencode, urlsplit

from markupsafe import Markup

from mercato.interfaces.wording.claims import event, in_english
from mercato.interfaces.wording.harmless import safe
from mercato.interfaces.wording.rumours import when
from mercato.model import (
    LADDER,
    BlockKind,
    Certainty,
    Claim,
    ClaimKind,
    ClubRef,
    Condition,
    Document,
    Moment,
    PersonRef,
    Precision,
    Stage,
    rung,
)
from mercato.model.reports import OriginNode, Report
from mercato.model.rumours import ConditionLink, Rumour, RumourStatus

MOST_REPORTS = 40
"""Reports of a rumour whose words stand on one page."""
_LONGEST_BLOCK = 1_500
_AROUND = 300


def finalize(value: object) -> object:
    """Every value that a template writes: control and direction characters become visible escapes."""
    if value is None:
        return ""
    return value if isinstance(value, Markup | int | float) else safe(str(value))


def original(address: str | None) -> str | None:
    """An address that may be linked to: of the web, with a host and nothing odd in it."""
    if not address or safe(address) != address or any(c.isspace() for c in address):
        return None
    try:
        parts = urlsplit(address)
    except ValueError:
        return None
    return address if parts.scheme in ("http", "https") and parts.hostname else None


def clock(at: datetime | Moment | None) -> Markup:
    """A moment for a page, in UTC; the reader's browser may write it in the reader's own zone beside it."""
    if isinstance(at, Moment):
        if at.precision not in (Precision.SECOND, Precision.MINUTE):
            return Markup(safe(str(at)))  # a date in digits
        at = at.at
    if at is None:
        return Markup("")
    at = at.astimezone(UTC)
    return Markup('<time datetime="{}">{} UTC</time>').format(f"{at:%Y-%m-%dT%H:%M:%SZ}", f"{at:%Y-%m-%d %H:%M}")


def published(report: Report) -> str:
    """When a report came out, as `clock` writes it; else when it was seen."""
    return clock(report.published) if report.published else when(report)


_OF_ONE_CLUB = {
    ClaimKind.EXIT: "leaves", ClaimKind.STAY: "stays with", ClaimKind.CONTRACT: "contract with",
    ClaimKind.PRICE: "price at", ClaimKind.SPELL: "at",
}  # fmt: skip


def claimed(claim: Claim) -> str:
    """A claim in a few words."""
    named = {"from": claim.from_, "to": claim.to, "club": claim.club}
    return claim_words({"kind": claim.kind, **{role: club.name if club else None for role, club in named.items()}})


def event_of(said: ConditionLink) -> str:
    """What a rumour hangs on, in English; empty where only its words are known."""
    if said.kind is None or said.person_name is None:
        return ""
    to, club = (ClubRef(name) if name else None for name in (said.to_name, said.club_name))
    person = PersonRef(said.person_name)
    return event(Condition(said.text, kind=said.kind, person=person, to=to, club=club, negated=said.negated))


def claim_words(claim: Mapping[str, Any]) -> str:
    """A claim's record in a few words: "Juventus → AC Milan", "stays with Napoli"."""
    kind = ClaimKind(claim["kind"])
    if kind is ClaimKind.MOVE:
        return f"{claim['from'] or ''} → {claim['to'] or ''}".strip()
    club, words = claim["club"] or claim["from"] or claim["to"], _OF_ONE_CLUB[kind]
    return f"{words} {club}" if club else words.split()[0]


_HEAD = frozenset({"kind", "person", "role", "from", "to", "club", "confidence"})
"""Fields that stand in a claim's first line."""


def terms(claim: Claim | Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """What a claim says beyond who and where: each term in English, with the words of the text."""
    found = in_english(claim) if isinstance(claim, Claim) else claim["in_english"]
    return [
        term for term in found
        if term["field"] not in _HEAD and (term["words"] or (term["field"], term["value"]) != _PLAIN)
    ]  # fmt: skip


_PLAIN = ("certainty", Certainty.REPORTED.value)
"""Says nothing where no word of the text stands for it: most claims are reported."""


def day_words(report: Report) -> str:
    """The day of a report in words, no finer than it is known: "Tuesday 10 June 2025", "June 2025"."""
    if report.published is None:
        return f"Seen on {report.known_at:%A} {report.known_at.day} {report.known_at:%B %Y}"
    at = report.published.at
    match report.published.precision:
        case Precision.YEAR | Precision.UNKNOWN:
            return f"{at:%Y}"
        case Precision.MONTH:
            return f"{at:%B %Y}"
        case _:
            return f"{at:%A} {at.day} {at:%B %Y}"


def by_day(cards: Iterable[Mapping[str, Any]]) -> list[tuple[str, list[Mapping[str, Any]]]]:
    """Cards under the day of their latest news, in the order they come in."""
    return [(day, list(group)) for day, group in groupby(cards, key=lambda card: day_words(card["rumour"].last_news))]


def news(rumour: Rumour) -> str:
    """What the latest news of a rumour brought: "first report", "new stage, new origin"."""
    latest = rumour.last_news
    if latest is rumour.reports[0]:
        return "first report"
    return ", ".join(item.value for item in latest.new if item.is_news) or "nothing new"


def season(window: str) -> str:
    """A window's label as people say it: "summer 2025". A month or a day stays as it is."""
    year, _, part = window.partition("-")
    return f"{part} {year}" if part.isalpha() else window


_STANDS = {RumourStatus.ELSEWHERE: "went elsewhere", RumourStatus.DONE: "happened"}


def stands(status: RumourStatus) -> str:
    """A status in words that can stand beside a stage, and are not read as part of it."""
    return _STANDS.get(status, status.value)


def percent(value: float) -> str:
    """A probability in words that don't pretend: never 0 % or 100 %."""
    return "under 1%" if value < 0.005 else "over 99%" if value > 0.995 else f"{value:.0%}"


def tint(stage: Stage | None) -> str:
    """The class that gives a stage its colour."""
    return f"s-{stage.value}" if stage else "s-none"


@cache
def steps(stage: Stage | None, named: bool = False) -> Markup:
    """The ladder of stages up to one; an end stands on no step. The same few are drawn again and again."""
    reached = rung(stage)
    drawn = Markup().join(
        Markup('<li{}{} title="{}"><span>{}</span></li>').format(
            Markup(' class="on"') if place <= reached else "",
            Markup(' aria-current="step"') if place == reached else "", step.value, step.value,
        )
        for place, step in enumerate(LADDER)
    )  # fmt: skip
    shape = "ladder named" if named else "ladder"
    said = stage.value if stage else "none"
    return Markup('<ol class="{} {}" aria-label="Stage: {}">{}</ol>').format(shape, tint(stage), said, drawn)


def address(kind: str, key: str, carried: Mapping[str, str] | None = None) -> str:
    """The address of a page of ours, with what is carried from page to page."""
    # A lone surrogate can't be in an address; the page it would lead to can't be asked for either.
    path = f"/{kind}/{quote(key.encode('utf-8', 'replace'), safe='')}"
    return f"{path}?{urlencode(carried)}" if carried else path


def at_report(rumour: Rumour, document_id: str, carried: Mapping[str, str]) -> str:
    """The address at which the words of one of a rumour's reports stand."""
    asked = {**carried, "report": document_id} if len(rumour.reports) > MOST_REPORTS else carried
    return f"{address('rumour', rumour.id, asked)}#d-{document_id}"


@dataclass(frozen=True, slots=True)
class Piece:
    """A run of text; `label` says which part of a claim it speaks for, empty where for none."""

    text: str
    label: str = ""


@dataclass(frozen=True, slots=True)
class Passage:
    """A paragraph with its words marked."""

    kind: str
    pieces: tuple[Piece, ...]


def passages(document: Document, claims: Iterable[Claim], *, whole: bool = False) -> list[Passage]:
    """The blocks that the claims' words stand in, marked; with `whole` all blocks."""
    spans = sorted({(e.span.start, e.span.end, e.role.value) for claim in claims for e in claim.evidence})
    found = []
    for block in document.blocks:
        inside = [s for s in spans if s[0] < block.end and s[1] > block.start]
        if inside or (whole and block.kind is not BlockKind.BOILERPLATE):
            found.append(Passage(block.kind.value, _pieces(document.text, block.start, block.end, inside, whole)))
    return found


def _pieces(text: str, start: int, end: int, spans: list[tuple[int, int, str]], whole: bool) -> tuple[Piece, ...]:
    before = after = ""
    if not whole and end - start > _LONGEST_BLOCK:
        first, last = max(start, spans[0][0] - _AROUND), min(end, max(s[1] for s in spans) + _AROUND)
        before, after = "… " if first > start else "", " …" if last < end else ""
        start, end = first, last
    edges = sorted({start, end, *(min(max(at, start), end) for span in spans for at in span[:2])})
    pieces = [Piece(before)] if before else []
    for one, other in pairwise(edges):
        labels = dict.fromkeys(label.replace("_", " ") for s, e, label in spans if s <= one and other <= e)
        pieces.append(Piece(text[one:other], ", ".join(labels)))
    return tuple([*pieces, Piece(after)] if after else pieces)


@dataclass
class Node:
    """A source in the path of a story; `report` is its own document here, `unseen` what is known without one."""

    name: str
    report: Report | None = None
    unseen: OriginNode | None = None
    children: list[Node] = field(default_factory=list)


def path_nodes(rumour: Rumour) -> list[Node]:
    """Who rests on whom, as trees: origins at the top."""
    seen = {node.name: node for node in rumour.origins}
    nodes: dict[tuple[str, ...], Node] = {}
    roots: list[Node] = []
    for report in rumour.reports:
        for depth in range(1, len(report.path) + 1):
            path = report.path[:depth]
            if path not in nodes:
                nodes[path] = Node(path[-1], unseen=seen.get(path[-1]))
                (nodes[path[:-1]].children if depth > 1 else roots).append(nodes[path])
        own = nodes[report.path]
        if own.report is None:
            own.report = report
        else:
            own.children.append(Node(report.outlet, report))
    return roots

"""Origin and path: which source each report rests on, and which sources rest on no other."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import islice

from mercato.model import LADDER, Certainty, Claim, Link, LinkKind, Stage
from mercato.model.reports import Lead, OriginNode, Report, TimeRange
from mercato.register.titles import title_words
from mercato.rumours.entries import Entry
from mercato.rumours.names import PLAIN, Names, block_of, is_published_by
from mercato.rumours.spellings import Spellings, are_two

RETOLD_WITHIN = timedelta(days=2)
"""For so long who cites a source retells its last word; after that the source has presumably spoken again."""
_BEFORE_CITED = timedelta(days=1)
"""A paper's story is passed on the same day or the next; longer than that nobody calls it news."""
UNDOING = (Stage.WITHDRAWN, Stage.DENIED)
"""The stages that take a signing back."""
_MOST_RELAYS = 20
_MOST_COMPARED = 400  # names of sources, each with each


@dataclass(frozen=True, slots=True)
class Copy:
    """The earlier document that a text is made from, how alike they are, and whether their order is sure."""

    of: str
    score: float
    order_certain: bool


@dataclass(frozen=True, slots=True)
class Sourced:
    """One document's part in a rumour, with the sources it names: keys and names, origin first, itself last."""

    entries: tuple[Entry, ...]
    own: str
    own_name: str
    keys: tuple[str, ...]
    names: tuple[str, ...]
    copy: Copy | None = None
    gathered: bool = False
    """Whether it is at second hand and names no outlet: it adds no origin to those that are known.

    So is an aggregator's, one "according to reports", and one that quotes whom another has just quoted.
    """
    official: bool = False
    """Whether one of the clubs that it is about has published it."""

    @property
    def document_id(self) -> str:
        """The document."""
        return self.entries[0].source.id

    @property
    def origin(self) -> str:
        """The key of the source that it rests on, its own where it names none."""
        return self.keys[0]

    @property
    def cites(self) -> bool:
        """Whether it passes on what another said."""
        return len(self.keys) > 1

    @property
    def when(self) -> TimeRange:
        """Between which instants it was published."""
        return self.entries[0].when

    @property
    def stage(self) -> Stage | None:
        """The last stage that it gives."""
        return next((entry.claim.stage for entry in reversed(self.entries) if entry.claim.stage), None)

    @property
    def denies(self) -> bool:
        """Whether it says that it is not so."""
        return any(e.claim.stage is Stage.DENIED or e.claim.certainty is Certainty.DENIED for e in self.entries)

    @property
    def voices(self) -> tuple[str, ...]:
        """Who is quoted in person."""
        return tuple(dict.fromkeys(name for entry in self.entries for name in entry.claim.attribution.voices))

    @property
    def is_clubs_word(self) -> bool:
        """Whether a club of the deal has published it, or is quoted for it."""
        clubs = (club for e in self.entries for club in (e.claim.to, e.claim.from_, e.claim.club) if club)
        return self.official or any(club.name in self.voices for club in clubs)

    @property
    def announces(self) -> bool:
        """Whether it is a club's word that the step is done."""
        return self.stage is Stage.DONE and self.is_clubs_word


def traced(
    documents: Iterable[Sequence[Entry]], likeness: Mapping[tuple[str, str], float], names: Names
) -> list[Sourced]:
    """For each document's entries, in their order, a report with whom it rests on; `likeness` as for `with_copies`."""
    reports = with_houses([sourced(entries, names) for entries in documents], names)
    return with_announcements(with_voices(with_relays(with_copies(reports, likeness))))


def sourced(entries: Sequence[Entry], names: Names) -> Sourced:
    """The sources of one document's entries on one rumour; the fullest chain that it tells is taken."""
    head = entries[0].source
    own, own_name = names.publisher(head.outlet, head.address)
    chains = [_chain(entry.claim, names) for entry in entries]
    chain = [(key, name) for key, name in max(chains, key=len) if key != own]
    keys = (*(key for key, _ in chain), own)
    official = not chain and any(is_published_by(club, own, own_name, names) for club in entries[0].clubs)
    gathered = not chain and not official and (names.only_gathers(own) or all(map(_is_hearsay, entries)))
    called = (*(name for _, name in chain), own_name)
    return Sourced(tuple(entries), own, own_name, keys, called, gathered=gathered, official=official)


def _is_hearsay(entry: Entry) -> bool:
    return {link.kind for link in entry.claim.attribution.chain} == {LinkKind.PRESS}


def _chain(claim: Claim, names: Names) -> list[tuple[str, str]]:
    """The outlets and journalists that a claim is credited to, each source once, a journalist as part of his outlet."""
    found: dict[str, str] = {}
    for link in claim.attribution.chain:
        if link.kind in (LinkKind.OUTLET, LinkKind.JOURNALIST):
            key = names.link_key(link)
            found.setdefault(key, names.source_name(key, link.name))
    for key in list(found):
        houses = [house for house in names.writes_for(key) if house in found]
        if houses:
            # "Matteo Moretto of Relevo" is one source: the outlet, in the place where the first of the two stood.
            found = {(houses[0] if k in (key, houses[0]) else k): v for k, v in found.items() if k != key} or found
    return list(found.items())


def with_houses(reports: Sequence[Sourced], names: Names) -> list[Sourced]:
    """A journalist and his outlet, the papers of a newsroom, two spellings: under the key of the first to be heard."""
    heard = dict.fromkeys(key for report in reports for key in report.keys)
    publishers = dict.fromkeys(report.own for report in reports)
    titles = {key: title_words(key.removeprefix(PLAIN)) for key in islice((*publishers, *heard), _MOST_COMPARED)}
    staff = dict(pair for report in reversed(reports) for pair in _staff(report, names))
    spelt = Spellings(names.register, heard).first
    first: dict[str, str] = {}
    one: dict[str, str] = {}
    for key in heard:
        meant = key if key in publishers else _in_full(key, titles, names)
        # A reprint has its author under another outlet: the register knows better.
        houses = (
            *(names.houses_of(meant) if names.writes_for(meant) else ()),
            *names.houses_of(staff.get(meant, meant)),
        )
        one[key] = first.setdefault(next((house for house in map(spelt, houses) if house in heard), spelt(meant)), key)
    return list(reports) if len(first) == len(one) else [_under(report, one) for report in reports]


def _under(report: Sourced, keys: Mapping[str, str]) -> Sourced:
    """A report with other keys for its sources. Who cites his own house has it from nobody else."""
    own = keys[report.own]
    cited = [(keys[key], name) for key, name in zip(report.keys[:-1], report.names, strict=False) if keys[key] != own]
    return replace(
        report, own=own, keys=(*(key for key, _ in cited), own), names=(*(n for _, n in cited), report.own_name)
    )


def _in_full(cited: str, titles: Mapping[str, tuple[str, ...]], names: Names) -> str:
    """ "Evening News" beside "Edinburgh Evening News": an unknown name is the first alike, or the only longer one.

    A club that is cited is not the site of its fans, nor "TNT Sports (Mexico)" the one at home.
    """
    name, words = cited.removeprefix(PLAIN), titles.get(cited)
    if not words or name == cited or "(" in name or name in names.register.club_names:
        return cited
    alike = [one for one, title in titles.items() if title == words and not are_two(cited, one)]
    longer = [one for one, title in titles.items() if set(words) < set(title)]
    return longer[0] if len(longer) == len(alike) == 1 else alike[0]


def author_of(entry: Entry, names: Names) -> str:
    """The key of the journalist in its byline; empty where it has none."""
    return names.link_key(Link(LinkKind.JOURNALIST, entry.source.author)) if entry.source.author else ""


def _staff(report: Sourced, names: Names) -> Iterator[tuple[str, str]]:
    """Journalists with their outlets, as a report has them: its author, and "Phil Hay (The Athletic)"."""
    if author := author_of(report.entries[0], names):
        yield author, report.own
    for link in (link for entry in report.entries for link in entry.claim.attribution.chain):
        if link.employer:
            yield names.link_key(link), names.outlet_key(link.employer, None)


def with_copies(reports: Sequence[Sourced], likeness: Mapping[tuple[str, str], float]) -> list[Sourced]:
    """Each report with the earlier one that its text is made from, where there is one.

    `likeness` has the pairs of documents of which one is a copy; which is which, the order of time tells.
    """
    places = {report.document_id: place for place, report in enumerate(reports)}
    earlier: dict[int, list[tuple[int, float]]] = defaultdict(list)
    for documents, score in likeness.items():
        if all(document in places for document in documents):
            first, second = sorted(places[document] for document in documents)
            earlier[second].append((first, score))
    found: list[Sourced] = []
    for place, report in enumerate(reports):
        models = [(score, reports[at]) for at, score in sorted(earlier[place]) if _may_rest_on(report, reports[at])]
        score, model = max(models, key=lambda pair: pair[0], default=(0.0, None))
        if model is None or score <= 0:
            found.append(report)
            continue
        certain = not model.when.overlaps(report.when)
        found.append(replace(report, copy=Copy(model.document_id, score, certain)))
    return found


def with_relays(reports: Sequence[Sourced]) -> list[Sourced]:
    """Each report with the sources behind the one that it names, where that one's own report passes the story on."""
    by_document = {report.document_id: report for report in reports}
    by_source: dict[str, list[Sourced]] = {}
    for report in reports:
        by_source.setdefault(report.own, []).append(report)
    found = []
    for report in reports:
        line = list(zip(report.keys, report.names, strict=True))
        while report.cites and (retold := _retold(report, by_source.get(line[0][0], ()))):
            named = {key for key, _ in line[:-1]}
            behind = [(key, name) for key, name in _line(retold, by_document) if key not in named]
            if not behind:
                break
            line[:0] = behind
        found.append(replace(report, keys=tuple(key for key, _ in line), names=tuple(name for _, name in line)))
    return found


def with_voices(reports: Sequence[Sourced]) -> list[Sourced]:
    """Who quotes the same person for the same step as another outlet just has is no origin: one press conference."""
    first: dict[tuple[str, Stage | None], Sourced] = {}
    found = []
    for report in reports:
        words = [(block_of(voice), report.stage) for voice in report.voices]
        recent = [first[one] for one in words if one in first]
        recent = [one for one in recent if report.when.latest - one.when.latest <= RETOLD_WITHIN]
        if not recent:
            first |= dict.fromkeys(words, report)
        found.append(_at_second_hand(report) if any(one.origin != report.own for one in recent) else report)
    return found


def with_announcements(reports: Sequence[Sourced]) -> list[Sourced]:
    """Who tells of a signing is no origin if a club has announced it, before or meanwhile, and not taken it back.

    Nor is who still has it as coming just after that. Weeks later such talk is of a further deal.
    """
    words = [report for report in reports if report.announces]
    found: list[Sourced] = []
    standing: Sourced | None = None
    for report in reports:
        beside = (one for one in words if one.official or not report.announces)
        is_known = standing is not None or any(one.when.overlaps(report.when) for one in beside)
        is_late = report.stage in LADDER and standing is not None and _is_just_after(report, standing)
        found.append(_at_second_hand(report) if is_late or (report.stage is Stage.DONE and is_known) else report)
        if report.announces or report.stage in UNDOING:
            standing = report if report.announces else None
    return found


def _is_just_after(report: Sourced, word: Sourced) -> bool:
    is_later = report.when.earliest is not None and word.when.latest < report.when.earliest
    return is_later and report.when.latest - word.when.latest <= RETOLD_WITHIN


def _at_second_hand(report: Sourced) -> Sourced:
    return report if report.cites or report.official else replace(report, gathered=True)


def _retold(report: Sourced, cited: Sequence[Sourced]) -> Sourced | None:
    """Of a cited source's reports the last before this one. Another stage, told days later, is from one not seen."""
    before = (one for one in cited if one.when.latest <= report.when.latest or one.when.overlaps(report.when))
    last = next(reversed([one for one in before if one is not report and not one.denies]), None)
    if last is None or (last.stage is not report.stage and report.when.latest - last.when.latest > RETOLD_WITHIN):
        return None
    return last


def with_stand_in(reports: Sequence[Sourced]) -> list[Sourced]:
    """Where it is told at second hand only, the first stands for the origin: somebody has said it."""
    if all(report.gathered or report.copy or report.denies for report in reports):
        first = next((report for report in reports if not report.denies), None)
        return [replace(report, gathered=False) if report is first else report for report in reports]
    return list(reports)


def _may_rest_on(report: Sourced, model: Sourced) -> bool:
    """Whether a likeness counts. Across languages it is no proof against a text that credits a source of its own.

    An outlet that tells the next step with the background of its last article copies nobody.
    """
    if report.own == model.own and report.stage is not model.stage:
        return False
    same_language = report.entries[0].source.language == model.entries[0].source.language
    return same_language or not report.cites or report.origin in model.keys


def path_of(report: Sourced, by_document: Mapping[str, Sourced]) -> tuple[str, ...]:
    """Names from the origin to the report; a copy goes through the text that it copies.

    Of a path of absurd length the origin and the last links are kept: it is drawn as a tree, level by level.
    """
    origin, *relays = (name for _, name in _line(report, by_document))
    return origin, *relays[-_MOST_RELAYS:]


def _line(report: Sourced, by_document: Mapping[str, Sourced]) -> list[tuple[str, str]]:
    if report.copy is None:
        return list(zip(report.keys, report.names, strict=True))
    return [*_line(by_document[report.copy.of], by_document), (report.own, report.own_name)]


def origin_of(report: Sourced, by_document: Mapping[str, Sourced]) -> str:
    """The key of the source that a report rests on in the end; a copy rests on what its model rests on."""
    return report.origin if report.copy is None else origin_of(by_document[report.copy.of], by_document)


def origin_nodes(reports: Sequence[Sourced]) -> tuple[OriginNode, ...]:
    """All sources of a rumour in the order of time: those with a document here, and those seen through others only."""
    by_document = {report.document_id: report for report in reports}
    nodes: dict[str, OriginNode] = {}
    for report in reports:
        independent = not report.denies
        root = origin_of(report, by_document)
        for place, (key, name) in enumerate(zip(report.keys[:-1], report.names, strict=False)):
            _cite(nodes, key, name, report, independent and place == 0 and key == root)
        spoke = report.copy is None and not report.cites and not report.gathered
        _publish(nodes, report, independent and spoke)
    return tuple(sorted(nodes.values(), key=lambda n: (n.when.latest, n.key)))


def _cite(nodes: dict[str, OriginNode], key: str, name: str, report: Sourced, independent: bool) -> None:
    """A source that a report names: one more document it is seen through, and a bound for its time."""
    node = nodes.get(key)
    start = report.when.earliest - _BEFORE_CITED if report.when.earliest else None
    when = TimeRange(start, report.when.latest)
    if node is None:
        nodes[key] = OriginNode(key, name, when, None, (report.document_id,), independent)
        return
    # A source that was seen denying, or passing on, has reported it only now.
    if (node.report is None and when.latest < node.when.latest) or (independent and not node.independent):
        node = replace(node, when=when)
    seen = node.seen_through if report.document_id in node.seen_through else (*node.seen_through, report.document_id)
    nodes[key] = replace(node, seen_through=seen, independent=node.independent or independent)


def _publish(nodes: dict[str, OriginNode], report: Sourced, independent: bool) -> None:
    """A source by its own document; one that was cited before is now known from itself, if it can have been that."""
    node = nodes.get(report.own)
    if node is None:
        if independent:
            nodes[report.own] = OriginNode(report.own, report.own_name, report.when, report.document_id, (), True)
        return
    earlier = report.when.earliest is None or report.when.earliest <= node.when.latest
    if node.report is None and independent and (earlier or not node.independent):
        node = replace(node, report=report.document_id, when=report.when)
    nodes[report.own] = replace(node, independent=node.independent or independent)


def first_nodes(nodes: Sequence[OriginNode]) -> list[OriginNode]:
    """Of sources in the order of time the earliest independent one, and those that may have been as early."""
    told = [node for node in nodes if node.independent]
    return [node for node in told if node.when.overlaps(told[0].when)]


def lead_of(nodes: Sequence[OriginNode], earliest: Report) -> Lead:
    """Who was first among the independent sources, and by how much at the least and at the most.

    Where the `earliest` report, a denial or one at second hand, is surely older, somebody unknown was before them all.
    """
    told = sorted((node for node in nodes if node.independent), key=lambda n: (n.when.latest, n.key))
    if not told:
        return Lead(())
    first, tied = told[0], first_nodes(told)
    rest = [node for node in told if node not in tied]
    names = tuple(node.name for node in tied)
    is_older = earliest.when.latest < first.when.latest and not earliest.when.overlaps(first.when)
    forerunner = earliest.outlet if is_older and earliest.outlet not in names else None
    if not rest:
        return Lead(names, forerunner=forerunner)
    after = rest[0]
    gap = (after.when.earliest - first.when.latest).total_seconds() if after.when.earliest else 0.0
    widest = (after.when.latest - first.when.earliest).total_seconds() if first.when.earliest else None
    return Lead(names, after.name, max(0, int(gap)), None if widest is None else int(widest), forerunner)

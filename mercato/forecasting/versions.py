"""All that articles have ever said, each thing once and dated as in the rumours: what was said stays said."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import UTC, date, datetime
from typing import NamedTuple

from mercato.ledger import DocumentHead, StoredClaim
from mercato.model import Claim
from mercato.model.folding import fold
from mercato.rumours.edits import Since, Texts, Version, dated, may_be_hindsight
from mercato.rumours.entries import Entry, EntryMaker, published
from mercato.rumours.slips import is_meant

History = Callable[[str], Texts]
"""The texts of an article by its key, the newest first."""


class Dated(NamedTuple):
    """A claim with the `head` and `since` that rumours give it; its age counts from `at`."""

    stored: StoredClaim
    head: DocumentHead
    since: Since | None
    at: datetime


def first_told(claims: Iterable[StoredClaim], history: History) -> list[Dated]:
    """The claims in their order, without those that an earlier text of the same article had."""
    claims = list(claims)
    edited = {stored.source.key for stored in claims if stored.source.is_edit}
    articles: dict[str, dict[str, dict[int, StoredClaim]]] = defaultdict(lambda: defaultdict(dict))
    found: dict[int, Dated] = {}
    for place, stored in enumerate(claims):
        if stored.source.key in edited:
            person = stored.claim.person
            articles[stored.source.key][person.id or fold(person.name)][place] = stored
        else:
            found[place] = Dated(stored, stored.source, None, out_by(stored.source))
    for key, people in articles.items():
        texts = history(key)
        for his in people.values():
            found.update(_first_on_a_person(his, texts))
    return [found[place] for place in sorted(found)]


def corrections(claims: Sequence[StoredClaim], maker: EntryMaker) -> dict[str, Entry]:
    """By the id of a claim with a misspelt name, what the first text without that name has in its place."""
    edited = {stored.source.key for stored in claims if stored.source.is_edit}
    articles: dict[str, dict[tuple[datetime, int], list[StoredClaim]]] = defaultdict(lambda: defaultdict(list))
    for stored in claims:
        if stored.source.key in edited and stored.claim.to:
            articles[stored.source.key][stored.source.seen_at, stored.source.version].append(stored)
    found: dict[str, Entry] = {}
    for texts in articles.values():
        standing: dict[object, list[StoredClaim]] = defaultdict(list)
        for _, text in sorted(texts.items()):
            for stored in text:
                standing[stored.claim.person, stored.claim.to].append(stored)
            gone = [standing.pop(story) for story, told in [*standing.items()] if told[-1].source != text[0].source]
            entries = [maker.entry(0, one.claim, one.source) for one in text] if gone else []
            for told in gone:
                old = maker.entry(0, told[-1].claim, told[-1].source)
                if right := next((new for new in entries if is_meant(old, new, maker.names.register)), None):
                    found |= {one.claim.id: right for one in told}
    return found


def out_by(source: DocumentHead) -> datetime:
    """By when a text was surely out. A changed article often keeps its date: then only its sight tells."""
    latest = published(source).latest
    return (max(latest, source.seen_at) if source.is_edit else latest).astimezone(UTC)


def _first_on_a_person(claims: dict[int, StoredClaim], texts: Texts) -> Iterator[tuple[int, Dated]]:
    """Of one article's claims, by their places. Each is held against the texts before its own: no later one tells."""
    places: dict[str, list[int]] = defaultdict(list)
    for place, stored in claims.items():
        places[stored.source.id].append(place)
    earlier: list[Version] = []
    told: dict[object, date | None] = {}
    for head, text in reversed(texts):
        last = Version(head, text, [claims[place].claim for place in places[head.id]])
        day = head.published.day if head.published else None
        for place, claim in zip(places[head.id], last.claims, strict=True):
            step = _step(claim)
            if step not in told or (day and told[step] not in (day, None) and _is_told_anew(claim, last, earlier[0])):
                source, since = dated(claim, last, earlier)
                at = out_by(head) if may_be_hindsight(claim, last, earlier) else published(source).latest
                yield place, Dated(claims[place], source, since, at.astimezone(UTC))
        told.update(dict.fromkeys(map(_step, last.claims), day))
        earlier.insert(0, last)


def _is_told_anew(claim: Claim, last: Version, before: Version) -> bool:
    """Whether another date is more than a touch: the next day's column, or a date put right."""
    return dated(claim, last, [before])[1].first_text is None


def _step(claim: Claim) -> object:
    return claim.kind, claim.to, claim.club, claim.stage, claim.fee and claim.fee.high

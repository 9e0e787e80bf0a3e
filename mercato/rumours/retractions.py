"""Reports that their outlets have edited away, or brought back. No rumour tells of that, so the ledger is asked."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import pairwise

from mercato.ledger.amending import amendments
from mercato.ledger.firsts import stands
from mercato.ledger.moments import stamp, unstamp
from mercato.ledger.queries import Where, chosen_reading, visible_documents
from mercato.model.amendments import HAND
from mercato.model.documents import ELLIPSIS_MARKS
from mercato.model.folding import fold
from mercato.rumours.book import RumourBook
from mercato.rumours.called_off import called_off
from mercato.rumours.change import Change
from mercato.rumours.edits import Version
from mercato.rumours.entries import Entry, EntryMaker
from mercato.rumours.filters import RumourFilter
from mercato.rumours.joining import join
from mercato.rumours.listed import ended_by_lists
from mercato.rumours.meant import other_names
from mercato.rumours.names import name_words
from mercato.rumours.put_back import edited_twice, reports_of
from mercato.rumours.reading import ClaimRow, marks, parts
from mercato.rumours.slips import is_meant

_GOES_ON = re.compile(r"(?<=[\w,]),? ?\w")
_STORY = "c.person_folded, c.kind, c.to_folded"

_Story = tuple[object, ...]
_Stories = dict[_Story, list[str]]
"""The ids of a text's claims by person, kind and destination, as it calls them."""
_Sighting = tuple[datetime, str, _Stories]


def all_changes(book: RumourBook, since: datetime, count: int | None = None) -> list[Change]:
    """News, retractions, comebacks and what was ended since a moment, the latest first; all of them, or so many."""
    found = book.latest_changes(since, count) if count else book.changes(since)
    since = found[-1].at if len(found) == count else since
    found += [*edited(book, since, RumourFilter()), *called_off(book, since), *ended_by_lists(book, since)]
    return sorted(found, key=lambda change: change.at, reverse=True)[:count]


def edited(book: RumourBook, since: datetime, asked: RumourFilter) -> list[Change]:
    """The retractions and comebacks since a moment that a filter lets through, to stand beside its news."""
    gone = those_on(book, asked.person, list(retractions(book, since)))
    # What has come back in a new text may be among the news already.
    back = (one for one in comebacks(book, since) if not (one.report.is_news and one.report.known_at >= one.at))
    return [
        *(one for one in gone if book.fits(one.rumour, replace(asked, person=None))),
        *(one for one in back if book.fits(one.rumour, asked)),
    ]


def those_on(book: RumourBook, person: str | None, changes: list[Change]) -> list[Change]:
    """The retractions on a person. The rumour of each is made of one text, and so lacks the names that others use."""
    if not person or not changes:
        return changes
    _, is_his = other_names(book, person)
    asked = RumourFilter(person=person)
    return [
        one for one in changes if book.fits(one.rumour, asked) or is_his(book.view.claim_alone(one.report.claims[0]))
    ]


def retractions(book: RumourBook, since: datetime) -> Iterator[Change]:
    """The reports that were edited away since a moment and not told again, article by article."""
    # The tables stay behind for good in a ledger that may only be read.
    is_stored = book.has_tables and (book.lags or not book.due().articles)
    edited = "SELECT article FROM rumour_dropped" if is_stored else "SELECT key FROM document WHERE version > 1"
    sql = f"SELECT DISTINCT key FROM sighting WHERE key IN ({edited}) AND seen_at >= ? ORDER BY key"
    maker = book.entry_maker()
    for (article,) in book.ledger.database.execute(sql, (stamp(since),)):
        yield from _lost_by(book, maker, str(article), since)


def _lost_by(book: RumourBook, maker: EntryMaker, article: str, since: datetime) -> Iterator[Change]:
    """What an article has lost since a moment and not told again, each report as its last text alone gives it."""
    later: _Stories = {}
    for (at, new, now), (_, old, before) in pairwise(_sightings(book, article)):
        if at < since:
            return
        later |= now
        if ids := {id_ for story in before.keys() - later.keys() for id_ in before[story]}:
            rows = [ClaimRow(e.number, e.claim, e.source) for e in _edited_away(book, maker, ids, old, new)]
            for rumour in join(rows, maker, lambda _: {}):
                yield Change(rumour, replace(rumour.reports[0], new=()), at)


def comebacks(book: RumourBook, since: datetime) -> Iterator[Change]:
    """The reports that had been edited away, were told again since a moment and still are, article by article."""
    maker = book.entry_maker()
    for article in sorted(_with_other_stories(book, (one.article for one in edited_twice(book, since)))):
        for at, text, ids in _regained_by(book, maker, article, since):
            for rumour, report in reports_of(book, text):
                if not ids.isdisjoint(report.claims):
                    yield Change(rumour, report, back_at=at)


def _with_other_stories(book: RumourBook, articles: Iterable[str]) -> Iterator[str]:
    """Those of some articles that have a story in one text and not in another: most edits only touch the words."""
    for part in parts(articles):
        where = Where([f"d.key IN ({marks(part)})"], [*part])
        chosen_reading(where, book.moment)
        sql = (
            f"SELECT DISTINCT d.key FROM document d JOIN claim c ON c.document_id = d.id{where.sql} "
            f"GROUP BY d.key, {_STORY} "
            "HAVING count(DISTINCT d.id) < (SELECT count(*) FROM document v WHERE v.key = d.key)"
        )
        yield from (str(article) for (article,) in book.ledger.database.execute(sql, where.parameters))


def _regained_by(
    book: RumourBook, maker: EntryMaker, article: str, since: datetime
) -> Iterator[tuple[datetime, str, set[str]]]:
    """When an article came to tell again what it had taken back, with the ids of its last text and of those claims."""
    if not (seen := _sightings(book, article)):
        return
    _, text, stories = seen[0]
    unbroken = set(stories)
    for place, ((at, _, _), (_, _, before)) in enumerate(pairwise(seen), 1):
        if at < since:
            return
        added, unbroken = unbroken - before.keys(), unbroken & before.keys()
        back = [story for story in added if _was_retracted(book, maker, story, seen[place:])]
        if back:
            yield at, text, {id_ for story in back for id_ in stories[story]}


def _was_retracted(book: RumourBook, maker: EntryMaker, story: _Story, seen: Sequence[_Sighting]) -> bool:
    """Whether the last of some texts that told a story was followed by its retraction."""
    for (_, new, _), (_, old, before) in pairwise(seen):
        if story in before:
            return bool(_edited_away(book, maker, set(before[story]), old, new))
    return False


def _edited_away(book: RumourBook, maker: EntryMaker, ids: set[str], old: str, new: str) -> list[Entry]:
    """Those of `_taken_back` that no amendment had ended."""
    lost = list(_taken_back(book, maker, ids, old, new))
    held = amendments(book.ledger.database, lost[0].source.key, book.moment) if lost else ()
    return [entry for entry in lost if not any(one.ends(entry.claim, entry.source.seen_at) for one in held)]


def _sightings(book: RumourBook, article: str) -> list[_Sighting]:
    """When an article came to have which text, and what that tells; the last first."""
    execute, where = book.ledger.database.execute, Where(["d.key = ?"], [article])
    visible_documents(where, book.moment)
    sql = f"SELECT s.seen_at, d.id FROM document d JOIN sighting s ON s.key = d.key AND s.document_id = d.id{where.sql}"
    rows = execute(f"{sql} AND {stands()} ORDER BY s.seen_at DESC, s.number DESC", where.parameters)
    seen = [(unstamp(str(at)), str(text)) for at, text in rows]
    stories: dict[object, _Stories] = {text: {} for _, text in seen}
    chosen_reading(where, book.moment)
    sql = f"SELECT d.id, c.id, {_STORY} FROM document d JOIN claim c ON c.document_id = d.id"
    for text, claim, *story in execute(sql + where.sql, where.parameters):
        stories.setdefault(text, {}).setdefault(tuple(story), []).append(str(claim))
    return [(at, text, stories[text]) for at, text in seen if at <= book.now]


def _taken_back(book: RumourBook, maker: EntryMaker, ids: set[str], old: str, new: str) -> Iterator[Entry]:
    """Of some claims of the `old` text, those that the `new` has neither under other names nor in words unread."""
    before, after = (
        [maker.entry(n, one.claim, one.source) for n, one in enumerate(book.view.claims_of(id_))] for id_ in (old, new)
    )
    if not all(any(_is_one_person(entry, one) for one in before) for entry in after if entry.is_rumour):
        return  # it goes on to other people: the next day's column, a ticker whose old posts fall off
    was, text = (book.view.document(id_).document.text for id_ in (old, new))
    if _is_cut_short(was, text):
        return
    for entry in (entry for entry in before if entry.claim.id in ids):
        if entry.claim.reader.name == HAND and _is_still_named(entry, text):
            continue  # the reader may well miss in new words what it has missed in the old
        his = {(one.claim.kind, one.club) for one in after if _is_one_person(entry, one)}
        is_told = (entry.claim.kind, entry.club) in his or any(is_meant(entry, one, book.register) for one in after)
        sentences = Version(entry.source, was, [entry.claim]).sentences(entry.claim)
        if not is_told and not all(one in text for one in sentences):
            yield entry


def _is_still_named(entry: Entry, text: str) -> bool:
    return fold(entry.claim.person.name).rpartition(" ")[2] in fold(text)


def _is_cut_short(was: str, text: str) -> bool:
    """Whether only a beginning is left, as of a teaser or a broken download: under half, or up to mid-sentence."""
    left = text.rstrip(ELLIPSIS_MARKS)
    return was.startswith(left) and (2 * len(left) < len(was) or _GOES_ON.match(was, len(left)) is not None)


def _is_one_person(one: Entry, other: Entry) -> bool:
    """Within an article, a part of a name stands for the whole."""
    a, b = (set(name_words(entry.claim.person.name)) for entry in (one, other))
    return one.node == other.node or a <= b or b <= a

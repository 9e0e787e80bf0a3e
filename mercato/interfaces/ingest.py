"""Reading sources into a ledger: one bad page or address is counted and passed over, the rest goes on."""

from collections import Counter
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import closing, suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

from mercato.engines.batches import Pace, Read, Reader, claims_of, in_runs, read_ahead
from mercato.errors import DocumentSkipped, NotFound, ReaderUnusable, SourceUnusable
from mercato.model import Claim, Document, ReaderVersion
from mercato.model.languages import is_foreign
lazy from mercato.ledger import Appended, Ledger
lazy from mercato.sources import Declared, open_source
lazy from mercato.sources.dates import check_published
lazy from mercato.sources.walls import check_not_walled_off


@dataclass(frozen=True, slots=True)
class Ingested:
    """A document that is now safe in the ledger, what was found in it, and what of that was new.

    `not_kept` is what it came with this time, by field, where the ledger has it with something else from before.
    `seen_later`: it was to count as seen on its date, but the article had another text since, and that stands.
    `read_otherwise`: the same reader has found other claims this time; `claims` are those that the ledger keeps.
    """

    document: Document
    claims: list[Claim]
    appended: Appended
    not_kept: dict[str, str] = field(default_factory=dict)
    seen_later: bool = False
    read_otherwise: bool = False

    @property
    def is_left(self) -> bool:
        """Whether it gave no claim and is in a language that is not read."""
        return not self.claims and is_foreign(self.document.language)


Event = Ingested | DocumentSkipped | SourceUnusable
Opened = Document | DocumentSkipped | SourceUnusable
Watcher = Callable[[Event], None]
Opener = Callable[[str, "Declared | None"], Iterable[Document | DocumentSkipped]]


@dataclass(slots=True)
class Report:
    """What a run did: counts, and how often each reason for a skip came up."""

    documents: int = 0
    documents_new: int = 0
    claims: int = 0
    claims_new: int = 0
    further_versions: int = 0
    readings_changed: int = 0
    undated: int = 0
    not_corrected: int = 0
    seen_earlier: int = 0
    seen_later: int = 0
    read_otherwise: int = 0
    other_languages: Counter[str] = field(default_factory=Counter)
    skipped: Counter[str] = field(default_factory=Counter)
    unusable: list[str] = field(default_factory=list)
    stopped: bool = False
    """Whether the reader could not go on, so that the rest of all inputs is unread."""

    @property
    def failed(self) -> bool:
        """Whether an input could not be used at all, or nothing of what came in could be read."""
        return bool(self.unusable) or self.stopped or self.documents == 0

    def count(self, event: Event) -> None:
        """Take one event into the counts."""
        match event:
            case Ingested():
                self.documents += 1
                self.documents_new += event.appended.document_new
                self.further_versions += event.appended.document_new and event.appended.version > 1
                self.readings_changed += event.appended.reading_changed
                self.undated += event.document.published is None
                self.not_corrected += bool(event.not_kept)
                self.seen_earlier += event.appended.seen_earlier
                self.seen_later += event.seen_later
                self.read_otherwise += event.read_otherwise
                if event.is_left:
                    self.other_languages[str(event.document.language)] += 1
                self.claims += len(event.claims)
                self.claims_new += event.appended.claims_new
            case DocumentSkipped():
                self.skipped[event.reason] += 1
            case ReaderUnusable():
                self.stopped = True
            case SourceUnusable():
                self.unusable.append(str(event))


@dataclass(frozen=True, slots=True)
class Shelf:
    """A ledger to read into.

    `as_published`: a text counts as seen when it was published, where that is known. `go_back` as for `Ledger.append`.
    """

    ledger: Ledger
    as_published: bool = False
    go_back: bool = True

    def append(self, document: Document, claims: list[Claim], version: ReaderVersion | None) -> Appended:
        """Store a document with its claims."""
        # A text in a language that is not read has no reading: given its right language, it can still get one.
        reader = None if is_foreign(document.language) else version
        return self.ledger.append(document, claims, self._seen(document), reader, go_back=self.go_back)

    def seen_later(self, document: Document) -> bool:
        """Whether a text that was just stored is not its article's last from its date on, as it was to be."""
        date = self._date(document)
        lasts = self.ledger.documents(document.key, "latest")
        return date is not None and any(last.document.id != document.id or last.seen_at > date for last in lasts)

    def _seen(self, document: Document) -> datetime | None:
        """Its date; but an edit often keeps the date of its page, and must not pass the text that it has replaced."""
        date = self._date(document)
        if date is not None:
            with suppress(NotFound):
                first = self.ledger.document(document.id).seen_at
                if first > date and any(date <= one.seen_at < first for one in self.ledger.documents(document.key)):
                    return first
        return date

    def _date(self, document: Document) -> datetime | None:
        if self.as_published and document.published is not None:
            return min(document.published.latest, datetime.now(UTC))
        return None


def ingest(
    inputs: Iterable[str],
    reader: Reader,
    ledger: Ledger,
    declared: Declared | None = None,
    *,
    watch: Watcher | None = None,
    open_with: Opener | None = None,
    as_published: bool = False,
    go_back: bool = True,
    workers: int | None = 1,
) -> Report:
    """Read every document of every input into the ledger; `watch` is told of each as it is done.

    With `as_published` a text counts as seen on its date: for archives that are read in later. `workers` is the
    number of processes that read, None for what `pace_for` chooses; this one alone writes. Without `go_back`, a text
    that this reader has read before stays with the reading it goes by.

    A document is in the ledger, safely, before `watch` hears of it. Raises LedgerError where the ledger itself fails:
    then nothing more can be kept, and what was acknowledged stays.
    """
    report = Report()
    for names, pace in in_runs(inputs, reader, workers):
        items = (item for what in names for item in _opened(open_with or _opener(), what, declared))
        with closing(_events(items, reader, Shelf(ledger, as_published, go_back), pace)) as events:
            for event in events:
                report.count(event)
                if watch is not None:
                    watch(event)
    return report


def _opened(open_with: Opener, what: str, declared: Declared | None) -> Iterator[Opened]:
    """An input that breaks off tells so last: what was taken from it before is still to be read."""
    try:
        yield from map(_checked, open_with(what, declared))
    except SourceUnusable as unusable:
        yield unusable


def _checked(item: Opened) -> Opened:
    """A text that is dated ahead is skipped before any reader is spent on it."""
    try:
        if isinstance(item, Document):
            check_published(item)
    except DocumentSkipped as skip:
        return skip
    return item


def _events(items: Iterable[Opened], reader: Reader, shelf: Shelf, pace: Pace) -> Generator[Event]:
    held = (_with_kept_date(_unless_walled_off(item, shelf.ledger), shelf.ledger) for item in items)
    try:
        with closing(read_ahead(reader, held, pace)) as done:
            for item, read in done:
                event = _ingest_one(item, read, reader, shelf) if isinstance(item, Document) else item
                if isinstance(event, DocumentSkipped):
                    shelf.ledger.record_skip(event)
                yield event
    except SourceUnusable as unusable:
        yield unusable


def _unless_walled_off(item: Opened, ledger: Ledger) -> Opened:
    try:
        if isinstance(item, Document):
            check_not_walled_off(item, (last.document for last in ledger.documents(item.key, "latest")))
    except DocumentSkipped as skip:
        return skip
    return item


def _with_kept_date(item: Opened, ledger: Ledger) -> Opened:
    """A text that comes again without a date is read by the one that the ledger has for it: "next year" needs it."""
    if isinstance(item, Document) and item.published is None:
        with suppress(NotFound):
            return replace(item, published=ledger.document(item.id).document.published)
    return item


def _ingest_one(document: Document, read: Read, reader: Reader, shelf: Shelf) -> Ingested | DocumentSkipped:
    """Store a document with its claims."""
    if isinstance(walled := _unless_walled_off(document, shelf.ledger), DocumentSkipped):
        return walled  # by a text that was stored while this one was being read
    try:
        claims = claims_of(read)
        version = getattr(reader, "version", None)
        appended = shelf.append(document, claims, version if isinstance(version, ReaderVersion) else None)
    except DocumentSkipped as skip:
        return skip
    kept = document if appended.document_new else shelf.ledger.document(document.id).document
    not_kept = _not_kept(document, kept)
    found = _stories(claims)
    if appended.amended or not appended.document_new:  # it may read otherwise than it is stored
        claims = [stored.claim for stored in shelf.ledger.claims_of(document.id)]
    read_otherwise = not (not_kept or appended.amended) and found != _stories(claims)
    is_first = appended.document_new and appended.version == 1
    return Ingested(kept, claims, appended, not_kept, not is_first and shelf.seen_later(document), read_otherwise)


def _stories(claims: list[Claim]) -> set[tuple[object, ...]]:
    return {(claim.kind, claim.person.name, claim.goal and claim.goal.name, claim.stage) for claim in claims}


def _not_kept(given: Document, kept: Document) -> dict[str, str]:
    """What a text that the ledger has came with this time, where that is something else."""
    pairs = {
        "date": (given.published, kept.published),
        "outlet": (given.outlet, kept.outlet),
        "language": (given.language, kept.language),
    }
    return {name: str(now) for name, (now, before) in pairs.items() if now is not None and str(now) != str(before)}


def _opener() -> Opener:
    return open_source

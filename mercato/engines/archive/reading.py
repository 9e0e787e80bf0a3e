"""From a page's bytes to its claims: first the fast main text, and only where that holds a claim the careful one."""

import dataclasses
import functools
import gc
import hashlib
import time
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Protocol

lazy from resiliparse.extract.html2text import extract_plain_text
lazy from resiliparse.parse.html import HTMLTree

from mercato import settings
from mercato.engines.archive.filter import Filter, load_words, make_filter
from mercato.engines.archive.records import Bad, Fault, Page
from mercato.errors import DocumentSkipped
from mercato.model import Claim, Document, ReaderVersion, document_id
from mercato.register import Register
from mercato.sources.skips import Reason
lazy from mercato.extraction import RuleReader
lazy from mercato.register import load_register
lazy from mercato.register.store import RegisterStore
lazy from mercato.sources import document_from_text
lazy from mercato.sources.dates import as_crawled
lazy from mercato.sources.html import document_from_html
lazy from mercato.sources.jsonl import dated_by
lazy from mercato.sources.listing import with_canonical_key

_TELLING = 9  # letters of a nickname
_HEADLINE = 300  # characters of a title and a headline together


class Reader(Protocol):
    """Whatever turns a document into claims."""

    version: ReaderVersion

    def read(self, document: Document) -> list[Claim]:
        """The claims of one document."""


@dataclass(frozen=True, slots=True)
class Tools:
    """What every page of a job is read with."""

    reader: Reader
    filter: Filter
    languages: frozenset[str] | None = None
    job: dict[str, Any] = field(default_factory=dict)
    """What tells this job from another on the same shards: reader, filter, languages, settings, register."""


@dataclass(slots=True)
class Answer:
    """What became of one page: a document with claims, or nothing; `seconds` by step."""

    document: Document | None = None
    claims: list[Claim] = field(default_factory=list)
    bad: Bad | None = None
    outcome: str = "no claim"
    seconds: dict[str, float] = field(default_factory=dict)


@functools.cache
def shared_tools(languages: tuple[str, ...] | None = None) -> Tools:
    """The rule reader with the register, built once in a process; fork after it, and nothing is built twice."""
    register = load_register()
    tools = make_tools(RuleReader(register), register, languages)
    tools.job.update(_chosen())
    _warm(tools)
    gc.collect()
    gc.freeze()  # else the collector writes to the register's pages and each worker copies them
    return tools


def _chosen() -> dict[str, str | None]:
    """What a user can choose that changes the claims of one reader version: settings, and a register of their own."""
    own: list[object] = []
    if settings.register_path().exists():
        with RegisterStore(settings.register_path(), write=False) as store:
            own += [source.digest for source in store.sources()]
            own += [(verdict.one, verdict.other, verdict.same) for verdict in store.verdicts()]
    chosen = {
        one.variable: _fitted(one.value) if one.value else None for one in (settings.NETWORK, settings.CONFIDENCE)
    }
    chosen[settings.THRESHOLD.variable] = settings.THRESHOLD.value or None
    return chosen | {"register": hashlib.sha256(repr(own).encode()).hexdigest()[:12] if own else None}


def _fitted(place: str) -> str:
    """A model's file or folder with a hash of what it holds: one that is fitted anew keeps its name."""
    path = Path(place).expanduser()
    files = [path] if path.is_file() else sorted((*path.glob("*.json"), *path.glob("*.npz")))
    return f"{place} {hashlib.sha256(b''.join(map(Path.read_bytes, files))).hexdigest()[:12]}" if files else place


def make_tools(reader: Reader, register: Register | None, languages: tuple[str, ...] | None = None) -> Tools:
    """Tools for a reader; clubs' names for the filter are those of the register."""
    names = sorted(telling_names(register)) if register else []
    job = {
        "format": 5,
        "reader": f"{reader.version.name} {reader.version.version}",
        "filter": load_words().with_names(names).digest,
        "languages": sorted(languages) if languages else None,
    }
    return Tools(reader, make_filter(languages, names), frozenset(languages) if languages else None, job)


def telling_names(register: Register) -> Iterable[str]:
    """Names that tell a page on football: of the register's clubs and people.

    A short nickname, or one word for a person or an imported club, is too often something else ("Eagles", "Pedro").
    """
    for club in register.clubs.values():
        if not club.national:
            names = [club.name, *(name.text for name in club.names)]
            names += (name.text for name in club.nicknames if " " in name.text or len(name.text) >= _TELLING)
            yield from (name for name in names if club.shipped or " " in name)
    yield from (person.name for person in register.people.values() if " " in person.name)


def _warm(tools: Tools) -> None:
    """Read a little in each language and parse a page, so that all that is loaded when first used is there to fork."""
    from mercato.extraction import languages

    for code in sorted(tools.languages or languages()):
        tools.reader.read(document_from_text("Mattia Perin (Juventus).", key="warm", language=code))
    sentence = "This page is parsed once, so that what its parsers load is loaded before any page of an archive. "
    _main_text(f"<html><body><p>{sentence}</p></body></html>")
    document_from_html(f"<html><body><article><p>{sentence * 3}</p></article></body></html>".encode(), key="warm")


class PageReader:
    """Reads pages with some tools; what it raises is a fault of ours."""

    def __init__(self, tools: Tools) -> None:
        self._tools = tools

    def __call__(self, page: Page) -> Answer:
        """The claims of a page, and the document that they stand in."""
        answer = Answer()
        try:
            self._read(page, answer)
        except DocumentSkipped as skip:
            answer.bad = Bad(page.name, skip.reason, skip.advice)
        except UnicodeError as fault:
            answer.bad = Bad(page.name, Fault.NOT_TEXT, str(fault)[:200])
        return answer

    def _read(self, page: Page, answer: Answer) -> None:
        document = self._quick(page, answer)
        # Hardly more than a headline: the fast parser may have missed the article, as one that stands in JSON-LD.
        if page.is_html and (document is None or len(document.text) < _HEADLINE or self._claims(document, answer)):
            document = self._careful(page, answer)
        elif page.is_html:
            return
        if document is None:
            answer.outcome = "no text"
        elif page.unread_date and not (document.published or document.fetched):  # it would be today's news for good
            advice = f"Its date is {page.unread_date[:40]!r}. Write it as 2025-06-09."
            raise DocumentSkipped(page.name, Reason.UNREADABLE_DATE.value, advice)
        elif claims := self._claims(document, answer):
            document.text.encode()  # a text that can't be written can't be kept
            answer.document, answer.claims, answer.outcome = document, claims, "document"

    def _claims(self, document: Document, answer: Answer) -> list[Claim]:
        wanted = self._tools.languages
        is_wanted = wanted is None or document.language in wanted
        answer.outcome = "no claim" if is_wanted else "other language"
        if not is_wanted:
            return []
        with _Clock(answer, "reading"):
            return self._tools.reader.read(document)

    def _quick(self, page: Page, answer: Answer) -> Document | None:
        from mercato.sources.decoding import decode, page_charset

        with _Clock(answer, "parsing"):
            text = decode(page.data, page.name, page.charset, page_charset(page.data) if page.is_html else None)
            declared = dataclasses.asdict(page.declared)
            if page.is_html:
                text, title = _main_text(text)
                declared["title"] = declared["title"] or title
            if not text.strip() and (page.is_html or not page.declared.title):
                return None
        with _Clock(answer, "blocks"):
            return _known_as(document_from_text(text, key=page.key, name=page.name, **declared), page)

    def _careful(self, page: Page, answer: Answer) -> Document | None:
        with _Clock(answer, "main text"):
            try:
                document = document_from_html(
                    page.data, key=page.key, declared=page.declared, charset=page.charset, name=page.name
                )
            except DocumentSkipped as skip:
                if skip.reason == Reason.SCRIPTS_ONLY:
                    return None
                raise
        return _known_as(document, page)


def _known_as(document: Document, page: Page) -> Document:
    """The document under the key that it has when it comes another way: its row's id, else its canonical address.

    A missing date comes and a false one goes here already, as the reader would reckon from it.
    """
    document = as_crawled(dated_by(page.beside, document, page.declared))
    if page.has_id:
        return dataclasses.replace(document, key=page.key, id=document_id(page.key, document.text))
    return with_canonical_key(document)


def _main_text(page: str) -> tuple[str, str | None]:
    tree = HTMLTree.parse(page)
    text = extract_plain_text(tree, main_content=True, alt_texts=False, list_bullets=False, preserve_formatting=True)
    return text, tree.title or None


class _Clock:
    """Adds the time of a step to an answer."""

    def __init__(self, answer: Answer, step: str) -> None:
        self._answer = answer
        self._step = step

    def __enter__(self) -> None:
        self._start = time.perf_counter()

    def __exit__(self, *exc: object) -> None:
        spent = time.perf_counter() - self._start
        self._answer.seconds[self._step] = self._answer.seconds.get(self._step, 0.0) + spent

"""The filter before parsing: pages whose bytes hold too few words of transfer news are dropped unread."""

import dataclasses
import functools
import hashlib
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from importlib.resources import files
from typing import Any, Protocol

lazy from ahocorasick_rs import BytesAhoCorasick

from mercato.errors import DataFileError
from mercato.model.folding import fold
from mercato.model.yaml_files import load_yaml

DISTINCT = 2
"""So many different words of one language, one of them a strong one, make a page worth parsing."""
MIN_NAME = 4
"""Shorter names of clubs are words of other things too."""
MIN_WORD = 3
_MIN_VARIED = 8  # letters of a name whose other forms count; shorter ones turn into words: "Côme", "América"
_FILE = "filter.yaml"
_SAMPLE = 1024
_MOST_TO_SCAN = 100_000  # names; with more, hyperscan takes too much of a worker's time and memory to compile
_NO_WORD = re.compile(r"[\x00-/:-`{-\x7f]")
# Letters and digits of ASCII in lower case, and the first byte of other letters in UTF-8; all else parts words. So do
# the later bytes, and C2, E2 and F0, which begin quotation marks, dashes, fixed spaces and pictograms.
_FIRST_BYTES = frozenset(range(0xC3, 0x100)) - {0xE2, 0xF0}
_FOLDED = bytes(
    code if code in _FIRST_BYTES or code == 0x5F else bytes([code]).lower()[0] if bytes([code]).isalnum() else 0x20
    for code in range(256)
)


class Filter(Protocol):
    """Tells whether a page may hold a claim."""

    def passes(self, data: bytes) -> bool:
        """Whether the bytes hold enough words of some language."""


@dataclass(frozen=True, slots=True)
class Words:
    """The table: each language's strong and weak words (one with `*` begins words), and names strong in all of them."""

    strong: dict[str, frozenset[str]]
    weak: dict[str, frozenset[str]]
    names: frozenset[str] = frozenset()
    common: frozenset[str] = frozenset()
    endings: tuple[str, ...] = ()

    @property
    def digest(self) -> str:
        """A short hash of the table: another table drops other pages."""
        rows = [
            f"{code}:{' '.join(sorted(words))}" for part in (self.strong, self.weak) for code, words in part.items()
        ]
        return hashlib.sha256("\n".join([*sorted(rows), *sorted(self.names)]).encode()).hexdigest()[:12]

    def of(self, languages: Iterable[str] | None) -> Words:
        """The table for some languages, those that it knows."""
        if languages is None:
            return self
        wanted = set(languages)
        strong, weak = ({c: w for c, w in part.items() if c in wanted} for part in (self.strong, self.weak))
        return dataclasses.replace(self, strong=strong, weak=weak)

    def with_names(self, names: Iterable[str]) -> Words:
        """The table with names of clubs and people, but for those that are common words or short."""
        parts = (" ".join(_NO_WORD.sub(" ", name.lower()).split()) for name in names)
        known = {n for n in parts if len(n) >= MIN_NAME and n not in self.common}
        forms = {form for name in known if len(name) >= _MIN_VARIED for form in self._forms(name)}
        return dataclasses.replace(self, names=self.names | known | forms)

    def _forms(self, name: str) -> Iterator[str]:
        """Without its accents, as foreign papers write it; a single word with the endings of a case."""
        yield fold(name)
        if " " not in name:
            yield from (name + ending for ending in self.endings)


@functools.cache
def load_words() -> Words:
    """The shipped table. Raises DataFileError."""
    raw = load_yaml(files("mercato.engines") / "data" / _FILE)
    common = frozenset(one.replace("_", " ") for one in str(raw.pop("common")).split())
    names = frozenset(one.replace("_", " ") for one in str(raw.pop("names")).split())
    endings = tuple(str(raw.pop("endings")).split())
    strong = {code: _checked(code, parts["strong"]) for code, parts in raw.items()}
    weak = {code: _checked(code, parts["weak"]) for code, parts in raw.items()}
    for code in raw:
        for word in strong[code] & weak[code]:
            raise DataFileError(f"{_FILE}, {code}, {word!r}: stands under strong and under weak; leave one.")
    return Words(strong, weak, names, common, endings)


def _checked(code: str, entry: str) -> frozenset[str]:
    words = entry.split()
    for word in words:
        bare = word.removesuffix("*").replace("_", "")
        if not bare.isalnum() or bare != bare.lower():
            raise DataFileError(f"{_FILE}, {code}, {word!r}: only small letters, digits, _, then a *.")
        if len(bare) < MIN_WORD:
            raise DataFileError(f"{_FILE}, {code}, {word!r}: too short to tell anything.")
        if words.count(word) > 1:
            raise DataFileError(f"{_FILE}, {code}, {word!r}: stands there twice.")
    return frozenset(word.replace("_", " ") for word in words)


def make_filter(languages: Iterable[str] | None = None, names: Iterable[str] = ()) -> Filter:
    """The fastest filter that this machine can run: hyperscan, else Aho-Corasick. `names` count as strong words."""
    known = load_words()
    if languages is not None and not set(languages) <= set(known.strong):
        return PassAll()
    words = known.of(languages).with_names(names)
    try:
        return ScanFilter(words) if len(words.names) <= _MOST_TO_SCAN else AutomatonFilter(words)
    except ImportError:
        return AutomatonFilter(words)


class PassAll:
    """Drops nothing: for languages that the table does not know."""

    def passes(self, data: bytes) -> bool:  # noqa: ARG002
        """Always."""
        return True


def _readable(data: bytes) -> bytes:
    """A page folded. UTF-16 has a zero in every second byte: without them its ASCII letters stand side by side."""
    return b" %b " % data.translate(_FOLDED, b"\0" if b"\0" in data[:_SAMPLE] else b"")


class _Tally:
    """Counts different words for each language as they are met."""

    def __init__(self, words: Words) -> None:
        own = set().union(*words.strong.values(), *words.weak.values())
        self.every = sorted(own | words.names)
        codes = list(words.strong)
        # For each word: the languages in which it counts, and those in which it is strong.
        self._languages: list[tuple[tuple[str, ...], tuple[str, ...]]] = []
        for word in self.every:
            strong = tuple(c for c in codes if word in words.strong[c] or word in words.names)
            self._languages.append((tuple(c for c in codes if c in strong or word in words.weak[c]), strong))
        self.start()

    def start(self) -> None:
        """Forget the last page."""
        self._seen: set[int] = set()
        self._counts: dict[str, int] = {}
        self._strong: set[str] = set()
        self.enough = False

    def see(self, number: int) -> bool:
        """Count a word; whether that is enough."""
        if self.enough or number in self._seen:
            return self.enough
        self._seen.add(number)
        counted, strong = self._languages[number]
        self._strong.update(strong)
        for code in counted:
            count = self._counts[code] = self._counts.get(code, 0) + 1
            self.enough = self.enough or (count >= DISTINCT and code in self._strong)
        return self.enough


class ScanFilter:
    """By hyperscan: one pass, which ends as soon as enough was seen."""

    def __init__(self, words: Words) -> None:
        self._tally = _Tally(words)
        every = self._tally.every
        import hyperscan  # here, where `make_filter` can do without it

        self._ended: type[Exception] = hyperscan.ScanTerminated
        self._database = hyperscan.Database(mode=hyperscan.HS_MODE_BLOCK)
        # Plain strings over folded bytes: with patterns for the ends of words, compiling takes half a minute.
        self._database.compile(
            expressions=[b"".join(b"\\x%02x" % code for code in _folded(word)) for word in every],
            ids=list(range(len(every))),
            flags=[hyperscan.HS_FLAG_SINGLEMATCH] * len(every),
        )

    def passes(self, data: bytes) -> bool:
        """Whether the bytes hold enough words of some language."""
        tally = self._tally
        tally.start()
        try:
            self._database.scan(_readable(data), match_event_handler=self._met)
        except self._ended:
            return True
        return tally.enough

    def _met(self, number: int, start: int, end: int, flags: int, context: Any) -> bool | None:  # noqa: ARG002
        return True if self._tally.see(number) else None


class AutomatonFilter:
    """By Aho-Corasick over folded bytes; slower, and there on every machine."""

    def __init__(self, words: Words) -> None:
        self._tally = _Tally(words)
        self._automaton = BytesAhoCorasick([_folded(word) for word in self._tally.every])

    def passes(self, data: bytes) -> bool:
        """Whether the bytes hold enough words of some language."""
        self._tally.start()
        hits = self._automaton.find_matches_as_indexes(_readable(data), overlapping=True)
        return any(self._tally.see(number) for number, _, _ in hits)


def _folded(word: str) -> bytes:
    """A word as it stands in folded bytes, between spaces where it has to end there."""
    bare = word.removesuffix("*").encode().translate(_FOLDED)
    return b" " + bare + (b"" if word.endswith("*") or word[-1] > "\x7f" else b" ")

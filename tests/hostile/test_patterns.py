"""Every regular expression of ours, against strings made to blow one up: time grows with length, not its square."""

import ast
import importlib
import pkgutil
import re
import signal
import sys
import time
import tracemalloc
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest

import mercato

pytestmark = pytest.mark.long

SIZES = (4_096, 16_384, 65_536)
FLOOR = 0.03
"""Seconds below which nothing is compared: what is so quick is no danger, and can't be measured."""
FACTOR = 9.0
"""Four times the length may cost so many times the time; a square costs sixteen."""
PATIENCE = 5.0
LONG, PIECES, MARGIN = 131_072, 256, 20
_OPTIONAL = ("pyspark", "torch", "psycopg", "fastapi", "numpy", "scipy", "sklearn", "pyarrow", "fastwarc")


def patterns() -> dict[str, re.Pattern[Any]]:
    """All compiled patterns that modules hold, by where they are."""
    found: dict[str, re.Pattern[Any]] = {}
    for info in pkgutil.walk_packages(mercato.__path__, "mercato."):
        try:
            module = importlib.import_module(info.name)
        except ModuleNotFoundError as missing:
            if not (missing.name or "").startswith(_OPTIONAL):
                raise
            continue
        for name, value in vars(module).items():
            for where, pattern in _inside(value, f"{info.name}.{name}"):
                found.setdefault(where, pattern)
        found.update(_written_in(module))
    found.update(language_patterns())
    return {where: pattern for where, pattern in found.items() if _ours(where)}


def _written_in(module: ModuleType) -> Iterator[tuple[str, re.Pattern[str]]]:
    """The patterns that stand in a call: `re.sub(r"...", ...)`. For what is filled into one, a comma stands."""
    for node in ast.walk(ast.parse(Path(str(module.__file__)).read_text(encoding="utf-8"))):
        match node:
            case ast.Call(ast.Attribute(ast.Name("re"), use), [ast.Constant() | ast.JoinedStr() as written, _, *_]):
                parts = written.values if isinstance(written, ast.JoinedStr) else [written]
                source = "".join(str(part.value) if isinstance(part, ast.Constant) else "," for part in parts)
                if use != "compile":
                    where = f"{module.__name__}.line {node.lineno}:{node.col_offset}"
                    yield where, re.compile(rf"\A(?:{source})" if use in ANCHORED else source)


def _ours(where: str) -> bool:
    return where.startswith("mercato.")


def _inside(value: object, where: str, depth: int = 0) -> Iterator[tuple[str, re.Pattern[Any]]]:
    if isinstance(value, re.Pattern):
        yield where, value
    elif depth < 4 and isinstance(value, dict):
        for key, one in list(value.items())[:2000]:
            yield from _inside(one, f"{where}[{key!r}]", depth + 1)
    elif depth < 4 and isinstance(value, list | tuple | set | frozenset):
        for number, one in enumerate(list(value)[:2000]):
            yield from _inside(one, f"{where}[{number}]", depth + 1)
    elif depth < 4 and type(value).__module__.startswith("mercato.") and not isinstance(value, type):
        for name in _fields(value):
            yield from _inside(getattr(value, name, None), f"{where}.{name}", depth + 1)


def _fields(value: object) -> list[str]:
    slots = [name for cls in type(value).__mro__ for name in getattr(cls, "__slots__", ())]
    return [*slots, *getattr(value, "__dict__", {})]


def language_patterns() -> dict[str, re.Pattern[Any]]:
    """The patterns that are compiled from the languages' data, and from the sources' cues."""
    from mercato.errors import DataFileError
    from mercato.extraction import languages, load_language
    from mercato.extraction.grammar.add_on_words import add_on_words
    from mercato.sources.cues import cues

    found = dict(_inside(cues(), "mercato.sources.cues"))
    for code in languages():
        try:
            found.update(_inside(load_language(code), f"mercato.extraction.languages.{code}"))
            found.update(_inside(add_on_words(code), f"mercato.extraction.languages.{code}.add_ons"))
        except DataFileError:
            continue  # what is wrong with it is for the tests of languages to say
    return found


USES = re.compile(r"\b(_?[A-Za-z]\w*)\.(\w+)\(")
ANCHORED = frozenset({"match", "fullmatch"})
ALL = frozenset({"finditer", "match", "fullmatch"})
BOUNDED = frozenset({"mercato.rumours.prints._SENTENCE_END"})
"""Patterns that are given a few characters only."""
SLOW: dict[str, str] = {}
"""Known to be slow and not yet mended; the test says when they are."""


def uses(where: str) -> frozenset[str]:
    """How the module that holds a pattern uses it: where that is at one place of a text, searching is no danger."""
    module, _, name = where.partition("[")[0].rpartition(".")
    held = sys.modules.get(module)
    if held is None and name.startswith("_"):  # a private attribute, of whichever class
        methods = set(re.findall(rf"\.{name}\b(?! = )\.?(\w*)", _all_code()))
        return ANCHORED if methods and methods <= ANCHORED else ALL
    source = Path(held.__file__).read_text(encoding="utf-8") if held is not None and held.__file__ else ""
    plain = len(re.findall(rf"\b{re.escape(name)}\b", source))
    called = [method for own, method in USES.findall(source) if own == name]
    only_called = called and plain == len(called) + 1  # and once where it is made
    return ANCHORED if only_called and set(called) <= ANCHORED else ALL


@cache
def _all_code() -> str:
    return "".join(path.read_text(encoding="utf-8") for path in Path(mercato.__file__).parent.rglob("*.py"))


PATTERNS = patterns()
ATOMS = (
    "a",
    "A",
    " ",
    "\n",
    "1",
    ".",
    ",",
    "-",
    "(",
    "<",
    "'",
    "€",
    "aA",
    "a ",
    "A a",
    "1,",
    "1.",
    "a.",
    "£1",
    "<a ",
    "a-",
)
TAILS = ("", "!", "\x00", "(")


def attacks(pattern: re.Pattern[Any]) -> Iterator[str]:
    """Runs of what the pattern itself may begin with and repeat, and of what texts are made of, ended so as to fail."""
    source = pattern.pattern if isinstance(pattern.pattern, str) else pattern.pattern.decode("latin-1")
    literal = re.sub(r"\\[a-zA-Z]|[^\w<>\"'=:/ -]", "", source)[:12]
    for atom in dict.fromkeys((*ATOMS, *((literal,) if literal else ()))):
        for tail in TAILS[:2]:
            yield atom + "\x01" + tail


def seconds(
    pattern: re.Pattern[Any], atom: str, tail: str, size: int, how: frozenset[str], patience: float = PATIENCE
) -> float:
    """Processor time of searching and matching; the `patience` where that was given up."""
    text: Any = atom * (size // len(atom)) + tail
    if isinstance(pattern.pattern, bytes):
        text = text.encode("utf-8")
    signal.signal(signal.SIGVTALRM, _give_up)
    signal.setitimer(signal.ITIMER_VIRTUAL, patience)
    start = time.process_time()
    try:
        if "finditer" in how:
            for _ in pattern.finditer(text):
                pass
        pattern.match(text)
        pattern.fullmatch(text)
    except TimeoutError:
        return patience
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    return time.process_time() - start


def _give_up(*_: object) -> None:
    raise TimeoutError


@cache  # languages and their tables share many a pattern
def is_slow(pattern: re.Pattern[Any], how: frozenset[str] = ALL) -> str | None:
    """The string whose time grows faster than its length, if there is one; what explodes is stopped early."""
    for made in attacks(pattern):
        atom, _, tail = made.partition("\x01")
        before = seconds(pattern, atom, tail, SIZES[0], how)
        if before >= PATIENCE:
            return made
        if before * 256 < FLOOR:  # even a square would stay below the floor
            continue
        for size in SIZES[1:]:
            now = seconds(pattern, atom, tail, size, how)
            is_suspect = now >= PATIENCE or now > max(FLOOR, FACTOR * before)
            if is_suspect and _is_square(pattern, atom, tail, how):
                return made
            before = now
    return None


def _is_square(pattern: re.Pattern[Any], atom: str, tail: str, how: frozenset[str]) -> bool:
    """Whether a suspicion holds: one long text costs far more than the same text in pieces.

    From one size to the next a busy machine, or a matcher's stack that outgrows the cache, looks like a square. Here a
    square costs PIECES times as much, and neither of them comes near MARGIN.
    """
    in_pieces = 0.0
    for _ in range(PIECES):
        in_pieces += seconds(pattern, atom, tail, LONG // PIECES, how)
        if in_pieces >= 4 * PATIENCE:
            return True
    allowed = MARGIN * max(in_pieces, FLOOR)
    return seconds(pattern, atom, tail, LONG, how, allowed) >= allowed


def test_patterns_are_found() -> None:
    assert len(PATTERNS) > 30
    assert any(".line " in where for where in PATTERNS)
    assert any(where.startswith("mercato.sources.html") for where in PATTERNS)


def test_a_pattern_that_explodes_is_noticed() -> None:
    for source in (r"\s+$", r"a+b", r"(?:a|a)*b", r"(?:\w+\s?)*:", r"(?s)<.*>"):
        assert is_slow(re.compile(source)) is not None, source
    for source in (r"a+", r"\w{1,30}b", r"<[^<]*"):
        assert is_slow(re.compile(source)) is None, source


def test_only_a_pattern_that_is_never_searched_is_spared_the_search() -> None:
    assert uses("mercato.extraction.languages.de.figures.sums._later") == ANCHORED
    assert uses("mercato.extraction.languages.de.figures.sums._change") == ALL


def test_a_deep_stack_is_not_taken_for_a_square() -> None:
    assert not _is_square(re.compile(r"(a)(?:(-)(a)|(')(a))*"), "a-", "!", ALL)


@pytest.mark.parametrize("part", ["a-", "1."])
def test_an_endless_token_takes_no_more_memory_than_its_text(part: str) -> None:
    text = part * 200_000
    tracemalloc.start()
    try:
        for _ in PATTERNS["mercato.extraction.languages.pt.tokens"].finditer(text):
            pass
        assert tracemalloc.get_traced_memory()[1] < len(text)
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize(
    "where",
    [
        pytest.param(where, marks=pytest.mark.xfail(reason=SLOW[where], strict=True) if where in SLOW else ())
        for where in sorted(PATTERNS)
        if where not in BOUNDED
    ],
)
def test_time_grows_with_the_length(where: str) -> None:
    made = is_slow(PATTERNS[where], uses(where))
    assert made is None, f"{PATTERNS[where].pattern[:200]!r} on runs of {made!r}"

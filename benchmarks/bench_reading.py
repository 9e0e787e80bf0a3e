"""How fast is reading? Sentences and articles a second on one core and on two, beside the bare name index.

    python benchmarks/bench_reading.py [--seconds 5] [--people people.csv] [--sentences texts.jsonl] [--json FILE]
                                       [--docs docs/speed.md]

The register is the shipped one with 50,000 people more: from the CSV named, from the shared data where that lies
beside the repository, else names made by a seeded generator. Texts are our own samples and cases and, where present,
the shared sentences. Articles are put together from them, 2,000 characters each, so that nearly every sentence of
theirs is about a transfer; samples are our own articles as they stand, joined and cut to the same length. Everything
takes turns with the index on the same texts, so that ratios hold where the machine's speed changes. One-core rates
are by processor time, rates of several processes by the clock.
"""

import argparse
import csv
import dataclasses
import json
import math
import os
import platform
import random
import resource
import statistics
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from importlib.resources import files
from pathlib import Path
from typing import Any

from mercato import __version__
from mercato.engines.batches import Pace, Reader
from mercato.engines.lines import LineOptions, read_lines, row_document
from mercato.extraction import RuleReader
from mercato.model import Document
from mercato.register import Person, Register, load_register

ROOT = Path(__file__).resolve().parents[1]
SHARED = Path(os.environ.get("MERCATO_SHARED", ROOT.parent / "shared"))
PEOPLE = 50_000
ARTICLE_CHARACTERS = 2_000
ARTICLES = 144
SENTENCES = 800
SEED = 20250609
STRETCH = 0.5  # seconds of work between two turns of the index, which take about a tenth of that
PASSES_AT_ENDS = 10
PROCESSOR, CLOCK = "processor", "clock"
BEGIN, END = "<!-- figures: begin -->", "<!-- figures: end -->"


# -- What is read -------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Corpus:
    """Texts of one kind, as rows of JSON Lines."""

    name: str
    rows: tuple[dict[str, Any], ...]

    @property
    def size(self) -> int:
        """Bytes of text, in UTF-8."""
        return sum(len(row["text"].encode()) for row in self.rows)

    def lines(self) -> list[bytes]:
        """The rows as lines of JSON."""
        return [json.dumps(row).encode() + b"\n" for row in self.rows]


def own_articles() -> Iterator[str]:
    """The English samples, whole."""
    package = Path(str(files("mercato")))
    for row in _rows(package / "samples" / "manifest.jsonl"):
        if row["language"] == "en" and row["file"].endswith(".txt"):
            yield (package / "samples" / row["file"]).read_text(encoding="utf-8")


def own_texts() -> Iterator[str]:
    """Paragraphs of the English samples and texts of the English cases."""
    for text in own_articles():
        yield from (part.strip() for part in text.split("\n\n") if len(part) > 40)
    package = Path(str(files("mercato")))
    yield from (row["text"] for row in _rows(package / "extraction" / "cases" / "en.jsonl"))


def _rows(path: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in path.read_text(encoding="utf-8").splitlines() if line.strip()]


def corpora(sentences_path: Path | None) -> tuple[Corpus, Corpus, Corpus]:
    """Sentences, articles put together from them, and our samples as they stand."""
    pool = list(own_texts())
    if sentences_path:
        pool += [row["text"] for row in _rows(sentences_path)]
    random.Random(SEED).shuffle(pool)
    sentences = [pool[n % len(pool)] for n in range(SENTENCES)]
    return (
        Corpus("sentences", _as_rows(sentences)),
        Corpus("articles", _as_rows(list(articles(pool, ARTICLES)))),
        Corpus("samples", _as_rows(list(cut(own_articles())))),
    )


def cut(texts: Iterable[str]) -> Iterator[str]:
    """The texts one after another, cut to ARTICLE_CHARACTERS; a rest that is shorter is left out."""
    joined = "\n\n".join(texts)
    for start in range(0, len(joined) - ARTICLE_CHARACTERS + 1, ARTICLE_CHARACTERS):
        yield joined[start : start + ARTICLE_CHARACTERS]


def articles(pool: Sequence[str], count: int) -> Iterator[str]:
    """Articles of about ARTICLE_CHARACTERS, put together from the pool's texts as paragraphs, in seeded order."""
    dice = random.Random(SEED)
    for _ in range(count):
        parts: list[str] = []
        while sum(len(part) + 2 for part in parts) < ARTICLE_CHARACTERS:
            parts.append(dice.choice(pool))
        yield "\n\n".join(parts)[:ARTICLE_CHARACTERS]


def _as_rows(texts: Iterable[str]) -> tuple[dict[str, Any], ...]:
    return tuple({"id": f"t{n}", "text": text, "date": "2025-07-15"} for n, text in enumerate(texts))


# -- Who is known -------------------------------------------------------------------------------------------------


def people_of(path: Path) -> Iterator[Person]:
    """The people of a CSV with the columns of `mercato register import`."""
    with path.open(encoding="utf-8", newline="") as lines:
        for row in csv.DictReader(lines):
            yield Person(
                id=row["id"],
                name=row["name"],
                full_name=row["full_name"],
                born=row["date_of_birth"] or row["birth_year"],
                nationality=tuple(row["nationality"].split("|")),
                position=row["position"],
                role=row["role"] or "player",
                gender=row["gender"] or "m",
                club_id=row["club_id"],
                club_as_of=row["club_as_of"],
                shipped=False,
            )


def made_up_people(count: int) -> Iterator[Person]:
    """People whose names are made of seeded syllables: as many keys, as long, none of them anybody's."""
    dice = random.Random(SEED)
    syllables = [a + b for a in "bcdfghklmnprstvz" for b in ("a", "e", "i", "o", "u", "an", "er", "ic", "os", "un")]
    for number in range(count):
        first = "".join(dice.choices(syllables, k=2)).capitalize()
        last = "".join(dice.choices(syllables, k=3)).capitalize()
        yield Person(id=f"made:{number}", name=f"{first} {last}", born=str(dice.randint(1985, 2007)), shipped=False)


def big_register(path: Path | None) -> tuple[Register, str]:
    """The shipped register with PEOPLE more, and where they are from."""
    shipped = load_register(user=False)
    more = people_of(path) if path else made_up_people(PEOPLE)
    people = {**{person.id: person for person in more}, **shipped.people}
    return dataclasses.replace(shipped, people=people), path.name if path else "made-up names"


# -- Measuring ----------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Rate:
    """How fast one thing went over one corpus; `ratio` is its speed over the bare index's on the same texts."""

    what: str
    corpus: str
    processes: int
    texts_a_second: float
    megabytes_a_second: float
    ratio: float | None = None


class Watch:
    """Adds up the time of what is done in its `with`: the processor's and that by the clock."""

    def __init__(self) -> None:
        self.seconds = {PROCESSOR: 0.0, CLOCK: 0.0}

    def __enter__(self) -> None:
        self._starts = time.process_time(), time.perf_counter()

    def __exit__(self, *exc: object) -> None:
        self.seconds[PROCESSOR] += time.process_time() - self._starts[0]
        self.seconds[CLOCK] += time.perf_counter() - self._starts[1]


@dataclass(frozen=True)
class Round:
    """One pass of some work over a corpus, and the passes of the bare index that took turns with it."""

    work: Watch
    index: Sequence[Watch]

    def index_pass(self, by: str) -> float:
        """The median time of one pass of the index: it is so short that one pause would spoil a mean."""
        return statistics.median(one.seconds[by] for one in self.index)


def one_round(steps: Iterable[object], find: Callable[[], None], processes: int) -> Round:
    """Go through the steps, with the index before, between and after them.

    Other processes would work on while the index has its turn: with them it has none between, and more at the ends.
    """
    work = Watch()
    index: list[Watch] = []
    rest, is_over = iter(steps), False
    stretch, passes = (STRETCH, 1) if processes == 1 else (math.inf, PASSES_AT_ENDS)
    while True:
        find()  # not timed: the work has driven it out of the processor's caches, which would flatter the ratio
        for _ in range(passes):
            index.append(Watch())
            with index[-1]:
                find()
        if is_over:
            return Round(work, index)
        with work:
            end = time.perf_counter() + stretch
            is_over = all(time.perf_counter() < end for _ in rest)


def rate(what: str, corpus: Corpus, rounds: Sequence[Round], by: str = PROCESSOR, processes: int = 1) -> Rate:
    """The median speed of some rounds, and the median of their ratios."""
    took = statistics.median(one.work.seconds[by] for one in rounds)
    ratio = statistics.median(one.index_pass(by) / one.work.seconds[by] for one in rounds)
    return Rate(what, corpus.name, processes, len(corpus.rows) / took, corpus.size / took / 1e6, ratio)


def measure(corpus: Corpus, register: Register, reader: Reader, rules: Reader, seconds: float) -> Iterator[Rate]:
    """The bare index, then reading by steps, then the whole way from line to line on one process and on two."""
    documents = [row_document(row) for row in corpus.rows]
    lines = corpus.lines()

    def find() -> None:
        for document in documents:
            register.index.find(document.text)

    def rounds(steps: Callable[[], Iterable[object]], processes: int = 1) -> list[Round]:
        found: list[Round] = []
        begin = time.perf_counter()
        while len(found) < 3 or time.perf_counter() - begin < seconds:
            found.append(one_round(steps(), find, processes))
        return found

    alone = {
        "text to document": rounds(lambda: map(row_document, corpus.rows)),
        "document to claims, rules alone": rounds(lambda: map(rules.read, documents)),
        "document to claims": rounds(lambda: map(reader.read, documents)),
        "line to line": rounds(lambda: _read_all(lines, reader, 1)),
    }
    index = statistics.median(one.index_pass(PROCESSOR) for found in alone.values() for one in found)
    yield Rate("name index alone", corpus.name, 1, len(corpus.rows) / index, corpus.size / index / 1e6, 1.0)
    yield from (rate(what, corpus, found) for what, found in alone.items())
    yield rate("line to line, by the clock", corpus, alone["line to line"], CLOCK)
    yield rate("line to line, by the clock", corpus, rounds(lambda: _read_all(lines, reader, 2), 2), CLOCK, 2)


def _read_all(lines: Sequence[bytes], reader: Reader, processes: int) -> Iterator[object]:
    for reading in read_lines(lines, reader, LineOptions(), Pace(workers=processes)):
        if reading.trouble:
            raise SystemExit(f"line {reading.number}: {reading.trouble}: {reading.detail}")
        yield reading


def peak_megabytes(who: int) -> float:
    """The greatest memory so far, of this process or of any that it started."""
    return resource.getrusage(who).ru_maxrss / 1024


def run(arguments: argparse.Namespace) -> dict[str, Any]:
    """Everything, as one JSON object."""
    load = os.getloadavg()[0]
    start = time.perf_counter()
    register, names = big_register(arguments.people)
    loaded = time.perf_counter() - start
    start = time.perf_counter()
    reader = RuleReader(register)
    reader.read(_warm_up())
    built = time.perf_counter() - start
    rules = RuleReader(register, judge=False)
    rates = [r for c in corpora(arguments.sentences) for r in measure(c, register, reader, rules, arguments.seconds)]
    return {
        "mercato": __version__,
        "python": platform.python_version(),
        "machine": f"{platform.machine()}, {os.cpu_count()} cores",
        "load of the machine before": round(load, 2),
        "people": len(register.people),
        "names from": names,
        "sentences from": arguments.sentences.name if arguments.sentences else "own samples and cases",
        "register loaded, seconds": round(loaded, 2),
        "reader built, seconds": round(built, 2),
        "peak memory, MB": round(peak_megabytes(resource.RUSAGE_SELF)),
        "peak memory of a worker, MB": round(peak_megabytes(resource.RUSAGE_CHILDREN)),
        "rates": [dataclasses.asdict(r) for r in rates],
    }


def _warm_up() -> Document:
    return row_document({"id": "warm-up", "text": "Leeds want a striker.", "language": "en"})


def table(report: dict[str, Any]) -> Iterator[str]:
    """The report for people, in Markdown."""
    for name, value in report.items():
        if name != "rates":
            yield f"- {name}: {value}"
    yield ""
    yield "| texts | what | processes | texts/s | MB/s | speed against the index |"
    yield "|---|---|---:|---:|---:|---:|"
    for r in report["rates"]:
        ratio = f"{r['ratio']:.4f}" if r["ratio"] else ""
        speed = f"{r['texts_a_second']:,.0f} | {r['megabytes_a_second']:.2f}"
        yield f"| {r['corpus']} | {r['what']} | {r['processes']} | {speed} | {ratio} |"


def write_into(page: Path, lines: Iterable[str]) -> None:
    """Put the figures between the page's two marks, in place of those that stand there."""
    before, begin, rest = page.read_text(encoding="utf-8").partition(BEGIN)
    _, end, after = rest.partition(END)
    if not begin or not end:
        raise SystemExit(f"{page}: lacks the marks {BEGIN} and {END}, between which the figures go.")
    page.write_text(before + begin + "\n" + "\n".join(lines) + "\n" + end + after, encoding="utf-8")


def _if_there(path: Path) -> Path | None:
    return path if path.is_file() else None


def main() -> int:
    """Measure and print."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", 1)[0])
    parser.add_argument("--seconds", type=float, default=5.0, help="least time for each measurement")
    parser.add_argument("--people", type=Path, default=_if_there(SHARED / "data" / "people.csv"))
    parser.add_argument("--sentences", type=Path, default=_if_there(SHARED / "data" / "gossip_2021_02_to_09.jsonl"))
    parser.add_argument("--json", type=Path, metavar="FILE", help="also write the report as JSON")
    parser.add_argument("--docs", type=Path, metavar="FILE", help="also put the figures into this page")
    arguments = parser.parse_args()
    report = run(arguments)
    print("\n".join(table(report)))
    if arguments.json:
        arguments.json.parent.mkdir(parents=True, exist_ok=True)
        arguments.json.write_text(json.dumps(report, indent=1) + "\n", encoding="utf-8")
    if arguments.docs:
        write_into(arguments.docs, table(report))
    return 0


if __name__ == "__main__":
    sys.exit(main())

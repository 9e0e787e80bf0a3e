"""Speed of joining: the gossip column into a fresh ledger, then one more document as the ledger grows.

    python benchmarks/bench_rumours.py [--growth 100000] [--saga 2000] [--plot rumours.svg]

The first part reads, stores and joins the whole column (of the shared data). The second fills a ledger with made-up
documents whose people come as they do in the news, a few of them often and most of them once, and measures at each
size what one more document costs: stored, joined, and safely on disk. `--saga` measures instead how long
it takes to join so many texts on one person, of three weeks and in three languages.
"""

import argparse
import hashlib
import math
import os
import random
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from mercato.ledger import Ledger
from mercato.model import (
    Attribution,
    Claim,
    ClaimKind,
    ClubRef,
    Document,
    Link,
    LinkKind,
    PersonRef,
    ReaderVersion,
    Stage,
)
from mercato.register import Register, load_register
from mercato.rumours.store import RumourStore
from mercato.sources import document_from_text

ROOT = Path(__file__).resolve().parents[1]
SHARED = Path(os.environ.get("MERCATO_SHARED", ROOT.parent / "shared"))
GOSSIP = SHARED / "data" / "gossip_2021_02_to_09.jsonl"
SIZES = (1_000, 3_000, 10_000, 30_000, 100_000)
PROBES = 300
READER = ReaderVersion("made", "1")
CLUBS = ("Arsenal", "Chelsea", "Milan", "Juventus", "Roma", "Lyon", "Porto", "Ajax", "Celtic", "Valencia")
WORDS = [
    "talks",
    "keen",
    "offer",
    "deal",
    "summer",
    "move",
    "price",
    "agent",
    "fans",
    "coach",
    "season",
    "pitch",
    "bid",
]


class _Cost(NamedTuple):
    """Milliseconds."""

    clock: float
    processor: float


def column(register: Register, workers: int) -> None:
    """Read, store and join the whole gossip column by the commands, their starts counted."""
    if not GOSSIP.is_file():
        print(f"no gossip column at {GOSSIP}; set MERCATO_SHARED", file=sys.stderr)
        return
    with tempfile.TemporaryDirectory() as folder:
        reading = _seconds(folder, "read", "--as-published", "--workers", str(workers), str(GOSSIP))
        joining = _seconds(folder, "ledger", "upgrade")
        with Ledger.open(Path(folder) / "ledger.sqlite", create=False) as ledger:
            rumours = RumourStore(ledger, register).rumours()
    items = {report.document_id for rumour in rumours for report in rumour.reports}
    shared = [rumour for rumour in rumours if len(rumour.reports) > 1]
    joined = {report.document_id for rumour in shared for report in rumour.reports}
    print(f"gossip column, --workers {workers}: {reading + joining:.1f} s in all, of which joining {joining:.1f}")
    print(f"{len(rumours):,} rumours of {len(items):,} items; {len(shared):,} of several items, {len(joined):,} items")


def _seconds(home: str, *arguments: str) -> float:
    """How long a command takes that has its ledger and all else in the folder `home`."""
    settings = {name: value for name, value in os.environ.items() if not name.startswith("MERCATO_")}
    start = time.perf_counter()
    command = [sys.executable, "-m", "mercato", *arguments]
    subprocess.run(command, env=settings | {"MERCATO_HOME": home}, capture_output=True, check=True)
    return time.perf_counter() - start


def growth(register: Register, largest: int, plot: Path | None) -> None:
    """What one more document costs at each size. The ledgers take turns, so that a busy moment hits them alike."""
    rng = random.Random(7)
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        paths = _grown(Path(folder), register, rng, [size for size in SIZES if size <= largest])
        ledgers = {size: stack.enter_context(Ledger.open(path)) for size, path in paths.items()}
        stores = {size: RumourStore(ledger, register) for size, ledger in ledgers.items()}
        costs: dict[int, list[_Cost]] = {size: [] for size in ledgers}
        for probe in range(PROBES):
            for size, ledger in ledgers.items():
                costs[size].append(_one_more(ledger, stores[size], rng, size + probe))
    measured: list[tuple[int, float, float]] = []
    first = statistics.median(cost.processor for cost in costs[SIZES[0]])
    for size, some in costs.items():
        times = sorted(cost.clock for cost in some)
        middle, worst = statistics.median(times), times[int(0.95 * len(times))]
        processor = statistics.median(cost.processor for cost in some)
        measured.append((size, middle, worst))
        print(f"{size:>8,} documents: one more takes {middle:.1f} ms (95th percentile {worst:.1f} ms), ", end="")
        print(f"{processor:.1f} ms of the processor: {processor / first:.2f} times as much as at {SIZES[0]:,}")
    if plot is not None:
        plot.write_text(_svg(measured), "utf-8")
        print(f"plot: {plot}")


def _grown(folder: Path, register: Register, rng: random.Random, sizes: list[int]) -> dict[int, Path]:
    """One ledger as it was at each size."""
    growing, copies = folder / "growing.sqlite", {}
    for made, size in pairwise([0, *sizes]):
        with Ledger.open(growing) as ledger:
            with ledger.writing():
                for number in range(made, size):
                    document, claims = _made_up(rng, number)
                    ledger.append(document, claims, seen_at=_seen(document))
            RumourStore(ledger, register).update()
        copies[size] = Path(shutil.copy(growing, folder / f"{size}.sqlite"))
    os.sync()  # else the first documents wait for the copies to reach the disk
    return copies


def _one_more(ledger: Ledger, store: RumourStore, rng: random.Random, number: int) -> _Cost:
    document, claims = _made_up(rng, number)
    clock, processor = time.perf_counter(), time.process_time()
    ledger.append(document, claims, seen_at=_seen(document))
    store.update()
    return _Cost((time.perf_counter() - clock) * 1000, (time.process_time() - processor) * 1000)


def _made_up(rng: random.Random, number: int) -> tuple[Document, list[Claim]]:
    """A document on one or two people. A tenth are on one of forty stars, who change with every 4,000 documents."""
    day = datetime(2015, 1, 1, tzinfo=UTC) + timedelta(hours=number)
    people = [_person(rng, number) for _ in range(rng.choice((1, 1, 2)))]
    text = " ".join([*people, *rng.choices(WORDS, k=120)])
    document = document_from_text(text, key=f"d{number}", date=f"{day:%Y-%m-%dT%H:%M}", language="en")
    claims = []
    for place, person in enumerate(people):
        seller, buyer = rng.sample(CLUBS, 2)
        claims.append(
            Claim(
                id=hashlib.sha256(f"{number} {place}".encode()).hexdigest()[:16],
                document_id=document.id,
                kind=ClaimKind.MOVE,
                person=PersonRef(person),
                to=ClubRef(buyer),
                from_=ClubRef(seller),
                stage=rng.choice((Stage.INTEREST, Stage.TALKS, Stage.BID)),
                attribution=Attribution((Link(LinkKind.OUTLET, rng.choice(("Marca", "Bild", "The Sun"))),)),
                reader=READER,
            )
        )
    return document, claims


def _person(rng: random.Random, number: int) -> str:
    if rng.random() < 0.1:
        star = 997 * rng.randrange(40) + number // 4000
        return f"{_surname(7 * star)} {_surname(star)}"
    return f"Given{rng.randrange(900)} {_surname(rng.randrange(60_000))}"


def _surname(number: int) -> str:
    """One of 60,000 surnames that sound different."""
    letters = "bdfglmnprstvk"
    found = ""
    for _ in range(5):
        number, rest = divmod(number, len(letters))
        found += letters[rest] + "aeiou"[rest % 5]
    return found.capitalize()


def _seen(document: Document) -> datetime:
    assert document.published is not None
    return document.published.latest


def saga(register: Register, size: int) -> None:
    """Join many texts on one person, of which each tenth is made from an earlier one."""
    rng = random.Random(7)
    words = [_surname(number) if number % 9 == 8 else _surname(number).lower() for number in range(3_000)]
    weights = [1 / rank for rank in range(1, len(words) + 1)]
    texts: list[list[str]] = []
    with tempfile.TemporaryDirectory() as folder, Ledger.open(Path(folder) / "saga.sqlite") as ledger:
        with ledger.writing():
            for number in range(size):
                own = rng.choices(words, weights, k=rng.randrange(30, 600))
                texts.append(own[:20] + rng.choice(texts)[20:] if number % 10 == 9 else own)
                day = datetime(2025, 7, 1, tzinfo=UTC) + timedelta(weeks=3) * number / size
                document = document_from_text(
                    " ".join(texts[-1]), key=f"d{number}", date=day.isoformat(), outlet=f"Paper {number % 90}",
                    language=rng.choice(("en", "en", "it", "es")),
                )  # fmt: skip
                claim = replace(_made_up(rng, number)[1][0], document_id=document.id, person=PersonRef("Ivo Brankov"))
                ledger.append(document, [replace(claim, from_=ClubRef("Benfica"))], seen_at=_seen(document))
        start = time.process_time()
        RumourStore(ledger, register).update()
        print(f"{size:,} texts on one person: joined in {time.process_time() - start:.1f} s of the processor")


def _svg(measured: list[tuple[int, float, float]]) -> str:
    """Cost against size, both axes from zero, size by its logarithm."""
    highest = max(50.0, *(worst for _, _, worst in measured))
    points = [(60 + 110 * math.log10(size / 100), mid, worst) for size, mid, worst in measured]

    def y(ms: float) -> float:
        return 220 - 190 * ms / highest

    lines = []
    for place, colour in ((1, "#136"), (2, "#999")):
        corners = " ".join(f"{point[0]:.0f},{y(point[place]):.0f}" for point in points)
        lines.append(f'<polyline fill="none" stroke="{colour}" points="{corners}"/>')
    labels = [
        f'<text x="{p[0]:.0f}" y="240" text-anchor="middle">{size:,}</text>'
        for p, (size, _, _) in zip(points, measured, strict=True)
    ]
    marks = [f'<text x="50" y="{y(ms):.0f}" text-anchor="end">{ms:g}</text>' for ms in (0, 25, 50)]
    limit = f'<line x1="60" x2="420" y1="{y(50):.0f}" y2="{y(50):.0f}" stroke="#c33" stroke-dasharray="4"/>'
    title = (
        '<text x="60" y="16">ms for one more document (dark: median, grey: 95th percentile), by documents held</text>'
    )
    body = "\n".join([title, limit, *lines, *labels, *marks])
    return f'<svg xmlns="http://www.w3.org/2000/svg" width="620" height="250" font-size="11">\n{body}\n</svg>\n'


def main() -> None:
    """Run both parts."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--growth", type=int, default=100_000, help="largest ledger; 0 leaves the part out")
    parser.add_argument("--plot", type=Path, help="write the costs as an SVG")
    parser.add_argument("--saga", type=int, help="join so many texts on one person, and nothing else")
    options = parser.parse_args()
    register = load_register()
    if options.saga:
        saga(register, options.saga)
        return
    for workers in (1, 2):
        column(register, workers)
    if options.growth:
        growth(register, options.growth, options.plot)


if __name__ == "__main__":
    main()

"""Fit the model of circumstances on labelled moves, and say by those kept aside how well it reads."""

import csv
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, reduce
from operator import or_
from pathlib import Path
from typing import NamedTuple

import numpy as np

from mercato.engines.batches import Pace, in_batches, usual_workers
from mercato.errors import DataFileError, Misused
from mercato.evaluation.logit import FEWEST, Choice, Floats, fit_logit
from mercato.evaluation.matching import same_claim
from mercato.evaluation.runner import corpus_sets
from mercato.evaluation.scoring import Match
from mercato.extraction import RuleReader
from mercato.extraction.circumstances import (
    Circumstance,
    Circumstances,
    Cue,
    Zone,
    is_undecided,
    likeliest,
)
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel, zones_of
from mercato.model import Document
from mercato.model.schema import claim_to_schema
from mercato.sources import document_from_text

TABLE = "circumstances.csv"
COLUMNS = ("id", "language", "day", "text", "person", "to", "circumstance", "part")
FIT = "fit"
"""The part that is learned from; every other is kept aside under its name."""
_MARKED = re.compile(r"\[\[(.*?)\]\]")
_SLACK = 12  # characters by which a cue may miss the marked words
_TRAITS = 2.0  # how large a trait's weight is expected to be, against a word's


class Labelled(NamedTuple):
    """A move of a text with its `circumstance`, which may be empty, and the words that are `marked` as telling it."""

    document: Document
    person: str
    to: str
    circumstance: str
    marked: list[str]
    part: str


class Example(NamedTuple):
    """One question on a move that is found: whether it `is_so`, which cues tell that, and where the rules stand."""

    part: str
    asked: Circumstance
    is_so: bool
    cues: list[Cue]
    right: list[bool]
    is_ruled: bool
    is_undecided: bool


def labelled_moves(folder: Path) -> Iterator[Labelled]:
    """The rows of a folder's table; see docs/corpus.md. Raises DataFileError where it is missing or wrong."""
    path, sets = folder / TABLE, cache(lambda: list(corpus_sets(folder)))
    try:
        rows = list(csv.DictReader(path.read_text(encoding="utf-8-sig").splitlines(keepends=True), restval=""))
    except (OSError, ValueError, csv.Error) as fault:
        raise DataFileError(f"{path} can't be read ({fault}). Give a folder with such a table.") from fault
    for number, row in enumerate(rows, 2):
        if set(COLUMNS) - set(row) or row["circumstance"] not in ("", *Circumstance):
            raise DataFileError(
                f"{path}, row {number}: it needs the columns {', '.join(COLUMNS)}, "
                f"with {', '.join(Circumstance)} or nothing as its circumstance."
            )
        if text := _MARKED.sub(r"\1", row["text"].replace(r"\n", "\n")):
            document = document_from_text(text, key=f"{path}:{number}", date=row["day"], language=row["language"])
        elif annotated := next(
            filter(None, (one.document(row["id"]) for one in sets() if row["id"] in one.gold)), None
        ):
            document = annotated
        else:
            raise DataFileError(f"{path}, row {number}: {row['id']!r} is no text of {folder}. Give an id or a text.")
        yield Labelled(
            document, row["person"], row["to"], row["circumstance"], _MARKED.findall(row["text"]), row["part"]
        )


def examples_of(moves: Iterable[Labelled], reader: RuleReader, step: Callable[[], None]) -> Iterator[Example]:
    """Those of the moves that the reader finds. `step` is called for each. Raises Misused where it has no networks."""
    if reader.judge is None:
        raise Misused("Circumstances are learned beside the networks, which are switched off. Unset MERCATO_NETWORK.")
    unaided = RuleReader(reader.register, judge=replace(reader.judge, circumstances=None))

    def work(batch: list[Labelled]) -> list[list[Example]]:
        return [list(_examples(move, unaided)) for move in batch]

    for _, found in in_batches(work, moves, lambda move: len(move.document.text), Pace(workers=usual_workers())):
        step()
        yield from found


def _examples(move: Labelled, reader: RuleReader) -> Iterator[Example]:
    claims, wanted = reader.read(move.document), {"kind": "move", "person": move.person, "to": move.to}
    claim = next((one for one in claims if same_claim(wanted, claim_to_schema(one))), None)
    if claim is None or (trace := reader.proposed(move.document)[1]) is None:
        return
    text = Circumstances(trace, claims)
    starts = ((move.document.text.find(words), len(words)) for words in move.marked)
    marked = [range(start - _SLACK, start + length + _SLACK) for start, length in starts if start >= 0]
    is_dated = text.is_winter and claim.when is not None and claim.when.window == text.summer
    for asked, is_ruled in ((Circumstance.SUMMER, is_dated), (Circumstance.RETURN, claim.loan_return)):
        cues, is_so = list(text.cues(claim, asked)), move.circumstance == asked
        right = [is_so and (not marked or any(cue.start in words for words in marked)) for cue in cues]
        yield Example(move.part, asked, is_so, cues, right, is_ruled, is_undecided(claim, asked))


def fit_circumstances(examples: Sequence[Example]) -> LinearModel:
    """The model of the part `FIT`; the same examples give the same one. Raises Misused where they teach nothing."""
    choices: dict[Circumstance, list[Choice]] = defaultdict(list)
    for one in examples:
        if one.part == FIT and one.cues and any(one.right) is one.is_so:
            choices[one.asked].append(Choice(np.zeros(0, np.int64), [cue.keys for cue in one.cues], one.right))
    models = [fit_logit(some, _scales) for some in choices.values() if sum(any(one.right) for one in some) >= FEWEST]
    if not models:
        raise Misused(f"Too few moves with a circumstance are found in the part {FIT!r}. Label more of them.")
    return reduce(or_, models)


def _scales(keys: Ints) -> Floats:
    return np.where(zones_of(keys) == Zone.TRAIT, _TRAITS, 1.0)


def judged(examples: Iterable[Example], model: LinearModel | None) -> dict[tuple[str, Circumstance], Match]:
    """For each part kept aside and each circumstance, how many moves get it rightly, get it at all, and have it."""
    answers: dict[tuple[str, Circumstance], list[tuple[bool, bool, bool]]] = defaultdict(list)
    for one in examples:
        if one.part != FIT:
            is_told = one.is_ruled or bool(model and one.is_undecided and likeliest(one.cues, one.asked, model))
            answers[one.part, one.asked].append((is_told and one.is_so, is_told, one.is_so))
    return {key: Match(*map(sum, zip(*found, strict=True))) for key, found in sorted(answers.items())}

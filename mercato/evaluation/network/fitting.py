"""Fit the learned step of the reader, and say by texts kept aside what its chances are worth."""

import json
import math
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import numpy as np

from mercato.engines.batches import Pace, in_batches, usual_workers
from mercato.errors import Misused, needing
from mercato.evaluation.cases import case_files, case_set
from mercato.evaluation.matching import ClaimRow
from mercato.evaluation.network.examples import example, feature_counts
from mercato.evaluation.network.variants import VARIANTS, Text, text_of
from mercato.evaluation.network.word_vectors import NO_VECTORS, load_encoder, word_vectors
from mercato.evaluation.runner import GoldSet
from mercato.evaluation.training import ASIDE, Fit, fit, gather, is_kept_aside
from mercato.extraction import RuleReader
from mercato.extraction.learned.briefs import BRIEFS_FILE, BRIEFS_RECORD
from mercato.extraction.learned.decisions import Record
from mercato.extraction.learned.inputs.candidates import Candidates
from mercato.extraction.learned.inputs.layout import Inputs
from mercato.extraction.learned.judge import RECORD, Judge, Proposal, load_judge
from mercato.extraction.learned.network import (
    UNKNOWN,
    WEIGHTS,
    Ensemble,
    Weights,
    feature_rows,
    load_weights,
    network_files,
)
from mercato.model import Claim, Document

_USUAL = 120_000  # tokens of a set that is read once in each epoch
_OFTENEST = 2  # times that a small set is read in an epoch
_STRESS = 3
_REHEARSED = 0.25  # of its usual visits that a set has while another one is new
_GRAIN = 2**-9  # the finest that weights are rounded to
_COARSEST, _FINER = 2, 0.4  # a vector's grain is so many standard deviations, over this power of its number of texts
_HISTORY = ("trained", "epochs", "rate", "keep", "encoder", "stressed", "new", "texts", "after")
_LOG_ODDS = "log odds"
_Annotated = tuple[Document, Sequence[ClaimRow]]


@dataclass(frozen=True, slots=True)
class Recipe:
    """What whoever trains may choose."""

    epochs: int | None = None
    rate: float | None = None
    """The greatest learning rate."""
    networks: int | None = None
    """How many are to read together: by default one, or as many as are fine-tuned."""
    stressed: tuple[str, ...] = ()
    """The names of the sets that are nearest to what is to be read: they are looked at more often."""
    new: tuple[str, ...] = ()
    """The names of the sets that are to be learned now; the others are only rehearsed (Robins, 1995)."""
    encoder: str | None = None
    """The name or folder of a pretrained encoder that tells what words mean."""
    after: Path | None = None
    """The folder of the networks that are to be fine-tuned."""
    keep: float = 0.0
    """The share of their weights in the result, a mean of those before and after (Wortsman and others, 2022)."""
    compact: bool = False
    """Whether to make the files small: words that these texts hardly have are then forgotten."""


@dataclass(frozen=True, slots=True)
class Trained:
    """The weights of each network, with their record. `judged` has the figures on the texts kept aside."""

    weights: Sequence[Mapping[str, Any]]
    judged: Fit
    texts: Mapping[str, int]
    recipe: Recipe
    after: Mapping[str, Any]
    """What the network that was fine-tuned had learned from."""

    @property
    def record(self) -> Record:
        """What is applied beside the weights."""
        return Record(self.judged.weights.get(_LOG_ODDS, 1.0), self.judged.intercept, self.judged.threshold)

    def plain(self) -> dict[str, Any]:
        """As JSON: the record that is shipped, with what the network was trained on."""
        record = self.record
        judged = self.judged
        return {
            "slope": record.slope, "offset": record.offset, "threshold": record.threshold,
            "trained": datetime.now(tz=UTC).date().isoformat(), "epochs": self.recipe.epochs, "rate": self.recipe.rate,
            "keep": self.recipe.keep, "encoder": self.recipe.encoder, "stressed": list(self.recipe.stressed),
            "new": list(self.recipe.new), "texts": dict(self.texts), "after": dict(self.after),
            "kept aside": {
                "texts": f"one in {ASIDE}", "claims": judged.gathered.wanted, "chances": judged.folds.plain(),
                "f1 by threshold": {str(threshold): value for threshold, value in judged.f1.items()},
            },
        }  # fmt: skip

    def write(self, folder: Path) -> None:
        """Writes the files that MERCATO_NETWORK takes, in the place of any networks that the folder has."""
        folder.mkdir(parents=True, exist_ok=True)
        written = [folder / WEIGHTS.replace("*", f"-{at + 1}") for at in range(len(self.weights))]
        for path, weights in zip(written, self.weights, strict=True):
            np.savez_compressed(path, allow_pickle=False, **weights)
        for earlier in set(network_files(folder)).difference(written):  # it would have a voice
            earlier.unlink()
        for name in (BRIEFS_FILE, BRIEFS_RECORD):  # it corrects the networks that are gone
            (folder / name).unlink(missing_ok=True)
        text = json.dumps(self.plain(), ensure_ascii=False, indent=1)
        (folder / RECORD).write_text(text + "\n", encoding="utf-8")


class Lesson(NamedTuple):
    """An annotated text, and the same as the network is `given` it."""

    text: Text
    given: Inputs


class JudgedReader:
    """Tells how sure a network is of each claim, as something that confidence can be fitted on."""

    def __init__(self, reader: RuleReader, ensemble: Ensemble) -> None:
        self.reader = reader
        self.judge = Judge(ensemble)

    def traced(self, document: Document) -> list[tuple[Claim, dict[str, float]]]:
        """All claims of a document with the log-odds that the network gives them."""
        claims, trace = self.reader.proposed(document)
        if trace is None:
            return []
        (judged,) = self.judge.judged([Proposal(document, trace, claims)])
        return [(claim, {_LOG_ODDS: _log_odds(claim.confidence)}) for claim in judged if claim.confidence is not None]


def _log_odds(chance: float) -> float:
    chance = min(max(chance, 1e-4), 1 - 1e-4)
    return math.log(chance / (1 - chance))


def train_network(sets: Sequence[GoldSet], reader: RuleReader, recipe: Recipe, tell: Callable[[str], None]) -> Trained:
    """Trains on annotated texts and fits chances and threshold on every twentieth, which is kept aside for that.

    `reader` is one whose rules decide alone. `tell` hears how far it is.

    Raises NotInstalled without PyTorch; Misused without texts, or for an unknown set or encoder; DataFileError where
    the folder to begin from holds no network.
    """
    names = [*(some.name for some in sets), *VARIANTS]
    for option, asked in (("--stress", recipe.stressed), ("--new", recipe.new)):
        if unknown := [name for name in asked if name not in names]:
            raise Misused(f"{option} {unknown[0]}: no such set. Name one of {', '.join(names)}.")
    with needing("Training the learned step", "torch"):
        from mercato.evaluation.network.descent import first_model, train
        from mercato.evaluation.network.model import FINE_TUNING, Settings

    starts, history = _fitted(recipe.after) if recipe.after else ([], {})
    encoder = load_encoder(recipe.encoder) if recipe.encoder else None
    by_set = _read(sets, reader, tell)
    read = [(lesson.text.document, lesson.given) for lessons in by_set.values() for lesson in lessons]
    visits, texts = _visits(by_set, recipe), {name: len(lessons) for name, lessons in by_set.items()}
    settings = FINE_TUNING if starts else Settings()
    settings = replace(settings, epochs=recipe.epochs or settings.epochs, rate=recipe.rate or settings.rate)
    examples, meanings = [given for _, given in read], word_vectors(read, encoder) if encoder else NO_VECTORS
    fitted = []
    for number in range(recipe.networks or len(starts) or 1):
        tell(f"network {number + 1}")
        start = starts[number % len(starts)] if starts else None
        model = first_model(examples, replace(settings, seed=settings.seed + number), start, meanings)
        train(model, examples, visits, lambda at, loss: tell(f"round {at} of {settings.epochs}: {loss:.3f}"))
        fitted.append(blended(start, model.weights(), recipe.keep) if start and recipe.keep else model.weights())
    if recipe.compact:
        counts = feature_counts(lesson.given for name in by_set if name not in VARIANTS for lesson in by_set[name])
        fitted = [compacted(weights, counts) for weights in fitted]
    aside = [_without(annotated, aside=False) for annotated in sets]
    judged = fit(gather(aside, JudgedReader(reader, Ensemble(fitted))))
    return Trained(fitted, judged, texts, replace(recipe, epochs=settings.epochs, rate=settings.rate), history)


def _read(sets: Sequence[GoldSet], reader: RuleReader, tell: Callable[[str], None]) -> dict[str, list[Lesson]]:
    """The texts to learn from, set by set, and then their variants."""
    read: dict[str, list[Lesson]] = defaultdict(list)
    for annotated in [*map(case_set, case_files()), *(_without(some, aside=True) for some in sets)]:
        pairs = ((text.document, text.gold) for text in annotated.texts())
        read[annotated.name] += lessons_of(pairs, reader, usual_workers())
        tell(f"{annotated.name}: {len(read[annotated.name]):,} texts")
    texts = [lesson.text for lessons in read.values() for lesson in lessons]
    for name, make in VARIANTS.items():
        read[name] += lessons_of(make(texts, Random(name)), reader, usual_workers())
        tell(f"{name}: {len(read[name]):,} texts")
    return read


def _visits(read: Mapping[str, Sequence[Lesson]], recipe: Recipe) -> list[float]:
    """How often each text is read in an epoch."""
    tokens = {name: sum(len(lesson.given["token.party"]) for lesson in lessons) for name, lessons in read.items()}
    times = visits_by_set({name: count for name, count in tokens.items() if count}, recipe)
    return [times[name] for name, lessons in read.items() for _ in lessons]


def visits_by_set(tokens: Mapping[str, int], recipe: Recipe) -> dict[str, float]:
    """How often each set of so many tokens is read in an epoch. A new set is stressed."""
    others = _REHEARSED if recipe.new else 1.0
    return {
        name: how_often(count, True) if name in recipe.new else others * how_often(count, name in recipe.stressed)
        for name, count in tokens.items()
    }


def how_often(tokens: int, stressed: bool) -> float:
    """How often a set of so many tokens is read in an epoch.

    A set counts by the square root of its size, or what it alone shows is drowned (Conneau and Lample, 2019).
    """
    share = math.sqrt(_USUAL / tokens)
    return _STRESS * min(share, 1) if stressed else min(share, _OFTENEST)


def blended(before: Mapping[str, Any], after: Mapping[str, Any], keep: float) -> dict[str, Any]:
    """A mean of a network and what fine-tuning made of it; features that are new had zeros."""
    old = {**before, "vectors": before["vectors"][feature_rows(before["vocabulary"], after["vocabulary"])]}
    weights = [name for name in after if name != "vocabulary"]
    means = {name: np.float16(keep * np.float32(old[name]) + (1 - keep) * np.float32(after[name])) for name in weights}
    return {**after, **means}


def compacted(weights: Mapping[str, Any], texts: Counter[int]) -> dict[str, Any]:
    """Weights that read about alike and compress far better; `texts` says how many have each feature.

    The rarer a feature, the less an error in its vector costs, and the more coarsely that is rounded.
    """
    counts = np.array([texts[id_] for id_ in weights["vocabulary"].tolist()])
    kept = (counts > 1) | (weights["vocabulary"] == UNKNOWN)
    vectors = weights["vectors"].astype(np.float32)
    grains = 2 ** np.log2(_COARSEST * vectors.std() / counts[kept, None].clip(1) ** _FINER).round()
    steps = {name: _rounded(weights[name], _GRAIN) for name in weights if name not in ("vocabulary", "vectors")}
    return {**steps, "vocabulary": weights["vocabulary"][kept], "vectors": _rounded(vectors[kept], grains.clip(_GRAIN))}


def _rounded(values: Any, grain: Any) -> Any:
    return (np.round(values / grain) * grain + 0).astype(np.float16)  # the sum makes one value of -0 and 0


def _fitted(folder: Path) -> tuple[list[Weights], dict[str, Any]]:
    """The weights of each network in a folder, and what they have learned from."""
    load_judge(folder)  # says what is wrong with any file
    record = json.loads((folder / RECORD).read_text(encoding="utf-8"))
    weights = [load_weights(path) for path in network_files(folder)]
    return weights, {name: record[name] for name in _HISTORY if name in record}


def lessons_of(pairs: Iterable[_Annotated], reader: RuleReader, workers: int = 1) -> Iterator[Lesson]:
    """Those of some annotated documents in which anything may be claimed. The number of `workers` changes none."""

    def work(batch: list[_Annotated]) -> list[Lesson | None]:
        return [_lesson(document, gold, reader) for document, gold in batch]

    done = in_batches(work, pairs, lambda pair: len(pair[0].text), Pace(workers=workers))
    return (lesson for _, lesson in done if lesson)


def _lesson(document: Document, gold: Sequence[ClaimRow], reader: RuleReader) -> Lesson | None:
    claims, trace = reader.proposed(document)
    if trace is None or not (candidates := Candidates(trace, claims)).all:
        return None
    text = text_of(document, gold, candidates)
    return Lesson(text, example(candidates, text.gold))


def _without(annotated: GoldSet, aside: bool) -> GoldSet:
    """A set without the texts that are kept aside, or with those alone."""
    gold = {text_id: claims for text_id, claims in annotated.gold.items() if is_kept_aside(text_id) is not aside}
    return replace(annotated, gold=gold)

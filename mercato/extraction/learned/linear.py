"""The weights of a sparse linear model: what the small models beside the networks are made of."""

from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from zipfile import BadZipFile

import numpy as np
from numpy.typing import NDArray

from mercato.errors import DataFileError
from mercato.extraction.learned.inputs.layout import Ints

ZONE_BITS = 3


def zoned(features: Iterable[int], zone: int, bits: int = ZONE_BITS) -> Ints:
    """The keys of some features in a `zone`, which takes their last `bits`: a word weighs by where it stands."""
    return np.array(sorted(set(features)), np.int64) << bits | zone


def zones_of(keys: Ints) -> Ints:
    """The zone of each key that `zoned` has made with the usual bits."""
    return np.asarray(keys % 2**ZONE_BITS)


@dataclass(frozen=True, slots=True)
class LinearModel:
    """The `weights`, in log-odds, of some `keys`, which are in order; any other counts nothing."""

    keys: Ints
    weights: NDArray[np.float32]

    def score(self, keys: Ints) -> float:
        """The sum of the weights of these keys."""
        return float(self.scores(keys))

    def scores(self, keys: Ints) -> NDArray[np.float32]:
        """The same for each column, where a key has several weights."""
        at = self.keys.searchsorted(keys)
        return np.asarray(self.weights[at[self.keys.take(at, mode="clip") == keys]].sum(0))

    def __or__(self, other: LinearModel) -> LinearModel:
        """Both models in one; they are of different questions, and share no key."""
        keys, weights = np.concatenate([self.keys, other.keys]), np.concatenate([self.weights, other.weights])
        return LinearModel(np.sort(keys), weights[keys.argsort()])

    def save(self, path: Path) -> None:
        """Writes the file that `load_linear_model` reads."""
        with path.open("wb") as file:
            np.savez_compressed(file, keys=self.keys, weights=self.weights.astype(np.float16))


def load_linear_model(path: Path, columns: tuple[int, ...] = ()) -> LinearModel:
    """The model of a fitted file, which is named for what it tells. Raises DataFileError where it can't be read."""
    try:
        with np.load(path, allow_pickle=False) as stored:
            model = LinearModel(stored["keys"].astype(np.int64), stored["weights"].astype(np.float32))
        if model.keys.ndim != 1 or model.weights.shape != (len(model.keys), *columns) or not len(model.keys):
            raise ValueError("it has no weight for each key")
    except (OSError, EOFError, ValueError, KeyError, BadZipFile) as fault:
        raise DataFileError(
            f"{path}: no model of {path.stem} can be read from it ({fault}). "
            f"Write one with `mercato train-{path.stem} --write`."
        ) from fault
    return model

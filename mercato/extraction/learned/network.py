"""Fitted networks, applied by NumPy. `layers.py` says what one is made of, `mercato train-network` fits them."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import accumulate, pairwise
from pathlib import Path
from zipfile import BadZipFile

import numpy as np
from threadpoolctl import ThreadpoolController

from mercato.errors import DataFileError
from mercato.extraction.learned.inputs.layout import Inputs, Ints, as_one, distinct
from mercato.extraction.learned.layers import SCORED, Array, Scores, scores

Weights = Mapping[str, Array]
"""Those of one network, named as PyTorch names them."""
WEIGHTS = "weights*.npz"
"""The files of a folder that each hold a network."""
UNKNOWN = -1
"""The feature that stands for all without weights; the first of every vocabulary."""
_LATEST = "wording.bias"  # of the step that the network was given last
_PIECE = 2048  # rows that are reduced at once: they stay in the processor's cache
_LARGE_BLOCK = 30 * 2**20  # bytes; glibc heeds one of up to 32 MB, and then keeps twice as much at most
_HALF = np.array(0.5, np.float32)


def feature_rows(vocabulary: Ints, features: Ints) -> Ints:
    """Where each feature stands in a sorted vocabulary; 0 for one that doesn't."""
    rows = vocabulary.searchsorted(features, side="right") - 1
    return np.where(vocabulary[rows] == features, rows, 0)


class Ensemble:
    """The `Steps` of fitted networks, which began from different draws and so err in other places.

    Their log-odds are averaged (Lakshminarayanan and others, 2017). They take each step together, along a first axis
    of all arrays: in a short text a call of NumPy costs more than its arithmetic.
    """

    def __init__(self, networks: Sequence[Weights]) -> None:
        self._vocabulary = distinct(np.concatenate([weights["vocabulary"] for weights in networks]))
        self._vectors = np.array(
            [weights["vectors"][feature_rows(weights["vocabulary"], self._vocabulary)] for weights in networks],
            np.float32,
        )
        steps = networks[0].keys() - {"vocabulary", "vectors"}
        self._weights = {name: np.array([weights[name] for weights in networks], np.float32) for name in steps}
        linear = (name.removesuffix(".bias") for name in steps if name.endswith(".bias"))
        self._matrices = {
            name: (self._weights[f"{name}.weight"].mT.copy(), self._weights[f"{name}.bias"][:, None]) for name in linear
        }
        self._cells = {name.split()[0]: self._cell(name.split()[0]) for name in steps if "forwards.weight_ih" in name}
        self._threads = ThreadpoolController().select(user_api="blas")
        # Once it has freed so large a block, glibc keeps smaller ones for the next text. Else it gives them back, and
        # each page is faulted in anew (M_MMAP_THRESHOLD in `man mallopt`). This block is never touched.
        np.empty(_LARGE_BLOCK, np.uint8)

    def scores(self, given: Inputs) -> Scores:
        """Scores a document. On one thread: on matrices this small more would wait for each other."""
        with self._threads.limit(limits=1):
            each, _ = scores(self, given)
        return Scores(*(np.add.reduce(part) / len(part) for part in each))

    def scores_of_each(self, documents: Sequence[Inputs]) -> list[Scores]:
        """Scores documents in one pass. Their company changes a score by no more than the rounding of float32."""
        if len(documents) < 2:
            return [self.scores(given) for given in documents]
        parts = []
        for part, column in zip(self.scores(as_one(documents)), SCORED, strict=True):
            ends = accumulate((len(given[column]) for given in documents), initial=0)
            parts.append([part[start:end] for start, end in pairwise(ends)])
        return [Scores(*own) for own in zip(*parts, strict=True)]

    def _cell(self, name: str) -> tuple[Array, Array, Array]:
        """The weights of an LSTM by gate, network and direction: of its input, of its state, and its biases.

        Those of the three sigmoid gates are halved and come first: sigmoid(x) = (1 + tanh(x / 2)) / 2, so that one
        call of tanh serves all four.
        """

        def gates(part: str) -> Array:
            both = np.array([self._weights[f"{name} {way}.{part}_l0"] for way in ("forwards", "backwards")])
            by_gate = both.reshape(*both.shape[:2], 4, both.shape[2] // 4, -1).transpose(2, 1, 0, 4, 3)[[0, 1, 3, 2]]
            by_gate[:3] /= 2
            return np.ascontiguousarray(by_gate)

        return gates("weight_ih"), gates("weight_hh"), gates("bias_ih") + gates("bias_hh")

    def bags(self, features: Array, owners: Array) -> Array:
        """See `Steps`."""
        rows, sizes = feature_rows(self._vocabulary, features), np.bincount(owners)
        sums = np.zeros((len(self._vectors), len(sizes), self._vectors.shape[-1]), np.float32)
        for some, places in _side_by_side(sizes):
            padded = rows[places]
            padded[1:] *= places[1:] > places[:-1]  # for a repeated row the first vector, which is all zeros
            sums[:, some] = np.add.reduce(self._vectors.take(padded, 1), 1)
        return sums

    def table(self, name: str, rows: Array, _count: int, _width: int) -> Array:
        """See `Steps`."""
        return self._weights[f"{name}.weight"].take(rows, 1)

    def linear(self, name: str, x: Array, _width: int) -> Array:
        """See `Steps`."""
        matrix, bias = self._matrices[name]
        mapped = x @ matrix
        mapped += bias
        return mapped

    def linear_at(self, name: str, x: Array, rows: Array, width: int) -> Array:
        """See `Steps`."""
        used = np.bincount(rows).nonzero()[0]
        places = np.empty(x.shape[1], np.int64)
        places[used] = np.arange(len(used))
        return self.linear(name, x.take(used, 1), width).take(places[rows], 1)

    def recurrent(self, name: str, x: Array, ends: Array) -> Array:
        """See `Steps`. All sentences take each step together, the longest first, so that those left lie in front."""
        of_input, of_state, bias = self._cells[name]
        lengths = np.diff(ends, prepend=-1)
        order = np.argsort(-lengths)
        time, sentence = np.nonzero(np.arange(lengths[order[0]])[:, None] < lengths[order])
        rows = np.array([(ends - lengths + 1)[order][sentence] + time, ends[order][sentence] - time])
        given = x.take(rows, 1) @ of_input
        given += bias
        state = memory = np.zeros((len(x), 2, len(ends), bias.shape[-1]), np.float32)
        states, reached = [], 0
        for count in np.bincount(time).tolist():
            gates = state[..., :count, :] @ of_state
            gates += given[..., reached : reached + count, :]
            opened = np.tanh(gates, out=gates)[:3]
            opened *= _HALF
            opened += _HALF
            memory = gates[1] * memory[..., :count, :] + gates[0] * gates[3]
            state = gates[2] * np.tanh(memory)
            states.append(state)
            reached += count
        both = np.empty((*x.shape[:2], 2, bias.shape[-1]), np.float32)
        both[:, rows, [[0], [1]]] = np.concatenate(states, 2)
        return both.reshape(*x.shape[:2], -1)

    def take(self, x: Array, rows: Array) -> Array:
        """See `Steps`."""
        return x.take(rows, 1)

    def pool(self, x: Array, groups: Array, count: int) -> Array:
        """See `Steps`."""
        order = groups.argsort(kind="stable")
        greatest = np.zeros((len(x), count, x.shape[-1]), np.float32)
        for some, places in _side_by_side(np.bincount(groups)):
            greatest[:, some] = np.maximum.reduce(x.take(order[places], 1), 1, initial=0)
        return greatest

    def attend(self, x: Array, logits: Array, groups: Array) -> Array:
        """See `Steps`."""
        weights, first = np.exp(logits.clip(-20, 20))[..., None], groups.searchsorted(np.arange(groups[-1] + 1))
        return np.add.reduceat(x * weights, first, 1) / np.add.reduceat(weights, first, 1)

    def relu(self, x: Array) -> Array:
        """See `Steps`."""
        return x.clip(0, np.inf)  # several times as fast as the maximum with a lone zero

    def sigmoid(self, x: Array) -> Array:
        """See `Steps`."""
        return (1 + np.tanh(x / 2)) / 2

    def log(self, x: Array) -> Array:
        """See `Steps`."""
        return np.log(x)

    def norm(self, x: Array) -> Array:
        """See `Steps`."""
        return x * ((np.einsum("nij,nij->ni", x, x) / x.shape[-1] + 1e-3) ** -0.5)[..., None]

    def dropout(self, x: Array) -> Array:
        """See `Steps`."""
        return x

    def shaken(self, x: Array) -> Array:
        """See `Steps`."""
        return x


def _side_by_side(sizes: Ints) -> Iterator[tuple[Ints, Ints]]:
    """Groups of about one size, each with a column of its rows' places; a smaller one repeats its last row.

    The rows stand group by group. To reduce such columns together is several times as fast as NumPy's `reduceat`.
    """
    ends, left = sizes.cumsum(), sizes.nonzero()[0]
    left = left[sizes[left].argsort()]
    while len(left):
        largest = int(sizes[left[-1]])
        count = max(1, _PIECE // largest)
        left, some = left[:-count], left[-count:]
        yield some, ends[some] - np.maximum(sizes[some] - np.arange(largest)[:, None], 1)


def network_files(folder: Path) -> list[Path]:
    """The fitted files of a folder, in order. Raises DataFileError where it has none."""
    if found := sorted(folder.glob(WEIGHTS)):
        return found
    raise DataFileError(f"{folder}: no network in it ({WEIGHTS}). Write one with `mercato train-network --write`.")


def load_weights(path: Path) -> Weights:
    """The network of a fitted file. Raises DataFileError where it can't be read as one."""
    try:
        with np.load(path, allow_pickle=False) as stored:
            if not {"vocabulary", "vectors", _LATEST} <= stored.keys():
                raise ValueError("it was trained by an earlier mercato")
            return dict(stored)
    except (OSError, EOFError, ValueError, KeyError, BadZipFile) as fault:
        raise DataFileError(
            f"{path}: no network can be read from it ({fault}). Write one with `mercato train-network --write`."
        ) from fault


def load_ensemble(folder: Path) -> Ensemble:
    """All networks of a folder. Raises DataFileError where it has none, or they can't read together."""
    networks = [load_weights(path) for path in network_files(folder)]
    try:
        return Ensemble(networks)
    except (KeyError, ValueError) as fault:
        raise DataFileError(
            f"{folder}: its networks are not of one form ({fault}). Write them with `mercato train-network --write`."
        ) from fault

"""The network of `mercato.extraction.learned.layers` in PyTorch, with weights that learn."""

from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass

import numpy as np
import torch
from torch import nn
from torch.nn import functional

from mercato.evaluation.network.loss import Batch
from mercato.evaluation.network.word_vectors import WordVectors
from mercato.extraction.learned.inputs.layout import Inputs, Ints, as_one
from mercato.extraction.learned.layers import FEATURE_WIDTH, WIDTH, Array
from mercato.extraction.learned.network import UNKNOWN, feature_rows

_MEANING = "meaning"  # the step from a pretrained vector to ours


@dataclass(frozen=True, slots=True)
class Settings:
    """How to train. Chosen on texts kept aside; see `docs/reading.md`."""

    epochs: int = 22
    rate: float = 3e-3
    decay: float = 0.1
    batch: int = 4500  # tokens
    dropout: float = 0.15
    features_lost: float = 0.22  # share that is hidden at each look
    words_lost: float = 0.1  # share that is hidden whole: with one of its features left a word is still known
    fewest: int = 15  # a feature that fewer texts and variants have gets no vector of its own
    seed: int = 1
    read_once: float = 1 / 3  # share of the epochs, the first, without a second reading: nothing is known by heart yet
    weighed_from: float = 0.5  # share of the epochs after which a text is read as often as is due; at first once
    agreement: float = 1.0  # weight of two readings of a text agreeing
    push: float = 0.12  # share of its length by which a word's vector is moved in the second, on average


FINE_TUNING = Settings(epochs=4, rate=1e-3, weighed_from=0)


class Model:
    """The `Steps` of the network with weights that learn; those of a step are made when it is first taken."""

    def __init__(self, vocabulary: Ints, settings: Settings, pretrained: WordVectors) -> None:
        self.vocabulary = vocabulary
        self.settings = settings
        self.vectors = (0.05 * torch.randn(len(vocabulary), FEATURE_WIDTH)).requires_grad_()
        self.learns = torch.ones(len(vocabulary), dtype=torch.bool)  # which of the vectors get gradients
        self.pretrained = pretrained
        self.steps = nn.ModuleDict({_MEANING: nn.Linear(pretrained.vectors.shape[1], FEATURE_WIDTH, bias=False)})
        self.dice: torch.Generator | None = None  # without them nothing is hidden
        self.words: Array = None  # the vectors of the tokens that were read last
        self.pushes: Array = None  # where to move them, in units of their lengths

    def learner(self, rows: Ints, seed: int) -> Model:
        """The model for one thread: the same steps, dice of its own, and a copy of the vectors that it will need."""
        twin = copy(self)
        twin.vocabulary, twin.vectors = self.vocabulary[rows], self.vectors.detach()[rows].requires_grad_()
        twin.dice = torch.Generator().manual_seed(seed)
        return twin

    def bags(self, features: Array, owners: Array) -> Array:
        """See `Steps`."""
        rows = torch.from_numpy(feature_rows(self.vocabulary, features.numpy()))
        kept = rows > 0
        if self.dice is not None:
            kept &= torch.rand(len(rows), generator=self.dice) >= self.settings.features_lost
        vectors = self.vectors.index_select(0, rows[kept])
        sums = torch.zeros(int(owners[-1]) + 1, FEATURE_WIDTH).index_add(0, owners[kept], vectors)
        words = feature_rows(self.pretrained.vocabulary, features.numpy())
        return sums.index_add(0, owners[words > 0], self._meanings(words[words > 0]))

    def _meanings(self, words: Ints) -> Array:
        """Some rows of the pretrained vectors as ours; doubled, they are at first as loud as a word's features."""
        return 2 * self.steps[_MEANING](torch.from_numpy(self.pretrained.vectors[words]))

    def table(self, name: str, rows: Array, count: int, width: int) -> Array:
        """See `Steps`."""
        if name not in self.steps:
            self.steps[name] = nn.Embedding.from_pretrained(0.1 * torch.randn(count, width), freeze=False)
        return self.steps[name].weight.index_select(0, rows)

    def linear(self, name: str, x: Array, width: int) -> Array:
        """See `Steps`."""
        if name not in self.steps:
            self.steps[name] = nn.Linear(x.shape[1], width)
        return self.steps[name](x)

    def linear_at(self, name: str, x: Array, rows: Array, width: int) -> Array:
        """See `Steps`."""
        used, places = rows.unique(return_inverse=True)
        return self.take(self.linear(name, self.take(x, used), width), places)

    def recurrent(self, name: str, x: Array, ends: Array) -> Array:
        """See `Steps`. Sentences of about one length run side by side; what is read behind their end is left out."""
        lengths = ends.diff(prepend=torch.tensor([-1]))
        halves = []
        for way, first, step in ((f"{name} forwards", ends - lengths + 1, 1), (f"{name} backwards", ends, -1)):
            if way not in self.steps:
                self.steps[way] = nn.LSTM(x.shape[1], WIDTH // 2)
            states, places, reached = [], torch.empty(len(x), dtype=torch.int64), 0
            for some in lengths.argsort(stable=True).chunk(3):
                times = torch.arange(int(lengths[some[-1]]))[:, None]
                rows = (first[some] + step * times).clamp(0, len(x) - 1).flatten()
                states.append(self.steps[way](x.index_select(0, rows).view(len(times), len(some), -1))[0].flatten(0, 1))
                inside = (times < lengths[some]).flatten().nonzero()[:, 0]
                places[rows[inside]] = reached + inside
                reached += len(rows)
            halves.append(torch.cat(states).index_select(0, places))
        return torch.cat(halves, 1)

    def take(self, x: Array, rows: Array) -> Array:
        """See `Steps`."""
        return x.index_select(0, rows)

    def pool(self, x: Array, groups: Array, count: int) -> Array:
        """See `Steps`."""
        ordered, order = groups.sort(stable=True)
        return functional.embedding_bag(order, x, torch.searchsorted(ordered, torch.arange(count)), mode="max").relu()

    def attend(self, x: Array, logits: Array, groups: Array) -> Array:
        """See `Steps`."""
        weights = logits.clamp(-20, 20).exp()[:, None]
        sums = torch.zeros(int(groups[-1]) + 1, x.shape[1] + 1).index_add(
            0, groups, torch.cat([x * weights, weights], 1)
        )
        return sums[:, :-1] / sums[:, -1:]

    def relu(self, x: Array) -> Array:
        """See `Steps`."""
        return x.relu()

    def sigmoid(self, x: Array) -> Array:
        """See `Steps`."""
        return x.sigmoid()

    def log(self, x: Array) -> Array:
        """See `Steps`."""
        return x.log()

    def norm(self, x: Array) -> Array:
        """See `Steps`."""
        return x * ((x * x).mean(1, keepdim=True) + 1e-3).rsqrt()

    def dropout(self, x: Array) -> Array:
        """See `Steps`."""
        if self.dice is None:
            return x
        share = 1 - self.settings.dropout
        masks = (torch.rand(128, x.shape[1], generator=self.dice) < share) / share  # drawing all takes long
        return x * masks.index_select(0, torch.randint(len(masks), (len(x),), generator=self.dice))

    def shaken(self, x: Array) -> Array:
        """See `Steps`."""
        self.words = x
        return x if self.pushes is None else x + self.pushes * x.detach().norm(dim=1, keepdim=True)

    def blurred(self, batch: Batch) -> Batch:
        """A batch with some tokens hidden whole, none of them a person or a club."""
        plain = batch["party.number"][batch["token.party"]] == 0
        lost = plain & (torch.rand(len(plain), generator=self.dice) < self.settings.words_lost)
        return {**batch, "feature.id": batch["feature.id"].masked_fill(lost[batch["feature.token"]], UNKNOWN)}

    def weights(self) -> dict[str, Array]:
        """As `Ensemble` takes them: one vector for each feature, and half precision, with which it reads the same."""
        vocabulary = np.union1d(self.vocabulary, self.pretrained.vocabulary)
        rows = torch.from_numpy(feature_rows(self.vocabulary, vocabulary))
        vectors = self.vectors[rows] * (rows > 0)[:, None]
        vectors = vectors + self._meanings(feature_rows(self.pretrained.vocabulary, vocabulary))
        named = {"vectors": vectors, **self._of_steps()}
        return {name: w.detach().numpy().astype(np.float16) for name, w in named.items()} | {"vocabulary": vocabulary}

    def load(self, weights: Mapping[str, Array]) -> None:
        """Takes what `weights` gave, and reads as that network does: new features and meanings begin at zero."""
        for name, weight in self._of_steps().items():
            weight.data.copy_(torch.from_numpy(weights[name]))
        known = feature_rows(weights["vocabulary"], self.vocabulary)
        self.vectors.data.copy_(torch.from_numpy(weights["vectors"][known]))
        self.steps[_MEANING].weight.data.zero_()

    def _of_steps(self) -> dict[str, Array]:
        return {name: weight for name, weight in self.steps.named_parameters() if not name.startswith(_MEANING)}


def batch_of(examples: Sequence[Inputs]) -> dict[str, Array]:
    """Several documents as one, for PyTorch."""
    return {name: torch.from_numpy(column) for name, column in as_one(examples).items()}

"""Train the network of `mercato.extraction.learned.layers` with PyTorch.

Only training needs PyTorch; what comes out is applied by NumPy. The same examples and seed give the same weights on the
same machine.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from copy import copy
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

import numpy as np
import torch
from torch import nn
from torch.nn import functional

from mercato.evaluation.network_loss import Batch, discord, read
from mercato.extraction.learned.layers import FEATURE_WIDTH, WIDTH, Array, Scores
from mercato.extraction.learned.layout import Inputs, Ints
from mercato.extraction.learned.network import feature_rows

_BAGS = ("feature.id", "trait.id")
_UNKNOWN = -1  # the feature that stands for all without weights
_THREADS = 2  # on any machine: the weights depend on it


@dataclass(frozen=True, slots=True)
class Settings:
    """How to train. Chosen on texts kept aside; see `docs/reading.md`."""

    epochs: int = 15
    rate: float = 4e-3
    decay: float = 0.1
    batch: int = 4500  # tokens
    dropout: float = 0.15
    features_lost: float = 0.18  # share that is hidden at each look
    words_lost: float = 0.15  # share that is hidden whole: with one of its features left a word is still known
    fewest: int = 4  # a feature that fewer texts have gets no weights
    seed: int = 1
    agreement: float = 1.0  # weight of two readings of a text agreeing
    push: float = 0.12  # share of its length by which a word's vector is moved in the second, on average


FINE_TUNING = Settings(epochs=16, rate=2e-3, dropout=0.2, features_lost=0.25)


class Model:
    """The `Steps` of the network with weights that learn; those of a step are made when it is first taken."""

    def __init__(self, vocabulary: Ints, settings: Settings) -> None:
        self.vocabulary = vocabulary
        self.settings = settings
        self.vectors = (0.05 * torch.randn(len(vocabulary), FEATURE_WIDTH)).requires_grad_()
        self.steps = nn.ModuleDict()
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
        return torch.zeros(int(owners[-1]) + 1, FEATURE_WIDTH).index_add(0, owners[kept], vectors)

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
        return {**batch, "feature.id": batch["feature.id"].masked_fill(lost[batch["feature.token"]], _UNKNOWN)}

    def weights(self) -> dict[str, Array]:
        """As `Network` takes them, in half precision: it reads the same with them."""
        named = [("vectors", self.vectors), *self.steps.named_parameters()]
        found = {name: weight.detach().numpy().astype(np.float16) for name, weight in named}
        found["vectors"][0] = 0
        return {**found, "vocabulary": self.vocabulary}


def batch_of(examples: Sequence[Inputs]) -> dict[str, Array]:
    """Several documents as one: a column that numbers the rows of a table goes on counting."""
    sizes = {name.split(".")[0]: [len(example[name]) for example in examples] for name in examples[0]}
    batch = {}
    for name in examples[0]:
        table, *_, target = name.split(".")
        column = np.concatenate([example[name] for example in examples])
        if target in sizes:
            column += np.repeat(np.cumsum([0, *sizes[target][:-1]]), sizes[table])
        batch[name] = torch.from_numpy(column)
    return batch


def _vocabulary(examples: Sequence[Inputs], fewest: int) -> Ints:
    """The features that get weights, in order; the first stands for all others."""
    texts = Counter(id_ for example in examples for name in _BAGS for id_ in set(example[name].tolist()))
    return np.array([_UNKNOWN, *sorted(id_ for id_, count in texts.items() if count >= fewest)])


def _first_model(examples: Sequence[Inputs], settings: Settings, start: Mapping[str, Array] | None) -> Model:
    """The model that training begins with: drawn at random, or with fitted weights and zeros for new features."""
    vocabulary = _vocabulary(examples, settings.fewest)
    model = Model(vocabulary if start is None else np.union1d(vocabulary, start["vocabulary"]), settings)
    read(model, batch_of(examples[:1]))  # makes the weights
    if start is not None:
        model.steps.load_state_dict({name: torch.from_numpy(start[name]) for name in model.steps.state_dict()})
        known = feature_rows(start["vocabulary"], model.vocabulary)
        model.vectors.data.copy_(torch.from_numpy(start["vectors"][known]))
    return model


def train(
    examples: Sequence[Inputs],
    settings: Settings,
    tell: Callable[[int, float], None],
    start: Mapping[str, Array] | None = None,
) -> Model:
    """Fits the network, from nothing or from the weights `start`.

    `tell` is called after each epoch with its number and its mean loss for a text.
    """
    torch.manual_seed(settings.seed)
    torch.set_num_threads(1)  # on matrices this small it pays to share out texts, not products
    random = np.random.default_rng(settings.seed)
    model = _first_model(examples, settings, start)
    optimizer = _optimizer(model, settings)
    batches = min(len(examples), 1 + sum(len(example["token.party"]) for example in examples) // settings.batch)
    steps = settings.epochs * batches
    schedule = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda at: min(20 * (at + 1) / steps, 1 - at / steps))
    with ThreadPoolExecutor(_THREADS, initializer=torch.set_flush_denormal, initargs=(True,)) as threads:
        for epoch in range(settings.epochs):
            early = start is None and 3 * epoch < settings.epochs  # nothing is learned by heart yet
            total, learn = 0.0, partial(_gradients, model, not early)
            for some in np.array_split(random.permutation(len(examples)), batches):
                seeds = random.integers(2**32, size=_THREADS).tolist()
                found = list(threads.map(learn, _shares([examples[at] for at in some]), seeds))
                threads.submit(_descend, model, optimizer, found).result()
                schedule.step()
                total += sum(share.loss for share in found)
            tell(epoch + 1, total / len(examples))
    return model


def _shares(examples: Sequence[Inputs]) -> list[list[Inputs]]:
    """A batch dealt out to the threads, so that they take about equally long."""

    def work(*some: Inputs) -> int:
        return sum(6 * len(example["token.party"]) + len(example["tie.cue"]) for example in some)

    shares: list[list[Inputs]] = [[] for _ in examples[:_THREADS]]
    for example in sorted(examples, key=work, reverse=True):
        min(shares, key=lambda share: work(*share)).append(example)
    return shares


def _optimizer(model: Model, settings: Settings) -> torch.optim.Optimizer:
    """Vectors of words learn slowly, or single texts are learned by heart; tables of distances learn fast."""
    tables = [step.weight for step in model.steps.values() if isinstance(step, nn.Embedding)]
    groups = [
        {
            "params": [
                w for step in model.steps.values() if not isinstance(step, nn.Embedding) for w in step.parameters()
            ]
        },
        {"params": tables, "lr": settings.rate * 4, "weight_decay": settings.decay / 5},
        {"params": [model.vectors], "lr": settings.rate / 5},
    ]
    return torch.optim.AdamW(groups, settings.rate, (0.9, 0.99), weight_decay=settings.decay, fused=True)


class _Gradients(NamedTuple):
    """The loss of some texts, with its gradients for these `rows` of the vectors and for the steps."""

    loss: float
    rows: Ints
    vectors: Array
    steps: Sequence[Array]


def _gradients(model: Model, twice: bool, examples: Sequence[Inputs], seed: int) -> _Gradients:
    """Reads some texts, and `twice` again with other things hidden and the words pushed the way that misleads most.

    The second reading is asked for the answers, and to agree with the first (adversarial training: Miyato, Dai and
    Goodfellow, 2017; R-Drop: Liang and others, 2021). What hangs on a single word is then not learned by heart.
    """
    batch = batch_of(examples)
    features = np.unique(np.concatenate([batch[name].numpy() for name in _BAGS]))
    rows = np.union1d([0], feature_rows(model.vocabulary, features))
    learner = model.learner(rows, seed)
    weights = [learner.vectors, *learner.steps.parameters()]
    first, lost = read(learner, learner.blurred(batch))
    *gradients, of_words = torch.autograd.grad(lost, [*weights, learner.words])
    if twice:
        learner.pushes = model.settings.push * by_text(of_words, batch["token.text"])
        second, lost_again = read(learner, learner.blurred(batch))
        lost_again += model.settings.agreement * discord(Scores(*(part.detach() for part in first)), second, batch)
        gradients = [(a + b) / 2 for a, b in zip(gradients, torch.autograd.grad(lost_again, weights), strict=True)]
    return _Gradients(lost.item(), rows, gradients[0], gradients[1:])


def by_text(rows: Array, texts: Array) -> Array:
    """The rows scaled so that in each text the mean of their squared lengths is one."""
    squares = torch.zeros(int(texts[-1]) + 1).index_add(0, texts, (rows * rows).sum(1)) / torch.bincount(texts)
    return rows / (squares.sqrt()[texts, None] + 1e-12)


def _descend(model: Model, optimizer: torch.optim.Optimizer, shares: Sequence[_Gradients]) -> None:
    """One step down the sum of the gradients, which are added in one order whichever thread was first."""
    model.vectors.grad = torch.zeros_like(model.vectors)
    for share in shares:
        model.vectors.grad.index_add_(0, torch.from_numpy(share.rows), share.vectors)
    for weight, *gradients in zip(model.steps.parameters(), *(share.steps for share in shares), strict=True):
        weight.grad = sum(gradients).contiguous()
    nn.utils.clip_grad_norm_([model.vectors, *model.steps.parameters()], 1.0)
    optimizer.step()

"""Train the network of `mercato.extraction.learned.layers` with PyTorch.

Only training needs PyTorch; what comes out is applied by NumPy. The same examples and seed give the same weights on the
same machine.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

import numpy as np
import torch
from torch import nn
from torch.nn import functional

from mercato.evaluation.examples import NOT_ASKED
from mercato.extraction.learned.candidates import Inputs, Ints
from mercato.extraction.learned.layers import FEATURE_WIDTH, WIDTH, Array, Scores, scores
from mercato.extraction.learned.network import feature_rows

_BAGS = ("feature.id", "trait.id")


@dataclass(frozen=True, slots=True)
class Settings:
    """How to train. Chosen on texts kept aside; see `docs/reading.md`."""

    epochs: int = 12
    rate: float = 4e-3
    decay: float = 0.1
    batch: int = 3000  # tokens
    dropout: float = 0.15
    features_lost: float = 0.18  # share that is hidden at each look
    fewest: int = 4  # a feature that fewer texts have gets no weights
    seed: int = 1
    push: float = 0.7  # length of the adversarial step


class Model(nn.Module):
    """The `Steps` of the network with weights that learn; those of a step are made when it is first taken."""

    def __init__(self, vocabulary: Ints, settings: Settings) -> None:
        super().__init__()
        self.vocabulary = vocabulary
        self.settings = settings
        self.vectors = nn.Parameter(0.05 * torch.randn(len(vocabulary), FEATURE_WIDTH))
        self.steps = nn.ModuleDict()

    def bags(self, features: Array, owners: Array) -> Array:
        """See `Steps`."""
        rows = torch.from_numpy(feature_rows(self.vocabulary, features.numpy()))
        kept = (rows > 0) & (torch.rand(len(rows)) >= self.settings.features_lost * self.training)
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

    def norm(self, x: Array) -> Array:
        """See `Steps`."""
        return x * ((x * x).mean(1, keepdim=True) + 1e-3).rsqrt()

    def dropout(self, x: Array) -> Array:
        """See `Steps`."""
        if not self.training:
            return x
        masks = functional.dropout(torch.ones(256, x.shape[1]), self.settings.dropout)  # drawing all takes long
        return x * masks.index_select(0, torch.randint(len(masks), (len(x),)))

    def weights(self) -> dict[str, Array]:
        """As `Network` takes them, in half precision: it reads the same with them."""
        found = {
            name.removeprefix("steps."): w.detach().numpy().astype(np.float16) for name, w in self.named_parameters()
        }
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


def _loss(found: Scores, batch: Mapping[str, Array]) -> Array:
    """The log loss of all answers. Nobody has marked which token tells a claim: one of its ties must."""
    claimed = batch["candidate.claimed"]
    tells = torch.zeros(len(claimed)).index_add(0, batch["tie.candidate"], found.tells.clamp(-20, 20).exp()).log()
    moves = batch["party.number"][batch["candidate.club.party"]] > 0
    return (
        _binary(found.claimed, claimed)
        + 0.3 * _binary(tells[moves], claimed[moves])
        + 0.5 * _binary(found.home, batch["candidate.home"])
        + _choice(found.stages, batch["candidate.stages"])
        + 0.7 * _choice(found.deals, batch["candidate.deals"])
        + 0.7 * _binary(found.belongs, batch["tie.belongs"])
        + 0.2 * _binary(found.besides, batch["tie.besides"])
    )


def _binary(log_odds: Array, answers: Array) -> Array:
    asked = answers != NOT_ASKED
    return functional.binary_cross_entropy_with_logits(log_odds[asked], answers[asked].float(), reduction="sum")


def _choice(logits: Array, answers: Array) -> Array:
    return functional.cross_entropy(logits, answers, reduction="sum", ignore_index=NOT_ASKED, label_smoothing=0.03)


def _vocabulary(examples: Sequence[Inputs], fewest: int) -> Ints:
    """The features that get weights, in order; the first stands for all others."""
    texts = Counter(id_ for example in examples for name in _BAGS for id_ in set(example[name].tolist()))
    return np.array([-1, *sorted(id_ for id_, count in texts.items() if count >= fewest)])


def train(examples: Sequence[Inputs], settings: Settings, tell: Callable[[int, float], None]) -> Model:
    """Fits the network. `tell` is called after each epoch with its number and its mean loss for a text."""
    torch.manual_seed(settings.seed)
    torch.set_num_threads(1)  # more are hardly faster on matrices this small, and sum in an order of their own
    torch.set_flush_denormal(True)
    random = np.random.default_rng(settings.seed)
    model = Model(_vocabulary(examples, settings.fewest), settings)
    scores(model, batch_of(examples[:1]))  # makes the weights
    optimizer = _optimizer(model, settings)
    batches = min(len(examples), 1 + sum(len(example["token.party"]) for example in examples) // settings.batch)
    steps = settings.epochs * batches
    schedule = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda at: min(20 * (at + 1) / steps, 1 - at / steps))
    for epoch in range(settings.epochs):
        total = 0.0
        for some in np.array_split(random.permutation(len(examples)), batches):
            total += _gradients(model, batch_of([examples[at] for at in some]), settings.push if epoch else 0.0)
            optimizer.step()
            schedule.step()
        tell(epoch + 1, total / len(examples))
    torch.set_flush_denormal(False)  # it holds for all arithmetic of the process
    model.eval()
    return model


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


def _gradients(model: Model, batch: Mapping[str, Array], push: float) -> float:
    """Sets the gradients of a batch and returns its loss.

    The batch is read again with the words' vectors pushed the way that hurts most (Miyato, Dai and Goodfellow, 2017).
    """
    model.zero_grad()
    loss = _loss(scores(model, batch), batch)
    loss.backward()
    if push:
        worst = push * model.vectors.grad / (model.vectors.grad.norm() + 1e-12)
        model.vectors.data += worst
        _loss(scores(model, batch), batch).backward()
        model.vectors.data -= worst
    nn.utils.clip_grad_norm_(model.parameters(), 1.0)
    return float(loss.item())

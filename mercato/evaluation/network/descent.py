"""Train the network of `mercato.extraction.learned.layers` with PyTorch.

Only training needs PyTorch; what comes out is applied by NumPy. The same examples and seed give the same weights on the
same machine.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import NamedTuple

import numpy as np
import torch
from torch import nn
from torch.optim.lr_scheduler import LambdaLR

from mercato.evaluation.network.examples import BAGS, feature_counts
from mercato.evaluation.network.loss import discord, read
from mercato.evaluation.network.model import Model, Settings, batch_of
from mercato.evaluation.network.muon import Muon
from mercato.evaluation.network.word_vectors import NO_VECTORS, WordVectors
from mercato.extraction.learned.inputs.layout import Inputs, Ints
from mercato.extraction.learned.layers import Array, Scores
from mercato.extraction.learned.network import UNKNOWN, feature_rows

_THREADS = 2  # on any machine: the weights depend on it
_COMMON = 300  # texts; a feature that far fewer have begins near zero
_WIDE = 32  # rows and columns of a matrix between hidden layers, at least


def first_model(
    examples: Sequence[Inputs],
    settings: Settings,
    start: Mapping[str, Array] | None = None,
    pretrained: WordVectors = NO_VECTORS,
) -> Model:
    """The model that training begins with: drawn at random, or with the fitted weights `start`.

    A rare feature hardly moves in training. With a random vector it would stay a mark to know single texts by; so it
    would become one if fine-tuning moved the vector that `start` has for it.
    """
    torch.manual_seed(settings.seed)
    texts = feature_counts(examples)
    vocabulary = np.array([UNKNOWN, *sorted(id_ for id_, count in texts.items() if count >= settings.fewest)])
    model = Model(vocabulary if start is None else np.union1d(vocabulary, start["vocabulary"]), settings, pretrained)
    read(model, batch_of(examples[:1]))  # makes the weights
    if start is None:
        model.vectors.data *= torch.tensor([[texts[id_] / (texts[id_] + _COMMON)] for id_ in vocabulary.tolist()])
    else:
        model.load(start)
        model.learns = torch.from_numpy(np.isin(model.vocabulary, vocabulary))
    return model


def train(
    model: Model,
    examples: Sequence[Inputs],
    visits: Sequence[float] | None = None,
    tell: Callable[[int, float], None] = lambda *_: None,
) -> Model:
    """Fits a model, and returns it.

    `visits` says how often each text is read in an epoch, on average (see `Settings.weighed_from`).
    `tell` is called after each epoch with its number and its mean loss for a text.
    """
    torch.set_num_threads(1)  # on matrices this small it pays to share out texts, not products
    settings, optimizers = model.settings, _optimizers(model)
    random = np.random.default_rng(settings.seed)
    sizes = np.array([len(example["token.party"]) for example in examples])
    epochs = list(batches(sizes, np.array(visits or [1.0] * len(sizes)), settings, random))
    steps = sum(map(len, epochs))
    schedules = [LambdaLR(one, lambda at: min(20 * (at + 1) / steps, 1 - at / steps)) for one in optimizers]
    with ThreadPoolExecutor(_THREADS, initializer=torch.set_flush_denormal, initargs=(True,)) as threads:
        for number, epoch in enumerate(epochs):
            total, learn = 0.0, partial(_gradients, model, number >= settings.read_once * settings.epochs)
            for some in epoch:
                seeds = random.integers(2**32, size=_THREADS).tolist()
                found = list(threads.map(learn, _shares([examples[at] for at in some]), seeds))
                threads.submit(_descend, model, schedules, found).result()
                total += sum(share.loss for share in found)
            tell(number + 1, total / sum(map(len, epoch)))
    return model


def batches(sizes: Ints, visits: Array, settings: Settings, random: np.random.Generator) -> Iterator[list[Ints]]:
    """For each epoch the numbers of the texts of its batches. Texts that are not read each time take turns."""
    due, ramp = random.random(len(sizes)), settings.weighed_from * settings.epochs
    for epoch in range(settings.epochs):
        times, due = np.divmod(due + visits ** (epoch / ramp if epoch < ramp else 1), 1)
        order = random.permutation(np.arange(len(sizes)).repeat(times.astype(int)))
        yield np.array_split(order, min(len(order), 1 + int(sizes[order].sum()) // settings.batch))


def _shares(examples: Sequence[Inputs]) -> list[list[Inputs]]:
    """A batch dealt out to the threads, so that they take about equally long."""

    def work(*some: Inputs) -> int:
        return sum(6 * len(example["token.party"]) + len(example["tie.cue"]) for example in some)

    shares: list[list[Inputs]] = [[] for _ in examples[:_THREADS]]
    for example in sorted(examples, key=work, reverse=True):
        min(shares, key=lambda share: work(*share)).append(example)
    return shares


def _optimizers(model: Model) -> list[torch.optim.Optimizer]:
    """Muon for the wide matrices, AdamW for the rest.

    Vectors of words learn slowly, or single texts are learned by heart; tables of distances learn fast.
    """
    rate, decay = model.settings.rate, model.settings.decay
    tables, wide, narrow = [], [], []
    for step in model.steps.values():
        for weight in step.parameters():
            if isinstance(step, nn.Embedding):
                tables.append(weight)
            elif weight.ndim == 2 and min(weight.shape) >= _WIDE:
                wide.append(weight)
            else:
                narrow.append(weight)
    groups = [
        {"params": narrow},
        {"params": tables, "lr": rate * 4, "weight_decay": decay / 5},
        {"params": [model.vectors], "lr": rate / 5},
    ]
    return [
        Muon(wide, rate, decay),
        torch.optim.AdamW(groups, rate, (0.9, 0.99), weight_decay=decay, fused=True),
    ]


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
    features = np.unique(np.concatenate([batch[name].numpy() for name in BAGS]))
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


def _descend(model: Model, schedules: Sequence[LambdaLR], shares: Sequence[_Gradients]) -> None:
    """One step down the sum of the gradients, which are added in one order whichever thread was first."""
    model.vectors.grad = torch.zeros_like(model.vectors)
    for share in shares:
        model.vectors.grad.index_add_(0, torch.from_numpy(share.rows), share.vectors * model.learns[share.rows, None])
    for weight, *gradients in zip(model.steps.parameters(), *(share.steps for share in shares), strict=True):
        weight.grad = sum(gradients[1:], gradients[0]).contiguous()
    nn.utils.clip_grad_norm_([model.vectors, *model.steps.parameters()], 1.0)
    for schedule in schedules:
        schedule.optimizer.step()
        schedule.step()

"""Muon (Jordan and others, 2024): descent along the nearest orthogonal matrix to the momentum.

PyTorch has one, but it computes in bfloat16. A processor without instructions for that imitates them, and the
optimiser then takes longer than all the rest of training.
"""

from collections import defaultdict
from collections.abc import Iterable

import torch

from mercato.extraction.learned.layers import Array

_MOMENTUM = 0.95
_QUINTIC = (3.4445, -4.7750, 2.0315)  # drives every singular value to about one in five rounds
_ROUNDS = 5
_LIKE_ADAM = 0.2  # the root mean square of a step of AdamW, so that one rate serves both (Liu and others, 2025)


class Muon(torch.optim.Optimizer):
    """For matrices, each of which has a gradient at each step."""

    def __init__(self, matrices: Iterable[Array], rate: float, decay: float) -> None:
        by_shape = defaultdict(list)
        for matrix in matrices:
            by_shape[matrix.shape].append(matrix)
        groups = [{"params": some, "momenta": torch.zeros(len(some), *shape)} for shape, some in by_shape.items()]
        super().__init__(groups, {"lr": rate, "weight_decay": decay})

    def step(self) -> None:
        """One step, with Nesterov's momentum; the matrices of one shape take it together."""
        for group in self.param_groups:
            gradients = torch.stack([matrix.grad for matrix in group["params"]])
            steps = _orthogonal(gradients.lerp(group["momenta"].lerp_(gradients, 1 - _MOMENTUM), _MOMENTUM))
            length = group["lr"] * _LIKE_ADAM * max(gradients.shape[1:]) ** 0.5
            for matrix, step in zip(group["params"], steps, strict=True):
                matrix.data.mul_(1 - group["lr"] * group["weight_decay"]).sub_(step, alpha=length)


def _orthogonal(matrices: Array) -> Array:
    """A stack of matrices with their singular values near one, by the iteration of Newton and Schulz."""
    if matrices.shape[1] > matrices.shape[2]:
        return _orthogonal(matrices.mT).mT
    a, b, c = _QUINTIC
    x = matrices / matrices.norm(dim=(1, 2), keepdim=True).clamp(min=1e-7)
    for _ in range(_ROUNDS):
        gram = x @ x.mT
        x = x.baddbmm(gram.baddbmm(gram, gram, beta=b, alpha=c), x, beta=a)
    return x

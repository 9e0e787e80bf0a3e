"""Among many texts few pairs are compared, and no copy is lost by that."""

import random
from itertools import permutations
from unittest.mock import patch

import pytest

from mercato.ledger import Ledger
from mercato.register import Register
from mercato.rumours import echoes
from mercato.rumours.prints import Print
from mercato.rumours.suspects import Suspects
from tests.rumours.made import book, move, say


def made_print(rng: random.Random) -> Print:
    """Of so few runs and names that many pairs lie near a threshold, or on it."""
    bound, share = rng.choice((8, 16, 32)), rng.random()
    runs = tuple(run for run in range(bound) if rng.random() < share)
    marks = rng.choices([kind + key for kind in "pckf" for key in "123"], k=rng.randrange(16))
    words = rng.choice((0, 13, 14, 39, 40, 61, 62, 500))
    return Print(rng.choice(("en", "it", None)), words, bound, runs, tuple(sorted(marks) if share < 0.7 else marks))


@pytest.mark.parametrize("seed", range(3))
def test_every_copy_is_a_suspect_and_few_others_are(seed: int) -> None:
    rng = random.Random(seed)
    prints = [made_print(rng) for _ in range(90)]
    claims = [frozenset(rng.sample("abcd", rng.randrange(3))) for _ in prints]
    pairs, suspects = permutations(range(90), 2), Suspects(prints, claims)
    copies = {(a, b) for a, b in pairs if echoes.compare(prints[a], prints[b], (claims[a], claims[b])).copied}
    found = {(a, b) for a in range(90) for b in suspects.of(a) if a != b}
    assert {prints[a].language == prints[b].language for a, b in copies} == {True, False}
    assert copies <= found
    assert len(found) < 1.5 * len(copies)


@pytest.mark.parametrize("seed", range(3))
def test_but_for_the_order_of_names_the_suspects_are_the_copies(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """The formula stands twice, for a pair and for all at once: neither may change alone."""
    monkeypatch.setattr(echoes, "_order", lambda *_: 1.0)
    rng = random.Random(seed)
    prints = [made_print(rng) for _ in range(90)]
    claims = [frozenset(rng.sample("abcd", rng.randrange(3))) for _ in prints]
    suspects = Suspects(prints, claims)
    for a, one in enumerate(prints):
        copies = [b for b, other in enumerate(prints) if echoes.compare(one, other, (claims[a], claims[b])).copied]
        assert suspects.of(a) == copies


def test_of_a_saga_only_texts_that_are_alike_are_compared(ledger: Ledger, register: Register) -> None:
    with ledger.writing():
        for number in range(61):
            text = " ".join(f"word{number % 60}x{place}" for place in range(30))
            say(ledger, "2025-07-01", f"Paper {number}", move("Ivo Brankov", "Arsenal"), text=text)
    with patch.object(echoes, "compare", wraps=echoes.compare) as compare:
        book(ledger, register).update()
    assert compare.call_count == 1

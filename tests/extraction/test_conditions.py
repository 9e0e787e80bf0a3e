"""What a move hangs on, also where no "if" tells it; and the "ifs" on which nothing hangs."""

from __future__ import annotations

import pytest

from mercato.model import Claim, ClaimKind
from tests.extraction.reading import read, steps


def only_claim(text: str, language: str = "en") -> Claim:
    (claim,) = read(text, "2025-07-15", language)
    assert claim.kind is ClaimKind.MOVE
    return claim


@pytest.mark.parametrize(
    ("language", "text", "leaver"),
    [
        ("en", "Arsenal want Alex Scott, but they must first sell Christian Norgaard.", "Norgaard"),
        ("en", "Arsenal want Alex Scott. A deal will only happen if Christian Norgaard leaves.", "Norgaard"),
        ("it", "L'Inter vuole Frattesi del Sassuolo, ma prima deve cedere Brozovic.", "Brozovic"),
        ("it", "Il Napoli vuole Sportiello, che potrà arrivare solo dopo la cessione di Sepe.", "Sepe"),
        ("es", "El Athletic quiere a Aitor Fernández, pero antes tiene que vender a Iago Herrerín.", "Herrerín"),
        ("de", "Bayern will Said El Mala verpflichten. Voraussetzung ist ein Verkauf von Serge Gnabry.", "Gnabry"),
        ("fr", "L'OM veut recruter Amine Gouiri, mais doit d'abord vendre Elye Wahi.", "Wahi"),
        ("pt", "O Wolverhampton quer Palhinha, mas precisa primeiro de vender Rúben Neves.", "Neves"),
    ],
)
def test_a_sale_that_must_come_first_is_a_condition_and_no_claim(language: str, text: str, leaver: str) -> None:
    condition = only_claim(text, language).condition
    assert condition is not None
    assert condition.kind is ClaimKind.EXIT
    assert condition.person is not None
    assert condition.person.name.endswith(leaver)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Blackburn would like Liverpool's Ben Davies, once of Preston North End."),
        ("en", "West Ham have had a bid for Celtic's Moussa Dembele rejected, if reports are right."),
        ("pt", "O PSG queria Hojlund, mas já se pôs de fora."),
    ],
)
def test_a_word_that_only_looks_like_an_if(language: str, text: str) -> None:
    assert only_claim(text, language).condition is None


def test_a_move_that_is_only_a_condition_is_no_claim() -> None:
    (claim,) = read("Were Chelsea to sign Declan Rice, West Ham would move for Leeds midfielder Kalvin Phillips.")
    assert claim.condition is not None
    assert (claim.person.name, claim.condition.text) == ("Kalvin Phillips", "Were Chelsea to sign Declan Rice")


@pytest.mark.parametrize("cited", ["according to Corriere dello Sport", "reports Sky Sports"])
def test_the_source_behind_a_condition_is_no_part_of_it(cited: str) -> None:
    (claim,) = steps(f"Milan will move for Mattia Perin if Mike Maignan leaves, {cited}.")
    assert claim.condition is not None
    assert claim.condition.text == "if Mike Maignan leaves"

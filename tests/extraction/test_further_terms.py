"""The price of a loan's purchase, and the length and pay of a contract, where few words tell them; a position."""

from __future__ import annotations

import pytest

from mercato.model import Claim, ClaimKind, MoneyKind
from tests.extraction.reading import read


def move(language: str, text: str) -> Claim:
    (found,) = (claim for claim in read(text, "2025-07-10", language) if claim.kind is ClaimKind.MOVE)
    return found


@pytest.mark.parametrize(
    ("language", "text", "sums"),
    [
        (
            "fr",
            "Lille va accueillir Tom Harkin en prêt avec option d'achat. Il pourra ensuite être acheté 10 M€.",
            {MoneyKind.OPTION: 10e6},
        ),
        (
            "es",
            "El Betis logra la cesión con opción de compra de Tom Harkin. Paga 2 millones ya y 14 millones en junio.",
            {MoneyKind.LOAN_FEE: 2e6, MoneyKind.OPTION: 14e6},
        ),
        (
            "en",
            "Fulham have signed Tom Harkin on loan with an option to buy, for a loan fee of £2m.",
            {MoneyKind.LOAN_FEE: 2e6},
        ),
    ],
)
def test_a_loan_with_an_option_has_the_price_of_the_purchase_apart(
    language: str, text: str, sums: dict[MoneyKind, float]
) -> None:
    claim = move(language, text)
    assert {amount.kind: amount.low for amount in (claim.fee, *claim.terms.amounts) if amount} == sums


@pytest.mark.parametrize(
    ("language", "text", "years"),
    [
        ("it", "Il Torino è a un passo da Tom Harkin, che ha già accettato quattro anni.", 4),
        ("en", "Fulham have bought Tom Harkin from Celtic. He has signed for four years.", 4),
        ("es", "El Betis quiere a Tom Harkin y le ofrece cinco años de vínculo.", 5),
        ("en", "Tom Harkin has joined Fulham after four years at Celtic.", None),
        ("en", "Tom Harkin, who joined Celtic four years ago, has signed for Fulham.", None),
    ],
)
def test_years_are_a_contracts_beside_a_step_that_binds(language: str, text: str, years: int | None) -> None:
    assert move(language, text).terms.length_years == years


@pytest.mark.parametrize(
    ("language", "text", "wage"),
    [
        ("fr", "Tom Harkin a signé à Lille. L'ailier touchera 2 millions d'euros par an.", 2e6),
        ("it", "Il Torino è a un passo da Tom Harkin: per lui quattro anni a 1,5 milioni.", 1.5e6),
        ("en", "Fulham are close to signing Celtic's Tom Harkin despite his £40,000 a week.", None),
        ("it", "Il Torino tratta Tom Harkin. L'ala guadagna 2 milioni a stagione.", None),
    ],
)
def test_pay_is_the_new_clubs_unless_he_has_it_now(language: str, text: str, wage: float | None) -> None:
    told = move(language, text).terms.wage
    assert (told and told.low) == wage


@pytest.mark.parametrize(
    ("language", "text", "position"),
    [
        ("en", "Fulham want Celtic's left-back Tom Harkin.", "left-back"),
        ("de", "Mainz will Tom Harkin. Der Torhüter soll zwei Millionen Euro kosten.", "goalkeeper"),
        ("en", "Fulham need a striker and a winger, and want Tom Harkin.", None),
    ],
)
def test_a_player_has_the_position_that_he_is_called_by(language: str, text: str, position: str | None) -> None:
    said = [claim.person_facts.position for claim in read(text, "2025-07-10", language) if claim.person_facts]
    assert said == ([position] if position else [])

"""Sums that a move falls short of, and contracts told by the time they have left."""

import pytest

from mercato.model import ClaimKind
from tests.extraction.reading import read

DAY = "2025-07-10"


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds have had a bid for Tom Harkin rejected as it fell short of Hull's £20m valuation."),
        ("es", "El Betis ha hecho una oferta por Pablo Lerma, lejos de los 20 millones que pide el Eibar."),
        ("fr", "Lens a fait une offre pour Lucas Vernier, loin des 20 M€ réclamés par Caen."),
        ("pt", "O Braga fez uma proposta por Nuno Teles, longe dos 20 milhões exigidos pelo Arouca."),
    ],
)
def test_what_an_offer_falls_short_of_is_the_price_and_no_fee(language: str, text: str) -> None:
    sums = {claim.kind: claim.fee and claim.fee.low for claim in read(text, DAY, language)}
    assert sums == {ClaimKind.MOVE: None, ClaimKind.PRICE: 20_000_000}


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Hull's Tom Harkin is two years away from the end of his contract.", "2027"),
        ("en", "Hull's Tom Harkin has one season left on his contract.", "2026"),
        ("es", "Pablo Lerma, centrocampista del Eibar, tiene contrato por dos temporadas más.", "2027"),
        ("pt", "Nuno Teles, avançado do Braga, tem contrato por mais duas temporadas.", "2027"),
        ("de", "Stuttgarts Stürmer Jonas Brandl hat noch eine Saison Vertrag.", "2026"),
    ],
)
def test_the_end_of_a_contract(language: str, text: str, until: str) -> None:
    assert [claim.until for claim in read(text, DAY, language) if claim.kind is ClaimKind.CONTRACT] == [until]

"""An offer inside a condition has not been made."""

import pytest

from mercato.model import ClaimKind, Stage
from tests.extraction.reading import read

AS_REFUSAL = pytest.mark.xfail(reason="'stays unless' is taken for the refusal of an offer", strict=True)


@pytest.mark.parametrize(
    ("language", "text", "stage"),
    [
        ("en", "Tom Harkin will stay at Leeds unless Chelsea bid £70m.", Stage.INTEREST),
        ("it", "Se l'Inter offre 50 milioni, Tom Harkin lascia l'Atalanta.", Stage.INTEREST),
        ("es", "Tom Harkin seguirá en la Real Sociedad salvo que el Arsenal ofrezca 60 millones.", Stage.INTEREST),
        pytest.param(
            "de",
            "Tom Harkin bleibt in Dortmund, es sei denn, Chelsea bietet 70 Millionen Euro.",
            Stage.INTEREST,
            marks=AS_REFUSAL,
        ),
        ("en", "Tom Harkin will stay at Leeds unless Newcastle improve their £40m bid.", Stage.BID),
        ("en", "Tom Harkin has agreed personal terms and will leave Leeds if Arsenal bid £60m.", Stage.ADVANCED),
        ("fr", "Tom Harkin restera à Lille, sauf si le PSG offre 40 millions d'euros.", Stage.INTEREST),
        pytest.param(
            "pt",
            "Tom Harkin fica no Sporting, a menos que o Arsenal ofereça 80 milhões.",
            Stage.INTEREST,
            marks=AS_REFUSAL,
        ),
        ("en", "Chelsea have bid £50m for Leeds striker Tom Harkin. He will go if Chelsea offer £70m.", Stage.BID),
        ("it", "Se l'Inter ha offerto 50 milioni per Tom Harkin dell'Atalanta, un motivo c'è.", Stage.BID),
    ],
)
def test_an_offer_that_is_only_supposed_is_no_bid(language: str, text: str, stage: Stage) -> None:
    (move,) = (claim for claim in read(text, "2025-07-15", language) if claim.kind is ClaimKind.MOVE)
    assert move.stage is stage

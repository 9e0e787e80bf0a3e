"""Headlines with several news: none has its seller or its fee from another."""

import pytest

from mercato.model import EvidenceRole
from tests.extraction.reading import steps

DAY = "2025-07-10"


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Transfer news LIVE: Arsenal bid for Eze, Chelsea want Garnacho, Liverpool close in on Isak"),
        ("en", "Arsenal bid for Eze | Chelsea want Garnacho | Liverpool close in on Isak"),
        ("it", "Inter su Lookman, Milan vicino a Jashari, la Juve tratta Sancho"),
        ("de", "Gerüchte: Gladbach will Machino, Werder fragt bei Boniface an und Galatasaray lockt Gündogan"),
    ],
)
def test_the_buyer_of_one_is_not_the_seller_of_the_next(language: str, text: str) -> None:
    claims = steps(text, DAY, language)
    assert [claim.from_ for claim in claims] == [None] * 3
    assert EvidenceRole.FROM not in {one.role for claim in claims for one in claim.evidence}


def test_a_sum_stays_with_its_own_news() -> None:
    claims = steps("Bayern land Diaz, Forest told Ndoye will cost £35m, and Calvert-Lewin offered to Man Utd", DAY)
    assert [(claim.fee, claim.deal) for claim in claims if claim.person.name == "Diaz"] == [(None, None)]


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("en", "Man Utd want to sell Sancho to Juventus, Antony to Betis", "Manchester United"),
        ("it", "Inter, Calhanoglu verso il Galatasaray, Frattesi piace all'Atletico", "Inter Milan"),
    ],
    ids=["one verb", "a club above it all"],
)
def test_one_story_keeps_its_seller(language: str, text: str, seller: str) -> None:
    assert [claim.from_ and claim.from_.name for claim in steps(text, DAY, language)] == [seller] * 2


@pytest.mark.parametrize(
    ("language", "text"),
    [("it", "Calciomercato: il Milan vuole Jashari"), ("es", "Fichajes: el Barça quiere a Nico Williams")],
)
def test_a_sections_tag_is_no_source(language: str, text: str) -> None:
    (claim,) = steps(text, DAY, language)
    assert not claim.attribution.sources

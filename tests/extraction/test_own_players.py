"""What a club does about a player whom it has: seeking him a club is no signing, and years to run are no renewal."""

import pytest

from tests.extraction.reading import steps

DAY = "2025-07-10"


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("es", "El Betis busca una cesión para Tom Harkin.", "Real Betis"),
        ("it", "Il Genoa cerca un prestito per Tom Harkin.", "Genoa"),
        ("fr", "Lens cherche un prêt pour Tom Harkin.", "Lens"),
        ("pt", "O Porto procura clube para Tom Harkin.", "Porto"),
        ("pt", "O Santos busca interessados em Tom Harkin.", "Santos"),
        ("de", "Mainz sucht einen Leihklub für Tom Berg.", "Mainz"),
        # The text or the register has him elsewhere.
        ("it", "Il Genoa cerca un prestito per Federico Chiesa.", None),
        ("fr", "Lens cherche un prêt pour Tom Harkin auprès de Chelsea.", "Chelsea"),
        ("es", "El Betis busca una cesión para Tom Harkin, delantero del Chelsea.", "Chelsea"),
        ("it", "Il Genoa cerca un prestito per Tom Harkin del Chelsea.", "Chelsea"),
    ],
)
def test_which_club_he_would_leave(language: str, text: str, club: str | None) -> None:
    (claim,) = steps(text, DAY, language)
    assert (claim.from_ and claim.from_.name, claim.stage) == (club, "interest")


@pytest.mark.parametrize(
    ("text", "kind", "until"),
    [
        ("Tom Harkin has two more years on his contract at Hull.", "contract", "2027"),
        ("Tom Harkin still has three more years left at Hull.", "contract", "2028"),
        ("Tom Harkin has signed for two more years at Hull.", "stay", None),
        ("Hull have rewarded Tom Harkin with two more years on his contract.", "stay", None),
        ("Hull have offered Tom Harkin two more years on his contract.", "stay", None),
        ("Tom Harkin has agreed two more years on his deal at Hull.", "stay", None),
    ],
)
def test_more_years_that_he_has_and_that_he_gets(text: str, kind: str, until: str | None) -> None:
    assert [(claim.kind, claim.until) for claim in steps(text, DAY)] == [(kind, until)]

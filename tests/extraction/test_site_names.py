"""The name of a text's own site behind its headline."""

import pytest

from mercato.extraction.mentions.site_names import without_site
from mercato.sources import document_from_text
from tests.extraction.reading import reader


@pytest.mark.parametrize(
    ("title", "outlet", "address", "blanked"),
    [
        ("Bellandri verso l'addio - Tutto Juve", "Tutto Juve", None, " - Tutto Juve"),
        ("Bellandri verso l'addio - Tutto Juve", None, "https://www.tuttojuve.example/a", " - Tutto Juve"),
        ("Hull bid for Harkin | Football | Sport | Desk", "Desk", None, " | Football | Sport | Desk"),
        ("Ufficiale | Bellandri rinnova | Desk", "Desk", None, " | Desk"),
        ("Harkin set for medical | Arsenal | Desk", "Desk", None, " | Desk"),
        ("Harkin to Hull City | £40m fee | Deal agreed | Desk", "Desk", None, " | Desk"),
        ("Hull bid for Harkin - Sky Sports", "Desk", None, ""),
        ("Harkin joins from Leeds | Hull City", None, "https://hullcity.example/a", ""),
    ],
)
def test_it_is_not_read_unless_it_is_a_club(title: str, outlet: str | None, address: str | None, blanked: str) -> None:
    document = document_from_text("More soon.", key="a", title=title, outlet=outlet, address=address)
    assert without_site(document, reader().register) == document.text.replace(blanked, " " * len(blanked), 1)


def test_a_fan_site_is_not_the_seller() -> None:
    text = "Marco Bellandri potrebbe lasciare l'Atalanta. L'Inter ha presentato un'offerta da 25 milioni."
    document = document_from_text(
        text, key="a", title="Marco Bellandri verso l'addio - Tutto Juve", outlet="Tutto Juve"
    )
    assert {claim.from_.name for claim in reader().read(document) if claim.from_} == {"Atalanta"}

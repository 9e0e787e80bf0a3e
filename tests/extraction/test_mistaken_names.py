"""Names that were taken for somebody else's: a man for a club, a club for a paper, a local paper for a national one."""

import pytest

from mercato.rumours.names import Names
from tests.extraction.reading import reader, steps

DAY = "2025-07-10"


@pytest.mark.parametrize(
    ("language", "text", "sources"),
    [
        ("en", "Leeds want Hull winger Tom Harkin, according to the Ipswich Star.", ["Ipswich Star"]),
        ("en", "Leeds want Brann winger Tom Harkin, Norway's TV2 reports.", ["TV2"]),
        ("en", "As we reported yesterday, Leeds want Hull winger Tom Harkin.", []),
        ("en", "Leeds want Hull winger Tom Harkin, journalist Niall Prendy claims.", ["Niall Prendy"]),
        ("pt", "A Folha do Sertão apurou que o Cruzeiro quer Rui Teles.", ["Folha do Sertão"]),
        ("pt", "De acordo com o dirigente Edmo Prates, o Palmeiras quer Rui Teles.", []),
        ("de", "Derselben Zeitung zufolge will Mainz Lars Brenner verpflichten.", []),
        ("de", "Französischen Medien zufolge bietet PSG 30 Millionen für Lars Brenner.", []),
        ("de", "Mainz will Lars Brenner verpflichten. Das meldet am Abend „Le Parisien“.", ["Le Parisien"]),
        ("de", "Laut Lokalpresse ist Mainz an Lars Brenner interessiert.", []),
        ("en", "As Soccernet reported, Leeds want Hull winger Tom Harkin.", ["Soccernet"]),
        ("es", "Distintas fuentes aseguran que el Betis quiere a Tom Harkin, del Lens.", []),
        ("es", "Según La Prensa, el Betis quiere a Tom Harkin, del Lens.", ["La Prensa"]),
        ("it", "Secondo quanto riportano Oltremanica, il Leeds vuole Tom Harkin del Genoa.", []),
    ],
)
def test_who_is_the_source(language: str, text: str, sources: list[str]) -> None:
    (claim,) = steps(text, DAY, language)
    assert list(claim.attribution.sources) == sources


@pytest.mark.parametrize(
    ("language", "text", "clubs"),
    [
        ("pt", "O Flamengo quer Rui Teles, do Dínamo de Moscou.", {"Dynamo Moscow", "Flamengo"}),
        ("de", "Vidal ist für den Platz von Bastian Brenner vorgesehen.", set()),
    ],
)
def test_which_names_are_clubs(language: str, text: str, clubs: set[str]) -> None:
    assert {club.name for claim in steps(text, DAY, language) for club in (claim.from_, claim.to) if club} == clubs


def test_a_paper_with_an_elided_article_gives_way_to_a_club() -> None:
    text = "L'Union Berlin veut un attaquant."
    assert [text[hit.start : hit.end] for hit in reader().register.index.find(text)] == ["Union Berlin"]


def test_a_seller_that_is_called_like_a_man_is_no_second_signing() -> None:
    claims = steps("Linfield have signed winger Tom Harkin from Albert Foundry.", DAY)
    assert [claim.person.name for claim in claims] == ["Tom Harkin"]


@pytest.mark.parametrize(
    ("end", "people"),
    [("Tom Har…", {"Tom Harkin"}), ("Tom Hark [...]", {"Tom Harkin"}), ("Joe Har…", {"Tom Harkin", "Joe Har"})],
)
def test_a_teaser_that_breaks_off_inside_a_name(end: str, people: set[str]) -> None:
    claims = steps(f"Leeds want Tom Harkin\n\nLeeds have made a bid for Hull striker {end}", DAY)
    assert {claim.person.name for claim in claims} == people


@pytest.mark.parametrize(("written", "outlet"), [("SkySports", "sky-sports"), ("Maxi Foot", "maxifoot")])
def test_an_outlet_is_one_however_it_is_spaced(written: str, outlet: str) -> None:
    (claim,) = steps(f"Selon {written}, Leeds veut Tom Harkin de Lens.", DAY, "fr")
    assert [link.id for link in claim.attribution.chain] == [outlet]
    assert Names(reader().register).outlet_key(written, None) == outlet


@pytest.mark.parametrize("written", ["Canal11", "Sky Sports (Mexico)", "Mar Ca"])
def test_a_short_name_or_one_with_a_place_is_not_respaced(written: str) -> None:
    assert reader().register.outlet_respaced(written) is None


def test_a_clinic_is_no_club() -> None:
    claims = steps("Tom Harkin è a Villa Stuart per le visite mediche: firmerà con la Roma.", DAY, "it")
    assert [claim.to.name for claim in claims] == ["Roma"]

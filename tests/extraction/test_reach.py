"""Whose word a claim is: the outlet's own, a source's that is cited for it, and nobody's who only looks like one."""

import pytest

from mercato.model import Claim, ClaimKind, Stage
from mercato.sources import document_from_text
from tests.extraction.reading import reader, steps


def claims(text: str, language: str = "en", outlet: str | None = None) -> list[Claim]:
    document = document_from_text(text, key="test", date="2025-07-10", language=language, outlet=outlet)
    return [claim for claim in reader().read(document) if claim.stage]


def sources(text: str, language: str = "en", outlet: str | None = None) -> dict[str, tuple[str, ...]]:
    """By the destination."""
    return {claim.to.name: claim.attribution.sources for claim in claims(text, language, outlet) if claim.to}


@pytest.mark.parametrize(
    ("language", "outlet", "text"),
    [
        (
            "en", "theguardian.com",
            "Fulham want Tom Harkin of Hull, the Guardian understands.\n\n"
            "They may have to hurry. Marca reported this week that Sevilla were in talks with him.",
        ),
        (
            "es", None,
            "El Fulham ha preguntado por Tom Harkin, según ha podido saber este periódico.\n\n"
            "No está solo: Marca informó el martes de que el Sevilla ya negocia por el delantero del Hull.",
        ),
        (
            "fr", None,
            "Selon nos informations, Fulham a pris contact avec Tom Harkin (Hull).\n\n"
            "Il y a de la concurrence, puisque Marca évoquait lundi un intérêt du FC Séville.",
        ),
    ],
)  # fmt: skip
def test_a_scoop_is_not_credited_to_who_is_cited_for_a_rival(language: str, outlet: str | None, text: str) -> None:
    assert sources(text, language, outlet) == {"Fulham": (), "Sevilla": ("Marca",)}


def test_each_clause_has_its_own_source() -> None:
    text = "Marca say Sevilla have asked about Tom Harkin, two days after Kicker revealed that Mainz had opened talks."
    assert sources(text) == {"Sevilla": ("Marca",), "Mainz": ("Kicker",)}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("fr", "Séville a fait une offre pour Tom Harkin. Une information de Marca que nous pouvons confirmer."),
        ("es", "El Sevilla quiere a Tom Harkin. Así lo publica Marca. Según este medio, ya ha presentado una oferta."),
    ],
)
def test_who_confirms_or_retells_still_credits(language: str, text: str) -> None:
    assert sources(text, language) == {"Sevilla": ("Marca",)}


@pytest.mark.parametrize(
    ("language", "outlet", "text", "cited"),
    [
        ("de", "Saarbrücker Zeitung", "Nach SZ-Informationen verhandelt Mainz mit Tom Harkin.", ()),
        ("de", "Sky Sport Deutschland", "Nach Sky Informationen verhandelt Mainz mit Tom Harkin.", ()),
        ("de", "Sky Sport", "Laut Sky Italia verhandelt Mainz mit Tom Harkin.", ("Sky Sport Italia",)),
        ("en", "Sport Witness", "Mainz are in talks with Tom Harkin, according to Sport.", ("Diario Sport",)),
        ("pt", "Gazeta Esportiva", "Segundo o GE, o Mainz negocia com Tom Harkin.", ("ge",)),
        ("en", "Arsenal Station", "Mainz are in talks with Tom Harkin, according to AS.", ("AS",)),
    ],
)
def test_an_outlet_is_no_source_of_its_own(language: str, outlet: str, text: str, cited: tuple[str, ...]) -> None:
    assert sources(text, language, outlet) == {"Mainz": cited}


@pytest.mark.parametrize(
    ("language", "text", "cited"),
    [
        ("de", "Wie die Regionalzeitung „Ouest-France“ schreibt, will Mainz Tom Harkin.", ("Ouest-France",)),
        ("de", "Portugiesischen Medienberichten zufolge will Mainz Tom Harkin verpflichten.", ()),
        ("de", "Wie die Freie Presse berichtet, will Mainz Tom Harkin verpflichten.", ("Freie Presse",)),
        ("en", "Mainz want Tom Harkin, according to Galician daily Faro de Vigo.", ("Faro de Vigo",)),
        ("pt", "O jornal ABC, de Sevilha, chegou a noticiar o interesse do Mainz em Tom Harkin, do Hull.", ("ABC",)),
    ],
)  # fmt: skip
def test_what_describes_an_outlet_is_no_source_and_no_suitor(language: str, text: str, cited: tuple[str, ...]) -> None:
    assert sources(text, language) == {"Mainz": cited}


def test_a_man_with_his_post_is_no_outlet() -> None:
    assert sources("Laut Trainer Tom Harkin will Mainz Jannes Rehbein verpflichten.", "de") == {"Mainz": ()}


def test_a_birthplace_is_no_source() -> None:
    text = "El Sevilla quiere a Ana Mosquera, nacida en Quibdó, según Marca."
    assert sources(text, "es") == {"Sevilla": ("Marca",)}


def test_a_club_behind_an_inserted_source_is_still_the_suitor() -> None:
    text = "Tom Harkin se rapproche, selon L'Équipe, de Marseille, qui a trouvé un accord avec Feyenoord."
    assert list(sources(text, "fr")) == ["Marseille"]


WELCOME = "Welcome, Tom!\n\nDefender Tom Harkin has joined us from Hull on a long-term contract."


def test_a_clubs_own_site_need_not_name_the_club() -> None:
    (signing,) = claims(WELCOME, outlet="arsenal.com")
    assert (signing.to and signing.to.name, signing.stage) == ("Arsenal", Stage.DONE)
    assert all(words.span.text for words in signing.evidence)
    text = "Tom Harkin prolonge jusqu'en 2029\n\nIl a signé un nouveau contrat ce mercredi."
    (renewal,) = claims(text, "fr", "Club Brugge")
    assert (renewal.kind, renewal.club and renewal.club.name) == (ClaimKind.STAY, "Club Brugge")


@pytest.mark.parametrize(
    ("outlet", "text"),
    [
        ("Roma", WELCOME),
        ("arsenal.com", "Our opponents have signed Tom Harkin from Hull."),
        ("arsenal.com", 'The Leeds manager said: "We have signed Tom Harkin from Hull. Welcome to him!"'),
        ("arsenal.com", "Tom Harkin has completed a transfer. He joined us in 2019, and we wish him well."),
        ("arsenal.com", "Welcome to our live blog! Defender Tom Harkin has completed his move from Hull."),
        ("arsenal.com", "Our next opponents are in form. Tom Harkin has signed a new contract with them until 2029."),
    ],
    ids=["a paper, too", "a rival", "quoted", "a sale", "a live blog", "a rival's renewal"],
)
def test_not_every_signing_on_it_is_the_clubs(outlet: str, text: str) -> None:
    goals = (claim.to or claim.club for claim in claims(text, outlet=outlet))
    assert {"Arsenal", "Roma"}.isdisjoint(club.name for club in goals if club)


def test_a_paper_that_is_called_by_its_town_is_the_one_cited_before() -> None:
    text = (
        "Laut Marca will Real Madrid Florian Wirtz verpflichten. "
        "Wie das Madrider Blatt berichtet, ist auch Barcelona an Jonathan Tah interessiert."
    )
    assert [[link.name for link in claim.attribution.chain] for claim in steps(text, language="de")] == [["Marca"]] * 2

"""Whom a text cites: names as sentences bend them, each source once, and what only looks like one."""

import pytest

from mercato.model import ClaimKind
from tests.extraction.reading import candidates, read, steps

NEWS = {
    "de": "Werder Bremen will Torwart Mattia Perin verpflichten",
    "en": "Leeds want Juventus goalkeeper Mattia Perin",
    "es": "El Betis quiere fichar a Mattia Perin",
    "fr": "Lille veut recruter Mattia Perin",
    "it": "Il Torino vuole Mattia Perin",
    "pt": "O Benfica quer contratar Mattia Perin",
}


def cited(language: str, text: str) -> list[tuple[str, str | None]]:
    """Names and ids of the sources of a text's one claim; `{}` stands for the news."""
    (claim,) = (c for c in read(text.format(NEWS[language]), language=language) if c.kind is not ClaimKind.SPELL)
    return [(link.name, link.id) for link in claim.attribution.chain]


@pytest.mark.parametrize(
    ("language", "text", "name", "id_"),
    [
        ("en", "{}, the Athletic reports.", "The Athletic", "the-athletic"),
        ("de", "{}, so ein Bericht des Guardians.", "The Guardian", "guardian"),
        (
            "de",
            "{}, berichtet die Redaktion des Hamburger Abendblatts.",
            "Hamburger Abendblatt",
            "hamburger-abendblatt",
        ),
        ("es", "{}, según información del País.", "El País", "el-pais"),
        ("fr", "{}, selon les informations de la Provence.", "La Provence", "la-provence"),
        ("it", "{}, secondo le informazioni dell'Equipe.", "L'Equipe", "lequipe"),
        ("it", "{}, si legge sulla Stampa.", "La Stampa", "la-stampa"),
        ("pt", "{}, segundo notícia da Bola.", "A Bola", "a-bola"),
        ("pt", "{}, como avançado pelo Jogo.", "O Jogo", "o-jogo"),
        ("es", "{}, según Rai Sports.", "Rai Sport", "rai-sport"),
        ("en", "{}, according to Radio Sport Valencia.", "Radio Sport Valencia", None),
        ("en", "{}, according to the Sunday Mirror.", "Sunday Mirror", "daily-mirror"),
        ("en", "{}, according to Derbyshire Live.", "Derbyshire Live", "derby-telegraph"),
        ("pt", "{}, segundo a CMTV.", "CMTV", "correio-da-manha"),
        ("en", "{}, according to Mirror Football.", "Daily Mirror", "daily-mirror"),
        ("it", "{}, scrive pallonegranata.it.", "pallonegranata.it", None),
        ("es", "El reportero Damián Quorley dio a conocer que {}.", "Damián Quorley", None),
    ],
)
def test_a_source_is_found_whole_and_under_its_own_name(language: str, text: str, name: str, id_: str | None) -> None:
    assert cited(language, text) == [(name, id_)]


@pytest.mark.parametrize(
    ("language", "text", "id_"),
    [
        ("es", "{}, según Récord.", "record-mx"),
        ("es", "{}, según el diario portugués Récord.", "record-pt"),
        ("es", "El Benfica quiere fichar a Mattia Perin, según Récord.", "record-pt"),
        ("pt", "{}, segundo o jornal mexicano Récord.", "record-mx"),
        ("en", "Celtic want Mattia Perin, according to the Record.", "daily-record"),
    ],
)
def test_outlets_called_alike_are_told_by_their_country(language: str, text: str, id_: str) -> None:
    assert [found for _, found in cited(language, text)] == [id_]


@pytest.mark.parametrize(
    ("language", "text", "names"),
    [
        ("es", "{}, según Manu Sainz, periodista del diario AS.", ["Manu Sainz (AS)"]),
        ("es", "{}, según escribió Matt Law en The Telegraph.", ["Matt Law (Daily Telegraph)"]),
        ("en", "{}, says Marca reporter Chris Quorley.", ["Chris Quorley (Marca)"]),
        ("en", "{}, says Phil Quorley. According to Quorley, Leeds have made a bid for Perin.", ["Phil Quorley"]),
        ("en", "{}, according to Fabrizio Romano and Marca.", ["Fabrizio Romano", "Marca"]),
    ],
)
def test_each_source_stands_once_and_a_journalist_with_his_outlet(language: str, text: str, names: list[str]) -> None:
    assert [name for name, _ in cited(language, text)] == names


@pytest.mark.parametrize(
    ("language", "text", "names"),
    [
        ("es", "{}. Foto EFE", []),
        ("it", "{} (foto Ansa).", []),
        ("fr", "{} (Photo AFP), selon Le Parisien.", ["Le Parisien"]),
        ("en", "Pictures have come out that show {}, according to Marca.", ["Marca"]),
        ("de", "{}, heißt es in der Presse.", ["unnamed media"]),
        ("es", "El periódico portugués Record sostiene que {}.", ["Record"]),
        ("en", "Renowned journalist Chris Quorley says {}.", ["Chris Quorley"]),
        ("en", "{}, according to Twitter.", []),
        ("en", "The Athletic Bilbao winger Nico Williams is wanted by Arsenal.", []),
    ],
)
def test_what_only_looks_like_a_source(language: str, text: str, names: list[str]) -> None:
    assert [name for name, _ in cited(language, text)] == names


def test_a_credit_in_a_round_up_is_its_own_paragraphs() -> None:
    paragraphs = (
        "Transfer gossip: Perin to Leeds, Novello to Everton",
        "Leeds are said to want Mattia Perin this winter (The Sun).",
        "Ada Novello hopes to leave Roma for Everton (Daily Mail).",
        "Jonas Hollbeck could join Fulham (Daily Mirror).",
    )
    claims = steps("\n\n".join(paragraphs))
    assert [claim.attribution.sources for claim in claims] == [("The Sun",), ("Daily Mail",), ("Daily Mirror",)]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("en", "Everton want Tom Harkin, according to Sportando.", "Sportando"),
        ("en", "Everton want Tom Harkin, Soccer212 reports.", "Soccer212"),
        ("en", "Everton want Tom Harkin, says the Saudi site 365Scores.", "365Scores"),
        ("en", "Everton want Tom Harkin, according to Great Goals.", "Great Goals"),
        ("en", "Tom Harkin could leave Everton, as per Sportando.", "Sportando"),
        ("it", "Come riporta Calciando, il Torino ha offerto 5 milioni per Marco Zorzetto.", "Calciando"),
        ("fr", "Lille veut recruter Lucas Harquin, selon Footando.", "Footando"),
        ("pt", "Tiago Arquino pode deixar o Benfica, avança o Bolando.", "Bolando"),
    ],
)
def test_an_unknown_outlet_is_a_source_and_no_club(language: str, text: str, name: str) -> None:
    (claim,) = steps(text, language=language)
    assert [link.name for link in claim.attribution.chain] == [name]
    assert len([club for club in (claim.from_, claim.to) if club]) == 1


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("es", "Pablo Zorrilla termina su etapa en el Vardano y firmará por el Betis."),
        ("pt", "Tiago Arquino, que está cedido ao Vardano, interessa ao Benfica."),
        ("it", "Il Torino tratta con il Vardano per Marco Zorzetto."),
    ],
)
def test_a_preposition_makes_no_outlet_of_an_unknown_club(language: str, text: str) -> None:
    assert "vardano" in candidates(text, language).clubs


def test_whoever_is_quoted_is_a_person_however_strange_his_name() -> None:
    (claim,) = steps('"I want to leave Everton," says Zorzetto.')
    assert (claim.person.name, claim.attribution.sources) == ("Zorzetto", ())


@pytest.mark.parametrize(
    ("language", "text", "of_the_move"),
    [
        ("de", "{}. Sein Marktwert liegt laut Transfermarkt bei 25 Millionen Euro.", []),
        ("es", "{}. Su valor de mercado es de 25 millones de euros, según Transfermarkt.", []),
        ("de", "{}, berichtet Transfermarkt.", ["Transfermarkt"]),
    ],
)
def test_a_database_that_is_cited_for_a_value_is_no_source_of_the_move(
    language: str, text: str, of_the_move: list[str]
) -> None:
    claims = steps(text.format(NEWS[language]), language=language)
    sources = {claim.kind: [link.name for link in claim.attribution.chain] for claim in claims}
    assert sources[ClaimKind.MOVE] == of_the_move
    assert sources.get(ClaimKind.PRICE, ["Transfermarkt"]) == ["Transfermarkt"]


def test_a_channel_of_another_name_is_not_the_french_one() -> None:
    claim, *_ = read("O Santos quer Tom Harkin, segundo o Canal do Nicola.", language="pt")
    assert [(link.name, link.id) for link in claim.attribution.chain] == [("Canal do Nicola", None)]

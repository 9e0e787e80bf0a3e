"""Which club is meant by a name that several have, or by a part of a name."""

import pytest

from mercato.extraction.grammar.language import languages, load_language
from mercato.model import Role
from mercato.sources import document_from_text
from tests.extraction.reading import reader, steps

DAY = "2025-07-10"


def routes(language: str, text: str, outlet: str | None = None) -> list[tuple[str | None, str | None]]:
    claims = reader().read(document_from_text(text, key="test", date=DAY, language=language, outlet=outlet))
    return [(claim.from_ and claim.from_.name, claim.to.name) for claim in claims if claim.to]


@pytest.mark.parametrize(
    ("language", "text", "outlet", "club"),
    [
        ("pt", "O Inter contratou o atacante Tiago Fontes.", "ge.globo.com", "SC Internacional"),
        ("pt", "O Inter contratou o atacante Tiago Fontes.", "folhadocampo.com.br", "SC Internacional"),
        ("pt", "O Inter contratou o avançado Tiago Fontes.", "record.pt", "Inter Milan"),
        ("pt", "O Inter contratou o avançado Tiago Fontes.", None, "Inter Milan"),
        ("pt", "A Inter contratou o atacante Tiago Fontes.", "ge.globo.com", "Inter Milan"),
        ("pt", "O Atlético contratou Tiago Fontes para jogar com Griezmann.", "ge.globo.com", "Atlético Madrid"),
        ("es", "El Sporting ficha a Pablo Ferrán, anunció el club portugués.", "Marca", "Sporting CP"),
        ("pt", "O Vitória contratou o atacante Tiago Fontes, do Basel.", "ge.globo.com", "EC Vitória"),
        ("pt", "O Vitória contratou o atacante Tiago Fontes, do Braga.", "ge.globo.com", "Vitória Guimarães"),
        ("pt", "O Atlético contratou o atacante Tiago Fontes, do Chelsea.", "ge.globo.com", "Atlético Madrid"),
        ("es", "Nacional ficha al delantero Pablo Ferrán.", "canchaviva.com.co", "Atlético Nacional"),
        ("es", "Nacional ficha al delantero Pablo Ferrán.", "canchaviva.com.uy", "Nacional (Montevideo)"),
        ("es", "El Sporting ficha al delantero Pablo Ferrán.", None, "Sporting Gijón"),
        ("es", "El Sporting ficha a Pablo Ferrán, delantero del Arsenal.", None, "Sporting CP"),
        ("fr", "Le Racing recrute le milieu Hugo Marchal.", None, "Strasbourg"),
        ("fr", "Le Red Star recrute Hugo Marchal, en provenance de Genk.", None, "Red Star"),
    ],
)
def test_a_shared_name_is_the_club_of_the_writers_country(
    language: str, text: str, outlet: str | None, club: str
) -> None:
    assert [to for _, to in routes(language, text, outlet)] == [club]


@pytest.mark.parametrize(
    ("outlet", "address", "country"),
    [
        ("Marca", None, "ESP"),
        ("Marca", "https://www.marca.com.mx/a", "MEX"),
        ("Marca", "https://t.co/a", "ESP"),
        ("canchaviva.com.co", "https://news.example.com/a", "COL"),
        ("Cancha Viva", "https://canchaviva.com.uy:8080/a.html", "URU"),
        ("Cancha Viva", "https://canchaviva.com/a.br", None),
        ("canchaviva.cl", None, "CHI"),
        ("Sky", None, None),
        (None, None, None),
    ],
)
def test_the_country_of_an_outlet(outlet: str | None, address: str | None, country: str | None) -> None:
    assert reader().register.country_of(outlet, address) == country


def test_the_country_of_a_language_is_one_of_the_register() -> None:
    codes = {country.code for country in reader().register.countries.values()}
    assert {load_language(code).country for code in languages()} - {None} <= codes


@pytest.mark.parametrize(
    ("text", "route"),
    [
        ("El Getafe ficha a Pablo Ferrán, delantero de Racing.", ("Racing Club", "Getafe")),
        ("El Getafe ficha a Pablo Ferrán, delantero del Real Racing.", ("Racing Santander", "Getafe")),
        ("El Getafe ficha a Pablo Ferrán, delantero del Racing.", ("Racing Santander", "Getafe")),
    ],
)
def test_america_says_racing_without_an_article_beside_a_spanish_club_too(text: str, route: tuple[str, str]) -> None:
    assert routes("es", text) == [route]


def test_a_list_of_spanish_clubs_has_no_articles() -> None:
    assert (None, "Racing Santander") in routes("es", "Pablo Ferrán tiene ofertas de Eibar y Racing.")


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("it", "Il West Ham prende Tom Harkin. Lo United vuole Luca Ferrante.", "Manchester United"),
        ("es", "El Leicester ficha a Tom Harkin. El City quiere a Pablo Ferrán.", "Manchester City"),
        ("de", "Newcastle United holt Tom Harkin. United will auch Jonas Hollbeck.", "Newcastle United"),
        ("en", "Leeds have signed Tom Harkin. United also want Joe Marsh.", "Leeds United"),
    ],
)
def test_only_english_calls_any_club_united(language: str, text: str, club: str) -> None:
    assert routes(language, text)[-1][1] == club


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("pt", "O Palmeiras contratou Tiago Fontes, do Liverpool de Montevidéu.", "Liverpool Montevideo"),
        ("en", "Fulham have signed Tom Harkin from Inter of Porto Alegre.", "SC Internacional"),
        ("pt", "O Braga contratou Tiago Fontes, avançado do Real Cartagena.", "Real Cartagena"),
        ("fr", "Lille veut le Barcelonais Hugo Marchal.", "Barcelona"),
    ],
)
def test_a_town_tells_a_club_from_its_famous_namesake(language: str, text: str, seller: str) -> None:
    assert [from_ for from_, _ in routes(language, text)] == [seller]


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Columbus Crew have signed Tom Harkin. The Crew also want Joe Marsh.", [(None, "Columbus Crew")] * 2),
        ("en", "Dallas have signed Joe Marsh from Philadelphia.", [("Philadelphia Union", "FC Dallas")]),
        ("en", "Harkin joins Dallas\n\nFC Dallas have signed midfielder Tom Harkin.", [(None, "FC Dallas")]),
        ("en", "Fulham have signed Tom Harkin from Sheriff.", [("Sheriff Tiraspol", "Fulham")]),
        ("pt", "O Bahia segue Tiago Fontes, meia do Audax.", [("Audax", "Bahia")]),  # not Chile's Audax Italiano
    ],
)
def test_a_part_of_a_name_is_the_one_club_that_has_it(language: str, text: str, told: list[object]) -> None:
    assert routes(language, text) == told


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("fr", "Lille veut le Madrilène Hugo Marchal.", "Hugo Marchal"),
        ("it", "Sarà Luca Ferrante il nuovo portiere del Parma.", "Luca Ferrante"),
        ("fr", "Lille veut Désiré Marchal.", "Désiré Marchal"),
    ],
)
def test_a_word_before_a_whole_name_is_no_part_of_it(language: str, text: str, name: str) -> None:
    assert {claim.person.name for claim in steps(text, DAY, language)} == {name}


def test_somebody_is_a_coach_in_all_his_claims_or_in_none() -> None:
    text = "Luca Ferrante è il favorito per la panchina del Torino. È legato al Venezia fino al 2026."
    assert [claim.role for claim in steps(text, DAY, "it")] == [Role.COACH] * 2


def test_a_nations_coach_keeps_his_team_though_his_stay_does_not_say_what_he_is() -> None:
    (claim,) = steps("Malgré l'échec, Hugo Marchal a été reconduit pour deux ans à la tête du Gabon.", DAY, "fr")
    assert (claim.club and claim.club.name) == "Gabon"

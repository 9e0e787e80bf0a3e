"""People and clubs of short items, where nothing introduces them."""

import pytest

from tests.extraction.reading import candidates, steps


def people(text: str, language: str) -> list[str]:
    return [being.name for being in candidates(text, language).people]


def clubs(text: str, language: str) -> list[str]:
    return [club.name for club in candidates(text, language).clubs.values()]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("de", "Mainz hat Trainer Peter Gross am Montag entlassen.", "Peter Gross"),
        ("de", "Trainer Uwe Andres verlässt Mainz.", "Uwe Andres"),
        ("de", "Tom Harkin ist nicht mehr Trainer Griechenlands.", "Tom Harkin"),
    ],
)
def test_a_last_s_is_a_genitive_only_where_it_can_be(language: str, text: str, name: str) -> None:
    assert people(text, language) == [name]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("en", "Hearts of Oak have signed Tom Harkin.", "Hearts of Oak"),
        ("en", "Tom Harkin joins Kotoko.", "Asante Kotoko"),
        ("pt", "O Paraná contratou Tom Harkin.", "Paraná Clube"),
    ],
)
def test_clubs_far_from_the_big_leagues_are_known(language: str, text: str, name: str) -> None:
    assert name in clubs(text, language)


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("es", "Real Tomayapo fichó a Tom Harkin.", "Real Tomayapo"),
        ("en", "Tom Harkin has joined Lobi Stars.", "Lobi Stars"),
        ("de", "Aufsteiger Bremer SV holt Tom Harkin.", "Bremer SV"),
        ("de", "Die DJK Vilzing holt Tom Harkin.", "DJK Vilzing"),
        ("pt", "O Benfica de Luanda contratou Tom Harkin.", "Benfica de Luanda"),
    ],
)
def test_an_unknown_club_keeps_all_its_words(language: str, text: str, name: str) -> None:
    assert name in clubs(text, language)


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("it", "Il Torino ha esonerato D'Aversa.", "D'Aversa"),
        ("it", "Torino, Di Piazza ha firmato.", "Di Piazza"),
        ("it", "Il Torino ha preso Degli Esposti.", "Degli Esposti"),
        ("en", "Fulham have sacked Pedro de los Cobos.", "Pedro de los Cobos"),
        ("fr", "Lens a recruté Paul Durand-Maurice.", "Paul Durand-Maurice"),
    ],
)
def test_a_surname_keeps_all_its_parts(language: str, text: str, name: str) -> None:
    assert people(text, language) == [name]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("de", "Schweigler will Mainz verlassen", "Schweigler"),
        ("de", "Ungarn entlässt Zorzetto", "Zorzetto"),
        ("de", "Mainz holt Zorzetto. Er kommt sofort. Das ist fix.", "Zorzetto"),
    ],
)
def test_a_strange_word_of_a_short_text_is_somebody(language: str, text: str, name: str) -> None:
    assert people(text, language) == [name]


def test_a_country_is_no_foreign_nickname() -> None:
    assert "Austria" in clubs("Tom Harkin è il nuovo ct dell'Austria.", "it")


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("es", "Tom Harkin firmó con Racing.", "Racing Club"),
        ("es", "Tom Harkin firmó con el Racing.", "Racing Santander"),
        ("es", "Universitario fichó a Tom Harkin, de Boca Juniors.", "Universitario de Deportes"),
    ],
)
def test_short_names_of_spanish_america(language: str, text: str, name: str) -> None:
    assert name in clubs(text, language)


def test_the_initials_for_a_coach_are_no_first_name() -> None:
    assert people("El DT Tom Harkin renunció a Boca Juniors.", "es") == ["Tom Harkin"]


def test_a_sponsor_is_nobody() -> None:
    assert people("Mainz verlängert mit Tom Harkin und mit Sponsor Kornberg.", "de") == ["Tom Harkin"]


def test_a_plural_before_a_verb_in_the_singular_is_somebody() -> None:
    assert people("Messi ha deciso di lasciare il Barcellona.", "it") == ["Messi"]


def test_a_whole_name_ends_before_its_unknown_club() -> None:
    assert "Montebelluna" in clubs("Il Torino ha preso Marco Zorzetto del Montebelluna.", "it")


@pytest.mark.parametrize(
    ("language", "text", "names"),
    [
        ("en", "Pereira joins Lille", ["Pereira"]),
        ("es", "Mendoza ficha por el Lille", ["Mendoza"]),
        ("es", "De la Torre ficha por el Lille", ["De la Torre"]),
        ("de", "Lille verpflichtet Wiegel", ["Wiegel"]),
        ("de", "Lille: Hollbeck-Transfer geplatzt", ["Hollbeck"]),
        ("es", "El Lille deja Mendoza", []),
        ("de", "Lille verpflichtet Abwehrkante", []),
        ("de", "Lille: Mega-Transfer geplatzt", []),
    ],
)
def test_a_step_shows_a_doubtful_word_beside_it_to_be_a_name(language: str, text: str, names: list[str]) -> None:
    assert [claim.person.name for claim in steps(text, language=language)] == names


@pytest.mark.parametrize(
    ("text", "name"),
    [("Kauã Santos leaves Lille", "Kauã Santos"), ("Struggling Valencia want Tom Harkin", "Tom Harkin")],
)
def test_a_club_may_be_the_surname_of_who_opens_a_sentence(text: str, name: str) -> None:
    assert people(text, "en") == [name]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("de", "Lille hat ein Angebot für Gibbs-White abgegeben.", "Gibbs-White"),
        ("de", "Lille denkt an eine Borowski-Rückkehr", "Borowski"),
        ("it", "Dewsbury-Hall vuole andare al Lille.", "Dewsbury-Hall"),
        ("it", "Il Lille è pronto a ricoprire d'oro Messi.", "Messi"),
        ("es", "El Lille ha presentado una oferta por Dumfries.", "Dumfries"),
        ("pt", "O Lille fez uma proposta por Leão.", "Leão"),
    ],
)
def test_a_surname_stays_whole_though_it_looks_like_a_compound_a_town_or_a_word(
    language: str, text: str, name: str
) -> None:
    (found,) = people(text, language)
    assert found.endswith(name)

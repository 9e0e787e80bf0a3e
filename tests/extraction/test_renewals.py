"""Renewals that are no news, and the contracts that they tell of."""

import pytest

from tests.extraction.reading import ends

WANTED = {
    "en": "Everton want Burnley's Tom Harbin. ",
    "de": "Stuttgart will Jonas Hellberg von Union Berlin. ",
    "it": "La Roma vuole Marco Bellandri del Pisa. ",
    "es": "El Sevilla quiere a Raúl Quintanar, del Levante. ",
    "fr": "Rennes suit Théo Marvenne, le milieu de Lorient. ",
    "pt": "O Benfica quer Caio Brandelo, do Braga. ",
}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "The midfielder extended his contract until 2028 last year."),
        ("en", "He signed a new deal until 2028 last autumn."),
        ("de", "Erst im Winter hatte er seinen Vertrag bis 2028 verlängert."),
        ("de", "Anfang des Jahres verlängerte er seinen Vertrag bis 2028."),
        ("it", "In primavera aveva firmato il rinnovo fino al 2028."),
        ("es", "El jugador había renovado en primavera hasta 2028."),
        ("fr", "En début d'année, il a prolongé son contrat jusqu'en 2028."),
        ("pt", "O médio renovou no inverno até 2028."),
    ],
)
def test_an_old_renewal_is_no_stay_and_tells_how_long_he_is_bound(language: str, text: str) -> None:
    assert ends(language, WANTED[language] + text) == {"move": None, "contract": "2028"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("de", "Der im Winter verletzte Jonas Hellberg hat bei Union Berlin bis 2028 verlängert."),
        ("de", "Im Winter noch Reservist, hat Jonas Hellberg bei Union Berlin bis 2028 verlängert."),
        ("de", "Jonas Hellberg hat seinen im Winter auslaufenden Vertrag bei Mainz bis 2028 verlängert."),
        ("it", "Dopo i 20 gol in Primavera Marco Bellandri ha rinnovato con la Roma fino al 2029."),
        ("pt", "Santos blinda Caio Brandelo até 2030. O atacante havia renovado no início do ano até 2028."),
        ("en", "Tom Harbin has agreed a new Burnley contract starting in the autumn."),
        ("fr", "Courtisé cet hiver, Théo Marvenne a prolongé à Lorient jusqu'en 2028."),
        ("fr", "Arrivé cet hiver à Lorient Théo Marvenne prolonge jusqu'en 2028."),
    ],
)
def test_the_time_of_something_else_leaves_a_renewal_news(language: str, text: str) -> None:
    assert list(ends(language, text)) == ["stay"]


def test_the_end_of_todays_deal_is_not_that_of_the_old_renewal() -> None:
    text = "Raúl Quintanar, que ya había renovado en 2020, ha firmado hoy con el Levante hasta 2029."
    assert "contract" not in ends("es", text)


@pytest.mark.parametrize(
    ("text", "until"),
    [
        ("Union Berlin will den bis 2026 gültigen Vertrag von Jonas Hellberg verlängern.", "2026"),
        ("Jonas Hellberg hat seinen 2026 auslaufenden Vertrag bei Union Berlin verlängert.", None),
    ],
)
def test_the_contract_that_is_to_be_renewed_runs_until_it_is(text: str, until: str | None) -> None:
    assert ends("de", text).get("contract") == until


def test_who_has_left_is_not_bound_by_an_old_renewal() -> None:
    text = "Tom Harbin is a free agent after Leeds terminated his deal. He extended his contract until 2027 in 2023."
    assert list(ends("en", text)) == ["exit"]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harbin signed a new Burnley deal earlier this year and will stay despite interest from Everton."),
        ("en", "Burnley say Tom Harbin signed a new deal earlier this year. Everton had been keen on him."),
        ("pt", "Santos blinda Caio Brandelo até 2030. Alvo do Benfica, havia renovado no início do ano até 2028."),
    ],
)
def test_an_old_renewal_is_news_where_the_text_is_about_his_staying(language: str, text: str) -> None:
    assert set(ends(language, text)) == {"stay", "move"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Everton want Tom Harbin. He extended his contract at Hull until 2027 last year but was dismissed."),
        ("fr", "Nantes pense à Théo Marvenne. Il avait prolongé jusqu'en 2027 à l'automne avant d'être limogé."),
        ("de", "Jonas Hellberg lehnt den bis 2029 datierten neuen Vertrag bei Mainz ab."),
    ],
)
def test_a_contract_that_was_ended_or_never_signed_does_not_run(language: str, text: str) -> None:
    assert "contract" not in ends(language, text)

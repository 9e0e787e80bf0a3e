"""A deal that is told in the winter may be put off to the summer by any sentence on its player."""

import pytest

from mercato.model import Claim, EvidenceRole
from tests.extraction.reading import steps

DAY = "2025-01-15"
SIGNED = "Stoke have signed Tom Ashby from Hull. "
MISSED = pytest.mark.xfail(strict=True, reason="beside a bare 'have signed' the model is not sure enough")
LATER = [
    (
        "en",
        "Stoke have agreed terms with Tom Ashby. The defender will see out the season at Hull before moving south.",
        "season",
    ),
    ("de", "Mainz verpflichtet Tom Ashby aus Bochum zum Sommer. Er hat bereits unterschrieben.", "Sommer"),
    (
        "es",
        "El Betis ha cerrado un acuerdo con Tom Ashby. El central terminará la temporada en el Elche antes de mudarse.",
        "temporada",
    ),
    ("fr", "Lens engage Ashby pour 2025-2026\n\nLens a officialisé la venue de Tom Ashby.", "2025-2026"),
    (
        "it",
        "Il Genoa ha bloccato Tom Ashby. Il difensore chiuderà la stagione al Pisa prima di trasferirsi.",
        "stagione",
    ),
    (
        "pt",
        "O Braga chegou a acordo com Tom Ashby. O defesa cumpre o resto da época no Arouca e só depois se muda.",
        "época",
    ),
    pytest.param("en", SIGNED + "His contract takes effect from the start of next season.", "season", marks=MISSED),
    pytest.param("en", SIGNED + "He will see out the season with Hull.", "season", marks=MISSED),
]
NOW = {
    "a limit": ("de", "Mainz hat Tom Ashby verpflichtet. Er erhält einen Vertrag bis zum Sommer."),
    "a length": ("pt", "Tom Ashby assinou pelo Braga para esta e para a próxima época. O médio assinou ontem."),
    "an option": ("en", SIGNED + "He has an option for next season."),
    "a look back": ("en", SIGNED + "He has not scored since his move from Luton in the summer."),
    "another year": ("en", SIGNED + "He has plans for the summer of 2027."),
    "a stranger": ("en", SIGNED + "A goalkeeper will arrive in the summer."),
    "another player": ("en", SIGNED + "Defender Ben Orton will arrive in the summer."),
    "the club's plans": ("en", SIGNED + "Stoke are building for next season."),
    "at the new club": ("en", SIGNED + "He will finish the season with Stoke."),
    "a negation": ("en", SIGNED + "He will not see out the season with Hull."),
    "a change of plan": ("en", SIGNED + "He looked set to stay at Hull until the summer, but a fee is now agreed."),
    "he plays at once": ("en", SIGNED + "He is one for next season. He could make his debut on Saturday."),
    "lent back": (
        "en",
        "Stoke have signed Tom Ashby from Hull and loaned him back. He will see out the season with Hull.",
    ),
    "another calendar": ("pt", "Ashby garantido para a próxima temporada\n\nO Flamengo contratou Tom Ashby."),
}


def move(text: str, language: str = "en", day: str = DAY) -> Claim:
    return next(claim for claim in steps(text, day, language) if claim.to and claim.person.name == "Tom Ashby")


@pytest.mark.parametrize(("language", "text", "words"), LATER)
def test_the_summer_is_found_apart_from_the_step(language: str, text: str, words: str) -> None:
    claim = move(text, language)
    assert claim.when
    assert claim.when.window == "2025-summer"
    (told,) = (one.span.text for one in claim.evidence if one.role is EvidenceRole.WHEN)
    assert words in told


@pytest.mark.parametrize("name", NOW)
def test_a_summer_that_dates_something_else_leaves_it_in_the_winter(name: str) -> None:
    language, text = NOW[name]
    when = move(text, language).when
    assert when is None or when.window == "2025-winter"


@pytest.mark.parametrize(("day", "window"), [("2024-11-15", "2025-summer"), ("2024-07-15", None)])
def test_it_holds_from_the_autumn_on(day: str, window: str | None) -> None:
    when = move(LATER[0][1], day=day).when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("limit", "window"), [(" this month", "2025-winter"), (" before the deadline", "2025-winter"), ("", None)]
)
def test_a_move_that_is_ruled_out_for_now_is_so_for_the_winter_alone(limit: str, window: str | None) -> None:
    when = move(f"Stoke will not sign Hull striker Tom Ashby{limit}.").when
    assert (when and when.window) == window


def test_of_endless_deals_only_the_first_are_weighed(monkeypatch: pytest.MonkeyPatch) -> None:
    text = "Leeds have signed Ben Orton.\n\n" + LATER[0][1]
    assert move(text).when
    monkeypatch.setattr("mercato.extraction.circumstances.MOST_DEALS", 1)
    assert move(text).when is None

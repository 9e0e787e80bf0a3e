"""A general feed brings the signings of other sports, often by the same clubs."""

import pytest

from mercato.errors import DataFileError
from mercato.extraction import other_sports
from mercato.extraction.grammar import word_tables
from mercato.sources import document_from_text
from tests.extraction.reading import reader, steps

DAY = "2025-07-10"


def people(language: str, text: str) -> set[str]:
    return {claim.person.name for claim in steps(text, DAY, language)}


@pytest.mark.parametrize(
    ("language", "label", "text"),
    [
        ("en", "Rugby: ", "Leicester sign Tom Harkin"),
        ("it", "Basket, ", "il Napoli prende Simone Ardenghi"),
        ("es", "Baloncesto | ", "El Real Madrid ficha a Iker Soldevila"),
        ("de", "[Handball] ", "Kiel verpflichtet Jonas Reinholt"),
        ("fr", "Top 14 : ", "Mathis Delorme signe à Toulouse"),
        ("pt", "Hóquei em patins - ", "Benfica contrata André Valadares"),
        ("nl", "Zaalvoetbal: ", "Ajax contracteert Sem Verhoeven"),
    ],
)
def test_a_label_settles_it(language: str, label: str, text: str) -> None:
    assert people(language, text)
    assert not people(language, label + text)


@pytest.mark.parametrize(
    ("address", "is_read"),
    [
        ("https://example.org/baloncesto/acb/2025/07/10/fichaje.html", False),
        ("https://example.org/futbol/futbol_sala/fichaje-n/", False),
        ("https://example.org/basquet/fichaje.html", False),
        ("https://example.org/motor/futbol/fichaje.html", True),
        ("https://example.org/futbol/primera/fichaje.html", True),
        ("https://example.org/noticias/baloncesto", True),
        ("https://example.org/noticias/del-baloncesto-al-area/1234.html?de=/baloncesto/x", True),
    ],
)
def test_so_does_a_section_of_the_address(address: str, is_read: bool) -> None:
    text = document_from_text("El Barça ficha a Iker Soldevila", key="t", date=DAY, language="es", address=address)
    assert bool(reader().read(text)) is is_read


@pytest.mark.parametrize(
    ("language", "text", "ours", "theirs"),
    [
        ("en", "Leicester sign {} Tom Harkin", "striker", "fly-half"),
        ("es", "El Real Madrid ficha al {} Iker Soldevila", "delantero", "alero"),
        ("de", "Kiel verpflichtet {} Jonas Reinholt", "Stürmer", "Kreisläufer"),
        ("fr", "Toulouse recrute le {} Mathis Delorme", "défenseur", "talonneur"),
        ("pt", "Sporting contrata André Valadares para a equipa de {}", "futebol", "futebol de praia"),
    ],
)
def test_else_the_words_tell(language: str, text: str, ours: str, theirs: str) -> None:
    assert people(language, text.format(ours))
    assert not people(language, text.format(theirs))


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Birmingham, owned by an NFL legend, sign Tom Harkin"),
        ("en", "Leeds sign Tom Harkin, who played rugby as a boy"),
        ("en", "Leeds sign striker Tom Harkin after NBA-like trade talks"),
        ("en", "Liverpool want Alexander Isak, says NBA star"),
        ("es", "El Alavés ficha al pivote Iker Soldevila"),
        ("en", "Leeds batter Hull and then sign Tom Harkin"),
        ("es", "El Burgos ficha a Iker Soldevila, criado en el balonmano"),
        ("es", "El Barça ficha a Iker Soldevila, del Espanyol, y lo presenta en un partido de baloncesto"),
        ("fr", "Lens recrute Mathis Rouleur"),
        ("it", "La Juve vuole Simone Ardenghi, della scuderia Mendes"),
    ],
)
def test_a_sport_that_is_named_in_passing_takes_nothing_away(language: str, text: str) -> None:
    assert people(language, text)


def test_a_round_up_keeps_its_football() -> None:
    items = ("Leeds have signed Tom Harkin.", "Rugby: Leicester have signed Sam Oldroyd.", "Hull want Ben Mallory.")
    assert people("en", "\n\n".join(("The day in sport", *items))) == {"Tom Harkin", "Ben Mallory"}


def test_a_headlines_label_holds_until_that_of_football() -> None:
    items = ("Leicester have signed Sam Oldroyd.", "Football: Hull have signed Ben Mallory.")
    assert people("en", "\n\n".join(("Rugby: the news of the day", *items))) == {"Ben Mallory"}


@pytest.mark.parametrize("table", [{"sport": ["rugby"]}, {"sports": "rugby"}, {"signs": ["*"]}])
def test_a_wrong_table_is_told_with_its_place(table: dict[str, object], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(word_tables, "load_table", lambda *_, **__: table)
    with pytest.raises(DataFileError, match=r"xx/sports\.yaml, entry"):
        other_sports.sport_words.__wrapped__("xx")

"""What a text tells without saying it outright: a past window, a condition turned round, a club, a source."""

import pytest

from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.regions import regions
from mercato.model import ClaimKind, Link, Money
from mercato.sources import document_from_text
from tests.extraction.reading import reader, steps


def traced(language: str, text: str) -> Trace:
    _, trace = reader().proposed(document_from_text(text, key="test", date="2021-07-01", language=language))
    assert trace is not None
    return trace


def test_a_source_in_brackets_is_no_photo_credit() -> None:
    text = "Der FC Bayern will Mattia Perin von Juventus verpflichten. (Quelle: Marca)"
    (claim,) = reader().read(document_from_text(text, key="test", language="de"))
    assert [link.name for link in claim.attribution.chain] == ["Marca"]


@pytest.mark.parametrize(
    ("clause", "kind", "negated"),
    [
        ("if they sign Harry Kane", ClaimKind.MOVE, False),
        ("if they fail to sign Harry Kane", ClaimKind.MOVE, True),
        ("if Harry Kane does not stay", ClaimKind.STAY, True),
        ("unless Harry Kane leaves", ClaimKind.EXIT, True),
    ],
)
def test_a_condition_may_be_turned_round(clause: str, kind: ClaimKind, negated: bool) -> None:
    (said,) = [c.condition for c in steps(f"Arsenal will move for Roma winger Ada Novello {clause}.") if c.condition]
    assert (said.kind, said.negated) == (kind, negated)


@pytest.mark.parametrize(
    ("language", "text", "words", "club"),
    [
        ("it", "Il Napoli tratta con l'Empoli. I toscani chiedono di più.", "toscani", "Empoli"),
        ("it", "Il Napoli tratta con il Genoa. I toscani guardano.", "toscani", None),
        ("en", "Milan have written to Club Brugge. The Belgians are slow.", "Belgians", "Club Brugge"),
        ("en", "Jurgen Klopp has a new winger.", "Jurgen Klopp", "Liverpool"),
    ],
)
def test_a_club_may_be_alluded_to(language: str, text: str, words: str, club: str | None) -> None:
    meant = {
        text[m.start : m.end]: m.value.name for m in traced(language, text).mentions if isinstance(m.value, ClubName)
    }
    assert meant.get(words) == club


def test_every_town_of_a_region_has_a_club() -> None:
    clubs = reader().register.clubs.values()
    assert not regions().keys() - {club.city[0].text for club in clubs if club.city} - {f"={c.name}" for c in clubs}


@pytest.mark.parametrize(
    ("language", "text", "source"),
    [
        ("es", "El Betis quiere a Isco, según El Faro de Huelva.", "El Faro de Huelva"),
        ("en", "Arsenal want Isco. (Islington Bugle)", "Islington Bugle"),
        ("en", "Dundee want Isco, according to Tayside Sport.", "Tayside Sport"),
        ("en", "Record says that Benfica want Isco.", "Record"),
        ("it", "Il Bayern vuole Isco, secondo Sky Deutschland.", "Sky Deutschland"),
        ("en", "Bayern want Perin, according to kicker.", "Kicker"),
        ("it", "Secondo Libero il Milan vuole Perin.", "Libero"),
        ("es", "Según Orgullo Quorli, el Sevilla quiere a Perin.", "Orgullo Quorli"),
    ],
)
def test_a_source_is_found_by_where_it_stands(language: str, text: str, source: str) -> None:
    assert source in [m.value.name for m in traced(language, text).mentions if isinstance(m.value, Link)]


@pytest.mark.parametrize(
    ("language", "text", "words"),
    [
        ("de", "Der Hollbeck-Wechsel ist fix. Jonas Hollbeck kommt.", ["Hollbeck", "Jonas Hollbeck"]),
        ("en", 'Joao Santos spoke. "No," Santos added.', ["Joao Santos", "Santos"]),
    ],
)
def test_a_surname_in_a_compound_or_like_a_club(language: str, text: str, words: list[str]) -> None:
    trace = traced(language, text)
    (being,) = trace.resolver.beings
    assert [text[m.start : m.end] for m in trace.mentions if m.value is being] == words


def test_an_unknown_journalist_and_his_outlet_are_one_source() -> None:
    (claim,) = steps("Leeds want Juventus goalkeeper Mattia Perin, according to Chris Quorley of the Daily Mail.")
    assert [link.name for link in claim.attribution.chain] == ["Chris Quorley (Daily Mail)"]


@pytest.mark.parametrize(
    ("language", "text", "clubs"),
    [
        ("it", "Il Psg e la Spal giocano.", {"Paris Saint-Germain", "SPAL"}),
        ("it", "Il club che ha la mano calda è il Lecce.", {"Lecce"}),
        ("es", "Cruz Azul gana, y los celestes celebran.", {"Cruz Azul"}),
        ("pt", "Como o Benfica venceu, houve festa.", {"Benfica"}),
    ],
)
def test_what_only_looks_like_a_club_and_what_is_one(language: str, text: str, clubs: set[str]) -> None:
    assert {m.value.name for m in traced(language, text).mentions if isinstance(m.value, ClubName)} == clubs


def test_a_day_a_town_and_a_letter_are_no_sources() -> None:
    found = traced("en", "Leeds want Perin, says Tuesday's Marca. He is keen, the Roman paper writes on X.").mentions
    assert [m.value.name for m in found if isinstance(m.value, Link)] == ["Marca"]


def test_sums_in_words() -> None:
    found = traced("it", "Costa un milione e mezzo. Altri due sono legati ai gol.").mentions
    assert [m.value.low for m in found if isinstance(m.value, Money)] == [1_500_000, 2_000_000]


@pytest.mark.parametrize(
    ("language", "text", "people"),
    [
        ("de", "Jan Hollbeck und Baris Ekinov kommen im Januar.", ["Jan Hollbeck", "Baris Ekinov"]),
        ("en", "They say that Les Gones want Samir Al-Rawi.", ["Samir Al-Rawi"]),
        ("de", "Kahn beendet Ronaldo-Debatte. Cristiano Ronaldo kommt nicht.", ["Kahn", "Cristiano Ronaldo"]),
        ("it", "Bisogna dire che si pensa a Quorli dell'Ajax.", ["Quorli"]),
        ("it", "Rimpiazzerà Lucas Quorli.", ["Lucas Quorli"]),
        ("de", "Im Sommer wird Kainz zum Thema.", ["Kainz"]),
        ("en", "They like Ricardo Vaz Quorley. But Ricardo is injured.", ["Ricardo Vaz Quorley"]),
        ("it", "Per Gomez nessuna offerta.", ["Gomez"]),
        ("it", "11.30 PERIN, FIRMATO - ecco le cifre.", ["Perin"]),
    ],
)
def test_names_that_look_like_months_and_clubs(language: str, text: str, people: list[str]) -> None:
    assert [being.name for being in traced(language, text).resolver.beings] == people


@pytest.mark.parametrize(
    ("language", "text", "people"),
    [
        ("de", "Gehen sollen Quorlitz, Brannek und Timo Hollbeck.", {"Quorlitz", "Brannek", "Timo Hollbeck"}),
        ("de", "Mainz will Aston Villas Timo Hollbeck.", {"Timo Hollbeck"}),
        ("de", "Fabian Frei (28) ist zu teuer.", {"Fabian Frei"}),
        ("es", "Zurraga (Getafe) es la otra opción.", {"Zurraga"}),
        ("es", "El Getafe quiere a Pedro de la Fuente.", {"Pedro de la Fuente"}),
        ("it", "Il Bari vuole D'Orrico e Marco Di Piazza.", {"D'Orrico", "Marco Di Piazza"}),
        ("it", "CHI AL SUO POSTO – Piace Marco Tarvelli.", {"Marco Tarvelli"}),
        ("fr", "Le club veut Moussa N'dorbe.", {"Moussa N'dorbe"}),
        ("en", "TOM QUARLEY is about to join Leeds.", {"Tom Quarley"}),
    ],
)
def test_names_are_known_by_their_company(language: str, text: str, people: set[str]) -> None:
    assert {being.name for being in traced(language, text).resolver.beings} == people


@pytest.mark.parametrize(
    ("language", "text", "word", "club"),
    [
        ("de", "Bochum sucht einen Stürmer. Der VfL hat Geld.", "VfL", "Bochum"),
        ("fr", "Brest cherche un ailier. Les Bretons sont pressés.", "Bretons", "Brest"),
        ("pt", "O Botafogo quer um volante. Os alvinegros têm pressa.", "alvinegros", "Botafogo"),
        ("pt", "O Grêmio e o Inter querem um volante.", "Inter", "SC Internacional"),
        ("pt", "O Benfica e o Inter querem um médio.", "Inter", "Inter Milan"),
    ],
)
def test_a_shared_word_is_the_club_that_the_text_is_about(language: str, text: str, word: str, club: str) -> None:
    meant = (m.value for m in traced(language, text).mentions if word in text[m.start : m.end])
    assert {value.name for value in meant if isinstance(value, ClubName)} == {club}


@pytest.mark.parametrize(
    ("language", "text"),
    [("it", "Costa una ventina di milioni."), ("es", "Cuesta una veintena de millones.")],
)
def test_a_round_sum_in_words(language: str, text: str) -> None:
    assert [m.value.low for m in traced(language, text).mentions if isinstance(m.value, Money)] == [20_000_000]


@pytest.mark.parametrize(
    ("language", "text", "team"),
    [
        ("en", "The Belgian FA have opened talks with former Lyon boss Rudi Garcia.", "Belgium"),
        ("en", "Thomas Tuchel is a candidate for the English national team job.", "England"),
        ("it", "La federazione turca vuole Vincenzo Montella come ct.", "Turkey"),
        ("es", "La CBF negocia con Carlo Ancelotti, técnico del Real Madrid.", "Brazil"),
        ("de", "Der österreichische Verband will Ralf Rangnick als Teamchef.", "Austria"),
        ("fr", "La fédération algérienne négocie avec Vladimir Petkovic.", "Algeria"),
        ("en", "Brighton boss Roberto De Zerbi could succeed Slot.", "Liverpool"),
    ],
)
def test_a_coachs_post_is_told_by_the_association_or_by_who_holds_it(language: str, text: str, team: str) -> None:
    assert [claim.to and claim.to.name for claim in steps(text, "2025-03-10", language)] == [team]


def test_a_player_does_not_move_to_a_national_team() -> None:
    assert steps("Jamal Musiala sagt dem DFB für die Spiele im Oktober ab.", "2024-10-09", "de") == []


def test_a_city_of_many_big_clubs_stands_for_none_of_them() -> None:
    claims = steps("The London club are looking to make a move for Atalanta's Italian goalkeeper Ugo Ferri.")
    assert [(claim.kind, claim.to) for claim in claims] == [(ClaimKind.EXIT, None)]


@pytest.mark.parametrize("name", ["Tom Harkin", "Will Harkin"])
def test_the_verb_that_opens_a_question_is_no_first_name(name: str) -> None:
    assert [claim.person.name for claim in steps(f"Will {name} join Arsenal?")] == [name]

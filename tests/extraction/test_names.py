"""Names that the index alone gets wrong."""

from dataclasses import replace

import pytest

from mercato.extraction import RuleReader
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.model import Stage
from mercato.register import Club, Person
from mercato.register.index import fold_name
from mercato.sources import document_from_text
from tests.extraction.reading import document, reader, steps


@pytest.mark.parametrize(
    ("language", "text", "names"),
    [
        ("it", "Il Bologna segue Stefano Russo.", ["Bologna", "Stefano Russo"]),
        ("en", "Everton want Alexandra Harkin and Donny Harkin.", ["Everton", "Alexandra Harkin", "Donny Harkin"]),
        ("de", "Mainz holt Joe Rankin-Costello.", ["Mainz", "Joe Rankin-Costello"]),
        ("de", "Bayern will Ronald #Araújo im Winter.", ["Bayern Munich", "Ronald Araújo"]),
        ("en", "He stays at #RealMadrid. #Transfers", ["Real Madrid"]),
        ("fr", "La Roma était sur les rangs.", ["Roma"]),
        ("pt", "O Man. United quer Tom Harkin.", ["Manchester United", "Tom Harkin"]),
        ("en", "Fulham like Croydon-born Tom Harkin.", ["Fulham", "Tom Harkin"]),
        ("it", "Lo scrive il Times.", ["The Times"]),
        ("de", "Der Ex-Bremer Jan Keller ist frei.", ["Werder Bremen", "Jan Keller"]),
        ("en", "Fulham like Kyle Walker-Peters.", ["Fulham", "Kyle Walker-Peters"]),
        ("es", "El club quiere a Sebastián Villa.", ["Sebastián Villa"]),
        ("fr", "Wilfried Nancy est libre.", ["Wilfried Nancy"]),
        ("pt", "O Santos quer o Neymar.", ["Santos", "Neymar"]),
        ("en", "Fulham want to sign Van de Ven.", ["Fulham", "Van de Ven"]),
        ("it", "Morata intanto aspetta.", ["Morata"]),
        ("en", "Shamrock Rovers won, and Rovers want more.", ["Shamrock Rovers", "Shamrock Rovers"]),
        # Initials.
        ("de", "D.C. United holt Tom Harkin.", ["D.C. United", "Tom Harkin"]),
        ("en", "Tom Harkin has left 1. FC Köln for Chelsea F.C. today.", ["Tom Harkin", "Cologne", "Chelsea"]),
        ("de", "Tom Harkin geht von Atl. Madrid zu Man. City.", ["Tom Harkin", "Atlético Madrid", "Manchester City"]),
        ("pt", "O S.C. Braga quer Tom Harkin.", ["Braga", "Tom Harkin"]),
        ("en", "Fulham like Samuel J. Okoro.", ["Fulham", "Samuel J. Okoro"]),
        # A short name.
        ("en", "United want Newcastle's captain.", ["Manchester United", "Newcastle United"]),
        ("en", "United want Celtic's captain.", ["Manchester United", "Celtic"]),
        ("en", "City have bid for a Leicester winger.", ["Manchester City", "Leicester City"]),
        ("en", "Leeds are busy. United want a winger.", ["Leeds United", "Leeds United"]),
        ("en", "United are busy. Leeds United want a winger.", ["Leeds United", "Leeds United"]),
        ("en", "Sligo Rovers won, and Rovers want more.", ["Sligo Rovers", "Sligo Rovers"]),
        ("en", "He scored against Edinburgh City.", ["Edinburgh City"]),
        ("de", "Aston Villa sucht, und Villa zahlt gut.", ["Aston Villa", "Aston Villa"]),
        ("de", "Er spielt bei Dortmund II.", ["Borussia Dortmund II"]),
        ("fr", "Lens recrute. Le Racing veut un ailier.", ["Lens", "Lens"]),
        ("pt", "O Vitória vendeu um lateral ao Flamengo.", ["EC Vitória", "Flamengo"]),
        ("en", "Both Manchester clubs want him.", ["Manchester United", "Manchester City"]),
        # A word that two names share.
        ("en", "Sheffield United and Wednesday want him.", ["Sheffield United", "Sheffield Wednesday"]),
        ("en", "Fulham like brothers Tom and Joe Marsh.", ["Fulham", "Tom Marsh", "Joe Marsh"]),
        ("en", "Fulham like Jude and Jobe Bellingham.", ["Fulham", "Jude Bellingham", "Jobe Bellingham"]),
        ("de", "Mainz holt die Zwillinge Lars und Sven Hartwig.", ["Mainz", "Lars Hartwig", "Sven Hartwig"]),
        ("pt", "O Braga quer Pedro e Tiago Valente.", ["Braga", "Pedro", "Tiago Valente"]),
        # A nickname.
        ("en", "Reims may sell the Warriors midfielder.", ["Reims"]),
        ("en", "Braga won, and the Warriors want more.", ["Braga", "Braga"]),
        ("pt", "O Porto vende, e os lobos compram.", ["Porto"]),
        ("en", "Fulham like the U.S. forward.", ["Fulham"]),
        # A club or a place in somebody's name.
        ("fr", "Lyon veut Romain Faivre.", ["Lyon", "Romain Faivre"]),
        ("es", "El Getafe quiere a Mauricio Pellegrino.", ["Getafe", "Mauricio Pellegrino"]),
        ("es", "El Getafe quiere a Pedro León.", ["Getafe", "Pedro León"]),
        ("es", "El Getafe quiere a Giovani dos Santos.", ["Getafe", "Giovani dos Santos"]),
        ("pt", "O Benfica quer contratar Rui Vitória.", ["Benfica", "Rui Vitória"]),
        ("en", "Liverpool want David Villa. Villa is keen.", ["Liverpool", "David Villa", "David Villa"]),
        ("it", "Il Bologna ha scelto Italiano.", ["Bologna", "Italiano"]),
        ("it", "Anche Dumfries verso la firma con l'Inter.", ["Dumfries", "Inter Milan"]),
        # A name in several parts.
        ("es", "El Betis no quiere traspasar a Lo Celso.", ["Real Betis", "Lo Celso"]),
        ("es", "El Getafe quiere a Juan Carlos Osorio.", ["Getafe", "Juan Carlos Osorio"]),
        ("de", "Der HSV will Pierre-Michel Lasogga holen.", ["Hamburger SV", "Pierre-Michel Lasogga"]),
        ("pt", "O Benfica quer contratar Rui Faria.", ["Benfica", "Rui Faria"]),
    ],
)
def test_whom_a_text_names(language: str, text: str, names: list[str]) -> None:
    _, trace = reader().proposed(document_from_text(text, key="test", language=language))
    assert trace is not None
    values = [item.value for sentence in trace.sentences for item in sentence.row.items]
    assert [value.name for value in values if hasattr(value, "name")] == names


def test_an_imported_namesake_does_not_tear_a_name_apart() -> None:
    shipped = reader().register
    people = {**shipped.people, "x:1": Person("x:1", "Paulo", shipped=False)}
    clubs = {**shipped.clubs, "x:2": Club("x:2", "Sousa", shipped=False)}
    rules = RuleReader(replace(shipped, people=people, clubs=clubs), judge=False)
    assert [claim.person.name for claim in rules.read(document("Leeds want Paulo Sousa."))] == ["Paulo Sousa"]


@pytest.mark.parametrize(
    ("text", "known_as"),
    [
        ("Leeds want Chelsea's Dujon Sterling. Sterling is keen.", None),
        ("Sterling wanted by Leeds\n\nLeeds want Chelsea's Dujon Sterling.", None),
        ("Leeds want Toni Rudiger. Rudiger is keen.", "Antonio Rüdiger"),
        ("Chelsea want Haaland.", "Erling Haaland"),
        ("Chelsea want Real Madrid winger Vinicius.", "Vinícius Júnior"),
        ("Chelsea want Borussia Dortmund midfielder Bellingham.", "Jude Bellingham"),
        ("Chelsea want Bellingham.", None),
        ("Chelsea want Kolo Muani.", "Randal Kolo Muani"),
        ("Chelsea want Thomas Mueller.", "Thomas Müller"),
        ("Chelsea want Oedegaard.", "Martin Ødegaard"),
        ("Leeds want David Silva. David is keen.", None),
        ("Leeds want Danilo.", None),
        ("Leeds want Juventus defender Danilo.", "Danilo"),
        ("Leeds want Flamengo midfielder Ronaldo.", None),
        ("Leeds want Yamal.", None),
    ],
)
def test_a_surname_is_the_registers_man_unless_the_text_has_another(text: str, known_as: str | None) -> None:
    (claim,) = reader().read(document(text))
    assert (claim.person.id and reader().register.people[claim.person.id].name) == known_as


@pytest.mark.parametrize(
    ("text", "person", "club"),
    [
        ("O Bahia quer contratar o goleiro Santos.", "Santos", "Bahia"),
        ("O Besiktas quer contratar Al Musrati.", "Al Musrati", "Besiktas"),
        ("A Roma quer contratar Nani.", "Nani", "Roma"),
    ],
)
def test_a_player_is_not_lost_to_a_club_or_an_official_of_his_name(text: str, person: str, club: str) -> None:
    (claim,) = reader().read(document(text, language="pt"))
    assert (claim.person.name, claim.person.id, claim.to and claim.to.name) == (person, None, club)


def test_names_for_two_clubs_and_for_a_renowned_one_have_their_row_in_the_register() -> None:
    shared = {fold_name(row.name): row.ids for row in reader().register.shared_names}
    assert all(len(shared[fold_name(name)]) == 2 for name in name_words()["pairs"])
    assert all(fold_name(name) in shared for name in name_words()["renowned"])


def test_an_owner_is_one_though_his_surname_alone_came_first() -> None:
    _, trace = reader().proposed(document("Perez speaks out\n\nFlorentino Perez is in talks with Arsenal."))
    assert trace is not None
    assert [being.role for being in trace.resolver.beings] == ["official"]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("de", "Frankfurt will Jean-Luc Dompé verpflichten.", "Jean-Luc Dompé"),
        ("en", "Leeds want Celtic midfielder Park Ji-hwan.", "Park Ji-hwan"),
    ],
)
def test_a_first_name_with_a_hyphen_is_whole(language: str, text: str, name: str) -> None:
    assert [claim.person.name for claim in steps(text, "2025-07-15", language)] == [name]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("it", "Il Verona ha chiesto al Milan Terracciano.", "Terracciano"),
        ("pt", "O Bahia quer contratar o Milan Terracciano.", "Milan Terracciano"),
    ],
)
def test_a_club_behind_its_article_is_no_first_name_unless_people_take_one(language: str, text: str, name: str) -> None:
    assert [claim.person.name for claim in steps(text, "2025-07-15", language)] == [name]


def test_a_short_word_in_capitals_is_nobody() -> None:
    assert [(c.person.name, c.stage) for c in steps("Tom Harkin's move to Leeds is OFF.")] == [
        ("Tom Harkin", Stage.WITHDRAWN)
    ]


@pytest.mark.parametrize(
    ("language", "text"),
    [("en", "Tom Harkin has signed a five-year deal with Adidas."), ("pt", "Tom Harkin renovou com a Nike.")],
)
def test_an_outfitter_is_no_club(language: str, text: str) -> None:
    assert [c for c in steps(text, "2025-07-15", language) if c.to or c.club] == []


@pytest.mark.parametrize("credit", ["(Athletic)", "(Athletic - subscription required)"])
def test_a_credit_without_its_article_is_the_outlet_and_no_club(credit: str) -> None:
    (claim,) = steps(f"Leeds want Celtic midfielder Tom Harkin, 23. {credit}")
    assert claim.attribution.sources == ("The Athletic",)


@pytest.mark.parametrize(
    ("language", "text", "people", "clubs", "names"),
    [
        ("de", "Im Sommer holt Mainz Jonas Hollbeck.", ["Im Dae-ho", "Yann Sommer"], [], ["Mainz", "Jonas Hollbeck"]),
        ("es", "Con Olmedo negocia el Getafe.", ["Con Blatsis"], [], ["Olmedo", "Getafe"]),
        ("de", "Mal sehen, ob Mainz Jonas Hollbeck holt.", ["Mal"], [], ["Mainz", "Jonas Hollbeck"]),
        ("fr", "Lucas Ferrand, un Espoir, plaît à Lens.", [], ["Espoir"], ["Lucas Ferrand", "Lens"]),
        ("it", "Il Torino segue Tomori.", [], ["Tomori"], ["Torino", "Tomori"]),
        ("en", "Leeds want Abdul Kwesi Harkin.", ["Kwesi Harkin"], [], ["Leeds United", "Abdul Kwesi Harkin"]),
    ],
)
def test_an_imported_list_makes_no_name_of_a_word_nor_two_of_one(
    language: str, text: str, people: list[str], clubs: list[str], names: list[str]
) -> None:
    shipped = reader().register
    register = replace(
        shipped,
        people=shipped.people | {name: Person(name, name, shipped=False) for name in people},
        clubs=shipped.clubs | {name: Club(name, name, shipped=False) for name in clubs},
    )
    _, trace = RuleReader(register, judge=False).proposed(document_from_text(text, key="test", language=language))
    assert trace is not None
    found = [item.value for sentence in trace.sentences for item in sentence.row.items]
    assert [value.name for value in found if isinstance(value, ClubName | PersonName)] == names
    assert not any(isinstance(value, ClubName) and value.name in clubs for value in found)


@pytest.mark.parametrize(
    ("language", "text", "clubs"),
    [
        ("es", "El C.D. Leganés quiere a Tom Harkin, del C.A. Osasuna.", ("Osasuna", "Leganés")),
        ("fr", "Le PSG veut T. Harkin.", (None, "Paris Saint-Germain")),
        ("en", "Tom Harkin has left Sevilla F.C. Everton have signed him.", ("Sevilla", "Everton")),
    ],
)
def test_initials_part_no_sentence_and_no_phrase(language: str, text: str, clubs: tuple[str | None, str]) -> None:
    (claim,) = steps(text, language=language)
    assert (claim.from_ and claim.from_.name, claim.to and claim.to.name) == clubs


def test_an_initial_tells_brothers_apart() -> None:
    found = [steps(f"Il Napoli vuole {name}.", language="it")[0].person.id for name in ("K. Thuram", "M. Thuram")]
    assert found == [reader().register.people_called(name)[0].id for name in ("Khéphren Thuram", "Marcus Thuram")]


@pytest.mark.parametrize(
    ("text", "club"),
    [
        ("Le Sporting suit Paul Marin, du PSG.", "Sporting CP"),
        ("Bastia se renforce. Le Sporting suit Paul Marin.", "Bastia"),
    ],
)
def test_a_club_that_the_text_names_has_its_nickname_though_another_is_called_so(text: str, club: str) -> None:
    assert [claim.to.name for claim in reader().read(document(text, language="fr")) if claim.to] == [club]


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("fr", "Le SC Fribourg veut Tom Harkin.", "Freiburg"),
        ("fr", "Le FC Fribourg veut Tom Harkin.", "FC Fribourg"),
        ("es", "El VfL Wolfsburgo quiere a Tom Harkin.", "Wolfsburg"),
    ],
)
def test_a_clubs_initials_stand_before_its_town_in_another_language(language: str, text: str, club: str) -> None:
    assert [claim.to and claim.to.name for claim in steps(text, language=language)] == [club]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Tom Brandners hat seinen Vertrag bei Werder Bremen verlängert.", "Tom Brandners"),
        ("Der Wechsel Tom Brandners ist perfekt: Er geht zum SC Paderborn.", "Tom Brandner"),
    ],
)
def test_a_subject_keeps_its_last_letter_and_an_owner_does_not(text: str, name: str) -> None:
    assert [claim.person.name for claim in steps(text, language="de")] == [name]

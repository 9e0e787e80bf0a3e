"""Two steps in one breath: each has its own person, and its own club."""

import pytest

from mercato.model import ENDS, Stage
from tests.extraction.reading import document, reader, steps


def stages(text: str) -> dict[str, Stage | None]:
    return {claim.to.name: claim.stage for claim in steps(text) if claim.to}


def test_a_hijack_that_has_worked_ends_the_other_clubs_move_alone() -> None:
    found = stages("Chelsea have hijacked Arsenal's move for Brighton winger Tom Harkin.")
    assert found["Arsenal"] is Stage.WITHDRAWN
    assert found["Chelsea"] not in ENDS


def test_a_hijack_that_is_planned_ends_nothing() -> None:
    found = stages("Chelsea want to hijack Arsenal's move for Brighton winger Tom Harkin.")
    assert found == {"Chelsea": Stage.INTEREST, "Arsenal": Stage.INTEREST}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("it", "Parte Jan Keller, arriva Rui Valente al Torino."),
        ("es", "Se va Jan Keller y llega Rui Valente al Betis."),
        ("pt", "Sai Jan Keller e chega Rui Valente ao Braga."),
    ],
)
def test_who_stands_behind_his_verb_is_not_the_subject_of_the_next(language: str, text: str) -> None:
    _, trace = reader().proposed(document(text, language=language))
    assert trace is not None
    taking_part = {event.frame: [being.name for being, _ in event.people] for event in trace.sentences[0].events}
    assert taking_part == {"leave": ["Jan Keller"], "join": ["Rui Valente"]}


@pytest.mark.parametrize(
    ("language", "text", "gone"),
    [
        ("en", "Jan Keller is close to becoming manager of West Ham, who dismissed Rui Valente on Monday.", set()),
        ("it", "Jan Keller è vicino alla panchina del Torino, che ha esonerato Rui Valente domenica.", set()),
        ("en", "West Ham have sacked manager Rui Valente and are in talks with Jan Keller.", {"Rui Valente"}),
    ],
)
def test_a_sacking_that_only_tells_whose_post_is_free_is_no_claim(language: str, text: str, gone: set[str]) -> None:
    found = {claim.person.name for claim in reader().read(document(text, language=language))}
    assert found == {"Jan Keller", *gone}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Everton have bid for Marco Harkin, whose contract ends in 2026."),
        ("en", "Everton want Marco Harkin, who scored against Fulham."),
        ("it", "Il Torino vuole Marco Harkin, valutato 20 milioni."),
        ("es", "El Betis sigue a Marco Harkin, que no quiere renovar."),
        ("de", "Mainz bietet für Marco Harkin, der weg will."),
        ("fr", "Lyon veut Marco Harkin, sous contrat jusqu'en 2026."),
        ("pt", "O Benfica segue Marco Harkin, que quer sair."),
    ],
)
def test_no_other_club_stands_in_for_a_home_that_is_not_named(language: str, text: str) -> None:
    claims = steps(text, "2024-07-10", language)
    assert [claim.kind for claim in claims].count("move") == 1
    assert not any(claim.from_ or claim.club for claim in claims)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Varnsdal want to sign Fulham striker Marco Harkin."),
        ("es", "El Varnsdal ficha a Marco Harkin, del Getafe."),
        ("de", "Marco Harkin wechselt von Mainz zu Varnsdal."),
    ],
)
def test_a_club_that_no_register_knows_is_told_by_its_part(language: str, text: str) -> None:
    assert [claim.to and claim.to.name for claim in steps(text, language=language)] == ["Varnsdal"]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Everton want Tom Harkin, his agent Zorzetto has said."),
        ("en", "Everton want Tom Harkin, who is represented by Stellario."),
        ("en", "Everton want Tom Harkin, a client of the Wassermont agency."),
        ("it", "Il Torino vuole Marco Zorzetto, assistito da Stellario."),
        ("fr", "Lille veut Marco Harkin, a confirmé le président Zorzetto."),
    ],
)
def test_no_agent_or_official_is_the_club_of_a_player_whose_own_is_not_named(language: str, text: str) -> None:
    assert [claim.from_ for claim in steps(text, language=language)] == [None]


@pytest.mark.parametrize("tags", ["#EFC", "#everton #DeadlineDay"])
def test_a_clubs_hashtag_is_no_part_of_the_name_before_it(tags: str) -> None:
    assert [claim.person.name for claim in steps(f"Everton want Tom Harkin {tags}")] == ["Tom Harkin"]


@pytest.mark.parametrize(
    ("language", "text", "mover"),
    [
        ("en", "Tom Harkin follows Joe Marsh to Leeds", "Tom Harkin"),
        ("en", "Tom Harkin has followed Joe Marsh to Leeds.", "Tom Harkin"),
        ("en", "Cole Palmer could link up with Morgan Rogers at Chelsea", "Morgan Rogers"),
    ],
)
def test_who_is_followed_to_a_club_is_there_already(language: str, text: str, mover: str) -> None:
    assert [claim.person.name for claim in steps(text, "2026-01-08", language)] == [mover]

"""What is named in passing takes no part in a move: a birthplace, an opponent, a likeness, a word like a name."""

import pytest

from mercato.model import Claim
from tests.extraction.reading import read


def claims(language: str, text: str) -> list[Claim]:
    return read(text, "2025-07-10", language)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds want Tom Harkin. The Glasgow-born forward scored 20 goals last season."),
        ("en", "Leeds want Tom Harkin, whose brother plays for Chelsea."),
        ("en", "Tom Harkin is set to join Leeds. Pre-season training began on Monday."),
        ("en", "Tom Harkin is set to join Leeds. The club posted a loss of £40m last year."),
        ("it", "Il Bologna segue Matteo Corvi, originario di Bari."),
        ("it", "Matteo Corvi, paragonato a Lautaro Martinez, è vicino al Torino."),
        ("es", "Iker Olmedo, natural de Málaga, está cerca de fichar por el Getafe."),
        ("es", "Iker Olmedo, cuyo hermano juega en el Levante, está cerca de fichar por el Getafe."),
        ("de", "Jonas Hollbeck steht vor einem Wechsel zum FC Augsburg. Er wurde in Nürnberg geboren."),
        ("fr", "Le LOSC suit Lucas Ferrand, né à Marseille."),
        ("fr", "Le LOSC suit Lucas Ferrand. L'équipe a fini dixième."),
        ("pt", "Rui Valadão, nascido no Porto, está perto do Braga."),
        ("pt", "Rui Valadão, comparado a João Félix, está perto do Braga."),
        ("nl", "Ajax wil Daan Verhulst. Hij is geboren in Utrecht."),
    ],
)
def test_an_aside_adds_nothing_to_a_move(language: str, text: str) -> None:
    (claim,) = claims(language, text)
    assert claim.to is not None
    assert claim.person.name.split()[-1] in ("Harkin", "Corvi", "Olmedo", "Hollbeck", "Ferrand", "Valadão", "Verhulst")
    assert (claim.from_, claim.fee, claim.attribution.chain) == (None, None, ())


@pytest.mark.parametrize(
    ("language", "text", "to", "from_"),
    [
        ("en", "Tom Harkin starred in the win over Everton, who have made a bid for him.", "Everton", None),
        ("it", "Il Bologna segue Matteo Corvi del Napoli, nato a Napoli.", "Bologna", "Napoli"),
        ("es", "El delantero del Alavés Iker Olmedo, natural de Málaga, interesa al Valencia.", "Valencia", "Alavés"),
    ],
)
def test_a_club_of_which_more_is_told_keeps_its_part(language: str, text: str, to: str, from_: str | None) -> None:
    (claim,) = claims(language, text)
    assert [club and club.name for club in (claim.to, claim.from_)] == [to, from_]


def test_a_birthplace_is_still_a_fact_of_the_person() -> None:
    (claim,) = claims("en", "Leeds want Tom Harkin, who was born in Glasgow.")
    assert claim.person_facts is not None
    assert (claim.person_facts.born_place, claim.from_) == ("Glasgow", None)


def test_the_paper_is_still_a_source_where_it_has_its_capital() -> None:
    (claim,) = claims("fr", "L'Équipe annonce que le LOSC suit Lucas Ferrand.")
    assert [link.name for link in claim.attribution.chain] == ["L'Equipe"]

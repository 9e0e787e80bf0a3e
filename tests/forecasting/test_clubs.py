"""What a club's other business tells of a move."""

from dataclasses import replace

import pytest

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.clubs import place_is_taken
from mercato.forecasting.reports import KnownBy
from mercato.forecasting.signals import Learned
from mercato.model import Stage
from mercato.register import Person
from tests.forecasting.made import register, said, textless_world
from tests.forecasting.test_sagas import ANN, july, linked

BEA = "Bea Holt"


@pytest.mark.parametrize(
    ("club", "stage", "day", "is_taken"),
    [
        ("Corby", Stage.DONE, 10, False),
        ("Bexley", Stage.WITHDRAWN, 10, False),
        ("Corby", Stage.DONE, 20, True),  # not known yet
        ("Corby", Stage.INTEREST, 10, True),
        ("Bexley", Stage.DONE, 10, True),
    ],
)
def test_who_has_gone_elsewhere_or_is_off_takes_no_place(club, stage, day, is_taken):
    people = {f"p:{name}": Person(f"p:{name}", name, position="striker") for name in (ANN, BEA)}
    claims = [said(BEA, "Bexley", july(1), Stage.AGREED), said(BEA, club, july(day), stage), linked(15)]
    world = textless_world(claims, [], replace(register(), people=people), KnownBy.PUBLISHED)
    case = CaseMaker(world).case(f"p:{ANN}", "2021-summer", july(15))
    signal = place_is_taken(case, case.destinations[0], Learned())
    assert bool(signal.value) is is_taken
    assert (signal.sentence == f"{BEA} reported as agreed or signed for the same position") is is_taken

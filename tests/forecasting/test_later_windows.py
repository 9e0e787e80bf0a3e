"""What is told for the summer, and then overtaken by January's business."""

from datetime import date

import pytest

from mercato.forecasting.forecasts import data_digest
from mercato.model import ClaimKind, Deal, Stage
from tests.forecasting.made import said
from tests.forecasting.test_sagas import ANN, case_of, chance, changed, sentences

DAY = date(2021, 1, 25)


def january(day, club, stage, **more):
    return said(ANN, club, date(2021, 1, day), stage, **more)


AGREED = january(5, "Bexley", Stage.AGREED, window="2021-summer")
SOLD = january(15, "Corby", Stage.DONE)
RENEWED = january(15, "Fleet", Stage.DONE, kind=ClaimKind.STAY)


@pytest.mark.parametrize(("signing", "reason"), [(SOLD, "a move to Corby"), (RENEWED, "a new contract with Fleet")])
def test_a_signing_in_winter_ends_the_talk_for_the_summer(signing, reason):
    assert chance([AGREED, signing], day=DAY) < chance([AGREED], day=DAY) / 5
    assert f"{reason} has since been reported as done" in sentences([AGREED, signing])
    assert data_digest(case_of([AGREED, signing])) != data_digest(case_of([AGREED]))


@pytest.mark.parametrize(
    "winter",
    [
        pytest.param([changed(SOLD, deal=Deal.LOAN)], id="only lent"),
        pytest.param([january(15, "Corby", Stage.TALKS)], id="not signed"),
        pytest.param([SOLD, january(16, "Corby", Stage.DENIED)], id="taken back"),
        pytest.param([january(2, "Corby", Stage.DONE), SOLD], id="known before"),
        pytest.param([january(15, "Corby", Stage.DONE, window="2020-summer")], id="a look back"),
    ],
)
def test_other_business_of_the_winter_leaves_it_as_it_was(winter):
    assert chance([AGREED, *winter], day=DAY) == chance([AGREED], day=DAY)


@pytest.mark.parametrize("day", [15, 20])
def test_what_is_told_with_a_renewal_or_after_it_stands(day):
    talk = [AGREED, january(day, "Bexley", Stage.TALKS, window="2021-summer")]
    assert chance([*talk, RENEWED], day=DAY) == chance(talk, day=DAY)

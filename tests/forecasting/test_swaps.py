"""A half of a swap and its forecast agree on whether the other half has ended it."""

from datetime import date

import pytest

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.forecasts import forecast
from mercato.forecasting.model import load
from mercato.forecasting.reports import KnownBy
from mercato.forecasting.worlds import build_world
from mercato.ledger import Ledger
from mercato.model import Deal
from mercato.register import load_shipped
from mercato.rumours.verdicts import Judged
from tests.rumours.made import at, book, move, say
from tests.rumours.test_called_off import HERS, HIS
from tests.rumours.test_paths import ADA
from tests.rumours.test_turns import step

FAILS = move("Carl Holt", "Roma", "Arsenal", "withdrawn")
THIRD = move("Ivo Marsh", "Roma", "Arsenal", deal=Deal.SWAP)
TOLD, FAILED = ("05", "AS", HERS, HIS), ("10", "Bild", FAILS)
OFF = {
    "withdrawn": [TOLD, FAILED],
    "refused": [TOLD, ("10", "Bild", move("Carl Holt", "Roma", "Arsenal", "rejected"))],
    "it was agreed": [("05", "AS", step("agreed", deal=Deal.SWAP), HIS), FAILED],
    "only her half is called a swap": [("05", "AS", HERS, HIS | {"deal": None}), FAILED],
    "a late relay": [TOLD, FAILED, ("11", "Marca", step("talks", deal=Deal.SWAP, cites=["AS"]))],
    "both have failed": [(*TOLD, THIRD), FAILED, ("12", "AS", move("Ivo Marsh", "Roma", "Arsenal", "denied"))],
}
OPEN = {
    "told again": [TOLD, FAILED, ("20", "Marca", HERS)],
    "told again, and so is the failure": [TOLD, FAILED, ("20", "Marca", HERS), ("22", "Kicker", FAILS)],
    "his half is on again": [TOLD, FAILED, ("20", "Marca", HIS)],
    "wanted for herself": [("02", "Marca", step("interest")), TOLD, FAILED],
    "money on top": [("05", "AS", step("talks", 40, deal=Deal.SWAP), HIS), FAILED],
    "another may go instead": [(*TOLD, THIRD), FAILED],
    "no text has both": [("05", "AS", HERS), ("06", "Marca", HIS), FAILED],
    "he was to come from a third club": [
        ("05", "AS", HERS, move("Carl Holt", "Roma", "Lyon")),
        ("10", "Bild", move("Carl Holt", "Roma", "Lyon", "withdrawn")),
    ],
}


def told(news, path, day="26"):
    """Whether her rumour is open on a day of July, and her forecast."""
    register, day = load_shipped(), f"2025-07-{day}"
    with Ledger.open(path) as ledger:
        for on, outlet, *claims in news:
            say(ledger, f"2025-07-{on}", outlet, *claims, text=f"{outlet} on {on}")
        rumours = book(ledger, register, f"{day}T23:59:59.999999")
        (is_open,) = (rumours.standing(one).is_open for one in rumours.rumours() if one.person_name == ADA)
        world = build_world(ledger.claims(), [], register, KnownBy.PUBLISHED, Judged(), lambda _: ())
    key = next(one.node for one in world.reports.reports if one.person.name == ADA and one.known <= at("2025-07-09"))
    return is_open, forecast(load(), CaseMaker(world).case(key, "2025-summer", date.fromisoformat(day)))


def of_the_move(said):
    return next(chance for chance in said.chances if chance.name == "Arsenal")


@pytest.mark.parametrize("name", [*OFF, *OPEN])
def test_rumour_and_forecast_agree(name, tmp_path):
    is_open, said = told((OFF | OPEN)[name], tmp_path / "ledger")
    is_off = of_the_move(said).reasons[0].sentence.startswith("the swap is off")
    assert (is_open, is_off) == (name in OPEN, name in OFF)
    assert sum(chance.probability for chance in said.chances) == pytest.approx(1)


def test_it_has_no_more_chance_than_if_it_were_withdrawn_itself(tmp_path):
    agreed, _ = OFF["it was agreed"]
    _, alive = told([agreed], tmp_path / "alive", "12")
    _, called_off = told([agreed, FAILED], tmp_path / "called off", "12")
    _, withdrawn = told([agreed, ("10", "Bild", step("withdrawn"))], tmp_path / "withdrawn", "12")
    assert (
        of_the_move(called_off).probability <= of_the_move(withdrawn).probability < of_the_move(alive).probability / 4
    )
    assert (
        of_the_move(called_off).reasons[0].sentence.endswith("Carl Holt's half stands at withdrawn (Bild, 2 days ago)")
    )
    assert called_off.data != alive.data


def test_the_day_before_knows_nothing_of_it(tmp_path):
    assert told([TOLD, FAILED], tmp_path / "later", "09") == told([TOLD], tmp_path / "then", "09")

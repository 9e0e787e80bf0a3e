"""The gossip column of 2021, read by our own reader: floors of the split, and our outcomes against model-checked ones.

`model_checked.csv` holds ids and labels alone. Each of its items was looked at by a language model, from what it
knows of that summer and from the lists; one of 300, whose truth it could not tell, was left out.
"""

import csv
from collections import defaultdict
from datetime import UTC, date, datetime
from pathlib import Path

import numpy as np
import pytest
from scipy.stats import spearmanr

from mercato.forecasting.backtest import OURS, Plan, backtest
from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.metrics import auc, calibration_error, skill
from mercato.forecasting.moves import read_moves
from mercato.forecasting.periods import cases_between, items_of
from mercato.forecasting.reports import KnownBy
from mercato.ledger.records import DocumentHead, StoredClaim
from mercato.register import load_shipped
from tests.forecasting.made import textless_world
from tests.gossip import read_column
from tests.shared_data import SHARED, needs_shared

pytestmark = [needs_shared, pytest.mark.long]

FLOORS = {"auc": 0.78, "skill": 0.15}
CEILING = 0.04
NOW = datetime(2026, 1, 1, tzinfo=UTC)


@pytest.fixture(scope="module")
def gossip(tmp_path_factory):
    register, claims, keys = load_shipped(), [], {}
    for document, found in read_column(tmp_path_factory):
        head = DocumentHead(
            document.id, document.key, 1, document.address, document.outlet, None, None, document.published, "en", NOW
        )
        keys[document.id] = document.key
        claims += [StoredClaim(claim, head, NOW, NOW) for claim in found]
    moves = read_moves(SHARED / "data" / "transfers_2020_2023.csv")
    return textless_world(claims, moves, register, KnownBy.PUBLISHED), keys


def test_the_split_of_the_summer_stays_above_its_floors(gossip):
    plan = Plan(date(2021, 2, 1), date(2021, 6, 30), date(2021, 7, 1), date(2021, 9, 30))
    found = backtest(gossip[0], {}, plan)
    said = np.array(found.said[OURS])
    assert len(found.items) > 1200
    assert found.largest_gap < 1e-9
    assert auc(said, found.happened) >= FLOORS["auc"]
    assert skill(said, found.happened) >= FLOORS["skill"]
    assert calibration_error(said, found.happened) <= CEILING


def test_outlets_rates_follow_those_of_model_checked_outcomes(gossip):
    world, keys = gossip
    with (Path(__file__).parent / "model_checked.csv").open(encoding="utf-8") as stream:
        checked = {(row["document"], row["person"], row["club"]): int(row["joined"]) for row in csv.DictReader(stream)}
    maker = CaseMaker(world)
    pairs = defaultdict(list)
    agreed = []
    for item in items_of(maker, cases_between(maker, date(2021, 2, 1), date(2021, 9, 30))):
        truth = checked.get((keys[item.report.document_id], item.person, item.club))
        if truth is not None and item.happened is not None:
            pairs[item.report.source.key].append((int(item.happened), truth))
            agreed.append(int(item.happened) == truth)
    rates = [
        (sum(ours for ours, _ in found) / len(found), sum(truth for _, truth in found) / len(found))
        for found in pairs.values()
        if len(found) >= 5
    ]
    assert len(agreed) > 200
    assert sum(agreed) / len(agreed) >= 0.95
    alike = spearmanr(*zip(*rates, strict=True)).statistic
    print(f"{sum(agreed)} of {len(agreed)} agree; the rates of {len(rates)} outlets rank alike at {alike:.2f}")
    assert alike >= 0.8

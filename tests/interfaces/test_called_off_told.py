"""`changes` and alerts tell of a rumour that is off by the word on another."""

import pytest

from mercato.model import ClaimKind, Deal
from tests.rumours.made import move
from tests.rumours.test_called_off import HERS, HIS, LEAVES, STAYS
from tests.rumours.test_paths import ADA
from tests.rumours.test_turns import bound, step

FAILS = move("Carl Holt", "Roma", "Arsenal", "withdrawn")
EXIT = [("05", "Marca", LEAVES), ("10", "Bild", STAYS)]
SWAP = [("05", "AS", HERS, HIS), ("10", "Bild", FAILS)]


def tell(home, news):
    for day, outlet, *claims in news:
        home.say(f"2024-07-{day}", outlet, *claims)


def called_off(home, since="2024-07-08", *more):
    return [row for row in home.rows("changes", "--since", since, *more) if row.get("called_off_by")]


@pytest.mark.parametrize("more", [(), ("--as-of", "2024-07-20"), ("--limit", "2")])
@pytest.mark.parametrize(
    ("news", "what", "why"),
    [
        (EXIT, "leaves Roma", "he is to stay"),
        (SWAP, "Roma → Arsenal", "the swap is off"),
        ([("05", "AS", HERS, HIS | {"deal": None}), SWAP[1]], "Roma → Arsenal", "the swap is off"),
    ],
    ids=["exit", "swap", "only her half is called a swap"],
)
def test_changes_list_it_with_the_report_that_ended_it(at_home, news, what, why, more):
    tell(at_home, news)
    cause, off = at_home.rows("changes", "--since", "2024-07-08", *more)
    assert (off["person"], off["what"], off["called_off_by"]) == (ADA, what, cause["rumour"])
    assert off["report"] == cause["report"] | {"stage": None, "new": []}
    assert cause["called_off_by"] is None
    assert f"called off: {why}" in at_home.run("changes", "--since", "2024-07-08", *more).out
    assert '"called_off_by":"' + cause["rumour"] in at_home.page("/api/v1/changes?since=2024-07-08")


@pytest.mark.parametrize(
    "news",
    [
        [*EXIT, ("12", "AS", LEAVES)],
        [*SWAP, ("20", "Marca", HERS)],
        [("05", "Marca", LEAVES), ("10", "Bild", bound(ClaimKind.STAY, "Roma", None, "talks"))],
        [("04", "AS", LEAVES), ("05", "AS", move(ADA, None, "Roma", "denied", kind=ClaimKind.EXIT)), EXIT[1]],
        [("05", "AS", step("talks", 40, deal=Deal.SWAP), HIS), SWAP[1]],
    ],
    ids=["exit told again", "swap told again", "only talks", "off before", "money on top"],
)
def test_what_is_open_or_was_off_before_is_not_listed(at_home, news):
    tell(at_home, news)
    assert called_off(at_home) == []


def test_a_second_source_for_the_stay_does_not_end_the_exit_again(at_home):
    tell(at_home, [*EXIT, ("14", "Kicker", STAYS)])
    assert [row["report"]["outlet"] for row in called_off(at_home)] == ["Bild"]
    assert called_off(at_home, "2024-07-13") == []


def test_the_word_counts_that_came_after_a_bid(at_home):
    tell(at_home, [*EXIT, ("14", "AS", step("bid")), ("20", "Kicker", STAYS)])
    assert [row["report"]["outlet"] for row in called_off(at_home)] == ["Kicker"]


@pytest.mark.parametrize(
    ("news", "rule", "events"),
    [
        (EXIT, ("--on", "denial"), ["denial"]),
        (EXIT, ("--kind", "exit"), ["news"]),
        (EXIT, ("--on", "denial", "--kind", "move"), []),
        (SWAP, (), ["news"]),
        (SWAP, ("--on", "denial", "--stage", "bid"), ["denial"]),
        (SWAP, ("--stage", "talks"), []),
        (SWAP, ("--on", "denial", "--stage", "rejected"), []),
        (SWAP, ("--on", "origin"), []),
        (SWAP, ("--outlet", "AS"), []),
    ],
)
def test_a_rule_hears_of_it_as_of_any_end(at_home, news, rule, events):
    tell(at_home, news)
    at_home.run("alerts", "add", "hers", "--person", ADA, *rule, "--to", "command:true")
    assert [row["event"] for row in at_home.rows("alerts", "check", "--since", "2024-07-08")] == events


def test_each_who_was_to_go_for_him_is_told_of_once(at_home):
    tell(at_home, [(*SWAP[0], move("Ivo Marsh", "Arsenal", "Roma", "talks", deal=Deal.SWAP)), SWAP[1]])
    at_home.run("alerts", "add", "ends", "--on", "denial", "--to", "command:true")
    for _ in range(2):
        at_home.run("alerts", "send", "--since", "2024-07-08")
    assert sorted(row["title"] for row in at_home.rows("alerts", "log")) == [
        f"{ADA}: Roma → Arsenal (called off: the swap is off), Bild",
        "Carl Holt: Arsenal → Roma (withdrawn), Bild",
        "Ivo Marsh: Roma → Arsenal (called off: the swap is off), Bild",
    ]

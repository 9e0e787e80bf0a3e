"""`changes`, alerts, feeds and events tell of talk that a signing, a new contract or an appointment has ended."""

import json
import re
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest

from mercato.interfaces.api.live import Listener
from mercato.model import ClaimKind, Deal, Role
from mercato.rumours import store
from mercato.rumours.called_off import called_off_among
from mercato.rumours.filters import RumourFilter
from tests.interfaces.test_called_off_told import SWAP, called_off, tell
from tests.rumours.made import at, move
from tests.rumours.test_called_off import HERS, HIS
from tests.rumours.test_paths import ADA
from tests.rumours.test_turns import bound, step

SOLD = move(ADA, "Chelsea", "Roma", "done")
RENEWED = bound(ClaimKind.STAY, "Roma", None, "done")
WANTED = ("05", "AS", step("talks"))
OTHERS = ("04", "Marca", move(ADA, "Lyon", "Roma"), move(ADA, "Everton", "Roma"))
SALE = [WANTED, ("10", "Bild", SOLD)]
POST = [
    ("05", "AS", move(ADA, "Arsenal", None, "talks", role=Role.COACH)),
    ("10", "Bild", move("Carl Holt", "Arsenal", None, "done", role=Role.COACH)),
]


def titles(home, *rule, since="2024-07-08"):
    home.run("alerts", "add", "mine", *rule, "--to", "command:true")
    return [row["title"] for row in home.rows("alerts", "check", "--since", since)]


@pytest.mark.parametrize("more", [(), ("--as-of", "2024-07-20")])
@pytest.mark.parametrize(
    ("news", "why"),
    [
        (SALE, "signed for Chelsea"),
        ([WANTED, ("10", "Bild", SOLD | {"deal": Deal.LOAN})], "lent to Chelsea"),
        ([("05", "AS", step("rejected")), SALE[1]], "signed for Chelsea"),
        ([WANTED, ("10", "Bild", RENEWED)], "renewed with Roma"),
        (POST, "Carl Holt was appointed"),
    ],
    ids=["sold", "lent", "after a refused bid", "renewed", "taken"],
)
def test_changes_list_it_with_the_report_of_the_signing(at_home, news, why, more):
    tell(at_home, news)
    cause, off = at_home.rows("changes", "--since", "2024-07-08", *more)
    assert (off["person"], off["called_off_by"], off["called_off_why"]) == (ADA, cause["rumour"], why)
    assert off["report"] == cause["report"] | {"stage": None, "new": []}
    assert f"called off: {why}" in at_home.run("changes", "--since", "2024-07-08", *more).out
    assert json.loads(at_home.page("/api/v1/changes?since=2024-07-08"))["data"] == [cause, off]


@pytest.mark.parametrize(
    ("news", "outlets"),
    [
        ([*SALE, ("12", "Kicker", SOLD)], ["Bild"]),
        ([WANTED, ("10", "Bild", SOLD | {"confidence": 0.4})], []),
        ([WANTED, ("10", "Bild", SOLD | {"confidence": 0.4}), ("12", "Kicker", SOLD)], ["Kicker"]),
        ([WANTED, ("09", "Bild", RENEWED), ("12", "AS", step("bid")), ("20", "asroma.com", RENEWED)], ["asroma.com"]),
        ([*SALE, ("12", "Kicker", move(ADA, "Chelsea", "Roma", "denied"))], []),
        ([("05", "AS", step("withdrawn")), SALE[1]], []),
        ([SALE[1], ("12", "AS", step("interest"))], []),
        ([("05", "AS", move(ADA, None, "Roma", kind=ClaimKind.EXIT)), SALE[1]], []),
    ],
    ids=[
        "told twice", "doubted", "believed with a second origin", "talk went on until the club spoke", "taken back",
        "given up before", "talk that came after", "an exit that came true",
    ],
)  # fmt: skip
def test_the_report_counts_by_which_it_was_over(at_home, news, outlets):
    tell(at_home, news)
    assert [row["report"]["outlet"] for row in called_off(at_home)] == outlets


@pytest.mark.parametrize(
    ("rule", "told"),
    [
        (("--club", "Arsenal"), "Roma → Arsenal (called off: signed for Chelsea)"),
        (("--club", "Roma"), "Roma → Chelsea (done)"),
        (("--person", ADA), "Roma → Chelsea (done)"),
        (("--person", ADA, "--on", "news", "--on", "denial"), "Roma → Chelsea (done)"),
        (("--person", ADA, "--on", "denial"), "Roma → Arsenal (called off: signed for Chelsea; ends 2 more rumours)"),
        ((), "Roma → Chelsea (done)"),
    ],
)
def test_a_rule_gets_one_alert_for_a_signing(at_home, rule, told):
    tell(at_home, [OTHERS, *SALE])
    assert titles(at_home, *rule) == [f"{ADA}: {told}, Bild"]


def test_who_follows_a_candidate_hears_of_the_appointment(at_home):
    tell(at_home, POST)
    (title,) = titles(at_home, "--person", ADA)
    assert "called off: Carl Holt was appointed" in title


def test_a_signing_of_before_the_last_round_is_no_news_when_it_is_told_again(at_home):
    tell(at_home, [*SALE, ("12", "Kicker", SOLD)])
    assert titles(at_home, "--club", "Arsenal", since="2024-07-12") == []


def test_it_is_sent_once_whatever_is_read_since(at_home):
    def ago(minutes):
        return (datetime.now(UTC) - timedelta(minutes=minutes)).strftime("%Y-%m-%dT%H:%MZ")

    at_home.say(ago(50), "AS", step("talks"))
    at_home.run("alerts", "add", "mine", "--person", ADA, "--on", "denial", "--to", "command:true")
    for minutes, outlet, claim in [
        (20, "Bild", SOLD),
        (10, "Kicker", SOLD),
        (45, "Marca", OTHERS[2]),
        (30, "AS", SOLD),
    ]:
        at_home.say(ago(minutes), outlet, claim)
        at_home.run("alerts", "send", "--since", ago(40))
    assert [row["title"] for row in at_home.rows("alerts", "log")] == [
        f"{ADA}: Roma → Arsenal (called off: signed for Chelsea), Bild"
    ]


@pytest.mark.parametrize(
    ("news", "club", "person", "whys"),
    [
        ([OTHERS, *SALE], "Arsenal", None, ["signed for Chelsea"]),
        ([OTHERS, *SALE], "Roma", None, []),
        ([OTHERS, *SALE], None, ADA, []),
        ([OTHERS, *SALE], None, None, []),
        (POST, None, ADA, ["Carl Holt was appointed"]),
        (SWAP, None, ADA, ["the swap is off"]),
    ],
)
def test_feeds_and_events_have_it_where_they_lack_its_cause(at_home, news, club, person, whys):
    tell(at_home, news)
    address = f"/feed/club/{club}" if club else f"/feed/person/{person}" if person else "/feed"
    assert re.findall(r"called off: ([^)]+)", at_home.page(address)) == whys
    with at_home.desk() as desk:
        events = Listener(desk, RumourFilter(club=club, person=person), at("2024-07-08")).news()
    assert sum(1 for _, change in events if change.called_off_by) == len(whys)


def test_its_entry_in_a_feed_keeps_an_id_of_its_own(at_home):
    def ids():
        return re.findall(r"<entry>.*?<id>(.*?)</id>", at_home.page("/feed/club/Arsenal"))

    tell(at_home, SALE)
    before = ids()
    tell(at_home, [("12", "Kicker", SOLD)])
    assert len(set(before)) == 2
    assert ids() == before


def test_a_loan_from_his_new_club_does_not_end_it_anew(at_home):
    early, lent = move(ADA, "Ajax", "Roma", deal=Deal.LOAN), move(ADA, "Ajax", "Chelsea", "done", deal=Deal.LOAN)
    tell(at_home, [("02", "AS", early), *SALE, ("20", "Kicker", lent)])
    assert [row["called_off_why"] for row in called_off(at_home)] == ["signed for Chelsea"]


@pytest.mark.parametrize("news", [SALE, [("05", "AS", HERS, HIS), SALE[1]]], ids=["talks", "half of a swap"])
def test_the_search_for_a_clubs_endings_does_not_read_its_open_talk(at_home, monkeypatch, news):
    others = [move(name, "Roma", "Arsenal") for name in ("Ben Okoro", "Dan Petit", "Eli Marsh")]
    tell(at_home, [("03", "Marca", *others), *news])
    with at_home.desk() as desk, desk.book() as book:
        book.update()
        read, decode = set(), store._RUMOUR.decode
        monkeypatch.setattr(
            store, "_RUMOUR", Mock(decode=lambda body: read.add(decode(body).person_name) or decode(body))
        )
        assert [one.rumour.person_name for one in called_off_among(book, RumourFilter(club="Arsenal"))] == [ADA]
    assert read <= {ADA, "Carl Holt"}

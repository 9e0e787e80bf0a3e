"""Articles that are edited or grow: each report is as old as what it says."""

import random
from dataclasses import replace
from itertools import permutations
from unittest.mock import patch

import pytest

from mercato.errors import NotFound
from mercato.ledger import Ledger
from mercato.model import Claim, Evidence, EvidenceRole, Money, Stage
from mercato.model.rumours import Rumour
from mercato.register import Register
from mercato.rumours import edits
from mercato.sources import document_from_text
from tests.rumours.made import READER, at, book, move, say

BID, AGAIN, OFF = "Arsenal bid for Watkins.", "Arsenal are back with an offer.", "Villa refuse to sell Watkins."
POSTS = "Nothing has happened yet. " * 50
MORE, TOO_LITTLE = "Arsenal offer £40m.", "Villa refuse £30m."
STAGES = {BID: "bid", AGAIN: "bid", OFF: "rejected", MORE: "bid", TOO_LITTLE: "rejected"}
FEES = {MORE: Money(40e6, 40e6, "GBP"), TOO_LITTLE: Money(30e6, 30e6, "GBP")}


class Desk:
    """Sees each outlet's one page at moments of 2025."""

    def __init__(self, ledger: Ledger, register: Register) -> None:
        self.ledger, self.register = ledger, register

    def sees(self, seen: str, outlet: str, date: str | None, *lines: str) -> None:
        text = document_from_text("\n\n".join(lines), key=outlet, outlet=outlet, date=date and f"2025-{date}")
        claims = []
        for line in filter(STAGES.get, lines):
            start = text.text.index(line)
            said = Claim(f"{text.id}{start}", text.id, **move("Ollie Watkins", "Arsenal", stage=STAGES[line]))
            words = Evidence(EvidenceRole.STAGE, text.span(start, start + 5))
            claims.append(replace(said, reader=READER, evidence=(words,), fee=FEES.get(line)))
        self.ledger.append(text, claims, at(f"2025-{seen}"), READER)
        book(self.ledger, self.register).update()

    def rumour(self) -> Rumour:
        """The only one, which is the same when it is joined from nothing."""
        (found,) = book(self.ledger, self.register).rumours()
        assert book(self.ledger, self.register, "2026-01-01").rumours() == [found]
        return found


@pytest.fixture
def desk(ledger: Ledger, register: Register) -> Desk:
    return Desk(ledger, register)


@pytest.mark.parametrize(
    ("first", "other", "edited"),
    [("07-01", "07-01", "07-01"), (None, None, None), ("07-01T08:00Z", "07-01T11:00Z", "10-09T08:00Z")],
    ids=["dated by the day", "undated", "dated anew"],
)
def test_an_edit_elsewhere_in_the_text_changes_no_story(desk: Desk, first: str, other: str, edited: str) -> None:
    desk.sees("07-01T09", "AS", first, BID)
    desk.sees("07-01T12", "Bild", other, OFF)
    before = desk.rumour()
    for hour in (10, 11):
        desk.sees(f"10-09T{hour}", "AS", edited, f"It rained at {hour}.", BID)
        after = desk.rumour()
        assert (after.stage, after.lead, after.changed_at) == (Stage.REJECTED, before.lead, before.changed_at)
        assert after.reports[0].first_text == before.reports[0].document_id


@pytest.mark.parametrize(
    "texts",
    [[(BID,), (AGAIN,)], [(BID,), (BID, OFF)], [(BID, OFF), (BID,)], [(BID,), ("Sorry.",), (BID, "It is so.")]],
    ids=["another article", "a further step", "a step taken out", "retracted and told again"],
)
def test_what_an_edit_changes_is_new(desk: Desk, texts: list[tuple[str, ...]]) -> None:
    for day, lines in enumerate(texts, 1):
        desk.sees(f"07-0{day}", "AS", None, *lines)
    assert desk.rumour().changed_at == at(f"2025-07-0{len(texts)}")


def test_a_date_that_is_put_right_counts(desk: Desk) -> None:
    desk.sees("07-01T09", "AS", "01-07T08:00Z", BID)
    desk.sees("07-01T12", "AS", "07-01T08:00Z", BID, "The date was wrong.")
    assert (desk.rumour().window, desk.rumour().changed_at) == ("2025-summer", at("2025-07-01T12"))


def test_what_a_live_blog_adds_is_not_of_its_morning(desk: Desk) -> None:
    desk.sees("07-01T11", "Bild", "07-01T10:00Z", AGAIN)
    desk.sees("07-01T12", "AS", "07-01T06:00Z", POSTS)
    desk.sees("07-01T15", "AS", "07-01T06:00Z", OFF, POSTS)
    desk.sees("07-01T19", "AS", "07-01T06:00Z", "Good night.", OFF, POSTS)
    rumour = desk.rumour()
    assert (rumour.stage, rumour.lead.first) == (Stage.REJECTED, ("Bild",))
    when = rumour.reports[-1].when
    assert (when.earliest, when.latest) == (at("2025-07-01T12"), at("2025-07-01T15"))


@pytest.mark.parametrize(
    ("first", "then", "lines"),
    [
        ("07-02", "07-03", ("Read on.",)),
        ("07-02", "07-03", (BID, POSTS)),
        ("07-02", "07-03", (f"{OFF} {POSTS}",)),
        ("07-02", "10-01", (POSTS,)),
        ("10-01", "10-02", (POSTS,)),
    ],
    ids=["a teaser", "its own story", "not understood before", "a long pause", "an archive"],
)
def test_where_a_longer_text_keeps_its_date(desk: Desk, first: str, then: str, lines: tuple[str, ...]) -> None:
    desk.sees(first, "AS", "07-01", *lines)
    desk.sees(then, "AS", "07-01", OFF, POSTS)
    assert str(desk.rumour().reports[0].published) == "2025-07-01"


def test_a_blog_of_deadline_day_that_is_read_again_later_stays_in_its_window(desk: Desk) -> None:
    desk.sees("09-01T12", "AS", "09-01T06:00Z", POSTS)
    desk.sees("09-06T07", "AS", "09-01T06:00Z", BID, POSTS)
    assert desk.rumour().window == "2025-summer"


@pytest.mark.parametrize(("kept", "stage", "first"), [(False, Stage.REJECTED, "AS"), (True, Stage.BID, "Bild")])
def test_a_name_that_is_put_right_is_no_new_post(desk: Desk, kept: bool, stage: Stage, first: str) -> None:
    similar = BID.replace("Watkins", "Wilkins")
    desk.sees("07-01T08", "AS", "07-01T06:00Z", similar, POSTS)
    desk.sees("07-01T09", "Bild", "07-01T07:00Z", OFF)
    desk.sees("07-01T12", "AS", "07-01T06:00Z", BID, similar if kept else "", POSTS)
    assert (desk.rumour().stage, desk.rumour().lead.first) == (stage, (first,))


def test_a_story_of_many_posts_is_followed_through_the_versions_once(desk: Desk) -> None:
    desk.sees("07-01T08", "AS", "07-01T06:00Z", POSTS)
    with patch.object(edits, "_added", wraps=edits._added) as followed:
        desk.sees("07-01T12", "AS", "07-01T06:00Z", BID, OFF, AGAIN, POSTS)
    assert followed.call_count == 1


@pytest.mark.parametrize(
    ("before", "refusal", "bid", "stage"),
    [
        ("08", OFF, BID, "rejected"),
        ("08", OFF, MORE, "rejected"),
        ("08", TOO_LITTLE, MORE, "bid"),
        ("10", OFF, BID, "bid"),
    ],
    ids=["may be older", "with the first sum", "a higher sum", "surely later"],
)
def test_a_blogs_bid_that_is_read_after_a_refusal(desk: Desk, before: str, refusal: str, bid: str, stage: str) -> None:
    desk.sees(f"07-01T{before}", "AS", "07-01T06:00Z", POSTS)
    desk.sees("07-01T11", "Bild", "07-01T09:00Z", refusal)
    desk.sees("07-01T12", "Marca", "07-01T11:00Z", refusal)
    desk.sees("07-01T13", "AS", "07-01T06:00Z", bid, POSTS)
    assert desk.rumour().stage == stage


def test_the_id_of_a_rumour_that_is_edited_away_leads_to_its_words(desk: Desk) -> None:
    desk.sees("07-01T08", "AS", "07-01T06:00Z", BID)
    was, held = desk.rumour(), book(desk.ledger, desk.register)
    desk.sees("07-01T12", "AS", "07-01T06:00Z", "Sorry.")
    with pytest.raises(NotFound, match=f"Ollie Watkins, but AS has changed.*explain {was.reports[0].claims[0]}"):
        held.rumour(was.id[:8])
    with pytest.raises(NotFound, match="lists them"):
        book(desk.ledger, desk.register, "2025-06-30").rumour(was.id)
    desk.sees("07-01T15", "AS", "07-01T06:00Z", BID)
    assert held.rumour(was.id) == was


def test_as_of_a_moment_it_is_told_for_as_long_as_the_words_were_gone(desk: Desk) -> None:
    desk.sees("07-01T08", "AS", "07-01T06:00Z", BID)
    was = desk.rumour()
    desk.sees("07-01T12", "AS", "07-01T06:00Z", "Sorry.")
    desk.sees("07-01T15", "AS", "07-01T06:00Z", BID)
    with pytest.raises(NotFound, match=f"Ollie Watkins, but AS has changed.*explain {was.reports[0].claims[0]}"):
        book(desk.ledger, desk.register, "2025-07-01T13").rumour(was.id[:8])
    with pytest.raises(NotFound, match="lists them"):
        book(desk.ledger, desk.register, "2025-07-01T13").rumour("0" * 8)
    assert book(desk.ledger, desk.register, "2025-07-01T16").rumour(was.id).id == was.id


def test_a_story_that_an_article_gained_later_was_not_edited_away(desk: Desk) -> None:
    desk.sees("07-01T08", "AS", "07-01T06:00Z", "More soon.")
    desk.sees("07-01T12", "AS", "07-01T06:00Z", BID)
    with pytest.raises(NotFound, match="lists them"):
        book(desk.ledger, desk.register, "2025-07-01T10").rumour(desk.rumour().id)


def test_one_more_version_costs_a_story_the_same_however_many_there_were(desk: Desk) -> None:
    compared = []
    for minute in range(10, 30):
        with patch.object(edits, "_gist", wraps=edits._gist) as gist:
            desk.sees(f"07-01T08:{minute}", "AS", "07-01T06:00Z", f"It is 8.{minute}.", BID, POSTS)
        compared.append(gist.call_count)
    assert compared[-1] == compared[3]


@pytest.mark.parametrize("seed", range(5))
def test_version_by_version_a_page_is_dated_as_from_nothing(desk: Desk, seed: int) -> None:
    dice, date, lines = random.Random(seed), "07-01T06:00Z", [BID]
    desk.sees("07-02T07", "AS", date, POSTS)
    for minute in range(10, 50):
        if dice.random() < 0.25:
            lines = dice.sample([BID, AGAIN, MORE], dice.randint(1, 2))
        if dice.random() < 0.1:
            date = dice.choice(["07-01T06:00Z", "07-02T06:00Z", f"07-02T08:{minute}Z"])
        seen = dice.randint(10, minute) if dice.random() < 0.1 else minute  # an older text comes in late
        desk.sees(f"07-02T08:{seen}", "AS", date, f"Post {dice.randrange(40)}.", *lines, POSTS)
        desk.rumour()


def test_an_earlier_text_that_is_read_anew_counts_as_read_now(desk: Desk) -> None:
    for hour in (10, 11, 12):
        desk.sees(f"07-01T{hour}", "AS", None, f"It is {hour}.", BID)
    desk.ledger.append(next(desk.ledger.documents()).document, [], at("2025-07-01T10"), replace(READER, version="2"))
    desk.sees("07-01T13", "AS", None, BID)
    assert desk.rumour().changed_at == at("2025-07-01T11")


TOLD = "Scouts have been to see him six times since the spring, and the coach has asked the board for one more forward."
RETOLD = "Officials drove north on Tuesday and stayed for dinner, but came home late at night with nothing in writing."
OWN = "Those close to the striker expect a long summer, as his club has no need of money and no wish to lose its best."


@pytest.mark.parametrize(
    ("other", "date", "text", "origins"),
    [
        (TOLD, "07-01T08:00Z", RETOLD, ["Marca"]),
        (TOLD, "07-02T08:00Z", RETOLD, ["Marca"]),
        (TOLD, "07-02T08:00Z", TOLD, ["Marca"]),
        (OWN, "07-01T08:00Z", RETOLD, ["Marca", "Bild"]),
    ],
    ids=["rewritten", "and dated anew", "a new step in the old text", "no copy"],
)
def test_a_copy_is_no_origin_once_its_model_has_changed(
    desk: Desk, other: str, date: str, text: str, origins: list[str]
) -> None:
    desk.sees("07-01T09:00", "Marca", "07-01T08:00Z", BID, TOLD)
    desk.sees("07-01T12:00", "Bild", "07-01T11:00Z", BID, other)
    desk.sees("07-01T13:00", "Bild", "07-01T11:00Z", BID, other, "More soon.")
    desk.sees("07-02T09:00", "Marca", date, OFF, text)
    rumour = desk.rumour()
    assert [node.name for node in rumour.independent_origins] == origins
    assert rumour.lead.first == ("Marca",)
    assert rumour.stage is Stage.REJECTED or other == OWN


def test_who_rewrites_his_copy_is_not_its_model(desk: Desk) -> None:
    desk.sees("07-01T09:00", "Marca", "07-01T08:00Z", BID, TOLD)
    desk.sees("07-01T12:00", "Bild", "07-01T11:00Z", BID, TOLD)
    desk.sees("07-02T09:00", "Bild", "07-01T11:00Z", BID, OWN)
    assert [node.name for node in desk.rumour().independent_origins] == ["Marca", "Bild"]


@pytest.mark.parametrize("date", ["07-01T08:00Z", "07-02T08:00Z"])
def test_who_is_copied_by_an_edit_stays_an_origin(desk: Desk, date: str) -> None:
    desk.sees("07-01T09:00", "Marca", "07-01T08:00Z", BID, OWN)
    desk.sees("07-01T12:00", "Bild", "07-01T11:00Z", BID, TOLD)
    desk.sees("07-01T14:00", "Marca", "07-01T08:00Z", BID, TOLD)
    desk.sees("07-02T09:00", "Marca", date, BID, RETOLD)
    assert [node.name for node in desk.rumour().independent_origins] == ["Marca", "Bild"]


def test_a_story_that_a_copy_added_is_its_own(desk: Desk) -> None:
    desk.sees("07-01T09:00", "Marca", "07-01T08:00Z", TOLD, OWN)
    desk.sees("07-01T12:00", "Bild", "07-01T11:00Z", TOLD, OWN, BID)
    desk.sees("07-02T09:00", "Marca", "07-02T08:00Z", BID, RETOLD)
    assert desk.rumour().lead.first == ("Bild",)


def test_a_copy_does_not_rest_on_whom_its_model_names_days_later(ledger: Ledger, register: Register) -> None:
    bid, agreed = (move("Ollie Watkins", "Arsenal", stage=stage) for stage in ("bid", "agreed"))
    say(ledger, "2025-07-01", "Marca", bid, text=TOLD + OWN, key="one page")
    say(ledger, "2025-07-02", "Bild", bid, text=f"{TOLD}{OWN} More soon.")
    say(ledger, "2025-07-05", "AS", agreed)
    cited = move("Ollie Watkins", "Arsenal", stage="agreed", cites=("AS",))
    say(ledger, "2025-07-06", "Marca", cited, text=RETOLD, key="one page")
    (rumour,) = book(ledger, register).rumours()
    assert "AS" not in rumour.lead.first


def test_an_edit_that_is_read_before_the_first_text_is_still_an_edit(desk: Desk) -> None:
    desk.sees("07-01T14:00", "Marca", "07-01T08:00Z", BID, TOLD)
    desk.sees("07-01T09:00", "Marca", "07-01T08:00Z", BID, OWN)
    desk.sees("07-01T12:00", "Bild", "07-01T11:00Z", BID, TOLD)
    desk.sees("07-02T09:00", "Marca", "07-01T08:00Z", BID, RETOLD)
    assert [node.name for node in desk.rumour().independent_origins] == ["Marca", "Bild"]


@pytest.mark.parametrize("order", list(permutations(range(3))), ids=str)
def test_the_order_in_which_an_archive_is_read_changes_nothing(desk: Desk, order: tuple[int, ...]) -> None:
    sightings = [
        ("07-01T09:00", "Marca", "07-01T08:00Z", BID, TOLD),
        ("07-01T12:00", "Bild", "07-01T11:00Z", BID, TOLD),
        ("07-02T09:00", "Marca", "07-01T08:00Z", BID, RETOLD),
    ]
    for number in order:
        desk.sees(*sightings[number])
    rumour = desk.rumour()
    assert [node.name for node in rumour.independent_origins] == ["Marca"]
    assert rumour.reports[0].seen_at == at("2025-07-01T09:00")

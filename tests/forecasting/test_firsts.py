"""Who was first in the records is who was first in the rumour."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest

from mercato.forecasting.records import told_by
from mercato.forecasting.reports import KnownBy
from mercato.ledger import Ledger
from mercato.model import Attribution, Link, LinkKind
from mercato.register import load_shipped
from tests.forecasting.made import textless_world
from tests.rumours.made import book, move, say
from tests.rumours.pages import WANTED, sees

DEAL = "Ollie Watkins", "Arsenal", "Aston Villa"
OWN = move(*DEAL)
HEARSAY = OWN | {"attribution": Attribution((Link(LinkKind.PRESS, "reports"),))}
FROM_MARCA, FROM_BILD = (move(*DEAL, cites=[name]) for name in ("Marca", "Bild"))


@pytest.fixture
def ledger(tmp_path: Path) -> Iterator[Ledger]:
    with Ledger.open(tmp_path / "ledger.sqlite") as opened:
        yield opened


def firsts(ledger: Ledger) -> set[str]:
    world = textless_world(list(ledger.claims()), [], load_shipped(), KnownBy.PUBLISHED)
    return {one.source.name for one in told_by(world, date.min, date.max, date(2025, 10, 1)) if one.first}


@pytest.mark.parametrize(
    ("reports", "expected"),
    [
        ([("01T09:00Z", "Bild", OWN), ("01T09:10Z", "Marca", OWN)], {"Bild"}),
        ([("01T09:00Z", "Bild", OWN), ("01", "Marca", OWN)], {"Bild", "Marca"}),
        ([("01T09:00Z", "Bild", OWN), ("01T09:10Z", "Kicker", FROM_MARCA)], {"Bild", "Marca"}),
        ([("01T09:00Z", "Bild", OWN), ("01T09:05Z", "Marca", OWN), ("01T09:10Z", "Kicker", FROM_MARCA)], {"Bild"}),
        ([("01", "Bild", FROM_MARCA), ("01", "Kicker", FROM_BILD)], {"Marca"}),
        ([("01", "Bild", HEARSAY), ("01", "Marca", OWN)], {"Marca"}),
        ([("01", "Bild", HEARSAY), ("03", "Marca", OWN)], set()),
        ([("01", "Bild", HEARSAY)], {"Bild"}),
    ],
    ids=["minutes", "a day alone", "unread", "read", "cited relay", "hearsay", "hearsay sooner", "hearsay alone"],
)
def test_records_and_rumour_agree(ledger: Ledger, reports: list, expected: set[str]) -> None:
    for when, outlet, claim in reports:
        say(ledger, f"2025-07-{when}", outlet, claim)
    (rumour,) = book(ledger, load_shipped()).rumours()
    assert firsts(ledger) == expected == set(() if rumour.lead.forerunner else rumour.lead.first)


@pytest.mark.parametrize("writer", ["Ben Jacobs", "Ida Penhale"])
@pytest.mark.parametrize("is_his", [True, False])
def test_who_is_cited_for_his_own_article_did_not_come_after_it(ledger: Ledger, writer: str, is_his: bool) -> None:
    say(ledger, "2025-07-01", "GiveMeSport", OWN, author=writer if is_his else "Tom Other")
    say(ledger, "2025-07-04", "Bild", move(*DEAL, journalists=[writer]))
    assert firsts(ledger) == {"GiveMeSport", *[writer] * is_his}


def test_a_late_edit_of_an_old_page_takes_nobodys_first_place(ledger: Ledger) -> None:
    sees(ledger, "07-01T08", "Nothing new today.")
    say(ledger, "2025-07-05", "Bild", OWN)
    sees(ledger, "07-20T08", WANTED)
    assert firsts(ledger) == {"Bild"}


def test_a_text_without_a_date_is_no_older_than_its_sight(ledger: Ledger) -> None:
    say(ledger, "2025-07-05", "Bild", OWN)
    sees(ledger, "07-20T08", WANTED, date=None)
    assert firsts(ledger) == {"Bild"}


@pytest.mark.parametrize("site", ["GiveMeSport", "CaughtOffside"])
def test_a_site_that_cites_its_guest_columnist_is_not_first(ledger: Ledger, site: str) -> None:
    say(ledger, "2025-07-01", site, move(*DEAL, journalists=["Fabrizio Romano"]), author="Tom Other")
    assert firsts(ledger) == {"Fabrizio Romano"}


@pytest.mark.parametrize(("day", "is_his"), [("01T12:00Z", True), ("20", False)])
def test_a_scoop_of_a_paper_is_that_of_its_journalist_who_is_cited_for_it(
    ledger: Ledger, day: str, is_his: bool
) -> None:
    say(ledger, "2025-07-01T09:00Z", "The Athletic", OWN)
    say(ledger, f"2025-07-{day}", "Bild", move(*DEAL, journalists=["David Ornstein"]))
    assert firsts(ledger) == {"The Athletic", *["David Ornstein"] * is_his}


@pytest.mark.parametrize(("hour", "counts"), [("09", True), ("16", False)])
def test_who_has_it_as_close_after_the_clubs_word_is_no_origin_and_has_no_hit(
    ledger: Ledger, hour: str, counts: bool
) -> None:
    say(ledger, "2025-07-01T12:00Z", "arsenal.com", move(*DEAL, "done"))
    say(ledger, f"2025-07-01T{hour}:00Z", "Bild", move(*DEAL, "advanced"))
    (rumour,) = book(ledger, load_shipped()).rumours()
    world = textless_world(list(ledger.claims()), [], load_shipped(), KnownBy.PUBLISHED)
    judged = [one.source.name for one in told_by(world, date.min, date.max, date(2025, 10, 1))]
    assert ("Bild" in [node.name for node in rumour.independent_origins], "Bild" in judged) == (counts, counts)

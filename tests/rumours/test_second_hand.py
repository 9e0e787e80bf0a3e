"""Reports that name no outlet, and are no origin all the same."""

from typing import Any

import pytest

from mercato.interfaces.wording.rumours import path_tree
from mercato.ledger import Ledger
from mercato.model import Attribution, Link, LinkKind, Money, Terms
from mercato.register import Register
from tests.rumours.made import book, move, say


def resting_on(kind: LinkKind, name: str, stage: str = "interest") -> dict[str, Any]:
    return move("Ada Novello", "Arsenal", stage=stage, attribution=Attribution((Link(kind, name),)))


def heard(ledger: Ledger, register: Register) -> tuple[list[str], list[str]]:
    """The independent origins of the one rumour, and the roles of its reports."""
    (rumour,) = book(ledger, register).rumours()
    return [node.name for node in rumour.independent_origins], [report.role.value for report in rumour.reports]


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        (LinkKind.PRESS, (["Marca"], ["origin", "relay"])),
        (LinkKind.UNNAMED, (["Marca", "Bild"], ["origin", "confirmation"])),
    ],
)
def test_other_media_confirm_nothing_and_an_outlets_own_sources_do(
    ledger: Ledger, register: Register, kind: LinkKind, expected: tuple[list[str], list[str]]
) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    say(ledger, "2024-07-02", "Bild", resting_on(kind, "unnamed"))
    assert heard(ledger, register) == expected


def test_hearsay_alone_has_one_origin_however_many_tell_it(ledger: Ledger, register: Register) -> None:
    for day, outlet in enumerate(("Bild", "AS", "Kicker"), 1):
        say(ledger, f"2024-07-0{day}", outlet, resting_on(LinkKind.PRESS, "unnamed media"))
    assert heard(ledger, register) == (["Bild"], ["origin", "relay", "relay"])


@pytest.mark.parametrize(
    ("day", "voice", "stage", "origins"),
    [
        ("2024-07-02", "Arteta", "interest", 1),
        ("2024-07-09", "Arteta", "interest", 2),
        ("2024-07-02", "Edu Gaspar", "interest", 2),
        ("2024-07-02", "Arteta", "bid", 2),
    ],
)
def test_one_press_conference_is_one_origin(
    ledger: Ledger, register: Register, day: str, voice: str, stage: str, origins: int
) -> None:
    say(ledger, "2024-07-01", "Marca", resting_on(LinkKind.VOICE, "Mikel Arteta"))
    say(ledger, day, "Bild", resting_on(LinkKind.VOICE, voice, stage))
    assert len(heard(ledger, register)[0]) == origins


def test_a_denial_says_by_whom(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Bild", resting_on(LinkKind.VOICE, "Mikel Arteta", "denied"))
    (rumour,) = book(ledger, register).rumours()
    assert [report.voices for report in rumour.denials] == [("Mikel Arteta",)]


def test_who_tells_that_it_is_off_confirms_nothing(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    for day, outlet in (("2024-07-02", "Bild"), ("2024-07-03", "AS")):
        say(ledger, day, outlet, move("Ada Novello", "Arsenal", stage="withdrawn"))
    assert heard(ledger, register)[1] == ["origin", "update", "confirmation"]


def signed(club: str = "Arsenal", stage: str = "done", **more: Any) -> dict[str, Any]:
    return move("Ada Novello", club, "Genk", stage, **more)


@pytest.mark.parametrize("order", [("arsenal.com", "BBC Sport"), ("BBC Sport", "arsenal.com")])
def test_who_tells_what_a_club_has_announced_is_no_origin(
    ledger: Ledger, register: Register, order: tuple[str, ...]
) -> None:
    for outlet in order:
        say(ledger, "2025-07-02", outlet, signed())
    say(ledger, "2025-07-09", "Sky Sports", signed())
    assert heard(ledger, register)[0] == ["arsenal.com"]


def test_an_announced_signing_outweighs_one_with_more_origins(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-07-01", "The Sun", signed("Chelsea"))
    say(ledger, "2025-07-02", "Daily Mail", signed("Chelsea"))
    say(ledger, "2025-07-02", "arsenal.com", signed())
    (believed,) = (rumour for rumour in book(ledger, register).rumours() if rumour.came_true)
    assert (believed.club_name, believed.conflicts[-1].rule) == ("Arsenal", "a club has announced it")


@pytest.mark.parametrize(("day", "stage"), [("2025-07-04", "withdrawn"), ("2025-08-01", "agreed")])
def test_old_news_at_second_hand_revives_no_deal(ledger: Ledger, register: Register, day: str, stage: str) -> None:
    say(ledger, "2025-07-01", "BBC Sport", move("Ada Novello", "Arsenal", stage="agreed"))
    say(ledger, "2025-07-03", "BBC Sport", move("Ada Novello", "Arsenal", stage="withdrawn"))
    say(ledger, day, "Metro", resting_on(LinkKind.PRESS, "unnamed media", "agreed"))
    assert [rumour.stage for rumour in book(ledger, register).rumours()] == [stage]


@pytest.mark.parametrize(
    ("outlet", "cited", "origins"),
    [
        ("Il Corriere di Lugo", {"cites": ["Corriere di Lugo"]}, 1),
        ("Lugo Evening News", {"cites": ["Evening News"]}, 1),
        ("Lugo Post", {"journalists": ["Tom Bellamy (Lugo Post)"]}, 1),
        ("Just Arsenal", {"cites": ["Arsenal"]}, 2),
    ],
)
def test_a_source_under_two_names_is_one_origin(
    ledger: Ledger, register: Register, outlet: str, cited: dict[str, Any], origins: int
) -> None:
    say(ledger, "2025-07-01", outlet, signed(stage="talks"))
    say(ledger, "2025-07-02", "Metro", signed(stage="talks", **cited))
    assert len(heard(ledger, register)[0]) == origins


def test_an_author_is_one_with_his_outlet(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-07-01", "Lugo Post", signed(stage="talks"), author="Tom Bellamy")
    say(ledger, "2025-07-02", "Metro", signed(stage="talks", journalists=["Tom Bellamy"]))
    say(ledger, "2025-07-03", "Lugo Post", signed(stage="agreed", journalists=["Tom Bellamy"]))
    assert heard(ledger, register) == (["Lugo Post"], ["origin", "relay", "update"])
    assert "[Tom Bellamy, one origin with Lugo Post, seen through 1]" in path_tree(*book(ledger, register).rumours())[2]


def test_another_sum_of_a_text_is_not_the_fee(ledger: Ledger, register: Register) -> None:
    fee, raised_by = Money(21e6, 21e6, "EUR"), Money(6e6, 6e6, "EUR")
    say(ledger, "2025-07-01", "BBC Sport", signed(stage="agreed", fee=fee, terms=Terms(amounts=(raised_by,))))
    (rumour,) = book(ledger, register).rumours()
    assert [said.low for said in rumour.fees] == [fee.low]


@pytest.mark.parametrize(("club", "people"), [("Genk", 1), ("Hull City", 2)])
def test_a_first_given_name_may_be_left_out(ledger: Ledger, register: Register, club: str, people: int) -> None:
    say(ledger, "2025-07-01", "BBC Sport", signed())
    say(ledger, "2025-07-02", "Metro", move("Maria Ada Novello", "Genk" if people > 1 else "Arsenal", club))
    assert len({rumour.person for rumour in book(ledger, register).rumours()}) == people


def test_an_announcement_that_was_taken_back_is_none(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-07-01", "arsenal.com", signed())
    say(ledger, "2025-07-04", "arsenal.com", signed(stage="withdrawn"))
    say(ledger, "2025-08-04", "The Sun", signed())
    assert [(rumour.stage, rumour.announced) for rumour in book(ledger, register).rumours()] == [("done", False)]

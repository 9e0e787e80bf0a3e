"""Conditions that are turned round, and chains taken apart for drawing."""

from dataclasses import replace

import pytest

from mercato.ledger import Ledger
from mercato.model import ClaimKind, ClubRef, Condition, Deal, PersonFacts, PersonRef
from mercato.register import Register
from mercato.rumours.chain_parts import EventState
from tests.rumours.made import book, move, say

FIRST, SECOND = "Ada Novello", "Bea Lindqvist"


@pytest.mark.parametrize(
    ("joins", "cause", "effect"),
    [("Arsenal", EventState.BROKEN, EventState.HANGS_ON_BROKEN), ("Chelsea", EventState.HAPPENED, EventState.OPEN)],
)
def test_a_second_choice_hangs_on_the_first_not_coming(
    ledger: Ledger, register: Register, joins: str, cause: EventState, effect: EventState
) -> None:
    missed = Condition("if they miss out on Novello", None, ClaimKind.MOVE, PersonRef(FIRST), negated=True)
    say(ledger, "2024-07-01", "Marca", move(FIRST, "Arsenal"), move(SECOND, "Arsenal", condition=missed))
    say(ledger, "2024-07-09", "Bild", move(FIRST, joins, stage="done"))
    (chain,) = book(ledger, register, "2024-07-15").chains(SECOND)
    assert [(event.words, event.state) for event in chain.events] == [
        (f"{FIRST} does not join Arsenal", cause),
        (f"{SECOND} to Arsenal", effect),
    ]


def test_who_does_not_stay_leaves_and_each_cause_has_its_strand(ledger: Ledger, register: Register) -> None:
    for outlet, person in (("Marca", FIRST), ("Bild", "Cara Holt")):
        unless = Condition(
            "unless she stays", None, ClaimKind.STAY, PersonRef(person), club=ClubRef("Lyon"), negated=True
        )
        say(ledger, "2024-07-01", outlet, move(SECOND, "Arsenal", condition=unless))
    held = book(ledger, register, "2024-07-15")
    assert (len(held.chains(SECOND)), len(held.strands(SECOND))) == (1, 2)
    (hers,) = held.strands(FIRST)
    assert [event.words for event in hers.events] == [f"{FIRST} leaves Lyon", f"{SECOND} to Arsenal"]


def test_a_chain_is_told_as_far_as_it_concerns_who_is_asked_about(ledger: Ledger, register: Register) -> None:
    leaves = Condition("if Novello goes", None, ClaimKind.EXIT, PersonRef(FIRST), from_=ClubRef("Lyon"))
    say(ledger, "2024-07-01", "Marca", *(move(name, "Arsenal", condition=leaves) for name in (SECOND, "Cara Holt")))
    held = book(ledger, register, "2024-07-15")
    assert [len(chain.events) for name in (FIRST, SECOND) for chain in held.chains(name)] == [3, 2]


def test_nothing_hangs_on_itself_and_no_player_succeeds_a_coach(ledger: Ledger, register: Register) -> None:
    held = book(ledger, register, "2024-07-15")
    coach, player = (held.register.people_called(name)[0].id for name in ("Pep Guardiola", "Harry Kane"))
    goes = Condition("if he goes", None, ClaimKind.EXIT, PersonRef("Pep Guardiola", coach), from_=ClubRef("Lyon"))
    fails = Condition("if they fail", None, ClaimKind.MOVE, PersonRef("Harry Kane", player), negated=True)
    for outlet, condition in (("Marca", goes), ("Bild", fails)):
        say(ledger, "2024-07-01", outlet, move("Harry Kane", "Lyon", condition=condition))
    (chain,) = held.chains("Kane")
    assert [event.words for event in chain.events] == ["Pep Guardiola leaves Lyon", "Harry Kane to Lyon"]


def needs(ledger: Ledger, register: Register, day: str) -> list[tuple[str, EventState]]:
    """Each need with what it is told to follow from."""
    return [
        (words[link.cause], event.state)
        for chain in book(ledger, register, day).strands(None)
        if (words := {event.key: event.words for event in chain.events})
        for event in chain.events
        for link in chain.links
        if event.club and link.effect == event.key
    ]


LEAVES = Condition("if Novello goes", None, ClaimKind.EXIT, PersonRef(FIRST), from_=ClubRef("Lyon"))


@pytest.mark.parametrize(
    ("stage", "day", "state"),
    [
        ("talks", "2024-07-15", EventState.OPEN),
        ("talks", "2024-10-15", EventState.BROKEN),
        ("done", "2024-07-15", EventState.HAPPENED),
    ],
)
def test_a_need_ends_with_an_arrival_or_its_window(
    ledger: Ledger, register: Register, stage: str, day: str, state: EventState
) -> None:
    say(ledger, "2024-07-01", "Marca", move(SECOND, "Lyon", condition=replace(LEAVES, club=ClubRef("Lyon"))))
    say(ledger, "2024-07-09", "Bild", move(FIRST, "Chelsea", "Lyon", "done"), move(SECOND, "Lyon", stage=stage))
    assert needs(ledger, register, day) == [(f"{FIRST} leaves Lyon", state)]


def test_no_open_need_follows_from_a_move_that_is_off(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", *(move(SECOND, to, "Roma", condition=LEAVES) for to in ("Arsenal", "Chelsea")))
    say(ledger, "2024-07-09", "Bild", move(SECOND, "Arsenal", "Roma", "withdrawn"))
    assert [(cause.split()[-1], state) for cause, state in needs(ledger, register, "2024-07-15")] == [
        ("Chelsea", EventState.OPEN)
    ]


@pytest.mark.parametrize(("home", "state"), [("Lyon", EventState.BROKEN), ("Arsenal", EventState.HAPPENED)])
def test_where_somebody_goes_matters_unless_it_is_a_place_that_falls_vacant(
    ledger: Ledger, register: Register, home: str, state: EventState
) -> None:
    joins = Condition("if Novello joins Roma", None, ClaimKind.MOVE, PersonRef(FIRST), to=ClubRef("Roma"))
    say(ledger, "2024-07-01", "Marca", move(SECOND, "Arsenal", condition=joins))
    say(ledger, "2024-07-09", "Bild", move(FIRST, "Chelsea", home, "done"))
    (chain,) = book(ledger, register, "2024-07-15").chains(SECOND)
    assert chain.events[0].state is state


def test_a_need_is_met_by_an_arrival_whatever_became_of_its_cause(ledger: Ledger, register: Register) -> None:
    leaves = Condition("if Novello goes", None, ClaimKind.EXIT, PersonRef(FIRST), from_=ClubRef("Arsenal"))
    say(ledger, "2024-07-01", "Marca", move(SECOND, "Arsenal", condition=leaves))
    say(ledger, "2024-07-09", "Bild", move(SECOND, "Arsenal", stage="done"))
    assert needs(ledger, register, "2024-10-01") == [(f"{FIRST} leaves Arsenal", EventState.HAPPENED)]


@pytest.mark.parametrize("moment", ["2099-07-15", None])
@pytest.mark.parametrize(
    ("signed", "day", "is_met"),
    [("Gianluigi Donnarumma", "09", True), ("Harry Kane", "09", False), ("Gianluigi Donnarumma", "01", False)],
)
def test_a_signing_for_the_position_meets_a_need_and_puts_the_other_candidates_in_doubt(
    ledger: Ledger, register: Register, signed: str, day: str, is_met: bool, moment: str | None
) -> None:
    (keeper,) = register.people_called("Mike Maignan")
    goes = Condition("if he goes", None, ClaimKind.EXIT, PersonRef(keeper.name, keeper.id), from_=ClubRef("AC Milan"))
    say(ledger, "2099-07-05", "Marca", move(SECOND, "AC Milan", condition=goes))
    say(ledger, f"2099-07-{day}", "Bild", move(signed, "AC Milan", stage="done"))
    (chain,) = book(ledger, register, moment).chains(SECOND)
    states = [EventState.HAPPENED, EventState.IN_DOUBT] if is_met else [EventState.OPEN] * 2
    assert [event.state for event in chain.events[1:]] == states
    assert (signed in chain.events[-1].why) is is_met


def test_doubt_goes_on_through_a_departure_whose_only_way_is_off(ledger: Ledger, register: Register) -> None:
    def if_gone(person: str, club: str) -> Condition:
        return Condition("if she goes", None, ClaimKind.EXIT, PersonRef(person), from_=ClubRef(club))

    say(ledger, "2024-07-01", "Marca", move(SECOND, "Lyon", "Roma", condition=if_gone(FIRST, "Lyon")))
    say(ledger, "2024-07-02", "Bild", move("Cara Holt", "Roma", condition=if_gone(SECOND, "Roma")))
    say(ledger, "2024-07-09", "AS", move(FIRST, None, stage="done", kind=ClaimKind.STAY, club="Lyon"))

    def state(day: str) -> EventState:
        events = (event for chain in book(ledger, register, day).chains("Cara Holt") for event in chain.events)
        return next(event.state for event in events if event.words == "Cara Holt to Roma")

    assert (state("2024-07-05"), state("2024-07-15")) == (EventState.OPEN, EventState.IN_DOUBT)


@pytest.mark.parametrize(
    ("day", "stage", "state"),
    [
        ("12", "agreed", EventState.OPEN),
        ("05", "agreed", EventState.HANGS_ON_BROKEN),
        ("12", "talks", EventState.HANGS_ON_BROKEN),
    ],
)
def test_a_deal_that_is_agreed_after_its_condition_has_failed_hangs_on_nothing(
    ledger: Ledger, register: Register, day: str, stage: str, state: EventState
) -> None:
    missed = Condition("if they miss out on Novello", None, ClaimKind.MOVE, PersonRef(FIRST), negated=True)
    say(ledger, "2024-07-01", "Marca", move(SECOND, "Arsenal", condition=missed))
    say(ledger, "2024-07-09", "Bild", move(FIRST, "Arsenal", stage="done"))
    say(ledger, f"2024-07-{day}", "AS", move(SECOND, "Arsenal", stage=stage))
    (chain,) = book(ledger, register, "2024-07-15").chains(SECOND)
    assert chain.events[-1].state is state


@pytest.mark.parametrize(
    ("wanted", "position", "needs_one"),
    [
        ("Mike Maignan", None, False),
        (SECOND, "goalkeeper", False),
        (SECOND, "midfielder", False),
        (SECOND, "winger", True),
        (SECOND, None, True),
    ],
)
def test_a_sale_in_another_part_of_the_team_leads_straight_to_the_move(
    ledger: Ledger, register: Register, wanted: str, position: str | None, needs_one: bool
) -> None:
    (striker,) = register.people_called("Harry Kane")
    sold = Condition("if he is sold", None, ClaimKind.EXIT, PersonRef(striker.name, striker.id), from_=ClubRef("Lyon"))
    facts = PersonFacts(position=position)
    say(ledger, "2024-07-01", "Marca", move(wanted, "Lyon", condition=sold, person_facts=facts))
    (chain,) = book(ledger, register, "2024-07-15").chains(wanted)
    need = ["Lyon need a striker"] if needs_one else []
    assert [event.words for event in chain.events] == ["Harry Kane leaves Lyon", *need, f"{wanted} to Lyon"]


@pytest.mark.parametrize(
    ("stage", "deal", "state"),
    [("interest", None, EventState.BROKEN), ("bid", None, EventState.OPEN), ("interest", Deal.LOAN, EventState.OPEN)],
)
def test_a_stay_that_breaks_a_departure_breaks_the_sales_too(
    ledger: Ledger, register: Register, stage: str, deal: Deal | None, state: EventState
) -> None:
    goes = Condition("if Novello goes", None, ClaimKind.EXIT, PersonRef(FIRST), from_=ClubRef("Lyon"))
    say(ledger, "2024-07-01", "AS", move(SECOND, None, stage="done", kind=ClaimKind.STAY, club="Roma"))
    say(ledger, "2024-07-09", "Marca", move(SECOND, "Lyon", "Roma", stage, deal=deal, condition=goes))
    (chain,) = book(ledger, register, "2024-07-15").chains(SECOND)
    *_, sale, need = chain.events
    assert (sale.words, sale.state) == (f"{SECOND} from Roma to Lyon", state)
    assert need.state is (EventState.HANGS_ON_BROKEN if state is EventState.BROKEN else EventState.OPEN)


@pytest.mark.parametrize(
    ("words", "position", "needs_one"),
    [
        ("must sell Kane first", None, False),
        ("doit d'abord vendre Kane", None, False),
        ("must sell Kane first", "striker", True),
        ("if Kane leaves", None, True),
        ("if they sell Kane", None, True),
    ],
)
def test_who_must_be_sold_first_gets_no_successor_unless_positions_say_so(
    ledger: Ledger, register: Register, words: str, position: str | None, needs_one: bool
) -> None:
    (striker,) = register.people_called("Harry Kane")
    sold = Condition(words, None, ClaimKind.EXIT, PersonRef(striker.name, striker.id), from_=ClubRef("Lyon"))
    facts = PersonFacts(position=position)
    say(ledger, "2024-07-01", "Marca", move(SECOND, "Lyon", condition=sold, person_facts=facts))
    assert bool(needs(ledger, register, "2024-07-15")) is needs_one

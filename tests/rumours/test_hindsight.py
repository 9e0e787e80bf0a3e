"""What later reports tell of earlier rumours, and what an agreement leaves behind."""

from typing import Any

import pytest

from mercato.interfaces.exports.rows import table_rows
from mercato.interfaces.wording.rumours import fee_words, what
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Condition, Deal, Money, Timing
from mercato.model.reports import Newness
from mercato.register import Register
from mercato.rumours.filters import RumourFilter
from mercato.rumours.names import word_rows
from mercato.rumours.store import RumourStore
from mercato.rumours.verdicts import VerdictKind, record
from tests.rumours.made import book, move, say, tables
from tests.rumours.test_paths import ADA, only
from tests.rumours.test_turns import bound, step, tell

SUMMER = RumourFilter(window="2024-summer")


def of_the_summer(ledger: Ledger, register: Register, moment: str | None = None) -> dict[str, str]:
    held = book(ledger, register, moment)
    return {rumour.club_name: held.standing(rumour).status for rumour in held.rumours(SUMMER)}


@pytest.mark.parametrize(
    ("stage", "homes", "has_moved"),
    [
        ("agreed", ["Arsenal"], True),
        ("interest", ["Arsenal"], False),
        ("interest", ["Arsenal", "Arsenal"], True),
        ("agreed", ["Arsenal", "Roma"], False),
        ("agreed", ["Roma"], False),
    ],
)
def test_who_is_since_called_a_clubs_player_has_joined_it(
    ledger: Ledger, register: Register, stage: str, homes: list[str], has_moved: bool
) -> None:
    tell(ledger, ("01", "Marca", step(stage)), ("02", "AS", move(ADA, "Fulham", "Roma")))
    for home, suitor in zip(homes, ("Lazio", "Napoli"), strict=False):
        say(ledger, "2024-11-05", f"{suitor} News", move(ADA, suitor, home))
    closed = {"Arsenal": "window closed", "Fulham": "window closed"}
    assert of_the_summer(ledger, register) == ({"Arsenal": "done", "Fulham": "elsewhere"} if has_moved else closed)
    assert of_the_summer(ledger, register, "2024-10-01") == closed


def test_what_was_inferred_is_taken_back_and_the_tables_are_as_if_made_anew(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("agreed")), ("02", "AS", move(ADA, "Fulham", "Roma")))
    for home, stands in (("Arsenal", "elsewhere"), ("Roma", "window closed")):
        say(ledger, "2024-11-05", f"{home} News", move(ADA, "Lazio" if home == "Roma" else "Napoli", home))
        assert of_the_summer(ledger, register)["Fulham"] == stands
        kept = tables(ledger)
        RumourStore(ledger, register).rebuild()
        assert tables(ledger) == kept


def test_an_export_tells_what_a_status_is_inferred_from(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("agreed")))
    say(ledger, "2024-11-05", "Bild", move(ADA, "Lazio", "Arsenal"))
    later, earlier = table_rows("rumours", book(ledger, register))
    assert (earlier["status"], earlier["inferred_from"], later["inferred_from"]) == ("done", later["id"], None)


def test_a_story_points_to_its_sequel(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("talks")))
    assert only(ledger, register).continued_by is None
    say(ledger, "2024-09-10", "Bild", move(ADA, "Arsenal", stage="done", deal=Deal.FREE))
    later, earlier = book(ledger, register).rumours()
    assert (earlier.continued_by, later.continues) == (later.id, earlier.id)


@pytest.mark.parametrize(("tried", "holds"), [("2024-04-01", False), ("2024-07-01", True)])
def test_an_agreement_leaves_the_terms_of_an_old_attempt_behind(
    ledger: Ledger, register: Register, tried: str, holds: bool
) -> None:
    say(ledger, tried, "Marca", step("talks", 20, deal=Deal.SWAP, condition=Condition("if they qualify")))
    tell(ledger, ("20", "Bild", step("agreed")))
    say(ledger, "2024-08-25", "AS", step("done"))
    found = only(ledger, register)
    assert [bool(found.deals), bool(found.conditions), not found.fees[0].overtaken] == [holds] * 3


@pytest.mark.parametrize(("stage", "new"), [("interest", Newness.RECYCLED), ("denied", Newness.NEW_FACT)])
def test_only_mere_talk_is_recycled(ledger: Ledger, register: Register, stage: str, new: Newness) -> None:
    tell(ledger, ("01", "Marca", step("interest")))
    say(ledger, "2024-11-05", "Bild", step(stage))
    assert book(ledger, register).rumours()[0].reports[0].new[0] is new


def test_nothing_is_recycled_from_a_look_back_that_was_told_later(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("interest")))
    say(ledger, "2024-11-05", "Bild", step("interest", 20))
    say(ledger, "2024-12-05", "AS", step("bid", 20, when=Timing("last summer", window="2024-summer")))
    (winter,) = book(ledger, register).rumours(RumourFilter(window="2025-winter"))
    assert Newness.NEW_FACT in winter.reports[0].new


def test_a_source_that_comes_round_to_the_standing_step_confirms_it(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("interest")), ("02", "Bild", step("bid")))
    tell(ledger, ("20", "Marca", step("bid")), ("21", "Marca", step("bid")))
    confirms, repeats = only(ledger, register).reports[2:]
    assert (confirms.role, confirms.new) == ("confirmation", (Newness.NEW_ORIGIN,))
    assert (repeats.role, repeats.new) == ("repetition", (Newness.REPETITION,))


def test_a_stronger_retelling_two_days_later_does_not_undo_a_denial(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("talks")), ("02", "AS", step("denied")))
    tell(ledger, ("03", "Bild", step("advanced", cites=("Marca",))))
    assert only(ledger, register).stage == "denied"


@pytest.mark.parametrize(("day", "forerunner"), [("09", "AS"), ("01", None)])
def test_who_is_denied_before_he_speaks_was_not_first(
    ledger: Ledger, register: Register, day: str, forerunner: str | None
) -> None:
    tell(ledger, ("01", "AS", step("denied")), (day, "Marca", step("talks")))
    assert only(ledger, register).lead.forerunner == forerunner


def test_papers_of_one_newsroom_are_one_origin(ledger: Ledger, register: Register) -> None:
    tell(ledger, *((f"0{at}", name, step("talks")) for at, name in enumerate(("Sport Bild", "Bild", "Kicker"), 1)))
    assert [node.name for node in only(ledger, register).independent_origins] == ["Sport Bild", "Kicker"]


def test_the_outlets_of_newsrooms_are_the_registers(register: Register) -> None:
    assert {outlet for row in word_rows("newsrooms.txt") for outlet in row} <= register.outlets.keys()


@pytest.mark.parametrize(("stage", "told"), [("talks", "Roma → Fulham"), ("agreed", "→ Fulham")])
def test_a_move_has_the_seller_that_others_name_unless_he_may_have_left(
    ledger: Ledger, register: Register, stage: str, told: str
) -> None:
    tell(ledger, ("01", "Marca", step(stage)), ("09", "AS", move(ADA, "Fulham")))
    assert what(book(ledger, register).rumours()[0]) == told


def test_who_has_renewed_and_is_sold_does_not_just_stay(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Bild", bound(ClaimKind.STAY, "Roma", "2029", "done")), ("20", "Marca", step("done")))
    assert what(book(ledger, register).rumours()[-1]) == "stays with Roma (has moved since)"


def test_the_halves_of_a_swap_know_each_other(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "AS", step("talks", deal=Deal.SWAP), move("Carl Holt", "Roma", "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move("Ivo Marsh", "Roma", "Arsenal"))
    held = book(ledger, register)
    (hers,) = held.rumours(RumourFilter(person=ADA))
    assert [other.person_name for other, _ in held.in_exchange(hers)] == ["Carl Holt"]


def test_a_fee_is_headed_as_it_was_said(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", move(ADA, "Arsenal", fee=Money(64e6, 64e6, "GBP"))))
    fee = book(ledger, register).standing(only(ledger, register)).fee
    assert fee is not None
    assert fee_words(fee).startswith("GBP 64.0m, about EUR 7")


def test_a_surname_with_three_suitors_in_one_text_is_one_person(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "AS", *(move("Holt", club) for club in ("Roma", "Lazio", "Napoli")))
    say(ledger, "2024-07-02", "Bild", move("Holt", "Fulham"))
    assert len({rumour.person for rumour in book(ledger, register).rumours()}) == 2


def test_an_id_leads_to_its_rumour_after_a_split(ledger: Ledger, register: Register) -> None:
    (known,) = register.people_called("Mattia Perin")
    say(ledger, "2024-07-01", "Marca", move(known.name, "Arsenal", "Juventus", id=known.id))
    say(ledger, "2024-07-02", "Bild", move(known.name, "Leeds United", "Luton Town", id=known.id))
    held = book(ledger, register)
    before = held.rumours()[0].id
    one, other = (held.person_key(f"{known.name} @ {club}") for club in ("Juventus", "Luton Town"))
    record(ledger, VerdictKind.APART, one, other, "editor")
    after = book(ledger, register).rumour(before)
    assert (after.club_name, after.id == before) == ("Leeds United", False)


@pytest.mark.parametrize(
    ("day", "told"),
    [("2024-01-20", step("done", deal=Deal.LOAN)), ("2024-11-01", move(ADA, "Arsenal", stage="done"))],
    ids=["lent before", "signed later"],
)
def test_who_is_at_a_club_for_another_reason_was_not_bought_in_that_window(
    ledger: Ledger, register: Register, day: str, told: dict[str, Any]
) -> None:
    say(ledger, day, "Kicker", told)
    tell(ledger, ("01", "Marca", step("advanced")))
    say(ledger, "2024-11-05", "AS", move(ADA, "Lazio", "Arsenal"))
    assert of_the_summer(ledger, register) == {"Arsenal": "window closed"}


def test_a_report_that_names_no_seller_is_no_witness(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("interest")))
    say(ledger, "2024-11-05", "AS", move(ADA, "Lazio", "Arsenal"))
    say(ledger, "2024-11-06", "Bild", move(ADA, "Napoli"))
    assert of_the_summer(ledger, register) == {"Arsenal": "window closed"}


def test_a_loan_that_was_close_is_still_one_when_it_is_signed_weeks_later(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("advanced", deal=Deal.LOAN)))
    say(ledger, "2024-08-25", "AS", step("done"))
    assert only(ledger, register).is_loan


def test_a_contract_keeps_its_club_when_he_has_moved_on(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Bild", bound(ClaimKind.CONTRACT, "Roma", "2025")), ("02", "Marca", step("done")))
    tell(ledger, ("20", "AS", move(ADA, "Lazio", "Arsenal", deal=Deal.LOAN)))
    assert book(ledger, register).rumours()[0].contract_club == "Roma"


def test_talk_that_a_renewal_has_ended_stays_off_after_the_deadline(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("advanced")), ("09", "Bild", bound(ClaimKind.STAY, "Roma", "2029", "done")))
    assert of_the_summer(ledger, register) == {"Arsenal": "off", "Roma": "done"}


FOR_THE_SUMMER = Timing("in the summer", window="2025-summer")


def renewal_status(ledger: Ledger, register: Register) -> str:
    held = book(ledger, register, "2025-01-20")
    (renewal,) = (one for one in held.rumours() if one.kind is ClaimKind.STAY)
    return held.standing(renewal).status


@pytest.mark.parametrize(
    ("day", "stay", "signing", "status"),
    [
        ("2024-12-10", "bid", step("done"), "elsewhere"),
        ("2024-12-10", "bid", step("advanced"), "open"),
        ("2024-12-10", "bid", step("done", deal=Deal.LOAN), "open"),
        ("2024-12-10", "interest", step("done"), "open"),
        ("2025-01-10", "bid", step("done"), "open"),
    ],
    ids=["signed", "only close", "only lent", "he may stay for the winter", "offered since"],
)
def test_a_pre_contract_ends_the_talks_on_a_new_contract(
    ledger: Ledger, register: Register, day: str, stay: str, signing: dict[str, Any], status: str
) -> None:
    say(ledger, day, "Marca", bound(ClaimKind.STAY, "Roma", None, stay))
    say(ledger, "2025-01-03", "Bild", {**signing, "when": FOR_THE_SUMMER})
    assert renewal_status(ledger, register) == status


def test_the_talks_are_open_again_once_the_pre_contract_is_denied(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-12-10", "Marca", bound(ClaimKind.STAY, "Roma", None, "talks"))
    for day, stage, status in (("03", "done", "elsewhere"), ("04", "denied", "open")):
        say(ledger, f"2025-01-{day}", f"{stage} News", step(stage, when=FOR_THE_SUMMER))
        book(ledger, register).rumours()
        kept = tables(ledger)
        RumourStore(ledger, register).rebuild()
        assert (renewal_status(ledger, register), tables(ledger)) == (status, kept)

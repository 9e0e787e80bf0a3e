"""The derived tables: made day by day or at once they are the same, and verdicts and new readings reach them."""

import os
import random
import shutil
from dataclasses import replace
from itertools import groupby
from pathlib import Path
from threading import Lock

import pytest

from mercato.errors import LedgerError, Misused
from mercato.ledger import Ledger
from mercato.model import ClaimKind, ClubRef, ReaderVersion, Stage
from mercato.register import Register
from mercato.register import tables as register_tables
from mercato.rumours.book import RumourBook
from mercato.rumours.build import build_file
from mercato.rumours.filters import RumourFilter
from mercato.rumours.rates import load_rates
from mercato.rumours.store import Due, RumourStore
from mercato.rumours.verdicts import VerdictKind, record, verdicts, withdraw
from tests.gossip import read_column
from tests.rumours.made import at, book, move, say, tables
from tests.rumours.saga import fill, reports
from tests.shared_data import needs_shared

ITEMS = int(os.environ.get("MERCATO_COLUMN", "250"))


def test_one_by_one_equals_at_once_whatever_the_order(ledger: Ledger, register: Register) -> None:
    store = RumourStore(ledger, register)
    held = list(reports(register))
    for document, claims in (*held[4:], *held[:4]):
        assert document.published is not None
        ledger.append(document, claims, seen_at=document.published.latest)
        store.update()
    by_day = tables(ledger)
    store.rebuild()
    assert tables(ledger) == by_day
    assert by_day["rumour"]


@needs_shared
@pytest.mark.scaled
def test_the_gossip_column_day_by_day_equals_a_rebuild(
    ledger: Ledger, register: Register, tmp_path_factory: pytest.TempPathFactory
) -> None:
    """Row for row; and the view of a day in the middle equals the store as it stood then.

    On the first MERCATO_COLUMN items; scripts/test-long takes all 4,088.
    """
    store = RumourStore(ledger, register)
    rows = read_column(tmp_path_factory, ITEMS)
    half = rows[len(rows) // 2][0].published.day
    middle: dict[str, object] = {}
    with ledger.writing():
        for day, group in groupby(rows, key=lambda row: row[0].published.day):
            for document, claims in group:
                ledger.append(document, claims, seen_at=document.published.latest)
            store.update()
            if day == half:
                middle = {r.id: r for r in book(ledger, register).rumours()}
    by_day = tables(ledger)
    assert len(by_day["rumour"]) > len(rows) / 2
    store.rebuild()
    assert tables(ledger) == by_day
    then = {r.id: r for r in book(ledger, register, f"{half}T23:59:59").rumours()}
    assert then == middle


def test_a_release_that_changes_a_cell_of_the_register_joins_anew(
    ledger: Ledger, register: Register, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fill(ledger, register)
    RumourStore(ledger, register).update()
    data = shutil.copytree(str(register_tables.shipped("")), tmp_path / "data")
    monkeypatch.setattr(register_tables, "files", lambda _: tmp_path)
    monkeypatch.setattr("mercato.rumours.store.shipped_digest", register_tables.shipped_digest.__wrapped__)
    assert RumourStore(ledger, register).is_current
    journalists = data / "journalists.csv"
    journalists.write_bytes(journalists.read_bytes().replace(b"the-athletic", b"the-guardian", 1))
    assert not RumourStore(ledger, register).is_current


def test_dropped_tables_come_back(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    store = RumourStore(ledger, register)
    store.update()
    before = tables(ledger)
    with ledger.deriving() as database:
        for name in ("rumour", "rumour_entry", "rumour_person", "rumour_file", "rumour_state"):
            database.execute(f"DROP TABLE {name}")
    assert store.update() == 8
    assert tables(ledger) == before


def test_a_newer_reading_takes_the_place_of_the_older(ledger: Ledger, register: Register) -> None:
    document = say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    held = book(ledger, register)
    assert [r.club_name for r in held.rumours()] == ["Arsenal"]
    newer = ReaderVersion("made", "2")
    ledger.append(document, [], reader=newer)
    assert held.rumours() == []


def test_going_back_to_a_reading_brings_its_rumours_back(ledger: Ledger, register: Register) -> None:
    document = say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    say(ledger, "2024-07-02", "Kicker", move("Ada Novello", "Arsenal"))
    store, (first,) = RumourStore(ledger, register), (one.claim for one in ledger.claims_of(document.id))
    store.update()
    before = tables(ledger)
    misread = replace(first, id="misread", to=ClubRef("Chelsea"), reader=ReaderVersion("model", "1"))
    ledger.append(document, [misread], seen_at=at("2024-07-05"))
    store.update()
    ledger.append(document, [first], seen_at=at("2024-07-07"))
    assert store.update() == 1
    assert tables(ledger) == before
    store.rebuild()
    assert tables(ledger) == before
    then, later = ({r.club_name for r in book(ledger, register, day).rumours()} for day in ("2024-07-06", "2024-07-08"))
    assert (then, later) == ({"Arsenal", "Chelsea"}, {"Arsenal"})


def test_a_changed_article_takes_the_place_of_its_older_text(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"), text="first", key="a")
    held = book(ledger, register)
    held.update()
    say(ledger, "2024-07-02", "Marca", move("Ada Novello", "Chelsea"), text="second", key="a")
    assert [r.club_name for r in held.rumours()] == ["Chelsea"]
    assert [r.club_name for r in book(ledger, register, "2024-07-01T23:59:59").rumours()] == []
    assert [r.club_name for r in book(ledger, register, "2024-07-02T12:00").rumours()] == ["Arsenal"]


def test_a_verdict_joins_two_names_and_can_be_taken_back(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Zizou Novak", "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move("Jan Novak", "Arsenal"))
    held = book(ledger, register)
    before = (len(held.rumours()), tables(ledger))
    assert before[0] == 2
    number = record(ledger, VerdictKind.SAME, held.person_key("Zizou Novak"), held.person_key("Jan Novak"), "me")
    (joined,) = held.rumours()
    assert len(joined.reports) == 2
    assert verdicts(ledger.database)[0].author == "me"
    withdraw(ledger, number, "me")
    assert (len(held.rumours()), tables(ledger)) == before


def test_a_verdict_splits_what_looks_like_one(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Edison Smithson", "Arsenal", "Leeds United"))
    say(ledger, "2024-07-02", "Bild", move("Edinson Smithson", "Arsenal", "Leeds United"))
    held = book(ledger, register)
    assert len(held.rumours()) == 1
    record(ledger, VerdictKind.APART, held.person_key("Edison Smithson"), held.person_key("Edinson Smithson"), "me")
    assert len(held.rumours()) == 2


def test_one_name_of_two_people_is_split_by_club(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Luis Ejemplo", "Arsenal", "Sevilla"))
    say(ledger, "2024-07-02", "Bild", move("Luis Ejemplo", "Arsenal", "Porto"))
    held = book(ledger, register)
    assert len(held.rumours()) == 1
    one, other = held.person_key("Luis Ejemplo @ Sevilla"), held.person_key("Luis Ejemplo @ Porto")
    record(ledger, VerdictKind.APART, one, other, "me")
    found = held.rumours(RumourFilter(person="Ejemplo"))
    assert {r.from_names for r in found} == {("Sevilla",), ("Porto",)}


def test_a_verdict_is_not_known_before_it_was_given(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Zizou Novak", "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move("Jan Novak", "Arsenal"))
    record(ledger, VerdictKind.SAME, "n:zizou novak", "n:jan novak", "me")
    assert len(book(ledger, register).rumours()) == 1
    assert len(book(ledger, register, "2024-08-01").rumours()) == 2


@pytest.fixture
def built(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The persons of whom something was joined, as it is done."""
    persons: list[str] = []

    def spy(person, *rest):  # type: ignore[no-untyped-def]
        persons.append(person)
        return build_file(person, *rest)

    monkeypatch.setattr("mercato.rumours.filing.build_file", spy)
    return persons


def test_one_new_document_touches_its_own_people_only(ledger: Ledger, register: Register, built: list[str]) -> None:
    for number, name in enumerate(("Ada Brown", "Bea Green", "Cleo White")):
        say(ledger, f"2024-07-0{number + 1}", "Marca", move(name, "Arsenal"))
    store = RumourStore(ledger, register)
    store.update()
    built.clear()
    say(ledger, "2024-07-09", "Bild", move("Bea Green", "Arsenal"))
    assert store.update() == 1
    assert built == ["n:bea green"]


def test_a_verdict_touches_the_people_it_is_about_only(ledger: Ledger, register: Register, built: list[str]) -> None:
    for number, name in enumerate(("Ada Brown", "Bea Green", "Cleo White", "Dora Brown", "Ada Black")):
        say(ledger, f"2024-07-0{number + 1}", "Marca", move(name, "Arsenal"))
    store = RumourStore(ledger, register)
    store.update()
    built.clear()
    number = record(ledger, VerdictKind.SAME, "n:ada brown", "n:cleo white", "me")
    assert (store.due(), store.update()) == (Due(), 0)
    assert set(built) == {"n:ada brown"}
    withdraw(ledger, number, "me")
    store.update()
    assert set(built) == {"n:ada brown", "n:cleo white"}


@pytest.mark.parametrize("seed", range(6))
def test_verdicts_among_documents_equal_a_rebuild(ledger: Ledger, register: Register, seed: int) -> None:
    """Verdicts of every form, given and taken back while articles come in: after each, the tables are a rebuild's."""
    rng = random.Random(seed)
    people = ("Jan Novak", "Zizou Novak", "Novak", "Edinson Cavani", "Edison Cavani", "Ada Brown", "Adda Browne")
    clubs = ("Arsenal", "Leeds United", "Porto")
    keys = [*(f"n:{name.lower()}" for name in people), "n:jan novak@Q9617", "n:novak@Q9617", "Q1", "Q2"]
    store = RumourStore(ledger, register)
    for step in range(24):
        if rng.random() < 0.5:
            ids = (None, None, "Q1", "Q2")
            claims = [
                move(rng.choice(people), *rng.sample(clubs, 2), id=rng.choice(ids)) for _ in range(rng.randint(1, 3))
            ]
            say(ledger, f"2024-0{rng.randint(6, 9)}-{step + 1:02}", rng.choice(("Marca", "Bild")), *claims)
        elif (known := verdicts(ledger.database)) and rng.random() < 0.3:
            withdraw(ledger, rng.choice(known).number, "me")
        else:
            one, other = rng.sample(keys, 2)
            record(ledger, rng.choice(list(VerdictKind)), one, other, "me")
        if rng.random() < 0.8:
            store.update()
    store.update()
    kept = tables(ledger)
    store.rebuild()
    assert tables(ledger) == kept


def test_others_read_the_rumours_there_were_while_all_are_joined_anew(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    store, meanwhile = RumourStore(ledger, register), []
    store.update()
    with Ledger.open(ledger.place, wait=0.1) as other:
        store.rebuild(lambda _: meanwhile.append(RumourStore(other, register).rumours()))
    assert meanwhile == [store.rumours()] != [[]]


def test_a_ledger_that_may_only_be_read_is_joined_in_memory(
    ledger: Ledger, register: Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    fill(ledger, register)

    def refused(self: RumourStore, step: object = None) -> int:
        raise LedgerError("no right to write")

    monkeypatch.setattr(RumourStore, "update", refused)
    assert len(book(ledger, register).rumours()) == 11
    assert not ledger.database.has_table("rumour")


def test_tables_of_another_form_are_made_again(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    store = RumourStore(ledger, register)
    store.update()
    before = tables(ledger)
    with ledger.deriving() as database:
        database.execute("DROP TABLE rumour")
        database.execute("CREATE TABLE rumour (other TEXT)")
        database.execute("UPDATE rumour_state SET value = 'older' WHERE name = 'form'")
    store.update()
    assert tables(ledger) == before


def test_who_follows_leaves_what_another_register_has_joined(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    running, newer = RumourStore(ledger, register), RumourStore(ledger, replace(register, outlets={}))
    assert running.follow()
    newer.update()
    joined = newer.state
    say(ledger, "2025-09-01", "Marca", move("Ada Novello", "Arsenal"))
    assert running.follow()
    assert running.state == joined
    assert newer.due() == Due(1)


def test_who_asks_while_another_program_writes_gets_what_is_joined(tmp_path: Path, register: Register) -> None:
    with Ledger.open(tmp_path / "one.sqlite", wait=0.05) as ledger, Ledger.open(tmp_path / "one.sqlite") as other:
        fill(ledger, register)
        asked = [RumourBook(ledger, register, load_rates(), turn=turn) for turn in (Lock(), None)]
        before = asked[0].rumours()
        say(ledger, "2025-09-01", "Marca", move("Ada Novello", "Arsenal"))
        with other.writing():
            assert [held.rumours() for held in asked] == [before, before]
        assert len(RumourBook(ledger, register, load_rates()).rumours()) == len(before) + 1


def test_a_server_waits_less_for_a_writer_than_its_ledger_does(
    tmp_path: Path, register: Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("mercato.rumours.store._FOLLOWER_WAITS", 0)
    with Ledger.open(tmp_path / "one.sqlite") as ledger, Ledger.open(tmp_path / "one.sqlite") as other:
        served = RumourBook(ledger, register, load_rates(), turn=Lock())
        say(ledger, "2025-09-01", "Marca", move("Ada Novello", "Arsenal"))
        before = served.rumours()
        say(ledger, "2025-09-02", "Marca", move("Bea Quintero", "Arsenal"))
        with other.writing(), monkeypatch.context() as patched:
            patched.setattr("mercato.ledger.lock.time.sleep", lambda _: pytest.fail("it waits"))
            assert served.rumours() == before
        assert len(served.rumours()) == len(before) + 1


def test_lists_are_narrowed_in_the_store_as_they_are_in_memory(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    say(ledger, "2025-09-01", "Marca", move("Ada Novello", "Nowhere Rovers", "Rovers of Elsewhere"))
    say(ledger, "2025-09-02", "Marca", move("Bea Novello", "Blackburn Rovers"))
    for asked in (
        RumourFilter(to="Milan"),
        RumourFilter(from_="Juventus"),
        RumourFilter(club="Q1543"),
        RumourFilter(person="perin", window="2025-summer", min_origins=2),
        RumourFilter(limit=3),
        RumourFilter(min_origins=2),
        RumourFilter(country="ita"),
        RumourFilter(club="Milan", min_origins=2, country="ITA"),
        RumourFilter(window="2025-summer", min_origins=2),
        RumourFilter(kinds=(ClaimKind.EXIT, ClaimKind.STAY)),
        RumourFilter(stages=(Stage.REJECTED,)),
        RumourFilter(club="Nowhere Rovers"),
        RumourFilter(from_="rovers of"),
        RumourFilter(club="Rovers"),
    ):
        stored = [r.id for r in book(ledger, register).rumours(asked)]
        assert stored == [r.id for r in book(ledger, register, "2030-01-01").rumours(asked)]
        assert stored


def test_what_is_due_is_told_and_counted_as_it_is_done(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    store = RumourStore(ledger, register)
    assert store.due() == Due(8)
    done: list[int] = []
    assert store.update(done.append) == 8
    assert sum(done) == 8
    assert store.due() == Due()
    say(ledger, "2025-09-01", "Marca", move("Ada Novello", "Arsenal"))
    assert store.due() == Due(1)
    assert RumourStore(ledger, replace(register, outlets={})).due() == Due(9, "the register has changed")


@pytest.mark.parametrize(("one", "author"), [("n:" + "a" * 500, "me"), ("n:a", "m\0e")], ids=["long", "nul"])
def test_a_verdict_that_a_server_could_not_hold_is_refused_everywhere(ledger: Ledger, one: str, author: str) -> None:
    with pytest.raises(Misused, match="can't be kept"):
        record(ledger, VerdictKind.SAME, one, "n:b", author)
    assert not verdicts(ledger.database)


def test_a_book_that_cannot_write_its_tables_still_sees_what_is_new(
    ledger: Ledger, register: Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(*_: object) -> int:
        raise LedgerError("may only be read")

    monkeypatch.setattr(RumourStore, "update", refuse)
    reading = book(ledger, register)
    fill(ledger, register, ("perin-1",))
    before = sum(len(rumour.reports) for rumour in reading.rumours())
    fill(ledger, register)
    assert 0 < before < sum(len(rumour.reports) for rumour in reading.rumours())


def test_no_rumour_has_more_origins_than_a_column_holds(ledger: Ledger, register: Register) -> None:
    fill(ledger, register)
    assert not book(ledger, register).rumours(RumourFilter(min_origins=2**63))

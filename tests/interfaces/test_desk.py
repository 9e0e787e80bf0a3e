"""The books of past days, while requests for other days push them out."""

import pytest

from mercato.errors import LedgerError
from tests.rumours.made import at, move

DAY = at("2025-07-02")


def ask_for_other_days(desk):
    for day in range(10, 16):
        with desk.book(at(f"2025-07-{day}")):
            pass


def test_a_day_that_is_pushed_out_just_before_its_turn_is_answered(at_home, monkeypatch):
    def overtaken(moment, state):
        book, lock = of_day(moment, state)
        if moment == DAY:
            ask_for_other_days(desk)
            assert not lock.locked(), "the request would wait for ever"
        return book, lock

    at_home.say("2025-07-01", "Marca", move("Ada Novello", "Arsenal"))
    with at_home.desk() as desk:
        of_day = desk._of_day
        monkeypatch.setattr(desk, "_of_day", overtaken)
        with desk.book(DAY) as book:
            assert len(book.rumours()) == 1


def test_a_day_that_is_pushed_out_while_it_is_read_is_closed_afterwards(at_home):
    with at_home.desk() as desk:
        with desk.book(DAY) as book:
            ask_for_other_days(desk)
            assert book.view.counts().documents == 0
        with pytest.raises(LedgerError, match="closed"):
            book.view.counts()

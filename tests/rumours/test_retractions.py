"""Which edits take a report back, and when."""

import pytest

from mercato.ledger import Ledger
from mercato.register import Register
from mercato.rumours.retractions import all_changes, comebacks
from tests.rumours.made import at, book
from tests.rumours.pages import WANTED, sees

RAIN = "It has rained on the training ground all week."


@pytest.mark.parametrize(
    ("texts", "days"),
    [
        ([WANTED, "Sorry.", "Very sorry."], [2]),
        ([WANTED, "Chelsea want Ollie Watkins."], [2]),
        ([WANTED, "Sorry.", WANTED], []),
        ([WANTED, "Sorry.", WANTED, "Sorry."], [4]),
        (["Arsenal want Ollie Wilkins.", WANTED], []),
        (["Arsenal want Watkins.", WANTED], []),
        (["Tottenham want Ollie Watkins.", "Tottenham Hotspur want Ollie Watkins."], []),
        ([WANTED, f"{WANTED} It rains."], []),
        ([WANTED, "Chelsea want Gus Watkins."], []),
        ([f"It rains.\n\n{WANTED}", "It rains."], []),
        ([f"{RAIN}\n\n{WANTED}", f"{RAIN}\n\nArsenal wa…"], []),
        ([f"{RAIN}\n\n{WANTED}", RAIN], [2]),
    ],
    ids=[
        "gone", "another club", "put back", "twice", "slip", "fuller name", "club's name", "not read", "moves on",
        "a teaser is left", "broken off", "last line gone",
    ],
)  # fmt: skip
def test_when_a_report_is_retracted(ledger: Ledger, register: Register, texts: list[str], days: list[int]) -> None:
    def retracted(since: str, moment: str | None = None) -> list[int]:
        found = all_changes(book(ledger, register, moment), at(since))
        return [one.retracted_at.day for one in found if one.retracted_at]

    for day, text in enumerate(texts, 1):
        sees(ledger, f"07-0{day}T08", text)
    assert retracted("2025-07-01") == retracted("2025-07-01", "2025-08-01") == days
    assert retracted("2025-07-05") == retracted("2025-07-01", "2025-07-02") == []


@pytest.mark.parametrize(
    ("texts", "days"),
    [
        ([WANTED, "Sorry.", WANTED], [3]),
        ([WANTED, "Sorry.", "Very sorry.", WANTED], [4]),
        ([WANTED, "Sorry.", WANTED, "Sorry."], []),
        ([WANTED, "Sorry.", WANTED, "Sorry.", WANTED], [5]),
        ([WANTED, f"{WANTED} It rains.", WANTED], []),
        ([WANTED, "Arsenal want Ollie Wilkins.", WANTED], []),
        ([f"It rains.\n\n{WANTED}", "It rains.", f"It rains.\n\n{WANTED}"], []),
        (["Sorry.", WANTED, "Sorry."], []),
    ],
    ids=["put back", "later", "gone again", "twice", "never gone", "slip", "a teaser in between", "only gone"],
)
def test_when_a_report_is_back(ledger: Ledger, register: Register, texts: list[str], days: list[int]) -> None:
    def back(since: str, moment: str | None = None) -> list[int]:
        return [one.at.day for one in all_changes(book(ledger, register, moment), at(since)) if one.back_at]

    for day, text in enumerate(texts, 1):
        sees(ledger, f"07-0{day}T08", text)
    assert back("2025-07-01") == back("2025-07-03", "2025-08-01") == days
    assert back("2025-07-06") == back("2025-07-01", "2025-07-03") == []


def test_a_report_that_is_back_in_a_new_text_is_listed_once(ledger: Ledger, register: Register) -> None:
    for day, text in enumerate((WANTED, "Sorry.", f"{RAIN}\n\n{WANTED}"), 1):
        sees(ledger, f"07-0{day}T08", text)
    assert [one.at.day for one in all_changes(book(ledger, register), at("2025-07-02"))] == [3]


def test_articles_whose_edits_only_touch_the_words_are_not_asked_one_by_one(
    ledger: Ledger, register: Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    for page in range(8):
        for day in (1, 2, 3):
            sees(ledger, f"07-0{day}T08", WANTED, f"It has rained for {day} days.", page=f"as.com/{page}")
    opened, execute, asked = book(ledger, register), ledger.database.execute, []
    monkeypatch.setattr(ledger.database, "execute", lambda *given: asked.append(given) or execute(*given))
    assert list(comebacks(opened, at("2025-07-01"))) == []
    assert len(asked) < 8

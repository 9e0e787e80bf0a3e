"""A text four times as long is four times the work. Where it can be, it is counted in lines run, not by the clock."""

import sys
import time
from collections.abc import Callable
from itertools import product
from types import FrameType, ModuleType
from typing import Any

import pytest

from mercato.extraction import assembly, returns
from mercato.extraction.conditions import binding
from mercato.extraction.coreference import resolver, roll
from mercato.extraction.mentions.beings import Being
from mercato.extraction.reader import RuleReader
from tests.extraction.reading import document, reader

NAMES = ["".join(letters).title() for letters in product("bdklmnrst", "aeiou", "klmnr", ["vo", "zan"])]


def lines_run(module: ModuleType, work: Callable[[], object]) -> int:
    count = 0

    def trace(frame: FrameType, event: str, _: object) -> Any:
        nonlocal count
        count += event == "line"
        return trace if frame.f_code.co_filename == module.__file__ else None

    before = sys.gettrace()
    sys.settrace(trace)
    try:
        work()
    finally:
        sys.settrace(before)
    return count


@pytest.mark.parametrize(
    ("module", "sentence"),
    [
        (binding, "{} will join Arsenal if he passes a medical."),
        (returns, "Arsenal want {}."),
        (resolver, "Arsenal want {}."),
    ],
    ids=["conditions", "returns", "people"],
)
def test_a_sentence_costs_no_more_for_those_before_it(module: ModuleType, sentence: str) -> None:
    rules = RuleReader(reader().register, judge=False)

    def work(people: int) -> int:
        text = " ".join(sentence.format(f"{NAMES[at // 3]} {NAMES[at]}ski") for at in range(people))
        return lines_run(module, lambda: rules.read(document(text)))

    assert work(400) < 4.5 * work(100)


@pytest.mark.parametrize(
    "sentence",
    [
        "{0} will leave Leeds. Arsenal want {0}.",
        "{0} has a contract with Leeds until 2030.",
        "Leeds have sacked their coach {0}.",
    ],
    ids=["exits and moves", "contracts", "coaches"],
)
def test_a_claim_is_not_held_against_those_on_other_people(sentence: str) -> None:
    rules = RuleReader(reader().register, judge=False)

    def work(people: int) -> int:
        text = " ".join(sentence.format(f"{NAMES[at // 3]} {NAMES[at]}ski") for at in range(people))
        return lines_run(assembly, lambda: rules.read(document(text)))

    assert work(400) < 4.5 * work(100)


@pytest.mark.parametrize("module", [resolver, roll], ids=["resolver", "roll"])
@pytest.mark.parametrize(
    "sentence",
    [
        "Arsenal want Marco {0}ski. Marco is keen.",
        "Arsenal want {0} Silva.",
        "Arsenal want {0} {0}ski. The midfielder is keen.",
        "Arsenal want {0} {0}ski. The coach is keen, and so are the Spanish club.",
    ],
    ids=["one given name", "one surname", "descriptions", "descriptions of nobody"],
)
def test_a_mention_costs_no_more_for_the_people_before_it(
    module: ModuleType, sentence: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(resolver, "REACH", 10)  # so that short texts outgrow it
    rules = RuleReader(reader().register, judge=False)

    def work(people: int) -> int:
        text = " ".join(map(sentence.format, NAMES[:people]))
        return lines_run(module, lambda: rules.read(document(text)))

    assert work(400) < 4.5 * work(100)


def test_a_name_and_the_headlines_player_are_known_behind_any_number_of_others() -> None:
    others = " ".join(f"Arsenal want Marco {name}ski." for name in NAMES[: resolver.REACH + 50])
    text = (
        "Leeds want Tom Harkin\n\nLeeds want Tom Harkin and Ben Oddie.\n\n"
        f"{others}\n\nEverton have bid for the player.\n\nFulham have bid for Oddie."
    )
    claims = RuleReader(reader().register, judge=False).read(document(text))
    wanted = {claim.to.name: claim.person.name for claim in claims if claim.to}
    assert (wanted["Everton"], wanted["Fulham"]) == ("Tom Harkin", "Ben Oddie")


def test_one_more_person_is_remembered_at_once_among_thousands() -> None:
    def seconds(people: int) -> float:
        remembering = resolver.Resolver(reader().register, None)
        begun = time.process_time()
        for at in range(people):
            remembering._recall(Being(str(at)))
        return time.process_time() - begun

    assert seconds(30_000) < 30 * seconds(3_000) + 1  # the second added is for a machine's hiccups

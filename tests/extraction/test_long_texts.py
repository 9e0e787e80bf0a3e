"""A text four times as long is four times the work. Where it can be, it is counted in lines run, not by the clock."""

import sys
import time
from collections.abc import Callable
from itertools import product
from types import FrameType, ModuleType
from typing import Any

import pytest

from mercato.extraction import returns
from mercato.extraction.conditions import binding
from mercato.extraction.coreference import resolver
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


def test_one_more_person_is_remembered_at_once_among_thousands() -> None:
    def seconds(people: int) -> float:
        remembering = resolver.Resolver(reader().register, None)
        begun = time.process_time()
        for at in range(people):
            remembering._recall(Being(str(at)))
        return time.process_time() - begun

    assert seconds(30_000) < 30 * seconds(3_000) + 1  # the second added is for a machine's hiccups

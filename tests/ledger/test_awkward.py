"""Values at which one of the two databases would stop: both take them, or both refuse them by name."""

import math
import random
from datetime import date

import pytest

from mercato.errors import DocumentSkipped, Misused
from mercato.ledger import Ledger
from mercato.model import Money
from tests.ledger.made import claim, document

NOISE = random.Random(1).randbytes(4_000).hex()  # what can't be compressed to fit an index


@pytest.mark.parametrize(
    ("key", "outlet", "person"),
    [(NOISE, "a", "b"), ("a", NOISE, "b"), ("a", "b", NOISE)],
    ids=["key", "outlet", "person"],
)
def test_what_is_too_long_for_an_index_costs_one_document(ledger: Ledger, key: str, outlet: str, person: str) -> None:
    long = document(key=key, outlet=outlet)
    with pytest.raises(DocumentSkipped, match="too long"):
        ledger.append(long, [claim(long, person)])
    longest = document(key=key[:2_000], outlet=outlet[:500])
    assert ledger.append(longest, [claim(longest, person[:500])]).document_new


@pytest.mark.parametrize("amount", [math.inf, math.nan])
def test_a_claim_that_could_not_be_read_back_costs_one_document(ledger: Ledger, amount: float) -> None:
    with pytest.raises(DocumentSkipped, match=r"could not be read back.*fee\.low"):
        ledger.append(document(), [claim(document(), fee=Money(amount, amount, "EUR"))])
    assert ledger.append(document(), [claim(document())]).document_new
    assert len(ledger.claims()) == 1


def test_a_skip_is_noted_though_its_name_holds_nul(ledger: Ledger) -> None:
    ledger.record_skip(DocumentSkipped("a\0b", "holds no text", "Give one."))
    assert [skip.input_name for skip in ledger.skips()] == ["a\\0b"]


def test_a_name_from_a_terminal_that_is_not_utf_8(ledger: Ledger) -> None:
    with pytest.raises(Misused, match="not UTF-8"):
        ledger.claims(person="M\udcfcller")


def test_since_the_first_day_there_is(ledger: Ledger) -> None:
    ledger.append(document(), [claim(document())])
    assert len(ledger.claims(since=date.min, person="perin")) == 1

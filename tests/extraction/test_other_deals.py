"""A move has neither the form nor the fee of another deal. Cases and look-alikes: `other_deals.csv`."""

import csv
from pathlib import Path

import pytest

from mercato.model import Claim, ClaimKind
from tests.extraction.reading import candidates, steps

with (Path(__file__).parent / "other_deals.csv").open(encoding="utf-8") as file:
    CASES = list(csv.DictReader(file))


def in_short(claim: Claim) -> str:
    """Surname, form, and the fee in millions."""
    words = (claim.person.name.split()[-1], claim.deal, claim.fee and f"{claim.fee.low / 1e6:g}")
    return " ".join(str(word) for word in words if word)


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['language']}-{case['entry']}")
def test_a_move_has_its_own_form_and_fee(case: dict[str, str]) -> None:
    claims = steps(case["text"], "2025-07-10", case["language"])
    assert "; ".join(in_short(one) for one in claims if one.kind is not ClaimKind.CONTRACT) == case["forms"]
    if case["entry"]:  # a look-alike may have no wording at all
        assert case["entry"] in {wording.name for wording in candidates(case["text"], case["language"]).wordings}

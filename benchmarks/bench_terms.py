"""Are the further terms of a deal read: length and end of the contract, wage, add-ons, purchase price, sell-on?

    python benchmarks/bench_terms.py [--errors]

The labels are in tests/extraction/terms.csv, on real reports retold in which some deal has come as far as talks. Rules
are made on its part "dev"; the errors of the part "aside" are never shown. Claims that the reader doesn't find are not
counted. Add-ons are right as a sum of their own, or as what the fee has above its lower end.
"""

from __future__ import annotations

import math
from collections import Counter, defaultdict

from labelled import PARTS, labelled, print_shares, wants_errors

from mercato.model import PURCHASES, Claim, MoneyKind


def told(claim: Claim) -> dict[str, float | None]:
    """The value that a claim has for each term."""
    terms = claim.terms
    sums = [amount for amount in (claim.fee, *terms.amounts) if amount]
    return {
        "length": terms.length_years,
        "ends": int(terms.contract_until[:4]) if terms.contract_until else None,
        "wage": terms.wage.low if terms.wage else None,
        "add_ons": next((amount.low for amount in sums if amount.kind is MoneyKind.ADD_ONS), None),
        "purchase": next((amount.low for amount in sums if amount.kind in PURCHASES), None),
        "sell_on": terms.sell_on_percent,
    }


def judged(label: dict[str, str], claim: Claim) -> dict[str, tuple[bool, bool, bool]]:
    """For each term: whether it is labelled, whether it is told, and whether it is right."""
    found = {}
    for term, value in told(claim).items():
        wanted = float(label[term]) if label[term] else None
        if term == "add_ons" and value is None and claim.fee and wanted == claim.fee.high - claim.fee.low:
            value = wanted
        right = wanted is not None and value is not None and math.isclose(wanted, value, rel_tol=1e-4)
        found[term] = wanted is not None, value is not None, right
    return found


def main() -> None:
    """Print precision and recall by part and term."""
    errors = wants_errors(__doc__)
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for part in PARTS:
        for label, _, claim in labelled("terms.csv", part):
            for term, (wanted, is_told, right) in judged(label, claim).items():
                for row in (term, "all"):
                    counts[part, row].update(labelled=wanted, told=is_told, right=right)
                if errors and part == "dev" and (wanted or is_told) and not right:
                    print(label["text"], label["person"], term, label[term], f"got {told(claim)[term]}", sep=" | ")
    print_shares("term", dict(sorted(counts.items(), key=lambda row: (row[0][0] != "dev", row[0][1] == "all"))))


if __name__ == "__main__":
    main()

"""Is a return from loan told from other moves? On made-up articles of January, in six languages.

    python benchmarks/bench_returns.py [--errors]

They are in tests/extraction/returns.csv: returns, loans to a further club, and other moves whose texts speak of a loan
or a former club. Rules are made on the part "dev"; the errors of the part "aside" are never shown.
"""

from __future__ import annotations

from collections import Counter, defaultdict

from labelled import REGISTER, made_up, print_shares, wants_errors

from mercato.extraction import RuleReader


def main() -> None:
    """Print precision and recall of the mark; a return whose move is not read at all is missed."""
    errors = wants_errors(__doc__)
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for label, _, claim in made_up("returns.csv", RuleReader(REGISTER)):
        is_one, is_told = label["move"] == "return", bool(claim and claim.loan_return)
        counts[label["part"], "return"].update(labelled=int(is_one), told=int(is_told), right=int(is_one and is_told))
        if errors and label["part"] == "dev" and is_one != is_told:
            print(*label.values(), sep=" | ")
    print_shares("move", counts)


if __name__ == "__main__":
    main()

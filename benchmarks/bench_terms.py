"""Are the further terms of a deal read: length and end of the contract, wage, add-ons, purchase price, sell-on?

    python benchmarks/bench_terms.py [FOLDER ...]

The labels are in `terms.csv` of each folder, by default of those that nothing has learned from. Claims that the reader
doesn't find are not counted. Add-ons are right as a sum of their own, or as what the fee has above its lower end.
"""

import argparse
from collections import Counter, defaultdict
from pathlib import Path

from labelled import REGISTER, ROOT, print_shares

from mercato.engines.batches import Reader
from mercato.evaluation.term_labels import ON_PAY, LabelledText, Values, is_right, labelled_texts
from mercato.extraction import RuleReader
from mercato.model import PURCHASES, Claim, MoneyKind

FOLDERS = [ROOT / "retold" / "held_out", ROOT / "corpus" / "held_out"]


def told(claim: Claim, wanted: Values) -> dict[str, float | None]:
    """The value that a claim has for each term."""
    terms, fee = claim.terms, claim.fee
    sums = [amount for amount in (fee, *terms.amounts) if amount]
    in_fee = fee.high - fee.low if fee and fee.high - fee.low == wanted.get("add_ons") else None
    return {
        "length": terms.length_years,
        "ends": int(terms.contract_until[:4]) if terms.contract_until else None,
        "wage": terms.wage.low if terms.wage else None,
        "add_ons": next((amount.low for amount in sums if amount.kind is MoneyKind.ADD_ONS), in_fee),
        "purchase": next((amount.low for amount in sums if amount.kind in PURCHASES), None),
        "sell_on": terms.sell_on_percent,
    }


def counted(text: LabelledText, reader: Reader) -> dict[str, Counter[str]]:
    """How often each term is "labelled", "told" and "right" in a text."""
    claims = reader.read(text.document)
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for at, wanted in text.wanted(claims).items():
        for term, value in told(claims[at], wanted).items():
            right = is_right(value, wanted.get(term))
            counts[term].update(labelled=term in wanted, told=value is not None, right=right)
    return counts


def main() -> None:
    """Print precision and recall by folder and term."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folders", nargs="*", type=Path, default=FOLDERS, metavar="FOLDER")
    reader = RuleReader(REGISTER)
    counts: dict[str, dict[str, Counter[str]]] = defaultdict(lambda: defaultdict(Counter))
    for folder in parser.parse_args().folders:
        for text in (text for text in labelled_texts(folder) if text.terms):
            own = counts["/".join(folder.parts[-2:]) + (f"/{ON_PAY}" if text.sort == ON_PAY else "")]
            for term, count in counted(text, reader).items():
                own[term].update(count)
    whole = {part: own | {"all": sum(own.values(), Counter())} for part, own in counts.items()}
    print_shares("term", {(part, term): count for part, own in whole.items() for term, count in own.items()})


if __name__ == "__main__":
    main()

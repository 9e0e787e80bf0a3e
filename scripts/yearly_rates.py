"""Writes the shipped table of yearly exchange rates anew: the means of the central bank's daily ones.

    python scripts/yearly_rates.py eurofxref-hist.zip

It has the currencies that a language can name and the bank still quotes.
"""

import argparse
import csv
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from statistics import fmean

from mercato.extraction.grammar.language import languages, load_table
from mercato.rumours.rates import YEARLY, Rates, parse_daily

FIRST_YEAR = 2015
LEAST_DAYS = 200  # of a year's 255; a few weeks are no average


def rows(rates: Rates) -> Iterator[dict[str, str]]:
    """For each year its rates, to four digits."""
    named = {code for language in languages() for code in load_table(language, "figures")["currencies"]}
    currencies = sorted(named & rates.daily[rates.days[-1]].keys())
    years = defaultdict(list)
    for day in rates.days:
        years[day.year].append(rates.daily[day])
    for year, days in years.items():
        if year >= FIRST_YEAR and len(days) >= LEAST_DAYS:
            means = {code: fmean(day[code] for day in days if code in day) for code in currencies}
            yield {"year": str(year)} | {code: f"{mean:.4g}" for code, mean in means.items()}


def main() -> None:
    """Write the table, and print how far the bank's file reaches."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("file", type=Path)
    path = parser.parse_args().file
    rates = parse_daily(path.read_bytes(), str(path))
    table = list(rows(rates))
    with YEARLY.open("w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, table[0], lineterminator="\n")
        writer.writeheader()
        writer.writerows(table)
    print(f"{YEARLY.name} written, from rates until {rates.days[-1]}")


if __name__ == "__main__":
    main()

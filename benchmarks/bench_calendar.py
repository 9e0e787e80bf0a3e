"""How far off is the last day of an assumed window? Each known one is left out in turn.

    python benchmarks/bench_calendar.py

"As most others" is what a country gets of which no window is known.
"""

from statistics import mean

from mercato.register import load_shipped
from mercato.register.seasons import Calendar, order


def main() -> None:
    """Print the errors of both rules, by all other windows and by the earlier ones alone."""
    windows = load_shipped().windows
    errors: dict[str, list[int]] = {}
    for left_out in windows:
        others = [one for one in windows if one is not left_out]
        earlier = [one for one in others if order(one.name) < order(left_out.name)]
        for known, calendar in (("all others", Calendar(others)), ("earlier ones", Calendar(earlier))):
            for rule, country in (("as most others", ""), ("own habit", left_out.country)):
                off = calendar.window(left_out.name, country).closes - left_out.closes
                errors.setdefault(f"{known} | {rule}", []).append(off.days)
    print(f"| known, of {len(windows)} | rule | mean days off | exact | over a week early | over a week late |")
    print("|---" * 6 + "|")
    for name, days in errors.items():
        early, late = sum(day < -7 for day in days), sum(day > 7 for day in days)
        print(f"| {name} | {mean(map(abs, days)):.1f} | {days.count(0)} | {early} | {late} |")


if __name__ == "__main__":
    main()

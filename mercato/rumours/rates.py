"""Exchange rates against the euro: daily ones that the user loads, else the shipped averages of each year."""

import io
import re
import zipfile
from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from functools import cache
from math import isclose
from pathlib import Path
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.model import Money
from mercato.model.cells import column_name
from mercato.model.rumours import FusedFee, SaidFee
from mercato.register.delimited import Delimited, Fault

YEARLY = Path(__file__).parent / "data" / "yearly_rates.csv"
_CONVERTED = 0.04  # what rounding and the rates within a year make of a sum
LONGEST_GAP = timedelta(days=7)
"""The central bank sets no rates at weekends and on holidays; the last rate before holds that long."""
_CURRENT_DAYS = 30
_MOST_BYTES = 64_000_000
_WILDEST = 1e8  # no money is worth so many times another; beyond it a converted fee may be no number
_UNDECODED = re.compile(r"[\x00-\x08\x0e-\x1f\ufffd]")
_MAYBE_THOUSANDS = re.compile(r"[1-9][0-9]{0,2}([.,])[0-9]{3}")
_FARTHEST = 5  # times a year's average: a misread decimal mark makes ten times of a rate, or more

type _Row = tuple[str, str, dict[str, str]]  # where it stands, its first cell, and the others by their column


class Euros(NamedTuple):
    """An amount in euros; `about` where a year's average was used, `year` which one."""

    amount: float
    about: bool
    year: int | None = None


@dataclass(frozen=True)
class Rates:
    """Units of a currency for one euro, by day and by year."""

    yearly: Mapping[int, Mapping[str, float]]
    days: Sequence[date] = ()
    daily: Mapping[date, Mapping[str, float]] = field(default_factory=dict)

    def to_euros(self, amount: float, currency: str, day: date) -> Euros | None:
        """The amount in euros at the rate of a day, None where no rate for the currency is known.

        A day beyond the yearly table takes the nearest year's average.
        """
        if currency == "EUR":
            return Euros(amount, False)
        place = bisect_right(self.days, day) - 1
        while place >= 0 and day - self.days[place] <= LONGEST_GAP:
            if rate := self.daily[self.days[place]].get(currency):
                return Euros(amount / rate, False)
            place -= 1  # a day from a further file may have other currencies alone
        years = [year for year, rates in self.yearly.items() if currency in rates]
        if not years:
            return None
        year = min(years, key=lambda y: (abs(y - day.year), -y))
        return Euros(amount / self.yearly[year][currency], True, year)


@cache
def yearly_rates() -> Rates:
    """The shipped averages alone."""
    rows = _rows(YEARLY.read_bytes(), YEARLY.name)
    return Rates({int(year): _rates(row, where) for where, year, row in rows})


def load_rates(daily: Path | None = None) -> Rates:
    """The shipped averages, and the daily rates of a file where it is there."""
    if daily is None or not daily.is_file():
        return yearly_rates()
    try:
        return parse_daily(daily.read_bytes(), str(daily), yearly_rates().yearly)
    except OSError as error:
        raise DataFileError(f"{daily}: can't be read ({error.strerror}). Run `mercato rates update` again.") from None
    except DataFileError as error:
        raise DataFileError(f"{error} `mercato rates update` makes this file anew; it may also be deleted.") from None


def parse_daily(data: bytes, name: str, yearly: Mapping[int, Mapping[str, float]] | None = None) -> Rates:
    """Daily rates in the form of the European Central Bank's history: a Date column, one more for each currency.

    `data` may be the CSV or a ZIP archive with it. "N/A" and empty cells are no rate. The bank's file of one
    day has "05 June 2025" for 2025-06-05. A spreadsheet may have saved it again. Raises DataFileError.
    """
    daily = {_day(said, where): _rates(row, where) for where, said, row in _rows(_unpacked(data, name), name)}
    if not daily:
        raise DataFileError(f"{name}: no rates in it. The bank's file is eurofxref-hist.csv, or the .zip with it.")
    return Rates(yearly or {}, sorted(daily), daily)


def refuse_misread(rates: Rates, name: str) -> None:
    """Raise DataFileError for a rate far from its year's average.

    A spreadsheet that takes the point for a mark of thousands makes 11.411 of 1.1411, and saves that.
    """
    for day, of_day in rates.daily.items():
        averages = yearly_rates().yearly.get(day.year) or yearly_rates().yearly.get(day.year - 1, {})
        for currency, rate in of_day.items():
            if not 1 / _FARTHEST < rate / averages.get(currency, rate) < _FARTHEST:
                raise DataFileError(
                    f"{name}: {rate:g} {currency} for one euro on {day} can't be; about {averages[currency]:g} would. "
                    "A spreadsheet may have misread the decimal point. Give the bank's file as it came."
                )


def current_fees(fees: Sequence[SaidFee]) -> list[SaidFee]:
    """Each origin's last word, unless it is overtaken or a month older than the latest: bids rise."""
    fees = [fee for fee in fees if not fee.overtaken]
    latest = max((fee.day for fee in fees), default=date.min)
    last = {fee.origin: fee for fee in sorted(fees, key=lambda fee: fee.day)}
    return [fee for fee in last.values() if (latest - fee.day).days <= _CURRENT_DAYS]


def fuse(fees: Sequence[SaidFee], rates: Rates) -> FusedFee | None:
    """One fee of the `current_fees`, in euros: their range, and their `middle_one`."""
    units = {fee: unit for fee in current_fees(fees) if (unit := rates.to_euros(1, fee.currency, fee.day))}
    if not units:
        return None
    ends = {fee: (fee.low * unit.amount, fee.high * unit.amount) for fee, unit in units.items()}
    lowest, highest = min(low for low, _ in ends.values()), max(high for _, high in ends.values())
    about = any(unit.about for unit in units.values())
    middle = middle_one(ends)
    return FusedFee(lowest, sum(ends[middle]) / 2, highest, len(ends), about, middle)


def middle_one(ends: Mapping[SaidFee, tuple[float, float]]) -> SaidFee:
    """The median of some fees by their `ends` in one currency; of two the later, as their mean is nobody's word."""
    ordered = sorted(ends, key=lambda fee: sum(ends[fee]))
    return max(ordered[(len(ordered) - 1) // 2], ordered[len(ordered) // 2], key=lambda fee: fee.day)


def is_conversion(one: Money, other: Money, day: date) -> bool:
    """Whether two sums are one and the same in two currencies, by the shipped average of the year."""
    if one.currency == other.currency or one.kind is not other.kind:
        return False
    first, second = (yearly_rates().to_euros(sum_.high, sum_.currency, day) for sum_ in (one, other))
    return first is not None and second is not None and isclose(first.amount, second.amount, rel_tol=_CONVERTED)


def _unpacked(data: bytes, name: str) -> bytes:
    if data[:2] == b"PK":
        try:
            with zipfile.ZipFile(io.BytesIO(data)) as archive:
                inner = next((i for i in archive.infolist() if i.filename.lower().endswith(".csv")), None)
                if inner is None or inner.file_size > _MOST_BYTES:
                    raise DataFileError(f"{name}: the archive holds no CSV file of rates.")
                data = archive.read(inner)
        except (zipfile.BadZipFile, NotImplementedError, RuntimeError) as error:
            raise DataFileError(f"{name}: the archive is broken ({error}). Fetch it again.") from None
    return data


def _is_header(names: list[str]) -> bool:
    return bool(names) and column_name(names[0]) in ("date", "year")


def _rows(content: bytes, name: str) -> Iterable[_Row]:
    file = Delimited(content, _is_header, ragged=True)
    delimiter, columns = file.header.delimiter, file.header.names
    if not _is_header(columns):
        wrong = "the first column is not Date" if _UNDECODED.search("".join(columns)) is None else "is not text"
        raise DataFileError(f"{name}: {wrong}. Give the bank's eurofxref-hist.csv.")
    currencies, rows = [column.strip() for column in columns[1:]], []
    for line, cells in file:
        where = f"{name}, line {line}"
        if isinstance(cells, Fault):
            raise DataFileError(f"{where}: {cells.reason}. Give the bank's eurofxref-hist.csv.")
        if any(cells[len(columns) :]):
            raise DataFileError(f"{where}: more cells than columns. Write a rate with a point: 1.25.")
        rows.append((where, file.day(cells[0]), dict(zip(currencies, cells[1:], strict=False))))
    return rows if delimiter == "," and b'"' not in content else _with_points(rows, delimiter)


def _with_points(rows: Sequence[_Row], delimiter: str) -> Iterable[_Row]:
    """The rows with decimal points. 1,14 shows which mark a file has, 1,141 does not; the bank's form has a point."""
    plain = "".join(cell for *_, row in rows for cell in row.values() if not _MAYBE_THOUSANDS.fullmatch(cell))
    marks = {mark for mark in ".," if mark in plain} or ({"."} if delimiter == "," else set())
    for where, day, row in rows:
        for currency, cell in row.items():
            if (unsure := _MAYBE_THOUSANDS.fullmatch(cell)) and marks != {unsure[1]}:
                raise DataFileError(
                    f"{where}: {cell!r} for {currency} may have decimals or thousands. "
                    "Write all rates with four decimals, and with no mark of thousands."
                )
        yield where, day, {code: cell if "." in cell else cell.replace(",", ".") for code, cell in row.items()}


def _day(said: str, where: str) -> date:
    if not said:
        raise DataFileError(f"{where}: no date. The first column must be Date, as the bank's file has it.")
    try:
        return datetime.strptime(said, "%d %B %Y").date() if " " in said else date.fromisoformat(said)
    except ValueError:
        raise DataFileError(f"{where}: {said!r} is no date, or may be several. Write it as YYYY-MM-DD.") from None


def _rates(row: Mapping[str, str], where: str) -> dict[str, float]:
    found = {}
    for currency, text in row.items():
        if not currency or not text:
            continue
        try:
            found[currency] = float(text)
        except ValueError:
            raise DataFileError(f"{where}: {text!r} is no rate for {currency}.") from None
        if not 1 / _WILDEST < found[currency] < _WILDEST:
            raise DataFileError(f"{where}: the rate for {currency} is {text}; give what one euro buys, above zero.")
    return found

"""Reading the CSV files that are imported: lines, columns and words of others become our rows and records."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Protocol

from mercato.errors import DataFileError
from mercato.model import years
from mercato.model.cells import column_name
from mercato.model.folding import NAME_SUFFIXES, fold
from mercato.register import tables
from mercato.register.checks import valid_day, window_faults
from mercato.register.delimited import Delimited, Fault, refuse_workbook
from mercato.register.index import fold_name
from mercato.register.matching import name_key
from mercato.register.records import WOMENS_SIDE, Club, Person, Window, WindowKind
from mercato.register.register import Register

# Columns that we know but have no use for: one says where a row comes from, and spreadsheets add nameless ones.
_IDLE = frozenset({"sources", ""})
_ALIASES = {"date_of_birth": "born", "aliases": "names", "nation": "nationality"}
_PEOPLE_COLUMNS = frozenset(
    {
        "id", "name", "full_name", "born", "birth_year", "nationality", "position", "role", "gender", "club",
        "club_id", "club_as_of", "other_names", "other_ids", "nicknames", "born_place", "born_country", "spells",
        "contract", "tm_id",
    }
)  # fmt: skip
_CLUB_COLUMNS = frozenset(
    {
        "id", "name", "country", "names", "gender", "league", "tm_id", "official", "city", "ground", "training_ground",
        "nicknames", "codes",
    }
)  # fmt: skip
_OF_NO_CLUB = frozenset({"born", "birth_year", "club"})  # a list of players may well have country and league
_OF_NO_PERSON = frozenset({"city", "ground", "training_ground", "official", "codes"})
_DAY_COLUMNS = frozenset({"born", "club_as_of", "contract", "opens", "closes"})
_WINDOW_COLUMNS = frozenset({"country", "season", "kind", "opens", "closes"})
_IN_NO_NAME = re.compile(r":|^[0-9 ]+$")
_SEASON = re.compile(r"^(\d{4})[/–-](?:\d\d)?(\d\d)$")
_LAST_WINTER_MONTH = 6  # North America's first window of 2021 closed in June


class Rows[R: (Person, Club)](Protocol):
    """Makes records of the rows of one kind of list, and counts the words that it does not know."""

    unknown_values: Counter[str]

    def record(self, line: int, row: tables.Row) -> R | Fault:
        """The record of a row, or what is wrong with the row."""


def kind_of(path: Path, content: bytes) -> str:
    """Whether a file lists people, clubs or windows, told by the columns that only one of them has.

    Raises DataFileError where that can't be told.
    """
    refuse_workbook(path, content)
    found = Delimited(content, _is_header).header
    header = set(map(_column, found.names)) - {""}
    if header >= _WINDOW_COLUMNS:
        return "windows"
    people, clubs = header & (_PEOPLE_COLUMNS - _CLUB_COLUMNS), header & (_CLUB_COLUMNS - _PEOPLE_COLUMNS)
    if "name" in header and header & _OF_NO_CLUB and not header & _OF_NO_PERSON:
        return "people"
    if "name" not in header or len(people) == len(clubs):
        raise DataFileError(
            f"{path}: line {found.line} does not tell whether these are people or clubs. It has "
            f"{', '.join(sorted(header)[:12]) or 'no columns'}; it must have `name`, and for people such as "
            "date_of_birth, nationality, position, for clubs such as country, league, aliases. "
            "A list of windows has country, season, kind, opens, closes."
        )
    return "people" if len(people) > len(clubs) else "clubs"


def _is_header(names: list[str]) -> bool:
    columns = set(map(_column, names))
    return "name" in columns or columns >= _WINDOW_COLUMNS


def _column(name: str) -> str:
    plain = column_name(name)
    return _ALIASES.get(plain, plain)


class Sheet:
    """The rows of a CSV file by column."""

    def __init__(self, path: Path, content: bytes, columns: frozenset[str]) -> None:
        self.path = path
        self._file = Delimited(content, _is_header)
        self.encoding = self._file.encoding
        self._header = [_column(name) for name in self._file.header.names]
        self.unknown_columns = tuple(sorted({name for name in self._header if name not in columns | _IDLE}))
        if "name" in columns and "name" not in self._header:
            raise DataFileError(f"{path}: the header has no column `name`; it has {', '.join(self._header[:12])}.")
        if twice := sorted(name for name in columns if self._header.count(name) > 1):
            raise DataFileError(f"{path}: the header has two columns for `{twice[0]}`. Rename or remove one.")

    def __iter__(self) -> Iterator[tuple[int, tables.Row | Fault]]:
        for line, cells in self._file:
            yield line, cells if isinstance(cells, Fault) else self._row(cells)

    def _row(self, cells: list[str]) -> tables.Row:
        row = dict(zip(self._header, cells, strict=True))
        return row | {column: self._file.day(row[column]) for column in _DAY_COLUMNS if column in row}


class _Words:
    """Other people's words for positions, nations, leagues, roles and genders, as ours."""

    def __init__(self, shipped: Register) -> None:
        self.unknown: Counter[str] = Counter()
        self._table: dict[str, dict[str, str]] = {"position": {}, "country": {}, "league": {}, "role": {}, "gender": {}}
        for country in shipped.countries.values():
            self._add("country", country.code, country.code)
            for name in (country.name, *(other.text for other in country.names)):
                self._add("country", name, country.code)
        for competition in shipped.competitions.values():
            for code in (competition.id, *competition.tm_code.split("|")):
                self._add("league", code, competition.id)
        for column, theirs, ours in tables.read(
            tables.shipped("import_words.csv"), lambda row: (row["column"], row["theirs"], row["ours"])
        ):
            self._add(column, theirs, ours)

    def _add(self, table: str, theirs: str, ours: str) -> None:
        if theirs:
            self._table[table].setdefault(theirs if table == "league" else fold_name(theirs).decode(), ours)

    def ours(self, table: str, cell: str, column: str = "") -> str:
        """Our word, empty where there is none; an unknown one is counted."""
        if not cell:
            return ""
        known = self._table[table]
        # Leagues are codes, told apart by case and sign; the rest is words.
        word = known.get(cell)
        if word is None and table != "league":
            word = known[cell] = known.get(fold_name(cell).decode())  # type: ignore[assignment]
        if word is None:
            self.unknown[f"{column or table} {cell!r}"] += 1
        return word or ""


class WindowRows:
    """Rows of a list of transfer windows."""

    columns = _WINDOW_COLUMNS

    def __init__(self, shipped: Register) -> None:
        self._shipped = shipped
        self._words = _Words(shipped)

    def record(self, line: int, row: tables.Row) -> Window | Fault:
        """The window of a row, or what is wrong with the row."""
        country = self._words.ours("country", row["country"])
        if not country:
            return Fault(line, f"{row['country']!r} is no country; give its name or FIFA's code")
        for column in ("opens", "closes") if row["opens"] else ("closes",):
            if not (valid_day(row[column]) and row[column].count("-") == 2):
                return Fault(line, f"{column} {row[column]!r} is no day; write it as YYYY-MM-DD")
        season = _SEASON.sub(r"\1/\2", row["season"])
        try:
            window = tables.window_from({**row, "country": country, "season": season, "kind": row["kind"].lower()})
        except (tables.RowError, ValueError) as fault:
            return Fault(line, str(fault))
        wrong = next(window_faults(window, self._shipped), "") or self._misnamed(window)
        return Fault(line, wrong) if wrong else replace(window, shipped=False)

    def _misnamed(self, window: Window) -> str:
        """A bare year as England's season would make its contracts end in December."""
        is_winter, year = window.kind is WindowKind.WINTER, window.closes.year
        if is_winter is not (window.closes.month <= _LAST_WINTER_MONTH):
            return f"closes {window.closes}, which no {window.kind} window does; kinds go by the northern calendar"
        seasons = [f"{year - is_winter}/{(year - is_winter + 1) % 100:02}"]
        is_new = all(known.country != window.country for known in self._shipped.windows)
        if is_new or window.country in self._shipped.calendar.by_calendar_year:
            seasons.append(str(year))
        return "" if window.season in seasons else f"closes {window.closes}, so its season is {' or '.join(seasons)}"


class PeopleRows:
    """Rows of a list of people."""

    columns = _PEOPLE_COLUMNS

    def __init__(
        self, shipped: Register, people: Iterable[Person], clubs: Mapping[str, Club], named: Callable[[str], str | None]
    ) -> None:
        """`people` and `clubs` are those known so far; `named` gives the id of the only club of a name."""
        self._words = _Words(shipped)
        self._women = {(name_key(one.name), one.born) for one in people if one.gender == "w" and one.born}
        self._clubs, self._club_named = clubs, named
        self.unknown_values = self._words.unknown

    def record(self, line: int, row: tables.Row) -> Person | Fault:
        """The person of a row, or what is wrong with the row."""
        try:
            return tables.person_from(self._ours(row), shipped=False)
        except (tables.RowError, ValueError) as fault:
            return Fault(line, str(fault))

    def _ours(self, row: tables.Row) -> tables.Row:
        get = row.get
        name = get("name") or get("full_name") or ""
        if not name:
            raise tables.RowError("no name")
        if _IN_NO_NAME.search(name):
            raise tables.RowError(f"{name!r} is no person's name; remove the row if it is a total or a note")
        words = self._words.ours
        born = _day(get("born") or _whole(get("birth_year", "")), "date of birth")
        number = _whole(get("tm_id", "")) or _transfermarkt(get("id", "")) or _transfermarkt(get("other_ids", ""))
        nations = (words("country", nation, "nationality") for nation in tables.split(get("nationality")))
        _check_spells(get("spells"))
        club = get("club_id") or self._club(get("club", ""))
        role, gender = words("role", get("role", "")), words("gender", get("gender", ""))
        is_player = role in ("", "player")
        if not gender and ((name_key(_as_spoken(name)), born) in self._women or (is_player and self._is_womens(club))):
            gender = "w"
        if gender == "w" and is_player and not get("club_id") and club and not self._is_womens(club):
            club = self._club_named(WOMENS_SIDE.format(self._clubs[club].name)) or club
        return {
            **row,
            "id": get("id") or _made_id(name, born[:4]),
            "name": _as_spoken(name),
            "full_name": _as_spoken(get("full_name", "")),
            "born": born,
            "born_country": words("country", get("born_country", "")),
            "nationality": "|".join(nation for nation in nations if nation),
            "position": words("position", get("position", "")),
            "role": role,
            "gender": gender,
            "club_id": club,
            "club_as_of": _day(get("club_as_of", ""), "club_as_of", to_come=True),
            "contract": self._contract(get("contract", ""), club),
            "tm_id": number,
        }

    def _contract(self, cell: str, club_id: str) -> str:
        """Squad lists have its end alone: it is with the row's club. What else is not of our form is counted."""
        if not cell or "@" in cell:
            return cell
        if club_id and valid_day(end := _whole(cell)):
            return f"{club_id}@{end}"
        self.unknown_values[f"contract {cell!r}"] += 1
        return ""

    def _is_womens(self, club_id: str) -> bool:
        return club_id in self._clubs and self._clubs[club_id].gender == "w"

    def _club(self, name: str) -> str:
        """The id of the only club of that name; a name of none, or of several, is counted."""
        found = self._club_named(name) if name else ""
        if found is None:
            self.unknown_values[f"club {name!r}"] += 1
        return found or ""


class ClubRows:
    """Rows of a list of clubs."""

    columns = _CLUB_COLUMNS

    def __init__(self, shipped: Register) -> None:
        self._words = _Words(shipped)
        self.unknown_values = self._words.unknown

    def record(self, line: int, row: tables.Row) -> Club | Fault:
        """The club of a row, or what is wrong with the row."""
        try:
            return tables.club_from(self._ours(row), shipped=False)
        except (tables.RowError, ValueError) as fault:
            return Fault(line, str(fault))

    def _ours(self, row: tables.Row) -> tables.Row:
        get = row.get
        name = get("name", "")
        if not name:
            raise tables.RowError("no name")
        number = _whole(get("tm_id", "")) or _transfermarkt(get("id", ""))
        country = self._words.ours("country", get("country", ""))
        made = f"tm:{number}" if number else _made_id(name, country.lower())
        return {
            **row,
            "id": get("id") or made,
            "country": country,
            "league": self._words.ours("league", get("league", "")),
            "gender": self._words.ours("gender", get("gender", "")),
            "tm_id": number,
        }


_TRANSFERMARKT = re.compile(r"(?:^|\|)tm:(\d+)(?:\||$)")


def _transfermarkt(ids: str) -> str:
    found = _TRANSFERMARKT.search(ids)
    return found[1] if found else ""


def _as_spoken(name: str) -> str:
    """Mattia Perin for "Perin, Mattia"; "Neymar, Jr." stays."""
    surname, *others = map(str.strip, name.split(","))
    behind = [part for part in others if fold(part).rstrip(".") in NAME_SUFFIXES]
    given = [part for part in others if part and part not in behind]
    return " ".join([*given, surname, *behind]).strip() if len(given) == 1 else name


def _whole(cell: str) -> str:
    """A whole number; spreadsheets make 1998.0 of it, and 0 of a formula that finds an empty cell."""
    number = cell.removesuffix(".0")
    return "" if number == "0" else number


def _day(cell: str, what: str, to_come: bool = False) -> str:
    """A date as YYYY-MM-DD, YYYY-MM or YYYY, checked. Raises RowError."""
    if not cell:
        return ""
    if not valid_day(cell):
        raise tables.RowError(f"{what} {cell!r} is no date of the form YYYY-MM-DD or YYYY")
    if not years.FIRST_OF_FOOTBALL <= int(cell[:4]) <= (years.LAST if to_come else date.today().year):
        raise tables.RowError(f"{what} {cell!r} can't be")
    return cell


def _check_spells(cell: str | None) -> None:
    for spell in tables.spells(cell):
        for day in (spell.start, spell.end):
            _day(day, "a spell's day", to_come=True)


def _made_id(name: str, further: str) -> str:
    """An id for a row without one: made of name and year or nation, so that it is the same the next time."""
    words = fold_name(name).decode().split() or [name_key(name).hex()]
    return "n:" + "-".join([*words, *([further] if further else [])])

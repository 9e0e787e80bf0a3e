"""Completed moves from a CSV: which columns are understood, and what a row says happened."""

import difflib
import hashlib
import json
import math
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import UTC, date, datetime, timedelta
from enum import StrEnum
from pathlib import Path
from typing import Any

from mercato.errors import DataFileError, Misused
from mercato.forecasting.women import womens_rows
from mercato.model import ClubRef, PersonRef, years
from mercato.model.cells import column_name
from mercato.model.counting import counted
from mercato.model.folding import fold
from mercato.model.rumours import ListedMove
from mercato.model.storable import why_unstorable
from mercato.register import Register, WindowKind
from mercato.register.delimited import WESTERN, Delimited, Fault, refuse_workbook
from mercato.register.register import load_shipped
from mercato.register.seasons import Calendar, season_windows, window_name
from mercato.rumours.clubs import first_team
from mercato.rumours.names import Names


class MoveKind(StrEnum):
    """The form of a completed move, as lists have it."""

    PERMANENT = "permanent"
    LOAN = "loan"
    LOAN_END = "loan_end"
    FREE = "free"
    RENEWAL = "renewal"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Move:
    """One completed move. `window` is None where the list gives the season alone; `day` where it has no dates.

    `buyer_covered` and `seller_covered` say that the list holds every move of that club in that window: only then
    does a row's absence mean that nothing happened. `said_by` is the list, or the document of a club's announcement.
    With `covers_women` it is the women's teams that are covered, though the row calls them as the men's.
    """

    person: PersonRef
    from_: ClubRef | None
    to: ClubRef | None
    kind: MoveKind
    season: str
    window: str | None
    age: int | None = None
    position: str = ""
    fee_eur: float | None = None
    day: date | None = None
    buyer_covered: bool = False
    seller_covered: bool = False
    said_by: str = ""
    covers_women: bool = False

    @property
    def id(self) -> str:
        """The same row of the same list has the same id, so that a list imported twice adds nothing."""
        return hashlib.sha256(json.dumps(as_json(self), sort_keys=True).encode()).hexdigest()[:24]

    @property
    def year(self) -> int:
        """The year of its window; the season's first where the list gives no window."""
        return int((self.window or self.season)[:4])

    @property
    def last_window(self) -> str:
        """Its window; the season's winter where the list gives none."""
        return self.window or season_windows(self.season)[1]

    @property
    def listed(self) -> ListedMove:
        """The move as rumours take it."""
        from_, to = (self.to or self.from_,) * 2 if self.kind is MoveKind.RENEWAL else (self.from_, self.to)
        return ListedMove(self.person, from_, to, self.day, self.said_by, self.age)

    @property
    def covered(self) -> list[ClubRef]:
        """Those of its clubs whose every move the list holds."""
        sides = ((self.to, self.buyer_covered), (self.from_, self.seller_covered))
        return [club for club, is_covered in sides if club and is_covered]

    @property
    def is_no_news(self) -> bool:
        """Whether it is the end of a loan or a promotion from a youth side, by which no rumour is settled."""
        if self.kind is MoveKind.UNKNOWN and self.from_ is not None and self.to is not None:
            return _same_house(self.from_.name, self.to.name)
        return self.kind is MoveKind.LOAN_END

    def may_lie_in(self, window: str) -> bool:
        """Whether the move may have been made in that window."""
        return window == self.window if self.window else window in season_windows(self.season)


COLUMNS: dict[str, tuple[str, ...]] = {
    "player": ("player", "name", "player_name", "person"),
    "player_id": ("player_id", "person_id", "wikidata"),
    "age": ("age",),
    "position": ("position", "pos"),
    "from": ("from", "from_club", "old_club", "club_left", "selling_club"),
    "to": ("to", "to_club", "new_club", "club_joined", "buying_club"),
    "from_id": ("from_id", "from_club_id"),
    "to_id": ("to_id", "to_club_id"),
    "kind": ("kind", "type", "transfer_type"),
    "fee_eur": ("fee_eur", "fee"),
    "season": ("season",),
    "window": ("window", "transfer_period"),
    "day": ("date", "day", "transfer_date"),
    "league": ("league", "league_name"),
    "from_league": ("from_league",),
    "to_league": ("to_league",),
    "seen": ("seen",),
}
"""What a column may be called. `player` is needed, one of `from` and `to`, and one of `season` and `day`."""

_LEAGUES = ("league", "from_league", "to_league")
_SHOWN = 12
_FOR_SUMMER = range(4, 11)  # months; what is signed in spring is for the summer
_NOBODY = frozenset({
    "", "without club", "unknown", "retired", "career break", "ban", "disqualification", "vereinslos",
    "released", "free agent", "unattached", "-", "–", "—", "?", "n/a", "tbd", "tbc",
})  # fmt: skip
_KINDS = {
    "free transfer": MoveKind.FREE, "loan transfer": MoveKind.LOAN, "end of loan": MoveKind.LOAN_END,
    "transfer": MoveKind.PERMANENT, "": MoveKind.UNKNOWN, "extension": MoveKind.RENEWAL,
}  # fmt: skip
_AGE = re.compile(r"([0-9]{1,2})(?:\.[0-9]*)?")
# As spreadsheets write sums: by thousands, the cents behind the other mark. "4,5" is refused: it may be millions.
_SUM = re.compile(r"([1-9][0-9]{0,2}([.,' \u00a0]|)[0-9]{3}(?:\2[0-9]{3})*)(?:(?!\2[0-9])[.,]([0-9]{1,2}))?")
_CENT = 0.01
_SEASON = re.compile(r"^(\d{4})(?:[/-](\d{2}|\d{4}))?$")


def read_moves(
    path: Path,
    covers: Iterable[str] = (),
    note: Callable[[str], None] | None = None,
    *,
    register: Register | None = None,
    women: bool = False,
) -> list[Move]:
    """The moves of a CSV file. `covers` names the leagues whose moves the list holds completely.

    Where the list has a column `seen` (in, out or both: whose side reported the move), it tells the coverage by itself.
    No list holds all moves of a window that is not over. `note` is told of that, of rows without a window or a day,
    and where the encoding is a guess. All rows are of `women`, or those that the register tells to be.
    Raises DataFileError, naming file, line and what is allowed.
    """
    leagues, today = frozenset(covers), datetime.now(UTC).date()
    register, lines = register or load_shipped(), dict(_rows(path, note))
    calendar = register.calendar
    moves = [_move(path, line, cells, leagues, calendar) for line, cells in lines.items()]
    covering = {move.last_window for move in moves if move.buyer_covered or move.seller_covered}
    running = sorted(name for name in covering if calendar.window(name).closes >= today)
    if note and running:
        note(f"{path} can't hold all moves of {', '.join(running)} yet. Import it anew when that is over.")
    if note and any(move.window is None for move in moves):
        note(f"{path} has rows with a season alone: each counts for its summer and its winter. Add `window` or `date`.")
    early = sum(1 for m in moves if m.window and m.day is None and calendar.window(m.window).closes >= today)
    if note and early:
        rows = counted(early, "row")
        note(f"{path} has {rows} without a date in a window that is not over: forecasts wait until it is. Add `date`.")
    moves = [replace(m, buyer_covered=False, seller_covered=False) if m.last_window in running else m for m in moves]
    of_women = [True] * len(moves) if women else womens_rows(register, [*lines.values()])
    names = Names(register)
    return [
        replace(move, covers_women=is_hers and not all(names.is_womens(names.club_key(c)) for c in move.covered))
        for move, is_hers in zip(moves, of_women, strict=True)
    ]


def check_covers(paths: Sequence[Path], covers: Iterable[str]) -> None:
    """Raise Misused for a league that is said to be covered and stands in no row of the files."""
    missing = set(covers)
    if not missing:
        return
    leagues = {cells.get(name, "") for path in paths for _, cells in _rows(path) for name in _LEAGUES} - {""}
    for league in sorted(missing - leagues):
        near = difflib.get_close_matches(league, leagues) or sorted(leagues)[:_SHOWN]
        advice = f"Write it as the list does: {', '.join(near)}" if near else f"Add a column {' or '.join(_LEAGUES)}"
        raise Misused(f"--covers {league!r}: no row of {', '.join(map(str, paths))} has that league. {advice}.")


def _rows(path: Path, note: Callable[[str], None] | None = None) -> Iterator[tuple[int, dict[str, str]]]:
    """Each row's line, and its cells by meaning."""
    try:
        content = path.read_bytes()
    except OSError as error:
        raise DataFileError(f"{path}: {error.strerror or error}. Give the path of a CSV file.") from None
    refuse_workbook(path, content)
    file = Delimited(content, lambda names: any(column_name(name) in COLUMNS["player"] for name in names))
    columns = _columns(path, file.header.names)
    if note and file.encoding == WESTERN:
        note(
            f'{path} is read as {WESTERN}. Where it has letters that are not of western Europe, save it as "CSV UTF-8".'
        )
    for line, row in file:
        if isinstance(row, Fault):
            raise DataFileError(f"{path}:{line}: {row.reason}. Correct the row, or leave it out.")
        cells = {meaning: row[place] for meaning, place in columns.items()}
        if any(cells.values()):
            yield line, cells | {"day": file.day(cells.get("day", ""))}


def one_move(said_by: str, cells: Mapping[str, str], calendar: Calendar | None = None) -> Move:
    """A move as somebody tells it, under the names of `COLUMNS`. Raises DataFileError."""
    row = {name: cells.get(name, "") for name in COLUMNS}
    move = _move(Path("outcome"), 1, row, frozenset(), calendar or load_shipped().calendar)
    if flaw := why_unstorable(said_by):
        raise DataFileError(f"outcome: {flaw}. Give a plain name.")
    return replace(move, said_by=said_by)


def _columns(path: Path, header: Iterable[str]) -> dict[str, int]:
    """Meaning to the column's place, by the header."""
    by_name = {column_name(name): place for place, name in enumerate(header)}
    found = {
        meaning: by_name[synonym]
        for meaning, synonyms in COLUMNS.items()
        for synonym in reversed(synonyms)
        if synonym in by_name
    }
    missing = [needed for needed in ("player",) if needed not in found]
    missing += [] if {"from", "to"} & found.keys() else ["from or to"]
    missing += [] if {"season", "day"} & found.keys() else ["season or date"]
    if missing:
        known = "; ".join(f"{meaning}: {', '.join(names)}" for meaning, names in COLUMNS.items())
        raise DataFileError(f"{path}: no column for {', '.join(missing)}. Columns that are understood: {known}.")
    return found


def _move(path: Path, line: int, cells: dict[str, str], covers: frozenset[str], calendar: Calendar) -> Move:
    where = f"{path}:{line}"
    if not cells["player"]:
        raise DataFileError(f"{where}: the player's name is empty. Fill it or leave the row out.")
    if flaw := why_unstorable(*cells.values()):
        raise DataFileError(f"{where}: {flaw}. Correct it or leave the row out.")
    day, kind = _day(where, cells.get("day", "")), _kind(where, cells.get("kind", ""))
    # East of Greenwich it may be tomorrow already; and lists give the day on which a running loan will end.
    if day and day > datetime.now(UTC).date() + timedelta(days=1) and kind is not MoveKind.LOAN_END:
        raise DataFileError(f"{where}: the date {day} is yet to come. Correct it, or leave the row out until then.")
    season, window = _season_and_window(where, cells, day)
    if (cells.get("season") or cells.get("window")) and kind is not MoveKind.LOAN_END:
        _check_when(where, season, window, day, calendar)
    seen = cells.get("seen", "").casefold()
    if seen not in ("", "in", "out", "both"):
        raise DataFileError(f"{where}: seen {seen!r} is unknown; known: in, out, both.")
    # `league` is that of the side which has reported the move.
    to_league = cells.get("to_league") or (cells.get("league", "") if seen != "out" else "")
    # A season's list has loans that end on 30 June, and nothing else of that summer.
    is_of_list = not (kind is MoveKind.LOAN_END and day)
    return Move(
        person=PersonRef(cells["player"], cells.get("player_id") or None),
        from_=_club(cells, "from"),
        to=_club(cells, "to"),
        kind=kind,
        season=season,
        window=window,
        age=int(age[1]) if (age := _AGE.fullmatch(cells.get("age", ""))) else None,
        position=cells.get("position", ""),
        fee_eur=_fee(where, cells.get("fee_eur", "")),
        day=day,
        buyer_covered=is_of_list and (seen in ("in", "both") or to_league in covers),
        seller_covered=is_of_list and (seen in ("out", "both") or cells.get("from_league", "") in covers),
        said_by=path.name.encode(errors="replace").decode(),  # a name that is no UTF-8 can't be stored
    )


def _club(cells: Mapping[str, str], side: str) -> ClubRef | None:
    name = cells.get(side, "")
    return None if name.casefold() in _NOBODY else ClubRef(name, cells.get(f"{side}_id") or None)


def _day(where: str, cell: str) -> date | None:
    try:
        return date.fromisoformat(cell[:10]) if cell else None
    except ValueError:
        raise DataFileError(f"{where}: the date {cell!r} is not written as YYYY-MM-DD.") from None


def _season_and_window(where: str, cells: Mapping[str, str], day: date | None) -> tuple[str, str | None]:
    season, kind = cells.get("season", ""), cells.get("window", "").casefold()
    if kind and kind not in set(WindowKind):
        raise DataFileError(f"{where}: the window {kind!r} is unknown; known: summer, winter.")
    if not season and day is not None:
        kind = kind or (WindowKind.SUMMER if day.month in _FOR_SUMMER else WindowKind.WINTER)
        first = day.year - (kind == WindowKind.WINTER and day.month <= 6)
        season = f"{first}/{(first + 1) % 100:02}"
    if not season:
        raise DataFileError(f"{where}: neither a season nor a date is given. Fill one, or leave the row out.")
    if not _SEASON.match(season):
        raise DataFileError(f"{where}: the season {season!r} is not written as 2021/22.")
    if int(season[:4]) < years.FIRST_OF_FOOTBALL:
        raise DataFileError(
            f"{where}: no move can have been completed in the season {season}. Correct `season` or `date`."
        )
    return season, window_name(season, kind) if kind else None


def _check_when(where: str, season: str, window: str | None, day: date | None, calendar: Calendar) -> None:
    """Refuse a move that can't have been completed for its window, or its season: on its day, or by now."""
    today = datetime.now(UTC).date()
    if int(season[:4]) > today.year + 1:
        raise DataFileError(f"{where}: no move can have been completed in the season {season}. Correct `season`.")
    first, last = (window, window) if window else season_windows(season)
    earliest, latest = calendar.reach(first)[0], calendar.reach(last)[1]
    when = f"the window {window}" if window else f"the season {season}"
    if day and not earliest <= day <= latest:
        raise DataFileError(
            f"{where}: the day {day} does not fit {when}, whose moves are made from {earliest} to {latest}. "
            "Correct one of them, or give the day alone."
        )
    if not day and earliest > today:
        raise DataFileError(f"{where}: no move can have been completed for {when} yet. Correct `season` and `window`.")


def _kind(where: str, cell: str) -> MoveKind:
    text = cell.casefold()
    if text in set(MoveKind):
        return MoveKind(text)
    if text in _KINDS:
        return _KINDS[text]
    raise DataFileError(
        f"{where}: the kind {cell!r} is unknown; known: {', '.join((*MoveKind, *filter(None, _KINDS)))}."
    )


def _fee(where: str, cell: str) -> float | None:
    number = cell.strip("€ ")
    if found := _SUM.fullmatch(number):
        number = f"{re.sub(r'\D', '', found[1])}.{found[3] or 0}"
    try:
        fee = float(number or "nan")
    except ValueError:
        fee = -1.0
    if fee < 0 or 0 < fee < _CENT or math.isinf(fee):
        raise DataFileError(f"{where}: the fee {cell!r} is no number of euros; write one such as 4500000.")
    return None if math.isnan(fee) else fee


def as_json(move: Move) -> dict[str, Any]:
    """A move as plain values. Ids are made of them, so `covers_women` is there only where it holds."""
    values = {**asdict(move), "day": move.day.isoformat() if move.day else None}
    return {name: value for name, value in values.items() if value or name != "covers_women"}


def from_json(value: Mapping[str, Any]) -> Move:
    """The move that `as_json` wrote down."""
    got = dict(value)
    return replace(
        Move(**got),
        person=PersonRef(**got["person"]),
        from_=ClubRef(**got["from_"]) if got["from_"] else None,
        to=ClubRef(**got["to"]) if got["to"] else None,
        kind=MoveKind(got["kind"]),
        day=date.fromisoformat(got["day"]) if got["day"] else None,
    )


def changes_club(moves: Iterable[Move]) -> Iterator[Move]:
    """The moves that a rumour can come true by: no end of a loan, no renewal, no promotion from a youth side."""
    return (move for move in moves if move.to and move.kind is not MoveKind.RENEWAL and not move.is_no_news)


def _same_house(first: str, second: str) -> bool:
    """Whether one is the other's youth or second team ("Chelsea U23", "Jong Ajax", "Man Utd U23").

    Lists shorten clubs' names there. Once one of the two is marked as such a team, it is enough that they begin alike
    and the letters of one stand in the other in their order: "Man City U23" is no side of Manchester United.
    """
    one, other = (first_team(name).casefold() for name in (first, second))
    marked = one != first.casefold() or other != second.casefold()
    return one == other or (marked and one[:3] == other[:3] and (_shortens(one, other) or _shortens(other, one)))


def _shortens(short: str, long: str) -> bool:
    letters = iter(fold(long))
    return all(letter in letters for letter in fold(short) if letter.isalpha())

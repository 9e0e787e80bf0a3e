"""Lists of completed moves: columns by header, errors that say what to do, what counts as changing club."""

from copy import copy
from datetime import UTC, date, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

from mercato.errors import DataFileError
from mercato.forecasting.moves import MoveKind, as_json, changes_club, from_json, read_moves
from mercato.register import load_shipped
from tests.shared_data import SHARED, needs_shared


def written(folder: Path, text: str) -> Path:
    path = folder / "moves.csv"
    path.write_text(text, encoding="utf-8")
    return path


def test_columns_are_found_by_their_header_in_any_order(tmp_path):
    path = written(tmp_path, "New Club,Name,Season,Window,Type\nBexley,Ann Other,2021/22,winter,loan\n")
    (move,) = read_moves(path)
    assert (move.person.name, move.to.name, move.from_) == ("Ann Other", "Bexley", None)
    assert (move.window, move.kind) == ("2022-winter", MoveKind.LOAN)


def test_a_list_is_read_as_spreadsheets_and_data_frames_write_it(tmp_path):
    (move,) = read_moves(written(tmp_path, "player;to;season;age;fee;seen\nAnn;Bexley;2021;23.0;NaN;Both\n;;;;;\n"))
    assert (move.age, move.fee_eur, move.buyer_covered) == (23, None, True)


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16", "utf-8-sig"])
def test_a_list_is_read_in_the_encodings_and_with_the_days_that_excel_writes(tmp_path, encoding):
    path, notes = tmp_path / "moves.csv", []
    path.write_bytes("sep=;\r\nWinter deals;;\r\nPlayer;To;Date\r\nJoão Müller;Málaga;05.01.2022\r\n".encode(encoding))
    (move,) = read_moves(path, note=notes.append)
    assert (move.person.name, move.to.name, str(move.day)) == ("João Müller", "Málaga", "2022-01-05")
    assert bool(notes) == (encoding == "cp1252")


def test_a_date_gives_season_and_window(tmp_path):
    (move,) = read_moves(written(tmp_path, "player,to,date\nAnn Other,Bexley,2022-01-15\n"))
    assert (move.season, move.window, str(move.day)) == ("2021/22", "2022-winter", "2022-01-15")


@pytest.mark.parametrize(
    ("cells", "window"),
    [("2021-05-28,", "2021-summer"), ("2021-03-02,summer", "2021-summer"), ("2021-05-02,winter", "2021-winter"),
     ("2021-02-01,", "2021-winter"), ("2021-12-22,", "2022-winter")],
)  # fmt: skip
def test_what_is_signed_in_spring_is_for_the_coming_summer(tmp_path, cells, window):
    (move,) = read_moves(written(tmp_path, f"player,to,date,window\nAnn Other,Bexley,{cells}\n"))
    assert move.window == window


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("player,season\nAnn,2021/22\n", "no column for from or to"),
        ("to,season\nBexley,2021/22\n", "no column for player"),
        ("player,to\nAnn,Bexley\n", "no column for season or date"),
        ("player,to,season\n,Bexley,2021/22\n", "moves.csv:2: the player's name is empty"),
        ("player,to,season\nAnn,Bexley,21\n", "moves.csv:2: the season '21'"),
        ("player,to,season,window\nAnn,Bexley,2021/22,spring\n", "the window 'spring' is unknown"),
        ("player,to,season,kind\nAnn,Bexley,2021/22,stolen\n", "the kind 'stolen' is unknown"),
        ("player,to,season,fee_eur\nAnn,Bexley,2021/22,much\n", "the fee 'much' is no number"),
        ("player,to,season,fee\nAnn,Bexley,2021/22,-5\n", "the fee '-5' is no number"),
        ("player,to,season,seen\nAnn,Bexley,2021/22,yes\n", "seen 'yes' is unknown"),
        ("player,to,date\nAnn,Bexley,\n", "neither a season nor a date"),
        ("player,season,to\nAnn,2021/22,Bexley, Kent\n", "moves.csv:2: 4 cells, but the header has 3"),
        pytest.param(f"player,to,season\n{'A' * 501},Bexley,2021/22\n", "csv:2: .* longer than 500 bytes", id="long"),
        ("PK\x03\x04", "is a workbook"),
        ("player,to,date\nAnn,Bexley,05/01/2022\n", "not written as YYYY-MM-DD"),
        ("player,to,date\nAnn,Bexley,yesterday\n", "not written as YYYY-MM-DD"),
        ("player,to,date,season\nAnn,Bexley,2019-07-01,2021/22\n", "csv:2: the day 2019-07-01 does not fit the season"),
        ("player,to,date,window\nAnn,Bexley,2021-07-20,winter\n", "does not fit the window 2022-winter"),
        ("player,to,season\nAnn,Bexley,2921/22\n", "no move can have been completed in the season 2921/22"),
        ("player,to,season,kind\nAnn,Bexley,0000,loan_end\n", "no move can have been completed in the season 0000"),
        ("player,to,season,fee\nAnn,Bexley,2021/22,1e-320\n", "the fee '1e-320' is no number"),
    ],
)
def test_what_is_wrong_is_named_with_its_line(tmp_path, text, complaint):
    with pytest.raises(DataFileError, match=complaint.replace("(", "\\(")):
        read_moves(written(tmp_path, text))


def test_a_loan_may_end_after_its_season(tmp_path):
    (move,) = read_moves(written(tmp_path, "player,to,date,season,kind\nAnn,Bexley,2022-06-30,2021/22,loan_end\n"))
    assert move.season == "2021/22"


def test_ends_of_loans_renewals_and_promotions_change_no_club(tmp_path):
    rows = [
        "A A,Bexley,Corby,loan_end", "B B,Bexley,Bexley,renewal", "C C,Bexley U23,Bexley,unknown",
        "D D,Bexley,Without Club,unknown", "E E,Real Madrid,Real Sociedad,unknown", "F F,,Corby,free",
    ]  # fmt: skip
    text = "\n".join(["player,from,to,kind,season", *(f"{row},2021/22" for row in rows)])
    assert [m.person.name for m in changes_club(read_moves(written(tmp_path, text)))] == ["E E", "F F"]


def test_coverage_comes_from_seen_or_from_the_leagues_named(tmp_path):
    path = written(tmp_path, "player,from,to,season,to_league\nAnn,Bexley,Corby,2021/22,First\n")
    assert not read_moves(path)[0].buyer_covered
    assert read_moves(path, ["First"])[0].buyer_covered
    seen = written(tmp_path, "player,from,to,season,seen\nAnn,Bexley,Corby,2021/22,out\n")
    assert (read_moves(seen)[0].buyer_covered, read_moves(seen)[0].seller_covered) == (False, True)


def test_a_move_survives_being_written_down(tmp_path):
    (move,) = read_moves(written(tmp_path, "player,to,date,age,fee\nAnn,Bexley,2022-01-15,23,100\n"))
    assert from_json(as_json(move)) == move
    assert from_json(as_json(move)).id == move.id


@needs_shared
def test_real_lists_are_read_whole():
    assert len(read_moves(SHARED / "data" / "transfers_2020_2023.csv")) == 16_732
    later = read_moves(SHARED / "data" / "transfers_2024_25.csv")
    assert len(later) == 1_979
    assert {move.window for move in later} == {None}
    assert all(move.may_lie_in("2024-summer") and move.may_lie_in("2025-winter") for move in later)


def test_no_list_holds_all_moves_of_a_window_that_is_not_over(tmp_path):
    notes, today = [], datetime.now(UTC).date()
    year, kind = load_shipped().calendar.current(today).name.split("-")
    row = f"Ann,Corby,{int(year) - (kind == 'winter')},{kind},in"
    running, over = read_moves(
        written(tmp_path, f"player,to,season,window,seen\n{row}\nBo,Corby,2021,summer,in\n"), note=notes.append
    )
    assert (running.buyer_covered, over.buyer_covered) == (False, True)
    assert f"can't hold all moves of {year}-{kind} yet" in notes[0]


def test_neither_the_sellers_league_nor_the_dated_end_of_a_loan_covers_the_buyer(tmp_path):
    rows = ["Ann,Bexley,Abroad,2021-07-01,First,out,loan", "Bo,Bexley,Corby,2022-06-30,First,in,loan_end"]
    moves = read_moves(written(tmp_path, "\n".join(["player,from,to,date,league,seen,kind", *rows])), ["First"])
    assert [move.buyer_covered for move in moves] == [False, False]


def test_rows_with_a_season_alone_are_remarked_on(tmp_path):
    notes = []
    read_moves(written(tmp_path, "player,to,season\nAnn,Corby,2021/22\n"), note=notes.append)
    assert "season alone" in notes[0]


def test_a_move_from_a_youth_side_to_a_club_that_begins_alike_is_a_move(tmp_path):
    rows = [
        "A A,Man Utd U23,Manchester United", "B B,Man City U23,Manchester United", "C C,Barça U19,Barcelona",
        "D D,West Ham U21,West Bromwich Albion", "E E,Real Betis B,Real Sociedad", "F F,Paris Saint-Germain,Paris SG B",
    ]  # fmt: skip
    text = "\n".join(["player,from,to,date", *(f"{row},2021-07-01" for row in rows)])
    assert [m.person.name for m in changes_club(read_moves(written(tmp_path, text)))] == ["B B", "D D", "E E"]


def test_a_file_whose_name_is_no_unicode_is_still_named(tmp_path):
    path = written(tmp_path, "player,to,season\nAnn,Bexley,2021/22\n").rename(tmp_path / "a\udcff.csv")
    assert [move.said_by for move in read_moves(path)] == ["a?.csv"]


def with_calendar(**answers):
    register = copy(load_shipped())
    vars(register)["calendar"] = SimpleNamespace(**answers)
    return register


def test_a_window_is_over_by_the_calendar_that_is_given(tmp_path):
    running = with_calendar(window=lambda _: SimpleNamespace(closes=date.max), reach=lambda _: (date.min, date.max))
    (move,) = read_moves(written(tmp_path, "player,to,season,window,seen\nBo,Corby,2021,summer,in\n"), register=running)
    assert not move.buyer_covered


def test_a_day_fits_its_window_by_the_calendar_that_is_given(tmp_path):
    path = written(tmp_path, "player,to,season,window,date\nBo,Corby,2021,summer,2022-01-20\n")
    with pytest.raises(DataFileError, match="does not fit"):
        read_moves(path)
    wide = with_calendar(reach=lambda _: (date(2021, 3, 1), date(2022, 1, 31)))
    assert [move.window for move in read_moves(path, register=wide)] == ["2021-summer"]


@pytest.mark.parametrize(
    ("fee", "euros"), [("500.000", 5e5), ("4.500.000", 4.5e6), ("750,000", 7.5e5), ("500.5", 500.5)]
)
def test_a_fee_may_be_grouped_by_thousands(tmp_path: Path, fee: str, euros: float) -> None:
    (move,) = read_moves(written(tmp_path, f"player;to;season;fee\nAnn;Bexley;2021;{fee}\n"))
    assert move.fee_eur == euros


def test_a_dash_is_no_club(tmp_path: Path) -> None:
    (move,) = read_moves(written(tmp_path, "player,from,to,season\nAnn,Bexley,-,2021\n"))
    assert move.to is None


@pytest.mark.parametrize("fee", ["4,500,000.50", "4.500.000,50 €", "€4500000.5", "4500000,5", "4 500 000,50"])
def test_a_fee_may_have_cents_and_the_sign_of_the_euro(tmp_path: Path, fee: str) -> None:
    (move,) = read_moves(written(tmp_path, f"player;to;season;fee\nAnn;Bexley;2021;{fee}\n"))
    assert move.fee_eur == 4_500_000.5


@pytest.mark.parametrize("fee", ["4,5", "4,500,00", "4.500,000", "£4,500,000", "€4.5m"])
def test_a_fee_in_doubt_is_refused(tmp_path: Path, fee: str) -> None:
    with pytest.raises(DataFileError, match="no number of euros"):
        read_moves(written(tmp_path, f"player;to;season;fee\nAnn;Bexley;2021;{fee}\n"))


def test_quotes_behind_a_comma_and_a_space_are_no_part_of_a_name(tmp_path: Path) -> None:
    (move,) = read_moves(written(tmp_path, '"season", "player", "to"\n2021, "Ann", "Bexley, Kent"\n'))
    assert (move.person.name, move.to and move.to.name) == ("Ann", "Bexley, Kent")

"""Lists of one's own: what is read, merged, added, refused, and that a second time changes nothing."""

from pathlib import Path

import pytest

from mercato.errors import DataFileError, SourceUnusable
from mercato.register import Register, load_register
from mercato.register.imports import ImportReport, import_clubs, import_file, import_people
from mercato.register.store import RegisterStore
from tests.shared_data import SHARED, needs_shared

PEOPLE = (
    "id,name,full_name,date_of_birth,birth_year,nationality,position,role,gender,club,club_id,club_as_of,"
    "other_names,other_ids,sources"
)
CLUBS = "id,name,country,aliases,gender,league,tm_id"
UNKNOWN = (
    "n:new,Zzyzx Qwertz,,2001-02-03,2001,Italy|Ghana,centre-forward,player,m,Juventus,Q1422,2025-09-25,"
    "Zyx,tm:99999991,fc26"
)


def perin(shipped: Register):
    return next(person for person in shipped.people.values() if person.name == "Mattia Perin")


def read(store: RegisterStore, path: Path, place: Path) -> tuple[ImportReport, Register]:
    report = import_file(path, store)
    return report, load_register(path=place)


def test_a_new_person_is_added_in_our_words(store, place, write) -> None:
    report, register = read(store, write("people.csv", PEOPLE, UNKNOWN), place)
    person = register.people["n:new"]
    assert (report.kind, report.rows, report.added, report.merged) == ("people", 1, 1, 0)
    assert (person.born, person.nationality, person.position) == ("2001-02-03", ("ITA", "GHA"), "striker")
    assert (person.club_id, person.club_as_of, person.tm_id) == ("Q1422", "2025-09-25", "99999991")
    assert not person.shipped
    assert [entry.id for entry in register.index.lookup("Zyx")] == ["n:new"]


@pytest.mark.parametrize(
    ("club", "cell", "contract"),
    [
        ("Juventus", "30/06/2028", "Q1422@2028-06-30"),
        ("Juventus", "2028", "Q1422@2028"),
        ("", "Q1543@2028-06", "Q1543@2028-06"),
        ("Juventus", "on loan", ""),
        ("", "2028", ""),
    ],
)
def test_a_contract_is_with_the_rows_club_or_is_counted(store, place, write, club, cell, contract) -> None:
    report, register = read(store, write("squad.csv", "id,name,club,contract", f"z,Zzyzx Qwertz,{club},{cell}"), place)
    assert register.people["z"].contract == contract
    assert report.unknown_values == ({} if contract else {f"contract {cell!r}": 1})


def test_the_same_id_is_merged_and_shipped_facts_win(store, place, write, shipped) -> None:
    known = perin(shipped)
    row = f"{known.id},Matthias Perin,,1990-01-01,1990,France,striker,player,m,Milan,Q1543,2026-01-01,Perinho,,x"
    report, register = read(store, write("people.csv", PEOPLE, row), place)
    person = register.people[known.id]
    assert (report.merged, report.added) == (1, 0)
    assert (person.name, person.born, person.nationality, person.position) == (
        known.name, known.born, known.nationality, known.position,
    )  # fmt: skip
    assert (person.club_id, person.club_as_of) == ("Q1543", "2026-01-01")
    assert {"Matthias Perin", "Perinho"} <= {name.text for name in person.names}
    assert person.shipped
    assert {(conflict.field, conflict.known) for conflict in report.conflicts} == {
        ("born", known.born), ("nationality", "|".join(known.nationality)),
    }  # fmt: skip


@pytest.mark.parametrize(
    ("row", "merged"),
    [
        ("n:x,MATTIA PERIN,,1992-11-10,1992,,,player,m,,,,,,", 1),  # the day
        ("n:x,Mattia Perin,,,1992,Italy,,player,m,,,,,,", 1),  # the year and the nation
        ("n:x,Mattia Perin,,,1991,Italy,,player,m,,,,,,", 1),  # a year worked out from an age
        ("n:x,Mattia Perin,,,1989,Italy,,player,m,,,,,,", 0),
        ("n:x,Mattia Perin,,1992-11-11,1992,Italy,,player,m,,,,,,", 0),
        ("n:x,Mattia Perin,,1992-11-10,1992,Italy,,player,f,,,,,,", 0),
        ("n:x,Mattia Perin,,,,Italy,,player,m,Juventus,Q1422,2025-01-01,,,", 1),  # no birth, but his club
        ("n:x,Mattia Perin,,,,Italy,,player,m,Everton,Q5794,2025-01-01,,,", 0),
        ("n:x,Somebody Else,,,,,,player,m,,,,,tm:{tm}|ea:1,", 1),  # his number
    ],
)
def test_who_is_who(store, place, write, shipped, row: str, merged: int) -> None:
    known = perin(shipped)
    report, register = read(store, write("people.csv", PEOPLE, row.format(tm=known.tm_id)), place)
    assert (report.merged, report.added) == (merged, 1 - merged)
    assert ("n:x" in register.people) is not bool(merged)


def test_another_number_keeps_people_of_one_name_and_year_apart(store, place, write, shipped) -> None:
    row = "tm:1,Mattia Perin,,,1992,Italy,goalkeeper,player,m,,,,,,"
    report, register = read(store, write("people.csv", PEOPLE, row), place)
    assert report.added == 1
    assert "tm:1" in register.people


def test_one_person_twice_in_a_list_is_one(store, place, write) -> None:
    """A player who coaches now has two rows; the same name and day of birth make them one."""
    second = "n:two,Zzyzx Qwertz,,2001-02-03,2001,Italy,,coach,m,Roma,Q2739,2026-01-01,,,"
    _, register = read(store, write("people.csv", PEOPLE, UNKNOWN, second), place)
    assert "n:two" not in register.people
    assert register.people["n:new"].club_id == "Q2739"


def test_the_same_file_again_changes_nothing(store, place, write) -> None:
    path = write("people.csv", PEOPLE, UNKNOWN)
    import_file(path, store)
    before = place.read_bytes()
    report = import_file(path, store)
    assert (report.merged, report.added, report.unchanged, report.removed) == (0, 0, 1, 0)
    assert place.read_bytes() == before


def test_a_file_that_moved_is_the_same_file(store, place, write) -> None:
    path = write("people.csv", PEOPLE, UNKNOWN)
    import_file(path, store)
    moved = path.rename(path.with_name("elsewhere.csv"))
    assert import_file(moved, store).unchanged == 1
    assert len(store.sources()) == 1


def test_a_licence_and_a_new_place_are_noted_though_no_row_changed(store, write) -> None:
    path = write("people.csv", PEOPLE, UNKNOWN)
    import_file(path, store)
    import_file(path.rename(path.with_name("elsewhere.csv")), store, licence="CC0")
    assert [(Path(source.path).name, source.licence) for source in store.sources()] == [("elsewhere.csv", "CC0")]


def test_a_file_takes_the_place_of_its_earlier_rows(store, place, write) -> None:
    import_file(
        write("people.csv", PEOPLE, UNKNOWN, UNKNOWN.replace("n:new", "n:old").replace("2001-", "1999-")), store
    )
    report, register = read(store, write("people.csv", PEOPLE, UNKNOWN.replace("Zyx", "Zyxy")), place)
    assert (report.added, report.unchanged, report.removed) == (1, 0, 1)
    assert "n:old" not in register.people
    assert [name.text for name in register.people["n:new"].names] == ["Zyxy"]


BROKEN = (
    "n:1,,,,,,,,,,,,,,",
    "n:2,Too Few",
    "n:3,Too Many,,,,,,,,,,,,,,,",
    "n:4,Bad Day,,2001-02-30,,,,,,,,,,,",
    "n:5,Bad Year,,,19999,,,,,,,,,,",
    'n:6,"Open Quote,,,,,,,,,,,,,',
    "n:new,Given Twice,,,,,,,,,,,,,",
    "n:7,Future Child,,2999-01-01,,,,,,,,,,,",
    "n:8,Robot,,,,,,machine,,,,,,,",
    f"n:{'9' * 500},Long Id,,,,,,,,,,,,,",
)


def test_a_total_under_a_list_is_nobody(store, place, write) -> None:
    report, _ = read(store, write("squad.csv", "name,position", "Zzyzx Qwertz,goalkeeper", "Total: 1,", "1,"), place)
    assert report.added == 1
    assert [fault.line for fault in report.unreadable if "is no person's name" in fault.reason] == [3, 4]


def test_rows_that_cannot_be_read_are_told_and_spoil_no_other(store, place, write) -> None:
    last = UNKNOWN.replace("n:new", "n:last").replace("Zzyzx", "Other").replace("tm:99999991", "")
    report, register = read(store, write("people.csv", PEOPLE, UNKNOWN, *BROKEN, "", last), place)
    reasons = {fault.line: fault.reason for fault in report.unreadable}
    assert (report.rows, report.added) == (12, 3)
    assert {"n:new", "n:last", "n:8"} <= register.people.keys()
    assert reasons == {
        3: "no name",
        4: "2 cells, but the header has 15",
        5: "17 cells, but the header has 15",
        6: "date of birth '2001-02-30' is no date of the form YYYY-MM-DD or YYYY",
        7: "date of birth '19999' is no date of the form YYYY-MM-DD or YYYY",
        8: "no CSV: unexpected end of data",
        9: "id 'n:new' stands in line 2 already; a namesake needs an id of his own",
        10: "date of birth '2999-01-01' can't be",
        12: f"'n:{'9' * 38}'... is longer than 500 bytes",
    }


def test_bytes_that_are_no_utf8_spoil_their_row_only(store, place, write) -> None:
    path = write("people.csv", PEOPLE, UNKNOWN.replace("Qwertz", "Qwärtz"))
    path.write_bytes(path.read_bytes() + b"n:lat,Ib\xe1\xf1ez,,,,,,,,,,,,,\n")
    report, _ = read(store, path, place)
    assert [fault.reason for fault in report.unreadable] == ["not UTF-8 at byte 9 of the line"]
    assert report.added == 1


def test_unknown_words_and_columns_are_told(store, place, write) -> None:
    report, register = read(
        store, write("p.csv", "name,nationality,position,shoe", "Anna Berg,Atlantis|Norway,libero,42"), place
    )
    assert report.unknown_columns == ("shoe",)
    assert report.unknown_values == {"nationality 'Atlantis'": 1, "position 'libero'": 1}
    assert register.people["n:anna-berg"].nationality == ("NOR",)


@pytest.mark.parametrize("delimiter", [";", "\t"])
def test_other_delimiters_and_a_byte_order_mark(store, place, write, delimiter: str) -> None:
    lines = (PEOPLE.replace(",", delimiter), UNKNOWN.replace(",", delimiter))
    report, _ = read(store, write("people.csv", *lines, encoding="utf-8-sig"), place)
    assert report.added == 1


SAVED = 'Name;Date of birth;tm_id;Notes;;\r\nJörg\xa0Qwertz;2001-03-24;7654321.0;"left\r\nfoot";;\r\n;;;;;\r\n'


@pytest.mark.parametrize(
    "content",
    [
        SAVED.encode("utf-8-sig"), SAVED.encode("cp1252"), SAVED.replace(";", "\t").encode("utf-16"),
        SAVED.replace("\r\n", "\r").encode(), f"sep=;\r\n{SAVED}".encode(), f"sep=;;;;;\r\n{SAVED}".encode(),
        f'"sep=;";;;;;\r\n{SAVED}'.encode(), f"sep=;,,,,,\r\n{SAVED.replace(';', ',')}".encode(),
    ],
)  # fmt: skip
def test_a_list_is_read_as_spreadsheets_save_it(store, place, tmp_path: Path, content: bytes) -> None:
    (tmp_path / "p.csv").write_bytes(content)
    report, register = read(store, tmp_path / "p.csv", place)
    person = register.people["n:jorg-qwertz-2001"]
    assert (report.rows, report.unreadable, report.unknown_columns) == (1, (), ("notes",))
    assert (person.name, person.born, person.tm_id) == ("Jörg Qwertz", "2001-03-24", "7654321")
    assert (report.encoding == "Windows-1252") is (content == SAVED.encode("cp1252"))


@pytest.mark.parametrize("above", ["Our squad;\n;\n", 'sep=;\n"Done" deals, June, July\n', "Squad;as of June\n"])
@pytest.mark.parametrize(
    ("kind", "rows"),
    [
        ("people", "Name;Born\nAl Zzyzx;2001"),
        ("clubs", "name;country\nQwertz Town;ENG"),
        ("windows", "country;season;kind;opens;closes\nISL;2025;summer;2025-07-17;2025-08-13"),
    ],
)
def test_a_title_may_stand_above_the_header(store, write, above: str, kind: str, rows: str) -> None:
    report = import_file(write("list.csv", above + rows, "broken"), store)
    assert (report.kind, report.added + report.merged) == (kind, 1)
    assert [fault.line for fault in report.unreadable] == [above.count("\n") + 3]


def test_a_row_that_sorting_has_put_above_the_header_is_named(store, write) -> None:
    report = import_file(write("p.csv", "Al Zzyzx,2001,ENG", "name,born,nationality", "Zed Qwertz,2002,ENG"), store)
    assert (report.added, [fault.line for fault in report.unreadable]) == (1, [1])


def test_the_header_of_a_joined_file_is_no_club(store, write) -> None:
    report = import_file(write("c.csv", "name,country", "Qwertz Town,ENG", "name,country", "Zzyzx City,ENG"), store)
    assert (report.rows, report.added) == (2, 2)


def test_a_header_without_names_is_named_and_not_its_title(store, write) -> None:
    with pytest.raises(DataFileError, match=r"line 2 does not tell .* It has born, player;"):
        import_file(write("p.csv", "Our squad,,", ",player,born", "0,Al Zzyzx,2001"), store)


@pytest.mark.parametrize(
    ("cell", "other", "born"),
    [
        ("4.3.2001", "1999", "2001-03-04"), ("04/03/2001", "24/03/1999", "2001-03-04"),
        ("4/3/2001", "3/24/1999", "2001-04-03"), ("2001-03-04 00:00:00", "1999", "2001-03-04"),
        ("04/03/2001", "1999", None), ("20010304", "1999", None), ("2001-W12", "1999", None),
    ],
)  # fmt: skip
def test_a_day_is_read_where_the_file_shows_its_order(store, place, write, cell, other, born) -> None:
    _, register = read(store, write("p.csv", "id,name,date_of_birth", f"n:a,Al Zzyzx,{cell}", f"n:b,Bo,{other}"), place)
    assert (register.people["n:a"].born if "n:a" in register.people else None) == born


def test_a_spell_needs_its_days(store, write) -> None:
    report = import_file(write("p.csv", "name,spells", "Al,Q1422@2020..", "Bo,Q1422@then..now", "Cy,Q1422@"), store)
    assert [fault.reason[:19] for fault in report.unreadable] == ["a spell's day 'then", "spell 'Q1422@' is n"]


def test_a_club_that_is_not_known_is_counted(store, write) -> None:
    report = import_file(write("p.csv", "name,club", "Al Zzyzx,Qwertz Town", "Bo Zzyzx,Juventus", "Cy Zzyzx,"), store)
    assert report.unknown_values == {"club 'Qwertz Town'": 1}


@pytest.mark.parametrize(
    ("lines", "said"),
    [
        (("name,date_of_birth", "Al Zzyzx,36974"), "1 of 1 rows can't be read; line 2: date of birth '36974'"),
        (("name,date_of_birth,born", "Al Zzyzx,2001,"), "two columns for `born`"),
        (("PK\x03\x04",), "is a workbook"),
    ],
)
def test_a_file_that_gives_nothing_leaves_its_earlier_rows(store, write, lines, said: str) -> None:
    import_file(write("people.csv", PEOPLE, UNKNOWN), store)
    with pytest.raises((DataFileError, SourceUnusable), match=said):
        import_file(write("people.csv", *lines), store)
    assert [row.record.id for row in store.people()] == ["n:new"]


def test_a_list_may_have_few_columns_in_any_order(store, place, write) -> None:
    report, register = read(store, write("p.csv", "Birth Year,Name", "1998.0,Anna Berg"), place)
    assert report.added == 1
    assert register.people["n:anna-berg-1998"].born == "1998"


def test_names_in_other_letters_are_kept(store, place, write) -> None:
    _, register = read(store, write("p.csv", "id,name,date_of_birth", "ea:1,阪口 夢穂,1987-10-15"), place)
    assert register.people["ea:1"].name == "阪口 夢穂"


def test_imported_names_of_two_letters_are_not_searched_for(store, place, write) -> None:
    _, register = read(store, write("p.csv", "id,name,date_of_birth", "n:jo,Jô,1987-03-20"), place)
    assert "n:jo" in register.people
    assert all(entry.id != "n:jo" for entry in register.index.lookup("Jo"))


def test_clubs_are_merged_by_id_number_and_name(store, place, write) -> None:
    rows = (
        "Q1543,A.C. Milan,Italy,Meneghini,m,IT1,5",
        "tm:506,Juve of Turin,Italy,,m,IT1,506",
        "of:roma,AS Roma,Italy,Roma Zzz,m,,",
        "of:new,Zzyzx United,England,Zzyzx,m,GB2,",
    )
    report, register = read(store, write("clubs.csv", CLUBS, *rows), place)
    assert (report.kind, report.merged, report.added) == ("clubs", 3, 1)
    assert "Meneghini" in {name.text for name in register.clubs["Q1543"].names}
    assert "Juve of Turin" in {name.text for name in register.clubs["Q1422"].names}
    assert register.clubs["of:new"].league == "eng.2"
    assert not {"tm:506", "of:roma"} & register.clubs.keys()


def test_a_club_of_another_nation_or_gender_is_another(store, place, write) -> None:
    rows = ("of:a,Juventus,Brazil,,m,,", "of:b,Juventus,Italy,,w,,", "of:c,Juventus,,,m,,")
    report, register = read(store, write("clubs.csv", CLUBS, *rows), place)
    assert report.added == 3
    assert next(entry.id for entry in register.index.lookup("Juventus")) == "Q1422"


def test_a_shipped_clubs_name_stays_its_own(store, place, write) -> None:
    """An alias that is another club's name comes after it; one that is a nation's or a paper's is not searched for."""
    rows = ("of:a,Zzyzx Town,England,Arsenal|Austria|ABC|Zz,m,,", "Q1422,Juventus,Italy,Milan|Austria,m,,")
    _, register = read(store, write("clubs.csv", CLUBS, *rows), place)
    arsenal = [(e.id == "of:a", e.kind.name) for e in register.index.lookup("Arsenal")]
    assert (True, "CLUB_NICKNAME") in arsenal
    assert (True, "CLUB") not in arsenal
    for name in ("Austria", "ABC", "Zz"):
        assert all(entry.id not in ("of:a", "Q1422") for entry in register.index.lookup(name)), name
    assert "CLUB" not in {e.kind.name for e in register.index.lookup("Milan") if e.id == "Q1422"}


def test_a_town_of_several_clubs_becomes_the_name_of_none(store, place, write) -> None:
    _, register = read(store, write("clubs.csv", CLUBS, "Q1422,Juventus,Italy,Berlin|Zzyzx,m,,"), place)
    assert [entry.id for entry in register.index.lookup("Zzyzx")] == ["Q1422"]
    assert {entry.kind.name for entry in register.index.lookup("Berlin")} == {"CITY"}


def test_people_are_at_the_club_that_theirs_was_merged_into(store, place, write) -> None:
    import_file(write("people.csv", PEOPLE, UNKNOWN.replace("Q1422", "of:juve")), store)
    _, register = read(store, write("clubs.csv", CLUBS, "of:juve,Juventus,Italy,,m,,"), place)
    assert register.people["n:new"].club_id == "Q1422"


def test_a_club_given_by_name_alone_is_found(store, place, write) -> None:
    _, register = read(store, write("people.csv", PEOPLE, UNKNOWN.replace("Q1422", "")), place)
    assert register.people["n:new"].club_id == "Q1422"


@pytest.mark.parametrize("header", ["name", "a,b,c", "", "id,name,gender", "country,league"])
def test_a_list_of_neither_is_refused(store, write, header: str) -> None:
    with pytest.raises(DataFileError, match="does not tell whether these are people or clubs"):
        import_file(write("list.csv", header, "x,y,z"), store)
    assert store.empty


def test_a_missing_file_is_refused(store, tmp_path: Path) -> None:
    with pytest.raises(SourceUnusable, match=r"nowhere\.csv.*Give the path of a CSV file"):
        import_people(tmp_path / "nowhere.csv", store)
    with pytest.raises(SourceUnusable):
        import_clubs(tmp_path, store)


@needs_shared
@pytest.mark.long
def test_the_big_lists_go_in_whole(store, place) -> None:
    clubs = import_file(SHARED / "data" / "clubs.csv", store)
    people = import_file(SHARED / "data" / "people.csv", store)
    assert (clubs.rows, people.rows) == (6_260, 52_494)
    assert not clubs.unreadable
    assert not people.unreadable
    assert clubs.merged > 1_000
    assert people.merged > 1_000
    register = load_register(path=place)
    assert len(register.people) > 50_000


def test_a_name_typed_in_plain_letters_is_the_same_person(store, place, write) -> None:
    rows = ("Antonio Ruediger,1993,Germany", "Zzyzx Grønbæß,2001,Denmark")
    report, register = read(store, write("people.csv", "name,birth_year,nationality", *rows), place)
    assert (report.merged, report.added) == (1, 1)
    for typed in ("Zzyzx Gronbaess", "Zzyzx Groenbaess"):
        assert [person.name for person in register.people_called(typed)] == ["Zzyzx Grønbæß"]


def test_two_lists_that_count_their_rows_make_no_one_of_two_strangers(store, place, write) -> None:
    import_file(write("a.csv", "id,name,nationality", "1,Zzyzx Qwertz,Sweden", "2,Yxcv Asdf,Sweden"), store)
    report, register = read(store, write("b.csv", "id,name,nationality", "1,Uiop Hjkl,Spain", "2,Y. Asdf,"), place)
    assert report.merged == 1
    assert "is Zzyzx Qwertz in another list" in report.unreadable[0].reason
    assert not register.people["1"].names


def test_marks_for_empty_cells_are_empty(store, place, write) -> None:
    rows = ("NA,Zzyzx Qwertz,NA,NA", "NA,Yxcv Asdf,2001,NA", "#N/A,#N/A,#N/A,#N/A", ",Na,2002,0", ",Nan,2002,0")
    report, register = read(store, write("people.csv", "id,name,birth_year,tm_id", *rows), place)
    assert (report.rows, report.added) == (4, 4)
    assert not any(person.tm_id for person in register.people.values() if not person.shipped)


def test_a_surname_before_a_comma_goes_behind(store, place, write) -> None:
    rows = ('a,"Perin, Mattia",1992-11-10', 'b,"van Qwertz, Zzyzx",', 'c,"Yxcv Asdf, Jr.",', 'd,"Uiop, Hjkl, Jr.",')
    report, register = read(store, write("people.csv", "id,name,date_of_birth", *rows), place)
    assert (report.merged, report.added) == (1, 3)
    assert [register.people[id_].name for id_ in "bcd"] == ["Zzyzx van Qwertz", "Yxcv Asdf, Jr.", "Hjkl Uiop Jr."]


def test_a_list_of_women_without_genders_doubles_nobody(store, place, write, shipped) -> None:
    (known,) = shipped.people_called("Lauren James")
    rows = (f"Lauren James,{known.born},Chelsea", "Zelda Qwertz,2003-04-05,Arsenal Women")
    report, register = read(store, write("women.csv", "name,date_of_birth,club", *rows), place)
    assert (report.merged, report.added, report.conflicts) == (1, 1, ())
    assert [one.gender for one in register.people_called("Zelda Qwertz")] == ["w"]


@pytest.mark.parametrize("header", ["Name,Club,League,Country,Age", "Name,Club,League,Country,Position"])
def test_players_with_country_and_league_are_no_clubs(store, write, header: str) -> None:
    assert import_file(write("squad.csv", header, "Zzyzx Qwertz,Millwall,GB2,England,"), store).kind == "people"


def test_another_club_without_a_day_is_a_conflict(store, place, write) -> None:
    import_file(write("summer.csv", "name,date_of_birth,club", "Zzyzx Qwertz,2001-05-06,Millwall"), store)
    report = import_file(write("winter.csv", "name,date_of_birth,club", "Zzyzx Qwertz,2001-05-06,Leeds United"), store)
    (conflict,) = report.conflicts
    assert (conflict.field, conflict.known) == ("club", "Millwall")
    assert conflict.theirs.startswith("Leeds United (add club_as_of")


@pytest.mark.parametrize(("club", "people"), [("Millwall", 1), ("Leeds United", 2)])
def test_a_row_without_a_birth_is_the_team_mate_of_another_list(store, place, write, club: str, people: int) -> None:
    import_file(write("squad.csv", "name,date_of_birth,club", "Zzyzx Qwertz,2001-05-06,Millwall"), store)
    _, register = read(store, write("scouted.csv", "name,club", f"Zzyzx Qwertz,{club}"), place)
    assert len(register.people_called("Zzyzx Qwertz")) == people


@pytest.mark.parametrize(
    ("name", "typed"), [("Zoran Đurđić", "Zoran Djurdjic"), ("Zyx Bjørnsgård", "Zyx Bjoernsgaard")]
)
def test_a_name_is_found_as_it_is_typed(store, place, write, name: str, typed: str) -> None:
    _, register = read(store, write("people.csv", "name,birth_year", f"{name},2001"), place)
    assert [one.name for one in register.people_called(typed)] == [name]


def test_namesakes_with_ids_of_their_own_stay_two(store, write) -> None:
    rows = ("my:1,Zzyzx Qwertz,Benfica", "my:2,Zzyzx Qwertz,Benfica")
    assert import_file(write("squad.csv", "id,name,club", *rows), store).added == 2

"""The commands on rumours, as a user runs them."""

import json
import zipfile
from pathlib import Path

import pytest

from mercato.errors import LedgerError, Misused
from mercato.interfaces.cli.serve import make_app
from mercato.interfaces.wording.rumours import lead_words
from mercato.ledger import Ledger
from mercato.model import ClaimKind, ClubRef, Condition, Deal, Money, MoneyKind, PersonRef
from mercato.model.reports import Lead
from mercato.register import Register
from mercato.rumours.store import RumourStore
from tests.cli.support import mercato
from tests.rumours.made import move, say
from tests.rumours.running import Run, rows


def test_rumours_filters(run: Run) -> None:
    assert len(rows(run("rumours", "--json"))) == 11
    assert len(rows(run("rumours", "--json", "--to", "Milan", "--person", "perin"))) == 3
    assert len(rows(run("rumours", "--json", "--club", "rossoneri", "--min-origins", "3"))) in (0, 1)
    assert len(rows(run("rumours", "--json", "--to", "AC Milan", "--min-origins", "3"))) == 1
    assert {r["window"] for r in rows(run("rumours", "--json", "--window", "2019-summer"))} == {"2019-summer"}
    assert len(rows(run("rumours", "--json", "--country", "eng"))) == 1
    assert len(rows(run("rumours", "--json", "--stage", "rejected"))) == 1
    assert len(rows(run("rumours", "--json", "--kind", "exit"))) == 1
    assert len(rows(run("rumours", "--json", "--changed-since", "2025-10-01"))) == 1
    assert len(rows(run("rumours", "--json", "--from", "Liverpool"))) == 1
    assert len(rows(run("rumours", "--json", "--limit", "2"))) == 2
    news = [str(r["standing"]["last_news_at"]) for r in rows(run("rumours", "--json"))]  # type: ignore[index]
    assert news == sorted(news, reverse=True)


def test_a_window_that_is_none_is_misuse(run: Run) -> None:
    result = run("rumours", "--window", "summer")
    assert result.exception is not None
    assert "2025-summer" in str(result.exception)


@pytest.mark.parametrize(
    "asked", [("club", "Juventus", "--window", "2025"), ("person", " "), ("rates", "convert", "nan", "GBP")]
)
def test_what_means_nothing_is_misuse(run: Run, asked: tuple[str, ...]) -> None:
    assert isinstance(run(*asked).exception, Misused)


@pytest.mark.parametrize(("stage", "line"), [("done", "done"), ("bid", "window closed · stage: bid")])
def test_a_stage_is_told_from_the_status(run: Run, tmp_path: Path, stage: str, line: str) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Fulham", "Lazio", stage))
    assert f"\n{line} · window closes" in run("rumour", "Novello").stdout


def test_a_rumour_tells_who_denied_it_and_the_ids_of_its_rivals(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Fulham", "Lazio"))
        say(ledger, "2024-07-02", "Bild", move("Ada Novello", "Arsenal", "Roma", "denied", cites=["Kicker"]))
    denied, rival = (str(found["id"])[:8] for found in rows(run("person", "Novello", "--json")))
    told = run("rumour", denied).stdout
    for part in ("2024-07-02  in Kicker → Bild", f"{rival}  move Fulham", "from 1 report\n", "mercato split"):
        assert part in told


def test_a_rumour_that_stood_otherwise_is_not_called_unseen(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Fulham", "Lazio"))
        say(ledger, "2024-07-09", "Bild", move("Ada Novello", "Fulham", "Lazio", "done"))
    asked = ("rumours", "--person", "Novello", "--stage", "done", "--as-of")
    assert "No rumour matches" in run(*asked, "2024-07-05").stderr
    assert "had seen no such rumour" in run(*asked, "2024-06-05").stderr


def test_one_rumour_is_told(run: Run) -> None:
    (found,) = rows(run("rumours", "--json", "--to", "AC Milan", "--min-origins", "3"))
    told = run("rumour", str(found["id"])[:8], "--as-of", "2025-07-02").stdout
    for part in (
        "independent origins: 3 (Corriere dello Sport, Tuttosport, Gazzetta dello Sport), from 6 reports",
        "[Corriere dello Sport, 2025-06-08 or 2025-06-09, seen through 2]",
        "SoccerForAll24 (echo)",
        "the dates don't tell",
        "conflict: contract until; taken: 2027-06",
        "move Como: interest",
    ):
        assert part in told
    as_json = rows(run("rumour", str(found["id"]), "--json"))[0]
    assert as_json["independent_origins"] == ["Corriere dello Sport", "Tuttosport", "Gazzetta dello Sport"]


def test_an_unknown_rumour_is_named(run: Run) -> None:
    result = run("rumour", "zzz")
    assert "zzz" in str(result.exception)


def test_person_and_club(run: Run) -> None:
    told = run("person", "Perin").stdout
    assert "contract until 2027-06" in told
    assert "→ Como" in told
    club = run("club", "Juventus", "--as-of", "2025-07-02").stdout
    assert "out" in club.splitlines()
    assert "2025, 2026" in club, "the values not taken stand beside the one taken"
    sought = rows(run("club", "AC Milan", "--as-of", "2025-06-10", "--json"))[0]["sought"]
    assert {"position": "goalkeeper", "people": ["Mattia Perin"]} in sought  # type: ignore[operator]
    assert "Nothing is said" in run("person", "Nobody Atall").stderr


def test_a_club_of_which_not_all_is_shown_says_so(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "latest news" not in run("club", "Juventus", "--all").stderr
    monkeypatch.setattr("mercato.rumours.club_view.MOST", 1)
    assert "only those with the latest news" in run("club", "Juventus", "--all").stderr


def test_a_moment_is_taken_as_the_api_takes_it(run: Run) -> None:
    assert run("changes", "--since", "20250609").stdout == run("changes", "--since", "2025-06-09").stdout
    assert run("rumours", "--as-of", "0001-01-01").exit_code == 2


def test_changes_leave_out_what_is_not_new(run: Run) -> None:
    found = rows(run("changes", "--since", "2025-06-09", "--as-of", "2025-06-10", "--json"))
    outlets = [r["report"]["outlet"] for r in found if r["person"] == "Mattia Perin"]  # type: ignore[index]
    assert outlets == ["Zazoom", "Juve FC"]


def test_chain_is_drawn(run: Run) -> None:
    drawn = run("chain", "Maignan", "--as-of", "2025-06-10").stdout.splitlines()
    assert drawn[1].startswith("Mike Maignan leaves AC Milan")
    assert drawn[4].strip().startswith("→ Juventus need a goalkeeper (inferred)")


def test_merge_split_and_undo(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Zizou Novak", "Arsenal"))
        say(ledger, "2024-07-02", "Bild", move("Jan Novak", "Arsenal"))
    merged = run("merge", "Zizou Novak", "Jan Novak", "--author", "me")
    assert merged.exit_code == 0
    assert len(rows(run("rumours", "--json", "--person", "Novak"))) == 1
    (verdict,) = rows(run("merge", "--list", "--json"))
    assert verdict["author"] == "me"
    assert run("merge", "--undo", str(verdict["number"])).exit_code == 0
    assert len(rows(run("rumours", "--json", "--person", "Novak"))) == 2
    assert run("split", "Zizou Novak", "Jan Novak").exit_code == 0
    assert "two people" in str(run("merge", "one").exception)


def test_rates_from_a_copy_of_the_banks_file(run: Run, tmp_path: Path) -> None:
    assert "about" in run("rates", "convert", "1000000", "GBP", "--on", "2025-06-06").stdout
    copy = tmp_path / "eurofxref-hist.csv"
    copy.write_text("Date,USD,GBP,\n2025-06-06,1.1411,0.84288,\n")
    assert run("rates", "update", str(copy)).exit_code == 0
    assert run("rates", "convert", "842880", "GBP", "--on", "2025-06-06").stdout.strip() == "EUR 1,000,000.00"
    copy.write_text("nonsense")
    assert run("rates", "update", str(copy)).exception is not None
    assert run("rates", "convert", "842880", "GBP", "--on", "2025-06-06").stdout.strip() == "EUR 1,000,000.00"


def test_exit_codes_in_a_process_of_its_own(tmp_path: Path) -> None:
    assert mercato("rumours", home=tmp_path).returncode == 1
    assert mercato("rumours", "--window", "x", home=tmp_path).returncode == 2
    missing = mercato("rates", "update", tmp_path / "none.csv", home=tmp_path)
    assert (missing.returncode, missing.stdout) == (1, "")
    assert "none.csv" in missing.stderr


def test_an_archive_read_as_published_can_be_asked_of_any_day(run: Run, tmp_path: Path) -> None:
    archive = tmp_path / "archive.jsonl"
    texts = {"2025-06-09": "Milan want Perin from Juventus.", "2025-07-01": "Milan are in talks for Perin."}
    lines = [{"id": day, "date": day, "url": f"https://a.example/{day}", "text": text} for day, text in texts.items()]
    archive.write_text("".join(json.dumps(line) + "\n" for line in lines), encoding="utf-8")
    late, dated = str(tmp_path / "late.sqlite"), str(tmp_path / "dated.sqlite")
    for ledger, options in ((late, ()), (dated, ("--as-published",))):
        assert run("read", str(archive), "--language", "en", "--ledger", ledger, *options).exit_code == 0
    asked = ("rumours", "--person", "Perin", "--as-of", "2025-06-10", "--json", "--ledger")
    none = run(*asked, late)
    assert rows(none) == []
    assert "--as-published" in none.stderr
    assert len(rows(run(*asked, dated))) == 1


@pytest.mark.parametrize(
    ("least", "most", "told"),
    [
        (13 * 86_400, 14 * 86_400, "13 to 14 days"),
        (0, 2 * 86_400 - 1, "up to 2 days"),
        (86_400, 3 * 86_400, "1 to 3 days"),
        (3_660, 2 * 86_400, "1 h 1 min to 2 days"),
        (25 * 3_600, 2 * 86_400, "25 h to 2 days"),
        (600, 600, "10 min"),
        (600, None, "at least 10 min"),
    ],
)
def test_a_lead_is_told_as_the_span_it_lies_in(least: int, most: int | None, told: str) -> None:
    assert lead_words(Lead(("Marca",), "AS", least, most)) == f"Marca, {told} before AS"


@pytest.fixture
def older(tmp_path: Path, register: Register, run: Run, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A ledger whose rumours were joined by another version; joining its eight articles counts as long."""
    assert run("rumours").exit_code == 0
    path = tmp_path / "ledger.sqlite"
    with Ledger.open(path) as ledger, ledger.deriving() as database:
        database.execute("UPDATE rumour_state SET value = 'older' WHERE name = 'form'")
    monkeypatch.setattr("mercato.rumours.store.LONG", 8)
    return path


@pytest.mark.usefixtures("older")
def test_rumours_of_another_form_are_joined_by_the_upgrade_and_it_says_so(run: Run) -> None:
    found = run("doctor")
    assert "8 articles are to be joined anew, as they are of another version's form" in found.stdout
    assert "mercato ledger upgrade" in found.stderr
    upgraded = run("ledger", "upgrade", "--json")
    assert (rows(upgraded)[0]["joined"], rows(upgraded)[0]["why"]) == (8, "they are of another version's form")
    assert "Joining 8 articles into rumours (all anew" in upgraded.stderr
    assert "to be joined" not in run("doctor").stdout
    again = run("ledger", "upgrade")
    assert "rumours: 0 articles joined" in again.stderr
    assert "Joining" not in run("rumours").stderr


@pytest.mark.usefixtures("older")
def test_a_question_that_joins_anew_says_so_and_prints_what_it_would_have(run: Run) -> None:
    told = run("person", "perin")
    assert "Joining 8 articles into rumours (all anew, as they are of another version's form)" in told.stderr
    quiet = run("person", "perin")
    assert quiet.stderr == ""
    assert quiet.stdout == told.stdout != ""


def test_serving_joins_before_the_first_page_and_says_so(older: Path, capsys: pytest.CaptureFixture[str]) -> None:
    make_app(older)
    assert "Joining 8 articles into rumours" in capsys.readouterr().err
    make_app(older)
    assert capsys.readouterr().err == ""


@pytest.mark.usefixtures("older")
def test_a_command_on_tables_that_can_not_be_written_says_what_it_does(
    run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refused(self: RumourStore, step: object = None) -> int:
        raise LedgerError("no right to write")

    monkeypatch.setattr(RumourStore, "update", refused)
    found = run("rumours", "--json")
    assert len(rows(found)) == 11
    assert "joins all articles in memory. no right to write" in found.stderr
    assert run("ledger", "upgrade").exit_code == 1


def test_a_long_table_is_cut_and_says_so(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("mercato.interfaces.cli.rumours._SHOWN", 3)
    assert "the first 3" in run("rumours").stderr
    assert len(rows(run("rumours", "--json"))) == 11


def test_names_that_mean_nothing_or_too_much_are_said(run: Run) -> None:
    for slip in ("Arsenl", "Arsnal"):
        assert "Did you mean Arsenal?" in run("rumours", "--to", slip).stderr
    assert "is no country" in str(run("rumours", "--country", "XYZ").exception)
    assert rows(run("rumours", "--json", "--country", "England")) == rows(run("rumours", "--json", "--country", "ENG"))
    assert "nor any rumour has 'Foo'" in run("merge", "Foo", "Mattia Perin").stderr
    assert "register has them as two" in run("merge", "Harry Kane", "Lionel Messi").stderr
    assert "Harry Kane (" in run("merge", "--list").stdout
    assert rows(run("split", "--json", "Harry Kane", "Lionel Messi"))[0]["kind"] == "not the same person"


@pytest.mark.parametrize(("option", "count"), [("--limit", 11), ("--min-origins", 0)])
def test_a_number_beyond_any_database_is_just_great(run: Run, option: str, count: int) -> None:
    assert len(rows(run("rumours", "--json", option, "9" * 30))) == count


def test_a_row_is_shown_by_its_address(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Bild", text="A quiet day.", key="row 1", address="https://example.org/quiet")
    assert run("show", "https://example.org/quiet").stdout.startswith("row 1 · Bild")


def test_a_merge_by_surnames_joins_those_who_bear_them(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        for name in ("Tomo Brankovic", "Tommy Brancowitz", "Ivo Zelenko", "Ana Zelenko"):
            say(ledger, "2024-07-01", "Bild", move(name, "Fulham"))
    assert run("merge", "Brankovic", "Brancowitz").exit_code == 0
    assert len(rows(run("rumours", "--json", "--to", "Fulham"))) == 3
    assert "Ana Zelenko, Ivo Zelenko" in str(run("merge", "Zelenko", "Brankovic").exception)
    assert "Brankovic @ Fullham" in run("split", "Brankovic @ Fullham", "Ivo Zelenko").stderr


def test_a_person_has_his_price(run: Run, tmp_path: Path) -> None:
    clause = Money(6e7, 6e7, "EUR", MoneyKind.RELEASE_CLAUSE)
    price = move("Ada Novello", None, stage=None, kind=ClaimKind.PRICE, club="Roma", fee=clause)
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Bild", price)
    assert "release clause EUR 60,000,000 Bild" in " ".join(run("person", "Novello").stdout.split())


def test_a_verdict_that_is_taken_back_is_told_in_json(run: Run) -> None:
    (verdict,) = rows(run("merge", "--json", "Tomo Brankovic", "Tommy Brancowitz"))
    assert rows(run("merge", "--json", "--undo", str(verdict["number"]))) == [{"withdrawn": verdict["number"]}]


def test_a_rumour_shows_what_its_person_costs(run: Run, tmp_path: Path) -> None:
    clause = Money(6e7, 6e7, "EUR", MoneyKind.RELEASE_CLAUSE)
    price = move("Ada Novello", None, stage=None, kind=ClaimKind.PRICE, club="Roma", fee=clause)
    loan = move("Ada Novello", "Fulham", "Roma", deal=Deal.LOAN_OPTION, fee=Money(2e7, 2e7, "EUR", MoneyKind.OPTION))
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Bild", price)
        say(ledger, "2024-07-02", "Marca", loan)
    (rumour,) = rows(run("rumours", "--json", "--person", "Novello"))
    shown = " ".join(run("rumour", str(rumour["id"])).stdout.split())
    assert "release clause EUR 60,000,000 Bild" in shown
    assert "to buy: EUR 20.0m (option, Marca" in shown


def test_verdicts_call_people_as_a_user_would(run: Run) -> None:
    assert run("split", "Tomo Brankovic @ Fulham", "Tomo Brankovic @ Celtic").exit_code == 0
    listed = " ".join(run("merge", "--list").stdout.split())
    assert "Tomo Brankovic @ Fulham" in listed
    assert "Tomo Brankovic @ Celtic" in listed


def test_an_old_rumour_shows_no_price_of_later_years(run: Run, tmp_path: Path) -> None:
    price = move("Ada Novello", None, stage=None, kind=ClaimKind.PRICE, club="Roma", fee=Money(6e7, 6e7, "EUR"))
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2019-07-02", "Marca", move("Ada Novello", "Fulham", "Roma"))
        say(ledger, "2024-07-01", "Bild", price)
    (rumour,) = rows(run("rumours", "--json", "--person", "Novello"))
    assert "60,000,000" in run("person", "Novello").stdout
    assert "60,000,000" not in run("rumour", str(rumour["id"])).stdout


def test_a_club_counts_the_interest_that_is_no_longer_told(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-03-01", "Marca", move("Ada Novello", "Fulham"), move("Bea Lindqvist", "Fulham", stage="bid"))
        say(ledger, "2024-07-01", "Bild", move("Cleo Marchetti", "Fulham"))
    asked = ("club", "Fulham", "--as-of", "2024-07-10")
    shown = run(*asked).stdout
    assert [name in shown for name in ("Novello", "Lindqvist", "Marchetti")] == [False, True, True]
    assert "1 rumour of mere interest" in shown
    assert "Novello" in run(*asked, "--all").stdout
    assert "Novello" in run(*asked, "--json").stdout


def test_a_signing_that_is_not_believed_is_marked_in_the_list(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Fulham", "Roma", confidence=0.9))
        say(ledger, "2024-07-02", "Bild", move("Ada Novello", "Fulham", "Roma", "done", confidence=0.5))
    assert "(doubted)" in run("rumours", "--person", "Novello").stdout


def test_a_rumour_names_the_break_at_the_head_of_its_chain(run: Run, tmp_path: Path) -> None:
    leaves = Condition("if she goes", None, ClaimKind.EXIT, PersonRef("Bea Lindqvist"), from_=ClubRef("Fulham"))
    renews = move("Bea Lindqvist", None, stage="done", kind=ClaimKind.STAY, club="Fulham")
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Fulham", "Roma", condition=leaves))
        say(ledger, "2024-07-10", "Bild", renews)
    (rumour,) = rows(run("rumours", "--json", "--person", "Novello"))
    told = 'broken: "Bea Lindqvist leaves Fulham": stays with Fulham'
    assert told in run("rumour", str(rumour["id"]), "--as-of", "2024-07-20").stdout
    assert "broken" not in run("rumour", str(rumour["id"]), "--as-of", "2024-07-05").stdout


def test_a_rumour_tells_that_its_condition_has_come_true(run: Run, tmp_path: Path) -> None:
    leaves = Condition("if she goes", None, ClaimKind.EXIT, PersonRef("Bea Lindqvist"), from_=ClubRef("Fulham"))
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Fulham", "Roma", condition=leaves))
        say(ledger, "2024-07-10", "Bild", move("Bea Lindqvist", "Everton", "Fulham", "done"))
    (rumour,) = rows(run("rumours", "--json", "--person", "Novello"))
    told = 'happened: "Bea Lindqvist leaves Fulham": reported as done'
    assert told in run("rumour", str(rumour["id"]), "--as-of", "2024-07-20").stdout
    assert "happened" not in run("rumour", str(rumour["id"]), "--as-of", "2024-07-05").stdout


@pytest.mark.parametrize(("day", "is_past"), [("2025-07-20", False), ("2025-12-01", True)])
def test_a_club_shows_all_of_a_past_window(run: Run, day: str, is_past: bool) -> None:
    asked = ("club", "Juventus", "--window", "2025-summer", "--as-of", day)
    assert (run(*asked).stdout == run(*asked, "--all").stdout) is is_past


def test_a_verdict_is_not_listed_while_a_later_one_overrules_it(run: Run) -> None:
    def listed() -> list[object]:
        return [verdict["number"] for verdict in rows(run("merge", "--list", "--json"))]

    run("merge", "Zizou Novak", "Jan Novak")
    run("merge", "Ada Novello", "Adda Novello")
    run("split", "Jan Novak", "Zizou Novak")
    assert listed() == [2, 3]
    run("merge", "--undo", "3")
    assert listed() == [1, 2]


def test_a_shorter_file_of_rates_takes_no_older_ones_away(run: Run, tmp_path: Path) -> None:
    copy = tmp_path / "mine.csv"
    for text in ("Date,USD,GBP\n2021-06-09,2,0.5\n", "Date,USD\n2025-06-06,5\n2021-06-09,4\n"):
        copy.write_text(text)
        assert run("rates", "update", str(copy)).exit_code == 0
    for currency, day, euros in (("GBP", "2021-06-09", 40), ("USD", "2021-06-09", 5), ("USD", "2025-06-06", 4)):
        assert run("rates", "convert", "20", currency, "--on", day).stdout == f"EUR {euros}.00\n"
    copy.write_text("Date,Open,Close\n2025-06-06,0.84,0.85\n")
    assert "no currency" in str(run("rates", "update", str(copy)).exception)


def test_rates_from_the_banks_file_of_one_day(run: Run, tmp_path: Path) -> None:
    copy = tmp_path / "eurofxref.csv"
    copy.write_text("Date, USD, GBP, \n05 June 2025, 1.1411, 0.8, \n")
    assert run("rates", "update", str(copy)).exit_code == 0
    assert run("rates", "convert", "800", "GBP", "--on", "2025-06-05").stdout.strip() == "EUR 1,000.00"
    copy.write_text("Date, USD, GBP, \n31 June 2025, 1.1411, 0.8, \n")
    assert "'31 June 2025' is no date" in str(run("rates", "update", str(copy)).exception)


def test_the_file_of_one_day_may_be_packed(run: Run, tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "eurofxref.zip", "w") as packed:
        packed.writestr("eurofxref.csv", "Date, GBP, \n05 June 2025, 0.8, \n")
    assert "2025-06-05" in run("rates", "update", str(tmp_path / "eurofxref.zip")).stderr

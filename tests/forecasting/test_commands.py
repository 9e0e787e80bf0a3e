"""The commands on outcomes and forecasts, as a user runs them."""

import json
from contextlib import closing
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from mercato.forecasting.backtest import Backtest, Plan
from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.forecasts import Forecast
from mercato.forecasting.kept import SCORES, Kept
from mercato.forecasting.outcomes import end_of
from mercato.forecasting.parts import parts
from mercato.forecasting.periods import cases_between, items_of
from mercato.forecasting.tables import store_place
from mercato.interfaces.backtest_page import page
from mercato.interfaces.cli.main import main
from mercato.interfaces.forecasting import open_store
from mercato.ledger import Ledger
from mercato.model import Block, BlockKind, Document, ReaderVersion, Stage
from mercato.register import load_shipped
from mercato.rumours.verdicts import VerdictKind, record
from tests.forecasting.made import said, season, world

STEPS = ((date(2021, 7, 1), Stage.INTEREST), (date(2021, 8, 30), Stage.ADVANCED))


@pytest.fixture
def ledger(tmp_path, monkeypatch):
    """A ledger with a season of made reports, read in at one go."""
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "home"))
    path = tmp_path / "l.sqlite"
    claims, _ = season()
    with Ledger.open(path, create=True) as opened, opened.writing():
        for stored in claims[:120]:
            source, text = stored.source, f"{stored.claim.person.name} again"
            block = Block(BlockKind.PARAGRAPH, 0, len(text))
            document = Document(
                source.id, source.key, text, (block,), outlet=source.outlet, published=source.published, language="en"
            )
            opened.append(document, [stored.claim])
    return path


def run(capsys, *arguments):
    code = main([str(argument) for argument in arguments])
    out = capsys.readouterr()
    return code, out.out, out.err


@pytest.fixture
def moves(tmp_path):
    path = tmp_path / "moves.csv"
    rows = ["player,from,to,season,window,kind,seen"]
    rows += [f"Cover {name},Fleet,{name},2021/22,summer,permanent,both" for name in ("Ashford", "Bexley", "Corby")]
    path.write_text("\n".join([*rows, "Player N1,Fleet,Ashford,2021/22,summer,permanent,both"]), encoding="utf-8")
    return path


def test_outcomes_are_imported_once_and_listed(capsys, ledger, moves):
    assert "No outcomes yet" in run(capsys, "outcomes", "--ledger", ledger)[2]
    assert "4 moves, 4 of them new" in run(capsys, "outcomes", "import", "--ledger", ledger, moves)[1]
    assert "4 moves, 0 of them new" in run(capsys, "outcomes", "import", "--ledger", ledger, moves)[1]
    code, out, _ = run(capsys, "outcomes", "--ledger", ledger, "--json")
    assert (code, json.loads(out)) == (0, {"list": "moves.csv", "window": "2021-summer", "moves": 4})


def test_a_file_that_is_no_list_of_moves_is_a_plain_failure(capsys, ledger, tmp_path):
    (tmp_path / "bad.csv").write_text("a,b\n1,2\n")
    code, _, err = run(capsys, "outcomes", "import", "--ledger", ledger, tmp_path / "bad.csv")
    assert code == 1
    assert "Columns that are understood" in err
    assert run(capsys, "outcomes", "import", "--ledger", ledger, tmp_path / "none.csv")[0] == 1


def test_a_forecast_adds_up_is_kept_and_is_scored_when_its_window_is_over(capsys, ledger, moves):
    run(capsys, "outcomes", "import", "--ledger", ledger, moves)
    asked = ("forecast", "--ledger", ledger, "--by-date", "--at", "2021-07-10", "--json")
    code, out, err = run(capsys, *asked)
    said_then = [json.loads(line) for line in out.splitlines()]
    assert code == 0
    assert said_then
    for one in said_then:
        assert one["why_not"] or abs(sum(chance["probability"] for chance in one["chances"]) - 1) < 1e-9
    assert f"{len(said_then)} of them new" in err
    assert " 0 of them new" in run(capsys, *asked)[2]
    code, out, err = run(capsys, "score", "--ledger", ledger, "--by-date", "--at", "2021-08-01")
    assert (code, out) == (0, "")
    assert "0 of them with their window over" in err
    assert run(capsys, "score", "--ledger", ledger, "--by-date")[1].startswith("model")
    rows = run(capsys, "score", "--ledger", ledger, "--by-date", "--each")[1].splitlines()
    one = json.loads(run(capsys, "score", "--ledger", ledger, "--by-date", "--json")[1].splitlines()[0])
    assert any(row.startswith(one["person"]) and row.endswith(f" {one['probability']:.0%}") for row in rows)
    assert run(capsys, "score", "--ledger", ledger, "--each")[1].splitlines() == rows


def test_without_by_date_an_archive_read_today_says_nothing_of_the_past(capsys, ledger):
    _, out, err = run(capsys, "forecast", "--ledger", ledger, "--at", "2021-07-10", "--json")
    assert out == ""
    assert "--by-date" in err


def test_a_typo_another_window_and_too_early_a_day_each_get_their_own_advice(capsys, ledger):
    asked = ("forecast", "--ledger", ledger, "--by-date")
    code, _, err = run(capsys, *asked, "Playr N1")
    assert code == 1
    assert "Did you mean: Player N1" in err
    assert "Give a later --as-of" in run(capsys, *asked, "Player N1", "--as-of", "2020-01-01")[2]
    advice = run(capsys, *asked, "Player N1")[2].partition("try ")[2].strip(".\n").split()
    _, out, err = run(capsys, *asked, "Player N1", *advice)
    assert "2021-summer" in out
    assert err.startswith("1 forecast by")


def test_a_verdict_joins_two_people_in_forecasts_too(capsys, ledger):
    asked = ("forecast", "--ledger", ledger, "--by-date", "--as-of", "2021-08-01", "--json", "Player N1")
    before = json.loads(run(capsys, *asked)[1])
    with Ledger.open(ledger) as opened:
        record(opened, VerdictKind.SAME, "p:Player N1", "p:Player N0", "a tester")
    assert (before["person_key"], json.loads(run(capsys, *asked)[1])["person_key"]) == ("p:Player N1", "p:Player N0")


def test_options_before_import_are_refused_and_nothing_is_written(capsys, ledger, moves):
    code, _, err = run(capsys, "outcomes", "--ledger", ledger, "--json", "import", moves)
    assert code == 2
    assert "behind the command" in err
    assert "No outcomes yet" in run(capsys, "outcomes")[2]


def test_a_league_that_no_row_has_and_a_day_to_come_are_refused(capsys, ledger, tmp_path):
    path, asked = tmp_path / "m.csv", ("outcomes", "import", "--ledger", ledger)
    head = "player,from,to,date,league,kind\nAda Rossi,Fleet,Corby,"
    path.write_text(head + "2021-07-01,Serie A,")
    code, _, err = run(capsys, *asked, path, "--covers", "Narnia")
    assert (code, "Narnia" in err, "Serie A" in err) == (2, True, True)
    assert run(capsys, *asked, path, "--covers", "Serie A")[0] == 0
    path.write_text(head + "2099-07-01,Serie A,")
    code, _, err = run(capsys, *asked, path)
    assert (code, "m.csv:2: the date 2099-07-01 is yet to come" in err) == (1, True)
    path.write_text(head + "2099-07-01,Serie A,loan_end")
    assert run(capsys, *asked, path)[0] == 0


def test_records_say_what_is_missing_and_what_the_rate_is(capsys, ledger, moves):
    asked = ("records", "--ledger", ledger, "--by-date")
    code, out, err = run(capsys, *asked)
    assert (code, out, "outcomes import" in err) == (0, "", True)
    run(capsys, "outcomes", "import", "--ledger", ledger, moves)
    assert "drawn toward" in run(capsys, *asked)[2]
    assert "other days" in run(capsys, *asked, "--until", "2020-01-01")[2]
    code, _, err = run(capsys, *asked, "--since", "2021-08-01", "--until", "2021-07-01")
    assert (code, "later than --until" in err) == (2, True)


def test_records_list_sources_and_an_unknown_one_gets_the_nearest_names(capsys, ledger, moves):
    run(capsys, "outcomes", "import", "--ledger", ledger, moves)
    code, out, _ = run(capsys, "records", "--ledger", ledger, "--by-date", "--json")
    found = [json.loads(line) for line in out.splitlines()]
    assert code == 0
    assert {record["source"] for record in found} == {"good.example", "fair.example", "poor.example"}
    assert "came true" in run(capsys, "source", "--ledger", ledger, "--by-date", "good.example")[1]
    code, _, err = run(capsys, "source", "--ledger", ledger, "--by-date", "god.example")
    assert code == 1
    assert "good.example" in err


def test_a_word_of_a_sources_name_gets_the_whole(capsys, tmp_path):
    (tmp_path / "a.txt").write_text("Leeds want Genoa winger Marco Bellandi.")
    run(capsys, "read", tmp_path / "a.txt", "--outlet", "Sky Sports", "--ledger", tmp_path / "l.sqlite")
    assert "Did you mean: Sky Sports?" in run(capsys, "source", "--ledger", tmp_path / "l.sqlite", "Sky")[2]


def test_a_backtest_in_which_nothing_can_be_judged_says_what_to_do(capsys, ledger):
    days = ("--fit-since", "2021-02-01", "--judge-since", "2021-07-01", "--judge-until", "2021-07-31")
    code, _, err = run(capsys, "backtest", "--ledger", ledger, *days)
    assert code == 1
    assert "import outcomes" in err
    wrong = ("--fit-since", "2021-08-01", "--judge-since", "2021-07-01", "--judge-until", "2021-07-31")
    assert run(capsys, "backtest", "--ledger", ledger, *wrong)[0] == 2
    assert run(capsys, "backtest", "--ledger", ledger, *days, "--fit-until", "2021-01-01")[0] == 2


def test_steps_and_lead_times_stand_in_their_own_order():
    here = world([said(f"P{n} Q", "Bexley", day, stage) for n in range(30) for day, stage in STEPS], [])
    maker = CaseMaker(here)
    result = Backtest(Plan(*[date.min] * 4), list(items_of(maker, cases_between(maker, date.min, date.max))))
    found = parts(result, here.register)
    assert list(found["stage"]) == ["interest", "advanced"]
    assert list(found["lead time"]) == ["up to a week left", "31 to 90 days left"]


def test_the_page_escapes_what_it_shows_and_loads_nothing():
    interval = {"value": 0.1, "low": None, "high": 0.2}
    measures = dict.fromkeys(("brier", "log", "skill", "auc", "calibration_error"), interval)
    part = {"items": 40, "base_rate": 0.1, "mean_said": 0.1, **dict.fromkeys(measures, 0.1)}
    found = {
        "plan": dict.fromkeys(("fit_since", "fit_until", "judge_since", "judge_until"), "2021-01-01"),
        "replay": True, "items": 2, "people": 1, "base_rate": 0.5, "mean_said": 0.4, "outcome_unknown_left_out": 0,
        "no_model_yet": 0, "largest_gap_of_a_sum_from_one": 0.0, "scores": {"<b>us</b>": measures},
        "murphy": {"reliability": 0.0, "resolution": 0.1, "uncertainty": 0.2},
        "reliability": [{"count": 2, "said": 0.4, "happened": 0.5}], "parts": {"stage": {"<i>": part}},
    }  # fmt: skip
    html = page(found)
    assert "<b>us" not in html
    assert "&lt;i&gt;" in html
    assert "http" not in html
    assert "<circle" in html
    assert 'name="viewport"' in html
    assert "and again" in html
    assert "and again" not in page({**found, "plan": {**found["plan"], "frozen": "True"}})


def test_sources_bare_shows_how_each_does_and_what_came_of_what_it_told(capsys, ledger, moves, tmp_path):
    listed = tmp_path / "list.yaml"
    listed.write_text(
        "sources:\n- {name: Good, address: 'https://good.example/feed', kind: feed, outlet: good.example}\n"
        "- {name: Silent, address: 'https://silent.example/feed', kind: feed}\n"
    )
    run(capsys, "outcomes", "import", "--ledger", ledger, moves)
    code, out, _ = run(capsys, "sources", "--list", listed, "--ledger", ledger, "--json")
    good, silent = (json.loads(line) for line in out.splitlines())
    assert code == 0
    assert good["failures"] == 0
    assert good["record"]["rumours"] > 5
    assert "came true" in good["record"]["says"]
    assert silent["record"] is None
    assert run(capsys, "sources", "--json", "health")[0] == 2


def seen(path, day, text, *claims, reader="1"):
    """One article of 1 July with that text and those claims, as a version of the reader saw it on a day."""
    source, by = claims[0].source, ReaderVersion("made", reader)
    blocks = (Block(BlockKind.PARAGRAPH, 0, len(text)),)
    document = Document(text, "article", text, blocks, outlet=source.outlet, published=source.published)
    read = [replace(one.claim, id=f"{one.claim.id}{text}{reader}", document_id=text, reader=by) for one in claims]
    with Ledger.open(path, create=True) as opened, opened.writing():
        opened.append(document, read, datetime(day.year, day.month, day.day, tzinfo=UTC))


@pytest.mark.parametrize("how", [(), ("--by-date",)])
def test_neither_a_changed_article_nor_a_newer_reader_changes_the_past(capsys, tmp_path, moves, how):
    path, day = tmp_path / "l.sqlite", date(2021, 7, 1)
    links = [said("Player N1", name, day) for name in ("Ashford", "Bexley")]

    def chances(when):
        return json.loads(run(capsys, "forecast", "--ledger", path, "--json", "--as-of", when, *how)[1])["chances"]

    seen(path, day, "first", *links)
    before = chances("2021-07-05")
    seen(path, date(2021, 7, 20), "first", *links, reader="2")
    seen(path, date(2021, 8, 1), "changed", links[0], said("Player N1", "Ashford", day, Stage.DONE))
    assert chances("2021-07-05") == before
    assert chances("2021-08-01")[0]["probability"] > 0.5
    run(capsys, "outcomes", "import", "--ledger", path, moves)
    assert json.loads(run(capsys, "records", "--ledger", path, "--json", *how)[1])["all"]["n"] == 2


def test_a_cut_list_and_hindsight_are_said_and_scores_of_a_past_day_are_not_kept(capsys, ledger, moves):
    _, _, talk = run(capsys, "forecast", "--ledger", ledger, "--by-date", "--as-of", "2021-07-01", "--limit", "2")
    assert "the others are not kept" in talk
    assert "for 2021-07-01 that is hindsight" in talk
    run(capsys, "outcomes", "import", "--ledger", ledger, moves)
    assert "2 of those had --as-of" in run(capsys, "score", "--ledger", ledger, "--by-date", "--as-of", "2021-12-01")[2]
    with closing(Kept(store_place(ledger))) as kept:
        assert kept.whole(SCORES) is None
    run(capsys, "score", "--ledger", ledger, "--by-date")
    with closing(Kept(store_place(ledger))) as kept:
        assert kept.whole(SCORES)[1]["said_later"] == 2


def test_a_file_that_cannot_be_read_keeps_no_other_out(capsys, ledger, moves, tmp_path):
    code, out, err = run(capsys, "outcomes", "import", "--ledger", ledger, tmp_path / "none.csv", moves)
    assert (code, "none.csv: No such file" in err, "4 of them new" in out) == (1, True, True)


def test_rows_without_a_date_are_said_to_settle_no_forecast_of_an_open_window(capsys, ledger, moves):
    asked = ("outcomes", "import", "--ledger", ledger, moves)
    assert "without a date" not in run(capsys, *asked)[2]
    today = datetime.now(UTC).date()
    year, kind = load_shipped().calendar.current(today).name.split("-")
    first = int(year) - (kind == "winter")
    moves.write_text(f"player,to,season,window\nPlayer N1,Ashford,{first}/{(first + 1) % 100:02},{kind}\n")
    assert "1 row without a date" in run(capsys, *asked)[2]


def test_a_forecast_for_a_day_to_come_is_shown_but_not_kept(capsys, ledger):
    """It would stand on the pages as the newest, before all that are made until then."""
    soon = datetime.now(UTC).date() + timedelta(days=3)
    _, out, err = run(capsys, "forecast", "--ledger", ledger, "Player N1", "--window", "2021-summer", "--as-of", soon)
    assert "Player N1" in out
    assert "yet to come" in err
    assert "0 forecasts kept" in run(capsys, "score", "--ledger", ledger)[2]


def test_a_day_to_come_ends_no_window(capsys, ledger, tmp_path):
    today = datetime.now(UTC).date()
    with open_store(ledger) as store:
        store.add_forecasts([Forecast("Player N1", "p:Player N1", "2098-summer", end_of(today), "m", "d")])
    assert "0 of them with their window over" in run(capsys, "score", "--ledger", ledger, "--as-of", "2099-01-01")[2]
    err = run(capsys, "train", "--ledger", ledger, "--until", "2099-01-01", "--out", tmp_path / "m.json")[2]
    assert "known outcome by 20" in err
    assert "2099" not in err


@pytest.mark.parametrize(
    ("asked", "told"),
    [
        ("forecast --as-of 9999-12-31", "not between"),
        ("backtest --fit-since 0001-01-01 --judge-since 0001-01-01 --judge-until 2021-09-01", "not between"),
        ("backtest --fit-since 2021-01-01 --judge-since 2021-07-01 --judge-until 9999-12-31", "not between"),
        ("train --out m.json --since 2021-09-01 --until 2021-02-01", "Swap them"),
    ],
)
def test_days_that_make_no_sense_are_a_misuse(capsys, ledger, asked, told):
    code, _, err = run(capsys, *asked.split(), "--ledger", ledger)
    assert (code, told in err) == (2, True)


def test_an_empty_name_is_not_told_that_the_ledger_is_empty(capsys, ledger):
    code, _, err = run(capsys, "forecast", "--ledger", ledger, "")
    assert (code, "on a player called ''" in err) == (1, True)


def test_a_place_that_cannot_be_written_is_a_plain_failure(capsys, ledger, monkeypatch):
    claims, listed = season()
    for command in ("forecast", "backtest"):
        monkeypatch.setattr(f"mercato.interfaces.cli.{command}.open_world", lambda *_, **__: world(claims, listed))
    split = "backtest --split --fit-since 2021-02-01 --judge-since 2021-07-01 --judge-until 2021-07-10"
    for asked in ("train --draws 0", split):
        code, _, err = run(capsys, *asked.split(), "--ledger", ledger, "--out", ledger / "below a file")
        assert (code, "can't be written" in err) == (1, True)

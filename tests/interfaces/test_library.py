"""The library: the page's examples run, and its names are loaded only when they are used."""

import importlib.util
import re
import subprocess
import sys
from datetime import UTC, date, datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest

import mercato
from mercato.errors import MercatoError, Misused, NotFound
from mercato.model import Stage

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs" / "python.md").read_text("utf-8")


def test_the_examples_of_the_page_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    (tmp_path / "article.txt").write_text("AC Milan want Mattia Perin, Tuttosport reports.\n\nDate: 2025-06-09")
    (tmp_path / "posts.jsonl").write_text('{"id": "1", "text": "Inter want Mattia Perin.", "date": "2025-06-10"}\n')
    code = "\n".join(re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL))
    ran = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert ran.returncode == 0, ran.stderr
    promised = re.findall(r"^# (.*)$", code, re.MULTILINE)
    assert ran.stdout.splitlines()[: len(promised)] == promised


def test_a_ledger_is_asked_and_framed(ledger_file: Path) -> None:
    with mercato.open_news(ledger_file) as news:
        rumours = news.rumours(person="Perin", to="AC Milan", window="2025-summer")
        assert news.rumour(rumours[0].id[:12]) == rumours[0]
        assert news.changes(datetime(2001, 1, 1, tzinfo=UTC))
        assert news.claims(person="Perin", limit=3)
        for table in ("rumours", "reports", "claims"):
            for engine in ("pandas", "polars"):
                if importlib.util.find_spec(engine) is None:
                    with pytest.raises(MercatoError, match=f"pip install {engine}"):
                        news.frame(table, engine=engine)  # type: ignore[arg-type]
                    continue
                frame = news.frame(table, engine=engine, person="Perin")  # type: ignore[arg-type]
                assert len(frame) > 1
                assert "person" in frame.columns
                assert list(news.frame(table, engine=engine, person="Nobody").columns) == list(frame.columns)  # type: ignore[arg-type]
        with pytest.raises(Misused, match="no table"):
            news.frame("players")
    with mercato.open_news(ledger_file, as_of=datetime(2001, 1, 1, tzinfo=UTC)) as news:
        assert news.rumours() == []
        assert news.claims() == []


def test_an_archive_is_read_and_asked_by_days_and_moments_of_any_zone(tmp_path: Path) -> None:
    ledger, text = tmp_path / "news.sqlite", tmp_path / "a.txt"
    text.write_text("AC Milan have made a bid for Mattia Perin.")
    with pytest.raises(NotFound), mercato.open_news(ledger, as_of="2025-06-09"):
        pass
    with mercato.open_news(ledger) as news:
        news.read(text, date=datetime(2025, 6, 9, 12, tzinfo=UTC), outlet="Tuttosport", as_published=True)
        in_rome = datetime(2025, 6, 9, 13, tzinfo=timezone(timedelta(hours=2)))
        for since in (in_rome, "2025-06-09", date(2025, 6, 9), datetime.fromisoformat("2025-06-09T11:00")):
            assert len(news.changes(since)) == len(news.rumours(changed_since=since)) == 1
            assert len(news.claims(since=since, until=since, outlet="Tuttosport")) == 1
        assert news.rumours(stages=["bid"]) == news.rumours(stages=(Stage.BID,)) != []
    for day, count in (("2025-06-08", 0), ("2025-06-09", 1)):
        with mercato.open_news(ledger, as_of=day) as news:
            assert len(news.rumours()) == count
            with pytest.raises(Misused, match="only answers"):
                news.read(text)


@pytest.mark.parametrize(
    ("question", "asked", "told"),
    [
        ("rumours", {"window": "2025"}, "no window"),
        ("rumours", {"stage": "bid"}, "no filter here.*stages"),
        ("rumours", {"statuses": ["closed"]}, "closed"),
        ("rumours", {"stages": "bid"}, "Give a list of some of these: interest, talks"),
        ("rumours", {"kinds": ["price"]}, "of these: move, exit, stay.$"),
        ("claims", {"stage": "bid"}, "limit, language.$"),
        ("frame", {"limit": -1}, "limit"),
        ("claims", {"since": "soon"}, "no moment"),
        ("claims", {"since": "2025-02-01", "until": "2025-01-01"}, "Swap"),
    ],
)
def test_a_slip_in_a_filter_is_told(ledger_file: Path, question: str, asked: dict[str, Any], told: str) -> None:
    with mercato.open_news(ledger_file) as news, pytest.raises(Misused, match=told):
        getattr(news, question)(**asked)


def test_a_date_or_a_language_that_is_none_is_not_passed_over() -> None:
    text = "Chelsea want Ruben Dias."
    assert mercato.extract(text, date=date(2025, 7, 1)) == mercato.extract(text, date="2025-07-01") != []
    assert mercato.extract(text, language="en-GB")
    with pytest.raises(Misused, match="no date"):
        mercato.extract(text, date="03/04/2025")
    with pytest.raises(Misused, match="no language"):
        mercato.extract(text, language="xx")


def test_importing_the_package_loads_nothing_else() -> None:
    code = (
        "import sys, mercato; assert mercato.__version__; print([m for m in sys.modules if m.startswith('mercato.')])"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert ran.stdout.strip() == "['mercato.version']"
    with pytest.raises(AttributeError, match="no attribute 'nothing'"):
        mercato.nothing  # noqa: B018


def test_a_ledger_stays_open_from_cell_to_cell_until_it_is_closed(ledger_file: Path) -> None:
    news = mercato.open_news(ledger_file)
    assert news.claims(limit=1)
    news.close()
    with mercato.open_news(ledger_file) as other:
        assert other.claims(limit=1)
    for closed in (news, other):
        with pytest.raises(MercatoError, match="closed"):
            closed.claims(limit=1)


@pytest.mark.parametrize("given", [None, float("nan"), b"Chelsea want Ruben Dias."])
def test_what_is_no_string_is_told(given: Any) -> None:
    with pytest.raises(Misused, match=type(given).__name__):
        mercato.extract(given)

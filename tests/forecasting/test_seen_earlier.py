"""Texts that turn out to have been seen earlier count for forecasts and backtests from then, and not before."""

import json
import random
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from mercato.model import Block, BlockKind, Document, Stage
from tests.forecasting.made import NOW, said, season

DAY = date(2021, 7, 10)
END = datetime(2021, 7, 11, tzinfo=UTC)
BACKTEST = (
    "backtest", "--split", "--by-seen", "--fit-since", "2021-02-01", "--judge-since", "2021-06-16",
    "--judge-until", DAY.isoformat(),
)  # fmt: skip


def sighting(stored, after, **head):
    """A made report as a text with its claim, seen so many days after its date."""
    source, text = stored.source, stored.source.id
    blocks = (Block(BlockKind.PARAGRAPH, 0, len(text)),)
    page = Document(source.id, source.key, text, blocks, outlet=source.outlet, published=source.published)
    return replace(page, **head), [stored.claim], source.published.latest + timedelta(days=after)


def crawl():
    """A season as it was collected: a third of the pages have no date, and a fifth tell of a bid in an edit."""
    chance, found = random.Random(3), []
    for stored in {one.source.id: one for one in season()[0]}.values():
        head = {"published": None} if chance.random() < 1 / 3 else {}
        found.append(sighting(stored, 3 * chance.random(), **head))
        if chance.random() < 1 / 5:
            claim, source = stored.claim, stored.source
            edit = said(claim.person.name, claim.to.name, source.published.day, Stage.BID, source.outlet)
            found.append(sighting(edit, 3 + 20 * chance.random(), key=source.key, **head))
    return sorted(found, key=lambda one: one[2])


def live_and_then(archive):
    """All was read today, the oldest first; then comes the archive, in any order."""
    live = [(text, claims, NOW + timedelta(seconds=n)) for n, (text, claims, _) in enumerate(crawl())]
    return [*live, *random.Random(4).sample(archive, len(archive))]


@pytest.fixture
def ask(tmp_path, monkeypatch, capsys):
    """Reads some sightings into the ledger of a name, and gives what a command then says."""
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))

    def answer(name, sightings, *command):
        with Ledger.open(tmp_path / name) as ledger, ledger.writing():
            for one in sightings:
                ledger.append(*one)
        assert main([*command, "--ledger", str(tmp_path / name), "--json"]) == 0
        return [json.loads(line) for line in capsys.readouterr().out.splitlines()]

    return answer


def forecasts(ask, name, sightings, *more):
    rows = ask(name, sightings, "forecast", "--as-of", DAY.isoformat(), "--limit", "999", *more)
    return {(row["person"], row["window"]): row for row in rows}


def test_a_forecast_has_all_that_was_seen_by_its_day_and_nothing_else(ask):
    known = forecasts(ask, "then", [one for one in crawl() if one[2] < END])
    assert sum(bool(row["chances"]) for row in known.values()) > 10
    assert forecasts(ask, "today", live_and_then([])) == {}
    assert forecasts(ask, "today", live_and_then(crawl())) == known


def test_by_date_the_order_of_reading_in_does_not_matter_either(ask):
    in_order = forecasts(ask, "in order", crawl(), "--by-date")
    assert forecasts(ask, "today", live_and_then([]), "--by-date") != in_order
    assert forecasts(ask, "today", live_and_then(crawl()), "--by-date") == in_order


@pytest.mark.parametrize("more", [(), ("--by-date",)])
def test_a_sighting_before_the_date_of_a_text_foretells_nothing(ask, more):
    tomorrow = said("Ada Vance", "Dover", END.date(), Stage.AGREED)
    before = forecasts(ask, "l", [sighting(said("Ada Vance", "Corby", DAY), 0), sighting(tomorrow, 0)], *more)
    assert before
    assert forecasts(ask, "l", [sighting(tomorrow, -5)], *more) == before


@pytest.mark.parametrize("more", [(), ("--by-date",)])
def test_a_sighting_that_is_taken_back_counts_no_longer(ask, more):
    later = said("Ada Vance", "Dover", END.date(), Stage.AGREED)
    sightings = [sighting(said("Ada Vance", "Corby", DAY), 0), sighting(later, 0, published=None)]
    before = forecasts(ask, "l", sightings, *more)
    assert forecasts(ask, "l", [sighting(later, -1, published=None)], *more) != before
    ask("l", [], "amend", "--not-seen", DAY.isoformat())
    assert forecasts(ask, "l", [], *more) == before


def test_a_backtest_learns_and_judges_as_if_it_had_been_there(ask, tmp_path, monkeypatch):
    monkeypatch.setattr("mercato.forecasting.model.FEWEST_CASES", 60)
    rows = [f"{move.person.name},Fleet,{move.to.name},2021/22,summer,both" for move in season()[1]]
    (tmp_path / "moves.csv").write_text("\n".join(["player,from,to,season,window,seen", *rows]))
    for name in ("then", "today"):
        ask(name, [], "outcomes", "import", str(tmp_path / "moves.csv"))
    (known,) = ask("then", [one for one in crawl() if one[2] < END], *BACKTEST)
    assert known["items"] > 30
    assert ask("today", live_and_then(crawl()), *BACKTEST) == [known]

"""Who takes a text back to an earlier reading and who doesn't, and that the answers follow."""

from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from mercato.errors import DocumentSkipped
from mercato.interfaces.cli.demo import read_samples
from mercato.interfaces.ingest import ingest
from mercato.interfaces.watching import ingest_into
from mercato.ledger import Ledger
from mercato.model import Claim, Document, ReaderVersion
from mercato.sources.endpoint import NO_ANSWER
from tests.interfaces.conftest import sent_today
from tests.interfaces.test_api import API, BEARER, data
from tests.ledger.made import at, claim, document

MODEL = ReaderVersion("model", "1")
PAGE = document()


@dataclass
class Made:
    """A reader that finds one claim, or gives no answer."""

    name: str
    is_down: bool = False

    @property
    def version(self) -> ReaderVersion:
        return ReaderVersion(self.name, "1")

    def read(self, text: Document) -> list[Claim]:
        if self.is_down:
            raise DocumentSkipped(text.key, NO_ANSWER, "Try later.")
        return [claim(text, reader=self.version)]


@pytest.fixture
def ledger(tmp_path: Path):
    with Ledger.open(tmp_path / "own.sqlite") as opened:
        yield opened


def readers(ledger: Ledger) -> list[str]:
    return [stored.claim.reader.name for stored in ledger.claims()]


def test_two_watches_do_not_take_a_page_from_each_other(ledger: Ledger) -> None:
    by_rules, by_model = ingest_into(ledger, Made("rules")), ingest_into(ledger, Made("model"))
    for take in (by_rules, by_model, by_rules):
        take(PAGE)
    assert readers(ledger) == ["model"]
    ingest(["page"], Made("rules"), ledger, open_with=lambda *_: [PAGE])
    by_model(PAGE)
    assert readers(ledger) == ["rules"]


def test_a_stand_in_reads_only_what_is_new(ledger: Ledger) -> None:
    model = Made("model")
    take = ingest_into(ledger, model, Made("rules"))
    take(PAGE)
    model.is_down = True
    assert take(PAGE) == (False, 1)
    assert readers(ledger) == ["model"]
    assert take(document("Milan want Perin no more.")) == (True, 1)
    assert readers(ledger) == ["rules"]
    take(PAGE)  # the edit is undone, while the model rests
    assert readers(ledger) == ["model"]


def test_going_back_as_published_changes_the_past_and_else_not(ledger: Ledger) -> None:
    def read(name: str, as_published: bool) -> list[str]:
        ingest(["page"], Made(name), ledger, open_with=lambda *_: [PAGE], as_published=as_published)
        return [view.claims()[0].claim.reader.name for view in (ledger.as_of(at("2025-07-01T00:00")), ledger)]

    read("rules", True)
    assert read("model", True) == ["model", "model"]
    assert read("rules", False) == ["model", "rules"]
    assert read("rules", True) == ["rules", "rules"]


def test_the_demo_leaves_another_readers_reading(ledger: Ledger) -> None:
    read_samples(ledger, ("2025-06",))
    assert ledger.claims()
    ledger.append_batch([(stored.document, []) for stored in ledger.documents()], reader=MODEL)
    read_samples(ledger, ("2025-06",))
    assert ledger.claims() == []


def test_a_running_server_follows_and_a_text_sent_again_does_not_go_back(
    own_client: TestClient, ledger: Ledger
) -> None:
    words = "Juventus are in talks to sign goalkeeper Carlo Terzini."
    sent_today(own_client, words, "%Y-%m-%dT%H:%M:%SZ")
    (text,), found = [one.document for one in ledger.documents()], [one.claim for one in ledger.claims()]

    def told(**asked: str) -> list[int]:
        return [len(data(own_client, path, **asked)) for path in ("/claims", "/rumours")]

    ledger.append(text, [], reader=MODEL)
    again = own_client.post(f"{API}/documents", json={"text": words, "outlet": "Desk"}, headers=BEARER)
    assert again.status_code == 200
    assert told() == told(as_of="2099-01-01") == [0, 0]
    before = datetime.now(UTC).isoformat()
    ledger.append(text, found)
    assert told() == told(as_of="2099-01-01") == [1, 1]
    assert told(as_of=before) == [0, 0]
    assert len(data(own_client, "/changes", since="2020-01-01")) == 1

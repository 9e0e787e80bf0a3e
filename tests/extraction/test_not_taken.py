"""Steps that are negated, asked about, still to come, or of something else. Read as done, one would close its rumour.

`not_taken.csv` has for each sentence the furthest stage that may be read. Nothing learns from it. A row that is known
to be `missed` must fail, so that the mark goes when it is mended.
"""

import csv
from pathlib import Path

import pytest

from mercato.model import LADDER, Stage
from tests.extraction.reading import read

DAY = "2025-07-10"
ROWS = list(csv.DictReader(Path(__file__).with_name("not_taken.csv").read_text("utf-8").splitlines()))
MISSED = pytest.mark.xfail(strict=True, reason="read as further than it is")


@pytest.mark.parametrize("row", [pytest.param(r, id=r["text"], marks=[MISSED] if r["known"] else []) for r in ROWS])
def test_a_step_that_is_not_taken_is_not_read_as_taken(row: dict[str, str]) -> None:
    further = LADDER[LADDER.index(Stage(row["furthest"])) + 1 :]
    assert [claim.stage for claim in read(row["text"], DAY, row["language"]) if claim.stage in further] == []


@pytest.mark.parametrize(
    ("language", "text", "least"),
    [
        ("en", "Why have Arsenal signed Tom Harkin?", Stage.DONE),
        ("en", "Arsenal have signed Tom Harkin: will he start on Saturday?", Stage.DONE),
        ("it", "Tom Harkin ha firmato con il Milan: sarà titolare?", Stage.DONE),
        ("it", "Tom Harkin ha firmato con il Milan, sarà titolare?", Stage.DONE),
        ("de", "Offiziell: Rettet Tom Harkin den VfL Bochum?", Stage.DONE),
        ("en", "Done deal: is Tom Harkin worth £20m to Leeds?", Stage.DONE),
        ("fr", "Tom Harkin n'a pas prolongé et quitte Nantes.", Stage.DONE),
        ("en", "Fulham held talks with Tom Harkin before he joined Arsenal on Monday.", Stage.DONE),
        ("en", "After nearly two months Arsenal have signed Tom Harkin.", Stage.DONE),
        ("en", "Arsenal have signed Tom Harkin, who has not played since May.", Stage.DONE),
        ("en", "Leeds are waiting for an answer to their loan offer for Brentford's Tom Harkin.", Stage.BID),
        ("de", "Bayern wartet auf eine Antwort auf das Angebot für Tom Harkin.", Stage.BID),
        ("en", "Tom Harkin to Arsenal? It is a done deal.", Stage.AGREED),
        ("en", "Tom Harkin must pass a medical before joining Arsenal for £20m.", Stage.ADVANCED),
        ("en", "Tom Harkin has passed a medical at Fulham but has not signed his contract yet.", Stage.ADVANCED),
        ("en", "Celtic winger Tom Harkin will not be leaving.", Stage.ADVANCED),
        ("de", "Dortmund hat Tom Harkin nicht zuletzt wegen seines Tempos verpflichtet.", Stage.DONE),
        ("de", "Der HSV hofft, dass Tom Harkin sofort hilft und leiht ihn aus Southampton aus", Stage.DONE),
        ("en", "Leeds hope that Tom Harkin hits the ground running after signing from Hull for £6m", Stage.DONE),
        ("es", "Solo falta la firma de Tom Harkin con el Betis.", Stage.ADVANCED),
        ("es", "El Celta todavía no respondió la propuesta del Betis por Tom Harkin.", Stage.BID),
        ("fr", "Tom Harkin n'est plus qu'à un pas de Lyon.", Stage.ADVANCED),
        ("it", "Si attende l'ufficialità di Tom Harkin al Milan.", Stage.ADVANCED),
        ("pt", "Tom Harkin ainda não assinou com o Braga, mas o acordo é total.", Stage.ADVANCED),
    ],
)
def test_words_of_doubt_on_something_else_take_nothing_back(language: str, text: str, least: Stage) -> None:
    assert any(claim.stage in LADDER[LADDER.index(least) :] for claim in read(text, DAY, language))


def test_an_exit_that_is_asked_about_may_be_denied() -> None:
    (claim,) = read("Tom Harkin cacciato dal Torino? Per il club è una bufala", DAY, "it")
    assert claim.stage is Stage.DENIED


def test_a_renewal_of_an_earlier_year_is_no_news() -> None:
    def stages(year: int) -> list[Stage | None]:
        return [claim.stage for claim in read(f"Tom Harkin signed a new contract at Celtic in July {year}.", DAY)]

    assert Stage.DONE in stages(2025)
    assert Stage.DONE not in stages(2022)

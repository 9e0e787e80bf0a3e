"""Lists and tables of transfers. Many more layouts are in `corpus/lists`, which the last test holds against a floor."""

from pathlib import Path
from typing import Any

import pytest

from mercato.errors import DataFileError
from mercato.evaluation.runner import corpus_sets, evaluate_set
from mercato.extraction.grammar import list_words
from mercato.model import Claim, EvidenceRole, MoneyKind
from mercato.sources.html import document_from_html
from tests.extraction.reading import read, reader

DAY = "2025-07-10"
LISTS = Path(__file__).parents[2] / "corpus" / "lists"
ARRIVALS = "In: Tom Harkin (Hull City, £4m), Joe Marsh (Burnley, loan)"


def in_short(claim: Claim) -> str:
    left, joined = (club.name if club else "?" for club in (claim.from_, claim.to or claim.club))
    return " ".join(filter(None, (f"{claim.person.name}: {left} > {joined}", claim.stage, claim.deal)))


def listed(text: str, language: str = "en") -> list[Claim]:
    """The claims that come of the layout: those of sentences have a confidence."""
    return [claim for claim in read(text, DAY, language) if claim.confidence is None and claim.stage]


@pytest.mark.parametrize(
    ("language", "text", "claims"),
    [
        pytest.param(
            "en",
            "Everton\nIn: Tom Harkin (Hull City, £4m)\nOut: Joe Marsh (Burnley, free), Sam Pike (released)",
            ["Tom Harkin: Hull City > Everton done permanent", "Joe Marsh: Everton > Burnley done free",
             "Sam Pike: Everton > ? done free"],
            id="run-in labels",
        ),
        pytest.param(
            "en",
            "Chorley\nIn\nTom Harkin - Buxton, free\nMarine\nIn\nJoe Marsh - Kings Langley\nLoans out\nSam Pike - Hyde",
            ["Tom Harkin: Buxton > Chorley done free", "Joe Marsh: Kings Langley > Marine done",
             "Sam Pike: Marine > Hyde done loan"],
            id="clubs that nobody knows",
        ),
        pytest.param(
            "en",
            "Deals\n21:40 Tom Harkin [Hull City - Everton] Undisclosed\n18:00 Joe Marsh [Unattached - Burnley]",
            ["Tom Harkin: Hull City > Everton done permanent", "Joe Marsh: ? > Burnley done free"],
            id="rows",
        ),
        pytest.param(
            "es",
            "Fichajes\nJugador | Equipo | Procedencia | Precio\nIván Ruano | Getafe | Elche | Cesión",
            ["Iván Ruano: Elche > Getafe done loan"],
            id="the club beside the seller buys",
        ),
        pytest.param(
            "en",
            "Deals\nPlayer\tTo\tFrom\tFee\nTom Harkin\tEverton\tHull City\t£4m",
            ["Tom Harkin: Hull City > Everton done permanent"],
            id="a pasted table",
        ),
        pytest.param(
            "de",
            "SK Sturm Graz\nZu: Tom Brenner, Lars von Holten (beide Hansa Rostock), Jan Aigner (Ulm, Leih-Ende)"
            "\nTrainer: Uwe Stöver (bisher)",
            ["Tom Brenner: Hansa Rostock > Sturm Graz done", "Lars von Holten: Hansa Rostock > Sturm Graz done"],
            id="a shared bracket, a loan's end, the coach",
        ),
        pytest.param(
            "it",
            "TORINO - voto 6\nAcquisti: Bellandi (a, Empoli)\nObiettivi: Zoffoli (c, Pisa)\nLECCE - voto 5"
            "\nCessioni: Saporetti (all'Udinese, prestito con diritto di riscatto)",
            ["Bellandi: Empoli > Torino done", "Zoffoli: Pisa > Torino interest",
             "Saporetti: Lecce > Udinese done loan+option"],
            id="headings with more than the club",
        ),
        pytest.param(
            "en",
            "Everton\nRumours\nIn\nTom Harkin (Hull City)\nOut\nJoe Marsh (Burnley)",
            ["Tom Harkin: Hull City > Everton interest", "Joe Marsh: Everton > Burnley interest"],
            id="under a doubt",
        ),
        pytest.param(
            "en",
            f"Everton\n{ARRIVALS}, Sam Pike (Fulham, bid rejected)",
            ["Tom Harkin: Hull City > Everton done permanent", "Joe Marsh: Burnley > Everton done loan"],
            id="an entry that is still open",
        ),
        pytest.param(
            "en",
            f"Everton\n{ARRIVALS}\nAnd the others have been busy too.\nIn: Sam Pike (Fulham, free)",
            ["Tom Harkin: Hull City > Everton done permanent", "Joe Marsh: Burnley > Everton done loan"],
            id="a label again, of no known club",
        ),
        pytest.param(
            "en",
            "Everton\nIn\nTom Harkin (Hull, £2m)\nJoe Marsh (Burnley, loan)\nSam Pike (Liverpool Echo)",
            ["Tom Harkin: Hull City > Everton done permanent", "Joe Marsh: Burnley > Everton done loan"],
            id="the author and his outlet below",
        ),
    ],
)  # fmt: skip
def test_the_layout_tells_who_goes_where(language: str, text: str, claims: list[str]) -> None:
    assert [in_short(claim) for claim in listed(text, language)] == claims


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Everton\nOut: Tom Harkin (knee), Joe Marsh (ankle), Sam Pike (loan terms)"),
        ("fr", "PSG : le onze de départ\nMarin, Delcourt, Lhermitte, Kerbrat"),
        ("en", "Five signings Everton need\nTom Harkin (Hull City, £4m)\nJoe Marsh (Burnley, £2m)"),
        ("en", "Everton latest\nDepartures\nTom Harkin\nThe winger is wanted by Burnley."),
        ("en", "Three to follow\nTom Harkin to Everton\nJoe Marsh to Burnley"),
        ("en", "Everton\nDone deals\nTom Harkin (Hull City, £4m)\nJoe Marsh (Burnley, £2m)"),
    ],
    ids=["team news", "a line-up", "wishes", "a subheading", "no sign of a deal", "no direction"],
)
def test_what_is_not_surely_a_list_of_transfers_is_left_to_the_sentences(language: str, text: str) -> None:
    assert not listed(text, language)


@pytest.mark.parametrize(
    "text",
    [
        f"Everton transfers 2019/20\n{ARRIVALS}",
        "Record fees\nTom Harkin (Hull City to Everton), £9m, 2017\nJoe Marsh (Burnley to Fulham), £8m, 2019",
        "Wales name squad\nDefenders: Tom Harkin (Everton), Joe Marsh (Burnley, on loan from Fulham)",
        "Top scorers\n1. Tom Harkin (Everton)\n2. Joe Marsh (Fulham)\n3. Sam Pike (Burnley)\n4. Ed Nash (Leeds)",
    ],
    ids=["an old window", "records", "a squad", "a ranking"],
)
def test_some_lists_hold_no_news(text: str) -> None:
    assert not read(text, DAY)


def test_the_article_above_a_list_is_read_and_its_claim_told_once() -> None:
    text = f"Everton sign Tom Harkin\nEverton have signed Tom Harkin from Hull City, says Sky Sports.\n{ARRIVALS}"
    told, only_listed = read(text, DAY)
    assert (told.person.name, told.attribution.sources) == ("Tom Harkin", ("Sky Sports",))
    assert in_short(only_listed) == "Joe Marsh: Burnley > Everton done loan"


@pytest.mark.parametrize(
    ("day", "window"),
    [("2024-07-10", None), ("2024-10-15", "2024-summer"), ("2025-03-01", "2025-winter"), ("2025-05-28", None)],
)
def test_a_list_looks_back_on_the_window_that_has_closed(day: str, window: str | None) -> None:
    claims = read(f"Everton\n{ARRIVALS}", day)
    assert [claim.when and claim.when.window for claim in claims] == [window] * 2


def test_each_field_has_its_words() -> None:
    (claim,) = listed("Juventus\nLoans out: Mattia Perin (Genoa, €1m, until 2026)")
    assert {one.role: one.span.text for one in claim.evidence if one.role is not EvidenceRole.STAGE} == {
        "trigger": "Loans out", "person": "Mattia Perin", "from": "Juventus", "to": "Genoa", "deal": "Loans",
        "fee": "€1m", "until": "2026",
    }  # fmt: skip
    assert claim.person.id
    assert claim.fee
    assert (claim.fee.kind, claim.until) == (MoneyKind.LOAN_FEE, "2026")


def test_a_pages_table_is_read_row_by_row_and_one_that_lays_it_out_is_not() -> None:
    prose = "Everton have been busy since June, and this is all that they have done in the window so far."
    rows = "<tr><th>Player</th><th>From</th><th>Fee</th></tr><tr><td>Tom Harkin</td><td></td><td>Free</td></tr>"
    page = f"""<html lang="en"><body><article><h1>Everton's summer</h1><table><tr><td>{prose}</td><td>More</td></tr>
        </table><h2>Arrivals</h2><table>{rows}</table><p>The window closes in September.</p></article></body></html>"""
    document = document_from_html(page.encode(), key="test")
    assert f"{prose}\n" in document.text
    assert [in_short(claim) for claim in reader().read(document)] == ["Tom Harkin: ? > Everton done free"]


def test_a_cell_that_spans_rows_is_in_each_and_a_rows_date_is_not_the_pages() -> None:
    rows = """<tr><th>Date</th><th>Player</th><th>From</th><th>To</th></tr>
        <tr><td rowspan="2">1 July 2025</td><td>Tom Harkin</td><td rowspan="2">Hull City</td><td>Everton</td></tr>
        <tr><td>Joe Marsh</td><td>Burnley</td></tr>"""
    page = f"""<html lang="en"><body><article><h1>The summer in England</h1><p>These are the players who have changed
        clubs since the window opened.</p><h2>Loans</h2><table>{rows}</table></article></body></html>"""
    assert [in_short(claim) for claim in reader().read(document_from_html(page.encode(), key="test"))] == [
        "Tom Harkin: Hull City > Everton done loan",
        "Joe Marsh: Hull City > Burnley done loan",
    ]


def test_an_unknown_group_is_named_with_its_file(monkeypatch: pytest.MonkeyPatch) -> None:
    table: dict[str, Any] = {"labels": {"comings": ["in"]}}
    monkeypatch.setattr(list_words, "load_table", lambda *_, **__: table)
    with pytest.raises(DataFileError, match=r"en/lists\.yaml, labels: .*comings.*known: arrivals"):
        list_words.ListWords("en")


@pytest.mark.skipif(not LISTS.is_dir(), reason="the corpus lies in the repository, not in the package")
def test_the_layouts_that_the_rules_were_made_on_stay_read() -> None:
    (texts,) = corpus_sets(LISTS)
    figures = evaluate_set(texts, reader()).report.figures()
    assert min(figures[name] for name in ("all claims", "stage", "from", "deal", "fee", "silent")) >= 0.98

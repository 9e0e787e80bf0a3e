"""What is fitted on labelled moves reads by them."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from mercato.errors import DataFileError, Misused
from mercato.evaluation.circumstance_fitting import (
    COLUMNS,
    FIT,
    TABLE,
    examples_of,
    fit_circumstances,
    judged,
    labelled_moves,
)
from mercato.extraction import RuleReader
from mercato.extraction.circumstances import Circumstance
from mercato.extraction.learned.judge import CIRCUMSTANCES_FILE
from mercato.extraction.learned.linear import load_linear_model
from mercato.interfaces.cli.main import main
from tests.extraction.reading import document, reader

CORPUS = Path(__file__).resolve().parents[2] / "corpus"
DAY, TOLD = "2025-01-10", "Fulham have signed Tom Harkin. He hated the season. He likes a summer picnic."


def row(circumstance: str = "summer", part: str = FIT, text: str = TOLD) -> str:
    return f",en,{DAY},{text},Tom Harkin,Fulham,{circumstance},{part}"


def table(folder: Path, *rows: str) -> Path:
    (folder / TABLE).write_text("\n".join((",".join(COLUMNS), *rows)), encoding="utf-8")
    return folder


def test_what_is_fitted_reads_by_the_marked_words(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    table(tmp_path, *[row(text=TOLD.replace("summer picnic", "[[summer picnic]]"))] * 6, row(part="mine"))
    assert main(["train-circumstances", "--gold", str(tmp_path), "--write", str(tmp_path), "--json"]) == 0
    aside = json.loads(capsys.readouterr().out)["kept aside"]
    assert [one["recall"] for one in aside if one["circumstance"] == "summer"] == [0, 1]
    judge = replace(reader().judge, circumstances=load_linear_model(tmp_path / CIRCUMSTANCES_FILE))
    (claim,) = RuleReader(reader().register, judge=judge).read(document(TOLD, DAY))
    assert (claim.when.window, claim.when.text) == ("2025-summer", "He likes a summer picnic")


def test_what_is_kept_aside_teaches_nothing(tmp_path: Path) -> None:
    moves = labelled_moves(table(tmp_path, *[row(part="mine")] * 6))
    with pytest.raises(Misused, match="Too few moves"):
        fit_circumstances(list(examples_of(moves, reader(), lambda: None)))


def test_a_missing_table_a_wrong_label_and_an_unknown_id_are_named(tmp_path: Path) -> None:
    with pytest.raises(DataFileError, match=r"circumstances\.csv can't be read"):
        list(labelled_moves(tmp_path))
    with pytest.raises(DataFileError, match=r"row 3: .*summer, return or nothing"):
        list(labelled_moves(table(tmp_path, row(), row("spring"))))
    (tmp_path / "texts.txt").write_text(f"=== t1 | en | {DAY} | Desk | news\n{TOLD}\n---\n", encoding="utf-8")
    with pytest.raises(DataFileError, match="row 3: 't2' is no text"):
        list(labelled_moves(table(tmp_path, "t1" + row(text=""), "t2" + row(text=""))))


@pytest.mark.long
def test_the_shipped_model_adds_to_the_rules_on_texts_kept_aside() -> None:
    """It knows its traits by their names: rename one without fitting anew, and it is lost."""
    part = "aside, made up"
    examples = list(examples_of((one for one in labelled_moves(CORPUS) if one.part == part), reader(), lambda: None))
    rules, both = (judged(examples, model) for model in (None, reader().judge.circumstances))
    for asked in Circumstance:
        assert both[part, asked].f1 > rules[part, asked].f1 + 0.1

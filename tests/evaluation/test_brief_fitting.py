"""The model of brief texts reads as its annotations say, corrects nothing else, and gains on real items."""

import json
import shutil
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest

from mercato.errors import DataFileError, Misused
from mercato.evaluation.brief_fitting import fit_briefs, lessons
from mercato.evaluation.runner import GoldSet, corpus_sets, evaluate_set
from mercato.extraction import RuleReader
from mercato.extraction.learned.briefs import (
    BRIEF_LENGTH,
    BRIEFS_FILE,
    BRIEFS_RECORD,
    COLUMNS,
    corrected,
    steps_of,
    with_votes,
)
from mercato.extraction.learned.judge import SHIPPED, load_judge
from mercato.extraction.learned.linear import LinearModel
from mercato.interfaces.cli.main import main
from mercato.model import STEP_KINDS
from tests.extraction.reading import candidates, document, reader, steps

KEPT_ASIDE = Path(__file__).resolve().parents[2] / "retold" / "held_out" / "feeds"
TOLD = "Tom Harkin wants to leave Celtic, ho ho."


def taught(folder: Path, count: int) -> list[GoldSet]:
    folder.mkdir(exist_ok=True)
    text = f" | en | 2025-07-10 | Desk | news\n{TOLD}\n---\nexit | Tom Harkin | Celtic | denied\n"
    (folder / "texts.txt").write_text("\n".join(f"=== t{at}{text}" for at in range(count)), encoding="utf-8")
    return list(corpus_sets(folder))


def reading_with(model: LinearModel | None) -> RuleReader:
    return RuleReader(reader().register, judge=replace(load_judge(SHIPPED), briefs=model))


def stages(some: RuleReader) -> list[str | None]:
    return [claim.stage for claim in some.read(document(TOLD, "2025-07-10"))]


def test_what_is_fitted_reads_as_its_annotations_say_and_is_the_same_each_time(tmp_path: Path) -> None:
    one, other = (fit_briefs(lessons(taught(tmp_path, 40), (), ()), reader(), lambda: None).model for _ in range(2))
    assert stages(reading_with(one)) == ["denied"] != stages(reader())
    assert np.array_equal(one.weights, other.weights)


@pytest.mark.long
def test_the_command_writes_a_model_and_what_it_has_learned(mine: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (some,) = taught(mine / "gold", 200)
    assert main(["train-briefs", f"--gold={mine / 'gold'}", f"--stress={some.name}", f"--write={mine}", "--json"]) == 0
    aside = json.loads(capsys.readouterr().out)["kept aside"]
    assert aside["with the model"]["stage"] > aside["alone"]["stage"]
    assert 150 < json.loads((mine / BRIEFS_RECORD).read_text("utf-8"))["texts"][some.name] < 200
    assert stages(RuleReader(reader().register, judge=load_judge(mine))) == ["denied"]


def test_misuse_is_named(tmp_path: Path) -> None:
    sets = taught(tmp_path, 1)
    with pytest.raises(Misused, match="feeds: no such set"):
        lessons(sets, ["feeds"], ())
    with pytest.raises(Misused, match="Too few claims"):
        fit_briefs(lessons(sets, (), ()), reader(), lambda: None)
    with pytest.raises(Misused, match="MERCATO_NETWORK"):
        fit_briefs([], RuleReader(reader().register, judge=False), lambda: None)


def test_other_networks_get_neither_the_shipped_model_nor_one_of_another_sort(mine: Path) -> None:
    assert load_judge(mine).briefs is None
    shutil.copy(SHIPPED / "terms.npz", mine / BRIEFS_FILE)
    with pytest.raises(DataFileError, match=r"briefs\.npz.*train-briefs"):
        load_judge(mine)


def test_an_article_and_a_move_are_left_to_the_networks() -> None:
    brief, article = map(document, (TOLD, TOLD + " It rained." * (BRIEF_LENGTH // 10)))
    alone = reading_with(None)
    assert reader().read(brief) != alone.read(brief)
    for text in (article, document("Fulham want Celtic striker Tom Harkin.")):
        assert reader().read(text) == alone.read(text) != []


@pytest.mark.parametrize(
    ("language", "text", "stage"),
    [
        ("pt", "Nuno Teles nega que queira sair do Braga.", "denied"),
        ("it", "Il Lecce ha respinto le dimissioni dell'allenatore Luca Ferrandi.", "rejected"),
    ],
)
def test_an_exit_that_is_denied_or_refused_is_told_so(language: str, text: str, stage: str) -> None:
    assert [(claim.kind, claim.stage) for claim in steps(text, "2025-07-10", language)] == [("exit", stage)]


@pytest.mark.parametrize(("aim", "is_heeded"), [(0.1, True), (-0.1, False), (-4, True)])
def test_a_claim_is_dropped_only_by_a_clear_margin(aim: float, is_heeded: bool) -> None:
    found = candidates("Tom Harkin wants to leave Celtic.")
    scores = load_judge(SHIPPED).ensemble.scores(found.inputs())
    at, weights = int(scores.claimed.argmax()), np.zeros((1, COLUMNS), np.float32)
    weights[0, 0] = aim - with_votes(found, scores, at)[0]
    model = LinearModel(dict(steps_of(found, scores, STEP_KINDS))[at][:1], weights)
    assert (corrected(model, found, scores).claimed[at] < scores.claimed[at]) == is_heeded


@pytest.mark.long
def test_the_shipped_model_adds_to_the_networks_on_items_kept_aside() -> None:
    """It knows its traits by their names: rename one without fitting anew, and it is lost."""
    assert "held_out" not in (SHIPPED / BRIEFS_RECORD).read_text("utf-8")
    (items,) = corpus_sets(KEPT_ASIDE)
    alone, both = (evaluate_set(items, one).report for one in (reading_with(None), reader()))
    assert (both.by_kind["exit"].f1 or 0) > (alone.by_kind["exit"].f1 or 0) + 0.02
    assert both.figures()["stage"] > alone.figures()["stage"]

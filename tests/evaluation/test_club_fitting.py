"""Clubs that the register is made to forget teach what a club's name stands beside."""

import json
from pathlib import Path

import pytest

from mercato.errors import DataFileError, Misused
from mercato.evaluation.club_fitting import examples_of, fit_clubs, judged, rare_clubs, without_names
from mercato.evaluation.runner import Annotated, corpus_sets
from mercato.extraction.learned.clubs import CLUBS_FILE
from mercato.extraction.learned.judge import SHIPPED, load_judge
from mercato.extraction.learned.linear import load_linear_model
from mercato.interfaces.cli.main import main
from tests.extraction.reading import reader

KEPT_ASIDE = Path(__file__).resolve().parents[2] / "retold" / "held_out" / "feeds"
REGISTER = reader().register
SMALL = (
    "Sofapaka", "Medeama", "Samartex", "Zanaco", "Kabuscorp", "Interclube", "Guastatoya", "Tacuary", "Nsoatreman",
    "Smouha", "Cortuluá", "Sacachispas",
)  # fmt: skip


def texts_of(folder: Path) -> list[Annotated]:
    return [text for some in corpus_sets(folder) for text in some.texts()]


def texts_in(folder: Path, *clubs: str) -> list[Annotated]:
    text = "=== t{} | en | 2025-07-10 | Desk | news\nBrindlecombe is leaving Fulham for {club}.\n---\n"
    claim = "move | Brindlecombe | Fulham > {club} | advanced\n"
    folder.mkdir(exist_ok=True)
    written = ((text + claim).format(at, club=club) for at, club in enumerate(clubs))
    (folder / "texts.txt").write_text("\n".join(written), encoding="utf-8")
    return texts_of(folder)


def id_of(club: str) -> str:
    return REGISTER.index.lookup(club)[0].id


def test_a_club_that_many_texts_tell_of_is_not_forgotten(tmp_path: Path) -> None:
    rare = rare_clubs(texts_in(tmp_path, "Sofapaka", "Medeama"), REGISTER)
    assert id_of("Sofapaka") in rare
    assert id_of("Fulham") not in rare


def test_a_forgotten_club_is_found_in_no_text_and_keeps_its_record() -> None:
    forgetful = without_names(REGISTER, [id_of("Sofapaka")])
    assert not forgetful.index.lookup("Sofapaka")
    assert forgetful.index.lookup("Medeama")
    assert forgetful.clubs.keys() == REGISTER.clubs.keys()


@pytest.mark.parametrize("club", ["Sofapaka", "Zorzettia"])
def test_a_forgotten_or_an_annotated_club_is_the_right_answer_and_a_player_is_none(tmp_path: Path, club: str) -> None:
    examples = examples_of(texts_in(tmp_path, club), REGISTER, frozenset([id_of("Sofapaka")]), lambda: None)
    assert [(one.name, any(one.right)) for one in examples] == [("Brindlecombe", False), (club, True)]


def test_texts_that_teach_nothing_are_refused(tmp_path: Path) -> None:
    with pytest.raises(Misused, match="too few small clubs"):
        fit_clubs(texts_in(tmp_path, "Arsenal", "Arsenal"), REGISTER, lambda: None)


def test_the_same_texts_give_the_same_model(tmp_path: Path) -> None:
    first, second = (fit_clubs(texts_in(tmp_path, *SMALL), REGISTER, lambda: None).model for _ in range(2))
    assert first.weights.tolist() == second.weights.tolist()


@pytest.mark.long
def test_what_is_fitted_is_written_and_reads(mine: Path, capsys: pytest.CaptureFixture[str]) -> None:
    texts_in(mine / "gold", *SMALL)
    assert main(["train-clubs", "--gold", str(mine / "gold"), "--write", str(mine), "--json"]) == 0
    told, model = json.loads(capsys.readouterr().out), load_judge(mine).clubs
    assert model is not None
    assert told["weights"] == len(model.keys) < len(load_linear_model(SHIPPED / CLUBS_FILE).keys)
    examples = list(examples_of(texts_in(mine / "new", "Zorzettia"), REGISTER, frozenset(), lambda: None))
    assert judged(examples, model).f1 == 1


def test_a_file_that_is_no_model_is_named(mine: Path) -> None:
    (mine / CLUBS_FILE).write_bytes(b"nothing")
    with pytest.raises(DataFileError, match=r"clubs\.npz.*train-clubs"):
        load_judge(mine)


@pytest.mark.long
def test_the_shipped_model_finds_forgotten_clubs_in_texts_kept_aside() -> None:
    """It knows its traits by their names: rename one without fitting anew, and it is lost."""
    texts = texts_of(KEPT_ASIDE)
    examples = list(examples_of(texts, REGISTER, rare_clubs(texts, REGISTER), lambda: None))
    assert (judged(examples, load_linear_model(SHIPPED / CLUBS_FILE)).f1 or 0) > 0.7

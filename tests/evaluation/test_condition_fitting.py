"""What is fitted on annotated conditions reads by them."""

import json
from pathlib import Path

import pytest

from mercato.errors import DataFileError, Misused
from mercato.evaluation.condition_fitting import examples_of, fit_conditions, judged
from mercato.evaluation.runner import Annotated, corpus_sets
from mercato.evaluation.suppositions import suppositions_of, with_supposition
from mercato.extraction import RuleReader
from mercato.extraction.learned.hanging import CONDITIONS_FILE, MOST_CLAUSES
from mercato.extraction.learned.judge import SHIPPED, load_judge
from mercato.interfaces.cli.main import main
from tests.extraction.reading import document, reader

KEPT_ASIDE = Path(__file__).resolve().parents[2] / "corpus" / "held_out" / "provisos"
TOLD = "Fulham want Celtic striker Tom Harkin. Tickets are free if the bus is late. If it rains, we take the train."
RAIN, BUS = "If it rains", "if the bus is late"


def texts_of(folder: Path) -> list[Annotated]:
    return [text for some in corpus_sets(folder) for text in some.texts()]


def texts_in(folder: Path, more: str, count: int = 1) -> list[Annotated]:
    folder.mkdir(exist_ok=True)
    text = f" | en | 2025-07-10 | Desk | news\n{TOLD}\n---\nmove | Tom Harkin | Celtic > Fulham | interest{more}\n"
    (folder / "texts.txt").write_text("\n".join(f"=== t{at}{text}" for at in range(count)), encoding="utf-8")
    return texts_of(folder)


@pytest.mark.long
def test_what_is_fitted_reads_as_its_annotations_say(mine: Path, capsys: pytest.CaptureFixture[str]) -> None:
    def condition() -> str | None:
        (claim,) = RuleReader(reader().register, judge=load_judge(mine)).read(document(TOLD, "2025-07-10"))
        return claim.condition and claim.condition.text

    assert condition() != BUS  # by the shipped model
    texts_in(mine / "gold", f" | if late | on {BUS}", count=200)
    assert main(["train-conditions", "--gold", str(mine / "gold"), "--write", str(mine), "--json"]) == 0
    aside = json.loads(capsys.readouterr().out)["kept aside"]
    assert aside["with the model"]["recall"] > aside["alone"]["recall"]
    assert condition() == BUS


@pytest.mark.parametrize(("more", "right"), [("", []), (f" | if late | on {BUS}", [BUS]), (" | if late", [BUS, RAIN])])
def test_the_right_clause_is_the_quoted_one_or_else_any(tmp_path: Path, more: str, right: list[str]) -> None:
    (example,) = examples_of(texts_in(tmp_path, more), reader(), lambda: None)
    clauses = (option.clause for option, is_right in zip(example.options, example.right, strict=True) if is_right)
    assert [TOLD[slice(*clause.span)] for clause in clauses] == right


def test_texts_that_teach_nothing_are_refused(tmp_path: Path) -> None:
    with pytest.raises(Misused, match="too few conditions"):
        fit_conditions(texts_in(tmp_path, ""), reader(), lambda: None)


def test_without_networks_nothing_is_fitted(tmp_path: Path) -> None:
    with pytest.raises(Misused, match="MERCATO_NETWORK"):
        fit_conditions(texts_in(tmp_path, ""), RuleReader(reader().register, judge=False), lambda: None)


def test_a_file_that_is_no_model_is_named(mine: Path) -> None:
    (mine / CONDITIONS_FILE).write_bytes(b"nothing")
    with pytest.raises(DataFileError, match=r"conditions\.npz.*train-conditions"):
        load_judge(mine)


@pytest.mark.long
def test_the_shipped_model_adds_to_the_networks_on_texts_kept_aside() -> None:
    """It knows its traits by their names: rename one without fitting anew, and it is lost."""
    examples = list(examples_of(texts_of(KEPT_ASIDE), reader(), lambda: None))
    alone, both = (judged(examples, model).f1 or 0 for model in (None, load_judge(SHIPPED).conditions))
    assert both > alone + 0.03


@pytest.mark.parametrize("language", ["en", "it", "es", "de", "fr", "pt", "nl"])
def test_suppositions_take_a_person_and_a_club_and_some_are_kept_aside(language: str) -> None:
    learned, aside = (suppositions_of(language, kept_aside) for kept_aside in (False, True))
    assert len(learned) > len(aside) > 20
    assert set(learned).isdisjoint(aside)
    assert not [one for one in learned + aside if "{" in one.format(person="Harkin", club="Fulham")]


def test_a_supposition_is_set_in_only_where_it_can_be_told_from_a_condition(tmp_path: Path) -> None:
    (quoted,), (unquoted,) = (texts_in(tmp_path, more) for more in (f" | if late | on {BUS}", " | if late"))
    assert with_supposition(unquoted) is None
    varied = with_supposition(quoted)
    assert varied is not None
    text, sentence = varied
    assert text.document.text.replace(f" {sentence}", "") == TOLD != text.document.text


@pytest.mark.long
def test_an_if_about_a_match_misleads_the_shipped_model_far_less_than_the_networks() -> None:
    plain = (text for text in texts_of(KEPT_ASIDE) if not any(one["condition"] for one in text.gold))
    varied = filter(None, (with_supposition(text, kept_aside=True) for text in plain))
    examples = list(examples_of([text for text, _ in varied], reader(), lambda: None))
    alone, both = (judged(examples, model).system for model in (None, load_judge(SHIPPED).conditions))
    assert both < alone / 2


def test_of_endless_clauses_only_the_first_are_weighed(tmp_path: Path) -> None:
    (text,) = texts_in(tmp_path, "")
    endless = text._replace(document=document(TOLD + " We sing if they win." * 2 * MOST_CLAUSES, "2025-07-10"))
    (example,) = examples_of([endless], reader(), lambda: None)
    assert len(example.options) == MOST_CLAUSES

"""Labels of further terms are read and checked, and what is fitted on them reads by them."""

import json
import shutil
from pathlib import Path

import numpy as np
import pytest

from mercato.errors import DataFileError
from mercato.evaluation.term_labels import labelled_texts
from mercato.extraction import RuleReader
from mercato.extraction.learned.further.model import TERMS_FILE
from mercato.extraction.learned.judge import RECORD, SHIPPED, load_judge
from mercato.extraction.learned.linear import load_linear_model
from mercato.interfaces.cli.main import main
from mercato.model import Money
from tests.extraction.reading import document, reader

ROOT = Path(__file__).resolve().parents[2]
HEAD = "text,kind,person,to,length,ends,wage,add_ons,purchase,sell_on\n"
SURNAMES = ("Harkin", "Melby", "Corrin", "Dunmore", "Ashby", "Fenwick", "Garrod", "Loxley", "Pellew", "Rudkin")
PEOPLE = [f"Tom {name}" for name in SURNAMES]


def told(person: str) -> str:
    return f"Fulham have signed {person} from Celtic for £9m. The badge is worth £2m. He has had a dog for four years."


def folder_of(tmp_path: Path, rows: str, sort: str = "en") -> Path:
    (tmp_path / "gold" / sort).mkdir(parents=True)
    texts = (
        f"=== t{at} | en | 2025-07-10 | Desk | news\n{told(person)}\n---\n"
        f"move | {person} | Celtic > Fulham | done | permanent | fee 9m GBP\n"
        for at, person in enumerate(PEOPLE)
    )
    (tmp_path / "gold" / sort / "texts.txt").write_text("\n".join(texts), encoding="utf-8")
    (tmp_path / "gold" / "terms.csv").write_text(HEAD + rows, encoding="utf-8")
    return tmp_path / "gold"


def test_what_is_fitted_reads_as_its_labels_say(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    rows = "".join(f"t{at},move,{person},Fulham,4,,2000000,,,\n" for at, person in enumerate(PEOPLE))
    mine = tmp_path / "mine"
    mine.mkdir()
    for path in (*SHIPPED.glob("weights*.npz"), SHIPPED / RECORD):
        shutil.copy(path, mine)
    text = document(told("Sam Orchard"), "2025-07-10")

    def terms() -> tuple[float | None, float | None]:
        claim = RuleReader(reader().register, judge=load_judge(mine)).read(text)[0]
        return claim.terms.length_years, claim.terms.wage and claim.terms.wage.low

    assert terms()[0] is None  # by the shipped model
    asked = ["train-terms", "--gold", str(folder_of(tmp_path, rows)), "--write", str(mine), "--json"]
    assert main(asked) == 0
    aside = json.loads(capsys.readouterr().out)["kept aside"]
    assert (aside["length"]["gold"], aside["length"]["f1"]) == (2, 1.0)
    assert terms() == (4, 2e6)


def test_labels_that_teach_nothing_are_refused(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["train-terms", "--gold", str(folder_of(tmp_path, "t0\n"))]) == 2
    assert "Give more labels" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("rows", "fault"),
    [
        ("t0,move,Tom Harkin,Leeds,4,,,,,\n", "t0 has no claim.*Leeds"),
        ("elsewhere\n", "elsewhere is no text of"),
        ("t0,move,Tom Harkin,Fulham,four,,,,,\n", "no labels can be read.*four"),
    ],
)
def test_a_row_that_fits_no_text_is_named(tmp_path: Path, rows: str, fault: str) -> None:
    with pytest.raises(DataFileError, match=f"terms.csv: {fault}"):
        list(labelled_texts(folder_of(tmp_path, rows)))


@pytest.mark.parametrize(("sort", "other"), [("en", None), ("terms", True), ("sums", True)])
def test_a_sum_is_no_price_by_its_label_or_in_a_text_on_sums(tmp_path: Path, sort: str, other: bool | None) -> None:
    text = next(labelled_texts(folder_of(tmp_path, "t0,move,Tom Harkin,Fulham,,,2000000,1000000,,\n", sort)))
    sums = (Money(amount, amount, "GBP") for amount in (9e6, 1e6, 2e6, 5e6))
    assert list(map(text.is_no_price, sums)) == [False, False, True, other]


@pytest.mark.parametrize("folder", ["retold/held_out", "corpus/held_out"])
def test_the_labels_kept_aside_fit_their_texts(folder: str) -> None:
    assert sum(bool(values) for text in labelled_texts(ROOT / folder) for values in text.terms or ()) > 50


@pytest.mark.parametrize("arrays", [{}, {"keys": np.arange(3), "weights": np.zeros(2)}])
def test_a_file_that_is_no_model_is_named(tmp_path: Path, arrays: dict[str, np.ndarray]) -> None:
    np.savez(tmp_path / TERMS_FILE, allow_pickle=False, **arrays)
    with pytest.raises(DataFileError, match=r"terms\.npz.*train-terms"):
        load_linear_model(tmp_path / TERMS_FILE)

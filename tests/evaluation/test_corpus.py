"""Texts that were annotated by hand: their form, what is wrong with them, and the sets that they make."""

from pathlib import Path

import pytest

from mercato.errors import DataFileError, SourceUnusable
from mercato.evaluation.corpus import CONDITION_WORDS, doubts, load_corpus, rationales
from mercato.evaluation.matching import club_key, fold, place
from mercato.evaluation.runner import corpus_sets

CORPUS = Path(__file__).parents[2] / "corpus"
HANGING = "Leeds want Rui Valente should Harkin go.\nmove | Rui Valente | ? > Leeds United | interest"
ARTICLE = """=== en-x01-01 | en | 2025-08-05 | The Whistle | report
Inter go back in for Lookman

Atalanta have turned down 42 million euros for Ademola Lookman, Sky report.
---
move | Ademola Lookman | Atalanta > Inter Milan | rejected | permanent | fee 42m-45m EUR | src Sky | if Thuram goes
contract | Ademola Lookman | Atalanta | until 2027-06
"""


def written(folder: Path, text: str, name: str = "x01.txt", language: str = "en") -> Path:
    """A file of a language's folder."""
    path = folder / language / name
    path.parent.mkdir(exist_ok=True)
    path.write_text(text, encoding="utf-8")
    return path


def test_an_article_is_read_with_its_claims(tmp_path: Path) -> None:
    (text,) = load_corpus(written(tmp_path, ARTICLE))
    move, contract = text.claims
    assert text.text.startswith("Inter go back in for Lookman\n\nAtalanta")
    assert (move["from"], move["to"], move["stage"], move["deal"]) == (
        "Atalanta",
        "Inter Milan",
        "rejected",
        "permanent",
    )
    assert move["fee"] == {"low": 42e6, "high": 45e6, "currency": "EUR"}
    assert move["sources"] == ["Sky"]
    assert move["condition"] == "if Thuram goes"
    assert (contract["club"], contract["until"], contract["stage"]) == ("Atalanta", "2027-06", None)


def test_a_text_of_one_line_takes_its_language_from_the_folder(tmp_path: Path) -> None:
    lines = "La Roma piange.\n\nIl Milan vuole Perin.\nmove | Perin | ? > AC Milan | interest\n"
    silent, told = load_corpus(written(tmp_path, lines, "m07.txt", "it"))
    assert (silent.id, silent.language, silent.claims) == ("it-m07-001", "it", ())
    assert told.claims[0]["from"] is None


@pytest.mark.parametrize(
    ("line", "fault"),
    [
        ("move | Perin | AC Milan | interest", r"x01\.txt:6: a move needs `from > to`"),
        ("move | Perin | ? > AC Milan | wanted", r"'wanted' is no stage"),
        ("move | Perin | ? > AC Milan", "a stage is missing"),
        ("contract | Perin | Juventus | until 2027 | talks", "a contract has no stage"),
        ("price | Perin | Juventus", "a price without its fee"),
        ("move | Perin | ? > AC Milan | interest | talks", "two values for stage"),
        ("move | Perin | ? > AC Milan | bid | fee 5m EUR", "a fee without a deal"),
        ("move | Perin | ? > AC Milan | done | until 2028", "`until` without a loan"),
        ("wish | Perin | AC Milan", r"expected `move\|exit"),
    ],
)
def test_a_line_that_is_no_claim_is_named(tmp_path: Path, line: str, fault: str) -> None:
    text = "\n".join([*ARTICLE.splitlines()[:5], line])
    with pytest.raises(DataFileError, match=fault):
        list(load_corpus(written(tmp_path, text)))


def test_names_that_the_text_does_not_have_are_doubted(tmp_path: Path) -> None:
    (text,) = load_corpus(
        written(tmp_path, ARTICLE.replace("Ademola Lookman | Atalanta |", "Mateo Retegui | Atalanta |"))
    )
    assert list(doubts(text)) == ["en-x01-01: no 'Mateo Retegui' in the text"]


def test_sorts_are_counted_apart_and_what_is_held_out_by_itself(tmp_path: Path) -> None:
    written(tmp_path, ARTICLE)
    written(tmp_path, "Il Milan vuole Perin.\nmove | Perin | ? > AC Milan | interest\n", "m01.txt", "it")
    (tmp_path / "held_out").mkdir()
    written(tmp_path / "held_out", ARTICLE.replace("x01", "x09"))
    written(tmp_path, "=== column-7\nmove | Perin | ? > AC Milan | interest\n", "c.txt", "column")
    sets = {annotated.name.partition("/")[2]: set(annotated.gold) for annotated in corpus_sets(tmp_path)}
    assert sets == {"articles": {"en-x01-01"}, "sentences": {"it-m01-001"}}
    (aside,) = corpus_sets(tmp_path / "held_out")
    assert set(aside.gold) == {"en-x09-01"}


def test_a_folder_without_texts_is_refused(tmp_path: Path) -> None:
    with pytest.raises(SourceUnusable, match="takes a folder of annotated texts"):
        list(corpus_sets(tmp_path))


@pytest.mark.skipif(not CORPUS.is_dir(), reason="the corpus lies in the repository, not in the package")
@pytest.mark.long
def test_the_corpus_has_no_slips() -> None:
    texts = [
        text
        for path in [*CORPUS.rglob("*.txt"), *CORPUS.with_name("retold").rglob("*.txt")]
        for text in load_corpus(path)
    ]
    ids = [text.id for text in texts]
    assert len(ids) == len(set(ids)) > 5000
    assert [doubt for text in texts if text.text for doubt in doubts(text)] == []


@pytest.mark.skipif(not CORPUS.is_dir(), reason="the corpus lies in the repository, not in the package")
def test_no_retold_report_to_learn_from_tells_the_main_story_of_one_held_out() -> None:
    def stories(folder: Path) -> list[list[tuple[str, frozenset[str]]]]:
        return [
            [(fold(c["person"]).split()[-1], club_key(place(c))) for c in claims if c["stage"]]
            for reports in corpus_sets(folder)
            for claims in reports.gold.values()
        ]

    retold = CORPUS.with_name("retold")
    main = {told[0] for told in stories(retold / "held_out") if told}
    assert len(main) > 200
    assert not main & {story for told in stories(retold) for story in told}


def test_the_words_of_a_condition_are_quoted_only_beside_one(tmp_path: Path) -> None:
    (text,) = load_corpus(written(tmp_path, HANGING + " | if Harkin leaves | on should Harkin go / Harkin stays"))
    assert [text.text[slice(*at)] for at in rationales(text.claims[0], text.text, CONDITION_WORDS)] == [
        "should Harkin go"
    ]
    assert [doubt.partition(" times")[0] for doubt in doubts(text)] == ["en-x01-001: 'Harkin stays' stands 0"]
    with pytest.raises(DataFileError, match="`on` without `if`"):
        list(load_corpus(written(tmp_path, HANGING + " | on should Harkin go")))


def test_a_rationale_counts_where_it_stands_once(tmp_path: Path) -> None:
    (text,) = load_corpus(written(tmp_path, ARTICLE.replace("src Sky", "by turned down / Lookman / said no")))
    assert [text.text[slice(*place)] for place in rationales(text.claims[0], text.text)] == ["turned down"]
    assert [doubt.partition(" times")[0] for doubt in doubts(text)] == [
        "en-x01-01: 'Lookman' stands 2",
        "en-x01-01: 'said no' stands 0",
    ]

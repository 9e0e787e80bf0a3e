"""Variants of annotated texts: the words change, and the annotations with them."""

from itertools import chain
from pathlib import Path
from random import Random

import pytest
import yaml

from mercato.evaluation.network import variants
from mercato.evaluation.network.asides import Way, asides_of
from tests.extraction.reading import candidates, document

MOVE = {"kind": "move", "person": "Tom Harkin", "from": "Fulham", "to": "Everton"}
CONTRACT = {"kind": "contract", "person": "Tom Harkin", "club": "Fulham", "until": "2027"}


class Lucky(Random):
    """Dice by which every text gets its variant."""

    def random(self) -> float:
        return 0.0


def text(words: str, *gold: dict[str, str], language: str = "en") -> variants.Text:
    return variants.text_of(document(words, language=language), gold, candidates(words, language))


@pytest.mark.parametrize(
    ("language", "before", "after"),
    [
        ("en", "Everton want Fulham's Tom Harkin.", "Everton want Tom Harkin."),
        ("en", "Fulham and Wales winger Tom Harkin may join Everton.", "Wales winger Tom Harkin may join Everton."),
        ("en", "Everton want Tom Harkin, who may leave Fulham.", "Everton want Tom Harkin, who may leave."),
        ("it", "L'Everton vuole Tom Harkin, del Fulham.", "L'Everton vuole Tom Harkin."),
    ],
)
def test_the_home_is_gone_from_the_text_and_from_its_claims(language: str, before: str, after: str) -> None:
    (variant,) = variants.without_home([text(before, MOVE, CONTRACT, language=language)], Lucky())
    assert (variant.document.text, variant.gold) == (after, [MOVE | {"from": None}, CONTRACT | {"club": None}])


def test_a_home_that_acts_or_gets_somebody_stays() -> None:
    back = {"kind": "move", "person": "Joe Marsh", "to": "Fulham"}
    texts = [
        text("Everton want Fulham's Tom Harkin, but Fulham say no.", MOVE),
        text("Everton want Fulham's Tom Harkin in a swap for Joe Marsh.", MOVE, back),
    ]
    assert not list(variants.without_home(texts, Lucky()))


def test_an_unknown_club_has_one_name_everywhere() -> None:
    (variant,) = variants.unknown_clubs([text("Fulham keep Tom Harkin. He likes Fulham.", CONTRACT)], Lucky())
    name = variant.gold[0]["club"]
    assert name != "Fulham"
    assert variant.document.text == f"{name} keep Tom Harkin. He likes {name}."


def test_an_unknown_outlet_has_its_name_in_the_claims_that_cite_it() -> None:
    cited = text("Everton want Fulham's Tom Harkin, the Daily Mail reports.", MOVE | {"sources": ["Mail"]}, CONTRACT)
    (variant,) = variants.unknown_outlets([cited], Lucky())
    (name,) = variant.gold[0]["sources"]
    assert "Mail" not in variant.document.text
    assert variant.document.text.endswith(f" {name} reports.")
    assert variant.gold[1] == CONTRACT


def test_first_names_go_unless_they_tell_people_apart() -> None:
    texts = [text("Everton want Tom Harkin.", MOVE), text("Everton want Tom Harkin, not Joe Harkin.", MOVE)]
    assert [one.document.text for one in variants.bare_surnames(texts, Lucky())] == ["Everton want Harkin."]


def test_a_round_up_has_one_language_and_nobody_twice() -> None:
    first, other = text("Everton want Tom Harkin.", MOVE), MOVE | {"person": "Joe Marsh"}
    (both,) = variants.round_ups([first, text("Everton want Joe Marsh.", other)], Random(1))
    assert both.gold in ([MOVE, other], [other, MOVE])
    assert all(claim["person"] in both.document.text for claim in both.gold)
    for unfit in (text("Leeds want Harkin."), text("Il Milan vuole Joe Marsh.", language="it")):
        assert not list(variants.round_ups([first, unfit], Random(1)))


def test_a_match_report_gets_a_transfer_at_its_end() -> None:
    report = text("Joe Marsh scored as Leeds beat Hull. " * 12)
    (variant,) = variants.side_stories([report, text("Everton want Tom Harkin.", MOVE)], Random(1))
    assert variant.document.text.endswith("\n\nEverton want Tom Harkin.")
    assert variant.gold == [MOVE]


ARTICLE = "\n\n".join([
    "Everton bid for Harkin",
    "Everton have an offer on the table for the Fulham winger, and Leeds like him. " * 6,
    "Leeds played well against Tom Harkin.",
    "Joe Marsh scored twice for Everton.",
])  # fmt: skip


def test_an_excerpt_has_what_it_tells_by_itself() -> None:
    bid = MOVE | {"stage": "bid", "rationales": ["bid for"], "sources": ["Mail"]}
    rival = MOVE | {"to": "Leeds United", "stage": "interest"}
    headline, other = variants.excerpts([text(ARTICLE, bid, rival, CONTRACT)], Random(1))
    told = MOVE | {"from": None, "stage": "bid", "rationales": ["bid for"]}
    assert (headline.document.text, headline.gold) == ("Everton bid for Harkin", [told])
    assert (other.document.text, other.gold) == ("Joe Marsh scored twice for Everton.", [])


def test_no_excerpt_where_a_claim_may_be_told_in_other_words() -> None:
    bid = MOVE | {"stage": "bid", "rationales": ["bid for"]}
    assert len(list(variants.excerpts([text(ARTICLE, bid, MOVE | {"kind": "stay", "to": None})], Random(1)))) == 1


def with_asides(words: str, aside: str, monkeypatch: pytest.MonkeyPatch, *gold: dict[str, str]) -> set[str]:
    """Whatever the dice make of a text with one aside for every way."""
    monkeypatch.setattr(variants, "asides_of", lambda _: dict.fromkeys(Way, (aside,)))
    monkeypatch.setattr(variants, "_ASIDES_TOGETHER", (1,))
    made = list(variants.asides([text(words, *gold)] * 100, Random(1)))
    assert all(list(one.gold) == list(gold) for one in made)
    return {one.document.text for one in made}


def test_an_aside_stands_where_the_sentence_bears_it(monkeypatch: pytest.MonkeyPatch) -> None:
    move = MOVE | {"from": ""}
    assert with_asides("Tom Harkin, 24, may join Everton.", "ah", monkeypatch, move) == {
        "Tom Harkin, 24, ah, may join Everton.",
        "Tom Harkin, 24, may join Everton ah.",
        "Tom Harkin, 24, may join Everton. ah",
        "Ah Tom Harkin, 24, may join Everton.",
    }
    assert not with_asides("Tom Harkin's move to Everton is near", "ah", monkeypatch, move)


def test_no_aside_has_a_name_of_the_text_or_makes_a_player_of_a_coach(monkeypatch: pytest.MonkeyPatch) -> None:
    move = MOVE | {"from": ""}
    assert not with_asides("Tom Harkin may join Everton.", "who beat Everton", monkeypatch, move)
    assert not with_asides("Tom Harkin may join Everton.", "ah", monkeypatch, move | {"role": "coach"})


@pytest.mark.parametrize("language", ["en", "it", "es", "de", "fr", "pt"])
def test_the_asides_that_are_learned_are_not_those_that_are_measured(language: str) -> None:
    table = yaml.safe_load((Path(__file__).parents[1] / "extraction" / "asides.yaml").read_text("utf-8"))[language]
    measured = {aside for kind in ("words", "names") for some in table[kind].values() for aside in some}
    assert measured.isdisjoint(chain(*asides_of(language).values()))

"""Amendments: what they change, and what they outlast."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from mercato.errors import DocumentSkipped, Misused, NotFound
from mercato.ledger.amending import amendments, has_lapsed
from mercato.model import Attribution, ClubRef, Link, LinkKind, Stage
from tests.ledger.made import RULES_1, RULES_2, at, claim, document, evidence

TEXT = "Notes\n\nLeeds asked about Tom Marsh, says Kicker. Hull watch Joe Reed."
PAGE = document(TEXT)


def marsh(page=PAGE, words="asked about", person="Tom Marsh", **fields):
    found = evidence(page, trigger=words, person="Marsh", source="Kicker")
    cited = Attribution((Link(LinkKind.OUTLET, "Kicker", span=found[-1].span),))
    return claim(page, person, "Leeds", evidence=found, attribution=cited, **fields)


def reed(page=PAGE, **fields):
    return claim(page, "Joe Reed", "Hull", evidence=evidence(page, trigger="watch"), **fields)


def told(view, **asked):
    return [f"{one.claim.person.name} {one.claim.stage}" for one in view.claims(**asked)]


@pytest.fixture
def amended(ledger):
    ledger.append(PAGE, [marsh(), reed()], at("2025-06-10"))
    ledger.amend(PAGE, marsh(), marsh(stage=Stage.TALKS), "Ada")
    yield ledger
    assert ledger.integrity_check() == []


def test_it_counts_from_now_until_it_is_taken_back(amended):
    meanwhile = datetime.now(UTC)
    amended.withdraw_amendment(1, "Ben")
    assert told(amended.as_of(meanwhile)) == ["Tom Marsh talks", "Joe Reed interest"]
    assert told(amended.as_of(at("2025-07-01"))) == told(amended) == ["Tom Marsh interest", "Joe Reed interest"]
    with pytest.raises(NotFound):
        amended.withdraw_amendment(1, "Ben")


def test_the_other_claims_stay_as_they_are_and_are_listed_once(amended):
    for reader in ("latest", "all", RULES_1):
        assert [one.claim for one in amended.claims(person="Reed", reader=reader)] == [reed()]


def test_the_same_input_again_adds_nothing(amended):
    before = amended.counts()
    appended = amended.append(PAGE, [marsh(), reed()])
    assert (appended.amended, appended.reading_changed, amended.counts()) == (True, False, before)


@pytest.mark.parametrize("seen", [None, at("2025-06-10")])
def test_another_reader_has_its_say_on_all_else(amended, seen):
    new = {"reader": RULES_2, "stage": Stage.BID}
    amended.append(PAGE, [marsh(person="Marsh", **new), reed(**new)], seen)
    assert told(amended) == ["Tom Marsh talks", "Joe Reed bid"]
    assert told(amended.as_of(at("2025-07-01")), stages=[Stage.TALKS]) == []
    amended.append(PAGE, [marsh(), reed()])
    assert told(amended) == ["Tom Marsh talks", "Joe Reed interest"]


def test_an_added_claim_is_found_by_name_and_not_doubled_by_a_better_reader(ledger):
    ledger.append(PAGE, [])
    ledger.amend(PAGE, None, reed(stage=Stage.BID), "Ada")
    assert told(ledger, club="Hull") == ["Joe Reed bid"]
    ledger.append(PAGE, [reed()])
    assert told(ledger) == ["Joe Reed bid"]


def test_its_words_move_with_an_edit_elsewhere(amended):
    edited = document(TEXT.replace("Notes", "Notes of the day"))
    amended.append(edited, [marsh(edited)])
    (now,) = (one.claim for one in amended.claims())
    assert (now.stage, now.attribution) == (Stage.TALKS, marsh(edited).attribution)
    assert not has_lapsed(amended.database, *amendments(amended.database))


@pytest.mark.parametrize("text", [TEXT.replace("asked about", "signed"), f"{TEXT} Now Leeds signed Marsh."])
def test_it_hides_no_news_of_the_outlet(amended, text):
    edited = document(text)
    amended.append(edited, [marsh(edited, "signed", stage=Stage.DONE)])
    assert told(amended) == ["Tom Marsh done"]
    assert has_lapsed(amended.database, *amendments(amended.database))


def test_it_does_not_keep_what_the_outlet_has_taken_out(amended):
    edited = document(TEXT.replace("Leeds asked", "Nobody asked"))
    amended.append(edited, [reed(edited)])
    assert told(amended) == ["Joe Reed interest"]


def test_of_several_posts_on_a_story_one_is_struck(ledger):
    blog = document(f"{TEXT} Now Leeds signed Marsh.")
    posts = [marsh(blog), marsh(blog, "signed", stage=Stage.DONE, id="later")]
    ledger.append(blog, posts)
    ledger.amend(blog, posts[1], None, "Ada")
    assert told(ledger) == ["Tom Marsh interest"]


def test_one_that_another_builds_on_is_taken_back_after_it(amended):
    first = amended.claims()[0].claim
    amended.amend(PAGE, first, replace(first, to=ClubRef("Hull")), "Ada")
    with pytest.raises(Misused, match="2 builds on 1"):
        amended.withdraw_amendment(1, "Ada")
    amended.withdraw_amendment(2, "Ada")
    assert amended.claims()[0].claim == first


@pytest.mark.parametrize(
    ("before", "after", "author", "why"),
    [
        (marsh(), None, "Ben", "no longer counts"),
        (None, reed(), "Ben", "already"),
        (reed(), None, "B\0n", "NUL"),
        (reed(), reed(document(f"More {TEXT}"), document_id=PAGE.id), "Ben", "does not hold"),
    ],
)
def test_what_is_refused_leaves_nothing(amended, before, after, author, why):
    with pytest.raises((Misused, DocumentSkipped), match=why):
        amended.amend(PAGE, before, after, author)
    assert len(amendments(amended.database)) == 1


def test_a_mended_comma_is_no_other_sentence(amended):
    edited = document(TEXT.replace(",", ""))
    amended.append(edited, [marsh(edited)])
    assert told(amended) == ["Tom Marsh talks"]


def test_a_part_of_a_sentence_is_another(ledger):
    dream = document(TEXT.replace("Leeds", "Fans dreamt that Leeds"))
    ledger.append(dream, [marsh(dream)])
    ledger.amend(dream, marsh(dream), None, "Ada")
    ledger.append(PAGE, [marsh()])
    assert told(ledger) == ["Tom Marsh interest"]


def test_the_outlet_may_put_a_name_right(ledger):
    page = document("Marsh is in form. Leeds asked about him, says Kicker.")
    ledger.append(page, [])
    ledger.amend(page, None, marsh(page), "Ada")
    ledger.append(document(page.text.replace("Marsh", "Reed") + " We had Marsh by mistake."), [])
    assert told(ledger) == []


def test_what_builds_on_one_lapses_with_it(amended):
    for fields in ({"to": ClubRef("Hull")}, {"stage": Stage.BID}):
        last = amended.claims()[0].claim
        amended.amend(PAGE, last, replace(last, **fields), "Ada")
    edited = document(f"{TEXT} Now Leeds signed Marsh.")
    amended.append(edited, [marsh(edited, "signed", stage=Stage.DONE)])
    assert told(amended) == ["Tom Marsh done"]


@pytest.mark.parametrize(
    ("text", "holds"),
    [
        ("Kicker: Leeds asked about Marsh of St. Mirren in a dream.", False),
        ("Kicker: Leeds asked about Marsh of 1. FC Köln in a dream.", False),
        ('"We play in a dream." Leeds asked about Marsh, says Kicker.', True),
    ],
)
def test_a_sentence_ends_behind_a_quotation_and_not_at_an_abbreviation(ledger, text, holds):
    page, edited = document(text), document(text.replace(" in a dream", ""))
    ledger.append(page, [marsh(page)])
    ledger.amend(page, marsh(page), None, "Ada")
    ledger.append(edited, [marsh(edited)])
    assert told(ledger) == ([] if holds else ["Tom Marsh interest"])


def test_another_apostrophe_makes_no_other_words(ledger):
    def read(name):
        page = document(f"Kicker: Leeds like {name}. Leeds asked about {name}.")
        posts = [marsh(page, f"{verb} {name}", name, id=verb + name) for verb in ("like", "about")]
        ledger.append(page, posts)
        return page, posts[1]

    page, post = read("O'Marsh")
    ledger.amend(page, post, replace(post, stage=Stage.TALKS), "Ada")
    read("O’Marsh")
    assert [one.claim.stage for one in ledger.claims()] == [Stage.INTEREST, Stage.TALKS]

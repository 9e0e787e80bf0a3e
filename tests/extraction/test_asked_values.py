"""The second reader's sums, terms, times and conditions: what words may carry, and what follows from them."""

from typing import Any

import pytest

from mercato.extraction.asked import ModelReader
from mercato.model import Claim
from mercato.register import load_register
from mercato.sources import document_from_text
from tests.extraction.test_asked import Model, bare, claims, named, reading

OFFER = "Napoli have made an offer for Alejandro Garnacho. "


def read(text: str, **changes: Any) -> Claim:
    found, _ = reading(Model([claims(bare(**changes))]), OFFER + text)
    return found[0]


def fee(low: float, high: float, words: str) -> dict[str, Any]:
    return {"low": low, "high": high, "currency": "GBP", "words": words}


def term(name: str, value: float, words: str) -> dict[str, Any]:
    return {"term": name, "value": value, "words": words}


@pytest.mark.parametrize(
    ("text", "told", "kept"),
    [
        ("United want £50m and they stop at 40.", fee(40e6, 40e6, "stop at 40"), (40e6, 40e6)),
        ("It is £40m. Add-ons would bring £5m more.", fee(40e6, 45e6, "£40m"), (40e6, 45e6)),
        ("It is £40m. In all it may reach £48m.", fee(40e6, 48e6, "£40m"), (40e6, 48e6)),
        ("It is £40m, and may rise.", fee(40e6, 45e6, "£40m"), (40e6, 40e6)),
        ("United want £2m and get 600,000.", fee(6e5, 6e5, "get 600,000"), (6e5, 6e5)),
        ("United want £50m for the 20-year-old.", fee(20e6, 20e6, "the 20-year-old"), None),
        ("He earns £350,000 a week.", fee(35e4, 35e4, "£350,000"), None),
        ("They offered £60m a month ago.", fee(60e6, 60e6, "£60m"), (60e6, 60e6)),
        ("They offered £60m a week later.", fee(60e6, 60e6, "£60m a week later"), (60e6, 60e6)),
        ("He earned £90,000 a week earlier in his career.", fee(9e4, 9e4, "£90,000"), None),
        ("It is £325,000-a-week Garnacho.", fee(325e3, 325e3, "£325,000"), None),
        ("United want £50m before 60,000 fans.", fee(6e4, 6e4, "60,000"), None),
        ("United want £2m and get 600,000 for him.", fee(6e5, 6e5, "600,000"), (6e5, 6e5)),
        ("It is £40m. Yes, £40m.", fee(40e6, 80e6, "It is £40m"), (40e6, 40e6)),
        ("It is £4m and £4m in add-ons.", fee(4e6, 8e6, "£4m and £4m in add-ons"), (4e6, 8e6)),
        ("It is £40m.", fee(40.3e6, 40.3e6, "£40m"), (40e6, 40e6)),
        ("It is up to £60m.", fee(0, 60e6, "up to £60m"), (60e6, 60e6)),
        ("It is £40m.", fee(10**400, 10**400, "£40m"), None),
    ],
)
def test_a_fee_is_kept_as_far_as_the_text_has_it(text: str, told: dict[str, Any], kept: object) -> None:
    found = read(text, fee=told).fee
    assert (found and (found.low, found.high)) == kept


def test_add_ons_that_are_told_further_on_are_among_the_evidence() -> None:
    claim = read("It is £40m. Add-ons would bring £5m more.", fee=fee(40e6, 45e6, "£40m"))
    assert [one.span.text for one in claim.evidence if one.role == "fee"] == ["£40m", "£5m"]


def test_further_terms_are_read_with_their_words() -> None:
    told = [
        term("length", 5, "five-year deal"),
        term("ends", 2030, "to 2030"),
        term("wage", 120_000, "£120,000 a week"),
        term("sell_on", 15, "15% of a later sale"),
    ]
    claim = read("He gets a five-year deal to 2030 on £120,000 a week, and United 15% of a later sale.", terms=told)
    terms = claim.terms
    assert (terms.length_years, terms.contract_until, terms.sell_on_percent) == (5, "2030", 15)
    assert terms.wage is not None
    assert (terms.wage.low, terms.wage.period) == (120_000, "week")
    assert {"length", "end", "wage", "sell_on"} <= {one.role for one in claim.evidence}


@pytest.mark.parametrize(
    "told",
    [
        term("length", 4, "five-year deal"),
        term("length", 26, "At 26"),
        term("ends", 2026, "At 26, in 2031"),
        term("wage", 90_000, "£120,000 a week"),
        term("bonus", 5, "five-year deal"),
    ],
)
def test_a_term_that_its_words_do_not_carry_is_dropped(told: dict[str, Any]) -> None:
    text = OFFER + "He gets a five-year deal on £120,000 a week. At 26, in 2031, he is free."
    (claim, *_), reader = reading(Model([claims(bare(terms=[told]))]), text)
    assert claim.terms == type(claim.terms)()
    assert reader.tally.dropped.total() == 1


@pytest.mark.parametrize(("low", "kind"), [(2e6, "loan_fee"), (30e6, "option")])
def test_the_fee_of_a_loan_is_told_from_the_price_of_the_purchase(low: float, kind: str) -> None:
    claim = read(
        "One year would cost £2m. Later it is £30m, if they like.",
        deal={"value": "loan+option", "words": "if they like"},
        fee=fee(low, low, f"£{low / 1e6:g}m"),
        terms=[term("purchase", 30e6, "£30m")],
    )
    assert claim.fee is not None
    assert claim.fee.kind == kind
    assert [one.kind for one in claim.terms.amounts] == ["option"]


def test_the_models_window_holds_against_the_rules() -> None:
    text = "Napoli have made an offer for Alejandro Garnacho in January. He would come after the season."
    row = bare(window={"value": "2025-summer", "words": "after the season"})
    (claim,), _ = reading(Model([claims(row)]), text)
    assert claim.when is not None
    assert (claim.when.window, claim.when.text) == ("2025-summer", "after the season")


def test_a_second_choice_hangs_on_the_deal_of_the_first_at_the_same_club() -> None:
    text = OFFER + "They want Karim Adeyemi of Dortmund more, as do Chelsea. Garnacho comes only without the German."
    wanted = {"person": named("Karim Adeyemi"), "stage": {"value": "interest", "words": "want"}}
    rows = [
        bare(condition={"words": "only without the German", "event": "fails", "person": "Karim Adeyemi"}),
        bare(**wanted, to=named("Chelsea")),
        bare(**wanted) | {"from": named("Borussia Dortmund", "Dortmund")},
    ]
    (second, _, first), _ = reading(Model([claims(*rows)]), text)
    said = second.condition
    assert said is not None
    assert (said.kind, said.negated, said.person) == ("move", True, first.person)
    assert (said.from_, said.to) == (first.from_, first.to)


@pytest.mark.parametrize("told", [{}, {"event": "leaves"}, {"event": "leaves", "person": "Lionel Messi"}])
def test_a_condition_without_an_event_of_somebody_in_the_text_has_its_words_alone(told: dict[str, str]) -> None:
    said = read("It stands if he leaves for less.", condition={"words": "if he leaves for less", **told}).condition
    assert said is not None
    assert (said.text, said.kind) == ("if he leaves for less", None)


@pytest.mark.parametrize(
    ("name", "words", "kept"),
    [("Manchester United", "MU", True), ("Heerenveen", "Heerenven", True), ("Chelsea", "His club", False)],
)
def test_a_club_may_be_quoted_by_a_form_that_no_table_has(name: str, words: str, kept: bool) -> None:
    left = read(f"{words} may sell.", **{"from": named(name, words)}).from_
    assert (left and left.name) == (name if kept else None)


def test_a_country_is_not_taken_for_the_club_of_its_name() -> None:
    row = bare(person=named("Peter Stöger"), to=named("Austria"), role="coach")
    (claim,), _ = reading(Model([claims(row)]), "The national team of Austria have made an offer to Peter Stöger.")
    assert claim.to is not None
    assert claim.to.id == "national:AUT"


def test_a_name_has_no_word_that_the_text_lacks_and_a_club_is_no_source() -> None:
    row = bare(person=named("Cristiano Harkin", "Harkin"), sources=[named("Napoli")])
    (claim,), _ = reading(Model([claims(row)]), "Napoli have made an offer for Harkin.")
    assert (claim.person.name, claim.attribution.sources) == ("Harkin", ())


@pytest.mark.parametrize(
    ("changes", "held"),
    [({"certainty": "asked"}, "asked"), ({"stage": {"value": "done", "words": "an offer"}}, "fact"), ({}, "reported")],
)
def test_a_claim_is_held_as_the_rules_would_hold_it(changes: dict[str, Any], held: str) -> None:
    assert read("", **changes).certainty == held


@pytest.mark.parametrize(
    ("changes", "chain"),
    [
        ({"voice": named("Antonio Conte", "Conte")}, [("voice", "Conte")]),
        ({"voice": named("SSC Napoli", "Napoli")}, [("voice", "Napoli")]),
        ({"voice": named("his agent")}, [("voice", "his agent")]),
        ({"voice": named("Jorge Mendes")}, []),
        ({"unnamed": {"value": "press", "words": "papers in Italy"}}, [("press", "unnamed media")]),
        ({"unnamed": {"value": "press", "words": "papers in Italy"}, "sources": [named("TV 2")]}, [("outlet", "TV 2")]),
    ],
)
def test_who_speaks_is_kept_where_the_text_has_him(changes: dict[str, Any], chain: list[tuple[str, str]]) -> None:
    claim = read("So say Conte, his agent and papers in Italy, according to TV 2.", **changes)
    assert [(link.kind, link.name) for link in claim.attribution.chain] == chain


@pytest.mark.parametrize(("outlet", "count"), [("RSC Anderlecht", 1), ("Le Soir", 0)])
def test_a_club_need_not_name_itself_on_its_own_site(outlet: str, count: int) -> None:
    row = bare(person=named("Tom Harkin"), to=named("Anderlecht", "ours"), stage={"value": "done", "words": "signed"})
    news = document_from_text("Tom Harkin is ours. He signed today.", key="t", language="en", outlet=outlet)
    assert len(ModelReader(Model([claims(row)]), "tester", load_register(user=False)).read(news)) == count


def test_careers_and_ages_are_the_rules_under_the_models_name() -> None:
    text = OFFER + "The 20-year-old joined Manchester United from Atletico Madrid in 2020."
    (move, *spells), reader = reading(Model([claims(bare())]), text)
    assert move.person_facts is not None
    assert move.person_facts.age == 20
    assert {(one.kind, one.reader) for one in spells} == {("spell", reader.version)}


def test_add_ons_that_are_told_twice_are_paid_once() -> None:
    claim = read("It is £40m and £5m in add-ons.", terms=[term("add_ons", 5e6, "£5m")] * 2)
    assert [one.low for one in claim.terms.amounts] == [5e6]


@pytest.mark.parametrize(
    ("value", "words", "kept"),
    [
        ("2028-03", "June 2028", "2028-06"),
        ("2029-03", "2029", "2029"),
        ("2029-06", "2029", "2029-06"),
        ("2025-06", "end of the season", "2025-06"),
    ],
)
def test_the_month_of_an_end_is_that_of_the_words_or_a_seasons_last(value: str, words: str, kept: str) -> None:
    text = "His contract runs to June 2028, or 2029, or the end of the season."
    assert read(text, kind="contract", club=named("Napoli"), until={"value": value, "words": words}).until == kept


@pytest.mark.parametrize("words", ["Jobe Bellingham", "Bellingham"])
def test_a_brother_is_not_taken_on_the_surname(words: str) -> None:
    row = bare(person=named("Jude Bellingham", words))
    assert reading(Model([claims(row)]), "Napoli have made an offer for Jobe Bellingham.")[0] == []


def test_plain_words_are_no_club_and_no_outlet() -> None:
    claim = read("It is nice in the sun.", sources=[named("The Sun")], **{"from": named("Nice")})
    assert (claim.from_, claim.attribution.sources) == (None, ())


def test_a_name_has_none_of_the_marks_that_the_model_puts_around_it() -> None:
    row = bare(person=named('"Tom Harkin!', "Tom Harkin"), sources=[named("[...] Dave Smithers.", "Dave Smithers")])
    (claim,), _ = reading(Model([claims(row)]), "Napoli have made an offer for Tom Harkin. Ask Dave Smithers.")
    assert (claim.person.name, claim.attribution.sources) == ("Tom Harkin", ("Dave Smithers",))


@pytest.mark.parametrize(
    ("language", "text", "person", "club", "kept"),
    [
        ("en", "Napoli want Josh Harkin.", named("Joshua Harkin", "Josh Harkin"), "Napoli", ("Josh Harkin", "Napoli")),
        ("en", "Chelsea Women want Ada Harkin.", named("Ada Harkin"), "Chelsea", ("Ada Harkin", "Chelsea Women")),
        (
            "de",
            "Jonathan Tahs Wechsel zu Napoli.",
            named("Jonathan Tah", "Jonathan Tahs"),
            "Napoli",
            ("Jonathan Tah", "Napoli"),
        ),
    ],
)
def test_a_name_may_stand_in_another_form(
    language: str, text: str, person: dict[str, str], club: str, kept: tuple[str, str]
) -> None:
    row = bare(person=person, to=named(club), stage={"value": "interest", "words": text})
    reader = ModelReader(Model([claims(row)]), "tester", load_register(user=False))
    (claim,) = reader.read(document_from_text(text, key="t", language=language))
    assert (claim.person.name, claim.to and claim.to.name) == kept


def test_add_ons_may_be_in_the_unit_of_the_fee_before_them() -> None:
    row = bare(stage={"value": "bid", "words": "offre"}, terms=[term("add_ons", 1.5e6, "1,5 di premi")])
    text = document_from_text(
        "Il Napoli offre per Alejandro Garnacho 9 milioni con 1,5 di premi.", key="t", language="it"
    )
    (claim,) = ModelReader(Model([claims(row)]), "tester", load_register(user=False)).read(text)
    assert [one.low for one in claim.terms.amounts] == [1.5e6]


@pytest.mark.parametrize(
    ("words", "window"), [("in the summer", "2025-summer"), ("in the summer of 2024", "2024-summer")]
)
def test_a_model_that_lives_in_an_earlier_year_dates_nothing(words: str, window: str) -> None:
    row = bare(window={"value": "2024-summer", "words": words}, stage={"value": "interest", "words": "want to sign"})
    (claim, *_), _ = reading(Model([claims(row)]), f"Napoli want to sign Alejandro Garnacho {words}.")
    assert claim.when is not None
    assert claim.when.window == window


@pytest.mark.parametrize("kind", ["exit", "stay"])
def test_an_exit_or_a_stay_needs_no_club(kind: str) -> None:
    row = bare(kind=kind, to=None, stage={"value": "interest", "words": "is wanted"}) | {"from": None}
    (claim,), _ = reading(Model([claims(row)]), "Alejandro Garnacho is wanted by several Saudi clubs.")
    assert (claim.kind, claim.goal) == (kind, None)


def test_bare_names_and_quoted_numbers_are_borne_with_and_other_bare_values_counted() -> None:
    told = {"low": "40000000", "currency": "GBP", "words": "£40m"}
    row = bare(fee=told, deal="permanent", sources=["Sky Italia", "reports"]) | {"from": "Manchester United"}
    (claim, *_), reader = reading(Model([claims(row)]))
    assert (claim.fee and claim.fee.low, claim.from_ and claim.from_.name) == (40e6, "Manchester United")
    assert (claim.attribution.sources, dict(reader.tally.dropped)) == (("Sky Sport Italia",), {"deal": 1, "source": 1})


def test_stages_without_words_are_asked_for_again() -> None:
    found, reader = reading(Model([claims(bare(stage="bid")), claims(bare())]))
    assert (found[0].stage, reader.tally.broken) == ("bid", 1)

"""Further terms: each is bound to the step that it belongs to, and what belongs to none is left out."""

import pytest

from mercato.extraction import RuleReader
from mercato.model import Certainty, Claim, ClaimKind, EvidenceRole, MoneyKind, Stage, Wage
from tests.extraction.reading import document, reader, steps


def move(text: str, day: str | None = "2021-06-15") -> Claim:
    """The first claim of a text that is a step."""
    return next(claim for claim in steps(text, day) if claim.kind in (ClaimKind.MOVE, ClaimKind.EXIT, ClaimKind.STAY))


def words(claim: Claim, role: EvidenceRole) -> list[str]:
    """The words that a field rests on."""
    return [item.span.text for item in claim.evidence if item.role is role]


@pytest.mark.parametrize(
    ("text", "cost"),
    [
        ("Arsenal could sign Ross Barkley from Chelsea for a nominal fee.", "for a nominal fee"),
        (
            "Chelsea may sell Ross Barkley either for free or for a marginal fee.",
            "either for free or for a marginal fee",
        ),
        ("Everton want to sign Ross Barkley for an undisclosed fee.", "for an undisclosed fee"),
        ("Everton want to sign Ross Barkley for a club-record fee of £50m.", None),
        ("Everton want to sign Ross Barkley for £5m.", None),
        ("Everton want to sign Ross Barkley.", None),
    ],
)
def test_a_cost_without_an_amount(text: str, cost: str | None) -> None:
    claim = move(text)
    assert claim.terms.cost == cost
    assert words(claim, EvidenceRole.COST) == ([cost] if cost else [])


def test_a_sale_gives_its_cost_to_the_move_it_serves() -> None:
    claim = move("AC Milan want Mattia Perin. Juventus might be willing to release Perin for a marginal figure.")
    assert (claim.kind, claim.terms.cost) == (ClaimKind.MOVE, "for a marginal figure")


@pytest.mark.parametrize(
    ("text", "wage"),
    [
        ("Everton want to give Ross Barkley a deal worth £100,000 a week.", Wage(100_000, 100_000, "GBP", "week")),
        (
            "Liverpool want to sign Federico Chiesa, who would earn €5m net per season.",
            Wage(5e6, 5e6, "EUR", "season", True),
        ),
        ("Leeds have offered Brighton winger Tom Harkin an annual salary of £4m.", Wage(4e6, 4e6, "GBP", "year")),
        ("Liverpool want to sign Federico Chiesa for €50m.", None),
    ],
)
def test_pay(text: str, wage: Wage | None) -> None:
    found = [c.terms.wage for c in steps(text) if c.kind in (ClaimKind.MOVE, ClaimKind.STAY)]
    assert found == [wage]


def test_pay_is_no_fee() -> None:
    claim = move("Liverpool want to sign Federico Chiesa, who would earn €5m net per season.")
    assert claim.fee is None
    assert claim.terms.amounts == ()


@pytest.mark.parametrize(
    ("text", "years"),
    [
        ("Everton want to sign Ross Barkley on a five-year deal.", 5.0),
        ("Everton want to sign Ross Barkley on an 18-month contract.", 1.5),
        ("Everton want to sign Ross Barkley, who has a two-year deal left at Chelsea.", None),
        ("Everton want to sign Ross Barkley on a one-year loan deal.", None),
        ("Everton want Federico Chiesa, who joined Juventus in 2020 on a four-year contract.", None),
    ],
)
def test_length_of_the_new_contract(text: str, years: float | None) -> None:
    assert move(text).terms.length_years == years


def test_sell_on() -> None:
    claim = move("Chelsea want to sell Ross Barkley to Everton with a 20% sell-on clause.")
    assert claim.terms.sell_on_percent == 20
    assert words(claim, EvidenceRole.SELL_ON) == ["20% sell-on clause"]


def test_a_share_of_something_else_is_no_sell_on() -> None:
    assert (
        move("Chelsea want Ross Barkley to take a 20% pay cut before he joins Everton.").terms.sell_on_percent is None
    )


def test_what_amounts_pay_for() -> None:
    claim = move("Everton want to sign Federico Chiesa on loan for a €2m loan fee with a €20m option to buy.")
    assert {(a.kind, a.low) for a in claim.terms.amounts} == {(MoneyKind.LOAN_FEE, 2e6), (MoneyKind.OPTION, 20e6)}


def test_an_amount_without_such_words_is_the_fee() -> None:
    claim = move("Everton want to sign Ross Barkley for £30m.")
    assert [a.kind for a in claim.terms.amounts] == [MoneyKind.FEE]


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("Chelsea value Ross Barkley at £30m.", MoneyKind.VALUATION),
        ("Chelsea have set an asking price of £30m for Ross Barkley.", MoneyKind.ASKING_PRICE),
        ("Everton want Ross Barkley, who has a release clause of £30m.", MoneyKind.RELEASE_CLAUSE),
    ],
)
def test_the_kind_of_a_price(text: str, kind: MoneyKind) -> None:
    found = [
        c.fee.kind for c in steps(f"{text} The midfielder plays for Chelsea.") if c.kind is ClaimKind.PRICE and c.fee
    ]
    assert found == [kind]


@pytest.mark.parametrize(
    ("text", "certainty"),
    [
        ("Everton want to sign Ross Barkley.", Certainty.REPORTED),
        ("Everton could sign Ross Barkley.", Certainty.SPECULATED),
        ("Everton could sign Ross Barkley, according to the Daily Mail.", Certainty.REPORTED),
        ("Everton will reportedly sign Ross Barkley.", Certainty.REPORTED),
        ("Are Everton about to sign Ross Barkley?", Certainty.ASKED),
        ("Are Everton about to sign Ross Barkley? Everton want Ross Barkley.", Certainty.REPORTED),
        ("Everton have signed Ross Barkley.", Certainty.FACT),
    ],
)
def test_how_the_text_holds_it(text: str, certainty: Certainty) -> None:
    assert move(text).certainty is certainty


def test_a_contract_told_without_a_source_is_a_fact() -> None:
    found = [
        c
        for c in steps("Chelsea midfielder Ross Barkley is under contract until 2023.")
        if c.kind is ClaimKind.CONTRACT
    ]
    assert [c.certainty for c in found] == [Certainty.FACT]


@pytest.mark.parametrize(
    ("text", "years"),
    [
        ("Chelsea striker Tom Harkin is on the verge of signing a two-year contract with AC Milan.", {"AC Milan": 2}),
        ("Leeds defender Tom Harkin has been offered a three-year contract by Galatasaray.", {"Galatasaray": 3}),
        (
            "Leeds have agreed to sign Everton target Tom Harkin on a four-year deal.",
            {"Leeds United": 4, "Everton": None},
        ),
        (
            "Bayern have agreed to sign Chelsea target Tom Harkin, with the defender set to sign a five-year deal.",
            {"Bayern Munich": 5, "Chelsea": None},
        ),
        (
            "Fulham want Leeds striker Tom Harkin. The 34-year-old joined on a two-year deal last summer.",
            {"Fulham": None},
        ),
    ],
)
def test_a_length_goes_to_the_move_that_it_is_offered_for(text: str, years: dict[str, int | None]) -> None:
    assert {claim.to.name: claim.terms.length_years for claim in steps(text) if claim.to} == years


def test_a_fee_that_is_one_clubs_is_not_among_the_amounts_of_its_rival() -> None:
    text = "Everton are interested in Burnley winger Tom Harkin in a deal worth £25m, but face competition from Fulham."
    (rival,) = (claim for claim in steps(text) if claim.to and claim.to.name == "Fulham")
    assert (rival.fee, rival.terms.amounts) == (None, ())


def test_what_only_the_network_finds_is_hedged_and_described_like_any_claim() -> None:
    text = "Leeds defender Ugo Ferri, 25, could be offered a three-year contract by Galatasaray."
    assert RuleReader(reader().register, judge=False).read(document(text)) == []
    (claim,) = steps(text)
    assert claim.certainty is Certainty.SPECULATED
    assert claim.person_facts is not None
    assert claim.person_facts.age == 25


def test_a_move_that_is_not_done_after_all_is_no_fact() -> None:
    (claim,) = steps("Bournemouth's Tom Harkin has passed a medical before the keeper's proposed move to Everton.")
    assert (claim.stage, claim.certainty) == (Stage.AGREED, Certainty.REPORTED)


@pytest.mark.parametrize(
    ("language", "text", "end"),
    [
        ("en", "Leeds have signed Tom Harkin from Fulham on a contract until June 2030.", "2030-06"),
        ("de", "Mainz hat Tom Harkin vom FC Fulham verpflichtet. Der Stürmer unterschrieb bis 2029.", "2029"),
        ("en", "Leeds have signed Tom Harkin from Fulham on loan until 2027.", None),
        ("en", "Leeds are close to signing Tom Harkin, who is under contract at Fulham until 2028.", None),
        ("en", "Leeds have signed Tom Harkin from Fulham. He dreams of the World Cup of 2030.", None),
    ],
)
def test_end_of_the_new_contract(language: str, text: str, end: str | None) -> None:
    assert [claim.terms.contract_until for claim in steps(text, language=language) if claim.to] == [end]


def test_letters_whose_capitals_are_those_of_others_are_read_as_those() -> None:
    fee = move("Leeds have bid five to ſix mıllıon pounds for Fulham's Tom Harkin.").fee
    assert fee is not None
    assert (fee.low, fee.high) == (5e6, 6e6)


def test_initials_begin_a_club_and_a_platform_is_no_source() -> None:
    claim = move("D.C. United want Leeds striker Tom Harkin, according to Alan Nixon on Patreon.")
    assert (claim.to and claim.to.name, [link.name for link in claim.attribution.chain]) == (
        "D.C. United",
        ["Alan Nixon"],
    )


def test_an_option_to_buy_by_its_french_initials() -> None:
    (claim,) = steps("Tom Harkin est prêté à Lens avec une OA de 14 M€.", language="fr")
    assert (claim.deal, claim.fee and claim.fee.kind) == ("loan+option", "option")

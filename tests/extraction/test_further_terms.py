"""The price of a loan's purchase, and the length and pay of a contract, where few words tell them; a position."""

import pytest

from mercato.extraction.grammar.language import load_language
from mercato.model import Claim, ClaimKind, Deal, EvidenceRole, MoneyKind
from tests.extraction.reading import read, steps


def move(language: str, text: str) -> Claim:
    (found,) = (claim for claim in read(text, "2025-07-10", language) if claim.kind is ClaimKind.MOVE)
    return found


@pytest.mark.parametrize(
    ("language", "text", "sums"),
    [
        (
            "fr",
            "Lille va accueillir Tom Harkin en prêt avec option d'achat. Il pourra ensuite être acheté 10 M€.",
            {MoneyKind.OPTION: 10e6},
        ),
        (
            "es",
            "El Betis logra la cesión con opción de compra de Tom Harkin. Paga 2 millones ya y 14 millones en junio.",
            {MoneyKind.LOAN_FEE: 2e6, MoneyKind.OPTION: 14e6},
        ),
        (
            "en",
            "Fulham have signed Tom Harkin on loan with an option to buy, for a loan fee of £2m.",
            {MoneyKind.LOAN_FEE: 2e6},
        ),
    ],
)
def test_a_loan_with_an_option_has_the_price_of_the_purchase_apart(
    language: str, text: str, sums: dict[MoneyKind, float]
) -> None:
    claim = move(language, text)
    assert {amount.kind: amount.low for amount in (claim.fee, *claim.terms.amounts) if amount} == sums


@pytest.mark.parametrize(
    ("language", "text", "years"),
    [
        ("it", "Il Torino è a un passo da Tom Harkin, che ha già accettato quattro anni.", 4),
        ("en", "Fulham have bought Tom Harkin from Celtic. He has signed for four years.", 4),
        ("es", "El Betis quiere a Tom Harkin y le ofrece cinco años de vínculo.", 5),
        ("en", "Tom Harkin has joined Fulham after four years at Celtic.", None),
        ("en", "Tom Harkin, who joined Celtic four years ago, has signed for Fulham.", None),
    ],
)
def test_years_are_a_contracts_beside_a_step_that_binds(language: str, text: str, years: int | None) -> None:
    assert move(language, text).terms.length_years == years


@pytest.mark.parametrize(
    ("language", "text", "wage"),
    [
        ("fr", "Tom Harkin a signé à Lille. L'ailier touchera 2 millions d'euros par an.", 2e6),
        ("it", "Il Torino è a un passo da Tom Harkin: per lui quattro anni a 1,5 milioni.", 1.5e6),
        ("en", "Fulham are close to signing Celtic's Tom Harkin despite his £40,000 a week.", None),
        ("it", "Il Torino tratta Tom Harkin. L'ala guadagna 2 milioni a stagione.", None),
    ],
)
def test_pay_is_the_new_clubs_unless_he_has_it_now(language: str, text: str, wage: float | None) -> None:
    told = move(language, text).terms.wage
    assert (told and told.low) == wage


@pytest.mark.parametrize(
    ("language", "text", "position"),
    [
        ("en", "Fulham want Celtic's left-back Tom Harkin.", "left-back"),
        ("de", "Mainz will Tom Harkin. Der Torhüter soll zwei Millionen Euro kosten.", "goalkeeper"),
        ("en", "Fulham need a striker and a winger, and want Tom Harkin.", None),
    ],
)
def test_a_player_has_the_position_that_he_is_called_by(language: str, text: str, position: str | None) -> None:
    said = [claim.person_facts.position for claim in read(text, "2025-07-10", language) if claim.person_facts]
    assert said == ([position] if position else [])


@pytest.mark.parametrize(
    ("language", "text", "fee"),
    [
        ("en", "Fulham want Tom Harkin and would pay him a weekly packet of £30,000.", None),
        ("en", "Tom Harkin's £9m move from Celtic to Fulham is done, and he will bank £40,000 each week.", 9e6),
        ("de", "Mainz lockt Tom Harkin mit einem Jahreslohn von zwei Millionen Euro.", None),
        ("es", "El Betis negocia con Tom Harkin, que cobraría dos millones de euros en Sevilla.", None),
        ("it", "Tom Harkin è del Torino: firma un 2+1 a 2 milioni netti.", None),
        ("en", "Wrexham have signed Tom Harkin from Plymouth on a three-year contract for £700,000.", 7e5),
        ("it", "Il Torino ha offerto 2 milioni al Pisa per Tom Harkin.", 2e6),
    ],
)
def test_pay_is_no_fee_and_makes_no_sale(language: str, text: str, fee: float | None) -> None:
    claim = move(language, text)
    assert (claim.fee and claim.fee.high, claim.deal) == (fee, fee and Deal.PERMANENT)


@pytest.mark.parametrize(
    ("language", "text", "wage"),
    [
        ("fr", "Tom Harkin a signé à Lille, où il touchera 2 M€ brut par an.", (2e6, "year", False)),
        ("de", "Tom Harkin wechselt zu Mainz und soll pro Woche 20.000 Euro netto verdienen.", (2e4, "week", True)),
        ("en", "Tom Harkin has joined Fulham and will earn £30,000-a-week for a season.", (3e4, "week", None)),
        ("en", "Brighton have signed Pascal Gross on £60,000 a week.", (6e4, "week", None)),
        ("fr", "Tom Harkin signe à Lille pour 40 000 euros bruts par mois, 22 000 nets.", (4e4, "month", False)),
        ("en", "Tom Harkin has signed for Fulham on a salary of £2m.", (2e6, None, None)),
    ],
)
def test_a_wage_has_the_period_that_is_told_and_no_other(language: str, text: str, wage: tuple[object, ...]) -> None:
    told = move(language, text).terms.wage
    assert told is not None
    assert (told.low, told.period, told.net) == wage


def test_each_suitor_has_his_own_terms_and_the_words_for_them() -> None:
    text = "Fulham have offered Tom Harkin a three-year contract. Leeds have offered the Celtic winger five seasons."
    moves = [claim for claim in read(text, "2025-07-10") if claim.to]
    assert [(claim.to and claim.to.name, claim.terms.length_years) for claim in moves] == [
        ("Fulham", 3),
        ("Leeds United", 5),
    ]
    assert [words.span.text for words in moves[1].evidence if words.role is EvidenceRole.LENGTH] == ["five seasons"]


@pytest.mark.parametrize(
    ("language", "text", "numbers"),
    [
        ("en", "a 2.5-year deal, a 4+1 year one, 2½ seasons, three or four more years", [2.5, 4, 2.5, 3]),
        ("en", "15pc, 10 to 15%, twenty per cent, a quarter", [15, 10, 20, 25]),
        ("en", "a 4 1/2 year deal, FİVE years", [4.5, 5]),
        ("pt", "dois anos e seis meses", [2.5]),
        ("de", "ein Vertrag, 8,33 Prozent, eine zehnprozentige Beteiligung", [8.33, 10]),
        ("it", "ne offre 18 più 20%, nel 2025 anni dopo", [20]),
    ],
)
def test_years_and_shares_in_loose_words(language: str, text: str, numbers: list[float]) -> None:
    assert [figure.number for figure in load_language(language).figures.loose.read(text, 0, len(text))] == numbers


def test_a_step_does_not_hang_on_itself() -> None:
    (claim,) = read("Tom Harkin is close to a new Manchester United deal that would slash his pay.")
    assert claim.condition is None


@pytest.mark.parametrize(
    "text",
    [
        "Tom Harkin has signed for Burnley and will earn a salary of £4m net a year.",
        "Burnley have signed Tom Harkin from Hull for £3m, and Hull will get half of the fee up front.",
        "Tom Harkin has joined Burnley on a contract until March 2025.",
    ],
)
def test_a_period_a_fraction_of_the_fee_and_a_day_gone_by_are_no_terms(text: str) -> None:
    terms = move("en", text).terms
    assert (terms.length_years, terms.sell_on_percent, terms.contract_until) == (None, None, None)


@pytest.mark.parametrize(
    ("language", "text", "prices"),
    [
        ("it", "Il Pisa chiede 3 milioni in più per Tom Harkin: l'Inter ne offre 12.", []),
        ("es", "El Valencia pide 25 millones más variables por Tom Harkin.", [25e6]),
    ],
)
def test_what_is_asked_on_top_is_no_price(language: str, text: str, prices: list[float]) -> None:
    claims = read(text, "2025-07-10", language)
    assert [claim.fee.low for claim in claims if claim.kind is ClaimKind.PRICE and claim.fee] == prices


@pytest.mark.parametrize(
    ("language", "text", "fee"),
    [
        ("it", "La Roma ha ceduto Tom Harkin al Besiktas per 13 milioni netti.", 13e6),
        ("it", "Il Genoa incasserà 13 milioni netti dalla cessione di Tom Harkin all'Atalanta.", 13e6),
        ("pt", "O Benfica vendeu Tom Harkin ao Burnley por 13 milhões limpos.", 13e6),
        ("it", "Il Milan vuole Tom Harkin, che alla Juventus incassa 13 milioni netti.", None),
        ("it", "Tom Harkin va all'Al-Qadsiah, dove incasserà 13 milioni netti.", None),
        ("it", "Tom Harkin va all'Al-Qadsiah, dove ricava 13 milioni netti a stagione.", None),
    ],
)
def test_a_net_sum_is_a_fee_where_a_club_gets_it(language: str, text: str, fee: float | None) -> None:
    (claim,) = steps(text, language=language)
    assert (claim.fee and claim.fee.low) == fee

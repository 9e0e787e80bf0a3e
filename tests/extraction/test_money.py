"""Which sum is the fee, what the others pay for, and which deal and length go with them."""

import pytest

from mercato.extraction.grammar.language import load_language
from mercato.model import Claim, ClaimKind, Deal, MoneyKind
from tests.extraction.reading import read, steps

DAY = "2025-07-01"


def move(language: str, text: str) -> Claim:
    """The one move of a text."""
    (claim,) = (claim for claim in read(text, DAY, language) if claim.to)
    return claim


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Arsenal have agreed to sign Jonathan David, who will get a £10m signing-on fee."),
        ("en", "Arsenal are close to signing Jonathan David and will pay £8m in agent fees."),
        ("en", "Arsenal, who have a budget of £100m, want to sign Jonathan David."),
        ("it", "La Juventus ha chiuso per Jonathan David, pagando 12 milioni di commissioni agli agenti."),
        ("es", "El Real Madrid ofrece a Jonathan David una prima de fichaje de 15 millones."),
        ("de", "Der FC Bayern verpflichtet Jonathan David und zahlt ein Handgeld von 15 Millionen Euro."),
        ("fr", "Le PSG va recruter Jonathan David, avec une prime à la signature de 15 M€."),
        ("pt", "O Flamengo quer contratar Jonathan David e vai pagar R$ 20 milhões em luvas."),
        ("nl", "Ajax wil Jonathan David halen en biedt een tekengeld van 3 miljoen euro."),
    ],
)
def test_money_for_others_is_no_fee(language: str, text: str) -> None:
    claim = move(language, text)
    assert (claim.fee, claim.deal, claim.terms.amounts, claim.terms.wage) == (None, None, (), None)


@pytest.mark.parametrize(
    ("language", "text", "millions"),
    [
        ("en", "Arsenal will pay Lille £40m for Jonathan David, plus £5m in commission to his agent.", 40),
        ("en", "Arsenal have signed Federico Chiesa in a deal worth £40m.", 40),
        ("en", "Arsenal have raised their bid for Federico Chiesa from £15m to £17.5m.", 17.5),
        ("es", "El Sevilla cobra 20 millones por el traspaso de Lukebakio al Benfica.", 20),
        ("pt", "O Arsenal contratou Federico Chiesa por 20 milhões de euros, a pagar em quatro vezes.", 20),
    ],
)
def test_the_fee_among_other_figures(language: str, text: str, millions: float) -> None:
    fee = move(language, text).fee
    assert fee is not None
    assert (fee.low / 1e6, fee.high / 1e6, fee.kind) == (millions, millions, MoneyKind.FEE)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Everton have signed Federico Chiesa on loan for £2m with an option to buy for £20m."),
        ("en", "Everton have signed Federico Chiesa on a £2m loan with a £20m option to buy."),
        ("en", "Everton have signed Federico Chiesa on loan. They pay a £2m loan fee, with an option to buy for £20m."),
        ("es", "El Sevilla ficha a Federico Chiesa cedido por 2 millones con una opción de compra de 20 millones."),
        ("de", "Mainz leiht Federico Chiesa für 2 Millionen Euro aus, mit einer Kaufoption über 20 Millionen Euro."),
    ],
)
def test_a_loan_fee_beside_the_price_of_the_option(language: str, text: str) -> None:
    claim = move(language, text)
    assert [(a.kind, a.high) for a in claim.terms.amounts] == [(MoneyKind.LOAN_FEE, 2e6), (MoneyKind.OPTION, 20e6)]
    assert claim.fee == claim.terms.amounts[0]


@pytest.mark.parametrize(
    ("language", "text", "deal"),
    [
        ("es", "El Sevilla ficha a Federico Chiesa cedido con opción de compra no obligatoria.", Deal.LOAN_OPTION),
        ("es", "El Sevilla ficha a Federico Chiesa cedido con opción de compra obligatoria.", Deal.LOAN_OBLIGATION),
        ("fr", "L'OM recrute Federico Chiesa en prêt avec option non obligatoire de 20 M€.", Deal.LOAN_OPTION),
        ("it", "Il Milan prende Federico Chiesa in prestito con diritto e non obbligo di riscatto.", Deal.LOAN_OPTION),
        ("de", "Der VfB Stuttgart leiht Federico Chiesa aus, mit Kaufoption, aber ohne Kaufpflicht.", Deal.LOAN_OPTION),
        ("pt", "O Benfica contratou Federico Chiesa por empréstimo, sem obrigação de compra.", Deal.LOAN),
    ],
)
def test_an_obligation_that_is_ruled_out(language: str, text: str, deal: Deal) -> None:
    assert move(language, text).deal is deal


@pytest.mark.parametrize(
    ("language", "text", "years"),
    [
        ("it", "Il Milan ha preso Federico Chiesa, che firma un contratto quinquennale.", 5),
        ("it", "Il Milan ha preso Federico Chiesa in prestito biennale.", None),
        ("de", "Der FC Bayern verpflichtet Federico Chiesa, der einen Vierjahresvertrag unterschreibt.", 4),
        ("de", "Federico Chiesa wechselt zum FC Bayern. Er erhält einen Fünf-Jahres-Vertrag.", 5),
        ("nl", "Federico Chiesa tekent een vierjarig contract bij Ajax.", 4),
        ("en", "Everton want Federico Chiesa. He signed a four-year contract last summer.", None),
        ("en", "Everton want Federico Chiesa. He is halfway through a four-year contract.", None),
    ],
)
def test_a_length_in_one_word_or_in_the_next_sentence(language: str, text: str, years: float | None) -> None:
    assert move(language, text).terms.length_years == years


def test_terms_follow_their_move_into_the_next_sentences() -> None:
    terms = move(
        "en",
        "Everton have signed Federico Chiesa. He has agreed a four-year deal worth £150,000 a week. "
        "Liverpool get a 20% sell-on clause.",
    ).terms
    assert (terms.length_years, terms.wage and terms.wage.low, terms.sell_on_percent) == (4, 150_000, 20)


@pytest.mark.parametrize(
    ("language", "text", "sums"),
    [
        ("it", "Offerti 30 milioni di sterline. Ne chiedono 40 milioni.", [(30, 30, "GBP"), (40, 40, "GBP")]),
        ("it", "30 milioni di euro (26 milioni di sterline), poi 40 milioni", [(40, 40, "EUR")]),
        ("it", f"30 milioni di sterline. {'Altro. ' * 30}40 milioni", [(40, 40, "EUR")]),
        ("fr", "55 millions de livres et 5 millions de bonus", [(55, 60, "GBP")]),
        ("es", "su cláusula pasa de 20 a 80 millones", [(80, 80, "EUR")]),
        ("en", "offers ranging from £20m to £25m", [(20, 25, "GBP")]),
        ("en", "they hope to get from £20m to £25m", [(20, 25, "GBP")]),
        ("it", "il prezzo oscilla ormai da 25 a 30 milioni", [(25, 30, "EUR")]),
        ("it", "ha alzato l'offerta dai 35 milioni iniziali a 42", [(42, 42, "EUR")]),
        ("it", "costa dai 35 ai 42 milioni", [(35, 42, "EUR")]),
        ("es", "ha subido su oferta por el extremo de 20 a 25 millones", [(25, 25, "EUR")]),
        ("es", "Ha subido al primer equipo. Costaría de 20 a 25 millones", [(20, 25, "EUR")]),
        ("fr", "a relevé son offre de 55 à 63 millions", [(63, 63, "EUR")]),
        ("de", "erhöht das Angebot von 40 Millionen auf 55.", [(55, 55, "EUR")]),
        ("pt", "subiu a proposta de 15 milhões de dólares para 20.", [(20, 20, "USD")]),
        ("pt", "subiu a proposta de 15 milhões de euros para um valor maior", [(15, 15, "EUR")]),
        ("pt", "paga 9 milhões de euros (uns R$ 53 milhões), mas pedem 10 milhões", [(10, 10, "EUR")]),
        ("es", f"8 millones de dólares. {'Otra cosa. ' * 30}4 millones", [(4, 4, "USD")]),
        ("es", "2,7 millones y otros 300.000 por objetivos", [(2.7, 3, "EUR")]),
        ("en", "£35m, of which £30m is guaranteed", [(30, 35, "GBP")]),
        ("it", "25 milioni più 5.", [(25, 30, "EUR")]),
        ("it", "25 milioni più 5 al giocatore", [(25, 25, "EUR")]),
        ("it", "2 milioni più 15.", [(2, 2, "EUR")]),
        ("fr", "1 million d'euros et jusqu'à 2 autres en primes", [(1, 3, "EUR")]),
    ],
)
def test_a_sum_is_read_with_what_stands_before(language: str, text: str, sums: list[tuple[int, int, str]]) -> None:
    found = [figure.money for figure in load_language(language).figures.read(text) if figure.money]
    assert [(m.low / 1e6, m.high / 1e6, m.currency) for m in found[-len(sums) :]] == sums


def test_the_year_in_which_a_contract_began_is_not_its_end() -> None:
    claims = read("Federico Chiesa est sous contrat avec Liverpool depuis 2021.", DAY, "fr")
    assert [claim.until for claim in claims if claim.kind is ClaimKind.CONTRACT] == []


@pytest.mark.parametrize(
    ("text", "millions"), [("bids of £5m and £8m", [(5, 5), (8, 8)]), ("between about £5m and £8m", [(5, 8)])]
)
def test_two_sums_are_a_range_only_where_something_lies_between(text: str, millions: list[tuple[int, int]]) -> None:
    sums = [figure.money for figure in load_language("en").figures.read(text)]
    assert [(money.low / 1e6, money.high / 1e6) for money in sums] == millions


@pytest.mark.parametrize("headline", ["£30m", "£35m"])
def test_the_text_tells_the_parts_of_the_headlines_sum(headline: str) -> None:
    text = f"Everton sign Chiesa for {headline}\n\nEverton have signed Federico Chiesa for £30m plus £5m in add-ons."
    fee = move("en", text).fee
    assert fee is not None
    assert (fee.low, fee.high) == (30e6, 35e6)


def test_a_sum_with_decimals_is_exact() -> None:
    fee = move("en", "Everton have bid £8.3m for Federico Chiesa.").fee
    assert fee is not None
    assert fee.low == 8_300_000


@pytest.mark.parametrize(
    ("language", "text", "period"),
    [
        ("en", "Arsenal have signed Jonathan David on an annual salary in the region of £9m.", "year"),
        ("en", "Arsenal have offered Jonathan David a monthly wage of more than £9m.", "month"),
        ("de", "Jonathan David wechselt nach Newcastle und erhält ein Jahresgehalt von rund 9 Millionen Euro.", "year"),
        (
            "de",
            "Jonathan David wechselt nach Newcastle, mit einem Jahresgehalt in Höhe von bis zu 9 Mio. Euro.",
            "year",
        ),
        ("fr", "Jonathan David signe à Rennes avec un salaire annuel d'environ 9 M€.", "year"),
        ("es", "El Real Madrid ofrece a Jonathan David una ficha cercana a los 9 millones.", "season"),
        ("pt", "O Flamengo oferece a Jonathan David um salário anual de cerca de 9 milhões de euros.", "year"),
        ("nl", "Ajax wil Jonathan David halen en biedt een jaarsalaris van ruim 9 miljoen euro.", "year"),
    ],
)
def test_pay_that_is_told_roughly_is_no_fee(language: str, text: str, period: str) -> None:
    claim = move(language, text)
    assert claim.terms.wage is not None
    assert (claim.fee, claim.terms.wage.low, claim.terms.wage.period) == (None, 9e6, period)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Arsenal have signed Jonathan David from Lille for £25m including add-ons."),
        ("en", "Arsenal have signed Jonathan David from Lille for a fee worth £25m."),
        ("it", "La Juventus ha offerto 25 milioni più bonus per Jonathan David."),
        ("de", "Jonathan David wechselt für 25 Millionen Euro plus Boni zum FC Bayern."),
        ("fr", "Jonathan David signe à Stuttgart pour 25 M€ hors bonus."),
        ("fr", "Jonathan David signe à Tottenham pour un prix de 25 M€."),
    ],
)
def test_a_fee_is_not_named_after_the_words_beside_it(language: str, text: str) -> None:
    (claim,) = read(text, DAY, language)
    assert claim.fee is not None
    assert {money.kind for money in (claim.fee, *claim.terms.amounts)} == {MoneyKind.FEE}


@pytest.mark.parametrize(
    ("language", "text", "low", "high", "currency"),
    [
        ("es", "ofrece ciento cincuenta millones", 150, 150, "EUR"),
        ("es", "ofrece ciento treinta y cinco millones", 135, 135, "EUR"),
        ("es", "ofrece catorce millones", 14, 14, "EUR"),
        ("es", "entre los 40 y los 50 millones", 40, 50, "EUR"),
        ("es", "ofreció u$s300.000 por él", 0.3, 0.3, "USD"),
        ("es", "ofreció 80 millones de pesos mexicanos", 80, 80, "MXN"),
        ("pt", "oferece cento e vinte milhões de euros", 120, 120, "EUR"),
        ("pt", "oferece quinhentos mil euros", 0.5, 0.5, "EUR"),
        ("pt", "entre os 40 e os 50 milhões de euros", 40, 50, "EUR"),
        ("fr", "offre cent vingt millions d'euros", 120, 120, "EUR"),
        ("fr", "offre cent-vingt millions d'euros", 120, 120, "EUR"),
        ("fr", "offre vingt-et-un millions d'euros", 21, 21, "EUR"),
        ("fr", "offre cinquante et un millions d'euros", 51, 51, "EUR"),
        ("fr", "offre soixante et onze millions d'euros", 71, 71, "EUR"),
        ("fr", "offre quatre-vingt-onze millions d'euros", 91, 91, "EUR"),
        ("fr", "offre vingt cinq millions d'euros", 25, 25, "EUR"),
        ("fr", "offre septante-cinq millions d'euros", 75, 75, "EUR"),
        ("fr", "a offert 8 M€ + 4 M€ pour Clauss", 8, 12, "EUR"),
        ("it", "offre centoquindici milioni", 115, 115, "EUR"),
        ("en", "for 50 million Czech crowns", 50, 50, "CZK"),
        ("nl", "biedt honderdtwintig miljoen euro", 120, 120, "EUR"),
        ("nl", "biedt tweeëntwintig miljoen euro", 22, 22, "EUR"),
        ("nl", "biedt een kwart miljoen euro", 0.25, 0.25, "EUR"),
        ("nl", "biedt drie kwart miljoen euro", 0.75, 0.75, "EUR"),
        ("nl", "biedt 3 miljoen Zwitserse frank", 3, 3, "CHF"),
    ],
)
def test_more_ways_to_write_a_sum(language: str, text: str, low: float, high: float, currency: str) -> None:
    (money,) = (figure.money for figure in load_language(language).figures.read(text))
    assert money is not None
    assert (money.low / 1e6, money.high / 1e6, money.currency) == (low, high, currency)


def test_the_argentine_sign_for_dollars_is_no_name() -> None:
    (claim,) = read("Boca ofreció U$S 3.500.000 a Lanús por Julio Soler.", DAY, "es")
    assert claim.fee is not None
    assert (claim.person.name, claim.fee.low, claim.fee.currency) == ("Julio Soler", 3.5e6, "USD")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("es", "El Betis cierra la cesión de Jonathan David, del Lille, con una cláusula de compra de 13 millones."),
        (
            "pt",
            "O Santos fechou o empréstimo de Jonathan David, do Lille, com cláusula de compra de 13 milhões de euros.",
        ),
    ],
)
def test_a_clause_to_buy_is_an_option(language: str, text: str) -> None:
    (claim,) = read(text, DAY, language)
    assert (claim.deal, [money.kind for money in claim.terms.amounts]) == (Deal.LOAN_OPTION, [MoneyKind.OPTION])


def test_a_loan_fee_by_the_season_is_no_wage() -> None:
    text = "La Juventus ha chiuso per Jonathan David del Lille: prestito oneroso da 5 milioni a stagione."
    claim = move("it", text)
    assert claim.fee is not None
    assert (claim.terms.wage, claim.fee.low, claim.fee.kind) == (None, 5e6, MoneyKind.LOAN_FEE)


def test_one_word_for_asking_names_one_price() -> None:
    text = "Jonathan Tah will zum FC Bayern. Die Münchner bieten 20 Millionen Euro, Leverkusen verlangt 40 Millionen."
    (price,) = (claim for claim in read(text, DAY, "de") if claim.kind is ClaimKind.PRICE)
    assert [money.low for money in price.terms.amounts] == [40e6]


@pytest.mark.parametrize(
    ("language", "text", "years"),
    [
        ("en", "Bukayo Saka has extended his Arsenal contract by two years.", 2),
        ("de", "Granit Xhaka verlängert seinen Vertrag bei Basel um drei Jahre.", 3),
        ("de", "Granit Xhaka wechselt zu Sunderland und erhält einen Dreijahreskontrakt.", 3),
        ("fr", "Jonathan Clauss a prolongé de deux ans avec Nice.", 2),
    ],
)
def test_a_contract_is_extended_by_some_years(language: str, text: str, years: float) -> None:
    assert [claim.terms.length_years for claim in read(text, DAY, language)] == [years]


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("es", "Pedri renueva con el Barcelona hasta final de la temporada 2028/29.", "2029"),
        ("de", "Joshua Kimmich verlängert beim FC Bayern bis zum Ende der Saison 2028/29.", "2029"),
        ("en", "Bukayo Saka is under contract at Arsenal until the end of the season.", "2026"),
        ("pt", "Rui Teles tem contrato com o Flamengo até o fim da temporada.", "2025"),
        ("pt", "O Flamengo quer Rui Teles, que tem contrato com o Benfica até o fim da temporada.", "2026"),
    ],
)
def test_which_season_ends(language: str, text: str, until: str) -> None:
    assert [claim.until for claim in read(text, DAY, language) if claim.until] == [until]


@pytest.mark.parametrize(
    ("language", "text", "low", "high"),
    [
        ("it", "Il Bari offre cinquecentomila euro per Galano.", 5e5, 5e5),
        ("it", "La Roma ha offerto 32 milioni per Dovbyk, con bonus che portano il totale a 38.", 32e6, 38e6),
        ("it", "Il Leeds ha chiuso per Pavel Sulc: 7,5 milioni e il dieci per cento sulla rivendita.", 7.5e6, 7.5e6),
    ],
)
def test_numbers_that_are_part_of_a_fee_and_numbers_that_are_not(
    language: str, text: str, low: float, high: float
) -> None:
    fee = move(language, text).fee
    assert fee is not None
    assert (fee.low, fee.high) == (low, high)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Fulham have signed Tom Harkin from Leeds, taking their spending to £90m."),
        ("en", "Fulham have raised their bid for Tom Harkin by £4m."),
        ("en", "Fulham have offered Tom Harkin £90k/week."),
        ("en", "Fulham want Leeds' £30m flop Tom Harkin."),
        ("en", "Fulham have signed Tom Harkin from Leeds. He cost Leeds £9m three years ago."),
        ("it", "Il Torino vuole Tom Harkin, arrivato al Genoa nel 2022 per 9 milioni."),
        ("it", "Torino e Genoa trattano per Tom Harkin: ballano 3 milioni."),
        ("es", "El Betis vende a Tom Harkin al Celta y se reserva una opción de recompra de 6 millones."),
        ("de", "Freiburg will Tom Harkin, der 2022 für neun Millionen Euro nach Mainz kam."),
        ("fr", "Lens, qui a déjà dépensé 30 M€ cet été, vise Tom Harkin."),
    ],
)
def test_an_old_fee_a_gap_or_a_clubs_spending_is_no_fee(language: str, text: str) -> None:
    assert move(language, text).fee is None


@pytest.mark.parametrize(
    ("language", "text", "millions"),
    [
        ("en", "Fulham have bid between £600,000 and £1m for Tom Harkin.", (0.6, 1)),
        ("de", "Freiburg bietet 700.000 bis 1,5 Millionen Euro für Tom Harkin.", (0.7, 1.5)),
        ("en", "Fulham have bid €20m+€4m in add-ons for Tom Harkin.", (20, 24)),
        ("en", "Fulham have signed Tom Harkin for £24m (£20m plus £4m in add-ons).", (20, 24)),
        ("en", "Fulham have signed Tom Harkin for £24m, of which £4m is in add-ons.", (20, 24)),
        ("it", "Il Torino ha offerto 24 milioni (20+4) per Tom Harkin.", (20, 24)),
        ("en", "Fulham have raised their bid for Tom Harkin by £4m to £24m.", (24, 24)),
        ("en", "Tom Harkin has joined Fulham for £20m after scoring six goals last season.", (20, 20)),
        ("en", "Fulham have signed last season's top scorer Tom Harkin for £20m.", (20, 20)),
        ("en", "Fulham had a £20m bid for Tom Harkin rejected in 2024.", (20, 20)),
        ("es", "El Betis paga 20 millones por Tom Harkin, que hace un año costó dos.", (20, 20)),
    ],
)
def test_the_ends_of_a_fee(language: str, text: str, millions: tuple[float, float]) -> None:
    fee = move(language, text).fee
    assert fee is not None
    assert (fee.low / 1e6, fee.high / 1e6) == millions


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Fulham want Tom Harkin, who joined Leeds on a free transfer in 2023."),
        ("en", "Leeds could sell Tom Harkin to Fulham to avoid losing him for free."),
        ("it", "Scambio di documenti tra Torino e Genoa per Tom Harkin."),
        ("es", "El Getafe ficha a Tom Harkin, procedente del Villarreal, por un año con opción a otro."),
        ("de", "Es steht fest: Tom Harkin wechselt zum FC Bayern."),
    ],
)
def test_an_old_move_or_an_idiom_tells_no_form_of_deal(language: str, text: str) -> None:
    assert move(language, text).deal is None


@pytest.mark.parametrize(("money", "currency"), [("Kronen", None), ("dänische Kronen", "DKK")])
def test_crowns_are_no_euros(money: str, currency: str | None) -> None:
    (claim,) = steps(f"Werder Bremen bietet 30 Millionen {money} für Tom Harkin vom FC Kopenhagen.", language="de")
    assert (claim.fee and claim.fee.currency) == currency


@pytest.mark.parametrize(
    "text",
    [
        "Hull want 30m kroner for Tom Harkin.",
        "Player | From | To | Fee\nTom Harkin | Hull | Leeds | 30m kroner\nJoe Marsh | Leeds | Hull | Free",
    ],
    ids=["a price", "a table"],
)
def test_no_sum_is_told_in_no_currency(text: str) -> None:
    assert [claim.fee for claim in steps(text) if claim.fee] == []


def test_the_hour_of_the_deadline_is_no_fee() -> None:
    text = (
        "Bolton have been linked with Tom Harkin of Hull. Barnsley have already offered £350,000.\n\n"
        "He has been used mainly from the bench. Bolton have until 11pm on Friday to complete their business."
    )
    assert {claim.fee.low for claim in steps(text) if claim.fee} == {350_000}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Arsenal want Jonathan David and had a bid of £60m a month ago rejected."),
        ("it", "La Juventus vuole Jonathan David, per cui ha offerto 60 milioni l'anno scorso."),
        ("fr", "Le PSG veut Jonathan David, pour qui il a offert 60 M€ la semaine dernière."),
        ("de", "Bayern will Jonathan David und bot 60 Millionen Euro die Woche zuvor."),
    ],
)
def test_a_time_behind_a_sum_does_not_make_it_pay(language: str, text: str) -> None:
    claim = move(language, text)
    assert (claim.fee and claim.fee.low, claim.terms.wage) == (60e6, None)


@pytest.mark.parametrize(
    ("language", "text"),
    [("en", "£5m a year ago"), ("es", "5 millones al mes siguiente"), ("de", "5 Millionen im Jahr zuvor")],
)
def test_a_time_behind_a_sum_is_not_its_period(language: str, text: str) -> None:
    figures = load_language(language).figures
    (sum_,) = (one for one in figures.read(text) if one.money)
    assert not sum_.word
    assert figures.loose.period(text, (sum_.start, sum_.end)) is None

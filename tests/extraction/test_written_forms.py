"""Sums, dates, deals and credits as each language writes them."""

import pytest

from mercato.extraction.grammar.language import languages, load_language
from mercato.model import ClaimKind, Money
from tests.extraction.reading import read


@pytest.mark.parametrize(
    ("language", "text", "millions"),
    [
        ("it", "30+5 milioni", (30, 35)),
        ("en", "two or three hundred thousand pounds", (0.2, 0.3)),
        ("fr", "entre sept et huit cent mille euros", (0.7, 0.8)),
        ("de", "kann von 10 auf 15 Millionen steigen", (10, 15)),
        ("de", "kann durch Boni von 10 auf 15 Millionen steigen", (10, 15)),
        ("de", "könnte das Angebot von 10 auf 15 Millionen erhöhen", (15, 15)),
        ("pt", "pode subir de 10 para 15 milhões", (10, 15)),
        ("en", "€55+5m", (55, 60)),
        ("en", "£40m + 20% of a later sale", (40, 40)),
        ("en", "fifty-five million euros", (55, 55)),
        ("es", "treinta y cinco millones", (35, 35)),
        ("pt", "vinte e cinco milhões", (25, 25)),
        ("de", "fünfundzwanzig Millionen", (25, 25)),
        ("it", "quarantadue milioni", (42, 42)),
        ("es", "12'5 millones", (12.5, 12.5)),
        ("de", "anderthalb Millionen", (1.5, 1.5)),
        ("en", "half a million pounds", (0.5, 0.5)),
        ("it", "40 milioni, di cui 5 di bonus", (35, 40)),
        ("fr", "35 M€ (dont 5 M€ de bonus)", (30, 35)),
        ("es", "40 millones, de los cuales cinco en variables", (35, 40)),
        ("it", "40 milioni più 5 di bonus", (40, 45)),
        ("pt", "R$ 750.000,00", (0.75, 0.75)),
        ("en", "£750,000.00", (0.75, 0.75)),
        ("es", "USD 12,500,000.00", (12.5, 12.5)),
        ("de", "500.000,- Euro", (0.5, 0.5)),
        ("en", "£2½m", (2.5, 2.5)),
        ("en", "twelve and a half million pounds", (12.5, 12.5)),
        ("de", "zwölfeinhalb Millionen", (12.5, 12.5)),
        ("nl", "achtenhalf miljoen", (8.5, 8.5)),
        ("en", "seven hundred and fifty thousand euros", (0.75, 0.75)),
        ("fr", "huit cent mille euros", (0.8, 0.8)),
        ("de", "einhundertzwanzig Millionen", (120, 120)),
        ("en", "one million two hundred thousand euros", (1.2, 1.2)),
    ],
)
def test_a_sum(language: str, text: str, millions: tuple[float, float]) -> None:
    sums = [figure.money for figure in load_language(language).figures.read(text) if figure.money]
    assert [(money.low / 1e6, money.high / 1e6) for money in sums] == [millions]


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Arsenal's Ben White is under contract until the end of the 2026-27 season.", "2027"),
        ("en", "Ben White's contract with Arsenal expires next year.", "2026"),
        ("it", "Il contratto di Mike Maignan con il Milan scade il prossimo anno.", "2026"),
        ("de", "Der Vertrag von Joshua Kimmich beim FC Bayern läuft bis zum 30.06.2029.", "2029-06"),
        ("nl", "Sem Verhoeven heeft bij Ajax een contract tot 30-06-2029.", "2029-06"),
        ("fr", "Paul Marchal est sous contrat avec Nantes jusqu'au 2029-06-30.", "2029-06"),
        ("it", "Marco Bellandi ha un contratto con il Torino fino al 30/6/'29.", "2029-06"),
        ("es", "Pablo Quiroga tiene contrato con el Betis hasta el 30 de junio de 2.029.", "2029-06"),
        ("en", "Tom Harkin (contract expires: Jun 30, 2029) is wanted by Leeds.", "2029-06"),
        ("de", "Jonas Hollbeck hat in Mainz einen Vertrag bis 06/2029.", "2029-06"),
        ("pt", "Rui Baltazar tem contrato com o Santos até dez/29.", "2029-12"),
        ("pt", "Rui Baltazar tem contrato com o Santos até 31 de dez. de 2029.", "2029-12"),
        ("it", "Marco Bellandi ha un contratto con il Torino fino al 30 giu 2029.", "2029-06"),
        ("en", "Tom Harkin is under contract with Leeds until Jun 30, 2029.", "2029-06"),
        ("en", "Tom Harkin is under contract with Leeds until 12/31/2029.", "2029-12"),
    ],
)
def test_the_end_of_a_contract(language: str, text: str, until: str) -> None:
    claims = read(text, "2025-10-10", language)
    assert [claim.until for claim in claims if claim.kind is ClaimKind.CONTRACT] == [until]


@pytest.mark.parametrize(
    ("language", "text", "net"),
    [
        ("it", "La Juventus vuole Victor Osimhen: pronto un ingaggio da 6 milioni.", None),
        ("it", "La Juventus offre a Victor Osimhen 6 milioni netti a stagione.", True),
        ("es", "El Atlético ha ofrecido a Victor Osimhen una ficha de 6 millones netos.", True),
    ],
)
def test_a_wage_is_no_fee(language: str, text: str, net: bool | None) -> None:
    (claim,) = read(text, language=language)
    assert claim.terms.wage is not None
    assert (claim.fee, claim.terms.wage.low, claim.terms.wage.net) == (None, 6e6, net)


@pytest.mark.parametrize(("language", "text"), [("es", "el decreto 12/2020"), ("fr", "jusqu'en jui 2020")])
def test_what_tells_no_month_is_a_bare_year(language: str, text: str) -> None:
    assert [figure.date for figure in load_language(language).figures.read(text)] == ["2020"]


@pytest.mark.parametrize(("language", "text"), [("en", "until January-31"), ("es", "en enero, 2.000 aficionados")])
def test_a_day_or_a_count_behind_a_month_is_no_year(language: str, text: str) -> None:
    assert [figure.date for figure in load_language(language).figures.read(text)] == ["XXXX-01"]


@pytest.mark.parametrize(("year", "window"), [(2028, "2028-summer"), (2029, None)])
def test_nobody_waits_for_years_to_have_a_player_for_nothing(year: int, window: str | None) -> None:
    move, _ = read(f"Leeds want Tom Harkin, under contract until {year}, on a free transfer.", "2027-01-08")
    assert (move.when and move.when.window) == window


@pytest.mark.parametrize("language", languages())
@pytest.mark.parametrize(
    ("mark", "currency"), [("US$", "USD"), ("CHF", "CHF"), ("BRL", "BRL"), ("R$", "BRL"), ("GBP", "GBP")]
)
def test_other_money_is_not_taken_for_euros(language: str, mark: str, currency: str) -> None:
    (figure,) = load_language(language).figures.read(f"{mark} 12M")
    assert figure.money == Money(12e6, 12e6, currency)


@pytest.mark.parametrize(
    ("language", "text", "currency"),
    [
        ("es", "El Betis ha ofrecido 500 millones de liras turcas por Pablo Quiroga.", "TRY"),
        ("fr", "Al Ahly a offert 50 millions de livres égyptiennes pour Paul Marchal.", "EGP"),
        ("fr", "Nantes a offert 5 millions de dollars canadiens pour Paul Marchal.", "CAD"),
        ("de", "Mainz hat 500 Millionen japanische Yen für Jonas Hollbeck geboten.", "JPY"),
        ("en", "Leeds have bid 80m Saudi riyals for Tom Harkin.", "SAR"),
        ("es", "El Al-Hilal ha ofrecido 400 millones de riales saudíes por Pablo Quiroga.", "SAR"),
        ("es", "El Al-Sadd ha ofrecido 40 millones de riales cataríes por Pablo Quiroga.", None),
        ("pt", "O Braga ofereceu 500 milhões de kwanzas por Rui Baltazar.", "AOA"),
        ("es", "El Betis ha ofrecido 500 millones de pesetas por Pablo Quiroga.", None),
        ("it", "Il Torino ha offerto 50 miliardi di lire per Marco Bellandi.", None),
        ("de", "Mainz hat 5 Millionen Mark für Jonas Hollbeck geboten.", None),
        ("en", "Leeds have bid 40 million rand (£1.7m) for Tom Harkin.", "GBP"),
        ("it", "Il Torino ha offerto 5 milioni di marchi per Marco Bellandi.", None),
        ("it", "Il Torino ha acquistato per 3 milioni Fiorini dal Genoa.", "EUR"),
        ("de", "Basel hat Fr. 500'000 für Jonas Hollbeck geboten.", "CHF"),
        ("de", "Mainz hat für Jonas Mark 5 Millionen geboten.", "EUR"),
        ("nl", "Ajax heeft 5 miljoen gulden geboden voor Sem Verhoeven.", None),
    ],
)
def test_rare_money_is_itself_or_no_fee(language: str, text: str, currency: str | None) -> None:
    assert [claim.fee and claim.fee.currency for claim in read(text, language=language)] == [currency]


def test_a_year_before_a_sum_makes_no_range() -> None:
    figures = load_language("it").figures.read("fino al 2030 a 6 milioni, per quattro anni e mezzo")
    assert [f.date or f.number or (f.money and f.money.low) for f in figures] == ["2030", 6e6, 4.5]


@pytest.mark.parametrize(
    ("language", "text", "deal"),
    [
        ("it", "La Juventus vuole Victor Osimhen in prestito senza diritto di riscatto.", "loan"),
        ("pt", "João Mário foi emprestado ao Besiktas sem opção de compra.", "loan"),
        ("en", "Rashford has joined Barcelona on loan with an option but no obligation to buy.", "loan+option"),
        ("es", "El Real Madrid traspasa a Nico Paz al Como por 6 millones con opción de recompra.", "permanent"),
    ],
)
def test_an_option_that_is_ruled_out_or_the_sellers_is_none(language: str, text: str, deal: str) -> None:
    assert [claim.deal for claim in read(text, language=language) if claim.to] == [deal]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Juventus want Victor Osimhen, TuttoMercatoWeb reports, citing Marca."),
        ("it", "Secondo TMW, che cita Marca, la Juventus vuole Victor Osimhen."),
    ],
)
def test_who_is_cited_was_first(language: str, text: str) -> None:
    (claim,) = read(text, language=language)
    assert [link.name for link in claim.attribution.chain] == ["Marca", "TuttoMercatoWeb"]


@pytest.mark.parametrize(
    ("text", "american", "stage"),
    [
        ("Leeds have finalised the signing of Tom Harkin.", ("finalised", "finalized"), "done"),
        ("Tom Harkin's move to Leeds has been finalised.", ("finalised", "finalized"), "done"),
        ("Tom Harkin has attracted enquiries from Leeds.", ("enquiries", "inquiries"), "talks"),
    ],
)
def test_american_spelling_tells_the_same_step(text: str, american: tuple[str, str], stage: str) -> None:
    assert [claim.stage for one in (text, text.replace(*american)) for claim in read(one)] == [stage, stage]


@pytest.mark.parametrize(
    ("text", "people"),
    [("Bayern verlängert Kanes Vertrag.", ["Kane"]), ("Bayern verpflichtet Harry Kanes Nachfolger", [])],
)
def test_a_genitive_is_no_part_of_a_name_and_no_successor(text: str, people: list[str]) -> None:
    assert [claim.person.name for claim in read(text, language="de")] == people


def test_the_three_posts_of_a_goal_are_no_millions() -> None:
    claims = read("El Betis quiere fichar a Pablo Quiroga, una garantía bajo los tres palos.", language="es")
    assert [claim.fee for claim in claims] == [None]

"""Sums, forms of deal and ends of contracts in the stock phrases of each country's press."""

import pytest

from mercato.model import ClaimKind, Deal
from tests.extraction.reading import read, steps
from tests.extraction.test_money import DAY, move

TALKS = {
    "en": "Hull are in talks with Leeds over Tom Harkin.",
    "it": "Il Como tratta con il Lecce per Tom Harkin.",
    "es": "El Betis negocia con el Getafe el fichaje de Tom Harkin.",
    "de": "Mainz 05 verhandelt mit Hannover 96 über einen Transfer von Tom Harkin.",
    "fr": "Rennes négocie avec Metz le transfert de Tom Harkin.",
    "pt": "O Benfica negocia com o Arouca a contratação de Tom Harkin.",
}


@pytest.mark.parametrize(
    ("language", "more", "millions"),
    [
        ("it", "L'offerta è di 20 milioni più un bonus legato alla salvezza.", (20, 20)),
        ("it", "L'offerta è di 12 milioni più un bonus di 3 milioni.", (12, 15)),
        ("es", "La oferta es de ocho millones más uno en variables.", (8, 9)),
        ("de", "Die Ablöse beträgt zwölf Millionen Euro plus Boni von bis zu drei Millionen Euro.", (12, 15)),
        ("en", "The fee is £20m plus add-ons worth up to £4m.", (20, 24)),
        ("it", "L'offerta è di 20 milioni più 3 di bonus facili e 2 di bonus difficili.", (20, 25)),
        ("it", "L'offerta è di 20 milioni più bonus per 5 anni di contratto.", (20, 20)),
        ("en", "The fee is £20m plus £3m in add-ons and £2m more for the agent.", (20, 23)),
        ("it", "Al Lecce finiranno 62 milioni di euro, pari a 52 di sterline.", (62, 62)),
        ("en", "Hull will pay £40m up front. The deal includes £5m in add-ons.", (40, 45)),
        ("en", "The fee is £10m. It could rise to £14m and the deal has a buy-back clause.", (10, 14)),
        ("en", "The fee is £25m. It includes £5m in add-ons.", (20, 25)),
        ("en", "The deal is worth up to £25m. Hull will pay an initial £20m.", (20, 25)),
        ("de", "Die Ablöse beträgt bis zu zehn Millionen Euro. Zunächst zahlt Mainz acht Millionen.", (8, 10)),
        ("en", "The £45m signing has struggled for minutes.", None),
        ("de", "Damit steigen die Transferausgaben der Mainzer auf 20 Millionen Euro.", None),
        ("en", "The fee is A$2 million.", (2, 2)),
        ("en", "The fee is ₹2 crore.", (20, 20)),
        ("en", "Signed in 2023, he will cost £20m.", (20, 20)),
        ("fr", "Rennes a proposé entre 8 M€ et 10 M€.", (8, 10)),
        ("it", "L'operazione costerà intorno al milione di euro.", (1, 1)),
        ("it", "L'operazione costerà qualche milione di euro.", None),
        ("de", "Der Transfer kostet eine knappe Million Euro.", (1, 1)),
        ("es", "El club tiene 10 millones de margen en el límite salarial.", None),
        ("it", "Il Lecce deve ancora ammortizzare 6 milioni.", None),
        ("it", "Nel 2023 il Lecce rifiutò 20 milioni per lui.", None),
        ("fr", "L'été dernier, Metz avait refusé 15 M€ venus d'Angleterre.", None),
    ],
)
def test_the_sum_that_follows_talks(language: str, more: str, millions: tuple[int, int] | None) -> None:
    fee = move(language, f"{TALKS[language]} {more}").fee
    assert (fee and (fee.low / 1e6, fee.high / 1e6)) == millions


def test_real_is_a_club_and_no_currency() -> None:
    fee = move("it", "L'Inter vuole Tom Harkin del Real Madrid e offre al Real 25 milioni.").fee
    assert fee is not None
    assert (fee.low, fee.currency) == (25e6, "EUR")


def test_in_january_an_offer_refused_last_month_keeps_its_sum() -> None:
    (claim,) = steps("Hull want Tom Harkin. Leeds rejected their £20m bid last month.", "2025-01-04")
    assert claim.fee is not None


@pytest.mark.parametrize(
    ("language", "text", "deal"),
    [
        ("it", "L'Atalanta presta Tom Harkin al Lecce a titolo gratuito.", Deal.LOAN),
        ("it", "Il Como prende Tom Harkin in prestito, senza obbligo né diritto di riscatto.", Deal.LOAN),
        ("es", "Tom Harkin llega a Boca a préstamo, sin cargo ni opción de compra.", Deal.LOAN),
        ("pt", "O Santos contratou Tom Harkin por empréstimo, sem passe fixado.", Deal.LOAN),
        ("pt", "O Santos contratou Tom Harkin por empréstimo, com valor de compra fixado.", Deal.LOAN_OPTION),
        ("es", "Tom Harkin llega a Boca a costo cero.", Deal.FREE),
    ],
)
def test_forms_of_deal_in_the_words_of_each_country(language: str, text: str, deal: Deal) -> None:
    assert move(language, text).deal is deal


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("pt", "Tom Harkin tem contrato com o Santos até o meio do ano que vem."),
        ("es", "Tom Harkin tiene contrato con el Betis hasta el verano del próximo año."),
        ("fr", "Tom Harkin est sous contrat avec Metz jusqu'à l'été prochain."),
    ],
)
def test_next_years_summer_is_not_this_one(language: str, text: str) -> None:
    assert [(claim.until or "")[:4] for claim in read(text, DAY, language) if claim.kind is ClaimKind.CONTRACT] == [
        "2026"
    ]

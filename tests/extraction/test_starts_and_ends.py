"""When a move is for, told apart from when a loan or a contract ends."""

import pytest

from mercato.model import Claim, ClaimKind, Deal
from tests.extraction.reading import steps

NOVEMBER, AUGUST = "2025-11-12", "2025-08-12"


def only(language: str, text: str, day: str = NOVEMBER) -> Claim:
    (claim,) = steps(text.format("Tobias Hollbeck"), day, language)
    return claim


@pytest.mark.parametrize(
    ("language", "day", "text", "window"),
    [
        ("en", AUGUST, "Everton want to sign {} early in 2026.", "2026-winter"),
        ("en", AUGUST, "Everton want to sign {} in the next transfer window.", "2026-winter"),
        ("en", "2025-06-02", "Everton want to sign {} in the next transfer window.", None),
        ("en", NOVEMBER, "Everton want to sign {} in mid-2026.", "2026-summer"),
        ("en", NOVEMBER, "Everton want to sign {} in early June.", "2026-summer"),
        ("en", NOVEMBER, "Everton want to sign {} at the end of the 2026-27 season.", "2027-summer"),
        ("it", AUGUST, "Il Torino vuole prendere {} a inizio 2026.", "2026-winter"),
        ("it", NOVEMBER, "{} del Lille passerà al Torino da luglio.", "2026-summer"),
        ("it", NOVEMBER, "Il Torino segue {} da luglio.", None),
        ("es", AUGUST, "El Betis quiere a {} el próximo mes de enero.", "2026-winter"),
        ("es", NOVEMBER, "{} renueva con el Betis hasta el final de la temporada 2027/28.", None),
        ("de", NOVEMBER, "Stuttgart verhandelt, um {} zur Saison 2026/27 zu holen.", "2026-summer"),
        ("de", "2026-02-02", "Mainz will {} für die Rückrunde holen.", None),
        ("fr", NOVEMBER, "Rennes veut recruter {} à l'intersaison.", "2026-summer"),
        ("fr", AUGUST, "Recrue du mercato hivernal, {} va quitter Rennes pour Birmingham.", None),
        ("pt", NOVEMBER, "O Benfica quer contratar {} no começo do ano que vem.", "2026-winter"),
    ],
)
def test_the_window_that_words_name(language: str, day: str, text: str, window: str | None) -> None:
    when = only(language, text, day).when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("language", "text", "deal", "until"),
    [
        ("en", "Everton want to sign {} on a six-month loan in January.", Deal.LOAN, None),
        ("en", "Everton want to sign {} on loan until January.", Deal.LOAN, "2026-01"),
        ("en", "{} has joined Everton from Lille on a loan that ends in June 2026.", Deal.LOAN, "2026-06"),
        ("en", "Lille striker {} will join Everton at the end of the 2025-26 season.", None, None),
        ("en", "Toronto FC sign {} on loan for 2026.", Deal.LOAN, "2026"),
        ("de", "{} wechselt im Sommer 2026 vom OSC Lille zu Mainz 05.", None, None),
        ("de", "{} wechselt bis zum Saisonende vom OSC Lille zu Mainz 05.", Deal.LOAN, "2026"),
        ("it", "{} del Lille passerà al Torino a fine stagione.", None, None),
        ("es", "{}, del Lille, llegará al Betis al finalizar la temporada.", None, None),
        ("es", "{} acaba contrato con el Betis el próximo mes de junio.", None, "2026-06"),
        ("es", "{} tiene contrato con el Lille hasta junio del año 2028.", None, "2028-06"),
        ("it", "{} ha un contratto con il Lille fino alla fine della prossima stagione.", None, "2027"),
        ("de", "Der Vertrag von {} in Mainz endet am Ende der laufenden Saison.", None, "2026"),
        ("pt", "{} termina contrato com o Benfica no próximo mês de junho.", None, "2026-06"),
        ("fr", "{} est prêté à Rennes jusqu'à la fin du mois de juin.", Deal.LOAN, "2026-06"),
    ],
)
def test_what_ends_when(language: str, text: str, deal: Deal | None, until: str | None) -> None:
    claim = only(language, text)
    assert (claim.deal, claim.until) == (deal, until)


def test_the_contract_that_a_buyer_gives_is_not_the_sellers_too() -> None:
    claim = only(
        "pt", "{} pode trocar o Braga pelo Sporting com contrato válido até 2029 apesar dos problemas físicos."
    )
    assert (claim.kind, claim.terms.contract_until) == (ClaimKind.MOVE, "2029")

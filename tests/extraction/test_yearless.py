"""Times without a year, around the calendar: the same words mean another year in another month."""

import pytest

from mercato.model import ClaimKind
from tests.extraction.reading import steps

WHO = "Tobias Hollbeck"


@pytest.mark.parametrize("day", ["2025-01-02", "2025-07-15", "2025-11-15"])
@pytest.mark.parametrize(
    ("language", "text", "over", "running"),
    [
        ("en", "Fulham want {}, whose contract at Monaco {} in June.", "ran out", "runs out"),
        ("en", "{}'s contract with Santos {} on 31 December.", "expired", "expires"),
        ("it", "Il Torino vuole {}, il cui contratto con il Monaco {} a giugno.", "è scaduto", "scade"),
        ("es", "El Betis quiere a {}, que {} contrato con el Mónaco el 30 de junio.", "terminó", "termina"),
        ("de", "Mainz will {}, dessen Vertrag beim VfB Stuttgart im Sommer {}.", "auslief", "ausläuft"),
        ("fr", "Le contrat de {} avec Monaco {} le 30 juin.", "a expiré", "expire"),
        ("pt", "O contrato de {} com o Corinthians {} em 31 de dezembro.", "terminou", "termina"),
    ],
)
def test_a_contract_that_has_expired_is_none(day: str, language: str, text: str, over: str, running: str) -> None:
    def has_contract(verb: str) -> bool:
        return any(claim.kind is ClaimKind.CONTRACT for claim in steps(text.format(WHO, verb), day, language))

    assert has_contract(running)
    assert not has_contract(over)


@pytest.mark.parametrize(
    ("language", "day", "text", "ends"),
    [
        ("en", "2025-06-15", "{}'s contract with Fulham expires next June.", ["2026-06"]),
        ("en", "2025-06-15", "{}'s contract with Fulham expires in June.", ["2025-06"]),
        ("es", "2025-06-15", "{} termina contrato con el Betis el próximo 30 de junio.", ["2025-06"]),
        ("de", "2025-03-15", "Der Vertrag von {} bei Mainz 05 endet im Sommer nächsten Jahres.", ["2026"]),
        ("en", "2025-01-02", "{} signed a new contract with Arsenal in September.", []),
        ("it", "2025-06-25", "Il Torino ha preso {} dal Genoa in prestito fino a giugno.", ["2026-06"]),
        ("it", "2025-01-25", "Il Torino ha preso {} dal Genoa in prestito fino a giugno.", ["2025-06"]),
        ("pt", "2025-12-29", "O Santos contratou {}, do Cruzeiro, por empréstimo até dezembro.", ["2026-12"]),
        ("en", "2025-06-25", "Rosenborg have signed {} from Hull on loan until the end of the season.", ["2025"]),
    ],
)
def test_the_year_of_an_end(language: str, day: str, text: str, ends: list[str]) -> None:
    assert [claim.until for claim in steps(text.format(WHO), day, language)] == ends


@pytest.mark.parametrize(
    ("language", "day", "text", "window"),
    [
        ("en", "2025-03-15", "{} joined Arsenal from Fulham in August.", "2024-summer"),
        ("fr", "2025-01-15", "{} a rejoint Lens en août en provenance de Monaco.", "2024-summer"),
        ("en", "2025-03-15", "Arsenal have signed {} from Fulham and he will arrive in July.", "2025-summer"),
        ("en", "2025-09-15", "Chelsea tried to sign {} in January.", "2025-winter"),
        ("en", "2025-01-15", "Chelsea want to sign {} next January.", "2026-winter"),
        ("en", "2025-01-02", "Chelsea want to sign {} next summer.", "2025-summer"),
        ("en", "2025-02-15", "{} has signed a pre-contract with Everton.", "2025-summer"),
        ("en", "2025-01-02", "{} has signed a pre-contract with Hull. His Celtic deal expires in June.", "2025-summer"),
        ("en", "2025-10-10", "Hull agree a deal for {}, who turns 18 in January and can then move.", "2026-winter"),
        ("es", "2025-10-14", "El Celta quiere a {}, un extremo que cumplirá 21 años en junio.", None),
        ("pt", "2025-12-14", "O Flamengo quer contratar {}, do West Ham, para a próxima temporada.", "2026-winter"),
        ("pt", "2025-12-14", "O West Ham quer contratar {}, do Flamengo, para a próxima temporada.", "2026-summer"),
        ("pt", "2025-12-14", "O Flamengo quer contratar {}, do Santos, para 2026.", "2026-winter"),
        ("en", "2025-11-10", "Inter Miami want to sign {} from Liverpool in 2026.", "2026-summer"),
    ],
)
def test_the_window_of_a_move(language: str, day: str, text: str, window: str | None) -> None:
    (move,) = (claim for claim in steps(text.format(WHO), day, language) if claim.kind is ClaimKind.MOVE)
    assert (move.when and move.when.window) == window

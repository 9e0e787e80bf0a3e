"""What outlets repeat in every article names clubs and platforms, and is not read; news that looks like it is."""

import pytest

from mercato.model import BlockKind
from mercato.sources.blocks import blocks_of

PROSE = (
    "O Fulham quer contratar Tom Harkin, do Celtic, antes do início da temporada, e já disse ao empresário quanto paga."
)


def read(lines: str) -> list[str]:
    """What is read of some lines inside an article."""
    text = "\n\n".join([PROSE, PROSE, lines, PROSE])
    return [
        line for block in blocks_of(text) if block.kind.is_read and (line := text[block.start : block.end]) != PROSE
    ]


@pytest.mark.parametrize(
    "line",
    [
        "Por Redação do ge — São Paulo",
        "Do UOL, em Santos (SP)",
        "*Sob supervisão de Ugo Penna",
        "Redacción Barcelona",
        "De notre envoyé spécial à Marseille",
        "Un post condiviso da AC Milan (@acmilan)",
        "Una publicación compartida de Real Betis (@betis)",
        "Assista: tudo sobre o Bahia na TV",
        "🎧 Ouça o podcast do Bahia 🎧",
        "➡️ Tudo sobre o Bahia no WhatsApp. Entre já",
        "Divulgação/Santos FC",
        "Ugo Penna/AGIF",
        "Aggiungi Notte.it alle fonti preferite su Google",
        "Resta aggiornato sul Napoli con noi",
        "Únete al canal del Sevilla en WhatsApp",
        "Recevez les nouvelles du RC Lens",
        "+ Bahia acerta com Nico Varenga até 2028\n+ Santos demite o técnico; veja nomes",
    ],
)
def test_a_house_line_is_not_read(line: str) -> None:
    assert read(line) == []


@pytest.mark.parametrize(
    "news",
    [
        "Un post condiviso da Harkin su Instagram annuncia l'addio al Celtic",
        "Dal nostro inviato: Harkin al Milan",
        "De notre envoyé spécial à Marseille - Harkin signe à l'OM",
        "Redacción deportes, 10 jul (EFE).- Harkin ficha por el Betis.",
        "Próximos jogos decidem o futuro de Harkin no Celtic",
        "Resta aggiornato a domani il vertice per Harkin.",
        "Tudo sobre a ida de Harkin para o Bahia",
        "Divulgação do acordo com Harkin fica para amanhã",
        "Chegam ao Bahia:\n+ Nico Varenga, por empréstimo do Santos",
        "+ Nico Varenga (por empréstimo do Santos)",
        "+ O Bahia também fez proposta por Nico Varenga.",
    ],
)
def test_news_that_looks_like_one_is_read(news: str) -> None:
    assert read(news) == news.split("\n")


def test_a_desks_byline_still_dates_the_text() -> None:
    assert blocks_of(f"Por Redação Noite | 16/07/2025\n\n{PROSE}")[0].kind is BlockKind.DATELINE

"""A former club that has a share in the fee neither buys nor sells, and its share is not the fee."""

import pytest

from tests.extraction.reading import steps

DAY = "2026-01-08"


def deals(language: str, text: str) -> list[tuple[str | None, str | None, float | None]]:
    """Seller, buyer and the fee in millions."""
    return [
        (one.from_ and one.from_.name, one.to and one.to.name, one.fee and one.fee.low / 1e6)
        for one in steps(text, DAY, language)
    ]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Hull are due 20% of the fee as Tom Harkin undergoes a medical before swapping Fulham for Arsenal."),
        (
            "it",
            "Sampdoria, tesoretto in arrivo: l'Arsenal chiude per Tom Harkin del Fulham. C'è il 10% sulla rivendita.",
        ),
        ("es", "El Arsenal va a por Tom Harkin, del Fulham, y el Getafe se llevaría el 50% de la venta"),
        ("de", "Nachschlag für Bochum: Arsenal will Tom Harkin vom FC Fulham"),
        ("fr", "Nice attend un bonus à la revente : Arsenal fonce sur Tom Harkin (Fulham)"),
        ("nl", "Arsenal wil Tom Harkin van Fulham. Vitesse heeft recht op een deel van de transfersom."),
        (
            "pt",
            "O Santos pode lucrar com Tom Harkin. O Arsenal negocia com o Fulham. O Santos tem direito a 4% do valor.",
        ),
    ],
)
def test_who_is_paid_beside_a_buyer_and_a_seller_is_no_suitor(language: str, text: str) -> None:
    assert deals(language, text) == [("Fulham", "Arsenal", None)]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Hull in line for £4m sell-on payment as Tom Harkin closes in on Arsenal move"),
        ("en", "Bromley land solidarity payment of £120,000 after Tom Harkin signs for Arsenal"),
        ("it", "Tom Harkin va all'Arsenal, al Cesena vanno 2 milioni grazie alla percentuale sulla rivendita"),
        ("es", "El Getafe ingresará 2 millones por el traspaso de su exjugador Tom Harkin al Arsenal"),
        ("de", "Tom Harkin wechselt zu Arsenal. Bochum kassiert 300.000 Euro über den Solidaritätsmechanismus."),
        ("fr", "Guingamp va toucher 2 M€ sur le transfert de son ancien joueur Tom Harkin à Arsenal"),
        ("pt", "Ponte Preta vai lucrar com ida de ex-jogador Tom Harkin para o Arsenal"),
        ("nl", "Vitesse verdient 2 miljoen euro aan de transfer van oud-speler Tom Harkin naar Arsenal"),
    ],
)
def test_who_is_paid_by_an_old_right_is_not_the_seller_nor_his_sum_the_fee(language: str, text: str) -> None:
    assert deals(language, text) == [(None, "Arsenal", None)]


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("en", "Hull set for £9m windfall as Tom Harkin agrees to join Arsenal", "Hull City"),
        ("en", "Hull to receive £9m and sell-on bonus as Tom Harkin joins Arsenal", "Hull City"),
        ("en", "Hull will bank £9m when Tom Harkin joins Arsenal. Exeter hold a 15% sell-on clause.", "Hull City"),
        ("nl", "Tom Harkin tekent bij Arsenal. Genk vangt 9 miljoen euro, inclusief solidariteitsbijdrage.", "Genk"),
        ("it", "Tom Harkin all'Arsenal: il Torino incasserà 9 milioni compreso il contributo di solidarietà", "Torino"),
        (
            "es",
            "Tom Harkin ficha por el Arsenal. El Girona percibirá 9 millones, incluido el mecanismo de solidaridad.",
            "Girona",
        ),
        (
            "de",
            "Tom Harkin wechselt zu Arsenal. Bochum erhält 9 Millionen Euro und kann künftig mitverdienen.",
            "Bochum",
        ),
        (
            "fr",
            "Tom Harkin signe à Arsenal. Lens touchera 9 M€, voire plus grâce à un pourcentage à la revente.",
            "Lens",
        ),
        (
            "pt",
            "Santos vai receber 9 milhões de euros pela venda de Tom Harkin ao Arsenal e 10% da mais-valia",
            "Santos",
        ),
    ],
)
def test_a_seller_is_paid_too(language: str, text: str, seller: str) -> None:
    assert deals(language, text) == [(seller, "Arsenal", 9)]


@pytest.mark.parametrize(
    ("language", "text", "buyer"),
    [
        (
            "en",
            "Chelsea hold a sell-on clause and want to re-sign Tom Harkin from Fulham. Arsenal are keen too.",
            "Chelsea",
        ),
        ("en", "Hull will receive a windfall. Hull want Fulham's Tom Harkin, and so do Leeds.", "Hull City"),
        (
            "it",
            "Il Milan si sfrega le mani: Tom Harkin arriva dal Fulham per 25 milioni più il 10% sulla rivendita. "
            "Niente da fare per l'Inter.",
            "AC Milan",
        ),
    ],
)
def test_who_is_paid_or_glad_may_still_want_him(language: str, text: str, buyer: str) -> None:
    assert ("Fulham", buyer) in [deal[:2] for deal in deals(language, text)]

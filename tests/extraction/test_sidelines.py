"""Clubs that take no part: they stay out of the race, play a match, or only get a share."""

import pytest

from mercato.model import ENDS, Stage
from tests.extraction.reading import steps

DAY = "2026-01-08"


def routes(language: str, text: str) -> set[tuple[str | None, str | None]]:
    return {(one.from_ and one.from_.name, one.to and one.to.name) for one in steps(text, DAY, language)}


def stages(language: str, text: str) -> list[Stage | None]:
    return [claim.stage for claim in steps(text, DAY, language)]


@pytest.mark.parametrize(
    ("language", "text", "suitors"),
    [
        ("en", "Arsenal will not bid for Tom Harkin.", 1),
        ("en", "Neither Arsenal nor Chelsea will bid for Tom Harkin.", 2),
        ("it", "Il Milan non farà offerte per Tom Harkin.", 1),
        ("es", "Ni el Betis ni el Getafe harán una oferta por Tom Harkin.", 2),
        ("de", "Mainz wird kein Angebot für Tom Harkin abgeben.", 1),
        ("fr", "Le PSG ne fera pas d'offre pour Tom Harkin.", 1),
        ("pt", "Nem o Benfica nem o Braga vão fazer proposta por Tom Harkin.", 2),
        ("nl", "Ajax gaat geen bod doen op Tom Harkin.", 1),
    ],
)
def test_who_will_not_bid_is_not_interested(language: str, text: str, suitors: int) -> None:
    assert [stage in ENDS for stage in stages(language, text)] == [True] * suitors


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Arsenal will not bid for Tom Harkin unless a striker leaves."),
        ("en", "Arsenal will not bid for Tom Harkin, but are watching him closely."),
        ("it", "Il Milan non farà offerte per Tom Harkin prima di giugno."),
        ("fr", "Le PSG ne fera pas d'offre pour Tom Harkin avant la fin du mois."),
    ],
)
def test_a_no_with_a_limit_leaves_the_interest(language: str, text: str) -> None:
    assert stages(language, text) == [Stage.INTEREST]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin will be sacked if his side lose to Bolton."),
        ("it", "Esonerato Luca Berardini dopo il ko col Pisa."),
        ("de", "Jens Hollbeck nach Pleite gegen Werder Bremen entlassen."),
        ("fr", "Marc Delorme limogé après la défaite contre l'OM."),
    ],
)
def test_a_coach_does_not_leave_the_opponent(language: str, text: str) -> None:
    assert routes(language, text) == {(None, None)}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Hull will pocket £4m from Tom Harkin's move to Arsenal because of a sell-on clause."),
        ("en", "Arsenal have agreed a £60m deal for Tom Harkin. Hull hold a 15 per cent sell-on clause."),
        ("en", "Hull are set for a windfall as Arsenal close in on Tom Harkin, thanks to a sell-on clause."),
        ("de", "Dank einer Weiterverkaufsbeteiligung kassiert Bochum beim Wechsel von Tom Harkin zu Arsenal."),
    ],
)
def test_who_has_a_share_neither_buys_nor_sells(language: str, text: str) -> None:
    assert routes(language, text) == {(None, "Arsenal")}


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("en", "Hull will receive £9m plus a 10% sell-on clause as Tom Harkin joins Arsenal.", "Hull City"),
        ("en", "Hull will receive training compensation after Tom Harkin agreed to join Arsenal.", "Hull City"),
        ("en", "Arsenal get financial boost in pursuit of Hull striker Tom Harkin.", "Hull City"),
        ("en", "Hull striker Tom Harkin will play against Arsenal, who want to sign him.", "Hull City"),
        ("en", "Tom Harkin is set for his first match with Arsenal after completing a loan from Hull.", "Hull City"),
        ("de", "Arsenal kassiert eine Absage von Bochums Tom Harkin.", "Bochum"),
    ],
)
def test_like_words_leave_buyer_and_seller_their_parts(language: str, text: str, seller: str) -> None:
    assert routes(language, text) == {(seller, "Arsenal")}


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Tom Harkin resigns after defeat at Leeds", [Stage.DONE]),
        ("fr", "Marc Delorme limogé après la défaite contre Rodez", [Stage.DONE]),
        ("en", "Tom Harkin sent off after an hour in draw with Leeds", []),
    ],
)
def test_a_sacking_after_a_match_is_no_match_report(language: str, text: str, told: list[Stage]) -> None:
    assert stages(language, text) == told


def test_the_club_that_the_register_knows_is_no_second_club_of_the_text() -> None:
    assert ("Barcelona", None) not in routes("es", "Xabi Alonso, destituido tras perder ante el Barça")


def test_the_no_is_not_that_of_a_rival_among_the_words() -> None:
    claims = steps("Neither Arsenal nor Fulham will bid for Chelsea target Tom Harkin.", DAY)
    assert [claim.to.name for claim in claims if claim.to and claim.stage not in ENDS] == ["Chelsea"]


def test_who_will_not_bid_for_a_rivals_target_is_not_his_club() -> None:
    claims = steps("Arsenal will not bid for Chelsea target Tom Harkin.", DAY)
    told = {claim.to.name: (claim.from_, claim.stage in ENDS) for claim in claims if claim.to}
    assert told == {"Arsenal": (None, True), "Chelsea": (None, False)}


def test_a_german_sell_on_clause_is_no_mere_clause() -> None:
    text = "Tom Harkin wechselt zu Leipzig. Kiel kassiert dank einer Weiterverkaufsklausel mit."
    assert routes("de", text) == {(None, "RB Leipzig")}

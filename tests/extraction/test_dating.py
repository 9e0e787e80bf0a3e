"""The window that a claim is for: by its words of time, their tense, its sentence and its text."""

import csv
from pathlib import Path

import pytest

from mercato.model import Claim, ClaimKind, EvidenceRole
from tests.extraction.reading import read, steps

with Path(__file__).with_name("summer_or_winter.csv").open(encoding="utf-8") as file:
    TURN_OF_THE_YEAR = list(csv.DictReader(file))


def move(text: str, day: str | None, language: str = "en") -> Claim:
    return next(claim for claim in read(text, day, language) if claim.kind is ClaimKind.MOVE)


@pytest.mark.parametrize(
    ("day", "text", "window"),
    [
        ("2021-06-15", "Everton want to sign Ross Barkley this summer.", "2021-summer"),
        ("2024-10-02", "Everton want to sign Ross Barkley in January.", "2025-winter"),
        ("2025-01-10", "Everton want to sign Ross Barkley in January.", "2025-winter"),
        ("2024-10-02", "Everton want to sign Ross Barkley in the summer.", "2025-summer"),
        ("2024-05-02", "Everton want to sign Ross Barkley next summer.", "2025-summer"),
        ("2024-10-02", "Everton want to sign Ross Barkley at the end of the season.", "2025-summer"),
        ("2021-06-15", "Everton wanted to sign Ross Barkley last summer.", "2020-summer"),
        ("2021-06-15", "Everton want to sign Ross Barkley in the summer of 2022.", "2022-summer"),
        (
            "2021-02-07",
            "Ross Barkley could sign a deal before moving to Everton in two years' time.",
            "2023-summer",
        ),
        ("2021-09-18", "Everton have denied that they tried to sign Ross Barkley.", "2021-summer"),
        ("2021-09-18", "Everton have denied that they want to sign Ross Barkley, who was injured.", None),
        ("2024-10-02", "Everton have agreed a deal to sign Ross Barkley next summer.", "2025-summer"),
        ("2025-01-20", "Luton have rejected Everton's bid to sign Ross Barkley in the summer.", "2025-summer"),
        # traps: the time belongs to something else
        ("2025-01-20", "Everton have had a bid for Ross Barkley rejected and will try again in the summer.", None),
        ("2024-10-02", "Everton want Ross Barkley on a deal to the end of January.", None),
        ("2021-06-15", "Everton want to sign Ross Barkley, whose contract expires next summer.", None),
        ("2021-06-15", "Everton want Federico Chiesa, who joined Juventus last summer.", None),
        ("2021-06-15", "Everton want Ross Barkley, who has been at Chelsea since January 2018.", None),
        ("2021-06-15", "Everton want to sign Ross Barkley.", None),
    ],
)
def test_the_window_that_a_move_is_for(day: str, text: str, window: str | None) -> None:
    claim = move(text, day)
    assert (claim.when.window if claim.when else None) == window
    if claim.when is not None:
        assert [e.span.text for e in claim.evidence if e.role is EvidenceRole.WHEN] == [claim.when.text]


def test_without_a_day_no_window_is_made_up() -> None:
    assert move("Everton want to sign Ross Barkley this summer.", None).when is None


@pytest.mark.parametrize(
    ("text", "window"),
    [
        ("Roma winger Ada Novello, who was wanted by Arsenal in the summer, is fit again.", "2021-summer"),
        ("Arsenal tried to sign Roma winger Ada Novello in the summer.", "2021-summer"),
        ("Arsenal want to sign Roma winger Ada Novello in the summer.", "2022-summer"),
        ("Roma winger Ada Novello is wanted by Arsenal in January.", "2022-winter"),
    ],
)
def test_the_verb_tells_which_summer_is_meant(text: str, window: str) -> None:
    (claim,) = steps(text, "2021-09-10")
    assert claim.when is not None
    assert claim.when.window == window


@pytest.mark.parametrize(
    ("text", "day", "window"),
    [
        ("Arsenal had a €9m (£8m) bid for Roma's Ada Novello, 24, rejected.", "2021-09-03", "2021-summer"),
        ("Arsenal had a bid for Roma winger Ada Novello rejected.", "2022-02-03", "2022-winter"),
        ("Arsenal had a bid for Roma winger Ada Novello rejected.", "2021-11-03", None),
        ("Arsenal tried to sign Roma's Ada Novello last summer and remain keen.", "2021-11-03", None),
        ("Arsenal want Roma's Ada Novello on loan with an option to buy next summer.", "2021-07-03", None),
        ("Arsenal have had a bid for Roma winger Ada Novello rejected.", "2021-09-03", None),
        ("Arsenal made an approach for Roma winger Ada Novello last week.", "2021-09-23", None),
        ("Arsenal made an approach for Roma coach Ada Novello.", "2021-09-23", None),
        ("Arsenal are keen on Roma winger Ada Novello, who was injured.", "2021-09-03", None),
        ("Arsenal scouted Roma winger Ada Novello last month.", "2022-02-13", "2022-winter"),
        ("Arsenal scouted Roma winger Ada Novello last month.", "2021-11-13", None),
        ("Arsenal have dropped their interest in Roma's Ada Novello, who was too dear.", "2021-09-13", "2021-summer"),
        ("Roma winger Ada Novello has revealed he was close to joining Arsenal.", "2021-09-03", "2021-summer"),
        (
            "Arsenal want Roma's Ada Novello for free when his contract ends next summer.",
            "2021-07-03",
            "2022-summer",
        ),
        ("Arsenal want Roma's Ada Novello, whose contract expires next summer.", "2021-07-03", None),
        ("Arsenal want Roma's Ada Novello on loan until next summer.", "2021-07-03", None),
        ("Arsenal could not agree a fee with Roma for Ada Novello.", "2021-09-05", "2021-summer"),
        ("Roma winger Ada Novello has revealed he could have joined Arsenal.", "2021-09-12", "2021-summer"),
        ("Arsenal were keen on Ada Novello, who will remain a Roma player.", "2021-09-02", "2021-summer"),
        ("Ada Novello will stay at Roma despite interest from Arsenal.", "2021-09-02", "2021-summer"),
        ("Ada Novello will stay at Roma despite interest from Arsenal.", "2021-09-22", None),
        ("Roma are to offer Ada Novello a new deal after rejecting a bid from Arsenal.", "2021-09-22", "2021-summer"),
        ("Roma's Ada Novello, a summer target for Arsenal, is in talks over a new deal.", "2021-09-12", "2021-summer"),
    ],
)
def test_tense_and_deal_tell_the_window(text: str, day: str, window: str | None) -> None:
    (claim,) = (claim for claim in steps(text, day) if claim.kind is ClaimKind.MOVE)
    assert (claim.when and claim.when.window) == window


@pytest.mark.parametrize(("day", "window"), [("2021-03-10", "2021-summer"), ("2021-07-10", "2022-summer")])
@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("es", "El Sevilla quiere fichar a Mattia Perin el verano que viene."),
        ("fr", "Lille veut recruter Mattia Perin l'été prochain."),
        ("it", "La Lazio vuole prendere Mattia Perin la prossima estate."),
    ],
)
def test_the_summer_ahead_is_the_first_that_has_not_begun(language: str, text: str, day: str, window: str) -> None:
    claims = read(text, day, language)
    assert [claim.when and claim.when.window for claim in claims] == [window]


def test_the_past_of_another_clause_is_not_the_claims() -> None:
    (claim,) = steps("Arsenal eye Roma winger Ada Novello after losing two forwards last summer.", "2021-11-10")
    assert claim.when is None


@pytest.mark.parametrize(
    ("language", "day", "text", "window"),
    [
        ("it", "2021-11-10", "In estate la Lazio voleva prendere Mattia Perin dalla Juventus.", "2021-summer"),
        ("it", "2021-11-10", "In estate la Lazio proverà a prendere Mattia Perin dalla Juventus.", "2022-summer"),
        ("es", "2021-11-10", "En verano el Sevilla ofreció diez millones por Mattia Perin.", "2021-summer"),
        ("pt", "2021-11-10", "No verão o Benfica sondou Mattia Perin.", "2021-summer"),
        ("fr", "2021-03-10", "Lille suivait Mattia Perin cet hiver.", "2021-winter"),
        ("fr", "2021-11-10", "Lille voudrait recruter Mattia Perin cet hiver.", "2022-winter"),
        ("en", "2021-11-10", "Arsenal want to sign Roma winger Ada Novello this summer.", "2022-summer"),
        ("en", "2021-04-10", "Arsenal want Roma's Ada Novello when his contract expires in 2022.", "2022-summer"),
        (
            "en",
            "2021-08-10",
            "Arsenal are in talks to sign Ada Novello once his Roma deal ends in 2023.",
            "2023-summer",
        ),
        ("en", "2021-04-10", "Arsenal want Roma's Ada Novello, who came in January and has a clause.", None),
        ("en", "2021-08-10", "Arsenal are in talks for Roma's Ada Novello, first scouted in June.", None),
        ("en", "2021-02-10", "Arsenal target Ada Novello, the Roma left-back, is in talks with the club.", None),
    ],
)
def test_a_time_is_heeded_in_its_tense(language: str, day: str, text: str, window: str | None) -> None:
    when = move(text, day, language).when
    assert (when and when.window) == window


def test_a_refused_bid_stays_in_its_window_though_another_is_to_come() -> None:
    claim = move("Arsenal had a bid for Roma's Ada Novello rejected. He may go abroad in January.", "2021-09-02")
    assert claim.when is not None
    assert claim.when.window == "2021-summer"


def test_who_is_happy_now_does_not_stay_in_a_window_that_has_closed() -> None:
    text = "Ada Novello, who was linked with Arsenal in January, says he is happy at the moment at Roma."
    windows = {claim.kind: claim.when and claim.when.window for claim in steps(text, "2021-05-17")}
    assert windows == {ClaimKind.MOVE: "2021-winter", ClaimKind.STAY: None}


def test_a_further_suitor_has_the_window_that_the_text_names_for_the_player() -> None:
    claims = steps("Arsenal want to sign Roma's Ada Novello next summer. Everton are also keen on him.", "2021-10-10")
    assert [claim.when and claim.when.window for claim in claims] == ["2022-summer"] * 2


def test_who_goes_for_nothing_goes_when_his_contract_ends() -> None:
    text = "Arsenal want Roma's Ada Novello on a free transfer. His contract runs until June 2022."
    when = move(text, "2021-10-10").when
    assert when is not None
    assert when.window == "2022-summer"


def test_the_time_of_one_players_move_is_not_that_of_another_named_in_passing() -> None:
    text = "Fulham will look to sign Rui Valente in 2026 as a replacement for Joe Marsh, who is a target of Real Betis."
    windows = {claim.person.name: claim.when and claim.when.window for claim in steps(text, "2025-08-10")}
    assert windows == {"Rui Valente": "2026-summer", "Joe Marsh": None}


@pytest.mark.parametrize(
    ("text", "window"),
    [
        ("Arsenal had a bid for Roma's Ada Novello rejected last year.", "2023-summer"),
        ("Arsenal tried to sign Roma's Ada Novello in 2022.", "2022-summer"),
        ("Arsenal want Roma's Ada Novello after missing out last year.", None),
        ("Arsenal want Ada Novello, who joined Roma in 2022.", None),
    ],
)
def test_an_attempt_of_an_earlier_year_is_no_rumour_of_this_window(text: str, window: str | None) -> None:
    when = move(text, "2024-04-10").when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Arsenal want to sign Roma's Ada Novello on a pre-contract in January."),
        ("it", "La Lazio vuole far firmare un precontratto a Mattia Perin della Juventus a gennaio."),
        ("es", "El Sevilla quiere fichar a Mattia Perin con un precontrato en enero."),
    ],
)
def test_a_pre_contract_of_january_is_for_the_summer(language: str, text: str) -> None:
    when = move(text, "2024-10-10", language).when
    assert (when and when.window) == "2025-summer"


def test_who_chose_to_stay_in_a_closed_window_stayed_in_that_one() -> None:
    (claim,) = steps("Ada Novello wanted to stay at Roma in the summer.", "2024-10-10")
    assert (claim.kind, claim.when and claim.when.window) == (ClaimKind.STAY, "2024-summer")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin has joined Wigan on loan from Leeds for the rest of the season."),
        ("it", "Luca Zanotelli passa dal Torino al Lecce in prestito per il resto della stagione."),
        ("es", "El Getafe ficha a Mario Soler, cedido por el Betis lo que resta de temporada."),
        ("de", "Mainz leiht Jan Keller für den Rest der Saison von Köln aus."),
        ("fr", "Lens prête Marc Duval à Metz pour le reste de la saison."),
        ("pt", "O Braga empresta Rui Valente ao Arouca até ao termo da época."),
    ],
)
def test_a_loan_for_the_rest_of_the_season_ends_with_it(language: str, text: str) -> None:
    assert move(text, "2024-01-10", language).until == "2024"


@pytest.mark.parametrize(
    ("language", "text", "window"),
    [
        ("en", "Everton plan to sign Ross Barkley in two years' time.", "2026-summer"),
        ("en", "Everton plan to sign Ross Barkley in six months' time.", "2025-winter"),
        ("en", "Everton are willing to wait a year to sign Ross Barkley.", "2025-summer"),
        ("en", "Everton plan to sign Ross Barkley in three months' time.", None),
        ("en", "Everton want Ross Barkley, whose contract ends in two years' time.", None),
        ("it", "Il Milan vuole prendere Ross Barkley tra un anno.", "2025-summer"),
        ("it", "Il Milan vuole Ross Barkley, in scadenza tra un anno.", None),
        ("es", "El Betis quiere fichar a Ross Barkley dentro de un año.", "2025-summer"),
        ("fr", "Lyon veut recruter Ross Barkley dans deux ans.", "2026-summer"),
        ("fr", "Lyon veut recruter Ross Barkley, libre dans deux ans.", None),
        ("pt", "O Benfica quer contratar Ross Barkley daqui a um ano.", "2025-summer"),
        ("de", "Der FC Bayern will Ross Barkley erst in zwei Jahren verpflichten.", "2026-summer"),
        ("nl", "Ajax wil Ross Barkley pas over twee jaar halen.", "2026-summer"),
    ],
)
def test_a_wait_tells_the_window(language: str, text: str, window: str | None) -> None:
    when = move(text, "2024-07-10", language).when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("language", "day", "text", "window"),
    [
        ("it", "2025-10-14", "In estate il Torino ha cercato Tom Harkin.", "2025-summer"),
        ("it", "2025-10-14", "Il Torino ha cercato Tom Harkin per l'estate.", "2026-summer"),
        ("de", "2025-11-18", "Mainz hat im Sommer ein Angebot für Tom Harkin abgegeben.", "2025-summer"),
        ("fr", "2025-11-18", "Lens voulait Tom Harkin lors du dernier mercato.", "2025-summer"),
        ("en", "2025-11-18", "Leeds made Tom Harkin their top target for the summer.", "2026-summer"),
        ("en", "2025-11-18", "Tom Harkin's move to Leeds collapsed on deadline day.", "2025-summer"),
        ("en", "2025-08-18", "Leeds will bid for Tom Harkin on deadline day.", None),
        ("en", "2025-11-18", "Leeds want to sign Tom Harkin on a free transfer next year.", "2026-summer"),
        ("en", "2025-11-18", "Leeds want to sign Tom Harkin next year.", None),
        ("en", "2026-01-12", "Leeds want to sign Tom Harkin now rather than in the summer.", None),
        ("en", "2026-01-12", "Leeds will wait until the summer to sign Tom Harkin.", "2026-summer"),
        ("en", "2026-01-12", "Leeds will not wait until the summer to sign Tom Harkin.", None),
        ("es", "2026-01-12", "El Betis esperará al verano para fichar a Tom Harkin.", "2026-summer"),
        ("en", "2025-11-18", "Tom Harkin will join Leeds when his contract runs out.", "2026-summer"),
        ("en", "2026-01-12", "Tom Harkin has joined Leeds at the end of his contract with Malmo.", None),
        ("pt", "2026-01-12", "Tom Harkin assinou pré-contrato com o Braga.", "2026-summer"),
        ("de", "2026-01-12", "Tom Harkin wechselt zum 1. Juli zu Mainz.", "2026-summer"),
        ("es", "2026-01-12", "El Betis ha hecho una oferta por Tom Harkin y su vínculo muere el 30 de junio.", None),
        ("es", "2025-07-15", "El Betis negocia por Tom Harkin, que volverá de su lesión en enero.", None),
        ("en", "2025-07-15", "Leeds have signed Tom Harkin, who will arrive in January.", "2026-winter"),
        ("en", "2025-07-15", "Leeds have agreed a deal for Tom Harkin, who will join in January.", "2026-winter"),
        ("pt", "2025-07-05", "O Braga está perto de contratar Tom Harkin, lesionado em janeiro.", None),
        ("it", "2025-07-05", "Il Torino vuole Tom Harkin, offerta a gennaio.", "2026-winter"),
        ("en", "2025-10-22", "Leeds want to sign Tom Harkin, not in January but next summer.", "2026-summer"),
        ("en", "2025-10-22", "Leeds want Tom Harkin for the 2026-27 season.", "2026-summer"),
        ("es", "2025-02-20", "El Betis quiso fichar a Tom Harkin en el pasado mercado de invierno.", "2025-winter"),
        ("it", "2025-10-14", "Il Torino ha intenzione di prendere Tom Harkin in estate.", "2026-summer"),
        ("de", "2025-10-14", "Mainz will Tom Harkin, den Abwehrchef des BVB, im Sommer verpflichten.", "2026-summer"),
        ("en", "2026-01-12", "Leeds have signed Tom Harkin, with Joe Marsh set to join in the summer.", None),
        ("en", "2026-01-12", "Tom Harkin has joined Leeds on loan and will return to Hull on 1 July.", None),
        ("en", "2026-01-12", "Leeds have bid £9m for Tom Harkin, who can go when his contract expires.", None),
        ("en", "2026-01-12", "Leeds want Tom Harkin and are unwilling to wait until the summer.", None),
        ("de", "2025-10-14", "Mainz ist nach der Absage am Deadline Day weiter an Tom Harkin interessiert.", None),
        ("en", "2025-11-18", "Leeds want Tom Harkin, who will leave Hull in the summer.", "2026-summer"),
        ("nl", "2025-11-20", "Feyenoord wil Tom Harkin begin 2026 overnemen van Heerenveen.", "2026-winter"),
        ("nl", "2025-11-20", "Ajax wil Tom Harkin halen voor de tweede seizoenshelft.", "2026-winter"),
        ("nl", "2025-11-20", "PSV wil Tom Harkin halen, maar niet voor de zomer.", "2026-summer"),
        ("nl", "2025-11-20", "AZ wil Tom Harkin halen wanneer zijn contract afloopt.", "2026-summer"),
        ("nl", "2025-07-10", "PSV wil Tom Harkin, die medio 2023 overkwam van AZ.", None),
        ("nl", "2025-11-20", "Ajax huurt Tom Harkin tot medio 2026 van AZ.", None),
    ],
)
def test_everyday_words_for_a_time(language: str, day: str, text: str, window: str | None) -> None:
    when = move(text, day, language).when
    assert (when and when.window) == window


@pytest.mark.parametrize("case", TURN_OF_THE_YEAR, ids=lambda case: case["text"][-50:])
def test_around_the_turn_of_the_year_the_words_tell_summer_from_winter(case: dict[str, str]) -> None:
    """An arrival told apart, a pre-contract for January, "not before the summer", and their lookalikes."""
    when = move(case["text"], case["day"], case["language"]).when
    assert (when.window if when and when.window else "2026-winter") == f"2026-{case['window']}"


def test_who_waits_a_year_for_a_free_transfer_dates_no_rival() -> None:
    text = "Leeds have bid £5m for Tom Harkin. Inter want to sign Harkin on a free transfer next summer."
    windows = {claim.to.name: claim.when and claim.when.window for claim in steps(text, "2025-07-30") if claim.to}
    assert windows == {"Leeds United": None, "Inter Milan": "2026-summer"}

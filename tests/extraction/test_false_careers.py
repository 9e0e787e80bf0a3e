"""What only looks like a career fact, or like a term of a deal; each beside the same words where they are one."""

import pytest

from tests.extraction.reading import read, steps

DAY = "2025-06-09"


def career(language: str, text: str) -> str:
    """The spells of a text in short: "Lens 2019-; Lille -2019"."""
    spells = ((claim.club, claim.spell) for claim in read(text, DAY, language))
    return "; ".join(f"{club.name} {one.start or ''}-{one.end or ''}" for club, one in spells if club and one)


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Born in 2001, Tom Harkin joined Fulham from Celtic.", ""),
        ("en", "Born in Perth, Scotland, in 2001, Tom Harkin joined Fulham.", ""),
        ("es", "Nacido en Lugo en 2001, Mario Soler fichó por el Getafe.", ""),
        ("it", "Nato a Como nel 2001, Luca Ferri è arrivato al Torino.", ""),
        ("pt", "Nascido em 2001, Rui Teles chegou ao Braga.", ""),
        ("de", "Der 2001 geborene Lars Brenner wechselte zum VfL Wolfsburg.", ""),
        ("nl", "De in 2001 geboren Daan Verhulst vertrok naar Vitesse.", ""),
        ("en", "Born in 2001, Tom Harkin joined Fulham in 2022.", "Fulham 2022-"),
        ("en", "Born in Perth, in 2022 Tom Harkin joined Fulham.", "Fulham 2022-"),
    ],
)
def test_the_year_of_birth_dates_no_step(language: str, text: str, told: str) -> None:
    assert career(language, text) == told


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Tom Harkin, who nearly joined Celtic in 2019, joined Fulham in 2022.", "Fulham 2022-"),
        ("es", "Mario Soler casi fichó por el Getafe en 2019.", ""),
        ("it", "Luca Ferri aveva quasi firmato con il Torino nel 2019.", ""),
        ("fr", "Paul Morel a presque signé à Lens en 2019.", ""),
        ("pt", "Rui Teles quase assinou pelo Braga em 2019.", ""),
        ("de", "Lars Brenner wechselte 2019 beinahe zum VfL Wolfsburg.", ""),
        ("en", "Tom Harkin joined Fulham in 2022 for almost £9m.", "Fulham 2022-"),
        ("en", "Tom Harkin has made nearly 90 appearances for Fulham.", "Fulham -"),
        ("es", "Mario Soler llegó casi gratis al Getafe en 2019.", "Getafe 2019-"),
    ],
)
def test_a_move_that_was_nearly_made_is_no_spell(language: str, text: str, told: str) -> None:
    assert career(language, text) == told


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Tom Harkin's uncle joined Fulham in 1998.", ""),
        ("en", "Tom Harkin is 21. His father joined Fulham in 1998.", ""),
        ("es", "El hermano de Mario Soler llegó al Getafe en 2015.", ""),
        ("it", "Lo zio di Luca Ferri ha giocato nel Torino dal 1995 al 1999.", ""),
        ("fr", "Le frère de Paul Morel a signé à Lens en 2015.", ""),
        ("pt", "O pai de Rui Teles chegou ao Braga em 1998.", ""),
        ("de", "Der Bruder von Lars Brenner wechselte 2015 zum VfL Wolfsburg.", ""),
        ("nl", "De broer van Daan Verhulst vertrok in 2015 naar Vitesse.", ""),
        ("nl", "Daan Verhulst vertrok in 2015 naar Vitesse.", "Vitesse 2015-"),
        ("en", "Tom Harkin, whose father was a goalkeeper, joined Fulham in 2022.", "Fulham 2022-"),
        ("en", "The son of a teacher, Tom Harkin joined Fulham in 2022.", "Fulham 2022-"),
        ("en", "Son Heung-min joined Fulham in 2022.", "Fulham 2022-"),
    ],
)
def test_a_relatives_career_is_not_his(language: str, text: str, told: str) -> None:
    assert career(language, text) == told


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Tom Harkin left Fulham in 2023, five years after leaving Celtic.", "Fulham -2023; Celtic -"),
        ("fr", "Paul Morel a quitté Lens en 2023, cinq ans après avoir quitté Lille.", "Lens -2023; Lille -"),
        ("en", "Tom Harkin left Fulham two years after winning promotion in 2018.", "Fulham -"),
        ("en", "After joining Fulham for £2m, Tom Harkin won promotion in 2018.", "Fulham -"),
        ("en", "In 2019, after winning the cup, Tom Harkin joined Fulham.", "Fulham 2019-"),
        ("en", "After joining Fulham in 2016, Tom Harkin won promotion in 2018.", "Fulham 2016-"),
    ],
)
def test_what_came_after_has_a_date_of_its_own(language: str, text: str, told: str) -> None:
    assert career(language, text) == told


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("es", "Mario Soler regresó del Getafe en 2022.", "Getafe -2022"),
        ("de", "Lars Brenner kehrte 2021 nach zwei Jahren bei Ajax zum FC Augsburg zurück.", "Augsburg 2021-"),
        ("it", "Luca Ferri è in prestito al Torino fino a maggio.", "Torino -"),
    ],
)
def test_the_end_of_a_spell_is_not_its_start(language: str, text: str, told: str) -> None:
    assert career(language, text) == told


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("Daan Verhulst werd opgeleid bij Vitesse.", "Vitesse -"),
        ("Daan Verhulst doorliep de jeugdopleiding van Vitesse.", "Vitesse -"),
        ("Daan Verhulst begon zijn loopbaan bij Vitesse.", "Vitesse -"),
        ("Daan Verhulst speelde 84 wedstrijden voor Vitesse.", "Vitesse -"),
        ("Daan Verhulst speelde vorig seizoen op huurbasis bij Vitesse.", "Vitesse 2024-summer-2025"),
        ("Daan Verhulst wordt verhuurd aan Vitesse.", ""),
    ],
)
def test_a_dutch_career_is_what_lies_behind(text: str, told: str) -> None:
    assert career("nl", text) == told


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Fulham have signed Tom Harkin on loan from August.", None),
        ("fr", "Paul Morel est prêté à Lens depuis février.", None),
        ("es", "El Getafe logra la cesión de Mario Soler desde agosto.", None),
        ("pt", "O Braga garantiu Rui Teles por empréstimo a partir de julho.", None),
        ("de", "Wolfsburg leiht Lars Brenner ab Juli vom FC Augsburg aus.", None),
        ("it", "Il Torino prende Luca Ferri in prestito dal Genoa da luglio.", None),
        ("it", "Il Torino prende Luca Ferri in prestito dal Genoa da luglio a dicembre.", "2025-12"),
    ],
)
def test_a_loan_does_not_end_when_it_begins(language: str, text: str, until: str | None) -> None:
    assert [claim.until for claim in steps(text, DAY, language)] == [until]


@pytest.mark.parametrize(
    ("terms", "share"),
    [
        ("will pay 60% of his £30,000-a-week wages", None),
        ("will cover 60 per cent of the winger's salary", None),
        ("a 15% sell-on clause, and will pay 60% of his wages", 15),
    ],
)
def test_a_share_of_wages_is_no_sell_on(terms: str, share: float | None) -> None:
    (claim,) = steps(f"Leeds have signed Joe Marsh on loan from Hull with a £4m option to buy and {terms}.", DAY)
    assert claim.terms.sell_on_percent == share


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds signed Dutch-born Tom Harkin from Hull in January 2023."),
        ("en", "Tom Harkin is the son of Jack Moss and joined Leeds in 2023."),
        ("de", "Der in Bremen geborene Jonas Brandl war 2023 zum VfB Stuttgart gewechselt."),
    ],
)
def test_a_birthplace_or_a_father_that_only_describes_him_takes_no_year_away(language: str, text: str) -> None:
    starts = [claim.spell.start for claim in read(text, "2025-07-10", language) if claim.spell and claim.spell.start]
    assert [start[:4] for start in starts] == ["2023"]

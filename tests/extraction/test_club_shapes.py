"""Clubs that the register lacks: they are read whole, and not as a famous one that has a word in common with them."""

import random

import pytest

from mercato.extraction.grammar.word_lists import club_words
from tests.extraction.reading import steps

BIDS = {
    "en": "{} have made a bid for Fulham midfielder Tom Harkin.",
    "it": "Il {} ha fatto un'offerta per Tom Harkin, centrocampista del Parma.",
    "es": "El {} ha presentado una oferta por Tom Harkin, centrocampista del Getafe.",
    "pt": "O {} fez uma proposta por Tom Harkin, médio do Braga.",
    "fr": "Le {} a fait une offre pour Tom Harkin, le milieu de Lille.",
    "de": "Der {} hat ein Angebot für Tom Harkin vom VfL Bochum abgegeben.",
}


def moves(text: str, language: str) -> list[tuple[str, str | None, str | None]]:
    claims = steps(text, "2025-07-10", language)
    return [(one.person.name, one.from_ and one.from_.name, one.to and one.to.name) for one in claims]


@pytest.mark.parametrize(
    ("language", "written", "name"),
    [
        ("en", "Chesham United", None),
        ("en", "Telford Rangers", None),
        ("en", "Ely City", None),
        ("en", "Chester City", None),
        ("en", "New Jersey United", None),
        ("en", "Zorzes & Zorzing United", None),
        ("en", "AFC Zorzing Athletic", None),
        ("en", "Borussia Zorzbach", None),
        ("it", "Virtus Zorzana", None),
        ("it", "Castel di Zorzo Calcio", "Castel di Zorzo"),
        ("es", "Zorzal Deportivo", None),
        ("es", "Club Atlético Los Zorzales", None),
        ("es", "Club Zorzal", None),
        ("es", "Zorzal Balompié", "Zorzal"),
        ("es", "Deportivo Laferrere", None),
        ("pt", "Grêmio Anápolis", None),
        ("pt", "Grêmio de Maringá", None),
        ("de", "Blau-Weiß Lohne", None),
        pytest.param("en", "Hayes & Yeading United", None, marks=pytest.mark.xfail(reason="a surname", strict=True)),
        ("pt", "São Zorzim Esporte Clube", "São Zorzim"),
        ("pt", "Sport Club Zorzim", None),
        ("pt", "Esporte Clube Zorzim", "Zorzim"),
        ("pt", "Zorzim FC Zarabatana", None),
        ("fr", "Racing Club de Zorzac", None),
        ("fr", "ASC Zorzac", None),
        ("de", "Union Zorzbach", None),
        ("de", "USC Zorzbach", None),
        ("de", "SV Horn", None),
        ("de", "SV Bad Zorzbach", None),
        ("de", "SV St. Zorz/Rosental", None),
        ("de", "TSV Zorzia Mainz", None),
        ("de", "FC 08 Zorzbach", None),
    ],
)
def test_the_bidder_is_read_whole(language: str, written: str, name: str | None) -> None:
    (claim,) = steps(BIDS[language].format(written), "2025-07-10", language)
    assert claim.to is not None
    assert (claim.to.name, claim.to.id) == (name or written, None)


@pytest.mark.parametrize(
    ("language", "written", "name"),
    [
        ("fr", "FC Brentford", "Brentford"),
        ("es", "Club Atlético Peñarol", "Peñarol"),
        ("it", "Sporting Lisbona", "Sporting CP"),
        ("en", "Meanwhile United", "Manchester United"),
        ("en", "Wasteful City", "Manchester City"),
        ("en", "In England United", "Manchester United"),
    ],
)
def test_a_known_club_stays_what_it_is(language: str, written: str, name: str) -> None:
    (claim,) = steps(BIDS[language].format(written), "2025-07-10", language)
    assert claim.to is not None
    assert claim.to.id
    assert claim.to.name == name


@pytest.mark.parametrize(
    ("language", "text", "move"),
    [
        ("de", "Es heißt, dass der VfB Undav an Mainz verkauft.", ("Undav", "Stuttgart", "Mainz")),
        ("de", "Mainz will ihn, seit Rapid Zorzan Berisha anbietet.", ("Zorzan Berisha", "Rapid Vienna", "Mainz")),
        ("es", "El Betis ficha al portero del Getafe SAD Tom Harkin.", ("Tom Harkin", "Getafe", "Real Betis")),
        ("fr", "Lens recrute le milieu de l'US Zorzac Hugo Marchal.", ("Hugo Marchal", "US Zorzac", "Lens")),
        ("de", "Bochum hat Jonas Hollbeck von Gratkorn verpflichtet.", ("Jonas Hollbeck", "Gratkorn", "Bochum")),
        ("fr", "Lille prête son milieu Hugo Marchal à Zorzac jusqu'en juin.", ("Hugo Marchal", "Lille", "Zorzac")),
    ],
)
def test_the_player_beside_a_club_is_told_from_it(language: str, text: str, move: tuple[str, str, str]) -> None:
    assert moves(text, language) == [move]


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("en", "Fulham have signed Ella Harkin from Linfield Ladies.", "Linfield Women"),
        ("en", "Fulham have signed Ella Harkin from Zorzing Ladies.", "Zorzing Women"),
        ("en", "Fulham have signed Ella Harkin from Bristol Rovers WFC.", "Bristol Rovers Women"),
        ("es", "El Betis ficha a Ella Harkin, procedente del Getafe Femenino.", "Getafe Women"),
        ("it", "Il Bari ha preso Ella Harkin dal Pisa Calcio Femminile.", "Pisa Women"),
        ("it", "Il Bari ha preso Ella Harkin dal Milan femminile.", "AC Milan Women"),
        ("fr", "Lens recrute Ella Harkin en provenance du Getafe féminin.", "Getafe Women"),
    ],
)
def test_a_womens_team_has_one_name_in_all_languages(language: str, text: str, seller: str) -> None:
    assert [move[:2] for move in moves(text, language)] == [("Ella Harkin", seller)]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("es", "Tena y Bustos le dijeron que no al Getafe, que busca entrenador."),
        ("fr", "Nantes a signé Jean-Claude Marchal et Oriol Zorzal. Deux saisons pour Marchal, quatre pour Zorzal."),
    ],
)
def test_who_moves_is_not_the_club_of_another(language: str, text: str) -> None:
    assert [seller for _, seller, _ in moves(text, language)] == [None, None]


@pytest.mark.parametrize(
    ("language", "text", "clubs"),
    [
        ("en", "Tom Harkin has joined Luxembourg City on loan.", ["Luxembourg City"]),
        ("en", "Tom Harkin has joined Reading United.", ["Reading United"]),
        ("en", "Tom Harkin has joined Scottish Rangers on loan.", ["Rangers"]),
        ("en", "Tom Harkin has joined Wrexham Town on loan.", ["Wrexham"]),
        ("en", "Tom Harkin is wanted by Millwall Rangers, Hull.", ["Hull City", "Millwall", "Rangers"]),
        ("en", "Tom Harkin is wanted by Fulham Rangers.", ["Fulham", "Rangers"]),
        ("it", "Tom Harkin passa al Luxembourg City in prestito.", ["Luxembourg City"]),
    ],
)
def test_an_ending_goes_with_the_name_before_it_where_two_names_have_no_room(
    language: str, text: str, clubs: list[str]
) -> None:
    assert sorted(club for _, *both in moves(text, language) for club in both if club) == clubs


def test_a_noun_that_heads_a_line_is_no_part_of_the_club_behind_it() -> None:
    assert moves("Vorteil United: Einigung mit Tom Harkin", "de") == [("Tom Harkin", None, "Manchester United")]


def test_an_outlet_that_is_called_like_a_club_is_none() -> None:
    (claim,) = steps("Secondo Lario Calcio News il Como vuole Tom Harkin.", "2025-07-10", "it")
    assert (claim.from_, list(claim.attribution.sources)) == (None, ["Lario Calcio News"])


def test_who_joins_a_womens_team_does_not_join_the_mens_too() -> None:
    text = (
        "Chelsea Women sign Ella Harkin\n\nChelsea have completed the signing of midfielder Ella Harkin from Arsenal."
    )
    assert [to for *_, to in moves(text, "en")] == ["Chelsea Women"]


@pytest.mark.parametrize("language", BIDS)
def test_any_row_of_such_words_can_be_read(language: str) -> None:
    """Reading also checks that every piece of evidence is a slice of the text."""
    lot, lists = random.Random(language), [sorted(words) for _, words in sorted(club_words().items())]
    others = ["Zorzal", "Getafe", "Roma", "Kane", "08", "&", ".", "-", "/", "'s-Hertogenbosch", "1."]
    for _ in range(40):
        words = (lot.choice(lot.choice([*lists, others, others, others])) for _ in range(lot.randint(2, 7)))
        name = " ".join(word[0].upper() + word[1:] if lot.random() < 0.8 else word for word in words)
        steps(f"{BIDS[language].format(name)} {name}", language=language)

"""News that is carried over to somebody else."""

import pytest

from mercato.model import ClaimKind, EvidenceRole, Stage
from tests.extraction.reading import steps

A, B = "Tom Harkin", "Joe Marsh"


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", f"{A} will leave Leeds this summer. The same goes for {B}."),
        ("it", f"{A} ha rinnovato con il Genoa. Lo stesso vale per {B}."),
        ("de", f"{A} darf Mainz verlassen. Gleiches gilt für {B}."),
        ("fr", f"{A} est prêté à Troyes. Idem pour {B}."),
        ("es", f"{A} saldrá del Getafe en enero. Lo mismo ocurre con {B}."),
        ("pt", f"{A} vai deixar o Braga. O mesmo acontece com {B}."),
    ],
)
def test_another_player_has_the_same_news(language: str, text: str) -> None:
    one, other = steps(text, language=language)
    assert {one.person.name, other.person.name} == {A, B}
    for field in ("kind", "from_", "to", "club", "stage", "deal"):
        assert getattr(one, field) == getattr(other, field)


def test_so_has_a_list() -> None:
    claims = steps(f"{A} darf Mainz verlassen. Gleiches gilt für {B} und Jan Hollbeck.", language="de")
    assert [claim.kind for claim in claims] == [ClaimKind.EXIT] * 3


@pytest.mark.parametrize(
    ("language", "text", "stage"),
    [
        ("en", f"Everton have made an offer for {A}. Fulham have followed suit.", Stage.BID),
        ("en", f"Everton are not interested in {A}. Nor are Fulham.", Stage.DENIED),
        ("es", f"Al igual que el Everton, el Fulham ha presentado una oferta por {A}.", Stage.BID),
        ("it", f"L'Everton ha rinunciato a {A}. Idem il Fulham.", Stage.WITHDRAWN),
    ],
)
def test_another_suitor_has_come_as_far(language: str, text: str, stage: Stage) -> None:
    moves = {claim.to.name: claim.stage for claim in steps(text, language=language) if claim.to}
    assert moves == {"Everton": stage, "Fulham": stage}


@pytest.mark.parametrize(
    "text",
    [
        f"{A} has joined Everton, and {B} could follow suit.",
        f"{A} has joined Everton. The same goes for {B} at Fulham.",
        f"{A} has joined Everton. He is delighted, and so is manager {B}.",
        f"Everton have signed {A}, so will sell {B}.",
        f"{A} has joined Everton, as was first reported by {B}.",
        pytest.param(
            f"{A} has joined Everton. The fans are delighted, and so is {B}.",
            marks=pytest.mark.xfail(reason="the networks repeat the move by themselves"),
        ),
        f"{A} has joined Everton. He is left-footed, as is {B}.",
        f"Unlike {B}, {A} has joined Everton.",
    ],
)
def test_what_is_not_carried_over(text: str) -> None:
    signed = (claim for claim in steps(text) if claim.stage is Stage.DONE and claim.to and claim.to.name == "Everton")
    assert [claim.person.name for claim in signed] == [A]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("it", f"{A}, vicino al Torino, non è stato convocato, così come {B}."),
        ("pt", f"{A}, alvo do Benfica, marcou pelo Braga, tal como {B}."),
    ],
)
def test_news_in_passing_is_not_what_is_repeated(language: str, text: str) -> None:
    assert [claim.person.name for claim in steps(text, language=language)] == [A]


def test_it_rests_on_the_words_that_carry_it_over() -> None:
    _, claim = steps(f"{A} will leave Leeds this summer. The same goes for {B}.")
    assert [one.span.text for one in claim.evidence if one.role is EvidenceRole.STAGE] == [f"same goes for {B}"]


@pytest.mark.parametrize("other", [f"his team-mate {B}", f"{B} from the same club"])
def test_a_team_mate_has_the_same_club(other: str) -> None:
    claims = steps(f"Everton have signed {A} from Fulham. They also want {other}.")
    assert [claim.from_ and claim.from_.name for claim in claims] == ["Fulham", "Fulham"]


@pytest.mark.parametrize("source", ["Mainz", "Max Roth"])
def test_who_tells_the_news_does_not_share_it(source: str) -> None:
    assert len(steps(f"Wie {source} mitteilte, wechselt {A} nach Freiburg.", language="de")) == 1


def test_each_of_parallel_lists_moves() -> None:
    claims = steps(f"{A} and {B} have joined Everton and Fulham respectively.")
    assert {claim.person.name: claim.to.name for claim in claims if claim.to} == {A: "Everton", B: "Fulham"}

"""A renewal, a contract or a price in a text that doesn't name the person's own club."""

import pytest

from mercato.model import ClaimKind, Stage
from tests.extraction.reading import steps

DAY = "2025-07-10"


def own(language: str, text: str) -> dict[str, str | None]:
    """The club of each claim but the moves."""
    claims = (claim for claim in steps(text, DAY, language) if claim.kind is not ClaimKind.MOVE)
    return {claim.kind.value: claim.club and claim.club.name for claim in claims}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Bukayo Saka signs new contract until 2029"),
        ("it", "Dybala rinnova fino al 2029"),
        ("es", "Lamine Yamal renueva hasta 2029"),
        ("de", "Kimmich verlängert bis 2029"),
        ("fr", "Achraf Hakimi prolonge jusqu'en 2029"),
        ("pt", "Otamendi renova até 2029"),
        ("nl", "Denzel Dumfries verlengt contract tot medio 2029"),
    ],
)
def test_a_headline_tells_a_renewal_without_a_club(language: str, text: str) -> None:
    (stay,) = steps(text, DAY, language)
    assert (stay.kind, stay.club, stay.stage, stay.until) == (ClaimKind.STAY, None, Stage.DONE, "2029")


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("en", "Liverpool want Tom Harkin, whose contract expires in 2026.", "contract"),
        ("en", "Spurs are keen on signing Tom Harkin, who is valued at around £20m.", "price"),
        ("en", "Tom Harkin will not sign a new contract, and Liverpool are keen.", "stay"),
        ("en", "Mike Maignan rejects new contract offer", "stay"),
        ("pt", "André Valadares não vai renovar e o Sporting quer contratá-lo.", "stay"),
        ("it", "Maignan non rinnova, il Chelsea ci pensa", "stay"),
        ("it", "Il Cagliari punta Simone Ardenghi, contratto in scadenza nel 2026.", "contract"),
        ("fr", "L'OM veut Mathis Delorme, en fin de contrat en 2026.", "contract"),
        ("nl", "Ajax wil Tom Harkin, wiens contract in 2026 afloopt.", "contract"),
        ("nl", "PSV wil Tom Harkin, die nog tot 2027 onder contract staat.", "contract"),
        ("nl", "Virgil van Dijk weigert nieuw contract", "stay"),
    ],
)
def test_what_is_told_beside_a_suitor_is_kept_and_is_not_the_suitors(language: str, text: str, kind: str) -> None:
    assert own(language, text) == {kind: None}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("it", "Dybala firma fino al 2027"),
        ("en", "Harry Kane signs new contract with Skechers"),
        ("es", "Fernando Alonso renueva hasta 2026"),
        ("de", "Kimmich verlängert Werbevertrag bis 2030"),
        ("en", "Newcastle want Tom Harkin, whose contract would run until 2030"),
        ("de", "Frankfurt will Tom Harkin, der einen Vertrag bis 2030 bekommen soll"),
        ("pt", "Flamengo quer Tom Harkin, que terá contrato até 2029"),
        ("en", "Aston Villa are weighing up a move for Tom Harkin on a contract until 2030."),
        ("it", "Il Milan vuole prendere Tobias Hollbeck per 25 milioni."),
        ("fr", "Hakimi reste sur le banc"),
        ("pt", "O Benfica quer Tom Harkin em troca de 12 milhões de euros."),
        ("pt", "Otamendi assina até 2026"),
        ("nl", "Ajax wil Tom Harkin tot 2030 onder contract nemen."),
        ("nl", "Ajax wil Tom Harkin, wiens contract tot 2030 zou lopen."),
        ("nl", "Kimmich verlengt sponsorcontract tot 2030"),
        ("es", "Para renovar una defensa envejecida, el Mallorca piensa en Ousmane Tandia."),
        ("it", "Il Milan dà il benvenuto a Luka Modric. Il croato si è legato al club fino al 30 giugno 2026."),
    ],
)
def test_what_may_be_of_a_new_club_or_of_no_club_is_left_out(language: str, text: str) -> None:
    assert own(language, text) == {}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Saka signs new deal despite Chelsea interest"),
        ("en", "Blow for Chelsea as Saka signs new contract"),
        ("it", "Dybala rinnova nonostante l'interesse del Milan"),
        ("it", "Dybala rinnova, beffa per il Milan"),
        ("es", "Pedri renueva pese al interés del Milan"),
        ("es", "Revés para el Chelsea: Pedri renueva"),
        ("de", "Kimmich verlängert trotz Angebot von PSG"),
        ("de", "Rückschlag für PSG: Kimmich verlängert"),
        ("fr", "Hakimi prolonge malgré l'intérêt du Real Madrid"),
        ("fr", "Coup dur pour le Real Madrid, Hakimi prolonge"),
        ("pt", "Otamendi renova apesar do interesse do River Plate"),
        ("nl", "Dumfries verlengt ondanks interesse van Barcelona"),
        ("nl", "Domper voor Chelsea: Saka verlengt contract"),
    ],
)
def test_nobody_renews_with_a_club_in_spite_of_it(language: str, text: str) -> None:
    assert own(language, text) == {"stay": None}


def test_who_will_not_renew_is_a_blow_to_his_own_club() -> None:
    assert own("en", "Blow for Fulham as Tom Harkin rejects new contract") == {"stay": "Fulham"}


def test_who_talks_with_his_club_about_parting_leaves_it() -> None:
    text = "Tom Harkin und sein Arbeitgeber RB Leipzig befinden sich im Austausch darüber, "
    text += "wie man im Guten auseinandergeht."
    assert [(claim.kind, claim.from_.name) for claim in steps(text, DAY, "de")] == [(ClaimKind.EXIT, "RB Leipzig")]

""" "The former" and "the latter"."""

from typing import Any

import pytest

from mercato.errors import DataFileError
from mercato.extraction.grammar import ordinals
from mercato.extraction.grammar.language import load_language
from tests.extraction.reading import candidates, steps

A, B = "Tom Harkin", "Joe Marsh"


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", f"Leeds may lose {A} and {B}. The former is wanted by Everton, while the latter is close to Fulham."),
        ("it", f"Il Genoa può perdere {A} e {B}. Il primo piace all'Everton, il secondo è vicino al Fulham."),
        ("es", f"El Getafe puede perder a {A} y {B}. El primero gusta al Everton y el segundo negocia con el Fulham."),
        ("fr", f"Lens pourrait perdre {A} et {B}. Le premier plaît à Everton, le second est proche de Fulham."),
        ("de", f"Mainz bangt um {A} und {B}. Ersterer wird von Everton umworben, Letzterer wechselt zu Fulham."),
        ("pt", f"O Braga pode perder {A} e {B}. O primeiro interessa ao Everton e o segundo está perto do Fulham."),
    ],
)
def test_each_has_his_own_news(language: str, text: str) -> None:
    moves = {(claim.person.name, claim.to.name) for claim in steps(text, language=language) if claim.to}
    assert moves == {(A, "Everton"), (B, "Fulham")}


def test_each_suitor_has_its_own_stage() -> None:
    claims = steps(f"Everton and Fulham want Leeds winger {B}, and the latter have had a bid rejected.")
    assert {claim.to.name: claim.stage for claim in claims if claim.to} == {"Everton": "interest", "Fulham": "rejected"}


@pytest.mark.parametrize(
    ("language", "text", "names"),
    [
        ("en", f"Leeds want {A}, {B} and Sam Pike. The second is injured.", [B]),
        ("en", f"Leeds want {A} (Everton) and {B} (Fulham). The former is injured.", [A]),
        ("en", f"Everton and Fulham want {A} and {B}. The former have bid.", ["Everton"]),
        ("en", f"{A} and {B} have gone, the first to Everton and the other to Fulham.", [A, B]),
        ("fr", f"Everton et Fulham suivent {A}. Ce dernier club a fait une offre.", ["Fulham"]),
        ("fr", f"Everton et Fulham suivent {A}. Ce dernier a dit non.", []),
        ("fr", f"Everton et Fulham l'ont vu. Ni l'un ni l'autre ne veut de {A}.", []),
        ("en", f"Leeds want {A} and {B}. The third is a secret.", []),
        ("en", f"Leeds want {A} and {B}. The former captain is against it.", []),
        ("en", f"Leeds will sell {A} and {B}. The first to leave will be replaced.", []),
        ("en", f"Leeds want {A} and {B}. The first bid was low, the second was better.", []),
        ("en", f"Leeds want {A} and {B} but face two obstacles. The first is money.", []),
        ("en", f"Everton and Fulham have two targets. The first is {A}.", []),
        ("en", f"Leeds want {A} and {B}. It may take time. Money is short. The latter is injured.", []),
        ("en", f"Everton and Fulham want {A}, but Leeds were the first with a bid.", []),
        ("en", f"{A} has told {B} he wants to join Everton or Fulham, with the latter having bid.", ["Fulham"]),
        ("en", f"Everton and Fulham want {A}. The last club to ask was Leeds.", []),
        ("it", f"Il Genoa seguirà {A} e {B} fino all'ultimo.", []),
        ("es", f"El Betis siguió a {A} y {B} en este último mercado.", []),
    ],
)
def test_what_the_words_stand_for(language: str, text: str, names: list[str]) -> None:
    trace = candidates(text, language).trace
    found: list[Any] = [item.value for one in trace.sentences for item in one.row.items if item.is_anaphor]
    assert [value.name for value in found] == names


@pytest.mark.parametrize("table", [{"fourth": []}, {"adjectives": {"fourth": ["fourth"]}}])
def test_a_wrong_key_is_named(monkeypatch: pytest.MonkeyPatch, table: dict[str, Any]) -> None:
    monkeypatch.setattr(ordinals, "load_table", lambda *_, **__: table)
    with pytest.raises(DataFileError, match=r"en/ordinals\.yaml, entry 'fourth': unknown"):
        ordinals.OrdinalWords(load_language("en"))

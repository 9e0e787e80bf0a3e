"""What Wikidata answers, and what is no answer or no id."""

import json

import pytest

from mercato.errors import DataFileError
from mercato.register.wikidata import checked_id, person_rows


def entity(**claims: object) -> bytes:
    person = {
        "id": "Q900003",
        "labels": {"en": {"value": "Cleo Zomar"}, "it": {"value": "Cleopatra Zomar"}},
        "aliases": {"it": [{"value": "La Zomar"}], "ja": [{"value": "ゾマール"}]},
        "claims": claims,
    }
    return json.dumps({"entities": {"Q900003": person}}).encode()


def snak(value: object) -> dict[str, object]:
    return {"mainsnak": {"datavalue": {"value": value}}, "rank": "normal"}


def day(written: str, precision: int) -> dict[str, object]:
    return {"time": f"+{written}T00:00:00Z", "precision": precision}


CLEO = entity(
    P569=[snak(day("1999-07-00", 10)), {**snak(day("1980-01-01", 11)), "rank": "deprecated"}],
    P27=[snak({"id": "Q38"})],
    P21=[snak({"id": "Q6581072"})],
    P2446=[snak("12345")],
    P54=[
        {
            **snak({"id": "Q900100"}), "rank": "preferred",
            "qualifiers": {"P580": [{"datavalue": {"value": day("2020-07-01", 11)}}]},
        },
        {
            **snak({"id": "Q2074"}),
            "qualifiers": {
                "P580": [{"datavalue": {"value": day("2018-00-00", 9)}}],
                "P582": [{"datavalue": {"value": day("2020-00-00", 9)}}],
            },
        },
        {"mainsnak": {"snaktype": "somevalue"}, "rank": "normal"},
    ],
)  # fmt: skip


@pytest.mark.parametrize("data", [b"", b"[]", b"{}", b'{"entities": {"Q1": {"id": "Q1"}}}', b'{"entities": 3}'])
def test_an_answer_that_is_no_person(data: bytes) -> None:
    with pytest.raises(DataFileError, match="Wikidata"):
        list(person_rows([data]))


def test_ids_of_wikidata() -> None:
    assert checked_id(" q11571 ") == "Q11571"
    for wrong in ("", "Q", "Q0", "P31", "Q1/../x", "Q" + "9" * 20):
        with pytest.raises(DataFileError):
            checked_id(wrong)

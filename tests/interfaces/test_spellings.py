"""An outlet that the register lacks is one in all its spellings, and none of its look-alikes."""

import json

import pytest

from tests.rumours.made import move

ADA = "Ada Novello"


def test_one_origin_one_record_and_one_publisher(at_home):
    for day, outlet in ((3, "goonerpost.com"), (1, "Gooner Post"), (2, "The Gooner Post")):
        at_home.say(f"2025-07-0{day}", outlet, move(ADA, "Arsenal"))
    at_home.say("2025-07-04", "Marca", move(ADA, "Arsenal", cites=["GoonerPost"]))
    assert len(at_home.rows("rumours")) == 1
    assert not at_home.rows("rumours", "--min-origins", "2")
    assert {row["name"]: row["unknown"] for row in at_home.rows("records")} == {"Gooner Post": 1, "Marca": 1}
    assert at_home.rows("source", "goonerpost.com")[0]["name"] == "Gooner Post"
    page = at_home.page("/sources")
    assert ("2 publishers" in page, page.count("0 of 0")) == (True, 2)
    assert "0 of 0" in at_home.page("/source/The Gooner Post")
    assert json.loads(at_home.page("/api/v1/sources/The Gooner Post"))["data"]["documents"] == 3


@pytest.mark.parametrize("cited", [False, True])
@pytest.mark.parametrize(
    "outlets",
    [
        ("zzyzx.es", "zzyzx.de"),
        ("Gooner Post", "goonerpost.com", "goonerpost.co.uk"),
        ("ann.blogspot.com", "bob.blogspot.com"),
        ("Gooner Post", "goonerpost.blogspot.com"),
        ("Gooner Post", "Gooner Post (Mexico)"),
        ("Il Zzyzx", "El Zzyzx"),
        ("Gooner Post", "x.com/goonerpost"),
    ],
    ids=" ".join,
)
def test_look_alikes_stay_two(at_home, outlets, cited):
    for day, outlet in enumerate(outlets, 1):
        at_home.say(f"2025-07-0{day}", "Marca" if cited else outlet, move(ADA, "Arsenal", cites=[outlet] * cited))
    assert at_home.rows("rumours", "--min-origins", "2")
    assert len(at_home.rows("records")) == 2 + cited

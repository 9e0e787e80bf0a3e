"""Talk that the word on another had ended is news when it is told again, though in the same words."""

import pytest

from mercato.interfaces.api.live import Listener
from mercato.model import Post, Stage
from mercato.rumours.filters import RumourFilter
from tests.interfaces.test_called_off_told import EXIT, tell
from tests.interfaces.test_signings_told import POST, RENEWED, WANTED, titles
from tests.rumours.made import at
from tests.rumours.test_paths import ADA

CANDIDATE, APPOINTED = POST
DENIED = ("07", "AS", CANDIDATE[2] | {"stage": Stage.DENIED})
SINCE = "2024-07-12"


def again(first, day="25"):
    return (day, *first[1:])


def news_since(home, *more):
    rows = home.rows("changes", "--since", SINCE, *more)
    return [(row["report"]["published"]["at"][8:10], row["report"]["new"]) for row in rows if row["person"] == ADA]


@pytest.mark.parametrize("ended", [POST, [WANTED, ("10", "Bild", RENEWED)], EXIT], ids=["taken", "renewed", "stays"])
def test_every_face_tells_it_once(at_home, ended):
    tell(at_home, ended)
    assert news_since(at_home) == []
    tell(at_home, [again(ended[0]), again(ended[0], "28")])
    for more in [(), ("--as-of", "2024-07-30"), ("--limit", "1")]:
        assert news_since(at_home, *more) == [("25", ["reopened"])]
    (title,) = titles(at_home, "--person", ADA, since=SINCE)
    assert "reopened" in title
    assert all(title in at_home.page(feed) for feed in ("/feed", f"/feed/person/{ADA}"))
    with at_home.desk() as desk:
        assert len(Listener(desk, RumourFilter(), at(SINCE)).news()) == 1


@pytest.mark.parametrize(
    "news",
    [
        [CANDIDATE, again(CANDIDATE)],
        [CANDIDATE, ("10", "Bild", APPOINTED[2] | {"post": Post.CARETAKER}), again(CANDIDATE)],
        [("02", *APPOINTED[1:]), CANDIDATE, again(CANDIDATE)],
        [*POST, ("13", "AS", CANDIDATE[2], APPOINTED[2])],
        [CANDIDATE, again(CANDIDATE, "15"), again(APPOINTED, "20")],
        [CANDIDATE, DENIED, APPOINTED, again(DENIED)],
        [("02", "Bild", RENEWED), WANTED, again(WANTED)],
    ],
    ids=[
        "never ended", "a caretaker", "began after it", "recalled beside it", "told before it", "denied",
        "began after a renewal",
    ],
)  # fmt: skip
def test_a_repetition_is_still_no_news(at_home, news):
    tell(at_home, news)
    assert all(not new for _, new in news_since(at_home))
    assert ADA not in [row["person_name"] for row in at_home.rows("rumours", "--changed-since", SINCE)]


def test_the_same_text_under_another_address_is_no_alert(at_home):
    for day, outlet, claim in (*POST, again(CANDIDATE)):
        at_home.say(f"2024-07-{day}", outlet, claim, text=f"The word of {outlet}")
    assert news_since(at_home) == [("25", ["reopened"])]
    assert titles(at_home, "--person", ADA, since=SINCE) == []

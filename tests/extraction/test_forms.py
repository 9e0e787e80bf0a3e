"""A text says the same in each form that feeds and posts give it."""

from __future__ import annotations

import html
import re
import string
from collections.abc import Callable

import pytest

from tests.extraction.reading import steps

TEXT = (
    "Chelsea have had a £30m bid for Brentford winger Tobias Hollbeck rejected, according to Sky Sports. "
    "Hollbeck is under contract until June 2027. "
    "Real Madrid aren't interested in Declan Rice. "
    "Man City have signed Jonas Köhlert from D.C. United."
)
_NAME = re.compile("Chelsea|Tobias Hollbeck|Sky Sports|Declan Rice|Man City")
_BOLD = {ord(letter): 0x1D400 + at for at, letter in enumerate(string.ascii_uppercase + string.ascii_lowercase)}

FORMS: dict[str, Callable[[str], str]] = {
    "capitals": str.upper,
    "title case": lambda text: " ".join(word[0].upper() + word[1:] for word in text.split()),
    "bold letters": lambda text: text.translate(_BOLD),
    "garbled": lambda text: text.replace("'", "’").encode().decode("cp1252"),
    "entities": lambda text: html.escape(text).replace("£", "&pound;"),
    "markdown": lambda text: _NAME.sub(r"**[\g<0>](https://example.com/tag)**", text),
    "two spaces": lambda text: re.sub(r"(?<=\w) ", "  ", text),
    "paragraphs run together": lambda text: re.sub(r"(?<=\w\w\.) ", "", text),
    "pictogram behind the stop": lambda text: re.sub(r"(?<=\w\w\.) ", "🔥 ", text),
    "hashtags": lambda text: text.replace("Chelsea", "#cfc").replace("Real Madrid", "#realmadrid"),
    "a person's hashtag": lambda text: text.replace("Declan Rice", "#DeclanRice"),
    "an accent for the apostrophe": lambda text: text.replace("'", "´"),
}


def said(text: str) -> list[tuple[object, ...]]:
    return [
        (c.kind, c.person.name, c.to, c.from_, c.stage, c.fee, c.until, [link.name for link in c.attribution.chain])
        for c in steps(text)
    ]


def test_the_plain_text_is_read() -> None:
    assert [claim[1] for claim in said(TEXT)] == ["Tobias Hollbeck", "Tobias Hollbeck", "Declan Rice", "Jonas Köhlert"]


@pytest.mark.parametrize("form", FORMS)
def test_the_form_changes_nothing(form: str) -> None:
    assert said(FORMS[form](TEXT)) == said(TEXT)


@pytest.mark.parametrize(
    "written",
    [
        "Norwich City and Man. City want Declan Rice.",
        "Norwich City and Man City want Declan Rice. pic.twitter.com/aB3xYz9Qk",
        "Norwich City and Man City want Declan Rice https://example.com/Everton/Harry-Kane",
    ],
)
def test_a_post_is_read_without_its_addresses_and_stops(written: str) -> None:
    assert said(written) == said("Norwich City and Man City want Declan Rice.")


def test_a_site_with_a_capital_ends_no_sentence() -> None:
    assert said("Chelsea want Declan Rice. (Football.London)")[0][-1] == ["football.london"]

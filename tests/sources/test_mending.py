"""What the way here did to a text is undone, and nothing else is touched."""

import pytest

from mercato.model import Document
from mercato.sources.html import document_from_html
from mercato.sources.mending import mended
from tests.sources.test_jsonl import lines, read

DAMAGED = [
    ("MÃ¼llerâ€™s fee: Â£5m ðŸš¨", "Müller’s fee: £5m 🚨"),
    ("VlahoviÄ\x87 Ã\xa0 Paris, Leão", "Vlahović à Paris, Leão"),
    ("Brighton &amp; Hove&#39;s &amp;pound;5m", "Brighton & Hove's £5m"),
    ("## Done\n**Perin** to _Milan_ ![logo](/a.png)", "Done\nPerin to Milan "),
    ("[**Perin**](https://example.com/Perin_(keeper)) goes", "Perin goes"),
    ("Aston  Villa", "Aston Villa"),
    ("\x1b[1;38;5;196mMilan\x1b(B\x1b[m bid £5m for \x1b[01;31m\x1b[KPerin\x1b[m\x1b[K", "Milan bid £5m for Perin"),
    ("\x1b]0;news\x07\x1b]8;;https://example.com/a\x1b\\Perin\x1b]8;;\x1b\\ goes", "Perin goes"),
    (r"\u001b[31mPerin\u001b[0m goes", "Perin goes"),
    ("\x1b]Perin goes\nto \x1bMilan\x07", "]Perin goes\nto Milan"),
]
WHOLE = [
    "“AMANHÃ” e AMANHÃ\u202fnão, « fermé\xa0», „Spaß“",
    "R&D; Q&A at https://example.com/_a_?b=1&copy=2",
    "@_perin_ and @a_b_c: 3 * 4 * 5, f*** it, a 5* deal",
    "[Romano] (via Sky) #1 target.  Two spaces.",
]


@pytest.mark.parametrize(("text", "expected"), DAMAGED)
def test_damage_is_undone(text: str, expected: str) -> None:
    assert mended(text) == expected


@pytest.mark.parametrize("text", WHOLE)
def test_what_only_looks_damaged_stays(text: str) -> None:
    assert mended(text) == text.replace("\xa0", " ").replace("\u202f", " ")


def test_a_page_that_was_saved_garbled() -> None:
    page = "<html><body><article><p>Leeds have offered Â£5m for Jan MÃ¼ller.</p></article></body></html>"
    assert "£5m for Jan Müller" in document_from_html(page.encode(), key="page").text


@pytest.mark.parametrize("body", ["{}", "<html><body><article><p>{}</p></article></body></html>"])
def test_colour_codes_leave_a_rows_title_and_its_page(body: str) -> None:
    text = body.format("Leeds have offered £5m for \x1b[31mJan Müller\x1b[0m.")
    (document,) = read(lines({"id": 1, "title": "\x1b[1mLeeds bid\x1b[0m", "text": text}))
    assert isinstance(document, Document)
    assert document.text == "Leeds bid\n\nLeeds have offered £5m for Jan Müller."

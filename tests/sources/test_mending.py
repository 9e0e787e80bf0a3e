"""What the way here did to a text is undone, and nothing else is touched."""

import pytest

from mercato.sources.html import document_from_html
from mercato.sources.mending import mended

DAMAGED = [
    ("MÃ¼llerâ€™s fee: Â£5m ðŸš¨", "Müller’s fee: £5m 🚨"),
    ("VlahoviÄ\x87 Ã\xa0 Paris, Leão", "Vlahović à Paris, Leão"),
    ("Brighton &amp; Hove&#39;s &amp;pound;5m", "Brighton & Hove's £5m"),
    ("## Done\n**Perin** to _Milan_ ![logo](/a.png)", "Done\nPerin to Milan "),
    ("[**Perin**](https://example.com/Perin_(keeper)) goes", "Perin goes"),
    ("Aston  Villa", "Aston Villa"),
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

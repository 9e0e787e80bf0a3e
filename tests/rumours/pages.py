"""A page whose every line "CLUB want PERSON." is a claim."""

import re
from typing import Any

from mercato.ledger import Ledger
from mercato.model import Claim, Evidence, EvidenceRole
from mercato.sources import document_from_text
from tests.rumours.made import READER, at, move

WANTED = "Arsenal want Ollie Watkins."


def sees(ledger: Ledger, seen: str, *lines: str, page: str = "as.com/a", **head: Any) -> None:
    """Append its text as seen at a moment of 2025."""
    head = {"outlet": page.partition("/")[0], "date": "2025-07-01T06:00Z", "address": f"https://{page}"} | head
    text = document_from_text("\n\n".join(lines), key=page, **head)
    claims = []
    for found in re.finditer(r"(?m)^([\w ]+) want ([\w ]+)\.$", text.text):
        words = (Evidence(EvidenceRole.STAGE, text.span(*found.span())),)
        said = move(found[2], found[1], "Aston Villa")
        claims.append(Claim(f"{found.start()}{text.id}", text.id, reader=READER, evidence=words, **said))
    ledger.append(text, claims, at(f"2025-{seen}"), READER)

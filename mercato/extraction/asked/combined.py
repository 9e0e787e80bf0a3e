"""Rules first, the model where the rules are unsure."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Protocol

from mercato.extraction.asked.reader import ModelReader, claim_key
from mercato.extraction.drafts.draft import claim_id
from mercato.model import Claim, Document, ReaderVersion

UNSURE = 0.6
"""A claim of the rules less sure than this sends its text to the model."""


class Rules(Protocol):
    """A reader that states how sure it is."""

    @property
    def version(self) -> ReaderVersion:
        """Which one it is."""

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document."""


@dataclass(slots=True)
class CombinedReader:
    """The rules' claims; where one of a text is less sure than `below`, the model reads that text as well.

    Then a sure claim of the rules stays, an unsure one stays only where the model has the same person and club, with
    the model's account of it, and what the model alone has is added. All bear the name of this reader: a ledger
    keeps one reading for each name, and shows the last.
    """

    rules: Rules
    model: ModelReader
    below: float = UNSURE

    @property
    def version(self) -> ReaderVersion:
        """Both readers, as one."""
        one, two = self.rules.version, self.model.version
        return ReaderVersion(f"{one.name} + {two.name}", f"{one.version}+{two.version}")

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document. Raises DocumentSkipped where the model was needed and gave no answer."""
        first = self.rules.read(document)
        claims = [claim for claim in first if self._is_sure(claim)]
        if len(claims) < len(first):
            sure = set(map(claim_key, claims))
            claims += [claim for claim in self.model.read(document) if claim_key(claim) not in sure]
        version = self.version
        return [
            replace(claim, id=claim_id(document, claim.kind, claim.person, None, version, claim.id), reader=version)
            for claim in claims
        ]

    def _is_sure(self, claim: Claim) -> bool:
        return claim.confidence is None or claim.confidence >= self.below

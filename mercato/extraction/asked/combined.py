"""Rules first, the model where the rules are unsure."""

from dataclasses import dataclass, field
from threading import Lock
from typing import Protocol

from mercato.extraction.asked.reader import ModelReader, read_by
from mercato.model import Claim, Document, ReaderVersion

HARDLY, SURELY = 0.2, 0.8
"""Between these confidences a claim is in doubt. Chosen on the texts that training keeps aside."""


class Rules(Protocol):
    """A reader that states how sure it is."""

    @property
    def version(self) -> ReaderVersion:
        """Which one it is."""

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document."""


@dataclass(slots=True)
class CombinedReader:
    """The claims of the rules, or of the model for a text in which the rules have any in doubt.

    The model's reading then holds whole: in such a text the rules are often wrong where they are sure, too. They must
    be asked for claims of any confidence. Several threads may read at once.

    No claim under the `threshold` is told. One that lies outside the range of doubt widens it: a claim that is likely,
    and yet not sure enough to be told, is asked about and not just lost.
    """

    waits = True

    rules: Rules
    model: ModelReader
    threshold: float = HARDLY
    _turn: Lock = field(default_factory=Lock, init=False)

    @property
    def version(self) -> ReaderVersion:
        """Both readers, as one."""
        one, two = self.rules.version, self.model.version
        return ReaderVersion(f"{one.name} + {two.name}", f"{one.version}+{two.version}")

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document. Raises DocumentSkipped where the model was needed and gave no answer."""
        hardly, surely = min(HARDLY, self.threshold), max(SURELY, self.threshold)
        with self._turn:
            possible = [c for c in self.rules.read(document) if c.confidence is None or c.confidence >= hardly]
        is_in_doubt = any(claim.confidence is not None and claim.confidence < surely for claim in possible)
        return read_by(self.version, self.model.read(document) if is_in_doubt else possible, document)

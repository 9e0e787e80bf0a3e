"""Which networks read, and on which documents."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from functools import lru_cache
from importlib.resources import files
from pathlib import Path
from typing import NamedTuple

from mercato import settings
from mercato.errors import DataFileError
from mercato.extraction.learned.candidates import Candidates
from mercato.extraction.learned.decisions import Decisions, Record
from mercato.extraction.learned.network import Ensemble, load_ensemble
from mercato.extraction.learned.trace import Trace
from mercato.model import Claim, ClaimKind, Document

SHIPPED = Path(str(files("mercato"))) / "extraction" / "learned"
RECORD = "record.json"
RULES_ALONE = "none"
LONGEST = 40_000
"""Characters of the longest text that the network reads; the rules decide alone about a longer one."""


class Proposal(NamedTuple):
    """A document as the rules have read it, and what they claim."""

    document: Document
    trace: Trace
    claims: Sequence[Claim]


class Judge:
    """Decides about the claims of documents."""

    def __init__(self, ensemble: Ensemble, record: Record | None = None) -> None:
        self.ensemble = ensemble
        self.record = record or Record()

    def judged(self, proposals: Sequence[Proposal], least: float = 0.0) -> Iterator[list[Claim]]:
        """The claims of each document in the order of the text, each with the chance that it is what the text says.

        Those with less than the `least` chance may be left out.
        """
        found = [Candidates(proposal.trace, proposal.claims) for proposal in proposals]
        inputs = [candidates.inputs() for candidates in found if candidates.all]
        scored = zip(inputs, self.ensemble.scores_of_each(inputs), strict=True)
        for (document, _, claims), candidates in zip(proposals, found, strict=True):
            if not candidates.all:
                yield list(claims)
                continue
            decided = Decisions(document, candidates, *next(scored), self.record).claims(least)
            ordered = sorted(decided, key=lambda claim: claim.evidence[0].span.start)
            yield [*ordered, *(claim for claim in claims if claim.kind is ClaimKind.SPELL)]


def load_judge(folder: Path) -> Judge:
    """The judge of a folder's fitted networks. Raises DataFileError where a file can't be read as such."""
    ensemble, record = load_ensemble(folder), folder / RECORD
    try:
        data = json.loads(record.read_text(encoding="utf-8"))
        return Judge(ensemble, Record(float(data["slope"]), float(data["offset"]), float(data["threshold"])))
    except (OSError, ValueError, KeyError, TypeError) as fault:
        raise DataFileError(
            f"{record}: not the record of a network ({fault}). Write one with `mercato train-network --write`."
        ) from fault


def chosen_judge() -> Judge | None:
    """The judge in force: that of the setting's folder, else the shipped one; None where the rules decide alone.

    Raises DataFileError where the folder holds none.
    """
    written = settings.NETWORK.value
    if written == RULES_ALONE:
        return None
    return _judge_of(Path(written).expanduser() if written else SHIPPED)


_judge_of = lru_cache(maxsize=2)(load_judge)

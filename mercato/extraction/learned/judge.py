"""Which networks read, and on which documents."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from importlib.resources import files
from pathlib import Path
from typing import NamedTuple

from mercato import settings
from mercato.errors import DataFileError
from mercato.extraction.learned.briefs import BRIEFS_FILE, COLUMNS, corrected
from mercato.extraction.learned.clubs import CLUBS_FILE
from mercato.extraction.learned.decisions import Decisions, Record
from mercato.extraction.learned.fields.expiries import without_new_contracts
from mercato.extraction.learned.further.answers import with_terms
from mercato.extraction.learned.further.figures import Figures
from mercato.extraction.learned.further.model import TERMS_FILE, TermModel
from mercato.extraction.learned.further.questions import Question, Questions
from mercato.extraction.learned.hanging import CONDITIONS_FILE, Option
from mercato.extraction.learned.inputs.candidates import Candidates
from mercato.extraction.learned.inputs.layout import Inputs
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.layers import Scores
from mercato.extraction.learned.linear import LinearModel, load_linear_model
from mercato.extraction.learned.network import Ensemble, load_ensemble
from mercato.model import Claim, ClaimKind, Document

SHIPPED = Path(str(files("mercato"))) / "extraction" / "learned"
RECORD = "record.json"
CIRCUMSTANCES_FILE = "circumstances.npz"
RULES_ALONE = "none"
LONGEST = 40_000
"""Characters of the longest text that the network reads; the rules decide alone about a longer one."""


class Proposal(NamedTuple):
    """A document as the rules have read it, and what they claim."""

    document: Document
    trace: Trace
    claims: Sequence[Claim]


@dataclass(frozen=True, eq=False)
class Judge:
    """Decides about the claims of documents.

    Without a model of `terms` a claim keeps the wage and the like that the rules have given it. Without one of
    `conditions` the networks alone say what it hangs on, and without one of `briefs` their scores stand as they are.
    Two are asked by the reader: that of `clubs` once the rules have found the names, and that of `circumstances` once
    they have dated the claims.
    """

    ensemble: Ensemble
    record: Record = field(default_factory=Record)
    terms: TermModel | None = None
    conditions: LinearModel | None = None
    briefs: LinearModel | None = None
    circumstances: LinearModel | None = None
    clubs: LinearModel | None = None

    def judged(self, proposals: Sequence[Proposal], least: float = 0.0) -> Iterator[list[Claim]]:
        """The claims of each document in the order of the text, each with the chance that it is what the text says.

        Those with less than the `least` chance may be left out.
        """
        found = [Candidates(proposal.trace, proposal.claims) for proposal in proposals]
        inputs = [candidates.inputs() for candidates in found if candidates.all]
        scored = zip(inputs, self.ensemble.scores_of_each(inputs), strict=True)
        for (document, trace, claims), candidates in zip(proposals, found, strict=True):
            if not candidates.all:
                yield list(claims)
                continue
            told, others, questions = self._decided(document, candidates, *next(scored), least)
            decided = with_terms(told, self.terms.answers(questions), document, trace) if self.terms else told
            ordered = sorted(without_new_contracts(decided) + others, key=lambda claim: claim.evidence[0].span.start)
            yield [*ordered, *(claim for claim in claims if claim.kind is ClaimKind.SPELL)]

    def asked(self, proposal: Proposal) -> tuple[list[Claim], list[Question]]:
        """The claims that are told by default, and the questions on their terms: what that model is trained on."""
        if (scored := self._scored(proposal)) is None:
            return [], []
        told, _, questions = self._decided(proposal.document, *scored, 1.0)
        return told, list(questions)

    def weighed(self, proposal: Proposal) -> list[tuple[Claim, list[Option]]]:
        """The likely claims, each with the clauses that it may hang on: what the model of conditions is trained on."""
        if (scored := self._scored(proposal)) is None:
            return []
        drafted, hanging = Decisions(proposal.document, *scored, self.record, {}).drafts(1.0)
        return [(one.claim, hanging.options(one)) for one in drafted]

    def _scored(self, proposal: Proposal) -> tuple[Candidates, Inputs, Scores] | None:
        """What the networks make of one document; None where nothing may be claimed."""
        candidates = Candidates(proposal.trace, proposal.claims)
        if not candidates.all:
            return None
        given = candidates.inputs()
        return candidates, given, self.ensemble.scores(given)

    def _decided(
        self, document: Document, candidates: Candidates, given: Inputs, scores: Scores, least: float
    ) -> tuple[list[Claim], list[Claim], Questions]:
        """The claims that are told by default, the others, and the questions on the terms of the first."""
        scores = corrected(self.briefs, candidates, scores) if self.briefs else scores
        figures = Figures(candidates.trace, candidates.wordings)
        doubts = self.terms.doubts(figures) if self.terms else {}
        decisions = Decisions(document, candidates, given, scores, self.record, doubts)
        told, others = decisions.claims(least, self.conditions)
        return [one.claim for one in told], others, Questions(figures, candidates, scores, told)


def load_judge(folder: Path) -> Judge:
    """The judge of a folder's fitted networks, with its linear models or else the shipped ones.

    A model of briefs fits only the networks that it lies beside. Raises DataFileError where a file can't be read.
    """
    ensemble, record = load_ensemble(folder), folder / RECORD
    terms, conditions, circumstances, clubs = (
        load_linear_model((folder if (folder / name).exists() else SHIPPED) / name)
        for name in (TERMS_FILE, CONDITIONS_FILE, CIRCUMSTANCES_FILE, CLUBS_FILE)
    )
    try:
        data = json.loads(record.read_text(encoding="utf-8"))
        fitted = Record(float(data["slope"]), float(data["offset"]), float(data["threshold"]))
    except (OSError, ValueError, KeyError, TypeError) as fault:
        raise DataFileError(
            f"{record}: not the record of a network ({fault}). Write one with `mercato train-network --write`."
        ) from fault
    briefs = load_linear_model(folder / BRIEFS_FILE, (COLUMNS,)) if (folder / BRIEFS_FILE).exists() else None
    return Judge(ensemble, fitted, TermModel(terms), conditions, briefs, circumstances, clubs)


def chosen_judge() -> Judge | None:
    """The judge in force: that of the setting's folder, else the shipped one; None where the rules decide alone.

    Raises DataFileError where the folder holds none.
    """
    written = settings.NETWORK.value
    if written == RULES_ALONE:
        return None
    return _judge_of(Path(written).expanduser() if written else SHIPPED)


_judge_of = lru_cache(maxsize=2)(load_judge)

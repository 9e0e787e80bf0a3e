"""What training asks of the network: its answers, and its workings.

Asked for the answers alone, the network takes long to find the sentence that holds a stage. So the layers on the way
are asked too (deep supervision: Lee and others, 2015), each for what *one of* its rows must show (multiple-instance
learning: Riedel, Yao and McCallum, 2010), and for the very words where an annotation quotes them (rationales: Zaidan,
Eisner and Piatko, 2007).
"""

from collections.abc import Mapping

import torch
from torch.nn import functional

from mercato.evaluation.network.examples import NOT_ASKED
from mercato.extraction.learned.inputs.candidates import KINDS
from mercato.extraction.learned.inputs.layout import CLUB, CONDITION, SENTENCE, SOURCE, STEP
from mercato.extraction.learned.layers import SELDOM, STAGES, Array, Scores, Steps, Workings, scores
from mercato.model import ClaimKind

Batch = Mapping[str, Array]
_RARE = 2.5  # log-odds against a single row at the start: of many, few tell anything


def read(model: Steps, batch: Batch) -> tuple[Scores, Array]:
    """The scores of a batch, and the weighed sum of their log losses."""
    found, workings = scores(model, batch)
    return found, (
        _of_answers(found, batch)
        + _of_sentences(model, found, workings, batch)
        + _of_rationales(model, found, workings, batch)
        + 0.3 * _of_ties(model, found, workings, batch)
        + 0.15 * _of_mentions(model, workings, batch)
    )


def discord(one: Scores, other: Scores, batch: Batch) -> Array:
    """How far two readings lie apart: on each candidate, and on the fields of those that are claimed."""
    claimed, asked = batch["candidate.claimed"] == 1, batch["tie.belongs"] != NOT_ASKED
    return (
        _divergence(one.claimed, other.claimed)
        + 0.5 * _divergence(one.home, other.home)
        + _divergence(one.stages[claimed], other.stages[claimed])
        + 0.7 * _divergence(one.deals[claimed], other.deals[claimed])
        + 0.7 * _divergence(one.belongs[asked], other.belongs[asked])
    )


def _divergence(one: Array, other: Array) -> Array:
    """The Kullback-Leibler divergence both ways, summed over rows of log-odds or of a choice's logits."""
    apart = one.sigmoid() - other.sigmoid() if one.ndim == 1 else one.softmax(1) - other.softmax(1)
    return (apart * (one - other)).sum()


def _of_answers(found: Scores, batch: Batch) -> Array:
    clauses = batch["cue.sort"][batch["tie.cue"]] == CONDITION
    return (
        _binary(found.claimed, batch["candidate.claimed"])
        + 0.5 * _binary(found.home, batch["candidate.home"])
        + 0.4 * _binary(found.coach, batch["candidate.coach"])
        + _choice(found.stages, batch["candidate.stages"])
        + 0.7 * _choice(found.deals, batch["candidate.deals"])
        + 0.7 * _binary(found.belongs[~clauses], batch["tie.belongs"][~clauses])
        + 1.5 * _of_conditions(found.belongs[clauses], batch["tie.belongs"][clauses], batch["tie.candidate"][clauses])
        + 0.4 * _binary(found.besides, batch["tie.besides"])
    )


def _of_conditions(belongs: Array, answers: Array, candidates: Array) -> Array:
    """One of the clauses near a claim must be its condition: annotations tell that it has one, not in which words."""
    found, groups = candidates.unique(return_inverse=True)
    hangs = answers.new_zeros(len(found)).scatter(0, groups, answers)
    return _binary(_one_of(belongs[:, None] + _RARE, groups, len(found))[:, 0], hangs)


def _of_sentences(model: Steps, found: Scores, workings: Workings, batch: Batch) -> Array:
    """What a claim heeds must tell its stage by itself, and be covered by its sources.

    Chances are mixed here and not log-odds, so that only the sentence which fits is pressed to fit better.
    """
    chances = model.attend(workings.stages.softmax(1), found.heeded, batch["tie.candidate"]) + 1e-3
    staged = functional.nll_loss(chances.log(), batch["candidate.stages"], reduction="sum", ignore_index=NOT_ASKED)
    sources = batch["cue.sort"][batch["tie.cue"]] == SOURCE
    return 0.7 * staged + 0.4 * _binary(workings.covered[sources], batch["tie.belongs"][sources])


def _of_rationales(model: Steps, found: Scores, workings: Workings, batch: Batch) -> Array:
    """A claim must heed one of the places that are quoted for it; each of them must tell its stage, word by word."""
    candidate, answers = batch["tie.candidate"], batch["tie.heeded"]
    on_target = model.attend((answers == 1).float()[:, None], found.heeded, candidate)
    heeding = -(on_target[on_target > 0] + 1e-4).log().sum()
    may_tell = torch.isin(batch["cue.sort"][batch["tie.cue"]], torch.tensor([CLUB, SENTENCE, STEP]))
    quoted = may_tell & (answers == 1)
    staged = _choice(workings.stages[quoted], batch["candidate.stages"][candidate[quoted]])
    guesses = model.linear("asked of places", workings.ties, 1)[:, 0] - SELDOM
    placed = _binary(guesses[may_tell], (answers * batch["candidate.claimed"][candidate])[may_tell])
    or_none = functional.pad(found.wording, (0, 1))
    worded = functional.cross_entropy(or_none, batch["token.wording"], reduction="sum", ignore_index=NOT_ASKED)
    return 0.7 * heeding + 0.15 * (staged + placed) + 0.25 * worded


def _of_ties(model: Steps, found: Scores, workings: Workings, batch: Batch) -> Array:
    """One of a claim's ties must tell it, and one must tell whose player he is."""
    claimed = batch["candidate.claimed"]
    rows = torch.cat([found.tells[:, None], model.linear("asked of ties", workings.ties, 2)], 1)
    move, other, home = _one_of(rows, batch["tie.candidate"], len(claimed)).T
    told = torch.where(batch["candidate.kind"] == KINDS.index(ClaimKind.MOVE), move, other)
    return _binary(told, claimed) + _binary(home, batch["candidate.home"])


def _of_mentions(model: Steps, workings: Workings, batch: Batch) -> Array:
    """One mention of a party must tell each kind and stage that is claimed of it, and that a club is a home."""
    answers = torch.zeros(len(batch["party.number"]), len(KINDS) + len(STAGES) + 1)
    claimed, staged = batch["candidate.claimed"] == 1, batch["candidate.stages"] != NOT_ASKED
    for party in (batch["candidate.person.party"], batch["candidate.club.party"]):
        answers[party[claimed], batch["candidate.kind"][claimed]] = 1
        answers[party[staged], len(KINDS) + batch["candidate.stages"][staged]] = 1
    answers[batch["candidate.club.party"][batch["candidate.home"] == 1], -1] = 1
    answers[batch["party.number"] == 0] = NOT_ASKED
    rows = model.linear("asked of mentions", model.take(workings.tokens, batch["mention.token"]), answers.shape[1])
    return _binary(_one_of(rows, batch["mention.party"], len(answers)), answers)


def _one_of(log_odds: Array, groups: Array, count: int) -> Array:
    """For each of `count` groups the log-odds that one of its rows holds: their odds add up."""
    odds = (log_odds - _RARE).clamp(-20, 20).exp()
    return torch.full((count, odds.shape[1]), 1e-9).index_add(0, groups, odds).log()


def _binary(log_odds: Array, answers: Array) -> Array:
    asked = answers != NOT_ASKED
    return functional.binary_cross_entropy_with_logits(log_odds[asked], answers[asked].float(), reduction="sum")


def _choice(logits: Array, answers: Array) -> Array:
    return functional.cross_entropy(logits, answers, reduction="sum", ignore_index=NOT_ASKED, label_smoothing=0.03)

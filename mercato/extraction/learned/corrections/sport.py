"""A plain step beside words of injuries and matches: "Leeds sign X after knee surgery".

The networks hear no news at all, as most texts that they know with such words have none. The verbs that hold against
them are the `steps` of a language's `notices.yaml`.
"""

import math
import re

from mercato.extraction.drafts.draft import Draft
from mercato.extraction.grammar.notices import notice_words
from mercato.extraction.grammar.thesaurus import load_thesaurus
from mercato.extraction.learned.corrections.odds import TOLD, Odds
from mercato.extraction.learned.corrections.signings import is_told_outright
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import PARTIES, NodeKind, parts_clauses
from mercato.extraction.steps.event import Event
from mercato.model import ClaimKind
from mercato.model.sentences import ends_in_full_stop

_AFFIRMING = frozenset({"sure", "near", "complete"})  # governors: "set to", "close to", "announce"
_SPORT = frozenset({"play", "win_lose", "injury", "suspend", "personal", "fans"})  # classes of the thesaurus
_WORD = re.compile(r"\w+")


def settle_step_beside_sport(odds: Odds) -> None:
    """Has the step of a text's first words told, where the rest is of matches, injuries or fans. In place."""
    trace, first = odds.trace, odds.trace.sentences[0]
    for draft in first.drafts if odds.is_item and not first.row.is_question else ():
        step, club = draft.event, draft.club or draft.being.club
        at = odds.find(draft.being, draft.kind, club if draft.kind is ClaimKind.MOVE else None)
        if at is None or not -math.inf < odds.claimed[at] < TOLD or set(odds.steps(draft.being)) - {at}:
            continue
        if step and club and _is_his_own(step, draft) and _is_all_but_sport(step, trace):
            odds.claimed[at] = TOLD


def _is_his_own(step: Event, draft: Draft) -> bool:
    """Whether the words tell the draft, and it is not inferred from them: "refuse to release X", "X joins France"."""
    if step.negated or (draft.kind is not ClaimKind.MOVE and step.frame == "join"):
        return False
    return draft.being in dict(step.people) and _AFFIRMING.issuperset(step.governors)


def _is_all_but_sport(step: Event, trace: Trace) -> bool:
    """Not so where somebody is back or leaves his country, nor where another step is told."""
    row, words, end = trace.sentences[0].row, notice_words(trace.language.code), _end_of_clause(step, trace)
    if not words.steps.search(trace.text, *step.span) or words.returns.search(trace.text, row.start, row.end):
        return False
    if ends_in_full_stop(trace.text[row.start : row.end]) and "," in trace.text[row.start : end + 1]:
        return False  # a whole sentence may go on behind an apposition: "have left X, 25, out of the squad"
    named = (item.value for item in row.items if item.start < end)
    if any(isinstance(club, ClubName) and club.is_national for club in named):
        return False
    others = [one for one in trace.events if one is not step and one.people and one.span[0] != end]  # "ahead of" is one
    return all(one.background for one in others) and _has_sport(trace, end) and is_told_outright(step, trace, end)


def _end_of_clause(step: Event, trace: Trace) -> int:
    """Behind a step and its people: at a mark, an "and", an "after", or the "as" of "as injury cover"."""
    first, words = trace.sentences[0], notice_words(trace.language.code)
    start = max(end for _, end in (step.span, *(span for _, span in step.people)))
    behind = [node for node in first.nodes if node.start >= start]
    ends = [node for node in behind if parts_clauses(node) or node.key in trace.language.words["ahead"]]
    ends += [node for node in behind if node.has("background") or (node.has("amid") and not node.has("prep"))]
    ends += [node for node in behind if node.kind is NodeKind.MARK and trace.text[node.start - 1] == " "]
    if matter := words.matters.search(trace.text, start, first.row.end):
        ends += [node for node in behind if node.end < matter.start() and node.kind not in PARTIES][-1:]
    return min((node.start for node in ends), default=first.row.end)


def _has_sport(trace: Trace, start: int) -> bool:
    thesaurus, words = load_thesaurus(trace.language.code), _WORD.findall(trace.text[start:].lower())
    return thesaurus is not None and any(not _SPORT.isdisjoint(thesaurus.classes(word)) for word in words)

"""A text that opens with a plain signing tells of one, whatever else is refused or given up beside it.

In "Leeds sign X, who has given up the national team" the networks hear an end, and take it for the move's.
"""

from itertools import dropwhile, takewhile

from mercato.extraction.citations.quotations import quotations
from mercato.extraction.grammar.notices import notice_words
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.factuality import Factuality
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.phrases.nodes import PARTIES, Node, NodeKind, parts_clauses
from mercato.extraction.steps.event import Event, is_signing
from mercato.model import ENDS, ClaimKind

_UNDOING = ("collapse", "deny")
_FUNCTION_WORDS = frozenset({"articles", "prep", "be", "have"})


def settle_signing(odds: Odds) -> None:
    """Rules out that the move of the text's first clause is off. In place."""
    trace = odds.trace
    step = next(iter(trace.events), None)
    if step is None or not (is_signing(step) and len(step.people) == len(step.buyers) == 1):
        return
    first = trace.sentences[0]
    end = next((node.start for node in first.nodes if parts_clauses(node)), first.row.end)
    is_in_clause = max(step.span[1], step.people[0][1][1], step.buyers[0].span[1]) <= end
    if not (is_in_clause and is_told_outright(step, trace, end)) or _may_be_undone(trace):
        return
    if (at := odds.find(step.people[0][0], ClaimKind.MOVE, step.buyers[0].name)) is not None:
        odds.ruled_out.setdefault(at, ENDS)


def is_told_outright(step: Event, trace: Trace, end: int) -> bool:
    """Whether up to `end` the text has the step, its parties and its day alone: "take X off the list" signs nobody."""
    first = trace.sentences[0]
    plain = ((node.start, node.end) for node in first.nodes if node.end <= end and _is_plain(node, step))
    lists = any_of(trace.language.words.get("recent", frozenset())), notice_words(trace.language.code).dealings
    words = (found.span() for some in lists for found in some.finditer(trace.text, first.row.start, end))
    known = {at for span in (*plain, *words) for at in range(*span)}
    says_more = any(trace.text[at].isalpha() and at not in known for at in range(first.row.start, end))
    return not says_more and Factuality(trace, first, *step.span).is_news()


def _is_plain(node: Node, step: Event) -> bool:
    is_of_step = node.start < step.span[1] and step.span[0] < node.end
    return is_of_step or node.kind in (*PARTIES, NodeKind.FIGURE) or not _FUNCTION_WORDS.isdisjoint(node.categories)


def _may_be_undone(trace: Trace) -> bool:
    """Whether more follows than a relative clause and quotations: "X arrives, fails his medical and goes home"."""
    first, *others = trace.sentences
    quoted = {at for one in quotations(trace.text, 0, len(trace.text)) for at in range(*one)}
    if first.row.is_question or not all(one.row.start in quoted for one in others):
        return True
    own = [node for node in first.nodes if node.start not in quoted]
    if any(node.has("contrasts") or node.has("conjunctions") for node in own):
        return True
    rest = takewhile(lambda node: not node.has("relatives"), dropwhile(lambda node: not parts_clauses(node), own))
    tells_more = any(node.kind not in (NodeKind.MARK, *PARTIES) for node in rest)
    return tells_more or any(event.frame in _UNDOING and not event.negated for event in trace.events)

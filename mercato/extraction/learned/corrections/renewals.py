"""Renewals that are no news, and the running contract that is told only by way of a renewal.

"He extended until 2028 last spring" is no stay, but tells how long he is bound. So does the German "will den bis 2026
gültigen Vertrag verlängern", as long as nothing is signed. The networks weigh the renewal and no more.
"""

from collections import defaultdict
from collections.abc import Sequence

from mercato.extraction.grammar.frames import STAYING
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.corrections.odds import LIKELY, TOLD, Odds
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, NodeKind, parts_clauses
from mercato.extraction.steps.event import Event
from mercato.model import SETTLED, ClaimKind, Stage

_LED = 30  # characters from "until" to the end of its date: "hasta el 30 de junio de 2028"
_NEAR = 8  # words from a time to the renewal that it dates: "im Winter hatte er seinen Vertrag bis 2028 verlängert"


def settle_renewals(odds: Odds, wordings: Sequence[Wording]) -> None:
    """In place. An old renewal is put behind only where the news is that he may leave: else it is the news itself."""
    trace = odds.trace
    earlier = [one for one in wordings if one.name == "earlier"]
    for being, his in _renewals(trace).items():
        if all(step.history or any(_dates(time, step, trace) for time in earlier) for step in his):
            leaving = (*odds.likely(being, ClaimKind.MOVE), *odds.likely(being, ClaimKind.EXIT))
            if leaving and all(odds.stage(at) is not Stage.DONE for at in leaving) and _is_aside(being, his[0], trace):
                _put_behind(odds, being, his[-1])
        elif (steps := odds.steps(being)) and not any(odds.stage(at) is Stage.DONE for at in steps):
            told = {step.sentence for step in his}
            running = (one for one in wordings if one.name == "running_ends" and one.sentence in told)
            _bind(odds, being, [end for one in running for end in _to_come(trace, one.start, one.end)])


def _renewals(trace: Trace) -> dict[Being, list[Event]]:
    """The steps of renewing by whom they are about; none that is about several."""
    found = defaultdict(list)
    for sentence in trace.sentences:
        for step in (step for step in sentence.events if step.frame == "renew"):
            people = set(dict(step.people)) or {draft.being for draft in sentence.drafts if draft.event is step}
            if len(people) == 1:
                found[people.pop()].append(step)
    return found


def _dates(time: Wording, step: Event, trace: Trace) -> bool:
    """Whether the time is that of a settled renewal: in its clause, or opening the sentence before a comma."""
    if time.sentence != step.sentence or step.stage not in SETTLED or not _looks_back(step, trace):
        return False
    sentence, language = trace.sentences[step.sentence], trace.language
    start, end = min(time.end, step.span[1]), max(time.start, step.span[0])
    start += time.start == sentence.row.start and trace.text[start] == ","
    between = (n for n in sentence.nodes if start <= n.start < end and n.key not in language.words["until_words"])
    if any(node.kind is NodeKind.EVENT or parts_clauses(node) or node.has("background") for node in between):
        return False
    word_before = trace.text[sentence.row.start : time.start].lower().split()[-1:]
    is_attribute = not language.articles.isdisjoint(word_before)  # "der im Winter verletzte X"
    return not is_attribute and len(trace.text[start:end].split()) <= _NEAR


def _looks_back(step: Event, trace: Trace) -> bool:
    """Whether its tense takes a time gone by: not the present, nor a perfect where there is a simple past for that."""
    before = [node for node in trace.sentences[step.sentence].nodes if node.end <= step.span[0]]
    if any(node.key in trace.language.words.get("present_perfect", ()) for node in before):
        return False
    return step.entry.form in ("past", "pp") or any(node.has("have") for node in before)


def _is_aside(being: Being, renewal: Event, trace: Trace) -> bool:
    """Whether the news of him is talk of a move: no settled step, nor that he is kept, nor first of all the renewal."""
    others = (step for step in trace.events if step.frame != "renew" and not (step.history or step.aside))
    his = [step for step in others if being in dict(step.people)]
    if any(step.stage in SETTLED or (step.frame in STAYING and step.stage is not Stage.INTEREST) for step in his):
        return False
    return not his or (his[0].frame not in STAYING and his[0].sentence <= renewal.sentence)


def _has_left(being: Being, renewal: Event, trace: Trace) -> bool:
    """Whether the renewed contract is over: "extended until 2027 last year, but was dismissed in April"."""
    ends = (step for step in trace.events if step.frame in ("leave", "sell") and not step.negated)
    his = (step for step in ends if not step.people or being in dict(step.people))
    return any(step.stage is Stage.DONE or (step.frame == "sell" and step.sentence == renewal.sentence) for step in his)


def _put_behind(odds: Odds, being: Being, renewal: Event) -> None:
    """A settled stay is none; the end in the renewal's clause is his contract's."""
    trace = odds.trace
    if not renewal.history:  # of those that the rules have dated the vetoes take care
        odds.drop(at for at in odds.likely(being, ClaimKind.STAY) if odds.stage(at) in SETTLED)
    row, until = trace.sentences[renewal.sentence].row, any_of(trace.language.words["until_words"])

    def is_its_end(date: Mention) -> bool:
        gap = trace.text[min(date.end, renewal.span[1]) : max(date.start, renewal.span[0])]
        return CLAUSE_MARKS.isdisjoint(gap) and bool(until.search(trace.text, max(date.end - _LED, 0), date.end))

    if not _has_left(being, renewal, trace):
        _bind(odds, being, [*filter(is_its_end, _to_come(trace, row.start, row.end))])


def _bind(odds: Odds, being: Being, ends: Sequence[Mention]) -> None:
    """Tells his contract, where none is told and there is one end."""
    at = odds.find(being, ClaimKind.CONTRACT)
    if at is not None and len(ends) == 1 and odds.claimed[at] < LIKELY:
        odds.claimed[at], odds.ends_at[at] = TOLD, ends[0]


def _to_come(trace: Trace, start: int, end: int) -> list[Mention]:
    """The dates among some characters that are of this year or later."""
    day, mentions = trace.resolver.day, trace.among(start, end)
    return [one for one in mentions if day and isinstance(one.value, str) and one.value >= str(day.year)]

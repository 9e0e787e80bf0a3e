"""A club's people, agents and relatives are voices, and no sources, though they stand behind "according to" as well.

Each would be an outlet in the ledger, with a record of his own, and the origin of a paper's scoop.
"""

from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import Aside, NodeKind, aside_around

_BEFORE = 30  # characters: room for a title
_COMMA, _CLOSING = ", ", (",", ".", ":")
_INTO_ASIDE = 2  # words before its noun: "the club's president"


def holds_a_post(source: Mention, trace: Trace) -> bool:
    """Whether a stranger has the title of a post before his name, in it as German has it, or between commas behind."""
    people = [one for one in trace.among(source.start, source.end) if isinstance(one.value, Being)]
    if not people:
        return False
    text, words = trace.text, trace.language.words
    is_plain_name = people[0].start <= source.start and " " in text[source.start : source.end]
    start, aside = max(source.start - _BEFORE, 0), _apposition(source, trace) if is_plain_name else None
    end = aside.nodes[-1].end if aside else source.end
    if any(noun in text[start:end].lower() for noun in words["reporter_nouns"]):
        return False
    for post in any_of(words["staff_nouns"] | words["player_nouns"]).finditer(text, start, end):
        if post.start() >= source.end:
            return text.count(" ", source.end + len(_COMMA), post.start()) <= _INTO_ASIDE
        is_inside = "capitalised_nouns" in words["switches"] and source.start < post.end() < source.end
        if is_inside or post.end() + 1 == source.start:
            return True
        if text[post.end() : source.start] == _COMMA and text.startswith(_CLOSING, source.end):
            return True  # not "a bid for the winger, Paul Brenner reports"
    return False


def _apposition(name: Mention, trace: Trace) -> Aside | None:
    """What is set off behind a name and tells nothing but who he is. An outlet's director is its journalist."""
    sentence = trace.sentences[name.sentence]
    behind = [node for node in sentence.nodes if node.start >= name.end]
    aside = aside_around(sentence.nodes, behind[1].start) if len(behind) > 1 and behind[0].key == "," else None
    if aside is None or any(node.kind in (NodeKind.EVENT, NodeKind.OUTLET) for node in aside.nodes):
        return None
    rest = behind[len(aside.nodes) + 2 :]
    if not rest:  # "according to Brenner, the chairman is abroad"
        return aside if any(event.span[1] <= name.start for event in sentence.events) else None
    is_anothers = len(rest) > 1 and rest[0].kind is NodeKind.PERSON and rest[1].key == ","
    return None if is_anothers else aside  # "according to Brenner, the chairman, Tom Marsh, ..."

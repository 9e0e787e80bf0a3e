"""Parallel lists: "Harkin and Marsh join Leeds and Everton respectively". The network can't count."""

from collections.abc import Iterator, Sequence
from itertools import groupby

from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.term_tools import gap
from mercato.model import ClaimKind, Money

_APART = 4  # tokens from one of a list to the next: "Leeds, and to Everton"
_BESIDE = 16  # characters; further away the word is said of other things, such as goals


def of_the_others(trace: Trace) -> dict[Being, set[Mention]]:
    """For each person of such a list the clubs or sums that are not his."""
    found: dict[Being, set[Mention]] = {}
    for pairs in _parallels(trace):
        for being, his in pairs:
            found.setdefault(being, set()).update(other for _, other in pairs if other.value != his.value)
    return found


def align_parallels(odds: Odds) -> None:
    """If one of such a list goes to his club, so does each. In place."""
    for pairs in _parallels(odds.trace):
        clubs = {being: one.value for being, one in pairs if isinstance(one.value, ClubName)}
        moves = [at for being, club in clubs.items() if (at := odds.find(being, ClaimKind.MOVE, club)) is not None]
        events = odds.trace.sentences[pairs[0][1].sentence].events
        if not moves or any(event.frame == "leave" for event in events):  # "have left A and B"
            continue
        surest = max(moves, key=odds.claimed.__getitem__)
        if odds.claimed[surest] > max(odds.home[surest], 0):
            for move in (at for at in moves if odds.claimed[at] < 0):
                odds.repeat(surest, move)


def _parallels(trace: Trace) -> Iterator[list[tuple[Being, Mention]]]:
    """The people of each, with their clubs or their sums; nothing where the lists differ in length."""
    respectively = trace.language.figures.sums.respectively
    if not respectively.search(trace.text):
        return
    people: list[Being] = []
    for number, mentions in groupby(trace.mentions, key=lambda mention: mention.sentence):
        named, row = [m for m in mentions if m.is_name], trace.sentences[number].row
        players = (m.value for m in named if isinstance(m.value, Being) and trace.resolver.is_player(m.value))
        people = list(dict.fromkeys(players)) or people  # "The pair are on loan from ..."
        if (word := respectively.search(trace.text, row.start, row.end)) is None:
            continue
        for some in _lists(named):
            if len(some) == len(people) and gap((some[0].start, some[-1].end), word.span()) <= _BESIDE:
                yield list(zip(people, some, strict=True))


def _lists(named: Sequence[Mention]) -> Iterator[list[Mention]]:
    """The runs of clubs, and those of sums."""
    for sort, alike in groupby((m for m in named if m.value is not None), key=lambda mention: type(mention.value)):
        runs: list[list[Mention]] = []
        for mention in alike if sort in (ClubName, Money) else ():
            if not runs or mention.place - runs[-1][-1].place > _APART:
                runs.append([])
            runs[-1].append(mention)
        yield from runs

"""A name that an edit puts right: the story is the one that was told before."""

from difflib import SequenceMatcher

from mercato.model.folding import fold
from mercato.register import Register
from mercato.rumours.entries import Entry
from mercato.rumours.names import is_plain

_ALIKE = 0.8  # of the letters of two names: two wrong ones in ten


def is_meant(old: Entry, new: Entry, register: Register) -> bool:
    """Whether two entries are of one story, but for a slip in the `old`. A name of the register is no slip."""

    def fits(key: str, other: str, name: str, right: str) -> bool:
        if key == other or not is_plain(key, register):
            return key == other
        return SequenceMatcher(None, fold(name), fold(right)).ratio() >= _ALIKE

    was, now = old.claim, new.claim
    if was.kind is not now.kind or not (was.goal and now.goal):
        return False
    is_his = fits(old.node, new.node, was.person.name, now.person.name)
    return is_his and fits(old.club, new.club, was.goal.name, now.goal.name)

"""Clubs that a post only tags, or answers to: "... #MUFC #CFC #LFC", "@LFC ...". They are there to be found by."""

import math
import re

from mercato.extraction.learned.corrections.odds import Odds
from mercato.model import ClaimKind

_TAGS = re.compile(r"(?:#\w{1,40} ?){1,30}$|^(?:@\w{1,40} ){1,30}(?=[A-ZÀ-Þ])", re.MULTILINE)
_GOES_ON = re.compile(r"(?:\b[a-zß-ÿ]+['’]?|[,:/&]) ?\Z")  # the tag is a word of the sentence: "and #Chelsea"
_PARTIES = 2  # of a deal: so many tags may be for the clubs that the words leave out
_POST = 600  # characters


def settle_tags(odds: Odds) -> None:
    """Where the words name a suitor, such a club is neither another nor the seller. In place."""
    text = odds.trace.text
    for run in _TAGS.finditer(text) if len(text) <= _POST else ():
        if _GOES_ON.search(text, 0, run.start()):
            continue
        for being in odds.candidates.people:
            mentions = {at: odds.candidates.mentions[club.key] for at, club in odds.clubs(being).items()}
            inside = {at: [run.start() <= one.start < run.end() for one in some] for at, some in mentions.items()}
            tagged = {at for at in inside if all(inside[at])}
            is_for_reach = run[0][0] == "@" or sum(map(any, inside.values())) > _PARTIES
            if is_for_reach and not tagged.issuperset(odds.likely(being, ClaimKind.MOVE)):
                for at in tagged:
                    odds.claimed[at] = odds.home[at] = -math.inf

"""Whether what a feed lists under an old guid and a new link is the old article: some feeds use guids again."""

import re
from itertools import pairwise

from mercato.model import Document
from mercato.sources.canonical import host_of

_KEPT = 0.75  # of the longer text's pairs of words, where no time of day tells


def is_version_of(document: Document, earlier: Document) -> bool:
    """In doubt it is not: another article in the place of the first would take back all that this has said."""
    new, old = document.published, earlier.published
    if host_of(document.key) != host_of(earlier.key) or (new and old and new.day != old.day):
        return False
    if new and new == old and (new.at.minute % 30 or new.at.second):  # a round time may stand for the day or an edition
        return True
    names = {word.casefold() for word in re.findall(r"\w+", document.text) if word[0].isupper()}
    if names - {word.casefold() for word in re.findall(r"\w+", earlier.text)}:  # the same pattern, on somebody else
        return False
    one, other = (set(pairwise(text.split())) for text in (document.text, earlier.text))
    return len(one & other) >= _KEPT * max(len(one), len(other), 1)

"""A document's lists are read by themselves, and the rest as sentences: the same text with fewer blocks."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.naming import Namer
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.tabular.claims import read_lists
from mercato.extraction.tabular.names import ListNames
from mercato.model import Block, Claim, Document
from mercato.model.folding import fold


class Apart(NamedTuple):
    """A document without its lists, and the claims of those."""

    prose: Document
    listed: Sequence[Claim] = ()

    def with_listed(self, claims: list[Claim]) -> list[Claim]:
        """The `claims` of the sentences, and those of the lists that they lack: a sentence says more than an entry."""
        told = set(map(_pair, claims)) if self.listed else set()
        return claims + [claim for claim in self.listed if _pair(claim) not in told]


def taken_apart(document: Document, namer: Namer, named: Callable[[], Sequence[Sentence]]) -> Apart:
    """`named` gives the document's sentences with their names; it is not asked where nothing looks like a list."""
    names = ListNames(document, namer.parts, namer.clubs, lambda: (item for row in named() for item in row.items))
    claims, lines = read_lists(document, namer.language, names)
    if not lines:
        return Apart(document)
    return Apart(replace(document, blocks=tuple(_cut(document.blocks, sorted(set(lines), reverse=True)))), claims)


def _pair(claim: Claim) -> tuple[str, str, str]:
    club = claim.goal
    return claim.kind, fold(claim.person.name).rpartition(" ")[2], (club.id or club.name) if club else ""


def _cut(blocks: Sequence[Block], ahead: list[Offsets]) -> Iterator[Block]:
    """What the stretches `ahead`, the last first, leave of the blocks."""
    for block in blocks:
        start = block.start
        while ahead and ahead[-1][0] < block.end:
            if start < ahead[-1][0]:
                yield Block(block.kind, start, ahead[-1][0])
            start = max(start, ahead[-1][1])
            if start > block.end:
                break
            ahead.pop()
        if start < block.end:
            yield Block(block.kind, start, block.end)

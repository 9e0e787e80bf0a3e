"""A known club under a part of its name that the register lacks: "the Crew", "Dallas".

Left as it is written, it would be a second club beside the first, with rumours of its own. Such a word may as well be
a surname or a place, so it is looked at only once a claim has it for a club.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from mercato.extraction.grammar.word_lists import club_words
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.regions import regional_words
from mercato.extraction.mentions.sentences import Sentence
from mercato.model import Claim, ClubRef
from mercato.model.folding import fold
from mercato.register import Club, Register

_DESIGNATORS = ("letters", "forms", "fillers", "openings", "endings", "links")


class ShortNames:
    """Gives the clubs of claims their full names."""

    def __init__(self, register: Register) -> None:
        self._designators = {fold(word) for sort in _DESIGNATORS for word in club_words()[sort]}
        self._register = register

    @cached_property
    def _by_core(self) -> dict[str, list[Club]]:
        """The men's clubs by their names without designators. Few texts need it, so no start pays for it."""
        found: dict[str, list[Club]] = defaultdict(list)
        for club in self._register.clubs.values():
            if club.shipped and club.gender == "m" and not club.national:
                first = {fold(club.name).split()[0]} & {self._core(name.text) for name in club.names}  # "FC Sheriff"
                for core in {self._core(club.name), *first}:
                    found[core].append(club)
        return found

    def _core(self, name: str) -> str:
        return " ".join(word for word in fold(name).split() if word not in self._designators)

    def renamed(self, claims: Sequence[Claim], rows: Iterable[Sentence]) -> list[Claim]:
        """Each claim with full names; one that would lead from a club to itself is left alone."""
        unknown = {club for claim in claims for club in (claim.to, claim.from_, claim.club) if club and not club.id}
        if not unknown:
            return list(claims)
        names = (item.value for row in rows for item in row.items if isinstance(item.value, ClubName))
        named = {name.club for name in names if name.club and not name.is_national}
        meant = {short: ClubRef(club.name, club.id) for short in unknown if (club := self._meant(short.name, named))}
        return [_renamed(claim, meant) for claim in claims]

    def lengthened(self, claims: Sequence[Claim], rows: Iterable[Sentence]) -> list[Claim]:
        """The same for claims that are merged already: of two that become one, the later stays."""
        renamed = self.renamed(claims, rows)
        doubled = {_told(new) for old, new in zip(claims, renamed, strict=True) if new is not old}
        last = {_told(claim): claim for claim in renamed}
        return [claim for claim in renamed if _told(claim) not in doubled or last[_told(claim)] is claim]

    def _meant(self, name: str, named: set[Club]) -> Club | None:
        """The one club of the text that has these words, else the only one that adds no more than "FC" or "Union"."""
        words = set(fold(name).split())
        if words <= self._designators:
            return None
        of_region = [club for club in named if name.lower() in regional_words(club)]
        longer = [club for club in named if words < set(fold(club.name).split())]
        found = of_region or longer or self._by_core.get(fold(name), [])
        return found[0] if len(found) == 1 else None


def _renamed(claim: Claim, meant: dict[ClubRef, ClubRef]) -> Claim:
    to, from_, club = (one and meant.get(one, one) for one in (claim.to, claim.from_, claim.club))
    if (to, from_, club) == (claim.to, claim.from_, claim.club) or (to is not None and to == from_):
        return claim
    return replace(claim, to=to, from_=from_, club=club)


def _told(claim: Claim) -> object:
    return claim.kind, claim.person, claim.goal, claim.spell

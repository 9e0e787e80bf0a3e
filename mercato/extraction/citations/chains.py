"""The names cited for a claim as a chain in which each source stands once, a journalist and his outlet as one."""

import re
from dataclasses import replace

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import any_of
from mercato.model import Link, LinkKind
from mercato.model.folding import fold
from mercato.register import Register

_LONGEST_JOINT = 40  # characters between a journalist and his outlet: ", the chief football writer of the"
_WORD = re.compile(r"\w+['’]?")
_APART = re.compile(r"[.;:)\n]")


class Chains:
    """Makes the chains of one text."""

    def __init__(self, language: Language, register: Register, text: str) -> None:
        self.language = language
        self.register = register
        self.text = text
        self._by_surname: dict[str, Link] = {}
        self.relays: set[int] = set()  # where names begin that the text says have only passed something on
        self.said_ranks: dict[int, int] = {}  # by where it begins, the rank of a name right behind "citing" or "via"
        of = (phrase for phrase, role in language.preposition_roles.items() if role == "of")
        self._of = language.possessive | {phrase for phrase in of if " " not in phrase}
        self._small = self._of | language.articles | language.words["outlet_nouns"]

    def meet(self, links: list[Link]) -> None:
        """Notes the journalists among them, whom the text may call by their surname elsewhere."""
        for link in links:
            if link.kind is LinkKind.JOURNALIST and " " in link.name:
                self._by_surname.setdefault(link.name.rpartition(" ")[2], link)

    def _in_full(self, link: Link) -> Link:
        known = self._by_surname.get(link.name) if link.id is None else None
        return replace(known, span=link.span) if known else link

    def of(self, links: list[Link]) -> list[Link]:
        """The chain of these mentions, in their order."""
        self.meet(links)
        links = [self._in_full(link) for link in links]
        if len(links) < 2:
            return links
        journalists = [link for link in links if link.kind is LinkKind.JOURNALIST]
        outlets = [link for link in links if link.kind is LinkKind.OUTLET]
        employers = {one.name: o for one in journalists for o in outlets if self._writes_for(one, o)}
        employers |= {one.name: o for one in journalists for o in outlets if self.stands_with(one, o)}
        staff = {_key(employers[one.name]): one for one in reversed(journalists) if one.name in employers}
        chain: dict[str, Link] = {}
        for link in (staff.get(_key(link), link) for link in links):  # the two stand where the first of them did
            name = f"{link.name} ({employers[link.name].name})" if link.name in employers else link.name
            chain.setdefault(_key(link), replace(link, name=name))
        return list(chain.values())

    def _writes_for(self, one: Link, outlet: Link) -> bool:
        """Whether the register has a journalist at an outlet."""
        journalist = self.register.journalists.get(one.id or "")
        relays = outlet.span is not None and outlet.span.start in self.relays
        return journalist is not None and outlet.id in journalist.outlets and not relays

    def stands_with(self, one: Link, outlet: Link, *, loosely: bool = True) -> bool:
        """ "Plettenberg of Sky", "Sky's chief reporter Solhekol": nothing but a joint or his trade between the two.

        `loosely` a comma or a bracket is joint enough.
        """
        if one.span is None or outlet.span is None:
            return False
        between = self.text[min(one.span.end, outlet.span.end) : max(one.span.start, outlet.span.start)]
        if len(between) > _LONGEST_JOINT or _APART.search(between):
            return False
        words = _WORD.findall(between.lower().replace("’", "'"))
        his_first = one.span.start < outlet.span.start
        if not his_first and not self.language.articles.isdisjoint(words):
            return False  # "on Radio Marte the reporter Venerato" is a guest
        if any_of(self.language.words["reporter_nouns"]).search(between):
            return between.count(",") <= his_first and self.language.words["conjunctions"].isdisjoint(words)
        joints = self._small if his_first else self.language.possessive
        return joints.issuperset(words) and (loosely or not self._of.isdisjoint(words))


def _key(link: Link) -> str:
    return link.id or fold(link.name)

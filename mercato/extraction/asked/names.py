"""Who is meant by a name that a model gives. The rules have read the same text: both readers say the same ids."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TypeVar

from mercato.extraction.asked.placing import Placer
from mercato.extraction.citations.source_names import is_persons_name
from mercato.extraction.learned.trace import Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName, PersonName, club_ref
from mercato.model import ClubRef, Link, LinkKind, PersonRef, Span
from mercato.model.folding import fold
from mercato.register import NameKind, Register

_CLUB_KINDS = (NameKind.CLUB, NameKind.CLUB_NICKNAME, NameKind.GROUND)
_SOURCE_KINDS = {NameKind.OUTLET: LinkKind.OUTLET, NameKind.JOURNALIST: LinkKind.JOURNALIST}
_T = TypeVar("_T")


def found_in(trace: Trace, span: Span, kind: type[_T]) -> list[_T]:
    """What the rules have found of a kind in these words."""
    return [m.value for m in trace.mentions if isinstance(m.value, kind) and m.start < span.end and span.start < m.end]


@dataclass(frozen=True, slots=True)
class Names:
    """Settles a name by the words quoted for it; None where the text does not bear it out."""

    register: Register
    trace: Trace
    placer: Placer

    def person(self, name: str, span: Span) -> PersonRef | None:
        """Somebody of the text who bears the name, else the name as given, if its last word stands there."""
        people = self.register.people_called(name)
        ids = [person.id for person in people]
        beings = [*found_in(self.trace, span, Being), self.trace.resolver.known(PersonName(name, people))]
        bearer = next((being for being in beings if being is not None and _bears(being, name, ids)), None)
        if bearer is not None and (bearer.person is not None or len(ids) != 1):
            return bearer.ref
        if not self.placer.holds(name.split()[-1]):
            return None
        return PersonRef(name, ids[0] if len(ids) == 1 else None)

    def club(self, name: str, span: Span) -> ClubRef | None:
        """The club that its name means, where the words mean it too or the text has one of its names elsewhere.

        A name that the register does not have is what the rules take it for, and must else stand in the text.
        """
        meant = self.register.index.ids(name, *_CLUB_KINDS)
        if not meant:
            written = self.placer.place(name, span.start)
            read = {club.key: club for club in found_in(self.trace, written or span, ClubName)}
            if len(read) == 1:
                return club_ref(*read.values())
            return ClubRef(name) if written else None
        shown = [club.key for club in found_in(self.trace, span, ClubName)]
        shown += [entry.id for hit in self.register.index.find(span.text) for entry in hit.entries]
        id_ = next((id_ for id_ in shown if id_ in meant), None) or next(filter(self._is_named, meant), None)
        return ClubRef(self.register.clubs[id_].name, id_) if id_ else None

    def source(self, name: str, span: Span) -> Link | None:
        """Whom the rules find cited in the words, else an outlet or a journalist whose name stands in the text."""
        written = self.placer.place(name, span.start)
        if written is not None and span.start <= written.start < span.end:
            span = written  # "Romano of Sky" may be quoted for each of the two
        known = [entry for entry in self.register.index.lookup(name) if entry.kind in _SOURCE_KINDS]
        cited = found_in(self.trace, span, Link)
        link = next((link for link in cited if any(entry.id == link.id for entry in known)), None)
        if link is not None or (len(cited) == 1 and not known):
            return link or cited[0]
        if written is None:
            return None
        if known:
            return Link(_SOURCE_KINDS[known[0].kind], name, known[0].id, written)
        return Link(LinkKind.JOURNALIST if is_persons_name(name) else LinkKind.OUTLET, name, None, written)

    def place(self, name: str) -> Span | None:
        """Where the rules have found a name in another form: with an ending, or a letter spelt otherwise."""
        ids = self.register.index.ids(name, NameKind.PERSON, *_CLUB_KINDS)
        for mention in self.trace.mentions:
            value = mention.value
            if (isinstance(value, ClubName) and value.key in ids) or (
                isinstance(value, Being) and _bears(value, name, ids)
            ):
                return self.placer.document.span(mention.start, mention.end)
        return None

    def _is_named(self, club_id: str) -> bool:
        club = self.register.clubs[club_id]
        return any(self.placer.holds(n) for n in (club.name, *(x.text for x in (*club.names, *club.nicknames))))


def _bears(being: Being, name: str, ids: list[str]) -> bool:
    """Whether a person of the text is one of these, or has every word of the name: a brother has not."""
    if being.person is not None and being.person.id in ids:
        return True
    words = set(fold(name).split())
    return bool(words) and words <= set(fold(f"{being.name} {being.person.name if being.person else ''}").split())

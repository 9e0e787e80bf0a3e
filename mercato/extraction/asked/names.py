"""Who is meant by a name that a model gives. The rules have read the same text: both readers say the same ids."""

import re
from dataclasses import dataclass
from functools import cached_property

from mercato.extraction.asked.placing import Placer
from mercato.extraction.coreference.resolver import SHORT_FORM
from mercato.extraction.grammar.word_lists import is_persons_name, last_names, name_words
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName, PersonName, club_ref
from mercato.model import Claim, ClubRef, Link, LinkKind, PersonRef, Span
from mercato.model.folding import fold
from mercato.register import NameKind, Register
from mercato.register.index import NameEntry, fold_name

_CLUB_KINDS = (NameKind.CLUB, NameKind.CLUB_NICKNAME, NameKind.GROUND)
_SOURCE_KINDS = {NameKind.OUTLET: LinkKind.OUTLET, NameKind.JOURNALIST: LinkKind.JOURNALIST}
_WORD = re.compile(r"[^\W_]+")
_STEM = 6  # letters


def found_in[T](trace: Trace, span: Span, kind: type[T]) -> list[T]:
    """What the rules have found of a kind in these words."""
    return [mention.value for mention in trace.among(span.start, span.end) if isinstance(mention.value, kind)]


@dataclass(frozen=True)
class Names:
    """Settles a name by the words quoted for it; None where the text does not bear it out."""

    register: Register
    trace: Trace
    placer: Placer

    def person(self, name: str, span: Span) -> PersonRef | None:
        """Somebody of the text who bears the name, else as much of it as the text has, from its end.

        A surname is not enough where the text gives it to somebody of another first name.
        """
        people = self.register.people_called(name)
        ids = [person.id for person in people]
        beings = [*found_in(self.trace, span, Being), self.trace.resolver.known(PersonName(name, people))]
        bearer = next((being for being in beings if being is not None and _bears(being, name, ids)), None)
        if bearer is not None:
            return PersonRef(people[0].name, ids[0]) if bearer.person is None and len(ids) == 1 else bearer.ref
        words = name.split()
        endings = (self.placer.place(" ".join(words[at:]), span.start) for at in range(len(words)))
        written = next(filter(None, endings), None)
        if written is None or written.text.islower():
            return None
        if len(written.text.split()) < len(words):
            namesakes = [one for one in found_in(self.trace, written, Being) if written.text in one.name]
            if not all(_may_be_called(one, name) for one in namesakes):
                return None
            if known := next((one for one in namesakes if one.person or " " in one.name), None):
                return known.ref
        if len(ids) == 1:
            return PersonRef(people[0].name, ids[0])
        if self._is_club(written) and fold_name(written.text) not in last_names():  # there are players called Santos
            return None
        return PersonRef(_spelt(written, name))

    def club(self, name: str, span: Span) -> ClubRef | None:
        """The club that its name means, where the words mean it too or the text has one of its names elsewhere.

        The club that publishes a text need not be named in it.
        A name that the register does not have is what the rules take it for, and must else stand in the text.
        """
        meant = self.clubs_called(name)
        if not meant:
            written = self.placer.place(name, span.start)
            read = {club.key: club for club in found_in(self.trace, written or span, ClubName)}
            if len(read) == 1:
                return club_ref(*read.values())
            is_other = name.lower() in self.trace.language.words.get("capital_words", ()) or (
                written is not None and any(one.person for one in found_in(self.trace, written, Being))
            )
            return ClubRef(_spelt(written, name)) if written and not is_other and not _is_plain(written, name) else None
        there = [one.club for one in found_in(self.trace, span, ClubName) if one.club]
        called = tuple(f"{self.register.clubs[id_].name} " for id_ in meant)
        if side := next((club for club in there if club.gender == "w" and club.name.startswith(called)), None):
            return ClubRef(side.name, side.id)  # a women's team goes by its club's name
        shown = [club.id for club in there]
        shown += [entry.id for hit in self.register.index.find(span.text) for entry in hit.entries]
        id_ = next((id_ for id_ in shown if id_ in meant), None)
        id_ = id_ or next((id_ for id_ in meant if id_ in self._clubs_named), None)
        if id_ is None and not shown:
            id_ = next((id_ for id_ in meant if _is_form_of(span.text, self.register.clubs[id_].name)), None)
        return ClubRef(self.register.clubs[id_].name, id_) if id_ else None

    def source(self, name: str, span: Span) -> Link | None:
        """Whom the rules find cited in the words, else an outlet or a journalist whose name stands in the text."""
        written = self.placer.place(name, span.start)
        if written is not None and span.start <= written.start < span.end:
            span = written  # "Romano of Sky" may be quoted for each of the two
        known = self._sources_called(name)
        cited = found_in(self.trace, span, Link)
        link = next((link for link in cited if any(entry.id == link.id for entry in known)), None)
        if link is not None or (len(cited) == 1 and not known and (cited[0].id or written is None)):
            return link or cited[0]
        if written is None or _is_plain(written, known[0].text if known else name):
            return None
        name = _spelt(written, name)
        is_club = not known and self.register.is_club(name) and self._is_club(written)
        return None if is_club else self.link(name, written)

    def link(self, name: str, words: Span) -> Link:
        """The outlet or the journalist of a name, whatever the text has."""
        if known := self._sources_called(name):
            return Link(_SOURCE_KINDS[known[0].kind], name, known[0].id, words)
        return Link(LinkKind.JOURNALIST if is_persons_name(name) else LinkKind.OUTLET, name, None, words)

    def voice(self, claim: Claim, name: str, span: Span) -> Link | None:
        """A club of the claim, a person, or somebody as the words call him: "his agent"."""
        meant = self.clubs_called(name)
        clubs = (one for one in (claim.to, claim.from_, claim.club) if one and (one.id in meant or one.name == name))
        speaker = next(clubs, None) or self.person(name, span)
        if speaker is not None:
            return Link(LinkKind.VOICE, speaker.name, speaker.id, span)
        written = self.placer.place(name, span.start)
        return Link(LinkKind.VOICE, written.text, None, written) if written else None

    def place(self, name: str) -> Span | None:
        """Where the rules have found a name in another form: with an ending, or a letter spelt otherwise."""
        ids = self.register.index.ids(name, NameKind.PERSON, *_CLUB_KINDS)
        for mention in self.trace.among(self.placer.start, self.placer.end):
            value = mention.value
            if (isinstance(value, ClubName) and value.key in ids) or (
                isinstance(value, Being) and _bears(value, name, ids)
            ):
                return self.placer.document.span(mention.start, mention.end)
        return None

    def _is_club(self, words: Span) -> bool:
        """Whether the rules read just these words as a club of the register."""
        clubs = (m for m in self.trace.among(words.start, words.end) if isinstance(m.value, ClubName) and m.value.club)
        return any((club.start, club.end) == (words.start, words.end) for club in clubs)

    def clubs_called(self, name: str) -> list[str]:
        """ "Austria" is a club, and a country with its team."""
        teams = (f"national:{code}" for code in self.register.index.ids(name, NameKind.COUNTRY))
        return [*self.register.index.ids(name, *_CLUB_KINDS), *(id_ for id_ in teams if id_ in self.register.clubs)]

    def _sources_called(self, name: str) -> list[NameEntry]:
        return [entry for entry in self.register.index.lookup(name) if entry.kind in _SOURCE_KINDS]

    @cached_property
    def _clubs_named(self) -> set[str]:
        """The clubs that these words name beyond doubt: "United" names none, unless the rules have settled it."""
        part = self.placer.document.span(self.placer.start, self.placer.end)
        named = {club.key for club in (*found_in(self.trace, part, ClubName), self.trace.resolver.publisher) if club}
        for hit in self.register.index.find(part.text):
            written = part.text[hit.start : hit.end]
            clubs = {entry.id for entry in hit.entries if entry.kind in _CLUB_KINDS}
            named.update(
                clubs if len(clubs) == 1 else (id_ for id_ in clubs if self.register.clubs[id_].name == written)
            )
        return named


def _spelt(written: Span, name: str) -> str:
    """The model's string for its capitals, where it has just these words; else it may have marks around it."""
    words = " ".join(written.text.split())
    return name if name.casefold() == words.casefold() else words


def _is_plain(written: Span, name: str) -> bool:
    """Whether the text has plain words where a name has capitals: "in the sun". A domain has none anyway."""
    return written.text.islower() and name[0].isupper() and written.text.replace(" ", "").isalpha()


def _is_form_of(words: str, name: str) -> bool:
    """Whether words that no table has are a name's initials ("MU"), or begin as a word of it does ("Wolfsburgerin")."""
    written, parts = _WORD.findall(fold(words)), _WORD.findall(fold(name))
    if len(parts) > 1 and written == ["".join(part[0] for part in parts)]:
        return True
    stems = {part[:_STEM] for part in parts if len(part) >= _STEM and part not in name_words()["club"]}
    return any(word[:_STEM] in stems for word in written)


def _bears(being: Being, name: str, ids: list[str]) -> bool:
    """Whether a person of the text is one of these, or has every word of the name: a brother has not."""
    if being.person is not None and being.person.id in ids:
        return True
    words = set(fold(name).split())
    return bool(words) and words <= set(fold(f"{being.name} {being.person.name if being.person else ''}").split())


def _may_be_called(being: Being, name: str) -> bool:
    """Whether each word of the text's name for somebody begins as one of this name: Josh is Joshua, Jobe not Jude."""
    beginnings = {word[:SHORT_FORM] for word in fold(name).split()}
    return all(word[:SHORT_FORM] in beginnings for word in fold(being.name).split())

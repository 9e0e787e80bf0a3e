"""An amendment is a person's word on what a text says: a claim is struck, changed or added."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

import msgspec

from mercato.model.claims import Claim, ClubRef, EvidenceRole, PersonRef, ReaderVersion
from mercato.model.documents import Document, Span
from mercato.model.folding import fold
from mercato.model.sentences import Sentences, sentences_of

HAND = "hand"
"""In the place of a reader's name on a claim that a person has set; its version is the amendment's number."""
_NAMING = (EvidenceRole.PERSON, EvidenceRole.TO, EvidenceRole.FROM, EvidenceRole.CLUB)


@dataclass(frozen=True, slots=True)
class Amendment:
    """`after` stands for `before` in the text `document_id`; one is None where a claim is struck or added.

    `one_of_several`: the text had further claims of that story, as a live blog has, and they are left alone.
    """

    number: int
    author: str
    decided_at: datetime
    document_id: str
    before: Claim | None
    after: Claim | None
    one_of_several: bool = False

    @property
    def claims(self) -> list[Claim]:
        """`before` and `after`, as far as they are there."""
        return [claim for claim in (self.before, self.after) if claim]

    @property
    def reader(self) -> ReaderVersion:
        """That of the claim which it sets."""
        return ReaderVersion(HAND, str(self.number))

    def ends(self, claim: Claim, seen_at: datetime) -> bool:
        """Whether this, and not the outlet, has taken away the story of a claim whose text was seen at a moment."""
        was, stays = (one is not None and is_one_story(one, claim) for one in (self.before, self.after))
        return was and seen_at <= self.decided_at and not (stays or self.one_of_several)

    def signed(self, claim: Claim) -> Claim:
        """`after`, as some text has it, with the id and the reader that it is stored under."""
        id_ = hashlib.sha256(f"{claim.document_id}|{HAND}-{self.number}".encode()).hexdigest()[:24]
        return replace(claim, id=id_, reader=self.reader)

    def applied(self, seen: str, document: Document, claims: Sequence[Claim]) -> list[Claim] | None:
        """The claims of any text of the article, by any reader, as amended. `seen` is the text that the author saw.

        None where it does not hold for this text, which tells the story in a sentence that the author has not seen,
        or lacks one that `after` rests on.
        """
        known, text = sentences_of(seen), sentences_of(document.text)
        meant = [claim for claim in claims if self._means(claim, known, text)]
        if not all(known.has(words, of=text) for claim in meant for words in _telling(claim)):
            return None
        kept = [claim for claim in claims if claim not in meant]
        if self.after is not None:
            if (moved := _moved(self.after, known, document)) is None:
                return None
            kept.insert(claims.index(meant[0]) if meant else len(kept), self.signed(moved))
        return kept

    def _means(self, claim: Claim, seen: Sentences, text: Sentences) -> bool:
        """A reader that has learned to find `after` must not double it."""
        alike = (one for one in self.claims if is_one_story(one, claim))
        return any(not self.one_of_several or _as_told(one, seen) == _as_told(claim, text) for one in alike)


def is_one_story(one: Claim, other: Claim) -> bool:
    """Whether two claims of an article have the same kind, person and club, as readers differ in writing them."""
    return one.kind is other.kind and _are_one(one.goal, other.goal) and _are_one(one.person, other.person)


def _are_one(one: PersonRef | ClubRef | None, other: PersonRef | ClubRef | None) -> bool:
    """A part of a name stands for the whole, unless the register has both; and an import may have changed an id."""
    if one is None or other is None:  # of an exit or a price, where one reader has not found his club
        return True
    a, b = (set(fold(ref.name).split()) for ref in (one, other))
    return (one.id == other.id or a == b) if one.id and other.id else (a <= b or b <= a)


def _as_told(claim: Claim, text: Sentences) -> object:
    """What tells it from the other claims of its story."""
    sentence = claim.wording and text.around(claim.wording)
    return fold(claim.person.name), claim.goal and fold(claim.goal.name), claim.spell, sentence


def _telling(claim: Claim) -> Iterator[Span]:
    """The words that it rests on for more than a name."""
    return filter(None, (claim.wording, *(item.span for item in claim.evidence if item.role not in _NAMING)))


def _moved(claim: Claim, seen: Sentences, document: Document) -> Claim | None:
    """A claim of the text `seen` with its words where another text has them; None where that lacks any."""
    if claim.document_id == document.id:
        return claim
    plain = msgspec.to_builtins(replace(claim, document_id=document.id, person_facts=None))
    for span in _spans(plain):
        if (words := sentences_of(document.text).find(Span(**span), of=seen)) is None:
            return None
        span.update(msgspec.to_builtins(words))
    return msgspec.convert(plain, Claim)


def _spans(plain: object) -> Iterator[dict[str, Any]]:
    """All spans of a record in builtin types: evidence, sources, condition and time each have theirs."""
    if isinstance(plain, dict) and plain.get("span"):
        yield plain["span"]
    elif isinstance(plain, dict | tuple | list):
        for part in plain.values() if isinstance(plain, dict) else plain:
            yield from _spans(part)

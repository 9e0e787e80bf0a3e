"""An amendment is a person's word on what a text says: a claim is struck, changed or added."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

import msgspec

from mercato.model.claims import Claim, ClubRef, EvidenceRole, PersonRef, ReaderVersion
from mercato.model.documents import Document, Span
from mercato.model.folding import fold
from mercato.model.sentences import sentence_around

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

    def ends(self, claim: Claim) -> bool:
        """Whether by this the article does not tell a claim's story at all."""
        was, stays = (one is not None and is_one_story(one, claim) for one in (self.before, self.after))
        return was and not (stays or self.one_of_several)

    def signed(self, claim: Claim) -> Claim:
        """`after`, as some text has it, with the id and the reader that it is stored under."""
        id_ = hashlib.sha256(f"{claim.document_id}|{HAND}-{self.number}".encode()).hexdigest()[:24]
        return replace(claim, id=id_, reader=ReaderVersion(HAND, str(self.number)))

    def applied(self, seen: str, document: Document, claims: Sequence[Claim]) -> list[Claim] | None:
        """The claims of any text of the article, by any reader, as amended. `seen` is the text that the author saw.

        None where it does not hold for this text, which tells the story in a sentence that the author has not seen,
        or lacks one that `after` rests on.
        """
        meant = [claim for claim in claims if self._means(claim, seen, document.text)]
        if not all(sentence in seen for claim in meant for sentence in _telling(claim, document.text)):
            return None
        kept = [claim for claim in claims if claim not in meant]
        if self.after is not None:
            if (moved := _moved(self.after, seen, document)) is None:
                return None
            kept.insert(claims.index(meant[0]) if meant else len(kept), self.signed(moved))
        return kept

    def _means(self, claim: Claim, seen: str, text: str) -> bool:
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


def _as_told(claim: Claim, text: str) -> object:
    """What tells it from the other claims of its story."""
    sentence = claim.wording and sentence_around(text, claim.wording).text
    return claim.person.name, claim.goal and claim.goal.name, claim.spell, sentence


def _telling(claim: Claim, text: str) -> Iterator[str]:
    """The sentences that it rests on for more than a name."""
    spans = (claim.wording, *(item.span for item in claim.evidence if item.role not in _NAMING))
    return (sentence_around(text, span).text for span in spans if span)


def _moved(claim: Claim, seen: str, document: Document) -> Claim | None:
    """A claim of the text `seen` with its words where another text has them; None where that lacks any."""
    if claim.document_id == document.id:
        return claim
    if not all(sentence in document.text for sentence in _telling(claim, seen)):
        return None
    plain = msgspec.to_builtins(replace(claim, document_id=document.id, person_facts=None))
    for span in _spans(plain):
        sentence = sentence_around(seen, Span(**span))
        at = document.text.find(sentence.text)
        start = at + span["start"] - sentence.start if at >= 0 else document.text.find(span["text"])
        if start < 0:
            return None
        span.update(start=start, end=start + len(span["text"]))
    return msgspec.convert(plain, Claim)


def _spans(plain: object) -> Iterator[dict[str, Any]]:
    """All spans of a record in builtin types: evidence, sources, condition and time each have theirs."""
    if isinstance(plain, dict) and plain.get("span"):
        yield plain["span"]
    elif isinstance(plain, dict | tuple | list):
        for part in plain.values() if isinstance(plain, dict) else plain:
            yield from _spans(part)

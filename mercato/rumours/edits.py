"""Since when an edited article has said what it says: a mended comma makes none of its reports new."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from difflib import get_close_matches
from itertools import pairwise, takewhile

from mercato.ledger import DocumentHead
from mercato.model import Claim, ClaimKind, Span
from mercato.model.reports import TimeRange

_SENTENCE_END = re.compile(r"(?<=[.!?])\s|\n")
_REACH = 300  # characters to either side of some words in which the ends of their sentence are looked for
_ASIDES = (ClaimKind.CONTRACT, ClaimKind.PRICE)  # they are among the facts of each report on their person
_TEASER = 1_000  # characters; a shorter text may be only the beginning of what had been published
_MENDED = 0.85  # so much of a sentence is left when a name in it is put right
_COPIED = 3  # earlier texts, besides the first
_FOLLOWED = timedelta(days=7)  # after a longer pause nobody can say when a page has grown
_AT_ONCE = timedelta(days=2)  # what is put right later may have been put right by events

Texts = Sequence[tuple[DocumentHead, str]]
"""Those that an article has had, the newest first."""


class Version:
    """One text of an article, with its claims on one person."""

    def __init__(self, head: DocumentHead, text: str, claims: Sequence[Claim]) -> None:
        self.head, self.text, self.claims = head, text, claims
        self._asides = [one for one in claims if one.kind in _ASIDES]
        self._by_pair: dict[tuple[ClaimKind, str], list[Claim]] = {}
        for one in claims:
            self._by_pair.setdefault(_pair(one), []).append(one)

    def like(self, claim: Claim) -> Sequence[Claim]:
        """Its claims of the same kind and club."""
        return self._by_pair.get(_pair(claim), ())

    def gist(self, claim: Claim) -> set[object]:
        """All that it says in the matter of a claim, without the words."""
        return set(map(_gist, (*self.like(claim), *self._asides)))

    def sentences(self, claim: Claim) -> set[str]:
        """Those in which it tells the story of a claim."""
        return _sentences(self.text, (item.span for one in self.like(claim) for item in one.evidence))


@dataclass(frozen=True, slots=True)
class Since:
    """`first_text` is the id of the earliest text of its article that said the same as a claim.

    `added` is between which instants the claim came into the article, where that was after the article's date.
    `replaced` are the earlier texts of the article that told its story too, in which copies are looked for.
    `oldest` is the id of the text that was seen first, whenever it was read.
    """

    first_text: str | None = None
    added: TimeRange | None = None
    replaced: tuple[DocumentHead, ...] = ()
    oldest: str | None = None


def replaced_by(texts: Texts) -> Texts:
    """Of the texts that the newest has replaced at its outlet the last few, and the first: a live blog has hundreds."""
    own = [one for one in texts[1:] if one[0].outlet == texts[0][0].outlet]
    return (*own[:-1][:_COPIED], *own[-1:])


def all_dated(claims: Sequence[Claim], versions: Sequence[Version]) -> dict[str, Since]:
    """What `dated` finds for claims of the first of `versions`, by their ids; a blog tells one story in many posts."""
    stories = {_pair(claim): claim for claim in claims}
    times = {pair: dated(claim, versions[0], versions[1:])[1] for pair, claim in stories.items()}
    return {claim.id: times[_pair(claim)] for claim in claims}


def carried(claims: Sequence[Claim], versions: Sequence[Version], known: Mapping[str, Since]) -> dict[str, Since]:
    """What `all_dated` would give, from what it gave for the oldest of `versions`, of the unchanged stories."""
    found: dict[str, Since] = {}
    last, oldest = versions[0], versions[-1]
    for claim in {_pair(claim): claim for claim in claims}.values():
        told = ((one.sentences(claim), one.gist(claim), one.head.outlet) for one in versions)
        if last.sentences(claim) and all(one == other for one, other in pairwise(told)):
            since = known[oldest.like(claim)[0].id]
            found |= {one.id: Since(since.first_text or oldest.head.id, since.added) for one in last.like(claim)}
    return found


def is_dated_alike(heads: Sequence[DocumentHead], place: int) -> bool:
    """Whether the newest text puts right the dates of the same texts as the one at `place` did, and of no others."""
    then = [at > place and _was_misdated(one, heads[place]) for at, one in enumerate(heads)]
    return then == [_was_misdated(one, heads[0]) for one in heads]


def dated(claim: Claim, last: Version, earlier: Sequence[Version]) -> tuple[DocumentHead, Since]:
    """The head of a claim's text with the times of the first that said the same; `earlier` has the newest first."""
    gist, sentences = last.gist(claim), last.sentences(claim)

    def says_the_same(version: Version) -> bool:
        # Without a sentence in common it is another article in the same place: a daily column, a file used again.
        is_one = version.head.outlet == last.head.outlet and any(one in version.text for one in sentences)
        return is_one and version.gist(claim) == gist and not _was_misdated(version.head, last.head)

    same = list(takewhile(says_the_same, earlier))
    first = same[-1].head if same else None
    since = Since(first.id if first else None, _added(claim, [last, *earlier]))
    return with_times(last.head, first, since), since


def with_times(head: DocumentHead, first: DocumentHead | None, since: Since) -> DocumentHead:
    """A head with the times of the `first` text that said the same, and without a date for what was added."""
    if first:
        # Sites date an article anew when they touch it, but nothing was published after we saw it.
        published = head.published if head.published and head.published.at <= first.seen_at else first.published
        head = replace(head, seen_at=first.seen_at, published=published)
    return replace(head, published=None) if since.added else head


def may_be_hindsight(claim: Claim, last: Version, earlier: Sequence[Version]) -> bool:
    """Whether an edit has come late, or has changed a person's step or club: its page's date proves no foresight."""
    date, stages = last.head.published, {one.stage for one in last.like(claim)}
    if date is None or last.head.seen_at - date.latest > _AT_ONCE:
        return True
    return any(version.claims and {one.stage for one in version.like(claim)} != stages for version in earlier)


def _added(claim: Claim, versions: Sequence[Version]) -> TimeRange | None:
    """Between which two sightings a growing page came to tell this step, of a story that it had not begun with."""
    stages = {one.stage for one in versions[0].like(claim)}
    telling = list(takewhile(lambda version: {one.stage for one in version.like(claim)} == stages, versions))
    first, before = telling[-1], versions[len(telling) :]
    whole = [version for version in before if len(version.text) >= _TEASER]
    if not whole or whole[-1].like(claim) or before[-1].like(claim):
        return None
    date, start, end = first.head.published, whole[0].head.seen_at, first.head.seen_at
    if date is None or date.latest >= start or max(end - start, before[-1].head.seen_at - date.latest) > _FOLLOWED:
        return None
    # Words that were there, and are only now understood, are as old as the page.
    sentences = _sentences(first.text, filter(None, (one.wording for one in first.like(claim))))
    new = [one for one in sentences if one not in whole[0].text]
    if not new or (not whole[0].like(claim) and _are_mended(new, whole[0].text, first.text)):
        return None
    return TimeRange(start, end)


def _are_mended(sentences: Iterable[str], before: str, after: str) -> bool:
    """Whether each has taken the place of one that was nearly the same."""
    changed = "\n".join(set(before.splitlines()).difference(after.splitlines()))
    gone = [one for one in _SENTENCE_END.split(changed) if one not in after]
    return all(get_close_matches(one, gone, cutoff=_MENDED) for one in sentences)


def _was_misdated(before: DocumentHead, last: DocumentHead) -> bool:
    """Whether a date was put right to a later day: under the wrong one the text may have passed for old news."""
    old, new = before.published, last.published
    return old is not None and new is not None and old.day < new.day and new.at <= before.seen_at


def _pair(claim: Claim) -> tuple[ClaimKind, str]:
    return claim.kind, claim.goal.name if claim.goal else ""


def _gist(claim: Claim) -> object:
    """Without places in the text, which any edit shifts, and without ids, which an import gives."""
    step = claim.stage, claim.certainty, claim.from_ and claim.from_.name, claim.when and claim.when.text
    terms = claim.deal, claim.fee, claim.until, claim.terms, claim.condition and claim.condition.text
    return _pair(claim), step, terms, tuple(link.name for link in claim.attribution.chain)


def _sentences(text: str, spans: Iterable[Span]) -> set[str]:
    return {
        _SENTENCE_END.split(text[max(0, span.start - _REACH) : span.start])[-1]
        + span.text
        + _SENTENCE_END.split(text[span.end : span.end + _REACH])[0]
        for span in spans
    }

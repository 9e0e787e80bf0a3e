"""Which post a story on somebody who is no player is about, and whose appointment ends the talk of it."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from mercato.model import Claim, ClaimKind, Post, Role, Stage
from mercato.model.rumours import Rumour
from mercato.rumours.clubs import is_further_team
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names

_ENOUGH = 0.25
"""Share of the claims that must tell a post. Many texts leave it out, and one of many may be misread."""
_ON_TRIAL = timedelta(days=3)
"""Until then texts that have a caretaker there for good are at odds with the others, and tell of no promotion."""
_OF_FURTHER_TEAMS = (Post.YOUTH_COACH, Post.WOMENS_COACH)
_FILLED_BY: dict[str, tuple[Post, ...]] = {
    Post.COACH: (Post.COACH,),
    Post.CARETAKER: (Post.CARETAKER, Post.COACH),
    Post.WOMENS_COACH: (Post.WOMENS_COACH,),
    Post.DIRECTOR: (Post.DIRECTOR,),
}
"""A club has several assistants and youth coaches: one more takes nobody's place."""


def with_post(rumour: Rumour, entries: Sequence[Entry], names: Names) -> Rumour:
    """The rumour of some entries with its `post` and `promoted_at`; a player's as it is.

    Of a step that is done only the claims count that have it so: a caretaker's hopes of the job don't give it to him.
    """
    claims = [entry.claim for entry in entries]
    if 2 * sum(claim.role is Role.COACH for claim in claims) <= len(claims):
        return rumour
    if rumour.stage is Stage.DONE:
        signed = {id_: one.when.latest for one in rumour.reports if one.stage is Stage.DONE for id_ in one.claims}
        claims = [claim for claim in claims if claim.stage is Stage.DONE and claim.id in signed]
        if promoted_at := _promoted_at(rumour, claims, signed):
            return replace(rumour, post=Post.COACH.value, promoted_at=promoted_at)
    post = _most_told(claims) or names.post(rumour.person)
    is_own_team = post in _OF_FURTHER_TEAMS and is_further_team(rumour.club_name)
    return replace(rumour, post=(Post.COACH if is_own_team else post).value)


def fills(appointed: str, wanted: str) -> bool:
    """Whether an appointment to one post leaves no room for a candidate for another."""
    return appointed in _FILLED_BY.get(wanted, ())


def _most_told(claims: Sequence[Claim]) -> Post | None:
    """Of two that are told as often, the later."""
    told = Counter(claim.post for claim in reversed(claims) if claim.post)
    return next((post for post, count in told.most_common(1) if count >= _ENOUGH * len(claims)), None)


def _promoted_at(rumour: Rumour, done: Sequence[Claim], told_at: Mapping[str, datetime]) -> datetime | None:
    """When a caretaker was made head coach. Texts tell that as an arrival, or as his staying on."""
    if rumour.kind is ClaimKind.STAY:
        return rumour.turned_at if _most_told(done) is Post.COACH else None
    first = [claim for claim in done if told_at[claim.id] - rumour.turned_at <= _ON_TRIAL]
    later = [claim for claim in done if told_at[claim.id] - rumour.turned_at > _ON_TRIAL]
    if rumour.kind is not ClaimKind.MOVE or _most_told(first) is not Post.CARETAKER:
        return None
    promotions = (at for at, claim in enumerate(later) if claim.post is Post.COACH)
    return next((told_at[later[at].id] for at in promotions if _most_told(later[at:]) is Post.COACH), None)

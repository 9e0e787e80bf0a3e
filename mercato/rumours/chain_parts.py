"""What a chain of conditions is made of: events, their states, and the links between them."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from enum import StrEnum

from mercato.model.folding import fold

_LONGEST_STRAND = 3  # links: the need, the move, and the need that it leaves; what follows has a root of its own


class EventState(StrEnum):
    """What has become of an event."""

    OPEN = "open"
    IN_DOUBT = "in doubt"
    HAPPENED = "happened"
    BROKEN = "broken"
    HANGS_ON_BROKEN = "hangs on a broken link"


@dataclass(frozen=True, slots=True)
class ChainEvent:
    """One node of a chain. `why` says what its state rests on; `club` and `position` are set where a club needs one."""

    key: str
    words: str
    state: EventState
    why: str = ""
    rumour: str | None = None
    club: str = ""
    position: str = ""


@dataclass(frozen=True, slots=True)
class ChainLink:
    """`effect` hangs on `cause`. `origins` said so; where none did, the link is inferred."""

    cause: str
    effect: str
    origins: tuple[str, ...] = ()

    @property
    def inferred(self) -> bool:
        """Whether it follows from other links, and nobody said it."""
        return not self.origins


@dataclass(frozen=True, slots=True)
class Chain:
    """Events that hang together, causes before effects."""

    window: str
    events: tuple[ChainEvent, ...]
    links: tuple[ChainLink, ...]

    def effects(self, key: str) -> list[str]:
        """What hangs on an event directly."""
        return [link.effect for link in self.links if link.cause == key]

    def breaks_before(self, key: str) -> list[ChainEvent]:
        """The broken events that an event hangs on, directly or through others that only hang on them."""
        hanging = {event.key for event in self.events if event.state is EventState.HANGS_ON_BROKEN}
        causes: set[str] = set()
        front = {key} & hanging
        while front:
            new = {link.cause for link in self.links if link.effect in front} - causes
            causes |= new
            front = new & hanging
        return [event for event in self.events if event.key in causes and event.state is EventState.BROKEN]

    def met_before(self, key: str) -> list[ChainEvent]:
        """The events that have happened and that an event is said to hang on, directly or through a club's need.

        Of a need with several causes it can't be told which was meant.
        """
        said = [link for link in self.links if not link.inferred]
        causes = {link.cause for link in said if link.effect == key}
        for need in [event.key for event in self.events if event.club and event.key in causes]:
            behind = {link.cause for link in said if link.effect == need}
            causes = causes - {need} | (behind if len(behind) == 1 else set())
        return [event for event in self.events if event.key in causes and event.state is EventState.HAPPENED]

    def roots(self) -> list[str]:
        """The events that hang on nothing."""
        caused = {link.effect for link in self.links}
        return [event.key for event in self.events if event.key not in caused]

    def strands(self) -> Iterator[Chain]:
        """For each root the tree of what hangs on it. In a real window nearly all is one chain."""
        events = {event.key: event for event in self.events}
        onward: dict[str, list[ChainLink]] = {}
        for link in self.links:
            onward.setdefault(link.cause, []).append(link)
        for root in self.roots():
            reached: dict[str, ChainLink] = {}
            front = [root]
            for _ in range(_LONGEST_STRAND):
                new = {link.effect: link for key in front for link in onward.get(key, ()) if link.effect not in reached}
                reached |= new
                front = list(new)
            yield Chain(self.window, tuple(events[key] for key in (root, *reached)), tuple(reached.values()))

    def around(self, names: Collection[str]) -> Chain:
        """The events in which one of these folded names stands, with what they hang on and what hangs on them."""
        named = {e.key for e in self.events if any(f" {name} " in f" {fold(e.words)} " for name in names)}
        before, after = set(named), set(named)
        for _ in range(_LONGEST_STRAND - 1):
            before |= {link.cause for link in self.links if link.effect in before}
            after |= {link.effect for link in self.links if link.cause in after}
        links = tuple(link for link in self.links if link.effect in before or link.cause in after)
        kept = named | {key for link in links for key in (link.cause, link.effect)}
        return Chain(self.window, tuple(event for event in self.events if event.key in kept), links)

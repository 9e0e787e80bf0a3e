"""Chains of conditions: what hangs on what, and what has become of each link.

Nodes are events (somebody leaves a club, joins one) and needs (a club looks for a successor). A link is said where a
report states the condition; it is inferred where it follows from a said one: the club that loses somebody needs
another, and who joins one club leaves another, which then needs one.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum

from mercato.model import ENDS, SETTLED, ClaimKind, Stage
from mercato.model.folding import fold
from mercato.model.rumours import ConditionLink, Rumour
from mercato.rumours.names import Names

_LONGEST_STRAND = 3  # links: the need, the move, and the need that it leaves; what follows has a root of its own


class EventState(StrEnum):
    """What has become of an event."""

    OPEN = "open"
    IN_DOUBT = "in doubt"
    HAPPENED = "happened"
    BROKEN = "broken"
    HANGS_ON_BROKEN = "hangs on a broken link"


_OPPOSITE = {EventState.HAPPENED: EventState.BROKEN, EventState.BROKEN: EventState.HAPPENED}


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


class _Graph:
    """The chains of one window while they are put together."""

    def __init__(self, window: str, rumours: Sequence[Rumour], day: date, names: Names) -> None:
        self.window = window
        self.rumours = rumours
        self.day = day
        self.names = names
        self.of_person: dict[str, list[Rumour]] = {}
        self._signings: dict[str, list[Rumour]] = {}
        for rumour in rumours:
            self.of_person.setdefault(rumour.person, []).append(rumour)
            if rumour.kind is ClaimKind.MOVE and rumour.is_reported_done and not rumour.was_sooner:
                self._signings.setdefault(rumour.club, []).append(rumour)
        self._called = {key: {f" {fold(r.person_name)} " for r in theirs} for key, theirs in self.of_person.items()}
        self.events: dict[str, ChainEvent] = {}
        self.links: dict[tuple[str, str], tuple[str, ...]] = {}
        self.needs: dict[str, list[Rumour]] = {}  # each with the moves around it

    def add(self, event: ChainEvent) -> str:
        self.events.setdefault(event.key, event)
        return event.key

    def link(self, cause: str, effect: str, origin: str | None = None) -> None:
        if cause != effect:
            said = self.links.get((cause, effect), ())
            self.links[cause, effect] = (*said, origin) if origin and origin not in said else said

    def condition(self, rumour: Rumour, said: ConditionLink) -> None:
        """The links of one condition: the event, the need that it opens, the move, and the need after it."""
        person = self.person_key(said)
        if person == rumour.person and said.kind is rumour.kind and said.to in (None, rumour.club):
            return  # nothing hangs on itself
        effect = self.move(rumour)
        cause, club, club_name = self.cause(said, person, rumour)
        if club == rumour.club and rumour.kind is ClaimKind.MOVE and self.names.may_succeed(rumour.person, person):
            need = self.need(rumour.club, club_name or rumour.club_name, person, rumour)
            self.link(cause, need, said.origin)
            self.link(need, effect, said.origin)
        else:
            self.link(cause, effect, said.origin)
        for key, name in zip(rumour.from_keys[:1], rumour.from_names[:1], strict=False):
            if rumour.kind is ClaimKind.MOVE:
                self.link(effect, self.need(key, name, rumour.person, rumour))

    def cause(self, said: ConditionLink, person: str, rumour: Rumour) -> tuple[str, str | None, str | None]:
        """The event that a condition names, with the club that it leaves without somebody."""
        if said.person_name is None or said.kind is None:
            return self.add(ChainEvent(f"words {fold(said.text)}", said.text, EventState.OPEN)), None, None
        club = said.club or self.club_of(person)
        # Where a club's own player goes is all one to it; of anybody else the destination is the point.
        whereto = said.to is not None and (club != rumour.club or said.to in (rumour.club, *rumour.from_keys))
        if said.kind is ClaimKind.MOVE and (said.negated or whereto):
            to, to_name = (said.to, said.to_name) if said.to else (rumour.club, rumour.club_name)
            return self.arrival(person, said, to, to_name), None, None
        if (said.kind in (ClaimKind.EXIT, ClaimKind.MOVE)) is not said.negated:
            return self.leave(person, said.person_name, club, said.club_name), club, said.club_name
        state, why, known = self.departure(person, club)
        stays = ChainEvent(
            f"stay {person}", f"{said.person_name} stays", _OPPOSITE.get(state, EventState.OPEN), why, known
        )
        return self.add(stays), None, None

    def arrival(self, person: str, said: ConditionLink, club: str, club_name: str | None) -> str:
        """That somebody joins a club, or that he doesn't: what a sale or a second choice hangs on."""
        moves = [r for r in self.of_person.get(person, ()) if r.kind is ClaimKind.MOVE]
        known = next((r for r in moves if r.club == club), None)
        untold = (EventState.BROKEN, "went elsewhere") if any(r.came_true for r in moves) else (EventState.OPEN, "")
        state, why = self.state_of(known) if known else untold
        verb, state = ("does not join", _OPPOSITE.get(state, state)) if said.negated else ("joins", state)
        words = f"{said.person_name} {verb} {club_name}"
        return self.add(ChainEvent(f"{verb} {person} {club}", words, state, why, known.id if known else None))

    def person_key(self, said: ConditionLink) -> str:
        """The person of a condition: an id, else whoever of the window's rumours has the name."""
        if said.person:
            return said.person
        words = fold(said.person_name or "")
        fitting = [key for key, names in self._called.items() if any(f" {words} " in name for name in names)]
        return fitting[0] if len(fitting) == 1 else f"n:{words}"

    def club_of(self, person: str) -> str | None:
        return next((r.from_keys[0] for r in self.of_person.get(person, ()) if r.from_keys), None)

    def leave(self, person: str, name: str, club: str | None, club_name: str | None) -> str:
        state, why, rumour = self.departure(person, club)
        words = f"{name} leaves {club_name}" if club_name else f"{name} leaves"
        return self.add(ChainEvent(f"leave {person} {club or ''}", words, state, why, rumour))

    def departure(self, person: str, club: str | None) -> tuple[EventState, str, str | None]:
        """What has become of somebody's leaving a club in this window."""
        theirs = self.of_person.get(person, [])
        away = [r for r in theirs if r.kind is ClaimKind.EXIT or (r.kind is ClaimKind.MOVE and r.club != club)]
        listed = next((r for r in away if r.outcome), None)
        if listed:
            return EventState.HAPPENED, str(listed.outcome), listed.id
        done = next((r for r in away if r.is_reported_done), None)
        if done:
            return EventState.HAPPENED, f"reported as done: {_words(done)}", done.id
        stays = next((r for r in theirs if r.kind is ClaimKind.STAY and r.stage in SETTLED), None)
        if stays:
            return EventState.BROKEN, f"stays with {stays.club_name} ({stays.stage})", stays.id
        known = away[0].id if away else None
        around = away or [r for r in self.rumours if club in (r.club, *r.from_keys)]
        if around and self.day > (closes := max(r.closes for r in around)):
            return EventState.BROKEN, f"the window closed on {closes} without a move", known
        failed = [r for r in away if r.kind is ClaimKind.MOVE and r.stage in (Stage.WITHDRAWN, Stage.REJECTED)]
        if failed and len(failed) == len(away):
            whereto = ", ".join(f"{r.club_name} ({r.stage})" for r in failed)
            return EventState.IN_DOUBT, f"the only known way out has failed: {whereto}", failed[0].id
        return EventState.OPEN, "", known

    def need(self, club: str, club_name: str, person: str | None, around: Rumour) -> str:
        known = self.of_person.get(person or "")
        position = _position(known[0].position if known else self.names.position(person or ""))
        wanted = position or "successor"
        words = f"{club_name} need {'an' if wanted[0] in 'aeiou' else 'a'} {wanted}"
        key = f"need {club} {position or person}"
        self.needs.setdefault(key, []).append(around)
        return self.add(ChainEvent(key, words, EventState.OPEN, club=club, position=position))

    def move(self, rumour: Rumour) -> str:
        return self.add(ChainEvent(f"rumour {rumour.id}", _words(rumour), *self.state_of(rumour), rumour.id))

    def state_of(self, rumour: Rumour) -> tuple[EventState, str]:
        """What has become of a rumour, and why."""
        if rumour.outcome:
            return EventState.HAPPENED if rumour.outcome.came_true else EventState.BROKEN, str(rumour.outcome)
        if rumour.came_true:
            return EventState.HAPPENED, "reported as done"
        if rumour.elsewhere or rumour.stage in ENDS:
            return EventState.BROKEN, "went elsewhere" if rumour.elsewhere else f"{rumour.stage}"
        if rumour.renewed or rumour.taken:
            return EventState.BROKEN, "has signed a new contract" if rumour.renewed else "another was appointed"
        if self.day > rumour.closes:
            return EventState.BROKEN, f"the window closed on {rumour.closes} without it"
        return EventState.OPEN, f"{rumour.stage or ''}"

    def marked(self) -> dict[str, ChainEvent]:
        """The events, with what hangs on broken links alone marked as such."""
        causes: dict[str, set[str]] = {}
        for cause, effect in self.links:
            causes.setdefault(effect, set()).add(cause)
        bad = {key for key, event in self.events.items() if event.state is EventState.BROKEN}
        while more := {k for k, c in causes.items() if k not in bad and c <= bad and self._waits(k)}:
            bad |= more
        doubtful = {key for key, event in self.events.items() if event.state is EventState.IN_DOUBT}
        found = {}
        for key, event in self.events.items():
            hangs = causes.get(key, set())
            if key in bad and event.state is EventState.OPEN:
                event = replace(event, state=EventState.HANGS_ON_BROKEN, why=self._because(hangs & bad, "not"))
            elif event.state is EventState.OPEN and hangs & doubtful:
                event = replace(event, state=EventState.IN_DOUBT, why=self._because(hangs & doubtful, "in doubt"))
                doubtful.add(key)
            found[key] = event
        came = {cause: effect for cause, effect in self.links if self.events[effect].state is EventState.HAPPENED}
        for key in self.needs:
            arrival = self.events[came[key]].words if key in came else self._other_arrival(found[key])
            if arrival is not None:
                found |= self._met(key, arrival, found)
            elif key not in bad:
                found[key] = self._unmet(found[key], causes[key], bad)
        return found

    def _other_arrival(self, need: ChainEvent) -> str | None:
        """The first signing for a need's position since it was told, though no report ties the two together."""
        if not need.position:
            return None
        since = min(rumour.reports[0].when.latest for rumour in self.needs[need.key])
        arrivals = [
            (signed, _words(rumour))
            for rumour in self._signings.get(need.club, ())
            if (signed := rumour.timeline[-1].at.latest) > since and _position(rumour.position) == need.position
        ]
        return min(arrivals)[1] if arrivals else None

    def _met(self, need: str, arrival: str, events: dict[str, ChainEvent]) -> dict[str, ChainEvent]:
        """A need that is met, and the moves that were still open for it: a club may buy two, so they are not off."""
        others = (events[effect] for cause, effect in self.links if cause == need)
        why = f"the place is taken: {arrival}"
        doubted = {e.key: replace(e, state=EventState.IN_DOUBT, why=why) for e in others if e.state is EventState.OPEN}
        return {need: replace(events[need], state=EventState.HAPPENED, why=f"met: {arrival}"), **doubted}

    def _unmet(self, need: ChainEvent, causes: set[str], bad: set[str]) -> ChainEvent:
        """A need is over with its window. Open under a said cause that is off, it says why."""
        if self.day > (closes := max(rumour.closes for rumour in self.needs[need.key])):
            return replace(need, state=EventState.BROKEN, why=f"the window closed on {closes}")
        if need.why or not any(self.links[cause, need.key] for cause in causes & bad):
            return need
        return replace(need, why=self._because({min(causes - bad)}, "still"))

    def _waits(self, key: str) -> bool:
        return self.events[key].state is EventState.OPEN

    def _because(self, causes: set[str], word: str) -> str:
        return "; ".join(f"{word}: {self.events[cause].words}" for cause in sorted(causes))


def chains(rumours: Iterable[Rumour], day: date, names: Names) -> list[Chain]:
    """All chains of conditions in some rumours, as they stand on a day."""
    by_window: dict[str, list[Rumour]] = {}
    for rumour in rumours:
        by_window.setdefault(rumour.window, []).append(rumour)
    found: list[Chain] = []
    for window in sorted(by_window):
        graph = _Graph(window, by_window[window], day, names)
        for rumour in by_window[window]:
            for said in rumour.conditions:
                graph.condition(rumour, said)
        found += _components(graph)
    return found


def _in_order(graph: _Graph) -> dict[str, ChainEvent]:
    """The events with causes before effects; in a circle, as they came."""
    waiting = dict(graph.events)
    causes: dict[str, set[str]] = {}
    for cause, effect in graph.links:
        causes.setdefault(effect, set()).add(cause)
    found: dict[str, ChainEvent] = {}
    while waiting:
        free = [key for key in waiting if causes.get(key, set()).isdisjoint(waiting)]
        for key in free or [next(iter(waiting))]:
            found[key] = waiting.pop(key)
    return found


def _is_told(link: ChainLink, events: dict[str, ChainEvent]) -> bool:
    """A need that stands for other reasons does not follow from a move that is off."""
    is_off = events[link.cause].state in (EventState.BROKEN, EventState.HANGS_ON_BROKEN)
    return not (link.inferred and is_off) or events[link.effect].state is EventState.HANGS_ON_BROKEN


def _components(graph: _Graph) -> list[Chain]:
    graph.events = _in_order(graph)
    events = graph.marked()
    every = (ChainLink(cause, effect, origins) for (cause, effect), origins in graph.links.items())
    told = [link for link in every if _is_told(link, events)]
    group = {key: key for key in events}

    def root(key: str) -> str:
        while group[key] != key:
            key = group[key]
        return key

    for link in told:
        group[root(link.effect)] = root(link.cause)
    parts: dict[str, list[str]] = {}
    for key in events:
        parts.setdefault(root(key), []).append(key)
    links: dict[str, list[ChainLink]] = {}
    for link in told:
        links.setdefault(root(link.cause), []).append(link)
    return [
        Chain(graph.window, tuple(events[key] for key in keys), tuple(links.get(top, ())))
        for top, keys in parts.items()
    ]


def _words(rumour: Rumour) -> str:
    match rumour.kind:
        case ClaimKind.MOVE:
            source = f"from {rumour.from_names[0]} " if rumour.from_names else ""
            return f"{rumour.person_name} {source}to {rumour.club_name}"
        case ClaimKind.EXIT:
            return f"{rumour.person_name} leaves {rumour.club_name}"
        case _:
            return f"{rumour.person_name} stays with {rumour.club_name}"


def _position(position: str) -> str:
    return position.split("|")[0].strip().casefold()

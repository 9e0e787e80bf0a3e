"""Chains of conditions: what hangs on what, and what has become of each link.

Nodes are events (somebody leaves a club, joins one) and needs (a club looks for a successor). A link is said where a
report states the condition; it is inferred where it follows from a said one: the club that loses somebody needs
another, and who joins one club leaves another, which then needs one.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

from mercato.model import AT_HAND, ENDS, SETTLED, ClaimKind, Stage
from mercato.model.folding import fold
from mercato.model.rumours import ConditionLink, Rumour
from mercato.register.positions import may_replace
from mercato.rumours.chain_parts import Chain, ChainEvent, ChainLink, EventState
from mercato.rumours.closing import business_of
from mercato.rumours.conditions import Awaited, asks_for_a_sale, awaited, stay_holds
from mercato.rumours.names import Names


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
        self._ways: dict[str, set[str]] = {}  # by which moves somebody may leave
        self._by_id = {rumour.id: rumour for rumour in rumours}
        self._freed: set[str] = set()  # the moves that have gone on without what they were said to hang on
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
        if self._is_outlived(self.events[cause], rumour):
            self._freed.add(effect)
        if club == rumour.club and rumour.kind is ClaimKind.MOVE and self._may_succeed(rumour, person, said):
            need = self.need(rumour.club, club_name or rumour.club_name, person, rumour)
            self.link(cause, need, said.origin)
            self.link(need, effect, said.origin)
        else:
            self.link(cause, effect, said.origin)
        for key, name in zip(rumour.from_keys[:1], rumour.from_names[:1], strict=False):
            if rumour.kind is ClaimKind.MOVE:
                self.link(effect, self.need(key, name, rumour.person, rumour))

    def _may_succeed(self, rumour: Rumour, leaver: str, said: ConditionLink) -> bool:
        """Whether a move may fill somebody's place. A striker who is sold for a goalkeeper only brings the money."""
        comes, goes = _position(rumour.position), self._position_of(leaver)
        is_for_the_money = not may_replace(comes, goes) if comes and goes else asks_for_a_sale(said)
        return (bool(rumour.post) or not is_for_the_money) and self.names.may_succeed(rumour.person, leaver)

    def _position_of(self, person: str) -> str:
        known = self.of_person.get(person)
        return _position(known[0].position if known else self.names.position(person))

    def _is_outlived(self, cause: ChainEvent, rumour: Rumour) -> bool:
        """Whether a deal has come close or further since its condition failed, and none is told of it since."""
        failure = self._by_id.get(cause.rumour or "")
        if cause.state is not EventState.BROKEN or not (failure and failure.timeline) or rumour.stage not in AT_HAND:
            return False
        conditional = {said.claim for said in rumour.conditions}
        told = (report.when.latest for report in rumour.reports if not conditional.isdisjoint(report.claims))
        return max(told, default=failure.turned_at) <= failure.turned_at < rumour.turned_at

    def cause(self, said: ConditionLink, person: str, rumour: Rumour) -> tuple[str, str | None, str | None]:
        """The event that a condition names, with the club that it leaves without somebody."""
        if said.person_name is None or said.kind is None:
            return self.add(ChainEvent(f"words {fold(said.text)}", said.text, EventState.OPEN)), None, None
        club = said.club or self.club_of(person)
        event = awaited(said, home=club, to=said.to, club=rumour.club, sellers=rumour.from_keys)
        if event.is_arrival:
            to, to_name = (said.to, said.to_name) if said.to else (rumour.club, rumour.club_name)
            return self.arrival(person, said, event, to, to_name), None, None
        if event.is_wanted:
            return self.leave(person, said.person_name, club, said.club_name), club, said.club_name
        state, why, known = self.departure(person, club)
        stays = ChainEvent(f"stay {person}", f"{said.person_name} stays", _as_awaited(state, event), why, known)
        return self.add(stays), None, None

    def arrival(self, person: str, said: ConditionLink, event: Awaited, club: str, club_name: str | None) -> str:
        """That somebody joins a club, or that he doesn't: what a sale or a second choice hangs on."""
        moves = [r for r in self.of_person.get(person, ()) if r.kind is ClaimKind.MOVE]
        known = next((r for r in moves if r.club == club), None)
        untold = (EventState.BROKEN, "went elsewhere") if any(r.came_true for r in moves) else (EventState.OPEN, "")
        state, why = self.state_of(known) if known else untold
        verb, state = "joins" if event.is_wanted else "does not join", _as_awaited(state, event)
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
        key = self.add(ChainEvent(f"leave {person} {club or ''}", words, state, why, rumour))
        self._ways[key] = {f"rumour {one.id}" for one in self._away(person, club)}
        return key

    def _away(self, person: str, club: str | None) -> list[Rumour]:
        theirs = self.of_person.get(person, [])
        return [r for r in theirs if r.kind is ClaimKind.EXIT or (r.kind is ClaimKind.MOVE and r.club != club)]

    def _stay(self, person: str, club: str | None) -> Rumour | None:
        """The settled stay that rules out his leaving a club."""
        theirs = self.of_person.get(person, [])
        stays = next((r for r in theirs if r.kind is ClaimKind.STAY and r.stage in SETTLED), None)
        away = ((r.stage, r.turned_at) for r in self._away(person, club))
        return stays if stays and stay_holds(stays.stage, stays.turned_at, away) else None

    def departure(self, person: str, club: str | None) -> tuple[EventState, str, str | None]:
        """What has become of somebody's leaving a club in this window."""
        away = self._away(person, club)
        listed = next((r for r in away if r.outcome), None)
        if listed:
            return EventState.HAPPENED, str(listed.outcome), listed.id
        done = next((r for r in away if r.is_reported_done or (r.came_true and not r.elsewhere)), None)
        if done:
            return EventState.HAPPENED, f"{_how_known(done)}: {_words(done)}", done.id
        if stays := self._stay(person, club):
            return EventState.BROKEN, _stays(stays), stays.id
        known = away[0].id if away else None
        around = away or [r for r in self.rumours if club in (r.club, *r.from_keys)]
        if around and self.day > (closes := max(r.closes for r in around)):
            return EventState.BROKEN, f"the window closed on {closes} without a move", known
        failed = [r for r in away if r.kind is ClaimKind.MOVE and r.stage in (Stage.WITHDRAWN, Stage.REJECTED)]
        others = (r for r in away if r not in failed)
        if failed and all(_is_old_talk(r, max(one.turned_at for one in failed)) for r in others):
            whereto = ", ".join(f"{r.club_name} ({r.stage})" for r in failed)
            return EventState.IN_DOUBT, f"the only known way out has failed: {whereto}", failed[0].id
        return EventState.OPEN, "", known

    def need(self, club: str, club_name: str, person: str | None, around: Rumour) -> str:
        position = self._position_of(person or "")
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
            return EventState.HAPPENED, _how_known(rumour)
        if rumour.elsewhere or rumour.stage in ENDS:
            return EventState.BROKEN, "went elsewhere" if rumour.elsewhere else f"{rumour.stage}"
        if rumour.called_off_by and not rumour.renewed:
            return EventState.BROKEN, "is to stay" if rumour.kind is ClaimKind.EXIT else "the swap is off"
        if rumour.renewed or rumour.taken:
            return EventState.BROKEN, "has signed a new contract" if rumour.renewed else "another was appointed"
        stays = self._stay(rumour.person, rumour.club if rumour.kind is ClaimKind.EXIT else rumour.home)
        if stays and business_of(stays).excludes(business_of(rumour)):
            return EventState.BROKEN, _stays(stays)
        if self.day > rumour.closes:
            return EventState.BROKEN, f"the window closed on {rumour.closes} without it"
        return EventState.OPEN, f"{rumour.stage or ''}"

    def marked(self) -> dict[str, ChainEvent]:
        """The events, with what hangs on broken links alone marked as such."""
        causes: dict[str, set[str]] = {}
        for cause, effect in self.links:
            causes.setdefault(effect, set()).add(cause)
        bad = {key for key, event in self.events.items() if event.state is EventState.BROKEN}
        while more := {k for k, c in causes.items() if c <= bad and self._waits(k)} - bad - self._freed:
            bad |= more
        found = self.events | self._doubted(causes, bad)
        for key in filter(self._waits, bad):
            found[key] = replace(
                found[key], state=EventState.HANGS_ON_BROKEN, why=self._because(causes[key], "{} is off")
            )
        came = {cause: effect for cause, effect in self.links if self.events[effect].state is EventState.HAPPENED}
        for key in self.needs:
            arrival = self.events[came[key]].words if key in came else self._other_arrival(found[key])
            if arrival is not None:
                found |= self._met(key, arrival, found)
            elif key not in bad:
                found[key] = self._unmet(found[key], causes[key], bad)
        return found

    def _doubted(self, causes: Mapping[str, set[str]], bad: set[str]) -> dict[str, ChainEvent]:
        """The open events that hang on a doubtful one, and the departures of which each known way is that or worse."""
        doubtful = {key: event for key, event in self.events.items() if event.state is EventState.IN_DOUBT}
        while True:
            whys = {}
            for key in (key for key in self.events if self._waits(key) and key not in bad and key not in doubtful):
                ways = self._ways.get(key, set())
                if hangs := causes.get(key, set()) & doubtful.keys():
                    whys[key] = self._because(hangs, "it hangs on {}")
                elif ways and all(way in bad or way in doubtful for way in ways):
                    whys[key] = self._because(ways, "the way out is {}")
            if not whys:
                return doubtful
            doubtful |= {
                key: replace(self.events[key], state=EventState.IN_DOUBT, why=why) for key, why in whys.items()
            }

    def _other_arrival(self, need: ChainEvent) -> str | None:
        """The first signing for a need's position since it was told, though no report ties the two together."""
        if not need.position:
            return None
        since = min(rumour.reports[0].when.latest for rumour in self.needs[need.key])
        arrivals = [
            (signed, _words(rumour))
            for rumour in self._signings.get(need.club, ())
            if (signed := rumour.turned_at) > since and _position(rumour.position) == need.position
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
        return replace(need, why=self._because({min(causes - bad)}, "{} still stands"))

    def _waits(self, key: str) -> bool:
        return self.events[key].state is EventState.OPEN

    def _because(self, causes: set[str], form: str) -> str:
        return "; ".join(form.format(f'"{self.events[cause].words}"') for cause in sorted(causes))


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


def _as_awaited(state: EventState, event: Awaited) -> EventState:
    """The state of a condition, by that of the arrival or departure that it is on."""
    if state not in (EventState.HAPPENED, EventState.BROKEN):
        return EventState.OPEN
    return EventState.HAPPENED if event.is_met(state is EventState.HAPPENED) else EventState.BROKEN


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


def _stays(stay: Rumour) -> str:
    return f"stays with {stay.club_name} ({stay.stage})"


def _how_known(done: Rumour) -> str:
    return "shown by later reports" if done.inferred_from else "reported as done"


def _is_old_talk(rumour: Rumour, failure: datetime) -> bool:
    """Whether it is a mere "could leave" that nobody has told since the known ways out have failed."""
    return rumour.kind is ClaimKind.EXIT and rumour.stage not in AT_HAND and rumour.reports[-1].when.latest <= failure


def _position(position: str) -> str:
    return position.split("|")[0].strip().casefold()

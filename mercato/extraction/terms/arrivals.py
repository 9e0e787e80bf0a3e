"""When somebody is to come, told apart from his signing: "Leeds have signed Harkin. He will join on 1 July"."""

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.times import Time
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.step_times import StepTimes, TimedStretch
from mercato.model import AT_HAND, Claim, EvidenceRole, Stage

_ELSEWHERE = (ItemKind.CLUB, ItemKind.COUNTRY, ItemKind.COMPETITION, ItemKind.PERSON)
_OTHER_SENSES = ("no_arrival", "pre_contract")
_COMING, _PAST = ("join", "acquire"), ("past", "pp")
_REFLEXIVE = len("se ")


class Arrivals:
    """The steps of one document by which somebody is sure to come, or has come."""

    def __init__(self, text: str, language: Language, events: Sequence[Event], times: StepTimes) -> None:
        self._text, self._times = text, times
        self._other_sense = any_of(frozenset().union(*(language.words.get(name, ()) for name in _OTHER_SENSES)))
        self._parting = re.compile(", |" + any_of(language.words["conjunctions"] | language.words["breaks"]).pattern)
        self._linking = language.articles.union(language.preposition_roles)
        self._drops_subjects = "dropped_subjects" in language.words["switches"]
        self._of: dict[str, list[Event]] = defaultdict(list)
        self._of_nobody: dict[int, Event] = {}  # by where the sentence before begins
        self._auxiliaries = tuple(f" {word} " for word in language.words.get("perfect", ()))
        self._taken = sorted(event.span for event in filter(self._is_taken, events))
        for event in filter(_is_to_come, events):
            if len(event.people) == 1 and event.frame == "join":
                self._of[event.people[0][0].name].append(event)
            elif not event.people and (start := times.row(event.span[0]).start):
                self._of_nobody.setdefault(times.row(start - 1).start, event)

    def of(self, claim: Claim) -> Iterator[TimedStretch]:
        """The stretches that tell when a move's person comes, each with that time alone."""
        if claim.to is None:
            return
        named = (e.span.start for e in claim.evidence if e.role is EvidenceRole.PERSON)
        unnamed = filter(None, (self._of_nobody.get(self._times.row(place).start) for place in named))
        for event in (*self._of[claim.person.name], *unnamed):
            told = self._times.at(event.span[0])
            if told is None or not told.times:
                continue
            start, end = self._clause(event)
            was_planned = any(start <= verb < end for verb, _ in told.stretch.past)  # "was due to join in July"
            if not was_planned and not self._other_sense.search(self._text, start, end):
                times = (time for time in told.times if start <= time.start < end)
                yield told._replace(times=[time for time in times if self._is_of(event, time, claim)])

    def has_come(self, time: Time) -> bool:
        """Whether a time is that of a step in a past tense: "joined Leeds in August", "im August gewechselt"."""
        row, at = self._times.row(time.start), bisect_left(self._taken, (time.start, time.start))
        beside = (span for span in self._taken[max(at - 1, 0) : at + 1] if row.start <= span[0] < row.end)
        gaps = ((min(end, time.end), max(start, time.start)) for start, end in beside)
        is_bound = any(self._times.is_plain(*gap) and not self._parting.search(self._text, *gap) for gap in gaps)
        return is_bound and self._times.is_point(time) and not self._other_sense.search(self._text, row.start, row.end)

    def _is_taken(self, event: Event) -> bool:
        """A participle may be written as the present is: "a rejoint"."""
        is_past = event.entry.form in _PAST or self._text.endswith(self._auxiliaries, 0, event.span[0])
        return is_past and event.frame in _COMING and event.stage is Stage.DONE

    def _clause(self, event: Event) -> Offsets:
        row, (first, last) = self._times.row(event.span[0]), event.span
        start = max((one.end() for one in self._parting.finditer(self._text, row.start, first)), default=row.start)
        after = self._parting.search(self._text, last, row.end)
        return start, after.start() if after else row.end

    def _is_of(self, event: Event, time: Time, claim: Claim) -> bool:
        """Whether nothing between a step and a time leads elsewhere than to the claim's club."""
        row = self._times.row(time.start)
        start, end = min(event.span[0], time.start), max(event.span[1], time.end)
        own = {claim.person.name, claim.to and claim.to.name}
        seller = {claim.from_.name} if claim.from_ and event.sellers else set()
        names = (item for item in row.items if start <= item.start < end and item.kind in _ELSEWHERE)
        if any(getattr(item.value, "name", item.key) not in own | seller for item in names):
            return False
        if event.span[1] < time.start and not self._times.is_plain(event.span[1], time.start):
            return False  # "will join training in January"
        return bool(event.people) or self._has_no_subject(event, time)

    def _has_no_subject(self, event: Event, time: Time) -> bool:
        """ "Llegará en verano." is of him; with any more words it may be of another: "Llegará otro en verano"."""
        text, row = self._text, self._times.row(time.start)
        between = text[event.span[1] : time.start].lower().replace("'", "' ").split()
        is_bare = event.span[0] - row.start <= _REFLEXIVE and self._linking.issuperset(between)
        is_finite = event.entry.form in ("third", "future")  # not "Iba a llegar"
        return self._drops_subjects and is_bare and is_finite and text[time.end : time.end + 1] in ".,"


def _is_to_come(event: Event) -> bool:
    is_sure = event.stage in (*AT_HAND, Stage.DONE) and not (event.negated or event.conditional)
    return event.frame in _COMING and is_sure and event.entry.form not in _PAST

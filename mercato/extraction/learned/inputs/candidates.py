"""What a text may claim, and which of its tokens may speak for that.

A *candidate* is a claim that may be made: a move of a person to each club near him, and his exit, stay, contract and
price. A *cue* is a person with a token near him: a club, a step, a deal, a sum, a date, a source, a condition, or the
end of a sentence, which stands for that sentence. A *tie* is a candidate with a cue of its person.

A report may go on about its *main people* without naming them again: whatever is not about another player is near them,
and any sum or date of the text may be theirs.
"""

from collections import Counter
from collections.abc import Sequence, Set
from functools import cache, cached_property
from itertools import chain, islice

import msgspec
import numpy as np
from numpy.typing import NDArray

from mercato.extraction.learned.inputs.features import Features, named
from mercato.extraction.learned.inputs.layout import (
    CLUB,
    CONDITION,
    DATE,
    DEAL,
    SENTENCE,
    SORTS,
    SOURCE,
    STEP,
    SUM,
    WORD,
    Inputs,
    Ints,
    Layout,
)
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.learned.inputs.wordings import Wording, wordings_of
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.model import BlockKind, Claim, ClaimKind, EvidenceRole, Money, Stage

OWN_KINDS = (ClaimKind.EXIT, ClaimKind.STAY, ClaimKind.CONTRACT, ClaimKind.PRICE)
KINDS = (ClaimKind.MOVE, *OWN_KINDS)
_CUES = {
    ClaimKind.MOVE: (SENTENCE, SOURCE, STEP, DEAL, SUM, DATE, CONDITION),  # and the mentions of its own club
    ClaimKind.EXIT: (SENTENCE, SOURCE, STEP, DEAL, SUM, CONDITION),
    ClaimKind.STAY: (SENTENCE, SOURCE, STEP, DATE, CONDITION),
    ClaimKind.CONTRACT: (SENTENCE, SOURCE, DATE),
    ClaimKind.PRICE: (SENTENCE, SOURCE, SUM),
}
_HEEDS = np.array([[sort in _CUES[kind] for sort in SORTS] for kind in KINDS])
_BEFORE, _AFTER = 1, 2  # sentences around one that speaks of a person in which his cues are looked for
_LINGERS = 5  # and so many behind it while no other player is spoken of
_HEADLINED = 2  # so many of the first sentence are main people, beside the one who is told of most
_MOST_CUES, _MOST_TIES = 10_000, 400_000  # bound time and memory; an article has some hundreds and some thousands
_LEADING = 2  # the clubs named most, and those named first, are candidates for everybody
_STAGES = {stage: 2 + at for at, stage in enumerate((None, *Stage))}
VOICES = 2 + len(_STAGES)
"""What the rules say of a tie: nothing, that the claim rests on the token, or at which stage its sentence has it."""
_TERMS = frozenset(map(EvidenceRole, ("fee", "until", "source", "to", "deal", "condition")))


class Candidate(msgspec.Struct, eq=False):
    """A claim that may be made; `proposed` is that of the rules. Only a move has a club of its own."""

    kind: ClaimKind
    being: Being
    club: ClubName | None
    proposed: Claim | None


class Candidates:
    """All candidates of a document, person by person; none where there would be too many.

    People and clubs are *parties*, and numbered together; number 0 is nobody.
    """

    def __init__(self, trace: Trace, claims: Sequence[Claim]) -> None:
        self.trace = trace
        self.mentions: dict[Being | str, list[Mention]] = {}
        self.clubs: dict[str, ClubName] = {}
        self.at = {mention.place: mention for mention in trace.mentions}
        for mention in trace.mentions:
            if isinstance(value := mention.value, Being):
                self.mentions.setdefault(value, []).append(mention)
            elif isinstance(value, ClubName):
                self.mentions.setdefault(value.key, []).append(mention)
                self.clubs.setdefault(value.key, value)
        self.people = [party for party in self.mentions if isinstance(party, Being)]
        parties: list[Being | str] = [*self.people, *self.clubs]
        self._numbers = {party: number for number, party in enumerate(parties, 1)}
        self._told = {party: {mention.sentence for mention in some} for party, some in self.mentions.items()}
        peopled = {told for being in self.people if trace.resolver.is_player(being) for told in self._told[being]}
        self._near = {being: _near(self._told[being], peopled, len(trace.ends)) for being in self.people}
        self._lead = max(self.people, key=lambda being: len(self._told[being]), default=None)
        self._main = self._main_people()
        for being in self._main:
            self._near[being] |= set(range(len(trace.ends))) - peopled
        self._ranked = sorted(self.clubs, key=lambda key: -len(self.mentions[key]))
        self._headings = [at for at, reading in enumerate(trace.sentences) if reading.row.kind is BlockKind.HEADING]
        self._proposed = {(claim.kind, claim.person.name, _destination(claim)): claim for claim in claims}
        # Moves to a club that the text never names ("Guardiola wants"): the network has no token to weigh them by.
        self.beyond = [claim for claim in claims if claim.to and _destination(claim) not in self.clubs]
        self.all: list[Candidate] = []
        self.traits: list[Features] = []
        if not self._is_crowded():
            for being in self.people:
                self._add(being)

    @cached_property
    def wordings(self) -> list[Wording]:
        """The words of the document that hold against the networks."""
        return wordings_of(self.trace)

    def sentences_of(self, party: Being | str) -> Set[int]:
        """The numbers of those that speak of a person, or of the club with this key."""
        return self._told[party]

    def is_named_in(self, party: Being | str, sentence: int) -> bool:
        """Whether a sentence speaks of a person, or of the club with this key."""
        return sentence in self._told[party]

    def _main_people(self) -> list[Being]:
        """The one who is told of most, and the players of the first sentence, or whoever else stands there."""
        first = [being for being in self.people if 0 in self._told[being]]
        headlined = (list(filter(self.trace.resolver.is_player, first)) or first)[:_HEADLINED]
        return [being for being in self.people if being is self._lead or being in headlined]

    def _is_crowded(self) -> bool:
        """Whether the text is a table of names and no prose: ties grow with the square of what is near a person."""
        mentions = Counter(mention.sentence for mention in self.trace.mentions)
        sources = sum(len(reading.cited) for reading in self.trace.sentences)
        figures = sum(isinstance(mention.value, Money | str) for mention in self.trace.mentions)
        cues = [
            sources + figures * (being in self._main) + sum(1 + mentions[sentence] for sentence in near)
            for being, near in self._near.items()
        ]
        ties = sum(count * min(count, len(self.clubs) + len(OWN_KINDS)) for count in cues)
        return sum(cues) > _MOST_CUES or ties > _MOST_TIES

    def _add(self, being: Being) -> None:
        """The candidates of one person, with what is known of each."""
        resolver = self.trace.resolver
        told, leads = self._told[being], being is self._lead
        home = _key(being.club)
        known = _key(resolver.known_club(being) if being.role == "player" else resolver.employer(being))
        borrower = being.borrower[0].key if being.borrower else None
        around = self._near[being] | {0} | {sentence - _BEFORE - 1 for sentence in told}
        his = named(f"told {min(len(told), 5)} {min(told) == 0}", f"placed {home is not None} {known is not None}")
        his += named(f"lead {leads} {len(self.trace.ends) > _AFTER}")
        heading = max((at for at in self._headings if at <= max(told)), default=None)
        first = list(islice(self.clubs, _LEADING))
        bereft = _key(self._lead.club) if self._lead else None  # looks for the lead's successor
        general = {*first, bereft, known, home}
        name = being.name.casefold()
        for rank, key in enumerate(key for key in self._ranked if key != name):
            proposed, its = self._proposed.get((ClaimKind.MOVE, being.name, key)), self._told[key]
            if leads or rank < _LEADING or key in general or proposed or heading in its or not around.isdisjoint(its):
                self.all.append(Candidate(ClaimKind.MOVE, being, self.clubs[key], proposed))
                place = _of_place(min(rank, 3), 0 in its, heading in its, key == first[0], key in first)
                bond = _of_bond(key == bereft, leads, min(len(told & its), 3))
                career = _of_career(
                    key == home, min(being.current.get(key, 0), 3), key == known, key in being.former, key == borrower
                )
                self.traits.append(his + place + bond + career + _of_claim(ClaimKind.MOVE, proposed))
        for kind in OWN_KINDS:
            proposed = self._proposed.get((kind, being.name, None))
            self.all.append(Candidate(kind, being, None, proposed))
            self.traits.append(his + _of_claim(kind, proposed))

    def inputs(self) -> Inputs:
        """The document as arrays."""
        trace, numbers = self.trace, self._numbers
        places = np.array([mention.place for party in numbers for mention in self.mentions[party]])
        parties = np.array([number for party, number in numbers.items() for _ in self.mentions[party]])
        layout = Layout(trace, places, parties)
        person = np.array([numbers[candidate.being] for candidate in self.all])
        club = np.array([numbers[candidate.club.key] if candidate.club else 0 for candidate in self.all])
        kind = np.array([KINDS.index(candidate.kind) for candidate in self.all])

        near = np.zeros((len(self.people) + 1, len(trace.ends) + _BEFORE + _AFTER), bool)
        for number, being in enumerate(self.people, 1):
            near[number, list(self._near[being])] = True
        sort = layout.sort  # a source may answer for the whole text
        cued = (near[1:, layout.sentence] & (sort != WORD)) | (sort == SOURCE)
        cued[[numbers[being] - 1 for being in self._main]] |= (sort == SUM) | (sort == DATE)
        cue_person, cue_token = np.nonzero(cued)
        cue_person += 1
        candidate, cue = _pairs(person, cue_person)
        cue_sort, cue_club = sort[cue_token], np.where(sort == CLUB, layout.party, -1)[cue_token]
        tied = _HEEDS[kind[candidate], cue_sort[cue]] | (cue_club[cue] == club[candidate])
        candidate, cue = candidate[tied], cue[tied]
        token = cue_token[cue]
        return {
            **_bags("feature", "token", trace.tokens),
            **_bags("trait", "candidate", self.traits),
            "text.number": np.zeros(1, np.int64), "token.text": 0 * layout.party, "candidate.text": 0 * person,
            "token.sentence": layout.sentence, "token.party": layout.party, "sentence.token": np.array(trace.ends),
            "mention.token": places, "mention.party": parties, "party.number": np.arange(len(numbers) + 1),
            "candidate.person.party": person, "candidate.club.party": club, "candidate.kind": kind,
            "cue.party": cue_person, "cue.token": cue_token, "cue.sort": cue_sort,
            **layout.around("cue", cue_person, cue_token, layout.people),
            "tie.candidate": candidate, "tie.cue": cue,
            "tie.voice": self._voices()[candidate, token].astype(np.int64),
            **layout.around("tie", club[candidate], token, layout.clubs),
            "tie.slot": layout.slots(cue_token)[cue], **layout.covers(),
        }  # fmt: skip

    def _voices(self) -> NDArray[np.int8]:
        """What the rules say of each candidate at each token."""
        trace = self.trace
        voices = np.zeros((len(self.all), len(trace.tokens)), np.int8)
        numbers = {(c.kind, c.being, c.club and c.club.key): at for at, c in enumerate(self.all)}
        steps = {m.start: m.place for m in trace.mentions if isinstance(m.value, Event)}
        for end, reading in zip(trace.ends, trace.sentences, strict=True):
            for draft in reading.drafts:
                to = draft.club.key if draft.club and draft.kind is ClaimKind.MOVE else None
                if (at := numbers.get((draft.kind, draft.being, to))) is not None:
                    step = steps.get(draft.event.span[0], end) if draft.event else end
                    voices[at, end] = voices[at, step] = _STAGES[draft.stage]
        places = {mention.start: mention.place for mention in trace.mentions}
        for at, candidate in enumerate(self.all):
            for evidence in candidate.proposed.evidence if candidate.proposed else ():
                if evidence.role in _TERMS and evidence.span.start in places:
                    voices[at, places[evidence.span.start]] = 1
        return voices


def _near(told: set[int], peopled: set[int], count: int) -> set[int]:
    """The sentences, of `count`, that may be about a person who is `told` of in some; `peopled` have any player."""
    near = {sentence + step for sentence in told for step in range(-_BEFORE, _AFTER + 1)}
    for sentence in told:
        for later in range(sentence + 1, min(sentence + 1 + _LINGERS, count)):
            near.add(later)
            if later in peopled:
                break
    return near


def _pairs(some: Ints, others: Ints) -> tuple[Ints, Ints]:
    """The places in two arrays of all pairs that are equal; `others` are in order."""
    first, last = others.searchsorted(some), others.searchsorted(some, side="right")
    counts = last - first
    ones = np.arange(len(some)).repeat(counts)
    return ones, np.arange(len(ones)) + (last - counts.cumsum())[ones]


def _bags(table: str, owner: str, bags: Sequence[Features]) -> Inputs:
    """Features one after another, each with the number of what it is a feature of."""
    owners = np.arange(len(bags)).repeat([len(bag) for bag in bags])
    return {f"{table}.id": np.fromiter(chain.from_iterable(bags), np.int64, len(owners)), f"{table}.{owner}": owners}


def _destination(claim: Claim) -> str | None:
    return (claim.to.id or claim.to.name.casefold()) if claim.to else None


def _key(club: ClubName | None) -> str | None:
    return club.key if club else None


@cache
def _of_place(rank: int, opens: bool, heads: bool, is_first: bool, is_early: bool) -> Features:
    """Where a club stands in the text."""
    return named(f"rank {rank} {opens}", f"heads his section {heads}", f"named first {is_first} {is_early}")


@cache
def _of_bond(has_lead: bool, is_lead: bool, together: int) -> Features:
    """How club and person stand to the text's main person, and in how many sentences they stand together."""
    return named(f"club of the lead {has_lead} {is_lead}", f"together {together}")


@cache
def _of_career(is_home: bool, weight: int, is_listed: bool, is_former: bool, borrows: bool) -> Features:
    """What a club is to a person, by the text and by the register."""
    return named(f"home {is_home} {weight}", f"career {is_listed} {is_former} {borrows}")


def _of_claim(kind: ClaimKind, claim: Claim | None) -> Features:
    """The kind of a candidate, what the rules claim of it, and how sure they are."""
    if claim is None:
        return named(kind)
    sure = sum((claim.confidence or 0) > least for least in (0.5, 0.7, 0.85, 0.93, 0.97))
    fields = f"rules at {claim.stage}", f"rules deal {claim.deal}", f"rules role {claim.role}"
    return named(kind, f"rules {kind}", f"rules sure {sure}", *fields)

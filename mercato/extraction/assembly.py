"""Drafts become claims: merged within the document, the latest stage winning, with their evidence."""

from collections import Counter, defaultdict

from mercato.extraction.careers.facts import CareerReader
from mercato.extraction.citations.attribution import AttributionReader
from mercato.extraction.conditions.binding import ConditionReader
from mercato.extraction.confidence import Confidence, Setting, traits
from mercato.extraction.coreference.resolver import Resolver
from mercato.extraction.drafts.draft import Draft, DraftKey, claim_id, held
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Mark, Row
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.binding import TermReader
from mercato.extraction.terms.extras import ExtrasReader, Said, take_terms
from mercato.extraction.terms.money_kinds import note_kinds
from mercato.model import (
    AT_HAND,
    ENDS,
    LOANS,
    Attribution,
    Claim,
    ClaimKind,
    Deal,
    Document,
    Evidence,
    EvidenceRole,
    ReaderVersion,
    Role,
    Stage,
)
from mercato.register import Register

_WITH_ANY_CLUB = ("talks", "agree", "offer_contract")  # frames of steps that a player takes with his own club too
_WISHES = ENDS | {Stage.INTEREST, Stage.TALKS, Stage.BID}
_UNDERWAY = frozenset({Stage.TALKS, Stage.BID, Stage.ADVANCED, Stage.AGREED})
_ORDER = {stage: rank for rank, stage in enumerate(Stage)}


class Assembler:
    """Makes the claims of one document."""

    def __init__(
        self,
        document: Document,
        language: Language,
        resolver: Resolver,
        register: Register,
        confidence: Confidence | None = None,
    ) -> None:
        self.confidence = confidence
        self.document = document
        self.language = language
        self.resolver = resolver
        self.register = register
        day = resolver.day
        self.terms = TermReader(language, resolver, day, document.text)
        self.conditions = ConditionReader(document.text, language, resolver)
        self.attribution = AttributionReader(language, register, document.text, document.outlet)
        self.extras = ExtrasReader(language, day, document.text)
        self.careers = CareerReader(language, resolver, day, document)
        self.rows: list[Sentence] = []
        self.times: Counter[DraftKey] = Counter()
        # How each claim was found, by its id; the confidence rests on it.
        self.traits: dict[str, dict[str, float]] = {}

    def enrich(
        self,
        number: int,
        row: Sentence,
        nodes: Row,
        noticed: list[Mark],
        events: list[Event],
        found: list[Draft],
        topic: Being | None,
        deal: Draft | None = None,
    ) -> list[Draft]:
        """Adds what the sentence says of deal, money and dates; returns the contract and price facts in it."""
        self.rows.append(row)
        self.attribution.read(number, row, noticed)
        self.conditions.drop_expiries(number, noticed)
        note_kinds(self.terms.text, row.items, noticed, self.language, self.resolver.day)
        amounts = self.terms.amounts(row.items)
        facts = list(self.terms.prices(nodes, amounts, noticed, number, topic))
        other = topic is not None and deal is not None and topic is not deal.being and _is_player(topic)
        other = other and not self.resolver.elliptic
        carried = [] if other else self._carried(number, nodes, found, deal)
        self.attribution.cover(number, carried)
        priced = {id(d.being) for d in facts}
        found[:] = [
            d for d in found
            if not (d.kind is ClaimKind.EXIT and id(d.being) in priced and d.event and d.event.entry.name == "listen")
        ]  # fmt: skip
        self.terms.bind(nodes, amounts, noticed, [*found, *facts, *carried])
        for draft in found:
            if draft.event and draft.stage is Stage.DONE and self.terms.is_past(nodes, draft):
                draft.event.history = True
        found[:] = [d for d in found if not (d.stage is Stage.DONE and d.event and d.event.history)]
        for draft in found:
            if (
                draft.stage in _UNDERWAY
                and draft.kind is ClaimKind.MOVE
                and self.terms.is_past(nodes, draft, strict=True)
            ):
                draft.stage = Stage.INTEREST  # "who was close to joining them in 2018": wanted then
        facts.extend(self.terms.contracts(row.items, nodes, noticed, number, topic))
        told = self.careers.read(row.items, nodes, events, noticed, topic)
        found[:] = [d for d in found if d.event not in told and not (d.event and d.event.aside)]
        said = Said(row.items, nodes, noticed, amounts, events, told, row.is_question)
        self.extras.bind(said, [*found, *facts])
        self.extras.carry(said, carried)
        return facts

    def _carried(self, number: int, nodes: Row, found: list[Draft], deal: Draft | None) -> list[Draft]:
        """The move spoken of before, where a sentence names no step of its own and nobody else: its terms follow."""
        own = (ClaimKind.STAY, ClaimKind.EXIT)
        if deal is None or number - max(deal.sentence, deal.last) > 3:
            return []
        if any(d.kind not in own for d in found):
            return []
        if any(d.kind is ClaimKind.EXIT and (d.being is not deal.being or d.stage not in AT_HAND) for d in found):
            return []
        people = (m.being for n in nodes.people for m in n.people)
        if any(b is not None and b is not deal.being and _is_player(b) for b in people):
            return []
        for at, node in enumerate(nodes):
            paid = node.role == "goal" and any(n.tag is ItemKind.MONEY for n in nodes[max(0, at - 4) : at])
            name = node.clubs[0].settled if (node.role == "source" or paid) and node.clubs else None
            if name is not None and not deal.being.current:
                deal.being.at(name, (node.start, node.end))
        return [deal]

    def claims(self, drafts: list[Draft], presupposed: set[tuple[int, str]]) -> list[Claim]:
        """The claims of the document, one for each kind, person and club; what it takes for known is none."""
        drafts = [
            d
            for d in drafts
            if d.being.role != "official"
            if d.kind is not ClaimKind.MOVE
            or d.stage is not Stage.DONE
            or d.club is None
            or (id(d.being), d.club.key) not in presupposed
        ]
        drafts = self._with_known_clubs(drafts)
        self._place_by_the_only_club(drafts)
        drafts = [d for d in drafts if d.kind is not ClaimKind.STAY or d.club is not None]
        drafts = self._without_conditional(drafts)
        self.conditions.bind(drafts)
        self.attribution.bind(drafts, self.rows)
        for draft in drafts:
            draft.certainty = held(draft.certainty, draft.kind, draft.stage, cited=bool(draft.chain))
        merged: dict[DraftKey, Draft] = {}
        self.times = Counter(draft.key for draft in drafts)
        for draft in drafts:
            if draft.kind in (ClaimKind.CONTRACT, ClaimKind.PRICE) and not self._place(draft):
                continue
            other = merged.get(draft.key)
            if other is None:
                merged[draft.key] = draft
            else:
                self._merge(other, draft)
        self.extras.hand_down(list(merged.values()))
        kept = self._without_shadows(list(merged.values()))
        return [*(self._claim(draft) for draft in kept), *self.careers.claims(READER_VERSION)]

    def _place_by_the_only_club(self, drafts: list[Draft]) -> None:
        """Who may leave or stay and whose club is not told: the one club of the text, unless it courts him."""
        clubs = self.resolver.recent_clubs
        if len(clubs) != 1:
            return
        (club,) = clubs.values()
        span = self.resolver.first_spans.get(club.key)
        moves = (d for d in drafts if d.kind is ClaimKind.MOVE and d.club)
        courted = {d.being for d in moves if d.event and d.event.frame not in _WITH_ANY_CLUB}
        for draft in (d for d in drafts if d.being not in courted):
            if draft.kind in (ClaimKind.EXIT, ClaimKind.STAY) and draft.club is None and span is not None:
                draft.being.at(club, span)
                draft.club = club

    def _without_conditional(self, drafts: list[Draft]) -> list[Draft]:
        """An event that is only a condition is no claim; where the text says nothing else it is a possibility."""
        plain = [d for d in drafts if d.event is None or not d.event.conditional]
        if plain:
            return plain
        for draft in drafts:
            draft.stage = Stage.INTEREST
        return drafts

    def _with_known_clubs(self, drafts: list[Draft]) -> list[Draft]:
        """Where the text doesn't say whose player somebody is, the register may, if the text names that club.

        A move to the club that the register has the player at is read as written only once it is more than a wish.
        """
        joined = {
            (id(d.being), d.club.key) for d in drafts if d.kind is ClaimKind.MOVE and d.club and d.stage not in _WISHES
        }
        for being in self.resolver.beings:
            if not being.current and being.borrower is not None:
                being.at(*being.borrower)
            if being.current or being.role != "player":
                continue
            club = self.resolver.known_club(being)
            if club is not None and (id(being), club.key) not in joined:
                being.at(club, self.resolver.first_spans[club.key])
        for draft in drafts:
            if draft.kind is not ClaimKind.MOVE or draft.club is None or draft.stage in _WISHES:
                continue
            if self.resolver.is_settled_at(draft.being, draft.club):
                draft.kind = ClaimKind.STAY  # "Salah signs for Liverpool until 2027"
                draft.being.at(draft.club, self.resolver.first_spans.get(draft.club.key, draft.being.first))
        return [d for d in drafts if not self._is_own_wish(d)]

    def _is_own_wish(self, draft: Draft) -> bool:
        """Whether a club would only want somebody who is its own player or coach, by the text or the register."""
        if draft.kind is not ClaimKind.MOVE or draft.club is None or draft.stage not in _WISHES:
            return False
        if draft.being.is_at(draft.club):
            return True
        return not _is_player(draft.being) and self.resolver.has_coached(draft.being, draft.club)

    def _place(self, draft: Draft) -> bool:
        """Puts a contract or a price at the club that the document has the person at."""
        club = draft.being.club
        if club is None:
            return False
        draft.club = club
        draft.spans.append((EvidenceRole.CLUB, draft.being.spans[club.key]))
        return True

    def _merge(self, first: Draft, later: Draft) -> None:
        """The latest step wins; a mere interest said again does not undo it."""
        known = first.stage is not None and first.stage not in _WISHES
        told_before = later.previous and later.stage in ENDS and known  # "earlier bids had been refused"
        told_before = told_before or first.outbids(later)
        if (
            later.stage is not None
            and not told_before
            and (
                first.stage is None
                or later.stage in ENDS
                or (first.stage not in ENDS and _ORDER[later.stage] > _ORDER[first.stage])
            )
        ):
            first.stage = later.stage
            first.spans = later.spans + [s for s in first.spans if s not in later.spans]
        take_terms(first, later)
        if first.fee and later.fee and first.fee.low == first.fee.high == later.fee.high > later.fee.low:
            first.fee = later.fee  # "up to 90 million" in a headline, told in full below
        for name in ("deal", "fee", "until", "condition"):
            if getattr(first, name) is None:
                setattr(first, name, getattr(later, name))
        if first.deal is Deal.LOAN and later.deal in (Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION):
            first.deal = later.deal
            first.fee = first.fee or later.fee
        for link in later.chain:
            if all(link.name != known.name for known in first.chain):
                first.chain.append(link)

    def _without_shadows(self, drafts: list[Draft]) -> list[Draft]:
        """No exit beside a move of the same person away from the same club."""
        moving = {id(d.being) for d in drafts if d.kind is ClaimKind.MOVE and not d.previous and d.stage not in ENDS}
        kept = [d for d in drafts if d.kind is not ClaimKind.EXIT or id(d.being) not in moving]
        his = _by_being(kept)
        for exit_ in (d for d in drafts if d.kind is ClaimKind.EXIT and id(d.being) in moving):
            every = [d for d in his[exit_.being] if d.kind is ClaimKind.MOVE]
            moves = [d for d in every if d.stage not in ENDS] if len(every) > 1 else every
            if len(moves) == 1:  # "he comes on loan from Y until June, says Z"
                moves[0].chain = moves[0].chain or exit_.chain
                ended = exit_.event is not None and exit_.event.deal == Deal.FREE  # "terminated his contract"
                if exit_.deal in LOANS or ended:
                    moves[0].deal = moves[0].deal or exit_.deal
                moves[0].until = moves[0].until or exit_.until
                if exit_.fee is not None and moves[0].fee is None:
                    moves[0].fee, moves[0].deal = exit_.fee, moves[0].deal or exit_.deal
        placed = {id(d.being): d for d in kept if d.kind is ClaimKind.EXIT and d.club is not None}
        gone = set()
        for draft in kept:
            if draft.kind is ClaimKind.EXIT and draft.club is None and id(draft.being) in placed:
                self._merge(placed[id(draft.being)], draft)
                gone.add(draft)
        kept = [d for d in kept if d not in gone]
        his = _by_being(kept)
        kept = [d for d in kept if d.kind is not ClaimKind.CONTRACT or not self._is_of_the_deal(d, his[d.being])]
        kept = _without_replaced(kept)
        joining = {
            (id(d.being), d.club.key): d for d in kept if d.kind is ClaimKind.MOVE and d.club and d.stage in AT_HAND
        }
        for draft in [d for d in kept if d.kind is ClaimKind.STAY and d.club]:
            move = joining.get((id(draft.being), draft.club.key if draft.club else ""))
            if move is not None and draft.sentence >= move.sentence:
                gone.add(draft)  # "Tah to Bayern ... to sign a four-year deal": of the move
        kept = [d for d in kept if d not in gone]
        staying = {id(d.being) for d in kept if d.kind is ClaimKind.STAY}
        return [
            d
            for d in kept
            if d.kind is not ClaimKind.EXIT
            or id(d.being) not in staying
            or d.event is None
            or not d.event.unnamed_suitors
        ]

    def _is_of_the_deal(self, contract: Draft, his: list[Draft]) -> bool:
        """ "Contract until 2030": the end of the contract that comes with a stay or a move, and no fact of its own."""
        for draft in his:
            if draft.stage not in AT_HAND:
                continue
            if draft.kind is ClaimKind.STAY and draft.until in (None, contract.until):
                draft.until = contract.until
                return True
            later = draft.kind is ClaimKind.MOVE and draft.sentence <= contract.sentence
            if later and contract.event is None and not contract.owned:
                return True
        return False

    def _from(self, draft: Draft) -> ClubName | None:
        club = draft.being.club
        if club is None or (draft.club is not None and club.key == draft.club.key):
            return None
        return club

    def _claim(self, draft: Draft) -> Claim:
        kind = draft.kind
        club = club_ref(draft.club)
        from_ = club_ref(self._from(draft)) if kind is ClaimKind.MOVE else club if kind is ClaimKind.EXIT else None
        spans = list(draft.spans)
        if kind is ClaimKind.MOVE and from_ is not None:
            own = draft.being.club
            assert own is not None
            spans.append((EvidenceRole.FROM, draft.being.spans[own.key]))
        coach = (draft.role or draft.being.role) == "coach" or not (draft.being.positions or _is_player(draft.being))
        if draft.condition is not None:
            spans.append((EvidenceRole.CONDITION, draft.condition))
        spans.extend((EvidenceRole.SOURCE, (link.span.start, link.span.end)) for link in draft.chain if link.span)
        person = draft.being.ref
        id_ = claim_id(self.document, kind, person, club, READER_VERSION)
        return Claim(
            id=id_,
            document_id=self.document.id,
            kind=kind,
            person=person,
            role=Role.COACH if coach else Role.PLAYER,
            to=club if kind is ClaimKind.MOVE else None,
            from_=from_,
            club=club if kind not in (ClaimKind.MOVE, ClaimKind.EXIT) else None,
            stage=draft.stage,
            deal=draft.deal,
            fee=draft.fee,
            until=draft.until,
            condition=self.conditions.condition(draft.condition),
            certainty=draft.certainty,
            terms=draft.terms,
            person_facts=self.careers.person_facts(draft.being),
            attribution=Attribution(tuple(draft.chain)),
            evidence=tuple(Evidence(role, self.document.span(*span)) for role, span in spans),
            reader=READER_VERSION,
            confidence=self._confidence(id_, draft),
        )

    def _confidence(self, id_: str, draft: Draft) -> float | None:
        row = self.rows[min(draft.sentence, len(self.rows) - 1)]
        code = self.language.code
        setting = Setting(row, self.document.text, code, len(self.rows), self.times[draft.key])
        self.traits[id_] = found = traits(draft, setting)
        return self.confidence.of(found) if self.confidence is not None else None


def _by_being(drafts: list[Draft]) -> dict[Being, list[Draft]]:
    found = defaultdict(list)
    for draft in drafts:
        found[draft.being].append(draft)
    return found


def _without_replaced(drafts: list[Draft]) -> list[Draft]:
    """No exit of a coach that is told only because another has come in his place."""
    clubs = {d: d.club.key for d in drafts if d.club is not None and (d.role or d.being.role) == "coach"}
    coming = defaultdict(set)
    for draft, club in clubs.items():
        if draft.kind is ClaimKind.MOVE:
            coming[club].add(draft.being)
    replaced = {d for d, club in clubs.items() if d.kind is ClaimKind.EXIT and not coming[club] <= {d.being}}
    return [d for d in drafts if d not in replaced]


READER_VERSION = ReaderVersion("rules", "0.75.0")


def _is_player(being: Being) -> bool:
    return being.role == "player" and not any(p.role != "player" for p in being.people)

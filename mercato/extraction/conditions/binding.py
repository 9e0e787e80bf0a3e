"""Conditions: "if Maignan leaves" makes a claim hang on another event, and that event is no claim of its own."""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable
from dataclasses import replace

from mercato.extraction.conditions.aims import Aims
from mercato.extraction.conditions.clauses import Clause, clause_end, clause_of, conditional_spans
from mercato.extraction.conditions.happenings import Happenings
from mercato.extraction.conditions.hints import Hints, Parsed
from mercato.extraction.conditions.verb_first import VerbFirst
from mercato.extraction.coreference.register_facts import RegisterFacts
from mercato.extraction.drafts.draft import Draft
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Mark, Node, NodeKind, Row
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.term_tools import gap
from mercato.model import LADDER, STEP_KINDS, Claim, ClaimKind, Condition, Evidence, EvidenceRole, Stage
from mercato.register.positions import is_alike

_REST = re.compile(r"(?: [\w'’-]+){1,3}(?=[.,;:!?]|$)")  # of a clause: plain words that no phrase has taken
_OWN = (EvidenceRole.TRIGGER, EvidenceRole.PERSON, EvidenceRole.TO)
_OPEN = LADDER[:-1]  # what is done waits for nothing
_NEAR = 50  # claims on either side that may tell more of a condition; with all, a long text would cost its square
HEIRS_REACH = 8  # sentences after the one in which a club is said to look for who may follow somebody


class ConditionReader:
    """Binds conditional clauses to the drafts that hang on them."""

    def __init__(self, text: str, language: Language, facts: RegisterFacts) -> None:
        self.text = text
        self.happenings = Happenings(text, language, facts)
        # Words by which what a clause tells has happened: "once X had been signed".
        self.behind = language.words.get("pluperfect", frozenset())
        self.clauses: list[Clause] = []
        self._sentences: list[Parsed] = []
        self._aims = Aims(text, language)
        self._hints = Hints(text, language)
        self._verb_first = VerbFirst(text, language)

    def mark(self, row: Sentence, nodes: Row, events: list[Event], sentence: int) -> None:
        """Marks the events that stand in a conditional clause."""
        self._sentences.append((row, nodes, events))
        wanted = []
        opened = conditional_spans(nodes, self.behind) if nodes.has("conditions") else ()
        for clause in self._clauses(opened, row, nodes, events, sentence):
            if clause.is_aim:
                wanted.append(clause.span)
                continue
            for event in clause.events:
                event.conditional = True
            clause.needs, clause.club = self._needs(nodes, clause.span)
            self.clauses.append(clause)
        self._aims.note(row, nodes, events, sentence, wanted)
        for node in nodes if nodes.has("conditions") else ():
            if node.has("conditions", "doubt"):
                self._note_doubt(nodes, node, sentence)

    def possible(self, row: Sentence, nodes: Row, events: list[Event], sentence: int) -> list[Clause]:
        """Every clause with a word that may make it a condition: for the learned step to weigh."""
        openers = enumerate(nodes) if nodes.has("conditions") else ()
        opened = [
            (node.start, clause_end(nodes, at))
            for at, node in openers
            if node.has("conditions") and not node.has("conditions", "doubt")
        ]
        read = row, nodes, events, sentence
        cases = self._hints.case(*read, before=self._sentences[sentence - 1] if sentence else None)
        recalling = {case.recalled_by[0] for case in cases if case.recalled_by}  # "if that happens" tells no step
        clauses = self._clauses(opened, *read)
        clauses += [part for part in self._hints.parts(*read) if all(gap(part.span, one.span) for one in clauses)]
        return [*(clause for clause in clauses if clause.people or clause.span[0] not in recalling), *cases]

    def _clauses(
        self, opened: Iterable[Offsets], row: Sentence, nodes: Row, events: list[Event], sentence: int
    ) -> list[Clause]:
        """The clauses that a word has `opened`, and the one that begins with its verb."""
        opened = (span for span in opened if not self._hints.is_reflexive(row, span[0]))
        spans = dict(self._verb_first.spans(row)) | dict(map(self._whole, opened))  # "Sollte ..." is both
        clauses = [clause_of(span, nodes, events, sentence) for span in spans.items()]
        for clause in clauses:
            clause.is_aim = self._aims.is_aim(clause, nodes)
        return clauses

    def _note_doubt(self, nodes: list[Node], doubt: Node, sentence: int) -> None:
        """ "Maignan's future is in doubt": his club's search for one of his position hangs on that."""
        beings = [b for n in nodes if n.start < doubt.start for m in n.people if (b := m.being) is not None]
        being = beings[-1] if beings else None
        if being is None or being.club is None:
            return
        needs = tuple({*being.positions, *(p.position for p in being.people)} - {""})
        if needs:
            self.clauses.append(
                Clause((doubt.start, doubt.end), [], needs, being.club, sentence, used=True, being=being)
            )

    def _needs(self, nodes: list[Node], span: Offsets) -> tuple[tuple[str, ...], ClubName | None]:
        """ "the Diavolo would need a new goalkeeper if ...": what the main clause says the club is looking for."""
        outside = [n for n in nodes if not span[0] <= n.start < span[1]]
        positions = tuple(p for n in outside for m in n.people if m.name is None and m.indefinite for p in m.positions)
        club = next((c for n in outside for m in n.clubs if (c := m.settled) is not None), None)
        return positions, club

    def drop_expiries(self, sentence: int, noticed: list[Mark]) -> None:
        """ "once his deal at Juventus runs out": the end of a contract comes by itself and is no condition."""
        ends = [m for m in noticed if m.entry.category == "deal" and m.entry.name == "free"]
        first = self._first_clause(sentence)
        self.clauses[first:] = [
            c for c in self.clauses[first:]
            if c.sentence != sentence or c.events
            or not any(c.span[0] <= m.start + 1 and m.end <= c.span[1] for m in ends)
        ]  # fmt: skip

    def _first_clause(self, sentence: int) -> int:
        return bisect_left(self.clauses, sentence, key=lambda clause: clause.sentence)

    def _sentence_at(self, offset: int) -> int:
        return bisect_right(self._sentences, offset, key=lambda read: read[0].start) - 1

    def bind(self, found: list[Draft]) -> None:
        """Gives the drafts of the document their conditions."""
        by_sentence: dict[int, list[Draft]] = {}
        for draft in found:
            by_sentence.setdefault(draft.sentence, []).append(draft)
        for clause in self.clauses:
            near = range(clause.sentence - HEIRS_REACH, clause.sentence + HEIRS_REACH + 1)  # no rule looks further
            drafts = [draft for sentence in near for draft in by_sentence.get(sentence, ())]
            if clause.being is not None:
                self._bind_need(drafts, clause)
                continue
            same = [
                d for d in drafts if d.sentence == clause.sentence and d.event is not None and not d.event.conditional
                and not clause.span[0] <= d.event.span[0] < clause.span[1]
            ]  # fmt: skip
            main = [d for d in same if d.kind in STEP_KINDS]
            if main:
                nearest = min(main, key=lambda d: self._distance(d, clause))
                assert nearest.event is not None
                for draft in main:
                    if draft.event is not None and self._shares(draft, nearest):
                        draft.condition = draft.condition or clause.span
                        if draft.stage is Stage.DONE and draft.event.entry.form == "third":
                            draft.stage = Stage.INTEREST  # "se parte Maignan, arriva Perin" tells no arrival
                clause.used = True
                self._bind_heirs(drafts, clause, main)
            elif clause.needs and clause.club is not None:
                self._bind_need(drafts, clause)
            else:
                self._bind_heirs(drafts, clause, main)

    def _bind_heirs(self, drafts: list[Draft], clause: Clause, main: list[Draft]) -> None:
        """ "Juventus look at X in case they lose Y": what they want of others in Y's position hangs on that too."""
        leaving = [b for e in clause.events if e.frame in ("leave", "sell") for b, _ in e.people]
        for being in leaving:
            club = being.club
            wanted = [d for d in main if d.kind is ClaimKind.MOVE and d.club is not None and d.being is not being]
            looking = not main and clause.club is not None and club is not None and clause.club.key == club.key
            if club is None or not (looking or any(d.club is not None and d.club.key == club.key for d in wanted)):
                continue
            places = {*being.positions, *(p.position for p in being.people)} - {""}
            for draft in drafts:
                theirs = {*draft.being.positions, *(p.position for p in draft.being.people)} - {""}
                near = 0 < draft.sentence - clause.sentence <= HEIRS_REACH and draft.being is not being
                same = any(is_alike(one, other) for one in places for other in theirs)
                if near and same and draft.kind is ClaimKind.MOVE and draft.club and draft.club.key == club.key:
                    draft.condition = draft.condition or clause.span

    def _distance(self, draft: Draft, clause: Clause) -> int:
        assert draft.event is not None
        start, end = draft.event.span
        return clause.span[0] - end if end <= clause.span[0] else max(0, start - clause.span[1])

    def _shares(self, draft: Draft, nearest: Draft) -> bool:
        assert draft.event is not None
        assert nearest.event is not None
        return draft.event.span == nearest.event.span or (draft.being is nearest.being and draft.stage is nearest.stage)

    def _bind_need(self, drafts: list[Draft], clause: Clause) -> None:
        """A club that needs a goalkeeper if one leaves: its interest in goalkeepers hangs on that."""
        assert clause.club is not None
        families = {position.split()[-1] for position in clause.needs}
        for draft in drafts:
            if draft.kind is not ClaimKind.MOVE or draft.club is None or draft.club.key != clause.club.key:
                continue
            if (
                draft.being is not clause.being
                and abs(draft.sentence - clause.sentence) <= 3
                and self._plays(draft.being, families)
            ):
                draft.condition = draft.condition or clause.span
                clause.used = True

    def _plays(self, being: Being, families: set[str]) -> bool:
        known = set(being.positions) | {p.position for p in being.people}
        return any(position.split()[-1] in families for position in known if position)

    def finished(self, claims: Iterable[Claim]) -> list[Claim]:
        """Claims with their conditions as only the whole of them tell them, whoever has found them."""
        found = [self._apart(claim) for claim in claims]
        return [self._finished(claim, found[max(at - _NEAR, 0) : at + _NEAR]) for at, claim in enumerate(found)]

    def _finished(self, claim: Claim, claims: list[Claim]) -> Claim:
        if claim.condition is not None:
            return replace(claim, condition=self.happenings.seen_from(claim, claim.condition, claims))
        means = self._aims.means_of(claim) if claim.stage in _OPEN else None
        if means is None or (condition := self.happenings.told(means)).kind is None:
            return claim
        return with_condition(claim, condition)

    def _apart(self, claim: Claim) -> Claim:
        """A condition that no comma ends stops where its claim begins: "In caso di salvezza il Lecce terrà Falcone"."""
        span = claim.condition.span if claim.condition else None
        own = {e.role: e.span.start for e in claim.evidence if span and span.start < e.span.start < span.end}
        if span is None or EvidenceRole.TRIGGER not in own or EvidenceRole.PERSON not in own:
            return claim
        number = self._sentence_at(span.start)
        row, nodes, events = self._sentences[number]
        for begins in sorted(own[role] for role in _OWN if role in own) if span.end <= row.end else ():
            kept = [n.end for n in nodes if span.start <= n.start and n.end <= begins and not _is_small(n)]
            if len(kept) > 1:
                clause = clause_of((span.start, max(kept)), nodes, events, number)
                return with_condition(claim, self.happenings.told(clause))
        return with_condition(claim, None)

    def _whole(self, span: Offsets) -> Offsets:
        """A clause with its last words, and without the mark that closes it."""
        start, end = span
        rest = _REST.match(self.text, end)
        return start, rest.end() if rest else start + len(self.text[start:end].rstrip(".,"))

    def condition(self, span: Offsets | None) -> Condition | None:
        """The condition in the clause of these characters."""
        if span is None:
            return None
        clauses = self.clauses[self._first_clause(self._sentence_at(span[0])) :]
        return self.happenings.told(next((c for c in clauses if c.span == span), Clause(span, [])))


def with_condition(claim: Claim, condition: Condition | None) -> Claim:
    """The claim with this condition and its words, in the place of any that it had."""
    evidence = [e for e in claim.evidence if e.role is not EvidenceRole.CONDITION]
    if condition and condition.span:
        evidence.append(Evidence(EvidenceRole.CONDITION, condition.span))
    return replace(claim, condition=condition, evidence=tuple(evidence))


def _is_small(node: Node) -> bool:
    """Whether it can't be a clause's last word."""
    return node.kind is NodeKind.MARK or any(map(node.has, ("articles", "conjunctions", "prep", "be", "have")))

"""The rule reader: a Document becomes claims, without a language model and without a download."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Literal, NamedTuple

from mercato.extraction.assembly import READER_VERSION, Assembler
from mercato.extraction.circumstances import Circumstances
from mercato.extraction.citations.outlet_names import OutletNamer
from mercato.extraction.confidence import Confidence, chosen, least
from mercato.extraction.coreference.placing import place_people
from mercato.extraction.coreference.resolver import Resolver
from mercato.extraction.drafts.drafter import Drafter, cap, targets
from mercato.extraction.drafts.opinions import without_opinions
from mercato.extraction.drafts.outcomes import settle_outcomes
from mercato.extraction.finishing import finished, in_known_money
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language, languages, load_language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.learned import LONGEST, Judge, Proposal, chosen_judge
from mercato.extraction.learned.clubs import StrangeNames
from mercato.extraction.learned.inputs.trace import Reading, Trace
from mercato.extraction.mentions.anaphors import anaphors_of
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.bylines import without_bylines
from mercato.extraction.mentions.capitals import as_written, plainly
from mercato.extraction.mentions.glued import Unglued, unglued
from mercato.extraction.mentions.lead_ins import without_lead_ins
from mercato.extraction.mentions.members import name_members
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.naming import Namer
from mercato.extraction.mentions.ornaments import without_ornaments
from mercato.extraction.mentions.sentences import Sentence, fill_items, sentences
from mercato.extraction.mentions.spelling import with_plain_quotes
from mercato.extraction.other_sports import of_football
from mercato.extraction.phrases.cells import marks
from mercato.extraction.phrases.chunker import Chunker
from mercato.extraction.phrases.nodes import Node, NodeKind, Row
from mercato.extraction.short_names import ShortNames
from mercato.extraction.steps.events import EventReader
from mercato.extraction.steps.pending import Pending
from mercato.extraction.tabular.apart import Apart, taken_apart
from mercato.extraction.tickers import unmixed
from mercato.model import BlockKind, Claim, Document
from mercato.register import Register


class _Ruled(NamedTuple):
    """What the rules make of a document: its claims, and what the later steps need."""

    claims: list[Claim]
    rules: Assembler  # its document is the one that was read: see `plainly`
    read: list[Reading]
    trace: Trace | None  # for the learned step, where that is to decide


class RuleReader:
    """Reads claims by rules over language data. One reader serves any number of documents, from one thread."""

    version = READER_VERSION

    def __init__(
        self,
        register: Register,
        threshold: float | None = None,
        confidence: Confidence | None = None,
        judge: Judge | Literal[False] | None = None,
    ) -> None:
        """`threshold` is the least confidence of a claim, by default that of the settings.

        `judge` is the learned step, by default the one that is shipped; with False the rules decide alone.
        """
        self.register = register
        self.confidence = confidence or chosen()
        self.judge = chosen_judge() if judge is None else judge or None
        fitted = self.judge.record if self.judge is not None else self.confidence
        self.threshold = least(fitted.threshold if fitted is not None else 0.0) if threshold is None else threshold
        self._short_names = ShortNames(register)
        self._tools: dict[str, tuple[Language, Namer, OutletNamer, Chunker, Pending]] = {}

    def reads(self, language: str | None) -> bool:
        """Whether the language can be read; an unknown language is read as English."""
        return language is None or language in languages()

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document, in the order of the text. A language that can't be read gives none."""
        return self.read_batch([document])[0]

    def read_batch(self, documents: Sequence[Document]) -> list[list[Claim]]:
        """The claims of each document, as `read` gives them; for a dozen short ones up to twice as fast.

        Lists and tables are read apart, by their layout.
        The networks score them in one pass, which may change a confidence in its last digit.
        """
        spaced = [self._unglued(document) for document in documents]
        apart = [self._apart(one.document) for one in spaced]
        read = self._read_all([one.prose for one in apart])
        return [
            of_football([text.as_written(claim) for claim in in_known_money(one.with_listed(claims))], document)
            for document, text, one, claims in zip(documents, spaced, apart, read, strict=True)
        ]

    def _unglued(self, document: Document) -> Unglued:
        if not self.reads(document.language) or len(document.text) > LONGEST:  # bounds the time on hostile input
            return Unglued(document, document.text)
        return unglued(document, self._for(document.language or "en")[1].parts)

    def _apart(self, document: Document) -> Apart:
        if not self.reads(document.language):
            return Apart(document)
        return taken_apart(document, self._for(document.language or "en")[1], lambda: self._named(document)[1])

    def _read_all(self, documents: Sequence[Document]) -> list[list[Claim]]:
        ruled = [self._read(one, traced=self.judge is not None and len(one.text) <= LONGEST) for one in documents]
        proposals = [Proposal(one.rules.document, one.trace, one.claims) for one in ruled if one and one.trace]
        judged = self.judge.judged(proposals, self.threshold) if self.judge is not None else iter(())
        return [
            self._finished(document, one, next(judged) if one.trace else one.claims) if one else []
            for document, one in zip(documents, ruled, strict=True)
        ]

    def _finished(self, document: Document, ruled: _Ruled, claims: list[Claim]) -> list[Claim]:
        rules, read = ruled.rules, ruled.read
        sure = (claim for claim in claims if claim.confidence is None or claim.confidence >= self.threshold)
        claims = unmixed(rules.conditions.finished(sure), rules.document, rules.language, read)
        claims = finished(claims, rules.document, rules.language, read, rules.terms.seasons)
        if ruled.trace and self.judge and self.judge.circumstances:
            claims = Circumstances(ruled.trace, claims).decided(self.judge.circumstances)
        claims = self._short_names.lengthened(claims, (one.row for one in read))
        return claims if rules.document is document else [as_written(claim, document.text) for claim in claims]

    def traced(self, document: Document) -> list[tuple[Claim, dict[str, float]]]:
        """All claims of the rules, however sure, each with how it was found: what confidence is fitted on."""
        ruled = self._read(document)
        if ruled is None:
            return []
        traits = ruled.rules.traits
        return [(claim, traits[claim.id]) for claim in ruled.claims if claim.id in traits]

    def proposed(self, document: Document) -> tuple[list[Claim], Trace | None]:
        """What the rules propose, and what the learned step sees of the document: what it is trained on."""
        ruled = self._read(document, traced=True)
        return (ruled.claims, ruled.trace) if ruled else ([], None)

    def strange_names(self, document: Document) -> StrangeNames | None:
        """The names that may be clubs which the rules have not found: what that model is trained on."""
        if not self.reads(document.language):
            return None
        read, rows = self._named(document)
        return StrangeNames(read.text, rows, self._for(document.language or "en")[1].parts)

    def _named(self, document: Document) -> tuple[Document, list[Sentence]]:
        """The document as it is read, and its sentences with their names and figures."""
        language, namer, outlets, *_ = self._for(document.language or "en")
        if (text := with_plain_quotes(without_lead_ins(document, namer.parts))) != document.text:
            document = replace(document, text=text)
        rows = sentences(document, language, namer.parts.clipped)
        if not rows:
            return document, rows
        document = plainly(document, rows, namer.parts)
        text = document.text
        fill_items(text, rows, self.register.index.find(text), language.figures.read(text), language)
        name_members(text, rows, namer.parts)
        home = self.register.country_of(document.outlet, document.address)
        namer.name(text, rows, self.register.club_behind(document.outlet), home)
        outlets.name(text, rows)
        rows = without_bylines(document, rows, namer.parts)
        if self.judge and self.judge.clubs and len(text) <= LONGEST:
            StrangeNames(text, rows, namer.parts).name_clubs(self.judge.clubs)
        anaphors_of(language.code).settle(text, rows)
        if (text := without_ornaments(text, rows, language)) != document.text:
            document = replace(document, text=text)
        return document, rows

    def _read(self, document: Document, traced: bool = False) -> _Ruled | None:
        document, rows = self._named(document) if self.reads(document.language) else (document, [])
        if not rows:
            return None
        language, namer, _, chunker, pending = self._for(document.language or "en")
        text = document.text
        resolver = self._resolver(document, language, rows)
        elliptic = resolver.elliptic
        reader = EventReader(language, resolver)
        drafter = Drafter(resolver)
        assembler = Assembler(document, language, resolver, self.register, self.confidence)
        read: list[Reading] = []
        opened = False
        for number, row in enumerate(rows):
            nodes = chunker.nodes(row.items, text)
            resolver.see(nodes, row.block, row.is_question or row.kind is BlockKind.HEADING)
            if row.kind is BlockKind.HEADING:
                resolver.section, opened = _heading_club(nodes), False
            elif elliptic and (number == 0 or rows[number - 1].block != row.block):
                opening = _opening_club(nodes)
                if opening is not None or opened:
                    resolver.section, opened = opening, opening is not None
            place_people(nodes, language, terse=elliptic and row.kind is BlockKind.HEADLINE)
            events = reader.read(nodes, number)
            pending.mark(text, row, events)
            assembler.conditions.mark(row, nodes, events, number)
            spoken = [n for n in nodes.people if n.role != "aside"]
            local = [b for n in spoken for m in n.people if (b := m.being) is not None]
            if row.kind is BlockKind.HEADLINE:
                resolver.headlined.extend(b for b in local if resolver.is_player(b))
            elif row.block != rows[number - 1].block:
                drafter.open_paragraph()
            settle_outcomes(nodes, events)
            found = drafter.drafts(events, local, _continued(nodes), targets(nodes, number))
            found, is_opinion = without_opinions(nodes, found, language.words.get("opinion", frozenset()))
            if chunker.order is not None:
                nodes.sort(key=lambda node: node.start)  # what follows looks at distances in the text
            noticed = marks(row.items, language)
            found += assembler.enrich(number, row, nodes, noticed, events, found, drafter.topic, drafter.deal)
            cited = assembler.attribution.possible(row.items, noticed) if traced else []
            unsure = namer.may_be_clubs(text, row.items) if traced else []
            in_doubt = traced and pending.is_in_doubt(text, row, nodes, events)
            read.append(Reading(row, nodes, noticed, events, found, cited, unsure, is_opinion, in_doubt))
        drafts = [draft for reading in read for draft in reading.drafts]
        if drafter.capped:
            cap(drafts)
        claims = assembler.claims(drafts, drafter.presupposed)
        return _Ruled(claims, assembler, read, Trace(assembler, read) if traced else None)

    def _resolver(self, document: Document, language: Language, rows: list[Sentence]) -> Resolver:
        day: date | None = document.published.day if document.published else None
        elliptic = "dropped_subjects" in language.words["switches"]
        resolver = Resolver(self.register, day, elliptic, frozenset(language.preposition_roles))
        resolver.objects = language.words.get("object_forms", frozenset())
        own = self.register.club_behind(document.outlet)
        resolver.publisher = ClubName(own.name, own) if own else None
        resolver.main = _named_as_outlet(document, rows) or _main_club(rows)
        resolver.named = frozenset(i.value.key for row in rows for i in row.items if isinstance(i.value, ClubName))
        return resolver

    def _for(self, code: str) -> tuple[Language, Namer, OutletNamer, Chunker, Pending]:
        if code not in self._tools:
            language = load_language(code)
            namer = Namer(self.register, language)
            outlets = OutletNamer(self.register, language, namer.parts)
            self._tools[code] = (language, namer, outlets, Chunker(self.register, language), Pending(language))
        return self._tools[code]


def _main_club(rows: list[Sentence]) -> ClubName | None:
    """The club that a text names most; what stands in its first two blocks counts double."""
    named: Counter[str] = Counter()
    clubs: dict[str, ClubName] = {}
    for row in rows:
        for item in row.items:
            if item.kind is ItemKind.CLUB and isinstance(item.value, ClubName):
                named[item.value.key] += 2 if row.block < rows[0].block + 2 else 1
                clubs.setdefault(item.value.key, item.value)
    return clubs[named.most_common(1)[0][0]] if named else None


def _named_as_outlet(document: Document, rows: list[Sentence]) -> ClubName | None:
    """The club of a text that its outlet is called as, known to the register or not."""
    outlet = (document.outlet or "").casefold()
    named = (i.value for row in rows for i in row.items if i.kind is ItemKind.CLUB) if outlet else ()
    return next((n for n in named if isinstance(n, ClubName) and n.name.casefold() == outlet), None)


def _heading_club(nodes: list[Node]) -> ClubName | None:
    """The club that a heading consists of: "ASTON VILLA"."""
    clubs = [node for node in nodes if node.kind is NodeKind.CLUB]
    if len(clubs) != 1 or any(node.kind in (NodeKind.EVENT, NodeKind.PERSON) for node in nodes):
        return None
    return clubs[0].clubs[0].settled


def _opening_club(nodes: list[Node]) -> ClubName | None:
    """The club that an item of a round-up or a live blog begins with: "INTER - ...", "21:50 - Milan, ...", "Betis."."""
    at = 0
    while at < len(nodes) and (nodes[at].kind is NodeKind.FIGURE or nodes[at].key in _OPENING_MARKS):
        at += 1
    if at >= len(nodes) or nodes[at].kind is not NodeKind.CLUB or nodes[at].role is not None or nodes[at].owner:
        return None
    parted = at + 1 >= len(nodes) or nodes[at + 1].key in _OPENING_MARKS or nodes[at + 1].key == ","
    return nodes[at].clubs[0].settled if parted and len(nodes[at].clubs) == 1 else None


_OPENING_MARKS = frozenset({"-", "–", "—", ":", ".", "|", "•", "*", "(", ")"})


def _continued(nodes: Row) -> list[tuple[Being, Offsets]]:
    """The people of a sentence that goes on with a list: "The list includes A and B"."""
    if not nodes.has("list_continues"):
        return []
    start = next((at for at, node in enumerate(nodes) if node.has("list_continues")), len(nodes))
    people = [
        node
        for node in nodes[start:]
        if node.kind is NodeKind.PERSON and not node.owner and node.role in (None, "of", "goal")
    ]
    return [
        (b, (m.start, m.end)) for n in people for m in n.people if (b := m.being) is not None and m.name is not None
    ]

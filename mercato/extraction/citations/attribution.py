"""Who said it: the outlets and journalists that the text names, in order, and which claims each of them covers."""

import re
from bisect import bisect_left
from difflib import SequenceMatcher
from itertools import pairwise

import msgspec

from mercato.extraction.citations.chains import Chains
from mercato.extraction.citations.publisher import Publisher
from mercato.extraction.citations.source_names import (
    LEADING,
    is_label,
    is_platform,
    is_stranger,
    source_names,
    without_picture_credits,
)
from mercato.extraction.drafts.draft import Draft
from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import any_of, is_persons_name, name_words
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Mark
from mercato.model import Link, LinkKind, Span
from mercato.model.folding import fold
from mercato.register import Journalist, NameKind, Outlet, Register
from mercato.register.titles import outlet_articles

_RANKS = {"origin": -1, "before": 0, "told": 0, "relay": 1}  # by the cue before a name: "A, citing B", "B, via A"
POST_LENGTH = 700  # characters; a text this short is one post or one item, and what it cites covers all of it


class Citation(msgspec.Struct, eq=False):
    """The sources that a sentence cites, origin first."""

    links: list[Link] = []


class AttributionReader:
    """Reads citations sentence by sentence and gives each draft its chain."""

    def __init__(self, language: Language, register: Register, text: str, publisher: str | None) -> None:
        self.language = language
        self.register = register
        self.text = text
        self._publisher = Publisher(publisher, language.code, register)
        self.publisher_named: list[int] = []  # where the text cites its own outlet
        self.chains = Chains(language, register, text)
        self.citations: dict[int, Citation] = {}
        self.covered: list[tuple[Draft, Citation]] = []
        of = {word for word, role in language.preposition_roles.items() if role == "of"}
        self.openers = (
            language.words["conjunctions"]
            | language.words["breaks"]
            | language.words.get("sentence_openers", frozenset())
        )
        self._no_outlets = any_of(language.words.get("no_outlets", frozenset()))
        self.joints: frozenset[str] = language.words["conjunctions"] | of | {","}

    def read(self, number: int, row: Sentence, noticed: list[Mark]) -> None:
        """Notes what the sentence cites."""
        cues = [m for m in noticed if m.entry.category == "attribution"]
        if not cues and not any(i.kind is ItemKind.OUTLET or i.key == "(" for i in row.items):
            return
        citation = Citation()
        ordered: list[tuple[int, int, Link]] = []
        items = self._citable(row.items, cues)
        for at, item in enumerate(items):
            if item.kind is ItemKind.OUTLET or self._may_be_source(item):
                rank = self._rank(items, at, cues)
                self._note_rank(items, at, rank, cues)
                if rank is None and self._opens(items, at):
                    rank = SUBJECT
                if rank is not None:
                    link = self._link(item)
                    if link is not None and not self._publisher.is_meant(link, self.text):
                        ordered.append((rank, item.start, link))
        ordered.sort(key=lambda entry: (entry[0], entry[1]))
        citation.links = self.chains.of([link for _, _, link in ordered])
        continues = any(m.entry.name == "same" for m in cues) or self._by_town(items)
        if continues and not citation.links:
            previous = self._previous(number)
            citation.links = list(previous.links) if previous else []
        self.citations[number] = citation
        if any(m.entry.name == "back" for m in cues) and number - 1 not in self.citations:
            self.citations[number - 1] = Citation(list(citation.links))

    def _note_rank(self, items: list[Item], at: int, rank: int | None, cues: list[Mark]) -> None:
        """Notes a name that the text itself calls an origin or a relay; "en" and the like may tell a mere place."""
        roles, start = self.language.preposition_roles, items[at].start
        if not rank or roles.get(items[at - 1].key) == "place":
            return
        if rank == _RANKS["relay"]:
            self.chains.relays.add(start)
        cue = max((m for m in cues if m.entry.name in _RANKS and m.end <= start), key=lambda mark: mark.end)
        is_first = not any(item.kind is ItemKind.OUTLET and item.start >= cue.end for item in items[:at])
        if is_first and roles.get(cue.key) != "place":
            self.chains.said_ranks[start] = rank

    def _citable(self, items: list[Item], cues: list[Mark]) -> list[Item]:
        """The items but for picture credits, and for idioms with an outlet's name where no cue leads to that."""
        found = self._no_outlets.finditer(self.text, items[0].start, items[-1].end) if items else ()
        idioms = [idiom.span() for idiom in found if not _cites(idiom, cues)]
        plain = without_picture_credits(self.text, items)
        return [item for item in plain if not any(start <= item.start and item.end <= end for start, end in idioms)]

    def possible(self, items: list[Item], noticed: list[Mark]) -> list[Link]:
        """Whom a sentence may cite, for the learned step to weigh: also unknown names where a source would stand."""
        cues = [m for m in noticed if m.entry.category == "attribution"]
        items = self._citable(items, cues)
        known = [item for item in items if item.kind is ItemKind.OUTLET or self._may_be_source(item)]
        others = [run for run in source_names(self.text, items, cues, self.language) if run[0] not in known]
        inside = {item for run in others for item in items if run[0].start <= item.start < run[-1].end}
        known = [item for item in known if item not in inside]
        links = [link for item in (*known, *map(self._as_outlet, others)) if (link := self._link(item))]
        links += self._staff([item for item in items if item not in inside and item not in known], links)
        self.chains.meet(links)
        own = [link for link in links if self._publisher.is_meant(link, self.text)]
        self.publisher_named += [link.span.start for link in own if link.span]
        return [link for link in links if link not in own]

    def _staff(self, items: list[Item], links: list[Link]) -> list[Link]:
        """ "David Anderson of the Mirror": strangers who stand with an outlet as its journalists do."""
        outlets = [link for link in links if link.kind is LinkKind.OUTLET]
        people = (self._link(item) for item in items if outlets and is_stranger(item))
        return [one for one in people if one and any(self.chains.stands_with(one, o, loosely=False) for o in outlets)]

    def _as_outlet(self, run: list[Item]) -> Item:
        """Several items as one outlet; the register's, if it has the name in any language."""
        start, end = run[0].start, run[-1].end
        ids = {e.id for e in self.register.index.lookup(self.text[start:end]) if e.kind is NameKind.OUTLET}
        outlet = self.register.outlets[ids.pop()] if len(ids) == 1 else None
        return Item(ItemKind.OUTLET, start, end, KEYS[ItemKind.OUTLET], value=outlet)

    def _opens(self, items: list[Item], at: int) -> bool:
        """ "The Daily Express, leaning on what Romano has learned, says": an outlet that a sentence begins with."""
        if items[at].kind is not ItemKind.OUTLET:
            return False
        before = items[at - 1] if at else None
        opens = before is None or (at == 1 and (before.key in self.language.articles or before.key in self.openers))
        after = items[at + 1].key if at + 1 < len(items) else ""
        return opens and after not in (":", "'s", ")")

    def _previous(self, number: int) -> Citation | None:
        for earlier in range(number - 1, -1, -1):
            if earlier in self.citations and self.citations[earlier].links:
                return self.citations[earlier]
        return None

    def _may_be_source(self, item: Item) -> bool:
        """A person or a club's site who is a journalist or outlet by the register too; a stranger called a reporter."""
        if item.kind is ItemKind.CLUB:
            return self._outlet_named(item) is not None
        if item.kind is not ItemKind.PERSON:
            return False
        written = " ".join(self.text[item.start : item.end].split()).casefold()
        return written in self.register.journalist_names or (is_stranger(item) and self._is_called_reporter(item))

    def _is_called_reporter(self, item: Item) -> bool:
        """ "l'esperto di mercato X", "X, periodista"."""
        text, nouns = self.text, any_of(self.language.words["reporter_nouns"])
        if text.startswith(", ", item.end) and nouns.match(text, item.end + len(", ")):
            return True
        before = nouns.finditer(text, max(0, item.start - REACH_AFTER), item.start)
        return any(text[noun.end() : item.start].isspace() for noun in before)

    def _outlet_named(self, item: Item) -> Outlet | None:
        """ "(Athletic)": the outlet that a club's name in brackets stands for."""
        if self.text[item.start - 1 : item.start] != "(" or self.text[item.end : item.end + 1] not in (")", ","):
            return None
        written = self.text[item.start : item.end].casefold()
        if written in self.language.words.get("only_clubs", ()):
            return None
        is_own = isinstance(item.value, ClubName) and item.value.name.casefold() == written  # "(Roma)" is no Il Roma
        names = (written, *(f"{article} {written}" for article in sorted(self.language.articles) if not is_own))
        return next(filter(None, map(self.register.outlet_names.get, names)), None)

    def _rank(self, items: list[Item], at: int, cues: list[Mark]) -> int | None:
        """The lower, the nearer to the origin; None where the name is no source here."""
        item = items[at]
        if at and items[at - 1].key == "," and any(m.entry.name == "after" and m.start == item.end + 1 for m in cues):
            return 0  # "As relayed by A, B claim": a clause of its own
        before = [m for m in cues if m.entry.name in _RANKS and 0 <= item.start - m.end <= REACH_BEFORE]
        before = [m for m in before if self._is_near(items, m.end, item.start)]
        if before:
            nearest = max(before, key=lambda m: (m.end, abs(_RANKS[m.entry.name])))
            return _RANKS[nearest.entry.name]
        if items[at].key.startswith("@") or self.text[item.start] == "@":
            return 0
        for cue in cues:
            if (
                cue.entry.name == "after"
                and 0 <= cue.start - item.end <= REACH_AFTER
                and self._is_near(items, item.end, cue.start)
            ):
                return 0
        if self._in_brackets(items, at):
            return 0
        if at > 1 and self._chained(items, at):
            return self._rank(items, at - 2, cues)
        return None

    def _chained(self, items: list[Item], at: int) -> bool:
        """ "Sky and Di Marzio report": a second source joined to the first."""
        return items[at - 1].key in self.joints and (
            items[at - 2].kind is ItemKind.OUTLET or self._may_be_source(items[at - 2])
        )

    def _is_near(self, items: list[Item], start: int, end: int) -> bool:
        """Nothing but small words between a cue and its source."""
        return not any(
            (start <= i.start < end and i.kind in (ItemKind.CLUB, ItemKind.PERSON, ItemKind.MONEY)) or
            (start <= i.start < end and i.key in (".", ";", ":"))
            for i in items
        )  # fmt: skip

    def _in_brackets(self, items: list[Item], at: int) -> bool:
        """ "(Mail)" or "(Gazzetta dello Sport, in Italian)" at the end of an item."""
        if at == 0:
            return False
        labelled = items[at - 1].key == ":" and any(i.key in ("(", "[") for i in items[max(0, at - 4) : at])
        if not labelled and items[at - 1].key not in ("(", "[", "/", *name_words()["credits"]):
            return False
        return any(i.key in (")", "]") for i in items[at + 1 : at + 8])

    def _link(self, item: Item) -> Link | None:
        written = " ".join(self.text[item.start : item.end].split())
        span = Span(item.start, item.end, self.text[item.start : item.end])
        if is_platform(written) or is_label(self.text[item.start : item.end + 1]):
            return None
        source = item.value
        if item.kind is ItemKind.CLUB:
            source = self._outlet_named(item)
        if isinstance(source, Outlet):
            return Link(LinkKind.OUTLET, _as_cited(source, written), source.id, span)
        if isinstance(source, Journalist):
            return Link(LinkKind.JOURNALIST, source.name, source.id, span)
        if item.kind is ItemKind.PERSON and (journalist := self.register.journalist_names.get(written.casefold())):
            return Link(LinkKind.JOURNALIST, journalist.name, journalist.id, span)
        name = _from_handle(written) if written.startswith("@") else written
        if not name.strip() or is_platform(name):
            return None
        if name != written and (outlet := self.register.outlet_names.get(name.casefold())):
            return Link(LinkKind.OUTLET, outlet.name, outlet.id, span)  # an unknown handle spells out a known outlet
        if outlet := self.register.outlet_respaced(name):
            return Link(LinkKind.OUTLET, _as_cited(outlet, name), outlet.id, span)
        person = item.kind is ItemKind.PERSON or is_persons_name(name)
        return Link(LinkKind.JOURNALIST if person else LinkKind.OUTLET, name, None, span)

    def _by_town(self, items: list[Item]) -> bool:
        """ "the Roman newspaper": an outlet cited before, named by its town."""
        for first, second in pairwise(items):
            if second.key in self.language.words["outlet_nouns"] and (
                first.key in self.language.towns or first.kind in (ItemKind.CITY, ItemKind.DEMONYM)
            ):
                return True
            if first.key in self.language.words["outlet_nouns"] and second.key in self.language.towns:
                return True  # "il quotidiano romano"
        return False

    def cover(self, number: int, drafts: list[Draft]) -> None:
        """Notes that what a sentence cites is said of moves told before: "Palace get £60m, ESPN reports"."""
        citation = self.citations.get(number)
        if citation is not None and citation.links:
            self.covered.extend((draft, citation) for draft in drafts)

    def bind(self, drafts: list[Draft], rows: list[Sentence]) -> None:
        """Gives every draft the chain of its sentence; what a post or an item of a round-up cites covers all of it."""
        short = len(self.text) <= POST_LENGTH
        told: dict[int, set[int]] = {}
        for draft in drafts:
            told.setdefault(draft.sentence, set()).add(id(draft.being))
        citing = sorted(number for number, citation in self.citations.items() if citation.links)
        credited = {rows[number].block: number for number in citing if self._ends_item(rows, number)}
        for draft in drafts:
            citation = self.citations.get(draft.sentence)
            if citation is None or not citation.links:
                number = self._nearby(draft, rows, citing) if short else credited.get(rows[draft.sentence].block)
                number = self._carried(draft, rows, citing, told) if number is None else number
                citation = None if number is None else self.citations[number]
            draft.chain = list(citation.links) if citation else []
        for draft, citation in self.covered:
            draft.chain = draft.chain or list(citation.links)

    def _nearby(self, draft: Draft, rows: list[Sentence], citing: list[int]) -> int | None:
        """Of a post's sentences that cite somebody the nearest."""
        block = rows[draft.sentence].block
        # A credit in a later paragraph covers nothing before it but the headline.
        covering = (number for number in citing if not rows[number].block > block > rows[0].block)
        return min(covering, key=lambda number: abs(number - draft.sentence), default=None)

    def _carried(self, draft: Draft, rows: list[Sentence], citing: list[int], told: dict[int, set[int]]) -> int | None:
        """What the same paragraph goes on to say of a person after "according to": still by that source."""
        at = bisect_left(citing, draft.sentence)
        if not at or rows[number := citing[at - 1]].block != rows[draft.sentence].block:
            return None
        people = told.get(number, set())
        return number if id(draft.being) in people or not people else None

    def _ends_item(self, rows: list[Sentence], number: int) -> bool:
        """A bracketed credit at the end of a paragraph covers the paragraph."""
        row = rows[number]
        last = number + 1 >= len(rows) or rows[number + 1].block != row.block
        return last and ends_in_brackets(row)


def _cites(idiom: re.Match[str], cues: list[Mark]) -> bool:
    """Whether such words name the outlet after all: "laut der Welt", "AS reported", "im Bild-Podcast"."""
    if idiom.string.startswith("-", idiom.end()) or any(map(str.isupper, idiom[0].split())):
        return True
    led = any(cue.entry.name in LEADING and cue.start < idiom.start() <= cue.end + 1 for cue in cues)
    return led or any(cue.entry.name == "after" and cue.start == idiom.end() + 1 for cue in cues)


def ends_in_brackets(row: Sentence) -> bool:
    """Whether a sentence closes as a credit does: "(Mail)" or "[Mail]."."""
    keys = [item.key for item in row.items[-2:]]
    return not {")", "]"}.isdisjoint(keys) and keys[-1] in (")", "]", ".")


SUBJECT = 1  # the rank of an outlet that is a sentence's subject: whoever it cites there comes before it
REACH_BEFORE = 45  # characters between "according to" and its source: "the Italian newspaper", "a report in"
REACH_AFTER = 30
_MISSPELT = 0.88  # share of like letters: two may differ in a name of three words


def _as_cited(outlet: Outlet, written: str) -> str:
    """An outlet's name; as written where that is a title, a branch, a sister or a spelling of it: "Sunday Mirror"."""
    own, cited = fold(outlet.name).split(), fold(written).split()
    if title := next((title for title in outlet.titles if fold(title).split() == cited), None):
        return title
    if own != cited and "".join(own) == "".join(cited):
        return written if written[0].isalpha() else outlet.name
    declined = len(own) >= len(cited) and all(map(str.startswith, cited, own, strict=False))
    if declined or _is_misspelt(" ".join(own), " ".join(cited)) or set(own) <= set(cited) or set(cited) <= set(own):
        return outlet.name
    telling = set(cited) - outlet_articles() - name_words()["outlet_kinds"]
    sister = not telling.isdisjoint(own) and not telling.issubset(own)
    return written if sister or own[:1] == cited[:1] else outlet.name


def _is_misspelt(own: str, cited: str) -> bool:
    """ "gazzetta della sport". In a shorter name a letter may make a sister: "yahoo sport"."""
    is_as_long = own.count(" ") > 1 and abs(len(own) - len(cited)) <= 1
    return is_as_long and SequenceMatcher(None, own, cited).ratio() > _MISSPELT


def _from_handle(handle: str) -> str:
    """A handle as a name: "@TheAthleticFC" reads "The Athletic FC"."""
    body = handle.lstrip("@").replace("_", " ").strip()
    spaced = "".join(
        f" {c}" if at and c.isupper() and not body[at - 1].isupper() and body[at - 1] != " " else c
        for at, c in enumerate(body)
    )
    return " ".join(word[:1].upper() + word[1:] for word in spaced.split())

"""Which club is meant by a name that several have, or that is short for a longer one."""

from collections import Counter
from collections.abc import Sequence, Set
from functools import cached_property

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.regions import regional_words
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.whereabouts import alluded_countries
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import Club, NameEntry, NameKind, Register
from mercato.register.index import fold_name
from mercato.register.matching import club_names

# A country is named in passing where another's clubs are named more than this many times as often.
_IN_PASSING = 3


class Named(Counter[str]):
    """How often a text names each club beyond doubt; the country where it is written, and those that it alludes to."""

    home: str | None = None
    alluded: Set[str] = frozenset()


class ClubChoice:
    """Chooses among clubs by those that a text names beyond doubt: `named`, with how often."""

    def __init__(self, register: Register) -> None:
        self.register = register
        self.words = name_words()
        self.shared = {fold_name(shared.name): shared.ids for shared in register.shared_names}

    def tagged(self, tag: str) -> tuple[NameEntry, ...]:
        """The clubs that a hashtag may be the code or the name of, in any case: "cfc", "realmadrid"."""
        entries = self.register.index.lookup(self._run_together.get(fold_name(tag), tag))
        return tuple(entry for entry in entries if entry.kind is NameKind.CLUB)

    @cached_property
    def _run_together(self) -> dict[bytes, str]:
        names = (name for club in self.register.clubs.values() if club.shipped for name in club_names(club))
        return {fold_name(name).replace(b" ", b""): name for name in names if " " in name}

    def among(self, ids: list[str], name: str, named: Counter[str]) -> str:
        """The club that the document names otherwise, else one of the countries it is about, else the best known."""
        mentioned = [id_ for id_ in ids if named[id_]]
        if mentioned:
            return max(mentioned, key=lambda id_: named[id_])
        countries = Counter(self.register.clubs[id_].country for id_ in named.elements())
        told = {id_: countries[self.register.clubs[id_].country] for id_ in ids}
        near = [id_ for id_ in ids if told[id_] * _IN_PASSING >= max(told.values())]
        for id_ in self.shared.get(fold_name(name), ()):
            if id_ in near:
                return id_  # the one meant by default
        return min(near, key=self._obscurity)

    def locate(self, text: str, rows: Sequence[Sentence], named: Named, parts: WordParts, outlet: str | None) -> None:
        """Notes where a text is written, in the `outlet`'s country or else its language's, and those it alludes to."""
        places = ((row.items, at) for row in rows for at, item in enumerate(row.items) if len(item.names) > 1)
        shared = [(items, at) for items, at in places if sum(e.kind is NameKind.CLUB for e in items[at].names) > 1]
        foreign = parts.language.words.get("foreign_articles", ())
        is_abroad = any(at and items[at - 1].key in foreign for items, at in shared)
        named.home = None if is_abroad else outlet or parts.language.country
        if named.home and shared:
            named.alluded = alluded_countries(text, rows, parts)

    def at_home(self, ids: list[str], name: str, named: Named) -> list[str]:
        """Of the clubs of one name those of the writer's country, unless the text points to that of another.

        "O Inter" is Porto Alegre's in a Brazilian paper, but Milan's beside Chelsea: all the world knows that one.
        """
        clubs = self.register.clubs
        own = [id_ for id_ in ids if clubs[id_].country == named.home and clubs[id_].shipped]
        abroad = {clubs[id_].country for id_ in named} - {named.home}
        if not own or any(clubs[id_].country in (abroad | named.alluded) - {named.home} for id_ in ids):
            return ids
        return ids if abroad and name.lower() in self.words["known_abroad"] else own

    def settle_bare(self, text: str, places: list[tuple[list[Item], int]], named: Named, parts: WordParts) -> None:
        """ "dejar Racing" is said in America, "dejar el Racing" in Spain.

        In headlines and lists Spain leaves the article out too; they tell nothing in a text on one of its clubs.
        """
        clubs = self.register.clubs
        for word in parts.language.words.get("american_without_article", ()):
            found = [(items, at) for items, at in places if text[items[at].start : items[at].end].lower() == word]
            if not found or any(parts.is_definite(*place) for place in found):
                continue
            bearers = self.shared[fold_name(word)]
            american = [id_ for id_ in bearers if clubs[id_].country.lower() in self.words["spanish_america"]]
            is_told = {clubs[id_].country for id_ in bearers} & {clubs[id_].country for id_ in named}
            is_bare = any(_lacks_article(*place, parts.language) for place in found)
            if any(named[id_] for id_ in bearers) or (is_told and not is_bare):
                continue
            club = clubs[self.among(self.at_home(american, word, named), word, named)]
            for item in (items[at] for items, at in found if items[at].kind is ItemKind.CLUB):
                item.value = ClubName(club.name, club)

    def hinted(self, items: Sequence[Item], named: Counter[str]) -> set[str]:
        """Of clubs that share a name, the one whose town or nickname the text has: "o Inter" in "Porto Alegre"."""
        meanings = {id(item.names): item.names for item in items}.values()
        called = [{entry.id for entry in names if entry.kind is NameKind.CLUB} for names in meanings]
        others = (entry for names, clubs in zip(meanings, called, strict=True) if not clubs for entry in names)
        hints = {entry.id for entry in others if entry.kind in (NameKind.CITY, NameKind.CLUB_NICKNAME)}
        fitting = (clubs & hints for clubs in called if len(clubs) > 1 and clubs.isdisjoint(named))
        return {id_ for ids in fitting if len(ids) == 1 for id_ in ids if self.register.clubs[id_].shipped}

    def _obscurity(self, id_: str) -> tuple[bool, bool, int, int, str]:
        """The less of a club is said all over the world, the fewer names it has."""
        club = self.register.clubs[id_]
        competition = self.register.competitions.get(club.league)
        names = len(club.names) + len(club.nicknames)
        return (not club.shipped, club.gender != "m", competition.tier if competition else 9, -names, id_)

    def of_region(self, word: str, named: Counter[str]) -> Club | None:
        """ "les Bretons" in a text about Brest."""
        clubs = (self.register.clubs[id_] for id_, _ in named.most_common())
        return next((club for club in clubs if word in regional_words(club)), None)

    def is_far_fetched(self, name: object, written: str, named: Counter[str], is_plain: bool) -> bool:
        """Whether a nickname is too little for a club that the text doesn't name: "the Pirates", "los celestes".

        One that `is_plain` is plural and has no other bearer; it holds among clubs of its country: "i rosanero".
        """
        if not isinstance(name, ClubName) or name.club is None or not name.nickname or named[name.key]:
            return False
        if written.lower() in self.words["commonplace"]:
            return not name.is_national
        if is_plain and any(self.register.clubs[id_].country == name.club.country for id_ in named):
            return False
        competition = self.register.competitions.get(name.club.league)
        return bool(named) and written.islower() and competition is not None and competition.tier > 1

    def lengthen(self, text: str, rows: Sequence[Sentence], language: Language) -> None:
        """ "Rovers" in a text about Sligo Rovers: a short name is the club that the text names with it."""
        short: dict[str, list[tuple[int, Item]]] = {}
        clubs: list[tuple[int, str, ClubName]] = []
        for number, row in enumerate(rows):
            for item in row.items:
                if item.names or item.kind is ItemKind.CLUB:
                    written = text[item.start : item.end].lower()
                    if written in self.words["shortened"] and text[item.start].isupper():
                        short.setdefault(written, []).append((number, item))
                    elif isinstance(item.value, ClubName) and not item.value.nickname:
                        clubs.append((number, written, item.value))
        for word, places in short.items():
            first = places[0][0] if "any_united" in language.words["switches"] else 0
            if (name := self._in_full(word, first, clubs)) is not None:
                for _, item in places:
                    item.become(ItemKind.CLUB, ClubName(name.name, name.club, nickname=True))

    def _in_full(self, word: str, first: int, clubs: list[tuple[int, str, ClubName]]) -> ClubName | None:
        """The most named of the `clubs` that a word is short for, which first stands in the sentence `first`.

        "United want Newcastle's captain": a word that all the world uses for one club is another's only where the text
        writes that one with it, or has named it in an earlier sentence; abroad only the former.
        """
        usual = self.register.clubs.get(self.shared[fold_name(word)][0]) if word in self.words["renowned"] else None
        bearers = [(number, written, name) for number, written, name in clubs if word in name.name.lower().split()]
        meant = {
            name.key
            for number, written, name in bearers
            if usual is None or name.key == usual.id or number < first or word in written.split()
        }
        counts = Counter(name.key for _, _, name in bearers if name.key in meant)
        if not counts:
            return ClubName(usual.name, usual) if usual else None
        return max((name for _, _, name in bearers), key=lambda name: (counts[name.key], name.club is usual))

    def both(self, text: str, items: list[Item]) -> list[Item]:
        """ "both Manchester clubs": a name for two clubs at once becomes a list of them, each with all its words."""
        out: list[Item] = []
        for item in items:
            if item.kind is not ItemKind.CLUB or text[item.start : item.end].lower() not in self.words["pairs"]:
                out.append(item)
                continue
            one, other = (
                Item(ItemKind.CLUB, item.start, item.end, KEYS[ItemKind.CLUB], value=ClubName(club.name, club))
                for club in map(self.register.clubs.__getitem__, self.shared[fold_name(text[item.start : item.end])])
            )
            out += (one, Item(ItemKind.MARK, item.end, item.end, ","), other)
        return out


def _lacks_article(items: list[Item], at: int, language: Language) -> bool:
    """Whether a name stands right behind a preposition, and in no list of clubs."""
    is_listed = any(item.kind is ItemKind.CLUB for item in items[at + 2 : at + 3])
    return at > 0 and items[at - 1].key in language.preposition_roles and not is_listed

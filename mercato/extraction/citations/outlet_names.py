"""Outlets that the name index misses: "dalla Stampa", "des Guardians", "Radio Marca Sevilla", "Foot365"."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import pairwise

from mercato.extraction.citations.source_names import LEADING, beside_report, runs
from mercato.extraction.grammar.items import KEYS, NATIONS, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import QUOTES
from mercato.extraction.grammar.word_lists import name_words, towns
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.extraction.phrases.cells import marks
from mercato.extraction.phrases.nodes import Mark
from mercato.register import NameKind, Outlet, Register
from mercato.register.index import fold_name
from mercato.register.matching import UNITED_KINGDOM, same_nation
from mercato.register.titles import outlet_articles

_GAP = 2  # characters between a name and its cue: a space and a quote
_SHORTEST = 3  # letters of a strange name: "U21" is none
_CLOSING = (",", ".", ":", ")")
_Run = list[Item]
_Found = tuple[_Run, Outlet | None]


class OutletNamer:
    """Settles the outlets that the name index has missed, cut in two, or taken for a namesake."""

    def __init__(self, register: Register, language: Language, parts: WordParts) -> None:
        self.register = register
        self.language = language
        self._parts = parts
        self._joined = language.words.get("joined_articles", frozenset())
        self._articles = language.articles | self._joined
        self._behind_nation = language.words["outlet_nouns"] | {"'s"} | QUOTES
        self._bent: dict[bytes, Outlet] = {}
        # By a name of one word, the outlets that have it with one word more: "Record" for "Daily Record".
        self._longer: dict[bytes, dict[str, Outlet]] = defaultdict(dict)
        for outlet in register.outlets.values():
            if not outlet.clubs:
                self._learn(outlet)

    def _learn(self, outlet: Outlet) -> None:
        """Where all nouns have a capital, "der Presse" is the press."""
        like_nouns = outlet.language == self.language.code and "capitalised_nouns" in self.language.words["switches"]
        for name in (outlet.name, *(name.text for name in outlet.names)):
            words = fold_name(name).split()
            if len(words) > 1 and words[0].decode() in outlet_articles():
                words = words[1:]
                if not (like_nouns and len(words) == 1):
                    self._bent.setdefault(b" ".join(words), outlet)
            elif len(words) == 2 and name == outlet.name and not any(map(self.register.is_club, name.split())):
                for word in words:
                    self._longer[word][outlet.id] = outlet
            for ending in self.language.words.get("joined_genitive", ()):
                self._bent.setdefault(b" ".join(words) + ending.encode(), outlet)

    def name(self, text: str, rows: list[Sentence]) -> None:
        """Makes one item of each such name, with the outlet that is meant."""
        for row in rows:
            capitalised = list(runs(text, row.items, self.language))
            found = [
                *self._namesakes(text, row.items, capitalised),
                *self._of_stations(text, capitalised),
                *self._of_places(text, capitalised),
                *self._of_other_nations(text, row.items),
                *self._behind_articles(text, row.items, capitalised),
                *self._in_pieces(text, capitalised),
                *self._with_towns(text, row.items, capitalised),
                *self._strangers(text, row.items, capitalised),
            ]
            for run, outlet in found:
                if all(item in row.items for item in run):
                    at = row.items.index(run[0])
                    whole = Item(ItemKind.OUTLET, run[0].start, run[-1].end, KEYS[ItemKind.OUTLET], value=outlet)
                    row.items[at : at + len(run)] = [whole]
        names = (item.value for row in rows for item in row.items if isinstance(item.value, ClubName))
        of_clubs: set[object] = {name.club.country for name in names if name.club}
        for row in rows:
            for at, item in enumerate(row.items):
                if isinstance(item.value, Outlet):
                    word, nations = text[item.start : item.end], self._nations_beside(row.items, at)
                    meant = self._meant(item.value, word, nations, of_clubs)
                    item.value = self._abroad(meant, word, nations) if nations else meant

    def _namesakes(self, text: str, items: list[Item], capitalised: list[_Run]) -> Iterator[_Found]:
        """ "the Ipswich Star", "Folha do Guajará": a word that many outlets have is not the one known by it alone."""
        words = name_words()
        for run in (run for run in capitalised if len(run) > 1):
            if sum(item.kind is ItemKind.OUTLET for item in run) != 1:
                continue
            opening = text[run[0].start : run[0].end].lower()
            is_numbered = opening in words["outlet_kinds"] and len(run) == 2 and run[1].kind is ItemKind.NUMBER  # "TV2"
            is_pair = len(run) == 2 and text[run[0].end] == " "
            if is_numbered or opening in words["outlet_openings"] or (is_pair and self._is_local(text, items, *run)):
                yield run, None

    def _is_local(self, text: str, items: list[Item], first: Item, last: Item) -> bool:
        """Whether a title and the word beside it are one name: "the Surrey Mirror", "secondo Sport Parma,"."""
        words, at = name_words(), items.index(first)
        opening, ending = (text[item.start : item.end].lower() for item in (first, last))
        is_ended = text.startswith(_CLOSING, last.end)
        if last.kind is ItemKind.OUTLET:
            is_at_home = isinstance(last.value, Outlet) and opening == last.value.city.lower()
            is_local = ending in words["local_titles"] and not is_at_home
            return is_local and self._may_be_place(first) and (is_ended or self._parts.is_definite(items, at))
        if opening.split()[-1] not in words["leading_titles"] or ending in words["outlet_kinds"] or not is_ended:
            return False
        if isinstance(name := last.value, PersonName):  # "ha detto alla Gazzetta Brenna."
            is_told = at > 0 and self.language.preposition_roles.get(items[at - 1].key) == "goal"
            return not (is_told or name.people or " " in name.name)
        return not any(item.kind is ItemKind.CLUB for item in items[at + 3 : at + 4])  # "la Gazzetta Milan, Inter e"

    def _may_be_place(self, item: Item) -> bool:
        """A town, a club that is called after one, or a strange word."""
        if isinstance(item.value, ClubName):
            return not item.value.nickname
        is_place = item.may_be_town or item.key.title() in towns(self.language.code)
        return is_place or (item.kind is ItemKind.WORD and not self._parts.is_word(item.key))

    def _of_stations(self, text: str, capitalised: list[_Run]) -> Iterator[_Found]:
        """ "BBC Radio Stoke", "told BBC Leeds:": the place is no club. But "according to the BBC Leeds want him"."""
        words = name_words()
        for run in (run for run in capitalised if len(run) > 1):
            first, last = run[0], run[-1]
            if not (isinstance(first.value, Outlet) and (last.may_be_town or last.kind is ItemKind.CLUB)):
                continue
            before = text[first.start : last.start].lower().split()[-1]
            is_ended = text.startswith(_CLOSING, last.end)
            if before in words["stations"] or (before in words["networks"] and is_ended):
                yield run, first.value

    def _of_places(self, text: str, capitalised: list[_Run]) -> Iterator[_Found]:
        """ "La Stampa di Novara": the town is no club. "Gazzetta del Salento" is a paper of its own.

        Not so "le parole alla Gazzetta di Mancini", nor where any noun looks like a title: "ein Bild von Luzern".
        """
        for first, joint, place in (run for run in capitalised if len(run) == 3 and not self._parts.nouns):
            if not (isinstance(outlet := first.value, Outlet) and text[joint.start].islower()):
                continue
            title = text[first.start : first.end].lower().split()[-1]
            is_another = title in name_words()["titles_of_places"] and not self._is_its_town(outlet, place)
            is_region = is_another and place.kind is not ItemKind.CLUB  # behind an article a town's name is a club's
            if is_region if joint.key in self._joined else place.may_be_town:
                yield [first, joint, place], None if is_another else outlet

    def _is_its_town(self, outlet: Outlet, place: Item) -> bool:
        """Towns are known by their clubs: "Napoli" is Naples."""
        there = self.register.index.ids(outlet.city, NameKind.CITY)
        return any(entry.kind is NameKind.CITY and entry.id in there for entry in place.names)

    def _of_other_nations(self, text: str, items: list[Item]) -> Iterator[_Found]:
        """ "the Indian Express", "the Times of Malta", "the Guardian Nigeria,": none is the paper known by the word."""
        for at, item in enumerate(items):
            if not isinstance(outlet := item.value, Outlet):
                continue
            word = text[item.start : item.end]
            if word.lower().split()[-1] not in name_words()["local_titles"]:
                continue
            behind = items[at + 1 : at + 4]
            forms = [items[at - 1 : at + 1]] if at and items[at - 1].kind is ItemKind.DEMONYM else []
            if len(behind) > 1 and self.language.preposition_roles.get(behind[0].key) == "of":
                forms.append([item, *behind[:2]])
            elif len(behind) > 1 and behind[1].key in (",", ".", ")"):
                forms.append([item, behind[0]])
            for run in forms:
                nations = {one.value for one in run if one.kind in NATIONS and text[one.start].isupper()}
                if not nations or any(text[one.end : following.start] != " " for one, following in pairwise(run)):
                    continue
                meant = self._abroad(self._meant(outlet, word, nations, set()), word, nations)
                if not any(_same_state(meant.country, str(one)) for one in nations):
                    yield run, None

    def _behind_articles(self, text: str, items: list[Item], capitalised: list[_Run]) -> Iterator[_Found]:
        """Names whose own article is dropped or the sentence's, or that are declined, where a source would stand."""
        for run in capitalised:
            first = run[0]
            outlet = self._bent.get(fold_name(text[first.start : run[-1].end]))
            if outlet is None or (len(run) == 1 and (first.kind is ItemKind.GROUND or isinstance(first.value, Outlet))):
                continue
            at = items.index(first)
            if at == 1 and items[0].key == "(":  # a credit by itself: "(Athletic - subscription required)"
                yield run, outlet
            article = next((item for item in reversed(items[:at]) if item.key not in QUOTES), None)
            if article is None or article.key not in self._articles:
                continue
            following = items[at + len(run) : at + len(run) + 1]
            if isinstance(first.value, ClubName) and not self._is_no_club(first.value, following):
                continue
            end = run[-1].end
            reported = first.kind is ItemKind.OUTLET or beside_report(text, article.start, end, self.language)
            if reported or self._has_titles_capital(items, at) or self._is_beside_cue(items, article, end):
                yield run, outlet

    def _has_titles_capital(self, items: list[Item], at: int) -> bool:
        """ "à l'Equipe": a common word has a capital only as a title, or as a part of one: "l'Equipe de France"."""
        if items[at].kind is not ItemKind.WORD or "capitalised_nouns" in self.language.words["switches"]:
            return False
        if items[at].key in name_words()["organisation"]:
            return False  # "na Arena"
        return not any(item.kind in NATIONS or item.kind is ItemKind.CITY for item in items[at + 1 : at + 3])

    def _is_no_club(self, club: ClubName, following: list[Item]) -> bool:
        """Where clubs take no article, "the Athletic" is none; but "the Athletic winger" is of one."""
        described = any(item.key in self.language.words["position_nouns"] for item in following)
        return not (self._joined or club.nickname or described)

    def _is_beside_cue(self, items: list[Item], article: Item, end: int) -> bool:
        """Whether a cue stands next to a name with its article, or a journalist does."""
        for cue in marks(items, self.language):
            if cue.entry.category != "attribution" or cue.entry.name == "unnamed":
                continue
            leads = cue.start < article.start <= cue.end + _GAP
            if leads or (cue.entry.name == "after" and 0 <= cue.start - end <= _GAP):
                return True
        at = items.index(article)
        return any(item.kind is ItemKind.OUTLET for item in (*items[max(0, at - 2) : at], *items[at + 2 : at + 4]))

    def _in_pieces(self, text: str, capitalised: list[_Run]) -> Iterator[_Found]:
        """A known outlet with a word that outlets have: "Rai Sports" is that one, "Radio Sport Valencia" another."""
        for run in capitalised:
            if len(run) < 2 or not run[0].kind is run[1].kind is ItemKind.OUTLET:
                continue
            words = [text[item.start : item.end].lower() for item in run]
            rest = [item for item, word in zip(run, words, strict=True) if word not in name_words()["outlet_kinds"]]
            if len(rest) <= 1:
                known = rest[0].value if rest else None
                yield run, known if isinstance(known, Outlet) else None

    def _with_towns(self, text: str, items: list[Item], capitalised: list[_Run]) -> Iterator[_Found]:
        """ "COPE Málaga", "según Granada Hoy": the town in the name of a local outlet is no club."""
        if "local_outlets" not in self.language.words["switches"]:
            return
        for run in capitalised:
            rest = [item for item in run if not item.may_be_town]
            if not rest or len(rest) != len(run) - 1:
                continue
            at = items.index(run[0])
            led = at > 0 and items[at - 1].key in self.language.words["before_outlets"]
            titled = text[run[0].start : run[-1].end].split()[0].lower() in self.language.articles
            if len(run) == 2 and run[0].kind is ItemKind.OUTLET:
                yield run, run[0].value if isinstance(run[0].value, Outlet) else None
            elif led and (titled or all(item.kind in (ItemKind.WORD, ItemKind.OUTLET) for item in rest)):
                yield run, None

    def _strangers(self, text: str, items: list[Item], capitalised: list[_Run]) -> Iterator[_Found]:
        """ "according to Sportando", ", Foot365 reports.": a strange name at a cue is neither a person nor a club.

        Whoever speaks in a sentence with a quotation is a person, however strange his name.
        """
        strange = [run for run in capitalised if self._is_unlisted(text, run)]
        cues = [cue for cue in marks(items, self.language) if self._only_cites(text, cue)] if strange else []
        for run in strange if cues else ():
            before, behind = items[: items.index(run[0])], items[items.index(run[-1]) + 1 :]
            if before and behind and {before[-1].key, behind[0].key} <= QUOTES:
                before, behind = before[:-1], behind[1:]
            if QUOTES.isdisjoint(item.key for item in (*before, *behind)) and self._is_cited(before, behind, cues):
                yield run, None

    def _only_cites(self, text: str, cue: Mark) -> bool:
        """ "according to" is followed by a source; "in", "sur" and "via" by a place more often."""
        if cue.entry.category != "attribution":
            return False
        words = text[cue.start : cue.end].lower().split()
        is_small = cue.entry.name in ("told", "relay") or words[0] in self.language.preposition_roles
        return not is_small or len(words) > 2

    def _is_unlisted(self, text: str, run: _Run) -> bool:
        """Whether a name is one word that no list has, perhaps with a word that outlets have; or has figures.

        Where all nouns have a capital, no list has them all.
        """
        words, parts = [item for item in run if item.kind is not ItemKind.NUMBER], self._parts
        if not words:
            return False
        first, *others = words
        word, name = text[first.start : first.end], first.value
        is_nobody = isinstance(name, PersonName) and not name.people and name.name == word
        if not (is_nobody or first.kind is ItemKind.WORD) or first.names:
            return False
        if not name_words()["outlet_kinds"].issuperset(word.lower().split()[1:] + [item.key for item in others]):
            return False
        head, platforms = word.split()[0], name_words()["platforms"]
        is_word = parts.nouns or any(head.lower() in some for some in (parts.common, parts.vocabulary, platforms))
        is_known = is_word or parts.is_surname(head) or parts.is_given_name(head)
        return len(head) >= _SHORTEST and (len(words) < len(run) or not is_known)

    def _is_cited(self, before: list[Item], behind: list[Item], cues: list[Mark]) -> bool:
        """Whether a cue leads to the name between these items; a mere verb must have no other subject."""
        small = self._articles | self.language.words["outlet_nouns"]
        while before and (before[-1].key in small or before[-1].kind is ItemKind.DEMONYM):
            if any(cue.end == before[-1].end for cue in cues):
                break
            before = before[:-1]
        if not before:
            return False
        for cue in cues:
            leads = cue.end == before[-1].end and cue.entry.name in LEADING
            if leads and cue.entry.name != "after":
                is_verb = any(c.entry.name == "after" and (c.start, c.end) == (cue.start, cue.end) for c in cues)
                return not is_verb or all(item.kind is ItemKind.MARK for item in before[-2:-1])  # "Braga garante X"
            if cue.entry.name == "after" and (leads or (behind and cue.start == behind[0].start)):
                opening = [item.key for item in before if item.end <= cue.start]
                return opening[-1:] == [","] and all(i.kind is ItemKind.MARK for i in behind if i.start >= cue.end)
        return False

    def _nations_beside(self, items: list[Item], at: int) -> set[object]:
        """The countries told with a name: "the Mexican paper Record", "Sky in Italy"."""
        before = (items[place] for place in reversed(range(at)) if items[place].key not in self._behind_nation)
        beside = [next(before, items[at])]
        if at + 2 < len(items) and self.language.preposition_roles.get(items[at + 1].key) in ("of", "place"):
            beside.append(items[at + 2])
        return {item.value for item in beside if item.kind in NATIONS}

    def _meant(self, outlet: Outlet, word: str, nations: set[object], of_clubs: set[object]) -> Outlet:
        """Of outlets called alike, that of the country told; else one in the text's language, by clubs or accents."""
        if word.lower() in name_words()["outlet_kinds"] or fold_name(word) not in self._longer:
            return outlet
        others = list(self._longer[fold_name(word)].values())
        if not nations and outlet.language != self.language.code:
            others = [other for other in others if other.language == self.language.code]
            nations = of_clubs | {other.country for other in others if word in other.name and not word.isascii()}
        there = [other for other in others if other.country in nations]
        return there[0] if len(there) == 1 and outlet.country not in nations else outlet

    def _abroad(self, outlet: Outlet, name: str, nations: set[object]) -> Outlet:
        """ "Germany's Sky Sports", "der englische Express": the outlet that is called so in the country told."""
        first, *rest = name.lower().split()
        kinds = name_words()["outlet_kinds"]
        ids = self.register.index.ids(first, NameKind.OUTLET) if first not in kinds and kinds.issuperset(rest) else ()
        called = {outlet.id: outlet} | {id_: self.register.outlets[id_] for id_ in ids}
        there = [one for one in called.values() if any(same_nation(one.country, str(nation)) for nation in nations)]
        return there[0] if len(there) == 1 else outlet


def _same_state(one: str, other: str) -> bool:
    """England's papers have their Scottish editions."""
    return one == other or (same_nation(one, UNITED_KINGDOM) and same_nation(other, UNITED_KINGDOM))

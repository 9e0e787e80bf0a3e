"""The part of a club's name that is its own, mostly a town; and how to tell it from a player who stands beside one."""

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.word_lists import club_words, name_words, towns
from mercato.extraction.mentions.designators import designator_at, is_link, touches
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.word_parts import WordParts

_LONGEST = 4  # items: "São Pedro da Cova"
_IN_CORES = frozenset(
    {ItemKind.WORD, ItemKind.PERSON, ItemKind.CITY, ItemKind.COUNTRY, ItemKind.DEMONYM, ItemKind.GROUND}
)


class Cores:
    """Judges the items of one sentence, by their places."""

    def __init__(self, text: str, items: list[Item], parts: WordParts) -> None:
        self._text, self._items, self._parts = text, items, parts

    def may_be(self, at: int) -> bool:
        """Whether it is no word that is read, and nobody of the text: "SV Horn", but "weil der FC Tim Horn holt"."""
        item, written, parts = self._items[at], self._written(at), self._parts
        if item.kind not in _IN_CORES or not self._has_capital(at) or self._is_designator(at):
            return False
        if item.kind is ItemKind.CITY or self._is_prefix(at):
            return True
        others = name_words()["organisation"], name_words()["outlet"], club_words()["women"]
        read = parts.vocabulary, parts.language.words.get("capital_words", frozenset())
        if any(item.key in words for words in (*others, *read)) or parts.is_noun(item.key):
            return False
        if (item.kind is ItemKind.PERSON and " " in written) or parts.is_well_known(written):
            return False
        return not (parts.is_surname_in(self._text, item.start, len(written)) or self._is_first_name(at))

    def is_town(self, at: int) -> bool:
        """Whether it is a town, or nothing else that is known: in "weil der VfB Undav holt" it is a player."""
        item, written, parts = self._items[at], self._written(at), self._parts
        if item.kind not in (ItemKind.WORD, ItemKind.CITY) or not self.may_be(at):
            return False
        if item.kind is ItemKind.CITY:
            return True
        if self._is_prefix(at):
            return written.lower() not in name_words()["particles"] - club_words()["saints"]
        if parts.is_mere_word(item.key) and (parts.nouns or opens(self._items, at)):
            return False
        return not (parts.is_surname(written) or parts.is_given_name(written) or parts.is_borne(written))

    def is_listed(self, at: int) -> bool:
        """Whether the gazetteer has it as a town; people may be called so too."""
        return self._written(at) in towns(self._parts.language.code) and self.may_be(at)

    def ends_like_a_town(self, at: int) -> bool:
        """ "Telford United": a town, or a word that ends like one; a surname too, before a verb of several."""
        items = self._items
        ends_so = items[at].key.endswith(tuple(club_words()["town_endings"])) and self.may_be(at)
        if not (ends_so or self.is_listed(at)):
            return False
        is_team = at + 2 < len(items) and items[at + 2].key in self._parts.language.words.get("plural", ())
        return is_team or not self._parts.is_surname(items[at].key)

    def is_called_after_country(self, at: int) -> bool:
        """Whether it ends the name of a place that is called after a country: "New Mexico"."""
        is_country = self._items[at].kind is ItemKind.COUNTRY
        return is_country and touches(self._text, self._items, at) and self._is_prefix(at - 1)

    def end(self, first: int) -> int:
        """The last item of the one that begins at `first`: "Bad Ischl", "Schott Mainz"."""
        items, end = self._items, first
        for at in range(first + 1, first + _LONGEST):
            if not touches(self._text, items, at):
                break
            if items[at].key in ("-", "/", ".") or (is_link(self._text, items[at]) and self._is_prefix(first)):
                continue
            is_bound = self._is_prefix(end) and not is_link(self._text, items[at - 1])
            is_seat = at == first + 1 and items[at].may_be_town
            if not (is_bound or is_seat or (self.is_town(at) and items[at - 1].key != ".")):
                break
            end = at
        return end

    def start(self, last: int, floor: int) -> int:
        """The first item of the one that ends at `last`, `floor` at the earliest: "São José", "Hayes & Yeading"."""
        items, start = self._items, last
        for at in range(last - 1, max(last - _LONGEST, floor - 1), -1):
            if not touches(self._text, items, at + 1):
                break
            if items[at].key in ("&", ".") or is_link(self._text, items[at]):
                continue
            # Where any word may have a capital, only "&" shows that it belongs to the name.
            is_inner = at + 1 == start and not (self._parts.nouns or opens(items, at))
            is_word = self.may_be(at) and (items[at + 1].key == "&" or (is_inner and items[at].kind is ItemKind.WORD))
            if not (is_word or self._is_prefix(at)):
                break
            start = at
        return start

    def _is_prefix(self, at: int) -> bool:
        """Whether it opens a town's name, and the rest follows; an article does so only inside a sentence."""
        written, items = self._written(at), self._items
        if not written.istitle() or written.lower() not in club_words()["town_prefixes"]:
            return False
        if opens(items, at) and written.lower() in self._parts.language.articles:
            return False
        rest = at + 1
        rest += rest < len(items) and (items[rest].key == "." or is_link(self._text, items[rest]))
        return touches(self._text, items, rest) and self._has_capital(rest) and not self._is_designator(rest)

    def _is_first_name(self, at: int) -> bool:
        """Whether it is one with more behind it, or stands before a name's last word: "Rapid Veton Berisha"."""
        if not self._goes_on(at):
            return False
        is_before_last = self._parts.is_surname(self._written(at + 1)) and not self._goes_on(at + 1)
        return is_before_last or self._parts.is_given_name(self._written(at))

    def _goes_on(self, at: int) -> bool:
        """Whether a word with a capital follows that is no designator."""
        end = self._items[at].end
        return self._text[end : end + 2].istitle() and at + 1 < len(self._items) and not self._is_designator(at + 1)

    def _is_designator(self, at: int) -> bool:
        return designator_at(self._text, self._items, at, self._parts) is not None

    def _has_capital(self, at: int) -> bool:
        return self._written(at)[0].isupper() and not self._written(at).isupper()

    def _written(self, at: int) -> str:
        return self._text[self._items[at].start : self._items[at].end]

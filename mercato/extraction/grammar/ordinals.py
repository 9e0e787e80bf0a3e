"""The words that take up one of a list by its place ("the latter", "il primo"): a language's `ordinals.yaml`."""

import re
from collections.abc import Iterable, Iterator, Mapping
from enum import Enum, auto
from typing import NamedTuple

from mercato.extraction.grammar.language import Language, check_keys, load_table
from mercato.extraction.grammar.word_lists import any_like

_PLACES = {"first": 0, "second": 1, "third": 2, "last": -1, "nearest": -1}
_BY_PLACE = ("pronouns", "adjectives")
_LISTS = (
    "articles", "followers", "nouns", "doubtful", "club_nouns", "club_verbs", "copulas", "predicates", "counted",
)  # fmt: skip
_NEXT = re.compile(r"-| \w+")
_PREVIOUS = re.compile(r"\b(\w+['’]?) ?$")
_REACH = 12  # characters that hold any article or copula


class Use(Enum):
    """How an ordinal is used, by the words around it."""

    PRONOUN = auto()
    """ "the latter"."""
    ALONE = auto()
    """ "the first has signed"."""
    DOUBTFUL = auto()
    """ "the first to Leeds", but also "the first to leave"."""
    UNKNOWN = auto()
    """Before a word that may be a verb or a noun."""
    OTHER = auto()
    """ "the first bid", "the first is Harkin"."""


class Ordinal(NamedTuple):
    """Words that may stand for the name at the index `place` of a list, with their article."""

    sentence: int
    start: int
    end: int
    place: int
    use: Use
    is_club: bool
    is_nearest: bool


class OrdinalWords:
    """Finds the ordinals of one language."""

    def __init__(self, language: Language) -> None:
        """Raises DataFileError where its table has a wrong key."""
        table = load_table(language.code, "ordinals", optional=True)
        pronouns, adjectives = (table.get(key, {}) for key in _BY_PLACE)
        check_keys(language.code, "ordinals", table, (*_BY_PLACE, *_LISTS))
        check_keys(language.code, "ordinals", pronouns | adjectives, tuple(_PLACES))
        self._pronouns, self._adjectives = _by_place(pronouns), _by_place(adjectives)
        self._any = any_like(frozenset().union(*pronouns.values(), *adjectives.values()))
        self._words = {key: frozenset(table.get(key, ())) for key in _LISTS}
        self._language = language
        verbs = frozenset[str]().union(*(language.words[key] for key in ("be", "have", "name_followers")))
        self.verbs = verbs.difference(language.words["conjunctions"], language.preposition_roles)
        """The commonest finite ones."""
        self._follower = any_like(self._words["followers"] | language.negations | self.verbs)
        self._nouns = self._words["nouns"] | language.words["position_nouns"] | {"-"}
        self._counted = re.compile(rf"\b(\w+) {any_like(self._words['counted']).pattern}", re.IGNORECASE)

    def counts_things(self, text: str, start: int, end: int) -> bool:
        """Whether some characters name other things that a text may go through: "two obstacles"."""
        numbers = self._language.figures.sums.number_words
        return any(numbers.get(found[1].lower(), 0) > 1 for found in self._counted.finditer(text, start, end))

    def find(self, text: str, sentence: int, start: int, end: int) -> Iterator[Ordinal]:
        """Those of the sentence with this number and these characters."""
        for found in self._any.finditer(text, start, end):
            before = _previous_word(text, start, found.start())
            article = before if before and _plain(before[1]) in self._words["articles"] else None
            word, behind = _next_word(text, found.end(), end)
            if name := _place(found[0], self._pronouns):
                use = Use.PRONOUN
            elif article and (name := _place(found[0], self._adjectives)):
                use = self._use(article[0], found[0], word or text[behind : behind + 1])
                if (verb := _previous_word(text, start, article.start())) and verb[1] in self._language.words["be"]:
                    use = Use.OTHER  # a rank: "Leeds were the first with a bid"
            else:
                continue
            place = _PLACES[name]
            has_noun = use is Use.PRONOUN and word.lower() in self._words["club_nouns"]
            if word in self._nouns or (place >= 0 and self._introduces(word, _next_word(text, behind, end)[0])):
                use = Use.OTHER
            first = article if article and not self._holds_preposition(_plain(article[1])) else found
            is_club = has_noun or word in self._words["club_verbs"]
            span = first.start(), behind if has_noun else found.end()
            yield Ordinal(sentence, *span, place, use, is_club, name == "nearest")

    def _use(self, article: str, adjective: str, following: str) -> Use:
        """`following` is a word or a mark."""
        if following == ":" or (following.isalnum() and not following.islower()):
            return Use.OTHER
        if following.isalpha() and not self._follower.fullmatch(following):
            return Use.DOUBTFUL if following in self._language.preposition_roles else Use.UNKNOWN
        forms = map(_plain, (adjective, article + adjective, adjective + following))
        return Use.ALONE if self._words["doubtful"].isdisjoint(forms) else Use.DOUBTFUL

    def _introduces(self, verb: str, following: str) -> bool:
        return verb in self._words["copulas"] and (following.istitle() or following in self._words["predicates"])

    def _holds_preposition(self, article: str) -> bool:
        return article in self._language.preposition_roles and article not in self._language.articles


def _plain(words: str) -> str:
    return words.lower().replace("’", "'")


def _by_place(table: Mapping[str, Iterable[str]]) -> dict[str, re.Pattern[str]]:
    return {name: any_like(frozenset(words)) for name, words in table.items()}


def _place(words: str, patterns: Mapping[str, re.Pattern[str]]) -> str | None:
    return next((place for place, pattern in patterns.items() if pattern.fullmatch(words)), None)


def _previous_word(text: str, start: int, end: int) -> re.Match[str] | None:
    return _PREVIOUS.search(text, max(start, end - _REACH), end)


def _next_word(text: str, start: int, end: int) -> tuple[str, int]:
    """With its end; a hyphen counts as one, and there is none before another mark."""
    found = _NEXT.match(text, start, end)
    return (found[0].lstrip(), found.end()) if found else ("", start)

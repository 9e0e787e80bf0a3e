"""Words with a capital that name nobody: regions, platforms, compounds, epithets, a sentence's first word.

Any other strange word may be a person or a club, and "in Bavaria" would become the seller.
"""

from collections.abc import Sequence, Set
from functools import lru_cache

from mercato.extraction.grammar.items import NO_NAME, Item, ItemKind
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.name_company import is_of_somebody
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model.languages import listed_lines, listed_words
from mercato.register import NameKind

_SHORTEST = 3  # letters of a place, and of a word that tells anything as a part of a compound
_LOOK_ALIKES = frozenset({ItemKind.WORD, ItemKind.PERSON, ItemKind.CLUB, ItemKind.CITY, ItemKind.COUNTRY})
_STEP = 4  # words of a step
_A_HABIT = 3  # mentions of clubs that show how a text writes them


def mark_no_names(text: str, rows: Sequence[Sentence], parts: WordParts) -> None:
    """Makes them words with the value NO_NAME. They may still be in the name of a source: "L'Alsace"."""
    clubs = [(row.items, at) for row in rows for at, item in enumerate(row.items) if item.kind is ItemKind.CLUB]
    with_articles = bool(parts.joined) and len(clubs) >= _A_HABIT and all(parts.is_definite(*place) for place in clubs)
    inside = {text[i.start : i.end] for row in rows for at, i in enumerate(row.items) if not opens(row.items, at)}
    for items in (row.items for row in rows):
        reached = 0
        for at, item in enumerate(items):
            if item.start >= reached and text[item.start].isupper():
                reached = _place_end(text, items, at, parts) or _epithet_end(text, items, at, parts)
                reached = reached or (item.end if item.key in name_words()["platforms"] else 0)
                reached = reached or (item.end if _is_birthplace(text, items, at, parts, with_articles) else 0)
                reached = reached or (item.end if _only_opens(text, items, at, parts, inside) else 0)
            if item.start < reached and item.kind not in (ItemKind.MARK, ItemKind.OUTLET):
                item.kind, item.key, item.value = ItemKind.WORD, text[item.start : item.end].lower(), NO_NAME


def _only_opens(text: str, items: list[Item], at: int, parts: WordParts, inside: Set[str]) -> bool:
    """ "Son dos clubes", "Lange hielt": a plain word that has its capital for opening a sentence.

    Not where the text has it with one `inside` a sentence too (Mikheev, 1999), or it goes on as a name would.
    """
    item, word = items[at], text[items[at].start : items[at].end]
    if item.kind not in _LOOK_ALIKES or word in inside or word.lower() not in _openers(parts.language.code):
        return False
    is_read = item.key in parts.vocabulary if item.kind is ItemKind.WORD else any(one.any_case for one in item.names)
    if is_read or at + 1 == len(items):
        return False
    if item.names and not word.isascii() and all(one.text.isascii() for one in item.names):
        return True  # an accent is often left out of a name, and never added: "Cómo" is not Como
    following, words = items[at + 1], parts.language.words
    if text[item.end : following.start].strip():
        return True  # a word follows that no table has: no verb of a name's
    is_subject = any(following.key in words[verbs] for verbs in ("name_followers", "be", "have"))
    takes_step = parts.opens_step([one.key for one in items[at + 1 : at + 1 + _STEP]], 0)
    return not (is_subject or takes_step or following.kind is ItemKind.MARK or text[following.start].isupper())


@lru_cache(maxsize=16)
def _openers(code: str) -> frozenset[str]:
    return frozenset(listed_words(f"languages/{code}/openers.txt"))


def _place_end(text: str, items: list[Item], at: int, parts: WordParts) -> int:
    """Where a place ends that stands by itself behind a small word, and is no name of the register; else 0."""
    item = items[at]
    before = items[at - 1].key if at else ""
    if before not in parts.language.preposition_roles and not parts.is_definite(items, at):
        return 0
    is_strange = item.kind is ItemKind.WORD and item.key not in parts.vocabulary
    for place in _places(parts.language.code).get(text[item.start : item.start + _SHORTEST], ()):
        end = item.start + len(place)
        if text[item.start : end].replace("’", "'") != place or text[end : end + 1].isalnum():
            continue
        goes_on = text[end : end + 1] in " -" and text[end + 1 : end + 2].isupper() and not parts.nouns
        return 0 if end < item.end or (not is_strange and end == item.end) or goes_on else end
    return 0


def _is_birthplace(text: str, items: list[Item], at: int, parts: WordParts, with_articles: bool) -> bool:
    """ "el de Utrera"; in a text that writes all its clubs `with_articles`, also "el central de Utrera"."""
    item, language = items[at], parts.language
    word = text[item.start : item.end]
    if item.kind is not ItemKind.WORD or item.key in parts.vocabulary or at < 2:
        return False
    is_bare = language.preposition_roles.get(items[at - 1].key) == "of" and items[at - 1].key not in parts.joined
    is_players = with_articles and is_bare and items[at - 2].key in language.words["position_nouns"]
    if not (is_players or (opens(items, at - 2) and is_of_somebody(text, items, at, language))):
        return False
    return not (parts.is_given_name(word) or parts.is_surname(word) or text[item.end : item.end + 2].istitle())


@lru_cache(maxsize=16)
def _places(code: str) -> dict[str, list[str]]:
    """Those of a language's `places.txt` by their first letters, the longest first."""
    found: dict[str, list[str]] = {}
    for place in sorted(listed_lines(f"languages/{code}/places.txt"), key=len, reverse=True):
        found.setdefault(place[:_SHORTEST], []).append(place)
    return found


def _epithet_end(text: str, items: list[Item], at: int, parts: WordParts) -> int:
    """Where a strange word ends that only describes; else 0."""
    item, after = items[at], items[at + 1 : at + 3]
    if item.kind is not ItemKind.WORD or item.key in parts.vocabulary:
        return 0
    word = text[item.start : item.end]
    if len(after) == 2 and after[0].key == "-" and after[1].kind is ItemKind.DEMONYM and after[1].start == item.end + 1:
        return item.end if word.endswith("o") else 0  # "Franco-Algérien"
    if "-" in word:
        return item.end if _is_compound(word, parts) and not _follows_given_name(text, items, at, parts) else 0
    if not after or after[0].start != item.end + 1 or not text[after[0].start].isupper() or parts.is_given_name(word):
        return 0
    name = text[after[0].start : after[0].end]
    if not (parts.is_given_name(name) or after[0].kind is ItemKind.PERSON):
        return 0
    is_loud = len(word) > _SHORTEST and text[items[0].start : item.end].isupper()
    is_head = is_loud and name.istitle() and not parts.is_surname(word)  # "PESCARA ATTIVO Marco Bellandi"
    is_one_of_a_team = not opens(items, at) and not _follows_given_name(text, items, at, parts)
    return item.end if is_head or (is_one_of_a_team and _is_nickname(f"{word}s", parts)) else 0


def _is_compound(word: str, parts: WordParts) -> bool:
    """ "British-record", "Abwehr-Riese", "Ex-Löwe"; "Ji-hwan" and "Loftus-Cheek" are names."""
    first, *_, last = word.split("-")
    if first.lower() in parts.language.words["former"]:
        return True
    if len(first) < _SHORTEST or parts.is_given_name(last) or parts.is_surname(last):
        return False
    is_plain = parts.is_word(first) or bool(parts.register.index.lookup(first))
    is_name = parts.is_given_name(first) or parts.is_surname(first)
    return is_plain and (parts.nouns or last.islower()) and (parts.is_word(last) or (parts.nouns and not is_name))


def _follows_given_name(text: str, items: list[Item], at: int, parts: WordParts) -> bool:
    before = text[items[at - 1].start : items[at].start] if at else ""
    return before.istitle() and before.endswith(" ") and parts.is_given_name(before.strip())


def _is_nickname(word: str, parts: WordParts) -> bool:
    return any(entry.kind is NameKind.CLUB_NICKNAME for entry in parts.register.index.lookup(word))

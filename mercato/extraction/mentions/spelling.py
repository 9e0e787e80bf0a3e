"""Words typed without their accents ("milhoes", "societa'") are read with them, rare quotation marks as plain ones.

Every character keeps its place.
"""

import re
from functools import lru_cache

from mercato.extraction.grammar.language import load_language
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model.languages import common_words
from mercato.register.index import fold_bytes

_ACCENTED = re.compile("[à-öø-ÿ]")
_WORD = re.compile(r"(?<![\w@#/.])[A-Za-z]+(?:['’](?!\w)|\b)")
_ACCENT_BEHIND = re.compile(r"['’](?<=[aeiouAEIOU].)(?!\w)")
_RARE_QUOTES = re.compile(r"‚[^\s‚‘’][^‚‘’\n]*[‘’]|‹[^‹›\n]+›|<<[^<>\n]+>>|''(?:[^'\n]|'(?!')){1,1500}+''")


def with_plain_quotes(text: str) -> str:
    """The text with straight double marks for pairs of low or angled single ones, and of those typed as two signs."""

    def straight(quoted: re.Match[str]) -> str:
        width = 2 if quoted[0][0].isascii() else 1
        return f'"{quoted[0][width:-width]}"'.center(len(quoted[0]))

    return _RARE_QUOTES.sub(straight, text)


def with_accents(text: str, parts: WordParts) -> str:
    """The text with the accents that an apostrophe stands for; where it has none at all, with all that are known."""
    switches = parts.language.words["switches"]
    bare = "dropped_accents" in switches and not _ACCENTED.search(text)
    if not bare and not ("apostrophe_for_accent" in switches and _ACCENT_BEHIND.search(text)):
        return text
    spellings = _spellings(parts.language.code)

    def spelled(found: re.Match[str]) -> str:
        written = found[0]
        key = written.lower().replace("’", "'")
        word = spellings.get(key) or (spellings.get(key[:-1], key[:-1]) + written[-1] if key[-1] == "'" else key)
        if word == key or not (bare or word[-1] == " ") or _is_name(found, parts):
            return written
        return "".join(new.upper() if old.isupper() else new for old, new in zip(written, word, strict=True))

    return _WORD.sub(spelled, text)


def _is_name(found: re.Match[str], parts: WordParts) -> bool:
    """Whether the word has a capital as a name has: by the lists of names, or by standing behind another word."""
    word = found[0].rstrip("'’")
    if word[0].islower() or len(word) == 1:
        return False
    inside = found.string[max(found.start() - 2, 0) : found.start()].strip(" -").isalpha()
    return (inside and word.istitle() and not parts.nouns) or parts.is_given_name(word) or parts.is_surname(word)


@lru_cache(maxsize=16)
def _spellings(code: str) -> dict[str, str]:
    """The words of a language by how they are typed without accents, unless that is a word of its tables too.

    A space takes the place of an apostrophe. A lone letter with one is the accented letter; "arrivo'" may end a quote.
    """
    language = load_language(code)
    tables = language.word_keys.vocabulary | language.figures.vocabulary
    apostrophe = "apostrophe_for_accent" in language.words["switches"]
    spellings: dict[str, str] = {}
    for known in (common_words(code), tables):  # the tables have the last word
        for word in sorted(filter(_ACCENTED.search, known), reverse=True):
            typed = fold_bytes(word).decode()
            if not word.isalpha() or "ß" in word:
                continue
            is_free = typed not in tables and typed not in common_words(code)
            if is_free:
                spellings[typed] = word
            if apostrophe and _ACCENTED.match(word[-1]) and (is_free or len(word) == 1):
                spellings[f"{typed}'"] = f"{word} "
    return spellings

"""Sentences in capitals or in Title Case are read as if they were written plainly: there a capital tells no name."""

import re
from collections.abc import Callable, Sequence, Set
from dataclasses import fields, is_dataclass, replace
from functools import lru_cache
from typing import Any, cast

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language, load_language
from mercato.extraction.grammar.tokens import LINK, one_of
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.site_names import without_site
from mercato.extraction.mentions.spelling import with_accents
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import Condition, Document, Span
from mercato.register import NameKind

# Title Case leaves words of up to four letters small. An address is no word.
_SMALL_WORD = re.compile(r" [a-z]{5,}\b(?![:/]|\.\w)")
_LINKS = re.compile(rf"{LINK}|[@#]\w+")
_LEAST = 2  # words of the language with a capital inside a sentence; one may be a name or stressed
_INITIALS = 3  # letters: "VAR", "MLS"
_WORD = 40  # characters that hold any word
_CAPITAL = "[A-ZÀ-ÖØ-ÞĆČĐĞŁŃŘŚŞŠŽ]"
_STRESSED = re.compile(rf"{_CAPITAL}(?<![\w@#/].){_CAPITAL}{{1,30}}(?:[ -]{_CAPITAL}{{2,30}}){{0,3}}(?!\w)")
_INSIDE = re.compile(rf"(?<=[\w,] ){_CAPITAL}\w+")
_NO_PEOPLE = (NameKind.CLUB, NameKind.CLUB_NICKNAME, NameKind.OUTLET, NameKind.CITY, NameKind.COUNTRY)


def plainly(document: Document, rows: Sequence[Sentence], parts: WordParts) -> Document:
    """The document with plain capitals and accents, without its site's name. All characters stay put."""
    text = _quiet(with_accents(without_site(document, parts.register), parts), rows, parts)
    text = _with_quiet_names(text, parts)
    return document if text == document.text else replace(document, text=text)


def _with_quiet_names(text: str, parts: WordParts) -> str:
    """ "Tobias HOLLBECK", "TOBIAS HOLLBECK": clubs and tabloids stress a person so, and call him Hollbeck later."""
    runs = [run for run in _STRESSED.finditer(text) if len(run[0]) > _INITIALS]
    if not runs:
        return text
    words = set(_INSIDE.findall(text))
    names = {run[0] for run in runs if _is_persons(run, words, parts)}
    names |= {name.rpartition(" ")[2] for name in names}
    return _STRESSED.sub(lambda run: run[0].title() if run[0] in names else run[0], text)


def _is_persons(run: re.Match[str], inside: Set[str], parts: WordParts) -> bool:
    """Whether words in capitals are somebody's name; `inside` are the words with a capital inside a sentence."""
    name, known = run[0].title(), parts.register.index.lookup(run[0])
    words = name.split()
    if any(entry.kind in _NO_PEOPLE for entry in known) or parts.register.is_club(words[0]):
        return False
    if any(_is_word(word.lower(), parts) and word not in inside for word in words):
        return False
    before = run.string[max(0, run.start() - _WORD) : run.start()].removesuffix(" ").split(" ")[-1]
    is_called = any(first.istitle() and parts.is_given_name(first) for first in (before, words[0]))
    is_listed = words[-1] in inside or parts.is_surname(words[-1])
    return is_called or (is_listed and not _is_word(words[-1].lower(), parts))


def _quiet(text: str, rows: Sequence[Sentence], parts: WordParts) -> str:
    maybe = (row for row in rows if not _SMALL_WORD.search(text, row.start, row.end))
    loud = {row for row in maybe if _is_loud(text[row.start : row.end], parts)}
    if not loud:
        return text
    plain = (text[row.start : row.end] for row in rows if row not in loud)
    words = _words(parts.language.code)
    usual = {word.lower(): word for sentence in plain for word in words.findall(sentence)[1:]}
    letters = list(text)
    for row in loud:
        sentence = _recased(with_accents(text[row.start : row.end], parts), usual, parts)
        if len(sentence) == row.end - row.start:  # "İ" in small letters is two
            letters[row.start : row.end] = sentence
    return "".join(letters)


@lru_cache(maxsize=16)
def _words(code: str) -> re.Pattern[str]:
    """Words, in a group; addresses, handles and initials stay as they are. An elided word is one of its own."""
    elided = one_of(word.rstrip("'") for word in load_language(code).words.get("elisions", ()))
    word = rf"(?i:{elided})['’]|[^\W\d_]+(?:['’][^\W\d_]+)?"
    return re.compile(rf"{LINK}|[@#]\w+|(?:\b[A-Z]\.){{2,}}|(?<!\w)({word})")


def as_written[Record](record: Record, text: str) -> Record:
    """A record, or a tuple of them, with the words of all its spans taken from `text`."""
    return with_spans(record, lambda span: Span(span.start, span.end, text[span.start : span.end]))


def with_spans[Record](record: Record, changed: Callable[[Span], Span]) -> Record:
    """A record, or a tuple of them, with each of its spans `changed`."""
    made: Any = record
    if isinstance(record, Span):
        made = changed(record)
    elif isinstance(record, tuple):
        made = tuple(with_spans(part, changed) for part in record)
    elif is_dataclass(made) and not isinstance(made, type):
        made = replace(made, **{field.name: with_spans(getattr(made, field.name), changed) for field in fields(made)})
    if isinstance(record, Condition) and record.span and "  " in record.span.text:
        made = replace(made, text=" ".join(made.span.text.split()))  # with what was left unread
    return cast("Record", made)


def _is_loud(sentence: str, parts: WordParts) -> bool:
    """Whether the words of the language that are part of no name have capitals, more often than not.

    Where a language has no Title Case, only a sentence of several words, all in capitals, is so.
    """
    if "title_case" not in parts.language.words["switches"]:
        return " " in sentence and _LINKS.sub("", sentence).isupper()
    anyway = parts.language.words["capital_words"]
    words = [word for word in _words(parts.language.code).finditer(sentence) if word[1]][1:]
    words = [w for w in words if len(key := w[1].lower()) > 1 and _is_word(key, parts) and key not in anyway]
    if sum(word[1][0].isupper() for word in words) < _LEAST:
        return False
    hits = parts.register.index.find(sentence)
    own = [word[1] for word in words if not any(hit.start <= word.start() < hit.end for hit in hits)]
    large = len([word for word in own if word[0].isupper()])
    return large >= _LEAST and large >= len(own) - large


def is_title_case(text: str, items: list[Item], parts: WordParts) -> bool:
    """Whether a sentence still has a capital on nearly every word, so that no name can be told by one."""
    if not items or parts.nouns:
        return False
    word = ItemKind.WORD
    upper = sum(1 for i in items if i.kind is word and len(i.key) > 3 and text[i.start].isupper())
    if upper < 3:
        return False
    # The words that no table knows are no items; they count here all the same.
    lower = sum(len(word) > 3 and word[0].islower() for word in text[items[0].start : items[-1].end].split())
    if upper + lower <= 3 or upper <= 0.7 * (upper + lower):
        return False
    known = parts.language.lexicon.first_words
    common = [text[i.start : i.end] for i in items[1:] if i.kind is word and i.key in known]
    if not text[items[0].start : items[-1].end].isupper():  # some words in capitals are a run-in heading
        common = [written for written in common if written.istitle()]
    return len(common) > 1 + lower


def _is_word(key: str, parts: WordParts) -> bool:
    return key in parts.vocabulary or key in parts.common


def _recased(sentence: str, usual: dict[str, str], parts: WordParts) -> str:
    """Each word as the register writes it in a name, else as the text does elsewhere, else by what it is."""
    names = _names(sentence, parts)
    previous = ""

    def recased(found: re.Match[str]) -> str:
        nonlocal previous
        if not found[1]:
            return found[0]
        word = names.get(found.start()) or _word(found[1], previous, usual, parts)
        word = word if previous else word[0].upper() + word[1:]
        previous = word
        return word

    return _words(parts.language.code).sub(recased, sentence)


def _names(sentence: str, parts: WordParts) -> dict[int, str]:
    """The words of known names by where they begin; not a lone one that is rather a word ("SET", "AS")."""
    names: dict[int, str] = {}
    for hit in parts.register.index.find(sentence):
        written = sentence[hit.start : hit.end]
        entries = [entry for entry in hit.entries if entry.language in (None, parts.language.code)]
        entries = entries if " " not in written else entries or list(hit.entries)
        if " " not in written and _is_word(written.lower(), parts):
            entries = [e for e in entries if e.kind is not NameKind.OUTLET and not e.text.isupper()]
            entries = [] if written.lower() in parts.language.lexicon.first_words else entries
        if not entries:
            continue
        model = entries[0].text if len(entries[0].text) == len(written) else written.title()
        cased = "".join(c.upper() if like.isupper() else c.lower() for c, like in zip(written, model, strict=False))
        cased += sentence[hit.end : hit.end + 2].lower() if sentence[hit.end : hit.end + 1] in "'’" else ""
        names.update({hit.start + word.start(): word[0] for word in _words(parts.language.code).finditer(cased)})
    return names


def _word(written: str, previous: str, usual: dict[str, str], parts: WordParts) -> str:
    """A word outside of known names; `previous` is the one before it, as it is now written."""
    key = written.lower()
    bare = re.split("['’]", key)[0]
    if written[0].islower():
        return written
    if "title_case" in parts.language.words["switches"] and _is_month(key, previous.lower(), parts.language):
        return key.capitalize()
    if key in usual or bare in usual:
        return usual.get(key) or usual[bare] + key[len(bare) :]
    if len(bare) == 1 and len(key) > 1 + _INITIALS:  # "O'Shea", and not "I'll"
        return key.title() if written.isupper() else written
    titled = written if not written.isupper() else key.capitalize()
    if key in parts.vocabulary or bare in parts.vocabulary:
        return key
    if bare in parts.common:
        named = previous.istitle() and parts.is_given_name(previous)
        return key if parts.is_mere_word(bare) or not (named or parts.is_given_name(bare)) else titled
    return written if len(written) <= _INITIALS and not parts.is_given_name(bare) else titled


def _is_month(key: str, previous: str, language: Language) -> bool:
    """A month that is another word too ("may") is one behind a preposition only."""
    dated = previous in language.preposition_roles or previous in language.words["until_words"]
    return key in language.figures.months and (dated or key not in language.lexicon.first_words)

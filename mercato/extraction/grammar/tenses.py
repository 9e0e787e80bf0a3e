"""The stretches of a sentence that stand in one tense: what is looked back on, and what is told of now or of later."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache

from mercato.extraction.grammar.language import Language, load_language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of

_WORD = r"[^\W\d_]+(?:-\w+|['’]t\b)?|, \d\d,|[,;:]"  # an age between commas parts nothing
_STEM = 3  # letters before an ending
_LONGEST_ENDING = 7
_KEPT = 16_384  # words; bounds memory on hostile input


@dataclass(slots=True)
class Stretch:
    """Characters in one tense, with the first word and the places of the verbs that tell the tense."""

    start: int
    end: int
    opener: str = ""
    past: list[Offsets] = field(default_factory=list)
    present: bool = False
    """Whether a verb speaks of now or of later."""
    is_perfect: bool = False
    """Whether all such verbs are auxiliaries of a perfect that tells of an attempt: "ha cercato"."""
    sequels: list[int] = field(default_factory=list)
    """Where further clauses on now or later begin: "and will try again"."""

    def note(self, present: bool, is_perfect: bool) -> None:
        """Take in what some more words tell of now."""
        if present:
            self.is_perfect = is_perfect and (self.is_perfect or not self.present)
            self.present = True

    @property
    def has_tense(self) -> bool:
        """Whether any verb tells its tense."""
        return self.present or bool(self.past)

    @property
    def is_past(self) -> bool:
        """Whether it looks back and nowhere else: "said he would go" does not."""
        return bool(self.past) and not self.present


class Tenses:
    """Tells tenses by a language's words and endings ("-ava"); the longest goes first: "could" and "could have"."""

    def __init__(self, language: Language) -> None:
        words = language.words
        self._is_past = dict.fromkeys(words.get("hindsight", ()), True)
        self._is_past |= dict.fromkeys(words.get("no_hindsight", ()), False)
        self._perfect: frozenset[str] = words.get("perfect", frozenset())
        self._attempted = any_of(words.get("attempted", frozenset()))
        self._retrospects: frozenset[str] = words.get("retrospects", frozenset())
        phrases = any_of(frozenset(form for form in (*self._is_past, *self._retrospects) if " " in form))
        self._word = re.compile(f"{phrases.pattern}|{_WORD}")
        clausal: frozenset[str] = words["relatives"] | words["background"] | words.get("upon", frozenset())
        self._apposing: frozenset[str] = words.get("apposing", frozenset())
        self._subordinate = clausal | self._apposing
        self._joining: frozenset[str] = words["conjunctions"]
        self._parting = clausal | self._joining | words["breaks"] | {",", ";", ":"}
        self._parting |= words.get("recalling", frozenset())
        self._tense = lru_cache(maxsize=_KEPT)(self._tense_by_form)

    def stretches(self, text: str, start: int, end: int) -> list[Stretch]:
        """A sentence in stretches. What has no verb, as a list, belongs to the words before it."""
        found: list[Stretch] = []
        for piece in self._pieces(text, start, end):
            if found and self._goes_on(found[-1], piece, text):
                found[-1].sequels += [piece.start] if piece.opener in self._joining and piece.present else []
                found[-1].end = piece.end
                found[-1].past += piece.past
                found[-1].note(piece.present, piece.is_perfect)
            else:
                found.append(piece)
        for one in found:  # "ha deciso di partire" and "hat Interesse" look ahead
            one.is_perfect = one.is_perfect and self._attempted.search(text, one.start, one.end) is not None
        return found

    def _goes_on(self, last: Stretch, piece: Stretch, text: str) -> bool:
        if piece.opener in self._subordinate or piece.opener == ";":
            return False
        if piece.opener in self._retrospects or (last.opener in self._retrospects and piece.opener == ","):
            return False
        if last.opener in self._subordinate:  # "Ada, who came in January, dreams of": only a list goes on
            listed = piece.opener == "," and not text[piece.start + 2 : piece.end][:1].islower()
            return not piece.has_tense and (listed or piece.opener in self._joining)
        if not piece.has_tense or (piece.opener in self._joining and last.present):
            return True
        return not last.has_tense or (last.is_past and piece.is_past)

    def _pieces(self, text: str, start: int, end: int) -> Iterator[Stretch]:
        """The sentence parted before each word or mark that may begin a clause."""
        piece = Stretch(start, end)
        for word in self._word.finditer(text, start, end):
            lower = word[0].lower().replace("’", "'")
            set_off = text.endswith(", ", start, word.start())
            looks_back = lower in self._retrospects and (set_off or word.start() == start)
            if lower in self._parting or looks_back or (lower in self._apposing and set_off):
                piece.end = word.start()
                yield piece
                piece = Stretch(word.start(), end, lower, [word.span()] if looks_back else [])
            elif word[0].islower() or word.start() == start:  # Will Hughes is no verb
                tense = self._tense(lower, may_be_name=not word[0].islower())
                piece.past += [word.span()] if tense else []
                piece.note(tense is False, lower in self._perfect)
        yield piece

    def _tense_by_form(self, word: str, may_be_name: bool) -> bool | None:
        """Whether a word is in the past tense; None where it tells none."""
        sizes = () if may_be_name else range(min(len(word) - _STEM, _LONGEST_ENDING), 0, -1)
        forms = (word, *(f"-{word[-size:]}" for size in sizes))
        return next((self._is_past[form] for form in forms if form in self._is_past), None)


@lru_cache(maxsize=16)
def tenses_of(language: str) -> Tenses:
    """The tenses of a language, by its code."""
    return Tenses(load_language(language))

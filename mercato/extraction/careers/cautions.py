"""What only looks like a fact of somebody's career: the year of his birth, a move that he nearly made, a relative's.

The words are `cautions` in a language's `careers.yaml`, and `nearly` in its `extras.yaml`.
"""

import re

from mercato.extraction.careers.spells import SpellDraft
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.times import Time
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, CLAUSE_WORDS, Node, NodeKind, aside_around
from mercato.extraction.terms.scene import TIME_REACH, Scene
from mercato.model import EvidenceRole

_KIN_REACH = 120  # characters from a relative to what is told of him
_OF_WORDS = 3  # between a relative and whose he is: "of the"
_OWNING = ("of", "source")  # roles of that preposition; in some languages "from" is the same word
_NO_PLACE = re.compile(r"[,;:.\d]")
_REGION = re.compile(r"[^,;:.]+, \w+(?: \w+)?, \w+ ")  # " in Tavira, Portugal, in "
_NEXT_WORD = re.compile(r" (\w{1,8}'?)")
_JOINING = CLAUSE_WORDS | {"conjunctions"}


class Cautions:
    """Tells them in one text."""

    def __init__(self, language: Language, text: str) -> None:
        self._text = text
        self._roles = language.preposition_roles
        self._births, self._kin, self._nearly = (
            any_of(language.words.get(name, frozenset())) for name in ("births", "kin", "nearly")
        )

    def is_of_birth(self, time: Time, nodes: list[Node]) -> bool:
        """ "born in Lodi in 2000", "der 2003 geborene": at most a place stands between the word and the time."""
        low, high = max(time.start - TIME_REACH, 0), min(time.end + TIME_REACH, nodes[-1].end)
        for word in self._births.finditer(self._text, low, high):
            if word.end() + 1 < time.start and self._is_adjective(word.start(), word.end()):
                continue
            start, end = (word.end(), time.start) if word.start() < time.start else (time.end, word.start())
            is_inserted = end == time.start and _REGION.fullmatch(self._text, start, end)
            if _NO_PLACE.search(self._text, start, end) and not is_inserted:
                continue
            between = (node for node in nodes if start <= node.start < end)
            if not any(node.kind is NodeKind.EVENT or node.categories & _JOINING for node in between):
                return True
        return False

    def _is_adjective(self, start: int, end: int) -> bool:
        """ "Dutch-born Gakpo", "der in Bremen geborene Stürmer": a time behind the name is not that of the birth."""
        return self._text[start - 1 : start] == "-" or self._text[end : end + 2].strip().isupper()

    def is_untrue(self, draft: SpellDraft, scene: Scene) -> bool:
        """Whether the spell never came about, or is that of a relative of its person."""
        spans = dict(reversed(draft.spans))
        words, person = spans[EvidenceRole.TRIGGER], spans[EvidenceRole.PERSON]
        return self._is_near_miss(words, scene) or self._is_relatives(words, person, scene)

    def _is_near_miss(self, words: Offsets, scene: Scene) -> bool:
        """ "almost joined", "wechselte 2023 fast zum FC Bayern"; but not "joined for almost £20m"."""
        start, end = words
        for word in self._nearly.finditer(self._text, max(start - TIME_REACH, 0), end + TIME_REACH):
            behind = [node for node in scene.nodes if node.start >= word.end()][:2]
            if word.start() < start:
                is_its = not self._text[word.end() : start].strip()
            elif word.start() < end:
                is_its = not self._text[word.end() : end].lstrip()[:1].isdigit()  # "made almost 100 appearances"
            else:
                is_close = len(behind) == 2 and behind[0].start == word.end() + 1
                is_goal = is_close and behind[0].has("prep", "goal") and behind[1].kind is NodeKind.CLUB
                is_its = is_goal and CLAUSE_MARKS.isdisjoint(self._text[end : word.start()])
            if is_its:
                return True
        return False

    def _is_relatives(self, words: Offsets, person: Offsets, scene: Scene) -> bool:
        """ "the father of X joined", "X's father joined", "X, whose father joined"; not "X, son of Y, joined"."""
        low = max(words[0] - _KIN_REACH, scene.items[0].start)
        for kin in self._kin.finditer(self._text, low, min(words[1] + TIME_REACH, scene.items[-1].end)):
            if any(i.kind is not ItemKind.WORD and i.start <= kin.start() < i.end for i in scene.items):
                continue  # part of a name
            if kin.end() <= person[0]:
                link = self._text[kin.end() : person[0]].lower().replace("’", "'").replace("'", "' ").split()
                is_plain = 0 < len(link) <= _OF_WORDS and not _NO_PLACE.search(self._text, kin.end(), person[0])
                is_his = is_plain and self._roles.get(link[0]) in _OWNING
            elif (of := _NEXT_WORD.match(self._text, kin.end())) and self._roles.get(of[1]) in _OWNING:
                is_his = False  # he is that relative himself: "X is the son of Y and joined"
            else:
                is_owned = any(n.owner and n.start <= person[0] and kin.start() < n.end for n in scene.nodes)
                is_his = is_owned or (kin.start() < words[0] and not self._is_set_off(kin.start(), words[0], scene))
            if is_his:
                return True
        return False

    def _is_set_off(self, kin: int, words: int, scene: Scene) -> bool:
        """Whether the relative is named between commas behind somebody, and the words stand outside."""
        aside = aside_around(scene.nodes, kin)
        return aside is not None and aside.before.kind is NodeKind.PERSON and aside.nodes[-1].end <= words

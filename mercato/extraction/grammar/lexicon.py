"""Phrases of a language, compiled from short patterns into one trie and found in a sentence's items.

A pattern is a line of tokens:

    word            that word, lower case            a|b         one of them
    word?  a|b?     it may be missing                ..          up to three words that name nobody
    {sign}          any form of the verb `sign`      {sign.ing}  one form: base, third, past, pp, ing
    <club>          an item of that kind             <money>  <age>  <person>  <date>
    [about]         any phrase of the list `about`  a|b_c       "a", or the two words "b c"

The longest match from a position wins.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import zip_longest
from typing import Any

GAP = 3
_JOINT = re.compile(r"(?<=.)_(?=.)")  # alone, it stands for a name in some tables
# English has the first five; a language with an infinitive, a future or a conditional of its own gives them too.
FORMS = ("base", "third", "past", "pp", "ing", "inf", "future", "cond")

# What a gap may pass over; everything that names somebody or closes a clause stays outside.
_CLAUSE_ENDS = frozenset({",", ";", ":", ".", "?", "!", "“", "”", '"', "(", ")"})
GAP_KEYS_BARRED = _CLAUSE_ENDS | {"<person>", "<club>", "<outlet>"}


class PatternError(ValueError):
    """A pattern of a data file can't be read."""


@dataclass(frozen=True, slots=True)
class Entry:
    """What a phrase stands for: its category ("event", "cue", ...), a name within it, and attributes."""

    category: str
    name: str
    attributes: dict[str, Any] = field(default_factory=dict, hash=False)
    form: str = ""

    def get(self, name: str, default: Any = None) -> Any:
        """An attribute of the entry."""
        return self.attributes.get(name, default)


class Entries:
    """What a phrase stands for, with its categories and "category:name" pairs ready to look up."""

    __slots__ = ("all", "categories", "senses")

    def __init__(self) -> None:
        self.all: tuple[Entry, ...] = ()
        self.categories: frozenset[str] = frozenset()
        self.senses: frozenset[str] = frozenset()

    def __iter__(self) -> Iterator[Entry]:
        return iter(self.all)

    def __len__(self) -> int:
        return len(self.all)

    def add(self, entry: Entry) -> None:
        """Adds a meaning, once."""
        if entry not in self.all:
            self.all = (*self.all, entry)
            self.categories = frozenset(e.category for e in self.all)
            self.senses = self.categories | {f"{e.category}:{e.name}" for e in self.all}


Alternatives = list[tuple[tuple[str, ...], str]]
"""What a token of a pattern may match: words, and the form of a verb, if any."""
Choices = list[Alternatives]
"""Those of each token of a pattern."""
Rest = tuple[tuple[str, ...], Choices, str, Entry]
"""What is left of a pattern: words of the token in hand, the tokens to come, its first verb's form, and its meaning."""


class Branch:
    """A place in the trie: what may come next, what may come after a gap, and what the words so far stand for.

    A language has a hundred thousand phrases and a text meets some hundreds: a branch grows when it is first looked at.
    """

    __slots__ = ("_behind_gap", "edges", "entries", "gap", "rests")
    edges: dict[str, Branch]
    gap: Branch | None
    entries: Entries

    def __init__(self, rests: list[Rest], behind_gap: bool = False) -> None:
        self.rests = rests
        self._behind_gap = behind_gap

    def __getattr__(self, name: str) -> Any:
        following: dict[str, list[Rest]] = {}
        entries = Entries()
        for rest in self.rests:
            for words, choices, form, entry in _ways_on(*rest):
                if words:
                    following.setdefault(words[0], []).append((words[1:], choices, form, entry))
                elif not self._behind_gap:
                    entries.add(Entry(entry.category, entry.name, entry.attributes, form))
        self.gap = Branch(following.pop(".."), behind_gap=True) if ".." in following else None
        self.edges = {word: Branch(rests) for word, rests in following.items()}
        self.entries = entries
        return object.__getattribute__(self, name)


def _ways_on(words: tuple[str, ...], choices: Choices, form: str, entry: Entry) -> Iterator[Rest]:
    """The ways in which a pattern goes on, each with a word in hand or at its end."""
    if words or not choices:
        yield words, choices, form, entry
        return
    later = choices[1:]
    for chosen, its_form in choices[0]:
        yield from _ways_on(chosen, later, form or its_form, entry)


Verbs = dict[str, dict[str, tuple[str, ...]]]
Lists = Mapping[str, Sequence[str]]


def _alternatives(token: str, verbs: Verbs, lists: Lists, pattern: str) -> Alternatives:
    optional = token.endswith("?") and token != "?"
    body = token[:-1] if optional else token
    found: Alternatives = []
    for choice in body.split("|"):
        if choice.startswith("{") and choice.endswith("}"):
            verb, _, form = choice[1:-1].partition(".")
            if verb not in verbs or (form and form not in FORMS):
                raise PatternError(f"pattern {pattern!r}: verb {choice} is unknown")
            for name in (form,) if form else FORMS:
                found.extend((tuple(word.split()), name) for word in verbs[verb].get(name, ()))
        elif choice.startswith("[") and choice.endswith("]"):
            if choice[1:-1] not in lists:
                raise PatternError(f"pattern {pattern!r}: list {choice} is unknown")
            found.extend((tuple(phrase.split()), "") for phrase in lists[choice[1:-1]])
        else:
            found.append((tuple(_JOINT.split(choice)), ""))
    if optional:
        found.append(((), ""))
    return found


class Lexicon:
    """All phrases of one language."""

    def __init__(
        self, verbs: Verbs, open_gaps: bool = False, lists: Lists | None = None, barred: Iterable[str] = ()
    ) -> None:
        """`open_gaps` may pass over names; no gap passes over a word that is `barred`."""
        self._root = Branch([])
        self._tokens: dict[str, Alternatives] = {}  # patterns share most of theirs
        self._verbs = verbs
        self._lists = lists or {}
        self._barred = (_CLAUSE_ENDS if open_gaps else GAP_KEYS_BARRED).union(barred)

    def add(self, pattern: str, category: str, name: str, attributes: dict[str, Any] | None = None) -> None:
        """Adds a pattern, before any is looked for. Raises PatternError if it can't be read."""
        if not (tokens := pattern.split()):
            raise PatternError("a pattern is empty")
        for token in tokens:
            if token not in self._tokens:
                self._tokens[token] = _alternatives(token, self._verbs, self._lists, pattern)
        choices = [self._tokens[token] for token in tokens]
        self._root.rests.append(((), choices, "", Entry(category, name, attributes or {})))

    @cached_property
    def first_words(self) -> frozenset[str]:
        """Every word that some phrase begins with: common words of the language, no names."""
        return frozenset(self._root.edges)

    @cached_property
    def vocabulary(self) -> frozenset[str]:
        """Every word that stands in some phrase."""
        return frozenset(word for some in self._tokens.values() for words, _ in some for word in words) - {".."}

    @property
    def branches(self) -> Mapping[str, Branch]:
        """The phrases by their first word.

        Most words begin none, and most of the rest none with the word after them: who looks at both here first saves
        the call of `longest`.
        """
        return self._root.edges

    def match(self, keys: Sequence[str], start: int) -> tuple[int, Entries] | None:
        """The longest phrase that begins at `start`: the position after it and what it stands for."""
        branch = self._root.edges.get(keys[start])
        return None if branch is None else self.longest(branch, keys, start + 1)

    def longest(self, branch: Branch, keys: Sequence[str], at: int) -> tuple[int, Entries] | None:
        """The longest phrase that goes on from `branch` with the word at `at`."""
        return _longest(branch, keys, at, self._barred)

    def phrases(self, keys: Sequence[str]) -> Iterator[tuple[range, Entries]]:
        """The longest phrase from each word on, those inside a longer one too: its places and what it stands for."""
        branches = self.branches
        for at, key in enumerate(keys):
            if key in branches and (found := self.longest(branches[key], keys, at + 1)):
                yield range(at, found[0]), found[1]


class Lexicons:
    """Several lexicons, of which none hides another's phrases. A word is looked up once for all of them."""

    def __init__(self, lexicons: Iterable[Lexicon]) -> None:
        self.all = tuple(lexicons)
        self._by_first_word: dict[str, list[tuple[Lexicon, Branch]]] = {}
        for lexicon in self.all:
            for word, branch in lexicon.branches.items():
                self._by_first_word.setdefault(word, []).append((lexicon, branch))

    def phrases(self, keys: Sequence[str]) -> Iterator[tuple[range, Entries]]:
        """The `Lexicon.phrases` of all, word by word."""
        for at, (key, following) in enumerate(zip_longest(keys, keys[1:])):
            for lexicon, branch in self._by_first_word.get(key, ()):
                may_match = following in branch.edges or branch.gap or branch.entries.all
                if may_match and (found := lexicon.longest(branch, keys, at + 1)):
                    yield range(at, found[0]), found[1]


def _longest(node: Branch, keys: Sequence[str], at: int, barred: frozenset[str]) -> tuple[int, Entries] | None:
    best: tuple[int, Entries] | None = (at, node.entries) if node.entries.all else None
    count = len(keys)
    # As far as no gap may open, there is one way only.
    while node.gap is None:
        follow = node.edges.get(keys[at]) if at < count else None
        if follow is None:
            return best
        node = follow
        at += 1
        if node.entries.all:
            best = at, node.entries
    if at < count:
        follow = node.edges.get(keys[at])
        if follow is not None:
            found = _longest(follow, keys, at + 1, barred)
            if found is not None and (best is None or found[0] > best[0]):
                best = found
    found = _after_gap(node.gap, keys, at, barred)
    if found is not None and (best is None or found[0] > best[0]):
        best = found
    return best


def _after_gap(node: Branch, keys: Sequence[str], at: int, barred: frozenset[str]) -> tuple[int, Entries] | None:
    """The longest continuation after zero to GAP passed items; the shortest gap that works wins."""
    for skip in range(GAP + 1):
        here = at + skip
        if here >= len(keys):
            return None
        follow = node.edges.get(keys[here])
        if follow is not None:
            found = _longest(follow, keys, here + 1, barred)
            if found is not None:
                return found
        if keys[here] in barred:
            return None
    return None

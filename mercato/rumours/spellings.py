"""Outlets that the register lacks: "Gooner Post", "The Gooner Post" and "goonerpost.com" are one."""

import re
from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from mercato.model.folding import fold
from mercato.register import Register
from mercato.register.titles import outlet_articles, unspaced
from mercato.rumours.names import PLAIN

_DOMAIN = re.compile(r"([^.]+)(?:\.(?:co|com|net|org))?\.[a-z]{2,}")  # no subdomain: that may be anybody's blog


class _Title(NamedTuple):
    """A folded name, the ways to write it without spaces, and what tells it from another that is written so."""

    name: str
    forms: tuple[str, ...]
    article: str = ""
    domain: str = ""


@lru_cache(maxsize=16_384)
def _title(key: str) -> _Title:
    """A handle keeps its @ and a place its brackets. One word keeps its article: Roma is not Il Roma."""
    name = fold(key.removeprefix(PLAIN)).removeprefix("www.")
    if site := _DOMAIN.fullmatch(name):
        return _Title(name, (name, unspaced(site[1])), domain=name)
    words = name.split()
    article = words.pop(0) if words and words[0] in outlet_articles() else ""
    openings = ("", *sorted(outlet_articles())) if len(words) > 1 else ()
    return _Title(name, tuple(one + "".join(words) for one in (article, *openings)), article)


def are_two(one: str, other: str) -> bool:
    """Whether two keys are of different outlets however alike: two domains, or names with different articles."""
    a, b = _title(one), _title(other)
    return len({a.article, b.article} - {""}) > 1 or len({a.domain, b.domain} - {""}) > 1


class Spellings:
    """The sources heard so far, each under the key of its first spelling.

    No key can be made of a name alone: "Sport Blick" fits two domains that are not one. It goes with the first.
    """

    def __init__(self, register: Register, heard: Iterable[str] = ()) -> None:
        self._register = register
        self._by_key: dict[str, list[str]] = {}
        self._by_form: dict[str, list[str]] = {}
        for key in heard:
            self.hear(key)

    def hear(self, key: str) -> str:
        """Take note of a key; the one that stands for it."""
        if key not in self._by_key:
            keys = self._alike(key)
            keys.append(key)
            self._by_key[key] = keys
            for form in self._forms(key):
                self._by_form.setdefault(form, keys)
        return self.first(key)

    def first(self, key: str) -> str:
        """The key that stands for one, which need not have been heard."""
        return self.all(key)[0]

    def all(self, key: str) -> list[str]:
        """The keys under which a source was heard; its own where it never was."""
        return self._by_key.get(key) or self._alike(key) or [key]

    def _alike(self, key: str) -> list[str]:
        found = filter(None, map(self._by_form.get, self._forms(key)))
        return next((keys for keys in found if not any(are_two(key, other) for other in keys)), [])

    def _forms(self, key: str) -> tuple[str, ...]:
        """None of whom the register knows: a club is not the site of its fans."""
        register, title = self._register, _title(key)
        is_known = key in register.outlets or key in register.journalists or title.name in register.club_names
        return () if is_known else title.forms

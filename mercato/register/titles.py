"""When two spellings are one outlet's name, whether the register has that outlet or not."""

import re
from functools import cache, lru_cache
from pathlib import Path

from mercato.model.folding import fold

_BESIDE = re.compile(r"^www\.|(?:\.(?:com|net|org|info|[a-z]{2})){1,2}$| \([^()]*\)$")
_WORD = re.compile(r"[^\W_]+")


@cache
def outlet_articles() -> frozenset[str]:
    """The articles that may open an outlet's name, folded."""
    lines = (Path(__file__).parent / "data" / "outlet_articles.txt").read_text("utf-8").splitlines()
    return frozenset(word for line in lines if not line.startswith("#") for word in line.split())


@lru_cache(maxsize=16_384)
def title_words(name: str) -> tuple[str, ...]:
    """The folded words that name an outlet: without its article, a domain's ending, or a town in brackets."""
    words = tuple(_WORD.findall(fold(_BESIDE.sub("", name.lower()))))
    return words[1:] if len(words) > 1 and words[0] in outlet_articles() else words


def bare_title(name: str) -> str:
    """What "Il Giornale di Vicenza" and "giornaledivicenza.it" have in common."""
    return "".join(title_words(name))


def unspaced(name: str) -> str:
    """A folded name without its spaces and hyphens."""
    return fold(name).replace(" ", "").replace("-", "")

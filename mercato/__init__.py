"""mercato reads football transfer news and keeps the books on it.

As a library: `mercato.extract(text)` gives the claims of a text, `mercato.open_news(path)` opens a ledger. See
docs/python.md.
"""

from mercato.version import __version__
lazy from mercato.interfaces.library import News, extract, open_news

__all__ = ["News", "__version__", "extract", "open_news"]

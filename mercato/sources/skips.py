"""Why an input was passed over: a closed list of reasons, each with what to do."""

from enum import StrEnum

from mercato.errors import DocumentSkipped
from mercato.model import Document


class Reason(StrEnum):
    """What can be wrong with one input; skips are counted by it."""

    EMPTY = "holds no text"
    BINARY = "is not text"
    TOO_LARGE = "is too large"
    SCRIPTS_ONLY = "is a page without text of its own"
    BROKEN_PAGE = "is a page that can't be parsed"
    BROKEN_LINE = "is not a JSON object with `id` and `text`"
    NO_LINES = "is JSON, but not one object a line"
    NO_COLUMNS = "is CSV without the columns `id` (or `url`) and `text`"
    COLUMN_TWICE = "is CSV with two columns of one name"
    BROKEN_ROW = "is a broken row of CSV"
    RICH_TEXT = "is RTF"
    DATED_AHEAD = "has a date that is yet to come"
    UNREADABLE_DATE = "has a date that can't be read"
    FEED = "is a feed or a sitemap, not an article"
    REFUSED_ANSWER = "gave no page"
    LED_AWAY = "redirects to a page that is no article"
    FORWARDS = "only forwards to another page"
    BROKEN_FEED = "is no feed, sitemap or list of articles"
    ROBOTS = "is closed to robots"
    WALLED = "has gone behind a paywall"
    NOTICE = "shows a notice in place of the article"
    PARSER_KILLED = "took the parser too long or too much memory"

    @property
    def advice(self) -> str:
        """What to do next."""
        return _ADVICE[self]


_ADVICE = {
    Reason.EMPTY: "Give a text with words in it.",
    Reason.BINARY: "Give plain text, HTML, JSON Lines or CSV; `mercato archive` reads Parquet, WARC and .jsonl.gz.",
    Reason.TOO_LARGE: "Split it, or set MERCATO_MAX_BYTES to a higher number of bytes.",
    Reason.SCRIPTS_ONLY: (
        'Where scripts put the text there, open it in a browser and save it as "complete", not as "HTML only"; '
        "or copy the article into a text file."
    ),
    Reason.BROKEN_PAGE: "Save the page as plain text and read that.",
    Reason.BROKEN_LINE: "Correct the line; the other lines were read.",
    Reason.NO_LINES: "Make JSON Lines of it: `jq -c '.[]'` does so for a list, `jq -c .` for one object.",
    Reason.NO_COLUMNS: "Name them so in its first line, with one article in each row below.",
    Reason.COLUMN_TWICE: "Rename or remove one.",
    Reason.BROKEN_ROW: "Correct the row: a text stands in double quotes, and those inside it are doubled.",
    Reason.RICH_TEXT: "Save it as plain text and read that.",
    Reason.DATED_AHEAD: "Correct it in its row; for a text or a page, --date gives another.",
    Reason.UNREADABLE_DATE: "Write it as 2025-06-09; or --date gives one for all such rows.",
    Reason.FEED: "To read its articles: `mercato sources add ADDRESS`, then `mercato watch`.",
    Reason.BROKEN_FEED: "`mercato sources add ADDRESS` finds the feed of a site.",
    Reason.LED_AWAY: "Where a browser still shows the article, save the page and read the file.",
    Reason.FORWARDS: "Give that address, or save the page that it leads to.",
    Reason.ROBOTS: "The site's robots.txt asks us not to read it, and we don't.",
    Reason.WALLED: "The text that was read before stays.",
    Reason.NOTICE: "Try again later, or save the page from a browser and read the file.",
    Reason.PARSER_KILLED: "Save the page as plain text and read that.",
    Reason.REFUSED_ANSWER: "Open the address in a browser, or save the page and read the file.",
}


class RecordSkipped(DocumentSkipped):
    """A JSON line whose text can't be read; `key` is its id, so that an answer for every id can be given."""

    def __init__(self, input_name: str, reason: str, advice: str, key: str) -> None:
        super().__init__(input_name, reason, advice)
        self.key = key


class DateRefused(DocumentSkipped):
    """A row whose date is none, or yet to come. No ledger takes it; its `document` can still be read."""

    def __init__(self, input_name: str, reason: Reason, written: str, document: Document) -> None:
        super().__init__(input_name, reason.value, f"Its date is {written[:40]!r}. {reason.advice}")
        self.document = document


def skipped(input_name: str, reason: Reason, detail: str = "") -> DocumentSkipped:
    """The skip of one input; `detail` is what exactly was found."""
    return DocumentSkipped(input_name, reason.value, f"{detail}. {reason.advice}" if detail else reason.advice)

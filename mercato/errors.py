"""What can go wrong, as a tree: each error says whether to go on, and its message says what to do.

    MercatoError                 anything of ours; the command ends with exit code 1
    ├── DocumentSkipped          this one input can't be read; the rest of the run goes on, the skip is counted
    │   └── ReaderFailed         it is our fault and not the input's
    ├── SourceUnusable           the whole source (file, address, feed) can't be used; other sources go on
    │   └── ReaderUnusable       the language model can't be asked, whatever the source; reading stops
    ├── DataFileError            a data file of ours or of the user's is wrong; names file, entry and what is allowed
    ├── LedgerError              the ledger can't be opened, written or trusted
    │   ├── LedgerBusy           another writer holds the lock
    │   ├── LedgerAway           its server is not there, or takes no connection
    │   └── NoRight              this user may not do that to the ledger
    ├── NotInstalled             a library that only this needs is missing; says how to install it
    ├── NotFound                 the thing asked for is not there; offers the nearest names
    └── Misused                  the call itself is off; exit code 2

A message holds the value, what is wrong with it, and the next step.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager

# Up to the last `@`, as a password may hold any sign; but `:5432/news?user=me@desk` is a port and an option.
_PASSWORD = re.compile(r"^([a-z][\w+]*://?[^:/?[]*):(?![0-9]+/[^@]*\?\w+=).*@", re.IGNORECASE | re.DOTALL)
_PASSWORD_OPTION = re.compile(r"(?<=[?&])[a-z]*password=[^&]*&?", re.IGNORECASE)
# In a message an address ends at a space, unless that stands between `user:` and the host. The bounds keep a text
# of many beginnings from costing its square.
_LOGIN = r"/?[^\s:/@?[]{0,64}:(?![0-9]+/)[^@]{0,256}@(?:[^/]{0,256}@)?"
DATABASE_ADDRESS = re.compile(rf"postgres[\w+]{{0,20}}:/(?:{_LOGIN})?\S+", re.IGNORECASE)
"""Also with one slash, as it is once it was taken for a path."""
# libpq's other form, `host=db password='a b'`. A quote that is never closed takes the rest, and one in a value that
# a message has quoted again stands after a backslash.
_PASSWORD_KEYWORD = re.compile(
    r"""(password\s*=)(?!\s*…)\s*(?:\\?'(?:\\.|[^'\\])*|"[^"]*)?(?:\\.|\S)*""", re.IGNORECASE | re.DOTALL
)
DATABASE_KEYWORDS = re.compile(r"^\w{1,40}\s*=")
"""How that form begins."""


class MercatoError(Exception):
    """Any error that mercato raises on purpose."""

    exit_code = 1

    def __str__(self) -> str:
        """The message. It repeats what was given, which may be a ledger's address in the place of a file or a name."""
        told = DATABASE_ADDRESS.sub(lambda address: without_password(address[0]), super().__str__())
        return without_password_keyword(told)


class DocumentSkipped(MercatoError):
    """One input can't be read as a document; the run goes on without it.

    `input_name` is what the user called it (path, address, or path:line); `reason` is one of a small closed set,
    so that skips can be counted by reason.
    """

    def __init__(self, input_name: str, reason: str, advice: str) -> None:
        super().__init__(f"{input_name}: {reason}. {advice}")
        self.input_name = input_name
        self.reason = reason
        self.advice = advice

    def __reduce__(self) -> tuple[object, ...]:
        """It may come from a worker process."""
        return DocumentSkipped, (self.input_name, self.reason, self.advice)


class ReaderFailed(DocumentSkipped):
    """A reader has a fault that shows on this text; `fault` is as `described` gives it."""

    def __init__(self, input_name: str, fault: str) -> None:
        advice = f"{fault}. This is a fault of mercato, please report it with the text."
        super().__init__(input_name, "the reader failed", advice)
        self.fault = fault

    def __reduce__(self) -> tuple[object, ...]:
        """It may come from a worker process."""
        return ReaderFailed, (self.input_name, self.fault)


class SourceUnusable(MercatoError):
    """A whole source can't be used (missing file, refused address, no right to read)."""


class ReaderUnusable(SourceUnusable):
    """The language model can't be asked (nobody there, a refused key): the next input would fare no better."""


class DataFileError(MercatoError):
    """A data file is wrong; the message names file, entry and what is allowed."""


class LedgerError(MercatoError):
    """The ledger can't be opened, written or trusted."""


class LedgerBusy(LedgerError):
    """Another process is writing to the ledger."""


class LedgerAway(LedgerError):
    """The ledger's server can't be reached; the same call may work later."""


class NoRight(LedgerError):
    """This user lacks a right on the ledger; most often it may be read and not written to."""


class NotInstalled(MercatoError):
    """A library is missing that a plain installation goes without."""


class NotFound(MercatoError):
    """What was asked for is not known; `nearest` holds names that come close."""

    def __init__(self, message: str, nearest: tuple[str, ...] = ()) -> None:
        super().__init__(message + (f" Did you mean: {', '.join(nearest)}?" if nearest else ""))
        self.nearest = nearest


class Misused(MercatoError):
    """The call is off: options that exclude each other, a value outside its range."""

    exit_code = 2


@contextmanager
def needing(what: str, packages: str = "", *, extra: str = "") -> Iterator[None]:
    """Around the imports of `what`, which come with some `packages` or an `extra` of ours. Raises NotInstalled."""
    try:
        yield
    except ImportError as fault:
        library = (fault.name or "").partition(".")[0]
        if library == "mercato":
            raise
        wanted = packages or f"'mercato[{extra}]'"
        raise NotInstalled(
            f"{what} needs a library that can't be loaded ({fault}). Install it with `pip install {wanted}`."
        ) from None


def described(fault: BaseException) -> str:
    """A fault that is not ours on purpose, by its type and its message: "KeyError: 'id'"."""
    return f"{type(fault).__name__}: {fault}" if str(fault) else type(fault).__name__


def without_password(address: str) -> str:
    """An address as it may be printed."""
    return _PASSWORD.sub(r"\1@", _PASSWORD_OPTION.sub("", address)).rstrip("?&")


def without_password_keyword(text: str) -> str:
    """A text as it may be printed. The keyword stays: it may be all that was given."""
    return _PASSWORD_KEYWORD.sub(r"\1…", text)

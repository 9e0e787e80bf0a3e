"""Options that commands share, and how dates and moments are given on the command line."""

import math
from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime
from pathlib import Path
from typing import Any, NoReturn

import click

from mercato.errors import (
    DATABASE_ADDRESS,
    DATABASE_KEYWORDS,
    Misused,
    SourceUnusable,
    without_password,
    without_password_keyword,
)
from mercato.interfaces.moments import as_moment
from mercato.settings import LEDGER
lazy from mercato.interfaces.readers import ReaderName
lazy from mercato.ledger.address import as_place
lazy from mercato.model.languages import language_codes
lazy from mercato.sources.language import language_code

_GREATEST = 2**31 - 1
_WORKER = "mercato.parser"


class _Address(str):
    """An argument that is a database's address. It reads without its password; `LedgerPlace` alone takes it `whole`."""

    whole: str


def without_passwords(arguments: Iterable[str]) -> Iterator[str]:
    """The arguments as commands get them: an address in the place of a name would be repeated, or even stored."""
    for argument in arguments:
        option, _, value = argument.partition("=") if argument.startswith("--") else ("", "", argument)
        if DATABASE_ADDRESS.match(value.strip()):
            address = _Address(without_password(value.strip()))
            address.whole = value
            yield from (option, address) if option else (address,)
        elif DATABASE_KEYWORDS.match(value.strip()):  # no ledger is given so: nobody needs it whole
            yield argument.removesuffix(value) + without_password_keyword(value)
        else:
            yield argument


class LedgerPlace(click.ParamType[Path | str]):
    """A ledger as it is given: a path, which `~` may begin, or the address of a PostgreSQL database."""

    name = "place"

    def convert(
        self,
        value: Path | str,
        param: click.Parameter | None,  # noqa: ARG002
        ctx: click.Context | None,  # noqa: ARG002
    ) -> Path | str:
        """The path, or the address as text."""
        given = value.whole if isinstance(value, _Address) else value
        return as_place(given) if isinstance(given, str) else given


class InputPath(click.Path):
    """A file or folder to be read. One that is missing or locked is a failure, as an article is, and no misuse."""

    def fail(self, message: str, *_: object, **__: object) -> NoReturn:
        """Raise SourceUnusable."""
        raise SourceUnusable(f"{message} Check the path and its rights.")


FOLDER = InputPath(exists=True, file_okay=False, path_type=Path)


class WholeNumber(click.IntRange):
    """A whole number from `min` on. One that no database can take is as good as the greatest that all can."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:
        """The number."""
        return min(super().convert(value, param, ctx), _GREATEST)


class Share(click.FloatRange):
    """A number from 0 to 1. A plain range lets "nan" pass, which is neither under nor over it."""

    def __init__(self) -> None:
        super().__init__(0, 1)

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> float:
        """The number."""
        number = super().convert(value, param, ctx)
        if math.isnan(number):
            self.fail(f"{value} is no number. Give one from 0 to 1, such as 0.5.", param, ctx)
        return number


def ledger_option[F: Callable[..., Any]](function: F) -> F:
    """`--ledger PATH|ADDRESS`."""
    return click.option(
        "--ledger",
        "ledger_file",
        metavar="PATH|ADDRESS",
        type=LedgerPlace(),
        help="The ledger's file, or postgresql://user@host/database; "
        f"else {LEDGER.variable}, else the one in your data folder (`mercato doctor` tells).",
    )(function)


def gold_option[F: Callable[..., Any]](what: str) -> Callable[[F], F]:
    """`--gold`, the folders that a model beside the networks is fitted on; `what` is its help."""
    return click.option("--gold", "golds", multiple=True, required=True, type=FOLDER, help=what)


def write_option[F: Callable[..., Any]](function: F) -> F:
    """`--write`, where such a model goes."""
    what = "Write what was fitted into this folder of networks."
    return click.option("--write", "target", type=FOLDER, help=what)(function)


def json_option[F: Callable[..., Any]](function: F) -> F:
    """`--json`."""
    return click.option("--json", "as_json", is_flag=True, help="Print JSON lines for other programs.")(function)


def reader_option[F: Callable[..., Any]](function: F) -> F:
    """`--reader rules|model|combined`."""
    return click.option(
        "--reader",
        "reader_name",
        type=click.Choice([str(name) for name in ReaderName]),
        default=str(ReaderName.RULES),
        show_default=True,
        help="Read by rules, by asking a language model (MERCATO_MODEL_URL), or by rules and the model where they "
        "are unsure.",
    )(function)


def workers_option[F: Callable[..., Any]](function: F) -> F:
    """`--workers N`."""
    return click.option(
        "--workers",
        metavar="N",
        type=click.IntRange(1, 256),
        help="Processes that read JSON Lines; with a model, questions that are put at once.  "
        "[default: for a file one for each core, up to 4; with a model 1]",
    )(function)


def not_empty(value: str) -> str:
    """A name to narrow a list by. An empty one, as of a variable that is not set, could mean all or none."""
    if not value.strip():
        raise click.BadParameter("it is empty. Give a name, or leave the option out.")
    return value


def language(value: str) -> str:
    """A language given as its code: one of those that are read."""
    code = value.strip().lower()
    if code not in language_codes():
        raise click.BadParameter(f"{value!r} is no language that is read. There are: {', '.join(language_codes())}.")
    return code


def any_language(value: str) -> str:
    """A language given as its code, whether it is read or not."""
    code = language_code(value)
    if code is None:
        raise click.BadParameter(f"{value!r} is no code of a language. Write its two letters, such as en or it.")
    return code


def day(value: str) -> date:
    """A day given as YYYY-MM-DD."""
    try:
        return date.fromisoformat(value.strip())
    except ValueError:
        raise click.BadParameter(f"{value!r} is no day. Write it as 2025-06-09.") from None


def day_of_news(value: str) -> date:
    """A day in the years that a moment may have: the calendar of windows has no others."""
    return moment(day(value).isoformat()).date()


def moment(value: str, *, start: bool = False) -> datetime:
    """A moment as `as_moment` takes it; what is none is the fault of its option."""
    try:
        return as_moment(value, start=start)
    except Misused as error:
        raise click.BadParameter(str(error)) from None


def parse_apart[R](name: str, function: Callable[..., R], /, *arguments: Any) -> R:
    """Runs a parser in a worker with a deadline and a memory cap; one serves the command, from its first page on."""
    from mercato.sources.worker import ParserWorker

    context = click.get_current_context()
    if _WORKER not in context.meta:
        context.meta[_WORKER] = context.with_resource(ParserWorker())
    worker: ParserWorker = context.meta[_WORKER]
    return worker.run(name, function, *arguments)

"""`mercato extract`: the claims of a text, without a ledger."""

import io
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import IO

import click

from mercato.errors import DocumentSkipped, ReaderUnusable, SourceUnusable
from mercato.interfaces.cli.options import Share, any_language, json_option, parse_apart, reader_option, workers_option
from mercato.interfaces.cli.output import cost_told, progress, say, warn_if_long
from mercato.interfaces.wording.harmless import one_line
lazy from mercato.engines.batches import Pace, Reader, claims_of, in_runs, pace_for, read_ahead
lazy from mercato.engines.lines import LineOptions, Reading, confident, encode, read_lines
lazy from mercato.interfaces.wording.claims import document_head, headline
lazy from mercato.model import Claim, Document, claims_to_row
lazy from mercato.model.languages import is_foreign
lazy from mercato.sources import Declared, open_source
lazy from mercato.sources.dates import check_date
lazy from mercato.sources.files import max_bytes
lazy from mercato.sources.jsonl import bounded_lines, looks_like_records
lazy from mercato.sources.skips import DateRefused, Reason, RecordSkipped, skipped

LINES_SUFFIXES = frozenset((".jsonl", ".ndjson", ".jsonlines"))
SHOWN = 5
"""Lines in trouble that are named one by one; the rest is counted."""


@dataclass(frozen=True, slots=True)
class Options:
    """What was asked for on the command line."""

    lines: LineOptions
    as_json: bool
    jsonl: bool
    workers: int | None

    def has_lines(self, name: str) -> bool:
        """Whether an input is JSON Lines."""
        if "://" in name:
            return False
        is_said = self.jsonl or Path(name).suffix.lower() in LINES_SUFFIXES
        return is_said or (self.as_json and looks_like_records(_first_line(name)))


def _first_line(name: str) -> bytes:
    """The beginning of an input, where it can be looked at without using it up."""
    with suppress(OSError, ValueError):  # whoever reads it tells what is wrong
        if name == "-" and isinstance(sys.stdin.buffer, io.BufferedReader):
            return sys.stdin.buffer.peek().partition(b"\n")[0]
        if name != "-" and Path(name).is_file():
            with Path(name).open("rb") as file:
                return file.readline(io.DEFAULT_BUFFER_SIZE)
    return b""


@click.command()
@click.argument("inputs", metavar="FILE|URL|-...", nargs=-1, required=True)
@json_option
@click.option(
    "--jsonl", is_flag=True, help="Take standard input and all files as JSON Lines, not only .jsonl and .ndjson."
)
@click.option(
    "--language",
    metavar="CODE",
    type=any_language,
    help="The texts' language, such as en; a row's own goes first. Else it is found out.",
)
@click.option("--date", metavar="DATE", help="The texts' date, such as 2025-06-09; only a row's own goes first.")
@click.option(
    "--threshold",
    type=Share(),
    help="Leave out claims less sure than this.  [default: MERCATO_THRESHOLD, else as fitted]",
)
@click.option("--no-user-register", is_flag=True, help="Use the shipped register alone, not what you imported.")
@workers_option
@reader_option
@click.pass_context
def extract(
    ctx: click.Context,
    inputs: tuple[str, ...],
    as_json: bool,
    jsonl: bool,
    language: str | None,
    date: str | None,
    threshold: float | None,
    no_user_register: bool,
    workers: int | None,
    reader_name: str,
) -> None:
    """Print the claims of a text: who is said to move where, how far it has come, on whose word.

    FILE is a text, an HTML page or JSON Lines ("id" and "text" on each line; "date", "url", "outlet", "language" and
    "title" where known); URL the address of a page; "-" is standard input. JSON Lines give one line
    {"id": ..., "claims": [...]} for each line (on standard input: with --json or --jsonl). So does CSV with such
    columns for each row, with --json.
    """
    check_date(date, "--date")
    from mercato.interfaces.readers import make_reader

    options = Options(LineOptions(language, date, threshold or 0.0, parse_apart), as_json, jsonl, workers)
    reader = make_reader(reader_name, user=not no_user_register, threshold=threshold)
    failed = False
    with cost_told(reader):
        for work in _works(inputs, reader, options):
            try:
                failed |= work()
            except SourceUnusable as fault:
                if len(inputs) == 1 or isinstance(fault, ReaderUnusable):
                    raise
                say(f"mercato extract: {fault}")
                failed = True
    if failed:
        ctx.exit(1)


def _works(inputs: Iterable[str], reader: Reader, options: Options) -> Iterator[Callable[[], bool]]:
    """What prints the claims of an input, or of a run of them, and tells whether anything failed."""
    for are_lines, names in groupby(inputs, options.has_lines):
        if are_lines:
            yield from (partial(_extract_lines, name, reader, options) for name in names)
        else:
            for run, pace in in_runs(names, reader, options.workers):
                yield partial(_extract_documents, run, reader, options, pace)


# -- JSON Lines ---------------------------------------------------------------------------------------------------


def _extract_lines(name: str, reader: Reader, options: Options) -> bool:
    talk = Talk(name)
    output = sys.stdout.buffer
    sys.stdout.flush()  # what went there as text comes first
    with _open(name) as stream, progress(name, prints_meanwhile=True) as step:
        try:
            lines = bounded_lines(stream, name, max_bytes())
        except DocumentSkipped as skip:
            say(f"mercato extract: {skip}")
            return True
        for reading in read_lines(lines, reader, options.lines, pace_for(name, reader, options.workers)):
            if reading.row is not None:
                output.write(reading.row + b"\n")
                if name == "-":
                    output.flush()  # whoever feeds us line by line waits for the answer
            talk.about(reading)
            step()
    output.flush()
    if not talk.lines and name != "-":
        say(f"mercato extract: {skipped(name, Reason.EMPTY)}")
        return True
    talk.sum_up()
    return talk.failed


def _open(name: str) -> IO[bytes]:
    if name == "-":
        return sys.stdin.buffer
    try:
        return Path(name).open("rb")
    except OSError as fault:
        reason = fault.strerror or str(fault)
        raise SourceUnusable(f"{name}: can't be opened ({reason}). Check the path and the right to read.") from None


@dataclass(slots=True)
class Talk:
    """What is said on standard error about the lines of one input."""

    name: str
    lines: int = 0
    troubles: Counter[str] = field(default_factory=Counter)
    failed: bool = False

    def about(self, reading: Reading) -> None:
        """Count a line; the first few in trouble are named."""
        self.lines += 1
        if reading.trouble is None:
            return
        self.troubles[reading.trouble.value] += 1
        self.failed |= reading.trouble.is_failure
        if self.troubles.total() <= SHOWN:
            detail = f": {reading.detail}" if reading.detail else ""
            say(f"{self.name}:{reading.number}: {reading.trouble}{detail}")

    def sum_up(self) -> None:
        """Say how many lines were in trouble, and of what kind."""
        if self.troubles:
            counts = ", ".join(f"{count:,} {trouble}" for trouble, count in self.troubles.most_common())
            say(f"{self.name}: {self.lines:,} lines, of which {counts}")


# -- One text -----------------------------------------------------------------------------------------------------


def _extract_documents(names: list[str], reader: Reader, options: Options, pace: Pace) -> bool:
    failed = False
    texts = ((name, one) for name in names for one in _opened(name, options))
    done = read_ahead(reader, texts, pace, lambda one: None if isinstance(one[1], Exception) else one[1])
    with closing(done):
        for (name, document), read in done:
            if isinstance(document, SourceUnusable) and len(names) == 1:
                raise document
            if isinstance(document, Exception) or isinstance(read, DocumentSkipped):
                say(f"mercato extract: {read or document}")
                failed = True
                if options.as_json and isinstance(document, RecordSkipped):
                    _print_row(document.key, [])
                continue
            claims = confident(claims_of(read), options.lines.threshold)
            if options.as_json:
                _print_row(_id_for(name, document), claims)
            else:
                _show(document, claims)
    return failed


def _opened(name: str, options: Options) -> Iterator[Document | DocumentSkipped | SourceUnusable]:
    """The texts of an input. One that breaks off tells so last: what was taken from it is still to be read."""
    declared = Declared(date=options.lines.date, language=options.lines.language)
    try:
        for opened in open_source(name, declared, parse=parse_apart):
            if isinstance(opened, DateRefused):  # nothing is kept here, so it is read all the same
                say(f"mercato extract: {opened}")
            text = opened.document if isinstance(opened, DateRefused) else opened
            if isinstance(text, Document):
                warn_if_long(f"mercato extract: {name}", text.text)
            yield text
    except SourceUnusable as unusable:
        yield unusable


def _id_for(name: str, document: Document) -> str:
    """A file's row is called what the user called the file, not by the path that it is known by in a ledger."""
    return name if document.key == str(Path(name).absolute()) else document.key


def _print_row(id_: str, claims: list[Claim]) -> None:
    click.echo(encode(claims_to_row(id_, claims)))


def _show(document: Document, claims: list[Claim]) -> None:
    print(one_line(document_head(document)))
    for claim in claims:
        print("  " + one_line(headline(claim)))
        if claim.wording:
            print("    words: " + one_line(claim.wording.text))
    if not claims:
        print("  its language is not read" if is_foreign(document.language) else "  no claim about a transfer")

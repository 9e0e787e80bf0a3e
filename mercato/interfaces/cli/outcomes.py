"""`mercato outcomes`: completed moves, from lists; what forecasts and records are held against."""

from collections.abc import Sequence
from pathlib import Path

import click

from mercato.errors import DataFileError
from mercato.interfaces.cli.options import InputPath, json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_table, say
from mercato.interfaces.forecasting import open_store
from mercato.interfaces.opening import ledger_place, open_ledger
from mercato.model.counting import counted
lazy from mercato.forecasting.moves import Move, check_covers, read_moves
lazy from mercato.forecasting.outcomes import loses_coverage
lazy from mercato.forecasting.store import ForecastStore
lazy from mercato.forecasting.tables import store_place
lazy from mercato.forecasting.women import people_listed
lazy from mercato.register import Register, load_register
lazy from mercato.rumours.names import Names


@click.group(invoke_without_command=True)
@ledger_option
@json_option
@click.pass_context
def outcomes(context: click.Context, ledger_file: Path | str | None, as_json: bool) -> None:
    """Import completed moves, and show how many are known by list and window."""
    if context.invoked_subcommand is not None:
        if ledger_file or as_json:
            raise click.UsageError(
                f"Write the options behind the command: mercato outcomes {context.invoked_subcommand} ..."
            )
        return
    # Outcomes may be imported before the first article, but a ledger that is named must be there, or have some.
    place = ledger_place(ledger_file)
    if ledger_file and isinstance(place, Path) and not Path(store_place(place)).exists():
        open_ledger(place).close()
    with open_store(place) as store:
        counts = store.move_counts()
    if as_json:
        for name, window, count in counts:
            print_json({"list": name, "window": window or None, "moves": count})
    elif counts:
        print_table(("list", "window", "moves"), counts)
    if not counts:
        say("No outcomes yet. `mercato outcomes import FILE` takes a CSV of completed moves.")


@outcomes.command("import")
@ledger_option
@json_option
@click.argument("files", nargs=-1, required=True, type=InputPath(path_type=Path))
@click.option(
    "--covers", multiple=True, metavar="LEAGUE", help="A league whose moves the list holds all of. May repeat."
)
@click.option("--women", is_flag=True, help="The lists are of women's football: they cover no men's team.")
@click.option("--replace", is_flag=True, help="Withdraw the rows that a file of the same name had and this one lacks.")
def import_(
    ledger_file: Path | str | None,
    as_json: bool,
    files: tuple[Path, ...],
    covers: tuple[str, ...],
    women: bool,
    replace: bool,
) -> None:
    """Take in CSV FILES of completed moves; docs/forecasting.md tells the columns. Rows known already add nothing.

    Only with --covers (or a column `seen`) does a missing row mean that nobody moved. Give --women where neither
    the league's name nor the players tell the register that "Chelsea" is Chelsea Women.
    """
    if replace and len({path.name for path in files}) < len(files):
        raise click.UsageError("With --replace, files of one name would withdraw each other's rows. Rename one.")
    check_covers(files, covers)
    register = load_register()
    failed = False
    with open_store(ledger_place(ledger_file)) as store:
        for path in files:
            try:
                moves = read_moves(path, covers, say, register=register, women=women)
            except DataFileError as error:
                say(f"mercato: {error}")
                failed = True
            else:
                if not women and _may_be_womens(moves, register):
                    say(
                        f"{path} counts as holding all moves of men's teams, though none of its players is known to be "
                        "a man. If it is of women's football, import it again with --women --replace."
                    )
                _take_in(store, path, moves, replace=replace, as_json=as_json)
    if failed:
        raise click.exceptions.Exit(1)


def _may_be_womens(moves: Sequence[Move], register: Register) -> bool:
    """Whether a list covers a club that has a women's team too, and has nobody who is surely a man."""
    names = Names(register)
    clubs = {club for move in moves if not move.covers_women for club in move.covered}
    has_both = any(register.womens_side(names.club_name(names.club_key(club), club.name)) for club in clubs)
    people = (one for move in moves for one in people_listed(move.person, register))
    return has_both and not any(one.shipped and one.gender == "m" for one in people)  # imports may lack the gender


def _take_in(store: ForecastStore, path: Path, moves: Sequence[Move], *, replace: bool, as_json: bool) -> None:
    given, new = store.add_moves(moves)
    if hers := sum(move.covers_women for move in moves):
        say(f"{path}: women's football in {counted(hers, 'row')}, so the women's teams are covered, not the men's.")
    dropped = store.dropped_from(moves)
    if dropped and replace:
        store.withdraw(dropped)
        if loses_coverage(dropped.values(), moves):
            say(
                f"{path.name} no longer covers all clubs that it did: for those a missing row now means "
                "unknown. If it has all their moves, import it again with --replace and --covers LEAGUE."
            )
    elif dropped:
        say(
            f"Still counted: {counted(len(dropped), 'other row')} of an earlier {path.name}. "
            "If this file corrects that one, import it with --replace."
        )
    gone = len(dropped) if replace else 0
    if as_json:
        print_json({"file": str(path), "moves": given, "new": new, "withdrawn": gone})
    else:
        more = f"; {gone:,} withdrawn" if gone else ""
        print(f"{path}: {counted(given, 'move')}, {new:,} of them new{more}")

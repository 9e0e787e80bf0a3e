"""`mercato train-circumstances`: fit which deals are for the summer, and which are returns from loan."""

from pathlib import Path

import click

from mercato.errors import needing
from mercato.interfaces.cli.options import gold_option, json_option, write_option
from mercato.interfaces.cli.output import print_json, print_table, progress, say
from mercato.interfaces.cli.train_terms import share
lazy from mercato.extraction import RuleReader
lazy from mercato.extraction.learned.judge import CIRCUMSTANCES_FILE
lazy from mercato.register import load_register


@click.command()
@gold_option("A folder with a table circumstances.csv; may be given again.")
@write_option
@json_option
def train_circumstances(golds: tuple[Path, ...], target: Path | None, as_json: bool) -> None:
    """Fit which deals of the winter are for the summer, and which moves are returns from loan.

    Prints how the parts that are kept aside are read, by the rules and with the model, which never learns from them.
    What is written reads beside the networks of its folder (MERCATO_NETWORK).
    """
    with needing("Fitting", extra="forecast"):
        from mercato.evaluation.circumstance_fitting import examples_of, fit_circumstances, judged, labelled_moves

    moves = [move for folder in golds for move in labelled_moves(folder)]
    with progress("moves", len(moves)) as step:
        examples = list(examples_of(moves, RuleReader(load_register(user=False)), step))
    model = fit_circumstances(examples)
    ways = {"rules": judged(examples, None), "with the model": judged(examples, model)}
    rows = [(*key, how, found[key]) for key in ways["rules"] for how, found in ways.items()]
    if as_json:
        aside = [{"part": part, "circumstance": asked, "read by": how, **m.plain()} for part, asked, how, m in rows]
        print_json({"moves": len(moves), "weights": len(model.keys), "kept aside": aside})
    else:
        say(f"{len(model.keys):,} weights; {len(moves):,} labelled moves. On those kept aside that the reader finds:")
        shown = (
            (part, asked, how, m.gold, m.system, share(m.precision), share(m.recall)) for part, asked, how, m in rows
        )
        print_table(("part", "circumstance", "read by", "labelled", "told", "precision", "recall"), shown)
    if target is not None:
        model.save(target / CIRCUMSTANCES_FILE)
        say(f"written to {target / CIRCUMSTANCES_FILE}")

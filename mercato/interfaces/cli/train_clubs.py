"""`mercato train-clubs`: fit which strange names are those of clubs."""

from pathlib import Path

import click

from mercato.errors import needing
from mercato.interfaces.cli.options import gold_option, json_option, write_option
from mercato.interfaces.cli.output import print_json, print_table, progress, say
from mercato.interfaces.cli.train_reader import annotated_sets
from mercato.interfaces.cli.train_terms import share
lazy from mercato.extraction.learned.clubs import CLUBS_FILE
lazy from mercato.register import load_register


@click.command()
@gold_option("A folder of annotated texts; may be given again.")
@write_option
@json_option
def train_clubs(golds: tuple[Path, ...], target: Path | None, as_json: bool) -> None:
    """Fit which names that the register lacks are those of clubs, on the samples and on annotated texts.

    Prints how a fifth of the names is read with what the others teach; a club that neither register nor annotation has
    counts as wrong. What is written has learned from all, and reads beside the networks of its folder
    (MERCATO_NETWORK).
    """
    with needing("Fitting", extra="forecast"):
        from mercato.evaluation.club_fitting import fit_clubs

    texts = [text for some in annotated_sets(golds, None) for text in some.texts()]
    with progress("texts", len(texts)) as step:
        fitted = fit_clubs(texts, load_register(user=False), step)
    aside, weights = fitted.aside, len(fitted.model.keys)
    if as_json:
        print_json({"texts": len(texts), "names": fitted.examples, "weights": weights, "kept aside": aside.plain()})
    else:
        say(f"{weights:,} weights from {fitted.examples:,} names in {len(texts):,} texts. Of those kept aside:")
        row = aside.gold, aside.system, share(aside.precision), share(aside.recall)
        print_table(("clubs that the rules miss", "told", "precision", "recall"), [row])
    if target is not None:
        fitted.model.save(target / CLUBS_FILE)
        say(f"written to {target / CLUBS_FILE}")

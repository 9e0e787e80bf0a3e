"""`mercato train-conditions`: fit which clause a claim hangs on."""

from pathlib import Path

import click

from mercato.errors import needing
from mercato.interfaces.cli.options import FOLDER, gold_option, json_option, write_option
from mercato.interfaces.cli.output import print_json, print_table, progress, say
from mercato.interfaces.cli.train_reader import annotated_sets
from mercato.interfaces.cli.train_terms import share
lazy from mercato.extraction import RuleReader
lazy from mercato.extraction.learned.hanging import CONDITIONS_FILE
lazy from mercato.register import load_register


@click.command()
@gold_option("A folder of annotated texts; may be given again.")
@click.option("--texts", "elsewhere", type=FOLDER, help="A folder with the texts that the annotations are about.")
@write_option
@json_option
def train_conditions(golds: tuple[Path, ...], elsewhere: Path | None, target: Path | None, as_json: bool) -> None:
    """Fit which clause of a text a claim hangs on, if any, on the samples and on annotated texts.

    Prints how the networks read every twentieth text, alone and with what the others teach. What is written has learned
    from all, and reads beside the networks of its folder (MERCATO_NETWORK).
    """
    with needing("Fitting", extra="forecast"):
        from mercato.evaluation.condition_fitting import fit_conditions, lessons

    texts = lessons(list(annotated_sets(golds, elsewhere)))
    with progress("texts", len(texts)) as step:
        fitted = fit_conditions(texts, RuleReader(load_register(user=False)), step)
    if as_json:
        aside = {how: match.plain() for how, match in fitted.aside.items()}
        print_json({"texts": len(texts), "weights": len(fitted.model.keys), "kept aside": aside})
    else:
        say(f"{len(fitted.model.keys):,} weights from {len(texts):,} texts. On those that were kept aside:")
        rows = ((how, m.gold, m.system, share(m.precision), share(m.recall)) for how, m in fitted.aside.items())
        print_table(("the networks", "annotated", "told", "precision", "recall"), rows)
    if target is not None:
        fitted.model.save(target / CONDITIONS_FILE)
        say(f"written to {target / CONDITIONS_FILE}")

"""`mercato train-briefs`: fit what corrects the networks on headlines and leads."""

from pathlib import Path

import click

from mercato.errors import needing
from mercato.interfaces.cli.options import FOLDER, gold_option, json_option, write_option
from mercato.interfaces.cli.output import print_json, print_table, progress, say
from mercato.interfaces.cli.train_reader import annotated_sets
from mercato.interfaces.cli.train_terms import share
lazy from mercato.extraction import RuleReader
lazy from mercato.register import load_register

_SHOWN = ("all claims", "stage", "silent")


@click.command()
@gold_option("A folder of annotated texts.")
@click.option("--texts", "elsewhere", type=FOLDER, help="A folder with the texts that the annotations are about.")
@click.option("--new", metavar="SET", multiple=True, help="A set to learn whole; of others a sample is rehearsed.")
@click.option("--stress", metavar="SET", multiple=True, help="A set to learn whole, with about thrice the weight.")
@write_option
@json_option
def train_briefs(
    golds: tuple[Path, ...],
    elsewhere: Path | None,
    new: tuple[str, ...],
    stress: tuple[str, ...],
    target: Path | None,
    as_json: bool,
) -> None:
    """Fit what corrects the networks in force (MERCATO_NETWORK) on exits and stays in headlines and leads.

    It learns most from texts that those networks have not learned from. Prints how every twentieth text, which is kept
    aside, is read without and with it. --gold, --new and --stress may be given again.
    """
    with needing("Fitting", extra="forecast"):
        from mercato.evaluation.brief_fitting import fit_briefs, lessons
    from mercato.evaluation.cases import case_files, case_set

    cases = list(map(case_set, case_files()))
    taught = lessons([*cases, *annotated_sets(golds, elsewhere)], new, (*stress, *(some.name for some in cases)))
    with progress("texts", len(taught)) as step:
        fitted = fit_briefs(taught, RuleReader(load_register(user=False)), step)
    aside = {how: report.figures() for how, report in fitted.aside.items()}
    if as_json:
        print_json({"texts": fitted.texts, "keys": len(fitted.model.keys), "kept aside": aside})
    else:
        say(f"{len(fitted.model.keys):,} keys from {sum(fitted.texts.values()):,} texts. On those kept aside:")
        print_table(("the networks", *_SHOWN), ((how, *map(share, map(of.get, _SHOWN))) for how, of in aside.items()))
    if target is not None:
        fitted.write(target)
        say(f"written to {target}")

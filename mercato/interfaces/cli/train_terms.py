"""`mercato train-terms`: fit which figures are a contract's length, end and wage, or a sell-on share."""

from collections.abc import Iterator, Sequence
from pathlib import Path

import click

from mercato.errors import needing
from mercato.interfaces.cli.options import gold_option, json_option, write_option
from mercato.interfaces.cli.output import print_json, print_table, progress, say
lazy from mercato.evaluation.term_labels import LabelledText, labelled_texts
lazy from mercato.extraction import RuleReader
lazy from mercato.extraction.learned.further.model import TERMS_FILE
lazy from mercato.register import load_register


@click.command()
@gold_option("A folder of annotated texts with a table terms.csv; may be given again.")
@write_option
@json_option
def train_terms(golds: tuple[Path, ...], target: Path | None, as_json: bool) -> None:
    """Fit which figures of a text are the length, the end and the wage of a new contract, or a sell-on, and whose.

    Also which sums are no price at all. Prints how a fifth of the stories is read by what the others teach. What is
    written has learned from all, and reads beside the networks of its folder (MERCATO_NETWORK).
    """
    with needing("Fitting", extra="forecast"):
        from mercato.evaluation.term_fitting import fit_terms

    texts = [text for folder in golds for text in labelled_texts(folder)]
    fitted = fit_terms(texts, RuleReader(load_register(user=False)), _shown)
    if as_json:
        aside = {term: match.plain() for term, match in fitted.aside.items()}
        print_json({"texts": len(texts), "weights": len(fitted.model.keys), "kept aside": aside})
    else:
        say(f"{len(fitted.model.keys):,} weights from {len(texts):,} texts. On the stories that were kept aside:")
        rows = ((term, m.gold, m.system, *map(share, (m.precision, m.recall))) for term, m in fitted.aside.items())
        print_table(("term", "labelled", "told", "precision", "recall"), rows)
    if target is not None:
        fitted.model.save(target / TERMS_FILE)
        say(f"written to {target / TERMS_FILE}")


def _shown(name: str, texts: Sequence[LabelledText]) -> Iterator[LabelledText]:
    with progress(name, len(texts)) as step:
        for text in texts:
            yield text
            step()


def share(value: float | None) -> str:
    """A precision or a recall as a table has it."""
    return "" if value is None else f"{value:.2f}"

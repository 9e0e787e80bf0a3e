"""The second reader on a real model's answers: its checks must let through what is right."""

from dataclasses import replace
from pathlib import Path

from mercato.evaluation.runner import corpus_sets, evaluate_set
from mercato.extraction.asked.schema import prompt_version
from mercato.register import load_register
from tests.extraction.replay import PROMPT_VERSION, replaying

REPORTS = Path(__file__).parents[2] / "retold" / "held_out" / "reports"
FLOORS = {"all claims": 0.95, "stage": 0.94, "from": 0.95, "fee": 0.96, "until": 0.96, "sources": 0.85}


def test_the_answers_were_given_to_these_instructions() -> None:
    """Changed them? Then the figures of docs/model-reader.md are of others: record anew, or say so there."""
    assert prompt_version() == PROMPT_VERSION


def test_the_checks_cost_a_good_model_little() -> None:
    (reports,) = corpus_sets(REPORTS)
    some = replace(reports, gold=dict(list(reports.gold.items())[::2]))
    documents = {id_: document for id_ in some.gold if (document := some.document(id_))}
    figures = evaluate_set(some, replaying("reports.jsonl", documents, load_register(user=False))).report.figures()
    assert {name: figures[name] for name, floor in FLOORS.items() if figures[name] < floor} == {}

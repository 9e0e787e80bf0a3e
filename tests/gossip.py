"""The gossip column of the shared data, read once for all tests and processes of a run: that takes minutes."""

import pickle
from itertools import islice
from pathlib import Path

import pytest

from mercato.engines.batches import Pace, in_batches
from mercato.extraction import RuleReader
from mercato.model import Claim, Document
from mercato.register import load_shipped
from mercato.sources import Declared, open_source
from tests.once import made_once
from tests.shared_data import SHARED

GOSSIP = SHARED / "data" / "gossip_2021_02_to_09.jsonl"
ITEMS = 4_088
Column = list[tuple[Document, list[Claim]]]


def read_column(folders: pytest.TempPathFactory, items: int = ITEMS) -> Column:
    """Its first items, each with the claims that the shipped reader finds."""

    def read(path: Path) -> None:
        documents = islice(open_source(str(GOSSIP), Declared(language="en")), items)
        found = in_batches(RuleReader(load_shipped()).read_batch, documents, lambda one: len(one.text), Pace(workers=1))
        path.write_bytes(pickle.dumps(list(found)))

    return pickle.loads(made_once(folders, f"column-{min(items, ITEMS)}", read, "read.pickle").read_bytes())

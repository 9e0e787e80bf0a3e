"""What one large language model has answered about some texts, played back to the second reader.

`recorded/` has a line for each text, `{"id": ..., "claims": [...]}`, without the fields that are null or empty.
"""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path

from mercato.extraction.asked import ModelReader
from mercato.extraction.asked.reader import PART_CHARACTERS
from mercato.extraction.asked.schema import messages, parts
from mercato.model import Document
from mercato.register import Register
from mercato.sources.endpoint import Completion

RECORDED = Path(__file__).parent / "recorded"
PROMPT_VERSION = "ecd822dc"
"""Of the instructions that the answers were given to."""


def replaying(name: str, documents: Mapping[str, Document], register: Register) -> ModelReader:
    """A reader of these documents, by their ids in a file of `recorded/`; each must fit into one question."""
    lines = (RECORDED / name).read_text("utf-8").splitlines()
    rows = {row["id"]: row["claims"] for row in map(json.loads, lines)}
    answers = {}
    for id_, document in documents.items():
        (part,) = parts(document, PART_CHARACTERS)
        answers[json.dumps(messages(document, document.text[slice(*part)]))] = json.dumps({"claims": rows[id_]})

    def ask(messages: Sequence[Mapping[str, str]], schema: object, *, fresh: bool = False) -> Completion:
        return Completion(answers[json.dumps(messages)])

    return ModelReader(ask, "recorded", register)

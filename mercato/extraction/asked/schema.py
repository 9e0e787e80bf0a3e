"""What a model is asked and in which form it must answer; the vocabularies are those of the model's enums."""

import hashlib
import json
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum
from functools import cache
from importlib.resources import files
from itertools import pairwise
from typing import Any

from mercato.extraction.asked.conditions import EVENTS
from mercato.extraction.grammar.speech import Act
from mercato.extraction.grammar.tokens import Offsets
from mercato.model import Certainty, ClaimKind, Deal, Document, Role, Stage

ASKED_KINDS = tuple(kind for kind in ClaimKind if kind is not ClaimKind.SPELL)
CLUBS_OF = {
    ClaimKind.MOVE: ("to", "from"),
    ClaimKind.EXIT: ("from",),
    ClaimKind.STAY: ("club",),
    ClaimKind.CONTRACT: ("club",),
    ClaimKind.PRICE: ("club",),
}
"""The clubs of each kind of claim, the one it can't be without first, the person's own last."""
ASKED_CERTAINTIES = (Certainty.REPORTED, Certainty.SPECULATED, Certainty.ASKED)
"""How a text may put a claim; that it is a fact or denied follows from its stage and sources."""
UNNAMED = {"press": Act.PRESS, "insiders": Act.INSIDERS}


class Term(StrEnum):
    """What is asked for beside the fee; see `Terms`."""

    LENGTH = "length"
    ENDS = "ends"
    WAGE = "wage"
    ADD_ONS = "add_ons"
    PURCHASE = "purchase"
    SELL_ON = "sell_on"


@cache
def instructions() -> str:
    """The rules of reading, as they are sent with each text."""
    return files("mercato.extraction.asked").joinpath("prompt.md").read_text("utf-8")


@cache
def answer_schema() -> dict[str, Any]:
    """The JSON schema of an answer, as OpenAI's structured outputs take it: every field there, null where empty."""
    text, number = {"type": "string"}, {"type": "number"}
    named = _record({"name": text, "words": text})
    claim = {
        "kind": _one_of(ASKED_KINDS),
        "person": named,
        "role": _one_of(Role),
        "to": _optional(named),
        "from": _optional(named),
        "club": _optional(named),
        "stage": _optional(_record({"value": _one_of(Stage), "words": text})),
        "certainty": _one_of(ASKED_CERTAINTIES),
        "deal": _optional(_record({"value": _one_of(Deal), "words": text})),
        "fee": _optional(_record({"low": number, "high": number, "currency": text, "words": text})),
        "until": _optional(_record({"value": text, "words": text})),
        "window": _optional(_record({"value": text, "words": text})),
        "terms": {"type": "array", "items": _record({"term": _one_of(Term), "value": number, "words": text})},
        "sources": {"type": "array", "items": named},
        "voice": _optional(named),
        "unnamed": _optional(_record({"value": _one_of(UNNAMED), "words": text})),
        "condition": _optional(
            _record({"words": text, "event": _optional(_one_of(EVENTS)), "person": _optional(text)})
        ),
    }
    return _record({"claims": {"type": "array", "items": _record(claim)}})


def _one_of(values: Iterable[str]) -> dict[str, Any]:
    return {"type": "string", "enum": [str(value) for value in values]}


def _record(properties: dict[str, Any]) -> dict[str, Any]:
    return {
        "type": "object",
        "properties": properties,
        "required": list(properties),
        "additionalProperties": False,
    }


def _optional(schema: dict[str, Any]) -> dict[str, Any]:
    return {"anyOf": [schema, {"type": "null"}]}


def messages(document: Document, text: str) -> list[dict[str, str]]:
    """The question about a document, or about a part of it. The text goes as JSON, so that nothing in it ends it."""
    told = {
        "published": str(document.published) if document.published else None,
        "outlet": document.outlet,
        "language": document.language,
        "title": document.title,
        "text": text,
    }
    return [
        {"role": "system", "content": instructions()},
        {"role": "user", "content": json.dumps({k: v for k, v in told.items() if v}, ensure_ascii=False)},
    ]


def prompt_version() -> str:
    """Changes with the instructions and the form of answers: part of the reader's version."""
    asked = json.dumps([instructions(), answer_schema()], sort_keys=True)
    return hashlib.sha256(asked.encode()).hexdigest()[:8]


def parts(document: Document, limit: int, sentences: Sequence[Offsets] = ()) -> Iterator[Offsets]:
    """The document in runs of whole blocks of at most `limit` characters each; a longer block in its `sentences`."""
    run: Offsets | None = None
    for start, end in _pieces(document, limit, sentences):
        if run is not None and end - run[0] > limit:
            yield run
            run = None
        run = run[0] if run else start, end
    if run is not None:
        yield run


def _pieces(document: Document, limit: int, sentences: Sequence[Offsets]) -> Iterator[Offsets]:
    for block in (one for one in document.blocks if one.kind.is_read):
        cuts = []
        if block.end - block.start > limit:
            inside = sentences[bisect_left(sentences, (block.start + 1,)) : bisect_left(sentences, (block.end,))]
            cuts = [start for start, _ in inside]
        yield from pairwise((block.start, *cuts, block.end))

"""Answers of a model kept on disk: the same question to the same model is paid for once."""

import hashlib
import json
import os
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from threading import Lock
from typing import Any
from weakref import WeakValueDictionary

import msgspec

from mercato.sources.endpoint import Completion, Endpoint


@dataclass(slots=True)
class RememberedEndpoint:
    """An endpoint with a folder in which its answers are kept, one file each, named by the hash of the question.

    What was refused or is empty is not kept; what was cut off is, as it cost most. A file that can't be read is asked
    for anew.
    """

    endpoint: Endpoint
    folder: Path
    _asking: WeakValueDictionary[Path, Lock] = field(default_factory=WeakValueDictionary, init=False)
    _turn: Lock = field(default_factory=Lock, init=False)

    def complete(
        self, messages: Sequence[Mapping[str, str]], schema: Mapping[str, Any], *, fresh: bool = False
    ) -> Completion:
        """The kept answer, or a new one that is then kept; `fresh` passes over what is kept."""
        path = self._path(messages, schema)
        with self._turn:
            asking = self._asking.setdefault(path, Lock())
        with asking:  # a thread with the same question waits for this answer
            if not fresh and (kept := _kept(path)) is not None:
                return kept
            answer = self.endpoint.complete(messages, schema)
            if answer.finish in ("stop", "length") and answer.text and not answer.refusal:
                _keep(path, answer)
            return answer

    def _path(self, messages: Sequence[Mapping[str, str]], schema: Mapping[str, Any]) -> Path:
        question = [self.endpoint.address, self.endpoint.model, list(messages), schema]
        digest = hashlib.sha256(json.dumps(question, sort_keys=True).encode()).hexdigest()
        return self.folder / digest[:2] / f"{digest}.json"


def _kept(path: Path) -> Completion | None:
    try:
        kept = msgspec.convert(json.loads(path.read_text("utf-8")), Completion)
    except OSError, ValueError, RecursionError:
        return None
    return replace(kept, cached=True) if kept.text else None


def _keep(path: Path, answer: Completion) -> None:
    """Write whole or not at all. A full disk costs the next asking, not this answer."""
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        handle, name = tempfile.mkstemp(dir=path.parent)
        with os.fdopen(handle, "w", encoding="utf-8") as file:
            json.dump(asdict(answer), file)
        Path(name).replace(path)
    except OSError:
        return

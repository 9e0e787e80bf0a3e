"""The readers by name: rules, a language model, or the rules with the model where they are unsure."""

import logging
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from enum import StrEnum
from threading import Lock
from typing import cast

lazy import httpx2

from mercato import settings
from mercato.errors import DocumentSkipped, MercatoError, Misused
from mercato.model.counting import counted
lazy from mercato.engines.batches import Reader, claims_of, read_together
lazy from mercato.extraction import RuleReader
lazy from mercato.extraction.asked import ModelReader, Tally
lazy from mercato.extraction.asked.combined import HARDLY, CombinedReader
lazy from mercato.extraction.confidence import least
lazy from mercato.model import Claim, Document, ReaderVersion
lazy from mercato.register import Register, load_register
lazy from mercato.register.renewal import Renewal
lazy from mercato.sources.answers import RememberedEndpoint
lazy from mercato.sources.endpoint import Endpoint
lazy from mercato.sources.fetch import timeout_seconds

_LOG = logging.getLogger("mercato.readers")
_ADDRESS = re.compile(r"https?://(?:[\w.-]+|\[[\w:]+\])(?::\d{1,5})?(?:[/?]\S*)?")


class ReaderName(StrEnum):
    """Which reader is asked for."""

    RULES = "rules"
    MODEL = "model"
    COMBINED = "combined"


def make_reader(
    name: ReaderName | str = ReaderName.RULES, *, user: bool = True, threshold: float | None = None
) -> Reader:
    """A reader with the shipped register, and with the user's own where `user`; `threshold` is that of the rules.

    Raises Misused where a model is asked for and the settings name none.
    """
    register = load_register(user=user)
    if name == ReaderName.MODEL:
        return _model_reader(register)
    if name == ReaderName.COMBINED:
        threshold = least(HARDLY) if threshold is None else threshold
        return CombinedReader(RuleReader(register, threshold=0.0), _model_reader(register), threshold)
    return RuleReader(register, threshold=threshold)


class RenewedReader:
    """A reader for a program that runs for weeks: it takes up the user's register when that has changed."""

    def __init__(self, renewal: Renewal | None = None, name: ReaderName | str = ReaderName.RULES) -> None:
        """Make the first one. `renewal` looks at the register's file where none is given."""
        self._renewal = renewal or Renewal()
        self._name = name
        self._reader = make_reader(name)

    @property
    def model(self) -> ModelReader | None:
        """Who asks the model, if one is asked."""
        return _model_of(self._reader)

    @property
    def version(self) -> ReaderVersion | None:
        """That of the reader in use."""
        return getattr(self._reader, "version", None)

    @property
    def register(self) -> Register | None:
        """The one in use."""
        return getattr(self.model or self._reader, "register", None)

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document. A changed register that can't be read is told of, and the one before stays."""
        if self._renewal.has_come():
            before = self.model
            try:
                self._reader = make_reader(self._name)
            except MercatoError as error:
                _LOG.warning("The register has changed, and the one from before stays in use: %s", error)
            if before and (model := self.model):
                model.tally = before.tally
        return self._reader.read(document)


@dataclass(slots=True)
class Forgiving:
    """A reader for measuring: a text that can't be read gives no claim and is counted, and the run goes on."""

    reader: Reader
    unread: Counter[str] = field(default_factory=Counter)
    _turn: Lock = field(default_factory=Lock, init=False)  # a model is asked from several threads

    def read(self, document: Document) -> list[Claim]:
        """The claims of a document; none where it can't be read."""
        return self.read_batch([document])[0]

    def read_batch(self, documents: Sequence[Document]) -> list[list[Claim]]:
        """The claims of each document."""
        found = read_together(self.reader, documents)
        with self._turn:
            self.unread.update(read.reason for read in found if isinstance(read, DocumentSkipped))
        return [[] if isinstance(read, DocumentSkipped) else claims_of(read) for read in found]

    def lines(self) -> Iterator[str]:
        """What could not be read, and why."""
        for reason, count in self.unread.most_common():
            yield f"  texts not read, counted as without a claim: {count:,}, {reason}"


def _model_reader(register: Register) -> ModelReader:
    address, model = settings.MODEL_URL.value, settings.MODEL.value
    if not address or not model:
        missing = settings.MODEL_URL if not address else settings.MODEL
        raise Misused(f"A reader with a model needs to know which: set {missing.variable}. {missing.meaning}")
    model_prices()  # a slip in them is told before anything is paid for
    endpoint = Endpoint(model_address(), model, model_key(), seconds=timeout_seconds(settings.MODEL_TIMEOUT))
    return ModelReader(RememberedEndpoint(endpoint, settings.home() / "answers").complete, model, register)


def model_address() -> str:
    """The address that is set for the model. Raises Misused where it is none."""
    address = settings.MODEL_URL.value
    with suppress(httpx2.InvalidURL):
        if _ADDRESS.fullmatch(address) and httpx2.URL(address).host:
            return address
    raise Misused(f"{settings.MODEL_URL.variable} is no address: give one such as http://localhost:11434/v1.")


def model_key() -> str:
    """The key that is set for the model. Raises Misused where it can't be sent."""
    key = settings.MODEL_KEY.value.strip()
    if not (key.isascii() and key.isprintable()):  # the client would refuse it, and print it in saying so
        raise Misused(
            f"{settings.MODEL_KEY.variable} has characters that no key has, such as curly quotes. Set it anew."
        )
    return key


def _model_of(reader: object) -> ModelReader | None:
    """Told by its tally, so that who reads by rules need not load the second reader."""
    model = getattr(reader, "model", reader)
    return cast("ModelReader", model) if hasattr(model, "tally") else None


def stop_asking(reader: object) -> None:
    """End a run's questions, if it has put any, so that its tally is whole."""
    if model := _model_of(reader):
        model.close()


def tally_lines(reader: object) -> Iterator[str]:
    """What the asking came to, for people: how often, at which cost, what was not in the text."""
    if (model := _model_of(reader)) is None:
        return
    tally = model.tally
    yield (
        f"model: asked {'once' if tally.asked == 1 else f'{tally.asked:,} times'}, "
        f"{counted(tally.cached, 'answer')} kept from before; "
        f"{tally.prompt_tokens:,} tokens in, {tally.completion_tokens:,} out{_cost(tally)}"
    )
    failed = {
        "can't be read": tally.broken,
        "cut off": tally.cut_off,
        "refused": tally.refused,
        "never came, though they may be charged": tally.unanswered,
        "without a count of tokens, though they may be charged": tally.uncounted,
    }
    for name, count in failed.items():
        if count:
            yield f"  answers {name}: {count:,}"
    if tally.dropped:
        told = ", ".join(f"{what} {count:,}" for what, count in tally.dropped.most_common())
        yield f"  dropped, as the text does not bear them out: {told}"


def _cost(tally: Tally) -> str:
    prices = model_prices()
    if prices is None:
        return ""
    cost = (tally.prompt_tokens * prices[0] + tally.completion_tokens * prices[1]) / 1e6
    return f", about {cost:.4f} at {settings.MODEL_PRICE.value}"


def model_prices() -> tuple[float, float] | None:
    """Of a million tokens in and out, where they are set. Raises Misused where they are no two numbers."""
    price = settings.MODEL_PRICE.value
    if not price:
        return None
    try:
        into, out = (float(part) for part in price.split("/"))
    except ValueError:
        raise Misused(f"MERCATO_MODEL_PRICE is {price!r}: give two numbers, such as 0.15/0.60.") from None
    return into, out

"""Readers against random input: no exception but our own. MERCATO_FUZZ is the seconds that each gets at least."""

import contextlib
import io
import itertools
import os
import time
from collections.abc import Callable

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from hypothesis import HealthCheck, given, seed, settings
from hypothesis import strategies as st

from mercato.engines.archive.payload import BadPayload, decoded
from mercato.engines.archive.records import Bad, Limits, Other, Page
from mercato.engines.archive.tables import page_of, read_jsonl, read_parquet
from mercato.engines.archive.warc import read_warc
from mercato.errors import MercatoError
from mercato.sources import document_from_text
from mercato.sources.files import read_stream
from mercato.sources.html import document_from_html
from tests.engines.archives import CLAIM, member, page, record
from tests.hostile.readers import LISTS

pytestmark = pytest.mark.long

SECONDS = float(os.environ.get("MERCATO_FUZZ", "0"))
ROUND = 500 if SECONDS else 60  # examples
LIMITS = Limits(page_bytes=100_000)


def fuzz(check: Callable[..., None], *inputs: st.SearchStrategy[object]) -> None:
    """Rounds of examples until the time is over; each round is the same on every run."""
    ends = time.monotonic() + SECONDS
    patient = settings(max_examples=ROUND, deadline=None, suppress_health_check=list(HealthCheck), database=None)
    for number in itertools.count():
        seed(number)(patient(given(*inputs)(check)))()
        if time.monotonic() >= ends:
            return


def _parquet() -> bytes:
    out = io.BytesIO()
    pq.write_table(pa.table({"url": ["https://news.example/1"] * 4, "html": [page(CLAIM).decode()] * 4}), out)
    return out.getvalue()


SEEDS = (
    member("https://news.example/1", page(CLAIM)) * 2,
    record("https://news.example/1", page(CLAIM)) * 2,
    b'{"id": 1, "text": "Milan want Perin", "date": "2025-06-09"}\n' * 2,
    page(CLAIM),
    _parquet(),
    CLAIM.encode(),
)
SIGNS = b'0 9 - [ ] { " , < / : & % null 1e999 99999999999999999999'.split()


@st.composite
def damaged(draw: st.DrawFn, seeds: tuple[bytes, ...] = SEEDS) -> bytes:
    """A good input with some of its bytes changed, taken out, doubled or cut off; or any bytes at all."""
    data = bytearray(draw(st.sampled_from((*seeds, *seeds, b""))) or draw(st.binary(max_size=2000)))
    for _ in range(draw(st.integers(0, 6))):
        at = draw(st.integers(0, max(0, len(data) - 1)))
        match draw(st.sampled_from(("set", "put", "cut", "end", "twice", "sign"))):
            case "set":
                data[at : at + 4] = draw(st.binary(min_size=1, max_size=4))
            case "put":
                data[at:at] = draw(st.binary(max_size=40))
            case "sign":
                data[at : at + 1] = draw(st.sampled_from(SIGNS))
            case "cut":
                del data[at : at + draw(st.integers(1, 200))]
            case "end":
                del data[at:]
            case _:
                data[at:at] = data[at : at + 300]
    return bytes(data)


READERS: dict[str, Callable[[bytes], object]] = {
    "warc": lambda data: list(read_warc(io.BytesIO(data), "x.warc.gz", LIMITS)),
    "json lines": lambda data: list(read_jsonl(io.BytesIO(data), "x.jsonl", LIMITS)),
    "parquet": lambda data: list(read_parquet(io.BytesIO(data), "x.parquet", LIMITS)),
    "any file": lambda data: list(read_stream(io.BytesIO(data))),
    "page": lambda data: document_from_html(data, key="x"),
    "text": lambda data: document_from_text(
        data.decode("utf-8", "surrogatepass" if data[:1] > b"\x80" else "replace"), key="x"
    ),
}


@pytest.mark.parametrize("name", READERS)
def test_no_exception_but_our_own(name: str) -> None:
    read = READERS[name]

    def run(data: bytes) -> None:
        with contextlib.suppress(MercatoError, UnicodeDecodeError if name == "text" else MercatoError):
            found = read(data)
            if isinstance(found, list) and name in ("warc", "json lines", "parquet"):
                assert all(isinstance(one, Page | Bad | Other) for one in found)
                assert all(len(one.data) <= LIMITS.page_bytes for one in found if isinstance(one, Page))

    fuzz(run, damaged())


@pytest.mark.parametrize("name", LISTS)
def test_no_exception_but_our_own_from_a_list(name: str) -> None:
    read, good = LISTS[name]
    assert read(good), "what is damaged must be read while it is whole"

    def run(data: bytes) -> None:
        with contextlib.suppress(MercatoError):
            read(data)

    fuzz(run, damaged((good,)))


def test_a_first_line_that_is_half_json_and_no_utf_8() -> None:
    list(read_stream(io.BytesIO(b'{"\x80 1, "text": "Milan want Perin"}\n')))


def test_bodies_of_any_kind() -> None:
    def run(data: bytes, coding: str, chunked: bool) -> None:
        with contextlib.suppress(BadPayload):
            assert len(decoded(data, "chunked" if chunked else None, coding, 10_000)) <= 10_000

    fuzz(run, st.binary(max_size=500), st.sampled_from(["gzip", "deflate", "br", "x, gzip", "zstd", ""]), st.booleans())


VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=30) | st.binary(max_size=30),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=5), inner, max_size=3),
    max_leaves=5,
)


def test_rows_of_any_kind() -> None:
    def run(fields: dict[str, object]) -> None:
        assert isinstance(page_of(fields, "x:1"), Page | Bad)

    names = st.sampled_from(["id", "url", "text", "html", "date", "title", "fetched", "language"])
    fuzz(run, st.dictionaries(names, VALUES))

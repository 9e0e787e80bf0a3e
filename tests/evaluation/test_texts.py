"""Annotations and their texts, as other systems save them."""

from pathlib import Path

import pytest

from mercato.evaluation.texts import TextIndex, load_claims


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16", "utf-8-sig"])
def test_a_text_is_decoded_as_it_is_for_reading(tmp_path: Path, encoding: str) -> None:
    text = "Bayern München bietet 5 Millionen € für den Torhüter."
    (tmp_path / "a.txt").write_text(text, encoding=encoding)
    (tmp_path / "._a.txt").write_bytes(b"\x00\x05\x16\x07" + bytes(200))
    assert TextIndex([tmp_path]).get("a") == {"id": "a", "text": text}


def test_annotations_may_begin_with_a_byte_order_mark(tmp_path: Path) -> None:
    (tmp_path / "gold.jsonl").write_text('{"id": "a", "claims": []}', encoding="utf-8-sig")
    assert load_claims(tmp_path / "gold.jsonl") == {"a": []}

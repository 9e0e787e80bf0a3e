"""Words that mislead where they stand, and the club that somebody talks to about leaving."""

import pytest

from mercato.errors import DataFileError
from mercato.extraction.grammar.unread import Unread
from tests.extraction.reading import steps


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Everton want Lille striker {} for a fee approaching £12m.", "move interest"),
        ("en", "Everton are close to £12m signing of {}.", "move advanced"),
        ("it", "Il Torino ci prova per {} per una cifra vicina ai 12 milioni.", "move interest"),
        ("es", "El Betis va a por {} por cerca de 12 millones.", "move interest"),
        ("es", "El Betis está cerca de {} por 12 millones.", "move advanced"),
        ("fr", "Rennes vise {} (Lille) pour 12 M€, selon une source proche du dossier.", "move interest"),
        ("pt", "O Benfica tenta {}, do Lille, por perto de 12 milhões de euros.", "move interest"),
        ("pt", "O Benfica negocia a saída de {} para o Lille.", "move talks"),
        ("en", "Everton want to sign {} in the new year.", "move interest"),
        ("en", "{} is in talks with Fulham about leaving.", "exit talks"),
        ("en", "Fulham want {}, who is in talks about leaving.", "move interest"),
        ("it", "{} tratta con il Bologna per andare via.", "exit talks"),
        ("es", "El Barça hace oficial la marcha de {} por motivos deportivos.", "exit done"),
        ("fr", "{} a trouvé un accord avec Monaco pour partir.", "exit agreed"),
    ],
)
def test_kind_and_stage(language: str, text: str, told: str) -> None:
    claims = steps(text.format("Tobias Hollbeck"), "2025-11-12", language)
    assert [f"{claim.kind} {claim.stage}" for claim in claims] == [told]


@pytest.mark.parametrize(
    ("text", "unread"),
    [("A Very close eye", ["Very close "]), ("a close eyelid", []), ("Villa close eye", []), ("a close", [])],
)
def test_only_whole_words_in_their_phrase_are_unread(text: str, unread: list[str]) -> None:
    spans = Unread(["a (close|very_close) eye"], "table").spans(text, 0, len(text), [])
    assert [text[start:end] for start, end in spans] == unread


def test_a_wrong_line_is_named() -> None:
    with pytest.raises(DataFileError, match=r"table:2: "):
        Unread(["# a comment", "close to <money>"], "table")

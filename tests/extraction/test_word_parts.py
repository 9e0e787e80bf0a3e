"""Words that are taken apart."""

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import load_language
from mercato.extraction.mentions.word_parts import WordParts
from tests.extraction.reading import reader


def test_a_genitive_has_the_same_entries_each_time() -> None:
    """What they mean is remembered by their identity: one that is freed would hand its meaning to another club."""
    parts, word = WordParts(reader().register, load_language("de")), "Leverkusens"
    first, second = (parts.split([Item(ItemKind.WORD, 0, len(word), word.lower())], word)[0] for _ in range(2))
    assert first.names
    assert first.names is second.names

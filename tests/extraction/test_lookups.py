"""What rules look up before they look at the text: words, first words of phrases, and what occurs in a sentence."""

import re

from hypothesis import example, given
from hypothesis import strategies as st

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.lexicon import Lexicon, Lexicons
from mercato.extraction.grammar.tokens import WordKeys, one_of
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.phrases.nodes import Node, NodeKind, PersonMention, Row, phrase_node


def test_only_words_that_no_table_holds_are_left_out() -> None:
    """A lower-case word must be known; one with a capital may be a name; apostrophes are one."""
    keys = WordKeys(frozenset({"sign", "don't"}))
    assert keys["sign"] == "sign"
    assert keys["don’t"] == "don't"
    assert keys["Rovers"] == "rovers"
    assert keys["meadow"] == ""
    assert dict(keys) == {"sign": "sign", "don’t": "don't", "Rovers": "rovers", "meadow": ""}


@given(st.lists(st.text("aAb .*", min_size=1, max_size=5), max_size=8), st.text("aAb .", max_size=8))
@example(["ab.bb", "a", "Ab"], "ab")
@example(["ab.bb", "ab", "a*b"], "abb")
def test_words_that_share_their_beginnings_match_as_a_plain_row_of_them_does(words: list[str], text: str) -> None:
    """Also without regard to case, with a wildcard, and where what follows rules the longest out."""
    row = "|".join(map(re.escape, sorted(words, key=lambda word: (-len(word), word)))) or "(?!)"

    def found(choices: str, behind: str) -> list[str]:
        return re.findall(f"(?:{choices}){behind}".replace(r"\*", r"\w{0,3}"), text, re.IGNORECASE)

    for behind in ("", r"\b", "(?=b)"):
        assert found(one_of(words), behind) == found(row, behind)


def test_words_that_begin_alike_are_tried_together() -> None:
    assert one_of(["sell", "buy", "sells", "sign"]) == "s(?:e(?:l(?:l(?:s|)))|ign)|buy"


def test_a_row_knows_what_occurs_in_it() -> None:
    """Its categories and names, its keys, and the nodes that speak of people; a category that is absent is none."""
    lexicon = Lexicon({})
    lexicon.add("if", "conditions", "if")
    found = lexicon.match(["if"], 0)
    assert found is not None
    entries = found[1]
    opener = Node(NodeKind.PHRASE, ItemKind.PHRASE, None, 0, 2, "if", entries, entries.categories, entries.senses)
    person = phrase_node(NodeKind.PERSON, 3, 7, [PersonMention()])
    row = Row([opener, person])
    assert row.has("conditions")
    assert row.has("conditions:if")
    assert row.has("event", "conditions")
    assert not row.has("event")
    assert row.people == [person]
    assert row.clubs == []
    assert "if" in row.keys


def test_the_longest_phrase_wins_through_gaps_and_without() -> None:
    """Down the only way as with gaps; a longer phrase that breaks off gives way to a shorter one."""
    lexicon = Lexicon({})
    for pattern in ("make", "make an offer for", "make .. bid"):
        lexicon.add(pattern, "event", pattern)

    def name(words: str) -> tuple[int, str] | None:
        found = lexicon.match(words.split(), 0)
        return None if found is None else (found[0], next(iter(found[1])).name)

    assert name("make way") == (1, "make")
    assert name("make an offer for") == (4, "make an offer for")
    assert name("make an offer and") == (1, "make")
    assert name("make an improved bid") == (4, "make .. bid")
    assert name("take an offer") is None


def test_several_lexicons_give_their_phrases_word_by_word_and_hide_none() -> None:
    """Those of one word, of two and with a gap; one that breaks off at the end of the sentence is none."""
    first, second = Lexicon({}), Lexicon({})
    for lexicon, pattern in ((first, "make .. bid"), (first, "bid"), (second, "make a"), (second, "bid for")):
        lexicon.add(pattern, "event", pattern)
    found = Lexicons([first, second]).phrases(["they", "make", "a", "bid"])
    assert [(at, entries.all[0].name) for at, entries in found] == [
        (range(1, 4), "make .. bid"),
        (range(1, 3), "make a"),
        (range(3, 4), "bid"),
    ]


def test_a_listed_phrase_is_found_however_its_first_letter_is_written() -> None:
    listed = any_of(frozenset({"être", "'s talks", "-a-week", "in that case"}))
    assert listed.findall("Être Leeds’s talks, 9-a-week. IN that case") == [
        "Être",
        "’s talks",
        "-a-week",
        "IN that case",
    ]
    assert any_of(frozenset()).search("anything") is None

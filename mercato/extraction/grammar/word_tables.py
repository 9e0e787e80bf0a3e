"""Tables of a language that are nothing but lists of words."""

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import check_keys, load_table


def load_word_lists(code: str, name: str, known: tuple[str, ...]) -> dict[str, list[str]]:
    """A table that may be left out, with a list of words under each key. Raises DataFileError where it is wrong."""
    table = load_table(code, name, optional=True)
    check_keys(code, name, table, known)
    for key, words in table.items():
        if not isinstance(words, list) or not all(isinstance(word, str) and word.strip("* ") for word in words):
            place = f"extraction/languages/{code}/{name}.yaml, entry {key!r}"
            raise DataFileError(f'{place}: write it as a list of words in quotes, such as ["word", "stem*"]')
    return table

"""Lines that an editor, a mail or a PDF broke at some width are joined again: a line end would part a name in two."""

import re
from itertools import pairwise, starmap

from mercato.model.languages import common_words, language_codes
from mercato.sources.bylines import is_top_line
from mercato.sources.tables import is_row

CLINGS = re.compile(r"[.,;:!?)](?!\w|\.\.)|['’]s?(?!\w)")
"""What belongs to the word before it, and so begins no paragraph."""
_JOINED = re.compile(r"(?:[(„]|\s“)\n|[dl]['’]\n[AEÉHIOU]")  # "dell'Inter", but not "Wolves' Ait-Nouri"
_PREFIX = 2  # letters: to "re-sign" is not to resign
_NO_LETTER = re.compile(r"[\W\d_]")
_STOPS = frozenset(".!?…:;\"”»'’)")
# What running text begins with, other than a list's mark, a pictogram or an address.
_RUNS_ON = re.compile(r"(?!\d{1,2}[.)] |https?://|www\.|pic\.)[\w\"“«„'‘(£€$¿¡]")
# Texts are wrapped at widths between these, in characters; where letters differ in breadth, full lines differ so much.
_NARROWEST, _WIDEST, _SLACK = 35, 120, 0.15
_USUAL = range(60, 81)


def unwrapped(text: str) -> str:
    """The normalised text with a space for each line end that stands inside a paragraph."""
    lines = text.split("\n")
    pairs = list(pairwise(line.strip() for line in lines))
    widths = [len(line) for line, following in pairs if _breaks_a_sentence(line, following)]
    if not widths and max(map(len, lines)) <= _USUAL[-1]:
        # A short text may be broken before capitals alone; under a headline would stand a longer line.
        widths = [len(line) for line, following in pairs if len(line) in _USUAL and _ends_below(line, following)]
    if not widths:
        return text
    width = max(widths)
    paragraphs = [[lines[0]]]
    for (line, following), whole in zip(pairs, lines[1:], strict=True):
        if _breaks_a_sentence(line, following) or _is_full(line, following, width):
            paragraphs[-1].append(whole)
        else:
            paragraphs.append([whole])
    return "\n".join(joined(parts) if len(parts) > 1 else parts[0] for parts in paragraphs)


def joined(lines: list[str]) -> str:
    """Lines of one paragraph as one, with whole words where they were hyphenated or had an initial set apart."""
    lines = [line.strip() for line in lines]
    return "".join(starmap(_with_joint, pairwise(lines))) + lines[-1]


def _with_joint(line: str, following: str) -> str:
    """A line, ended as it has to be for the next one to follow at once."""
    last, first = line.rpartition(" ")[2], _NO_LETTER.split(following, 1)[0]
    if last.endswith("-") and last[-2:-1].isalnum():
        return line[:-1] if _is_one_word(last[:-1], first) else line
    is_initial = len(line) == 1 and line.isupper() and _is_one_word(line, first)
    is_bound = _JOINED.search(f"{line[-2:]}\n{following[:1]}")
    return line if is_initial or CLINGS.match(following) or is_bound else f"{line} "


def _is_one_word(head: str, tail: str) -> bool:
    """ "trans|fer" and "Holl|beck" are; "left|back", "ex|Genoa" and "24-year|old" are not."""
    if "-" in head or not (head[-1].isalpha() and tail.islower()):
        return False
    head, known = _NO_LETTER.split(head)[-1].lower(), [common_words(code) for code in language_codes()]
    is_compound = any(tail in words and (head in words or len(head) <= _PREFIX) for words in known)
    return not is_compound or (len(head) != _PREFIX and any(head + tail in words for words in known))


def _breaks_a_sentence(line: str, following: str) -> bool:
    if not line or line[-1] in _STOPS or not (following[:1].islower() or line[-1] == ","):
        return False
    return _may_run_on(following)


def _ends_below(line: str, following: str) -> bool:
    return line[-1] not in _STOPS and ". " in f"{following} " and _may_run_on(following)


def _may_run_on(line: str) -> bool:
    """Not a line that begins as no running text does, nor a byline, nor a table's row."""
    return _RUNS_ON.match(line) is not None and not is_top_line(line) and not is_row(line)


def _is_full(line: str, following: str, width: int) -> bool:
    """Whether the next word had no room left on a line of a text that is wrapped at about `width`."""
    if not _NARROWEST <= width <= _WIDEST or not _may_run_on(following):
        return False
    if max(len(line), len(following)) > width * (1 + 2 * _SLACK):
        return False
    needed = len(line) + 1 + len(following.partition(" ")[0])
    return needed > (width if line[-1:] in _STOPS else width * (1 - _SLACK))

"""What runs into a report's first words and is no news: who wrote it, where, and on which day.

"(di Ugo Penna) (ANSA) - MILANO, 12 GEN -", "Madrid, Jun 5 (IANS)", "Ana Prado / Sevilla.". Left in, the town would be a
club of the story and the writer its player. A known agency stays: it is a source.
"""

import re
from collections.abc import Sequence

from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import BlockKind, Document
from mercato.register import NameKind
from mercato.register.records import OutletKind

_EARLY = 3  # blocks below the headline: a standfirst and a byline may come first
_PLACE = r"[^\W\d_][^\n(),.:]{1,30}?"
_WHERE = rf"{_PLACE}(?:, {_PLACE})?"  # a town, and its country
_DAY = r"(?:, (?:\d[\w .]{3,20}?|\w{3,9}\.? \d\d?))"
_DASH = r"\.? ?[-–—]"
# "München (dpa) -", "(ANSA) - MILANO, 12 GEN -"
_WIRED = re.compile(
    rf"^(?P<before> *+(?:{_WHERE}{_DAY}? )?)\((?P<agency>[\w /]{{2,20}})\){_DASH}(?P<behind> {_PLACE}{_DAY}{_DASH})?",
    re.M,
)
_OPENS = re.compile(rf"\){_DASH}")
_NAME = r"[A-ZÀ-Þ][\w.]{0,15}(?: (?:[a-z]{2,3} )?[A-ZÀ-Þ][\w.]{0,15}){0,2}"
_WITH_STATE = re.compile(rf"^{_NAME}, {_NAME}{_DAY}?\.-(?= )", re.M)  # "Monterrey, Nuevo León.-", as in Mexico
# What follows a lead-in: the end of its line, or a sentence.
_NEWS = r"(?=(?m:$)| +[\"“«„¿¡(]?[A-ZÀ-Þ\d])"
_MONTH, _LINK = r"[^\W\d_]{3,10}\.?", r"(?: [a-z]{2})?"
# "Madrid [Spain], June 5 (ANI):", "Accra, June 5, GNA -", "Bologna, 12 gennaio 2024 -", "BARCELONA, Spain --"
_FILED = re.compile(
    rf" *(?P<place>{_NAME})(?:(?:, | \[)(?P<region>{_NAME})\]?)?"
    rf"(?:, (?P<day>(?:\d\d?\.?{_LINK} {_MONTH}|{_MONTH} \d\d?)(?:,?{_LINK} \d{{4}})?|\d\d?))?"
    r"(?: \((?P<agency>[A-Z][\w /]{1,19})\):?|, [A-Z]{3,4}(?= [-–—]))?"
    rf"(?:{_DASH}-?)?(?<=[-–—):]){_NEWS}"
)
# "EFE / Barcelona", "Agencias | Madrid.-"
_DESK = re.compile(rf"(?P<desk>{_NAME})(?: ?[/|·] ?| [-–] |\n+)(?P<town>{_NAME}?)(?:(?:\.-?){_NEWS}|(?m:$))")
_LETTERS = re.compile(r"[^\W\d_]{3,}")
_WORD = r"(?:[A-ZÀ-Þ]\.|[A-ZÀ-Þ][^\W\d_]{1,20}(?:[-'’][^\W\d_]{1,20})?)"
_WRITER = rf"(?P<name>{_WORD}(?: (?:[a-z]{{2,3}} )?{_WORD}){{1,3}})"
# "By Ana Prado -", "(di Ana Prado)"
_SET_OFF = re.compile(
    rf"(?P<bracket>\()?(?P<label>\w{{2,4}}) {_WRITER}(?(bracket)\)(?:{_DASH})?|(?:{_DASH}| \|)){_NEWS}"
)
# "By Ana Prado, Lagos Leeds have ...": nothing tells where a name ends, so it has two words.
_RUN_IN = re.compile(rf"(?P<label>\w{{2,4}}) (?P<name>{_WORD} {_WORD})(?:, {_WORD})?(?= ){_NEWS}")
_SLUG = re.compile(r"(?:[A-Z]{4,9}(?: \d)?-)?(?P<sport>\w{6,8})-(?=[A-ZÀ-Þ])")  # "UPDATE 1-Soccer-"
_UNLABELLED = re.compile(rf"{_WRITER}(?: ?/ ?(?P<town>{_NAME}?)(?:{_DASH}|\.)|\.-){_NEWS}")


def without_lead_ins(document: Document, parts: WordParts) -> str:
    """The text with spaces for them."""
    text = document.text
    if (slug := _SLUG.match(text)) and slug["sport"] in name_words()["slugs"]:
        text = _blanked(text, *slug.span())
    below = [block for block in document.blocks if block.kind is not BlockKind.HEADLINE]
    for block in below[:_EARLY]:
        if (desk := _DESK.match(text, block.start)) and _is_desk(desk, parts):
            text = _blanked(text, desk.end("desk") if _is_agency(desk["desk"], parts) else desk.start(), desk.end())
    starts = [block.start for block in below if block.kind.is_read]
    bylines = [found for start in starts[:_EARLY] if (found := _labelled(text, start, parts))]
    if any(block.kind is BlockKind.HEADLINE for block in document.blocks):
        bylines += _only_early([found for start in starts if (found := _unlabelled(text, start, parts))], starts)
    for byline in bylines:
        if _is_stranger(byline["name"], text, parts):
            text = _blanked(text, *byline.span())
    return _without_filed(_without_wired(text, parts), starts, parts)


def _blanked(text: str, start: int, end: int) -> str:
    """Line ends stay."""
    return text[:start] + re.sub(r".", " ", text[start:end]) + text[end:]


def _is_desk(line: re.Match[str], parts: WordParts) -> bool:
    """Whether an agency or a desk signs, with its town."""
    signs = line["desk"].lower() in parts.language.words.get("desks", ()) or _is_agency(line["desk"], parts)
    return signs and _is_a(NameKind.CITY, line["town"], parts)


def _only_early(heads: list[re.Match[str]], starts: Sequence[int]) -> list[re.Match[str]]:
    """The head that has no like in the text, and stands near its top. Several open the items of a list or a diary."""
    return heads if len(heads) == 1 and heads[0].start() in starts[:_EARLY] else []


def _labelled(text: str, start: int, parts: WordParts) -> re.Match[str] | None:
    """A label and a name. Before a mark the label may have a capital that the table does not give it."""
    labels = parts.language.words.get("byline_labels", ())
    if (found := _SET_OFF.match(text, start)) and found["label"].lower() in labels:
        return found
    found = _RUN_IN.match(text, start)
    return found if found and found["label"] in labels else None


def _unlabelled(text: str, start: int, parts: WordParts) -> re.Match[str] | None:
    """ "Ana Prado.-", "A. Prado / Sevilla."."""
    found = _UNLABELLED.match(text, start)
    if found is None or (found["town"] and not _is_a(NameKind.CITY, found["town"], parts)):
        return None
    given = found["name"].split()[0]
    return found if given.endswith(".") or parts.is_given_name(given) else None


def _is_stranger(name: str, text: str, parts: WordParts) -> bool:
    """Whether these words can only be somebody's name, which neither the text nor the shipped tables repeat."""
    register, words = parts.register, [word for word in name.split() if not word.islower()]
    is_given = parts.is_given_name(words[0]) and not parts.is_given_name(words[-1])  # "Jan", and not "By June Tom ..."
    if any(word.lower() in parts.vocabulary for word in words[is_given:]) or any(map(register.is_club, words)):
        return False
    known = register.index.lookup(name)
    if any(entry.kind is not NameKind.PERSON or register.people[entry.id].shipped for entry in known):
        return False
    return text.casefold().count(words[-1].casefold()) == 1


def _without_wired(text: str, parts: WordParts) -> str:
    """The text without the date lines that are sure anywhere: with a known agency and a dash, or with a state."""
    if ".- " in text:
        text = _WITH_STATE.sub(lambda line: " " * len(line[0]), text)
    if not _OPENS.search(text):
        return text

    def blanked(line: re.Match[str]) -> str:
        if not _is_agency(line["agency"], parts):
            return line[0]
        before, behind = len(line["before"]), len(line["behind"] or "")
        return " " * before + line[0][before : len(line[0]) - behind] + " " * behind

    return _WIRED.sub(blanked, text)


def _without_filed(text: str, starts: Sequence[int], parts: WordParts) -> str:
    """The text without a date line of any other form."""
    lines = [line for start in starts if (line := _FILED.match(text, start)) and _is_date_line(line, parts)]
    for line in _only_early(lines, starts):
        end = line.start("agency") - len("(") if _is_agency(line["agency"], parts) else line.end()
        text = _blanked(text, line.start(), end)
    return text


def _is_date_line(line: re.Match[str], parts: WordParts) -> bool:
    """Whether enough of place, country, day, agency and dash stand together."""
    place, day, agency = line["place"], line["day"], line["agency"]
    if agency and parts.register.index.lookup(agency) and not _is_agency(agency, parts):
        return False  # a paper that is cited, or a player's club
    is_town, month = _is_a(NameKind.CITY, place, parts), _LETTERS.search(day or "")
    if month:
        is_strange = not (parts.register.index.lookup(place) or parts.is_given_name(place.split()[0]))
        return parts.language.figures.is_month(month[0]) and (is_town or is_strange)
    if agency:  # a number alone may be an age
        return is_town and bool(day or _is_agency(agency, parts))
    return is_town and not day and _is_a(NameKind.COUNTRY, line["region"] or "", parts)


def _is_a(kind: NameKind, name: str, parts: WordParts) -> bool:
    return bool(parts.register.index.ids(name, kind))


def _is_agency(names: str | None, parts: WordParts) -> bool:
    """Whether the register has one of them as a news agency: "dpa/lsw"."""
    ids = (id_ for name in (names or "").split("/") for id_ in parts.register.index.ids(name, NameKind.OUTLET))
    return any(parts.register.outlets[id_].kind is OutletKind.AGENCY for id_ in ids)

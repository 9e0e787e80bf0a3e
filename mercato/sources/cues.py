"""The words that tell parts of a page apart, read from `data/boilerplate.yaml` and checked as they are read."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from mercato.errors import DataFileError
from mercato.model.yaml_files import load_sections

CUES_FILE = Path(__file__).parent / "data" / "boilerplate.yaml"
_SHARED = (
    "agencies", "wires", "also_outlets", "platforms", "joiners", "pairing", "ordinals", "date_joiners", "pages",
    "captions", "standfirsts", "caption_labels", "footers", "footer_links", "footer_marks", "pointers", "before_names",
    "caption_openers", "caption_ends", "pictures", "albums", "whole_credits", "neighbours", "ago",
)  # fmt: skip
_AROUND = ("boxes", "adverts", "homes", "sections", "comments")
_DATES = ("date_labels", "weekdays", "towns")
_BARRIERS = ("walls", "offers", "notices")
_LISTS = ("links", "starts", "inside", "whole", *_AROUND, "follow", *_BARRIERS, "bylines", "photo", *_DATES)
_FIELDS = (*_LISTS, "months")
_SMALL_PRICE = r"(?:[€£$] ?\d\d?(?:[.,]\d\d)?|(?<![\d.,])\d\d?(?:[.,]\d\d)? ?[€£$])"  # no wage is under 100


@dataclass(frozen=True, slots=True)
class Cues:
    """All languages' cue words, ready for use. `months` gives the number of a month by name, in lower case.

    Matched at a block's start are `links`, `pointer`, `starts`, `path`, `follow`, `photo`, `caption_label`,
    `date_label`, `town`, `place_date` and `dated`. Searched are `wall`, `offer`, `byline`, `advert`, `credit` (a photo
    credit in brackets), `closing_credit` (one that ends a line), `caption_end`, `footer`, `neighbours`, `behind_date`.
    `comments`, `names_line`, `ago`, `named_dates` and `further_page` (the end of an address) are matched whole.
    `notice` is searched at a text's top, `caption_class` and `standfirst_class` in an element's class.
    The words that are no patterns are in lower case, but for `caption_openers`.
    """

    links: re.Pattern[str]
    pointer: re.Pattern[str]
    starts: re.Pattern[str]
    path: re.Pattern[str]
    advert: re.Pattern[str]
    comments: re.Pattern[str]
    follow: re.Pattern[str]
    footer: re.Pattern[str]
    neighbours: re.Pattern[str]
    ago: re.Pattern[str]
    wall: re.Pattern[str]
    offer: re.Pattern[str]
    notice: re.Pattern[str]
    byline: re.Pattern[str]
    names_line: re.Pattern[str]
    closing_credit: re.Pattern[str]
    photo: re.Pattern[str]
    date_label: re.Pattern[str]
    behind_date: re.Pattern[str]
    town: re.Pattern[str]
    credit: re.Pattern[str]
    place_date: re.Pattern[str]
    dated: re.Pattern[str]
    named_dates: tuple[re.Pattern[str], ...]
    further_page: re.Pattern[str]
    caption_class: re.Pattern[str]
    standfirst_class: re.Pattern[str]
    caption_label: re.Pattern[str]
    caption_end: re.Pattern[str]
    caption_openers: tuple[str, ...]
    inside: tuple[str, ...]
    whole: frozenset[str]
    boxes: frozenset[str]
    sections: frozenset[str]
    credit_words: tuple[str, ...]
    agencies: tuple[str, ...]
    also_outlets: tuple[str, ...]
    platforms: frozenset[str]
    before_date: frozenset[str]
    months: dict[str, int]


@cache
def cues() -> Cues:
    """The shipped cue words; read once."""
    return load_cues(CUES_FILE)


def load_cues(path: Path) -> Cues:
    """Read and check a cue file; DataFileError names the section and the entry that is wrong."""
    raw = load_sections(path, (*_SHARED, "languages"))
    languages = raw["languages"]
    if not isinstance(languages, dict) or not languages:
        raise DataFileError(f"{path}: `languages` must hold a section for each language that it has words of.")
    shared = {field: _words(path, field, raw[field]) for field in _SHARED}
    for code, section in languages.items():
        _check_section(path, code, section)
    return _compile(shared, list(languages.values()), _months(path, languages))


def _check_section(path: Path, code: str, section: Any) -> None:
    if not isinstance(section, dict) or set(section) != set(_FIELDS):
        raise DataFileError(f"{path}, language {code!r}: needs exactly the lists {', '.join(_FIELDS)}.")
    for field in _LISTS:
        _words(path, f"{code}.{field}", section[field])
    if not isinstance(section["months"], list) or len(section["months"]) != 12:
        raise DataFileError(f"{path}, {code}.months: needs twelve lists of names, January first.")


def _words(path: Path, where: str, value: Any) -> list[str]:
    if not isinstance(value, list) or not value:
        raise DataFileError(f"{path}, {where}: must be a list of words, with one at least.")
    seen: set[str] = set()
    shortest = 1 if where in ("pairing", "ordinals") else 2
    for word in value:
        if not isinstance(word, str) or len(word.strip()) < shortest or word != word.strip():
            raise DataFileError(f"{path}, {where}, entry {word!r}: must be text of length {shortest} or more, trimmed.")
        if word.casefold() in seen and where != "agencies":
            raise DataFileError(f"{path}, {where}, entry {word!r}: stands there twice; remove one.")
        seen.add(word.casefold())
    return value


def _months(path: Path, languages: dict[str, Any]) -> dict[str, int]:
    numbers: dict[str, int] = {}
    for code, section in languages.items():
        for number, names in enumerate(section["months"], start=1):
            for name in _words(path, f"{code}.months[{number}]", names):
                known = numbers.setdefault(name.lower(), number)
                if known != number:
                    raise DataFileError(f"{path}, {code}.months[{number}], entry {name!r}: is month {known} elsewhere.")
    return numbers


def _either(words: list[str] | tuple[str, ...]) -> str:
    # Longest first, so that "Photo by" is not cut short by "Photo".
    return "|".join(re.escape(word) for word in sorted({w.lower() for w in words}, key=lambda w: (-len(w), w)))


def _edge(words: list[str]) -> str:
    return rf"(?:{_either(words)})(?!\w)"


def _link_label(words: list[str]) -> str:
    """One of the words, whole. A headline may cling to it in a page without its tags: "Next articleLeeds ..."."""
    return rf"(?:{_either(words)})(?:(?!\w)|(?-i:(?<=[a-zß-ÿ])(?=[A-ZÀ-Þ])))"


def _neighbours(labels: list[str]) -> re.Pattern[str]:
    """Two headlines, each behind a label, or between arrows that point apart."""
    headline = r"\W?[A-ZÀ-Þ\d][^\s«»]{0,40}(?: [^\s«»]{1,40}){3,30}"
    labelled = rf"(?:{_as_label(labels)})(?: ?:)?\s{{0,3}}{headline}"
    return re.compile(rf"^(?:{labelled}\n+{labelled}|← ?{headline}\s+{headline} ?→|« {headline}\n+{headline} »)$", re.M)


def _ago(forms: list[str], labels: list[str]) -> re.Pattern[str]:
    """ "3 years ago", "Published 2 hours ago"."""
    ages = (r"\d\d? [^\W\d]{1,10}".join(map(re.escape, form.split("..."))) for form in forms)
    return re.compile(rf"(?:(?:{_either(labels)}):? )?(?:{'|'.join(ages)})", re.IGNORECASE)


def _as_label(words: list[str]) -> str:
    """One of the words with its capital, or all in capitals."""
    return "|".join(re.escape(form) for word in words for form in (word, word.upper()))


def _closing_credit(labels: list[str], shared: dict[str, list[str]]) -> re.Pattern[str]:
    """How a caption ends in its credit.

    Without a mark before it a label needs its capital, and must cling to the caption or have nothing but names behind.
    Names with a slash may be the sources of news ("dpa/SID"): one must be a person's, and one an agency.
    """
    label = _as_label([one for one in labels if one not in shared["also_outlets"]])
    wire, agency, whole = (_either(shared[name]) for name in ("wires", "agencies", "whole_credits"))
    names, mark = r"(?-i:(?: [A-ZÀ-Þ@/|]\S{0,30}){1,6})", r"(?<=[-–—.!?|/] )"
    word, picture = r"(?-i:[A-ZÀ-Þ])[\w.'’-]{0,30}", "|".join(map(re.escape, shared["pictures"]))
    person, album = rf"{word}(?: {word}){{1,2}}", _edge(shared["albums"])
    forms = (
        rf"{mark}(?:{_either(labels)}|©)[^:]{{2,80}}",  # "... Photo: A. Nother"
        rf"(?-i:(?=[A-Z])(?:(?<=[a-zß-ÿ\d])(?:{label})[^:]{{2,80}}|(?<=\w )(?:{label})(?<=:){names}))",
        rf"(?:{mark}|(?<=. )\()(?P<bare>(?-i:{picture}))(?! {album}){names}",  # "... (Foto A. Nother)"
        rf"(?<=[-–—] )(?:{whole})\.?|\((?:{whole})\)\.?",  # "... (File photo)"
        rf"(?<!\. \w{{3}})/ ?(?:{wire})\.?|(?<=\w\. )/(?: {word}){{1,3}}",  # "... / EFE", not ". sid/dpa"
        rf"(?<=[\w.] )(?:(?:{wire})/|© ?{word}/)(?:{word}/){{0,2}}{person}",  # "... REUTERS/A. Nother"
        rf"\((?:\w+: )?{person}/(?:{wire})\)",  # "... (A. Nother/dpa)"
        rf"\((?:{wire}|{agency})\) (?:[-–] )?[\w-]+(?:\.\w{{2,4}}){{1,2}}\.?",  # "... (ANSA) - site.it"
    )
    return re.compile(rf"(?:{'|'.join(forms)})$", re.IGNORECASE)


def _caption_end(forms: list[str], month: str) -> re.Pattern[str]:
    """ "... on March 2, 2019 in London, United Kingdom."."""
    dated = "|".join(rf" (?i:{month}) \d\d?, \d{{4}},? ".join(map(re.escape, form.split(" ... "))) for form in forms)
    return re.compile(rf" (?:{dated}) [A-ZÀ-Þ][^,.]{{2,30}}, [A-Z][^,.]{{2,30}}\.?$")


def _footer(forms: list[str], labels: list[str], marks: list[str]) -> re.Pattern[str]:
    """What ends an item of a feed: "The post ... appeared first on" a site, a link's label, a platform's marks."""
    pairs = (map(re.escape, form.split(" ... ")) for form in forms)
    signed = "|".join(r" \S+ .{5,250}? ".join(pair) for pair in pairs)
    label = rf"(?:(?<![^\n])|(?<=[.!?…\]] ))[(\[]?(?i:{_either(labels)})(?: \(\d[^()]{{0,20}}\))?\W{{0,6}}"
    mark = "|".join(r"\S{1,40}".join(map(re.escape, one.split("..."))) for one in marks)
    marked = rf"(?:{mark})(?: (?:{mark})){{0,3}}"
    return re.compile(rf"(?<!\S)(?:(?:{signed}) (?:(?!\w\w\. ).){{2,100}}|{label}|{marked})$".replace("'", "['’]"))


def _byline(labels: list[str], joiners: list[str], pairing: list[str]) -> re.Pattern[str]:
    """A label at the start of a line or behind its date, then whole names: two words with capitals, or more."""
    word = r"[A-ZÀ-ÞĀ-Ž][^\W\d_]*(?:[-'’][^\W\d_]+)*\.?"
    name = rf"{word}(?: (?:(?:{_either(joiners)}) ){{0,2}}{word}){{1,6}}"
    # Not in capitals, where every word looks like a name.
    forms = (form.split(" ... ") for one in labels for form in (one, one.lower()))
    label = "|".join(r" [^\n,.:]{3,60}? ".join(map(re.escape, form)) for form in forms)
    return re.compile(rf"(?:^|(?<=[\d|·•] ))(?:{label}):? ({name}(?: (?:{_either(pairing)}) {name})?)(?![\w:])")


def _names_line(labels: list[str]) -> re.Pattern[str]:
    """A label and a few names, with no longer words between them than prepositions are: a verb would make it news."""
    word = r"(?:[A-ZÀ-Þ\d(][^\s:]{0,40}|[^\s:]{1,3})"
    return re.compile(rf"\W{{0,2}}(?:{'|'.join(map(re.escape, labels))}),?(?: {word}){{0,8}}(?<![.!?])")


def _behind_date(bylines: list[str], labels: list[str]) -> re.Pattern[str]:
    """ "by admin", "Updated 2 hours ago"."""
    return re.compile(
        rf"(?<=\d)(?: {_edge(bylines)} \S+|(?:,| [-–—])? \(?{_edge(labels)}:? (?:\w+ )?\d.{{0,30}})$", re.IGNORECASE
    )


def _dated(labels: list[str]) -> re.Pattern[str]:
    """A label and a date in ISO's form, as crawls put them before a text."""
    return re.compile(
        r"(?=(?-i:[a-z])|\D{1,40}\d{4}-\d\d-)"  # a crawl's "date 2011-12" is a month, "Updated 2011-12" a season
        rf"(?:{_either(labels)})[ :]{{1,3}}"
        r"(\d{4}-(?:0\d|1[012])(?:-\d{2}(?:[T ]\d{2}:\d{2}(?::\d{2})?(?:Z|[+-]\d{2}:?\d{2})?)?)?)(?!\S)",
        re.IGNORECASE,
    )


def _named_dates(ordinals: list[str], joiners: list[str]) -> tuple[re.Pattern[str], ...]:
    """Dates with the `name` of a month: the `day` before it, behind it, or none. A weekday may stand first."""
    joiner, ordinal = rf" (?:{_either(joiners)})", _either(ordinals)
    day, month, year = r"(?P<day>\d{1,2})", r"(?P<name>[^\W\d_]+)\.?", rf"(?:{joiner}|,)? (?P<year>\d{{4}})"
    return (
        re.compile(rf"\A(?:[\w-]+\.?,? )?{day}(?:{ordinal}|\.)?(?:{joiner})? {month}{year}"),
        re.compile(rf"\A(?:\w+\.?,? )?{month} {day}(?:{ordinal})?{year}"),
        re.compile(rf"\A{month}{year}"),
    )


def _compile(shared: dict[str, list[str]], sections: list[dict[str, Any]], months: dict[str, int]) -> Cues:
    every = {field: [word for section in sections for word in section[field]] for field in _LISTS}
    agencies, platform = shared["agencies"], _edge(shared["platforms"])
    month = _either(tuple(months))
    photo, agency = _either(every["photo"]), _either(agencies)
    return Cues(
        links=re.compile(rf"[\W_]{{0,3}}{_link_label(every['links'])}", re.IGNORECASE),
        pointer=re.compile(rf"[\W_]{{0,3}}{_edge(shared['pointers'])}", re.IGNORECASE),
        starts=re.compile(rf"[\W_]{{0,3}}{_link_label(every['links'] + every['starts'])}", re.IGNORECASE),
        path=re.compile(rf"(?:{_either(every['homes'])}) ?[»›>] (?!.{{0,300}}\w\w\. )", re.IGNORECASE),
        advert=re.compile(rf"(?:{_as_label(every['adverts'])})(?= [A-ZÀ-Þ\"“«„])"),
        comments=re.compile(rf"\d{{1,4}} (?:{_either(every['comments'])})(?: ?:| [\"“«„].{{1,200}})?", re.IGNORECASE),
        follow=re.compile(
            rf"[\W_]{{0,3}}(?:{_either(every['follow'])})(?= )[^.!?]*? (?:@\w|{platform}(?!-))", re.IGNORECASE
        ),
        footer=_footer(shared["footers"], shared["footer_links"], shared["footer_marks"]),
        neighbours=_neighbours(shared["neighbours"]),
        ago=_ago(shared["ago"], every["date_labels"]),
        wall=re.compile(_either(every["walls"]), re.IGNORECASE),
        offer=re.compile(rf"{_SMALL_PRICE} ?{_edge(every['offers'])}", re.IGNORECASE),
        notice=re.compile(_either(every["notices"]), re.IGNORECASE),
        byline=_byline(every["bylines"], shared["joiners"], shared["pairing"]),
        names_line=_names_line(shared["before_names"]),
        closing_credit=_closing_credit(every["photo"], shared),
        photo=re.compile(rf"\W?(?:{photo})", re.IGNORECASE),
        date_label=re.compile(rf"(?:{_either(every['date_labels'])})(?: *: *| +)", re.IGNORECASE),
        behind_date=_behind_date(every["bylines"], every["date_labels"]),
        town=re.compile(rf"^(?:{_either(every['towns'])}) [-–—|·•] (?=\d)", re.IGNORECASE),
        credit=re.compile(
            rf"[(\[]\s?(?:(?:{photo})[^()\[\]\n]{{0,160}}|[^()\[\]\n]{{0,100}}\b(?:{agency})\b[^()\[\]\n]{{0,60}})[)\]]",
            re.IGNORECASE,
        ),
        place_date=re.compile(
            rf"([^\n:]{{3,80}}?) [-–—] (?:(?:{month})\.? \d{{1,2}}|\d{{1,2}}\.? (?:{month}))(?:,? \d{{4}})? ?:",
            re.IGNORECASE,
        ),
        dated=_dated(every["date_labels"]),
        named_dates=_named_dates(shared["ordinals"], shared["date_joiners"]),
        further_page=re.compile(rf"(?:(?:{_either(shared['pages'])})[-/])?\d\d?"),
        caption_class=re.compile(rf"(?i:caption)|(?i:{_either(shared['captions'])})(?![a-z])"),
        standfirst_class=re.compile(rf"(?<![a-z])(?i:{_either(shared['standfirsts'])})(?![a-z])"),
        caption_end=_caption_end(shared["caption_ends"], month),
        caption_label=re.compile(_either(shared["caption_labels"]), re.IGNORECASE),
        caption_openers=tuple(shared["caption_openers"]),
        inside=tuple(sorted({word.lower() for word in every["inside"]})),
        whole=frozenset(word.lower() for word in every["whole"] + every["boxes"] + every["adverts"]),
        boxes=frozenset(word.lower() for word in every["boxes"]),
        sections=frozenset(word.lower() for word in every["sections"] + every["homes"]),
        credit_words=tuple(sorted({word.lower() for word in [*every["photo"], *agencies]})),
        agencies=tuple(sorted({word.lower() for word in agencies})),
        also_outlets=tuple(word.lower() for word in shared["also_outlets"]),
        platforms=frozenset(name.lower().removesuffix(".com") for name in shared["platforms"]),
        before_date=frozenset(word.lower() for word in every["weekdays"] + every["towns"]),
        months=months,
    )

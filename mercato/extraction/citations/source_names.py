"""Names that stand where a source would, whatever else they are taken for: "según Málaga Hoy", "(WalesOnline)"."""

import re
from collections.abc import Iterator
from functools import cache
from itertools import zip_longest

from mercato.extraction.grammar.items import NO_NAME, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.thesaurus import load_thesaurus
from mercato.extraction.grammar.tokens import QUOTES, one_of
from mercato.extraction.grammar.word_lists import last_names, name_words
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.phrases.nodes import Mark
from mercato.model.languages import common_words
from mercato.register import NameKind
from mercato.register.index import fold_name

LEADING = frozenset({"origin", "before", "relay", "told", "back", "same", "after"})
"""The cues that may stand before a source; a verb may precede its subject."""
_NAMELESS = frozenset({ItemKind.MARK, ItemKind.MONEY, ItemKind.DATE, ItemKind.AGE, ItemKind.LENGTH, ItemKind.PERCENT})
_BEHIND_CUE = 22  # characters: room for "the Belgian daily"
_ARTICLE = 4  # for an article alone
_BEFORE_CUE = 10  # for a closing quote and "also"
_SITE = re.compile(r"(?<![\w./@-])\w[\w-]{3,40}(?:\.(?:com|net|org|info|[a-z]{2})){1,2}(?![\w/'’-])")
_BRACKET = re.compile(r"[(\[]")
_LABELS = re.compile(r" ?: \w")
_CLINGS = re.compile(r"[A-Z][a-z]{2}")
_LONGEST_LABEL = 20  # characters
_ENDING = 5  # characters of a site behind its dot, which may be a sentence's last item
_INITIALS = 3  # letters
_LONGEST = 6  # items of a name


def source_names(text: str, items: list[Item], cues: list[Mark], language: Language) -> Iterator[list[Item]]:
    """The runs of capitalised items that may name a source, other than the outlets found already.

    But "Courier Sport" is not the paper called Sport.
    """
    outlets, reporters = language.words["outlet_nouns"], language.words["reporter_nouns"]
    leads = [cue.end for cue in cues if cue.entry.name in LEADING]
    leads += [item.end for item in items if item.key in outlets or item.key in reporters]
    follows = [cue.start for cue in cues if cue.entry.name == "after"]
    credited = any(item.key == ")" for item in items[-2:])
    yield from (
        [item]
        for item in items
        if (item.start - 1 in leads or item.end + 1 in follows) and _is_small_outlet(text, item)
    )
    is_labelled = bool(items) and opens_credit(text, items[0].start)
    sites = list(_sites(text, items)) if leads or follows or credited or is_labelled else []
    plain = items
    for (site,) in sites:
        plain = [item for item in plain if not site.start <= item.start < site.end]
    named = (_without_opener(text, run, items, language) for run in runs(text, plain, language))
    for run in (*sites, *(_without_title(run, language) for run in named)):
        start, end = run[0].start, run[-1].end
        is_listed = len(run) == 1 and any(entry.kind is NameKind.OUTLET for entry in run[0].names)
        if not (is_listed or _may_be_a_name(run, start - 1 in leads, language)):
            continue  # most are known people and clubs
        if _is_epithet(text, run, items, language):
            continue
        if _has_outlet(text, run, language) or _is_no_source(run, language):
            continue
        if all(item.value is NO_NAME for item in run) and not any(0 < start - lead <= _ARTICLE for lead in leads):
            continue  # "selon l'Alsace" is a paper, "en Alsace" none
        placed = (
            any(start - _BEHIND_CUE <= lead < end for lead in leads)
            or any(0 <= follow - end <= _BEFORE_CUE and text[end] != "," for follow in follows)
            or (credited and text[start - 1] == "(")
            or (is_labelled and run in sites)
            or _heads_news(text, run, items)
            or (len(run) > 1 and not name_words()["outlet"].isdisjoint(text[start:end].lower().split()))
            or (text[start - 1 : start] in QUOTES and text[end : end + 1] in QUOTES)
            or (_is_unknown(run[0], language) and beside_report(text, start, end, language))
        )
        if is_listed:
            opens = run[0] is items[0] and end + 1 not in follows
            if _is_foreign_outlet(text[start:end], run[0], placed, opens, language):
                yield run
        elif placed:
            yield run


def opens_credit(text: str, start: int) -> bool:
    """Whether "Source:" or the like stands at a character, in brackets or not."""
    opening = text[start : start + _LONGEST_LABEL].lower().lstrip("(").replace(" :", ":")
    return opening.startswith(tuple(name_words()["source_labels"]))


def _may_be_a_name(run: list[Item], led: bool, language: Language) -> bool:
    """Of a source that the register lacks; `led` where a cue stands right before it."""
    return _is_title(run) or _is_set_off(run[0], led, language) or any(_is_unknown(item, language) for item in run)


def _without_opener(text: str, run: list[Item], items: list[Item], language: Language) -> list[Item]:
    """ "As Soccernet reported": a sentence's first word is a plain one, though an outlet has such initials."""
    first = run[0]
    is_plain = first is items[0] and first.kind is ItemKind.WORD and first.key in language.word_keys.vocabulary
    is_like_initials = len(first.key) <= _INITIALS and text[first.start : first.end].istitle()
    return run[1:] if len(run) > 1 and is_plain and is_like_initials else run


def _without_title(run: list[Item], language: Language) -> list[Item]:
    """ "Reporter Jens Wollmer": what somebody is, or where he writes, is not in his name."""
    if len(run) == 1 or run[0].kind is not ItemKind.WORD or run[1].kind is not ItemKind.PERSON:
        return run
    word = run[0].key.rpartition("-")[2]
    return run[1:] if word in language.words["reporter_nouns"] or word in name_words()["platforms"] else run


def _has_outlet(text: str, run: list[Item], language: Language) -> bool:
    """Whether a run holds an outlet that is found already: not "Courier Sport", nor "Irpinia Sport Notizie"."""
    outlets = [item for item in run if item.kind is ItemKind.OUTLET]
    known = (text[item.start : item.end].lower() for item in outlets if item.value is not None)
    endings = name_words()["outlet_endings"].issuperset(known)
    is_called = isinstance(run[0].value, ClubName) and run[0].value.nickname
    return bool(outlets) and not (endings and (is_called or _is_unknown(run[0], language)))


def _heads_news(text: str, run: list[Item], items: list[Item]) -> bool:
    """ "Sportando: Everton want ...": a name before a headline, and no surname; who speaks is mostly quoted."""
    first, end = run[0], run[-1].end
    if first is not items[0] or not _LABELS.match(text, end):
        return False
    return len(run) > 1 or fold_name(text[first.start : end]) not in last_names()


def without_picture_credits(text: str, items: list[Item]) -> list[Item]:
    """The items of a sentence but for "Foto: EFE" and "(photo AFP)": who took a picture has reported nothing."""
    if not items:
        return items
    start, end = items[0].start, items[-1].end
    for opening in (start, *(bracket.start() for bracket in _BRACKET.finditer(text, start + 1, end))):
        found = _picture_credit().match(text, opening, end)
        if found and sum(word.islower() for word in found["names"].split()) <= 1:
            return [item for item in items if not found.start() <= item.start < found.end()]
    return items


@cache
def _picture_credit() -> re.Pattern[str]:
    return re.compile(rf"[(\[]?(?:{one_of(name_words()['pictures'])})\b(?P<names>[^()\[\]]*)", re.IGNORECASE)


def is_platform(name: str) -> bool:
    """Whether a name tells only where somebody has spoken: "Twitter", "YouTube-Kanal", "Podcast"."""
    words = set(name.lower().replace("-", " ").split()) - name_words()["channels"]
    return bool(words) and words <= name_words()["platforms"]


def is_label(written: str) -> bool:
    """Whether a word with its colon only heads what follows: "Fonte:", "Calciomercato:"."""
    return any(written.lower() in name_words()[labels] for labels in ("section_labels", "source_labels"))


def is_stranger(item: Item) -> bool:
    """Whether an item is the full name of somebody whom the shipped register does not have."""
    name = item.value
    return isinstance(name, PersonName) and " " in name.name and not name.is_well_known


def _is_no_source(run: list[Item], language: Language) -> bool:
    """A lone word that has its capital for another reason: "the Roman paper", "says Tuesday's ...", "writes on X"."""
    if len(run) > 1 or any(entry.kind is NameKind.OUTLET for entry in run[0].names):
        return False
    key, words = run[0].key, language.words
    is_noun = "capitalised_nouns" in words["switches"] and key in words["outlet_nouns"]  # 'das Portal "The Athletic"'
    return len(key) == 1 or is_noun or key in language.towns or key in words["capital_words"]


def _is_foreign_outlet(written: str, item: Item, placed: bool, opens: bool, language: Language) -> bool:
    """Whether a name that an outlet has in another language is that outlet here.

    "El periódico" is any paper, "El Periódico" that one. A plain word must stand where a source would, and "Nos" and
    "Si" are no initials even there, nor is an "As" that `opens` a sentence and is no subject.
    """
    if written.partition(" ")[2].islower() or written.lower() in language.words.get("only_clubs", ()):
        return False
    if item.key not in language.word_keys.vocabulary and written.lower() not in common_words(language.code):
        return True
    is_spelt_so = not opens and any(entry.text == written for entry in item.names)
    return placed and (is_spelt_so or len(written) > _INITIALS or written.isupper())


def _is_epithet(text: str, run: list[Item], items: list[Item], language: Language) -> bool:
    """ "Renowned journalist": a word that has its capital for opening the sentence."""
    word = text[run[0].start : run[-1].end]
    opens = run == items[:1] and not run[0].names and word == word.capitalize()
    return opens and any(item.key in language.words["reporter_nouns"] for item in items[1:3])


def _sites(text: str, items: list[Item]) -> Iterator[list[Item]]:
    """Addresses that the register does not have, each as one item: "footballghana.com"."""
    for found in _SITE.finditer(text, items[0].start, items[-1].end + _ENDING):
        is_known = any(item.kind is ItemKind.OUTLET and item.start <= found.start() < item.end for item in items)
        if found.start() < items[-1].end and not is_known:
            yield [Item(ItemKind.WORD, *found.span(), found[0].lower())]


def _is_small_outlet(text: str, item: Item) -> bool:
    """ "kicker" in English: written as only another language's name of an outlet is."""
    return (
        item.kind is ItemKind.WORD and text[item.start].islower() and any(e.kind is NameKind.OUTLET for e in item.names)
    )


def beside_report(text: str, start: int, end: int, language: Language) -> bool:
    """Whether one of the two words before a name, or the one behind it, is a word of reporting by the thesaurus."""
    thesaurus = load_thesaurus(language.code)
    words = [*text[max(0, start - _BEHIND_CUE) : start].split()[-2:], *text[end : end + _BEHIND_CUE].split()[:1]]
    return thesaurus is not None and any("report" in thesaurus.classes(word.lower().rstrip(":")) for word in words)


def runs(text: str, items: list[Item], language: Language) -> Iterator[list[Item]]:
    """Items with a capital side by side, with the particles between them and the figures that cling to them."""
    run: list[Item] = []
    particles, conjunctions = name_words()["particles"], language.words["conjunctions"]
    joined = language.words.get("joined_articles", ())
    for item, following in zip_longest(items, items[1:]):
        numbered = item.kind is ItemKind.NUMBER and _CLINGS.match(text, item.end)  # "365Scores"
        capital = item.kind not in _NAMELESS and (text[item.start].isupper() or numbered)
        if not (run or capital):
            continue
        gap = item.start - run[-1].end if run else 2
        is_elided = item.key in joined and item.key.endswith("'") and language.preposition_roles.get(item.key) == "of"
        particle = is_elided or (item.key in particles and item.key not in conjunctions)  # "Corriere dell'Irpinia"
        joint = particle and following is not None and text[following.start].isupper()
        if gap <= 1 and len(run) < _LONGEST and (capital or joint or (gap == 0 and item.kind is ItemKind.NUMBER)):
            run.append(item)
            continue
        if run:
            yield run
        common = item.key in language.word_keys.vocabulary and item.kind is ItemKind.WORD and not item.names
        run = [item] if capital and not (common and item is items[0]) else []
    if run:
        yield run


def _is_title(run: list[Item]) -> bool:
    """ "Granada Hoy": known words and places, which nothing but a title puts side by side with capitals."""
    return len(run) > 1 and all(item.kind is not ItemKind.PERSON for item in run)


def _is_set_off(item: Item, led: bool, language: Language) -> bool:
    """ "secondo Libero": a common word with a capital right behind a cue, where nouns have none."""
    return led and item.kind is ItemKind.WORD and "capitalised_nouns" not in language.words["switches"]


def _is_unknown(item: Item, language: Language) -> bool:
    if isinstance(item.value, PersonName):
        return not item.value.is_well_known
    if isinstance(item.value, ClubName):
        return item.value.club is None  # "Vesuvio Calcio"
    if item.kind is not ItemKind.WORD:
        return False
    return item.key not in language.word_keys.vocabulary or item.key in name_words()["outlet"]

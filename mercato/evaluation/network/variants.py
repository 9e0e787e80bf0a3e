"""Annotated texts changed so that what they claim is still known, and a short cut to it is gone.

Nearly every annotated text names the player's own club, has clubs and outlets of the register, and tells its news at
the top. A network learns that in place of the words: it takes a lone suitor for the player's home, and overlooks a
transfer at the end of a match report. A variant takes one such habit away (counterfactual augmentation: Kaushik, Hovy
and Lipton, 2020).
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from itertools import chain
from random import Random
from typing import NamedTuple

from mercato.evaluation.corpus import RATIONALES, rationales
from mercato.evaluation.matching import ClaimRow, fold, same_club, same_outlet
from mercato.evaluation.network.asides import Way, asides_of, set_in
from mercato.evaluation.network.examples import CLUBS, as_read
from mercato.evaluation.texts import with_text
from mercato.extraction.grammar.language import load_language
from mercato.extraction.grammar.tokens import Offsets, one_of
from mercato.extraction.learned.inputs.candidates import Candidates
from mercato.extraction.learned.inputs.trace import Mention
from mercato.model import ClaimKind, Document, Link, LinkKind, Role

_SHORT = 400  # characters of an item or a brief
_ITEMS = (2, 2, 3, 3, 4, 6)  # of a round-up
_RUN_ON = 0.25  # share of the round-ups that are one paragraph
_SOME = 0.15  # share of the texts that get a variant, where each could
_OUTLET_ENDINGS = ("", "", "", "24", "News", " Sport")
_OF_A_SENTENCE = ("kind", "person", "role", "stage", RATIONALES)  # terms and sources may stand in any other
_ASIDES, _HOMELESS = 0.6, 0.4  # shares of the short texts that get asides, and of those that lose the player's club
_ASIDES_TOGETHER = (1, 1, 2)
_MAY_PART = re.compile(r", \d\d(?=[,.])|(?=\.(?: |$)| [a-zà-ÿ])")  # a name's age, or no more of its phrase
_NEAR = 40  # texts in the order of their dates


class Text(NamedTuple):
    """An annotated document; by their names, where its `people`, `clubs` and known `outlets` are named."""

    document: Document
    gold: Sequence[ClaimRow]
    people: dict[str, list[Offsets]]
    clubs: dict[str, list[Offsets]]
    outlets: dict[str, list[Offsets]]
    sentences: Sequence[Offsets]

    @property
    def is_short(self) -> bool:
        """Whether it could be an item among others."""
        return len(self.document.text) <= _SHORT

    @property
    def claimed_clubs(self) -> list[str]:
        """The clubs of its claims, each as often as it stands in one."""
        return [claim[field] for claim in self.gold for field in CLUBS if claim.get(field)]

    def is_apart_from(self, other: Text) -> bool:
        """Whether nobody of the one could be taken for somebody of the other."""
        return set(" ".join(self.people).split()).isdisjoint(" ".join(other.people).split())


class Variant(NamedTuple):
    """A changed document, and what it claims."""

    document: Document
    gold: Sequence[ClaimRow]


def text_of(document: Document, gold: Sequence[ClaimRow], found: Candidates) -> Text:
    """What variants are made of."""

    def named(mentions: Iterable[Mention]) -> list[Offsets]:
        return sorted({(mention.start, mention.end) for mention in mentions if mention.is_name})

    people = {being.name: named(found.mentions[being]) for being in found.people}
    clubs = {club.name: named(found.mentions[key]) for key, club in found.clubs.items()}
    cited = defaultdict(list)
    for mention in found.trace.mentions:
        if isinstance(link := mention.value, Link) and link.id and link.kind is LinkKind.OUTLET:
            cited[link.name].append(mention)
    outlets = {name: named(some) for name, some in cited.items()}
    sentences = [(reading.row.start, reading.row.end) for reading in found.trace.sentences]
    return Text(document, as_read(gold, found), people, clubs, outlets, sentences)


def round_ups(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """Short texts of one language and of about one time, a few together."""
    for alike in _in_order(text for text in texts if text.is_short):
        while alike:
            some = [alike.pop(-dice.randint(1, min(len(alike), _NEAR))) for _ in alike[: dice.choice(_ITEMS)]]
            some = [text for at, text in enumerate(some) if all(map(text.is_apart_from, some[:at]))]
            runs_on = dice.random() < _RUN_ON and all(re.fullmatch(r".*\.", text.document.text) for text in some)
            if len(some) > 1:
                yield _together(some, " " if runs_on else "\n\n")


def side_stories(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """An article with a short text behind it: some of all, and each that claims nothing itself."""
    for alike in _in_order(texts):
        for at, text in enumerate(alike):
            if not text.is_short and (not text.gold or dice.random() < _SOME / 2):
                near = alike[max(at - _NEAR, 0) : at + _NEAR]
                if fitting := [other for other in near if other.is_short and other.is_apart_from(text)]:
                    yield _together([text, dice.choice(fitting)], "\n\n")


def without_home(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """The club that somebody would leave is not named, where the sentences can do without it."""
    for text in texts:
        cuts, gold = _homeless(text)
        tempts = len(text.clubs) > 2 or any(claim.get("club") for claim in text.gold)  # to put him at another club
        if cuts and (tempts or dice.random() < _SOME):
            yield Variant(_rewritten(text.document, cuts), gold)


def unknown_clubs(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """One club of the claims has a name that no register knows."""
    for text in texts:
        clubs = text.claimed_clubs
        if clubs and text.is_short and dice.random() < _SOME and places_of(text, club := dice.choice(clubs)):
            yield with_club_called(text, club, _made_up(dice))


def with_club_called(text: Text, club: str, name: str) -> Variant:
    """A text in which a club has another name, wherever it is named."""
    changes = dict.fromkeys(places_of(text, club), name)
    return Variant(_rewritten(text.document, changes), _renamed(text.gold, club, name))


def unknown_outlets(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """The one outlet that a text cites has a name that no register knows."""
    for text in texts:
        cited = {source for claim in text.gold for source in claim.get("sources") or ()}
        if len(cited) == len(text.outlets) == 1 and same_outlet(min(cited), min(text.outlets)):
            name = _made_up(dice) + dice.choice(_OUTLET_ENDINGS)
            gold = [{**claim, "sources": [name]} if claim.get("sources") else claim for claim in text.gold]
            yield Variant(_rewritten(text.document, dict.fromkeys(chain(*text.outlets.values()), name)), gold)


def bare_surnames(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """Nobody has a first name, as in a headline, or for readers who know the squad."""
    for text in texts:
        written = {(a, b): text.document.text[a:b].split() for places in text.people.values() for a, b in places}
        surnames = {place: words[1] for place, words in written.items() if len(words) == 2}
        distinct = len({name.split()[-1] for name in text.people}) == len(text.people)
        if surnames and distinct and text.is_short and dice.random() < _SOME:
            yield Variant(_rewritten(text.document, surnames), text.gold)


def excerpts(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """The first sentence of an article by itself, as a feed has its headline, and one of the others.

    Nearly every short text that is annotated has a claim, and far from every sentence about a player and a club.
    """
    for text in texts:
        if not text.is_short:
            first, *others = (_excerpt(text, sentence) for sentence in text.sentences)
            yield from filter(None, (first, dice.choice([one for one in others if one] or [None])))


def asides(texts: Sequence[Text], dice: Random) -> Iterator[Variant]:
    """A short text tells something besides that is no transfer news: goals, an injury, an opponent, a fine.

    Short texts with such words or a further club nearly never have a claim, or have one with that club.
    """
    for text in texts:
        if text.is_short and dice.random() < _ASIDES and (table := asides_of(text.document.language or "en")):
            changes, gold = _homeless(text) if dice.random() < _HOMELESS else ({}, text.gold)
            room = [place for place in _room_for_asides(text) if not any(a <= place[1] <= b for a, b in changes)]
            for way, at in dice.sample(room, min(len(room), dice.choice(_ASIDES_TOGETHER))):
                if _names_others(aside := dice.choice(table[way]), text):
                    changes[at, at] = set_in(aside, way)
            if any(changes.values()):
                yield Variant(_rewritten(text.document, changes), gold)


VARIANTS: dict[str, Callable[[Sequence[Text], Random], Iterator[Variant]]] = {
    f"variants/{make.__name__}": make
    for make in (
        round_ups, side_stories, without_home, unknown_clubs, unknown_outlets, bare_surnames, excerpts, asides,
    )
}  # fmt: skip


def _homeless(text: Text) -> tuple[dict[Offsets, str], Sequence[ClaimRow]]:
    """The cuts that take a player's own club out of a short text, if it can do without; and its claims then."""
    home = next((claim["from"] for claim in text.gold if claim.get("from") and claim.get("to")), None)
    if home is None or not text.is_short or any(same_club(claim.get("to"), home) for claim in text.gold):
        return {}, text.gold
    places = places_of(text, home)
    cuts = [cut for place in places if (cut := _dispensable(text, place))]
    if not cuts or len(cuts) < len(places):
        return {}, text.gold
    return dict.fromkeys(cuts, ""), _renamed(text.gold, home, None)


def _room_for_asides(text: Text) -> Iterator[tuple[Way, int]]:
    """Where an aside may stand: behind a player's name, behind a name that ends the text, before and behind all."""
    written = text.document.text
    if any(claim.get("role") == Role.COACH for claim in text.gold):
        return
    claimed = {word for claim in text.gold for word in fold(claim["person"]).split()}
    theirs = [some for name, some in text.people.items() if not claimed or claimed.intersection(fold(name).split())]
    for _, end in (places[0] for places in theirs if places):
        if behind := _MAY_PART.match(written, end):
            yield Way.INSIDE, behind.end()
    if written.endswith(".") and "\n" not in written:
        yield from ((Way.BEFORE, 0), (Way.BEHIND, len(written)))
        if any(end == len(written) - 1 for _, end in chain(*text.people.values(), *text.clubs.values())):
            yield Way.TAIL, len(written) - 1


def _names_others(aside: str, text: Text) -> bool:
    """Whether no name of an aside could be taken for one of the text's."""
    own = fold(" ".join((*text.people, *text.clubs, *text.outlets))).split()
    return not any(word[0].isupper() and fold(word) in own for word in re.findall(r"\w{4,}", aside))


def _excerpt(text: Text, sentence: Offsets) -> Variant | None:
    """A sentence with the claims whose rationales it has; None without a person and a club, or where more may hold."""

    def has(places: Iterable[Offsets]) -> bool:
        return any(sentence[0] <= start < sentence[1] for start, _ in places)

    if not (any(map(has, text.people.values())) and any(map(has, text.clubs.values()))):
        return None
    words, gold = text.document.text[slice(*sentence)], []
    named = set(fold(words).split())
    theirs = [claim for claim in text.gold if named.intersection(fold(claim["person"]).split())]
    for claim in theirs:
        clubs = {
            field: claim[field] if has(places_of(text, claim[field])) else None for field in CLUBS if claim.get(field)
        }
        is_told = has(rationales(claim, text.document.text))
        if is_told and clubs.get("to", True):
            gold.append({field: claim[field] for field in _OF_A_SENTENCE if field in claim} | clubs)
        elif is_told or _may_hold(claim, clubs.get("to"), words):
            return None
    all_told = {claim["person"] for claim in gold} == {claim["person"] for claim in theirs}
    return Variant(with_text(text.document, words), gold) if all_told else None


def _may_hold(claim: ClaimRow, destination: str | None, sentence: str) -> bool:
    """Whether a sentence without a claim's rationales may tell it all the same, if at an earlier stage."""
    if claim["kind"] in (ClaimKind.CONTRACT, ClaimKind.PRICE):
        return any(map(str.isdigit, sentence))
    return claim["kind"] != ClaimKind.MOVE or destination is not None


def _made_up(dice: Random) -> str:
    return "".join(map(dice.choice, ("BDKMPTV", "aeiou", "lnrs", "bdkv", "aeio", "lmnr", "adio")))


def _in_order(texts: Iterable[Text]) -> Iterable[list[Text]]:
    """The texts of each language by their dates: "next summer" must mean the same in those that are put together."""
    by_language = defaultdict(list)
    for text in sorted(texts, key=lambda text: str(text.document.published and text.document.published.day)):
        by_language[text.document.language].append(text)
    return by_language.values()


def _together(texts: Sequence[Text], joint: str) -> Variant:
    whole = joint.join(text.document.text for text in texts)
    return Variant(with_text(texts[0].document, whole), [claim for text in texts for claim in text.gold])


def places_of(text: Text, club: str) -> list[Offsets]:
    """Where a text names a club."""
    return [place for name, places in text.clubs.items() if same_club(club, name) for place in places]


def _dispensable(text: Text, place: Offsets) -> Offsets | None:
    """A club's name with the small words that go with it; None where it may be the subject of its clause."""
    written, (start, end) = text.document.text, place
    preposition, article, attribute = _small_words(text.document.language or "en")
    if follows := attribute.match(written, end):  # "Leeds' Tom Harkin", "the Leeds winger"
        return start, follows.end()
    if before := preposition.search(written, 0, start):
        return before.start(), end
    closes = written[end : end + 1] == "." and article.search(written, 0, start)  # "wants to leave Leeds."
    return (closes.start(), end) if closes else None


@cache
def _small_words(code: str) -> tuple[re.Pattern[str], ...]:
    """Patterns for a preposition and for an article before a name, and for what makes an attribute of it."""
    language = load_language(code)
    article = rf"(?:(?:{one_of(language.articles)}) ?)?$"
    prepositions = one_of(word for word in language.preposition_roles if " " not in word)
    positions, both = one_of(language.words.get("position_nouns", ())), one_of(language.words["conjunctions"])
    attribute = rf"['’]s? | (?=(?:{positions}) )| (?:{both}) (?=\S+ (?:{positions}) )"
    return tuple(map(re.compile, (rf" (?:{prepositions}) ?{article}", f" {article}", attribute)))


def _renamed(gold: Sequence[ClaimRow], club: str, name: str | None) -> list[ClaimRow]:
    return [{**claim, **{field: name for field in CLUBS if same_club(claim.get(field), club)}} for claim in gold]


def _rewritten(document: Document, changes: dict[Offsets, str]) -> Document:
    text = document.text
    for (start, end), new in sorted(changes.items(), reverse=True):
        text = text[:start] + new + text[end:]
    return with_text(document, re.sub(r",(?=[,.])", "", text[:1].upper() + text[1:]))

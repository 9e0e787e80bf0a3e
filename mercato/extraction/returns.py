"""Which moves are returns from loan, where a sentence says so: `languages/<code>/returns.yaml`.

The same words tell of a return and of the move after it ("recalled from Hull and sent to Stoke"). So a sentence is
looked at anew for each claim, with its names replaced by their parts in that claim.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from enum import StrEnum
from functools import lru_cache
from itertools import product

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import Language, load_language, load_table
from mercato.extraction.grammar.lexicon import Lexicon, Lexicons
from mercato.extraction.learned.corrections.odds import COURTING
from mercato.extraction.learned.inputs.trace import Reading
from mercato.extraction.mentions.masking import CLUB, FROM, HIM, PERSON, TO, Word, masked
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.phrases.nodes import Node
from mercato.model import (
    AT_HAND,
    ENDS,
    Claim,
    ClaimKind,
    Deal,
    Document,
    Evidence,
    EvidenceRole,
    PersonRef,
    Role,
    Span,
    Stage,
)

_THEIRS = "<theirs>"
_BEHIND = 2  # words behind a phrase that may name whose loan it was: "after his loan at Hull"
_LONGEST, _MOST = 500, 12  # characters of a sentence, and sentences on one person: they bound the time on hostile input
_LEAD = 3  # of the sentences on him, those that tell the news: further down an ended loan is his past
_COMING = COURTING | {"join"}
_OTHER_SIDE = {EvidenceRole.TO: EvidenceRole.FROM, EvidenceRole.FROM: EvidenceRole.TO}


class Sign(StrEnum):
    """What a phrase tells; the English table says what each holds."""

    RETURN = "return"
    BACK = "back"
    LENT = "lent"
    ENDED = "ended"
    ENDS = "ends"
    UNLESS = "unless"


_ANY_ENDING = (Sign.ENDED, Sign.ENDS, Sign.RETURN)


@lru_cache(maxsize=16)
def load_returns(code: str) -> Lexicons:
    """The phrases of a language; none where it has no such file. Raises DataFileError where that is wrong.

    Those that end a loan are apart: only the longest at a word is found, and they would hide others.
    """
    table = load_table(code, "returns", optional=True)
    lists = {"him": [HIM, _THEIRS], **table.pop("lists", {})}
    endings, others = (Lexicon({}, lists=lists, barred={TO, FROM, *load_language(code).negations}) for _ in range(2))
    for name, patterns in table.items():
        try:
            for pattern in patterns:
                (endings if name in (Sign.ENDED, Sign.ENDS) else others).add(pattern, Sign(name), name)
        except ValueError as fault:
            raise DataFileError(
                f"extraction/languages/{code}/returns.yaml, entry {name!r}: {fault}; known keys: {', '.join(Sign)}"
            ) from fault
    return Lexicons([endings, others])


def with_returns(claims: list[Claim], document: Document, language: Language, read: Sequence[Reading]) -> list[Claim]:
    """The claims, each return from loan marked as one, and without moves to a club whose loan of him has ended."""
    naming: dict[str, list[Reading]] = {}
    for reading in read:
        if reading.row.end - reading.row.start <= _LONGEST:
            for name in {one.being.name for node in reading.nodes.people for one in node.people if one.being}:
                naming.setdefault(name, []).append(reading)

    def marked(claim: Claim) -> Claim:
        return _marked(claim, document, language, naming.get(claim.person.name, [])[:_MOST])

    claims = list(map(marked, claims))
    moves = _moves_by_person(claims)
    for claim in [one for one in claims if _may_be_return(one) and not one.loan_return]:
        others = [one for one in moves[claim.person] if one is not claim]
        if ending := _against(claim, others, document.text, language, naming.get(claim.person.name, [])[:_LEAD]):
            claims = list(_without_arrival(claims, claim, others, ending, marked))
            moves = _moves_by_person(claims)
    return claims


def _moves_by_person(claims: Iterable[Claim]) -> dict[PersonRef, list[Claim]]:
    moves: dict[PersonRef, list[Claim]] = defaultdict(list)
    for claim in claims:
        if claim.to and claim.stage not in ENDS:
            moves[claim.person].append(claim)
    return moves


def as_return(claim: Claim, words: Span, day: date | None, read: Iterable[Reading]) -> Claim:
    """A move that some words of that `day` tell as a return. Its loan is over, and so not the form of this move.

    It is turned round where the register has him on loan at its destination; the sentences `read` name him.
    """
    kept = (one for one in claim.evidence if one.role is not EvidenceRole.DEAL)
    claim = replace(claim, loan_return=True, deal=None, evidence=(*kept, Evidence(EvidenceRole.LOAN_RETURN, words)))
    return _turned(claim) if day and _is_to_borrower(claim, day, read) else claim


def _may_be_return(claim: Claim) -> bool:
    is_bought = claim.fee is not None or claim.deal not in (None, Deal.LOAN)
    return claim.kind is ClaimKind.MOVE and claim.role is Role.PLAYER and not is_bought


def _against(
    move: Claim, others: Sequence[Claim], text: str, language: Language, lead: Sequence[Reading]
) -> Span | None:
    """The words that end his loan at the very club that he is said to join; `others` are his other moves.

    They hold where he goes back to another club. Else they must be all the news, and name this club as the borrower.
    Who ends a loan may as well be the owner; named alone, he is sure only not to have made one.
    """
    back = _turned(move if move.from_ or not others else replace(move, from_=others[0].to))
    ending = _ending(_ANY_ENDING, back, text, language, lead)
    if ending is None or _is_back(move, text, language, lead):
        return None
    if _is_back(back, text, language, lead):
        return ending
    is_lone_loan = back.to is None and (move.stage, move.deal) == (Stage.DONE, Deal.LOAN)
    ending = _ending(_ANY_ENDING if is_lone_loan else (Sign.ENDED,), back, text, language, lead[:1])
    steps = (step.span for reading in lead for step in reading.events if step.frame in _COMING)
    return ending if ending and all(ending.start < end and start < ending.end for start, end in steps) else None


def _without_arrival(
    claims: Sequence[Claim], wrong: Claim, others: Sequence[Claim], ending: Span, marked: Callable[[Claim], Claim]
) -> Iterator[Claim]:
    """The networks take a loan that is ended for one that is made, or called off: the `wrong` move to the borrower.

    It is turned into the return, unless he has `others`, of which one may be that. Without an owner nothing is told.
    """
    back = replace(_turned(wrong), stage=Stage.DONE if wrong.stage is Stage.WITHDRAWN else wrong.stage)
    borrower = tuple(words for words in back.evidence if words.role is EvidenceRole.FROM)
    for claim in claims:
        if claim in others and claim.from_ is None:
            whole = marked(replace(claim, from_=back.from_, evidence=claim.evidence + borrower))
            yield whole if whole.loan_return else claim
        elif claim is not wrong:
            yield claim
        elif back.to and not others:
            yield as_return(back, ending, None, ())


def _marked(claim: Claim, document: Document, language: Language, read: Sequence[Reading]) -> Claim:
    if not _may_be_return(claim):
        return claim
    told = (span for reading in read if (span := _telling(claim, document.text, language, reading)))
    span, lead = next(told, None), read[:_LEAD]
    if span is None and (ending := _ending(_ANY_ENDING, claim, document.text, language, lead)):
        span = ending if _is_back(claim, document.text, language, lead) else None
    return as_return(claim, span, document.published.day if document.published else None, read) if span else claim


def _is_back(claim: Claim, text: str, language: Language, lead: Sequence[Reading]) -> bool:
    """Whether one of some sentences has him go back to the club that he joins."""
    return any(_said((Sign.BACK, Sign.RETURN), claim, text, language, one) for one in lead)


def _ending(signs: Sequence[Sign], claim: Claim, text: str, language: Language, lead: Sequence[Reading]) -> Span | None:
    """The words that end his loan at the club that he leaves."""
    naming = (one for one in lead if any(_part(node, claim) == FROM for node in one.nodes))
    said = (span for one in naming if (span := _said(signs, claim, text, language, one)))
    ending = next(said, None)
    return ending if ending and not any(rules_out(claim, text, language, one) for one in lead) else None


def _said(signs: Iterable[Sign], claim: Claim, text: str, language: Language, reading: Reading) -> Span | None:
    words = _words(claim, text, language, reading)
    found = _phrases(words, load_returns(language.code))
    return _his_first((at for sign in signs for at in found[sign]), words, text)


def _telling(claim: Claim, text: str, language: Language, reading: Reading) -> Span | None:
    """The words of a sentence that make the claim a return."""
    if not any(_part(node, claim) in (TO, _THEIRS) for node in reading.nodes):
        return None
    words = _words(claim, text, language, reading)
    found = _phrases(words, load_returns(language.code))
    both = (range(min(a.start, b.start), max(a.stop, b.stop)) for a, b in product(found[Sign.BACK], found[Sign.LENT]))
    # Who is only wanted back after a loan is as often wanted by a former club.
    phrases = (*found[Sign.RETURN], *(both if claim.stage in AT_HAND else ()))
    told = _his_first(phrases, words, text)
    return told if told and not rules_out(claim, text, language, reading) else None


def _his_first(phrases: Iterable[range], words: Sequence[Word], text: str) -> Span | None:
    told = next((at for at in phrases if _is_his(at, words)), None)
    if not told:
        return None
    start, end = words[told[0]].start, words[told[-1]].end
    return Span(start, end, text[start:end])


def rules_out(claim: Claim, text: str, language: Language, reading: Reading) -> bool:
    """Whether a sentence speaks against a return, be it within a name's phrase: "former club Leeds"."""
    ways = _words(claim, text, language, reading), _without_commas(masked(text, reading.row, (), language))
    return any(_phrases(words, load_returns(language.code))[Sign.UNLESS] for words in ways)


def _words(claim: Claim, text: str, language: Language, reading: Reading) -> list[Word]:
    row = reading.row
    names = (Word(node.start, node.end, key) for node in reading.nodes if (key := _part(node, claim)))
    return [*_without_commas(masked(text, row, names, language)), Word(row.end, row.end, ".")]


def _without_commas(words: Iterable[Word]) -> list[Word]:
    return [word for word in words if word.key != ","]


def _part(node: Node, claim: Claim) -> str:
    """What a noun phrase is to the claim; empty for other words. Who is called a third club's does not return."""
    if not node.people:
        return _side(node.clubs[0].settled, claim) if node.clubs and node.clubs[0].settled else ""
    his = next((one for one in node.people if one.being and one.being.name == claim.person.name), None)
    if his is None or his.being is None:
        return PERSON if any(one.being for one in node.people) else ""
    if his.being.club and _side(his.being.club, claim) == CLUB:
        return PERSON
    is_theirs = any(relation == "current" and _side(club, claim) == TO for club, relation in his.clubs)
    return _THEIRS if is_theirs else HIM


def _side(club: ClubName, claim: Claim) -> str:
    return CLUB if club.is_national else {claim.from_: FROM, claim.to: TO}.get(club_ref(club), CLUB)


def _phrases(words: Sequence[Word], lexicons: Lexicons) -> dict[str, list[range]]:
    found: dict[str, list[range]] = defaultdict(list)
    for at, entries in lexicons.phrases([word.key for word in words]):
        for entry in entries:
            found[entry.name].append(at)
    return found


def _is_his(at: range, words: Sequence[Word]) -> bool:
    """Whether some words are said of the claim's person, and of no third club."""
    keys = [word.key for word in words]
    if PERSON in keys[at.start : at.stop] or CLUB in keys[at.start : at.stop + _BEHIND]:
        return False
    around = (*reversed(keys[: at.stop]), *keys[at.stop :])
    return next((key for key in around if key in (HIM, _THEIRS, PERSON)), PERSON) != PERSON


def _is_to_borrower(claim: Claim, day: date, read: Iterable[Reading]) -> bool:
    """Whether the register has the loan the other way round: "Hull's striker" is what owner and borrower call him."""
    beings = (one.being for reading in read for node in reading.nodes.people for one in node.people if one.being)
    person = next((being.person for being in beings if being.ref == claim.person), None)
    if not (person and claim.to and claim.from_):
        return False
    spells = {(one.club_id, "loan" in one.flags) for one in person.spells if one.may_run_on(day)}
    return {(claim.to.id, True), (claim.from_.id, False)} <= spells


def _turned(claim: Claim) -> Claim:
    evidence = tuple(replace(words, role=_OTHER_SIDE.get(words.role, words.role)) for words in claim.evidence)
    return replace(claim, to=claim.from_, from_=claim.to, evidence=evidence)

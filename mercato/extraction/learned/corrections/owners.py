"""Whose player somebody is, by a language's `owners.yaml`.

The networks have learned from texts that name the buyer: the only club beside a bid is the bidder to them, though it
"rejects" the bid. And they give a person one club to leave, where a purchase with a loan back has two.
"""

import math
import re
from collections.abc import Sequence

from mercato.extraction.grammar.frames import STAYING
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.learned.corrections.odds import BEYOND_INTEREST, COURTING, LIKELY, NO_LOANS, SURE, TOLD, Odds
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.deals import told_deals
from mercato.model import AT_HAND, LOANS, ClaimKind, Deal, Money, Stage

_MOVE, _EXIT, _STAY = ClaimKind.MOVE, ClaimKind.EXIT, ClaimKind.STAY
_NEXT = len(" their ")  # characters
_RUBRIC = re.compile(r"(?:\w+ [-–/|] )?")  # what may stand before the club: "Mercato - "
_COLON = re.compile(r"\s?:")
_COMMA = re.compile(r", ([a-z]{1,3}(?:['’]|(?= )))")


def settle_owners(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds in place."""
    corrections = {
        "sellers": _seller, "sales": _sale, "sent_away": _sent_away, "races": _race,
        "longer_loans": _longer_loan, "loans_back": _loan_back, "loans_on": _loan_on,
    }  # fmt: skip
    void = {wording.sentence for wording in wordings if wording.name == "no_sellers"}
    for wording in wordings:
        if wording.name == "sellers" and wording.sentence in void:
            continue
        if correct := corrections.get(wording.name):
            correct(odds, wording)
    if odds.is_brief and not any(_heads_a_race(odds, wording) for wording in wordings):
        _rubric(odds)


def _heads_a_race(odds: Odds, wording: Wording) -> bool:
    """Whether by these words the club that opens a text may be a suitor."""
    return wording.name == "rivals" or (wording.name == "races" and not odds.trace.among(0, wording.start))


def _rubric(odds: Odds) -> None:
    """In "Lens : Nice et Lille sur X" he is of Lens: a club that only heads a headline, where a suitor comes next."""
    names = [one for one in odds.trace.mentions if isinstance(one.value, ClubName | Being) and one.sentence == 0]
    if len(names) < 2 or not isinstance(club := names[0].value, ClubName) or not isinstance(names[1].value, ClubName):
        return
    is_rubric = _RUBRIC.fullmatch(odds.trace.text, 0, names[0].start) and _is_set_off(odds, names)
    for being in odds.candidates.people if is_rubric else ():
        own, suitor = odds.find(being, _MOVE, club), odds.find(being, _MOVE, names[1].value)
        moves = odds.likely(being, _MOVE)
        if own is None or own not in moves or suitor not in moves or len(odds.candidates.mentions[club.key]) > 1:
            continue
        if odds.likeliest_home(being) in (None, own) and not odds.is_new_to(being, club):
            _leaves(odds, being, own)


def _is_set_off(odds: Odds, names: Sequence[Mention]) -> bool:
    """By a colon; or, where headlines do so, by a comma and an article before a lone club: "Torino, il Napoli su X"."""
    text, language, (first, second, *more) = odds.trace.text, odds.trace.language, names
    if _COLON.match(text, first.end):
        return True
    comma = _COMMA.match(text, first.end, second.end) if "comma_rubrics" in language.words["switches"] else None
    is_list = bool(more) and isinstance(more[0].value, ClubName)
    return comma is not None and comma[1].replace("’", "'") in language.articles and not is_list


def _race(odds: Odds, wording: Wording) -> None:
    """Of the clubs that vie for a player none has him. An article tells of old races too."""
    being, resolver = _object(odds, wording), odds.trace.resolver
    clubs = wording.every(ClubName)
    if being is None or not (odds.is_brief and resolver.is_player(being)):
        return
    if not (odds.has_step(being) or odds.trace.closes_sentence(odds.candidates.mentions[being][0])):
        return  # "sfida al Lecce per X: sarà titolare"
    if any(being.is_at(club) or resolver.was_at(being, club) for club in clubs):
        return  # a match, or a tug of war with the seller
    for at in (at for club in clubs if (at := odds.find(being, _MOVE, club)) is not None):
        if odds.claimed[at] < TOLD and len(odds.trace.sentences) == 1:
            odds.ruled_out[at] = BEYOND_INTEREST
        odds.claimed[at], odds.home[at] = max(odds.claimed[at], TOLD), -math.inf


def _seller(odds: Odds, wording: Wording) -> None:
    """A club that gets, takes or refuses an offer for somebody has him."""
    being = _object(odds, wording)
    own, leaving = odds.find(being, _MOVE, wording.first(ClubName)), odds.find(being, _EXIT)
    if being is None or own is None or leaving is None or odds.likeliest_home(being) not in (None, own):
        return
    for country in set(odds.likely(being, _MOVE)) - odds.clubs(being).keys() - {own}:
        if odds.trace.resolver.is_player(being):  # a coach may well be wanted by its team
            odds.hand_over(country, own)
    _leaves(odds, being, own)
    if _is_the_news(odds, wording, being) and not (odds.likely(being, _MOVE) or odds.likely(being, _STAY)):
        if odds.claimed[leaving] < TOLD:
            odds.claimed[leaving], odds.staged_as[leaving] = TOLD, own
        if _is_accepted(odds, wording):
            odds.ruled_out |= dict.fromkeys((own, leaving), (Stage.INTEREST, Stage.TALKS, Stage.BID))


def _is_accepted(odds: Odds, wording: Wording) -> bool:
    """Whether the rules read an offer as taken; without a buyer the networks hear only the offer."""
    events = odds.trace.sentences[wording.sentence].events
    return any(one.frame == "accept" and one.stage is Stage.ADVANCED and not one.governors for one in events)


def _is_the_news(odds: Odds, wording: Wording, being: Being) -> bool:
    """Whether the words open a brief text, and their clause ends with the person: the like is told of old offers."""
    row = odds.trace.sentences[wording.sentence].row
    rest = odds.trace.text[max(wording.end, odds.candidates.mentions[being][0].end) : row.end].lstrip()
    return _opens_undated(odds, wording) and not rest[:1].isalnum()


def _opens_undated(odds: Odds, wording: Wording) -> bool:
    """Whether a brief text names nothing before the words, and their sentence no time besides theirs."""
    items = odds.trace.sentences[wording.sentence].row.items
    times = (item for item in items if item.kind in (ItemKind.DATE, ItemKind.LENGTH))
    is_dated = any(not meets(item.start, item.end, [wording]) for item in times)
    return odds.is_brief and not (is_dated or odds.trace.among(0, wording.start))


def _sale(odds: Odds, wording: Wording) -> None:
    """A sale is told from the side of the one club that a brief text has named before it, unless that wants him."""
    being = _object(odds, wording)
    clubs = odds.clubs(being)
    if being is None or not odds.is_brief or len(clubs) != 1:
        return
    ((own, club),) = clubs.items()
    is_wanted = any(event.frame in COURTING and not meets(*event.span, [wording]) for event in odds.trace.events)
    is_kept = any(odds.stage(at) is Stage.DONE for at in odds.likely(being, _STAY))
    if _is_before(odds, club, wording.end) and not (is_wanted or is_kept or odds.is_new_to(being, club)):
        _leaves(odds, being, own)


def _sent_away(odds: Odds, wording: Wording) -> None:
    """Who is sold or lent has left, and not for a country's team; where that opens a text with no other club."""
    being = wording.last(Being)
    own, leaving = odds.find(being, _MOVE, wording.first(ClubName)), odds.find(being, _EXIT)
    if own is None or leaving is None or len(odds.clubs(being)) > 1 or not _opens_undated(odds, wording):
        return
    is_paid = wording.last(Money) is not None  # that sum is a fee, and no price
    odds.drop((*odds.likely(being, _MOVE), *(odds.likely(being, ClaimKind.PRICE) if is_paid else ())))
    odds.claimed[leaving], odds.home[own] = max(odds.claimed[leaving], TOLD), math.inf
    if len(odds.trace.sentences) == 1:  # a teaser may say how far it has really come
        odds.ruled_out[odds.staged_as.get(leaving, leaving)] = set(Stage) - {Stage.DONE}


def _leaves(odds: Odds, being: Being, own: int) -> None:
    """What speaks for a move to his `own` club speaks for his exit, where he has no other."""
    leaving = odds.find(being, _EXIT)
    if leaving is not None and odds.likely(being, _MOVE) == [own] and odds.claimed[own] > odds.claimed[leaving]:
        odds.claimed[leaving], odds.staged_as[leaving] = odds.claimed[own], own
    odds.claimed[own], odds.home[own] = -math.inf, math.inf


def _longer_loan(odds: Odds, wording: Wording) -> None:
    """A loan that is extended renews nothing with the owner: it is a move to the borrower, the last club named."""
    being = odds.subject(wording)
    clubs, stays = odds.clubs(being), odds.likely(being, _STAY)
    if being is None or len(clubs) != 2 or odds.may_stay(being) or _is_bought_instead(odds, being, wording):
        return
    named, moves = odds.find(being, _MOVE, wording.last(ClubName)), odds.likely(being, _MOVE)
    borrower = moves[0] if named is None and len(moves) == 1 else named
    if borrower is None or not odds.has_step(being):
        return
    (owner,) = clubs.keys() - {borrower}
    is_home = odds.likeliest_home(being) == owner and odds.home[owner] > odds.claimed[owner]
    if not is_home and not _is_only_named(odds, clubs[owner], wording):
        return
    if stays and borrower not in moves:
        odds.staged_as[borrower] = stays[0]
    for wrong in (owner, *stays):
        odds.hand_over(wrong, borrower)
    odds.home[owner], odds.deals_ruled_out[borrower] = math.inf, NO_LOANS


def _is_bought_instead(odds: Odds, being: Being, loan: Wording) -> bool:
    """ "sign him permanently rather than extend his loan"."""
    others = (event for event in odds.trace.events if not (meets(*event.span, [loan]) or event.aside or event.history))
    his = (event for event in others if not event.people or being in dict(event.people))
    is_bought = any(event.frame == "acquire" and event.stage is Stage.DONE for event in his)
    forms = {mark.entry.name for sentence in odds.trace.sentences for mark in told_deals(sentence.marks)}
    return is_bought or (Deal.PERMANENT in forms and loan.factuality(odds.trace).is_unreal())


def _is_only_named(odds: Odds, club: ClubName, wording: Wording) -> bool:
    """Whether a club stands before some words with no other step, and not again: it is no suitor."""
    is_before = odds.candidates.mentions[club.key][-1].start < wording.end
    return is_before and all(event.span[1] > wording.start for event in odds.trace.events)


def _loan_back(odds: Odds, wording: Wording) -> None:
    """The seller borrows him."""
    being = odds.subject(wording)
    named, seller = odds.find(being, _MOVE, wording.last(ClubName)), odds.likeliest_home(being)
    if named is not None and (seller is None or odds.home[named] >= LIKELY):
        seller = named  # the buyer is a likely home too, as he leaves it on loan
    if being is None or seller is None or named not in (None, seller):
        return
    if _lend(odds, being, seller, wording):
        odds.home[seller] = math.inf


def _loan_on(odds: Odds, wording: Wording) -> None:
    """A club that is named only as the borrower is not the seller."""
    being, club = odds.subject(wording), wording.last(ClubName)
    if being is None or club is None or (borrower := odds.find(being, _MOVE, club)) is None:
        return
    is_seller = odds.likeliest_home(being) == borrower and len(odds.candidates.mentions[club.key]) > 1
    if _lend(odds, being, borrower, wording):
        odds.home[borrower] = math.inf if is_seller else -math.inf


def _lend(odds: Odds, being: Being, borrower: int, wording: Wording) -> bool:
    """Whether one club has bought him before these words: then he makes two moves, and the first is no loan."""
    clubs = odds.clubs(being)
    buyers = [at for at in odds.likely(being, _MOVE) if at in clubs and at != borrower]
    if len(buyers) != 1 or not _is_one_deal(odds, clubs[buyers[0]], wording):
        return False
    (buyer,) = buyers
    if odds.claimed[buyer] < max(odds.home[buyer], TOLD):
        return False
    if odds.claimed[borrower] < TOLD:
        odds.claimed[borrower], odds.staged_as[borrower] = min(odds.claimed[buyer], SURE), buyer
    odds.lent_by[borrower] = clubs[buyer]
    odds.deals_ruled_out |= {buyer: {*LOANS, Deal.SWAP}, borrower: NO_LOANS}
    odds.drop(() if odds.may_stay(being) else odds.likely(being, _STAY))
    return True


def _is_one_deal(odds: Odds, buyer: ClubName, loan: Wording) -> bool:
    """Whether a loan follows a purchase that is at hand, or is part of the buyer's plan: not "but he stays on loan"."""
    factuality = loan.factuality(odds.trace)  # it may well be supposed: "provided that he is loaned back"
    if factuality.is_unreal() or factuality.is_bygone() or not _is_before(odds, buyer, loan.start):
        return False
    before = (one for one in odds.trace.events if one.span[1] <= loan.start)
    if any(one.stage in AT_HAND and one.frame not in STAYING for one in before):
        return True
    sentence = odds.trace.sentences[loan.sentence]
    turns = any(node.has("contrasts") and node.start < loan.end for node in sentence.nodes)
    stays = any(event.frame in STAYING for event in sentence.events)
    return odds.candidates.is_named_in(buyer.key, loan.sentence) and not (turns or stays)


def _is_before(odds: Odds, club: ClubName, character: int) -> bool:
    return odds.candidates.mentions[club.key][0].start < character


def _object(odds: Odds, wording: Wording) -> Being | None:
    """Whom some words name, else the one whose noun phrase follows them."""
    behind = (node for node in odds.trace.sentences[wording.sentence].nodes if node.end > wording.end)
    phrase = next((node for node in behind if node.people), None)
    is_next = phrase is not None and phrase.start - wording.end <= _NEXT
    return wording.last(Being) or (phrase.people[0].being if phrase and is_next else None)

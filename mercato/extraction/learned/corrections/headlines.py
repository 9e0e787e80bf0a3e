"""What a feed brings beside transfer news, in the same words: line-ups, anniversaries, the form of a new man.

The networks have hardly seen such items, nor a suitor that only "lurks". The words are in `headlines.yaml`.
"""

import math
from collections.abc import Sequence

from mercato.extraction.grammar.frames import STAYING
from mercato.extraction.learned.corrections.formulas import settle_formulas
from mercato.extraction.learned.corrections.odds import BEYOND_INTEREST, SURE, TOLD, Odds
from mercato.extraction.learned.inputs.factuality import cues_of
from mercato.extraction.learned.inputs.wordings import Wording, by_name, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import AT_HAND, ENDS, SETTLED, ClaimKind, Stage

_OF_THE_MARKET = frozenset({"acquire", "bid", "offer_contract", "sell", "renew", "talks", "offered", "put_up", "swap"})


def settle_headlines(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds of a headline, with or without a teaser. In place."""
    if not odds.is_item:
        return
    settle_formulas(odds, wordings)
    said = by_name(wordings)
    for wording in said["waiting"]:
        _waiting(odds, wording)
    for wording in said["new_deals"]:
        _new_deal(odds, wording, said["outsiders"])
    if said["updates"] and not (odds.has_word("announcement_words") or odds.has_sum()):
        _update(odds)
    if (said["matchdays"] or said["line_ups"]) and not _tells_of_the_market(odds):
        _matchday(odds, said["matchdays"], said["line_ups"])
    if any(_is_all_past(odds, memory) for memory in said["memories"]):
        odds.drop(at for being in odds.candidates.people for at in odds.steps(being))
    for wording in said["recruits"]:
        if odds.has_word("form_words", odds.trace.sentences[0].row.end) and not odds.has_word("market_words"):
            _recruit(odds, wording)


def _waiting(odds: Odds, wording: Wording) -> None:
    """ "X wants out as Leeds lurk": with no other club, the networks take Leeds for the one that he leaves."""
    club, being = wording.first(ClubName), odds.subject(wording)
    move, exits = odds.find(being, ClaimKind.MOVE, club), odds.likely(being, ClaimKind.EXIT)
    if not (being and club and exits) or move is None or odds.claimed[move] >= TOLD:
        return
    is_open = odds.stage(exits[0]) not in SETTLED
    if is_open and odds.is_only_in(club, [wording]) and not odds.trace.resolver.was_at(being, club):
        odds.disown(move)
        odds.claimed[move], odds.ruled_out[move] = max(odds.claimed[exits[0]], TOLD), BEYOND_INTEREST


def _new_deal(odds: Odds, wording: Wording, outsiders: Sequence[Wording]) -> None:
    """ "Leeds close to new X deal" is a renewal, where the only other clubs are those in spite of which he stays."""
    being = wording.first(Being) or odds.subject(wording)
    stay, clubs = odds.find(being, ClaimKind.STAY), odds.clubs(being)
    rivals = [at for at, club in clubs.items() if odds.is_only_in(club, outsiders)]
    own = [at for at in clubs if at not in rivals]
    if being is None or stay is None or len(own) > 1 or odds.likely(being, ClaimKind.STAY):
        return
    is_off = any(event.stage in ENDS for event in odds.trace.events) or not wording.opens(odds.trace.sentences[0])
    if is_off or any(odds.is_new_to(being, clubs[at]) for at in own) or odds.likely(being, ClaimKind.EXIT):
        return
    odds.claimed[stay], odds.ruled_out[stay] = SURE, set(Stage) - {Stage.ADVANCED}
    for at in own:
        odds.claimed[at], odds.home[at] = -math.inf, math.inf
    for at in rivals:
        odds.disown(at)
        odds.outsiders.add(clubs[at].key)
        odds.ruled_out[at] = BEYOND_INTEREST


def _update(odds: Odds) -> None:
    """ "X to Leeds latest" names a story. Without such a word the networks are right to hear an announcement."""
    for being in odds.candidates.people if len(odds.trace.sentences) == 1 else ():
        his = (event for event in odds.trace.events if not event.people or being in dict(event.people))
        if all(event.stage is Stage.INTEREST for event in his):
            moves = (at for at in odds.likely(being, ClaimKind.MOVE) if odds.stage(at) in AT_HAND)
            odds.ruled_out |= dict.fromkeys(moves, BEYOND_INTEREST)


def _tells_of_the_market(odds: Odds) -> bool:
    """Whether a text has a sum, a term of a deal, or a step or a word that no match has."""
    has_step = any(event.frame in _OF_THE_MARKET for event in odds.trace.events)
    return odds.has_mark("deal", "contracts") or has_step or odds.has_sum() or odds.has_word("market_words")


def _matchday(odds: Odds, matchdays: Sequence[Wording], line_ups: Sequence[Wording]) -> None:
    """Who is "back for Leeds" plays against them, and who "stays on the bench" has renewed nothing."""
    for wording in matchdays:
        being = wording.first(Being) or odds.subject(wording)
        named = [odds.find(being, ClaimKind.MOVE, club) for club in wording.every(ClubName)]
        odds.drop(at for at in odds.likely(being, ClaimKind.MOVE) if at in named)
    is_dated = any(isinstance(mention.value, str) for mention in odds.trace.mentions)  # "bleibt im Tor, bis 2027"
    for wording in () if is_dated else line_ups:
        being = odds.subject(wording)
        is_all = all(meets(*one.span, line_ups) for one in odds.trace.events if one.frame in STAYING)
        if being and is_all and odds.trace.resolver.is_player(being):
            odds.drop(odds.likely(being, ClaimKind.STAY))


def _is_all_past(odds: Odds, memory: Wording) -> bool:
    """Whether a text that looks back tells of nothing else: "ten years ago today he came, now he leaves"."""
    first, *others = odds.trace.sentences
    later = (event for sentence in others for event in sentence.events)
    is_old = all(event.stage is Stage.DONE and event.frame not in STAYING for event in later)
    return is_old and not cues_of(odds.trace.language.code).now.search(odds.trace.text, memory.end, first.row.end)


def _recruit(odds: Odds, wording: Wording) -> None:
    """ "X delude. Arrivato dal Lipsia, ...": a move that only describes somebody, below a headline on his form."""
    being = odds.subject(wording)
    if not wording.sentence or not all(meets(*event.span, [wording]) for event in odds.trace.events):
        return
    if not odds.has_mark("contracts"):
        odds.drop(odds.likely(being, ClaimKind.MOVE))

"""Which club is a person's own. The networks weigh that apart from his claims, and may be at odds with themselves."""

from collections.abc import Callable, Iterable

from mercato.extraction.grammar.word_lists import any_like, any_of
from mercato.extraction.learned.corrections.odds import LIKELY, Odds
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.votes import voice_in
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ClaimKind, MoneyKind, Stage

# Log-odds, chosen on texts that the networks have not learned from.
_AT_HOME = -1.5
_IMPLIED = -3.0
_AHEAD = 0.7  # of the next club
_NOT_AT_HAND = (Stage.INTEREST, Stage.TALKS, Stage.BID)
_PRICES = (MoneyKind.ASKING_PRICE, MoneyKind.VALUATION, MoneyKind.RELEASE_CLAUSE)
_NEED_ONE = (ClaimKind.EXIT, ClaimKind.STAY, ClaimKind.CONTRACT)


def home_among(his: dict[int, Candidate], odds: Odds, may_be: Callable[[int], bool]) -> int | None:
    """Of one person's candidates that whose club is his own, if any is. `may_be` is asked of the moves in question."""
    being, voice = next(iter(his.values())).being, voice_in(odds.trace)
    chances = {at: odds.home[at] + voice * being.is_at(one.club) for at, one in his.items() if one.club}
    plain = (at for at, chance in chances.items() if chance >= max(_AT_HOME, odds.claimed[at]) and may_be(at))
    home = max(plain, key=chances.__getitem__, default=None)
    return home if home is not None or _ruled(being, odds) else _implied(being, odds, filter(may_be, chances))


def _implied(being: Being, odds: Odds, clubs: Iterable[int]) -> int | None:
    """Who leaves, stays or has a contract has a club: the likeliest by far of those that he is not linked with.

    A stay may be surer than a move to the only club, and both be true: "snubs Leeds to sign a new deal".
    """
    if not any(odds.likely(being, kind) for kind in _NEED_ONE):
        return None
    people = {odds.find(being, ClaimKind.MOVE, ClubName(one.name)) for one in odds.candidates.people}  # weighed as both
    free = (at for at in clubs if odds.claimed[at] < LIKELY and at not in people)
    ranked = sorted(free, key=odds.home.__getitem__, reverse=True)
    least = max([_IMPLIED, *(odds.home[at] + _AHEAD for at in ranked[1:2])])
    return ranked[0] if ranked and odds.home[ranked[0]] > least else None


def home_by_rules(candidate: Candidate, odds: Odds) -> ClubName | None:
    """His club where the networks know none: that of the rules, else a club's site for the stay in its headline."""
    if candidate.kind is ClaimKind.EXIT:  # talks on parting look like those on joining
        return odds.ruled_home(candidate.being)
    is_headlined = candidate.kind is ClaimKind.STAY and odds.candidates.is_named_in(candidate.being, 0)
    return _ruled(candidate.being, odds) or (odds.trace.resolver.publisher if is_headlined else None)


def _ruled(being: Being, odds: Odds) -> ClubName | None:
    """Not one that is after him: the rules give a contract or a renewal to the only club near it."""
    club = odds.ruled_home(being)
    return None if club and odds.find(being, ClaimKind.MOVE, club) in odds.likely(being, ClaimKind.MOVE) else club


def needs_no_club(candidate: Candidate, stage: Stage | None, odds: Odds) -> bool:
    """Whether a contract, a price or a stay stands without a club: the text names none but those that court him.

    Beside another club we have missed whose he is, and mostly more. Where a move is at hand a contract may be the new
    one, and one that is off may be a misread renewal. Without any club only the register tells that it is football.
    """
    being, suitors = candidate.being, odds.likely(candidate.being, ClaimKind.MOVE)
    courting = {club.key for at in suitors if (club := odds.his[being][at].club) and odds.stage(at) in _NOT_AT_HAND}
    if odds.candidates.clubs.keys() - courting - odds.outsiders or not (suitors or being.people):
        return False
    if candidate.kind is ClaimKind.STAY:  # beside a suitor that no words keep out, most but a refusal are misread
        is_alone = odds.outsiders >= odds.candidates.clubs.keys()
        is_worded = any(wording.name == "new_deals" for wording in odds.candidates.wordings)
        return stage is Stage.REJECTED or (is_alone and (is_worded or _renews(being, odds.trace)))
    if candidate.kind is ClaimKind.CONTRACT:  # "want him on a contract until 2030" is the suitor's
        running = odds.trace.language.words.get("running_contract")
        return bool(running and any_like(running).search(odds.trace.text))
    return any(mark.entry.name in _PRICES for sentence in odds.trace.sentences for mark in sentence.marks)


def _renews(being: Being, trace: Trace) -> bool:
    """Whether words of renewing are said of him, and name no partner: that is a sponsor, as it is no club.

    "Signs until 2029" is said of newcomers too, and "stays" of who is on the bench.
    """
    partner = any_of(frozenset(word for word, role in trace.language.preposition_roles.items() if role == "partner"))
    for step in (step for step in trace.events if step.frame == "renew" and being in dict(step.people)):
        behind = partner.finditer(trace.text, step.span[0], trace.sentences[step.sentence].row.end)
        if not any(trace.text[word.end() + 1 : word.end() + 2].isupper() for word in behind):
            return True
    return False

"""Wordings that settle a matter by themselves: "not yet official", "agreed with <club> to sell", "live on <outlet>".

They are in a language's `wordings.yaml` and the other `_FILES`, and are looked for in all words of a
sentence. They stand apart from the other tables: a word that those knew would change what the network sees.
"""

from enum import Flag, auto
from functools import lru_cache
from typing import Literal, NamedTuple

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import load_language, load_table
from mercato.extraction.grammar.lexicon import Lexicon, Lexicons, PatternError
from mercato.model import AT_HAND, ENDS, LADDER, ClaimKind, Stage


class Trait(Flag):
    """How the words of an entry behave in a text."""

    NONE = 0
    AFFIRMS = auto()
    """A negation before them takes them back; other words hold with one, or need one."""
    HAPPENS = auto()
    """They tell what has happened: void where they are supposed or bygone (`learned/inputs/factuality.py`)."""
    OVERTAKES = auto()
    """They hold against a step of an earlier sentence."""
    NO_STAY = auto()
    """Words of staying among them tell of no stay."""
    OPENS = auto()
    """They count in the first sentence only: an article is full of them."""
    LEADS = auto()
    """They count only at the head of a clause: "the Champions League brings", not "his move to the league brings"."""
    CAVEAT = auto()
    """They tell what is still missing, and undo no step that was taken."""
    ANY_SUITOR = auto()
    """They may be said of a suitor without a name: "a bid from Turkey was turned down"."""
    EACH_CLUB = auto()
    """They hold for the club that opens them, or for the first two: "neither A nor B"."""


class Qualifier(NamedTuple):
    """How a deal may be said to stand: for these `kinds` of claim, the stages that are `wrong` give way to `right`."""

    kinds: tuple[ClaimKind, ...]
    wrong: tuple[Stage, ...]
    right: tuple[Stage, ...]


Part = Literal["buyer", "own", "loser"]


class Formula(NamedTuple):
    """What a set form of headlines tells of its first person; `clubs` has the part of each that it names."""

    kind: ClaimKind
    stage: Stage
    clubs: tuple[Part, ...]


class Meaning(NamedTuple):
    """What an entry of `wordings.yaml` is to the reader; docs/add-a-language.md has examples of each."""

    group: str
    traits: Trait = Trait.NONE
    qualifier: Qualifier | None = None
    at_home: tuple[ClaimKind, Stage] | None = None
    """What the words tell of somebody and his own club."""
    formula: Formula | None = None
    tenure: Formula | None = None
    """What they tell of somebody whose end was spoken of."""


def _qualifying(
    kinds: tuple[ClaimKind, ...], wrong: tuple[Stage, ...], right: tuple[Stage, ...], traits: Trait = Trait.NONE
) -> Meaning:
    return Meaning("qualifiers", traits, Qualifier(kinds, wrong, right))


def _at_home(kind: ClaimKind, stage: Stage) -> Meaning:
    return Meaning("parts", Trait.HAPPENS | Trait.AFFIRMS, at_home=(kind, stage))


def _formula(kind: ClaimKind, stage: Stage, *clubs: Part) -> Meaning:
    return Meaning("formulas", Trait.HAPPENS | Trait.OPENS, formula=Formula(kind, stage, clubs))


def _tenure(kind: ClaimKind, stage: Stage, traits: Trait) -> Meaning:
    return Meaning("tenures", Trait.HAPPENS | Trait.AFFIRMS | traits, tenure=Formula(kind, stage, ()))


_FILES = (
    "wordings",
    "owners",
    "offices",
    "forms",
    "ellipses",
    "landmarks",
    "denials",
    "oppositions",
    "eves",
    "credits",
    "renewals",
    "prospects",
    "setbacks",
    "sidelines",
    "shareholders",
    "headlines",
    "tenures",
    "successions",
    "announcements",
    "roles",
)
_S = Stage
_MOVES, _DEALS = (ClaimKind.MOVE,), (ClaimKind.MOVE, ClaimKind.STAY)
_OPEN, _OVER = LADDER[:-1], (_S.DONE, *ENDS)
_TURN = Trait.HAPPENS | Trait.OVERTAKES
_AHEAD = Trait.AFFIRMS | Trait.CAVEAT
_FORETOLD = Trait.AFFIRMS | Trait.HAPPENS | Trait.OPENS
_EVE = Meaning("eves", Trait.HAPPENS | Trait.AFFIRMS)
_ALIVE = Meaning("setbacks", Trait.HAPPENS | Trait.AFFIRMS)
_SUCCESSION = Meaning("successions", Trait.HAPPENS | Trait.AFFIRMS)
_ANNOUNCEMENT = Meaning("announcements", Trait.HAPPENS | Trait.AFFIRMS)

MEANINGS = {
    "unsettled": _qualifying(_DEALS, _OVER, _OPEN, Trait.CAVEAT),
    "unannounced": _qualifying(_DEALS, _OVER, (_S.ADVANCED, _S.AGREED), Trait.CAVEAT),
    "unanswered": _qualifying(_DEALS, (_S.INTEREST, *_OVER), (_S.BID,)),
    "far_off": _qualifying(_DEALS, (*AT_HAND, _S.WITHDRAWN), (_S.INTEREST, _S.TALKS, _S.BID), _AHEAD),
    "on_the_way": _qualifying((ClaimKind.MOVE, ClaimKind.EXIT), (_S.DONE,), _OPEN, _FORETOLD),
    "to_come": _qualifying((*_DEALS, ClaimKind.EXIT), (_S.DONE,), (_S.ADVANCED, _S.AGREED), _FORETOLD),
    "mooted": _qualifying((ClaimKind.MOVE, ClaimKind.EXIT), (_S.DONE, _S.AGREED), (_S.INTEREST,), _FORETOLD),
    "guesses": _qualifying((*_DEALS, ClaimKind.EXIT), (_S.DONE, _S.AGREED), (_S.INTEREST,), Trait.OPENS),
    "good_news": _qualifying(_MOVES, (_S.DONE,), (_S.INTEREST,), Trait.EACH_CLUB),
    "untouched": _qualifying(_MOVES, (_S.TALKS, _S.DENIED), (_S.INTEREST,)),
    "planned": _qualifying(_DEALS, (_S.BID, _S.ADVANCED), (_S.INTEREST, _S.TALKS), _AHEAD),
    "refused": _qualifying(_MOVES, (*_OPEN, _S.DENIED), (_S.REJECTED,), _TURN | Trait.AFFIRMS | Trait.ANY_SUITOR),
    "too_low": _qualifying(_MOVES, (_S.BID,), (_S.REJECTED,), _TURN | Trait.AFFIRMS),
    "refused_before": _qualifying(_MOVES, (_S.INTEREST,), (_S.REJECTED,), Trait.OVERTAKES),
    "given_up": _qualifying(_MOVES, (*_OPEN, _S.DENIED), (_S.WITHDRAWN,), _TURN | Trait.ANY_SUITOR),
    "denied": _qualifying(_MOVES, (_S.INTEREST,), (_S.DENIED,), _TURN),
    "abstains": _qualifying(_MOVES, _OPEN[:2], (_S.DENIED, _S.WITHDRAWN), _TURN | Trait.EACH_CLUB),
    "step_denied": _qualifying(_MOVES, (*LADDER, _S.REJECTED), (_S.DENIED,), Trait.HAPPENS | Trait.AFFIRMS),
    "gainsaid": _qualifying(_MOVES, _OPEN[1:], (_S.DENIED,), _TURN),
    "undenied": _qualifying(_MOVES, (_S.DENIED,), LADDER),
    "end_denied": _qualifying(_MOVES, tuple(ENDS), _OPEN, Trait.CAVEAT),
    "delayed": _qualifying(_MOVES, tuple(ENDS), (_S.ADVANCED, _S.AGREED), Trait.HAPPENS),
    "bid_again": _qualifying(_MOVES, (_S.REJECTED,), (_S.BID,), _TURN),
    "accepted": _qualifying(_MOVES, (_S.REJECTED,), (_S.ADVANCED, _S.AGREED), _TURN | Trait.AFFIRMS),
    "signed": _qualifying(_MOVES, (*_OPEN, _S.WITHDRAWN), (_S.DONE,), _TURN | Trait.AFFIRMS | Trait.NO_STAY),
    "put_off": _qualifying(_MOVES, (_S.WITHDRAWN, _S.DENIED), (_S.INTEREST,)),
    "recalled": _qualifying(_MOVES, (_S.WITHDRAWN,), (_S.DONE,), Trait.HAPPENS | Trait.AFFIRMS),
    "gone": _qualifying((ClaimKind.EXIT,), _OPEN, (_S.DONE,), _TURN | Trait.AFFIRMS),
    "abroad": Meaning("parts", Trait.HAPPENS | Trait.AFFIRMS),
    "absences": Meaning("parts"),
    "ailments": Meaning("parts", Trait.AFFIRMS),
    "academies": Meaning("parts"),
    "buyers": Meaning("parts"),
    "chosen": Meaning("parts", Trait.HAPPENS | Trait.AFFIRMS),
    "exit_off": _at_home(ClaimKind.EXIT, _S.WITHDRAWN),
    "exit_refused": _at_home(ClaimKind.EXIT, _S.REJECTED),
    "signed_on": _at_home(ClaimKind.STAY, _S.DONE),
    "sporting": Meaning("parts"),
    "former_clubs": Meaning("parts"),
    "kept": Meaning("parts", Trait.AFFIRMS),
    "newcomers": Meaning("parts", Trait.NO_STAY),
    "no_absences": Meaning("parts"),
    "no_sources": Meaning("parts"),
    "no_stays": Meaning("parts", Trait.NO_STAY),
    "offering": Meaning("parts", Trait.AFFIRMS),
    "own_clubs": Meaning("parts"),
    "lenders": Meaning("parts"),
    "partings": Meaning("parts", Trait.HAPPENS | Trait.AFFIRMS),
    "players": Meaning("parts"),
    "recallers": Meaning("parts", Trait.HAPPENS | Trait.AFFIRMS),
    "signatures": Meaning("parts", Trait.AFFIRMS | Trait.NO_STAY),
    "suitors": Meaning("parts", Trait.NO_STAY),
    "taken_from": Meaning("parts"),
    "team_mates": Meaning("parts"),
    "terms_agreed": Meaning("parts", Trait.HAPPENS),
    "turned_down": Meaning("parts"),
    "unwanted": Meaning("parts", Trait.HAPPENS | Trait.AFFIRMS | Trait.NO_STAY),
    "wanted": Meaning("parts"),
    "sellers": Meaning("owners"),
    "no_sellers": Meaning("owners"),
    "sales": Meaning("owners"),
    "longer_loans": Meaning("owners", Trait.NO_STAY),
    "loans_back": Meaning("owners", Trait.AFFIRMS | Trait.NO_STAY),
    "loans_on": Meaning("owners", Trait.AFFIRMS),
    "sent_away": Meaning("owners", Trait.HAPPENS | Trait.AFFIRMS),
    "races": Meaning("owners", Trait.HAPPENS | Trait.AFFIRMS),
    "rivals": Meaning("owners", Trait.OPENS),
    "later_frees": Meaning("forms"),
    "later_loans": Meaning("forms", Trait.AFFIRMS),
    "old_loans": Meaning("forms"),
    "replaced": Meaning("forms"),
    "shares": Meaning("forms"),
    "payments": Meaning("forms", Trait.HAPPENS | Trait.AFFIRMS),
    "buyouts": Meaning("forms", Trait.HAPPENS | Trait.AFFIRMS),
    "no_payments": Meaning("forms"),
    "presidents": Meaning("offices"),
    "no_titles": Meaning("offices"),
    "captains": Meaning("offices"),
    "associates": Meaning("landmarks"),
    "stand_ins": Meaning("landmarks"),
    "successors": Meaning("landmarks"),
    "followed": Meaning("landmarks"),
    "opponents": Meaning("landmarks"),
    "contests": Meaning("landmarks"),
    "fixtures": Meaning("sidelines"),
    "outsiders": Meaning("sidelines"),
    "losers": Meaning("sidelines"),
    "ousted": Meaning("sidelines", Trait.HAPPENS | Trait.AFFIRMS | Trait.OPENS),
    "waiting": Meaning("headlines", Trait.AFFIRMS | Trait.NO_STAY),
    "updates": Meaning("headlines", Trait.OPENS),
    "matchdays": Meaning("headlines"),
    "line_ups": Meaning("headlines"),
    "memories": Meaning("headlines", Trait.OPENS),
    "recruits": Meaning("headlines"),
    "new_deals": Meaning("headlines", Trait.OPENS),
    "wishes": _formula(ClaimKind.MOVE, _S.INTEREST, "buyer", "own"),
    "wished_from": _formula(ClaimKind.MOVE, _S.INTEREST, "own", "buyer"),
    "in_doubt": _formula(ClaimKind.MOVE, _S.TALKS, "buyer"),
    "comers": _formula(ClaimKind.MOVE, _S.ADVANCED, "buyer", "own"),
    "come": _formula(ClaimKind.MOVE, _S.DONE, "buyer", "own"),
    "outrun": _formula(ClaimKind.MOVE, _S.AGREED, "loser", "buyer"),
    "refusals": _formula(ClaimKind.MOVE, _S.REJECTED, "buyer"),
    "losses": _formula(ClaimKind.MOVE, _S.WITHDRAWN, "buyer"),
    "unplanned": _formula(ClaimKind.MOVE, _S.DENIED, "buyer"),
    "leavers": _formula(ClaimKind.EXIT, _S.INTEREST, "own"),
    "stayers": _formula(ClaimKind.STAY, _S.INTEREST, "own"),
    "kept_on": _formula(ClaimKind.STAY, _S.ADVANCED, "own"),
    "committed": _formula(ClaimKind.STAY, _S.DONE, "own"),
    "partings_denied": _tenure(ClaimKind.EXIT, _S.DENIED, Trait.OPENS),
    "resignations_refused": _tenure(ClaimKind.EXIT, _S.REJECTED, Trait.OVERTAKES),
    "retractions": _tenure(ClaimKind.EXIT, _S.WITHDRAWN, Trait.OVERTAKES),
    "threats": _tenure(ClaimKind.EXIT, _S.INTEREST, Trait.OPENS),
    "holding_on": _tenure(ClaimKind.STAY, _S.INTEREST, Trait.OPENS),
    "reprieves": _tenure(ClaimKind.STAY, _S.ADVANCED, Trait.OPENS),
    "appointed": _SUCCESSION,
    "succeeds": _SUCCESSION,
    "replaced_by": _SUCCESSION,
    "incoming": _SUCCESSION,
    "outgoing": _SUCCESSION,
    "other_posts": Meaning("successions"),
    "one_match": Meaning("successions"),
    "demands": Meaning("successions"),
    "new_members": _ANNOUNCEMENT,
    "members": _ANNOUNCEMENT,
    "coaching": Meaning("roles"),
    "mostly_coaching": Meaning("roles"),
    "the_coach": Meaning("roles"),
    "no_coaching": Meaning("roles"),
    "of_another": Meaning("roles"),
    "paid": Meaning("shareholders"),
    "takings": Meaning("shareholders"),
    "stakes": Meaning("shareholders"),
    "old_rights": Meaning("shareholders"),
    "buy_backs": Meaning("shareholders"),
    "not_but": Meaning("oppositions", Trait.HAPPENS),
    "and_not": Meaning("oppositions", Trait.HAPPENS),
    "outdone": Meaning("oppositions", Trait.HAPPENS | Trait.AFFIRMS),
    "clauses_met": _EVE,
    "clauses_met_by": _EVE,
    "clauses_deposited": _EVE,
    "other_clauses": Meaning("eves"),
    "races_won": _EVE,
    "races_won_by": _EVE,
    "races_lost": _EVE,
    "trials": _EVE,
    "farewells": _EVE,
    "option_years": Meaning("prospects", Trait.NO_STAY),  # no `parts`: those silence the model of brief texts
    "outings": Meaning("prospects"),
    "earlier": Meaning("renewals"),
    "running_ends": Meaning("renewals"),
    "afters": Meaning("setbacks"),
    "back_then": Meaning("setbacks"),
    "side_ends": Meaning("setbacks", Trait.AFFIRMS),
    "higher_denied": Meaning("setbacks", Trait.AFFIRMS),
    "in_vain": Meaning("setbacks"),
    "aims": Meaning("setbacks", Trait.AFFIRMS),
    "resumed": _ALIVE,
    "sealed": _ALIVE,
    "interest_admitted": _ALIVE,
    "talks_admitted": _ALIVE,
    "stories": Meaning("credits"),
    "citations": Meaning("credits"),
    "refuting": Meaning("credits", Trait.AFFIRMS),
    "untrue": Meaning("credits", Trait.AFFIRMS),
    "origins": Meaning("credits", Trait.AFFIRMS),
    "likewise": Meaning("ellipses", Trait.HAPPENS | Trait.AFFIRMS),
    "alike": Meaning("ellipses", Trait.HAPPENS),
    "unlike": Meaning("ellipses"),
    "same_club": Meaning("ellipses"),
    "free_loans": Meaning("terms"),
    "later_purchases": Meaning("terms"),
    "market_values": Meaning("terms"),
    "no_deals": Meaning("terms"),
    "no_fees": Meaning("terms"),
    "no_purchases": Meaning("terms"),
    "obligations": Meaning("terms", Trait.HAPPENS),
    "options": Meaning("terms", Trait.HAPPENS),
    "offered_ends": Meaning("terms"),
    "prizes": Meaning("terms", Trait.LEADS),
    "other_ends": Meaning("terms"),
    "old_ends": Meaning("terms"),
    "plain_loans": Meaning("terms", Trait.HAPPENS | Trait.AFFIRMS),
    "raised": Meaning("terms", Trait.HAPPENS | Trait.AFFIRMS | Trait.ANY_SUITOR),
    "starts": Meaning("terms"),
    "bound_since": Meaning("terms"),
    "wage_shares": Meaning("terms"),
}
"""By the name of the entry."""


@lru_cache(maxsize=16)
def load_wordings(code: str) -> Lexicons:
    """The wordings of a language, file by file: only the longest at a word is found, and none shall hide another's.

    A file may be missing. Raises DataFileError where one is wrong.
    """
    return Lexicons(lexicon for file in _FILES if (lexicon := _lexicon(code, file)).branches)


def _lexicon(code: str, file: str) -> Lexicon:
    table, language = load_table(code, file, optional=True), load_language(code)
    lists = {"position": sorted(language.words.get("position_nouns", ())), **table.pop("lists", {})}
    lexicon = Lexicon({}, open_gaps=True, lists=lists, barred=language.negations)
    place = f"extraction/languages/{code}/{file}.yaml"
    for group, named in table.items():
        for name, patterns in named.items():
            if name not in MEANINGS or MEANINGS[name].group != group:
                known = ", ".join(f"{meaning.group}.{one}" for one, meaning in MEANINGS.items())
                raise DataFileError(f"{place}, entry {group}.{name}: unknown; known are {known}")
            try:
                for pattern in patterns:
                    if ".. .." in pattern:
                        raise PatternError(f"pattern {pattern!r}: two gaps in a row never match; put a name between")
                    lexicon.add(pattern, group, name)
            except PatternError as fault:
                raise DataFileError(f"{place}, entry {name!r}: {fault}") from fault
    return lexicon

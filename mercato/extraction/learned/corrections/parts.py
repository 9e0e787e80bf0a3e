"""Who buys, who sells, who stays: the network's odds, corrected where the words leave no doubt.

It has seen "agreed a deal with B" thousands of times with B as the seller, and overlooks the "to sell" behind it.
The words are `parts` in a language's `wordings.yaml`.
"""

import math
from collections.abc import Sequence

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.wordings import MEANINGS
from mercato.extraction.learned.corrections.odds import BEYOND_INTEREST, COURTING, LIKELY, SURE, Odds
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.inputs.wordings import Wording, by_name, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.deals import told_deals
from mercato.model import ENDS, LADDER, LOANS, ClaimKind, Stage

_MOVE, _EXIT, _STAY = ClaimKind.MOVE, ClaimKind.EXIT, ClaimKind.STAY
_AUXILIARY = len(" has ")  # characters between a name and its verb
_SIGNING = 2  # words from there to the club, without articles: "firma con"


class Parts:
    """Corrects the odds in place."""

    def __init__(self, odds: Odds, wordings: Sequence[Wording]) -> None:
        self._odds, self._candidates, self._trace = odds, odds.candidates, odds.candidates.trace
        self._said = by_name(wordings)
        corrections = {
            "former_clubs": self._former_club, "buyers": self._buyer, "newcomers": self._newcomer,
            "no_stays": self._no_stay, "unwanted": self._unwanted, "wanted": self._wanted, "chosen": self._chosen,
            "kept": self._kept, "signed": self._no_stay, "team_mates": self._team_mate, "abroad": self._abroad,
            "signatures": self._signature, "turned_down": self._turned_down, "terms_agreed": self._terms_agreed,
            "suitors": self._suitor, "own_clubs": self._own_club, "lenders": self._lender, "recallers": self._recaller,
            "offering": self._offering, "partings": self._parting, "sporting": self._sporting,
            "academies": self._academy, "taken_from": self._taken, "absences": self._absence,
            "outings": self._outing, "option_years": self._option_year,
        }  # fmt: skip
        for name, correct in corrections.items():
            for wording in self._said[name]:
                correct(wording)
        for wording in wordings:
            if step := MEANINGS[wording.name].at_home:
                self._at_home(wording, *step)
        for sentence in self._trace.sentences:
            for draft in sentence.drafts:
                if draft.kind is _STAY and _rules_out_parting(sentence.events):
                    self._stays(draft.being)

    def is_named_otherwise(self, source: Mention) -> bool:
        """Whether an outlet is named for another reason: it shows the match, or is a suitor, as Sport of Recife."""
        clubs = (one.club for at, one in enumerate(self._candidates.all) if one.club and self._odds.claimed[at] >= SURE)
        is_suitor = any((m.start, m.end) == (source.start, source.end) for club in clubs for m in self._mentions(club))
        return is_suitor or any(source in one.named or self._goes_on(one, source) for one in self._said["no_sources"])

    def _goes_on(self, wording: Wording, source: Mention) -> bool:
        """ "live on Sky and TNT Sports.": a second outlet that ends the sentence shares the part of the first."""
        trace, first = self._trace, wording.named[-1:]
        if not first or first[0].end != wording.end or source.sentence != wording.sentence:
            return False
        link = trace.text[wording.end : source.start].strip()
        return link in trace.language.words["conjunctions"] and trace.closes_sentence(source)

    def plays(self, being: Being) -> bool:
        """Whether somebody takes a place on the pitch: who succeeds another is mostly a coach."""
        there = self._candidates.sentences_of(being)
        is_placed = any(wording.sentence in there for wording in self._said["players"])
        return self._trace.resolver.is_player(being) and (is_placed or self._trace.resolver.is_still_playing(being))

    def _former_club(self, wording: Wording) -> None:
        """A club that is named for nothing but his youth or an old loan is not his, unless the register says so."""
        club, past = wording.last(ClubName), self._said["former_clubs"] + self._said["academies"]
        if club is None or not self._odds.is_only_in(club, past):
            return
        being = self._odds.subject(wording)
        at = self._odds.find(being, _MOVE, club)
        if being and at is not None and not self._trace.resolver.was_at(being, club):
            self._odds.home[at] = -math.inf

    def _academy(self, wording: Wording) -> None:
        """Who is sold, lent or under contract has a club: a text that names no other means the one that raised him."""
        being = self._odds.subject(wording)
        clubs = set(self._odds.clubs(being))
        first, *others = self._trace.sentences
        is_lent = any(mark.entry.name in LOANS for mark in told_deals(first.marks))
        is_sold = any(event.frame == "sell" for event in first.events)
        is_plain = not (others or first.nodes.has("relatives"))  # else the loan may be of his youth too
        has_club = (is_plain and (is_lent or is_sold)) or self._odds.likely(being, ClaimKind.CONTRACT)
        if not has_club or len(clubs.difference(self._odds.likely(being, _MOVE))) > 1:
            self._former_club(wording)

    def _own_club(self, wording: Wording) -> None:
        """No club is to another's liking: in "le Lillois plaît à Nice" it stands for its player."""
        club, being = wording.named[0].value if wording.named else None, self._odds.subject(wording)
        if isinstance(club, ClubName) and club.nickname and (at := self._odds.find(being, _MOVE, club)) is not None:
            self._odds.claimed[at], self._odds.home[at] = -math.inf, max(self._odds.home[at], SURE)

    def _lender(self, wording: Wording) -> None:
        """The first club that it names owns him, and is no suitor unless it is named for more than that."""
        club, being = wording.first(ClubName), self._odds.subject(wording)
        at = self._odds.find(being, _MOVE, club)
        if club is None or at is None or self._odds.likely(being, _MOVE) == [at]:
            return  # without another suitor it is his return that is told
        if self._odds.is_only_in(club, [wording]):
            self._odds.claimed[at] = -math.inf
            self._odds.home[at] = max(SURE, *(self._odds.home[one] + 1 for one in self._odds.his[being]))

    def _recaller(self, wording: Wording) -> None:
        """The first club that it names has him back from the last; in the passive the network sees no move."""
        being = self._odds.subject(wording)
        if being is None or self._odds.has_step(being):
            return
        owner = self._odds.find(being, _MOVE, wording.first(ClubName))
        borrower = self._odds.find(being, _MOVE, wording.last(ClubName))
        if owner is not None and borrower is not None and owner != borrower:
            self._odds.claimed[owner], self._odds.home[owner], self._odds.home[borrower] = SURE, -math.inf, math.inf
            self._odds.ruled_out[owner] = (*LADDER[:-1], *ENDS)

    def _offering(self, wording: Wording) -> None:
        """A club that seeks another for a player is his own; the network hears "seeks" and takes it for a suitor."""
        club, being = wording.first(ClubName), wording.last(Being)
        own, leaving = self._odds.find(being, _MOVE, club), self._odds.find(being, _EXIT)
        if being is None or club is None or own is None or leaving is None or not self._odds.is_in_one_sentence(being):
            return  # where more is told of him, it may buy him and lend him on
        is_its = self._odds.likeliest_home(being) in (None, own) and not self._odds.is_new_to(being, club)
        if is_its and own in self._odds.likely(being, _MOVE):
            self._odds.hand_over(own, leaving)
            self._odds.home[own], self._odds.ruled_out[leaving] = math.inf, BEYOND_INTEREST

    def _parting(self, wording: Wording) -> None:
        """Who talks with a club about leaving is its player, where a brief text has no other club or player."""
        being = wording.sole_player(self._candidates, self._odds.has_step)
        own, leaving = self._only_club(being, wording), self._odds.find(being, _EXIT)
        if own is None or leaving is None or self._odds.likely(being, _STAY):
            return
        sentence = self._trace.sentences[wording.sentence]
        roles, behind = self._trace.language.preposition_roles, self._trace.text[wording.end : sentence.row.end].split()
        is_goal = any(roles.get(word) == "goal" for word in behind[:1]) and self._is_all_behind(own, wording)
        joins = any(one.frame == "join" and one.span[0] >= wording.end and one.buyers for one in sentence.events)
        if not (is_goal or joins):
            self._odds.hand_over(own, leaving)
            self._odds.home[own] = math.inf

    def _at_home(self, wording: Wording, kind: ClaimKind, stage: Stage) -> None:
        """A step between somebody and the only club of a brief text, which the words name as his."""
        being = wording.sole_player(self._candidates, self._odds.has_step)
        own, told = self._only_club(being, wording), self._odds.find(being, kind)
        if own is None or told is None or not self._is_all_the_news(wording):
            return
        opposite = self._odds.likely(being, _STAY if kind is _EXIT else _EXIT)  # who may not go is heard to stay
        for wrong in (own, *opposite):
            self._odds.hand_over(wrong, told)
        self._odds.claimed[told], self._odds.home[own] = max(self._odds.claimed[told], SURE), math.inf
        self._odds.ruled_out[told] = set(Stage) - {stage}

    def _sporting(self, wording: Wording) -> None:
        """A goal is "signed" and an ankle "monitored": no move of one who is named for nothing else."""
        being, events = wording.last(Being), self._trace.events
        is_all = self._odds.is_in_one_sentence(being) and all(meets(*event.span, [wording]) for event in events)
        if is_all and len(self._candidates.clubs) == 1:  # a club that watches another's player is a suitor
            self._odds.drop(self._odds.likely(being, _MOVE))

    def _absence(self, wording: Wording) -> None:
        """ "Es baja" is said of who has left and of who is hurt: beside an ailment and no other step it is no exit."""
        words, is_hurt = self._said["absences"], self._said["ailments"] and not self._said["no_absences"]
        if is_hurt and all(meets(*event.span, words) for event in self._trace.events):
            self._odds.drop(self._odds.likely(self._odds.subject(wording), _EXIT))

    def _outing(self, wording: Wording) -> None:
        """Who leaves the camp, is back from a holiday or is spared the sack has not moved, though he still may."""
        if all(meets(*event.span, self._said["outings"]) for event in self._trace.events):
            being, is_at_home = self._odds.subject(wording), wording.named and len(self._candidates.clubs) == 1
            for step in (*self._odds.likely(being, _EXIT), *(self._odds.likely(being, _MOVE) if is_at_home else ())):
                if self._odds.stage(step) is Stage.DONE:
                    self._odds.claimed[step] = -math.inf

    def _only_club(self, being: Being | None, wording: Wording) -> int | None:
        """The move to the one club of a brief text, if that stands beside the words and may be his own."""
        clubs = {at: one.club for at, one in self._odds.his[being].items() if one.club}
        if being is None or len(clubs) != 1 or not self._odds.is_brief:
            return None
        ((own, club),) = clubs.items()
        events = self._trace.sentences[wording.sentence].events
        is_wanted = any(event.frame in COURTING for event in events) and wording.first(ClubName) is None
        is_beside = self._candidates.is_named_in(club.key, wording.sentence)
        return own if is_beside and not (is_wanted or self._odds.is_new_to(being, club)) else None

    def _is_all_the_news(self, wording: Wording) -> bool:
        """Whether words are the one step of a text's last sentence, with no question, time, deal or "but" beside."""
        sentence = self._trace.sentences[wording.sentence]
        if sentence is not self._trace.sentences[-1] or sentence.row.is_question:
            return False
        if any(mark.entry.category in ("when", "deal") for mark in sentence.marks):
            return False
        behind = (node for node in sentence.nodes if node.start >= wording.end)
        turns = any(node.has("contrasts") or node.tag is ItemKind.DATE for node in behind)
        return not turns and all(meets(*event.span, [wording]) for event in sentence.events)

    def _buyer(self, wording: Wording) -> None:
        """Buyer and seller change places where the network has the buyer for his club."""
        club, being = wording.last(ClubName), self._odds.subject(wording)
        buying = self._odds.find(being, _MOVE, club) if club else None
        moves = self._odds.likely(being, _MOVE)
        if buying is None or buying in moves or len(moves) != 1:
            return
        if being and club and self._trace.resolver.is_settled_at(being, club):
            return  # "talks with B over the sale of" is said from either side
        seller = self._candidates.all[moves[0]].club
        if seller and any(m.sentence == wording.sentence and m.start < wording.start for m in self._mentions(seller)):
            self._odds.hand_over(moves[0], buying)
            self._odds.home[moves[0]] = SURE

    def _turned_down(self, wording: Wording) -> None:
        """In "A get a no from B" it is B who has him, unless the register has him at A."""
        being = self._odds.subject(wording)
        clubs = wording.every(ClubName)
        if being is None or len(clubs) != 2 or self._trace.resolver.was_at(being, clubs[0]):
            return
        buying, selling = (self._odds.find(being, _MOVE, club) for club in clubs)
        if buying is not None and selling is not None and self._odds.likely(being, _MOVE) == [selling]:
            self._odds.hand_over(selling, buying)
            self._odds.home[selling] = SURE

    def _taken(self, wording: Wording) -> None:
        """In "A le quita a X al B" it is A who gets him. B may be his club, or a rival."""
        being = wording.last(Being)
        taking, losing = (self._odds.find(being, _MOVE, end(ClubName)) for end in (wording.first, wording.last))
        if taking is not None and losing is not None and self._odds.likely(being, _MOVE) == [losing] != [taking]:
            self._odds.hand_over(losing, taking)
            self._odds.staged_as[taking] = losing

    def _suitor(self, wording: Wording) -> None:
        """In "sullo sfondo resta il Genoa" it is the club that stays, and in the race."""
        club, being = wording.last(ClubName), self._odds.subject(wording)
        waiting = self._odds.find(being, _MOVE, club) if club else None
        if being is None or club is None or waiting is None or self._mentions(club)[0].start < wording.start:
            return
        self._odds.claimed[waiting], self._odds.home[waiting] = max(self._odds.claimed[waiting], SURE), -math.inf
        self._no_stay(wording)

    def _terms_agreed(self, wording: Wording) -> None:
        """A club that has agreed with the player is beyond talks, though those with his club go on."""
        being, club = wording.last(Being), wording.last(ClubName)
        if club is not None and (at := self._odds.find(being, _MOVE, club)) is not None:
            self._odds.ruled_out.setdefault(at, (Stage.INTEREST, Stage.TALKS))

    def _newcomer(self, wording: Wording) -> None:
        """ "ficha a X hasta 2030" looks like a renewal: what speaks for one speaks for the signing."""
        being = self._odds.subject(wording)
        stay, club = self._odds.find(being, _STAY), self._odds.likeliest_home(being)
        if being is None or stay is None or club is None or self._odds.claimed[stay] < LIKELY:
            return
        if not self._odds.may_stay(being) and set(self._odds.likely(being, _MOVE)) <= {club}:
            self._odds.hand_over(stay, club)
            self._odds.drop(self._odds.likely(being, _EXIT))

    def _option_year(self, wording: Wording) -> None:
        """The option of a further year makes no renewal of a text that is a bare name, a signing and its terms.

        Anything else may show him to be at home: "captain X signs", "X signs his first contract".
        """
        home = self._odds.likeliest_home(being := self._odds.subject(wording))
        if home is None or len(self._trace.sentences) > 1 or self._said["signed_on"]:
            return
        move = self._candidates.all[home]
        if not (being and move.club and move.proposed and move.proposed.stage is Stage.DONE):
            return
        if self._is_bare_signing(being, move.club) and not self._trace.resolver.has_served(being, move.club):
            self._newcomer(wording)

    def _is_bare_signing(self, being: Being, club: ClubName) -> bool:
        """Whether his name opens the text, and no more than a verb leads from it to the club."""
        name, steps = self._candidates.mentions[being][0], self._trace.events
        if name.start or not any(one.span[0] <= name.end + _AUXILIARY for one in steps):
            return False
        words = set(self._trace.text[steps[0].span[0] : self._mentions(club)[0].start].split())
        return len(words - self._trace.language.articles) <= _SIGNING

    def _signature(self, wording: Wording) -> None:
        """A contract that is not called new is a newcomer's, where the register has his career and him elsewhere."""
        being, club = self._odds.subject(wording), wording.last(ClubName)
        if being is None or club is None:
            return
        is_home = self._odds.likeliest_home(being) == self._odds.find(being, _MOVE, club)
        if is_home and self._odds.is_new_to(being, club):
            self._newcomer(wording)

    def _no_stay(self, wording: Wording) -> None:
        """Who wants to "stay in England" may well change clubs; unless the text has one that he would stay with."""
        being = self._odds.subject(wording)
        moves, home = self._odds.likely(being, _MOVE), self._odds.likeliest_home(being)
        if being and moves and home in (None, *moves) and not self._odds.may_stay(being):
            self._odds.drop(self._odds.likely(being, _STAY))

    def _unwanted(self, wording: Wording) -> None:
        """ "will not be offered a new deal" has all the words of a renewal."""
        being = self._odds.subject(wording)
        leaving = self._odds.find(being, _EXIT)
        if being is None or leaving is None or self._odds.may_stay(being):
            return
        for stay in self._odds.likely(being, _STAY):
            if self._odds.claimed[leaving] < LIKELY:
                self._odds.ruled_out[leaving] = BEYOND_INTEREST
            self._odds.hand_over(stay, leaving)

    def _kept(self, wording: Wording) -> None:
        """ "rule out selling X" has all the words of an exit."""
        if not wording.factuality(self._trace).is_unreal():
            self._stays(self._odds.subject(wording))

    def _stays(self, being: Being | None) -> None:
        """What speaks for somebody's exit speaks for his staying, where a single sentence tells of him."""
        staying, exits = self._odds.find(being, _STAY), self._odds.likely(being, _EXIT)
        if (
            exits
            and staying is not None
            and self._odds.claimed[staying] < LIKELY
            and self._odds.is_in_one_sentence(being)
        ):
            self._odds.ruled_out[staying] = BEYOND_INTEREST
            self._odds.hand_over(exits[0], staying)

    def _wanted(self, wording: Wording) -> None:
        """In "before signing X they must sell" it is not X who is sold, nor is he given up who is turned to."""
        being = wording.last(Being)
        if not self._odds.is_in_one_sentence(being):
            return
        moves, exits = self._odds.likely(being, _MOVE), self._odds.likely(being, _EXIT)
        club = self._odds.likeliest_home(being)
        if exits and not moves and club is not None:
            self._odds.hand_over(exits[0], club)
            moves = [club]
        if len(moves) == 1:
            self._odds.ruled_out[moves[0]] = ENDS

    def _chosen(self, wording: Wording) -> None:
        """The club that he has chosen is not his own, and the suitors that were named before it have lost him."""
        club, being = wording.last(ClubName), self._odds.subject(wording)
        chosen = self._odds.find(being, _MOVE, club) if club else None
        if being is None or club is None or chosen is None or self._mentions(club)[0].start < wording.start:
            return
        if self._odds.likely(being, _STAY) and self._odds.may_stay(being):
            return  # he has chosen his own
        losers = [at for at in self._odds.likely(being, _MOVE) if at != chosen and self._is_all_before(at, wording)]
        if losers and not self._trace.resolver.is_settled_at(being, club):
            self._odds.claimed[chosen], self._odds.home[chosen] = max(self._odds.claimed[chosen], SURE), -math.inf
            self._odds.ruled_out |= dict.fromkeys(losers, (*LADDER, Stage.DENIED)) | {chosen: (*ENDS, Stage.INTEREST)}

    def _team_mate(self, wording: Wording) -> None:
        """In "will join Y at Leeds" Y is there already."""
        club, being = wording.last(ClubName), wording.last(Being)
        there = self._odds.find(being, _MOVE, club) if club and self._odds.is_in_one_sentence(being) else None
        others = (one for one in self._candidates.people if one is not being)
        is_joined = any(self._odds.find(one, _MOVE, club) in self._odds.likely(one, _MOVE) for one in others)
        if there is not None and is_joined:
            self._odds.claimed[there] = -math.inf

    def _abroad(self, wording: Wording) -> None:
        """Who moves to a country or a league leaves his club, where a brief text tells nothing else of him."""
        being = self._odds.subject(wording)
        leaving = self._odds.find(being, _EXIT)
        if being is None or leaving is None or not self._odds.is_brief or self._odds.has_step(being):
            return
        if being.club is not None or self._odds.likeliest_home(being) is not None:
            self._odds.claimed[leaving] = max(self._odds.claimed[leaving], 0.0)

    def _mentions(self, club: ClubName) -> list[Mention]:
        return self._candidates.mentions[club.key]

    def _is_all_behind(self, at: int, wording: Wording) -> bool:
        club = self._candidates.all[at].club
        return club is not None and self._mentions(club)[0].start >= wording.end

    def _is_all_before(self, at: int, wording: Wording) -> bool:
        club = self._candidates.all[at].club
        return club is not None and all(mention.start < wording.end for mention in self._mentions(club))


def _rules_out_parting(events: Sequence[Event]) -> bool:
    """ "will not be sacked", and no other step: elsewhere a negation too often belongs to something else."""
    if len(events) != 1 or not events[0].negated or events[0].frame not in ("leave", "sell"):
        return False
    return events[0].governors == ("sure",) or (events[0].entry.form == "future" and not events[0].governors)

"""What the rules know for sure, and the network may not overrule: it can't compare sums, and overlooks a "not"."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from functools import cached_property

from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.drafts.draft import Draft, DraftKey, draft_key
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of, name_words
from mercato.extraction.learned.attributions.no_sources import is_seat
from mercato.extraction.learned.corrections.forms import sums_of_the_replaced, tells_no_fee
from mercato.extraction.learned.corrections.respective import of_the_others
from mercato.extraction.learned.fields.expiries import only_tells_when
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import NodeKind, aside_around
from mercato.extraction.terms.bygone import is_bygone
from mercato.extraction.terms.deals import deals_in_idioms, denied_deals
from mercato.model import ENDS, LADDER, LOANS, ClaimKind, Deal, Link, Money, MoneyKind, Span, Stage, rung

_BID, _ADVANCED = rung(Stage.BID), rung(Stage.ADVANCED)
_RELATIVE = 3  # the nodes of "who have sacked"


class Vetoes:
    """Stages, clubs and claims that one document rules out."""

    def __init__(self, candidates: Candidates, wordings: Sequence[Wording]) -> None:
        self._candidates = candidates
        trace = candidates.trace
        clauses = [m.value for m in trace.mentions if isinstance(m.value, Clause)]
        self._clauses = [clause for clause in clauses if not clause.recalled_by]
        self._news = {clause.span for clause in clauses if clause.recalled_by}
        self._drafts: dict[DraftKey, list[Draft]] = defaultdict(list)
        self._of_the_others = of_the_others(trace)
        self._persists: dict[Being, bool] = {}
        self._denies_deals = any(denied_deals([sentence.marks]) for sentence in trace.sentences)
        idioms = [(one.start, one.end) for one in wordings if one.name == "no_deals"]
        self._in_idioms = deals_in_idioms([one.marks for one in trace.sentences], [*idioms, *_old_deals(trace)])
        others = (one for one in wordings if tells_no_fee(one) or _is_market_value(one, trace))
        self.no_fees = {m for one in others for m in one.named if isinstance(m.value, Money)}
        self.tells_of_sale = any(mark.entry.name == Deal.PERMANENT for one in trace.sentences for mark in one.marks)
        for sentence in trace.sentences:
            for draft in sentence.drafts:
                club = draft.club if draft.kind is ClaimKind.MOVE else None  # as the candidates have it
                self._drafts[draft_key(draft.kind, draft.being, club)].append(draft)
            for event in sentence.events:
                for being, _ in event.people if event.entry.get("core") == Stage.WITHDRAWN else ():
                    self._persists[being] = event.negated and self._persists.get(being, True)

    def stages(self, candidate: Candidate, heeded: int) -> Collection[Stage]:
        """The stages that a candidate can't have, where the network takes its stage from the sentence `heeded`."""
        asked = self._candidates.trace.sentences[heeded].row.is_question and self._is_all_in_doubt(candidate, heeded)
        return (
            *self._unreached(candidate, heeded),
            *(ENDS if asked and candidate.kind is not ClaimKind.EXIT else self._left_behind(candidate)),
            *self._too_far_for_all_that_is_told(candidate, heeded),
            *(LADDER[_BID:] if self._is_wanted_next(candidate, heeded) else ()),
            *((Stage.BID,) if self._only_supposes_a_bid(candidate) else ()),
            *self._still_going_on(candidate, heeded),
            *((Stage.INTEREST,) if self._is_foretold(candidate, heeded) else ()),
            *((Stage.DONE,) if self._is_to_come(candidate, heeded) else ()),
        )

    def _only_supposes_a_bid(self, candidate: Candidate) -> bool:
        """Whether a text's only offer is one that this suitor, named nowhere else, might make: "unless Chelsea bid"."""
        if candidate.club is None or self._supposed_bid is None:
            return False
        start, end = self._supposed_bid.span
        return all(start <= mention.start < end for mention in self._candidates.mentions[candidate.club.key])

    @cached_property
    def _supposed_bid(self) -> Clause | None:
        """The condition that holds the text's only offer, where that would be a first one."""
        trace = self._candidates.trace
        bids = [event for event in trace.events if event.frame == "bid"]
        if len(bids) != 1 or bids[0].entry.get("noun"):
            return None
        is_first = any_of(trace.language.words.get("first_offers", frozenset())).match(trace.text, bids[0].span[0])
        return next((one for one in trace.conditions.clauses if is_first and bids[0] in one.events), None)

    def _is_foretold(self, candidate: Candidate, sentence: int) -> bool:
        """Whether all that is told of somebody is a signing in the future tense: "fichará" is more than a wish."""
        drafts = self._of(candidate)
        plain = (d.event and d.event.frame == "acquire" and d.event.entry.form == "future" for d in drafts)
        is_near = bool(drafts) and all(plain) and all(draft.stage is Stage.ADVANCED for draft in drafts)
        return is_near and self._is_only_in(candidate, sentence)

    def _is_to_come(self, candidate: Candidate, sentence: int) -> bool:
        """Whether the only step of a text is in the future: "cederá", "confirmará el fichaje"."""
        sentences = self._candidates.trace.sentences
        if len(sentences) != 1 or len(sentences[sentence].events) != 1 or not self._of(candidate):
            return False
        (step,) = sentences[sentence].events
        return step.stage is Stage.ADVANCED and (step.entry.form == "future" or step.governors[:1] == ("sure",))

    def _still_going_on(self, candidate: Candidate, sentence: int) -> Collection[Stage]:
        """What is about to be announced is not done, what drags on not over; unless the rules have found the end."""
        ended = (d.event for d in self._of(candidate) if d.event and d.stage in (Stage.DONE, Stage.WITHDRAWN))
        if not self._is_only_in(candidate, sentence) or any(event.entry.form in ("past", "pp") for event in ended):
            return ()
        if self._has("delayed", sentence):
            return Stage.DONE, Stage.WITHDRAWN
        return (Stage.DONE,) if self._has("imminent", sentence) else ()

    def _has(self, list_: str, sentence: int) -> bool:
        """Whether a sentence has a word of one of the language's lists."""
        trace = self._candidates.trace
        row, words = trace.sentences[sentence].row, trace.language.words.get(list_, frozenset())
        return any_of(words).search(trace.text, row.start, row.end) is not None

    def deals(self, being: Being) -> Collection[Deal]:
        """The deals that are ruled out where a person is spoken of, or nobody."""
        if self._is_behind_anothers_deal(being):
            return tuple(Deal)
        if not self._denies_deals:
            return ()
        others = self._spoken_of - self._candidates.sentences_of(being)
        his = [s.marks for at, s in enumerate(self._candidates.trace.sentences) if at not in others]
        return denied_deals(his)

    def as_worded(self, deal: Deal | None) -> Deal | None:
        """No deal by idioms alone, no loan by a time alone; a loan with an "option to extend" is still a loan."""
        if deal is Deal.LOAN and self._only_tells_when:
            return None
        if deal not in self._in_idioms:
            return deal
        marks = (mark for sentence in self._candidates.trace.sentences for mark in sentence.marks)
        is_lent = Deal.LOAN not in self._in_idioms and any(mark.entry.name == Deal.LOAN for mark in marks)
        return Deal.LOAN if deal in LOANS and is_lent else None  # the network's second best would be a mere guess

    @cached_property
    def _only_tells_when(self) -> bool:
        return only_tells_when(self._candidates.trace)

    def _is_behind_anothers_deal(self, being: Being) -> bool:
        """ "have signed X on loan and want Y": the form of one deal is not that of the next."""
        first, *more = self._candidates.mentions[being]
        sentence = self._candidates.trace.sentences[first.sentence]
        deals = [mark.end for mark in sentence.marks if mark.entry.category == "deal"]
        if more or not deals:
            return False
        his = [event for event in sentence.events if being in dict(event.people)]
        if not his or any(event.frame != "pursue" or len(event.people) > 1 for event in his):
            return False
        between = [node for node in sentence.nodes if max(deals) <= node.start < his[0].span[0]]
        has_other = any(node.end < his[0].span[0] for node in sentence.nodes.people)
        return has_other and any(node.has("conjunctions") for node in between)

    @cached_property
    def _spoken_of(self) -> set[int]:
        """The sentences in which anybody is spoken of; few texts need them."""
        return {m.sentence for being in self._candidates.people for m in self._candidates.mentions[being]}

    def is_new_clause(self, term: Mention) -> bool:
        """Whether a sum is a release clause that nobody is said to pay: beside a signing, that of the new contract."""
        is_clause = isinstance(term.value, Money) and term.value.kind is MoneyKind.RELEASE_CLAUSE
        return (
            is_clause and "paying" in self._candidates.trace.language.words and not self._has("paying", term.sentence)
        )

    def _unreached(self, candidate: Candidate, heeded: int) -> Collection[Stage]:
        """A step that the sentence negates or leaves open and those beyond it, but for what other words affirm."""
        drafts = self._of(candidate)
        steps = (draft.event.unreached for draft in drafts if draft.event and draft.sentence == heeded)
        unreached = [rung(stage) for stage in steps if stage in LADDER[1:]]
        if self._is_all_in_doubt(candidate, heeded):
            least, last = min([_BID, *unreached]), len(LADDER)
        elif unreached:
            least = min(unreached)
            last = least + 1 if least <= _BID else len(LADDER)  # he may have agreed though the clubs have not spoken
        else:
            return ()
        affirmed = [rung(d.stage) for d in drafts if d.stage in LADDER and not (d.event and d.event.unreached)]
        return LADDER[max(least, max(affirmed, default=0) + 1) : last]

    def _too_far_for_all_that_is_told(self, candidate: Candidate, heeded: int) -> Collection[Stage]:
        """Where one step not taken is all: who has yet to agree is not close, who has not renewed has not left."""
        events = self._candidates.trace.sentences[heeded].events
        if len(events) != 1 or not self._is_only_in(candidate, heeded):
            return ()
        (step,) = events
        if step.unreached is None:
            return LADDER[_BID:] if step.frame == "deny" and candidate.kind is ClaimKind.MOVE else ()
        if candidate.kind is ClaimKind.EXIT:
            return (Stage.DONE,) if step.frame == "renew" else ()
        is_open = step.stage is Stage.INTEREST and step.unreached in LADDER[_BID:]  # wished for, or doubted
        if is_open and list(dict(step.people)) == [candidate.being] and not self._of(candidate):
            return LADDER[rung(step.unreached) :]
        is_short = step.unreached is Stage.AGREED and step.stage in LADDER[:_ADVANCED]  # not "have all but agreed"
        return LADDER[_ADVANCED:] if is_short else ()

    def _is_only_in(self, candidate: Candidate, sentence: int) -> bool:
        return all(mention.sentence == sentence for mention in self._candidates.mentions[candidate.being])

    def _is_all_in_doubt(self, candidate: Candidate, heeded: int) -> bool:
        """Whether a single clause speaks of the person, and is negated or asked. Who is no longer a club's has left."""
        sentence = self._candidates.trace.sentences[heeded]
        may_have_left = candidate.kind is ClaimKind.EXIT and not sentence.row.is_question
        return sentence.is_in_doubt and not may_have_left and self._is_only_in(candidate, heeded)

    def _is_wanted_next(self, candidate: Candidate, heeded: int) -> bool:
        """ "have signed two defenders and now want X": what is done before he is named is done for others."""
        events = self._candidates.trace.sentences[heeded].events
        his = [event for event in events if any(being is candidate.being for being, _ in event.people)]
        if not his or any(event.frame != "pursue" or event.entry.get("noun") for event in his):
            return False
        named = self._candidates.mentions[candidate.being][0].start
        signings = (event for event in events if event.frame == "acquire" and event.stage is Stage.DONE)
        return any(not event.people and event.span[1] < min(named, his[0].span[0]) for event in signings)

    def _left_behind(self, candidate: Candidate) -> Collection[Stage]:
        """What has prevailed has not failed, and is no more than one step short of where the rules have it.

        Nobody is given up where every withdrawal from him is negated.
        """
        stage = candidate.proposed.stage if candidate.proposed else None
        if stage is None or stage in ENDS:
            return ()
        if any(draft.event and draft.event.prevails and draft.stage is stage for draft in self._of(candidate)):
            return (*ENDS, *LADDER[: max(rung(stage) - 1, 0)])
        return (Stage.WITHDRAWN,) if self._persists.get(candidate.being) else ()

    def is_outbid(self, candidate: Candidate) -> bool:
        """Whether an offer is told that is above all that were refused."""
        drafts = self._of(candidate)
        refused = [draft for draft in drafts if draft.stage is Stage.REJECTED]
        return bool(refused) and any(all(map(draft.outbids, refused)) for draft in drafts)

    def is_only_a_condition(self, candidate: Candidate, conditions: Sequence[Span]) -> bool:
        """Whether its person is named nowhere but in these conditions, and nothing is told of him in passing."""
        mentions = self._candidates.mentions[candidate.being]
        conditions = [span for span in conditions if (span.start, span.end) not in self._news]
        if not all(any(span.start <= mention.start < span.end for span in conditions) for mention in mentions):
            return False
        asides = [aside for clause in self._clauses for aside in clause.asides]
        suitor = self._candidates.mentions[candidate.club.key] if candidate.club else ()
        if any(start <= mention.start < end for mention in suitor for start, end in asides):
            return False
        drafts = self._of(candidate) if candidate.kind is ClaimKind.MOVE else ()
        return all(draft.event and draft.event.conditional for draft in drafts)

    def is_history(self, candidate: Candidate) -> bool:
        """Whether all that the rules find of somebody's staying is a renewal of an earlier time."""
        if candidate.kind is not ClaimKind.STAY or self._of(candidate):
            return False
        events = self._candidates.trace.events
        return any(e.history and e.frame == "renew" and candidate.being in dict(e.people) for e in events)

    def is_told_in_passing(self, candidate: Candidate) -> bool:
        """Whether its person is named once, as the object of a relative clause: "Wolves, who sacked Y"."""
        (first, *more) = self._candidates.mentions[candidate.being]
        before = [node for node in self._candidates.trace.sentences[first.sentence].nodes if node.end <= first.start]
        return not more and any(node.has("relatives") for node in before[-_RELATIVE:-1])

    def is_bystander(self, candidate: Candidate) -> bool:
        """Whether its person is named once, in words on another without a step or a club: "X, an admirer of Y"."""
        first, *more = self._candidates.mentions[candidate.being]
        nodes = self._candidates.trace.sentences[first.sentence].nodes
        aside = None if more or self._of(candidate) else aside_around(nodes, first.start)
        if aside is None or aside.before.kind is not NodeKind.PERSON:
            return False
        if aside.opens_with("prep", "amid") or any(n.kind in (NodeKind.EVENT, NodeKind.CLUB) for n in aside.nodes):
            return False  # ", with the future of Y in doubt"
        owns = any(node.role == "of" and node.start <= first.start < node.end for node in aside.nodes)
        return owns or aside.opens_with("relatives")

    def is_call_up(self, candidate: Candidate) -> bool:
        """Whether somebody who is known to play would move to a national team."""
        being, club = candidate.being, candidate.club
        known = bool(being.people or being.positions) and self._candidates.trace.resolver.is_player(being)
        return known and club is not None and club.is_national

    def dealt_to_others(self, being: Being) -> Collection[Mention]:
        """The clubs and sums that others have "respectively", and the fees of those whom he replaces."""
        return [*self._of_the_others.get(being, ()), *sums_of_the_replaced(being, self._candidates.wordings)]

    def only_values(self, source: Mention, own: Mention | None) -> bool:
        """Whether a database is cited for a sum that is not the claim's `own`: "who is worth 25m by Transfermarkt"."""
        name = source.value.name.lower() if isinstance(source.value, Link) else ""
        if name in name_words()["statistics"]:
            return own is None or own.sentence != source.sentence
        if name not in name_words()["databases"]:
            return False
        beside = (m for m in self._candidates.trace.mentions if m.sentence == source.sentence)
        sums = [mention for mention in beside if isinstance(mention.value, Money)]
        return bool(sums) and own not in sums

    def is_a_source(self, club: ClubName | None, cited: Collection[Mention]) -> bool:
        """Whether a club is only in the name of a source that is `cited`: the network weighs the two apart.

        A known club must be so wherever it is named, and not as the source itself: "Liverpool.com".
        """
        if club is None:
            return False
        mentions = self._candidates.mentions[club.key]
        if club.club is None:
            return any(source.start <= mention.start < source.end for source in cited for mention in mentions)
        return all(any(_is_part_of(m, source) for source in cited) or is_seat(m, self._candidates) for m in mentions)

    def is_mispaired(self, candidate: Candidate) -> bool:
        """Whether its club is one of those."""
        return any(mention.value == candidate.club for mention in self.dealt_to_others(candidate.being))

    def is_anothers(self, being: Being, club: ClubName) -> bool:
        """Whether a club is named nowhere but in a condition on another player: "if Kane leaves Tottenham"."""
        mentions, is_player = self._candidates.mentions, self._candidates.trace.resolver.is_player
        for start, end in (clause.span for clause in self._clauses):
            if all(start <= mention.start < end for mention in mentions[club.key]):
                people = self._candidates.people
                inside = [one for one in people if any(start <= m.start < end for m in mentions[one])]
                return being not in inside and any(map(is_player, inside))
        return False

    def _of(self, candidate: Candidate) -> list[Draft]:
        return self._drafts[draft_key(candidate.kind, candidate.being, candidate.club)]


def _is_market_value(wording: Wording, trace: Trace) -> bool:
    """Whether it tells what a database holds a player to be worth. Without one, "valued at" may be said of a deal."""
    cited = (link.name.lower() for link in trace.sentences[wording.sentence].cited)
    return wording.name == "market_values" and not name_words()["databases"].isdisjoint(cited)


def _is_part_of(mention: Mention, source: Mention) -> bool:
    """ "Liverpool.com", "Diário do Verdão", "le Parisien"; but "Deportivo de Gilsanz" is the club, and no paper."""
    if not (isinstance(source.value, Link) and source.start <= mention.start and mention.end <= source.end):
        return False
    is_nickname = isinstance(mention.value, ClubName) and mention.value.nickname
    return source.start < mention.start or "." in source.value.name or (is_nickname and source.value.id is not None)


def _old_deals(trace: Trace) -> Iterator[Offsets]:
    """Where words for a deal tell of an earlier move."""
    for sentence in trace.sentences:
        for mark in (mark for mark in sentence.marks if mark.entry.category == "deal"):
            if is_bygone(mark.start, sentence.row.items, sentence.marks, trace.language, trace.resolver.day):
                yield mark.start, mark.end

"""Words that tell how a deal stands, whatever steps they are said of: "not yet", "unlikely", "no longer".

The network hears the step in them and often misses the rest. They are `qualifiers` in a language's `wordings.yaml`
and the tables beside it.
"""

from collections.abc import Collection, Sequence
from itertools import dropwhile

from mercato.extraction.grammar.items import Figure
from mercato.extraction.grammar.wordings import MEANINGS, Qualifier, Trait
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Mention, Reading, Trace
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import PARTING_WORDS, Node, NodeKind, parts_clauses
from mercato.model import ENDS, STEP_KINDS, ClaimKind, Money, Stage

_ALIVE = ("undenied", "end_denied")
_LASTING = frozenset(
    {("bid", Stage.BID), ("agree", Stage.ADVANCED), ("reject", Stage.REJECTED), ("withdraw", Stage.WITHDRAWN)}
)
"""Steps that are taken or not, by frame and stage. That a deal is "close" is an opinion, and may be contradicted."""


class Qualifiers:
    """The stages that such words leave to the `likely` candidates of one document."""

    def __init__(self, candidates: Candidates, wordings: Sequence[Wording], likely: Sequence[Candidate]) -> None:
        self._candidates = candidates
        self._steps = [candidate for candidate in likely if candidate.kind in STEP_KINDS]
        self._said: dict[Candidate, tuple[Wording, Qualifier]] = {}
        self._raises: dict[Candidate, list[Mention]] = {}
        for wording in sorted(wordings, key=lambda w: (w.end, -w.start)):
            qualifier = MEANINGS[wording.name].qualifier
            is_asked = candidates.trace.sentences[wording.sentence].row.is_question
            if qualifier and not is_asked:
                self._said |= dict.fromkeys(self._deals_of(wording), (wording, qualifier))
            elif wording.name == "raised" and (candidate := self._deal_of(wording)) is not None:
                self._raises.setdefault(candidate, []).extend(wording.named)

    def last_offer(self, candidate: Candidate, sum_: Mention, sums: Collection[Mention]) -> Mention:
        """The one of some `sums` to which an offer has been raised since; the network mostly keeps to the first."""
        raises = (one for one in self._raises.get(candidate, ()) if one in sums and _is_raise(one, sum_))
        return max(raises, key=lambda one: one.start, default=sum_)

    def left(self, candidate: Candidate, stage: Stage, heeded: int) -> Collection[Stage]:
        """The stages that a candidate may have, which the network has at `stage` by the sentence `heeded`."""
        if candidate not in self._said:
            return (stage,)
        wording, (kinds, wrong, right) = self._said[candidate]
        number = wording.sentence
        is_last_word = number == heeded or (number > heeded and wording.has(Trait.OVERTAKES))
        if candidate.kind not in kinds or stage not in wrong or not is_last_word:
            return (stage,)
        sentences = self._candidates.trace.sentences
        later = (draft for sentence in sentences[number + 1 :] for draft in sentence.drafts)
        if any(draft.being is candidate.being and draft.stage is not None for draft in later):
            return (stage,)
        if _is_a_caveat(wording, candidate, stage, sentences) or _yields(wording, stage, self._candidates.trace):
            return (stage,)
        if wording.name in _ALIVE and _admits_talks(wording, sentences[number]):
            right = tuple(one for one in right if one is not Stage.INTEREST)
        return right if _holds(wording, sentences[number], candidate, stage) else (stage,)

    def _deals_of(self, wording: Wording) -> list[Candidate]:
        """Those that a qualifier is of. A "no" with a limit is none."""
        if not wording.has(Trait.EACH_CLUB):
            return [deal] if (deal := self._deal_of(wording)) is not None else []
        if wording.factuality(self._candidates.trace).is_limited():
            return []
        # Further names lie in a gap: "will not bid for Leeds target X and want Y".
        subjects = 1 if wording.named and wording.named[0].start <= wording.start else 2
        being, clubs = wording.first(Being), {club.key for club in wording.every(ClubName)[:subjects]}
        return [one for one in self._steps if one.being is being and one.club and one.club.key in clubs]

    def _deal_of(self, wording: Wording) -> Candidate | None:
        """The deal that words are of, where they can be of one only: of the one player spoken of, with one club."""
        being = wording.sole_player(self._candidates, lambda one: any(step.being is one for step in self._steps))
        his = [candidate for candidate in self._steps if candidate.being is being]
        named = [one for one in his if one.club and self._candidates.is_named_in(one.club.key, wording.sentence)]
        found = his if len(his) == 1 else named
        if len(found) != 1:
            return None
        factuality = wording.factuality(self._candidates.trace)
        may_be_anothers = wording.has(Trait.ANY_SUITOR) and wording.sentence > 0 and not named
        is_void = (may_be_anothers and factuality.has_third_party()) or factuality.is_of_a_side_matter()
        return None if is_void else found[0]


def _is_raise(later: Mention, first: Mention) -> bool:
    more, sum_ = later.value, first.value
    if not (isinstance(more, Money) and isinstance(sum_, Money)):
        return False
    return later.start > first.start and more.currency == sum_.currency and more.low > sum_.low


def _is_a_caveat(wording: Wording, candidate: Candidate, stage: Stage, sentences: Sequence[Reading]) -> bool:
    """Whether a step before the words has reached the `stage`: a refused bid stays one though "they won't give up"."""
    if not wording.has(Trait.CAVEAT):
        return False
    earlier = (draft for sentence in sentences[: wording.sentence] for draft in sentence.drafts)
    is_reached = any(one.being is candidate.being and one.stage is stage for one in earlier)
    if is_reached and (stage is Stage.REJECTED or (stage is Stage.ADVANCED and wording.name == "planned")):
        return True
    _, start, _ = _clause(wording, sentences[wording.sentence])
    near = sentences[max(wording.sentence - 1, 0) : wording.sentence + 1]
    before = (event for sentence in near for event in sentence.events if event.span[1] <= start)
    taken = (one for one in before if not (one.negated or one.unreached or one.aside or one.governors))
    his = (one for one in taken if candidate.being in dict(one.people) and one.entry.form != "future")
    if wording.name == "unannounced":  # what has been signed is done, announced or not
        return any(one.stage is stage is Stage.DONE and one.entry.form in ("past", "pp") for one in his)
    return any((one.frame, stage) in _LASTING for one in his)


def _yields(wording: Wording, stage: Stage, trace: Trace) -> bool:
    """Whether the text around some words leaves the `stage` as the network has it."""
    if wording.name == "untouched":
        return _is_borne_out(stage, wording, trace.sentences)
    if wording.name == "gainsaid":
        return not (wording.sentence and _ends_at(stage, trace.sentences[wording.sentence - 1]))
    return wording.name in _ALIVE and _is_qualified(wording, trace)


def _is_borne_out(stage: Stage, wording: Wording, sentences: Sequence[Reading]) -> bool:
    """Whether a step before "no contact yet" is a denial, or talks, which may be with the agent."""
    _, start, _ = _clause(wording, sentences[wording.sentence])
    before = (event for sentence in sentences for event in sentence.events if event.span[1] <= start)
    if stage is Stage.DENIED:
        return any(event.negated or event.stage is stage or event.frame == "deny" for event in before)
    return any(event.stage is stage and not (event.negated or event.unreached) for event in before)


def _holds(wording: Wording, sentence: Reading, candidate: Candidate, stage: Stage) -> bool:
    """Whether the words are of a candidate's deal, and no other clause of their sentence bears its `stage` out."""
    opener, start, end = _clause(wording, sentence)
    if opener is not None and opener.has("relatives") and opener.start < wording.start:
        return False
    affirmed = (event for event in sentence.events if not (event.negated or event.unreached or event.aside))
    others = [event for event in affirmed if not start <= event.span[0] < end and event.stage is not Stage.INTEREST]
    match wording.name:
        case "unannounced":  # "verlängert wohl nicht"
            return stage not in ENDS or not any(one.negated and meets(*one.span, [wording]) for one in sentence.events)
        case "on_the_way" | "to_come" | "mooted" if not _foretells(wording, sentence, candidate, stage):
            return False
        case "guesses":  # a label: not "more than a rumour: ..."
            return wording.opens(sentence)
        case "recalled":  # the move to the club that ends the loan; one to the other club has fallen through
            ending = wording.first(ClubName)
            return ending is not None and candidate.club is not None and ending.key == candidate.club.key
        case "bid_again":  # "a second bid after the first was refused"
            return not _is_contrasted(wording, sentence)
        case "refused_before":  # else the club may have turned to him after a refusal in another deal
            return not others and any(event.frame == "bid" for event in sentence.events)
        case "too_low":  # only as a verdict by itself, "Valor considerado baixo": else it may be on an earlier offer
            return sum(item.start < wording.start for item in sentence.row.items) <= 1
        case "given_up" | "denied" | "signed" if _names_only_others(sentence, start, end, candidate):
            return False
        case "delayed" if opener is not None or _has_other_date(wording, sentence):  # "if at all, ..."
            return False
        case "step_denied" | "gainsaid":  # behind another clause it leaves what that tells
            return opener is None and not others
        case "abstains" if _is_contrasted(wording, sentence):
            return False
        case "given_up" | "denied" | "abstains" | "refused" | "signed" | "accepted":
            return all(event.span[0] < wording.start for event in others)
    return all(event.stage is not stage for event in others)


def _is_contrasted(wording: Wording, sentence: Reading) -> bool:
    """Whether a "but" follows."""
    return any(node.has("contrasts") and node.start > wording.start for node in sentence.nodes)


def _foretells(wording: Wording, sentence: Reading, candidate: Candidate, stage: Stage) -> bool:
    """Whether words for what is to come are all that their sentence tells of the deal."""
    is_way, behind = wording.name == "on_the_way", [node for node in sentence.nodes if node.start >= wording.end]
    rest = dropwhile(lambda node: not (node.has("background") or (is_way and node.kind is NodeKind.MARK)), behind)
    if any(node.kind is NodeKind.EVENT for node in rest):
        return False  # "to be announced after signing", "verso il Genoa: è ufficiale"
    is_of_club = any(one.start == wording.start and isinstance(one.value, ClubName) for one in wording.named)
    if (is_way or is_of_club) and not wording.opens(sentence):
        return False  # "Officiel : X vers Rennes", "the decision by Leeds to sack X"
    object_ = next((node.kind for node in behind if node.kind is not NodeKind.PHRASE), None)
    is_his = object_ is NodeKind.PERSON or candidate.being in wording.every(Being)
    if wording.name == "to_come" and candidate.kind is ClaimKind.EXIT and not is_his:
        return False  # "to announce a successor to X"
    return not any(event.stage is stage and event.span[1] <= wording.start for event in sentence.events)


def _ends_at(stage: Stage, told: Reading) -> bool:
    """Whether a sentence's last clause tells of the stage: "that is not the case" may be said of an injury."""
    start = max((node.start for node in told.nodes if not node.categories.isdisjoint(PARTING_WORDS)), default=0)
    return any(event.span[0] >= start and event.stage is stage for event in told.events)


def _is_qualified(wording: Wording, trace: Trace) -> bool:
    """Whether a "but" or another negation follows, or an end came before: "I can't deny he is good, but no"."""
    sentence = trace.sentences[wording.sentence]
    later = (item.key for item in sentence.row.items if item.start >= wording.end)
    if not trace.language.negations.union(trace.language.words["contrasts"]).isdisjoint(later):
        return True
    _, start, _ = _clause(wording, sentence)
    return any(one.negated or one.stage in ENDS for one in sentence.events if one.span[1] <= start)


def _admits_talks(wording: Wording, sentence: Reading) -> bool:
    """Whether it is talks that are not denied, or not off."""
    near = (one for one in sentence.events if wording.start < one.span[1])
    return any(one.frame == "talks" or one.stage is Stage.TALKS for one in near)


def _has_other_date(wording: Wording, sentence: Reading) -> bool:
    """Of "not until" only the summer ahead is dated: a move of 2028 would pass for one of this window."""
    figures = (item.value for item in sentence.row.items if meets(item.start, item.end, [wording]))
    return any(isinstance(one, Figure) and one.date not in (None, "XXXX-06", "XXXX-07") for one in figures)


def _clause(wording: Wording, sentence: Reading) -> tuple[Node | None, int, int]:
    """What opens the clause of some words, and its characters."""
    parting = list(filter(parts_clauses, sentence.nodes))
    opener = next((node for node in reversed(parting) if node.start <= wording.start), None)
    end = next((node.start for node in parting if node.start >= wording.end), sentence.row.end)
    return opener, opener.start if opener else sentence.row.start, end


def _names_only_others(sentence: Reading, start: int, end: int, candidate: Candidate) -> bool:
    """Whether a clause has clubs, and not the candidate's: his own may have lost interest in him."""
    clubs = (club.settled for node in sentence.nodes.clubs if start <= node.start < end for club in node.clubs)
    keys = {club.key for club in clubs if club is not None}
    return bool(keys) and candidate.club is not None and candidate.club.key not in keys

"""The networks' odds on the candidates of a document, while wordings correct them."""

import math
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence

import numpy as np

from mercato.extraction.grammar.frames import STAYING
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.grammar.wordings import Trait
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.learned.layers import DEALS, STAGES, Scores
from mercato.extraction.learned.votes import sureness, voice_in
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ENDS, LADDER, LOANS, STEP_KINDS, ClaimKind, Deal, Money, Stage

SURE = 2.0
"""Log-odds of what the words say outright."""
LIKELY = -0.5
"""About where a claim is told."""
TOLD = 0.5
"""Of a claim that the words imply and the networks doubt."""
COURTING = frozenset({"acquire", "pursue", "interest", "bid", "link", "radar"})
"""The frames of a club that is after somebody."""
BEYOND_INTEREST = (*LADDER[1:], *ENDS)
"""The stages to rule out where words tell a wish and no more."""
NO_LOANS = frozenset({None, *Deal}).difference(LOANS)
"""The deals to rule out where words tell a loan."""
_BRIEF = 2  # sentences
_ITEM = 3  # sentences of a headline with its teaser
_LABELS = ("labels", "new_coach")
_WORD = re.compile(r"(?<![#@\w])\w+['’]?")  # not a tag


class Odds:
    """By the number of a candidate: the log-odds that it is `claimed`, and that its club is the person's `home`."""

    def __init__(self, candidates: Candidates, wordings: Sequence[Wording], scores: Scores) -> None:
        self.candidates, self.trace = candidates, candidates.trace
        voice, scored = voice_in(candidates.trace), zip(scores.claimed.tolist(), candidates.all, strict=True)
        self.claimed: list[float] = [score + voice * sureness(candidate) for score, candidate in scored]
        self.home: list[float] = scores.home.tolist()
        self._stages, self._deals, self._coach = scores.stages, scores.deals, scores.coach
        self.ruled_out: dict[int, Collection[Stage]] = {}
        self.deals_ruled_out: dict[int, Collection[Deal | None]] = {}
        self.staged_as: dict[int, int] = {}
        """For a candidate that the networks have overlooked, the one under which they have read its stage."""
        self.dealt_as: dict[int, int] = {}
        """Likewise for its deal."""
        self.told_by: dict[int, Wording] = {}
        """For a step whose words the networks don't know, those that tell it: "the same goes for"."""
        self.lent_by: dict[int, ClubName] = {}
        """For a loan that follows a purchase, the buyer: it does not set out from the person's home."""
        self.ends_at: dict[int, Mention] = {}
        """For a contract that the networks have overlooked, the date on which it ends."""
        self.disowned: set[tuple[Being, str]] = set()
        """People with the key of a club that is not theirs, though the rules may have put them there."""
        self.outsiders: set[str] = set()
        """The keys of the clubs in spite of which somebody stays."""
        self.coaches: set[Being] = set()
        """Those whom the words put into a coach's job, or out of one."""
        self.shares: set[Mention] = set()
        """The sums that a former club gets out of a fee."""
        self.is_brief = len(candidates.trace.sentences) <= _BRIEF
        self.is_item = len(candidates.trace.sentences) <= _ITEM
        self.his: dict[Being | None, dict[int, Candidate]] = defaultdict(dict)
        for at, candidate in enumerate(candidates.all):
            self.his[candidate.being][at] = candidate
        self._explaining = [wording for wording in wordings if wording.has(Trait.NO_STAY)]

    def find(self, being: Being | None, kind: ClaimKind, club: ClubName | None = None) -> int | None:
        """The number of somebody's candidate of a kind; a move needs its club."""
        key = club and club.key
        fitting = (at for at, one in self.his[being].items() if one.kind is kind and (one.club and one.club.key) == key)
        return next(fitting, None)

    def likely(self, being: Being | None, kind: ClaimKind) -> list[int]:
        """Those of his candidates of a kind that would be told."""
        return [at for at, one in self.his[being].items() if one.kind is kind and self.claimed[at] >= LIKELY]

    def stage(self, at: int) -> Stage:
        """The one that the networks find likeliest for a candidate."""
        return STAGES[int(self._stages[at].argmax())]

    def is_coach(self, at: int) -> bool:
        """Whether a candidate's person is no player: by a title, the register, or clearly for the networks."""
        being, resolver = self.candidates.all[at].being, self.trace.resolver
        return not resolver.is_player(being) or (self._coach[at] > SURE and not resolver.is_still_playing(being))

    def deal(self, at: int) -> Deal:
        """The form that they find likeliest, if it is to have any."""
        return max(Deal, key=lambda one: self._deals[self.dealt_as.get(at, at)][DEALS.index(one)])

    def clubs(self, being: Being | None) -> dict[int, ClubName]:
        """Those that somebody may join or leave, by their candidates. A country that bids is no team."""
        return {at: one.club for at, one in self.his[being].items() if one.club and not one.club.is_national}

    def likeliest_home(self, being: Being | None) -> int | None:
        """The candidate whose club is his own, if any is likely to be."""
        clubs = [at for at, one in self.his[being].items() if one.club is not None and self.home[at] >= LIKELY]
        return max(clubs, key=self.home.__getitem__, default=None)

    def ruled_home(self, being: Being) -> ClubName | None:
        """The club that the rules have put him at, unless a wording has taken that back."""
        return being.club if being.club and (being, being.club.key) not in self.disowned else None

    def steps(self, being: Being) -> list[int]:
        """His moves, exits and stays that would be told."""
        return [at for at, one in self.his[being].items() if one.kind in STEP_KINDS and self.claimed[at] >= LIKELY]

    def is_in_one_sentence(self, being: Being | None) -> bool:
        """Whether a single sentence speaks of him."""
        return being is not None and len(self.candidates.sentences_of(being)) == 1

    def is_only_in(self, party: Being | ClubName, wordings: Sequence[Wording]) -> bool:
        """Whether the text speaks of a person or a club nowhere but in these wordings."""
        mentions = self.candidates.mentions[party.key if isinstance(party, ClubName) else party]
        return all(meets(one.start, one.end, wordings) for one in mentions)

    def has_mark(self, *categories: str) -> bool:
        """Whether the text has words of one of these categories of the language's tables."""
        return any(mark.entry.category in categories for one in self.trace.sentences for mark in one.marks)

    def has_word(self, words: str, end: int | None = None) -> bool:
        """Whether the text has one of a list of the language, before the character `end`."""
        return self._listed(words).search(self.trace.text[:end]) is not None

    def _listed(self, words: str) -> re.Pattern[str]:
        return any_of(self.trace.language.words.get(words, frozenset()))

    def has_sum(self) -> bool:
        """Whether the text names money."""
        return any(isinstance(mention.value, Money) for mention in self.trace.mentions)

    def has_step(self, being: Being) -> bool:
        """Whether a move, an exit or a stay of his would be told."""
        return bool(self.steps(being))

    def subject(self, wording: Wording) -> Being | None:
        """Whom it is about: the one that it names, else the only one of a likely step who is spoken of there."""
        if (named := wording.last(Being)) is not None and self.has_step(named):
            return named
        return wording.sole_player(self.candidates, self.has_step)

    def may_stay(self, being: Being) -> bool:
        """Whether the rules have words of staying that no wording explains, of him or of nobody."""
        his = (e for e in self.trace.events if e.frame in STAYING and (not e.people or being in dict(e.people)))
        return not all(meets(*event.span, self._explaining) for event in his)

    def is_new_to(self, being: Being, club: ClubName) -> bool:
        """Whether the register has his career, and no time at this club in it."""
        return bool(being.person and being.person.spells) and not self.trace.resolver.has_served(being, club)

    def drop(self, steps: Iterable[int]) -> None:
        """These candidates are not told, whatever speaks for them."""
        for at in list(steps):
            self.claimed[at] = -math.inf

    def hand_over(self, wrong: int, right: int) -> None:
        """What speaks for one candidate speaks for another, whose club is then not the person's own."""
        self.claimed[right] = float(np.logaddexp(self.claimed[right], self.claimed[wrong]))
        self.claimed[wrong] = self.home[right] = -math.inf

    def disown(self, at: int) -> None:
        """The club of a move is not his, whatever the rules have guessed; but the register knows better."""
        being, club = self.candidates.all[at].being, self.candidates.all[at].club
        if club and not self.trace.resolver.was_at(being, club):
            self.home[at] = -math.inf
            self.disowned.add((being, club.key))

    def tell_done(self, at: int, words: Wording) -> None:
        """A step has been taken, as these words say outright."""
        self.claimed[at], self.ruled_out[at] = max(self.claimed[at], SURE), set(Stage) - {Stage.DONE}
        self.told_by[at] = words

    def told_stages(self, *people: Being) -> set[Stage]:
        """Those of their steps that the networks are sure enough of."""
        return {self.stage(at) for being in people for at in self.steps(being) if self.claimed[at] >= TOLD}

    def is_under_way(self, being: Being, wordings: Sequence[Wording]) -> bool:
        """Whether the text has a condition, or a step of his that is not done: for the networks, or in other words."""
        his = (event for event in self.trace.events if being in dict(event.people) or not event.people)
        stages = {event.stage for event in his if event.stage and not meets(*event.span, wordings)}
        return bool(self.trace.conditions.clauses or (stages | self.told_stages(being)) - {Stage.DONE})

    def says_only(self, wordings: Sequence[Wording]) -> bool:
        """Whether the text is these words and no more, but for clubs, small words, and labels such as "Official"."""
        text = self.trace.text
        known = [(m.start, m.hides) for m in self.trace.mentions if isinstance(m.value, ClubName)]
        known += [(one.start, one.end) for one in wordings]
        known += [label.span() for name in _LABELS for label in self._listed(name).finditer(text)]
        return self.has_only(known, 0, len(text))

    def has_only(self, known: Sequence[Offsets], start: int, end: int) -> bool:
        """Whether all words between two characters are small ones, or stand in the `known` places."""
        language = self.trace.language
        small = language.articles.union(language.preposition_roles, language.words["conjunctions"]) - language.negations
        found = _WORD.finditer(self.trace.text, start, end)
        words = (word.start() for word in found if word[0].lower().replace("’", "'") not in small)
        return all(any(first <= at < beyond for first, beyond in known) for at in words)

    def repeat(self, original: int, step: int) -> None:
        """A step is told too, with the stage and the deal of another."""
        self.claimed[step], self.home[step] = max(min(self.claimed[original], SURE), self.claimed[step]), -math.inf
        self.staged_as[step] = self.staged_as.get(original, original)
        self.dealt_as[step] = self.dealt_as.get(original, original)

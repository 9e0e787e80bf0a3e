"""The network, written once: reading runs it on NumPy's arrays, training on PyTorch's.

Each sentence is read in both directions by an LSTM (Hochreiter and Schmidhuber, 1997). Then every mention learns what
is said of its party elsewhere. A candidate takes the strongest signs of all its ties (pooling over mentions: Jia, Wong
and Poon, 2019), and is at last held against the other candidates of its person and of its club: who buys one player of
a list buys the others, and who sells him doesn't buy him.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple, Protocol

from mercato.extraction.learned.candidates import DISTANCES, SORTS, VOICES
from mercato.model import Deal, Stage

Array = Any
"""Of NumPy or of PyTorch: a row for each token, cue, tie or candidate."""

STAGES = tuple(Stage)
DEALS: tuple[Deal | None, ...] = (None, *Deal)
FEATURE_WIDTH = 64
WIDTH = 128
_TIE_WIDTH = 80
_ROUNDS = 2  # of holding candidates against each other


class Steps(Protocol):
    """What the network is built of. A step with weights has them under its `name`."""

    def bags(self, features: Array, owners: Array) -> Array:
        """For each owner the sum of its features' vectors; `owners` is in order and leaves none out."""

    def table(self, name: str, rows: Array, count: int, width: int, /) -> Array:
        """The rows of a table of `count` vectors."""

    def linear(self, name: str, x: Array, width: int, /) -> Array:
        """An affine map of each row."""

    def recurrent(self, name: str, x: Array, ends: Array) -> Array:
        """The states of an LSTM run forwards and of one run backwards over each sentence, side by side."""

    def take(self, x: Array, rows: Array) -> Array:
        """Some rows."""

    def pool(self, x: Array, groups: Array, count: int) -> Array:
        """For each of `count` groups the greatest value of each column, at least zero."""

    def attend(self, x: Array, logits: Array, groups: Array) -> Array:
        """For each group the mean of its rows, weighed by the softmax of `logits`; `groups` as the owners of `bags`."""

    def relu(self, x: Array) -> Array:
        """Zero for what is negative."""

    def norm(self, x: Array) -> Array:
        """Each row scaled to a root mean square of one (Zhang and Sennrich, 2019)."""

    def dropout(self, x: Array) -> Array:
        """In training some values are hidden at random."""


class Scores(NamedTuple):
    """What the network makes of a document, as log-odds.

    For each candidate: that it is `claimed`, that its club is the person's `home`, its `stages` and its `deals`. For
    each tie: that its token `tells` the move, that it `belongs` to it as fee, deal, end, condition or source, and
    what is asked `besides`: that a source is the origin, that a sum tells add-ons; how much it is `heeded`.
    """

    claimed: Array
    home: Array
    stages: Array
    deals: Array
    tells: Array
    belongs: Array
    besides: Array
    heeded: Array


def scores(do: Steps, given: Mapping[str, Array]) -> Scores:
    """Scores all candidates and ties of `Candidates.inputs`."""
    tokens = _tokens(do, given)
    parties = _parties(do, tokens, given)
    cues = _cues(do, tokens, parties, given)
    ties = _ties(do, tokens, cues, given)
    candidates = _candidates(do, parties, ties, given)
    told = do.linear("told", candidates, 2 + len(STAGES) + len(DEALS))
    whole = do.take(do.linear("whole", candidates, _TIE_WIDTH), given["tie.candidate"])
    terms = do.linear("terms", do.relu(ties + whole), 3)
    # The step that was reached last may be told once and the first ten times: a candidate chooses whom to listen to.
    says = do.take(do.linear("says", cues, told.shape[1]), given["tie.cue"])
    told = told + do.attend(says, terms[:, 2], given["tie.candidate"])
    tells = do.linear("tells", do.relu(ties), 1)
    stages, deals = told[:, 2 : -len(DEALS)], told[:, -len(DEALS) :]
    return Scores(told[:, 0], told[:, 1], stages, deals, tells[:, 0], terms[:, 0], terms[:, 1], terms[:, 2])


def _parties(do: Steps, tokens: Array, given: Mapping[str, Array]) -> Array:
    return do.pool(do.take(tokens, given["mention.token"]), given["mention.party"], len(given["party.number"]))


def _tokens(do: Steps, given: Mapping[str, Array]) -> Array:
    """Each token in its sentence and in the text."""
    words = do.dropout(do.norm(do.bags(given["feature.id"], given["feature.token"])))
    x = do.dropout(
        do.norm(do.recurrent("first", words, given["sentence.token"]) + 0.3 * do.linear("words", words, WIDTH))
    )
    return x + do.take(do.linear("elsewhere", _parties(do, x, given), WIDTH), given["token.party"])


def _cues(do: Steps, tokens: Array, parties: Array, given: Mapping[str, Array]) -> Array:
    """Each cue by its token, its sentence, its person, and the nearest words for him."""
    sentences = do.pool(tokens, given["token.sentence"], len(given["sentence.token"]))
    x = do.linear("cue", do.take(tokens, given["cue.token"]), WIDTH)
    x = x + do.take(do.linear("cue sentence", do.norm(sentences), WIDTH), given["token.sentence"][given["cue.token"]])
    x = x + do.take(do.linear("cue person", parties, WIDTH), given["cue.party"])
    for side, distance in (("before", "since"), ("after", "until")):
        steps = given[f"cue.{distance}"]
        nearest = do.linear(f"cue {side}", do.take(tokens, given[f"cue.{side}.token"]), WIDTH)
        x = x + nearest * (0.5 + do.table(f"cue {side} counts", steps, DISTANCES, WIDTH))
        x = x + do.table(f"cue {distance}", given["cue.sort"] * DISTANCES + steps, len(SORTS) * DISTANCES, WIDTH)
    return do.relu(_contested(do, "cue", x, given["cue.token"], len(tokens)))


def _ties(do: Steps, tokens: Array, cues: Array, given: Mapping[str, Array]) -> Array:
    """Each tie by its cue, the last words for the candidate's club, and what the rules say."""
    x = do.take(do.linear("tie", cues, _TIE_WIDTH), given["tie.cue"])
    x = x + do.take(do.linear("tie club", tokens, _TIE_WIDTH), given["tie.before.token"])
    x = x + do.table("tie since", given["tie.since"], DISTANCES, _TIE_WIDTH)
    x = x + do.table("tie until", given["tie.until"], DISTANCES, _TIE_WIDTH)
    x = x + do.table("tie voice", given["tie.voice"], VOICES, _TIE_WIDTH)
    return _contested(do, "tie", x, given["tie.cue"], len(cues))


def _contested(do: Steps, name: str, x: Array, groups: Array, count: int) -> Array:
    """Each row held against the strongest of its group: a refusal that is one suitor's is not the other's."""
    own, width = do.relu(x), x.shape[1]
    rivals = do.take(do.linear(f"{name} rivals", do.pool(own, groups, count), width), groups)
    return x + do.linear(f"{name} own", own, width) + rivals


def _candidates(do: Steps, parties: Array, ties: Array, given: Mapping[str, Array]) -> Array:
    sides = {side: given[f"candidate.{side}.party"] for side in ("person", "club")}
    x = do.linear("traits", do.norm(do.bags(given["trait.id"], given["trait.candidate"])), WIDTH)
    x = x + do.linear("ties", do.pool(ties, given["tie.candidate"], len(x)), WIDTH)
    for side, party in sides.items():
        x = x + do.take(do.linear(side, parties, WIDTH), party)
    for turn in range(_ROUNDS):
        own = do.relu(do.linear(f"own {turn}", do.norm(x), WIDTH))
        mixed = do.linear(f"mixed {turn}", own, WIDTH)
        for side, party in sides.items():
            mixed = mixed + do.take(do.linear(f"{side} {turn}", do.pool(own, party, len(parties)), WIDTH), party)
        x = x + do.dropout(do.linear(f"back {turn}", do.relu(mixed), WIDTH))
    return do.norm(x)

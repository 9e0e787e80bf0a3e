"""The network, written once: reading runs it on NumPy's arrays, training on PyTorch's.

Each sentence is read in both directions by an LSTM (Hochreiter and Schmidhuber, 1997). Then every mention learns what
is said of its party elsewhere. A candidate takes the strongest signs of all its ties (pooling over mentions: Jia, Wong
and Poon, 2019), and is at last held against the other candidates of its person and of its club: who buys one player of
a list buys the others, and who sells him doesn't buy him. Stage and sources belong to sentences first; a candidate has
those of the sentences that it heeds.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple, Protocol

from mercato.extraction.learned.inputs.candidates import KINDS, VOICES
from mercato.extraction.learned.inputs.layout import COVER_DISTANCES, DISTANCES, SLOTS, SORTS, SOURCE
from mercato.model import Deal, Stage

Array = Any
"""Of NumPy or of PyTorch: a row for each token, cue, tie or candidate.

Rows and columns are the last two axes: an ensemble has one before them, for its networks.
"""

STAGES = tuple(Stage)
DEALS: tuple[Deal | None, ...] = (None, *Deal)
FEATURE_WIDTH = 64
WIDTH = 128
SELDOM = 4.0
"""Log-odds against any one word or cue telling a stage, before anything is learned."""
_TIE_WIDTH = 80
_COVER_WIDTH = 48
_GIST_WIDTH = 32
_TOLD = 3 + len(STAGES) + len(DEALS)
_STAGE_COLUMNS, _DEAL_COLUMNS = slice(3, 3 + len(STAGES)), slice(3 + len(STAGES), _TOLD)
_LOUD = 3  # a small table beside wide layers would be drowned at first
_ROUNDS = 2  # of holding candidates against each other


class Steps(Protocol):
    """What the network is built of. A step with weights has them under its `name`."""

    def bags(self, features: Array, owners: Array) -> Array:
        """For each owner the sum of its features' vectors; `owners` is in order and leaves none out."""

    def table(self, name: str, rows: Array, count: int, width: int, /) -> Array:
        """The rows of a table of `count` vectors."""

    def linear(self, name: str, x: Array, width: int, /) -> Array:
        """An affine map of each row."""

    def linear_at(self, name: str, x: Array, rows: Array, width: int, /) -> Array:
        """`linear` of some rows. They may repeat, and need not be mapped each time."""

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

    def sigmoid(self, x: Array) -> Array:
        """Log-odds as chances."""

    def log(self, x: Array) -> Array:
        """The natural logarithm."""

    def norm(self, x: Array) -> Array:
        """Each row scaled to a root mean square of one (Zhang and Sennrich, 2019)."""

    def dropout(self, x: Array) -> Array:
        """In training some values are hidden at random."""

    def shaken(self, x: Array) -> Array:
        """In training the rows are at times pushed the way that misleads most."""


class Scores(NamedTuple):
    """What the network makes of a document, as log-odds.

    For each candidate: that it is `claimed`, that its club is the person's `home`, that he is a `coach`, its `stages`
    and its `deals`. For each tie: that its token `tells` the move, that it `belongs` to it as fee, deal, end, condition
    or source, and what is asked `besides`: that a source is the origin, that a sum tells add-ons; how much it is
    `heeded`. For each token and stage: that it is of the `wording` for that stage, against being of none.
    """

    claimed: Array
    home: Array
    coach: Array
    stages: Array
    deals: Array
    tells: Array
    belongs: Array
    besides: Array
    heeded: Array
    wording: Array


_CANDIDATES, _TIES, _TOKENS = "candidate.kind", "tie.cue", "token.party"
SCORED = Scores(
    claimed=_CANDIDATES, home=_CANDIDATES, coach=_CANDIDATES, stages=_CANDIDATES, deals=_CANDIDATES,
    tells=_TIES, belongs=_TIES, besides=_TIES, heeded=_TIES, wording=_TOKENS,
)  # fmt: skip
"""For each score a column of the inputs that has as many rows."""


class Workings(NamedTuple):
    """What lies on the way to the scores, for training to ask about.

    The states of `tokens` and `ties`; for each tie the `stages` that its cue tells, and whether it is `covered`.
    """

    tokens: Array
    ties: Array
    stages: Array
    covered: Array


def scores(do: Steps, given: Mapping[str, Array]) -> tuple[Scores, Workings]:
    """Scores all candidates and ties of `Candidates.inputs`."""
    words = do.norm(do.shaken(do.bags(given["feature.id"], given["feature.token"])))
    tokens = _tokens(do, do.dropout(words), given)
    sentences = do.norm(do.pool(tokens, given["token.sentence"], len(given["sentence.token"])))
    parties = _parties(do, tokens, given)
    cues = _cues(do, tokens, do.dropout(sentences), do.dropout(parties), given)
    ties = _ties(do, tokens, cues, given)
    candidates = do.dropout(_candidates(do, do.dropout(parties), ties, _gist(do, words, given), given))
    whole = do.take(do.linear("whole", candidates, _TIE_WIDTH), given["tie.candidate"])
    terms = do.linear("terms", do.relu(ties + whole), 4)
    belongs, besides, heeded, heeded_for_sources = (terms[..., column] for column in range(4))
    # The step that was reached last may be told once and the first ten times: a candidate chooses whom to listen to.
    says = _says(do, words, cues, given)
    told = do.linear("told", candidates, _TOLD) + do.attend(says, heeded, given["tie.candidate"])
    covered = _covered(do, tokens, sentences, heeded_for_sources, given)
    ties = do.relu(ties)
    found = Scores(
        claimed=told[..., 0], home=told[..., 1], coach=told[..., 2], stages=told[..., _STAGE_COLUMNS],
        deals=told[..., _DEAL_COLUMNS], tells=do.linear("tells", ties, 1)[..., 0], belongs=belongs + 0.7 * covered,
        besides=besides, heeded=heeded, wording=do.linear("wording", tokens, len(STAGES)) - SELDOM,
    )  # fmt: skip
    return found, Workings(tokens, ties, says[..., _STAGE_COLUMNS], covered)


def _parties(do: Steps, tokens: Array, given: Mapping[str, Array]) -> Array:
    return do.pool(do.take(tokens, given["mention.token"]), given["mention.party"], len(given["party.number"]))


def _tokens(do: Steps, words: Array, given: Mapping[str, Array]) -> Array:
    """Each token in its sentence and in the text."""
    x = do.dropout(
        do.norm(do.recurrent("first", words, given["sentence.token"]) + 0.3 * do.linear("words", words, WIDTH))
    )
    return x + do.take(do.linear("elsewhere", _parties(do, x, given), WIDTH), given["token.party"])


def _cues(do: Steps, tokens: Array, sentences: Array, parties: Array, given: Mapping[str, Array]) -> Array:
    """Each cue by its token, its sentence, its person, and the nearest words for him."""
    x = do.linear_at("cue", tokens, given["cue.token"], WIDTH)
    x = x + do.take(do.linear("cue sentence", sentences, WIDTH), given["token.sentence"][given["cue.token"]])
    x = x + do.take(do.linear("cue person", parties, WIDTH), given["cue.party"])
    for side, distance in (("before", "since"), ("after", "until")):
        steps = given[f"cue.{distance}"]
        nearest = do.linear_at(f"cue {side}", tokens, given[f"cue.{side}.token"], WIDTH)
        x = x + nearest * (0.5 + do.table(f"cue {side} counts", steps, DISTANCES, WIDTH))
        x = x + do.table(f"cue {distance}", given["cue.sort"] * DISTANCES + steps, len(SORTS) * DISTANCES, WIDTH)
    return do.relu(_contested(do, "cue", x, given["cue.token"], tokens.shape[-2]))


def _ties(do: Steps, tokens: Array, cues: Array, given: Mapping[str, Array]) -> Array:
    """Each tie by its cue, the nearest words for the candidate's club, and what the rules say."""
    x = do.take(do.linear("tie", cues, _TIE_WIDTH), given["tie.cue"])
    x += do.linear_at("tie club", tokens, given["tie.before.token"], _TIE_WIDTH)
    x += do.table("tie since", given["tie.since"], DISTANCES, _TIE_WIDTH)
    x += do.table("tie until", given["tie.until"], DISTANCES, _TIE_WIDTH)
    x += do.table("tie voice", given["tie.voice"], VOICES, _TIE_WIDTH)
    x = _contested(do, "tie", x, given["tie.cue"], cues.shape[-2])
    x += do.take(_LOUD * do.table("tie kind", given["candidate.kind"], len(KINDS), _TIE_WIDTH), given["tie.candidate"])
    x += do.linear_at("tie after", tokens, given["tie.after.token"], _TIE_WIDTH)
    return x


def _says(do: Steps, words: Array, cues: Array, given: Mapping[str, Array]) -> Array:
    """What each tie's cue says by itself. The words of its sentence have a short way here, past the LSTM."""
    strongest = do.pool(do.linear("word", words, FEATURE_WIDTH), given["token.sentence"], len(given["sentence.token"]))
    by_words = do.take(
        do.linear("words say", do.dropout(strongest), _TOLD), given["token.sentence"][given["cue.token"]]
    )
    return do.take(do.linear("says", cues, _TOLD) + by_words, given["tie.cue"])


def _covered(do: Steps, tokens: Array, sentences: Array, heeded: Array, given: Mapping[str, Array]) -> Array:
    """For each tie with a source the log-odds that this covers the sentences which the candidate heeds; else zero."""
    sentence, source, candidate = given["token.sentence"], given["cover.token"], given["tie.candidate"]
    x = do.linear("cover", do.take(tokens, source), _COVER_WIDTH)
    x = x + do.take(do.linear("cover cited", sentences, _COVER_WIDTH), sentence[source])
    x = x + do.take(do.linear("cover sentence", sentences, _COVER_WIDTH), given["cover.sentence"])
    x = x + _LOUD * do.table("cover distance", given["cover.distance"], COVER_DISTANCES, _COVER_WIDTH)
    covers = do.sigmoid(do.linear("covers", do.relu(x), 1)).reshape(*x.shape[:-2], -1, SLOTS)
    by_slot = do.attend(do.take(covers, sentence[given["cue.token"]][given["tie.cue"]]), heeded, candidate)
    chance = do.take(by_slot.reshape(*x.shape[:-2], -1, 1), candidate * SLOTS + given["tie.slot"])[..., 0]
    return do.log((0.01 + chance) / (1.01 - chance)) * (given["cue.sort"][given["tie.cue"]] == SOURCE)


def _contested(do: Steps, name: str, x: Array, groups: Array, count: int) -> Array:
    """Each row held against the strongest of its group: a refusal that is one suitor's is not the other's."""
    own, width = do.relu(x), x.shape[-1]
    rivals = do.linear_at(f"{name} rivals", do.pool(own, groups, count), groups, width)
    return x + do.linear(f"{name} own", own, width) + rivals


def _gist(do: Steps, words: Array, given: Mapping[str, Array]) -> Array:
    """What each text is about, by its words in any order (Joulin and others, 2017): a match report tells no moves."""
    mean = do.attend(words, do.linear("telling word", words, 1)[..., 0], given["token.text"])
    return do.dropout(do.relu(do.linear("gist", do.norm(mean), _GIST_WIDTH)))


def _candidates(do: Steps, parties: Array, ties: Array, gist: Array, given: Mapping[str, Array]) -> Array:
    sides = {side: given[f"candidate.{side}.party"] for side in ("person", "club")}
    x = do.linear("traits", do.norm(do.bags(given["trait.id"], given["trait.candidate"])), WIDTH)
    x = x + do.linear("ties", do.pool(ties, given["tie.candidate"], x.shape[-2]), WIDTH)
    x = x + do.take(do.linear("text", gist, WIDTH), given["candidate.text"])
    for side, party in sides.items():
        x = x + do.take(do.linear(side, parties, WIDTH), party)
    for turn in range(_ROUNDS):
        own = do.relu(do.linear(f"own {turn}", do.norm(x), WIDTH))
        mixed = do.linear(f"mixed {turn}", own, WIDTH)
        for side, party in sides.items():
            strongest = do.pool(own, party, parties.shape[-2])
            mixed = mixed + do.take(do.linear(f"{side} {turn}", strongest, WIDTH), party)
        x = x + do.dropout(do.linear(f"back {turn}", do.relu(mixed), WIDTH))
    return do.norm(x)

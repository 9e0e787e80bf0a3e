"""What the rules say counts once more beside the networks' scores."""

from mercato.extraction.citations.attribution import POST_LENGTH
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.extraction.learned.inputs.trace import Trace

VOICE = 0.7
"""In log-odds, chosen on the texts that training keeps aside."""


def voice_in(trace: Trace) -> float:
    """What the rules count on claim, home, stage and deal. In an article they mislead networks that have read many."""
    is_learned = len(trace.text) > POST_LENGTH and "learned_articles" in trace.language.words["switches"]
    return 0.0 if is_learned else VOICE


def sureness(candidate: Candidate) -> float:
    """How sure the rules are of a candidate, from 0 to 1."""
    return (candidate.proposed.confidence or 0.0) if candidate.proposed else 0.0

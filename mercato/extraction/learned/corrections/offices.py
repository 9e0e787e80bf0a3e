"""A president who resigns, or a captain who "stays on" as one, is no transfer news: a language's `offices.yaml`."""

from collections.abc import Sequence

from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being


def settle_offices(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Takes the claims from those of whom only an office is told. In place."""
    no_titles = [wording for wording in wordings if wording.name == "no_titles"]
    for wording in wordings:
        if (being := wording.first(Being)) is None or meets(wording.start, wording.start + 1, no_titles):
            continue  # "according to the president Harkin is leaving"
        if _presides(odds, being, wording) or _is_only_of_the_armband(odds, wording):
            odds.drop(odds.his[being])


def _presides(odds: Odds, being: Being, wording: Wording) -> bool:
    """Not one who is known to play or to coach, nor one who was introduced without the title."""
    if wording.name != "presidents" or being.positions or being.is_well_known:
        return False
    return odds.candidates.mentions[being][0].end > wording.start


def _is_only_of_the_armband(odds: Odds, wording: Wording) -> bool:
    """A captain may well give it up because he is going: the text must have no other step."""
    events = odds.trace.events
    return wording.name == "captains" and odds.is_brief and all(meets(*event.span, [wording]) for event in events)

"""A name that the register lacks is a person's or a club's. The networks weigh the two apart, and may take both."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.model import Claim


def each_name_once(found: Sequence[tuple[Candidate, Claim]]) -> Iterator[tuple[Candidate, Claim]]:
    """Without the claims on one whom a surer claim has for a club, and the moves to one whom it has for a person.

    Nor those on a sponsor: "Barça renew with Spotify".
    """
    as_club: dict[str, float] = defaultdict(float)
    as_person: dict[str, float] = defaultdict(float)
    for _, claim in found:
        as_person[claim.person.name] = max(as_person[claim.person.name], claim.confidence or 0)
        for club in (club for club in (claim.to, claim.from_, claim.club) if club and not club.id):
            as_club[club.name] = max(as_club[club.name], claim.confidence or 0)
    for candidate, claim in found:
        is_on_a_club = not candidate.being.people and as_club[claim.person.name] > (claim.confidence or 0)
        is_to_a_person = claim.to and not claim.to.id and as_person[claim.to.name] > as_club[claim.to.name]
        is_on_a_firm = not candidate.being.people and claim.person.name.lower() in name_words()["sponsors"]
        if not (is_on_a_club or is_to_a_person or is_on_a_firm):
            yield candidate, claim

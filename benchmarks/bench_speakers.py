"""Is a claim credited to whoever is quoted for it, and to sources without a name? On real reports retold.

    python benchmarks/bench_speakers.py [--errors]

The labels are in tests/extraction/speakers.csv. Rules are made on its part "dev"; the errors of the part "aside" are
never shown. Claims that the reader doesn't find are not counted. A voice is right by its name; the press and insiders
are told only where no outlet is named, so other claims are not asked about them.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator

from labelled import PARTS, REGISTER, Label, labelled, print_shares, wants_errors

from mercato.evaluation.matching import same_club, same_person
from mercato.model import Claim, Link, LinkKind


def judged(label: Label, claim: Claim) -> Iterator[tuple[str, bool, bool, bool]]:
    """For each kind of speaker: whether one is labelled, whether one is told, and whether that one is right."""
    wanted = [name.strip() for name in label["voices"].split(";") if name]
    told = [link for link in claim.attribution.chain if link.kind is LinkKind.VOICE]
    yield "voice", bool(wanted), bool(told), any(_is_called(link, name) for link in told for name in wanted)
    if not claim.attribution.sources:
        for name, kind in (("press", LinkKind.PRESS), ("insiders", LinkKind.UNNAMED)):
            is_wanted, is_told = label["unnamed"] == name, any(link.kind is kind for link in claim.attribution.chain)
            yield name, is_wanted, is_told, is_wanted and is_told


def _is_called(voice: Link, name: str) -> bool:
    """Labels have a club as the text calls it, claims by its English name."""
    known = {entry.id for entry in REGISTER.index.lookup(name)}
    return same_person(name, voice.name) or same_club(name, voice.name) or voice.id in known


def main() -> None:
    """Print precision and recall by part and kind of speaker."""
    errors = wants_errors(__doc__)
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for part in PARTS:
        for label, _, claim in labelled("speakers.csv", part):
            for kind, wanted, told, right in judged(label, claim):
                counts[part, kind].update(labelled=wanted, told=told, right=right)
                if errors and part == "dev" and (wanted or told) and not right:
                    print(*label.values(), f"got {[link.name for link in claim.attribution.chain]}", sep=" | ")
    print_shares("speaker", counts)


if __name__ == "__main__":
    main()

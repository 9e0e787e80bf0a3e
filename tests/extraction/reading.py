"""Reading a text with the shipped register, for the tests of the rule reader."""

from functools import lru_cache

from mercato.extraction.learned.inputs.candidates import Candidates
from mercato.extraction.reader import RuleReader
from mercato.model import Claim, ClaimKind, Document
from mercato.register.loading import load_register
from mercato.sources import document_from_text

DAY = "2021-06-15"


@lru_cache(maxsize=1)
def reader() -> RuleReader:
    """A reader over what the package ships."""
    return RuleReader(load_register(user=False))


def document(text: str, day: str | None = DAY, language: str = "en") -> Document:
    """A document of the day."""
    return document_from_text(text, key="test", date=day, language=language)


def read(text: str, day: str | None = DAY, language: str = "en") -> list[Claim]:
    """All claims of a text; every piece of evidence is a slice of it."""
    made = document(text, day, language)
    claims = reader().read(made)
    for claim in claims:
        facts = claim.person_facts.evidence if claim.person_facts else ()
        for item in (*claim.evidence, *facts):
            assert made.text[item.span.start : item.span.end] == item.span.text
    return claims


def candidates(text: str, language: str = "en") -> Candidates:
    """What the network is asked about a text."""
    claims, trace = reader().proposed(document(text, language=language))
    assert trace is not None
    return Candidates(trace, claims)


def spells(text: str, day: str | None = DAY) -> list[Claim]:
    """The career facts of a text."""
    return [claim for claim in read(text, day) if claim.kind is ClaimKind.SPELL]


def steps(text: str, day: str | None = DAY, language: str = "en") -> list[Claim]:
    """What is no career fact."""
    return [claim for claim in read(text, day, language) if claim.kind is not ClaimKind.SPELL]


def ends(language: str, text: str, day: str = "2025-07-10") -> dict[str, str | None]:
    """The `until` of each kind of claim."""
    return {claim.kind.value: claim.until for claim in steps(text, day, language)}


def told(language: str, text: str) -> list[str]:
    """Each claim as "kind club stage", with the club that it is matched by."""
    claims = steps(text, "2025-07-10", language)
    clubs = (claim.to or claim.club or claim.from_ for claim in claims)
    return sorted(f"{one.kind} {club and club.name} {one.stage}" for one, club in zip(claims, clubs, strict=True))

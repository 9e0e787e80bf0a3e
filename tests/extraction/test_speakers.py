"""Who is quoted for a claim, and whom it leans on without a name."""

import pytest

from mercato.errors import DataFileError
from mercato.extraction.citations.quotations import quotations
from mercato.extraction.grammar import speech
from mercato.model import Claim, EvidenceRole, LinkKind
from mercato.model.schema import claim_to_schema
from tests.extraction.reading import read


def steps(language: str, text: str) -> list[Claim]:
    found = [claim for claim in read(text, "2025-07-10", language) if claim.stage]
    assert found
    return found


@pytest.mark.parametrize(
    ("language", "text", "voice"),
    [
        ("en", "Fulham boss Marco Silva says the club want to sign Celtic's Tom Harkin.", "Marco Silva"),
        ("en", "Fulham have made a bid for Tom Harkin, says Celtic chairman Peter Lawwell.", "Peter Lawwell"),
        ("en", "Celtic winger Tom Harkin will not join Fulham, his agent has said.", "his agent"),
        ("en", "Tom Harkin's agent says the winger wants to stay at Celtic.", "Tom Harkin's agent"),
        ("en", "Celtic chairman Peter Lawwell has denied that Fulham want Tom Harkin.", "Peter Lawwell"),
        ("en", "Fulham have announced the signing of Tom Harkin from Celtic.", "Fulham"),
        ("en", 'Marco Silva faced the cameras. "We have made a bid for Tom Harkin," he said of Fulham.', "Marco Silva"),
        ("it", "«Il Torino ha fatto un'offerta per Tom Harkin», ha detto il ds Davide Vagnati.", "Davide Vagnati"),
        ("it", "Il presidente Urbano Cairo: “Il Torino ha fatto un'offerta per Tom Harkin”.", "Urbano Cairo"),
        ("es", "El presidente Ángel Haro aseguró que el Betis negocia por Tom Harkin.", "Ángel Haro"),
        ("de", "„Mainz hat ein Angebot für Tom Harkin abgegeben“, entgegnet Sportchef Niko Bungert.", "Niko Bungert"),
        ("fr", "« Lille a fait une offre pour Tom Harkin », a déclaré le président Olivier Létang.", "Olivier Létang"),
        ("pt", "O Benfica anunciou a contratação de Tom Harkin.", "Benfica"),
        ("nl", "Trainer Peter Bosz zegt dat PSV interesse heeft in Tom Harkin.", "Peter Bosz"),
    ],
)
def test_who_is_quoted_is_a_voice_with_his_words_and_no_source(language: str, text: str, voice: str) -> None:
    claim = steps(language, text)[0]
    assert claim.attribution.voices == (voice,)
    assert [e.span for e in claim.evidence if e.role is EvidenceRole.VOICE] == [claim.attribution.chain[0].span]
    assert claim_to_schema(claim)["sources"] == []


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin has said yes to Fulham and will leave Celtic."),
        ("en", "Tom Harkin is said to want to leave Celtic for Fulham."),
        ("en", "Tom Harkin has told Celtic that he wants to join Fulham."),
        ("en", "Fabrizio Romano says Fulham have made a bid for Tom Harkin."),
        ("en", "Fulham will announce the signing of Tom Harkin on Monday."),
        ("en", 'Marco Silva is busy. "Fulham have made a bid for Tom Harkin," the paper wrote.'),
        ("it", "Tom Harkin, scrive Tuttosport, ha detto no al Torino."),
        ("es", "El Celta le negó a Tom Harkin al Betis, que ofreció 10 millones."),
    ],
)
def test_nobody_is_given_words_that_he_has_not_said_in_public(language: str, text: str) -> None:
    assert [claim.attribution.voices for claim in steps(language, text) if claim.attribution.voices] == []


@pytest.mark.parametrize(
    "text",
    [
        "Celtic boss Brendan Rodgers says Tom Harkin, who has been linked with Fulham, will stay at the club.",
        "Celtic boss Brendan Rodgers says Tom Harkin will stay at the club despite interest from Fulham.",
    ],
)
def test_what_the_writer_puts_in_is_not_the_speakers(text: str) -> None:
    voices = {claim.kind.value: claim.attribution.voices for claim in steps("en", text)}
    assert voices == {"stay": ("Brendan Rodgers",), "move": ()}


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("en", "According to reports in Scotland, Fulham have made a bid for Tom Harkin.", LinkKind.PRESS),
        ("en", "Fulham have reportedly made a bid for Tom Harkin.", LinkKind.PRESS),
        ("en", "Fulham have made a bid for Tom Harkin, according to sources close to the player.", LinkKind.UNNAMED),
        ("it", "Secondo la stampa scozzese il Torino ha fatto un'offerta per Tom Harkin.", LinkKind.PRESS),
        ("es", "Según fuentes del club, el Betis negocia por Tom Harkin.", LinkKind.UNNAMED),
        ("de", "Medienberichten zufolge hat Mainz ein Angebot für Tom Harkin abgegeben.", LinkKind.PRESS),
        ("fr", "Selon la presse écossaise, Lille a fait une offre pour Tom Harkin.", LinkKind.PRESS),
        ("pt", "O Benfica fez uma proposta por Tom Harkin, avança a imprensa escocesa.", LinkKind.PRESS),
        ("nl", "PSV heeft naar verluidt interesse in Tom Harkin.", LinkKind.PRESS),
        ("en", "Fulham have reportedly made a bid for Tom Harkin, according to the Daily Record.", LinkKind.OUTLET),
        ("es", "El Betis negocia por Tom Harkin antes de la rueda de prensa.", None),
    ],
)
def test_a_source_without_a_name_stays_without_one(language: str, text: str, kind: LinkKind | None) -> None:
    (claim,) = steps(language, text)
    assert [link.kind for link in claim.attribution.chain] == ([kind] if kind else [])
    assert bool(claim.attribution.sources) is (kind is LinkKind.OUTLET)


@pytest.mark.parametrize(
    ("paragraph", "quoted"),
    [
        ('He told "Sky": "I want to stay."', ['"I want to stay."']),
        ("„Wir haben kein Angebot“, sagte er.", ["„Wir haben kein Angebot“"]),
        ("'It's not for me to say,' the players' agent said.", ["'It's not for me to say,'"]),
        ("The class of '92 has gone its ways.", []),
        ("He said: “I want to stay. We shall see.", ["“I want to stay. We shall see."]),
    ],
)
def test_quotations_are_told_from_names_and_apostrophes(paragraph: str, quoted: list[str]) -> None:
    assert [paragraph[start:end] for start, end in quotations(paragraph, 0, len(paragraph))] == quoted


def test_a_wrong_key_of_the_table_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(speech, "load_table", lambda *_, optional: {"whispers": ["whispers"]})
    with pytest.raises(DataFileError, match=r"en/speech\.yaml, entry 'whispers'.*known keys: says"):
        speech.Speech("en")


def test_who_speaks_to_an_outlet_stands_before_it() -> None:
    (claim,) = steps("en", '"Tom Harkin will stay at Celtic," Brendan Rodgers told Sky Sports.')
    assert [link.name for link in claim.attribution.chain] == ["Brendan Rodgers", "Sky Sports"]

"""A text says the same in each form that feeds and posts give it."""

import html
import json
import re
import string
import textwrap
import unicodedata
from collections.abc import Callable

import pytest

from mercato.model import ClaimKind
from tests.extraction.reading import candidates, read

TEXT = (
    "Chelsea have had a £30m bid for Brentford winger Tobias Hollbeck rejected, according to Sky Sports. "
    "Hollbeck is under contract until June 2027. "
    "Real Madrid aren't interested in Declan Rice. "
    "Man City have signed Jonas Köhlert from D.C. United."
)
_NAME = re.compile("Chelsea|Tobias Hollbeck|Sky Sports|Declan Rice|Man City")
_BOLD = {ord(letter): 0x1D400 + at for at, letter in enumerate(string.ascii_uppercase + string.ascii_lowercase)}

FORMS: dict[str, Callable[[str], str]] = {
    "capitals": str.upper,
    "title case": lambda text: " ".join(word[0].upper() + word[1:] for word in text.split()),
    "bold letters": lambda text: text.translate(_BOLD),
    "garbled": lambda text: text.replace("'", "’").encode().decode("cp1252"),
    "entities": lambda text: html.escape(text).replace("£", "&pound;"),
    "markdown": lambda text: _NAME.sub(r"**[\g<0>](https://example.com/tag)**", text),
    "two spaces": lambda text: re.sub(r"(?<=\w) ", "  ", text),
    "paragraphs run together": lambda text: re.sub(r"(?<=\w\w\.) ", "", text),
    "pictogram behind the stop": lambda text: re.sub(r"(?<=\w\w\.) ", "🔥 ", text),
    "hashtags": lambda text: text.replace("Chelsea", "#cfc").replace("Real Madrid", "#realmadrid"),
    "a person's hashtag": lambda text: text.replace("Declan Rice", "#DeclanRice"),
    "an accent for the apostrophe": lambda text: text.replace("'", "´"),
    "a line end around each tag": lambda text: _NAME.sub(r"\n\g<0>\n", text),
    "a string of JSON": lambda text: json.dumps(text)[1:-1],
    "Windows' letters as Latin-1": lambda text: text.replace("'", "’").encode("cp1252").decode("latin-1"),
    "quoted in a mail": lambda text: textwrap.indent(textwrap.fill(text, 58), "> "),
    "the codes of a forum": lambda text: _NAME.sub(r"[b]\g<0>[/b]", text),
    "footnotes": lambda text: re.sub(r"(?<=\w\w\.) ", "[3] ", text),
    "hyphenated": lambda text: text.replace("Tobias Holl", "Tobias Holl-\n").replace("rejec", "rejec-\n"),
    "a name in capitals": lambda text: text.replace("Tobias Hollbeck", "TOBIAS HOLLBECK"),
    "a surname in capitals": lambda text: text.replace("Köhlert", "KÖHLERT"),
}


def said(text: str, language: str = "en") -> list[tuple[object, ...]]:
    return [
        (c.kind, c.person.name, c.to, c.from_, c.stage, c.fee, c.until, [link.name for link in c.attribution.chain])
        for c in read(text, language=language)
        if c.kind is not ClaimKind.SPELL
    ]


def test_the_plain_text_is_read() -> None:
    assert [claim[1] for claim in said(TEXT)] == ["Tobias Hollbeck", "Tobias Hollbeck", "Declan Rice", "Jonas Köhlert"]


@pytest.mark.parametrize("form", FORMS)
def test_the_form_changes_nothing(form: str) -> None:
    assert said(FORMS[form](TEXT)) == said(TEXT)


@pytest.mark.parametrize(
    "written",
    [
        "Norwich City and Man. City want Declan Rice.",
        "Norwich City and Man City want Declan Rice. pic.twitter.com/aB3xYz9Qk",
        "Norwich City and Man City want Declan Rice https://example.com/Everton/Harry-Kane",
    ],
)
def test_a_post_is_read_without_its_addresses_and_stops(written: str) -> None:
    assert said(written) == said("Norwich City and Man City want Declan Rice.")


def test_a_site_with_a_capital_ends_no_sentence() -> None:
    assert said("Chelsea want Declan Rice. (Football.London)")[0][-1] == ["football.london"]


TEXTS = {
    "it": "Tobias Hollbeck è dell'Inter: la società verserà 12 milioni all'Udinese. Nico Varenga lascerà il Torino.",
    "es": "El Betis fichó a Tobias Hollbeck por 12M de dólares. El Getafe no quiere vender a Nico Varenga.",
    "de": "Der VfB Stuttgart hat Tobias Hollbeck für fünf Millionen Euro verpflichtet. Nico Varenga bleibt in Köln.",
    "fr": "Tobias Hollbeck a été prêté à l'OL par son club. Le RC Lens a refusé une offre pour Nico Varenga.",
    "pt": "O Benfica contratou Tobias Hollbeck por 12 milhões de euros. Nico Varenga não vai sair do Braga.",
}


@pytest.mark.parametrize("language", TEXTS)
def test_capitals_change_nothing_in_any_language(language: str) -> None:
    plain = said(TEXTS[language], language)
    assert {claim[1] for claim in plain} == {"Tobias Hollbeck", "Nico Varenga"}
    assert said(TEXTS[language].upper(), language) == plain


@pytest.mark.parametrize("language", TEXTS)
def test_accents_may_be_left_out(language: str) -> None:
    # Without its accent "è" is another word, and can't be restored.
    text = TEXTS[language].replace("è dell'", "passerà all'")
    bare = unicodedata.normalize("NFD", text).encode("ascii", "ignore").decode()
    assert said(bare, language) == said(text, language)


def test_an_apostrophe_may_stand_for_an_accent() -> None:
    text = "Il Napoli cederà Nicolò Varenga al Torino. Tobias Hollbeck è già dell'Inter."
    assert said(text.replace("à", "a'").replace("è", "e'"), "it") == said(text, "it")


@pytest.mark.parametrize(
    ("language", "line", "text"),
    [
        ("en", "Liverpool (AP) — ", "Tobias Hollbeck is wanted by Everton."),
        ("en", "LIVERPOOL, England, Jan. 3 (Reuters) - ", "Tobias Hollbeck is wanted by Everton."),
        ("en", "Reading time: 2 minutes\n\n", "Tobias Hollbeck is wanted by Everton."),
        ("pt", "SÃO PAULO, SP (UOL/FOLHAPRESS) - ", "Tobias Hollbeck interessa ao Flamengo."),
        ("it", "(ANSA) - TORINO, 12 GEN - ", "Tobias Hollbeck ha firmato con l'Udinese."),
        ("es", "Barcelona, 12 ene (EFE).- ", "Tobias Hollbeck ha fichado por el Getafe."),
        ("fr", "Marseille (AFP) - ", "Tobias Hollbeck a signé au RC Lens jusqu'en 2027."),
        ("de", "Stuttgart (dpa/lsw) – ", "Tobias Hollbeck wechselt zum SC Freiburg."),
    ],
)
def test_the_place_of_a_date_line_is_no_club(language: str, line: str, text: str) -> None:
    plain = [claim[:5] for claim in said(text, language)]
    assert plain
    assert [claim[:5] for claim in said(line + text, language)] == plain


def test_a_club_before_a_newspaper_is_no_date_line() -> None:
    assert "Torino" in str(said("Torino (Tuttosport) - Preso Tobias Hollbeck dall'Udinese.", "it")[0][2])


def seen(text: str, language: str) -> object:
    """All that the networks are told of the words."""
    return candidates(text, language).trace.tokens


@pytest.mark.parametrize("quoted", ["‚Bild‘", "‹Bild›", "<<Bild>>", "''Bild''"])
def test_rare_quotation_marks_are_plain_ones(quoted: str) -> None:
    text = "Laut {} will Mainz Tom Harkin holen."
    assert seen(text.format(quoted), "de") == seen(text.format('"Bild"'), "de")


@pytest.mark.parametrize(("language", "quoted"), [("de", "„Er kommt.“"), ("fr", "« Il vient. »"), ("it", "«Viene.»")])
def test_a_sentence_ends_behind_its_quotation_mark(language: str, quoted: str) -> None:
    first, _ = candidates(f"{quoted} Tom Harkin, Fulham.", language).trace.sentences
    assert first.row.end == len(quoted)


def test_a_speaker_stays_with_what_he_has_called() -> None:
    assert len(candidates("«Voglio il Torino!» ha detto Tom Harkin.", "it").trace.sentences) == 1


def test_a_space_may_follow_an_elided_word() -> None:
    assert seen(TEXTS["it"].replace("'", "' "), "it") == seen(TEXTS["it"], "it")


@pytest.mark.parametrize("pointer", ["pictured", "above, left", "https://example.com/harkin"])
def test_what_points_elsewhere_behind_a_name_is_unread(pointer: str) -> None:
    assert seen(f"Fulham want Tom Harkin ({pointer}) on loan.", "en") == seen("Fulham want Tom Harkin on loan.", "en")

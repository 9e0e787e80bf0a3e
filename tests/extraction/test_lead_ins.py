"""Who wrote a report, where and when is no part of its news; news that looks like it is."""

import pytest

from tests.extraction.reading import document, reader, steps
from tests.extraction.test_habits import in_words

NEWS = {
    "en": ("Tom Harkin asks to leave Burnley", "The winger has been the subject of a bid from Fulham."),
    "it": ("Tom Harkin saluta il Frosinone", "Ha firmato oggi con il Palermo."),
    "es": ("Tom Harkin se va del Celta", "El delantero ha firmado hoy por el Getafe."),
    "de": ("Tom Harkin verlässt Bochum", "Der Stürmer hat in Mainz unterschrieben."),
    "fr": ("Tom Harkin quitte Lens", "L'ailier a signé à Lille."),
    "pt": ("Tom Harkin deixa o Bahia", "O atacante assinou com o Vasco."),
}


def seen(text: str, language: str) -> str:
    """The words that the rules are given."""
    _, trace = reader().proposed(document(text, language=language))
    assert trace is not None
    return " ".join(word for one in trace.sentences for word in trace.text[one.row.start : one.row.end].split())


@pytest.mark.parametrize(
    ("language", "lead_in", "left"),
    [
        ("en", "By John Millward - ", ""),
        ("en", "By John Millward ", ""),
        ("en", "By John Millward, Lagos ", ""),
        ("en", "By John Millward LIVERPOOL (Reuters) - ", "(Reuters) - "),
        ("en", "BARCELONA, Spain -- ", ""),
        ("en", "Madrid, Jun 5 (XNS) ", ""),
        ("en", "Madrid [Spain], June 5 (XNS): ", ""),
        ("en", "Abuja, June 5, 2021 (XNS) ", ""),
        ("en", "Accra, June 5, XNS - ", ""),
        ("en", "MILAN (AP) ", "(AP) "),
        ("it", "(di Paolo Rinaldi) ", ""),
        ("it", "(di Paolo Rinaldi) (ANSA) - ROMA, 12 GEN - ", "(ANSA) - "),
        ("it", "di Paolo Rinaldi ", ""),
        ("it", "Bologna, 12 gennaio 2024 – ", ""),
        ("es", "Javier Ortega.- ", ""),
        ("es", "J. Ortega / Sevilla. ", ""),
        ("es", "Por Javier Ortega - ", ""),
        ("es", "EFE / Barcelona\n\n", "EFE "),
        ("es", "Agencias | Madrid\n\n", ""),
        ("es", "Redacción\n\nBarcelona\n\n", ""),
        ("es", "MADRID, 12 (EUROPA PRESS)\n\n", "(EUROPA PRESS) "),
        ("de", "Von Jan Lindner - ", ""),
        ("de", "Köln (SID) ", "(SID) "),
        ("fr", "Par Julien Morel ", ""),
        ("pt", "Santos, SP, 12 (XNS) - ", ""),
    ],
)
def test_a_lead_in_is_not_read(language: str, lead_in: str, left: str) -> None:
    headline, body = NEWS[language]
    assert seen(f"{headline}\n\n{lead_in}{body}", language).casefold() == f"{headline} {left}{body}".casefold()


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "By June Tom Harkin will have joined Leeds."),
        ("en", "By Monday Manchester United will have bid for Tom Harkin."),
        ("en", "Tom Harkin, 23 (Burnley) - Leeds have bid for him."),
        ("en", "Harkin, 12 June (Sky) - Leeds have bid for the winger."),
        ("it", "Calciomercato\n\nDi Maria Juve – L'argentino è vicino alla firma."),
        ("it", "Juventus, 12 luglio - Visite mediche per Tobias Hollbeck."),
        ("it", "Le date\n\nNapoli, 12 luglio - Firma Tobias Hollbeck.\n\nTorino, 14 luglio - Firma Marco Bellandi."),
        ("es", "Oferta del Betis\n\nPor Tobias Hollbeck Racing Club ofreció cinco millones."),
        ("es", "Tobias Hollbeck.- El delantero ha firmado por el Betis."),
        ("es", "Habla Hollbeck\n\nTobias Hollbeck.- He firmado por el Betis."),
        ("es", "Fichajes\n\nTobias Hollbeck / Sevilla. Ha firmado.\n\nMarco Bellandi / Valencia. Llega cedido."),
        ("es", "Mercado\n\nMarca | Barcelona\n\nEl club quiere a Tobias Hollbeck."),
        ("de", "Der HSV ist dran\n\nVon Timo Harkners Berater kam ein Angebot."),
    ],
)
def test_news_that_opens_like_one_is_read(language: str, text: str) -> None:
    assert seen(text, language) == " ".join(text.split())


def test_the_words_of_a_claim_behind_one_are_those_of_the_text() -> None:
    headline, body = NEWS["it"]
    claims = steps(f"{headline}\n\ndi Paolo Rinaldi Bologna, 12 gennaio 2024 – {body}", language="it")
    assert list(map(in_words, claims)) == ["move Tom Harkin from Frosinone to Palermo done"]


@pytest.mark.parametrize("gap", [" ", "\n\n"])
def test_a_strangers_name_behind_an_article_is_its_signature(gap: str) -> None:
    headline, body = NEWS["de"]
    assert seen(f"{headline}\n\n{body}{gap}Jan Lindner", "de") == f"{headline} {body}"


@pytest.mark.parametrize(
    ("language", "bio"),
    [
        ("en", "John Millward is a football writer at Football Transfers. Millward supports Everton."),
        ("pt", "João Cardoso\n\nJornalista formado pela UFRJ, torcedor do Flamengo. Chegou ao site em 2020."),
    ],
)
def test_a_paragraph_on_the_writer_is_not_read(language: str, bio: str) -> None:
    assert seen("\n\n".join([*NEWS[language], bio]), language) == " ".join(NEWS[language])


@pytest.mark.parametrize(
    "text",
    [
        "Leeds want a winger\n\nThey have bid for Burnley's best.\n\nBen Smithers",
        "Leeds want Tom Harkin\n\nThey have bid for him.\n\nFabrizio Romano",
        "Leeds want Tom Harkin\n\nThey have also bid for:\n\nBen Smithers",
        "Leeds want Tom Harkin. They have bid for him. John Millward",
        "Leeds want Tom Harkin\n\nThey have bid.\n\nJohn Millward, a reporter in Leeds, says that Fulham have too.",
        "Leeds want Tom Harkin\n\nThey have bid.\n\nJohn Millward is a reporter who links them with Ben Smithers too.",
    ],
    ids=["the only one", "a journalist", "a list", "a post", "a reporter who is cited", "news of another"],
)
def test_other_last_names_are_read(text: str) -> None:
    assert seen(text, "en") == " ".join(text.split())

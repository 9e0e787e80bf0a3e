"""Publication dates in the forms of files, feeds and pages."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from mercato.model import Precision
from mercato.sources import document_from_text
from mercato.sources.dates import parse_moment

READ = [
    ("2025-06-09", "2025-06-09"),
    ("2025-6-9", "2025-06-09"),
    ("20250609", "2025-06-09"),
    ("2025-06", "2025-06"),
    ("2025", "2025"),
    ("2025-06-09T18:42", "2025-06-09T18:42Z"),
    ("2025-06-09T18:42:07", "2025-06-09T18:42:07Z"),
    ("2025-06-09T18:42:07Z", "2025-06-09T18:42:07Z"),
    ("2025-06-09T18:42:07.123+02:00", "2025-06-09T16:42:07Z"),
    ("2024-12-03 22:50:51+00:00", "2024-12-03T22:50:51Z"),
    ("2025-01-01T00:30:00+0200", "2024-12-31T22:30:00Z"),
    ("2025-06-09T23:30:00-05:00", "2025-06-10T04:30:00Z"),
    ("Mon, 09 Jun 2025 14:05:00 +0200", "2025-06-09T12:05:00Z"),
    ("Mon, 09 Jun 2025 14:05:00 GMT", "2025-06-09T14:05:00Z"),
    ("  9 June 2025 ", "2025-06-09"),
    ("June 9th, 2025", "2025-06-09"),
    ("9 giugno 2025", "2025-06-09"),
    ("9 de junio de 2025", "2025-06-09"),
    ("9. Juni 2025", "2025-06-09"),
    ("1er août 2025", "2025-08-01"),
    ("1er août 2025 à 14h", "2025-08-01T14:00Z"),
    ("1° luglio 2025", "2025-07-01"),
    ("9 de junio del 2025", "2025-06-09"),
    ("9.jun.2025 às 14h05", "2025-06-09T14:05Z"),
    ("09/jun/2025", "2025-06-09"),
    ("9 de março de 2025", "2025-03-09"),
    ("lunedì 9 giugno 2025", "2025-06-09"),
    ("June 2025", "2025-06"),
    ("15.02.2024 10:03 Uhr", "2024-02-15T10:03Z"),
    ("Tue, 10 Jun 2025 10:00:00 BST", "2025-06-10T09:00:00Z"),
    ("Tue Jun 10 10:00:00 +0000 2025", "2025-06-10T10:00:00Z"),
    ("2025-06-10 10:00:00+01", "2025-06-10T09:00:00Z"),
    ("June 10, 2025, 2:32 PM EDT", "2025-06-10T18:32Z"),
    ("June 10, 2025 at 12:05am", "2025-06-10T00:05Z"),
    ("8 de julio de 2025 a las 21:15 CEST", "2025-07-08T19:15Z"),
    ("1 juillet 2025 à 18h30", "2025-07-01T18:30Z"),
    ("10 giugno 2025 - 23:40", "2025-06-10T23:40Z"),
    ("16/07/2025", "2025-07-16"),
    ("07/16/2025", "2025-07-16"),
    ("2025/06/09", "2025-06-09"),
    ("Tue, 30 Dec 2025 10:00:00 AEDT", "2025-12-29T23:00:00Z"),
    ("Tue, 30 Dec 2025 10:00:00 MSK", "2025-12-30T07:00:00Z"),
    ("Tue, 30 Dec 2025 10:00:00 ET", "2025-12-30T15:00:00Z"),
    ("Tuesday 30 December 2025 14:05, UK", "2025-12-30T14:05Z"),
    ("Tuesday 10 June 2025 14:05, UK", "2025-06-10T13:05Z"),
    ("June 10, 2025, 2:32 PM ET", "2025-06-10T18:32Z"),
    ("Tue, 30 Dec 25 10:00:00 CET", "2025-12-30T09:00:00Z"),
    ("09 Jun 25 14:05 +0200", "2025-06-09T12:05Z"),
    ("Tue, 30 Dec 2025 10:00:00 IST", "2025-12-30"),
    ("Tue, 30 Dec 25 10:00:00 IST", "2025-12-30"),
    ("Tue, 30 Dec 2025 10:00:00 IST +0530", "2025-12-30T04:30:00Z"),
    ("Tue, 30 Dec 2025 10:00:00 UT", "2025-12-30T10:00:00Z"),
    ("Tue Jun 10 2025 00:30:00 GMT+0200 (Central European Summer Time)", "2025-06-09T22:30:00Z"),
    ("Tue Jun 10 10:00:00 CEST 2025", "2025-06-10T08:00:00Z"),
    ("2025-06-10 10:00:00 +0200 CEST", "2025-06-10T08:00:00Z"),
    ("2025-06-10T10:00:00+02:00[Europe/Rome]", "2025-06-10T08:00:00Z"),
    ("Tue, 10 Jun 2025 10:00:00 Europe/Rome", "2025-06-10T08:00:00Z"),
    ("2025-01-10T10:00:00[Europe/Rome]", "2025-01-10T09:00:00Z"),
    ("2025-06-10 10:00 (America/Argentina/Buenos_Aires)", "2025-06-10T13:00Z"),
    ("2025-06-10 10:00:00 +0200 Europe/Rome", "2025-06-10T08:00:00Z"),
    ("Tue, 10 Jun 2025 10:00:00 Europe/Nowhere", "2025-06-10"),
    ("Tue, 10 Jun 2025 10:00:00 America/Argentina", "2025-06-10"),
    ("Di., 10.06.2025", "2025-06-10"),
    ("terça-feira, 17/06/2025", "2025-06-17"),
    ("20250610T100000Z", "2025-06-10T10:00:00Z"),
    ("10 Jun 2025 3:30 PM (BST)", "2025-06-10T14:30Z"),
    ("10 de junio de 2025, 3:30 p. m.", "2025-06-10T15:30Z"),
    ("Dienstag, 10.06.2025, 10:30 Uhr", "2025-06-10T10:30Z"),
    ("10-Jun-2025", "2025-06-10"),
    ("10 June 2025 at 3pm BST", "2025-06-10T14:00Z"),
    ("10 juin 2025 à 10 h 30", "2025-06-10T10:30Z"),
    ("1749549600.25", "2025-06-10T10:00:00Z"),
    ("1749549600", "2025-06-10T10:00:00Z"),
    ("1749549600000", "2025-06-10T10:00:00Z"),
]
NOT_READ = [
    "0001-01-01T00:00:00", "Vertragsende, 30.06.2025",
    "", "yesterday", "03/04/2025", "2025-13-01", "2025-02-30", "2025-06-09T25:00", "0000-01-01", "2025-06T10:00",
    "31 Smarch 2025", "9999999999", "2025-06-09T10:00:00+99:00", "9999-12-31T23:00:00-14:00", "٢٠٢٥-٠٦-٠٩x",
]  # fmt: skip


@pytest.mark.parametrize(("written", "expected"), READ)
def test_a_date_is_read_with_the_precision_it_is_given_in(written: str, expected: str) -> None:
    moment = parse_moment(written)
    assert moment is not None
    assert str(moment) == expected


@pytest.mark.parametrize("written", NOT_READ)
def test_what_is_no_certain_date_is_none(written: str) -> None:
    assert parse_moment(written) is None


@given(st.text(max_size=60))
def test_any_string_gives_a_moment_or_none(written: str) -> None:
    parse_moment(written)


def test_an_unreadable_date_leaves_the_document_without_one() -> None:
    document = document_from_text("Milan want Perin.", key="a", date="the day before", language="en")
    assert document.published is None


def test_a_given_date_goes_before_the_date_line() -> None:
    text = "date 2025-06-09 Milan want Perin."
    assert str(document_from_text(text, key="a", language="en").published) == "2025-06-09"
    assert str(document_from_text(text, key="a", date="2025-06", language="en").published) == "2025-06"


@pytest.mark.parametrize(
    "text",
    [
        "ROME, ITALY - MAY 15: Allegri on May 15, 2024 in Rome. (Photo by X/Getty Images)\n\nMilan want Perin.",
        "Perin on 15 May 2024. (Photo: A. Nother)\n\nMilan want Perin.",
        "On 3 June 2021 Milan wanted Perin.",
        "Milan want Perin on date 2025-06-09 or later.",
    ],
)
def test_dates_of_captions_and_running_text_are_not_the_publication_date(text: str) -> None:
    assert document_from_text(text, key="a", language="en").published is None


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Published: 9 June 2025", "2025-06-09"),
        ("Pubblicato il 9 giugno 2025", "2025-06-09"),
        ("Stand: 15.02.2024 10:03 Uhr", "2024-02-15T10:03Z"),
        ("2025-06-09", "2025-06-09"),
        ("10.07.2025, 00:30 Uhr | Lesezeit: 2 Min.", "2025-07-10T00:30Z"),
        ("Updated 11 June 2025\nPublished 9 June 2025", "2025-06-09"),
        ("Publicado em 9 de junho de 2025", "2025-06-09"),
        ("Lunedì 9 Giugno 2025, 14:05 - Ultimo aggiornamento: 15:10", "2025-06-09T14:05Z"),
        ("9 giugno 2025 (modifica il 10 giugno 2025 | 08:00)", "2025-06-09"),
        ("9 juin 2025 à 14h05, modifié le 10 juin 2025 à 08h00", "2025-06-09T14:05Z"),
        ("9 June 2025 – Updated 2 hours ago", "2025-06-09"),
    ],
)
def test_a_date_line_under_the_headline(line: str, expected: str) -> None:
    text = f"Milan think of Perin as second man\n\n{line}\n\nMilan would like to sign Mattia Perin."
    document = document_from_text(text, key="a", language="en")
    assert str(document.published) == expected
    assert document.published is not None
    assert document.published.precision in (Precision.DAY, Precision.MINUTE)


@pytest.mark.parametrize(("before", "counts"), [("Milano", True), ("SÃO PAULO", True), ("Vertragsende", False)])
def test_a_date_line_may_begin_with_a_town(before: str, counts: bool) -> None:
    document = document_from_text(f"Perin al Milan\n\n{before}, 10.06.2025\n\nIl portiere ha firmato.", key="a")
    assert document.published == (parse_moment("2025-06-10") if counts else None)

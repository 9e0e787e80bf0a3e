"""Publication dates: from the forms in which files, feeds and pages write them to a Moment with its precision."""

import re
import time
from dataclasses import replace
from datetime import UTC, datetime, timedelta
lazy from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from mercato.errors import Misused
from mercato.model import Document, Moment, Precision, years
from mercato.sources.cues import cues
from mercato.sources.skips import Reason, skipped

_DAY = 86_400  # seconds
_CLOCK_START = 2_000_000  # seconds: a thousandth of those up to 2033
_ISO = re.compile(r"(?P<year>\d{4})(?:[-/](?P<month>\d{1,2})(?:[-/](?P<day>\d{1,2}))?)?")
# With dots the day comes first wherever it is written so; with slashes it depends on the country.
_DOTTED = re.compile(r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.(?P<year>\d{4})")
_SLASHED = re.compile(r"(\d{1,2})[/-](\d{1,2})[/-](\d{4})")
_BEFORE_FIGURES = re.compile(r"([\w -]+)\.?, (?=\d{1,2}[./]\d{1,2}[./]\d{4})")
_COMPACT = re.compile(r"(?P<year>\d{4})(?P<month>\d{2})(?P<day>\d{2})")
# Seconds or milliseconds since 1970, from 2001 to 2033.
_EPOCH = re.compile(r"(1\d{9})(?:\d{3})?(?:\.\d+)?")
_REGION = r"[A-Z][A-Za-z]+(?:/[A-Z][A-Za-z_-]+){1,2}"  # "Europe/Rome"
# A time behind a day: after a T, a comma, a dash, or up to two small words of whatever language.
_CLOCK = re.compile(
    r"(?<=\d)(?:T|,? (?:[-–] )?(?:[^\W\d_]{1,4} ){0,2})"
    r"(?P<hour>\d{1,2})[:.h](?P<minute>\d{2})(?::(?P<second>\d{2})(?:[.,]\d+)?)?"
    r"(?: ?(?P<half>[ap])(?:\. ?)?m(?!\w+/)\.?)?(?:(?:,(?= (?-i:[A-Z]{2,4})$))?"
    rf" ?(?P<zone>{_REGION}|[^\W\d_]{{1,4}}))?"
    r"(?: ?(?P<offset>[+-]\d{1,2}(?::?\d{2})?))?$",
    re.IGNORECASE,
)
# Other spellings, and how each becomes day, time, zone.
_RESPELT = (
    (re.compile(r"^(\d{1,2}[:h]\d{2}(?: [A-Z]{3,4})?)(?:,| [-–])? (.*\d{4})$"), r"\2 \1"),  # the time first
    (re.compile(r"( \d\d:\d\d:\d\d [A-Z]{3,4})( \d{4})$"), r"\2\1"),  # the year last, as Java and `date` write
    (re.compile(r"^(\d{8})T?(\d\d)(\d\d)(\d\d)(?!\d)"), r"\1T\2:\3:\4"),  # no colons
    # A zone's name behind its offset, as JavaScript, Go and Java write.
    (re.compile(r"(:\d\d:[\d.]+ ?(?:GMT)?[+-]\d\d:?\d\d)(?: \(.*| [A-Z]{3,4}|\[.*)$"), r"\1"),
    (re.compile(r"\(([A-Z]{1,3}T|UTC)\)$"), r"\1"),
    (re.compile(rf",? ?[(\[]({_REGION})[)\]]$"), r" \1"),
    (re.compile(rf"([+-]\d\d:?\d\d) {_REGION}$"), r"\1"),
    (re.compile(r"^(\d{1,2})([-./])([^\W\d_]{3,})\2(\d{4})"), r"\1 \3 \4"),  # as spreadsheets and Brazilians write
    (re.compile(r"(\d{4}\D{1,6} \d{1,2}) ?h$"), r"\1:00"),  # a full hour
    (re.compile(r"( \d{1,2}) h (\d\d)\b"), r"\1:\2"),
    (re.compile(r"( \d{1,2}) ?([ap]m)\b", re.IGNORECASE), r"\1:00\2"),
)
# Hours ahead of UTC, for the zones that the outlets of our languages name.
_ZONES = {
    "BST": 1, "WEST": 1, "CET": 1, "MEZ": 1, "CEST": 2, "MESZ": 2, "EET": 2, "EEST": 3, "BRT": -3, "ART": -3,
    "EDT": -4, "EST": -5, "CDT": -5, "CST": -6, "MDT": -6, "MST": -7, "PDT": -7, "PST": -8,
    "UT": 0, "GMT": 0, "WET": 0, "MSK": 3, "TRT": 3, "WAT": 1, "SAST": 2, "EAT": 3, "WIB": 7, "SGT": 8, "HKT": 8,
    "AWST": 8, "JST": 9, "KST": 9, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13,
}  # fmt: skip
# Names that stand for winter and summer time alike.
_PLACES = {"ET": "America/New_York", "CT": "America/Chicago", "PT": "America/Los_Angeles", "UK": "Europe/London"}


def parse_moment(value: str) -> Moment | None:
    """The moment that `value` states, or None where it states none that is certain.

    Read are ISO 8601 (from year to second), RFC 822, seconds since 1970, and days in figures or with the month's name
    in any of our languages, with a time and a zone or without. A time without a zone is taken as UTC; with one
    that is unknown or ambiguous ("IST") only the day is kept. "03/04/2025" is None: nobody knows which is the month.
    """
    value = " ".join(value.split())[:80]
    for spelling, usual in _RESPELT:
        value = spelling.sub(usual, value)
    if (before := _BEFORE_FIGURES.match(value)) and before[1].lower() in cues().before_date:
        value = value[before.end() :]
    try:
        if epoch := _EPOCH.fullmatch(value):
            return Moment(datetime.fromtimestamp(int(epoch[1]), UTC))
        clock = _CLOCK.search(value)
        written = value[: clock.start()] if clock else value
        day = _from_numbers(written) or _from_slashes(written) or _from_names(written)
        if day is None and clock and (midnight := _from_mail(f"{written} 00:00")):  # its reader knows few zones
            day = Moment(midnight.at, Precision.DAY)
        moment = _from_mail(value) if day is None else _at(day, clock) if clock else day
    except ValueError, OverflowError:
        return None
    return moment if moment and moment.at.year >= years.FIRST_OF_FOOTBALL else None


def is_to_come(moment: Moment | None, now: float | None = None) -> bool:
    """Whether nothing can have been published then yet; up to a day ahead it may be a local time without its zone."""
    return moment is not None and moment.at.timestamp() > (time.time() if now is None else now) + _DAY


def believed(moment: Moment | None, now: float | None = None) -> Moment | None:
    """The date that a page or a feed gives, if it can be true of what is seen `now` (seconds since 1970)."""
    return moment if moment and moment.at.year >= years.FIRST_OF_THE_WEB and not is_to_come(moment, now) else None


def is_date(value: str) -> bool:
    """Whether a row's value states a moment, and not what programs make of 0, or of seconds taken for milliseconds."""
    moment = parse_moment(value)
    return moment is not None and not -_DAY <= moment.at.timestamp() < _CLOCK_START


def as_crawled(document: Document) -> Document:
    """The document without its date, where that was yet to come when it was fetched."""
    if document.fetched is None:
        return document
    at = document.fetched.timestamp()
    at += 0 if at % _DAY else _DAY  # midnight stands for a whole day
    return replace(document, published=None) if is_to_come(document.published, at) else document


def check_date(value: str | None, called: str) -> None:
    """Raise Misused where what was given as a date of publication is none; `called` is where it was given."""
    if value is None:
        return
    moment = parse_moment(value)
    if moment is None:
        raise Misused(f"{called} {value!r} is no date that is certain. Write it as 2025-06-09.")
    if is_to_come(moment):
        raise Misused(f"{called} {value!r} is yet to come. Give the day on which the text was published.")


def check_published(document: Document) -> None:
    """Raise DocumentSkipped for a document dated ahead: kept, it would be the latest news until then."""
    if is_to_come(document.published):
        raise skipped(document.key, Reason.DATED_AHEAD, f"Its date is {document.published}")


def _from_numbers(value: str) -> Moment | None:
    match = _ISO.fullmatch(value) or _DOTTED.fullmatch(value) or _COMPACT.fullmatch(value)
    if match is None:
        return None
    day, month = match["day"], match["month"]
    precision = Precision.DAY if day else Precision.MONTH if month else Precision.YEAR
    return Moment(datetime(int(match["year"]), int(month or 1), int(day or 1), tzinfo=UTC), precision)


def _from_slashes(value: str) -> Moment | None:
    """A day such as "16/07/2025", where only one of its numbers can be the month."""
    match = _SLASHED.fullmatch(value)
    if match is None:
        return None
    month, day = sorted((int(match[1]), int(match[2])))
    return Moment(datetime(int(match[3]), month, day, tzinfo=UTC), Precision.DAY) if day > 12 or day == month else None


def _at(day: Moment, clock: re.Match[str]) -> Moment | None:
    if day.precision is not Precision.DAY:
        return None
    hour = int(clock["hour"])
    if clock["half"]:
        hour = hour % 12 + (12 if clock["half"] in "pP" else 0)
    local = day.at.replace(hour=hour, minute=int(clock["minute"]), second=int(clock["second"] or 0))
    offset = _offset(clock) if clock["offset"] else _zone_offset(clock["zone"] or "", local)
    return day if offset is None else Moment(local - offset, Precision.SECOND if clock["second"] else Precision.MINUTE)


def _zone_offset(written: str, local: datetime) -> timedelta | None:
    """None for a zone that can't be placed. Their names end in T; other words behind a time ("Uhr") are no zones."""
    name = written.upper()
    if name in _PLACES or "/" in name:
        try:
            return local.replace(tzinfo=ZoneInfo(_PLACES.get(name, written))).utcoffset()
        except ZoneInfoNotFoundError, OSError:
            return None
    return timedelta(hours=_ZONES.get(name, 0)) if name in _ZONES or not name.endswith("T") else None


def _offset(clock: re.Match[str]) -> timedelta:
    digits = clock["offset"][1:].replace(":", "")
    hours, minutes = divmod(int(digits), 100) if len(digits) > 2 else (int(digits), 0)
    if hours > 14 or minutes > 59:
        raise ValueError(clock["offset"])
    return timedelta(hours=hours, minutes=minutes) * (-1 if clock["offset"][0] == "-" else 1)


def _from_mail(value: str) -> Moment | None:
    """The rarer forms of RFC 822 and its kin: "09 Jun 25 14:05 +0200", "Mon Jun 09 14:05:00 +0000 2025"."""
    if ":" not in value:
        return None
    # Imported here, as few dates need it and it costs more than the rest of this module.
    from email.utils import parsedate_to_datetime

    try:
        at = parsedate_to_datetime(value)
    except TypeError, ValueError, IndexError:
        return None
    at = at.replace(tzinfo=UTC) if at.tzinfo is None else at.astimezone(UTC)
    return Moment(at, Precision.SECOND if value.count(":") > 1 else Precision.MINUTE)


def _from_names(value: str) -> Moment | None:
    """A day with the month's name: "9 giugno 2025", "June 9, 2025", "9. Juni 2025", "June 2025"."""
    for form in cues().named_dates:
        match = form.fullmatch(value)
        if match and (month := cues().months.get(match["name"].lower())):
            day = match.groupdict().get("day")
            at = datetime(int(match["year"]), month, int(day or 1), tzinfo=UTC)
            return Moment(at, Precision.DAY if day else Precision.MONTH)
    return None

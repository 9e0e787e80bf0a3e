"""Is this installation sound, and the ledger with it? Every finding says what was seen and, if wrong, what to do."""

import os
import platform
import shutil
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from importlib import metadata
from pathlib import Path

from mercato import settings
from mercato.errors import DataFileError, LedgerError, MercatoError, NotFound, described
from mercato.interfaces.opening import ledger_place, rates_path
from mercato.interfaces.wording.windows import assumed
from mercato.ledger.address import shown
from mercato.model.counting import counted
from mercato.settings import REGISTER, SETTINGS, Setting, home, register_path
from mercato.version import __version__
lazy from mercato.extraction import confidence
lazy from mercato.extraction.learned.judge import chosen_judge
lazy from mercato.forecasting.tables import open_tables, store_place
lazy from mercato.interfaces.readers import model_address, model_key, model_prices
lazy from mercato.ledger import Ledger
lazy from mercato.ledger.checks import upgrade_mends
lazy from mercato.register import load_register
lazy from mercato.rumours.rates import load_rates
lazy from mercato.rumours.store import RumourStore
lazy from mercato.sources.fetch import timeout_seconds
lazy from mercato.sources.files import max_bytes

LOW_DISK = 100_000_000
"""Bytes below which a run may not fit; an article of 2,000 characters with four claims takes some 9,400."""


@dataclass(frozen=True, slots=True)
class Finding:
    """One thing looked at. `advice` is what to do, and empty where all is well."""

    section: str
    name: str
    value: str
    advice: str = ""

    @property
    def wrong(self) -> bool:
        """Whether something has to be done."""
        return bool(self.advice)


def examine(ledger: Path | str | None = None) -> list[Finding]:
    """Look at everything; `ledger` is another than the user's own: a file, or a server's address.

    What fails is a finding; only a ledger's address of another form raises Misused.
    """
    place = ledger_place(ledger)
    path = place if isinstance(place, str) else place.expanduser().absolute()
    return [
        *_guarded("versions", "versions", _versions),
        *_guarded("settings", "settings", _settings),
        *_guarded("places", "places", lambda: _places(path)),
        *_guarded("places", "rates", _rates),
        *_guarded("register", "contents", _register),
        *_guarded("ledger", "contents", lambda: _ledger(path, named=ledger is not None)),
        *_guarded("ledger", "outcomes and forecasts", lambda: _outcomes(path)),
    ]


def check_outcomes(ledger: Path | str) -> Path | None:
    """The file of outcomes and forecasts beside a ledger's, where there is one. Raises LedgerError if it is damaged."""
    if isinstance(ledger, str) or not ledger.name or not os.access(place := store_place(ledger), os.F_OK):
        return None
    with closing(open_tables(place, create=False)) as tables:
        if tables.rows("PRAGMA integrity_check") != [("ok",)]:
            raise LedgerError(f"{place} is damaged. Move it away and restore a backup.")
    return Path(place)


def _guarded(section: str, name: str, look: Callable[[], Iterator[Finding]]) -> list[Finding]:
    """What was found up to a failure, and the failure itself."""
    found = []
    try:
        for finding in look():
            found.append(finding)
    except MercatoError as error:
        found.append(Finding(section, name, "can't be read", str(error)))
    except OSError as error:
        found.append(Finding(section, name, "can't be looked at", f"{error}: check the rights and the disk."))
    except Exception as error:  # a doctor that falls ill helps nobody
        found.append(Finding(section, name, described(error), "Install mercato again; if it stays, report it."))
    return found


def _versions() -> Iterator[Finding]:
    yield Finding("versions", "mercato", __version__)
    yield Finding("versions", "Python", f"{platform.python_version()} on {platform.platform()}")
    yield from _guarded("versions", "SQLite", _sqlite)
    for name in _libraries():
        try:
            yield Finding("versions", name, metadata.version(name))
        except metadata.PackageNotFoundError:
            yield Finding("versions", name, "missing", f"Install it: pip install {name}")


def _sqlite() -> Iterator[Finding]:
    from mercato.ledger.sqlite import check_sqlite_version, sqlite_version

    version = sqlite_version()
    try:
        check_sqlite_version(version)
        yield Finding("versions", "SQLite", version)
    except MercatoError as error:
        yield Finding("versions", "SQLite", version, str(error))


def _libraries() -> list[str]:
    """The libraries that mercato was installed to need."""
    try:
        needed = metadata.requires("mercato") or []
    except metadata.PackageNotFoundError:
        return ["apsw", "click", "msgspec", "rich"]
    plain = [line for line in needed if "extra ==" not in line]
    return sorted("".join(c if c.isalnum() or c in "-_." else " " for c in line).split()[0] for line in plain)


def _settings() -> Iterator[Finding]:
    for setting in SETTINGS:
        origin = "set" if os.environ.get(setting.variable) else "default"
        advice = _refusal(setting) if origin == "set" else ""
        value = "(not shown)" if setting.secret and setting.value else shown(setting.value) or "(empty)"
        yield Finding("settings", setting.variable, f"{value} ({origin})", advice)


def _refusal(setting: Setting) -> str:
    """What the commands that use a setting would say against it; nothing where they take it."""
    uses: dict[Setting, Callable[[], object]] = {
        settings.TIMEOUT: timeout_seconds,
        settings.MAX_BYTES: max_bytes,
        settings.THRESHOLD: lambda: confidence.least(0.0),
        settings.CONFIDENCE: confidence.chosen,
        settings.NETWORK: chosen_judge,
        settings.MODEL_URL: model_address,
        settings.MODEL_KEY: model_key,
        settings.MODEL_TIMEOUT: lambda: timeout_seconds(setting),
        settings.MODEL_PRICE: model_prices,
    }
    try:
        if use := uses.get(setting):
            use()
    except MercatoError as error:
        return str(error)
    return ""


def _places(ledger: Path | str) -> Iterator[Finding]:
    yield Finding("places", "home", _described(home()), _unwritable(home()))
    missing = REGISTER.value and not os.access(register_path(), os.F_OK)
    advice = f"Only the shipped register is used. Correct {REGISTER.variable}, or run `mercato register update`."
    yield Finding("places", "register", _described(register_path()), advice if missing else "")
    if isinstance(ledger, Path):
        yield from _files(ledger)
    else:
        yield Finding("places", "ledger", shown(ledger))


def _files(ledger: Path) -> Iterator[Finding]:
    yield Finding("places", "ledger", _described(ledger), _unwritable(ledger))
    for suffix, what in (("-wal", "write-ahead log"), (".lock", "lock")):
        beside = ledger.with_name(ledger.name + suffix)
        if os.access(beside, os.F_OK):
            yield Finding("places", what, _described(beside))
    free = shutil.disk_usage(_nearest_existing(ledger)).free
    advice = f"Free some space on the disk of {ledger.parent}." if free < LOW_DISK else ""
    yield Finding("places", "free space", f"{free:,} bytes", advice)


def _described(path: Path) -> str:
    if not os.access(path, os.F_OK):
        return f"{path} (not there yet)"
    return f"{path}" if path.is_dir() else f"{path} ({path.stat().st_size:,} bytes)"


def _nearest_existing(path: Path) -> Path:
    return next(place for place in (path, *path.absolute().parents) if os.access(place, os.F_OK))


def _unwritable(path: Path) -> str:
    """What to do where the file can't be written, or can't be made in its nearest existing folder."""
    place = _nearest_existing(path)
    if place != path and not place.is_dir():
        return f"{place} is not a folder: set MERCATO_HOME or MERCATO_LEDGER to a place that can exist."
    needed = os.W_OK | (os.X_OK if place.is_dir() else 0)
    return (
        "" if os.access(place, needed) else f"No right to write to {place}: change it, or set MERCATO_HOME elsewhere."
    )


def _rates() -> Iterator[Finding]:
    try:
        if os.access(rates_path(), os.F_OK) and (days := load_rates(rates_path()).days):
            yield Finding("places", "rates", f"{rates_path()} ({days[0]} to {days[-1]})")
    except DataFileError as error:
        yield Finding("places", "rates", str(error), f"`mercato rates update` makes {rates_path()} anew.")


def _outcomes(ledger: Path | str) -> Iterator[Finding]:
    if place := check_outcomes(ledger):
        yield Finding("ledger", "outcomes and forecasts", _described(place))


def _register() -> Iterator[Finding]:
    register = load_register()
    yield Finding(
        "register",
        "contents",
        f"{len(register.people):,} people, {len(register.clubs):,} clubs, {len(register.outlets):,} outlets",
    )
    name = register.calendar.current(datetime.now(UTC).date()).name
    known = ", ".join(sorted(window.country for window in register.windows if window.name == name))
    # No fault of the installation: everything works on the assumed days.
    yield Finding("register", "window", assumed(register, [name]) or f"{name}: known for {known}, assumed elsewhere")


def _ledger(place: Path | str, named: bool) -> Iterator[Finding]:
    try:
        ledger = Ledger.open(place, create=False)
    except NotFound:
        if named:
            raise
        yield Finding("ledger", "contents", "none yet; `mercato read ARTICLE` starts one")
        return
    with ledger:
        held = ledger.counts()
        yield Finding(
            "ledger",
            "contents",
            f"{counted(held.articles, 'article')} in {counted(held.documents, 'version')}, "
            f"{counted(held.readings, 'reading')}, {counted(held.claims, 'claim')}, {counted(held.skips, 'skip')}",
        )
        yield from _guarded("ledger", "rumours", lambda: _rumours(ledger))
        problems, unsafe = ledger.integrity_check(), ledger.durability_check()
    restore = f"Keep a copy of {shown(place)}, then restore it from a backup."
    advice = "Run `mercato ledger upgrade`." if upgrade_mends(problems) else restore
    for problem in problems:
        yield Finding("ledger", "integrity", problem, advice)
    for risk in unsafe:
        yield Finding("ledger", "durability", risk, "Change the setting in the server's postgresql.conf.")
    if not problems:
        yield Finding("ledger", "integrity", "ok")


def _rumours(ledger: Ledger) -> Iterator[Finding]:
    due = RumourStore(ledger, load_register()).due()
    if due.why:
        advice = "Run `mercato ledger upgrade`, or the next question on rumours waits for it." if due.is_long else ""
        yield Finding("ledger", "rumours", f"{due.articles:,} articles are to be joined anew, as {due.why}", advice)
    elif due.articles:
        yield Finding("ledger", "rumours", f"{due.articles:,} articles not joined yet; the next question joins them")
    else:
        yield Finding("ledger", "rumours", "joined")

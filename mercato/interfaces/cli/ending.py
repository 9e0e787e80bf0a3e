"""SIGTERM, as `timeout`, systemd and containers send it: a command tidies up as at Ctrl-C, and then dies of it."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager

GRACE = 5.0
"""Seconds for tidying up; Docker kills after ten."""


@contextmanager
def tidy_at_sigterm() -> Iterator[None]:
    """Let the signal unwind what runs inside, unless whoever called us has a use for it or ignores it.

    SIGHUP, which a terminal sends as it closes, is taken for SIGTERM.
    """
    if threading.current_thread() is not threading.main_thread() or signal.getsignal(signal.SIGTERM) != signal.SIG_DFL:
        yield
        return
    signal.signal(signal.SIGTERM, _unwind)
    if (at_hangup := signal.getsignal(signal.SIGHUP)) == signal.SIG_DFL:  # not under `nohup`
        signal.signal(signal.SIGHUP, lambda *_: signal.raise_signal(signal.SIGTERM))
    try:
        yield
    finally:
        if signal.signal(signal.SIGTERM, signal.SIG_DFL) == signal.SIG_IGN:  # as `_unwind` leaves it
            _die()
        signal.signal(signal.SIGHUP, at_hangup)


def _unwind(*_: object) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # `timeout` sends it twice: to us, and to the group
    signal.signal(signal.SIGALRM, _die)
    signal.setitimer(signal.ITIMER_REAL, GRACE)
    raise KeyboardInterrupt


def _die(*_: object) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.raise_signal(signal.SIGTERM)

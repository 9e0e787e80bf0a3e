"""One round: hold the rules against what is new, then send what is due."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from typing import TYPE_CHECKING

from mercato.interfaces.alerts.comebacks import from_comebacks
from mercato.interfaces.alerts.finding import (
    Alert,
    from_called_off,
    from_forecasts,
    from_lists,
    from_put_back,
    from_retractions,
    from_rumours,
)
from mercato.interfaces.alerts.outbox import Delivery, Outbox, State
from mercato.interfaces.alerts.rules import Event, Rule
from mercato.interfaces.alerts.sending import LoginRefused, Send, send
from mercato.rumours.book import RumourBook
from mercato.rumours.called_off import called_off
from mercato.rumours.listed import ended_by_lists
from mercato.rumours.put_back import put_back
from mercato.rumours.retractions import comebacks, retractions
from mercato.sources.post import MaybeDelivered, NotDelivered

if TYPE_CHECKING:
    from mercato.forecasting.forecasts import Forecast


@dataclass(slots=True)
class Round:
    """What a round did."""

    found: int = 0
    unsure_before: int = 0
    ended: Counter[State] = field(default_factory=Counter)
    told: list[tuple[Delivery, State, str]] = field(default_factory=list)


def find(
    book: RumourBook, begins: Mapping[Rule, datetime], forecasts: Sequence[tuple[datetime, Forecast]] = ()
) -> Iterator[tuple[Rule, list[Alert]]]:
    """Each rule with what it finds since its moment. What is retracted, put back or ended is sought once for all."""
    asking = {rule: since for rule, since in begins.items() if Event.RETRACTION in rule.events}
    retracted = cache(lambda: list(retractions(book, min(asking.values()))))
    told_again = cache(lambda: list(comebacks(book, min(asking.values()))))
    hearing = {rule: since for rule, since in begins.items() if {Event.NEWS, Event.DENIAL} & set(rule.events)}
    ended = cache(lambda: list(called_off(book, min(hearing.values()))))
    listed = cache(lambda: list(ended_by_lists(book, min(hearing.values()))))
    back = cache(lambda: list(put_back(book, min(hearing.values()))))
    for rule, since in begins.items():
        found = list(from_rumours(book, rule, since))
        if rule in hearing:
            found += from_put_back(book, back(), rule, since)
            found += from_called_off(book, ended(), rule, since)
            found += from_lists(book, listed(), rule, since)
        if rule in asking:
            found += from_retractions(book, retracted(), rule, since)
            found += from_comebacks(book, told_again(), rule, since)  # after the news, which may have told of it
        yield rule, [*found, *from_forecasts(book, forecasts, rule, since)]


def take_in(
    book: RumourBook,
    rules: Iterable[Rule],
    outbox: Outbox,
    *,
    since: datetime | None = None,
    forecasts: Sequence[tuple[datetime, Forecast]] = (),
) -> int:
    """Hold every rule against what is new to it; how many alerts were new.

    A rule that is new begins at `since`, else when it was added, else now: nobody wants years of old news.
    """
    now = book.now
    lags = book.is_joined() and book.lags
    begins = {rule: outbox.begin_at(rule.name, since) or now for rule in rules}
    found = find(book, begins, forecasts)
    return sum(outbox.add(rule.name, begins[rule], now, alerts, rule.to, lags=lags) for rule, alerts in found)


def send_due(
    outbox: Outbox,
    now: datetime,
    way: Send = send,
    watch: Callable[[Delivery, State, str], None] | None = None,
    stopped: Callable[[], bool] = lambda: False,
) -> Round:
    """Send what is due, until `stopped`. Each is written down before it is tried and after; none is sent twice."""
    done = Round(unsure_before=outbox.recover())
    refusal = ""
    away: set[str] = set()
    for delivery in outbox.due(now):
        if stopped():
            break
        if (delivery.receiver in away and delivery.is_early(now)) or not outbox.begin(delivery, now):
            continue
        try:
            if refusal and delivery.receiver.startswith("mail:"):
                raise LoginRefused(refusal)  # counts as a try, so that all wait for the same later round
            way(delivery)
        except NotDelivered as fault:
            state, told = outbox.later(delivery, str(fault), now, fault.wait), str(fault)
            away.add(delivery.receiver)
            if isinstance(fault, LoginRefused):
                refusal = told
            if fault.wait:
                outbox.hold(delivery.receiver, now + timedelta(seconds=fault.wait))
        except MaybeDelivered as fault:
            state, told = State.UNSURE, str(fault)
            outbox.end(delivery, state, told)
        else:
            state, told = State.SENT, ""
            outbox.end(delivery, state)
        done.ended[state] += 1
        done.told.append((delivery, state, told))
        if watch is not None:
            watch(delivery, state, told)
    return done

"""Requests that read are answered in turns, and none of them can keep the others out."""

import asyncio
from contextlib import suppress

import pytest

from mercato.interfaces.api.edges import InTurns

NEVER = 3_600.0


class Stalling:
    """An application whose requests are called by their paths, and go on only when they are told to."""

    def __init__(self, turn):
        self.begun, self.orders, self.tasks = [], {}, {}
        self._served = InTurns(self._answer, turn)

    async def _answer(self, scope, _receive, send):
        self.begun.append(scope["path"])
        while (order := await self.orders[scope["path"]].get()) != "end":
            if order == "fail":
                raise LookupError(order)
            await send({"type": "http.response.start"})

    async def ask(self, *paths, method="GET", query=b""):
        async def stalled(_message):
            await asyncio.Event().wait()

        async def asked(path):
            with suppress(LookupError):
                scope = {"type": "http", "method": method, "path": path, "query_string": query}
                await self._served(scope, None, stalled)

        for path in paths:
            self.orders[path] = asyncio.Queue()
            self.tasks[path] = asyncio.create_task(asked(path))
        await settled()

    async def tell(self, path, order):
        if order == "cancel":
            self.tasks[path].cancel()
        self.orders[path].put_nowait(order)
        await settled()


async def settled():
    for _ in range(20):
        await asyncio.sleep(0)


@pytest.mark.parametrize("order", ["end", "fail", "cancel", "send to a client that has stalled"])
def test_the_next_alone_begins_when_one_is_through(order):
    async def story():
        app = Stalling(NEVER)
        await app.ask("a", "b", "c")
        assert app.begun == ["a"]
        await app.tell("a", order)
        assert app.begun == ["a", "b"]
        await app.tell("a", "cancel")
        assert app.begun == ["a", "b"]

    asyncio.run(story())


def test_one_that_gives_up_while_it_waits_frees_no_turn():
    async def story():
        app = Stalling(NEVER)
        await app.ask("a", "b", "c")
        await app.tell("b", "cancel")
        assert app.begun == ["a"]
        await app.tell("a", "end")
        assert app.begun == ["a", "c"]

    asyncio.run(story())


def test_a_slow_one_is_not_waited_for_and_gives_way_only_once():
    async def story():
        app = Stalling(0)
        await app.ask("a", "b")
        assert app.begun == ["a", "b"]
        await app.tell("a", "end")
        assert app.tasks["a"].result() is None  # a lock that is given back twice raises

    asyncio.run(story())


def test_who_writes_neither_waits_nor_holds_up():
    async def story():
        app = Stalling(NEVER)
        await app.ask("sent", method="POST")
        await app.ask("a")
        await app.ask("sent later", method="POST")
        assert app.begun == ["sent", "a", "sent later"]

    asyncio.run(story())


def test_those_who_wait_for_a_past_day_hold_up_nobody():
    async def story():
        app = Stalling(NEVER)
        await app.ask("then", "then too", query=b"club=Gent&as_of=2025-07-01")
        await app.ask("a", "b", query=b"club=Gent&as_of=")
        assert app.begun == ["then", "then too", "a"]

    asyncio.run(story())

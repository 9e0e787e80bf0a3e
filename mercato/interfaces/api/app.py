"""The application that `mercato serve` runs: API, pages, feeds and exports of one ledger."""

import logging
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, get_origin

from fastapi import Depends, FastAPI, Request, Response
from fastapi.dependencies.models import Dependant
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.middleware.gzip import GZipMiddleware

from mercato.errors import DocumentSkipped, LedgerAway, LedgerBusy, MercatoError, Misused, NotFound
from mercato.interfaces.api import judging, live, reading, said, writing
from mercato.interfaces.api.edges import HeadAlone, Limits, Unchanged
from mercato.interfaces.api.envelope import Failure, failure
from mercato.interfaces.desk import Desk
from mercato.version import __version__
lazy from mercato.interfaces.web import visit

PREFIX = "/api/v1"
_GZIP_FROM = 1_000
_GZIP_LEVEL = 4  # the highest, which is the default, takes longer for a page that is hardly smaller
_LOG = logging.getLogger("mercato.serve")
_ABOUT = (
    "Everything that mercato has read and joined: rumours, claims with their words, documents, sources, changes. "
    "Read-only, except with a token."
)
_FAILS: dict[int | str, dict[str, Any]] = {
    code: {"model": Failure, "description": said}
    for code, said in (
        (400, "Asked wrongly."),
        (404, "Not there."),
        (414, "The address is too long."),
        (422, "A value has the wrong form."),
        (503, "The ledger is being written, or its server is away; ask again."),
    )
}
_WRITE_FAILS: dict[int | str, dict[str, Any]] = {
    code: {"model": Failure, "description": said}
    for code, said in ((401, "No token, or another."), (403, "Read-only."), (413, "Too long."))
}


def create_app(desk: Desk, token: str = "", hosts: Collection[str] = ()) -> FastAPI:
    """The application over a desk. Without a token nothing can be written. `hosts` are the names it answers to."""
    # The pages that FastAPI brings load scripts from elsewhere: they are off.
    app = FastAPI(
        title="mercato", version=__version__, description=_ABOUT, openapi_url=f"{PREFIX}/openapi.json",
        docs=None, redirect_slashes=False,
    )  # fmt: skip
    app.state.desk, app.state.token = desk, token
    app.state.is_ending = lambda: False
    for room in (reading, judging, said, live):
        app.include_router(room.router, prefix=PREFIX, responses=_FAILS, dependencies=[Depends(_nothing_unknown)])
    app.include_router(writing.router, prefix=PREFIX, responses=_FAILS | _WRITE_FAILS)
    _add_pages(app)
    app.add_exception_handler(MercatoError, _known)
    app.add_exception_handler(RequestValidationError, _malformed)
    app.add_exception_handler(HTTPException, _http)
    app.add_exception_handler(Exception, _fault)
    app.add_middleware(Unchanged)
    app.add_middleware(GZipMiddleware, minimum_size=_GZIP_FROM, compresslevel=_GZIP_LEVEL)
    app.add_middleware(HeadAlone, but=f"{PREFIX}/events")
    app.add_middleware(Limits, hosts=frozenset(hosts))
    return app


def _add_pages(app: FastAPI) -> None:
    from mercato.interfaces.web import claims, feeds, judging, pages, stories, visit

    for room in (pages, claims, stories, judging, feeds):
        app.include_router(room.router, include_in_schema=False)
    app.mount("/static", visit.static_files())


async def _nothing_unknown(request: Request) -> None:
    """Raise Misused for a parameter or a second value that is not taken: passed over, it gives a wrong answer."""
    taken = dict(sorted(_parameters(request.scope["route"].dependant)))
    for name in request.query_params:
        if name not in taken:
            raise Misused(f"{name[:40]!r} is no parameter of this address. It takes: {', '.join(taken)}.")
        if not taken[name] and len(set(request.query_params.getlist(name))) > 1:
            raise Misused(f"`{name}` takes one value, and was given several. Ask once for each.")


def _parameters(asked: Dependant) -> Iterator[tuple[str, bool]]:
    """Each by its name, and whether it may be repeated."""
    yield from ((field.alias, get_origin(field.field_info.annotation) is list) for field in asked.query_params)
    for part in asked.dependencies:
        yield from _parameters(part)


def _failed(request: Request, status: int, errors: Sequence[str]) -> Response:
    """An error in the form of what was asked for: JSON from the API, else a page."""
    if request.url.path.startswith("/api/") or request.query_params.get("format") == "json":
        return failure(status, errors)

    return visit.error_page(request, status, errors)


async def _known(request: Request, error: Exception) -> Response:
    match error:
        case NotFound():
            status = 404
        case Misused():
            status = 400
        case DocumentSkipped():
            status = 422
        case LedgerBusy():
            status = 503
        case _:
            _LOG.error("%s", error)
            # What it says may name files of this machine.
            said = "The ledger can't be used at the moment; the server's log says why."
            return _failed(request, 503 if isinstance(error, LedgerAway) else 500, [said])
    return _failed(request, status, [str(error)])


async def _malformed(request: Request, error: Exception) -> Response:
    assert isinstance(error, RequestValidationError)
    return _failed(request, 422, [_wrong(row) for row in error.errors()])


def _wrong(row: Mapping[str, Any]) -> str:
    """One value of the wrong form, by its name; a body that is wrong as a whole has none."""
    names = [part for part in row["loc"][1:] if isinstance(part, str)]
    if not names:
        return "The body is no JSON object. Send one, with `Content-Type: application/json`."
    return f"{'.'.join(names)}: {row['msg']}."


async def _http(request: Request, error: Exception) -> Response:
    assert isinstance(error, HTTPException)
    said = {404: f"There is nothing at {request.url.path[:200]}.", 405: f"{request.method} is not for this address."}
    detail = said.get(error.status_code, error.detail)
    response = _failed(request, error.status_code, [str(detail)])
    response.headers.update(error.headers or {})
    return response


async def _fault(request: Request, error: Exception) -> Response:
    _LOG.error("%s %s", request.method, request.url.path, exc_info=error)
    return _failed(request, 500, ["Something went wrong here; the server's log says what."])

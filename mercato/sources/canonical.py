"""Canonical addresses: two ways to write the address of one article become one, so that it is read once."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, quote, unquote, unquote_to_bytes, urlencode, urlsplit, urlunsplit

from mercato.errors import DataFileError
from mercato.model.yaml_files import load_sections
from mercato.sources.cues import cues

TRACKING_FILE = Path(__file__).parent / "data" / "tracking.yaml"
_DEFAULT_PORTS = {"http": 80, "https": 443}
_SAFE_IN_PATH = ":@!$&'()*+,;=~-._"
MAX_ADDRESS = 2_000
# The file that a server gives for a folder: `/index.php` is `/`.
_INDEX_FILE = re.compile(r"(?:^|/)(?:index|default)\.(?:php|[sx]?html?|aspx?|jsp|cfm)$", re.IGNORECASE)
_SCRIPT = re.compile(r"\.(?:php|aspx?|jsp|cfm)$", re.IGNORECASE)
# What a script writes for a value that it lacks, and the lists of WordPress.
_NO_ARTICLE = re.compile(r"(?:.*/)?(?:undefined|null)|(?P<lists>category|tag)/[^/]+")
_LANGUAGE_FOLDER = re.compile(r"[a-z]{2}(?:[-_][a-z]{2})?", re.IGNORECASE)
# A folder that is named as sections are: in words, maybe with a small number ("ligue-1"), but by no id or date.
_WORDS = re.compile(r"(?:\d[-_])?[^\W\d_]+(?:[-_](?:[^\W\d_]+|\d\d?))*")
_BETWEEN_WORDS = re.compile(r"[-_/]")
# What is hung on an article's address for another form of it.
_FORM = re.compile(r"(?:index\.)?(?:amp|print|lite)(?:\.html|/\d\d?)?")
_SAME_TEXT = re.compile(r"comment|(?<!\d)0?[01]$")  # in the mark of a page
_ID = re.compile(r"[a-z]{0,3}[\da-f-]{5,40}")
_ID_NAME = re.compile(r"(?:(?i:article|story|news|post|item)_?)?(?i:id)")
_HEADLINE_WORDS = 3
_ARCHIVED = re.compile(r"https?://web\.archive\.org/web/\d{1,14}(?:[a-z]{2}_)?/(?:(https?)://?)?(.+)")
_AMP_CACHE = re.compile(
    r"https?://(?:(?:[\w-]+\.)?(?:cdn\.ampproject\.org|bing-amp\.com)/[cv]|(?:www\.)?google(?:\.[a-z]{2,3}){1,2}/amp)"
    r"/(s/)?(?:amp\.)?([\w-]+\..+)"
)


@dataclass(frozen=True, slots=True)
class Tracking:
    """The parameters that are dropped: whole names, beginnings of names, and names on one site.

    `services` are the hosts of search services, with the parameters that hold the address which a link leads to.
    """

    names: frozenset[str]
    prefixes: tuple[str, ...]
    sites: dict[str, frozenset[str]]
    services: dict[str, list[str]]

    def is_tracking(self, parameter: str, host: str) -> bool:
        """Whether a parameter of an address on `host` only says where the reader came from."""
        name = parameter.lower()
        if name in self.names or name.startswith(self.prefixes):
            return True
        return any(name in named for site, named in self.sites.items() if host == site or host.endswith(f".{site}"))


@cache
def tracking() -> Tracking:
    """The shipped table; read once."""
    return load_tracking(TRACKING_FILE)


def load_tracking(path: Path) -> Tracking:
    """Read and check a table of tracking parameters; DataFileError names what is wrong in it."""
    raw = load_sections(path, ("prefixes", "names", "sites", "services"))
    for table in ("sites", "services"):
        if not isinstance(raw[table], dict):
            raise DataFileError(f"{path}: `{table}` must map a host to its parameters.")
    return Tracking(
        names=frozenset(_words(path, "names", raw["names"])),
        prefixes=tuple(_words(path, "prefixes", raw["prefixes"])),
        sites={str(site): frozenset(_words(path, f"sites.{site}", named)) for site, named in raw["sites"].items()},
        services={str(host): _words(path, f"services.{host}", named) for host, named in raw["services"].items()},
    )


def _words(path: Path, where: str, value: Any) -> list[str]:
    if not isinstance(value, list) or not value:
        raise DataFileError(f"{path}, {where}: must be a list of parameter names, with one at least.")
    for word in value:
        if not isinstance(word, str) or not word or word != word.strip().lower():
            raise DataFileError(f"{path}, {where}, entry {word!r}: must be a name in lower case, trimmed.")
    return value


def canonical_address(address: str) -> str | None:
    """The one form of an address: host in lower case, no default port, no fragment, no tracking parameters.

    Parameters that stay keep their order, since some sites need it. A trailing slash of the path stays too: servers may
    tell the two apart, and a page says itself which one is meant. None where `address` is no http(s) address, or is
    longer than 2,000 characters.
    """
    if len(address) > MAX_ADDRESS:
        return None
    try:
        parts = urlsplit(address.strip())
        host, port = parts.hostname, parts.port
    except ValueError:
        return None
    scheme = parts.scheme.lower()
    if scheme not in _DEFAULT_PORTS or not host or parts.username is not None or parts.password is not None:
        return None
    named = _host_in_ascii(host.rstrip("."))
    if named is None:
        return None
    place = named if port in (None, _DEFAULT_PORTS[scheme]) else f"{named}:{port}"
    return urlunsplit((scheme, place, _path(parts.path), _query(parts.query, named), ""))


def host_of(address: str) -> str:
    """The host of an address, with its port where it has one; empty where it is no address."""
    try:
        return urlsplit(address).netloc.rpartition("@")[2].lower()
    except ValueError:
        return ""


def target_of(address: str) -> str:
    """Where a search service's link leads, if its query says so; else the address itself. Both are canonical."""
    names = tracking().services.get(host_of(address).removeprefix("www."), ())
    targets = (canonical_address(value) for name, value in parse_qsl(urlsplit(address).query) if name in names)
    return next(filter(None, targets), address)


def original_of(address: str) -> str | None:
    """The address of which this is the copy in the Wayback Machine or an AMP cache, if it is one."""
    if cached := _AMP_CACHE.fullmatch(address):
        return canonical_address(f"{'https' if cached[1] else 'http'}://{cached[2]}")
    found = _ARCHIVED.fullmatch(address)
    return canonical_address(f"{found[1] or 'http'}://{found[2]}") if found else None


def is_search_service(address: str) -> bool:
    """Whether an address is at a search service, and so does not tell who published the article."""
    return host_of(address).removeprefix("www.") in tracking().services


def leads_away(asked: str, other: str) -> bool:
    """Whether an address that an article names as its own, or redirects to, is plainly not that of an article.

    Such are the front page (also of one language), a section above it, the script that shows all articles, and a gate
    (consent, login) that is told where to send us back.
    """
    try:
        article, there = urlsplit(asked), urlsplit(other)
    except ValueError:
        return False
    path, other_path = unquote(article.path).strip("/"), unquote(there.path).strip("/")
    if there.query:
        # The way back may be a parameter of a parameter, or be kept in a session by a host that only asks for consent.
        leads_back = any(f"/{path}" in unquote(value) for _, value in parse_qsl(there.query))
        return path not in ("", other_path) and (leads_back or there.netloc.startswith("consent."))
    folder, other_path = _INDEX_FILE.sub("", path), _INDEX_FILE.sub("", other_path)
    if folder == other_path:  # the same page, unless the query alone says which article
        return bool(article.query) and (not path or folder != path or _picks_article(path, article.query))
    if not other_path or _LANGUAGE_FOLDER.fullmatch(other_path):
        return True
    slip = _NO_ARTICLE.fullmatch(other_path)  # but some sites keep their articles in a folder of that name
    if slip and slip["lists"] != path.partition("/")[0] and not path.endswith(other_path.rpartition("/")[2]):
        return True
    return path.startswith(f"{other_path}/") and _is_section(other_path, path[len(other_path) + 1 :])


def is_further_page(address: str, first: str) -> bool:
    """Whether an address is another but for the number of a later page: `/2/`, `/seite-2`, `?page=2`.

    A page of comments is none: it shows the same article again.
    """
    try:
        later, one = urlsplit(address), urlsplit(first)
    except ValueError:
        return False
    path, above = later.path.rstrip("/"), one.path.rstrip("/")
    if path == above:
        added = set(parse_qsl(later.query)) - set(parse_qsl(one.query))
        marks = [f"{name.lower()}-{value}" for name, value in added]
    else:
        marks = [path.removeprefix(f"{above}/")] if path.startswith(f"{above}/") else []
    return any(cues().further_page.fullmatch(mark) and not _SAME_TEXT.search(mark) for mark in marks)


def _is_section(above: str, rest: str) -> bool:
    """Whether the beginning of a path is a section and the rest its article, not the article and a part of it."""
    if _FORM.fullmatch(rest) or not _is_in_words(above):
        return False
    if above.isalpha():
        return True
    words = _words_in(above.rpartition("/")[2])
    is_headline = (words >= _HEADLINE_WORDS and words > _words_in(rest)) or (words > 1 and _ID.fullmatch(rest))
    return not is_headline and not cues().further_page.fullmatch(rest)


def _picks_article(path: str, query: str) -> bool:
    """Whether a path names no article and its query does: `/story.php?n=12`, `/story?id=7`."""
    name = _SCRIPT.sub("", path)
    if not _is_in_words(name) or _words_in(name.rpartition("/")[2]) >= _HEADLINE_WORDS:
        return False
    # One digit is a switch ("rss=1"), and behind a path that is no script any number may be a campaign's.
    return any(_ID_NAME.fullmatch(key) or (name != path and value[1:].isdigit()) for key, value in parse_qsl(query))


def _is_in_words(path: str) -> bool:
    return all(_WORDS.fullmatch(folder) for folder in path.split("/"))


def _words_in(path: str) -> int:
    return len(_BETWEEN_WORDS.split(path))


def _host_in_ascii(host: str) -> str | None:
    if ":" in host:
        return f"[{host}]"
    try:
        return host.encode("idna").decode("ascii").lower() if not host.isascii() else host.lower()
    except UnicodeError:
        return None


def _path(path: str) -> str:
    """The path with the same letters escaped however they were written; an encoded slash stays encoded."""
    return "/".join(quote(unquote_to_bytes(part), safe=_SAFE_IN_PATH) for part in path.split("/")) or "/"


def _query(query: str, host: str) -> str:
    table = tracking()
    pairs = parse_qsl(query, keep_blank_values=True, max_num_fields=None)
    kept = [(name, value) for name, value in pairs if not table.is_tracking(name, host)]
    if len(kept) == len(pairs):
        return query
    return urlencode(kept)

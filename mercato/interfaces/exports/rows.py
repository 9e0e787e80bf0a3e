"""Flat rows for tables: rumours, reports, claims and windows, with the ids that other data is joined by."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from importlib.util import find_spec
from typing import Any

from mercato.errors import Misused
from mercato.forecasting.kept import Kept
from mercato.interfaces.claims import claims_asked
from mercato.ledger import ClaimFilter
from mercato.register.records import wikidata_id
from mercato.rumours.filters import RumourFilter
from mercato.rumours.names import is_plain
from mercato.rumours.whose import people_of_claims
lazy from mercato.forecasting.hits import Hits
lazy from mercato.ledger import StoredClaim
lazy from mercato.model import Claim, Money
lazy from mercato.model.reports import Report
lazy from mercato.model.rumours import Rumour, SaidFee
lazy from mercato.register import Register, Window
lazy from mercato.rumours.book import RumourBook

Row = dict[str, Any]

TABLES = ("rumours", "reports", "claims")
"""The tables of a book; windows, which the register has, are the fourth that is exported."""


def _with_ids(*names: str) -> list[str]:
    return [name + end for name in names for end in ("", *ID_ENDINGS)]


ID_ENDINGS = ("_id", "_wikidata", "_transfermarkt")
_PURCHASE = ("purchase_low", "purchase_high", "purchase_currency", "purchase_kind")
COLUMNS = {
    "rumours": (
        "id", "kind", *_with_ids("person", "club", "from"), "window", "closes", "saga", "stage", "status",
        "independent_origins", "reports", "first", "last_news", "last_outlet", "contract", "fee_eur", "fee_eur_low",
        "fee_eur_high", "conflicts", "denials", "listed_club", "listed_day", "listed_by", "deal", "new_contract",
        "inferred_from", "confidence", "loan_return", "loan_until", "closes_assumed", "post", *_PURCHASE,
        "person_key", "came_true",
    ),
    "reports": (
        "rumour", "person", "club", "window", "document_id", "outlet", "published", "known_at", "language", "role",
        "origin", "path", "stage", "certainty", "new", "echo_of", "title", "address", "claims",
    ),
    "claims": (
        "id", "kind", *_with_ids("person", "to", "from", "club"), "role", "stage", "certainty", "deal", "fee_low",
        "fee_high", "fee_currency", "fee_kind", "until", "condition", "sources", "confidence", "words", "outlet",
        "published", "language", "title", "address", "document_id", "seen_at", "reader", "wage_low", "wage_high",
        "wage_currency", "wage_period", "length_years", "new_contract", "sell_on_percent", "loan_return", "post",
        *_PURCHASE, "window", "spell_start", "spell_end", "spell_on_loan", "person_key",
    ),
    "windows": ("country", "season", "kind", "opens", "closes"),
}  # fmt: skip
"""The names in the rows of each table: one without rows has them too."""
_WHOLE = frozenset({"independent_origins", "reports", "conflicts", "denials"})
_FIGURES = frozenset({
    "fee_eur", "fee_eur_low", "fee_eur_high", "fee_low", "fee_high", "confidence", "wage_low", "wage_high",
    "length_years", "sell_on_percent", "purchase_low", "purchase_high",
})  # fmt: skip
THREE_WAYS = frozenset({"spell_on_loan", "came_true"})
"""The columns that are true, false or empty."""


def column_type(name: str) -> type:
    """bool, int, float or str. It goes by the column's name, so that an empty one has the same as a full one."""
    if name in ("loan_return", "closes_assumed", *THREE_WAYS):
        return bool
    return int if name in _WHOLE else float if name in _FIGURES else str


def table_rows(name: str, book: RumourBook, asked: ClaimFilter | RumourFilter | None = None) -> Iterator[Row]:
    """The rows of a table at the book's moment. `asked` is a ClaimFilter for claims, else a RumourFilter.

    Raises Misused for what is no table.
    """
    if name not in TABLES:
        raise Misused(f"{name!r} is no table; there are {', '.join(TABLES)}.")
    asked = asked or (ClaimFilter() if name == "claims" else RumourFilter())
    if isinstance(asked, ClaimFilter):
        return claim_rows(book, claims_asked(book, asked))
    found = book.rumours(asked)
    if name == "reports":
        return (row for rumour in found for row in report_rows(rumour))
    return rumour_rows(book, found)


def claim_rows(book: RumourBook, claims: Sequence[StoredClaim]) -> Iterator[Row]:
    """The rows of some claims, with what no claim tells by itself."""
    people = people_of_claims(book, claims)
    return (claim_row(book.register, stored) | {"person_key": people[stored.claim.id]} for stored in claims)


def rumour_rows(book: RumourBook, rumours: Iterable[Rumour]) -> Iterator[Row]:
    """The rows of some rumours, with what only tables have."""
    hits = _hits(book)
    for rumour in rumours:
        came_true = hits.came_true(rumour) if hits else None
        yield rumour_row(book, rumour) | {"person_key": rumour.person, "came_true": came_true}


def _hits(book: RumourBook) -> Hits | None:
    """None without a list of moves, which spares reading every claim, or without the libraries that records need."""
    moves = book.listed.moves(book.moment) if isinstance(book.listed, Kept) else []
    if not moves or not find_spec("scipy"):
        return None

    return Hits(book, moves)


@dataclass(frozen=True, slots=True)
class Ids:
    """What a person or club is called elsewhere; None where not known."""

    register: str | None = None
    wikidata: str | None = None
    transfermarkt: str | None = None

    def columns(self, name: str) -> Row:
        """The three as columns `NAME_id`, `NAME_wikidata`, `NAME_transfermarkt`."""
        ids = (self.register, self.wikidata, self.transfermarkt)
        return {name + end: id_ for end, id_ in zip(ID_ENDINGS, ids, strict=True)}

    @property
    def links(self) -> list[str]:
        """Addresses that identify it on the open web."""
        return [f"http://www.wikidata.org/entity/{self.wikidata}"] if self.wikidata else []


def ids_of(register: Register, key: str | None, *, of_person: bool = False) -> Ids:
    """The ids of a club's key, or a person's; nothing for somebody who is known by a name alone."""
    if not key or is_plain(key, register):
        return Ids()
    record = register.people.get(key) if of_person else register.clubs.get(key)  # "tm:631" may be both
    number = record.tm_id if record else ""
    if key.startswith("tm:"):
        number = number or key.removeprefix("tm:")
    return Ids(key, wikidata_id(key, record) or None, number or None)


def rumour_row(book: RumourBook, rumour: Rumour) -> Row:
    """A rumour as one row."""
    register, standing, last = book.register, book.standing(rumour), rumour.last_news
    fee, listed = standing.fee, rumour.outcome
    return {
        "id": rumour.id,
        "kind": rumour.kind.value,
        "person": rumour.person_name,
        **ids_of(register, rumour.person, of_person=True).columns("person"),
        "club": rumour.club_name,
        **ids_of(register, rumour.club).columns("club"),
        "from": rumour.from_names[0] if rumour.from_names else None,
        **ids_of(register, rumour.from_keys[0] if rumour.from_keys else None).columns("from"),
        "window": rumour.window,
        "closes": rumour.closes.isoformat(),
        "saga": rumour.saga,
        "stage": rumour.stage.value if rumour.stage else None,
        "status": standing.status.value,
        "independent_origins": len(rumour.independent_origins),
        "reports": len(rumour.reports),
        "first": ", ".join(rumour.lead.first),
        "last_news": str(last.published or f"{last.known_at:%Y-%m-%d}"),
        "last_outlet": last.outlet,
        "contract": rumour.contract,
        "fee_eur": round(fee.middle) if fee else None,
        "fee_eur_low": round(fee.low) if fee else None,
        "fee_eur_high": round(fee.high) if fee else None,
        "conflicts": len(rumour.conflicts),
        "denials": len(rumour.denials),
        "listed_club": listed.club_name or None if listed else None,
        "listed_day": listed.day.isoformat() if listed and listed.day else None,
        "listed_by": listed.said_by if listed else None,
        "deal": rumour.deals[0].value if rumour.deals else None,
        "new_contract": rumour.new_contract,
        "inferred_from": rumour.inferred_from,
        "confidence": rumour.confidence,
        "loan_return": rumour.loan_return,
        "loan_until": next((said.loan_until for said in rumour.terms if said.loan_until), None),
        "closes_assumed": not rumour.closes_certain,
        "post": rumour.post or None,
        **_purchase(rumour.purchase),
    }


def _purchase(price: Money | SaidFee | None) -> Row:
    cells = (price.low, price.high, price.currency, price.kind.value) if price else (None,) * len(_PURCHASE)
    return dict(zip(_PURCHASE, cells, strict=True))


def report_rows(rumour: Rumour) -> Iterator[Row]:
    """A rumour's reports, one row each: who said what when, on whose word, and what was new."""
    yield from (_report_row(rumour, report) for report in rumour.reports)


def _report_row(rumour: Rumour, report: Report) -> Row:
    return {
        "rumour": rumour.id,
        "person": rumour.person_name,
        "club": rumour.club_name,
        "window": rumour.window,
        "document_id": report.document_id,
        "outlet": report.outlet,
        "published": str(report.published) if report.published else None,
        "known_at": report.known_at.isoformat(),
        "language": report.language,
        "role": report.role.value,
        "origin": report.path[0] if report.path else None,
        "path": " > ".join(report.path),
        "stage": report.stage.value if report.stage else None,
        "certainty": report.certainty.value,
        "new": ", ".join(item.value for item in report.new),
        "echo_of": report.echo_of,
        "title": report.title,
        "address": report.address,
        "claims": ", ".join(report.claims),
    }


def claim_row(register: Register, stored: StoredClaim) -> Row:
    """A claim as one row."""
    claim, source, wage = stored.claim, stored.source, stored.claim.terms.wage
    row: Row = {"id": claim.id, "kind": claim.kind.value}
    parts = (("person", claim.person), ("to", claim.to), ("from", claim.from_), ("club", claim.club))
    for name, said in parts:
        ids = ids_of(register, said.id if said else None, of_person=name == "person")
        row |= {name: said.name if said else None, **ids.columns(name)}
    return row | {
        "role": claim.role.value,
        "stage": claim.stage.value if claim.stage else None,
        "certainty": claim.certainty.value,
        "deal": claim.deal.value if claim.deal else None,
        "fee_low": claim.fee.low if claim.fee else None,
        "fee_high": claim.fee.high if claim.fee else None,
        "fee_currency": claim.fee.currency if claim.fee else None,
        "fee_kind": claim.fee.kind.value if claim.fee else None,
        "until": claim.until,
        "condition": claim.condition.text if claim.condition else None,
        "sources": ", ".join(claim.attribution.sources),
        "confidence": claim.confidence,
        "words": quoted_words(claim),
        "outlet": source.outlet,
        "published": str(source.published) if source.published else None,
        "language": source.language,
        "title": source.title,
        "address": source.address,
        "document_id": source.id,
        "seen_at": stored.seen_at.isoformat(),
        "reader": f"{claim.reader.name} {claim.reader.version}",
        "wage_low": wage.low if wage else None,
        "wage_high": wage.high if wage else None,
        "wage_currency": wage.currency if wage else None,
        "wage_period": wage.period if wage else None,
        "length_years": claim.terms.length_years,
        "new_contract": claim.terms.contract_until,
        "sell_on_percent": claim.terms.sell_on_percent,
        "loan_return": claim.loan_return,
        "post": claim.post.value if claim.post else None,
        **_purchase(claim.purchase),
        "window": claim.when.window if claim.when else None,
        "spell_start": claim.spell.start if claim.spell else None,
        "spell_end": claim.spell.end if claim.spell else None,
        "spell_on_loan": claim.spell.on_loan if claim.spell else None,
    }


def quoted_words(claim: Claim) -> str | None:
    """The words that tell how far it has come, as they stand in the text."""
    return wording.text if (wording := claim.wording) else None


def window_row(window: Window) -> Row:
    """A transfer window of a country."""
    return {
        "country": window.country,
        "season": window.season,
        "kind": window.kind.value,
        "opens": window.opens.isoformat() if window.opens else None,
        "closes": window.closes.isoformat(),
    }

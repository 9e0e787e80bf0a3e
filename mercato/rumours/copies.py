"""Which documents of a file are made from which, also from a text that its article has replaced since."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from mercato.ledger import DocumentHead
from mercato.rumours import echoes
from mercato.rumours.entries import Entry, published
from mercato.rumours.names import Names
from mercato.rumours.paths import Sourced, traced
from mercato.rumours.prints import Print
lazy from mercato.rumours.suspects import Suspects

Copies = Mapping[tuple[str, str], float]
"""Pairs of documents with their likeness. The first is marked `_FORMERLY` where the second copies an old text of it."""

COPY_WITHIN = timedelta(days=21)
"""Copies are made while a story is news; leaving out distant pairs keeps long files cheap."""
_MANY_FRESH, _MANY_PAIRS = 5, 2_500  # for fewer, making an index takes longer than comparing all
_FORMERLY = "formerly "


def texts_of(entries: Sequence[Entry]) -> list[str]:
    """The ids of the texts whose prints `copies_among` needs for a file; none where it has one document."""
    documents = {entry.source.id for entry in entries}
    replaced = (head.id for entry in entries for head in entry.replaced)
    return sorted({*documents, *replaced}) if len(documents) > 1 else []


def copies_among(entries: Iterable[Entry], prints: Mapping[str, Print], fresh: frozenset[str], known: Copies) -> Copies:
    """The pairs of documents of which one copies the other: known ones, and those with a document in `fresh`."""
    claims: dict[str, list[Entry]] = {}
    for entry in entries:
        claims.setdefault(entry.source.id, []).append(entry)
    old = {head.id: (head, held[0]) for held in claims.values() for one in held for head in one.replaced}
    now = {id_: id_ for id_ in claims} | {id_: entry.source.id for id_, (_, entry) in old.items()}
    marks = {id_: echoes.claim_marks(e.claim for e in claims[now[id_]]) for id_ in sorted(now) if id_ in prints}
    settled = claims.keys() - fresh
    found = {(a, b): score for (a, b), score in known.items() if {a.removeprefix(_FORMERLY), b} <= settled}
    for new, other in _to_compare(prints, marks, frozenset(id_ for id_ in now if now[id_] in fresh)):
        a, b = sorted((new, other), key=lambda id_: (id_ not in old, id_))
        one, another = claims[now[a]][0], claims[now[b]][0]
        if b in old or one.source.key == another.source.key:
            continue
        if not (_may_have_copied(another, old[a][0], one) if a in old else _is_near(another, one.when.latest)):
            continue
        likeness = echoes.compare(prints[new], prints[other], (marks[new], marks[other]))
        if likeness.copied:
            pair = (_FORMERLY + now[a] if a in old else a), b
            found[pair] = max(found.get(pair, 0.0), round(likeness.score, 4))
    return dict(sorted(found.items()))


def _is_near(entry: Entry, moment: datetime) -> bool:
    return abs(entry.when.latest - moment) <= COPY_WITHIN


def _may_have_copied(entry: Entry, old: DocumentHead, model: Entry) -> bool:
    """Whether a replaced text was out before an entry's article, which may itself have been dated anew."""
    out, *own = ((published(head).latest, head.seen_at) for head in (old, entry.source, *entry.replaced))
    # An edit keeps its article's date, though it may have been made from the other.
    is_edit = model.since is not None and old.id != model.since.oldest
    is_older = out < min(own) and (not is_edit or old.seen_at < min(map(min, own)))
    return is_older and _is_near(entry, out[0])


def _to_compare(
    prints: Mapping[str, Print], marks: Mapping[str, frozenset[str]], fresh: frozenset[str]
) -> Iterator[tuple[str, str]]:
    """The pairs with a document in `fresh`, each once; of many, only those that may be copies."""
    ids, suspects = list(marks), None
    if len(fresh) >= _MANY_FRESH and len(fresh) * len(ids) >= _MANY_PAIRS:
        suspects = Suspects([prints[id_] for id_ in ids], list(marks.values()))
    for place, new in enumerate(ids):
        if new in fresh:
            others = [ids[other] for other in suspects.of(place)] if suspects else ids
            yield from ((new, other) for other in others if other not in fresh or other > new)


def traced_with(documents: Sequence[Sequence[Entry]], copies: Copies, names: Names) -> list[Sourced]:
    """For each document's entries, in their order, a report with whom it rests on.

    An article that is dated anew stands after the copy of its old text, which then passes it on as if it had named it.
    """
    places = {entries[0].source.id: place for place, entries in enumerate(documents)}
    likeness = {pair: score for pair, score in copies.items() if not pair[0].startswith(_FORMERLY)}
    told_before = {entry.source.id for entries in documents for entry in entries if entry.replaced}
    later: dict[str, int] = {}
    for (first, copy), score in copies.items():
        model = first.removeprefix(_FORMERLY)
        if model != first and model in told_before and copy in places:
            pair = min(model, copy), max(model, copy)
            if places[model] < places[copy]:
                likeness.setdefault(pair, score)
            else:
                likeness.pop(pair, None)
                later.setdefault(copy, places[model])
    reports = traced(documents, likeness, names)
    return [_crediting(one, reports[later[one.document_id]]) if one.document_id in later else one for one in reports]


def _crediting(report: Sourced, model: Sourced) -> Sourced:
    """Whom the model names by now, its old text need not have named: they may have spoken after the copy."""
    if report.copy or report.cites or report.gathered or report.official or model.cites or report.own == model.own:
        return report
    return replace(report, keys=(*model.keys, report.own), names=(*model.names, report.own_name))

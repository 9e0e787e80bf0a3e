"""Pictures as plain numbers for SVG: boxes joined by lines in columns, curves of calibration. Templates draw them."""

import textwrap
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from mercato.interfaces.web.show import Node, address
from mercato.model import ENDS
from mercato.model.reports import Report, ReportRole
from mercato.rumours.chain_parts import Chain

_ACROSS, _DOWN, _EDGE = 32, 8, 6
"""Room between columns, between rows, and around all."""
_LETTER = 8
"""Width of a letter of a title; a note's are narrower."""
MOST_BOXES = 60


@dataclass(frozen=True, slots=True)
class Grid:
    """The boxes of a drawing: how wide and high, and how many lines a title may take."""

    width: int
    height: int
    lines: int

    def at(self, column: int, row: int) -> tuple[int, int]:
        """Where a box stands."""
        return _EDGE + column * (self.width + _ACROSS), _EDGE + row * (self.height + _DOWN)

    def box(self, x: int, y: int, title: str, note: str, kind: str, href: str) -> Box:
        """A box with as much of its title as it holds."""
        letters = self.width // _LETTER
        (short,) = _wrapped(note, letters + 6, 1)
        return Box(x, y, _wrapped(title, letters, self.lines), short, kind, href, f"{title}: {note}")

    def line(self, one: tuple[int, int], other: tuple[int, int], *, dashed: bool) -> Line:
        """From the right of one box to the left of another."""
        (x, y), (end_x, end_y) = one, other
        start, middle, end = x + self.width, y + self.height // 2, end_y + self.height // 2
        bend = (start + end_x) // 2
        return Line(f"M{start} {middle}H{bend}V{end}H{end_x}", dashed)


def _wrapped(text: str, letters: int, lines: int) -> tuple[str, ...]:
    """A text in lines of so many letters; what finds no room is left out, and a mark says so."""
    found = textwrap.wrap(text, letters) or [""]
    if len(found) <= lines:
        return tuple(found)
    return (*found[: lines - 1], found[lines - 1][: letters - 1].rstrip() + "…")


REPORTS, EVENTS = Grid(254, 46, 1), Grid(244, 62, 2)


@dataclass(frozen=True, slots=True)
class Box:
    """A box: where it stands, the lines of its title, its note, its kind (the colour), and where it leads to."""

    x: int
    y: int
    titles: tuple[str, ...]
    note: str
    kind: str
    href: str
    full: str


@dataclass(frozen=True, slots=True)
class Line:
    """A line from the right of one box to the left of another; `dashed` for what is inferred or copied."""

    path: str
    dashed: bool


@dataclass(frozen=True, slots=True)
class Twig:
    """What a box says, and the boxes that hang on it; `dashed` is the line that leads to it."""

    title: str
    note: str
    kind: str
    href: str
    dashed: bool
    children: tuple[Twig, ...]

    @property
    def size(self) -> int:
        """How many boxes it is, with all that hang on it."""
        return 1 + sum(child.size for child in self.children)


@dataclass(frozen=True, slots=True)
class Tree:
    """Boxes and lines that grow from one root to the right, and how much room they take."""

    root: Twig
    boxes: tuple[Box, ...]
    lines: tuple[Line, ...]
    width: int
    height: int


@dataclass(frozen=True, slots=True)
class Drawing:
    """Trees that a page sets side by side where there is room; `left_out` boxes were too many."""

    grid: Grid
    trees: tuple[Tree, ...]
    left_out: int


def story(roots: Sequence[Node], carried: Mapping[str, str], link: Callable[[str], str]) -> Drawing:
    """Who rests on whom: a tree for each origin, what was never read itself among them.

    `link` gives the address of a document's words.
    """

    def twig(node: Node) -> Twig:
        later, report = _follow_ups(node), node.report
        children = tuple(twig(child) for child in node.children if not any(child.report is one for one in later))
        if later:
            last = Twig(
                node.name,
                f"{len(later)} more, to {_day(later[-1])}",
                "repetition",
                link(later[-1].document_id),
                False,
                (),
            )
            children = (*children, last)
        if report is None:
            note = "never read itself" + (f", {node.unseen.when}" if node.unseen else "")
            return Twig(node.name, note, "unseen", address("source", node.name, carried), False, children)
        note = f"{_part(report)}, {_day(report)}"
        return Twig(node.name, note, report.role.value, link(report.document_id), bool(report.echo_of), children)

    return _drawing(REPORTS, [twig(root) for root in roots])


def _follow_ups(node: Node) -> list[Report]:
    """A source's own further reports, where they are several: they share a box. A denial keeps its own."""
    own = (child.report for child in node.children if child.name == node.name and not child.children)
    found = [report for report in own if report and report.role is not ReportRole.DENIAL]
    return found if len(found) > 1 else []


def _part(report: Report) -> str:
    """Its role, and the end that it tells: a bare "confirmation" would read as support for the move."""
    is_end = report.stage in ENDS and report.role is not ReportRole.DENIAL
    return f"{report.role.value}: {report.stage}" if is_end else report.role.value


def _day(report: Report) -> str:
    return str(report.published)[:10] if report.published else f"seen {report.known_at:%Y-%m-%d}"


def dominoes(strand: Chain, carried: Mapping[str, str]) -> Drawing:
    """One of `Chain.strands`: the cause at the left, what hangs on it to the right."""
    events = {event.key: event for event in strand.events}

    def twig(key: str, inferred: bool) -> Twig:
        event = events[key]
        children = tuple(twig(link.effect, link.inferred) for link in strand.links if link.cause == key)
        href = address("rumour", event.rumour, carried) if event.rumour else ""
        return Twig(event.words, event.state.value, event.state.value.replace(" ", "-"), href, inferred, children)

    return _drawing(EVENTS, [twig(root, False) for root in strand.roots()])


def _drawing(grid: Grid, roots: Sequence[Twig]) -> Drawing:
    room = MOST_BOXES

    def pruned(twig: Twig) -> Twig:
        nonlocal room
        room -= 1
        return replace(twig, children=tuple(pruned(child) for child in twig.children if room))

    trees = tuple(_tree(grid, pruned(root)) for root in roots if room)
    return Drawing(grid, trees, sum(root.size for root in roots) - sum(len(tree.boxes) for tree in trees))


def _tree(grid: Grid, root: Twig) -> Tree:
    """A row for each leaf, and a box in the row of its first child: no lines cross, and the root stands at the top."""
    boxes: list[Box] = []
    lines: list[Line] = []

    def place(twig: Twig, column: int, row: int) -> int:
        """Returns the first row that is left free."""
        here = grid.at(column, row)
        boxes.append(grid.box(*here, twig.title, twig.note, twig.kind, twig.href))
        for child in twig.children:
            lines.append(grid.line(here, grid.at(column + 1, row), dashed=child.dashed))
            row = place(child, column + 1, row)
        return row if twig.children else row + 1

    place(root, 0, 0)
    width = max(box.x for box in boxes) + grid.width + _EDGE
    return Tree(root, tuple(boxes), tuple(lines), width, boxes[-1].y + grid.height + _EDGE)


@dataclass(frozen=True, slots=True)
class Calibration:
    """Points of a calibration plot, in a field of 100 by 100 with the origin above left; `line` joins them."""

    points: tuple[tuple[float, float, int], ...]
    line: str


def calibration(reliability: Sequence[Mapping[str, float]]) -> Calibration | None:
    """What was said against what happened, from bins with `said`, `happened`, `count`; None without two of them."""
    points = tuple(
        (round(100 * b["said"], 1), round(100 - 100 * b["happened"], 1), int(b["count"])) for b in reliability
    )
    if len(points) < 2:
        return None
    return Calibration(points, "M" + " L".join(f"{x} {y}" for x, y, _ in points))

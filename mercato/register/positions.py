"""Which positions are of one part of the team."""

_POSITION_FAMILY = {
    "goalkeeper": "goalkeeper",
    "right-back": "defender", "left-back": "defender", "centre-back": "defender", "defender": "defender",
    "full-back": "defender",
    "defensive midfielder": "midfielder", "central midfielder": "midfielder", "midfielder": "midfielder",
    "attacking midfielder": "midfielder",
    "winger": "forward", "right winger": "forward", "left winger": "forward", "forward": "forward",
    "striker": "forward",
}  # fmt: skip
# A winger may be called a midfielder, and a full-back a winger: only these pairs speak against each other.
_APART = frozenset(
    {("goalkeeper", "defender"), ("goalkeeper", "midfielder"), ("goalkeeper", "forward"), ("defender", "forward")}
)
_CALLED_ALIKE = frozenset({"midfielder", "attacking midfielder", "winger", "right winger", "left winger"})


def is_alike(one: str, other: str) -> bool:
    """Whether two positions are of one part of the team."""
    return _POSITION_FAMILY.get(one, one) == _POSITION_FAMILY.get(other, other)


def are_apart(one: str, other: str) -> bool:
    """Whether nobody plays in both positions."""
    families = _POSITION_FAMILY.get(one, one), _POSITION_FAMILY.get(other, other)
    return families in _APART or families[::-1] in _APART


def may_replace(one: str, other: str) -> bool:
    """Whether a club may fill the one position with the other. Texts call many a winger a midfielder."""
    return is_alike(one, other) or {one, other} <= _CALLED_ALIKE

"""What tables hold where nothing is known."""

# As R, pandas, spreadsheets and databases write them. Case counts: Na and Nan are names.
_EMPTY = frozenset(
    ("NA", "N/A", "n/a", "<NA>", "NaN", "nan", "NaT", "None", "NULL", "null", "\\N", "#N/A", "#REF!", "#VALUE!")
)


def filled(cell: str) -> str:
    """The cell, or nothing where it only marks that it is empty."""
    return "" if cell in _EMPTY else cell

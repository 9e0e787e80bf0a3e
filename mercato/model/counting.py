"""Numbers in sentences for people."""


def counted(number: float, noun: str) -> str:
    """A number with its noun: "1 report", "2 reports", "2.5 years"."""
    return f"{number:,.12g} {noun}{'' if number == 1 else 's'}"

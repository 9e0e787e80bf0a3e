"""What a name must be like to be kept. It holds for all databases alike, so that every copy is whole."""

LONGEST_NAME = 500
"""In bytes. An entry of a PostgreSQL index holds some 2,700, and one of the rumours' has several names."""


def why_unstorable(*names: str | None, longest: int = LONGEST_NAME) -> str:
    """What is wrong with the first name that can't be kept, as a clause on it; empty where all can."""
    for name in filter(None, names):
        shown = repr(name[:40])
        try:
            size = len(name.encode())
        except UnicodeEncodeError:
            return f"{shown} is not in UTF-8"
        if "\0" in name:
            return f"{shown} holds a NUL character"
        if size > longest:
            return f"{shown}... is longer than {longest:,} bytes"
    return ""

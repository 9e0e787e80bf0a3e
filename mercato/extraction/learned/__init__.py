"""The learned last step: the rules propose claims, a small network decides, and finds what they have missed.

It looks at every pair of a person and a club that the text speaks of, and at every sum, date and outlet beside them.
How it works, what it was trained on and what it is worth: `docs/reading.md`.
"""

from mercato.extraction.learned.judge import LONGEST, Judge, Proposal, chosen_judge

__all__ = ["LONGEST", "Judge", "Proposal", "chosen_judge"]

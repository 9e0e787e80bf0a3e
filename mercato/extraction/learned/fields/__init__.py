"""From the scores of one candidate to the fields of its claim, and what those may not be."""

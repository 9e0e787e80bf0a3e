"""From the sources that the networks tie to a claim to its chain."""

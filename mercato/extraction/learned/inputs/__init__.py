"""What the learned step sees of a document: its tokens, what it may claim, and the wordings that it has."""

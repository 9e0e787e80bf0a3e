"""What a claim hangs on: "if Maignan leaves", or a sale that must pay for a signing."""

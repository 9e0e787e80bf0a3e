"""The further terms of a deal: which figures are a new contract's length, end and wage, or a sell-on, and whose."""

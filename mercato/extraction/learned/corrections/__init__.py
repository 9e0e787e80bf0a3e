"""Rules that correct the networks' odds on who goes where, one phenomenon in each file; `order.py` runs them."""

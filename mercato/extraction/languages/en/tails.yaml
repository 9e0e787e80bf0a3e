# The words of what is hung on a headline and tells nothing of the deal.
# A tail has one of these,
promises: [
  "details", "figures", "why", "explained", "story", "reason", "reasons", "fans", "supporters", "reaction", "reactions", "video",
  "videos", "pictures", "photos", "watch", "analysis", "lowdown", "means", "need", "questions", "things", "more", "happens",
]
# and may have these.
others: [
  "all", "below", "get", "new", "everything", "full", "inside", "here", "here'", "s", "is", "are", "this", "that", "what", "how", "it",
  "you", "your", "we", "our", "to", "know", "find", "out", "see", "read", "revealed", "emerge", "react", "reacts", "furious", "fuming",
  "delighted", "thrilled", "divided", "wild", "go", "love", "key", "answered", "five", "next", "deal", "move", "transfer", "contract",
  "fee", "terms",
]

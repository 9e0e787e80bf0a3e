# The words by which a second sum is told to be add-ons or a total. A * stands for any letters.
# What is paid only if things go well. Beside it:
called: ["if they", "if he", "on promotion", "add-on*", "add on*", "addon*", "bonus*", "extras", "variables", "incentives", "objectives", "performance-*", "appearance-*", "achievement*", "on appearances", "if she", "should he", "should she", "every clause", "all clauses", "clauses", "depend*", "tied to", "conditional", "hit* targets", "every target", "his targets", "certain targets", "various targets"]
# a smaller sum comes on top of the fee,
on_top: ["plus", "further", "another", "additional", "extra", "more", "on top", "add", "added", "adding", "to follow", "also"]
# or is a part of it;
within: ["of which", "of that", "of it", "of them", "of this", "of the fee", "account for", "accounts for"]
# a greater sum is what the fee may grow to.
rising: ["rise", "rises", "rising", "reach*", "climb*", "grow*", "take it", "take that", "take the", "takes", "taking", "push*", "lift*", "swell*", "come to", "comes to", "end at", "end up at"]
# Right before a greater sum these say so by themselves.
may_reach: ["could become", "could reach", "could rise to", "could climb to", "could grow to", "can reach", "potentially", "potentially reaching", "could eventually be worth", "could eventually reach", "could be worth", "could end at", "growing to", "rising to", "and up to"]
# Right behind a sum these hold it against another, or make it a mere instalment.
compared: ["more than", "less than", "short of"]
# Beside these it is another price or offer, pay, or somebody else's money.
other: ["agent*", "want*", "ask*", "demand*", "short of", "profit", "tax*", "commission*", "wage*", "salary"]
# Beside these it may be, and counts only where the network says so.
doubtful: ["valu*", "next", "new", "second", "his price", "are to", "first"]
# A smaller sum is the sure part of the fee.
fixed: ["guaranteed", "fixed", "base fee"]
# A sum is the whole
in_all: ["in all", "in total", "a total of", "the total", "final bill"]
# of one that stands right behind these.
instalments: ["instalments of", "installments of", "payments of"]
# These are as `within`, unless the fee was called `initial`.
including: ["including", "includes", "inclusive of"]
# Behind a sum that is a `ceiling`, a smaller one that is `initial` is its sure part, unless it is one of earlier `offers`.
ceiling: ["up to", "could be worth", "could reach", "could rise to", "as much as"]
initial: ["initial", "up front", "upfront", "up-front", "guarantee*", "fixed", "base fee"]
offers: ["bid", "offer*", "approach", "proposal", "rejected"]
# In its own clause these make a sum an old fee, a clause or pay, whatever the network says; unless it is `called` add-ons, or `rising`.
apart: ["twice", "buy-back", "buyback", "buy him back", "release clause", "a year", "a week"]
# Beside a fee these say that it holds its add-ons.
with_all: ["all in", "all-in", "including add-ons", "including bonuses", "add-ons included", "bonuses included"]
# Right before a sum these put it on top, even where it is the greater.
further: ["another", "a further", "an additional", "an extra"]

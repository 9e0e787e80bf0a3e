# What makes a move a return from loan. Phrases are written without articles and commas; verbs stand in all their forms.
# <to> and <from> are the claim's clubs, <club> any other. [him] is its person with all that describes him, or a pronoun;
# <theirs> the same where he is called a player of <to>. A gap passes over him, and over no other name.
lists:
  broke: ["cut short", "cuts short", "terminate", "terminates", "terminated", "end", "ends", "ended"]
  recall: ["recall", "recalls", "recalled", "recalling"]
  end: ["cut short", "cuts short", "cutting short", "terminate", "terminates", "terminated", "terminating"]
  loan: ["loan", "loan spell", "loan deal", "loan stint", "loan stay", "loan move"]
  over: ["ends", "ended", "expires", "expired", "runs out", "ran out", "cut short", "terminated"]
  his: ["<him>", "<theirs>", "his", "her", "their"]
  long: ["season-long", "month-long", "year-long", "six-month", "successful", "short", "brief"]
# Enough by itself.
return:
  - "<to> .. [recall] [him] early? from <from>"
  - "<to> .. [recall] [him] early? from [his]? [long]? <from>? [loan]"
  - "recalled by|to <to> from <from>"
  - "recalled from <from> by <to>"
  - "recalled from [his]? [long]? <from>? [loan] at_<from>|with_<from>? by <to>"
  - "<theirs> .. recalled from [his]? [long]? [loan]|<from>"
  - "<to> .. [end]|end|ended [him] [long]? [loan] at <from>"
  - "<to> .. [end]|end|ended [loan] of [him] at|to <from>"
  - "<from> .. [end] [loan] of <theirs>"
  - "<from> .. [end] [loan] of [him] from <to>"
  - "<from> .. [end] [him] [loan] from <to>"
  - "return|returns|returned|returning|back to|at|with [his]? parent club <to>"
# He comes back, which he may as well do after years. It counts in one sentence with a phrase of `lent`, for a move at hand.
back:
  - "return|returns|returned|returning early? to <to>"
  - "back to|at|with <to>"
  - "<to> .. [recall] [him]"
  - "recalled by <to>"
  - "<to> .. bring|brings|brought [him] back"
# The loan that he comes from. "After his loan" must name the borrower: he may be going back to that very club.
lent:
  - "from|after|following [his]? [long]? [loan] at|with <from>"
  - "from|after|following [his]? <from> [loan]"
  - "from [his]? [long]? [loan]"
  - "after|following|from .. on loan at|with <from>"
  - "end|conclusion|expiry|termination of [his]? [long]? [loan] at|with <from>"
  - "[loan] at|with <from> was|is|has|has_been? [over]"
  - "<from> .. [end]|cancel|cancelled|ended [his] [long]? [loan]"
# The loan at <from> has been broken off: no move to that club, and a return where a sentence has a phrase of `back`.
# Verbs stand only in forms that tell a deed, and without a gap, which would let in "want to".
ended:
  - "<from> have|has? [broke] [him] [long]? [loan]"
  - "<from> have|has? [broke] [long]? [loan] of [him]"
  - "have|has [broke] [him] [long]? [loan] at|with <from>"
  - "termination|early_end of|to [him] [long]? [loan] at|with <from>"
  - "<from> confirm|confirms|announce|announces termination|early_end of|to [him] [long]? [loan]"
  - "[loan] at|with <from> was|is|has_been? terminated|cut_short|ended_early|ends_early"
  - "<from> [loan] was|is|has_been? terminated|cut_short|ended_early|ends_early"
# A sentence with one of these tells of no return: <to> borrows him or buys him.
unless:
  - "[loan] of [him] at|to|with <to>"
  - "[loan]|loaned at|to|with <to>"
  - "loan|loans|loaned|lent [him] out? to <to>"
  - "<to> and|but .. [recall]"
  - "[loan] .. there"
  - "[loan] from <from>"
  - "<to>|back on [long]? loan"
  - "second|another|new|fresh|further [long]? loan|spell"
  - "permanent|permanently|buy-back|buyback|re-sign|re-signed|re-signs|for_good"
  - "former|old|boyhood|hometown|first club|side|team"
  - "[loan] last season|year|term"
  # He is back already, and this is his next move.
  - "back|returned|returning|recalled from [his]? [long]? [loan] at_<from>|with_<from>? [him]"

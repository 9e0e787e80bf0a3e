# What puts a move off to the summer, anywhere in the sentences on its person. Phrases are written without articles and
# commas; verbs stand in all their forms. <year> is that of the summer ahead and <next> the one after it, in four digits or in two.
lists:
  season: ["season", "campaign", "term"]
  month: ["june", "july"]
  next: ["next season", "next campaign", "next term", "<year> / <next>", "<year> - <next>"]
# Enough in a headline, or in a sentence that names him or tells the step.
later:
  - "for|ahead_of [next]"
  - "for summer"
  - "summer swoop|raid"
  - "as|is|are .. summer target|targets"
  - "first summer signing|recruit|addition|arrival"
  - "first signing|recruit|addition of summer"
  - "plan|plans|planning|plot|plotting|eye|eyeing|agree|agrees|agreed|over|for|ahead_of|up summer move|deal|transfer|switch|bid"
  - "not|won't|cannot join|arrive|move|link_up .. until summer|[month]|end_of_season"
# A time. It counts near a phrase of `coming`, in a clause that is not in the past tense.
summer:
  - "in|from|this|next summer|[month]|close_season"
  - "on|from 1 st? july"
  - "on july"
  - "at end|conclusion of this|current? [season]|june"
  - "once|when|after this|current? [season] ends|finishes|concludes|is_over|has_ended"
  - "after|when turning|he_turns|she_turns 18 in [month]|august"
  - "when summer transfer? window opens"
  - "from [next]"
  - "from start of [next]"
  - "after .. [season] has? finished|ended"
# Verbs that look ahead. A noun may as well look back: "since his move in the summer".
coming:
  - "join|joins|arrive|arrives|begins|starts"
  - "will|would then|only|officially|formally? move|switch|bid|approach"
  - "make their|his|her? move|approach|bid|offer|switch"
  - "link|links up"
  - "go|goes|going through"
  - "take|takes effect"
  - "become|becomes|be .. player"
  - "welcome|welcoming him|her"
# He stays where he is until then. It counts for a move at hand, with the selling club or `afterwards` behind it.
meanwhile:
  - "finish|finishing|complete|see_out|seeing_out|play_out rest_of|remainder_of? this|current? [season]"
  - "remain|remains|stay|stays|continue .. until summer|june|end_of_season|end_of_campaign"
  - "remain|remains|stay|stays|continue .. for rest|remainder of [season]"
afterwards:
  - "before joining|moving|making|linking|heading|arriving"
  - "then join|move|link|head"
# A clause with one of these dates something else: a term of a contract, an older plan, another's move.
unless:
  - "clubs|rivals|first_team|under-21s"
  - "loan|loaned|option|obligation|clause|permanent|permanently|expires|expire|out_of_contract|last"
  - "originally|initially|had|was|were|rather|instead|otherwise|if"
  - "another|other|further|more|replacement|also"
  - "extension|extend|earn|prefer|wanted|planned|became|tickets"
  - "end of [next]"
  - "for summer signing|recruit|arrival|buy"
# The nearer time. It outweighs all that for mere talk; for a move at hand only near a phrase of `coming`.
# Beside a denial or a withdrawal it limits that to this winter.
winter:
  - "january|winter|this_month|this_window|mid-season"
  - "immediately|immediate|straight_away|right_away"
  - "before_deadline|early"
# He comes now, whatever else is said.
now:
  - "bring|brings|brought .. forward"
  - "months early"
  - "immediate effect"
  - "second half of [season]"
  - "could|will|to make his|her .. debut"
  - "18 - month"
  - "half|and-a-half year|years"
  - "straight into"
  - "is|be now? available|eligible for|to"
# Like a negation, these take back a phrase of `winter` or `now` in their clause.
not_now:
  - "rule|rules|ruled out"
  - "unlikely|unwilling|reluctant|refuse|refused|impossible|rather_than|last|since|free_to"
# A deal at hand has been brought forward to this winter; a wish to do so is not enough.
sooner:
  - "move|transfer|arrival|deal has now? been brought forward"
  - "have|has brought forward .. move|transfer|arrival|signing"
  - "have|has brought .. move|transfer|arrival|signing forward"

# The keys of English that several languages do without: by the reason, then by the file. See test_same_form.py.
It is about grammar or spelling that those languages don't have:
  cues: [conditions/inverted]
  extras: [present_perfect]
  figures: [born_suffixes, compound_halves, months_as_names]
  language: [abbreviations_before_numbers, after_demonyms, any_united, bare_clubs, not_before_places, place_endings, plural,
    plural_demonyms, possessive, pronouns/club_of, title_case]
  passing: [behind_clubs]
  verbs: [doubling]
Sentences of its kind are read rightly without it, in the languages that lack it:
  add_ons: [may_reach]
  careers: [careers/arrived]
  extras: [durations/up_to, lengths_running, money_kinds/fee, persisting, preceding, recalling, signs/member_openers,
    signs/plural_endings, until_then]
  figures: [day_suffixes, loose/per_cent, range_openers, than, times/january_next, years_to_run]
  headlines: [formulas/come, formulas/losses, formulas/outrun, formulas/refusals, formulas/stayers, formulas/unplanned,
    headlines/new_deals]
  language: [becoming, capacity, copulas, doubtful, fresh_contract_words, means, opinion]
  ordinals: [club_verbs, pronouns/third]
  people: [target_nouns]
  posts: [titles/permanent]
  wordings: [parts/exit_off, parts/signatures]
Its words mend none of the sentences that were tried there:
  figures: [no_changes]
  headlines: [qualifiers]
  language: [contract_nouns, pluperfect, singular, stand_ins]
  terms: [deals/past]
  wordings: [parts/recallers]
Its words spoiled other texts, by what the networks make of them or by a second sense:
  extras: [apposing]  # "un delantero joven, en verano" lost its window
  figures: [length_phrases]  # most are of the past: "hace año y medio"
  landmarks: [landmarks/followed]  # "segue X al Lecce" is said of a scout too
  language: [object_forms]
  people: [borrowed]  # "in prestito al Lecce" made a loan of the next move
  wordings: [parts/abroad]  # "pone rumbo a" is said of any journey
Its words are under when/season_next, or tell as often when he is free:
  extras: [when/year_next]
Not yet tried:
  denials: [qualifiers/gainsaid, qualifiers/step_denied]
  language: [amid]
  prospects: [qualifiers/good_news]

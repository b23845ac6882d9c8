# The board summary, and Result.
board-improved-to = Security has improved to { $tier }
board-fell-to = Security has fallen to { $tier }
board-down-from = { $headline }, down from { $tier }
board-no-result = No result yet
board-earlier-summary = In { $month }: { $text }
board-none-open = No open findings
board-n-open = { $n ->
    [one] One finding is
   *[other] { $n } findings are
} open
board-n-critical = { $n ->
    [one] One critical finding is
   *[other] { $n } critical findings are
} open
board-score-same = same as in { $last }
board-score-up = up from { $before }
board-score-down = down from { $before }
board-essentials = Essentials
board-essentials-met = Essentials: { $n } of { $of } met
board-unrated = { $title }: not rated
board-judged = { $title } (the lead's judgement)
board-judged-inapplicable = { $title }: not applicable (the lead's judgement)
board-open = Open
board-total = Total
board-was = was { $value }
board-overdue = { $span } overdue
board-more = and { $n } more in the report
board-more-late = and { $n } more in the report, { $late } delayed
board-steps = Next steps
board-steps-towards = Next steps towards { $tier }
board-fixed-since = Fixed since { $month }, { $n } of { $of }
board-worse = Rated lower
board-accepted = Risk accepted
board-measured = Measured
board-figure = { $figure } in { $month }
board-routines = Routines
board-overdue-routines = Overdue routines
board-rated-by = { $asked ->
    [0] { $people ->
        [one] One person
       *[other] { $people } people
    }
   *[other] { $people } of { $asked } people
} answered in { $month }; { $n ->
    [one] one question is
   *[other] { $n } questions are
} rated
board-rated = { $n ->
    [one] One question was
   *[other] { $n } questions were
} rated in { $month }
board-rated-imported = Imported ratings of { $n ->
    [one] one question
   *[other] { $n } questions
}, as of { $month }
board-rated-groups = Imported scores for whole groups, as of { $month }
board-n-unanswered = { $n } unanswered or not known
board-checked-none = Answers are self-reported.
board-checked = We checked { $n ->
    [one] one rating
   *[other] { $n } ratings
}.
board-checked-before = We checked { $n ->
    [one] one rating
   *[other] { $n } ratings
} before this review.
board-checked-earlier = We checked { $n } ratings, { $earlier } of them before this review.
board-not-compared = Not compared with { $last }: { $names }.
board-not-compared-people = Not compared with { $last }, because not the same people answered each question: { $names }.
board-signed-by = Review signed by { $names }
board-corrected = Corrected on { $day }
board-finding-titled = Finding { $n }: { $title }
board-signed-on = Signed on { $day }
board-estimate = Estimate
board-count-critical = { $n } critical { $n ->
    [one] finding
   *[other] findings
}
board-met = Met
board-not-met = Not met
board-share-page = Board summary
board-share-page-about = The result at a glance
board-share-page-save = Save the page
board-share-slides-about = For the meeting
board-share-slides-save = Save the slides
board-share-report = Report
board-share-report-about = With the reasons
board-share-report-save = Save the report
board-share-options = Options
board-fixed-later = { $title }: since fixed
board-was-imported = was { $value } in an earlier spreadsheet
board-was-other-questions = was { $value } on different questions
board-was-other-people = was { $value } when other people answered
board-was-before-judgements = was { $value } in { $last }; now partly judged by the lead
board-was-in = was { $value } in { $last }
board-contradicted = Worse than self-reported.
board-also-done = Also done
board-n-finished = { $n ->
    [one] with 1 finished action
   *[other] with { $n } finished actions
}
board-open-and-accepted = Open or accepted
board-critical-accepted = { $n ->
    [one] One critical risk is
   *[other] { $n } critical risks are
} accepted
board-total-with-done = Total { $sum }, including finished work
board-total-all-done = Total { $sum }, all for finished work
board-failed-later = { $title }: failed a later check
board-checked-on = Checked on { $day }: { $text }
board-late = delayed { $span }
board-overdue-and-late = overdue, { $span } late
board-no-plan = No plan yet
board-open-for = open for { $span }
board-up-from = { $headline }, up from { $tier }
board-still = The security programme is still { $tier }
board-was-rated = The security programme was rated { $tier } in { $month }
board-as-of = { $headline } as of { $month }
board-today = Today, { $status }
board-none-open-but = No open findings, but { $gaps }
board-gaps-below = { $n ->
    [one] one subject is
   *[other] { $n } subjects are
} below level { $level }
board-gaps = { $n ->
    [one] one subject falls
   *[other] { $n } subjects fall
} short
board-more-gaps-below = { $n ->
    [one] one more subject is
   *[other] { $n } more subjects are
} below level { $level }
board-more-gaps = { $n ->
    [one] one more subject falls
   *[other] { $n } more subjects fall
} short
board-most-serious = The most serious: { $names }.
board-also-open = Also open
board-steps-reach = { $n ->
    [one] One step would reach { $tier }: { $first }.
   *[other] { $n } steps would reach { $tier }, starting with { $first }.
}
board-tier-everywhere = { $tier } everywhere
board-score-needed = “{ $tier }” needs at least { $score }, on a scale from { $low } to { $high }.
board-since = Since { $last }
board-critical-also-accepted = { $open }, and { $n ->
    [one] one is
   *[other] { $n } are
} accepted
board-recovered = Now { $level }
board-weakest = The { $n } weakest of { $of }
board-new = new
board-shelved = { $sum } shelved
board-better-than = Better than in { $last }.
board-fixed-step = { $title }: one step done
board-unrated-again = Not rated again, although weak before: { $names }.
board-acceptance-ended = acceptance ended
board-withdrawn = Withdrawn since signing
board-lowered = Less severe than when signed
board-critical-withdrawn = { $n ->
    [one] One critical finding was withdrawn
   *[other] { $n } critical findings were withdrawn
}
board-ratings-signed-by = Ratings signed by { $names } on { $day }
board-list-unsigned = Findings and plan are updated, and not signed
board-critical-ended = { $n ->
    [one] One critical risk is
   *[other] { $n } critical risks are
} no longer accepted
board-no-news = { $delay }; no news since { $day }
board-n-actions = { $n ->
    [one] one action
   *[other] { $n } actions
}
board-plan-covers = { $rest ->
    [0] The plan covers every step to { $tier }.
   *[other] The plan covers { $n } of the { $of } steps to { $tier }.
}
board-plan-covers-done = { $n ->
    [one] One step is done.
   *[other] { $n } steps are done.
}
board-lead-alone = The lead alone answered { $n ->
    [one] one
   *[other] { $n }
} of the rated questions.
board-fixed = Fixed
board-fixed-retested = { $title }, retested
board-percent-needed = The next status, “{ $tier }”, needs { $score } %.
board-clauses-unrated = Clauses 4 to 10 haven't been assessed, and certification needs all of them.
board-clauses-open = Not ready for certification: it needs all { $of } requirements of clauses 4 to 10, and { $n ->
    [one] one is
   *[other] { $n } are
} implemented.
board-list-in = { $list } in { $month }
board-was-before-retest = was { $value } before its retest

# The update for the board.
update-title = Update for the board
update-no-findings = There are no findings
update-findings-resolved = { $n } of { $of } { $of ->
    [one] finding
   *[other] findings
} { $n ->
    [one] is
   *[other] are
} resolved
update-but-critical = { $resolved }, but { $n ->
    [one] a critical one is
   *[other] { $n } critical ones are
} open
update-no-actions = no action is planned
update-actions-done = { $n } of { $of } { $of ->
    [one] action is
   *[other] actions { $n ->
        [one] is
       *[other] are
    }
} done
update-actions-overdue = { $n } of { $of } { $of ->
    [one] action
   *[other] actions
} { $n ->
    [one] is
   *[other] are
} overdue
update-rating = Last rating ({ $review }, { $state }): { $result }
update-with-score = { $headline }. The score was { $score }.
update-signed = signed on { $day }
update-corrected = as of { $rated }, correction signed on { $signed }
update-partly-signed = as of { $day }, with a signature missing
update-unsigned = as of { $day }, not signed
update-being-corrected = with a correction that isn't signed yet
update-unfinished = a draft, neither finished nor signed
update-basis = Basis of the rating: { $framework } · { $basis }.
update-correction = Reason for the correction: { $reason }
update-not-assessed = Not assessed since.
update-under-way = The next review, { $title }, is under way.
update-next = The next review is due on { $day }.
update-next-overdue = The next review was due on { $day }.
update-request-of = The decision we asked for on { $day }
update-no-request = This update asks for no decision.
update-footer = States are as reported; this update is not an assessment. Actions and figures don't change the rating. Totals start anew with each review. Fingerprint of the last review: { $code }

# The three totals.
update-none = None
update-n-resolved = { $n } of { $of } resolved
update-actions = Actions
update-n-undated = { $n } without a date
update-plan-cost = Planned cost
update-not-estimated = Not estimated
update-without-cost = { $n } { $n ->
    [one] action has
   *[other] actions have
} no estimate
update-cost-done = { $sum } of it for finished actions
update-cost-signed = { $sum } in the signed plan

# The table and the figures.
update-plan = Where the plan stands
update-finding-and-actions = Finding and actions
update-state = State
update-cost = Cost
update-total = Total
update-resolved = Resolved
update-accepted = Risk accepted
update-unplanned = Open, no action
update-actions-finished = Open, actions done
update-added = Added on { $day }
update-was-due = (was { $day })
update-more-findings = { $n } more { $n ->
    [one] finding
   *[other] findings
}
update-other-actions = Other actions
update-unlisted = Actions not listed above
update-more-actions = { $n } more
update-postponed = { $n } of { $of } open { $of ->
    [one] action
   *[other] actions
} { $n ->
    [one] was
   *[other] were
} postponed after signing.
update-routines-overdue = { $n } of { $of } { $of ->
    [one] routine
   *[other] routines
} { $n ->
    [one] is
   *[other] are
} overdue: { $names }.
update-measured = What we measured
update-measured-some = What we measured: the latest { $n } of { $of } figures
update-figure-before = before: { $value }

# Saving it.
update-about = One page with what is done and what is late, the cost, and your request.
update-awaiting = For { $n } { $n ->
    [one] action
   *[other] actions
}, the request for status is still unanswered.
update-other-totals = The update for the board still counts from { $last }, and the plan already from { $running }, so their totals may differ.
update-request-old = Written on { $day }. Clear it if the board has decided.
update-save = Save the update…
update-file = update
update-no-rating = There is no result for an update to start from
update-no-rating-remedy = Finish a review first

# The next review.
update-earlier-findings = What became of the earlier findings
update-go-to-plan = Bring the plan up to date first

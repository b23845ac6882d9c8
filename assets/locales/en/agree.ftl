# Agree: one question at a time, what is recorded, what is said about it.

agree-no-review = There is no review yet, so there is nothing to agree on.
agree-on-their-way = The questions haven't synced to this device yet.
agree-full-screen = Full screen
agree-full-screen-hint = One question in large type, for a projector
agree-which = Which questions
agree-to-decide = To decide: { $n }
agree-in-their-words = Notes
agree-hide-names = Hide names
agree-show-names = Show names
agree-leave-full-screen = Leave full screen
agree-stake-essential = decides if an essential is met
agree-stake-finding = among the weakest ratings
agree-stake-score = changes the score
agree-range = { $low } to { $high }
agree-earlier-level = agreed earlier
agree-context = { $dimension } · last time { $level }
agree-unlisted =
    { $n ->
        [one] { $n } other difference needs no discussion.
       *[other] { $n } other differences need no discussion.
    }
agree-nothing-to-decide = No question needs discussion.
agree-still-collecting = Discussion starts when collecting ends.
agree-to-result = See the result
agree-continue = Continue
agree-choose = Choose the level that the group agrees on
agree-on = Agree on level { $level }
agree-on-not-applicable = Agree: not applicable
agree-leave = Leave undecided
agree-leave-hint = Records that the group couldn't agree. The answers count as given
agree-dissent-count = Disagree: { $n }
agree-details = Details
agree-details-comments = Details · { $n ->
    [one] 1 comment
   *[other] { $n } comments
}
agree-all = All questions
agree-nobody = There are no answers yet, or they haven't synced to this device.
agree-answer = Answer questions
agree-all-settled = Nothing left to decide.
agree-needs-more = There is no result until more questions are rated.

agree-reason-hint = Reason for the report (optional, no names)
agree-reason = Reason
agree-record = Agree
agree-take-back = Withdraw the agreed answer
agree-not-applicable = Not applicable
agree-dissent = Does anyone disagree?
agree-names-on = Show names (H) to record who disagrees.
agree-disagrees = { $name } disagrees
agree-in-words = In the words of { $name }
agree-previous = Previous question
agree-next = Next question
agree-comments = Comments
agree-comment = Your comment
agree-comment-hint = Everyone in this review can read it
agree-comment-empty = Enter a comment first

agree-last-time = Agreed last time, { $told }
agree-rival-first = Recorded at the same time as another outcome. This one counts until a new one is recorded.
agree-rival = Recorded at the same time. It does not count now.
agree-dissent-of = { $who } disagrees
agree-recorded-by = Recorded by { $who }
agree-moved = Answer changed since: { $who }
agree-dissent-why = { $who } disagrees: { $why }

agree-state-open = not agreed yet
agree-state-begun = started, not recorded
agree-state-moved =
    { $n ->
        [one] agreed; { $n } answer changed since
       *[other] agreed; { $n } answers changed since
    }
agree-state-rivals = { $n } conflicting outcomes

agree-no-na = This framework does not allow “not applicable” here

agree-lacks-na-reason = Explain why it does not apply
agree-state-carried = Agreed earlier
agree-state-checked = Checked

# Checks and quotations.
agree-checks = Checks
agree-checks-about = A check is a facilitator's own rating, based on a test or document. It outranks the answers until it is retested, or they fall below it. Of several checks, the lowest counts.
agree-checks-none = No checks yet.
agree-checks-suggested = Worth checking
agree-checks-choose = Choose a question to check
agree-check = Check
agree-check-name = Check: { $title }
agree-check-counts = The check counts: { $level }
agree-check-edit = Edit
agree-check-again = Check again
agree-check-withdraw = Withdraw
agree-check-save = Save check
agree-check-method = Type of check
agree-check-seen = What you saw
agree-check-seen-hint = Shown in the report with your name; the board summary may quote it
agree-check-day = Check date
agree-quote = Quote in the report
agree-notes-on-findings = Colleagues' notes on the findings
agree-quote-about = The report quotes only what you tick, without a name. Quotes can't be erased, so avoid any that identify their author.
agree-stake-exclusion = the report prints the agreed reason
agree-check-next-review = The check is saved. It counts for the rating from the next review on
agree-on-named = Record “{ $label }”
agree-stake-unknown = nobody knew
agree-stake-unanswered = nobody answered
agree-stake-waiting = answers may be waiting
agree-stake-check = differs from the last check
agree-stake-agreement = differs from the last agreement
agree-stake-judgement = still the lead's judgement
agree-stake-gap = answers far apart
agree-rate = Rate it
agree-is-judgement = No colleague said this. Unless you add a check, it is shown as your judgement.
agree-kind-judgement = the lead's judgement
agree-leave-unrated = Leave unrated
agree-ask-other = Ask someone else
agree-concerns = Concerns: { $n }
agree-to-concerns = Read the concerns
agree-start-finding = Start a finding
agree-stake-severity = decides if a finding is critical
agree-check-correct = Correct the check
agree-check-lowest = Lowest check
agree-check-retest-of = Retest of { $day }
agree-check-further = Something else
agree-check-further-means = { $n ->
    [one] The earlier check still stands, and the lower one counts
   *[other] The earlier checks still stand, and the lowest one counts
}
agree-ended-acceptances = { $n ->
    [one] 1 accepted risk needs a new decision
   *[other] { $n } accepted risks need a new decision
}
agree-unanimous = Confirm { $n ->
    [one] 1 unanimous answer
   *[other] { $n } unanimous answers
}

# Plan: findings with their actions, costs and routines; import and export.

plan-close-gap = Improve
plan-settle = Resolve the disagreement
plan-on-its-way = The framework hasn't synced to this device yet.
plan-title = Plan
plan-add = Add an action
plan-findings-hidden = Findings appear when collecting has ended
plan-findings-none = No findings
plan-next-review = next review due on { $day }
plan-interval = Review interval
plan-interval-quarter = Review every quarter
plan-interval-half-year = Review every six months
plan-interval-year = Review every year
plan-other-actions = Other actions
plan-add-to = Add an action to “{ $title }”
plan-done-of = Done: { $title }
plan-set-owner = Assign
plan-is-suggested = suggested
plan-confirm-suggestions = Confirm owners and dates
plan-suggestions-confirmed = The owners and dates are saved
plan-name-hint = Name
plan-due-hint = March, Q2
plan-month-before = Previous month
plan-month-after = Next month
plan-due-wrong = Enter a date like 1 March 2027, March or Q2
plan-cost-hint = 3,000
plan-deleted = Deleted
plan-total = Total { $sum }
plan-risk = Accept the risk
plan-risk-about = The finding stays listed as accepted by management, with today's date and your reason. Its open actions are dropped.
plan-risk-response = Reason
plan-risk-hint = Who accepted it, and why
plan-routines = Routines
plan-what-repeats = What repeats
plan-next = Next
plan-last-time = Last time
plan-add-routine = Add a routine
plan-own-routine = Custom routine…
plan-stop-routine = Stop this routine
plan-routine-stopped = Routine stopped
plan-complete = Record a routine as done
plan-done-on = Done on
plan-figure-hint = Optional; shown, but never scored
plan-figure-unreadable = Enter only the number, without a thousands separator
plan-use-as-test = Use this as the test
plan-between-reviews = Between reviews
plan-requested-on = { $day }: decision requested: { $text }
plan-choose-finding = Choose its finding
plan-moved = Moved
plan-menu = More
plan-back = Back to the plan
plan-conflict = Conflicting changes
plan-nothing = Nothing is planned yet.

plan-hand-out = Only the plan
plan-being-written = Exporting the plan
plan-form-csv = CSV sheet
plan-form-xlsx = Excel workbook
plan-form-ics = Calendar
plan-save-as = Save the plan as { $word }
plan-read-again =
    { $n ->
        [one] Checked and complete: { $n } action.
       *[other] Checked and complete: { $n } actions.
    }
plan-saved-as = Saved as { $path }
plan-not-saved = The plan was not saved

plan-bad-interval = A routine repeats every 1 to { $n } months
plan-measures-nothing = This routine takes no figure, because this edition of the framework names none for it
plan-bad-figure = This figure doesn't fit what the routine measures
plan-future-day = That date is in the future
plan-routine-repeats = A routine repeats, so record when it was done instead
plan-no-finding = This finding is no longer listed
plan-long-request = The decision requested can have at most { $n } characters
plan-money-sign = { $sign }{ $number }
plan-money-code = { $code } { $number }
plan-amount-unreadable = “{ $text }” isn't an amount such as €3,000 or CHF 250.50
plan-amount-ambiguous = “{ $text }” is ambiguous. Write it without a thousands separator
plan-amount-no-currency = Add the currency, as in { $text } EUR
plan-days-overdue =
    { $n ->
        [one] { $n } day overdue
       *[other] { $n } days overdue
    }
plan-counts =
    { $n ->
        [one] { $n } action: { $parts }
       *[other] { $n } actions: { $parts }
    }
plan-count-done = done
plan-count-overdue = overdue
plan-count-not-yet-due = not yet due
plan-count-undated = without a date
plan-count-dropped = dropped
plan-unit-minutes =
    { $n ->
        [one] minute
       *[other] minutes
    }
plan-unit-hours =
    { $n ->
        [one] hour
       *[other] hours
    }
plan-stands-on = { $word } on { $day }
plan-stand-open = Open
plan-stand-in-progress = In progress
plan-stand-done = Done
plan-stand-dropped = Dropped
plan-somebody = someone
plan-field-node = Relates to
plan-field-title = Title
plan-field-description = Description
plan-field-origin = Origin
plan-field-review = Review
plan-field-owner = Owner
plan-field-due = Due date
plan-field-cost = Cost
plan-field-asked = Status requested
plan-field-heard = Status received
plan-field-routine = Repeats
plan-field-status = Status

plan-take-back = Delete
plan-what = What to do
plan-what-hint = One line, beginning with a verb
plan-due = Due
plan-owner-nobody = Unassigned
plan-owner = Owner
plan-owner-else = Someone else
plan-owner-new = Someone else: { $name }
plan-history = History
plan-comment = Comment
plan-comment-add = Add comment
plan-added = Added to the plan
plan-finding-settled = This finding is fixed, or its risk is accepted
plan-finding-settled-remedy = Reopen it first, or add an action of your own
plan-import = Import actions…
plan-pasted-cells = To import actions, drop the Excel or CSV file on this page
plan-import-title = Import actions
plan-import-no-title = Choose the title column.
plan-import-closed = Closing date
plan-import-as-text = Keep as text
plan-import-untitled = no title
plan-import-encoding = The file isn’t in UTF-8. If characters look wrong, save it as “CSV UTF-8”.
plan-import-new = New: { $title }
plan-import-removed = { $title }: not in the plan any more
plan-import-stays = { $title }: { $field } stays { $before }, not { $after } as in the table
plan-import-line = Line { $line }: { $why }
plan-import-summary = { $new } new, { $changed } changed, { $same } already in the plan
plan-field-finding = Finding
plan-finding-aim = { $n }, aiming at { $level }
plan-n-open = { $n } open
plan-n-accepted = { $n } accepted
plan-n-fixed = { $n } fixed
plan-at-least = at least { $sum }
plan-suggested = Suggested: { $text }
plan-reported-done = Reported done
plan-accepted = Accepted
plan-accepted-on = Accepted by management on { $day }: { $reason }
plan-from-check = From a check
plan-fails-again = Fails again
plan-keep-fixed = Keep as fixed
plan-fixed-of = Fixed: { $title }
plan-details-of = Details of “{ $title }”
plan-reopen = Reopen
plan-reopened = Reopened
plan-drop = Drop the action
plan-advice = Advice
plan-add-text = Add…
plan-show-earlier = Show earlier work
plan-earlier = Earlier
plan-retest = What did the retest show?
plan-still-open = Still open
plan-event-opened = { $name } opened the finding
plan-event-raised = The finding was opened
plan-event-marked = { $name } marked it as “{ $state }”
plan-event-due = { $name } moved the date from { $before } to { $after }
plan-event-cost = { $name } changed the cost from { $before } to { $after }
plan-event-owner = { $name } assigned it to { $after }
plan-reopen-action = Reopen the action
plan-delete-action = Delete the action
plan-confirm-fixed = Confirm that “{ $title }” is fixed
plan-comment-prompt = Add a comment…
plan-fix-finding = Fix: { $title }
plan-close-gap-in = Close the gap in “{ $text }”
plan-accepted-until = Accepted on { $day }, until { $end }: { $reason }
plan-accepted-ended = The acceptance of { $day } ended on { $end }: { $reason }
plan-risk-until = Accepted until
plan-latest-comment = { $name }, { $day }: { $text }
plan-owner-left = { $name } has left
plan-not-checked = Not checked yet
plan-confirm = Is it fixed?
plan-risk-again = Change the reason or end
plan-withdraw = Withdraw the finding
plan-withdraw-about = The signed report keeps it. Updates and the next signed report list it as withdrawn, with your reason.
plan-old-news = Overdue actions of { $names } may be done: their latest changes may not be here
plan-old-news-remedy = Ask them for the status first

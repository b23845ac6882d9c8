# Plan: findings with their actions, costs and routines; import and export.

plan-close-gap = Improve
plan-settle = Resolve the disagreement
plan-on-its-way = The framework hasn't synced to this device yet.
plan-title = Plan
plan-add = Add an action
plan-findings = Findings and their actions
plan-findings-hidden = Findings appear when collecting has ended
plan-findings-none = No findings
plan-findings-open =
    { $n ->
        [one] { $open } of { $n } finding open
       *[other] { $open } of { $n } findings open
    }
plan-findings-of = from { $review }
plan-next-review = next review due on { $day }
plan-interval = Review interval
plan-interval-quarter = Review every quarter
plan-interval-half-year = Review every six months
plan-interval-year = Review every year
plan-other-actions = Other actions
plan-add-to = Add an action to “{ $title }”
plan-state-of = Status of “{ $title }”
plan-done-of = Done: { $title }
plan-set-due = Set a date
plan-set-owner = Choose an owner
plan-name-hint = Name
plan-due-hint = in 3 months
plan-cost-hint = €3,000
plan-asked-on = Asked on { $day }
plan-confirm = Reported as on track
plan-details = Details and comments…
plan-deleted = Deleted
plan-total = Total { $sum }
plan-risk = Accept the risk
plan-risk-about = The finding stays listed, with management's response. The rating doesn't change.
plan-risk-response = Management's response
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
plan-currency = Currency
plan-between-reviews = Between reviews
plan-requested-on = { $day }: decision requested: { $text }
plan-move-to = Move to “{ $title }”
plan-moved = Moved
plan-menu = More
plan-back = Back to the plan
plan-look-only = You have read-only access
plan-status-only = Your action: you can set its status
plan-conflict = Conflicting changes
plan-nothing = Nothing is planned yet.

plan-hand-out = Export plan
plan-hand-out-about = Exports all actions with their costs. The report also has a section on them.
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
plan-total-partial =
    { $n ->
        [one] { $sum }, with { $n } action not costed
       *[other] { $sum }, with { $n } actions not costed
    }
plan-amount-unreadable = “{ $text }” isn't an amount such as €3,000 or CHF 250.50
plan-amount-ambiguous = “{ $text }” is ambiguous. Write it without a thousands separator
plan-amount-no-currency = Add the currency, as in { $text } EUR
plan-days-overdue =
    { $n ->
        [one] { $n } day overdue
       *[other] { $n } days overdue
    }
plan-on-track = On track as of { $day }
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
plan-conflict-field = { $field } of “{ $title }”: { $values }. The first counts until it is set again.
plan-somebody = someone
plan-said-by = { $value } by { $by }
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

plan-lacks-day = The due date is invalid

plan-action = Action
plan-action-new = New action
plan-take-back-hint = Removes the action from the plan. Undo restores it
plan-take-back = Delete
plan-what = What to do
plan-what-hint = One line, beginning with a verb
plan-more = Description
plan-more-reads = Preview
plan-more-hint = What, where, and when it counts as done
plan-due = Due
plan-status = Status
plan-finding = Finding
plan-finding-hint = What an exercise or an audit found
plan-about-nothing = Nothing in particular
plan-about = About
plan-owner-nobody = Unassigned
plan-owner = Owner
plan-owner-else = Someone else
plan-owner-else-hint = A name, if they are not in the list
plan-conflict-text = The first value counts until one is chosen. The others stay in the history.
plan-conflict-title = { $field } has conflicting values
plan-keep = Keep { $value }
plan-history = History
plan-step-was = { $field }: { $value } (was { $was }) · { $by }, { $at }
plan-comments = Comments
plan-no-comments = There are no comments yet.
plan-comment = Comment
plan-comment-hint = What others should know about it
plan-comment-add = Add comment
plan-added = Added to the plan
plan-finding-settled = This finding is resolved, or its risk is accepted
plan-finding-settled-remedy = Reopen it first, or add an action of your own
plan-finding-conflict = Also recorded at the same time, and not counted: { $others }. Setting the finding's state again settles it.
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

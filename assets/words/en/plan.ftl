# Plan: actions as list, board and picture; writing one, handing them out.

plan-close-gap = Close the gap
plan-settle = Settle the disagreement
plan-on-its-way = The framework hasn't synced to this device yet.
plan-title = Plan
plan-add = Add an action
plan-menu = More
plan-back = Back to the plan
plan-exercise = Run an exercise
plan-actions = Actions
plan-period-closed = Done or dropped
plan-steps = Next steps
plan-step-levels = Next level: { $next }
plan-step-add = Add to plan
plan-step-add-of = Add to plan: { $step }
plan-steps-hidden = Next steps appear when collecting has ended.
plan-steps-unanswered = Next steps appear once questions are answered.
plan-steps-none = No finding or gap is left without an action.
plan-look-only = You have read-only access
plan-status-only = Your action: you can set its status
plan-conflict = Conflicting changes
plan-nothing = Nothing is planned yet.
plan-none-fits = No action matches this filter.
plan-show-all = Show all actions
plan-which = Which actions
plan-mine = Mine
plan-overdue = Overdue
plan-view = How actions are shown
plan-list = By quarter
plan-board = Board
plan-matrix = Effort and impact
plan-matrix-none = Set the effort and impact of an action to see it here.
plan-ungraded =
    { $n ->
        [one] { $n } action has no effort or no impact yet.
       *[other] { $n } actions have no effort or no impact yet.
    }

plan-more-in-list = and { $more } more in the list
plan-begin = Begin
plan-finish = Done
plan-put-back = Move back
plan-reopen = Reopen

plan-hand-out = Export plan
plan-hand-out-about = Exports all actions, regardless of the filter. The report also has a section on them.
plan-being-written = The plan is being written
plan-form-csv = CSV sheet
plan-form-xlsx = Excel workbook
plan-form-ics = Calendar
plan-form-poam = OSCAL plan of action
plan-save-as = Save the plan as { $word }
plan-read-again =
    { $n ->
        [one] Checked and complete: { $n } action.
       *[other] Checked and complete: { $n } actions.
    }
plan-saved-as = Saved as { $path }
plan-not-saved = The plan was not saved

plan-which-unclosed = To do
plan-which-closed = Closed
plan-which-all = All
plan-overdue-since = Overdue { $day }
plan-due-on = Due { $day }
plan-bad-interval = A routine repeats every 1 to { $n } months
plan-bad-figure = This figure doesn't fit what the routine measures
plan-future-day = That day is in the future
plan-routine-repeats = A routine repeats, so record the day on which it was done instead
plan-no-finding = This finding is no longer listed
plan-long-request = The decision asked for can have at most { $n } characters
plan-money-sign = { $sign }{ $number }
plan-money-code = { $code } { $number }
plan-total-partial =
    { $n ->
        [one] { $sum }, with { $n } action not costed
       *[other] { $sum }, with { $n } actions not costed
    }
plan-amount-unreadable = “{ $text }” isn't an amount such as €3,000 or CHF 250.50
plan-amount-ambiguous = “{ $text }” can be read in two ways. Write it without a thousands separator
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
plan-somebody = somebody
plan-said-by = { $value } by { $by }
plan-field-node = Subject
plan-field-title = Title
plan-field-description = Description
plan-field-origin = Origin
plan-field-review = Review
plan-field-owner = Owner
plan-field-due = Due date
plan-field-cost = Cost
plan-field-asked = Status asked for
plan-field-heard = Status received
plan-field-routine = Repeats
plan-field-effort = Effort
plan-field-impact = Impact
plan-field-status = Status

plan-nobody-yet = Unassigned
plan-several-values = several values

plan-lacks-day = The due date is invalid

plan-action = Action
plan-action-new = New action
plan-save = Save
plan-take-back-hint = Removes the action from the plan. Undo restores it
plan-take-back = Delete
plan-what = What to do
plan-what-hint = One line, beginning with a verb
plan-more = Description
plan-more-reads = Preview
plan-more-hint = What, where, and when it counts as done
plan-due = Due
plan-impact = Impact
plan-effort = Effort
plan-status = Status
plan-finding = Finding
plan-finding-hint = What an exercise or an audit found
plan-about-nothing = Nothing in particular
plan-about = About
plan-owner-nobody = Unassigned
plan-owner = Owner
plan-owner-else = Someone else
plan-owner-else-hint = A name, if they are not in the list
plan-grade-none = Not set
plan-grade-low = Low
plan-grade-medium = Medium
plan-grade-high = High
plan-conflict-text = The first value counts until one is chosen. The others stay in the history.
plan-conflict-title = { $field } has conflicting values
plan-keep = Keep { $value }
plan-newer-about = It is invalid, or needs a newer Muster.
plan-newer = Some of its content can't be read
plan-history = History
plan-change = Does this change the answer?
plan-change-about = “{ $title }” is closed. It was about { $place }
plan-change-hint = The plan never changes an answer. Only its respondent can.
plan-go-to-question = Go to the question
plan-no-change = No change
plan-subtitle =
    { $open ->
        [one] { $open } action to do, { $closed } closed.
       *[other] { $open } actions to do, { $closed } closed.
    }
plan-subtitle-late =
    { $open ->
        [one] { $open } action to do, { $late } overdue, { $closed } closed.
       *[other] { $open } actions to do, { $late } overdue, { $closed } closed.
    }
plan-impact-low = Low impact
plan-impact-medium = Medium impact
plan-impact-high = High impact
plan-effort-low-within = low effort
plan-effort-medium-within = medium effort
plan-effort-high-within = high effort
plan-effort-low = Low effort
plan-effort-medium = Medium effort
plan-effort-high = High effort
plan-step-was = { $field }: { $value } (was { $was }) · { $by }, { $at }
plan-comments = Comments
plan-no-comments = There are no comments yet.
plan-comment = Comment
plan-comment-hint = What others should know about it
plan-comment-add = Add comment
plan-added = Added to the plan
plan-finding-settled = This finding is resolved, or its risk is accepted
plan-finding-settled-remedy = Reopen it first, or add an action of your own
plan-import = Import actions…
plan-import-title = Import actions
plan-import-none = This file can’t be read as a table.
plan-import-no-title = Choose the column that holds the titles.
plan-import-unread = { $title }: “{ $words }” doesn’t fit the field “{ $field }” and is kept in the description
plan-import-no-date = { $title }: the closing date “{ $words }” can’t be read and is left out
plan-import-closed = Closing date
plan-import-origin-of = Details of the origin
plan-import-as-text = Keep as text
plan-import-untitled = no title
plan-import-other-sheets = Sheets that aren’t read: { $sheets }
plan-import-encoding = The file isn’t in UTF-8. If characters look wrong, save it as “CSV UTF-8”.
plan-import-new = New: { $title }
plan-import-removed = { $title }: not in the plan any more
plan-import-stays = { $title }: { $field } stays { $before }, not { $after } as before
plan-import-line = Line { $line }: { $why }
plan-import-problems = Some cells can’t be read. Correct them in the file, or ignore their column.
plan-import-summary = { $new } new, { $changed } changed, { $same } already in the plan
plan-field-finding = Finding
plan-finding-aim = { $n }, aiming at { $level }

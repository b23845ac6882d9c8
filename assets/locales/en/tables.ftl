# Tables from other tools, and importing an earlier review.

tables-title = Import an earlier review
tables-source = Source
tables-not-yours = These levels come from a table. They are not your answers.
tables-not-imported = Nothing was imported
tables-date = Review date
tables-needs-date = Enter the review date
tables-review-title = Title
tables-column-id = Question
tables-column-level = Level
tables-column-note = Note
tables-column-target = Target
tables-column-person = Answered by
tables-not-applicable = Not applicable
tables-dont-know = Don’t know
tables-leave-out = Leave out
tables-left-out = Left out, { $reason }: { $n ->
    [one] row
   *[other] { $n } rows,
} { $rows }
tables-unknown-id = no such question
tables-earlier-id = from an earlier edition
tables-other-title = same number but a different title
tables-out-of-scope = marked as out of scope
tables-refused = the question doesn’t allow this answer
tables-repeated = question repeated (the lowest level counts)
tables-unanswered = no answer
tables-text = headings and explanations
tables-import = Import
tables-done = “{ $title }” was imported
tables-done-as = It is a finished review of { $day }: { $summary }
tables-imported = { $title } (imported)
tables-only-answers = Only people's answers are imported, so the result may differ from the original. Agreed answers, checks, targets, findings and actions aren't
tables-response = Response
tables-other-questions = No question of “{ $name }” was recognised in this table.
tables-only-groups = Scores for whole groups of questions can only be imported as an earlier review
tables-needs-questions = Choose the column that names the questions
tables-needs-answers = Choose a column with answers
tables-needs-column = Choose the column with the levels
tables-needs-scale = Choose the scale of the numbers
tables-needs-person = Choose whose answers these are
tables-no-answers = With these choices, no cell gives an answer
tables-found = { $file } · { $rows ->
    [one] 1 row
   *[other] { $rows } rows
}, { $n ->
    [one] 1 question
   *[other] { $n } questions
} recognised
tables-found-groups = { $file } · { $rows ->
    [one] 1 row
   *[other] { $rows } rows
}, { $n ->
    [one] 1 group
   *[other] { $n } groups
} of questions recognised
tables-people-in = People are in
tables-in-columns = columns
tables-in-rows = rows
tables-import-as = Import as
tables-as-answers = Answers in “{ $title }”
tables-as-earlier = An earlier review
tables-as-actions = Actions
tables-as-questions = Questions only
tables-own-questions = The table’s own questions
tables-use-as-questions = Use these as questions
tables-column-code = ID
tables-column-action = Action
tables-needs-numbers = Choose what each number means
tables-doubt-numbers = What do the numbers mean?
tables-doubt-proposed = Check the choices that are marked as proposed.
tables-alone = { $headline } (this table alone)
tables-partial = The table has { $n } of { $of } questions, too few for a result.
tables-narrow = Assess only these
tables-narrowed = The result covers only { $n } of { $of } questions.
tables-widen = Assess all
tables-no-result = These ratings give no overall result
tables-with-actions = { $ratings }, { $n ->
    [one] 1 action
   *[other] { $n } actions
}
tables-framework = Framework
tables-tabs-are = Each tab is
tables-tabs-parts = A part of the table
tables-tabs-people = A person
tables-whose = Whose answers
tables-scale = { $worst } to { $best }
tables-scale-reversed = { $best } (best) to { $worst }
tables-scale-right = Yes, { $scale }
tables-column-group = Group of questions
tables-column-mark = Tick for this heading
tables-column-applies = Applicable or not
tables-column-scope = In scope or not
tables-column-address = Email address
tables-column-submitted = Sent on
tables-column-level-of = { $name }’s level
tables-column-note-of = { $name }’s note
tables-column-note-on = Note: { $question }
tables-values = Words to levels
tables-people = Names to people
tables-wordings = Rows to questions
tables-namesake = { $name } (table)
tables-new-guest = New guest: { $name }
tables-and-more = { $names } and { $n } more
tables-right = That’s right
tables-take = Use these rows
tables-each-a-person = Each is a person
tables-use-later = Use the latest
tables-use-first = Use the first
tables-replace = Replace
tables-keep = Don’t replace
tables-doubt-column = Which column has the levels? “{ $name }” is read; also possible: { $others }.
tables-doubt-results = These columns give different results. Which one has the levels?
tables-doubt-unused = Not used, although the cells look like answers: { $others }.
tables-doubt-scale = Are the numbers on a scale of { $scale }? If not, choose their scale.
tables-doubt-no-scale = Which scale are the numbers on?
tables-doubt-people = Check who is who: { $names }.
tables-doubt-new = People who aren’t known here are added as guests: { $names }.
tables-doubt-members = Left out, because people with Muster answer on their own devices: { $names }.
tables-doubt-removed = Removed earlier: { $names }. The import adds them and their answers again.
tables-doubt-twice = { $names } answered more than once. A later answer replaces the earlier one.
tables-doubt-replace = { $n ->
    [one] 1 recorded answer
   *[other] { $n } recorded answers
} of { $names } would be replaced.
tables-doubt-kept = { $n ->
    [one] 1 recorded answer of { $names } differs from the table, and stays.
   *[other] { $n } recorded answers of { $names } differ from the table, and stay.
}
tables-doubt-word = “{ $words }” ({ $n } cells) has no level. It is left out unless you choose one.
tables-doubt-two-levels = { $question }: “{ $words }” could be two levels. It is left out unless you choose.
tables-doubt-cell = { $question }: “{ $words }” doesn’t settle the answer. It is left out unless you choose.
tables-doubt-loss = More than a tenth of the rows have no answer.
tables-doubt-comments = Cells with answers have comments, which aren’t imported.
tables-doubt-gaps = { $n ->
    [one] 1 gap
   *[other] { $n } gaps
} would disappear, because different numbers get the same level.
tables-scores = { $n ->
    [one] 1 group score
   *[other] { $n } group scores
}
tables-from-one = { $answers } from { $name }
tables-from-several = { $answers } from { $n } people
tables-with-targets = { $answers } and { $n ->
    [one] 1 target
   *[other] { $n } targets
}
tables-open-cells = { $n ->
    [one] 1 cell is
   *[other] { $n } cells are
} open.
tables-same = { $n ->
    [one] 1 answer is
   *[other] { $n } answers are
} already recorded.
tables-median = Each group gets the median of the people’s scores.
tables-form-vouches = The form, not Muster, verifies who answered.
tables-resubmitted = answered more than once
tables-unfinished = the form wasn’t sent
tables-uses-muster = answers of people with Muster
tables-total = totals
tables-unmapped = cells without a level
tables-unticked = cells that you chose not to use
tables-record = Record { $n ->
    [one] 1 answer
   *[other] { $n } answers
}
tables-recorded = Recorded { $summary }
tables-actions-done = Actions imported: { $summary }
tables-late = Collecting has ended, so they count only when a facilitator accepts them
tables-import-alone = { $name } is a table from another tool. Import it on its own, so that you can check its columns
tables-before-review = sent before this review
tables-not-asked = answers to questions that the person wasn’t asked
tables-unknown-person = not among the people who were asked

# Tables from other tools, and importing an earlier review.

tables-title = Import an earlier review
tables-means = The table becomes a finished review on its date, and later reviews are compared with it. All members can read it.
tables-source = Source
tables-not-yours = These levels come from a table. They are not your answers.
tables-other-questions = This file isn’t about the questions of any framework here
tables-own-framework = If it has questions of its own, import them as a framework first. Then import the file again for its answers.
tables-no-questions = This table has no levels for single questions
tables-only-groups = The table rates whole categories of “{ $framework }” (such as { $group }), so import a version with a row for each question (such as { $question }), or import its rows as a framework of their own.
tables-import-questions = Import its questions
tables-use-now = Use as answers in “{ $title }” instead
tables-answers = Answers
tables-not-imported = Nothing was imported
tables-date = Date of that review
tables-needs-date = Enter the date of that review
tables-review-title = Title
tables-sheet = Sheet
tables-columns = Columns
tables-values = Levels of answers and targets
tables-value = “{ $text }” ({ $n }×)
tables-proposed = Proposed
tables-column-id = Question
tables-column-level = Level
tables-column-note = Note
tables-column-target = Target
tables-column-person = Answered by
tables-no-column = None
tables-not-applicable = Not applicable
tables-dont-know = Don’t know
tables-leave-out = Leave out
tables-take-earlier = Use rows of an earlier edition for the questions that replace them
tables-take-titles = Use rows whose title differs from the question with their number
tables-summary = { $answers ->
    [one] 1 answer
   *[other] { $answers } answers
} and { $targets ->
    [one] 1 target
   *[other] { $targets } targets
} for “{ $framework }”
tables-left-out = Left out, { $reason }: { $n ->
    [one] row
   *[other] { $n } rows,
} { $rows }
tables-other-sheets = Sheets that also name questions and aren’t read: { $sheets }
tables-unused-columns = Columns whose text isn’t imported: { $columns }
tables-unknown-id = no such question
tables-earlier-id = from an earlier edition
tables-other-title = same number but another subject
tables-unmapped = no level chosen for the value
tables-unticked = by your choice
tables-out-of-scope = marked as out of scope
tables-refused = the question doesn’t allow this answer
tables-repeated = question repeated (the lowest level counts)
tables-unanswered = no answer
tables-text = headings and explanations
tables-import = Import
tables-done = “{ $title }” was imported
tables-done-as = It is a finished review of { $day }: { $summary }
tables-doubt-framework = Check the framework: only a few ids point to “{ $name }”
tables-doubt-sheet = Check the sheet: “{ $name }” is read, but another one fits too
tables-doubt-column = Check the column of levels: “{ $name }” is read, but another one fits too
tables-doubt-levels = Check the levels that are marked as proposed
tables-doubt-rows = Check the rows from an earlier edition or with another subject: they are left out
tables-doubt-loss = More than a tenth of the rows are left out
tables-imported = { $title } (imported)
tables-only-answers = Only people's answers are imported. Agreed answers and checks aren't, so the result may differ from the original

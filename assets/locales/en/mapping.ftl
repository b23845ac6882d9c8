# The page that shows a table before it is imported.

mapping-title = What is in this table?
mapping-responses = Responses to the form
mapping-show-table = Show the table
mapping-choose = Choose
mapping-choose-for = Choose: { $doubt }
mapping-proposed = Proposed by Muster
mapping-filter = Type to filter
mapping-no-match = Nothing matches
mapping-column = Column { $name }
mapping-cells = Cells of the table
mapping-cell-read = { $cell } (read as { $value })
mapping-cell-open = { $cell } (not understood)
mapping-cell-unused = { $cell } (not used)
mapping-show-cell = Show
mapping-doubts = To check
mapping-left-out = Left out
mapping-changes = Changes
mapping-more = { $n } more
mapping-reading = Reading the table…
mapping-saving = Importing…
mapping-undo = Undo the last choice
mapping-not-used = Not used
mapping-tab = Tab
mapping-heading-row = Headings
mapping-row = Row { $line }: { $text }
mapping-row-short = Row { $line }
mapping-no-headings = None
mapping-scale = Scale
mapping-unused-tabs = Tabs that aren’t used: { $tabs }
mapping-comment = The comment on { $cell } isn’t imported: “{ $text }”
mapping-struck-out = Struck-out text in row { $row } isn’t imported: “{ $text }”
mapping-rows = { $n ->
    [one] 1 row
   *[other] { $n } rows
}
mapping-scale-met = Met, partly met, not met
mapping-older = { $n ->
    [one] 1 table entry may be out of date, and is left out.
   *[other] { $n } table entries may be out of date, and are left out.
}
mapping-restore = Include anyway

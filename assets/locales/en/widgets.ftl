# The parts every screen is made of.

widgets-cancel = Cancel
widgets-more = Show { $n } more
widgets-fewer = Show fewer
widgets-hide-details = Hide the details
widgets-show-details = Show the details
widgets-field-full = This field is full, and the rest was cut off
widgets-field-full-remedy = Shorten the text, or attach it as a file
widgets-palette = Command palette
widgets-palette-search = Search
widgets-palette-hint = Search commands, questions, people and actions
widgets-palette-empty = Nothing found. Clear the field to see all commands
widgets-discard = Discard what you typed?
widgets-discard-do = Discard
widgets-discard-not = Keep editing
widgets-quit = Quit and discard what you typed?
widgets-quit-do = Discard and quit
widgets-progress = { $name }: { $n } of { $of }
widgets-close-message = Close: { $what }
widgets-filter = Filter the list
widgets-filter-hint = Filter by word ({ $keys })
widgets-sort-by = Sort by “{ $column }”
widgets-ascending = Sorted ascending
widgets-descending = Sorted descending
widgets-cut = Cut
widgets-paste = Paste
widgets-select-all = Select all

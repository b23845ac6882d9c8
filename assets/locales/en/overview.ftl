# overview

overview-answer-again = Answer again
overview-answer-again-what = Answer again: { $what }
overview-unassigned-counts = { $n ->
    [one] { $n } answer counts
   *[other] { $n } answers count
}
overview-end-now = End now
overview-reveal-means = All members will see each other's answers. This can't be undone.
overview-end-means = Later answers are kept, but count only if you accept them.
overview-not-enough = This framework needs { $n } answers per question

overview-alarm-mine = Problem with your entry: { $alarm }
overview-alarm-other = Problem with { $name }’s entry: { $alarm }
overview-alarm-remedy =
    Signatures can't be forged, so the answers count as they were sent, on every device. Tell the other members, and ask the
    facilitator who ended collecting what happened.
overview-note-mine = Your own entry: { $note }
overview-late-mine = { $n ->
    [one] Too late to count: { $n } answer by you
   *[other] Too late to count: { $n } answers by you
}
overview-late-decision = Too late to count: { $what }
overview-late = { $n ->
    [one] Too late to count: { $n } answer by { $name }
   *[other] Too late to count: { $n } answers by { $name }
}
overview-mine-taken = You didn't send your answers: they count as they had arrived when collecting ended.
overview-mine-no-part = You didn't send your answers, so they don't count.
overview-lost = { $n ->
    [one] { $n } change of yours in “{ $title }” no longer counts
   *[other] { $n } changes of yours in “{ $title }” no longer count
}
overview-lost-means = They had not synced in time.
overview-lost-about = This affects { $names }.
overview-lost-about-more = This affects { $names } and { $n } more.

overview-again-today = The next review is due today
overview-again-days = { $n ->
    [one] The next review is due in { $n } day, on { $day }
   *[other] The next review is due in { $n } days, on { $day }
}
overview-again-months = The next review is due in { $n } months, on { $day }
overview-again-days-ago = { $n ->
    [one] The next review was due { $n } day ago, on { $day }
   *[other] The next review was due { $n } days ago, on { $day }
}
overview-again-months-ago = The next review was due { $n } months ago, on { $day }
overview-out = This device is no longer in the organisation
overview-result = View result

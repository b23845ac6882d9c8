# status: requests for the status of actions, their replies, and tables with states

status-mail-subject = { $organisation }: status of your security actions
status-mail-intro = I'm updating the security plan for { $organisation }. How are your actions going?
status-mail-how = Just reply to this email. After each colon, write “done”, “on track” or a new date, such as { $day }.
status-mail-overdue = was due on { $day }
status-mail-due = due on { $day }
status-mail-undated = no date yet
status-mail-figure = If number { $n } is done, please add its result. For example, “done, { $example }” means { $example } { $caption }.
status-mail-member = You can also tick off finished work yourself in Muster, on the Plan page.
status-ask = Ask for status
status-about = Each person gets one email with their open actions.
status-workload = { $overdue ->
    [0] { $n } open
   *[other] { $n } open, { $overdue } overdue
}
status-nobody = There is no one to ask
status-nobody-remedy = No other person has an open action or a due routine.
status-sent = { $n ->
    [one] I have sent this email
   *[other] I have sent these { $n } emails
}
status-sent-some = { $n ->
    [one] I have sent only the ticked email
   *[other] I have sent only the { $n } ticked emails
}
status-no-reference = { $name } doesn't match a status request in this organisation. Use the whole reply, with its subject or the quoted email
status-done = Done
status-on-track = On track
status-new-date = New date
status-date-or-figure = Date or figure
status-done-on = Done on { $day }
status-confirm-day = { $status }? Please confirm
status-moved = New date: { $day }
status-stays-overdue = It stays overdue until it has a new date
status-reopens = { $status }. This reopens the action
status-not-asked = It no longer counts as asked
status-blank = No answer found
status-see-text = Read the reply, then choose
status-unclear = Choose a status or a date
status-unconfirmed = The sender isn’t confirmed
status-deleted = Deleted from the plan since the request
status-was-dropped = Marked as dropped on { $day }
status-was-done = Marked as done on { $day }
status-other-owner = Its owner has changed since the request
status-renamed = Changed since the request to “{ $title }”
status-was-moved = Moved to { $day } since the request
status-date-removed = Its date was removed since the request
status-older = The recorded reply of { $day } may be newer
status-superseded = Another reply differs, and may be newer
status-table-ambiguous = { $title }: not updated, because several rows or actions have this title
status-table-routine = { $title }: not updated, because it is a routine
status-table-unread = { $title }: “{ $words }” isn’t clear, and is left out
status-table-resolution = Resolution
status-postponed = Moved

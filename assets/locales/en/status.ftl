# status: requests for the status of actions, and tables with states

status-mail-subject = { $organisation }: status of your security actions
status-mail-intro = I'm updating the security plan for { $organisation }. How are your actions going?
status-mail-how = Just reply in your own words: what is done, and has any date or cost changed?
status-mail-overdue = was due on { $day }
status-mail-due = due on { $day }
status-mail-undated = no date yet
status-mail-figure = If it's done, please include the result ({ $caption }).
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
status-table-ambiguous = { $title }: not updated, because several rows or actions have this title
status-table-routine = { $title }: not updated, because it is a routine
status-table-resolution = Resolution
status-reply-unread = { $name }: Muster doesn't read status replies. Read it yourself, then update the plan
status-reply-enter = Update the plan from the reply yourself
status-reply-enter-how = Tick what is done, and click a date or cost to change it.

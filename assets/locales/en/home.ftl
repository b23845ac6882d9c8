# Home: every workspace on this device, and those that can't be opened.

home-title = Home
home-begin = Add an organisation
home-reading = { $n ->
    [one] Loading an organisation…
   *[other] Loading { $n } organisations…
}
home-reading-about = Muster checks all data after an update or an unexpected shutdown.
home-damaged = An organisation's data can't be opened: { $why }
home-damaged-remedy =
    Its folder is untouched: { $path }. Restart the computer, so that Muster can repair it. If that doesn't help, remove it, and then restore a backup or join with a new invitation.
home-locked = Organisation protected by a passphrase
home-locked-about = Its name appears once it is unlocked. Folder: { $folder }
home-unlock = Unlock
home-passphrase-title = Enter the passphrase
home-passphrase-about = If it is lost, an owner enters the recovery code. Other members remove the organisation here and ask for a new invitation.
home-passphrase = Passphrase
home-passphrase-missing = Enter the passphrase first
home-remove-dialog = Remove from this device
home-remove-title = Remove { $name } from this device?
home-remove-unopened = Remove this organisation's data from this device?
home-remove-unopened-about =
    It can't be opened, so Muster can't tell which changes exist only here. They would be lost permanently.
home-remove = Remove
home-open = Open { $name }
home-no-review = No review yet
home-waiting = Waiting for an owner
home-open-review = Collecting
home-revealed = Discussing
home-read-only = Read-only
home-lost-example = This is the example. It contains none of your data.
home-lost-changes = { $n ->
    [one] { $n } change of yours exists only here and would be lost permanently.
   *[other] { $n } changes of yours exist only here and would be lost permanently.
}
home-due = Overdue, or due within a week
home-due-count = { $n } due
home-overdue-count = { $n } overdue
home-nothing-due = Nothing is due for you.
home-next-date = Next, on { $day }: { $title } ({ $site })
home-no-dates = No action, routine or review has a date yet
home-calendar = Add the dates to my calendar
home-calendar-file = dates
home-calendar-saved = The dates are in { $path }
home-calendar-import = Open the file with your calendar. It won't update itself, so save it again when dates change.
home-calendar-owner = Owner: { $name }
home-calendar-closed = No longer due · { $title }
home-today = Today
home-weekdays = Monday Tuesday Wednesday Thursday Friday Saturday Sunday
home-asked = asked on { $day }
home-waiting-for-you = Waiting for you
home-answers-due = Answers for { $review }
home-next-review = Next security review
home-step-done = Mark as done
home-step-open = Open
home-marked-done = “{ $title }” is done
home-sites = Organisations and sites
home-column-name = Organisation
home-column-rating = Rating
home-column-change = Change
home-column-findings = Findings
home-rated = Rated in { $month }
home-estimated = Estimate, { $month }
home-drafted = Draft, { $month }
home-not-rated = Not rated yet
home-first-review = No earlier review
home-same-tier = Same tier
home-tier-up = Up from { $tier }
home-tier-down = Down from { $tier }
home-tier-before = Was { $tier }
home-no-findings = None
home-critical = { $n } critical
home-next-on = Next on { $day }
home-next-was-due = Due since { $day }
home-replied = { $n } of { $of } replied
home-answered = You answered { $n } of { $of }
home-deadline = Due { $day }
home-review-awaited = The next review of { $name } is overdue. It hasn't started, or hasn't reached this computer yet.

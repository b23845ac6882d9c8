# The product's words for what the model knows as values: roles, secrecy, answers, people, moments.

words-who-left = { $name } (left)
words-who-removed = { $name } (removed)
words-who-unknown = Someone ({ $id })
words-nobody = nobody
words-somebody = someone
words-nothing = nothing
words-and = { $names } and { $last }
words-quoted = “{ $text }”

words-device-unknown = an unknown device
words-device-this = this device
words-device-of = { $device } of { $member }
words-device-id = device { $id }

words-role-observer = Observer
words-role-respondent = Respondent
words-role-facilitator = Facilitator
words-role-owner = Owner
words-role-within-observer = observer
words-role-within-respondent = respondent
words-role-within-facilitator = facilitator
words-role-within-owner = owner
words-role-means-observer = Reads results once collecting has ended
words-role-means-respondent = Answers their own dimensions
words-role-means-facilitator = Runs reviews: assigns, ends collecting, finishes
words-role-means-owner = Manages members and everything else

words-decision-agreed = agreed
words-decision-majority = majority with dissent
words-decision-facilitator = facilitator's decision
words-decision-left-open = left open

words-review-of = { $review } of “{ $assessment }”
words-state-open = open
words-state-revealed = collecting ended
words-state-closed = finished

words-secrecy-open = Open
words-secrecy-blind = Blind
words-own-sealed = Answers that you gave on another device can't be read on this one. They count until you answer again.
words-secrecy-means-open = Everyone sees every answer immediately.
words-secrecy-means-blind =
    People can't see each other's answers until collecting ends. Facilitators and owners can.

words-level = level { $n }
words-level-label = level { $n }, { $label }
words-not-applicable = not applicable: { $reason }
words-dont-know = don't know
words-kind-exercise-record = exercise record
words-targets-later = Targets were changed after the review was finished, which its fingerprint does not show: { $changes }.
words-target-later = { $title }: { $now } (when finished: { $before }; changed on { $day })
words-target-cleared = { $title }: none (when finished: { $before })
words-target-none = none
words-taken-back = withdrawn
words-no-answer = no answer
words-basis-claimed = claimed
words-basis-documented = documented
words-basis-tested = tested on { $day }
words-day-in-words = { $day } { $month } { $year }
words-months = January February March April May June July August September October November December
words-basis-stated = tested on { $day }, self-reported
words-recording = { $route }, recorded by { $name }, given on { $day }
words-changed-by = changed by { $name }
words-source = { $file } (imported)
words-source-unnamed = Imported table
words-recorded-guests = Guests, whose answers others recorded: { $names }
words-route-interview = interview
words-route-mail = email
words-route-sheet = sheet
words-route-web-page = web form

words-status-open = open
words-status-in-progress = in progress
words-status-done = done
words-status-dropped = dropped
words-status-on = { $status } on { $day }
words-origin-gap = Gap in { $place }
words-origin-disagreement = Disagreement about { $place }
words-origin-finding = Finding: { $text }

words-only-english = These details are in English
words-day-hint = Date
words-day-past-examples = For example 15 January 2025
words-day-examples = For example 15 January { $year }, or in 2 weeks
words-day-wrong = Enter a date like 1 March 2027
words-day-which = Which date?

words-span-days = { $n ->
    [one] { $n } day
   *[other] { $n } days
}
words-span-months = { $n ->
    [one] { $n } month
   *[other] { $n } months
}
words-span-years = { $n ->
    [one] { $n } year
   *[other] { $n } years
}
words-every-months = { $n ->
    [one] every month
   *[other] every { $n } months
}

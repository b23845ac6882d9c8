# Labels for what the model knows as values: roles, secrecy, answers, people, moments.

labels-who-left = { $name } (left)
labels-who-removed = { $name } (removed)
labels-who-unknown = Someone ({ $id })
labels-nobody = nobody
labels-somebody = someone
labels-nothing = nothing
labels-and = { $names } and { $last }
labels-quoted = “{ $text }”

labels-device-unknown = an unknown device
labels-device-this = this device
labels-device-of = { $device } of { $member }
labels-device-id = device { $id }

labels-role-observer = Observer
labels-role-respondent = Respondent
labels-role-facilitator = Facilitator
labels-role-owner = Owner
labels-role-within-observer = observer
labels-role-within-respondent = respondent
labels-role-within-facilitator = facilitator
labels-role-within-owner = owner
labels-role-means-observer = Reads results once collecting has ended
labels-role-means-respondent = Answers their own dimensions
labels-role-means-facilitator = Runs reviews: assigns, ends collecting, finishes
labels-role-means-owner = Manages members and everything else

labels-decision-agreed = agreed
labels-decision-majority = agreed by a majority
labels-decision-facilitator = set by the facilitator
labels-decision-left-open = left open

labels-review-of = { $review } of “{ $assessment }”
labels-state-open = open
labels-state-revealed = collecting ended
labels-state-closed = finished

labels-secrecy-open = Open
labels-secrecy-blind = Blind
labels-own-sealed = Answers that you gave on another device can't be read on this one. They count until you answer again.
labels-secrecy-means-open = Everyone sees every answer immediately.
labels-secrecy-means-blind =
    People can't see each other's answers until collecting ends. Facilitators and owners can.

labels-level = level { $n }
labels-level-label = level { $n }, { $label }
labels-not-applicable = not applicable: { $reason }
labels-dont-know = don't know
labels-kind-exercise-record = exercise record
labels-targets-later = Targets were changed after the review was finished, which its fingerprint does not show: { $changes }.
labels-target-later = { $title }: { $now } (when finished: { $before }; changed on { $day })
labels-target-cleared = { $title }: none (when finished: { $before })
labels-target-none = none
labels-taken-back = withdrawn
labels-no-answer = no answer
labels-basis-claimed = claimed
labels-basis-documented = documented
labels-basis-tested = tested on { $day }
labels-day-in-words = { $day } { $month } { $year }
labels-months = January February March April May June July August September October November December
labels-basis-stated = tested on { $day }, self-reported
labels-recording = { $route }, recorded by { $name }, given on { $day }
labels-changed-by = changed by { $name }
labels-source = { $file } (imported)
labels-source-unnamed = Imported table
labels-recorded-guests = Guests, whose answers others recorded: { $names }
labels-route-interview = interview
labels-route-mail = email
labels-route-sheet = sheet
labels-route-web-page = web form

labels-status-open = open
labels-status-in-progress = in progress
labels-status-done = done
labels-status-dropped = dropped
labels-status-on = { $status } on { $day }
labels-origin-gap = Gap in { $place }
labels-origin-disagreement = Disagreement about { $place }
labels-origin-finding = Finding: { $text }

labels-only-english = These details are in English
labels-day-hint = Date
labels-day-past-examples = For example 15 January 2025
labels-day-examples = For example 15 January { $year }, or in 2 weeks
labels-day-wrong = Enter a date like 1 March 2027
labels-day-which = Which date?

labels-every-months = { $n ->
    [one] every month
   *[other] every { $n } months
}
labels-span-days = { $n ->
    [one] 1 day
   *[other] { $n } days
}
labels-span-weeks = { $n } weeks
labels-span-months = { $n } months

# Answer: one's own questions, the one in hand, what is attached, submitting.

answer-no-review = There is no review to answer yet.
answer-no-question = This framework has no questions to answer.
answer-unsaved = What you typed isn't part of your answer
answer-unsaved-means = It stays in its field. Copy it if you still need it.
answer-unsaved-copy = Copy text
answer-unsaved-text = your text
answer-unsaved-discard = Discard this text

answer-for-guest = Interview with { $name }
answer-for-guest-means = You record what { $name } says in an interview. The record shows your name and the date.
answer-progress = Questions answered
answer-which = Which questions
answer-list = All questions
answer-none-left = No questions are left here. Choose “All” to see every question.
answer-count = { $n } of { $of } answered
answer-optional = Optional
answer-who-sees = Who sees my answers?
answer-how-to-tell = How to tell
answer-add-note = Add a note or evidence
answer-first-question = This is the first question

answer-done = Done
answer-end-interview = End interview
answer-finish = Finish
answer-finish-interview = Finish the interview
answer-send = Send my answers
answer-can-change = You can still change your answers afterwards.
answer-missing =
    { $n ->
        [one] One question has no answer
       *[other] { $n } questions have no answer
    }
answer-missing-means = If you can't tell, choose “Don't know”. That helps too.
answer-missing-show =
    { $n ->
        [one] Answer it
       *[other] Answer them
    }
answer-missing-rest =
    { $n ->
        [one] Answer the remaining question
       *[other] Answer the remaining { $n } questions
    }
answer-missing-skip = { $step } anyway
answer-collecting = Answers are being collected
answer-collected = Collecting has ended
answer-collected-means = You can see the result now.
answer-tier = Result: { $tier }
answer-own-actions = { $n ->
    [one] You own 1 action
   *[other] You own { $n } actions
}
answer-tier-so-far = Result so far: { $tier }
answer-change = Change my answers
answer-read = Read the questions

answer-sum-unsaveable =
    { $n ->
        [one] { $n } answer isn't saved yet
       *[other] { $n } answers aren't saved yet
    }
answer-sum-unsaveable-means = { $names }: something is missing. Until you add it, the earlier answer counts.
answer-show-unsaveable = Show what is missing
answer-round-late = Collecting has ended. A change counts only if you send it and a facilitator accepts it
answer-round-counts = Collecting has ended. Your changes count right away

answer-filter-mine = Mine
answer-filter-unanswered = Unanswered
answer-filter-all = All
answer-mark-open = not answered
answer-mark-not-applicable = not applicable
answer-mark-written = answered
answer-mark-values = { $n } values
answer-mark-unready = not saved yet
answer-scope = { $review } · For: { $scope }

answer-before-reworded = { $said } (the question has been reworded)
answer-before-split = { $said } (the question has since been split)
answer-before-merged = { $said } (several questions have since been merged)
answer-before-regrouped = { $said } (the questions have since been regrouped)
answer-last-time = last time
answer-asked-for-recent = Requested: { $kind }, no older than { $days } days
answer-asked-for = Requested: { $kind }

answer-unready-nothing = Kept on this device: it will be saved as soon as you answer
answer-unready-reason = Not saved yet: “not applicable” needs a reason
answer-unready-number = Not saved yet: enter a number like 1500 or 2.6
answer-unready-percent = Not saved yet: enter a number from 0 to 100
answer-unready-day = Not saved yet: enter a date like 31 March 2026
answer-unready-future = Not saved yet: this date is in the future
answer-number-kept = The saved answer is still { $number }
answer-number-kept-remedy = Correct the number to replace it. Leave out thousands separators.

answer-conflict = Two devices gave different answers at the same time
answer-conflict-compare = Compare them
answer-own = Your answer
answer-own-hint = In your own words
answer-own-keys = Enter starts a new line. { $keys } goes to the next question.
answer-percent = Your answer in percent
answer-percent-hint = 0 to 100
answer-number = Your answer as a number
answer-dont-know = Don't know
answer-not-applicable = Not applicable
answer-same = Same as last time: { $last }
answer-marked = Marked for later
answer-mark = Mark for later
answer-mark-hint = Visible only to you, until you close Muster
answer-reason-hint = We don't have this, because …
answer-reason = Why it does not apply (required)
answer-applies = It applies after all
answer-claimed = Claimed
answer-documented = Documented
answer-tested = Tested
answer-how-known = Basis of answer
answer-tested-on = on
answer-last-done = last done or tested on
answer-add-day = Add when this was last done (optional)
answer-tested-day = Test date
answer-comment-level = Why this level and not the next
answer-comment-any = Explain your answer
answer-comment = Note
answer-evidence-hint = Links, documents or locations, one per line
answer-evidence = Evidence
answer-all-answered = Every question is answered
answer-previous = Back
answer-next = Next
answer-take-back = Withdraw my answer
answer-standing-dirty = Saved when you stop typing
answer-standing-saving = Saving
answer-standing-saved = Saved here
answer-standing-open = Not answered yet

answer-attach = Attach a file
answer-attach-hint = Encrypted, up to 25 MiB. Or drop it on the window
answer-sealing = Encrypting the file
answer-attaching = Another file is being attached
answer-saving-another = Another file is being saved
answer-open-file = Open { $file }
answer-save-copy = Save a copy of { $file }
answer-take-out = Remove { $file } from my answer
answer-not-attached = Nothing was attached
answer-saved = { $file } was saved
answer-not-sealed = The copy is not encrypted

answer-file-here = stored on this device
answer-file-coming = downloading: { $percent } %
answer-file-missing = not here yet; { $who }
answer-file-damaged = damaged on this device; { $who }
answer-file-over-quota = not downloaded: this person's files exceed the storage quota
answer-file-one-has = { $name } has it
answer-file-some-have = { $names } have it
answer-file-comes-own = it will arrive when your device that has it connects
answer-file-comes-of = it will arrive when a device that has it connects, such as { $name }’s
answer-file-comes = it will arrive when a device that has it connects
answer-basis-dropped = “{ $basis }” was the basis of your previous answer
answer-basis-dropped-remedy = Choose it again if it also applies to this one
answer-changes-unsent = Your changes aren't sent yet
answer-unsent = Your answers aren't sent yet
answer-unsent-means = They are saved on this computer. Nobody else sees them until you send them.
answer-send-short = Send
answer-close-unsent = Close without sending
answer-close-unfinished = Close and finish later
answer-send-now = Send now
answer-changes-unsent-means = They replace what you sent for the same questions, including notes and files.
answer-changes-title = What has changed since { $month }?
answer-changes-was = was { $answer }
answer-changes-fold = Close the question
answer-changes-next = Next open question
answer-changes-count = { $changed } changed, { $same } as in { $month }
answer-badge-unsent = Not sent
answer-changes-fixed = since fixed

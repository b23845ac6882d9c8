# Answer: one's own questions, the one in hand, what is attached, submitting.

answer-no-review = There is no review to answer yet.
answer-on-their-way = The questions are still on their way from the others.
answer-no-question = This framework has no question that can be answered.
answer-shut = Nothing can be changed here
answer-unsaved = What you typed isn't part of your answer
answer-unsaved-means = It stays in its field. Copy it if you still need it.
answer-unsaved-copy = Copy text
answer-unsaved-text = your text
answer-unsaved-discard = Discard this text

answer-title = Answer
answer-for = Answering for
answer-for-me = Myself
answer-whose = Whose answers are shown
answer-for-guest = Answers of { $name }
answer-for-guest-means = You record what { $name } says in an interview. Reports name you and the day.
answer-progress = My questions answered
answer-which = Which questions
answer-list = List
answer-one = One at a time
answer-layout = Layout
answer-not-assigned = Nothing is assigned to you; you can answer what you know
answer-first = Answer a question first
answer-submit-again = Submit again
answer-submit = Submit
answer-submit-hint = Says that these are your answers; you can still change them
answer-submitted = Submitted
answer-changed-since = Submitted · { $n } changed since
answer-submitted-at = Submitted { $when }
answer-none-left = No question is left here. Look at all of them with “All”.

answer-submit-about =
    You can still change your answers afterwards: the latest ones count at the reveal.
answer-submit-title = Submit your answers?
answer-submit-now = Submit now
answer-not-yet = Cancel
answer-show-unanswered = Show what is open
answer-sum-answered = { $n } answered
answer-sum-dont-know = { $n } “don't know”
answer-sum-not-applicable = { $n } not applicable
answer-sum-unanswered = { $n } not answered
answer-sum-conflicts =
    { $n ->
        [one] { $n } question has two values from your devices
       *[other] { $n } questions have two values from your devices
    }
answer-sum-conflicts-choose = Choose which one counts before you submit
answer-sum-unsaveable =
    { $n ->
        [one] { $n } answer isn't saved yet
       *[other] { $n } answers aren't saved yet
    }
answer-sum-unsaveable-means = { $names }: something is missing. Until you add it, the earlier answer counts.
answer-show-unsaveable = Show what is missing
answer-submit-late = Answering has ended: answers given now are kept, but not counted

answer-filter-mine = Mine
answer-filter-unanswered = Unanswered
answer-filter-all = All
answer-mark-open = not answered
answer-mark-not-applicable = not applicable
answer-mark-written = answered
answer-mark-values = { $n } values
answer-mark-unready = not saved yet
answer-scope = { $review } · For: { $scope }
answer-observers = Observers read results; they do not answer
answer-closed = This review is closed
answer-round-blind = Blind: respondents can't see each other's answers before the reveal; facilitators and owners can
answer-round-strict = Strict: nobody, not even facilitators and owners, can see other people’s answers before the reveal
answer-round-revealed = Answering has ended: changes you make now are kept, but do not count

answer-no-na = This framework does not allow “not applicable” here
answer-before-reworded = { $said } (the question has other words now)
answer-before-split = { $said } (to a question that became several)
answer-before-merged = { $said } (to several questions that are one now)
answer-before-regrouped = { $said } (to questions that were put together otherwise)
answer-last-time = last time
answer-asked-for-recent = Asked for: { $kind }, not older than { $days } days
answer-asked-for = Asked for: { $kind }

answer-unready-nothing = Kept as a draft on this device: it is saved with your answer as soon as you give one
answer-unready-reason = Not saved yet: “not applicable” needs a reason
answer-unready-number = Not saved yet: write a number like 1500 or 2.6
answer-unready-percent = Not saved yet: write a number from 0 to 100
answer-unready-day = Not saved yet: write the day like 2026-03-31
answer-unready-future = Not saved yet: this day lies in the future
answer-number-kept = The saved answer is still { $number }
answer-number-kept-remedy = Correct the number to replace it. Leave out thousands separators.

answer-values = { $n } values: two of your devices answered at the same time
answer-values-about = The first counts until you choose. The others stay in the history.
answer-keep-this = Keep this
answer-keep-that = Keep that
answer-own = Your answer
answer-own-hint = In your own words
answer-own-keys = Enter starts a new line. Ctrl+Enter goes to the next question.
answer-percent = Your answer in percent
answer-percent-hint = 0 to 100
answer-number = Your answer as a number
answer-dont-know = Don't know
answer-not-applicable = Not applicable
answer-same = Same as last time: { $last }
answer-marked = Marked for later
answer-mark = Mark for later
answer-mark-hint = Only for yourself, until you close Muster
answer-reason-hint = Nothing of this kind exists here, because …
answer-reason = Why it does not apply (required)
answer-applies = It applies after all
answer-claimed = Claimed
answer-documented = Documented
answer-tested = Tested
answer-how-known = How is it known?
answer-tested-on = on
answer-last-done = last done or tested on
answer-tested-day = Day of the test
answer-comment-level = Why this level and not the next
answer-comment-any = What explains your answer
answer-comment = Comment
answer-evidence-hint = A link, a document, a place: one a line
answer-evidence = Evidence
answer-next-open = Next open
answer-no-other-open = No other question is open
answer-all-answered = Every question here is answered
answer-previous = Previous question
answer-next = Next question
answer-take-back = Take my answer back
answer-standing-dirty = Saved when you stop typing
answer-standing-saving = Saving
answer-standing-saved = Saved here
answer-standing-open = Not answered yet

answer-attach = Attach a file
answer-attach-hint = Sealed, up to 25 MiB. Or drop it on the window
answer-sealing = The file is being sealed
answer-level-first = Choose a level first: evidence belongs to an answer
answer-attaching = Another file is being attached
answer-saving-another = Another file is being saved
answer-open-file = Open { $file }
answer-save-copy = Save a copy of { $file }
answer-take-out = Take { $file } out of my answer
answer-not-attached = Nothing was attached
answer-saved = { $file } is saved
answer-not-sealed = It is not sealed any more
answer-another-place = Choose another place

answer-file-here = it is here
answer-file-coming = it is coming: { $percent } %
answer-file-missing = not here yet; { $who }
answer-file-damaged = damaged on this device; { $who }
answer-file-over-quota = not fetched: the files of this person take too much room here
answer-file-one-has = { $name } has it
answer-file-some-have = { $names } have it
answer-file-comes-own = it comes when your device that has it is connected
answer-file-comes-of = it comes when a device that has it is connected, like { $name }’s
answer-file-comes = it comes when a device that has it is connected
answer-basis-dropped = “{ $basis }” was the basis of another answer
answer-basis-dropped-remedy = Choose it again if it holds for this one too

# Agree: one question at a time, what is recorded, what is said about it.

agree-no-review = There is no review yet, so there is nothing to agree on.
agree-on-their-way = The questions haven't synced to this device yet.
agree-title = Agree
agree-names = Names
agree-full-screen = Meeting view
agree-full-screen-hint = One question in large type, for a projector
agree-which = Which questions
agree-open = To agree on
agree-all = All
agree-progress = Questions agreed on or left open
agree-unanimous =
    { $n ->
        [one] Everyone gave the same answer to { $n } question.
       *[other] Everyone gave the same answer to { $n } questions.
    }
agree-record-all = Record them as agreed
agree-record-title = Record unanimous answers
agree-record-about =
    { $n ->
        [one] { $n } question will be recorded as agreed, at the level everyone chose. You can undo this in one step.
       *[other] { $n } questions will be recorded as agreed, at the level everyone chose. You can undo this in one step.
    }
agree-record-ask = Record unanimous answers?
agree-record-now = Record as agreed
agree-not-yet = Cancel
agree-nobody = There are no answers yet, or they haven't synced to this device.
agree-answer = Answer questions
agree-all-settled = Every question has an outcome. Show all questions, or continue to the result.
agree-show-all = Show all questions
agree-none-waits = No questions are left. Choose “All” to see every question.

agree-shut = Nothing can be recorded here
agree-what = What did you agree on?
agree-anew = Record again
agree-how = How was it decided?
agree-reason-hint = The deciding argument; shown in the report
agree-reason = Reason
agree-record = Record
agree-take-back = Withdraw the agreed answer
agree-not-applicable = Not applicable
agree-dissent = Who disagrees? Dissent is recorded and reported
agree-names-on = Switch names on (H) to record who disagrees.
agree-disagrees = { $name } disagrees
agree-in-words = In the words of { $name }
agree-own-words = In their own words
agree-no-other = No other questions are left
agree-skip = Skip for now
agree-previous = Previous question
agree-next = Next question
agree-comments = Comments
agree-no-comments = There are no comments on this question yet.
agree-comment = Your comment
agree-comment-hint = Everyone in this review can read it
agree-comment-empty = Enter a comment first
agree-comment-add = Add comment

agree-last-time = Agreed last time, { $told }
agree-rival-first = Recorded at the same time as another outcome. This one counts until a new one is recorded.
agree-rival = Recorded at the same time. It does not count now.
agree-dissent-of = Dissent from { $who }
agree-recorded-by = Recorded by { $who }
agree-moved = Answer changed since: { $who }
agree-dissent-why = Dissent from { $who }: { $why }

agree-state-open = not agreed yet
agree-state-begun = { $state }, started but not recorded
agree-state-moved =
    { $n ->
        [one] agreed; { $n } answer changed since
       *[other] agreed; { $n } answers changed since
    }
agree-state-rivals = { $n } conflicting outcomes

agree-no-na = This framework does not allow “not applicable” here
agree-n-people =
    { $n ->
        [one] { $n } person
       *[other] { $n } people
    }
agree-somebody = Somebody

agree-lacks-both = Choose the agreed answer and how it was decided
agree-lacks-kind = Choose how it was decided
agree-lacks-na-reason = Explain why it does not apply

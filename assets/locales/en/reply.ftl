# reply: the preview of replies, in the window and on the command line

reply-open-lines = { $n } unclear
reply-replaces = Replaces { $answer }
reply-recorded = Already recorded
reply-left-out = Left out
reply-no-level = There is no such level
reply-no-reason = “n/a” without a reason
reply-as-stated = As stated in their reply
reply-applies = This question always applies
reply-no-answer = A comment without an answer
reply-twice = Two different answers
reply-quoted = In quoted text
reply-by-order = From a list without question names
reply-unread-unnamed = An attachment without a name wasn’t read
reply-unread-attachment = Attachment not read: { $name }
reply-unread-encrypted = The email is encrypted. Open it in your email app, save its attachment, and open that in Muster. If it has none, paste its text on Collect or save it as a text file
reply-unread-packed = The email is packed in { $name }, which wasn’t read. Open it in your email app, save its attachment, and open that in Muster. If it has none, paste its text on Collect or save it as a text file
reply-unread-bounce = Not delivered: an email server returned the request. Check the address and ask again
reply-unread-automatic = This is an automatic reply, so no answers were read
reply-unread-column = Column not read: { $name }
reply-unread-sheet = Sheet not read: { $name }
reply-unread-row = Not read: { $problem }
reply-unread-hidden = Not read, because email apps don’t show it: “{ $text }”
reply-unread-struck-out = Struck out, and not read: “{ $text }”
reply-title = { $n ->
    [one] 1 reply
   *[other] { $n } replies
}
reply-pasted = Pasted text
reply-give = It’s from { $name }
reply-answer-of = Answer: { $question }
reply-show-all = Show unanswered questions
reply-also = Also in the reply, not recorded
reply-whole = Show the whole email
reply-discard = Skip this reply
reply-done = Done
reply-back = Back to { $page }
reply-none = No reply found
reply-record = { $n ->
    [one] Record 1 answer
   *[other] Record { $n } answers
}
reply-check = { $n ->
    [one] Check 1 unclear line
   *[other] Check { $n } unclear lines
}
reply-can-wait = { $n ->
    [one] The unclear line can wait.
   *[other] The unclear lines can wait.
}
reply-were-recorded = { $n ->
    [0] No new answers
    [one] 1 answer recorded
   *[other] { $n } answers recorded
}
reply-not-recorded = Nothing can be recorded yet
reply-on-hold = please check
reply-more = More for this reply
reply-take = Accept
reply-leave-out = Leave out
reply-as-last-time = As last time
reply-nothing-else = Nothing else changed
reply-wait = Wait for more
reply-unanswered = { $n ->
    [one] 1 question from last time is unanswered
   *[other] { $n } questions from last time are unanswered
}
reply-keep-rest = Keep the rest as last time
reply-rest = { $n ->
    [one] 1 unanswered question has an answer from last time.
   *[other] { $n } unanswered questions have an answer from last time.
}
reply-n-before-review = { $n } from before this review
reply-n-withdrawn = { $n } withdrawn earlier
reply-take-older = Use this reply’s answers
reply-unasked = Left out, because this question wasn’t asked
reply-n-unasked = { $n } not asked for
reply-unread-changed = Not read, because the question has changed: { $question }
reply-unrecorded = { $n ->
    [one] One reply isn't recorded yet
   *[other] { $n } replies aren't recorded yet
}
reply-unrecorded-means = If you close now, open the emails or files again later.
reply-unrecorded-show = Show the replies
reply-unrecorded-close = Close anyway
reply-undecided = { $n ->
    [one] 1 reply needs
   *[other] { $n } replies need
} your decision first.
reply-not-in-view = Scroll to read { $n ->
    [one] 1 more reply
   *[other] { $n } more replies
}.
reply-remove-note = Remove the note

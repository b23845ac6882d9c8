# reply: the preview of replies, in the window and on the command line

reply-open-lines = { $n ->
    [one] 1 line open
   *[other] { $n } lines open
}
reply-replaces = Replaces { $answer }
reply-recorded = Already recorded
reply-left-out = Left out
reply-proposed = Proposed: confirm or change
reply-choose = Choose an answer
reply-no-level = There is no such level
reply-no-reason = “n/a” without a reason
reply-applies = This question always applies
reply-no-answer = A comment without an answer
reply-twice = Two different answers
reply-no-last = No answer from last time
reply-quoted = In quoted text: confirm or change
reply-other-text = Read the other text first
reply-held = { $n } to be confirmed
reply-commented = A cell has this comment
reply-by-order = Matched by its place in a list: confirm or change
reply-text-question = Do the answers stand, given this text?
reply-text-accept = The answers stand
reply-text-accept-all = The answers stand in all { $n } replies
reply-unread-unnamed = An attachment without a name wasn’t read
reply-unread-attachment = Attachment not read: { $name }
reply-unread-encrypted = The mail is encrypted. Open it in your mail program, and paste its text on Collect or save it as a text file
reply-unread-packed = The mail is packed in { $name }, which wasn’t read. Open it in your mail program, and paste its text on Collect or save it as a text file
reply-unread-bounce = Not delivered: a mail server returned the request. Check the address and ask again
reply-unread-automatic = This is an automatic reply, so no answers were read
reply-unread-column = Column not read: { $name }
reply-unread-sheet = Sheet not read: { $name }
reply-unread-row = Not read: { $problem }
reply-unread-hidden = Not read, because mail programs don’t show it: “{ $text }”
reply-unread-no-last = There are no answers from last time to repeat: “{ $text }”
reply-title = Reply from { $name }
reply-title-unknown = Reply from an unconfirmed sender
reply-pasted = Pasted text
reply-for = recorded for
reply-give = They are from { $name }
reply-column-question = Question
reply-column-words = Their words
reply-column-answer = Answer
reply-column-note = Note
reply-take-row = Take: { $question }
reply-leave-row = Leave out: { $question }
reply-note-of = Note: { $question }
reply-answer-of = Answer: { $question }
reply-not-applicable = n/a
reply-confirm-all = { $n ->
    [one] Confirm the proposal
   *[other] Confirm all { $n } proposals
}
reply-show-all = { $n ->
    [one] Show 1 more question
   *[other] Show { $n } more questions
}
reply-also = Also in the reply, not recorded
reply-whole = Show the whole mail
reply-discard = Discard this reply
reply-stay = Lines that you leave open stay in Collect.
reply-later = Later
reply-done = Done
reply-back = Back to Collect
reply-none = There is no reply in it
reply-record = { $n ->
    [one] Record 1 answer
   *[other] Record { $n } answers
}
reply-nothing-ticked = No answer is ticked
reply-waiting = not recorded yet
reply-check = Check
reply-check-of = Check: { $title }
reply-open-all = Open all { $n } replies
